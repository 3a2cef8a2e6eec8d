//! Searches for an order of the requests about one key that explains all answers, for any model.
//!
//! The search builds the order from the front. A *position* is what matters about an order so far: the state that it
//! leads to, and the *open* requests. Those are the requests that are not in the order yet, and were called before the
//! first return among them; any other would violate real time by coming next. A position without open requests is a
//! solution.
//!
//! `moves.rs` lists what can come next. The search follows the best move and queues the others. At a dead end it takes
//! a queued move from the position that has come furthest, and it visits no position twice (Lowe, 2017).
//!
//! Four rules prune the search without excluding a solution:
//!
//! 1. **A request that changes nothing comes as early as possible.** If a solution has it later, it can move to the
//!    first position where it is open and fits, because no other request depends on it.
//! 2. **A request that overwrites hides others.** Each open request that fits every state could have come directly
//!    before it, without a trace. So it may be left out from then on, and the search need not try all subsets of them.
//! 3. **A state that no remaining request can set stays** until all requests that need it are in the order, because
//!    there is no way back to it.
//! 4. **It is better to have spent fewer requests with an unknown outcome.** They need never take effect, so a spare
//!    one does no harm. A position that was reached with some of them is not visited again with more.

use std::collections::{BinaryHeap, HashMap};
use std::hash::BuildHasher;
use std::ops::Range;

use foldhash::fast::FixedState;

use super::moves::{Breadth, Choice, Move, Moves, Point, Unknowns};
use super::problem::{Problem, Request, Role};
use super::spent::{NOTHING_SPENT, Spent, SpentSet};
use super::states::{ANYTHING, State, narrow};
use crate::check::linearizability::limit::Limit;
use crate::check::linearizability::model::{After, Before, Model};

/// Before the search spends a request with an unknown outcome, it backtracks over this many requests to find a way
/// without one. Otherwise it would waste those that it needs later.
const SPENDING_PENALTY: u32 = 24;
/// Rule 3 looks this many requests ahead. A wrong answer further on must not stop the search here, because the search
/// for a conflict begins where this one stops.
const LOOKAHEAD: u32 = 200;
/// What a position costs besides its open requests. With this, a step keeps about four bytes.
const STEPS_PER_POSITION: u64 = 20;
/// What it costs to queue a move.
const STEPS_PER_QUEUED_MOVE: u64 = 6;
/// Shifting this many open requests in their list counts as one step.
const SHIFTS_PER_STEP: u64 = 16;
/// An index at which [`Search::positions`] has nothing. Unlike an `Option`, it takes no extra memory.
const NO_POSITION: u32 = u32::MAX;

/// A node of the search tree.
#[derive(Clone, Copy)]
struct Position {
    point: Point,
    /// The requests with an unknown outcome that are in the order so far.
    spent: SpentSet,
    /// Where its open requests begin in [`Search::open_lists`]. They end where those of the next position begin.
    open_start: u32,
    /// Lowers the priority of its moves: the penalties for all requests spent since its path last got furthest.
    penalty: u32,
    parent: u32,
    reached_by: Move,
    /// The previous position with the same hash, which makes a linked list for each entry of [`Search::by_hash`].
    same_hash: u32,
}

/// A move, with the position that it starts from and the state that it leads to.
#[derive(Clone, Copy)]
struct Edge {
    from: u32,
    how: Move,
    state: u32,
}

/// An [`Edge`] that waits in the queue. The greatest is tried first, so the order of the fields matters.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct QueuedMove {
    /// How many requests its position has called, minus penalties.
    priority: i64,
    /// At equal priority the newest position wins, as in a depth-first search.
    from: u32,
    /// Higher for the more promising moves from one position.
    preference: u32,
    how: Move,
    state: u32,
}

/// How far the search has come, at the position that has come furthest.
struct Furthest {
    called: u32,
    first_return: u64,
    /// The step count when the search got there.
    steps: u64,
}

/// Why [`Search::run`] has returned.
pub(super) enum SearchStatus {
    /// An order exists; see [`Search::order`].
    Found,
    /// There is no order.
    Exhausted,
    /// The steps, the time or the patience have run out. The search can go on.
    Paused,
}

