//! What participants get while they play the nodes in teams.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

/// Decisions that several nodes have to make at the same time.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Round {
    pub id: u64,
    pub phase: RoundPhase,
    pub decisions: Vec<Decision>,
}

/// Whether the teams still decide.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub(crate) enum RoundPhase {
    Open,
    Resolved,
}

/// What everybody may know of one node's decision.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct Decision {
    pub node: String,
    pub kind: DecisionKind,
    pub is_skipped: bool,
    /// Once the round is resolved.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub outcome: Option<RoundOutcome>,
}

/// Whether to grant a vote, to accept entries, or to commit. The room server stores this.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub(crate) enum DecisionKind {
    Vote,
    Append,
    Commit,
}

/// The votes of a team, beside what Raft does.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct RoundOutcome {
    pub yes: usize,
    pub no: usize,
    /// Whether Raft says yes.
    pub raft: bool,
    /// The report of the rules that the step has fired.
    pub rules: Vec<u64>,
}

/// The connected members of a team, and how many of them have decided.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct TeamTally {
    pub size: usize,
    pub decided: usize,
}

/// For one member. It has nothing that changes when another member joins or decides.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct Team {
    /// The member's own.
    pub node: String,
    /// While the team decides, that of `decidesFor` just before the message arrives.
    pub card: Card,
    /// The round in which the team decides.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub round: Option<u64>,
    /// It differs from `node` only if that has nothing to decide, and the other one has no team.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub decides_for: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub question: Option<Question>,
    /// What this member has decided.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub yes: Option<bool>,
}

/// An entry of a log. The room server stores this.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct LogEntry {
    pub index: u64,
    pub term: u64,
    /// `put x 1`, `noop`, or `snapshot` for all entries up to `index`.
    pub text: String,
}

/// What one node knows. The room server stores this.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct Card {
    /// Also `crashed` and `paused`.
    pub role: String,
    /// Whether it is running and a member.
    #[serde(skip)]
    pub is_active: bool,
    pub current_term: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub voted_for: Option<String>,
    pub commit_index: u64,
    /// In order: the last entries, and those on which the decision depends.
    pub log: Vec<LogEntry>,
    /// Two groups while the members change.
    pub voters: Vec<Vec<String>>,
    /// Empty unless it leads. Its own value is the last entry on its disk.
    pub match_index: BTreeMap<String, u64>,
}

/// A RequestVote, an AppendEntries or its reply. A field that the message lacks is 0. The room server stores this.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct Question {
    pub kind: DecisionKind,
    pub from: String,
    pub term: u64,
    /// lastLogIndex, prevLogIndex, or the acknowledged index.
    pub index: u64,
    /// lastLogTerm or prevLogTerm.
    pub log_term: u64,
    /// The first ones of `count`.
    pub entries: Vec<LogEntry>,
    pub count: usize,
    pub leader_commit: u64,
}
