//! The checks for commitment (§5.3, §5.4.2).
//!
//! Programs differ in what a reply acknowledges: the entries of its request, or an index that the reply names. So the
//! checker credits a leader with everything that it *could* know. Any message from a follower, other than a Raft
//! request or a vote, may tell the leader all that the follower could have stored when it sent that message.
//!
//! A correct leader's `matchIndex` can't exceed that estimate. So if the estimate doesn't justify a commit, the
//! leader's real knowledge doesn't either.

use serde_json::Value;

use super::commit_bounds::StoredPrefix;
use super::commit_causes::EarlyCommit;
use super::evidence::PendingRequest;
use super::hint::{Hint, LikelyCause};
use super::leader_terms::{Acknowledged, Position};
use super::request::Rpc;
use super::suspects::ReceivedAck;
use super::{ClientAnswer, Kind, MessageChecker, Rule, RuleFinding};

/// A message in which a node treats an entry as committed.
struct CommitClaim {
    node: usize,
    /// The term of the leader that is taken to have committed the entry.
    term: i64,
    source: ClaimSource,
    /// Whether the leader of `term` can know that a majority stores the entry. That alone is not enough for an entry of
    /// an earlier term (Figure 8).
    is_on_majority: bool,
    /// Whether some correct leader could have committed the entry by now.
    is_justified: bool,
}

/// The messages that make a claim, by their IDs.
#[derive(Clone, Copy)]
enum ClaimSource {
    /// An AppendEntries whose `leaderCommit` points at `entry`.
    LeaderCommit { append: u64, entry: Position },
    /// A client's write, the event at which it was sent, and the answer that reports its success.
    WriteAnswer { request: u64, sent_at: usize, answer: u64 },
}

impl MessageChecker {
    /// The highest index that a follower can get by executing this request, or 0 if it offers no known entries.
    pub(super) fn offered_index(&self, pending: &PendingRequest) -> i64 {
        match &pending.request.rpc {
            // Whatever the follower replies to such a heartbeat, it doesn't have the entry.
            Rpc::Append { slice: Some(slice) } if slice.is_heartbeat() && !pending.may_have_previous => 0,
            Rpc::Append { slice: Some(slice) } => slice.end().index,
            // A snapshot covers only committed entries.
            Rpc::Snapshot => self.commits.max_commit_index,
            _ => 0,
        }
    }

    /// An upper bound on how much `follower` has stored of the log from the last term that `leader` won. Returns `None`
    /// if `leader` has never won a term.
    pub(super) fn maybe_stored_prefix(&self, follower: usize, leader: usize) -> Option<StoredPrefix> {
        let (term, won) = self.leader_terms.last_won_by(leader)?;
        let mut index = won.maybe_stored[follower];
        // The follower may also have executed requests to which it has not replied yet.
        for pending in &self.evidence[follower].pending {
            if pending.request.term == term {
                index = index.max(self.offered_index(pending));
            }
        }
        Some(StoredPrefix { term, index })
    }

    /// Credits the leader of `stored.term` with knowing that `follower` has stored that much of its log, as message
    /// `id` may have told it. Then raises the bounds on what is committed as far as that leader could go.
    ///
    /// [`MessageChecker::check_commit`] accuses a program that commits beyond these bounds, so they must allow every
    /// commit that is safe.
    pub(super) fn on_acknowledgment_received(&mut self, id: u64, follower: usize, stored: StoredPrefix) {
        let term = stored.term;
        let Some(won) = self.leader_terms.by_term.get_mut(&term) else { return };
        let acknowledged = &mut won.acknowledged[follower];
        // Messages can arrive out of order, and an old one doesn't make the leader forget anything.
        acknowledged.index = acknowledged.index.max(stored.index);
        acknowledged.last_message = Some(id);

        // A majority commits only an entry of the leader's own term, but an entry that all nodes have is safe whatever
        // its term (§5.4.2).
        let own_entry_on_majority = self.last_entry_known_on(self.majority(), term).filter(|entry| entry.term == term);
        let entry_on_all_nodes = self.last_entry_known_on(self.names.len(), term);
        // Both are in this leader's log, so the greater one is the later entry. `None` is less than any entry.
        if let Some(committable) = own_entry_on_majority.max(entry_on_all_nodes) {
            self.commits.allow_commit_of(committable, self.event_index);
        }
    }

    /// The last entry that the leader of `term` can know to be stored on `node_count` nodes, counting itself as one.
    /// Returns `None` if the term has no leader, or if `node_count` is below 2 or above the size of the cluster.
    fn last_entry_known_on(&self, node_count: usize, term: i64) -> Option<Position> {
        let won = self.leader_terms.by_term.get(&term)?;
        let followers = won.acknowledged.iter().enumerate().filter(|(node, _)| *node != won.leader);
        let mut highest_first: Vec<i64> = followers.map(|(_, acknowledged)| acknowledged.index).collect();
        highest_first.sort_unstable_by(|one, other| other.cmp(one));
        // The leader has all its entries. Of the followers that are needed besides, the last one sets the limit.
        let followers_needed = node_count.checked_sub(1)?;
        let index = *highest_first.get(followers_needed.checked_sub(1)?)?;
        Some(self.leader_entry_at(term, index))
    }

