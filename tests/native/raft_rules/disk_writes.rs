//! Writes to disk: which messages wait for which write (dissertation, §10.2.1), and what a crash leaves.

use std::sync::Arc;

use raft_playground::internals::methods::*;
use raft_playground::internals::raft::Receipt;
use raft_playground::kv::Read;
use raft_playground::protocol::{After, Durable, Effect, Input};
use raft_playground::raft::{Config, Disk, Members, Message, Note, Snapshot, Timer, Write};
use raft_playground::types::{LogIndex, NodeId, Term};

use crate::raft_rules::support::*;

/// Node 1 of three with asynchronous writes.
fn node(disk: Disk) -> Node {
    Node::from_disk(1, &Config { async_writes: true, noop: false, ..Config::new(3) }, disk)
}

/// The leader of term 2. Its first write since it started is its term and vote.
fn leader() -> Node {
    let mut node = node(disk(1, None, "1"));
    node.fire(Timer::Election);
    node.receive_and_flush(2, vote(2, true));
    node
}

fn async_writes(config: &mut Config) {
    config.async_writes = true;
}

/// The write that the answer to a client waits for.
fn write_before_answer(effects: &EffectList) -> Option<After> {
    effects.iter().find_map(|effect| match effect {
        Effect::Reply { after, .. } => Some(*after),
        _ => None,
    })
}

// ------------------------------------------------------------------------------------------------ messages

#[test]
fn a_leader_sends_entries_once_its_term_is_on_disk_even_if_they_are_not() {
    let mut node = leader();
    node.receive_and_flush(2, matched(2, 1));
    let effects = node.handle(Input::Request(put(1)));
    assert_eq!((writes(&effects).len(), required_writes(&effects, 2)), (1, vec![After::Write(1)]));
    assert_eq!(
        required_writes(&node.handle(Input::Timeout(Timer::Heartbeat)), 3),
        [After::Write(1)],
        "the same for heartbeats"
    );
}

#[test]
fn without_asynchronous_writes_each_message_waits_for_all_writes() {
    let mut node = leader();
    node.config.async_writes = false;
    node.receive_and_flush(2, matched(2, 1));
    let effects = node.handle(Input::Request(put(1)));
    assert_eq!(required_writes(&effects, 2), [After::Everything]);
    let mut follower = follower_of_n2(|_| {});
    assert_eq!(required_writes(&follower.receive(2, append(2, (1, 1), "", 0)), 2), [After::Everything]);
}

/// Otherwise a crash could remove entries that the leader has counted towards a majority.
#[test]
fn a_follower_acknowledges_entries_once_they_are_on_disk() {
    let mut node = follower_of_n2(async_writes);
    let effects = node.receive(2, append(2, (2, 2), "2", 0));
    assert_eq!(required_writes(&effects, 2), [After::Everything], "entry 3 is being written");
    assert_eq!(required_writes(&node.receive(2, append(2, (2, 2), "", 0)), 2), [After::Write(0)], "entry 2 is on disk");
    assert_eq!(
        required_writes(&node.receive(2, append(2, (3, 2), "", 0)), 2),
        [After::Everything],
        "entry 3 is still being written"
    );
    node.flush(effects);
    assert_eq!(required_writes(&node.receive(2, append(2, (3, 2), "", 0)), 2), [After::Write(0)]);
}

#[test]
fn replaced_entries_on_disk_do_not_count_as_the_new_ones() {
    let mut node = node(disk(2, None, "122"));
    node.receive_and_flush(2, append(2, (3, 2), "", 0));
    let effects = node.receive(3, append(3, (1, 1), "33", 0));
    assert_eq!(required_writes(&effects, 3), [After::Everything]);
    assert_eq!(
        required_writes(&node.receive(3, append(3, (3, 3), "", 0)), 3),
        [After::Everything],
        "the old entry 3 was on disk"
    );
    assert_eq!(
        required_writes(&node.receive(3, append(3, (1, 1), "", 0)), 3),
        [After::Write(1)],
        "entry 1 is still on disk"
    );
}

