//! Random walks: from the start, one random move after another.

use crate::protocol::explore::Explorable;
use crate::rng::{Purpose, Rng};

use super::outline::Outline;
use super::state::MoveError;
use super::{Explorer, Status};

/// The most moves of a walk, if the bounds do not say less.
const MAX_MOVES: u16 = 200;

impl<P: Explorable> Explorer<P> {
    /// Takes one more walk. It ends when no move is possible or the bound of depth is reached.
    pub(super) fn walk(&mut self, seed: u64) {
        let rng = Rng::new(seed);
        let max_moves = self.space.bounds.depth.min(MAX_MOVES);
        self.walks += 1;
        let mut state = self.root.fork();
        let mut path = Vec::new();
        let mut moves = Vec::new();
        let mut outline = Outline::default();
        state.outline(&self.space, &mut outline);
        for depth in 1..=max_moves {
            outline.enabled(&self.space, &mut moves);
            if moves.is_empty() {
                break;
            }
            let cause = [self.walks, u64::from(depth)];
            let move_index = rng.below(Purpose::RandomWalk, cause, moves.len() as u64);
            let next = moves[usize::try_from(move_index).unwrap_or(0)];
            path.push(next);
            self.frontier.moves += 1;
            self.frontier.depth = depth;
            match state.apply(&self.space, next, &mut None) {
                Ok(()) => {
                    self.workers[0].workspace.gaps.add_all(state.checked.checker.gaps());
                    state.outline(&self.space, &mut outline);
                    self.frontier.fingerprints.insert(outline.fingerprint(&self.space));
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
        if self.frontier.fingerprints.len() >= self.space.bounds.states as usize {
            self.status = Status::Full;
        }
    }
}
