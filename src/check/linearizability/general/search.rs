//! Searches for an order of the requests about one key that explains all answers, for any model.
//!
//! A position of the search is a state and the *open* requests: those that are not in the order yet, and were called
//! before the first return among them. The search always goes on from the position that has come furthest, and visits
//! none twice (Lowe, 2017). `moves.rs` chooses what can come next. These rules exclude no solution:
//!
//! - **A request that changes nothing comes as early as possible.**
//! - **A request that overwrites can hide others.** Each open request that fits every state could have come directly
//!   before it, without a trace. So it may be left out from then on, and the search need not try all subsets of them.
//! - **A state that no remaining request can set stays** until all requests that need it are in the order.
//! - **Fewer used requests with an unknown outcome are better.** A position that was reached with some of them is not
//!   visited again with more.

use std::collections::{BinaryHeap, HashMap};
use std::hash::BuildHasher;

use foldhash::fast::FixedState;

use super::moves::{Choice, Move, Moves, Point, Scope};
use super::problem::{ANYTHING, Problem, Request, Role, State, narrow};
use super::spent::{Set, Spent};
use crate::check::linearizability::limit::Limit;
use crate::check::linearizability::model::{After, Before, Model};

/// Before the search spends a request with an unknown outcome, it goes back over so many requests to find a way without
/// one. Else it would waste those that it needs later.
const THRIFT: u32 = 24;
/// The third rule looks so many requests ahead. A wrong answer further on must not stop the search here, because the
/// search for a conflict begins where this one stops.
const LOOKAHEAD: u32 = 200;
/// What a position costs besides its open requests. With this, a step keeps about four bytes.
const STEPS_PER_POSITION: u64 = 20;
const NONE: u32 = u32::MAX;

#[derive(Clone, Copy)]
struct Position {
    // These three are those of `Point`.
    called: u32,
    state: u32,
    hidden: u32,
    spent: Set,
    /// Where its open requests begin in `Search::lists`.
    list: u32,
    /// Lowers the priority for each request that was spent without progress so far.
    debt: u32,
    parent: u32,
    reached_by: Move,
    /// An earlier position with the same hash.
    twin: u32,
}

pub(super) enum Progress {
    /// An order exists; see [`Search::order`].
    Found,
    /// There is no order.
    Exhausted,
    /// The steps, the time or the patience have run out. The search can go on.
    Paused,
}

pub(super) struct Search<'a, M: Model + ?Sized> {
    problem: Problem<'a, M>,
    spent: Spent,
    positions: Vec<Position>,
    /// The open requests of all positions, each list in the order of the returns.
    lists: Vec<u32>,
    by_hash: HashMap<u64, u32, FixedState>,
    /// The moves that are not tried yet: their priority, their position, their rank, and the move with its state.
    untried: BinaryHeap<(i64, u32, u32, Move, u32)>,
    moves: Moves,
    /// The most requests that a position has called, the first return there, and the steps until then.
    furthest: (u32, u64, u64),
    /// The place of the request with that return.
    pub(super) blocked: usize,
}

impl<'a, M: Model + ?Sized> Search<'a, M> {
    pub(super) fn new(problem: Problem<'a, M>) -> Self {
        let count = problem.timed.len();
        Search {
            spent: Spent::new(problem.classes.len()),
            positions: Vec::with_capacity(count + 1),
            lists: Vec::with_capacity(4 * count),
            by_hash: HashMap::default(),
            untried: BinaryHeap::new(),
            moves: Moves::default(),
            furthest: (0, 0, problem.steps),
            blocked: 0,
            problem,
        }
    }

    pub(super) fn steps(&self) -> u64 {
        self.problem.steps
    }

    /// Goes on until it reaches the limit, which counts all its steps, or has taken `patience` steps without getting
    /// further.
    pub(super) fn run(&mut self, limit: Limit<'_>, patience: u64) -> Progress {
        let mut stop = 0;
        let mut next = self.positions.is_empty().then(|| (NONE, Move::Start, narrow(self.problem.start)));
        loop {
            if next.is_none() && !self.untried.is_empty() && self.steps() - self.furthest.2 > patience {
                return Progress::Paused;
            }
            let Some((from, how, state)) = next.take().or_else(|| self.untried.pop().map(|it| (it.1, it.3, it.4)))
            else {
                return Progress::Exhausted;
            };
            if self.steps() > stop {
                stop = limit.next_stop(self.steps());
            }
            if self.steps() > stop {
                self.untried.push((i64::MAX, from, 0, how, state));
                return Progress::Paused;
            }
            if let Move::Consider(scope) = how {
                next = self.expand(from, Some(scope));
                continue;
            }
            let position = self.make(from, how, state, &mut |_| ());
            if self.lists.len() == position.list as usize {
                self.positions.push(position);
                return Progress::Found;
            }
            if self.keep(position) {
                next = self.expand(narrow(self.positions.len() - 1), None);
            } else {
                self.lists.truncate(position.list as usize);
            }
        }
    }

