//! Passes each message between two nodes to the checks that apply to it.
//!
//! Sending a message reveals something about the sender, so that is when the rules are checked. Delivering it only
//! changes what the receiver may do from then on.

use serde_json::Value;

use super::MessageChecker;
use super::evidence::{GrantedVote, PendingRequest};
use super::judge::SentMessage;
use super::leader_terms::{NO_TERM, Position};
use super::message::{Message, Reply, is_for_or_from_client};
use super::outcome::Outcome;
use super::pairing::likeliest_request;
use super::request::{Kind, Meaning, ReplyTo, Request, Rpc};
use super::suspects::ReceivedAck;

/// Limits the memory used for a node that never replies. Older requests count as possibly executed.
const MAX_PENDING: usize = 64;

impl MessageChecker {
    /// Checks a message that one node sends to another, and records what the receiver will be able to learn from it.
    pub(super) fn on_send(&mut self, id: u64, from: usize, to: usize, body: &Value) {
        let mut sent =
            SentMessage { from, to, meaning: Meaning::default(), request: None, votes: Vec::new(), stored: None };
        let request = |term, rpc| Request { id, from, msg_id: body.get("msg_id").cloned(), term, rpc };
        match Message::read(body, &self.dialect) {
            // Pre-votes and snapshots are not checked. They are recorded so that their replies can be paired.
            Message::Vote { term, is_pre: true, .. } | Message::UnreadableVote { term, is_pre: true } => {
                sent.request = Some(request(term, Rpc::PreVote));
            }
            Message::Snapshot { term } => sent.request = Some(request(term, Rpc::Snapshot)),
            Message::Vote { term, last_index, last_term, is_pre: false } => {
                let candidate_log = self.numbering.read_request_vote(term, last_index, last_term);
                self.recognition.note_request_vote(body);
                self.on_request_vote(id, from, term, candidate_log);
                sent.request = Some(request(term, Rpc::Vote { candidate_log }));
            }
            Message::UnreadableVote { term, is_pre: false } => {
                self.recognition.note_request_vote(body);
                self.recognition.unreadable.insert(Kind::Vote, id);
                self.on_request_vote(id, from, term, None);
                sent.request = Some(request(term, Rpc::Vote { candidate_log: None }));
            }
            Message::UnreadableAppend { term } => {
                self.recognition.unreadable.insert(Kind::Append, id);
                self.recognition.are_logs_unknown = true;
                self.on_acting_as_leader(id, from, term);
                sent.request = Some(request(term, Rpc::Append { slice: None }));
            }
            Message::Append(append) => {
                let slice = self.numbering.read_append(&append);
                self.on_acting_as_leader(id, from, append.term);
                if let Some(slice) = &slice {
                    self.on_leader_log_shown(id, from, append.term, slice);
                    self.on_commit_announced(id, from, append.term, slice.commit);
                }
                sent.request = Some(request(append.term, Rpc::Append { slice }));
            }
            // It belongs to an unknown request, so it must not be paired with one of Raft's.
            Message::Reply(_) if self.recognition.is_reply_to_unknown(body) => {}
            Message::Reply(reply) => self.on_reply(id, &mut sent, body, reply),
            Message::Other { term, has_entries } => {
                sent.meaning.term = term.unwrap_or(NO_TERM);
                // A request with a term and entries may be an AppendEntries under unfamiliar names.
                self.recognition.are_logs_unknown |= term.is_some() && has_entries;
                if !is_for_or_from_client(body) {
                    self.recognition.note_unknown(id, body);
                }
            }
        }
        if let Some(request) = &sent.request {
            sent.meaning = request.meaning();
            self.recognition.requests.insert(request.kind());
            self.evidence[from].asks_for_own_vote |= from == to && request.kind() == Kind::Vote;
        } else if !sent.meaning.kind.is_vote_or_pre_vote() {
            // Anything else that a follower sends may tell its leader what it has stored (see `commits.rs`).
            sent.stored = self.maybe_stored_prefix(from, to);
        }
        self.sent.insert(id, sent);
    }

