//! The claims about a run whose given terms are impossible, because one of them can be won a second time.
//!
//! Today's answer states no guarantee for such a run, whereas 0.1.5 saw nothing wrong with it. Most of what that
//! release said is true all the same.

use crate::playground::explain::mechanisms::progress;
use crate::playground::explain::{Asked, Diagnosis, Facts, Finding, Run, questions};
use crate::playground::view::NodeCard;
use crate::protocol::Point;

/// Notes what the answer would say if the terms were possible, as far as it is true.
pub(super) fn note_true_claims(run: &Run<'_>, facts: &mut Facts, asked: Asked) -> Option<()> {
    let latest_given_term = run.history?.latest_of_impossible_terms()?;
    let as_if_possible = Run { broken_assumptions: Some(&[]), ..*run };
    let Diagnosis { facts: other_facts, account } = questions::diagnose(&as_if_possible, asked, None).ok()?;

    let has_guarantees = has_moved_past_term(run, latest_given_term);
    let is_true = |finding: &Finding| match finding {
        // These describe what has happened, and promise nothing.
        Finding::RuleOfEvent(_)
        | Finding::LastChange { .. }
        | Finding::NoChange { .. }
        | Finding::MembersInForce { .. }
        | Finding::CommitWithheld { .. } => true,
        // No release has given this proof for such a run.
        Finding::Stated(Point::Safe, _) => false,
        Finding::Stated(Point::NeverOverwritten, _) | Finding::NeverCommitted { .. } => {
            has_guarantees || asked.slot().is_some_and(|slot| is_on_every_node(run, slot))
        }
        _ => has_guarantees,
    };
    let findings = [other_facts.list, account.opening, account.mechanism, account.details].concat();
    facts.add_all(findings.into_iter().filter(is_true).collect());
    Some(())
}

/// Whether an entry of a later term is committed, and no node leads or campaigns in this term or an earlier one. A
/// majority then refuses to vote in those terms, and has a later last entry than any log that stems from them.
fn has_moved_past_term(run: &Run<'_>, term: u64) -> bool {
    let leads_or_campaigns = |card: &NodeCard| {
        let is_in_given_term = card.node.epoch.as_ref().is_some_and(|epoch| epoch.number <= term);
        card.up && is_in_given_term && (card.is_leader() || card.is_candidate())
    };
    let has_later_commit = |card: &NodeCard| {
        let entries = card.node.slots.iter().filter(|slot| slot.committed).map(|slot| &slot.epoch);
        let snapshot = card.node.snapshot.as_ref().map(|snapshot| &snapshot.epoch);
        entries.chain(snapshot).any(|epoch| epoch.number > term)
    };
    let nodes = run.source.view(Some(run.view.committed)).nodes;
    nodes.iter().any(has_later_commit) && !nodes.iter().any(leads_or_campaigns)
}

/// Whether all nodes have the committed entry of this slot, so that any leader has it.
fn is_on_every_node(run: &Run<'_>, slot: u64) -> bool {
    let committed = progress::committed_entry(run.view, slot).map(|(_, entry)| &entry.digest);
    let has_it = |card: &NodeCard| match card.slot(slot) {
        Some(own) => Some(&own.digest) == committed && !card.is_writing(),
        // Its snapshot includes the slot.
        None => slot < card.node.first_slot,
    };
    run.view.nodes.iter().all(has_it)
}
