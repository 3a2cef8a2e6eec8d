//! A linearizability checker for histories of clients (Herlihy and Wing, 1990).
//!
//! A history lists the requests of all clients with their answers, and the times of both. It is linearizable if one
//! server could have given these answers: each request takes effect at one moment between its call and its return. A
//! request with an unknown outcome may take effect at any time after its call, or never.
//!
//! The keys are checked one by one, because a history is linearizable exactly if its part for each key is. There are
//! two searches, both after Wing and Gong (1993) and Lowe (2017):
//!
//! - [`judge_by_model`] and [`find_conflict`] take any [`Model`]: [`Register`], [`Kv`], [`Create`], or your own.
//! - [`check_history`] knows only the default store of the playground, which refuses a put of a key that has a value,
//!   and [`check_overwriting_history`] only the one in which every put succeeds. This search counts its steps
//!   differently, and its conflicts are never local. The command `check` lets the two take turns on these stores, so
//!   its verdict comes from the faster.
//!
//! Both need a finished history. A third checker, `online.rs`, follows a run answer by answer.
//!
//! ```
//! use raft_playground::check::linearizability::{Answer, History, Op, Request, Verdict, check_history};
//!
//! let op = Op::Put("1".into());
//! let put = Request { client: 1, key: "a".into(), op, call: 1, returned: Some((2, Answer::Done)) };
//! let get = Request { client: 2, key: "a".into(), op: Op::Get, call: 3, returned: Some((4, Answer::NotFound)) };
//! let verdict = check_history(&History { requests: vec![put, get] }, u64::MAX);
//! let Verdict::NotLinearizable { key, conflict } = verdict else { panic!("the put is lost: {verdict:?}") };
//! assert_eq!((&*key, conflict), ("a", vec![0, 1]));
//! ```

mod conflict;
mod explanation;
mod general;
mod history;
mod key_history;
mod limit;
mod lists;
mod model;
mod models;
mod online;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod oracle;
mod search;
mod shrink;
mod spare_puts;
#[cfg(feature = "histories")]
mod store;
#[cfg(feature = "histories")]
mod store_text;
#[cfg(test)]
mod tests;

pub use explanation::explain_conflict;
pub(crate) use explanation::{explain_in_store, explanation_text};
pub use general::{Conflict, Judgement, Refutation, find_conflict, judge_by_model};
#[cfg(feature = "histories")]
pub(crate) use general::{KeyStatus, Verdicts};
pub use history::{Answer, History, Op, Request};
#[cfg(feature = "histories")]
pub(crate) use limit::{Limit, Resource};
pub use model::{Model, Operation};
pub use models::{Action, Create, Kv, Outcome, Register};
pub(super) use online::MAX_STATES;
pub(crate) use online::OnlineChecker;
#[cfg(feature = "histories")]
pub(crate) use store::Store;
#[cfg(feature = "histories")]
pub(crate) use store_text::value_text;

use crate::types::Text;
use key_history::KeyHistory;
use search::{SearchResult, search};

/// The result for a whole history. Requests are given by their places in the history.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Verdict {
    /// One server could have given all answers.
    Linearizable {
        /// For each key, an order of its requests that explains their answers. It contains a request with an unknown
        /// outcome only if that took effect.
        orders: Vec<(Text, Vec<usize>)>,
    },
    /// No server could have given these answers.
    NotLinearizable {
        /// The first key with a conflict.
        key: Text,
        /// A minimal conflict: no order explains the answers of these requests, whatever the outcomes of all others.
        /// Without any one of them, there is such an order. If the steps do not suffice to reduce a conflict that
        /// far, it has more requests than it needs.
        conflict: Vec<usize>,
    },
    /// The search reached its limit of steps.
    Undecided {
        /// The key that was searched then.
        key: Text,
    },
}

/// The result for one key; the details are those of [`Verdict`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum KeyVerdict {
    /// An order of the requests that explains all answers.
    Linearizable(Vec<usize>),
    /// A minimal conflict.
    NotLinearizable(Vec<usize>),
    /// The search reached its limit of steps.
    Undecided,
}

/// Checks a history up to the first key with a conflict. `max_steps` limits the work for each key: the search for an
/// order, and then the one for a minimal conflict.
///
/// The time is proportional to the length of the history if few requests overlap. In the worst case it grows
/// exponentially with the number of overlapping requests, because the problem is NP-complete.
pub fn check_history(history: &History, max_steps: u64) -> Verdict {
    check_in_store(history, false, max_steps)
}

/// Like [`check_history`], for a store in which a put replaces the value of its key.
pub fn check_overwriting_history(history: &History, max_steps: u64) -> Verdict {
    check_in_store(history, true, max_steps)
}

/// [`check_overwriting_history`] if puts overwrite, and [`check_history`] if they do not.
pub(crate) fn check_in_store(history: &History, overwrites: bool, max_steps: u64) -> Verdict {
    let mut orders = Vec::new();
    for (key, places) in places_by_key(history) {
        match check_key(history, overwrites, &places, max_steps) {
            KeyVerdict::Linearizable(order) => orders.push((key, order)),
            KeyVerdict::NotLinearizable(conflict) => return Verdict::NotLinearizable { key, conflict },
            KeyVerdict::Undecided => return Verdict::Undecided { key },
        }
    }
    Verdict::Linearizable { orders }
}

/// The keys, sorted, each with the places of its requests.
pub(crate) fn places_by_key(history: &History) -> Vec<(Text, Vec<usize>)> {
    let key = |place: &usize| &history.requests[*place].key;
    let mut places: Vec<usize> = (0..history.requests.len()).collect();
    places.sort_by_key(key);
    let groups = places.chunk_by(|one, other| key(one) == key(other));
    groups.map(|group| (key(&group[0]).clone(), group.to_vec())).collect()
}

/// Checks the requests at `places`, which are about one key. The verdict and the conflict share `max_steps`.
pub(crate) fn check_key(history: &History, overwrites: bool, places: &[usize], max_steps: u64) -> KeyVerdict {
    let (result, used) = search(&KeyHistory::with_answers(history, overwrites, places, &|_| true), max_steps.into());
    match result {
        SearchResult::Order(order) => KeyVerdict::Linearizable(order),
        SearchResult::NoOrder(blocked_at) => {
            let limit = conflict_steps(places, used, max_steps).into();
            KeyVerdict::NotLinearizable(conflict::find_minimal(history, overwrites, places, blocked_at, limit).requests)
        }
        SearchResult::GivenUp => KeyVerdict::Undecided,
    }
}

/// How many steps the search for a minimal conflict gets, after the verdict has taken `used` of `max_steps`.
///
/// Proving that a long conflict is minimal takes quadratic time, so it may get less than what is left.
fn conflict_steps(places: &[usize], used: u64, max_steps: u64) -> u64 {
    let left = max_steps.saturating_sub(used);
    let proportional = used.saturating_add(places.len() as u64).saturating_mul(CONFLICT_FACTOR);
    left.min(proportional.max(MIN_CONFLICT_STEPS))
}

/// A conflict gets this many steps for each request and for each step of the verdict.
const CONFLICT_FACTOR: u64 = 100;
/// It gets at least this many, if the limit allows.
const MIN_CONFLICT_STEPS: u64 = 10_000_000;
