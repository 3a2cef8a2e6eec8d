//! Doubly linked lists from which the search removes items, and to which it restores them when it backtracks.

/// Circular lists of the numbers below a count. Each list has one of the numbers as its head.
#[derive(Debug)]
pub(super) struct Lists {
    next: Vec<usize>,
    previous: Vec<usize>,
}

impl Lists {
    /// At first each number is a list of its own.
    pub(super) fn new(count: usize) -> Lists {
        Lists { next: (0..count).collect(), previous: (0..count).collect() }
    }

    pub(super) fn push(&mut self, head: usize, item: usize) {
        (self.previous[item], self.next[item]) = (self.previous[head], head);
        self.restore(item);
    }

    pub(super) fn next(&self, item: usize) -> usize {
        self.next[item]
    }

    pub(super) fn previous(&self, item: usize) -> usize {
        self.previous[item]
    }

    pub(super) fn items(&self, head: usize) -> impl Iterator<Item = usize> {
        std::iter::successors(Some(self.next[head]), |item| Some(self.next[*item]))
            .take_while(move |item| *item != head)
    }

    pub(super) fn remove(&mut self, item: usize) {
        let before = self.previous[item];
        let behind = self.next[item];
        (self.next[before], self.previous[behind]) = (behind, before);
    }

    /// Undoes the last removal that is not undone yet.
    pub(super) fn restore(&mut self, item: usize) {
        let before = self.previous[item];
        let behind = self.next[item];
        (self.next[before], self.previous[behind]) = (item, item);
    }
}
