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
use crate::raft::{Config, Content, Members, Note, Out, Raft};
use crate::types::NodeSet;

impl Raft {
    /// Why this leader cannot cancel the current membership change.
    pub(super) fn check_cancel(&self) -> Result<(), Refusal> {
        let (at, now) = self.membership.last();
        if *at <= self.commit {
            return Err(match now.is_joint() {
                true => {
                    refusal!("change-committed"(index = at), "entry {index}, `{}`, is committed: expected `leave`", now)
                }
                false => refusal!("no-change-pending"(), "no change is under way"),
            });
        }
        let started = self.log.term_at(*at).unwrap_or_default();
        if started != self.term {
            return Err(refusal!(
                "change-of-earlier-term"(term = started),
                "the change began in term {term}: since then another leader may have gone on with it"
            ));
        }
        let before = self.membership.previous().copied().unwrap_or_default();
        let is_cancelling = before.is_joint() && before.outgoing == now.voters;
        if is_cancelling || self.membership.count_after(self.commit) > 1 {
            Err(refusal!("already-cancelling"(), "the change is being cancelled already"))
        } else if before.is_joint() {
            Err(refusal!("change-agreed"(), "both sides have agreed to the change already"))
        } else {
            Ok(())
        }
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
        let must_take_over = !self.is_leader();
        if must_take_over {
            self.term = self.term.next();
            self.vote = Some(self.id);
            self.persist_term_and_vote(config, out);
        }
        self.membership.push(index, members);
        if must_take_over {
            out.note(Note::Elected { term: self.term, votes: 1, of: 1 });
            self.become_leader(out);
        }
        self.append_entry(Content::Members(members), out);
        out.note(Note::MembersChanged { index, members });
        self.untold = NodeSet::EMPTY;
        if let Some(leader) = self.as_leader() {
            leader.removed.clear();
        }
        if must_take_over {
            self.start_leading(config, out);
        }
    }
}
