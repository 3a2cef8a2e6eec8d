//! Judges the retired kinds and rules, which only programs get.

use raft_playground::playground::timeline::LoggedEvent;
use raft_playground::protocol::view::Landmark;
use raft_playground::types::{NodeId, Spread, Time};

use super::frames::{Frame, number_of};
use super::history::{Attempt, Start, text_of};
use super::judge::Judge;
use super::links::is_cut;
use super::states::{term, voters};

pub(super) const KINDS: &[&str] = &[
    "challenges",
    "incoming-links-cut",
    "last-elected",
    "leaders-gone",
    "links-cut",
    "messages-lost",
    "most-elections",
    "timeout-sufficient",
];

impl Judge<'_> {
    pub(super) fn judge_retired(&self) -> Option<bool> {
        let node = || self.get::<NodeId>("node");
        if KINDS.contains(&self.claim.kind) && self.value("until").is_some() && !self.ends_with_attempt() {
            return Some(false);
        }
        Some(match self.claim.kind {
            "links-cut" => self.nodes("nodes").iter().all(|other| is_cut(&self.view, node().into(), other.into())),
            "incoming-links-cut" => {
                self.nodes("nodes").iter().all(|other| is_cut(&self.view, other.into(), node().into()))
            }
            "last-elected" => {
                let mut events = self.history.events.iter().map(|(_, event)| event);
                let last = events.rfind(|event| event.line.event.landmark == Some(Landmark::Leader))?;
                last.line.who == Some(node().into())
            }
            "most-elections" => {
                let (own, others): (Vec<&Attempt>, _) = self.attempts_in_span().partition(|it| it.node == node());
                let other_starts = others.iter().filter(|attempt| !attempt.is_won).count();
                own.iter().all(|attempt| !attempt.is_won)
                    && own.len() == self.get::<usize>("count")
                    && own.len() + other_starts == self.get::<usize>("started")
            }
            "leaders-gone" => self.count_lost_leaders()? == self.get::<usize>("count"),
            "messages-lost" => {
                let is_loss = |event: &LoggedEvent| event.kind == "message-lost" && text_of(event, "why") == "random";
                let events = self.history.events.iter().filter(|(_, event)| self.is_in_span(event.line.at));
                events.filter(|(_, event)| is_loss(event)).count() == self.get::<usize>("count")
            }
            "challenges" => {
                let is_own = |start: &&Start| start.node == node() && start.view.now >= self.get("since");
                let own = self.history.starts.iter().filter(is_own);
                let matching = own.filter(|start| self.challenge_in(start) == Some(&self.text("why")));
                matching.count() == self.get::<usize>("count")
            }
            "timeout-sufficient" => {
                let timeout: Spread = self.get("timeout");
                let duration = self.other_claim(&["election-duration"])?;
                timeout.to_string() == self.option("election")
                    && duration.values.get("total") == self.value("total")
                    && self.get::<Spread>("total").max < timeout.min
            }
            _ => return None,
        })
    }

    /// Whether the claim is a rule that only programs get, and the run has met its situation. A displayed rule has to
    /// bear on the subject as well.
    pub(super) fn is_fitting_rule_for_programs(&self) -> bool {
        let for_programs = &self.answer.claims[self.answer.compat_from..];
        if !for_programs.iter().any(|claim| std::ptr::eq(claim, self.claim)) {
            return false;
        }
        let says = |kinds: &[&str]| self.other_claim(kinds).is_some();
        let has_start =
            |whys: &[Option<&str>]| self.history.starts.iter().any(|it| whys.contains(&self.challenge_in(it)));
        let has_missed_leader = || has_start(&[Some("cut-off"), Some("leader-paused"), Some("unheard")]);
        match &self.text("name")[..] {
            "timing" => says(&["timeout-too-short", "timeout-tight"]),
            "random-timeouts" => says(&["timeouts-too-similar"]),
            "requested-election" | "election" => has_start(&[Some("told")]),
            "removed-node" => has_start(&[Some("removed")]),
            "stale-heartbeats" => has_start(&[Some("refused")]),
            "later-epoch" => says(&["takeovers"]) && has_missed_leader(),
            "timeout" => has_missed_leader() || (says(&["takeovers"]) && has_start(&[None])),
            "snapshot" => says(&["snapshot-in-transit"]),
            _ => false,
        }
    }

    fn is_in_span(&self, at: Time) -> bool {
        (self.get("since")..=self.get("until")).contains(&at)
    }

    fn attempts_in_span(&self) -> impl Iterator<Item = &Attempt> {
        self.history.attempts.iter().filter(|attempt| self.is_in_span(attempt.at) && !attempt.is_imposed)
    }

    /// How many leaders were lost in the way that the claim says, before the last election began or ended.
    fn count_lost_leaders(&self) -> Option<usize> {
        let last_attempt = self.history.attempts.last()?.steps;
        let is_lost = |frame: &Frame, node: NodeId| {
            let is_up = frame.after(node).up;
            let has_resigned = frame.has("quorum-lost") || frame.has("ballot-abandoned");
            frame.before(node).leads && if self.get("crashed") { !is_up } else { has_resigned }
        };
        let frames = self.history.frames_where(|frame| self.is_in_span(frame.at) && frame.steps < last_attempt);
        Some(frames.iter().filter(|frame| self.view.nodes.iter().any(|card| is_lost(frame, card.id))).count())
    }

    /// The value `why` for the start of an election. `None` if the node merely had no leader.
    fn challenge_in(&self, Start { steps, node, view }: &Start) -> Option<&'static str> {
        let frame = self.history.last_frame(|frame| frame.steps == *steps)?;
        // The only voter of a cluster has won its election already.
        let leaders = view.nodes.iter().filter(|card| card.is_leader() && card.id != *node);
        let leader = leaders.max_by_key(|card| (term(card), card.id));
        if frame.has("timer-triggered") {
            let opens_script = self.history.attempts[0].steps == *steps && leader.is_none();
            return (!opens_script).then_some("told");
        }
        if frame.events.iter().any(|event| ["transfer", "operator"].contains(&&text_of(event, "why")[..])) {
            return Some("told");
        }

        let leader = leader?;
        let earlier = self.history.frames_between(0, *steps);
        let mut earlier_states = earlier.iter().flat_map(|frame| &frame.nodes_after);
        if earlier_states.any(|state| state.leads && state.epoch > term(leader)) {
            return None;
        }
        let mut since_last_start =
            earlier.iter().rev().take_while(|frame| frame.event(*node, "election-started").is_none());
        let refusal = since_last_start.find_map(|frame| frame.event(*node, "stale-append"));
        Some(if self.history.run.settings().protocol == "raft" && !voters(leader).contains(*node) {
            "removed"
        } else if is_cut(view, leader.id.into(), (*node).into()) {
            "cut-off"
        } else if leader.paused {
            "leader-paused"
        } else if refusal.is_some_and(|event| number_of(event, "term") == term(leader)) {
            "refused"
        } else {
            "unheard"
        })
    }
}
