//! Tells why terms had no winner, from the votes that were granted and refused in them.

use std::ops::Range;
use std::rc::Rc;

use super::Account;
use super::reach::Minority;
use crate::playground::view::DetailedView;
use crate::playground::why::answer::Explainer;
use crate::playground::why::claim::{Claim, rounded_time};
use crate::playground::why::elections::LOG_REFUSALS;
use crate::playground::why::record::Attempt;
use crate::protocol::view::{LeadAttempt, RoleMark};
use crate::protocol::{Listed, Mechanism, claim};
use crate::types::{NodeId, NodeSet};

/// One node's election, with the answers that it got.
struct Campaign {
    start: Attempt,
    /// The event in which the node started its next election, or else the last one that is examined.
    end: usize,
    /// Whether a voter refused it because it had voted for another node.
    has_rival: bool,
    /// The voters that refused it because of its log.
    newer_logs: NodeSet,
}

impl Campaign {
    /// Whether so many voters have refused it for its log that the others whom it reaches in this view are too few.
    fn is_turned_down(&self, view: &DetailedView) -> bool {
        let others = view.partners_of(self.start.node).minus(self.newer_logs);
        view.unmet_quorum(self.start.node, others).is_some() && !self.newer_logs.is_empty()
    }
}

/// Why a term had no winner.
#[derive(Clone, Copy, PartialEq)]
enum Failure {
    NoMajority,
    OldLog,
    Split,
    /// None of these, so requests or votes were lost or late.
    Unanswered,
}

/// Consecutive terms that failed in the same way.
struct LostTerms {
    first: u64,
    last: u64,
    failure: Failure,
    /// For [`Failure::OldLog`], only those that were refused.
    candidates: NodeSet,
    /// For [`Failure::OldLog`], the voters that refused each of the candidates in each of the terms.
    newer_logs: NodeSet,
    /// The start of the last election in them.
    event: usize,
}

impl LostTerms {
    /// Refusals and splits name who took part, so they form a series only with the same candidates.
    fn is_continued_by(&self, next: &LostTerms) -> bool {
        let names_parties = matches!(self.failure, Failure::OldLog | Failure::Split);
        let has_common_refuser = !self.newer_logs.and(next.newer_logs).is_empty();
        self.failure == next.failure
            && (self.failure != Failure::OldLog || has_common_refuser)
            && self.last + 1 == next.first
            && (!names_parties || self.candidates == next.candidates)
    }
}

