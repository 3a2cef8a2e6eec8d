//! Chooses the requests that can come next in the order, the most promising first.
//!
//! Trying every open request would be correct, but slow. So a request that fits the state is offered only if
//!
//! - it is answered and conditional, because the state that it needs may not come back, or
//! - it is the open request that returns first, because the search cannot get past that return without it, or
//! - it serves a *want*: a condition of another request that may have to hold next.
//!
//! Any other request can wait: it stays open, and is offered once one of these reasons applies. Of requests with the
//! same effect, only the one that returns first is offered, because the two can change places in any order.

use std::collections::HashSet;

use foldhash::fast::FixedState;

use super::problem::{Problem, Request, Role};
use super::spent::Spent;
use super::states::{State, narrow};
use crate::check::linearizability::model::{Before, Model};

/// Scanning this many wants or choices counts as one step.
const ITEMS_PER_STEP: u64 = 4;

/// A way to get from one position of the search to the next.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Move {
    /// Leads to the first position.
    Start,
    /// Appends the timed request with this index to the order.
    Apply(u32),
    /// Drops the open request that returns first without applying it; see [`Point::may_leave_out`].
    LeaveOut(u32),
    /// Appends the next request of this class, which has an unknown outcome.
    Spend(u32),
    /// Stays at the position and looks for moves again, this time including requests with an unknown outcome.
    Consider(Breadth),
}

/// Which requests with an unknown outcome to consider.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Breadth {
    /// If many could help, only those that were called recently.
    Likely,
    All,
}

/// The requests with an unknown outcome that [`Moves::find`] may offer.
#[derive(Clone, Copy)]
pub(super) struct Unknowns<'a> {
    /// Its current multiset must be that of the position: these requests are used up.
    pub(super) spent: &'a Spent,
    pub(super) breadth: Breadth,
}

/// What the moves from a position depend on, besides its open requests.
#[derive(Clone, Copy)]
pub(super) struct Point {
    /// How many of the timed requests were called. Each of these is either open or done with.
    pub(super) called: u32,
    /// The state after the order so far.
    pub(super) state: u32,
    /// The open requests below this index were already called when the last overwriting request took effect.
    pub(super) hidden: u32,
}

impl Point {
    /// Whether the open request with this index could have come directly before the last overwrite, without a trace.
    #[inline]
    pub(super) fn hides(self, index: u32, request: &Request) -> bool {
        index < self.hidden && !request.is_conditional()
    }

    /// Whether the search may drop an open request without applying it.
    #[inline]
    fn may_leave_out(self, index: u32, request: &Request) -> bool {
        request.role == Role::Optional || self.hides(index, request)
    }
}

/// A move that is worth trying.
pub(super) struct Choice {
    pub(super) how: Move,
    /// The state after the move.
    pub(super) state: u32,
    rank: Rank,
}

/// How promising a choice is; the least comes first. This affects only how soon the search finds an order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    can_wait: bool,
    /// The first return that depends on the move.
    deadline: u64,
    tie_breakers: (u64, u64),
}

impl Rank {
    /// The rank of a move that deals with a timed request. `served` is the first deadline of the wants that it serves.
    #[inline]
    fn of_timed<M: Model + ?Sized>(problem: &Problem<'_, M>, request: &Request, served: Option<u64>) -> Rank {
        let served = served.unwrap_or(u64::MAX);
        let deadline = if problem.computes { served } else { served.min(request.end) };
        Rank { can_wait: !is_urgent(request), deadline, tie_breakers: (served, request.end) }
    }
}

/// Whether a request must take effect, and may not fit any more once the state has changed.
#[inline]
fn is_urgent(request: &Request) -> bool {
    request.is_conditional() && request.role == Role::Answered
}

/// A condition that may have to hold next.
#[derive(Clone, Copy)]
struct Want {
    condition: Before<u32>,
    /// The return of the request that depends on it.
    deadline: u64,
}

/// The first deadline among the wants that going from `state` to `next` serves, or `None` if it serves none.
#[inline]
fn first_served<M: Model + ?Sized>(problem: &Problem<'_, M>, state: State, next: State, wants: &[Want]) -> Option<u64> {
    let served = wants.iter().filter(|want| problem.serves(state, next, want.condition));
    served.map(|want| want.deadline).min()
}

/// What [`Moves::list_wants`] has found out about the wants.
struct WantSummary {
    /// How many wants, from the first, are a reason to offer any open request. The others come from requests that are
    /// not called yet, and count only for the request that returns first, since it cannot wait for their calls.
    shared: usize,
    /// Requests that are called after this time add no wants. It is the first deadline of an answered want, since a
    /// move can matter to them only by serving that want too. A want that just excludes a state does not count: a move
    /// can leave it satisfied without serving it.
    horizon: u64,
}

/// Finds the moves from a position. One instance serves a whole search, so that its lists are allocated only once.
#[derive(Default)]
pub(super) struct Moves {
    /// The result of [`Moves::find`], the most promising first.
    pub(super) choices: Vec<Choice>,
    /// Those of the open requests come first.
    wants: Vec<Want>,
    /// Receives the result of [`Problem::classes_for`].
    classes: Vec<usize>,
}

