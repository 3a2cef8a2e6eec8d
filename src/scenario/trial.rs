//! Finds out under which rules a run was stored, if its file does not say so: plays it under each, until it is the
//! stored run.
//!
//! A trial is the first part of the seek to the opening, so the page can show its progress and cancel it.

use crate::scenario::run::MAX_WAIT;
use crate::scenario::run_state::FormatTrial;
use crate::scenario::{ReplayCheck, Run, Scenario, ScriptAction, StepOutcome, Wait};
use crate::sim::Refused;
use crate::types::{Span, Time};

impl Run {
    /// A run that opens as the first candidate that replays as the stored run, or else as the first one.
    pub(crate) fn try_candidates(candidates: Vec<Scenario>) -> Result<Run, Refused> {
        let first = &candidates[0];
        let mut run = Run::new(first)?;
        // A trial plays no solutions, and no file from before the tasks has one.
        let has_task = first.script.iter().any(|line| matches!(line.action, Some(ScriptAction::Goal(_))));
        // Nothing else compares the hash of a run that opens at its start.
        let has_unchecked_hash = first.hash.is_some() && first.opens_at.is_none();
        if !has_task && (candidates.len() > 1 || has_unchecked_hash) {
            run.trial = Some(FormatTrial { candidates, current: 0, has_opened: false });
        }
        Ok(run)
    }

    /// Plays one event or line of the trial. After its end, the run is at the start of the chosen candidate.
    pub(super) fn continue_trial(&mut self, mut trial: FormatTrial) -> Result<(), Refused> {
        let Some(is_same) = self.try_next_event(&mut trial.has_opened) else {
            self.trial = Some(trial);
            return Ok(());
        };
        let FormatTrial { candidates, current, .. } = trial;
        if is_same {
            *self = Run::new(&candidates[current])?;
        } else if let Some(next) = candidates.get(current + 1) {
            *self = Run::new(next)?;
            self.trial = Some(FormatTrial { candidates, current: current + 1, has_opened: false });
        } else {
            *self = Run::new(&candidates[0])?;
            self.replay_check = candidates[0].hash.map(|_| ReplayCheck::Differs);
        }
        Ok(())
    }

    /// Gives up the trial, and starts to seek the opening of the first candidate. Returns false if there is no trial.
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn abandon_trial(&mut self) -> bool {
        let Some(FormatTrial { candidates, .. }) = self.trial.take() else { return false };
        let Ok(run) = Run::new(&candidates[0]) else { return false };
        *self = Run { replay_check: (candidates.len() > 1).then_some(ReplayCheck::Unknown), ..run };
        self.start_seek(super::SeekTarget::Opening);
        true
    }

    /// Plays one event or line of the current candidate. Returns whether it is the stored run, or `None` while that is
    /// undecided.
    ///
    /// With a hash, it is the stored run as soon as it has that hash. Without one, it is enough that the run has the
    /// stored moment, and that its script does not fail.
    fn try_next_event(&mut self, has_opened: &mut bool) -> Option<bool> {
        let scenario = self.scenario().clone();
        if scenario.hash == Some(self.cluster.hash()) {
            return Some(true);
        }
        if self.failure().is_some() {
            return Some(false);
        }
        if scenario.hash.is_none() && !*has_opened {
            let Ok(arrived) = self.seek_opening() else { return Some(false) };
            *has_opened = arrived.is_some();
            return if self.missed.is_some() { Some(false) } else { None };
        }

        // The candidate may run for as long as `Run::play` would let it.
        let end = if self.next_line().is_some() {
            Time::END
        } else if scenario.hash.is_none() {
            return Some(true);
        } else if let Some(length) = scenario.length {
            length.at
        } else if scenario.settings.requests_per_client.is_some() {
            self.waits_since + MAX_WAIT
        } else {
            return Some(false);
        };
        let has_ended = self.step_or_stop(end) == StepOutcome::Nothing;
        if has_ended { Some(false) } else { None }
    }
}

impl Scenario {
    /// The longest run in which things may keep happening: two days, in which five idle nodes take 31 million steps.
    pub(crate) const MAX_SPAN: Span = Span::secs(172_800);
    /// The maximum number of steps in a run.
    pub(crate) const MAX_STEPS: u64 = 50_000_000;

    /// How long the run is to last, as far as that is known before.
    pub(crate) fn planned_end(&self) -> Time {
        let waits = self.script.iter().filter_map(|line| match line.wait {
            Some(Wait::At(moment)) => Some(moment),
            _ => None,
        });
        waits.chain(self.length).map(|moment| moment.at).max().unwrap_or(Time::START)
    }

    /// The first candidate that replays as the stored run. If none does within the limits, the first one.
    pub(crate) fn choose(mut candidates: Vec<Scenario>) -> Result<Scenario, Refused> {
        let first = &candidates[0];
        let end = first.planned_end().max(first.opens_at.map_or(Time::START, |moment| moment.at));
        if candidates.len() == 1 || end > Time::START + Scenario::MAX_SPAN {
            return Ok(candidates.remove(0));
        }
        let mut run = Run::try_candidates(candidates)?;
        while let Some(mut trial) = run.trial.take() {
            if run.cluster.steps() >= Scenario::MAX_STEPS {
                return Ok(trial.candidates.remove(0));
            }
            run.continue_trial(trial)?;
        }
        Ok(Scenario::clone(run.scenario()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stored_run_beyond_the_limits_is_not_tried() {
        let text = "num_nodes = 9\nheartbeat = \"1ms\"\nlength = \"1000000s\"\nhash = \"0000000000000001\"";
        let scenario = Scenario::parse(text).expect("a scenario");
        assert_eq!(scenario.planned_end(), Time::START + Span::secs(1_000_000));
        assert_eq!(scenario, Scenario::read_candidates(text).expect("a scenario").0[0]);
    }
}
