//! Linearizable reads without log entries (paper, §8; dissertation, §6.4).
//!
//! A leader must not answer from its own state at once: a newer leader may have committed more without its knowledge.
//! Each kind of [`Read`] has its own way to rule that out:
//!
//! - **Index** (dissertation, §6.4, ReadIndex): the leader notes its commit index and starts a round. Once a majority
//!   has answered, it was still the leader when the read arrived, so that commit index is recent enough. Reads that
//!   arrive during a round share the next one.
//! - **Lease** (dissertation, §6.4.1): followers withhold their votes for a while after they hear from the leader. So
//!   if a majority has answered recently, no other node can have been elected, and the leader answers at once. This is
//!   safe only as long as clocks drift less than the bound.
//! - **Follower**: the follower asks the leader for the read index, applies its log up to there and answers itself.
//! - **Local**: any node answers at once. The result may be stale.
//!
//! A lease starts when the leader asks for it, not when the answers arrive, and it ends early by the bound on the
//! drift, so it is over before any follower's promise is.
//!
//! [`Read::Log`] appends an entry like any other command; see `requests`.

use std::sync::Arc;

use crate::kv::{Read, Request};
use crate::protocol::{Answer, Breach};
use crate::raft::bugs::RaftBug;
use crate::raft::fired::fired;
use crate::raft::heartbeat::RoundFor;
use crate::raft::state::{FollowerRead, Leader, LeaderRead, Lease, Reader, Role};
use crate::raft::timer::LEASE_TIMERS;
use crate::raft::{Config, Message, NO_WAIT, Note, Out, Raft};
use crate::types::{ClientId, LogIndex, NodeId, NodeSet, Span, Spread};

impl Config {
    /// The length of a lease on the leader's clock: `minimum election timeout * (1 - drift) / (1 + drift)`.
    ///
    /// Followers withhold their votes for the minimum election timeout. The lease must end before that, even if the
    /// leader's clock is as slow and a follower's clock as fast as the drift bound allows.
    fn lease_duration(&self) -> Span {
        /// The rate of a clock without drift, in parts per million.
        const EXACT_RATE: u64 = 1_000_000;
        let drift = if self.has_bug(RaftBug::LeaseWithoutDriftBound) { 0 } else { u64::from(self.drift_bound.ppm()) };
        let slowest_rate = EXACT_RATE.saturating_sub(drift);
        let fastest_rate = EXACT_RATE + drift;
        Span(self.election.min.0.saturating_mul(slowest_rate) / fastest_rate)
    }
}

impl Reader {
    /// The client that wants the read, and the number of its request.
    pub(super) fn origin(&self) -> Option<(ClientId, u64)> {
        match self {
            Reader::Client(request) => request.origin,
            Reader::Follower(_, origin) => Some(*origin),
        }
    }
}

impl LeaderRead {
    /// Whether a majority for `round` confirms this read: its own round has started, and no later than `round`.
    fn is_confirmed_by(&self, round: u64) -> bool {
        self.round.is_some_and(|own| own <= round)
    }

    /// The request, if a client of this node waits for the answer.
    pub(super) fn into_client_request(self) -> Option<Arc<Request>> {
        if let Reader::Client(request) = self.reader { Some(request) } else { None }
    }
}

impl Raft {
    /// Handles a `get` that needs no entry in the log, in the way that the request or else the configuration asks for.
    pub(super) fn handle_read(
        &mut self,
        config: &Config,
        request: &Arc<Request>,
        forwarded_by: Option<NodeId>,
        out: Out<'_>,
    ) {
        let how = request.read.unwrap_or(config.reads);
        if how == Read::Local {
            return self.answer_read(request, how, out);
        }

        // Any other read needs the leader: for the whole request, or with `Read::Follower` only for the read index.
        let Role::Leader(leader) = &self.role else {
            if how != Read::Follower {
                return self.forward_or_redirect(config, request, forwarded_by, out);
            }
            return match (self.leader(), request.origin) {
                (Some(leader), Some(origin)) => self.request_read_index(leader, request, origin, out),
                _ => self.redirect(request, None, out),
            };
        };

        if config.has_bug(RaftBug::LocalRead) && how != Read::Follower {
            let reported_as = if how == Read::Log { Read::Index } else { how };
            if how != Read::Lease || !leader.has_lease() {
                out.breach(Breach::new("bug-local-read"));
                out.remark(|| self.remark_on_unconfirmed_read(request, reported_as));
            }
            return self.answer_read(request, reported_as, out);
        }
        // A lease rules out a newer leader, but a new leader may still not know what its predecessors have committed.
        let may_use_lease = how == Read::Lease && self.knows_all_committed(config) && leader.has_lease();
        if may_use_lease {
            self.report_early_read(config, out);
            self.answer_read(request, how, out);
        } else {
            self.queue_read(config, Reader::Client(request.clone()), out);
        }
    }

