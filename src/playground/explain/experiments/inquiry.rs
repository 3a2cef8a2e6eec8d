//! Decides which experiments a problem needs, and which of their results an answer names.
//!
//! A *forward run* goes on from the present, and shows whether the problem lasts and which repair ends it. A *replay*
//! repeats the past, and shows without which faults the problem would not have arisen. A cause is *doubtful* if undoing
//! it may have helped only by shifting the timing.

use std::cmp::Reverse;

use super::advice::{Advice, Remedy, helpful_options};
use super::budget::Budget;
use super::designer::Designer;
use super::faults::{Fault, FaultClass, Normal, undoing};
use super::goal::{Goal, TrialOutcome};
use super::plan::Design;
use super::runner::{Runner, SCHEDULES, is_majority};
use super::search::{Suspects, TestedCause, find_combination, find_suspects, select_causes};
use super::trial::TrialRun;
use crate::playground::explain::mechanisms::progress::find_non_member;
use crate::playground::explain::request_log::Stamp;
use crate::playground::explain::subject::Situation;
use crate::types::Time;

/// A run can have had any number of faults. So many are tried, the most suspect and the latest ones.
const MAX_FAULTS: usize = 40;

/// What the experiments have shown about a subject.
#[derive(Default)]
pub(super) struct Conclusions {
    /// The most telling one first.
    pub causes: Vec<TestedCause>,
    /// The steps that have removed a leader. They are named with the causes, but have no experiment.
    pub leader_faults: Vec<Fault>,
    /// The faults that have taken away the majority. They too are named without an experiment of their own.
    pub outage_faults: Vec<Fault>,
    /// If some causes came after the subject had begun: the faults without which it would not have arisen, if known.
    pub origins: Option<Vec<Fault>>,
    pub advice: Vec<Advice>,
    /// How many faults were tried.
    pub tried: usize,
    /// Where the replays begin, if that is not the start of the run.
    pub examined_since: Option<Time>,
    pub prognosis: Option<Prognosis>,
}

impl Conclusions {
    /// All faults that an answer names, each once, in the order in which the run got them.
    pub(super) fn named_faults(&self) -> Vec<&Fault> {
        let tested = self.causes.iter().flat_map(|cause| cause.faults.iter().chain(&cause.alternatives));
        let mut faults: Vec<&Fault> = Vec::new();
        for fault in tested.chain(&self.leader_faults).chain(&self.outage_faults) {
            if !faults.iter().any(|known| known.is_same(fault)) {
                faults.push(fault);
            }
        }
        faults.sort_by_key(|fault| fault.when.map(|when| when.steps));
        faults
    }

    /// Whether a fault among the causes only keeps the problem going, which began at the moment `began`.
    pub(super) fn only_sustains(&self, fault: &Fault, began: Stamp) -> bool {
        if fault.is_after(began) {
            return true;
        }
        if fault.is_among(&self.leader_faults) {
            return false;
        }
        self.origins.as_ref().is_some_and(|origins| !fault.is_among(origins))
    }

    fn has_undoubted_cause(&self) -> bool {
        self.causes.iter().any(|cause| !cause.is_doubtful())
    }
}

/// What happens in copies that run on unchanged.
pub(super) enum Prognosis {
    /// The problem passes by itself in so many schedules, such as in this one.
    Passes { agreed: u64, example: Box<TrialRun> },
    /// It lasts in most schedules.
    Lasts,
}

/// The experiments of one answer.
pub(super) struct Inquiry<'a> {
    pub designer: &'a Designer<'a>,
    pub normal: &'a Normal<'a>,
    pub budget: &'a Budget,
}

/// A replay that ends badly, with the faults that it can leave out.
pub(super) struct BadReplay<'a> {
    pub runner: Runner<'a>,
    pub faults: Vec<Fault>,
}

