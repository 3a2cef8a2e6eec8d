//! Client requests (paper, §8): a leader appends them to its log, and any other node names the leader or forwards them
//! (dissertation, §6.2).

use std::iter::once;
use std::sync::Arc;

use crate::kv::{Command, Read, Request};
use crate::protocol::{After, Answer};
use crate::raft::bugs::RaftBug;
use crate::raft::config::COUNT_INHERITED_BYTES;
use crate::raft::fired::fired;
use crate::raft::state::Leader;
use crate::raft::{Config, Content, Message, Note, Out, Raft};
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

    /// Forwards a request to the leader if that is allowed, else redirects the client. A request is forwarded only
    /// once.
    pub(super) fn forward_or_redirect(
        &mut self,
        config: &Config,
        request: &Arc<Request>,
        forwarded_by: Option<NodeId>,
        out: Out<'_>,
    ) {
        let leader = self.leader();
        match leader.filter(|_| config.forwarding && forwarded_by.is_none()) {
            Some(leader) => {
                out.note(Note::Forwarded { leader, request: request.clone() });
                let message = Message::Forward { term: self.term, request: request.clone() };
                out.send_after(leader, message, After::Write(0));
            }
            None => self.redirect(request, leader, out),
        }
    }

    /// Answers a client with the name of the leader, if that is known.
    pub(super) fn redirect(&self, request: &Request, leader: Option<NodeId>, out: Out<'_>) {
        out.note(Note::Redirected { leader });
        out.reply_after(request, Answer::Redirect(leader), After::Write(0));
    }

    /// Redirects all clients that wait for a former leader to the new one.
    pub(super) fn redirect_waiting_clients(&self, old: Leader, leader: Option<NodeId>, out: Out<'_>) {
        let hint = leader.or(old.transfer.map(|transfer| transfer.target));
        let reads = old.reads.into_iter().filter_map(|read| read.into_client_request());
        for request in old.held.into_iter().map(|(request, _)| request).chain(reads) {
            self.redirect(&request, hint, out);
        }
    }

    /// The content of the entry for a request. None if the leader cannot take it now: it holds requests back while it
    /// hands over leadership, and refuses them while too many bytes are uncommitted.
    fn admit(
        &mut self,
        config: &Config,
        request: &Arc<Request>,
        forwarded_by: Option<NodeId>,
        out: Out<'_>,
    ) -> Option<Content> {
        let leader = self.as_leader()?;
        if let Some(transfer) = leader.transfer {
            leader.held.push((request.clone(), forwarded_by));
            out.note_with(|| Note::RequestHeld { request: request.clone(), target: transfer.target });
            return None;
        }
        let has_session = config.sessions && !config.has_bug(RaftBug::NoSessions) && request.origin.is_some();
        let session = has_session.then_some(config.session_timeout);
        let content = Content::Command { request: request.clone(), session };
        let bytes = content.bytes();
        let uncommitted =
            if config.follows(COUNT_INHERITED_BYTES) { leader.uncommitted_bytes() } else { leader.uncommitted_own };
        // A leader always takes the first entry of its own term. Without one it commits nothing, and would stay busy.
        let is_full = leader.uncommitted_own > 0 && uncommitted.saturating_add(bytes) > config.uncommitted_bytes;
        if config.uncommitted_bytes > 0 && is_full {
            out.note(Note::Busy { bytes: uncommitted });
            out.reply_after(request, Answer::Busy, After::Write(0));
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
            }
        }
        self.replicate_to_all(config, &batch, out);
    }
}
