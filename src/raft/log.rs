//! The log: entries with indexes from 1, each with a digest of all entries up to it.
//!
//! By Log Matching (§5.3), two logs that have the same term at an index are equal up to there. The digests
//! let the invariants check that with one comparison, however long the logs are.
//!
//! A snapshot replaces the beginning of a log (§7). The log then starts after its [`Base`]:
//!
//! ```text
//!   1  2  3 | 4  5  6  7        base.index = 3 (lastIncludedIndex), last_index = 7
//!   snapshot  entries
//! ```

use std::hash::{Hash, Hasher};
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::raft::Entry;
use crate::types::{LogIndex, PersistentVec, Span, Term};

/// The last entry before the beginning of a log, which is only in a snapshot. All zero if nothing was compacted.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Base {
    /// `lastIncludedIndex`.
    pub index: LogIndex,
    /// `lastIncludedTerm`.
    pub term: Term,
    /// The entry's time, see [`Entry::time`].
    pub time: Span,
    /// The digest of all entries up to this one.
    pub digest: u64,
}

/// A log without gaps. Terms never decrease from one entry to the next; callers of `Log::append` must ensure that.
#[derive(Clone, Debug, Default)]
pub struct Log {
    base: Base,
    entries: PersistentVec<Entry>,
    /// For each entry, the digest of all entries up to it, including compacted ones.
    digests: PersistentVec<u64>,
}

impl Log {
    /// The last compacted entry. The log has all entries after it.
    pub(crate) fn base(&self) -> Base {
        self.base
    }

    /// The index of the last entry, even if it is compacted; zero if there never was one.
    pub(crate) fn last_index(&self) -> LogIndex {
        LogIndex(self.base.index.0 + self.entries.len() as u64)
    }

    /// The term of the last entry; zero if there never was one.
    pub(crate) fn last_term(&self) -> Term {
        self.entries.last().map_or(self.base.term, |entry| entry.term)
    }

    /// The time of the last entry; zero if there never was one.
    pub(crate) fn last_time(&self) -> Span {
        self.entries.last().map_or(self.base.time, |entry| entry.time)
    }

    /// The position of an index in `entries`, which may be past the end. None if the index is compacted.
    fn position(&self, index: LogIndex) -> Option<usize> {
        let distance_from_base = usize::try_from(index.0.checked_sub(self.base.index.0)?).ok()?;
        // The base itself is compacted, so position 0 is the entry after it.
        distance_from_base.checked_sub(1)
    }

    /// The entry at `index`, unless it is compacted or past the end.
    pub(crate) fn get(&self, index: LogIndex) -> Option<&Entry> {
        self.entries.get(self.position(index)?)
    }

    /// The term at `index`. Also known for the last compacted entry. Index zero, before the first entry, has term zero,
    /// so all logs match there.
    pub(crate) fn term_at(&self, index: LogIndex) -> Option<Term> {
        if index == self.base.index { Some(self.base.term) } else { self.get(index).map(|entry| entry.term) }
    }

    /// The digest of all entries up to `index`. Two logs are equal up to an index exactly if their digests there are
    /// equal.
    #[inline]
    pub(crate) fn digest_at(&self, index: LogIndex) -> Option<u64> {
        if index == self.base.index { Some(self.base.digest) } else { self.digests.get(self.position(index)?).copied() }
    }

    /// The digest of all entries.
    #[inline]
    pub(crate) fn last_digest(&self) -> u64 {
        self.digests.last().copied().unwrap_or(self.base.digest)
    }

    /// The last entry up to `index` with a term of at most `term`. Used to skip conflicting entries term by term
    /// (§5.3). Returns the base if all later entries have higher terms.
    pub(crate) fn find_conflict_by_term(&self, index: LogIndex, term: Term) -> LogIndex {
        // Terms never decrease, so a binary search works.
        let count = self.entries.partition_point(|entry| entry.term <= term) as u64;
        LogIndex(self.base.index.0 + count).min(index)
    }

    /// Whether a voter with this log may vote for a candidate whose last entry has this term and index: the candidate's
    /// log must be at least as up to date (§5.4.1).
    pub(crate) fn allows_vote_for(&self, last_term: Term, last_index: LogIndex) -> bool {
        // The later last term wins. Only if those are equal does the longer log win.
        (last_term, last_index) >= (self.last_term(), self.last_index())
    }

