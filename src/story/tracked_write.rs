//! The tracked write: a client's entry that was not committed when its leader crashed or lost its majority.
//!
//! Raft promises nothing about such an entry. It survives if the next leader has it and commits an entry of its own
//! term after it (§5.4.2), and it is lost if a leader without it commits. Either way the client sends its request
//! again, so the logs end up with the value, and only the sentences can tell the two outcomes apart.
//!
//! All of this changes only what scenes say, and never where they end.

use super::caption::{Caption, CaptionTarget};
use crate::kv::Command;
use crate::playground::Playground;
use crate::playground::view::lookup::{entry_of, epoch_of, nodes_where};
use crate::playground::view::{DetailedView, NodeCard, View, WINDOW};
use crate::protocol::Value;
use crate::protocol::view::{Retry, Slot, client_command};
use crate::types::NodeId;

/// A story remembers the write as a topic that begins like this, because a lost one is soon in no log any more.
/// Rooms store their topics on disk, so the prefix must stay.
const TOPIC: &str = "stake ";

/// An entry with a put or a delete. Its index and its term identify it.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct TrackedWrite {
    index: u64,
    term: u64,
    command: Command,
}

/// What has become of a [`TrackedWrite`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Fate {
    /// It is not committed, but the committed entries do not rule that out.
    Open,
    Committed,
    /// Committed entries contradict it, so no later leader can have it.
    Lost,
    /// The view no longer shows its index.
    Unknown,
}

impl TrackedWrite {
    /// None unless the entry is a write.
    pub(super) fn of(entry: &Slot) -> Option<TrackedWrite> {
        let command = entry.command()?;
        let is_write = matches!(command, Command::Put { .. } | Command::Delete { .. });
        is_write.then_some(TrackedWrite { index: entry.index, term: entry.epoch.number, command })
    }

    fn is(&self, entry: &Slot) -> bool {
        entry.index == self.index && entry.epoch.number == self.term
    }

    pub(super) fn term(&self) -> u64 {
        self.term
    }

    pub(super) fn is_held_by(&self, view: &View, id: Option<NodeId>) -> bool {
        entry_of(view, id, self.index).is_some_and(|entry| self.is(entry))
    }

    /// Whether a later leader has appended the same command.
    pub(super) fn is_repeated_by(&self, entry: &Slot) -> bool {
        entry.epoch.number > self.term && entry.command().as_ref() == Some(&self.command)
    }

    pub(super) fn fate(&self, view: &View) -> Fate {
        let committed = || all_entries(view).filter(|entry| entry.committed);
        if let Some(entry) = committed().find(|entry| entry.index == self.index) {
            return if self.is(entry) { Fate::Committed } else { Fate::Lost };
        }
        if self.index <= view.committed || self.index + WINDOW <= view.last_slot {
            return Fate::Unknown;
        }
        // Terms never decrease along a log, so it cannot follow an entry of a later term.
        if committed().any(|entry| entry.epoch.number > self.term) { Fate::Lost } else { Fate::Open }
    }

    /// Whether its client is still trying, so that a retry may yet store the value.
    pub(super) fn is_awaited(&self, view: &DetailedView) -> bool {
        let connected = view.clients.iter().filter(|client| !view.disconnected_clients.contains(&client.id));
        connected
            .filter_map(|client| client.running.as_ref())
            .any(|request| client_command(&request.text).as_ref() == Some(&self.command))
    }

    /// Whether the leader that appended it can no longer commit it.
    fn is_orphaned(&self, view: &DetailedView) -> bool {
        leader_with_majority(view).is_none_or(|leader| epoch_of(&leader.node) != Some(self.term))
    }

    /// Names it in a sentence.
    pub(super) fn named_in(&self, caption: Caption) -> Caption {
        caption.with_command(Some(&self.command)).with("oldIndex", &self.index).with("oldTerm", &self.term)
    }

    /// Names it, and points at it in all logs.
    pub(super) fn framed_in(&self, caption: Caption) -> Caption {
        self.named_in(caption).pointing_at(CaptionTarget::TrackedWrite { index: self.index, term: self.term })
    }

    /// Names it, and points at it with the number of its copies.
    pub(super) fn counted_in(&self, caption: Caption) -> Caption {
        self.named_in(caption).pointing_at(CaptionTarget::TrackedWriteCopies { index: self.index, term: self.term })
    }

    /// Whether none of the nodes that have voted for the leader of this term has it.
    pub(super) fn is_unknown_to_voters(&self, view: &View, leader: Option<NodeId>, term: u64) -> bool {
        // A node in a later term no longer shows its vote, so it may have been one of them.
        let may_have_voted = |card: &NodeCard| match epoch_of(&card.node) {
            Some(own) if own == term => card.node.vote == leader,
            own => own > Some(term),
        };
        nodes_where(view, |card| may_have_voted(card) && self.is_held_by(view, Some(card.id))).is_empty()
    }

