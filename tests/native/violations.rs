//! Violations are noticed by the invariant checker, the timeline and fault runs. The toy protocol breaks its own
//! invariants, because a correct protocol would also pass if nothing was checked.

use raft_playground::internals::drive::fault_run::{self, Failed};
use raft_playground::internals::playground::timeline::{ObservedRun, Timeline};
use raft_playground::internals::sim::{ClientRules, Setup};
use raft_playground::protocol::view::Landmark;
use raft_playground::types::{ClientId, Span, Time};

use crate::common::toy::{CORRECT, Config, Toy, setup};

#[test]
fn a_timeline_stops_at_the_first_violation_and_can_continue() {
    let mut run = Timeline::new(setup(Config { max_count: 3, ..CORRECT }));
    let violation =
        |run: &Timeline<ObservedRun<Toy>>| run.violation().map(|violation| (violation.invariant, violation.at));
    let texts = |run: &Timeline<ObservedRun<Toy>>| {
        let events = run.events(0).filter(|line| line.event.landmark == Some(Landmark::Violation));
        events.map(|line| line.event.text.clone()).collect::<Vec<_>>()
    };
    assert_eq!(run.advance(Span::millis(35)).expect("time advances"), 6, "three timeouts of each node");
    assert_eq!(violation(&run), None);
    assert_eq!(run.advance(Span::secs(1)).expect("time advances"), 1, "the run stops after the fourth timeout of n1");
    let first = Some(("bounded", Time(40_000)));
    assert_eq!((violation(&run), run.cluster().now()), (first, Time(40_000)));
    assert_eq!(texts(&run), ["Broken: No node counts higher than allowed. n1 counts to 4"]);
    assert_eq!(run.advance(Span::millis(20)).expect("time advances"), 5);
    assert_eq!((violation(&run), texts(&run).len()), (first, 1), "only the first violation is reported");
}

#[test]
fn the_initial_state_of_nodes_is_checked() {
    let run = Timeline::new(setup(Config { max_count: 3, start_count: 4, ..CORRECT }));
    let violation = run.violation().expect("n2 starts with too high a count");
    assert_eq!((violation.at, violation.steps, violation.text.as_str()), (Time::START, 0, "n2 counts to 4"));
}

/// The failure of a fault run of one second.
fn failure(setup: Setup<Toy>) -> Failed {
    fault_run::run(setup, Span::secs(1)).expect_err("the run must fail")
}

#[test]
fn a_fault_run_reports_a_violation_with_its_time() {
    let failed = failure(setup(Config { max_count: 20, ..CORRECT }));
    let Failed::Broken(violation) = failed else { panic!("{failed}") };
    assert!(violation.invariant == "bounded" && violation.at < Time(1_000_000), "{violation:?}");
}

#[test]
fn a_fault_run_notices_violations_that_faults_cause() {
    let failed = failure(setup(Config { max_count: 3, start_count: 4, ..CORRECT }));
    assert!(matches!(failed, Failed::Broken(_)), "{failed}");
}

#[test]
fn a_fault_run_reports_why_a_cluster_does_not_recover() {
    let without_requests =
        |config: Config| Setup { client: ClientRules { requests: Some(0), ..ClientRules::default() }, ..setup(config) };
    let reason = |setup: Setup<Toy>| match failure(setup) {
        Failed::Stuck { what, at } => {
            assert_eq!(at, Time(11_000_000), "ten seconds after the last fault");
            what.to_string()
        }
        other => panic!("{other}"),
    };
    assert_eq!(reason(without_requests(Config { leads: false, ..CORRECT })), "no node leads");
    assert_eq!(reason(setup(CORRECT)), format!("{} has no answer", ClientId(1)));
    assert!(fault_run::run(without_requests(CORRECT), Span::secs(1)).is_ok());
}

#[test]
fn a_fault_run_reports_a_panic() {
    let failed = failure(setup(Config { panics_at: 30, ..CORRECT }));
    let Failed::Broken(violation) = &failed else { panic!("{failed}") };
    assert_eq!(violation.invariant, "no-panic");
    assert!(violation.text.contains("the test wants this node to panic"), "{failed}");
}
