//! Finds given states that Raft cannot reach while all disks are intact.

use super::registry::card;
use crate::playground::settings::{self, Settings};
use crate::protocol::{InitialMembers, InitialState};
use crate::reachability::{self, Log, Verdict};
use crate::types::{NodeId, NodeSet};

type Node = (NodeId, InitialState);

/// The number of nodes, if these are the settings of a Raft cluster with given states.
fn given_cluster_size(settings: &Settings) -> Option<u8> {
    if settings.protocol != "raft" || settings.environment.given.is_empty() {
        return None;
    }
    let default = || Some(u64::from(card("raft").ok()?.counts.first()?.value));
    settings.chosen("num_nodes").or_else(default)?.try_into().ok()
}

/// The terms that a run with these settings fills in because the default ones are impossible.
#[cfg(any(target_arch = "wasm32", feature = "cli"))]
pub(crate) fn inferred_terms(settings: &Settings) -> Option<settings::InferredTerms> {
    settings.environment.inferred_terms(given_cluster_size(settings)?)
}

/// Makes each node without a `term` start in that of its last entry, even if that is impossible.
pub(crate) fn keep_default_terms(settings: &mut Settings) {
    if let Some(count) = given_cluster_size(settings) {
        settings.environment.keep_default_terms(count);
    }
}

/// The states from which the nodes start, in order. Empty if none is given.
fn given_nodes(settings: &Settings) -> Vec<Node> {
    let states = |count| settings.environment.with_inferred_terms(count).given_states(count).ok();
    let mut nodes = given_cluster_size(settings).and_then(states).unwrap_or_default();
    nodes.sort_by_key(|(id, _)| *id);
    nodes
}

/// The terms in the given logs, or why [`reachability`] cannot judge them.
pub(crate) fn given_logs(settings: &Settings) -> Result<Vec<Log>, &'static str> {
    if settings.protocol != "raft" {
        return Err("this run uses another protocol than Raft");
    }
    let nodes = given_nodes(settings);
    let all = InitialMembers { voters: nodes.iter().map(|(id, _)| *id).collect(), ..InitialMembers::default() };
    if nodes.is_empty() {
        Err("this run has no given logs: add a line such as `n1.log = \"1 1 2\"` below `[given]`")
    } else if nodes.iter().any(|(_, state)| state.snapshot > 0) {
        Err("a given snapshot hides the terms of some entries")
    } else if nodes.iter().flat_map(|(_, state)| state.members_from(0)).any(|members| members != all) {
        Err("a configuration is given, and the check assumes that all servers always vote")
    } else {
        Ok(nodes.iter().map(|(_, state)| state.slots.iter().map(|(term, _)| *term).collect()).collect())
    }
}

fn as_warning((node, why): (NodeId, String)) -> (NodeId, String) {
    (node, format!("Raft cannot reach this state: {why}"))
}

/// The one of the [`impossible_states`] that is about terms.
pub(crate) fn impossible_terms(settings: &Settings) -> Option<(NodeId, String)> {
    settings::impossible_terms(&given_nodes(settings)).map(as_warning)
}

/// For each rule that the given state breaks, the node to look at and the reason.
pub(crate) fn impossible_states(settings: &Settings) -> Vec<(NodeId, String)> {
    let nodes = given_nodes(settings);
    let pairs = || nodes.iter().enumerate().flat_map(|(at, later)| nodes[..at].iter().map(move |first| (first, later)));
    let in_pairs = |rule: fn(&Node, &Node) -> Option<String>| {
        pairs().find_map(|(first, later)| Some((later.0, rule(first, later)?)))
    };
    let in_nodes =
        |rule: fn(&Node, &[Node]) -> Option<String>| nodes.iter().find_map(|node| Some((node.0, rule(node, &nodes)?)));
    // Of several rules about the same entry, the first says the most.
    let found = [
        in_pairs(log_matching).or_else(|| in_pairs(two_leaders)).or_else(|| no_history(settings)),
        in_pairs(different_commits).or_else(|| in_nodes(no_majority)).or_else(|| in_nodes(unsafe_commit)),
        in_pairs(different_members),
        in_nodes(vote_for_outsider).or_else(|| in_nodes(vote_without_candidate)),
        settings::impossible_terms(&nodes),
    ];
    found.into_iter().flatten().map(as_warning).collect()
}

fn no_history(settings: &Settings) -> Option<(NodeId, String)> {
    match reachability::decide(&given_logs(settings).ok()?) {
        Verdict::Unreachable(obstacle) => Some((obstacle.node, obstacle.text)),
        Verdict::Reachable(_) | Verdict::Undecided => None,
    }
}

/// How many entries two logs share from their start.
fn shared(one: &InitialState, other: &InitialState) -> usize {
    one.slots.iter().zip(&other.slots).take_while(|(one, other)| one == other).count()
}

