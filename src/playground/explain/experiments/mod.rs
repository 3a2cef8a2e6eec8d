//! Finds the cause of a bad outcome by experiment: a cause is what changes the outcome.
//!
//! Each fault and each unusual setting is undone in a copy of the cluster, then pairs of them, then all. If the outcome
//! would last, the copies run on from the present. If it has happened already, or no change helps any more, they replay
//! the run without the fault. Options and repairs are tried in the same way before an answer names them.
//!
//! One schedule can be luck. So each experiment has several, each with and without the change, and the answer says how
//! many agreed. Nothing here knows a protocol, and budgets count steps, so an answer is the same on every machine.

mod cluster;
mod faults;
mod goal;
mod outcome;
mod report;
mod runner;
mod search;

pub(crate) use cluster::ExperimentCluster;

use std::cell::Cell;

use super::answer::Explainer;
use super::question::Asked;
use crate::playground::timeline::RecordedStep;
use crate::playground::view::OptionCard;
use crate::protocol::{AdminCommand, claim};
use crate::sim::Step;
use crate::types::{NodeId, Span};
use faults::{Fault, Normal};
use goal::Goal;
use outcome::{Replay, SuspectedOutcome};
use report::Report;
use runner::{Change, ExperimentRunner, OutOfSteps, SCHEDULES};
use search::find_causes;

/// How many steps the experiments of one answer may take in all.
const BUDGET: u64 = 500_000;
/// A replay begins at most so many steps before the outcome.
const REPLAYED_STEPS: u64 = 20_000;
/// A run can have had any number of faults. So many are tried, the most suspect and the latest ones.
const MOST_FAULTS: usize = 40;
/// An answer gives no more advice than this.
const MOST_ADVICE: usize = 2;
/// The time that one change of members gets before the next one.
const CHANGE_OF_MEMBERS: Span = Span::secs(1);

/// The run that the experiments are about.
pub(crate) struct Subject<'a> {
    pub present: &'a dyn ExperimentCluster,
    /// A copy of the run after so many steps.
    pub after_steps: &'a dyn Fn(u64) -> Option<Box<dyn ExperimentCluster>>,
    /// The steps that it got from outside.
    pub script: &'a [RecordedStep],
    pub seed: u64,
    /// See [`Normal::options`].
    pub normal_options: &'a [OptionCard],
}

impl Explainer<'_> {
    /// Adds what experiments show about the outcome that the claims so far describe, if that is a bad one.
    pub(super) fn add_experiments(&mut self, asked: Asked, subject: &Subject<'_>) {
        let normal = Normal { options: subject.normal_options, drift_bound: subject.present.drift_bound() };
        let budget = Cell::new(BUDGET);
        let name = |id: NodeId| self.name(id.into());
        let mut report = Report::new(subject.script, &normal, &name);
        let leader = self.leaders().first().map(|card| card.id);
        let inquiry = Inquiry { subject, normal: &normal, budget: &budget, leader, patience: self.patience() };
        for outcome in self.outcomes(asked, subject.present) {
            if inquiry.examine(&outcome, &mut report).is_err() {
                report.say(&claim!(
                    "budget-spent"(steps = BUDGET),
                    "The experiments stopped after {steps} steps, before all were tried."
                ));
            }
            if !report.claims.is_empty() {
                break;
            }
        }
        let Report { claims, fault_steps, has_cause, .. } = report;
        let recorded = |steps: &u64| self.record.events.binary_search_by_key(steps, |event| event.steps).ok();
        let events: Vec<usize> = fault_steps.iter().filter_map(recorded).collect();
        self.events.extend(events);
        // Unless something lasts or has a cause, the answer first says what is the case.
        let leads = has_cause || claims.iter().any(|claim| claim.kind == "persists");
        let place = if leads { 0 } else { self.claims.len().min(1) };
        // A cause means little to a reader who does not know yet which guarantee is broken.
        let broken = if has_cause { self.broken_guarantee() } else { None };
        let broken = broken.map(|index| self.claims.remove(index));
        self.claims.splice(place..place, claims);
        broken.into_iter().for_each(|broken| self.claims.insert(1, broken));
    }
}

/// The experiments of one answer.
struct Inquiry<'a> {
    subject: &'a Subject<'a>,
    normal: &'a Normal<'a>,
    budget: &'a Cell<u64>,
    leader: Option<NodeId>,
    /// How long copies that run on from the present get to reach their goal.
    patience: Span,
}

