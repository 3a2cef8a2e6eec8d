//! What a leader can commit. A real leader counts the copies.

use super::draft::{Draft, DraftChoice};
use super::draw::Draw;
use super::question::{AnswerForm, ExerciseNode, ExerciseQuestion};
use super::raft_node::RaftNode;
use super::wording::{Wording, say};
use crate::quorum::reached_by_majority;

/// n1 as the leader of the last term of its log, after it has heard the `matchIndex` of each other node. With its
/// `commitIndex`.
pub(super) fn leader_with(log: &[u64], matches: &[u64]) -> (RaftNode, u64) {
    let term = log.last().copied().unwrap_or(1);
    let earlier: Vec<u64> = log.iter().copied().filter(|entry| *entry < term).collect();
    let mut leader = RaftNode::new(1, matches.len() + 1, term - 1, &earlier, "");
    leader.lead((log.len() - earlier.len()) as u64);
    let committed = (2..).zip(matches).map(|(other, index)| leader.hear_match(other, *index)).max().unwrap_or(0);
    (leader, committed)
}

/// Asks for the `commitIndex` of n1, which leads the last term of its log. `matches` has the `matchIndex` of each other
/// node.
pub fn commit_index(log: &[u64], matches: &[u64]) -> ExerciseQuestion {
    ask_commit_index(log, matches).into_english()
}

fn ask_commit_index(log: &[u64], matches: &[u64]) -> Draft {
    let total = matches.len() + 1;
    let term = log.last().copied().unwrap_or(1);
    let (_, committed) = leader_with(log, matches);

    let majority = total / 2 + 1;
    let choice = |index: u64| {
        let copies = 1 + matches.iter().filter(|matched| **matched >= index).count();
        let is_old = (1..).zip(log).any(|(place, entry)| place == index && *entry < term);
        let reason = if index == committed && index == 0 {
            say!(
                "commit-index.none",
                "No entry from term {term} is on {majority} of {total} servers.",
                term,
                majority,
                total
            )
        } else if index == committed {
            say!(
                "commit-index.right",
                "Entry {index} is on {copies} of {total} servers, and it is from term {term}.",
                index,
                copies,
                total,
                term
            )
        } else if index < committed {
            say!(
                "commit-index.too-low",
                "Entry {index} is committed, too. It is from term {term}, and a majority has it.",
                index = committed,
                term
            )
        } else if copies < majority {
            say!("commit-index.too-few", "Entry {index} is on only {copies} of {total} servers.", index, copies, total)
        } else if is_old {
            say!(
                "commit-index.older-term",
                "A leader counts copies only for entries from its own term. Entry {index} is older.",
                index
            )
        } else {
            say!("commit-index.majority", "A majority has entry {index}.", index)
        };
        DraftChoice { id: Wording::plain(index), is_right: index == committed, reason }
    };
    let choices = (0..=log.len() as u64).map(choice).collect();
    let leader = ExerciseNode { term: Some(term), is_leader: true, ..ExerciseNode::new("n1", log) };
    let followers = (2..).zip(matches).map(|(number, matched)| ExerciseNode {
        match_index: Some(*matched),
        ..ExerciseNode::new(
            format!("n{number}"),
            &log[..usize::try_from(*matched).map_or(log.len(), |n| n.min(log.len()))],
        )
    });
    let text = say!(
        "commit-index.question",
        "n1 leads term {term}. For each follower, matchIndex says how many of n1's entries it is known to have. The \
         commitIndex of n1 began at 0. What is it now?",
        term
    );
    let nodes = [leader].into_iter().chain(followers).collect();
    Draft { nodes, ..Draft::new(text, AnswerForm::Number, choices) }
}

pub(super) fn draw(draw: &mut Draw, level: u8) -> Option<Draft> {
    let (count, length): (usize, usize) = match level {
        1 => (3, 4),
        2 => (5, 6),
        _ => (7, 7),
    };
    let last_index = length as u64;
    // At the first level, all entries are of one term.
    let older = if level == 1 { 0 } else { draw.between(1, last_index - 2) };
    let mut terms: Vec<u64> = (0..older).map(|_| draw.between(1, 2)).collect();
    terms.sort_unstable();
    let log: Vec<u64> = terms.into_iter().chain(std::iter::repeat(3)).take(length).collect();
    let matches: Vec<u64> = (1..count).map(|_| draw.between(0, last_index)).collect();
    let question = ask_commit_index(&log, &matches);
    let answer: u64 = question.answer().first()?.parse().ok()?;

    // A trap: a majority has an entry, but it is of an older term, so counting replicas gives the wrong answer.
    let on_majority = reached_by_majority(&[matches, vec![last_index]].concat());
    let is_trap = answer != on_majority;
    let wants_trap = level == 3 && draw.pick_once(&[true, false]);
    let is_trivial = answer == last_index || (answer == 0 && !is_trap);
    if is_trivial || is_trap != wants_trap {
        return None;
    }
    Some(question)
}
