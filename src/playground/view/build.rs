//! Builds a [`View`] from a cluster.
//!
//! Functions that are generic over the protocol are compiled once for each. So they are short, and convert early to
//! types that do not depend on the protocol.

use std::borrow::Cow;

use serde::Serialize;

use crate::check::Violation;
use crate::kv::{Command, ShownKeys};
use crate::playground::timeline::{ObservedRun, RunState};
use crate::playground::view::{
    AnsweredRequest, CheckCard, ClientCard, LinkCard, LinkProperties, MessageCard, NodeCard, RunningRequest,
    TimelineStatus, TimerCard, View, ViolationCard,
};
use crate::protocol::view::Fact;
use crate::protocol::view::{DescribeMessage, NodeView, Retry, RoleMark, Slot, Window};
use crate::protocol::{Invariant, Protocol, TimerName};
use crate::sim::{Client, ClientState, Cluster, FlightView, LinkRules, LinkTable, Timers};
use crate::types::{MessageId, NodeId, Process, Time};

/// The maximum number of slots of each log in a view.
pub const WINDOW: u64 = 24;

/// Whether a view has the cards of messages, which a busy cluster has many of.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum ShownMessages {
    /// With those that were lost a moment ago.
    InFlight,
    None,
}

impl View {
    /// The view of the present moment. Shows the part of the logs that starts at `from_slot`, or else their ends. The
    /// field `timeline` is not filled.
    pub(crate) fn of<P: Protocol>(run: &ObservedRun<P>, from_slot: Option<u64>, with_messages: bool) -> View {
        let messages = if with_messages { ShownMessages::InFlight } else { ShownMessages::None };
        View::with_keys(run, from_slot, messages, ShownKeys::All)
    }

    pub(crate) fn with_keys<P: Protocol>(
        run: &ObservedRun<P>,
        from_slot: Option<u64>,
        shown_messages: ShownMessages,
        keys: ShownKeys<'_>,
    ) -> View {
        let cluster = run.cluster();
        let links = &cluster.network().links;
        let states: Vec<Option<Cow<'_, P>>> = ids(cluster).map(|id| state(cluster, id)).collect();
        let last_slot = states.iter().filter_map(Option::as_ref).map(|state| state.last_slot()).max().unwrap_or(0);
        let from = from_slot.unwrap_or((last_slot + 1).saturating_sub(WINDOW)).max(1);
        let window = Window { from, count: WINDOW };
        let observe = |id: NodeId| {
            let Some(state) = &states[id.index()] else { return NodeView::new("down", RoleMark::Plain) };
            let mut node = state.observe_keys(cluster.config_of(id), window, keys);
            for slot in &mut node.slots {
                slot.committed = state.has_committed(run.invariant_state(), slot.index);
            }
            node
        };
        let node = |id| node_card(machine(cluster, id), observe(id), cluster.client_endpoints(), links);
        let mut nodes: Vec<NodeCard> = ids(cluster).map(node).collect();
        mark_committed_copies(&mut nodes);
        let mut messages: Vec<MessageCard> = Vec::new();
        if shown_messages == ShownMessages::InFlight {
            messages.extend(run.recently_lost().map(|(at, message)| message_card(message.clone(), Some(*at), false)));
            let held: usize = ids(cluster).map(|id| cluster.host(id).held.len()).sum();
            for (index, flight) in cluster.pending_messages().enumerate() {
                messages.push(message_card(flight.view(), None, index < held));
            }
        }
        View {
            now: cluster.now(),
            due: run.next_scheduled().map(|(due, _)| due),
            seed: cluster.setup().seed.to_string(),
            steps: cluster.steps(),
            event_count: run.event_count(),
            hash: format!("{:016x}", cluster.trace_hash()),
            traffic: cluster.traffic(),
            nodes,
            messages,
            links: link_cards(links),
            network: link_properties(&links.ordinary),
            clients: cluster.clients().iter().map(client_card).collect(),
            committed: states
                .iter()
                .filter_map(Option::as_ref)
                .map(|state| state.committed())
                .fold(P::last_committed(run.invariant_state()), u64::max),
            last_slot,
            violation: run.violation().map(violation_card),
            broken: run.violations().iter().map(|violation| violation.invariant).collect(),
            timeline: TimelineStatus::default(),
        }
    }
}

/// What is committed in one log is committed in every log that has it. A protocol need not know about the others: see
/// [`Protocol::has_committed`].
fn mark_committed_copies(nodes: &mut [NodeCard]) {
    for own in 0..nodes.len() {
        for position in 0..nodes[own].node.slots.len() {
            let slot = &nodes[own].node.slots[position];
            let is_committed_copy =
                |other: &Slot| other.index == slot.index && other.committed && other.digest == slot.digest;
            if !slot.committed && nodes.iter().flat_map(|card| &card.node.slots).any(is_committed_copy) {
                nodes[own].node.slots[position].committed = true;
            }
        }
    }
}

