//! The rules that a program is checked against. Saved runs contain their names, so those must never change.

use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Rule {
    OneVotePerTerm,
    UpToDateVote,
    CurrentTerm,
    MajorityToLead,
    PreviousEntry,
    KeepEntries,
    PossibleLog,
    MajorityToCommit,
    CommitOwnTerm,
    SameCommands,
    Linearizable,
    Progress,
    KeepRunning,
}

/// What a report says about a rule.
pub(crate) struct RuleDescription {
    pub(crate) name: &'static str,
    pub(crate) sentence: &'static str,
    /// The section of the Raft paper.
    pub(crate) section: &'static str,
    /// The course lesson that explains it, as in `learn/NAME.html`.
    pub(crate) lesson: &'static str,
}

impl Rule {
    pub(crate) const ALL: [Rule; 13] = [
        Rule::OneVotePerTerm,
        Rule::UpToDateVote,
        Rule::CurrentTerm,
        Rule::MajorityToLead,
        Rule::PreviousEntry,
        Rule::KeepEntries,
        Rule::PossibleLog,
        Rule::MajorityToCommit,
        Rule::CommitOwnTerm,
        Rule::SameCommands,
        Rule::Linearizable,
        Rule::Progress,
        Rule::KeepRunning,
    ];

    /// Whether checking it relies on the checker having understood how the program numbers its entries.
    pub(crate) fn depends_on_numbering(self) -> bool {
        use Rule::*;
        matches!(self, UpToDateVote | PreviousEntry | KeepEntries | PossibleLog | MajorityToCommit | CommitOwnTerm)
    }

    /// Whether its findings rest on what the messages between nodes mean.
    pub(crate) fn is_shown_by_messages(self) -> bool {
        self.depends_on_numbering() || matches!(self, Rule::OneVotePerTerm | Rule::CurrentTerm | Rule::MajorityToLead)
    }

    pub(crate) fn name(self) -> &'static str {
        self.description().name
    }

    pub(crate) fn description(self) -> RuleDescription {
        match self {
            Rule::OneVotePerTerm => RuleDescription {
                name: "one-vote-per-term",
                sentence: "A node votes for at most one candidate in a term, and a candidate has voted for itself.",
                section: "§5.2",
                lesson: "election",
            },
            Rule::UpToDateVote => RuleDescription {
                name: "up-to-date-vote",
                sentence: "A node votes only for a candidate whose log is at least as up to date as its own.",
                section: "§5.4.1",
                lesson: "who-may-win",
            },
            Rule::CurrentTerm => RuleDescription {
                name: "current-term",
                sentence: "A node's term never falls, and the node refuses every request of an earlier term.",
                section: "§5.1",
                lesson: "partition",
            },
            Rule::MajorityToLead => RuleDescription {
                name: "majority-to-lead",
                sentence: "A node leads a term only after a majority of all nodes has voted for it in this term.",
                section: "§5.2",
                lesson: "election",
            },
            Rule::PreviousEntry => RuleDescription {
                name: "previous-entry",
                sentence: "A follower accepts an AppendEntries only if it has an entry at prevLogIndex whose term is \
                           prevLogTerm.",
                section: "§5.3",
                lesson: "log-repair",
            },
            Rule::KeepEntries => RuleDescription {
                name: "keep-entries",
                sentence: "A node keeps the entries that it has acknowledged, unless they conflict with those of a \
                           later leader.",
                section: "§5.3",
                lesson: "log-repair",
            },
            Rule::PossibleLog => RuleDescription {
                name: "possible-log",
                sentence: "A node's log has only entries that it made as leader or accepted from a leader, and none \
                           that conflict with entries which it accepted later.",
                section: "§5.3",
                lesson: "log-repair",
            },
            Rule::MajorityToCommit => RuleDescription {
                name: "majority-to-commit",
                sentence: "A leader commits an entry, and answers its client, only once it knows that a majority \
                           stores the entry.",
                section: "§5.3",
                lesson: "commit",
            },
            Rule::CommitOwnTerm => RuleDescription {
                name: "commit-own-term",
                sentence: "A leader commits by counting copies only an entry of its own term.",
                section: "§5.4.2",
                lesson: "figure-8",
            },
            Rule::SameCommands => RuleDescription {
                name: "same-commands",
                sentence: "All nodes apply the same command at each index, in order and without gaps.",
                section: "State Machine Safety in Figure 3",
                lesson: "commit",
            },
            Rule::Linearizable => RuleDescription {
                name: "linearizable",
                sentence: "Clients get answers that a single server could have given, one request at a time.",
                section: "§8",
                lesson: "partition",
            },
            Rule::Progress => RuleDescription {
                name: "progress",
                sentence: "While a majority of the nodes can reach each other, they elect a leader and answer clients.",
                section: "§2",
                lesson: "election",
            },
            Rule::KeepRunning => RuleDescription {
                name: "keep-running",
                sentence: "A node keeps running when messages are lost, late or repeated.",
                section: "§2",
                lesson: "majority",
            },
        }
    }
}
