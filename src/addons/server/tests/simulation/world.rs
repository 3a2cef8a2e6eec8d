//! Five machines with their clocks and disks, and the network between them. This takes the place of `server/node/`.

use std::borrow::BorrowMut;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::{Duration, Instant};

use tokio::sync::oneshot::{self, error::TryRecvError};

use super::checker::{Checker, check_size, require};
use super::histories::{Digest, Histories};
use super::network::Network;
use super::{Checked, MILLISECOND, NODES};
use crate::addons::server::identity::{ClusterId, Facts};
use crate::addons::server::joining::JoinPoint;
use crate::addons::server::snapshots::{SnapshotJob, TakenSnapshot};
use crate::addons::server::storage::Contents;
use crate::addons::server::tests::Dice;
use crate::addons::server::tests::folder::{CLUSTER, Memory};
use crate::addons::server::tests::formats::NO_DIGESTS;
use crate::addons::server::{
    Batch, ClientResult, Flushed, Folder, Identity, Packet, QUIET_TIME, Replica, Reply, RequestError, Settings, Storage,
};
use crate::raft::Disk;
use crate::rng::StableHasher;
use crate::types::{LogIndex, NodeId};

/// A part of each error with which a node can stop.
const STOPS: [&str; 8] = [
    "no storage space",
    "is damaged",
    "truncated",
    "is missing",
    "is an old copy",
    "was deleted",
    "has acknowledged entries",
    "log differs",
];

