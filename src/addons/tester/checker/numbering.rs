//! Learns how a program numbers its entries, and converts its indexes to those of the paper, where the first entry has
//! index 1.
//!
//! Programs give an empty log the index −1, 0 or 1, and not always the same one in RequestVote and AppendEntries. Some
//! keep a dummy entry at that index and send it. The first messages of a run reveal these conventions, because every
//! log is still empty then.

use super::leader_terms::Position;
use super::message::Append;

/// The conventions learned so far. All numbers in here are the program's own.
#[derive(Default)]
pub(super) struct Numbering {
    empty_log: Option<EmptyLog>,
    /// The lowest term of any RequestVote or AppendEntries. No leader can have created an entry with a lower term.
    first_term: Option<i64>,
    /// `leaderCommit` while nothing is committed.
    initial_commit: Option<i64>,
    /// The `prevLogIndex` of the first real entry.
    index_before_first: Option<i64>,
    /// Whether `entries` begins with the entry at `prevLogIndex`, instead of the one after it.
    repeats_previous: bool,
    /// Whether any AppendEntries has carried a real entry.
    has_seen_entries: bool,
}

/// How a RequestVote describes an empty log.
#[derive(Clone, Copy)]
struct EmptyLog {
    last_index: i64,
    last_term: i64,
}

/// The part of a leader's log that an AppendEntries shows, with the paper's indexes.
#[derive(Clone, Debug)]
pub(super) struct LogSlice {
    pub(super) prev: Position,
    pub(super) entries: Vec<Position>,
    pub(super) commit: i64,
}

impl LogSlice {
    pub(super) fn is_heartbeat(&self) -> bool {
        self.entries.is_empty()
    }

    /// The last entry, or the previous one if there are no entries.
    pub(super) fn end(&self) -> Position {
        *self.entries.last().unwrap_or(&self.prev)
    }
}

impl Numbering {
    /// Learns from a RequestVote, and returns the candidate's log. Returns `None` if a leader sent entries before any
    /// node asked for a vote, since no RequestVote is then known to describe an empty log.
    pub(super) fn read_request_vote(&mut self, term: i64, last_index: i64, last_term: i64) -> Option<Position> {
        self.note_term(term);
        if !self.has_seen_entries {
            self.empty_log.get_or_insert(EmptyLog { last_index, last_term });
        }
        Some(Position::new(last_index - self.empty_log?.last_index, last_term))
    }

    /// Learns from an AppendEntries, and returns the part of the log that it shows. Returns `None` if entries have been
    /// sent but the first entry of the log was not among them, so that the indexes can't be converted yet.
    pub(super) fn read_append(&mut self, append: &Append) -> Option<LogSlice> {
        self.note_term(append.term);
        let initial_commit = *self.initial_commit.get_or_insert(append.commit.unwrap_or(0));
        self.learn_start_of_log(append);
        let Some(index_before_first) = self.index_before_first else {
            if self.has_seen_entries {
                return None;
            }
            // Until some leader has sent an entry, a heartbeat is taken to show an empty log.
            return Some(LogSlice { prev: Position::EMPTY, entries: Vec::new(), commit: 0 });
        };

        // Some heartbeats carry zeros instead of a position, or a placeholder instead of an entry. Their terms give
        // them away.
        let prev_index = append.prev_index - index_before_first;
        let is_prev_real = self.is_real_term(append.prev_term);
        let prev = if is_prev_real { Position::new(prev_index, append.prev_term) } else { Position::EMPTY };
        let terms_after_prev = append.entries.iter().skip(usize::from(self.repeats_previous));
        let entries = (prev_index + 1..)
            .zip(terms_after_prev)
            .filter(|(index, term)| *index > 0 && self.is_real_term(**term))
            .map(|(index, term)| Position::new(index, *term))
            .collect();

        // The commit index need not start at the same number as the log. Subtracting the higher of the two gives the
        // lower commit index, which is the reading that favors the leader.
        let commit = append.commit.map_or(0, |commit| commit - initial_commit.max(index_before_first));
        Some(LogSlice { prev, entries, commit })
    }

    /// The first AppendEntries that carries the log's first real entry settles how all of them are numbered.
    fn learn_start_of_log(&mut self, append: &Append) {
        let dummies = append.entries.iter().take_while(|term| !self.is_real_term(**term)).count();
        let has_real_entries = dummies < append.entries.len();
        if !has_real_entries {
            return;
        }
        self.has_seen_entries = true;

        let is_at_empty_index = self.empty_log.is_some_and(|empty| empty.last_index == append.prev_index);
        let follows_no_real_entry = !self.is_real_term(append.prev_term);
        // A first leader that was never elected leaves no RequestVote to compare with.
        let had_no_election = self.empty_log.is_none();
        let starts_log = is_at_empty_index || follows_no_real_entry || had_no_election;
        if starts_log && self.index_before_first.is_none() {
            // A dummy entry sits at the index of the empty log. If that is `prevLogIndex` and the dummy is sent anyway,
            // the program includes the previous entry in `entries`.
            self.repeats_previous = dummies > 0 && is_at_empty_index;
            let dummies_after_prev = dummies as i64 - i64::from(self.repeats_previous);
            self.index_before_first = Some(append.prev_index + dummies_after_prev);
        }
    }

    /// Converts an index of the paper to the one in the program's AppendEntries, so that the text of a finding agrees
    /// with the messages below it.
    pub(super) fn program_index(&self, index: i64) -> i64 {
        index + self.index_before_first.unwrap_or(0)
    }

    /// Converts an index of the paper to the program's `lastLogIndex`. Returns `None` unless that is known and differs
    /// from [`Self::program_index`].
    pub(super) fn differing_last_log_index(&self, index: i64) -> Option<i64> {
        let last_log_index = index + self.empty_log?.last_index;
        (last_log_index != self.program_index(index)).then_some(last_log_index)
    }

    /// Whether the first entry of the log has been seen, so that every AppendEntries can be converted.
    pub(super) fn is_known(&self) -> bool {
        self.index_before_first.is_some()
    }

    pub(super) fn has_seen_entries(&self) -> bool {
        self.has_seen_entries
    }

    /// Whether the first RequestVote described a log that is not empty under any convention. A node can only have read
    /// such a log from the files of an earlier run.
    pub(super) fn began_with_entries(&self) -> bool {
        self.empty_log.is_some_and(|empty| empty.last_index > 1 || empty.last_term > 1)
    }

    fn note_term(&mut self, term: i64) {
        self.first_term = Some(self.first_term.map_or(term, |first| first.min(term)));
    }

    /// Whether a leader can have created an entry with this term. If not, the entry is a dummy or a placeholder.
    fn is_real_term(&self, term: i64) -> bool {
        self.first_term.is_some_and(|first| term >= first)
    }
}
