//! The checker's state, its entry point [`MessageChecker::observe`], and the helpers that all checks share.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::commit_bounds::{CommitBounds, StoredPrefix};
use super::evidence::{GrantedVote, NodeEvidence};
use super::leader_terms::{LeaderTerms, Position};
use super::message::Message;
use super::numbering::Numbering;
use super::recognition::Recognition;
use super::request::{Meaning, Request};
use super::services::AppliedCommands;
use super::{Dialect, Event, Happening, Rule, RuleFinding};

/// A message between two nodes, with what the receiver can learn from it once it arrives.
pub(super) struct SentMessage {
    pub(super) from: usize,
    pub(super) to: usize,
    pub(super) meaning: Meaning,
    pub(super) request: Option<Request>,
    /// The votes that it may grant. There are several if it is unclear which request it replies to.
    pub(super) votes: Vec<GrantedVote>,
    /// How much of the receiver's log the sender may have stored when it sent the message.
    pub(super) stored: Option<StoredPrefix>,
}

/// A leader and its term.
#[derive(Clone, Copy)]
pub(crate) struct Leader {
    pub(crate) node: usize,
    pub(crate) term: i64,
}

/// Checks one run. Nodes are identified by their index in `names`, and messages by the ID that the network gave them.
pub(crate) struct MessageChecker {
    pub(super) names: Vec<String>,
    pub(super) dialect: Dialect,
    pub(super) numbering: Numbering,
    pub(super) leader_terms: LeaderTerms,
    /// One for each node.
    pub(super) evidence: Vec<NodeEvidence>,
    pub(super) commits: CommitBounds,
    pub(super) applied: AppliedCommands,
    /// All messages between nodes, by ID.
    pub(super) sent: BTreeMap<u64, SentMessage>,
    /// The index of the current event in the run.
    pub(super) event_index: usize,
    /// The violations that the current event has revealed so far.
    findings: Vec<RuleFinding>,
    /// These rules are not checked.
    pub(crate) ignored: BTreeSet<Rule>,
    /// Whether `leaderCommit` is left unchecked, because the program may number it in a way of its own.
    pub(crate) ignores_commit_index: bool,
    /// How often each rule has been checked.
    pub(crate) judged: BTreeMap<Rule, u64>,
    pub(crate) recognition: Recognition,
}

impl MessageChecker {
    pub(crate) fn new(names: &[String], dialect: Dialect) -> MessageChecker {
        MessageChecker {
            names: names.to_vec(),
            dialect,
            numbering: Numbering::default(),
            leader_terms: LeaderTerms::default(),
            evidence: names.iter().map(|_| NodeEvidence::new()).collect(),
            commits: CommitBounds::default(),
            applied: AppliedCommands::new(names.len()),
            sent: BTreeMap::new(),
            event_index: 0,
            findings: Vec::new(),
            ignored: BTreeSet::new(),
            ignores_commit_index: false,
            judged: BTreeMap::new(),
            recognition: Recognition::default(),
        }
    }

    /// Processes the next event of the run, and returns the first violation that it reveals.
    pub(crate) fn observe(&mut self, event: &Event) -> Option<RuleFinding> {
        match &event.what {
            // A name that is not a node's belongs to a client.
            Happening::Send { id, from, to, body } => match (self.node(from), self.node(to)) {
                (Some(from), Some(to)) => self.on_send(*id, from, to, body),
                (Some(node), None) => self.on_client_answer(*id, node, to, body),
                (None, _) => self.commits.note_client_request(*id, from, body, self.event_index),
            },
            Happening::Deliver { id } => {
                if let Some(sent) = self.sent.get(id) {
                    self.applied.note_delivery(*id, sent);
                }
                self.on_deliver(*id);
            }
            Happening::Apply(applied) => self.on_apply(applied),
            Happening::Snapshot(snapshot) => self.on_snapshot(snapshot),
            Happening::Crash { node } => {
                if let Some(node) = self.node(node) {
                    self.evidence[node].crash(node, &self.leader_terms);
                    self.applied.note_crash(node);
                }
            }
            Happening::Restart { node } => {
                if let Some(node) = self.node(node) {
                    self.evidence[node].is_down = false;
                }
            }
            Happening::Lose { .. } | Happening::Partition { .. } => {}
        }
        self.event_index += 1;
        std::mem::take(&mut self.findings).into_iter().next()
    }

    /// The meaning of a message that has been observed. Messages from and to clients have the kind `Other`.
    pub(crate) fn meaning(&self, id: u64) -> Meaning {
        self.sent.get(&id).map(|sent| sent.meaning).unwrap_or_default()
    }

    /// Whether this body is one of Raft's requests. Unlike [`Self::observe`], this records nothing.
    pub(crate) fn is_request(&self, body: &Value) -> bool {
        !matches!(Message::read(body, &self.dialect), Message::Reply(_) | Message::Other { .. })
    }

    /// The leader of the highest term in which an AppendEntries has been sent.
    pub(crate) fn leader(&self) -> Option<Leader> {
        let (term, won) = self.leader_terms.by_term.iter().rfind(|(_, won)| won.has_sent_append)?;
        Some(Leader { node: won.leader, term: *term })
    }

    /// A lower bound on the node's current term.
    pub(crate) fn term_of(&self, node: usize) -> i64 {
        self.evidence[node].min_term.value
    }

    /// Whether a node began with the log of an earlier run.
    pub(crate) fn began_with_entries(&self) -> bool {
        self.numbering.began_with_entries()
    }

    /// The index of the node with this name.
    pub(crate) fn node(&self, name: &str) -> Option<usize> {
        self.names.iter().position(|known| known == name)
    }

    /// Returns whether a rule is enabled, and if so, counts one check of it for the report. Call it before testing for
    /// the violation, so that the checks that pass are counted too.
    pub(super) fn count_if_enabled(&mut self, rule: Rule) -> bool {
        let needs_unknown_logs = self.recognition.are_logs_unknown && rule.depends_on_numbering();
        // Figure 2 doesn't say what to send or accept at the edge of a snapshot, and solutions give InstallSnapshot
        // fields that make it look like another request.
        let is_blurred_by_snapshots = self.applied.has_snapshots && rule.is_shown_by_messages();
        if needs_unknown_logs || is_blurred_by_snapshots || self.ignored.contains(&rule) {
            return false;
        }
        *self.judged.entry(rule).or_default() += 1;
        true
    }

    /// Reports that the current event shows a violation by `node`.
    pub(super) fn accuse(&mut self, node: usize, finding: RuleFinding) {
        self.findings.push(RuleFinding { node: Some(self.names[node].clone()), event: self.event_index, ..finding });
    }

    pub(super) fn majority(&self) -> usize {
        self.names.len() / 2 + 1
    }

    /// Such as "entry 3 of term 2", with the index that the program's AppendEntries use.
    pub(super) fn entry_text(&self, entry: Position) -> String {
        format!("entry {} of term {}", self.numbering.program_index(entry.index), entry.term)
    }

    /// Such as "a log that ends with entry 3 of term 2".
    pub(super) fn log_text(&self, log: Position) -> String {
        if log == Position::EMPTY {
            return "an empty log".to_string();
        }
        let index_in_request = match self.numbering.differing_last_log_index(log.index) {
            Some(index) => format!(" (lastLogIndex {index})"),
            None => String::new(),
        };
        format!("a log that ends with {}{index_in_request}", self.entry_text(log))
    }
}
