//! Repairs by an operator after a cluster has lost its majority: cancel a membership change that cannot be committed,
//! or start a new cluster with one node.
//!
//! **Cancelling is safe** if the leader that started the change cancels it in the same term, before the change is
//! committed. Only a leader of a later term could have continued the change, and only after a commit of its own. For
//! that, a majority of the members before the change must have elected it. The cancelling entry needs a majority of the
//! same members, and any two majorities of them overlap.
//!
//! **Starting a new cluster is not safe**, since it needs no votes. Entries that only the lost majority has are lost.
//! If the other nodes return, there are two clusters. etcd calls this `--force-new-cluster`.

use crate::protocol::{Refusal, refusal};
use crate::raft::membership::MembersSince;
use crate::raft::{Config, Content, Members, Note, Out, Raft};
use crate::types::NodeSet;

impl Raft {
    /// Checks that this leader can cancel the latest membership change. That is safe only for an uncommitted change of
    /// its own term; the top of this file has the argument.
    pub(super) fn check_cancel(&self) -> Result<(), Refusal> {
        let MembersSince { index, members } = self.membership.last();
        let is_committed = *index <= self.commit;
        if is_committed && members.is_joint() {
            return Err(refusal!(
                "change-committed"(index),
                "entry {index}, `{}`, is committed: expected `leave`",
                members
            ));
        }
        if is_committed {
            return Err(refusal!("no-change-pending"(), "no change is under way"));
        }

        let term_of_change = self.log.term_at(*index).unwrap_or_default();
        if term_of_change != self.term {
            return Err(refusal!(
                "change-of-earlier-term"(term = term_of_change),
                "the change began in term {term}: since then another leader may have gone on with it"
            ));
        }

        let previous = self.membership.previous().copied().unwrap_or_default();
        let has_old_voters = previous.is_joint() && previous.outgoing == members.voters;
        let follows_uncommitted_change = self.membership.count_after(self.commit) > 1;
        // The entry that ends a joint configuration also has the old voters if only learners changed. This case is
        // like `change-agreed` below, but keeps its kind, since a stored script may expect it (`docs/kinds.md`).
        let ends_change_of_learners = has_old_voters && *members == previous.after_joint();
        if ends_change_of_learners && !follows_uncommitted_change {
            return Err(refusal!("already-cancelling"(), "both sides have agreed to the change already"));
        }
        // Otherwise, either of these shows that the latest entry is itself a cancellation.
        if has_old_voters || follows_uncommitted_change {
            return Err(refusal!("already-cancelling"(), "the change is being cancelled already"));
        }
        // The latest entry only ends a joint configuration that is committed, so it is too late to go back.
        if previous.is_joint() {
            return Err(refusal!("change-agreed"(), "both sides have agreed to the change already"));
        }
        Ok(())
    }

    /// Returns to the members before an uncommitted change.
    pub(super) fn cancel_change(&mut self, config: &Config, out: Out<'_>) {
        if let Some(before) = self.membership.previous().copied() {
            self.propose_members(config, before, out);
        }
    }

    /// Whether this node already leads a cluster of its own.
    pub(super) fn is_alone(&self) -> bool {
        self.is_leader() && *self.members() == self.only_this_node()
    }

    fn only_this_node(&self) -> Members {
        Members { voters: NodeSet::EMPTY.with(self.id), ..Members::default() }
    }

    /// Makes this node the leader and only member of a new cluster. The former members are not informed: the operator
    /// knows that they are lost.
    pub(super) fn force_new_cluster(&mut self, config: &Config, out: Out<'_>) {
        let members = self.only_this_node();
        let index = self.log.last_index().next();
        // This comes first, so that `become_leader` starts from the new members.
        self.membership.push(index, members);

        let must_take_over = !self.is_leader();
        if must_take_over {
            // An election with one voter. It needs a new term, since the current one may already have a leader.
            self.term = self.term.next();
            self.vote = Some(self.id);
            self.persist_term_and_vote(config, out);
            out.note(Note::Elected { term: self.term, votes: 1, of: 1 });
            self.become_leader(out);
        }
        self.append_entry(Content::Members(members), out);
        out.note(Note::MembersChanged { index, members });

        // Nodes that were removed earlier are not notified either.
        self.non_members_to_notify = NodeSet::EMPTY;
        if let Some(leader) = self.as_leader() {
            leader.removed.clear();
        }
        if must_take_over {
            self.start_leading(config, out);
        }
    }
}
