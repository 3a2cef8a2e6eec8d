//! Finds a few requests that contradict each other, near the answer at which the search has stopped.
//!
//! Each test here ignores the answers of all other requests. That allows more orders, never fewer, so a conflict of a
//! few requests proves that the whole history is not linearizable. A *local* test also ignores the past, which makes
//! its cost independent of the length of the history.

use std::collections::HashSet;

use foldhash::fast::FixedState;

use super::problem::{Problem, Role, Subject, end};
use super::search::{Progress, Search};
use super::suspects::guess_conflicts;
use crate::check::linearizability::conflict::{least_count, remove_needless};
use crate::check::linearizability::limit::Limit;
use crate::check::linearizability::model::{After, Before, Model, Operation};

/// So many earlier writes are tried for a conflict that holds whatever the others did.
const MAX_SOURCES: usize = 3;
/// Of the requests that return at the same time as the one at which the search has stopped, so many get their own test.
const SUSPECTS: usize = 8;
/// A conflict of so many requests is easy to reduce, and to read.
const SMALL: usize = 8;
/// For a key with more requests, a test that reads all of them must be likely to succeed.
const LONG: usize = 10_000;
/// A test that should be easy ends after so many steps without progress.
const QUICK: u64 = 10_000;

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

pub(super) struct Reducer<'a, M: Model + ?Sized> {
    subject: &'a Subject<'a, M>,
    history: &'a [Operation<M::Op, M::Answer>],
    /// All requests about the key.
    places: &'a [usize],
    /// The answered ones, in the order of their returns.
    answered: Vec<usize>,
    /// Has the steps that are left.
    pub(super) limit: Limit<'a>,
    /// A test ends after so many steps without progress.
    patience: u64,
    gave_up: bool,
}

/// What a conflict may assume about the requests outside it: see [`Conflict::is_local`].
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Scope {
    Local,
    Whole,
}

impl Scope {
    fn is_local(self) -> bool {
        self == Scope::Local
    }
}

impl<'a, M: Model + ?Sized> Reducer<'a, M> {
    pub(super) fn new(subject: &'a Subject<'a, M>, places: &'a [usize], limit: Limit<'a>) -> Self {
        let history = subject.history;
        let answered = places.iter().copied().filter(|place| history[*place].returned.is_some()).collect();
        let mut reducer = Reducer { subject, history, places, answered, limit, patience: u64::MAX, gave_up: false };
        reducer.answered.sort_by_key(|place| end(&history[*place]));
        reducer
    }

    /// A local conflict of the requests that return around the one at which the search has stopped.
    pub(super) fn find_local(&mut self, blocked: usize) -> Option<Vec<usize>> {
        self.find_near(blocked).or_else(|| self.find_window(blocked))
    }

    /// How many requests have returned by the time of this one.
    fn returned_by(&self, place: usize) -> usize {
        self.answered.partition_point(|at| end(&self.history[*at]) <= end(&self.history[place]))
    }

    fn find_near(&mut self, blocked: usize) -> Option<Vec<usize>> {
        let time = end(&self.history[blocked]);
        let at = self.returned_by(blocked);
        // Often one contradicts the last ones before its call. That test is easy, however many others overlap.
        let ties = self.answered[..at].iter().rev().take_while(|at| end(&self.history[**at]) == time).take(SUSPECTS);
        let mut tests: Vec<Vec<usize>> = ties.map(|suspect| self.with_predecessors(*suspect)).collect();
        // It may also need a request with an unknown outcome that an earlier one has needed, too.
        for test in 0..tests.len() {
            let need =
                tests[test].last().map(|suspect| self.effect(*suspect).0).filter(|it| matches!(it, Before::Is(_)));
            let earlier = self.answered[..at].iter().find(|at| Some(self.effect(**at).0) == need);
            if let Some(earlier) =
                earlier.filter(|earlier| end(&self.history[**earlier]) < self.history[tests[test][0]].call)
            {
                tests.push([self.with_predecessors(*earlier), tests[test].clone()].concat());
            }
        }
        tests.into_iter().find(|few| self.is_conflict(few, self.places, Scope::Local))
    }

