//! Explains why the leader keeps changing, or why none is ever elected. This is about a stretch of time, not a moment.

use super::answer::Explainer;
use super::claim::Claim;
use super::record::Attempt;
use crate::protocol::view::LeadAttempt;
use crate::protocol::{Claims, Topic, Value, claim};
use crate::types::{MAX_NODES, NodeId, NodeSet, Span};

/// A stretch is a series of elections that follow each other closely. It ends after a gap that is longer than this, and
/// also longer than [`STABLE_TIMEOUTS`] election timeouts.
const MIN_STABLE_PERIOD: Span = Span::secs(2);
const STABLE_TIMEOUTS: u64 = 5;

impl<'a> Explainer<'a> {
    /// The answer to the question `changes`.
    pub(super) fn explain_changes(&mut self) {
        let stretch = self.last_stretch();
        let is_over = self.is_over(stretch);
        let leader = self.latest_leader();
        if let Some(leader) = leader {
            self.add_leads(leader);
        }
        if is_over && let Some(last) = stretch.last() {
            self.say(claim!(
                "no-elections"(since = last.at),
                "No {} has begun or ended since {since}.",
                self.attempt_word(1)
            ));
        }
        self.add_stretch(stretch);
        if !is_over {
            self.add_bad_timing(None);
        }
        match leader {
            Some(leader) => self.add_stuck_commit(leader),
            None => self.add_no_leader(),
        }
    }

    /// Compares round trips and disk writes with the timeouts, if these do not suit them.
    pub(super) fn add_bad_timing(&mut self, of: Option<NodeId>) {
        self.add_claims(self.bad_timing(of));
    }

    /// The claims of [`Explainer::add_bad_timing`].
    pub(super) fn bad_timing(&self, of: Option<NodeId>) -> Claims {
        let mut timing = self.run.claims(Topic::Timing(&|from, to| self.run.delays(from, to), of));
        // A slow clock can give a candidate the time that it needs.
        let mut drifts = self.view.nodes.iter().filter_map(|card| card.drift.as_ref());
        if drifts.any(|drift| drift.starts_with('-')) {
            timing.list.retain(|(_, claim)| claim.kind() != "timeout-too-short");
        }
        timing
    }

    /// Facts about timing that explain no further trouble, and so belong at the end of the details.
    pub(super) fn timing_details(&self) -> Vec<Claim> {
        let mut details = Vec::new();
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
    pub(super) fn attempt_word(&self, count: u64) -> String {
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

    /// Says how many elections a stretch had.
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
