//! The clauses and rules for the reasons in [`Note`](crate::raft::Note)s: why a node campaigns, refuses its vote or
//! skips an entry.

use crate::kv::{Command, error_kind, outcome_text, schedule_text};
use crate::protocol::view::Weight;
use crate::protocol::{Sentence, reason, sentence};
use crate::raft::{Applied, CampaignReason, VoteRefusal};
use crate::types::{LogIndex, NodeId};

impl CampaignReason {
    /// The section and the clause.
    pub(super) fn describe(self) -> (&'static str, Sentence) {
        match self {
            CampaignReason::Timeout => ("Raft §5.2", reason!("timeout"(), "its election timer has run out")),
            CampaignReason::Retry => ("Raft §5.2", reason!("retry"(), "it has heard of no winner in time")),
            CampaignReason::Operator => ("Raft §5.2", reason!("operator"(), "an operator asks it to")),
            CampaignReason::PreVoteWon => {
                ("dissertation §9.6", reason!("pre-vote-won"(), "a majority would vote for it"))
            }
            CampaignReason::LeadershipTransfer(leader) => {
                ("dissertation §3.10", reason!("transfer"(leader), "{leader} asks it to take over"))
            }
        }
    }

    /// The name and the sentence.
    pub(super) fn rule(self) -> (&'static str, &'static str) {
        match self {
            CampaignReason::Timeout => {
                ("timeout", "A node that hears from no leader until its election timer runs out starts an election.")
            }
            CampaignReason::Retry => {
                ("retry", "A candidate that has not won when its election timer runs out starts a new election.")
            }
            CampaignReason::PreVoteWon => (
                "pre-vote",
                "With pre-vote, a node starts an election only if a majority says that it would vote for it.",
            ),
            CampaignReason::LeadershipTransfer(_) => (
                "transfer",
                "A leader can hand over leadership: it asks a node to start an election at once, without waiting for its timer.",
            ),
            CampaignReason::Operator => (
                "operator",
                "An operator can tell a node to start an election without waiting for its timer. With pre-vote, it still asks first.",
            ),
        }
    }
}

impl VoteRefusal {
    /// The section and the clause.
    pub(super) fn describe(self, candidate: NodeId) -> (&'static str, Sentence) {
        match self {
            VoteRefusal::OldTerm(term) => {
                ("Raft §5.1", reason!("old-term"(term), "{} asked in term {term}, which has passed", candidate))
            }
            VoteRefusal::VotedFor(other) => {
                ("Raft §5.2", reason!("already-voted"(other), "it has already voted for {other} in this term"))
            }
            VoteRefusal::LogBehind { theirs: (term, last), ours: (own_term, own_last) } => {
                let why = if last == LogIndex::ZERO {
                    reason!("log-empty"(), "{}'s log is empty", candidate)
                } else if term == own_term {
                    reason!(
                        "log-shorter"(last, own_last),
                        "{}'s log is shorter ({last} of {own_last} entries)",
                        candidate
                    )
                } else {
                    reason!(
                        "log-older"(term, own_term),
                        "{}'s log ends in term {term}, its own in term {own_term}",
                        candidate
                    )
                };
                ("Raft §5.4.1", why)
            }
            VoteRefusal::LeaderHeard => {
                // The note does not say which. In a run that is observed, a remark does.
                let why = reason!("leader-heard"(), "it has recently heard from a leader, or has just started");
                ("dissertation §4.2.3", why)
            }
            VoteRefusal::IsLeader => ("dissertation §4.2.3", reason!("is-leader"(), "it is the leader itself")),
            VoteRefusal::LowerPriority { own, other } => {
                let why = reason!("lower-priority"(own, other), "its own priority is higher ({own} against {other})");
                ("raft-rs: priority", why)
            }
        }
    }

    /// The name and the sentence.
    pub(super) fn rule(self) -> (&'static str, &'static str) {
        match self {
            VoteRefusal::OldTerm(_) => {
                ("stale-request", "A node refuses requests from earlier terms and replies with its own term.")
            }
            VoteRefusal::VotedFor(_) => {
                ("one-vote", "A node votes for only one candidate in a term, so two nodes cannot win the same term.")
            }
            VoteRefusal::LogBehind { .. } => (
                "up-to-date",
                "A node votes only for a candidate whose log is at least as up to date as its own: its last entry has a later term, or the same term and no lower index. So each new leader has all committed entries.",
            ),
            VoteRefusal::LeaderHeard => (
                "leader-heard",
                "A node does not help to replace a leader that it has recently heard from, or may have heard from just \
                 before a restart.",
            ),
            VoteRefusal::IsLeader => {
                ("leader-withholds", "A leader that withholds its vote helps no other node to replace it.")
            }
            VoteRefusal::LowerPriority { .. } => {
                ("priority", "If two logs are equal, the node with the higher priority should lead.")
            }
        }
    }
}

impl Applied {
    /// What the node did with the entry at `index`, with its weight and section.
    pub(super) fn describe(&self, index: LogIndex, command: &Command) -> (Weight, &'static str, Sentence) {
        let why = match self {
            Applied::Executed(outcome) => {
                let result = schedule_text(command, outcome);
                let text = sentence!(
                    "entry-applied"(
                        index,
                        result,
                        command,
                        outcome = outcome_text(outcome),
                        error = error_kind(outcome)
                    ),
                    "applies entry {index}: {result}"
                );
                return (Weight::Story, "Raft §5.3", text);
            }
            Applied::Duplicate(outcome) => {
                let result = schedule_text(command, outcome);
                reason!(
                    "duplicate"(result, command, outcome = outcome_text(outcome), error = error_kind(outcome)),
                    "it has already applied this request, {result}"
                )
            }
            Applied::Superseded => reason!("superseded"(), "the client has sent a later request since"),
            Applied::Expired => reason!("session-expired"(), "the client's session has expired"),
        };
        (
            Weight::Story,
            "dissertation §6.3",
            sentence!("entry-skipped"(index), "skips entry {index}: {why}").because(why),
        )
    }
}
