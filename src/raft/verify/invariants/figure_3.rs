//! The five guarantees in Figure 3 of the Raft paper.

use super::evidence::{add_first_difference, leader_fact};
use super::parts::{APPLIED, COMMIT, LEADERSHIP, LOG, NEW_ENTRIES};
use super::{InvariantState, LogEnd, NO_SLOT, UNKNOWN_DIGEST, has_prefix, new_entries};
use crate::protocol::{CheckResult, Evidence, Invariant, NodeChange, fact, violation};
use crate::raft::Raft;
use crate::types::LogIndex;

/// Election Safety, Leader Append-Only, Log Matching, Leader Completeness and State Machine Safety.
pub(super) const FIGURE_3: [Invariant<Raft>; 5] = [
    Invariant {
        name: "election-safety",
        sentence: "At most one leader can be elected in a given term.",
        section: "Raft §5.2",
        depends_on: LEADERSHIP,
        check: election_safety,
    },
    Invariant {
        name: "leader-append-only",
        sentence: "A leader never changes or deletes entries in its own log.",
        section: "Raft §5.3",
        depends_on: LOG,
        check: leader_append_only,
    },
    Invariant {
        name: "log-matching",
        sentence: "If two logs have an entry with the same index and term, they are equal up to this entry.",
        section: "Raft §5.3",
        depends_on: NEW_ENTRIES,
        check: log_matching,
    },
    Invariant {
        name: "leader-completeness",
        sentence: "All later leaders have every committed entry.",
        section: "Raft §5.4",
        depends_on: LEADERSHIP | LOG | COMMIT,
        check: leader_completeness,
    },
    Invariant {
        name: "state-machine-safety",
        sentence: "Two nodes never apply different entries at the same index.",
        section: "Raft §5.4.3",
        depends_on: APPLIED | COMMIT | LOG,
        check: state_machine_safety,
    },
];

/// No other node has ever led the term that this node leads.
fn election_safety(past: &InvariantState, change: &NodeChange<'_, Raft>) -> CheckResult {
    let Some(node) = change.state().filter(|node| node.is_leader()) else { return Ok(()) };
    let id = node.id;
    let term = node.term;
    let Some(&other) = past.leader_of.get(&term).filter(|other| **other != id) else { return Ok(()) };

    let other_still_leads =
        change.nodes.iter().flatten().any(|peer| peer.id == other && peer.term == term && peer.is_leader());
    let sentence = if other_still_leads {
        violation!("two-leaders"(node = id, other, term), "{other} and {node} both lead term {term}")
    } else {
        violation!("term-led-before"(node = id, other, term), "{node} leads term {term}, but {other} led it before")
    };
    let other_fact = if other_still_leads { leader_fact(term) } else { fact!("led"(term), "led term {term}") };
    let found = Evidence::new(sentence).has(id, NO_SLOT, leader_fact(term));
    Err(found.has(other, NO_SLOT, other_fact).report(change))
}

/// A node that led this term before the step still has the whole log that it had then.
fn leader_append_only(past: &InvariantState, change: &NodeChange<'_, Raft>) -> CheckResult {
    let Some(node) = change.state().filter(|node| node.is_leader()) else { return Ok(()) };
    let before = past.last_seen(node);
    let was_leader_of_term = before.leadership.is_some_and(|leadership| leadership.term == node.term);
    if !was_leader_of_term || past.knows_log(node) {
        return Ok(());
    }
    // The digest of the previous last entry covers all entries before it.
    let LogEnd { index: last, digest } = before.log_end;
    if has_prefix(&node.log, last, digest) {
        return Ok(());
    }
    let found = Evidence::new(violation!(
        "leader-changed-log"(node = node.id, term = node.term, last),
        "{node} leads term {term}, but has changed or deleted some of its first {last} entries"
    ));
    let earlier_digest = |index| if index == last { digest } else { UNKNOWN_DIGEST };
    Err(add_first_difference(found, change, node.id, last, &earlier_digest))
}

