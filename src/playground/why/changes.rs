//! Explains why the leader keeps changing, or why none is ever elected. This is about a stretch of time, not a moment.

use super::answer::Explainer;
use super::claim::Claim;
use super::question::Asked;
use super::record::{Attempt, Challenge, LeaderLoss};
use crate::protocol::view::LeadAttempt;
use crate::protocol::{Claims, Topic, Value, claim};
use crate::sim::LossReason;
use crate::types::{MAX_NODES, NodeId, NodeSet, Span};

/// A stretch is a series of elections that follow each other closely. It ends after a gap that is longer than this, and
/// also longer than [`STABLE_TIMEOUTS`] election timeouts.
const MIN_STABLE_PERIOD: Span = Span::secs(2);
const STABLE_TIMEOUTS: u64 = 5;
/// The answer about a moment mentions the stretch if that has elections for this many epochs.
const MANY_EPOCHS: u64 = 4;
/// The order in which an answer lists the reasons for challenging a leader.
const CHALLENGES: [Challenge; 6] = [
    Challenge::Removed,
    Challenge::CutOff,
    Challenge::LeaderPaused,
    Challenge::Refused,
    Challenge::Unheard,
    Challenge::Told,
];

impl<'a> Explainer<'a> {
    /// The answer to the question `changes`.
    pub(super) fn explain_changes(&mut self) {
        let stretch = self.last_stretch();
        let is_over = self.is_over(stretch);
        let leader = self.latest_leader();
        // If the changes have stopped, the answer begins with that.
        if is_over && let Some(last) = stretch.last() {
            self.say(claim!(
                "no-elections"(since = last.at),
                "No {} has begun or ended since {since}.",
                self.attempt_word(1)
            ));
            if let Some(leader) = leader {
                self.add_leads(leader);
            }
        }
        self.add_stretch(stretch);
        if !is_over {
            self.add_bad_timing(None);
        }
        match leader {
            Some(leader) => {
                self.add_leads(leader);
                self.add_topic(Topic::Quorum(leader.id));
                self.add_stuck_commit(leader);
            }
            None => self.add_no_leader(),
        }
    }

    /// Whether the last stretch spans many epochs and is still going on.
    pub(super) fn has_recent_changes(&self) -> bool {
        let stretch = self.last_stretch();
        let lowest = stretch.iter().map(|attempt| attempt.epoch).min().unwrap_or(0);
        let highest = stretch.iter().map(|attempt| attempt.epoch).max().unwrap_or(0);
        let epochs = highest - lowest + 1;
        epochs >= MANY_EPOCHS && !self.is_over(stretch)
    }

    pub(super) fn add_recent_changes(&mut self) {
        if self.has_recent_changes() {
            self.add_stretch(self.last_stretch());
            self.add_bad_timing(None);
        }
    }

    /// Compares round trips and disk writes with the timeouts, if these do not suit them.
    pub(super) fn add_bad_timing(&mut self, of: Option<NodeId>) {
        self.add_claims(self.bad_timing(of));
    }

    /// The claims of [`Explainer::add_bad_timing`].
    pub(super) fn bad_timing(&self, of: Option<NodeId>) -> Claims {
        let mut timing = self.timing(of);
        timing.list.retain(|(_, claim)| claim.kind() != "timeout-sufficient");
        // The duration only introduces the complaints.
        if timing.list.iter().all(|(_, claim)| claim.kind() == "election-duration") {
            timing.list.clear();
        }
        // A slow clock can give a candidate the time that it needs.
        let mut drifts = self.view.nodes.iter().filter_map(|card| card.drift.as_ref());
        if drifts.any(|drift| drift.starts_with('-')) {
            timing.list.retain(|(_, claim)| claim.kind() != "timeout-too-short");
        }
        timing
    }

    fn timing(&self, of: Option<NodeId>) -> Claims {
        self.run.claims(Topic::Timing(&|from, to| self.run.delays(from, to), of))
    }

    /// Facts about timing that explain no further trouble, and so belong at the end of the details.
    pub(super) fn timing_details(&self, asked: Asked) -> Vec<Claim> {
        let mut details = Vec::new();
        if matches!(asked, Asked::Changes) && !self.is_over(self.last_stretch()) {
            let is_harmless = |kind| kind == "election-duration" || kind == "timeout-sufficient";
            for (section, claim) in &self.timing(None).list {
                if is_harmless(claim.kind()) && !self.has_fact(&[claim.kind()]) {
                    details.push(self.write(section, claim));
                }
            }
        }
        if self.has_fact(&["timeout-too-short"]) {
            // Even the fastest node is too slow, and so is each one that needs the vote of another.
            for node in self.claims.iter().filter_map(candidate_with_supporters) {
                let claim = claim!("votes-too-late"(node), "{node}'s timer would run out before the votes arrive.");
                details.push(self.write("", &claim));
            }
        }
        let nodes = self.nodes_where(NodeSet::first(MAX_NODES), &|card| card.drift.is_some());
        if self.has_fact(&["election-duration"]) && !nodes.0.is_empty() {
            details
                .push(self.write("", &claim!("clocks-drift"(nodes), "Clock drift changes the timeouts of {nodes}.")));
        }
        details
    }

