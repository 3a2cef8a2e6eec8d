//! `why`: explains a moment of a run.

use serde_json::{Value, json};

use crate::common::cli::{
    assert_contains, empty_folder, output_of, path_text, refusal_of, run_with_status, stderr, stdout, write_file,
};

#[test]
fn why_prints_sentences_and_the_events_that_led_to_this() {
    let printed = output_of(&["why", "split_vote", "leader", "--at", "0ms#12"]);
    let expected = [
        "leader, at 0ms#12:\n",
        "  n1 has its own vote and n3's, and needs 3.\n",
        "\nWhat led to this:\n\n  0ms#1  n1 asks for votes in term 1: its election timer has run out  (Raft §5.2)\n",
        "  0ms#3  n3 votes for n1 in term 1  (Raft §5.2)  [n1->n3#1]\n",
    ];
    assert_contains(&printed, &expected);
}

#[test]
fn why_can_print_json() {
    let answer: Value =
        serde_json::from_str(&output_of(&["why", "split_vote", "entry", "n2", "1", "--json"])).expect("JSON");
    assert_eq!(answer["question"], "entry n2 1");
    assert_eq!(answer["reasons"][0]["text"], "n2 does not have entry 1.");
    assert_eq!(answer["claims"][0]["kind"], "lacks-entry");
    assert_eq!(answer["claims"][0]["values"], json!({ "node": "n2", "slot": 1 }));
    assert!(answer["chain"].is_array() && answer["all"].is_array(), "{answer}");
}

#[test]
fn an_invalid_question_is_refused_with_one_sentence() {
    for (arguments, sentence) in [
        (
            &["split_vote", "meaning"][..],
            "unknown question `meaning`: expected leader, changes, entry 5, entry n2 5, refusal n3",
        ),
        (&["split_vote", "entry", "0"], "invalid number `0`: expected 1 or more"),
        (&["split_vote", "node", "n9"], "there is no n9: expected n1 to n4"),
        (&["split_vote", "leader", "--at", "9s"], "`--at 9s` is after the end of this run: the last moment is 0ms#"),
        (
            &["split_vote", "leader", "--at", "0ms#999"],
            "`--at 0ms#999` is after the end of this run: the last moment is 0ms#",
        ),
        (&["figure_7", "history", "--at", "0ms"], "remove `--at`"),
        (&["no_such_file", "leader"], "no_such_file"),
    ] {
        assert_contains(&refusal_of(&[&["why"], arguments].concat()), &[sentence]);
    }
}

#[test]
fn the_history_of_given_logs_can_be_saved_and_played() {
    let story = path_text(&empty_folder("why_history").join("story.toml"));
    let answer: Value =
        serde_json::from_str(&output_of(&["why", "figure_7", "history", "--json", "--save", &story])).expect("JSON");
    assert_eq!(answer["verdict"], "reachable");
    assert_eq!(answer["logs"][2], json!([1, 1, 1, 4]));
    assert_eq!(answer["history"][6]["logs"], answer["logs"]);
    output_of(&["run", &story]);
}

#[test]
fn unreachable_logs_get_their_reason_and_a_warning() {
    let text = "num_nodes = 3\nscript = 'at 0ms'\n[given]\nn1.log = '1'\nn2.log = '2'\nn3.log = '3'";
    let file = write_file(&empty_folder("why_unreachable").join("logs.toml"), text);
    let output = run_with_status(0, &["why", &file, "history", "--json"]);
    let answer: Value = serde_json::from_slice(&output.stdout).expect("JSON");
    assert_eq!(answer["verdict"], "unreachable");
    assert_eq!(answer["obstacle"], json!({ "kind": "refused-winner", "node": "n3" }));
    let warning = "Raft cannot reach this state: nobody could have won term 3.";
    assert_contains(&stderr(&output), &[warning]);
}

#[test]
fn history_says_where_it_does_not_apply() {
    let folder = empty_folder("why_inapplicable");
    for (text, reason) in [
        ("num_nodes = 3", "no given logs"),
        ("protocol = 'multi_paxos'", "another protocol"),
        ("given.n1.snapshot = '2 term 1'", "snapshot"),
        ("given.n1.members = 'n1 n2 n3'", "configuration"),
        ("given.n1.log = '1, 1 members n1 n2 n3 n4'", "configuration"),
    ] {
        let output = run_with_status(2, &["why", &write_file(&folder.join("logs.toml"), text), "history"]);
        assert_contains(&stdout(&output), &["does not apply", reason]);
    }
}
