//! What happens to a request that is in the log twice? A real node applies the entries, with sessions or without.

use super::draft::{Draft, DraftChoice};
use super::draw::Draw;
use super::question::AnswerForm;
use super::raft_node::{ApplyResult, RaftNode};
use super::wording::{Wording, say};
use crate::kv::{Command, Request};
use crate::types::ClientId;

/// One for each entry. None of them looks like a serial number.
const VALUES: [u64; 7] = [10, 20, 30, 40, 50, 60, 70];

/// A request in the log.
#[derive(Clone, Copy, PartialEq, Eq)]
struct LoggedRequest {
    client: u8,
    serial: u64,
    /// What it puts. 0 for a delete.
    value: u64,
}

impl LoggedRequest {
    fn command(self) -> Command {
        let key = "x".into();
        match self.value {
            0 => Command::Delete { key },
            value => Command::Put { key, value: value.to_string().as_str().into() },
        }
    }
}

/// What a node does with each entry, and the value of x afterwards: 0 if it has none.
fn apply(log: &[LoggedRequest], has_sessions: bool, overwrites: bool) -> (Vec<ApplyResult>, u64) {
    let mut node = RaftNode::alone(has_sessions);
    let mut results = Vec::new();
    let mut value = 0;
    for request in log {
        let result =
            node.apply(Request::new(ClientId(request.client), request.serial, request.command()).for_store(overwrites));
        if matches!(result, ApplyResult::Executed { is_ok: true }) {
            value = request.value;
        }
        results.push(result);
    }
    (results, value)
}

/// Why the entry at this place has this result.
fn explain(log: &[LoggedRequest], place: usize, result: ApplyResult) -> Wording {
    let LoggedRequest { client, value, .. } = log[place];
    let index = place + 1;
    let first = log.iter().position(|request| *request == log[place]).unwrap_or(place) + 1;
    let effect = match (result, value) {
        (ApplyResult::Repeated { is_ok }, _) => {
            let reply = if is_ok {
                say!("retry.repeats.success", "The session still holds the reply, a success.")
            } else {
                say!("retry.repeats.failure", "The session still holds the reply, a failure.")
            };
            say!("retry.repeats", "Entry {index} repeats entry {first}, so it is not executed.", index, first) + reply
        }
        (ApplyResult::Outdated, _) => say!(
            "retry.outdated",
            "Entry {index} is not executed, since {client}'s session holds a higher serial number.",
            index,
            client = ClientId(client)
        ),
        (ApplyResult::Executed { is_ok: true }, 0) => say!("retry.deletes", "Entry {index} deletes x.", index),
        (ApplyResult::Executed { is_ok: true }, _) => {
            say!("retry.sets", "Entry {index} sets x to {value}.", index, value)
        }
        (ApplyResult::Executed { is_ok: false }, 0) => {
            say!("retry.delete-fails", "Entry {index} fails, since x has no value at that point.", index)
        }
        (ApplyResult::Executed { is_ok: false }, _) => {
            say!("retry.put-fails", "Entry {index} fails, since x has a value at that point.", index)
        }
    };
    let is_executed_again = first < index && matches!(result, ApplyResult::Executed { .. });
    if is_executed_again {
        return say!("retry.executed-again", "Without sessions, a retry is executed like a new request.") + effect;
    }
    effect
}

fn draw_log(draw: &mut Draw, level: u8) -> Vec<LoggedRequest> {
    let mut log: Vec<LoggedRequest> = Vec::new();
    let mut latest_serials = [0; 3];
    let mut values = VALUES;
    draw.shuffle(&mut values);
    while log.len() < usize::from(level) + 4 {
        if log.len() >= 2 && draw.between(0, 2) == 0 {
            // A client retries only its latest request, but at the highest level the network delays a copy.
            let earlier = draw.pick(&log);
            if level == 3 || earlier.serial == latest_serials[usize::from(earlier.client) - 1] {
                log.push(earlier);
            }
            continue;
        }
        let client = draw.pick(&[1, 2, 3][..if level == 3 { 3 } else { 2 }]);
        let serial = &mut latest_serials[usize::from(client) - 1];
        *serial += 1;
        let deletes = level > 1 && !log.is_empty() && draw.between(0, 2) == 0;
        log.push(LoggedRequest { client, serial: *serial, value: if deletes { 0 } else { values[log.len()] } });
    }
    log
}