    /// What the protocol calls so many attempts to lead: `election`, `attempts to lead`, `view changes`.
    fn attempt_word(&self, count: u64) -> String {
        match self.words.lead_attempts {
            "" => format!("{} change{}", self.words.epoch, plural(count)),
            several if count != 1 => several.to_string(),
            // The vocabulary has only the plural, whose `s` ends the last word or else an earlier one.
            several => match several.strip_suffix('s') {
                Some(singular) => singular.to_string(),
                None => several.replacen("s ", " ", 1),
            },
        }
    }

    /// How long a cluster must go without elections to count as stable. Such a gap ends a stretch.
    pub(super) fn stable_period(&self) -> Span {
        self.running_timeouts().map(|timeout| Span(timeout.0 * STABLE_TIMEOUTS)).fold(MIN_STABLE_PERIOD, Span::max)
    }

    /// Whether an election that began now would belong to a new stretch. False for an empty stretch.
    pub(super) fn is_over(&self, stretch: &[Attempt]) -> bool {
        stretch.last().is_some_and(|last| self.view.now.since(last.at) > self.stable_period())
    }

    /// The last elections that followed each other closely.
    pub(super) fn last_stretch(&self) -> &'a [Attempt] {
        let attempts = &self.record.attempts;
        let stable_period = self.stable_period();
        let gap = attempts.windows(2).rposition(|pair| pair[1].at.since(pair[0].at) > stable_period);
        &attempts[gap.map_or(0, |before| before + 1)..]
    }

    /// Summarizes a stretch: how many elections it had, how leaders were lost, and which nodes challenged them.
    fn add_stretch(&mut self, stretch: &[Attempt]) {
        let (Some(first), Some(last)) = (stretch.first(), stretch.last()) else {
            return self.add_no_elections();
        };
        let won = stretch.iter().filter(|attempt| attempt.is_win()).count() as u64;
        let started = stretch.iter().filter(|attempt| attempt.step == LeadAttempt::Started).count() as u64;
        let period = match first.at == last.at {
            true => format!("At {}", first.at),
            false => format!("From {} to {}", first.at, last.at),
        };
        if started + won > 0 {
            self.say(claim!(
                "elections-counted"(since = first.at, until = last.at, started, won),
                "{}, {}.",
                period,
                self.election_counts(started, won)
            ));
        }
        for imposed in stretch.iter().filter(|attempt| attempt.is_imposed) {
            self.push(self.forced_cluster(imposed.node, imposed.at));
        }
        self.events.push(last.event);

        // The links are known only as they are now, which says nothing about a stretch that has ended.
        if !self.is_over(stretch) {
            self.add_all_lossy_links();
        }
        // These attempts were inferred from changes of state, so quote how the protocol itself words the last success.
        if !self.words.has_elections()
            && let Some(last_won) = stretch.iter().rfind(|attempt| attempt.step == LeadAttempt::Won)
        {
            self.add_event(last_won.event);
        }
        self.add_disruptive_node(stretch, started);
        self.add_leaders_gone(first, last);

        for why in CHALLENGES {
            for card in &self.view.nodes {
                self.add_challenges(stretch, card.id, why);
            }
            // Lost heartbeats may be why a node did not hear the leader, so they are counted right after that claim.
            if why == Challenge::Unheard && stretch.iter().any(|attempt| attempt.challenge == Some(why)) {
                self.add_losses(first.event, last.event);
            }
        }
    }

    fn add_no_elections(&mut self) {
        self.say(if self.has_votes() {
            claim!("no-elections"(), "No node has reported an election.")
        } else if self.words.has_elections() {
            claim!("no-elections"(), "No node has reported any {}.", self.words.lead_attempts)
        } else {
            claim!("no-elections"(), "No node has taken over as the {}.", self.leader_role())
        });
        self.add_unrecorded();
    }

    /// A clause in the protocol's own words, such as `nodes started 3 elections and won 1`.
    fn election_counts(&self, started: u64, won: u64) -> String {
        let attempts = format!("nodes started {started} {}", self.attempt_word(started));
        if self.words.has_elections() {
            return match won {
                0 => format!("{attempts} and won none"),
                _ => format!("{attempts} and won {won}"),
            };
        }
        let role = self.leader_role();
        let times = if won == 1 { "once".to_string() } else { format!("{won} times") };
        match (started, won) {
            (_, 0) => format!("{attempts}, and no node became the {role}"),
            (0, _) => format!("a node became the {role} {times}"),
            _ => format!("{attempts}, and a node became the {role} {times}"),
        }
    }

    /// Counts the leaders that crashed during the stretch from `first` to `last`, and then those that stepped down.
    fn add_leaders_gone(&mut self, first: &Attempt, last: &Attempt) {
        let record = self.record;
        let role = self.leader_role();
        // A leadership ends an election timeout before the next election, so look back from the start of the stretch.
        let stable_period = self.stable_period();
        let window = record.events.partition_point(|event| event.at + stable_period < first.at)..last.event;

        for crashed in [true, false] {
            let is_counted = |loss: &&LeaderLoss| loss.crashed == crashed && window.contains(&loss.event);
            let losses: Vec<&LeaderLoss> = record.leaders_gone.iter().filter(is_counted).collect();
            let Some(earliest) = losses.first() else { continue };
            let count = losses.len() as u64;
            self.say(claim!(
                "leaders-gone"(since = record.events[earliest.event].at, until = last.at, count, crashed),
                "{} {}{} at {since}.",
                if count == 1 { format!("A {role}") } else { format!("{count} times a {role}") },
                if crashed { "crashed" } else { "stepped down for lack of a majority" },
                if count == 1 { "" } else { ", the first time" }
            ));
            self.events.extend(losses.last().map(|latest| latest.event));
        }
    }

    /// Names a node that started most elections of a stretch and won none, and what keeps it from winning.
    fn add_disruptive_node(&mut self, stretch: &[Attempt], started: u64) {
        let count_of = |node: NodeId, step: LeadAttempt| {
            stretch.iter().filter(|attempt| attempt.node == node && attempt.step == step).count() as u64
        };
        let Some(card) = self.view.nodes.iter().max_by_key(|card| count_of(card.id, LeadAttempt::Started)) else {
            return;
        };
        let node = card.id;
        let count = count_of(node, LeadAttempt::Started);
        let started_most = count >= MANY_EPOCHS && 2 * count > started;
        let has_won = count_of(node, LeadAttempt::Won) > 0;
        if !started_most || has_won {
            return;
        }
        self.say(claim!(
            "most-elections"(node, count, started, since = stretch[0].at, until = stretch[stretch.len() - 1].at),
            "{node} alone started {count} of the last {started} {}, and {}.",
            self.attempt_word(started),
            match self.words.has_elections() {
                true => "won none".to_string(),
                false => format!("did not become the {}", self.leader_role()),
            }
        ));

        // The rest describes the present, which explains the losses only while the node is still trying.
        if self.is_over(stretch) || !card.up {
            return;
        }
        let voters = card.node.quorums.iter().fold(NodeSet::EMPTY, |all, voters| all.or(*voters));
        self.add_if_no_member(node);
        if voters.is_empty() {
            self.add_cut_links(card);
        } else {
            self.add_unreachable(node, voters);
        }
        self.add_bad_timing(Some(node));
    }

    /// Says how often a node started an election for this reason.
    fn add_challenges(&mut self, stretch: &[Attempt], node: NodeId, why: Challenge) {
        let has_reason = |attempt: &Attempt| match why {
            // A requested election counts even if there was no leader to challenge.
            Challenge::Told => attempt.is_told,
            _ => attempt.challenge == Some(why),
        };
        let mut own = stretch.iter().filter(|attempt| attempt.node == node && has_reason(attempt));
        let count = own.clone().count() as u64;
        let is_forced = own.clone().all(|attempt| self.record.events[attempt.event].is_forced);
        let Some(last) = own.next_back() else { return };
        let role = self.leader_role();
        let circumstances = match why {
            Challenge::Removed => format!("against a {role} that had removed it from the voters"),
            Challenge::Told if is_forced => "because its timeout was forced".to_string(),
            Challenge::Told => "on request, without waiting for its timer".to_string(),
            Challenge::CutOff => format!("while the link from the {role} was cut"),
            Challenge::LeaderPaused => format!("while the {role} was paused"),
            Challenge::Refused => {
                format!("after refusing the {role}'s messages, because its own {} was later", self.words.epoch)
            }
            Challenge::Unheard => "although another node led".to_string(),
        };
        self.say(claim!(
            "challenges"(node, count, why = why.name(), since = stretch[0].at),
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

/// The node that a claim is about, if that says that other nodes would vote for it.
fn candidate_with_supporters(claim: &Claim) -> Option<NodeId> {
    if claim.kind != "would-support" || claim.values.get("votes") == Some(&Value::Nodes(NodeSet::EMPTY)) {
        return None;
    }
    let Value::Process(candidate) = claim.values.get("node")? else { return None };
    candidate.node()
}
