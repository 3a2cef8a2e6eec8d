//! Words and phrases that several sentences share, in the terms of the run's protocol.

use crate::playground::explain::Run;
use crate::playground::explain::finding::Absence;
use crate::playground::explain::source::TOTAL_LOSS;
use crate::playground::view::NodeCard;
use crate::protocol::listed;
use crate::protocol::view::RoleMark;
use crate::rng::Ratio;
use crate::types::{NodeId, NodeSet};

/// `n1, n2 and n3`.
pub(super) fn names(run: &Run<'_>, nodes: NodeSet) -> String {
    listed(nodes.iter().map(|id| run.name(id.into())))
}

/// What a slot is called: `entry`, or `slot` in Multi-Paxos.
pub(super) fn noun(run: &Run<'_>) -> &'static str {
    if run.source.decides_slots_separately() { "slot" } else { "entry" }
}

/// What the protocol calls the node that leads: `leader`, `primary`.
pub(super) fn leader_role(run: &Run<'_>) -> &'static str {
    run.words.roles.iter().find(|role| role.mark == RoleMark::Crown).map_or("leader", |role| role.name)
}

pub(super) fn timer(run: &Run<'_>) -> &'static str {
    if run.elects_by_votes() { "election timer" } else { "timer" }
}

/// What the protocol calls so many attempts to lead: `election`, `attempts to lead`, `view changes`.
pub(super) fn attempts(run: &Run<'_>, count: u64) -> String {
    match run.words.lead_attempts {
        "" => format!("{} change{}", run.words.epoch, if count == 1 { "" } else { "s" }),
        several if count != 1 => several.to_string(),
        // The vocabulary has only the plural, whose `s` ends the last word or else an earlier one.
        several => several.strip_suffix('s').map_or_else(|| several.replacen("s ", " ", 1), str::to_string),
    }
}

/// What a leader does: `leads term 2`, `is the primary of view 2`.
pub(super) fn leads(run: &Run<'_>, leader: NodeId) -> String {
    let role = leader_role(run);
    let word = run.words.epoch;
    match run.node(leader).epoch_text() {
        // A single server has the name of its role.
        _ if run.node(leader).name == role => "answers all requests".to_string(),
        epoch if epoch.is_empty() => format!("is the {role}"),
        epoch if run.elects_by_votes() => format!("leads {word} {epoch}"),
        epoch if run.source.decides_slots_separately() => format!("leads with {word} {epoch}"),
        epoch => format!("is the {role} of {word} {epoch}"),
    }
}

/// What a new leader has done, given the node that led `before` it.
pub(super) fn took_over(run: &Run<'_>, node: NodeId, before: NodeId) -> String {
    match node == before {
        true => "lost the lead and won it back".to_string(),
        false => format!("took over from {}", run.name(before.into())),
    }
}

/// What precedes a node's role: `n1 is leader`, `n1 is recovering`, `n1 is an acceptor`, `n1 is a follower`.
pub(super) fn role_article(card: &NodeCard) -> &'static str {
    match card.node.role {
        role if card.node.mark == RoleMark::Crown || role.ends_with("ing") => "",
        role if role.starts_with(['a', 'e', 'i', 'o', 'u']) => "an ",
        _ => "a ",
    }
}

/// `entry 3`, `entries 3 and 4`, `entries 3 to 5`.
pub(super) fn entries(first: u64, last: u64) -> String {
    range("entry", "entries", first, last)
}

/// A range of numbers with its noun, in the singular (`one`) or the plural (`several`).
pub(super) fn range(one: &str, several: &str, first: u64, last: u64) -> String {
    match last - first {
        0 => format!("{one} {first}"),
        1 => format!("{several} {first} and {last}"),
        _ => format!("{several} {first} to {last}"),
    }
}

/// `every message`, `30% of the messages`.
pub(super) fn share(loss: Ratio) -> String {
    if loss == TOTAL_LOSS { "every message".to_string() } else { format!("{loss} of the messages") }
}

/// `once`, `twice`, `3 times`.
pub(crate) fn times(count: u64) -> String {
    match count {
        1 => "once".to_string(),
        2 => "twice".to_string(),
        _ => format!("{count} times"),
    }
}

/// The value `how` of a claim.
pub(super) fn absence_name(absence: Absence) -> &'static str {
    match absence {
        Absence::Down => "down",
        Absence::Paused => "paused",
        Absence::CutOff => "cut-off",
    }
}
