//! Notes the messages that `suspects.rs` describes, as they arrive.

use super::evidence::PendingRequest;
use super::hint::{Hint, LikelyCause};
use super::leader_terms::Position;
use super::numbering::LogSlice;
use super::request::Meaning;
use super::suspects::{ReceivedRefusal, RepeatingAppend, StaleCommit};
use super::{MessageChecker, RuleFinding};

impl MessageChecker {
    /// Notes what an accepted AppendEntries could do to a faulty node. Call it before the bounds take it into account.
    pub(super) fn note_suspect_append(&mut self, id: u64, node: usize, pending: &PendingRequest, slice: &LogSlice) {
        let exchange = [pending.request.id, id];
        let is_unchecked = !pending.may_have_previous;
        let commits_unconfirmed_entries = is_unchecked || slice.commit > slice.end().index;
        let is_stale_commit =
            commits_unconfirmed_entries && self.may_differ_from_leader(node, pending.request.term, slice.commit);

        let evidence = &mut self.evidence[node];
        let stored_index = evidence.min_log.value.index;
        let was_overtaken = slice.end().index < stored_index;
        let suspects = &mut evidence.suspects;
        if is_stale_commit {
            suspects.commit_over_stale_entries.get_or_insert(StaleCommit { exchange, is_unchecked });
        }
        if was_overtaken {
            suspects.truncating_appends.entry(slice.end()).or_insert(exchange);
        } else if !slice.is_heartbeat() {
            // This request brings back whatever the earlier ones have cut off.
            suspects.truncating_appends.clear();
        }
        let repeats_entries = !slice.is_heartbeat() && slice.prev.index < stored_index;
        let has_better_suspect = !was_overtaken && suspects.repeating_append.is_some_and(|known| known.was_overtaken);
        if repeats_entries && !has_better_suspect {
            suspects.repeating_append = Some(RepeatingAppend { exchange, was_overtaken });
        }
    }

    /// Whether `node` may have an entry, up to `index`, that the leader of `term` certainly lacks.
    fn may_differ_from_leader(&self, node: usize, term: i64, index: i64) -> bool {
        let logs = self.evidence[node].possible_logs.iter();
        let mut entries = logs.filter_map(|log| self.leader_terms.entry_at(*log, index));
        entries.any(|entry| !self.leader_terms.may_contain(Position::leader_log(term), entry))
    }

    /// Notes the term of a message that reaches `node`, and the message itself if it is a refusal.
    pub(super) fn note_suspect_arrival(&mut self, id: u64, from: usize, node: usize, meaning: Meaning) {
        let receiver_term = self.term_of(node);
        let suspects = &mut self.evidence[node].suspects;
        let term = meaning.reply_to.and_then(|reply_to| reply_to.term).unwrap_or(meaning.term);
        suspects.first_news_of_term.entry(term).or_insert(id);
        suspects.last_arrival = Some(id);

        let Some(reply_to) = meaning.reply_to else { return };
        if !meaning.may_accept() || term > meaning.term {
            suspects.refusals.push(ReceivedRefusal {
                from,
                request: meaning,
                term: reply_to.term,
                receiver_term,
                exchange: [reply_to.request, id],
                arrived_at: self.event_index,
            });
        }
    }

    /// Revises a finding that a node has given a wrong answer or applied a wrong command, if the messages between the
    /// nodes suggest why.
    pub(crate) fn explain_wrong_state(&self, finding: RuleFinding) -> RuleFinding {
        let node = finding.node.as_ref().and_then(|name| self.node(name));
        let Some(suspect) = node.and_then(|node| self.evidence[node].suspects.commit_over_stale_entries) else {
            return finding;
        };

        // IDs rise in the order of sending. A request that was sent after all the evidence can't have caused it.
        let [request, _] = suspect.exchange;
        let came_afterward = finding.messages.iter().max().is_some_and(|last| *last < request);
        if came_afterward {
            return finding;
        }

        let likely = if suspect.is_unchecked {
            Hint::new(
                "A heartbeat skips the check of the previous entry, and its leaderCommit makes the node apply entries \
                 that the leader does not have. Handle a heartbeat like any other AppendEntries.",
            )
        } else {
            Hint::new(
                "The node raised commitIndex beyond the entries that an AppendEntries confirmed, and applied some \
                 that the leader does not have. Limit it to prevLogIndex plus the number of entries in the request.",
            )
            .like("commit_without_minimum")
        };
        finding.caused_by(LikelyCause::new(likely, suspect.exchange))
    }
}
