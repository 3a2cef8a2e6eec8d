//! Classifies a JSON body as one of Raft's messages. Its fields decide, and its name helps where they leave a doubt.
//!
//! Whatever can't be read with confidence is left unread, be it the log in a request or the whole message. That can
//! only make the checker miss a violation, whereas a wrong guess could make it accuse a correct program.

use serde_json::Value;

use super::Dialect;
use super::fields::Fields;
use super::outcome::{Outcome, read_outcome};
use super::spelling::{Field, bounded_integer, guess_field, normalize};

/// A message between two nodes, with the program's own indexes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Message {
    Vote {
        term: i64,
        last_index: i64,
        last_term: i64,
        is_pre: bool,
    },
    /// A RequestVote whose description of the candidate's log can't be read.
    UnreadableVote {
        term: i64,
        is_pre: bool,
    },
    Append(Append),
    /// An AppendEntries whose entries or position can't be read.
    UnreadableAppend {
        term: i64,
    },
    Snapshot {
        term: i64,
    },
    Reply(Reply),
    /// For example, a client request that a follower forwards.
    Other {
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
    /// Its `voteGranted`, should its request turn out to be a RequestVote.
    pub(super) vote: Outcome,
    /// Its `success`, should its request turn out to be any other.
    pub(super) success: Outcome,
    /// Whether it is recognizably a reply to a RequestVote. If false, it may be a reply to any kind of request.
    pub(super) is_vote: bool,
    /// Whether its name or its fields connect it to Raft. If they don't, only its `in_reply_to` can.
    pub(super) looks_like_raft: bool,
    pub(super) match_index: Option<i64>,
}

impl Reply {
    /// Whether it says yes to the kind of request that it looks like a reply to.
    pub(super) fn looks_positive(&self) -> bool {
        let outcome = if self.is_vote { self.vote } else { self.success };
        outcome == Outcome::Yes
    }
}

impl Message {
    pub(super) fn read(body: &Value, dialect: &Dialect) -> Message {
        // Nodes may forward the requests of clients to each other, and the responses.
        if is_for_or_from_client(body) {
            return Message::Other { term: None, has_entries: false };
        }
        let fields = Fields::of(body, dialect);
        if is_reply(body, &fields) {
            return Message::Reply(read_reply(body, &fields, dialect));
        }
        read_request(&fields, dialect).unwrap_or_else(|| Message::Other {
            term: fields.number(Field::Term),
            has_entries: has_list_of_entries(&fields, dialect),
        })
    }
}

/// Whether a body has the type of a client's request or of a response to one.
pub(super) fn is_for_or_from_client(body: &Value) -> bool {
    ["read", "read_ok", "write", "write_ok", "error"].iter().any(|name| body["type"] == *name)
}

/// Parts of the normalized names that programs give to RequestVote and AppendEntries.
const VOTE_NAMES: [&str; 2] = ["requestvote", "voterequest"];
const APPEND_NAMES: [&str; 3] = ["appendentr", "appendreq", "heartbeat"];
const REPLY_SUFFIXES: [&str; 16] = [
    "res", "resp", "response", "rsp", "reply", "result", "ok", "ack", "success", "failure", "fail", "failed",
    "granted", "denied", "accepted", "rejected",
];
/// What the name of a request ends with, as opposed to that of some other message about it, such as `heartbeat_seen`.
const REQUEST_ENDINGS: [&str; 10] =
    ["vote", "entries", "entry", "heartbeat", "req", "request", "args", "rpc", "msg", "message"];

