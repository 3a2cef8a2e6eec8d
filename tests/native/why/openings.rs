//! Which kinds of claims an answer opens with, which it leaves out, and which are details.

use raft_playground::internals::methods::*;
use raft_playground::playground::Playground;
use raft_playground::playground::explain::Claim;

use super::shipped_run;
use crate::common::clusters::{advance, apply_all, cluster, play_script};

const THREE: &str = "num_nodes=3";

/// The claims without experiments, at the end of a script whose lines are separated by `;`.
fn facts(settings: &str, script: &str, question: &str) -> Vec<Claim> {
    let run = play_script(&format!("num_clients=2 {settings}"), script);
    run.explanations().expect("a run repeats").facts(question).expect("an answer").claims
}

/// The answer must begin with a claim of the kind `first`, and state no rule for a mechanism.
#[track_caller]
fn assert_has_no_rule(settings: &str, script: &str, question: &str, first: &str) {
    let claims = facts(settings, script, question);
    assert_eq!(claims[0].kind, first, "`{question}` after `{script}`");
    assert_eq!(claims.iter().find(|claim| claim.kind == "mechanism"), None, "`{question}` after `{script}`");
}

#[test]
fn the_first_election_of_a_run_is_no_trouble() {
    let run = play_script(THREE, "timeout n1\nat 500ms");
    let claims = run.explanations().expect("a run repeats").facts("changes").expect("an answer").claims;
    let kinds: Vec<&str> = claims.iter().map(|claim| claim.kind).collect();
    assert_eq!(kinds, ["leads", "elections-counted"]);
}

#[test]
fn the_wait_for_a_commit_is_that_of_the_entry_that_was_committed() {
    // Both leaders add the request as entry 3.
    let script = "timeout n1; at 1s partition n1 n2 | n3 n4 n5; put c1 a 1 to n1; at 3s";
    let claims = facts("num_nodes=5", script, "client c1");
    let kinds: Vec<&str> = claims.iter().map(|claim| claim.kind).collect();
    assert!(!kinds.contains(&"waited-for-commit"), "{kinds:?}");
    assert_eq!(kinds[..3], ["answered-late", "appended", "reaches-minority"]);
}

#[test]
fn without_experiments_a_dropped_message_is_still_in_the_main_part() {
    let read = "timeout n1; at 400ms get c1 a to n3; deliver c1->n3; drop n3->n1 ReadIndex; at 500ms";
    let write = "timeout n1; at 200ms put c1 a 1 to n1; drop c1->n1; when answered c1 1";
    for (settings, script) in [("reads=follower", read), ("", write)] {
        let run = play_script(&format!("{THREE} num_clients=2 {settings}"), script);
        let answer = run.explanations().expect("a run repeats").facts("client c1").expect("an answer");
        let main = &answer.claims[..answer.details_from];
        assert!(main.iter().any(|claim| claim.kind == "message-lost"), "{script}: {main:#?}");
    }
}

#[test]
fn a_run_with_a_bug_gets_no_rule_that_the_bug_may_break() {
    assert_has_no_rule(
        "num_nodes=4 bug=half_quorum",
        "timeout n1; at 200ms crash n1; timeout n3",
        "leader",
        "no-leader",
    );
    let script = "timeout n1; at 200ms latency all 100ms; put c1 a 1 to n1; at 390ms";
    assert_has_no_rule("num_nodes=3 bug=ack_before_fsync", script, "client c1", "waiting");
}

#[test]
fn the_election_timeout_is_named_only_if_one_ran_out_or_is_awaited() {
    for settings in [THREE, "num_nodes=3 pre_vote=true"] {
        for start in ["tell n2 campaign", "timeout n2"] {
            let script = format!("timeout n1; at 300ms crash n1; crash n3; restart n3; {start}; at 440ms");
            assert_has_no_rule(settings, &script, "changes", "takeovers");
        }
    }
}

#[test]
fn a_violation_has_its_section() {
    let script = "timeout n1; at 100ms isolate n3; put c1 a 1 to n1; at 1s crash n2; wipe n2; restart n2; crash n1; heal; \
                  at 3s get c2 a; at 5s expect violation linearizability";
    assert_ne!(facts(THREE, script, "violation")[0].section, "");
}

#[test]
fn a_committed_entry_that_has_been_replaced_is_not_called_overwritable() {
    let replaced = "timeout n1; at 300ms isolate n3; put c1 a 1 to n1; when answered c1 1 crash n1; crash n2; wipe n2; \
                    restart n2; heal; at 2s expect violation leader-completeness";
    let kinds: Vec<&str> = facts(THREE, replaced, "entry n3 2").iter().map(|claim| claim.kind).collect();
    assert_eq!(kinds, ["committed", "replaced", "data-lost", "no-guarantee"]);
}

#[test]
fn timing_that_explains_no_trouble_is_among_the_details() {
    let details_of = |run: &Playground| -> Vec<&str> {
        let answer = run.explain("changes").expect("an answer");
        answer.claims[answer.details_from..].iter().map(|claim| claim.kind).collect()
    };
    assert!(!details_of(&shipped_run("leader_crash")).contains(&"election-duration"));

    let mut run = cluster("num_nodes=3");
    apply_all(&mut run, &["latency all 200ms", "drift n2 +10%"]);
    advance(&mut run, 1_900);
    assert!(details_of(&run).contains(&"clocks-drift"));
}
