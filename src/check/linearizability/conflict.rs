//! Finds a minimal conflict in a history that is not linearizable.
//!
//! If the answer of a request is ignored, the request counts as one with an unknown outcome. That allows more orders,
//! never fewer. So if no order explains the answers of a few requests, whatever the outcomes of all others, then no
//! order explains the whole history.
//!
//! Some conflicts are long by nature. In the default store, puts and deletes alternate. If no get shows a value,
//! only the number of all puts and deletes reveals that one of them is wrong.

use std::cell::Cell;

use super::history::{Answer, History, Op};
use super::key_history::{KeyHistory, may_write};
use super::limit::Limit;
use super::search::{SearchResult, search};

/// Among this many requests, all pairs are tried, and each request is removed on its own.
const FEW: usize = 300;

/// The places of requests about one key whose answers no order explains. Without any one of them there is an order, as
/// far as the limit suffices to tell. `blocked_at`: about when the first wrong answer came. Also returns whether
/// it has sufficed.
pub(super) fn find_minimal(
    history: &History,
    overwrites: bool,
    places: &[usize],
    blocked_at: u64,
    limit: Limit<'_>,
) -> (Vec<usize>, bool) {
    let end = |place: &usize| history.requests[*place].returned.as_ref().map(|(end, _)| *end);
    let mut answered: Vec<usize> = places.iter().copied().filter(|place| end(place).is_some()).collect();
    answered.sort_by_key(|place| (end(place), *place));
    let guess = answered.partition_point(|place| end(place) <= Some(blocked_at));
    let reducer = Reducer::new(history, overwrites, places, limit);
    let mut conflict = reducer.reduce(&answered, guess);
    conflict.sort_by_key(|place| (history.requests[*place].call, *place));
    (conflict, !reducer.gave_up.get() && reducer.steps_left.get() > 0)
}

/// Whether a store in which puts overwrite could have given the answers of a few requests about one key, with some
/// outcome of all others.
pub(super) fn fits_overwriting(history: &History, conflict: &[usize]) -> bool {
    let is_same_key = |place: &usize| history.requests[*place].key == history.requests[conflict[0]].key;
    let places: Vec<usize> = (0..history.requests.len()).filter(is_same_key).collect();
    !Reducer::new(history, true, &places, u64::MAX.into()).is_conflict(conflict)
}

struct Reducer<'a> {
    history: &'a History,
    overwrites: bool,
    /// The places of the deletes and of the puts that may have taken effect, in the order of their calls.
    deletes: Vec<usize>,
    puts: Vec<usize>,
    /// The value of each put and its index in `puts`, sorted.
    values: Vec<(&'a str, usize)>,
    limit: Limit<'a>,
    steps_left: Cell<u64>,
    gave_up: Cell<bool>,
}

impl<'a> Reducer<'a> {
    fn new(history: &'a History, overwrites: bool, places: &[usize], limit: Limit<'a>) -> Self {
        let mut writes: Vec<usize> =
            places.iter().copied().filter(|place| may_write(&history.requests[*place])).collect();
        writes.sort_by_key(|place| history.requests[*place].call);
        let mut deletes = Vec::new();
        let mut puts = Vec::new();
        let mut values = Vec::new();
        for place in writes {
            if let Op::Put(value) = &history.requests[place].op {
                values.push((&**value, puts.len()));
                puts.push(place);
            } else {
                deletes.push(place);
            }
        }
        values.sort_unstable();
        Reducer {
            history,
            overwrites,
            deletes,
            puts,
            values,
            limit,
            steps_left: Cell::new(limit.steps),
            gave_up: Cell::new(false),
        }
    }

    /// `answered`: a conflict, in the order of the returns. Probably the first `guess` of them are one, too.
    fn reduce(&self, answered: &[usize], guess: usize) -> Vec<usize> {
        // First cut off what follows the first wrong answer, and then what precedes the conflict.
        let conflict = &answered[..least_count(answered.len(), guess, |count| self.is_conflict(&answered[..count]))];
        if conflict.len() > FEW
            && let Some(small) = self.find_small(conflict)
        {
            return small;
        }
        let last = |count: usize| &conflict[conflict.len() - count..];
        let conflict = last(least_count(conflict.len(), 1, |count| self.is_conflict(last(count))));
        // The last request is in every conflict that is left. Often it contradicts only one or two others.
        let small = if conflict.len() <= FEW { self.find_small(conflict) } else { None };
        let mut is_conflict = |fewer: &[usize]| (self.steps_left.get() > 0).then(|| self.is_conflict(fewer));
        remove_needless(small.unwrap_or_else(|| conflict.to_vec()), &mut is_conflict)
    }

