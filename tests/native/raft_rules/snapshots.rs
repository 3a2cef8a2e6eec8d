//! Snapshots (paper, §7): when a node compacts its log, and how a leader sends its snapshot to a follower.

use std::ops::RangeInclusive;

use raft_playground::internals::methods::*;
use raft_playground::kv::{Command, Read, Request};
use raft_playground::protocol::{AdminCommand, After};
use raft_playground::raft::{AppendResult, Config, Disk, Entry, InstallSnapshot, Members, Message, Note, Timer};
use raft_playground::types::{ClientId, LogIndex, NodeId, Span, Term};

use crate::raft_rules::support::*;

/// The only node of a cluster, which takes a snapshot after `every` entries and keeps the last `keep` of them.
fn node_with_snapshots(every: u64, keep: u64) -> Node {
    Node::alone(|config| (config.snapshot_every, config.snapshot_keep) = (every, keep))
}

/// Submits `put k1 1`, `put k2 1` and so on.
fn submit_puts(node: &mut Node, seqs: RangeInclusive<u64>) {
    seqs.for_each(|seq| drop(node.submit(request(seq, &format!("put k{seq} 1")))));
}

/// The last entry in the snapshot, and the first and the last entry of the log.
fn extent(node: &Node) -> (u64, u64, u64) {
    let view = node.view();
    (view.snapshot.map_or(0, |snapshot| snapshot.slot), view.first_slot, view.last_slot)
}

/// The leader of term 1. It has compacted the first three entries, which n3 is missing.
fn leader() -> Node {
    let mut node = Node::leader(3, 0, "");
    node.config.snapshot_every = 3;
    node.config.chunk = 40;
    submit_puts(&mut node, 1..=3);
    node.receive_and_flush(2, matched(1, 3));
    assert_eq!(extent(&node), (3, 4, 3));
    node
}

/// n3 with this log.
fn follower(log: &str) -> Node {
    Node::from_disk(3, &Config::new(3), disk(1, None, log))
}

/// The parts of a snapshot that are sent to a node.
fn parts_to(effects: &EffectList, receiver: u8) -> Vec<InstallSnapshot> {
    let parts = sent_to(effects, receiver).into_iter().filter_map(|message| match message {
        Message::InstallSnapshot(part) => Some(*part),
        _ => None,
    });
    parts.collect()
}

/// The offsets of the parts that are sent to n3.
fn offsets(effects: &EffectList) -> Vec<u64> {
    parts_to(effects, 3).iter().map(|part| part.offset).collect()
}

/// n3 answers how many bytes it has of the snapshot up to entry 3.
fn snapshot_reply(received: u64) -> Message {
    Message::InstallSnapshotReply { term: Term(1), round: 1, index: LogIndex(3), received }
}

/// All parts of the leader's snapshot.
fn all_parts() -> Vec<InstallSnapshot> {
    let mut node = leader();
    let mut all = parts_to(&node.fire(Timer::Heartbeat), 3);
    while let Some(last) = all.last().filter(|last| last.offset + (last.part.len() as u64) < last.total) {
        let received = last.offset + last.part.len() as u64;
        all.extend(parts_to(&node.receive(3, snapshot_reply(received)), 3));
    }
    assert!(all.len() > 2, "several parts of 40 bytes");
    all
}

/// The node receives parts of n1's snapshot.
fn receive_parts(node: &mut Node, parts: &[InstallSnapshot]) -> EffectList {
    let messages = parts.iter().map(|part| Message::InstallSnapshot(Box::new(part.clone())));
    messages.flat_map(|message| node.receive_and_flush(1, message)).collect()
}

/// The node receives one part and answers how many bytes it has. None if it gives another answer.
fn receive_part(node: &mut Node, part: &InstallSnapshot) -> Option<u64> {
    let effects = receive_parts(node, std::slice::from_ref(part));
    match sent_to(&effects, 1)[..] {
        [Message::InstallSnapshotReply { received, .. }] => Some(received),
        _ => None,
    }
}

// ------------------------------------------------------------------------------------------------ compaction

#[test]
fn a_node_takes_a_snapshot_after_every_so_many_entries() {
    let mut node = node_with_snapshots(3, 0);
    let extents: Vec<_> = (1..=7).map(|seq| (submit_puts(&mut node, seq..=seq), extent(&node)).1).collect();
    let expected = [(0, 1, 1), (0, 1, 2), (3, 4, 3), (3, 4, 4), (3, 4, 5), (6, 7, 6), (6, 7, 7)];
    assert_eq!(extents, expected, "last entry in the snapshot, first and last entry of the log");
}

