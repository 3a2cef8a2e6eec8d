//! Shares the work among the keys, so that a hard one neither hides nor delays a simple violation on another.
//!
//! First each key gets steps in proportion to its requests. From then on, the undecided key that has had the fewest
//! starts over with four times as many. Starting over wastes some work, but only one search at a time needs memory.

use std::cmp::Reverse;
use std::collections::{BinaryHeap, HashMap};

use foldhash::fast::FixedState;

use super::{Judgement, Refutation};
use crate::check::linearizability::limit::{Limit, Resource};
use crate::check::linearizability::model::Operation;
use crate::types::Text;

/// The first attempt at a key gets this many steps per request, and at least `FIRST_STEPS`.
const STEPS_PER_REQUEST: u64 = 400;
const FIRST_STEPS: u64 = 100_000;
/// Each further attempt gets this many times the steps of the one before.
const GROWTH: u64 = 4;

/// The result of one attempt at a key.
pub(in crate::check::linearizability) enum KeyAttempt {
    /// The places of its requests, in an order that explains their answers.
    Order(Vec<usize>),
    /// The fields are those of [`Refutation`].
    NoOrder { blocked: usize, local_conflict: Option<Vec<usize>> },
    /// The steps, the time or the memory have run out.
    GivenUp,
}

/// How many steps a key gets if no other key is waiting.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::check::linearizability) enum LastKey {
    /// All that the limit allows, which saves starting over.
    GetsAllSteps,
    /// Its usual share. This is for attempts in which two searches take turns, so that neither delays the other.
    GetsItsShare,
}

/// A key that waits for an attempt. The least goes first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Turn {
    /// The steps of its last attempt; 0 before the first.
    last_steps: u64,
    /// The index of the key.
    index: usize,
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
    /// What has left the history undecided, unless it was the steps.
    pub(crate) used_up: Option<Resource>,
}

/// Judges key by key, up to the first violation. `attempt` gets the places of the requests about one key, and its share
/// of the steps. No attempt gets more than `limit`, so a key that fails with that many stays undecided.
pub(in crate::check::linearizability) fn judge_keys<O, A>(
    history: &[Operation<O, A>],
    limit: Limit<'_>,
    attempt: &mut dyn FnMut(&[usize], Limit<'_>) -> KeyAttempt,
    last_key: LastKey,
) -> Verdicts {
    // Once a key has an order, that replaces its places. The other variables refer to keys by their indexes here.
    let mut keys = places_by_key(history);
    let mut untried = 0..keys.len();
    let mut retries: BinaryHeap<Reverse<Turn>> = BinaryHeap::new();
    let mut undecided = Vec::new();
    let mut refuted = None;
    let mut used_up = None;
    loop {
        // Every key has its first attempt before any key has a second.
        let first_turn = untried.next().map(|index| Reverse(Turn { last_steps: 0, index }));
        let Some(Reverse(Turn { last_steps, index })) = first_turn.or_else(|| retries.pop()) else { break };
        let (key, places) = &mut keys[index];
        let is_last = untried.is_empty() && retries.is_empty();
        let gets_all_steps = is_last && last_key == LastKey::GetsAllSteps;
        let share = if gets_all_steps { limit } else { limit.at_most(share_of_steps(places.len(), last_steps)) };
        match attempt(places, share) {
            KeyAttempt::Order(order) => *places = order,
            KeyAttempt::NoOrder { blocked, local_conflict } => {
                refuted = Some((index, Refutation { key: key.clone(), blocked, local_conflict }));
                break;
            }
            KeyAttempt::GivenUp if limit.must_stop() => {
                undecided.push(index);
                used_up = (limit.used_up)();
                break;
            }
            KeyAttempt::GivenUp if share.steps == limit.steps => undecided.push(index),
            KeyAttempt::GivenUp => retries.push(Reverse(Turn { last_steps: share.steps, index })),
        }
    }
    // Retries are left over if the loop has ended early.
    undecided.extend(retries.into_iter().map(|Reverse(turn)| turn.index));
    undecided.sort_unstable();

    let refuted_index = refuted.as_ref().map(|(index, _)| *index);
    let judgement = if let Some((_, refutation)) = refuted {
        Judgement::NotLinearizable(refutation)
    } else if let Some(&first) = undecided.first() {
        let (key, _) = &keys[first];
        Judgement::Undecided { key: key.clone() }
    } else {
        return Verdicts { judgement: Judgement::Linearizable { orders: keys }, keys: Vec::new(), used_up };
    };
    let status = |index: usize| {
        if refuted_index == Some(index) {
            KeyStatus::NotLinearizable
        } else if untried.contains(&index) {
            KeyStatus::NotJudged
        } else if undecided.binary_search(&index).is_ok() {
            KeyStatus::Undecided
        } else {
            KeyStatus::Linearizable
        }
    };
    let keys = keys.into_iter().enumerate().map(|(index, (key, _))| (key, status(index))).collect();
    Verdicts { judgement, keys, used_up }
}

/// The steps for the next attempt at a key with this many requests, whose last attempt had `last_steps`.
fn share_of_steps(requests: usize, last_steps: u64) -> u64 {
    let first_share = FIRST_STEPS.max(STEPS_PER_REQUEST.saturating_mul(requests as u64));
    first_share.max(GROWTH.saturating_mul(last_steps))
}

/// The keys, sorted, each with the places of its requests.
fn places_by_key<O, A>(history: &[Operation<O, A>]) -> Vec<(Text, Vec<usize>)> {
    let Some(first) = history.first() else { return Vec::new() };
    // A history of a single register needs no hashing.
    if history.iter().all(|request| request.key == first.key) {
        return vec![(first.key.clone(), (0..history.len()).collect())];
    }
    let mut keys: HashMap<&Text, Vec<usize>, FixedState> = HashMap::default();
    for (place, request) in history.iter().enumerate() {
        keys.entry(&request.key).or_default().push(place);
    }
    let mut keys: Vec<_> = keys.into_iter().map(|(key, places)| (key.clone(), places)).collect();
    keys.sort_unstable();
    keys
}
