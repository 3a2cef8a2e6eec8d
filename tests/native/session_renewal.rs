//! A client that keeps retrying is not idle, so its session stays open (dissertation, §6.3).

use raft_playground::internals::methods::*;
use raft_playground::playground::Playground;

use crate::common::clusters::{cluster, play_script};

/// The put becomes entry 2. Then the client retries for longer than a session lasts, since it hears no answer.
fn retry_until(settings: &str, rest: &str) -> Playground {
    let settings = format!("num_nodes=3 num_clients=1 preset=practice session_timeout=2s {settings}");
    play_script(&settings, &format!("timeout n1\nat 300ms cut n1->c1\nput c1 a 1 to n1\n{rest}"))
}

#[test]
fn a_client_that_keeps_retrying_gets_its_first_answer() {
    retry_until("", "at 3s heal\nwhen answered c1 1 expect answer c1 = OK");
}

#[test]
fn the_next_leader_has_renewed_the_session_too_even_if_it_restarted_from_a_snapshot() {
    let rest =
        "at 2500ms crash n2\ncrash n3\nrestart n2\nrestart n3\ncrash n1\nwhen answered c1 1 expect answer c1 = OK";
    retry_until("snapshot_every=1 snapshot_keep=0", rest);
}

#[test]
fn the_explanation_of_an_expired_session_says_that_the_request_was_applied() {
    let run = retry_until("retries_renew=false", "at 3s heal\nwhen answered c1 1 expect answer c1 = session expired");
    let reasons = run.explanations().expect("a run repeats").facts("client c1").expect("an answer").answer.reasons;
    let expected = "The request had been applied as entry 2, with the outcome OK.";
    assert!(reasons.iter().any(|reason| reason.text.starts_with(expected)), "{reasons:?}");
}

#[test]
fn the_rule_cannot_change_during_a_run() {
    let mut run = cluster("num_nodes=3");
    for step in ["set retries_renew false", "set retries_renew false n2"] {
        let why = run.apply(step).expect_err("the state machines could diverge").to_string();
        assert!(why.contains("`retries_renew` cannot change while a cluster runs"), "{why}");
    }
}
