//! Explains why the leader keeps changing, or why none is ever elected. This is about a stretch of time, not a moment.

use super::answer::Explainer;
use super::record::{Attempt, Challenge};
use crate::protocol::view::LeadAttempt;
use crate::protocol::{Claims, Topic, claim};
use crate::sim::LossReason;
use crate::types::{MAX_NODES, NodeId, NodeSet, Span};

/// Elections belong to one stretch if they are no further apart than this, or than five election timeouts.
const CALM: Span = Span::secs(2);
/// The answer about a moment mentions the stretch if that has elections for so many epochs.
const MANY_EPOCHS: u64 = 4;

impl<'a> Explainer<'a> {
    /// The answer to the question `changes`.
    pub(super) fn explain_changes(&mut self) {
        let stretch = self.last_stretch();
        let leader = self.leaders().into_iter().next();
        if let Some(last) = stretch.last().filter(|_| self.is_over(stretch)) {
            self.say(claim!("no-elections"(since = last.at), "No election has begun or ended since {since}."));
            leader.iter().for_each(|leader| self.add_leads(leader));
        }
        self.add_stretch(stretch);
        if !self.is_over(stretch) {
            self.add_claims(self.timing(None));
        }
        match leader {
            Some(leader) => {
                self.add_leads(leader);
                self.add_topic(Topic::Quorum(leader.id));
            }
            None => self.add_no_leader(),
        }
    }

    /// Adds the stretch if it is long and still goes on.
    pub(super) fn add_recent_changes(&mut self) {
        let stretch = self.last_stretch();
        let epochs = || stretch.iter().map(|attempt| attempt.epoch);
        if !self.is_over(stretch) && epochs().max().unwrap_or(0) + 1 >= epochs().min().unwrap_or(0) + MANY_EPOCHS {
            self.add_stretch(stretch);
            self.add_bad_timing(None);
        }
    }

    fn timing(&self, of: Option<NodeId>) -> Claims {
        self.run.claims(Topic::Timing(&|from, to| self.run.delays(from, to), of))
    }

    /// Compares round trips and disk writes with the timeouts, if another timeout would help.
    pub(super) fn add_bad_timing(&mut self, of: Option<NodeId>) {
        let timing = self.timing(of);
        if timing.list.iter().any(|(_, claim)| claim.kind() == "option-helps") {
            self.add_claims(timing);
            let nodes = self.those(NodeSet::first(MAX_NODES), &|card| card.drift.is_some());
            if !nodes.0.is_empty() {
                self.say(claim!("clocks-drift"(nodes), "Besides, clock drift changes the timeouts of {nodes}."));
            }
        }
    }

    fn calm(&self) -> Span {
        let timers = self.view.nodes.iter().flat_map(|card| &card.timers);
        let main = timers.filter(|timer| Some(timer.name) == self.words.main_timer);
        main.map(|timer| Span(timer.due.since(timer.started).0 * 5)).fold(CALM, Span::max)
    }

    fn is_over(&self, stretch: &[Attempt]) -> bool {
        stretch.last().is_some_and(|last| self.view.now.since(last.at) > self.calm())
    }

