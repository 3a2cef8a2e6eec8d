//! Searches for an order of the requests about one key that explains all answers. This search is specialized to puts,
//! gets and deletes; the one in `general/` takes any model.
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

use super::key_history::{ABSENT, Constraint, KeyHistory, UNREAD, Value};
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

/// Handling this many choices or groups of puts counts as one step. A few are thus free, but the steps bound the time.
const ITEMS_PER_STEP: u64 = 8;

/// The next request of the order.
#[derive(Clone, Copy, Debug)]
enum Choice {
    /// An answered request, by the index of its call in [`KeyHistory::events`].
    Answered(usize),
    /// The next put of the group with this index in [`KeyHistory::unknown_puts`].
    UnknownPut(usize),
    /// The next delete with an unknown outcome.
    UnknownDelete,
}

/// A choice, and how urgent it is.
struct Candidate {
    choice: Choice,
    /// The time of the first return that depends on it.
    deadline: u64,
}

impl Candidate {
    /// The least is tried first. At equal deadlines, puts with an unknown outcome come after all other requests, and
    /// among them the highest group comes first.
    fn rank(&self) -> (u64, Option<Reverse<usize>>) {
        match self.choice {
            Choice::UnknownPut(group) => (self.deadline, Some(Reverse(group))),
            Choice::Answered(_) | Choice::UnknownDelete => (self.deadline, None),
        }
    }
}

/// What the open requests need from puts with an unknown outcome.
struct PutDemand {
    /// The groups whose value an open get has found, sorted.
    wanted_groups: Vec<usize>,
    /// The first return of an open request that only needs the key to have some value.
    any_value_by: Option<u64>,
    /// The values that open answered puts write, sorted. Such a put replaces one with an unknown outcome.
    answered_values: Vec<Value>,
}

/// A place in the order with several choices, to which the search can backtrack.
#[derive(Debug)]
struct ChoicePoint {
    /// The length of the order before the choice.
    length: usize,
    /// How many choices were tried. The others are computed again, because keeping them would take quadratic memory.
    tried: usize,
}

/// A request in the order, with what it takes to undo it.
struct Applied {
    choice: Choice,
    value_before: Value,
}

/// A depth-first search. A request is *open* if it is not in the order yet, and was called before the first return of
/// those that are not. Lists of open requests hold the indexes of their calls in [`KeyHistory::events`].
struct Search<'a> {
    history: &'a KeyHistory,
    /// The events that are not in the order yet, as one list with the head [`Search::events_head`].
    events: Lists,
    /// For each value, a list of the gets that found it and are not in the order yet, in the order of their returns.
    /// The items are indexes into [`KeyHistory::answered`], and [`readers_head`] gives the heads.
    readers: Lists,
    spare_puts: SparePuts<'a>,
    /// For the index of each call in the events, the index of its return.
    return_of: Vec<usize>,
    /// The value of the key after the order so far.
    value: Value,
    /// How many deletes with an unknown outcome are in the order.
    deletes_applied: usize,
    /// A Zobrist hash of the set of requests in the order: the XOR of a random number for each of them.
    set_hash: u128,
    /// For each value, how many puts are not in the order yet.
    puts_left: Vec<usize>,
    /// The hashes of all choice points so far; see [`Search::remember_position`].
    seen: HashSet<u128>,
    order: Vec<Applied>,
    steps: u64,
}

/// Searches for an order that explains all answers, within a limit. Also returns the steps that it took.
pub(super) fn search(history: &KeyHistory, limit: Limit<'_>) -> (SearchResult, u64) {
    let mut search = Search::new(history);
    let result = search.run(limit);
    (result, search.steps)
}

/// The lists that requests come from, for [`zobrist_key`]. Each group of unknown puts is a list of its own.
const ANSWERED_LIST: u64 = 0;
const DELETES_LIST: u64 = 1;
const FIRST_PUTS_LIST: u64 = 2;

/// The random number that stands for the request at `index` of a list in [`Search::set_hash`].
fn zobrist_key(list: u64, index: usize) -> u128 {
    let low = StableHasher::of(&(list, index));
    let high = StableHasher::of(&(index, list, "high"));
    (u128::from(high) << 64) | u128::from(low)
}

/// The head of the list in [`Search::readers`] for a value. The heads are numbered after the items.
fn readers_head(history: &KeyHistory, value: Value) -> usize {
    history.answered.len() + value as usize
}

/// For each value, the number of puts that write it, whether they are answered or not.
fn count_puts(history: &KeyHistory) -> Vec<usize> {
    let mut counts = vec![0; history.value_count];
    for request in &history.answered {
        if let Constraint::Wrote(value) = request.constraint {
            counts[value as usize] += 1;
        }
    }
    for group in &history.unknown_puts {
        counts[group.value as usize] += group.puts.len();
    }
    counts
}