/// A search that can be paused and resumed.
pub(super) struct Search<'a, M: Model + ?Sized> {
    problem: Problem<'a, M>,
    spent: Spent,
    /// All positions that were kept, in the order of their discovery.
    positions: Vec<Position>,
    /// The open requests of all positions, one list after another. Each has indexes into [`Problem::timed`], in the
    /// order of the returns.
    open_lists: Vec<u32>,
    /// The latest position for each hash.
    by_hash: HashMap<u64, u32, FixedState>,
    untried: BinaryHeap<QueuedMove>,
    moves: Moves,
    furthest: Furthest,
    /// The place of the request whose return the search has not got past: the first open one at `furthest`.
    pub(super) blocked: usize,
}

impl<'a, M: Model + ?Sized> Search<'a, M> {
    pub(super) fn new(problem: Problem<'a, M>) -> Self {
        let count = problem.timed.len();
        Search {
            spent: Spent::new(problem.classes.len()),
            positions: Vec::with_capacity(count + 1),
            open_lists: Vec::with_capacity(4 * count),
            by_hash: HashMap::default(),
            untried: BinaryHeap::new(),
            moves: Moves::default(),
            furthest: Furthest { called: 0, first_return: 0, steps: problem.steps },
            blocked: 0,
            problem,
        }
    }

    /// The work so far, including the preparation of the problem.
    pub(super) fn steps(&self) -> u64 {
        self.problem.steps
    }

    /// Starts or resumes the search. It pauses at `limit`, which also counts the steps of earlier runs, or at a dead
    /// end after more than `patience` steps without getting further.
    pub(super) fn run(&mut self, limit: Limit<'_>, patience: u64) -> SearchStatus {
        // The step count at which to look at the limit again. Reading the clock for every move would be too slow.
        let mut next_stop = 0;
        // The best move from the newest position, which bypasses the queue.
        let mut next = None;
        if self.positions.is_empty() {
            next = Some(Edge { from: NO_POSITION, how: Move::Start, state: narrow(self.problem.start) });
        }
        loop {
            let edge = match next.take() {
                Some(edge) => edge,
                None => {
                    let is_stalled = self.steps() - self.furthest.steps > patience;
                    if is_stalled && !self.untried.is_empty() {
                        return SearchStatus::Paused;
                    }
                    let Some(QueuedMove { from, how, state, .. }) = self.untried.pop() else {
                        return SearchStatus::Exhausted;
                    };
                    Edge { from, how, state }
                }
            };
            if self.steps() > next_stop {
                next_stop = limit.next_stop(self.steps());
                if self.steps() > next_stop {
                    // The highest priority makes the next run resume with this very move.
                    let Edge { from, how, state } = edge;
                    self.untried.push(QueuedMove { priority: i64::MAX, from, preference: 0, how, state });
                    return SearchStatus::Paused;
                }
            }

            if let Move::Consider(breadth) = edge.how {
                next = self.expand(edge.from, Some(breadth));
                continue;
            }
            let position = self.follow(edge, &mut |_| ());
            let has_open_requests = self.open_lists.len() > position.open_start as usize;
            if !has_open_requests {
                self.positions.push(position);
                return SearchStatus::Found;
            }
            if self.keep(position) {
                next = self.expand(narrow(self.positions.len() - 1), None);
            } else {
                self.open_lists.truncate(position.open_start as usize);
            }
        }
    }

    /// Where the open requests of a stored position are in `open_lists`.
    fn open_range(&self, position: u32) -> Range<usize> {
        let next = self.positions.get(position as usize + 1);
        let end = next.map_or(self.open_lists.len(), |next| next.open_start as usize);
        self.positions[position as usize].open_start as usize..end
    }

