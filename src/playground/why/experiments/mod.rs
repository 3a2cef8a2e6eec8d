//! Finds the causes of a subject by experiment: a cause is what changes the outcome.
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
//! | `designer.rs`, `goal.rs` | what would count as a good outcome, and how far back to look |
//! | `conditions.rs`, `faults.rs`, `overcome.rs` | what can be undone |
//! | `inquiry.rs`, `search.rs`, `advice.rs` | which experiments to run, and what to conclude |
//! | `runner.rs`, `budget.rs` | one experiment: a change in several schedules |
//! | `trial.rs`, `plan.rs`, `trigger.rs`, `swap.rs`, `watch/`, `cluster.rs` | one copy in one schedule |
//! | `report.rs`, `cause_text.rs`, `fault_text.rs`, `result_text.rs` | the sentences |

mod advice;
mod budget;
mod cause_text;
mod cluster;
mod conditions;
mod designer;
mod fault_text;
mod faults;
mod goal;
mod inquiry;
mod overcome;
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

use super::account::Account;
use super::answer::Explainer;
use super::layout::Findings;
use super::question::{Asked, Question};
use super::request_log::Stamp;
use super::subject::Situation;
use crate::playground::timeline::{RecordedStep, RoleStep};
use crate::playground::view::OptionCard;
use crate::protocol::view::LeadAttempt;
use crate::types::NodeId;
use budget::Budget;
use designer::Designer;
use fault_text::FaultText;
use faults::{Fault, Normal};
use inquiry::{Course, Inquiry};
use report::Report;

/// The run that the experiments are about.
pub(crate) struct Original<'a> {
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

impl<'a> Original<'a> {
    /// The step of the script after which the run had had so many steps.
    fn fault_at(&self, steps: u64) -> Option<Fault> {
        self.script.iter().find(|recorded| recorded.before + 1 == steps).map(Fault::of_step)
    }

    /// The part of the script that a copy of the run has had.
    fn steps_before(&self, copy: &dyn ExperimentCluster) -> &'a [RecordedStep] {
        &self.script[..self.script.partition_point(|recorded| recorded.before < copy.steps())]
    }
}

impl Explainer<'_> {
    /// What experiments show about the subject of an account.
    pub(super) fn run_experiments(&self, account: &Account, original: &Original<'_>) -> Findings {
        if matches!(account.situation, Situation::Ordinary(_)) {
            return Findings::default();
        }
        self.inquire(account.situation, account.began, original, |inquiry, mut report| {
            let ousters =
                account.ousters.iter().filter_map(|event| original.fault_at(self.record.events[*event].steps));
            let mut diagnosis = inquiry.diagnose();
            if !diagnosis.causes.is_empty() {
                diagnosis.ousters = ousters.collect();
            }
            let is_in_time = matches!(account.situation, Situation::Waiting(_)) && account.began.at == self.view.now;
            if is_in_time && diagnosis.causes.is_empty() && matches!(diagnosis.course, Some(Course::Passes { .. })) {
                return Findings::default();
            }
            report.add_diagnosis(&diagnosis);
            if inquiry.budget.has_run_out() {
                report.add_budget_spent();
            }
            let faults = diagnosis.named_faults();
            let steps = faults.iter().filter_map(|fault| Some(fault.when?.steps));
            Findings { steps: steps.collect(), ..report.findings }
        })
    }

    /// The account of a write that was acknowledged, if a get that is sent now would miss it. Only an experiment can
    /// show that.
    pub(super) fn lost_write_account(&self, asked: Asked, original: &Original<'_>) -> Option<Account> {
        let Asked::About(Question::Request { client, seq }) = asked else { return None };
        let write = self.asked_request(client, seq)?;
        if self.record.requests.read_that_missed(write).is_some() {
            return None;
        }
        let situation = Situation::LostWrite(write.name());
        let now = Stamp { at: self.view.now, steps: self.view.steps };
        let headline = self.inquire(situation, now, original, |inquiry, report| {
            report.lost_write_claim(&inquiry.missed_by_new_read()?)
        })?;
        Some(self.account_of_loss(write, now, headline))
    }

    /// Sets up the experiments about a situation, with a budget of their own, and hands them to `work`.
    fn inquire<T>(
        &self,
        situation: Situation,
        began: Stamp,
        original: &Original<'_>,
        work: impl FnOnce(&Inquiry<'_>, Report<'_>) -> T,
    ) -> T {
        let normal = Normal {
            options: original.normal_options,
            drift_bound: original.present.drift_bound(),
            first_election: self.first_election(),
        };
        let designer = Designer { facts: self, original, situation, began };
        let inquiry = Inquiry { designer: &designer, normal: &normal, budget: &Budget::new() };
        let name = |id: NodeId| self.name(id.into());
        let text = FaultText { normal: &normal, name: &name };
        let recurs = matches!(situation, Situation::Takeover { .. });
        work(&inquiry, Report { original, text, began, recurs, findings: Findings::default() })
    }

    /// See [`Normal::first_election`]. While no node has led, it is the first election that has begun.
    fn first_election(&self) -> Option<u64> {
        let record = self.record;
        let is_forced = |event: usize| record.events[event].is_forced;
        let event = match record.attempts.iter().find(|attempt| attempt.step == LeadAttempt::Won) {
            Some(won) if won.predecessor.is_none() => {
                record.last_event_of(won.node.into(), won.event + 1, |event| event.is_forced)?
            }
            Some(_) => return None,
            None => match record.attempts[..] {
                [only] if is_forced(only.event) => only.event,
                _ => return None,
            },
        };
        Some(record.events[event].steps)
    }
}
