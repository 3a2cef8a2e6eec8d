//! One step of a run as a record keeps it: who took part, which messages moved, and what changed.

use super::summary::NodeSummary;
use crate::kv::Command;
use crate::playground::timeline::{ElectionReason, EventData, LoggedEvent, RefusalReason};
use crate::protocol::view::{
    AppliedRequest, DescribeNote, Description, Landmark, LeadAttempt, MessageKind, Slot, Weight,
};
use crate::protocol::{AdminCommand, Answer, Remark, Sentence};
use crate::sim::{LossReason, SimEvent};
use crate::types::{ClientId, MessageId, NodeId, NodeSet, Process, Time};

/// The position of a step in a [`Record`](super::Record), which need not start at the start of the run.
pub(crate) type StepIndex = usize;

/// Tests whether an event is of a certain kind. [`kind!`] makes such a test.
pub(crate) type EventKind = fn(&EventData) -> bool;

/// The test for these variants of [`EventData`], whatever their fields: `step.has(kind!(DiskWiped | DiskRestored))`.
macro_rules! kind {
    ($($variant:ident)|+) => {
        (|data| matches!(data, $($crate::playground::timeline::EventData::$variant { .. })|+))
            as $crate::playground::explain::EventKind
    };
}
pub(super) use kind;

/// One step with its effects.
#[derive(Clone, Debug, Default)]
pub(super) struct StepRecord {
    /// The number of the step in the run.
    pub number: u64,
    pub at: Time,
    /// The step as a text.
    pub text: String,
    /// What the event log says about it.
    pub events: Vec<LoggedEvent>,
    /// The nodes and clients that took part.
    pub participants: Vec<Process>,
    /// Those of them with a change that can matter later: in an election, in a log, or any that the event log mentions.
    pub changed: Vec<Process>,
    /// The nodes that crashed or restarted, or whose role, epoch, vote, leader or tally changed.
    pub election_changes: NodeSet,
    /// Messages that arrived.
    pub arrived: Vec<MessageId>,
    /// Messages that were lost.
    pub lost: Vec<(MessageId, LossReason)>,
    /// Messages that were sent.
    pub sent: Vec<SentMessage>,
    /// Duplicates that the network made.
    pub copies: Vec<MessageId>,
    /// Whether a user or a script interfered: with a fault, a repair or a command. A request does not count.
    pub is_intervention: bool,
    /// Whether the network, the disks or the clocks were changed.
    pub environment_changed: bool,
    /// The links that got worse.
    pub link_faults: Vec<FaultyLink>,
    /// The node whose timer fired.
    pub timer_fired: Option<NodeId>,
    /// Whether a person made that timer fire early.
    pub is_timer_forced: bool,
    /// Whether an operator forced a node to start a new cluster.
    pub forces_cluster: bool,
    /// Whether the step is a crash or a pause from outside. The crash that follows a panic does not count.
    pub stops_a_node: bool,
    /// Whether the code of a node panicked.
    pub has_panic: bool,
    /// Whether any node led after the step.
    pub has_leader: bool,
    /// The node that began to follow another one, in a protocol that reports no elections.
    pub new_follower: Option<NodeId>,
    /// The node that stopped leading, for whatever reason.
    pub ex_leader: Option<NodeId>,
    /// See [`Protocol::is_late_copy`](crate::protocol::Protocol::is_late_copy).
    pub late_copy_receiver: Option<NodeId>,
    /// The elections that nodes started or won.
    pub lead_attempts: Vec<(NodeId, LeadAttempt)>,
    pub refusals: Vec<NodeRefusal>,
    /// Why a node ignored a client's request. The arrival of a request has no event that could say so.
    pub request_ignored: Option<Sentence>,
    /// The rules that nodes followed.
    pub rules: Vec<Rule>,
    /// Requests that nodes applied or answered.
    pub applied: Vec<(NodeId, AppliedRequest)>,
    /// Requests that got their final answer.
    pub answered: Vec<(ClientId, u64)>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct SentMessage {
    pub id: MessageId,
    /// Such as `AppendEntries`. Each protocol names its own messages.
    pub type_name: &'static str,
}

impl SentMessage {
    pub(super) fn is(&self, kind: MessageKind) -> bool {
        self.type_name == kind.name()
    }
}

/// A Raft leader steps down because it learns of a later term.
pub(super) struct StepDown {
    pub leader: NodeId,
    /// The node from which it learns that.
    pub from: NodeId,
    pub later_term: u64,
}

/// A Raft node votes for a candidate.
pub(super) struct GrantedVote<'a> {
    pub voter: NodeId,
    pub candidate: NodeId,
    pub term: u64,
    /// Whether it had cast this vote before, and only answers a repeated request.
    pub is_repeated: bool,
    pub event: &'a LoggedEvent,
}