    /// Computes the position after a move, and appends its open requests to `open_lists`. The caller must either store
    /// the position or remove them again. `on_placed` gets the requests that rule 1 puts directly after the move.
    fn follow(&mut self, edge: Edge, on_placed: &mut impl FnMut(&Request)) -> Position {
        let mut position = Position {
            point: Point { called: 0, state: edge.state, hidden: 0 },
            spent: NOTHING_SPENT,
            open_start: narrow(self.open_lists.len()),
            penalty: 0,
            parent: edge.from,
            reached_by: edge.how,
            same_hash: NO_POSITION,
        };
        let mut parent_open = 0..0;
        if let Some(parent) = self.positions.get(edge.from as usize) {
            position.point = Point { state: edge.state, ..parent.point };
            position.spent = parent.spent;
            position.penalty = parent.penalty;
            parent_open = self.open_range(edge.from);
        }

        // The open request that the move is done with.
        let mut closed = None;
        match edge.how {
            Move::Apply(index) | Move::LeaveOut(index) => closed = Some(index),
            Move::Spend(class) => {
                position.penalty += SPENDING_PENALTY;
                if !self.problem.is_plentiful(class) {
                    position.spent = self.spent.with(position.spent, class);
                }
            }
            Move::Start | Move::Consider(_) => {}
        }
        if self.overwrites(edge.how) {
            // Rule 2: every request that is called by now could have come directly before this one.
            position.point.hidden = position.point.called;
        }

        self.inherit_open_requests(&mut position.point, parent_open, closed, on_placed);
        self.call_more_requests(&mut position, on_placed);
        position
    }

    /// Copies the open requests of the parent to the end of `open_lists`, except for `closed` and those that rule 1
    /// places now. Also lowers `point.hidden` as far as it can without changing its meaning, so that equivalent
    /// positions have equal values.
    #[inline]
    fn inherit_open_requests(
        &mut self,
        point: &mut Point,
        parent_open: Range<usize>,
        closed: Option<u32>,
        on_placed: &mut impl FnMut(&Request),
    ) {
        self.problem.steps += parent_open.len() as u64;
        let mut hidden = 0;
        for at in parent_open {
            let index = self.open_lists[at];
            if Some(index) == closed || self.place_if_read_only(index, point.state, on_placed) {
                continue;
            }
            self.open_lists.push(index);
            if point.hides(index, &self.problem.timed[index as usize]) {
                hidden = hidden.max(index + 1);
            }
        }
        point.hidden = hidden;
    }

    /// Advances in time, opening each request that is called by the first return of an open one. The open requests of
    /// `position` must be the end of `open_lists`, and stay sorted by their returns.
    #[inline]
    fn call_more_requests(&mut self, position: &mut Position, on_placed: &mut impl FnMut(&Request)) {
        let open_start = position.open_start as usize;
        let point = &mut position.point;
        while let Some(&Request { call, end, .. }) = self.problem.timed.get(point.called as usize) {
            if let Some(first) = self.open_lists.get(open_start)
                && self.problem.timed[*first as usize].end < call
            {
                break;
            }
            if !self.place_if_read_only(point.called, point.state, on_placed) {
                let returns_earlier = |index: &u32| self.problem.timed[*index as usize].end <= end;
                let at = open_start + self.open_lists[open_start..].partition_point(returns_earlier);
                self.problem.steps += (self.open_lists.len() - at) as u64 / SHIFTS_PER_STEP;
                self.open_lists.insert(at, point.called);
            }
            point.called += 1;
            self.problem.steps += 1;
        }
    }

    /// Rule 1: if a timed request fits `state` and leaves it as it is, passes it to `on_placed` and returns true.
    #[inline]
    fn place_if_read_only(&mut self, index: u32, state: u32, on_placed: &mut impl FnMut(&Request)) -> bool {
        let state = state as State;
        let request = self.problem.timed[index as usize];
        // The result must be compared, because even a read turns `ANYTHING` into the state that it has found.
        let is_placed = request.after == After::Same && self.problem.step(state, &request) == Some(state);
        if is_placed {
            on_placed(&request);
        }
        is_placed
    }

    /// Whether a move appends a request that [overwrites](Request::overwrites).
    fn overwrites(&self, how: Move) -> bool {
        match how {
            Move::Apply(index) => self.problem.timed[index as usize].overwrites(),
            Move::Spend(class) => self.problem.members(class as usize)[0].overwrites(),
            Move::Start | Move::LeaveOut(_) | Move::Consider(_) => false,
        }
    }

