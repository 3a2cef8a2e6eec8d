//! Finds a short run that shows an injected bug, and repeats the search without the bug as a control.

use crate::drive::explore::Status;
use crate::scenario::Scenario;
use crate::search::bug_exploration::BugExploration;
use crate::search::bug_recipes::{BUG_RECIPES, BugRecipe, RecipeBounds, SearchMethod, recipe_for};
use crate::search::{FailedSeed, FailingRun, Shrinker, SwarmConfig};
use crate::sim::Refused;
use crate::types::Span;

/// How many moves an exploration tries at a time.
const MOVES_PER_SLICE: u64 = 20_000;

/// How many steps the shrinker simulates at a time.
const STEPS_PER_SLICE: u64 = 20_000;

/// How long clusters run with random faults, in virtual time.
const FAULTS: Span = Span::secs(30);

/// The same for a bug with a recipe of its own. Short runs show these sooner, and are quick to shrink.
const SHORT_FAULTS: Span = Span::secs(2);

/// How many seeds run before their results are checked: enough to keep all threads busy.
const SEEDS_PER_BATCH: usize = 16;

/// The lowest number of seeds in a control search.
const MIN_CONTROL_SEEDS: u64 = 20;

/// Tells a search to end early.
type ShouldStop<'a> = &'a (dyn Fn() -> bool + Sync);

/// A short run that shows an injected bug.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Reproduction {
    /// The name of the bug.
    pub bug: &'static str,
    /// The invariant that breaks.
    pub invariant: String,
    /// How the run was found: `explored` or `swarm`.
    pub method: &'static str,
    /// How many states the exploration visited, or how many events the runs of the swarm had.
    pub searched: u64,
    /// How many moves the schedule has, or how many seeds were needed.
    pub distance: u64,
    /// How many steps the shrunk run has.
    pub steps: u64,
    /// The shrunk run. Its last line expects the violation.
    pub scenario: Scenario,
}

/// The result of a search without the bug, which found nothing.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ControlSearch {
    /// How many states the exploration visited, or how many events the runs of the swarm had.
    pub searched: u64,
    /// Whether the search covered everything within its bounds.
    pub exhaustive: bool,
}

/// Finds a run in which a bug breaks its invariant, and shrinks it.
///
/// # Errors
///
/// If there is no recipe for this bug, or the search finds nothing.
pub fn find_bug(bug: &str, threads: usize) -> Result<Reproduction, Refused> {
    find_bug_until(bug, threads, &|| false)
}

/// The same, but it can stop: with an error during the search, and with the shortest run so far while it shrinks.
pub(crate) fn find_bug_until(bug: &str, threads: usize, should_stop: ShouldStop<'_>) -> Result<Reproduction, Refused> {
    let recipe = recipe_for(bug)?;
    let (method, unit) = match recipe.method {
        SearchMethod::Explore(_) => ("explored", "states"),
        SearchMethod::Swarm { .. } => ("swarm", "events"),
    };
    let SearchResult { searched, found } = match &recipe.method {
        SearchMethod::Explore(bounds) => explore(&recipe, Variant::WithBug, *bounds, u16::MAX, threads, should_stop)?,
        SearchMethod::Swarm { seeds } => run_seeds(&recipe, Variant::WithBug, *seeds, threads, should_stop)?,
    };
    let BugRecipe { bug, invariant, .. } = recipe;
    let (run, distance) = found.ok_or_else(|| {
        Refused(format!(
            "found no run in which {bug} violates {invariant} after {searched} {unit}: \
             use `raft-playground swarm --bug {bug} --invariant any` to look for other violations"
        ))
    })?;
    let mut shrinker = Shrinker::new(run)?;
    while shrinker.advance(STEPS_PER_SLICE) && !should_stop() {}
    let scenario = shrinker.scenario();
    let invariant = shrinker.invariant().to_string();
    Ok(Reproduction { bug, invariant, method, searched, distance, steps: shrinker.progress().left, scenario })
}

/// Repeats the search of [`find_bug`] without the bug, up to the [`Reproduction::distance`] at which the bug was found.
/// A swarm runs at least 20 seeds.
///
/// # Errors
///
/// If the invariant breaks even without the bug.
pub fn search_without_bug(bug: &str, distance: u64, threads: usize) -> Result<ControlSearch, Refused> {
    search_without_bug_until(bug, distance, threads, &|| false)
}

/// The same, but it can stop, with an error.
pub(crate) fn search_without_bug_until(
    bug: &str,
    distance: u64,
    threads: usize,
    should_stop: ShouldStop<'_>,
) -> Result<ControlSearch, Refused> {
    let recipe = recipe_for(bug)?;
    let (exhaustive, unit) = match recipe.method {
        SearchMethod::Explore(_) => (true, "moves"),
        SearchMethod::Swarm { .. } => (false, "seeds"),
    };
    let SearchResult { searched, found } = match &recipe.method {
        SearchMethod::Explore(bounds) => explore(
            &recipe,
            Variant::WithoutBug,
            *bounds,
            u16::try_from(distance).unwrap_or(u16::MAX),
            threads,
            should_stop,
        )?,
        SearchMethod::Swarm { .. } => {
            run_seeds(&recipe, Variant::WithoutBug, distance.max(MIN_CONTROL_SEEDS), threads, should_stop)?
        }
    };
    match found {
        None => Ok(ControlSearch { searched, exhaustive }),
        Some((_, distance)) => {
            Err(Refused(format!("{} is violated even without {bug}, within {distance} {unit}", recipe.invariant)))
        }
    }
}

