//! Heartbeats and rounds (paper, §5.2), and how a leader notices that it no longer leads (dissertation, §6.2).
//!
//! Each heartbeat starts a new *round*, and each answer says which round it belongs to. Once a majority has answered a
//! round, this node was still the leader when the round began. Reads rely on that (see `reads`).

use std::sync::Arc;

use crate::quorum::VoteResult;
use crate::raft::bugs::RaftBug;
use crate::raft::config::IGNORE_OLD_REFUSALS;
use crate::raft::fired::fired;
use crate::raft::progress::Progress;
use crate::raft::state::{Leader, Role};
use crate::raft::{AppendEntries, Config, Message, Note, Out, Raft, Timer};
use crate::types::{LogIndex, NodeId, NodeSet, Spread};

/// The round that an answer confirms, or zero. A node refuses a message of an earlier term with its own term, but with
/// the round of that message, and rounds begin anew in each term. So an answer that looks like such a refusal proves
/// nothing to a node that leads again.
pub(super) fn confirmed_round(config: &Config, round: u64, may_be_old: bool) -> u64 {
    let is_on = config.follows(IGNORE_OLD_REFUSALS) && !config.has_bug(RaftBug::LateRefusalConfirmsRead);
    if may_be_old && is_on { 0 } else { round }
}

/// Why a leader starts a round.
#[derive(PartialEq)]
pub(super) enum RoundFor {
    /// Such a round also sends unanswered messages again.
    Heartbeat,
    Reads,
}

impl Raft {
    /// A new leader sends heartbeats at once, so that no other node starts an election (§5.2). With `noop`, it first
    /// appends an entry of its own term, which commits the entries of earlier terms (§8).
    pub(super) fn start_leading(&mut self, config: &Config, out: Out<'_>) {
        let next = self.log.last_index().next();
        if config.noop {
            fired!(out, Noop);
            self.append_noop(out);
        }
        self.start_telling_untold(config, next);
        self.start_quorum_timer(config, out);
        fired!(out, Heartbeat, self.replication_targets().collect::<NodeSet>(), true);
        self.start_round(config, RoundFor::Heartbeat, out);
        out.arm(Timer::Heartbeat, Spread::exactly(config.heartbeat));
        // The only voter of a cluster is a majority by itself.
        self.record_answer(config, self.id, 0, out);
    }

    /// Sends heartbeats, and sends entries again that may have been lost.
    pub(super) fn heartbeat(&mut self, config: &Config, out: Out<'_>) {
        let Some(leader) = self.as_leader() else { return };
        leader.clock.0 = leader.clock.0.saturating_add(config.heartbeat.0);
        let round = leader.round;
        leader.removed.retain(|removed| removed.until_round > round);
        fired!(out, Heartbeat, self.replication_targets().collect::<NodeSet>(), false);
        out.arm(Timer::Heartbeat, Spread::exactly(config.heartbeat));
        self.start_round(config, RoundFor::Heartbeat, out);
        self.record_answer(config, self.id, 0, out);
    }

    /// Starts a round: sends a message to every node, which confirms with its answer that this node still leads.
    pub(super) fn start_round(&mut self, config: &Config, purpose: RoundFor, out: Out<'_>) {
        let is_heartbeat = purpose == RoundFor::Heartbeat;
        let Some(leader) = self.as_leader() else { return };
        leader.round += 1;
        if is_heartbeat {
            leader.heartbeat_round = leader.round;
        }
        self.request_lease(config, out);
        for peer in self.replication_targets() {
            self.contact(config, peer, is_heartbeat, out);
        }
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
        let Some(leader) = self.as_leader() else { return };
        if let Some(matched) = leader.progress.get(to.index()).map(|peer| peer.matched) {
            self.send_empty_append(config, to, matched, out);
        }
    }

    /// Sends an AppendEntries without entries. The answer says whether the follower's log matches up to `prev_index`.
    pub(super) fn send_empty_append(&mut self, config: &Config, to: NodeId, prev_index: LogIndex, out: Out<'_>) {
        let Role::Leader(leader) = &self.role else { return };
        // The follower may commit only what it is known to have.
        let commit =
            if config.has_bug(RaftBug::CommitWithoutMinimum) { self.commit } else { self.commit.min(prev_index) };
        // If that entry is already compacted, start before the first entry: that matches every log.
        let (prev_index, prev_term) = self.log.term_at(prev_index).map(|term| (prev_index, term)).unwrap_or_default();
        let term = self.term;
        let round = leader.round;
        let append = AppendEntries { term, prev_index, prev_term, entries: Arc::new([]), commit, round };
        self.send_as_leader(config, to, Message::AppendEntries(append), out);
    }

    /// A node has answered a message of `round`. The leader itself has always answered the latest round.
    pub(super) fn record_answer(&mut self, config: &Config, from: NodeId, round: u64, out: Out<'_>) {
        if config.has_bug(RaftBug::ReadIndexAcksKeyedByCaller) {
            self.count_acks_by_client(config, from, round, out);
        }
        self.extend_telling(config, from);
        let members = *self.members();
        let me = self.id;
        let Some(leader) = self.as_leader() else { return };
        let latest = leader.round;
        if let Some(peer) = leader.progress.get_mut(from.index()) {
            peer.heard = true;
            if from != me && round <= peer.round {
                return;
            }
            peer.round = round.min(latest);
        }
        let peers = &leader.progress;
        let answered = |id: NodeId| if id == me { latest } else { peers.get(id.index()).map_or(0, |peer| peer.round) };
        let confirmed = config.reached_by_majority(&members, answered);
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

    /// A leader that has not heard from a majority for an election timeout steps down, so that clients look for another
    /// one (dissertation, §6.2).
    pub(super) fn check_quorum(&mut self, config: &Config, out: Out<'_>) {
        let members = *self.members();
        let me = self.id;
        let Some(leader) = self.as_leader() else { return };
        let was_heard = |id: &NodeId| *id == me || leader.progress.get(id.index()).is_some_and(|peer| peer.heard);
        let heard: NodeSet = members.all().with(me).iter().filter(was_heard).collect();
        leader.progress.iter_mut().for_each(|peer| peer.heard = false);
        if config.vote_result(&members, (heard, NodeSet::EMPTY), NodeSet::EMPTY) == VoteResult::Won {
            return self.start_quorum_timer(config, out);
        }
        fired!(out, CheckQuorum);
        out.note(Note::QuorumLost { heard: heard.and(members.electorate()) });
        self.become_follower(config, self.term, None, out);
    }

    /// Whether this leader has committed an entry of its own term. Only then does it know all committed entries (§8).
    pub(super) fn has_committed_in_term(&self) -> bool {
        self.log.term_at(self.commit) == Some(self.term)
    }
}

impl Leader {
    /// All uncommitted entries, in bytes.
    pub(super) fn uncommitted_bytes(&self) -> u64 {
        self.uncommitted_own.saturating_add(self.uncommitted_earlier)
    }

    /// Assumes nothing about a node's log, and first tries the entry at `next`.
    pub(super) fn reset_progress(&mut self, id: NodeId, next: LogIndex) {
        while self.progress.len() <= id.index() {
            self.progress.push(Progress::new(next));
        }
        self.progress[id.index()] = Progress::new(next);
    }

    /// `matchIndex`: the last entry that is known to be on the node's disk.
    pub(super) fn matched(&self, id: NodeId) -> LogIndex {
        self.progress.get(id.index()).map_or(LogIndex::ZERO, |peer| peer.matched)
    }
}
