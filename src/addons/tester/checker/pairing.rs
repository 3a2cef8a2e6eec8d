//! Finds the request that a reply belongs to: by `in_reply_to`, or by order if the program doesn't use message IDs.
//!
//! Once two requests are pending, their order is only a guess, because a node may never reply to one, or reply to the
//! second one first. Such a reply permits whatever either request would, and proves nothing.

use serde_json::Value;

use super::MessageChecker;
use super::evidence::PendingRequest;
use super::message::Reply;
use super::request::Request;

/// The most requests that a pending request remembers as its `alternatives`.
const MAX_ALTERNATIVES: usize = 8;
/// A node with more open requests from one sender is taken to leave some without a reply, such as heartbeats.
const MAX_BACKLOG: usize = 4;

impl MessageChecker {
    /// Returns the pending requests that a reply from `node` to `requester` may belong to, oldest first. The oldest one
    /// is taken to be the right one and stops being pending. The others stay, and remember that this was a guess.
    pub(super) fn take_replied_requests(
        &mut self,
        node: usize,
        requester: usize,
        body: &Value,
        reply: Reply,
    ) -> Vec<PendingRequest> {
        let pending = &mut self.evidence[node].pending;
        let matching = matching_indexes(pending, requester, body, reply);
        let (superseded, candidates) = matching.split_at(count_superseded(pending, &matching, reply));
        let Some((&oldest, later)) = candidates.split_first() else { return Vec::new() };
        let result = candidates.iter().map(|index| pending[*index].clone()).collect();

        // If the guess is wrong, the next reply may be for the oldest request, or for one of its own alternatives.
        let PendingRequest { request, mut alternatives, .. } = pending[oldest].clone();
        alternatives.push(request);
        let newest_alternatives: &[Request] = &alternatives[alternatives.len().saturating_sub(MAX_ALTERNATIVES)..];
        for index in later {
            pending[*index].alternatives = newest_alternatives.to_vec();
        }

        // Removing from back to front keeps the remaining indexes valid.
        pending.remove(oldest);
        for index in superseded.iter().rev() {
            let dropped = self.evidence[node].pending.remove(*index);
            // No reply will be paired with it anymore, but the node may have executed it.
            self.note_maybe_executed(node, &dropped);
        }
        result
    }
}

/// Which of the `candidates`, oldest first, a reply most likely belongs to. The tests steer by this guess, but no check
/// relies on it.
pub(super) fn likeliest_request(candidates: &[PendingRequest]) -> &Request {
    let place = if candidates.len() > MAX_BACKLOG { candidates.len() - 1 } else { 0 };
    &candidates[place].request
}

/// The indexes of the pending requests whose sender, message ID and kind fit a reply, in ascending order.
fn matching_indexes(pending: &[PendingRequest], requester: usize, body: &Value, reply: Reply) -> Vec<usize> {
    let request = |index: &usize| &pending[*index].request;
    let mut matching: Vec<usize> = (0..pending.len()).filter(|index| request(index).from == requester).collect();

    // `in_reply_to` means something only if the requests have IDs that it can refer to.
    let in_reply_to = body.get("in_reply_to").filter(|id| !id.is_null());
    if in_reply_to.is_some() && matching.iter().any(|index| request(index).msg_id.is_some()) {
        matching.retain(|index| request(index).msg_id.as_ref() == in_reply_to);
    } else if !reply.looks_like_raft {
        return Vec::new();
    }

    // A reply that doesn't look like a vote can still be one, for example if its result is called `success`. It is
    // taken for a vote only if no other kind of request matches.
    let asks_for_vote = |index: &usize| request(index).kind().is_vote_or_pre_vote();
    if reply.is_vote {
        matching.retain(asks_for_vote);
    } else if !matching.iter().all(asks_for_vote) {
        matching.retain(|index| !asks_for_vote(index));
    }
    matching
}

/// How many of the `matching` requests, counted from the oldest, a reply skips.
///
/// A positive reply that has the term of a pending request is taken to be for that term. If all requests before that
/// one have lower terms, the node has left them without a reply, or will reply to them late.
fn count_superseded(pending: &[PendingRequest], matching: &[usize], reply: Reply) -> usize {
    if !reply.looks_positive() {
        return 0;
    }
    let Some(term) = reply.term else { return 0 };
    let term_of = |index: &usize| pending[*index].request.term;
    let Some(first_of_term) = matching.iter().position(|index| term_of(index) == term) else { return 0 };
    let are_all_older = matching[..first_of_term].iter().all(|index| term_of(index) < term);
    if are_all_older { first_of_term } else { 0 }
}
