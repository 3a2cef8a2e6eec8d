// Reads the kinds of events and refusals, and runs a store whose puts overwrite.
use raft_playground::playground::{open, settings::Settings};
use raft_playground::scenario::{Run, Scenario};
use raft_playground::types::Span;

fn main() -> Result<(), raft_playground::sim::Refused> {
    let mut cluster = open(&Settings::default())?;
    cluster.advance(Span::millis(500))?;
    assert!(cluster.logged_events(0).iter().any(|event| event.kind == "elected"));
    assert_eq!(cluster.try_apply("crash n9").unwrap_err().kind(), "unknown-node");

    let script = "timeout n1\nsettle\nput c1 a 1 to n1\nsettle\nput c1 a 2 to n1\nsettle\nexpect answer c1 = OK";
    let scenario = Scenario::parse(&format!("overwrite = true\nscript = '''\n{script}\n'''")).expect("a scenario");
    let mut run = Run::new(&scenario).expect("a run");
    assert!(run.play(&mut |_| ()).is_ok());
    assert!(run.cluster().gaps().is_empty());
    Ok(())
}
