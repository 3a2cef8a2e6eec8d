//! Runs one seed after another until a run fails, and shrinks this run. All work is done in small slices, so that a
//! worker of the page can report its progress in between.
//!
//! If the settings inject a bug that has a recipe, the fuzzer also explores all schedules within the bounds of the
//! recipe. It switches between the seeds and the exploration.

use serde::Serialize;

use crate::drive::explore::Status;
use crate::playground::Schedule;
use crate::search::bug_exploration::BugExploration;
use crate::search::bug_recipes::{SearchMethod, recipe_for};
use crate::search::shrink::Audience;
use crate::search::swarm::StartFn;
use crate::search::{FailedSeed, SeedRun, Shrinker, SwarmConfig};
use crate::sim::Refused;

/// The status of a fuzzer, for the page.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct FuzzerStatus {
    /// How many seeds have finished.
    pub seeds: u64,
    /// The seed that runs now, or that has failed.
    pub seed: u64,
    /// How many events all runs had together.
    pub steps: u64,
    /// How many states the exploration has visited, if there is one.
    pub states: Option<u64>,
    /// How many moves the schedules of the exploration have by now.
    pub depth: Option<u64>,
    /// The failure that was found.
    pub found: Option<FoundFailure>,
}

/// A run that failed, as far as it has been shrunk.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct FoundFailure {
    /// The seed of the run; `None` if the exploration has found it.
    pub seed: Option<u64>,
    /// What is broken: the name of an invariant, `liveness`, or `assertion` if the program itself failed.
    pub invariant: String,
    /// What happened, in one sentence.
    pub text: String,
    /// How many steps the run had at first.
    pub from: u64,
    /// How many steps are left.
    pub left: u64,
    /// Whether shrinking has finished.
    pub done: bool,
    /// What is left, as a scenario file.
    pub scenario: String,
}

enum FailureToShrink {
    /// A seed that failed. Without a shrinker it cannot be shrunk.
    Seed(Box<FailedSeed>, Option<Shrinker>),
    /// A schedule of the exploration.
    Schedule(Schedule, Shrinker),
}

/// Whose turn it is. It depends on totals and not on the size of the slices, so the results do not either.
#[derive(Clone, Copy)]
enum Turn {
    /// Seeds run until this total number of events.
    Seeds { until: u64 },
    /// The exploration runs until this total number of moves.
    Exploration { until: u64 },
}

/// How many events the seeds run per turn.
const EVENTS_PER_TURN: u64 = 50_000;

/// How many moves the exploration tries per turn. This takes about three times as long as the turn of the seeds,
/// because each state is compared and stored. It is worth it: an exploration finds short schedules.
const MOVES_PER_TURN: u64 = 6_000;

/// Searches for a run that fails.
pub struct Fuzzer {
    config: SwarmConfig,
    start: StartFn,
    audience: Audience,
    seed: u64,
    /// The distance from one seed to the next.
    stride: u64,
    finished_seeds: u64,
    /// The events of all finished runs.
    finished_steps: u64,
    run: SeedRun,
    /// `None` if there is nothing to explore, or nothing more.
    exploration: Option<BugExploration>,
    turn: Turn,
    found: Option<FailureToShrink>,
}

impl Fuzzer {
    /// Starts with a seed.
    ///
    /// # Errors
    ///
    /// If the settings are invalid.
    pub fn new(config: SwarmConfig, seed: u64) -> Result<Fuzzer, Refused> {
        let run = config.start(seed)?;
        let turn = Turn::Seeds { until: EVENTS_PER_TURN };
        Ok(Fuzzer {
            config,
            start: SwarmConfig::start,
            audience: Audience::Tester,
            seed,
            stride: 1,
            finished_seeds: 0,
            finished_steps: 0,
            run,
            exploration: None,
            turn,
            found: None,
        })
    }

