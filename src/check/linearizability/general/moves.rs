//! Chooses the requests that can come next in the order, the most promising first.
//!
//! An answered request with a condition can come next if it fits, and so can the open request that returns first. Any
//! other one can wait, unless it leads to a state that the next request with a condition wants. Of requests with the
//! same effect, the one that returns first comes first, because the two can change places.

use std::collections::HashSet;

use foldhash::fast::FixedState;

use super::problem::{Problem, Request, Role, State, narrow};
use super::spent::Spent;
use crate::check::linearizability::model::{Before, Model};

/// A step from one position to the next.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Move {
    Start,
    /// Appends a timed request to the order.
    Apply(u32),
    /// Passes the first return, of a request that is optional or hidden.
    LeaveOut(u32),
    /// Appends the next request of a class with an unknown outcome.
    Spend(u32),
    /// Stays, and finds the moves that involve such requests: the likely ones, or all.
    Consider(Scope),
}

/// Which requests with an unknown outcome to consider.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Scope {
    Likely,
    All,
}

/// What the moves from a position depend on, besides its open requests.
#[derive(Clone, Copy)]
pub(super) struct Point {
    /// How many of the timed requests were called.
    pub(super) called: u32,
    pub(super) state: u32,
    /// Open requests below this index that fit every state may be left out.
    pub(super) hidden: u32,
}

pub(super) struct Choice {
    pub(super) how: Move,
    pub(super) state: u32,
    /// Less is better.
    rank: (bool, u64, u64, u64),
}

/// Reuses its memory.
#[derive(Default)]
pub(super) struct Moves {
    pub(super) choices: Vec<Choice>,
    /// The conditions that may have to hold next, each with the time by which it must. The open requests come first.
    wants: Vec<(Before<u32>, u64)>,
    classes: Vec<usize>,
}

fn may_leave_out<M: Model + ?Sized>(problem: &Problem<'_, M>, position: Point, index: u32) -> bool {
    let request = &problem.timed[index as usize];
    request.role == Role::Optional || !request.is_conditional() && index < position.hidden
}