/// A safeguard that a run goes without, to show that the simulation needs it.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) enum Without {
    Nothing,
    JoinPoint,
    Mark,
    ClusterId,
    PresenceCheck,
    AgeOfGoals,
    Digests,
    /// The logs that a node keeps before a leader replaces their entries.
    Discarded,
    /// A recovered cluster gets a new ID, but keeps its name. The former nodes know no ID, as with release 0.1.2.
    NewName,
    /// The log is opened without `O_APPEND`.
    Append,
    Fsync(&'static str),
    Option(&'static str),
}

impl Without {
    /// Removes from a packet what the missing safeguard would need. `involves_former` says whether its sender or its
    /// receiver belongs to the cluster from which the current one was recovered.
    fn weaken(self, packet: &mut Packet, involves_former: bool) {
        let lacks_cluster_id = self == Without::ClusterId || (self == Without::NewName && involves_former);
        if lacks_cluster_id {
            packet.trailer.cluster_id = None;
        }
        // The digests would catch most of what the ID is there to prevent, so they go with it.
        if lacks_cluster_id || self == Without::Digests {
            packet.extension = NO_DIGESTS;
        }
        if self == Without::AgeOfGoals {
            packet.trailer.commit = LogIndex(u64::MAX);
        }
    }
}

pub(super) struct Process {
    pub storage: Storage,
    pub replica: Replica,
    /// What waits while the disk is busy.
    queue: Batch,
    pub is_writing: bool,
    last_write: Duration,
    /// Whether the disk has had a quiet moment since.
    pub is_sealed: bool,
    /// When the replica advances next, if nothing else happens.
    wake: Option<Duration>,
}

pub(super) struct Node {
    pub folder: Memory,
    /// An earlier state of it, at the latest from before the last start.
    pub backup: Memory,
    pub process: Option<Process>,
    /// Counts the starts, so that no event of an earlier process happens to this one.
    starts: u64,
    /// Why the last process has ended by itself, or has not started.
    pub stopped: Option<String>,
    /// Whether its folder is damaged, deleted, old or foreign. Only then may the node refuse to go on.
    pub is_lost: bool,
    /// Whether somebody has truncated or deleted files under the running process.
    pub is_tampered_with: bool,
    /// Whether its folder comes from another cluster. The checker ignores such a node.
    pub is_foreign: bool,
    /// Whether that is the cluster from which the current one was recovered. Clients no longer ask such a node.
    pub is_former: bool,
    /// What its clock shows at the time zero.
    pub clock: Instant,
    pub paused_until: Duration,
    pub sync_time: Duration,
    pub sent_frames: u64,
}

type Input = Box<dyn FnOnce(&mut Replica, Instant)>;

enum Event {
    Frame(Identity, Vec<u8>),
    Input(Input),
    Wake,
    Store(Batch, Instant),
    Flushed(Flushed),
    Seal,
    Snapshot(SnapshotJob),
    Taken(TakenSnapshot),
}

struct Scheduled {
    node: NodeId,
    /// The value of [`Node::starts`] for which the event is meant, or `None` if any process of the node may get it.
    start: Option<u64>,
    event: Event,
}

pub(super) struct World {
    pub dice: Dice,
    pub without: Without,
    pub settings: Settings,
    /// The name that a joining node learns from its peers.
    pub cluster: String,
    pub now: Duration,
    pub nodes: Vec<Node>,
    pub network: Network,
    /// None if Raft's guarantees can't hold, because the operator makes mistakes or a test forges frames.
    pub checker: Option<Checker>,
    /// The weaker checker for a run with mistakes.
    pub histories: Option<Histories>,
    /// False if a node may start with an old folder.
    pub checks_starts: bool,
    /// Ordered by time, and then by the order in which they were scheduled.
    events: BTreeMap<(Duration, u64), Scheduled>,
    scheduled: u64,
    /// A hash of all frames with their times.
    pub hash: StableHasher,
    /// What the nodes have told their operator.
    pub printed: Vec<String>,
    /// The kinds of things that have happened.
    pub reached: BTreeSet<String>,
}

impl World {
    /// The founders run, and the other machines are idle. They have a `cluster_id` if `init` has created them, and
    /// none if `cluster` has.
    pub(super) fn new(
        dice: Dice,
        founders: u8,
        cluster_id: Option<ClusterId>,
        settings: Settings,
        without: Without,
    ) -> World {
        // A clock that is frozen falls behind, and must not begin before its epoch.
        let clock = Instant::now() + Duration::from_secs(3600);
        let node = |_| Node {
            folder: empty_folder(without),
            backup: empty_folder(without),
            process: None,
            starts: 0,
            stopped: None,
            is_lost: false,
            is_tampered_with: false,
            is_foreign: false,
            is_former: false,
            clock,
            paused_until: Duration::ZERO,
            sync_time: MILLISECOND,
            sent_frames: 0,
        };
        let nodes = NodeId::all(NODES).map(node).collect();
        let checker = Some(Checker::default());

        let mut world = World {
            dice,
            without,
            settings,
            cluster: CLUSTER.into(),
            now: Duration::ZERO,
            nodes,
            network: Network::default(),
            checker,
            histories: None,
            checks_starts: true,
            events: BTreeMap::new(),
            scheduled: 0,
            hash: StableHasher::default(),
            printed: Vec::new(),
            reached: BTreeSet::new(),
        };
        NodeId::all(founders).for_each(|id| world.create_folder(id, founders, cluster_id));
        NodeId::all(founders).for_each(|id| world.start(id).unwrap());
        world
    }

    pub(super) fn node(&mut self, id: NodeId) -> &mut Node {
        &mut self.nodes[id.index()]
    }

    pub(super) fn replica(&self, id: NodeId) -> Option<&Replica> {
        self.nodes[id.index()].process.as_ref().map(|process| &process.replica)
    }

    pub(super) fn running(&self) -> Vec<NodeId> {
        NodeId::all(NODES).filter(|id| self.replica(*id).is_some() && !self.nodes[id.index()].is_former).collect()
    }

    /// The leader of the latest term.
    pub(super) fn leader(&self) -> Option<NodeId> {
        let term = |id| self.replica(id).filter(|it| it.core.leader() == Some(id)).map(|it| (it.core.term(), id));
        NodeId::all(NODES).filter_map(term).max().map(|(_, id)| id)
    }

    pub(super) fn reach(&mut self, what: impl Into<String>) {
        self.reached.insert(what.into());
    }

    pub(super) fn start(&mut self, id: NodeId) -> Checked {
        self.kill(id);
        let seed = self.dice.below(usize::MAX) as u64;
        let node = &mut self.nodes[id.index()];
        node.backup = node.folder.after_kill(None);
        node.is_tampered_with = false;
        if self.without == Without::Mark {
            node.folder = node.folder.with("synced", None);
        }
        let cluster = if node.is_former { CLUSTER } else { &self.cluster };
        let (mut storage, warning) = match Storage::open(Arc::new(node.folder.clone()), id, cluster) {
            Ok(opened) => opened,
            Err(why) => return self.stop(id, why),
        };
        if self.without == Without::JoinPoint {
            storage.facts = Facts { join_point: Some(JoinPoint::default()), ..storage.facts };
        }
        let replica = Replica::new(&storage, self.settings.clone(), seed, node.clock + self.now).unwrap();
        if !node.is_foreign
            && let Some(checker) = &mut self.checker
        {
            checker.started(id, &storage.disk, !self.checks_starts)?;
        }
        if let Some(histories) = &mut self.histories {
            // A write that failed halfway may have left its entries all the same.
            histories.stored(id, storage.disk.log());
        }
        node.process = Some(Process {
            storage,
            replica,
            queue: Batch::default(),
            is_writing: false,
            last_write: Duration::ZERO,
            is_sealed: true,
            wake: None,
        });
        node.stopped = None;
        if warning.is_some() {
            self.reach("torn write");
        }
        self.advance(id)
    }

    pub(super) fn kill(&mut self, id: NodeId) {
        let node = &mut self.nodes[id.index()];
        node.process = None;
        node.starts += 1;
        node.paused_until = Duration::ZERO;
    }

    pub(super) fn cut_power(&mut self, id: NodeId) {
        self.kill(id);
        self.nodes[id.index()].folder = self.nodes[id.index()].folder.after_power_cut(&self.dice);
    }

    pub(super) fn delete_stop_marker(&mut self, id: NodeId) {
        let node = self.node(id);
        if node.folder.stat("stopped").is_ok() {
            node.folder = node.folder.with("stopped", None);
        }
    }

    /// Starts a node from a directory that was just prepared for joining.
    pub(super) fn join(&mut self, id: NodeId) -> Checked {
        self.create_folder(id, 0, None);
        self.start(id)
    }

    /// Gives the machine the directory of a node that has never run. Zero `founders` stand for `--join`.
    pub(super) fn create_folder(&mut self, id: NodeId, founders: u8, cluster_id: Option<ClusterId>) {
        let node = &mut self.nodes[id.index()];
        node.folder = empty_folder(self.without);
        node.folder.create_for(&self.cluster, id, founders, cluster_id);
        node.is_lost = false;
        node.is_foreign = false;
        if let Some(checker) = &mut self.checker {
            checker.joined(id);
            checker.stored(id, &Contents::of_stopped_node(&node.folder).ok().unwrap().disk);
        }
    }

    /// A request of a client or an operator. If the node is down, the answer never comes.
    pub(super) fn ask(
        &mut self,
        id: NodeId,
        give: impl FnOnce(&mut Replica, Reply, Instant) + 'static,
    ) -> oneshot::Receiver<ClientResult> {
        let (reply, answer) = oneshot::channel();
        self.schedule(id, Duration::ZERO, Event::Input(Box::new(|replica, now| give(replica, reply, now))));
        answer
    }

    /// Runs until the answer comes, which must be within `limit`.
    pub(super) fn wait_for(
        &mut self,
        mut answer: impl BorrowMut<oneshot::Receiver<ClientResult>>,
        limit: Duration,
    ) -> Checked<ClientResult> {
        let end = self.now + limit;
        loop {
            match answer.borrow_mut().try_recv() {
                Err(TryRecvError::Empty) if self.now < end => self.step(end - self.now)?,
                Err(TryRecvError::Empty) => return Err(format!("no answer comes within {limit:?}")),
                answer => return Ok(answer.unwrap_or(Err(RequestError::Unknown))),
            }
        }
    }

    fn stop(&mut self, id: NodeId, why: String) -> Checked {
        self.kill(id);
        let is_expected = why.contains("no storage space") || self.node(id).is_lost || self.checker.is_none();
        self.reached.extend(STOPS.iter().filter(|kind| why.contains(*kind)).map(|kind| format!("stop: {kind}")));
        self.printed.push(why.clone());
        self.node(id).stopped = Some(why.clone());
        if is_expected { Ok(()) } else { Err(format!("{id} stops without a reason: {why}")) }
    }

    fn schedule(&mut self, id: NodeId, after: Duration, event: Event) {
        // A frame can outlive both processes, which is more than TCP allows.
        let start = (!matches!(event, Event::Frame(..))).then_some(self.nodes[id.index()].starts);
        self.scheduled += 1;
        self.events.insert((self.now + after, self.scheduled), Scheduled { node: id, start, event });
    }

    /// Whether a frame is still delayed. One that has waited for a suspended process can arrive long after its restart.
    pub(super) fn has_late_frames(&self) -> bool {
        let mut later = self.events.range((self.now + 2 * MILLISECOND, 0)..);
        later.any(|(_, scheduled)| matches!(scheduled.event, Event::Frame(..)))
    }

    pub(super) fn run_for(&mut self, time: Duration) -> Checked {
        let end = self.now + time;
        while self.now < end {
            self.step(end - self.now)?;
        }
        Ok(())
    }

    /// Goes on to the next event, but no further than `limit`.
    pub(super) fn step(&mut self, limit: Duration) -> Checked {
        let Some(next) = self.events.first_entry().filter(|next| next.key().0 <= self.now + limit) else {
            self.now += limit;
            return Ok(());
        };
        let ((time, _), Scheduled { node: id, start, event }) = next.remove_entry();
        self.now = time;
        let node = &self.nodes[id.index()];
        if node.process.is_none() || start.is_some_and(|start| start != node.starts) {
            return Ok(());
        }
        if node.paused_until > time {
            self.schedule(id, node.paused_until - time, event);
            return Ok(());
        }
        // A real node takes all inputs that are ready before it advances.
        let is_batched = !matches!(event, Event::Wake) && self.dice.one_in(4);
        let printed_before = self.printed.len();
        let write_at_stake = if let Event::Store(..) = event { self.last_committed_write(id) } else { None };
        if let Err(why) = self.handle(id, event) {
            return self.stop(id, why);
        }
        if let Some(write) = write_at_stake {
            self.check_still_has(id, write)?;
        }
        if self.printed[printed_before..].iter().any(|line| line.contains("keeps its former log")) {
            self.check_discard_was_needed(id)?;
        }
        self.observe(id)?;
        if is_batched {
            self.schedule(id, MILLISECOND / 10, Event::Wake);
            return Ok(());
        }
        self.advance(id)
    }

    /// In a run with mistakes, the last write on the node's disk that any side of a fork has committed.
    fn last_committed_write(&self, id: NodeId) -> Option<Digest> {
        let log = self.nodes[id.index()].process.as_ref()?.storage.disk.log();
        self.histories.as_ref()?.committed_writes(log).next()
    }

    /// The node's log must still have `write`, and with it all earlier ones. Otherwise `recover` must find it in a
    /// discarded log.
    fn check_still_has(&mut self, id: NodeId, write: Digest) -> Checked {
        let node = &self.nodes[id.index()];
        let histories = self.histories.as_ref().unwrap();
        let has_write = |disk: &Disk| histories.committed_writes(disk.log()).any(|other| other == write);
        if has_write(&node.process.as_ref().unwrap().storage.disk) {
            return Ok(());
        }
        let discarded = if self.without == Without::Discarded { Vec::new() } else { node.folder.discarded() };
        let mut readable = discarded.iter().filter_map(|folder| Contents::of_stopped_node(folder).ok());
        let is_kept = readable.any(|contents| contents.damage.is_none() && has_write(&contents.disk));
        let is_compacted = node.process.as_ref().unwrap().storage.disk.snapshot().is_some();
        self.reach(if is_compacted { "kept a committed write beside a snapshot" } else { "kept a committed write" });
        require(is_kept, || format!("{id} destroys a committed write"))
    }

    /// Without an operator's mistake, a node discards a log only if that ends in an entry that isn't committed.
    fn check_discard_was_needed(&self, id: NodeId) -> Checked {
        let node = &self.nodes[id.index()];
        let Some(checker) = self.checker.as_ref().filter(|_| !node.is_foreign && !node.is_lost) else { return Ok(()) };
        let latest = node.folder.discarded().pop().ok_or("there is no discarded log")?;
        let disk = Contents::of_stopped_node(&latest).map_err(|error| error.to_string())?.disk;
        require(!checker.has_committed_all(disk.log()), || format!("{id} keeps a log that was only behind"))
    }

    /// Returns why the node stops.
    fn handle(&mut self, id: NodeId, event: Event) -> Result<(), String> {
        let is_from_former = matches!(&event, Event::Frame(from, _) if self.nodes[from.node.index()].is_former);
        let node = &mut self.nodes[id.index()];
        let now = node.clock + self.now;
        let process = node.process.as_mut().unwrap();
        match event {
            Event::Frame(from, bytes) if process.storage.files.identity.admit(&from, id).is_ok() => {
                let mut packet = Packet::from_record(&bytes).unwrap();
                self.without.weaken(&mut packet, is_from_former || node.is_former);
                process.replica.deliver(from.node, packet, now);
            }
            Event::Frame(..) => self.reach("refused greeting"),
            Event::Input(give) => give(&mut process.replica, now),
            Event::Wake => _ = process.wake.take_if(|wake| *wake <= self.now),
            Event::Store(batch, began) => {
                let mut checker = if node.is_foreign { None } else { self.checker.as_mut() };
                if let Some(checker) = &mut checker {
                    checker.storing(id, &batch.writes);
                }
                let flushed = Flushed { receipts: process.storage.store(&batch, now)?, took: now - began };
                self.printed.append(&mut process.storage.notices);
                let disk = &process.storage.disk;
                let is_stored = !node.is_tampered_with || would_recover(&node.folder, id, disk);
                if is_stored && let Some(checker) = checker {
                    checker.stored(id, disk);
                }
                if is_stored && let Some(histories) = &mut self.histories {
                    histories.stored(id, disk.log());
                }
                process.is_writing = false;
                process.last_write = self.now;
                process.is_sealed = false;
                self.schedule(id, MILLISECOND / 20, Event::Flushed(flushed));
                self.schedule(id, QUIET_TIME, Event::Seal);
            }
            Event::Flushed(flushed) => process.replica.flushed(flushed, now),
            Event::Seal if process.is_writing || self.now < process.last_write + QUIET_TIME => {}
            Event::Seal => {
                process.storage.seal()?;
                process.is_sealed = true;
            }
            Event::Snapshot(job) => self.schedule(id, self.dice.millis(&[1, 20]), Event::Taken(job.run()?)),
            Event::Taken(snapshot) => process.replica.snapshot_taken(snapshot, now),
        }
        Ok(())
    }

    fn observe(&mut self, id: NodeId) -> Checked {
        let node = &self.nodes[id.index()];
        let core = &node.process.as_ref().unwrap().replica.core;
        if !node.is_foreign
            && let Some(checker) = &mut self.checker
        {
            checker.observe(id, core)?;
        }
        if let Some(histories) = &mut self.histories {
            histories.observe(id, core)?;
        }
        Ok(())
    }

    fn advance(&mut self, id: NodeId) -> Checked {
        let node = &mut self.nodes[id.index()];
        let now = node.clock + self.now;
        let is_foreign = node.is_foreign;
        let sync_time = self.dice.about(node.sync_time);
        let process = node.process.as_mut().unwrap();
        let (output, next) = process.replica.advance(now);
        let identity = process.storage.files.identity.clone();
        if let Some(why) = output.stop {
            let why = process.storage.files.stay_stopped(&why);
            return self.stop(id, why);
        }
        if next <= now {
            return Err(format!("{id} wants to advance again without a pause"));
        }
        process.queue.append(output.batch);
        let batch = (!process.is_writing && !process.queue.is_empty()).then(|| std::mem::take(&mut process.queue));
        process.is_writing |= batch.is_some();
        let wake = self.now + (next - now);
        if process.wake.is_none_or(|earlier| wake < earlier) {
            process.wake = Some(wake);
            self.schedule(id, next - now, Event::Wake);
        }
        if let Some(batch) = batch {
            // The commit index alone needs no fsync.
            let needs_sync = batch.facts.is_some() || !batch.writes.is_empty();
            self.schedule(id, if needs_sync { sync_time } else { Duration::ZERO }, Event::Store(batch, now));
        }
        if let Some(job) = output.snapshot {
            self.schedule(id, self.dice.millis(&[1, 20, 300]), Event::Snapshot(job));
        }
        for (to, packet) in output.packets.into_iter().filter(|(to, _)| to.0 <= NODES) {
            if !is_foreign && let Some(checker) = &mut self.checker {
                checker.sent(id, to, &packet.frame)?;
                check_size(&packet.frame, &self.settings.config)?;
            }
            self.node(id).sent_frames += 1;
            let mut bytes = Vec::new();
            packet.push_to(&mut bytes);
            self.hash.fold(StableHasher::of(&(self.now, id, to, &bytes)));
            if let Some(delay) = self.network.delay(id, to, bytes.len(), self.now, &self.dice) {
                self.schedule(to, delay, Event::Frame(identity.clone(), bytes));
            }
        }
        self.printed.extend(output.notices.into_iter().chain(output.warnings));
        self.observe(id)
    }
}

pub(super) fn empty_folder(without: Without) -> Memory {
    let folder = Memory::new(if let Without::Fsync(kind) = without { kind } else { "" }, usize::MAX);
    folder.state().ignores_append = without == Without::Append;
    folder
}

/// Whether a start from this folder would find the log of `disk`.
fn would_recover(folder: &Memory, id: NodeId, disk: &Disk) -> bool {
    let opened = folder.after_kill(None).open(id, 0);
    opened.is_ok_and(|(storage, _)| storage.disk.log().last_digest() == disk.log().last_digest())
}
