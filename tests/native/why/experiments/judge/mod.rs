//! Judges what an answer says about its experiments. It plays their scripts as a user would, and looks only at views
//! and at the requests of the clients.
//!
//! | file | what it checks |
//! | --- | --- |
//! | `onset.rs` | when the subject began, and that its causes came before |
//! | `relief.rs` | that an experiment removes the subject |
//! | `steps.rs` | that a script is as described |
//! | `results.rs`, `same_request.rs` | the good outcome, its times, and which request it is about |
//! | `controls.rs` | the bad outcome |
//! | `outage.rs` | the causes that have no experiment of their own |
//! | `bugs.rs` | what an injected bug has done |
//! | `search.rs` | the counts of schedules, and the reports of a search without a result |
//! | `layout.rs` | the order, length and mood of the answer |

mod baseline;
mod bugs;
mod controls;
mod flaw;
mod layout;
mod onset;
mod outage;
mod relief;
mod results;
mod same_request;
mod search;
mod steps;
mod values;

use raft_playground::playground::explain::{Claim, Explained};

pub(super) use self::baseline::Baseline;
pub(super) use self::controls::check_schedules;
pub(super) use self::flaw::{Check, Flaw};
use self::values::ClaimValues;
use crate::why::sentences;

/// The flaws of the experiment that a claim reports, if it has one.
fn experiment_flaws(baseline: &Baseline, question: &str, answer: &Explained, claim: &Claim) -> Vec<Flaw> {
    let Some(experiment) = &claim.experiment else { return Vec::new() };
    let copy = match baseline.play(experiment) {
        Ok(copy) => copy,
        Err(flaw) => return vec![flaw],
    };
    let verdicts = [
        steps::check(baseline, answer, claim, experiment, &copy),
        same_request::check(baseline, question, claim, &copy),
        results::check(baseline, claim, experiment, &copy),
        relief::check(baseline, question, answer, claim, &copy),
        controls::check(baseline, question, answer, claim, &copy),
    ];
    verdicts.into_iter().filter_map(Result::err).collect()
}

/// All that is wrong with an answer to a question.
pub(super) fn flaws(baseline: &Baseline, question: &str, answer: &Explained) -> Vec<Flaw> {
    let mut all = layout::flaws(baseline, answer);
    all.extend(onset::flaws(baseline, question, answer));
    all.extend(outage::flaws(baseline, answer));
    all.extend(bugs::flaws(baseline, answer));
    all.extend(search::flaws(baseline, answer));
    for claim in &answer.claims {
        all.extend(experiment_flaws(baseline, question, answer, claim).into_iter().map(|flaw| flaw.about(claim)));
    }
    all
}

/// The kinds of the claims of an answer, of their results and of their faults.
pub(super) fn kinds_in(answer: &Explained) -> Vec<String> {
    let mut kinds = Vec::new();
    for claim in &answer.claims {
        kinds.extend([claim.kind.to_string(), claim.text_of("why")]);
        kinds.extend(claim.named_faults().iter().map(|fault| fault.kind.to_string()));
    }
    kinds
}

/// An answer and its flaws, for the message of a failed test.
pub(super) fn report(question: &str, answer: &Explained, flaws: &[Flaw]) -> String {
    let flaws: Vec<String> = flaws.iter().map(|flaw| format!("{flaw}\n")).collect();
    format!("`{question}` at {}:\n{}{}", answer.answer.moment, sentences(&answer.answer), flaws.concat())
}