    /// Pairs a reply with its request and checks it. Fills in the meaning and the votes of `sent`.
    fn on_reply(&mut self, id: u64, sent: &mut SentMessage, body: &Value, reply: Reply) {
        let candidates = self.take_replied_requests(sent.from, sent.to, body, reply);
        if !candidates.is_empty() {
            self.on_paired_reply(id, sent, &candidates, body, reply);
        } else if !reply.looks_like_raft {
            self.recognition.note_unknown(id, body);
        } else if reply.is_vote && reply.vote != Outcome::No {
            // Its request may have had a reply already, or have been dropped because too many were pending. Counting
            // the vote for the candidate's current term keeps a rightful winner from being accused.
            let term = self.term_of(sent.to);
            // If a program sends its votes as RPCs of their own, this may be the empty reply to one, sent to the voter.
            let is_for_candidate = self.evidence[sent.to].campaigns.contains_key(&term);
            if is_for_candidate {
                sent.votes = vec![GrantedVote { term, voter: sent.from, request: id, reply: id }];
            }
        }
    }

    /// What a reply says to its request, given what is known about the program. The result is never `Omitted`.
    fn outcome_for(&self, request: &Request, reply: Reply) -> Outcome {
        let kind = request.kind();
        let has_later_term = reply.term.is_some_and(|term| term > request.term);
        match reply.outcome(kind) {
            // Once the program's way to say yes is known, a reply without it is a rejection.
            Outcome::Omitted if self.recognition.positive_replies.contains(&kind) => Outcome::No,
            Outcome::Omitted => Outcome::Unknown,
            // A handler that rejects an old term may return before it sets the status, whose default may mean yes.
            // That does no harm, because the caller looks at the term first.
            Outcome::Yes if has_later_term && self.dialect.statuses(kind.result()).next().is_some() => Outcome::Unknown,
            outcome => outcome,
        }
    }

    /// Checks a reply to one of `candidates`, which is not empty and begins with the oldest request.
    ///
    /// If it is unclear which request is meant or what the reply says, it only permits things (a vote counts, entries
    /// may be stored) and is not checked, since a wrong guess could accuse a correct node.
    fn on_paired_reply(
        &mut self,
        id: u64,
        sent: &mut SentMessage,
        candidates: &[PendingRequest],
        body: &Value,
        reply: Reply,
    ) {
        let node = sent.from;
        let oldest = &candidates[0];
        let outcome = self.outcome_for(&oldest.request, reply);
        let is_positive = outcome == Outcome::Yes;
        let possible_requests = || candidates.iter().map(|pending| &pending.request).chain(&oldest.alternatives);

        let is_understood = outcome != Outcome::Unknown;
        let likeliest = likeliest_request(candidates);
        let reply_to = ReplyTo { request: likeliest.id, is_positive, is_understood, term: reply.term };
        sent.meaning = Meaning { reply_to: Some(reply_to), ..likeliest.meaning() };
        if is_positive {
            self.recognition.positive_replies.insert(oldest.request.kind());
        }
        if outcome != Outcome::No {
            sent.votes = possible_requests()
                .filter(|request| request.kind() == Kind::Vote)
                .map(|request| GrantedVote { term: request.term, voter: node, request: request.id, reply: id })
                .collect();
        }

        // Copies of a request that the network has repeated share its ID, and it doesn't matter which one is meant.
        let is_unambiguous = possible_requests().all(|request| request.id == oldest.request.id);
        let certainly_accepts = is_positive && is_unambiguous;
        // With several candidates, this rejection may be for another one, while the oldest is accepted.
        let certainly_rejects = outcome == Outcome::No && is_unambiguous && candidates.len() == 1;
        match &oldest.request.rpc {
            Rpc::Vote { candidate_log } if certainly_accepts => self.on_vote_granted(id, node, oldest, *candidate_log),
            Rpc::Vote { .. } if certainly_rejects => self.note_own_vote(id, node, oldest),
            Rpc::Append { .. } if certainly_accepts => {
                let confirmed_index = self.confirmed_index(node, oldest, body, reply.match_index);
                sent.meaning.end_index = confirmed_index;
                self.on_append_accepted(id, node, oldest, confirmed_index);
            }
            Rpc::Append { .. } if !certainly_rejects => self.note_maybe_executed(node, oldest),
            // In Figure 13, the reply doesn't say whether the snapshot was installed.
            Rpc::Snapshot => self.note_maybe_executed(node, oldest),
            _ => {}
        }

        // Some rejections merely echo the term of the request. Only a higher term is certainly the node's own.
        if !is_positive
            && let Some(term) = reply.term
            && possible_requests().all(|request| term > request.term)
        {
            self.evidence[node].min_term.raise(term, &[id]);
        }
    }

