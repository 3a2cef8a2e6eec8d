//! An exploration with the bounds of a bug recipe, from a new cluster, one slice at a time.

use crate::drive::explore::{Bounds, ExploreProgress, Search, Status};
use crate::playground::{self, AnyExplorer, Schedule};
use crate::scenario::{Line, Run, Scenario};
use crate::search::bug_recipes::{BugRecipe, RecipeBounds};
use crate::search::{FailingRun, counterexample_scenario};
use crate::sim::Refused;

/// An exploration that looks for an injected bug.
pub(super) struct BugExploration {
    run: Run,
    explorer: Box<dyn AnyExplorer>,
}

impl BugExploration {
    /// Runs the script of the recipe, with or without the bug, and starts to explore from there. `depth` limits the
    /// moves of a schedule.
    ///
    /// # Errors
    ///
    /// If the recipe names a setting or a step that does not exist. The tests run every shipped recipe.
    pub(super) fn new(
        recipe: &BugRecipe,
        bounds: RecipeBounds,
        with_bug: bool,
        depth: u16,
    ) -> Result<BugExploration, Refused> {
        let card = playground::card(recipe.protocol)?;
        let lines = bounds.after.lines().filter_map(|line| Line::parse(line, &card).transpose());
        let script = lines.collect::<Result<_, _>>()?;
        let mut run = Run::new(&Scenario { settings: recipe.settings(with_bug)?, script, ..Scenario::default() })?;
        run.play(&mut |_| ()).map_err(|failure| Refused(failure.to_string()))?;
        let cluster = run.cluster();
        let extra_steps = bounds.may.iter().map(|text| cluster.parse_step(text)).collect::<Result<_, _>>()?;
        let invariants = vec![recipe.invariant.to_string()];
        let bounds = Bounds { extra_steps, invariants, depth, ..bounds.bounds() };
        let explorer = cluster.explore(bounds, Search::Breadth)?;
        Ok(BugExploration { run, explorer })
    }

    /// Tries about this many more moves. Without threads (wasm), `threads` has no effect.
    pub(super) fn advance(&mut self, moves: u64, threads: usize) -> Status {
        #[cfg(not(target_arch = "wasm32"))]
        return self.explorer.advance_with(moves, threads);
        #[cfg(target_arch = "wasm32")]
        return (self.explorer.advance(moves), threads).0;
    }

    pub(super) fn progress(&self) -> ExploreProgress {
        self.explorer.progress()
    }

    /// The schedule that breaks the invariant, as it was found and as a run to shrink.
    ///
    /// # Errors
    ///
    /// None: runs are deterministic, so the schedule breaks the invariant again.
    pub(super) fn found(&self) -> Result<Option<(Schedule, FailingRun)>, Refused> {
        let Some(schedule) = self.explorer.found() else { return Ok(None) };
        let run = FailingRun::from_scenario(&counterexample_scenario(self.run.cluster(), &schedule, "")?)?;
        Ok(Some((schedule, run)))
    }
}
