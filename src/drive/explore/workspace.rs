//! The state on which moves are tried.

use crate::check::Gaps;
use crate::protocol::explore::Explorable;

use super::bounds::SearchSpace;
use super::moves::Move;
use super::state::{MoveError, SavedState, State, enabled};

/// A state on which moves are tried and undone. This is much cheaper than a new copy for each move.
#[derive(Debug)]
pub(super) struct Workspace<P: Explorable> {
    pub state: State<P>,
    /// The state that was loaded last.
    base: SavedState<P>,
    /// A buffer for the moves of one state.
    moves: Vec<Move>,
    /// What was not checked after any of the moves.
    pub gaps: Gaps,
}

impl<P: Explorable> Workspace<P> {
    /// Begins with this state, whose fingerprint must be up to date.
    pub(super) fn new(state: &State<P>) -> Self {
        let state = state.fork();
        let base = state.snapshot(None);
        Workspace { state, base, moves: Vec::new(), gaps: Gaps::default() }
    }

    /// Replaces the state by a saved one.
    pub(super) fn load(&mut self, saved: SavedState<P>) {
        self.state.restore(&saved, &self.base);
        self.base = saved;
    }

    /// Tries each move of a saved state, and calls `on_state` after it, with its index and the new fingerprint. Stops at a
    /// move that breaks an invariant. Returns how many moves were tried, and the index of that move.
    pub(super) fn expand(
        &mut self,
        space: &SearchSpace,
        saved: SavedState<P>,
        mut on_state: impl FnMut(&Self, u16, u64),
    ) -> (u64, Option<u16>) {
        self.load(saved);
        enabled(space, &self.state, &mut self.moves);
        for (move_index, place) in (0..).zip(0..self.moves.len()) {
            let result = self.state.apply(space, self.moves[place], &mut None);
            if result.is_ok() {
                self.gaps.add_all(self.state.checked.checker.gaps());
                let fingerprint = self.state.fingerprint(space);
                on_state(self, move_index, fingerprint);
            }
            self.state.restore(&self.base, &self.base);
            if let Err(MoveError::Broken(_)) = result {
                return (u64::from(move_index) + 1, Some(move_index));
            }
        }
        (self.moves.len() as u64, None)
    }

    /// Saves the state after a move.
    pub(super) fn save(&self) -> SavedState<P> {
        self.state.snapshot(Some(&self.base))
    }

    /// The state that was loaded last.
    pub(super) fn base(&self) -> &SavedState<P> {
        &self.base
    }
}
