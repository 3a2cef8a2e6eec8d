//! Membership changes (paper, §6; dissertation, §4): an operator adds, removes or replaces members of a running
//! cluster.
//!
//! A change takes effect as soon as its entry is in a node's log. There is only one change at a time, and the leader
//! must have committed an entry of its own term first. Otherwise two leaders could start changes that do not know of
//! each other, and committed entries could be lost (Ongaro, "bug in single-server membership changes", raft-dev, July
//! 2015).

use crate::protocol::{AdminCommand, Refusal, refusal};
use crate::raft::bugs::RaftBug;
use crate::raft::fired::fired;
use crate::raft::membership::MembersSince;
use crate::raft::state::Role;
use crate::raft::{Config, Content, Members, Note, Out, Raft};

impl Raft {
    /// Checks that this leader can carry out a command that changes the members, or cancels a change.
    pub(super) fn check_membership_change(&self, config: &Config, command: AdminCommand) -> Result<(), Refusal> {
        // During a transfer the log must not grow, so that the target can catch up.
        if let Role::Leader(leader) = &self.role
            && let Some(transfer) = leader.transfer
        {
            return Err(refusal!(
                "transfer-pending"(node = self.id, target = transfer.target),
                "{node} is handing over to {target}: wait until that has ended"
            ));
        }
        // Unlike the other commands, this one needs a change to be in progress.
        if let AdminCommand::Cancel = command {
            return self.check_cancel();
        }
        self.check_change_can_start(config, command)?;
        self.check_new_members(config, command)
    }

    /// Checks that no other change is in progress. Each change is safe only relative to the members just before it:
    /// after two at once, an old and a new majority need not overlap (dissertation, §4.1).
    fn check_change_can_start(&self, config: &Config, command: AdminCommand) -> Result<(), Refusal> {
        let MembersSince { index, members } = self.membership.last();
        if *index > self.commit {
            return Err(refusal!(
                "change-pending"(index, members),
                "a change is under way: its entry {index}, `{members}`, is not committed yet"
            ));
        }

        // A joint configuration is only half of a change, and `leave` is the other half.
        let leaves_joint = command == AdminCommand::Leave;
        if members.is_joint() && !leaves_joint {
            return Err(refusal!(
                "still-joint"(members),
                "the members are `{members}`: expected `leave` before any other change"
            ));
        }
        if leaves_joint && !members.is_joint() {
            return Err(refusal!("not-joint"(), "there is no joint configuration to leave"));
        }

        // An earlier leader may have started a change that is not in this log. A commit in this term ensures that no
        // node with that change can still be elected (raft-dev, July 2015).
        let needs_commit_in_term = config.own_term_first && !config.has_bug(RaftBug::SingleServerBeforeOwnTerm);
        if needs_commit_in_term && !self.has_committed_in_term() {
            return Err(refusal!(
                "no-commit-in-term"(node = self.id, term = self.term),
                "{node} has not committed an entry of term {term} yet: wait until it has"
            ));
        }
        Ok(())
    }

    /// Checks that the command changes something, and that a cluster can work with the result.
    fn check_new_members(&self, config: &Config, command: AdminCommand) -> Result<(), Refusal> {
        let current = self.members();
        match command {
            AdminCommand::Add(node) if current.voters.contains(node) => {
                Err(refusal!("already-voter"(node), "{node} votes already"))
            }
            AdminCommand::Learn(node) if current.learners.contains(node) => {
                Err(refusal!("already-learner"(node), "{node} is a learner already"))
            }
            AdminCommand::Remove(node) if !current.all().contains(node) => Err(refusal!(
                "not-member"(node),
                "{node} is not a member: expected one of {}",
                current.all().to_string()
            )),
            AdminCommand::Members { voters, learners, .. } if !voters.and(learners).is_empty() => {
                let nodes = voters.and(learners).to_string();
                Err(refusal!("voter-and-learner"(nodes), "{nodes} cannot be both voter and learner"))
            }
            AdminCommand::Members { voters, learners, .. }
                if voters == current.voters && learners == current.learners =>
            {
                Err(refusal!("same-members"(members = current), "the members are `{members}` already"))
            }
            _ if self.members_after(config, command).voters.is_empty() => {
                Err(refusal!("no-voter-left"(), "no voter would be left: expected at least one"))
            }
            _ => Ok(()),
        }
    }

    /// The members that the next entry defines: those that the operator wants, or a joint configuration on the way
    /// there.
    fn members_after(&self, config: &Config, command: AdminCommand) -> Members {
        let current = *self.members();
        let in_one_step = |voters, learners| Members { voters, learners, ..Members::default() };
        match command {
            // These change at most one voter, so old and new majorities overlap (dissertation, §4.1).
            AdminCommand::Add(id) => in_one_step(current.voters.with(id), current.learners.without(id)),
            AdminCommand::Learn(id) => in_one_step(current.voters.without(id), current.learners.with(id)),
            AdminCommand::Remove(id) => in_one_step(current.voters.without(id), current.learners.without(id)),
            AdminCommand::Members { voters, learners, stay } => {
                // If several voters changed in one step, the old and the new ones could each elect a leader (§6).
                let has_joint_consensus = config.joint && !config.has_bug(RaftBug::OneStepSwap);
                // With `stay`, the operator asks for a joint configuration even if none is needed.
                let wants_joint = stay || current.needs_joint(voters);
                if has_joint_consensus && wants_joint && !voters.is_empty() {
                    current.joint_with(voters, learners, stay)
                } else {
                    in_one_step(voters, learners)
                }
            }
            // `Leave`, the only other command that gets here.
            _ => current.after_joint(),
        }
    }

    /// Starts a membership change.
    pub(super) fn change_members(&mut self, config: &Config, command: AdminCommand, out: Out<'_>) {
        let members = self.members_after(config, command);
        self.report_wrong_change(config, &members, out);
        self.propose_members(config, members, out);
    }

    /// Appends an entry with new members and replicates it. They take effect at once, not when it is committed (§6).
    pub(super) fn propose_members(&mut self, config: &Config, members: Members, out: Out<'_>) {
        fired!(out, Members);
        let old_nodes = self.members().all();
        let new_nodes = members.all();
        let added = new_nodes.minus(old_nodes);
        let removed_peers = old_nodes.minus(new_nodes).without(self.id);

        let batch = self.append_entry(Content::Members(members), out);
        let index = batch.last();
        self.membership.push(index, members);

        // A node that returns must no longer be told of its removal.
        self.non_members_to_notify = self.non_members_to_notify.minus(new_nodes);
        let Some(leader) = self.as_leader() else { return };
        leader.removed.retain(|removed| !new_nodes.contains(removed.node));
        // It may also return with an empty disk, so nothing that it acknowledged earlier may count.
        for id in added.iter() {
            leader.ignore_earlier_answers(config, id);
            leader.reset_progress(id, index);
        }
        // A removed node that never got this entry would keep starting elections.
        leader.start_notifying(removed_peers, index);

        out.note(Note::MembersChanged { index, members });
        self.replicate_to_all(config, &batch, out);
    }

    /// Once a joint configuration is committed, the leader ends it with another entry (§6), unless an operator has to.
    pub(super) fn finish_joint_change(&mut self, config: &Config, out: Out<'_>) {
        let MembersSince { index, members } = *self.membership.last();
        let is_committed = index <= self.commit;
        let ends_by_itself = members.is_joint() && !members.stays;
        if self.is_leader() && is_committed && ends_by_itself {
            self.propose_members(config, members.after_joint(), out);
        }
    }
}
