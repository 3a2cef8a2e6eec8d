//! The numbers that order the attempts of leaders.

/// The number of a leader's attempt to lead. Ballots are ordered by round, then by leader, so no two leaders have the
/// same one. At the beginning all acceptors have promised ballot (0, 0).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Ballot {
    /// Increases with each attempt.
    pub round: u64,
    /// The number of the leader, from 1.
    pub leader: u8,
}

impl std::fmt::Display for Ballot {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}.{}", self.round, self.leader)
    }
}
