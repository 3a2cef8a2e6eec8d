//! The checks for logs (§5.3).
//!
//! Each check compares an entry that a node names or accepts with the bounds on that node's log. It reports a violation
//! only if the entry is certainly outside them, and stays silent where part of a log is unknown.

use serde_json::Value;

use super::evidence::{PendingRequest, Proved};
use super::hint::Hint;
use super::leader_terms::Position;
use super::numbering::LogSlice;
use super::{MessageChecker, Rule, RuleFinding};

impl MessageChecker {
    /// Checks the log that a RequestVote describes against both bounds. This is the only message from which the
    /// checker learns where the log of a node that is not leading ends.
    pub(super) fn check_candidate_log(&mut self, id: u64, node: usize, log: Position) {
        self.check_log_is_possible(id, node, log);
        self.check_entries_were_kept(id, node, log);
    }

    /// A correct node gets entries only from requests that reached it and from terms that it won. The upper bound
    /// covers all of those, so it can't have an entry beyond that bound.
    fn check_log_is_possible(&mut self, id: u64, node: usize, log: Position) {
        if !self.count_if_enabled(Rule::PossibleLog) {
            return;
        }
        let evidence = &self.evidence[node];
        if evidence.may_have(log, &self.leader_terms) {
            return;
        }

        let name = &self.names[node];
        let text = format!("{name} asks for votes with {}, but it cannot have this entry.", self.log_text(log));

        let mut proof = evidence.followed_term.proof.clone();
        proof.push(id);
        let has_accepted_entries = self.leader_terms.may_contain(log, evidence.min_log.value);
        if !has_accepted_entries {
            proof.extend(&evidence.min_log.proof);
        }
        let likely = if !has_accepted_entries && evidence.min_log.is_before_crash {
            Hint::new(
                "The log is not on disk when the node acknowledges entries that replace some of its own, so the old \
                 ones return after a restart. Or it never deleted the entries that conflict.",
            )
        } else if !has_accepted_entries {
            Hint::new(
                "The node kept an entry that conflicts with one that it accepted: same index, other term. Delete that \
                 entry and all that follow it, whichever term is higher. Or lastLogTerm is not the term of the last \
                 entry.",
            )
            .like("never_truncate")
        } else if let Some(repeating) = evidence.suspects.repeating_append {
            proof.extend(repeating.exchange);
            Hint::new(
                "A late or repeated AppendEntries made the node append entries that it already had. Put each entry at \
                 its own index, counted from prevLogIndex, and skip it if it is there.",
            )
        } else {
            Hint::new(
                "The node keeps entries after one that conflicted, or appends although it does not lead, or \
                 lastLogIndex and lastLogTerm do not describe its last entry.",
            )
        };
        self.accuse(node, RuleFinding::new(Rule::PossibleLog, text, likely).proved_by(proof));
    }

    /// A correct node loses entries only when a leader overwrites them, when it installs a snapshot, or when it crashes
    /// before persisting entries of its own. The lower bound shrinks in each of those cases, so `log` must contain it.
    fn check_entries_were_kept(&mut self, id: u64, node: usize, log: Position) {
        if !self.count_if_enabled(Rule::KeepEntries) {
            return;
        }
        let evidence = &self.evidence[node];
        let min_log = &evidence.min_log;
        if self.leader_terms.may_contain(log, min_log.value) {
            return;
        }

        let name = &self.names[node];
        let stored = self.entry_text(min_log.value);
        let text = format!("{name} asks for votes with {}, although it has stored {stored}.", self.log_text(log));

        let mut proof = min_log.proof.clone();
        proof.push(id);
        let likely = if min_log.is_before_crash {
            Hint::new(
                "The log is not on disk before the node answers or counts its own copy, or is not read after a \
                 restart.",
            )
            .like("ack_before_fsync")
        } else if let Some(late_append) = evidence.suspects.truncating_appends.get(&log) {
            proof.extend(late_append);
            Hint::new(
                "A late AppendEntries made the node delete all entries after prevLogIndex. Delete entries only from \
                 the first one that conflicts: same index, other term.",
            )
            .like("always_truncate")
        } else {
            Hint::new(
                "The node answers with success without storing the entries, or deletes some that do not conflict, or \
                 lastLogIndex and lastLogTerm do not describe its last entry.",
            )
        };
        self.accuse(node, RuleFinding::new(Rule::KeepEntries, text, likely).proved_by(proof));
    }

