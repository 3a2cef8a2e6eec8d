//! Nodes that leave the cluster (paper, §6; dissertation, §4.2.2 and §4.2.3).
//!
//! A removed node must go on campaigning until it knows that its removal is committed, because until then it may be the
//! only node that can win. If it never learns that, it deposes one leader after another. So leaders send it the log
//! until it knows, although it is no member:
//!
//! - The leader that removes it does so, with a last message if it retires itself.
//! - That leader may be replaced first. So every node remembers who has left the members, and which other nodes have
//!   asked for its vote, and tells them when it next becomes the leader.
//!
//! A node that misses these messages, or forgets the commit in a restart, disrupts leaders until one of them tells it
//! again. With `withhold_votes`, it cannot depose a leader that all members hear from. That option is off by default,
//! since it would also keep scripts from replacing a working leader with a step such as `timeout n2`.
//!
//! Sending the log is safe, since these are ordinary AppendEntries, and the answers count for no majority.
//!
//! They must not count later either. A node may be added again with an empty disk while answers from its old disk are
//! still on their way. So the leader starts a new round when it adds the node, and ignores its answers to earlier ones.

use std::cmp::Reverse;

use crate::raft::bugs::RaftBug;
use crate::raft::config::{IGNORE_OLD_ACKS, IGNORE_REMOVED, TELL_REMOVED};
use crate::raft::membership::MembersSince;
use crate::raft::progress::Progress;
use crate::raft::state::{Leader, RemovedNode, Role};
use crate::raft::{Config, Message, Note, Out, Raft};
use crate::types::{LogIndex, NodeId, NodeSet};

/// How many rounds a leader keeps sending the log to a removed node that does not answer.
const ROUNDS_AFTER_REMOVAL: u64 = 100;

impl Leader {
    /// Sends the log to these nodes until they know that the entry at `index` is committed.
    pub(super) fn start_notifying(&mut self, nodes: NodeSet, index: LogIndex) {
        let until_round = self.round + ROUNDS_AFTER_REMOVAL;
        self.removed.extend(nodes.iter().map(|node| RemovedNode { node, index, until_round }));
    }

    /// Stops sending to the removed nodes that have not answered for [`ROUNDS_AFTER_REMOVAL`], since they may be gone.
    pub(super) fn give_up_on_silent_removed_nodes(&mut self) {
        self.removed.retain(|removed| removed.until_round > self.round);
    }

    /// Invalidates the answers that `node` has already sent. Call it when the node is added, before its progress is
    /// reset: it may have been a member before, and have acknowledged entries on a disk that has been wiped since.
    pub(super) fn ignore_earlier_answers(&mut self, config: &Config, node: NodeId) {
        let is_rule_on = config.follows(IGNORE_OLD_ACKS) && !config.has_bug(RaftBug::LateAckAfterRejoin);
        let may_have_answered = self.progress.get(node.index()).is_some_and(Progress::was_contacted);
        if is_rule_on && may_have_answered {
            // Each answer repeats the round of its request, so a new round separates old answers from new ones.
            self.round += 1;
            self.rejoined.insert(node, self.round);
        }
    }

    /// The removed nodes that still receive the log.
    pub(super) fn removed_nodes(&self) -> NodeSet {
        self.removed.iter().map(|removed| removed.node).collect()
    }
}

impl Raft {
    /// Remembers to notify those of `nodes` that are not members, and forgets the nodes that are members again.
    pub(super) fn remember_non_members(&mut self, nodes: NodeSet) {
        let known = self.non_members_to_notify.or(nodes);
        self.non_members_to_notify = known.minus(self.members().all()).without(self.id);
    }

    /// A new leader starts to send its log to the nodes from [`Raft::remember_non_members`], so that they learn of
    /// their removal and stop campaigning.
    pub(super) fn notify_remembered_non_members(&mut self, config: &Config, first_own_entry: LogIndex) {
        let nodes = std::mem::take(&mut self.non_members_to_notify);
        if !config.follows(TELL_REMOVED) {
            return;
        }
        let last = self.log.last_index();
        let Some(leader) = self.as_leader() else { return };
        for node in nodes.iter() {
            leader.reset_progress(node, first_own_entry);
        }
        // They need the whole log: a node may be a voter by an entry that only the new leader's own entry overwrites.
        leader.start_notifying(nodes, last);
    }

    /// Whether an answer to `round` dates from before this leader added its sender again.
    pub(super) fn is_before_rejoin(&self, from: NodeId, round: u64) -> bool {
        let Role::Leader(leader) = &self.role else { return false };
        leader.rejoined.get(&from).is_some_and(|first_valid_round| round < *first_valid_round)
    }