    /// Up to `count` entries from `from` on, with at most `bytes` bytes in total, but always at least one entry. Empty
    /// if the log has no entry at `from`.
    pub(crate) fn slice(&self, from: LogIndex, count: u64, bytes: u64) -> Arc<[Entry]> {
        let count = usize::try_from(count).unwrap_or(usize::MAX);
        let Some(position) = self.position(from) else { return Arc::new([]) };
        let mut taken = 0;
        let mut size = 0;
        for entry in self.entries.range(position).take(count) {
            size += entry.bytes();
            // The first entry is taken even if it is too large, or it could never be replicated.
            if size > bytes && taken > 0 {
                break;
            }
            taken += 1;
        }
        self.entries.slice(position, taken)
    }

    /// Appends an entry.
    pub(crate) fn append(&mut self, entry: Entry) {
        self.digests.push(entry.digest_after(self.last_digest()));
        self.entries.push(entry);
    }

    /// Removes all entries after `after` and appends `entries`.
    ///
    /// # Panics
    ///
    /// If `after` is past the end, or compacted: compacted entries are committed and never change.
    pub(crate) fn replace_after(&mut self, after: LogIndex, entries: &[Entry]) {
        assert!(after <= self.last_index(), "a log has no gaps");
        assert!(after >= self.base.index, "compacted entries never change");
        let keep = usize::try_from(after.0 - self.base.index.0).unwrap_or(usize::MAX);
        self.entries.truncate(keep);
        self.digests.truncate(keep);
        for entry in entries {
            self.append(entry.clone());
        }
    }

    /// The base that this log has after [`Log::compact`] up to `index`. None if there is no entry.
    pub(crate) fn base_at(&self, index: LogIndex) -> Option<Base> {
        if index == self.base.index {
            return Some(self.base);
        }
        let entry = self.get(index)?;
        let digest = self.digest_at(index)?;
        Some(Base { index, term: entry.term, time: entry.time, digest })
    }

    /// Removes the entries up to `to`, which are in a snapshot.
    pub(crate) fn compact(&mut self, to: LogIndex) {
        let Some(base) = self.base_at(to) else { return };
        let first_kept = self.position(to.next()).unwrap_or(0);
        self.entries.remove_first(first_kept);
        self.digests.remove_first(first_kept);
        self.base = base;
    }

    /// Starts after a leader's snapshot that ends at `base`. Later entries stay if the log matches the snapshot, else
    /// the log becomes empty (§7).
    pub(crate) fn install(&mut self, base: Base) {
        if self.digest_at(base.index) == Some(base.digest) {
            self.compact(base.index);
        } else {
            *self = Log { base, ..Log::default() };
        }
    }

    /// Saves memory by sharing equal entries with another log. The content does not change.
    pub(crate) fn share(&mut self, other: &Log) {
        if self.base == other.base {
            self.entries.share(&other.entries);
            self.digests.share(&other.digests);
        }
    }
}

/// Compares the last digests first, since they differ if any entry does.
impl PartialEq for Log {
    fn eq(&self, other: &Self) -> bool {
        self.base == other.base
            && self.digests.len() == other.digests.len()
            && self.digests.last() == other.digests.last()
            && self.entries == other.entries
    }
}

impl Eq for Log {}

impl Hash for Log {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.base.hash(state);
        state.write_u64(self.entries.len() as u64);
        state.write_u64(self.digests.last().copied().unwrap_or(0));
    }
}

#[cfg(test)]
impl Log {
    /// A log with one entry for each of these terms.
    pub(super) fn of(terms: &[u64]) -> Log {
        let mut log = Log::default();
        for &term in terms {
            log.append(Entry::plain(Term(term), crate::kv::Request::noop()));
        }
        log
    }