impl<'a> Inquiry<'a> {
    /// Finds what keeps the problem going, if it is still present, and then what began it.
    pub(super) fn investigate(&self) -> Conclusions {
        let mut conclusions = self.investigate_present().unwrap_or_default();
        let began = self.designer.began;
        // If it takes a later fault to keep the problem going, the earlier ones need not be what began it.
        let has_later_fault = conclusions.named_faults().iter().any(|fault| fault.is_after(began));
        if !has_later_fault && conclusions.has_undoubted_cause() {
            return conclusions;
        }
        let Some(mut past) = self.investigate_past(&|start| self.designer.prevention_designs(start)) else {
            return conclusions;
        };

        if has_later_fault {
            let origins: Vec<Fault> =
                past.named_faults().into_iter().filter(|fault| !fault.is_after(began)).cloned().collect();
            conclusions.origins = (!origins.is_empty()).then_some(origins);
        }

        let is_known = |cause: &TestedCause| {
            conclusions.causes.iter().any(|known| !known.is_doubtful() && known.has_faults_of(cause))
        };
        past.causes.retain(|cause| !is_known(cause));
        conclusions.causes.append(&mut past.causes);
        conclusions.causes = select_causes(conclusions.causes);

        // An option that would have prevented a lasting problem need not end it, so it is no advice for one.
        let lasts = matches!(conclusions.prognosis, Some(Prognosis::Lasts));
        let has_own_advice = conclusions.tried > 0 && !conclusions.advice.is_empty();
        if !lasts && !has_own_advice {
            conclusions.advice = past.advice;
            conclusions.tried = past.tried;
            conclusions.examined_since = past.examined_since;
        }
        conclusions
    }

    /// Runs unchanged copies forward to see whether the problem lasts, and then looks for what keeps it going. `None`
    /// if it is over, or turns out to be no problem.
    fn investigate_present(&self) -> Option<Conclusions> {
        let original = self.designer.original;
        let mut forward = Runner::new(original, &self.designer.recovery_design(None)?, original.present, self.budget)?;
        let failing = forward.failing();
        if is_majority(failing) {
            return self.investigate_lasting(&mut forward);
        }

        // It passes by itself, so no repair is needed, and what has prolonged it is in the past.
        let example = forward.into_controls().into_iter().find(|control| control.success().is_some())?;
        let conclusions = self.investigate_past(&|start| self.designer.earlier_end_designs(example.success(), start));
        let prognosis = Some(Prognosis::Passes { agreed: SCHEDULES - failing, example: Box::new(example) });
        Some(Conclusions { prognosis, ..conclusions.unwrap_or_default() })
    }

    /// Replays the run for one design after another, until one shows a cause beyond doubt. Failing that, it returns the
    /// first result with any cause, or else the last one. It goes back to an earlier start only if it has found no
    /// cause. `designs` gives the designs for a start. `None` if the run meets all their goals.
    fn investigate_past(&self, designs: &dyn Fn(u64) -> Vec<Design>) -> Option<Conclusions> {
        let mut best: Option<Conclusions> = None;
        let has_cause = |best: &Option<Conclusions>| best.as_ref().is_some_and(|best| !best.causes.is_empty());
        for start in self.designer.replay_starts() {
            for design in designs(start) {
                let Some(replay) = self.bad_replay(&design) else { continue };
                let conclusions = self.investigate_replay(&design, replay);
                if conclusions.has_undoubted_cause() {
                    return Some(conclusions);
                }
                if !has_cause(&best) {
                    best = Some(conclusions);
                }
            }
            // If the run reaches these goals from here, it also does from an earlier start.
            let meets_all_goals = best.is_none();
            if meets_all_goals || has_cause(&best) {
                break;
            }
        }
        best
    }

    /// Finds the faults that make one replay miss its goal, and options with which it would not.
    fn investigate_replay(&self, design: &Design, BadReplay { mut runner, faults }: BadReplay<'_>) -> Conclusions {
        let singles = find_suspects(&mut runner, &faults).test(&mut runner);
        let mut causes = with_combination_if_needed(singles, &mut runner, &faults);
        if design.goal.is_about_correctness() {
            causes = with_joint_broken_assumptions(causes, &mut runner, &faults);
        }

        let mut conclusions =
            Conclusions { tried: faults.len(), examined_since: runner.late_start(), ..Conclusions::default() };
        // No option makes up for a wrong result.
        if !design.goal.is_about_correctness() {
            // An option is set where the first cause begins, so that the run is the same until then.
            let from = undoing(&Vec::from_iter(causes.iter().flat_map(|cause| &cause.faults))).from;
            conclusions.advice =
                helpful_options(&mut runner, from, self.designer.original.present, self.normal.options);
        }
        Conclusions { causes, ..conclusions }
    }

