//! Heartbeats and rounds (paper, §5.2), and how a leader notices that it no longer leads (dissertation, §6.2).
//!
//! Each heartbeat starts a new *round*, and each answer says which round it belongs to. Once a majority has answered a
//! round, this node was still the leader when the round began. Reads rely on that (see `reads`).

use std::sync::Arc;

use crate::raft::bugs::RaftBug;
use crate::raft::config::{IGNORE_OLD_REFUSALS, PATIENT_PROBES};
use crate::raft::fired::fired;
use crate::raft::state::Role;
use crate::raft::{AppendEntries, Config, Message, Note, Out, Raft, Timer};
use crate::types::{LogIndex, NodeId, NodeSet, Spread, Term};

/// Rounds count from 1, so an answer to this one confirms nothing.
const NO_ROUND: u64 = 0;
/// With the rule `patient_probes`, how many unanswered rounds for reads a follower gets between two heartbeats.
const UNANSWERED_READ_ROUNDS: u64 = 8;

/// The round that an answer to a message of `round` confirms.
///
/// A node rejects a message of an earlier term with its own term, but with the round of that message, and rounds begin
/// anew in each term. If the sender leads again by then, it would take that for the answer to a current round, and
/// might serve a stale read. So an answer that `may_reject_old_term` confirms nothing.
pub(super) fn confirmed_round(config: &Config, round: u64, may_reject_old_term: bool) -> u64 {
    let is_rule_on = config.follows(IGNORE_OLD_REFUSALS) && !config.has_bug(RaftBug::LateRefusalConfirmsRead);
    if may_reject_old_term && is_rule_on { NO_ROUND } else { round }
}

/// Why a leader starts a round.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum RoundFor {
    /// A heartbeat is due. Such a round also repeats unanswered parts of snapshots.
    Heartbeat,
    /// Reads wait for a majority to confirm that this node still leads.
    Reads,
}

impl Raft {
    /// A new leader sends heartbeats at once, so that no other node starts an election (§5.2). With `noop`, it first
    /// appends an entry of its own term, which commits the entries of earlier terms (§8).
    pub(super) fn start_leading(&mut self, config: &Config, out: Out<'_>) {
        let first_own_entry = self.log.last_index().next();
        if config.noop {
            fired!(out, Noop);
            self.append_noop(out);
        }
        for _ in 0..config.bugs.extra_noops {
            self.append_noop(out);
        }
        self.notify_remembered_non_members(config, first_own_entry);
        self.start_quorum_timer(config, out);
        let is_first_heartbeat = true;
        fired!(out, Heartbeat, self.replication_targets().collect::<NodeSet>(), is_first_heartbeat);
        self.start_round(config, RoundFor::Heartbeat, out);
        out.arm(Timer::Heartbeat, Spread::exactly(config.heartbeat));
        self.record_own_answer(config, out);
    }

    /// Handles the heartbeat timer. The new round keeps followers from starting elections (§5.2), and its answers show
    /// which entries were lost.
    pub(super) fn heartbeat(&mut self, config: &Config, out: Out<'_>) {
        let Some(leader) = self.as_leader() else { return };
        // A node cannot read a clock, so the leader measures the time for client sessions by counting its heartbeats.
        leader.clock.0 = leader.clock.0.saturating_add(config.heartbeat.0);
        leader.give_up_on_silent_removed_nodes();
        let is_first_heartbeat = false;
        fired!(out, Heartbeat, self.replication_targets().collect::<NodeSet>(), is_first_heartbeat);
        out.arm(Timer::Heartbeat, Spread::exactly(config.heartbeat));
        self.start_round(config, RoundFor::Heartbeat, out);
        self.record_own_answer(config, out);
    }

    /// Starts a round: sends a message to each node, which confirms with its answer that this node still leads.
    pub(super) fn start_round(&mut self, config: &Config, purpose: RoundFor, out: Out<'_>) {
        let Some(leader) = self.as_leader() else { return };
        leader.round += 1;
        if purpose == RoundFor::Heartbeat {
            leader.heartbeat_round = leader.round;
        }
        self.request_lease(config, out);
        for peer in self.replication_targets() {
            if !self.lags_behind_reads(config, peer) {
                self.send_round_message(config, peer, purpose, out);
            }
        }
    }

    /// Whether a follower should be left out until it answers or the next heartbeat is due. The fastest majority sets
    /// the pace of rounds for reads, and their messages alone could fill a slower link.
    fn lags_behind_reads(&self, config: &Config, id: NodeId) -> bool {
        let Role::Leader(leader) = &self.role else { return false };
        let Some(peer) = leader.progress.get(id.index()) else { return false };
        let unanswered = leader.round - peer.round.max(leader.heartbeat_round);
        config.follows(PATIENT_PROBES) && unanswered > UNANSWERED_READ_ROUNDS
    }

