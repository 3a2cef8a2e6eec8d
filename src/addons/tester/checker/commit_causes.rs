//! Chooses the likely mistake behind a commit without a majority, from the replies that the leader has received.

use std::collections::BTreeSet;

use super::hint::{Hint, LikelyCause};
use super::suspects::{Exchange, ReceivedAck, first_and_last};
use super::{Kind, MessageChecker};

/// An entry that a leader has taken for committed too early.
#[derive(Clone, Copy)]
pub(super) struct EarlyCommit {
    pub(super) leader: usize,
    pub(super) term: i64,
    /// `None` for a write whose entry the leader has not even sent.
    pub(super) index: Option<i64>,
    /// The earliest event at which the leader is known to have had the entry or its write.
    pub(super) since: usize,
    /// Whether it showed in an answer to a client, and not in `leaderCommit`.
    pub(super) is_answer: bool,
}

const ANSWERED_EARLY: Hint<'_> = Hint::new(
    "The client is answered before its entry is committed. Apply an entry only once it is committed, and answer \
     only once it is applied.",
);
const WRONG_LOG_OR_EARLY: Hint<'_> = Hint::new(
    "A reply to an earlier request counts for the new entry, because matchIndex is set from the leader's whole log \
     or one too high. Or the client is answered before its entry is committed.",
);
const COMMITTED_UNASKED: Hint<'_> = Hint::new(
    "The leader commits an entry when it appends or sends it, or leaderCommit is not its commitIndex. Advance \
     commitIndex only from the replies of a majority.",
);
const HALF: Hint<'_> = Hint::new(
    "Half of the nodes are taken for a majority, which needs more than half. Check how the majority or the median \
     of matchIndex is computed for an even number of nodes.",
)
.like("half_quorum");
const OLD_TERM_REPLY: Hint<'_> = Hint::new(
    "A reply to a request of an earlier term is counted. Before you use a reply, check that the node still leads \
     the term of the request.",
);
const OLD_MATCH_INDEX: Hint<'_> =
    Hint::new("matchIndex is kept from an earlier term in which this node led. Reset it to 0 after each election.");
const UNCONFIRMED_POSITION: Hint<'_> = Hint::new(
    "A follower answered with success although it lacks the entry at prevLogIndex, and the leader counts it. Check \
     the previous entry in heartbeats too.",
);
const REPEATED_REPLY: Hint<'_> =
    Hint::new("A follower is counted once for each of its replies. Count nodes by their matchIndex, not replies.");
const COUNTED_REJECTION: Hint<'_> = Hint::new(
    "A rejection is counted as if the follower had stored the entries. Raise matchIndex only if the reply says \
     success, and don't derive it from nextIndex.",
);
const WRONG_LOG: Hint<'_> = Hint::new(
    "matchIndex is set from the leader's or the follower's whole log, or is incremented. Set it to prevLogIndex \
     plus the number of entries in the request that was answered.",
)
.like("match_is_leader_last");
const REJECTION_OR_EARLY: Hint<'_> = Hint::new(
    "A rejection of an earlier request is counted as success for the new entry. Or the client is answered before \
     its entry is committed.",
);
const SMALL_MAJORITY: Hint<'_> = Hint::new(
    "The majority is computed from too few nodes, or the leader counts itself twice, or a failed call counts as \
     success.",
);

impl EarlyCommit {
    /// Whether a log that ends at `end_index` is long enough to have the entry.
    fn is_within(self, end_index: i64) -> bool {
        self.index.is_some_and(|index| index <= end_index)
    }
}

impl MessageChecker {
    /// The mistake that best explains an early commit. The more specific evidence is tried first.
    pub(super) fn cause_of_early_commit(&self, commit: EarlyCommit) -> LikelyCause {
        let evidence = &self.evidence[commit.leader];
        let won_at = self.leader_terms.by_term.get(&commit.term).map_or(0, |won| won.won_at);
        let confirms = |ack: &&ReceivedAck| ack.term == commit.term && commit.is_within(ack.end_index);
        let confirming: Vec<&ReceivedAck> = evidence.received_acks.iter().filter(confirms).collect();
        let confirmers: BTreeSet<usize> = confirming.iter().map(|ack| ack.follower).collect();

        // These replies come from the followers that must not be counted.
        let acks = || evidence.received_acks.iter().filter(|ack| !confirmers.contains(&ack.follower));
        let current_acks = || acks().filter(|ack| ack.term == commit.term);
        let old_acks = || acks().filter(|ack| ack.term < commit.term);
        let rejections = || {
            let refusals = evidence.suspects.refusals.iter().filter(|refusal| refusal.arrived_at > won_at);
            refusals.filter(|refusal| refusal.request.kind == Kind::Append && !confirmers.contains(&refusal.from))
        };

        let mut causes = Vec::new();
        let holders = confirmers.len() + 1;
        if holders * 2 == self.names.len() {
            causes.push(LikelyCause::new(HALF, []));
        }

        // First the replies to requests that reach as far as the entry.
        if let Some(old) = old_acks().rfind(|ack| commit.is_within(ack.end_index)) {
            let likely = if old.arrived_at > won_at { OLD_TERM_REPLY } else { OLD_MATCH_INDEX };
            causes.push(LikelyCause::new(likely, old.exchange));
        }
        let unconfirmed = current_acks().filter(|ack| commit.is_within(ack.prev_index));
        causes.extend(shown_by(UNCONFIRMED_POSITION, unconfirmed.map(|ack| ack.exchange)));
        let rejecting = rejections().filter(|rejection| commit.is_within(rejection.request.end_index));
        causes.extend(shown_by(COUNTED_REJECTION, rejecting.map(|rejection| rejection.exchange)));
        let followers_needed = self.majority() - 1;
        if let Some(counted) = confirming.get(..followers_needed) {
            causes.push(LikelyCause::new(REPEATED_REPLY, counted.iter().flat_map(|ack| ack.exchange)));
        }

        // Then any others that arrived while the leader had the entry.
        let was_sent = commit.index.is_some();
        let recent = current_acks().filter(|ack| ack.arrived_at > commit.since);
        let likely = if was_sent { WRONG_LOG } else { WRONG_LOG_OR_EARLY };
        causes.extend(shown_by(likely, recent.map(|ack| ack.exchange)));

        let late = old_acks().filter(|ack| ack.arrived_at > commit.since.max(won_at));
        causes.extend(shown_by(OLD_TERM_REPLY, late.map(|ack| ack.exchange)));

        // Every log matches at index 0, so a rejection there only shows that heartbeats never get a success.
        let recent =
            rejections().filter(|rejection| rejection.arrived_at > commit.since && rejection.request.end_index > 0);
        let likely = if was_sent { COUNTED_REJECTION } else { REJECTION_OR_EARLY };
        causes.extend(shown_by(likely, recent.map(|rejection| rejection.exchange)));

        let fallback = if !confirming.is_empty() {
            SMALL_MAJORITY
        } else if commit.is_answer {
            ANSWERED_EARLY
        } else {
            COMMITTED_UNASKED
        };
        LikelyCause::likeliest_of(causes, fallback)
    }
}

/// A cause for the first of these suspects, and one for the last.
fn shown_by(
    likely: Hint<'static>,
    suspects: impl DoubleEndedIterator<Item = Exchange>,
) -> impl Iterator<Item = LikelyCause> {
    first_and_last(suspects).map(move |exchange| LikelyCause::new(likely, exchange))
}
