//! A record of some steps of a run: what each step did, and what depended on it. It does not depend on the protocol.

use super::source::{ExplainSource, Trial};
use crate::playground::timeline::{LoggedEvent, ObservedRun, RunState};
use crate::protocol::view::{
    AppliedRequest, DescribeMessage, DescribeNote, Description, Landmark, LeadAttempt, NodeView, RoleMark, Tally,
    Weight,
};
use crate::protocol::{Answer, Protocol, Value};
use crate::sim::{Client, LinkRules, LinkTable, LossReason, SimEvent, StepEvent};
use crate::types::{ClientId, MAX_NODES, MessageId, NodeId, NodeSet, Process, SortedMap, Time};

/// One step with its effects.
#[derive(Clone, Debug, Default)]
pub(super) struct Event {
    /// The number of the step in the run.
    pub steps: u64,
    pub at: Time,
    /// The step as a text.
    pub step: String,
    /// What the event log says about it.
    pub lines: Vec<LoggedEvent>,
    /// The nodes and clients that took part.
    pub who: Vec<Process>,
    /// Those of them with a change that can matter later.
    pub changed: Vec<(Process, Changed)>,
    /// Messages that arrived.
    pub arrived: Vec<MessageId>,
    /// Messages that were lost.
    pub lost: Vec<(MessageId, LossReason)>,
    /// Messages that were sent, each with its kind.
    pub sent: Vec<(MessageId, &'static str)>,
    /// Duplicates that the network made, each with its original.
    pub copied: Vec<(MessageId, MessageId)>,
    /// Whether the network, the disks or the clocks were changed.
    pub environment_changed: bool,
    /// The links that got worse, each with its sender and receiver.
    pub link_faults: Vec<(Process, Process, LinkFault)>,
    /// The node whose timer fired.
    pub timer_fired: Option<NodeId>,
    /// Whether a person made that timer fire early.
    pub is_forced: bool,
    /// The elections that nodes started or won.
    pub attempts: Vec<(NodeId, LeadAttempt)>,
    /// What nodes refused, each with the rule behind it.
    pub refusals: Vec<(NodeId, Description, Option<&'static str>)>,
    /// The rules that nodes followed.
    pub rules: Vec<Rule>,
    /// Requests that nodes applied or answered.
    pub applied: Vec<(NodeId, AppliedRequest)>,
    /// Requests that got their final answer.
    pub answered: Vec<(ClientId, u64)>,
}

/// How a link got worse.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum LinkFault {
    Cut,
    Loss,
    Latency,
}

/// The sender and the receiver of a link, whether it is cut, and its rules.
type LinkSummary = (Process, Process, bool, LinkRules);

fn summarize_links(links: &LinkTable, nodes: u8, clients: &[Client]) -> Vec<LinkSummary> {
    let all = || NodeId::all(nodes).map(Process::from).chain(clients.iter().map(|client| client.id.into()));
    let summary = |from, to| {
        let link = links.get(from, to);
        (from, to, link.cut, link.rules.unwrap_or(links.ordinary))
    };
    all().flat_map(|from| all().map(move |to| summary(from, to))).collect()
}

/// A rule that a node followed.
#[derive(Clone, Copy, Debug)]
pub(super) struct Rule {
    pub text: &'static str,
    pub section: &'static str,
    /// The weight of the event that it explains.
    pub weight: Weight,
}

/// What changed in a process.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(super) struct Changed {
    /// Whether it is up, its role, epoch, vote or leader, or the votes that it got.
    pub election: bool,
    /// Its log, or what it knows about the logs of others.
    pub slots: bool,
    /// Its commit index.
    pub committed: bool,
    /// Something else that the event log mentions.
    pub logged: bool,
}

