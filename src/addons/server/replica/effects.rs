//! Carries out what the core asks for after each input: writes, messages, timers and responses to clients.

use std::time::Duration;

use super::{PendingGoal, Replica};
use crate::addons::server::machine::Machine;
use crate::addons::server::reads::{self, Query};
use crate::addons::server::wire::Frame;
use crate::addons::server::{READS, transfers};
use crate::protocol::{Answer, Effect, TimerName};
use crate::raft::{Message, Write};
use crate::rng::{Purpose, Rng};
use crate::types::{LogIndex, NodeId};

impl Replica {
    /// Carries out the core's pending effects, applies newly committed entries, and responds to the clients that waited
    /// for them. `received` is the ID of the message that caused all this, if a page is watching the node.
    pub(super) fn carry_out(&mut self, received: Option<String>) {
        let first_new_frame = self.frames.len();
        for (to, message) in self.backlog.release() {
            self.send(to, message);
        }
        let mut confirmed_reads = Vec::new();
        for effect in self.core.take_effects() {
            match effect {
                Effect::Persist(write) => self.persist(write),
                Effect::Send { to, message, after } => {
                    if let Some(ready) = self.backlog.hold(to, message, after) {
                        self.send(to, ready);
                    }
                }
                Effect::Arm { timer, within } => {
                    let delay = Rng::new(self.unused_number()).within(Purpose::Timer, [0, 0], within);
                    self.timers[timer.index()] = Some(self.now + Duration::from_micros(delay.0));
                }
                Effect::Disarm(timer) => self.timers[timer.index()] = None,
                Effect::Reply { client: READS, seq, answer: Answer::Done(_), .. } => {
                    confirmed_reads.append(&mut self.reads.confirm(seq));
                }
                // Writes are answered when they are applied. A request that the core rejected is retried or times out.
                Effect::Reply { .. } | Effect::Note(_) => {}
            }
        }
        // Apply first: a confirmed read must see every entry up to its read index.
        self.apply_committed();
        self.learn_cluster_id();
        for read in confirmed_reads {
            self.answer_read(read);
        }
        if let Some(watch) = &mut self.watch {
            watch.record(&self.core, received, &self.frames[first_new_frame..], self.now);
        }
    }

    /// Adds a write to the next batch for the storage. A snapshot from the leader also replaces the state machine.
    fn persist(&mut self, write: Write) {
        if let Write::Install { snapshot, .. } = &write {
            self.machine = Machine::decode(&snapshot.data).expect("it was checked with its last part");
            self.applied = snapshot.index;
            self.writes.mark_outcomes_unknown();
            self.output.notices.push(format!("{} installs a snapshot up to {}", self.id, snapshot.index));
        }
        self.backlog.begin(&write, self.now);
        self.output.batch.writes.push(write);
    }

    /// Queues a message for a peer, and tracks what it tells that peer about the commit index. Many entries are split
    /// into several frames, and a single part of a snapshot is replaced with a whole window of parts.
    fn send(&mut self, to: NodeId, message: Message) {
        let peer = &mut self.peers[to.index()];
        let config = &self.core.config;
        let mut queue = |message| self.frames.push((to, Frame::Raft(message)));
        match message {
            Message::AppendEntries(append) => {
                // A follower commits no further than the last entry that the message covers (paper, Figure 2). One that
                // needs a snapshot can't be told at all, but counts as told so that the leader tries only once.
                let last = LogIndex(append.prev_index.0 + append.entries.len() as u64);
                peer.announced_commit = if last == LogIndex::ZERO { append.commit } else { append.commit.min(last) };
                for piece in transfers::split(append, config.chunk) {
                    queue(Message::AppendEntries(piece));
                }
            }
            Message::ReadIndexReply { index, .. } => {
                // The follower can't answer its reads until it has committed up to this index.
                peer.awaited_commit = peer.awaited_commit.max(index);
                queue(message);
            }
            Message::InstallSnapshot(next) => match self.core.snapshot_for(to) {
                Some(snapshot) if snapshot.base() == next.base => {
                    for part in transfers::parts(&mut peer.transfer, &next, &snapshot.data, config) {
                        queue(Message::InstallSnapshot(Box::new(part)));
                    }
                }
                _ => queue(Message::InstallSnapshot(next)),
            },
            _ => queue(message),
        }
    }

    /// Applies all newly committed entries to the state machine, and responds to the clients that wrote them.
    fn apply_committed(&mut self) {
        while self.applied < self.core.commit() {
            self.applied = self.applied.next();
            let entry = self.core.log().get(self.applied).expect("a snapshot has only applied entries");
            if let Some(request) = entry.request() {
                let outcome = self.machine.apply(request);
                self.writes.answer(request, outcome);
            }
            self.snapshots.count(entry);
            if entry.term > self.applied_term {
                // Writes of earlier terms that aren't applied by now have failed, so review and resend them at once.
                self.applied_term = entry.term;
                self.next_review = self.now;
                // Followers do the same when they apply this entry, so they should hear of its commit promptly.
                for peer in &mut self.peers {
                    peer.awaited_commit = peer.awaited_commit.max(self.applied);
                }
            }
        }
    }

    /// Serves a read once the state machine has everything that was committed before the read arrived.
    fn answer_read(&mut self, reads::Waiting { query, reply, arrived }: reads::Waiting) {
        match query {
            Query::Get(key) => drop(reply.send(self.machine.get(&key))),
            Query::Probe => drop(reply.send(Ok(None))),
            // The membership is up to date now, so the next review can judge the goal.
            Query::Goal(goal) => self.goals.push(PendingGoal { goal, reply, arrived }),
        }
    }
}
