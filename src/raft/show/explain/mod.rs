//! The claims that "Why?" makes about the rules of Raft. `playground::explain` adds crashes, cut links and delays.

mod entries;
mod members;
mod no_leader;
mod requests;
mod timing;

use crate::protocol::{Claims, ClusterState, Listed, Topic, claim, listed};
use crate::raft::state::{Leader, Role};
use crate::raft::{Members, Raft};
use crate::types::{NodeId, NodeSet};

type State<'a> = ClusterState<'a, Raft>;

pub(in crate::raft) fn claims(state: &State<'_>, topic: Topic<'_>) -> Claims {
    let mut claims = Claims::default();
    let config = state.config;
    let out = &mut claims;
    match topic {
        Topic::Uncommitted(slot, asked) => entries::uncommitted(state, slot, asked, out),
        Topic::NoLeader => no_leader::explain(state, out),
        Topic::Committed(slot) => out.add(
            "Raft §5.4",
            claim!(
                "never-overwritten"(slot),
                "It is never overwritten as long as the disks keep their data, because no node without it wins a \
                 later term."
            ),
        ),
        Topic::HeldRequest(client, seq) => requests::held(state, (client, seq), out),
        Topic::Busy(node) => requests::busy(state, node, out),
        Topic::LostData(node) => entries::lost_data(state, node, out),
        Topic::Quorum(node) => quorum(state, node, out),
        Topic::Timing(delays, node) => timing::compare(state, delays, node, out),
        Topic::Repeated if !config.sessions => out.add(
            "dissertation §6.3",
            claim!(
                "no-sessions"(),
                "With `sessions = false`, a node does not recognise a request that it has applied."
            ),
        ),
        Topic::Repeated | Topic::Chosen(_) | Topic::RemovedNode | Topic::ReturningNode => {}
    }
    claims
}

/// Says if a leader cannot exchange messages with a majority.
fn quorum(state: &State<'_>, node: NodeId, out: &mut Claims) {
    let Some(raft) = &state.nodes[node.index()] else { return };
    // A paused leader is connected to no node, not even to itself.
    if !(state.connected)(node, node) {
        return;
    }
    for (group, voters) in voter_groups(raft.members()) {
        let reached: NodeSet = voters.iter().filter(|other| (state.connected)(node, *other)).collect();
        if reached.len() >= state.config.quorum_size(voters) {
            continue;
        }
        let joint = raft.members().is_joint();
        let only = if reached.is_empty() { "" } else { "only " };
        let claim = claim!(
            "leader-without-majority"(node, reached = Listed(reached), voters = Listed(voters), joint),
            "{node} reaches no majority{}, it exchanges messages with {}{reached}.",
            match joint {
                true => format!(" of {group}{}, which its joint configuration needs: of these", listed(voters.iter())),
                false => ": of the voters".to_string(),
            },
            only
        );
        out.add(if joint { "Raft §6" } else { "Raft §5.3" }, claim);
        (out.waiting, out.waiting_for) = (Some(node), out.waiting_for.or(voters.minus(reached)));
    }
}

/// The running nodes that believe that they lead.
fn leaders<'a>(state: &State<'a>) -> impl Iterator<Item = (&'a Raft, &'a Leader)> + use<'a> {
    state.nodes.iter().filter_map(Option::as_ref).filter_map(|node| match &node.role {
        Role::Leader(leader) => Some((node, &**leader)),
        _ => None,
    })
}

/// The leader whose view counts: `asked` if it leads, else the leader of the latest term.
fn relevant_leader<'a>(state: &State<'a>, asked: Option<NodeId>) -> Option<(&'a Raft, &'a Leader)> {
    leaders(state).max_by_key(|(node, _)| (Some(node.id) == asked, node.term))
}

/// The sets of voters that each need a majority, with the words before their names. In a joint configuration there are
/// two.
fn voter_groups(members: &Members) -> impl Iterator<Item = (&'static str, NodeSet)> + use<> {
    let new = if members.is_joint() { "the new members " } else { "" };
    let old = members.is_joint().then_some(("the old members ", members.outgoing));
    old.into_iter().chain([(new, members.voters)])
}
