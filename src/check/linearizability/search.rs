//! Searches for an order of the requests about one key that explains all answers.
//!
//! The search builds the order request by request (Wing and Gong). The next request is one that was called before the
//! first return that is not explained yet. If the same set of requests has led to an absent key before, the search does
//! not continue from it again (Lowe). It remembers only a 128-bit hash of each such set.
//!
//! Most steps leave no choice, because these rules exclude no solution:
//!
//! - **A request that changes nothing comes as early as possible.** Examples are a get of the present value, and a put
//!   that is refused because the key has a value. If a solution contains it later, it can move here: it was called
//!   already, and nothing depends on it.
//! - **Of several deletes, the one that returns first comes first.** Two successful deletes can change places.
//! - **Puts of values that no get has found** follow the same rule.
//! - **A value that no remaining put can write stays** until all gets that found it are in the order.
//!
//! What remains is the choice of the next put if the key is absent. The search begins with the most urgent one: the put
//! whose own return, or the first return of a get that found its value, comes soonest.
//!
//! **If puts overwrite**, the same rules hold, but a put can also follow a value. So the search remembers each set
//! together with the value that it has led to.
//!
//! **A request with an unknown outcome** need not be explained. The search uses one only directly before an answer that
//! needs it, which excludes no solution either. For example, a put makes an absent key present. The next answer either
//! needs that, or contradicts it. So a put that is not needed at once can wait until an answer needs it, because its
//! end is unknown. Some of these requests are interchangeable: all deletes, all puts of one value, and all puts of
//! values that no get has found. An answered request can always replace one with an unknown outcome.

use std::cmp::Reverse;
use std::collections::HashSet;

use crate::rng::StableHasher;

use super::key_history::{Constraint, KeyHistory, Value};
use super::limit::Limit;
use super::lists::Lists;
use super::spare_puts::SparePuts;

/// The result of a search.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum SearchResult {
    /// An order that explains all answers, as places in the history.
    Order(Vec<usize>),
    /// There is no such order. The answers up to about this time show that.
    NoOrder(u64),
    /// The search reached its limit of steps.
    GivenUp,
}

/// The most sets to remember, which take about 200 MB. Beyond that the search forgets all of them, and may repeat work.
const MAX_SEEN: usize = 4_000_000;

/// Work on a few choices is a part of the step that needs it. Work on many counts, so that the steps bound the time.
const ITEMS_PER_STEP: u64 = 8;

/// The next request of the order.
#[derive(Clone, Copy, Debug)]
enum Choice {
    /// An answered request, by the place of its call in the events.
    Answered(usize),
    /// A put with an unknown outcome, by its place in [`KeyHistory::unknown_puts`].
    UnknownPut(usize),
    /// A delete with an unknown outcome.
    UnknownDelete,
}

/// A place in the order with several choices, to which the search can backtrack.
#[derive(Debug)]
struct ChoicePoint {
    /// The length of the order before the choice.
    length: usize,
    /// How many choices were tried. The others are computed again, because to keep them would take quadratic memory.
    tried: usize,
}

struct Search<'a> {
    history: &'a KeyHistory,
    /// The events that are not in the order yet. The head is the place behind the last event.
    events: Lists,
    /// For each value, the gets that found it and are not in the order yet, in the order of their returns. The heads
    /// follow the places of the answered requests.
    readers: Lists,
    spare_puts: SparePuts<'a>,
    /// For each call, the place of its return.
    return_of: Vec<usize>,
    value: Value,
    /// How many deletes with an unknown outcome are in the order.
    deletes_applied: usize,
    /// A Zobrist hash of the set of requests in the order.
    set_hash: u128,
    /// For each value, how many puts are not in the order yet.
    puts_left: Vec<usize>,
    seen: HashSet<u128>,
    /// The order, and the value before each request.
    order: Vec<(Choice, Value)>,
    steps: u64,
}

/// Searches for an order that explains all answers, within a limit. Also returns the steps that it took.
pub(super) fn search(history: &KeyHistory, limit: Limit<'_>) -> (SearchResult, u64) {
    let mut search = Search::new(history);
    (search.run(limit), search.steps)
}

