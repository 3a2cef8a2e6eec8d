//! Events that a Raft node reports to observers. `note_text` puts them into sentences.

use std::sync::Arc;

use crate::kv::{Outcome, Read, Request};
use crate::raft::{Applied, Members};
use crate::types::{LogIndex, NodeId, NodeSet, Term};

/// An event in a node. The node that reports it is the subject: "it".
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Note {
    /// It starts an election in a new term.
    ElectionStarted {
        /// The new term.
        term: Term,
        /// Why it campaigns.
        why: CampaignReason,
    },
    /// It starts a pre-vote.
    PreVoteStarted {
        /// The term of the election to come.
        term: Term,
        /// Why it campaigns.
        why: CampaignReason,
    },
    /// It would vote for a candidate.
    PreVoteGranted {
        /// The candidate.
        candidate: NodeId,
        /// The term of the election to come.
        term: Term,
    },
    /// So many voters have refused that it cannot win the election.
    ElectionLost {
        /// The term of the election. After a pre-vote, the term of the voter that refused last.
        term: Term,
        /// Whether it was a pre-vote.
        pre: bool,
    },
    /// It votes for a candidate.
    VoteGranted {
        /// The candidate.
        candidate: NodeId,
        /// The term of the vote.
        term: Term,
        /// Whether it answers a repeated request, having voted before.
        again: bool,
    },
    /// It refuses its vote.
    VoteRefused {
        /// The candidate.
        candidate: NodeId,
        /// Why it refuses.
        why: VoteRefusal,
        /// Whether it was a pre-vote.
        pre: bool,
    },
    /// As a candidate, it receives the answer of a voter.
    VoteCounted {
        /// The voter.
        from: NodeId,
        /// Whether the vote is granted.
        granted: bool,
        /// How many votes it has now, including its own. In a joint configuration, those of the new voters.
        votes: u32,
        /// How many votes it needs.
        needed: u32,
        /// In a joint configuration, the votes of the old voters: how many it has, and how many it needs.
        old: Option<(u32, u32)>,
        /// Whether it is a pre-vote.
        pre: bool,
    },
    /// It wins an election and becomes the leader.
    Elected {
        /// Its term.
        term: Term,
        /// How many votes it got.
        votes: u32,
        /// How many voters there are.
        of: u32,
    },
    /// As a candidate or leader, it hears of a later term and becomes a follower.
    SteppedDown {
        /// The node in the later term.
        from: NodeId,
        /// Its term before.
        old: Term,
        /// Its term now.
        new: Term,
        /// Whether it was the leader.
        led: bool,
    },
    /// It hears from a new leader for the first time and follows it.
    LeaderRecognized {
        /// The leader.
        leader: NodeId,
        /// The leader's term.
        term: Term,
    },
    /// It redirects a client, since it is not the leader.
    Redirected {
        /// The leader that it names, if it knows one.
        leader: Option<NodeId>,
    },
    /// As the leader, it appends a client's request to its log.
    Proposed {
        /// The new entry.
        index: LogIndex,
        /// The request.
        request: Arc<Request>,
    },
    /// It forwards a request to the leader.
    Forwarded {
        /// The leader.
        leader: NodeId,
        /// The request.
        request: Arc<Request>,
    },
    /// As the leader, it refuses a request because too many entries are uncommitted.
    Busy {
        /// The size of the uncommitted entries, in bytes.
        bytes: u64,
    },
    /// As the leader, it holds a request back during a leadership transfer.
    RequestHeld {
        /// The request.
        request: Arc<Request>,
        /// The next leader.
        target: NodeId,
    },
    /// As the leader, it starts a leadership transfer.
    TransferStarted {
        /// The next leader.
        target: NodeId,
        /// How many entries the target is still missing.
        lacks: u64,
    },
    /// As the leader, it asks a node to start an election at once.
    TimeoutNowSent {
        /// The next leader.
        target: NodeId,
    },
    /// A leadership transfer has taken too long, so it stays the leader.
    TransferAborted {
        /// The node that did not take over.
        target: NodeId,
        /// How many requests it held back.
        held: u64,
    },
    /// As the leader, it has not heard from a majority for an election timeout and steps down.
    QuorumLost {
        /// The voters that it heard, including itself.
        heard: NodeSet,
    },
    /// As the leader, it no longer has a lease.
    LeaseExpired,
    /// It forgets its leader because an operator wants that.
    LeaderForgotten {
        /// The former leader, if it knew one.
        leader: Option<NodeId>,
    },
    /// It refuses an admin command.
    AdminCommandRefused {
        /// Why it refuses.
        why: String,
    },
    /// As the leader, it starts a round to confirm that it still leads.
    ReadRoundStarted {
        /// The number of the round.
        round: u64,
        /// How many reads wait for it.
        reads: u64,
    },
    /// As the leader, it cannot answer a `get` before it commits an entry of its own term.
    ReadDelayed {
        /// The request.
        request: Arc<Request>,
    },
    /// As a follower, it asks the leader for a read index.
    ReadIndexRequested {
        /// The leader.
        leader: NodeId,
        /// The request that it will answer.
        request: Arc<Request>,
    },
    /// It answers a `get` from its own store.
    ReadAnswered {
        /// The request.
        request: Arc<Request>,
        /// Why it may answer.
        how: Read,
        /// The last entry that it has applied.
        index: LogIndex,
        /// The answer.
        outcome: Outcome,
    },
    /// As the leader, it appends an entry with new members.
    MembersChanged {
        /// The entry.
        index: LogIndex,
        /// The new members.
        members: Members,
    },
    /// It applies an entry with new members.
    MembersCommitted {
        /// The entry.
        index: LogIndex,
        /// The new members.
        members: Members,
    },
    /// It is no longer a voter and stops leading.
    LeaderRetired {
        /// The voter that it asks to take over.
        successor: Option<NodeId>,
    },
    /// It is no longer a member.
    Removed {
        /// The entry that removes it.
        index: LogIndex,
    },
    /// It takes a snapshot.
    Compacted {
        /// The last entry in the snapshot.
        index: LogIndex,
        /// The last entry that it removes from its log.
        base: LogIndex,
        /// The size of the snapshot, in bytes.
        bytes: u64,
    },
    /// As the leader, it starts to send a snapshot to a follower that needs compacted entries.
    SnapshotSent {
        /// The follower.
        to: NodeId,
        /// The last entry in the snapshot.
        index: LogIndex,
    },
    /// It receives a part of a snapshot, but not the last one.
    SnapshotPartReceived {
        /// The leader.
        from: NodeId,
        /// How many bytes it has now.
        received: u64,
        /// The size of the snapshot, in bytes.
        total: u64,
    },
    /// It replaces its state with the leader's snapshot.
    SnapshotInstalled {
        /// The last entry in the snapshot.
        index: LogIndex,
        /// The leader.
        from: NodeId,
        /// Whether it keeps later entries of its log.
        kept: bool,
    },
    /// After a restart, it finds a write that the crash interrupted.
    TornWrite {
        /// The last complete entry.
        last: LogIndex,
    },
    /// It ignores a message that no correct node sends.
    InvalidMessage {
        /// The sender.
        from: NodeId,
        /// What is wrong, with the sender as the subject: `leads term 0`.
        what: &'static str,
    },
    /// It rejects entries or a snapshot of a former leader.
    StaleAppend {
        /// The former leader.
        from: NodeId,
        /// The former leader's term.
        term: Term,
    },
    /// It rejects the leader's entries, since its log does not match just before them.
    LogMismatch {
        /// The leader.
        from: NodeId,
        /// The entry before the new ones.
        at: LogIndex,
        /// The term of its own entry there, if it has one.
        own: Option<Term>,
    },
    /// It removes entries that conflict with the leader's.
    ConflictRemoved {
        /// The first removed entry.
        first: LogIndex,
        /// The last removed entry.
        last: LogIndex,
        /// The leader.
        leader: NodeId,
    },
    /// It appends the leader's entries to its log.
    EntriesStored {
        /// The first new entry.
        first: LogIndex,
        /// The last new entry.
        last: LogIndex,
        /// The leader.
        leader: NodeId,
    },
    /// As the leader, it lowers the `nextIndex` of a follower whose log does not match.
    NextIndexLowered {
        /// The follower.
        peer: NodeId,
        /// The next entry to send.
        next: LogIndex,
    },
    /// As the leader, it sends entries again that were lost.
    EntriesResent {
        /// The follower.
        peer: NodeId,
        /// The first of these entries.
        next: LogIndex,
    },
    /// It learns that entries are committed.
    Committed {
        /// The first of them.
        first: LogIndex,
        /// The last of them.
        last: LogIndex,
        /// Whether it has committed them itself, as the leader.
        led: bool,
        /// Whether this took two majorities, in a joint configuration.
        joint: bool,
    },
    /// It applies an entry to its state machine.
    Applied {
        /// The entry.
        index: LogIndex,
        /// The request in it.
        request: Arc<Request>,
        /// The result.
        applied: Applied,
    },
}

/// Why a node starts an election.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum CampaignReason {
    /// It has not heard from a leader for an election timeout.
    Timeout,
    /// Its last election had no winner.
    Retry,
    /// It has won the pre-vote.
    PreVoteWon,
    /// This leader hands over to it.
    LeadershipTransfer(NodeId),
    /// An operator wants it.
    Operator,
}

/// Why a node refuses its vote.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum VoteRefusal {
    /// The candidate is in this earlier term.
    OldTerm(Term),
    /// The node has already voted for another candidate in this term.
    VotedFor(NodeId),
    /// The candidate's log is less up to date. Both fields are the term and index of a last entry.
    LogBehind {
        /// The candidate's.
        theirs: (Term, LogIndex),
        /// The voter's.
        ours: (Term, LogIndex),
    },
    /// The node has recently heard from a leader, or has just started and may have heard from one before.
    LeaderHeard,
    /// The node is the leader itself.
    IsLeader,
    /// The logs are equal, and the node has a higher priority than the candidate.
    LowerPriority {
        /// The voter's priority.
        own: u64,
        /// The candidate's priority.
        other: u64,
    },
}
