//! Answers about other protocols than Raft use their own words.

use super::{ask, assert_omits, assert_says, run_script};
use crate::common::clusters::play_script;

#[test]
fn a_command_that_a_majority_has_accepted_is_chosen_before_anybody_knows() {
    let run =
        run_script("protocol=multi_paxos", "at 800ms cut n2->n4\ncut n3->n4\ncut n4->n1\nput c1 k v to n4\nat 900ms");
    for question in ["entry 1", "entry n2 1", "client c1"] {
        let answer = ask(&run, question);
        let expected = [
            "`put k v` is chosen for slot 1, because a majority has accepted it in ballot 1.1: acceptor 2 and acceptor 3.",
            "no running process has learned that",
            "Leader 1 can send to acceptor 2 and acceptor 3 but hears nothing from them",
        ];
        assert_says(&answer, &expected);
        assert_omits(&answer, &["not committed", "no guarantee", "cut off"]);
    }
}

#[test]
fn a_coordinator_that_is_down_can_discard_its_transaction() {
    let run = run_script("protocol=two_phase_commit num_nodes=4", "put c1 k v to n1\nwhen last n2 = 1 crash n1\nat 1s");
    let answer = ask(&run, "entry n2 1");
    assert_says(&answer, &["It can still be discarded: after a restart, n1 can go on without it as the coordinator."]);
    assert_omits(&answer, &["epoch"]);
    assert_omits(&ask(&run, "elections"), &["election"]);
}

#[test]
fn a_queued_request_waits_for_the_transaction_before_it() {
    let script = "cut n3->n1\nput c1 k v to n1\nat 50ms put c2 j w to n1\nat 150ms";
    let run = play_script("protocol=two_phase_commit num_nodes=3 num_clients=2", script);
    let expected = ["The coordinator n1 has queued the request behind entry 1.", "n1 can send to n3 but hears nothing"];
    assert_says(&ask(&run, "client c2"), &expected);
}

#[test]
fn an_aborted_request_is_told_so() {
    let run = run_script("protocol=two_phase_commit num_nodes=3", "crash n3\nput c1 k v to n1\nat 280ms");
    assert_says(
        &ask(&run, "client c1"),
        &["The coordinator n1 received the request and has aborted it", "n3 is down."],
    );
}

#[test]
fn a_view_change_is_named_and_a_stale_entry_is_not_the_new_one() {
    let script = "at 100ms partition n1 n5 | n2 n3 n4\ncut c1--n2\ncut c1--n3\ncut c1--n4\nput c1 k old to n1\n\
                  when leader n2 put c2 j new to n2\nwhen answered c2 1 expect waits c1";
    let run = play_script("protocol=viewstamped num_nodes=5 num_clients=2", script);
    let answer = ask(&run, "client c1");
    assert_says(&answer, &["is not committed: another one is committed in its place."]);
    assert_omits(&answer, &["n2 has not committed"]);
    let answer = ask(&run, "changes");
    assert_says(&answer, &[" view change", "a node became the primary once.", "n2 is primary of view 2."]);
    assert_omits(&answer, &["election"]);
}

#[test]
fn a_message_that_was_sent_before_the_first_step_can_be_explained() {
    let run = run_script("protocol=two_phase_commit num_nodes=3", "at 50ms");
    assert_says(&ask(&run, "message n1->n2#1"), &["It arrived at "]);
}
