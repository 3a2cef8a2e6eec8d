//! How things stand in a cluster at one moment, whatever its protocol is: who reaches whom, whether a majority is left,
//! and the sentence for a scene in which nothing in particular happens.

use std::cmp::Reverse;

use super::caption::{Caption, CaptionTarget};
use crate::kv::ShownKeys;
use crate::playground::Playground;
use crate::playground::view::lookup::{epoch_of, nodes_where};
use crate::playground::view::{DetailedView, NodeCard, View};
use crate::protocol::Value;
use crate::protocol::view::{Quorum, RoleMark};
use crate::quorum::majority;
use crate::types::{ClientId, NodeSet, Process, Time};

/// A view with all that a story asks about. It has no messages, of which thousands can wait for a paused node, and it
/// has the stores only if there is no log to compare instead.
pub(crate) fn story_view(cluster: &Playground) -> DetailedView {
    let mut view = cluster.brief_view(None, ShownKeys::None);
    if view.last_slot == 0 {
        view = cluster.view_without_messages(None);
    }
    cluster.with_details(view)
}

/// The groups of nodes between which no message gets through, not even in one direction or by way of other nodes.
pub(super) fn sides(view: &View) -> Vec<NodeSet> {
    let mut sides: Vec<NodeSet> = Vec::new();
    for id in view.nodes.iter().map(|card| card.id) {
        // The node merges all sides that it has a link with.
        let touches = |side: &NodeSet| side.iter().any(|other| !view.is_cut(id, other) || !view.is_cut(other, id));
        let joined = sides.iter().copied().filter(touches).fold(NodeSet::EMPTY.with(id), NodeSet::or);
        sides.retain(|side| !touches(side));
        sides.push(joined);
    }
    sides
}

/// The first of these groups in which the supporters are no majority. An injected bug that lowers the quorum does not
/// change this: it decides whether a sentence may say "majority".
pub(super) fn lacking_majority(groups: &[NodeSet], supporters: NodeSet) -> Option<NodeSet> {
    groups.iter().copied().find(|voters| !Quorum::majority_of(*voters).is_met_by(supporters))
}

/// Whether the cluster can decide nothing until somebody repairs it.
pub(super) fn is_stuck(view: &DetailedView) -> bool {
    // A node that has just started knows no members, and so would seem to need nobody.
    let knows_members = |card: &NodeCard| !card.node.quorums.is_empty();
    let has_members = view.nodes.iter().any(knows_members);
    !view.running().any(|card| (knows_members(card) || !has_members) && view.reaches_quorum(card.id))
}

/// The first client that waits for an answer. One that is disconnected would wait forever, and doesn't count.
pub(super) fn waiting_client(view: &DetailedView) -> Option<ClientId> {
    let mut waiting = view.clients.iter().filter(|client| client.running.is_some()).map(|client| client.id);
    waiting.find(|id| !view.disconnected_clients.contains(id))
}

/// Whether a node tries to lead, and could succeed.
pub(super) fn has_hopeful_candidate(view: &DetailedView) -> bool {
    view.running().any(|card| card.node.mark == RoleMark::Seeking && view.reaches_quorum(card.id))
}

/// Whether the nodes have only routine left: each timer has started again since then, all writes are on disk, and no
/// leader has entries for a node that it reaches.
pub(super) fn are_nodes_at_rest(view: &View, since: Time) -> bool {
    view.running().all(|card| {
        let mut lagging = card.node.peers.iter().filter(|peer| card.is_leader() && peer.matched < card.node.last_slot);
        card.unflushed == 0
            && card.timers.iter().all(|timer| timer.started > since)
            && !lagging.any(|peer| view.reached_by(card.id).contains(peer.node))
    })
}

/// The running leader of the highest epoch.
pub(super) fn newest_leader(view: &View) -> Option<&NodeCard> {
    view.running().filter(|card| card.is_leader()).min_by_key(|card| Reverse(epoch_of(&card.node)))
}

/// How things stand. Of all that is true, it says what stands most in the way of a client.
pub(super) fn describe_situation(view: &DetailedView) -> Caption {
    let client = waiting_client(view);
    let waiting = client.map(|id| Value::Process(Process::Client(id)));
    let leader = newest_leader(view);
    match (client, leader) {
        _ if view.running().next().is_none() => Caption::new("none-runs").with_optional("client", waiting),
        _ if is_stuck(view) => {
            describe_no_majority(view).with_optional("client", waiting).with("hasLeader", &leader.is_some())
        }
        (Some(client), _) => Caption::new("client-waits").about(client),
        (None, Some(leader)) => describe_leadership(view, leader).about(leader.id),
        (None, None) if view.is_raft => Caption::new("election-due"),
        (None, None) => compare_stores(view),
    }
}

