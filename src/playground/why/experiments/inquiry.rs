//! Decides which experiments a bad outcome needs, and which of their results an answer names.

use std::cmp::Reverse;

use super::Subject;
use super::advice::{Advice, Remedy, helpful_options};
use super::budget::Budget;
use super::faults::{Class, Fault, Normal, undoing};
use super::goal::{Demand, Goal, Leadership, RequestId, Verdict};
use super::outcome::SuspectedOutcome;
use super::plan::Design;
use super::runner::{Runner, SCHEDULES};
use super::search::{Cause, Suspects, find_combination, find_suspects, worth_naming};
use super::trial::Trial;
use crate::protocol::AdminCommand;
use crate::sim::Step;
use crate::types::Time;

/// A run can have had any number of faults. So many are tried, the most suspect and the latest ones.
const MAX_FAULTS: usize = 40;

/// What the experiments have shown about a bad outcome.
#[derive(Default)]
pub(super) struct Diagnosis {
    /// The most telling one first.
    pub causes: Vec<Cause>,
    pub advice: Vec<Advice>,
    /// How many faults were tried.
    pub tried: usize,
    /// Where the replays begin, if that is not the start of the run.
    pub examined_since: Option<Time>,
    pub course: Option<Course>,
}

/// What happens in copies that run on unchanged.
pub(super) enum Course {
    /// The trouble passes by itself in so many schedules, such as in this one.
    Passes { agreed: u64, example: Trial },
    /// It lasts in so many schedules, such as in this one.
    Persists { failing: u64, example: Trial },
    /// A get that is sent now misses a write.
    LosesWrite(Trial),
}

/// The experiments of one answer.
pub(super) struct Inquiry<'a> {
    pub subject: &'a Subject<'a>,
    pub normal: &'a Normal<'a>,
    pub budget: &'a Budget,
}

/// A replay that ends badly, with the faults that it can leave out.
struct BadReplay<'a> {
    runner: Runner<'a>,
    faults: Vec<Fault>,
}

impl<'a> Inquiry<'a> {
    /// `None` if the outcome turns out to be good.
    pub(super) fn diagnose(&self, outcome: &SuspectedOutcome) -> Option<Diagnosis> {
        let Some(ahead) = &outcome.ahead else { return self.diagnose_past(&outcome.past) };
        let mut runner = Runner::new(self.subject, ahead, self.subject.present, self.budget)?;
        let failing = runner.failing();
        let is_lasting = 2 * failing > SCHEDULES;
        // If it passes by itself, what has led to it is in the past.
        let mut diagnosis = match is_lasting {
            true => self.diagnose_lasting(outcome, &mut runner)?,
            false => self.diagnose_past(&outcome.past)?,
        };
        let example = runner.into_controls().into_iter().find(|control| control.success().is_none() == is_lasting)?;
        diagnosis.course = Some(match is_lasting {
            true => Course::Persists { failing, example },
            false => Course::Passes { agreed: SCHEDULES - failing, example },
        });
        Some(diagnosis)
    }

    /// Replays the run for one goal after another, until there is a cause beyond doubt.
    fn diagnose_past(&self, designs: &[Design]) -> Option<Diagnosis> {
        let mut best: Option<Diagnosis> = None;
        for design in designs {
            let Some(replay) = self.bad_replay(design) else { continue };
            let diagnosis = self.diagnose_replay(design, replay);
            if diagnosis.causes.iter().any(|cause| !cause.is_doubtful()) {
                return Some(diagnosis);
            }
            if best.as_ref().is_none_or(|best| best.causes.is_empty()) {
                best = Some(diagnosis);
            }
        }
        best
    }