    /// Whether this leader's `commitIndex` covers everything that earlier leaders have committed. Its log has those
    /// entries, but it learns which they are only by committing one of its own term (§8). A read before that could miss
    /// a completed write.
    fn knows_all_committed(&self, config: &Config) -> bool {
        self.has_committed_in_term() || config.has_bug(RaftBug::ReadIndexBeforeOwnTermCommit)
    }

    /// Adds a read to the next round. A round that is in progress began before the read arrived, and so cannot show
    /// that this node still led at that time.
    fn queue_read(&mut self, config: &Config, reader: Reader, out: Out<'_>) {
        let index = self.commit;
        let must_commit_first = !self.knows_all_committed(config);
        let Some(leader) = self.as_leader() else { return };
        if must_commit_first && let Reader::Client(request) = &reader {
            out.note(Note::ReadDelayed { request: request.clone() });
        }
        // A retry replaces the first attempt.
        if let Some(origin) = reader.origin() {
            leader.reads.retain(|read| read.reader.origin() != Some(origin));
        }
        leader.reads.push_back(LeaderRead { reader, round: None, index });
        self.start_read_round(config, out);
    }

    /// Starts a round for all waiting reads if it can (dissertation, §6.4). It is called again after each commit and
    /// each confirmed round, the two things that it may have to wait for.
    pub(super) fn start_read_round(&mut self, config: &Config, out: Out<'_>) {
        let has_reads = self.as_leader().is_some_and(|leader| !leader.reads.is_empty());
        if !has_reads {
            return;
        }

        // Step 1: commit an entry of this term. Without `noop` there may be none, and the reads would wait for a write.
        if !self.knows_all_committed(config) {
            let has_own_entry = self.log.last_term() >= self.term;
            if !has_own_entry {
                let batch = self.append_noop(out);
                self.replicate_to_all(config, &batch, out);
            }
            return;
        }

        // One round at a time, so that all reads that arrive in the meantime share the next one.
        let Role::Leader(leader) = &mut self.role else { return };
        let awaits_answers = |read: &LeaderRead| read.round.is_some_and(|round| round > leader.confirmed_round);
        if leader.reads.iter().any(awaits_answers) {
            return;
        }

        // Step 2: save the commit index as the read index.
        let next_round = leader.round + 1;
        for read in &mut leader.reads {
            read.round = Some(next_round);
            read.index = self.commit;
            if config.has_bug(RaftBug::ReadIndexAcksKeyedByCaller)
                && let Some((client, _)) = read.reader.origin()
            {
                leader.acks_by_client.begin_round(next_round, client);
            }
        }

        // Step 3: ask a majority whether this node still leads. `answer_confirmed_reads` continues from there.
        out.note(Note::ReadRoundStarted { round: next_round, reads: leader.reads.len() as u64 });
        self.report_early_read(config, out);
        self.start_round(config, RoundFor::Reads, out);
        self.record_own_answer(config, out);
    }

    /// Whether the read with this client and number waits at this leader, and the answers to `round` would confirm it.
    pub(super) fn confirms_read(&self, round: u64, origin: (ClientId, u64)) -> bool {
        let Role::Leader(leader) = &self.role else { return false };
        leader.reads.iter().any(|read| read.reader.origin() == Some(origin) && read.is_confirmed_by(round))
    }

    /// Answers the reads whose round a majority has confirmed, and starts a round for those that have arrived since.
    pub(super) fn answer_confirmed_reads(&mut self, config: &Config, out: Out<'_>) {
        let Some(leader) = self.as_leader() else { return };
        // Reads are queued in order of arrival, so the confirmed ones are at the front.
        let count = leader.reads.iter().take_while(|read| read.is_confirmed_by(leader.confirmed_round)).count();
        let confirmed_reads: Vec<LeaderRead> = leader.reads.drain(..count).collect();
        if config.has_bug(RaftBug::ReadIndexAcksKeyedByCaller) {
            for (client, _) in confirmed_reads.iter().filter_map(|read| read.reader.origin()) {
                leader.acks_by_client.clear(client);
            }
        }

        for read in confirmed_reads {
            match read.reader {
                // A node applies entries as soon as they are committed, so the leader has reached the read index.
                Reader::Client(request) => self.answer_read(&request, Read::Index, out),
                Reader::Follower(follower, request) => {
                    let reply = Message::ReadIndexReply { term: self.term, request, index: read.index };
                    self.send_as_leader(config, follower, reply, out);
                }
            }
        }
        self.start_read_round(config, out);
    }

