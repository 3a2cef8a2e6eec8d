//! Tests whether the answers of a few *selected* requests contradict each other.
//!
//! A test is a search that ignores the answers of all other requests. That allows more orders, never fewer, so a
//! conflict of a few requests proves that the whole history is not linearizable. A *local* test also ignores the past,
//! which makes the cost of its search independent of the length of the history.

use std::collections::HashSet;

use foldhash::fast::FixedState;

use super::problem::{Problem, Role, Subject, end};
use super::search::{Search, SearchStatus};
use crate::check::linearizability::limit::Limit;
use crate::check::linearizability::model::{After, Before, Model};

/// What a test assumes about the requests that are not selected.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Scope {
    /// The key may hold anything when the first selected request is called. Each other request may take effect while it
    /// runs.
    Local,
    /// The key starts in its initial state. Each other request may take effect at any time after its call.
    Whole,
}

/// Runs tests that share one budget of steps.
pub(super) struct Tester<'a, M: Model + ?Sized> {
    subject: &'a Subject<'a, M>,
    /// Its steps are those that are left. Each test subtracts its own.
    pub(super) limit: Limit<'a>,
    /// A test gives up after this many steps without progress.
    pub(super) patience: u64,
    /// Set whenever a test gives up. Its result "no conflict" may then be wrong.
    pub(super) gave_up: bool,
}

impl<'a, M: Model + ?Sized> Tester<'a, M> {
    pub(super) fn new(subject: &'a Subject<'a, M>, limit: Limit<'a>) -> Self {
        Tester { subject, limit, patience: u64::MAX, gave_up: false }
    }

    /// Whether the steps or the time have run out.
    pub(super) fn is_exhausted(&self) -> bool {
        self.limit.steps == 0 || self.limit.must_stop()
    }

    /// The requests among `places` that can affect the selected ones, each with its role in a test.
    pub(super) fn roles(&self, selected: &[usize], places: &[usize], scope: Scope) -> Vec<(usize, Role)> {
        let history = self.subject.history;
        let selected_requests = || selected.iter().map(|place| &history[*place]);
        let (from, role_of_others) = match scope {
            Scope::Local => (selected_requests().map(|request| request.call).min().unwrap_or(0), Role::Optional),
            Scope::Whole => (0, Role::Unknown),
        };
        let until = selected_requests().map(end).max().unwrap_or(0);
        let overlaps = |place: &usize| history[*place].call <= until && end(&history[*place]) >= from;

        let mut sorted = selected.to_vec();
        sorted.sort_unstable();
        let role = |place: usize| if sorted.binary_search(&place).is_ok() { Role::Answered } else { role_of_others };
        places.iter().copied().filter(overlaps).map(|place| (place, role(place))).collect()
    }

    /// Whether no order explains the answers of the selected requests. `places` must include them and all requests that
    /// can affect them. True is always right, but false may also mean that the test gave up, or that it missed a local
    /// conflict which [`Tester::is_exact_conflict`] would find.
    pub(super) fn is_conflict(&mut self, selected: &[usize], places: &[usize], scope: Scope) -> bool {
        let start = match scope {
            Scope::Local => None,
            Scope::Whole => Some(&self.subject.initial),
        };
        matches!(self.search(selected, places, scope, start), SearchStatus::Exhausted)
    }

    /// Like [`Tester::is_conflict`], but slower and more thorough in a local test.
    ///
    /// A search that starts with "anything" forgets what a refusal or an append has shown about that start, so it can
    /// find an order that no real start allows. In that case this test also tries each start that could matter.
    pub(super) fn is_exact_conflict(&mut self, selected: &[usize], places: &[usize], scope: Scope) -> bool {
        if scope == Scope::Whole {
            return self.is_conflict(selected, places, scope);
        }
        match self.search(selected, places, scope, None) {
            SearchStatus::Exhausted => return true,
            SearchStatus::Paused => return false,
            SearchStatus::Found => {}
        }

        let StartClues { needed, excluded, computing, has_opaque_condition } = self.start_clues(selected, places);
        let may_have_forgotten = has_opaque_condition || !excluded.is_empty() || !computing.is_empty();
        if !may_have_forgotten {
            return false;
        }
        // One state stands for all starts that no request mentions. Without it, the list of starts is incomplete.
        let model = self.subject.model;
        let Some(unmentioned) = model.state_unlike(&[&needed[..], &excluded].concat()) else { return false };
        let origins = needed.iter().flat_map(|goal| model.origins(goal, &computing));
        let mut tried = HashSet::with_hasher(FixedState::default());
        for start in std::iter::once(unmentioned).chain(origins) {
            let is_new = tried.insert(start.clone());
            if is_new && !matches!(self.search(selected, places, scope, Some(&start)), SearchStatus::Exhausted) {
                return false;
            }
        }
        true
    }

    /// Collects what the requests of a local test say about the state at its start.
    fn start_clues(&self, selected: &[usize], places: &[usize]) -> StartClues<'a, M> {
        let subject = self.subject;
        let mut roles = self.roles(selected, places, Scope::Local);
        // The start that fits is most likely one that a selected request needs, so those come first.
        roles.sort_by_key(|(_, role)| *role != Role::Answered);
        let mut clues =
            StartClues { needed: Vec::new(), excluded: Vec::new(), computing: Vec::new(), has_opaque_condition: false };
        for (place, role) in roles {
            let (before, after) = subject.effect(place);
            // The search leaves out a request that has neither an answer to explain nor an effect.
            if role != Role::Answered && after == After::Same {
                continue;
            }
            if after == After::Ask {
                clues.computing.push(&subject.history[place].op);
            }
            match before {
                Before::Any => {}
                Before::Is(state) => clues.needed.push(state),
                Before::IsNot(state) => clues.excluded.push(state),
                Before::Ask => clues.has_opaque_condition = true,
            }
        }
        clues
    }

    /// Runs the search of one test, and charges it to the limit. Without a `start`, the key may hold anything at first.
    fn search(&mut self, selected: &[usize], places: &[usize], scope: Scope, start: Option<&M::State>) -> SearchStatus {
        if self.is_exhausted() {
            // Callers only look at the steps to decide whether to go on.
            self.limit.steps = 0;
            self.gave_up = true;
            return SearchStatus::Paused;
        }
        let roles = self.roles(selected, places, scope).into_iter();
        let mut search = Search::new(Problem::new(self.subject.model, self.subject.history, roles, start));
        // One hard search must leave steps for the others.
        let status = search.run(self.limit.at_most(self.limit.steps / 2), self.patience);
        // `roles` has read all places. At least one step is charged, so that any loop of tests ends.
        let overhead = places.len() as u64 / 2 + 1;
        self.limit.steps = self.limit.steps.saturating_sub(search.steps() + overhead);
        self.gave_up |= matches!(status, SearchStatus::Paused);
        status
    }
}

/// What the requests of a local test say about the state at its start.
struct StartClues<'a, M: Model + ?Sized> {
    /// The states that some request needs.
    needed: Vec<M::State>,
    /// The states that some request rules out.
    excluded: Vec<M::State>,
    /// The operations that compute their state from the one before.
    computing: Vec<&'a M::Op>,
    /// Whether some request has a condition that only the model can evaluate.
    has_opaque_condition: bool,
}
