//! The bookkeeping of a search: which states were found, and which of them wait to be expanded.

use std::collections::VecDeque;

use super::bounds::Bounds;
use super::expander::{ExpansionError, Expansions, Successor};
use super::visited::{Entry, Fingerprints, ROOT, Tree};

/// All that changes when expanded states are added. Other threads can read the [`Tree`] meanwhile.
#[derive(Debug, Default)]
pub(super) struct Frontier {
    /// The fingerprints of all states that were found.
    pub fingerprints: Fingerprints,
    /// The ids of the states that are found but not expanded.
    pub waiting: VecDeque<u32>,
    /// Whether `waiting` is a stack and not a queue.
    is_depth_first: bool,
    /// The states that are not in the tree yet.
    pub added: Vec<Entry>,
    /// The number of moves that were tried.
    pub moves: u64,
    /// The depth of the state that was expanded last.
    pub depth: u16,
    /// Whether the limit of states is reached.
    pub is_full: bool,
    pub failure: Option<ExpansionError>,
}

impl Frontier {
    /// Begins with the fingerprint of the root.
    pub(super) fn new(root: u64, is_depth_first: bool) -> Frontier {
        let mut frontier = Frontier { is_depth_first, ..Frontier::default() };
        frontier.fingerprints.insert(root);
        frontier.waiting.push_back(ROOT);
        frontier
    }

    /// The state to expand next.
    pub(super) fn next(&self) -> Option<u32> {
        if self.is_depth_first { self.waiting.back().copied() } else { self.waiting.front().copied() }
    }

    pub(super) fn has_stopped(&self) -> bool {
        self.is_full || self.failure.is_some()
    }

    /// Replaces the next states by their new successors, until the search has to stop. Empties `expansions`.
    pub(super) fn add(&mut self, tree: &Tree, bounds: &Bounds, expansions: &mut Expansions) {
        let mut successors_start = 0;
        for (place, expanded) in expansions.states.iter().enumerate() {
            if self.has_stopped() {
                break;
            }
            let next = if self.is_depth_first { self.waiting.pop_back() } else { self.waiting.pop_front() };
            let parent = next.expect("an expanded state was waiting");
            self.depth = tree.entry(parent).depth;
            self.moves += expanded.moves_tried as u64;

            let successors = &expansions.successors[successors_start..expanded.successors_end];
            successors_start = expanded.successors_end;
            for &Successor { move_index, fingerprint } in successors {
                // The id of a state is the number of states that were found before it.
                if let Ok(id) = u32::try_from(self.fingerprints.len())
                    && self.fingerprints.insert(fingerprint)
                {
                    self.added.push(Entry { parent, move_index, depth: self.depth + 1 });
                    self.waiting.push_back(id);
                }
            }

            let is_last = place + 1 == expansions.states.len();
            if is_last {
                self.failure = expansions.failure.take();
            }
            // A state at the bound of depth has no successors, so it needs no room.
            let may_add_states = self.depth < bounds.depth;
            self.is_full = may_add_states && self.fingerprints.len() >= bounds.states as usize;
        }
        expansions.states.clear();
        expansions.successors.clear();
    }
}
