//! The cause of a broken guarantee: the step in which an injected bug makes a node act against its protocol.
//!
//! The protocol reports such a step as a [`Breach`]. Some bugs cause one with every heartbeat, so this file chooses
//! those that get a scene.

use super::caption::{Caption, CaptionTarget};
use super::verbosity::Verbosity;
use crate::playground::timeline::LoggedEvent;
use crate::playground::view::lookup::{entry_of, epoch_of, node_of};
use crate::playground::view::{DetailedView, View};
use crate::protocol::view::Slot;
use crate::protocol::{Breach, HarmlessIf, Value};
use crate::types::NodeId;

/// A breach that gets a scene.
pub(super) struct ToldBreach {
    breach: Breach,
    node: NodeId,
    /// What to remember once it is told.
    pub(super) topic: String,
}

impl ToldBreach {
    /// None if the breach is harmless or has been told already, unless it breaks a guarantee right away.
    ///
    /// `events` are those of the step with the breach, `view` is the cluster after it, and `told` are the topics that
    /// the reader knows.
    pub(super) fn if_worth_telling(
        breach: Breach,
        events: &[LoggedEvent],
        view: &DetailedView,
        told: &[String],
        verbosity: Verbosity,
    ) -> Option<ToldBreach> {
        // Only one node acts in a step.
        let node = events.iter().rev().find_map(LoggedEvent::node)?;
        let found = ToldBreach { breach, node, topic: topic(breach, node, view, verbosity) };
        let is_fatal = events.iter().any(LoggedEvent::is_violation);
        let is_news = !told.contains(&found.topic) && !found.is_harmless(view);
        (is_fatal || is_news).then_some(found)
    }

    /// Whether the cluster shows what the node cannot know: that the missing rule would not have changed anything.
    fn is_harmless(&self, view: &DetailedView) -> bool {
        match self.breach.harmless_if {
            Some(HarmlessIf::SlotIsDurable) => {
                node_of(view, self.node).is_some_and(|node| node.durable >= self.breach.slot)
            }
            Some(HarmlessIf::NodeReachesQuorum) => view.reaches_quorum(self.node),
            None => false,
        }
    }

    /// `prior` and `view` are the cluster before and after the step with these events.
    pub(super) fn caption(&self, events: &[LoggedEvent], prior: &View, view: &View) -> Caption {
        let Breach { kind, other, slot, .. } = self.breach;
        let index = slot.unwrap_or(0);
        // The act may have added the entry, or deleted it.
        let entry = entry_of(view, Some(self.node), index).or(entry_of(prior, Some(self.node), index));
        Caption::new(kind)
            .about(self.node)
            .with_optional("other", other.map(|id| Value::Process(id.into())))
            .with("isOwn", &(other == Some(self.node)))
            .with("term", &node_of(view, self.node).and_then(epoch_of).unwrap_or(0))
            .with("index", &index)
            .with_command(entry.and_then(Slot::command).as_ref())
            .with("wins", &events.iter().any(LoggedEvent::is_election_win))
            .with("isFatal", &events.iter().any(LoggedEvent::is_violation))
            .pointing_at(CaptionTarget::Entry { index })
    }
}

/// A breach is told once for each topic, until a fault or a new leader changes the circumstances.
fn topic(Breach { kind, other, slot, .. }: Breach, node: NodeId, view: &DetailedView, verbosity: Verbosity) -> String {
    // Random requests never end, and those of a burst would each get a scene.
    if view.traffic || verbosity == Verbosity::Burst {
        return kind.to_string();
    }
    let slot = slot.unwrap_or(0);
    // A counterexample is short, and nobody knows which of its nodes will break the guarantee. A reader who plays by
    // hand needs to see only one of the followers that all do the same.
    if verbosity == Verbosity::Brief {
        format!("{kind} {node} {slot}")
    } else {
        format!("{kind} {} {slot}", other.unwrap_or(node))
    }
}
