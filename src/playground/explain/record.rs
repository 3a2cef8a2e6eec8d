//! A record of some steps of a run: what each step did, and what depended on it. It does not depend on the protocol.

use super::request_log::{RequestLog, Stamp};
use super::source::{ExplainSource, Trial};
use super::step_record::{FaultyLink, LinkFault, SentMessage, StepIndex, StepRecord};
use super::summary::{LinkSummary, NodeSummary, summarize_links};
use crate::playground::timeline::{EventData, ObservedRun, RunState};
use crate::playground::view::late_copy_receiver;
use crate::protocol::Protocol;
use crate::protocol::view::{AppliedRequest, DescribeMessage, LeadAttempt};
use crate::sim::{SimEvent, StepEvent};
use crate::types::{MessageId, NodeId, NodeSet, Process, SortedMap, Time};

/// A node has started or won an election.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct ElectionEvent {
    pub step: StepIndex,
    pub at: Time,
    pub node: NodeId,
    pub epoch: u64,
    pub kind: LeadAttempt,
    /// For a win: the node that had led last before it. None for the first leader, for one that is stale at once,
    /// and for one that is imposed.
    pub predecessor: Option<NodeId>,
    /// Whether the node became the leader of a forced cluster. That ends its elections, but does not win one.
    pub is_imposed: bool,
    /// For a win: the nodes whose votes it had counted, if the protocol shows them.
    pub supporters: NodeSet,
}

impl ElectionEvent {
    /// Whether a node has won an election that replaces an earlier leader.
    pub(super) fn is_takeover(&self) -> bool {
        self.predecessor.is_some()
    }

    /// Whether a node has won an election, and has not been imposed by an operator.
    pub(super) fn is_win(&self) -> bool {
        self.kind == LeadAttempt::Won && !self.is_imposed
    }
}

/// A change of a node's commit index or last slot.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct IndexChange {
    pub step: StepIndex,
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
    pub step: StepIndex,
    pub applied: AppliedRequest,
}

/// The steps of a run from some moment on. They are referred to by their index in it.
#[derive(Clone, Debug, Default)]
pub(crate) struct Record {
    pub(super) steps: Vec<StepRecord>,
    /// The nodes after the last step.
    nodes: Vec<NodeSummary>,
    /// The links after the last step.
    links: Vec<LinkSummary>,
    /// The latest epoch that has had a leader.
    latest_led_epoch: u64,
    /// The node that has led it.
    latest_leader: Option<NodeId>,
    /// How many events had been logged after the last step.
    event_count: u64,
    /// The steps in which each process took part, in order.
    pub(super) steps_of: SortedMap<Process, Vec<StepIndex>>,
    /// By their slots.
    pub(super) first_applied: SortedMap<u64, Execution>,
    /// Every change of a commit index.
    pub(super) commits: Vec<IndexChange>,
    /// When each slot was first chosen, in a protocol that chooses them in any order.
    pub(super) choices: SortedMap<u64, IndexChange>,
    /// Every change of a last slot.
    pub(super) last_slots: Vec<IndexChange>,
    /// Every election that was started or won.
    pub(super) election_events: Vec<ElectionEvent>,
    /// Every request of a client.
    pub(super) requests: RequestLog,
    /// The last slot that was committed when the record started.
    pub(super) committed_before: u64,
    /// Whether the record starts at the start of the run.
    pub(super) is_complete: bool,
    /// The moment before the first step.
    start: Stamp,
}

