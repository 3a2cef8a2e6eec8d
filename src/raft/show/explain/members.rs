//! Which members count. Each node goes by its own log, so while a change is not committed, that depends on the node.

use std::borrow::Cow;

use super::{State, voter_groups};
use crate::protocol::{Claims, Effects, Listed, Protocol, claim, listed};
use crate::quorum::VoteResult;
use crate::raft::{Members, Raft};
use crate::types::{LogIndex, NodeId, NodeSet, Term};

/// The nodes that know any voters. One that is down is in the state that it would restart with.
pub(super) fn all_nodes<'a>(state: &State<'a>) -> Vec<Cow<'a, Raft>> {
    let count = u8::try_from(state.nodes.len()).unwrap_or(u8::MAX);
    let all = NodeId::all(count).zip(state.nodes.iter().zip(&state.disks));
    let nodes = all.map(|(id, (node, disk))| match node {
        Some(node) => Cow::Borrowed(node),
        None => Cow::Owned(Raft::from_disk(id, state.config, disk, &mut Effects::default())),
    });
    nodes.filter(|node| !node.members().electorate().is_empty()).collect()
}

pub(super) fn log_end(node: &Raft) -> (Term, LogIndex) {
    (node.log.last_term(), node.log.last_index())
}

fn agree(a: &Members, b: &Members) -> bool {
    (a.voters, a.outgoing) == (b.voters, b.outgoing)
}

/// The nodes whose logs would get them a majority if all nodes ran and all links worked.
pub(super) fn eligible<'a>(all: &'a [Cow<'_, Raft>]) -> impl Iterator<Item = &'a Raft> {
    all.iter().map(|node| &**node).filter(|node| {
        let newer: NodeSet = all.iter().filter(|other| log_end(other) > log_end(node)).map(|other| other.id).collect();
        let votes = node.members().electorate().minus(newer);
        node.may_campaign() && node.members().vote_result(votes, NodeSet::EMPTY) == VoteResult::Won
    })
}

/// Whether every node that could be elected has these members.
pub(super) fn is_agreed(all: &[Cow<'_, Raft>], members: &Members) -> bool {
    eligible(all).all(|node| agree(node.members(), members))
}

/// Says that the joint configuration of a node needs two majorities.
pub(super) fn add_joint(state: &State<'_>, raft: &Raft, out: &mut Claims) {
    let members = raft.members();
    if !members.is_joint() {
        return;
    }
    let node = raft.id;
    let agreed = is_agreed(&all_nodes(state), members);
    let claim = claim!(
        "members-changing"(old = Listed(members.outgoing), new = Listed(members.voters), node, agreed),
        "{} members are changing from {old} to {new}. Until that is done, {} needs a majority of the old members and a \
         majority of the new members.",
        if agreed { "The".to_string() } else { format!("In the log of {node}, the") },
        if agreed { "each election and each commit".to_string() } else { node.to_string() }
    );
    out.add("Raft §6", claim);
}

/// Says if a log that is at least as up to date as that of a node, which could be elected, has other members.
pub(super) fn add_disagreement(all: &[Cow<'_, Raft>], raft: &Raft, out: &mut Claims) {
    let newest = all.iter().map(|node| &**node).max_by_key(|node| log_end(node));
    let Some(other) = newest.into_iter().chain(eligible(all)).find(|node| !agree(node.members(), raft.members()))
    else {
        return;
    };
    let majorities = |members: &Members| {
        let majority = |(group, voters): (&str, NodeSet)| format!("of {group}{}", listed(voters.iter()));
        voter_groups(members).map(majority).collect::<Vec<_>>().join(" and ")
    };
    let nodes = Listed(all.iter().filter(|node| agree(node.members(), other.members())).map(|node| node.id).collect());
    let claim = claim!(
        "change-not-committed"(
            nodes,
            voters = Listed(other.members().electorate()),
            node = raft.id,
            own = Listed(raft.members().electorate())
        ),
        "A change of the members is not committed. Only the {} of {nodes} {} for a majority {}, while {node} needs a \
         majority {}.",
        nodes.verb("log", "logs"),
        nodes.verb("asks", "ask"),
        majorities(other.members()),
        majorities(raft.members())
    );
    out.add("Raft §6", claim);
}

/// Says which of the nodes that start elections are no voters for any node that could be elected.
pub(super) fn add_non_voters(all: &[Cow<'_, Raft>], out: &mut Claims) {
    let Some(newest) = all.iter().max_by_key(|node| log_end(node)) else { return };
    let voters =
        eligible(all).fold(newest.members().electorate(), |voters, node| voters.or(node.members().electorate()));
    let nodes = Listed(out.electable.minus(voters));
    if nodes.0.is_empty() {
        return;
    }
    // The others include nodes whose addition was overwritten, and those whose removal no node knows to be committed.
    let was_voter =
        |node: &Raft| node.membership.from(node.commit).next().is_some_and(|it| it.electorate().contains(node.id));
    let knows_removal = |node: &Raft| {
        log_end(node) == log_end(newest)
            && node.membership.from(node.commit).all(|members| members.electorate().and(nodes.0).is_empty())
    };
    let committed = all.iter().any(|node| knows_removal(node))
        && all.iter().filter(|node| nodes.0.contains(node.id)).all(|node| was_voter(node));
    let claim = claim!(
        "removed-but-campaigning"(nodes, committed),
        "According to the most up-to-date log, {nodes} {} still {} elections.",
        match committed {
            true => nodes.verb(
                "is removed from the voters, but does not know that this is committed and",
                "are removed from the voters, but do not know that this is committed and"
            ),
            false => nodes.verb("is not among the voters, but", "are not among the voters, but"),
        },
        nodes.verb("starts", "start")
    );
    out.add("dissertation §4.2.3", claim);
}
