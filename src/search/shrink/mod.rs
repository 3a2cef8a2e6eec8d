//! Makes a failing run as small as possible.
//!
//! It removes and simplifies the actions of a recorded run (`drive::replay`) as long as the same invariant
//! breaks. If the run has an injected bug, the actions must also break nothing without it, so that the result shows
//! this bug.
//!
//! | module | what it does |
//! | --- | --- |
//! | `failing_run` | a run as a list of actions, any of which can be removed; checks whether it still fails |
//! | `passes` | the passes; each proposes one smaller candidate after another |
//! | `remove`, `rewrite`, `plain_names`, `simpler_settings`, `cluster_size` | the candidates of the passes |
//! | `strategy` | runs the passes in some order until none of them helps |
//! | `shrinker` | tries several orders, and keeps the shortest result |
//! | `harm`, `add_write` | for the page: whether a run harms a client's write, and how to make it do so |
//! | `to_scenario` | writes the result as a scenario |

mod add_write;
mod candidate;
pub(super) mod cluster_size;
mod failing_run;
mod harm;
mod passes;
mod plain_names;
mod remove;
mod rewrite;
mod shrinker;
mod simpler_settings;
mod strategy;
pub(super) mod to_scenario;

pub use failing_run::FailingRun;
pub(super) use shrinker::Audience;
pub use shrinker::Shrinker;