    /// The entry at `index` in the log of the leader of `term`. If that is unknown, it is assumed to be of the leader's
    /// own term, which is the case that allows a commit.
    fn leader_entry_at(&self, term: i64, index: i64) -> Position {
        self.leader_terms.entry_at(Position::leader_log(term), index).unwrap_or(Position::new(index, term))
    }

    /// Checks the `leaderCommit` of an AppendEntries, and records what it implies about the leader's disk.
    pub(super) fn on_commit_announced(&mut self, id: u64, node: usize, term: i64, commit_index: i64) {
        if self.ignores_commit_index || self.ignored.contains(&Rule::MajorityToCommit) {
            return;
        }
        let entry = self.leader_entry_at(term, commit_index);
        let is_known_on =
            |node_count| self.last_entry_known_on(node_count, term).is_some_and(|last| last.index >= commit_index);
        let is_on_majority = is_known_on(self.majority());
        let is_on_majority_without_leader = is_known_on(self.majority() + 1);

        if commit_index > 0 {
            self.check_commit(&CommitClaim {
                node,
                term,
                source: ClaimSource::LeaderCommit { append: id, entry },
                is_on_majority,
                // The bound covers all leaders, since this one may have learned the index from a predecessor.
                is_justified: commit_index <= self.commits.max_commit_index,
            });
        }
        // If the leader needed its own copy to reach a majority, that copy must survive a crash.
        if entry.term == term && !is_on_majority_without_leader {
            self.evidence[node].self_counted_entry.raise(entry, &[id]);
        }
    }

    /// Checks a message from a node to a client. If it reports that a write succeeded, the write must be committed.
    ///
    /// The checker doesn't know which entry holds the write, so it accepts any committable entry that first appeared
    /// after the client sent its request. That holds for the write's own entry, and for every entry after it.
    pub(super) fn on_client_answer(&mut self, id: u64, node: usize, client: &str, body: &Value) {
        let Some(write) = self.commits.open_writes.remove(client) else { return };
        if ClientAnswer::of(body) != ClientAnswer::Written {
            return;
        }
        let Some(latest_leader) = self.leader() else { return };
        // Unless the node leads as far as it knows, it relies on a leader's commit, so the finding describes that.
        let term = match self.leader_terms.last_won_by(node) {
            Some((term, _)) if term >= self.evidence[node].newest_leader_term => term,
            _ => latest_leader.term,
        };

        let may_hold_write = |entry| self.commits.first_appearance(entry, self.event_index) > write.sent_at;
        let claim = CommitClaim {
            node,
            term,
            source: ClaimSource::WriteAnswer { request: write.request, sent_at: write.sent_at, answer: id },
            is_on_majority: self.last_entry_known_on(self.majority(), term).is_some_and(may_hold_write),
            is_justified: self.commits.newest_committable_event > write.sent_at,
        };
        // Until the first entry is seen, a heartbeat that crosses the write may hide its entry in an unknown form. Then
        // this answer could only raise a question, whereas the answer to a later write settles it.
        if !self.numbering.has_seen_entries() && self.may_have_reply_since(&claim, write.request) {
            return;
        }
        self.check_commit(&claim);
    }

    /// Reports a claim that no correct leader could make yet, and counts the checks for the report.
    ///
    /// `is_justified` comes from an upper bound on what leaders can know. That bound holds only if the checker has seen
    /// every acknowledgment, so nothing is checked if it may have missed one. It also assumes that the program's
    /// indexes were read correctly, so the finding says whether it depends on that.
    fn check_commit(&mut self, claim: &CommitClaim) {
        // Unknown messages may carry entries or acknowledgments, unless the program's form of both has been recognized.
        let is_replication_recognized =
            self.recognition.positive_replies.contains(&Kind::Append) && self.numbering.is_known();
        if !self.recognition.is_complete() && !is_replication_recognized {
            return;
        }

        let rule_at_stake = if claim.is_on_majority {
            // The claim has passed this rule, which counts as a check. It can still break the stricter one.
            self.count_if_enabled(Rule::MajorityToCommit);
            Rule::CommitOwnTerm
        } else {
            Rule::MajorityToCommit
        };
        let is_enabled = self.count_if_enabled(rule_at_stake);
        if is_enabled && !claim.is_justified {
            let finding = self.early_commit_finding(claim, rule_at_stake);
            self.accuse(claim.node, finding);
        }
    }