fn log_matching((a, one): &Node, (b, other): &Node) -> Option<String> {
    let from = (shared(one, other) + 1).max(one.snapshot).max(other.snapshot);
    let mut indexes = from..=one.slots.len().min(other.slots.len());
    let index = indexes.find(|index| one.slots[index - 1].0 == other.slots[index - 1].0)?;
    let term = one.slots[index - 1].0;
    Some(format!(
        "{a} and {b} both have entry {index} of term {term}, but their logs differ up to there (Log Matching, §5.3)"
    ))
}

fn two_leaders((a, one): &Node, (b, other): &Node) -> Option<String> {
    // In a snapshot, nobody knows where a term begins.
    let term_starts = |state: &InitialState| -> Vec<(u64, usize)> {
        let term_at = |index: usize| index.checked_sub(1).map_or(0, |position| state.slots[position].0);
        let indexes = state.snapshot + 1..=state.slots.len();
        indexes.filter(|index| term_at(index - 1) < term_at(*index)).map(|index| (term_at(index), index)).collect()
    };
    let other_starts = term_starts(other);
    term_starts(one).into_iter().find_map(|(term, own)| {
        let same_term = other_starts.binary_search_by_key(&term, |(term, _)| *term).ok()?;
        let (_, index) = other_starts[same_term];
        (index != own).then(|| {
            format!(
                "term {term} begins at entry {own} on {a} and at entry {index} on {b}, so it had two leaders (Election \
                 Safety, §5.2)"
            )
        })
    })
}

fn different_commits((a, one): &Node, (b, other): &Node) -> Option<String> {
    let index = one.commit.min(other.commit);
    (shared(one, other) < index).then(|| {
        format!("{a} and {b} both have a commitIndex of at least {index}, but their logs differ up to there (§5.4.3)")
    })
}

/// The nodes that have all entries up to the commit index of this one.
fn holders<'a>(state: &'a InitialState, nodes: &'a [Node]) -> impl Iterator<Item = &'a Node> {
    nodes.iter().filter(|(_, other)| shared(state, other) >= state.commit)
}

fn no_majority((id, state): &Node, nodes: &[Node]) -> Option<String> {
    let index = state.commit;
    let ids = holders(state, nodes).map(|(id, _)| *id).collect::<NodeSet>();
    // The leader may have counted the members of a later entry.
    let mut members = holders(state, nodes).flat_map(|(_, holder)| holder.members_from(index));
    (!members.any(|members| members.is_majority(ids))).then(|| {
        format!("{id}'s commitIndex is {index}, but that entry is only on {ids}, which is not a majority (§5.3)")
    })
}

fn unsafe_commit((id, state): &Node, nodes: &[Node]) -> Option<String> {
    let index = state.commit;
    nodes.iter().filter(|(_, other)| shared(state, other) < index).find_map(|(candidate, other)| {
        let members = other.members_after(other.slots.len());
        let willing = nodes.iter().filter(|(_, voter)| voter.log_end() <= other.log_end()).map(|(id, _)| *id);
        let votes = willing.collect::<NodeSet>().and(members.electorate());
        (votes.contains(*candidate) && members.is_majority(votes)).then(|| {
            format!(
                "{id}'s commitIndex is {index}, but {candidate} lacks this entry and can win with the votes of \
                 {votes} (Leader Completeness, §5.4)"
            )
        })
    })
}

fn different_members((a, one): &Node, (b, other): &Node) -> Option<String> {
    let index = one.snapshot.max(other.snapshot);
    let members = (shared(one, other) >= index).then(|| (one.members_after(index), other.members_after(index)));
    let (first, second) = members.filter(|(first, second)| first != second)?;
    Some(format!(
        "{a} has the members {first} and {b} has {second}, but no entry changes them: write the change into the log, \
         such as `{} members {second}` (§6)",
        other.current_epoch().max(1)
    ))
}

fn vote_for_outsider((id, state): &Node, nodes: &[Node]) -> Option<String> {
    let candidate = state.vote?;
    let mut members = nodes.iter().flat_map(|(_, state)| state.members_from(0));
    (!members.any(|members| members.electorate().contains(candidate)))
        .then(|| format!("{id} has voted for {candidate}, which is not a voter in any log (§6)"))
}

fn vote_without_candidate((id, state): &Node, nodes: &[Node]) -> Option<String> {
    let (candidate, other) = nodes.iter().find(|(id, _)| Some(*id) == state.vote)?;
    let voted_in = state.current_epoch();
    let own = other.current_epoch();
    let but = match other.vote {
        _ if own < voted_in => format!("is only in term {own}"),
        Some(vote) if own == voted_in && vote != *candidate => format!("has voted for {vote} and not for itself"),
        _ => return None,
    };
    Some(format!("{id} has voted for {candidate} in term {voted_in}, but {candidate} {but} (§5.2)"))
}
