//! The rule of Raft for each mechanism that an answer can cite.

use crate::protocol::{Mechanism, StatedRule};

pub(super) fn rule_for(mechanism: Mechanism) -> Option<StatedRule> {
    let (section, text) = match mechanism {
        Mechanism::Election => {
            ("Raft §5.2", "A candidate leads only once a majority has voted for it in the same term.")
        }
        Mechanism::Timeout => {
            ("Raft §5.2", "A follower starts an election when it has heard from no leader for an election timeout.")
        }
        Mechanism::LaterEpoch => (
            "Raft §5.1, §5.2",
            "A follower that misses heartbeats starts an election in a later term, which can depose the leader.",
        ),
        Mechanism::HeartbeatInterval => {
            ("Raft §5.2", "A follower starts an election if its timer runs out before the next heartbeat arrives.")
        }
        Mechanism::RemovedLeader => {
            ("Raft §6", "A leader that is no longer a voter steps down once that change is committed.")
        }
        Mechanism::StaleHeartbeats => {
            ("Raft §5.1", "A node rejects heartbeats from an earlier term, so they do not reset its election timer.")
        }
        Mechanism::RemovedNode => (
            "Raft §6",
            "A node that has missed its removal gets no more heartbeats, so it keeps trying to get elected.",
        ),
        Mechanism::CheckQuorum => (
            "dissertation §6.2",
            "With `check_quorum`, a leader steps down if it hears from no majority for an election timeout.",
        ),
        Mechanism::Transfer => (
            "dissertation §3.10",
            "To hand over leadership, a leader brings its successor up to date, then tells it to start an election.",
        ),
        Mechanism::TransferTimeout => (
            "dissertation §3.10",
            "A leader abandons a transfer after an election timeout, but the target's later term can still depose it.",
        ),
        Mechanism::TransferHold => ("dissertation §3.10", "While a leader hands over, it adds no requests to its log."),
        Mechanism::StaleLeader => {
            ("Raft §5.1", "A leader does not know that it has been replaced until it hears of the later term.")
        }
        Mechanism::Commit => ("Raft §5.3", "A leader commits an entry only once a majority has written it to disk."),
        Mechanism::OwnEpoch => {
            ("Raft §5.4.2", "A leader commits entries from earlier terms only along with one from its own term.")
        }
        Mechanism::Replication => {
            ("Raft §5.3", "A node gets new entries, and learns of commits, only from the leader.")
        }
        Mechanism::Replies => ("Raft §5.3", "A leader needs a follower's replies to know what to send it next."),
        Mechanism::WriteBeforeReply => {
            ("Raft Figure 2", "A follower acknowledges entries only after it has written them to disk.")
        }
        Mechanism::Members => ("Raft §6", "A node that is not a member does not keep getting the leader's log."),
        Mechanism::Snapshot => {
            ("Raft §7", "A follower that needs entries that the leader has compacted must get a whole snapshot first.")
        }
        Mechanism::SnapshotLoop => {
            ("", "If the leader compacts later entries while it sends a snapshot, the follower needs yet another one.")
        }
        Mechanism::NeedsLeader => {
            ("Raft §8", "Writes and up-to-date reads need a leader, so a client retries until it finds one.")
        }
        Mechanism::BackPressure => (
            "",
            "With `uncommitted_bytes`, a leader applies back-pressure: it refuses requests while too much is uncommitted.",
        ),
        Mechanism::ReadIndex => {
            ("dissertation §6.4", "A leader answers a read only after a majority has confirmed that it still leads.")
        }
        Mechanism::FollowerRead => (
            "dissertation §6.4",
            "A follower answers a read only after it has the leader's read index and has caught up.",
        ),
        Mechanism::Lease => (
            "dissertation §6.4.1",
            "A leader with a lease answers reads alone: a majority has recently acknowledged it, so it assumes that no \
             other leader is elected before the lease expires.",
        ),
        Mechanism::LocalRead => {
            ("dissertation §6.4", "A local read returns the node's own copy, without checking that it is up to date.")
        }
        Mechanism::StableStorage => {
            ("Raft Figure 2", "Raft assumes that a node keeps whatever it has written to disk.")
        }
        Mechanism::ForcedCluster => (
            "",
            "A forced cluster begins with one voter, and with only that node's log. The others can \
                 still form a second cluster.",
        ),
        Mechanism::KeepsLead => {
            ("dissertation §6.2", "Basic Raft has no rule that makes such a leader step down; `check_quorum` adds one.")
        }
        Mechanism::TwoLeaders => (
            "Raft §5.1",
            "The old leader has not heard of the later term yet. The log is safe all the same, because a majority has \
             voted in that term and rejects its new entries.",
        ),
        Mechanism::SplitVote => (
            "Raft §5.2",
            "Each node votes only once per term, so it takes another election, in which random timeouts make a tie unlikely.",
        ),
        Mechanism::PreVote => (
            "dissertation §9.6",
            "With `pre_vote`, a node raises its term only if a majority would vote for it, so a hopeless \
             attempt deposes no leader.",
        ),
        Mechanism::Persistence => {
            ("Raft Figure 2", "A node keeps its term, its vote and its log on disk, but not its commitIndex.")
        }
        Mechanism::Resend => ("Raft §5.3", "A leader sends entries again until its followers acknowledge them."),
        Mechanism::Conflict => (
            "Raft §5.3",
            "A follower removes entries only if they conflict with the leader's: the same index, but a different term.",
        ),
        Mechanism::LogRepair => (
            "Raft §5.3",
            "After a rejection, a leader goes back to where the two logs match, and sends everything from there.",
        ),
        Mechanism::Learner => (
            "dissertation §4.2.1",
            "A learner gets the log, but starts no election and counts toward no majority until it is made a voter.",
        ),
        Mechanism::WithheldVotes => (
            "dissertation §4.2.3",
            "With `withhold_votes`, a node that has just heard from its leader, or has just restarted, neither votes \
             nor adopts a candidate's term.",
        ),
        // These are not particular to Raft.
        Mechanism::Retry | Mechanism::Repetition | Mechanism::OwnCopies => return None,
    };
    Some(StatedRule::new(section, text))
}
