//! Linearizable reads without log entries (paper, §8; dissertation, §6.4).
//!
//! A leader must not answer from its own state at once: a newer leader may have committed more without its knowledge.
//! Each kind of [`Read`] has its own way to rule that out:
//!
//! - **Index** (§6.4, ReadIndex): the leader notes its commit index and starts a round. Once a majority has answered,
//!   it was still the leader when the read arrived, so that commit index is recent enough. Reads that arrive during a
//!   round share the next one.
//! - **Lease** (§6.4.1): followers withhold their votes for a while after they hear from the leader. So if a majority
//!   has answered recently, no other node can have been elected, and the leader answers at once. This is safe only as
//!   long as clocks drift less than the bound.
//! - **Follower**: the follower asks the leader for the read index, applies its log up to there and answers itself.
//! - **Local**: any node answers at once. The result may be stale.
//!
//! A lease starts when the leader asks for it, not when the answers arrive, and it ends early by the bound on the
//! drift, so it is over before any follower's promise is.
//!
//! [`Read::Log`] appends an entry like any other command; see `requests`.

use std::sync::Arc;

use crate::kv::{Read, Request};
use crate::protocol::{After, Answer};
use crate::quorum::VoteResult;
use crate::raft::bugs::RaftBug;
use crate::raft::fired::fired;
use crate::raft::heartbeat::RoundFor;
use crate::raft::state::{FollowerRead, Leader, LeaderRead, Lease, Reader, Role};
use crate::raft::{Config, Message, Note, Out, Raft, Timer};
use crate::types::{ClientId, LogIndex, NodeId, NodeSet, Span, Spread};

impl Config {
    /// The length of a lease on the leader's clock. Followers withhold their votes for the minimum election timeout. So
    /// the lease is shorter than that, even if the leader's clock is as slow and a follower's clock as fast as allowed.
    fn lease(&self) -> Span {
        let drift = if self.has_bug(RaftBug::LeaseWithoutDriftBound) { 0 } else { u64::from(self.drift_bound.ppm()) };
        let million = 1_000_000;
        Span(self.election.min.0.saturating_mul(million - drift.min(million)) / (million + drift))
    }
}

impl Reader {
    /// The client's request: its client and number.
    fn origin(&self) -> Option<(ClientId, u64)> {
        match self {
            Reader::Client(request) => request.origin,
            Reader::Follower(_, origin) => Some(*origin),
        }
    }
}

impl LeaderRead {
    /// The request, if a client of this node waits for the answer.
    pub(super) fn into_client_request(self) -> Option<Arc<Request>> {
        if let Reader::Client(request) = self.reader { Some(request) } else { None }
    }
}

impl Raft {
    /// Handles a `get` that needs no entry in the log.
    pub(super) fn handle_read(
        &mut self,
        config: &Config,
        request: &Arc<Request>,
        forwarded_by: Option<NodeId>,
        out: Out<'_>,
    ) {
        let read = request.read.unwrap_or(config.reads);
        let leader = self.leader();
        match read {
            Read::Log | Read::Index | Read::Lease if config.has_bug(RaftBug::LocalRead) && self.is_leader() => {
                self.answer_read(request, if read == Read::Log { Read::Index } else { read }, out);
            }
            Read::Local => self.answer_read(request, read, out),
            Read::Follower if !self.is_leader() => match (leader, request.origin) {
                (Some(leader), Some(origin)) => self.request_read_index(leader, request, origin, out),
                _ => self.redirect(request, None, out),
            },
            _ if !self.is_leader() => self.forward_or_redirect(config, request, forwarded_by, out),
            Read::Lease
                if self.knows_committed(config) && self.as_leader().is_some_and(|leader| leader.has_lease()) =>
            {
                self.answer_read(request, read, out);
            }
            _ => self.queue_read(config, Reader::Client(request.clone()), out),
        }
    }

    /// Whether this leader knows all committed entries.
    fn knows_committed(&self, config: &Config) -> bool {
        self.has_committed_in_term() || config.has_bug(RaftBug::ReadIndexBeforeOwnTermCommit)
    }

    /// Adds a read to the next round.
    fn queue_read(&mut self, config: &Config, reader: Reader, out: Out<'_>) {
        let index = self.commit;
        let knows_committed = self.knows_committed(config);
        let Some(leader) = self.as_leader() else { return };
        if let (Reader::Client(request), false) = (&reader, knows_committed) {
            out.note(Note::ReadDelayed { request: request.clone() });
        }
        // A retry replaces the first attempt.
        let origin = reader.origin();
        leader.reads.retain(|read| origin.is_none() || read.reader.origin() != origin);
        leader.reads.push_back(LeaderRead { reader, round: None, index });
        self.start_read_round(config, out);
    }

