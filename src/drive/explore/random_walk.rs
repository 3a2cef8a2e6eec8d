//! Random walks: from the start, one random move after another.

use crate::protocol::explore::Explorable;
use crate::rng::{Purpose, Rng};

use super::state::{MoveError, enabled};
use super::{Explorer, ROOT, Status};

/// The most moves of a walk, if the bounds do not say less.
const MAX_MOVES: u16 = 200;

impl<P: Explorable> Explorer<P> {
    /// Takes one more walk. It ends when no move is possible or the bound of depth is reached.
    pub(super) fn walk(&mut self, seed: u64) {
        let (rng, max_moves) = (Rng::new(seed), self.space.bounds.depth.min(MAX_MOVES));
        self.walks += 1;
        let (mut state, mut path, mut moves) = (self.root.fork(), Vec::new(), Vec::new());
        for depth in 1..=max_moves {
            enabled(&self.space, &state, &mut moves);
            if moves.is_empty() {
                break;
            }
            let cause = [self.walks, u64::from(depth)];
            let move_index = rng.below(Purpose::RandomWalk, cause, moves.len() as u64);
            let move_index = u16::try_from(move_index).unwrap_or(0);
            path.push(move_index);
            (self.moves, self.depth) = (self.moves + 1, depth);
            match state.apply(&self.space, moves[usize::from(move_index)], &mut None) {
                Ok(()) => {
                    self.workspace.gaps.add_all(state.checked.checker.gaps());
                    let fingerprint = state.fingerprint(&self.space);
                    self.visited.insert(fingerprint, ROOT, 0, depth);
                }
                Err(MoveError::Broken(_)) => {
                    self.report(&path);
                    return;
                }
                Err(MoveError::Impossible) => break,
            }
        }
        if path.is_empty() {
            // No move is possible at the start, so all other walks would be empty, too.
            self.status = Status::Exhausted;
            return;
        }
        self.stop_if_full();
    }
}
