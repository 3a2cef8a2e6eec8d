//! Looks for the faults whose undoing changes the outcome, and tells causes from lucky coincidences.
//!
//! The search first works in the run's own schedule, like delta debugging. A fault is *necessary* if the run ends well
//! without it. A *minimal failing set* is a set of faults that makes the run go wrong without all the others, and from
//! which none can be taken. The suspects that remain are then tested in the other schedules.

use super::faults::{Fault, FaultClass, undoing};
use super::goal::Goal;
use super::plan::Change;
use super::runner::{Evidence, Runner, SCHEDULES, is_majority};

/// The search ends after so many causes, each of which is enough to undo.
const MAX_CAUSES: usize = 5;
/// So many faults are tried in pairs, the most suspect ones.
const MAX_PAIRED: usize = 8;

/// One fault, or several that have to be undone together, with the experiment which shows that undoing them helps.
pub(super) struct TestedCause {
    /// In the order in which the run got them.
    pub faults: Vec<Fault>,
    pub evidence: Evidence,
    /// Whether it belongs to a minimal failing set.
    pub is_in_minimal_set: bool,
    /// Faults that could be undone in place of one of `faults`, like the fourth of four crashed nodes.
    pub alternatives: Vec<Fault>,
}

impl TestedCause {
    /// Undoes these faults in all schedules. `None` unless the run's own schedule then ends well.
    fn test(runner: &mut Runner<'_>, faults: &[&Fault]) -> Option<TestedCause> {
        let mut faults = faults.to_vec();
        faults.sort_by_key(|fault| fault.when.map(|when| when.steps));
        let evidence = runner.compare(&undoing(&faults))?;
        Some(TestedCause {
            faults: faults.into_iter().cloned().collect(),
            evidence,
            is_in_minimal_set: false,
            alternatives: Vec::new(),
        })
    }

    /// Adds as alternatives those failures among the `others` that can be undone in place of its last fault, so that
    /// the run's own schedule still ends well.
    pub(super) fn with_alternatives(mut self, runner: &mut Runner<'_>, others: &[Fault]) -> TestedCause {
        let kept = &self.faults[..self.faults.len() - 1];
        for other in others.iter().filter(|other| !other.is_among(&self.faults)) {
            let faults: Vec<&Fault> = kept.iter().chain([other]).collect();
            if other.class == FaultClass::Failure && ends_badly(runner, &undoing(&faults)) == Some(false) {
                self.alternatives.push(other.clone());
            }
        }
        self
    }

    pub(super) fn has_faults_of(&self, other: &TestedCause) -> bool {
        other.faults.iter().all(|fault| fault.is_among(&self.faults))
    }

    pub(super) fn is_background(&self) -> bool {
        self.faults.iter().all(|fault| fault.class == FaultClass::Background)
    }

    /// Whether it is more than a guess: other schedules confirm it, or the run needs it to go wrong.
    pub(super) fn is_credible(&self) -> bool {
        self.is_in_minimal_set || !self.is_doubtful()
    }

    /// Whether the other schedules do not speak against it. An unsafe setting can be exposed in many ways, so for a
    /// wrong result it is enough if most of them end well.
    fn is_unrefuted(&self) -> bool {
        let Evidence { good, ref example, .. } = self.evidence;
        if example.goal.is_about_correctness() { is_majority(good) } else { good == SCHEDULES }
    }

    /// Whether the change may have helped only by shifting the timing.
    pub(super) fn is_doubtful(&self) -> bool {
        let Evidence { agreed, good, ref example, .. } = self.evidence;
        // A guarantee holds in every schedule unless its assumptions are broken, so one schedule is proof enough.
        let breaks_assumption = self.faults.iter().all(|fault| fault.class == FaultClass::BrokenAssumption);
        let restores_guarantee = matches!(example.goal, Goal::Safe) && breaks_assumption && good == SCHEDULES;
        // Other faults may spoil some schedules, but that does not clear one that is harmful by itself.
        let mostly_helps = self.is_in_minimal_set && is_majority(agreed);
        !self.evidence.is_confirmed() && !restores_guarantee && !mostly_helps
    }
}

/// Faults that may be causes, in the order of their rank.
pub(super) struct Suspects<'f> {
    pub faults: Vec<&'f Fault>,
    /// See [`TestedCause::is_in_minimal_set`].
    pub are_in_minimal_set: bool,
}

