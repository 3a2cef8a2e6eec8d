//! What the nodes of the built-in protocols can ever show. A view cannot tell, because it has a fact such as
//! `requests held` only while that applies.
//!
//! Values are described by examples, separated by ` or `. Any number can stand in place of a number in an example.

use crate::playground::own_protocol;

/// For a value that has too many forms to list.
pub(super) const ANY: &str = "*";
/// For a value that the protocol does not have.
pub(super) const NEVER: &str = "";

pub(super) struct ShownValues {
    pub(super) term: &'static str,
    pub(super) vote: &'static str,
    /// How a leader replicates to another node.
    pub(super) peer_state: &'static str,
    /// The name and the examples of each fact.
    pub(super) facts: &'static [(&'static str, &'static str)],
}

const RAFT_FACTS: &[(&str, &str)] = &[
    ("currentTerm", "2"),
    ("votedFor", "n1 or none"),
    ("last entry", "3 (term 2)"),
    ("commitIndex", "2"),
    ("lastApplied", "2"),
    ("members", ANY),
    ("quorum", "2 of 4 or 2 of 4 and 1 of 3"),
    ("snapshot", "up to 3 (term 2), 90 bytes"),
    ("snapshot on its way", "up to 3, 10 of 90 bytes"),
    ("on disk", "2"),
    ("reads that wait", "2"),
    ("sessions", "2"),
    ("uncommitted bytes", "2"),
    ("hands over to", "n1"),
    ("requests held", "2"),
    ("lease", "held or none"),
];

const MULTI_PAXOS_FACTS: &[(&str, &str)] = &[
    ("promised", "2.1"),
    ("slots accepted", "2"),
    ("highest ballot seen", "2.1"),
    ("ballot", "2.1"),
    ("next slot", "2"),
    ("slots waiting for acceptors", "2"),
    ("slots chosen", "2"),
    ("carried out up to slot", "2"),
];

impl ShownValues {
    /// `None` for a user's protocol, which can show anything.
    pub(super) fn of(protocol: &str) -> Option<ShownValues> {
        let plain = ShownValues { term: "2 or none", vote: "none", peer_state: NEVER, facts: &[] };
        Some(match protocol {
            _ if own_protocol() == Some(protocol) => return None,
            "raft" => {
                ShownValues { term: "2", vote: ANY, peer_state: "probe or replicate or snapshot", facts: RAFT_FACTS }
            }
            "multi_paxos" => ShownValues { term: "2.1 or none", facts: MULTI_PAXOS_FACTS, ..plain },
            "single_server" => ShownValues { facts: &[("requests handled", "2"), ("safe on disk", "2")], ..plain },
            "viewstamped" | "two_phase_commit" | "eventual" => plain,
            _ => return None,
        })
    }
}

/// Whether a value has the form of one of the examples.
pub(super) fn fits(value: &str, examples: &str) -> bool {
    examples == ANY || examples.split(" or ").any(|example| form_of(example) == form_of(value))
}

/// The text with `0` for each number. A leading zero counts as a number of its own, since no node shows `02`.
fn form_of(text: &str) -> String {
    let mut form = String::new();
    let mut is_in_number = false;
    for c in text.chars() {
        if !c.is_ascii_digit() {
            form.push(c);
            is_in_number = false;
        } else if !is_in_number {
            form.push('0');
            is_in_number = c != '0';
        }
    }
    form
}
