//! Decides which experiments a subject needs, and which of their results an answer names.

use std::cmp::Reverse;

use super::advice::{Advice, Remedy, helpful_options};
use super::budget::Budget;
use super::designer::Designer;
use super::faults::{Class, Fault, Normal, undoing};
use super::goal::{Goal, LastingProblem, TrialOutcome};
use super::plan::Design;
use super::runner::{Runner, SCHEDULES};
use super::search::{Suspects, TestedCause, find_combination, find_suspects, worth_naming};
use super::trial::TrialRun;
use crate::playground::why::mechanisms::progress::not_member;
use crate::playground::why::request_log::Stamp;
use crate::playground::why::subject::Situation;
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
    /// If some causes came after the subject had begun: the faults without which it would not have arisen, if known.
    pub origins: Option<Vec<Fault>>,
    pub advice: Vec<Advice>,
    /// How many faults were tried.
    pub tried: usize,
    /// Where the replays begin, if that is not the start of the run.
    pub examined_since: Option<Time>,
    pub course: Option<Course>,
}

impl Conclusions {
    /// All faults that an answer names, each once, in the order in which the run got them.
    pub(super) fn named_faults(&self) -> Vec<&Fault> {
        let tested = self.causes.iter().flat_map(|cause| cause.faults.iter().chain(&cause.stand_ins));
        let mut faults: Vec<&Fault> = Vec::new();
        for fault in tested.chain(&self.leader_faults) {
            if !faults.iter().any(|known| known.is_same(fault)) {
                faults.push(fault);
            }
        }
        faults.sort_by_key(|fault| fault.when.map(|when| when.steps));
        faults
    }

    /// Whether a fault among the causes only keeps the subject going, which began at the moment `began`.
    pub(super) fn only_sustains(&self, fault: &Fault, began: Stamp) -> bool {
        let is_no_origin = |origins: &Vec<Fault>| !origins.iter().any(|origin| origin.is_same(fault));
        let is_leader_fault = self.leader_faults.iter().any(|own| own.is_same(fault));
        fault.is_after(began) || (!is_leader_fault && self.origins.as_ref().is_some_and(is_no_origin))
    }
}

/// What happens in copies that run on unchanged.
pub(super) enum Course {
    /// The trouble passes by itself in so many schedules, such as in this one.
    Passes { agreed: u64, example: Box<TrialRun> },
    /// It lasts in most schedules. Only some goals can be described as a [`LastingProblem`].
    Lasts(Option<LastingProblem>),
}

/// The experiments of one answer.
pub(super) struct Inquiry<'a> {
    pub designer: &'a Designer<'a>,
    pub normal: &'a Normal<'a>,
    pub budget: &'a Budget,
}

/// A replay that ends badly, with the faults that it can leave out.
struct BadReplay<'a> {
    runner: Runner<'a>,
    faults: Vec<Fault>,
}

impl<'a> Inquiry<'a> {
    /// Finds what keeps the subject going, if it is a present problem, and then what began it.
    pub(super) fn investigate(&self) -> Conclusions {
        let mut conclusions = self.investigate_present().unwrap_or_default();
        let began = self.designer.began;
        let has_later_fault = conclusions.named_faults().iter().any(|fault| fault.is_after(began));
        if !has_later_fault && conclusions.causes.iter().any(|cause| !cause.is_doubtful()) {
            return conclusions;
        }

        // If it takes a later fault to keep the subject going, the earlier ones need not be what began it.
        let origin = self.investigate_past(&|start| self.designer.prevention(start));
        let mut origins = origin.as_ref().map(Conclusions::named_faults).unwrap_or_default();
        origins.retain(|fault| !fault.is_after(began));
        conclusions.origins = (has_later_fault && !origins.is_empty()).then(|| origins.into_iter().cloned().collect());
        let Some(mut origin) = origin else { return conclusions };

        let is_known = |cause: &TestedCause| {
            conclusions.causes.iter().any(|known| !known.is_doubtful() && known.has_faults_of(cause))
        };
        origin.causes.retain(|cause| !is_known(cause));
        conclusions.causes.append(&mut origin.causes);
        conclusions.causes = worth_naming(conclusions.causes);
        match conclusions.course {
            // An option that would have prevented a problem need not end it.
            Some(Course::Lasts(_)) => conclusions,
            _ if conclusions.tried > 0 && !conclusions.advice.is_empty() => conclusions,
            _ => Conclusions {
                advice: origin.advice,
                tried: origin.tried,
                examined_since: origin.examined_since,
                ..conclusions
            },
        }
    }

