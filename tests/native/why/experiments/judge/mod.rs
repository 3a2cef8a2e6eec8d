//! Judges what an answer says about its experiments. It plays their scripts as a user would, and looks only at views
//! and at the requests of the clients.
//!
//! `steps.rs` compares a script with its description, `results.rs` checks the good outcome and its times,
//! `same_request.rs` what that outcome is about, `controls.rs` the bad outcome, and `layout.rs` the order and length of
//! the answer.

mod controls;
mod flaw;
mod layout;
mod results;
mod same_request;
mod steps;
mod subject;
mod values;

use std::collections::BTreeSet;

use raft_playground::playground::Playground;
use raft_playground::playground::explain::{Claim, Experiment, Explained};
use raft_playground::scenario::Scenario;

pub(super) use self::flaw::{Check, Flaw};
pub(super) use self::subject::Subject;
use self::values::ClaimValues;
use crate::why::sentences;

/// The flaws of a claim that reports an experiment.
fn experiment_flaws(subject: &Subject, question: &str, claim: &Claim, experiment: &Experiment) -> Vec<Flaw> {
    let copy = match subject.play(experiment) {
        Ok(copy) => copy,
        Err(flaw) => return vec![flaw],
    };
    let verdicts = [
        steps::check(subject, claim, experiment, &copy),
        same_request::check(subject, question, claim, &copy),
        results::check(subject, claim, experiment, &copy),
        controls::check_experiment(subject, question, claim, &copy),
    ];
    verdicts.into_iter().filter_map(Result::err).collect()
}

/// All that is wrong with an answer to a question.
pub(super) fn flaws(subject: &Subject, question: &str, answer: &Explained) -> Vec<Flaw> {
    let mut all = layout::flaws(subject, answer);
    for claim in &answer.claims {
        let found = match &claim.experiment {
            Some(experiment) => experiment_flaws(subject, question, claim, experiment),
            None if claim.kind == "persists" => Vec::from_iter(controls::check_persists(subject, claim).err()),
            None => Vec::new(),
        };
        all.extend(found.into_iter().map(|flaw| flaw.about(claim)));
    }
    all
}

/// The kinds of the claims of an answer, of their results and of their faults.
pub(super) fn kinds_in(answer: &Explained) -> Vec<String> {
    let mut kinds = Vec::new();
    for claim in &answer.claims {
        kinds.extend([claim.kind.to_string(), claim.text_of("why")]);
        let faults = claim.experiment.iter().flat_map(|experiment| &experiment.faults);
        kinds.extend(faults.map(|fault| fault.kind.to_string()));
    }
    kinds
}

/// An answer and its flaws, for the message of a failed test.
pub(super) fn report(question: &str, answer: &Explained, flaws: &[Flaw]) -> String {
    let flaws: Vec<String> = flaws.iter().map(|flaw| format!("{flaw}\n")).collect();
    format!("`{question}` at {}:\n{}{}", answer.answer.moment, sentences(&answer.answer), flaws.concat())
}

/// An answer that has no flaws. Adds its kinds to `seen`.
pub(super) fn judged(run: &Playground, question: &str, seen: &mut BTreeSet<String>) -> Explained {
    let answer = run.explain(question).expect(question);
    let flaws = flaws(&Subject::of(run, None), question, &answer);
    assert!(flaws.is_empty(), "{}{}", Scenario::from_run(run), report(question, &answer, &flaws));
    seen.extend(kinds_in(&answer));
    answer
}