    /// Checks and records the part of its log that the leader of `term` shows in an AppendEntries.
    pub(super) fn on_leader_log_shown(&mut self, id: u64, node: usize, term: i64, slice: &LogSlice) {
        // If followers ignore the position in a heartbeat, the leader may put anything there.
        if slice.is_heartbeat() {
            return;
        }
        self.check_slice_is_from_leader_log(id, node, term, slice);
        self.commits.note_entries_sent(id, term, slice, self.event_index);
        // Once a later leader has reached the node, these entries may have been overwritten since the node read them.
        let evidence = &mut self.evidence[node];
        if evidence.newest_leader_term <= term {
            evidence.min_log.raise(slice.end(), &[id]);
        }
    }

    /// A leader only appends, so its log is the one it was elected with, followed by entries of its own term. That
    /// fixes the term of the entry at every index, however late the message was written.
    fn check_slice_is_from_leader_log(&mut self, id: u64, node: usize, term: i64, slice: &LogSlice) {
        if !self.count_if_enabled(Rule::PossibleLog) {
            return;
        }

        let leader_log = Position::leader_log(term);
        let mut named_entries = slice.entries.iter().copied().chain([slice.prev]);
        let Some(impossible) = named_entries.find(|entry| !self.leader_terms.may_contain(leader_log, *entry)) else {
            return;
        };

        let name = &self.names[node];
        let entry = self.entry_text(impossible);
        let expected = self.leader_terms.entry_at(leader_log, impossible.index).map_or(term, |expected| expected.term);
        let text =
            format!("{name} leads term {term} and names {entry}, but its entry there must have term {expected}.");
        let likely = "prevLogTerm is not the term of the entry at prevLogIndex, or the log changed between reading the \
                      term and reading the entries, or a conflicting entry was not deleted earlier.";

        // The RequestVote shows the log with which the leader was elected.
        let request_vote = self.leader_terms.by_term.get(&term).and_then(|won| won.base_shown_by);
        self.accuse(node, RuleFinding::new(Rule::PossibleLog, text, likely).proved_by(request_vote).proved_by([id]));
    }

    /// The index up to which a positive reply to the AppendEntries in `pending` confirms the leader's log. It is 0 if
    /// the reply confirms nothing. `match_index` is the one in `body`, in the program's numbering.
    pub(super) fn confirmed_index(
        &self,
        node: usize,
        pending: &PendingRequest,
        body: &Value,
        match_index: Option<i64>,
    ) -> i64 {
        let Some(slice) = pending.request.slice() else { return 0 };
        if slice.is_heartbeat() {
            let has_previous = if self.recognition.skips_heartbeat_check {
                self.leader_terms.certainly_contains(pending.min_log.value, slice.prev)
            } else {
                pending.may_have_previous
            };
            if !has_previous {
                return 0;
            }
        }
        let offset = self.numbering.program_index(0);
        let end_index = slice.end().index;
        match match_index.map(|index| index - offset) {
            // Some programs report a mismatch in this way, and the index is then only a place to try next.
            Some(index) if index < slice.prev.index => 0,
            // A follower that replies before its disk has caught up vouches only for the index that it names.
            Some(index) => index.min(end_index),
            None => {
                // In etcd/raft, a follower that has committed beyond `prevLogIndex` ignores the entries, and replies
                // with success and its commit index. That field may have any name.
                let indexes = possible_indexes(body).into_iter().map(|index| index.saturating_sub(offset));
                let within_entries = indexes.filter(|index| slice.prev.index < *index && *index < end_index);
                let commit_indexes = within_entries.filter(|index| self.may_have_committed(node, slice.end(), *index));
                commit_indexes.min().unwrap_or(end_index)
            }
        }
    }

    /// Whether `node` may have stored and committed `log` up to `index`.
    fn may_have_committed(&self, node: usize, log: Position, index: i64) -> bool {
        let entry = self.leader_terms.entry_at(log, index);
        let may_have_entry = entry.is_none_or(|entry| self.evidence[node].may_have(entry, &self.leader_terms));
        may_have_entry && index <= self.commits.max_commit_index
    }

