//! What a diagnosis can find out, as data. `wording/sentences.rs` has the sentence for each variant, in the same order.
//!
//! Unless a finding has a time, it is about the moment of the question, and its wording can read the present cluster.

use super::claim::Claim;
use super::futures::{EntryFate, PossibleFuture};
use super::log_end::LogEnd;
use super::record::ElectionEvent;
use super::step_record::{Rule, StepIndex, StepRecord};
use super::subject::RequestName;
use crate::kv::{Command, Outcome};
use crate::playground::timeline::{EventData, LoggedEvent};
use crate::protocol::view::{EventText, Quorum, Slot};
use crate::protocol::{Point, Statement, Values};
use crate::rng::Ratio;
use crate::types::{ClientId, MessageId, NodeId, NodeSet, Process, Span, Time};

#[derive(Clone, PartialEq)]
pub(crate) enum Finding {
    // What the protocol, the event list and an experiment have said in their own words.
    Stated(Point, Statement),
    Quoted(Box<Quote>),
    RuleOfEvent(Rule),
    Tested(Box<Claim>),
    Unexamined { before: Time },

    // Machines and links.
    Down(NodeSet),
    Paused(NodeSet),
    Writing(NodeSet),
    SlowDisk(NodeId),
    ClocksDrift(NodeSet),
    SlowLink { from: NodeId, to: NodeId },
    LinkCut { from: Process, to: Process },
    LinkLossy { from: Process, to: Process, loss: Ratio },
    LinksLossy { node: NodeId, nodes: NodeSet, loss: Ratio },
    NetworkLossy(Ratio),
    CutOff { node: NodeId, nodes: NodeSet },
    CannotHear { node: NodeId, nodes: NodeSet },
    CannotSend { node: NodeId, nodes: NodeSet },