#[test]
fn an_answer_in_a_new_term_waits_until_the_term_is_on_disk() {
    let mut node = follower_of_n2(async_writes);
    let effects = node.receive(3, append(5, (2, 2), "", 0));
    assert_eq!((writes(&effects).len(), required_writes(&effects, 3)), (1, vec![After::Write(1)]));
    let effects = node.receive(3, append(6, (9, 5), "", 0));
    assert_eq!((writes(&effects).len(), required_writes(&effects, 3)), (1, vec![After::Write(2)]), "a rejection, too");
    let effects = node.receive(2, append(4, (2, 2), "", 0));
    assert_eq!(required_writes(&effects, 2), [After::Write(2)], "and the answer to a former leader");
}

#[test]
fn votes_and_vote_requests_wait_for_all_writes() {
    for is_on in [false, true] {
        let mut node = follower_of_n2(|config| config.async_writes = is_on);
        assert_eq!(required_writes(&node.receive(3, request_vote(3, 2, 2)), 3), [After::Everything], "a vote");
        assert_eq!(
            required_writes(&node.handle(Input::Timeout(Timer::Election)), 3),
            [After::Everything],
            "a vote request"
        );
    }
}

#[test]
fn the_answer_to_a_client_does_not_wait_for_the_leaders_own_disk() {
    let mut node = leader();
    node.handle(Input::Request(put(7)));
    node.receive(2, matched(2, 2));
    let effects = node.receive(3, matched(2, 2));
    assert_eq!((node.committed(), write_before_answer(&effects)), (2, Some(After::Write(0))));
}

#[test]
fn the_answer_to_a_read_waits_for_no_write() {
    let mut node = follower_of_n2(async_writes);
    node.receive(2, append(2, (2, 2), "2", 0));
    node.config.reads = Read::Local;
    assert_eq!(write_before_answer(&node.handle(Input::Request(request(1, "get a")))), Some(After::Write(0)));
}

#[test]
fn writes_are_numbered_from_the_start_of_the_node() {
    let mut node = leader();
    node.restart();
    node.fire(Timer::Election);
    let effects = node.receive_and_flush(2, vote(3, true));
    assert_eq!(required_writes(&effects, 3), [After::Write(1)], "term 3 is the first write since the restart");
}

// ------------------------------------------------------------------------------------------------ crashes

/// Starts a node with log 12 and a vote for n2 after a crash during a write, of which only the first `whole` parts are
/// complete. Returns its state, its vote, and whether it reports the incomplete write.
fn crash_during(write: &Write, whole: u64) -> (String, Option<u8>, bool) {
    let mut disk = disk(2, Some(2), "12");
    disk.tear(write, whole);
    let mut node = node(disk);
    let reports = notes(&node.restart()).iter().any(|note| matches!(note, Note::TornWrite { .. }));
    (node.state(), node.view().vote.map(|id| id.0), reports)
}

fn write_entries(after: u64, term: Option<u64>, terms: &str) -> Write {
    Write::Entries { term: term.map(Term), after: LogIndex(after), entries: entries(terms) }
}

#[test]
fn the_complete_entries_of_a_torn_write_are_kept() {
    for (whole, expected) in [(0, "12"), (1, "122"), (2, "1222"), (3, "1222"), (u64::MAX, "1222")] {
        let result = crash_during(&write_entries(2, None, "222"), whole);
        assert_eq!(result, (format!("follower t2 {expected} c0"), Some(2), true), "{whole} complete entries");
    }
}