    /// Stores the position that [`Search::follow`] has just returned, unless it is hopeless or no better than a known
    /// one. Returns whether it was stored.
    fn keep(&mut self, mut position: Position) -> bool {
        if self.has_lost_needed_state(&position) {
            return false;
        }
        // With an empty queue no other path can lead here, which saves the hash table. But this path can: spending
        // closes no request, so it may go in a circle.
        let may_be_revisited = !self.untried.is_empty() || matches!(position.reached_by, Move::Spend(_));
        if may_be_revisited && !self.register_if_new(&mut position) {
            return false;
        }
        self.problem.steps += STEPS_PER_POSITION;

        let called = position.point.called;
        let first = &self.problem.timed[self.open_lists[position.open_start as usize] as usize];
        let is_furthest = (called, first.end) > (self.furthest.called, self.furthest.first_return);
        if is_furthest || self.positions.is_empty() {
            self.furthest = Furthest { called, first_return: first.end, steps: self.problem.steps };
            self.blocked = first.place;
            position.penalty = 0;
        }
        self.positions.push(position);
        true
    }

    /// Rule 3: whether the move to a new position has left a state that an answer still needs and nothing can restore.
    fn has_lost_needed_state(&self, position: &Position) -> bool {
        let Some(parent) = self.positions.get(position.parent as usize) else { return false };
        let previous = parent.point.state;
        // `usage` does not know which states a computing request can lead to.
        if self.problem.computes || previous == position.point.state || previous as State == ANYTHING {
            return false;
        }

        // A request that is yet to be called, or one with an unknown outcome, may still restore the state.
        let usage = self.problem.usage[previous as usize];
        let called = position.point.called;
        let has_uncalled_writer = usage.writers_end > called;
        if has_uncalled_writer || usage.has_unknown_writer {
            return false;
        }

        // Otherwise only an open request can.
        let open_indexes = &self.open_lists[position.open_start as usize..];
        let open = || open_indexes.iter().map(|index| &self.problem.timed[*index as usize]);
        let needs_it = |request: &Request| request.before == Before::Is(previous) && request.role == Role::Answered;
        let restores_it = |request: &Request| request.after == After::Is(previous);

        let is_needed_soon = (called + 1..called + LOOKAHEAD).contains(&usage.readers_end);
        let is_needed = is_needed_soon || open().any(needs_it);
        is_needed && !open().any(restores_it)
    }

    /// Returns false if a known position is at least as good as a new one. Otherwise enters the new one into `by_hash`,
    /// and the caller must store it next.
    #[inline]
    fn register_if_new(&mut self, position: &mut Position) -> bool {
        let Point { called, state, hidden } = position.point;
        let open = &self.open_lists[position.open_start as usize..];
        // `hidden` and `spent` are not hashed, because they need not be equal.
        let hash = FixedState::default().hash_one((called, state, open));
        let latest = self.by_hash.entry(hash).or_insert(NO_POSITION);
        position.same_hash = *latest;

        let mut candidate = *latest;
        while let Some(known) = self.positions.get(candidate as usize) {
            self.problem.steps += 1;
            let next = self.positions.get(candidate as usize + 1);
            let known_open = known.open_start as usize..next.map_or(position.open_start, |it| it.open_start) as usize;
            // A position has all the options of another if it may leave out more (rule 2) and has spent less (rule 4).
            let is_as_good = (known.point.called, known.point.state) == (called, state)
                && known.point.hidden >= hidden
                && self.spent.includes(position.spent, known.spent, &mut self.problem.steps)
                && self.open_lists[known_open] == *open;
            if is_as_good {
                return false;
            }
            candidate = known.same_hash;
        }
        *latest = narrow(self.positions.len());
        true
    }

