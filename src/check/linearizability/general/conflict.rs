//! Finds a few requests that contradict each other, near the answer at which the search has stopped.
//!
//! The work has three phases: find any conflict, trying small candidates first; remove the requests that it does not
//! need; and, if it is local, try to turn it into one that holds for the whole history. `tester.rs` decides whether a
//! candidate is a conflict, so the heuristics here affect only its size and the time that it takes.

use super::problem::{Subject, end};
use super::suspects::guess_conflicts;
use super::tester::{Scope, Tester};
use crate::check::linearizability::limit::Limit;
use crate::check::linearizability::model::{After, Before, Model, Operation};
use crate::check::linearizability::shrink::{least_count, remove_needless};

/// At most this many earlier writes are added to a local conflict to make it hold for the whole history.
const MAX_SOURCES: usize = 3;
/// Of the requests that return at the same time as the blocked one, this many get a test of their own.
const MAX_SUSPECTS: usize = 8;
/// A suspect is tested together with this many requests that returned before its call.
const PREDECESSORS: usize = 2;
/// Those requests are chosen among this many of the latest returns.
const PREDECESSOR_RANGE: usize = 100;
/// How many returns the first window around the blocked request reaches back.
const FIRST_WINDOW: usize = 8;
/// A conflict of up to this many requests is easy to reduce, and to read.
const SMALL_CONFLICT: usize = 8;
/// For a key with more requests than this, a test that reads all of them is run only if it is likely to succeed.
const LONG_HISTORY: usize = 10_000;
/// A test that should be easy gives up after this many steps without progress.
const SHORT_PATIENCE: u64 = 10_000;
/// If tests give up while a conflict is minimized, the next round has this many times the patience.
const PATIENCE_GROWTH: u64 = 16;

/// Requests whose answers no order explains.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Conflict {
    /// Their places in the history, in the order of their calls.
    pub requests: Vec<usize>,
    /// Whether none of them can be left out. False if the steps did not suffice to tell.
    pub is_minimal: bool,
    /// If false, the conflict holds whatever the other requests did after their calls. If a value is written again and
    /// again, such a conflict would have to list all these writes. Then the conflict is local instead: it holds
    /// whatever the key held before, and whichever other requests took effect while they ran.
    pub is_local: bool,
}

/// A conflict that has passed its test, but may have more requests than it needs.
pub(super) struct RawConflict {
    pub(super) requests: Vec<usize>,
    /// The scope of that test.
    pub(super) scope: Scope,
}

impl RawConflict {
    fn local(requests: Vec<usize>) -> Self {
        RawConflict { requests, scope: Scope::Local }
    }
}

/// Finds and minimizes conflicts among the requests about one key. All requests are given by their places.
pub(super) struct Reducer<'a, M: Model + ?Sized> {
    subject: &'a Subject<'a, M>,
    history: &'a [Operation<M::Op, M::Answer>],
    /// All requests about the key.
    places: &'a [usize],
    /// The answered ones, in the order of their returns.
    answered: Vec<usize>,
    pub(super) tester: Tester<'a, M>,
}

impl<'a, M: Model + ?Sized> Reducer<'a, M> {
    pub(super) fn new(subject: &'a Subject<'a, M>, places: &'a [usize], limit: Limit<'a>) -> Self {
        let history = subject.history;
        let mut answered: Vec<usize> =
            places.iter().copied().filter(|place| history[*place].returned.is_some()).collect();
        answered.sort_by_key(|place| end(&history[*place]));
        Reducer { subject, history, places, answered, tester: Tester::new(subject, limit) }
    }