    /// A conflict of the last request with none or one other, or with two if there are few; later ones are tried first.
    fn find_small(&self, answered: &[usize]) -> Option<Vec<usize>> {
        let (last, others) = answered.split_last()?;
        let twos = others.iter().rev().map(|one| vec![*one, *last]);
        let count = if answered.len() <= FEW { others.len() } else { 0 };
        let threes =
            (0..count).rev().flat_map(|two| (0..two).rev().map(move |one| vec![others[one], others[two], *last]));
        let all = std::iter::once(vec![*last]).chain(twos).chain(threes);
        all.take_while(|_| self.steps_left.get() > 0).find(|small| self.is_conflict(small))
    }

    /// Whether no order explains the answers of these requests. False if the steps do not suffice to tell.
    fn is_conflict(&self, selected: &[usize]) -> bool {
        let left = self.steps_left.get();
        if left == 0 || (self.limit.is_out_of_time)() {
            self.steps_left.set(0);
            return false;
        }
        let mut selected = selected.to_vec();
        selected.sort_unstable();
        let is_selected = |place: usize| selected.binary_search(&place).is_ok();
        let places = self.with_useful_writes(&selected);
        // One hard search must leave steps for the others.
        let (result, steps) = search(
            &KeyHistory::with_answers(self.history, self.overwrites, &places, &is_selected),
            self.limit.at_most(left / 2),
        );
        self.steps_left.set(left.saturating_sub(steps + places.len() as u64));
        self.gave_up.set(self.gave_up.get() || matches!(result, SearchResult::GivenUp));
        matches!(result, SearchResult::NoOrder(_))
    }

    /// Adds to sorted places the other requests that can help to explain their answers. They are so few that the cost
    /// of a search does not depend on the length of the history.
    ///
    /// An answer needs at most one delete and one put before it, and an earlier call is at least as good as a later
    /// one. So the first deletes and puts suffice, and for each get one more put of its value.
    fn with_useful_writes(&self, selected: &[usize]) -> Vec<usize> {
        let is_other = |place: &usize| selected.binary_search(place).is_err();
        let mut places = selected.to_vec();
        places.extend(self.deletes.iter().copied().filter(is_other).take(selected.len()));
        let first_puts = (0..self.puts.len()).filter(|at| is_other(&self.puts[*at])).take(selected.len());
        let later = first_puts.inspect(|at| places.push(self.puts[*at])).last().map_or(0, |at| at + 1);
        let found = |place: &usize| match &self.history.requests[*place].returned {
            Some((_, Answer::Value(value))) => Some(&**value),
            _ => None,
        };
        let mut found: Vec<&str> = selected.iter().filter_map(found).collect();
        found.sort_unstable();
        for gets in found.chunk_by(|one, other| one == other) {
            let start = self.values.partition_point(|put| *put < (gets[0], later));
            let same = self.values[start..].iter().take_while(|(value, _)| *value == gets[0]);
            places.extend(same.map(|(_, at)| self.puts[*at]).filter(is_other).take(gets.len()));
        }
        places.sort_unstable();
        places
    }
}

/// Removes halves, then quarters and so on, so that a few needed requests among many cost only a few searches.
/// `is_conflict` gives nothing when it has no steps left.
pub(super) fn remove_needless(
    mut conflict: Vec<usize>,
    is_conflict: &mut dyn FnMut(&[usize]) -> Option<bool>,
) -> Vec<usize> {
    let mut length = conflict.len();
    while length > 1 {
        length = if conflict.len() <= FEW { 1 } else { length.min(conflict.len()) / 2 };
        let mut at = 0;
        while at < conflict.len() {
            let without = [&conflict[..at], &conflict[conflict.len().min(at + length)..]].concat();
            match is_conflict(&without) {
                Some(true) => conflict = without,
                Some(false) => at += length,
                None => return conflict,
            }
        }
    }
    conflict
}

/// The least count for which `is_true` holds. It must hold for `most` and every count above the least. The steps away
/// from the guess double until they pass that count; the rest is a binary search.
pub(super) fn least_count(most: usize, mut guess: usize, mut is_true: impl FnMut(usize) -> bool) -> usize {
    let mut low = 0;
    let mut high = most;
    let mut step = 1_usize;
    guess = guess.min(most.saturating_sub(1));
    while low < high {
        if !(low..high).contains(&guess) {
            guess = low.midpoint(high);
            step = most;
        }
        if is_true(guess) {
            high = guess;
            guess = guess.saturating_sub(step);
        } else {
            low = guess + 1;
            guess += step;
        }
        step = most.min(2 * step);
    }
    low
}