    /// Like [`Fuzzer::new`], but uses what is known about the injected bug: it also explores schedules, or runs all
    /// seeds with the settings of the recipe. Without a bug, or with several, there is no difference.
    ///
    /// # Errors
    ///
    /// As [`Fuzzer::new`].
    pub fn with_recipe(mut config: SwarmConfig, seed: u64) -> Result<Fuzzer, Refused> {
        let recipe = config.settings.bug.as_deref().and_then(|bug| recipe_for(bug).ok());
        let exploration = match recipe.map(|recipe| (recipe, recipe.method)) {
            Some((recipe, SearchMethod::Explore(bounds))) => {
                Some(BugExploration::new(&recipe, bounds, true, u16::MAX)?)
            }
            Some((recipe, SearchMethod::Swarm { .. })) => {
                config.settings = recipe.apply_to(config.settings)?;
                None
            }
            None => None,
        };
        Ok(Fuzzer { exploration, ..Fuzzer::new(config, seed)? })
    }

    /// Starts its seed again, and searches as the page does. It runs all seeds as [`SwarmConfig::start_aimed`] does,
    /// and if possible shrinks a failure to a run that harms a client's write.
    ///
    /// # Errors
    ///
    /// As [`Fuzzer::new`].
    pub fn aimed(self) -> Result<Fuzzer, Refused> {
        let run = self.config.start_aimed(self.seed)?;
        Ok(Fuzzer { start: SwarmConfig::start_aimed, audience: Audience::Learner, run, ..self })
    }

    /// From now on, runs only the seeds `first`, `first + stride` and so on, and explores no schedules.
    #[cfg(all(feature = "all-protocols", target_arch = "wasm32"))]
    pub(crate) fn run_only(&mut self, first: u64, stride: u64) -> Result<(), Refused> {
        self.run = (self.start)(&self.config, first)?;
        self.seed = first;
        self.stride = stride;
        self.exploration = None;
        self.found = None;
        Ok(())
    }

    /// Simulates about this many more steps. Returns false once a failure is found and completely shrunk.
    ///
    /// # Errors
    ///
    /// None: every seed has the settings that were valid for the first one, and a failure repeats because runs are
    /// deterministic.
    pub fn advance(&mut self, steps: u64) -> Result<bool, Refused> {
        match &mut self.found {
            Some(FailureToShrink::Seed(_, None)) => Ok(false),
            Some(FailureToShrink::Seed(_, Some(shrinker)) | FailureToShrink::Schedule(_, shrinker)) => {
                Ok(shrinker.advance(steps))
            }
            None => {
                self.search(steps)?;
                Ok(self.has_more_to_do())
            }
        }
    }

    /// Alternates between the seeds and the exploration, until there is a failure or `steps` are used up.
    fn search(&mut self, steps: u64) -> Result<(), Refused> {
        let mut left = steps.max(1);
        while self.found.is_none() && left > 0 {
            match self.turn {
                Turn::Seeds { until } if self.events() < until => {
                    let events = (until - self.events()).min(left);
                    self.run_seeds(events)?;
                    left -= events;
                }
                Turn::Exploration { until } if self.moves() < until => {
                    // `left` counts events. One turn's moves count as much as one turn's events.
                    let moves = (until - self.moves()).min((left * MOVES_PER_TURN).div_ceil(EVENTS_PER_TURN));
                    self.explore(moves)?;
                    left = left.saturating_sub((moves * EVENTS_PER_TURN).div_ceil(MOVES_PER_TURN));
                }
                Turn::Seeds { .. } if self.exploration.is_some() => {
                    self.turn = Turn::Exploration { until: self.moves() + MOVES_PER_TURN };
                }
                _ => self.turn = Turn::Seeds { until: self.events() + EVENTS_PER_TURN },
            }
        }
        Ok(())
    }

    /// How many events all runs had so far.
    fn events(&self) -> u64 {
        self.finished_steps + self.run.steps()
    }

    /// How many moves the exploration has tried. Without an exploration its turn is always over.
    fn moves(&self) -> u64 {
        self.exploration.as_ref().map_or(u64::MAX, |exploration| exploration.progress().moves)
    }