/// The Zobrist key of a request.
fn zobrist_key(kind: u64, index: usize) -> u128 {
    let low = StableHasher::of(&(kind, index));
    let high = StableHasher::of(&(index, kind, "high"));
    u128::from(high) << 64 | u128::from(low)
}

impl<'a> Search<'a> {
    fn new(history: &'a KeyHistory) -> Self {
        let count = history.events.len();
        let mut return_of = vec![0; count];
        let mut calls = vec![0; history.answered.len()];
        let mut events = Lists::new(count + 1);
        let mut readers = Lists::new(history.answered.len() + history.value_count);
        for (at, event) in history.events.iter().enumerate() {
            events.push(count, at);
            if event.is_return {
                return_of[calls[event.request]] = at;
            } else {
                calls[event.request] = at;
            }
            if let (true, Constraint::Has(value)) = (event.is_return, history.answered[event.request].constraint) {
                readers.push(history.answered.len() + value as usize, event.request);
            }
        }
        let mut puts_left = vec![0; history.value_count];
        let answered = history.answered.iter().filter_map(|answered| match answered.constraint {
            Constraint::Absent(value) if value != 0 => Some((value, 1)),
            _ => None,
        });
        for (value, count) in answered.chain(history.unknown_puts.iter().map(|(value, same)| (*value, same.len()))) {
            puts_left[value as usize] += count;
        }
        Search {
            history,
            events,
            readers,
            spare_puts: SparePuts::new(history),
            return_of,
            value: 0,
            deletes_applied: 0,
            set_hash: 0,
            puts_left,
            seen: HashSet::new(),
            order: Vec::new(),
            steps: 0,
        }
    }

    fn run(&mut self, limit: Limit<'_>) -> SearchResult {
        let mut choice_points: Vec<ChoicePoint> = Vec::new();
        let mut blocked_at = 0;
        let mut stop = 0;
        loop {
            let open = self.apply_requests_without_effect();
            if self.events.items(self.history.events.len()).next().is_none() {
                return SearchResult::Order(self.places());
            }
            if self.steps >= stop {
                stop = limit.next_stop(self.steps);
            }
            if self.steps >= stop {
                return SearchResult::GivenUp;
            }
            let choice = match self.choices(&open, 2)[..] {
                [only] => Some(only),
                [most_urgent, ..] if self.is_new_set() => {
                    choice_points.push(ChoicePoint { length: self.order.len(), tried: 1 });
                    Some(most_urgent)
                }
                _ => {
                    blocked_at = blocked_at.max(self.waiting_reader().unwrap_or(self.horizon(&open)));
                    self.backtrack(&mut choice_points)
                }
            };
            let Some(choice) = choice else { return SearchResult::NoOrder(blocked_at) };
            self.apply(choice);
        }
    }

    /// Returns to the last choice point, and gives its most urgent untried choice.
    fn backtrack(&mut self, choice_points: &mut Vec<ChoicePoint>) -> Option<Choice> {
        let ChoicePoint { length, tried } = choice_points.pop()?;
        while self.order.len() > length {
            self.undo();
        }
        let events = self.events.items(self.history.events.len());
        let open: Vec<usize> = events.take_while(|at| !self.history.events[*at].is_return).collect();
        let choices = self.choices(&open, tried + 2);
        if choices.len() > tried + 1 {
            choice_points.push(ChoicePoint { length, tried: tried + 1 });
        }
        self.steps += tried as u64 / ITEMS_PER_STEP;
        Some(choices[tried])
    }

    /// Whether the search has not been here with the same set of requests and the same value.
    fn is_new_set(&mut self) -> bool {
        if self.seen.len() >= MAX_SEEN {
            self.seen.clear();
        }
        self.seen.insert(self.set_hash ^ u128::from(self.value))
    }

