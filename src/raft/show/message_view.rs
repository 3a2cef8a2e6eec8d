//! The messages of Raft as users see them: their kind, their size and their fields.

use crate::protocol::view::{DescribeMessage, Fact, MessageKind, MessageView, Shape, Sign, SlotRun, phrase};
use crate::raft::{AppendEntries, AppendResult, Entry, Message, RequestVote};

// The simulation encodes no messages. It assumes these sizes for their fields, in bytes.
/// A term, an index, a round or any other number.
const NUMBER: u64 = 8;
/// A boolean, or the tag that tells the variants of an enum apart.
const FLAG: u64 = 1;
/// A client's ID and the number of its request.
const REQUEST_ID: u64 = 1 + NUMBER;

impl DescribeMessage for Message {
    fn kind(&self) -> &'static str {
        let kind = match self {
            Message::RequestVote(RequestVote { pre: true, .. }) => MessageKind::PreVote,
            Message::RequestVote(_) => MessageKind::RequestVote,
            Message::RequestVoteReply { pre: true, .. } => MessageKind::PreVoteReply,
            Message::RequestVoteReply { .. } => MessageKind::RequestVoteReply,
            Message::AppendEntries(_) => MessageKind::AppendEntries,
            Message::AppendEntriesReply { .. } => MessageKind::AppendEntriesReply,
            Message::InstallSnapshot(_) => MessageKind::InstallSnapshot,
            Message::InstallSnapshotReply { .. } => MessageKind::InstallSnapshotReply,
            Message::TimeoutNow { .. } => MessageKind::TimeoutNow,
            Message::Forward { .. } => MessageKind::Forward,
            Message::ReadIndex { .. } => MessageKind::ReadIndex,
            Message::ReadIndexReply { .. } => MessageKind::ReadIndexReply,
        };
        kind.name()
    }

    /// The sum of the message's fields, plus a tag for its kind.
    fn bytes(&self) -> u64 {
        let fields = match self {
            Message::RequestVote(_) => 3 * NUMBER + 2 * FLAG,
            Message::RequestVoteReply { .. } => NUMBER + 2 * FLAG,
            Message::AppendEntries(append) => 5 * NUMBER + append.entries.iter().map(Entry::bytes).sum::<u64>(),
            Message::AppendEntriesReply { result, .. } => {
                let result_fields = match result {
                    AppendResult::Matched(_) => NUMBER,
                    AppendResult::Mismatch { hint: None, .. } => NUMBER + FLAG,
                    AppendResult::Mismatch { hint: Some(_), .. } => NUMBER + FLAG + 2 * NUMBER,
                };
                3 * NUMBER + FLAG + result_fields
            }
            // Term and round, four numbers in the base, and total and offset.
            Message::InstallSnapshot(part) => (2 + 4 + 2) * NUMBER + Entry::MEMBERS_BYTES + part.part.len() as u64,
            Message::InstallSnapshotReply { .. } => 4 * NUMBER,
            Message::TimeoutNow { .. } => NUMBER,
            Message::Forward { request, .. } => NUMBER + request.bytes(),
            Message::ReadIndex { .. } => NUMBER + REQUEST_ID,
            Message::ReadIndexReply { .. } => 2 * NUMBER + REQUEST_ID,
        };
        FLAG + fields
    }

    fn view(&self) -> MessageView {
        MessageView {
            kind: self.kind(),
            shape: shape(self),
            reply: is_reply(self),
            sign: sign(self),
            epoch: Some(self.term().into()),
            label: label(self),
            facts: facts(self),
        }
    }

    fn slot_runs(&self) -> Vec<SlotRun> {
        let Message::AppendEntries(append) = self else { return Vec::new() };
        SlotRun::split(&append.entries, |entry| entry.term, Entry::text)
    }
}

fn shape(message: &Message) -> Shape {
    match message {
        Message::RequestVote(_) | Message::RequestVoteReply { .. } => Shape::Triangle,
        Message::AppendEntries(append) if append.entries.is_empty() => Shape::Dot,
        Message::AppendEntries(_) | Message::AppendEntriesReply { .. } => Shape::Square,
        Message::InstallSnapshot(_) | Message::InstallSnapshotReply { .. } => Shape::Block,
        Message::TimeoutNow { .. } | Message::ReadIndex { .. } | Message::ReadIndexReply { .. } => Shape::Diamond,
        Message::Forward { .. } => Shape::Tag,
    }
}

fn is_reply(message: &Message) -> bool {
    matches!(
        message,
        Message::RequestVoteReply { .. }
            | Message::AppendEntriesReply { .. }
            | Message::InstallSnapshotReply { .. }
            | Message::ReadIndexReply { .. }
    )
}

