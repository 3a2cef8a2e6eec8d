//! Requests about one key, prepared for the search: states are numbers, and so most steps need no call of the model.

use std::collections::HashMap;
use std::hash::Hash;
use std::ops::Range;

use foldhash::fast::FixedState;

use crate::check::linearizability::model::{After, Before, Model, Operation};

/// A state as a number.
pub(super) type State = usize;
/// Stands for all states that no request depends on.
const OTHER: State = 0;
/// The key may hold anything, until a request shows or sets its state.
pub(super) const ANYTHING: State = u32::MAX as State;

/// Most requests with an unknown outcome take effect soon or never, so the search first tries so many of the latest.
const RECENT: usize = 24;
const FEW_STATES: usize = 8;
const ROUNDS: usize = 8;

/// A history, and what it is judged by.
pub(in crate::check::linearizability) struct Subject<'a, M: Model + ?Sized> {
    pub(in crate::check::linearizability) model: &'a M,
    pub(in crate::check::linearizability) history: &'a [Operation<M::Op, M::Answer>],
    /// The state of each key at the start.
    pub(in crate::check::linearizability) initial: M::State,
}

impl<M: Model + ?Sized> Subject<'_, M> {
    pub(super) fn effect(&self, place: usize) -> (Before<M::State>, After<M::State>) {
        let Operation { op, returned, .. } = &self.history[place];
        self.model.effect(op, returned.as_ref().map(|(_, answer)| answer))
    }
}

/// The time of the return; the end of time if there is none.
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

#[derive(Clone, Copy)]
pub(super) struct Request {
    /// The place in the history.
    pub(super) place: usize,
    pub(super) call: u64,
    pub(super) end: u64,
    pub(super) before: Before<u32>,
    pub(super) after: After<u32>,
    pub(super) role: Role,
    /// Tells apart the operations whose effect only the model knows.
    op: u32,
    /// The index of the first request from this one on that does not fit every state.
    pub(super) next_conditional: u32,
}

impl Request {
    #[inline]
    pub(super) fn is_conditional(&self) -> bool {
        self.before != Before::Any
    }

    /// Whether it hides all that came before it.
    #[inline]
    pub(super) fn overwrites(&self) -> bool {
        matches!((self.before, self.after), (Before::Any | Before::IsNot(_), After::Is(_)))
    }

    /// Equal for requests that do the same in every state, if their answers are not asked about.
    pub(super) fn effect(&self) -> (After<u32>, Before<u32>, u32) {
        (self.after, self.before, self.op)
    }
}

/// Who depends on a state, and who sets it. The numbers are one more than the last index of such a request, or 0.
#[derive(Clone, Copy, Default)]
pub(super) struct Users {
    pub(super) readers_end: u32,
    pub(super) writers_end: u32,
    pub(super) has_unknown_writer: bool,
    is_seen: bool,
}

pub(super) struct Problem<'a, M: Model + ?Sized> {
    model: &'a M,
    history: &'a [Operation<M::Op, M::Answer>],
    /// The requests with an end, in the order of their calls.
    pub(super) timed: Vec<Request>,
    /// The others, sorted by the state that they lead to. Each class of interchangeable ones is in the order of calls.
    pub(super) unknown: Vec<Request>,
    pub(super) classes: Vec<Range<usize>>,
    /// The call and the class of each, in the order of the calls. Empty if there are few classes.
    calls: Vec<(u64, usize)>,
    pub(super) start: State,
    /// Whether requests compute their state from the one before, as an append does.
    pub(super) computes: bool,
    pub(super) users: Vec<Users>,
    /// Empty if the model is never asked.
    states: States<M::State>,
    pub(super) steps: u64,
}

/// Numbers the states from 1 on.
struct States<S> {
    all: Vec<S>,
    /// Empty while there are few.
    numbers: HashMap<S, u32, FixedState>,
}

impl<S: Clone + Eq + Hash> States<S> {
    #[inline]
    fn number(&mut self, state: S) -> u32 {
        if self.numbers.is_empty() {
            if let Some(at) = self.all.iter().position(|known| *known == state) {
                return narrow(at + 1);
            } else if self.all.len() < FEW_STATES {
                self.all.push(state);
                return narrow(self.all.len());
            }
            self.numbers.extend(self.all.iter().cloned().zip(1..));
        }
        *self.numbers.entry(state).or_insert_with_key(|state| {
            self.all.push(state.clone());
            narrow(self.all.len())
        })
    }
}

/// The search numbers its things with 32 bits, to save memory.
#[inline]
pub(super) fn narrow(number: usize) -> u32 {
    u32::try_from(number).expect("the memory ends before the numbers do")
}

