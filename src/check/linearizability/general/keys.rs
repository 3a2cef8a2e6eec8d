//! Shares the work among the keys, so that a hard one neither hides nor delays a simple violation on another.
//!
//! First each key gets steps in proportion to its requests. From then on, the open key that has had the fewest starts
//! again with four times as many. To start again wastes some work, but only one search at a time needs memory.

use std::cmp::Reverse;
use std::collections::{BinaryHeap, HashMap};

use foldhash::fast::FixedState;

use super::{Judgement, Refutation};
use crate::check::linearizability::limit::Limit;
use crate::check::linearizability::model::Operation;
use crate::types::Text;

/// The first try for a key has so many steps for each request, and at least `FIRST_STEPS`.
const STEPS_PER_REQUEST: u64 = 400;
const FIRST_STEPS: u64 = 100_000;
const GROWTH: u64 = 4;

/// How one try for a key has ended.
pub(in crate::check::linearizability) enum Attempt {
    Order(Vec<usize>),
    /// The fields are those of [`Refutation`].
    NoOrder {
        blocked: usize,
        local_conflict: Option<Vec<usize>>,
    },
    GivenUp,
}

/// What is known about one key.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum KeyStatus {
    Linearizable,
    NotLinearizable,
    /// Its search has begun, and has no result.
    Undecided,
    /// The check had ended before its turn.
    NotJudged,
}

/// The verdict, and how far it covers each key.
#[cfg_attr(not(all(feature = "cli", not(target_arch = "wasm32"))), allow(dead_code, reason = "`check` prints them"))]
pub(crate) struct Verdicts {
    pub(crate) judgement: Judgement,
    /// Empty if the history is linearizable, because the orders name all keys then.
    pub(crate) keys: Vec<(Text, KeyStatus)>,
    /// Whether the time, and not the steps, has left the history undecided.
    pub(crate) is_out_of_time: bool,
}

/// Judges key by key, up to the first violation. `attempt` gets the places of the requests about a key. With
/// `hurries_last_key`, a key for which no other is waiting gets all steps at once.
pub(in crate::check::linearizability) fn judge_keys<O, A>(
    history: &[Operation<O, A>],
    limit: Limit<'_>,
    attempt: &mut dyn FnMut(&[usize], Limit<'_>) -> Attempt,
    hurries_last_key: bool,
) -> Verdicts {
    // An order replaces the places of its key.
    let mut keys = places_by_key(history);
    let mut untried = 0..keys.len();
    let mut waiting = BinaryHeap::new();
    let mut undecided = Vec::new();
    let mut refuted = None;
    let mut is_out_of_time = false;
    while let Some(Reverse((had, at))) = untried.next().map(|at| Reverse((0, at))).or_else(|| waiting.pop()) {
        let (key, places) = &mut keys[at];
        let first = FIRST_STEPS.max(STEPS_PER_REQUEST.saturating_mul(places.len() as u64));
        let is_last = hurries_last_key && untried.is_empty() && waiting.is_empty();
        let share = if is_last { limit } else { limit.at_most(first.max(GROWTH.saturating_mul(had))) };
        match attempt(places, share) {
            Attempt::Order(order) => *places = order,
            Attempt::NoOrder { blocked, local_conflict } => {
                refuted = Some((at, Refutation { key: key.clone(), blocked, local_conflict }));
                break;
            }
            Attempt::GivenUp if (limit.is_out_of_time)() => {
                undecided.push(at);
                is_out_of_time = true;
                break;
            }
            Attempt::GivenUp if share.steps == limit.steps => undecided.push(at),
            Attempt::GivenUp => waiting.push(Reverse((share.steps, at))),
        }
    }
    undecided.extend(waiting.into_iter().map(|Reverse((_, at))| at));
    undecided.sort_unstable();
    let refuted_at = refuted.as_ref().map(|(at, _)| *at);
    let judgement = match (refuted, undecided.first()) {
        (Some((_, refutation)), _) => Judgement::NotLinearizable(refutation),
        (None, Some(at)) => Judgement::Undecided { key: keys[*at].0.clone() },
        (None, None) => {
            return Verdicts { judgement: Judgement::Linearizable { orders: keys }, keys: Vec::new(), is_out_of_time };
        }
    };
    let status = |at: usize| match at {
        _ if refuted_at == Some(at) => KeyStatus::NotLinearizable,
        _ if untried.contains(&at) => KeyStatus::NotJudged,
        _ if undecided.binary_search(&at).is_ok() => KeyStatus::Undecided,
        _ => KeyStatus::Linearizable,
    };
    let keys = keys.into_iter().enumerate().map(|(at, (key, _))| (key, status(at))).collect();
    Verdicts { judgement, keys, is_out_of_time }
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