impl Suspects<'_> {
    /// Undoes each suspect alone, in all schedules, until there are enough credible causes.
    pub(super) fn test(&self, runner: &mut Runner<'_>) -> Vec<TestedCause> {
        let mut causes: Vec<TestedCause> = Vec::new();
        for fault in &self.faults {
            // Background faults come last, and count only if nothing else does.
            let wanted = if fault.class == FaultClass::Background { 1 } else { MAX_CAUSES };
            if causes.iter().filter(|cause| cause.is_credible()).count() >= wanted {
                break;
            }
            if let Some(cause) = TestedCause::test(runner, &[fault]) {
                causes.push(TestedCause { is_in_minimal_set: self.are_in_minimal_set, ..cause });
            }
        }
        select_causes(causes)
    }
}

/// Chooses the causes that an answer names: the best one, even if it may be luck, and then those that are well
/// supported.
pub(super) fn select_causes(mut causes: Vec<TestedCause>) -> Vec<TestedCause> {
    // A mere guess stays only if all schedules end well without its faults.
    causes.retain(|cause| cause.is_credible() || cause.evidence.good == SCHEDULES);
    // First those beyond doubt, then the other credible ones, and last the guesses.
    causes.sort_by_key(|cause| (cause.is_doubtful(), !cause.is_credible()));
    if causes.is_empty() {
        return causes;
    }
    let mut others = causes.split_off(1);
    others.retain(|cause| !cause.is_doubtful() || (cause.is_in_minimal_set && cause.is_unrefuted()));
    causes.append(&mut others);
    causes.truncate(MAX_CAUSES);
    causes
}

/// The faults without which the run's own schedule ends well, except those that matter only indirectly or by chance.
pub(super) fn find_suspects<'f>(runner: &mut Runner<'_>, faults: &'f [Fault]) -> Suspects<'f> {
    let budget = runner.budget;
    let necessary = budget.with_half(|| find_necessary(runner, faults));

    // Each stage leaves half of the remaining steps, because the suspects have yet to be tested in other schedules.
    budget.with_half(|| narrow_down(runner, faults, &necessary))
}

/// Drops the necessary faults that matter only indirectly, and then, if possible, those that matter only by chance.
fn narrow_down<'f>(runner: &mut Runner<'_>, faults: &[Fault], necessary: &[&'f Fault]) -> Suspects<'f> {
    let mut direct = necessary.to_vec();
    direct.retain(|fault| !only_decides_target(runner, fault, necessary));

    match find_minimal_failing_set(runner, faults, &direct) {
        Some(minimal) => Suspects { faults: minimal, are_in_minimal_set: true },
        None => Suspects { faults: direct, are_in_minimal_set: false },
    }
}

/// Undoes one fault at a time, and returns those without which the run's own schedule ends well.
fn find_necessary<'f>(runner: &mut Runner<'_>, faults: &'f [Fault]) -> Vec<&'f Fault> {
    let mut necessary = Vec::new();
    for fault in faults {
        if let Some(trial) = runner.try_once(&fault.undo).filter(|trial| trial.success().is_some()) {
            necessary.push((fault, trial.skipped));
        }
    }

    // Undoing one fault can make a trial skip a later one: without a crash there is no wipe either. If the wipe is
    // necessary, the crash is no cause of its own.
    let is_necessary_step = |step: &u64| necessary.iter().any(|(fault, _)| fault.undo.from == Some(*step));
    // A bug is one all the same, because a correct node may refuse the very command that exposes it.
    let direct = necessary.iter().filter(|(fault, skipped)| fault.is_bug() || !skipped.iter().any(is_necessary_step));
    direct.map(|(fault, _)| *fault).collect()
}

/// Whether a fault matters only because it decided which node a later fault hit. After an earlier pause of n1, for
/// example, n3 leads, and so `crash n3` hits the leader.
fn only_decides_target(runner: &mut Runner<'_>, fault: &Fault, necessary: &[&Fault]) -> bool {
    let failures = necessary.iter().filter(|other| other.class == FaultClass::Failure);
    let failure_steps = failures.filter_map(|failure| failure.undo.from);
    let is_later = |step: &u64| fault.undo.from.is_none_or(|own_step| own_step < *step);
    let Some(next_failure) = failure_steps.filter(is_later).min() else { return false };

    // Undo the fault, but aim the later failures at the same roles as in the run.
    let with_same_roles = Change { keeps_roles_from: Some(next_failure), ..fault.undo.clone() };
    ends_badly(runner, &with_same_roles) == Some(true)
}

/// Looks for the fewest suspects that make the run go wrong when all other faults are undone: every suspect that does
/// so alone, or else a pair, or else a larger set. This rules out faults that matter only because they shift the
/// timing.
///
/// `None` if the run goes wrong even without any suspect, or if it does not with all of them.
fn find_minimal_failing_set<'f>(
    runner: &mut Runner<'_>,
    faults: &[Fault],
    suspects: &[&'f Fault],
) -> Option<Vec<&'f Fault>> {
    let is_among = |fault: &Fault, some: &[&Fault]| some.iter().any(|other| other.is_same(fault));
    // Settings that are not suspected stay, since they make the cluster what it is.
    let mut removable: Vec<&Fault> = faults.iter().collect();
    removable.retain(|fault| fault.when.is_some() || is_among(fault, suspects));
    let mut fails_with_only = |kept: &[&Fault]| {
        let mut removed = removable.clone();
        removed.retain(|fault| !is_among(fault, kept));
        ends_badly(runner, &undoing(&removed))
    };
    if suspects.is_empty() || fails_with_only(&[])? {
        return None;
    }

    let mut sufficient_alone = suspects.to_vec();
    sufficient_alone.retain(|fault| fails_with_only(&[fault]) == Some(true));
    if !sufficient_alone.is_empty() {
        return Some(sufficient_alone);
    }
    if let Some(pair) = pairs(suspects).into_iter().find(|pair| fails_with_only(pair) == Some(true)) {
        return Some(pair.into());
    }
    // Sets of one and two have just been tried.
    let fails_with_all = suspects.len() > 2 && fails_with_only(suspects)?;
    fails_with_all.then(|| shrink(suspects.to_vec(), |fewer| fails_with_only(fewer) == Some(true)))
}

