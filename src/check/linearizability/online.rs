//! Checks the answers about one key while the requests happen, and stops at the first wrong one.
//!
//! After each answer, the checker keeps every state that the key can have, each with the pending requests that have
//! taken effect in it (just-in-time linearization; Lowe, 2017). There are few such states, because few requests about a
//! key overlap. If there are too many, the checker gives up on the key and accepts all later answers, see
//! [`OnlineChecker::has_given_up`].

use std::collections::HashSet;

use super::history::{Answer, Op};
use crate::rng::StableHasher;
use crate::types::Text;

/// The most states to keep for a key.
pub(in crate::check) const MAX_STATES: usize = 2_000;

/// A request without an answer so far.
#[derive(Clone, Hash, Debug)]
struct Pending {
    id: u64,
    op: Op,
    /// Whether the client gave up: then the outcome stays unknown.
    given_up: bool,
}

/// A possible state of the server.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
struct State {
    value: Option<Text>,
    /// The pending requests that have taken effect, sorted by id, each with its answer.
    applied: Vec<(u64, Answer)>,
}

impl State {
    fn place(&self, id: u64) -> Result<usize, usize> {
        self.applied.binary_search_by_key(&id, |(id, _)| *id)
    }
}

/// Checks the answers about one key one by one.
#[derive(Clone, Debug)]
pub struct OnlineChecker {
    pending: Vec<Pending>,
    /// Empty once the checker has given up.
    states: Vec<State>,
    overwrites: bool,
}

impl Default for OnlineChecker {
    fn default() -> Self {
        OnlineChecker::new(false)
    }
}

impl OnlineChecker {
    /// A checker for a store in which puts overwrite, or do not.
    pub(crate) fn new(overwrites: bool) -> Self {
        OnlineChecker { pending: Vec::new(), states: vec![State::default()], overwrites }
    }

    /// Adds the call of a request. Ids must be unique.
    pub fn add_request(&mut self, id: u64, op: Op) {
        self.pending.push(Pending { id, op, given_up: false });
    }

    /// Hashes the pending requests and the possible states. The order of the states has no meaning.
    pub fn fold(&self, hasher: &mut StableHasher) {
        hasher.fold(StableHasher::of(&self.pending));
        hasher.fold(self.states.iter().map(StableHasher::of).fold(0, u64::wrapping_add));
    }

    /// Records that the outcome of a request stays unknown.
    pub fn give_up(&mut self, id: u64) {
        let Some(place) = self.pending.iter().position(|pending| pending.id == id) else { return };
        // If the request changed nothing in a state, it need not be remembered there.
        for state in &mut self.states {
            if let Ok(at) = state.place(id)
                && state.applied[at].1 != Answer::Done
            {
                state.applied.remove(at);
            }
        }
        let distinct: HashSet<State> = self.states.drain(..).collect();
        self.states.extend(distinct);
        if self.pending[place].op == Op::Get {
            self.pending.remove(place);
        } else {
            self.pending[place].given_up = true;
        }
    }

    /// Whether the checker accepts answers without checking them: since there were too many states, or a wrong answer.
    pub fn has_given_up(&self) -> bool {
        self.states.is_empty()
    }

