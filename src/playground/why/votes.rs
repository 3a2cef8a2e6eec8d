//! Says why a vote was granted, by comparing the logs of the voter and the candidate.
//!
//! The comparison is about the past: once the candidate leads, it appends to its own log and repairs the voter's.

use std::cmp::Ordering;

use super::claim::Claim;
use super::record::Record;
use crate::playground::view::View;
use crate::protocol::view::LeadAttempt;
use crate::protocol::{Value, claim, node_id};
use crate::types::NodeId;

/// What a voter compares. The order of the fields is Raft's rule: first the term, then the length (§5.4.1).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct LogEnd {
    term: u64,
    index: u64,
}

impl LogEnd {
    fn of(node: NodeId, view: &View) -> LogEnd {
        let state = &view.nodes[node.index()].node;
        let last_entry = state.slots.last().map(|slot| &slot.epoch);
        let snapshot = state.snapshot.as_ref().map(|snapshot| &snapshot.epoch);
        let term = last_entry.or(snapshot).map_or(0, |epoch| epoch.number);
        LogEnd { term, index: state.last_slot }
    }
}

/// Why `voter` cast its latest vote for `candidate`. `view_after` gives the cluster after a number of steps.
///
/// None if the record lacks that vote, or the start of its election.
pub(crate) fn granted_vote(
    record: &Record,
    voter: NodeId,
    candidate: NodeId,
    view_after: &dyn Fn(u64) -> Option<View>,
) -> Option<Claim> {
    // A node grants its vote again if the request is repeated, but the logs at the first time decided it.
    let vote = record.events.iter().rposition(|event| {
        let own_lines = event.lines.iter().filter(|line| line.line.who == Some(voter.into()));
        let mut grants = own_lines.filter(|line| line.kind == "vote-granted");
        grants.any(|line| line.values.get("again") == Some(&Value::Bool(false)))
    })?;
    let at_vote = view_after(record.events[vote].steps)?;
    let term = at_vote.nodes[voter.index()].epoch_number();

    // The request describes the candidate's log as it was when the election started.
    let mut starts = record.attempts.iter().filter(|attempt| attempt.step == LeadAttempt::Started);
    let start = starts.rfind(|attempt| attempt.node == candidate && attempt.epoch == term)?;
    let at_start = view_after(record.events[start.event].steps)?;

    let (logs, reason) = compare(candidate, LogEnd::of(candidate, &at_start), LogEnd::of(voter, &at_vote));
    let sentence = claim!("voted"(node = voter, candidate, logs), "{node} votes for {candidate}{}.", reason);
    Some(Claim::new("", &sentence, &node_id))
}

/// The value `logs` of the claim, and the end of its sentence.
fn compare(candidate: NodeId, theirs: LogEnd, own: LogEnd) -> (&'static str, String) {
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