/// Takes away one fault after another, the least suspect first, as long as the rest still meets the condition.
fn shrink(mut faults: Vec<&Fault>, mut holds: impl FnMut(&[&Fault]) -> bool) -> Vec<&Fault> {
    for index in (0..faults.len()).rev() {
        let mut fewer = faults.clone();
        fewer.remove(index);
        if !fewer.is_empty() && holds(&fewer) {
            faults = fewer;
        }
    }
    faults
}

/// Looks for faults that must be undone together, because each of them is enough to spoil the outcome. It tries pairs
/// first.
pub(super) fn find_combination(runner: &mut Runner<'_>, faults: &[Fault]) -> Option<TestedCause> {
    let all: Vec<&Fault> = faults.iter().collect();
    let budget = runner.budget;
    let is_sure = |cause: &TestedCause| !cause.is_doubtful();
    let pair = budget.with_half(|| pairs(&all).iter().find_map(|pair| TestedCause::test(runner, pair).filter(is_sure)));
    if pair.is_some() || all.len() < 2 {
        return pair;
    }

    // There are too many larger sets to try them all. This undoes everything, and then puts back what does not matter.
    let mut helps = |set: &[&Fault]| ends_badly(runner, &undoing(set)) == Some(false);
    let mut without_background = all.clone();
    without_background.retain(|fault| fault.class != FaultClass::Background);
    let enough = [without_background, all].into_iter().find(|set| !set.is_empty() && helps(set))?;
    let fewest = budget.with_half(|| shrink(enough, helps));
    // A single fault has had its test already.
    if fewest.len() < 2 {
        return None;
    }
    TestedCause::test(runner, &fewest)
}

/// All pairs among the first [`MAX_PAIRED`] faults, in the order (0, 1), (0, 2), (1, 2), (0, 3) and so on.
fn pairs<'f>(faults: &[&'f Fault]) -> Vec<[&'f Fault; 2]> {
    let mut pairs = Vec::new();
    for (index, second) in faults.iter().enumerate().take(MAX_PAIRED) {
        pairs.extend(faults[..index].iter().map(|first| [*first, *second]));
    }
    pairs
}

/// Whether the run's own schedule ends badly with a change. `None` if the budget has run out.
fn ends_badly(runner: &mut Runner<'_>, change: &Change) -> Option<bool> {
    runner.try_once(change).map(|trial| trial.success().is_none())
}
