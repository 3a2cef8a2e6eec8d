//! The sentences that tell a history. They are translated in each language's `phrases.js`, one sentence at a time.

use std::ops::Range;

use crate::protocol::listed;
use crate::reachability::Reign;
use crate::types::NodeId;

pub(super) fn failed_elections(candidate: NodeId, terms: &Range<u64>) -> String {
    let first = terms.start;
    let last = terms.end - 1;
    let terms = if first == last { format!("term {first}") } else { format!("terms {first} to {last}") };
    format!("Nobody wins {terms}, because {candidate}'s vote requests are lost.")
}

pub(crate) fn election(reign: &Reign) -> String {
    let Reign { leader, term, refused_by, .. } = reign;
    if refused_by.is_empty() {
        return format!("{leader} asks for votes in term {term}, and all servers agree.");
    }
    let refusers = listed(refused_by.iter());
    let refuse = refused_by.verb("refuses: its log is", "refuse: their logs are");
    format!("{leader} asks for votes in term {term}. Only {refusers} {refuse} more up to date.")
}

pub(crate) fn replication(reign: &Reign) -> String {
    let Reign { leader, term, receivers, logs, .. } = reign;
    let last = logs[leader.index()].len();
    let entries = match reign.appended {
        0 => "nothing".to_string(),
        1 => format!("entry {last}"),
        2 => format!("entries {} and {last}", last - 1),
        count => format!("entries {} to {last}", last + 1 - count),
    };

    let lengths: Vec<usize> = receivers.iter().map(|follower| logs[follower.index()].len()).collect();
    let ending = match lengths[..] {
        [] => "before any other log changes".to_string(),
        [first, ..] => {
            let part = if lengths.iter().any(|&length| length != first) {
                "prefixes of its log".to_string()
            } else if first == last {
                "its whole log".to_string()
            } else {
                format!("its log up to entry {first}")
            };
            format!("after {} {} {part}", listed(receivers.iter()), receivers.verb("gets", "get"))
        }
    };
    format!("{leader} wins term {term} and appends {entries}. It crashes {ending}.")
}
