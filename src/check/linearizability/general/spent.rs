//! Tracks the requests with an unknown outcome that each path of the search has *spent*, that is, put into its order.
//!
//! Requests of one class are interchangeable, so a path only needs a count per class. Storing all counts for each
//! position would take too much memory. Instead the multisets form a tree, in which each one adds a single request to
//! its parent, and only the counts of one *current* multiset are spelled out.

use super::states::narrow;

/// Identifies a multiset of classes. A multiset has a higher number than its parent.
pub(super) type SpentSet = u32;

/// The empty multiset, which is the root of the tree.
pub(super) const NOTHING_SPENT: SpentSet = 0;

/// A multiset that consists of `parent` and one more request of `class`.
#[derive(Clone, Copy)]
struct Link {
    parent: SpentSet,
    class: u32,
}

/// A change in the count of a class.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Change {
    class: u32,
    /// 1 or -1.
    delta: i32,
}

/// All multisets that the search has created.
#[derive(Default)]
pub(super) struct Spent {
    /// The multiset `n` is at index `n - 1`.
    links: Vec<Link>,
    current: SpentSet,
    /// How often each class occurs in `current`.
    counts: Vec<i32>,
    /// What the last [`Spent::move_to`] did to `counts`.
    changes: Vec<Change>,
}

impl Spent {
    pub(super) fn new(classes: usize) -> Spent {
        Spent { counts: vec![0; classes], ..Spent::default() }
    }

    /// Creates the multiset that adds one request of `class` to `parent`.
    pub(super) fn with(&mut self, parent: SpentSet, class: u32) -> SpentSet {
        self.links.push(Link { parent, class });
        narrow(self.links.len())
    }

    /// Makes `set` the current multiset. Returns the work in steps: its distance in the tree from the previous one.
    pub(super) fn move_to(&mut self, set: SpentSet) -> u64 {
        let mut from = std::mem::replace(&mut self.current, set);
        let mut to = set;
        self.changes.clear();
        // Both ends climb until they meet at their common ancestor. The one with the higher number cannot be that
        // ancestor, so it climbs next.
        while from != to {
            let (climber, delta) = if from > to { (&mut from, -1) } else { (&mut to, 1) };
            let Link { parent, class } = self.links[*climber as usize - 1];
            *climber = parent;
            self.changes.push(Change { class, delta });
            self.counts[class as usize] += delta;
        }
        self.changes.len() as u64
    }

    /// How many requests of a class the current multiset contains.
    pub(super) fn count(&self, class: usize) -> usize {
        self.counts[class].unsigned_abs() as usize
    }

    /// Whether `whole` has at least as many requests of each class as `part`. Adds its work to `steps`, and may change
    /// the current multiset.
    pub(super) fn includes(&mut self, whole: SpentSet, part: SpentSet, steps: &mut u64) -> bool {
        if part == NOTHING_SPENT || part == whole {
            return true;
        }
        // After these two moves, `changes` holds the difference between the two multisets.
        *steps += self.move_to(part);
        *steps += self.move_to(whole);
        self.changes.sort_unstable();
        let mut by_class = self.changes.chunk_by(|one, other| one.class == other.class);
        by_class.all(|changes| changes.iter().map(|change| change.delta).sum::<i32>() >= 0)
    }
}
