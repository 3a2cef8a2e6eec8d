//! Why a node holds back a request that is in no log, or refuses it.

use super::members::add_joint;
use super::{State, entries, leaders, voter_groups};
use crate::protocol::{Claims, Listed, claim};
use crate::raft::Raft;
use crate::raft::state::{Leader, LeaderRead, Reader};
use crate::types::{ClientId, NodeId, NodeSet};

/// Explains the nodes that hold the request with this client and number.
pub(super) fn held(state: &State<'_>, origin: (ClientId, u64), out: &mut Claims) {
    for raft in state.nodes.iter().filter_map(Option::as_ref) {
        let Some(read) = raft.follower_reads.iter().find(|read| read.request.origin == Some(origin)) else { continue };
        let node = raft.id;
        let applied = raft.applied;
        let claim = match read.index {
            Some(index) => claim!(
                "read-behind"(node, index, applied),
                "{node} answers the read once it has applied entry {index}, the read index. Its lastApplied is {applied}."
            ),
            None => {
                claim!("read-index-missing"(node), "{node} has asked a leader for the read index, and has none yet.")
            }
        };
        out.add("dissertation §6.4", claim);
        out.waiting = Some(node);
        out.waiting_for = raft.leader().into_iter().collect();
    }
    for (raft, leader) in leaders(state) {
        let is_held = leader.held.iter().any(|(request, _)| request.origin == Some(origin));
        if let Some(transfer) = leader.transfer.filter(|_| is_held) {
            let claim = claim!(
                "held-for-transfer"(node = raft.id, target = transfer.target),
                "{node} holds the request back, because it is handing over leadership to {target}."
            );
            out.add("dissertation §3.10", claim);
            out.waiting = Some(raft.id);
            out.waiting_for = NodeSet::EMPTY.with(transfer.target);
        }
        let is_it = |read: &&LeaderRead| match &read.reader {
            Reader::Client(request) => request.origin == Some(origin),
            Reader::Follower(_, of) => *of == origin,
        };
        if let Some(read) = leader.reads.iter().find(is_it) {
            out.waiting_for = NodeSet::EMPTY;
            unconfirmed_read(state, raft, leader, read, out);
        }
    }
}

fn unconfirmed_read(state: &State<'_>, raft: &Raft, leader: &Leader, read: &LeaderRead, out: &mut Claims) {
    let node = raft.id;
    let term = raft.term;
    if read.round.is_none() && !raft.has_committed_in_term() {
        let claim = claim!(
            "read-needs-commit"(node, term),
            "{node} answers no read before it has committed an entry of term {term}: only then does it know all \
             committed entries."
        );
        out.add("dissertation §6.4", claim);
        return entries::uncommitted(state, raft.commit.0 + 1, Some(node), out);
    }
    // A read without a round waits for the round in progress first.
    let round = read.round.or_else(|| leader.reads.iter().find_map(|read| read.round)).unwrap_or(u64::MAX);
    let has_answered =
        |id: &NodeId| *id == node || leader.progress.get(id.index()).is_some_and(|peer| peer.round >= round);
    out.waiting = Some(node);
    add_joint(state, raft, out);
    for (group, voters) in voter_groups(raft.members()) {
        let (have, needed): (NodeSet, _) =
            (voters.iter().filter(has_answered).collect(), state.config.quorum_size(voters));
        if have.len() < needed {
            let claim = claim!(
                "read-unconfirmed"(node, needed, voters = Listed(voters), have = Listed(have)),
                "Before {node} answers a read, a majority, {needed} of {}{voters}, must confirm that it still leads. So \
                 far {}{have} {}.",
                group,
                if have.is_empty() { "" } else { "only " },
                if have.len() > 1 { "have" } else { "has" }
            );
            out.add("dissertation §6.4", claim);
            out.waiting_for = out.waiting_for.or(voters.minus(have));
        }
    }
}

/// Explains the limit of uncommitted entries, and why these are not committed.
pub(super) fn busy(state: &State<'_>, node: NodeId, out: &mut Claims) {
    let Some((raft, leader)) = leaders(state).find(|(raft, _)| raft.id == node) else { return };
    let bytes = leader.uncommitted_bytes();
    let limit = state.config.uncommitted_bytes;
    if limit > 0 && raft.commit < raft.log.last_index() {
        let claim = claim!(
            "back-pressure"(node, bytes, limit),
            "{node} has {bytes} bytes of entries beyond its commitIndex, and refuses requests that would take it over \
             {limit} (`uncommitted_bytes`)."
        );
        out.add("", claim);
        entries::uncommitted(state, raft.commit.0 + 1, Some(node), out);
    }
}
