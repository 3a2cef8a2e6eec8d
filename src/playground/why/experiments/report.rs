//! Turns a diagnosis into claims, and says how important each one is.

use super::Subject;
use super::advice::{Advice, Remedy};
use super::budget::BUDGET;
use super::cause_text::{Edit, Place, advice_sentence, agreement_sentence, cause_sentence};
use super::fault_text::FaultText;
use super::goal::{Demand, Goal, Verdict};
use super::inquiry::{Course, Diagnosis};
use super::result_text::{tell_failure, tell_success};
use super::runner::{Finding, SCHEDULES};
use super::search::Cause;
use super::trial::Trial;
use crate::kv::outcome_text;
use crate::playground::why::claim::{Claim, Experiment};
use crate::playground::why::layout::Findings;
use crate::playground::why::request_log::LoggedRequest;
use crate::protocol::{Sentence, claim};

pub(super) struct Report<'a> {
    pub subject: &'a Subject<'a>,
    pub text: FaultText<'a>,
    /// Whether the opening of the answer explains why something does not work.
    pub opens_with_trouble: bool,
    pub findings: Findings,
}

impl Report<'_> {
    pub(super) fn add_diagnosis(&mut self, diagnosis: &Diagnosis) {
        let Diagnosis { causes, advice, course, .. } = diagnosis;
        for (index, cause) in causes.iter().enumerate() {
            let place = Place::of(index, causes.len());
            self.findings.verdict.extend(self.cause_claim(cause, place));
        }
        for (index, advice) in advice.iter().enumerate() {
            match index {
                0 if causes.is_empty() => self.findings.verdict.extend(self.advice_claim(advice, Place::Main)),
                // A change of members is the repair of what a replay has found.
                0 if !matches!(advice.remedy, Remedy::Option { .. }) => {
                    self.findings.verdict.extend(self.advice_claim(advice, Place::Further));
                }
                0 => self.findings.advice = self.advice_claim(advice, Place::Further),
                _ => self.findings.details.extend(self.advice_claim(advice, Place::Further)),
            }
        }
        if causes.is_empty() {
            self.add_no_cause(diagnosis);
        }
        if let Some(course) = course {
            self.add_course(course);
        }
        self.add_evidence(diagnosis);
    }

    pub(super) fn add_budget_spent(&mut self) {
        let claim = self.write(&claim!(
            "budget-spent"(steps = BUDGET),
            "Not all experiments fit into the budget of {steps} steps."
        ));
        // Without a cause, the result is in doubt.
        let findings = &mut self.findings;
        if findings.verdict.iter().any(|claim| claim.experiment.is_some()) {
            findings.details.push(claim);
        } else {
            findings.verdict = vec![claim];
        }
    }

    fn write(&self, sentence: &Sentence) -> Claim {
        Claim::new("", sentence, self.text.name)
    }

    /// A claim whose value `why` is how a trial has reached its goal, even if the sentence is too brief to say so.
    fn claim_with_result(&self, sentence: Sentence, trial: &Trial, is_replay: bool) -> Option<Claim> {
        let result = tell_success(trial, is_replay, self.subject.present.now())?;
        let (kind, values, _) = result.write(self.text.name);
        let experiment = Some(self.experiment(trial, trial.shared_steps));
        let mut claim = Claim { experiment, ..self.write(&sentence.because(result)) };
        claim.values.extend(&values);
        claim.values.add("why", &kind);
        Some(claim)
    }

    /// The script of a trial that is the same as the run for `shared_steps`.
    fn experiment(&self, trial: &Trial, shared_steps: u64) -> Experiment {
        let shared = self.subject.script.iter().take_while(|recorded| recorded.before < shared_steps);
        let own = trial.script.iter().filter(|(when, _)| when.steps >= Some(shared_steps));
        let mut script: Vec<String> =
            shared.map(|recorded| format!("at {} {}", recorded.when, recorded.step)).collect();
        script.extend(own.map(|(when, step)| format!("at {when} {step}")));
        script.push(format!("at {}", trial.moment()));
        Experiment { script, shared_steps, faults: Vec::new() }
    }

    fn cause_claim(&self, cause: &Cause, place: Place) -> Option<Claim> {
        let Cause { faults, finding, .. } = cause;
        let sentence = cause_sentence(cause, &self.text.noun_phrase(faults), place);
        let mut claim = self.claim_with_result(sentence, &finding.example, finding.is_replay)?;
        let told: Vec<Claim> = faults.iter().map(|fault| self.text.claim(fault)).collect();
        claim.section = told.iter().map(|fault| fault.section).find(|section| !section.is_empty()).unwrap_or("");
        claim.experiment.as_mut()?.faults = told;
        Some(claim)
    }

    fn advice_claim(&self, advice: &Advice, place: Place) -> Option<Claim> {
        let Advice { remedy, finding } = advice;
        let section = if let Remedy::Option { name, .. } = remedy { self.text.section_of(name) } else { "" };
        let claim = self.claim_with_result(advice_sentence(advice, place), &finding.example, finding.is_replay)?;
        Some(Claim { section, ..claim })
    }

    fn add_no_cause(&mut self, Diagnosis { advice, tried, examined_since, course, .. }: &Diagnosis) {
        let tried = *tried as u64;
        let is_lasting = matches!(course, Some(Course::Persists { .. } | Course::LosesWrite(_)));
        // Without any fault, a delay such as the first election is nothing unusual, and a remedy speaks for itself.
        let is_unexplained = is_lasting && advice.is_empty();
        if tried == 0 && !is_unexplained {
            return;
        }
        let claim = self.write(&match (tried, examined_since) {
            (_, Some(since)) => {
                claim!("no-cause"(tried, since), "No cause was found since {since}, and replays reach no further back.")
            }
            (0, None) => claim!("no-cause"(tried), "No cause was found: there is no fault or unusual setting to undo."),
            (1, None) => claim!("no-cause"(tried), "No cause was found by undoing the only fault or unusual setting."),
            (_, None) => claim!("no-cause"(tried), "No cause was found among {tried} faults and unusual settings."),
        });
        if is_unexplained {
            self.findings.verdict.push(claim);
        } else {
            self.findings.details.push(claim);
        }
    }

    fn add_course(&mut self, course: &Course) {
        let schedules = SCHEDULES;
        match course {
            Course::Passes { agreed, example } => {
                let sentence = claim!(
                    "passes"(agreed, schedules),
                    "In a copy that runs on unchanged, {why} ({agreed} of {schedules} schedules end well)."
                );
                self.findings.details.extend(self.claim_with_result(sentence, example, false));
            }
            Course::Persists { failing, example } => {
                let share =
                    if *failing < schedules { format!(" ({failing} of {schedules} schedules)") } else { String::new() };
                let sentence =
                    claim!("persists"(failing, schedules), "In a copy that runs on unchanged, {why}{}.", share);
                let claim = self.write(&sentence.because(tell_failure(example)));
                // Without a request that is stuck, the facts may show no trouble at all.
                let is_probe = matches!(example.goal, Goal::Request { demand: Demand::Service, .. });
                if is_probe && !self.opens_with_trouble {
                    self.findings.symptom.push(claim);
                } else {
                    self.findings.details.push(claim);
                }
            }
            Course::LosesWrite(trial) => self.findings.symptom.extend(self.lost_write_claim(trial)),
        }
    }

    fn lost_write_claim(&self, trial: &Trial) -> Option<Claim> {
        let Some(Verdict::Missed { read, write }) = &trial.verdict else { return None };
        let LoggedRequest { client, seq, ref request, .. } = *write;
        let (outcome, _) = read.result()?;
        let exists = outcome.is_ok();
        let outcome = outcome_text(outcome);
        let sentence = claim!(
            "write-lost"(client, seq, command = request.command, outcome, exists),
            "But a `{}` sent now would miss this write, and {}.",
            read.request.command,
            if exists { format!("return {outcome}") } else { "find no value".to_string() }
        );
        let experiment = self.experiment(trial, self.subject.present.steps());
        Some(Claim { experiment: Some(experiment), ..self.write(&sentence) })
    }

    /// Says for each cause and each remedy how many schedules agree.
    fn add_evidence(&mut self, Diagnosis { causes, advice, .. }: &Diagnosis) {
        for (index, cause) in causes.iter().enumerate() {
            let is_result_told = Place::of(index, causes.len()).tells_result(&cause.finding);
            self.add_agreement(Edit::undoing(cause), &cause.finding, is_result_told);
        }
        for (index, Advice { remedy, finding }) in advice.iter().enumerate() {
            let is_first = index == 0 && causes.is_empty();
            let is_result_told = is_first || !matches!(remedy, Remedy::Option { .. });
            self.add_agreement(Edit::applying(remedy), finding, is_result_told);
        }
    }

    /// Also says how the experiment ends, unless the sentence about the cause or the remedy has.
    fn add_agreement(&mut self, edit: Edit, finding: &Finding, is_result_told: bool) {
        let now = self.subject.present.now();
        let result = if is_result_told { None } else { tell_success(&finding.example, finding.is_replay, now) };
        let claim = self.write(&agreement_sentence(edit, finding, result));
        // A script can take the same step twice.
        if !self.findings.details.contains(&claim) {
            self.findings.details.push(claim);
        }
    }
}