impl Explainer<'_> {
    /// Tells of the terms that some nodes started in these events without a winner, before the one that was `won`.
    pub(super) fn tell_lost_terms(
        &self,
        account: &mut Account,
        nodes: NodeSet,
        during: Range<usize>,
        won: Option<&Attempt>,
    ) {
        if !self.has_votes() {
            return;
        }
        let campaigns = self.campaigns(nodes, during.clone());
        let series = match won {
            Some(won) => self.lost_terms(&campaigns, won.epoch),
            None => {
                // The latest election may only need more time, unless voters have turned its candidates down.
                let latest = campaigns.iter().map(|campaign| campaign.start.epoch).max().unwrap_or(0);
                let mut open = campaigns.iter().filter(|campaign| campaign.start.epoch == latest);
                let is_lost = open.all(|campaign| campaign.is_turned_down(self.view));
                self.lost_terms(&campaigns, if is_lost { latest + 1 } else { latest })
            }
        };

        if let Some(split) = series.iter().find(|terms| terms.failure == Failure::Split) {
            self.tell_last_line(account, "timers-aligned", during.start..split.event);
            let starts = self.starts(split.candidates, during.clone()).filter(|start| start.epoch == split.first);
            account.tell(starts.filter_map(|start| self.forced_timer_claim(start.event)));
        }

        // The first series shows how the trouble began, and the last one how it ended. One that was lost for an old log
        // shows who could not have won.
        let old_log = series.iter().rposition(|terms| terms.failure == Failure::OldLog);
        for (index, terms) in series.iter().enumerate() {
            if index == 0 || index + 1 == series.len() || Some(index) == old_log {
                self.tell_series(account, terms, won);
            }
        }
        let Some(last) = series.last().filter(|terms| terms.failure == Failure::Split && old_log.is_none()) else {
            return;
        };
        account.cite([last.event]);
        if let Some(timing) = self.timing_claim("timeouts-too-similar") {
            return account.tell([timing]);
        }
        match won.and_then(|won| self.tie_breaker(won, during)) {
            Some(start) => {
                account.tell([self.tie_broken_claim(start)]);
                account.cite([start.event]);
            }
            None => account.tell(self.rule_for(Mechanism::SplitVote)),
        }
    }

    fn tell_series(&self, account: &mut Account, terms: &LostTerms, won: Option<&Attempt>) {
        account.tell([self.lost_terms_claim(terms)]);
        match (terms.failure, terms.candidates.iter().next(), won) {
            (Failure::OldLog, Some(candidate), _) => {
                self.tell_first_gap(account, candidate, terms.event);
                if won.is_none() {
                    account.tell(self.awaited_timer_claim(terms.newer_logs));
                }
            }
            // If the old leader is still there, its deposal tells of the repair.
            (Failure::NoMajority, _, Some(won)) if !self.record.events[terms.event].has_leader => {
                self.tell_regained_majority(account, won.node, terms.event..won.event);
            }
            _ => {}
        }
    }

    /// Whether voters have made a node's latest election hopeless, by refusing it for its log.
    pub(super) fn is_turned_down(&self, node: NodeId) -> bool {
        let campaigns = self.campaigns(NodeSet::EMPTY.with(node), self.tenure(node, self.record.events.len()).events);
        campaigns.last().is_some_and(|campaign| campaign.is_turned_down(self.view))
    }

    /// Says when the first of these nodes times out, unless one of them is a candidate already.
    fn awaited_timer_claim(&self, nodes: NodeSet) -> Option<Claim> {
        let (due, node) = self.next_timeout(nodes)?;
        let has_candidate = nodes.iter().any(|id| self.view.nodes[id.index()].node.mark == RoleMark::Seeking);
        let sentence = claim!(
            "timer-running"(node, due),
            "{node}'s own election timer is still running, until {}.",
            rounded_time(due)
        );
        (!has_candidate).then(|| self.write("", &sentence))
    }

    /// Tells what besides chance chose the winner of a takeover: a forced timeout, or the old logs of its rivals.
    pub(super) fn tell_choice_of_winner(&self, account: &mut Account, won: &Attempt) -> Option<()> {
        account.tell(self.forced_timer_claim(self.first_trigger(won)?.1));
        let campaigns = self.campaigns(self.parties_to(won), self.tenure_before(won)?.events);
        let series = self.lost_terms(&campaigns, won.epoch);
        self.tell_series(account, series.iter().rfind(|terms| terms.failure == Failure::OldLog)?, Some(won));
        Some(())
    }

    fn campaigns(&self, nodes: NodeSet, during: Range<usize>) -> Vec<Campaign> {
        let new = |start: &Attempt| {
            let next = self.starts(NodeSet::EMPTY.with(start.node), start.event + 1..during.end).next();
            let end = next.map_or(during.end - 1, |next| next.event);
            Campaign { start: *start, end, has_rival: false, newer_logs: NodeSet::EMPTY }
        };
        let mut campaigns: Vec<Campaign> = self.starts(nodes, during.clone()).map(new).collect();
        for index in during {
            let event = &self.record.events[index];
            let Some(refusal) = event.lines.iter().find(|line| line.kind == "vote-refused" && !line.flag("pre")) else {
                continue;
            };
            // A refusal does not name its term, but the request was sent in the candidate's latest election.
            let sent = event.arrived.first().and_then(|id| self.record.sent_in(*id, index)).unwrap_or(index);
            let candidate = refusal.node_named("candidate");
            let is_refused = |it: &&mut Campaign| Some(it.start.node) == candidate && it.start.event <= sent;
            let Some(campaign) = campaigns.iter_mut().rfind(is_refused) else { continue };
            campaign.has_rival |= refusal.word("why") == "already-voted";
            if LOG_REFUSALS.contains(&refusal.word("why")) {
                campaign.newer_logs = campaign.newer_logs.or(refusal.node().into_iter().collect());
            }
        }
        campaigns
    }

    /// The terms of these campaigns that are lower than `end` and had no winner.
    fn lost_terms(&self, campaigns: &[Campaign], end: u64) -> Vec<LostTerms> {
        let has_winner = |term| self.record.attempts.iter().any(|it| it.step == LeadAttempt::Won && it.epoch == term);
        let mut terms: Vec<u64> = campaigns.iter().map(|campaign| campaign.start.epoch).collect();
        terms.sort_unstable();
        terms.dedup();

        let mut series: Vec<LostTerms> = Vec::new();
        for term in terms.into_iter().filter(|term| *term < end && !has_winner(*term)) {
            let lost = self.lost_term(term, campaigns.iter().filter(|campaign| campaign.start.epoch == term).collect());
            match series.last_mut() {
                Some(earlier) if earlier.is_continued_by(&lost) => {
                    earlier.last = term;
                    earlier.candidates = earlier.candidates.or(lost.candidates);
                    earlier.newer_logs = earlier.newer_logs.and(lost.newer_logs);
                    earlier.event = lost.event;
                }
                _ => series.push(lost),
            }
        }
        series
    }

    fn lost_term(&self, term: u64, mut campaigns: Vec<&Campaign>) -> LostTerms {
        let event = campaigns.iter().map(|campaign| campaign.start.event).max().unwrap_or(0);
        // A repair can come in the middle of an election.
        let is_hopeless = |Campaign { start, end, .. }: &&Campaign| {
            self.lacked_majority(start.node, start.event) && self.lacked_majority(start.node, *end)
        };
        let is_refused = |campaign: &&Campaign| !campaign.newer_logs.is_empty();
        let is_split = campaigns.len() > 1
            && campaigns.iter().any(|campaign| campaign.has_rival)
            && !campaigns.iter().any(|campaign| self.had_enough_votes(campaign));
        // With rivals, refusals are to blame only if a candidate would have lost even without those rivals.
        let has_lost_for_log = |campaign: &&Campaign| match is_split {
            true => self.conditions_at(campaign.start.event).is_some_and(|view| campaign.is_turned_down(&view)),
            false => is_refused(campaign),
        };

        let mut newer_logs = NodeSet::EMPTY;
        let failure = if campaigns.iter().all(is_hopeless) {
            Failure::NoMajority
        } else if campaigns.iter().all(|campaign| has_lost_for_log(campaign) || is_hopeless(campaign)) {
            // The sentence must hold for each of its voters and each of its candidates.
            campaigns.retain(is_refused);
            newer_logs = campaigns.iter().fold(campaigns[0].newer_logs, |common, it| common.and(it.newer_logs));
            if newer_logs.is_empty() {
                campaigns.truncate(1);
                newer_logs = campaigns[0].newer_logs;
            }
            Failure::OldLog
        } else if is_split {
            Failure::Split
        } else {
            Failure::Unanswered
        };
        let candidates = campaigns.iter().map(|campaign| campaign.start.node).collect();
        LostTerms { first: term, last: term, failure, candidates, newer_logs, event }
    }

    /// Whether enough voters voted for a candidate in time, although their replies may not have reached it.
    fn had_enough_votes(&self, Campaign { start, end, .. }: &Campaign) -> bool {
        let has_voted = |voter: &NodeId| self.votes_for(start, NodeSet::EMPTY.with(*voter)).iter().any(|it| it <= end);
        let voters: NodeSet = self.view.nodes.iter().map(|card| card.id).filter(has_voted).collect();
        let is_quorum = |view: Rc<DetailedView>| view.unmet_quorum(start.node, voters.with(start.node)).is_none();
        !voters.is_empty() && self.conditions_at(start.event).is_some_and(is_quorum)
    }

    fn lacked_majority(&self, node: NodeId, event: usize) -> bool {
        self.conditions_at(event).is_some_and(|view| Minority::of(&view, node).is_some())
    }

    /// A view with the links and machines as they were in an event. They change only by interventions, so many elections
    /// can share one look at the past.
    fn conditions_at(&self, event: usize) -> Option<Rc<DetailedView>> {
        let moment = self.record.events[..=event].iter().rposition(|it| it.is_intervention && !it.is_forced);
        self.view_after(moment.unwrap_or(event), None)
    }

    fn lost_terms_claim(&self, terms: &LostTerms) -> Claim {
        let LostTerms { first, last, failure, candidates, newer_logs, .. } = *terms;
        let nodes = Listed(candidates);
        let names = self.names(candidates);
        let (how, section, reason) = match failure {
            Failure::NoMajority => ("no-majority", "Raft §5.2", format!("{names} heard from no majority")),
            Failure::Split => ("split", "Raft §5.2", format!("{names} split the votes, so nobody had a majority")),
            Failure::Unanswered => ("unanswered", "Raft §5.2", format!("{names} got too few votes in time")),
            Failure::OldLog => {
                let logs = nodes.verb("log was", "logs were");
                let voters = self.names(newer_logs);
                ("old-log", "Raft §5.4.1", format!("{voters} refused to vote for {names}, whose {logs} behind"))
            }
        };
        let which = match last - first {
            0 => format!("Term {first}"),
            1 => format!("Terms {first} and {last}"),
            _ => format!("Terms {first} to {last}"),
        };
        let refusers = Listed(newer_logs);
        let open = self.view.nodes.iter().all(|card| card.epoch_number() <= last);
        let verb = match (open, first == last) {
            (true, true) => "has",
            (true, false) => "have",
            (false, _) => "had",
        };
        let sentence =
            claim!("terms-lost"(first, last, how, nodes, refusers, open), "{} {} no winner: {}.", which, verb, reason);
        self.write(section, &sentence)
    }

    /// The start of the election that was won, if the winner's timer ran out by itself and before any rival's.
    fn tie_breaker(&self, won: &Attempt, during: Range<usize>) -> Option<&Attempt> {
        let all = self.view.nodes.iter().map(|card| card.id).collect();
        let first = self.starts(all, during).find(|start| start.epoch == won.epoch)?;
        let event = &self.record.events[first.event];
        let has_timed_out = event.timer_fired == Some(won.node) && !event.is_forced;
        has_timed_out.then_some(first)
    }

    fn tie_broken_claim(&self, start: &Attempt) -> Claim {
        let sentence = claim!(
            "tie-broken"(node = start.node, term = start.epoch, at = start.at),
            "Random timeouts broke the tie: {node}'s timer was the first to run out again, at {}.",
            rounded_time(start.at)
        );
        self.write("Raft §5.2", &sentence)
    }
}
