//! Finds the causes of an answer's subject, such as a missing leader, by experiment: a cause is a fault whose absence
//! changes the outcome.
//!
//! Each fault and each unusual setting is undone in a copy of the cluster. If the problem would last, *forward runs*
//! go on from the present with a repair. *Replays* repeat the past without the fault. Options and membership changes
//! are tried in the same way before an answer suggests them.
//!
//! One schedule can be luck. So each experiment has several, each with and without the change. Nothing here knows a
//! protocol.
//!
//! | files | job |
//! | --- | --- |
//! | `designer.rs`, `goal.rs` | what would count as a good outcome, and how far back to look |
//! | `conditions.rs`, `faults.rs`, `recovered.rs` | what can be undone |
//! | `inquiry.rs`, `search.rs`, `advice.rs` | which experiments to run, and what to conclude |
//! | `outage.rs` | the faults behind a lost majority, of which a replay finds only some |
//! | `breaches.rs`, `bug_text.rs` | what an injected bug has done |
//! | `runner.rs`, `budget.rs` | one experiment: a change in several schedules |
//! | `trial.rs`, `plan.rs`, `awaited_event.rs`, `swap.rs`, `watch/`, `cluster.rs` | one copy in one schedule |
//! | `report.rs`, `cause_text.rs`, `fault_text.rs`, `result_text.rs` | the sentences |

mod advice;
mod awaited_event;
mod breaches;
mod budget;
mod bug_text;
mod cause_text;
mod cluster;
mod conditions;
mod designer;
mod fault_text;
mod faults;
mod goal;
mod inquiry;
mod outage;
mod plan;
mod recovered;
mod report;
mod result_text;
mod runner;
mod search;
mod swap;
mod trial;
mod watch;

pub(crate) use cluster::ExperimentCluster;
pub(super) use report::Results;

use super::claim::Claim;
use super::diagnosis::Account;
use super::record::Record;
use super::request_log::Stamp;
use super::run::Run;
use super::step_record::StepIndex;
use super::subject::Situation;
use crate::playground::timeline::{RecordedStep, RoleStep};
use crate::playground::view::OptionCard;
use crate::types::NodeId;
use budget::Budget;
use designer::Designer;
use fault_text::FaultText;
use faults::{Fault, Normal};
use inquiry::{Inquiry, Prognosis};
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

/// Finds the causes of an account's subject, and what any injected bug has done.
pub(super) fn find_causes(run: &Run<'_>, account: &Account, original: &Original<'_>) -> Results {
    let mut results = run_experiments(run, account, original).unwrap_or_default();
    let designer = Designer { run, original, situation: account.situation, began: account.began };
    let bugs = designer.injected_bugs();
    if !bugs.is_empty() {
        results.bug_claims = bug_text::bug_claims(run, &bugs, &designer.misdeeds());
    }
    results
}

/// Runs the experiments about the subject of an account, and words their results. `None` if nothing has gone wrong.
fn run_experiments(run: &Run<'_>, account: &Account, original: &Original<'_>) -> Option<Results> {
    if matches!(account.situation, Situation::Ordinary(_)) {
        return None;
    }
    with_inquiry(run, account.situation, account.began, original, |inquiry, mut report| {
        let mut conclusions = inquiry.investigate();
        if !conclusions.causes.is_empty() {
            // The steps that removed a leader are named beside the causes, without an experiment of their own.
            let steps = account.leader_faults.iter().copied().chain(crashes_of_successors(run, account.situation));
            conclusions.leader_faults = steps.filter_map(|index| original.fault_at(run.step(index).number)).collect();
            conclusions.outage_faults = inquiry.outage_faults().unwrap_or_default();
        }
        // A request that is not late yet, and that gets its answer without help, needs no explanation.
        let is_in_time = matches!(account.situation, Situation::Waiting(_)) && account.began.at == run.view.now;
        let passes_by_itself = matches!(conclusions.prognosis, Some(Prognosis::Passes { .. }));
        if is_in_time && passes_by_itself && conclusions.causes.is_empty() {
            return None;
        }
        report.add_conclusions(&conclusions);
        if inquiry.budget.has_run_out() {
            report.add_budget_spent();
        }
        Some(report.results)
    })
}

/// If a stale leader has been replaced more than once: the crashes of its successors, without which the latest leader
/// would not have been elected.
fn crashes_of_successors(run: &Run<'_>, situation: Situation) -> Vec<StepIndex> {
    let (Situation::TwoLeaders, Some(stale)) = (situation, run.leaders().get(1).copied()) else { return Vec::new() };
    let later_wins = run.record.wins().filter(|win| win.epoch > stale.epoch_number());
    let tenures = later_wins.filter_map(|win| run.record.tenure_before(win)).filter(|it| it.leader != stale.id);
    tenures.filter_map(|tenure| run.record.crash_ending(&tenure)).collect()
}

/// Sends a get in a copy of the cluster, for a [`Situation::LostWrite`]. Returns the claim that it misses the write, if
/// it does.
pub(super) fn try_new_read(run: &Run<'_>, lost: Situation, now: Stamp, original: &Original<'_>) -> Option<Claim> {
    with_inquiry(run, lost, now, original, |inquiry, report| report.lost_write_claim(&inquiry.missed_by_new_read()?))
}

/// Sets up the experiments about a situation, with a budget of their own, and hands them to `work`.
fn with_inquiry<T>(
    run: &Run<'_>,
    situation: Situation,
    began: Stamp,
    original: &Original<'_>,
    work: impl FnOnce(&Inquiry<'_>, Report<'_>) -> Option<T>,
) -> Option<T> {
    let normal = Normal {
        options: original.normal_options,
        drift_bound: original.present.drift_bound(),
        first_election: first_election(run.record),
    };
    let designer = Designer { run, original, situation, began };
    let inquiry = Inquiry { designer: &designer, normal: &normal, budget: &Budget::new() };
    let name = |id: NodeId| run.name(id.into());
    let text = FaultText { normal: &normal, name: &name };
    work(&inquiry, Report { run, original, text, situation, began, results: Results::default() })
}

/// The step number of the forced timeout with which a script chose the run's first leader, if it did. While no node has
/// led, that is the timeout of the only election so far.
fn first_election(record: &Record) -> Option<u64> {
    let index = match record.wins().next() {
        // The run had a leader before the record begins.
        Some(won) if won.predecessor.is_some() => return None,
        Some(won) => record.last_step_of(won.node.into(), won.step + 1, |step| step.is_timer_forced)?,
        None => match record.election_events[..] {
            [only] if record.steps[only.step].is_timer_forced => only.step,
            _ => return None,
        },
    };
    Some(record.steps[index].number)
}
