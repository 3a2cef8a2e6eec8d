//! What a run or a script tells: its scenes, and the lectures that join stories.
//!
//! The page and the room both show stories, so they share this module. It decides what happens and what matters, and
//! leaves drawing and wording to JavaScript.

pub(crate) mod lecture;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) mod outline;
pub(crate) mod script_scenes;