impl Moves {
    /// Fills `choices`; with `spent`, also for requests with an unknown outcome. Returns whether more of those may
    /// help.
    pub(super) fn find<M: Model + ?Sized>(
        &mut self,
        problem: &mut Problem<'_, M>,
        position: Point,
        open: &[u32],
        spent: Option<(&Spent, Scope)>,
    ) -> bool {
        let state = position.state as State;
        let first = problem.timed[open[0] as usize];
        let may_leave_out = may_leave_out(problem, position, open[0]);
        let (mut present, limit) = self.list_wants(problem, position, open, may_leave_out || problem.computes);
        self.choices.clear();
        let mut has_more = !problem.classes.is_empty() && (present > 0 || may_leave_out);
        if let Some(spent) = spent {
            self.wants.truncate(present);
            let limit = if problem.computes { limit } else { first.end };
            has_more = self.add_unknown(problem, state, open, spent, limit);
            present = self.wants.len();
        }
        let served = |problem: &Problem<'_, M>, next: State, wants: &[(Before<u32>, u64)]| {
            wants.iter().filter(|(condition, _)| problem.serves(state, next, *condition)).map(|(_, end)| *end).min()
        };
        let rank = |is_urgent: bool, own: u64, served: Option<u64>, computes: bool| {
            let served = served.unwrap_or(u64::MAX);
            (!is_urgent, if computes { served } else { served.min(own) }, served, own)
        };
        if may_leave_out && spent.is_none() {
            let rank = rank(false, first.end, served(problem, state, &self.wants), problem.computes);
            self.choices.push(Choice { how: Move::LeaveOut(open[0]), state: position.state, rank });
        }
        for index in open {
            let request = problem.timed[*index as usize];
            let is_urgent = request.is_conditional() && request.role == Role::Answered;
            let Some(next) = problem.step(state, &request) else { continue };
            let wants = if *index == open[0] { &self.wants[..] } else { &self.wants[..present] };
            problem.steps += (wants.len() + self.choices.len()) as u64 / 4;
            let served = served(problem, next, wants);
            // The first one may also matter by hiding a request that leads to an excluded state.
            let may_hide = || wants.iter().any(|(condition, _)| matches!(condition, Before::IsNot(_)));
            let is_needed = is_urgent || *index == open[0] && (!may_leave_out || spent.is_some() || may_hide());
            if (is_needed || served.is_some()) && !self.has_equal(problem, position, *index) {
                let rank = rank(is_urgent, request.end, served, problem.computes);
                self.choices.push(Choice { how: Move::Apply(*index), state: narrow(next), rank });
            }
        }
        self.choices.sort_by_key(|choice| choice.rank);
        has_more
    }

    /// Returns how many of the wants any request may serve now, and the time by which the next of them must hold. With
    /// `looks_ahead`, the requests that are called by then are among the wants.
    fn list_wants<M: Model + ?Sized>(
        &mut self,
        problem: &mut Problem<'_, M>,
        position: Point,
        open: &[u32],
        looks_ahead: bool,
    ) -> (usize, u64) {
        self.wants.clear();
        let mut limit = u64::MAX;
        let mut add = |request: &Request, limit: &mut u64| {
            self.wants.push((request.before, request.end));
            if request.role == Role::Answered && !matches!(request.before, Before::IsNot(_)) {
                *limit = request.end.min(*limit);
            }
        };
        let conditional = open.iter().map(|index| &problem.timed[*index as usize]).filter(|it| it.is_conditional());
        let present = conditional.map(|request| add(request, &mut limit)).count();
        let mut at = position.called as usize;
        while looks_ahead && let Some(next) = problem.timed.get(at) {
            at = next.next_conditional as usize;
            let Some(request) = problem.timed.get(at).filter(|request| request.call <= limit) else { break };
            add(request, &mut limit);
            at += 1;
        }
        problem.steps += self.wants.len() as u64;
        // The order of appends matters to requests that are called only later.
        (if problem.computes { self.wants.len() } else { present }, limit)
    }

    /// Adds the requests with an unknown outcome that serve a want and are called by `now`. The conditions of those
    /// that are called by `limit` become wants, too. Returns whether the scope has left any out.
    fn add_unknown<M: Model + ?Sized>(
        &mut self,
        problem: &mut Problem<'_, M>,
        state: State,
        open: &[u32],
        (spent, scope): (&Spent, Scope),
        limit: u64,
    ) -> bool {
        let now = problem.timed[open[0] as usize].end;
        let mut at = 0;
        let direct = self.wants.len();
        let mut has_more = false;
        let mut offered = HashSet::with_hasher(FixedState::default());
        while let Some((condition, end)) = self.wants.get(at).copied() {
            at += 1;
            if self.wants[..at - 1].iter().any(|(earlier, _)| *earlier == condition) {
                continue;
            }
            has_more |= problem.classes_for(condition, (scope == Scope::Likely).then_some(now), &mut self.classes);
            has_more |= scope == Scope::Likely && problem.computes;
            for class in self.classes.iter().copied() {
                problem.steps += 1 + u64::from(problem.computes);
                let left = &problem.unknown[problem.classes[class].clone()][spent.count(class)..];
                let Some(request) = left.first().copied().filter(|request| request.call <= limit) else { continue };
                if !problem.may_serve(state, &request, condition) {
                    continue;
                }
                problem.steps += self.wants.len() as u64 / 4;
                if request.is_conditional() && !self.wants.iter().any(|(known, _)| *known == request.before) {
                    self.wants.push((request.before, end));
                }
                // A request with an end can replace one without.
                if request.call <= now
                    && !open.iter().any(|index| {
                        problem.timed[*index as usize].effect() == request.effect() && request.before != Before::Ask
                    })
                    && let Some(next) = problem.step(state, &request)
                    && (next != state || request.overwrites())
                    && problem.serves(state, next, condition)
                    && offered.insert(class)
                {
                    // One that fits only here is worth less later.
                    let is_direct = at <= direct && matches!(condition, Before::Is(_));
                    let rank = (!is_direct, end, u64::from(!request.is_conditional()), request.call);
                    self.choices.push(Choice { how: Move::Spend(narrow(class)), state: narrow(next), rank });
                }
            }
        }
        has_more
    }

    /// Whether a choice has the same effect as a request that returns later, and can change places with it.
    fn has_equal<M: Model + ?Sized>(&self, problem: &Problem<'_, M>, position: Point, index: u32) -> bool {
        let request = &problem.timed[index as usize];
        let is_equal = |other: u32| {
            problem.timed[other as usize].effect() == request.effect()
                && (!may_leave_out(problem, position, other)
                    || may_leave_out(problem, position, index)
                    || request.overwrites() && !request.is_conditional())
        };
        request.before != Before::Ask
            && self
                .choices
                .iter()
                .rev()
                .take_while(|it| !matches!(it.how, Move::Spend(_)))
                .any(|it| matches!(it.how, Move::Apply(other) if is_equal(other)))
    }
}
