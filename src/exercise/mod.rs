//! Exercises for learners: made up from a seed, with the right answer and a reason for every choice.
//!
//! Each kind has a function that draws a small situation, such as the logs of five nodes, and one that asks about it.
//! The answers come from Raft itself where it can answer, from the checker of histories, or else from a rule of the
//! paper. The module `solver` finds them again in a slow and simple way, so that tests can compare both.
//!
//! ```
//! use raft_playground::internals::exercise::{Exercise, ExerciseKind};
//!
//! let exercise = Exercise::generate(ExerciseKind::WhoCanWin, 7, 1);
//! assert_eq!(exercise, Exercise::generate(ExerciseKind::WhoCanWin, 7, 1));
//! assert!(exercise.question.choices.iter().any(|choice| choice.is_right));
//! ```

mod any;
mod availability;
mod broken_rule;
mod commit_index;
mod draft;
mod draw;
mod elections;
#[cfg(all(feature = "cli", not(target_arch = "wasm32")))]
pub(crate) mod export;
mod histories;
mod kind;
mod logs;
mod make_it_happen;
mod order_steps;
mod past;
mod protocols;
mod question;
mod quorums;
mod raft_node;
mod reads;
mod retries;
mod snapshots;
#[cfg(not(target_arch = "wasm32"))]
pub(crate) mod solver;
mod split_vote;
mod what_next;
mod wording;

use serde::Serialize;

use crate::rng::Rng;
use draft::Draft;
use draw::Draw;

#[cfg(not(target_arch = "wasm32"))]
pub(crate) use any::AnyExercise;
pub use any::AnyKind;
pub use commit_index::commit_index;
pub use elections::{safe_to_apply, who_can_win};
pub use kind::ExerciseKind;
pub use logs::{coexist, legal_log};
pub use question::{AnswerForm, AnyQuestion, ExerciseNode, ExerciseQuestion};
#[cfg(not(target_arch = "wasm32"))]
pub(crate) use question::{ExerciseEvent, ExerciseRequest};

/// The highest level of difficulty. The lowest is 1.
pub const MAX_LEVEL: u8 = 3;

/// An exercise with its right answer.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Exercise {
    /// The kind.
    pub kind: ExerciseKind,
    /// The number that the exercise is made from. The same kind, seed and level always give the same exercise.
    pub seed: u32,
    /// The level of difficulty, from 1 to 3.
    pub level: u8,
    /// The situation, the question about it and the right answer.
    pub question: ExerciseQuestion,
}

impl Exercise {
    /// Makes up an exercise. A level outside of 1 to [`MAX_LEVEL`] counts as the nearest one.
    pub fn generate(kind: ExerciseKind, seed: u32, level: u8) -> Exercise {
        let level = level.clamp(1, MAX_LEVEL);
        Exercise { kind, seed, level, question: draw_draft(kind, seed, level).into_english() }
    }
}

fn draw_draft(kind: ExerciseKind, seed: u32, level: u8) -> Draft {
    let draw_question = match kind {
        ExerciseKind::LegalLog => logs::draw_legal_log,
        ExerciseKind::Coexist => logs::draw_coexist,
        ExerciseKind::WhoCanWin => elections::draw_who_can_win,
        ExerciseKind::SafeToApply => elections::draw_safe_to_apply,
        ExerciseKind::CommitIndex => commit_index::draw,
        ExerciseKind::WhatNext => what_next::draw,
        ExerciseKind::BrokenRule => broken_rule::draw,
        ExerciseKind::Linearizable => histories::draw,
        ExerciseKind::OrderSteps => order_steps::draw,
        ExerciseKind::MakeItHappen => make_it_happen::draw,
        ExerciseKind::Availability => availability::draw,
        ExerciseKind::SplitVote => split_vote::draw,
    };
    // Most situations have a boring answer. Then the next attempt draws another one.
    let attempts = (0..).map(|attempt| Draw::new(Rng::new(u64::from(seed)), kind as u64, level, attempt));
    let mut questions = attempts.filter_map(|mut draw| draw_question(&mut draw, level));
    questions.find(Draft::is_worth_asking).expect("the attempts never end")
}