    /// The smallest conflict that the steps allow to find, for a key that is known not to be linearizable. `blocked` is
    /// the request at which the search has stopped, and `known` is a local conflict, if it has found one on its way.
    pub(super) fn reduce(mut self, known: Option<Vec<usize>>, blocked: usize) -> Conflict {
        let raw = self.with_half_of_steps(|reducer| reducer.find_any(known, blocked));
        let conflict = self.minimize(raw);
        if !conflict.is_local {
            return conflict;
        }
        // A conflict that holds for the whole history is the stronger statement, so it is worth one more request.
        match self.widen_to_whole(&conflict.requests) {
            Some(whole) if whole.is_minimal && whole.requests.len() <= conflict.requests.len() + 1 => whole,
            _ => conflict,
        }
    }

    /// Tries to turn a local conflict into one that holds whatever the other requests did after their calls.
    fn widen_to_whole(&mut self, local: &[usize]) -> Option<Conflict> {
        let (requests, patience) = match self.with_sources(local) {
            Some(with_sources) => (with_sources, u64::MAX),
            None if self.places.len() > LONG_HISTORY => return None,
            // Without its sources it may still hold, and have a request that only makes up for the unknown start.
            None => (local.to_vec(), SHORT_PATIENCE),
        };
        if !self.with_patience(patience, |reducer| reducer.is_conflict(&requests, Scope::Whole)) {
            return None;
        }
        Some(self.minimize(RawConflict { requests, scope: Scope::Whole }))
    }

    /// A conflict to begin with. If many requests overlap, each test of a large one is hard, so small ones come first.
    fn find_any(&mut self, known: Option<Vec<usize>>, blocked: usize) -> RawConflict {
        if let Some(known) = &known
            && known.len() <= SMALL_CONFLICT
        {
            return RawConflict::local(known.clone());
        }
        if let Some(near) = self.find_near(blocked) {
            return RawConflict::local(near);
        }
        if let Some(guessed) = self.find_guessed() {
            return guessed;
        }
        let window = known.or_else(|| self.with_half_of_steps(|reducer| reducer.find_window(blocked)));
        let large = match window {
            Some(window) => RawConflict::local(window),
            // This needs no test, because the key is known not to be linearizable.
            None => RawConflict { requests: self.answered.clone(), scope: Scope::Whole },
        };
        if large.requests.len() > SMALL_CONFLICT
            && let Some(small) = self.find_within(&large.requests)
        {
            return RawConflict::local(small);
        }
        large
    }

    /// A local conflict of the requests that return around `blocked`, the request at which the search has stopped.
    pub(super) fn find_local(&mut self, blocked: usize) -> Option<Vec<usize>> {
        self.find_near(blocked).or_else(|| self.find_window(blocked))
    }

    /// A local conflict between a request that returns together with `blocked` and the last ones before its call. Many
    /// conflicts are of this kind, and their tests are easy however many other requests overlap.
    fn find_near(&mut self, blocked: usize) -> Option<Vec<usize>> {
        let blocked_at = self.end_of(blocked);
        let returned = &self.answered[..self.count_returned_by(blocked)];
        let suspects = returned.iter().rev().take_while(|place| self.end_of(**place) == blocked_at).take(MAX_SUSPECTS);
        let mut candidates: Vec<Vec<usize>> = suspects.map(|suspect| self.with_predecessors(*suspect)).collect();

        // A write with an unknown outcome may explain a suspect, unless an earlier request has needed the same write.
        // So each candidate gets a second version, with the first request that needed the same state.
        for index in 0..candidates.len() {
            let candidate = &candidates[index];
            let Some(&suspect) = candidate.last() else { continue };
            let condition = self.condition_of(suspect);
            if !matches!(condition, Before::Is(_)) {
                continue;
            }
            if let Some(&earlier) = returned.iter().find(|place| self.condition_of(**place) == condition)
                && self.end_of(earlier) < self.history[candidate[0]].call
            {
                let extended = [&self.with_predecessors(earlier)[..], candidate].concat();
                candidates.push(extended);
            }
        }
        candidates.into_iter().find(|candidate| self.is_conflict(candidate, Scope::Local))
    }

