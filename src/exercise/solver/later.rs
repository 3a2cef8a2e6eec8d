//! Reads, retries, snapshots, quorums and other protocols, solved from the words of the question.

use std::collections::{BTreeMap, BTreeSet};

use crate::exercise::AnyQuestion;

/// The numbers in a text, also those in names such as `n3`.
fn numbers(text: &str) -> Vec<usize> {
    text.split(|letter: char| !letter.is_ascii_digit()).filter_map(|digits| digits.parse().ok()).collect()
}

/// The numbers between two parts of a text. An empty part is its beginning.
fn between(text: &str, start: &str, end: &str) -> Vec<usize> {
    let (_, rest) = text.split_once(start).expect("a known wording");
    numbers(rest.split(end).next().unwrap_or(rest))
}

fn is_majority(group: &[usize], voters: &[usize]) -> bool {
    voters.iter().filter(|voter| group.contains(voter)).count() * 2 > voters.len()
}

/// The steps of ReadIndex (dissertation, §6.4).
pub(super) fn may_read(question: &AnyQuestion, choice: &str) -> bool {
    let servers: Vec<usize> = (1..=between(&question.text, "leads", "servers")[0]).collect();
    let confirms = |followers: Vec<usize>| is_majority(&[followers, vec![1]].concat(), &servers);
    let Some(leader) = question.nodes.first() else {
        let is_enough = |count: &usize| {
            let late = question.events[..*count].iter().filter(|event| event.ends_with("to round 2."));
            confirms(late.map(|event| numbers(event)[1]).collect())
        };
        return (1..=question.events.len()).find(is_enough) == Some(numbers(choice)[0]);
    };
    let commit = numbers(choice)[0];
    let applied = choice.split_once("lastApplied").map_or(commit, |(_, index)| numbers(index)[0]);
    Some(leader.log[commit - 1]) == leader.term && confirms(between(choice, "round 2", ";")) && applied >= commit
}

/// With sessions, only the first copy of a request counts, and each copy has its reply.
pub(super) fn follows_from_retries(question: &AnyQuestion, choice: &str) -> bool {
    let has_sessions = !question.text.contains("no sessions");
    let overwrites = question.text.contains("overwrites");
    let mut value = None;
    let mut first_replies = BTreeMap::new();
    let mut replies = Vec::new();
    for event in &question.events {
        if !has_sessions || !first_replies.contains_key(event) {
            let new = numbers(event).get(2).copied();
            let succeeds = overwrites || new.is_some() != value.is_some();
            if succeeds {
                value = new;
            }
            first_replies.insert(event, succeeds);
        }
        replies.push(first_replies[event]);
    }
    let number = numbers(choice).first().copied();
    match number {
        Some(index) if choice.starts_with("entry") => replies[index - 1],
        _ => number == value,
    }
}

/// The rules of §7, on whole logs.
pub(super) fn follows_from_snapshot(question: &AnyQuestion, choice: &str) -> bool {
    let leader = &question.nodes[0];
    let nodes = &question.nodes;
    let copies = |index: usize| nodes.iter().filter(|node| node.log.starts_with(&leader.log[..index])).count();
    let Some(follower) = nodes.iter().find(|node| node.name == choice) else {
        let commits = |index: &usize| copies(*index) * 2 > nodes.len() && Some(leader.log[index - 1]) == leader.term;
        return (1..=leader.log.len()).rfind(commits) == Some(numbers(choice)[0]);
    };
    let end = between(&question.text, "up to entry", "with")[0];
    assert!(copies(end) * 2 > nodes.len(), "a snapshot has only committed entries");
    let has_all = follower.log.starts_with(&leader.log[..end]);
    if question.text.contains("need InstallSnapshot") { !has_all } else { has_all && follower.log.len() > end }
}

/// Counts voters, and tries every way to split the servers in two.
pub(super) fn is_quorum(question: &AnyQuestion, choice: &str) -> bool {
    let text = &question.text;
    let group = numbers(choice);
    if text.contains("learners") {
        return is_majority(&group, &between(text, "", "are voters"));
    }
    if text.contains("directly") {
        let old = numbers(text);
        let all: BTreeSet<usize> = old.iter().chain(&group).copied().collect();
        // Bit n says on which side server n is.
        let splits = 1_usize << (all.last().expect("there are servers") + 1);
        return (0..splits).any(|bits| {
            let (one, other): (Vec<usize>, Vec<usize>) = all.iter().partition(|server| (bits >> **server) & 1 == 1);
            is_majority(&one, &old) && is_majority(&other, &group)
        });
    }
    let old = between(text, "old voters are", "new");
    let new = between(text, "new ones are", ".");
    let is_joint = !text.contains("is the new one");
    if is_joint { is_majority(&group, &new) && is_majority(&group, &old) } else { is_majority(&group, &new) }
}

/// Counts the servers that a client reaches.
pub(super) fn holds_for_protocol(question: &AnyQuestion, choice: &str) -> bool {
    let text = &question.text;
    let servers = numbers(text)[1];
    let serves = |reached: usize| match choice {
        _ if choice.contains("eventual") => reached > 0,
        _ if choice.contains("two-phase") => reached == servers,
        _ => reached * 2 > servers,
    };
    if text.contains("reads x") {
        let writer = between(text, "c2 reaches", "tries");
        let reader = between(text, "which reaches", "reads");
        let value = serves(reader.len()).then_some(if writer == reader { 2 } else { 1 });
        return numbers(choice).get(1).copied() == value;
    }
    serves(if choice.contains("reaches") {
        numbers(choice).len() - 1
    } else if text.contains("partition") {
        between(text, "together with", "from").len()
    } else {
        servers - between(text, "same data.", "crash").len()
    })
}