    /// Applies the called requests that fit the present value and do not change it. Returns the places of all other
    /// calls before the next return.
    fn apply_requests_without_effect(&mut self) -> Vec<usize> {
        let head = self.history.events.len();
        let mut at = self.events.next(head);
        let mut open = Vec::new();
        while at != head && !self.history.events[at].is_return {
            self.steps += 1;
            let fits = match (self.history.answered[self.history.events[at].request].constraint, self.value) {
                (Constraint::Absent(0), 0) => true,
                (Constraint::Has(wanted), value) => wanted == value,
                (Constraint::Present, value) => value != 0 && !self.history.overwrites,
                (Constraint::Absent(_) | Constraint::Deleted, _) => false,
            };
            let behind = self.events.next(at);
            if fits {
                self.apply(Choice::Answered(at));
                // If `behind` was the return of this request, it is no longer in the list.
                at = if behind == self.return_of[at] { self.events.next(self.events.previous(behind)) } else { behind };
            } else {
                open.push(at);
                at = behind;
            }
        }
        open
    }

    /// The requests that can come next, the most urgent first, at most `count`. `open`: the calls that have no return
    /// yet.
    fn choices(&mut self, open: &[usize], count: usize) -> Vec<Choice> {
        let KeyHistory { answered, events, unknown_deletes, unknown_puts, .. } = self.history;
        let request_of = |at: &usize| answered[events[*at].request];
        if self.waiting_reader().is_some() {
            return Vec::new();
        }
        let horizon = self.horizon(open);
        // Each choice comes with the time of the first return that depends on it, and with its rank if its outcome is
        // unknown.
        let mut choices: Vec<(u64, Option<Reverse<usize>>, Choice)> = Vec::new();
        if self.value != 0 {
            let first = |constraint: Constraint| {
                open.iter().filter(|at| request_of(at).constraint == constraint).min_by_key(|at| request_of(at).end)
            };
            let answered = first(Constraint::Deleted);
            let can_delete = unknown_deletes.get(self.deletes_applied).is_some_and(|(call, _)| *call <= horizon);
            let delete = answered.map(|at| Choice::Answered(*at)).or(can_delete.then_some(Choice::UnknownDelete));
            if !self.history.overwrites {
                return delete.into_iter().collect();
            }
            let end = [answered, first(Constraint::Absent(0))].iter().flatten().map(|at| request_of(at).end).min();
            choices.extend(delete.zip(end).map(|(delete, end)| (end, None, delete)));
        }
        let mut wanted = Vec::new();
        let mut offered = Vec::new();
        let mut unread: Option<(u64, usize)> = None;
        let mut present: Option<u64> = None;
        for at in open {
            let request = request_of(at);
            if let Constraint::Absent(value) = request.constraint
                && !unknown_puts.is_empty()
            {
                offered.push(value);
            }
            match request.constraint {
                // No put helps these.
                Constraint::Absent(0) | Constraint::Present | Constraint::Deleted if self.value != 0 => {}
                Constraint::Absent(1) => unread = unread.into_iter().chain([(request.end, *at)]).min(),
                Constraint::Absent(value) => {
                    let end = self.first_reader(value).map_or(request.end, |end| end.min(request.end));
                    choices.push((end, None, Choice::Answered(*at)));
                }
                Constraint::Present | Constraint::Deleted => {
                    present = Some(present.map_or(request.end, |end| end.min(request.end)));
                }
                Constraint::Has(value) => {
                    wanted.extend(unknown_puts.binary_search_by_key(&value, |(value, _)| *value));
                }
            }
        }
        choices.extend(unread.map(|(end, at)| (end, None, Choice::Answered(at))));
        offered.sort_unstable();
        wanted.sort_unstable();
        wanted.dedup();
        self.steps += self.spare_puts.move_to(horizon) / ITEMS_PER_STEP;
        // An answered put of the same value comes first.
        let is_useful = |place: &&usize| offered.binary_search(&unknown_puts[**place].0).is_err();
        let choice = |place: &usize, end: u64| (end, Some(Reverse(*place)), Choice::UnknownPut(*place));
        for place in wanted.iter().filter(|place| self.spare_puts.is_called(**place)).filter(is_useful) {
            let end = self.first_reader(unknown_puts[*place].0).into_iter().chain(present).min();
            choices.extend(end.map(|end| choice(place, end)));
        }
        if let Some(end) = present {
            // Any put serves an answer that only needs some value.
            let others =
                self.spare_puts.called().rev().filter(is_useful).filter(|place| wanted.binary_search(place).is_err());
            choices.extend(others.take(count).map(|place| choice(place, end)));
        }
        choices.sort_by_key(|(end, rank, _)| Reverse((*end, *rank)));
        choices.into_iter().rev().take(count).map(|(.., choice)| choice).collect()
    }

