//! The built-in models by name, for the command line and the page.
//!
//! Two searches can check a history: the *general* one in `general/`, and the *special* one in `search.rs`, which knows
//! only puts, gets and deletes. This file decides which of them runs. `store_text.rs` puts their conflicts into words.

use super::conflict::{ReducedConflict, find_minimal};
use super::general::{Conflict, KeyAttempt, LastKey, Refutation, Subject, Verdicts, judge_keys};
use super::key_history::KeyHistory;
use super::limit::Limit;
use super::model::{After, Before, Model, Operation};
use super::models::{Action, Create, Kv, Outcome, Register, stored};
use super::search::{SearchResult, search};
use super::{Answer, History, Op, Request, conflict_steps};
use crate::types::Text;

pub(crate) type StoreOperation = Operation<Action, Outcome>;

/// The special search takes too long on histories with more requests than this.
const MAX_SPECIAL_REQUESTS: usize = 100_000;
/// A step of the special search takes about as long as this many steps of the general one.
const STEP_RATIO: u64 = 8;
/// Before the special search can reduce a conflict, it must find the violation again. It gets this many steps for that,
/// and [`REPEAT_STEPS_PER_REQUEST`] more for each request.
const REPEAT_STEPS: u64 = 1_000_000;
const REPEAT_STEPS_PER_REQUEST: u64 = 50;
/// If the special search finds a minimal conflict of up to this many requests, the general one is not asked.
const SMALL_CONFLICT: usize = 8;
/// In a history of up to this many requests, any conflict is worth a search for an initial value.
const SHORT_HISTORY: usize = 1_000;
/// The maximum number of values that [`Store::likely_initial_values`] returns.
const MAX_INITIAL_VALUES: usize = 8;

type StoreModel = dyn Model<State = Option<Text>, Op = Action, Answer = Outcome>;

/// The kind of store that a history is checked against.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Store {
    Create,
    Register,
    Kv,
    /// The strict [`Kv`], like the store of the playground with `overwrite = true`.
    Overwriting,
}

