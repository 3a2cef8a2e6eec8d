//! The terms of committed entries that have no digest, because one step both committed and compacted them.
//!
//! By Log Matching, an index and a term identify an entry, and all logs with entries of a term agree on where these
//! begin. So the last entry of a snapshot leads back to the term of each entry in it. No invariant reads this.

use crate::types::{LogIndex, SortedMap, Term};

/// Both parts grow with the number of terms, not with the number of entries.
#[derive(Clone, Debug, Default)]
pub(super) struct TermHistory {
    /// For each term, the index and the term of the entry before its first one.
    predecessors: SortedMap<Term, (LogIndex, Term)>,
    /// The indexes at which the term of the compacted entries changes, in increasing order.
    compacted: Vec<(LogIndex, Term)>,
}

impl TermHistory {
    /// Remembers that the entries of a term follow this one, unless the beginning of the term is known.
    pub(super) fn remember_start(&mut self, term: Term, predecessor: (LogIndex, Term)) {
        let (_, predecessor_term) = predecessor;
        if predecessor_term < term {
            self.predecessors.add(term, predecessor);
        }
    }

    /// Remembers the term of the next committed entry, which is in a snapshot that ends in the term `last`.
    pub(super) fn remember_compacted(&mut self, index: LogIndex, last: Term) {
        let mut term = last;
        // Go back one term at a time, as long as the term begins after `index`.
        while let Some((last_before_term, earlier_term)) = self.predecessors.get(&term)
            && index <= *last_before_term
        {
            term = *earlier_term;
        }
        if self.compacted.last().is_none_or(|(_, known)| *known != term) {
            self.compacted.push((index, term));
        }
    }

    /// The term of an entry that was given to [`Self::remember_compacted`].
    pub(super) fn compacted_term(&self, index: LogIndex) -> Option<Term> {
        let count = self.compacted.partition_point(|(first, _)| *first <= index);
        self.compacted[..count].last().map(|(_, term)| *term)
    }
}
