//! The sentences that tell a history.

use std::ops::Range;

use crate::protocol::{listed, storable};
use crate::reachability::Reign;
use crate::types::NodeId;

pub(super) fn failed_elections(candidate: NodeId, terms: &Range<u64>) -> String {
    let first = terms.start;
    let last = terms.end - 1;
    if first == last {
        storable!("Nobody wins term {first}, because {candidate}'s vote requests are lost.")
    } else {
        storable!("Nobody wins terms {first} to {last}, because {candidate}'s vote requests are lost.")
    }
}

pub(crate) fn election(reign: &Reign) -> String {
    let Reign { leader, term, refused_by, .. } = reign;
    if refused_by.is_empty() {
        return storable!("{leader} asks for votes in term {term}, and all servers agree.");
    }
    let request = storable!("{leader} asks for votes in term {term}.");
    let refusers = listed(refused_by.iter());
    let refusal = if refused_by.len() == 1 {
        storable!("Only {refusers} refuses: its log is more up to date.")
    } else {
        storable!("Only {refusers} refuse: their logs are more up to date.")
    };
    format!("{request} {refusal}")
}

pub(crate) fn replication(reign: &Reign) -> String {
    format!("{} {}", victory(reign), crash(reign))
}

fn victory(reign: &Reign) -> String {
    let Reign { leader, term, logs, appended, .. } = reign;
    let last = logs[leader.index()].len();
    let first = last + 1 - appended;
    match appended {
        0 => storable!("{leader} wins term {term} and appends nothing."),
        1 => storable!("{leader} wins term {term} and appends entry {last}."),
        2 => storable!("{leader} wins term {term} and appends entries {first} and {last}."),
        _ => storable!("{leader} wins term {term} and appends entries {first} to {last}."),
    }
}

fn crash(reign: &Reign) -> String {
    let Reign { leader, receivers, logs, .. } = reign;
    let lengths: Vec<usize> = receivers.iter().map(|follower| logs[follower.index()].len()).collect();
    let Some(&last) = lengths.first() else { return storable!("It crashes before any other log changes.") };

    let followers = listed(receivers.iter());
    if lengths.iter().any(|&length| length != last) {
        return storable!("It crashes after {followers} get prefixes of its log.");
    }
    let is_whole_log = last == logs[leader.index()].len();
    match (is_whole_log, receivers.len()) {
        (true, 1) => storable!("It crashes after {followers} gets its whole log."),
        (true, _) => storable!("It crashes after {followers} get its whole log."),
        (false, 1) => storable!("It crashes after {followers} gets its log up to entry {last}."),
        (false, _) => storable!("It crashes after {followers} get its log up to entry {last}."),
    }
}