    /// Answers a read from this node's state machine.
    fn answer_read(&self, request: &Arc<Request>, how: Read, out: Out<'_>) {
        fired!(out, Read);
        let Some(key) = request.command.key() else { return };
        let outcome = self.state_machine.store.get(key);
        out.note(Note::ReadAnswered { request: request.clone(), how, index: self.applied, outcome: outcome.clone() });
        out.reply_after(request, Answer::Done(outcome), NO_WAIT);
    }
}

/// Follower reads.
impl Raft {
    /// Asks the leader for the read index of a client's request.
    fn request_read_index(&mut self, leader: NodeId, request: &Arc<Request>, origin: (ClientId, u64), out: Out<'_>) {
        // A client waits for one request at a time, so it has given up the earlier one.
        let (client, _) = origin;
        self.follower_reads.retain(|read| read.request.origin.is_none_or(|(other, _)| other != client));
        self.follower_reads.push(FollowerRead { request: request.clone(), index: None });
        out.note(Note::ReadIndexRequested { leader, request: request.clone() });
        out.send_after(leader, Message::ReadIndex { term: self.term, request: origin }, NO_WAIT);
    }

    /// Asks a new leader for the read indexes that the previous one has not sent.
    pub(super) fn resend_read_index_requests(&mut self, out: Out<'_>) {
        let Some(leader) = self.leader() else { return };
        for read in self.follower_reads.iter().filter(|read| read.index.is_none()) {
            let Some(request) = read.request.origin else { continue };
            out.send_after(leader, Message::ReadIndex { term: self.term, request }, NO_WAIT);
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
        let (ready, waiting) = std::mem::take(&mut self.follower_reads).into_iter().partition(is_ready);
        self.follower_reads = waiting;
        for read in ready {
            self.answer_read(&read.request, Read::Follower, out);
        }
    }
}

/// Leader leases.
impl Raft {
    /// Starts the clock of a new lease, which is held once a majority has answered the current round. There are two
    /// slots so that the leader can request the next lease while it still holds the last one.
    pub(super) fn request_lease(&mut self, config: &Config, out: Out<'_>) {
        let Some(leader) = self.as_leader() else { return };
        // A lease rests on followers that withhold their votes, and they do not withhold them from a chosen successor.
        let can_rely_on_followers = config.withhold_votes && !leader.sent_timeout_now;
        if config.reads != Read::Lease || !can_rely_on_followers {
            return;
        }
        let slot = match leader.leases {
            [Lease::None, _] => 0,
            [_, Lease::None] => 1,
            // Both are held: replace the one of the earlier round, which ends first.
            [Lease::Held(first), Lease::Held(second)] if first <= second => 0,
            [Lease::Held(_), Lease::Held(_)] => 1,
            // A request is still waiting for its majority.
            _ => return,
        };
        leader.leases[slot] = Lease::Requested(leader.round);
        out.arm(LEASE_TIMERS[slot], Spread::exactly(config.lease_duration()));
        if config.has_bug(RaftBug::LeaseWithoutDriftBound) && config.drift_bound.ppm() > 0 {
            out.breach(Breach::new("bug-long-lease"));
        }
    }

    /// The time of the lease in this slot of [`Leader::leases`] is over.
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

/// The injected bug `read_index_acks_keyed_by_caller`. None of this runs in a correct node.
impl Raft {
    /// Counts an answer to `round` for the clients whose reads started that round, and answers each client's *current*
    /// read once it has a majority. So a late answer for an earlier read confirms a later one.
    pub(super) fn count_acks_by_client(&mut self, config: &Config, from: NodeId, round: u64, out: Out<'_>) {
        let members = *self.members();
        let me = self.id;
        let Some(leader) = self.as_leader() else { return };
        leader.acks_by_client.record_ack(from, round);
        self.report_late_read_ack(from, round, out);
        let Some(leader) = self.as_leader() else { return };
        for read in leader.reads.iter_mut().filter(|read| read.round.is_some()) {
            let acks = match read.reader.origin() {
                Some((client, _)) => leader.acks_by_client.acks(client),
                None => NodeSet::EMPTY,
            };
            if members.is_majority(acks.with(me)) {
                // This makes the read look confirmed to `answer_confirmed_reads`.
                read.round = Some(leader.confirmed_round);
            }
        }
        self.answer_confirmed_reads(config, out);
    }
}
