//! Drives the Raft core: gives it its inputs, and carries out its effects.
//!
//! The owner of a [`Replica`] hands it whatever has happened (a request, a frame, a finished write or snapshot), and
//! then calls [`Replica::advance`]. Requests only queue up until that call, so all that arrive together become one
//! batch of entries, one write and one round of messages. `advance` returns what to do next, and when to call it again.
//!
//! The core drops a request that it cannot serve now, and a network drops frames. The replica does not track why: a
//! regular *review* sends again what is safe to repeat, and gives up on what is too old.
//!
//! | file | content |
//! | --- | --- |
//! | `admission.rs` | whose frames it takes |
//! | `comparison.rs` | what it does about a peer whose log differs from its own |
//! | `effects.rs` | carries out the core's effects, and applies committed entries |
//! | `reports.rs` | what it tells those who ask |

mod admission;
mod comparison;
mod effects;
mod reports;

pub(crate) use reports::RequestKind;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use sha2::{Digest, Sha256};

use super::backlog::Backlog;
use super::digests;
use super::goals::{GOAL_TIME, Goal};
use super::identity::Facts;
use super::joining::JoinPointRequests;
use super::lineage;
use super::machine::Machine;
use super::reads::{Query, Reads};
use super::settings::Settings;
use super::snapshots::{SnapshotJob, Snapshots, TakenSnapshot};
use super::status::Status;
use super::storage::{Batch, Storage};
use super::transfers::Transfer;
use super::watch::Watch;
use super::wire::{Frame, Packet, Prefix, Trailer};
use super::writes::Writes;
use super::{IfExists, JOINING, KEY_BYTES, READS, Reply, VALUE_BYTES, WITH_ID, WITHOUT_ID};
use crate::kv::{Command, Request};
use crate::protocol::{Input, Protocol, TimerName};
use crate::raft::{Config, Hosted, Message, Raft, Receipt, Timer};
use crate::types::{LogIndex, MAX_NODES, NodeId, NodeSet, Term, Text};

/// How often a node looks for requests to send again, or to give up. A review visits all that wait, so it cannot follow
/// every input; a longer time would delay retries and goals.
const REVIEW_TIME: Duration = Duration::from_millis(50);
/// A replica advances at least once per review. If a gap is longer than this, the process wasn't running for the rest
/// of it, for example after `kill -STOP`.
const LONGEST_GAP: Duration = REVIEW_TIME.saturating_mul(2);
/// How long a new commit index waits for a write that takes it to the storage. Without the wait, a busy node would have
/// twice as many batches. A node that is killed within it can't prove that its last entries were committed.
const COMMIT_DELAY: Duration = Duration::from_millis(1);

/// What the server must do next.
#[derive(Default)]
pub(crate) struct Output {
    pub packets: Vec<(NodeId, Packet)>,
    pub batch: Batch,
    pub snapshot: Option<SnapshotJob>,
    /// For the operator.
    pub notices: Vec<String>,
    pub warnings: Vec<String>,
    /// Why the node must stop and stay stopped, without advice. A restart would forget the evidence.
    pub stop: Option<String>,
}

/// The result of storing a batch.
pub(crate) struct Flushed {
    /// What [`Storage::store`] returned.
    pub receipts: Vec<Receipt>,
    pub took: Duration,
}

/// What this node tracks about another one, beyond what the core does.
#[derive(Clone, Copy, Default)]
struct Peer {
    /// When its last frame was admitted.
    heard: Option<Instant>,
    /// A client of this follower is waiting until the follower learns that this entry is committed.
    awaited_commit: LogIndex,
    /// The commit index that the follower was last sent.
    announced_commit: LogIndex,
    transfer: Option<Transfer>,
    /// The last term in which this node, as the leader, has warned that the peer's log differs.
    reported_difference_in: Term,
}

/// A write that a follower has passed on to this node as its leader.
struct ForwardedWrite {
    from: NodeId,
    /// The term in which the follower sent it.
    term: Term,
    request: Arc<Request>,
}

/// A goal that an operator is waiting for at this node.
struct PendingGoal {
    goal: Goal,
    reply: Reply,
    arrived: Instant,
}

