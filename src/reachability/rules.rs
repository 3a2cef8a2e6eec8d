//! Raft's rules for votes and replication, on logs that consist of terms.

use super::Log;

/// The last term and the length. The log with the higher rank is more up to date.
pub(super) fn rank(log: &[u64]) -> (u64, usize) {
    (log.last().copied().unwrap_or(0), log.len())
}

/// How many servers are a majority.
pub(super) fn quorum(servers: usize) -> usize {
    servers / 2 + 1
}

/// Whether the candidate's log is at least as up to date as the voter's (§5.4.1).
pub(crate) fn would_vote(voter: &[u64], candidate: &[u64]) -> bool {
    rank(voter) <= rank(candidate)
}

/// Gives a follower a prefix of its leader's log. It deletes entries only if one of them conflicts (§5.3).
pub(crate) fn receive(follower: &mut Log, prefix: &[u64]) {
    if !follower.starts_with(prefix) {
        *follower = prefix.to_vec();
    }
}
