//! The simulated clients of a room with their requests, for `steer`. The run must be [recorded](Playground::record).
//!
//! The summaries go out with every overview, so they are small. The messages of one request need a replay, and are
//! found only when a presenter selects it.

use serde_json::json;

use super::notice::{Notice, notice};
use super::wire::{ClientSummary, MessageContent, RequestMessage, RequestSummary};
use crate::check::RequestRow;
use crate::kv::ShownKeys;
use crate::playground::Playground;
use crate::playground::request_trace::{MessageFate, TracedMessage};
use crate::protocol::view::Phrase;
use crate::sim::{LastAnswer, LossReason};
use crate::types::{ClientId, Process};

/// The requests of each client that the overview carries. More would lengthen every overview.
const LATEST: usize = 4;
/// How many steps after a request are searched for its messages. The room waits for their replay.
const MAX_STEPS: u64 = 20_000;
/// A request that never gets an answer can be retried very often, and a reply must stay small.
const MAX_MESSAGES: usize = 500;
/// Of the text of one message, since an AppendEntries names all its entries.
const MAX_LETTERS: usize = 300;

fn duration(row: &RequestRow) -> Option<u64> {
    Some(row.ended?.at.since(row.asked.at).0)
}

pub(crate) fn clients(run: &Playground) -> Vec<ClientSummary> {
    let cards = run.brief_view(Some(1), ShownKeys::None).clients;
    let mut rows = vec![Vec::new(); cards.len()];
    for row in run.requests() {
        rows[row.client.index()].push(row);
    }
    cards.iter().zip(rows).map(|(card, rows)| summary(card.id, &rows)).collect()
}

fn summary(id: ClientId, rows: &[&RequestRow]) -> ClientSummary {
    let durations: Vec<u128> = rows.iter().filter_map(|row| duration(row)).map(u128::from).collect();
    let average = |sum: u128| sum.checked_div(durations.len() as u128);
    let mean = average(durations.iter().sum());
    let variance = mean.and_then(|mean| average(durations.iter().map(|one| one.abs_diff(mean).pow(2)).sum()));
    let request = |row: &&RequestRow| RequestSummary {
        number: row.seq,
        text: row.read.map_or_else(|| row.command.to_string(), |read| format!("{} by {read}", row.command)),
        at: row.asked.at.0,
        duration: duration(row),
        answer: row.answer.as_ref().map(LastAnswer::text),
        phrase: row.answer.as_ref().and_then(|answer| Phrase::of_label(&answer.text())).map(|phrase| json!(phrase)),
        is_ok: row.answer.as_ref().map(LastAnswer::is_ok),
    };
    ClientSummary {
        id: id.to_string(),
        requests: rows.len(),
        answered: durations.len(),
        mean: mean.and_then(|mean| mean.try_into().ok()),
        deviation: variance.and_then(|variance| variance.isqrt().try_into().ok()),
        latest: rows.iter().rev().take(LATEST).map(request).collect(),
    }
}

/// The messages of a request, in the order in which they were sent.
pub(crate) fn messages(run: &Playground, client: &str, request: u64) -> Result<Vec<RequestMessage>, Notice> {
    let origin = (client.parse::<ClientId>()?, request);
    let row = run.requests().into_iter().rfind(|row| (row.client, row.seq) == origin);
    let row = row.ok_or_else(|| {
        notice!(
            "presenter.no-request"(client = origin.0, request),
            "{client} has not sent a request {request} in this run"
        )
    })?;
    let end = run.steps().min(row.asked.steps + MAX_STEPS);
    let traced = run.trace_request(origin, row.asked.steps..=end).map_err(|why| why.0)?.messages;
    let mut messages: Vec<_> = traced.iter().take(MAX_MESSAGES).map(describe).collect();
    let is_open = row.ended.is_none_or(|ended| ended.steps > end)
        || traced.iter().any(|message| matches!(message.fate, MessageFate::InFlight | MessageFate::Held));
    let has_too_many_messages = traced.len() > MAX_MESSAGES;
    let continues_past_end = is_open && end < run.steps();
    if has_too_many_messages || continues_past_end {
        let Notice { text, kind } = notice!(
            "presenter.history-ends"(messages = MAX_MESSAGES, steps = MAX_STEPS),
            "A history ends after {messages} messages or {steps} steps, so later ones are missing."
        );
        let at = messages.last().map_or(0, |last| last.at);
        messages.push(RequestMessage { at, text, text_kind: Some(kind), ..RequestMessage::default() });
    }
    Ok(messages)
}

fn describe(message: &TracedMessage) -> RequestMessage {
    let TracedMessage { id, sent, view, fate } = message;
    let is_between_nodes = matches!((id.from, id.to), (Process::Node(_), Process::Node(_)));
    let fields = if is_between_nodes { &view.facts[..] } else { &[] };
    let phrases = if is_between_nodes {
        fields.iter().map(|fact| json!(fact.phrases().unwrap_or_default())).collect()
    } else {
        vec![json!(Phrase::of_label(&view.label).as_slice())]
    };
    let content = MessageContent {
        kind: view.kind.to_string(),
        is_duplicate: id.copy > 0,
        label: (!is_between_nodes).then(|| view.label.clone()),
        fields: fields.iter().map(|fact| (fact.name.to_string(), shortened(fact.value.clone()))).collect(),
        phrases,
    };
    let has_arrived = match fate {
        MessageFate::InFlight | MessageFate::Held => None,
        MessageFate::Arrived(_) => Some(true),
        MessageFate::Lost(_) => Some(false),
    };
    let fate = fate_of(message);
    RequestMessage {
        at: sent.0,
        from: id.from.to_string(),
        to: id.to.to_string(),
        text: text_of(&content),
        text_kind: None,
        content: Some(content),
        fate: fate.text,
        fate_kind: Some(fate.kind),
        has_arrived,
    }
}

fn text_of(MessageContent { kind, is_duplicate, label, fields, .. }: &MessageContent) -> String {
    let fields: Vec<_> = fields.iter().map(|(name, value)| format!("{name} {value}")).collect();
    let details = label.clone().unwrap_or_else(|| fields.join(", "));
    shortened(format!("{kind}{}: {details}", if *is_duplicate { " (duplicate)" } else { "" }))
}

fn shortened(mut text: String) -> String {
    if let Some((end, _)) = text.char_indices().nth(MAX_LETTERS) {
        text.replace_range(end.., "…");
    }
    text
}

fn fate_of(TracedMessage { id, sent, fate, .. }: &TracedMessage) -> Notice {
    match fate {
        MessageFate::InFlight => notice!("presenter.fate.in-flight"(), "on its way"),
        MessageFate::Held => notice!("presenter.fate.held"(to = id.to), "waits: {to} is paused"),
        MessageFate::Arrived(at) => notice!("presenter.fate.arrived"(delay = at.since(*sent)), "arrived after {delay}"),
        MessageFate::Lost(LossReason::Random) => notice!("presenter.fate.lost"(), "lost in the network"),
        MessageFate::Lost(LossReason::Cut) => notice!("presenter.fate.cut"(), "lost: the link was cut"),
        MessageFate::Lost(LossReason::Down) => notice!("presenter.fate.down"(to = id.to), "lost: {to} was down"),
        MessageFate::Lost(LossReason::Manual) => notice!("presenter.fate.dropped"(), "lost: a step dropped it"),
    }
}

#[cfg(test)]
#[path = "requests_tests.rs"]
mod tests;