    /// If `from` is a removed node, postpones the round in which the leader gives up on it. It has just answered, so it
    /// is alive and gets as much time as it needs to catch up.
    pub(super) fn extend_time_if_removed(&mut self, config: &Config, from: NodeId) {
        if !config.follows(TELL_REMOVED) {
            return;
        }
        let Some(leader) = self.as_leader() else { return };
        if let Some(removed) = leader.removed.iter_mut().find(|removed| removed.node == from) {
            removed.until_round = leader.round + ROUNDS_AFTER_REMOVAL;
        }
    }

    /// If `from` is a removed node, stops sending to it once it has the entry that removes it and that entry is
    /// committed. A last heartbeat tells it so.
    pub(super) fn release_removed_node(&mut self, config: &Config, from: NodeId, out: Out<'_>) {
        let Role::Leader(leader) = &mut self.role else { return };
        let Some(position) = leader.removed.iter().position(|removed| removed.node == from) else { return };
        let removal = leader.removed[position].index;
        let mut must_have = removal;
        if config.follows(TELL_REMOVED) {
            // A heartbeat that starts at a compacted entry commits nothing, so the node must be past those.
            must_have = must_have.max(self.log.base().index);
        }
        if removal <= self.commit && leader.matched(from) >= must_have {
            leader.removed.remove(position);
            self.send_heartbeat(config, from, out);
        }
    }

    /// Tells the removed nodes what is committed, so that they do not compete with the successor. The message follows
    /// the entries in flight, because the leader cannot wait for their answers.
    fn notify_before_retiring(&mut self, config: &Config, out: Out<'_>) {
        if !config.follows(TELL_REMOVED) {
            return;
        }
        let Some(leader) = self.as_leader() else { return };
        for node in leader.removed_nodes().iter() {
            if let Some(peer) = self.progress_mut(node) {
                let last_sent = peer.next.prev();
                self.send_empty_append(config, node, last_sent, out);
            }
        }
    }

    /// Whether `from` is not a member, and the options say that the term of such a node must not depose the leader.
    pub(super) fn is_ignored_non_member(&self, config: &Config, from: NodeId) -> bool {
        let ignores_non_members = config.withhold_votes && config.follows(IGNORE_REMOVED);
        ignores_non_members && !self.members().all().contains(from)
    }

    /// Whether this node drops a message that would only bring it the later term of a removed node. A node that is
    /// added again is heard again, so the cluster catches up with its term.
    pub(super) fn ignores_term_of(&self, config: &Config, from: NodeId, message: &Message) -> bool {
        // A leader or a candidate may be a member by entries that this node lacks (dissertation, §4.1).
        let leads_or_campaigns = matches!(
            message,
            Message::RequestVote(_)
                | Message::AppendEntries(_)
                | Message::InstallSnapshot(_)
                | Message::TimeoutNow { .. }
        );
        message.term() > self.term && !leads_or_campaigns && self.is_ignored_non_member(config, from)
    }

    /// Acts on a committed membership change that takes this node's vote away (§6; dissertation, §4.2.2): a leader
    /// steps down, and the node stops campaigning. Called after `commitIndex` has risen from `old_commit`.
    pub(super) fn step_down_if_removed(&mut self, config: &Config, old_commit: LogIndex, out: Out<'_>) {
        let is_newly_committed = |index: LogIndex| old_commit < index && index <= self.commit;
        // A leader reports that it retires instead.
        if let Some(index) = self.membership.removal_of(self.id)
            && is_newly_committed(index)
            && !self.is_leader()
        {
            out.note(Note::Removed { index });
        }

        // Until the change is committed, the cluster may still need this node as its leader.
        let MembersSince { index, members } = *self.membership.last();
        let has_lost_vote = index <= self.commit && !members.electorate().contains(self.id);
        if !has_lost_vote {
            return;
        }
        // A voter that became a learner is still a member, and keeps following its leader.
        let has_just_left = is_newly_committed(index) && !members.all().contains(self.id);
        if self.is_leader() {
            self.retire(config, members.electorate(), out);
        } else if has_just_left {
            self.become_follower(config, self.term, None, out);
        }
        // The node may no longer campaign, so this stops the timer.
        self.reset_election_timer(config, out);
    }

    /// Steps down as leader, and asks the most up-to-date of `voters` to take over. That spares the cluster an election
    /// timeout without a leader.
    fn retire(&mut self, config: &Config, voters: NodeSet, out: Out<'_>) {
        let Some(leader) = self.as_leader() else { return };
        // The lowest ID breaks a tie.
        let successor = voters.iter().max_by_key(|id| (leader.matched(*id), Reverse(*id)));
        out.note(Note::LeaderRetired { successor });
        self.notify_before_retiring(config, out);
        if let Some(successor) = successor {
            self.send_timeout_now(config, successor, out);
        }
        self.become_follower(config, self.term, None, out);
    }
}