/// Whether a message is a reply of any kind, judging by its name, its `in_reply_to` and its result.
fn is_reply(body: &Value, fields: &Fields<'_>) -> bool {
    if fields.name_ends_with(&REPLY_SUFFIXES) {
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

fn read_reply(body: &Value, fields: &Fields<'_>, dialect: &Dialect) -> Reply {
    // A program that puts all fields into every message has both flags, and then only the name tells them apart.
    let has_only_vote_flag = fields.has(Field::VoteGranted) && !fields.has(Field::Success);
    let is_named_as_other = fields.name_contains(&APPEND_NAMES) || fields.name_contains(&["snapshot"]);
    let is_vote = fields.name_contains(&["vote"]) || (has_only_vote_flag && !is_named_as_other);
    Reply {
        term: fields.number(Field::Term),
        vote: read_outcome(body, fields, dialect, Field::VoteGranted),
        success: read_outcome(body, fields, dialect, Field::Success),
        is_vote,
        looks_like_raft: is_vote || is_named_as_other || fields.has(Field::Success),
        match_index: fields.number(Field::MatchIndex),
    }
}

/// Reads an InstallSnapshot, RequestVote or AppendEntries. Returns `None` if the message is none of these.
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

    // Without any of Figure 2's fields, only an unmistakable name makes it a request.
    let has_request_fields = has_previous_entry || has_last_entry || fields.has(Field::Entries);
    if !has_request_fields && !fields.name_ends_with(&REQUEST_ENDINGS) {
        return None;
    }

    let name_mentions_vote = fields.name_contains(&["vote"]);
    let is_named_as_append = fields.name_contains(&APPEND_NAMES);
    // If a message has both a last and a previous entry, only its name can make it a RequestVote.
    let has_vote_fields = if has_previous_entry { has_last_entry && name_mentions_vote } else { has_last_entry };
    let is_named_as_vote = fields.name_contains(&VOTE_NAMES);
    if is_named_as_vote || has_vote_fields {
        // This is an AppendEntries in which "last" may mean the previous entry or the end of the leader's log.
        let is_append = !name_mentions_vote && (fields.has(Field::Entries) || is_named_as_append);
        if is_append {
            return Some(append_without_position(term, fields, dialect));
        }
        let is_pre = is_pre_vote(fields, dialect);
        // A RequestVote has no previous entry, so a program that speaks of one means the last.
        let position = if has_last_entry || !has_previous_entry {
            read_position(fields, Field::LastLogIndex, Field::LastLogTerm)
        } else {
            read_position(fields, Field::PrevLogIndex, Field::PrevLogTerm)
        };
        return match position {
            Some((last_index, last_term)) => Some(Message::Vote { term, last_index, last_term, is_pre }),
            None => is_named_as_vote.then_some(Message::UnreadableVote { term, is_pre }),
        };
    }

    if has_previous_entry || is_named_as_append {
        let append = read_append(term, fields, dialect).map(Message::Append);
        return Some(append.unwrap_or_else(|| append_without_position(term, fields, dialect)));
    }
    None
}

fn is_pre_vote(fields: &Fields<'_>, dialect: &Dialect) -> bool {
    let has_flag = fields.get(Field::PreVote).is_some_and(|flag| flag == true || flag == 1);
    let user_calls_it_pre_vote = fields.names.iter().any(|name| dialect.named(name) == Some(Field::PreVote));
    has_flag || fields.name_contains(&["prevote"]) || user_calls_it_pre_vote
}

fn read_append(term: i64, fields: &Fields<'_>, dialect: &Dialect) -> Option<Append> {
    let (prev_index, prev_term) = read_position(fields, Field::PrevLogIndex, Field::PrevLogTerm)?;
    let entries = read_entry_terms(fields, dialect)?;
    Some(Append { term, prev_index, prev_term, entries, commit: number_or_omitted_zero(fields, Field::LeaderCommit) })
}

/// An AppendEntries that can't be read in full. If it has no entries, its position doesn't matter, because a heartbeat
/// proves nothing about a log.
fn append_without_position(term: i64, fields: &Fields<'_>, dialect: &Dialect) -> Message {
    if read_entry_terms(fields, dialect).is_some_and(|entries| entries.is_empty()) {
        Message::Append(Append { term, prev_index: 0, prev_term: 0, entries: Vec::new(), commit: None })
    } else {
        Message::UnreadableAppend { term }
    }
}

/// The index and the term of the entry that a request names.
fn read_position(fields: &Fields<'_>, index: Field, term: Field) -> Option<(i64, i64)> {
    Some((number_or_omitted_zero(fields, index)?, number_or_omitted_zero(fields, term)?))
}

fn read_entry_terms(fields: &Fields<'_>, dialect: &Dialect) -> Option<Vec<i64>> {
    let term_of = |entry| entry_term(entry, &fields.path_of_entries, dialect);
    let entries = fields.get(Field::Entries).unwrap_or(&Value::Null);
    let own_terms = match entries {
        _ if fields.is_ambiguous(Field::Entries) => None,
        Value::Array(list) => list.iter().map(term_of).collect(),
        // This is a heartbeat, unless the entries are in a list with an unfamiliar name.
        Value::Null => fields.unknown_lists.iter().all(|list| list.is_empty()).then(Vec::new),
        single_entry => term_of(single_entry).map(|term| vec![term]),
    };
    own_terms.or_else(|| read_list_of_terms(fields))
}

/// The terms of entries that are sent as two parallel lists, one of commands and one of terms.
fn read_list_of_terms(fields: &Fields<'_>) -> Option<Vec<i64>> {
    let terms = fields.entry_terms?;
    let named_entries = fields.get(Field::Entries).and_then(Value::as_array).map(Vec::as_slice);
    let mut other_lists = fields.unknown_lists.iter().copied().chain(named_entries);
    if !other_lists.any(|commands| commands.len() == terms.len()) {
        return None;
    }
    terms.iter().map(bounded_integer).collect()
}

/// The value of a numeric field in a request, or `None` if it is in doubt.
///
/// A missing field counts as 0, because Go's `omitempty` leaves out zeros. But if the message has unknown fields, one
/// of them may hold the real value. Heartbeats are exempt, as they may have no position.
fn number_or_omitted_zero(fields: &Fields<'_>, field: Field) -> Option<i64> {
    if fields.is_ambiguous(field) {
        return None;
    }
    if let Some(number) = fields.number(field) {
        return Some(number);
    }
    let is_omitted = !fields.has_unknown_fields() || fields.name_contains(&["heartbeat"]);
    is_omitted.then_some(0)
}

/// Whether any list in the message, under whatever name, begins with something that has a term.
fn has_list_of_entries(fields: &Fields<'_>, dialect: &Dialect) -> bool {
    let entries = fields.get(Field::Entries).and_then(Value::as_array).map(Vec::as_slice);
    let lists = fields.unknown_lists.iter().copied().chain(entries);
    lists.filter_map(|list| list.first()).any(|first| entry_term(first, &[], dialect).is_some())
}

/// The term of a log entry, which a program may encode as an object or as a list. Returns `None` if none can be found.
/// `path` leads to the list of entries.
fn entry_term(entry: &Value, path: &[String], dialect: &Dialect) -> Option<i64> {
    let named = |key: &str| dialect.named_at(&[path, &[normalize(key)]].concat());
    let term = match entry {
        Value::Array(items) => {
            let numbers: Vec<&Value> = items.iter().filter(|item| item.is_number()).collect();
            if let [only_number] = numbers[..] {
                only_number
            } else {
                // The user has to name the position, as in `--field entry3=term`.
                let place = (0..items.len()).find(|place| named(&format!("entry{place}")) == Some(Field::Term))?;
                &items[place]
            }
        }
        Value::Object(object) => {
            let mut unnamed = object.iter().filter(|(key, _)| named(key).is_none());
            let named_by_user = object.iter().find(|(key, _)| named(key) == Some(Field::Term));
            let guessed = unnamed.clone().find(|(key, value)| guess_field(&normalize(key), value) == Some(Field::Term));
            // An entry has only one term, so a name such as `CommandTerm` is good enough.
            let mentions_term = unnamed.find(|(key, _)| normalize(key).contains("term"));
            let (_, term) = named_by_user.or(guessed).or(mentions_term)?;
            term
        }
        _ => return None,
    };
    bounded_integer(term)
}

impl Dialect {
    /// Whether a RequestVote or an AppendEntries can be read in full.
    pub(crate) fn can_read(&self, request: &Value) -> bool {
        !matches!(Message::read(request, self), Message::UnreadableVote { .. } | Message::UnreadableAppend { .. })
    }
}