/// A Raft node refuses a vote or a pre-vote.
pub(super) struct VoteRefusal<'a> {
    pub voter: NodeId,
    pub candidate: NodeId,
    pub is_pre_vote: bool,
    pub reason: &'a RefusalReason,
    pub event: &'a LoggedEvent,
}

impl RefusalReason {
    /// Whether the candidate's log is less up to date than the voter's.
    pub(super) fn is_about_log(&self) -> bool {
        matches!(self, RefusalReason::LogEmpty | RefusalReason::LogShorter | RefusalReason::LogOlder)
    }
}

/// Something that a node refused to do, such as to vote.
#[derive(Clone, Debug)]
pub(super) struct NodeRefusal {
    pub node: NodeId,
    pub description: Description,
    /// The name and the sentence of the rule behind it, if the protocol states one.
    pub rule: Option<(&'static str, &'static str)>,
}

/// One direction of a link, and a way in which it got worse.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct FaultyLink {
    pub from: Process,
    pub to: Process,
    pub fault: LinkFault,
}

/// How a link got worse.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum LinkFault {
    Cut,
    Loss,
    Latency,
}

/// A rule that a node followed.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Rule {
    /// Empty if the protocol doesn't name its rules.
    pub name: &'static str,
    pub text: &'static str,
    pub section: &'static str,
    /// The weight of the event that it explains.
    pub weight: Weight,
}

impl StepRecord {
    /// Whether the step has an event of this kind.
    pub(super) fn has(&self, kind: EventKind) -> bool {
        self.event(kind).is_some()
    }

    /// Whether the step has an event of this kind at a node.
    pub(super) fn has_at(&self, node: NodeId, kind: EventKind) -> bool {
        self.event_of(node, kind).is_some()
    }

    pub(super) fn event(&self, kind: EventKind) -> Option<&LoggedEvent> {
        self.events.iter().find(|event| kind(&event.data))
    }

    /// The first event of this kind at a node.
    pub(super) fn event_of(&self, node: NodeId, kind: EventKind) -> Option<&LoggedEvent> {
        self.events.iter().find(|event| kind(&event.data) && event.node() == Some(node))
    }

    /// The event that marks the timeline in this way.
    pub(super) fn event_marked_as(&self, landmark: Landmark) -> Option<&LoggedEvent> {
        self.events.iter().find(|event| event.line.event.landmark == Some(landmark))
    }

    /// The first message that this process sent in the step.
    pub(super) fn first_sent_by(&self, process: Process) -> Option<MessageId> {
        self.sent.iter().map(|message| message.id).find(|id| id.from == process)
    }

    /// The message with this ID, if it was sent in the step.
    pub(super) fn sent_message(&self, id: MessageId) -> Option<&SentMessage> {
        self.sent.iter().find(|message| message.id == id)
    }

