//! The checks for terms and elections (§5.1, §5.2, §5.4.1).
//!
//! In this file and its siblings, `id` is the ID of the message that is being sent, and `node` is its sender.

use std::collections::BTreeSet;

use super::evidence::{Campaign, GrantedVote, PendingRequest, Proved};
use super::hint::Hint;
use super::judge::SentMessage;
use super::leader_terms::{Acknowledged, LeaderTerm, Position};
use super::vote_causes::TERM_NOT_STORED;
use super::{Kind, MessageChecker, Rule, RuleFinding};

impl MessageChecker {
    /// Checks a RequestVote and records the campaign. `log` is the log that the request describes, if it is known.
    pub(super) fn on_request_vote(&mut self, id: u64, node: usize, term: i64, log: Option<Position>) {
        self.check_term_survived_crash(id, node, term);
        // If the node has already followed a leader of this term or a later one, a thread has written this request
        // late. It then describes the log as it was before that leader's entries, so there is nothing to check.
        let may_be_outdated = self.evidence[node].followed_term.value >= term;
        if !may_be_outdated && let Some(log) = log {
            self.check_candidate_log(id, node, log);
        }

        let evidence = &mut self.evidence[node];
        evidence.min_term.raise(term, &[id]);
        match evidence.campaigns.get_mut(&term) {
            Some(campaign) if !campaign.is_before_crash => {
                // If the requests of one campaign disagree, there is no telling which log the node would lead with.
                if campaign.log != log {
                    campaign.log = None;
                }
            }
            // A node that crashed before it had persisted the term may campaign in it again, with another log.
            _ => {
                let earlier_votes = evidence.received_votes.len();
                let campaign = Campaign { first_request: id, earlier_votes, log, is_before_crash: false };
                evidence.campaigns.insert(term, campaign);
            }
        }
    }

    /// After a restart, a node's first election must be for a term above the one that it had to persist.
    ///
    /// Without a crash, a RequestVote with an old term proves nothing, since a thread may have written it late. But no
    /// thread survives a crash, and a correct node restarts with at least its durable term and then increments it.
    fn check_term_survived_crash(&mut self, id: u64, node: usize, term: i64) {
        let durable_term = self.evidence[node].durable_term.clone();
        if !durable_term.is_before_crash || !self.count_if_enabled(Rule::CurrentTerm) {
            return;
        }
        let before = durable_term.value;
        if term > before {
            return;
        }
        let name = &self.names[node];
        let text = format!("{name} was in term {before} before its crash, and starts an election for term {term}.");
        let finding = RuleFinding::new(Rule::CurrentTerm, text, TERM_NOT_STORED);
        self.accuse(node, finding.proved_by(durable_term.proof).proved_by([id]));
    }

    /// Checks and records a reply that certainly grants the vote that `pending` asks for.
    pub(super) fn on_vote_granted(
        &mut self,
        id: u64,
        node: usize,
        pending: &PendingRequest,
        candidate_log: Option<Position>,
    ) {
        let request = &pending.request;
        let proof = [request.id, id];
        self.check_request_term(id, node, pending, "grants a vote");
        // Record a candidate's vote for itself first, so that this one conflicts.
        self.note_own_vote(id, node, pending);
        self.check_and_record_vote(node, request.term, request.from, &proof);
        if let Some(candidate_log) = candidate_log {
            self.check_up_to_date(id, node, pending, candidate_log);
        }
        self.evidence[node].raise_durable_term(request.term, &proof);
    }

    /// Records that `node` has voted for itself, if it replies to a rival for the term in which it campaigns. From now
    /// on that vote must survive a crash, because Figure 2 has a node persist its state before it replies to an RPC.
    pub(super) fn note_own_vote(&mut self, id: u64, node: usize, pending: &PendingRequest) {
        let Some(own_request) = pending.own_campaign else { return };
        if self.is_own_vote_implied() {
            let vote = Proved::new(node, &[own_request, pending.request.id, id]);
            self.evidence[node].voted_for.entry(pending.request.term).or_insert(vote);
        }
    }