    /// Says that it has survived or is lost, and why. None until that is decided and a later leader has a majority.
    pub(super) fn describe_fate(&self, view: &DetailedView, retries: &[Retry]) -> Option<Caption> {
        let leader = leader_with_majority(view).filter(|leader| epoch_of(&leader.node) > Some(self.term))?;
        let committed = || leader.node.slots.iter().filter(|entry| entry.committed);

        let caption = match self.fate(view) {
            Fate::Committed if self.is_held_by(view, Some(leader.id)) => {
                let mut own_retries = retries.iter().filter(|retry| retry.first == self.index);
                let retry = own_retries.find(|retry| committed().any(|entry| is_entry_of(retry, entry)));
                // Without a no-op, the retry can be the first entry of a later term, whose commit covers the write.
                let first_of_later_term = committed().find(|entry| entry.epoch.number > self.term);
                let is_committed_by_retry =
                    retry.zip(first_of_later_term).is_some_and(|(retry, entry)| is_entry_of(retry, entry));
                Caption::new("write-survived")
                    .with("isCommittedByRetry", &is_committed_by_retry)
                    .with("isRetried", &retry.is_some())
                    .with("isSkipped", &retry.is_some_and(|retry| retry.is_skipped))
            }
            Fate::Lost => {
                // A leader that is cut off may have appended it after the election, which then explains nothing.
                let cut_off = view.running().find(|card| card.is_leader() && epoch_of(&card.node) == Some(self.term));
                Caption::new("write-lost")
                    .with("isRetried", &committed().any(|entry| self.is_repeated_by(entry)))
                    .with_optional("oldLeader", cut_off.map(|card| Value::Process(card.id.into())))
            }
            Fate::Committed | Fate::Open | Fate::Unknown => return None,
        };
        Some(self.named_in(caption.about(leader.id)))
    }
}

/// Whether an entry repeats the request of an earlier one in its log.
pub(super) fn is_retry(entry: &Slot, retries: &[Retry]) -> bool {
    retries.iter().any(|retry| is_entry_of(retry, entry))
}

fn is_entry_of(retry: &Retry, entry: &Slot) -> bool {
    entry.index == retry.slot && entry.epoch.number == retry.epoch
}

fn all_entries(view: &View) -> impl Iterator<Item = &Slot> {
    view.nodes.iter().flat_map(|card| &card.node.slots)
}

/// The running leader of the highest term, if it reaches a majority.
fn leader_with_majority(view: &DetailedView) -> Option<&NodeCard> {
    let leader = view.running().filter(|card| card.is_leader()).max_by_key(|card| epoch_of(&card.node));
    leader.filter(|leader| view.reaches_quorum(leader.id))
}

/// Which write a story follows, from scene to scene.
impl TrackedWrite {
    /// None if the topic is about something else.
    pub(super) fn from_topic(topic: &str) -> Option<TrackedWrite> {
        let (index, rest) = topic.strip_prefix(TOPIC)?.split_once(' ')?;
        let (term, command) = rest.split_once(' ')?;
        Some(TrackedWrite { index: index.parse().ok()?, term: term.parse().ok()?, command: client_command(command)? })
    }

    pub(super) fn topic(&self) -> String {
        format!("{TOPIC}{} {} {}", self.index, self.term, self.command)
    }

    /// Chooses the write to follow, for a scene between these views. A story follows only one, until its fate is told.
    pub(super) fn choose(
        followed: Option<TrackedWrite>,
        cluster: &Playground,
        before: &DetailedView,
        after: &DetailedView,
    ) -> Option<TrackedWrite> {
        // With a broken guarantee, being committed no longer settles anything.
        if !after.is_raft || after.violation.is_some() {
            return None;
        }

        let was_open = |write: &TrackedWrite| write.fate(before) == Fate::Open;
        let is_decided_now = followed.as_ref().is_some_and(|write| was_open(write) && write.fate(after) != Fate::Open);
        if is_decided_now {
            return followed;
        }

        let retries = cluster.retries();
        // A crash can take an entry with it that was not on disk yet, so the logs before the scene count, too.
        let entries =
            all_entries(before).chain(all_entries(after)).filter(|it| !it.committed && !is_retry(it, &retries));
        let is_in_doubt = |write: &TrackedWrite| was_open(write) && write.is_orphaned(after);
        let in_doubt = entries.filter_map(TrackedWrite::of).chain(followed.clone()).filter(is_in_doubt);

        // If two entries have the same value, it would be confusing to hear that a leader lacks one while it has the
        // other.
        let leader = leader_with_majority(after).map(|leader| leader.id);
        let chosen = in_doubt.min_by_key(|write| {
            let leader_lacks_it = !write.is_held_by(after, leader);
            let is_new_to_reader = Some(write) != followed.as_ref();
            (leader_lacks_it, is_new_to_reader, write.index)
        });
        chosen.or(followed)
    }
}