    /// Finds the moves from a stored position, with the requests of unknown outcome that `breadth` selects, if any.
    /// Returns the most promising move and queues the others.
    fn expand(&mut self, from: u32, breadth: Option<Breadth>) -> Option<Edge> {
        let position = self.positions[from as usize];
        let open = &self.open_lists[self.open_range(from)];
        let priority = |penalty: u32| i64::from(position.point.called) - i64::from(position.penalty + penalty);
        if breadth.is_some() {
            self.problem.steps += self.spent.move_to(position.spent);
        }
        let unknowns = breadth.map(|breadth| Unknowns { spent: &self.spent, breadth });
        let has_more = self.moves.find(&mut self.problem, position.point, open, unknowns);

        if has_more {
            // Queues another look at this position, for when the cheaper options have failed.
            let wider = if breadth.is_none() { Breadth::Likely } else { Breadth::All };
            let must_spend = breadth.is_none() && self.needs_unknown_writer(open[0]);
            let penalty = if must_spend { 0 } else { penalty_for(wider) };
            let how = Move::Consider(wider);
            self.untried.push(QueuedMove { priority: priority(penalty), from, preference: 0, how, state: 0 });
        }

        let (best, others) = self.moves.choices.split_first()?;
        self.problem.steps += STEPS_PER_QUEUED_MOVE * others.len() as u64;
        let priority = priority(breadth.map_or(0, penalty_for));
        for (preference, &Choice { how, state, .. }) in (1..).zip(others.iter().rev()) {
            self.untried.push(QueuedMove { priority, from, preference, how, state });
        }
        Some(Edge { from, how: best.how, state: best.state })
    }

    /// Whether a timed request needs a state that no timed request can lead to.
    fn needs_unknown_writer(&self, index: u32) -> bool {
        let Before::Is(needed) = self.problem.timed[index as usize].before else { return false };
        self.problem.usage[needed as usize].writers_end == 0 && !self.problem.computes
    }

    /// The order that the search has found, as places in the history. Call this only after [`SearchStatus::Found`], and
    /// only for a problem without [`Role::Optional`], since all requests that were left out are taken to be hidden.
    pub(super) fn order(mut self) -> Vec<usize> {
        let solution = narrow(self.positions.len() - 1);
        let parent = |at: &u32| Some(self.positions[*at as usize].parent).filter(|parent| *parent != NO_POSITION);
        let path_to_start: Vec<u32> = std::iter::successors(Some(solution), parent).collect();

        let mut order = Vec::with_capacity(self.problem.timed.len());
        let mut hidden = Vec::new();
        let mut last_overwrite = 0;
        let mut spent_per_class = vec![0; self.problem.classes.len()];
        for at in path_to_start.into_iter().rev() {
            let Position { parent, reached_by, point, .. } = self.positions[at as usize];
            if self.overwrites(reached_by) {
                last_overwrite = order.len();
            }
            match reached_by {
                Move::Apply(index) => order.push(self.problem.timed[index as usize].place),
                Move::LeaveOut(index) => {
                    let place = self.problem.timed[index as usize].place;
                    hidden.push(HiddenRequest { place, overwrite: last_overwrite });
                }
                Move::Spend(class) => {
                    let spent = &mut spent_per_class[class as usize];
                    let first = self.problem.classes[class as usize].start;
                    order.push(self.problem.unknown[first + *spent].place);
                    *spent += 1;
                }
                Move::Start | Move::Consider(_) => {}
            }
            // Positions do not record the requests that rule 1 has placed, so repeat the move to get them.
            let edge = Edge { from: parent, how: reached_by, state: point.state };
            let repeated = self.follow(edge, &mut |request| order.push(request.place));
            self.open_lists.truncate(repeated.open_start as usize);
        }
        insert_hidden(order, &hidden)
    }
}

/// How much to lower the priority of the moves that are found with this breadth.
#[inline]
fn penalty_for(breadth: Breadth) -> u32 {
    match breadth {
        Breadth::Likely => SPENDING_PENALTY,
        Breadth::All => 3 * SPENDING_PENALTY,
    }
}

/// A request that rule 2 has left out of an order.
struct HiddenRequest {
    /// The place in the history.
    place: usize,
    /// The index in the order of the request that hides it.
    overwrite: usize,
}

/// Puts each hidden request directly before the one that hides it. `hidden` must be sorted by `overwrite`.
fn insert_hidden(order: Vec<usize>, hidden: &[HiddenRequest]) -> Vec<usize> {
    if hidden.is_empty() {
        return order;
    }
    let mut whole = Vec::with_capacity(order.len() + hidden.len());
    let mut copied = 0;
    for &HiddenRequest { place, overwrite } in hidden {
        whole.extend_from_slice(&order[copied..overwrite]);
        whole.push(place);
        copied = overwrite;
    }
    whole.extend_from_slice(&order[copied..]);
    whole
}
