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
use crate::raft::state::Role;
use crate::raft::{Config, Content, Members, Note, Out, Raft};

impl Raft {
    /// Why this leader cannot make a membership change now.
    pub(super) fn check_membership_change(&self, config: &Config, command: AdminCommand) -> Result<(), Refusal> {
        let node = self.id;
        let (index, now) = self.membership.last();
        if let Role::Leader(leader) = &self.role
            && let Some(transfer) = leader.transfer
        {
            let target = transfer.target;
            return Err(refusal!(
                "transfer-pending"(node, target),
                "{node} is handing over to {target}: wait until that has ended"
            ));
        }
        if let AdminCommand::Cancel(_) = command {
            return self.check_cancel();
        }
        if *index > self.commit {
            return Err(refusal!(
                "change-pending"(index, members = now),
                "a change is under way: its entry {index}, `{members}`, is not committed yet"
            ));
        }
        match (now.is_joint(), command == AdminCommand::Leave) {
            (true, false) => {
                return Err(refusal!(
                    "still-joint"(members = now),
                    "the members are `{members}`: expected `leave` before any other change"
                ));
            }
            (false, true) => return Err(refusal!("not-joint"(), "there is no joint configuration to leave")),
            _ => {}
        }
        if config.own_term_first && !config.has_bug(RaftBug::SingleServerBeforeOwnTerm) && !self.has_committed_in_term()
        {
            return Err(refusal!(
                "no-commit-in-term"(node, term = self.term),
                "{node} has not committed an entry of term {term} yet: wait until it has"
            ));
        }
        Err(match command {
            AdminCommand::Add(node) if now.voters.contains(node) => {
                refusal!("already-voter"(node), "{node} votes already")
            }
            AdminCommand::Learn(node) if now.learners.contains(node) => {
                refusal!("already-learner"(node), "{node} is a learner already")
            }
            AdminCommand::Remove(node) if !now.all().contains(node) => {
                refusal!("not-member"(node), "{node} is not a member: expected one of {}", now.all())
            }
            AdminCommand::Members { voters, learners, .. } if !voters.and(learners).is_empty() => {
                refusal!("voter-and-learner"(nodes = voters.and(learners)), "{nodes} cannot be both voter and learner")
            }
            AdminCommand::Members { voters, learners, .. } if (voters, learners) == (now.voters, now.learners) => {
                refusal!("same-members"(members = now), "the members are `{members}` already")
            }
            _ if self.members_after(config, command).voters.is_empty() => {
                refusal!("no-voter-left"(), "no voter would be left: expected at least one")
            }
            _ => return Ok(()),
        })
    }

    /// The members that the next entry defines: those that the operator wants, or a joint configuration on the way
    /// there.
    fn members_after(&self, config: &Config, command: AdminCommand) -> Members {
        let now = *self.members();
        let (voters, learners) = match command {
            AdminCommand::Add(id) => (now.voters.with(id), now.learners.without(id)),
            AdminCommand::Learn(id) => (now.voters.without(id), now.learners.with(id)),
            AdminCommand::Remove(id) => (now.voters.without(id), now.learners.without(id)),
            AdminCommand::Members { voters, learners, stay } => {
                let joint = config.joint && !config.has_bug(RaftBug::OneStepSwap);
                if joint && !voters.is_empty() && (stay || now.needs_joint(voters)) {
                    return now.joint_with(voters, learners, stay);
                }
                (voters, learners)
            }
            _ => return now.after_joint(),
        };
        Members { voters, learners, ..Members::default() }
    }

    /// Starts a membership change.
    pub(super) fn change_members(&mut self, config: &Config, command: AdminCommand, out: Out<'_>) {
        self.propose_members(config, self.members_after(config, command), out);
    }

    /// Appends an entry with new members, which take effect at once, and replicates it.
    pub(super) fn propose_members(&mut self, config: &Config, members: Members, out: Out<'_>) {
        fired!(out, Members);
        let before = self.members().all();
        let batch = self.append_entry(Content::Members(members), out);
        let index = batch.last();
        self.membership.push(index, members);
        self.untold = self.untold.minus(members.all());
        let me = self.id;
        let Some(leader) = self.as_leader() else { return };
        for id in members.all().minus(before).iter() {
            leader.disown_earlier_answers(config, id);
            leader.reset_progress(id, index);
        }
        leader.removed.retain(|removed| !members.all().contains(removed.node));
        leader.start_telling(before.minus(members.all()).without(me), index);
        out.note(Note::MembersChanged { index, members });
        self.replicate_to_all(config, &batch, out);
    }

    /// Once a joint configuration is committed, the leader ends it with another entry (§6), unless an operator has to.
    pub(super) fn finish_joint_change(&mut self, config: &Config, out: Out<'_>) {
        let (at, members) = *self.membership.last();
        if self.is_leader() && at <= self.commit && members.is_joint() && !members.stays {
            self.propose_members(config, members.after_joint(), out);
        }
    }
}
