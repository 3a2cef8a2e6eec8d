//! The openings about leaders: none leads, they keep changing, or one commits nothing.

use std::ops::RangeInclusive;

use super::Opening;
use crate::playground::view::NodeCard;
use crate::playground::why::answer::Explainer;
use crate::playground::why::claim::Claim;
use crate::playground::why::event::Event;
use crate::playground::why::record::{Attempt, Challenge, LeaderLoss};
use crate::protocol::view::{LeadAttempt, RoleMark};
use crate::protocol::{Claims, Listed, Mechanism, Topic, Value, claim};
use crate::types::{MessageId, NodeId, NodeSet};

/// The claims that say why no node is able to win, the most basic one first. Each includes its rule.
const OBSTACLES: [&str; 4] = ["voters-down", "no-voter-runs", "no-majority-reachable", "log-too-old"];

impl Explainer<'_> {
    pub(super) fn open_leader(&mut self) -> Option<Opening> {
        let Some(leader) = self.latest_leader() else { return Some(self.open_no_leader()) };
        let changes = if self.has_recent_changes() { self.open_unsteady() } else { None };
        Some(self.open_stalled(leader).or(changes)?.after(self.fact(&["leads"])))
    }

    pub(super) fn open_changes(&mut self) -> Option<Opening> {
        let Some(leader) = self.latest_leader() else {
            let keeps_changing = self.has_recent_changes() && self.takeovers().len() > 1;
            return if keeps_changing { self.open_unsteady() } else { Some(self.open_no_leader()) };
        };
        if let Some(opening) = self.open_unsteady() {
            return Some(opening);
        }
        let rest = self.open_stalled(leader);
        let rest = rest.unwrap_or_else(|| Opening::of([self.fact(&["no-elections", "elections-counted"])]));
        Some(rest.after(self.fact(&["leads"])))
    }

    /// An election that is only a matter of time is left to the verdicts on the nodes.
    pub(super) fn open_elections(&self) -> Option<Opening> {
        let is_hopeless = !self.has_fact(&["would-win"]) || self.has_fact(&["timeout-too-short"]);
        (self.lacks_leader() && is_hopeless).then(|| self.open_no_leader())
    }

    /// Says that no node leads, and why.
    pub(super) fn open_no_leader(&self) -> Opening {
        let claims = self.no_leader_claims();
        // Protocols without kinds of their own say it in their first note.
        let headline = self.pick(&claims, &["note"]).or_else(|| self.summary(&claim!("no-leader"(), "No node leads.")));
        if let Some(obstacle) = self.pick(&claims, &OBSTACLES) {
            return Opening::of([headline, Some(obstacle), self.pick(&claims, &["learners-running"])]);
        }
        if let Some(rule) = self.rule_for_timing().or_else(|| self.pick(&claims, &["rival-candidates"])) {
            return Opening::of([headline, Some(rule)]);
        }
        let rule = self.awaited_mechanism().and_then(|mechanism| self.rule_for(mechanism));
        Opening::of([headline, self.split_vote(), rule])
    }

    /// While no node leads and nothing keeps one from winning: the mechanism that is at work, if the record shows it.
    fn awaited_mechanism(&self) -> Option<Mechanism> {
        let last = self.record.attempts.last();
        let has_begun = self.has_candidate() || last.is_some_and(|last| last.step == LeadAttempt::Started);
        if has_begun || !self.words.has_elections() {
            return Some(Mechanism::Election);
        }
        let is_about_last_leader =
            |loss: &&LeaderLoss| last.is_none_or(|won| won.node == loss.node && won.event < loss.event);
        match self.record.leaders_gone.last().filter(is_about_last_leader) {
            Some(loss) if loss.crashed => Some(Mechanism::Timeout),
            Some(_) => Some(Mechanism::CheckQuorum),
            None => (last.is_none() && self.record.is_complete).then_some(Mechanism::Timeout),
        }
    }

    fn has_candidate(&self) -> bool {
        self.view.nodes.iter().any(|card| card.up && card.node.mark == RoleMark::Seeking)
    }

    /// Says if the votes of the latest epoch went to several candidates, all of which have given up.
    fn split_vote(&self) -> Option<Claim> {
        let term = self.view.nodes.iter().map(NodeCard::epoch_number).max()?;
        let has_winner = self.record.attempts.iter().any(|it| it.epoch == term && it.step == LeadAttempt::Won);
        if !self.has_votes() || has_winner || self.has_candidate() {
            return None;
        }

        let voters = self.view.nodes.iter().filter(|card| card.up && card.epoch_number() == term);
        let candidates: NodeSet = voters.filter_map(|card| card.node.vote).collect();
        let has_given_up = |node: NodeId| {
            let last_change = self.last_election_event(node.into());
            last_change.is_some_and(|index| self.record.events[index].has("election-lost"))
        };
        if candidates.len() < 2 || !candidates.iter().all(has_given_up) {
            return None;
        }

        let nodes = Listed(candidates);
        self.summary(&claim!("votes-split"(nodes, term), "The votes of term {term} were split between {nodes}."))
    }

    /// The protocol's claim of the first of these kinds that it makes.
    fn pick(&self, claims: &Claims, kinds: &[&str]) -> Option<Claim> {
        let of_kind = |kind: &&str| claims.list.iter().find(|(_, sentence)| sentence.kind() == *kind);
        kinds.iter().find_map(of_kind).map(|(section, sentence)| self.write(section, sentence))
    }

    /// The rule that the timeouts break, if they do not suit the network and the disks.
    fn rule_for_timing(&self) -> Option<Claim> {
        let timing = self.bad_timing(None);
        if self.pick(&timing, &["timeout-too-short", "timeout-tight"]).is_some() {
            return self.rule_for(Mechanism::Timing);
        }
        if self.pick(&timing, &["timeouts-too-similar"]).is_some() {
            return self.rule_for(Mechanism::RandomTimeouts);
        }
        self.pick(&timing, &["heartbeat-too-rare"])
    }

    /// If a leader gets nothing committed: what it waits for, and the rule.
    pub(super) fn open_stalled(&self, leader: &NodeCard) -> Option<Opening> {
        if leader.paused {
            let paused = claim!("paused"(nodes = Listed(NodeSet::EMPTY.with(leader.id))), "{nodes} is paused.");
            let rule = self.rule_for(Mechanism::Timeout).or_else(|| self.rule_for(Mechanism::NeedsLeader));
            return Some(Opening::of([self.summary(&paused), rule]));
        }
        if !self.is_stalled(leader) {
            let without_majority = self.fact(&["leader-without-majority"])?;
            return Some(Opening::of([Some(without_majority), self.rule_for(Mechanism::Commit)]));
        }

        // The first uncommitted slot can be waiting for a disk, including that of the leader.
        let slot = leader.node.committed + 1;
        let needed = self.run.claims(Topic::Uncommitted(slot, Some(leader.id))).waiting_for.with(leader.id);
        let writing = self.nodes_where(needed, &|card| card.unflushed > 0);

        let noun = self.noun();
        let stalled = if writing.0.is_empty() {
            claim!("commit-stalled"(node = leader.id, slot, writing), "{node} has not committed {} {slot}.", noun)
        } else {
            claim!(
                "commit-stalled"(node = leader.id, slot, writing),
                "{node} has not committed {} {slot}, and {writing} {} still writing to disk.",
                noun,
                writing.verb("is", "are")
            )
        };
        Some(Opening::of([self.summary(&stalled), self.rule_for_commit()]))
    }

    /// The part of the commit rule that the facts show to be unmet.
    pub(super) fn rule_for_commit(&self) -> Option<Claim> {
        self.rule_for(if self.lacks_own_entry() { Mechanism::OwnEpoch } else { Mechanism::Commit })
    }

    /// Whether the facts show that a commit waits only for an entry of the leader's own epoch.
    pub(super) fn lacks_own_entry(&self) -> bool {
        self.has_fact(&["entry-of-earlier-term"]) && !self.has_fact(&["copies-missing"])
    }

    /// The elections of the last stretch that were won after another leadership.
    fn takeovers(&self) -> Vec<Attempt> {
        self.last_stretch().iter().filter(|attempt| attempt.predecessor.is_some()).copied().collect()
    }

    /// If the last stretch had more than the run's first election: what happened, and the rule behind it.
    fn open_unsteady(&self) -> Option<Opening> {
        let last_lead = self.last_stretch().iter().rfind(|attempt| attempt.step == LeadAttempt::Won);
        if let Some(imposed) = last_lead.filter(|attempt| attempt.is_imposed) {
            return Some(Opening::of([
                Some(self.forced_cluster(imposed.node, imposed.at)),
                self.fact(&["other-leader"]),
            ]));
        }

        let takeovers = self.takeovers();
        let (Some(first), Some(last)) = (takeovers.first(), takeovers.last()) else {
            return self.open_challenges();
        };

        let before = last.predecessor?;
        let node = last.node;
        let count = takeovers.len() as u64;
        let since = first.at;
        let at = last.at;
        let happened = if count > 1 {
            claim!(
                "takeovers"(count, since, at, node, before),
                "{}, a {} had to be {} again {}.",
                if since == at { format!("At {at}") } else { format!("Between {since} and {at}") },
                self.leader_role(),
                if self.has_votes() { "elected" } else { "found" },
                if count == 2 { "twice".to_string() } else { format!("{count} times") }
            )
        } else if node == before {
            claim!("takeovers"(count, since, at, node, before), "{node} lost the lead and won it back at {at}.")
        } else {
            claim!("takeovers"(count, since, at, node, before), "{node} took over from {before} at {at}.")
        };
        Some(Opening::of([self.summary(&happened), self.rule_for_takeover(last, before)]))
    }

    /// The opening for elections that were started against a leader, and that nobody won.
    fn open_challenges(&self) -> Option<Opening> {
        let challenger = self.last_stretch().iter().rfind(|attempt| attempt.challenge.is_some())?;
        let challenge = challenger.challenge?;
        let mechanism = match challenge {
            Challenge::Removed => Mechanism::RemovedNode,
            Challenge::Told => Mechanism::Election,
            Challenge::Refused => Mechanism::StaleHeartbeats,
            Challenge::CutOff | Challenge::LeaderPaused | Challenge::Unheard => Mechanism::Timeout,
        };

        let why = Value::Text(challenge.name().into());
        let tells_challenge = |claim: &&Claim| claim.kind == "challenges" && claim.values.get("why") == Some(&why);
        let happened = self.fact(&["most-elections"]).or_else(|| self.claims.iter().find(tells_challenge).cloned());

        // Unless the election was requested, each of these rules is about a timer that ran out by itself.
        let rule_applies = challenge == Challenge::Told || self.has_timed_out(challenger);
        let rule = if rule_applies { self.rule_for(mechanism) } else { None };
        Some(Opening::of([happened, rule]))
    }

    /// The rule behind whatever first went against `old_leader`, whose successor has `won`.
    fn rule_for_takeover(&self, won: &Attempt, old_leader: NodeId) -> Option<Claim> {
        // The events from the previous win to this one. That win can be older than the record.
        let earlier_attempts = self.record.attempts.iter().take_while(|attempt| attempt.event < won.event);
        let previous_win = earlier_attempts.filter(|attempt| attempt.step == LeadAttempt::Won).last();
        let tenure = previous_win.map_or(0, |attempt| attempt.event)..=won.event;

        // An election that began after the leader had crashed or stepped down is not what ended its tenure.
        let loss = self.record.leaders_gone.iter().find(|gone| gone.node == old_leader && tenure.contains(&gone.event));
        let challenger = self.last_stretch().iter().find(|attempt| {
            let is_before_loss = loss.is_none_or(|loss| attempt.event < loss.event);
            attempt.challenge.is_some() && tenure.contains(&attempt.event) && is_before_loss
        });

        let unchallenged_until = challenger.unwrap_or(won).event;
        let resigns = |event: &Event| event.has("leader-retired") && event.who.contains(&old_leader.into());
        if self.record.events[*tenure.start()..unchallenged_until].iter().any(resigns) {
            return self.rule_for(Mechanism::RemovedLeader);
        }
        if let Some(challenger) = challenger {
            return self.rule_for_challenge(challenger, won, old_leader);
        }

        let stepped_down = loss.is_some_and(|loss| !loss.crashed);
        if stepped_down && let Some(rule) = self.rule_for(Mechanism::CheckQuorum) {
            return Some(rule);
        }
        self.rule_for_election_start(won, &tenure)
    }

    /// The rule that started the election which a node has `won` at the end of these events.
    fn rule_for_election_start(&self, won: &Attempt, during: &RangeInclusive<usize>) -> Option<Claim> {
        let is_start = |attempt: &&Attempt| attempt.step == LeadAttempt::Started && during.contains(&attempt.event);
        let starts = || self.record.attempts.iter().filter(is_start);
        let own_start = starts().rfind(|attempt| attempt.node == won.node);
        // In some protocols, the winner joins a change that another node has begun.
        let start = own_start.or_else(|| starts().next())?;

        if self.record.events[start.event].is_election_for("transfer") {
            return self.rule_for(self.kind_of_request(start, won));
        }
        if self.has_timed_out(start) { self.rule_for(Mechanism::Timeout) } else { None }
    }

    /// The rule behind an election that began while `old_leader` still led.
    fn rule_for_challenge(&self, challenger: &Attempt, won: &Attempt, old_leader: NodeId) -> Option<Claim> {
        // The links and disks are known only as they are now, which says nothing about a stretch that has ended.
        let timing = || if self.is_over(self.last_stretch()) { None } else { self.rule_for_timing() };

        match challenger.challenge? {
            Challenge::Told => self.rule_for(self.kind_of_request(challenger, won)),
            _ if !self.has_timed_out(challenger) => None,
            Challenge::Removed => self.rule_for(Mechanism::RemovedNode),
            Challenge::Refused => self.rule_for(Mechanism::StaleHeartbeats),
            Challenge::Unheard => timing()
                .or_else(|| self.rule_for_early_timeout(challenger, old_leader))
                .or_else(|| self.rule_for(Mechanism::LaterEpoch)),
            Challenge::CutOff | Challenge::LeaderPaused => self.rule_for(Mechanism::LaterEpoch),
        }
    }

    /// The rule about the heartbeat interval, if a node timed out although no message that the leader had sent it since
    /// it last heard from it was lost.
    fn rule_for_early_timeout(&self, start: &Attempt, leader: NodeId) -> Option<Claim> {
        let events = &self.record.events[..start.event];
        let is_from_leader = |id: &MessageId| id.from == leader.into() && id.to == start.node.into();
        let last_heard = events.iter().rposition(|event| event.arrived.iter().any(is_from_leader))?;
        let has_missed_one =
            events[last_heard..].iter().any(|event| event.lost.iter().any(|(id, _)| is_from_leader(id)));
        if has_missed_one { None } else { self.rule_for(Mechanism::HeartbeatInterval) }
    }

    /// Whether an election began because the node's timer ran out by itself, perhaps by way of a pre-vote.
    fn has_timed_out(&self, start: &Attempt) -> bool {
        let events = &self.record.events[..=start.event];
        let is_pre_vote = |event: &&Event| event.has("pre-vote-started") && event.who.contains(&start.node.into());
        let origin = match events[start.event].is_election_for("pre-vote-won") {
            true => events.iter().rfind(is_pre_vote),
            false => events.last(),
        };
        origin.is_some_and(|event| event.timer_fired == Some(start.node) && !event.is_forced)
    }

    /// Whether an election that was asked for is a transfer, and whether the leader gave that up before a node `won`.
    fn kind_of_request(&self, requested: &Attempt, won: &Attempt) -> Mechanism {
        let events = &self.record.events;
        if !events[requested.event].is_election_for("transfer") {
            return Mechanism::RequestedElection;
        }

        // The leader can give up while its message is still in flight, so look back to when it was sent.
        let trigger = events[requested.event].arrived.first();
        let sent_in = trigger.and_then(|id| self.record.sent_in(*id, requested.event)).unwrap_or(requested.event);
        let was_aborted = events[sent_in..won.event].iter().any(|event| event.has("transfer-aborted"));
        if was_aborted { Mechanism::TransferTimeout } else { Mechanism::Transfer }
    }
}
