//! Remembers what moves do, so that few of them have to be simulated.
//!
//! Most states differ only in their messages: the 465,000 states of three Raft nodes with two terms and one request
//! have fewer than 6,000 [cores](super::outline). Neither a node nor an invariant sees other messages in flight than
//! the one that arrives. So the same move leads from equal cores to equal cores, sends the same messages, and passes
//! the same checks. A move that breaks an invariant is never remembered.
//!
//! Like the set of visited states, this relies on the contract of [`Explorable`](crate::protocol::explore::Explorable):
//! equal hashes mean the same future.
//!
//! All threads read and add facts at the same time. A fact never changes, so reading takes no lock.

use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};
use std::sync::{Arc, OnceLock};

use crate::rng::StableHasher;

use super::moves::Move;
use super::outline::{Core, Message, Outline, mix};

#[derive(Debug)]
enum Fact {
    /// For the key of a core: the copy that all transitions to it share.
    Core(Arc<Core>),
    /// For a core and a move: the next core, and the new messages that are not ignored.
    Transition(Arc<Core>, Box<[Message]>),
    /// For a core and a move: the move is impossible.
    Impossible,
    /// For a receiver and a message: whether it is ignored.
    Ignored(bool),
}

type Slot = OnceLock<(u64, Fact)>;

/// What the memo knows about a move.
pub(super) enum Recalled<'a> {
    Core(&'a Core),
    Impossible,
    Unknown,
}

/// Facts by their hashes. The default is off: it remembers nothing.
#[derive(Debug, Default)]
pub(super) struct Memo {
    /// An open-addressing hash table, whose length is a power of two.
    slots: Vec<Slot>,
    len: AtomicUsize,
    /// The memory that the facts point to.
    bytes: AtomicUsize,
    /// The memo may take as many bytes as the set of visited states, and at least these.
    pub min_bytes: u64,
}

/// The key of the fact about a move. A message counts by its content, because its place differs from state to state.
fn transition_key(from: &Outline, next: Move) -> u64 {
    let key = match next {
        Move::Deliver(place) => from.messages[place].key,
        Move::Duplicate(place) => mix(from.messages[place].key, 1),
        Move::Drop(place) => mix(from.messages[place].key, 2),
        _ => StableHasher::of(&next),
    };
    mix(from.core.key(), key)
}

/// The key of the fact whether a message is ignored from now on. `None` if its receiver has not changed.
fn ignored_key(from: &Core, to: &Core, message: &Message) -> Option<u64> {
    let receiver_before = from.receivers[usize::from(message.to)].key;
    let receiver_after = to.receivers[usize::from(message.to)].key;
    (receiver_before != receiver_after).then_some(receiver_after ^ message.key)
}

impl Memo {
    /// A memo that is on.
    pub(super) fn new() -> Memo {
        Memo { slots: Vec::from([Slot::new()]), min_bytes: 64_000_000, ..Memo::default() }
    }

    pub(super) fn is_on(&self) -> bool {
        !self.slots.is_empty()
    }

    /// The memory of the table, which doubles when it grows.
    #[cfg(not(target_arch = "wasm32"))]
    pub(super) fn table_bytes(&self) -> u64 {
        size_of_val(&*self.slots) as u64
    }