    /// Finds the causes of a problem that lasts. It first repairs each fault that is in force, in a forward run. Since
    /// the real cause may lie further back, it then replays the run. `None` if there turns out to be no problem.
    fn investigate_lasting(&self, forward: &mut Runner<'_>) -> Option<Conclusions> {
        let original = self.designer.original;
        let in_force = rank_faults(self.normal.in_force(original.present, original.script), forward.baseline().goal);
        let mut causes = Suspects { faults: in_force.iter().collect(), are_in_minimal_set: false }.test(forward);
        causes.retain(|cause| !cause.is_doubtful());

        let prognosis = Some(Prognosis::Lasts);
        let mut conclusions = Conclusions { tried: in_force.len(), prognosis, ..Conclusions::default() };
        let has_sure_repair = |cause: &TestedCause| !cause.is_doubtful() && !cause.evidence.is_replay;
        for (round, start) in self.designer.replay_starts().into_iter().enumerate() {
            let mut replay = self.designer.recovery_design(Some(start)).and_then(|design| self.bad_replay(&design));
            if let Some(replay) = &mut replay {
                causes = merge_replay_causes(causes, replay);
            }
            // Forward runs are the same in every round, so one search for a combined repair is enough.
            if round == 0 && !causes.iter().any(has_sure_repair) {
                causes = with_joint_repair(causes, forward, &in_force);
            }
            if let Some(BadReplay { runner, faults }) = &mut replay {
                causes = with_combination_if_needed(causes, runner, faults);
                conclusions.tried = conclusions.tried.max(faults.len());
                conclusions.examined_since = runner.late_start();
            }
            if !causes.is_empty() {
                break;
            }
        }
        // Background faults, such as a feature that is turned on, count only if nothing else does.
        if !causes.iter().all(TestedCause::is_background) {
            causes.retain(|cause| !cause.is_background());
        }

        let advice = self.advice_for_lasting(forward, &causes);
        let is_problem = self.designer.is_goal_expected() || !causes.is_empty() || !advice.is_empty();
        is_problem.then_some(Conclusions { causes, advice, ..conclusions })
    }

    /// Finds what would end a lasting problem from now on: options and, for a node that lags or campaigns although no
    /// fault is left to repair, a membership change.
    fn advice_for_lasting(&self, forward: &mut Runner<'_>, causes: &[TestedCause]) -> Vec<Advice> {
        let present = self.designer.original.present;
        let is_repair = |cause: &TestedCause| !cause.evidence.is_replay && !cause.is_background();
        let mut advice = Vec::new();
        if let Situation::Behind { node, .. } | Situation::Campaigning { node } = self.designer.situation
            && let Some(leader) = present.leader().map(|leader| leader.node)
            && !causes.iter().any(is_repair)
        {
            let is_outsider = find_non_member(self.designer.run, node).is_some();
            let remedy = if is_outsider { Remedy::Add { leader, node } } else { Remedy::Rejoin { leader, node } };
            advice.extend(remedy.test(forward, None));
        }
        advice.append(&mut helpful_options(forward, None, present, self.normal.options));
        advice
    }

    /// For a write that may be lost: the copy in which a get that is sent now misses it, if there is one.
    pub(super) fn missed_by_new_read(&self) -> Option<TrialRun> {
        let design = self.designer.prevention_designs(self.designer.earliest_start()).pop()?;
        self.bad_replay(&design)?.runner.into_controls().pop()
    }

    /// Replays the run unchanged, to confirm that it misses the goal, and lists the faults that may be to blame. `None`
    /// if it reaches the goal.
    pub(super) fn bad_replay(&self, design: &Design) -> Option<BadReplay<'a>> {
        let window = design.replay?;
        let original = self.designer.original;
        let start = (original.after_steps)(window.start)?;
        let runner = Runner::new(original, design, &*start, self.budget)?;
        let is_bad = match runner.baseline().outcome {
            Some(TrialOutcome::Missed { .. }) => true,
            // A get without an answer does not show that a write is lost.
            Some(TrialOutcome::Bad) => !matches!(self.designer.situation, Situation::LostWrite(_)),
            Some(TrialOutcome::Good(_)) | None => false,
        };
        if !is_bad {
            return None;
        }

        // The suspects are the faults in force at the start, and those that come before the outcome is decided.
        let mut faults = self.normal.in_force(&*start, original.steps_before(&*start));
        let earlier_steps = runner.plan.partition_point(|planned| planned.before < window.faults_until);
        faults.append(&mut self.normal.planned(&runner.plan[..earlier_steps], design.goal));
        self.designer.drop_recovered_faults(&mut faults, self.normal);
        Some(BadReplay { runner, faults: rank_faults(faults, design.goal) })
    }
}