#[test]
fn the_last_entries_before_the_end_of_the_snapshot_stay_in_the_log() {
    let mut node = node_with_snapshots(3, 2);
    submit_puts(&mut node, 1..=3);
    assert_eq!(extent(&node), (3, 2, 3));
    let mut node = node_with_snapshots(3, 100);
    submit_puts(&mut node, 1..=7);
    assert_eq!(extent(&node), (6, 1, 7));
}

#[test]
fn the_command_compact_takes_a_snapshot_of_all_applied_entries() {
    let mut node = node_with_snapshots(0, 0);
    let why = "n1 has nothing to compact: its snapshot already contains all applied entries";
    assert_eq!(node.refusal(AdminCommand::Compact), why);
    submit_puts(&mut node, 1..=2);
    let effects = node.execute(AdminCommand::Compact);
    assert_eq!((extent(&node), writes(&effects).len()), ((2, 3, 2), 1));
    assert_eq!(node.refusal(AdminCommand::Compact), why);
    let mut follower = follower("11");
    follower.receive_and_flush(1, append(1, (2, 1), "", 1));
    follower.execute(AdminCommand::Compact);
    assert_eq!(extent(&follower), (1, 2, 2), "only entry 1 is committed");
}

#[test]
fn a_restarted_node_has_the_state_of_its_snapshot_and_then_applies_its_log() {
    let mut node = node_with_snapshots(3, 1);
    submit_puts(&mut node, 1..=4);
    node.restart();
    assert_eq!((extent(&node), node.committed(), node.view().applied), ((3, 3, 4), 3, 3));
    assert_eq!(node.store(), "k1=1 k2=1 k3=1", "from the snapshot");
    node.fire(Timer::Election);
    node.submit(request(5, "put k5 1"));
    assert_eq!(node.store(), "k1=1 k2=1 k3=1 k4=1 k5=1", "with the entries after it");
}

#[test]
fn a_snapshot_contains_the_members() {
    let members = Members { voters: set(&[1]), learners: set(&[4]), ..Members::default() };
    let mut node = Node::from_disk(1, &Config { noop: false, ..Config::new(3) }, disk_with_members(members)).elected();
    node.submit(request(1, "put a 1"));
    node.execute(AdminCommand::Compact);
    node.restart();
    assert_eq!((node.view().quorums, node.view().learners), (vec![set(&[1])], set(&[4])));
}

// ------------------------------------------------------------------------------------------------ sending

#[test]
fn a_follower_that_needs_compacted_entries_gets_the_snapshot_one_part_at_a_time() {
    let mut node = leader();
    let effects = node.fire(Timer::Heartbeat);
    let [part] = &parts_to(&effects, 3)[..] else { panic!("expected one part: {effects:?}") };
    assert_eq!((part.base.index, part.base.term, part.offset, part.part.len()), (LogIndex(3), Term(1), 0, 40));
    assert_eq!(part.members, Members::first(3));
    assert!(notes(&effects).contains(&&Note::SnapshotSent { to: NodeId(3), index: LogIndex(3) }));
    assert_eq!(node.progress_of(3), "snapshot, match 0, next 1");
    assert_eq!(offsets(&node.submit(request(4, "put k4 1"))), [0; 0], "new entries have to wait");
    assert_eq!(offsets(&node.receive(3, snapshot_reply(40))), [40]);
    assert_eq!(offsets(&node.receive(3, snapshot_reply(40))), [0; 0], "a duplicate answer");
}

#[test]
fn a_lost_part_is_sent_again_after_a_whole_heartbeat_interval_without_an_answer() {
    let mut node = leader();
    assert_eq!(offsets(&node.fire(Timer::Heartbeat)), [0], "this part is lost");
    let offsets_by_heartbeat: Vec<_> = (0..4).map(|_| offsets(&node.fire(Timer::Heartbeat))).collect();
    assert_eq!(offsets_by_heartbeat, [vec![], vec![0], vec![], vec![0]]);
    node.receive(3, snapshot_reply(40));
    let offsets_by_heartbeat: Vec<_> = (0..2).map(|_| offsets(&node.fire(Timer::Heartbeat))).collect();
    assert_eq!(offsets_by_heartbeat, [vec![], vec![40]]);
}