impl Moves {
    /// Fills `choices` with the moves from a position. `open` lists its open requests in the order of their returns.
    ///
    /// The search calls this up to three times per position. The first call has no `unknowns`, and offers only timed
    /// requests (those with a deadline). Later calls add requests with an unknown outcome: the likely ones, and
    /// then all. Returns whether the next call may find more moves. The search skips that call otherwise, so a wrong
    /// `false` can make it reject a linearizable history.
    pub(super) fn find<M: Model + ?Sized>(
        &mut self,
        problem: &mut Problem<'_, M>,
        point: Point,
        open: &[u32],
        unknowns: Option<Unknowns<'_>>,
    ) -> bool {
        let state = point.state as State;
        let first = problem.timed[open[0] as usize];
        // It need not be applied if it is optional, or if it could have been overwritten before anything saw it.
        let may_leave_out_first = point.may_leave_out(open[0], &first);
        // Requests that are not called yet matter if they may need the first request, which can't wait for them, or if
        // states are computed from earlier ones, as by appends.
        let looks_ahead = may_leave_out_first || problem.computes;
        let WantSummary { mut shared, horizon } = self.list_wants(problem, point, open, looks_ahead);
        self.choices.clear();

        let has_more;
        if let Some(unknowns) = unknowns {
            self.wants.truncate(shared);
            let called_by = if problem.computes { horizon } else { first.end };
            has_more = self.add_unknown(problem, state, open, unknowns, called_by);
            // An open request may be what makes one of those requests fit, so their conditions count as well.
            shared = self.wants.len();
        } else {
            // The next call can add two kinds of moves. One spends an unknown request to serve a shared want. The other
            // applies the first request where this call only leaves it out, because an unknown request may need its
            // state. For example: write 1, a timed-out compare-and-set from 1 to 2, and later a read of 2.
            let has_unknown_requests = !problem.classes.is_empty();
            has_more = has_unknown_requests && (shared > 0 || may_leave_out_first);
            if may_leave_out_first {
                let served = first_served(problem, state, state, &self.wants);
                let rank = Rank::of_timed(problem, &first, served);
                self.choices.push(Choice { how: Move::LeaveOut(open[0]), state: point.state, rank });
            }
        }

        let offers_leave_out = may_leave_out_first && unknowns.is_none();
        self.add_timed(problem, point, open, shared, offers_leave_out);
        self.choices.sort_by_key(|choice| choice.rank);
        has_more
    }

    /// Fills `wants` with the conditions of the open requests. With `looks_ahead`, it goes on with the conditional
    /// requests that are not called yet, up to the horizon.
    fn list_wants<M: Model + ?Sized>(
        &mut self,
        problem: &mut Problem<'_, M>,
        point: Point,
        open: &[u32],
        looks_ahead: bool,
    ) -> WantSummary {
        self.wants.clear();
        let mut horizon = u64::MAX;
        for index in open {
            let request = &problem.timed[*index as usize];
            if request.is_conditional() {
                self.add_want(request, &mut horizon);
            }
        }
        let open_wants = self.wants.len();

        let mut index = point.called as usize;
        while looks_ahead && let Some(uncalled) = problem.timed.get(index) {
            index = uncalled.next_conditional as usize;
            match problem.timed.get(index) {
                Some(request) if request.call <= horizon => self.add_want(request, &mut horizon),
                _ => break,
            }
            index += 1;
        }
        problem.steps += self.wants.len() as u64;
        // The order of appends shows in the value, so it matters even to requests that are called only later.
        let shared = if problem.computes { self.wants.len() } else { open_wants };
        WantSummary { shared, horizon }
    }

    /// Adds the condition of a request to `wants`, and updates [`WantSummary::horizon`].
    #[inline]
    fn add_want(&mut self, request: &Request, horizon: &mut u64) {
        self.wants.push(Want { condition: request.before, deadline: request.end });
        let only_excludes = matches!(request.before, Before::IsNot(_));
        if request.role == Role::Answered && !only_excludes {
            *horizon = request.end.min(*horizon);
        }
    }

    /// Offers the open requests that fit the state and cannot wait: those that are urgent, serve a want, or return
    /// first. It skips a request if an equivalent one is offered already.
    ///
    /// For `shared_wants`, see [`WantSummary::shared`]. `offers_leave_out` says that `choices` already has a move which
    /// gets past the first return without applying its request.
    #[inline]
    fn add_timed<M: Model + ?Sized>(
        &mut self,
        problem: &mut Problem<'_, M>,
        point: Point,
        open: &[u32],
        shared_wants: usize,
        offers_leave_out: bool,
    ) {
        let state = point.state as State;
        for &index in open {
            let request = problem.timed[index as usize];
            let Some(next) = problem.step(state, &request) else { continue };
            let returns_first = index == open[0];
            let wants = if returns_first { &self.wants[..] } else { &self.wants[..shared_wants] };
            problem.steps += (wants.len() + self.choices.len()) as u64 / ITEMS_PER_STEP;
            let served = first_served(problem, state, next, wants);

            // Applying the first request can beat leaving it out. If it overwrites, the open writes may be left out
            // afterward, including one that would set a state which a want excludes.
            let may_hide_excluded = || wants.iter().any(|want| matches!(want.condition, Before::IsNot(_)));
            let is_last_chance = || returns_first && (!offers_leave_out || may_hide_excluded());
            let cannot_wait = is_urgent(&request) || served.is_some() || is_last_chance();
            if cannot_wait && !self.offers_substitute(problem, point, index) {
                let rank = Rank::of_timed(problem, &request, served);
                self.choices.push(Choice { how: Move::Apply(index), state: narrow(next), rank });
            }
        }
    }