    /// Checks and records a reply that certainly accepts the AppendEntries in `pending`. `confirmed_index` is the
    /// result of [`Self::confirmed_index`].
    pub(super) fn on_append_accepted(&mut self, id: u64, node: usize, pending: &PendingRequest, confirmed_index: i64) {
        let request = &pending.request;
        let proof = [request.id, id];
        self.check_request_term(id, node, pending, "accepts an AppendEntries");
        let is_heartbeat = request.slice().is_some_and(LogSlice::is_heartbeat);
        self.recognition.skips_heartbeat_check |= is_heartbeat && !pending.may_have_previous;
        // Only a reply that confirms one of the request's entries says anything about the follower's log.
        let stored_slice = request.slice().filter(|slice| confirmed_index > slice.prev.index);
        if let Some(slice) = stored_slice {
            self.check_previous_entry(id, node, pending, slice);
        }

        // If a later leader has reached the node, the reply may have been written late and the entries be gone again.
        let evidence = &self.evidence[node];
        let may_be_overwritten = evidence.newest_leader_term.max(evidence.followed_term.value) > request.term;
        if !may_be_overwritten && let Some(slice) = request.slice() {
            self.note_suspect_append(id, node, pending, slice);
        }

        self.note_maybe_executed(node, pending);
        let evidence = &mut self.evidence[node];
        evidence.raise_durable_term(request.term, &proof);
        evidence.followed_term.raise(request.term, &proof);
        if may_be_overwritten {
            return;
        }
        let Some(slice) = stored_slice else { return };
        if slice.end().index >= evidence.min_log.value.index {
            // The term is unchanged, but a finding about the log should cite the latest entries that were accepted.
            evidence.followed_term = Proved::new(request.term, &proof);
        }

        // The node certainly has this entry now, which tightens both bounds on its log.
        let acknowledged = self.leader_terms.entry_at(slice.end(), confirmed_index).unwrap_or(Position::EMPTY);
        evidence.possible_logs.retain(|log| self.leader_terms.may_contain(*log, acknowledged));
        evidence.min_log.raise(acknowledged, &proof);
    }

    /// A follower may accept entries only if it has the entry at `prevLogIndex`.
    ///
    /// `may_have_previous` is true if the node could have had that entry at any moment between the request's arrival
    /// and this reply, so a correct node passes no matter when it handled the request.
    fn check_previous_entry(&mut self, id: u64, node: usize, pending: &PendingRequest, slice: &LogSlice) {
        if !self.count_if_enabled(Rule::PreviousEntry) {
            return;
        }
        if pending.may_have_previous {
            return;
        }

        // The likely mistake depends on whether the node has a different entry at that index, or none at all.
        let possible_logs = &self.evidence[node].possible_logs;
        let entry_or_last = possible_logs.iter().find_map(|log| self.leader_terms.entry_at(*log, slice.prev.index));
        let conflicting = entry_or_last.filter(|entry| entry.index == slice.prev.index);
        let likely = if conflicting.is_some() {
            Hint::new("The handler does not check the term of the entry at prevLogIndex.").like("skip_prev_log_term")
        } else {
            Hint::new("The handler does not refuse when its log ends before prevLogIndex.")
        };
        let instead = match conflicting {
            Some(entry) => format!(": if it has one there, that has term {}", entry.term),
            None => String::new(),
        };
        let name = &self.names[node];
        let entry = self.entry_text(slice.prev);
        let text = format!("{name} accepts an AppendEntries that follows {entry}, which it cannot have{instead}.");
        let proof = pending.min_log.proof.iter().copied().chain([pending.request.id, id]);
        self.accuse(node, RuleFinding::new(Rule::PreviousEntry, text, likely).proved_by(proof));
    }

    /// Widens the upper bounds to cover a request that `node` may have executed. Call this when a request stops being
    /// pending, unless it was certainly rejected, because until then the list of pending requests covered its entries.
    pub(super) fn note_maybe_executed(&mut self, node: usize, pending: &PendingRequest) {
        self.evidence[node].allow_effect_of(&pending.request, &self.leader_terms);
        let offered_index = self.offered_index(pending);
        if let Some(won) = self.leader_terms.by_term.get_mut(&pending.request.term) {
            won.maybe_stored[node] = won.maybe_stored[node].max(offered_index);
        }
    }
}

/// The numbers in a reply, at any depth, except for terms and message IDs.
fn possible_indexes(body: &Value) -> Vec<i64> {
    let mut numbers = Vec::new();
    for (key, value) in body.as_object().into_iter().flatten() {
        let is_term_or_id = key.to_lowercase().ends_with("term") || key == "msg_id" || key == "in_reply_to";
        if !is_term_or_id {
            numbers.extend(value.as_i64());
            numbers.extend(possible_indexes(value));
        }
    }
    numbers
}