#[test]
fn a_round_for_reads_does_not_send_a_part_again() {
    let mut node = leader();
    assert_eq!(offsets(&node.fire(Timer::Heartbeat)), [0]);
    let read = Request::with_read(ClientId(2), 1, Command::Get { key: "k1".into() }, Read::Index);
    let effects = node.submit(read);
    assert_eq!(
        (offsets(&effects).len(), appends_to(&effects, 3).len()),
        (0, 1),
        "n3 gets an empty AppendEntries instead"
    );
    let offsets_by_heartbeat: Vec<_> = (0..2).map(|_| offsets(&node.fire(Timer::Heartbeat))).collect();
    assert_eq!(offsets_by_heartbeat, [vec![], vec![0]], "the leader still waits for a whole heartbeat interval");
}

#[test]
fn a_leader_continues_after_the_bytes_that_the_follower_has() {
    let mut node = leader();
    node.fire(Timer::Heartbeat);
    assert_eq!(offsets(&node.receive(3, snapshot_reply(80))), [80], "it has 80 bytes from an earlier leader");
    assert_eq!(offsets(&node.receive(3, snapshot_reply(0))), [0], "it has crashed and lost them");
    for invalid in [
        snapshot_reply(u64::MAX),
        Message::InstallSnapshotReply { term: Term(1), round: 1, index: LogIndex(2), received: 40 },
    ] {
        assert_eq!(offsets(&node.receive(3, invalid.clone())), [0; 0], "{invalid:?}");
    }
}

#[test]
fn after_the_snapshot_a_leader_sends_entries_again() {
    let mut node = leader();
    node.submit(request(4, "put k4 1"));
    node.fire(Timer::Heartbeat);
    assert_eq!(offsets(&node.receive(3, matched(1, 2))), [0; 0], "an answer from before the snapshot");
    assert_eq!(node.progress_of(3), "snapshot, match 2, next 3");
    let effects = node.receive(3, matched(1, 3));
    assert_eq!((entries_to(&effects, 3).as_str(), node.progress_of(3).as_str()), ("4", "replicate, match 3, next 5"));
}

#[test]
fn a_follower_that_is_a_little_behind_gets_the_entries_that_were_kept() {
    let mut node = Node::leader(3, 0, "");
    node.receive_and_flush(3, matched(1, 0));
    (node.config.snapshot_every, node.config.snapshot_keep) = (3, 2);
    submit_puts(&mut node, 1..=1);
    node.receive_and_flush(3, matched(1, 1));
    submit_puts(&mut node, 2..=3);
    node.receive_and_flush(2, matched(1, 3));
    assert_eq!(extent(&node), (3, 2, 3));
    node.fire(Timer::Heartbeat);
    // The entries that it was sent are lost.
    let effects = node.receive(3, matched_in_round(1, 1, 2));
    assert_eq!((offsets(&effects), entries_to(&effects, 3).as_str()), (vec![], "2-3"));
}

// ------------------------------------------------------------------------------------------------ receiving

#[test]
fn a_follower_installs_the_snapshot_once_it_has_all_parts() {
    let (all, mut node) = (all_parts(), follower(""));
    assert_eq!((receive_part(&mut node, &all[0]), receive_part(&mut node, &all[1])), (Some(40), Some(80)));
    assert_eq!(receive_part(&mut node, &all[0]), Some(80), "a duplicate part");
    assert_eq!(node.view().snapshot, None);
    let effects = receive_parts(&mut node, &all[2..]);
    let result = AppendResult::Matched(LogIndex(3));
    let reply = Message::AppendEntriesReply { term: Term(1), round: all[2].round, last: LogIndex(3), result };
    assert_eq!(sent_to(&effects, 1).last(), Some(&reply));
    assert_eq!((extent(&node), node.committed(), node.store().as_str()), ((3, 4, 3), 3, "k1=1 k2=1 k3=1"));
    node.restart();
    assert_eq!((extent(&node), node.committed(), node.store().as_str()), ((3, 4, 3), 3, "k1=1 k2=1 k3=1"));
}

#[test]
fn a_part_after_a_lost_one_is_ignored() {
    let (all, mut node) = (all_parts(), follower(""));
    assert_eq!(receive_part(&mut node, &all[1]), Some(0));
    receive_part(&mut node, &all[0]);
    assert_eq!(receive_part(&mut node, &all[2]), Some(40));
}

