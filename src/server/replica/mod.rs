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
//! | `reports.rs` | what it tells those who ask |

mod admission;
mod reports;

pub(crate) use reports::RequestKind;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use sha2::{Digest, Sha256};

use super::backlog::Backlog;
use super::goals::{GOAL_TIME, Goal};
use super::identity::Facts;
use super::joining::Questions;
use super::machine::Machine;
use super::reads::{self, Query, Reads};
use super::settings::Settings;
use super::snapshots::{SnapshotJob, Snapshots, TakenSnapshot};
use super::status::Status;
use super::storage::{Batch, Storage};
use super::transfers::{self, Transfer};
use super::watch::Watch;
use super::wire::{Frame, Packet, Trailer};
use super::writes::Writes;
use super::{IfExists, KEY_BYTES, READS, Reply, VALUE_BYTES, WITH_ID, WITHOUT_ID};
use crate::kv::{Command, Request};
use crate::protocol::{Answer, Effect, Input, Protocol, TimerName};
use crate::raft::{Config, Hosted, Message, Raft, Receipt, Timer, Write};
use crate::rng::{Purpose, Rng};
use crate::types::{LogIndex, MAX_NODES, NodeId, NodeSet, Term, Text};

/// How often a node looks for requests to send again, or to give up. A review visits all that wait, so it cannot follow
/// every input; a longer time would delay retries and goals.
const REVIEW_TIME: Duration = Duration::from_millis(50);

/// What the server must do next.
#[derive(Default)]
pub(crate) struct Output {
    pub packets: Vec<(NodeId, Packet)>,
    pub batch: Batch,
    pub snapshot: Option<SnapshotJob>,
    /// For the operator.
    pub notices: Vec<String>,
    pub warnings: Vec<String>,
    /// Why the node must stop.
    pub stop: Option<String>,
}

/// What [`Storage::store`] has returned, and how long it took.
pub(crate) struct Flushed(pub Vec<Receipt>, pub Duration);

/// What this node knows of another one, beyond what the core does.
#[derive(Clone, Copy, Default)]
struct Peer {
    heard: Option<Instant>,
    /// A client of this follower waits until the follower knows this entry to be committed.
    awaits: LogIndex,
    /// The commit index that it was last sent.
    told: LogIndex,
    transfer: Option<Transfer>,
}

/// One node, without its sockets and its disk.
pub(crate) struct Replica {
    id: NodeId,
    pub(super) core: Hosted,
    facts: Facts,
    /// While a joining node has no floor.
    questions: Option<Questions>,
    pub(super) machine: Machine,
    /// The last entry that `machine` has applied.
    applied: LogIndex,
    applied_term: Term,
    now: Instant,
    /// When each timer of the core is due.
    timers: Vec<Option<Instant>>,
    next_review: Instant,
    /// Begins at a random number, so that no two nodes and no two starts use the same one.
    counter: u64,
    backlog: Backlog,
    /// The last term in which this node has proposed a cluster ID.
    proposed_id: Term,
    peers: [Peer; MAX_NODES as usize],
    /// Writes from followers, with the term in which they were sent.
    forwarded: Vec<(NodeId, Term, Arc<Request>)>,
    writes: Writes,
    reads: Reads,
    /// What operators wait for, and since when.
    goals: Vec<(Goal, Reply, Instant)>,
    /// Since when the leader has listened for the nodes that a goal needs.
    goals_seen: BTreeMap<Goal, Instant>,
    snapshots: Snapshots,
    watch: Option<Watch>,
    status: Status,
    /// They get their trailer when `advance` hands them out.
    frames: Vec<(NodeId, Frame)>,
    output: Output,
}