/// One node, without its sockets and its disk.
pub(crate) struct Replica {
    id: NodeId,
    pub(super) core: Hosted,
    facts: Facts,
    /// The commit index that the storage has been given.
    stored_commit: LogIndex,
    /// When a later one is due, unless a write takes it along before.
    store_commit_at: Option<Instant>,
    /// Set while this node is joining and doesn't know its join point yet.
    join_point_requests: Option<JoinPointRequests>,
    pub(super) machine: Machine,
    /// The last entry that `machine` has applied.
    applied: LogIndex,
    applied_term: Term,
    now: Instant,
    /// When each timer of the core is due.
    timers: Vec<Option<Instant>>,
    next_review: Instant,
    /// The source of request numbers and of seeds for random draws. It starts at a random value, so that no two nodes
    /// and no two restarts use the same numbers.
    counter: u64,
    backlog: Backlog,
    /// The last term in which this node has proposed a cluster ID.
    id_proposal_term: Term,
    /// The last term in which this node has appended an entry that repeats the members.
    members_repeated_term: Term,
    peers: [Peer; MAX_NODES as usize],
    forwarded: Vec<ForwardedWrite>,
    writes: Writes,
    reads: Reads,
    goals: Vec<PendingGoal>,
    /// For each goal, the time after which a peer must have been heard from to count as running.
    goals_seen: BTreeMap<Goal, Instant>,
    snapshots: Snapshots,
    watch: Option<Watch>,
    status: Status,
    /// Outgoing frames. They get their trailer when `advance` hands them out.
    frames: Vec<(NodeId, Frame)>,
    output: Output,
}

impl Replica {
    /// Starts a node from what `storage` holds. `seed` must be random. Returns `None` if the snapshot is unreadable.
    pub(crate) fn new(storage: &Storage, settings: Settings, seed: u64, now: Instant) -> Option<Replica> {
        let identity = &storage.files.identity;
        let facts = storage.facts;
        let config = Config { nodes: identity.founders, ..settings.config };
        let stored_commit = storage.committed.last;
        let core = Hosted::start(identity.node, config, &storage.disk, stored_commit, lineage::leader_noop(seed));
        // A node that has joined with an earlier release has a log, but no join point.
        let is_joining =
            identity.founders == 0 && facts.join_point.is_none() && core.log().last_index() == LogIndex::ZERO;
        let machine = match core.snapshot() {
            Some(snapshot) => Machine::decode(&snapshot.data)?,
            None => Machine::default(),
        };
        let mut replica = Replica {
            id: identity.node,
            facts,
            stored_commit,
            store_commit_at: None,
            join_point_requests: is_joining.then(|| JoinPointRequests::new(seed)),
            machine,
            applied: core.snapshot().map_or(LogIndex::ZERO, |snapshot| snapshot.index),
            applied_term: Term::default(),
            now,
            timers: vec![None; Timer::ALL.len()],
            next_review: now,
            counter: seed,
            backlog: Backlog::default(),
            id_proposal_term: Term::default(),
            members_repeated_term: Term::default(),
            peers: Default::default(),
            forwarded: Vec::new(),
            writes: Writes::default(),
            reads: Reads::default(),
            goals: Vec::new(),
            goals_seen: BTreeMap::new(),
            snapshots: Snapshots::new(&core, storage.files.clone(), settings.snapshot_every),
            watch: None,
            status: Status::new(identity.clone()),
            frames: Vec::new(),
            output: Output::default(),
            core,
        };
        replica.carry_out(None);
        Some(replica)
    }

    /// Queues a put or a delete. `id` is the client's request ID, if it gave one.
    pub(crate) fn write(
        &mut self,
        command: Command,
        if_exists: IfExists,
        id: Option<&str>,
        reply: Reply,
        now: Instant,
    ) {
        let number = self.unused_number();
        let request = match id {
            Some(id) => {
                // Every node derives the same number from the ID, so a retry is recognized wherever it arrives.
                let hash = u64::from_le_bytes(*Sha256::digest(id).first_chunk().expect("it has 32 bytes"));
                Request::new(WITH_ID, hash, command)
            }
            None => Request::new(WITHOUT_ID, number, command),
        };
        self.writes.add(request.for_store(if_exists == IfExists::Overwrite), number, reply, now);
    }

    /// Queues a linearizable read.
    pub(crate) fn get(&mut self, key: Text, reply: Reply, now: Instant) {
        self.reads.add(Query::Get(key), reply, now);
    }

    /// Queues a health check, which succeeds if a read would.
    pub(crate) fn probe(&mut self, reply: Reply, now: Instant) {
        self.reads.add(Query::Probe, reply, now);
    }

    /// Works towards a goal of the operator, once a read has brought the members up to date.
    pub(crate) fn pursue(&mut self, goal: Goal, reply: Reply, now: Instant) {
        self.reads.add(Query::Goal(goal), reply, now);
    }

