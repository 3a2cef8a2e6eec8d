//! A record of some steps of a run: what each step did, and what depended on it. It does not depend on the protocol.

use super::event::{Event, FaultyLink, LinkFault};
use super::request_log::{RequestLog, Stamp};
use super::source::{ExplainSource, Trial};
use super::summary::{LinkSummary, NodeSummary, summarize_links};
use crate::playground::timeline::{ObservedRun, RunState};
use crate::playground::view::late_copy_receiver;
use crate::protocol::Protocol;
use crate::protocol::view::{AppliedRequest, DescribeMessage, LeadAttempt};
use crate::sim::{SimEvent, StepEvent};
use crate::types::{MessageId, NodeId, NodeSet, Process, SortedMap, Time};

/// A node has started or won an election.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Attempt {
    pub event: usize,
    pub at: Time,
    pub node: NodeId,
    pub epoch: u64,
    pub step: LeadAttempt,
    /// For a win: the node that had led last before it. None for the first leader, for one that is stale at once,
    /// and for one that is imposed.
    pub predecessor: Option<NodeId>,
    /// Whether the node became the leader of a forced cluster. That ends its elections, but does not win one.
    pub is_imposed: bool,
    /// For a win: the nodes whose votes it had counted, if the protocol shows them.
    pub supporters: NodeSet,
    /// The other node that led the latest epoch at this moment, if one did.
    pub other_leader: Option<OtherLeader>,
}

/// The leader of the latest epoch, at the moment when another node started an election.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct OtherLeader {
    pub id: NodeId,
    pub epoch: u64,
    pub voters: NodeSet,
    /// Whether its link to that node was cut.
    pub is_link_cut: bool,
}

impl Attempt {
    pub(super) fn is_win(&self) -> bool {
        self.step == LeadAttempt::Won && !self.is_imposed
    }
}

/// A change of a node's commit index or last slot.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct IndexChange {
    pub event: usize,
    pub node: NodeId,
    pub from: u64,
    pub to: u64,
}

impl IndexChange {
    /// Whether the index reached or passed this slot.
    pub(super) fn reaches(&self, slot: u64) -> bool {
        self.from < slot && slot <= self.to
    }
}

/// The first time that any node applied a slot.
#[derive(Clone, Debug)]
pub(super) struct Execution {
    pub event: usize,
    pub applied: AppliedRequest,
}

/// The steps of a run from some moment on. Events are referred to by their index in it.
#[derive(Clone, Debug, Default)]
pub struct Record {
    pub(super) events: Vec<Event>,
    /// The nodes after the last event.
    nodes: Vec<NodeSummary>,
    /// The links after the last event.
    links: Vec<LinkSummary>,
    /// The latest epoch that has had a leader.
    latest_led: u64,
    /// The node that has led it.
    latest_leader: Option<NodeId>,
    /// How many events the log had had after the last event.
    event_count: u64,
    /// The events in which each process took part, in order.
    pub(super) events_of: SortedMap<Process, Vec<usize>>,
    /// By their slots.
    pub(super) first_applied: SortedMap<u64, Execution>,
    /// Every change of a commit index.
    pub(super) commits: Vec<IndexChange>,
    /// When each slot was first chosen, in a protocol that chooses them in any order.
    pub(super) choices: SortedMap<u64, IndexChange>,
    /// Every change of a last slot.
    pub(super) last_slots: Vec<IndexChange>,
    /// Every election that was started or won.
    pub(super) attempts: Vec<Attempt>,
    /// Every request of a client.
    pub(super) requests: RequestLog,
    /// The last slot that was committed when the record started.
    pub(super) committed_before: u64,
    /// Whether the record starts at the start of the run.
    pub(super) is_complete: bool,
    /// The moment before the first event.
    start: Stamp,
}

impl Record {
    /// An empty record that starts at the present moment of a run.
    pub fn start<P: Protocol>(run: &ObservedRun<P>) -> Record {
        let cluster = run.cluster();
        Record {
            nodes: NodeId::all(cluster.count()).map(|id| NodeSummary::of(run, id)).collect(),
            links: summarize_links(&cluster.network().links, cluster.count(), cluster.clients()),
            event_count: run.event_count(),
            requests: RequestLog::start(cluster.clients(), run.now()),
            committed_before: run.view(None).committed,
            is_complete: run.steps() == 0,
            start: Stamp { at: run.now(), steps: run.steps() },
            ..Record::default()
        }
    }

