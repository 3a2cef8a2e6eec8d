//! Why a leader has not committed an entry, and which lost entries it counts on.

use super::members::add_joint;
use super::{State, relevant_leader, voter_groups};
use crate::protocol::{Claims, Listed, claim};
use crate::raft::Raft;
use crate::raft::bugs::RaftBug;
use crate::raft::state::Leader;
use crate::types::{LogIndex, NodeId, NodeSet, Term};

/// Explains why the leader's `commitIndex` has not reached `slot`. `asked` is the node whose entry is meant.
pub(super) fn uncommitted(state: &State<'_>, slot: u64, asked: Option<NodeId>, out: &mut Claims) {
    let Some((raft, leader)) = relevant_leader(state, asked) else {
        return out
            .add("Raft §5.3", claim!("only-leaders-commit"(), "Only a leader commits entries, and no node leads."));
    };
    let node = raft.id;
    let term = raft.term;
    let index = LogIndex(slot);
    out.waiting = Some(node);
    let asked_term = asked.and_then(|id| state.nodes.get(id.index())?.as_ref()?.log.term_at(index));
    match raft.log.term_at(index) {
        _ if index <= raft.commit => {}
        None => out.add(
            "Raft §5.3",
            claim!(
                "leader-lacks-entry"(node, term, slot, last = raft.log.last_index()),
                "{node} leads term {term} and has no entry {slot}: its log has {last} {}.",
                if raft.log.last_index().0 == 1 { "entry" } else { "entries" }
            ),
        ),
        Some(entry_term) if asked_term.is_some_and(|asked| asked != entry_term) => out.add(
            "Raft §5.3",
            claim!(
                "leader-has-other-entry"(node, term, slot, entry_term),
                "{node} leads term {term} and has another entry {slot}, of term {entry_term}."
            ),
        ),
        Some(entry_term) => {
            let majority = has_majority(state, raft, leader, index, out);
            if entry_term < term && state.config.own_term_only && !state.config.has_bug(RaftBug::CommitOldTerm) {
                let claim = claim!(
                    "entry-of-earlier-term"(node, term, slot, entry_term, majority),
                    "{} {slot}{} is of term {entry_term}, and a leader counts copies only of entries of its own term. \
                     So {node} commits it only together with an entry of term {term}.",
                    if majority { "A majority has entry" } else { "Besides, entry" },
                    if majority { ", but it" } else { "" }
                );
                out.add("Raft §5.4.2", claim);
                let own = raft.log.find_conflict_by_term(raft.log.last_index(), Term(term.0 - 1)).next();
                if majority && own <= raft.log.last_index() {
                    has_majority(state, raft, leader, own, out);
                }
            }
            if raft.flushed < index {
                let claim = claim!(
                    "leader-not-flushed"(node, slot),
                    "{node} has not written entry {slot} to its own disk yet, so it does not count itself."
                );
                out.add("dissertation §10.2.1", claim);
            }
        }
    }
}

/// Whether the leader knows that a majority has an entry. Adds a claim for each group of voters in which it does not.
fn has_majority(state: &State<'_>, raft: &Raft, leader: &Leader, slot: LogIndex, out: &mut Claims) -> bool {
    let node = raft.id;
    let term = raft.term;
    let has_entry = |voter: &NodeId| slot <= if *voter == node { raft.flushed } else { leader.matched(*voter) };
    let mut is_enough = true;
    for (group, voters) in voter_groups(raft.members()) {
        let (have, needed): (NodeSet, _) =
            (voters.iter().filter(has_entry).collect(), state.config.quorum_size(voters));
        if have.len() >= needed {
            continue;
        }
        if std::mem::take(&mut is_enough) {
            add_joint(state, raft, out);
        }
        out.waiting_for = out.waiting_for.or(voters.minus(have));
        // Learners and the other group of voters may have it, too.
        let only = if voters == raft.members().all() { "only " } else { "of these only " };
        let voters = Listed(voters);
        let have = Listed(have);
        let claim = claim!(
            "copies-missing"(node, term, slot, needed, voters, have),
            "Entry {slot} must be on the disks of a majority, {needed} of {}{voters}. As far as {node}, the leader of \
             term {term}, knows, {}{have} {} it.",
            group,
            if have.0.is_empty() { "" } else { only },
            if have.0.len() > 1 { "have" } else { "has" }
        );
        out.add("Raft §5.3", claim);
    }
    is_enough
}

/// Says if the leader counts on entries that a node has lost.
pub(super) fn lost_data(state: &State<'_>, node: NodeId, out: &mut Claims) {
    let Some((raft, leader)) = relevant_leader(state, None) else { return };
    let Some(disk) = state.disks.get(node.index()) else { return };
    let log = state.nodes[node.index()].as_ref().map_or(&disk.log, |running| &running.log);
    let matched = leader.matched(node);
    let last = log.last_index();
    let leader = raft.id;
    if node == leader || matched <= last || !raft.members().all().contains(node) {
        return;
    }
    let claim = claim!(
        "not-refilled"(node, last, leader, matched),
        "{leader} still believes that {node} has the log up to entry {matched}, because matchIndex only grows."
    );
    out.add("Raft §5.3", claim);
}
