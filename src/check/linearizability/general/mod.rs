//! Judges a history by any [`Model`].

mod conflict;
mod moves;
mod problem;
mod search;
mod spent;
#[cfg(test)]
mod tests;

use std::collections::{HashMap, VecDeque};

use foldhash::fast::FixedState;

use super::model::{Model, Operation};
use crate::types::Text;
pub use conflict::Conflict;
use conflict::Reducer;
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
        /// The key that was searched then.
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

/// In a first round, each key gets this many steps for each request, so that a hard key hides no conflict of an easy one.
const FIRST_STEPS: u64 = 10_000;
/// After so many steps without progress, a local conflict may spare the search from going back through all the past.
const FIRST_PATIENCE: u64 = 4_000;
/// The most steps of the search for a minimal conflict, which take about a second.
const CONFLICT_STEPS: u64 = 50_000_000;

/// Judges whether a history is linearizable. `max_steps` limits the work for each key; a step takes about ten
/// nanoseconds and keeps about four bytes.
pub fn judge_by_model<M: Model + ?Sized>(
    model: &M,
    history: &[Operation<M::Op, M::Answer>],
    max_steps: u64,
) -> Judgement {
    let mut orders = places_by_key(history);
    let (mut first_round, mut hard) = (0..orders.len(), VecDeque::new());
    while let Some((at, is_last_try)) =
        first_round.next().map(|at| (at, orders.len() == 1)).or_else(|| Some((hard.pop_front()?, true)))
    {
        let (key, places) = &mut orders[at];
        let steps =
            if is_last_try { max_steps } else { max_steps.min(FIRST_STEPS.saturating_mul(places.len() as u64)) };
        match judge_key(model, history, places, steps) {
            Ok(order) => *places = order,
            Err(Some((blocked, local_conflict))) => {
                return Judgement::NotLinearizable(Refutation { key: key.clone(), blocked, local_conflict });
            }
            Err(None) if is_last_try => return Judgement::Undecided { key: key.clone() },
            Err(None) => hard.push_back(at),
        }
    }
    Judgement::Linearizable { orders }
}

/// A few requests that contradict each other. `refutation` must come from the same model and history. The search takes
/// at most `max_steps`, and at most 50 million.
pub fn find_conflict<M: Model + ?Sized>(
    model: &M,
    history: &[Operation<M::Op, M::Answer>],
    refutation: &Refutation,
    max_steps: u64,
) -> Conflict {
    let places: Vec<usize> = (0..history.len()).filter(|place| history[*place].key == refutation.key).collect();
    let mut reducer = Reducer::new(model, history, &places);
    reducer.steps_left = max_steps.min(CONFLICT_STEPS);
    reducer.reduce(refutation.local_conflict.clone(), refutation.blocked)
}

/// The keys in their order, each with the places of its requests.
fn places_by_key<O, A>(history: &[Operation<O, A>]) -> Vec<(Text, Vec<usize>)> {
    let Some(first) = history.first() else { return Vec::new() };
    if history.iter().all(|request| request.key == first.key) {
        return vec![(first.key.clone(), (0..history.len()).collect())];
    }
    let mut keys: HashMap<&Text, Vec<usize>, FixedState> = HashMap::default();
    history.iter().enumerate().for_each(|(place, request)| keys.entry(&request.key).or_default().push(place));
    let mut keys: Vec<_> = keys.into_iter().map(|(key, places)| (key.clone(), places)).collect();
    keys.sort_unstable();
    keys
}

/// An order; or where there is none, and a local conflict; or nothing if the steps do not suffice.
type KeyResult = Result<Vec<usize>, Option<(usize, Option<Vec<usize>>)>>;

fn judge_key<M: Model + ?Sized>(
    model: &M,
    history: &[Operation<M::Op, M::Answer>],
    places: &[usize],
    mut max_steps: u64,
) -> KeyResult {
    let roles = places.iter().map(|place| (*place, Role::Answered));
    let mut search = Search::new(Problem::new(model, history, roles, false));
    let first_patience = FIRST_PATIENCE + 2 * places.len() as u64;
    let (mut budget, mut last_blocked, mut reducer) = (first_patience, None, None);
    loop {
        match search.run(max_steps, budget) {
            Progress::Found => return Ok(search.order()),
            Progress::Exhausted => return Err(Some((search.blocked, None))),
            Progress::Paused if search.steps() > max_steps => return Err(None),
            Progress::Paused => {}
        }
        if last_blocked.replace(search.blocked) != Some(search.blocked) {
            budget = first_patience;
        }
        let reducer = reducer.get_or_insert_with(|| Reducer::new(model, history, places));
        let granted = budget.min((max_steps - search.steps()) / 2);
        reducer.steps_left = granted;
        if let Some(conflict) = reducer.find_local(search.blocked) {
            return Err(Some((search.blocked, Some(conflict))));
        }
        max_steps -= granted - reducer.steps_left;
        budget = budget.saturating_mul(3);
    }
}
