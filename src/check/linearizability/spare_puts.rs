//! Tracks the puts with an unknown outcome that are not in the order yet, so that the search finds those that were
//! called by some time without looking at all of them.

use super::key_history::KeyHistory;
use crate::types::KeyMap;

/// A sorted set of pairs of a time and a group.
type GroupSet = KeyMap<(), (u64, usize)>;

/// The entry of a group in [`SparePuts::called`]. That set needs no time, but with the same type as the other one it
/// shares its code, which keeps the wasm small.
fn untimed(group: usize) -> (u64, usize) {
    (0, group)
}

/// A *group* is an index into [`KeyHistory::unknown_puts`]. Its puts are used in the order of their calls.
pub(super) struct SparePuts<'a> {
    history: &'a KeyHistory,
    /// For each group, how many of its puts are in the order.
    used: Vec<usize>,
    /// Each group that has a put left, paired with the time at which the next one was called.
    next_calls: GroupSet,
    now: u64,
    /// The groups whose next put was called by `now`.
    called: GroupSet,
}

impl<'a> SparePuts<'a> {
    pub(super) fn new(history: &'a KeyHistory) -> Self {
        let groups = history.unknown_puts.len();
        let mut spare = SparePuts {
            history,
            used: vec![0; groups],
            next_calls: GroupSet::default(),
            now: 0,
            called: GroupSet::default(),
        };
        for group in 0..groups {
            // This enters the group into both sets.
            spare.set_used(group, 0);
        }
        spare
    }

    /// How many puts of a group are in the order.
    pub(super) fn used(&self, group: usize) -> usize {
        self.used[group]
    }

    /// Records that the first `count` puts of a group are in the order.
    pub(super) fn set_used(&mut self, group: usize, count: usize) {
        let puts = &self.history.unknown_puts[group].puts;
        if let Some(old_next) = puts.get(self.used[group]) {
            self.next_calls.remove(&(old_next.call, group));
            self.called.remove(&untimed(group));
        }
        self.used[group] = count;
        if let Some(next) = puts.get(count) {
            self.next_calls.insert((next.call, group), ());
            if next.call <= self.now {
                self.called.insert(untimed(group), ());
            }
        }
    }

    /// Moves forward or back in time. Returns the work: how many groups have become called, or have ceased to be.
    pub(super) fn move_to(&mut self, now: u64) -> u64 {
        let before = std::mem::replace(&mut self.now, now);
        // No group is `usize::MAX`, so the range starts after the earlier time and includes the later one.
        let in_between = (before.min(now), usize::MAX)..(before.max(now), usize::MAX);
        let mut changed = 0;
        for ((_, group), ()) in self.next_calls.range(in_between) {
            if now > before {
                self.called.insert(untimed(*group), ());
            } else {
                self.called.remove(&untimed(*group));
            }
            changed += 1;
        }
        changed
    }

    /// Whether a group has a put left that was called by the time of the last [`SparePuts::move_to`].
    pub(super) fn is_called(&self, group: usize) -> bool {
        self.called.contains_key(&untimed(group))
    }

    /// All groups for which [`SparePuts::is_called`] is true, in ascending order.
    pub(super) fn called(&self) -> impl DoubleEndedIterator<Item = usize> {
        self.called.iter().map(|((_, group), ())| *group)
    }
}
