//! The general rules of protocols that an answer to "Why?" cites.
//!
//! An answer chooses a [`Mechanism`] from what happened in the run, and the protocol states its own rule for it, if it
//! has one.

/// A part of a protocol that can be behind an outcome.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Mechanism {
    /// What a node needs to become the leader.
    Election,
    /// When a node tries to become the leader.
    Timeout,
    /// How a node that misses the leader ends its leadership.
    LaterEpoch,
    /// Why a node in a later epoch keeps starting elections, although it hears the leader.
    StaleHeartbeats,
    /// Why a node that was removed starts elections.
    RemovedNode,
    /// When a leader steps down by itself.
    CheckQuorum,
    /// How a leader hands over.
    Transfer,
    /// What happens if handing over takes too long.
    TransferTimeout,
    /// Why requests wait while a leader hands over.
    TransferHold,
    /// Why a leader that has been replaced goes on.
    StaleLeader,
    /// What a commit needs.
    Commit,
    /// What the commit of an entry of an earlier epoch needs.
    OwnEpoch,
    /// How a node learns of entries and commits.
    Replication,
    /// Why replication needs replies.
    Replies,
    /// Why replication waits for disks.
    WriteBeforeReply,
    /// Which nodes get the log.
    Members,
    /// When a node gets a snapshot.
    Snapshot,
    /// Why a node gets one snapshot after another.
    SnapshotLoop,
    /// Why requests wait for a leader.
    NeedsLeader,
    /// Why a leader refuses requests.
    BackPressure,
    /// What a client does without an answer.
    Retry,
    /// Why a request is carried out twice.
    Repetition,
    /// What a leader needs to answer a read.
    ReadIndex,
    /// What a follower needs to answer a read.
    FollowerRead,
    /// What a read by lease relies on.
    Lease,
    /// Why a node answers from an outdated copy.
    LocalRead,
    /// Why copies differ in a protocol without a leader.
    OwnCopies,
    /// What the protocol assumes about disks.
    StableStorage,
    /// What a forced cluster keeps.
    ForcedCluster,
    /// Why a node times out although it has missed no heartbeat.
    HeartbeatInterval,
    /// When a leader that is no longer a voter steps down.
    RemovedLeader,
    /// Why a leader without a majority goes on.
    KeepsLead,
    /// Why two leaders do no harm.
    TwoLeaders,
    /// Why votes can be split, and how the tie ends.
    SplitVote,
    /// Why a node asks before it starts an election.
    PreVote,
    /// What a node remembers after a crash.
    Persistence,
    /// What a leader does about entries that got lost on their way.
    Resend,
    /// When a follower removes entries.
    Conflict,
    /// How a leader finds out which entries a follower needs.
    LogRepair,
    /// What a member without a vote does.
    Learner,
    /// Why a node that hears its leader refuses a candidate.
    WithheldVotes,
}

impl Mechanism {
    /// The value `name` of its claim: `LaterEpoch` is `later-epoch`. Both spellings are public, so neither changes.
    pub(super) fn name(self) -> String {
        let mut name = String::new();
        for letter in format!("{self:?}").chars() {
            if letter.is_ascii_uppercase() && !name.is_empty() {
                name.push('-');
            }
            name.push(letter.to_ascii_lowercase());
        }
        name
    }
}

/// A general rule in one sentence.
#[derive(Clone, Copy, Debug)]
pub struct StatedRule {
    pub(super) section: &'static str,
    pub(super) text: &'static str,
}

impl StatedRule {
    /// `section` says where the rule is stated, and may be empty.
    pub(crate) fn new(section: &'static str, text: &'static str) -> StatedRule {
        StatedRule { section, text }
    }
}
