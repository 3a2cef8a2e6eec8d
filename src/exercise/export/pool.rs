//! Searches the seeds for the variants of one kind and level.

use std::collections::BTreeSet;

use super::balance::select;
use super::guessing::{AnswerKey, Grader, Odds};
use super::html;
use crate::exercise::{AnswerForm, AnyExercise, AnyKind, AnyQuestion};
use crate::rng::StableHasher;

/// Different exercises of one kind and level. Each student gets one of them.
pub(crate) struct Pool {
    pub(crate) kind: AnyKind,
    pub(crate) level: u8,
    pub(crate) variants: Vec<Variant>,
    /// How many different exercises there were to choose from.
    pub(crate) candidates: usize,
    /// The last seed that was tried.
    pub(crate) last_seed: u32,
}

/// An exercise without its texts, which would take hundreds of megabytes in a large export.
#[derive(Clone, Copy)]
pub(crate) struct Variant {
    pub(super) seed: u32,
    key: AnswerKey,
}

impl Pool {
    /// Up to `count` exercises from `first_seed` on, without those that repeat an earlier one or are ambiguous.
    ///
    /// If blind ticking pays on the first `count`, it chooses among twice as many, and so on. Once the seeds are used
    /// up, it settles for fewer variants if those are balanced.
    pub(crate) fn generate(kind: AnyKind, level: u8, first_seed: u32, count: usize) -> Pool {
        let mut seeds = (first_seed..=u32::MAX).take(max_seeds(count));
        let mut last_seed = first_seed;
        let mut seen = BTreeSet::new();
        let mut candidates = Vec::new();

        let mut wanted = count;
        let selection = loop {
            while candidates.len() < wanted
                && let Some(seed) = seeds.next()
            {
                let exercise = kind.generate(seed, level);
                if !is_ambiguous(&exercise.question) && seen.insert(fingerprint(&exercise.question)) {
                    candidates.push(Variant { seed, key: AnswerKey::of(&exercise.question) });
                }
                last_seed = seed;
            }

            let keys: Vec<AnswerKey> = candidates.iter().map(|candidate| candidate.key).collect();
            let selection = select(&keys, count);
            let is_complete = selection.is_balanced && selection.positions.len() == count;
            let is_out_of_seeds = candidates.len() < wanted;
            if is_complete || is_out_of_seeds {
                break selection;
            }
            wanted *= 2;
        };

        let variants = selection.positions.iter().map(|position| candidates[*position]).collect();
        Pool { kind, level, variants, candidates: candidates.len(), last_seed }
    }

    /// `who-can-win, level 2`.
    pub(crate) fn name(&self) -> String {
        format!("{}, level {}", self.kind, self.level)
    }

    /// Generates the variants again, one at a time.
    pub(super) fn exercises(&self) -> impl Iterator<Item = AnyExercise> {
        self.variants.iter().map(|variant| self.kind.generate(variant.seed, self.level))
    }

    pub(crate) fn odds(&self, grader: Grader) -> Odds {
        Odds::of(self.variants.iter().map(|variant| variant.key), grader)
    }

    /// The choice that is right in every exercise of this kind and level, if that makes every selection easy to guess.
    pub(crate) fn giveaway(&self) -> Option<&'static str> {
        match (self.kind.name(), self.level) {
            // Safe entries are a prefix of the log, and every question has a right choice.
            ("safe-to-apply", _) => Some("entry 1 is always safe"),
            ("protocols", 1 | 2) => Some("eventual consistency always serves the write"),
            _ => None,
        }
    }
}

/// Some kinds have few different exercises or rare answer keys, so the search needs an end. A small pool gets more
/// seeds for each variant, because its keys are more uneven by chance.
fn max_seeds(count: usize) -> usize {
    (20 * count).min(5 * count + 450)
}

/// Two orders can be right, but Canvas is made for questions of one choice with one right answer.
fn is_ambiguous(question: &AnyQuestion) -> bool {
    question.form != AnswerForm::Several && question.answer().len() > 1
}

/// The same choices in another order make no other exercise.
fn fingerprint(question: &AnyQuestion) -> u64 {
    let choices: BTreeSet<&String> = question.choices.iter().map(|choice| &choice.id).collect();
    StableHasher::of(&(html::question(question), choices))
}