    /// Whether a candidate votes for itself without a message. In some programs it asks itself like any other node, and
    /// a rival's request may get its vote first.
    fn is_own_vote_implied(&self) -> bool {
        !self.evidence.iter().any(|evidence| evidence.asks_for_own_vote)
    }

    /// A node must not reply positively to a request from an earlier term (§5.1). `action` words the reply for the
    /// finding, such as "grants a vote".
    ///
    /// The request is compared with the term that the node had shown before the request arrived, not with its term
    /// now: a correct node may accept a request, move on to a later term, and only then write its reply.
    pub(super) fn check_request_term(&mut self, id: u64, node: usize, pending: &PendingRequest, action: &str) {
        if !self.count_if_enabled(Rule::CurrentTerm) {
            return;
        }
        let term = pending.request.term;
        let term_on_arrival = &pending.min_term;
        if term >= term_on_arrival.value {
            return;
        }
        let name = &self.names[node];
        let text =
            format!("{name} {action} for term {term}, although it was already in term {}.", term_on_arrival.value);
        let cause = self.cause_of_accepting_old_term(node, pending);
        let finding = RuleFinding::new(Rule::CurrentTerm, text, cause.likely)
            .proved_by(cause.messages)
            .proved_by(term_on_arrival.proof.iter().copied())
            .proved_by([pending.request.id, id]);
        self.accuse(node, finding);
    }

    /// The node that has sent AppendEntries in `term`.
    pub(super) fn acting_leader(&self, term: i64) -> Option<usize> {
        self.leader_terms.by_term.get(&term).filter(|won| won.has_sent_append).map(|won| won.leader)
    }

    /// Records that `node` votes for `candidate`, which may be itself, and checks that it has voted for no one else in
    /// this term (§5.2). `proof` holds the IDs of the messages that show this vote.
    ///
    /// Neither timing nor a crash excuses a second vote, because a node must persist its vote before it acts on it.
    fn check_and_record_vote(&mut self, node: usize, term: i64, candidate: usize, proof: &[u64]) {
        let first_vote = self.evidence[node].voted_for.entry(term).or_insert(Proved::new(candidate, proof)).clone();
        if !self.count_if_enabled(Rule::OneVotePerTerm) {
            return;
        }

        // Some programs set `votedFor` to the leader when they hear from it. A vote for that node decides nothing.
        let has_heard_from_leader = self.evidence[node].newest_leader_term >= term;
        let is_for_known_leader = has_heard_from_leader && self.acting_leader(term) == Some(candidate);
        if first_vote.value == candidate || is_for_known_leader {
            return;
        }

        let name_of = |voted_for: usize| if voted_for == node { "itself" } else { &self.names[voted_for] };
        let name = &self.names[node];
        let first = name_of(first_vote.value);
        let second = name_of(candidate);
        let text = format!("{name} votes for {first} and then for {second} in term {term}.");

        let cause = self.cause_of_second_vote(node, term, &first_vote, candidate);
        let messages = [&first_vote.proof, proof, &cause.messages].concat();
        self.accuse(node, RuleFinding::new(Rule::OneVotePerTerm, text, cause.likely).proved_by(messages));
    }

