//! A simulated Raft cluster with a key-value store: run it, break it, and check that it keeps its guarantees.
//!
//! The crate has a complete implementation of [Raft](raft) and, for comparison, of [other protocols](protocols). They
//! run in a simulated world with a network, disks, clocks and clients. The same code runs in a web page (as
//! WebAssembly), on the command line and in tests.
//!
//! | to | start at |
//! | --- | --- |
//! | run a cluster, change it, inspect it and travel through its past | [`playground::open`], [`playground::Playground`] |
//! | play a scenario file, or save a run as one | [`scenario::Scenario`], [`scenario::Run`] |
//! | write a protocol of your own, and test it | [`node::Node`], `test_cluster::TestCluster` |
//! | give that protocol options, more timers or its own invariants | [`protocol::Protocol`] |
//! | read Raft next to the paper, or drive one node yourself | [`raft`], [`kv`] |
//! | check that a history of requests is linearizable | [`check::linearizability`] |
//!
//! `docs/ARCHITECTURE.md` explains the whole design.
//!
//! # Later releases
//!
//! The library is what these pages show. A program that follows them keeps working in the next release, or else the
//! changelog gives its upgrade step.
//!
//! **A release may add fields and variants.** So give a `match` a wildcard arm, and build a struct from its default if
//! it has one, as in `Settings { seed: 7, ..Settings::default() }`. Enums, and structs that you only read, are
//! `#[non_exhaustive]`. The exceptions are [`Input`](protocol::Input), [`Effect`](protocol::Effect) and
//! [`After`](protocol::After): a node that ignored a new input, or a driver that ignored a new effect, would be wrong,
//! so the compiler should point that out.
//!
//! # What you can rely on
//!
//! Everything that happens is a *step*: a message arrives, a timer runs out, a node crashes, a client sends a request.
//! Every step has a text, such as `crash n3` or `deliver n1->n3#17`. So a run is completely described by its settings,
//! a seed and a few lines of text. This is what scenario files, shared links and bug reports contain.
//!
//! - **Deterministic.** The same settings and steps give the same run, on every platform. Time is virtual, and every
//!   random number comes from the seed. [`Playground::hash`](playground::Playground::hash) shows whether two runs are
//!   equal.
//! - **All or nothing.** A step that is impossible returns an error with one sentence ([`sim::Refused`]) and changes
//!   nothing.
//! - **Checked.** The invariants of the protocol are tested after every step, and
//!   [`Playground::checks`](playground::Playground::checks) has the results. Those of Raft include the five of Figure 3
//!   in the paper.
//!
//! # Example
//!
//! ```
//! use raft_playground::playground::{Playground, open};
//! use raft_playground::playground::settings::Settings;
//! use raft_playground::types::Span;
//!
//! fn leader(cluster: &Playground) -> Option<String> {
//!     cluster.view(None).nodes.into_iter().find(|node| node.is_leader()).map(|node| node.name)
//! }
//!
//! // Five nodes elect a leader within half a second of virtual time.
//! let mut cluster = open(&Settings::default())?;
//! cluster.advance(Span::millis(500))?;
//! let first = leader(&cluster).expect("a leader");
//!
//! // If it crashes, another node takes over.
//! cluster.apply(&format!("crash {first}"))?;
//! cluster.advance(Span::secs(2))?;
//! let second = leader(&cluster).expect("a new leader");
//! assert_ne!(first, second);
//!
//! // An impossible step returns an error and changes nothing.
//! let error = cluster.apply("crash n9").unwrap_err();
//! assert_eq!(error.to_string(), "there is no n9: expected n1 to n5");
//! # Ok::<(), raft_playground::sim::Refused>(())
//! ```

// The unit tests run only natively, so `wasm-pack test` need not compile the crate twice. Its tests are in
// tests/wasm_*.
#![cfg(not(all(test, target_arch = "wasm32")))]
// A build with fewer features uses only a part of the private code. The default build reports what nothing uses.
#![cfg_attr(not(feature = "cluster"), allow(dead_code, unused_imports))]

mod bench;
pub mod check;
mod drive;
#[cfg(feature = "all-protocols")]
mod exercise;
#[doc(hidden)]
pub mod internals;
pub mod kv;
mod metrics;
pub mod node;
mod panics;
pub mod playground;
pub mod protocol;
pub mod protocols;
mod quorum;
pub mod raft;
// Only the command line reads every part of a verdict.
#[cfg_attr(any(not(feature = "cli"), target_arch = "wasm32"), allow(dead_code))]
mod reachability;
pub mod rng;
pub mod scenario;
mod search;
pub mod sim;
#[cfg(any(feature = "room", target_arch = "wasm32"))]
mod story;
#[cfg(all(feature = "all-protocols", not(target_arch = "wasm32")))]
pub mod test_cluster;
pub mod types;
#[cfg(all(test, feature = "room", not(target_arch = "wasm32")))]
mod typescript_tests;
#[cfg(target_arch = "wasm32")]
mod wasm;

// Last, because `host` replaces `println!` and its relatives in all modules that follow it.
#[cfg(all(feature = "cli", not(target_arch = "wasm32")))]
#[macro_use]
mod host;

mod addons;
#[cfg(all(feature = "cli", not(target_arch = "wasm32")))]
mod cli;

/// The simulations in the unit tests are faster with the CLI's allocator.
#[cfg(all(test, feature = "cli"))]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// The `main` of a crate with its own protocol, after [`playground::add`]. Natively it is the command line. In the page
/// it returns at once, and the page calls the simulation.
#[cfg(feature = "cli")]
pub fn main() -> std::process::ExitCode {
    #[cfg(not(target_arch = "wasm32"))]
    return cli::main();
    #[cfg(target_arch = "wasm32")]
    {
        wasm::start();
        std::process::ExitCode::SUCCESS
    }
}

/// Runs the examples of the guide as tests.
#[cfg(all(doctest, not(target_arch = "wasm32")))]
#[doc = include_str!("../docs/your-own-protocol.md")]
mod your_own_protocol {}

/// Runs the examples of the last release's guide as tests.
#[cfg(all(doctest, not(target_arch = "wasm32")))]
#[doc = include_str!("../tests/released/dd9743db/manual/docs/your-own-protocol.md")]
mod released_manual {}
