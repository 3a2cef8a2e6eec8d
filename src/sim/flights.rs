//! The messages in flight, ordered by when they are due, and then by their IDs.
//!
//! Most runs have a few dozen of them, but some have thousands. So a message stays in its slot, and only small keys are
//! kept in order.

use crate::sim::{LossReason, Payload};
use crate::types::{MessageId, Time};

/// A message in flight.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Flight<M> {
    /// Its ID.
    pub id: MessageId,
    /// When it was sent.
    pub sent: Time,
    /// When it arrives, or would arrive if it were not lost.
    pub arrives: Time,
    /// When and why it will be lost, if it will be.
    pub lost: Option<(Time, LossReason)>,
    /// Its content.
    pub payload: Payload<M>,
}

impl<M> Flight<M> {
    /// When it arrives or is lost.
    pub(crate) fn due(&self) -> Time {
        self.lost.map_or(self.arrives, |(time, _)| time)
    }

    /// The order in which messages arrive or are lost.
    fn rank(&self) -> (Time, MessageId) {
        (self.due(), self.id)
    }
}

/// Where a message is stored.
pub(super) type Slot = usize;

/// The unit of [`Key::due`], in microseconds. With it, 32 bits cover 19 hours.
const KEY_UNIT: u64 = 16;

/// Stands for a message in [`Flights::order`]. It is small, so that inserting one moves little memory.
#[derive(Clone, Copy, Debug)]
struct Key {
    /// When the message is due, rounded down and capped. If two keys are equal in this, [`Flight::rank`] decides.
    due: u32,
    slot: u32,
}

impl Key {
    fn new<M>(flight: &Flight<M>, slot: Slot) -> Key {
        let narrow = |number: u64| u32::try_from(number).unwrap_or(u32::MAX);
        Key { due: narrow(flight.due().0 / KEY_UNIT), slot: narrow(slot as u64) }
    }
}

/// A priority queue of messages, from which any message can be removed.
#[derive(Debug)]
pub(super) struct Flights<M> {
    /// A free slot is `None`.
    slots: Vec<Option<Flight<M>>>,
    /// A key for each slot. The first `used` are those of the messages, sorted with the next message last, where it is
    /// cheap to remove. The others are the list of free slots, and their times mean nothing.
    order: Vec<Key>,
    /// The number of messages.
    used: usize,
}

impl<M> Flights<M> {
    pub(super) fn new() -> Self {
        Flights { slots: Vec::new(), order: Vec::new(), used: 0 }
    }

    pub(super) fn get(&self, slot: Slot) -> Option<&Flight<M>> {
        self.slots.get(slot)?.as_ref()
    }

    /// The message of a key that is in use.
    fn at(&self, key: Key) -> &Flight<M> {
        self.get(key.slot as Slot).expect("the slot is used")
    }

    /// All messages, the next one first.
    pub(super) fn iter(&self) -> impl DoubleEndedIterator<Item = &Flight<M>> + ExactSizeIterator {
        self.order[..self.used].iter().rev().map(|key| self.at(*key))
    }

    /// Adds a message. It stays in the returned slot until it is removed.
    #[inline]
    pub(super) fn insert(&mut self, flight: Flight<M>) -> Slot {
        let has_free_slot = self.used < self.slots.len();
        if !has_free_slot {
            self.order.push(Key::new(&flight, self.used));
            self.slots.push(None);
        }
        let slot = self.order[self.used].slot as Slot;
        let key = Key::new(&flight, slot);
        let rank = flight.rank();
        self.slots[slot] = Some(flight);

        // The binary search uses only the rounded times. Among equal ones, the messages themselves must be compared.
        let keys = &self.order[..self.used];
        let mut place = keys.partition_point(|other| other.due > key.due);
        while place < keys.len() && keys[place].due == key.due && self.at(keys[place]).rank() > rank {
            place += 1;
        }
        // The shift overwrites the first free key, whose slot was taken above.
        self.order.copy_within(place..self.used, place + 1);
        self.order[place] = key;
        self.used += 1;
        slot
    }

    /// Removes the message with this ID, if there is one.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(super) fn remove(&mut self, id: MessageId) -> Option<Flight<M>> {
        // Most callers take the next message. Then the search ends at once, and no key moves.
        let place = self.order[..self.used].iter().rposition(|key| self.at(*key).id == id)?;
        self.used -= 1;
        // Moves its key behind the used ones, where it marks the slot as free.
        for place in place..self.used {
            self.order.swap(place, place + 1);
        }
        let slot = self.order[self.used].slot as Slot;
        self.slots[slot].take()
    }
}

impl<M: Clone + Eq> Flights<M> {
    /// Makes these messages equal to others. Leaves those alone that both have in the same slot.
    pub(super) fn restore(&mut self, other: &Self) {
        self.slots.resize_with(other.slots.len(), || None);
        for (own, other) in self.slots.iter_mut().zip(&other.slots) {
            if own != other {
                own.clone_from(other);
            }
        }
        self.order.clone_from(&other.order);
        self.used = other.used;
    }
}

/// A clone has no free slots, since a timeline keeps many of them.
impl<M: Clone> Clone for Flights<M> {
    fn clone(&self) -> Self {
        let mut slots = Vec::with_capacity(self.used);
        let mut order = Vec::with_capacity(self.used);
        for flight in self.iter().rev() {
            order.push(Key::new(flight, slots.len()));
            slots.push(Some(flight.clone()));
        }
        Flights { slots, order, used: self.used }
    }
}
