//! "Why?" finds causes by experiment. Each answer here is also checked by playing the scripts of its experiments.

mod bugs;
mod forgeries;
mod judge;
mod known_causes;
mod outages;
mod outcomes;
mod patterns;
mod planted;
mod random_runs;
mod trace;

use raft_playground::internals::methods::*;
use raft_playground::internals::scenario::Ask;
use raft_playground::playground::Playground;
use raft_playground::playground::explain::{Claim, Explained};
use raft_playground::scenario::{Failure, Scenario};
use raft_playground::types::Span;

use super::sentences;
use crate::common::clusters::{advance, apply_all, cluster, cluster_after, play, protocols, script, start};

/// The end of a script, which may break a guarantee.
fn end_of(settings: &str, lines: &str) -> Playground {
    let nodes = if settings.contains("num_nodes") || settings.contains("paxos") || settings.contains("single") {
        ""
    } else {
        "num_nodes=3"
    };
    let clients = if settings.contains("num_clients") { "" } else { "num_clients=2" };
    let mut run = start(&script(&format!("{nodes} {clients} {settings}"), lines));
    assert!(matches!(run.play(&mut |_| ()), Ok(()) | Err(Failure::Broken { .. })), "{lines}");
    run.into_cluster()
}

#[test]
fn the_cause_of_a_broken_guarantee_follows_the_claim_that_it_is_broken() {
    let script = "partition n1 n2 | n3 n4; timeout n1; at 50ms timeout n3; at 100ms";
    let answer = end_of("num_nodes=4 bug=half_quorum noop=false", script).explain("leader").expect("an answer");
    assert_eq!(answer.subject.kind, "violation");
    assert_eq!(answer.claims[2].kind, "cause-replayed");
}

#[test]
fn a_role_counts_only_on_the_branch_that_has_its_step() {
    let mut run = end_of("", "timeout n1; at 1s timeout n2; at 1005ms");
    let replayed_as = |run: &mut Playground, step: &str| {
        run.apply(step).expect("n3 follows");
        advance(run, 1000);
        let answer = run.explain("changes").expect("an answer");
        let replay = answer.claims.iter().find_map(|claim| claim.experiment.as_ref()).expect("a cause");
        replay.script.iter().find_map(|line| Some(line.split_once(" drift ")?.1.to_string())).expect("the step")
    };
    // Without its timeout, n2 is the first follower.
    assert_eq!(replayed_as(&mut run, "Drift follower +1% # as typed"), "n2 +1%");
    run.undo().expect("a step to undo");
    assert_eq!(replayed_as(&mut run, "drift n3 +1%"), "n3 +1%");
}

#[test]
fn the_example_of_the_manual_is_what_the_answer_says() {
    let block = |language: &str| {
        let (_, rest) =
            include_str!("../../../../docs/why.md").split_once(&format!("```{language}\n")).expect("a block");
        rest.split("```").next().expect("its end")
    };
    let run = play(&Scenario::parse(block("toml")).expect("a scenario")).into_cluster();
    let Explained { answer, details_from, .. } = run.explain("changes").expect("an answer");
    // The command, the question and a blank line come before the summary.
    let summary = block("console").lines().skip(3).take_while(|line| !line.is_empty());
    let shown = summary.map(|line| line.trim().split("  (").next().expect("a sentence"));
    let told = answer.reasons[..details_from].iter().map(|reason| &reason.text[..]);
    assert_eq!(Vec::from_iter(shown), Vec::from_iter(told));
}

#[test]
fn a_random_request_that_the_script_has_triggered_is_repeated_once() {
    let run = end_of("", "timeout n1; at 1s crash n1; traffic on; wake c1; at 3s");
    let answer = run.explain("request c1#1").expect("an answer");
    let cause = answer.claims.iter().find(|claim| claim.kind == "cause-replayed").expect("a cause");
    let script = &cause.experiment.as_ref().expect("its experiment").script;
    assert_eq!(script.iter().filter(|line| line.contains(" c1")).count(), 1, "{script:?}");
}

#[test]
fn the_other_schedules_do_not_share_the_winner_of_an_election_after_a_restart() {
    // If one node keeps its disk, the write survives only if that node happens to win.
    let script = "timeout n1; at 300ms backup n1; backup n2; backup n3; put c1 x 1; at 1s crash n1; crash n2; crash n3; \
                  restore n1; restore n2; restore n3; resume; at 3s";
    let answer = end_of("", script).explain("violation").expect("an answer");
    let is_about_one_disk = |claim: &&Claim| claim.experiment.as_ref().is_some_and(|it| it.faults.len() == 1);
    let about_one_disk: Vec<&Claim> = answer.claims.iter().filter(is_about_one_disk).collect();
    let is_unanimous = |claim: &&Claim| claim.values.get("agreed") == claim.values.get("schedules");
    assert!(answer.claims.iter().any(|claim| claim.kind == "cause-replayed"), "{}", sentences(&answer.answer));
    assert!(!about_one_disk.iter().any(is_unanimous), "{}", sentences(&answer.answer));
}

#[test]
fn a_good_outcome_has_no_experiments() {
    for protocol in protocols() {
        let mut run = cluster_after(&format!("protocol={protocol} network.duplication=5%"), 1000);
        apply_all(&mut run, &["put c1 a 1", "put c1 a 2", "get c2 b"]);
        advance(&mut run, 3000);
        apply_all(&mut run, &["get c3 a"]);
        let why = run.explanations().expect("a run repeats");
        for question in [
            "leader",
            "changes",
            "elections",
            "violation",
            "node n1",
            "entry n1 1",
            "client c1",
            "client c2",
            "client c3",
        ] {
            assert_eq!(why.explain(question), why.facts(question), "{protocol}: {question}");
        }
    }
}

#[test]
fn the_reasons_of_a_question_to_a_learner_have_no_experiments() {
    let run = end_of("", "at 1s crash n1; crash n2; crash n3; restart n3; at 2s");
    let graded = "ask \"Is there no leader?\" now no leader".parse::<Ask>().unwrap().grade(&run).unwrap();
    assert!(graded.choices[0].reason.starts_with("A leader needs votes from"), "{graded:?}");
}

#[test]
fn another_seed_changes_the_rest_of_a_run_and_nothing_before() {
    let events = |step: &str| {
        let mut run = cluster_after("traffic=true", 500);
        run.apply(step).expect(step);
        let before = run.view(None).event_count;
        run.advance(Span::secs(1)).unwrap();
        Vec::from_iter(run.events(before).into_iter().map(|line| line.at))
    };
    assert_eq!(events("set seed 1"), events("heal"));
    assert_ne!(events("set seed 2"), events("heal"));
    let refusal = cluster("").apply("set seed x").unwrap_err();
    assert_eq!(refusal.to_string(), "`x` is not a seed: expected a whole number");
}
