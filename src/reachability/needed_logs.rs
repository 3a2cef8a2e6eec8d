//! Which logs the servers must already hold between two terms, because no later leader can bring them back. The search
//! abandons a state that can't hold them all.

use super::log_tree::{EMPTY_LOG, LogId, LogSet, LogTree, members, only};
use super::rules::quorum;

/// Each set in the result needs a server of its own that holds one of its logs. `held` are the logs that any server
/// could have after this many milestones.
pub(super) fn needed_logs(tree: &LogTree, milestones_passed: usize, held: LogSet) -> Vec<LogSet> {
    let (past, future) = tree.milestones.split_at(milestones_passed);
    let sent_by_future_milestones = future.iter().fold(0, |all, next| all | tree.nodes[next.longest_log].prefixes);
    let branches = past.last().map(|latest| latest.branches.clone()).unwrap_or_default();
    let mut kept = KeptLogs { tree, branches, stranded: Vec::new() };

    // A server with a stranded goal refuses all worse logs from now on, which can strand further goals.
    loop {
        let mut stranded = tree.goals.clone();
        stranded.retain(|&goal| {
            let can_be_sent = sent_by_future_milestones & only(goal) != 0 || kept.can_be_sent(goal, held);
            goal == EMPTY_LOG || !can_be_sent
        });
        if stranded.len() == kept.stranded.len() {
            break;
        }
        kept.branches.retain(|branch| !stranded.contains(branch));
        kept.stranded = stranded;
    }

    let exactly = kept.stranded.iter().map(|&goal| only(goal));
    let at_least = kept.branches.iter().map(|&branch| tree.nodes[branch].extensions);
    exactly.chain(at_least).collect()
}

/// Logs that each occupy a server at all times from now on.
struct KeptLogs<'a> {
    tree: &'a LogTree,
    /// Some server's log begins with each of these, because their entries survive.
    branches: Vec<LogId>,
    /// Given logs that no later leader can send, so that their servers have them already.
    stranded: Vec<LogId>,
}

impl KeptLogs<'_> {
    /// False if the servers with these logs alone deny a candidate the majority.
    fn can_win(&self, log: LogId) -> bool {
        let servers = self.tree.goals.len();
        let supporters = self.tree.nodes[log].supporters;
        let refusals = self.stranded.iter().chain(&self.branches).filter(|&&kept| supporters & only(kept) == 0);
        refusals.count() + quorum(servers) <= servers
    }

    /// False if no leader whose log stems from one of the `held` logs can send this goal to its last server.
    fn can_be_sent(&self, goal: LogId, held: LogSet) -> bool {
        let sources = held & self.tree.nodes[goal].extensions;
        if self.can_win(goal) {
            return sources != 0;
        }

        // The sender's log must be longer than the goal, so the sender is none of the servers that end with the goal.
        let receivers = self.tree.goals.iter().filter(|&&other| other == goal).count();
        members(sources).filter(|&source| self.can_win(source)).any(|source| {
            let prefixes = self.tree.nodes[source].prefixes;
            let other_branches = self.branches.iter().filter(|&&branch| prefixes & only(branch) == 0).count();
            let occupied = receivers + other_branches + self.stranded.len();
            occupied < self.tree.goals.len()
        })
    }
}