    /// Checks an answer. Returns false if no order of the requests explains all answers so far.
    pub fn check_answer(&mut self, id: u64, answer: &Answer) -> bool {
        let Some(place) = self.pending.iter().position(|pending| pending.id == id) else { return true };
        let op = self.pending.remove(place).op;
        if self.has_given_up() {
            return true;
        }
        let overwrites = self.overwrites;
        let apply = |op: &Op, value: &Option<Text>| apply(op, value, overwrites);
        if self.pending.is_empty() {
            // The usual case is fast: no other request can have taken effect.
            for State { value, applied } in std::mem::take(&mut self.states) {
                let (expected, value) = match applied.into_iter().next() {
                    Some((_, expected)) => (expected, value),
                    None => apply(&op, &value),
                };
                let state = State { value, applied: Vec::new() };
                if expected == *answer && !self.states.contains(&state) {
                    self.states.push(state);
                }
            }
            return !self.states.is_empty();
        }
        let mut known: HashSet<State> = self.states.iter().cloned().collect();
        // If a request that was given up has led to a state, the value before it comes along.
        let mut open: Vec<(State, Option<Option<Text>>)> = self.states.drain(..).map(|state| (state, None)).collect();
        let mut found: HashSet<State> = HashSet::new();
        while let Some((state, before)) = open.pop() {
            if let Ok(at) = state.place(id) {
                if state.applied[at].1 == *answer {
                    let mut applied = state.applied;
                    applied.remove(at);
                    found.insert(State { value: state.value, applied });
                }
                continue;
            }
            // Such a request can still take effect later, so it is left out unless the next one shows its effect.
            let apply_next = |op: &Op| {
                let result = apply(op, &state.value);
                before.as_ref().is_none_or(|before| apply(op, before) != result).then_some(result)
            };
            if let Some((_, value)) = apply_next(&op).filter(|(expected, _)| expected == answer) {
                found.insert(State { value, applied: state.applied.clone() });
            }
            for pending in &self.pending {
                let Err(at) = state.place(pending.id) else { continue };
                let Some((expected, value)) = apply_next(&pending.op) else { continue };
                if pending.given_up && expected != Answer::Done {
                    continue;
                }
                let mut applied = state.applied.clone();
                applied.insert(at, (pending.id, expected));
                let next = State { value, applied };
                if known.insert(next.clone()) {
                    open.push((next, pending.given_up.then(|| state.value.clone())));
                }
            }
            if known.len() > MAX_STATES {
                return true;
            }
        }
        self.states.extend(found);
        !self.states.is_empty()
    }
}

/// The answer of a server whose key has this value, and the value after that.
fn apply(op: &Op, value: &Option<Text>, overwrites: bool) -> (Answer, Option<Text>) {
    match (op, value) {
        (Op::Put(_), Some(_)) if !overwrites => (Answer::Exists, value.clone()),
        (Op::Put(new), _) => (Answer::Done, Some(new.clone())),
        (Op::Get, Some(found)) => (Answer::Value(found.clone()), value.clone()),
        (Op::Get | Op::Delete, None) => (Answer::NotFound, None),
        (Op::Delete, Some(_)) => (Answer::Done, None),
    }
}

#[cfg(test)]
pub(super) mod tests {
    use super::super::tests::{is_linearizable_by_brute_force, random_history};
    use super::super::{History, Verdict, check_in_store};
    use super::*;

    /// Feeds the events of a history about one key to an online checker, in the order of time. Returns the time of the
    /// first wrong answer, and whether the checker gave up.
    pub(in super::super) fn first_wrong_answer(history: &History, overwrites: bool) -> (Option<u64>, bool) {
        let mut events = Vec::new();
        for (id, request) in (0..).zip(&history.requests) {
            events.push((request.call, false, id));
            events.extend(request.returned.as_ref().map(|(end, _)| (*end, true, id)));
        }
        events.sort_unstable();
        let mut checker = OnlineChecker::new(overwrites);
        for (at, is_return, id) in events {
            let request = &history.requests[usize::try_from(id).expect("few requests")];
            match &request.returned {
                Some((_, answer)) if is_return => {
                    if !checker.check_answer(id, answer) {
                        return (Some(at), false);
                    }
                }
                answer => {
                    checker.add_request(id, request.op.clone());
                    // Half of the unanswered requests are given up at once, the others stay pending.
                    if answer.is_none() && id % 2 == 0 {
                        checker.give_up(id);
                    }
                }
            }
        }
        (None, checker.has_given_up())
    }

    #[test]
    fn the_online_checker_agrees_with_the_search_on_100_000_small_histories() {
        for seed in 0..100_000 {
            let overwrites = seed % 2 == 1;
            let history = random_history(seed, overwrites);
            let (wrong, gave_up) = first_wrong_answer(&history, overwrites);
            assert!(!gave_up, "seed {seed} has few requests");
            let verdict = check_in_store(&history, overwrites, u64::MAX);
            let is_refused = matches!(verdict, Verdict::NotLinearizable { .. });
            assert_eq!(wrong.is_some(), is_refused, "seed {seed}: {history:#?}");
            let Some(wrong) = wrong else { continue };
            // The history up to this answer is not linearizable, but the history before it is.
            let until = |time: u64| {
                let mut known = history.clone();
                known.requests.retain(|request| request.call <= time);
                known.requests.iter_mut().for_each(|request| {
                    request.returned = request.returned.take().filter(|(end, _)| *end <= time);
                });
                is_linearizable_by_brute_force(&known, overwrites)
            };
            assert!(!until(wrong) && (wrong == 0 || until(wrong - 1)), "seed {seed}, at {wrong}: {history:#?}");
        }
    }
}
