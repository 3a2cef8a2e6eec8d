//! Four products that build on the playground. Only the entry points `cli`, `wasm` and `internals` import them, and
//! they don't import each other.
//!
//! | module | product | commands |
//! | --- | --- | --- |
//! | `room` | a live cluster that a class shares | `master`, `apply`, `steer` |
//! | `tester` | tests for other people's Raft implementations | `test` |
//! | `history` | a linearizability checker for history files | `check` |
//! | `server` | a real key-value server | `node`, `cluster` |

#[cfg(feature = "histories")]
pub(crate) mod history;
#[cfg(all(feature = "room", not(target_arch = "wasm32")))]
pub(crate) mod room;
#[cfg(all(feature = "cluster", not(target_arch = "wasm32")))]
pub(crate) mod server;
#[cfg(feature = "histories")]
pub(crate) mod tester;
