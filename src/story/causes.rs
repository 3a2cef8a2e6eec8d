//! The cause of a broken guarantee: the step in which an injected bug makes a node act against its protocol.
//!
//! The protocol reports such a step as a [`Breach`]. Some bugs cause one with every heartbeat, so this file chooses
//! those that get a scene.

use super::caption::Caption;
use super::events::read_command;
use super::telling::Telling;
use crate::playground::timeline::LoggedEvent;
use crate::playground::view::lookup::{entry_of, epoch_of, node_of};
use crate::playground::view::{DetailedView, View};
use crate::protocol::{Breach, HarmlessIf, Value};
use crate::types::NodeId;

/// A breach that is news to the reader.
pub(super) struct Cause {
    breach: Breach,
    node: NodeId,
    /// What to remember once it is told.
    pub(super) topic: String,
}

impl Cause {
    /// `events` are those of the step with the breach, and `view` is the cluster after it. `told` are the topics
    /// that the reader knows.
    pub(super) fn find(
        breach: Breach,
        events: &[LoggedEvent],
        view: &DetailedView,
        told: &[String],
        telling: Telling,
    ) -> Option<Cause> {
        // Only one node acts in a step.
        let node = events.iter().rev().find_map(LoggedEvent::node)?;
        let cause = Cause { breach, node, topic: topic(breach, node, view, telling) };
        let is_fatal = events.iter().any(|event| event.kind == "violation");
        let is_news = !told.contains(&cause.topic) && !cause.is_harmless(view);
        (is_fatal || is_news).then_some(cause)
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
        let has_event = |kind| events.iter().any(|event| event.kind == kind);
        let index = slot.unwrap_or(0);
        // The act may have added the entry, or deleted it.
        let entry = entry_of(view, Some(self.node), index).or(entry_of(prior, Some(self.node), index));
        Caption::new(kind)
            .about(self.node)
            .with_optional("other", other.map(|id| Value::Process(id.into())))
            .with("isOwn", &(other == Some(self.node)))
            .with("term", &node_of(view, self.node).and_then(epoch_of).unwrap_or(0))
            .with("index", &index)
            .with_command(&read_command(entry.map_or("", |entry| &entry.text)))
            .with("wins", &has_event("elected"))
            .with("isFatal", &has_event("violation"))
    }
}

/// A breach is told once for each topic, until a fault or a new leader changes the circumstances.
fn topic(Breach { kind, other, slot, .. }: Breach, node: NodeId, view: &DetailedView, telling: Telling) -> String {
    // Random requests never end, and those of a burst would each get a scene.
    if view.traffic || telling == Telling::Burst {
        return kind.to_string();
    }
    let slot = slot.unwrap_or(0);
    // A counterexample is short, and nobody knows which of its nodes will break the guarantee. A reader who plays by
    // hand needs to see only one of the followers that all do the same.
    if telling == Telling::Brief {
        format!("{kind} {node} {slot}")
    } else {
        format!("{kind} {} {slot}", other.unwrap_or(node))
    }
}
