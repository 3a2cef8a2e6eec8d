//! Answers to "Why?" that hold for any [`Node`]. They state facts: only the protocol knows its rules.

use super::{Member, Node};
use crate::protocol::{ClusterState, Explanation, Protocol, Reason, listed};
use crate::types::{NodeId, NodeSet};

pub(super) fn uncommitted<N: Node>(
    state: &ClusterState<'_, Member<N>>,
    slot: u64,
    asked: Option<NodeId>,
) -> Explanation {
    let (running, role) = (|| state.nodes.iter().filter_map(Option::as_ref), N::ROLES[0]);
    let leaders = running().filter(|member| member.is_leader());
    let Some(leader) = leaders.max_by_key(|member| (Some(member.id) == asked, member.epoch())) else {
        return Explanation::because("", format!("No running server knows that entry {slot} is committed."));
    };
    let id = leader.id;
    let Some(entry) = leader.entry(slot) else {
        return Explanation::because("", format!("The {role} {id} does not have entry {slot}."));
    };
    let holders: NodeSet =
        running().filter(|member| member.entry(slot) == Some(entry)).map(|member| member.id).collect();
    let count = Member::<N>::node_count(state.config);
    let copies = format!("It is in the log of {}: {} of {count} servers.", listed(holders.iter()), holders.len());
    let reasons = [format!("The {role} {id} has not committed entry {slot}."), copies];
    // Only the protocol can read its disk.
    let down = NodeId::all(count).filter(|id| state.nodes[id.index()].is_none());
    let unknown = down.map(|id| format!("The log of {id} is not counted while {id} is down."));
    Explanation {
        reasons: reasons.into_iter().chain(unknown).map(|text| Reason::new("", text)).collect(),
        waiting: Some(id),
        waiting_for: NodeSet::first(count).minus(holders),
        ..Explanation::default()
    }
}

pub(super) fn no_leader<N: Node>(state: &ClusterState<'_, Member<N>>) -> Explanation {
    let role = N::ROLES[0];
    let mut explanation = Explanation::because("", format!("No running server is the {role}."));
    for member in state.nodes.iter().filter_map(Option::as_ref) {
        explanation.electable.insert(member.id);
        let Some(leader) = member.node.leader() else { continue };
        let is_down = state.nodes.get(leader.index()).is_some_and(Option::is_none);
        if is_down {
            explanation.waiting_for.insert(leader);
        }
        let text = format!("{} still follows {leader}{}.", member.id, if is_down { ", which is down" } else { "" });
        explanation.reasons.push(Reason::new("", text));
    }
    explanation
}
