//! What a leader knows of each follower (paper, Figure 2: `nextIndex[]` and `matchIndex[]`), and what it may send it.
//!
//! ```text
//!            accepted
//!   Probe --------------> Replicate
//!     |   <--------------   |   ^
//!     |   rejected or lost  |   |
//!     |                     |   | installed
//!     |                     v   |
//!     `-----------------> Snapshot
//!      entries compacted
//! ```
//!
//! - **Probe**: the leader does not know yet where the two logs match. It sends one message at a time.
//! - **Replicate**: the leader sends entries as they come, without waiting for answers, up to a window of messages and
//!   bytes (dissertation, §10.2.2).
//! - **Snapshot**: the follower needs entries that the leader has already compacted, so it receives a snapshot in
//!   parts.
//!
//! The leader needs no timer for each message, because the answer to a later heartbeat shows which entries were lost.
//! It simply repeats small probes and the parts of small snapshots. On a slow link, copies of large ones would queue up
//! faster than they leave, so the rule `patient_probes` sends those only once, unless an answer shows that they were
//! lost.
//!
//! etcd has the same states in its `tracker` package.

use std::collections::VecDeque;
use std::sync::Arc;

use crate::raft::config::PATIENT_PROBES;
use crate::raft::{Config, Snapshot};
use crate::types::LogIndex;

/// Without the rule `early_probe`, how many rounds a leader waits for an answer before it sends the entries again.
const ROUNDS_UNTIL_OVERDUE: u64 = 4;
/// With the rule `patient_probes`, the most bytes that a leader repeats without knowing that they were lost.
const REPEATABLE_BYTES: u64 = 4 << 10;

/// Whether so many bytes must not be sent again while they may still be on their way.
pub(super) fn is_too_large_to_repeat(config: &Config, bytes: u64) -> bool {
    config.follows(PATIENT_PROBES) && bytes > REPEATABLE_BYTES
}

/// What a leader knows of one follower.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) struct Progress {
    /// `matchIndex`: the last entry known to be on the follower's disk.
    pub matched: LogIndex,
    /// `nextIndex`: the next entry to send. Always above `matched`.
    pub next: LogIndex,
    /// How the follower receives entries.
    pub state: ProgressState,
    /// Whether the follower has answered since the last quorum check.
    pub heard: bool,
    /// The latest round that the follower has answered.
    pub round: u64,
}

/// How a follower receives entries.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) enum ProgressState {
    /// One message at a time, until the logs match.
    Probe {
        /// The probe that has not been answered yet, if any.
        waiting: Option<InFlight>,
    },
    /// Several messages at a time.
    Replicate(InFlightWindow),
    /// A snapshot, in parts.
    Snapshot {
        /// The snapshot being sent.
        snapshot: Arc<Snapshot>,
        /// How many bytes of it the follower has.
        offset: u64,
        /// Whether a part was sent since the last heartbeat.
        sent_since_heartbeat: bool,
        /// The round in which the part at `offset` was sent. None if the snapshot is small enough to repeat its parts.
        sent_in: Option<u64>,
    },
}

/// An AppendEntries that was sent and not answered yet.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) struct InFlight {
    /// The last entry in it.
    pub last: LogIndex,
    /// The size of its entries.
    pub bytes: u64,
    /// The round in which it was sent.
    pub round: u64,
}

/// All messages to a follower that were not answered yet, oldest first.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct InFlightWindow {
    sent: VecDeque<InFlight>,
    /// The total size of their entries.
    bytes: u64,
}

impl InFlightWindow {
    /// Whether the next message must wait for an answer. An empty window is never full, even if a limit is zero,
    /// because replication would stop for good.
    pub(super) fn is_full(&self, config: &Config) -> bool {
        let has_max_messages = self.sent.len() as u64 >= config.window.max(1);
        let has_max_bytes = self.bytes >= config.window_bytes.max(1);
        has_max_messages || has_max_bytes
    }

    pub(super) fn push(&mut self, sent: InFlight) {
        self.sent.push_back(sent);
        self.bytes += sent.bytes;
    }

