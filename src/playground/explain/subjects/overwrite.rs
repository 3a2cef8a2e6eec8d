//! An entry has lost its place to another one.

use crate::playground::explain::mechanisms::{cite, election, lost_terms, reach, replicas, timeouts};
use crate::playground::explain::{Account, EntryName, Finding, Run, Situation, StepIndex, StepRecord, Tenure, kind};
use crate::playground::outcomes::Outcome;
use crate::playground::timeline::{EventData, LoggedEvent};
use crate::playground::view::lookup::holders_of;
use crate::protocol::Mechanism;
use crate::protocol::view::{Slot, SlotKind};
use crate::types::NodeId;

/// The account of how a node has discarded its entry in this slot or, without a slot, has just discarded any. `None` if
/// it has not.
pub(crate) fn account_for_overwrite(run: &Run<'_>, node: NodeId, slot: Option<u64>) -> Option<Account> {
    let discards_it = |step: &StepRecord| {
        step.event_of(node, kind!(EntriesRemoved)).is_some_and(|removal| slot.is_none_or(|slot| removes(removal, slot)))
    };
    let index = run.record.last_step_of(node.into(), run.end(), discards_it)?;
    if slot.is_none() && !run.record.is_still_current(index) {
        return None;
    }
    let removal = run.step(index).event_of(node, kind!(EntriesRemoved))?;
    let EventData::EntriesRemoved { first, .. } = removal.data else { return None };
    let shown_slot = slot.unwrap_or(first);
    let before = run.view_of_slot_before(index, shown_slot)?;
    let after = run.view_of_slot_after(index, shown_slot)?;
    let Outcome::Discarded { leader, entries, .. } = Outcome::of_event(removal, &before, &after)? else { return None };
    let entry = match slot {
        Some(slot) => entries.iter().find(|entry| entry.index == slot)?,
        // A client's command is of more interest than a no-op.
        None => entries.iter().find(|entry| entry.kind == SlotKind::Command).unwrap_or(&entries[0]),
    };

    let headline = Finding::Discarded { node, entry: entry.clone(), leader, at: run.step(index).at };
    let mut account = Account::since_step(run, Some(index), Situation::Overwritten(EntryName::of(entry)), headline);
    explain_overwrite(run, &mut account, node, entry, index);
    Some(account)
}

fn removes(event: &LoggedEvent, slot: u64) -> bool {
    matches!(event.data, EventData::EntriesRemoved { first, last, .. } if (first..=last).contains(&slot))
}

/// Explains how the entry of a node lost its place: which nodes had it, why no more did, and how a leader without it
/// was elected before the step `end`.
pub(crate) fn explain_overwrite(
    run: &Run<'_>,
    account: &mut Account,
    node: NodeId,
    entry: &Slot,
    end: StepIndex,
) -> Option<()> {
    let win = run.record.last_win_before(end)?;
    account.cite([win.step]);
    let proposal = run.record.proposal_of(entry);
    // A leader that does not know of its successor goes on appending entries.
    let came_too_late = proposal.is_some_and(|proposal| proposal.step > win.step);
    if came_too_late {
        account.add(election::describe_win(run, win));
    }

    // Once the new leader repairs logs, the entry only loses replicas, so count them right before the first removal.
    let first = proposal.map_or(win.step, |proposal| proposal.step.max(win.step));
    let removal =
        (first..run.end()).find(|index| run.step(*index).events.iter().any(|event| removes(event, entry.index)));
    let view = match removal {
        Some(removal) => run.view_of_slot_before(removal, entry.index)?,
        None => run.view_of_slot_after(run.end() - 1, entry.index)?,
    };
    let holders = replicas::describe_past_holders(&view, node, entry);
    let was_on_majority = matches!(holders, Finding::HeldByMajority { .. });
    // If no node has discarded the entry, a crash or a snapshot can have taken it.
    let is_gone = holders_of(&view, entry).is_empty();
    let commit = run.record.commit_step(entry.index).filter(|_| entry.committed);
    if was_on_majority {
        account.add(holders);
    } else if let Some(commit) = commit {
        // The entry had its majority when it was committed, so what matters is who has lost it since.
        cite::quote_last_event(run, account, kind!(EntriesCommitted), commit..commit + 1);
        account.add_all(replicas::find_lost_replicas(run, entry.index, win.step));
    } else if !is_gone {
        replicas::explain_failed_replication(run, account, entry, removal.unwrap_or(run.end()));
        account.add(holders);
    }

    if !came_too_late {
        // The crash of a leader that had lost its majority changes nothing.
        if let Some(proposal) = proposal
            && reach::find_past_minority(run, proposal.leader, proposal.step..win.step).is_none()
        {
            timeouts::explain_crash(run, account, &proposal.tenure_until(win.step));
        }
        lost_terms::explain_choice_of_winner(run, account, win);
        account.add(election::describe_win_with_entry(run, win, entry));
    }
    account.add(proposal.and_then(|proposal| find_committed_retry(run, entry, proposal.step)));
    if was_on_majority && !entry.committed {
        cite::add_rule(run, account, Mechanism::OwnEpoch);
    }
    Some(())
}

/// The finding that the client sent the request of an overwritten entry again, and that this retry was committed. The
/// entry was appended in the step `proposed`.
fn find_committed_retry(run: &Run<'_>, entry: &Slot, proposed: StepIndex) -> Option<Finding> {
    let sender = run.record.requester(proposed)?;
    let mut earlier = run.record.requests.iter().filter(|request| request.sent.steps < run.step(proposed).number);
    let logged =
        earlier.rfind(|request| sender == request.client.into() && request.command().to_string() == entry.text)?;
    let slot = run.record.first_execution(logged.request.origin)?.applied.slot;
    // The overwritten entry can itself be the retry, of an attempt that was committed.
    let is_later = run.record.steps[proposed + 1..].iter().any(|step| step.proposes(&logged.request.command, slot));
    is_later.then(|| Finding::RetryCommitted { client: logged.client, command: logged.command(), slot })
}

/// If a leader has appended an entry in this slot that was never committed, explains what became of it.
/// `committed_proposal` is the step that appended the committed entry, if there is one.
pub(crate) fn explain_failed_entry(
    run: &Run<'_>,
    account: &mut Account,
    slot: u64,
    committed_proposal: Option<StepIndex>,
) -> Option<()> {
    if !run.assumptions_hold() {
        return None;
    }
    let is_other_proposal =
        |index: &StepIndex| Some(*index) != committed_proposal && run.step(*index).proposed_slot() == Some(slot);
    let step = (0..run.end()).find(is_other_proposal)?;
    let node = run.step(step).event(kind!(EntryProposed))?.node()?;
    let view = run.view_of_slot_after(step, slot)?;
    let entry = view.card(node).slot(slot)?;
    account.add_and_cite(step, Finding::FailedEntry { node, entry: entry.clone() });

    // That entry is not the subject, so no experiment looks for its cause. One that we can see here is a crash before
    // the leader had written it to its own disk.
    if let Some(crash) = run.record.crash_ending(&Tenure { leader: node, steps: step..run.end() })
        && run.view_after(crash)?.card(node).node.last_slot < slot
    {
        account.add(Finding::SlowDisk(node));
        cite::quote_step(run, account, crash);
    }
    let end = run.record.commit_step(slot).unwrap_or(run.end());
    let successor = run.record.last_win_before(end).filter(|win| win.epoch > entry.epoch.number)?;
    if let Some(disturbance) = election::find_disturbance(run, successor) {
        cite::quote_step(run, account, disturbance);
    }
    explain_overwrite(run, account, node, entry, end)
}
