// Asks why a response was slow. The answer says what happened and which rule applies, and only then names the cause.
use raft_playground::scenario::{Run, Scenario};

const SCENARIO: &str = "format = 6
num_nodes = 5
script = '''
timeout n1
at 1s partition n1 n2 | n3 n4 n5
put c1 a 1 to n1
at 3s
'''";

fn main() {
    let mut run = Run::new(&Scenario::parse(SCENARIO).expect("a scenario")).expect("a run");
    assert!(run.play(&mut |_| ()).is_ok());
    let answer = run.cluster().explain("client c1").expect("an answer");
    let position = |kind: &str| answer.claims.iter().position(|claim| claim.kind == kind).expect(kind);
    assert!(position("answered-late") < position("mechanism"));
    assert!(answer.claims.iter().any(|claim| ["cause-undone", "cause-replayed"].contains(&claim.kind)));
}
