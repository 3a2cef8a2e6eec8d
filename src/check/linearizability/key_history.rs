//! The requests about one key, prepared for the search.

use std::collections::HashMap;

use super::history::{Answer, History, Op, Request};

/// A value of the key as a number: 0 if the key is absent, 1 for all values that no get has found.
pub(super) type Value = u32;

/// What an answer reveals about the key before and after the request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Constraint {
    /// The key was absent, and has this value now; 0 if it is still absent. A put that overwrites may also find a
    /// value.
    Absent(Value),
    /// The key had this value and keeps it.
    Has(Value),
    /// The key had some value and keeps it.
    Present,
    /// The key had some value and is absent now.
    Deleted,
}

/// A request whose answer must be explained.
#[derive(Clone, Copy, Debug)]
pub(super) struct Answered {
    /// The place of the request in the history.
    pub(super) place: usize,
    pub(super) constraint: Constraint,
    /// The time of the return.
    pub(super) end: u64,
}

/// The call or the return of an answered request.
#[derive(Clone, Copy, Debug)]
pub(super) struct Event {
    /// The place in [`KeyHistory::answered`].
    pub(super) request: usize,
    pub(super) is_return: bool,
    pub(super) time: u64,
}

/// The requests about one key, prepared for the search.
#[derive(Debug)]
pub(super) struct KeyHistory {
    pub(super) answered: Vec<Answered>,
    /// The calls and returns of `answered`, in the order of time.
    pub(super) events: Vec<Event>,
    /// Deletes with an unknown outcome: the times of their calls, in order, and their places in the history.
    pub(super) unknown_deletes: Vec<(u64, usize)>,
    /// The same for puts with an unknown outcome, by value.
    pub(super) unknown_puts: Vec<(Value, Vec<(u64, usize)>)>,
    /// All values are below this number.
    pub(super) value_count: usize,
    /// Whether puts overwrite.
    pub(super) overwrites: bool,
}

/// Whether a request may have changed its key. A refused one has not.
pub(super) fn may_write(request: &Request) -> bool {
    request.op != Op::Get && request.returned.as_ref().is_none_or(|(_, answer)| *answer == Answer::Done)
}

impl KeyHistory {
    /// Requires an explanation only for the answers of the selected places. All other requests count as requests with
    /// an unknown outcome.
    pub(super) fn with_answers(
        history: &History,
        overwrites: bool,
        places: &[usize],
        is_selected: &dyn Fn(usize) -> bool,
    ) -> KeyHistory {
        let mut values: HashMap<&str, Value> = HashMap::new();
        let requests = || places.iter().map(|place| (*place, &history.requests[*place]));
        for (place, request) in requests() {
            if let Some((_, Answer::Value(value))) = &request.returned
                && is_selected(place)
            {
                let next = u32::try_from(values.len()).unwrap_or(u32::MAX - 2) + 2;
                values.entry(value).or_insert(next);
            }
        }
        let value_of = |text: &str| values.get(text).copied().unwrap_or(1);
        let mut result = KeyHistory {
            answered: Vec::new(),
            events: Vec::new(),
            unknown_deletes: Vec::new(),
            unknown_puts: Vec::new(),
            value_count: values.len() + 2,
            overwrites,
        };
        let mut unknown_puts: Vec<(Value, (u64, usize))> = Vec::new();
        for (place, request) in requests() {
            if let Some((end, answer)) = request.returned.as_ref().filter(|_| is_selected(place)) {
                let constraint = match (&request.op, answer) {
                    (Op::Put(value), Answer::Done) => Constraint::Absent(value_of(value)),
                    (_, Answer::NotFound) => Constraint::Absent(0),
                    (_, Answer::Value(value)) => Constraint::Has(value_of(value)),
                    (_, Answer::Exists) => Constraint::Present,
                    (_, Answer::Done) => Constraint::Deleted,
                };
                let index = result.answered.len();
                result.answered.push(Answered { place, constraint, end: *end });
                result.events.extend([
                    Event { request: index, is_return: false, time: request.call },
                    Event { request: index, is_return: true, time: (*end).max(request.call) },
                ]);
                continue;
            }
            match &request.op {
                _ if !may_write(request) => {}
                Op::Put(value) => unknown_puts.push((value_of(value), (request.call, place))),
                _ => result.unknown_deletes.push((request.call, place)),
            }
        }
        // Calls come before returns of the same time: such requests overlap.
        result.events.sort_by_key(|event| (event.time, event.is_return, event.request));
        result.unknown_deletes.sort_unstable();
        unknown_puts.sort_unstable();
        let by_value = unknown_puts.chunk_by(|one, other| one.0 == other.0);
        result.unknown_puts = by_value.map(|same| (same[0].0, same.iter().map(|(_, put)| *put).collect())).collect();
        result
    }
}
