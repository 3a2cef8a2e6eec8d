//! The simulated clients of a room with their requests, for `steer`. The run must be [recorded](Playground::record).
//!
//! The summaries go out with every overview, so they are small. The messages of one request need a replay, and are
//! found only when a presenter selects it.

use super::wire::{ClientSummary, RequestMessage, RequestSummary};
use crate::check::RequestRow;
use crate::kv::ShownKeys;
use crate::playground::Playground;
use crate::playground::request_trace::{MessageFate, TracedMessage};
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
pub(crate) fn messages(run: &Playground, client: &str, request: u64) -> Result<Vec<RequestMessage>, String> {
    let origin = (client.parse::<ClientId>()?, request);
    let row = run.requests().into_iter().rfind(|row| (row.client, row.seq) == origin);
    let row = row.ok_or_else(|| format!("{client} has not sent a request {request} in this run"))?;
    let end = run.steps().min(row.asked.steps + MAX_STEPS);
    let traced = run.trace_request(origin, row.asked.steps..=end).map_err(|why| why.0)?.messages;
    let mut messages: Vec<_> = traced.iter().take(MAX_MESSAGES).map(describe).collect();
    let is_open = row.ended.is_none_or(|ended| ended.steps > end)
        || traced.iter().any(|message| matches!(message.fate, MessageFate::InFlight | MessageFate::Held));
    let has_too_many_messages = traced.len() > MAX_MESSAGES;
    let continues_past_end = is_open && end < run.steps();
    if has_too_many_messages || continues_past_end {
        let text =
            format!("A history ends after {MAX_MESSAGES} messages or {MAX_STEPS} steps, so later ones are missing.");
        let at = messages.last().map_or(0, |last| last.at);
        messages.push(RequestMessage { at, text, ..RequestMessage::default() });
    }
    Ok(messages)
}

fn describe(TracedMessage { id, sent, view, fate }: &TracedMessage) -> RequestMessage {
    let content = match (id.from, id.to) {
        (Process::Node(_), Process::Node(_)) => {
            view.facts.iter().map(|fact| format!("{} {}", fact.name, fact.value)).collect::<Vec<_>>().join(", ")
        }
        _ => view.label.clone(),
    };
    let mut text = format!("{}{}: {content}", view.kind, if id.copy > 0 { " (duplicate)" } else { "" });
    if let Some((end, _)) = text.char_indices().nth(MAX_LETTERS) {
        text.replace_range(end.., "…");
    }
    let has_arrived = match fate {
        MessageFate::InFlight | MessageFate::Held => None,
        MessageFate::Arrived(_) => Some(true),
        MessageFate::Lost(_) => Some(false),
    };
    let fate = match fate {
        MessageFate::InFlight => "on its way".to_string(),
        MessageFate::Held => format!("waits: {} is paused", id.to),
        MessageFate::Arrived(at) => format!("arrived after {}", at.since(*sent)),
        MessageFate::Lost(LossReason::Random) => "lost in the network".to_string(),
        MessageFate::Lost(LossReason::Cut) => "lost: the link was cut".to_string(),
        MessageFate::Lost(LossReason::Down) => format!("lost: {} was down", id.to),
        MessageFate::Lost(LossReason::Manual) => "lost: a step dropped it".to_string(),
    };
    RequestMessage { at: sent.0, from: id.from.to_string(), to: id.to.to_string(), text, fate, has_arrived }
}

#[cfg(test)]
#[path = "requests_tests.rs"]
mod tests;
