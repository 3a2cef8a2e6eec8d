//! What the messages so far reveal about the state of one node.

use std::collections::BTreeMap;

use super::leader_terms::{LeaderTerms, NO_TERM, Position};
use super::request::Request;
use super::suspects::{ReceivedAck, Suspects};

/// A fact about a node, with the messages that prove it.
#[derive(Clone, Debug)]
pub(super) struct Proved<T> {
    pub(super) value: T,
    /// The IDs of the messages.
    pub(super) proof: Vec<u64>,
    /// Whether the node has crashed since it sent them.
    pub(super) is_before_crash: bool,
}

impl<T: Ord> Proved<T> {
    pub(super) fn new(value: T, proof: &[u64]) -> Self {
        Proved { value, proof: proof.to_vec(), is_before_crash: false }
    }

    /// Raises a lower bound. If `value` is not higher, the earlier proof stays.
    pub(super) fn raise(&mut self, value: T, proof: &[u64]) {
        if value > self.value {
            *self = Proved::new(value, proof);
        }
    }
}

/// A request that has reached a node and has no reply yet. The node may handle it at any moment until it replies, so
/// the reply is checked only against facts that held for that whole time.
#[derive(Clone)]
pub(super) struct PendingRequest {
    pub(super) request: Request,
    /// The node's term was at least this the whole time.
    pub(super) min_term: Proved<i64>,
    /// The node's log began with this log the whole time.
    pub(super) min_log: Proved<Position>,
    /// For an AppendEntries: whether the node may have had the entry at `prevLogIndex` at some moment.
    pub(super) may_have_previous: bool,
    /// The ID of the node's own RequestVote for the same term, if it was sent before this request arrived and the node
    /// has not crashed in between. Unless candidates ask for their own vote, the node had voted for itself by then.
    pub(super) own_campaign: Option<u64>,
    /// Earlier requests that were paired with a reply by guessing. That reply may really have been for this request, in
    /// which case the next one is for one of these.
    pub(super) alternatives: Vec<Request>,
}

/// A node's attempt to become the leader of a term.
pub(super) struct Campaign {
    /// The ID of its first RequestVote.
    pub(super) first_request: u64,
    /// How many votes had reached the node by then, in all its campaigns.
    pub(super) earlier_votes: usize,
    /// The candidate's log. `None` if it is unknown, or if its requests disagree about it.
    pub(super) log: Option<Position>,
    pub(super) is_before_crash: bool,
}

/// A reply that grants, or may grant, a vote.
#[derive(Clone, Copy)]
pub(super) struct GrantedVote {
    pub(super) term: i64,
    pub(super) voter: usize,
    /// The IDs of the two messages.
    pub(super) request: u64,
    pub(super) reply: u64,
}

/// Bounds on the state of one node, which hold if that node is correct.
pub(super) struct NodeEvidence {
    /// A lower bound on `currentTerm`.
    pub(super) min_term: Proved<i64>,
    /// The highest term in which the node has voted, accepted an AppendEntries or led. Only this term must survive a
    /// crash, because Figure 2 lets a candidate ask for votes before it has persisted its new term.
    pub(super) durable_term: Proved<i64>,
    /// For each term, the node that it voted for.
    pub(super) voted_for: BTreeMap<i64, Proved<usize>>,
    /// Its own campaigns, by term.
    pub(super) campaigns: BTreeMap<i64, Campaign>,
    /// Whether it has ever sent a RequestVote to itself.
    pub(super) asks_for_own_vote: bool,
    /// The votes that have reached it, in order of arrival and including duplicates.
    pub(super) received_votes: Vec<GrantedVote>,
    /// The same for the replies to its AppendEntries. They only serve to explain a finding.
    pub(super) received_acks: Vec<ReceivedAck>,
    /// A lower bound on its log: the log begins with this one.
    pub(super) min_log: Proved<Position>,
    /// Upper bounds on its log: the log is a prefix of one of these, or of what a pending request offers.
    pub(super) possible_logs: Vec<Position>,
    /// The last entry of its own that it committed with a majority that depended on its own copy. Having counted that
    /// copy, it must have it on disk.
    pub(super) self_counted_entry: Proved<Position>,
    /// The term of the latest leader that it has followed, or in which it has led. The proof names the latest entries
    /// that it accepted.
    pub(super) followed_term: Proved<i64>,
    /// The highest term of any AppendEntries or InstallSnapshot that has reached it. That request may have changed its
    /// log, so a message of an earlier term, which a thread may have written late, says nothing about the log now.
    pub(super) newest_leader_term: i64,
    pub(super) suspects: Suspects,
    /// In order of arrival.
    pub(super) pending: Vec<PendingRequest>,
    pub(super) is_down: bool,
}