impl Inquiry<'_> {
    /// Reports nothing if the outcome turns out to be good.
    fn examine(&self, outcome: &SuspectedOutcome, report: &mut Report<'_>) -> Result<(), OutOfSteps> {
        let Subject { present, seed, .. } = *self.subject;
        let Some(goal) = outcome.ahead else {
            let tried = self.replay(outcome.past, true, report)?;
            report.add_no_cause(tried);
            return Ok(());
        };
        let mut runner =
            ExperimentRunner::new((present, &[]), (goal, present.now() + self.patience), seed, self.budget);
        outcome.probe.iter().for_each(|request| runner.begin_with(request));
        let failing = runner.failing()?;
        if 2 * failing < SCHEDULES {
            // It passes by itself, so what has led to it is in the past.
            let Some(tried) = self.replay(outcome.past, true, report)? else { return Ok(()) };
            if let Some(trial) = runner.good_control()? {
                report.add_passing((goal, present), &trial, SCHEDULES - failing);
            }
            report.add_no_cause(Some(tried).filter(|tried| *tried > 0));
            return Ok(());
        }
        let faults = most_suspect(self.normal.in_force(present));
        let mut tried = faults.len();
        self.search(&mut runner, &faults, (goal, Some(present)), report)?;
        if !report.has_cause {
            tried = tried.max(self.replay(outcome.lasting, false, report)?.unwrap_or(0));
        }
        self.advise(&mut runner, None, (goal, Some(present)), report)?;
        // Not every protocol has leaders, and not every node learns of commits.
        if outcome.is_expected || report.has_cause {
            report.add_lasting(goal, self.patience, failing);
            report.add_no_cause(Some(tried));
        }
        Ok(())
    }

    /// Replays the run without its faults. Returns how many there are; none if the run itself reaches the goal.
    fn replay(
        &self,
        past: Option<Replay>,
        advises: bool,
        report: &mut Report<'_>,
    ) -> Result<Option<usize>, OutOfSteps> {
        let Subject { after_steps, script, seed, .. } = *self.subject;
        let Some(Replay { goal, deadline, decided }) = past else { return Ok(None) };
        let Some(start) = after_steps(decided.saturating_sub(REPLAYED_STEPS)) else { return Ok(None) };
        let plan = &script[script.partition_point(|recorded| recorded.before < start.steps())..];
        let mut runner = ExperimentRunner::new((&*start, plan), (goal, deadline), seed, self.budget);
        if runner.ends_well()? {
            return Ok(None);
        }
        let mut faults = self.normal.planned(&plan[..plan.partition_point(|recorded| recorded.before < decided)]);
        faults.retain(|fault| fault.undo.from.is_none_or(|index| !runner.cut_drops.contains(&index)));
        faults.append(&mut self.normal.in_force(&*start));
        let faults = most_suspect(faults);
        let from = self.search(&mut runner, &faults, (goal, None), report)?;
        // No option makes up for a broken guarantee.
        if advises && !matches!(goal, Goal::Safe) {
            self.advise(&mut runner, from, (goal, None), report)?;
        }
        Ok(Some(faults.len()))
    }

    /// Reports the causes among some faults. Returns where the first one begins; see [`Change::from`].
    fn search(
        &self,
        runner: &mut ExperimentRunner<'_>,
        faults: &[Fault],
        aim: report::Aim<'_>,
        report: &mut Report<'_>,
    ) -> Result<Option<usize>, OutOfSteps> {
        let mut causes = Vec::new();
        let end = find_causes(runner, faults, &mut causes);
        causes.iter().for_each(|(faults, finding)| report.add_cause(faults, finding, aim));
        end.map(|()| causes.first().and_then(|(faults, _)| search::undoing(faults).from))
    }

    /// Reports the options and repairs that help.
    fn advise(
        &self,
        runner: &mut ExperimentRunner<'_>,
        from: Option<usize>,
        aim: report::Aim<'_>,
        report: &mut Report<'_>,
    ) -> Result<(), OutOfSteps> {
        // Any option changes the schedule, so it would pass for a cure of what happens only now and then.
        let mut test = |change: &Change| Ok(runner.test(change)?.filter(|finding| 2 * finding.failing > SCHEDULES));
        if let (Goal::CatchesUp { node, .. }, Some(_present)) = aim
            && let Some(leader) = self.leader
        {
            let tell = |command| Step::AdminCommand(leader, command);
            let steps = vec![
                (Span::ZERO, tell(AdminCommand::Remove(node))),
                (CHANGE_OF_MEMBERS, tell(AdminCommand::Add(node))),
            ];
            if let Some(finding) = test(&Change { steps, ..Change::default() })? {
                report.add_repair((node, leader), &finding, aim);
            }
        }
        let mut given = 0;
        for (option, values) in self.normal.remedies(self.subject.present) {
            for value in values.iter().take_while(|_| given < MOST_ADVICE) {
                if let Some(finding) = test(&Change::taking(from, Step::Set(option.name.into(), value[..].into())))? {
                    report.add_option(option, value, &finding, aim);
                    given += 1;
                    break;
                }
            }
        }
        Ok(())
    }
}

fn most_suspect(mut faults: Vec<Fault>) -> Vec<Fault> {
    faults.sort_by_key(|fault| fault.suspicion);
    faults.truncate(MOST_FAULTS);
    faults
}