    /// `None` if the subject is over, or turns out to be no problem.
    fn investigate_present(&self) -> Option<Conclusions> {
        let original = self.designer.original;
        let mut ahead = Runner::new(original, &self.designer.recovery(None)?, original.present, self.budget)?;
        let failing = ahead.failing();
        if 2 * failing > SCHEDULES {
            return self.investigate_lasting(&mut ahead);
        }

        // It passes by itself, so no repair is needed, and what has prolonged it is in the past.
        let example = ahead.into_controls().into_iter().find(|control| control.success().is_some())?;
        let conclusions = self.investigate_past(&|start| self.designer.earlier_end(example.success(), start));
        let course = Some(Course::Passes { agreed: SCHEDULES - failing, example: Box::new(example) });
        Some(Conclusions { course, ..conclusions.unwrap_or_default() })
    }

    /// Replays the run for one goal after another, until there is a cause beyond doubt. It goes further back only if it
    /// finds none at all. `designs` gives those that begin at a step.
    fn investigate_past(&self, designs: &dyn Fn(u64) -> Vec<Design>) -> Option<Conclusions> {
        let mut best: Option<Conclusions> = None;
        let has_cause = |best: &Option<Conclusions>| best.as_ref().is_some_and(|best| !best.causes.is_empty());
        for start in self.designer.starts() {
            for design in designs(start) {
                let Some(replay) = self.bad_replay(&design) else { continue };
                let conclusions = self.investigate_replay(&design, replay);
                if conclusions.causes.iter().any(|cause| !cause.is_doubtful()) {
                    return Some(conclusions);
                }
                if !has_cause(&best) {
                    best = Some(conclusions);
                }
            }
            // If the run reaches these goals from here, it also does from an earlier start.
            if best.is_none() || has_cause(&best) {
                break;
            }
        }
        best
    }

