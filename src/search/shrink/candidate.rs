//! What a pass of the shrinker proposes at one position.

use crate::search::FailingRun;

/// A pass is a function from a position to an `Option<Candidate>`, which is `None` after its last position.
#[allow(clippy::large_enum_variant, reason = "a candidate is returned and used at once, and never stored")]
pub(super) enum Candidate {
    /// A smaller run, which must be replayed to see whether it still fails.
    Try(FailingRun),
    /// There is nothing to try at this position, but there may be at a later one.
    Skip,
}

impl Candidate {
    /// Tries the run if there is one.
    pub(super) fn try_or_skip(run: Option<FailingRun>) -> Candidate {
        run.map_or(Candidate::Skip, Candidate::Try)
    }
}
