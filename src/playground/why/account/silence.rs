//! Tells why the heartbeats of a leader stopped, or did not arrive.

use std::ops::Range;

use super::slowness::is_slow;
use super::{Account, Tenure};
use crate::playground::view::DetailedView;
use crate::playground::why::answer::Explainer;
use crate::playground::why::claim::{Claim, rounded};
use crate::protocol::{Listed, Mechanism, claim};
use crate::sim::LossReason;
use crate::types::{MessageId, NodeId, NodeSet, Span};

/// Why a node heard nothing from its leader.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Silence {
    Crashed,
    /// The leader stepped down because it heard from no majority.
    LostQuorum,
    /// The leader stepped down because it had removed itself.
    Retired,
    Paused,
    /// The leader was waiting for its disk.
    Writing,
    /// The links to these nodes were cut.
    CutOff(NodeSet),
    /// The node was no member any more.
    Removed,
    /// The node was in a later epoch, and refused the leader's messages.
    Refused,
    /// So many messages were lost in a row.
    Lost(u64),
    /// A message had been on its way for unusually long.
    Delayed,
    /// Nothing was lost, but nothing had arrived since the leader's election.
    NotYet,
    /// The same since its last message, which was this long ago.
    Gap(Span),
}

impl Silence {
    /// The value `how` of its claim.
    fn name(self) -> &'static str {
        match self {
            Silence::Crashed => "crashed",
            Silence::LostQuorum => "lost-quorum",
            Silence::Retired => "retired",
            Silence::Paused => "paused",
            Silence::Writing => "writing",
            Silence::CutOff(_) => "cut-off",
            Silence::Removed => "removed",
            Silence::Refused => "refused",
            Silence::Lost(_) => "lost",
            Silence::Delayed => "delayed",
            Silence::NotYet => "not-yet",
            Silence::Gap(_) => "gap",
        }
    }

    /// The rule that a reader needs beyond "a follower that hears nothing starts an election".
    pub(super) fn rule(self) -> Option<Mechanism> {
        match self {
            Silence::LostQuorum => Some(Mechanism::CheckQuorum),
            Silence::Retired => Some(Mechanism::RemovedLeader),
            Silence::Removed => Some(Mechanism::RemovedNode),
            Silence::Refused => Some(Mechanism::StaleHeartbeats),
            Silence::NotYet | Silence::Gap(_) => Some(Mechanism::HeartbeatInterval),
            Silence::Crashed
            | Silence::Paused
            | Silence::Writing
            | Silence::CutOff(_)
            | Silence::Lost(_)
            | Silence::Delayed => None,
        }
    }
}

