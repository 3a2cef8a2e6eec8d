//! Admin commands: what an operator can tell a node to do, such as `tell n1 transfer n3`.

use crate::protocol::{AdminCommand, Refusal, refusal};
use crate::raft::fired::fired;
use crate::raft::{CampaignReason, Config, Note, Out, Raft};
use crate::types::{MAX_NODES, NodeId, NodeSet};

impl Raft {
    /// Carries out an operator's command, or reports why it is refused.
    pub(super) fn handle_admin_command(&mut self, config: &Config, command: AdminCommand, out: Out<'_>) {
        fired!(out, Operator);
        if let Err(why) = self.check_command(config, command) {
            return out.note(Note::AdminCommandRefused { why: why.to_string() });
        }
        match command {
            AdminCommand::Campaign => self.campaign(config, CampaignReason::Operator, out),
            AdminCommand::Transfer(to) => self.start_transfer(config, to, out),
            AdminCommand::Forget => self.forget_leader(config, out),
            AdminCommand::Compact => self.compact(config, out),
            AdminCommand::Add(_)
            | AdminCommand::Learn(_)
            | AdminCommand::Remove(_)
            | AdminCommand::Members { .. }
            | AdminCommand::Leave => self.change_members(config, command, out),
            AdminCommand::Cancel => self.cancel_change(config, out),
            AdminCommand::ForceNewCluster => self.force_new_cluster(config, out),
        }
    }

    /// Checks that this node can carry out a command now.
    pub(super) fn check_command(&self, config: &Config, command: AdminCommand) -> Result<(), Refusal> {
        if let Some(node) = invalid_node(command) {
            return Err(refusal!("invalid-node"(node), "{node} is not a valid node: expected n1 to n{}", MAX_NODES));
        }
        let node = self.id;
        match command {
            AdminCommand::Campaign if self.is_leader() => Err(refusal!("already-leader"(node), "{node} leads already")),
            AdminCommand::Campaign if !self.may_campaign() => {
                Err(refusal!("not-voter"(node), "{node} does not vote, so it cannot be elected"))
            }
            AdminCommand::Forget if self.is_leader() => {
                Err(refusal!("not-follower"(node), "{node} leads: expected a node that follows"))
            }
            AdminCommand::Forget if self.leader().is_none() && !self.heard_leader_recently => {
                Err(refusal!("no-leader-known"(node), "{node} knows no leader"))
            }
            // Either command could help to elect a new leader while the old one still serves reads from its lease.
            AdminCommand::Campaign | AdminCommand::Forget if self.is_bound_by_lease(config) => Err(refusal!(
                "bound-by-lease"(node, started = self.assumes_leader_contact),
                "{node} {}recently heard from its leader, which may hold a lease: try again after an election timeout",
                if self.assumes_leader_contact { "has just started and may have " } else { "" }
            )),
            AdminCommand::Compact if self.is_compacted() => Err(refusal!(
                "nothing-to-compact"(node),
                "{node} has nothing to compact: its snapshot already contains all applied entries"
            )),
            AdminCommand::ForceNewCluster if self.is_alone() => {
                Err(refusal!("already-alone"(node), "{node} is the only member already"))
            }
            // These need no leader.
            AdminCommand::Campaign | AdminCommand::Forget | AdminCommand::Compact | AdminCommand::ForceNewCluster => {
                Ok(())
            }
            AdminCommand::Transfer(target) => {
                self.check_is_leader()?;
                self.check_transfer(target)
            }
            AdminCommand::Add(_)
            | AdminCommand::Learn(_)
            | AdminCommand::Remove(_)
            | AdminCommand::Members { .. }
            | AdminCommand::Leave
            | AdminCommand::Cancel => {
                self.check_is_leader()?;
                self.check_membership_change(config, command)
            }
        }
    }

    fn check_is_leader(&self) -> Result<(), Refusal> {
        if self.is_leader() {
            return Ok(());
        }
        let node = self.id;
        Err(match self.leader() {
            Some(leader) => refusal!("not-leader"(node, leader), "{node} does not lead: expected {leader}"),
            None => refusal!("not-leader"(node), "{node} does not lead and knows no leader"),
        })
    }
}

/// A node in the command that cannot exist.
fn invalid_node(command: AdminCommand) -> Option<NodeId> {
    let node = match command {
        AdminCommand::Transfer(id) | AdminCommand::Add(id) | AdminCommand::Learn(id) | AdminCommand::Remove(id) => id,
        AdminCommand::Members { voters, learners, .. } => {
            voters.or(learners).minus(NodeSet::first(MAX_NODES)).iter().next()?
        }
        _ => return None,
    };
    (!node.is_possible()).then_some(node)
}
