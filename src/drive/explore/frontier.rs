//! The bookkeeping of a search: which states were found, and which of them wait to be expanded.

use std::collections::VecDeque;

use super::bounds::Bounds;
use super::expander::{Expansions, Failure};
use super::visited::{Entry, Fingerprints, ROOT, Tree};

/// All that changes when expanded states are added. Other threads can read the [`Tree`] meanwhile.
#[derive(Debug, Default)]
pub(super) struct Frontier {
    /// Of all states that were found.
    pub fingerprints: Fingerprints,
    /// The ids of the states that are found but not expanded.
    pub waiting: VecDeque<u32>,
    /// Whether the newest state comes first.
    is_stack: bool,
    /// The states that are not in the tree yet.
    pub added: Vec<Entry>,
    /// The number of moves that were tried.
    pub moves: u64,
    /// The depth of the state that was expanded last.
    pub depth: u16,
    /// Whether the limit of states is reached.
    pub is_full: bool,
    pub failure: Option<Failure>,
}

impl Frontier {
    /// Begins with the fingerprint of the root.
    pub(super) fn new(root: u64, is_stack: bool) -> Frontier {
        let mut frontier = Frontier { is_stack, ..Frontier::default() };
        frontier.fingerprints.insert(root);
        frontier.waiting.push_back(ROOT);
        frontier
    }

    /// The state to expand next.
    pub(super) fn next(&self) -> Option<u32> {
        if self.is_stack { self.waiting.back().copied() } else { self.waiting.front().copied() }
    }

    pub(super) fn has_stopped(&self) -> bool {
        self.is_full || self.failure.is_some()
    }

    /// Replaces the next states by their new successors, until the search has to stop. Empties `expansions`.
    pub(super) fn add(&mut self, tree: &Tree, bounds: &Bounds, expansions: &mut Expansions) {
        let mut start = 0;
        for (place, &(moves, end)) in expansions.states.iter().enumerate() {
            if self.has_stopped() {
                break;
            }
            let next = if self.is_stack { self.waiting.pop_back() } else { self.waiting.pop_front() };
            let parent = next.expect("an expanded state was waiting");
            (self.depth, self.moves) = (tree.entry(parent).depth, self.moves + moves as u64);
            for &(move_index, fingerprint) in &expansions.successors[std::mem::replace(&mut start, end)..end] {
                if let Ok(id) = u32::try_from(self.fingerprints.len())
                    && self.fingerprints.insert(fingerprint)
                {
                    self.added.push(Entry { parent, move_index, depth: self.depth + 1 });
                    self.waiting.push_back(id);
                }
            }
            self.failure = expansions.failure.take_if(|_| place + 1 == expansions.states.len());
            self.is_full = self.depth < bounds.depth && self.fingerprints.len() >= bounds.states as usize;
        }
        expansions.states.clear();
        expansions.successors.clear();
    }
}