/// The full content of a message.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct MessageDetails {
    /// The name in steps: `n1->n3#17`.
    pub id: MessageId,
    /// The protocol's name for its kind: `AppendEntries`.
    pub kind: &'static str,
    /// The fields with their values.
    pub facts: Vec<Fact>,
}

impl MessageDetails {
    /// The content of a message that is in flight or was lost recently.
    ///
    /// # Errors
    ///
    /// If there is no such message.
    pub(crate) fn of<P: Protocol>(run: &ObservedRun<P>, id: MessageId) -> Result<MessageDetails, String> {
        let in_flight =
            run.cluster().pending_messages().find(|flight| flight.id == id).map(|flight| flight.payload.view());
        let lost = || run.recently_lost().find(|(_, lost)| lost.id == id).map(|(_, lost)| lost.message.clone());
        let message = in_flight.or_else(lost).ok_or_else(|| format!("message {id} is no longer in flight"))?;
        Ok(MessageDetails { id, kind: message.kind, facts: message.facts })
    }
}

/// The retries near the end of all logs, each once.
pub(crate) fn retries<P: Protocol>(cluster: &Cluster<P>) -> Vec<Retry> {
    let mut all = Vec::new();
    for state in ids(cluster).filter_map(|id| state(cluster, id)) {
        // The first entry of a request can be below those that a view shows.
        for retry in state.retried_slots(state.last_slot().saturating_sub(2 * WINDOW)) {
            if !all.contains(&retry) {
                all.push(retry);
            }
        }
    }
    all
}

/// The command in a slot of a node's log, or of its disk if the node is down.
pub(crate) fn command_in_slot<P: Protocol>(cluster: &Cluster<P>, id: NodeId, slot: u64) -> Option<Command> {
    state(cluster, id)?.command_in_slot(cluster.config_of(id), slot)
}

fn ids<P: Protocol>(cluster: &Cluster<P>) -> impl Iterator<Item = NodeId> + use<P> {
    NodeId::all(cluster.count())
}

/// The state of a node. If it is down, this is the state with which it would restart, unless it would panic.
pub(super) fn state<P: Protocol>(cluster: &Cluster<P>, id: NodeId) -> Option<Cow<'_, P>> {
    cluster.states()[id.index()].as_ref().map(Cow::Borrowed).or_else(|| cluster.state_after_restart(id).map(Cow::Owned))
}

/// The machine of a node, without the types of the protocol.
struct Machine<'a> {
    id: NodeId,
    name: String,
    up: bool,
    paused: bool,
    unflushed: usize,
    timers: &'a Timers,
    /// The names of the protocol's timers, in the order of `timers`.
    timer_names: Vec<&'static str>,
}

fn machine<P: Protocol>(cluster: &Cluster<P>, id: NodeId) -> Machine<'_> {
    let host = cluster.host(id);
    Machine {
        id,
        name: P::node_name(cluster.config(), id),
        up: cluster.states()[id.index()].is_some(),
        paused: host.paused,
        unflushed: host.disk.unflushed(),
        timers: &host.timers,
        timer_names: P::Timer::ALL.iter().map(|timer| timer.name()).collect(),
    }
}

fn node_card(machine: Machine<'_>, node: NodeView, client_endpoints: &[NodeId], links: &LinkTable) -> NodeCard {
    let Machine { id, name, up, paused, unflushed, timers, timer_names } = machine;
    let timer =
        |(index, name)| timers.get(index).map(|timer| TimerCard { name, started: timer.started, due: timer.due });
    NodeCard {
        id,
        name,
        up,
        paused,
        isolated: links.is_isolated(id),
        accepts_clients: client_endpoints.contains(&id),
        drift: timers.drift.is_off().then(|| timers.drift.to_string()),
        unflushed: unflushed as u64,
        timers: timer_names.into_iter().enumerate().filter_map(timer).collect(),
        node,
    }
}

#[cfg(test)]
thread_local! {
    /// How many messages were converted. A test uses it to check that the fast view skips them.
    pub(crate) static MESSAGE_CARDS: std::cell::Cell<u64> = const { std::cell::Cell::new(0) };
}

fn message_card(flight: FlightView, lost: Option<Time>, held: bool) -> MessageCard {
    #[cfg(test)]
    MESSAGE_CARDS.set(MESSAGE_CARDS.get() + 1);
    let FlightView { id, sent, arrives, message } = flight;
    MessageCard {
        id,
        from: id.from,
        to: id.to,
        sent,
        arrives,
        held,
        lost,
        kind: message.kind,
        shape: message.shape,
        reply: message.reply,
        sign: message.sign,
        epoch: message.epoch,
        label: message.label,
    }
}

