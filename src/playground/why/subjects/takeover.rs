//! A node has replaced the leader, once or several times in a row.

use crate::playground::why::mechanisms::{election, reach, timeouts};
use crate::playground::why::{Account, Attempt, Finding, LeaderTerm, Run, Situation};

/// A longer series is not told one by one.
pub(crate) const MAX_TOLD: usize = 3;

/// The last takeover, and those right before it that nobody has interfered with in between. An earlier one with a cause
/// of its own is another story.
pub(crate) fn last_takeovers<'a>(run: &Run<'a>) -> Vec<&'a Attempt> {
    let mut takeovers: Vec<&Attempt> = run.record.wins().filter(|won| won.predecessor.is_some()).collect();
    let are_apart = |pair: &[&Attempt]| {
        let between = &run.record.events[pair[0].event + 1..=pair[1].event];
        pair[1].at.since(pair[0].at) > run.stable_period() || between.iter().any(|event| event.is_intervention)
    };
    let first = takeovers.windows(2).rposition(are_apart).map_or(0, |before| before + 1);
    takeovers.split_off(first)
}

pub(crate) fn keeps_happening(run: &Run<'_>, takeovers: &[&Attempt]) -> bool {
    matches!(takeovers, [_, .., last] if run.view.now.since(last.at) <= run.stable_period())
}

pub(crate) fn headline(takeovers: &[&Attempt]) -> Option<Finding> {
    let since = takeovers.first()?.at;
    let Attempt { node, predecessor, at, .. } = **takeovers.last()?;
    Some(Finding::Takeovers { count: takeovers.len() as u64, since, node, before: predecessor?, at })
}

pub(crate) fn account(run: &Run<'_>, takeovers: &[&Attempt]) -> Option<Account> {
    let record = run.record;
    let first = takeovers.first()?;
    let last = takeovers.last()?;
    let count = takeovers.len();
    let situation =
        Situation::Takeover { first: first.event, last: last.event, keeps_happening: keeps_happening(run, takeovers) };
    let mut account = Account::new(situation, record.stamp(Some(first.event)), headline(takeovers)?);

    account.cite([last.event]);
    for won in takeovers {
        account.leader_faults.extend(record.term_before(won).and_then(|term| record.crash_in(&term)));
        account.leader_faults.extend(election::transfer_behind(run, won));
    }

    let has_several_causes = record.events[first.event..last.event].iter().any(|event| event.is_intervention);
    if has_several_causes && count <= MAX_TOLD {
        for won in takeovers {
            account.leader_faults.extend(election::disturbance_behind(run, won));
            election::tell_election_briefly(run, &mut account, won);
        }
        return Some(account);
    }

    // The first takeover shows what set a series off, and the last one why the present leader leads.
    election::tell_election(run, &mut account, first);
    if count == 1 {
        tell_late_step_down(run, &mut account, last);
    } else if count <= MAX_TOLD || has_several_causes {
        election::tell_election_briefly(run, &mut account, last);
    } else {
        account.tell(election::win(run, last));
    }
    if count > 1 && run.node(last.node).is_leader() {
        account.tell(reach::heartbeats_heard(run, last.node));
    }
    Some(account)
}

/// Tells if the old leader has learned of its successor only after that had `won`.
pub(crate) fn tell_late_step_down(run: &Run<'_>, account: &mut Account, won: &Attempt) {
    if let Some(leader) = won.predecessor.filter(|leader| *leader != won.node) {
        timeouts::tell_step_down(run, account, run.record.end_of(&LeaderTerm { leader, events: won.event..run.end() }));
    }
}
