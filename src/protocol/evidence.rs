//! How a built-in check words a [`Contradiction`], so that the web app can translate it.

use super::view::Phrase;
use super::{Claim, Contradiction, NodeChange, Protocol, Sentence, Values, fact};
use crate::kv::Command;
use crate::types::NodeId;

/// A contradiction whose text and claims have kinds.
pub(crate) struct Evidence {
    contradiction: Contradiction,
    /// Of the text, and then of each claim.
    phrases: Vec<Phrase>,
}

// These functions are never inlined, and drop their arguments themselves, to keep the checks small.
#[expect(clippy::needless_pass_by_value)]
impl Evidence {
    /// Takes a `violation!`.
    #[cold]
    #[inline(never)]
    pub(crate) fn new(violation: Sentence) -> Box<Self> {
        let (phrase, text) = Phrase::with_text(&violation);
        Box::new(Evidence { contradiction: Contradiction { text, claims: Vec::new() }, phrases: vec![phrase] })
    }

    /// Like [`Contradiction::has`], with a `fact!`.
    pub(crate) fn has(self: Box<Self>, node: NodeId, slot: u64, fact: Sentence) -> Box<Self> {
        self.add(Some(node), slot, fact)
    }

    /// Like [`Contradiction::was`], with a `fact!`.
    pub(crate) fn was(self: Box<Self>, slot: u64, fact: Sentence) -> Box<Self> {
        self.add(None, slot, fact)
    }

    #[cold]
    #[inline(never)]
    fn add(mut self: Box<Self>, node: Option<NodeId>, slot: u64, fact: Sentence) -> Box<Self> {
        let (phrase, value) = Phrase::with_text(&fact);
        self.contradiction.claims.push(Claim { node, slot: (slot > 0).then_some(slot), value });
        self.phrases.push(phrase);
        self
    }

    /// Passes the kinds to the context of the change, because a `Contradiction` has no fields for them.
    #[cold]
    #[inline(never)]
    pub(crate) fn report<P: Protocol>(self, change: &NodeChange<'_, P>) -> Box<Contradiction> {
        let kinds: Vec<(_, Values)> = self.phrases.into_iter().map(|phrase| (phrase.kind, phrase.values)).collect();
        change.context.report_kinds(kinds);
        Box::new(self.contradiction)
    }
}

/// A fact that is nothing but the command in a slot.
pub(crate) fn command_fact(command: &Command) -> Sentence {
    fact!("command"(command), "{command}")
}

/// Marks a fact as one about the state before the step.
pub(crate) fn earlier_fact(fact: Sentence) -> Sentence {
    fact!("earlier"(), "{why}, before").because(fact)
}
