//! Lets two nodes trade places in a step, so that a fault which hit the leader of the run hits the leader of a replay.

use crate::sim::{Links, Step};
use crate::types::{NodeId, NodeSet, Process};

#[derive(Clone, Copy)]
pub(super) struct Swap(pub NodeId, pub NodeId);

impl Swap {
    /// The step with the two nodes exchanged. Only faults of machines and links, and their repairs, are changed.
    pub(super) fn step(self, mut step: Step) -> Step {
        match &mut step {
            Step::Crash(node)
            | Step::Tear(node)
            | Step::Restart(node)
            | Step::Pause(node)
            | Step::Resume(node)
            | Step::Isolate(node)
            | Step::Timeout(node, _)
            | Step::Drift(node, _)
            | Step::Disk(Some(node), _)
            | Step::ChangeDisk(node, ..) => *node = self.node(*node),
            Step::Cut(links) | Step::Heal(links) | Step::Rule(links, _) => *links = self.links(*links),
            Step::Partition(groups) => {
                for group in groups {
                    *group = group.iter().map(|node| self.node(node)).collect::<NodeSet>();
                }
            }
            Step::Disk(None, _)
            | Step::Until(_)
            | Step::Deliver(_)
            | Step::Drop(_)
            | Step::Duplicate(_)
            | Step::Delay(..)
            | Step::Flush(_)
            | Step::Wake(_)
            | Step::Start(_)
            | Step::AdminCommand(..)
            | Step::Set(..)
            | Step::SetOn(..)
            | Step::ResumeAll
            | Step::Request { .. }
            | Step::Traffic(_)
            | Step::Align
            | Step::Spread => {}
        }
        step
    }

    fn node(self, node: NodeId) -> NodeId {
        match self {
            Swap(one, other) if node == one => other,
            Swap(one, other) if node == other => one,
            _ => node,
        }
    }

    fn links(self, links: Links) -> Links {
        let end = |end: Process| end.node().map_or(end, |node| self.node(node).into());
        match links {
            Links::One(from, to) => Links::One(end(from), end(to)),
            Links::Both(one, other) => Links::Both(end(one), end(other)),
            Links::All => Links::All,
        }
    }
}