/// The earlier of a time, if there is one, and another.
fn earlier(time: Option<u64>, other: u64) -> u64 {
    time.map_or(other, |time| time.min(other))
}

impl<'a> Search<'a> {
    fn new(history: &'a KeyHistory) -> Self {
        let events_head = history.events.len();
        let mut events = Lists::new(events_head + 1);
        let mut readers = Lists::new(history.answered.len() + history.value_count);
        let mut return_of = vec![0; history.events.len()];
        let mut call_of_request = vec![0; history.answered.len()];
        for (index, event) in history.events.iter().enumerate() {
            events.push(events_head, index);
            if event.is_return {
                return_of[call_of_request[event.request]] = index;
                if let Constraint::Has(value) = history.answered[event.request].constraint {
                    readers.push(readers_head(history, value), event.request);
                }
            } else {
                call_of_request[event.request] = index;
            }
        }
        Search {
            history,
            events,
            readers,
            spare_puts: SparePuts::new(history),
            return_of,
            value: ABSENT,
            deletes_applied: 0,
            set_hash: 0,
            puts_left: count_puts(history),
            seen: HashSet::new(),
            order: Vec::new(),
            steps: 0,
        }
    }

    /// The head of `events`, which is numbered after the items.
    fn events_head(&self) -> usize {
        self.history.events.len()
    }

    fn run(&mut self, limit: Limit<'_>) -> SearchResult {
        let mut choice_points: Vec<ChoicePoint> = Vec::new();
        // The latest return at which the search has met a dead end.
        let mut blocked_at = 0;
        // The step count at which to look at the limit again.
        let mut next_stop = 0;
        loop {
            let open = self.apply_requests_without_effect();
            let is_complete = self.events.items(self.events_head()).next().is_none();
            if is_complete {
                return SearchResult::Order(self.places());
            }
            if self.steps >= next_stop {
                next_stop = limit.next_stop(self.steps);
                if self.steps >= next_stop {
                    return SearchResult::GivenUp;
                }
            }
            // Two choices are enough to tell whether there is anything to come back to.
            let choice = match self.choices(&open, 2)[..] {
                [only] => Some(only),
                [most_urgent, ..] if self.remember_position() => {
                    choice_points.push(ChoicePoint { length: self.order.len(), tried: 1 });
                    Some(most_urgent)
                }
                // Either nothing fits, or all choices from this position have been tried before.
                _ => {
                    blocked_at = blocked_at.max(self.waiting_reader().unwrap_or(self.horizon(&open)));
                    self.backtrack(&mut choice_points)
                }
            };
            let Some(choice) = choice else { return SearchResult::NoOrder(blocked_at) };
            self.apply(choice);
        }
    }

    /// Undoes the order back to the last choice point, and returns its most urgent untried choice. Returns `None` if no
    /// choice point is left, which means that there is no order.
    fn backtrack(&mut self, choice_points: &mut Vec<ChoicePoint>) -> Option<Choice> {
        let ChoicePoint { length, tried } = choice_points.pop()?;
        while self.order.len() > length {
            self.undo();
        }
        let events = self.events.items(self.events_head());
        let open: Vec<usize> = events.take_while(|event| !self.history.events[*event].is_return).collect();
        // A choice point stays on the stack only while it has an untried choice, so look one beyond the next.
        let choices = self.choices(&open, tried + 2);
        if choices.len() > tried + 1 {
            choice_points.push(ChoicePoint { length, tried: tried + 1 });
        }
        self.steps += tried as u64 / ITEMS_PER_STEP;
        Some(choices[tried])
    }

    /// Records the set of requests in the order and the value that they have led to. Returns whether that is new.
    fn remember_position(&mut self) -> bool {
        if self.seen.len() >= MAX_SEEN {
            self.seen.clear();
        }
        self.seen.insert(self.set_hash ^ u128::from(self.value))
    }

    /// Applies the open requests that fit the present value and do not change it, including those that become open as a
    /// result. Returns the requests that are still open then.
    fn apply_requests_without_effect(&mut self) -> Vec<usize> {
        let head = self.events_head();
        let mut event = self.events.next(head);
        let mut open = Vec::new();
        while event != head && !self.history.events[event].is_return {
            self.steps += 1;
            let fits_without_effect = match self.history.request_at(event).constraint {
                Constraint::Absent => self.value == ABSENT,
                Constraint::Has(found) => self.value == found,
                // A store that overwrites refuses no put, so there this answer never fits.
                Constraint::Present => self.value != ABSENT && !self.history.overwrites,
                Constraint::Wrote(_) | Constraint::Deleted => false,
            };
            let mut next = self.events.next(event);
            if fits_without_effect {
                self.apply(Choice::Answered(event));
                if next == self.return_of[event] {
                    // `apply` has removed that return too, but it still points to its former predecessor.
                    next = self.events.next(self.events.previous(next));
                }
            } else {
                open.push(event);
            }
            event = next;
        }
        open
    }