    /// Adds the last step, whose text is `step`. Call it after every step.
    pub fn record_step<P: Protocol>(&mut self, run: &ObservedRun<P>, step: String) {
        let cluster = run.cluster();
        let mut event = Event {
            steps: run.steps(),
            at: run.now(),
            step,
            lines: run.logged_events(self.event_count),
            who: cluster.changed_nodes().iter().map(Process::from).collect(),
            late_copy_receiver: late_copy_receiver(cluster),
            ..Event::default()
        };
        self.event_count = run.event_count();
        self.requests.observe(cluster.clients(), Stamp { at: event.at, steps: event.steps });
        for step_event in cluster.events() {
            match step_event {
                StepEvent::Delivered(flight) => event.arrived.push(flight.id),
                StepEvent::Lost(flight, why) => {
                    let is_link_cut = cluster.network().links.get(flight.id.from, flight.id.to).cut;
                    event.add_loss(flight.id, *why, is_link_cut);
                }
                StepEvent::Noted(node, note) => event.add_note(*node, note),
                StepEvent::Sim(SimEvent::Sent(id)) => {
                    let kind = cluster.network().flight(*id).map_or("message", |flight| flight.payload.kind());
                    event.sent.push((*id, kind));
                }
                StepEvent::Sim(sim_event) => event.add_sim_event(sim_event),
                StepEvent::Persisted(..) | StepEvent::Outgoing { .. } => {}
            }
        }
        let has_new_node = usize::from(cluster.count()) > self.nodes.len();
        if event.environment_changed || has_new_node {
            let links = summarize_links(&cluster.network().links, cluster.count(), cluster.clients());
            event.link_faults = self.update_links(links);
        }
        self.finish_step(run, event, cluster.count(), cluster.changed_nodes());
    }

    /// Completes the event with what the step changed in the nodes, and appends it. This is the part of
    /// [`Record::record_step`] that is compiled once for all protocols.
    #[inline(never)]
    fn finish_step(&mut self, run: &dyn Trial, mut event: Event, node_count: u8, changed_nodes: NodeSet) {
        // This comes first, because the loop below replaces the summaries from before the step.
        self.note_latest_leader(node_count);

        let protocol_reports_attempts = run.words().has_elections();
        for id in NodeId::all(node_count) {
            let before = self.nodes.get(id.index());
            let is_new_node = before.is_none();
            if !is_new_node && !changed_nodes.contains(id) {
                continue;
            }
            let after = NodeSummary::of(run, id);
            if !protocol_reports_attempts && let Some(before) = before {
                event.infer_attempts(id, before, &after);
            }
            self.record_attempts(&event, id, &after);
            self.update_node(&mut event, id, after);
        }

        event.has_leader = self.nodes.iter().any(|node| node.leads);
        event.add_other_changes();
        self.push(event);
    }

    /// Remembers the latest epoch that has had a leader, and that leader. A stale leader does not count even if it is
    /// the only one left.
    fn note_latest_leader(&mut self, node_count: u8) {
        let leaders = NodeId::all(node_count).zip(&self.nodes).filter(|(_, node)| node.leads);
        if let Some((id, leader)) = leaders.max_by_key(|(_, node)| node.election.epoch)
            && leader.election.epoch >= self.latest_led
        {
            self.latest_led = leader.election.epoch;
            self.latest_leader = Some(id);
        }
    }

    /// Records the elections that a node started or won in an event, which is about to be appended. Call it while the
    /// record still has the node's summary from before the step.
    fn record_attempts(&mut self, event: &Event, node: NodeId, after: &NodeSummary) {
        let epoch = after.election.epoch;
        for &(_, step) in event.attempts.iter().filter(|(id, _)| *id == node) {
            let is_win = step == LeadAttempt::Won;
            let is_imposed = is_win && event.forces_cluster;
            let is_takeover = is_win && !is_imposed && epoch >= self.latest_led;

            // The deciding vote is that of the message which has just arrived, unless the node needs only its own.
            let counted = self.nodes.get(node.index()).map_or(NodeSet::EMPTY, NodeSummary::votes);
            let wins_at_once = event.attempts.contains(&(node, LeadAttempt::Started));
            let sender = event.sender();
            let deciding = sender.filter(|_| !wins_at_once).unwrap_or(node);
            self.attempts.push(Attempt {
                event: self.events.len(),
                at: event.at,
                node,
                epoch,
                step,
                predecessor: if is_takeover { self.latest_leader } else { None },
                is_imposed,
                supporters: if is_win { counted.with(deciding) } else { NodeSet::EMPTY },
                other_leader: self.other_leader(node),
            });
        }
    }

    fn other_leader(&self, challenger: NodeId) -> Option<OtherLeader> {
        let id = self.latest_leader.filter(|id| *id != challenger)?;
        let leader = self.nodes.get(id.index()).filter(|node| node.leads && node.election.epoch == self.latest_led)?;
        let is_own_link = |link: &&LinkSummary| link.from == id.into() && link.to == challenger.into();
        let is_link_cut = self.links.iter().find(is_own_link).is_some_and(|link| link.is_cut);
        Some(OtherLeader { id, epoch: self.latest_led, voters: leader.voters, is_link_cut })
    }