    fn explore(&mut self, moves: u64) -> Result<(), Refused> {
        let Some(exploration) = &mut self.exploration else { return Ok(()) };
        match exploration.advance(moves, 1) {
            Status::Running => return Ok(()),
            Status::Found => {
                if let Some((schedule, run)) = exploration.found()? {
                    self.found = Some(FailureToShrink::Schedule(schedule, Shrinker::for_audience(run, self.audience)?));
                }
            }
            Status::Exhausted | Status::Full => {}
        }
        self.exploration = None;
        Ok(())
    }

    fn run_seeds(&mut self, steps: u64) -> Result<(), Refused> {
        let end = self.events() + steps;
        while self.events() < end {
            match self.run.advance(end - self.events()) {
                None => {}
                Some(Ok(_)) => {
                    self.finished_seeds += 1;
                    self.start_next_seed()?;
                }
                Some(Err(failed)) => {
                    self.finished_seeds += 1;
                    let shrinker = match failed.failing_run() {
                        Some(run) => Some(Shrinker::for_audience(run?, self.audience)?),
                        None => None,
                    };
                    self.found = Some(FailureToShrink::Seed(Box::new(failed), shrinker));
                    return Ok(());
                }
            }
        }
        Ok(())
    }

    fn start_next_seed(&mut self) -> Result<(), Refused> {
        self.finished_steps += self.run.steps();
        self.seed = self.seed.wrapping_add(self.stride);
        self.run = (self.start)(&self.config, self.seed)?;
        Ok(())
    }

    fn has_more_to_do(&self) -> bool {
        match &self.found {
            None => true,
            Some(FailureToShrink::Seed(_, None)) => false,
            Some(FailureToShrink::Seed(_, Some(shrinker)) | FailureToShrink::Schedule(_, shrinker)) => {
                !shrinker.progress().done
            }
        }
    }

    /// Drops the failure that was found, and continues the search after it.
    ///
    /// # Errors
    ///
    /// As [`Fuzzer::advance`].
    pub fn skip_failure(&mut self) -> Result<(), Refused> {
        match self.found.take() {
            Some(FailureToShrink::Seed(..)) => self.start_next_seed(),
            Some(FailureToShrink::Schedule(..)) | None => Ok(()),
        }
    }

    /// The current status.
    pub fn status(&self) -> FuzzerStatus {
        let found = self.found.as_ref().map(|failure| match failure {
            FailureToShrink::Seed(failed, Some(shrinker)) => {
                shrunk_failure(Some(self.seed), failed.invariant(), failed.failure.to_string(), shrinker)
            }
            FailureToShrink::Seed(failed, None) => {
                let steps = failed.taken.len() as u64;
                FoundFailure {
                    seed: Some(self.seed),
                    invariant: failed.invariant().to_string(),
                    text: failed.failure.to_string(),
                    from: steps,
                    left: steps,
                    done: true,
                    scenario: failed.scenario(self.config.span).to_string(),
                }
            }
            FailureToShrink::Schedule(schedule, shrinker) => {
                shrunk_failure(None, schedule.invariant, schedule.text.clone(), shrinker)
            }
        });
        let explored = self.exploration.as_ref().map(BugExploration::progress);
        let states = explored.as_ref().map(|progress| progress.states);
        let depth = explored.map(|progress| u64::from(progress.depth));
        FuzzerStatus { seeds: self.finished_seeds, seed: self.seed, steps: self.events(), states, depth, found }
    }
}

fn shrunk_failure(seed: Option<u64>, invariant: &str, text: String, shrinker: &Shrinker) -> FoundFailure {
    let progress = shrinker.progress();
    FoundFailure {
        seed,
        invariant: invariant.to_string(),
        text,
        from: progress.from,
        left: progress.left,
        done: progress.done,
        scenario: shrinker.scenario().to_string(),
    }
}