    // Messages. `message` is the type of a message, such as `AppendEntries`.
    MessageSent { id: MessageId, message: &'static str, at: Time },
    MessageDuplicated { id: MessageId, at: Time },
    MessageContent { id: MessageId, content: String },
    InFlight { id: MessageId, message: &'static str, due: Time },
    MessageHeld { id: MessageId, message: &'static str },
    MessageArrived { id: MessageId, at: Time },
    MessageLost { id: MessageId, message: &'static str, at: Time },
    MessageSlow { id: MessageId, message: &'static str, took: Span },
    LateCopy { node: NodeId, from: Process, last: u64, at: Time },

    // Guarantees and their assumptions.
    NoViolation,
    NotChecked(&'static str),
    Violation,
    Guarantee,
    AnswerBrokeGuarantee(RequestName),
    VoteForgotten { node: NodeId, at: Time },
    DataLost { node: NodeId, at: Time, wiped: bool },
    ClusterForced { node: NodeId, at: Time },
    UnsafeOption { option: String, value: String },
    ImpossibleStart,
    NoGuarantee,

    // Leaders.
    Leads(NodeId),
    LeadsSince { node: NodeId, before: NodeId, at: Time },
    NoLeader { since: Option<Time> },
    LeaderPaused(NodeId),
    OtherLeader { stale: NodeId, leader: NodeId },
    LaterEpoch { node: NodeId, leader: NodeId },
    Takeovers { count: u64, since: Time, node: NodeId, before: NodeId, at: Time },
    EarlierTakeover { node: NodeId, before: NodeId, at: Time },
    // `steps` is the step in which one of the nodes starts an election, or else that in which the leader stops leading.
    LeaderUnheard { leader: NodeId, nodes: NodeSet, silence: Silence, steps: u64 },
    HeartbeatsHeard { leader: NodeId, nodes: NodeSet },
    SteppedDown { leader: NodeId, from: NodeId, term: u64, at: Time, reconnected: bool },
    TransferFailed { leader: NodeId, target: NodeId, failure: TransferFailure, at: Time },
    LeaderWithoutMajority { minority: Minority, command: Option<String> },
    CommitStalled { node: NodeId, slot: u64, writing: NodeSet },
    CommitsForgotten(NodeId),
    NoOwnEntry { node: NodeId, term: u64 },

    // Majorities.
    ReachesMinority(Minority),
    ReachesMajority { node: NodeId, reached: NodeSet, voters: NodeSet },
    MajorityRegained { node: NodeId, absent: NodeSet, step: StepIndex },
    MembersInForce { leader: NodeId, slot: u64, quorum: Quorum },

    // Elections that have taken place.
    NoElections { since: Option<Time> },
    ElectionsCounted { since: Time, until: Time, started: u64, won: u64 },
    NextTimeout { node: NodeId, due: Time },
    TimerRunning { node: NodeId, due: Time },
    TimedOut { node: NodeId, at: Time, forced: bool, first: bool },
    Challenger { node: NodeId, leader: NodeId, count: u64, since: Time },
    PreVotesOnly { node: NodeId, count: u64, since: Time },
    Tally { node: NodeId, voters: NodeSet, granted: NodeSet, refused: NodeSet },
    VotesSplit { nodes: NodeSet, term: u64 },
    HasVotes { node: NodeId, term: u64, votes: NodeSet },
    TermsLost(LostTerms),
    TurnMissed { node: NodeId, epoch: u64, absence: Absence },
    TieBroken { node: NodeId, term: u64, at: Time },
    WonVotes { win: ElectionEvent, of: u64, event: Box<Quote> },
    // `later`: a voter that had the entry accepted the winner's log, because that ended in a later term.
    WonRegardingEntry { win: ElectionEvent, slot: u64, has: bool, later: bool },

    // Elections in a copy of the cluster, in which no message is lost at random and no other timer runs out. In the
    // run, the former happens if it is `lossy`, and the latter is certain if it is `slow`.
    EntriesUnderWay,
    WouldWin { node: NodeId, lossy: bool, slow: bool },
    WouldLose(NodeId),
    StartsNoElection(NodeId),
    WouldSupport { node: NodeId, votes: NodeSet },
    // The node would win `term`, after skipping one that is `used`.
    TermSkipped { node: NodeId, used: u64, term: u64 },
    WouldBeBeaten { node: NodeId, rival: NodeId },
    WouldRefuse(Box<TriedRefusal>),
    VotesTooLate(NodeId),

    // Followers. Of the committed entries, a node has those up to `stored`, and knows of those up to `known`.
    Role(NodeId),
    Follows { node: NodeId, leader: NodeId },
    NotMember { node: NodeId, leader: NodeId },
    NoRefusal(NodeId),
    Behind { node: NodeId, known: u64, stored: u64 },
    // `follows_commit`: the finding before it is about that very commit.
    MissedCommit { node: NodeId, leader: NodeId, slot: u64, absence: Absence, at: Time, follows_commit: bool },
    CommitWithheld { leader: NodeId, node: NodeId, matched: u64 },
    CaughtUp { node: NodeId, leader: NodeId, first: u64, last: u64, at: Time },
    SnapshotsOnly { node: NodeId, count: u64, since: Time },
    SnapshotInTransit { leader: NodeId, node: NodeId, received: u64, total: u64 },
    LacksEntry { node: NodeId, slot: u64 },
    CommitIndex { node: NodeId, slot: u64, knows: bool },
    PeerProgress { leader: NodeId, node: NodeId, next: u64, matched: u64 },

    // Entries that are committed.
    Committed(u64),
    CommittedBy { commit: Commit, slot: u64, inherited: bool, event: Box<Quote> },
    CommittedAgain { leader: NodeId, last: u64 },
    CommitUnknown(u64),
    SentAfterWrite { leader: NodeId, slot: u64, waited: Span, at: Time },
    DecidingReply { leader: NodeId, node: NodeId, slot: u64, stored: Time, at: Time },
    Replaced { node: NodeId, entry: Slot, first: String },
    Lost(u64),

    // Entries that are not.
    NoEntry(u64),
    // `safe` is the verdict that a headline adds, if there is one.
    NotCommitted { node: NodeId, entry: Slot, safe: Option<bool> },
    OtherEntry { node: NodeId, nodes: NodeSet, slot: u64, command: String, term: Option<u64> },
    HeldByMinority { slot: u64, holders: NodeSet, quorum: Quorum, at: Option<Time> },
    HeldByMajority { slot: u64, holders: NodeSet, term: u64 },
    CopiesLost { leader: NodeId, slot: u64, nodes: NodeSet, dropped: bool },
    Possible { fate: EntryFate, holder: NodeId, slot: u64, future: Box<PossibleFuture> },
    // The logs that are compared when `node` wins `epoch` in such a future.
    WinnersLog { node: NodeId, epoch: String, end: LogEnd, voters: Vec<(NodeId, LogEnd)> },
    // `nodes` are the `winners` with the entry. These follow from the logs, unless each election `is_tried` in a copy.
    ElectableHolders { holder: NodeId, slot: u64, nodes: NodeSet, winners: NodeSet, is_tried: bool },
    NoOverwriteFound { node: NodeId, slot: u64 },
    Superseded { node: NodeId, entry: Slot },
    DiffersFromCommitted { node: NodeId, entry: Slot },
    NeverCommitted { node: NodeId, slot: u64 },
    KeptWhileDown { node: NodeId, slot: u64 },
    Discarded { node: NodeId, entry: Slot, leader: NodeId, at: Time },
    CommittedInstead(u64),
    FailedEntry { node: NodeId, entry: Slot },
    RetryCommitted { client: ClientId, command: Command, slot: u64 },

    // Requests that wait.
    NoRequest(ClientId),
    Waiting { request: RequestName, command: String, since: Time, attempts: u64 },
    NextAttempt { client: ClientId, due: Time },
    TurnedAway(ClientId),
    Throttled { client: ClientId, node: NodeId },
    InLog { request: RequestName, node: NodeId, slot: u64 },
    Appended { node: NodeId, count: u64, first: u64, waiting: bool },
    AttemptFailed { client: ClientId, node: NodeId, failure: AttemptFailure, at: Time },
    Abandoned { client: ClientId, node: NodeId, at: Time },
    Unanswered { client: ClientId, node: NodeId, at: Time, logged: bool },
    RefusalIgnored { client: ClientId, id: MessageId, asked: NodeId },
    AnswerIgnored { client: ClientId, id: MessageId },

    // Requests that are answered.
    Answered(RequestName),
    AnsweredLate { request: RequestName, command: Command, took: Span, retries: u64, attempts: u64 },
    Waited(Wait),
    Applied { request: RequestName, node: NodeId, slot: u64, at: Time },
    AppliedTwice { request: RequestName, command: Command, outcome: Outcome, slot: u64, again: u64 },
    RetrySkipped { client: ClientId, command: Command, first: u64, slot: u64, resent: bool },
    OutcomeUnknown(RequestName),
    OutcomeForgotten { request: RequestName, slot: u64, outcome: Outcome },
    LastChange { key: String, before: u64, slot: u64, command: Command, own: bool, rule: StoreRule },
    NoChange { key: String, before: u64, rule: StoreRule },
    ReadFromStore { request: RequestName, node: NodeId, slot: u64, at: Time },
    ReadByLease { node: Process, at: Time },
    CopyOutdated { node: NodeId, applied: u64, slot: u64, replaced: bool },
    // A `get` has missed a write that was acknowledged `at` this time. The question is about the former, or the latter.
    StaleRead { read: RequestName, get: Command, writer: ClientId, write: Command, at: Time },
    WriteMissed { request: RequestName, write: Command, at: Time, reader: ClientId, get: Command, read_at: Time },
}

impl Finding {
    pub(super) fn quote(step: &StepRecord, event: &LoggedEvent) -> Finding {
        Finding::Quoted(Quote::of(step, event))
    }

    pub(super) fn paused(node: NodeId) -> Finding {
        Finding::Paused(NodeSet::only(node))
    }
}

/// An event as the event list shows it.
#[derive(Clone, PartialEq)]
pub(crate) struct Quote {
    pub at: Time,
    pub steps: u64,
    /// The subject of the sentence, if it has one.
    pub who: Option<Process>,
    /// For decisions. `kind` and `values` say the same, and are passed on to the claim.
    pub data: EventData,
    pub kind: &'static str,
    pub values: Values,
    pub text: EventText,
}

impl Quote {
    pub(super) fn of(step: &StepRecord, event: &LoggedEvent) -> Box<Quote> {
        Box::new(Quote {
            at: step.at,
            steps: step.number,
            who: event.line.who,
            data: event.data.clone(),
            kind: event.kind,
            values: event.values.clone(),
            text: event.line.event.clone(),
        })
    }

    pub(super) fn is_violation(&self) -> bool {
        matches!(self.data, EventData::Violation { .. })
    }
}

/// A node that cannot exchange messages with enough voters of one of its quorums.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct Minority {
    pub node: NodeId,
    /// The voters of that quorum that it reaches, including itself if it is one.
    pub reached: NodeSet,
    pub quorum: Quorum,
    /// Whether the node has a second quorum, because the members are changing.
    pub is_joint: bool,
    /// Whether messages get through to or from a further voter, but only in one direction.
    pub has_one_way_link: bool,
    /// When this was so; `None` for the present.
    pub at: Option<Time>,
}

/// Why nodes heard nothing from their leader.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Silence {
    Crashed,
    /// The leader stepped down because it heard from no majority.
    LostQuorum,
    /// The leader stepped down because it had removed itself.
    Retired,
    Paused,
    /// The leader was waiting for its disk.
    Writing,
    /// The links to these nodes were cut.
    CutOff(NodeSet),
    /// The node was no member any more.
    Removed,
    /// The node was in a later epoch, and refused the leader's messages.
    Refused,
    /// So many messages were lost in a row.
    Lost(u64),
    /// A message had been on its way for unusually long.
    Delayed,
    /// Nothing was lost, but nothing had arrived since the leader's election.
    NotYet,
    /// The same since its last message, which was this long ago.
    Gap(Span),
}

/// Why a node did not hear its leader at some moment.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Absence {
    Down,
    Paused,
    CutOff,
}

/// What was wrong with the target of a leadership transfer.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum TransferFailure {
    TimeoutNowLost,
    Absent(Absence),
    Behind,
    Late,
}

/// Consecutive terms that had no winner for the same reason.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct LostTerms {
    pub first: u64,
    pub last: u64,
    pub failure: TermFailure,
    /// For [`TermFailure::OldLog`], only those that were refused.
    pub candidates: NodeSet,
    /// For [`TermFailure::OldLog`], the voters that refused each of the candidates in each of the terms.
    pub newer_logs: NodeSet,
    /// Whether none of the candidates reached a majority, whatever else was wrong.
    pub lacked_majority_throughout: bool,
    /// The start of the last election in them.
    pub step: StepIndex,
}

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum TermFailure {
    NoMajority,
    OldLog,
    Split,
    /// None of these, so requests or votes were lost or late.
    Unanswered,
}

/// A refusal to support a candidate, in a copy of the cluster.
#[derive(Clone, PartialEq)]
pub(crate) struct TriedRefusal {
    pub candidate: NodeId,
    pub voter: NodeId,
    /// The event in the copy, as a sentence and as data.
    pub refusal: Statement,
    pub data: EventData,
    pub later: Option<LaterReason>,
}

/// A reason for a refused vote that arises only in the copy, and does not hold in the run itself.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum LaterReason {
    VotedFor(NodeId),
    LaterTerm,
    NewerLog,
    HeardLeader,
    BecameLeader,
}

/// A leader commits the entries up to `last`.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct Commit {
    pub step: StepIndex,
    pub leader: NodeId,
    pub last: u64,
    /// Whether the entry `last` is from the leader's own term, as it must be unless that rule is off.
    pub is_own_term: bool,
    /// The nodes whose replicas it has counted.
    pub replicas: NodeSet,
}

/// How a node failed a client's attempt.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum AttemptFailure {
    TimedOut,
    Throttled,
    KnewNoLeader,
}

/// A request waited for `length` in all, between two times.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct Wait {
    pub awaited: WaitedFor,
    pub length: Span,
    pub since: Time,
    pub until: Time,
}

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum WaitedFor {
    Commit(u64),
    TransferBy(Process),
    Leader,
    /// The restart of a leader whose place no other node can take.
    Restart(NodeId),
}

/// The rule of the key-value store that explains an outcome.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum StoreRule {
    NoOverwrite,
    NoValue,
    LastValue,
}
