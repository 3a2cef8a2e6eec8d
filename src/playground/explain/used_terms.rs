//! The Raft terms that the logs show to have had a leader. Only a leader creates entries, so each entry proves one.
//!
//! A copy of the cluster can be able to elect a second leader in such a term: given nodes do not record the votes that
//! their logs imply, and an injected bug can make a candidate of an earlier term acceptable to them. A schedule that
//! relied on that would have no counterpart in the run that produced the logs, so `schedule.rs` skips these terms.

use std::cell::OnceCell;
use std::collections::BTreeSet;

use super::log_end::LogEnd;
use super::source::ExplainSource;
use crate::playground::view::WINDOW;

pub(super) struct UsedTerms<'a> {
    run: &'a dyn ExplainSource,
    /// The latest term of any entry. `None` in a protocol without Raft's elections.
    latest: Option<u64>,
    /// Reading whole logs is slow, and seldom needed.
    all: OnceCell<BTreeSet<u64>>,
}

impl<'a> UsedTerms<'a> {
    pub(super) fn of(run: &'a dyn ExplainSource) -> UsedTerms<'a> {
        let ends = if run.elects_by_votes() { LogEnd::of_all(run) } else { Vec::new() };
        UsedTerms { run, latest: ends.iter().map(|end| end.term).max(), all: OnceCell::new() }
    }

    /// Whether the term is early enough to be one of them, which is quick to tell.
    pub(super) fn may_contain(&self, term: u64) -> bool {
        Some(term) <= self.latest
    }

    pub(super) fn contains(&self, term: u64) -> bool {
        Some(term) == self.latest || (self.may_contain(term) && self.all.get_or_init(|| self.read()).contains(&term))
    }

    fn read(&self) -> BTreeSet<u64> {
        let mut terms = BTreeSet::new();
        let mut from = 1;
        loop {
            // A view shows only a part of each log.
            let view = self.run.view(Some(from));
            for card in &view.nodes {
                terms.extend(card.node.snapshot.iter().map(|snapshot| snapshot.epoch.number));
                terms.extend(card.node.slots.iter().map(|slot| slot.epoch.number));
            }
            from += WINDOW;
            if from > view.last_slot {
                return terms;
            }
        }
    }
}
