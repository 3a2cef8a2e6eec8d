//! Tells whom a node reaches, and whether that is a majority.

use std::ops::Range;

use crate::playground::view::{DetailedView, NodeCard};
use crate::playground::why::{Account, Facts, Finding, MAX_LOOKS, Minority, Run, find};
use crate::protocol::Point;
use crate::types::{NodeId, NodeSet};

/// `None` if the node reaches its quorums, has none, or does not run.
pub(crate) fn minority_of(view: &DetailedView, node: NodeId) -> Option<Minority> {
    let partners = view.partners_of(node);
    if !partners.contains(node) {
        return None;
    }
    let quorum = view.unmet_quorum(node, partners).filter(|quorum| !quorum.voters.is_empty())?;
    let is_joint = view.details[node.index()].quorums.len() > 1;
    let is_one_way = |other: NodeId| view.blocks(node, other) != view.blocks(other, node);
    let has_one_way_link = view.running().any(|card| quorum.voters.contains(card.id) && is_one_way(card.id));
    Some(Minority { node, reached: partners.and(quorum.voters), quorum, is_joint, has_one_way_link, at: None })
}

/// The same if the node leads in this view.
pub(crate) fn minority_as_leader(view: &DetailedView, node: NodeId) -> Option<Minority> {
    minority_of(view, node).filter(|_| view.card(node).is_leader())
}

/// The first moment in these events at which a node led without a majority.
pub(crate) fn past_minority(run: &Run<'_>, leader: NodeId, during: Range<usize>) -> Option<Minority> {
    let may_change_reach = |index: &usize| *index == during.start || run.event(*index).is_intervention;
    during.clone().filter(may_change_reach).take(MAX_LOOKS).find_map(|index| {
        let minority = minority_as_leader(&*run.view_after(index, None)?, leader)?;
        Some(Minority { at: Some(run.event(index).at), ..minority })
    })
}

/// Which voters a leader counted in a view, if a membership change in the record had chosen them.
pub(crate) fn members_in_force(run: &Run<'_>, view: &DetailedView, leader: NodeId) -> Option<Finding> {
    let [quorum] = view.details[leader.index()].quorums[..] else { return None };
    let index = run.record.last_event(|event| event.steps <= view.steps && event.has("members-changed"))?;
    let slot = run.event(index).line_of(leader, "members-changed")?.number("index");
    let has_these_voters = |view: &DetailedView| view.card(leader).node.quorums == [quorum.voters];
    // The entry may only have added a learner, or been overwritten.
    let has_chosen_them =
        !has_these_voters(&*run.view_before(index, None)?) && has_these_voters(&*run.view_after(index, None)?);
    (has_chosen_them && run.assumptions_hold()).then_some(Finding::MembersInForce { leader, slot, quorum })
}

/// The followers that hear a leader, and have never timed out under it although they had the time to.
pub(crate) fn heartbeats_heard(run: &Run<'_>, leader: NodeId) -> Option<Finding> {
    let won = run.election_of(leader)?;
    if !run.has_votes() || run.view.now.since(won.at) <= run.longest_timeout() {
        return None;
    }
    let timeouts = run.record.events[won.event..].iter().filter(|event| event.is_election_timeout());
    let timed_out: NodeSet = timeouts.filter_map(|event| event.timer_fired).collect();
    let hears_leader =
        |card: &NodeCard| card.is_running() && card.node.leader == Some(leader) && !run.view.blocks(leader, card.id);
    let nodes = run.nodes_where(&hears_leader).and(run.node(leader).voters()).minus(timed_out).without(leader);
    Some(Finding::HeartbeatsHeard { leader, nodes: nodes.nonempty()? })
}

/// Tells why a leader has no majority now and, if it only hears nothing, why nobody replaces it.
pub(crate) fn tell_lack_of_majority(run: &Run<'_>, facts: &Facts, account: &mut Account, minority: Minority) {
    account.tell(members_in_force(run, run.view, minority.node).or_else(|| facts.stated(&[Point::JointConsensus])));
    let cannot_hear = find!(facts, CannotHear { .. });
    let heartbeats = cannot_hear.as_ref().and_then(|_| heartbeats_heard(run, minority.node));
    account.tell(cannot_hear);
    account.tell(Finding::ReachesMinority(minority));
    account.tell(heartbeats);
}

/// Tells if a node had no majority until the last repair in these events.
pub(crate) fn tell_regained_majority(
    run: &Run<'_>,
    account: &mut Account,
    node: NodeId,
    during: Range<usize>,
) -> Option<()> {
    let event = during.rev().find(|index| run.event(*index).may_repair())?;
    let before = minority_of(&*run.view_before(event, None)?, node)?;
    let is_told = account.events.contains(&event);
    if is_told || minority_of(&*run.view_after(event, None)?, node).is_some() {
        return None;
    }
    let absent = before.quorum.voters.minus(before.reached);
    account.tell_of(event, Finding::MajorityRegained { node, absent, event });
    Some(())
}