/// Whether a reply says yes or no. `None` for all messages that say neither.
fn sign(message: &Message) -> Option<Sign> {
    let says_yes = match message {
        Message::RequestVoteReply { granted, .. } => *granted,
        Message::AppendEntriesReply { result, .. } => matches!(result, AppendResult::Matched(_)),
        _ => return None,
    };
    Some(if says_yes { Sign::Plus } else { Sign::Minus })
}

/// The few words that are drawn next to a message. Heartbeats and most replies have none.
fn label(message: &Message) -> String {
    match message {
        Message::RequestVote(request) if request.pre => phrase::PRE_VOTE.text.to_string(),
        Message::RequestVote(_) => phrase::VOTE.text.to_string(),
        Message::AppendEntries(append) => match &*append.entries {
            [] => String::new(),
            [one] => one.text(),
            many => phrase::ENTRIES.write(&[&many.len()]),
        },
        Message::InstallSnapshot(part) => phrase::SNAPSHOT.write(&[&part.base.index]),
        Message::TimeoutNow { .. } => phrase::TAKE_OVER.text.to_string(),
        Message::Forward { request, .. } => request.command.to_string(),
        Message::ReadIndex { .. } => phrase::READ_INDEX.text.to_string(),
        Message::ReadIndexReply { index, .. } => index.to_string(),
        Message::RequestVoteReply { .. }
        | Message::AppendEntriesReply { .. }
        | Message::InstallSnapshotReply { .. } => String::new(),
    }
}

/// The fields of a message, under the names that the paper gives them where it has one.
fn facts(message: &Message) -> Vec<Fact> {
    let mut facts = vec![Fact::new("term", message.term())];
    match message {
        Message::RequestVote(request) => {
            facts.push(Fact::new("lastLogIndex", request.last_index));
            facts.push(Fact::new("lastLogTerm", request.last_term));
        }
        Message::RequestVoteReply { granted, .. } => facts.push(Fact::new("voteGranted", granted)),
        Message::AppendEntries(append) => {
            facts.push(Fact::new("prevLogIndex", append.prev_index));
            facts.push(Fact::new("prevLogTerm", append.prev_term));
            facts.push(Fact::new("entries", entries_text(append)));
            facts.push(Fact::new("leaderCommit", append.commit));
        }
        Message::AppendEntriesReply { result: AppendResult::Matched(index), .. } => {
            facts.push(Fact::new("success", true));
            facts.push(Fact::new("matchIndex", index));
        }
        Message::AppendEntriesReply { result: AppendResult::Mismatch { prev, hint }, .. } => {
            facts.push(Fact::new("success", false));
            facts.push(Fact::new("had no matching entry at", prev));
            if let Some((index, term)) = hint {
                facts.push(Fact::new("might match at", phrase::ENTRY_WITH_TERM.write(&[&index, &term])));
            }
        }
        Message::InstallSnapshot(part) => {
            facts.push(Fact::new("lastIncludedIndex", part.base.index));
            facts.push(Fact::new("lastIncludedTerm", part.base.term));
            facts.push(Fact::new("members", part.members));
            facts.push(Fact::new("offset", part.offset));
            facts.push(Fact::new("bytes", phrase::SHARE.write(&[&part.part.len(), &part.total])));
        }
        Message::InstallSnapshotReply { index, received, .. } => {
            facts.push(Fact::new("lastIncludedIndex", index));
            facts.push(Fact::new("bytes received", received));
        }
        Message::TimeoutNow { .. } => {}
        Message::Forward { request, .. } => {
            if let Some((client, seq)) = request.origin {
                facts.push(Fact::new("request", phrase::REQUEST.write(&[&seq, &client])));
            }
            facts.push(Fact::new("command", &request.command));
        }
        Message::ReadIndex { request: (client, seq), .. } => {
            facts.push(Fact::new("for request", phrase::REQUEST.write(&[&seq, &client])));
        }
        Message::ReadIndexReply { request: (client, seq), index, .. } => {
            facts.push(Fact::new("for request", phrase::REQUEST.write(&[&seq, &client])));
            facts.push(Fact::new("readIndex", index));
        }
    }
    facts
}

/// `put a 1 (term 2), noop (term 3)`, or `none`.
fn entries_text(append: &AppendEntries) -> String {
    if append.entries.is_empty() {
        return phrase::NONE.text.to_string();
    }
    let text = |entry: &Entry| phrase::ENTRY_WITH_TERM.write(&[&entry.text(), &entry.term]);
    append.entries.iter().map(text).collect::<Vec<_>>().join(", ")
}
