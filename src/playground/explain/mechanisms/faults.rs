//! Notes what keeps nodes from hearing each other, such as crashes, cut links, disks and messages in flight, and which
//! faults void the guarantees of the protocol.

use crate::playground::explain::{Facts, Finding, LinkFault, Run, StepIndex, StepRecord};
use crate::playground::view::MessageCard;
use crate::protocol::{Awaited, Claims, Topic};
use crate::rng::Ratio;
use crate::types::{MessageId, NodeId, NodeSet, Process};

/// Notes the protocol's claims. If they say that a node is waiting for others, also notes what keeps it from hearing
/// them.
pub(crate) fn note_claims(run: &Run<'_>, facts: &mut Facts, claims: Claims) {
    let Claims { waiting, waiting_for, awaited, .. } = claims;
    facts.add_statements(claims);
    match waiting {
        Some(waiting) => note_obstacles(run, facts, waiting, waiting_for, awaited),
        None => facts.cite(waiting_for.iter().filter_map(|id| run.stop_step(id))),
    }
}

/// Notes why a node has not heard from the `others` that it waits for: they are unreachable, have lost their data or
/// are writing to disk, or the `awaited` message is in flight or was lost.
pub(crate) fn note_obstacles(
    run: &Run<'_>,
    facts: &mut Facts,
    node: NodeId,
    others: NodeSet,
    awaited: Option<Awaited>,
) {
    note_unreachable(run, facts, node, others);
    let reachable = run.nodes_where(&|card| !run.is_unreachable(node, card.id)).and(others).without(node);
    for other in reachable.iter() {
        note_lost_data(run, facts, other);
        if let Some(message) = awaited.and_then(|awaited| awaited_message(run, node, other, awaited)) {
            note_in_flight(run, facts, message);
        } else if let Some(Awaited::LogUpTo(slot)) = awaited
            && let Some(id) = last_message_about(run, slot, node, other)
        {
            note_loss(run, facts, id);
        }
    }
    note_writing(run, facts, reachable.with(node));
    note_stopped(run, facts, NodeSet::only(node));
}

/// The next message in flight that brings the node `waiting` closer to what it awaits from `other`.
pub(crate) fn awaited_message<'a>(
    run: &Run<'a>,
    waiting: NodeId,
    other: NodeId,
    awaited: Awaited,
) -> Option<&'a MessageCard> {
    let is_request = |card: &MessageCard| !card.reply && (card.from, card.to) == (waiting.into(), other.into());
    let is_reply = |card: &MessageCard| card.reply && (card.from, card.to) == (other.into(), waiting.into());
    let mut messages = run.view.messages.iter().filter(|card| card.lost.is_none());

    match awaited {
        Awaited::Support => {
            // Messages from before the timer was last started belong to an earlier election.
            let begun = run.node(waiting).timers.iter().find(|timer| Some(timer.name) == run.words.main_timer)?.started;
            let mut current = messages.filter(|card| card.is_about_election() && card.sent >= begun);
            current.find(|card| is_request(card) || is_reply(card))
        }
        Awaited::LogUpTo(slot) if run.node(other).node.last_slot < slot => {
            messages.find(|card| card.carries_log() && is_request(card))
        }
        Awaited::LogUpTo(slot) => {
            // The other node has the slot, but only a reply that it has sent since can acknowledge it.
            let stored = run.step(run.record.arrival_of_slot(other, slot)?).at;
            messages.find(|card| card.is_about_entries() && is_reply(card) && card.sent >= stored)
        }
    }
}

/// The last message that could have brought a slot from `leader` to `other`, or else its acknowledgment back.
fn last_message_about(run: &Run<'_>, slot: u64, leader: NodeId, other: NodeId) -> Option<MessageId> {
    let has_slot = run.node(other).node.last_slot >= slot;
    let (from, to) = if has_slot { (other, leader) } else { (leader, other) };
    let sent = run.record.steps[run.record.arrival_of_slot(from, slot)?..].iter().flat_map(|step| &step.sent);
    sent.map(|message| message.id).rfind(|id| id.from == from.into() && id.to == to.into())
}