    /// The nodes that receive the log: all other members, and removed nodes that may not know yet that they were
    /// removed.
    pub(super) fn replication_targets(&self) -> impl Iterator<Item = NodeId> + use<> {
        let removed = match &self.role {
            Role::Leader(leader) => leader.removed_nodes(),
            _ => NodeSet::EMPTY,
        };
        self.members().all().or(removed).without(self.id).iter()
    }

    /// Sends a heartbeat: an AppendEntries without entries. It starts after the last entry that the follower is known
    /// to have, so the follower always accepts it.
    pub(super) fn send_heartbeat(&mut self, config: &Config, to: NodeId, out: Out<'_>) {
        let Some(peer) = self.progress_mut(to) else { return };
        let matched = peer.matched;
        self.send_empty_append(config, to, matched, out);
    }

    /// Sends an AppendEntries without entries. The answer says whether the follower's log matches up to `index`.
    pub(super) fn send_empty_append(&mut self, config: &Config, to: NodeId, index: LogIndex, out: Out<'_>) {
        let Role::Leader(leader) = &self.role else { return };
        // Beyond `index` the follower's log may differ from this one, so it must not commit there.
        let mut commit = self.commit.min(index);
        if config.has_bug(RaftBug::CommitWithoutMinimum) {
            commit = self.commit;
        }
        let (prev_index, prev_term) = match self.log.term_at(index) {
            Some(term) => (index, term),
            // That entry is compacted. Start before the first entry instead, where all logs match.
            None => (LogIndex::ZERO, Term::default()),
        };
        let entries = Arc::new([]);
        let append = AppendEntries { term: self.term, prev_index, prev_term, entries, commit, round: leader.round };
        self.send_as_leader(config, to, Message::AppendEntries(append), out);
    }

    /// Counts the leader's own answer to a round that it has just started. If it is the only voter, that is a majority
    /// already, and no other answer would come to confirm the round.
    pub(super) fn record_own_answer(&mut self, config: &Config, out: Out<'_>) {
        // `record_answer` always credits the leader itself with the latest round.
        self.record_answer(config, self.id, NO_ROUND, out);
    }

    /// Records that a node has answered a message of `round`. If that completes a majority for a round, the reads and
    /// leases that waited for it are confirmed.
    pub(super) fn record_answer(&mut self, config: &Config, from: NodeId, round: u64, out: Out<'_>) {
        if config.has_bug(RaftBug::ReadIndexAcksKeyedByCaller) {
            self.count_acks_by_client(config, from, round, out);
        }
        self.extend_time_if_removed(config, from);
        let members = *self.members();
        let me = self.id;
        let Some(leader) = self.as_leader() else { return };
        if let Some(peer) = leader.progress.get_mut(from.index()) {
            // Any answer counts for the quorum check, but only one to a later round can confirm something new.
            peer.heard = true;
            let is_known_round = from != me && round <= peer.round;
            if is_known_round {
                return;
            }
            // No answer may confirm a round that has not started yet.
            peer.round = round.min(leader.round);
        }

        let last_answered_round = |id: NodeId| {
            if id == me { leader.round } else { leader.progress.get(id.index()).map_or(NO_ROUND, |peer| peer.round) }
        };
        let confirmed = config.reached_by_majority(&members, last_answered_round);
        if confirmed > leader.confirmed_round {
            leader.confirmed_round = confirmed;
            leader.grant_leases();
            self.answer_confirmed_reads(config, out);
        }
    }

    /// Starts the timer after which a leader checks its quorum.
    pub(super) fn start_quorum_timer(&mut self, config: &Config, out: Out<'_>) {
        if config.check_quorum {
            out.arm(Timer::Quorum, Spread::exactly(config.election.min));
        }
    }

    /// A leader that has not heard from a majority for an election timeout steps down (dissertation, §6.2). Otherwise a
    /// leader that is cut off would keep its clients waiting for requests that it cannot commit.
    pub(super) fn check_quorum(&mut self, config: &Config, out: Out<'_>) {
        let members = *self.members();
        let me = self.id;
        let Some(leader) = self.as_leader() else { return };
        let has_answered = |id: &NodeId| leader.progress.get(id.index()).is_some_and(|peer| peer.heard);
        let heard = members.all().iter().filter(has_answered).collect::<NodeSet>().with(me);
        // The next check needs new answers.
        for peer in &mut leader.progress {
            peer.heard = false;
        }

        if config.is_majority(&members, heard) {
            self.start_quorum_timer(config, out);
        } else {
            fired!(out, CheckQuorum);
            out.note(Note::QuorumLost { heard: heard.and(members.electorate()) });
            self.become_follower(config, self.term, None, out);
        }
    }

    /// Whether this leader has committed an entry of its own term. Only then does it know all committed entries (§8).
    pub(super) fn has_committed_in_term(&self) -> bool {
        self.log.term_at(self.commit) == Some(self.term)
    }
}