#[test]
fn a_part_of_another_snapshot_replaces_the_earlier_parts() {
    let (all, mut node) = (all_parts(), follower(""));
    receive_part(&mut node, &all[0]);
    let mut later = all[0].clone();
    later.base.index = LogIndex(9);
    assert_eq!(receive_part(&mut node, &later), Some(40));
    assert_eq!(receive_part(&mut node, &all[1]), Some(0));
}

#[test]
fn after_a_crash_a_follower_needs_all_parts_again() {
    let (all, mut node) = (all_parts(), follower("1"));
    receive_part(&mut node, &all[0]);
    node.restart();
    assert_eq!((receive_part(&mut node, &all[1]), node.log()), (Some(0), "1".to_string()));
    for part in &all {
        receive_part(&mut node, part);
    }
    assert_eq!(extent(&node), (3, 4, 3));
}

/// Otherwise the follower could lose later entries that it has already acknowledged.
#[test]
fn a_snapshot_of_entries_that_a_follower_has_committed_changes_nothing() {
    let (all, mut node) = (all_parts(), follower("111"));
    node.receive_and_flush(1, append(1, (0, 0), "111", 3));
    let effects = receive_parts(&mut node, &all[..1]);
    let result = AppendResult::Matched(LogIndex(3));
    let reply = Message::AppendEntriesReply { term: Term(1), round: all[0].round, last: LogIndex(3), result };
    assert_eq!((sent_to(&effects, 1), writes(&effects)), (vec![reply], vec![]));
    assert_eq!(extent(&node), (0, 1, 3));
}

#[test]
fn later_entries_stay_only_if_the_log_matches_the_snapshot() {
    let all = all_parts();
    let log = |node: &Node| node.view().slots.iter().map(|slot| slot.text.clone()).collect::<Vec<_>>().join(", ");
    let session_timeout = Config::new(3).session_timeout;
    for (session, kept, expected) in [(Some(session_timeout), true, "put k4 1"), (None, false, "")] {
        let mut node = follower("");
        let entry = |seq| Entry::command(Term(1), request(seq, &format!("put k{seq} 1")), session, Span::ZERO);
        node.receive_and_flush(1, append_entries(1, (0, 0), (1..=4).map(entry).collect(), 0));
        let effects = receive_parts(&mut node, &all);
        assert!(notes(&effects).contains(&&Note::SnapshotInstalled { index: LogIndex(3), from: NodeId(1), kept }));
        assert_eq!((log(&node).as_str(), node.committed()), (expected, 3));
        node.restart();
        assert_eq!((log(&node).as_str(), node.committed()), (expected, 3), "on disk");
    }
}

#[test]
fn a_node_rejects_a_part_of_an_earlier_term_and_follows_the_sender_of_a_later_one() {
    let all = all_parts();
    let mut node = Node::from_disk(3, &Config::new(3), disk(5, None, ""));
    let effects = receive_parts(&mut node, &all[..1]);
    assert_eq!(
        sent_to(&effects, 1),
        [Message::InstallSnapshotReply { term: Term(5), round: all[0].round, index: LogIndex(3), received: 0 }]
    );
    assert_eq!(node.view().leader, None);
    let mut candidate = Node::from_disk(3, &Config::new(3), disk(0, None, ""));
    candidate.fire(Timer::Election);
    let effects = receive_parts(&mut candidate, &all[..1]);
    assert_eq!((candidate.role(), candidate.view().leader), ("follower", Some(NodeId(1))));
    assert!(resets_election_timer(&effects));
}

#[test]
fn a_new_term_and_the_snapshot_are_written_together() {
    let mut part = all_parts()[0].clone();
    let data: Vec<u8> = all_parts().iter().flat_map(|part| part.part.to_vec()).collect();
    (part.total, part.part) = (data.len() as u64, data.into());
    let mut node = Node::from_disk(3, &Config::new(3), Disk::default());
    let effects = node.receive(1, Message::InstallSnapshot(Box::new(part)));
    assert_eq!(writes(&effects).len(), 1, "a crash must not separate them: {effects:?}");
    node.flush(effects);
    node.restart();
    assert_eq!((node.state().as_str(), node.committed()), ("follower t1 - c3", 3));
}