    /// The core after a move. If it is known, `messages` become those in flight then.
    pub(super) fn recall(&self, from: &Outline, next: Move, messages: &mut Vec<Message>) -> Recalled<'_> {
        let (core, sent) = match self.get(transition_key(from, next)) {
            Some(Fact::Transition(core, sent)) => (core, sent),
            Some(Fact::Impossible) => return Recalled::Impossible,
            _ => return Recalled::Unknown,
        };
        messages.clear();
        let taken = next.taken_message();
        for (_, message) in from.messages.iter().enumerate().filter(|(place, _)| Some(*place) != taken) {
            // A message stays in flight unless its receiver has changed and ignores it from now on.
            if let Some(key) = ignored_key(&from.core, core, message) {
                match self.get(key) {
                    Some(Fact::Ignored(true)) => continue,
                    Some(Fact::Ignored(false)) => {}
                    _ => return Recalled::Unknown,
                }
            }
            messages.push(*message);
        }
        messages.extend_from_slice(sent);
        Recalled::Core(core)
    }

    /// Remembers a move: the state after it, and how many of its messages are new. `None` if it is impossible.
    pub(super) fn learn(&self, from: &Outline, next: Move, to: Option<(&Outline, usize)>) {
        if !self.is_on() {
            return;
        }
        let key = transition_key(from, next);
        let Some((to, sent)) = to else { return self.insert(key, Fact::Impossible, 0) };
        let (kept, sent) = to.messages.split_at(to.messages.len() - sent);
        for (place, message) in from.messages.iter().enumerate() {
            // This one is gone because of the move, which says nothing about whether it would be ignored.
            if Some(place) == next.taken_message() {
                continue;
            }
            if let Some(key) = ignored_key(&from.core, &to.core, message) {
                self.insert(key, Fact::Ignored(!kept.contains(message)), 0);
            }
        }
        let core = if let Some(Fact::Core(core)) = self.get(to.core.key()) {
            core.clone()
        } else {
            let mut core = Core::default();
            core.copy_from(&to.core);
            let core = Arc::new(core);
            let lists = size_of_val(&*core.hashes) + size_of_val(&*core.receivers) + size_of_val(&*core.moves);
            self.insert(core.key(), Fact::Core(core.clone()), size_of::<Core>() + lists);
            core
        };
        self.insert(key, Fact::Transition(core, sent.into()), size_of_val(sent));
    }

    /// Makes room for the facts from so many more states. Forgets all facts if they need too much memory.
    pub(super) fn reserve(&mut self, states: usize, visited_bytes: u64) {
        if !self.is_on() {
            return;
        }
        // Twice the facts, plus four slots for each state. That is capped, as a large batch seldom doubles the facts.
        let slots_for = |facts: usize| (2 * facts + (4 * states).min(facts + 4_096)).next_power_of_two().max(256);
        let mut slots = slots_for(*self.len.get_mut()).max(self.slots.len());
        let needed_bytes = (slots * size_of::<Slot>() + *self.bytes.get_mut()) as u64;
        let is_too_large = needed_bytes > self.min_bytes.max(visited_bytes);
        if slots == self.slots.len() && !is_too_large {
            return;
        }
        let mut old = std::mem::take(&mut self.slots);
        if is_too_large {
            old = Vec::new();
            slots = slots_for(0);
            *self.bytes.get_mut() = 0;
        }
        self.slots = (0..slots).map(|_| Slot::new()).collect();
        *self.len.get_mut() = 0;
        // `bytes` already includes these facts.
        for slot in &mut old {
            if let Some((key, fact)) = slot.take() {
                self.insert(key, fact, 0);
            }
        }
    }

    /// The slot with this key, or the free slot for it. `None` if the memo is off.
    fn slot(&self, key: u64) -> Option<&Slot> {
        let mut place = usize::try_from(key >> 32).unwrap_or(0);
        loop {
            let slot = self.slots.get(place & self.slots.len().wrapping_sub(1))?;
            if slot.get().is_none_or(|(other, _)| *other == key) {
                return Some(slot);
            }
            place = place.wrapping_add(1);
        }
    }

    fn get(&self, key: u64) -> Option<&Fact> {
        // Another thread may have filled the free slot meanwhile.
        self.slot(key)?.get().filter(|(other, _)| *other == key).map(|(_, fact)| fact)
    }

    /// Adds a fact, unless the table is too full or another thread takes the slot first.
    fn insert(&self, key: u64, fact: Fact, bytes: usize) {
        let Some(slot) = self.slot(key).filter(|slot| slot.get().is_none()) else { return };
        self.bytes.fetch_add(bytes, Relaxed);
        // A quarter of the slots stays free, so that every search for a slot ends soon.
        if self.len.fetch_add(1, Relaxed) < self.slots.len() / 4 * 3 {
            drop(slot.set((key, fact)));
        }
    }
}