/// The parts of a node that are compared before and after a step.
#[derive(Clone, PartialEq, Debug)]
struct NodeSummary {
    /// Whether it is up, its role, epoch, vote and leader, and the votes that it got.
    election: (bool, &'static str, u64, Option<NodeId>, Option<NodeId>, Option<Tally>),
    /// The length of its log, and what it knows about the logs of others.
    slots: (u64, Vec<u64>),
    committed: u64,
    leads: bool,
    /// The voters that it knows; none if the protocol has no members.
    voters: NodeSet,
}

impl NodeSummary {
    /// The summary of a node; of one that is down, only that it is down.
    fn of(run: &dyn Trial, id: NodeId) -> NodeSummary {
        let state = run.node(id);
        let up = state.is_some();
        let node = state.unwrap_or_else(|| NodeView::new("", RoleMark::Absent));
        let epoch = node.epoch.map_or(0, |epoch| epoch.number);
        NodeSummary {
            election: (up, node.role, epoch, node.vote, node.leader, node.tally),
            slots: (node.last_slot, node.peers.iter().map(|peer| peer.matched).collect()),
            committed: node.committed,
            leads: node.mark == RoleMark::Crown,
            voters: node.quorums.into_iter().fold(NodeSet::EMPTY, NodeSet::or),
        }
    }
}

/// A node has started or won an election.
#[derive(Clone, Copy, Debug)]
pub(super) struct Attempt {
    pub event: usize,
    pub at: Time,
    pub node: NodeId,
    pub epoch: u64,
    pub step: LeadAttempt,
    /// None unless it started while another node led.
    pub challenge: Option<Challenge>,
    /// Whether a person or the leader asked for it.
    pub is_told: bool,
}

/// How a node came to start an election while another one led.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Challenge {
    /// It had been a voter in the leader's log, and was none any more.
    Removed,
    /// A person or the leader asked for it.
    Told,
    /// The link from the leader was cut.
    CutOff,
    LeaderPaused,
    /// None of these: heartbeats were late or lost.
    Unheard,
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

/// The steps of a run from some moment on. Events are referred to by their index in it.
#[derive(Clone, Debug, Default)]
pub struct Record {
    pub(super) events: Vec<Event>,
    /// The nodes after the last event.
    nodes: Vec<NodeSummary>,
    /// The links after the last event.
    links: Vec<LinkSummary>,
    /// For each node, all that it has known as voters.
    known_voters: [NodeSet; MAX_NODES as usize],
    /// The latest epoch that has had a leader.
    latest_led: u64,
    /// How many events the log had had after the last event.
    event_count: u64,
    /// The events in which each process took part, in order.
    pub(super) events_of: SortedMap<Process, Vec<usize>>,
    /// For each slot, the event in which it was first applied.
    pub(super) first_applied: SortedMap<u64, (usize, AppliedRequest)>,
    /// The events that changed the network, the disks or the clocks.
    pub(super) environment_changes: Vec<usize>,
    /// Every change of a commit index.
    pub(super) commits: Vec<IndexChange>,
    /// Every change of a last slot.
    pub(super) last_slots: Vec<IndexChange>,
    /// Every election that was started or won.
    pub(super) attempts: Vec<Attempt>,
    /// The events in which a leader crashed (true) or stepped down for lack of a majority.
    pub(super) leaders_gone: Vec<(usize, bool)>,
    /// The last slot that was committed when the record started.
    pub(super) committed_before: u64,
    /// Whether the record starts at the start of the run.
    pub(super) is_complete: bool,
}

impl Record {
    /// An empty record that starts at the present moment of a run.
    pub fn start<P: Protocol>(run: &ObservedRun<P>) -> Record {
        let cluster = run.cluster();
        Record {
            nodes: NodeId::all(cluster.count()).map(|id| NodeSummary::of(run, id)).collect(),
            links: summarize_links(&cluster.network().links, cluster.count(), cluster.clients()),
            event_count: run.event_count(),
            committed_before: run.view(None).committed,
            is_complete: run.steps() == 0,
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
            ..Event::default()
        };
        self.event_count = run.event_count();
        for step_event in cluster.events() {
            match step_event {
                StepEvent::Delivered(flight) => event.arrived.push(flight.id),
                StepEvent::Lost(flight, why) => event.lost.push((flight.id, *why)),
                StepEvent::Noted(node, note) => event.add_note(*node, note),
                StepEvent::Sim(SimEvent::Sent(id)) => {
                    let kind = cluster.network().flight(*id).map_or("message", |flight| flight.payload.kind());
                    event.sent.push((*id, kind));
                }
                StepEvent::Sim(sim_event) => event.add_sim_event(sim_event),
                StepEvent::Persisted(..) | StepEvent::Outgoing { .. } => {}
            }
        }
        if event.environment_changed || usize::from(cluster.count()) > self.nodes.len() {
            let links = summarize_links(&cluster.network().links, cluster.count(), cluster.clients());
            event.link_faults = self.compare_links(links);
        }
        let silence = |leader: NodeId, node: NodeId| match cluster.network().links.get(leader.into(), node.into()).cut {
            true => Challenge::CutOff,
            false if cluster.host(leader).paused => Challenge::LeaderPaused,
            false => Challenge::Unheard,
        };
        self.finish_step(run, event, (cluster.count(), cluster.changed_nodes()), &silence);
    }