impl<'a, M: Model + ?Sized> Problem<'a, M> {
    /// Without a `start`, the key may hold anything at first.
    pub(super) fn new(
        model: &'a M,
        history: &'a [Operation<M::Op, M::Answer>],
        requests: impl Iterator<Item = (usize, Role)>,
        start: Option<&M::State>,
    ) -> Self {
        let mut states = States { all: Vec::with_capacity(FEW_STATES), numbers: HashMap::default() };
        let mut number = |state| states.number(state);
        let start = start.map_or(ANYTHING, |start| number(start.clone()) as State);
        let mut ops = HashMap::with_hasher(FixedState::default());
        let mut timed = Vec::with_capacity(requests.size_hint().0);
        let mut unknown = Vec::new();
        let mut asks = false;
        let mut computes = false;
        let mut steps = 0;
        for (place, role) in requests {
            steps += 8;
            let Operation { op, call, returned, .. } = &history[place];
            let (before, after) = match returned {
                Some((_, answer)) if role == Role::Answered => model.effect(op, Some(answer)),
                // A refused request has changed nothing.
                Some((_, answer)) if model.effect(op, Some(answer)).1 == After::Same => continue,
                _ => model.effect(op, None),
            };
            let role = if returned.is_some() { role } else { Role::Unknown };
            if role != Role::Answered && after == After::Same {
                continue;
            }
            let before = match before {
                Before::Any => Before::Any,
                Before::Is(state) => Before::Is(number(state)),
                Before::IsNot(state) => Before::IsNot(number(state)),
                Before::Ask => Before::Ask,
            };
            let after = match after {
                After::Same => After::Same,
                After::Is(state) => After::Is(number(state)),
                After::Ask => After::Ask,
            };
            asks = asks || before == Before::Ask;
            computes = computes || after == After::Ask;
            let end = returned.as_ref().map_or(u64::MAX, |(end, _)| *end.max(call));
            let next = narrow(ops.len());
            let op = if after == After::Ask { *ops.entry(op).or_insert(next) } else { 0 };
            let request = Request { place, call: *call, end, before, after, role, op, next_conditional: 0 };
            if role == Role::Unknown { unknown.push(request) } else { timed.push(request) }
        }
        let classes = Vec::new();
        let calls = Vec::new();
        let users = vec![Users::default(); states.all.len() + 1];
        let mut problem =
            Problem { model, history, timed, unknown, classes, calls, start, computes, users, states, steps };
        if !asks && !computes {
            problem.states = States { all: Vec::new(), numbers: HashMap::default() };
            problem.merge_unseen_states();
        }
        problem.index_timed();
        problem.group_unknown();
        problem
    }

    /// Makes the states that no answer depends on equal. Unless an answer only excludes a state, a request that leads
    /// to one of them explains nothing, and goes if it may.
    fn merge_unseen_states(&mut self) {
        let requests = || self.timed.iter().rev().chain(self.unknown.iter().rev());
        let excludes = requests().any(|request| matches!(request.before, Before::IsNot(_)));
        let matters = |users: &[Users], request: &Request| {
            excludes
                || request.role == Role::Answered
                || matches!(request.after, After::Is(state) if users[state as usize].is_seen)
        };
        // What matters makes the state before it matter. A chain that is still growing after a few rounds may be
        // anywhere.
        for round in 0..=ROUNDS {
            let mut has_grown = false;
            for request in requests() {
                if let Before::Is(state) | Before::IsNot(state) = request.before
                    && (round == ROUNDS || matters(&self.users, request))
                {
                    has_grown |= !std::mem::replace(&mut self.users[state as usize].is_seen, true);
                }
            }
            if !has_grown || excludes {
                break;
            }
        }
        for requests in [&mut self.timed, &mut self.unknown] {
            requests.retain_mut(|request| {
                let stays = matters(&self.users, request);
                if matches!(request.after, After::Is(state) if !self.users[state as usize].is_seen) {
                    request.after = After::Is(narrow(OTHER));
                }
                stays
            });
        }
    }

    fn index_timed(&mut self) {
        self.timed.sort_by_key(|request| request.call);
        let mut next_conditional = narrow(self.timed.len());
        for (index, request) in self.timed.iter_mut().enumerate().rev() {
            let index = narrow(index);
            if request.is_conditional() {
                next_conditional = index;
            }
            request.next_conditional = next_conditional;
            if let (Before::Is(state), Role::Answered) = (request.before, request.role) {
                let end = &mut self.users[state as usize].readers_end;
                *end = (index + 1).max(*end);
            }
            if let After::Is(state) = request.after {
                let end = &mut self.users[state as usize].writers_end;
                *end = (index + 1).max(*end);
            }
        }
    }

