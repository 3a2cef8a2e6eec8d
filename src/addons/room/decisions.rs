//! What a node of Raft knows, and what it has to decide in a step. The core reports the rules that it has applied
//! (`raft/fired.rs`), so nothing here judges a message: the values of those rules only tell how hard the choice is.

use std::collections::{BTreeMap, BTreeSet};

use super::wire::{Card, DecisionKind, LogEntry, Question};
use crate::kv::ShownKeys;
use crate::playground::Playground;
use crate::protocol::Protocol;
use crate::protocol::view::{RoleMark, Slot};
use crate::raft::{AppendResult, Message, Raft, Rule};
use crate::sim::{Flight, Payload, StepEvent};
use crate::types::{MessageId, NodeId};

/// A card has so many of the last entries of the log, and a question so many of the first ones in the message.
const SHOWN_ENTRIES: usize = 3;

/// How many nodes the run had at its start; none if its protocol is not Raft.
pub(super) fn initial_node_count(cluster: &Playground) -> Option<usize> {
    cluster.states::<Raft>()?;
    Some(Raft::node_count(&cluster.settings().setup::<Raft>().ok()?.protocol).into())
}

impl Card {
    /// It has the end of the log, the entry at `index`, and those of which a leader counts the copies.
    pub(super) fn of(cluster: &Playground, id: NodeId, index: u64) -> Card {
        let view_from = |slot| cluster.brief_view(Some(slot), ShownKeys::None).nodes.swap_remove(id.index());
        let machine = view_from(1);
        let node = machine.node;

        let mut match_index: BTreeMap<_, _> =
            node.peers.iter().map(|peer| (peer.node.to_string(), peer.matched)).collect();
        if node.mark == RoleMark::Crown {
            match_index.insert(id.to_string(), node.durable.unwrap_or(node.last_slot));
        }

        let mut shown: BTreeSet<u64> = (1..=node.last_slot).rev().take(SHOWN_ENTRIES).collect();
        shown.insert(index);
        shown.extend(match_index.values().filter(|matched| **matched > node.committed));
        shown.retain(|at| (node.first_slot..=node.last_slot).contains(at));

        let mut log = Vec::new();
        // Of a snapshot that overlaps the log, the view does not tell the term before the first entry.
        if let Some(snapshot) = node.snapshot
            && snapshot.slot + 1 == node.first_slot
        {
            log.push(LogEntry { index: snapshot.slot, term: snapshot.epoch.number, text: "snapshot".into() });
        }
        let entry = |slot: &Slot| LogEntry { index: slot.index, term: slot.epoch.number, text: slot.text.clone() };
        for at in shown {
            log.extend(view_from(at).node.slots.first().map(entry));
        }

        let role = if machine.paused {
            "paused"
        } else if machine.up {
            node.role
        } else {
            "crashed"
        };
        Card {
            role: role.into(),
            is_active: machine.up && !machine.paused && node.mark != RoleMark::Absent,
            current_term: node.epoch.map_or(0, |epoch| epoch.number),
            voted_for: node.vote.map(|id| id.to_string()),
            commit_index: node.committed,
            log,
            voters: node.quorums.iter().map(|group| group.iter().map(|id| id.to_string()).collect()).collect(),
            match_index,
        }
    }
}

impl Question {
    /// A number that the message does not have is zero.
    fn new(kind: DecisionKind, from: NodeId, payload: &Payload<Message>) -> Question {
        let mut question = Question {
            kind,
            from: from.to_string(),
            term: 0,
            index: 0,
            log_term: 0,
            entries: Vec::new(),
            count: 0,
            leader_commit: 0,
        };
        let Payload::Protocol(message) = payload else { return question };

        question.term = message.term().0;
        match message {
            Message::RequestVote(request) => {
                question.index = request.last_index.0;
                question.log_term = request.last_term.0;
            }
            Message::AppendEntries(append) => {
                question.index = append.prev_index.0;
                question.log_term = append.prev_term.0;
                question.leader_commit = append.commit.0;
                question.count = append.entries.len();
                for (entry, index) in append.entries.iter().take(SHOWN_ENTRIES).zip(question.index + 1..) {
                    question.entries.push(LogEntry { index, term: entry.term.0, text: entry.text() });
                }
            }
            Message::AppendEntriesReply { result: AppendResult::Matched(index), .. } => question.index = index.0,
            _ => {}
        }
        question
    }
}

/// The first message that the last step has delivered.
fn delivered_message(cluster: &Playground) -> Option<&Flight<Message>> {
    cluster.typed::<Raft>()?.cluster().events().iter().find_map(|event| match event {
        StepEvent::Delivered(flight) => Some(flight),
        _ => None,
    })
}

/// How much of a choice a decision is, the greatest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Difficulty {
    /// Something speaks against yes, whatever the node then does: an old term, a vote for another node, a log that is
    /// longer or later, an entry that is missing or would be overwritten, or copies that may not count.
    Contested,
    /// Nothing does.
    Plain,
    /// The node accepts a message that adds nothing to its log, or a leader counts fewer copies than any majority.
    Idle,
}

/// The rules of one input, each with its values.
struct Records<'a>(Vec<(u64, &'a [u64])>);

