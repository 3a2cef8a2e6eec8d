//! The fuzzer of the page: it runs seeds and explores schedules in slices, and shrinks the first failure.

use raft_playground::internals::search::{Fuzzer, SwarmConfig};
use raft_playground::types::Span;

use crate::common::clusters::{play, scenario};
use crate::common::settings::settings;

/// Runs of a minute with an injected bug.
fn config(bug: &str) -> SwarmConfig {
    let mut settings = settings("");
    settings.set("bug", bug).expect("a valid setting");
    SwarmConfig { settings, span: Span::secs(60), invariant: None, randomize: true }
}

const WITHOUT_SLICES: u64 = u32::MAX as u64;

#[test]
fn the_fuzzer_shrinks_the_first_failure_and_then_continues_with_the_next_seed() {
    let config = config("half_quorum");
    let mut fuzzer = Fuzzer::new(config.clone(), 1).expect("valid settings");
    let mut slices = 0;
    let mut before = fuzzer.status();
    while fuzzer.advance(500).expect("a slice") {
        slices += 1;
        let now = fuzzer.status();
        assert!((now.seeds, now.steps) >= (before.seeds, before.steps), "{now:?} after {before:?}");
        before = now;
    }
    assert!(slices > 10, "only {slices} slices");

    let found = fuzzer.status().found.expect("a failure");
    let expected = (1..=20).find_map(|seed| config.run(seed).expect("valid settings").err()).expect("a failure");
    assert_eq!((found.seed, found.invariant.as_str()), (Some(expected.settings.seed), expected.invariant()));
    assert!(found.done && found.left < found.from, "{found:?}");
    play(&scenario(&found.scenario));

    assert_eq!(fuzzer.advance(500), Ok(false), "it stays at the failure");
    fuzzer.skip_failure().expect("a failure to skip");
    while fuzzer.advance(5_000).expect("a slice") {}
    assert!(fuzzer.status().found.expect("another failure").seed > found.seed);

    let mut whole = Fuzzer::new(config, 1).expect("valid settings");
    while whole.advance(WITHOUT_SLICES).expect("a slice") {}
    assert_eq!(whole.status().found, Some(found), "the result does not depend on the slices");
}

#[test]
fn for_a_known_bug_the_fuzzer_also_explores_schedules() {
    let run = |slice: u64| {
        let mut fuzzer = Fuzzer::with_recipe(config("forget_vote"), 1).expect("valid settings");
        let mut does_both = false;
        while fuzzer.advance(slice).expect("a slice") {
            let status = fuzzer.status();
            does_both |= status.states > Some(100) && status.depth > Some(1) && status.steps > 0;
        }
        (fuzzer, does_both)
    };
    let (mut fuzzer, does_both) = run(5_000);
    assert!(does_both, "it switches between seeds and schedules");
    let found = fuzzer.status().found.expect("a failure");
    assert_eq!((found.seed, found.invariant.as_str(), found.done), (None, "election-safety", true));
    play(&scenario(&found.scenario));
    assert_eq!(run(WITHOUT_SLICES).0.status(), fuzzer.status(), "the result does not depend on the slices");

    fuzzer.skip_failure().expect("a failure to skip");
    let status = fuzzer.status();
    assert_eq!((status.found, status.states), (None, None), "the exploration is over, and seeds are left");
    assert_eq!(fuzzer.advance(1_000), Ok(true));
}

#[test]
fn schedules_are_explored_only_for_a_single_bug_that_does_not_depend_on_time() {
    for bugs in ["lease_without_drift_bound", "forget_vote local_read"] {
        let fuzzer = Fuzzer::with_recipe(config(bugs), 1).expect("valid settings");
        assert_eq!(fuzzer.status().states, None, "{bugs}");
    }
}
