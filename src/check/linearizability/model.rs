//! What a correct server would do: the specification against which a history is judged.

use std::hash::Hash;

use crate::types::Text;

/// The sequential specification of one key, or of one whole object.
///
/// ```
/// use raft_playground::check::linearizability::{Judgement, Model, Operation, find_conflict, judge_by_model};
///
/// /// Each request adds a number, and gets the sum before it.
/// struct Counter;
///
/// impl Model for Counter {
///     type State = u64;
///     type Op = u64;
///     type Answer = u64;
///
///     fn initial(&self) -> u64 {
///         0
///     }
///
///     fn step(&self, sum: &u64, amount: &u64, answer: Option<&u64>) -> Option<u64> {
///         answer.is_none_or(|answer| answer == sum).then_some(sum + amount)
///     }
/// }
///
/// let add = |call, end, answer| Operation { key: "".into(), op: 1, call, returned: Some((end, answer)) };
/// let history = [add(1, 2, 0), add(3, 6, 1), add(4, 5, 1)];
/// let Judgement::NotLinearizable(refutation) = judge_by_model(&Counter, &history, 1_000_000) else { panic!() };
/// assert_eq!(find_conflict(&Counter, &history, &refutation, 1_000_000).requests, [1, 2]);
/// ```
pub trait Model {
    /// Everything that later answers depend on.
    type State: Clone + Eq + Hash;
    /// What a client asks for.
    type Op: Eq + Hash;
    /// What it gets.
    type Answer;

    /// The state before the first request.
    fn initial(&self) -> Self::State;

    /// The state after a request, or `None` if it cannot get this answer in this state. `answer` is `None` if the
    /// client does not know it; the checker itself tries the case that such a request never took effect.
    fn step(&self, state: &Self::State, op: &Self::Op, answer: Option<&Self::Answer>) -> Option<Self::State>;

    /// Whether such a request leaves every state as it is, like a read. This is optional, and makes the search faster.
    fn changes_nothing(&self, _op: &Self::Op, _answer: Option<&Self::Answer>) -> bool {
        false
    }

    /// What is known about `step` for such a request without a call of it.
    #[doc(hidden)]
    fn effect(&self, op: &Self::Op, answer: Option<&Self::Answer>) -> (Before<Self::State>, After<Self::State>) {
        (Before::Ask, if self.changes_nothing(op, answer) { After::Same } else { After::Ask })
    }

    /// False only if no sequence of requests with `After::Ask`, also no empty one, leads from `state` to `goal`.
    #[doc(hidden)]
    fn may_become(&self, _state: &Self::State, _goal: &Self::State) -> bool {
        true
    }

    /// The states from which some of these requests with `After::Ask`, or none, may lead to `goal`.
    #[doc(hidden)]
    fn origins(&self, goal: &Self::State, _ops: &[&Self::Op]) -> Vec<Self::State> {
        vec![goal.clone()]
    }

    /// A state that is the origin of none of these, if the model can name one. It then vouches for `origins`, too.
    #[doc(hidden)]
    fn state_unlike(&self, _states: &[Self::State]) -> Option<Self::State> {
        None
    }

    /// The bytes that a state takes. They count as steps, so that the limit of steps also bounds the memory.
    #[doc(hidden)]
    fn size(&self, state: &Self::State) -> usize {
        size_of_val(state)
    }
}

/// In which states a request can get its answer.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Before<S> {
    /// In all.
    Any,
    /// Only in this one.
    Is(S),
    /// In all others. If the request sets a state, no answered one that fits every state may lead to this one.
    IsNot(S),
    /// Only [`Model::step`] can tell.
    Ask,
}

/// The state after a request.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum After<S> {
    /// The one before it.
    Same,
    /// This one.
    Is(S),
    /// Only [`Model::step`] can tell.
    Ask,
}

/// One request in the history of a [`Model`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Operation<O, A> {
    /// Each key has its own state. If there is only one object, give all requests the empty key.
    pub key: Text,
    /// What the client asked for.
    pub op: O,
    /// The time of the call, in any unit.
    pub call: u64,
    /// The time of the return, which is not before the call, and the answer; `None` if the outcome is unknown.
    pub returned: Option<(u64, A)>,
}
