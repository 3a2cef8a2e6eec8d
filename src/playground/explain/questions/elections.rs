//! `elections`: who can become leader, and would each node win an election now?
//!
//! The protocol answers the first from the logs. Many rules decide the second: who is reachable, whose log is newer,
//! who has voted already, pre-vote, priorities. So nothing is computed here. In a copy of the cluster the election
//! timer of the node fires, and all messages arrive.

use crate::playground::explain::finding::{LaterReason, TriedRefusal};
use crate::playground::explain::mechanisms::{faults, missed_entries, progress, timing};
use crate::playground::explain::schedule::Schedule;
use crate::playground::explain::source::{RefusedSupport, TriedElection};
use crate::playground::explain::subjects::no_leader;
use crate::playground::explain::used_terms::UsedTerms;
use crate::playground::explain::{Account, Diagnosis, Facts, Finding, Run, Situation};
use crate::playground::timeline::{EventData, RefusalReason};
use crate::playground::view::NodeCard;
use crate::protocol::{Claims, Point, Statement, Topic};
use crate::types::{NodeId, NodeSet};

/// How many terms that have had a leader a candidate skips at most.
const MAX_SKIPPED_TERMS: u32 = 20;

/// How an election would end for a node that started one now.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Prospect {
    LeadsAlready,
    /// With the support of these other nodes, if the protocol has elections.
    Wins(NodeSet),
    /// Also if the node cannot start an election.
    Loses,
}

/// Tries an election of each node, and notes its verdict with the reasons. If the protocol can tell from the logs who
/// is electable, the answer begins with that.
pub(super) fn diagnose(run: &Run<'_>) -> Diagnosis {
    let mut facts = timing::find_timing_problems(run);
    faults::note_all_lossy_links(run, &mut facts);
    // The copy delivers entries in one order, and a request for votes can overtake them in another.
    let mut in_flight = run.view.messages.iter().filter(|message| message.lost.is_none());
    if run.words.has_elections() && in_flight.any(|message| message.is_about_entries() && !message.reply) {
        facts.add(Finding::EntriesUnderWay);
    }

    let lossy = faults::has_lossy_link(run);
    let slow = facts.has_statement(Point::TimeoutTooShort);
    let has_caveats = !facts.list.is_empty();
    let mut has_winner = false;
    let mut losers = NodeSet::EMPTY;
    let mut too_slow = Vec::new();
    for card in candidates(run).iter().map(|id| run.node(id)) {
        let (prospect, reasons) = try_candidacy(run, card);
        match prospect {
            Prospect::LeadsAlready => {}
            Prospect::Loses => {
                facts.add(Finding::WouldLose(card.id));
                losers.insert(card.id);
            }
            Prospect::Wins(supporters) => {
                facts.add(Finding::WouldWin { node: card.id, lossy, slow });
                has_winner = true;
                // Even the fastest node is too slow, and so is each one that needs the vote of another.
                if slow && !supporters.is_empty() {
                    too_slow.push(Finding::VotesTooLate(card.id));
                }
            }
        }
        // Programs assign a reason to the election result before it, so each node keeps its own, even if another has
        // the same.
        facts.list.extend(reasons.list);
        facts.cite(reasons.steps);
    }

    let is_stuck = is_stuck(run, &facts, has_winner);
    let mut account =
        if is_stuck { no_leader::account_for_no_leader(run, &facts) } else { account_for_prospects(run, &facts) };
    if let Some(by_logs) = electable_by_logs(run) {
        let is_decided_by_logs = !has_caveats && by_logs.electable.and(losers).is_empty();
        let mut electability = Facts::from(by_logs).list;
        let headline = electability.remove(0);
        if is_stuck {
            account.opening.insert(0, headline);
            facts.add_all(electability);
        } else {
            open_with_electability(run, &mut account, headline, electability, is_decided_by_logs);
        }
    }
    // Each node's election result needs its reason, even if that is a cause too.
    account.repeats_causes = true;
    facts.add_all(too_slow);
    Diagnosis { facts, account }
}