    fn find_window(&mut self, blocked: usize) -> Option<Vec<usize>> {
        let at = self.returned_by(blocked);
        let count = self.answered.len();
        let mut reach = 8;
        loop {
            let window = self.answered[at.saturating_sub(reach)..count.min(at + reach / 4)].to_vec();
            // A request that only excludes a state rarely matters, and has very many explanations.
            let is_exact = |at: &usize| !matches!(self.effect(*at).0, Before::IsNot(_));
            let exact: Vec<usize> = window.iter().copied().filter(is_exact).collect();
            if exact.len() < window.len() && self.is_conflict(&exact, self.places, Scope::Local) {
                return Some(exact);
            } else if self.is_conflict(&window, self.places, Scope::Local) {
                return Some(window);
            } else if window.len() == count || self.limit.steps == 0 {
                return None;
            }
            reach *= 2;
        }
    }

    /// A request after the last two that had shown or set the state before its call.
    fn with_predecessors(&self, place: usize) -> Vec<usize> {
        let before = self.answered.partition_point(|at| end(&self.history[*at]) < self.history[place].call);
        let shows_state = |at: &usize| matches!(self.effect(*at), (Before::Is(_), _) | (Before::Any, After::Is(_)));
        let last = self.answered[before.saturating_sub(100)..before].iter().copied().rev().filter(shows_state);
        let mut few: Vec<usize> = [place].into_iter().chain(last.take(2)).collect();
        few.reverse();
        few
    }

    /// The first guess of `suspects.rs` that passes its test.
    pub(super) fn find_guessed(&mut self) -> Option<(Vec<usize>, Scope)> {
        if self.limit.steps == 0 || (self.limit.is_out_of_time)() {
            return None;
        }
        let guesses = guess_conflicts(self.subject, self.places).into_iter();
        let mut tests = guesses.flat_map(|guess| [(guess.clone(), Scope::Local), (guess, Scope::Whole)]);
        self.with_patience(QUICK, |reducer| {
            tests.find(|(guess, scope)| reducer.is_conflict(guess, reducer.places, *scope))
        })
    }

    /// Tests each request of a large conflict against the two that were called last of those that had returned before
    /// it.
    fn find_within(&mut self, conflict: &[usize]) -> Option<Vec<usize>> {
        let places = self.places_near(conflict, Scope::Local);
        let history = self.history;
        let mut conflict = conflict.to_vec();
        conflict.retain(|place| matches!(self.effect(*place), (Before::Is(_), _) | (_, After::Is(_) | After::Ask)));
        conflict.sort_by_key(|place| end(&history[*place]));
        let with_predecessors = |suspect: &usize| {
            let before = conflict.partition_point(|at| end(&history[*at]) < history[*suspect].call);
            let mut few = conflict[before.saturating_sub(100)..before].to_vec();
            few.sort_by_key(|place| history[*place].call);
            [&few[few.len().saturating_sub(2)..], &[*suspect]].concat()
        };
        let mut tests = conflict.iter().map(with_predecessors);
        self.with_patience(QUICK, |reducer| tests.find(|few| reducer.is_conflict(few, &places, Scope::Local)))
    }

    fn with_patience<T>(&mut self, patience: u64, work: impl FnOnce(&mut Self) -> T) -> T {
        let before = std::mem::replace(&mut self.patience, patience);
        let result = work(self);
        self.patience = before;
        result
    }

    /// Keeps half of the steps from `work`.
    fn with_half<T>(&mut self, work: impl FnOnce(&mut Self) -> T) -> T {
        let reserve = self.limit.steps / 2;
        self.limit.steps -= reserve;
        let result = work(self);
        self.limit.steps += reserve;
        result
    }

