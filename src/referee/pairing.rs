//! Finds the request that an answer belongs to: by `in_reply_to`, and in a program without IDs by order.
//!
//! Order is only a guess once two requests wait, because a node may leave one unanswered or answer the second first.
//! Such an answer permits whatever either request would, and proves nothing.

use serde_json::Value;

use super::shadow::Pending;
use super::{Kind, Referee};

/// So many earlier requests can be what an answer belongs to.
const MAX_DOUBLES: usize = 8;

impl Referee {
    /// The pending requests of which this answers one. The oldest stops being pending. `term` is that of a positive
    /// answer.
    pub(super) fn take_answered(
        &mut self,
        node: usize,
        to: usize,
        body: &Value,
        is_vote: bool,
        term: Option<i64>,
    ) -> Vec<Pending> {
        let pending = &mut self.shadows[node].pending;
        let mut fitting: Vec<usize> = (0..pending.len()).filter(|place| pending[*place].request.from == to).collect();
        let request = |place: &usize| &pending[*place].request;
        let named = body.get("in_reply_to").filter(|id| !id.is_null());
        if named.is_some() && fitting.iter().any(|place| request(place).msg_id.is_some()) {
            fitting.retain(|place| request(place).msg_id.as_ref() == named);
        }
        let is_for_vote = |place: &usize| matches!(request(place).kind(), Kind::Vote | Kind::PreVote);
        if is_vote || fitting.iter().any(|place| !is_for_vote(place)) {
            fitting.retain(|place| is_for_vote(place) == is_vote);
        }
        // A node that accepts a request of this term has left those of earlier terms unanswered, or answers them late.
        let is_current = |place: &usize| Some(request(place).term) == term;
        let first_current = fitting.iter().position(is_current).unwrap_or(0);
        let is_skipped = fitting[..first_current].iter().all(|place| Some(request(place).term) < term);
        let skipped: Vec<usize> = fitting.drain(..if is_skipped { first_current } else { 0 }).collect();

        let requests: Vec<Pending> = fitting.iter().map(|place| pending[*place].clone()).collect();
        let Some(oldest) = requests.first() else { return requests };
        for place in &fitting[1..] {
            let doubles = oldest
                .doubles
                .iter()
                .chain([&oldest.request])
                .skip((oldest.doubles.len() + 1).saturating_sub(MAX_DOUBLES));
            pending[*place].doubles = doubles.cloned().collect();
        }
        pending.remove(fitting[0]);
        let skipped: Vec<Pending> = skipped.iter().rev().map(|place| pending.remove(*place)).collect();
        skipped.iter().for_each(|pending| self.may_have_accepted(node, pending));
        requests
    }
}
