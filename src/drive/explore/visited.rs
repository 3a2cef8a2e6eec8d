//! The set of visited states: the fingerprint of each, and the move that led to it.
//!
//! A state takes 8 bytes, plus 8 bytes for each entry of the hash table. Both grow by at most half of their size at a
//! time, so that they stay below 40 bytes for each state.

/// A set of fingerprints.
#[derive(Clone, Debug, Default)]
pub(super) struct Fingerprints {
    /// An open-addressing hash table. 0 is a free place, so the fingerprint 0 counts as 1.
    table: Vec<u64>,
    len: usize,
}

impl Fingerprints {
    pub(super) fn len(&self) -> usize {
        self.len
    }

    /// The memory in use.
    pub(super) fn bytes(&self) -> u64 {
        size_of_val(&*self.table) as u64
    }

    /// The place of a fingerprint in the table, or the free place for it.
    fn place(&self, fingerprint: u64) -> usize {
        // Scales the fingerprint to the length of the table. This keeps the order, so growing writes from left to
        // right.
        let mut place = usize::try_from(((fingerprint >> 32) * (self.table.len() as u64 / 2)) >> 31).unwrap_or(0);
        while self.table[place] != 0 && self.table[place] != fingerprint {
            place = if place + 1 == self.table.len() { 0 } else { place + 1 };
        }
        place
    }

    /// Adds a fingerprint. Returns whether it is new.
    pub(super) fn insert(&mut self, fingerprint: u64) -> bool {
        if self.len >= self.table.len() / 3 * 2 {
            self.grow();
        }
        // 0 marks a free place.
        let stored = fingerprint.max(1);
        let place = self.place(stored);
        let is_new = self.table[place] == 0;
        if is_new {
            self.table[place] = stored;
            self.len += 1;
        }
        is_new
    }

    #[cold]
    fn grow(&mut self) {
        let len = (self.table.len() + self.table.len() / 2).max(2_048);
        for fingerprint in std::mem::replace(&mut self.table, vec![0; len]) {
            if fingerprint != 0 {
                let place = self.place(fingerprint);
                self.table[place] = fingerprint;
            }
        }
    }
}

/// How a state was first reached.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(super) struct Entry {
    /// The id of the state before it.
    pub parent: u32,
    /// Which of the moves that were possible in `parent` led here.
    pub move_index: u16,
    /// The number of moves from the root.
    pub depth: u16,
}

/// The id of the state in which the exploration started.
pub(super) const ROOT: u32 = 0;

/// The paths to the visited states. Their ids are the order in which they were found.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Tree(Vec<Entry>);

impl Tree {
    /// A tree that has only the root.
    pub(super) fn new() -> Tree {
        Tree(vec![Entry::default()])
    }

    pub(super) fn entry(&self, id: u32) -> Entry {
        self.0[id as usize]
    }

    /// The memory in use.
    pub(super) fn bytes(&self) -> u64 {
        (self.0.capacity() * size_of::<Entry>()) as u64
    }

    /// Moves new states into the tree.
    pub(super) fn append(&mut self, entries: &mut Vec<Entry>) {
        if self.0.len() + entries.len() > self.0.capacity() {
            self.0.reserve_exact(entries.len().max(1_024).max(self.0.len() / 2));
        }
        self.0.append(entries);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rng::StableHasher;

    #[test]
    fn the_set_knows_every_inserted_fingerprint_and_no_other() {
        let mut set = Fingerprints::default();
        let mut tree = Tree::new();
        // Some are at both ends of the table.
        let fingerprint = |n: u64| match n {
            0..4 => 2 * n,
            4..8 => u64::MAX - n,
            _ => StableHasher::of(&n),
        };
        for n in 0..100_000 {
            assert!(set.insert(fingerprint(n)) && !set.insert(fingerprint(n)));
            tree.append(&mut vec![Entry::default()]);
            assert!(n < 1_000 || set.bytes() + tree.bytes() < 40 * n, "{n} states");
        }
        assert!((0..100_000).all(|n| !set.insert(fingerprint(n))) && set.len() == 100_000);
    }
}
