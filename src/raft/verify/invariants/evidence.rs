//! Details for an invariant that does not hold: where two logs differ first, and which entry each node has there. This
//! runs only after a check has failed, so it need not be fast.

use super::{UNKNOWN_DIGEST, has_prefix};
use crate::protocol::{Contradiction, Evidence, NodeChange, Sentence, fact};
use crate::raft::{Log, Raft};
use crate::types::{LogIndex, NodeId, Term};

/// The entry at an index in a few words: `put a 1, term 2`.
pub(super) fn entry_fact(log: &Log, index: LogIndex) -> Sentence {
    match log.get(index) {
        Some(entry) => fact!("entry"(command = entry.text(), term = entry.term), "{command}, term {term}"),
        None if index <= log.base().index => fact!("in-snapshot"(), "in a snapshot"),
        None => fact!("no-entry"(), "nothing"),
    }
}

/// Like [`entry_fact`], for the log on a disk.
pub(super) fn disk_fact(log: &Log, index: LogIndex) -> Sentence {
    fact!("entry-on-disk"(), "on disk: {why}").because(entry_fact(log, index))
}

pub(super) fn leader_fact(term: Term) -> Sentence {
    fact!("leads"(term), "leads term {term}")
}

/// The log of a node, or the log on its disk if the node is down.
fn log_of<'a>(change: &NodeChange<'a, Raft>, id: NodeId) -> &'a Log {
    change.nodes[id.index()].as_ref().map_or(&change.context.disk(id).log, |node| &node.log)
}

/// Finds the first entry in which the log of `id` differs from an earlier log, and adds what each node has there.
///
/// The earlier log is given by its digests up to `last`. Only the digest at `last` has to be known, the others may be
/// [`UNKNOWN_DIGEST`].
pub(super) fn add_first_difference(
    found: Box<Evidence>,
    change: &NodeChange<'_, Raft>,
    id: NodeId,
    last: LogIndex,
    earlier_digest: &dyn Fn(LogIndex) -> u64,
) -> Box<Contradiction> {
    let own_log = log_of(change, id);
    let first_difference_from = |digest_at: &dyn Fn(LogIndex) -> u64| {
        let mut indexes = (1..=last.0).map(LogIndex);
        indexes.find(|index| !has_prefix(own_log, *index, digest_at(*index))).unwrap_or(last)
    };
    let other_nodes = || (1u8..).take(change.nodes.len()).map(NodeId).filter(|other| *other != id);

    let at = first_difference_from(earlier_digest);
    let mut other_logs = other_nodes().map(|other| log_of(change, other));
    let Some(earlier_log) = other_logs.find(|log| log.digest_at(at) == Some(earlier_digest(at))) else {
        // No node has the earlier entry any longer, so it cannot be shown.
        let found = found.has(id, at.0, entry_fact(own_log, at));
        return found.was(at.0, fact!("other-entry"(), "a different entry, earlier")).report(change);
    };

    // Another node still has the earlier log. It has all digests, so the logs may turn out to differ even before `at`.
    let at = first_difference_from(&|index| earlier_log.digest_at(index).unwrap_or(UNKNOWN_DIGEST));
    let mut found = found.has(id, at.0, entry_fact(own_log, at));
    for other in other_nodes() {
        let log = log_of(change, other);
        if log.digest_at(at) == earlier_log.digest_at(at) {
            found = found.has(other, at.0, entry_fact(log, at));
        }
    }
    found.report(change)
}

#[cfg(test)]
mod tests {
    use super::super::tests::{TestContext, follower, leader};
    use super::super::{ALL, InvariantState};
    use crate::protocol::{Claim, NodeChange};
    use crate::raft::Raft;
    use crate::types::NodeId;

    /// Checks an invariant in one state of the cluster after another, each with the node that has changed. Returns the
    /// claims about the last state: node, slot and value.
    fn claims(invariant: &str, states: &[(u8, &[Option<Raft>])]) -> Vec<(String, u64, String)> {
        let mut past = InvariantState::default();
        let mut found = None;
        let check = ALL.iter().find(|each| each.name == invariant).expect("a known invariant").check;
        for (changed, nodes) in states {
            let context = TestContext::of(nodes);
            let change = NodeChange::new(NodeId(*changed), nodes, &context);
            found = check(&past, &change).err();
            past.remember(&change);
        }
        let claim = |Claim { node, slot, value }: Claim| {
            (node.map_or("-".to_string(), |id| id.to_string()), slot.unwrap_or(0), value)
        };
        found.expect("the invariant is violated").claims.into_iter().map(claim).collect()
    }

