//! `changes`: why does the leader keep changing, or why is none ever elected? This is about a stretch of time, not a
//! moment.

use crate::playground::view::NodeCard;
use crate::playground::why::mechanisms::{cite, election, faults, progress, timing};
use crate::playground::why::subjects::{challenge, leader, no_leader, takeover};
use crate::playground::why::{Account, Attempt, Diagnosis, Facts, Finding, Run};
use crate::protocol::view::LeadAttempt;

/// Fewer takeovers than this can be a coincidence.
const MIN_SERIES: usize = 3;

pub(super) fn diagnose(run: &Run<'_>) -> Diagnosis {
    let stretch = last_stretch(run);
    let leader = run.latest_leader();
    let mut facts = Facts::default();
    facts.add(leader.map(|leader| Finding::Leads(leader.id)));
    note_stretch(run, &mut facts, stretch);

    // The question is about a series, so takeovers in quick succession belong together whatever their causes.
    let series: Vec<&Attempt> = stretch.iter().filter(|attempt| attempt.predecessor.is_some()).collect();
    let has_changed_recently = !series.is_empty();
    let last = takeover::last_takeovers(run);
    let takeovers = if last.len() < MIN_SERIES && series.len() >= MIN_SERIES { series } else { last };

    let Some(leader) = leader else {
        progress::note_no_leader(run, &mut facts);
        if takeover::keeps_happening(run, &takeovers) {
            return Diagnosis::new(run, takeover::account(run, &takeovers), facts);
        }
        return Diagnosis { account: no_leader::account(run, &facts), facts };
    };
    progress::note_stall(run, &mut facts, leader);

    let challenger = || run.view.nodes.iter().find_map(|card| challenge::account(run, &facts, card));
    let account = leader::paused_account(run, leader)
        .or_else(|| if has_changed_recently { None } else { challenger() })
        .or_else(|| history_account(run, &takeovers))
        .or_else(|| leader::trouble_account(run, &facts, leader))
        .or_else(|| steady_account(run, &facts, leader));
    Diagnosis::new(run, account, facts)
}

/// The last elections that followed each other closely.
pub(crate) fn last_stretch<'a>(run: &Run<'a>) -> &'a [Attempt] {
    let attempts = &run.record.attempts;
    let stable_period = run.stable_period();
    let gap = attempts.windows(2).rposition(|pair| pair[1].at.since(pair[0].at) > stable_period);
    &attempts[gap.map_or(0, |before| before + 1)..]
}

pub(crate) fn is_over(run: &Run<'_>, stretch: &[Attempt]) -> bool {
    stretch.last().is_some_and(|last| run.view.now.since(last.at) > run.stable_period())
}

/// Notes how many elections a stretch had and, unless it is over, what may keep it going.
pub(crate) fn note_stretch(run: &Run<'_>, facts: &mut Facts, stretch: &[Attempt]) {
    let (Some(first), Some(last)) = (stretch.first(), stretch.last()) else {
        facts.add(Finding::NoElections { since: None });
        cite::note_unrecorded(run, facts);
        return facts.add_all(timing::bad_timing(run).list);
    };
    let is_over = is_over(run, stretch);
    if is_over {
        facts.add(Finding::NoElections { since: Some(last.at) });
    }

    let won = stretch.iter().filter(|attempt| attempt.is_win()).count() as u64;
    let started = stretch.iter().filter(|attempt| attempt.step == LeadAttempt::Started).count() as u64;
    if started + won > 0 {
        facts.add(Finding::ElectionsCounted { since: first.at, until: last.at, started, won });
    }
    for imposed in stretch.iter().filter(|attempt| attempt.is_imposed) {
        facts.add(Finding::ClusterForced { node: imposed.node, at: imposed.at });
    }
    facts.cite([last.event]);

    // The links are known only as they are now, which says nothing about a stretch that has ended.
    if !is_over {
        faults::note_all_lossy_links(run, facts);
        facts.add_all(timing::bad_timing(run).list);
    }
}

/// The account of the last takeovers, followed by a few earlier ones. These have other causes, and so are no part of
/// its subject.
fn history_account(run: &Run<'_>, takeovers: &[&Attempt]) -> Option<Account> {
    let mut account = takeover::account(run, takeovers)?;
    let earlier = run.record.wins().rev().filter(|won| won.event < takeovers[0].event);
    let earlier = earlier.filter_map(|won| Some((won, won.predecessor?)));
    for (won, before) in earlier.take(takeover::MAX_TOLD.saturating_sub(takeovers.len())) {
        account.tell(Finding::EarlierTakeover { node: won.node, before, at: won.at });
        election::tell_election_briefly(run, &mut account, won);
    }
    Some(account)
}

fn steady_account(run: &Run<'_>, facts: &Facts, leader: &NodeCard) -> Option<Account> {
    let mut account = Account::of_facts(run, "state", facts);
    leader::tell_why_still_leader(run, &mut account, run.election_of(leader.id)?);
    Some(account)
}
