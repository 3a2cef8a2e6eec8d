//! The input of one search: requests about one key, indexed and with numbered states.
//!
//! The model describes most requests in advance, by the state that they need ([`Before`]) and the one that they leave
//! behind ([`After`]). For those, the search only compares numbers. It calls the model just for the rest.

use std::collections::HashMap;
use std::ops::Range;

use foldhash::fast::FixedState;

use super::states::{ANYTHING, OTHER, State, States, narrow};
use crate::check::linearizability::model::{After, Before, Model, Operation};

/// Most requests with an unknown outcome take effect soon or never, so the search first tries this many of the latest.
const RECENT_UNKNOWNS: usize = 24;
/// How many passes over the requests [`Problem::mark_seen_states`] makes before it settles for an overestimate.
const MARKING_ROUNDS: usize = 8;

/// What it costs to prepare a request for the search.
const STEPS_PER_REQUEST: u64 = 8;
/// What a call of [`Model::step`] costs, apart from the state that it returns.
const STEPS_PER_MODEL_CALL: u64 = 2;
/// What it costs to keep a new state, apart from its bytes.
const STEPS_PER_NEW_STATE: u64 = 16;
/// The bytes of a new state that count as one step. This is how the step limit also bounds the memory.
const KEPT_BYTES_PER_STEP: u64 = 4;
/// The same for a known state, which is only looked up.
const COMPARED_BYTES_PER_STEP: u64 = 64;

/// A history, and the model that it is checked against.
pub(in crate::check::linearizability) struct Subject<'a, M: Model + ?Sized> {
    pub(in crate::check::linearizability) model: &'a M,
    pub(in crate::check::linearizability) history: &'a [Operation<M::Op, M::Answer>],
    /// The state of each key at the start.
    pub(in crate::check::linearizability) initial: M::State,
}

impl<M: Model + ?Sized> Subject<'_, M> {
    /// The states before and after the request at this place, as far as its operation and its answer reveal them.
    pub(super) fn effect(&self, place: usize) -> (Before<M::State>, After<M::State>) {
        let Operation { op, returned, .. } = &self.history[place];
        self.model.effect(op, returned.as_ref().map(|(_, answer)| answer))
    }
}

/// The time of the return, but not earlier than the call. It is `u64::MAX` if the request never returned.
pub(super) fn end<O, A>(request: &Operation<O, A>) -> u64 {
    request.returned.as_ref().map_or(u64::MAX, |(end, _)| request.call.max(*end))
}

/// How much of a request the search must explain.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Role {
    /// It takes effect while it runs, and gives its answer.
    Answered,
    /// It may take effect while it runs, with any answer.
    Optional,
    /// It may take effect at any time after its call, with any answer.
    Unknown,
}

/// A request as the search sees it.
#[derive(Clone, Copy)]
pub(super) struct Request {
    /// The place in the history.
    pub(super) place: usize,
    pub(super) call: u64,
    /// The time of the return; see [`end`].
    pub(super) end: u64,
    /// The states in which it *fits*, which means that it can take effect and give its answer.
    pub(super) before: Before<u32>,
    pub(super) after: After<u32>,
    pub(super) role: Role,
    /// If only the model knows the next state, a number that is equal for equal operations. Otherwise 0.
    op: u32,
    /// The index in [`Problem::timed`] of the first conditional request from this one on, or the length of that list.
    pub(super) next_conditional: u32,
}

/// Equal for requests that do the same in every state, unless their condition is [`Before::Ask`].
// `after` must stay the first field, because `Problem::classes_for` does a binary search on it.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Effect {
    after: After<u32>,
    before: Before<u32>,
    op: u32,
}

impl Request {
    /// Whether there may be states in which it does not fit.
    #[inline]
    pub(super) fn is_conditional(&self) -> bool {
        self.before != Before::Any
    }

    /// Whether it sets the state without revealing the previous one, so that a write just before it leaves no trace.
    #[inline]
    pub(super) fn overwrites(&self) -> bool {
        matches!((self.before, self.after), (Before::Any | Before::IsNot(_), After::Is(_)))
    }

    #[inline]
    pub(super) fn effect(&self) -> Effect {
        Effect { after: self.after, before: self.before, op: self.op }
    }
}

/// Which requests need a state, and which set it.
#[derive(Clone, Copy, Default)]
pub(super) struct StateUsage {
    /// No answered request from this index of [`Problem::timed`] on needs the state.
    pub(super) readers_end: u32,
    /// No request from this index of [`Problem::timed`] on sets the state.
    pub(super) writers_end: u32,
    /// Whether a request in [`Problem::unknown`] sets it.
    pub(super) has_unknown_writer: bool,
    /// Whether some answer may depend on it; see [`Problem::mark_seen_states`].
    is_seen: bool,
}

