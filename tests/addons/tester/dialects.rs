//! Programs whose messages have names and values of their own.

use crate::common::{Folder, each_at_once, source};

const SHORTER_LOG: [&str; 4] = ["--only", "shorter-log", "--repeat", "1"];
const LATE_APPEND: [&str; 4] = ["--only", "late-append", "--repeat", "1"];

#[test]
fn the_meaning_of_a_status_is_inferred_and_printed() {
    let forms: [(&str, &[&str], &str); 2] = [
        ("status_numbers", &[], "status=2 grants a vote, and status=1 refuses it"),
        // The only refusals in the calm test are then those of pre-votes, which also differ in their type.
        ("status_words", &["--habit", "pre_vote"], "test: status=YEA grants a vote, and status=NAY refuses it."),
    ];
    each_at_once(&forms, |(form, habits, inferred)| {
        // Naming the field without a value was once our own advice.
        let options = ["--only", "two-candidates", "--field", "Status=success"];
        Folder::new().test_disguised(&options, form, habits).expect(0, &[inferred, "accepts an AppendEntries"]);
    });
}

#[test]
fn mistakes_are_found_in_every_form_that_can_be_read() {
    each_at_once(&["status_numbers", "private_names", "two_lists", "omitted_zeros"], |form| {
        let folder = Folder::new();
        folder.test_disguised(&LATE_APPEND, form, &["--mistake", "always_truncate"]).expect(1, &["keep-entries"]);
        let version = if *form == "status_numbers" { 2 } else { 1 };
        assert!(folder.read("failed-late-append.json").contains(&format!(r#""version":{version}"#)));
    });
}

#[test]
fn the_user_can_name_the_values_that_mean_yes() {
    let values = ["--field", "status=voteGranted:2", "--field", "status=success:0"];
    let ended = Folder::new().test_disguised(
        &[&SHORTER_LOG[..], &values].concat(),
        "status_numbers",
        &["--mistake", "skip_up_to_date"],
    );
    ended.expect(1, &["Broken rule: up-to-date-vote"]);
    assert!(!ended.stdout.contains("Inferred"));
}

#[test]
fn without_readable_entries_elections_and_clients_are_still_judged() {
    let cases: [(&str, &[&str], i32, &str); 3] = [
        ("late-append", &[], 2, "Only part of Raft is judged, because the entries of an AppendEntries cannot be read"),
        ("late-vote", &["--mistake", "count_votes_of_old_term"], 1, "Broken rule: majority-to-lead"),
        ("deposed-leader", &["--mistake", "local_read"], 1, "Broken rule: linearizable"),
    ];
    each_at_once(&cases, |(test, switches, status, text)| {
        Folder::new().test_disguised(&["--only", test, "--repeat", "1"], "bytes", switches).expect(*status, &[text]);
    });
}

#[test]
fn an_option_is_suggested_only_for_entries_that_it_makes_readable() {
    let test = |form, options: &[&str]| {
        Folder::new().test_disguised(&[&["--only", "calm"], options].concat(), form, &["--habit", "one_entry"])
    };
    each_at_once(&["flat_entry", "bytes"], |form| {
        let ended = test(form, &[]);
        ended.expect(2, &["To judge all of it, change your program to send `entries` as a list"]);
        assert!(!ended.stdout.contains("--field"), "{}", ended.stdout);
    });
    test("single_entry", &[]).expect(2, &["--field NAME=entries"]);
    test("single_entry", &["--field", "item=entries"]).expect(0, &[]);
}

#[test]
fn a_positive_reply_with_an_unusual_flag_raises_only_a_question() {
    let options = ["--only", "deposed-leader", "--repeat", "1"];
    let doubted = Folder::new().test_disguised(&options, "conflict_flag", &[]);
    doubted.expect(2, &["A mistake, or a convention that is unknown here?", "add `--field conflict=success:null`"]);
    let named = [&options[..], &["--field", "conflict=success:null"]].concat();
    Folder::new().test_disguised(&named, "conflict_flag", &[]).expect(0, &[]);
}

#[test]
fn a_program_that_drops_the_replies_of_its_last_node_gets_names_from_n0() {
    let folder = Folder::new();
    folder.test_disguised(&["--only", "lonely-follower"], "from_n0", &[]).expect(0, &[]);
}

#[test]
fn an_answer_that_clients_do_not_understand_is_no_proof_of_a_stuck_raft() {
    let ended = Folder::new().test_disguised(&[], "own_answer", &[]);
    ended.expect(2, &["Rule: progress", "neither a result nor a reason to try again", r#""type":"written""#]);
}

#[test]
fn a_field_that_matches_nothing_and_a_missing_in_reply_to_are_remarked() {
    let options = ["--only", "calm", "--field", "Log.Term=lastLogTerm", "--field", "entries.term=term"];
    let ended = Folder::new().test_disguised(&options, "no_in_reply_to", &[]);
    ended.expect(0, &["`--field Log.Term=lastLogTerm` matched nothing", "had no `in_reply_to`"]);
    assert!(!ended.stdout.contains("entries.term"));
}

#[test]
fn a_request_without_a_known_name_or_field_is_shown_with_the_flag_that_names_it() {
    // This program also needs names from n0. Its exit under the other names must not hide the advice.
    let pipe = r#"read -r init; case $init in *'"n0"'*) ;;
        *) echo '{"dest":"c0","body":{"type":"init_ok"}}'; sleep 0.1; exit 1;; esac
        { echo "$init"; cat; } | sed -u 's/"ask"/"request_vote"/; s/"ll/"last_log_/g' | python3 "$0" |
        sed -u 's/"request_vote"/"ask"/; s/"last_log_/"ll/g'"#;
    let program = ["--", "sh", "-c", pipe, &source("tests/addons/tester/raft.py")];
    let folder = Folder::new();
    folder
        .test(&program)
        .expect(2, &["no message looks like RequestVote", "--field NAME=lastLogIndex", r#""llindex":"#]);
    let names = ["--only", "calm", "--field", "llindex=lastLogIndex", "--field", "ask.llterm=lastLogTerm"];
    folder.test(&[&names, &program[..]].concat()).expect(0, &[]);
}

#[test]
fn a_field_option_that_makes_no_sense_is_rejected() {
    for (option, text) in [
        ("a=prevIndex", "Did you mean `prevLogIndex`?"),
        ("success", "expected NAME=MEANING"),
        ("a=term:2", "only voteGranted and success take a value"),
    ] {
        Folder::new().test(&["--field", option, "--", "x"]).expect(2, &[text]);
    }
}

#[test]
fn a_pre_vote_under_another_name_is_asked_about() {
    let pipe = r#"sed -u 's/"poll/"pre_vote/' | python3 "$0" --habit pre_vote "$@" |
        sed -u 's/"pre_vote/"poll/'"#;
    let (folder, program) = (Folder::new(), ["--", "sh", "-c", pipe, &source("tests/addons/tester/raft.py")]);
    let question = "`poll` and `request_vote` both look like RequestVote";
    folder.test(&program).expect(2, &[question]);
    // The nodes grant each other's pre-votes, which looks like several votes in a term, before any real RequestVote.
    folder.test(&[&program[..], &["--habit", "slow_start"]].concat()).expect(2, &[question]);
    folder
        .test(&[&["--only", "calm", "--field", "poll=preVote"], &program[..]].concat())
        .expect(0, &["pre-vote (used"]);
}

#[test]
fn an_alarm_about_indexes_in_a_calm_run_is_a_question() {
    // The commit index jumps from 0 to 71.
    let folder = Folder::new();
    let pipe = r#"sed -u 's/commit":7\([1-9]\)/commit":\1/' | python3 "$0" "$@" |
        sed -u 's/commit": \([1-9]\)/commit": 7\1/'"#;
    let program = ["--", "sh", "-c", pipe, &source("tests/addons/tester/raft.py")];
    let ended = folder.test(&[&["--only", "calm"], &program[..]].concat());
    ended.expect(
        2,
        &["A mistake, or a convention that is unknown here?", "--ignore majority-to-commit", "inconclusive"],
    );
    folder.test(&[&["--only", "calm", "--ignore", "majority-to-commit"], &program[..]].concat()).expect(0, &[]);

    // Once another test has broken the rule for certain, the report no longer asks about it.
    let options = ["--only", "two-of-five", "--repeat", "3"];
    let ended = folder.test(&[&options, &program[..], &["--mistake", "count_acks_twice"]].concat());
    ended.expect(1, &["Broken rule: majority-to-commit"]);
    assert!(!ended.stdout.contains("convention"), "{}", ended.stdout);
}
