//! Where the rule behind a finding is stated.

use crate::playground::explain::Finding::{self, *};
use crate::playground::explain::Run;
use crate::playground::explain::finding::{LostTerms, TermFailure};

/// The section of the Raft paper or the dissertation that a finding refers to. Empty if it needs no reference.
pub(super) fn section(run: &Run<'_>, finding: &Finding) -> &'static str {
    match finding {
        Stated(_, statement) => statement.section,
        Quoted(quote) => quote.text.section,
        RuleOfEvent(rule) => rule.section,
        WouldRefuse(tried) => tried.refusal.section,
        Violation | Guarantee | AnswerBrokeGuarantee(_) => {
            run.view.violation.as_ref().map_or("", |broken| broken.section)
        }

        TimedOut { .. } | LeaderWithoutMajority { .. } if !run.elects_by_votes() => "",
        TermsLost(LostTerms { failure: TermFailure::OldLog, .. }) | WonRegardingEntry { .. } => "Raft §5.4.1",
        WinnersLog { .. } => "Raft §5.4.1",
        TermSkipped { .. } => "Raft §5.2",
        CommittedBy { inherited: true, .. } | CommittedAgain { .. } => "Raft §5.4.2",
        VoteForgotten { .. } => "Raft Figure 2",
        SteppedDown { .. } => "Raft §5.1",
        TimedOut { .. } | TermsLost(_) | TieBroken { .. } | WonVotes { .. } | HeartbeatsHeard { .. } => "Raft §5.2",
        CommittedBy { .. } | DecidingReply { .. } | Discarded { .. } => "Raft §5.3",
        HeldByMinority { .. } | LeaderWithoutMajority { .. } => "Raft §5.3",
        ReachesMinority(minority) if minority.is_joint => "Raft §6",
        SnapshotsOnly { .. } | SnapshotInTransit { .. } => "Raft §7",
        NoOwnEntry { .. } | RetrySkipped { .. } => "Raft §8",
        TransferFailed { .. } => "dissertation §3.10",
        MembersInForce { .. } => "dissertation §4.1",
        OutcomeForgotten { .. } => "dissertation §6.3",
        ReadByLease { .. } => "dissertation §6.4.1",
        PreVotesOnly { .. } => "dissertation §9.6",
        SentAfterWrite { .. } => "dissertation §10.2.1",
        _ => "",
    }
}
