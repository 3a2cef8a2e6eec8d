//! Tells a run as a story: in scenes, each with one idea and one sentence.
//!
//! A cluster takes hundreds of steps a second, and nearly all of them are heartbeats. A reader can follow one idea
//! every few seconds. The author of a script bridges that gap by starting each scene with `say`. This module does it
//! where nobody has: after a reader has crashed a node, in a counterexample that a search has found, or in the cluster
//! that a class shares. The page, the element, lectures and rooms all use it, so they cut a run at the same steps and
//! say the same about it.
//!
//! # Three kinds of scenes
//!
//! - An **action** is what a person has just done. It is one scene, whatever its events are ([`cut_action`]).
//! - The **future** has not happened yet. The cluster goes on until an event matters, and stops right there, so that
//!   the reader can act on what the scene shows ([`cut_future`]). If nothing matters any more, the scene says how
//!   things stand and has an [`Ending`], such as calm or stuck. So the consequences of an action are a row of scenes
//!   that ends by itself.
//! - The **past** is steps that have happened unseen, or those of a script without sentences ([`cut_past`]).
//!
//! ```text
//!   steps    crash n1 | . . . . timeout n2 | vote vote elected | . . commit | . . . . . .
//!   scene    action   | future             | future            | future     | future, calm
//!   caption  leader-  | election-started   | won               | committed  | leads-enough
//!            crashed
//! ```
//!
//! # What matters
//!
//! Each event has a rank, and the highest one in a scene is its *highlight*. The rank depends on the kind of the event,
//! on the cluster around it, and on a [`Memory`] of what the reader has been told: the first timeout of a client is
//! news, the tenth is not. The memory is a plain value that each scene hands to the next, so going back needs nothing
//! but an earlier scene. Protocols whose events have no kinds are ranked by the weights and landmarks that they give
//! them.
//!
//! # What a scene says
//!
//! No sentence is written here. A scene has a *caption*: a kind with values, like an event, for which `www/core/texts/`
//! has the words in each language. A room server sends the same caption to the phones of its room, which therefore need
//! no wasm.
//!
//! # What must not change
//!
//! Cutting knows no clock and draws no random number, so two windows of a lecture get the same scenes. Where the
//! consequences of an action end decides when the next action happens, and the recorder replays its drafts that way. So
//! a change of a rank or a bound can change a story that somebody is recording. A room server stores the boundaries of
//! its scenes, and never cuts them again. Only the stage asks for [`Extent::Burst`], and only after the reader has
//! acted, so bursts affect neither drafts nor rooms, nor the scene that a link names.
//!
//! | file | content |
//! | --- | --- |
//! | `scenes` | where a scene ends; begin here |
//! | `highlights`, `verbosity` | the ranks of events, the memory, and how much of a request is told |
//! | `burst` | when the answers to many requests share a scene, and their sum |
//! | `describe` | what to say about a highlight |
//! | `outcome_captions` | when a split vote, two leaders or the like take over the caption |
//! | `tracked_write` | whether a write survives the loss of its leader, and why |
//! | `breaches` | the steps in which an injected bug makes a difference |
//! | `payload` | what a message carries that somebody drops or delivers |
//! | `situation` | how things stand: majorities, leaders, rest |
//! | `other_protocols` | their words for the leader, and what they wait for |
//! | `narration`, `caption` | the sentence as data, and the step with which it becomes true |
//! | `pointing` | what the sentence points at |
//! | `step_captions` | the same sentences for each event of a step, for the Lab |
//! | `step_summary` | one of them for the whole step, for the stage |
//! | `events`, `task` | what the others ask about an event, and about a task |
//! | `script_scenes`, `outline` | the scenes and the lines that a script itself has, as data |
//! | `hints` | what the front page suggests next |
//! | `lecture` | reads the file of a lecture, which joins stories |

mod breaches;
mod burst;
mod caption;
mod describe;
mod events;
mod highlights;
mod narration;
mod other_protocols;
mod outcome_captions;
mod payload;
mod pointing;
mod scenes;
mod situation;
mod task;
mod tracked_write;
mod verbosity;

#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) mod hints;
pub(crate) mod lecture;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) mod outline;
pub(crate) mod script_scenes;
#[cfg(target_arch = "wasm32")]
pub(crate) mod step_captions;
#[cfg(target_arch = "wasm32")]
pub(crate) mod step_summary;

pub(crate) use highlights::Memory;
pub(crate) use scenes::*;
pub(crate) use situation::story_view;

#[cfg(test)]
mod tests;