    /// Words the finding for an unjustified claim, and collects the messages that prove it.
    fn early_commit_finding(&self, claim: &CommitClaim, rule: Rule) -> RuleFinding {
        let name = &self.names[claim.node];
        let term = claim.term;
        let leader = self.leader_of_claim(claim);
        let is_follower = leader != claim.node;
        let as_follower = format!("{name} relies on {}, the leader of term {term}, and", self.names[leader]);
        let action = match claim.source {
            ClaimSource::LeaderCommit { entry, .. } => {
                format!("announces that {} is committed", self.entry_text(entry))
            }
            ClaimSource::WriteAnswer { .. } => "tells a client that its write is done".to_string(),
        };
        let mut finding = if rule == Rule::CommitOwnTerm {
            let subject = if is_follower { as_follower } else { format!("{name} leads term {term} and") };
            let text = format!("{subject} {action}, but no entry of term {term} is on a majority yet.");
            let likely = "The leader advances commitIndex to N without checking that log[N].term is currentTerm. It is \
                          not enough to check its last entry, or the one that was just acknowledged.";
            RuleFinding::new(rule, text, Hint::new(likely).like("commit_old_term"))
        } else {
            let needed = self.majority();
            let count = self.names.len();
            let subject = if is_follower { &as_follower } else { name };
            let text =
                format!("{subject} {action}, but it cannot know that {needed} of the {count} nodes store the entry.");
            let cause = self.cause_of(claim);
            RuleFinding::new(rule, text, cause.likely).proved_by(cause.messages)
        };
        finding.depends_on_numbering = self.claim_depends_on_numbering(claim);
        finding.proved_by(self.early_commit_proof(claim))
    }

    /// The likely mistake behind a claim that lacks a majority.
    fn cause_of(&self, claim: &CommitClaim) -> LikelyCause {
        let term = claim.term;
        let leader = self.leader_of_claim(claim);
        let commit = match claim.source {
            ClaimSource::LeaderCommit { entry, .. } => {
                let since = self.commits.first_appearance(entry, self.event_index);
                EarlyCommit { leader, term, index: Some(entry.index), since, is_answer: false }
            }
            ClaimSource::WriteAnswer { sent_at, .. } => {
                let index = self.commits.first_index_after(term, sent_at);
                EarlyCommit { leader, term, index, since: sent_at, is_answer: true }
            }
        };
        self.cause_of_early_commit(commit)
    }

    /// The IDs of the messages that show what the leader knew: the last reply from each follower with its request, the
    /// leader's newest entries, and the claim itself.
    fn early_commit_proof(&self, claim: &CommitClaim) -> Vec<u64> {
        let mut proof = Vec::new();
        for acknowledged in self.acknowledged_in(claim.term) {
            if let Some(reply) = acknowledged.last_message
                && let Some(reply_to) = self.meaning(reply).reply_to
            {
                proof.extend([reply_to.request, reply]);
            }
        }
        if self.leader_of_claim(claim) != claim.node {
            // This is probably what told the follower of the commit.
            proof.extend(self.evidence[claim.node].suspects.last_arrival);
        }
        proof.extend(self.commits.last_append_with_new_entry.get(&claim.term));
        match claim.source {
            ClaimSource::LeaderCommit { append, .. } => proof.push(append),
            ClaimSource::WriteAnswer { request, answer, .. } => proof.extend([request, answer]),
        }
        proof
    }

    /// Whether an unjustified claim could turn out to be fine if the checker has misread the program's indexes.
    fn claim_depends_on_numbering(&self, claim: &CommitClaim) -> bool {
        match claim.source {
            ClaimSource::LeaderCommit { .. } => true,
            // An answer to a client names no index. It is too early under any numbering, provided that entries are
            // recognized at all, or that no follower has replied to anything that the leader sent after the write.
            ClaimSource::WriteAnswer { request, .. } => {
                !self.numbering.is_known() && self.may_have_reply_since(claim, request)
            }
        }
    }

    /// Whether the leader may have received a reply to a request that it sent after the message `write`. Message IDs
    /// increase in the order of sending.
    fn may_have_reply_since(&self, claim: &CommitClaim, write: u64) -> bool {
        let acks = self.evidence[self.leader_of_claim(claim)].received_acks.iter();
        let acknowledged_requests = acks.map(|ReceivedAck { exchange: [request, _], .. }| *request);
        // A message that has not been paired may be a reply to any request before it.
        let last_messages = self.acknowledged_in(claim.term).iter().filter_map(|known| known.last_message);
        let last_requests = last_messages.map(|id| self.meaning(id).reply_to.map_or(id, |reply_to| reply_to.request));
        acknowledged_requests.chain(last_requests).any(|request| request > write)
    }

    fn leader_of_claim(&self, claim: &CommitClaim) -> usize {
        self.leader_terms.by_term.get(&claim.term).map_or(claim.node, |won| won.leader)
    }

    /// What the leader of `term` can know about each node. Empty if the term has no leader.
    fn acknowledged_in(&self, term: i64) -> &[Acknowledged] {
        match self.leader_terms.by_term.get(&term) {
            Some(won) => &won.acknowledged,
            None => &[],
        }
    }
}