    /// Credits the receiver of a message with everything that the message could tell it.
    pub(super) fn on_deliver(&mut self, id: u64) {
        // Messages from and to clients are not in the map.
        let Some(sent) = self.sent.get(&id) else { return };
        let SentMessage { from, to, meaning, stored, .. } = *sent;
        // These are cloned and not taken, because the network may deliver the message again.
        let request = sent.request.clone();
        let votes = sent.votes.clone();

        self.note_suspect_arrival(id, from, to, meaning);
        self.note_received_ack(id, from, to, meaning);
        for vote in votes {
            self.on_vote_received(to, vote);
        }
        if let Some(stored) = stored {
            self.on_acknowledgment_received(id, from, stored);
        }
        if let Some(request) = request {
            self.on_request_received(to, request);
        }
    }

    /// Remembers a message that reaches `leader`, if it may accept an AppendEntries.
    fn note_received_ack(&mut self, id: u64, follower: usize, leader: usize, meaning: Meaning) {
        let Some(reply_to) = meaning.reply_to else { return };
        if meaning.kind != Kind::Append || !meaning.may_accept() {
            return;
        }
        self.evidence[leader].received_acks.push(ReceivedAck {
            follower,
            term: meaning.term,
            prev_index: meaning.prev_index,
            end_index: meaning.end_index,
            exchange: [reply_to.request, id],
            arrived_at: self.event_index,
        });
    }

    /// Adds a request to the node's pending ones, along with the bounds against which its reply will be checked. The
    /// node may execute it at any moment from now on, so the bounds are first widened to cover its effects.
    fn on_request_received(&mut self, node: usize, request: Request) {
        let evidence = &mut self.evidence[node];
        let leader_terms = &self.leader_terms;
        match request.rpc {
            // Unless it must reject the term, a follower may delete any entry that this leader lacks.
            Rpc::Append { .. } if request.term >= evidence.min_term.value => {
                evidence.allow_truncation_to(Position::leader_log(request.term), leader_terms);
            }
            // Installing a snapshot may discard the whole log (Figure 13).
            Rpc::Snapshot => evidence.allow_truncation_to(Position::EMPTY, leader_terms),
            _ => {}
        }

        // A request can't supply its own previous entry, so this is decided before the request joins the pending ones.
        let may_have_previous = request.previous_entry().is_none_or(|prev| evidence.may_have(prev, leader_terms));
        if let Some(offered) = request.offered_log() {
            evidence.newest_leader_term = evidence.newest_leader_term.max(request.term);
            // It can supply the previous entry of an earlier request, though, if the node handles them out of order.
            for earlier in &mut evidence.pending {
                let prev = earlier.request.previous_entry();
                earlier.may_have_previous |= prev.is_some_and(|prev| leader_terms.may_contain(offered, prev));
            }
        }

        // A campaign alone doesn't bind a node after a crash, since it may ask for votes while it persists its own.
        let own_campaign = evidence.campaigns.get(&request.term).filter(|campaign| !campaign.is_before_crash);
        let pending = PendingRequest {
            request,
            min_term: evidence.min_term.clone(),
            min_log: evidence.min_log.clone(),
            may_have_previous,
            own_campaign: own_campaign.map(|campaign| campaign.first_request),
            alternatives: Vec::new(),
        };
        evidence.pending.push(pending);
        if evidence.pending.len() > MAX_PENDING {
            let oldest = evidence.pending.remove(0);
            self.note_maybe_executed(node, &oldest);
        }
    }
}
