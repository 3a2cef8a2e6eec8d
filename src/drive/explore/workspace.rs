//! The state on which moves are simulated.

use crate::check::Gaps;
use crate::protocol::explore::Explorable;

use super::bounds::SearchSpace;
use super::moves::Move;
use super::outline::Outline;
use super::state::{MoveError, SavedState, State};

/// A [`Workspace`] of any protocol. With this, the code of the search exists only once in the wasm package.
pub(super) trait Simulator {
    /// Returns to the saved state at this depth, and forgets the deeper ones.
    fn restore(&mut self, depth: usize);

    /// Applies a move to the state that was saved or restored last. Returns how many messages it has added.
    fn apply(&mut self, space: &SearchSpace, next: Move) -> Result<usize, MoveError>;

    /// Saves the state after a move.
    fn save(&mut self, space: &SearchSpace);

    /// Writes the outline of the state.
    fn outline(&mut self, space: &SearchSpace, outline: &mut Outline);
}

/// A state on which moves are tried and undone. This is much cheaper than a new copy for each move.
#[derive(Debug)]
pub(super) struct Workspace<P: Explorable> {
    state: State<P>,
    /// The states on the way to `state`, beginning with the root.
    path: Vec<SavedState<P>>,
    /// What was not checked after any of the moves.
    pub gaps: Gaps,
}

impl<P: Explorable> Workspace<P> {
    pub(super) fn new(space: &SearchSpace, root: &State<P>) -> Self {
        let mut state = root.fork();
        Workspace { path: vec![state.save(space, None)], state, gaps: Gaps::default() }
    }
}

impl<P: Explorable> Simulator for Workspace<P> {
    fn restore(&mut self, depth: usize) {
        self.state.restore(&self.path[depth], &self.path[self.path.len() - 1]);
        self.path.truncate(depth + 1);
    }

    fn apply(&mut self, space: &SearchSpace, next: Move) -> Result<usize, MoveError> {
        self.state.apply(space, next, &mut None)?;
        self.gaps.add_all(self.state.checked.checker.gaps());
        Ok(self.state.sent_since(&self.path[self.path.len() - 1]))
    }

    fn save(&mut self, space: &SearchSpace) {
        let saved = self.state.save(space, self.path.last());
        self.path.push(saved);
    }

    fn outline(&mut self, space: &SearchSpace, outline: &mut Outline) {
        self.state.outline(space, outline);
    }
}
