//! Which entries a leader keeps for a follower that catches up from a snapshot.
//!
//! A snapshot is of use only together with the entries after it. If the leader compacted those during the transfer, the
//! follower would need the next snapshot, and on a slow link it would never return to replication. The paper leaves
//! this open.
//!
//! So a leader keeps the entries that such a follower needs next, even beyond `snapshot_keep`, until it has caught up.
//! It discards them, and sends another snapshot instead, if the follower falls silent, or if they would take more than
//! twice the size of the new snapshot plus twice `window_bytes`.

use crate::raft::config::KEEP_NEEDED_ENTRIES;
use crate::raft::progress::{Progress, ProgressState};
use crate::raft::state::Role;
use crate::raft::{Config, Entry, Raft, Snapshot};
use crate::types::{LogIndex, NodeId, NodeSet};

/// A follower counts as silent if it has not answered for this many of the longest election timeouts.
const TIMEOUTS_UNTIL_SILENT: u64 = 4;

impl Raft {
    /// What this node knows of `id`, if it leads and sends its log there.
    pub(super) fn progress_of_target(&self, id: NodeId) -> Option<&Progress> {
        let Role::Leader(leader) = &self.role else { return None };
        // `progress` also has outdated elements for former members, and one for the leader itself.
        let receives_log = self.replication_targets().any(|target| target == id);
        if receives_log { leader.progress.get(id.index()) } else { None }
    }

    /// The entry after which a follower of this leader needs the log, once it has what is being sent to it.
    fn needs_after(&self, id: NodeId) -> Option<LogIndex> {
        self.progress_of_target(id).map(|peer| match &peer.state {
            ProgressState::Probe { .. } => peer.next.prev(),
            ProgressState::Replicate(_) => peer.matched,
            ProgressState::Snapshot { snapshot, .. } => snapshot.index,
        })
    }

    /// How many of the entries that a new snapshot covers must stay in the log, so that `followers` can do without it.
    ///
    /// If a follower's link is faster than the clients, it is never behind by much more than a snapshot's worth of log
    /// plus what is written during a transfer. One that is further behind doesn't get to hold entries in memory.
    pub(super) fn entries_needed_by(&self, config: &Config, followers: NodeSet, snapshot: &Snapshot) -> u64 {
        let max_bytes = config.window_bytes.saturating_add(snapshot.data.len() as u64).saturating_mul(2);
        let can_keep_entries_after = |after: &LogIndex| {
            let sizes = (after.0 + 1..=snapshot.index.0).map(|index| self.log.get(LogIndex(index)).map(Entry::bytes));
            // The sum is `None` if one of the entries is already gone.
            sizes.sum::<Option<u64>>().is_some_and(|bytes| bytes <= max_bytes)
        };
        let needs = followers.iter().filter_map(|id| self.needs_after(id));
        let furthest_behind = needs.filter(can_keep_entries_after).min();
        furthest_behind.map_or(0, |after| snapshot.index.0.saturating_sub(after.0))
    }

    /// Notes the time of a follower's answer, if it is receiving a snapshot or still catching up after one. Call it
    /// after the answer was handled, since that may have started the transfer.
    pub(super) fn track_catch_up(&mut self, config: &Config, from: NodeId) {
        // A real server has a clock, and knows by itself which followers are silent.
        if self.is_hosted() || !config.follows(KEEP_NEEDED_ENTRIES) {
            return;
        }
        let Some(leader) = self.as_leader() else { return };
        let Some(peer) = leader.progress.get(from.index()) else { return };
        let receives_snapshot = matches!(peer.state, ProgressState::Snapshot { .. });
        if receives_snapshot || leader.catching_up.get(&from).is_some() {
            leader.catching_up.insert(from, leader.clock);
        }
    }

    /// Stops tracking the followers that are silent or have the log up to `index`, and returns the others.
    pub(super) fn update_catching_up(&mut self, config: &Config, index: LogIndex) -> NodeSet {
        let Some(leader) = self.as_leader() else { return NodeSet::EMPTY };
        if !config.follows(KEEP_NEEDED_ENTRIES) {
            // The rule may have been turned off during the run.
            leader.catching_up = Default::default();
        }
        let max_silence = config.election.max.0.saturating_mul(TIMEOUTS_UNTIL_SILENT);
        let mut followers = NodeSet::EMPTY;
        for (&id, &answered_at) in std::mem::take(&mut leader.catching_up).iter() {
            let is_silent = leader.clock.0 - answered_at.0 > max_silence;
            let is_behind = leader.matched(id) < index;
            if is_behind && !is_silent {
                leader.catching_up.insert(id, answered_at);
                followers.insert(id);
            }
        }
        followers
    }
}