impl StateUsage {
    /// Whether a request has an answer to explain, or leads to a state on which an answer may depend.
    fn is_relevant(usage: &[StateUsage], request: &Request) -> bool {
        request.role == Role::Answered || matches!(request.after, After::Is(state) if usage[state as usize].is_seen)
    }
}

/// The call of a request with an unknown outcome.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct UnknownCall {
    time: u64,
    class: usize,
}

/// The requests for which one search must find an order.
pub(super) struct Problem<'a, M: Model + ?Sized> {
    model: &'a M,
    history: &'a [Operation<M::Op, M::Answer>],
    /// The *timed* requests, which can only take effect before their return. They are in the order of their calls.
    pub(super) timed: Vec<Request>,
    /// The requests with [`Role::Unknown`], sorted by their effects and then by their calls.
    pub(super) unknown: Vec<Request>,
    /// The *classes*: ranges of `unknown` with the same effect. Since these requests have no deadline, the one that was
    /// called first can stand in for any other of its class, and the search uses them from left to right.
    pub(super) classes: Vec<Range<usize>>,
    /// The calls of `unknown`, in the order of time. Empty if there are so few classes that the search tries them all.
    unknown_calls: Vec<UnknownCall>,
    /// The state before the first request.
    pub(super) start: State,
    /// Whether some request computes its state from the one before, as an append does.
    pub(super) computes: bool,
    /// Indexed by state. States that the model computes during the search have no entry.
    pub(super) usage: Vec<StateUsage>,
    /// Empty if the search never calls the model.
    states: States<M::State>,
    /// The work so far, including that of the search.
    pub(super) steps: u64,
}

impl<'a, M: Model + ?Sized> Problem<'a, M> {
    /// Prepares the requests at the given places of `history`. A request that never returned gets [`Role::Unknown`],
    /// whichever role it is given. Without a `start`, the key may hold anything at first.
    pub(super) fn new(
        model: &'a M,
        history: &'a [Operation<M::Op, M::Answer>],
        requests: impl Iterator<Item = (usize, Role)>,
        start: Option<&M::State>,
    ) -> Self {
        let mut states = States::new();
        let start = start.map_or(ANYTHING, |start| states.number(start.clone()) as State);
        let mut problem = Problem {
            model,
            history,
            timed: Vec::with_capacity(requests.size_hint().0),
            unknown: Vec::new(),
            classes: Vec::new(),
            unknown_calls: Vec::new(),
            start,
            computes: false,
            usage: Vec::new(),
            states,
            steps: 0,
        };
        let needs_model = problem.add_requests(requests);
        problem.usage = vec![StateUsage::default(); problem.states.count() + 1];
        if !needs_model {
            problem.states.discard();
            problem.merge_unseen_states();
        }
        problem.index_timed();
        problem.group_unknown();
        problem
    }

    /// Fills `timed` and `unknown`, leaving out requests that have neither an answer to explain nor an effect. Returns
    /// whether the search will have to call the model for any of them.
    fn add_requests(&mut self, requests: impl Iterator<Item = (usize, Role)>) -> bool {
        let model = self.model;
        let history = self.history;
        let mut op_numbers = HashMap::with_hasher(FixedState::default());
        let mut has_opaque_condition = false;
        for (place, role) in requests {
            self.steps += STEPS_PER_REQUEST;
            let operation = &history[place];
            let Operation { op, call, returned, .. } = operation;
            let (before, after) = match returned {
                Some((_, answer)) if role == Role::Answered => model.effect(op, Some(answer)),
                // The answer need not be explained, but it still shows that a refused request has changed nothing.
                Some((_, answer)) if model.effect(op, Some(answer)).1 == After::Same => continue,
                _ => model.effect(op, None),
            };
            let role = if returned.is_some() { role } else { Role::Unknown };
            if role != Role::Answered && after == After::Same {
                continue;
            }

            let before = self.states.number_before(before);
            let after = self.states.number_after(after);
            has_opaque_condition |= before == Before::Ask;
            let mut op_number = 0;
            if after == After::Ask {
                self.computes = true;
                let next_number = narrow(op_numbers.len());
                op_number = *op_numbers.entry(op).or_insert(next_number);
            }
            let end = end(operation);
            let request = Request { place, call: *call, end, before, after, role, op: op_number, next_conditional: 0 };
            if role == Role::Unknown {
                self.unknown.push(request);
            } else {
                self.timed.push(request);
            }
        }
        has_opaque_condition || self.computes
    }