    /// Responds once a snapshot of everything applied so far is on disk.
    pub(crate) fn take_snapshot(&mut self, reply: Reply) {
        self.snapshots.request(self.applied, reply);
    }

    /// Processes a packet from a peer.
    pub(crate) fn deliver(&mut self, from: NodeId, Packet { frame, trailer, extension }: Packet, now: Instant) {
        self.set_time(now);
        // A node that must stop ends only at the next `advance`, and must take no more entries until then.
        let is_stopping = self.output.stop.is_some();
        if is_stopping || self.is_stalled() || !self.admit(from, &frame, trailer.cluster_id) {
            return;
        }
        if !self.compare_logs(from, &frame, &extension) {
            return;
        }
        self.peers[from.index()].heard = Some(now);
        match frame {
            Frame::Raft(message) => self.deliver_message(from, message),
            Frame::Goal(term, goal) => {
                // If the sender hadn't seen the latest membership change, the goal may have been reached and undone
                // since. Pursuing it again could bring back a removed node.
                let is_outdated = trailer.commit < self.core.members_index();
                if !is_outdated && term == self.core.term() {
                    self.step_towards(goal);
                }
            }
            Frame::LogLost(term, index) => {
                // A node that has broken its promise to keep entries must not go on voting.
                if !self.is_for_former_member(trailer) && self.core.lacks_acknowledged(from, term, index) {
                    let id = self.id;
                    self.output.stop =
                        Some(format!("{id} has acknowledged entries that are missing from its data directory"));
                }
            }
            Frame::LogDiffers(term, prefix) => self.stop_if_still_different(from, term, prefix),
        }
    }

    /// Passes a Raft message to the core, except in the cases that the server handles itself.
    fn deliver_message(&mut self, from: NodeId, message: Message) {
        let received = self.watch.is_some().then(|| Watch::message_id(from, self.id, &message));
        match &message {
            // A forwarded write waits for `advance`, where it joins the batch of this node's own writes.
            Message::Forward { term, request } => {
                if is_valid_write(request) {
                    self.forwarded.push(ForwardedWrite { from, term: *term, request: request.clone() });
                }
                self.carry_out(received);
            }
            // The joining node repeats this request until it gets a response.
            Message::ReadIndex { request: (JOINING, _), .. } if !self.may_send_join_point_to(from) => {
                self.repeat_members_once();
            }
            Message::InstallSnapshot(part) if !self.may_take_part(from, part) => {}
            // The follower has lost entries that it acknowledged. The core would never resend them, so tell it to stop.
            Message::AppendEntriesReply { term, round, last, .. }
                if *term == self.core.term() && self.core.has_lost_its_log(from, *round, *last) =>
            {
                self.frames.push((from, Frame::LogLost(*term, self.core.matched(from))));
            }
            _ => {
                self.core.handle(Input::Deliver { from, message });
                self.carry_out(received);
            }
        }
    }

    /// Tells the replica that its oldest writes are durable, which releases the messages that waited for them.
    pub(crate) fn flushed(&mut self, Flushed { receipts, took }: Flushed, now: Instant) {
        self.set_time(now);
        if receipts.is_empty() {
            return;
        }
        // `took` includes any time for which the process was suspended, but the backlog's wait doesn't.
        self.status.syncs.add(took.min(self.backlog.wait(now)));
        self.backlog.flush(receipts.len(), now);
        for receipt in receipts {
            if let Receipt::Snapshot(index) = receipt {
                self.snapshots.stored = index;
            }
            self.core.handle(Input::Flushed(receipt));
        }
        self.carry_out(None);
    }

    /// Takes the result of a [`SnapshotJob`], and compacts the log.
    pub(crate) fn snapshot_taken(&mut self, snapshot: TakenSnapshot, now: Instant) {
        self.set_time(now);
        let running = self.heard_within(self.core.config.patience());
        self.output.warnings.extend(self.snapshots.finish(&mut self.core, snapshot, running));
        self.carry_out(None);
    }

    /// Does whatever is due, and submits all requests that have arrived as one batch. Returns what the server must do,
    /// and a deadline. Call it again after any other input, and at that deadline.
    pub(crate) fn advance(&mut self, now: Instant) -> (Output, Instant) {
        self.set_time(now);
        self.fire_due_timers();
        if now >= self.next_review {
            self.review();
        }
        self.submit_requests();
        self.announce_commits();
        self.store_commit_if_due();
        self.output.snapshot = self.snapshots.start_if_due(&self.core, &self.machine);

        self.status.silent = self.silent_leader();
        self.output.notices.extend(self.status.take_notices(&self.core));
        self.output.warnings.extend(self.backlog.take_warning(self.id, now));

        self.output.packets = self.take_packets();
        let timer_deadlines = Timer::ALL.iter().filter_map(|timer| self.deadline(*timer));
        let next_deadline = timer_deadlines.chain(self.store_commit_at).fold(self.next_review, Instant::min);
        (std::mem::take(&mut self.output), next_deadline)
    }