impl CheckCard {
    /// Every invariant of the protocol in its order, then the checks that any protocol has.
    pub(crate) fn all<P: Protocol>(run: &ObservedRun<P>) -> Vec<CheckCard> {
        let mut all = Vec::new();
        for (&Invariant { name, sentence, section, .. }, count) in P::invariants().iter().zip(run.check_counts()) {
            all.push(CheckCard { invariant: name, sentence, section, checked: (*count).into(), violation: None });
        }
        for (invariant, sentence, section, checked) in run.general_checks() {
            all.push(CheckCard { invariant, sentence, section, checked, violation: None });
        }
        add_violations(&mut all, run.violations(), P::invariants().len());
        all
    }
}

/// Only the first `listed` checks have a card after their violation, so the others get one at the end.
fn add_violations(cards: &mut Vec<CheckCard>, violations: &[Violation], listed: usize) {
    for violation in violations {
        let Violation { invariant, sentence, section, checks, .. } = *violation;
        let violation = Some(violation_card(violation));
        let card = CheckCard { invariant, sentence, section, checked: checks.into(), violation };
        match cards[..listed].iter_mut().find(|known| known.invariant == invariant) {
            Some(known) => *known = card,
            None => cards.push(card),
        }
    }
}

fn violation_card(violation: &Violation) -> ViolationCard {
    let Violation { invariant, sentence, section, ref text, ref claims, at, steps, .. } = *violation;
    ViolationCard { invariant, sentence, section, text: text.clone(), claims: claims.clone(), at, steps }
}

fn link_properties(rules: &LinkRules) -> LinkProperties {
    LinkProperties {
        latency: rules.latency.to_string(),
        loss: rules.loss.to_string(),
        duplication: rules.duplication.to_string(),
        reordering: rules.reordering.to_string(),
    }
}

fn link_cards(links: &LinkTable) -> Vec<LinkCard> {
    let mut cards = Vec::new();
    for from in links.processes() {
        for to in links.processes() {
            let are_both_clients = matches!((from, to), (Process::Client(_), Process::Client(_)));
            if from == to || are_both_clients {
                continue;
            }
            let link = links.get(from, to);
            let rules = link.rules.unwrap_or(links.ordinary);
            if link.cut || rules != links.ordinary {
                cards.push(LinkCard { from, to, cut: link.cut, words: link_properties(&rules) });
            }
        }
    }
    cards
}

fn client_card(client: &Client) -> ClientCard {
    let text = |command: &Command| command.to_string();
    let waiting = match client.state {
        ClientState::Waiting { to, until } => Some((Some(to), until)),
        ClientState::NoLeader(until) | ClientState::LeaderBusy(until) => Some((None, until)),
        ClientState::Idle(_) => None,
    };
    let running = client.pending.as_ref().zip(waiting).map(|(pending, (to, retry))| RunningRequest {
        seq: pending.seq,
        text: text(&pending.request.command),
        to,
        attempts: pending.attempts,
        since: pending.since,
        retry,
        busy: matches!(client.state, ClientState::LeaderBusy(_)),
    });
    let last = client.last.as_ref().map(|(seq, command, answer, at)| AnsweredRequest {
        seq: *seq,
        text: text(command),
        answer: answer.text(),
        ok: answer.is_ok(),
        at: *at,
    });
    let queued = client.queue.len() as u64;
    ClientCard { id: client.id, leader: client.leader, running, queued, answered: client.answered, last }
}

#[cfg(test)]
mod tests {
    use super::mark_committed_copies;
    use crate::scenario::{Run, Scenario};

    #[test]
    fn copies_of_a_committed_slot_are_marked_for_a_protocol_that_marks_only_what_each_node_knows() {
        let logs = r#"given.n1 = { log = "1 3", commit = 2 }
                      given.n2 = { log = "1 3 3" }
                      given.n3 = { log = "1 2" }"#;
        let scenario = Scenario::parse(&format!("num_nodes = 3\n{logs}")).expect("a scenario");
        let mut nodes = Run::new(&scenario).expect("valid settings").cluster().view(None).nodes;
        for slot in nodes[1..].iter_mut().flat_map(|card| &mut card.node.slots) {
            slot.committed = false;
        }

        mark_committed_copies(&mut nodes);
        let marks = |node: usize| nodes[node].node.slots.iter().map(|slot| slot.committed).collect::<Vec<_>>();
        assert_eq!(marks(1), [true, true, false]);
        assert_eq!(marks(2), [true, false]);
    }
}