/// Notes which of the other nodes cannot answer a node, and why.
pub(crate) fn note_unreachable(run: &Run<'_>, facts: &mut Facts, node: NodeId, others: NodeSet) {
    note_stopped(run, facts, others.without(node));
    note_links_between(run, facts, node, others);
}

/// Notes which links from and to a node are cut or lose messages, and if it has stopped.
pub(crate) fn note_own_faults(run: &Run<'_>, facts: &mut Facts, node: NodeId) {
    note_links_between(run, facts, node, run.all_nodes());
    note_stopped(run, facts, NodeSet::only(node));
}

/// Notes which of these nodes are down or paused.
pub(crate) fn note_stopped(run: &Run<'_>, facts: &mut Facts, nodes: NodeSet) {
    facts.add(run.nodes_where(&|card| !card.up).and(nodes).nonempty().map(Finding::Down));
    facts.add(run.nodes_where(&|card| card.paused).and(nodes).nonempty().map(Finding::Paused));
    facts.cite(nodes.iter().filter_map(|id| run.stop_step(id)));
}

/// Notes which of these nodes wait for their disks.
pub(crate) fn note_writing(run: &Run<'_>, facts: &mut Facts, nodes: NodeSet) {
    facts.add(run.nodes_where(&|card| card.is_writing()).and(nodes).nonempty().map(Finding::Writing));
}

/// Notes that a message is on its way, and what keeps it from being read.
pub(crate) fn note_in_flight(run: &Run<'_>, facts: &mut Facts, card: &MessageCard) {
    let MessageCard { id, kind: message, arrives: due, .. } = *card;
    facts.add(if card.held { Finding::MessageHeld { id, message } } else { Finding::InFlight { id, message, due } });
    note_blocked(run, facts, id);
}

/// Notes if a message was lost, and what is wrong with its link.
pub(crate) fn note_loss(run: &Run<'_>, facts: &mut Facts, id: MessageId) {
    let Some(index) = run.record.last_step(|step| step.has_lost(id)) else { return };
    facts.add(describe_lost_message(run, id, index));
    facts.cite([index]);
    note_blocked(run, facts, id);
}

/// The finding that a message was lost in the step `index`.
pub(crate) fn describe_lost_message(run: &Run<'_>, id: MessageId, index: StepIndex) -> Finding {
    // A duplicate was never sent, so its type is that of the original.
    let original = MessageId { copy: 0, ..id };
    let message = run.record.steps[..=index].iter().rev().find_map(|step| step.type_of_sent(original));
    Finding::MessageLost { id, message: message.unwrap_or("message"), at: run.step(index).at }
}

fn note_blocked(run: &Run<'_>, facts: &mut Facts, MessageId { from, to, .. }: MessageId) {
    note_link(run, facts, from, to);
    note_stopped(run, facts, to.node().into_iter().collect());
}

// ---------------------------------------------------------------------------------------------------- links

/// One direction of a link between two nodes, with the share of its messages that it loses at random.
#[derive(Clone, Copy, PartialEq)]
struct LinkLoss {
    from: NodeId,
    to: NodeId,
    loss: Ratio,
}

/// The loss of each link between two nodes.
fn link_losses(run: &Run<'_>) -> Vec<LinkLoss> {
    let mut losses = Vec::new();
    for from in run.all_nodes().iter() {
        for to in run.all_nodes().without(from).iter() {
            losses.push(LinkLoss { from, to, loss: run.view.loss(from.into(), to.into()) });
        }
    }
    losses
}

pub(crate) fn has_lossy_link(run: &Run<'_>) -> bool {
    link_losses(run).iter().any(|link| link.loss != Ratio::NEVER)
}

/// Cites the step that gave a link this fault.
fn cite_fault(run: &Run<'_>, facts: &mut Facts, from: Process, to: Process, fault: LinkFault) {
    facts.cite(run.record.last_link_fault(from, to, fault, run.end()));
}

/// Notes if the link in this direction is cut or loses messages, and cites the step that caused that.
pub(crate) fn note_link(run: &Run<'_>, facts: &mut Facts, from: Process, to: Process) {
    let loss = run.view.loss(from, to);
    if run.view.is_cut(from, to) {
        facts.add(Finding::LinkCut { from, to });
        cite_fault(run, facts, from, to, LinkFault::Cut);
    } else if loss != Ratio::NEVER {
        facts.add(Finding::LinkLossy { from, to, loss });
        cite_fault(run, facts, from, to, LinkFault::Loss);
    }
}

