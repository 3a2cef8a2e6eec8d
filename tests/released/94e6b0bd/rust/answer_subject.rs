// Asks why there is no leader. The answer has a subject, and its first cause names both crashes.
use raft_playground::scenario::{Run, Scenario};

const SCENARIO: &str = "format = 6
num_nodes = 3
script = '''
timeout n1
at 1s crash n2
at 2s crash n1
at 4s
'''";

fn main() {
    let mut run = Run::new(&Scenario::parse(SCENARIO).expect("a scenario")).expect("a run");
    assert!(run.play(&mut |_| ()).is_ok());
    let answer = run.cluster().explain("leader").expect("an answer");
    assert_eq!(answer.subject.kind, "no-leader");
    assert!(answer.subject.steps < run.cluster().steps());

    let cause = answer.claims.iter().find(|claim| ["cause-undone", "cause-replayed"].contains(&claim.kind));
    let experiment = cause.expect("a cause").experiment.as_ref().expect("its experiment");
    assert_eq!(experiment.faults.len() + experiment.other_faults.len(), 2);
}