impl NodeEvidence {
    pub(super) fn new() -> NodeEvidence {
        let no_term = Proved::new(NO_TERM, &[]);
        let empty_log = Proved::new(Position::EMPTY, &[]);
        NodeEvidence {
            min_term: no_term.clone(),
            durable_term: no_term.clone(),
            voted_for: BTreeMap::new(),
            campaigns: BTreeMap::new(),
            asks_for_own_vote: false,
            received_votes: Vec::new(),
            received_acks: Vec::new(),
            min_log: empty_log.clone(),
            possible_logs: vec![Position::EMPTY],
            self_counted_entry: empty_log,
            followed_term: no_term,
            newest_leader_term: NO_TERM,
            suspects: Suspects::default(),
            pending: Vec::new(),
            is_down: false,
        }
    }

    /// Whether a correct node could have this entry now. Pending requests count, because the node may have executed
    /// them without having replied yet.
    pub(super) fn may_have(&self, entry: Position, leader_terms: &LeaderTerms) -> bool {
        let offered_logs = self.pending.iter().filter_map(|pending| pending.request.offered_log());
        let mut logs = self.possible_logs.iter().copied().chain(offered_logs);
        logs.any(|log| leader_terms.may_contain(log, entry))
    }

    /// Widens the upper bound on the log to cover a request that the node may or may not have executed.
    pub(super) fn allow_effect_of(&mut self, request: &Request, leader_terms: &LeaderTerms) {
        if let Some(offered) = request.offered_log() {
            self.add_possible_log(offered, leader_terms);
        }
    }

    /// Each possible log also stands for all its prefixes, so the list keeps only logs that no other one extends.
    pub(super) fn add_possible_log(&mut self, log: Position, leader_terms: &LeaderTerms) {
        let is_covered = self.possible_logs.iter().any(|known| leader_terms.certainly_contains(*known, log));
        if !is_covered {
            self.possible_logs.retain(|known| !leader_terms.certainly_contains(log, *known));
            self.possible_logs.push(log);
        }
    }

    /// From now on, the node may have deleted any entry that is not in `log`. That includes the moments at which it
    /// handles the requests that are still pending, so their lower bounds shrink too.
    pub(super) fn allow_truncation_to(&mut self, log: Position, leader_terms: &LeaderTerms) {
        for pending in &mut self.pending {
            pending.min_log.value = leader_terms.common_prefix(pending.min_log.value, log);
        }
        self.min_log.value = leader_terms.common_prefix(self.min_log.value, log);
    }

    /// The node has done something in `term` that requires it to have persisted that term.
    pub(super) fn raise_durable_term(&mut self, term: i64, proof: &[u64]) {
        self.min_term.raise(term, proof);
        self.durable_term.raise(term, proof);
    }

    /// Lowers the bounds to what a correct node must have persisted before it crashed. `me` is this node's index.
    pub(super) fn crash(&mut self, me: usize, leader_terms: &LeaderTerms) {
        // These requests will never get a reply, but their entries may have reached the disk.
        for pending in std::mem::take(&mut self.pending) {
            self.allow_effect_of(&pending.request, leader_terms);
        }

        // A leader may send entries before it has persisted them (dissertation, §10.2.1). So the entries at the end of
        // the log that the node created itself may be lost, except those for which it counted its own copy.
        let mut from_other_leaders = self.min_log.value;
        while leader_terms.by_term.get(&from_other_leaders.term).is_some_and(|won| won.leader == me) {
            from_other_leaders = leader_terms.log_before(from_other_leaders.term);
        }
        let self_counted = leader_terms.common_prefix(self.self_counted_entry.value, self.min_log.value);
        if self_counted > from_other_leaders {
            self.min_log = Proved::new(self_counted, &self.self_counted_entry.proof);
        } else {
            self.min_log.value = from_other_leaders;
        }
        self.min_log.is_before_crash = true;

        self.durable_term.is_before_crash = true;
        self.min_term = self.durable_term.clone();
        for vote in self.voted_for.values_mut() {
            vote.is_before_crash = true;
        }
        for campaign in self.campaigns.values_mut() {
            campaign.is_before_crash = true;
        }
        self.suspects = Suspects::default();
        self.is_down = true;
    }
}
