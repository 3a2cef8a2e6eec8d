//! Classifies a JSON body as one of Raft's messages. Its fields decide, and its name helps where they leave a doubt.
//!
//! A body that can't be read with confidence becomes [`Message::Other`]. That makes the referee check less, whereas a
//! wrong guess could make it accuse a correct program.

use serde_json::Value;

use super::fields::{Dialect, Field, Fields, bounded_integer, normalize};

/// A message between two nodes, with the program's own indexes.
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
    Reply(Reply),
    /// For example, a client request that a follower forwards.
    Other {
        /// Always `None` if the message looks like a reply.
        term: Option<i64>,
        /// Whether any of its lists begins with something that looks like a log entry.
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

/// A reply to any of Raft's requests.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Reply {
    pub(super) term: Option<i64>,
    /// `voteGranted` or `success`. It may be missing, for example because Go's `omitempty` leaves out a `false`.
    pub(super) result: Option<bool>,
    /// Whether it is recognizably a reply to a RequestVote. If false, it may be a reply to any kind of request.
    pub(super) is_vote: bool,
    pub(super) match_index: Option<i64>,
}

impl Reply {
    pub(super) fn is_positive(&self) -> bool {
        self.result == Some(true)
    }
}

impl Message {
    pub(super) fn read(body: &Value, dialect: &Dialect) -> Message {
        let fields = Fields::of(body, dialect);
        let is_reply = is_reply(body, &fields);
        let recognized =
            if is_reply { read_reply(&fields).map(Message::Reply) } else { read_request(&fields, dialect) };
        recognized.unwrap_or_else(|| Message::Other {
            term: if is_reply { None } else { fields.number(Field::Term) },
            has_entries: has_list_of_entries(&fields, dialect),
        })
    }
}

/// Parts of the normalized names that programs give to RequestVote and AppendEntries.
const VOTE_NAMES: [&str; 2] = ["requestvote", "voterequest"];
const APPEND_NAMES: [&str; 3] = ["appendentr", "appendreq", "heartbeat"];
const REPLY_SUFFIXES: [&str; 7] = ["res", "resp", "response", "reply", "result", "ok", "ack"];

/// Whether a message is a reply of any kind, judging by its name, its `in_reply_to` and its result.
fn is_reply(body: &Value, fields: &Fields<'_>) -> bool {
    let is_named_as_reply = fields.names.iter().any(|name| REPLY_SUFFIXES.iter().any(|suffix| name.ends_with(suffix)));
    if is_named_as_reply {
        return true;
    }
    // Some programs put all fields into every message, so a request can have `"in_reply_to":0` and `"success":false`.
    // A message that has both the name and the fields of a request therefore needs both signs of a reply.
    let refers_to_request = body.get("in_reply_to").is_some_and(|id| !id.is_null() && id != 0);
    let has_result = fields.has(Field::VoteGranted) || fields.has(Field::Success);
    let looks_like_request_vote = fields.name_contains(&VOTE_NAMES) && fields.has(Field::LastLogIndex);
    let looks_like_append = fields.name_contains(&APPEND_NAMES) && fields.has(Field::PrevLogIndex);
    if looks_like_request_vote || looks_like_append {
        refers_to_request && has_result
    } else {
        refers_to_request || has_result
    }
}

/// Returns `None` if neither the fields nor the name of a reply connect it to Raft.
fn read_reply(fields: &Fields<'_>) -> Option<Reply> {
    let vote_granted = fields.flag(Field::VoteGranted);
    let success = fields.flag(Field::Success);
    // A program that puts all fields into every message has both flags, and then only the name tells them apart.
    let has_only_vote_flag = vote_granted.is_some() && success.is_none();
    let is_vote = fields.name_contains(&["vote"]) || has_only_vote_flag;
    let result = if is_vote { vote_granted.or(success) } else { success };

    let is_part_of_raft =
        result.is_some() || is_vote || fields.name_contains(&APPEND_NAMES) || fields.name_contains(&["snapshot"]);
    if !is_part_of_raft {
        return None;
    }
    Some(Reply { term: fields.number(Field::Term), result, is_vote, match_index: fields.number(Field::MatchIndex) })
}

