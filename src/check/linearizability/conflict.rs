//! Finds a minimal conflict in a history that is not linearizable, with the search in `search.rs`.
//!
//! If the answer of a request is ignored, the request counts as one with an unknown outcome. That allows more orders,
//! never fewer. So if no order explains the answers of a few requests, whatever the outcomes of all others, then no
//! order explains the whole history.
//!
//! Some conflicts are long by nature. In the default store, puts and deletes alternate. If no get shows a value,
//! only the number of all puts and deletes reveals that one of them is wrong.

use super::history::{Answer, History, Op};
use super::key_history::{KeyHistory, may_write};
use super::limit::Limit;
use super::search::{SearchResult, search};
use super::shrink::{least_count, remove_needless};

/// Among up to this many requests, it is affordable to test the last one together with every pair of the others.
const FEW_REQUESTS: usize = 300;

/// The result of [`find_minimal`].
pub(super) struct ReducedConflict {
    /// The places of the requests, in the order of their calls.
    pub(super) requests: Vec<usize>,
    /// Whether the limit sufficed to show that each of them is needed.
    pub(super) is_minimal: bool,
}

/// Finds a few requests whose answers no order explains. `places` are all requests about a key that is known not to be
/// linearizable, and `blocked_at` is about when its first wrong answer came.
pub(super) fn find_minimal(
    history: &History,
    overwrites: bool,
    places: &[usize],
    blocked_at: u64,
    limit: Limit<'_>,
) -> ReducedConflict {
    let end = |place: &usize| history.requests[*place].returned.as_ref().map(|(end, _)| *end);
    let mut answered: Vec<usize> = places.iter().copied().filter(|place| end(place).is_some()).collect();
    answered.sort_by_key(|place| (end(place), *place));
    let returned_by_then = answered.partition_point(|place| end(place) <= Some(blocked_at));
    let mut reducer = Reducer::new(history, overwrites, places, limit);
    let mut requests = reducer.reduce(&answered, returned_by_then);
    requests.sort_by_key(|place| (history.requests[*place].call, *place));
    ReducedConflict { requests, is_minimal: !reducer.gave_up && reducer.has_steps_left() }
}

/// Whether a store in which puts overwrite could have given the answers of a few requests about one key, with some
/// outcome of all others.
pub(super) fn fits_overwriting(history: &History, conflict: &[usize]) -> bool {
    let is_same_key = |place: &usize| history.requests[*place].key == history.requests[conflict[0]].key;
    let places: Vec<usize> = (0..history.requests.len()).filter(is_same_key).collect();
    !Reducer::new(history, true, &places, u64::MAX.into()).is_conflict(conflict)
}

/// Tests sets of answered requests about one key for conflicts. All tests share one budget of steps.
struct Reducer<'a> {
    history: &'a History,
    overwrites: bool,
    /// The places of the deletes that may have taken effect, in the order of their calls.
    deletes: Vec<usize>,
    /// The same for puts.
    puts: Vec<usize>,
    /// The value of each put and its index in `puts`, sorted.
    puts_by_value: Vec<(&'a str, usize)>,
    /// Its steps are those that are left.
    limit: Limit<'a>,
    /// Whether some test has ended without a result.
    gave_up: bool,
}

impl<'a> Reducer<'a> {
    fn new(history: &'a History, overwrites: bool, places: &[usize], limit: Limit<'a>) -> Self {
        let mut writes: Vec<usize> =
            places.iter().copied().filter(|place| may_write(&history.requests[*place])).collect();
        writes.sort_by_key(|place| history.requests[*place].call);
        let mut deletes = Vec::new();
        let mut puts = Vec::new();
        let mut puts_by_value = Vec::new();
        for place in writes {
            if let Op::Put(value) = &history.requests[place].op {
                puts_by_value.push((&**value, puts.len()));
                puts.push(place);
            } else {
                deletes.push(place);
            }
        }
        puts_by_value.sort_unstable();
        Reducer { history, overwrites, deletes, puts, puts_by_value, limit, gave_up: false }
    }

    fn has_steps_left(&self) -> bool {
        self.limit.steps > 0
    }