/// Why nobody has a quorum: too few nodes with the voting role, too few running nodes, or too few that reach each
/// other.
fn describe_no_majority(view: &DetailedView) -> Caption {
    let all = nodes_where(view, |_| true);
    let count = view.running().count() as u64;
    let needs_plain_majority =
        view.running().all(|card| matches!(card.node.quorums[..], [voters] if voters.len() == all.len()));
    // As in Multi-Paxos, where only acceptors vote: a node has a quorum, although it keeps no list of members.
    let mut nodes = view.nodes.iter().zip(&view.details);
    let votes_by_role = nodes.any(|(card, details)| card.node.quorums.is_empty() && !details.quorums.is_empty());
    let cause = if votes_by_role {
        "role"
    } else if needs_plain_majority && count < majority(all.len()).into() {
        "count"
    } else {
        "reach"
    };
    Caption::new("no-majority").with("cause", &cause).with("running", &count).with("of", &all.len())
}

/// What matters in a protocol that never has a leader.
fn compare_stores(view: &View) -> Caption {
    let are_equal = are_all_equal(view.running().filter_map(|card| card.node.store.as_ref()));
    if are_equal {
        Caption::new("stores-equal")
    } else {
        Caption::new("stores-differ").pointing_at(CaptionTarget::AllStores)
    }
}

/// How the leader of the highest epoch stands: first against its rivals, then with its followers.
pub(super) fn describe_leadership(view: &DetailedView, leader: &NodeCard) -> Caption {
    let other_with =
        |mark| view.running().find(|card| card.id != leader.id && card.node.mark == mark).map(|card| card.id);
    if let Some(old) = other_with(RoleMark::Crown) {
        return Caption::new("two-lead")
            .with("old", &old)
            .pointing_at(CaptionTarget::Servers(NodeSet::only(old).with(leader.id)));
    }
    if !view.reaches_quorum(leader.id) {
        return Caption::new(if view.overtaken_leaders().contains(leader.id) { "believes" } else { "leads-minority" });
    }
    // Only the commit of an entry of its own term tells a new leader what is committed (§5.4.2).
    let has_own_entry = leader.node.slots.last().map(|entry| entry.epoch.number) == epoch_of(&leader.node);
    if view.is_raft && leader.node.committed < view.committed && !has_own_entry {
        return Caption::new("leads-without-commit-index")
            .with("index", &leader.node.committed)
            .pointing_at(CaptionTarget::CommitIndexes(NodeSet::only(leader.id)));
    }
    match other_with(RoleMark::Seeking) {
        Some(seeker) => {
            Caption::new("leads-despite").with("seeker", &seeker).with("isInVain", &!view.reaches_quorum(seeker))
        }
        None => describe_followers(view, leader),
    }
}

/// Whom an undisputed leader reaches: enough of its voters, some nodes, or all of them, perhaps with equal logs.
fn describe_followers(view: &DetailedView, NodeCard { id, node: leader, .. }: &NodeCard) -> Caption {
    let all = nodes_where(view, |_| true);
    let reached = view.reached_by(*id);
    if let [voters] = leader.quorums[..]
        && !voters.minus(reached).is_empty()
        // With a lowered quorum, a leader can go on without a majority.
        && Quorum::majority_of(voters).is_met_by(reached)
    {
        return Caption::new("leads-enough").with("count", &voters.and(reached).len()).with("of", &voters.len());
    }
    if reached != all {
        // The nodes that it misses may be spare ones, which are no members.
        let members = leader.quorums.iter().copied().fold(leader.learners, NodeSet::or);
        if members.is_empty() || !members.minus(reached).is_empty() {
            return Caption::new("leads-some").with("count", &reached.without(*id).len());
        }
        return Caption::new(if members.len() > 1 { "leads-members" } else { "runs-alone" });
    }
    if all.len() == 1 {
        return Caption::new("runs-alone");
    }
    Caption::new(if view.last_slot > 0 && are_logs_equal(view) { "leads-equal" } else { "leads-all" })
}

/// Raft's logs are equal if their ends are (§5.3), whereas those of Multi-Paxos can have gaps.
fn are_logs_equal(view: &DetailedView) -> bool {
    let logs = || view.nodes.iter().map(|card| &card.node);
    let are_ends_equal = are_all_equal(logs().map(|log| log.last_slot))
        && are_all_equal(logs().filter_map(|log| log.slots.last()).map(|slot| &slot.digest));
    let digests = logs().map(|log| log.slots.iter().map(|slot| &slot.digest).collect::<Vec<_>>());
    are_ends_equal && (view.is_raft || are_all_equal(digests))
}

fn are_all_equal<T: PartialEq>(mut items: impl Iterator<Item = T>) -> bool {
    items.next().is_none_or(|first| items.all(|item| item == first))
}
