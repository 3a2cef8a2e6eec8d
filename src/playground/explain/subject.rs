//! What an answer is about. Its first sentence states this, and its rule, its causes and its repair all refer to it.

use serde::Serialize;

use super::request_log::{LoggedRequest, Stamp};
use super::step_record::StepIndex;
use crate::protocol::view::Slot;
use crate::rng::StableHasher;
use crate::types::{ClientId, NodeId, Time};

/// The situation in the first sentence of an answer.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "AnswerSubject"))]
#[non_exhaustive]
pub struct Subject {
    /// A name that stays the same in later versions, such as `takeover`. `docs/why/method.md` lists them.
    pub kind: &'static str,
    /// When it began. If that was before the examined steps, it is the time of the first of them.
    pub since: Time,
    /// How many steps the run had had by then. A fault with a higher number can only have kept it going.
    pub steps: u64,
}

/// A request of a client, by its number.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct RequestName {
    pub client: ClientId,
    pub seq: u64,
}

impl RequestName {
    pub(super) fn origin(self) -> (ClientId, u64) {
        (self.client, self.seq)
    }
}

impl LoggedRequest {
    pub(super) fn name(&self) -> RequestName {
        RequestName { client: self.client, seq: self.seq }
    }
}

/// An entry of a Raft log.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct EntryName {
    pub slot: u64,
    pub epoch: u64,
    /// A hash of its command. Index and term identify an entry within one run, but not in a replay.
    command: u64,
}

impl EntryName {
    pub(super) fn of(entry: &Slot) -> EntryName {
        EntryName { slot: entry.index, epoch: entry.epoch.number, command: StableHasher::of(&entry.text) }
    }
}

/// A subject, with all that experiments need to test it. An index refers to a step of the record.
#[derive(Clone, Copy)]
pub(crate) enum Situation {
    /// There is no fault to look for. The text is the kind of the subject.
    Ordinary(&'static str),
    /// No node leads, or the leader is paused.
    NoLeader,
    /// No candidate can win this term.
    SplitVote {
        term: u64,
    },
    /// A node has replaced a leader, for the first and the last time in these steps.
    Takeover {
        first: StepIndex,
        last: StepIndex,
        keeps_happening: bool,
    },
    /// A leader has not heard that another one has replaced it.
    TwoLeaders,
    /// A leader commits nothing.
    Stalled {
        leader: NodeId,
    },
    /// A node tries to lead although another one does.
    Campaigning {
        node: NodeId,
    },
    /// A node has not learned of the commits up to `slot`. It missed the first of them in the step `missed`.
    Behind {
        node: NodeId,
        slot: u64,
        missed: Option<StepIndex>,
    },
    /// A node had missed a commit in the step `missed`, and has got that entry since.
    CaughtUp {
        node: NodeId,
        missed: Option<StepIndex>,
    },
    /// An entry takes unusually long to be committed.
    Uncommitted(EntryName),
    /// Another entry has taken the place of this one.
    Overwritten(EntryName),
    Waiting(RequestName),
    Late(RequestName),
    /// A request got no result, or an error because it ran twice.
    Failed(RequestName),
    StaleRead {
        read: RequestName,
        write: RequestName,
    },
    /// A get that is sent now would miss this acknowledged write.
    LostWrite(RequestName),
    /// The run's first violation.
    Violation,
}

impl Situation {
    /// The public form of a situation that `began` at this moment.
    pub(super) fn subject(self, began: Stamp) -> Subject {
        let kind = match self {
            Situation::Ordinary(kind) => kind,
            Situation::NoLeader => "no-leader",
            Situation::SplitVote { .. } => "split-vote",
            Situation::Takeover { .. } => "takeover",
            Situation::TwoLeaders => "two-leaders",
            Situation::Stalled { .. } => "cannot-commit",
            Situation::Campaigning { .. } => "campaigning",
            Situation::Behind { .. } => "behind",
            Situation::CaughtUp { .. } => "caught-up",
            Situation::Uncommitted(_) => "uncommitted",
            Situation::Overwritten(_) => "overwritten",
            Situation::Waiting(_) => "waiting",
            Situation::Late(_) => "late-answer",
            Situation::Failed(_) => "failed-request",
            Situation::StaleRead { .. } => "stale-read",
            Situation::LostWrite(_) => "lost-write",
            Situation::Violation => "violation",
        };
        Subject { kind, since: began.at, steps: began.steps }
    }
}