    /// A node must not vote for a candidate whose log is less up to date than its own (§5.4.1).
    ///
    /// The candidate's log is compared with `min_log`, which the voter had for as long as the request was pending. The
    /// voter's real log was at least as up to date as that, whenever it handled the request.
    ///
    /// A node may repeat a vote without comparing the logs again, as in hashicorp/raft. Its log can have grown since
    /// the first vote only if the term has a leader, and then no vote of that term decides anything.
    fn check_up_to_date(&mut self, id: u64, node: usize, pending: &PendingRequest, candidate_log: Position) {
        let is_election_over = self.evidence[node].followed_term.value >= pending.request.term;
        if is_election_over {
            return;
        }
        if !self.count_if_enabled(Rule::UpToDateVote) {
            return;
        }
        let voter_log = &pending.min_log;
        if candidate_log >= voter_log.value {
            return;
        }
        let name = &self.names[node];
        let candidate = &self.names[pending.request.from];
        let log = self.log_text(candidate_log);
        let entry = self.entry_text(voter_log.value);
        let text = format!("{name} votes for {candidate}, which has {log}, although {name} has stored {entry}.");

        let wrong_comparison = if candidate_log.term == voter_log.value.term {
            Hint::new("The vote does not compare the lengths of the logs when their last terms are equal.")
                .like("last_term_only")
        } else if candidate_log.index >= voter_log.value.index {
            Hint::new(
                "The vote goes to a log because it is long enough. Compare the terms of the last entries first, and \
                 the lengths only if those are equal.",
            )
            .like("length_only")
        } else {
            Hint::new("The vote does not compare the logs, or uses currentTerm instead of the term of the last entry.")
                .like("skip_up_to_date")
        };
        // The comparison may be right and the log wrong, if a late AppendEntries cut it short enough for this vote. One
        // that names the empty log is more likely a heartbeat without a position.
        let mut short_enough = self.evidence[node].suspects.truncating_appends.range(..=candidate_log);
        let late_append = short_enough.rfind(|(end, _)| **end != Position::EMPTY).map(|(_, exchange)| *exchange);
        let alternative = if voter_log.is_before_crash {
            " Or the node lost entries in its crash."
        } else if late_append.is_some() {
            " Or a late AppendEntries made the node delete entries that did not conflict."
        } else {
            ""
        };
        let either = [wrong_comparison.text, alternative].concat();
        let likely = if alternative.is_empty() { wrong_comparison } else { Hint::new(&either) };
        let finding = RuleFinding::new(Rule::UpToDateVote, text, likely)
            .proved_by(voter_log.proof.iter().copied())
            .proved_by([pending.request.id, id])
            .proved_by(late_append.into_iter().flatten());
        self.accuse(node, finding);
    }

    /// Handles the claim to leadership that every AppendEntries makes. The first one from a node in a term is checked
    /// against the votes that the node has received, and registers it as that term's leader.
    pub(super) fn on_acting_as_leader(&mut self, id: u64, node: usize, term: i64) {
        let known_term = self.leader_terms.by_term.get(&term);
        let is_already_leading = known_term.is_some_and(|won| won.has_sent_append && won.leader == node);
        if is_already_leading {
            return;
        }

        // Some programs appoint their very first leader, in term 0 or 1, without an election.
        let campaigns = &self.evidence[node].campaigns;
        let is_appointed = self.leader_terms.by_term.is_empty() && campaigns.is_empty() && term <= 1;
        // Until a granted vote has been recognized, any unknown message may be one.
        let are_votes_understood =
            self.recognition.positive_replies.contains(&Kind::Vote) || self.recognition.is_complete();
        if !is_appointed && are_votes_understood {
            let request_vote = campaigns.get(&term).map(|campaign| campaign.first_request);
            self.check_majority(id, node, term, request_vote);
            if self.is_own_vote_implied() {
                // The majority included the leader's own vote, so it must not have voted for anyone else.
                self.check_and_record_vote(node, term, node, &[request_vote.unwrap_or(id), id]);
            }
        }

        self.check_only_leader(id, node, term);

        let won = self.register_winner(node, term);
        won.has_sent_append = true;
        if is_appointed {
            // No RequestVote shows its log, but before the first leader, every log is empty.
            won.base = Some(Position::EMPTY);
        }
        let evidence = &mut self.evidence[node];
        evidence.raise_durable_term(term, &[id]);
        evidence.followed_term.raise(term, &[id]);
    }

    /// No two nodes can both have a majority in one term (§5.2). Unlike counting votes, this check works even if the
    /// replies can't be read.
    fn check_only_leader(&mut self, id: u64, node: usize, term: i64) {
        let Some(other) = self.acting_leader(term) else { return };
        if !self.count_if_enabled(Rule::MajorityToLead) {
            return;
        }

        let is_append_of_other = |sent: &SentMessage| {
            let is_append = sent.meaning.kind == Kind::Append && !sent.meaning.is_reply();
            is_append && sent.from == other && sent.meaning.term == term
        };
        let first_append = self.sent.iter().find(|(_, sent)| is_append_of_other(sent)).map(|(id, _)| *id);

        let text = format!("{} leads term {term}, which {} leads already.", self.names[node], self.names[other]);
        let likely = "A candidate counts a refusal or an old reply as a vote, or a node has voted twice in this term, \
                      or a deposed leader sends AppendEntries with its new term.";
        self.accuse(node, RuleFinding::new(Rule::MajorityToLead, text, likely).proved_by(first_append).proved_by([id]));
    }

