//! Solves exercises again, from what the learner sees. It is slow and simple on purpose: it tries every majority, every
//! future and every order, and it shares no code with Raft or with the generators. It shares its model of logs
//! with `reachability`.

mod clusters;
mod elections;
mod faults;
mod histories;
mod later;
mod node;

use std::collections::BTreeSet;

use super::{AnswerForm, AnyExercise, AnyKind, AnyQuestion, Exercise, ExerciseKind, ExerciseQuestion, MAX_LEVEL};

/// Checks the exercises with the seeds from 0 to `count - 1` on every level.
///
/// # Errors
///
/// The first problem, with the exercise.
pub fn check_kind(kind: ExerciseKind, count: u32) -> Result<(), String> {
    check_each(kind.name(), count, |seed, level| check(&Exercise::generate(kind, seed, level)))
}

/// As [`check_kind`].
pub fn check_any_kind(kind: AnyKind, count: u32) -> Result<(), String> {
    match kind.variant() {
        Some(kind) => check_kind(kind, count),
        None => check_each(kind.name(), count, |seed, level| check_later(&kind.generate(seed, level))),
    }
}

fn check_each(kind: &str, count: u32, check: impl Fn(u32, u8) -> Result<(), String>) -> Result<(), String> {
    for level in 1..=MAX_LEVEL {
        for seed in 0..count {
            check(seed, level).map_err(|problem| format!("{kind}, level {level}, seed {seed}: {problem}"))?;
        }
    }
    Ok(())
}

/// Checks that an exercise has the right answer, that it is neither trivial nor ambiguous, and that its texts are
/// sentences.
///
/// # Errors
///
/// One sentence.
pub fn check(exercise: &Exercise) -> Result<(), String> {
    compare(&exercise.question.clone().into(), &solve(exercise.kind, &exercise.question))
}

/// As [`check`], for a kind that [`ExerciseKind`] does not have.
pub fn check_later(AnyExercise { kind, question, .. }: &AnyExercise) -> Result<(), String> {
    let is_right = match *kind {
        "safe-read" => later::may_read,
        "retry" => later::follows_from_retries,
        "snapshot" => later::follows_from_snapshot,
        "quorum" => later::is_quorum,
        "protocols" => later::holds_for_protocol,
        _ => return Err(format!("`{kind}` has no solver for texts")),
    };
    let ids = question.choices.iter().map(|choice| choice.id.as_str());
    compare(question, &ids.filter(|id| is_right(question, id)).collect::<Vec<_>>())
}

/// Checks a question against the solver's answer.
fn compare(question: &AnyQuestion, answer: &[&str]) -> Result<(), String> {
    let right = question.answer();
    if right != answer {
        return Err(format!("the answer is {right:?}, but the solver finds {answer:?}"));
    }
    let ids: BTreeSet<&str> = question.choices.iter().map(|choice| choice.id.as_str()).collect();
    if ids.len() < question.choices.len() {
        return Err("two choices are equal".to_string());
    }
    let is_trivial = right.is_empty() || right.len() == ids.len();
    let is_ambiguous = matches!(question.form, AnswerForm::One | AnswerForm::Number) && right.len() > 1;
    if is_trivial || is_ambiguous {
        return Err(format!("{} of {} choices are right", right.len(), ids.len()));
    }
    let reasons = question.choices.iter().map(|choice| &choice.reason);
    for text in reasons.chain(&question.events).chain([&question.text]) {
        if !text.ends_with(['.', '?']) {
            return Err(format!("`{text}` does not end like a sentence"));
        }
    }
    Ok(())
}

/// The right choices.
fn solve(kind: ExerciseKind, question: &ExerciseQuestion) -> Vec<&str> {
    let is_right: Box<dyn Fn(&str) -> bool + '_> = match kind {
        ExerciseKind::LegalLog => Box::new(|name| clusters::can_exist(&[clusters::log(question, name)])),
        ExerciseKind::Coexist => {
            Box::new(|name| clusters::can_exist(&[&question.nodes[0].log, clusters::log(question, name)]))
        }
        ExerciseKind::WhoCanWin => Box::new(|name| clusters::can_win(question, name)),
        ExerciseKind::SafeToApply => {
            let safe = clusters::safe_entries(question);
            Box::new(move |index| number(index) <= safe)
        }
        ExerciseKind::CommitIndex => {
            let committed = clusters::commit_index(question);
            Box::new(move |index| number(index) == committed)
        }
        ExerciseKind::WhatNext => Box::new(|log| node::log_afterwards(question) == log),
        ExerciseKind::BrokenRule => Box::new(|mistake| node::explains(mistake, question)),
        ExerciseKind::OrderSteps => Box::new(|order| clusters::leads_to_logs(question, order)),
        ExerciseKind::MakeItHappen => Box::new(|fault| faults::reaches_goal(question, fault)),
        ExerciseKind::Availability => Box::new(|client| faults::waits(question, client)),
        ExerciseKind::SplitVote => Box::new(|server| elections::winner(question) == server),
        ExerciseKind::Linearizable => Box::new(|value| histories::can_get(question, value)),
    };
    question.choices.iter().map(|choice| choice.id.as_str()).filter(|id| is_right(id)).collect()
}

fn number(text: &str) -> usize {
    text.parse().expect("the choices are numbers")
}
