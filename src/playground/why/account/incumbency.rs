//! Tells why a Raft leader is still in office: a transfer failed, a challenger got nowhere, or its heartbeats arrive.

use std::ops::Range;

use super::Account;
use crate::playground::view::NodeCard;
use crate::playground::why::answer::Explainer;
use crate::playground::why::claim::{Claim, rounded_time};
use crate::playground::why::record::Attempt;
use crate::protocol::{Mechanism, claim};
use crate::sim::LossReason;
use crate::types::{MessageId, NodeId, NodeSet};

impl Explainer<'_> {
    /// Tells what a leader has outlasted since it `won`, if anybody has interfered.
    pub(super) fn tell_incumbency(&self, account: &mut Account, won: &Attempt) {
        let during = won.event + 1..self.record.events.len();
        let interventions: Vec<usize> = during.clone().filter(|it| self.record.events[*it].is_interference()).collect();
        // A takeover has causes of its own, from which the later steps should not distract.
        let is_survival_the_news = won.predecessor.is_none() && !interventions.is_empty();
        if is_survival_the_news {
            self.tell_outage(account, won.node, &interventions);
        }
        self.tell_failed_transfer(account, during.clone());
        self.tell_last_challenge(account, won.node, during);
        account.tell(self.majority_claim(won));
        if is_survival_the_news {
            account.tell(self.heartbeats_claim(won.node));
            account.events.splice(..0, [won.event].into_iter().chain(interventions.into_iter().rev()));
        }
    }

    /// Quotes the last of these interventions that paused the leader or harmed its links, and the repair that followed.
    fn tell_outage(&self, account: &mut Account, leader: NodeId, interventions: &[usize]) -> Option<()> {
        let events = &self.record.events;
        let silences_leader = |index: &&usize| {
            let event = &events[**index];
            event.line_of(leader, "paused").is_some() || event.link_faults.iter().any(|it| it.from == leader.into())
        };
        let fault = *interventions.iter().rfind(silences_leader)?;
        self.tell_event(account, fault);
        let repair = if events[fault].stops_a_node { "resumed" } else { "links-healed" };
        self.tell_last_line(account, repair, fault..events.len())
    }

    /// Tells of the last node whose timer has run out in these events, without ending the leader's tenure.
    pub(super) fn tell_last_challenge(
        &self,
        account: &mut Account,
        leader: NodeId,
        during: Range<usize>,
    ) -> Option<()> {
        let events = &self.record.events;
        let last = during.clone().rfind(|index| self.has_votes() && events[*index].is_election_timeout())?;
        let node = events[last].timer_fired?;
        let since = self.since_following(node, last);
        // A candidate that has only lost to this leader is no challenger, and neither is one that has replaced it.
        if since < during.start || self.record.last_win(usize::MAX)?.node != leader {
            return None;
        }
        let challenge = self.challenge_of(node, leader, since)?;

        self.tell_silence(account, &self.tenure(leader, during.end), Some((node, challenge.first)));
        account.tell(self.forced_timer_claim(challenge.first));
        account.tell([challenge.claim]);
        self.tell_refusals_of(account, node, challenge.first);
        if challenge.is_pre_vote_only {
            account.tell(self.rule_for(Mechanism::PreVote));
        }
        Some(())
    }

    /// Names the followers that hear a leader, and have never timed out under it although they had the time to.
    pub(super) fn heartbeats_claim(&self, leader: NodeId) -> Option<Claim> {
        let won = self.election_of(leader).filter(|_| self.has_votes())?;
        let timeouts = self.record.events[won.event..].iter().filter(|event| event.is_election_timeout());
        let timed_out: NodeSet = timeouts.filter_map(|event| event.timer_fired).collect();
        let hears_leader = |card: &NodeCard| {
            card.up && !card.paused && card.node.leader == Some(leader) && !self.view.blocks(leader, card.id)
        };
        let voters = self.view.nodes[leader.index()].node.quorums.iter().copied().fold(NodeSet::EMPTY, NodeSet::or);
        let nodes = self.nodes_where(voters.minus(timed_out).without(leader), &hears_leader);
        if nodes.0.is_empty() || self.view.now.since(won.at) <= self.longest_timeout() {
            return None;
        }
        let sentence = claim!(
            "heartbeats-heard"(leader, nodes),
            "{leader}'s heartbeats have kept {nodes} from timing out since its election."
        );
        Some(self.write("Raft §5.2", &sentence))
    }

    /// Tells if a leader gave up a transfer in these events, and what was wrong with its target.
    pub(super) fn tell_failed_transfer(&self, account: &mut Account, during: Range<usize>) -> Option<()> {
        let events = &self.record.events;
        let abortion_in = |index: usize| events[index].lines.iter().find(|line| line.kind == "transfer-aborted");
        let (aborted, line) = during.rev().find_map(|index| Some((index, abortion_in(index)?)))?;
        let leader = line.node()?;
        let target = line.node_named("target")?;
        let started = self.record.last_event_of(leader.into(), aborted, |event| event.has("transfer-started"))?;

        let view = self.view_after(aborted, None)?;
        // The target can have won without the leader hearing of it.
        let card = view.nodes.get(target.index()).filter(|card| !card.is_leader())?;
        let mut sent = events[started..aborted].iter().flat_map(|event| &event.sent);
        let order = sent.rfind(|(id, kind)| id.from == leader.into() && *kind == "TimeoutNow").map(|(id, _)| *id);
        let was_dropped = |id: MessageId| {
            let mut losses = events[started..aborted].iter().flat_map(|event| &event.lost);
            losses.any(|(lost, why)| *lost == id && matches!(why, LossReason::Manual | LossReason::Random))
        };
        let (how, reason) = match order {
            Some(id) if was_dropped(id) => ("lost", "did not get the TimeoutNow that tells it to start an election"),
            _ if !card.up => ("down", "was down"),
            _ if card.paused => ("paused", "was paused"),
            _ if view.blocks(leader, target) => ("cut-off", "was cut off from it"),
            _ if !events[started..aborted].iter().any(|event| event.has("timeout-now-sent")) => {
                ("behind", "had not acknowledged all entries")
            }
            _ => ("late", "did not take over in time"),
        };
        let at = events[aborted].at;
        let sentence = claim!(
            "transfer-failed"(leader, target, how, at),
            "{leader} was told to hand over to {target}, but gave up at {}, because {target} {}.",
            rounded_time(at),
            reason
        );
        account.tell([self.write("dissertation §3.10", &sentence)]);
        account.cite([aborted, started]);
        Some(())
    }
}