impl Explainer<'_> {
    /// Tells if a tenure has ended with the crash of its leader.
    pub(super) fn tell_crash(&self, account: &mut Account, tenure: &Tenure) {
        if self.crash_in(tenure).is_some() {
            self.tell_silence(account, tenure, None);
        }
    }

    /// Tells if a tenure has ended although its leader kept running.
    pub(super) fn tell_resignation(&self, account: &mut Account, tenure: &Tenure) {
        let Some(end) = self.end_of(tenure).filter(|end| !self.record.events[*end].stops_a_node) else { return };
        match self.tell_silence(account, tenure, None) {
            Some(silence) => account.tell(silence.rule().and_then(|mechanism| self.rule_for(mechanism))),
            None => _ = self.tell_deposal(account, Some(end)),
        }
    }

    /// `trigger` is the node that started the first election, and the event that set it off.
    pub(super) fn tell_silence(
        &self,
        account: &mut Account,
        tenure: &Tenure,
        trigger: Option<(NodeId, usize)>,
    ) -> Option<Silence> {
        let events = &self.record.events;
        let leader = tenure.leader;

        // An election that began while the leader was still in office is not due to its end.
        let is_over_at =
            |start: usize| self.view_after(start, None).is_some_and(|view| !view.nodes[leader.index()].is_leader());
        let end = self.end_of(tenure).filter(|end| trigger.is_none_or(|(_, start)| *end < start && is_over_at(start)));
        let silence = match end.map(|end| &events[end]) {
            Some(event) if event.stops_a_node || event.has_panic => Silence::Crashed,
            Some(event) if event.has("quorum-lost") || event.has("ballot-abandoned") => Silence::LostQuorum,
            Some(event) if event.has("leader-retired") => Silence::Retired,
            Some(_) => return None,
            None => {
                // A pre-vote that is answered late can be older than the leader.
                let (node, index) = trigger.filter(|(_, index)| tenure.events.start <= *index)?;
                self.silence_before(leader, node, tenure.events.start..index)?
            }
        };
        if let Some(end) = end.filter(|end| silence == Silence::LostQuorum && *end > 0) {
            // A leader that reached nobody needs no count.
            let minority = self.past_minority(leader, end - 1..end).filter(|minority| minority.reached.len() > 1);
            account.tell(minority.map(|minority| self.reach_claim(minority)));
        }
        account.cite(end);
        let steps = events[trigger.map(|(_, index)| index).or(end)?].steps;
        account.tell([self.silence_claim(leader, trigger.map(|(node, _)| node), silence, steps)]);
        Some(silence)
    }

    /// Why a node had not heard from a leader in office when its timer ran out, right after these events. `None` if the
    /// election needed no silence, because someone asked for it.
    pub(super) fn silence_before(&self, leader: NodeId, node: NodeId, during: Range<usize>) -> Option<Silence> {
        let timeout = &self.record.events[during.end];
        if timeout.timer_fired != Some(node) || node == leader {
            return None;
        }
        let view = self.view_after(during.end, None)?;
        let unreached = |other: &NodeId| *other != leader && view.blocks(leader, *other);
        let cut_off: NodeSet = view.running().map(|card| card.id).filter(unreached).collect();
        if view.nodes[leader.index()].paused {
            return Some(Silence::Paused);
        }
        if cut_off.contains(node) {
            return Some(Silence::CutOff(cut_off));
        }
        if timeout.is_forced {
            return None;
        }
        if !self.is_member(&view, leader, node) {
            return Some(Silence::Removed);
        }
        Some(self.silence_in_events(leader, node, during))
    }

    /// The same if the state at the timeout shows no reason, because a fault was brief or has just been repaired.
    fn silence_in_events(&self, leader: NodeId, node: NodeId, during: Range<usize>) -> Silence {
        let events = &self.record.events;
        // Messages of the leader's election can still be under way, and it also replies to late rivals.
        let is_heartbeat = |id: &MessageId| {
            let is_vote = |kind: &str| ["RequestVote", "RequestVoteReply", "PreVote", "PreVoteReply"].contains(&kind);
            let is_of_tenure = |sent: usize| {
                sent + 1 >= during.start && !events[sent].sent.iter().any(|(other, kind)| other == id && is_vote(kind))
            };
            id.from == leader.into()
                && id.to == node.into()
                && self.record.sent_in(*id, during.end).is_none_or(is_of_tenure)
        };
        let last_heard = during.clone().rfind(|index| events[*index].arrived.iter().any(is_heartbeat));
        if last_heard.is_some_and(|index| events[index].line_of(node, "stale-append").is_some()) {
            return Silence::Refused;
        }
        let silent = last_heard.unwrap_or(during.start)..during.end;
        if events[silent.clone()].iter().any(|event| event.line_of(leader, "resumed").is_some()) {
            return Silence::Paused;
        }

        let lost = || events[silent.clone()].iter().flat_map(|event| &event.lost).filter(|(id, _)| is_heartbeat(id));
        if lost().any(|(_, why)| *why == LossReason::Cut) {
            return Silence::CutOff(NodeSet::EMPTY.with(node));
        }
        // What a node missed while it was down does not matter, since a restart also restarts its timer.
        match (lost().filter(|(_, why)| *why != LossReason::Down).count(), last_heard) {
            (0, _) if self.has_waited_for_disk(leader, silent) => Silence::Writing,
            (0, _) if self.has_overdue_message(leader, node, during.clone()) => Silence::Delayed,
            (0, None) => Silence::NotYet,
            (0, Some(index)) => Silence::Gap(events[during.end].at.since(events[index].at)),
            (count, _) => Silence::Lost(count as u64),
        }
    }

    /// Whether a message that a leader sent to a node in these events had been in flight for long at their end.
    fn has_overdue_message(&self, leader: NodeId, node: NodeId, during: Range<usize>) -> bool {
        let events = &self.record.events;
        let mut early = during.clone().filter(|index| is_slow(events[during.end].at.since(events[*index].at)));
        let message_in = |index: usize| {
            events[index].sent.iter().map(|(id, _)| *id).find(|id| id.from == leader.into() && id.to == node.into())
        };
        let Some(sent) = early.rfind(|index| message_in(*index).is_some()) else { return false };
        let since = &events[sent..during.end];
        // A paused node lets messages wait that have arrived in time.
        let has_ended = |id| {
            since.iter().any(|it| it.arrived.contains(&id) || it.has_lost(id) || it.line_of(node, "resumed").is_some())
        };
        message_in(sent).is_some_and(|id| !has_ended(id))
    }

    /// Whether a leader has a slow disk, and was writing its last entry to it in these events.
    fn has_waited_for_disk(&self, leader: NodeId, during: Range<usize>) -> bool {
        if self.slow_disk_claim(leader).is_none() {
            return false;
        }
        let mut changes = self.record.last_slots.iter().filter(|change| change.node == leader);
        let appended = changes.rfind(|change| change.event < during.end).map_or(0, |change| change.event);
        self.view_after(appended.max(during.start), None).is_some_and(|view| view.nodes[leader.index()].unflushed > 0)
    }

    fn is_member(&self, view: &DetailedView, leader: NodeId, node: NodeId) -> bool {
        let state = &view.nodes[leader.index()].node;
        let members = state.quorums.iter().copied().fold(state.learners, NodeSet::or);
        !self.words.can_add_nodes || members.contains(node)
    }

    /// `steps` is the step in which `node` starts an election, or else that in which the leader stops leading.
    fn silence_claim(&self, leader: NodeId, node: Option<NodeId>, silence: Silence, steps: u64) -> Claim {
        let heartbeat = if self.has_votes() { "heartbeat" } else { "message" };
        let nodes = match silence {
            Silence::CutOff(nodes) => nodes,
            _ => node.into_iter().collect(),
        };
        let name = self.name(leader.into());
        let others = self.names(nodes);
        let text = match silence {
            Silence::Crashed if self.has_votes() => format!("When the leader {name} crashed, its heartbeats stopped"),
            Silence::Crashed => format!("When {name} crashed, its messages stopped"),
            Silence::LostQuorum => format!("{name} heard from no majority, and stepped down"),
            Silence::Retired => format!("{name} committed its own removal from the voters, and stepped down"),
            Silence::Paused => format!("While {name} was paused, it sent no {heartbeat}s"),
            Silence::Writing => format!("While {name} was writing to disk, its {heartbeat}s to {others} were held up"),
            Silence::CutOff(_) => format!("{name}'s {heartbeat}s did not reach {others}"),
            Silence::Removed => format!("{name} had removed {others}, and sent it no more {heartbeat}s"),
            Silence::Refused => format!("{others} rejected {name}'s {heartbeat}s, because it was in a later term"),
            Silence::Lost(1) => format!("A {heartbeat} from {name} to {others} was lost"),
            Silence::Lost(count) => format!("{count} {heartbeat}s from {name} to {others} were lost"),
            Silence::Delayed => format!("{name}'s {heartbeat}s to {others} took too long to arrive"),
            Silence::NotYet => format!("{name}'s first {heartbeat} had not reached {others} yet"),
            Silence::Gap(span) => format!("{others} got no {heartbeat} from {name} for {}", rounded(span)),
        };
        let count = if let Silence::Lost(count) = silence { count } else { 0 };
        let gap = if let Silence::Gap(span) = silence { span } else { Span::ZERO };
        let how = silence.name();
        self.write("", &claim!("leader-unheard"(leader, nodes = Listed(nodes), how, count, gap, steps), "{}.", text))
    }
}
