//! Judges somebody else's Raft by the messages that its nodes exchange. The command `test` feeds it while the program
//! runs, and the page with a saved run. It has no input or output of its own.
//!
//! # What a message proves
//!
//! The referee cannot see a node's state, so it keeps a *shadow* of each node with bounds: what the node must have, and
//! what it may have. It accuses only if no correct node could have sent the message. Real programs make that harder
//! than Figure 2 suggests:
//!
//! - Threads write their messages late. So an answer is judged by what was certain when its request arrived.
//! - A delivered answer may be ignored, because its caller gave up. It permits an action and never demands one.
//! - A node may refuse for reasons of its own, such as a lease. So a refusal proves at most the term that it names.
//! - A positive answer often carries term 0 or the old term, so the term of its request counts.
//!
//! After a finding the shadows are wrong, so a run ends with its first one.
//!
//! | file | content |
//! | --- | --- |
//! | `record.rs` | the events of a run, and its file |
//! | `fields.rs`, `message.rs` | what a field is called; which message it is |
//! | `numbering.rs`, `request.rs` | where a program's log begins; a request in the paper's numbers |
//! | `reigns.rs`, `shadow.rs`, `commit_bounds.rs` | the logs of all leaders; what is known of one node; what may be committed |
//! | `judge.rs`, `pairing.rs` | follows the messages; finds the request of an answer |
//! | `votes.rs`, `appends.rs`, `commits.rs` | the rules of Figure 2 |
//! | `clients.rs` | the history of the clients |
//! | `rule.rs` | the name, sentence and lesson of each rule |
//! | `show/` | a saved run as views and scenes for the page |

mod appends;
mod clients;
mod commit_bounds;
mod commits;
mod fields;
mod judge;
mod message;
mod numbering;
mod pairing;
mod record;
mod reigns;
mod request;
mod rule;
mod shadow;
// Natively, `serve` only checks that a file opens.
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
pub(crate) mod show;
#[cfg(all(test, feature = "cli"))]
mod tests;
mod votes;

pub(crate) use clients::{ClientAnswer, judge_history};
pub(crate) use fields::{Dialect, Field};
pub(crate) use judge::Referee;
pub(crate) use record::{Event, Finding, Happening, Record};
pub(crate) use request::{Kind, Meaning};
pub(crate) use rule::Rule;
