//! `entry 5`, `entry n2 5`: is this entry safe? Why is it committed, uncommitted or missing?
//!
//! An entry is committed once the commit index of some node has reached it, even if that node has forgotten it since.

mod commit;
mod committed;
mod uncommitted;

use crate::playground::explain::futures::{EntryFate, Search};
use crate::playground::explain::interim_leader;
use crate::playground::explain::mechanisms::{faults, progress};
use crate::playground::explain::subjects::overwrite;
use crate::playground::explain::used_terms::UsedTerms;
use crate::playground::explain::{Account, Diagnosis, Facts, Finding, IndexChange, Run};
use crate::playground::view::NodeCard;
use crate::protocol::view::Slot;
use crate::types::{NodeId, NodeSet};

/// `asked` is the node whose log the question names, if any. The view must show this slot.
pub(super) fn diagnose(run: &Run<'_>, asked: Option<&NodeCard>, slot: u64) -> Diagnosis {
    let has_been_committed = slot <= run.view.committed && !was_committed_without_entry(run, slot);
    if has_been_committed || progress::committed_entry(run.view, slot).is_some() {
        committed::diagnose(run, asked, slot)
    } else {
        uncommitted::diagnose(run, asked, slot)
    }
}

/// Whether the commit indexes that have reached a slot were all ahead of their logs, so that no entry was committed
/// there. A primary that has lost its disk can count acknowledgments of entries that it no longer has.
fn was_committed_without_entry(run: &Run<'_>, slot: u64) -> bool {
    let lacked_entry = |commit: &IndexChange| {
        let mut changes = run.record.last_slots.iter().filter(|change| change.step <= commit.step);
        changes.rfind(|change| change.node == commit.node).is_some_and(|change| change.to < slot)
    };
    let mut commits = run.record.commits.iter().filter(|commit| commit.reaches(slot));
    run.record.commit_of(slot).is_some() && !run.assumptions_hold() && commits.all(lacked_entry)
}

/// The account of how the `asked` node has discarded an entry in this slot. `None` if it has not.
fn account_for_discarded_entry(run: &Run<'_>, asked: Option<&NodeCard>, slot: u64) -> Option<Account> {
    overwrite::account_for_overwrite(run, asked?.id, Some(slot))
}

/// Like [`account_for_discarded_entry`], but only if that has just happened. While the node's present entry is in
/// doubt, that entry matters more than one which it discarded long ago.
fn account_for_recently_discarded_entry(run: &Run<'_>, asked: Option<&NodeCard>, slot: u64) -> Option<Account> {
    let account = account_for_discarded_entry(run, asked, slot)?;
    let discarded_in = account.steps[0];
    run.record.is_still_current(discarded_in).then_some(account)
}

/// Looks for a schedule in which the entry of `holder` meets this fate. It prefers one in which the nodes that are down
/// stay down, because a question about a crash usually means that.
fn find_possible_future(run: &Run<'_>, holder: NodeId, entry: &Slot, fate: EntryFate) -> Option<Finding> {
    let used_terms = &UsedTerms::of(run.source);
    let find_without = |staying_down: NodeSet| {
        let search = Search { run: run.source, view: run.view, holder, entry, staying_down, used_terms };
        match fate {
            EntryFate::Overwritten => search.find(fate).or_else(|| interim_leader::find_overwrite(&search)),
            EntryFate::Committed => search.find(fate),
        }
    };
    let down = run.nodes_where(&|card| !card.up);
    // Only a running node can replace its entry.
    let dispensable = if fate == EntryFate::Overwritten { down.without(holder) } else { down };
    let future = dispensable.nonempty().and_then(find_without).or_else(|| find_without(NodeSet::EMPTY))?;
    Some(Finding::Possible { fate, holder, slot: entry.index, future: Box::new(future) })
}

/// How the log of the Raft node that wins in `overwrite` compares with those of its voters. `None` if that is no
/// possible future, or needs no other node's vote.
fn find_winners_log(overwrite: Option<&Finding>) -> Option<Finding> {
    let Some(Finding::Possible { future, .. }) = overwrite else { return None };
    let end = *future.logs.get(future.node.index())?;
    let voters = future.votes.without(future.node).nonempty()?;
    let voters = voters.iter().map(|id| (id, future.logs[id.index()])).collect();
    Some(Finding::WinnersLog { node: future.node, epoch: future.epoch.clone(), end, voters })
}

fn note_missing_entry(run: &Run<'_>, facts: &mut Facts, node: NodeId, slot: u64) {
    facts.add(Finding::LacksEntry { node, slot });
    faults::note_lost_data(run, facts, node);
}
