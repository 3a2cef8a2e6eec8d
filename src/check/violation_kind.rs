//! The kind and the values of a violation, by which the web app translates it.
//!
//! `Contradiction`, `Violation` and `ViolationCard` have no fields for them. So a check reports the kind to its
//! context, and the checker keeps it until the violation is serialized.

use std::cell::Cell;

use serde::Serialize;

use crate::protocol::view::Phrase;
use crate::protocol::{Invariant, NodeChange, Protocol, StepActivity, StepContext, Values};
use crate::types::{ClientId, NodeId};

/// What the text of a violation says, as data. Kinds and values can change with any release.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct ViolationKind {
    /// Selects the sentence: `two-leaders`.
    pub(crate) kind: &'static str,
    /// What the sentence names.
    #[cfg_attr(test, ts(type = "Record<string, string | number | boolean>"))]
    pub(crate) values: Values,
    /// One for each claim of the violation.
    #[serde(skip)]
    pub(crate) claims: Vec<Phrase>,
}

impl ViolationKind {
    /// Repeats a check that has just failed, this time with a context that listens. That spares all the checks that
    /// pass an indirection. `None` if the check gives only a text, as those of a user's protocol do.
    #[cold]
    pub(super) fn of_failed_check<P: Protocol>(
        invariant: &Invariant<P>,
        past: &P::InvariantState,
        change: &NodeChange<'_, P>,
    ) -> Option<ViolationKind> {
        let listener = Listener { context: change.context, reported: Cell::new(None) };
        (invariant.check)(past, &NodeChange { context: &listener, ..*change }).err()?;
        listener.reported.take()
    }
}

/// Passes all questions on to `context`.
struct Listener<'a, P: Protocol> {
    context: &'a dyn StepContext<P>,
    /// A check that makes several contradictions returns the last one.
    reported: Cell<Option<ViolationKind>>,
}

impl<P: Protocol> StepContext<P> for Listener<'_, P> {
    fn report_kinds(&self, kinds: Vec<(&'static str, Values)>) {
        let mut phrases = kinds.into_iter().map(|(kind, values)| Phrase { kind, values });
        let Some(Phrase { kind, values }) = phrases.next() else { return };
        self.reported.set(Some(ViolationKind { kind, values, claims: phrases.collect() }));
    }

    fn config(&self) -> &P::Config {
        self.context.config()
    }

    fn any_config(&self, is: &dyn Fn(&P::Config) -> bool) -> bool {
        self.context.any_config(is)
    }

    fn disk(&self, id: NodeId) -> &P::Durable {
        self.context.disk(id)
    }

    fn activity(&self, node: NodeId) -> StepActivity {
        self.context.activity(node)
    }

    fn notes(&self, node: NodeId, each: &mut dyn FnMut(&P::Note)) {
        self.context.notes(node, each);
    }

    fn sent(&self, node: NodeId, each: &mut dyn FnMut(NodeId, &P::Message)) {
        self.context.sent(node, each);
    }

    fn new_requests(&self, each: &mut dyn FnMut(ClientId, u64)) {
        self.context.new_requests(each);
    }
}
