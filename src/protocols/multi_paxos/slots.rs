//! A map from slots to values. Slots are numbered from 1 and filled mostly in order, so a list is faster than a tree.

use std::hash::{Hash, Hasher};

use crate::types::PersistentVec;

/// A position in the sequence of commands, from 1.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct SlotId(pub u64);

impl SlotId {
    /// The next slot.
    #[must_use]
    pub(crate) fn next(self) -> SlotId {
        SlotId(self.0 + 1)
    }
}

impl std::fmt::Display for SlotId {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.0.fmt(f)
    }
}

/// At most one value for each slot. There may be gaps.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Slots<T> {
    /// The values, beginning with slot 1. The last element is never `None`.
    values: PersistentVec<Option<T>>,
    /// How many slots have a value.
    filled: usize,
}

impl<T> Default for Slots<T> {
    fn default() -> Self {
        Slots { values: PersistentVec::default(), filled: 0 }
    }
}

impl<T> Slots<T> {
    fn position(slot: SlotId) -> usize {
        let position = slot.0.checked_sub(1).expect("slots are numbered from 1");
        // A user can ask about any slot, and in wasm a `usize` has only 32 bits.
        usize::try_from(position).unwrap_or(usize::MAX)
    }

    /// The value of a slot.
    pub(crate) fn get(&self, slot: SlotId) -> Option<&T> {
        self.values.get(Self::position(slot))?.as_ref()
    }

    /// All slots from `from` on that have a value, in order.
    pub(crate) fn range(&self, from: SlotId) -> impl Iterator<Item = (SlotId, &T)> {
        let values = (from.0..self.last().next().0).map(SlotId).zip(self.values.range(Self::position(from)));
        values.filter_map(|(slot, value)| Some((slot, value.as_ref()?)))
    }

    /// All slots that have a value, in order.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (SlotId, &T)> {
        self.range(SlotId(1))
    }

    /// The last slot that has a value, or 0 if there is none.
    pub(crate) fn last(&self) -> SlotId {
        SlotId(self.values.len() as u64)
    }

    /// How many slots have a value.
    pub(crate) fn len(&self) -> usize {
        self.filled
    }
}

impl<T: Clone> Slots<T> {
    /// Sets the value of a slot and returns the previous one.
    pub fn insert(&mut self, slot: SlotId, value: T) -> Option<T> {
        let position = Self::position(slot);
        while self.values.len() <= position {
            self.values.push(None);
        }
        let previous = self.values.get_mut(position)?.replace(value);
        self.filled += usize::from(previous.is_none());
        previous
    }
}

/// Hashes only the values, since `filled` follows from them.
impl<T: Hash> Hash for Slots<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.values.hash(state);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn slots_may_have_gaps() {
        let mut slots = Slots::default();
        assert_eq!((slots.insert(SlotId(3), 'c'), slots.insert(SlotId(1), 'a')), (None, None));
        assert_eq!(slots.iter().collect::<Vec<_>>(), [(SlotId(1), &'a'), (SlotId(3), &'c')]);
        assert_eq!((slots.last(), slots.len(), slots.get(SlotId(2))), (SlotId(3), 2, None));
        assert_eq!(slots.range(SlotId(2)).collect::<Vec<_>>(), [(SlotId(3), &'c')]);
        assert_eq!((slots.insert(SlotId(3), 'd'), slots.len()), (Some('c'), 2));
    }
}
