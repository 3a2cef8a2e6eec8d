//! Says why a vote was granted, by comparing the logs of the voter and the candidate.
//!
//! The comparison is about the past: once the candidate leads, it appends to its own log and repairs the voter's.

use std::cmp::Ordering;

use super::log_end::LogEnd;
use super::run::Run;
use super::step_record::StepIndex;
use crate::protocol::{Sentence, claim};
use crate::types::{NodeId, NodeSet};

/// Says that `voter` has voted for `candidate`, and why if the record shows that.
pub(super) fn word_vote(run: &Run<'_>, voter: NodeId, candidate: NodeId) -> Sentence {
    if voter == candidate {
        return claim!("voted"(node = voter, candidate), "{node} votes for itself.");
    }
    match compare_at_vote(run, voter, candidate) {
        Some((logs, reason)) => {
            claim!("voted"(node = voter, candidate, logs), "{node} votes for {candidate}{}.", reason)
        }
        None => claim!("voted"(node = voter, candidate), "{node} votes for {candidate}."),
    }
}

/// Compares the two logs as they were when the voter last decided on a vote. Returns what [`compare_logs`] does, or
/// `None` if the record does not have that election.
fn compare_at_vote(run: &Run<'_>, voter: NodeId, candidate: NodeId) -> Option<(&'static str, String)> {
    // A node grants its vote again if the request is repeated, but the logs at the first time decided it.
    let vote = run.record.last_step(|step| step.vote_granted_by(voter).is_some_and(|vote| !vote.is_repeated))?;
    let term = run.view_after(vote)?.card(voter).epoch_number();

    // The request describes the candidate's log as it was when the election started.
    let start =
        run.record.election_starts(NodeSet::only(candidate), 0..run.end()).rfind(|start| start.epoch == term)?;
    Some(compare_logs(candidate, log_end_after(run, start.step, candidate)?, log_end_after(run, vote, voter)?))
}

fn log_end_after(run: &Run<'_>, step: StepIndex, node: NodeId) -> Option<LogEnd> {
    // The usual view shows the end of the longest log, which a much shorter one does not reach.
    let last_slot = run.view_after(step)?.card(node).node.last_slot;
    Some(LogEnd::of(node, &*run.view_of_slot_after(step, last_slot.max(1))?))
}

/// How the candidate's log (`theirs`) compares with the voter's (`own`): as the value `logs` of the claim, and as the
/// end of its sentence.
fn compare_logs(candidate: NodeId, theirs: LogEnd, own: LogEnd) -> (&'static str, String) {
    match theirs.cmp(&own) {
        // Only a bug lets this happen.
        Ordering::Less => ("behind", ", although its own log is more up to date".to_string()),
        Ordering::Equal => ("equal", ", whose log is as up to date as its own".to_string()),
        Ordering::Greater if own.index == 0 => ("own-empty", ": its own log is empty".to_string()),
        Ordering::Greater if theirs.term == own.term => {
            ("longer", format!(": both logs end in term {}, and {candidate}'s is longer", own.term))
        }
        Ordering::Greater => {
            ("later", format!(": {candidate}'s log ends in term {}, its own in term {}", theirs.term, own.term))
        }
    }
}
