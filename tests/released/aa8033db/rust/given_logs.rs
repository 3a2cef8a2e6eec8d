// Asks who can become leader with given logs. The claims to display end at `compat_from`.
use raft_playground::scenario::{Run, Scenario};

const SCENARIO: &str = "format = 7
num_nodes = 3
script = 'at 0ms'

[given]
n1.log = '1 3'
n2.log = '1'
n3.log = '1'";

fn main() {
    let mut run = Run::new(&Scenario::parse(SCENARIO).expect("a scenario")).expect("a run");
    assert!(run.play(&mut |_| ()).is_ok());
    let answer = run.cluster().explain("elections").expect("an answer");
    let displayed = &answer.claims[..answer.compat_from];
    assert!(displayed.iter().any(|claim| claim.kind == "can-lead"));
}