    /// Records a vote that reaches its candidate. With a majority, the candidate may become leader and append entries,
    /// even if it is deposed before it sends any. So it is registered now, or those entries would look impossible.
    pub(super) fn on_vote_received(&mut self, candidate: usize, vote: GrantedVote) {
        self.evidence[candidate].received_votes.push(vote);
        let has_winner = self.leader_terms.by_term.contains_key(&vote.term);
        if !has_winner && self.voters(candidate, vote.term).len() >= self.majority() {
            self.register_winner(candidate, vote.term);
        }
    }

    /// The nodes whose votes for `term` have reached `candidate`, and the candidate itself if it may count its own.
    pub(super) fn voters(&self, candidate: usize, term: i64) -> BTreeSet<usize> {
        let votes = self.evidence[candidate].received_votes.iter().filter(|vote| vote.term == term);
        let own_vote = self.evidence[candidate].voted_for.get(&term);
        let has_voted_for_rival = own_vote.is_some_and(|vote| vote.value != candidate);
        let may_count_itself = self.is_own_vote_implied() || !has_voted_for_rival;
        votes.map(|vote| vote.voter).chain(may_count_itself.then_some(candidate)).collect()
    }

    /// Makes `node` the winner of `term`, replacing any earlier record of that term, and returns the new record.
    fn register_winner(&mut self, node: usize, term: i64) -> &mut LeaderTerm {
        let campaign = self.evidence[node].campaigns.get(&term);
        let won = LeaderTerm {
            leader: node,
            won_at: self.event_index,
            has_sent_append: false,
            base: campaign.and_then(|campaign| campaign.log),
            base_shown_by: campaign.map(|campaign| campaign.first_request),
            maybe_stored: vec![0; self.names.len()],
            acknowledged: vec![Acknowledged::default(); self.names.len()],
        };
        self.leader_terms.by_term.insert(term, won);
        // From now on, the node may append any number of entries of this term.
        self.evidence[node].add_possible_log(Position::leader_log(term), &self.leader_terms);
        self.leader_terms.by_term.get_mut(&term).expect("the term has just been inserted")
    }

    /// A node may lead a term only with the votes of a majority (§5.2). `request_vote` is the ID of its first
    /// RequestVote in that term, if it sent one.
    ///
    /// A correct node can only count votes that were delivered to it. The checker counts all of those, including the
    /// ones that merely may be for this term, so its count is never lower than a correct node's.
    fn check_majority(&mut self, id: u64, node: usize, term: i64, request_vote: Option<u64>) {
        if !self.count_if_enabled(Rule::MajorityToLead) {
            return;
        }
        let voters = self.voters(node, term);
        let needed = self.majority();
        if voters.len() >= needed {
            return;
        }

        let nodes = self.names.len();
        let name = &self.names[node];
        let text = if voters.is_empty() {
            format!("{name} leads term {term} without any vote, although it needs {needed} of {nodes}.")
        } else if request_vote.is_some() {
            let names: Vec<&str> = voters.iter().map(|voter| self.names[*voter].as_str()).collect();
            let names = names.join(" and ");
            format!("{name} leads term {term} with the votes of only {names}, although it needs {needed} of {nodes}.")
        } else {
            format!("{name} leads term {term} without having asked for votes in it.")
        };

        let votes = self.evidence[node].received_votes.iter().filter(|vote| vote.term == term && vote.voter != node);
        let cause = self.cause_of_leading_without_majority(node, term);
        let finding = RuleFinding::new(Rule::MajorityToLead, text, cause.likely)
            .proved_by(cause.messages)
            .proved_by(votes.flat_map(|vote| [vote.request, vote.reply]))
            .proved_by(request_vote)
            .proved_by([id]);
        self.accuse(node, finding);
    }
}