/// Which nodes can become leader, if the protocol tells that from the logs. An injected bug may have changed its rules.
fn electable_by_logs(run: &Run<'_>) -> Option<Claims> {
    if run.broken_assumptions?.iter().any(Finding::is_injected_bug) {
        return None;
    }
    Some(run.source.claims(Topic::Electable)).filter(|claims| !claims.list.is_empty())
}

/// The nodes that can win an election now, and whether it took trying that, because the logs alone do not tell.
pub(super) fn possible_winners(run: &Run<'_>) -> (NodeSet, bool) {
    match electable_by_logs(run) {
        Some(by_logs) => (by_logs.electable, false),
        None => (run.nodes_where(&|card| try_candidacy(run, card).0 != Prospect::Loses), true),
    }
}

/// Rearranges an account that says for each node whether it would win an election. It then opens with `headline`, which
/// says who is electable by the logs, and whose reasons are in `electability`.
///
/// If the logs alone decide the elections, these reasons become the main part, and the election results only details.
/// Otherwise it is the other way around.
fn open_with_electability(
    run: &Run<'_>,
    account: &mut Account,
    headline: Finding,
    electability: Vec<Finding>,
    is_decided_by_logs: bool,
) {
    let mut election_results = std::mem::replace(&mut account.opening, vec![headline]);
    election_results.append(&mut account.mechanism);
    if !is_decided_by_logs {
        account.mechanism = election_results;
        account.details = electability;
        return;
    }

    // The main part first says which nodes are down or paused.
    let mut stopped = Facts::default();
    faults::note_stopped(run, &mut stopped, run.all_nodes());
    account.add_all(stopped.list);
    account.add_all(electability);
    account.details = election_results;
}

/// The nodes that ever try to lead.
fn candidates(run: &Run<'_>) -> NodeSet {
    run.source.claims(Topic::Candidates).electable.nonempty().unwrap_or(run.all_nodes())
}

/// Whether the answer should be about the lack of a leader instead of each node's prospects, because no election can
/// succeed or one is long overdue.
fn is_stuck(run: &Run<'_>, facts: &Facts, has_winner: bool) -> bool {
    // In Raft, a node that would lose this term can win the next.
    let may_get_winner = has_winner || run.elects_by_votes();
    let is_hopeless = !no_leader::election_obstacles(run, facts).is_empty() || !may_get_winner;
    let without_leader = run.view.now.since(run.record.stamp(run.record.last_loss_of_leader()).at);
    let is_overdue = without_leader.0 > 2 * run.longest_timeout().0;
    run.lacks_leader() && (is_hopeless || is_overdue)
}

/// An account of all verdicts with their reasons. After each refused vote, it explains how the candidate's log fell
/// behind.
fn account_for_prospects(run: &Run<'_>, facts: &Facts) -> Account {
    let began = run.record.stamp(facts.steps.iter().copied().max());
    let mut account = Account::new(Situation::Ordinary("state"), began, facts.list[0].clone());
    for fact in &facts.list[1..] {
        account.mechanism.push(fact.clone());
        if let Finding::WouldRefuse(refusal) = fact
            && run.elects_by_votes()
        {
            let loser = run.node(refusal.candidate);
            let first_missing = missed_entries::last_stored_commit(run, loser) + 1;
            missed_entries::explain_missed_commit(run, &mut account, loser.id, first_missing);
        }
    }
    account.cite(facts.steps.iter().copied());
    account
}

/// Tries an election of this node in a copy of the cluster. Returns the result, and the reasons for it.
pub(crate) fn try_candidacy(run: &Run<'_>, card: &NodeCard) -> (Prospect, Facts) {
    let node = card.id;
    let mut reasons = Facts::default();
    let is_latest_leader = run.latest_leader().is_some_and(|leader| leader.id == node);
    // Where leaders have the same timer as all others, a stale one would seem to win just because it still leads.
    let would_seem_to_win = card.is_leader() && !run.words.has_elections();

    if !card.is_running() {
        faults::note_stopped(run, &mut reasons, NodeSet::only(node));
        return (Prospect::Loses, reasons);
    }
    if is_latest_leader || would_seem_to_win {
        reasons.add(Finding::Leads(node));
        return (Prospect::LeadsAlready, reasons);
    }
    match run.source.try_election(node) {
        Some(election) if election.wins => {
            let later = win_unused_term(run, node, election.epoch);
            let votes = later.as_ref().unwrap_or(&election).supporters.without(node);
            if run.words.has_elections() {
                reasons.add(Finding::WouldSupport { node, votes });
            }
            reasons.add(later.map(|later| Finding::TermSkipped { node, used: election.epoch, term: later.epoch }));
            return (Prospect::Wins(votes), reasons);
        }
        Some(election) => note_defeat(run, &mut reasons, card, &election),
        None => reasons.add(Finding::StartsNoElection(node)),
    }
    (Prospect::Loses, reasons)
}

