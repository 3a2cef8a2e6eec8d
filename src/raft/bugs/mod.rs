//! Bugs that can be injected into a Raft cluster, each in the line of code where a real implementation had it.
//!
//! The code asks [`Config::has_bug`] whether a bug is on. Without the cargo feature `bugs` the answer is always no, and
//! the compiler removes the buggy code. While any bug is on, nodes accept messages that a correct node never sends:
//! if they rejected them, the bug would have no effect.
//!
//! To add a bug, add a variant at the end of [`RaftBug`] and a description at the end of the list in `other.rs`.

mod acks_by_client;
mod counting;
#[cfg(feature = "bugs")]
mod elections;
#[cfg(feature = "bugs")]
mod logs;
#[cfg(feature = "bugs")]
mod other;

pub(super) use acks_by_client::AcksByClient;

use crate::protocol::view::Kind;
use crate::protocol::{Bug, ProtocolOption};
use crate::raft::Config;

/// The bugs, in the order of their descriptions in [`ALL`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum RaftBug {
    ForgetVote,
    IgnoreVotedFor,
    ClearVote,
    SkipUpToDate,
    LengthOnly,
    LastTermOnly,
    HalfQuorum,
    CountDuplicateVotes,
    CountVotesOfOldTerm,
    HigherTermStayLeader,
    TimerResetOnAnyRpc,
    PreVoteAnswersDropped,
    TermAndVoteApart,
    PriorityNeverDecays,
    CommitOldTerm,
    AcceptOldTermAppends,
    AlwaysTruncate,
    NeverTruncate,
    SkipPrevLogTerm,
    CommitWithoutMinimum,
    CommitFalls,
    MatchIsLeaderLast,
    AckOwnLast,
    AckBeforeFsync,
    SnapshotOverwritesNewer,
    LocalRead,
    ReadIndexBeforeOwnTermCommit,
    ReadIndexAcksKeyedByCaller,
    LeaseWithoutDriftBound,
    NoSessions,
    OneStepSwap,
    SingleServerBeforeOwnTerm,
    LearnersInQuorum,
    RemovedLeaderCountsItself,
}

/// The descriptions of all bugs.
#[cfg(feature = "bugs")]
pub(super) const ALL: &[Bug] = &{
    // Joins the three lists. A constant cannot call `concat`.
    let lists = [elections::ALL, logs::ALL, other::ALL];
    let mut all = [elections::ALL[0]; elections::ALL.len() + logs::ALL.len() + other::ALL.len()];
    let (mut list, mut index, mut filled) = (0, 0, 0);
    while filled < all.len() {
        if index == lists[list].len() {
            (list, index) = (list + 1, 0);
        }
        all[filled] = lists[list][index];
        (index, filled) = (index + 1, filled + 1);
    }
    all
};

#[cfg(not(feature = "bugs"))]
pub(super) const ALL: &[Bug] = &[];

/// The option `bug`, which turns bugs on by name.
pub(super) const BUG_OPTION: ProtocolOption<Config> = ProtocolOption {
    name: "bug",
    label: "injected bugs",
    sentence: "Adds typical bugs to the protocol, so that you can see what they break.",
    section: "",
    group: "injected bugs",
    kind: Kind::Text,
    safety: true,
    get: |config| config.bugs.names(ALL),
    set: |config, text| {
        config.bugs = config.bugs.replace(ALL, text)?;
        Ok(())
    },
};

impl Config {
    /// Whether this bug is on.
    pub(super) const fn has_bug(&self, bug: RaftBug) -> bool {
        self.bugs.has(bug as u8)
    }
}

#[cfg(all(test, feature = "bugs"))]
mod tests {
    use super::*;
    use crate::protocol::{Bugs, Invariant, Protocol};
    use crate::raft::Raft;

    /// Converts `ForgetVote` to `forget_vote`.
    fn snake_case(name: &str) -> String {
        let mut snake = String::new();
        for c in name.chars() {
            if c.is_uppercase() && !snake.is_empty() {
                snake.push('_');
            }
            snake.extend(c.to_lowercase());
        }
        snake
    }

    #[test]
    fn the_name_of_a_bug_turns_on_this_bug_only() {
        for (index, bug) in (0..).zip(ALL) {
            let mut config = Config::new(3);
            BUG_OPTION.choose(&mut config, bug.name).expect("a name in the list");
            assert_eq!(config.bugs, Bugs::default().with(index));
            assert_eq!((BUG_OPTION.get)(&config), bug.name);
        }
    }

    #[test]
    fn the_descriptions_are_in_the_order_of_the_enum() {
        let (_, rest) = include_str!("mod.rs").split_once("enum RaftBug {").expect("the enum");
        let (variants, _) = rest.split_once('}').expect("the end of the enum");
        let variants: Vec<String> =
            variants.lines().filter_map(|line| line.trim().strip_suffix(',')).map(snake_case).collect();
        let names: Vec<&str> = ALL.iter().map(|bug| bug.name).collect();
        assert_eq!(variants, names);
    }

    #[test]
    fn every_bug_has_a_complete_description_and_breaks_a_known_invariant() {
        let known: Vec<&str> = Raft::invariants().iter().map(|invariant: &Invariant<Raft>| invariant.name).collect();
        for bug in ALL {
            assert!(bug.sentence.ends_with('.'), "{}", bug.name);
            assert!(![bug.label, bug.section, bug.right, bug.wrong].contains(&""), "{}", bug.name);
            assert_ne!(bug.right, bug.wrong);
            assert!(known.contains(&bug.breaks) || bug.breaks == "liveness", "{}", bug.name);
        }
    }
}