    fn store_commit_if_due(&mut self) {
        let commit = self.core.commit();
        if commit == self.stored_commit {
            return;
        }
        let deadline = *self.store_commit_at.get_or_insert(self.now + COMMIT_DELAY);
        if self.now >= deadline || !self.output.batch.is_empty() {
            self.output.batch.committed = Prefix::of(self.core.log(), commit);
            self.stored_commit = commit;
            self.store_commit_at = None;
        }
    }

    /// Moves the clock. Time in which the process wasn't running doesn't count as waiting for the disk.
    fn set_time(&mut self, now: Instant) {
        let suspension = now - self.running_until(now);
        if !suspension.is_zero() {
            self.backlog.exclude_from_wait(suspension);
            self.snapshots.exclude_from_wait(suspension);
        }
        self.now = now;
    }

    /// `now`, unless the process has been suspended since the last input.
    fn running_until(&self, now: Instant) -> Instant {
        now.min(self.now + LONGEST_GAP)
    }

    /// Adds the trailer and the extension to each outgoing frame.
    fn take_packets(&mut self) -> Vec<(NodeId, Packet)> {
        let trailer = Trailer { cluster_id: self.facts.cluster_id, commit: self.core.commit() };
        let wrap = |(to, frame)| {
            let extension = digests::extension_for(&frame, &self.core);
            (to, Packet { frame, trailer, extension })
        };
        self.frames.drain(..).map(wrap).collect()
    }

    fn fire_due_timers(&mut self) {
        for &timer in Timer::ALL {
            if self.deadline(timer).is_some_and(|deadline| deadline <= self.now) {
                self.timers[timer.index()] = None;
                let is_suppressed = timer == Timer::Election && !self.may_campaign();
                if !is_suppressed {
                    self.handle(Input::Timeout(timer));
                }
            }
        }
    }

    /// Sends the commit index to followers whose clients are waiting for it, instead of leaving that to the next
    /// heartbeat.
    fn announce_commits(&mut self) {
        for id in NodeId::all(MAX_NODES) {
            let Peer { awaited_commit, announced_commit, .. } = self.peers[id.index()];
            let is_waiting = announced_commit < awaited_commit;
            // A follower can only commit entries that it has. `matched` is zero unless this node leads.
            if is_waiting && announced_commit < self.core.commit().min(self.core.matched(id)) {
                self.core.announce_commit(id);
                self.carry_out(None);
            }
        }
    }

    /// The leader that the core names, if it has been silent for so long that a voter would have given up on it.
    fn silent_leader(&self) -> Option<NodeId> {
        let leader = self.core.leader()?;
        let last_heard = self.peers[leader.index()].heard?;
        // Election timeouts are at most 1.5 times the minimum.
        let is_silent = self.now > last_heard + 2 * self.core.config.election_time();
        is_silent.then_some(leader)
    }

    fn unused_number(&mut self) -> u64 {
        self.counter = self.counter.wrapping_add(1);
        self.counter
    }

    fn heard_within(&self, time: Duration) -> NodeSet {
        let was_heard = |id: &NodeId| self.peers[id.index()].heard.is_some_and(|at| self.now <= at + time);
        NodeId::all(MAX_NODES).filter(was_heard).collect()
    }

    /// A node whose disk hangs acts as if it was suspended. So nothing piles up in it, and another node takes the lead.
    fn is_stalled(&self) -> bool {
        self.backlog.wait(self.now) >= self.core.config.patience()
    }

    /// When a timer fires, or `None` if it isn't armed or the node is stalled.
    fn deadline(&self, timer: Timer) -> Option<Instant> {
        let armed_for = self.timers[timer.index()]?;
        if self.is_stalled() {
            return None;
        }
        // An election waits for three disk writes in a row: the candidate's vote, the voter's, and the new leader's
        // first entry. With slow disks, giving up at the usual time would only start one term after another.
        let is_election_unfinished =
            matches!(timer, Timer::Election | Timer::Quorum) && !self.core.has_committed_in_term();
        if is_election_unfinished { Some(armed_for + 3 * self.backlog.latency(self.now)) } else { Some(armed_for) }
    }

