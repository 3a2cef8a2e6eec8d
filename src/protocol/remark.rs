//! What a node adds to the sentence of an event.
//!
//! Links name events by their numbers, so a protocol that has been released cannot report further events. A remark
//! says more in an event that exists anyway. It never affects the run, and only runs that somebody observes have any.

use crate::protocol::view::Description;
use crate::protocol::{Sentence, reason, sentence};
use crate::types::NodeId;

/// An addition to one event of a step.
#[derive(Clone, Debug)]
pub(crate) enum Remark {
    /// What the node does about a message, a timer or its restart.
    Reaction(Reaction),
    /// A more exact sentence for the node's note of the same kind.
    Rewording(Sentence),
}

/// What a node does about an input.
#[derive(Clone, Debug)]
pub(crate) struct Reaction {
    /// The node, where a step can concern several.
    pub node: Option<NodeId>,
    /// A `reason!` that continues after the name of the node: `ignores it: term 2 has passed`.
    pub clause: Sentence,
    /// Whether it is a step of the protocol that a schedule must show, even without the details.
    pub is_notable: bool,
}

impl Remark {
    /// A reaction that is a mere detail, such as ignoring a message.
    pub(crate) fn detail(clause: Sentence) -> Remark {
        Remark::Reaction(Reaction { node: None, clause, is_notable: false })
    }
}

impl Description {
    /// This description of a note, with the sentence of the remark if that rewords it.
    pub(crate) fn reworded(self, remark: Option<&Remark>) -> Description {
        match remark {
            Some(Remark::Rewording(sentence)) if sentence.kind() == self.sentence.kind() => {
                Description { sentence: sentence.clone(), ..self }
            }
            _ => self,
        }
    }
}

/// A `note` that a program can recognize. Programs rely on its kind, so the value `why` tells what it is about.
pub(crate) fn note_that(clause: Sentence) -> Sentence {
    sentence!("note"(), "{why}").because(clause)
}

/// The reaction to a second copy of a vote, a promise or the like.
pub(crate) fn already_counted() -> Sentence {
    reason!("already-counted"(), "ignores it: it has already counted this answer")
}

/// The reaction to a client's request that is under way or done.
pub(crate) fn known_request() -> Sentence {
    reason!("request-known"(), "ignores the request, which it already has")
}

/// The reaction to entries up to `last` that are all in the log already.
pub(crate) fn known_entries(last: u64) -> Sentence {
    reason!("entries-known"(last), "stores nothing: it already has entry {last}")
}

/// The reaction of a leader to a follower that acknowledges no more than the entries up to `acknowledged`.
pub(crate) fn nothing_new(follower: NodeId, acknowledged: u64) -> Sentence {
    if acknowledged == 0 {
        return reason!("nothing-acknowledged"(), "learns of no entry that {} has", follower);
    }
    reason!(
        "already-acknowledged"(acknowledged),
        "learns of no further entry: {} has already acknowledged entry {acknowledged}",
        follower
    )
}
