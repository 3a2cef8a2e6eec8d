//! Validation of messages: a node reports and ignores a message that no correct node sends.

use std::sync::Arc;

use raft_playground::internals::methods::*;
use raft_playground::protocol::Input;
use raft_playground::raft::{
    AppendEntries, AppendResult, Base, Content, Entry, InstallSnapshot, Members, Message, Note,
};
use raft_playground::types::{LogIndex, NodeId, Span, Term};

use crate::raft_rules::support::*;

/// The limit for terms, indexes, rounds, sizes and times.
const LIMIT: u64 = 1 << 60;

/// Whether n1 rejects a message from n2 as invalid. Checks that a rejected message changes nothing.
fn is_rejected(message: Message) -> bool {
    let mut node = voter(1, None, "1");
    let effects = node.handle(Input::Deliver { from: NodeId(2), message });
    // Some invalid messages are only found later, after the node has adopted their term. They have other effects, too.
    let rejected = matches!(notes(&effects)[..], [Note::InvalidMessage { .. }]) && effects.len() == 1;
    assert!(!rejected || node.state() == "follower t1 1 c0", "{}", node.state());
    rejected
}

/// A valid AppendEntries of term 3, with a change.
fn append_with(change: impl FnOnce(&mut AppendEntries)) -> Message {
    let mut message = append(3, (1, 1), "23", 0);
    if let Message::AppendEntries(append) = &mut message {
        change(append);
    }
    message
}

/// A valid part of a snapshot of term 3, with a change.
fn part_with(change: impl FnOnce(&mut InstallSnapshot)) -> Message {
    let base = Base { index: LogIndex(5), term: Term(2), ..Base::default() };
    let (members, part) = (Members::first(3), Arc::new([0; 4]));
    let mut message = InstallSnapshot { term: Term(3), round: 1, base, members, total: 9, offset: 3, part };
    change(&mut message);
    Message::InstallSnapshot(Box::new(message))
}

/// One entry of term 3.
fn entry_with(content: Content, time: u64) -> Arc<[Entry]> {
    Arc::new([Entry { term: Term(3), time: Span(time), content }])
}

fn command(session: Option<u64>) -> Content {
    Content::Command { request: put(1), session: session.map(Span) }
}

#[test]
fn a_term_of_0_or_above_the_limit_is_rejected() {
    assert!(!is_rejected(vote(LIMIT, true)) && is_rejected(vote(LIMIT + 1, true)));
    assert!(
        !is_rejected(request_vote(1, 1, 1)) && is_rejected(request_vote(0, 0, 0)),
        "there is no election in term 0"
    );
    let heartbeat = |term| {
        let start = (LogIndex::ZERO, Term::default());
        append_with(|append| {
            ((append.prev_index, append.prev_term), append.term, append.entries) = (start, Term(term), entries(""));
        })
    };
    assert!(!is_rejected(heartbeat(1)) && is_rejected(heartbeat(0)), "term 0 has no leader");
}

#[test]
fn entries_with_impossible_terms_or_indexes_are_rejected() {
    let message = |prev: (u64, u64), terms: &str| {
        append_with(|append| {
            (append.prev_index, append.prev_term) = (LogIndex(prev.0), Term(prev.1));
            append.entries = entries(terms);
        })
    };
    for (prev, terms, rejected) in [
        ((1, 1), "123", false),
        ((1, 1), "3", false),
        ((1, 3), "3", false),
        ((0, 0), "1", false),
        ((1, 1), "21", true),
        ((1, 2), "1", true),
        ((1, 1), "32", true),
        ((1, 1), "4", true),
        ((1, 1), "34", true),
        ((0, 0), "4", true),
        ((1, 4), "", true),
        ((0, 0), "0", true),
        ((0, 1), "1", true),
        ((LIMIT, 1), "1", false),
        ((LIMIT + 1, 1), "1", true),
    ] {
        assert_eq!(is_rejected(message(prev, terms)), rejected, "entries {terms:?} after {prev:?} in term 3");
    }
}

/// Otherwise arithmetic with these times could overflow.
#[test]
fn entries_with_impossible_members_or_times_are_rejected() {
    let rejects = |content, time| is_rejected(append_with(|append| append.entries = entry_with(content, time)));
    let members = |learners: &[u8]| Content::Members(Members { learners: set(learners), ..Members::first(3) });
    for (content, time, rejected) in [
        (command(None), LIMIT, false),
        (command(None), LIMIT + 1, true),
        (command(None), u64::MAX, true),
        (command(Some(0)), 0, false),
        (command(Some(LIMIT)), 0, false),
        (command(Some(LIMIT + 1)), 0, true),
        (command(Some(u64::MAX)), 0, true),
        (members(&[4]), 0, false),
        (members(&[3]), 0, true),
        (members(&[20]), 0, true),
        (members(&[4]), LIMIT + 1, true),
    ] {
        assert_eq!(rejects(content.clone(), time), rejected, "{content:?} at {time}");
    }
}

#[test]
fn impossible_parts_of_a_snapshot_are_rejected() {
    type Change = fn(&mut InstallSnapshot);
    let valid: [Change; 7] = [
        |_| {},
        |part| part.total = 7,
        |part| part.total = LIMIT,
        |part| part.base.index = LogIndex(1),
        |part| part.base.index = LogIndex(LIMIT),
        |part| part.base.term = Term(3),
        |part| part.base.time = Span(LIMIT),
    ];
    let invalid: [Change; 10] = [
        |part| (part.term, part.base.term) = (Term(0), Term(0)),
        |part| part.total = 6,
        |part| part.total = LIMIT + 1,
        |part| part.offset = 6,
        |part| part.offset = u64::MAX,
        |part| part.base.index = LogIndex(0),
        |part| part.base.index = LogIndex(LIMIT + 1),
        |part| part.base.term = Term(4),
        |part| part.base.time = Span(LIMIT + 1),
        |part| part.members.learners = set(&[3]),
    ];
    for (index, change) in valid.into_iter().enumerate() {
        assert!(!is_rejected(part_with(change)), "valid part {index}");
    }
    for (index, change) in invalid.into_iter().enumerate() {
        assert!(is_rejected(part_with(change)), "invalid part {index}");
    }
}

#[test]
fn answers_to_impossible_rounds_are_rejected() {
    let result = AppendResult::Matched(LogIndex(1));
    let append_reply = |round| Message::AppendEntriesReply { term: Term(1), round, last: LogIndex(1), result };
    let install_reply = |round| Message::InstallSnapshotReply { term: Term(1), round, index: LogIndex(1), received: 0 };
    assert!(!is_rejected(append_reply(LIMIT)) && is_rejected(append_reply(LIMIT + 1)));
    assert!(!is_rejected(install_reply(LIMIT)) && is_rejected(install_reply(LIMIT + 1)));
    assert!(!is_rejected(matched(1, 1)));
}

#[test]
fn messages_from_impossible_senders_are_rejected() {
    let mut node = voter(2, None, "12");
    for from in [0, 1, 17, 200, 255] {
        for message in [request_vote(9, 9, 9), append(9, (2, 2), "9", 3), matched(9, 2), vote(9, true)] {
            let effects = node.handle(Input::Deliver { from: NodeId(from), message });
            assert!(
                matches!(notes(&effects)[..], [Note::InvalidMessage { .. }]) && effects.len() == 1,
                "n{from}: {effects:?}"
            );
        }
    }
    assert_eq!(node.state(), "follower t2 12 c0");
}
