//! Explores all schedules that can follow a moment of a run, for any protocol.

use std::fmt::Debug;

use serde::Serialize;

use crate::check::{Gap, NO_PANIC};
use crate::drive::explore::{Bounds, ExploreProgress, Explorer, Search, Status};
use crate::playground::timeline::ObservedRun;
use crate::protocol::explore::Explorable;
use crate::sim::Refused;

/// An `Explorer` of any protocol.
pub trait AnyExplorer: Debug {
    /// Continues until at least this many more moves were tried or the exploration is over.
    fn advance(&mut self, moves: u64) -> Status;

    /// Like [`AnyExplorer::advance`], with several threads. Their number does not change the result.
    #[cfg(not(target_arch = "wasm32"))]
    fn advance_with(&mut self, moves: u64, threads: usize) -> Status;

    /// Sets how many states may be stored. An exploration that had reached its limit can continue.
    fn set_max_states(&mut self, states: u32);

    /// The status.
    fn status(&self) -> Status;

    /// How much was explored.
    fn progress(&self) -> ExploreProgress;

    /// How many permutations of the nodes are treated as equal.
    fn renamings(&self) -> usize;

    /// The schedule that was found, if the status is [`Status::Found`].
    fn found(&self) -> Option<Schedule>;

    /// What the chosen checks have left out in any state so far.
    fn gaps(&self) -> Vec<Gap> {
        Vec::new()
    }

    /// The most memory that the tables of the search need in addition while they grow, in bytes.
    #[cfg(not(target_arch = "wasm32"))]
    fn bytes_to_grow(&self) -> u64 {
        self.progress().bytes
    }
}

/// A schedule that violates an invariant, as lines of a script.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Schedule {
    /// The invariant: `election-safety`.
    pub invariant: &'static str,
    /// The invariant in one sentence.
    pub sentence: &'static str,
    /// Where it is described.
    pub section: &'static str,
    /// How it was violated.
    pub text: String,
    /// The steps from the moment at which the exploration started.
    pub steps: Vec<String>,
    /// The number of moves. A move can consist of several steps that nothing can separate.
    pub moves: u64,
}

impl<P: Explorable> AnyExplorer for Explorer<P> {
    fn advance(&mut self, moves: u64) -> Status {
        self.advance(moves)
    }

    #[cfg(not(target_arch = "wasm32"))]
    fn advance_with(&mut self, moves: u64, threads: usize) -> Status {
        self.advance_with(moves, threads)
    }

    fn set_max_states(&mut self, states: u32) {
        self.set_max_states(states);
    }

    fn status(&self) -> Status {
        self.status()
    }

    fn progress(&self) -> ExploreProgress {
        self.progress()
    }

    fn renamings(&self) -> usize {
        self.renamings()
    }

    fn gaps(&self) -> Vec<Gap> {
        self.gaps()
    }

    #[cfg(not(target_arch = "wasm32"))]
    fn bytes_to_grow(&self) -> u64 {
        self.bytes_to_grow()
    }

    fn found(&self) -> Option<Schedule> {
        let found = self.found()?;
        let violation = &found.violation;
        Some(Schedule {
            invariant: violation.invariant,
            sentence: violation.sentence,
            section: violation.section,
            text: violation.text.clone(),
            steps: found.steps.iter().map(ToString::to_string).collect(),
            moves: found.moves,
        })
    }
}

/// Starts an exploration at the present moment of a run.
pub(super) fn explore<P: Explorable>(
    run: &ObservedRun<P>,
    bounds: Bounds,
    search: Search,
) -> Result<Box<dyn AnyExplorer>, Refused> {
    // The checker no longer checks invariants that are violated already, so these could not be found.
    let names_no_invariant = bounds.invariants.is_empty();
    let is_wanted = |name: &str| bounds.targets(name) || (name == NO_PANIC && names_no_invariant);
    if let Some(violation) = run.violations().iter().find(|violation| is_wanted(violation.invariant)) {
        let name = violation.invariant;
        return Err(Refused(format!("{name} is already violated at this point: explore from an earlier one")));
    }
    let (cluster, checker) = run.fork_cluster();
    Ok(Box::new(Explorer::new(cluster, checker, bounds, search)?))
}