    /// The `count` most urgent requests that can come next, or fewer if there are no more. A higher `count` only
    /// extends the list, which backtracking relies on. No request in `open` may fit without an effect.
    fn choices(&mut self, open: &[usize], count: usize) -> Vec<Choice> {
        if self.waiting_reader().is_some() {
            // Each choice would replace the value for good.
            return Vec::new();
        }
        let horizon = self.horizon(open);
        let mut candidates = Vec::new();
        if self.value != ABSENT {
            let answered_delete = self.first_to_return(open, Constraint::Deleted);
            let delete = answered_delete.map(Choice::Answered).or_else(|| self.unknown_delete(horizon));
            if !self.history.overwrites {
                // No put can succeed before a delete.
                return delete.into_iter().collect();
            }
            // Here a put can follow a value, so a delete is worth trying only if an open answer depends on it.
            let dependents = [answered_delete, self.first_to_return(open, Constraint::Absent)];
            let deadline = dependents.into_iter().flatten().map(|call| self.history.request_at(call).end).min();
            if let Some(choice) = delete
                && let Some(deadline) = deadline
            {
                candidates.push(Candidate { choice, deadline });
            }
        }
        let demand = self.add_answered_puts(open, &mut candidates);
        self.steps += self.spare_puts.move_to(horizon) / ITEMS_PER_STEP;
        self.add_unknown_puts(&demand, count, &mut candidates);

        // Sorting backward and then reversing puts the later one of two equal candidates first.
        candidates.sort_by_key(|candidate| Reverse(candidate.rank()));
        candidates.into_iter().rev().take(count).map(|candidate| candidate.choice).collect()
    }

    /// The open request with this constraint that returns first.
    fn first_to_return(&self, open: &[usize], constraint: Constraint) -> Option<usize> {
        let matching = open.iter().copied().filter(|call| self.history.request_at(*call).constraint == constraint);
        matching.min_by_key(|call| self.history.request_at(*call).end)
    }

    /// The choice of a delete with an unknown outcome, if an unused one was called by `horizon`.
    fn unknown_delete(&self, horizon: u64) -> Option<Choice> {
        let next = self.history.unknown_deletes.get(self.deletes_applied)?;
        (next.call <= horizon).then_some(Choice::UnknownDelete)
    }

    /// Adds the open puts that succeeded to `candidates`. In the same pass, it collects what the other open requests
    /// need from puts with an unknown outcome.
    fn add_answered_puts(&self, open: &[usize], candidates: &mut Vec<Candidate>) -> PutDemand {
        let groups = &self.history.unknown_puts;
        let mut demand = PutDemand { wanted_groups: Vec::new(), any_value_by: None, answered_values: Vec::new() };
        // Puts of unread values can change places, so only the one that returns first is a candidate.
        let mut first_unread: Option<(u64, usize)> = None;
        for &call in open {
            let request = self.history.request_at(call);
            match request.constraint {
                Constraint::Wrote(value) => {
                    if !groups.is_empty() {
                        demand.answered_values.push(value);
                    }
                    if value != UNREAD {
                        let deadline = earlier(self.first_reader(value), request.end);
                        candidates.push(Candidate { choice: Choice::Answered(call), deadline });
                    } else if first_unread.is_none_or(|first| (request.end, call) < first) {
                        first_unread = Some((request.end, call));
                    }
                }
                Constraint::Has(value) => {
                    if let Ok(group) = groups.binary_search_by_key(&value, |group| group.value) {
                        demand.wanted_groups.push(group);
                    }
                }
                Constraint::Present | Constraint::Deleted if self.value == ABSENT => {
                    demand.any_value_by = Some(earlier(demand.any_value_by, request.end));
                }
                // No put helps these.
                Constraint::Present | Constraint::Deleted | Constraint::Absent => {}
            }
        }
        if let Some((deadline, call)) = first_unread {
            candidates.push(Candidate { choice: Choice::Answered(call), deadline });
        }
        demand.answered_values.sort_unstable();
        demand.wanted_groups.sort_unstable();
        demand.wanted_groups.dedup();
        demand
    }