    /// Stores the links after a step, and returns those that got worse.
    fn update_links(&mut self, links: Vec<LinkSummary>) -> Vec<FaultyLink> {
        let before = std::mem::replace(&mut self.links, links);
        let mut faults = Vec::new();
        // The step has added a node. The lists no longer line up, but such a step makes no link worse.
        if before.len() != self.links.len() {
            return faults;
        }
        for (old, new) in before.iter().zip(&self.links) {
            let mut add = |fault| faults.push(FaultyLink { from: new.from, to: new.to, fault });
            if new.is_cut && !old.is_cut {
                add(LinkFault::Cut);
            }
            if new.rules.loss > old.rules.loss {
                add(LinkFault::Loss);
            }
            if new.rules.latency.max > old.rules.latency.max {
                add(LinkFault::Latency);
            }
        }
        faults
    }

    /// The last event before the event `before` that gave this link this fault.
    pub(super) fn last_link_fault(&self, from: Process, to: Process, fault: LinkFault, before: usize) -> Option<usize> {
        self.events[..before].iter().rposition(|event| event.link_faults.contains(&FaultyLink { from, to, fault }))
    }

    /// Stores the summary of a node after a step, and notes what has changed, both in the event and in this record.
    fn update_node(&mut self, event: &mut Event, id: NodeId, after: NodeSummary) {
        // A node that has just joined counts as having changed its role.
        let before = self.nodes.get(id.index());
        if before.is_none_or(|before| before.election != after.election) {
            event.election_changes.insert(id);
            event.changed.push(id.into());
        }
        let Some(before) = self.nodes.get_mut(id.index()) else { return self.nodes.push(after) };
        if before.last_slot != after.last_slot || before.matched != after.matched {
            event.changed.push(id.into());
        }

        // The index that the event gets when it is appended.
        let index = self.events.len();
        if before.committed != after.committed {
            self.commits.push(IndexChange { event: index, node: id, from: before.committed, to: after.committed });
        }
        if before.last_slot != after.last_slot {
            self.last_slots.push(IndexChange { event: index, node: id, from: before.last_slot, to: after.last_slot });
        }
        if before.leads && !after.leads {
            event.ex_leader = Some(id);
        }
        *before = after;
    }

    /// The moment after an event, or the start of the record if the event is older.
    ///
    /// Steps that a user takes at the same moment count as one action, such as crashing three nodes at once.
    pub(super) fn stamp(&self, event: Option<usize>) -> Stamp {
        let Some(first) = event else { return self.start };
        let at = self.events[first].at;
        let action = self.events[first..].iter().take_while(|event| event.is_intervention && event.at == at);
        Stamp { at, steps: action.last().unwrap_or(&self.events[first]).steps }
    }

    /// The moment after the last event that is not later than `at`.
    pub(super) fn stamp_at(&self, at: Time) -> Stamp {
        let count = self.events.partition_point(|event| event.at <= at);
        Stamp { at: at.max(self.start.at), steps: self.start.steps + count as u64 }
    }

    /// The event after which the run had had so many steps.
    pub(super) fn event_after_steps(&self, steps: u64) -> Option<usize> {
        self.events.binary_search_by_key(&steps, |event| event.steps).ok()
    }

    /// The event in which a message was sent, at the latest the event `by`.
    pub(super) fn sent_in(&self, id: MessageId, by: usize) -> Option<usize> {
        let sends = |event: &Event| event.type_of(id).is_some() || event.copies.contains(&id);
        self.events[..self.events.len().min(by.saturating_add(1))].iter().rposition(sends)
    }

    /// Appends an event, and adds it to the indexes.
    fn push(&mut self, event: Event) {
        let index = self.events.len();
        for process in &event.who {
            match self.events_of.get_mut(process) {
                Some(events) => events.push(index),
                None => {
                    self.events_of.insert(*process, vec![index]);
                }
            }
        }
        for line in event.lines.iter().filter(|line| line.kind == "slot-chosen") {
            let slot = line.number("slot");
            if let Some(node) = line.node()
                && self.choices.get(&slot).is_none()
            {
                self.choices.insert(slot, IndexChange { event: index, node, from: slot - 1, to: slot });
            }
        }
        for (_, applied) in &event.applied {
            if !applied.in_log || applied.outcome.is_none() {
                continue;
            }
            // A single server applies a request before it is on disk, so after a crash a slot can get another one.
            let is_known = self.first_applied.get(&applied.slot).is_some_and(|first| {
                first.applied.request == applied.request && first.applied.outcome == applied.outcome
            });
            if !is_known {
                self.first_applied.insert(applied.slot, Execution { event: index, applied: applied.clone() });
            }
        }
        self.events.push(event);
    }
}
