//! The logs of all leaders in a run.
//!
//! A leader never changes its existing entries, and only appends entries of its own term. So its log consists of the
//! log with which it was elected, followed by entries of its term, and the index and term of an entry determine all
//! entries before it (Log Matching, §5.3). The logs of a run therefore form a tree with one branch per leader, and a
//! single [`Position`] identifies a whole log.

use std::collections::BTreeMap;

/// Stands for a missing term. It is lower than any real one, even in a program that counts terms from 0 or −1.
pub(crate) const NO_TERM: i64 = i64::MIN;

/// An entry, or the log that ends with that entry. A greater position is more up to date (§5.4.1), which is why `term`
/// is the first field.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) struct Position {
    pub(super) term: i64,
    pub(super) index: i64,
}

impl Position {
    /// The empty log.
    pub(super) const EMPTY: Position = Position { term: NO_TERM, index: 0 };

    /// `index` counts from 1, as in the paper. Any lower index gives the empty log, whatever the term.
    pub(super) fn new(index: i64, term: i64) -> Position {
        if index > 0 { Position { term, index } } else { Position::EMPTY }
    }

    /// The log of this term's leader, including all entries that it may ever append.
    pub(super) fn leader_log(term: i64) -> Position {
        Position { term, index: i64::MAX }
    }
}

/// A term in which a node has acted as leader, or has received enough votes to do so.
pub(super) struct LeaderTerm {
    pub(super) leader: usize,
    /// The event at which it was last registered: its first AppendEntries, or else the vote that decided the election.
    pub(super) won_at: usize,
    /// If false, the node only has the votes. It may still have appended entries, and be deposed before it sends any.
    pub(super) has_sent_append: bool,
    /// The leader's log when it was elected, if known.
    pub(super) base: Option<Position>,
    /// The ID of the RequestVote that shows `base`.
    pub(super) base_shown_by: Option<u64>,
    /// For each node, the highest index up to which it may have stored this leader's log.
    pub(super) maybe_stored: Vec<i64>,
    /// For each node, how much of that the leader can know about.
    pub(super) acknowledged: Vec<Acknowledged>,
}

/// An upper bound on a correct leader's `matchIndex` for one follower.
#[derive(Clone, Copy, Default)]
pub(super) struct Acknowledged {
    pub(super) index: i64,
    /// The ID of the follower's message that reached the leader last, even if it did not raise `index`.
    pub(super) last_message: Option<u64>,
}

/// The tree of all logs.
#[derive(Default)]
pub(super) struct LeaderTerms {
    pub(super) by_term: BTreeMap<i64, LeaderTerm>,
}

impl LeaderTerms {
    /// The highest term that this node has won.
    pub(super) fn last_won_by(&self, node: usize) -> Option<(i64, &LeaderTerm)> {
        let (term, won) = self.by_term.iter().rfind(|(_, won)| won.leader == node)?;
        Some((*term, won))
    }

    /// The entry at `index` in `log`, or the last entry if the log is shorter. Returns `None` if the answer depends on
    /// a leader whose log at its election is unknown.
    pub(super) fn entry_at(&self, mut log: Position, index: i64) -> Option<Position> {
        // Each round walks back through the entries of one term.
        while log.index > index.max(0) {
            let base = self.by_term.get(&log.term)?.base?;
            // A faulty program can claim any base. Without this check, the loop might never end.
            let is_earlier = base.term < log.term && base.index < log.index;
            if !is_earlier {
                return None;
            }
            let is_of_this_term = index > base.index;
            log = if is_of_this_term { Position::new(index, log.term) } else { base };
        }
        Some(log)
    }

    /// Whether `log` contains `entry`. An unknown answer counts as yes.
    pub(super) fn may_contain(&self, log: Position, entry: Position) -> bool {
        self.contains(log, entry).unwrap_or(true)
    }

    /// Whether `log` contains `entry`. An unknown answer counts as no.
    pub(super) fn certainly_contains(&self, log: Position, entry: Position) -> bool {
        self.contains(log, entry).unwrap_or(false)
    }

    /// Returns `None` if the answer is unknown.
    fn contains(&self, log: Position, entry: Position) -> Option<bool> {
        if entry == Position::EMPTY {
            return Some(true);
        }
        // Terms never decrease along a log, so this answer is certain even if the rest of the log is unknown.
        if entry.term > log.term {
            return Some(false);
        }
        self.entry_at(log, entry.index).map(|found| found == entry)
    }

    /// The longest log that is certainly a prefix of both. Where part of a log is unknown, the result errs on the short
    /// side, so it is always safe to use as a lower bound.
    pub(super) fn common_prefix(&self, mut one: Position, mut other: Position) -> Position {
        // Drop the entries of the later term until both logs end in the same one. Then one is a prefix of the other.
        while one.term != other.term {
            let later = if one.term > other.term { &mut one } else { &mut other };
            *later = self.log_before(later.term);
        }
        one.min(other)
    }

    /// The log with which the leader of `term` was elected, or the empty log if that is unknown or impossible. The
    /// result always has a lower term than a real `term`, so loops that walk back with it terminate.
    pub(super) fn log_before(&self, term: i64) -> Position {
        match self.by_term.get(&term).and_then(|won| won.base) {
            Some(base) if base.term < term => base,
            _ => Position::EMPTY,
        }
    }
}