pub(crate) fn note_all_lossy_links(run: &Run<'_>, facts: &mut Facts) {
    note_lossy_links(run, facts, &|_, _| true);
}

/// Notes which links lose messages, among those whose sender and receiver `matches` accepts. If all links of the
/// network have the same loss, one finding stands for them all.
fn note_lossy_links(run: &Run<'_>, facts: &mut Facts, matches: &dyn Fn(NodeId, NodeId) -> bool) {
    let mut links = link_losses(run);
    let is_uniform = links.windows(2).all(|pair| pair[0].loss == pair[1].loss);
    links.retain(|link| link.loss != Ratio::NEVER && matches(link.from, link.to));
    for &LinkLoss { from, to, loss } in &links {
        // Links from one node with the same loss all produce the same finding, which is kept once.
        let nodes = run.nodes_where(&|card| links.contains(&LinkLoss { from, to: card.id, loss }));
        facts.add(if is_uniform {
            Finding::NetworkLossy(loss)
        } else {
            Finding::LinksLossy { node: from, nodes, loss }
        });
        cite_fault(run, facts, from.into(), to.into(), LinkFault::Loss);
    }
}

/// Notes in which direction the links between a node and some running nodes are cut, and which lose messages.
pub(crate) fn note_links_between(run: &Run<'_>, facts: &mut Facts, node: NodeId, others: NodeSet) {
    let view = run.view;
    let others = run.nodes_where(&|card| card.up).and(others).without(node);
    let cut_inbound = run.nodes_where(&|card| view.is_cut(card.id, node)).and(others);
    let cut_outbound = run.nodes_where(&|card| view.is_cut(node, card.id)).and(others);

    // A node also counts as cut off if one direction is cut and the other loses every message.
    let blocked_both_ways = run.nodes_where(&|card| view.blocks(node, card.id) && view.blocks(card.id, node));
    let cut_off = cut_inbound.or(cut_outbound).and(blocked_both_ways);
    facts.add(cut_off.nonempty().map(|nodes| Finding::CutOff { node, nodes }));
    facts.add(cut_inbound.minus(cut_off).nonempty().map(|nodes| Finding::CannotHear { node, nodes }));
    facts.add(cut_outbound.minus(cut_off).nonempty().map(|nodes| Finding::CannotSend { node, nodes }));

    for other in cut_inbound.iter() {
        cite_fault(run, facts, other.into(), node.into(), LinkFault::Cut);
    }
    for other in cut_outbound.iter() {
        cite_fault(run, facts, node.into(), other.into(), LinkFault::Cut);
    }
    note_lossy_links(run, facts, &|from, to| {
        let is_outbound = from == node && others.contains(to);
        let is_inbound = to == node && others.contains(from);
        is_outbound || is_inbound
    });
}

// ---------------------------------------------------------------------------------------------------- assumptions

/// An answer names no more broken assumptions than this.
const MAX_NAMED: usize = 3;

/// Notes the first few settings and faults that break the protocol's assumptions, and that its guarantees are void.
pub(crate) fn note_broken_assumptions(run: &Run<'_>, facts: &mut Facts) {
    for assumption in run.broken_assumptions().iter().take(MAX_NAMED) {
        match assumption {
            Finding::DataLost { node, .. } => note_lost_data(run, facts, *node),
            _ => facts.add(assumption.clone()),
        }
    }
    if !run.broken_assumptions().is_empty() {
        facts.add(Finding::NoGuarantee);
    }
}

/// Notes if a node's disk was wiped or restored, and what follows from it.
pub(crate) fn note_lost_data(run: &Run<'_>, facts: &mut Facts, node: NodeId) {
    let is_own_loss = |assumption: &&Finding| matches!(assumption, Finding::DataLost { node: own, .. } if *own == node);
    let Some(last_loss) = run.broken_assumptions().iter().rfind(is_own_loss) else { return };
    facts.add(last_loss.clone());
    facts.cite(run.record.last_step_of(node.into(), run.end(), StepRecord::loses_disk));
    facts.add_statements(run.source.claims(Topic::LostData(node)));
}
