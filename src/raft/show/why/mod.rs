//! The claims that "Why?" makes about the rules of Raft. `playground::explain` adds crashes, cut links and delays.

mod entries;
mod logs;
mod members;
mod no_leader;
mod replicas;
mod requests;
mod rules;
mod timing;

use crate::kv::Read;
use crate::protocol::{Claims, ClusterState, Mechanism, Point, Protocol, Topic, claim};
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
        Topic::Committed(slot) => out.state(
            Point::NeverOverwritten,
            "Raft §5.4",
            claim!(
                "never-overwritten"(slot),
                "Entry {slot} is never overwritten as long as the disks keep their data, because no node without it \
                 wins a later term."
            ),
        ),
        Topic::Safe(entry) => _ = logs::safe(state, entry, out),
        Topic::Electable => logs::electable(state, out),
        Topic::HeldRequest(client, seq) => requests::held(state, (client, seq), out),
        Topic::Busy(node) => requests::busy(state, node, out),
        Topic::LostData(node) => entries::lost_data(state, node, out),
        Topic::Timing(delays) => timing::explain(state, delays, out),
        Topic::Rule(Mechanism::KeepsLead) if config.check_quorum => {
            return self::claims(state, Topic::Rule(Mechanism::CheckQuorum));
        }
        Topic::Rule(Mechanism::ReadIndex) if config.reads == Read::Lease && !config.withhold_votes => out.add(
            "dissertation §6.4.1",
            claim!(
                "lease-unused"(),
                "A lease needs `withhold_votes = true`. Without it, a leader answers a read only after a majority has \
                 confirmed that it still leads."
            ),
        ),
        Topic::Rule(mechanism) => {
            return Claims::of_rule(mechanism, Raft::VOCABULARY.protocol, rules::rule_for(mechanism));
        }
        Topic::Repeated if !config.sessions => out.state(
            Point::NoSessions,
            "dissertation §6.3",
            claim!(
                "no-sessions"(),
                "With `sessions = false`, a node does not recognize a request that it has already applied."
            ),
        ),
        _ => {}
    }
    claims
}

/// The nodes that are not down.
fn running<'a>(state: &State<'a>) -> impl DoubleEndedIterator<Item = &'a Raft> + use<'a> {
    state.nodes.iter().filter_map(Option::as_ref)
}

/// Those of `nodes` with which `from` can exchange messages. That includes itself, unless it is down or paused.
fn reachable_from(state: &State<'_>, from: NodeId, nodes: NodeSet) -> NodeSet {
    nodes.iter().filter(|other| (state.connected)(from, *other)).collect()
}

/// The running nodes that believe that they lead.
fn leaders<'a>(state: &State<'a>) -> impl Iterator<Item = (&'a Raft, &'a Leader)> + use<'a> {
    running(state).filter_map(|node| match &node.role {
        Role::Leader(leader) => Some((node, &**leader)),
        _ => None,
    })
}

/// The leader whose view counts: `asked` if it leads, else the leader of the latest term.
fn relevant_leader<'a>(state: &State<'a>, asked: Option<NodeId>) -> Option<(&'a Raft, &'a Leader)> {
    leaders(state).max_by_key(|(node, _)| (Some(node.id) == asked, node.term))
}

/// Spells out a small count, so that it stands apart from the indexes, terms and node names around it.
fn in_words(count: u32) -> String {
    const WORDS: [&str; 10] = ["zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];
    WORDS.get(count as usize).map_or_else(|| count.to_string(), ToString::to_string)
}

/// A set of voters that needs a majority of its own.
#[derive(Clone, Copy)]
struct VoterGroup {
    /// The words before the names of the voters, with a trailing space. Empty if there is only one group.
    prefix: &'static str,
    voters: NodeSet,
}

/// The old and the new voters of a joint configuration, in that order, or else the one group of all voters.
fn voter_groups(members: &Members) -> impl Iterator<Item = VoterGroup> + use<> {
    let is_joint = members.is_joint();
    let old = VoterGroup { prefix: "the old members ", voters: members.outgoing };
    let new = VoterGroup { prefix: if is_joint { "the new members " } else { "" }, voters: members.voters };
    is_joint.then_some(old).into_iter().chain([new])
}
