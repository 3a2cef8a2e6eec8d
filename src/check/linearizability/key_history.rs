//! The input of the search in `search.rs`: the requests about one key, with numbers in place of their values.

use std::collections::HashMap;

use super::history::{Answer, History, Op, Request};

/// A value of the key, as a number.
pub(super) type Value = u32;
/// The key has no value.
pub(super) const ABSENT: Value = 0;
/// Stands for all values that no get has found. No answer can tell them apart.
pub(super) const UNREAD: Value = 1;
/// The values that some get has found are numbered from here.
const FIRST_READ: Value = 2;

/// What an answer reveals about the key before and after the request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Constraint {
    /// A get or a delete found nothing: the key was absent and stays so.
    Absent,
    /// A put succeeded: the key has this value now. Unless puts overwrite, it was absent before.
    Wrote(Value),
    /// A get found this value, which the key keeps.
    Has(Value),
    /// A put was refused: the key had some value and keeps it.
    Present,
    /// A delete succeeded: the key had some value and is absent now.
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
    /// The index in [`KeyHistory::answered`].
    pub(super) request: usize,
    pub(super) is_return: bool,
    pub(super) time: u64,
}

/// A put or a delete with an unknown outcome. It may take effect at any time after its call, or never.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) struct UnknownWrite {
    pub(super) call: u64,
    /// The place of the request in the history.
    pub(super) place: usize,
}

/// The puts with an unknown outcome that write the same value.
#[derive(Debug)]
pub(super) struct PutGroup {
    pub(super) value: Value,
    /// In the order of their calls.
    pub(super) puts: Vec<UnknownWrite>,
}

/// The requests about one key, prepared for the search.
#[derive(Debug)]
pub(super) struct KeyHistory {
    pub(super) answered: Vec<Answered>,
    /// The calls and returns of `answered`, in the order of time.
    pub(super) events: Vec<Event>,
    /// In the order of their calls.
    pub(super) unknown_deletes: Vec<UnknownWrite>,
    /// Sorted by value.
    pub(super) unknown_puts: Vec<PutGroup>,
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
    /// Prepares the requests at `places`. Only the answers at the selected places need an explanation; all other
    /// requests count as having an unknown outcome.
    pub(super) fn with_answers(
        history: &History,
        overwrites: bool,
        places: &[usize],
        is_selected: &dyn Fn(usize) -> bool,
    ) -> KeyHistory {
        let read_values = number_read_values(history, places, is_selected);
        let value_of = |text: &str| read_values.get(text).copied().unwrap_or(UNREAD);
        let mut answered = Vec::new();
        let mut events = Vec::new();
        let mut unknown_deletes = Vec::new();
        let mut unknown_puts = Vec::new();
        for &place in places {
            let request = &history.requests[place];
            if let Some((end, answer)) = &request.returned
                && is_selected(place)
            {
                let constraint = match (&request.op, answer) {
                    (Op::Put(value), Answer::Done) => Constraint::Wrote(value_of(value)),
                    (_, Answer::Done) => Constraint::Deleted,
                    (_, Answer::NotFound) => Constraint::Absent,
                    (_, Answer::Value(value)) => Constraint::Has(value_of(value)),
                    (_, Answer::Exists) => Constraint::Present,
                };
                let index = answered.len();
                answered.push(Answered { place, constraint, end: *end });
                events.extend([
                    Event { request: index, is_return: false, time: request.call },
                    // The search relies on each return coming after its call, even in a malformed history.
                    Event { request: index, is_return: true, time: (*end).max(request.call) },
                ]);
            } else if may_write(request) {
                let write = UnknownWrite { call: request.call, place };
                match &request.op {
                    Op::Put(value) => unknown_puts.push((value_of(value), write)),
                    _ => unknown_deletes.push(write),
                }
            }
        }
        // Calls come before returns of the same time: such requests overlap.
        events.sort_by_key(|event| (event.time, event.is_return, event.request));
        unknown_deletes.sort_unstable();
        let unknown_puts = group_by_value(unknown_puts);
        let value_count = FIRST_READ as usize + read_values.len();
        KeyHistory { answered, events, unknown_deletes, unknown_puts, value_count, overwrites }
    }

    /// The request of the event with this index.
    #[inline]
    pub(super) fn request_at(&self, event: usize) -> Answered {
        self.answered[self.events[event].request]
    }
}

/// Numbers the values that the selected gets have found.
fn number_read_values<'a>(
    history: &'a History,
    places: &[usize],
    is_selected: &dyn Fn(usize) -> bool,
) -> HashMap<&'a str, Value> {
    let mut numbers: HashMap<&str, Value> = HashMap::new();
    for &place in places {
        if let Some((_, Answer::Value(value))) = &history.requests[place].returned
            && is_selected(place)
        {
            let next = FIRST_READ + u32::try_from(numbers.len()).unwrap_or(u32::MAX - FIRST_READ);
            numbers.entry(value).or_insert(next);
        }
    }
    numbers
}

fn group_by_value(mut puts: Vec<(Value, UnknownWrite)>) -> Vec<PutGroup> {
    puts.sort_unstable();
    let group = |same: &[(Value, UnknownWrite)]| {
        let (value, _) = same[0];
        PutGroup { value, puts: same.iter().map(|(_, put)| *put).collect() }
    };
    puts.chunk_by(|(one, _), (other, _)| one == other).map(group).collect()
}