    /// `known`: a local conflict, if the search has found one.
    pub(super) fn reduce(mut self, known: Option<Vec<usize>>, blocked: usize) -> Conflict {
        let (conflict, scope) = self.with_half(|reducer| reducer.find_any(known, blocked));
        let first = self.minimize(conflict, scope);
        if !first.is_local {
            return first;
        }
        let more = self.with_sources(&first.requests);
        if more.is_none() && self.places.len() > LONG {
            return first;
        }
        // Without its sources it may still hold, and have a request that only makes up for the unknown start.
        let patience = if more.is_some() { u64::MAX } else { QUICK };
        let more = more.unwrap_or_else(|| first.requests.clone());
        let holds = self.with_patience(patience, |reducer| reducer.is_conflict(&more, reducer.places, Scope::Whole));
        let whole = holds.then(|| self.minimize(more, Scope::Whole));
        whole.filter(|whole| whole.is_minimal && whole.requests.len() <= first.requests.len() + 1).unwrap_or(first)
    }

    /// A conflict to begin with. If many requests overlap, each test of a large one is hard, so small ones come first.
    fn find_any(&mut self, known: Option<Vec<usize>>, blocked: usize) -> (Vec<usize>, Scope) {
        if let Some(small) = known.clone().filter(|known| known.len() <= SMALL).or_else(|| self.find_near(blocked)) {
            return (small, Scope::Local);
        }
        if let Some(guessed) = self.find_guessed() {
            return guessed;
        }
        let window = known.or_else(|| self.with_half(|reducer| reducer.find_window(blocked)));
        let (conflict, scope) = window.map_or_else(|| (self.answered.clone(), Scope::Whole), |it| (it, Scope::Local));
        let small = if conflict.len() > SMALL { self.find_within(&conflict) } else { None };
        small.map_or((conflict, scope), |small| (small, Scope::Local))
    }

    fn minimize(&mut self, mut conflict: Vec<usize>, scope: Scope) -> Conflict {
        // Whatever an easy test removes makes the hard ones easier, so the patience grows only as far as it must.
        self.patience = QUICK;
        loop {
            let places = self.places_near(&conflict, scope);
            // The first answer that cannot be explained is the wrong one. Later ones may only contradict it.
            conflict.sort_by_key(|place| end(&self.history[*place]));
            let count = conflict.len();
            conflict.truncate(least_count(count, count, |count| {
                self.is_exact_conflict(&conflict[..count], &places, scope)
            }));
            self.gave_up = false;
            conflict = remove_needless(conflict, &mut |fewer| {
                self.gave_up |= self.limit.steps == 0;
                (self.limit.steps > 0).then(|| self.is_exact_conflict(fewer, &places, scope))
            });
            if !self.gave_up || self.limit.steps == 0 {
                break;
            }
            self.patience = self.patience.saturating_mul(16);
        }
        self.patience = u64::MAX;
        conflict.sort_by_key(|place| (self.history[*place].call, *place));
        Conflict { requests: conflict, is_minimal: !self.gave_up, is_local: scope.is_local() }
    }

    fn effect(&self, place: usize) -> (Before<M::State>, After<M::State>) {
        self.subject.effect(place)
    }

    fn places_near(&self, selected: &[usize], scope: Scope) -> Vec<usize> {
        self.roles(selected, self.places, scope).into_iter().map(|(place, _)| place).collect()
    }

    /// Adds the answered requests that set a state which the conflict needs, unless they are too many.
    fn with_sources(&self, conflict: &[usize]) -> Option<Vec<usize>> {
        let effect = |place: &usize| self.effect(*place);
        let needs: Vec<_> = conflict.iter().map(|place| effect(place).0).collect();
        let last = conflict.iter().map(|place| end(&self.history[*place])).max()?;
        let computes = self.places.iter().any(|place| effect(place).1 == After::Ask);
        let serves = |state: &M::State| {
            needs.iter().any(|need| {
                matches!(need, Before::Is(needed) if state == needed || computes && self.subject.model.may_become(state, needed))
            })
        };
        let others = self.answered.iter().filter(|at| self.history[**at].call <= last && !conflict.contains(at));
        let sources = others.filter(|place| matches!(effect(place).1, After::Is(state) if serves(&state)));
        let all: Vec<usize> = sources.take(MAX_SOURCES + 1).chain(conflict).copied().collect();
        (all.len() <= conflict.len() + MAX_SOURCES).then_some(all)
    }

