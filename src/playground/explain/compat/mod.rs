//! The claims that earlier releases gave programs, and that today's answer does not need.
//!
//! Programs match on kinds, so an answer must keep a claim even after another sentence has made it redundant. These
//! claims come last, from [`Explained::compat_from`](super::Explained::compat_from) on. We never display them, so they
//! have no translation.

mod election_series;
mod given_terms;
mod persists;

use std::mem::discriminant;

use super::experiments::Results;
use super::finding::{Wait, WaitedFor};
use super::mechanisms::{cite, faults, missed_entries, progress, reach};
use super::subjects::{lag, leader};
use super::{
    Account, Asked, Claim, Diagnosis, Facts, Finding, Question, Run, Situation, first_fact, questions, wording,
};
use crate::playground::explain::kind;
use crate::playground::view::NodeCard;
use crate::protocol::view::Landmark;
use crate::protocol::{Mechanism, Point, Sentence, Statement, Topic, claim};
use crate::types::NodeSet;

/// The claims to append to an answer: all that earlier releases gave for this question, except for those that the
/// `shown` findings make already.
pub(super) fn claims(
    run: &Run<'_>,
    asked: Asked,
    diagnosis: &Diagnosis,
    results: &Results,
    shown: &[Finding],
) -> Vec<Claim> {
    let mut facts = Facts { list: diagnosis.facts.list.clone(), steps: Vec::new() };
    match asked {
        Asked::Changes => {
            election_series::note_changes(run, &mut facts);
            note_leadership(run, &mut facts);
        }
        Asked::About(Question::Leader) => {
            election_series::note_if_unstable(run, &mut facts);
            note_leadership(run, &mut facts);
            note_links_of_leaders(run, &mut facts);
        }
        Asked::About(Question::Node(id)) => {
            let card = run.node(id);
            note_cut_links(run, &mut facts, card, run.all_nodes());
            note_lag(run, &mut facts, diagnosis, card, run.view.committed);
            if card.is_leader() {
                note_stall(run, &mut facts, card);
            }
            note_lack_of_leader(run, &mut facts);
        }
        Asked::About(Question::Entry { of, slot }) if slot <= run.view.committed => {
            if let Some(id) = of {
                note_lag(run, &mut facts, diagnosis, run.node(id), slot);
            }
        }
        Asked::About(Question::Entry { .. }) => {
            note_search_despite_proof(run, &mut facts);
            if run.elects_by_votes() && run.lacks_leader() && first_fact!(facts, NotCommitted { .. }).is_some() {
                facts.add(cite::rule_for(run, Mechanism::Commit));
            }
            note_lack_of_leader(run, &mut facts);
        }
        Asked::About(Question::Elections) => {
            note_other_verdicts(run, &mut facts);
            note_lack_of_leader(run, &mut facts);
        }
        Asked::About(Question::Request { .. }) => _ = note_delay(run, &mut facts, &diagnosis.account),
        Asked::About(Question::Refusal(_) | Question::Message(_) | Question::Violation) => {}
    }
    given_terms::note_true_claims(run, &mut facts, asked);
    facts.add(results.lasting_problem.map(persists::describe_lasting_problem));
    note_timing(run, &mut facts);
    let mechanisms: Vec<Mechanism> = shown.iter().chain(&facts.list).filter_map(mechanism_for).collect();
    for mechanism in mechanisms {
        facts.add(cite::rule_for(run, mechanism));
    }

    facts.list.retain(|fact| !shown.iter().any(|finding| already_states(finding, fact)));
    let mut claims = wording::claims(run, &facts.list);
    claims.extend_from_slice(&results.other_agreements);
    claims
}

/// Whether `shown` gives programs the same kind and values as `fact` would, so that `fact` need not be added.
fn already_states(shown: &Finding, fact: &Finding) -> bool {
    match (shown, fact) {
        (Finding::LeadsSince { node, .. }, Finding::Leads(leader)) => node == leader,
        // An answer has only one of each, and the one that is shown may have a further value.
        (_, Finding::NoLeader { .. } | Finding::LeaderWithoutMajority { .. } | Finding::NotCommitted { .. }) => {
            discriminant(shown) == discriminant(fact)
        }
        _ => shown == fact,
    }
}

/// A claim of a retired kind. No diagnosis looks at these, so they need no findings of their own.
fn retired(sentence: Sentence) -> Finding {
    Finding::Stated(Point::Other, Statement { section: "", sentence })
}

// ---------------------------------------------------------------------------------------------------- leaders