    fn open(&self, position: u32) -> std::ops::Range<usize> {
        let end = self.positions.get(position as usize + 1).map_or(self.lists.len(), |next| next.list as usize);
        self.positions[position as usize].list as usize..end
    }

    /// The position after a move, whose open requests are then the end of `lists`. `placed` gets the requests that
    /// follow the move without a choice.
    fn make(&mut self, from: u32, how: Move, state: u32, placed: &mut impl FnMut(&Request)) -> Position {
        let list = self.lists.len();
        let mut position = Position {
            called: 0,
            state,
            hidden: 0,
            spent: 0,
            debt: 0,
            list: narrow(list),
            parent: from,
            reached_by: how,
            twin: NONE,
        };
        let mut gone = NONE;
        let mut before = 0..0;
        if let Some(parent) = self.positions.get(from as usize) {
            position.called = parent.called;
            position.hidden = parent.hidden;
            position.spent = parent.spent;
            position.debt = parent.debt;
            before = self.open(from);
        }
        match how {
            Move::Apply(index) | Move::LeaveOut(index) => gone = index,
            Move::Spend(class) => {
                position.debt += THRIFT;
                if !self.problem.is_plentiful(class) {
                    position.spent = self.spent.with(position.spent, class);
                }
            }
            Move::Start | Move::Consider(_) => {}
        }
        if self.applied(how).is_some_and(Request::overwrites) {
            position.hidden = position.called;
        }
        let problem = &mut self.problem;
        let lists = &mut self.lists;
        let state = state as State;
        problem.steps += before.len() as u64;
        let mut is_placed = |problem: &mut Problem<'a, M>, index: u32| {
            let request = problem.timed[index as usize];
            let fits = request.after == After::Same && problem.step(state, &request) == Some(state);
            if fits {
                placed(&request);
            }
            fits
        };
        let mut hidden = 0;
        for at in before {
            let index = lists[at];
            if index != gone && !is_placed(problem, index) {
                lists.push(index);
                if index < position.hidden && !problem.timed[index as usize].is_conditional() {
                    hidden = hidden.max(index + 1);
                }
            }
        }
        position.hidden = hidden;
        while let Some(Request { call, end, .. }) = problem.timed.get(position.called as usize).copied()
            && lists.get(list).is_none_or(|first| call <= problem.timed[*first as usize].end)
        {
            if !is_placed(problem, position.called) {
                let at = list + lists[list..].partition_point(|open| problem.timed[*open as usize].end <= end);
                problem.steps += (lists.len() - at) as u64 / 16;
                lists.insert(at, position.called);
            }
            position.called += 1;
            problem.steps += 1;
        }
        position
    }

    fn applied(&self, how: Move) -> Option<&Request> {
        match how {
            Move::Apply(index) => Some(&self.problem.timed[index as usize]),
            Move::Spend(class) => Some(&self.problem.unknown[self.problem.classes[class as usize].start]),
            _ => None,
        }
    }

    /// Whether a position has lost a state that a request still needs.
    fn has_lost_state(&self, position: &Position, open: &[u32]) -> bool {
        let Some(left) = self.positions.get(position.parent as usize).map(|parent| parent.state) else { return false };
        if self.problem.computes || left == position.state || left as State == ANYTHING {
            return false;
        }
        let users = self.problem.users[left as usize];
        let called = position.called;
        let mut open = open.iter().map(|index| &self.problem.timed[*index as usize]);
        let needs = |request: &Request| request.before == Before::Is(left) && request.role == Role::Answered;
        users.writers_end <= called
            && !users.has_unknown_writer
            && ((called + 1..called + LOOKAHEAD).contains(&users.readers_end) || open.clone().any(needs))
            && !open.any(|request| request.after == After::Is(left))
    }

    /// Stores a position, unless it is hopeless or no better than a known one.
    fn keep(&mut self, mut position: Position) -> bool {
        let open = &self.lists[position.list as usize..];
        if self.has_lost_state(&position, open) {
            return false;
        }
        let hash = FixedState::default().hash_one((position.called, position.state, open));
        // While there is only one way, no other can lead here.
        if !self.untried.is_empty() || matches!(position.reached_by, Move::Spend(_)) {
            let last = self.by_hash.entry(hash).or_insert(NONE);
            position.twin = *last;
            let mut twin = position.twin;
            while let Some(known) = self.positions.get(twin as usize) {
                self.problem.steps += 1;
                let end = self.positions.get(twin as usize + 1).map_or(position.list, |next| next.list);
                if (known.called, known.state) == (position.called, position.state)
                    && known.hidden >= position.hidden
                    && self.spent.includes(position.spent, known.spent, &mut self.problem.steps)
                    && self.lists[known.list as usize..end as usize] == *open
                {
                    return false;
                }
                twin = known.twin;
            }
            *last = narrow(self.positions.len());
        }
        self.problem.steps += STEPS_PER_POSITION;
        let first = &self.problem.timed[open[0] as usize];
        if (position.called, first.end) > (self.furthest.0, self.furthest.1) || self.positions.is_empty() {
            self.furthest = (position.called, first.end, self.problem.steps);
            self.blocked = first.place;
            position.debt = 0;
        }
        self.positions.push(position);
        true
    }

    /// Finds the moves from a position. Returns the most promising one, and stores the others.
    fn expand(&mut self, at: u32, scope: Option<Scope>) -> Option<(u32, Move, u32)> {
        let position = self.positions[at as usize];
        let open = &self.lists[self.open(at)];
        let priority = |thrift: u32| i64::from(position.called) - i64::from(position.debt + thrift);
        if scope.is_some() {
            self.problem.steps += self.spent.move_to(position.spent);
        }
        let point = Point { called: position.called, state: position.state, hidden: position.hidden };
        if self.moves.find(&mut self.problem, point, open, scope.map(|scope| (&self.spent, scope))) {
            let first = self.problem.timed[open[0] as usize].before;
            let is_only_way = matches!(first, Before::Is(state) if self.problem.users[state as usize].writers_end == 0);
            let (thrift, wider) = match scope {
                None if is_only_way && !self.problem.computes => (0, Scope::Likely),
                None => (THRIFT, Scope::Likely),
                Some(_) => (3 * THRIFT, Scope::All),
            };
            self.untried.push((priority(thrift), at, 0, Move::Consider(wider), 0));
        }
        let (best, others) = self.moves.choices.split_first()?;
        self.problem.steps += 6 * others.len() as u64;
        let priority = priority(scope.map_or(0, |scope| if scope == Scope::All { 3 * THRIFT } else { THRIFT }));
        for (rank, Choice { how, state, .. }) in (1..).zip(others.iter().rev()) {
            self.untried.push((priority, at, rank, *how, *state));
        }
        Some((at, best.how, best.state))
    }

    /// The order that the search has found, as places in the history.
    pub(super) fn order(mut self) -> Vec<usize> {
        let last = narrow(self.positions.len() - 1);
        let parent = |at: &u32| Some(self.positions[*at as usize].parent).filter(|parent| *parent != NONE);
        let path: Vec<u32> = std::iter::successors(Some(last), parent).collect();
        let mut order = Vec::with_capacity(self.problem.timed.len());
        // The hidden requests, each with the length of the order before the request that hides it.
        let mut hidden = Vec::new();
        let mut last_overwrite = 0;
        let mut used = vec![0; self.problem.classes.len()];
        for at in path.into_iter().rev() {
            let Position { parent, reached_by, state, .. } = self.positions[at as usize];
            if self.applied(reached_by).is_some_and(Request::overwrites) {
                last_overwrite = order.len();
            }
            match reached_by {
                Move::Apply(index) => order.push(self.problem.timed[index as usize].place),
                Move::LeaveOut(index) => hidden.push((last_overwrite, self.problem.timed[index as usize].place)),
                Move::Spend(class) => {
                    let used = &mut used[class as usize];
                    let first = self.problem.classes[class as usize].start;
                    order.push(self.problem.unknown[first + *used].place);
                    *used += 1;
                }
                Move::Start | Move::Consider(_) => {}
            }
            let again = self.make(parent, reached_by, state, &mut |request| order.push(request.place));
            self.lists.truncate(again.list as usize);
        }
        if hidden.is_empty() {
            return order;
        }
        let mut whole = Vec::with_capacity(order.len() + hidden.len());
        let mut done = 0;
        for (before, place) in hidden {
            whole.extend_from_slice(&order[done..before]);
            whole.push(place);
            done = before;
        }
        whole.extend_from_slice(&order[done..]);
        whole
    }
}
