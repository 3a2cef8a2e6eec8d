//! Finds a few requests that contradict each other, near the answer at which the search has stopped.
//!
//! Each test here ignores the answers of all other requests. That allows more orders, never fewer, so a conflict of a
//! few requests proves that the whole history is not linearizable. A *local* test also ignores the past, which makes its
//! cost independent of the length of the history.

use super::problem::{Problem, Role};
use super::search::{Progress, Search};
use crate::check::linearizability::conflict::{least_count, remove_needless};
use crate::check::linearizability::model::{After, Before, Model, Operation};

/// So many earlier writes are tried for a conflict that holds whatever the others did.
const MAX_SOURCES: usize = 3;
/// Of the requests that return at the same time as the one at which the search has stopped, so many get their own test.
const SUSPECTS: usize = 8;

/// Requests whose answers no order explains.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Conflict {
    /// Their places in the history, in the order of their calls.
    pub requests: Vec<usize>,
    /// Whether none of them can be left out. False if the steps did not suffice to tell.
    pub is_minimal: bool,
    /// If false, the conflict holds whatever the other requests did after their calls. If a value is written again and
    /// again, such a conflict would have to list all these writes. Then the conflict is local instead: it holds whatever
    /// the key held before, and whichever other requests took effect while they ran.
    pub is_local: bool,
}

pub(super) struct Reducer<'a, M: Model + ?Sized> {
    model: &'a M,
    history: &'a [Operation<M::Op, M::Answer>],
    /// All requests about the key.
    places: &'a [usize],
    /// The answered ones, in the order of their returns.
    answered: Vec<usize>,
    pub(super) steps_left: u64,
    gave_up: bool,
}

/// What a conflict may assume about the requests outside it: see [`Conflict::is_local`].
#[derive(Clone, Copy, PartialEq)]
enum Scope {
    Local,
    Whole,
}

impl Scope {
    fn is_local(self) -> bool {
        self == Scope::Local
    }
}

impl<'a, M: Model + ?Sized> Reducer<'a, M> {
    pub(super) fn new(model: &'a M, history: &'a [Operation<M::Op, M::Answer>], places: &'a [usize]) -> Self {
        let answered = places.iter().copied().filter(|place| history[*place].returned.is_some()).collect();
        let mut reducer = Reducer { model, history, places, answered, steps_left: 0, gave_up: false };
        reducer.answered.sort_by_key(|place| end(&history[*place]));
        reducer
    }

    /// A local conflict of the requests that return around the one at which the search has stopped.
    pub(super) fn find_local(&mut self, blocked: usize) -> Option<Vec<usize>> {
        let time = end(&self.history[blocked]);
        let (at, count) = (self.answered.partition_point(|at| end(&self.history[*at]) <= time), self.answered.len());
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
        if let Some(few) = tests.into_iter().find(|few| self.is_conflict(few, self.places, Scope::Local)) {
            return Some(few);
        }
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
            } else if window.len() == count || self.steps_left == 0 {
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

    /// `known`: a local conflict, if the search has found one.
    pub(super) fn reduce(mut self, known: Option<Vec<usize>>, blocked: usize) -> Conflict {
        let reserve = self.steps_left / 2;
        self.steps_left -= reserve;
        let window = known.or_else(|| self.find_local(blocked));
        self.steps_left += reserve;
        let Some(window) = window else { return self.minimize(self.answered.clone(), Scope::Whole) };
        let local = self.minimize(window, Scope::Local);
        let whole = self.with_sources(&local.requests).filter(|more| self.is_conflict(more, self.places, Scope::Whole));
        let whole = whole.map(|whole| self.minimize(whole, Scope::Whole));
        whole.filter(|whole| whole.is_minimal && whole.requests.len() <= local.requests.len() + 1).unwrap_or(local)
    }

    fn minimize(&mut self, mut conflict: Vec<usize>, scope: Scope) -> Conflict {
        let places: Vec<usize> = self.roles(&conflict, self.places, scope).iter().map(|(place, _)| *place).collect();
        // The first answer that cannot be explained is the wrong one. Later ones may only contradict it.
        conflict.sort_by_key(|place| end(&self.history[*place]));
        let count = conflict.len();
        conflict.truncate(least_count(count, count, |count| self.is_conflict(&conflict[..count], &places, scope)));
        self.gave_up = false;
        let mut requests = remove_needless(conflict, &mut |fewer| {
            self.gave_up |= self.steps_left == 0;
            (self.steps_left > 0).then(|| self.is_conflict(fewer, &places, scope))
        });
        requests.sort_by_key(|place| (self.history[*place].call, *place));
        Conflict { requests, is_minimal: !self.gave_up, is_local: scope.is_local() }
    }

    fn effect(&self, place: usize) -> (Before<M::State>, After<M::State>) {
        let Operation { op, returned, .. } = &self.history[place];
        self.model.effect(op, returned.as_ref().map(|(_, answer)| answer))
    }

    /// Adds the answered requests that set a state which the conflict needs, unless they are too many.
    fn with_sources(&self, conflict: &[usize]) -> Option<Vec<usize>> {
        let effect = |place: &usize| self.effect(*place);
        let needs: Vec<_> = conflict.iter().map(|place| effect(place).0).collect();
        let last = conflict.iter().map(|place| end(&self.history[*place])).max()?;
        let computes = self.places.iter().any(|place| effect(place).1 == After::Ask);
        let serves = |state: &M::State| {
            needs.iter().any(|need| {
                matches!(need, Before::Is(needed) if state == needed || computes && self.model.may_become(state, needed))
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
        let roles = self.roles(selected, places, scope).into_iter();
        let mut search = Search::new(Problem::new(self.model, self.history, roles, scope.is_local()));
        // One hard search must leave steps for the others.
        let progress = search.run(self.steps_left / 2, u64::MAX);
        self.steps_left = self.steps_left.saturating_sub(search.steps() + places.len() as u64 / 2 + 1);
        self.gave_up |= matches!(progress, Progress::Paused);
        matches!(progress, Progress::Exhausted)
    }
}

fn end<O, A>(request: &Operation<O, A>) -> u64 {
    request.returned.as_ref().map_or(u64::MAX, |(end, _)| request.call.max(*end))
}
