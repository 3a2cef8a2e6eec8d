//! A reason why Raft cannot reach given logs.

use super::log_text;
use crate::types::{NodeId, excerpt};

#[derive(Debug)]
pub(crate) struct Obstacle {
    /// A name that stays the same in later versions.
    pub kind: &'static str,
    /// The server whose log shows the problem best.
    pub node: NodeId,
    /// One or more sentences that follow a colon. The last has no period.
    pub text: String,
}

pub(super) fn quote(log: &[u64]) -> String {
    format!("`{}`", excerpt(&log_text(log)))
}

pub(super) fn describe(log: &[u64]) -> String {
    if log.is_empty() { "an empty log".to_string() } else { format!("the log {}", quote(log)) }
}
