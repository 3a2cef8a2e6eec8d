//! What the adapters for MIT's course have told the CLI during one test, and what that means for a finding.

use std::collections::{BTreeMap, BTreeSet};

use super::setup::Stop;
use crate::addons::tester::checker::{Kind, Rule, RuleFinding};

const SNAPSHOT_BLOCKS: &str = "A call of Snapshot has not returned. It comes from the goroutine that reads applyCh, \
    so it waits forever if Raft holds its lock while it sends on applyCh. Release the lock before each send.";
const INDEX_BEFORE_SNAPSHOT: &str = "Its output should name the cause. After a snapshot, a common one is an index \
    that is no longer in the log: prevLogIndex in a late AppendEntries, nextIndex, or lastApplied after a restart.";

/// What the CLI knows about the adapters of one test.
#[derive(Default)]
pub(super) struct Adapters {
    /// The nodes whose `Make` has returned at least once.
    pub(super) made_nodes: BTreeSet<usize>,
    pub(super) takes_snapshots: bool,
    pub(super) are_snapshots_optional: bool,
    pub(super) has_called_snapshot: bool,
    pub(super) has_saved_snapshot: bool,
    /// The nodes whose call of `Snapshot` has not returned yet.
    pub(super) nodes_in_snapshot: BTreeSet<usize>,
    pub(super) shared_variable: Option<String>,
    /// By the ID of the request.
    pub(super) expired_calls: BTreeMap<u64, ExpiredCall>,
    /// For each group of held replies that the test has released, the IDs of their requests.
    pub(super) released_calls: Vec<Vec<u64>>,
}

pub(super) struct ExpiredCall {
    pub(super) kind: Kind,
    /// Whether the caller had sent its next such request by then, which shows that it wasn't waiting for this one.
    pub(super) was_overtaken: bool,
}

impl Adapters {
    /// A test has missed its situation if it has released replies of which the solution saw none.
    pub(super) fn require_released_replies_seen(&self) -> Result<(), Stop> {
        let has_expired = |call: &u64| self.expired_calls.contains_key(call);
        let was_in_vain = |group: &Vec<u64>| !group.is_empty() && group.iter().all(has_expired);
        if !self.released_calls.iter().any(was_in_vain) {
            return Ok(());
        }
        // A solution that waits for one kind of call would hold up every further attempt in the same way.
        let expired = || self.expired_calls.values();
        let waits_for = |kind| !expired().any(|call| call.kind == kind && call.was_overtaken);
        if expired().any(|call| waits_for(call.kind)) {
            return Err(Stop::NotApplicable("a node sent no newer request while one was held".to_string()));
        }
        Err(Stop::Missed("a held reply to arrive before its call timed out".to_string()))
    }

    pub(super) fn has_make_returned(&self, node: usize) -> bool {
        self.made_nodes.contains(&node)
    }

    /// Whether a node is inside a call of `Snapshot` that the course's tests make too.
    pub(super) fn awaits_required_snapshot(&self) -> bool {
        !self.are_snapshots_optional && !self.nodes_in_snapshot.is_empty()
    }

    /// Why snapshots are not judged if the Persister gets none.
    pub(super) fn why_nothing_is_saved(&self) -> String {
        if self.nodes_in_snapshot.is_empty() {
            "Snapshot saves nothing in the Persister".to_string()
        } else {
            "Snapshot saves nothing in the Persister, and does not return".to_string()
        }
    }

    /// Turns a finding into the end of the test, in view of what only the adapter knows.
    pub(super) fn stop_for(&self, mut finding: RuleFinding) -> Stop {
        // Snapshots may be unfinished, but the skeleton's empty `Snapshot` neither panics nor blocks.
        let fails_even_if_unfinished = match finding.rule {
            Rule::KeepRunning => !self.are_snapshots_optional,
            Rule::Progress => self.awaits_required_snapshot(),
            _ => false,
        };
        if self.has_called_snapshot && !self.has_saved_snapshot && !fails_even_if_unfinished {
            return Stop::NotApplicable(self.why_nothing_is_saved());
        }

        let is_stuck_or_dead = matches!(finding.rule, Rule::Progress | Rule::KeepRunning);
        if is_stuck_or_dead && let Some(name) = &self.shared_variable {
            return Stop::Unusable(format!(
                "{} That may be due to the package variable `{name}`: here each peer is a process of its own, so the \
                 peers do not share it. Remove it, and run the tests again",
                finding.text
            ));
        }

        if finding.rule == Rule::Progress && !self.nodes_in_snapshot.is_empty() {
            finding.likely = SNAPSHOT_BLOCKS.to_string();
        } else if finding.rule == Rule::KeepRunning && self.has_called_snapshot {
            finding.likely = INDEX_BEFORE_SNAPSHOT.to_string();
        }
        Stop::Found(Box::new(finding))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_test_does_not_pass_if_all_replies_of_a_group_came_after_their_calls_had_expired() {
        let end_after = |released: &[u64], was_overtaken| {
            let expired_calls = BTreeMap::from([(1, ExpiredCall { kind: Kind::Append, was_overtaken })]);
            let released_calls = vec![vec![], vec![3], released.to_vec()];
            Adapters { expired_calls, released_calls, ..Adapters::default() }.require_released_replies_seen()
        };
        assert!(end_after(&[1, 2], true).is_ok());
        assert!(matches!(end_after(&[1], true), Err(Stop::Missed(_))));
        assert!(matches!(end_after(&[1], false), Err(Stop::NotApplicable(_))));
    }

    #[test]
    fn before_a_snapshot_is_saved_only_a_panic_or_a_blocked_call_is_reported() {
        let cases = [
            (Rule::KeepRunning, false, true),
            (Rule::Progress, true, true),
            (Rule::Progress, false, false),
            (Rule::SameCommands, true, false),
        ];
        for (rule, is_in_snapshot, is_reported) in cases {
            for are_snapshots_optional in [false, true] {
                let nodes_in_snapshot = is_in_snapshot.then_some(0).into_iter().collect();
                let adapters = Adapters {
                    has_called_snapshot: true,
                    are_snapshots_optional,
                    nodes_in_snapshot,
                    ..Adapters::default()
                };
                let stop = adapters.stop_for(RuleFinding::new(rule, String::new(), ""));
                assert_eq!(matches!(stop, Stop::Found(_)), is_reported && !are_snapshots_optional, "{rule:?}");
            }
        }
    }
}
