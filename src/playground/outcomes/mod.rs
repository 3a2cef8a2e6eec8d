//! Recognizes the situations that a Raft lecture is about, such as a split vote or a discarded entry.
//!
//! An outcome depends only on the state of the cluster and on the events of a step, so it doesn't matter how a run got
//! there. It is plain data. `story` turns it into a caption, and this layer lies below "Why?" so that both can use it.
//!
//! Some outcomes last for a while (`states`), and others happen in a single step (`steps`).
//! `www/test/outcomes.test.js` compares the captions of random runs with an independent check.

mod states;
mod steps;

use crate::protocol::view::Slot;
use crate::types::{NodeId, NodeSet};

/// A situation in a Raft cluster that has a name.
#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Outcome {
    /// Enough nodes are connected to elect a leader, but their votes are spread so that nobody can win the term (§5.2).
    SplitVote { term: u64, candidates: Vec<Candidate> },
    /// A leader has an entry that too few of its voters can acknowledge.
    CannotCommit { leader: NodeId, entry: Slot, voters: NodeSet, reached: NodeSet },
    /// The leaders in `stale` haven't heard of the later term of `leader`.
    TwoLeaders { leader: NodeId, stale: NodeSet },
    /// A majority stores an entry of an earlier term, which the leader may not commit by counting replicas (§5.4.2).
    UncommittedOnMajority { leader: NodeId, entry: Slot },

    /// A follower removes entries that conflict with its leader's log (§5.3).
    Discarded { node: NodeId, leader: NodeId, entries: Vec<Slot> },
    /// A follower stores the last of the entries that it had missed.
    LogRepaired { node: NodeId, leader: NodeId, first: u64, last: u64 },
    /// A leader commits a request for the second time, and the client's session keeps it from being applied (§8).
    RetrySkipped { leader: NodeId, entry: Slot },
    /// A follower receives entries that it has already, and keeps those that follow them.
    LateCopyIgnored { node: NodeId },
}

/// A node that has stood for election.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Candidate {
    pub(crate) id: NodeId,
    /// Who has voted for it, whether or not the vote has arrived.
    pub(crate) votes: NodeSet,
    /// Those, and the nodes within its reach that haven't voted yet.
    pub(crate) possible_votes: NodeSet,
}

impl Outcome {
    /// Whether this is still the situation of an earlier moment, although its details may have changed.
    pub(crate) fn continues(&self, earlier: &Outcome) -> bool {
        use Outcome::{CannotCommit, SplitVote, TwoLeaders, UncommittedOnMajority};
        match (self, earlier) {
            (SplitVote { term, .. }, SplitVote { term: earlier_term, .. }) => term == earlier_term,
            (TwoLeaders { leader, .. }, TwoLeaders { leader: earlier_leader, .. }) => leader == earlier_leader,
            // A retry adds an entry with the same command.
            (CannotCommit { leader, entry, .. }, CannotCommit { leader: earlier_leader, entry: earlier_entry, .. }) => {
                leader == earlier_leader && entry.text == earlier_entry.text
            }
            (UncommittedOnMajority { .. }, _) => self == earlier,
            _ => false,
        }
    }
}
