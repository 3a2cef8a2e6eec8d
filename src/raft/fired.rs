//! Says which rules of Figure 2 a node applies to an input, and to which values. The page lights them.
//!
//! A report has only numbers; `www/rules/report.js` names them, in the same order. It states what the node did, which
//! differs from Figure 2 under some options and injected bugs. Unlike a note, it is no event of the run.
//!
//! Only an `ObservedRun` keeps reports, and only those of its last step, so they change neither hashes nor events.

use crate::types::{LogIndex, NodeId, NodeSet, Term};

/// A rule or one of its checks, with the values that are reported.
#[derive(Clone, Copy)]
pub(crate) enum Rule {
    /// Starts the report of an input: the node, the sending node, whether a bug is injected.
    Input,

    // All servers.
    /// `commitIndex`, `lastApplied`.
    Apply,
    /// The term of the message, `currentTerm`, whether the node becomes a follower.
    NewerTerm,

    // RequestVote.
    /// `term`, `currentTerm`, whether the check passes.
    VoteTerm,
    /// `votedFor`, `lastLogIndex`, `lastLogTerm`, the same of the node's own log, whether it grants the vote.
    Vote,

    // AppendEntries.
    /// `term`, `currentTerm`, whether the check passes.
    AppendTerm,
    /// `prevLogIndex`, `prevLogTerm`, the term of the node's entry there, its last index, the last index that it has
    /// compacted, whether the check passes.
    PreviousEntry,
    /// The first index that is removed, the term of that entry, the term of the new one, the last index.
    Conflict,
    /// `prevLogIndex`, the number of entries, how many of them are new.
    Append,
    /// `leaderCommit`, the index of the last new entry, `commitIndex` before and after.
    FollowCommit,

    // Followers.
    /// Whether the answer is positive.
    Respond,
    /// `currentTerm`.
    FollowerTimeout,

    // Candidates.
    /// The new term, the nodes that are asked.
    StartElection,
    /// The votes, the voters, the old voters of a joint configuration, whether the node has won.
    CountVotes,
    /// The leader's term.
    LeaderFound,
    /// `currentTerm`.
    CandidateTimeout,

    // Leaders.
    /// The receivers, whether the node has just been elected.
    Heartbeat,
    /// The first and the last new index, `currentTerm`.
    Command,
    /// The applied index, the client.
    AnswerClient,
    /// The follower, the last index of the log, `nextIndex`, the last index that is sent.
    SendEntries,
    /// The acknowledged index, `matchIndex` before and after, `nextIndex` before and after.
    Accepted,
    /// The rejected `prevLogIndex`, `nextIndex` before and after, whether the leader tries again.
    Rejected,
    /// N, `commitIndex`, the term of entry N, `currentTerm`, the nodes that have entry N, the voters, the old voters,
    /// whether N is committed.
    Commit,

    // What Figure 2 does not have. These have no values.
    Noop,
    PreVote,
    VoteWithheld,
    AskAgain,
    ElectionLost,
    Resend,
    Snapshot,
    Read,
    Redirect,
    CheckQuorum,
    Transfer,
    Members,
    Operator,
    Invalid,
}

/// A value as a number. A missing one is 0, and a set has the bit of each node's number.
pub(super) trait Number {
    fn number(self) -> u64;
}

macro_rules! numbers {
    ($($type:ty: |$value:ident| $number:expr,)*) => {$(
        impl Number for $type {
            fn number(self) -> u64 {
                let $value = self;
                $number
            }
        }
    )*};
}

numbers! {
    bool: |yes| yes.into(),
    u8: |number| number.into(),
    usize: |count| count as u64,
    Term: |term| term.0,
    LogIndex: |index| index.0,
    NodeId: |id| id.0.into(),
    NodeSet: |nodes| nodes.iter().fold(0, |bits, id| bits | 1 << id.0),
}

impl<T: Number> Number for Option<T> {
    fn number(self) -> u64 {
        self.map_or(0, T::number)
    }
}

/// Reports a [`Rule`]. The values are computed only if somebody watches.
macro_rules! fired {
    ($out:ident, $rule:ident $(, $value:expr)*) => {
        if $out.keeps_rules() {
            $out.rule($crate::raft::fired::Rule::$rule as u8, &[$($crate::raft::fired::Number::number($value)),*]);
        }
    };
}
pub(super) use fired;