impl Records<'_> {
    fn values(&self, rule: Rule) -> Option<&[u64]> {
        self.0.iter().find(|record| record.0 == rule as u64).map(|record| record.1)
    }

    fn passes(&self, rule: Rule) -> bool {
        self.values(rule).is_some_and(|values| values.last() == Some(&1))
    }

    /// The difficulty of a decision, and the values that tell it from others of its node, kind and term.
    fn difficulty_and_facts(&self, kind: DecisionKind, from: u64) -> Option<(Difficulty, Vec<u64>)> {
        if let Some(&[term, own, _]) = self.values(Rule::VoteTerm).or(self.values(Rule::AppendTerm))
            && term < own
        {
            return Some((Difficulty::Contested, vec![own]));
        }
        let (is_contested, is_idle, facts) = match kind {
            DecisionKind::Vote => {
                let [voted_for, index, term, own_index, own_term, grants] = *self.values(Rule::Vote)? else {
                    return None;
                };
                let has_other_vote = voted_for != 0 && voted_for != from;
                (grants == 0 || has_other_vote || own_index > index || own_term > term, false, vec![from])
            }
            DecisionKind::Append => {
                let [index, term, own_term, last, _, passes] = *self.values(Rule::PreviousEntry)? else { return None };
                let is_contested = passes == 0 || term != own_term || self.values(Rule::Conflict).is_some();
                let adds_nothing = matches!(self.values(Rule::Append), Some([_, _, 0]));
                // By how much a log is too short makes no difference.
                (is_contested, adds_nothing, vec![index.min(last + 1), own_term, last, is_contested.into()])
            }
            DecisionKind::Commit => {
                let [n, _, term, own, stored, voters, old_voters, commits] = *self.values(Rule::Commit)? else {
                    return None;
                };
                let has_majority = |group: u64| 2 * (stored & group).count_ones() > group.count_ones();
                let is_idle = commits == 0 && !has_majority(voters) && !has_majority(old_voters);
                let is_plain = commits == 1 && term == own && has_majority(voters);
                (!is_idle && !is_plain, is_idle, vec![n, commits, is_idle.into()])
            }
        };
        let difficulty = match (is_contested, is_idle) {
            (true, _) => Difficulty::Contested,
            (false, true) => Difficulty::Idle,
            (false, false) => Difficulty::Plain,
        };
        Some((difficulty, facts))
    }
}

/// A decision that a node has made.
#[derive(Clone)]
pub(super) struct Decided {
    /// The number of steps after it.
    pub(super) step: u64,
    pub(super) node: NodeId,
    pub(super) message: MessageId,
    pub(super) question: Question,
    /// Whether it has granted, accepted or committed.
    pub(super) is_yes: bool,
    /// The report of this message alone.
    pub(super) rules: Vec<u64>,
    pub(super) difficulty: Difficulty,
    /// It is the same if the node has the same decision again.
    pub(super) case: String,
}

impl Decided {
    /// The decision of the last step, if Figure 2 covers it. It does not cover a pre-vote, a withheld vote, or a check
    /// against an entry that a snapshot has replaced.
    pub(super) fn in_last_step(cluster: &Playground) -> Option<Decided> {
        let report = cluster.rules();
        let mut records = Vec::new();
        let mut end = 0;
        // Further inputs are the node's own writes.
        while let [rule, count, rest @ ..] = &report[end..]
            && (end == 0 || *rule != Rule::Input as u64)
        {
            let values = rest.get(..usize::try_from(*count).ok()?)?;
            records.push((*rule, values));
            end += 2 + values.len();
        }
        let records = Records(records);

        let (kind, is_yes) = if records.values(Rule::VoteTerm).is_some() {
            (DecisionKind::Vote, records.passes(Rule::Vote))
        } else if records.values(Rule::AppendTerm).is_some() {
            let is_compacted =
                matches!(records.values(Rule::PreviousEntry), Some([index, .., base, _]) if index < base);
            if is_compacted || records.values(Rule::Invalid).is_some() {
                return None;
            }
            (DecisionKind::Append, records.passes(Rule::PreviousEntry))
        } else {
            records.values(Rule::Accepted).and(records.values(Rule::Commit))?;
            (DecisionKind::Commit, records.passes(Rule::Commit))
        };

        let [node, from, _] = *records.values(Rule::Input)? else { return None };
        let (difficulty, facts) = records.difficulty_and_facts(kind, from)?;
        let node = NodeId(node.try_into().ok()?);
        let from = NodeId(from.try_into().ok()?);

        let message = delivered_message(cluster)?;
        let question = Question::new(kind, from, &message.payload);
        let step = cluster.steps();
        let case = format!("{node} {kind:?} {} {facts:?}", question.term);
        Some(Decided {
            step,
            node,
            message: message.id,
            question,
            is_yes,
            rules: report[..end].to_vec(),
            difficulty,
            case,
        })
    }

    /// Its kind and its term, which the receivers of one broadcast have in common.
    pub(super) fn topic(&self) -> String {
        format!("{:?} {}", self.question.kind, self.question.term)
    }

    /// What is no news once it has been asked: its case and, after a yes, the plain decisions of its topic.
    pub(super) fn covered_cases(&self) -> impl Iterator<Item = String> {
        [self.case.clone()].into_iter().chain(self.is_yes.then(|| self.topic()))
    }

    /// What the node knows at the moment of `cluster`. None if that lacks the entry which the message names, although
    /// the log reaches so far.
    pub(super) fn card(&self, cluster: &Playground) -> Option<Card> {
        let index = if self.question.kind == DecisionKind::Vote { 0 } else { self.question.index };
        let card = Card::of(cluster, self.node, index);
        let is_beyond = card.log.last().is_none_or(|last| last.index < index);
        (index == 0 || is_beyond || card.log.iter().any(|entry| entry.index == index)).then_some(card)
    }
}
