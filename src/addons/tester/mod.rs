//! Tests a user's Raft implementation. `command` runs its processes and plays the network between them, while `checker`
//! looks for violations in their messages. The checker does no I/O, so the web app can replay a saved run with it.

#[cfg(all(feature = "cli", not(target_arch = "wasm32")))]
pub(crate) mod command;
// The command judges a run, and the page shows it.
#[cfg_attr(not(all(feature = "cli", not(target_arch = "wasm32"))), allow(dead_code, unused_imports))]
pub(crate) mod checker;
