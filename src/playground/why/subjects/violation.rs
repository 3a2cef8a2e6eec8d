//! The run has broken a guarantee. Only its first violation is explained.

use crate::playground::why::mechanisms::{cite, election, gaps, serving, timeouts};
use crate::playground::why::{Account, Facts, Finding, Run, Situation, Stamp, find};
use crate::protocol::Mechanism;

/// `None` unless one of the facts tells of the violation.
pub(crate) fn account(run: &Run<'_>, facts: &Facts) -> Option<Account> {
    let broken = run.view.violation.as_ref()?;
    let tells_of_it = |fact: &Finding| match fact {
        Finding::Violation | Finding::AnswerBrokeGuarantee(_) => true,
        Finding::Quoted(quote) => quote.is_violation() && quote.steps == broken.steps,
        _ => false,
    };
    if !facts.list.iter().any(tells_of_it) {
        return None;
    }

    let began = Stamp { at: broken.at, steps: broken.steps };
    let mut account = Account::new(Situation::Violation, began, Finding::Violation);
    account.opening.push(Finding::Guarantee);
    let event = run.record.event_after_steps(broken.steps);
    account.cite(event);
    if let Some(event) = event {
        tell_winner(run, facts, &mut account, event);
        tell_reader(run, &mut account, event);
        tell_double_vote(run, &mut account, event);
    }
    if find!(facts, ReadByLease { .. }).is_some() {
        cite::tell_rule(run, &mut account, &[Mechanism::Lease]);
    }
    account.cite(run.record.with_triggers(event.as_slice()));
    Some(account)
}

/// Tells which committed entry a node had missed and who voted for it, if it wins an election in this event.
pub(crate) fn tell_winner(run: &Run<'_>, facts: &Facts, account: &mut Account, event: usize) -> Option<()> {
    let won = run.record.last_win(event + 1).filter(|won| won.event == event && run.has_votes())?;
    let data_lost = find!(facts, DataLost { .. });
    gaps::tell_first_gap(run, account, won.node, event);
    account.tell(data_lost.clone());
    if let Some(term) = run.record.term_before(won) {
        timeouts::tell_crash(run, account, &term);
    }
    tell_winners(run, account, won.epoch);
    if data_lost.is_some() {
        cite::tell_rule(run, account, &[Mechanism::StableStorage]);
    }
    Some(())
}

/// In a run that breaks guarantees, a term can have several winners.
fn tell_winners(run: &Run<'_>, account: &mut Account, term: u64) {
    for won in run.record.wins().filter(|won| won.epoch == term) {
        account.tell(election::win(run, won));
    }
}

/// Tells how a node came to vote for a second candidate of a term, if it does so in this event.
fn tell_double_vote(run: &Run<'_>, account: &mut Account, event: usize) -> Option<()> {
    let second = run.event(event).line("vote-granted")?;
    let node = second.node()?;
    let term = second.number("term");
    let (voted, first) = run.record.last_line_of(node, "vote-granted", event)?;
    if first.number("term") != term || first.node_named("candidate") == second.node_named("candidate") {
        return None;
    }

    account.tell(Finding::quote(run.event(voted), first));
    let restart = run.record.events_with(node, "restarted", voted..event).pop();
    account.tell(restart.map(|restart| Finding::VoteForgotten { node, at: run.event(restart).at }));
    tell_winners(run, account, term);
    Some(())
}

/// Tells how far a node's copy was behind, if it answers a read in this event that misses a write.
fn tell_reader(run: &Run<'_>, account: &mut Account, event: usize) -> Option<()> {
    let requests = &run.record.requests;
    let mut origins = run.event(event).applied.iter().filter_map(|(_, applied)| applied.request.origin);
    let (read, write) = origins.find_map(|(client, seq)| {
        let read = requests.find(client, seq)?;
        Some((read, requests.missed_write(read)?))
    })?;
    serving::tell_outdated_copy(run, account, event, read, write);
    account.tell(serving::rule_for_unchecked_read(run, read));
    Some(())
}