    /// The type of a message that was sent in the step, such as `AppendEntries`.
    pub(super) fn type_of_sent(&self, id: MessageId) -> Option<&'static str> {
        self.sent_message(id).map(|message| message.type_name)
    }

    /// The node whose message arrived.
    pub(super) fn sender(&self) -> Option<NodeId> {
        self.arrived.first()?.from.node()
    }

    /// The messages that were dropped by hand or lost at random, and not because of a cut link or a crash.
    pub(super) fn drops_and_random_losses(&self) -> impl Iterator<Item = (MessageId, LossReason)> {
        self.lost.iter().copied().filter(|(_, why)| matches!(why, LossReason::Manual | LossReason::Random))
    }

    pub(super) fn has_lost(&self, message: MessageId) -> bool {
        self.lost.iter().any(|(lost, _)| *lost == message)
    }

    /// Whether the user has delayed or dropped a message to a node.
    pub(super) fn holds_back_message_to(&self, node: NodeId) -> bool {
        let is_delayed =
            |event: &LoggedEvent| matches!(event.data, EventData::MessageDelayed { to } if to == node.into());
        let is_dropped = |(id, why): &(MessageId, LossReason)| id.to == node.into() && *why == LossReason::Manual;
        self.is_intervention && (self.events.iter().any(is_delayed) || self.lost.iter().any(is_dropped))
    }

    /// Whether a node crashed or restarted, or changed its role, epoch, vote, leader or tally.
    pub(super) fn changes_election_of(&self, process: Process) -> bool {
        process.node().is_some_and(|node| self.election_changes.contains(node))
    }

    /// Whether it is an action of the user that can put nodes back in touch.
    pub(super) fn may_reconnect_nodes(&self) -> bool {
        self.is_intervention && !self.is_timer_forced && !self.stops_a_node
    }

    /// Whether it is an action of the user, other than a heartbeat that only moves a story along.
    pub(super) fn is_disturbance(&self) -> bool {
        self.is_intervention && (!self.is_timer_forced || self.is_election_timeout())
    }

    pub(super) fn loses_disk(&self) -> bool {
        self.has(kind!(DiskWiped | DiskRestored))
    }

    pub(super) fn is_election_timeout(&self) -> bool {
        // A pre-vote that repeats the last one changes nothing in its node.
        self.timer_fired.is_some_and(|node| self.changes_election_of(node.into()) || self.has(kind!(PreVoteStarted)))
    }

    /// `None` unless a leader steps down because it learns of a later term.
    pub(super) fn step_down(&self) -> Option<StepDown> {
        let leader = self.ex_leader?;
        match self.event_of(leader, kind!(SteppedDown))?.data {
            EventData::SteppedDown { from, new, .. } => Some(StepDown { leader, from, later_term: new }),
            _ => None,
        }
    }

    /// The votes that nodes granted in the step.
    pub(super) fn granted_votes(&self) -> impl Iterator<Item = GrantedVote<'_>> {
        self.events.iter().filter_map(|event| {
            let EventData::VoteGranted { candidate, term, again } = event.data else { return None };
            Some(GrantedVote { voter: event.node()?, candidate, term, is_repeated: again, event })
        })
    }

    pub(super) fn vote_granted_by(&self, voter: NodeId) -> Option<GrantedVote<'_>> {
        self.granted_votes().find(|vote| vote.voter == voter)
    }

    /// The votes and pre-votes that nodes refused in the step.
    pub(super) fn vote_refusals(&self) -> impl Iterator<Item = VoteRefusal<'_>> {
        self.events.iter().filter_map(|event| {
            let EventData::VoteRefused { candidate, pre, why: ref reason } = event.data else { return None };
            Some(VoteRefusal { voter: event.node()?, candidate, is_pre_vote: pre, reason, event })
        })
    }

    /// The node that applied or answered this request, and how.
    pub(super) fn execution_of(&self, origin: Option<(ClientId, u64)>) -> Option<(NodeId, &AppliedRequest)> {
        let (node, applied) = self.applied.iter().find(|(_, applied)| applied.request.origin == origin)?;
        Some((*node, applied))
    }

    /// Whether a node starts an election or a pre-vote for this reason.
    pub(super) fn starts_election_for(&self, reason: ElectionReason) -> bool {
        self.events.iter().any(|event| match &event.data {
            EventData::ElectionStarted { why } | EventData::PreVoteStarted { why } => *why == reason,
            _ => false,
        })
    }

    /// The slot for which a node proposed a request.
    pub(super) fn proposed_slot(&self) -> Option<u64> {
        self.proposals().next().map(|(slot, _)| slot)
    }

    /// Whether a node proposed this command for this slot.
    pub(super) fn proposes(&self, command: &Command, slot: u64) -> bool {
        self.proposals().any(|(own, proposed)| own == slot && proposed == command)
    }

    /// Whether a node proposed the command of this entry for its slot. A view shows that command only as a text.
    pub(super) fn proposes_entry(&self, entry: &Slot) -> bool {
        self.proposals().any(|(slot, command)| slot == entry.index && command.to_string() == entry.text)
    }

    /// Whether a node proposed any command for this slot.
    pub(super) fn proposes_for(&self, slot: u64) -> bool {
        self.proposals().any(|(proposed, _)| proposed == slot)
    }

    /// The slot and the command of each proposal of a Raft or Multi-Paxos leader.
    pub(super) fn proposals(&self) -> impl Iterator<Item = (u64, &Command)> {
        self.events.iter().filter_map(|event| match &event.data {
            EventData::EntryProposed { index: slot, command } | EventData::SlotProposed { slot, command } => {
                // Apart from clients' commands, leaders propose only no-ops.
                Some((*slot, command.as_ref().unwrap_or(&Command::Noop)))
            }
            _ => None,
        })
    }

    /// For a protocol that reports no attempts to lead: a node starts one if its timer takes it to a later epoch, and
    /// wins if it becomes the leader other than by a restart. It gives up if it learns of another leader.
    pub(super) fn infer_lead_attempts(&mut self, id: NodeId, before: &NodeSummary, after: &NodeSummary) {
        let is_reported = self.lead_attempts.iter().any(|(node, _)| *node == id);
        if is_reported || !before.election.is_up {
            return;
        }
        let has_later_epoch = after.election.epoch > before.election.epoch;
        if has_later_epoch && self.timer_fired == Some(id) {
            self.lead_attempts.push((id, LeadAttempt::Started));
        }
        if after.leads && (has_later_epoch || !before.leads) {
            self.lead_attempts.push((id, LeadAttempt::Won));
        }
        if after.election.leader.is_some_and(|leader| leader != id) && after.election.leader != before.election.leader {
            self.new_follower = Some(id);
        }
    }

    /// Records what a node's protocol has reported: the rule it followed, and any request, election or refusal.
    pub(super) fn add_note(&mut self, node: NodeId, note: &dyn DescribeNote, remark: Option<&Remark>) {
        let rule = note.named_rule();
        if let Some((name, text)) = rule {
            let Description { weight, section, .. } = note.describe_with_kind();
            self.rules.push(Rule { name, text, section, weight });
        }
        self.applied.extend(note.applied_request().map(|applied| (node, applied)));
        self.lead_attempts.extend(note.lead_attempt().map(|attempt| (node, attempt)));
        if note.is_refusal() {
            self.refusals.push(NodeRefusal { node, description: note.describe_with_kind().reworded(remark), rule });
        }
    }

    /// Records that a message has arrived, with the remark of the step.
    pub(super) fn add_arrival(&mut self, message: MessageId, remark: Option<&Remark>) {
        self.arrived.push(message);
        if let (Process::Client(_), Some(Remark::Reaction(reaction))) = (message.from, remark) {
            self.request_ignored = Some(reaction.clause.clone());
        }
    }

    /// Records that a message was lost. Dropping one by hand makes the step an intervention.
    pub(super) fn add_loss(&mut self, message: MessageId, why: LossReason, is_link_cut: bool) {
        // `settle` drops the messages on a cut link, but it is the cut that keeps them from arriving.
        let why = if why == LossReason::Manual && is_link_cut { LossReason::Cut } else { why };
        self.is_intervention |= why == LossReason::Manual;
        self.lost.push((message, why));
    }

    /// Records what the simulator has reported: who took part, and whether a user or a script caused it.
    pub(super) fn add_sim_event(&mut self, sim_event: &SimEvent) {
        self.is_intervention |= match sim_event {
            SimEvent::Duplicated { forced, .. } | SimEvent::TimerFired { forced, .. } => *forced,
            SimEvent::AdminCommand(..) => true,
            _ => sim_event.is_fault(),
        };
        match sim_event {
            SimEvent::Duplicated { copy, .. } => self.copies.push(*copy),
            SimEvent::TimerFired { node, forced, .. } => {
                self.timer_fired = Some(*node);
                self.is_timer_forced = *forced;
            }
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
            SimEvent::AdminCommand(node, command) => {
                self.forces_cluster |= matches!(command, AdminCommand::ForceNewCluster);
                self.add_process((*node).into());
            }
            SimEvent::Panicked(node, ..) => {
                self.has_panic = true;
                self.add_process((*node).into());
            }
            SimEvent::Crashed(node, _) | SimEvent::Torn(node, _) | SimEvent::Paused(node) => {
                // The simulator reports a panic before the crash that it causes.
                self.stops_a_node = !self.has_panic;
                self.add_process((*node).into());
            }
            SimEvent::Restarted(node)
            | SimEvent::Started(node)
            | SimEvent::Resumed(node)
            | SimEvent::Flushed(node)
            | SimEvent::DiskChanged(node, ..) => self.add_process((*node).into()),
            SimEvent::Held(_) | SimEvent::Delayed(..) | SimEvent::Sent(_) => {}
        }
    }

    fn add_process(&mut self, process: Process) {
        if !self.participants.contains(&process) {
            self.participants.push(process);
        }
    }

    /// Completes `changed` with all clients that took part, and with the nodes that have an event above the weight of a
    /// detail.
    pub(super) fn mark_other_changes(&mut self) {
        for &process in &self.participants {
            let is_logged =
                |event: &LoggedEvent| event.line.who == Some(process) && event.line.event.weight > Weight::Detail;
            if process.node().is_none() || self.events.iter().any(is_logged) {
                self.changed.push(process);
            }
        }
    }
}