    /// The time of the first return that is not explained yet.
    fn horizon(&self, open: &[usize]) -> u64 {
        self.history.events[self.events.next(open.last().copied().unwrap_or(self.history.events.len()))].time
    }

    /// A value that no put can write again must stay until all its readers are in the order. The first return of those.
    fn waiting_reader(&self) -> Option<u64> {
        self.first_reader(self.value).filter(|_| self.puts_left[self.value as usize] == 0)
    }

    /// The first return of a get that found this value and is not in the order yet.
    fn first_reader(&self, value: Value) -> Option<u64> {
        let first = self.readers.items(self.history.answered.len() + value as usize).next()?;
        Some(self.history.answered[first].end)
    }

    /// Appends a request to the order.
    fn apply(&mut self, choice: Choice) {
        self.steps += 1;
        self.order.push((choice, self.value));
        match choice {
            Choice::Answered(call) => {
                let index = self.history.events[call].request;
                self.readers.remove(index);
                self.set_hash ^= zobrist_key(0, index);
                self.value = match self.history.answered[index].constraint {
                    Constraint::Absent(value) => {
                        self.puts_left[value as usize] -= usize::from(value != 0);
                        value
                    }
                    Constraint::Has(_) | Constraint::Present => self.value,
                    Constraint::Deleted => 0,
                };
                self.events.remove(call);
                self.events.remove(self.return_of[call]);
            }
            Choice::UnknownPut(place) => {
                let used = self.spare_puts.used(place);
                self.set_hash ^= zobrist_key(2 + place as u64, used);
                self.spare_puts.set_used(place, used + 1);
                self.value = self.history.unknown_puts[place].0;
                self.puts_left[self.value as usize] -= 1;
            }
            Choice::UnknownDelete => {
                self.set_hash ^= zobrist_key(1, self.deletes_applied);
                self.deletes_applied += 1;
                self.value = 0;
            }
        }
    }

    /// Removes the last request from the order.
    fn undo(&mut self) {
        let Some((choice, before)) = self.order.pop() else { return };
        self.value = before;
        match choice {
            Choice::Answered(call) => {
                let index = self.history.events[call].request;
                self.readers.restore(index);
                if let Constraint::Absent(value) = self.history.answered[index].constraint {
                    self.puts_left[value as usize] += usize::from(value != 0);
                }
                self.set_hash ^= zobrist_key(0, index);
                self.events.restore(self.return_of[call]);
                self.events.restore(call);
            }
            Choice::UnknownPut(place) => {
                let used = self.spare_puts.used(place) - 1;
                self.spare_puts.set_used(place, used);
                self.puts_left[self.history.unknown_puts[place].0 as usize] += 1;
                self.set_hash ^= zobrist_key(2 + place as u64, used);
            }
            Choice::UnknownDelete => {
                self.deletes_applied -= 1;
                self.set_hash ^= zobrist_key(1, self.deletes_applied);
            }
        }
    }

    /// The order, as places in the history.
    fn places(&self) -> Vec<usize> {
        let mut deletes = 0;
        let mut puts = vec![0; self.history.unknown_puts.len()];
        let next = |count: &mut usize| {
            *count += 1;
            *count - 1
        };
        let place = |choice: &Choice| match choice {
            Choice::Answered(call) => self.history.answered[self.history.events[*call].request].place,
            Choice::UnknownPut(place) => self.history.unknown_puts[*place].1[next(&mut puts[*place])].1,
            Choice::UnknownDelete => self.history.unknown_deletes[next(&mut deletes)].1,
        };
        self.order.iter().map(|(choice, _)| choice).map(place).collect()
    }
}