    /// Adds the puts with an unknown outcome that meet a demand to `candidates`. `spare_puts` must be at the horizon.
    fn add_unknown_puts(&self, demand: &PutDemand, count: usize, candidates: &mut Vec<Candidate>) {
        let value_of = |group: usize| self.history.unknown_puts[group].value;
        let has_answered_put = |group: usize| demand.answered_values.binary_search(&value_of(group)).is_ok();
        for &group in &demand.wanted_groups {
            if !self.spare_puts.is_called(group) || has_answered_put(group) {
                continue;
            }
            let deadlines = self.first_reader(value_of(group)).into_iter().chain(demand.any_value_by);
            if let Some(deadline) = deadlines.min() {
                candidates.push(Candidate { choice: Choice::UnknownPut(group), deadline });
            }
        }
        if let Some(deadline) = demand.any_value_by {
            // Any put will do. There can be very many, so take only the `count` with the best ranks.
            let is_other =
                |group: &usize| !has_answered_put(*group) && demand.wanted_groups.binary_search(group).is_err();
            let others = self.spare_puts.called().rev().filter(is_other).take(count);
            candidates.extend(others.map(|group| Candidate { choice: Choice::UnknownPut(group), deadline }));
        }
    }

    /// The time of the first return that is not explained yet. It is the event after the last open call.
    fn horizon(&self, open: &[usize]) -> u64 {
        let last_call = open.last().copied().unwrap_or(self.events_head());
        self.history.events[self.events.next(last_call)].time
    }

    /// If no put can write the present value again, the first return of a get that still needs it.
    fn waiting_reader(&self) -> Option<u64> {
        if self.puts_left[self.value as usize] > 0 {
            return None;
        }
        self.first_reader(self.value)
    }

    /// The first return of a get that found this value and is not in the order yet.
    fn first_reader(&self, value: Value) -> Option<u64> {
        let first = self.readers.items(readers_head(self.history, value)).next()?;
        Some(self.history.answered[first].end)
    }

    /// Appends a request to the order. [`Search::undo`] must reverse everything that this does, except for the steps.
    fn apply(&mut self, choice: Choice) {
        self.steps += 1;
        self.order.push(Applied { choice, value_before: self.value });
        match choice {
            Choice::Answered(call) => {
                let index = self.history.events[call].request;
                self.readers.remove(index);
                self.set_hash ^= zobrist_key(ANSWERED_LIST, index);
                match self.history.answered[index].constraint {
                    Constraint::Wrote(value) => {
                        self.puts_left[value as usize] -= 1;
                        self.value = value;
                    }
                    Constraint::Deleted => self.value = ABSENT,
                    Constraint::Absent | Constraint::Has(_) | Constraint::Present => {}
                }
                self.events.remove(call);
                self.events.remove(self.return_of[call]);
            }
            Choice::UnknownPut(group) => {
                let used = self.spare_puts.used(group);
                self.set_hash ^= zobrist_key(FIRST_PUTS_LIST + group as u64, used);
                self.spare_puts.set_used(group, used + 1);
                self.value = self.history.unknown_puts[group].value;
                self.puts_left[self.value as usize] -= 1;
            }
            Choice::UnknownDelete => {
                self.set_hash ^= zobrist_key(DELETES_LIST, self.deletes_applied);
                self.deletes_applied += 1;
                self.value = ABSENT;
            }
        }
    }

    /// Removes the last request from the order.
    fn undo(&mut self) {
        let Some(Applied { choice, value_before }) = self.order.pop() else { return };
        self.value = value_before;
        match choice {
            Choice::Answered(call) => {
                let index = self.history.events[call].request;
                self.readers.restore(index);
                if let Constraint::Wrote(value) = self.history.answered[index].constraint {
                    self.puts_left[value as usize] += 1;
                }
                self.set_hash ^= zobrist_key(ANSWERED_LIST, index);
                // The lists need the reverse order of the removals.
                self.events.restore(self.return_of[call]);
                self.events.restore(call);
            }
            Choice::UnknownPut(group) => {
                let used = self.spare_puts.used(group) - 1;
                self.spare_puts.set_used(group, used);
                self.puts_left[self.history.unknown_puts[group].value as usize] += 1;
                self.set_hash ^= zobrist_key(FIRST_PUTS_LIST + group as u64, used);
            }
            Choice::UnknownDelete => {
                self.deletes_applied -= 1;
                self.set_hash ^= zobrist_key(DELETES_LIST, self.deletes_applied);
            }
        }
    }

    /// The order, as places in the history. Requests with an unknown outcome are taken in the order of their calls.
    fn places(&self) -> Vec<usize> {
        let mut deletes_used = 0;
        let mut puts_used = vec![0; self.history.unknown_puts.len()];
        let mut places = Vec::with_capacity(self.order.len());
        for applied in &self.order {
            match applied.choice {
                Choice::Answered(call) => places.push(self.history.request_at(call).place),
                Choice::UnknownPut(group) => {
                    places.push(self.history.unknown_puts[group].puts[puts_used[group]].place);
                    puts_used[group] += 1;
                }
                Choice::UnknownDelete => {
                    places.push(self.history.unknown_deletes[deletes_used].place);
                    deletes_used += 1;
                }
            }
        }
        places
    }
}
