//! Changes the members, and replaces the disk of a node as an operator should: remove, wipe, add.

use super::Fault;
use crate::drive::fault_run::FaultRun;
use crate::protocol::{AdminCommand, Protocol};
use crate::sim::{DiskOp, Step};
use crate::types::{NodeId, NodeSet, Span};

/// How long the operator waits until all nodes know of a removal.
const PATIENCE: Span = Span::millis(700);

/// A few round trips.
const MOMENT: Span = Span::millis(80);

impl<P: Protocol> FaultRun<P> {
    /// Remembers the nodes that are now the only voter.
    pub(in crate::drive::fault_run) fn note_sole_voters(&mut self) {
        for voters in self.checked.cluster.states().iter().flatten().map(P::voters).filter(|voters| voters.len() == 1) {
            self.aimed.sole_voters = self.aimed.sole_voters.or(voters);
        }
    }
}

impl<P: Protocol> Fault<'_, P> {
    /// Adds or removes one voter, or cancels a change.
    pub(super) fn change_members(&mut self, leader: NodeId) -> Option<()> {
        let voters = self.voters_of(leader)?;
        let outsider = self.draws.pick(NodeSet::first(self.cluster().count()).minus(voters).iter());
        let command = match outsider {
            _ if self.draws.one_in(6) => AdminCommand::Cancel,
            // Most faults need several voters, so the cluster must not dwindle.
            Some(node) if !self.draws.one_in(4) => AdminCommand::Add(node),
            _ => AdminCommand::Remove(self.draws.pick(voters.iter())?),
        };
        self.take(Step::AdminCommand(leader, command))
    }

    pub(super) fn replace(&mut self) -> Option<()> {
        let leader = self.leader()?;
        let all = NodeSet::first(self.cluster().count());
        // Only members hear of a removal.
        if let Some(outsider) = all.minus(self.voters_of(leader)?).iter().next() {
            return self.take(Step::AdminCommand(leader, AdminCommand::Add(outsider)));
        }
        let node = self.any_node();
        if self.draws.one_in(4) {
            return self.take(Step::ChangeDisk(node, DiskOp::Backup));
        }
        self.take(Step::AdminCommand(leader, AdminCommand::Remove(node)))?;
        self.watched = Some(node);
        self.wait_for(PATIENCE, |cluster| P::is_forgotten(cluster.states(), node))?;
        self.wait_up_to(MOMENT);
        self.watched = None;

        self.take(Step::Crash(node));
        // While it catches up, a node that once was the only voter would find itself so again, and elect itself.
        if P::is_forgotten(self.cluster().states(), node) && !self.run.aimed.sole_voters.contains(node) {
            let restores = self.cluster().host(node).disk.backup().is_some() && self.draws.one_in(2);
            self.take(Step::ChangeDisk(node, if restores { DiskOp::Restore } else { DiskOp::Wipe }));
        }
        self.take(Step::Restart(node));
        self.take(Step::AdminCommand(self.leader()?, AdminCommand::Add(node)))?;
        self.wait_up_to(MOMENT);
        self.release_from(node);
        self.release_to(node);
        Some(())
    }

    fn voters_of(&self, node: NodeId) -> Option<NodeSet> {
        self.cluster().states()[node.index()].as_ref().map(P::voters)
    }
}
