//! What a message carries that somebody drops, duplicates, delays or delivers. Its event names only its kind.

use super::caption::Caption;
use crate::playground::Playground;
use crate::playground::view::MessageCard;
use crate::protocol::Value;
use crate::protocol::view::{LabelContent, MessageKind, Sign, client_command};
use crate::sim::Step;

/// Those of `known` that a person or a script has dropped, duplicated, delayed or delivered after the run had
/// `since` steps.
pub(super) fn picked_messages(cluster: &Playground, since: u64, known: &[MessageCard]) -> Vec<MessageCard> {
    let recent = cluster.script().iter().rev().take_while(|recorded| recorded.before >= since);
    let mut picked: Vec<MessageCard> = recent
        .filter_map(|recorded| match recorded.step {
            Step::Drop(id) | Step::Duplicate(id) | Step::Delay(id, _) | Step::Deliver(id) => Some(id),
            _ => None,
        })
        .filter_map(|id| known.iter().find(|card| card.id == id).cloned())
        .collect();
    picked.sort_by_key(|card| card.to);
    picked
}

/// Turns the caption about an event into one that names the content of its messages. `fate` is what happens to them.
/// None if there are no words for the content, or if the messages are not copies of one.
pub(super) fn name_payload(caption: Caption, fate: &'static str, messages: &[MessageCard]) -> Option<Caption> {
    let first = messages.first()?;
    let is_copy = |card: &MessageCard| card.from == first.from && card.kind == first.kind && card.label == first.label;
    let have_own_receivers = messages.windows(2).all(|pair| pair[0].to != pair[1].to);
    if !messages.iter().all(is_copy) || !have_own_receivers {
        return None;
    }
    let caption = caption
        .into_kind("cargo")
        .with("fate", &fate)
        .with("cargo", &payload_of(first)?)
        .with_command(client_command(&first.label).as_ref())
        .with("count", &(messages.len() as u64))
        .with("from", &first.from)
        .with_list("to", messages.iter().map(|card| Value::Process(card.to)).collect());
    Some(caption)
}

/// The key under which `narration.js` has the words for what a message carries.
fn payload_of(card: &MessageCard) -> Option<&'static str> {
    let says_yes = card.sign == Some(Sign::Plus);
    let has_command = client_command(&card.label).is_some();
    let fallback = has_command.then_some("command");
    let Some(kind) = MessageKind::from_name(card.kind) else { return fallback };

    Some(match kind {
        MessageKind::AppendEntries if has_command => "copy",
        MessageKind::AppendEntries => match LabelContent::read(&card.label) {
            None => "heartbeat",
            Some(LabelContent::Noop) => "no-op",
            Some(LabelContent::Members { .. }) => "members",
            Some(_) => "entries",
        },
        MessageKind::AppendEntriesReply | MessageKind::InstallSnapshotReply if says_yes => "acknowledgment",
        MessageKind::RequestVote => "vote-request",
        MessageKind::PreVote => "pre-vote-request",
        MessageKind::RequestVoteReply if says_yes => "vote",
        MessageKind::PreVoteReply if says_yes => "pre-vote",
        MessageKind::AppendEntriesReply | MessageKind::RequestVoteReply | MessageKind::PreVoteReply => "refusal",
        MessageKind::InstallSnapshot => "snapshot",
        MessageKind::Answer => "answer",
        MessageKind::Request | MessageKind::Forward if has_command => "request",
        MessageKind::Request
        | MessageKind::Forward
        | MessageKind::InstallSnapshotReply
        | MessageKind::TimeoutNow
        | MessageKind::ReadIndex
        | MessageKind::ReadIndexReply => return fallback,
    })
}
