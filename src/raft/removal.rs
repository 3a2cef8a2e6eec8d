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
//! This is safe, since these are ordinary AppendEntries, and the answers count for no majority.
//!
//! They must not count later either. A node may be added again with an empty disk while answers from its old disk are
//! still on their way. So the leader starts a new round when it adds the node, and ignores its answers to earlier ones.

use std::cmp::Reverse;

use crate::raft::bugs::RaftBug;
use crate::raft::config::{IGNORE_OLD_ACKS, IGNORE_REMOVED, TELL_REMOVED};
use crate::raft::progress::Progress;
use crate::raft::state::{Leader, RemovedNode, Role};
use crate::raft::{Config, Message, Note, Out, Raft};
use crate::types::{LogIndex, NodeId, NodeSet};

/// How many rounds a leader keeps sending the log to a removed node that does not answer.
const ROUNDS_AFTER_REMOVAL: u64 = 100;

impl Leader {
    /// Sends the log to these nodes until they know that the entry at `index` is committed.
    pub(super) fn start_telling(&mut self, nodes: NodeSet, index: LogIndex) {
        let until_round = self.round + ROUNDS_AFTER_REMOVAL;
        self.removed.extend(nodes.iter().map(|node| RemovedNode { node, index, until_round }));
    }

    /// Called when a node is added. If this leader has sent it anything before, only answers to later messages count.
    pub(super) fn disown_earlier_answers(&mut self, config: &Config, node: NodeId) {
        let is_on = config.follows(IGNORE_OLD_ACKS) && !config.has_bug(RaftBug::LateAckAfterRejoin);
        if is_on && self.progress.get(node.index()).is_some_and(Progress::was_contacted) {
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
    /// Remembers those of `nodes` that are not members, and forgets the nodes that are members again.
    pub(super) fn remember_untold(&mut self, nodes: NodeSet) {
        self.untold = self.untold.or(nodes).minus(self.members().all()).without(self.id);
    }

    /// A new leader takes on the nodes that it has remembered. `next` is the index of its first own entry.
    pub(super) fn start_telling_untold(&mut self, config: &Config, next: LogIndex) {
        let untold = std::mem::take(&mut self.untold);
        let last = self.log.last_index();
        let Some(leader) = self.as_leader().filter(|_| config.follows(TELL_REMOVED)) else { return };
        untold.iter().for_each(|node| leader.reset_progress(node, next));
        // The whole log, since a node may be a voter by an entry that only the new leader's own entry overwrites.
        leader.start_telling(untold, last);
    }

    /// Whether an answer to `round` dates from before this leader added its sender again.
    pub(super) fn is_before_rejoin(&self, from: NodeId, round: u64) -> bool {
        matches!(&self.role, Role::Leader(leader) if leader.rejoined.get(&from).is_some_and(|first| round < *first))
    }

    /// A removed node that answers gets as much time as it needs.
    pub(super) fn extend_telling(&mut self, config: &Config, from: NodeId) {
        let Some(leader) = self.as_leader().filter(|_| config.follows(TELL_REMOVED)) else { return };
        if let Some(removed) = leader.removed.iter_mut().find(|removed| removed.node == from) {
            removed.until_round = leader.round + ROUNDS_AFTER_REMOVAL;
        }
    }

    /// Stops sending to a removed node once it has the entry that removes it. A last heartbeat tells it that the entry
    /// is committed.
    pub(super) fn release_removed_node(&mut self, config: &Config, from: NodeId, out: Out<'_>) {
        let commit = self.commit;
        // A heartbeat that starts at a compacted entry commits nothing.
        let base = if config.follows(TELL_REMOVED) { self.log.base().index } else { LogIndex::ZERO };
        let Some(leader) = self.as_leader() else { return };
        let Some(place) = leader.removed.iter().position(|removed| removed.node == from) else { return };
        let index = leader.removed[place].index;
        if index <= commit && leader.matched(from) >= index.max(base) {
            leader.removed.remove(place);
            self.send_heartbeat(config, from, out);
        }
    }

    /// Tells the removed nodes what is committed, so that they do not compete with the successor. The message follows
    /// the entries in flight, because the leader cannot wait for their answers.
    fn tell_before_retiring(&mut self, config: &Config, out: Out<'_>) {
        let Some(leader) = self.as_leader().filter(|_| config.follows(TELL_REMOVED)) else { return };
        for node in leader.removed_nodes().iter() {
            if let Some(peer) = self.as_leader().and_then(|leader| leader.progress.get(node.index())) {
                let last_sent = peer.next.prev();
                self.send_empty_append(config, node, last_sent, out);
            }
        }
    }

    /// Whether the sender is no member, and `withhold_votes` is to keep its term from this node.
    pub(super) fn shuts_out(&self, config: &Config, from: NodeId) -> bool {
        config.withhold_votes && config.follows(IGNORE_REMOVED) && !self.members().all().contains(from)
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
        message.term() > self.term && !leads_or_campaigns && self.shuts_out(config, from)
    }

    /// Called after `commitIndex` rose from `old_commit`. A leader that is no longer a voter steps down once that
    /// change is committed, and asks the most up-to-date voter to take over (§6; dissertation, §4.2.2). A follower that
    /// is no longer a member stops campaigning.
    pub(super) fn step_down_if_removed(&mut self, config: &Config, old_commit: LogIndex, out: Out<'_>) {
        if let Some(index) = self.membership.removal_of(self.id)
            && old_commit < index
            && index <= self.commit
            && !self.is_leader()
        {
            out.note(Note::Removed { index });
        }
        let (at, members) = *self.membership.last();
        if at > self.commit || members.electorate().contains(self.id) {
            return;
        }
        if let Some(leader) = self.as_leader() {
            let up_to_date = |id: &NodeId| (leader.matched(*id), Reverse(*id));
            let successor = members.electorate().iter().max_by_key(up_to_date);
            out.note(Note::LeaderRetired { successor });
            self.tell_before_retiring(config, out);
            if let Some(successor) = successor {
                self.send_timeout_now(config, successor, out);
            }
            self.become_follower(config, self.term, None, out);
        } else if at > old_commit && !members.all().contains(self.id) {
            self.become_follower(config, self.term, None, out);
        }
        self.reset_election_timer(config, out);
    }
}