    /// Removes the messages whose entries are acknowledged up to `index`.
    pub(super) fn free(&mut self, index: LogIndex) {
        while let Some(sent) = self.sent.front().filter(|sent| sent.last <= index) {
            self.bytes -= sent.bytes;
            self.sent.pop_front();
        }
    }

    pub(super) fn len(&self) -> usize {
        self.sent.len()
    }

    pub(super) fn bytes(&self) -> u64 {
        self.bytes
    }
}

impl Progress {
    /// A follower about whose log nothing is known. The leader first tries to send it the entry at `next`.
    pub(super) fn new(next: LogIndex) -> Self {
        let state = ProgressState::Probe { waiting: None };
        // It counts as heard, because it may not have time to answer before the next quorum check.
        Progress { matched: LogIndex::ZERO, next, state, heard: true, round: 0 }
    }

    /// Whether the leader has sent the follower anything.
    pub(super) fn was_contacted(&self) -> bool {
        self.state != ProgressState::Probe { waiting: None } || self.matched > LogIndex::ZERO
    }

    /// Whether flow control allows another AppendEntries with entries now.
    pub(super) fn may_send_entries(&self, config: &Config) -> bool {
        match &self.state {
            ProgressState::Probe { waiting: None } => true,
            // A probe without entries does not delay the first entries.
            ProgressState::Probe { waiting: Some(probe) } => probe.last < self.next,
            ProgressState::Replicate(window) => !window.is_full(config),
            ProgressState::Snapshot { .. } => false,
        }
    }

    /// Records that an AppendEntries is in flight.
    pub(super) fn record_sent(&mut self, sent: InFlight) {
        match &mut self.state {
            ProgressState::Probe { waiting } => *waiting = Some(sent),
            // The logs match, so the leader expects success and moves on without waiting (dissertation, §10.2.2).
            ProgressState::Replicate(window) => {
                window.push(sent);
                self.next = sent.last.next();
            }
            ProgressState::Snapshot { .. } => {}
        }
    }

    /// The follower's log matches up to `index`. Ends a probe or a snapshot transfer if this is the answer that it was
    /// waiting for. Returns whether `matchIndex` has increased.
    pub(super) fn acknowledge(&mut self, index: LogIndex) -> bool {
        // Answers can arrive out of order, so an old one must not lower either index.
        let has_advanced = index > self.matched;
        self.matched = self.matched.max(index);
        self.next = self.next.max(self.matched.next());

        match &mut self.state {
            ProgressState::Replicate(window) => window.free(index),
            ProgressState::Probe { waiting } => {
                // An answer to an earlier message leaves open whether the logs match just before `next`.
                let has_found_match = self.next == self.matched.next();
                if has_found_match {
                    let probe = *waiting;
                    self.start_replicating();
                    // The probe may carry later entries that are still in flight. They need not be sent twice.
                    if let Some(probe) = probe
                        && probe.last > self.matched
                    {
                        self.record_sent(probe);
                    }
                }
            }
            ProgressState::Snapshot { snapshot, .. } => {
                if self.matched >= snapshot.index {
                    self.start_replicating();
                }
            }
        }
        has_advanced
    }

    /// Whether the follower's rejection of the entries after `prev` is still up to date.
    pub(super) fn is_current_rejection(&self, prev: LogIndex) -> bool {
        let answers_current_attempt = match self.state {
            // Only the answer to the latest probe counts, or each duplicate would move `next` and send a probe again.
            ProgressState::Probe { .. } => prev == self.next.prev(),
            ProgressState::Replicate(_) => true,
            ProgressState::Snapshot { .. } => false,
        };
        let has_matched_since = prev <= self.matched;
        answers_current_attempt && !has_matched_since
    }

    /// The follower has no entry at `prev`, or one of another term, and `may_match` is the last entry at which the logs
    /// may match. Lowers `nextIndex` and returns true, unless the rejection is out of date.
    pub(super) fn reject(&mut self, prev: LogIndex, may_match: LogIndex) -> bool {
        if !self.is_current_rejection(prev) {
            return false;
        }
        // Whatever the hint says, go back at least one entry, but not into the part that is known to match.
        self.next = may_match.next().clamp(self.matched.next(), prev);
        self.state = ProgressState::Probe { waiting: None };
        true
    }

