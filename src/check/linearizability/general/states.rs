//! Numbers the states of a model, so that the search compares, hashes and stores only integers.

use std::collections::HashMap;
use std::hash::Hash;

use foldhash::fast::FixedState;

use crate::check::linearizability::model::{After, Before};

/// The number of a state. The states of the model are numbered from 1.
pub(super) type State = usize;
/// Stands for all states that no request depends on.
pub(super) const OTHER: State = 0;
/// The key may hold anything, until a request shows or sets its state.
pub(super) const ANYTHING: State = u32::MAX as State;

/// Up to this many states are looked up by a linear search, without a hash table.
const FEW_STATES: usize = 8;

/// Converts an index or a state to the 32 bits in which the search stores it, to save memory.
#[inline]
pub(super) fn narrow(number: usize) -> u32 {
    u32::try_from(number).expect("the memory ends before the numbers do")
}

/// The states that have a number so far.
pub(super) struct States<S> {
    /// The state `n` is at index `n - 1`.
    all: Vec<S>,
    /// Empty until there are more than [`FEW_STATES`].
    numbers: HashMap<S, u32, FixedState>,
}

impl<S: Clone + Eq + Hash> States<S> {
    pub(super) fn new() -> Self {
        States { all: Vec::with_capacity(FEW_STATES), numbers: HashMap::default() }
    }

    /// Forgets all states and frees their memory.
    pub(super) fn discard(&mut self) {
        self.all = Vec::new();
        self.numbers = HashMap::default();
    }

    /// How many states there are, which is also the highest number.
    #[inline]
    pub(super) fn count(&self) -> usize {
        self.all.len()
    }

    /// The state with this number. Panics for [`OTHER`] and [`ANYTHING`].
    #[inline]
    pub(super) fn get(&self, number: State) -> &S {
        &self.all[number - 1]
    }

    /// The number of a state. A new state gets the next free one.
    #[inline]
    pub(super) fn number(&mut self, state: S) -> u32 {
        if self.numbers.is_empty() {
            if let Some(index) = self.all.iter().position(|known| *known == state) {
                return narrow(index + 1);
            }
            if self.all.len() < FEW_STATES {
                self.all.push(state);
                return narrow(self.all.len());
            }
            // There are too many for a linear search, so switch to the hash table for good.
            self.numbers.extend(self.all.iter().cloned().zip(1..));
        }
        *self.numbers.entry(state).or_insert_with_key(|state| {
            self.all.push(state.clone());
            narrow(self.all.len())
        })
    }

    /// The same condition, with a number in place of its state.
    #[inline]
    pub(super) fn number_before(&mut self, before: Before<S>) -> Before<u32> {
        match before {
            Before::Any => Before::Any,
            Before::Is(state) => Before::Is(self.number(state)),
            Before::IsNot(state) => Before::IsNot(self.number(state)),
            Before::Ask => Before::Ask,
        }
    }

    /// The same result, with a number in place of its state.
    #[inline]
    pub(super) fn number_after(&mut self, after: After<S>) -> After<u32> {
        match after {
            After::Same => After::Same,
            After::Is(state) => After::Is(self.number(state)),
            After::Ask => After::Ask,
        }
    }
}