impl Record {
    /// An empty record that starts at the present moment of a run.
    pub(crate) fn start<P: Protocol>(run: &ObservedRun<P>) -> Record {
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

    /// Adds the last step, which a script writes as `text`. Call it after every step.
    pub(crate) fn record_step<P: Protocol>(&mut self, run: &ObservedRun<P>, text: String) {
        let cluster = run.cluster();
        let mut step = StepRecord {
            number: run.steps(),
            at: run.now(),
            text,
            events: run.logged_events(self.event_count),
            participants: cluster.changed_nodes().iter().map(Process::from).collect(),
            late_copy_receiver: late_copy_receiver(cluster),
            ..StepRecord::default()
        };
        self.event_count = run.event_count();
        self.requests.observe(cluster.clients(), Stamp { at: step.at, steps: step.number });
        for step_event in cluster.events() {
            match step_event {
                StepEvent::Delivered(flight) => step.add_arrival(flight.id, cluster.last_remark()),
                StepEvent::Lost(flight, why) => {
                    let is_link_cut = cluster.network().links.get(flight.id.from, flight.id.to).cut;
                    step.add_loss(flight.id, *why, is_link_cut);
                }
                StepEvent::Noted(node, note) => step.add_note(*node, note, cluster.last_remark()),
                StepEvent::Sim(SimEvent::Sent(id)) => {
                    let type_name = cluster.network().flight(*id).map_or("message", |flight| flight.payload.kind());
                    step.sent.push(SentMessage { id: *id, type_name });
                }
                StepEvent::Sim(sim_event) => step.add_sim_event(sim_event),
                StepEvent::Persisted(..) | StepEvent::Outgoing { .. } => {}
            }
        }
        let has_new_node = usize::from(cluster.count()) > self.nodes.len();
        if step.environment_changed || has_new_node {
            let links = summarize_links(&cluster.network().links, cluster.count(), cluster.clients());
            step.link_faults = self.update_links(links);
        }
        self.finish_step(run, step, cluster.count(), cluster.changed_nodes());
    }

    /// Completes the record of a step with what it changed in the nodes, and appends it. This is the part of
    /// [`Record::record_step`] that is compiled once for all protocols.
    #[inline(never)]
    fn finish_step(&mut self, run: &dyn Trial, mut step: StepRecord, node_count: u8, changed_nodes: NodeSet) {
        // This comes first, because the loop below replaces the summaries from before the step.
        self.update_latest_leader(node_count);

        let protocol_reports_attempts = run.words().has_elections();
        for id in NodeId::all(node_count) {
            let before = self.nodes.get(id.index());
            let is_new_node = before.is_none();
            if !is_new_node && !changed_nodes.contains(id) {
                continue;
            }
            let after = NodeSummary::of(run, id);
            if !protocol_reports_attempts && let Some(before) = before {
                step.infer_lead_attempts(id, before, &after);
            }
            self.record_election_events(&step, id, &after);
            self.update_node(&mut step, id, after);
        }

        step.has_leader = self.nodes.iter().any(|node| node.leads);
        step.mark_other_changes();
        self.push(step);
    }

    /// Remembers the latest epoch that has had a leader, and that leader. A stale leader does not count even if it is
    /// the only one left.
    fn update_latest_leader(&mut self, node_count: u8) {
        let leaders = NodeId::all(node_count).zip(&self.nodes).filter(|(_, node)| node.leads);
        if let Some((id, leader)) = leaders.max_by_key(|(_, node)| node.election.epoch)
            && leader.election.epoch >= self.latest_led_epoch
        {
            self.latest_led_epoch = leader.election.epoch;
            self.latest_leader = Some(id);
        }
    }

    /// Records the elections that a node started or won in a step, which is about to be appended. Call it while the
    /// record still has the node's summary from before the step.
    fn record_election_events(&mut self, step: &StepRecord, node: NodeId, after: &NodeSummary) {
        let epoch = after.election.epoch;
        for &(_, kind) in step.lead_attempts.iter().filter(|(id, _)| *id == node) {
            let is_win = kind == LeadAttempt::Won;
            let is_imposed = is_win && step.forces_cluster;
            let is_takeover = is_win && !is_imposed && epoch >= self.latest_led_epoch;

            // The deciding vote is that of the message which has just arrived, unless the node needs only its own.
            let counted = self.nodes.get(node.index()).map_or(NodeSet::EMPTY, NodeSummary::votes);
            let wins_at_once = step.lead_attempts.contains(&(node, LeadAttempt::Started));
            let deciding = if wins_at_once { node } else { step.sender().unwrap_or(node) };
            self.election_events.push(ElectionEvent {
                step: self.steps.len(),
                at: step.at,
                node,
                epoch,
                kind,
                predecessor: if is_takeover { self.latest_leader } else { None },
                is_imposed,
                supporters: if is_win { counted.with(deciding) } else { NodeSet::EMPTY },
            });
        }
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

    /// The last step before the step `before` that gave this link this fault.
    pub(super) fn last_link_fault(
        &self,
        from: Process,
        to: Process,
        fault: LinkFault,
        before: StepIndex,
    ) -> Option<StepIndex> {
        self.steps[..before].iter().rposition(|step| step.link_faults.contains(&FaultyLink { from, to, fault }))
    }

    /// Stores the summary of a node after a step, and notes what has changed, both in the step and in this record.
    fn update_node(&mut self, step: &mut StepRecord, id: NodeId, after: NodeSummary) {
        // A node that has just joined counts as having changed its role.
        let before = self.nodes.get(id.index());
        if before.is_none_or(|before| before.election != after.election) {
            step.election_changes.insert(id);
            step.changed.push(id.into());
        }
        let Some(before) = self.nodes.get_mut(id.index()) else { return self.nodes.push(after) };
        if before.last_slot != after.last_slot || before.matched != after.matched {
            step.changed.push(id.into());
        }

        // The index that the step gets when it is appended.
        let index = self.steps.len();
        if before.committed != after.committed {
            self.commits.push(IndexChange { step: index, node: id, from: before.committed, to: after.committed });
        }
        if before.last_slot != after.last_slot {
            self.last_slots.push(IndexChange { step: index, node: id, from: before.last_slot, to: after.last_slot });
        }
        if before.leads && !after.leads {
            step.ex_leader = Some(id);
        }
        *before = after;
    }

    /// The moment after a step, or the start of the record if the step is older.
    ///
    /// Steps that a user takes at the same moment count as one action, such as crashing three nodes at once.
    pub(super) fn stamp(&self, step: Option<StepIndex>) -> Stamp {
        let Some(first) = step else { return self.start };
        let at = self.steps[first].at;
        let action = self.steps[first..].iter().take_while(|step| step.is_intervention && step.at == at);
        Stamp { at, steps: action.last().unwrap_or(&self.steps[first]).number }
    }

    /// The moment after the last step that is not later than `at`.
    pub(super) fn stamp_at(&self, at: Time) -> Stamp {
        let count = self.steps.partition_point(|step| step.at <= at);
        Stamp { at: at.max(self.start.at), steps: self.start.steps + count as u64 }
    }

    /// Where the record has the step with this number in the run.
    pub(super) fn index_of_step(&self, number: u64) -> Option<StepIndex> {
        self.steps.binary_search_by_key(&number, |step| step.number).ok()
    }

    /// The step in which a message was sent, at the latest the step `by`.
    pub(super) fn sent_in(&self, id: MessageId, by: StepIndex) -> Option<StepIndex> {
        let sends = |step: &StepRecord| step.type_of_sent(id).is_some() || step.copies.contains(&id);
        self.steps[..self.steps.len().min(by.saturating_add(1))].iter().rposition(sends)
    }

    /// Appends a step, and adds it to the indexes: by process, by the slot that it chooses, and by the slot that it
    /// applies.
    fn push(&mut self, step: StepRecord) {
        let index = self.steps.len();
        for process in &step.participants {
            match self.steps_of.get_mut(process) {
                Some(steps) => steps.push(index),
                None => {
                    self.steps_of.insert(*process, vec![index]);
                }
            }
        }
        for event in &step.events {
            if let EventData::SlotChosen { slot, .. } = event.data
                && let Some(node) = event.node()
                && self.choices.get(&slot).is_none()
            {
                self.choices.insert(slot, IndexChange { step: index, node, from: slot - 1, to: slot });
            }
        }
        for (_, applied) in &step.applied {
            if !applied.in_log || applied.outcome.is_none() {
                continue;
            }
            // A single server applies a request before it is on disk, so after a crash a slot can get another one.
            let is_known = self.first_applied.get(&applied.slot).is_some_and(|first| {
                first.applied.request == applied.request && first.applied.outcome == applied.outcome
            });
            if !is_known {
                self.first_applied.insert(applied.slot, Execution { step: index, applied: applied.clone() });
            }
        }
        self.steps.push(step);
    }
}