    /// Whether entries were lost: they were sent before `round`, but the follower's log still ended before them, with
    /// `follower_last`, when it answered a message of that round.
    pub(super) fn has_lost_entries(&self, follower_last: LogIndex, round: u64) -> bool {
        let ProgressState::Replicate(window) = &self.state else { return false };
        window.sent.iter().any(|sent| sent.round < round && sent.last > follower_last)
    }

    /// Whether the entries in flight are too large to repeat.
    pub(super) fn has_large_window(&self, config: &Config) -> bool {
        matches!(&self.state, ProgressState::Replicate(window) if is_too_large_to_repeat(config, window.bytes))
    }

    /// Whether entries are still unacknowledged although the follower has answered `round`, which is much later.
    pub(super) fn has_overdue_entries(&self, round: u64) -> bool {
        let ProgressState::Replicate(window) = &self.state else { return false };
        window.sent.iter().any(|sent| sent.round + ROUNDS_UNTIL_OVERDUE <= round)
    }

    /// Streams entries from the first one that the follower lacks.
    fn start_replicating(&mut self) {
        self.next = self.matched.next();
        self.state = ProgressState::Replicate(InFlightWindow::default());
    }

    /// Forgets what is in flight, and starts again after the last entry that is known to match.
    pub(super) fn start_probe(&mut self) {
        self.next = self.matched.next();
        self.state = ProgressState::Probe { waiting: None };
    }

    /// The last entry that was sent before `heartbeat_round` and is in the follower's log, which ends with
    /// `follower_last`, but is still unacknowledged. Either the answer was lost or the follower's disk is slow.
    ///
    /// The entries then count as sent in `heartbeat_round`, so that they are returned only once per heartbeat.
    pub(super) fn take_unacknowledged(&mut self, follower_last: LogIndex, heartbeat_round: u64) -> Option<LogIndex> {
        let ProgressState::Replicate(window) = &mut self.state else { return None };
        let mut last_unacknowledged = None;
        for sent in &mut window.sent {
            let has_arrived = sent.last <= follower_last;
            let is_before_heartbeat = sent.round < heartbeat_round;
            if !has_arrived || !is_before_heartbeat {
                break;
            }
            sent.round = heartbeat_round;
            last_unacknowledged = Some(sent.last);
        }
        last_unacknowledged
    }

