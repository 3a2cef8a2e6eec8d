//! Client requests (paper, §8): a leader appends them to its log, and any other node names the leader or forwards them
//! (dissertation, §6.2).

use std::iter::once;
use std::sync::Arc;

use crate::kv::{Command, Read, Request};
use crate::protocol::Answer;
use crate::raft::bugs::RaftBug;
use crate::raft::config::COUNT_INHERITED_BYTES;
use crate::raft::fired::fired;
use crate::raft::state::{HeldRequest, Leader};
use crate::raft::{Config, Content, Message, NO_WAIT, Note, Out, Raft};
use crate::types::{LogIndex, NodeId};

impl Raft {
    /// Handles a request of a client, or one that the follower `forwarded_by` has passed on.
    pub(super) fn handle_request(
        &mut self,
        config: &Config,
        request: &Arc<Request>,
        forwarded_by: Option<NodeId>,
        out: Out<'_>,
    ) {
        if self.is_read_without_entry(config, request) {
            fired!(out, Read);
            self.handle_read(config, request, forwarded_by, out);
        } else if !self.is_leader() {
            fired!(out, Redirect);
            self.forward_or_redirect(config, request, forwarded_by, out);
        } else if let Some(content) = self.admit(config, request, forwarded_by, out) {
            self.propose(config, once(content), out);
        }
    }

    /// Handles requests that arrived together. A leader writes and sends their entries as one batch.
    pub(super) fn handle_requests(&mut self, config: &Config, requests: &[Arc<Request>], out: Out<'_>) {
        let mut batch = Vec::with_capacity(requests.len());
        for request in requests {
            if !self.is_leader() || self.is_read_without_entry(config, request) {
                self.handle_request(config, request, None, out);
            } else {
                batch.extend(self.admit(config, request, None, out));
            }
        }
        if !batch.is_empty() {
            self.propose(config, batch.into_iter(), out);
        }
    }

    /// Whether a request is a `get` that is answered without an entry in the log.
    fn is_read_without_entry(&self, config: &Config, request: &Request) -> bool {
        let through_log = request.read.unwrap_or(config.reads) == Read::Log;
        let reads_locally = config.has_bug(RaftBug::LocalRead) && self.is_leader();
        matches!(request.command, Command::Get { .. }) && (!through_log || reads_locally)
    }

    /// On a node that does not lead: forwards a request to the leader if that is allowed, or else redirects the client.
    pub(super) fn forward_or_redirect(
        &mut self,
        config: &Config,
        request: &Arc<Request>,
        forwarded_by: Option<NodeId>,
        out: Out<'_>,
    ) {
        // A request is forwarded only once, so that it cannot keep traveling among nodes that do not lead.
        let may_forward = config.forwarding && forwarded_by.is_none();
        if may_forward && let Some(leader) = self.leader() {
            out.note(Note::Forwarded { leader, request: request.clone() });
            let message = Message::Forward { term: self.term, request: request.clone() };
            out.send_after(leader, message, NO_WAIT);
        } else {
            self.redirect(request, self.leader(), out);
        }
    }

    /// Answers a client with the name of the leader, if that is known.
    pub(super) fn redirect(&self, request: &Request, leader: Option<NodeId>, out: Out<'_>) {
        out.note(Note::Redirected { leader });
        out.reply_after(request, Answer::Redirect(leader), NO_WAIT);
    }

    /// Redirects the clients whose held requests and reads this node had queued in `old_state`, when it was the leader.
    pub(super) fn redirect_waiting_clients(&self, old_state: Leader, new_leader: Option<NodeId>, out: Out<'_>) {
        // The target of a transfer is the best guess as long as the new leader is unknown.
        let likely_leader = new_leader.or(old_state.transfer.map(|transfer| transfer.target));
        let held = old_state.held.into_iter().map(|held| held.request);
        let reads = old_state.reads.into_iter().filter_map(|read| read.into_client_request());
        for request in held.chain(reads) {
            self.redirect(&request, likely_leader, out);
        }
    }

    /// Decides whether this leader takes a request now. If so, counts its size as uncommitted and returns the content
    /// of its entry, which the caller must append. If not, the request has been held back or answered.
    fn admit(
        &mut self,
        config: &Config,
        request: &Arc<Request>,
        forwarded_by: Option<NodeId>,
        out: Out<'_>,
    ) -> Option<Content> {
        // A correct leader appends a retry like any other request, and the state machine skips it.
        if config.filters_on_arrival()
            && let Some(skipped) = self.state_machine.recognize_retry(request)
        {
            if let Some(answer) = skipped.answer() {
                out.reply_after(request, answer, NO_WAIT);
            }
            return None;
        }

        let leader = self.as_leader()?;
        // The target of a transfer might never catch up with a log that keeps growing (dissertation, §3.10).
        if let Some(transfer) = leader.transfer {
            leader.held.push(HeldRequest { request: request.clone(), forwarded_by });
            out.note_with(|| Note::RequestHeld { request: request.clone(), target: transfer.target });
            return None;
        }

        // Without a session, a request that the client retries is applied twice (dissertation, §6.3).
        let has_session = config.sessions && request.origin.is_some() && !config.applies_duplicates_by_bug();
        let session = has_session.then_some(config.session_timeout);
        let content = Content::Command { request: request.clone(), session };

        // Back-pressure: the log of a leader that cannot commit must not grow without bound.
        let bytes = content.bytes();
        let uncommitted =
            if config.follows(COUNT_INHERITED_BYTES) { leader.uncommitted_bytes() } else { leader.uncommitted_own };
        let has_limit = config.uncommitted_bytes > 0;
        let exceeds_limit = has_limit && uncommitted.saturating_add(bytes) > config.uncommitted_bytes;
        // A leader that has no uncommitted entry of its own term takes the request anyway. It needs one to commit the
        // entries of earlier terms, so it would otherwise stay busy forever.
        if exceeds_limit && leader.uncommitted_own > 0 {
            out.note(Note::Busy { bytes: uncommitted });
            out.reply_after(request, Answer::Busy, NO_WAIT);
            return None;
        }
        leader.uncommitted_own = leader.uncommitted_own.saturating_add(bytes);
        Some(content)
    }

    /// Appends the entries of admitted requests to the log and replicates them.
    fn propose(&mut self, config: &Config, contents: impl Iterator<Item = Content>, out: Out<'_>) {
        let batch = self.append_to_log(contents, out);
        fired!(out, Command, batch.after.next(), batch.last(), self.term);
        for (index, entry) in (batch.after.0 + 1..).zip(batch.entries.iter()) {
            if let Some(request) = entry.request() {
                out.note_with(|| Note::Proposed { index: LogIndex(index), request: request.clone() });
                self.report_unrecognized_retry(config, request, LogIndex(index), out);
                self.report_unfiltered_retry(config, request, LogIndex(index), out);
            }
        }
        self.replicate_to_all(config, &batch, out);
    }
}
