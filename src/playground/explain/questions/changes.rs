//! `changes`: why does the leader keep changing, or why is none ever elected? This is about a period, not a moment.

use crate::playground::explain::mechanisms::{cite, election, faults, progress, timing};
use crate::playground::explain::subjects::{challenge, leader, no_leader, takeover};
use crate::playground::explain::{Account, Diagnosis, ElectionEvent, Facts, Finding, Run};
use crate::playground::view::NodeCard;
use crate::protocol::view::LeadAttempt;

/// Fewer takeovers than this can be a coincidence.
const MIN_SERIES: usize = 3;

/// Counts the last series of elections, and makes the most important problem in it the subject.
pub(super) fn diagnose(run: &Run<'_>) -> Diagnosis {
    let series = last_election_series(run);
    let leader = run.latest_leader();
    let mut facts = Facts::default();
    facts.add(leader.map(|leader| Finding::Leads(leader.id)));
    note_election_series(run, &mut facts, series);

    // The question is about a series, so takeovers in quick succession belong together whatever their causes.
    let recent_takeovers: Vec<&ElectionEvent> = series.iter().filter(|election| election.is_takeover()).collect();
    let has_changed_recently = !recent_takeovers.is_empty();
    let same_cause = takeover::last_takeovers(run);
    let is_mixed_series = same_cause.len() < MIN_SERIES && recent_takeovers.len() >= MIN_SERIES;
    let takeovers = if is_mixed_series { recent_takeovers } else { same_cause };

    let Some(leader) = leader else {
        progress::note_no_leader(run, &mut facts);
        if takeover::keeps_happening(run, &takeovers) {
            return Diagnosis::new(run, takeover::account_for_takeovers(run, &takeovers), facts);
        }
        return Diagnosis { account: no_leader::account_for_no_leader(run, &facts), facts };
    };
    progress::note_stall(run, &mut facts, leader);

    let challenger = || run.view.nodes.iter().find_map(|card| challenge::account_for_challenge(run, &facts, card));
    let account = leader::account_for_paused_leader(run, leader)
        .or_else(|| if has_changed_recently { None } else { challenger() })
        .or_else(|| account_for_takeover_history(run, &takeovers))
        .or_else(|| leader::account_for_leader_problem(run, &facts, leader))
        .or_else(|| account_for_stable_leader(run, &facts, leader));
    Diagnosis::new(run, account, facts)
}

/// The last elections that followed each other closely.
fn last_election_series<'a>(run: &Run<'a>) -> &'a [ElectionEvent] {
    let elections = &run.record.election_events;
    let stable_period = run.stable_period();
    let gap = elections.windows(2).rposition(|pair| pair[1].at.since(pair[0].at) > stable_period);
    &elections[gap.map_or(0, |before| before + 1)..]
}

fn has_ended(run: &Run<'_>, series: &[ElectionEvent]) -> bool {
    series.last().is_some_and(|last| run.view.now.since(last.at) > run.stable_period())
}

/// Notes how many elections a series had and, unless it is over, what may keep it going.
fn note_election_series(run: &Run<'_>, facts: &mut Facts, series: &[ElectionEvent]) {
    let (Some(first), Some(last)) = (series.first(), series.last()) else {
        facts.add(Finding::NoElections { since: None });
        cite::note_unrecorded(run, facts);
        return facts.add_all(timing::find_timing_problems(run).list);
    };
    let has_ended = has_ended(run, series);
    if has_ended {
        facts.add(Finding::NoElections { since: Some(last.at) });
    }

    let won = series.iter().filter(|election| election.is_win()).count() as u64;
    let started = series.iter().filter(|election| election.kind == LeadAttempt::Started).count() as u64;
    if started + won > 0 {
        facts.add(Finding::ElectionsCounted { since: first.at, until: last.at, started, won });
    }
    for imposed in series.iter().filter(|election| election.is_imposed) {
        facts.add(Finding::ClusterForced { node: imposed.node, at: imposed.at });
    }
    facts.cite([last.step]);

    // The links are known only as they are now, which says nothing about a series that has ended.
    if !has_ended {
        faults::note_all_lossy_links(run, facts);
        facts.add_all(timing::find_timing_problems(run).list);
    }
}

/// The account of the last takeovers, followed by a few earlier ones. These have other causes, and so are no part of
/// its subject.
fn account_for_takeover_history(run: &Run<'_>, takeovers: &[&ElectionEvent]) -> Option<Account> {
    let mut account = takeover::account_for_takeovers(run, takeovers)?;
    let earlier = run.record.wins().rev().filter(|win| win.step < takeovers[0].step);
    let earlier = earlier.filter_map(|win| Some((win, win.predecessor?)));
    for (win, before) in earlier.take(takeover::MAX_DETAILED.saturating_sub(takeovers.len())) {
        account.add(Finding::EarlierTakeover { node: win.node, before, at: win.at });
        election::explain_election_briefly(run, &mut account, win);
    }
    Some(account)
}

/// The account of a leader that has never been replaced: the facts, and what it has outlasted.
fn account_for_stable_leader(run: &Run<'_>, facts: &Facts, leader: &NodeCard) -> Option<Account> {
    let mut account = Account::from_facts(run, "state", facts);
    leader::explain_why_still_leader(run, &mut account, run.election_of(leader.id)?);
    Some(account)
}
