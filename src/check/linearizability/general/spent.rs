//! Which requests with an unknown outcome each path of the search has used. The paths share their beginnings.

use super::problem::narrow;

/// A multiset of classes: 0 is the empty one, and each other number adds one class to an earlier multiset.
pub(super) type Set = u32;

#[derive(Default)]
pub(super) struct Spent {
    /// For each set from 1 on: the earlier set, and the class.
    links: Vec<(Set, u32)>,
    /// How often each class is in `current`.
    counts: Vec<i32>,
    current: Set,
    /// The classes that the last move has added, with 1, or removed, with -1.
    passed: Vec<(u32, i32)>,
}

impl Spent {
    pub(super) fn new(classes: usize) -> Spent {
        Spent { counts: vec![0; classes], ..Spent::default() }
    }

    pub(super) fn with(&mut self, set: Set, class: u32) -> Set {
        self.links.push((set, class));
        narrow(self.links.len())
    }

    /// Makes a set the one that `count` is about. Returns the work, which is small for a related set.
    pub(super) fn move_to(&mut self, set: Set) -> u64 {
        let mut from = std::mem::replace(&mut self.current, set);
        let mut to = set;
        self.passed.clear();
        while from != to {
            let (later, change) = if from > to { (&mut from, -1) } else { (&mut to, 1) };
            let (earlier, class) = self.links[*later as usize - 1];
            *later = earlier;
            self.passed.push((class, change));
            self.counts[class as usize] += change;
        }
        self.passed.len() as u64
    }

    pub(super) fn count(&self, class: usize) -> usize {
        self.counts[class].unsigned_abs() as usize
    }

    /// Whether `whole` has all of `part`. Adds its work to `steps`.
    pub(super) fn includes(&mut self, whole: Set, part: Set, steps: &mut u64) -> bool {
        if part == 0 || part == whole {
            return true;
        }
        *steps += self.move_to(part) + self.move_to(whole);
        self.passed.sort_unstable();
        self.passed.chunk_by(|one, other| one.0 == other.0).all(|same| same.iter().map(|(_, n)| n).sum::<i32>() >= 0)
    }
}