#[test]
fn an_unreadable_snapshot_is_not_installed() {
    let (mut all, mut node) = (all_parts(), follower("1"));
    for part in &mut all {
        part.part = part.part.iter().map(|byte| !byte).collect();
        let effects = receive_parts(&mut node, std::slice::from_ref(part));
        let is_rejected = notes(&effects).iter().any(|note| matches!(note, Note::InvalidMessage { .. }));
        let is_last = part.offset + part.part.len() as u64 == part.total;
        assert_eq!(is_rejected, is_last, "only the whole snapshot can be checked");
    }
    assert_eq!((node.state().as_str(), extent(&node)), ("follower t1 1 c0", (0, 1, 1)));
    assert_eq!(receive_part(&mut node, &all_parts()[0]), Some(40), "it starts again");
}

// ------------------------------------------------------------------------------------------------ both sides

#[test]
fn a_follower_that_was_cut_off_gets_the_snapshot_and_the_entries_after_it() {
    for chunk in [1, 7, 64, 10_000] {
        let mut net = Network::with_leader(3, |config| (config.snapshot_every, config.chunk) = (3, chunk));
        (1..=2).for_each(|id| net.cut(id, 3));
        (1..=6).for_each(|seq| net.submit(1, request(seq, &format!("put k{seq} 1"))));
        net.heal();
        net.send_heartbeats(1);
        net.send_heartbeats(1);
        assert_eq!(extent(&net.nodes[0]), (6, 7, 7));
        assert_eq!(net.nodes[2].store(), "k1=1 k2=1 k3=1 k4=1 k5=1 k6=1", "parts of {chunk} bytes");
        assert_eq!(net.nodes[2].committed(), 7);
        let entries = net
            .delivered_on(1, 3)
            .filter(|message| matches!(message, Message::AppendEntries(append) if !append.entries.is_empty()));
        assert_eq!(entries.count(), 2, "entry 1 before it was cut off, and entry 7 after the snapshot");
    }
}

#[test]
fn a_new_leader_continues_to_send_the_snapshot_of_its_predecessor() {
    let mut lagging = follower("");
    receive_part(&mut lagging, &all_parts()[0]);
    // Nodes with the same applied entries have equal snapshots.
    let config = Config { chunk: 40, noop: false, ..Config::new(3) };
    let mut new_leader = Node::from_disk(2, &config, leader().disk).elected();
    let part = parts_to(&new_leader.receive(3, mismatch(2, 3)), 3).remove(0);
    assert_eq!(part.offset, 0, "it does not know what the follower has");
    let reply = sent_to(&lagging.receive_and_flush(2, Message::InstallSnapshot(Box::new(part))), 2).remove(0);
    assert_eq!(offsets(&new_leader.receive(3, reply)), [40], "the follower already has 40 bytes");
}

#[test]
fn compacted_entries_match_the_log_of_every_leader() {
    let mut node = node_with_snapshots(3, 0);
    submit_puts(&mut node, 1..=3);
    let mut follower = Node::from_disk(3, &Config::new(3), node.disk.clone());
    for (prev, terms, expected) in [((0, 0), "", 0), ((1, 1), "1", 2), ((0, 0), "1111", 4), ((3, 1), "", 3)] {
        let effects = follower.receive_and_flush(1, append(1, prev, terms, 0));
        let result = AppendResult::Matched(LogIndex(expected));
        let last = LogIndex(follower.view().last_slot);
        assert_eq!(sent_to(&effects, 1), [Message::AppendEntriesReply { term: Term(1), round: 2, last, result }]);
    }
    assert_eq!(extent(&follower), (3, 4, 4), "only one of the four entries was new");
}

/// Otherwise the leader would count entries towards a majority that are not on the follower's disk yet.
#[test]
fn a_follower_acknowledges_a_snapshot_once_it_is_on_disk() {
    let mut leader = Node::from_disk(1, &Config { noop: false, ..Config::new(3) }, leader().disk).elected();
    let part = sent_to(&leader.receive(3, mismatch(2, 3)), 3).remove(0);
    let config = Config { async_writes: true, ..Config::new(3) };
    let mut follower = Node::from_disk(3, &config, disk(2, None, "000"));
    let installed = follower.receive(1, part);
    assert_eq!((extent(&follower), required_writes(&installed, 1)), ((3, 4, 3), vec![After::Everything]));
    let heartbeat = || append(2, (3, 1), "", 0);
    assert_eq!(
        required_writes(&follower.receive(1, heartbeat()), 1),
        [After::Everything],
        "the snapshot is being written"
    );
    follower.flush(installed);
    assert_eq!(required_writes(&follower.receive(1, heartbeat()), 1), [After::Write(0)], "the snapshot is on disk");
}