    /// `silence` says why a node does not hear a leader.
    #[inline(never)]
    fn finish_step(
        &mut self,
        run: &dyn Trial,
        mut event: Event,
        (count, changed): (u8, NodeSet),
        silence: &dyn Fn(NodeId, NodeId) -> Challenge,
    ) {
        let leaders = NodeId::all(count).zip(&self.nodes).filter(|(_, node)| node.leads);
        let leader = leaders.max_by_key(|(_, node)| node.election.2);
        self.latest_led = self.latest_led.max(leader.map_or(0, |(_, node)| node.election.2));
        // Nobody challenges a leader that has been replaced.
        let leader = leader.filter(|(_, node)| node.election.2 == self.latest_led).map(|(id, node)| (id, node.voters));
        let known = self.nodes.len();
        for id in NodeId::all(count).filter(|id| changed.contains(*id) || id.index() >= known) {
            let node = NodeSummary::of(run, id);
            if let Some(before) = self.nodes.get(id.index()).filter(|_| !run.words().has_elections()) {
                event.infer_attempts(id, before, &node);
            }
            self.compare(&mut event, id, node);
        }
        let is_asked = |why: &Value| ["transfer", "operator"].contains(&&why.to_string()[..]);
        for &(node, step) in &event.attempts {
            let is_start = step == LeadAttempt::Started;
            let mut reasons = event.lines.iter().filter_map(|line| line.values.get("why"));
            let is_told = is_start && (event.is_forced || reasons.any(is_asked));
            let challenge = leader.filter(|(leader, _)| is_start && *leader != node).map(|(leader, voters)| match () {
                () if is_told => Challenge::Told,
                () if self.known_voters[leader.index()].minus(voters).contains(node) => Challenge::Removed,
                () => silence(leader, node),
            });
            let epoch = self.nodes[node.index()].election.2;
            self.attempts.push(Attempt {
                event: self.events.len(),
                at: event.at,
                node,
                epoch,
                step,
                challenge,
                is_told,
            });
        }
        event.add_other_changes();
        self.push(event);
    }

    /// The links that are worse than before. A step that adds a node makes none worse.
    fn compare_links(&mut self, links: Vec<LinkSummary>) -> Vec<(Process, Process, LinkFault)> {
        let before = std::mem::replace(&mut self.links, links);
        let mut faults = Vec::new();
        if before.len() == self.links.len() {
            for (&(.., was_cut, old), &(from, to, cut, new)) in before.iter().zip(&self.links) {
                faults.extend((cut && !was_cut).then_some((from, to, LinkFault::Cut)));
                faults.extend((new.loss > old.loss).then_some((from, to, LinkFault::Loss)));
                faults.extend((new.latency.max > old.latency.max).then_some((from, to, LinkFault::Latency)));
            }
        }
        faults
    }

    /// The last event before the event `before` that gave a link this fault.
    pub(super) fn last_link_fault(&self, fault: (Process, Process, LinkFault), before: usize) -> Option<usize> {
        let mut changes = self.environment_changes.iter().rev().copied();
        changes.find(|event| *event < before && self.events[*event].link_faults.contains(&fault))
    }

    /// Adds the changes of a node to the event.
    fn compare(&mut self, event: &mut Event, id: NodeId, node: NodeSummary) {
        let logged = event.is_logged_for(id.into());
        let changed = match self.nodes.get_mut(id.index()) {
            Some(before) => {
                let changed = Changed {
                    election: before.election != node.election,
                    slots: before.slots != node.slots,
                    committed: before.committed != node.committed,
                    logged,
                };
                let change = |from, to| IndexChange { event: self.events.len(), node: id, from, to };
                if changed.committed {
                    self.commits.push(change(before.committed, node.committed));
                }
                if before.slots.0 != node.slots.0 {
                    self.last_slots.push(change(before.slots.0, node.slots.0));
                }
                let crashed = !node.election.0;
                if before.leads && (crashed || event.has("quorum-lost") || event.has("ballot-abandoned")) {
                    self.leaders_gone.push((self.events.len(), crashed));
                }
                self.known_voters[id.index()] = self.known_voters[id.index()].or(before.voters);
                *before = node;
                changed
            }
            None => {
                self.nodes.push(node);
                Changed { election: true, logged, ..Changed::default() }
            }
        };
        if changed != Changed::default() {
            event.changed.push((id.into(), changed));
        }
    }

    /// The event in which a message was sent, at the latest the event `by`.
    pub(super) fn sent_in(&self, id: MessageId, by: usize) -> Option<usize> {
        let sends = |event: &Event| {
            event.sent.iter().any(|(sent, _)| *sent == id) || event.copied.iter().any(|(copy, _)| *copy == id)
        };
        self.events[..self.events.len().min(by.saturating_add(1))].iter().rposition(sends)
    }

