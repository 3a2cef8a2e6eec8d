//! One replica with its storage, for what needs no network: a snapshot that is stuck, and news of other nodes.

use std::time::{Duration, Instant};

use tokio::sync::oneshot;

use super::folder::Memory;
use crate::addons::server::snapshots::SnapshotJob;
use crate::addons::server::{ClientResult, Flushed, IfExists, Replica, RequestError, Settings, Storage};
use crate::kv::Command;
use crate::raft::{Base, Members, Snapshot};
use crate::types::{LogIndex, NodeId, NodeSet, Span};

const STEP: Duration = Duration::from_millis(100);

struct Node {
    storage: Storage,
    replica: Replica,
    now: Instant,
    /// The test decides when this runs.
    job: Option<SnapshotJob>,
    warnings: Vec<String>,
}

impl Node {
    fn start(founders: u8) -> Node {
        let now = Instant::now();
        let storage = Memory::new("", usize::MAX).open(NodeId(1), founders).unwrap().0;
        let replica = Replica::new(&storage, Settings::new(Span::millis(300), None), 1, now).unwrap();
        Node { storage, replica, now, job: None, warnings: Vec::new() }
    }

    fn run(&mut self, seconds: u64) {
        let end = self.now + Duration::from_secs(seconds);
        while self.now < end {
            self.now += STEP;
            let output = self.replica.advance(self.now).0;
            let receipts = self.storage.store(&output.batch, self.now).unwrap();
            self.replica.flushed(Flushed { receipts, took: Duration::ZERO }, self.now);
            self.job = self.job.take().or(output.snapshot);
            self.warnings.extend(output.warnings);
        }
    }

    fn ask_for_snapshot(&mut self) -> oneshot::Receiver<ClientResult> {
        let (reply, answer) = oneshot::channel();
        self.replica.take_snapshot(reply);
        answer
    }

    fn finish_snapshot(&mut self) {
        let snapshot = self.job.take().unwrap().run().unwrap();
        self.replica.snapshot_taken(snapshot, self.now);
        self.run(1);
    }
}

#[test]
fn a_snapshot_that_is_stuck_is_reported_and_fails_its_request() {
    let mut node = Node::start(1);
    node.run(20);
    let mut answer = node.ask_for_snapshot();
    node.run(9);
    assert!(answer.try_recv().is_err() && node.warnings.is_empty());
    node.run(6);
    let problem = "n1 is taking a snapshot, but has been waiting for its disk for 10.";
    assert!(matches!(answer.try_recv(), Ok(Err(RequestError::Unfinished(why))) if why.starts_with(problem)));
    assert!(matches!(&node.warnings[..], [warning] if warning.starts_with(problem)), "{:?}", node.warnings);

    node.finish_snapshot();
    let mut answer = node.ask_for_snapshot();
    node.run(20);
    assert_eq!(answer.try_recv(), Ok(Ok(None)));
    assert_eq!(node.warnings.len(), 1);
}

#[test]
fn a_snapshot_may_take_long_as_long_as_the_disk_takes_its_parts() {
    let mut node = Node::start(1);
    node.run(2);
    let mut answer = node.ask_for_snapshot();
    // A job can't be paused between its parts, so this small snapshot stands in for each of them.
    let part = Snapshot::new(Base::default(), Members::first(1), [0].into());
    for _ in 0..5 {
        node.run(8);
        node.storage.files.prepare_snapshot(&part).unwrap();
    }
    node.finish_snapshot();
    assert_eq!(answer.try_recv(), Ok(Ok(None)));
    assert_eq!(node.warnings, [""; 0]);
}

#[test]
fn a_node_that_was_suspended_does_not_blame_its_disk() {
    for is_flushed_first in [false, true] {
        let mut node = Node::start(1);
        node.run(2);
        let mut answer = node.ask_for_snapshot();
        node.run(1);
        let command = Command::Delete { key: "x".into() };
        let (reply, _written) = oneshot::channel();
        node.replica.write(command, IfExists::Fail, None, reply, node.now);
        let batch = node.replica.advance(node.now).0.batch;
        let receipts = node.storage.store(&batch, node.now).unwrap();
        assert!(!receipts.is_empty());

        let suspension = Duration::from_secs(60);
        node.now += suspension;
        assert_eq!(node.replica.obstacle(node.now), None);
        if !is_flushed_first {
            node.warnings.extend(node.replica.advance(node.now).0.warnings);
        }
        node.replica.flushed(Flushed { receipts, took: suspension }, node.now);
        node.run(1);
        node.finish_snapshot();
        assert_eq!(node.warnings, [""; 0]);
        assert_eq!(answer.try_recv(), Ok(Ok(None)));
        assert!(node.replica.metrics(node.now).contains("\nraft_sync_seconds_total 0."));
    }
}

#[test]
fn only_the_latest_members_of_a_peer_that_is_ahead_show_a_removal() {
    let mut node = Node::start(3);
    let others = NodeSet::first(3).without(NodeId(1));
    for (commit, members, is_removed) in [
        (0, others, false),
        (3, NodeSet::EMPTY, false),
        (5, others, true),
        (4, NodeSet::first(3), true),
        (6, NodeSet::first(3), false),
        (5, others, false),
    ] {
        node.replica.on_members_report(NodeId(2), LogIndex(commit), members);
        assert_eq!(node.replica.obstacle(node.now).is_some(), is_removed, "{members} at {commit}");
    }
}