/// A choice for each entry: is its reply a success? `None` if the answer does not depend on whether there are sessions.
fn reply_choices(log: &[LoggedRequest], has_sessions: bool, overwrites: bool) -> Option<Vec<DraftChoice>> {
    let (results, _) = apply(log, has_sessions, overwrites);
    let (other_results, _) = apply(log, !has_sessions, overwrites);
    let succeeds =
        |result| matches!(result, ApplyResult::Executed { is_ok: true } | ApplyResult::Repeated { is_ok: true });
    let sessions_matter = (0..log.len()).any(|place| succeeds(results[place]) != succeeds(other_results[place]));
    if !sessions_matter {
        return None;
    }

    let mut choices = Vec::new();
    for (place, result) in results.iter().enumerate() {
        let id = say!("retry.entry", "entry {index}", index = place + 1);
        let reason = explain(log, place, *result);
        choices.push(DraftChoice { id, is_right: succeeds(*result), reason });
    }
    Some(choices)
}

/// A choice for each value in the log: does x end up with it? `None` if the answer does not depend on whether there are
/// sessions, or is too easy for the level.
fn value_choices(log: &[LoggedRequest], has_sessions: bool, overwrites: bool, level: u8) -> Option<Vec<DraftChoice>> {
    let (results, final_value) = apply(log, has_sessions, overwrites);
    let (_, other_value) = apply(log, !has_sessions, overwrites);
    let sessions_matter = final_value != other_value;
    // The highest level is about a copy that arrives after a later request of its client.
    let is_too_easy = level == 3 && !results.contains(&ApplyResult::Outdated);
    if !sessions_matter || is_too_easy {
        return None;
    }

    let last_change = results.iter().rposition(|result| *result == ApplyResult::Executed { is_ok: true })?;
    let mut choices = Vec::new();
    for value in [0].into_iter().chain(VALUES) {
        let Some(last_with_value) = log.iter().rposition(|request| request.value == value) else { continue };
        // Translators: The answer that x has no value.
        let id = if value == 0 { say!("retry.no-value", "none") } else { Wording::plain(value) };
        let is_right = value == final_value;

        let place = if is_right { last_change } else { last_with_value };
        let effect = explain(log, place, results[place]);
        let reason = effect
            + say!("retry.last-change", "The last change to x comes from entry {index}.", index = last_change + 1);
        choices.push(DraftChoice { id, is_right, reason });
    }
    Some(choices)
}

pub(super) fn draw(draw: &mut Draw, level: u8) -> Option<Draft<Wording>> {
    let has_sessions = level == 3 || draw.pick_once(&[true, true, false]);
    let overwrites = level == 1;
    let log = draw_log(draw, level);

    let (form, question, choices) = if level == 2 {
        let choices = reply_choices(&log, has_sessions, overwrites)?;
        (
            AnswerForm::Several,
            say!("retry.question.replies", "For which entries is the reply to the client a success?"),
            choices,
        )
    } else {
        let choices = value_choices(&log, has_sessions, overwrites, level)?;
        (AnswerForm::One, say!("retry.question.value", "Which value does x have in the end?"), choices)
    };

    let sessions = if has_sessions {
        say!("retry.sessions", "The state machine keeps a session for each client.")
    } else {
        say!("retry.no-sessions", "The state machine keeps no sessions.")
    };
    let rule = if overwrites {
        say!("retry.put-overwrites", "A put overwrites the value.")
    } else {
        say!("retry.put-can-fail", "A put fails if x has a value, and a delete fails if it has none.")
    };
    let situation = say!("retry.situation", "These entries are committed, and x has no value before them.");
    let text = situation + rule + sessions + question;

    let event = |request: &LoggedRequest| {
        say!(
            "retry.event",
            "{client}, serial number {serial}: {command}.",
            client = ClientId(request.client),
            serial = request.serial,
            command = request.command()
        )
    };
    Some(Draft { events: log.iter().map(event).collect(), ..Draft::new(text, form, choices) })
}