    /// Replaces all states that no answer depends on with [`OTHER`], which makes more requests interchangeable. Also
    /// drops the requests that lead to such a state and have no answer to explain.
    fn merge_unseen_states(&mut self) {
        // An answer that only excludes a state can be explained by a write of any other, so then every write may help.
        let mut all = self.timed.iter().rev().chain(self.unknown.iter().rev());
        let keeps_all = all.any(|request| matches!(request.before, Before::IsNot(_)));
        self.mark_seen_states(keeps_all);
        for requests in [&mut self.timed, &mut self.unknown] {
            requests.retain_mut(|request| {
                let stays = keeps_all || StateUsage::is_relevant(&self.usage, request);
                if matches!(request.after, After::Is(state) if !self.usage[state as usize].is_seen) {
                    request.after = After::Is(narrow(OTHER));
                }
                stays
            });
        }
    }

    /// Marks the states that are named in the condition of a relevant request, or of any request with `keeps_all`.
    ///
    /// A mark makes the writers of that state relevant, so it spreads backward along a chain of compare-and-sets. If
    /// the marks are still spreading in the last round, that round takes all conditions. Too many marks are harmless.
    fn mark_seen_states(&mut self, keeps_all: bool) {
        for round in 0..=MARKING_ROUNDS {
            let marks_all = keeps_all || round == MARKING_ROUNDS;
            let mut has_spread = false;
            for request in self.timed.iter().rev().chain(self.unknown.iter().rev()) {
                if let Before::Is(state) | Before::IsNot(state) = request.before
                    && (marks_all || StateUsage::is_relevant(&self.usage, request))
                {
                    let usage = &mut self.usage[state as usize];
                    has_spread |= !usage.is_seen;
                    usage.is_seen = true;
                }
            }
            if marks_all || !has_spread {
                break;
            }
        }
    }

    /// Sorts `timed` by call, and fills in the fields that refer to its indexes.
    fn index_timed(&mut self) {
        self.timed.sort_by_key(|request| request.call);
        let mut next_conditional = narrow(self.timed.len());
        for (index, request) in self.timed.iter_mut().enumerate().rev() {
            let index = narrow(index);
            if request.is_conditional() {
                next_conditional = index;
            }
            request.next_conditional = next_conditional;
            if let Before::Is(state) = request.before
                && request.role == Role::Answered
            {
                let usage = &mut self.usage[state as usize];
                usage.readers_end = usage.readers_end.max(index + 1);
            }
            if let After::Is(state) = request.after {
                let usage = &mut self.usage[state as usize];
                usage.writers_end = usage.writers_end.max(index + 1);
            }
        }
    }

    /// Sorts `unknown` into classes, and fills in the fields that describe those requests.
    fn group_unknown(&mut self) {
        for request in &self.unknown {
            if let After::Is(state) = request.after {
                self.usage[state as usize].has_unknown_writer = true;
            }
        }
        self.unknown.sort_by_key(|request| (request.effect(), request.call));
        for members in self.unknown.chunk_by(|one, other| one.effect() == other.effect()) {
            let start = self.classes.last().map_or(0, |last| last.end);
            self.classes.push(start..start + members.len());
        }
        if self.classes.len() > RECENT_UNKNOWNS {
            self.unknown_calls.reserve_exact(self.unknown.len());
            for (class, range) in self.classes.iter().enumerate() {
                let members = &self.unknown[range.clone()];
                self.unknown_calls.extend(members.iter().map(|request| UnknownCall { time: request.call, class }));
            }
            self.unknown_calls.sort_unstable();
        }
    }

    /// The requests of a class, in the order of their calls.
    #[inline]
    pub(super) fn members(&self, class: usize) -> &[Request] {
        &self.unknown[self.classes[class].clone()]
    }

    /// Whether a class has, from the start, more requests than any order needs, so that the search need not count them.
    pub(super) fn is_plentiful(&self, class: u32) -> bool {
        let more_than_needed = 2 * self.timed.len() + 2;
        let Some(spare) = self.members(class as usize).get(more_than_needed) else { return false };
        let is_called_from_start = spare.call <= self.timed[0].call;
        // Each append leads to a new state, so there is no bound on how many of them a single answer needs.
        is_called_from_start && spare.after != After::Ask
    }