impl Store {
    pub(crate) fn name(self) -> &'static str {
        match self {
            Store::Create => "create",
            Store::Register => "register",
            Store::Kv | Store::Overwriting => "kv",
        }
    }

    /// Pairs a history with the model of this store. `initial` is the value of every key at the start.
    pub(super) fn subject<'a>(self, history: &'a [StoreOperation], initial: Option<&Text>) -> Subject<'a, StoreModel> {
        let writes_empty = |request: &StoreOperation| match &request.op {
            Action::Put(value) | Action::Append(value) | Action::CompareAndSet { to: value, .. } => value.is_empty(),
            Action::Get | Action::Delete => false,
        };
        let has_empty_value = || initial.is_some_and(|value| value.is_empty()) || history.iter().any(writes_empty);
        let model: &StoreModel = match self {
            Store::Create => &Create,
            Store::Register => &Register,
            Store::Kv if has_empty_value() => &Kv { strict: false, empty_is_missing: false },
            // An empty value that nobody has written can only stand for none.
            Store::Kv => &Kv { strict: false, empty_is_missing: true },
            Store::Overwriting => &Kv { strict: true, empty_is_missing: false },
        };
        Subject { model, history, initial: initial.and_then(|value| stored(model, value.clone())) }
    }

    /// Whether this store has such an operation.
    pub(crate) fn allows(self, action: &Action) -> bool {
        match action {
            Action::Get | Action::Put(_) => true,
            Action::Delete => self != Store::Register,
            Action::Append(_) => matches!(self, Store::Kv | Store::Overwriting),
            Action::CompareAndSet { .. } => self != Store::Create,
        }
    }

    /// Decides whether a history is linearizable. `initial` is the value of every key at the start.
    pub(crate) fn judge(self, history: &[StoreOperation], initial: Option<&Text>, limit: Limit<'_>) -> Verdicts {
        let subject = self.subject(history, initial);
        let mut general = |places: &[usize], share: Limit<'_>| subject.judge_key(places, share);
        // The special search always starts from an absent key.
        let converted = if initial.is_none() { self.special_history(history) } else { None };
        let Some(converted) = converted else {
            return judge_keys(history, limit, &mut general, LastKey::GetsAllSteps);
        };

        // Each search decides histories that the other does not, so they take turns of about the same time.
        let mut take_turns = |places: &[usize], share: Limit<'_>| {
            let mut attempt = self.special_attempt(&converted, places, share.at_most(share.steps / STEP_RATIO));
            if matches!(attempt, KeyAttempt::GivenUp) {
                attempt = general(places, share);
            }
            // A key stays undecided only after each search has had all the steps that the limit allows.
            let is_last_turn = share.steps == limit.steps;
            if is_last_turn && matches!(attempt, KeyAttempt::GivenUp) {
                attempt = self.special_attempt(&converted, places, share);
            }
            attempt
        };
        judge_keys(history, limit, &mut take_turns, LastKey::GetsItsShare)
    }

    /// Runs the special search on one key, and reports its result as the general one would.
    fn special_attempt(self, history: &History, places: &[usize], limit: Limit<'_>) -> KeyAttempt {
        let (result, _) = self.special_search(history, places, limit);
        match result {
            SearchResult::Order(order) => KeyAttempt::Order(order),
            SearchResult::NoOrder(blocked_at) => {
                let end = |place: &usize| history.requests[*place].returned.as_ref().map(|(end, _)| *end);
                let last_to_return =
                    places.iter().copied().filter(|place| end(place) <= Some(blocked_at)).max_by_key(end);
                KeyAttempt::NoOrder { blocked: last_to_return.unwrap_or(places[0]), local_conflict: None }
            }
            SearchResult::GivenUp => KeyAttempt::GivenUp,
        }
    }

    /// A few requests that contradict each other. `refutation` must come from [`Store::judge`] with the same arguments.
    ///
    /// Conflicts of the special search are preferred because they are never local. The result can still be a local one
    /// of the general search, if the special one finds no minimal conflict.
    pub(crate) fn conflict(
        self,
        history: &[StoreOperation],
        initial: Option<&Text>,
        refutation: &Refutation,
        limit: Limit<'_>,
    ) -> Conflict {
        let find_general = || self.subject(history, initial).find_conflict(refutation, limit);
        let special = if initial.is_none() { self.special_conflict(history, &refutation.key, limit) } else { None };
        let Some(special) = special else { return find_general() };
        if special.is_minimal && special.requests.len() <= SMALL_CONFLICT {
            return special;
        }
        let general = find_general();
        if general.is_local && special.is_minimal {
            return special;
        }
        // A minimal conflict beats one that may not be, and then the shorter one wins.
        let rank = |conflict: &Conflict| (!conflict.is_minimal, conflict.requests.len());
        if rank(&special) <= rank(&general) { special } else { general }
    }

    /// The conflict by the special search, if that can check the history and finds the violation soon.
    fn special_conflict(self, history: &[StoreOperation], key: &Text, limit: Limit<'_>) -> Option<Conflict> {
        let converted = self.special_history(history)?;
        let places: Vec<usize> = (0..history.len()).filter(|place| history[*place].key == *key).collect();
        let repeat_limit = limit.at_most(REPEAT_STEPS + REPEAT_STEPS_PER_REQUEST * places.len() as u64);
        let (result, used) = self.special_search(&converted, &places, repeat_limit);
        let SearchResult::NoOrder(blocked_at) = result else { return None };

        let limit = limit.at_most(conflict_steps(&places, used, limit.steps));
        let overwrites = self == Store::Overwriting;
        let ReducedConflict { requests, is_minimal } = find_minimal(&converted, overwrites, &places, blocked_at, limit);
        Some(Conflict { requests, is_minimal, is_local: false })
    }

    /// Converts a history for the special search, keeping all places. Returns `None` if that search does not know this
    /// store or one of the operations, or would take too long.
    pub(super) fn special_history(self, history: &[StoreOperation]) -> Option<History> {
        if !matches!(self, Store::Create | Store::Overwriting) || history.len() > MAX_SPECIAL_REQUESTS {
            return None;
        }
        let requests = history.iter().map(special_request).collect::<Option<_>>()?;
        Some(History { requests })
    }

    /// Runs the special search on one key. Also returns the steps that it took.
    fn special_search(self, history: &History, places: &[usize], limit: Limit<'_>) -> (SearchResult, u64) {
        let overwrites = self == Store::Overwriting;
        search(&KeyHistory::with_answers(history, overwrites, places, &|_| true), limit)
    }

    /// Values that might resolve a conflict if its key had them at the start. They are guesses for the caller to test.
    pub(crate) fn likely_initial_values(self, history: &[StoreOperation], conflict: &Conflict) -> Vec<Text> {
        if conflict.is_local {
            // It holds whatever the key held before.
            return Vec::new();
        }
        let Some(first) = conflict.requests.first().map(|place| &history[*place]) else { return Vec::new() };
        let model = self.subject(history, None).model;
        let same_key = || history.iter().filter(|request| request.key == first.key);

        // Only a request that is called before the first overwrite has returned can see the initial value.
        let overwritten_at =
            same_key().filter_map(|request| overwrite_return(model, request)).min().unwrap_or(u64::MAX);
        let is_early = |request: &&StoreOperation| request.call <= overwritten_at;
        // Each value costs a search, so a long history gets them only for a conflict at its start.
        if history.len() > SHORT_HISTORY && !is_early(&first) {
            return Vec::new();
        }

        let early_ops = same_key().filter(is_early).map(|request| &request.op);
        let appends: Vec<&Action> = early_ops.filter(|op| matches!(op, Action::Append(_))).collect();
        // The requests of the conflict come first, so that their values survive the limit.
        let in_conflict = conflict.requests.iter().map(|place| &history[*place]);
        let mut values = Vec::new();
        for request in in_conflict.chain(same_key()).filter(is_early) {
            let answer = request.returned.as_ref().map(|(_, answer)| answer);
            let (Before::Is(seen), _) = model.effect(&request.op, answer) else { continue };
            // Appends may have extended the initial value before this request saw it. The shortest origin comes first.
            for value in model.origins(&seen, &appends).into_iter().rev().flatten() {
                if !values.contains(&value) {
                    values.push(value);
                }
                if values.len() == MAX_INITIAL_VALUES {
                    return values;
                }
            }
        }
        values
    }
}

