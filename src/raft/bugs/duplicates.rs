//! The bugs that keep a state machine from skipping duplicate requests.

use crate::raft::Config;
use crate::raft::bugs::RaftBug;

impl Config {
    /// Whether a leader looks a request up in the sessions when it arrives. Without sessions it has no such filter.
    pub(in crate::raft) fn filters_on_arrival(&self) -> bool {
        self.has_bug(RaftBug::FilterOnArrival) && self.sessions && !self.has_bug(RaftBug::NoSessions)
    }

    /// Whether a bug makes a leader append requests without a session, so that every node applies each copy. The entry
    /// carries this decision, which leaves the entries from before the bug as they were.
    pub(in crate::raft) fn applies_duplicates_by_bug(&self) -> bool {
        self.has_bug(RaftBug::NoSessions) || self.filters_on_arrival()
    }
}
