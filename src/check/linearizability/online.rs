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
    /// The pending requests that have taken effect, sorted by id.
    applied: Vec<Applied>,
}

/// A request that has taken effect, although its client has no answer yet.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct Applied {
    id: u64,
    /// The answer that the client must get.
    answer: Answer,
}

impl State {
    /// The index of a request in `applied`, or else the index at which it would have to be inserted.
    fn find(&self, id: u64) -> Result<usize, usize> {
        self.applied.binary_search_by_key(&id, |applied| applied.id)
    }
}

/// A state from which the checker has yet to apply more requests.
struct Unexplored {
    state: State,
    /// If a request that was given up has led to this state: the value of the key before that request.
    before_given_up: Option<Option<Text>>,
}

impl Unexplored {
    /// The answer to one more request and the value after it, or `None` if that order is not worth trying.
    ///
    /// A request that was given up can still take effect later. So there is no need to apply it now, unless it makes a
    /// difference to the very next request.
    fn apply_next(&self, op: &Op, overwrites: bool) -> Option<(Answer, Option<Text>)> {
        let result = apply(op, &self.state.value, overwrites);
        match &self.before_given_up {
            Some(before) if apply(op, before, overwrites) == result => None,
            _ => Some(result),
        }
    }
}

/// Checks the answers about one key one by one.
#[derive(Clone, Debug)]
pub(crate) struct OnlineChecker {
    pending: Vec<Pending>,
    /// Every state that explains the answers so far. Empty once the checker has given up.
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
    pub(crate) fn add_request(&mut self, id: u64, op: Op) {
        self.pending.push(Pending { id, op, given_up: false });
    }

    /// Hashes the pending requests and the possible states. The order of the states has no meaning.
    pub(crate) fn fold(&self, hasher: &mut StableHasher) {
        hasher.fold(StableHasher::of(&self.pending));
        hasher.fold(self.states.iter().map(StableHasher::of).fold(0, u64::wrapping_add));
    }

    /// Records that the outcome of a request stays unknown.
    pub(crate) fn give_up(&mut self, id: u64) {
        let Some(place) = self.pending.iter().position(|pending| pending.id == id) else { return };
        // If the request changed nothing in a state, it need not be remembered there.
        for state in &mut self.states {
            if let Ok(at) = state.find(id)
                && state.applied[at].answer != Answer::Done
            {
                state.applied.remove(at);
            }
        }
        // States that differed only in that request are now equal.
        let distinct: HashSet<State> = self.states.drain(..).collect();
        self.states.extend(distinct);
        if self.pending[place].op == Op::Get {
            // A get without an answer neither shows nor changes anything.
            self.pending.remove(place);
        } else {
            self.pending[place].given_up = true;
        }
    }

    /// Whether the checker accepts answers without checking them: since there were too many states, or a wrong answer.
    pub(crate) fn has_given_up(&self) -> bool {
        self.states.is_empty()
    }

    /// Checks an answer. Returns false if no order of the requests explains all answers so far.
    pub(crate) fn check_answer(&mut self, id: u64, answer: &Answer) -> bool {
        let Some(place) = self.pending.iter().position(|pending| pending.id == id) else { return true };
        let op = self.pending.remove(place).op;
        if self.has_given_up() {
            return true;
        }
        if self.pending.is_empty() {
            self.check_only_request(&op, answer)
        } else {
            self.check_among_pending(id, &op, answer)
        }
    }

    /// The usual case of [`OnlineChecker::check_answer`], which is fast: no other request is pending, so none can come
    /// before this one.
    #[inline]
    fn check_only_request(&mut self, op: &Op, answer: &Answer) -> bool {
        for State { value, applied } in std::mem::take(&mut self.states) {
            // Only pending requests are in `applied`, so an entry there must be this request.
            let (expected, value) = match applied.into_iter().next() {
                Some(applied) => (applied.answer, value),
                None => apply(op, &value, self.overwrites),
            };
            let state = State { value, applied: Vec::new() };
            if expected == *answer && !self.states.contains(&state) {
                self.states.push(state);
            }
        }
        !self.states.is_empty()
    }

    /// The general case of [`OnlineChecker::check_answer`]. From each state, it tries every sequence of pending
    /// requests that ends with the answered one, and keeps the states in which that request gets its answer.
    fn check_among_pending(&mut self, id: u64, op: &Op, answer: &Answer) -> bool {
        let mut visited: HashSet<State> = self.states.iter().cloned().collect();
        let mut unexplored: Vec<Unexplored> =
            self.states.drain(..).map(|state| Unexplored { state, before_given_up: None }).collect();
        let mut explaining: HashSet<State> = HashSet::new();
        while let Some(current) = unexplored.pop() {
            if let Ok(at) = current.state.find(id) {
                // In this state the request took effect before an earlier answer, so its own is decided already.
                let mut state = current.state;
                if state.applied.remove(at).answer == *answer {
                    explaining.insert(state);
                }
                continue;
            }

            // Either the answered request takes effect now,
            if let Some((expected, value)) = current.apply_next(op, self.overwrites)
                && expected == *answer
            {
                explaining.insert(State { value, applied: current.state.applied.clone() });
            }
            // or another one comes first.
            for pending in &self.pending {
                let Some(next) = self.apply_pending(&current, pending) else { continue };
                if visited.insert(next.clone()) {
                    let before_given_up = pending.given_up.then(|| current.state.value.clone());
                    unexplored.push(Unexplored { state: next, before_given_up });
                }
            }
            if visited.len() > MAX_STATES {
                // `self.states` stays empty, which is how the checker gives up.
                return true;
            }
        }
        self.states.extend(explaining);
        !self.states.is_empty()
    }

    /// The state after a pending request takes effect. `None` if it has done so already, or need not be tried here.
    #[inline]
    fn apply_pending(&self, current: &Unexplored, pending: &Pending) -> Option<State> {
        let Err(at) = current.state.find(pending.id) else { return None };
        let (answer, value) = current.apply_next(&pending.op, self.overwrites)?;
        // Nobody will see the answer to a request that was given up, so it matters only if it changes the key.
        if pending.given_up && answer != Answer::Done {
            return None;
        }
        let mut applied = current.state.applied.clone();
        applied.insert(at, Applied { id: pending.id, answer });
        Some(State { value, applied })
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
