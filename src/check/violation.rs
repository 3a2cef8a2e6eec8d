//! What a check reports.

use std::fmt;

use crate::protocol::{Claim, Protocol};
use crate::sim::{Cluster, LastAnswer};
use crate::types::{ClientId, Time};

/// A broken invariant.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Violation {
    /// The name of the invariant, such as `election-safety`; or [`LINEARIZABILITY`](super::LINEARIZABILITY),
    /// [`NO_PANIC`](super::NO_PANIC) or [`LIVENESS`](super::LIVENESS).
    pub invariant: &'static str,
    /// What the invariant says.
    pub sentence: &'static str,
    /// The section of the paper that states it.
    pub section: &'static str,
    /// What contradicts the invariant: one sentence without its full stop.
    pub text: String,
    /// The same as data: which nodes contradict each other, in which slots, and what they have there.
    pub claims: Vec<Claim>,
    /// The virtual time of the violation.
    pub at: Time,
    /// The number of steps up to the violation.
    pub steps: u64,
    /// How often the invariant was checked, including this time; 0 for liveness.
    pub checks: u32,
    /// For [`LIVENESS`](crate::check::LIVENESS): what is missing.
    pub missing_progress: Option<MissingProgress>,
}

/// How reports describe a check. The fields become the first three of a [`Violation`].
#[derive(Clone, Copy)]
pub(super) struct CheckInfo {
    pub(super) name: &'static str,
    pub(super) sentence: &'static str,
    pub(super) section: &'static str,
}

impl Violation {
    /// A violation at the present moment of a cluster. `checks` is how often the check has run, including this time.
    pub(super) fn new<P: Protocol>(check: CheckInfo, text: String, checks: u64, cluster: &Cluster<P>) -> Self {
        let CheckInfo { name: invariant, sentence, section } = check;
        let at = cluster.now();
        let steps = cluster.steps();
        let checks = u32::try_from(checks).unwrap_or(u32::MAX);
        Violation { invariant, sentence, section, text, claims: Vec::new(), at, steps, checks, missing_progress: None }
    }
}

/// What a cluster lacks for progress.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MissingProgress {
    /// No node leads.
    Leader,
    /// A client has no answer.
    Answer(ClientId),
    /// The cluster gave up a client's request: the client does not know whether it was executed.
    Result {
        /// The client.
        client: ClientId,
        /// Whether the client's session has expired.
        expired: bool,
    },
}

impl fmt::Display for MissingProgress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            MissingProgress::Leader => f.write_str("no node leads"),
            MissingProgress::Answer(client) => write!(f, "{client} has no answer"),
            MissingProgress::Result { client, expired } => {
                let answer = if *expired { LastAnswer::Expired } else { LastAnswer::Unknown };
                write!(f, "{client} got no result: {}", answer.text())
            }
        }
    }
}
