//! Tells which message of Figure 2 a body is. Its fields decide, and its name only where they leave a doubt.

use serde_json::Value;

use super::fields::{Dialect, Field, Fields, plain, small_number};

/// A message between two nodes, with the program's own numbers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Message {
    Vote {
        term: i64,
        last_index: i64,
        last_term: i64,
        is_pre: bool,
    },
    Append(Append),
    Snapshot {
        term: i64,
    },
    /// `is_vote` is false if the answer does not tell which request it answers. Go's `omitempty` leaves out a `false`.
    Answer {
        term: Option<i64>,
        is_yes: Option<bool>,
        is_vote: bool,
        matched: Option<i64>,
    },
    /// For example a request that a follower forwards.
    Other {
        /// None in an answer.
        term: Option<i64>,
        has_entries: bool,
    },
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Append {
    pub(super) term: i64,
    pub(super) prev_index: i64,
    pub(super) prev_term: i64,
    /// The term of each entry.
    pub(super) entries: Vec<i64>,
    pub(super) commit: Option<i64>,
}

impl Message {
    pub(super) fn read(body: &Value, dialect: &Dialect) -> Message {
        let fields = Fields::of(body, dialect);
        let is_answer = is_answer(body, &fields);
        let known = if is_answer { answer(&fields) } else { request(&fields, dialect) };
        known.unwrap_or_else(|| {
            let listed = fields.get(Field::Entries).and_then(Value::as_array).map(Vec::as_slice);
            let has_entries = |list: &&[Value]| list.first().is_some_and(|first| entry_term(first, dialect).is_some());
            let term = fields.number(Field::Term).filter(|_| !is_answer);
            Message::Other { term, has_entries: fields.other_lists.iter().chain(&listed).any(has_entries) }
        })
    }
}

const VOTE_NAMES: [&str; 2] = ["requestvote", "voterequest"];
const APPEND_NAMES: [&str; 3] = ["appendentr", "appendreq", "heartbeat"];

fn is_answer(body: &Value, fields: &Fields<'_>) -> bool {
    const ENDINGS: [&str; 7] = ["res", "resp", "response", "reply", "result", "ok", "ack"];
    // Some programs put all fields into every message, so that a request has `"in_reply_to":0` and `"success":false`.
    let answers_id = body.get("in_reply_to").is_some_and(|id| !id.is_null() && id != 0);
    let has_verdict = fields.get(Field::VoteGranted).or(fields.get(Field::Success)).is_some();
    let is_request = fields.is_named(&VOTE_NAMES) && fields.get(Field::LastLogIndex).is_some()
        || fields.is_named(&APPEND_NAMES) && fields.get(Field::PrevLogIndex).is_some();
    let is_named_so = fields.names.iter().any(|name| ENDINGS.iter().any(|ending| name.ends_with(ending)));
    is_named_so || if is_request { answers_id && has_verdict } else { answers_id || has_verdict }
}

fn answer(fields: &Fields<'_>) -> Option<Message> {
    let granted = fields.flag(Field::VoteGranted);
    let success = fields.flag(Field::Success);
    let is_vote = fields.is_named(&["vote"]) || granted.is_some() && success.is_none();
    let is_yes = if is_vote { granted.or(success) } else { success };
    let is_known = is_yes.is_some() || is_vote || fields.is_named(&APPEND_NAMES) || fields.is_named(&["snapshot"]);
    is_known.then_some(Message::Answer {
        term: fields.number(Field::Term),
        is_yes,
        is_vote,
        matched: fields.number(Field::MatchIndex),
    })
}

fn request(fields: &Fields<'_>, dialect: &Dialect) -> Option<Message> {
    // Go's `omitempty` leaves out each 0, and a heartbeat may have no position.
    let number =
        |field| fields.number(field).or((!fields.has_strangers || fields.is_named(&["heartbeat"])).then_some(0));
    let has = |field| fields.get(field).is_some();
    let term = fields.number(Field::Term)?;
    let has_previous = has(Field::PrevLogIndex) || has(Field::PrevLogTerm);
    let has_last = has(Field::LastLogIndex) || has(Field::LastLogTerm);
    if fields.is_named(&["snapshot"]) || has(Field::LastIncludedIndex) && !has_previous && !has_last {
        Some(Message::Snapshot { term })
    } else if fields.is_named(&VOTE_NAMES) || has_last && (!has_previous || fields.is_named(&["vote"])) {
        if !fields.is_named(&["vote"]) && (has(Field::Entries) || fields.is_named(&APPEND_NAMES)) {
            return None;
        }
        let is_pre = fields.flag(Field::PreVote) == Some(true)
            || fields.is_named(&["prevote"])
            || fields.names.iter().any(|name| dialect.named(name) == Some(Field::PreVote));
        let last_index = number(Field::LastLogIndex)?;
        let last_term = number(Field::LastLogTerm)?;
        Some(Message::Vote { term, last_index, last_term, is_pre })
    } else if has_previous || fields.is_named(&APPEND_NAMES) {
        let entries = match fields.get(Field::Entries) {
            Some(Value::Array(list)) => list.iter().map(|entry| entry_term(entry, dialect)).collect::<Option<_>>()?,
            None | Some(Value::Null) if fields.other_lists.iter().all(|list| list.is_empty()) => Vec::new(),
            one => vec![entry_term(one?, dialect)?],
        };
        let prev_index = number(Field::PrevLogIndex)?;
        let prev_term = number(Field::PrevLogTerm)?;
        Some(Message::Append(Append { term, prev_index, prev_term, entries, commit: number(Field::LeaderCommit) }))
    } else {
        None
    }
}

/// An entry is an object with a term, or a list in which the term is the only number or has a place that the user
/// names.
fn entry_term(entry: &Value, dialect: &Dialect) -> Option<i64> {
    match entry {
        Value::Array(list) => {
            let is_term = |(place, value): &(usize, &Value)| {
                dialect.meaning(&format!("entry{place}"), value) == Some(Field::Term)
            };
            match list.iter().filter(|value| value.is_number()).filter_map(small_number).collect::<Vec<_>>()[..] {
                [term] => Some(term),
                _ => small_number(list.iter().enumerate().find(is_term)?.1),
            }
        }
        Value::Object(object) => {
            let is_term = |(name, value): &(&String, &Value)| dialect.meaning(&plain(name), value) == Some(Field::Term);
            let ends_so = |(name, _): &(&String, &Value)| plain(name).contains("term");
            small_number(object.iter().find(is_term).or_else(|| object.iter().find(ends_so))?.1)
        }
        _ => None,
    }
}
