//! The content of a message: a message of the protocol, a client's request, or the answer to it.

use std::sync::Arc;

use crate::kv::{KvError, Request, outcome_text};
use crate::protocol::Answer;
use crate::protocol::view::{DescribeMessage, Fact, MessageKind, MessageView, Shape, Sign, SlotRun, phrase};

/// The content of a message.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Payload<M> {
    /// A message between nodes.
    Protocol(M),
    /// A client's request to a node.
    Request(Arc<Request>),
    /// A node's answer to the client's request with this number.
    Answer(u64, Answer),
}

impl<M: DescribeMessage> DescribeMessage for Payload<M> {
    fn kind(&self) -> &'static str {
        match self {
            Payload::Protocol(message) => message.kind(),
            Payload::Request(_) => MessageKind::Request.name(),
            Payload::Answer(..) => MessageKind::Answer.name(),
        }
    }

    fn bytes(&self) -> u64 {
        match self {
            Payload::Protocol(message) => message.bytes(),
            // The kind of message, and the request.
            Payload::Request(request) => 1 + request.bytes(),
            // The kind of message, the number of the request, and the kind of answer.
            Payload::Answer(_, answer) => 1 + 8 + 1 + answer_bytes(answer),
        }
    }

    fn view(&self) -> MessageView {
        match self {
            Payload::Protocol(message) => message.view(),
            Payload::Request(request) => request_view(request),
            Payload::Answer(seq, answer) => answer_view(*seq, answer),
        }
    }

    fn slot_runs(&self) -> Vec<SlotRun> {
        if let Payload::Protocol(message) = self { message.slot_runs() } else { Vec::new() }
    }
}

/// The size of what an answer carries besides its kind: a value, a key or the ID of a node.
fn answer_bytes(answer: &Answer) -> u64 {
    match answer {
        Answer::Done(Ok(value)) => value.as_ref().map_or(0, |value| value.len() as u64),
        Answer::Done(Err(KvError::KeyExists(key) | KvError::KeyNotFound(key))) => key.len() as u64,
        Answer::Redirect(leader) => u64::from(leader.is_some()),
        Answer::Busy | Answer::Expired | Answer::Failed => 0,
    }
}

fn request_view(request: &Request) -> MessageView {
    let mut facts = Vec::new();
    if let Some((client, seq)) = request.origin {
        facts.push(Fact::new("request", phrase::REQUEST.write(&[&seq, &client])));
    }
    facts.push(Fact::new("command", &request.command));
    if let Some(read) = request.read {
        facts.push(Fact::new("read by", read));
    }
    client_message(MessageKind::Request, None, request.command.to_string(), facts)
}

fn answer_view(seq: u64, answer: &Answer) -> MessageView {
    let (sign, label) = match answer {
        Answer::Done(outcome) => (if outcome.is_ok() { Sign::Plus } else { Sign::Minus }, outcome_text(outcome)),
        Answer::Redirect(Some(leader)) => (Sign::Minus, phrase::REDIRECT.write(&[leader])),
        Answer::Redirect(None) => (Sign::Minus, phrase::NO_LEADER.text.to_string()),
        Answer::Busy => (Sign::Minus, phrase::BUSY.text.to_string()),
        Answer::Expired => (Sign::Minus, phrase::EXPIRED.text.to_string()),
        Answer::Failed => (Sign::Minus, phrase::FAILED.text.to_string()),
    };
    let facts = vec![Fact::new("answers request", seq), Fact::new("answer", &label)];
    client_message(MessageKind::Answer, Some(sign), label, facts)
}

/// A message between a client and a node. It is a reply if it has a sign.
fn client_message(kind: MessageKind, sign: Option<Sign>, label: String, facts: Vec<Fact>) -> MessageView {
    MessageView { kind: kind.name(), shape: Shape::Tag, reply: sign.is_some(), sign, epoch: None, label, facts }
}