/// Notes that no node leads, or else what keeps the leader from committing.
fn note_leadership(run: &Run<'_>, facts: &mut Facts) {
    let Some(leader) = run.latest_leader() else { return note_lack_of_leader(run, facts) };
    if let Some(minority) = reach::find_minority(run.view, leader.id) {
        facts.add(Finding::LeaderWithoutMajority { minority, command: None });
        faults::note_unreachable(run, facts, leader.id, minority.quorum.voters);
    }
    note_stall(run, facts, leader);
}

/// If a running leader has been unable to commit its next entry for long, notes that and the rule behind it.
fn note_stall(run: &Run<'_>, facts: &mut Facts, leader: &NodeCard) {
    if leader.paused || !progress::is_stalled(run, leader) {
        return;
    }
    facts.add(leader::describe_stalled_commit(run, leader));
    note_rule_for_commit(run, facts);
}

/// If no node leads, notes that, the rule for elections, and what became of the last leader.
fn note_lack_of_leader(run: &Run<'_>, facts: &mut Facts) {
    if !run.lacks_leader() {
        return;
    }
    // The other protocols say this in a note.
    if run.words.has_elections() && !facts.list.iter().any(|fact| matches!(fact, Finding::NoLeader { .. })) {
        facts.add(Finding::NoLeader { since: None });
    }
    facts.add(cite::rule_for(run, Mechanism::Election));
    note_last_leader(run, facts);
}

/// Notes that the nodes which never try to lead would lose. Programs expect a verdict with its reason on every node.
fn note_other_verdicts(run: &Run<'_>, facts: &mut Facts) {
    for node in run.all_nodes().minus(questions::candidates(run)).iter() {
        facts.add(Finding::WouldLose(node));
        let (_, reasons) = questions::try_candidacy(run, run.node(node));
        facts.add_all(reasons.list);
    }
}

/// Notes which node was elected last, and the step that ended its leadership.
fn note_last_leader(run: &Run<'_>, facts: &mut Facts) -> Option<()> {
    let election = run.record.last_step(|step| step.event_marked_as(Landmark::Leader).is_some())?;
    let node = run.step(election).event_marked_as(Landmark::Leader)?.node()?;
    let end = (election + 1..run.end()).find(|index| run.step(*index).changes_election_of(node.into()))?;
    if !run.step(election).forces_cluster {
        facts.add(retired(claim!("last-elected"(node), "The last node to take the lead was {node}.")));
    }
    cite::note_events(run, facts, end);
    if run.step(end).has(kind!(QuorumLost)) {
        facts.add(cite::rule_for(run, Mechanism::CheckQuorum));
    }
    Some(())
}

// ---------------------------------------------------------------------------------------------------- entries

/// Searches for a way to overwrite an entry that is proven to be safe, because programs expect the result of that
/// search.
fn note_search_despite_proof(run: &Run<'_>, facts: &mut Facts) {
    if facts.has_statement(Point::Safe)
        && let Some(Finding::NotCommitted { node, entry, .. }) = first_fact!(facts, NotCommitted { .. })
    {
        facts.add(questions::search_for_overwrite(run, node, &entry));
    }
}

// ---------------------------------------------------------------------------------------------------- links and lag

/// Notes the cut links of each leader. Those between the latest leader and a stale one are noted only once.
fn note_links_of_leaders(run: &Run<'_>, facts: &mut Facts) {
    let leaders = run.leaders();
    let Some((latest, stale_leaders)) = leaders.split_first() else { return };
    note_cut_links(run, facts, latest, run.all_nodes());
    for stale in stale_leaders {
        note_cut_links(run, facts, stale, run.all_nodes().without(latest.id));
    }
}

/// Notes which links between a node and these `others` are cut. Unlike the claim `cut-off`, these kinds treat each
/// direction separately, and include nodes that are down.
fn note_cut_links(run: &Run<'_>, facts: &mut Facts, card: &NodeCard, others: NodeSet) {
    let node = card.id;
    let receivers = run.nodes_where(&|other| run.view.is_cut(node, other.id)).and(others);
    if let Some(nodes) = receivers.nonempty() {
        facts.add(retired(claim!("links-cut"(node, nodes), "Each link from {node} to {nodes} is cut.")));
    }
    let senders = run.nodes_where(&|other| run.view.is_cut(other.id, node)).and(others);
    if let Some(nodes) = senders.nonempty() {
        facts.add(retired(claim!("incoming-links-cut"(node, nodes), "Each link from {nodes} to {node} is cut.")));
    }
}

