//! Finds the injected bug for a finding that was saved before 0.1.5, when findings didn't name one.

use super::RuleFinding;

/// Each injected bug with a hint that describes it. These texts are in users' files, so they stay as they are when a
/// hint is reworded.
const FORMER_HINTS: &[(&str, &str)] = &[
    (
        "ack_before_fsync",
        "The log is not on disk before the node answers or counts its own copy, or is not read after a restart.",
    ),
    (
        "always_truncate",
        "A late AppendEntries made the node delete all entries after prevLogIndex. Delete entries only from the \
         first one that conflicts: same index, other term.",
    ),
    (
        "clear_vote",
        "The node clears votedFor when it hears from the leader, or does not check it. Clear it only when the term \
         rises.",
    ),
    ("commit_old_term", "The leader advances commitIndex to N without checking that log[N].term is currentTerm."),
    (
        "commit_without_minimum",
        "A follower has committed a leftover entry of an earlier leader. An AppendEntries vouches only for the \
         entries up to its last one, so set commitIndex to min(leaderCommit, prevLogIndex + len(entries)), and not \
         to the end of your own log.",
    ),
    (
        "commit_without_minimum",
        "The node raised commitIndex beyond the entries that an AppendEntries confirmed, and applied some that the \
         leader does not have. Limit it to prevLogIndex plus the number of entries in the request.",
    ),
    ("count_duplicate_votes", "A repeated answer is counted twice. Keep the set of voters, not a count."),
    (
        "count_votes_of_old_term",
        "A vote for an earlier election is counted. Before you count an answer, check that the node is still a \
         candidate in the term of the request.",
    ),
    ("forget_vote", "votedFor is not on disk before the node answers, or is not read after a restart."),
    ("half_quorum", "Half is taken for a majority, which needs more than half."),
    (
        "half_quorum",
        "Half of the nodes are taken for a majority, which needs more than half. Check how the majority or the \
         median of matchIndex is computed for an even number of nodes.",
    ),
    (
        "higher_term_stay_leader",
        "A leader that has moved to a higher term still sends AppendEntries. Become a follower whenever the term \
         rises, and check the role and read the term under one lock before each send.",
    ),
    (
        "ignore_voted_for",
        "votedFor is not checked, or is not set when a vote is granted, or is cleared although the term has not \
         risen.",
    ),
    ("last_term_only", "The vote does not compare the lengths of the logs when their last terms are equal."),
    (
        "length_only",
        "The vote goes to a log because it is long enough. Compare the terms of the last entries first, and the \
         lengths only if those are equal.",
    ),
    (
        "match_is_leader_last",
        "matchIndex is set from the leader's or the follower's whole log, or is incremented. Set it to prevLogIndex \
         plus the number of entries in the request that was answered.",
    ),
    (
        "never_truncate",
        "The node kept an entry that conflicts with one that it accepted: same index, other term. Delete that entry \
         and all that follow it, whichever term is higher. Or lastLogTerm is not the term of the last entry.",
    ),
    ("skip_prev_log_term", "The handler does not check the term of the entry at prevLogIndex."),
    (
        "skip_up_to_date",
        "The vote does not compare the logs, or uses currentTerm instead of the term of the last entry.",
    ),
];

impl RuleFinding {
    pub(super) fn bug_of_former_hint(&self) -> Option<&'static str> {
        // Votes got this hint too, but the injected bug affects only AppendEntries.
        let is_term_unchecked = self.likely.starts_with("The handler does not begin by refusing a term below");
        if is_term_unchecked && self.text.contains(" accepts an AppendEntries ") {
            return Some("accept_old_term_appends");
        }
        // The whole text must match, because a hint that goes on to name another cause determines no bug.
        FORMER_HINTS.iter().find(|(_, hint)| *hint == self.likely).map(|(bug, _)| *bug)
    }
}
