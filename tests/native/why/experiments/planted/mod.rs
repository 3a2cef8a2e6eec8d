//! "Why?" finds the cause that was planted, and does not blame the noise.
//!
//! A seed gives a healthy run, one or two planted faults (`plots.rs`), and two to four other faults as noise
//! (`noise.rs`). Views alone decide whether a run goes wrong (`symptoms.rs`). `cases.rs` keeps a run only if the
//! planted faults are its cause and the noise is none, and says what that excludes.
//!
//! An answer has one subject, and a cause must precede its effect. To test both, half of the seeds ask for an unrelated
//! leader change before the plot (`earlier.rs`), and half for a harmful fault after its effect (`later.rs`). Both count
//! as noise. The rates say how many runs have each, since not every protocol and symptom allows them.
//!
//! ```sh
//! PLANTED=100 FIRST_SEED=1000 cargo test --test native planted -- --nocapture   # so many runs of each kind
//! PLANTED=100 KINDS=drift,loss cargo test --test native planted -- --nocapture  # only these kinds
//! ```
//!
//! Each miss is printed as a scenario file for `raft-playground why`.

mod cases;
mod earlier;
mod later;
mod noise;
mod plots;
mod repairs;
mod symptoms;

use raft_playground::playground::explain::{Claim, Explained};
use raft_playground::protocol::Value;
use rayon::prelude::*;

use self::cases::{Case, Extensions, FaultStep};
use self::plots::{FaultKind, KINDS};
use super::patterns::number_from_env;

const LEAST_PERCENT: usize = 95;

/// How the answer about one run has done.
struct Grade {
    /// A cause above "Details" names a planted fault.
    finds_cause: bool,
    /// It names the one of the kind that is tested, and not only its partner.
    finds_kind: bool,
    blames_noise: bool,
    extensions: Extensions,
    /// The run, the question and the answer.
    report: String,
}

impl Grade {
    fn passes(&self) -> bool {
        self.finds_cause && !self.blames_noise
    }
}

/// The faults that the causes among these claims name.
fn named_faults(claims: &[Claim]) -> Vec<&Claim> {
    let causes = claims.iter().filter(|claim| claim.kind.starts_with("cause-"));
    let experiments = causes.filter_map(|cause| cause.experiment.as_ref());
    experiments.flat_map(|experiment| experiment.faults.iter().chain(&experiment.other_faults)).collect()
}

fn names_any(faults: &[&Claim], steps: &[FaultStep]) -> bool {
    faults.iter().any(|fault| steps.iter().any(|step| step.is_named_by(fault)))
}

fn is_set(claim: &Claim, name: &str) -> bool {
    claim.values.get(name) == Some(&Value::Bool(true))
}

/// The sentences of an answer as comments of a scenario file.
fn as_comments(explained: &Explained) -> String {
    let mut lines: Vec<String> = explained.answer.reasons.iter().map(|it| format!("#   {}\n", it.text)).collect();
    lines.insert(explained.details_from, "#   Details:\n".to_string());
    lines.concat()
}

fn grade(kind: &FaultKind, seed: u64) -> Grade {
    let case = Case::generate(kind, seed);
    let explained = case.run.explain(&case.question).expect("an answer");
    let above_details = &named_faults(&explained.claims[..explained.details_from]);
    let planted = case.planted.concat();
    let finds_cause = names_any(above_details, &planted);

    // A later fault is not blamed if it is only said to keep a problem going that is still there.
    let lasts = explained.claims.iter().any(|claim| is_set(claim, "lasts"));
    let mut blamed = named_faults(&explained.claims);
    blamed.retain(|fault| !(lasts && is_set(fault, "later")));
    let blames_noise = names_any(&blamed, &case.noise);

    let listed = |steps: &[FaultStep]| steps.iter().map(ToString::to_string).collect::<Vec<_>>().join("; ");
    let report = [
        format!("# {}, seed {seed}: finds the cause: {finds_cause}, blames noise: {blames_noise}\n", kind.name),
        format!("# Planted: {}\n# Noise: {}\n", listed(&planted), listed(&case.noise)),
        format!("# {:?}\n", case.extensions),
        format!("# Question: {}\n", case.question),
        as_comments(&explained),
        case.file,
    ];
    let finds_kind = names_any(above_details, &case.planted[0]);
    Grade { finds_cause, finds_kind, blames_noise, extensions: case.extensions, report: report.concat() }
}

#[test]
fn an_answer_names_a_planted_fault_and_does_not_blame_the_noise() {
    let first_seed = number_from_env("FIRST_SEED", 0);
    let seeds = first_seed..first_seed + number_from_env("PLANTED", 4);
    let chosen = std::env::var("KINDS").ok();
    let kinds: Vec<&FaultKind> = match &chosen {
        Some(names) => names.split(',').map(FaultKind::named).collect(),
        None => KINDS.iter().collect(),
    };
    let mut rates = Vec::new();
    let mut too_low = Vec::new();
    for kind in kinds {
        let grades: Vec<Grade> = seeds.clone().into_par_iter().map(|seed| grade(kind, seed)).collect();
        for miss in grades.iter().filter(|grade| !grade.passes()) {
            println!("{}", miss.report);
        }
        let count = |holds: fn(&Grade) -> bool| grades.iter().filter(|grade| holds(grade)).count();
        let passed = count(Grade::passes);
        rates.push(format!(
            "{:<12} {passed:>3} of {} pass; {} miss the cause, {} blame noise, {} name only a partner; \
             {} have an earlier change ({} fail), {} a later fault ({} fail)",
            kind.name,
            grades.len(),
            count(|grade| !grade.finds_cause),
            count(|grade| grade.blames_noise),
            count(|grade| grade.finds_cause && !grade.finds_kind),
            count(|grade| grade.extensions.has_earlier_change),
            count(|grade| grade.extensions.has_earlier_change && !grade.passes()),
            count(|grade| grade.extensions.has_later_fault),
            count(|grade| grade.extensions.has_later_fault && !grade.passes()),
        ));
        if passed * 100 < grades.len() * LEAST_PERCENT {
            too_low.push(kind.name);
        }
    }
    println!("{}", rates.join("\n"));
    assert!(too_low.is_empty(), "fewer than {LEAST_PERCENT}% of the answers pass for {too_low:?}");
}