    /// Shrinks `answered`, which must be a conflict and in the order of the returns. Its first `guess` requests are
    /// probably a conflict too.
    fn reduce(&mut self, answered: &[usize], guess: usize) -> Vec<usize> {
        // Cut off what follows the first wrong answer. After that, every conflict includes the last request.
        let prefix_length = least_count(answered.len(), guess, |count| self.is_conflict(&answered[..count]));
        let prefix = &answered[..prefix_length];
        if prefix.len() > FEW_REQUESTS
            && let Some(small) = self.find_small(prefix)
        {
            return small;
        }

        // Cut off what precedes the conflict.
        let suffix = |count: usize| &prefix[prefix.len() - count..];
        let window = suffix(least_count(prefix.len(), 1, |count| self.is_conflict(suffix(count))));
        let small = if window.len() <= FEW_REQUESTS { self.find_small(window) } else { None };
        let conflict = small.unwrap_or_else(|| window.to_vec());
        remove_needless(conflict, &mut |fewer| self.has_steps_left().then(|| self.is_conflict(fewer)))
    }

    /// Often the last request contradicts only one or two others, or is impossible by itself. This tests it alone, then
    /// with each other request, and then with each pair if there are few. Later requests are tried first.
    fn find_small(&mut self, answered: &[usize]) -> Option<Vec<usize>> {
        let (&last, others) = answered.split_last()?;
        let with_one = others.iter().rev().map(|other| vec![*other, last]);
        let pair_range = if answered.len() <= FEW_REQUESTS { 0..others.len() } else { 0..0 };
        let pairs = pair_range.rev().flat_map(|second| (0..second).rev().map(move |first| (first, second)));
        let with_two = pairs.map(|(first, second)| vec![others[first], others[second], last]);
        for candidate in std::iter::once(vec![last]).chain(with_one).chain(with_two) {
            if !self.has_steps_left() {
                break;
            }
            if self.is_conflict(&candidate) {
                return Some(candidate);
            }
        }
        None
    }

    /// Whether no order explains the answers of these requests. False if the steps do not suffice to tell.
    fn is_conflict(&mut self, selected: &[usize]) -> bool {
        if !self.has_steps_left() || self.limit.must_stop() {
            // Callers only look at the steps to decide whether to go on.
            self.limit.steps = 0;
            return false;
        }
        let mut selected = selected.to_vec();
        selected.sort_unstable();
        let is_selected = |place: usize| selected.binary_search(&place).is_ok();
        let places = self.with_useful_writes(&selected);
        let key_history = KeyHistory::with_answers(self.history, self.overwrites, &places, &is_selected);
        // One hard search must leave steps for the others.
        let (result, steps) = search(&key_history, self.limit.at_most(self.limit.steps / 2));
        self.limit.steps = self.limit.steps.saturating_sub(steps + places.len() as u64);
        self.gave_up |= matches!(result, SearchResult::GivenUp);
        matches!(result, SearchResult::NoOrder(_))
    }

    /// The selected places, which must be sorted, and the other requests that can help to explain their answers. These
    /// are so few that the cost of a search does not depend on the length of the history.
    ///
    /// An answer needs at most one delete and one put before it, and an earlier call is at least as good as a later
    /// one. So the first deletes and puts suffice, and for each get one more put of its value.
    fn with_useful_writes(&self, selected: &[usize]) -> Vec<usize> {
        let is_unselected = |place: &usize| selected.binary_search(place).is_err();
        let mut places = selected.to_vec();
        places.extend(self.deletes.iter().copied().filter(is_unselected).take(selected.len()));

        // All puts before this index are in `places`, so they must not be added again for their values.
        let mut first_untaken = 0;
        let unselected_puts = self.puts.iter().enumerate().filter(|(_, place)| is_unselected(place));
        for (index, place) in unselected_puts.take(selected.len()) {
            places.push(*place);
            first_untaken = index + 1;
        }

        let found_value = |place: &usize| match &self.history.requests[*place].returned {
            Some((_, Answer::Value(value))) => Some(&**value),
            _ => None,
        };
        let mut found_values: Vec<&str> = selected.iter().filter_map(found_value).collect();
        found_values.sort_unstable();
        for gets in found_values.chunk_by(|one, other| one == other) {
            let found = gets[0];
            let start = self.puts_by_value.partition_point(|put| *put < (found, first_untaken));
            let matching = self.puts_by_value[start..].iter().take_while(|(value, _)| *value == found);
            places.extend(matching.map(|(_, index)| self.puts[*index]).filter(is_unselected).take(gets.len()));
        }
        places.sort_unstable();
        places
    }
}
