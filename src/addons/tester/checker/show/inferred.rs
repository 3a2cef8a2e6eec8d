//! The state of each node as the web app draws it.
//!
//! The checker keeps bounds, because it must never accuse wrongly. A picture needs one definite state, so it uses the
//! last one that a node has revealed. It therefore lags behind the program: a deposed leader keeps its crown until it
//! sends a message that shows otherwise.

use std::collections::BTreeMap;

use serde_json::Value;

use crate::addons::tester::checker::leader_terms::Position;
use crate::addons::tester::checker::message::Message;
use crate::addons::tester::checker::{Happening, Kind, MessageChecker, NO_TERM, Record};
use crate::types::{NodeId, NodeSet};

/// The inferred state of the cluster throughout a run.
pub(super) struct Inferred {
    /// In ascending order of their steps. The first one is for step 0.
    changes: Vec<Change>,
}

/// A step that changes the cluster, and the state after it.
struct Change {
    step: usize,
    cluster: Cluster,
}

#[derive(Clone, PartialEq)]
pub(super) struct Cluster {
    pub(super) nodes: Vec<Node>,
    /// The longest log that a leader has announced as committed.
    pub(super) committed: Position,
    /// The step of the latest partition event, or 0 if there was none.
    pub(super) partition_step: usize,
}

#[derive(Clone, PartialEq)]
pub(super) struct Node {
    pub(super) is_up: bool,
    /// `None` until the node has revealed one.
    pub(super) term: Option<i64>,
    pub(super) role: Role,
    pub(super) vote: Option<NodeId>,
    pub(super) log: Position,
    /// Whether its log may have changed since `log` was known, in a way that the messages don't reveal.
    pub(super) is_log_unknown: bool,
}

#[derive(Clone, PartialEq)]
pub(super) enum Role {
    Follower,
    Candidate {
        /// The nodes whose votes have reached it, including itself.
        votes: NodeSet,
    },
    Leader {
        /// For each node, the highest index that the leader can know it to have.
        match_indexes: Vec<i64>,
    },
}

/// Views number the nodes from 1, whatever the program calls them.
pub(super) fn node_id(node: usize) -> NodeId {
    NodeId(u8::try_from(node + 1).expect("a run has few nodes"))
}

/// Whether the message with this ID is an AppendEntries whose position and entries the checker could read.
pub(super) fn are_entries_known(checker: &MessageChecker, id: u64) -> bool {
    let request = checker.sent.get(&id).and_then(|sent| sent.request.as_ref());
    request.is_some_and(|request| request.slice().is_some())
}

/// Whether a message suggests that its sender has entries, without telling which.
fn hides_entries(checker: &MessageChecker, id: u64) -> bool {
    let meaning = checker.meaning(id);
    match (meaning.kind, meaning.reply_to) {
        (Kind::Snapshot, Some(_)) => true,
        (Kind::Append, None) => !are_entries_known(checker, id),
        (Kind::Append, Some(reply_to)) => {
            let is_readable = are_entries_known(checker, reply_to.request);
            if reply_to.is_understood {
                reply_to.is_positive && !is_readable
            } else {
                meaning.end_index > 0 || !is_readable
            }
        }
        _ => false,
    }
}

impl Inferred {
    /// Passes all events of a run through `checker`, which must be new, and records each change in the cluster.
    pub(super) fn follow(record: &Record, checker: &mut MessageChecker) -> Inferred {
        let node = Node {
            is_up: true,
            term: None,
            role: Role::Follower,
            vote: None,
            log: Position::EMPTY,
            is_log_unknown: false,
        };
        let nodes = vec![node; record.nodes.len()];
        let mut cluster = Cluster { nodes, committed: Position::EMPTY, partition_step: 0 };
        let mut changes = vec![Change { step: 0, cluster: cluster.clone() }];
        // For each term, the log with which its first leader was elected.
        let mut first_bases = BTreeMap::new();
        for (event_index, event) in record.events.iter().enumerate() {
            let step = event_index + 1;
            // This checker also applies rules that the run ignored, so only a finding that was saved counts.
            let has_finding = checker.observe(event).is_some();
            let breaks_rule = has_finding && record.findings.iter().any(|saved| saved.event == event_index);
            match &event.what {
                Happening::Send { id, from, body, .. } => {
                    if let Some(node) = checker.node(from) {
                        cluster.nodes[node].note_send(checker, node, *id, breaks_rule);
                        cluster.note_commit(checker, *id, body);
                    }
                }
                Happening::Crash { node } => {
                    if let Some(node) = checker.node(node) {
                        cluster.nodes[node].role = Role::Follower;
                    }
                }
                Happening::Partition { .. } => cluster.partition_step = step,
                Happening::Deliver { .. } | Happening::Lose { .. } | Happening::Restart { .. } => {}
                Happening::Apply(_) | Happening::Snapshot(_) => {}
            }
            for (index, node) in cluster.nodes.iter_mut().enumerate() {
                node.update_from_evidence(checker, index);
            }
            if changes.last().is_some_and(|last| last.cluster != cluster) {
                changes.push(Change { step, cluster: cluster.clone() });
            }
            if let Some((term, won)) = checker.leader_terms.by_term.last_key_value() {
                first_bases.entry(*term).or_insert(won.base);
            }
        }

        // Views look up the entries of every log in the checker's final state. If a faulty program had two leaders in
        // one term, the second has replaced the first there, which would change the logs shown for earlier steps.
        for (term, won) in &mut checker.leader_terms.by_term {
            if let Some(base) = first_bases.get(term) {
                won.base = *base;
            }
        }
        Inferred { changes }
    }