    /// Offers the requests with an unknown outcome that serve a want and can take effect before the first return.
    ///
    /// Such a request may have a condition of its own, as a compare-and-set does. If it is called by `called_by`, that
    /// condition becomes a want too, so that chains of requests are found. Returns whether [`Breadth::All`] may find
    /// more.
    fn add_unknown<M: Model + ?Sized>(
        &mut self,
        problem: &mut Problem<'_, M>,
        state: State,
        open: &[u32],
        Unknowns { spent, breadth }: Unknowns<'_>,
        called_by: u64,
    ) -> bool {
        let first_return = problem.timed[open[0] as usize].end;
        let recent_at = (breadth == Breadth::Likely).then_some(first_return);
        let timed_wants = self.wants.len();
        let mut has_more = false;
        let mut offered_classes = HashSet::with_hasher(FixedState::default());
        // `wants` grows during this loop.
        for want_index in 0.. {
            let Some(&Want { condition, deadline }) = self.wants.get(want_index) else { break };
            if has_condition(&self.wants[..want_index], condition) {
                continue;
            }
            has_more |= problem.classes_for(condition, recent_at, &mut self.classes);
            has_more |= breadth == Breadth::Likely && problem.computes;
            let is_direct = want_index < timed_wants && matches!(condition, Before::Is(_));

            for &class in &self.classes {
                problem.steps += 1 + u64::from(problem.computes);
                let unspent = &problem.members(class)[spent.count(class)..];
                let Some(&request) = unspent.first() else { continue };
                if request.call > called_by || !problem.may_serve(state, &request, condition) {
                    continue;
                }
                problem.steps += self.wants.len() as u64 / ITEMS_PER_STEP;
                if request.is_conditional() && !has_condition(&self.wants, request.before) {
                    self.wants.push(Want { condition: request.before, deadline });
                }

                if request.call > first_return || has_open_substitute(problem, open, &request) {
                    continue;
                }
                let Some(next) = problem.step(state, &request) else { continue };
                // An overwrite has an effect even if the state stays the same: it hides open requests.
                let has_effect = next != state || request.overwrites();
                if has_effect && problem.serves(state, next, condition) && offered_classes.insert(class) {
                    // A request that fits every state is worth more later, so a conditional one is spent first.
                    let fits_later = u64::from(!request.is_conditional());
                    let rank = Rank { can_wait: !is_direct, deadline, tie_breakers: (fits_later, request.call) };
                    self.choices.push(Choice { how: Move::Spend(narrow(class)), state: narrow(next), rank });
                }
            }
        }
        has_more
    }

    /// Whether `choices` already applies a timed request that can change places with the one at `index`. That request
    /// returns no later, so taking it first loses no solution.
    fn offers_substitute<M: Model + ?Sized>(&self, problem: &Problem<'_, M>, point: Point, index: u32) -> bool {
        let request = &problem.timed[index as usize];
        if request.before == Before::Ask {
            // Equal effects say nothing about the answers then.
            return false;
        }
        let is_substitute = |other_index: u32| {
            let other = &problem.timed[other_index as usize];
            if other.effect() != request.effect() {
                return false;
            }
            // A solution may apply this request and leave out the other. The swap then has to leave out this one,
            // which is allowed if it is so already, or if applying the other hides it.
            let is_hidden_by_other = request.overwrites() && !request.is_conditional();
            !point.may_leave_out(other_index, other) || point.may_leave_out(index, request) || is_hidden_by_other
        };
        // All `Spend` moves are at the front of the list, and there can be many.
        let mut timed_choices = self.choices.iter().rev().take_while(|choice| !matches!(choice.how, Move::Spend(_)));
        timed_choices.any(|choice| matches!(choice.how, Move::Apply(other) if is_substitute(other)))
    }
}

#[inline]
fn has_condition(wants: &[Want], condition: Before<u32>) -> bool {
    wants.iter().any(|want| want.condition == condition)
}

/// Whether an open request does the same as one with an unknown outcome. Using the open one first loses no solution,
/// because the other has no deadline and can take its place later.
#[inline]
fn has_open_substitute<M: Model + ?Sized>(problem: &Problem<'_, M>, open: &[u32], unknown: &Request) -> bool {
    let has_same_effect = |index: &u32| problem.timed[*index as usize].effect() == unknown.effect();
    unknown.before != Before::Ask && open.iter().any(has_same_effect)
}
