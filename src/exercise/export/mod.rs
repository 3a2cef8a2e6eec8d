//! Exercises as questions for a learning management system, which then draws one for each student and grades it.
//!
//! Every form of answer becomes multiple choice, as in the page. The choices keep their order, because they follow the
//! rows of a table or are sorted. Students see no name of a question, so only the name has the seed, which leads to the
//! answer.

mod html;
pub(crate) mod moodle;
pub(crate) mod qti;

use std::collections::BTreeSet;

use super::{AnswerForm, AnyExercise, AnyKind};

/// Some kinds have few different exercises, so the search for them needs an end.
const SEEDS_PER_VARIANT: usize = 5;

/// Different exercises of one kind and level. Each student gets one of them.
pub(crate) struct Pool {
    /// `who-can-win, level 2`.
    pub(crate) name: String,
    pub(crate) variants: Vec<AnyExercise>,
    /// The last seed that was tried.
    pub(crate) last_seed: u32,
}

impl Pool {
    /// Up to `count` exercises from `first_seed` on, without those that repeat an earlier one or are ambiguous.
    pub(crate) fn generate(kind: AnyKind, level: u8, first_seed: u32, count: usize) -> Pool {
        let mut pool = Pool { name: format!("{kind}, level {level}"), variants: Vec::new(), last_seed: first_seed };
        let mut seen = BTreeSet::new();
        for seed in (first_seed..=u32::MAX).take(count * SEEDS_PER_VARIANT) {
            let exercise = kind.generate(seed, level);
            let question = &exercise.question;
            // Two orders can be right, but Canvas is made for questions of one choice with one right answer.
            let is_ambiguous = !is_several(&exercise) && question.answer().len() > 1;
            // The same choices in another order make no other exercise.
            let choices: BTreeSet<String> = question.choices.iter().map(|choice| choice.id.clone()).collect();
            if !is_ambiguous && seen.insert((html::question(question), choices)) {
                pool.variants.push(exercise);
            }
            pool.last_seed = seed;
            if pool.variants.len() == count {
                break;
            }
        }
        pool
    }
}

/// The arguments that print this exercise again: `who-can-win --level 2 --seed 7`.
fn name_of(AnyExercise { kind, level, seed, .. }: &AnyExercise) -> String {
    format!("{kind} --level {level} --seed {seed}")
}

/// Whether a student can tick more than one choice.
fn is_several(exercise: &AnyExercise) -> bool {
    exercise.question.form == AnswerForm::Several
}

#[cfg(test)]
mod tests {
    use super::*;

    /// No generator writes such characters yet.
    #[test]
    fn markup_in_a_text_stays_text() {
        const TEXT: &str = "a < b && \"c\" ]]> <i>";
        let mut pool = Pool::generate(AnyKind::all().next().expect("a kind"), 1, 1, 1);
        let question = &mut pool.variants[0].question;
        question.text = TEXT.to_string();
        question.events[0] = TEXT.to_string();
        question.choices[0].id = TEXT.to_string();
        question.choices[0].reason = TEXT.to_string();

        let texts = |xml: &str| -> Vec<String> {
            let document = roxmltree::Document::parse(xml).expect(xml);
            document
                .descendants()
                .filter(|node| node.is_text())
                .filter_map(|node| node.text())
                .map(String::from)
                .collect()
        };
        let in_moodle = texts(&moodle::xml(&[pool]));
        let shown = in_moodle.iter().flat_map(|html| texts(&format!("<div>{html}</div>")));
        assert_eq!(shown.filter(|text| text == TEXT).count(), 5, "the choice is also among the reasons");
    }
}
