//! Finds the fields of a request by their values, where their names don't say what they are.
//!
//! Every Raft has to send the previous entry's index and term, the term of each entry, and the candidate's last index
//! and term. So if exactly one field behaves like one of these in the whole run, it is that one.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::{InferredField, Sample};
use crate::addons::tester::checker::{Dialect, Field, Kind};

/// An AppendEntries that has entries.
struct Batch<'a> {
    term: i64,
    body: &'a Value,
    entries: &'a [Value],
}

/// Marks the program's own numbers as meaning nothing, in requests that leave out a position of zero. Until some
/// request has shown the position under a known name, any of these numbers might be it.
pub(super) fn beside_omitted_zeros(samples: &[Sample<'_>], dialect: &Dialect) -> Vec<InferredField> {
    let mut paths = BTreeSet::new();
    for (kind, position) in [
        (Kind::Append, ["prevLogIndex", "prevLogTerm"]),
        (Kind::Vote, ["lastLogIndex", "lastLogTerm"]),
        (Kind::PreVote, ["lastLogIndex", "lastLogTerm"]),
    ] {
        let bodies = samples.iter().filter(|sample| sample.packet.is_request(kind)).map(|sample| sample.body);
        let has_position = |body: &&Value| position.iter().all(|field| dialect.meanings(body).contains(field));
        let Some(complete) = bodies.clone().find(has_position) else { continue };
        for body in bodies.filter(|body| body["type"] == complete["type"] && !has_position(body)) {
            paths.extend(dialect.unknown_numbers(body));
        }
    }
    paths.into_iter().map(|path| InferredField { path, meaning: Field::Nothing }).collect()
}

/// The meanings that make every AppendEntries readable, or none at all.
pub(super) fn of_append_entries(samples: &[Sample<'_>], dialect: &Dialect) -> Vec<InferredField> {
    let requests: Vec<&Sample<'_>> = samples.iter().filter(|sample| sample.packet.is_request(Kind::Append)).collect();
    if requests.iter().all(|request| dialect.can_read(request.body)) {
        return Vec::new();
    }
    let Some(meanings) = find_append_fields(&requests) else { return Vec::new() };
    let mut inferred = Vec::new();
    for (path, meaning) in meanings {
        inferred.extend(name_for_each_type(&requests, &path, meaning, dialect));
    }
    inferred
}

/// The paths of the fields of an AppendEntries. Returns `None` unless exactly one path fits each field.
fn find_append_fields(requests: &[&Sample<'_>]) -> Option<Vec<(String, Field)>> {
    let is_list_of_objects = |value: &Value| value.get(0).is_some_and(Value::is_object);
    let list = only(paths_in(requests.iter().map(|request| request.body), is_list_of_objects))?;
    let mut batches = Vec::new();
    for request in requests {
        if let Some(Value::Array(entries)) = value_at(request.body, &list)
            && !entries.is_empty()
        {
            batches.push(Batch { term: request.packet.meaning.term, body: request.body, entries });
        }
    }

    let entry_numbers = paths_in(batches.iter().flat_map(|batch| batch.entries), Value::is_number);
    let entry_term = only(entry_numbers.into_iter().filter(|path| is_entry_term(path, &batches)))?;

    let request_numbers = paths_in(batches.iter().map(|batch| batch.body), Value::is_number);
    let possible_logs = request_numbers.iter().filter_map(|path| Some((path, log_if_prev_index(path, &batches)?)));
    let (prev_index, log) = only(possible_logs)?;

    // With the log rebuilt, `prevLogTerm` is the number that always equals the term of the entry at `prevLogIndex`.
    let names_term_of_previous = |path: &&String| {
        batches.iter().all(|batch| {
            let previous = number_at(batch.body, prev_index).and_then(|index| log.get(&index));
            previous.is_none_or(|entry| number_at(entry, &entry_term) == number_at(batch.body, path))
        })
    };
    let prev_term = only(request_numbers.iter().filter(names_term_of_previous))?;

    Some(vec![
        (prev_index.clone(), Field::PrevLogIndex),
        (prev_term.clone(), Field::PrevLogTerm),
        (format!("{list}.{entry_term}"), Field::Term),
        (list, Field::Entries),
    ])
}

/// In this run, each entry is first sent by the leader that created it. Only a dummy entry has a lower term.
fn is_entry_term(path: &str, batches: &[Batch<'_>]) -> bool {
    let first_term = batches.first().map_or(0, |batch| batch.term);
    let mut seen = BTreeSet::new();
    let mut terms = BTreeSet::new();
    for batch in batches {
        for entry in batch.entries.iter().filter(|entry| seen.insert(entry.to_string())) {
            match number_at(entry, path) {
                Some(term) if term == batch.term => _ = terms.insert(term),
                Some(term) if term < first_term && terms.is_empty() => {}
                _ => return false,
            }
        }
    }
    // A constant could equal one term by coincidence.
    terms.len() > 1
}

/// The entries by index, if taking `path` for `prevLogIndex` puts only one entry at each index and leaves no holes.
fn log_if_prev_index<'a>(path: &str, batches: &[Batch<'a>]) -> Option<BTreeMap<i64, &'a Value>> {
    let mut log = BTreeMap::new();
    for batch in batches {
        let prev_index = number_at(batch.body, path)?;
        for (index, entry) in (prev_index + 1..).zip(batch.entries) {
            if *log.entry(index).or_insert(entry) != entry {
                return None;
            }
        }
    }
    let (first, _) = log.first_key_value()?;
    let (last, _) = log.last_key_value()?;
    let has_holes = usize::try_from(last - first + 1) != Ok(log.len());
    (!has_holes).then_some(log)
}

/// The meanings that make every RequestVote readable, or none at all. The entries must be readable already.
pub(super) fn of_request_vote(samples: &[Sample<'_>], dialect: &Dialect) -> Vec<InferredField> {
    let requests: Vec<&Sample<'_>> = samples.iter().filter(|sample| sample.packet.is_campaign()).collect();
    if requests.iter().all(|request| dialect.can_read(request.body)) {
        return Vec::new();
    }

    let logs: Vec<CandidateLog> = requests.iter().map(|request| candidate_log(request, samples)).collect();
    let numbers = paths_in(requests.iter().map(|request| request.body), Value::is_number);
    let values = |path: &str| -> Vec<i64> {
        requests.iter().map(|request| number_at(request.body, path).unwrap_or(0)).collect()
    };

    // The program may count its entries from another number than the paper, but always from the same one.
    let is_last_index = |path: &&String| {
        let offsets: BTreeSet<i64> =
            values(path).into_iter().zip(&logs).map(|(value, log)| value - log.last_index).collect();
        matches!(Vec::from_iter(offsets)[..], [-1..=1])
    };
    let is_last_term = |path: &&String| {
        values(path).into_iter().zip(&logs).all(|(value, log)| log.last_term.is_none_or(|term| value == term))
    };
    let Some(last_index) = only(numbers.iter().filter(is_last_index)) else { return Vec::new() };
    let Some(last_term) = only(numbers.iter().filter(is_last_term)) else { return Vec::new() };

    let mut inferred = name_for_each_type(&requests, last_index, Field::LastLogIndex, dialect);
    inferred.extend(name_for_each_type(&requests, last_term, Field::LastLogTerm, dialect));
    inferred
}

struct CandidateLog {
    last_index: i64,
    /// `None` for an empty log.
    last_term: Option<i64>,
}

/// The log of a candidate. In this run, a follower has stored all entries that have reached it before it campaigns.
fn candidate_log(request: &Sample<'_>, samples: &[Sample<'_>]) -> CandidateLog {
    let has_reached_it = |sample: &&Sample<'_>| {
        let has_arrived = sample.arrival.is_some_and(|arrival| arrival < request.departure);
        sample.packet.is_request(Kind::Append) && sample.packet.to == request.packet.from && has_arrived
    };
    let batches = samples.iter().filter(has_reached_it).map(|sample| sample.packet.meaning);
    let newest = batches.filter(|meaning| meaning.has_entries()).max_by_key(|meaning| meaning.end_index);
    CandidateLog { last_index: newest.map_or(0, |last| last.end_index), last_term: newest.map(|last| last.term) }
}

