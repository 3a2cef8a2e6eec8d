//! Explains why Raft terms had no winner, from the votes that were granted and refused in them.
//!
//! A campaign is one node's election in one term. Consecutive terms that were lost for the same reason form a series,
//! which gets one sentence.

use std::ops::Range;
use std::rc::Rc;

use super::{cite, missed_entries, progress, reach, timeouts, timing};
use crate::playground::explain::finding::{LostTerms, TermFailure};
use crate::playground::explain::{Account, ElectionEvent, Finding, MAX_REPLAYS, Run, StepIndex, kind};
use crate::playground::timeline::RefusalReason;
use crate::playground::view::DetailedView;
use crate::protocol::{Mechanism, Point};
use crate::types::{NodeId, NodeSet};

/// With more series than this, an answer leaves out those in the middle.
const MAX_LISTED_SERIES: usize = 6;

/// One node's election, with the answers that it got.
struct Campaign {
    start: ElectionEvent,
    /// The step in which the node started its next election, or else the last one that is examined.
    end: StepIndex,
    /// Whether a voter refused it because it had voted for another node.
    has_rival: bool,
    /// The voters that refused it because of its log.
    newer_logs: NodeSet,
}

impl Campaign {
    /// Whether any voter has refused it because of its log.
    fn has_log_refusal(&self) -> bool {
        !self.newer_logs.is_empty()
    }

    /// Whether all the voters that the candidate reached from its start to its end were no majority. It can hear from
    /// a majority without reaching one at any single moment.
    fn lacked_majority(&self, run: &Run<'_>) -> bool {
        let repairs = (self.start.step..self.end).filter(|index| run.step(*index).may_reconnect_nodes());
        let moments = [self.start.step, self.end].into_iter().chain(repairs.take(MAX_REPLAYS));
        let mut reached = NodeSet::EMPTY;
        for step in moments {
            let Some(view) = faults_view_at(run, step) else { return false };
            reached = reached.or(view.reachable_from(self.start.node));
            if !self.lacked_majority_at(run, step) || view.unmet_quorum(self.start.node, reached).is_none() {
                return false;
            }
        }
        true
    }

    fn lacked_majority_at(&self, run: &Run<'_>, step: StepIndex) -> bool {
        faults_view_at(run, step).is_some_and(|view| reach::find_minority(&view, self.start.node).is_some())
    }

    /// Whether so many voters have refused it for its log that it would have lost even with all other votes.
    fn is_outvoted(&self, run: &Run<'_>) -> bool {
        let others = run.all_nodes().minus(self.newer_logs);
        let are_too_few = |view: Rc<DetailedView>| view.unmet_quorum(self.start.node, others).is_some();
        self.has_log_refusal() && faults_view_at(run, self.start.step).is_some_and(are_too_few)
    }

    /// Whether so many voters have refused it for its log that the others whom it reaches in this view are too few.
    fn is_rejected_for_log(&self, view: &DetailedView) -> bool {
        let others = view.reachable_from(self.start.node).minus(self.newer_logs);
        view.unmet_quorum(self.start.node, others).is_some() && self.has_log_refusal()
    }
}

/// Explains the terms without a winner that these nodes started in these steps, before the `win` if there is one. If
/// they ended with a split vote, it also explains what has broken the tie, or can break it.
pub(crate) fn explain_lost_terms(
    run: &Run<'_>,
    account: &mut Account,
    nodes: NodeSet,
    during: Range<StepIndex>,
    win: Option<&ElectionEvent>,
) {
    if !run.elects_by_votes() {
        return;
    }
    let campaigns = collect_campaigns(run, nodes, during.clone());
    let end_term = win.map_or_else(|| first_open_term(run, &campaigns), |win| win.epoch);
    let series = group_lost_terms(run, &campaigns, end_term);

    // The user may have provoked the first split vote, by aligning timers or forcing timeouts.
    if let Some(split) = series.iter().find(|terms| terms.failure == TermFailure::Split) {
        cite::quote_last_event(run, account, kind!(TimersAligned), during.start..split.step);
        let starts = run.record.election_starts(split.candidates, during.clone());
        for start in starts.filter(|start| start.epoch == split.first) {
            account.add(timeouts::find_forced_timeout(run, start.step));
        }
    }

    // The first series shows how the trouble began, and the last one how it ended. One that was lost for an old log
    // shows who could not have won. The details fill in the terms between them.
    let old_log = series.iter().rposition(|terms| terms.failure == TermFailure::OldLog);
    for (index, terms) in series.iter().enumerate() {
        if index == 0 || index + 1 == series.len() || Some(index) == old_log {
            explain_term_series(run, account, *terms, win);
        } else if series.len() <= MAX_LISTED_SERIES {
            account.details.push(Finding::TermsLost(*terms));
        }
    }

    // If some candidates' logs were too old, it was not chance that decided.
    let Some(last) = series.last() else { return };
    if last.failure != TermFailure::Split || old_log.is_some() {
        return;
    }
    account.cite([last.step]);
    // If other nodes have used up terms in between, this election did not follow from the tie.
    let next_win = win.filter(|win| win.epoch == last.last + 1);
    if let Some(timing) = timing::find_timing_problems(run).statement(Point::TimeoutsTooSimilar) {
        account.add(timing);
    } else if let Some(start) = next_win.and_then(|win| find_tie_breaker(run, win, during)) {
        account.add_and_cite(start.step, Finding::TieBroken { node: start.node, term: start.epoch, at: start.at });
    } else {
        cite::add_rule(run, account, Mechanism::SplitVote);
    }
}