    /// The requests among `places` that matter to the selected ones.
    fn roles(&self, selected: &[usize], places: &[usize], scope: Scope) -> Vec<(usize, Role)> {
        let requests = || selected.iter().map(|place| &self.history[*place]);
        let first = requests().map(|request| request.call).min().filter(|_| scope.is_local()).unwrap_or(0);
        let last = requests().map(end).max().unwrap_or(0);
        let mut selected = selected.to_vec();
        selected.sort_unstable();
        let other = if scope.is_local() { Role::Optional } else { Role::Unknown };
        let role = |place: &usize| if selected.binary_search(place).is_ok() { Role::Answered } else { other };
        let near = places.iter().filter(|at| self.history[**at].call <= last && end(&self.history[**at]) >= first);
        near.map(|place| (*place, role(place))).collect()
    }

    /// Whether no order explains the answers of the selected requests. False if the steps do not suffice to tell.
    fn is_conflict(&mut self, selected: &[usize], places: &[usize], scope: Scope) -> bool {
        let start = (!scope.is_local()).then_some(&self.subject.initial);
        matches!(self.search(selected, places, scope, start), Progress::Exhausted)
    }

    /// The same, but it misses no local conflict. A search that starts with anything forgets what a refusal or an
    /// append has shown about that start, so this one also tries each start that could make a difference.
    fn is_exact_conflict(&mut self, selected: &[usize], places: &[usize], scope: Scope) -> bool {
        if !scope.is_local() {
            return self.is_conflict(selected, places, scope);
        }
        match self.search(selected, places, scope, None) {
            Progress::Found => {}
            progress => return matches!(progress, Progress::Exhausted),
        }
        let model = self.subject.model;
        let history = self.history;
        let mut roles = self.roles(selected, places, scope);
        // The start that fits is most likely one that a selected request needs.
        roles.sort_by_key(|(_, role)| *role != Role::Answered);
        let mut needed = Vec::new();
        let mut excluded = Vec::new();
        let mut computing = Vec::new();
        let mut forgets = false;
        for (place, role) in roles {
            let (before, after) = self.effect(place);
            if after == After::Ask {
                computing.push(&history[place].op);
            }
            match before {
                _ if role != Role::Answered && after == After::Same => {}
                Before::Any => {}
                Before::Is(state) => needed.push(state),
                Before::IsNot(state) => excluded.push(state),
                Before::Ask => forgets = true,
            }
        }
        forgets |= !excluded.is_empty() || !computing.is_empty();
        let Some(other) = forgets.then(|| model.state_unlike(&[&needed[..], &excluded].concat())).flatten() else {
            return false;
        };
        let mut tried = HashSet::with_hasher(FixedState::default());
        let origins = needed.iter().flat_map(|goal| model.origins(goal, &computing));
        let mut starts = std::iter::once(other).chain(origins).filter(|start| tried.insert(start.clone()));
        starts.all(|start| matches!(self.search(selected, places, scope, Some(&start)), Progress::Exhausted))
    }

    fn search(&mut self, selected: &[usize], places: &[usize], scope: Scope, start: Option<&M::State>) -> Progress {
        if self.limit.steps == 0 || (self.limit.is_out_of_time)() {
            self.limit.steps = 0;
            self.gave_up = true;
            return Progress::Paused;
        }
        let roles = self.roles(selected, places, scope).into_iter();
        let mut search = Search::new(Problem::new(self.subject.model, self.history, roles, start));
        // One hard search must leave steps for the others.
        let progress = search.run(self.limit.at_most(self.limit.steps / 2), self.patience);
        self.limit.steps = self.limit.steps.saturating_sub(search.steps() + places.len() as u64 / 2 + 1);
        self.gave_up |= matches!(progress, Progress::Paused);
        progress
    }
}
