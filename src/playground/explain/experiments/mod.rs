//! Finds the cause of a bad outcome by experiment: a cause is what changes the outcome.
//!
//! Each fault and each unusual setting is undone in a copy of the cluster, then pairs of them, then all. If the outcome
//! would last, the copies run on from the present. If it has happened already, or no change helps any more, they replay
//! the run without the fault. Options and repairs are tried in the same way before an answer names them.
//!
//! One schedule can be luck. So each experiment has several, each with and without the change, and the answer says how
//! many agreed. Nothing here knows a protocol, and budgets count steps, so an answer is the same on every machine.

mod bench;
mod faults;
mod goal;
mod outcome;
mod report;
mod search;
mod specimen;

pub(crate) use specimen::Specimen;

use std::cell::Cell;

use super::answer::Explainer;
use super::question::Asked;
use crate::playground::timeline::RecordedStep;
use crate::playground::view::OptionCard;
use crate::protocol::{AdminCommand, claim};
use crate::sim::Step;
use crate::types::{NodeId, Span};
use bench::{Bench, Change, OutOfSteps, SCHEDULES};
use faults::{Fault, Normal};
use goal::Goal;
use outcome::{Outcome, Replay};
use report::Report;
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
    pub present: &'a dyn Specimen,
    /// A copy of the run after so many steps.
    pub after_steps: &'a dyn Fn(u64) -> Option<Box<dyn Specimen>>,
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
        let broken = self.broken_guarantee().filter(|_| has_cause);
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
    fn examine(&self, outcome: &Outcome, report: &mut Report<'_>) -> Result<(), OutOfSteps> {
        let Subject { present, seed, .. } = *self.subject;
        let Some(goal) = outcome.ahead else {
            let tried = self.replay(outcome.past, true, report)?;
            report.add_no_cause(tried);
            return Ok(());
        };
        let mut bench = Bench::new((present, &[]), (goal, present.now() + self.patience), seed, self.budget);
        outcome.probe.iter().for_each(|request| bench.begin_with(request));
        let failing = bench.failing()?;
        if 2 * failing < SCHEDULES {
            // It passes by itself, so what has led to it is in the past.
            let Some(tried) = self.replay(outcome.past, true, report)? else { return Ok(()) };
            if let Some(trial) = bench.good_control()? {
                report.add_passing((goal, present), &trial, SCHEDULES - failing);
            }
            report.add_no_cause(Some(tried).filter(|tried| *tried > 0));
            return Ok(());
        }
        let faults = most_suspect(self.normal.in_force(present));
        let mut tried = faults.len();
        self.search(&mut bench, &faults, (goal, Some(present)), report)?;
        if !report.has_cause {
            tried = tried.max(self.replay(outcome.lasting, false, report)?.unwrap_or(0));
        }
        self.advise(&mut bench, None, (goal, Some(present)), report)?;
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
        let mut bench = Bench::new((&*start, plan), (goal, deadline), seed, self.budget);
        if bench.ends_well()? {
            return Ok(None);
        }
        let mut faults = self.normal.planned(&plan[..plan.partition_point(|recorded| recorded.before < decided)]);
        faults.retain(|fault| fault.undo.from.is_none_or(|index| !bench.cut_drops.contains(&index)));
        faults.append(&mut self.normal.in_force(&*start));
        let faults = most_suspect(faults);
        let from = self.search(&mut bench, &faults, (goal, None), report)?;
        // No option makes up for a broken guarantee.
        if advises && !matches!(goal, Goal::Safe) {
            self.advise(&mut bench, from, (goal, None), report)?;
        }
        Ok(Some(faults.len()))
    }

    /// Reports the causes among some faults. Returns where the first one begins; see [`Change::from`].
    fn search(
        &self,
        bench: &mut Bench<'_>,
        faults: &[Fault],
        aim: report::Aim<'_>,
        report: &mut Report<'_>,
    ) -> Result<Option<usize>, OutOfSteps> {
        let mut causes = Vec::new();
        let end = find_causes(bench, faults, &mut causes);
        causes.iter().for_each(|(faults, finding)| report.add_cause(faults, finding, aim));
        end.map(|()| causes.first().and_then(|(faults, _)| search::undoing(faults).from))
    }

    /// Reports the options and repairs that help.
    fn advise(
        &self,
        bench: &mut Bench<'_>,
        from: Option<usize>,
        aim: report::Aim<'_>,
        report: &mut Report<'_>,
    ) -> Result<(), OutOfSteps> {
        // Any option changes the schedule, so it would pass for a cure of what happens only now and then.
        let mut test = |change: &Change| Ok(bench.test(change)?.filter(|finding| 2 * finding.failing > SCHEDULES));
        if let (Goal::CatchesUp { node, .. }, Some(_), Some(leader)) = (aim.0, aim.1, self.leader) {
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