    /// The last elections that followed each other closely.
    fn last_stretch(&self) -> &'a [Attempt] {
        let (attempts, calm) = (&self.record.attempts, self.calm());
        let gap = attempts.windows(2).rposition(|pair| pair[1].at.since(pair[0].at) > calm);
        &attempts[gap.map_or(0, |before| before + 1)..]
    }

    /// Counts the elections of a stretch and their causes.
    fn add_stretch(&mut self, stretch: &[Attempt]) {
        let (Some(first), Some(last)) = (stretch.first(), stretch.last()) else {
            self.say(claim!("no-elections"(), "No node has reported an election."));
            return self.add_unrecorded();
        };
        let won = stretch.iter().filter(|attempt| attempt.step == LeadAttempt::Won).count() as u64;
        let started = stretch.len() as u64 - won;
        self.say(claim!(
            "elections-counted"(since = first.at, until = last.at, started, won),
            "{}, nodes started {started} election{} and won {}.",
            if first.at == last.at { format!("At {}", first.at) } else { format!("From {} to {}", first.at, last.at) },
            plural(started),
            if won == 0 { "none".to_string() } else { won.to_string() }
        ));
        self.events.push(last.event);
        self.add_disturber(stretch, started);
        // The end of a leadership comes an election timeout before the next election.
        let since = self.record.events.partition_point(|event| event.at + self.calm() < first.at);
        for crashed in [true, false] {
            let mut ends =
                self.record.leaders_gone.iter().filter(|end| (since..last.event).contains(&end.0) && end.1 == crashed);
            let (Some((earliest, _)), count) = (ends.clone().next(), ends.clone().count() as u64) else { continue };
            self.say(claim!(
                "leaders-gone"(since = self.record.events[*earliest].at, until = last.at, count, crashed),
                "{} {}{} at {since}.",
                if count == 1 { "A leader".to_string() } else { format!("{count} times a leader") },
                if crashed { "crashed" } else { "stepped down for lack of a majority" },
                if count == 1 { "" } else { ", the first time" }
            ));
            self.events.extend(ends.next_back().map(|(event, _)| *event));
        }
        for why in Challenge::ALL {
            for card in &self.view.nodes {
                self.add_challenges(stretch, card.id, why);
            }
            let count = stretch.iter().filter(|attempt| attempt.challenge == Some(why)).count();
            match why {
                Challenge::Removed if count > 0 => self.add_topic(Topic::RemovedNode),
                Challenge::CutOff if count > 1 => self.add_topic(Topic::ReturningNode),
                Challenge::Unheard if count > 0 => self.add_losses(first.event, last.event),
                _ => {}
            }
        }
    }

    /// Names a node that started most elections of a stretch and won none, and what keeps it from winning.
    fn add_disturber(&mut self, stretch: &[Attempt], started: u64) {
        let count = |node: NodeId, step| stretch.iter().filter(|it| (it.node, it.step) == (node, step)).count() as u64;
        let Some(card) = self.view.nodes.iter().max_by_key(|card| count(card.id, LeadAttempt::Started)) else {
            return;
        };
        let (node, count, won) = (card.id, count(card.id, LeadAttempt::Started), count(card.id, LeadAttempt::Won));
        if count < MANY_EPOCHS || 2 * count <= started || won > 0 {
            return;
        }
        self.say(claim!(
            "most-elections"(node, count, since = stretch[0].at, until = stretch[stretch.len() - 1].at),
            "{node} alone started {count} of them, and won none."
        ));
        if self.is_over(stretch) || !card.up {
            return;
        }
        let voters = card.node.quorums.iter().fold(NodeSet::EMPTY, |all, voters| all.or(*voters));
        let before = self.claims.len();
        self.add_unreachable(node, voters);
        self.add_bad_timing(Some(node));
        // Pre-vote does not help if no other node could lead instead.
        if self.claims.len() > before
            && self.view.nodes.iter().any(|other| other.id != node && !self.timing(Some(other.id)).list.is_empty())
        {
            self.add_topic(Topic::ReturningNode);
        }
    }

    /// Says how often a node started an election for this reason although another one led.
    fn add_challenges(&mut self, stretch: &[Attempt], node: NodeId, why: Challenge) {
        let mut own = stretch.iter().filter(|attempt| attempt.node == node && attempt.challenge == Some(why));
        let count = own.clone().count() as u64;
        let Some(last) = own.next_back() else { return };
        let (why, circumstances) = match why {
            Challenge::Removed => (
                "removed",
                "although the leader had removed it from the voters: it did not know that this was committed",
            ),
            Challenge::Told => ("told", "at someone's request, although another node led"),
            Challenge::CutOff => ("cut-off", "while the link from the leader was cut"),
            Challenge::LeaderPaused => ("leader-paused", "while the leader was paused"),
            Challenge::Unheard => {
                ("unheard", "although another node led, because it did not hear from that one in time")
            }
        };
        self.say(claim!(
            "challenges"(node, count, why, since = stretch[0].at),
            "{node} started {count} election{} {}.",
            plural(count),
            circumstances
        ));
        self.events.push(last.event);
    }

    /// Counts the messages that the network lost at random between two events.
    fn add_losses(&mut self, first: usize, last: usize) {
        let events = &self.record.events[first..=last];
        let lost = events.iter().flat_map(|event| &event.lost).filter(|(_, why)| *why == LossReason::Random);
        let (count, since, until) = (lost.count() as u64, events[0].at, self.record.events[last].at);
        if count > 0 {
            self.say(claim!(
                "messages-lost"(count, since, until),
                "In this time the network lost {count} message{} at random.",
                plural(count)
            ));
        }
    }
}

fn plural(count: u64) -> &'static str {
    if count == 1 { "" } else { "s" }
}