/// The time of the return, if a request is known to have replaced or removed the value of its key.
fn overwrite_return(model: &StoreModel, request: &StoreOperation) -> Option<u64> {
    let (end, answer) = request.returned.as_ref()?;
    let (_, after) = model.effect(&request.op, Some(answer));
    matches!(after, After::Is(_)).then_some(*end)
}

/// A request as the special search reads it, or `None` if that does not know the operation.
fn special_request(Operation { key, op, call, returned }: &StoreOperation) -> Option<Request> {
    let op = match op {
        Action::Get => Op::Get,
        Action::Put(value) => Op::Put(value.clone()),
        Action::Delete => Op::Delete,
        Action::Append(_) | Action::CompareAndSet { .. } => return None,
    };
    let answer = |outcome: &Outcome| match outcome {
        Outcome::Done => Answer::Done,
        Outcome::Value(value) => Answer::Value(value.clone()),
        Outcome::NotFound => Answer::NotFound,
        Outcome::Exists | Outcome::Mismatch => Answer::Exists,
    };
    let returned = returned.as_ref().map(|(end, outcome)| (*end, answer(outcome)));
    // The search does not look at the client.
    Some(Request { client: 0, key: key.clone(), op, call: *call, returned })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::linearizability::Judgement;

    #[test]
    fn an_empty_value_stands_for_none_only_if_nobody_writes_one() {
        let lock = Action::CompareAndSet { from: None, to: "".into() };
        for (requests, expected) in [
            (vec![(Action::Get, Outcome::Value("".into()))], true),
            (vec![(lock.clone(), Outcome::Done), (lock.clone(), Outcome::Mismatch)], true),
            (vec![(lock.clone(), Outcome::Done), (lock, Outcome::Done)], false),
            (vec![(Action::Put("".into()), Outcome::Done), (Action::Get, Outcome::NotFound)], false),
        ] {
            let history: Vec<_> = (0_u64..)
                .zip(requests)
                .map(|(call, (op, answer))| Operation { key: "x".into(), op, call, returned: Some((call, answer)) })
                .collect();
            let judgement = Store::Kv.judge(&history, None, 100_000.into()).judgement;
            assert_eq!(matches!(judgement, Judgement::Linearizable { .. }), expected, "{history:?}");
        }
    }
}