    /// The terms of all entries.
    pub(super) fn terms(&self) -> Vec<u64> {
        self.entries.iter().map(|entry| entry.term.0).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rng::StableHasher;

    #[test]
    fn only_equal_prefixes_have_equal_digests() {
        let a = Log::of(&[1, 1, 2]);
        let b = Log::of(&[1, 1, 3]);
        let c = Log::of(&[1, 1]);
        for log in [&b, &c] {
            assert_eq!(a.digest_at(LogIndex(2)), log.digest_at(LogIndex(2)));
        }
        assert_ne!(a.digest_at(LogIndex(3)), b.digest_at(LogIndex(3)));
        assert_eq!(c.digest_at(LogIndex(3)), None);
    }

    #[test]
    fn logs_are_equal_if_base_and_entries_are() {
        let mut compacted = Log::of(&[1, 1, 2]);
        compacted.compact(LogIndex(1));
        let all = [Log::default(), Log::of(&[1]), Log::of(&[1, 1]), Log::of(&[1, 2]), Log::of(&[1, 1, 2]), compacted];
        for (i, one) in all.iter().enumerate() {
            for (j, other) in all.iter().enumerate() {
                let same = i == j;
                assert_eq!(one == other, same, "{one:?} and {other:?}");
                assert_eq!(StableHasher::of(one) == StableHasher::of(other), same, "{one:?} and {other:?}");
            }
        }
    }

    #[test]
    fn replacing_the_end_keeps_the_beginning() {
        let mut log = Log::of(&[1, 1, 2, 2]);
        let three = Log::of(&[3]).slice(LogIndex(1), 9, u64::MAX);
        log.replace_after(LogIndex(2), &three);
        assert_eq!(log.terms(), [1, 1, 3]);
        assert_eq!(log, Log::of(&[1, 1, 3]));
        assert_eq!(log.slice(LogIndex(2), 1, u64::MAX).len(), 1);
        assert_eq!(log.slice(LogIndex(9), 5, u64::MAX).len(), 0);
    }

    #[test]
    fn a_compacted_log_keeps_the_later_entries_and_their_digests() {
        let whole = Log::of(&[1, 1, 2, 2, 3]);
        let mut log = Log::of(&[1, 1, 2, 2, 3]);
        log.compact(LogIndex(3));
        assert_eq!((log.base().index, log.last_index(), log.terms()), (LogIndex(3), LogIndex(5), vec![2, 3]));
        for index in (3..=5).map(LogIndex) {
            assert_eq!((log.term_at(index), log.digest_at(index)), (whole.term_at(index), whole.digest_at(index)));
        }
        assert_eq!((log.term_at(LogIndex(2)), log.get(LogIndex(3))), (None, None));
        assert_eq!(log.slice(LogIndex(4), 9, u64::MAX), whole.slice(LogIndex(4), 9, u64::MAX));
        assert_eq!(log.slice(LogIndex(2), 9, u64::MAX).len(), 0, "compacted entries cannot be sent");
        log.append(Entry::plain(Term(3), crate::kv::Request::noop()));
        assert_eq!(log.digest_at(LogIndex(6)), Log::of(&[1, 1, 2, 2, 3, 3]).digest_at(LogIndex(6)));
    }

    #[test]
    fn entries_after_an_installed_snapshot_stay_only_if_the_log_matches_it() {
        let leader = Log::of(&[1, 1, 2, 2]);
        for (own, stays) in [(&[1, 1, 2, 2, 3][..], &[2, 3][..]), (&[1, 1, 1, 1, 1], &[]), (&[1], &[]), (&[], &[])] {
            let mut log = Log::of(own);
            log.install(leader.base_at(LogIndex(3)).expect("the leader has this entry"));
            assert_eq!(log.terms(), stays, "log {own:?}");
            assert_eq!(log.digest_at(LogIndex(3)), leader.digest_at(LogIndex(3)));
        }
    }

    #[test]
    fn a_conflict_is_found_at_the_last_entry_of_the_term_or_an_earlier_one() {
        let log = Log::of(&[1, 1, 4, 4, 5, 5, 6, 6, 6]);
        for (index, term, expected) in [(9, 6, 9), (9, 5, 6), (9, 4, 4), (9, 3, 2), (9, 0, 0), (4, 9, 4), (20, 9, 9)] {
            assert_eq!(
                log.find_conflict_by_term(LogIndex(index), Term(term)),
                LogIndex(expected),
                "{index}, term {term}"
            );
        }
    }

    #[test]
    fn a_slice_is_limited_in_bytes_but_has_at_least_one_entry() {
        let log = Log::of(&[1, 1, 1, 1]);
        let each = log.get(LogIndex(1)).map_or(0, Entry::bytes);
        for (bytes, count) in [(0, 1), (each, 1), (2 * each, 2), (2 * each + 1, 2), (9 * each, 4)] {
            assert_eq!(log.slice(LogIndex(1), 9, bytes).len(), count, "{bytes} bytes");
        }
    }

    #[test]
    fn a_vote_needs_a_log_that_is_at_least_as_up_to_date() {
        for (own, term, index, granted) in [
            (&[1][..], 1, 1, true),
            (&[1], 1, 2, true),
            (&[1], 2, 1, true),
            (&[1], 2, 2, true),
            (&[1, 1], 1, 1, false),
            (&[1, 1], 2, 1, true),
            (&[2], 1, 1, false),
            (&[2], 1, 2, false),
            (&[2, 2], 1, 1, false),
            (&[1, 1, 1, 1], 2, 2, true),
        ] {
            let allowed = Log::of(own).allows_vote_for(Term(term), LogIndex(index));
            assert_eq!(allowed, granted, "own log {own:?}, candidate's last entry ({term}, {index})");
        }
    }
}
