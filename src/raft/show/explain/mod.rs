//! The claims that "Why?" makes about the rules of Raft. `playground::explain` adds crashes, cut links and delays.

mod entries;
mod no_leader;
mod requests;
mod timing;

use crate::protocol::{Claims, ClusterState, Listed, Topic, claim};
use crate::quorum::VoteResult;
use crate::raft::state::{Leader, Role};
use crate::raft::{Members, Raft};
use crate::types::{NodeId, NodeSet};

type State<'a> = ClusterState<'a, Raft>;

pub(in crate::raft) fn claims(state: &State<'_>, topic: Topic<'_>) -> Claims {
    let mut claims = Claims::default();
    let (config, out) = (state.config, &mut claims);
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
        Topic::RemovedNode if !config.withhold_votes => {
            let (option, effect) = ("withhold_votes", "a node that hears its leader ignores candidates");
            out.add(
                "dissertation §4.2.3",
                claim!("option-helps"(option), "The option `{option}` helps: with it, {}.", effect),
            );
        }
        Topic::ReturningNode if !config.pre_vote => {
            let option = "pre_vote";
            let effect = "a node that gets no answers from a majority keeps its term, and so disturbs no other node";
            out.add(
                "dissertation §9.6",
                claim!("option-helps"(option), "The option `{option}` helps: with it, {}.", effect),
            );
        }
        Topic::RemovedNode | Topic::ReturningNode => {}
    }
    claims
}

/// Says if a leader cannot exchange messages with a majority.
fn quorum(state: &State<'_>, node: NodeId, out: &mut Claims) {
    let Some(raft) = &state.nodes[node.index()] else { return };
    let reached: NodeSet = raft.members().electorate().iter().filter(|other| (state.connected)(node, *other)).collect();
    // A paused leader is connected to no node, not even to itself.
    if !(state.connected)(node, node) || raft.members().vote_result(reached, NodeSet::EMPTY) == VoteResult::Won {
        return;
    }
    let claim = claim!(
        "leader-without-majority"(node, reached = Listed(reached)),
        "{node} reaches no majority: of the voters, it exchanges messages with {}{reached}.",
        if reached.is_empty() { "" } else { "only " }
    );
    out.add("Raft §5.3", claim);
    if !state.config.check_quorum {
        let (option, effect) =
            ("check_quorum", "such a leader steps down, so that clients and followers look for another one");
        out.add(
            "dissertation §6.2",
            claim!("option-helps"(option), "The option `{option}` helps: with it, {}.", effect),
        );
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

/// Says that a joint configuration needs two majorities.
fn add_joint(members: &Members, out: &mut Claims) {
    if members.is_joint() {
        let claim = claim!(
            "members-changing"(old = Listed(members.outgoing), new = Listed(members.voters)),
            "The members are changing from {old} to {new}. Until that is done, each election and each commit needs a \
             majority of the old members and a majority of the new members."
        );
        out.add("Raft §6", claim);
    }
}
