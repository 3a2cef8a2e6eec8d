//! Finds the cause of a bad outcome by experiment: a cause is what changes the outcome.
//!
//! Each fault and each unusual setting is undone in a copy of the cluster. If the outcome would last, the copies run on
//! from the present with a repair. Other copies replay the run without the fault. Options and changes of members are
//! tried in the same way before an answer suggests them.
//!
//! One schedule can be luck. So each experiment has several, each with and without the change. Nothing here knows a
//! protocol.
//!
//! | files | job |
//! | --- | --- |
//! | `outcome.rs`, `goal.rs` | what has gone wrong, and what would count as a good outcome |
//! | `conditions.rs`, `faults.rs` | what can be undone |
//! | `inquiry.rs`, `search.rs`, `advice.rs` | which experiments to run, and what to conclude |
//! | `runner.rs`, `budget.rs` | one experiment: a change in several schedules |
//! | `trial.rs`, `plan.rs`, `trigger.rs`, `swap.rs`, `watch/`, `cluster.rs` | one copy in one schedule |
//! | `report.rs`, `cause_text.rs`, `fault_text.rs`, `result_text.rs` | the sentences |

mod advice;
mod budget;
mod cause_text;
mod cluster;
mod conditions;
mod fault_text;
mod faults;
mod goal;
mod inquiry;
mod outcome;
mod plan;
mod report;
mod result_text;
mod runner;
mod search;
mod swap;
mod trial;
mod trigger;
mod watch;

pub(crate) use cluster::ExperimentCluster;

use super::answer::Explainer;
use super::claim::Claim;
use super::layout::Findings;
use super::question::Asked;
use crate::playground::timeline::{RecordedStep, RoleStep};
use crate::playground::view::OptionCard;
use crate::protocol::Value;
use crate::types::NodeId;
use budget::Budget;
use fault_text::FaultText;
use faults::Normal;
use goal::{Goal, Verdict};
use inquiry::{Course, Diagnosis, Inquiry};
use outcome::Designer;
use report::Report;

/// The run that the experiments are about.
pub(crate) struct Subject<'a> {
    pub present: &'a dyn ExperimentCluster,
    /// A copy of the run after so many steps.
    pub after_steps: &'a dyn Fn(u64) -> Option<Box<dyn ExperimentCluster>>,
    /// The steps that it got from outside.
    pub script: &'a [RecordedStep],
    /// Those of them that were written with a role.
    pub role_steps: &'a [RoleStep],
    pub seed: u64,
    /// See [`Normal::options`].
    pub normal_options: &'a [OptionCard],
}

impl<'a> Subject<'a> {
    /// The part of the script that a copy of the run has had.
    fn steps_before(&self, copy: &dyn ExperimentCluster) -> &'a [RecordedStep] {
        &self.script[..self.script.partition_point(|recorded| recorded.before < copy.steps())]
    }
}

impl Explainer<'_> {
    /// What experiments show about the outcome that the claims so far describe. Nothing, if that is a good one.
    pub(super) fn run_experiments(&mut self, asked: Asked, subject: &Subject<'_>) -> Findings {
        let normal = Normal { options: subject.normal_options, drift_bound: subject.present.drift_bound() };
        let budget = Budget::new();
        let inquiry = Inquiry { subject, normal: &normal, budget: &budget };
        let outcomes = Designer { facts: self, subject }.outcomes(asked);
        let diagnosis = outcomes.iter().find_map(|outcome| inquiry.diagnose(outcome));

        let name = |id: NodeId| self.name(id.into());
        let mut report = Report {
            subject,
            text: FaultText { normal: &normal, name: &name },
            opens_with_trouble: self.claims[..self.opening].iter().any(Claim::states_rule),
            findings: Findings::default(),
        };
        if let Some(diagnosis) = &diagnosis {
            report.add_diagnosis(diagnosis);
        }
        if budget.has_run_out() {
            report.add_budget_spent();
        }
        let mut findings = report.findings;
        if let Some(diagnosis) = diagnosis {
            if let Some(Course::LosesWrite(trial)) = &diagnosis.course
                && let Some(Verdict::Missed { write, .. }) = &trial.verdict
            {
                findings.symptom.extend(self.rule_for_missed_write(write));
            }
            // The cause of a violation means nothing to a reader who has not been told of it.
            if diagnosis.causes.iter().any(|cause| matches!(cause.finding.example.goal, Goal::Safe))
                && let Some(index) = self.violation_claim().filter(|index| *index >= self.opening)
            {
                findings.symptom.push(self.claims[index].clone());
            }
            self.add_fault_events(&diagnosis);
        }
        findings
    }

    /// The index of the claim that tells of the run's first violation. Experiments explain no later one.
    fn violation_claim(&self) -> Option<usize> {
        let steps = Value::Number(self.view.violation.as_ref()?.steps);
        let quotes_it = |claim: &Claim| {
            let is_violation = claim.values.get("event").is_some_and(|kind| kind.to_string() == "violation");
            is_violation && claim.values.get("steps") == Some(&steps)
        };
        let states_it = |claim: &Claim| matches!(claim.kind, "violation" | "answer-broke-guarantee");
        self.claims.iter().position(|claim| states_it(claim) || quotes_it(claim))
    }

    /// Lists the causes among the events that led to the outcome.
    fn add_fault_events(&mut self, diagnosis: &Diagnosis) {
        let faults = diagnosis.causes.iter().flat_map(|cause| &cause.faults);
        for when in faults.filter_map(|fault| fault.when) {
            self.events.extend(self.record.event_after_steps(when.steps));
        }
    }
}