/// Notes if a node lags behind the commits up to `slot`, although the answer has another subject.
fn note_lag(run: &Run<'_>, facts: &mut Facts, diagnosis: &Diagnosis, card: &NodeCard, slot: u64) {
    if matches!(diagnosis.account.situation, Situation::Behind { .. }) {
        return;
    }
    let known = card.node.committed;
    // A scenario can start with committed entries. These have no time, so at first no account finds them overdue.
    let misses_given_commit = run.elects_by_votes() && card.up && known < slot.min(run.record.committed_before);
    if let Some(account) = lag::account_for_lag(run, &diagnosis.facts, card, slot) {
        facts.add_all(account.opening);
        if first_fact!(facts, NotMember { .. }).is_some() {
            facts.add(cite::rule_for(run, Mechanism::Members));
        }
    } else if misses_given_commit && !card.is_leader() {
        facts.add(Finding::Behind { node: card.id, known, stored: missed_entries::last_stored_commit(run, card) });
    }
}

// ---------------------------------------------------------------------------------------------------- requests

/// Notes what has held up a request that waits or was answered late, even if the account has found a deeper reason.
fn note_delay(run: &Run<'_>, facts: &mut Facts, account: &Account) -> Option<()> {
    let headline = &account.opening[0];
    let (Finding::Waiting { request, .. } | Finding::AnsweredLate { request, .. }) = headline else { return None };
    let request = run.record.requests.find(request.client, request.seq)?;

    if request.answer.is_some() {
        facts.add(questions::notable_wait(run, request).map(Finding::Waited));
    } else {
        if first_fact!(facts, InLog { .. }, Stated(Point::NotInLog, _)).is_some() {
            facts.add(cite::rule_for(run, Mechanism::Commit));
        }
        note_rule_for_commit(run, facts);
        note_lack_of_leader(run, facts);
    }

    // This account only collects the findings, and is not shown.
    let mut scratch = Account::new(account.situation, account.began, headline.clone());
    questions::explain_failed_attempt(run, &mut scratch, request);
    facts.add_all(scratch.mechanism);
    Some(())
}

// ---------------------------------------------------------------------------------------------------- rules

/// The general rule that earlier releases stated along with a finding.
fn mechanism_for(finding: &Finding) -> Option<Mechanism> {
    Some(match finding {
        Finding::NoLeader { .. } => Mechanism::Election,
        Finding::SnapshotInTransit { .. } => Mechanism::Snapshot,
        Finding::NextTimeout { .. } => Mechanism::Timeout,
        Finding::OtherLeader { .. } => Mechanism::StaleLeader,
        Finding::LeaderWithoutMajority { .. } | Finding::OutcomeUnknown(_) => Mechanism::Commit,
        Finding::Behind { .. } => Mechanism::Replication,
        Finding::Waited(Wait { awaited: WaitedFor::Commit(_), .. }) => Mechanism::Commit,
        Finding::Waited(Wait { awaited: WaitedFor::Leader, .. }) => Mechanism::NeedsLeader,
        _ => return None,
    })
}

/// If the facts show that a commit waits, notes the rule that makes it wait.
fn note_rule_for_commit(run: &Run<'_>, facts: &mut Facts) {
    if facts.awaits_own_term_entry() {
        facts.add(cite::rule_for(run, Mechanism::OwnEpoch));
    } else if facts.first_statement(&[Point::CopiesMissing, Point::AcceptsMissing]).is_some() {
        facts.add(cite::rule_for(run, Mechanism::Commit));
    }
}

/// Adds to a complaint about the timeouts how long an election takes, and the rule.
fn note_timing(run: &Run<'_>, facts: &mut Facts) {
    if facts.first_statement(&[Point::TimeoutsTooSimilar, Point::HeartbeatTooRare]).is_some() {
        facts.add(find_sufficient_election_time(run));
    }
    if facts.first_statement(&[Point::TimeoutTooShort, Point::TimeoutTight]).is_some() {
        facts.add(cite::rule_for(run, Mechanism::Timing));
    } else if facts.has_statement(Point::TimeoutsTooSimilar) {
        facts.add(cite::rule_for(run, Mechanism::RandomTimeouts));
    }
}

/// How long an election takes, if the election timeout leaves enough time for it.
fn find_sufficient_election_time(run: &Run<'_>) -> Option<Finding> {
    let timing = run.source.claims(Topic::Timing(&|from, to| run.source.delays(from, to), None));
    first_fact!(Facts::from(timing), Stated(Point::ElectionInTime { .. }, _))
}
