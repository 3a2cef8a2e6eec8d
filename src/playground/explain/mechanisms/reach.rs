//! Explains whom a node reaches, and whether that is a majority.

use std::ops::Range;

use crate::playground::explain::{
    Account, ElectionEvent, Facts, Finding, MAX_REPLAYS, Minority, Run, StepIndex, StepRecord, first_fact, kind,
};
use crate::playground::timeline::EventData;
use crate::playground::view::{DetailedView, NodeCard};
use crate::protocol::Point;
use crate::types::{NodeId, Span, Time};

/// Whom a node reaches in this view, if those are too few for one of its quorums. `None` if it reaches its quorums, has
/// none, or does not run.
pub(crate) fn find_minority(view: &DetailedView, node: NodeId) -> Option<Minority> {
    let reachable = view.reachable_from(node);
    let is_running = reachable.contains(node);
    if !is_running {
        return None;
    }
    let quorum = view.unmet_quorum(node, reachable).filter(|quorum| !quorum.voters.is_empty())?;
    let is_joint = view.details[node.index()].quorums.len() > 1;
    let is_one_way = |other: NodeId| view.blocks(node, other) != view.blocks(other, node);
    let has_one_way_link = view.running().any(|card| quorum.voters.contains(card.id) && is_one_way(card.id));
    Some(Minority { node, reached: reachable.and(quorum.voters), quorum, is_joint, has_one_way_link, at: None })
}

/// Like [`find_minority`], but only if the node leads in this view.
pub(crate) fn find_leader_minority(view: &DetailedView, node: NodeId) -> Option<Minority> {
    let minority = find_minority(view, node)?;
    view.card(node).is_leader().then_some(minority)
}

/// The first moment in these steps at which a node led without a majority.
pub(crate) fn find_past_minority(run: &Run<'_>, leader: NodeId, during: Range<StepIndex>) -> Option<Minority> {
    let may_change_reach = |index: &StepIndex| *index == during.start || run.step(*index).is_intervention;
    during.clone().filter(may_change_reach).take(MAX_REPLAYS).find_map(|index| {
        let minority = find_leader_minority(&*run.view_after(index)?, leader)?;
        Some(Minority { at: Some(run.step(index).at), ..minority })
    })
}

/// The finding that names the voters of a leader in this view, if its last membership change has chosen them. `None`
/// during joint consensus, which has two quorums.
pub(crate) fn find_membership_change(run: &Run<'_>, view: &DetailedView, leader: NodeId) -> Option<Finding> {
    let [quorum] = view.details[leader.index()].quorums[..] else { return None };
    let index = run.record.last_step(|step| step.number <= view.steps && step.has(kind!(MembersChanged)))?;
    let change = run.step(index).event_of(leader, kind!(MembersChanged))?;
    let EventData::MembersChanged { index: slot } = change.data else { return None };
    let has_these_voters = |view: &DetailedView| view.card(leader).node.quorums == [quorum.voters];
    // The entry may only have added a learner, or been overwritten.
    let has_chosen_them = !has_these_voters(&*run.view_before(index)?) && has_these_voters(&*run.view_after(index)?);
    (has_chosen_them && run.assumptions_hold()).then_some(Finding::MembersInForce { leader, slot, quorum })
}

/// The followers that hear a leader, and have never timed out under it although their timers have run ever since its
/// election.
pub(crate) fn find_steady_followers(run: &Run<'_>, leader: NodeId) -> Option<Finding> {
    let win = run.election_of(leader)?;
    if !run.elects_by_votes() || run.view.now.since(win.at) <= run.longest_timeout() {
        return None;
    }
    let tenure = &run.record.steps[win.step..];
    let at_election = run.view_after(win.step)?;

    let is_steady = |card: &NodeCard| {
        let node = card.id;
        let hears_leader = card.is_running() && card.node.leader == Some(leader) && !run.view.blocks(leader, node);
        // A node that was down, paused or no voter then had no timer that could run out.
        let would_have_timed_out = at_election.nodes.get(node.index()).is_some_and(|then| {
            let mut election_timers = then.timers.iter().filter(|timer| Some(timer.name) == run.words.main_timer);
            then.is_running() && election_timers.any(|timer| timer.due <= run.view.now)
        });
        let is_interrupted = |step: &StepRecord| {
            let has_timed_out = step.timer_fired == Some(node) && step.is_election_timeout();
            has_timed_out || step.has_at(node, kind!(Restarted | Paused | MemberRemoved))
        };
        // The user or a bug can reset a timer, too.
        let has_heard_often = longest_silence(run, win, node) <= run.longest_timeout();
        hears_leader && would_have_timed_out && has_heard_often && !tenure.iter().any(is_interrupted)
    };
    let nodes = run.nodes_where(&is_steady).and(run.node(leader).voters()).without(leader);
    Some(Finding::HeartbeatsHeard { leader, nodes: nodes.nonempty()? })
}

/// The longest time since a win in which no message from the winner has arrived at a node.
fn longest_silence(run: &Run<'_>, win: &ElectionEvent, node: NodeId) -> Span {
    let brings_message = |step: &&StepRecord| step.sender() == Some(win.node) && step.arrived[0].to == node.into();
    let arrivals = run.record.steps[win.step..].iter().filter(brings_message).map(|step| step.at);
    let times: Vec<Time> = [win.at].into_iter().chain(arrivals).chain([run.view.now]).collect();
    times.windows(2).map(|pair| pair[1].since(pair[0])).fold(Span::ZERO, Span::max)
}

/// Explains why a leader has no majority now. If it can still send but hears nothing, adds that its heartbeats keep the
/// others from replacing it.
pub(crate) fn explain_lack_of_majority(run: &Run<'_>, facts: &Facts, account: &mut Account, minority: Minority) {
    let membership_change = find_membership_change(run, run.view, minority.node);
    account.add(membership_change.or_else(|| facts.statement(Point::JointConsensus)));
    let cannot_hear = first_fact!(facts, CannotHear { .. });
    let heartbeats = if cannot_hear.is_some() { find_steady_followers(run, minority.node) } else { None };
    account.add(cannot_hear);
    account.add(Finding::ReachesMinority(minority));
    account.add(heartbeats);
}

/// If the last repair in these steps gave a node its majority back, explains that, unless the account cites it already.
pub(crate) fn explain_regained_majority(
    run: &Run<'_>,
    account: &mut Account,
    node: NodeId,
    during: Range<StepIndex>,
) -> Option<()> {
    let step = during.rev().find(|index| run.step(*index).may_reconnect_nodes())?;
    let before = find_minority(&*run.view_before(step)?, node)?;
    if account.steps.contains(&step) {
        return None;
    }
    let still_lacks_majority = find_minority(&*run.view_after(step)?, node).is_some();
    if still_lacks_majority {
        return None;
    }
    let absent = before.quorum.voters.minus(before.reached);
    account.add_and_cite(step, Finding::MajorityRegained { node, absent, step });
    Some(())
}
