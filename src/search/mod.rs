//! Finds bugs: searches for a run that breaks an invariant, and shrinks it to a short scenario.
//!
//! | module | what it does |
//! | --- | --- |
//! | `swarm` | runs one cluster per seed, with random settings and random faults (swarm testing) |
//! | `exploration` | tries all schedules within bounds, from a moment of a run |
//! | `fuzzer` | does both in small slices, so that the page stays responsive |
//! | `shrink` | removes and simplifies steps of a failing run, as long as the same invariant breaks |
//! | `bug_recipes`, `find_bug` | know for each injected bug which search finds it, and run this search |
//!
//! A failing run in three lines: [`FailingRun`] says how to repeat it, [`Shrinker`] makes it small.
//!
//! ```
//! use raft_playground::internals::methods::*;
//! use raft_playground::internals::search::{FailingRun, Shrinker};
//! use raft_playground::scenario::{Run, Scenario};
//!
//! // A read `by local` returns what the node itself has, even if other nodes have committed more.
//! let text = "num_nodes = 5\nscript = '''\ntimeout n1\nsettle\nget c1 a to n3 by local\nsettle\n'''";
//! let scenario = Scenario::parse(text).expect("a scenario");
//!
//! let mut shrinker = Shrinker::new(FailingRun::from_scenario(&scenario)?)?;
//! while shrinker.advance(10_000) { /* show shrinker.progress() */ }
//! let shrunk = shrinker.scenario();
//! assert_eq!(shrinker.invariant(), "fresh-reads");
//! assert!(shrunk.settings.chosen("num_nodes") < Some(5) && shrunk.script.len() <= 5, "{shrunk}");
//! assert_eq!(Run::new(&shrunk)?.play(&mut |_| ()), Ok(()), "the scenario expects the violation");
//! # Ok::<(), raft_playground::sim::Refused>(())
//! ```

mod bug_exploration;
pub(crate) mod bug_recipes;
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code, reason = "the web app's workers use it"))]
mod exploration;
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code, reason = "the web app's workers use it"))]
mod explore_config;
pub(crate) mod find_bug;
mod fuzzer;
mod shrink;
#[cfg(not(target_arch = "wasm32"))]
mod shrink_liveness;
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code, reason = "the web app's workers use it"))]
mod suggested_bounds;
mod swarm;
#[cfg(all(feature = "all-protocols", not(target_arch = "wasm32")))]
pub(crate) mod swarm_gaps;

#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) use exploration::Exploration;
pub(crate) use exploration::counterexample_scenario;
pub(crate) use explore_config::ExploreConfig;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) use explore_config::ExploreOptions;
#[cfg(not(target_arch = "wasm32"))]
pub(crate) use find_bug::ControlSearch;
pub use find_bug::{Reproduction, find_bug, search_without_bug};
pub use fuzzer::Fuzzer;
pub use shrink::{FailingRun, Shrinker};
pub(crate) use suggested_bounds::{SuggestedBounds, suggested_bounds};
pub use swarm::{FailedSeed, SeedRun, SwarmConfig};
#[cfg(test)]
pub(crate) use {exploration::ExploreStatus, fuzzer::FuzzerStatus};
