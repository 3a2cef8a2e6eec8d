//! Judges a history by any [`Model`].

mod conflict;
mod keys;
mod moves;
mod problem;
mod search;
mod spent;
mod suspects;
#[cfg(test)]
mod tests;

use super::limit::Limit;
use super::model::{Model, Operation};
use crate::types::Text;
pub use conflict::Conflict;
use conflict::{Reducer, Scope};
#[cfg(all(feature = "cli", not(target_arch = "wasm32")))]
pub(crate) use keys::KeyStatus;
#[cfg(feature = "histories")]
pub(crate) use keys::Verdicts;
pub(super) use keys::{Attempt, judge_keys};
pub(super) use problem::Subject;
use problem::{Problem, Role};
use search::{Progress, Search};

/// The verdict on a history. Requests are given by their places in it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Judgement {
    /// One server could have given all answers.
    Linearizable {
        /// For each key, an order of its requests that explains their answers. It contains a request with an unknown
        /// outcome only if that took effect.
        orders: Vec<(Text, Vec<usize>)>,
    },
    /// No server could have given these answers. [`find_conflict`] tells which.
    NotLinearizable(Refutation),
    /// The search reached its limit of steps.
    Undecided {
        /// The first key for which the steps did not suffice.
        key: Text,
    },
}

/// Where a history is not linearizable.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Refutation {
    /// A key whose answers no order explains.
    pub key: Text,
    pub(super) blocked: usize,
    pub(super) local_conflict: Option<Vec<usize>>,
}

/// After so many steps without progress, a local conflict may spare the search from going back through all the past.
const FIRST_PATIENCE: u64 = 4_000;
/// The tests of guessed conflicts get so many times the first patience, which suffices to read the key a few times.
const GUESS_FACTOR: u64 = 25;
/// The most steps of the search for a minimal conflict, which take about a second.
const CONFLICT_STEPS: u64 = 50_000_000;

/// Judges whether a history is linearizable. `max_steps` limits the work for each key; a step takes about ten
/// nanoseconds and keeps about four bytes.
pub fn judge_by_model<M: Model + ?Sized>(
    model: &M,
    history: &[Operation<M::Op, M::Answer>],
    max_steps: u64,
) -> Judgement {
    let subject = Subject { model, history, initial: model.initial() };
    judge_keys(history, max_steps.into(), &mut |places, limit| subject.judge_key(places, limit), true).judgement
}

/// A few requests that contradict each other. `refutation` must come from the same model and history. The search takes
/// at most `max_steps`, and at most 50 million.
pub fn find_conflict<M: Model + ?Sized>(
    model: &M,
    history: &[Operation<M::Op, M::Answer>],
    refutation: &Refutation,
    max_steps: u64,
) -> Conflict {
    Subject { model, history, initial: model.initial() }.find_conflict(refutation, max_steps.into())
}

impl<M: Model + ?Sized> Subject<'_, M> {
    pub(super) fn find_conflict(&self, refutation: &Refutation, limit: Limit<'_>) -> Conflict {
        let places: Vec<usize> = (0..self.history.len()).filter(|at| self.history[*at].key == refutation.key).collect();
        Reducer::new(self, &places, limit.at_most(CONFLICT_STEPS))
            .reduce(refutation.local_conflict.clone(), refutation.blocked)
    }

    /// Searches for an order of the requests at `places`, which are about one key.
    pub(super) fn judge_key(&self, places: &[usize], mut limit: Limit<'_>) -> Attempt {
        let roles = places.iter().map(|place| (*place, Role::Answered));
        let mut search = Search::new(Problem::new(self.model, self.history, roles, Some(&self.initial)));
        let first_patience = FIRST_PATIENCE + 2 * places.len() as u64;
        let mut budget = first_patience;
        let mut last_blocked = None;
        let mut reducer = None;
        let mut has_guessed = false;
        loop {
            match search.run(limit, budget) {
                Progress::Found => return Attempt::Order(search.order()),
                Progress::Exhausted => return Attempt::NoOrder { blocked: search.blocked, local_conflict: None },
                Progress::Paused if (limit.is_out_of_time)() => return Attempt::GivenUp,
                Progress::Paused => {}
            }
            if last_blocked.replace(search.blocked) != Some(search.blocked) {
                budget = first_patience;
            }
            let reducer = reducer.get_or_insert_with(|| Reducer::new(self, places, limit));
            let has_steps = search.steps() <= limit.steps;
            if has_steps {
                let granted = budget.min((limit.steps - search.steps()) / 2);
                reducer.limit.steps = granted;
                if let Some(conflict) = reducer.find_local(search.blocked) {
                    return Attempt::NoOrder { blocked: search.blocked, local_conflict: Some(conflict) };
                }
                limit.steps -= granted - reducer.limit.steps;
            }
            // The search may be stuck long before a violation that is plain to see.
            if !std::mem::replace(&mut has_guessed, true) {
                reducer.limit = limit.at_most(GUESS_FACTOR * first_patience);
                if let Some((conflict, scope)) = reducer.find_guessed() {
                    return Attempt::NoOrder {
                        blocked: conflict[0],
                        local_conflict: (scope == Scope::Local).then_some(conflict),
                    };
                }
            }
            if !has_steps {
                return Attempt::GivenUp;
            }
            budget = budget.saturating_mul(3);
        }
    }
}