    fn investigate_replay(&self, design: &Design, BadReplay { mut runner, faults }: BadReplay<'_>) -> Conclusions {
        let singles = find_suspects(&mut runner, &faults).test(&mut runner);
        let mut causes = or_combination(singles, &mut runner, &faults);
        if design.goal.is_about_correctness() {
            causes = with_joint_breaches(causes, &mut runner, &faults);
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

    /// Repairs what is in force. Since the real cause may lie further back, it also replays the run.
    fn investigate_lasting(&self, ahead: &mut Runner<'_>) -> Option<Conclusions> {
        let original = self.designer.original;
        let in_force = most_suspect(self.normal.in_force(original.present, original.script), ahead.own_control().goal);
        let mut causes = Suspects { faults: in_force.iter().collect(), are_essential: false }.test(ahead);
        causes.retain(|cause| !cause.is_doubtful());

        let course = Some(Course::Lasts(ahead.lasting_problem()));
        let mut conclusions = Conclusions { tried: in_force.len(), course, ..Conclusions::default() };
        for (round, start) in self.designer.starts().into_iter().enumerate() {
            let mut replay = self.designer.recovery(Some(start)).and_then(|design| self.bad_replay(&design));
            if let Some(replay) = &mut replay {
                causes = check_by_replay(causes, replay);
            }
            if round == 0 && causes.iter().all(|cause| cause.is_doubtful() || cause.evidence.is_replay) {
                causes = with_joint_repair(causes, ahead, &in_force);
            }
            if let Some(BadReplay { runner, faults }) = &mut replay {
                causes = or_combination(causes, runner, faults);
                conclusions.tried = conclusions.tried.max(faults.len());
                conclusions.examined_since = runner.late_start();
            }
            if !causes.is_empty() {
                break;
            }
        }
        if !causes.iter().all(TestedCause::is_background) {
            causes.retain(|cause| !cause.is_background());
        }

        let advice = self.advise_now(ahead, &causes);
        let is_problem = self.designer.is_goal_expected() || !causes.is_empty() || !advice.is_empty();
        is_problem.then_some(Conclusions { causes, advice, ..conclusions })
    }

    fn advise_now(&self, ahead: &mut Runner<'_>, causes: &[TestedCause]) -> Vec<Advice> {
        let present = self.designer.original.present;
        let is_repair = |cause: &TestedCause| !cause.evidence.is_replay && !cause.is_background();
        let mut advice = Vec::new();
        if let Situation::Behind { node, .. } | Situation::Campaigning { node } = self.designer.situation
            && let Some(leader) = present.leader().map(|leader| leader.node)
            && !causes.iter().any(is_repair)
        {
            let is_outsider = not_member(self.designer.run, node).is_some();
            let remedy = if is_outsider { Remedy::Add { leader, node } } else { Remedy::Rejoin { leader, node } };
            advice.extend(remedy.test(ahead, None));
        }
        advice.append(&mut helpful_options(ahead, None, present, self.normal.options));
        advice
    }

    /// For a write that may be lost: the copy in which a get that is sent now misses it, if there is one.
    pub(super) fn missed_by_new_read(&self) -> Option<TrialRun> {
        let design = self.designer.prevention(self.designer.earliest_start()).pop()?;
        self.bad_replay(&design)?.runner.into_controls().pop()
    }

    /// `None` if the run itself reaches the goal.
    fn bad_replay(&self, design: &Design) -> Option<BadReplay<'a>> {
        let window = design.replay?;
        let original = self.designer.original;
        let start = (original.after_steps)(window.start)?;
        let runner = Runner::new(original, design, &*start, self.budget)?;
        let is_bad = match runner.own_control().outcome {
            Some(TrialOutcome::Missed { .. }) => true,
            // A get without an answer does not show that a write is lost.
            Some(TrialOutcome::Bad) => !matches!(self.designer.situation, Situation::LostWrite(_)),
            Some(TrialOutcome::Good(_)) | None => false,
        };
        if !is_bad {
            return None;
        }
        let mut faults = self.normal.in_force(&*start, original.steps_before(&*start));
        let earlier_steps = runner.plan.partition_point(|planned| planned.before < window.decided);
        faults.append(&mut self.normal.planned(&runner.plan[..earlier_steps], design.goal));
        self.designer.drop_overcome_faults(&mut faults, self.normal);
        Some(BadReplay { runner, faults: most_suspect(faults, design.goal) })
    }
}

/// Puts faults first that end the problem if they are repaired together, in place of the causes that they include.
fn with_joint_repair(mut causes: Vec<TestedCause>, ahead: &mut Runner<'_>, in_force: &[Fault]) -> Vec<TestedCause> {
    let Some(joint) = find_combination(ahead, in_force).filter(|cause| !cause.is_doubtful()) else { return causes };
    let is_included = |fault: &Fault| joint.faults.iter().any(|other| other.is_same(fault));
    // A cause that no repair can undo, such as a wiped disk, explains more than a repair that helps by accident.
    let mut credible = causes.iter().filter(|cause| !cause.is_doubtful()).peekable();
    if credible.peek().is_some() && !credible.any(|cause| cause.faults.iter().any(is_included)) {
        return causes;
    }
    causes.retain(|cause| !cause.is_doubtful() && !cause.faults.iter().all(is_included));
    causes.insert(0, joint.with_stand_ins(ahead, in_force));
    causes
}

/// Looks for a combination of faults, unless these causes are more than guesses.
fn or_combination(mut causes: Vec<TestedCause>, runner: &mut Runner<'_>, faults: &[Fault]) -> Vec<TestedCause> {
    if causes.iter().any(TestedCause::is_credible) {
        return causes;
    }
    causes.extend(find_combination(runner, faults));
    worth_naming(causes)
}

/// If each of several breaches is enough for a wrong result, none is a cause alone, and the failure that exposed them
/// would get all the blame. So this tries them together.
fn with_joint_breaches(mut causes: Vec<TestedCause>, runner: &mut Runner<'_>, faults: &[Fault]) -> Vec<TestedCause> {
    let is_breach = |fault: &&Fault| fault.class == Class::BrokenAssumption;
    if causes.iter().flat_map(|cause| &cause.faults).any(|fault| is_breach(&fault)) {
        return causes;
    }
    let breaches: Vec<Fault> = faults.iter().filter(is_breach).cloned().collect();
    let joint = find_combination(runner, &breaches);

    // Without a crash there is no wipe either. If the wipes are a cause, such a crash is none of its own.
    if joint.as_ref().is_some_and(TestedCause::is_credible) {
        let is_breach_step = |step: &u64| breaches.iter().any(|breach| breach.undo.from == Some(*step));
        causes.retain(|cause| !cause.evidence.example.skipped.iter().any(is_breach_step));
    }
    worth_naming(joint.into_iter().chain(causes).collect())
}

/// Adds the causes that only a replay shows to those whose repair helps. The first of the latter stays first, since
/// it is the most useful one.
///
/// A repair can also help by accident, for example because a restart leads to a new election. So if the replay shows a
/// real cause, faults without which the run would have gone wrong all the same are dropped.
fn check_by_replay(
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
    worth_naming(causes)
}

fn most_suspect(mut faults: Vec<Fault>, goal: Goal) -> Vec<Fault> {
    faults.sort_by_key(|fault| (fault.class.rank(goal), Reverse(fault.when.map(|when| when.at))));
    faults.truncate(MAX_FAULTS);
    faults
}
