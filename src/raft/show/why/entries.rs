//! Why a leader has not committed an entry, and which lost entries it counts on.

use super::replicas::{add_missing_replicas, known_replicas};
use super::{State, relevant_leader};
use crate::protocol::{Claims, Point, claim};
use crate::raft::Raft;
use crate::raft::bugs::RaftBug;
use crate::raft::state::Leader;
use crate::types::{LogIndex, NodeId, Term};

/// Explains why the leader's `commitIndex` has not reached `slot`. `asked` is the node whose entry is meant.
pub(super) fn uncommitted(state: &State<'_>, slot: u64, asked: Option<NodeId>, out: &mut Claims) {
    let Some((raft, leader)) = relevant_leader(state, asked) else {
        let claim = claim!("only-leaders-commit"(), "Only a leader commits entries, and no node leads.");
        return out.state(Point::NoLeaderToCommit, "Raft §5.3", claim);
    };
    let node = raft.id;
    let term = raft.term;
    let index = LogIndex(slot);
    out.waiting = Some(node);
    if index <= raft.commit {
        return;
    }

    // The leader can commit the entry only if it has that very entry: one with the same index and term.
    let Some(entry_term) = raft.log.term_at(index) else {
        let last = raft.log.last_index();
        let claim = claim!(
            "leader-lacks-entry"(node, term, slot, last),
            "{node} leads term {term} and has no entry {slot}: its log has {last} {}.",
            if last.0 == 1 { "entry" } else { "entries" }
        );
        return out.state(Point::LeaderLacksEntry, "Raft §5.3", claim);
    };
    let asked_node = asked.and_then(|id| state.nodes.get(id.index())?.as_ref());
    let asked_term = asked_node.and_then(|asked| asked.log.term_at(index));
    if asked_term.is_some_and(|asked_term| asked_term != entry_term) {
        let claim = claim!(
            "leader-has-other-entry"(node, term, slot, entry_term),
            "{node} leads term {term} and has a different entry {slot}, from term {entry_term}."
        );
        return out.state(Point::LeaderLacksEntry, "Raft §5.3", claim);
    }

    explain_commit_rule(state, raft, leader, index, entry_term, out);
}

/// Says which conditions of the commit rule the leader's entry at `index`, of `entry_term`, does not meet yet.
fn explain_commit_rule(
    state: &State<'_>,
    raft: &Raft,
    leader: &Leader,
    index: LogIndex,
    entry_term: Term,
    out: &mut Claims,
) {
    let node = raft.id;
    let term = raft.term;
    let slot = index.0;
    let has_majority = state.config.is_majority(raft.members(), known_replicas(raft, leader, index));
    if !has_majority {
        add_missing_replicas(state, raft, leader, index, out);
    }

    let counts_own_term_only = state.config.own_term_only && !state.config.has_bug(RaftBug::CommitOldTerm);
    let first_uncommitted = raft.commit.next();
    if raft.is_commit_loop_stuck(state.config)
        && let Some(old_term) = raft.log.term_at(first_uncommitted)
    {
        let claim = claim!(
            "commit-loop-stuck"(node, slot = first_uncommitted, entry_term = old_term),
            "Because of an injected bug, {node} commits nothing: its commit loop stops at entry {slot}, which is from \
             the earlier term {entry_term}."
        );
        out.state(Point::EarlierTerm, "Raft §5.4.2", claim);
    } else if entry_term < term && counts_own_term_only {
        let claim = claim!(
            "entry-of-earlier-term"(node, term, slot, entry_term, majority = has_majority),
            "{} {slot}{} is from term {entry_term}, and a leader counts copies only for entries from its own term. So \
             {node} commits it only along with an entry from term {term}.",
            if has_majority { "A majority has entry" } else { "Besides, entry" },
            if has_majority { ", but it" } else { "" }
        );
        out.state(Point::EarlierTerm, "Raft §5.4.2", claim);
        // If that is the only obstacle, the entry waits for the leader's first own entry, so explain that one.
        let last = raft.log.last_index();
        let last_of_earlier_terms = raft.log.find_conflict_by_term(last, Term(term.0 - 1));
        let first_own = last_of_earlier_terms.next();
        if has_majority && first_own <= last {
            add_missing_replicas(state, raft, leader, first_own, out);
        }
    }

    if raft.flushed < index {
        let claim = claim!(
            "leader-not-flushed"(node, slot),
            "{node} has not written entry {slot} to its own disk yet, so it does not count itself."
        );
        out.state(Point::LeaderNotFlushed, "dissertation §10.2.1", claim);
    }
}

/// Says if the leader counts on entries that a node has lost.
pub(super) fn lost_data(state: &State<'_>, node: NodeId, out: &mut Claims) {
    let Some((raft, leader)) = relevant_leader(state, None) else { return };
    let Some(disk) = state.disks.get(node.index()) else { return };
    let log = state.nodes[node.index()].as_ref().map_or(&disk.log, |running| &running.log);
    let matched = leader.matched(node);
    let last = log.last_index();
    // The leader's `matchIndex` for itself and for former members means nothing.
    let is_follower = node != raft.id && raft.members().all().contains(node);
    let lacks_acknowledged_entries = last < matched;
    if !is_follower || !lacks_acknowledged_entries {
        return;
    }
    let claim = claim!(
        "not-refilled"(node, last, leader = raft.id, matched),
        "{leader} still believes that {node} has the log up to entry {matched}, because matchIndex only grows."
    );
    out.state(Point::StaleMatchIndex, "Raft §5.3", claim);
}