    /// The last few requests that showed or set the state before a request was called, followed by that request.
    fn with_predecessors(&self, place: usize) -> Vec<usize> {
        let latest = self.latest_before_call(&self.answered, place);
        let shows_state =
            |other: &usize| matches!(self.subject.effect(*other), (Before::Is(_), _) | (Before::Any, After::Is(_)));
        let mut requests = vec![place];
        requests.extend(latest.iter().copied().rev().filter(shows_state).take(PREDECESSORS));
        requests.reverse();
        requests
    }

    /// A local conflict of all requests that return in a window around `blocked`. The window doubles until it has one.
    fn find_window(&mut self, blocked: usize) -> Option<Vec<usize>> {
        let center = self.count_returned_by(blocked);
        let count = self.answered.len();
        let mut reach_back = FIRST_WINDOW;
        loop {
            let reach_ahead = reach_back / 4;
            let window = self.answered[center.saturating_sub(reach_back)..count.min(center + reach_ahead)].to_vec();
            // A request that only excludes a state rarely matters and has very many explanations, so try without first.
            let is_exact = |place: &usize| !matches!(self.condition_of(*place), Before::IsNot(_));
            let exact: Vec<usize> = window.iter().copied().filter(is_exact).collect();
            if exact.len() < window.len() && self.is_conflict(&exact, Scope::Local) {
                return Some(exact);
            }
            if self.is_conflict(&window, Scope::Local) {
                return Some(window);
            }
            if window.len() == count || self.tester.limit.steps == 0 {
                return None;
            }
            reach_back *= 2;
        }
    }

    /// The first guess of `suspects.rs` that passes a short test, in either scope.
    pub(super) fn find_guessed(&mut self) -> Option<RawConflict> {
        if self.tester.is_exhausted() {
            return None;
        }
        for requests in guess_conflicts(self.subject, self.places) {
            for scope in [Scope::Local, Scope::Whole] {
                if self.with_patience(SHORT_PATIENCE, |reducer| reducer.is_conflict(&requests, scope)) {
                    return Some(RawConflict { requests, scope });
                }
            }
        }
        None
    }

    /// A small local conflict inside a large one. Each request is tested together with the few that were called last
    /// among those that had returned before it.
    fn find_within(&mut self, large: &[usize]) -> Option<Vec<usize>> {
        let places = self.places_near(large, Scope::Local);
        let shows_or_changes_state =
            |place: &usize| matches!(self.subject.effect(*place), (Before::Is(_), _) | (_, After::Is(_) | After::Ask));
        let mut suspects = large.to_vec();
        suspects.retain(shows_or_changes_state);
        suspects.sort_by_key(|place| self.end_of(*place));

        for &suspect in &suspects {
            let mut earlier = self.latest_before_call(&suspects, suspect).to_vec();
            earlier.sort_by_key(|place| self.history[*place].call);
            let candidate = [&earlier[earlier.len().saturating_sub(PREDECESSORS)..], &[suspect]].concat();
            let test = |reducer: &mut Self| reducer.tester.is_conflict(&candidate, &places, Scope::Local);
            if self.with_patience(SHORT_PATIENCE, test) {
                return Some(candidate);
            }
        }
        None
    }

    /// Removes requests from a conflict until it needs all that are left, or the steps run out.
    fn minimize(&mut self, RawConflict { mut requests, scope }: RawConflict) -> Conflict {
        // Whatever an easy test removes makes the hard ones easier, so the patience grows only as far as it must.
        self.tester.patience = SHORT_PATIENCE;
        loop {
            let places = self.places_near(&requests, scope);
            requests.sort_by_key(|place| self.end_of(*place));
            let tester = &mut self.tester;

            // The first answer that cannot be explained is the wrong one. Later ones may only contradict it.
            let count = requests.len();
            let needed =
                least_count(count, count, |count| tester.is_exact_conflict(&requests[..count], &places, scope));
            requests.truncate(needed);

            // Only the following tests decide whether the result is minimal.
            tester.gave_up = false;
            requests = remove_needless(requests, &mut |fewer| {
                if tester.limit.steps == 0 {
                    tester.gave_up = true;
                    return None;
                }
                Some(tester.is_exact_conflict(fewer, &places, scope))
            });
            if !tester.gave_up || tester.limit.steps == 0 {
                break;
            }
            tester.patience = tester.patience.saturating_mul(PATIENCE_GROWTH);
        }
        self.tester.patience = u64::MAX;
        requests.sort_by_key(|place| (self.history[*place].call, *place));
        Conflict { requests, is_minimal: !self.tester.gave_up, is_local: scope == Scope::Local }
    }

