//! Keeps track of the puts with an unknown outcome that are not in the order yet, so that the search finds those that
//! were called by some time without looking at all of them.

use super::key_history::KeyHistory;
use crate::types::KeyMap;

/// Puts of one value are used in the order of their calls. A place is one in [`KeyHistory::unknown_puts`].
pub(super) struct SparePuts<'a> {
    history: &'a KeyHistory,
    used: Vec<usize>,
    /// For each place with a put left, the call of the next one.
    next_calls: KeyMap<(), (u64, usize)>,
    now: u64,
    /// The places whose next put was called by `now`, each after a 0: with one type, both sets share their code in
    /// wasm.
    called: KeyMap<(), (u64, usize)>,
}

impl<'a> SparePuts<'a> {
    pub(super) fn new(history: &'a KeyHistory) -> Self {
        let count = history.unknown_puts.len();
        let mut puts = SparePuts {
            history,
            used: vec![0; count],
            next_calls: KeyMap::default(),
            now: 0,
            called: KeyMap::default(),
        };
        (0..count).for_each(|place| puts.set_used(place, 0));
        puts
    }

    pub(super) fn used(&self, place: usize) -> usize {
        self.used[place]
    }

    pub(super) fn set_used(&mut self, place: usize, count: usize) {
        let same = &self.history.unknown_puts[place].1;
        if let Some((call, _)) = same.get(self.used[place]) {
            self.next_calls.remove(&(*call, place));
            self.called.remove(&(0, place));
        }
        self.used[place] = count;
        if let Some((call, _)) = same.get(count) {
            self.next_calls.insert((*call, place), ());
            if *call <= self.now {
                self.called.insert((0, place), ());
            }
        }
    }

    /// Moves forward or back in time. Returns how many places that has changed.
    pub(super) fn move_to(&mut self, now: u64) -> u64 {
        let before = std::mem::replace(&mut self.now, now);
        let mut changed = 0;
        // No place is `usize::MAX`, so the range starts after the earlier time and includes the later one.
        for ((_, place), ()) in self.next_calls.range((before.min(now), usize::MAX)..(before.max(now), usize::MAX)) {
            _ = if now > before { self.called.insert((0, *place), ()) } else { self.called.remove(&(0, *place)) };
            changed += 1;
        }
        changed
    }

    pub(super) fn is_called(&self, place: usize) -> bool {
        self.called.contains_key(&(0, place))
    }

    pub(super) fn called(&self) -> impl DoubleEndedIterator<Item = &usize> {
        self.called.iter().map(|((_, place), ())| place)
    }
}
