//! Shrinking reduces a run that breaks an invariant to a few lines. Every line that is left is needed.

use raft_playground::internals::methods::*;
use raft_playground::internals::scenario::{Condition, ScriptAction};
use raft_playground::internals::search::{FailingRun, Shrinker, SwarmConfig};
use raft_playground::internals::sim::faults;
use raft_playground::playground::open;
use raft_playground::raft::Raft;
use raft_playground::scenario::{Failure, Scenario, shipped};
use raft_playground::types::{Span, Time};

use crate::common::clusters::{play, scenario, start};
use crate::common::settings::settings;

fn shrinker(scenario: &Scenario) -> Shrinker {
    let run = FailingRun::from_scenario(scenario).expect("the scenario breaks an invariant");
    Shrinker::new(run).expect("the replay breaks it too")
}

/// Whether a scenario breaks an invariant. Lines with impossible steps are ignored, as the shrinker does.
fn breaks(scenario: &Scenario, invariant: &str) -> bool {
    let mut scenario = scenario.clone();
    loop {
        let mut run = start(&scenario);
        let result = run.play(&mut |_| ());
        let is_broken = run.cluster().view(None).broken.contains(&invariant);
        match result {
            Err(Failure::Refused { .. }) if !is_broken => {
                let refused = run.cluster().played_lines().len();
                scenario.script.remove(refused);
            }
            _ => return is_broken,
        }
    }
}

/// Shrinks a scenario, and checks the result.
fn shrink_and_check(original: &Scenario, invariant: &str) -> Scenario {
    let mut shrinker = shrinker(original);
    shrinker.finish();
    check_result(&shrinker, invariant)
}

/// The result must break the same invariant, and must not break it if any line is removed.
fn check_result(shrinker: &Shrinker, invariant: &str) -> Scenario {
    assert_eq!(shrinker.invariant(), invariant);
    assert!(shrinker.progress().done && shrinker.progress().left <= shrinker.progress().from);
    let shrunk = shrinker.scenario();
    let parsed = scenario(&shrunk.to_string());
    assert_eq!(parsed, shrunk);
    play(&parsed);
    let last = shrunk.script.last().and_then(|line| line.action.clone());
    assert_eq!(last, Some(ScriptAction::Expect(Condition::Violation(Some(invariant.to_string())))));
    for index in 0..shrunk.script.len() - 1 {
        let mut shorter = shrunk.clone();
        let line = shorter.script.remove(index);
        assert!(!breaks(&shorter, invariant), "`{line}` is not needed in\n{shrunk}");
    }
    shrunk
}

#[test]
fn shipped_scenarios_that_break_an_invariant_become_shorter() {
    let mut count = 0;
    for (name, text) in shipped() {
        let scenario = scenario(text);
        let invariant = scenario.script.iter().rev().find_map(|line| match &line.action {
            Some(ScriptAction::Expect(Condition::Violation(Some(name)))) => Some(name.clone()),
            _ => None,
        });
        let Some(invariant) = invariant else { continue };
        count += 1;
        let (before, after) = (scenario.script.len(), shrink_and_check(&scenario, &invariant).script.len());
        assert!(after < before, "{name}: {after} of {before} lines");
    }
    assert!(count >= 4, "only {count} scenarios expect a violation");
}

/// A run with random faults that breaks an invariant, and the invariant. Of the first three such runs, this is the one
/// with the fewest steps.
fn failing_run(seconds: u64, options: &str) -> (Scenario, String) {
    let mut found: Vec<(u64, Scenario, String)> = Vec::new();
    for seed in 1..=200 {
        let settings = settings(&format!("seed={seed} traffic=true {options}"));
        let mut cluster = open(&settings).expect("valid settings");
        let nodes = u8::try_from(settings.chosen("num_nodes").unwrap_or(5)).expect("a few nodes");
        for (at, step) in faults::plan::<Raft>(seed, nodes, Time::START + Span::secs(seconds)) {
            let rest = at.since(cluster.moment().at);
            cluster.advance(rest).expect("time advances");
            if cluster.has_violation() {
                break;
            }
            // Not every fault is possible.
            let _ = cluster.apply_step(step);
        }
        if let Some(violation) = cluster.view(None).violation {
            found.push((cluster.steps(), Scenario::from_run(&cluster), violation.invariant.to_string()));
        }
        if found.len() == 3 {
            break;
        }
    }
    let shortest = found.into_iter().min_by_key(|(steps, ..)| *steps);
    let (_, scenario, invariant) = shortest.unwrap_or_else(|| panic!("no seed breaks an invariant with {options}"));
    (scenario, invariant)
}

#[test]
fn long_runs_with_random_faults_become_a_few_lines() {
    for (seconds, options, max_lines) in [
        (15, "keep_vote=false", 12),
        (15, "own_term_only=false noop=false num_nodes=3", 15),
        (15, "joint=false", 25),
        (60, "keep_vote=false preset=practice disk.all=0ms..20ms", 15),
    ] {
        let (original, invariant) = failing_run(seconds, options);
        let shrunk = shrink_and_check(&original, &invariant);
        let lines = shrunk.script.len();
        assert!(lines <= max_lines, "{lines} lines of {}:\n{shrunk}", original.script.len());
    }
}

/// How many steps the shrinker simulates before the next test tries another seed. A few runs need much more work, and
/// keep more lines.
const QUICK: u64 = 300_000;

/// These runs have copied messages, retries and slow disks, so that many steps depend on each other. Removing single
/// steps would leave up to two hundred lines.
#[test]
fn failures_of_a_swarm_become_a_few_lines() {
    for (protocol, bug, max_lines) in [("raft", "skip_up_to_date", 10), ("multi_paxos", "ignore_phase_1", 15)] {
        let settings = settings(&format!("protocol={protocol} bug={bug}"));
        let config = SwarmConfig { settings, span: Span::secs(30), invariant: None, randomize: true };
        let becomes_short = |seed: u64| {
            let Err(failed) = config.run(seed).expect("valid settings") else { return false };
            let mut shrinker = shrinker(&failed.scenario(config.span));
            let is_short = !shrinker.advance(QUICK) && shrinker.scenario().script.len() <= max_lines;
            if is_short {
                check_result(&shrinker, failed.invariant());
            }
            is_short
        };
        assert!((1..=200).any(becomes_short), "no failure with {bug} becomes {max_lines} lines or fewer");
    }
}

#[test]
fn the_result_does_not_depend_on_the_size_of_the_slices() {
    let (original, _) = failing_run(15, "keep_vote=false");
    let mut whole = shrinker(&original);
    whole.finish();
    let mut sliced = shrinker(&original);
    let mut slices = 0;
    let mut before = sliced.progress().left;
    while sliced.advance(1) {
        slices += 1;
        let left = sliced.progress().left;
        assert!(left <= before, "the run never becomes longer");
        before = left;
    }
    assert!(slices > 20, "only {slices} slices");
    assert_eq!(sliced.scenario(), whole.scenario());
}

#[test]
fn a_run_that_breaks_no_invariant_cannot_be_shrunk() {
    let scenario = scenario("num_nodes = 3\nscript = '''\ntimeout n1\nsettle\n'''\n");
    let refused = FailingRun::from_scenario(&scenario).expect_err("no invariant is broken");
    assert_eq!(refused.0, "nothing to shrink: this run does not violate any invariant");
}