    /// The name of the state, as the page shows it.
    pub(super) fn state_name(&self) -> &'static str {
        match self.state {
            ProgressState::Probe { .. } => "probe",
            ProgressState::Replicate(_) => "replicate",
            ProgressState::Snapshot { .. } => "snapshot",
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::{Base, Members};

    fn replicating(matched: u64, next: u64) -> Progress {
        let state = ProgressState::Replicate(InFlightWindow::default());
        Progress { matched: LogIndex(matched), next: LogIndex(next), state, ..Progress::new(LogIndex(1)) }
    }

    #[test]
    fn an_accepted_probe_starts_replication() {
        let mut peer = Progress::new(LogIndex(8));
        assert!(peer.acknowledge(LogIndex(7)));
        assert_eq!((peer.state_name(), peer.next), ("replicate", LogIndex(8)));
        let mut peer = Progress::new(LogIndex(8));
        assert!(peer.acknowledge(LogIndex(3)), "an answer to an earlier message");
        assert_eq!((peer.state_name(), peer.next), ("probe", LogIndex(8)), "does not end the probe");
    }

    #[test]
    fn each_rejection_lowers_next_index_once_and_never_below_match_index() {
        let mut peer = replicating(3, 9);
        assert!(peer.reject(LogIndex(8), LogIndex(5)));
        assert_eq!((peer.state_name(), peer.next), ("probe", LogIndex(6)));
        assert!(!peer.reject(LogIndex(7), LogIndex(4)), "an answer to a message from before the probe");
        assert!(peer.reject(LogIndex(5), LogIndex(1)));
        assert_eq!(peer.next, LogIndex(4), "the logs are known to match up to 3");
        assert!(!peer.reject(LogIndex(3), LogIndex(0)), "an answer from before that was known");
        let mut peer = replicating(0, 9);
        assert!(peer.reject(LogIndex(5), LogIndex(7)), "with a hint above the rejected entry");
        assert_eq!(peer.next, LogIndex(5), "the hint is ignored");
    }

    #[test]
    fn the_window_limits_messages_and_bytes_in_flight() {
        let config = Config { window: 3, window_bytes: 100, ..Config::new(3) };
        let mut window = InFlightWindow::default();
        let sent = |last, bytes| InFlight { last: LogIndex(last), bytes, round: 1 };
        window.push(sent(2, 0));
        window.push(sent(4, 60));
        assert!(!window.is_full(&config));
        window.push(sent(5, 1));
        assert!(window.is_full(&config), "three messages");
        window.free(LogIndex(3));
        assert_eq!((window.len(), window.bytes(), window.is_full(&config)), (2, 61, false));
        window.push(sent(6, 40));
        window.free(LogIndex(3));
        assert!(window.is_full(&config), "101 bytes");
        window.free(LogIndex(6));
        assert_eq!((window.len(), window.bytes(), window.is_full(&config)), (0, 0, false));
        let one = Config { window: 0, window_bytes: 0, ..config };
        assert!(!window.is_full(&one), "one message may always be in flight");
        window.push(sent(7, 500));
        assert!(window.is_full(&one));
    }

    #[test]
    fn entries_of_an_accepted_probe_stay_in_flight_until_they_are_acknowledged() {
        let mut peer = Progress::new(LogIndex(4));
        peer.state = ProgressState::Probe { waiting: Some(InFlight { last: LogIndex(6), bytes: 30, round: 1 }) };
        assert!(peer.acknowledge(LogIndex(3)), "an answer to a heartbeat");
        assert_eq!((peer.state_name(), peer.next), ("replicate", LogIndex(7)));
        let ProgressState::Replicate(window) = &peer.state else { unreachable!("it replicates") };
        assert_eq!((window.len(), window.bytes()), (1, 30));
    }

    #[test]
    fn entries_of_an_earlier_round_that_did_not_arrive_are_lost() {
        let mut peer = replicating(3, 7);
        let ProgressState::Replicate(window) = &mut peer.state else { unreachable!("it replicates") };
        window.push(InFlight { last: LogIndex(6), bytes: 1, round: 5 });
        assert!(!peer.has_lost_entries(LogIndex(6), 6), "the entries arrived, but are not on disk yet");
        assert!(!peer.has_lost_entries(LogIndex(3), 5), "the answer may be older than the entries");
        assert_eq!(peer.clone().take_unacknowledged(LogIndex(6), 5), None, "the answer may be in flight");
        assert_eq!(peer.clone().take_unacknowledged(LogIndex(5), 6), None, "the entries themselves are lost");
        let mut asked = peer.clone();
        let answers = [6, 6, 7].map(|round| asked.take_unacknowledged(LogIndex(6), round));
        assert_eq!(answers, [Some(LogIndex(6)), None, Some(LogIndex(6))], "once for each heartbeat");
        assert!(peer.has_lost_entries(LogIndex(3), 6));
        peer.start_probe();
        assert_eq!((peer.state_name(), peer.next), ("probe", LogIndex(4)));
    }

    #[test]
    fn replication_continues_once_the_follower_has_all_entries_of_the_snapshot() {
        let base = Base { index: LogIndex(6), ..Base::default() };
        let snapshot = Arc::new(Snapshot::new(base, Members::first(3), Arc::new([])));
        let mut peer = Progress::new(LogIndex(7));
        peer.state = ProgressState::Snapshot { snapshot, offset: 0, sent_since_heartbeat: true, sent_in: None };
        assert!(peer.acknowledge(LogIndex(4)));
        assert!(!peer.reject(LogIndex(6), LogIndex(2)), "an answer from before the snapshot");
        assert_eq!(peer.state_name(), "snapshot");
        assert!(peer.acknowledge(LogIndex(6)));
        assert_eq!((peer.state_name(), peer.next), ("replicate", LogIndex(7)));
    }
}