    /// The state of the cluster after a step.
    pub(super) fn after(&self, step: usize) -> &Cluster {
        let changes_so_far = self.changes.partition_point(|change| change.step <= step);
        &self.changes[changes_so_far - 1].cluster
    }
}

impl Cluster {
    /// Advances `committed` if this message is an AppendEntries that announces a higher commit index.
    fn note_commit(&mut self, checker: &mut MessageChecker, id: u64, body: &Value) {
        let meaning = checker.meaning(id);
        if meaning.kind == Kind::Append
            && let Message::Append(append) = Message::read(body, &checker.dialect)
            && let Some(slice) = checker.numbering.read_append(&append)
            && slice.commit > self.committed.index
            && let Some(entry) = checker.leader_terms.entry_at(Position::leader_log(meaning.term), slice.commit)
        {
            self.committed = entry;
        }
    }
}

impl Node {
    /// Updates the role and the log from a message that this node, whose index is `me`, has just sent.
    fn note_send(&mut self, checker: &MessageChecker, me: usize, id: u64, breaks_rule: bool) {
        let evidence = &checker.evidence[me];
        let meaning = checker.meaning(id);
        // A request of an earlier term was written late, and says nothing about the node's role now.
        let is_current_request = !meaning.is_reply() && meaning.term == evidence.min_term.value;
        if is_current_request
            && let Some(campaign) = evidence.campaigns.get(&meaning.term)
            && campaign.first_request == id
        {
            self.log = campaign.log.unwrap_or(self.log);
            self.is_log_unknown = campaign.log.is_none();
            self.term = Some(meaning.term);
            self.role = Role::Candidate { votes: NodeSet::EMPTY };
            return;
        }
        self.is_log_unknown |= hides_entries(checker, id);
        if meaning.kind != Kind::Append {
            return;
        }
        if is_current_request {
            self.term = Some(meaning.term);
            self.role = Role::Leader { match_indexes: Vec::new() };
        }

        // A rejection reveals nothing about the log, and neither does an acknowledgment that breaks a rule.
        let is_false_acknowledgment = meaning.is_reply() && breaks_rule;
        if meaning.is_rejection() || is_false_acknowledgment {
            return;
        }
        // The checker drops entries from `min_log` as soon as they may be gone. The picture keeps showing them until
        // other entries take their place.
        let min_log = evidence.min_log.value;
        if !checker.leader_terms.certainly_contains(self.log, min_log) {
            self.log = min_log;
            self.is_log_unknown = false;
        }
    }

    /// Copies the term, the vote and the details of the role from the checker. Call it after every event, since a
    /// candidate's votes are collected one at a time. `me` is this node's index.
    fn update_from_evidence(&mut self, checker: &MessageChecker, me: usize) {
        let evidence = &checker.evidence[me];
        let term = evidence.min_term.value;
        let has_lost_election = matches!(self.role, Role::Candidate { .. }) && evidence.followed_term.value >= term;
        let has_changed_term = self.term != Some(term);
        if has_lost_election || has_changed_term {
            self.role = Role::Follower;
        }
        self.is_up = !evidence.is_down;
        self.term = (term != NO_TERM).then_some(term);
        self.vote = evidence.voted_for.get(&term).map(|vote| node_id(vote.value));
        match &mut self.role {
            Role::Follower => {}
            Role::Candidate { votes } => {
                // No message shows a candidate's vote for itself.
                self.vote = Some(node_id(me));
                *votes = votes.with(node_id(me));
                // The checker also counts a reply that may be a vote, such as one with an unknown status.
                if let Some(latest) = evidence.received_votes.last()
                    && latest.term == term
                    && !checker.meaning(latest.reply).is_rejection()
                {
                    *votes = votes.with(node_id(latest.voter));
                }
            }
            Role::Leader { match_indexes } => {
                match_indexes.clear();
                if let Some(won) = checker.leader_terms.by_term.get(&term)
                    && won.leader == me
                {
                    match_indexes.extend(won.acknowledged.iter().map(|acknowledged| acknowledged.index));
                }
            }
        }
    }
}