/// Reads an InstallSnapshot, RequestVote or AppendEntries. Returns `None` if the message is none of these, or if a
/// value that the checks need can't be found.
///
/// Programs add fields of their own, such as a `lastLogIndex` in an AppendEntries, so no single field decides the kind.
fn read_request(fields: &Fields<'_>, dialect: &Dialect) -> Option<Message> {
    let term = fields.number(Field::Term)?;
    let has_previous_entry = fields.has(Field::PrevLogIndex) || fields.has(Field::PrevLogTerm);
    let has_last_entry = fields.has(Field::LastLogIndex) || fields.has(Field::LastLogTerm);

    let has_snapshot_fields = fields.has(Field::LastIncludedIndex) && !has_previous_entry && !has_last_entry;
    if fields.name_contains(&["snapshot"]) || has_snapshot_fields {
        return Some(Message::Snapshot { term });
    }

    let name_mentions_vote = fields.name_contains(&["vote"]);
    let is_named_as_append = fields.name_contains(&APPEND_NAMES);
    // If a message has both a last and a previous entry, only its name can make it a RequestVote.
    let has_vote_fields = has_last_entry && (!has_previous_entry || name_mentions_vote);
    if fields.name_contains(&VOTE_NAMES) || has_vote_fields {
        // This may be an AppendEntries that calls its previous entry "last". The referee doesn't guess.
        let may_be_append = !name_mentions_vote && (fields.has(Field::Entries) || is_named_as_append);
        return if may_be_append { None } else { read_request_vote(term, fields, dialect) };
    }

    if has_previous_entry || is_named_as_append {
        return read_append(term, fields, dialect).map(Message::Append);
    }
    None
}

fn read_request_vote(term: i64, fields: &Fields<'_>, dialect: &Dialect) -> Option<Message> {
    let user_calls_it_pre_vote = fields.names.iter().any(|name| dialect.named(name) == Some(Field::PreVote));
    let is_pre =
        fields.flag(Field::PreVote) == Some(true) || fields.name_contains(&["prevote"]) || user_calls_it_pre_vote;
    let last_index = number_or_omitted_zero(fields, Field::LastLogIndex)?;
    let last_term = number_or_omitted_zero(fields, Field::LastLogTerm)?;
    Some(Message::Vote { term, last_index, last_term, is_pre })
}

fn read_append(term: i64, fields: &Fields<'_>, dialect: &Dialect) -> Option<Append> {
    let entries = match fields.get(Field::Entries) {
        Some(Value::Array(list)) => list.iter().map(|entry| entry_term(entry, dialect)).collect::<Option<_>>()?,
        None | Some(Value::Null) => {
            // This is a heartbeat, unless the entries are in a list with an unfamiliar name.
            if fields.unknown_lists.iter().any(|list| !list.is_empty()) {
                return None;
            }
            Vec::new()
        }
        Some(single_entry) => vec![entry_term(single_entry, dialect)?],
    };
    Some(Append {
        term,
        prev_index: number_or_omitted_zero(fields, Field::PrevLogIndex)?,
        prev_term: number_or_omitted_zero(fields, Field::PrevLogTerm)?,
        entries,
        commit: number_or_omitted_zero(fields, Field::LeaderCommit),
    })
}

/// The value of a numeric field in a request.
///
/// A missing field counts as 0, because Go's `omitempty` leaves out zeros. But if the message has unknown fields, one
/// of them may hold the real value, so the result is `None`. Heartbeats are exempt, as they may have no position.
fn number_or_omitted_zero(fields: &Fields<'_>, field: Field) -> Option<i64> {
    if let Some(number) = fields.number(field) {
        return Some(number);
    }
    let is_omitted = !fields.has_unknown_fields || fields.name_contains(&["heartbeat"]);
    is_omitted.then_some(0)
}

/// Whether any list in the message, under whatever name, begins with something that has a term.
fn has_list_of_entries(fields: &Fields<'_>, dialect: &Dialect) -> bool {
    let entries = fields.get(Field::Entries).and_then(Value::as_array).map(Vec::as_slice);
    let lists = fields.unknown_lists.iter().copied().chain(entries);
    lists.filter_map(|list| list.first()).any(|first| entry_term(first, dialect).is_some())
}

/// The term of a log entry, which a program may encode as an object or as a list. Returns `None` if none can be found.
fn entry_term(entry: &Value, dialect: &Dialect) -> Option<i64> {
    let is_term = |name: &str, value: &Value| dialect.meaning(name, value) == Some(Field::Term);
    match entry {
        Value::Array(items) => {
            let numbers: Vec<i64> = items.iter().filter(|item| item.is_number()).filter_map(bounded_integer).collect();
            if let [only_number] = numbers[..] {
                return Some(only_number);
            }
            // Otherwise the user has to name the position, as in `--field entry3=term`.
            let (_, term) = items.iter().enumerate().find(|(index, item)| is_term(&format!("entry{index}"), item))?;
            bounded_integer(term)
        }
        Value::Object(object) => {
            let exact_match = object.iter().find(|(name, value)| is_term(&normalize(name), value));
            // An entry has only one term, so a name such as `CommandTerm` is good enough.
            let (_, term) = exact_match.or_else(|| object.iter().find(|(name, _)| normalize(name).contains("term")))?;
            bounded_integer(term)
        }
        _ => None,
    }
}
