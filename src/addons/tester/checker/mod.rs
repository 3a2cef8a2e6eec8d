//! Checks a user's Raft implementation against the messages that its nodes exchange. The `test` command feeds the
//! checker events while the program runs, and the web app feeds it a saved run. It does no I/O of its own.
//!
//! # What a message proves
//!
//! The checker cannot see a node's state, so it keeps bounds on that state in a [`evidence::NodeEvidence`]: what the
//! node must have (lower bounds), and what it may have (upper bounds). A check reports a violation only if a message
//! falls outside these bounds, which means that no node that follows Figure 2 could have sent it. So whenever the
//! checker is in doubt, it must widen an upper bound or leave a lower bound where it is, and a comparison with an
//! unknown result must count in the node's favor.
//!
//! Real programs leave more doubt than Figure 2 suggests:
//!
//! - A thread may write a message long after it read the node's state. So a reply is checked only against what was
//!   already certain when its request arrived.
//! - A node may ignore a reply, because the caller has timed out. So a delivered reply permits an action but never
//!   requires one.
//! - A node may reject a request for reasons of its own, such as a lease. So a rejection proves at most its term, and
//!   that a candidate has had to persist its own vote.
//! - A program may neither fill in nor check the position in a heartbeat. So a heartbeat proves nothing about a log,
//!   and a missing check is found by the wrong commit that it leads to.
//! - A reply may have a status whose meaning is not known. It permits whatever a yes would, and proves nothing.
//! - A positive reply often carries term 0 or the node's previous term, so the checker uses the term of the request.
//!
//! The bounds assume that every node has been correct so far, so a run ends with its first finding.
//!
//! | file | content |
//! | --- | --- |
//! | `record.rs`, `record_version_1.rs` | the events of a run, and the file in which they are saved |
//! | `spelling.rs`, `fields.rs`, `message.rs` | which field a name stands for; the fields of a body; which message it is |
//! | `outcome.rs`, `dialect.rs` | whether a reply says yes; the names and values that are peculiar to a program |
//! | `recognition.rs` | which of the program's messages have been understood so far |
//! | `numbering.rs`, `request.rs` | how the program numbers its entries; a request with the paper's indexes |
//! | `leader_terms.rs` | the logs of all leaders |
//! | `evidence.rs`, `commit_bounds.rs` | the bounds on one node's state; the bounds on what is committed |
//! | `judge.rs` | the checker's state, and its entry point |
//! | `dispatch.rs`, `pairing.rs` | passes each message to its checks; finds the request that a reply belongs to |
//! | `votes.rs`, `appends.rs`, `commits.rs` | the checks for the rules of Figure 2 |
//! | `services.rs`, `applied.rs` | what the nodes apply, if the adapter for MIT's course reports that; its check |
//! | `suspects.rs`, `suspect_notes.rs` | the messages that may have set off a mistake |
//! | `hint.rs`, `vote_causes.rs`, `commit_causes.rs` | a finding's likely mistake, and how it is chosen from them |
//! | `former_hints.rs` | the injected bug for a likely mistake that an earlier release saved |
//! | `clients.rs` | the linearizability check of the clients' history |
//! | `rule.rs` | the name, description and lesson of each rule |
//! | `chronology.rs` | the evidence of a finding in order of delivery; which messages were late |
//! | `show/` | a saved run as views and scenes for the web app |

mod appends;
mod applied;
mod chronology;
mod clients;
mod commit_bounds;
mod commit_causes;
mod commits;
mod dialect;
mod dispatch;
mod evidence;
mod fields;
mod former_hints;
mod hint;
mod judge;
mod leader_terms;
mod message;
mod numbering;
mod outcome;
mod pairing;
mod recognition;
mod record;
mod record_version_1;
mod request;
mod rule;
mod services;
// Natively, `serve` only checks that a file opens.
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
pub(crate) mod show;
mod spelling;
mod suspect_notes;
mod suspects;
#[cfg(all(test, feature = "cli"))]
mod tests;
mod vote_causes;
mod votes;

pub(crate) use chronology::{Chronology, CitedMessage, Exhibit, Fate, Lateness};
pub(crate) use clients::{ClientAnswer, HistoryVerdict, judge_history};
pub(crate) use dialect::{Dialect, FieldNames, Status};
pub(crate) use judge::{Leader, MessageChecker};
pub(crate) use leader_terms::NO_TERM;
pub(crate) use outcome::Flags;
pub(crate) use record::{Applied, Event, Happening, Record, RuleFinding, SnapshotStep, SnapshotUse};
pub(crate) use request::{Kind, Meaning};
pub(crate) use rule::Rule;
pub(crate) use spelling::Field;
