//! Tells how a leader was lost and how the next one won: why its heartbeats stopped, whose timer ran out, who voted.

use std::ops::Range;
use std::rc::Rc;

use super::Account;
use crate::playground::timeline::LoggedEvent;
use crate::playground::view::DetailedView;
use crate::playground::why::answer::Explainer;
use crate::playground::why::claim::{Claim, rounded, rounded_time};
use crate::playground::why::event::Event;
use crate::playground::why::record::Attempt;
use crate::protocol::view::LeadAttempt;
use crate::protocol::{Listed, Mechanism, claim};
use crate::sim::LossReason;
use crate::types::{MessageId, NodeId, NodeSet, Span};

/// The time from one leader's election up to the next one's, or up to the present.
pub(super) struct Tenure {
    pub leader: NodeId,
    pub events: Range<usize>,
}

/// Why a node heard nothing from its leader.
#[derive(Clone, Copy, PartialEq)]
enum Silence {
    Crashed,
    /// The leader stepped down because it heard from no majority.
    LostQuorum,
    /// The leader stepped down because it had removed itself.
    Retired,
    Paused,
    /// The links to these nodes were cut.
    CutOff(NodeSet),
    /// The node was no member any more.
    Removed,
    /// The node was in a later epoch, and refused the leader's messages.
    Refused,
    /// So many messages were lost in a row.
    Lost(u64),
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
            Silence::CutOff(_) => "cut-off",
            Silence::Removed => "removed",
            Silence::Refused => "refused",
            Silence::Lost(_) => "lost",
            Silence::NotYet => "not-yet",
            Silence::Gap(_) => "gap",
        }
    }

    /// The rule that a reader needs beyond "a follower that hears nothing starts an election".
    fn rule(self) -> Option<Mechanism> {
        match self {
            Silence::LostQuorum => Some(Mechanism::CheckQuorum),
            Silence::Retired => Some(Mechanism::RemovedLeader),
            Silence::Removed => Some(Mechanism::RemovedNode),
            Silence::Refused => Some(Mechanism::StaleHeartbeats),
            Silence::NotYet | Silence::Gap(_) => Some(Mechanism::HeartbeatInterval),
            Silence::Crashed | Silence::Paused | Silence::CutOff(_) | Silence::Lost(_) => None,
        }
    }
}

/// These nodes, and all whose messages reach one of them. Others have no part in their elections, however many they
/// start.
pub(super) fn heard_by(view: &DetailedView, listeners: NodeSet) -> NodeSet {
    let is_heard = |id: &NodeId| listeners.iter().any(|listener| !view.blocks(*id, listener));
    view.running().map(|card| card.id).filter(is_heard).collect::<NodeSet>().or(listeners)
}

