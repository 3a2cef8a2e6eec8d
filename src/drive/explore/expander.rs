//! Expands states: finds the fingerprints of their successors.
//!
//! A state that waits is only an id. Its outline is rebuilt along the path on which it was found, and the next path
//! usually begins in the same way, so only its end is new. The state itself is rebuilt in the same manner, but only if
//! the [`Memo`] does not know one of its moves.

use super::bounds::SearchSpace;
use super::memo::{Memo, Recalled};
use super::moves::Move;
use super::outline::Outline;
use super::state::MoveError;
use super::visited::{Entry, ROOT, Tree};
use super::workspace::Simulator;

/// What all threads read.
#[derive(Clone, Copy)]
pub(super) struct Shared<'a> {
    pub space: &'a SearchSpace,
    pub tree: &'a Tree,
    pub memo: &'a Memo,
}

/// Why the search cannot go on.
#[derive(Debug)]
pub(super) enum ExpansionError {
    /// The last of these moves from the root breaks an invariant.
    Broken(Vec<Move>),
    /// The simulation did not reach the state that was expected.
    Diverged,
}

/// The results of expanding some states.
#[derive(Debug, Default)]
pub(super) struct Expansions {
    pub states: Vec<ExpandedState>,
    /// The successors of all these states, one state after another.
    pub successors: Vec<Successor>,
    /// What happened in the last state.
    pub failure: Option<ExpansionError>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct ExpandedState {
    pub moves_tried: usize,
    /// Where its successors end in [`Expansions::successors`]. They begin where those of the state before end.
    pub successors_end: usize,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Successor {
    /// Which of the moves of the expanded state leads here.
    pub move_index: u16,
    pub fingerprint: u64,
}

/// A state on the present path.
#[derive(Debug, Default)]
struct Frame {
    id: u32,
    /// The index of the move that led here.
    move_index: u16,
    outline: Outline,
    moves: Vec<Move>,
}

/// The path to the state that was expanded last.
#[derive(Debug)]
pub(super) struct Expander {
    /// The states by depth. Those from `len` on are only buffers.
    frames: Vec<Frame>,
    len: usize,
    /// How many of the frames the simulator has saved.
    saved: usize,
    /// A buffer for the part of a path that has no frames yet: the id of each state and the index of the move to it.
    route: Vec<(u32, u16)>,
    /// A buffer for the state after a move.
    next: Outline,
    /// How many moves were simulated.
    pub simulated: u64,
}

impl Expander {
    pub(super) fn new(space: &SearchSpace, simulator: &mut dyn Simulator) -> Expander {
        let mut root = Frame { id: ROOT, ..Frame::default() };
        simulator.outline(space, &mut root.outline);
        root.outline.enabled(space, &mut root.moves);
        // Only the first move decides which of the messages at the start are ignored, so all receivers count as
        // changed.
        root.outline.core.receivers.iter_mut().for_each(|receiver| receiver.key = 0);
        Expander { frames: vec![root], len: 1, saved: 1, route: Vec::new(), next: Outline::default(), simulated: 0 }
    }

    /// Tries the moves of a state, up to the first one that fails.
    pub(super) fn expand(&mut self, shared: Shared<'_>, simulator: &mut dyn Simulator, id: u32, out: &mut Expansions) {
        let mut tried = 0;
        if shared.tree.entry(id).depth < shared.space.bounds.depth {
            out.failure = self.try_moves(shared, simulator, id, &mut tried, &mut out.successors).err();
        }
        out.states.push(ExpandedState { moves_tried: tried, successors_end: out.successors.len() });
    }

    fn try_moves(
        &mut self,
        shared: Shared<'_>,
        simulator: &mut dyn Simulator,
        id: u32,
        tried: &mut usize,
        successors: &mut Vec<Successor>,
    ) -> Result<(), ExpansionError> {
        self.rebuild(shared, simulator, id)?;
        for (move_index, place) in (0..).zip(0..self.frames[self.len - 1].moves.len()) {
            *tried += 1;
            let frame = &self.frames[self.len - 1];
            let next = frame.moves[place];
            let core = match shared.memo.recall(&frame.outline, next, &mut self.next.messages) {
                Recalled::Core(core) => core,
                Recalled::Unknown if self.simulate(shared, simulator, next)? => &self.next.core,
                Recalled::Unknown | Recalled::Impossible => continue,
            };
            let fingerprint = core.fingerprint(shared.space, &self.next.messages);
            successors.push(Successor { move_index, fingerprint });
        }
        Ok(())
    }

    /// Makes a state the last frame.
    fn rebuild(
        &mut self,
        shared: Shared<'_>,
        simulator: &mut dyn Simulator,
        mut id: u32,
    ) -> Result<(), ExpansionError> {
        // Climb the tree to the deepest ancestor that is already on the path. At the latest, that is the root.
        let mut depth = usize::from(shared.tree.entry(id).depth);
        self.route.clear();
        while depth >= self.len || self.frames[depth].id != id {
            let Entry { parent, move_index, .. } = shared.tree.entry(id);
            self.route.push((id, move_index));
            id = parent;
            depth -= 1;
        }
        self.len = depth + 1;
        self.saved = self.saved.min(self.len);

        // Descend again, and add a frame for each state.
        while let Some((id, move_index)) = self.route.pop() {
            let parent = &self.frames[self.len - 1];
            let next = *parent.moves.get(usize::from(move_index)).ok_or(ExpansionError::Diverged)?;
            match shared.memo.recall(&parent.outline, next, &mut self.next.messages) {
                Recalled::Core(core) => self.next.core.copy_from(core),
                Recalled::Unknown if self.simulate(shared, simulator, next)? => {
                    simulator.save(shared.space);
                    self.saved += 1;
                }
                Recalled::Unknown | Recalled::Impossible => return Err(ExpansionError::Diverged),
            }
            if self.frames.len() == self.len {
                self.frames.push(Frame::default());
            }
            let frame = &mut self.frames[self.len];
            frame.id = id;
            frame.move_index = move_index;
            std::mem::swap(&mut frame.outline, &mut self.next);
            frame.outline.enabled(shared.space, &mut frame.moves);
            self.len += 1;
        }
        Ok(())
    }

    /// The move that led to the frame at this depth.
    fn move_to(&self, depth: usize) -> Move {
        self.frames[depth - 1].moves[usize::from(self.frames[depth].move_index)]
    }

    /// Simulates a move of the last frame, and outlines the result in `self.next`. Returns whether it is possible.
    fn simulate(
        &mut self,
        shared: Shared<'_>,
        simulator: &mut dyn Simulator,
        next: Move,
    ) -> Result<bool, ExpansionError> {
        let space = shared.space;
        let from = &self.frames[self.len - 1].outline;
        self.simulated += (self.len - self.saved) as u64 + 1;
        simulator.restore(self.saved - 1);
        if self.saved < self.len {
            // The memo has supplied the last frames, so the simulator must catch up with them first.
            for depth in self.saved..self.len {
                simulator.apply(space, self.move_to(depth)).map_err(|_| ExpansionError::Diverged)?;
                simulator.save(space);
            }
            simulator.outline(space, &mut self.next);
            // If it arrives elsewhere, the memo was wrong or the protocol is not deterministic.
            if self.next.core.key() != from.core.key() || self.next.messages != from.messages {
                return Err(ExpansionError::Diverged);
            }
            self.saved = self.len;
        }
        let to = match simulator.apply(space, next) {
            Ok(sent) => {
                simulator.outline(space, &mut self.next);
                Some((&self.next, sent))
            }
            Err(MoveError::Impossible) => None,
            Err(MoveError::Broken(_)) => {
                let mut path = Vec::new();
                for depth in 1..self.len {
                    path.push(self.move_to(depth));
                }
                path.push(next);
                return Err(ExpansionError::Broken(path));
            }
        };
        shared.memo.learn(from, next, to);
        Ok(to.is_some())
    }
}
