//! Doubly linked lists from which the search removes items, and to which it restores them when it backtracks.
//!
//! A removed item keeps its own links, so it can be put back in constant time (Knuth's "dancing links").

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

    /// Appends an item, which must still be a list of its own, to the list with this head.
    pub(super) fn push(&mut self, head: usize, item: usize) {
        self.previous[item] = self.previous[head];
        self.next[item] = head;
        self.restore(item);
    }

    pub(super) fn next(&self, item: usize) -> usize {
        self.next[item]
    }

    pub(super) fn previous(&self, item: usize) -> usize {
        self.previous[item]
    }

    /// The items of a list in their order, without the head.
    pub(super) fn items(&self, head: usize) -> impl Iterator<Item = usize> {
        std::iter::successors(Some(self.next[head]), |item| Some(self.next[*item]))
            .take_while(move |item| *item != head)
    }

    /// Unlinks an item from its list. This does nothing if the item is a list of its own.
    pub(super) fn remove(&mut self, item: usize) {
        let before = self.previous[item];
        let behind = self.next[item];
        self.next[before] = behind;
        self.previous[behind] = before;
    }

    /// Puts a removed item back. Items must be restored in the reverse order of their removal.
    pub(super) fn restore(&mut self, item: usize) {
        let before = self.previous[item];
        let behind = self.next[item];
        self.next[before] = item;
        self.previous[behind] = item;
    }
}
