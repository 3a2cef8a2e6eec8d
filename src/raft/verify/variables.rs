//! A node in the variables of `raft.tla`, the official specification. `playground::tla_trace` writes traces with them.

use crate::raft::state::{Candidate, Role};
use crate::raft::{Log, Raft};
use crate::types::{LogIndex, NodeId, Term};

/// The variables that `raft.tla` keeps for a server.
#[derive(Clone, Debug)]
pub struct TlaVariables<'a> {
    /// `currentTerm`.
    pub term: Term,
    /// `state`: `Follower`, `Candidate` or `Leader`.
    pub state: &'static str,
    /// `votedFor`; none for `Nil`.
    pub vote: Option<NodeId>,
    /// `log`.
    pub log: &'a Log,
    /// `commitIndex`.
    pub commit: LogIndex,
    /// `matchIndex`, by [`NodeId::index`]. The leader's own element stays 0. Empty if the node is not the leader.
    pub matched: Vec<LogIndex>,
}

impl Raft {
    /// The node's state in the variables of `raft.tla`.
    pub fn tla_variables(&self) -> TlaVariables<'_> {
        let (state, matched) = match &self.role {
            // The specification has no pre-vote.
            Role::Follower { .. } | Role::Candidate(Candidate { pre: true, .. }) => ("Follower", Vec::new()),
            Role::Candidate(_) => ("Candidate", Vec::new()),
            Role::Leader(leader) => ("Leader", leader.progress.iter().map(|peer| peer.matched).collect()),
        };
        TlaVariables { term: self.term, state, vote: self.vote, log: &self.log, commit: self.commit, matched }
    }
}
