//! Which logs are possible: alone, and together with another log. The answers come from the rules of the paper, since
//! no run can prove that something is impossible.

use super::draft::{Draft, DraftChoice};
use super::draw::Draw;
use super::question::{AnswerForm, ExerciseNode, ExerciseQuestion};
use super::wording::{Wording, say};

/// The names of logs that belong to no certain node.
const NAMES: [&str; 4] = ["a", "b", "c", "d"];

fn named(logs: &[Vec<u64>]) -> Vec<ExerciseNode> {
    logs.iter().zip(NAMES).map(|(log, name)| ExerciseNode::new(name, log)).collect()
}

/// Asks which of up to four logs a node can have. A term of 0 stands for a missing entry.
pub fn legal_log(logs: &[Vec<u64>]) -> ExerciseQuestion {
    ask_legal_log(logs).into_english()
}

fn ask_legal_log(logs: &[Vec<u64>]) -> Draft {
    let choice = |(log, name): (&Vec<u64>, &str)| {
        let problem = legality_problem(log);
        let skips = log.first().is_some_and(|first| *first > 1) || log.windows(2).any(|pair| pair[1] > pair[0] + 1);
        let reason = if skips {
            say!(
                "legal-log.skips-term",
                "Terms never decrease. A log can skip a term, for example one whose leader added no entry."
            )
        } else {
            say!("legal-log.legal", "Terms never decrease, and no entry is missing.")
        };
        DraftChoice { id: Wording::plain(name), is_right: problem.is_none(), reason: problem.unwrap_or(reason) }
    };
    let choices = logs.iter().zip(NAMES).map(choice).collect();
    let text =
        say!("legal-log.question", "Each row is a log, with the term of each entry. Which of them can a server have?");
    Draft { nodes: named(logs), ..Draft::new(text, AnswerForm::Several, choices) }
}

/// Why no node can have this log (§5.3).
fn legality_problem(log: &[u64]) -> Option<Wording> {
    let ends = log.iter().rposition(|term| *term > 0).map_or(0, |last| last + 1);
    if let Some(gap) = log[..ends].iter().position(|term| *term == 0) {
        return Some(say!("legal-log.gap", "Entry {index} is missing. A log has no gaps.", index = gap + 1));
    }
    let fall = log.windows(2).position(|pair| pair[1] < pair[0])?;
    Some(say!(
        "legal-log.term-decreases",
        "Entry {index} has term {term}, and the next one has term {next_term}. Terms never decrease.",
        index = fall + 1,
        term = log[fall],
        next_term = log[fall + 1]
    ))
}

/// Draws a log whose terms never fall.
fn draw_log(draw: &mut Draw, length: u64, highest_step: u64) -> Vec<u64> {
    let mut term = draw.between(1, highest_step);
    let mut next = |_| {
        term += if draw.coin() { draw.between(1, highest_step) } else { 0 };
        term
    };
    (0..length).map(&mut next).collect()
}

/// How many logs a question of this level offers, and how many entries they have at most.
fn count_and_length(level: u8) -> (usize, u64) {
    match level {
        1 => (3, 4),
        2 => (4, 5),
        _ => (4, 7),
    }
}

pub(super) fn draw_legal_log(draw: &mut Draw, level: u8) -> Option<Draft> {
    let (count, length) = count_and_length(level);
    let highest_step = if level == 1 { 1 } else { 2 };
    let mut logs: Vec<Vec<u64>> = Vec::new();
    for _ in 0..count {
        let mut log = draw_log(draw, length, highest_step);
        // Some logs get a flaw at an inner entry: a term that is too high, a gap, or a next term that is too low.
        let place = draw.place(log.len() - 2) + 1;
        match draw.between(0, 3) {
            // The wrong term is often one that was already in the log.
            0 => log[place] = log[place + 1].max(log[place - 1]) + 1,
            1 if level > 1 => log[place] = 0,
            2 if log[place] > 1 => log[place + 1] = log[place] - 1,
            _ => {}
        }
        if logs.contains(&log) {
            return None;
        }
        logs.push(log);
    }
    Some(ask_legal_log(&logs))
}

/// Asks which of up to four logs can exist at the same time as the log of n1. Each is compared with that log alone.
pub fn coexist(log: &[u64], others: &[Vec<u64>]) -> ExerciseQuestion {
    ask_coexist(log, others).into_english()
}

fn ask_coexist(log: &[u64], others: &[Vec<u64>]) -> Draft {
    let choice = |(other, name): (&Vec<u64>, &str)| {
        let conflict = conflict(log, other);
        let id = Wording::plain(name);
        DraftChoice { id, is_right: conflict.is_none(), reason: conflict.unwrap_or_else(|| why_compatible(log, other)) }
    };
    let choices = others.iter().zip(NAMES).map(choice).collect();
    let text =
        say!("coexist.question", "n1 has the first log. Which of the others can another server have at the same time?");
    let nodes = [vec![ExerciseNode::new("n1", log)], named(others)].concat();
    Draft { nodes, ..Draft::new(text, AnswerForm::Several, choices) }
}

/// How many entries two logs have in common at their beginning.
pub(super) fn common(one: &[u64], other: &[u64]) -> usize {
    one.iter().zip(other).take_while(|(one, other)| one == other).count()
}

/// Why two logs cannot exist together. After the entry at which they part, they can have no term in common: a term has
/// one leader, and it adds all its entries to one log (§5.3).
fn conflict(one: &[u64], other: &[u64]) -> Option<Wording> {
    let start = common(one, other);
    let term = one[start..].iter().find(|term| other[start..].contains(term))?;
    let same_place = one.iter().zip(other).skip(start).position(|(one, other)| one == other);
    let differing = start + 1;
    Some(match same_place {
        Some(offset) => say!(
            "coexist.same-entry",
            "Both have term {term} at entry {index}, so all entries before it must be equal. Entry {differing} \
             differs.",
            term = one[start + offset],
            index = differing + offset,
            differing
        ),
        None => say!(
            "coexist.same-term",
            "Both have entries of term {term}, which come from one leader with one log. But entry {differing} differs.",
            term,
            differing
        ),
    })
}

/// Why two logs can exist together.
fn why_compatible(one: &[u64], other: &[u64]) -> Wording {
    match common(one, other) {
        start if start == one.len() || start == other.len() => {
            say!("coexist.prefix", "One log is a prefix of the other.")
        }
        0 => say!(
            "coexist.no-common-term",
            "They have no term in common, and leaders of different terms can put different entries at one index."
        ),
        index => say!(
            "coexist.common-start",
            "They are equal up to entry {index}. After that, they have no term in common.",
            index
        ),
    }
}

pub(super) fn draw_coexist(draw: &mut Draw, level: u8) -> Option<Draft> {
    let (count, length) = count_and_length(level);
    let log = draw_log(draw, length, 2);
    let mut others: Vec<Vec<u64>> = Vec::new();
    for _ in 0..count {
        // The other log begins in the same way.
        let start = draw.place(log.len());
        let mut other = log[..start].to_vec();
        let mut term = log[..start].last().copied().unwrap_or(1);
        for _ in 0..draw.between(1, length - start as u64) {
            term += draw.between(0, 2);
            other.push(term);
        }
        if other == log || others.contains(&other) {
            return None;
        }
        others.push(other);
    }
    Some(ask_coexist(&log, &others))
}