    fn group_unknown(&mut self) {
        for request in &self.unknown {
            if let After::Is(state) = request.after {
                self.users[state as usize].has_unknown_writer = true;
            }
        }
        self.unknown.sort_by_key(|request| (request.effect(), request.call));
        for same in self.unknown.chunk_by(|one, other| one.effect() == other.effect()) {
            let start = self.classes.last().map_or(0, |last| last.end);
            self.classes.push(start..start + same.len());
        }
        if self.classes.len() > RECENT {
            let members =
                self.classes.iter().enumerate().flat_map(|(class, all)| all.clone().map(move |at| (at, class)));
            self.calls = members.map(|(at, class)| (self.unknown[at].call, class)).collect();
            self.calls.sort_unstable();
        }
    }

    /// Whether a class has more requests than any order needs, so that the search need not count them.
    pub(super) fn is_plentiful(&self, class: u32) -> bool {
        let enough = self.unknown[self.classes[class as usize].clone()].get(2 * self.timed.len() + 2);
        enough.is_some_and(|last| last.call <= self.timed[0].call && last.after != After::Ask)
    }

    /// The state after a request, if it fits.
    #[inline]
    pub(super) fn step(&mut self, state: State, request: &Request) -> Option<State> {
        let state = match request.before {
            Before::Any => state,
            Before::Is(needed) if state == needed as State || state == ANYTHING => needed as State,
            Before::IsNot(excluded) if state != excluded as State => state,
            Before::Ask if state == ANYTHING => state,
            Before::Ask => return self.ask(state, request),
            Before::Is(_) | Before::IsNot(_) => return None,
        };
        match request.after {
            After::Is(next) => Some(next as State),
            After::Ask if state != ANYTHING => self.ask(state, request),
            After::Ask | After::Same => Some(state),
        }
    }

    fn ask(&mut self, state: State, request: &Request) -> Option<State> {
        let Operation { op, returned, .. } = &self.history[request.place];
        let answer = returned.as_ref().filter(|_| request.role == Role::Answered).map(|(_, answer)| answer);
        self.steps += 2;
        let next = self.model.step(&self.states.all[state - 1], op, answer)?;
        let size = self.model.size(&next) as u64;
        let known = self.states.all.len();
        let number = self.states.number(next) as State;
        self.steps += if number > known { 16 + size / 4 } else { size / 64 };
        Some(number)
    }

    /// Whether requests that fit every state and overwrite nothing may lead from `state` to `goal`.
    #[inline]
    fn may_become(&self, state: State, goal: u32) -> bool {
        state == goal as State
            || state == ANYTHING
            || self.computes && self.model.may_become(&self.states.all[state - 1], &self.states.all[goal as usize - 1])
    }

    /// Whether a later request with this condition may depend on a step from `state` to `next`.
    #[inline]
    pub(super) fn serves(&self, state: State, next: State, condition: Before<u32>) -> bool {
        match condition {
            Before::Is(needed) => self.may_become(next, needed),
            Before::IsNot(excluded) if self.computes => {
                self.may_become(state, excluded) || self.may_become(next, excluded)
            }
            Before::IsNot(excluded) => state == excluded as State && next != state,
            Before::Any | Before::Ask => true,
        }
    }

    /// Whether a request with an unknown outcome may lead towards a condition, now or later. It numbers no new state.
    pub(super) fn may_serve(&self, state: State, request: &Request, condition: Before<u32>) -> bool {
        match (request.before, request.after, condition) {
            (_, After::Is(next), _) => self.serves(state, next as State, condition),
            (Before::Any, _, Before::Is(goal)) if state != ANYTHING => {
                let [value, goal] = [state, goal as State].map(|number| &self.states.all[number - 1]);
                let next = || self.model.step(value, &self.history[request.place].op, None);
                self.model.may_become(value, goal) && next().is_some_and(|next| self.model.may_become(&next, goal))
            }
            _ => true,
        }
    }

    /// Fills `found` with the classes of requests with an unknown outcome that may serve a condition; of many only with
    /// the latest ones that were called by `until`, if that is given. Returns whether it has left any out.
    pub(super) fn classes_for(&self, condition: Before<u32>, until: Option<u64>, found: &mut Vec<usize>) -> bool {
        found.clear();
        if let (Before::Is(needed), false) = (condition, self.computes) {
            let after = |class: &Range<usize>| self.unknown[class.start].after;
            let start = self.classes.partition_point(|class| after(class) < After::Is(needed));
            found.extend((start..self.classes.len()).take_while(|at| after(&self.classes[*at]) == After::Is(needed)));
        } else if let (Some(until), false) = (until, self.calls.is_empty()) {
            let end = self.calls.partition_point(|(call, _)| *call <= until);
            found.extend(self.calls[end.saturating_sub(RECENT)..end].iter().map(|(_, class)| *class));
            return end > RECENT;
        } else {
            found.extend(0..self.classes.len());
        }
        false
    }
}
