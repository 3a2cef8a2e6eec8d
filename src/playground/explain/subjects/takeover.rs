//! A node has replaced the leader, once or several times in a row.

use crate::playground::explain::mechanisms::{election, reach, timeouts};
use crate::playground::explain::{Account, ElectionEvent, Finding, Run, Situation, Tenure};

/// The takeovers of a longer series are not explained one by one.
pub(crate) const MAX_DETAILED: usize = 3;

/// The last takeover, and those right before it that nobody has interfered with in between. An earlier one with a cause
/// of its own does not belong to them.
pub(crate) fn last_takeovers<'a>(run: &Run<'a>) -> Vec<&'a ElectionEvent> {
    let mut takeovers: Vec<&ElectionEvent> = run.record.wins().filter(|win| win.is_takeover()).collect();
    let are_apart = |pair: &[&ElectionEvent]| {
        let between = &run.record.steps[pair[0].step + 1..=pair[1].step];
        pair[1].at.since(pair[0].at) > run.stable_period() || between.iter().any(|step| step.is_intervention)
    };
    let first = takeovers.windows(2).rposition(are_apart).map_or(0, |before| before + 1);
    takeovers.split_off(first)
}

/// Whether there were several takeovers, and the cluster has not been stable since.
pub(crate) fn keeps_happening(run: &Run<'_>, takeovers: &[&ElectionEvent]) -> bool {
    matches!(takeovers, [_, .., last] if run.view.now.since(last.at) <= run.stable_period())
}

/// The finding that sums up these takeovers. `None` if there are none.
fn headline(takeovers: &[&ElectionEvent]) -> Option<Finding> {
    let since = takeovers.first()?.at;
    let ElectionEvent { node, predecessor, at, .. } = **takeovers.last()?;
    Some(Finding::Takeovers { count: takeovers.len() as u64, since, node, before: predecessor?, at })
}

/// The account of a series of takeovers. The longer it is, the fewer of its elections are explained. `None` if it is
/// empty.
pub(crate) fn account_for_takeovers(run: &Run<'_>, takeovers: &[&ElectionEvent]) -> Option<Account> {
    let record = run.record;
    let first = takeovers.first()?;
    let last = takeovers.last()?;
    let count = takeovers.len();
    let situation =
        Situation::Takeover { first: first.step, last: last.step, keeps_happening: keeps_happening(run, takeovers) };
    let mut account = Account::new(situation, record.stamp(Some(first.step)), headline(takeovers)?);

    account.cite([last.step]);
    for win in takeovers {
        account.leader_faults.extend(record.tenure_before(win).and_then(|tenure| record.crash_ending(&tenure)));
        account.leader_faults.extend(election::find_transfer_command(run, win));
    }

    let has_several_causes = record.steps[first.step..last.step].iter().any(|step| step.is_intervention);
    if has_several_causes && count <= MAX_DETAILED {
        for win in takeovers {
            account.leader_faults.extend(election::find_disturbance(run, win));
            election::explain_election_briefly(run, &mut account, win);
        }
        return Some(account);
    }

    // The first takeover shows what set a series off, and the last one why the present leader leads.
    election::explain_election(run, &mut account, first);
    if count == 1 {
        explain_late_step_down(run, &mut account, last);
    } else if count <= MAX_DETAILED || has_several_causes {
        election::explain_election_briefly(run, &mut account, last);
    } else {
        account.add(election::describe_win(run, last));
    }
    if count > 1 && run.node(last.node).is_leader() {
        account.add(reach::find_steady_followers(run, last.node));
    }
    Some(account)
}

/// If the old leader has learned of its successor only after this win, explains how it stepped down.
pub(crate) fn explain_late_step_down(run: &Run<'_>, account: &mut Account, win: &ElectionEvent) {
    if let Some(leader) = win.predecessor.filter(|leader| *leader != win.node) {
        let after_win = Tenure { leader, steps: win.step..run.end() };
        timeouts::explain_step_down(run, account, run.record.step_ending(&after_win));
    }
}
