//! Which members count. Each node goes by its own log, so while a change is not committed, that depends on the node.

use std::borrow::Cow;

use super::{State, VoterGroup, voter_groups};
use crate::protocol::{Claims, Effects, Point, Protocol, claim, listed};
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

/// The term and index of a node's last entry. The higher pair belongs to the more up-to-date log (§5.4.1).
pub(super) fn log_end(node: &Raft) -> (Term, LogIndex) {
    (node.log.last_term(), node.log.last_index())
}

/// The node with the most up-to-date log.
pub(super) fn newest<'a>(all: &'a [Cow<'_, Raft>]) -> Option<&'a Raft> {
    all.iter().map(|node| &**node).max_by_key(|node| log_end(node))
}

/// Whether two configurations need the same majorities. Learners make no difference to that.
fn have_same_voters(a: &Members, b: &Members) -> bool {
    (a.voters, a.outgoing) == (b.voters, b.outgoing)
}

/// The nodes whose logs would get them a majority if all nodes ran and all links worked.
pub(super) fn eligible<'a>(all: &'a [Cow<'_, Raft>]) -> impl Iterator<Item = &'a Raft> {
    all.iter().map(|node| &**node).filter(|node| {
        let newer: NodeSet = all.iter().filter(|other| log_end(other) > log_end(node)).map(|other| other.id).collect();
        let votes = node.members().electorate().minus(newer);
        node.may_campaign() && node.members().is_majority(votes)
    })
}

/// Whether every node that could be elected has these members.
pub(super) fn is_agreed(all: &[Cow<'_, Raft>], members: &Members) -> bool {
    eligible(all).all(|node| have_same_voters(node.members(), members))
}

/// If a node is in a joint configuration, says that this needs two majorities.
pub(super) fn add_joint(state: &State<'_>, raft: &Raft, out: &mut Claims) {
    let members = raft.members();
    if !members.is_joint() {
        return;
    }
    let node = raft.id;
    let agreed = is_agreed(&all_nodes(state), members);
    let claim = claim!(
        "members-changing"(old = members.outgoing, new = members.voters, node, agreed),
        "{} members are changing from {old} to {new}. Until that is done, {} needs a majority of the old members and a \
         majority of the new members.",
        if agreed { "The".to_string() } else { format!("In {node}'s log, the") },
        if agreed { "each election and each commit".to_string() } else { node.to_string() }
    );
    out.state(Point::JointConsensus, "Raft §6", claim);
}

/// Says if the most up-to-date log, or that of a node that could be elected, has other voters than the log of `raft`.
pub(super) fn add_disagreement(all: &[Cow<'_, Raft>], raft: &Raft, out: &mut Claims) {
    let mut relevant_nodes = newest(all).into_iter().chain(eligible(all));
    let Some(other) = relevant_nodes.find(|node| !have_same_voters(node.members(), raft.members())) else { return };
    // For example: "of the old members n1 and n2 and of the new members n2 and n3"
    let majorities = |members: &Members| {
        let majority = |VoterGroup { prefix, voters }| format!("of {prefix}{}", listed(voters.iter()));
        voter_groups(members).map(majority).collect::<Vec<_>>().join(" and ")
    };
    let like_other = all.iter().filter(|node| have_same_voters(node.members(), other.members()));
    let nodes: NodeSet = like_other.map(|node| node.id).collect();
    let claim = claim!(
        "change-not-committed"(
            nodes,
            voters = other.members().electorate(),
            node = raft.id,
            own = raft.members().electorate()
        ),
        "A membership change is not committed. Only the {} of {nodes} {} for a majority {}, while {node} needs a \
         majority {}.",
        nodes.verb("log", "logs"),
        nodes.verb("asks", "ask"),
        majorities(other.members()),
        majorities(raft.members())
    );
    out.state(Point::UncommittedChange, "Raft §6", claim);
}

/// Names the nodes in `out.electable` that still start elections although they are no longer voters: neither by the
/// most up-to-date log, nor by that of any node that could be elected.
pub(super) fn add_non_voters(all: &[Cow<'_, Raft>], out: &mut Claims) {
    let Some(newest) = newest(all) else { return };
    let mut voters = newest.members().electorate();
    for node in eligible(all) {
        voters = voters.or(node.members().electorate());
    }
    let non_voters = out.electable.minus(voters);
    if non_voters.is_empty() {
        return;
    }

    // Speak of a committed removal only if there is one. A node may instead have been added by an entry that was
    // overwritten, or no node may know yet that its removal is committed.
    let was_voter = |node: &Raft| node.membership.at(node.commit).members.electorate().contains(node.id);
    let all_were_voters = all.iter().filter(|node| non_voters.contains(node.id)).all(|node| was_voter(node));
    let knows_removal_is_committed = |node: &Raft| {
        let excludes_them = |members: &Members| members.electorate().and(non_voters).is_empty();
        log_end(node) == log_end(newest) && node.membership.since(node.commit).all(excludes_them)
    };
    let committed = all_were_voters && all.iter().any(|node| knows_removal_is_committed(node));

    let nodes = non_voters;
    let status = if committed {
        nodes.verb(
            "is removed from the voters, but does not know that this is committed and",
            "are removed from the voters, but do not know that this is committed and",
        )
    } else {
        nodes.verb("is not among the voters, but", "are not among the voters, but")
    };
    // With pre-vote, such a node may never get as far as an election.
    let claim = claim!(
        "removed-but-campaigning"(nodes, committed),
        "According to the most up-to-date log, {nodes} {} still {} to get elected.",
        status,
        nodes.verb("tries", "try")
    );
    out.add("dissertation §4.2.3", claim);
}
