//! Tests that each Raft message is recognized under the many spellings that real programs use.

use crate::addons::tester::checker::message::{Append, Message};
use crate::addons::tester::checker::outcome::Outcome;
use crate::addons::tester::checker::{Dialect, Field, Kind, Status};

fn read(body: &str) -> Message {
    Message::read(&serde_json::from_str(body).expect("JSON"), &Dialect::default())
}

#[test]
fn a_request_for_a_vote_has_many_spellings() {
    for body in [
        r#"{"type":"request_vote","term":3,"candidate_id":"n1","last_log_index":5,"last_log_term":2}"#,
        r#"{"type":"x","CandidateTerm":3,"CandidateId":1,"CandidateLastLogIndex":5,"CandidateLastLogTerm":2}"#,
        r#"{"term":"3","lastLogIndex":"5","lastLogTerm":"2"}"#,
        r#"{"cTerm":3,"cLogLength":5,"cLogTerm":2}"#,
        r#"{"type":"raft","payload":{"RequestVote":{"term":3,"last_log":{"index":5,"term":2}}}}"#,
        r#"{"type":"RequestVote","Term":3,"Log":{"Index":5,"Term":2,"Command":7}}"#,
        r#"{"type":"RequestVote","Term":3,"PrevLogIndex":5,"PrevLogTerm":2}"#,
        r#"{"term":3,"last_heard_term":1,"last_log_index":5,"last_log_term":2}"#,
        r#"{"type":"request_vote","in_reply_to":0,"term":3,"lastLogIdx":5,"lastLogTerm":2,"prevLogIndex":0,"success":false}"#,
    ] {
        assert_eq!(read(body), Message::Vote { term: 3, last_index: 5, last_term: 2, is_pre: false }, "{body}");
    }
    let without_term = Message::Vote { term: 1, last_index: 0, last_term: -1, is_pre: false };
    assert_eq!(read(r#"{"term":1,"last_log_index":0,"last_log_term":null,"round":1}"#), without_term);
    let empty = |is_pre| Message::Vote { term: 1, last_index: 0, last_term: 0, is_pre };
    assert_eq!(read(r#"{"type":"request_vote","term":1,"candidate_id":2}"#), empty(false), "zeros are left out");
    assert_eq!(read(r#"{"type":"RequestPreVote","term":1,"LastLogIndex":0,"LastLogTerm":0}"#), empty(true));
    assert_eq!(read(r#"{"is_pre_vote":true,"term":1,"last_index":0,"last_term":0}"#), empty(true));
}

#[test]
fn an_append_has_many_spellings() {
    for body in [
        r#"{"term":3,"prev_log_index":5,"prev_log_term":2,"entries":[{"term":3,"op":{"term":9}}],"leader_commit":4}"#,
        r#"{"LeaderTerm":3,"PreLogIndex":5,"PreLogTerm":2,"Logs":[{"CommandTerm":3}],"LeaderCommitIndex":4}"#,
        r#"{"term":3,"prefixLen":5,"prefixTerm":2,"suffix":[[{"key":1},3]],"committedIndex":4,"lastLogIndex":6}"#,
        r#"{"type":"append_entries","in_reply_to":7,"term":3,"previous_log_index":5,"previous_log_term":2,
            "entry":{"term":3},"commit":4}"#,
        r#"{"Term":3,"PrevLogIndex":5,"PrevLogTerm":2,"Entries":[101],"EntryTerms":[3],"LeaderCommit":4}"#,
        r#"{"Term":3,"PrevLogIndex":5,"PrevLogTerm":2,"Entries":{"Logs":[101],"Terms":[3]},"LeaderCommit":4}"#,
    ] {
        let append = Append { term: 3, prev_index: 5, prev_term: 2, entries: vec![3], commit: Some(4) };
        assert_eq!(read(body), Message::Append(append), "{body}");
    }
}

#[test]
fn a_heartbeat_of_its_own_kind_is_an_append_without_a_position() {
    let append = Append { term: 3, prev_index: 0, prev_term: 0, entries: Vec::new(), commit: Some(4) };
    assert_eq!(read(r#"{"type":"heartbeat","term":3,"commit":4,"round":9}"#), Message::Append(append));
}

#[test]
fn an_answer_is_no_request_whatever_it_repeats() {
    for (body, is_vote, outcome) in [
        (r#"{"term":3,"success":false,"prev_log_index":5,"ConflictTerm":1}"#, false, Outcome::No),
        (r#"{"term":3,"VoteGranted":true,"last_log_index":5}"#, true, Outcome::Yes),
        (r#"{"type":"request_vote_res","term":3,"success":true}"#, true, Outcome::Yes),
        (r#"{"type":"append_entries_ok","term":3,"last_log_index":5}"#, false, Outcome::Omitted),
        (r#"{"type":"RequestVoteReply","Term":3,"AlreadyVoted":true,"VoteGranted":false}"#, true, Outcome::No),
        (r#"{"type":"AppendEntriesReply","Term":3,"Ok":true,"Success":false}"#, false, Outcome::No),
        (r#"{"type":"AppendEntriesReply","Term":3,"Ok":true,"Accepted":false}"#, false, Outcome::Unknown),
        (r#"{"type":"RequestVoteReply","Term":3,"Status":1}"#, true, Outcome::Unknown),
    ] {
        let Message::Reply(reply) = read(body) else { panic!("{body} is a reply") };
        let kind = if is_vote { Kind::Vote } else { Kind::Append };
        assert_eq!((reply.term, reply.is_vote, reply.outcome(kind)), (Some(3), is_vote, outcome), "{body}");
    }
}

#[test]
fn private_names_are_not_guessed_but_can_be_named() {
    let body = r#"{"type":"append_entries","term":3,"pli":5,"plt":2,"batch":[[7,1,3]]}"#;
    assert_eq!(read(body), Message::UnreadableAppend { term: 3 });
    assert!(matches!(read(r#"{"type":"request_vote","term":3,"lli":5,"llt":2}"#), Message::UnreadableVote { .. }));
    let mut dialect = Dialect::default();
    for (name, meaning) in [("PLI", "prevLogIndex"), ("plt", "prev_log_term"), ("batch", "entries"), ("entry2", "term")]
    {
        dialect.add(name, Field::named(meaning).expect("a meaning"));
    }
    let append = Append { term: 3, prev_index: 5, prev_term: 2, entries: vec![3], commit: Some(0) };
    assert_eq!(Message::read(&serde_json::from_str(body).expect("JSON"), &dialect), Message::Append(append));
}

#[test]
fn entries_in_doubt_are_left_unread_and_never_pass_for_a_heartbeat() {
    for entries in [r#""Entries":"AAEC""#, r#""Entries":[0,1,2]"#, r#""Entries":{"6":{"Term":3}}"#, r#""Batch":[7]"#] {
        let body = format!(r#"{{"Term":3,"PrevLogIndex":5,"PrevLogTerm":2,{entries}}}"#);
        assert_eq!(read(&body), Message::UnreadableAppend { term: 3 }, "{body}");
    }
    let two_positions = r#"{"Term":3,"PrevIndex":5,"PrevSentIndex":9,"PrevTerm":2,"Entries":[{"Term":3}]}"#;
    assert_eq!(read(two_positions), Message::UnreadableAppend { term: 3 });
}

#[test]
fn a_path_names_a_field_only_in_its_place() {
    let mut dialect = Dialect::default();
    dialect.add("AppendEntries.LastLogIndex", Field::PrevLogIndex);
    dialect.add("AppendEntries.Tip.Epoch", Field::PrevLogTerm);
    let read = |body| Message::read(&serde_json::from_str(body).expect("JSON"), &dialect);
    let append = Append { term: 3, prev_index: 5, prev_term: 2, entries: Vec::new(), commit: Some(0) };
    assert_eq!(
        read(r#"{"type":"AppendEntries","Term":3,"LastLogIndex":5,"Tip":{"Epoch":2}}"#),
        Message::Append(append)
    );
    let vote = Message::Vote { term: 3, last_index: 5, last_term: 2, is_pre: false };
    assert_eq!(read(r#"{"type":"RequestVote","Term":3,"LastLogIndex":5,"LastLogTerm":2}"#), vote);
}

#[test]
fn only_a_known_value_of_a_status_says_yes_or_no() {
    let mut dialect = Dialect::default();
    for (value, is_yes) in [("2", true), ("1", false)] {
        dialect.add_status(Status { result: Field::Success, field: "state".into(), value: value.into(), is_yes });
    }
    for (fields, outcome) in [
        (r#""State":2"#, Outcome::Yes),
        (r#""State":1"#, Outcome::No),
        (r#""State":3"#, Outcome::Unknown),
        (r#""State":2,"Success":false"#, Outcome::No),
    ] {
        let body = serde_json::from_str(&format!(r#"{{"in_reply_to":1,"Term":3,{fields}}}"#)).expect("JSON");
        let Message::Reply(reply) = Message::read(&body, &dialect) else { panic!("{body} is a reply") };
        assert_eq!(reply.outcome(Kind::Append), outcome, "{body}");
        assert_ne!(reply.outcome(Kind::Vote), Outcome::Yes, "the values are those of AppendEntries alone");
    }
}

#[test]
fn a_name_alone_makes_a_request_only_if_it_is_unmistakable() {
    assert!(matches!(read(r#"{"type":"append_entries_failure","term":3,"index":4}"#), Message::Reply(_)));
    assert!(matches!(read(r#"{"type":"request_vote_denied","term":3}"#), Message::Reply(_)));
    assert!(matches!(read(r#"{"type":"heartbeat_seen","term":3}"#), Message::Other { .. }));
}

#[test]
fn a_heartbeat_with_an_unclear_position_leaves_the_logs_readable() {
    let append = Append { term: 3, prev_index: 0, prev_term: 0, entries: Vec::new(), commit: None };
    assert_eq!(read(r#"{"type":"heartbeat","term":3,"last_log_index":5}"#), Message::Append(append));
}