    /// The state after a request, or `None` if the request does not fit `state`. Every request fits [`ANYTHING`].
    #[inline]
    pub(super) fn step(&mut self, state: State, request: &Request) -> Option<State> {
        let state = match request.before {
            Before::Any => state,
            Before::Is(needed) if state == needed as State || state == ANYTHING => needed as State,
            Before::IsNot(excluded) if state != excluded as State => state,
            Before::Ask if state == ANYTHING => state,
            Before::Ask => return self.ask_model(state, request),
            Before::Is(_) | Before::IsNot(_) => return None,
        };
        match request.after {
            After::Is(next) => Some(next as State),
            After::Ask if state != ANYTHING => self.ask_model(state, request),
            After::Ask | After::Same => Some(state),
        }
    }

    /// The slow path of [`Problem::step`]: calls the model, and numbers the state that it returns.
    fn ask_model(&mut self, state: State, request: &Request) -> Option<State> {
        let Operation { op, returned, .. } = &self.history[request.place];
        let answer = match returned {
            Some((_, answer)) if request.role == Role::Answered => Some(answer),
            _ => None,
        };
        self.steps += STEPS_PER_MODEL_CALL;
        let next = self.model.step(self.states.get(state), op, answer)?;
        let bytes = self.model.size(&next) as u64;
        let known_states = self.states.count();
        let next = self.states.number(next) as State;
        let is_new = next > known_states;
        self.steps +=
            if is_new { STEPS_PER_NEW_STATE + bytes / KEPT_BYTES_PER_STEP } else { bytes / COMPARED_BYTES_PER_STEP };
        Some(next)
    }

    /// Whether `state` may be `goal` already, or may turn into it through computing requests such as appends.
    #[inline]
    fn may_become(&self, state: State, goal: u32) -> bool {
        let goal = goal as State;
        if state == goal || state == ANYTHING {
            return true;
        }
        self.computes && self.model.may_become(self.states.get(state), self.states.get(goal))
    }

    /// Whether going from `state` to `next` *serves* a condition: it may help a later request with that condition to
    /// fit. The search skips moves that serve nothing, so in doubt the result must be true.
    #[inline]
    pub(super) fn serves(&self, state: State, next: State, condition: Before<u32>) -> bool {
        match condition {
            Before::Is(needed) => self.may_become(next, needed),
            // As long as appends can still lead to the excluded state, any move may be the one that avoids it.
            Before::IsNot(excluded) if self.computes => {
                self.may_become(state, excluded) || self.may_become(next, excluded)
            }
            Before::IsNot(excluded) => state == excluded as State && next != state,
            Before::Any | Before::Ask => true,
        }
    }

    /// Whether a request with an unknown outcome may lead toward a condition, even if it does not fit `state` yet.
    /// Unlike [`Problem::step`], this keeps no new state, so it is a cheap way to rule requests out.
    pub(super) fn may_serve(&self, state: State, request: &Request, condition: Before<u32>) -> bool {
        if let After::Is(next) = request.after {
            return self.serves(state, next as State, condition);
        }
        // The request computes its state. That can be ruled out only between a known state and an exact goal.
        let Before::Is(goal) = condition else { return true };
        if request.is_conditional() || state == ANYTHING {
            return true;
        }
        let current = self.states.get(state);
        let goal = self.states.get(goal as State);
        if !self.model.may_become(current, goal) {
            return false;
        }
        let next = self.model.step(current, &self.history[request.place].op, None);
        next.is_some_and(|next| self.model.may_become(&next, goal))
    }

    /// Replaces the contents of `found` with the classes that may serve a condition, possibly with duplicates.
    ///
    /// With `recent_at`, a long list is cut down to the classes of the last few requests that were called by that time.
    /// Returns whether any that were called earlier are left out.
    pub(super) fn classes_for(&self, condition: Before<u32>, recent_at: Option<u64>, found: &mut Vec<usize>) -> bool {
        found.clear();
        if let Before::Is(needed) = condition
            && !self.computes
        {
            // Only a write of exactly this state helps, and those classes are adjacent.
            let wanted = After::Is(needed);
            let result_of = |class: &Range<usize>| self.unknown[class.start].after;
            let first = self.classes.partition_point(|class| result_of(class) < wanted);
            found.extend((first..self.classes.len()).take_while(|class| result_of(&self.classes[*class]) == wanted));
            return false;
        }
        if let Some(now) = recent_at
            && !self.unknown_calls.is_empty()
        {
            let called = self.unknown_calls.partition_point(|call| call.time <= now);
            let recent = &self.unknown_calls[called.saturating_sub(RECENT_UNKNOWNS)..called];
            found.extend(recent.iter().map(|call| call.class));
            return called > RECENT_UNKNOWNS;
        }
        found.extend(0..self.classes.len());
        false
    }
}