    fn push(&mut self, event: Event) {
        let index = self.events.len();
        if event.environment_changed {
            self.environment_changes.push(index);
        }
        for process in &event.who {
            match self.events_of.get_mut(process) {
                Some(events) => events.push(index),
                None => drop(self.events_of.insert(*process, vec![index])),
            }
        }
        for (_, applied) in &event.applied {
            if applied.in_log && applied.outcome.is_some() {
                // A single server applies a request before it is on disk, so after a crash a slot can get another one.
                let is_same = |(_, first): &(usize, AppliedRequest)| {
                    (&first.request, &first.outcome) == (&applied.request, &applied.outcome)
                };
                if !self.first_applied.get(&applied.slot).is_some_and(is_same) {
                    self.first_applied.insert(applied.slot, (index, applied.clone()));
                }
            }
        }
        self.events.push(event);
    }
}

impl Event {
    /// Whether the event list has a line of this kind for the step.
    pub(super) fn has(&self, kind: &str) -> bool {
        self.lines.iter().any(|line| line.kind == kind)
    }

    /// The line that marks the timeline in this way.
    pub(super) fn marks(&self, landmark: Landmark) -> Option<&LoggedEvent> {
        self.lines.iter().find(|line| line.line.event.landmark == Some(landmark))
    }

    /// For a protocol that reports no attempts to lead: a node starts one if its timer takes it to a later epoch, and
    /// wins if it becomes the leader other than by a restart.
    fn infer_attempts(&mut self, id: NodeId, before: &NodeSummary, after: &NodeSummary) {
        let was_up = before.election.0;
        let is_later = after.election.2 > before.election.2;
        if self.attempts.iter().any(|(node, _)| *node == id) || !was_up {
            return;
        }
        if is_later && self.timer_fired == Some(id) {
            self.attempts.push((id, LeadAttempt::Started));
        }
        if after.leads && (is_later || !before.leads) {
            self.attempts.push((id, LeadAttempt::Won));
        }
    }

    fn add_note(&mut self, node: NodeId, note: &dyn DescribeNote) {
        let rule = note.rule();
        self.rules.extend(rule.map(|text| {
            let Description { weight, section, .. } = note.describe_with_kind();
            Rule { text, section, weight }
        }));
        self.applied.extend(note.applied_request().map(|applied| (node, applied)));
        self.attempts.extend(note.lead_attempt().map(|step| (node, step)));
        if note.is_refusal() {
            self.refusals.push((node, note.describe_with_kind(), rule));
        }
    }

    fn add_sim_event(&mut self, sim_event: &SimEvent) {
        match sim_event {
            SimEvent::Duplicated { copy, .. } => self.copied.push((*copy, MessageId { copy: 0, ..*copy })),
            SimEvent::TimerFired { node, forced, .. } => (self.timer_fired, self.is_forced) = (Some(*node), *forced),
            SimEvent::EnvironmentChanged(_) => self.environment_changed = true,
            SimEvent::RequestSent { client, .. } | SimEvent::RequestTimedOut(client, _) => {
                self.add_process((*client).into());
            }
            SimEvent::RequestAnswered(client, request, _, answer) => {
                self.add_process((*client).into());
                if matches!(answer, Answer::Done(_) | Answer::Failed | Answer::Expired) {
                    self.answered.extend(request.origin.map(|(_, seq)| (*client, seq)));
                }
            }
            SimEvent::Crashed(node, _)
            | SimEvent::Panicked(node, ..)
            | SimEvent::Restarted(node)
            | SimEvent::Started(node)
            | SimEvent::Torn(node, _)
            | SimEvent::Paused(node)
            | SimEvent::Resumed(node)
            | SimEvent::Flushed(node)
            | SimEvent::DiskChanged(node, ..)
            | SimEvent::AdminCommand(node, _) => self.add_process((*node).into()),
            SimEvent::Held(_) | SimEvent::Delayed(..) | SimEvent::Sent(_) => {}
        }
    }

    fn add_process(&mut self, process: Process) {
        if !self.who.contains(&process) {
            self.who.push(process);
        }
    }

    /// Adds the processes whose state was not compared: clients, and nodes whose machine changed.
    fn add_other_changes(&mut self) {
        let is_new = |process: &Process| self.changed.iter().all(|(other, _)| other != process);
        let matters = |process: &Process| matches!(process, Process::Client(_)) || self.is_logged_for(*process);
        let more: Vec<Process> = self.who.iter().copied().filter(|who| is_new(who) && matters(who)).collect();
        let changed = Changed { logged: true, ..Changed::default() };
        self.changed.extend(more.into_iter().map(|process| (process, changed)));
    }

    /// Whether the event log mentions the process, not only in a detail.
    fn is_logged_for(&self, process: Process) -> bool {
        self.lines
            .iter()
            .any(|LoggedEvent { line, .. }| line.who == Some(process) && line.event.weight > Weight::Detail)
    }
}