    fn diagnose_replay(&self, design: &Design, BadReplay { mut runner, faults }: BadReplay<'_>) -> Diagnosis {
        let singles = find_suspects(&mut runner, &faults).test(&mut runner);
        let mut causes = or_combination(singles, &mut runner, &faults);
        if design.goal.is_about_correctness() {
            causes = with_joint_breaches(causes, &mut runner, &faults);
        }
        if matches!(design.goal, Goal::Leadership(Leadership::Steady { transfer_time: None, .. })) {
            causes.iter_mut().for_each(|cause| add_skipped_transfers(cause, &faults));
        }

        let mut diagnosis =
            Diagnosis { tried: faults.len(), examined_since: runner.late_start(), ..Diagnosis::default() };
        // No option makes up for a wrong result.
        if !design.goal.is_about_correctness() {
            // An option is set where the first cause begins, so that the run is the same until then.
            let from = undoing(&Vec::from_iter(causes.iter().flat_map(|cause| &cause.faults))).from;
            diagnosis.advice = helpful_options(&mut runner, from, self.subject.present, self.normal.options);
        }
        if self.is_probing_read(design) {
            diagnosis.course = runner.into_controls().pop().map(Course::LosesWrite);
        }
        Diagnosis { causes, ..diagnosis }
    }

    /// Repairs what is in force. Since the real cause may lie further back, it also replays the run.
    fn diagnose_lasting(&self, outcome: &SuspectedOutcome, ahead: &mut Runner<'_>) -> Option<Diagnosis> {
        let Subject { present, script, .. } = *self.subject;
        let goal = ahead.own_control().goal;
        let in_force = most_suspect(self.normal.in_force(present, script), goal);
        let mut causes = Suspects { faults: in_force.iter().collect(), are_essential: false }.test(ahead);
        causes.retain(|cause| !cause.is_doubtful());

        let mut replay = outcome.lasting.as_ref().and_then(|design| self.bad_replay(design));
        if let Some(replay) = &mut replay {
            causes = check_by_replay(causes, replay);
        }
        if causes.iter().all(Cause::is_doubtful)
            && let Some(combination) = find_combination(ahead, &in_force).filter(|cause| !cause.is_doubtful())
        {
            causes = vec![combination];
        }
        if let Some(BadReplay { runner, faults }) = &mut replay {
            causes = or_combination(causes, runner, faults);
        }
        if !causes.iter().all(Cause::is_background) {
            causes.retain(|cause| !cause.is_background());
        }

        let advice = self.advise_now(outcome, ahead, &causes);
        // Not every protocol has leaders, and not every node learns of commits.
        if !outcome.is_expected && causes.is_empty() && advice.is_empty() {
            return None;
        }
        let examined_since = replay.as_ref().and_then(|replay| replay.runner.late_start());
        let tried = in_force.len().max(replay.map_or(0, |replay| replay.faults.len()));
        Some(Diagnosis { causes, advice, tried, examined_since, course: None })
    }

    fn advise_now(&self, outcome: &SuspectedOutcome, ahead: &mut Runner<'_>, causes: &[Cause]) -> Vec<Advice> {
        let present = self.subject.present;
        let is_repair = |cause: &Cause| !cause.finding.is_replay && !cause.is_background();
        let mut advice = Vec::new();
        if let Goal::CatchesUp { node, .. } = ahead.own_control().goal
            && let Some(leader) = present.leader().map(|leader| leader.node)
            && !causes.iter().any(is_repair)
        {
            let remedy =
                if outcome.is_outsider { Remedy::Add { leader, node } } else { Remedy::Rejoin { leader, node } };
            advice.extend(remedy.test(ahead, None));
        }
        advice.append(&mut helpful_options(ahead, None, present, self.normal.options));
        advice
    }

    /// `None` if the run itself reaches the goal.
    fn bad_replay(&self, design: &Design) -> Option<BadReplay<'a>> {
        let window = design.replay?;
        let start = (self.subject.after_steps)(window.start)?;
        let runner = Runner::new(self.subject, design, &*start, self.budget)?;
        let is_bad = match runner.own_control().verdict {
            Some(Verdict::Missed { .. }) => true,
            // A get without an answer does not show that a write is lost.
            Some(Verdict::Bad) => !self.is_probing_read(design),
            Some(Verdict::Good(_)) | None => false,
        };
        if !is_bad {
            return None;
        }
        let mut faults = self.normal.in_force(&*start, self.subject.steps_before(&*start));
        let earlier_steps = runner.plan.partition_point(|planned| planned.before < window.decided);
        faults.append(&mut self.normal.planned(&runner.plan[..earlier_steps]));
        Some(BadReplay { runner, faults: most_suspect(faults, design.goal) })
    }

    /// Whether the goal is about a get that only the copies send.
    fn is_probing_read(&self, design: &Design) -> bool {
        let Goal::Request { request: RequestId::Planned { before, .. }, demand: Demand::Fresh { .. } } = design.goal
        else {
            return false;
        };
        before == self.subject.present.steps()
    }
}

