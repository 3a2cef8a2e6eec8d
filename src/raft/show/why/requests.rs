//! Why a node holds back a request that is in no log, or refuses it.

use super::members::add_joint;
use super::{State, VoterGroup, entries, in_words, leaders, running, voter_groups};
use crate::protocol::{Claims, Point, claim};
use crate::raft::Raft;
use crate::raft::progress::Progress;
use crate::raft::state::{FollowerRead, Leader, LeaderRead};
use crate::types::{ClientId, NodeId, NodeSet};

/// Explains why nodes hold back the request with this client and number.
pub(super) fn held(state: &State<'_>, origin: (ClientId, u64), out: &mut Claims) {
    for raft in running(state) {
        if let Some(read) = raft.follower_reads.iter().find(|read| read.request.origin == Some(origin)) {
            waiting_follower_read(raft, read, out);
        }
    }
    for (raft, leader) in leaders(state) {
        let is_held = leader.held.iter().any(|held| held.request.origin == Some(origin));
        if is_held && let Some(transfer) = leader.transfer {
            let claim = claim!(
                "held-for-transfer"(node = raft.id, target = transfer.target),
                "{node} holds the request back, because it is handing over leadership to {target}."
            );
            out.state(Point::HeldForTransfer, "dissertation §3.10", claim);
            out.waiting = Some(raft.id);
            out.waiting_for = NodeSet::EMPTY.with(transfer.target);
        }
        if let Some(read) = leader.reads.iter().find(|read| read.reader.origin() == Some(origin)) {
            // If a follower waits for this leader, what the leader waits for is the deeper cause, and replaces that.
            out.waiting_for = NodeSet::EMPTY;
            unconfirmed_read(state, raft, leader, read, out);
        }
    }
}

/// Explains why a follower has not answered a read: it lacks the read index, or the entries up to there.
fn waiting_follower_read(raft: &Raft, read: &FollowerRead, out: &mut Claims) {
    let node = raft.id;
    let claim = match read.index {
        Some(index) => claim!(
            "read-behind"(node, index, applied = raft.applied),
            "{node} answers the read once it has applied entry {index}, the read index. Its lastApplied is {applied}."
        ),
        None => claim!("read-index-missing"(node), "{node} has asked a leader for the read index, and has none yet."),
    };
    let point = if read.index.is_some() { Point::ReadBehind } else { Point::ReadIndexMissing };
    out.state(point, "dissertation §6.4", claim);
    out.waiting = Some(node);
    out.waiting_for = raft.leader().into_iter().collect();
}

/// Explains why a leader has not answered a read: it has yet to commit in its term, or to hear from a majority.
fn unconfirmed_read(state: &State<'_>, raft: &Raft, leader: &Leader, read: &LeaderRead, out: &mut Claims) {
    let node = raft.id;
    let term = raft.term;
    if read.round.is_none() && !raft.has_committed_in_term() {
        let claim = claim!(
            "read-needs-commit"(node, term),
            "{node} holds back reads until it has committed an entry from term {term}, because only then does it know \
             which entries are committed."
        );
        out.state(Point::ReadNeedsCommit, "dissertation §6.4", claim);
        return entries::uncommitted(state, raft.commit.0 + 1, Some(node), out);
    }

    // A read without a round waits for the round in progress first.
    let round_in_progress = leader.reads.iter().find_map(|read| read.round);
    let awaited_round = read.round.or(round_in_progress);
    let has_reached_round = |peer: &Progress| awaited_round.is_some_and(|awaited| peer.round >= awaited);
    let has_answered = |id: &NodeId| *id == node || leader.progress.get(id.index()).is_some_and(has_reached_round);

    out.waiting = Some(node);
    add_joint(state, raft, out);
    for VoterGroup { prefix, voters } in voter_groups(raft.members()) {
        let have: NodeSet = voters.iter().filter(has_answered).collect();
        let needed = state.config.quorum_size(voters);
        if have.len() < needed {
            let claim = claim!(
                "read-unconfirmed"(node, needed, voters, have),
                "Before {node} answers a read, {} of {} must confirm that it still leads. So far {}{have} {}.",
                in_words(needed),
                if prefix.is_empty() { "the voters" } else { prefix.trim_end() },
                if have.is_empty() { "" } else { "only " },
                if have.len() > 1 { "have" } else { "has" }
            );
            out.state(Point::ReadUnconfirmed, "dissertation §6.4", claim);
            out.waiting_for = out.waiting_for.or(voters.minus(have));
        }
    }
}

/// Explains the limit of uncommitted entries, and why these are not committed.
pub(super) fn busy(state: &State<'_>, node: NodeId, out: &mut Claims) {
    let Some((raft, leader)) = leaders(state).find(|(raft, _)| raft.id == node) else { return };
    let bytes = leader.uncommitted_bytes();
    let limit = state.config.uncommitted_bytes;
    let has_uncommitted_entries = raft.commit < raft.log.last_index();
    if limit > 0 && has_uncommitted_entries {
        let claim = claim!(
            "back-pressure"(node, bytes, limit),
            "{node} has {bytes} bytes of entries beyond its commitIndex, and refuses requests that would take it over \
             {limit} (`uncommitted_bytes`)."
        );
        out.state(Point::BackPressure, "", claim);
        entries::uncommitted(state, raft.commit.0 + 1, Some(node), out);
    }
}