impl Replica {
    /// `seed` is a random number. None if the snapshot is unreadable.
    pub(crate) fn new(storage: &Storage, settings: Settings, seed: u64, now: Instant) -> Option<Replica> {
        let identity = &storage.files.identity;
        let facts = storage.facts;
        let core = Hosted::start(identity.node, Config { nodes: identity.founders, ..settings.config }, &storage.disk);
        // A node that has joined with an earlier release has a log, but no floor.
        let is_joining = identity.founders == 0 && facts.floor.is_none() && core.log().last_index() == LogIndex::ZERO;
        let mut replica = Replica {
            id: identity.node,
            facts,
            questions: is_joining.then(|| Questions::new(seed)),
            machine: core.snapshot().map_or(Some(Machine::default()), |snapshot| Machine::decode(&snapshot.data))?,
            applied: core.commit(),
            applied_term: Term::default(),
            now,
            timers: vec![None; Timer::ALL.len()],
            next_review: now,
            counter: seed,
            backlog: Backlog::default(),
            proposed_id: Term::default(),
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

    /// A put or a delete, with its request ID if it has one.
    pub(crate) fn write(
        &mut self,
        command: Command,
        if_exists: IfExists,
        id: Option<&str>,
        reply: Reply,
        now: Instant,
    ) {
        let number = self.unused_number();
        let hash = |id| u64::from_le_bytes(*Sha256::digest(id).first_chunk().expect("it has 32 bytes"));
        let (kind, seq) = id.map_or((WITHOUT_ID, number), |id| (WITH_ID, hash(id)));
        self.writes.add(
            Request::new(kind, seq, command).for_store(if_exists == IfExists::Overwrite),
            number,
            reply,
            now,
        );
    }

    pub(crate) fn get(&mut self, key: Text, reply: Reply, now: Instant) {
        self.reads.next.push(reads::Waiting { query: Query::Get(key), reply, arrived: now });
    }

    /// Answers if a read would be answered.
    pub(crate) fn probe(&mut self, reply: Reply, now: Instant) {
        self.reads.next.push(reads::Waiting { query: Query::Probe, reply, arrived: now });
    }

    /// Works towards a goal of the operator, once a read has brought the members up to date.
    pub(crate) fn pursue(&mut self, goal: Goal, reply: Reply, now: Instant) {
        self.reads.next.push(reads::Waiting { query: Query::Goal(goal), reply, arrived: now });
    }

    pub(crate) fn take_snapshot(&mut self, reply: Reply) {
        self.snapshots.wanted.push((self.applied, reply));
    }

    /// A frame from a peer. What only servers send is handled here, and the core gets the rest.
    pub(crate) fn deliver(&mut self, from: NodeId, Packet { frame, trailer }: Packet, now: Instant) {
        self.now = now;
        if self.is_stalled() || !self.admit(from, &frame, trailer.and_then(|trailer| trailer.cluster_id)) {
            return;
        }
        self.peers[from.index()].heard = Some(now);
        let message = match frame {
            Frame::Raft(message) => message,
            // The goal may have been reached and undone since. To take it up again could bring back a removed node.
            Frame::Goal(..) if trailer.is_some_and(|trailer| trailer.commit < self.core.members_index()) => return,
            Frame::Goal(term, goal) if term == self.core.term() => return self.step_towards(goal),
            Frame::LogLost(..) if self.is_for_former_member(trailer) => return,
            Frame::LogLost(term, index) if self.core.lacks_acknowledged(from, term, index) => {
                let remedy = "start it with its old folder, or remove it from the cluster and add it again with --join";
                self.output.stop =
                    Some(format!("{} has acknowledged entries that its folder lacks: {remedy}", self.id));
                return;
            }
            Frame::Goal(..) | Frame::LogLost(..) => return,
        };
        let received = self.watch.as_ref().map(|_| Watch::message_id(from, self.id, &message));
        match &message {
            Message::Forward { term, request } => {
                self.forwarded.extend(is_valid_write(request).then(|| (from, *term, request.clone())));
                return self.carry_out(received);
            }
            Message::InstallSnapshot(part) if !self.core.can_take_part(part, Machine::is_readable) => return,
            Message::AppendEntriesReply { term, round, last, .. }
                if *term == self.core.term() && self.core.has_lost_its_log(from, *round, *last) =>
            {
                return self.frames.push((from, Frame::LogLost(*term, self.core.matched(from))));
            }
            _ => {}
        }
        self.core.handle(Input::Deliver { from, message });
        self.carry_out(received);
    }

    pub(crate) fn flushed(&mut self, Flushed(receipts, took): Flushed, now: Instant) {
        self.now = now;
        self.backlog.flush(receipts.len(), now);
        self.status.syncs.add(took);
        for receipt in receipts {
            if let Receipt::Snapshot(index) = receipt {
                self.snapshots.stored = index;
            }
            self.core.handle(Input::Flushed(receipt));
        }
        self.carry_out(None);
    }

    pub(crate) fn snapshot_taken(&mut self, snapshot: TakenSnapshot, now: Instant) {
        self.now = now;
        let running = self.heard_within(self.core.config.patience());
        self.snapshots.finish(&mut self.core, snapshot, running);
        self.carry_out(None);
    }

    /// Does what is due, with all requests that have arrived as one batch. Call it after any other input, and at the
    /// time that it returns.
    pub(crate) fn advance(&mut self, now: Instant) -> (Output, Instant) {
        self.now = now;
        for timer in Timer::ALL {
            if self.due(*timer).is_some_and(|due| due <= now) {
                self.timers[timer.index()] = None;
                if *timer != Timer::Election || self.may_campaign() {
                    self.handle(Input::Timeout(*timer));
                }
            }
        }
        if now >= self.next_review {
            self.review();
        }
        self.submit_requests();
        // A follower whose client waits learns of the commit at once, and not with the next heartbeat.
        for id in NodeId::all(MAX_NODES) {
            let Peer { awaits, told, .. } = self.peers[id.index()];
            if told < awaits && told < self.core.commit().min(self.core.matched(id)) {
                self.core.announce_commit(id);
                self.carry_out(None);
            }
        }
        self.output.snapshot = self.snapshots.start_if_due(&self.core, &self.machine);
        // That is longer than any election timeout, so a voter would have given this leader up by now.
        let silence = 2 * self.core.config.election_time();
        let is_silent = |id: &NodeId| self.peers[id.index()].heard.is_some_and(|at| now > at + silence);
        self.status.silent = self.core.leader().filter(is_silent);
        self.output.notices.extend(self.status.news(&self.core));
        self.output.warnings.extend(self.backlog.news(self.id, now));
        let trailer = Some(Trailer { cluster_id: self.facts.cluster_id, commit: self.core.commit() });
        self.output.packets = self.frames.drain(..).map(|(to, frame)| (to, Packet { frame, trailer })).collect();
        let next = Timer::ALL.iter().filter_map(|timer| self.due(*timer)).fold(self.next_review, Instant::min);
        (std::mem::take(&mut self.output), next)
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

    /// Each step of an election waits for a disk: the candidate's, the voter's, and that of the first entry. With slow
    /// disks, a node that gave up at the usual time would only begin the next term.
    fn due(&self, timer: Timer) -> Option<Instant> {
        let due = self.timers[timer.index()].filter(|_| !self.is_stalled())?;
        let awaits_disks = matches!(timer, Timer::Election | Timer::Quorum) && !self.core.has_committed_in_term();
        Some(if awaits_disks { due + 3 * self.backlog.latency(self.now) } else { due })
    }

    /// Retries or ends what clients and operators wait for.
    fn review(&mut self) {
        let now = self.now;
        self.next_review = now + REVIEW_TIME;
        self.writes.review(self.applied_term, now);
        self.reads.review(now);
        self.watch.take_if(|watch| watch.is_abandoned(now));
        self.ask_for_floor();
        for (goal, reply, arrived) in std::mem::take(&mut self.goals) {
            let is_late = now >= arrived + GOAL_TIME;
            if let Some(answer) = goal.answer(&self.core).or_else(|| is_late.then(|| Err(goal.unfinished()))) {
                drop(reply.send(answer));
            } else if !reply.is_closed() {
                match self.core.leader().filter(|leader| *leader != self.id) {
                    Some(leader) => self.frames.push((leader, Frame::Goal(self.core.term(), goal))),
                    None => self.step_towards(goal),
                }
                self.goals.push((goal, reply, arrived));
            }
        }
    }

    /// The core ignores a command that it cannot carry out now, such as a second change of members.
    fn step_towards(&mut self, goal: Goal) {
        // A node that was killed a moment before the goal arrived must not count as running.
        let now = self.now;
        let patience = self.core.config.election_time() + 2 * REVIEW_TIME;
        self.goals_seen.retain(|_, since| now < *since + patience);
        let since = *self.goals_seen.entry(goal).or_insert(now);
        let was_heard = |id: &NodeId| self.peers[id.index()].heard > Some(since);
        let responsive = NodeId::all(MAX_NODES).filter(was_heard).collect::<NodeSet>().with(self.id);
        if let Some(command) = goal.step(&self.core, responsive) {
            self.handle(Input::AdminCommand(command));
        }
    }

    /// Hands the waiting writes and reads to the core, if there is a leader to take them.
    fn submit_requests(&mut self) {
        let term = self.core.term();
        let leads = self.core.node.is_leader();
        self.forwarded.retain(|(_, sent, _)| leads && *sent == term);
        if self.core.leader().is_none() || self.is_stalled() {
            return;
        }
        if leads && self.facts.cluster_id.is_none() {
            self.propose_cluster_id();
        } else if !leads || self.backlog.bytes < self.core.config.backlog_bytes() {
            self.submit_writes(term);
        }
        // The only voter of a cluster answers at once.
        loop {
            let number = self.unused_number();
            let patience = self.core.config.election_time();
            let Some(read) = self.reads.take_due(number, term, self.now, patience) else { break };
            self.handle(Input::Request(read));
        }
    }

    fn submit_writes(&mut self, term: Term) {
        // A removed node would never learn what has become of a write.
        let is_member = self.core.members().all().contains(self.id);
        let mut requests = if is_member { self.writes.take_due(term, self.now) } else { Vec::new() };
        for (from, _, request) in self.forwarded.drain(..) {
            requests.push(request);
            self.peers[from.index()].awaits = LogIndex(self.core.log().last_index().0 + requests.len() as u64);
        }
        if !requests.is_empty() {
            self.handle(Input::Requests(requests));
        }
    }

    fn handle(&mut self, input: Input<Raft>) {
        self.core.handle(input);
        self.carry_out(None);
    }

    /// `received` names the message that has caused the effects, for those who watch.
    fn carry_out(&mut self, received: Option<String>) {
        let first_frame = self.frames.len();
        let mut confirmed = Vec::new();
        for (to, message) in self.backlog.release() {
            self.send(to, message);
        }
        for effect in self.core.take_effects() {
            match effect {
                Effect::Persist(write) => {
                    if let Write::Install { snapshot, .. } = &write {
                        self.machine = Machine::decode(&snapshot.data).expect("it was checked with its last part");
                        self.applied = snapshot.index;
                        self.writes.lose_track();
                        self.output.notices.push(format!("{} installs a snapshot up to {}", self.id, snapshot.index));
                    }
                    self.backlog.begin(&write, self.now);
                    self.output.batch.writes.push(write);
                }
                Effect::Send { to, message, after } => {
                    if let Some(message) = self.backlog.hold(to, message, after) {
                        self.send(to, message);
                    }
                }
                Effect::Arm { timer, within } => {
                    let time = Rng::new(self.unused_number()).within(Purpose::Timer, [0, 0], within);
                    self.timers[timer.index()] = Some(self.now + Duration::from_micros(time.0));
                }
                Effect::Disarm(timer) => self.timers[timer.index()] = None,
                Effect::Reply { client: READS, seq, answer: Answer::Done(_), .. } => {
                    confirmed.append(&mut self.reads.confirm(seq));
                }
                // A request that the core has turned away is sent again, or runs out of time.
                Effect::Reply { .. } | Effect::Note(_) => {}
            }
        }
        self.apply_committed();
        self.learn_cluster_id();
        for reads::Waiting { query, reply, arrived } in confirmed {
            match query {
                Query::Get(key) => drop(reply.send(self.machine.get(&key))),
                Query::Probe => drop(reply.send(Ok(None))),
                Query::Goal(goal) => self.goals.push((goal, reply, arrived)),
            }
        }
        if let Some(watch) = &mut self.watch {
            watch.record(&self.core, received, &self.frames[first_frame..], self.now);
        }
    }

    /// Notes what the message tells the peer, and widens one part of a snapshot to a window.
    fn send(&mut self, to: NodeId, message: Message) {
        let peer = &mut self.peers[to.index()];
        match &message {
            Message::AppendEntries(append) => {
                // A follower that needs a snapshot cannot be told, but one attempt is enough.
                let last = LogIndex(append.prev_index.0 + append.entries.len() as u64);
                peer.told = if last == LogIndex::ZERO { append.commit } else { append.commit.min(last) };
            }
            Message::ReadIndexReply { index, .. } => peer.awaits = peer.awaits.max(*index),
            Message::InstallSnapshot(next) => {
                if let Some(snapshot) = self.core.snapshot_for(to).filter(|snapshot| snapshot.base() == next.base) {
                    let parts = transfers::parts(&mut peer.transfer, next, &snapshot.data, &self.core.config, self.now);
                    let messages = parts.into_iter().map(|part| Message::InstallSnapshot(Box::new(part)));
                    return self.frames.extend(messages.map(|message| (to, Frame::Raft(message))));
                }
            }
            _ => {}
        }
        self.frames.push((to, Frame::Raft(message)));
    }

    fn apply_committed(&mut self) {
        while self.applied < self.core.commit() {
            self.applied = self.applied.next();
            let entry = self.core.log().get(self.applied).expect("a snapshot has only applied entries");
            if let Some(request) = entry.request() {
                self.writes.answer(request, self.machine.apply(request));
            }
            self.snapshots.count(entry);
            if entry.term > self.applied_term {
                (self.applied_term, self.next_review) = (entry.term, self.now);
                // A follower sends its clients' writes to a new leader once it has applied this entry.
                self.peers.iter_mut().for_each(|peer| peer.awaits = peer.awaits.max(self.applied));
            }
        }
    }
}

/// Whether a node could have taken this request from a client.
fn is_valid_write(request: &Request) -> bool {
    let fits = match &request.command {
        Command::Put { key, value } => key.len() <= KEY_BYTES && value.len() <= VALUE_BYTES,
        Command::Delete { key } => key.len() <= KEY_BYTES,
        Command::Get { .. } | Command::Noop => false,
    };
    fits && request.read.is_none() && request.origin.is_some_and(|(kind, _)| kind != READS)
}
