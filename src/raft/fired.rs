//! Says which rules of Figure 2 a node applies to an input, and to which values. The page lights them.
//!
//! A report has only numbers; a test below writes their names to `www/views/why/records.js`. It states what the node
//! did, which differs from Figure 2 under some options and injected bugs. Unlike a note, it is no event of the run.
//!
//! Only an `ObservedRun` keeps reports, and only those of its last step, so they change neither hashes nor events.

use crate::types::{LogIndex, NodeId, NodeSet, Term};

/// Declares [`Rule`], and for each one the names by which the page reads its values.
macro_rules! rules {
    ($($(#[$doc:meta])* $rule:ident $(($($value:ident),*))?,)*) => {
        /// A rule or one of its checks, with the values that are reported.
        #[derive(Clone, Copy)]
        pub(crate) enum Rule {
            $($(#[$doc])* $rule,)*
        }

        /// The name of each rule and the names of its values, by the number of the rule.
        pub(super) const NAMES: &[(&str, &[&str])] = &[$((stringify!($rule), &[$($(stringify!($value)),*)?])),*];
    };
}

rules! {
    /// Starts the report of an input: the node, the sending node, whether a bug is injected.
    Input(node, from, hasBug),

    // All servers.
    /// `commitIndex`, `lastApplied`.
    Apply(commit, applied),
    /// The term of the message, `currentTerm`, whether the node becomes a follower.
    NewerTerm(term, own, follows),

    // RequestVote.
    /// `term`, `currentTerm`, whether the check passes.
    VoteTerm(term, own, passes),
    /// `votedFor`, `lastLogIndex`, `lastLogTerm`, the same of the node's own log, whether it grants the vote.
    Vote(votedFor, index, term, ownIndex, ownTerm, grants),

    // AppendEntries.
    /// `term`, `currentTerm`, whether the check passes.
    AppendTerm(term, own, passes),
    /// `prevLogIndex`, `prevLogTerm`, the term of the node's entry there, its last index, the last index that it has
    /// compacted, whether the check passes.
    PreviousEntry(index, term, ownTerm, last, compacted, passes),
    /// The first index that is removed, the term of that entry, the term of the new one, the last index.
    Conflict(index, ownTerm, term, last),
    /// `prevLogIndex`, the number of entries, how many of them are new.
    Append(after, count, added),
    /// `leaderCommit`, the index of the last new entry, `commitIndex` before and after.
    FollowCommit(leaderCommit, end, before, after),

    // Followers.
    /// Whether the answer is positive.
    Respond(isPositive),
    /// `currentTerm`.
    FollowerTimeout(term),

    // Candidates.
    /// The new term, the nodes that are asked.
    StartElection(term, asked),
    /// The votes, the voters, the old voters of a joint configuration, whether the node has won.
    CountVotes(votes, voters, oldVoters, wins),
    /// The leader's term.
    LeaderFound(term),
    /// `currentTerm`.
    CandidateTimeout(term),

    // Leaders.
    /// The receivers, whether the node has just been elected.
    Heartbeat(to, isFirst),
    /// The first and the last new index, `currentTerm`.
    Command(first, last, term),
    /// The applied index, the client.
    AnswerClient(index, client),
    /// The follower, the last index of the log, `nextIndex`, the last index that is sent.
    SendEntries(to, last, next, end),
    /// The acknowledged index, `matchIndex` before and after, `nextIndex` before and after.
    Accepted(index, oldMatch, match, oldNext, next),
    /// The rejected `prevLogIndex`, `nextIndex` before and after, whether the leader tries again.
    Rejected(index, oldNext, next, retries),
    /// N, `commitIndex`, the term of entry N, `currentTerm`, the nodes that have entry N, the voters, the old voters,
    /// whether N is committed.
    Commit(n, commit, term, own, stored, voters, oldVoters, commits),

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

/// Reports a [`Rule`]. The values are computed only if somebody watches, and it takes as many as the rule names.
macro_rules! fired {
    ($out:ident, $rule:ident $(, $value:expr)*) => {
        if $out.keeps_rules() {
            const RULE: u8 = $crate::raft::fired::Rule::$rule as u8;
            let values: [u64; $crate::raft::fired::NAMES[RULE as usize].1.len()] =
                [$($crate::raft::fired::Number::number($value)),*];
            $out.rule(RULE, &values);
        }
    };
}
pub(super) use fired;

#[cfg(all(test, not(target_arch = "wasm32")))]
mod typescript_tests {
    use std::fs;

    const FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/www/views/why/records.js");
    const HEADER: &str = "\
// The name of each rule and the names of its values, by the number of the rule. Those without values are not in
// Figure 2. Do not edit them: this file is made from `Rule` in src/raft/fired.rs by
// ACCEPT_TYPES=1 cargo test --lib typescript

// prettier-ignore
export const RECORDS = [
";

    #[test]
    fn the_page_has_the_names_of_the_rules() {
        let mut text = HEADER.to_string();
        for (rule, values) in super::NAMES {
            let name = rule[..1].to_lowercase() + &rule[1..];
            let names = [&[name.as_str()], *values].concat();
            text += &format!("  ['{}'],\n", names.join("', '"));
        }
        text += "];\n";
        if std::env::var_os("ACCEPT_TYPES").is_some() {
            fs::write(FILE, &text).expect("the file can be written");
        }
        let committed = fs::read_to_string(FILE).expect("the file can be read");
        assert_eq!(committed, text, "run ACCEPT_TYPES=1 cargo test --lib typescript");
    }
}