/// No log ever had an entry with the same index and term as one of this node's, but with another digest. The digest
/// covers the entry and all before it.
fn log_matching(past: &InvariantState, change: &NodeChange<'_, Raft>) -> CheckResult {
    let Some(node) = change.state().filter(|node| !past.knows_log(node)) else { return Ok(()) };
    // A shortcut for entries beyond the end of all earlier logs, which have nothing to conflict with: if the last entry
    // that can be compared is known, everything before it is known too.
    let last_comparable = node.log.last_index().min(LogIndex(past.prefixes.len() as u64));
    let known_digest = node.log.term_at(last_comparable).and_then(|term| past.prefix(last_comparable, term));
    if known_digest == node.log.digest_at(last_comparable) {
        return Ok(());
    }
    for (index, term, _) in new_entries(past, node) {
        // The entry is new, so a digest that is known for its index and term must be a different one.
        if let Some(other_digest) = past.prefix(index, term) {
            let id = node.id;
            let found = Evidence::new(violation!(
                "logs-differ"(node = id, index, term),
                "{node} and another node both have entry {index} of term {term}, but different entries before it"
            ));
            let earlier_digest = |at| if at == index { other_digest } else { UNKNOWN_DIGEST };
            return Err(add_first_difference(found, change, id, index, &earlier_digest));
        }
    }
    Ok(())
}

/// A leader has every entry that was committed in an earlier term. The election and the commit can happen in either
/// order, so this checks the changed leader in both roles.
fn leader_completeness(past: &InvariantState, change: &NodeChange<'_, Raft>) -> CheckResult {
    let Some(node) = change.state().filter(|node| node.is_leader()) else { return Ok(()) };
    let id = node.id;
    let term = node.term;
    // Entries that were committed in earlier terms must be in this leader's log.
    let last = LogIndex(past.committed_before(term));
    if !has_prefix(&node.log, last, past.committed_digest(last)) {
        let found = Evidence::new(violation!(
            "leader-lacks-entries"(node = id, term, last),
            "{node} leads term {term} without the committed entries up to {last}"
        ));
        return Err(add_first_difference(found, change, id, last, &|index| past.committed_digest(index)));
    }
    // Entries that this leader commits now must be in the logs of leaders of later terms.
    let index = node.commit;
    if index <= past.last_committed() {
        return Ok(());
    }
    let Some(digest) = node.log.digest_at(index) else { return Ok(()) };
    let later_leaders = change.nodes.iter().flatten().filter(|other| other.is_leader() && other.term > term);
    for later in later_leaders {
        if !has_prefix(&later.log, index, digest) {
            let found = Evidence::new(violation!(
                "later-leader-lacks-entry"(node = id, index, term, other = later.id, later_term = later.term),
                "{node} commits entry {index} in term {term}, but {other}, the leader of term {later_term}, does not \
                 have it"
            ));
            let digest = |at| node.log.digest_at(at).unwrap_or(UNKNOWN_DIGEST);
            return Err(add_first_difference(found, change, later.id, index, &digest));
        }
    }
    Ok(())
}

/// What this node has applied or committed agrees with what any node has applied or committed before.
fn state_machine_safety(past: &InvariantState, change: &NodeChange<'_, Raft>) -> CheckResult {
    let Some(node) = change.state() else { return Ok(()) };
    // It is enough to compare the last entry that both sides have, because its digest covers all earlier ones.
    let applied = node.applied.min(LogIndex(past.applied.len() as u64));
    if !has_prefix(&node.log, applied, past.applied_digest(applied)) {
        let found = Evidence::new(violation!(
            "applied-differently"(node = node.id, index = applied),
            "{node} and another node have applied different entries up to {index}"
        ));
        let digest = |index| past.applied_digest(index);
        return Err(add_first_difference(found, change, node.id, applied, &digest));
    }
    let committed = node.commit.min(past.last_committed());
    // If all committed entries are applied, they were just compared.
    if committed != applied && !has_prefix(&node.log, committed, past.committed_digest(committed)) {
        let found = Evidence::new(violation!(
            "committed-differently"(node = node.id, index = committed),
            "{node} and another node have committed different entries up to {index}"
        ));
        let digest = |index| past.committed_digest(index);
        return Err(add_first_difference(found, change, node.id, committed, &digest));
    }
    Ok(())
}
