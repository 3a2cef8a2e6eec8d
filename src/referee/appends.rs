//! The checks for logs (§5.3).
//!
//! Each check compares an entry that a node names or accepts with the bounds on that node's log. It reports a violation
//! only if the entry is certainly outside them, and stays silent where part of a log is unknown.

use super::evidence::{LateAppend, PendingRequest, Proved};
use super::leader_terms::Position;
use super::numbering::LogSlice;
use super::request::Request;
use super::{Finding, Referee, Rule};

impl Referee {
    /// Checks the log that a RequestVote describes against both bounds. This is the only message from which the
    /// referee learns where the log of a node that is not leading ends.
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
        let likely = "A conflicting entry and all that follow it are not deleted, or entries are appended although the \
                      log already has them or the node does not lead, or lastLogTerm is not the term of the last \
                      entry.";
        let proof = evidence.followed_term.proof.iter().copied().chain([id]);
        self.accuse(node, Finding::new(Rule::PossibleLog, text, likely).proved_by(proof));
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
            "The log is not on disk before the node answers or counts its own copy, or is not read after a restart."
        } else if let Some(late_append) = evidence.late_append {
            proof.push(late_append.id);
            "A late AppendEntries made the node delete all entries after prevLogIndex. Delete entries only from the \
             first one that conflicts: same index, other term."
        } else {
            "The node answers with success without storing the entries, or deletes some that do not conflict, or \
             lastLogIndex and lastLogTerm do not describe its last entry."
        };
        self.accuse(node, Finding::new(Rule::KeepEntries, text, likely).proved_by(proof));
    }

    /// Checks and records the part of its log that the leader of `term` shows in an AppendEntries.
    pub(super) fn on_leader_log_shown(&mut self, id: u64, node: usize, term: i64, slice: &LogSlice) {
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
        let request_vote = self.leader_terms.by_term.get(&term).and_then(|won| won.base_shown_by);
        self.accuse(node, Finding::new(Rule::PossibleLog, text, likely).proved_by(request_vote).proved_by([id]));
    }

    /// Checks and records a reply that certainly accepts the AppendEntries in `pending`. The follower vouches for the
    /// request's entries up to `match_index`, which is `i64::MAX` if the reply names no index.
    pub(super) fn on_append_accepted(&mut self, id: u64, node: usize, pending: &PendingRequest, match_index: i64) {
        let request = &pending.request;
        let proof = [request.id, id];
        self.check_request_term(id, node, pending, "accepts an AppendEntries");
        if let Some(slice) = request.slice() {
            self.check_previous_entry(id, node, pending, slice);
        }

        self.note_maybe_executed(node, request);
        let evidence = &mut self.evidence[node];
        evidence.raise_durable_term(request.term, &proof);
        evidence.followed_term.raise(request.term, &proof);

        // If a later leader has reached the node, the reply may have been written late and the entries be gone again.
        let may_be_overwritten = evidence.newest_leader_term.max(evidence.followed_term.value) > request.term;
        if may_be_overwritten {
            return;
        }
        let Some(slice) = request.slice() else { return };

        // Remember a late AppendEntries as a suspect for entries that go missing. Of several, the one that ends first
        // would do the most harm.
        let is_late = slice.end().index < evidence.min_log.value.index;
        if is_late {
            if evidence.late_append.is_none_or(|earlier| slice.end() <= earlier.end) {
                evidence.late_append = Some(LateAppend { id: request.id, end: slice.end() });
            }
        } else if !slice.entries.is_empty() {
            evidence.late_append = None;
            // The term is unchanged, but a finding about the log should cite the latest entries that were accepted.
            evidence.followed_term = Proved::new(request.term, &proof);
        }

        // The node certainly has this entry now, which tightens both bounds on its log.
        let acknowledged = self.leader_terms.entry_at(slice.end(), match_index).unwrap_or(Position::EMPTY);
        evidence.possible_logs.retain(|log| self.leader_terms.may_contain(*log, acknowledged));
        evidence.min_log.raise(acknowledged, &proof);
    }

    /// A follower may accept an AppendEntries only if it has the entry at `prevLogIndex`.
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
            "The handler does not check the term of the entry at prevLogIndex, or skips the check for a heartbeat."
        } else if slice.entries.is_empty() {
            "A heartbeat skips the check of the previous entry. Handle it as any AppendEntries."
        } else {
            "The handler does not refuse when its log ends before prevLogIndex."
        };
        let instead = match conflicting {
            Some(entry) => format!(": if it has one there, that has term {}", entry.term),
            None => String::new(),
        };
        let name = &self.names[node];
        let entry = self.entry_text(slice.prev);
        let text = format!("{name} accepts an AppendEntries that follows {entry}, which it cannot have{instead}.");
        let proof = pending.min_log.proof.iter().copied().chain([pending.request.id, id]);
        self.accuse(node, Finding::new(Rule::PreviousEntry, text, likely).proved_by(proof));
    }

    /// Widens the upper bounds to cover a request that `node` may have executed. Call this when a request stops being
    /// pending, unless it was certainly rejected, because until then the list of pending requests covered its entries.
    pub(super) fn note_maybe_executed(&mut self, node: usize, request: &Request) {
        self.evidence[node].allow_effect_of(request, &self.leader_terms);
        let offered_index = self.offered_index(request);
        if let Some(won) = self.leader_terms.by_term.get_mut(&request.term) {
            won.maybe_stored[node] = won.maybe_stored[node].max(offered_index);
        }
    }
}
