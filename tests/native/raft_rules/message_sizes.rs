//! The kinds and sizes of messages, and the sizes and digests of entries.

use std::sync::Arc;

use raft_playground::internals::methods::*;
use raft_playground::kv::Request;
use raft_playground::protocol::view::DescribeMessage;
use raft_playground::raft::{AppendResult, Base, Entry, InstallSnapshot, Members, Message};
use raft_playground::types::{ClientId, LogIndex, Span, Term};

use crate::raft_rules::support::*;

const TERM: Term = Term(1);

fn reply(result: AppendResult) -> Message {
    Message::AppendEntriesReply { term: TERM, round: 1, last: LogIndex(2), result }
}

/// 1 byte for the kind and for each boolean or node, 8 for each number, plus the size of entries and snapshots.
#[test]
fn every_message_has_a_kind_and_a_size() {
    let (index, round, origin) = (LogIndex(2), 1, (ClientId(1), 7));
    let part = InstallSnapshot {
        term: TERM,
        round,
        base: Base::default(),
        members: Members::first(3),
        total: 9,
        offset: 4,
        part: Arc::new([0; 5]),
    };
    for (message, kind, bytes) in [
        (request_vote(1, 0, 0), "RequestVote", 1 + 3 * 8 + 2),
        (pre_vote(1, 0, 0), "PreVote", 1 + 3 * 8 + 2),
        (vote(1, true), "RequestVoteReply", 1 + 8 + 2),
        (pre_vote_reply(1, true), "PreVoteReply", 1 + 8 + 2),
        (append(1, (0, 0), "", 0), "AppendEntries", 1 + 5 * 8),
        (append(1, (0, 0), "11", 0), "AppendEntries", 1 + 5 * 8 + 2 * 32),
        (reply(AppendResult::Matched(index)), "AppendEntriesReply", 1 + 4 * 8 + 1),
        (reply(AppendResult::Mismatch { prev: index, hint: None }), "AppendEntriesReply", 1 + 4 * 8 + 2),
        (reply(AppendResult::Mismatch { prev: index, hint: Some((index, TERM)) }), "AppendEntriesReply", 1 + 6 * 8 + 2),
        (Message::InstallSnapshot(Box::new(part)), "InstallSnapshot", 1 + 8 * 8 + 16 + 5),
        (Message::InstallSnapshotReply { term: TERM, round, index, received: 3 }, "InstallSnapshotReply", 1 + 4 * 8),
        (Message::TimeoutNow { term: TERM }, "TimeoutNow", 1 + 8),
        (Message::Forward { term: TERM, request: put(1) }, "Forward", 1 + 8 + 22),
        (Message::ReadIndex { term: TERM, request: origin }, "ReadIndex", 1 + 8 + 1 + 8),
        (Message::ReadIndexReply { term: TERM, request: origin, index }, "ReadIndexReply", 1 + 8 + 1 + 8 + 8),
    ] {
        assert_eq!((message.kind(), message.bytes()), (kind, bytes), "{message:?}");
    }
}

#[test]
fn the_size_of_an_entry_depends_on_its_content() {
    for (command, bytes) in [("get abc", 35), ("put a val_1", 38), ("put a ünï", 38), ("delete a", 33)] {
        assert_eq!(Entry::plain(TERM, request(1, command)).bytes(), bytes, "{command}");
    }
    let members = members_entry(1, Members::first(3));
    assert_eq!((members.bytes(), Entry::plain(TERM, Request::noop()).bytes()), (32, 32));
}

/// Equal entries have equal digests. Any difference between two entries changes the digest.
#[test]
fn the_digest_of_an_entry_covers_everything_in_it() {
    let command = |session, time| Entry::command(TERM, put(1), session, time);
    let all = [
        command(None, Span::ZERO),
        command(Some(Span::ZERO), Span::ZERO),
        command(Some(Span(1)), Span::ZERO),
        command(Some(Span(1)), Span(5)),
        Entry::plain(Term(2), put(1)),
        Entry::plain(TERM, put(2)),
        Entry::plain(TERM, request(1, "get a")),
        members_entry(1, Members::first(3)),
        members_entry(1, Members { learners: set(&[4]), ..Members::first(3) }),
        members_entry(1, voters(&[1])),
    ];
    for (i, one) in all.iter().enumerate() {
        for (j, other) in all.iter().enumerate() {
            assert_eq!(one.digest() == other.digest(), i == j, "{one:?} and {other:?}");
        }
    }
}