/// Whether a search looks for the bug, or is the control for one that did.
#[derive(Clone, Copy, PartialEq)]
enum Variant {
    WithBug,
    WithoutBug,
}

/// The result of an exploration or of a swarm.
struct SearchResult {
    /// How many states or events there were.
    searched: u64,
    /// The run that breaks the invariant, and its [`Reproduction::distance`].
    found: Option<(FailingRun, u64)>,
}

fn stopped_early(variant: Variant) -> Refused {
    Refused(format!(
        "the search {} the bug stopped early",
        if variant == Variant::WithBug { "with" } else { "without" }
    ))
}

/// Tries all schedules within the bounds, breadth first.
fn explore(
    recipe: &BugRecipe,
    variant: Variant,
    bounds: RecipeBounds,
    depth: u16,
    threads: usize,
    should_stop: ShouldStop<'_>,
) -> Result<SearchResult, Refused> {
    let mut exploration = BugExploration::new(recipe, bounds, variant == Variant::WithBug, depth)?;
    let mut status = Status::Running;
    while status == Status::Running {
        if should_stop() {
            return Err(stopped_early(variant));
        }
        status = exploration.advance(MOVES_PER_SLICE, threads);
    }
    let searched = exploration.progress().states;
    if status == Status::Full {
        return Err(Refused(format!("too many states to explore (more than {searched}): use tighter bounds")));
    }
    let found = exploration.found()?.map(|(schedule, run)| (run, schedule.moves));
    Ok(SearchResult { searched, found })
}

/// Runs one seed after another until the invariant breaks. Each seed gets the same cluster and the same faults with the
/// bug and without it.
fn run_seeds(
    recipe: &BugRecipe,
    variant: Variant,
    seeds: u64,
    threads: usize,
    should_stop: ShouldStop<'_>,
) -> Result<SearchResult, Refused> {
    let invariant = Some(recipe.invariant.to_string());
    let span = if BUG_RECIPES.iter().any(|written| written.bug == recipe.bug) { SHORT_FAULTS } else { FAULTS };
    let config = SwarmConfig { settings: recipe.settings(true)?, span, invariant, randomize: true };
    let run = |seed: u64| -> Result<(u64, Option<FailedSeed>), Refused> {
        let mut run = if variant == Variant::WithBug { config.start(seed)? } else { config.start_without_bug(seed)? };
        let end = run.finish_until(should_stop).ok_or_else(|| stopped_early(variant))?;
        Ok((run.steps(), end.err()))
    };
    let mut searched = 0;
    for first in (1..=seeds).step_by(SEEDS_PER_BATCH) {
        let batch: Vec<u64> = (first..=seeds).take(SEEDS_PER_BATCH).collect();
        for (seed, result) in batch.iter().zip(run_parallel(&batch, threads, &run)) {
            let (steps, failed) = result?;
            searched += steps;
            let Some(failed) = failed else { continue };
            let run = failed.failing_run().ok_or_else(|| Refused(format!("seed {seed}: {}", failed.failure)))?;
            return Ok(SearchResult { searched, found: Some((run?, *seed)) });
        }
    }
    Ok(SearchResult { searched, found: None })
}

/// Calls `run` for each seed on several threads. The results are in the order of the seeds.
#[cfg(not(target_arch = "wasm32"))]
fn run_parallel<T: Send>(seeds: &[u64], threads: usize, run: &(impl Fn(u64) -> T + Sync)) -> Vec<T> {
    use std::sync::atomic::{AtomicUsize, Ordering};
    let next = AtomicUsize::new(0);
    let worker = || {
        let mut results = Vec::new();
        loop {
            let index = next.fetch_add(1, Ordering::Relaxed);
            let Some(seed) = seeds.get(index) else { return results };
            results.push((index, run(*seed)));
        }
    };
    let mut results: Vec<(usize, T)> = std::thread::scope(|scope| {
        let workers: Vec<_> = (0..threads.min(seeds.len()).max(1)).map(|_| scope.spawn(worker)).collect();
        workers.into_iter().flat_map(|thread| thread.join().expect("no thread panics")).collect()
    });
    results.sort_by_key(|(index, _)| *index);
    results.into_iter().map(|(_, result)| result).collect()
}

#[cfg(target_arch = "wasm32")]
fn run_parallel<T>(seeds: &[u64], _: usize, run: &impl Fn(u64) -> T) -> Vec<T> {
    seeds.iter().map(|seed| run(*seed)).collect()
}