    /// Adds the *sources* of a conflict: the other answered requests that set a state which it needs. Unless they are
    /// selected, a test of the whole history may delay them to wherever they resolve the conflict. Returns `None` if
    /// there are more than [`MAX_SOURCES`].
    fn with_sources(&self, conflict: &[usize]) -> Option<Vec<usize>> {
        let last_return = conflict.iter().map(|place| self.end_of(*place)).max()?;
        let conditions: Vec<_> = conflict.iter().map(|place| self.condition_of(*place)).collect();
        let computes = self.places.iter().any(|place| self.subject.effect(*place).1 == After::Ask);
        let may_satisfy = |written: &M::State, condition: &Before<M::State>| {
            let Before::Is(needed) = condition else { return false };
            written == needed || (computes && self.subject.model.may_become(written, needed))
        };

        let mut requests = Vec::new();
        for &place in &self.answered {
            if self.history[place].call > last_return || conflict.contains(&place) {
                continue;
            }
            let (_, After::Is(written)) = self.subject.effect(place) else { continue };
            if conditions.iter().any(|condition| may_satisfy(&written, condition)) {
                requests.push(place);
            }
            if requests.len() > MAX_SOURCES {
                return None;
            }
        }
        requests.extend_from_slice(conflict);
        Some(requests)
    }

    /// [`Tester::is_conflict`] among all requests about the key.
    fn is_conflict(&mut self, selected: &[usize], scope: Scope) -> bool {
        self.tester.is_conflict(selected, self.places, scope)
    }

    /// The requests that can affect the selected ones. Tests of subsets of `selected` need to read only these.
    fn places_near(&self, selected: &[usize], scope: Scope) -> Vec<usize> {
        self.tester.roles(selected, self.places, scope).into_iter().map(|(place, _)| place).collect()
    }

    /// Runs `work` with another patience for its tests.
    fn with_patience<T>(&mut self, patience: u64, work: impl FnOnce(&mut Self) -> T) -> T {
        let previous = std::mem::replace(&mut self.tester.patience, patience);
        let result = work(self);
        self.tester.patience = previous;
        result
    }

    /// Lets `work` use half of the remaining steps at most.
    fn with_half_of_steps<T>(&mut self, work: impl FnOnce(&mut Self) -> T) -> T {
        let reserve = self.tester.limit.steps / 2;
        self.tester.limit.steps -= reserve;
        let result = work(self);
        self.tester.limit.steps += reserve;
        result
    }

    /// The last [`PREDECESSOR_RANGE`] requests in `by_return` that returned before the one at `place` was called.
    /// `by_return` must be in the order of the returns.
    fn latest_before_call<'p>(&self, by_return: &'p [usize], place: usize) -> &'p [usize] {
        let count = by_return.partition_point(|other| self.end_of(*other) < self.history[place].call);
        &by_return[count.saturating_sub(PREDECESSOR_RANGE)..count]
    }

    /// How many requests return no later than the one at `place`.
    fn count_returned_by(&self, place: usize) -> usize {
        self.answered.partition_point(|other| self.end_of(*other) <= self.end_of(place))
    }

    fn end_of(&self, place: usize) -> u64 {
        end(&self.history[place])
    }

    fn condition_of(&self, place: usize) -> Before<M::State> {
        self.subject.effect(place).0
    }
}