/// The first term that can still get a winner. The latest election may only need more time, unless voters have rejected
/// all its candidates for their logs.
fn first_open_term(run: &Run<'_>, campaigns: &[Campaign]) -> u64 {
    let latest = campaigns.iter().map(|campaign| campaign.start.epoch).max().unwrap_or(0);
    let mut open = campaigns.iter().filter(|campaign| campaign.start.epoch == latest);
    if open.all(|campaign| campaign.is_rejected_for_log(run.view)) { latest + 1 } else { latest }
}

/// Adds a series of lost terms to an account, and its background: why a candidate's log was behind, or which repair
/// gave the later winner a majority.
fn explain_term_series(run: &Run<'_>, account: &mut Account, terms: LostTerms, win: Option<&ElectionEvent>) {
    account.add(Finding::TermsLost(terms));
    match (terms.failure, terms.candidates.iter().next(), win) {
        (TermFailure::OldLog, Some(candidate), _) => {
            // If a candidate is out of touch anyway, it is plain why its log is behind.
            if !terms.lacked_majority_throughout {
                missed_entries::explain_first_missed_commit(run, account, candidate, terms.step);
            }
            let has_better_candidate = terms.newer_logs.iter().any(|id| run.node(id).is_candidate());
            if win.is_none() && !has_better_candidate {
                let timeout = progress::next_timeout(run, terms.newer_logs);
                account.add(timeout.map(|(due, node)| Finding::TimerRunning { node, due }));
            }
        }
        // If the old leader is still there, the sentence in which it steps down mentions the repair.
        (TermFailure::NoMajority, _, Some(win)) if !run.step(terms.step).has_leader => {
            reach::explain_regained_majority(run, account, win.node, terms.step..win.step);
        }
        _ => {}
    }
}

/// Whether voters have made a node's latest election hopeless, by refusing it for its log.
pub(crate) fn is_rejected_for_log(run: &Run<'_>, node: NodeId) -> bool {
    let campaigns = collect_campaigns(run, NodeSet::only(node), run.record.tenure_of(node, run.end()).steps);
    campaigns.last().is_some_and(|campaign| campaign.is_rejected_for_log(run.view))
}

/// Explains what besides chance chose the winner of a takeover: a forced timeout, or the old logs of its rivals.
pub(crate) fn explain_choice_of_winner(run: &Run<'_>, account: &mut Account, win: &ElectionEvent) -> Option<()> {
    account.add(timeouts::find_forced_timeout(run, timeouts::first_trigger(run, win)?.step));
    let campaigns = collect_campaigns(run, timeouts::possible_rivals(run, win), run.record.tenure_before(win)?.steps);
    let series = group_lost_terms(run, &campaigns, win.epoch);
    let lost_for_log = series.iter().rfind(|terms| terms.failure == TermFailure::OldLog)?;
    explain_term_series(run, account, *lost_for_log, Some(win));
    Some(())
}

/// The elections that these nodes started in these steps, each with the reasons for which voters refused it.
fn collect_campaigns(run: &Run<'_>, nodes: NodeSet, during: Range<StepIndex>) -> Vec<Campaign> {
    let record = run.record;
    let new_campaign = |start: &ElectionEvent| {
        let next = record.first_election_start(start.node, start.step + 1..during.end);
        let end = next.map_or(during.end - 1, |next| next.step);
        Campaign { start: *start, end, has_rival: false, newer_logs: NodeSet::EMPTY }
    };
    let mut campaigns: Vec<Campaign> = record.election_starts(nodes, during.clone()).map(new_campaign).collect();
    for index in during {
        let Some(refusal) = run.step(index).vote_refusals().find(|refusal| !refusal.is_pre_vote) else { continue };
        // A refusal does not name its term, but the request was sent in the candidate's latest election.
        let sent = record.sending_step(index).unwrap_or(index);
        let is_refused =
            |campaign: &&mut Campaign| campaign.start.node == refusal.candidate && campaign.start.step <= sent;
        let Some(campaign) = campaigns.iter_mut().rfind(is_refused) else { continue };
        campaign.has_rival |= matches!(refusal.reason, RefusalReason::AlreadyVoted { .. });
        if refusal.reason.is_about_log() {
            campaign.newer_logs.insert(refusal.voter);
        }
    }
    campaigns
}