    /// Starts a round for all waiting reads, unless one is already in progress. A leader that has not committed an
    /// entry of its own term must do that first: only then does it know all committed entries (§6.4, step 1).
    pub(super) fn start_read_round(&mut self, config: &Config, out: Out<'_>) {
        let knows_committed = self.knows_committed(config);
        let commit = self.commit;
        let me = self.id;
        let has_reads = self.as_leader().is_some_and(|leader| !leader.reads.is_empty());
        if !knows_committed && has_reads && self.log.last_term() < self.term {
            // There is no entry of this term to commit, so the leader appends one.
            let batch = self.append_noop(out);
            return self.replicate_to_all(config, &batch, out);
        }
        let Some(leader) = self.as_leader() else { return };
        let confirmed = leader.confirmed_round;
        let next = leader.round + 1;
        let in_progress = leader.reads.iter().any(|read| read.round.is_some_and(|round| round > confirmed));
        if !knows_committed || in_progress || leader.reads.is_empty() {
            return;
        }
        for read in &mut leader.reads {
            if config.has_bug(RaftBug::ReadIndexAcksKeyedByCaller)
                && let Some((client, _)) = read.reader.origin()
            {
                leader.acks_by_client.begin_round(next, client);
            }
            read.round = Some(next);
            read.index = commit;
        }
        let reads = leader.reads.len() as u64;
        out.note(Note::ReadRoundStarted { round: next, reads });
        self.start_round(config, RoundFor::Reads, out);
        // The only voter of a cluster is a majority by itself.
        self.record_answer(config, me, 0, out);
    }

    /// Whether a read waits at this leader that the answers to `round` would confirm.
    pub(super) fn confirms_read(&self, round: u64, origin: (ClientId, u64)) -> bool {
        let waits =
            |read: &LeaderRead| read.reader.origin() == Some(origin) && read.round.is_some_and(|own| own <= round);
        matches!(&self.role, Role::Leader(leader) if leader.reads.iter().any(waits))
    }

    /// Answers the reads whose round is confirmed.
    pub(super) fn answer_confirmed_reads(&mut self, config: &Config, out: Out<'_>) {
        let term = self.term;
        let Some(leader) = self.as_leader() else { return };
        let confirmed = leader.confirmed_round;
        let ready = leader.reads.iter().take_while(|read| read.round.is_some_and(|round| round <= confirmed)).count();
        for read in leader.reads.drain(..ready).collect::<Vec<_>>() {
            if config.has_bug(RaftBug::ReadIndexAcksKeyedByCaller)
                && let (Some(leader), Some((client, _))) = (self.as_leader(), read.reader.origin())
            {
                leader.acks_by_client.clear(client);
            }
            match read.reader {
                Reader::Client(request) => self.answer_read(&request, Read::Index, out),
                Reader::Follower(to, request) => {
                    let message = Message::ReadIndexReply { term, request, index: read.index };
                    self.send_as_leader(config, to, message, out);
                }
            }
        }
        self.start_read_round(config, out);
    }

    /// Injected bug: counts any answer of a follower for the current read of each client whose earlier read started the
    /// answered round.
    pub(super) fn count_acks_by_client(&mut self, config: &Config, from: NodeId, round: u64, out: Out<'_>) {
        let members = *self.members();
        let me = self.id;
        let Some(leader) = self.as_leader() else { return };
        leader.acks_by_client.record_ack(from, round);
        for read in leader.reads.iter_mut().filter(|read| read.round.is_some()) {
            let origin = read.reader.origin();
            let acks = origin.map_or(NodeSet::EMPTY, |(client, _)| leader.acks_by_client.acks(client));
            if members.vote_result(acks.with(me), NodeSet::EMPTY) == VoteResult::Won {
                read.round = Some(leader.confirmed_round);
            }
        }
        self.answer_confirmed_reads(config, out);
    }

    /// Answers a read from this node's state machine.
    fn answer_read(&self, request: &Arc<Request>, how: Read, out: Out<'_>) {
        fired!(out, Read);
        let Some(key) = request.command.key() else { return };
        let outcome = self.state_machine.store.get(key);
        out.note(Note::ReadAnswered { request: request.clone(), how, index: self.applied, outcome: outcome.clone() });
        out.reply_after(request, Answer::Done(outcome), After::Write(0));
    }
}