/// Looks for faults in force that end the problem only if they are repaired together. If there are any, they become the
/// first cause, and replace both the doubtful causes and those that they include.
fn with_joint_repair(mut causes: Vec<TestedCause>, forward: &mut Runner<'_>, in_force: &[Fault]) -> Vec<TestedCause> {
    let Some(joint) = find_combination(forward, in_force).filter(|cause| !cause.is_doubtful()) else { return causes };
    let is_included = |fault: &Fault| fault.is_among(&joint.faults);
    // A cause that no repair can undo, such as a wiped disk, explains more than a repair that helps by accident.
    let undoubted: Vec<&TestedCause> = causes.iter().filter(|cause| !cause.is_doubtful()).collect();
    let shares_a_fault = undoubted.iter().any(|cause| cause.faults.iter().any(is_included));
    if !undoubted.is_empty() && !shares_a_fault {
        return causes;
    }
    causes.retain(|cause| !cause.is_doubtful() && !cause.faults.iter().all(is_included));
    causes.insert(0, joint.with_alternatives(forward, in_force));
    causes
}

/// Looks for a combination of faults, unless these causes are more than guesses.
fn with_combination_if_needed(
    mut causes: Vec<TestedCause>,
    runner: &mut Runner<'_>,
    faults: &[Fault],
) -> Vec<TestedCause> {
    if causes.iter().any(TestedCause::is_credible) {
        return causes;
    }
    causes.extend(find_combination(runner, faults));
    select_causes(causes)
}

/// Tries to undo all faults that break an assumption of the protocol together, such as two wiped disks. If each of them
/// is enough for a wrong result, none is a cause alone, and the failure that exposed them would get all the blame.
fn with_joint_broken_assumptions(
    mut causes: Vec<TestedCause>,
    runner: &mut Runner<'_>,
    faults: &[Fault],
) -> Vec<TestedCause> {
    let breaks_assumption = |fault: &&Fault| fault.class == FaultClass::BrokenAssumption;
    if causes.iter().flat_map(|cause| &cause.faults).any(|fault| breaks_assumption(&fault)) {
        return causes;
    }
    let unsafe_faults: Vec<Fault> = faults.iter().filter(breaks_assumption).cloned().collect();
    let joint = find_combination(runner, &unsafe_faults);

    // Without a crash there is no wipe either. If the wipes are a cause, such a crash is none of its own.
    if joint.as_ref().is_some_and(TestedCause::is_credible) {
        // A cause's trial has `skipped` the steps that were no longer possible without that cause.
        let is_unsafe_step = |step: &u64| unsafe_faults.iter().any(|fault| fault.undo.from == Some(*step));
        causes.retain(|cause| !cause.evidence.example.skipped.iter().any(is_unsafe_step));
    }
    select_causes(joint.into_iter().chain(causes).collect())
}

/// Adds the causes that only a replay shows to the `repairable` ones, which are single faults whose repair helps. The
/// first of those stays first, since it is the most useful one.
///
/// A repair can also help by accident, for example because a restart leads to a new election. So if the replay shows a
/// real cause, faults without which the run would have gone wrong all the same are dropped.
fn merge_replay_causes(
    mut repairable: Vec<TestedCause>,
    BadReplay { runner, faults }: &mut BadReplay<'_>,
) -> Vec<TestedCause> {
    let suspects = find_suspects(runner, faults);
    let mut not_repairable = suspects.faults.clone();
    not_repairable.retain(|fault| !repairable.iter().any(|cause| cause.faults[0].is_same(fault)));
    let mut past_causes = Suspects { faults: not_repairable, ..suspects }.test(runner);

    let is_suspect = |cause: &TestedCause| suspects.faults.iter().any(|fault| fault.is_same(&cause.faults[0]));
    let is_real = |cause: &TestedCause| is_suspect(cause) && !cause.is_doubtful() && !cause.is_background();
    if repairable.iter().chain(&past_causes).any(is_real) {
        repairable.retain(is_suspect);
    }
    let mut causes = repairable;
    causes.append(&mut past_causes);
    if let [_, others @ ..] = &mut causes[..] {
        others.sort_by_key(|cause| cause.faults[0].class.rank(cause.evidence.example.goal));
    }
    select_causes(causes)
}

/// Sorts faults by how likely their class is to spoil the goal, and then the latest first. Keeps [`MAX_FAULTS`].
fn rank_faults(mut faults: Vec<Fault>, goal: Goal) -> Vec<Fault> {
    faults.sort_by_key(|fault| (fault.class.rank(goal), Reverse(fault.when.map(|when| when.at))));
    faults.truncate(MAX_FAULTS);
    faults
}
