//! Explains why the leader keeps changing, or why none is ever elected. This is about a stretch of time, not a moment.

use super::answer::Explainer;
use super::record::{Attempt, Challenge};
use crate::protocol::view::LeadAttempt;
use crate::protocol::{Topic, claim};
use crate::sim::LossReason;
use crate::types::{NodeId, NodeSet, Span};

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
            self.say(claim!(
                "no-elections"(since = last.at),
                "No {} has begun or ended since {since}.",
                self.attempt_word(1)
            ));
            leader.iter().for_each(|leader| self.add_leads(leader));
        }
        self.add_stretch(stretch);
        if !self.is_over(stretch) {
            self.add_bad_timing(None);
        }
        match leader {
            Some(leader) => {
                self.add_leads(leader);
                self.add_topic(Topic::Quorum(leader.id));
            }
            None => self.add_no_leader(),
        }
    }

    /// Whether the stretch is long and still goes on.
    pub(super) fn has_recent_changes(&self) -> bool {
        let stretch = self.last_stretch();
        let epochs = || stretch.iter().map(|attempt| attempt.epoch);
        !self.is_over(stretch) && epochs().max().unwrap_or(0) + 1 >= epochs().min().unwrap_or(0) + MANY_EPOCHS
    }

    pub(super) fn add_recent_changes(&mut self) {
        if self.has_recent_changes() {
            self.add_stretch(self.last_stretch());
            self.add_bad_timing(None);
        }
    }

    /// Compares round trips and disk writes with the timeouts, if these do not suit them.
    pub(super) fn add_bad_timing(&mut self, of: Option<NodeId>) {
        let mut timing = self.run.claims(Topic::Timing(&|from, to| self.run.delays(from, to), of));
        // A slow clock can give a candidate the time that it needs.
        if self.view.nodes.iter().filter_map(|card| card.drift.as_ref()).any(|drift| drift.starts_with('-')) {
            timing.list.retain(|(_, claim)| claim.kind() != "timeout-too-short");
        }
        self.add_claims(timing);
    }

    /// What the protocol calls so many attempts to lead: `election`, `attempts to lead`, `view changes`.
    fn attempt_word(&self, count: u64) -> String {
        match self.words.lead_attempts {
            "" => format!("{} change{}", self.words.epoch, plural(count)),
            several if count != 1 => several.to_string(),
            several => several.strip_suffix('s').map_or_else(|| several.replacen("s ", " ", 1), str::to_string),
        }
    }

    pub(super) fn calm(&self) -> Span {
        let timers = self.view.nodes.iter().flat_map(|card| &card.timers);
        let main = timers.filter(|timer| Some(timer.name) == self.words.main_timer);
        main.map(|timer| Span(timer.due.since(timer.started).0 * 5)).fold(CALM, Span::max)
    }

    fn is_over(&self, stretch: &[Attempt]) -> bool {
        stretch.last().is_some_and(|last| self.view.now.since(last.at) > self.calm())
    }

    /// The last elections that followed each other closely.
    pub(super) fn last_stretch(&self) -> &'a [Attempt] {
        let attempts = &self.record.attempts;
        let calm = self.calm();
        let gap = attempts.windows(2).rposition(|pair| pair[1].at.since(pair[0].at) > calm);
        &attempts[gap.map_or(0, |before| before + 1)..]
    }

    /// Counts the elections of a stretch and their causes.
    fn add_stretch(&mut self, stretch: &[Attempt]) {
        let (Some(first), Some(last)) = (stretch.first(), stretch.last()) else {
            self.say(match self.words.lead_attempts {
                "" => claim!("no-elections"(), "No node has taken over as the {}.", self.leader_role()),
                "elections" => claim!("no-elections"(), "No node has reported an election."),
                attempts => claim!("no-elections"(), "No node has reported any {}.", attempts),
            });
            return self.add_unrecorded();
        };
        let won = stretch.iter().filter(|attempt| attempt.step == LeadAttempt::Won).count() as u64;
        let started = stretch.len() as u64 - won;
        let attempts = format!("nodes started {started} {}", self.attempt_word(started));
        let role = self.leader_role();
        let times = if won == 1 { "once".to_string() } else { format!("{won} times") };
        self.say(claim!(
            "elections-counted"(since = first.at, until = last.at, started, won),
            "{}, {}.",
            if first.at == last.at { format!("At {}", first.at) } else { format!("From {} to {}", first.at, last.at) },
            match (self.words.has_elections(), won) {
                (true, 0) => format!("{attempts} and won none"),
                (true, _) => format!("{attempts} and won {won}"),
                (false, 0) => format!("{attempts}, and no node became the {role}"),
                (false, _) if started == 0 => format!("a node became the {role} {times}"),
                (false, _) => format!("{attempts}, and a node became the {role} {times}"),
            }
        ));
        self.events.push(last.event);
        if !self.is_over(stretch) {
            self.add_lossy_links(&|_, _| true);
        }
        if let Some(last_won) = stretch.iter().rfind(|attempt| attempt.step == LeadAttempt::Won)
            && !self.words.has_elections()
        {
            self.add_event(last_won.event);
        }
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
                if count == 1 { format!("A {role}") } else { format!("{count} times a {role}") },
                if crashed { "crashed" } else { "stepped down for lack of a majority" },
                if count == 1 { "" } else { ", the first time" }
            ));
            self.events.extend(ends.next_back().map(|(event, _)| *event));
        }
        for why in [Challenge::Removed, Challenge::CutOff, Challenge::LeaderPaused, Challenge::Unheard, Challenge::Told]
        {
            for card in &self.view.nodes {
                self.add_challenges(stretch, card.id, why);
            }
            if why == Challenge::Unheard && stretch.iter().any(|attempt| attempt.challenge == Some(why)) {
                self.add_losses(first.event, last.event);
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
            "{node} alone started {count} of {}.",
            match self.words.has_elections() {
                true => "them, and won none".to_string(),
                false => format!("the {}, and did not become the {}", self.attempt_word(count), self.leader_role()),
            }
        ));
        if self.is_over(stretch) || !card.up {
            return;
        }
        let voters = card.node.quorums.iter().fold(NodeSet::EMPTY, |all, voters| all.or(*voters));
        self.add_if_no_member(node);
        match voters {
            NodeSet::EMPTY => self.add_cut_links(card),
            voters => drop(self.add_unreachable(node, voters)),
        }
        self.add_bad_timing(Some(node));
    }

    /// Says how often a node started an election for this reason.
    fn add_challenges(&mut self, stretch: &[Attempt], node: NodeId, why: Challenge) {
        let has_reason = |it: &Attempt| it.challenge == Some(why) || why == Challenge::Told && it.is_told;
        let mut own = stretch.iter().filter(|attempt| attempt.node == node && has_reason(attempt));
        let count = own.clone().count() as u64;
        let Some(last) = own.next_back() else { return };
        let role = self.leader_role();
        let (why, circumstances) = match why {
            Challenge::Removed => ("removed", format!("although the {role} had removed it from the voters")),
            Challenge::Told => ("told", "at someone's request".to_string()),
            Challenge::CutOff => ("cut-off", format!("while the link from the {role} was cut")),
            Challenge::LeaderPaused => ("leader-paused", format!("while the {role} was paused")),
            Challenge::Unheard => {
                ("unheard", "although another node led, because it did not hear from that one in time".to_string())
            }
        };
        self.say(claim!(
            "challenges"(node, count, why, since = stretch[0].at),
            "{node} started {count} {} {}.",
            self.attempt_word(count),
            circumstances
        ));
        self.events.push(last.event);
    }

    /// Counts the messages that the network lost at random between two events.
    fn add_losses(&mut self, first: usize, last: usize) {
        let events = &self.record.events[first..=last];
        let lost = events.iter().flat_map(|event| &event.lost).filter(|(_, why)| *why == LossReason::Random);
        let count = lost.count() as u64;
        let since = events[0].at;
        let until = self.record.events[last].at;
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