/// Follower reads.
impl Raft {
    /// Asks the leader for the read index of a client's request.
    fn request_read_index(&mut self, leader: NodeId, request: &Arc<Request>, origin: (ClientId, u64), out: Out<'_>) {
        // A client waits for one request at a time, so it has given up the earlier one.
        self.follower_reads.retain(|read| read.request.origin.is_none_or(|(client, _)| client != origin.0));
        self.follower_reads.push(FollowerRead { request: request.clone(), index: None });
        out.note(Note::ReadIndexRequested { leader, request: request.clone() });
        out.send_after(leader, Message::ReadIndex { term: self.term, request: origin }, After::Write(0));
    }

    /// Asks a new leader for the read indexes that the previous one has not sent.
    pub(super) fn resend_read_index_requests(&mut self, out: Out<'_>) {
        let Some(leader) = self.leader() else { return };
        for read in self.follower_reads.iter().filter(|read| read.index.is_none()) {
            let Some(request) = read.request.origin else { continue };
            out.send_after(leader, Message::ReadIndex { term: self.term, request }, After::Write(0));
        }
    }

    /// A follower asks for a read index. Only a leader answers, once a majority has confirmed that it leads.
    pub(super) fn handle_read_index(&mut self, config: &Config, from: NodeId, request: (ClientId, u64), out: Out<'_>) {
        if self.is_leader() {
            self.queue_read(config, Reader::Follower(from, request), out);
        }
    }

    /// The leader has sent the read index of a request.
    pub(super) fn handle_read_index_reply(&mut self, request: (ClientId, u64), index: LogIndex, out: Out<'_>) {
        if let Some(read) = self.follower_reads.iter_mut().find(|read| read.request.origin == Some(request)) {
            read.index = Some(index);
            self.answer_follower_reads(out);
        }
    }

    /// Answers the reads whose read index this node has applied.
    pub(super) fn answer_follower_reads(&mut self, out: Out<'_>) {
        if self.follower_reads.is_empty() {
            return;
        }
        let applied = self.applied;
        let is_ready = |read: &FollowerRead| read.index.is_some_and(|index| index <= applied);
        let (ready, rest) = std::mem::take(&mut self.follower_reads).into_iter().partition(is_ready);
        self.follower_reads = rest;
        ready.iter().for_each(|read| self.answer_read(&read.request, Read::Follower, out));
    }
}

/// Leader leases.
impl Raft {
    /// Starts the time of a new lease. It is held once a majority has answered the current round. While one lease is
    /// held, the other one is requested, so that a leader with a majority always has one.
    pub(super) fn request_lease(&mut self, config: &Config, out: Out<'_>) {
        let Some(Leader { leases, round, sent_timeout_now, .. }) = self.as_leader() else { return };
        if config.reads != Read::Lease || !config.withhold_votes || *sent_timeout_now {
            return;
        }
        let slot = match leases {
            [Lease::None, _] => 0,
            [_, Lease::None] => 1,
            // Replace the older one.
            [Lease::Held(one), Lease::Held(other)] => usize::from(one > other),
            _ => return,
        };
        leases[slot] = Lease::Requested(*round);
        out.arm([Timer::LeaseA, Timer::LeaseB][slot], Spread::exactly(config.lease()));
    }

    /// The time of a lease is over.
    pub(super) fn end_lease(&mut self, slot: usize, out: Out<'_>) {
        let Some(leader) = self.as_leader() else { return };
        let had_lease = leader.has_lease();
        leader.leases[slot] = Lease::None;
        if had_lease && !leader.has_lease() {
            out.note(Note::LeaseExpired);
        }
    }

    /// Whether a leader's lease may rely on this node: then it must not start an election or vote for another node.
    pub(super) fn is_bound_by_lease(&self, config: &Config) -> bool {
        config.reads == Read::Lease && config.withhold_votes && self.heard_leader_recently
    }
}

impl Leader {
    /// A majority has answered the rounds up to `confirmed_round`: the leases of these rounds are now held.
    pub(super) fn grant_leases(&mut self) {
        for lease in &mut self.leases {
            if let Lease::Requested(round) = *lease
                && round <= self.confirmed_round
            {
                *lease = Lease::Held(round);
            }
        }
    }

    /// Whether a majority currently votes for no other node.
    pub(super) fn has_lease(&self) -> bool {
        !self.sent_timeout_now && self.leases.iter().any(|lease| matches!(lease, Lease::Held(_)))
    }
}