/// Otherwise a node could lose its vote in the old term, or have entries of a term that it does not know.
#[test]
fn a_new_term_and_the_first_entry_written_with_it_reach_the_disk_together() {
    let write = write_entries(1, Some(3), "33");
    assert_eq!(crash_during(&write, 0), ("follower t2 12 c0".to_string(), Some(2), true), "nothing has changed");
    assert_eq!(crash_during(&write, 1), ("follower t3 13 c0".to_string(), None, true));
}

#[test]
fn a_torn_write_of_a_vote_or_a_snapshot_changes_nothing() {
    let term_and_vote = Write::TermAndVote { term: Term(9), vote: Some(NodeId(3)) };
    let base = raft_playground::raft::Base { index: LogIndex(9), term: Term(2), ..Default::default() };
    let snapshot = Arc::new(Snapshot::new(base, Members::first(3), Arc::new([0; 16])));
    let compact = Write::Compact { snapshot: snapshot.clone(), base: LogIndex(1) };
    let install = Write::Install { term: Some(Term(9)), snapshot };
    for write in [term_and_vote, compact, install] {
        for whole in [0, 1, 3] {
            assert_eq!(crash_during(&write, whole), ("follower t2 12 c0".to_string(), Some(2), true), "{write:?}");
        }
    }
}

#[test]
fn the_next_write_overwrites_a_torn_one() {
    let mut disk = disk(2, Some(2), "12");
    disk.tear(&write_entries(2, None, "22"), 1);
    let mut node = node(disk);
    node.receive_and_flush(2, append(2, (3, 2), "2", 0));
    assert_eq!(node.log(), "1222");
    assert_eq!(notes(&node.restart()), [] as [&Note; 0]);
    assert_eq!(node.log(), "1222");
}

#[test]
fn a_receipt_for_another_entry_does_not_count() {
    let mut node = leader();
    let effects = node.handle(Input::Request(put(1)));
    node.receive(2, matched(2, 2));
    for receipt in [Receipt::Entries(LogIndex(9), Term(2)), Receipt::Entries(LogIndex(2), Term(1))] {
        node.handle(Input::Flushed(receipt));
        assert_eq!(node.committed(), 0, "after {receipt:?}");
    }
    node.flush(effects);
    assert_eq!(node.committed(), 2);
    let heartbeat = sent_to(&node.handle(Input::Timeout(Timer::Heartbeat)), 2);
    assert!(matches!(&heartbeat[..], [Message::AppendEntries(append)] if append.commit == LogIndex(2)));
}

#[test]
fn a_restarted_node_has_its_term_vote_and_log_but_not_its_commit_index() {
    let mut node = voter(1, None, "1");
    node.receive_and_flush(2, request_vote(3, 2, 2));
    node.receive_and_flush(2, append(3, (1, 1), "3", 2));
    let before = node.view();
    assert_eq!((before.committed, before.applied, before.leader), (2, 2, Some(NodeId(2))));
    node.restart();
    let after = node.view();
    assert_eq!((after.epoch, after.vote, after.slots), (before.epoch, before.vote, before.slots), "these are on disk");
    assert_eq!((after.committed, after.applied, after.leader, after.role), (0, 0, None, "follower"), "these are not");
}

#[test]
fn all_changes_that_a_message_causes_are_one_write() {
    for (message, expected) in [
        (request_vote(5, 9, 9), "follower t5 12 c0"),
        (request_vote(5, 1, 1), "follower t5 12 c0"),
        (vote(5, false), "follower t5 12 c0"),
        (matched(5, 1), "follower t5 12 c0"),
        (append(5, (1, 1), "5", 0), "follower t5 15 c0"),
        (append(5, (2, 2), "", 0), "follower t5 12 c0"),
        (append(5, (9, 5), "5", 0), "follower t5 12 c0"),
    ] {
        let mut node = voter(2, Some(3), "12");
        let effects = node.receive(2, message);
        assert_eq!(writes(&effects).len(), 1, "a crash must not separate the changes: {effects:?}");
        node.flush(effects);
        node.restart();
        assert_eq!(node.state(), expected);
    }
}