/// Names a field in each type of request, unless the checker already reads it that way. The type is part of the name,
/// because the same field may mean something else in another RPC.
fn name_for_each_type(requests: &[&Sample<'_>], path: &str, meaning: Field, dialect: &Dialect) -> Vec<InferredField> {
    let unreadable = requests.iter().filter(|request| !dialect.can_read(request.body));
    let types: BTreeSet<&str> = unreadable.map(|request| request.body["type"].as_str().unwrap_or_default()).collect();
    if meaning.is_suggested_by(path) {
        return Vec::new();
    }
    let full_path = |name: &str| if name.is_empty() { path.to_string() } else { format!("{name}.{path}") };
    types.into_iter().map(|name| InferredField { path: full_path(name), meaning }).collect()
}

/// The paths of all wanted values in these objects and in the objects nested in them, such as `Args.Index`.
fn paths_in<'a>(objects: impl Iterator<Item = &'a Value>, is_wanted: fn(&Value) -> bool) -> BTreeSet<String> {
    let mut paths = BTreeSet::new();
    for (key, value) in objects.filter_map(Value::as_object).flatten() {
        if is_wanted(value) && key != "msg_id" {
            paths.insert(key.clone());
        }
        paths.extend(paths_in(vec![value].into_iter(), is_wanted).iter().map(|inner| format!("{key}.{inner}")));
    }
    paths
}

fn value_at<'a>(object: &'a Value, path: &str) -> Option<&'a Value> {
    path.split('.').try_fold(object, |object, key| object.get(key))
}

/// Numbers too large for an index or a term count as missing, so that arithmetic on them can't overflow.
fn number_at(object: &Value, path: &str) -> Option<i64> {
    let number = value_at(object, path)?.as_i64()?;
    i32::try_from(number).is_ok().then_some(number)
}

fn only<T>(candidates: impl IntoIterator<Item = T>) -> Option<T> {
    let mut candidates = candidates.into_iter();
    let first = candidates.next()?;
    candidates.next().is_none().then_some(first)
}
