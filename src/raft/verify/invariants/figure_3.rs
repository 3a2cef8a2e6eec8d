//! The five guarantees in Figure 3 of the Raft paper.

use super::evidence::add_first_difference;
use super::parts::{APPLIED, COMMIT, LEADERSHIP, LOG, NEW_ENTRIES};
use super::{InvariantState, has_prefix, new_entries};
use crate::protocol::{CheckResult, Contradiction, Invariant, NodeChange};
use crate::raft::Raft;
use crate::types::{LogIndex, PersistentVec};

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

fn election_safety(past: &InvariantState, change: &NodeChange<'_, Raft>) -> CheckResult {
    let Some(node) = change.state().filter(|node| node.is_leader()) else { return Ok(()) };
    match past.leader_of.get(&node.term) {
        Some(other) if *other != node.id => {
            let id = node.id;
            let term = node.term;
            let found = Contradiction::new(format_args!("{other} and {id} both lead term {term}"));
            Err(found.has(id, 0, format_args!("leads term {term}")).has(*other, 0, format_args!("leads term {term}")))
        }
        _ => Ok(()),
    }
}

fn leader_append_only(past: &InvariantState, change: &NodeChange<'_, Raft>) -> CheckResult {
    let Some(node) = change.state().filter(|node| node.is_leader()) else { return Ok(()) };
    let seen = past.last_seen(node);
    let (last, digest) = seen.log_end;
    match seen.led {
        Some((term, _)) if term == node.term && !past.knows_log(node) && !has_prefix(&node.log, last, digest) => {
            let id = node.id;
            let found = Contradiction::new(format_args!(
                "{id} leads term {term}, but has changed or deleted some of its first {last} entries"
            ));
            Err(add_first_difference(found, change, id, last, &|index| if index == last { digest } else { 0 }))
        }
        _ => Ok(()),
    }
}

fn log_matching(past: &InvariantState, change: &NodeChange<'_, Raft>) -> CheckResult {
    let Some(node) = change.state().filter(|node| !past.knows_log(node)) else { return Ok(()) };
    // Shortcut: if the last entry that can be compared is known, everything before it is known too.
    let top = LogIndex(node.log.last_index().0.min(past.prefixes.len() as u64));
    if node.log.term_at(top).and_then(|term| past.prefix(top, term)) == node.log.digest_at(top) {
        return Ok(());
    }
    for (index, term, _) in new_entries(past, node) {
        if let Some(known) = past.prefix(index, term) {
            let id = node.id;
            let found = Contradiction::new(format_args!(
                "{id} and another node both have entry {index} of term {term}, but different entries before it"
            ));
            return Err(add_first_difference(found, change, id, index, &|at| if at == index { known } else { 0 }));
        }
    }
    Ok(())
}

fn leader_completeness(past: &InvariantState, change: &NodeChange<'_, Raft>) -> CheckResult {
    let Some(node) = change.state().filter(|node| node.is_leader()) else { return Ok(()) };
    let id = node.id;
    let term = node.term;
    // Entries that were committed in earlier terms must be in this leader's log.
    let last = LogIndex(past.committed_before(term));
    if !has_prefix(&node.log, last, past.committed_digest(last)) {
        let found =
            Contradiction::new(format_args!("{id} leads term {term} without the committed entries up to {last}"));
        return Err(add_first_difference(found, change, id, last, &|index| past.committed_digest(index)));
    }
    // Entries that this leader commits now must be in the logs of leaders of later terms.
    let index = node.commit;
    if index <= past.last_committed() {
        return Ok(());
    }
    let Some(digest) = node.log.digest_at(index) else { return Ok(()) };
    for later in change.nodes.iter().filter_map(Option::as_ref).filter(|other| other.is_leader() && other.term > term) {
        if !has_prefix(&later.log, index, digest) {
            let found = Contradiction::new(format_args!(
                "{id} commits entry {index} in term {term}, but {}, the leader of term {}, does not have it",
                later.id, later.term
            ));
            let digest = |at| node.log.digest_at(at).unwrap_or(0);
            return Err(add_first_difference(found, change, later.id, index, &digest));
        }
    }
    Ok(())
}

fn state_machine_safety(past: &InvariantState, change: &NodeChange<'_, Raft>) -> CheckResult {
    let Some(node) = change.state() else { return Ok(()) };
    let comparable = |own: LogIndex, known: &PersistentVec<u64>| LogIndex(own.0.min(known.len() as u64));
    let applied = comparable(node.applied, &past.applied);
    if !has_prefix(&node.log, applied, past.applied_digest(applied)) {
        let found = format_args!("{} and another node have applied different entries up to {applied}", node.id);
        let digest = |index| past.applied_digest(index);
        return Err(add_first_difference(Contradiction::new(found), change, node.id, applied, &digest));
    }
    let committed = comparable(node.commit, &past.committed);
    // If all committed entries are applied, they were just compared.
    if committed != applied && !has_prefix(&node.log, committed, past.committed_digest(committed)) {
        let found = format_args!("{} and another node have committed different entries up to {committed}", node.id);
        let digest = |index| past.committed_digest(index);
        return Err(add_first_difference(Contradiction::new(found), change, node.id, committed, &digest));
    }
    Ok(())
}