impl<'a> Explainer<'a> {
    /// The election that a leader has won, if the record has it.
    pub(super) fn election_of(&self, leader: NodeId) -> Option<&'a Attempt> {
        let epoch = self.view.nodes[leader.index()].epoch_number();
        let mut wins = self.record.attempts.iter().filter(|attempt| attempt.step == LeadAttempt::Won);
        wins.rfind(|won| won.node == leader && won.epoch == epoch)
    }

    /// The tenure of a leader that lasts at most up to the event `end`.
    pub(super) fn tenure(&self, leader: NodeId, end: usize) -> Tenure {
        let start = self.record.last_win(end).map_or(0, |won| won.event + 1);
        Tenure { leader, events: start..end }
    }

    /// The event in which the leader of a tenure stopped leading. It may not have noticed yet.
    pub(super) fn end_of(&self, tenure: &Tenure) -> Option<usize> {
        tenure.events.clone().find(|index| self.record.events[*index].ex_leader == Some(tenure.leader))
    }

    /// The elections that some nodes started in these events.
    pub(super) fn starts(&self, nodes: NodeSet, during: Range<usize>) -> impl DoubleEndedIterator<Item = &'a Attempt> {
        let starts = self.record.attempts.iter().filter(|attempt| attempt.step == LeadAttempt::Started);
        starts.filter(move |start| nodes.contains(start.node) && during.contains(&start.event))
    }

    /// Tells all from the end of the leader before up to the votes with which a node has `won`.
    pub(super) fn tell_succession(&self, account: &mut Account, won: &Attempt) {
        account.cite([won.event]);

        let winner = NodeSet::EMPTY.with(won.node);
        let nodes = self.view_after(won.event, None).map_or(winner, |view| heard_by(&view, winner));
        let tenure = won.predecessor.map(|leader| self.tenure(leader, won.event));
        // A node that needs no other vote starts and wins in one step.
        let during = tenure.as_ref().map_or(0, |tenure| tenure.events.start)..won.event + 1;

        let rule = self.tell_elections(account, tenure.as_ref(), nodes, during, Some(won));
        account.tell(self.votes_claim(won));
        account.tell(rule);

        let start = self.starts(winner, 0..won.event).next_back();
        account.cite(start.map(|start| start.event));
        account.cite(start.into_iter().flat_map(|start| self.votes_for(start, won.supporters)));
    }

    /// Tells only what set an election off, what it did to the leader, and who voted.
    pub(super) fn tell_succession_briefly(&self, account: &mut Account, won: &Attempt) {
        let mut whole = Account::new(account.situation, account.began, account.opening[0].clone());
        self.tell_succession(&mut whole, won);
        let deposal = whole.mechanism.iter().find(|claim| claim.kind == "deposed");
        account.tell(whole.mechanism.first().into_iter().chain(deposal).cloned());
        account.tell(self.votes_claim(won));
        account.cite([won.event]);
    }

    /// The events in which some voters vote in the election that began with `start`.
    pub(super) fn votes_for(&self, start: &Attempt, voters: NodeSet) -> Vec<usize> {
        let vote_of = |voter: NodeId| {
            let is_vote = |line: &LoggedEvent| {
                line.node_named("candidate") == Some(start.node) && line.number("term") == start.epoch
            };
            self.last_event_of(voter.into(), |event| event.line_of(voter, "vote-granted").is_some_and(is_vote))
        };
        voters.iter().filter_map(vote_of).collect()
    }

    /// Tells of the elections that some nodes started in these events, before the one that was `won`: how the first
    /// began, what it did to the leader of the tenure, and why they failed. Returns the rule that this needs, which
    /// belongs at the end of the account.
    pub(super) fn tell_elections(
        &self,
        account: &mut Account,
        tenure: Option<&Tenure>,
        nodes: NodeSet,
        during: Range<usize>,
        won: Option<&Attempt>,
    ) -> Option<Claim> {
        let first = self.starts(nodes, during.clone()).next();
        let rule = self.tell_timeout(account, tenure, first.map(|start| (start.node, self.trigger_of(start))));

        // A leader steps down as soon as it hears of an election, whatever comes of that.
        let end = tenure.and_then(|tenure| self.end_of(tenure));
        let second = self.starts(nodes, during.clone()).find(|start| Some(start.epoch) > first.map(|it| it.epoch));
        let is_deposed_by_first = second.is_none_or(|second| end < Some(second.event));
        if is_deposed_by_first {
            self.tell_deposal(account, end);
        }
        self.tell_lost_terms(account, nodes, during, won);
        self.tell_deposal(account, end);
        rule
    }

    /// Tells why the leader of a tenure went unheard, and what the `trigger` was: a node, and the event in which it
    /// starts an election or a pre-vote. Returns the rule that this needs.
    pub(super) fn tell_timeout(
        &self,
        account: &mut Account,
        tenure: Option<&Tenure>,
        trigger: Option<(NodeId, usize)>,
    ) -> Option<Claim> {
        let silence = tenure.and_then(|tenure| self.tell_silence(account, tenure, trigger));
        let rule = silence.and_then(Silence::rule).and_then(|mechanism| self.rule_for(mechanism));

        let Some((node, index)) = trigger else { return rule };
        let event = &self.record.events[index];
        account.cite([index]);
        if event.timer_fired == Some(node) {
            account.tell([self.timer_claim(node, index)]);
            let is_timing_suspect = matches!(silence, Some(Silence::NotYet | Silence::Gap(_)));
            return if is_timing_suspect { self.timing_fault().or(rule) } else { rule };
        }

        // The leader or an operator has asked for the election.
        account.tell(event.main_lines(Some(node.into())).last().map(|line| self.quote(index, line.into())));
        let transfer = event.is_election_for("transfer").then(|| self.transfer_rule(index, tenure));
        rule.or_else(|| self.rule_for(transfer?))
    }

    /// The event that set off an election. With pre-vote, that is the start of the pre-vote.
    fn trigger_of(&self, start: &Attempt) -> usize {
        if !self.record.events[start.event].is_election_for("pre-vote-won") {
            return start.event;
        }
        let starts_pre_vote = |event: &Event| event.line_of(start.node, "pre-vote-started").is_some();
        self.record.last_event_of(start.node.into(), start.event + 1, starts_pre_vote).unwrap_or(start.event)
    }

    /// Whether the leader gave up the transfer that started an election in the event `start`.
    fn transfer_rule(&self, start: usize, tenure: Option<&Tenure>) -> Mechanism {
        let events = &self.record.events;
        // The leader can give up while its message is still in flight, so look back to when it was sent.
        let sent = events[start].arrived.first().and_then(|id| self.record.sent_in(*id, start)).unwrap_or(start);
        let end = tenure.map_or(events.len(), |tenure| tenure.events.end);
        let was_aborted = events[sent..end.max(sent)].iter().any(|event| event.has("transfer-aborted"));
        if was_aborted { Mechanism::TransferTimeout } else { Mechanism::Transfer }
    }

    /// Says that the timer of a node ran out in an event, and whether it was the first since the last election.
    fn timer_claim(&self, node: NodeId, index: usize) -> Claim {
        let Event { at, is_forced: forced, .. } = self.record.events[index];
        let is_timeout = |event: &Event| event.timer_fired.is_some_and(|id| event.changes_election_of(id.into()));
        let since = self.record.last_win(index).map_or(0, |won| won.event + 1);
        let first = !forced && !self.record.events[since..index].iter().any(is_timeout);
        let sentence = claim!(
            "timed-out"(node, at, forced, first),
            "{node}'s {} {} at {}.",
            if self.has_votes() { "election timer" } else { "timer" },
            match (forced, first) {
                (true, _) => "was made to run out",
                (false, true) => "ran out first,",
                (false, false) => "ran out",
            },
            rounded_time(at)
        );
        self.write(if self.has_votes() { "Raft §5.2" } else { "" }, &sentence)
    }

    /// Tells if a tenure has ended with the crash of its leader.
    pub(super) fn tell_crash(&self, account: &mut Account, tenure: &Tenure) {
        if self.end_of(tenure).is_some_and(|end| self.record.events[end].stops_a_node) {
            self.tell_silence(account, tenure, None);
        }
    }

    /// Tells if a tenure has ended although its leader kept running.
    pub(super) fn tell_resignation(&self, account: &mut Account, tenure: &Tenure) {
        let end = self.end_of(tenure).filter(|end| !self.record.events[*end].stops_a_node);
        if end.is_some() && self.tell_silence(account, tenure, None).is_none() {
            self.tell_deposal(account, end);
        }
    }

    /// `trigger` is the node that started the first election, and the event that set it off.
    fn tell_silence(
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
        account.cite(end);
        account.tell([self.silence_claim(leader, trigger.map(|(node, _)| node), silence)]);
        Some(silence)
    }

    /// Why a node had not heard from a leader in office when its timer ran out, right after these events. `None` if the
    /// election needed no silence, because someone asked for it.
    fn silence_before(&self, leader: NodeId, node: NodeId, during: Range<usize>) -> Option<Silence> {
        let events = &self.record.events;
        let timeout = &events[during.end];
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

        // Whatever kept the node from hearing the leader may have been repaired just before.
        let is_from_leader = |id: &MessageId| id.from == leader.into() && id.to == node.into();
        let last_heard = during.clone().rfind(|index| events[*index].arrived.iter().any(is_from_leader));
        if last_heard.is_some_and(|index| events[index].line_of(node, "stale-append").is_some()) {
            return Some(Silence::Refused);
        }
        let silent = &events[last_heard.unwrap_or(during.start)..during.end];
        if silent.iter().any(|event| event.line_of(leader, "resumed").is_some()) {
            return Some(Silence::Paused);
        }
        // The leader's requests for votes can have been lost, too.
        let is_heartbeat = |id: &MessageId| {
            is_from_leader(id) && self.record.sent_in(*id, during.end).is_none_or(|sent| sent + 1 >= during.start)
        };
        let lost = || silent.iter().flat_map(|event| &event.lost).filter(|(id, _)| is_heartbeat(id));
        if lost().any(|(_, why)| *why == LossReason::Cut) {
            return Some(Silence::CutOff(NodeSet::EMPTY.with(node)));
        }
        Some(match lost().count() {
            0 => last_heard.map_or(Silence::NotYet, |index| Silence::Gap(timeout.at.since(events[index].at))),
            count => Silence::Lost(count as u64),
        })
    }

    fn is_member(&self, view: &DetailedView, leader: NodeId, node: NodeId) -> bool {
        let state = &view.nodes[leader.index()].node;
        let members = state.quorums.iter().copied().fold(state.learners, NodeSet::or);
        !self.words.can_add_nodes || members.contains(node)
    }

    fn silence_claim(&self, leader: NodeId, node: Option<NodeId>, silence: Silence) -> Claim {
        let heartbeat = if self.has_votes() { "heartbeat" } else { "message" };
        let nodes = match silence {
            Silence::CutOff(nodes) => nodes,
            _ => node.into_iter().collect(),
        };
        let name = self.name(leader.into());
        let others = self.names(nodes);
        let text = match silence {
            Silence::Crashed => format!("When {name} crashed, its {heartbeat}s stopped"),
            Silence::LostQuorum => format!("{name} heard from no majority, and stepped down"),
            Silence::Retired => format!("{name} committed its own removal from the voters, and stepped down"),
            Silence::Paused => format!("While {name} was paused, it sent no {heartbeat}s"),
            Silence::CutOff(_) => format!("{name}'s {heartbeat}s did not reach {others}"),
            Silence::Removed => format!("{name} had removed {others}, and sent it no more {heartbeat}s"),
            Silence::Refused => format!("{others} rejected {name}'s {heartbeat}s, because it was in a later term"),
            Silence::Lost(1) => format!("A {heartbeat} from {name} to {others} was lost"),
            Silence::Lost(count) => format!("{count} {heartbeat}s from {name} to {others} were lost"),
            Silence::NotYet => format!("{name}'s first {heartbeat} had not reached {others} yet"),
            Silence::Gap(span) => format!("{others} got no {heartbeat} from {name} for {}", rounded(span)),
        };
        let count = if let Silence::Lost(count) = silence { count } else { 0 };
        let gap = if let Silence::Gap(span) = silence { span } else { Span::ZERO };
        let how = silence.name();
        self.write("", &claim!("leader-unheard"(leader, nodes = Listed(nodes), how, count, gap), "{}.", text))
    }

    /// Tells if a leader steps down in this event because it learns of a later term.
    pub(super) fn tell_deposal(&self, account: &mut Account, index: Option<usize>) -> Option<()> {
        let index = index?;
        let event = &self.record.events[index];
        let leader = event.ex_leader?;
        let line = event.line_of(leader, "stepped-down")?;
        let from = line.node_named("from")?;
        let term = line.number("new");
        let reunion = self.reunion(leader, from, index);
        let sentence = claim!(
            "deposed"(leader, from, term, at = event.at, reconnected = reunion.is_some()),
            "{}{leader} learned of the later term {term} from {from}, and stepped down.",
            if reunion.is_some() { "Once they were in touch again, " } else { "" }
        );
        account.tell([self.write("Raft §5.1", &sentence)]);
        account.cite([index].into_iter().chain(reunion));
        Some(())
    }

    /// The last intervention before an event, if it has put two nodes back in touch.
    fn reunion(&self, one: NodeId, other: NodeId, before: usize) -> Option<usize> {
        let is_repair = |event: &Event| event.is_intervention && !event.is_forced && !event.stops_a_node;
        let index = self.record.events[..before].iter().rposition(is_repair)?;
        let is_recent = self.record.events[before].at.since(self.record.events[index].at) <= self.longest_timeout();
        let are_in_touch =
            |view: Rc<DetailedView>| view.partners_of(one).contains(other) && view.partners_of(other).contains(one);
        let was_apart = is_recent && !are_in_touch(self.view_before(index, None)?);
        (was_apart && are_in_touch(self.view_after(index, None)?)).then_some(index)
    }

    /// Says with whose support a node has won, or else quotes how its protocol words the win.
    pub(super) fn votes_claim(&self, won: &Attempt) -> Option<Claim> {
        let event = &self.record.events[won.event];
        if won.is_imposed {
            return Some(self.forced_cluster(won.node, won.at));
        }
        let Some(elected) = event.line_of(won.node, "elected") else {
            return event.main_lines(Some(won.node.into())).next().map(|line| self.quote(won.event, line.into()));
        };
        let supporters = Listed(won.supporters);
        let of = elected.number("of");
        let sentence = claim!(
            "won-votes"(node = won.node, term = won.epoch, supporters, of, at = won.at),
            "{node} won term {term} with the {} of {supporters} ({} of {of}).",
            supporters.verb("vote", "votes"),
            won.supporters.len()
        );
        Some(self.retelling(self.write("Raft §5.2", &sentence), won.event, elected))
    }
}
