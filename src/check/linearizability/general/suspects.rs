//! Guesses small conflicts without a search, however many requests overlap. Each guess still needs its test.
//!
//! A state that only one request sets lasts for one stretch of time, which covers at least the *zone* from the first
//! return to the last call of the requests that show it. So two such states contradict each other if each zone begins
//! before the other ends (Gibbons and Korach, 1997). A compare-and-set joins two stretches into one. If a state can
//! come back, each request that shows it is a zone of its own.

use std::collections::HashMap;

use foldhash::fast::FixedState;

use super::problem::{Subject, end};
use crate::check::linearizability::model::{After, Before, Model, Operation};

/// The most guesses of each kind.
const GUESSES: usize = 4;

/// A request that shows a state: a time, and its place.
type Witness = Option<(u64, usize)>;

/// The requests that set or need one state.
#[derive(Clone, Copy, Default)]
struct Zone {
    is_initial: bool,
    /// How many requests may set it, and the first call among them.
    writers: usize,
    first_writer: Witness,
    /// The zone of the state that a writer needs.
    parent: Option<usize>,
    /// The first return and the last call of the answered requests that need or set it.
    first: Witness,
    last: Witness,
}

impl Zone {
    fn of<O, A>(request: &Operation<O, A>, place: usize) -> Zone {
        Zone { first: Some((end(request), place)), last: Some((request.call, place)), ..Zone::default() }
    }

    fn start(&self) -> u64 {
        self.first.filter(|_| !self.is_initial).map_or(0, |(time, _)| time)
    }

    fn finish(&self) -> u64 {
        self.last.map_or(0, |(time, _)| time)
    }

    fn can_come_back(&self) -> bool {
        self.writers + usize::from(self.is_initial) > 1
    }

    fn cover(&mut self, other: &Zone) {
        self.first = self.first.into_iter().chain(other.first).min();
        self.last = self.last.max(other.last);
    }
}

/// The zones of the states of one key.
struct Zones {
    of_states: Vec<Zone>,
    /// The place of each answered request that shows a state, and the index of the state that it leaves behind.
    of_requests: Vec<(usize, usize)>,
    /// Whether some request computes its state from the one before.
    computes: bool,
}

/// Sets of a few answered requests among `places`, which are about one key.
pub(super) fn guess_conflicts<M: Model + ?Sized>(subject: &Subject<'_, M>, places: &[usize]) -> Vec<Vec<usize>> {
    let Zones { of_states, of_requests, computes } = find_zones(subject, places);
    let (mut zones, mut guesses) = join_chains(&of_states);
    guesses.truncate(GUESSES);

    // A state is there before anybody sets it. An append may lead to any state, though.
    let is_early = |zone: &&Zone| zone.first_writer.is_none_or(|(call, _)| zone.start() < call);
    let early = zones.iter().filter(|zone| !computes && !zone.is_initial).filter(is_early);
    guesses.splice(..0, early.take(GUESSES).map(|zone| vec![zone.first]));

    zones.retain(|zone| !zone.can_come_back());
    let alone = of_requests.into_iter().filter(|(_, state)| of_states[*state].can_come_back());
    zones.extend(alone.map(|(place, _)| Zone::of(&subject.history[place], place)));
    zones.sort_by_key(Zone::start);
    guesses.extend(crossing(&zones));

    let answered = |guess: Vec<Witness>| {
        let mut guess: Vec<usize> = guess.into_iter().flatten().map(|(_, place)| place).collect();
        guess.retain(|place| subject.history[*place].returned.is_some());
        guess.sort_unstable();
        guess.dedup();
        guess
    };
    guesses.into_iter().map(answered).collect()
}

/// Pairs of zones of which each begins before the other ends. `zones` are in the order of their starts.
fn crossing(zones: &[Zone]) -> Vec<Vec<Witness>> {
    // For each zone, the one that ends last among it and those before it.
    let mut longest: Vec<&Zone> = Vec::with_capacity(zones.len());
    for zone in zones {
        longest.push(longest.last().copied().filter(|other| other.finish() >= zone.finish()).unwrap_or(zone));
    }
    let pairs = zones.iter().enumerate().filter_map(|(at, zone)| {
        let other = *longest[..zones[..at].partition_point(|other| other.start() < zone.finish())].last()?;
        (zone.start() < other.finish()).then(|| [other, zone].map(|it| [it.first_writer, it.first, it.last]).concat())
    });
    pairs.take(GUESSES).collect()
}

/// Makes one zone of each chain of states that can only follow each other, and leaves out the states that no answer
/// shows. Also returns guesses: a state has two successors, or is seen after its successor.
fn join_chains(zones: &[Zone]) -> (Vec<Zone>, Vec<Vec<Witness>>) {
    let is_link = |at: &usize| zones[*at].first.is_some() && !zones[*at].can_come_back();
    let parent = |at: usize| zones[at].parent.filter(|parent| is_link(&at) && is_link(parent));
    let mut successors = vec![None::<usize>; zones.len()];
    let mut joined = Vec::new();
    let mut guesses = Vec::new();
    for (at, zone) in zones.iter().enumerate() {
        if let Some(parent) = parent(at)
            && let Some(rival) = successors[parent].replace(at)
        {
            guesses.push(vec![zones[parent].first_writer, zones[rival].first, zone.first]);
        }
    }
    for root in (0..zones.len()).filter(|at| zones[*at].first.is_some() && parent(*at).is_none()) {
        let mut chain = zones[root];
        for next in std::iter::successors(successors[root], |at| successors[*at]).map(|at| &zones[at]) {
            if next.start() < chain.finish() {
                guesses.push(vec![chain.first_writer, next.first, chain.last]);
            }
            chain.cover(next);
        }
        joined.push(chain);
    }
    (joined, guesses)
}

fn find_zones<M: Model + ?Sized>(subject: &Subject<'_, M>, places: &[usize]) -> Zones {
    let mut numbers: HashMap<M::State, usize, FixedState> = HashMap::default();
    numbers.insert(subject.initial.clone(), 0);
    let mut zones = vec![Zone { is_initial: true, ..Zone::default() }];
    let mut of_requests = Vec::new();
    let mut computes = false;
    let mut number = |state: M::State, zones: &mut Vec<Zone>| {
        *numbers.entry(state).or_insert_with(|| {
            zones.push(Zone::default());
            zones.len() - 1
        })
    };
    for place in places.iter().copied() {
        let request = &subject.history[place];
        let (before, after) = subject.effect(place);
        computes |= after == After::Ask;
        let needed = if let Before::Is(state) = before { Some(number(state, &mut zones)) } else { None };
        let set = if let After::Is(state) = after { Some(number(state, &mut zones)) } else { None };
        // A request that sets the state that it needs only shows it.
        if let Some(zone) = set.filter(|_| set != needed).map(|set| &mut zones[set]) {
            zone.writers += 1;
            zone.first_writer = zone.first_writer.into_iter().chain([(request.call, place)]).min();
            zone.parent = needed;
        }
        if let (Some(left), Some(_)) = (set.or(needed), &request.returned) {
            let own = Zone::of(request, place);
            needed.into_iter().chain(set).for_each(|shown| zones[shown].cover(&own));
            of_requests.push((place, left));
        }
    }
    Zones { of_states: zones, of_requests, computes }
}
