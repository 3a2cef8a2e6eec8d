//! Chooses the likely mistake behind a commit without a majority, from the replies that the leader has received.

use std::collections::BTreeSet;

use super::Referee;
use super::suspects::ReceivedAck;

/// An entry that a leader has taken for committed too early.
#[derive(Clone, Copy)]
pub(super) struct EarlyCommit {
    pub(super) leader: usize,
    pub(super) term: i64,
    pub(super) index: i64,
    /// The earliest event at which the leader is known to have had the entry or its write.
    pub(super) since: usize,
    /// Whether it showed in an answer to a client, and not in `leaderCommit`.
    pub(super) is_answer: bool,
}

/// A likely mistake, with the IDs of the messages that point to it.
pub(super) struct Cause {
    pub(super) likely: &'static str,
    pub(super) messages: Vec<u64>,
}

impl Cause {
    fn shown_by(likely: &'static str, acks: &[&ReceivedAck]) -> Cause {
        Cause { likely, messages: acks.iter().flat_map(|ack| ack.exchange).collect() }
    }
}

const ANSWERED_EARLY: &str = "The client is answered before its entry is committed. Apply an entry only once it is \
                              committed, and answer only once it is applied.";
const WRONG_LOG_OR_EARLY: &str = "A reply to an earlier request counts for the new entry, because matchIndex is set \
                                  from the leader's whole log or one too high. Or the client is answered before its \
                                  entry is committed.";
const COMMITTED_UNASKED: &str = "The leader commits an entry when it appends or sends it, or leaderCommit is not its \
                                 commitIndex. Advance commitIndex only from the replies of a majority.";
const HALF: &str = "Half of the nodes are taken for a majority, which needs more than half. Check how the majority or \
                    the median of matchIndex is computed for an even number of nodes.";
const OLD_TERM_REPLY: &str = "A reply to a request of an earlier term is counted. Before you use a reply, check that \
                              the node still leads the term of the request.";
const OLD_MATCH_INDEX: &str = "matchIndex is kept from an earlier term in which this node led. Reset it to 0 after \
                               each election.";
const UNCONFIRMED_POSITION: &str = "A follower answered with success although it lacks the entry at prevLogIndex, and \
                                    the leader counts it. Check the previous entry in heartbeats too.";
const REPEATED_REPLY: &str = "A follower is counted once for each of its replies. Count nodes by their matchIndex, not \
                              replies.";
const WRONG_LOG: &str = "matchIndex is set from the leader's or the follower's whole log, or is incremented. Set it to \
                         prevLogIndex plus the number of entries in the request that was answered.";
const SMALL_MAJORITY: &str = "The majority is computed from too few nodes, or the leader counts itself twice, or a \
                              refusal or a failed call counts as success.";

impl Referee {
    /// The mistake that best explains the success of a write whose entry the leader has not even sent. The client sent
    /// the write at the event `since`.
    pub(super) fn cause_of_answer_before_sending(&self, leader: usize, since: usize) -> Cause {
        match self.evidence[leader].received_acks.last() {
            Some(ack) if ack.arrived_at > since => Cause::shown_by(WRONG_LOG_OR_EARLY, &[ack]),
            _ => Cause::shown_by(ANSWERED_EARLY, &[]),
        }
    }

    /// The mistake that best explains an early commit. The more specific evidence is tried first.
    pub(super) fn cause_of_early_commit(&self, commit: EarlyCommit) -> Cause {
        let acks = &self.evidence[commit.leader].received_acks;
        let of_this_term = || acks.iter().filter(|ack| ack.term == commit.term);
        let confirming: Vec<&ReceivedAck> = of_this_term().filter(|ack| ack.end_index >= commit.index).collect();
        let confirmers: BTreeSet<usize> = confirming.iter().map(|ack| ack.follower).collect();
        let is_from_other_follower = |ack: &&ReceivedAck| !confirmers.contains(&ack.follower);

        let holders = confirmers.len() + 1;
        if holders * 2 == self.names.len() {
            return Cause::shown_by(HALF, &[]);
        }

        let mut of_earlier_terms = acks.iter().filter(|ack| ack.term < commit.term).filter(is_from_other_follower);
        if let Some(old) = of_earlier_terms.rfind(|ack| ack.end_index >= commit.index) {
            let won_at = self.leader_terms.by_term.get(&commit.term).map_or(0, |won| won.won_at);
            let likely = if old.arrived_at > won_at { OLD_TERM_REPLY } else { OLD_MATCH_INDEX };
            return Cause::shown_by(likely, &[old]);
        }

        let from_others = || of_this_term().filter(is_from_other_follower);
        if let Some(unconfirmed) = from_others().rfind(|ack| ack.prev_index >= commit.index) {
            return Cause::shown_by(UNCONFIRMED_POSITION, &[unconfirmed]);
        }
        let followers_needed = self.majority() - 1;
        if let Some(counted) = confirming.get(..followers_needed) {
            return Cause::shown_by(REPEATED_REPLY, counted);
        }
        if let Some(for_earlier_entries) = from_others().rfind(|ack| ack.arrived_at > commit.since) {
            return Cause::shown_by(WRONG_LOG, &[for_earlier_entries]);
        }
        let likely = if !confirming.is_empty() {
            SMALL_MAJORITY
        } else if commit.is_answer {
            ANSWERED_EARLY
        } else {
            COMMITTED_UNASKED
        };
        Cause::shown_by(likely, &[])
    }
}
