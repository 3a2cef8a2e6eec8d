//! What logs allow, by trying everything.

use std::collections::BTreeSet;

use crate::exercise::{ExerciseEvent, ExerciseQuestion};
use crate::reachability::rules::{receive, would_vote};
use crate::reachability::{self, Log, Verdict};

/// The log of the node with this name.
pub(super) fn log<'a>(question: &'a ExerciseQuestion, name: &str) -> &'a Log {
    &question.nodes.iter().find(|node| node.name == name).expect("a choice names a node").log
}

/// Whether there is a run after which some of five nodes have these logs. The others have empty logs, so they vote for
/// every candidate.
pub(super) fn can_exist(logs: &[&Log]) -> bool {
    let mut cluster: Vec<Log> = logs.iter().map(|log| (*log).clone()).collect();
    cluster.resize(5, Log::new());
    matches!(reachability::decide(&cluster), Verdict::Reachable(_))
}

/// All sets of more than half of the nodes, as lists of places.
fn majorities(nodes: usize) -> Vec<Vec<usize>> {
    let sets = (0..1_u32 << nodes).map(|bits| (0..nodes).filter(|node| bits & 1 << node != 0).collect());
    sets.filter(|set: &Vec<usize>| set.len() > nodes - set.len()).collect()
}

pub(super) fn can_win(question: &ExerciseQuestion, name: &str) -> bool {
    let nodes = &question.nodes;
    let candidate = log(question, name);
    majorities(nodes.len())
        .iter()
        .any(|set| set.iter().all(|place| !nodes[*place].is_down && would_vote(&nodes[*place].log, candidate)))
}

/// How many entries of the first node each future leader has. Tries every leader of every later election, and every
/// part of its log that each node can get from it.
pub(super) fn safe_entries(question: &ExerciseQuestion) -> usize {
    let first: Vec<Log> = question.nodes.iter().map(|node| node.log.clone()).collect();
    let majorities = majorities(first.len());
    let mut safe = first[0].len();
    let mut seen = BTreeSet::new();
    let mut open = vec![first.clone()];
    while let Some(logs) = open.pop() {
        for leader in &logs {
            if !majorities.iter().any(|set| set.iter().all(|voter| would_vote(&logs[*voter], leader))) {
                continue;
            }
            while !leader.starts_with(&first[0][..safe]) {
                safe -= 1;
            }
            for (follower, part) in (0..logs.len()).flat_map(|node| (1..=leader.len()).map(move |part| (node, part))) {
                let mut after = logs.clone();
                receive(&mut after[follower], &leader[..part]);
                // It does not matter which node has which log.
                after.sort_unstable();
                if seen.insert(after.clone()) {
                    open.push(after);
                }
            }
        }
    }
    safe
}

/// The last entry of the leader's term that some majority has; 0 if there is none.
pub(super) fn commit_index(question: &ExerciseQuestion) -> usize {
    let leader = &question.nodes[0];
    let has = |place: usize, index: usize| {
        let matched = question.nodes[place].match_index;
        matched.is_none_or(|matched| matched >= index as u64)
    };
    let is_committed = |index: &usize| {
        Some(leader.log[index - 1]) == leader.term
            && majorities(question.nodes.len()).iter().any(|set| set.iter().all(|place| has(*place, *index)))
    };
    (1..=leader.log.len()).rev().find(is_committed).unwrap_or(0)
}

/// Whether the events lead to the logs that are shown if they happen in this order.
pub(super) fn leads_to_logs(question: &ExerciseQuestion, order: &str) -> bool {
    let mut logs: Vec<Log> = vec![Vec::new(); question.nodes.len()];
    for (term, number) in (1..).zip(order.split(' ')) {
        let event = &question.events[number.parse::<usize>().expect("the number of an event") - 1];
        let ExerciseEvent::Term { leader, followers } = event else { unreachable!("each event is a term") };
        let leader = usize::from(*leader) - 1;
        let wins = |set: &Vec<usize>| set.iter().all(|voter| would_vote(&logs[*voter], &logs[leader]));
        if !majorities(logs.len()).iter().any(wins) {
            return false;
        }
        logs[leader].push(term);
        for follower in followers {
            logs[usize::from(*follower) - 1] = logs[leader].clone();
        }
    }
    logs.iter().zip(&question.nodes).all(|(log, node)| *log == node.log)
}