/// If the logs show that the term which a node has `won` in a copy has had a leader before, the election that it wins
/// in a later term instead.
fn win_unused_term(run: &Run<'_>, node: NodeId, won: u64) -> Option<TriedElection> {
    let used_terms = UsedTerms::of(run.source);
    if !used_terms.contains(won) {
        return None;
    }
    let mut schedule = Schedule::new(run.source, node, &used_terms)?;
    for _ in 0..=MAX_SKIPPED_TERMS {
        schedule.campaign(&schedule.view(1))?;
        schedule.settle(&|_| true);
        if schedule.has_rightful_leader() {
            return schedule.into_election();
        }
    }
    None
}

/// Notes why a node would lose: another one wins first, or voters refuse or cannot answer.
fn note_defeat(run: &Run<'_>, facts: &mut Facts, card: &NodeCard, election: &TriedElection) {
    let node = card.id;
    facts.add(progress::find_non_member(run, node));
    for refused in &election.refusals {
        let refusal = describe_tried_refusal(run, card, refused);
        let is_for_log = matches!(&refusal.data, EventData::VoteRefused { why, .. } if why.is_about_log());
        let is_for_present_log = is_for_log && refusal.later.is_none();
        // The other candidates face the same rival, so a refusal for its log is what sets this one apart.
        if election.rival.is_none() || is_for_present_log {
            facts.add(Finding::WouldRefuse(Box::new(refusal)));
        }
    }
    match election.rival {
        Some(rival) => facts.add(Finding::WouldBeBeaten { node, rival }),
        None if run.words.has_elections() => faults::note_unreachable(run, facts, node, election.silent),
        // Without a tally, it is unknown which nodes it waits for.
        None => faults::note_own_faults(run, facts, node),
    }
}

/// A voter's refusal in a copy of the cluster, as the data of a finding.
fn describe_tried_refusal(run: &Run<'_>, candidate: &NodeCard, refused: &RefusedSupport) -> TriedRefusal {
    let RefusedSupport { node: voter, description, data, .. } = refused;
    TriedRefusal {
        candidate: candidate.id,
        voter: *voter,
        refusal: Statement { section: description.section, sentence: description.sentence.clone() },
        data: data.clone(),
        later: find_later_reason(run, candidate, refused),
    }
}

/// The reason for which a Raft node refused its vote in the copy, if that reason arose only there. Messages that are
/// in flight now can change the voter before the request for its vote arrives.
fn find_later_reason(run: &Run<'_>, candidate: &NodeCard, refused: &RefusedSupport) -> Option<LaterReason> {
    let EventData::VoteRefused { why, .. } = &refused.data else { return None };
    let voter = run.node(refused.node);
    let now = &voter.node;
    let in_copy = &refused.state;
    match why {
        RefusalReason::AlreadyVoted { .. } if now.vote != in_copy.vote || now.epoch != in_copy.epoch => {
            in_copy.vote.map(LaterReason::VotedFor)
        }
        RefusalReason::OldTerm { term } if *term != candidate.epoch_number() => Some(LaterReason::LaterTerm),
        RefusalReason::LeaderHeard if now.leader != in_copy.leader => Some(LaterReason::HeardLeader),
        RefusalReason::IsLeader if !voter.is_leader() => Some(LaterReason::BecameLeader),
        _ if why.is_about_log() && now.last_slot != in_copy.last_slot => Some(LaterReason::NewerLog),
        _ => None,
    }
}
