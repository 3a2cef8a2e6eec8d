//! Checks a history against any [`Model`]. A request is identified by its *place*, which is its index in the history.
//!
//! | file | job |
//! | --- | --- |
//! | `keys.rs` | splits the history by key, and shares the steps among the keys |
//! | `problem.rs`, `states.rs` | prepare the requests about one key |
//! | `search.rs` | searches for an order of them; start reading here |
//! | `moves.rs`, `spent.rs` | choose its next request; track the requests with an unknown outcome that it has used |
//! | `conflict.rs` | finds a few requests that contradict each other, if there is no order |
//! | `suspects.rs`, `tester.rs` | guess such conflicts; test them |
//!
//! All work is counted in *steps* instead of time, so that a verdict is the same on every machine.

mod conflict;
mod keys;
mod moves;
mod problem;
mod search;
mod spent;
mod states;
mod suspects;
mod tester;
#[cfg(test)]
mod tests;

use super::limit::Limit;
use super::model::{Model, Operation};
use crate::types::Text;
pub use conflict::Conflict;
use conflict::{RawConflict, Reducer};
pub(super) use keys::{KeyAttempt, LastKey, judge_keys};
#[cfg(feature = "histories")]
pub(crate) use keys::{KeyStatus, Verdicts};
pub(super) use problem::Subject;
use problem::{Problem, Role};
use search::{Search, SearchStatus};
use tester::Scope;

/// The verdict on a history. Requests are given by their places in it.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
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
    /// The place of a request near the violation: usually the one whose return the search could not get past.
    pub(super) blocked: usize,
    /// The requests of a local conflict, if the verdict rests on one.
    pub(super) local_conflict: Option<Vec<usize>>,
}

/// After this many steps without progress, plus two per request, the search pauses to look for a local conflict.
const FIRST_PATIENCE: u64 = 4_000;
/// Each time the search pauses at the same request, its patience grows by this factor.
const PATIENCE_GROWTH: u64 = 3;
/// The tests of guessed conflicts get this many times the first patience, which suffices to read the key a few times.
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
    let mut attempt = |places: &[usize], limit: Limit<'_>| subject.judge_key(places, limit);
    judge_keys(history, max_steps.into(), &mut attempt, LastKey::GetsAllSteps).judgement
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
    /// See [`find_conflict`].
    pub(super) fn find_conflict(&self, refutation: &Refutation, limit: Limit<'_>) -> Conflict {
        let places: Vec<usize> = (0..self.history.len()).filter(|at| self.history[*at].key == refutation.key).collect();
        Reducer::new(self, &places, limit.at_most(CONFLICT_STEPS))
            .reduce(refutation.local_conflict.clone(), refutation.blocked)
    }

    /// Searches for an order of the requests at `places`, which are about one key.
    ///
    /// To prove that there is no order, the search would have to backtrack through all the past. So whenever it stops
    /// making progress, it pauses for a cheaper proof: a conflict among the requests around the point where it is
    /// stuck.
    pub(super) fn judge_key(&self, places: &[usize], mut limit: Limit<'_>) -> KeyAttempt {
        let roles = places.iter().map(|place| (*place, Role::Answered));
        let mut search = Search::new(Problem::new(self.model, self.history, roles, Some(&self.initial)));
        let first_patience = FIRST_PATIENCE + 2 * places.len() as u64;
        let mut patience = first_patience;
        let mut last_blocked = None;
        // Created at the first pause, which most searches never reach.
        let mut reducer = None;
        loop {
            match search.run(limit, patience) {
                SearchStatus::Found => return KeyAttempt::Order(search.order()),
                SearchStatus::Exhausted => {
                    return KeyAttempt::NoOrder { blocked: search.blocked, local_conflict: None };
                }
                SearchStatus::Paused if limit.must_stop() => return KeyAttempt::GivenUp,
                SearchStatus::Paused => {}
            }
            let is_first_pause = last_blocked.is_none();
            if last_blocked != Some(search.blocked) {
                last_blocked = Some(search.blocked);
                patience = first_patience;
            }
            let reducer = reducer.get_or_insert_with(|| Reducer::new(self, places, limit));

            let has_steps_left = search.steps() <= limit.steps;
            if has_steps_left {
                // The tests get as many steps as the search may spend in vain, but at most half of what is left.
                let granted = patience.min((limit.steps - search.steps()) / 2);
                reducer.tester.limit.steps = granted;
                if let Some(conflict) = reducer.find_local(search.blocked) {
                    return KeyAttempt::NoOrder { blocked: search.blocked, local_conflict: Some(conflict) };
                }
                let used = granted - reducer.tester.limit.steps;
                limit.steps -= used;
            }
            // The search may be stuck long before a violation that is plain to see. Guesses do not depend on where it
            // is stuck, so one try is enough.
            if is_first_pause {
                reducer.tester.limit = limit.at_most(GUESS_FACTOR * first_patience);
                if let Some(RawConflict { requests, scope }) = reducer.find_guessed() {
                    let blocked = requests[0];
                    return KeyAttempt::NoOrder {
                        blocked,
                        local_conflict: (scope == Scope::Local).then_some(requests),
                    };
                }
            }
            if !has_steps_left {
                return KeyAttempt::GivenUp;
            }
            patience = patience.saturating_mul(PATIENCE_GROWTH);
        }
    }
}
