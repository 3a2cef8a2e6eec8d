//! Explains a moment of a run: whether an entry is safe, why no node leads, why a request waits.
//!
//! A [`Question`] is a line of text: `leader`, `entry 5`, `refusal n3`, `client c1`. The answer consists of [`Claim`]s,
//! each with a kind and values, and its sentences are made from them. They come from the protocol, from the recorded
//! events, and from the state of machines and links. The first claim states the answer's [`Subject`]. If that is a
//! problem, experiments find its causes. The `CausalPast` lists the events that led to it. The claims from
//! [`Explained::compat_from`] on are only for programs, and are not meant to be displayed.
//!
//! An answer promises no progress. It says "never" only while the assumptions of the protocol hold, and "can" only with
//! a schedule that shows it. `tests/native/why/oracle/` checks every kind of claim in runs with random faults.
//!
//! ```
//! use raft_playground::playground::open;
//! use raft_playground::playground::settings::Settings;
//! use raft_playground::types::Span;
//!
//! let mut cluster = open(&Settings::default())?;
//! cluster.advance(Span::millis(500))?;
//! let explained = cluster.explain("leader")?;
//! assert_eq!(explained.claims[0].kind, "leads");
//! assert_eq!(explained.answer.reasons[0].text, "n5 leads term 1.");
//! assert!(explained.answer.past.chain.iter().any(|link| link.text.contains("asks for votes in term 1")));
//! # Ok::<(), raft_playground::sim::Refused>(())
//! ```

pub use super::why::*;
