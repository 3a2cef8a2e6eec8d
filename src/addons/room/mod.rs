//! A room: one live cluster that a class shares. The lecturer steers it, a projector shows it, and the students follow,
//! answer questions and act on their phones.
//!
//! # One simulation
//!
//! Only the room server simulates. It sends each scene as views, and the pages make pictures and sentences of them with
//! the code of the stage. So a phone loads no wasm, and no phone can drift away from the others.
//!
//! A room plays a *program*: the parts of a lecture, each of which is a scenario or a slide. It is at the title page,
//! in a part, at the end, or at the *cluster of the class*, which has no script and takes the writes of participants.
//! The presenter can inject a step into any run, which then leaves its script, and the consequences play by themselves.
//!
//! ```text
//!   files --apply--> Definitions --start--> Room --> pushes --> projector, phones, steer
//!                                            ^                           |
//!                                            +-------- commands ---------+
//! ```
//!
//! # Logic without I/O
//!
//! [`Room`] is a state machine without clock, threads or I/O. It takes a command and changes its state; if it wants to
//! play on by itself, it says after how long. The messages for its clients are functions of that state. `server/` adds
//! the sockets, the threads, the time and the disk, so the tests of the logic need none of them.
//!
//! The stored state, [`SavedRoom`], is not a list of commands. It has ordinary saved runs with the boundaries of their
//! scenes, so a later release may cut scenes differently and still open it. All else, such as the picture on screen, is
//! computed from it.
//!
//! # What a class can do
//!
//! - In a **poll** it answers a question of the script, whose answer the run knows, or one of the lecturer. It can vote
//!   twice, with a discussion in between.
//! - With **writes**, each participant puts a key into the cluster of the class, and waits for the answer.
//! - In **teams** it plays the nodes. The room looks ahead in a copy of the run for the rules that the core reports,
//!   and stops before a node has to decide. So there is no second implementation of Raft.
//!
//! | file | content |
//! | --- | --- |
//! | `definitions.rs` | the applied scenarios and lectures, their revisions, and the program that a room gets |
//! | `machine.rs` | the state of a room, its participants, and who may give which command |
//! | `moves.rs` | forwards, back, to another place, and on by itself |
//! | `show.rs`, `picture.rs` | one run in scenes; the views of the scene on screen |
//! | `poll.rs`, `results.rs`, `writes.rs` | polls; their counts as a file; the queue of the participants' writes |
//! | `hidden.rs` | what the screens leave out until a question has had its answer |
//! | `teams.rs`, `teams/`, `decisions.rs` | seats and rounds; which decisions a round asks; what a node knows and has to decide |
//! | `requests.rs`, `other_runs.rs`, `left_runs.rs` | the simulated clients and their messages, for `steer`; those of the runs that are not on screen |
//! | `pushes.rs`, `wire/` | makes the messages; declares them, for both ends |
//! | `notice.rs` | errors and other texts for people, with the kinds by which pages translate them |
//! | `server/` | the room server, which the command `master` starts |
//! | `apply.rs`, `steer/`, `client.rs` | the commands that talk to a room server, and their connection |

mod decisions;
mod definitions;
mod hidden;
mod left_runs;
mod machine;
mod moves;
mod notice;
mod other_runs;
mod picture;
mod poll;
mod pushes;
mod requests;
mod results;
mod show;
mod shown_stores;
mod teams;
mod wire;
mod writes;

// The commands.
pub(crate) mod apply;
mod client;
pub(crate) mod server;
pub(crate) mod steer;

pub(crate) use definitions::lecture_warnings;
pub(crate) use machine::{Room, SavedRoom, Sender};

#[cfg(test)]
mod tests;