    fn expected(claims: &[(&str, u64, &str)]) -> Vec<(String, u64, String)> {
        claims.iter().map(|(node, slot, value)| ((*node).to_string(), *slot, (*value).to_string())).collect()
    }

    #[test]
    fn two_leaders_of_one_term_are_both_named() {
        let one = [leader(1, 2, &[], 0), follower(2, 2, &[], 0)];
        let both = [leader(1, 2, &[], 0), leader(2, 2, &[], 0)];
        let claims = claims("election-safety", &[(1, &one), (2, &both)]);
        assert_eq!(claims, expected(&[("n2", 0, "leads term 2"), ("n1", 0, "leads term 2")]));
    }

    #[test]
    fn a_first_leader_that_has_crashed_or_stepped_down_is_not_said_to_lead() {
        let one = [leader(1, 2, &[], 0), follower(2, 2, &[], 0)];
        for first_leader in [None, follower(1, 2, &[], 0), leader(1, 3, &[], 0)] {
            let later = [first_leader, leader(2, 2, &[], 0)];
            let claims = claims("election-safety", &[(1, &one), (2, &later)]);
            assert_eq!(claims, expected(&[("n2", 0, "leads term 2"), ("n1", 0, "led term 2")]));
        }
    }

    #[test]
    fn the_first_entry_in_which_logs_differ_is_named() {
        let first = [follower(1, 4, &[1, 1, 4], 0), follower(2, 4, &[], 0), follower(3, 4, &[1, 1], 0)];
        let second = [first[0].clone(), follower(2, 4, &[1, 2, 4], 0), first[2].clone()];
        let all_have_it = [("n2", 2, "noop, term 2"), ("n1", 2, "noop, term 1"), ("n3", 2, "noop, term 1")];
        assert_eq!(claims("log-matching", &[(1, &first), (2, &second)]), expected(&all_have_it));
        // The log of n3, which is down, is read from its disk. No node has the earlier entry any more.
        let shorter = [follower(1, 4, &[1], 0), second[1].clone(), None];
        let only_seen_earlier = [("n2", 3, "noop, term 4"), ("-", 3, "a different entry, earlier")];
        assert_eq!(claims("log-matching", &[(1, &first), (1, &shorter), (2, &shorter)]), expected(&only_seen_earlier));
    }

    #[test]
    fn a_leader_without_a_committed_entry_has_nothing_there() {
        let committed = [leader(1, 2, &[1, 2], 2), follower(2, 2, &[1], 0)];
        let elected = [leader(1, 2, &[1, 2], 2), leader(2, 3, &[1], 0)];
        let claims = claims("leader-completeness", &[(1, &committed), (2, &elected)]);
        assert_eq!(claims, expected(&[("n2", 2, "nothing"), ("n1", 2, "noop, term 2")]));
    }

    #[test]
    fn nodes_that_have_applied_different_entries_are_both_named() {
        let first = [follower(1, 3, &[1, 2, 3], 3), follower(2, 3, &[1, 3, 3], 0)];
        let second = [first[0].clone(), follower(2, 3, &[1, 3, 3], 3)];
        let claims = claims("state-machine-safety", &[(1, &first), (2, &second)]);
        assert_eq!(claims, expected(&[("n2", 2, "noop, term 3"), ("n1", 2, "noop, term 2")]));
    }

    #[test]
    fn a_node_without_a_committed_entry_on_disk_is_named() {
        let nodes = [leader(1, 2, &[2], 1), follower(2, 2, &[], 0)];
        let claims = claims("committed-on-quorum", &[(1, &nodes)]);
        assert_eq!(claims, expected(&[("n1", 1, "commits noop, term 2"), ("n2", 1, "on disk: nothing")]));
    }
}