/// Looks for a combination of faults, unless these causes are more than guesses.
fn or_combination(mut causes: Vec<Cause>, runner: &mut Runner<'_>, faults: &[Fault]) -> Vec<Cause> {
    if causes.iter().any(Cause::is_credible) {
        return causes;
    }
    causes.extend(find_combination(runner, faults));
    worth_naming(causes)
}

/// If each of several breaches is enough for a wrong result, none is a cause alone, and the failure that exposed them
/// would get all the blame. So this tries them together.
fn with_joint_breaches(causes: Vec<Cause>, runner: &mut Runner<'_>, faults: &[Fault]) -> Vec<Cause> {
    let is_breach = |fault: &&Fault| fault.class == Class::Breach;
    if causes.iter().flat_map(|cause| &cause.faults).any(|fault| is_breach(&fault)) {
        return causes;
    }
    let breaches: Vec<Fault> = faults.iter().filter(is_breach).cloned().collect();
    worth_naming(find_combination(runner, &breaches).into_iter().chain(causes).collect())
}

/// A transfer is refused in a replay in which another node leads. It has changed the leader of the run all the same,
/// so it is a part of the cause.
fn add_skipped_transfers(cause: &mut Cause, faults: &[Fault]) {
    let is_transfer = |fault: &&Fault| matches!(fault.step, Step::AdminCommand(_, AdminCommand::Transfer(_)));
    let is_skipped = |fault: &&Fault| fault.undo.from.is_some_and(|step| cause.finding.example.skipped.contains(&step));
    let skipped: Vec<Fault> = faults.iter().filter(is_transfer).filter(is_skipped).cloned().collect();
    cause.faults.extend(skipped);
    cause.faults.sort_by_key(|fault| fault.when.map(|when| when.steps));
}

/// Adds the causes that only a replay shows to those whose repair helps. The first of the latter stays first, since
/// it is the most useful one.
///
/// A repair can also help by accident, for example because a restart leads to a new election. So if the replay shows a
/// real cause, faults without which the run would have gone wrong all the same are dropped.
fn check_by_replay(mut repairable: Vec<Cause>, BadReplay { runner, faults }: &mut BadReplay<'_>) -> Vec<Cause> {
    let suspects = find_suspects(runner, faults);
    let mut not_repairable = suspects.faults.clone();
    not_repairable.retain(|fault| !repairable.iter().any(|cause| cause.faults[0].is_same(fault)));
    let mut past_causes = Suspects { faults: not_repairable, ..suspects }.test(runner);

    let is_suspect = |cause: &Cause| suspects.faults.iter().any(|fault| fault.is_same(&cause.faults[0]));
    let is_real = |cause: &Cause| is_suspect(cause) && !cause.is_doubtful() && !cause.is_background();
    if repairable.iter().chain(&past_causes).any(is_real) {
        repairable.retain(is_suspect);
    }
    let mut causes = repairable;
    causes.append(&mut past_causes);
    if let [_, others @ ..] = &mut causes[..] {
        others.sort_by_key(|cause| cause.faults[0].class.rank(cause.finding.example.goal));
    }
    worth_naming(causes)
}

fn most_suspect(mut faults: Vec<Fault>, goal: Goal) -> Vec<Fault> {
    faults.sort_by_key(|fault| (fault.class.rank(goal), Reverse(fault.when.map(|when| when.at))));
    faults.truncate(MAX_FAULTS);
    faults
}
