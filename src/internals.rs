//! What the crate's own tests and benchmarks need beyond the library.

#[cfg(feature = "histories")]
pub mod history {
    pub use crate::addons::history::{HistoryFile, MAX_MEGABYTES, STEPS};
}
