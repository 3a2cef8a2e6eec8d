//! Answers to "Why?" that hold for any [`Node`]. They state facts: only the protocol knows its rules.

use super::{Member, Node};
use crate::protocol::{
    Claims, ClusterState, Explanation, Point, Protocol, Reason, Statement, Topic, claim, listed, storable,
};
use crate::types::{ClientId, NodeId, NodeSet};

pub(super) fn claims<N: Node>(state: &ClusterState<'_, Member<N>>, topic: Topic<'_>) -> Claims {
    match topic {
        Topic::Uncommitted(slot, asked) => uncommitted(state, slot, asked).into(),
        Topic::NoLeader => no_leader(state).into(),
        Topic::HeldRequest(client, seq) => held(state, client, seq),
        Topic::Rule(mechanism) => Claims::of_rule(mechanism, N::NAME, N::rule_for(mechanism)),
        _ => N::own_claims(state, topic),
    }
}

/// Says which server has queued or dropped a request, and why that server does not commit its next entry.
fn held<N: Node>(state: &ClusterState<'_, Member<N>>, client: ClientId, seq: u64) -> Claims {
    let running = || state.nodes.iter().flatten();
    let has_dropped = |member: &&Member<N>| {
        member.is_leader() && member.waiting.get(&client) == Some(&seq) && member.slot_of((client, seq)).is_none()
    };
    let queued = running().find(|member| member.node.has_queued(client, seq));
    // Only the protocol can say what has become of a request that is neither queued nor in the log.
    let (member, why_dropped) = match (queued, N::WHY_DROPPED, running().find(has_dropped)) {
        (Some(member), _, _) => (member, None),
        (None, Some(why), Some(member)) => (member, Some(why)),
        _ => return Claims::default(),
    };
    let node = member.id;
    let [leader_role, other_role] = N::ROLES;
    let role = if member.is_leader() { leader_role } else { other_role };
    let last = member.last_slot();
    let is_busy = member.committed() < last;
    let claim = match why_dropped {
        Some(what) => claim!("dropped"(client, seq, node), "The {} {node} received the request and {}.", role, what),
        None if is_busy => {
            claim!("queued"(client, seq, node, last), "The {} {node} has queued the request behind entry {last}.", role)
        }
        None => claim!("queued"(client, seq, node), "The {} {node} has queued the request.", role),
    };
    let obstacle = if is_busy {
        uncommitted(state, member.committed() + 1, Some(node))
    } else {
        let all = NodeId::all(Member::<N>::node_count(state.config));
        let waiting_for = all.filter(|other| !(state.connected)(node, *other)).collect();
        Explanation { waiting: Some(node), waiting_for, ..Explanation::default() }
    };
    let mut claims = Claims::from(obstacle);
    claims.list.insert(0, (Point::NotInLog, Statement { section: "", sentence: claim }));
    claims
}

pub(super) fn uncommitted<N: Node>(
    state: &ClusterState<'_, Member<N>>,
    slot: u64,
    asked: Option<NodeId>,
) -> Explanation {
    let running = || state.nodes.iter().filter_map(Option::as_ref);
    let role_word = N::ROLES[0];
    let leaders = running().filter(|member| member.is_leader());
    let Some(leader) = leaders.max_by_key(|member| (Some(member.id) == asked, member.epoch())) else {
        return match running().any(|member| member.committed() >= slot) {
            true => Explanation::default(),
            false => Explanation::because("", storable!("No running server counts entry {slot} as committed.")),
        };
    };
    let id = leader.id;
    let Some(entry) = leader.entry(slot) else {
        return Explanation::because("", storable!("The {role_word} {id} does not have entry {slot}."));
    };
    let own = asked.and_then(|asked| state.nodes.get(asked.index())?.as_ref()?.entry(slot));
    let command = &entry.request.command;
    let state_of_entry = match (own.is_some_and(|own| own.request != entry.request), leader.committed() >= slot) {
        (true, true) => storable!("The {role_word} {id} has committed another entry {slot}, `{command}`."),
        (true, false) => {
            storable!("The {role_word} {id} has another entry {slot}, `{command}`, and has not committed it.")
        }
        (false, true) => storable!("The {role_word} {id} has committed entry {slot}."),
        (false, false) => storable!("The {role_word} {id} has not committed entry {slot}."),
    };
    if leader.committed() >= slot {
        let waiting_for = asked.into_iter().collect();
        return Explanation { waiting: Some(id), waiting_for, ..Explanation::because("", state_of_entry) };
    }
    let holders: NodeSet =
        running().filter(|member| member.entry(slot) == Some(entry)).map(|member| member.id).collect();
    let count = Member::<N>::node_count(state.config);
    let names = listed(holders.iter());
    let copies = holders.len();
    let tally = storable!("It is in the log of {names}: {copies} of {count} servers.");
    let reasons = [state_of_entry, tally];
    // Only the protocol can read its disk.
    let down = NodeId::all(count).filter(|id| state.nodes[id.index()].is_none());
    let unknown = down.map(|id| storable!("{id}'s log is not counted while {id} is down."));
    Explanation {
        reasons: reasons.into_iter().chain(unknown).map(|text| Reason::new("", text)).collect(),
        waiting: Some(id),
        // A server can have the entry, and be unable to say so.
        waiting_for: NodeId::all(count)
            .filter(|other| !holders.contains(*other) || !(state.connected)(id, *other))
            .collect(),
        ..Explanation::default()
    }
}

pub(super) fn no_leader<N: Node>(state: &ClusterState<'_, Member<N>>) -> Explanation {
    let role_word = N::ROLES[0];
    let mut explanation = Explanation::because("", storable!("No running server is the {role_word}."));
    for member in state.nodes.iter().filter_map(Option::as_ref) {
        explanation.electable.insert(member.id);
        let Some(leader) = member.node.leader() else { continue };
        let is_down = state.nodes.get(leader.index()).is_some_and(Option::is_none);
        if is_down {
            explanation.waiting_for.insert(leader);
        }
        let id = member.id;
        let text = if is_down {
            storable!("{id} still follows {leader}, which is down.")
        } else {
            storable!("{id} still follows {leader}.")
        };
        explanation.reasons.push(Reason::new("", text));
    }
    explanation
}
