//! An entry has lost its place to another one.

use crate::playground::outcomes::Outcome;
use crate::playground::timeline::LoggedEvent;
use crate::playground::view::lookup::holders_of;
use crate::playground::why::mechanisms::{cite, election, lost_terms, reach, replicas, timeouts};
use crate::playground::why::{Account, EntryName, Event, Finding, LeaderTerm, Run, Situation};
use crate::protocol::Mechanism;
use crate::protocol::view::{Slot, SlotKind};
use crate::types::NodeId;

/// `None` unless a node has discarded its entry in this slot or, without a slot, has just discarded any.
pub(crate) fn account(run: &Run<'_>, node: NodeId, slot: Option<u64>) -> Option<Account> {
    let discards_it = |event: &Event| {
        event.line_of(node, "entries-removed").is_some_and(|removal| slot.is_none_or(|slot| removes(removal, slot)))
    };
    let index = run.record.last_event_of(node.into(), run.end(), discards_it)?;
    if slot.is_none() && !run.record.is_latest_news(index) {
        return None;
    }
    let removal = run.event(index).line_of(node, "entries-removed")?;
    let from = Some(slot.unwrap_or(removal.number("first")));
    let before = run.view_before(index, from)?;
    let after = run.view_after(index, from)?;
    let Outcome::Discarded { leader, entries, .. } = Outcome::of_event(removal, &before, &after)? else { return None };
    let entry = match slot {
        Some(slot) => entries.iter().find(|entry| entry.index == slot)?,
        None => entries.iter().find(|entry| entry.kind == SlotKind::Command).unwrap_or(&entries[0]),
    };

    let headline = Finding::Discarded { node, entry: entry.clone(), leader, at: run.event(index).at };
    let mut account = Account::since(run, Some(index), Situation::Overwritten(EntryName::of(entry)), headline);
    tell_overwrite(run, &mut account, node, entry, index);
    Some(account)
}

fn removes(line: &LoggedEvent, slot: u64) -> bool {
    line.kind == "entries-removed" && (line.number("first")..=line.number("last")).contains(&slot)
}

/// Tells why the entry of a node was not safe, and how a leader without it came to power before the event `end`.
pub(crate) fn tell_overwrite(
    run: &Run<'_>,
    account: &mut Account,
    node: NodeId,
    entry: &Slot,
    end: usize,
) -> Option<()> {
    let won = run.record.last_win(end)?;
    account.cite([won.event]);
    let proposal = run.record.proposal_of(entry);
    // A leader that does not know of its successor goes on appending entries.
    let came_too_late = proposal.is_some_and(|proposal| proposal.event > won.event);
    if came_too_late {
        account.tell(election::win(run, won));
    }

    // Once the new leader repairs logs, the entry only loses replicas.
    let first = proposal.map_or(won.event, |proposal| proposal.event.max(won.event));
    let removal =
        (first..run.end()).find(|index| run.event(*index).lines.iter().any(|line| removes(line, entry.index)));
    let view = match removal {
        Some(removal) => run.view_before(removal, Some(entry.index))?,
        None => run.view_after(run.end() - 1, Some(entry.index))?,
    };
    let holders = replicas::past_holders(&view, node, entry);
    let was_on_majority = matches!(holders, Finding::HeldByMajority { .. });
    // If no node has discarded the entry, a crash or a snapshot can have taken it.
    let is_gone = holders_of(&view, entry).is_empty();
    if was_on_majority {
        account.tell(holders);
    } else if !is_gone {
        replicas::tell_failed_replication(run, account, entry, removal.unwrap_or(run.end()));
        account.tell(holders);
    }

    if !came_too_late {
        // The crash of a leader that had lost its majority changes nothing.
        if let Some(proposal) = proposal
            && reach::past_minority(run, proposal.leader, proposal.event..won.event).is_none()
        {
            timeouts::tell_crash(run, account, &proposal.term_until(won.event));
        }
        lost_terms::tell_choice_of_winner(run, account, won);
        account.tell(election::win_regarding(run, won, entry));
    }
    account.tell(proposal.and_then(|proposal| committed_retry(run, entry, proposal.event)));
    if was_on_majority && !entry.committed {
        cite::tell_rule(run, account, &[Mechanism::OwnEpoch]);
    }
    Some(())
}

/// Whether the client sent the request of an overwritten entry again, and that retry was committed.
fn committed_retry(run: &Run<'_>, entry: &Slot, proposed: usize) -> Option<Finding> {
    let sender = run.record.requester(proposed)?;
    let mut earlier = run.record.requests.iter().filter(|request| request.sent.steps < run.event(proposed).steps);
    let logged = earlier.rfind(|it| sender == it.client.into() && it.request.command.to_string() == entry.text)?;
    let slot = run.record.first_execution(logged.request.origin)?.applied.slot;
    // The overwritten entry can itself be the retry, of an attempt that was committed.
    let is_later = run.record.events[proposed + 1..].iter().any(|event| event.proposes(&logged.request.command, slot));
    is_later.then(|| Finding::RetryCommitted { client: logged.client, command: logged.command(), slot })
}

/// Tells if a leader has appended another entry in a slot in vain. `own` is the event that appended the committed one,
/// if there is one.
pub(crate) fn tell_failed_entry(run: &Run<'_>, account: &mut Account, slot: u64, own: Option<usize>) -> Option<()> {
    if !run.assumptions_hold() {
        return None;
    }
    let event = (0..run.end()).find(|it| Some(*it) != own && run.event(*it).proposed_slot() == Some(slot))?;
    let node = run.event(event).line("entry-proposed")?.node()?;
    let view = run.view_after(event, Some(slot))?;
    let entry = view.card(node).slot(slot)?;
    account.tell_of(event, Finding::FailedEntry { node, entry: entry.clone() });

    // No experiment looks for the cause, since that entry is not the subject. It may not even have reached its own
    // disk.
    if let Some(crash) = run.record.crash_in(&LeaderTerm { leader: node, events: event..run.end() })
        && run.view_after(crash, None)?.card(node).node.last_slot < slot
    {
        account.tell(Finding::SlowDisk(node));
        cite::tell_event(run, account, crash);
    }
    let end = run.record.commit_event(slot).unwrap_or(run.end());
    let successor = run.record.last_win(end).filter(|won| won.epoch > entry.epoch.number)?;
    if let Some(disturbance) = election::disturbance_behind(run, successor) {
        cite::tell_event(run, account, disturbance);
    }
    tell_overwrite(run, account, node, entry, end)
}
