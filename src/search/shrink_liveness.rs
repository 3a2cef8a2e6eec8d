//! Shrinks a run in which a protocol without injected bugs does not recover from its faults.
//!
//! The [`Shrinker`](super::Shrinker) cannot do that: it would remove the repairs, and blame the protocol for a broken
//! network. Here all repairs stay, and only faults go.

use crate::check::LIVENESS;
use crate::search::swarm::StartFn;
use crate::search::{FailedSeed, SwarmConfig};
use crate::sim::faults::PlannedStep;
use crate::sim::{Rule, Step};
use crate::types::Time;

impl SwarmConfig {
    /// Removes faults from a run of this swarm that breaks `liveness`, as long as it still does.
    ///
    /// # Panics
    ///
    /// If the settings of the swarm are invalid, so that it has no runs.
    #[must_use]
    pub(crate) fn shrink_liveness(&self, failed: FailedSeed) -> FailedSeed {
        self.shrink_liveness_until(SwarmConfig::start, failed, &|| false)
    }

    /// The same for a run that began with `start`. Returns the shortest run so far when it is told to stop.
    pub(crate) fn shrink_liveness_until(
        &self,
        start: StartFn,
        mut failed: FailedSeed,
        should_stop: &dyn Fn() -> bool,
    ) -> FailedSeed {
        let seed = failed.settings.seed;
        let end = Time::START + self.span;
        let start = || start(self, seed).expect("this seed has run before");
        // Runs the seed with this plan. If it is still stuck, that run becomes the result.
        let mut keep_if_stuck = |faults: &[PlannedStep], repairs: &[PlannedStep], moments: &[Time]| {
            let mut again = start();
            *again.run.planned_steps() = [faults, repairs].concat();
            if let Some(all) = again.run.aimed_moments() {
                *all = moments.to_vec();
            }
            match again.finish_until(should_stop) {
                Some(Err(stuck)) if stuck.invariant() == LIVENESS => {
                    failed = stuck;
                    true
                }
                _ => false,
            }
        };
        // The plan, not the steps that were taken: a repair that had nothing to do may be needed in a shorter run.
        let mut run = start().run;
        let mut faults = run.planned_steps().clone();
        let mut repairs = faults.split_off(faults.partition_point(|(at, _)| *at < end));
        let mut moments = run.aimed_moments().cloned().unwrap_or_default();
        remove_chunks(&mut moments, should_stop, |fewer| keep_if_stuck(&faults, &repairs, fewer));
        remove_chunks(&mut faults, should_stop, |fewer| keep_if_stuck(fewer, &repairs, &moments));
        // These repairs restore the settings, so they change nothing unless a fault of their kind is left.
        let kinds: [fn(&Step) -> bool; 4] = [
            |step| matches!(step, Step::Rule(_, Rule::Latency(_))),
            |step| matches!(step, Step::Disk(..)),
            |step| matches!(step, Step::Drift(..)),
            |step| matches!(step, Step::Traffic(_)),
        ];
        for is_of_kind in kinds {
            // An aimed fault can be of any kind.
            let may_be_needed = !moments.is_empty() || faults.iter().any(|(_, step)| is_of_kind(step));
            if may_be_needed {
                continue;
            }
            let others: Vec<_> = repairs.iter().filter(|(_, step)| !is_of_kind(step)).cloned().collect();
            if keep_if_stuck(&faults, &others, &moments) {
                repairs = others;
            }
        }
        failed
    }
}

/// Removes ever smaller chunks of a list, as long as the run `is_stuck` with the rest.
fn remove_chunks<T: Clone>(list: &mut Vec<T>, should_stop: &dyn Fn() -> bool, mut is_stuck: impl FnMut(&[T]) -> bool) {
    let mut chunk = list.len().next_power_of_two();
    while chunk > 0 {
        let mut first = 0;
        while first < list.len() && !should_stop() {
            let shorter = [&list[..first], &list[list.len().min(first + chunk)..]].concat();
            if is_stuck(&shorter) { *list = shorter } else { first += chunk }
        }
        chunk /= 2;
    }
}
