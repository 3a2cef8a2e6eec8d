// Starts from a state in the paper's words, asks why no node leads, and replays the experiment behind the answer.
use raft_playground::scenario::{Run, Scenario};

const START: &str = "num_nodes = 3\n[given.n3]\nlog = '1'\ncurrentTerm = 2\nvotedFor = 'n3'\ncommitIndex = 0";

fn play(script: &str) -> Run {
    let scenario = Scenario::parse(&format!("script = '''\n{script}\n'''\n{START}")).expect("a scenario");
    let mut run = Run::new(&scenario).expect("a run");
    assert!(run.play(&mut |_| ()).is_ok());
    run
}

fn main() {
    let run = play("set seed 7\ncrash n1\ncrash n2\nat 1s");
    let answer = run.cluster().explain("leader").expect("an answer");
    let cause = answer.claims[..answer.details_from].iter().find(|claim| claim.kind == "cause-undone").expect("a cause");
    let experiment = cause.experiment.as_ref().expect("its experiment");
    assert_eq!(experiment.faults[0].kind, "down");
    assert!(experiment.shared_steps <= run.cluster().steps());
    play(&format!("{}\nexpect leader", experiment.script.join("\n")));
}