    /// Retries or ends whatever clients and operators are waiting for.
    fn review(&mut self) {
        let now = self.now;
        self.next_review = now + REVIEW_TIME;
        self.writes.review(self.applied_term, now);
        self.reads.review(now);
        self.output.warnings.extend(self.snapshots.review(self.id, now));
        if self.watch.as_ref().is_some_and(|watch| watch.is_abandoned(now)) {
            self.watch = None;
        }
        self.request_join_point();
        self.review_goals();
    }

    /// Responds to the goals that are reached, impossible or out of time, and repeats the others to the leader.
    fn review_goals(&mut self) {
        for pending in std::mem::take(&mut self.goals) {
            let goal = pending.goal;
            if let Some(answer) = goal.answer(&self.core) {
                drop(pending.reply.send(answer));
            } else if self.now >= pending.arrived + GOAL_TIME {
                drop(pending.reply.send(Err(goal.unfinished())));
            } else if !pending.reply.is_closed() {
                match self.core.leader() {
                    Some(leader) if leader != self.id => {
                        self.frames.push((leader, Frame::Goal(self.core.term(), goal)));
                    }
                    _ => self.step_towards(goal),
                }
                self.goals.push(pending);
            }
        }
    }

    /// Gives the core the next command for a goal. This is safe to repeat: the core ignores a command that it can't
    /// carry out now, such as a second membership change.
    fn step_towards(&mut self, goal: Goal) {
        // A node that was killed just before the goal arrived must not count as running, so only peers that were heard
        // from since then count. That starting point expires, so that the evidence stays recent.
        let now = self.now;
        let max_age = self.core.config.election_time() + 2 * REVIEW_TIME;
        self.goals_seen.retain(|_, since| now < *since + max_age);
        let since = *self.goals_seen.entry(goal).or_insert(now);
        let was_heard = |id: &NodeId| self.peers[id.index()].heard.is_some_and(|heard| heard > since);
        let responsive = NodeId::all(MAX_NODES).filter(was_heard).collect::<NodeSet>().with(self.id);
        if let Some(command) = goal.step(&self.core, responsive) {
            self.handle(Input::AdminCommand(command));
        }
    }

    /// Hands the waiting writes and reads to the core, if there is a leader to take them.
    fn submit_requests(&mut self) {
        let term = self.core.term();
        let is_leader = self.core.node.is_leader();
        // A follower resends a write once its term is over, so appending it in a later term could apply it twice.
        self.forwarded.retain(|write| is_leader && write.term == term);
        if self.core.leader().is_none() || self.is_stalled() {
            return;
        }

        let is_backlog_full = is_leader && self.backlog.bytes >= self.core.config.backlog_bytes();
        if is_leader && self.facts.cluster_id.is_none() {
            // Writes wait until the ID is committed, so that followers learn it with the first write at the latest.
            self.propose_cluster_id();
        } else if !is_backlog_full {
            self.submit_writes(term);
        }

        // A cluster's only voter confirms a read immediately, and then the next one can follow.
        loop {
            let number = self.unused_number();
            let retry_after = self.core.config.election_time();
            let Some(read) = self.reads.take_due(number, term, self.now, retry_after) else { break };
            self.handle(Input::Request(read));
        }
    }

    /// Hands this node's due writes, and those forwarded by followers, to the core as one batch.
    fn submit_writes(&mut self, term: Term) {
        // A removed node gets no more entries, so it would never learn what became of a write.
        let is_member = self.core.members().all().contains(self.id);
        let mut requests = if is_member { self.writes.take_due(term, self.now) } else { Vec::new() };
        for ForwardedWrite { from, request, .. } in self.forwarded.drain(..) {
            requests.push(request);
            // The follower responds to its client once it learns that this entry is committed.
            let expected_index = LogIndex(self.core.log().last_index().0 + requests.len() as u64);
            self.peers[from.index()].awaited_commit = expected_index;
        }
        if !requests.is_empty() {
            self.handle(Input::Requests(requests));
        }
    }

    fn handle(&mut self, input: Input<Raft>) {
        self.core.handle(input);
        self.carry_out(None);
    }
}

/// Whether a forwarded request is a write that a node could have accepted from a client.
fn is_valid_write(request: &Request) -> bool {
    let fits = match &request.command {
        Command::Put { key, value } => key.len() <= KEY_BYTES && value.len() <= VALUE_BYTES,
        Command::Delete { key } => key.len() <= KEY_BYTES,
        Command::Get { .. } | Command::Noop => false,
    };
    fits && request.read.is_none() && request.origin.is_some_and(|(kind, _)| kind != READS)
}
