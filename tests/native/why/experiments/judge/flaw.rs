//! What the judge can object to.

use std::fmt;

use raft_playground::playground::explain::Claim;

/// What must hold for an answer.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Check {
    /// A user can play the script: each step is accepted.
    Playable,
    /// The script gives the same run for `shared_steps`.
    SharedSteps,
    /// The faults of a cause are steps or settings of the run.
    RealFaults,
    /// The script has each step that the claim describes, and has it before the outcome.
    DescribedSteps,
    /// The script has no step that neither the run nor the claim has. So a fault that is left out is gone.
    NothingAdded,
    /// The other steps of the run keep their times and their roles, unless they are refused or said to be left out.
    StepsKept,
    /// The result is about the request that the question is about.
    SameRequest,
    /// The script ends well, at the stated times.
    StatedResult,
    /// The good outcome is more than a moment.
    OutcomeLasts,
    /// Without the change, the outcome is bad.
    BadOutcome,
    /// The script is rid of the situation in the first sentence.
    ProblemRemoved,
    /// The subject began when the answer says.
    SubjectDate,
    /// A fault that is younger than the subject is marked so, and only said to have kept it going.
    CausePrecedes,
    /// A crash or a pause that no experiment undoes has hit a leader, or has helped to take away the majority.
    UntestedFaults,
    /// If a new leader had to wait for a majority, the answer names the nodes that were missing.
    WholeOutage,
    /// A bug is described as in the catalog, and without it, the steps that it is said to have changed go otherwise.
    BugActed,
    /// What happened only in a copy is worded as a prediction, or for a replay as what would have been.
    Conditional,
    /// The counts of schedules fit together, and belong to an experiment that has a script.
    Counts,
    /// What the answer says about a search without a result fits the run.
    SearchReport,
    FactFirst,
    /// One sentence of the main part names all causes.
    CausesTogether,
    /// Counts of schedules are details.
    CountsInDetails,
    Length,
    /// No value is empty, and no claim contradicts another.
    Coherent,
}

/// A check that has failed.
#[derive(Clone, Debug)]
pub(crate) struct Flaw {
    pub(crate) check: Check,
    detail: String,
}

impl Check {
    pub(super) fn fails(self, detail: impl Into<String>) -> Flaw {
        Flaw { check: self, detail: detail.into() }
    }

    pub(super) fn require(self, holds: bool, otherwise: impl Into<String>) -> Result<(), Flaw> {
        if holds { Ok(()) } else { Err(self.fails(otherwise)) }
    }
}

impl Flaw {
    /// Adds the claim that has this flaw, with its script.
    pub(super) fn about(self, claim: &Claim) -> Flaw {
        let script = claim.experiment.as_ref().map(|experiment| experiment.script.join("; ")).unwrap_or_default();
        Flaw { detail: format!("{}\n  claim: {}\n  script: {script}", self.detail, claim.text), ..self }
    }
}

impl fmt::Display for Flaw {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?}: {}", self.check, self.detail)
    }
}
