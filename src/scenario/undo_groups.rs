//! Which recorded steps form one action, and are therefore undone together.
//!
//! No single step disconnects a client: that takes a `loss` step for each of its links. Files and links store only
//! steps, so the action is recognized by their shape.

use crate::playground::timeline::RecordedStep;
use crate::protocol::AdminCommand;
use crate::rng::Ratio;
use crate::sim::{Links, Rule, Step};
use crate::types::{ClientId, NodeId, Process};

/// The first step of the action that these steps end with. They must come newest first.
pub(super) fn start_of_last_action<'a>(mut steps: impl Iterator<Item = &'a RecordedStep>) -> Option<&'a RecordedStep> {
    let mut start = steps.next()?;
    for earlier in steps {
        let is_adjacent = earlier.when.at == start.when.at && earlier.before + 1 == start.before;
        if !is_adjacent || !continues(&earlier.step, &start.step) {
            break;
        }
        start = earlier;
    }
    Some(start)
}

/// Whether `later` goes on to the client's next link, keeps a disconnected client away from a new node, or makes that
/// node a voter.
fn continues(earlier: &Step, later: &Step) -> bool {
    if let Step::AdminCommand(_, AdminCommand::Add(node)) = *later {
        return *earlier == Step::Start(node) || ClientLoss::of(earlier).is_some_and(|loss| loss.node == node);
    }

    let Some(later) = ClientLoss::of(later) else { return false };
    if *earlier == Step::Start(later.node) {
        return true;
    }

    let Some(earlier) = ClientLoss::of(earlier) else { return false };
    let is_next_link = earlier.client == later.client && earlier.node.index() + 1 == later.node.index();
    // The link to the first node always begins an action, even if there is no other node.
    let is_next_client = earlier.client != later.client && earlier.node == later.node && later.node.index() > 0;
    earlier.ratio == later.ratio && (is_next_link || is_next_client)
}

/// A step such as `loss c1--n2 100%`.
struct ClientLoss {
    client: ClientId,
    node: NodeId,
    ratio: Ratio,
}

impl ClientLoss {
    fn of(step: &Step) -> Option<Self> {
        match *step {
            Step::Rule(Links::Both(Process::Client(client), Process::Node(node)), Rule::Loss(ratio)) => {
                Some(ClientLoss { client, node, ratio })
            }
            _ => None,
        }
    }
}