/// The terms of these campaigns that are lower than `end` and had no winner, merged into series.
fn group_lost_terms(run: &Run<'_>, campaigns: &[Campaign], end: u64) -> Vec<LostTerms> {
    let has_winner = |term| run.record.wins().any(|win| win.epoch == term);
    let mut terms: Vec<u64> = campaigns.iter().map(|campaign| campaign.start.epoch).collect();
    terms.sort_unstable();
    terms.dedup();

    let mut series: Vec<LostTerms> = Vec::new();
    for term in terms.into_iter().filter(|term| *term < end && !has_winner(*term)) {
        let lost =
            classify_lost_term(run, term, campaigns.iter().filter(|campaign| campaign.start.epoch == term).collect());
        match series.last_mut() {
            Some(earlier) if continues_series(earlier, &lost) => {
                earlier.last = term;
                earlier.candidates = earlier.candidates.or(lost.candidates);
                earlier.newer_logs = earlier.newer_logs.and(lost.newer_logs);
                earlier.lacked_majority_throughout &= lost.lacked_majority_throughout;
                earlier.step = lost.step;
            }
            _ => series.push(lost),
        }
    }
    series
}

/// Whether the lost term `next` can share a sentence with the series before it.
fn continues_series(earlier: &LostTerms, next: &LostTerms) -> bool {
    if earlier.failure != next.failure || earlier.last + 1 != next.first {
        return false;
    }
    // The sentences about refusals and splits must hold for each node that they name.
    let has_same_candidates = earlier.candidates == next.candidates;
    let has_common_refuser = !earlier.newer_logs.and(next.newer_logs).is_empty();
    match earlier.failure {
        TermFailure::OldLog => has_same_candidates && has_common_refuser,
        TermFailure::Split => has_same_candidates,
        TermFailure::NoMajority | TermFailure::Unanswered => true,
    }
}

/// Decides why none of the campaigns of a term has won it. The result is a series of this one term.
fn classify_lost_term(run: &Run<'_>, term: u64, mut campaigns: Vec<&Campaign>) -> LostTerms {
    let step = campaigns.iter().map(|campaign| campaign.start.step).max().unwrap_or(0);
    // Candidates that could not have won alone are not each other's obstacle.
    let is_split = campaigns.len() > 1
        && campaigns.iter().any(|campaign| !campaign.lacked_majority_at(run, campaign.start.step))
        && campaigns.iter().any(|campaign| campaign.has_rival)
        && !campaigns.iter().any(|campaign| had_enough_votes(run, campaign));
    // With rivals, refusals are to blame only if a candidate would have lost even without those rivals.
    let has_lost_for_log = |campaign: &Campaign| {
        if is_split {
            faults_view_at(run, campaign.start.step).is_some_and(|view| campaign.is_rejected_for_log(&view))
        } else {
            campaign.has_log_refusal()
        }
    };

    let lacked_majority_throughout = campaigns.iter().all(|campaign| campaign.lacked_majority(run));
    // Links are not to blame if every candidate would have lost even with the answers of all voters.
    let are_links_to_blame = lacked_majority_throughout && !campaigns.iter().all(|campaign| campaign.is_outvoted(run));
    let mut newer_logs = NodeSet::EMPTY;
    let failure = if are_links_to_blame {
        TermFailure::NoMajority
    } else if campaigns.iter().all(|campaign| has_lost_for_log(campaign) || campaign.lacked_majority(run)) {
        // The sentence names voters that have refused each of its candidates. If there are none, it names one
        // candidate.
        campaigns.retain(|campaign| campaign.has_log_refusal());
        newer_logs = campaigns.iter().fold(campaigns[0].newer_logs, |common, campaign| common.and(campaign.newer_logs));
        if newer_logs.is_empty() {
            campaigns.truncate(1);
            newer_logs = campaigns[0].newer_logs;
        }
        TermFailure::OldLog
    } else if is_split {
        TermFailure::Split
    } else {
        TermFailure::Unanswered
    };
    let candidates = campaigns.iter().map(|campaign| campaign.start.node).collect();
    LostTerms { first: term, last: term, failure, candidates, newer_logs, lacked_majority_throughout, step }
}

/// Whether enough voters voted for a candidate in time, although their replies may not have reached it.
fn had_enough_votes(run: &Run<'_>, Campaign { start, end, .. }: &Campaign) -> bool {
    let voters = run.nodes_where(&|card| run.record.vote_of(card.id, start).is_some_and(|vote| vote <= *end));
    let is_quorum = |view: Rc<DetailedView>| view.unmet_quorum(start.node, voters.with(start.node)).is_none();
    !voters.is_empty() && faults_view_at(run, start.step).is_some_and(is_quorum)
}

/// A view with the links and machines as they were in a step. They change only by interventions, so many elections
/// can share one replay.
fn faults_view_at(run: &Run<'_>, step: StepIndex) -> Option<Rc<DetailedView>> {
    let moment = run.record.steps[..=step].iter().rposition(|step| step.is_intervention && !step.is_timer_forced);
    run.view_after(moment.unwrap_or(step))
}

/// The start of the election that was won, if the winner's timer ran out by itself and before any rival's.
fn find_tie_breaker<'a>(run: &Run<'a>, win: &ElectionEvent, during: Range<StepIndex>) -> Option<&'a ElectionEvent> {
    let first = run.record.election_starts(run.all_nodes(), during).find(|start| start.epoch == win.epoch)?;
    let step = run.step(first.step);
    (step.timer_fired == Some(win.node) && !step.is_timer_forced).then_some(first)
}
