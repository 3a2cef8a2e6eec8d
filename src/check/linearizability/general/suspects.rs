//! Guesses small conflicts without a search, however many requests overlap. A guess may be wrong, so the caller must
//! test it.
//!
//! A state that only one request sets lasts for one stretch of time. That stretch covers at least the *zone* from the
//! first return to the last call of the requests that show the state. So two such states contradict each other if each
//! zone begins before the other ends (Gibbons and Korach, 1997). A compare-and-set joins two stretches into one. If a
//! state can come back, each request that shows it is a zone of its own.

use std::collections::HashMap;

use foldhash::fast::FixedState;

use super::problem::{Subject, end};
use crate::check::linearizability::model::{After, Before, Model, Operation};

/// The maximum number of guesses of each kind.
const MAX_GUESSES: usize = 4;

/// The call or the return of a request.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Witness {
    time: u64,
    /// The place of the request in the history.
    place: usize,
}

/// The requests that may contradict each other, as they are copied from zones: with gaps and duplicates.
type Guess = Vec<Option<Witness>>;

fn earliest(one: Option<Witness>, other: Option<Witness>) -> Option<Witness> {
    one.into_iter().chain(other).min()
}

/// What the requests that set or need one state reveal about when the key had it.
#[derive(Clone, Copy, Default)]
struct Zone {
    /// Whether the key has this state at the start.
    is_initial: bool,
    /// How many requests may set it.
    writers: usize,
    /// The first call among those.
    first_writer: Option<Witness>,
    /// The index of the zone that must come directly before, if the writer is a compare-and-set. It only has a meaning
    /// if there is a single writer.
    parent: Option<usize>,
    /// The first return of the answered requests that need or set the state. `None` if no answer shows it.
    first_return: Option<Witness>,
    /// The last call of the same requests.
    last_call: Option<Witness>,
}

impl Zone {
    /// The zone of a single answered request.
    fn of<O, A>(request: &Operation<O, A>, place: usize) -> Zone {
        Zone {
            first_return: Some(Witness { time: end(request), place }),
            last_call: Some(Witness { time: request.call, place }),
            ..Zone::default()
        }
    }

    /// The key got the state no later than this.
    fn start(&self) -> u64 {
        match self.first_return {
            Some(first_return) if !self.is_initial => first_return.time,
            _ => 0,
        }
    }

    /// The key lost the state no earlier than this.
    fn finish(&self) -> u64 {
        self.last_call.map_or(0, |last_call| last_call.time)
    }

    /// Whether an answer shows the state.
    fn is_shown(&self) -> bool {
        self.first_return.is_some()
    }

    /// Whether the key may have had the state during more than one stretch of time.
    fn can_come_back(&self) -> bool {
        self.writers + usize::from(self.is_initial) > 1
    }

    /// Extends this zone so that it includes another.
    fn cover(&mut self, other: &Zone) {
        self.first_return = earliest(self.first_return, other.first_return);
        self.last_call = self.last_call.max(other.last_call);
    }

    fn witnesses(&self) -> [Option<Witness>; 3] {
        [self.first_writer, self.first_return, self.last_call]
    }
}

/// An answered request that shows a state.
struct Sighting {
    place: usize,
    /// The index of the zone of the state that the request leaves behind.
    zone: usize,
}

/// The zones of the states of one key.
struct Zones {
    /// One for each state, beginning with the initial one.
    of_states: Vec<Zone>,
    sightings: Vec<Sighting>,
    /// Whether some request computes its state from the one before.
    computes: bool,
}

/// Small sets of answered requests that probably contradict each other. `places` must all be about one key.
pub(super) fn guess_conflicts<M: Model + ?Sized>(subject: &Subject<'_, M>, places: &[usize]) -> Vec<Vec<usize>> {
    let Zones { of_states, sightings, computes } = find_zones(subject, places);
    let (mut zones, chain_guesses) = join_chains(&of_states);
    let mut guesses: Vec<Guess> = Vec::new();

    // A state is seen before any request sets it. That proves nothing if an append may have led to it.
    if !computes {
        let is_seen_too_early =
            |zone: &&Zone| !zone.is_initial && zone.first_writer.is_none_or(|writer| zone.start() < writer.time);
        guesses.extend(zones.iter().filter(is_seen_too_early).take(MAX_GUESSES).map(|zone| vec![zone.first_return]));
    }

    guesses.extend(chain_guesses.into_iter().take(MAX_GUESSES));

    // Two zones overlap. A state that can come back need not last between its sightings, so each counts on its own.
    zones.retain(|zone| !zone.can_come_back());
    for Sighting { place, zone } in sightings {
        if of_states[zone].can_come_back() {
            zones.push(Zone::of(&subject.history[place], place));
        }
    }
    zones.sort_by_key(Zone::start);
    guesses.extend(overlapping_pairs(&zones));

    let answered_places = |guess: Guess| {
        let mut places: Vec<usize> = guess.into_iter().flatten().map(|witness| witness.place).collect();
        // A `first_writer` may have an unknown outcome, and a conflict consists of answers.
        places.retain(|place| subject.history[*place].returned.is_some());
        places.sort_unstable();
        places.dedup();
        places
    };
    guesses.into_iter().map(answered_places).collect()
}

/// Guesses from pairs of zones of which each begins before the other ends. `zones` must be sorted by their starts.
fn overlapping_pairs(zones: &[Zone]) -> Vec<Guess> {
    // At index `i`, the zone that ends last in `zones[..=i]`.
    let mut ends_last: Vec<&Zone> = Vec::with_capacity(zones.len());
    for zone in zones {
        match ends_last.last() {
            Some(&earlier) if earlier.finish() >= zone.finish() => ends_last.push(earlier),
            _ => ends_last.push(zone),
        }
    }
    let mut guesses = Vec::new();
    for (index, zone) in zones.iter().enumerate() {
        // Of the earlier zones that begin before this one ends, it suffices to test the one that ends last.
        let begun = zones[..index].partition_point(|other| other.start() < zone.finish());
        let Some(other) = ends_last[..begun].last() else { continue };
        if zone.start() < other.finish() {
            guesses.push([other.witnesses(), zone.witnesses()].concat());
            if guesses.len() == MAX_GUESSES {
                break;
            }
        }
    }
    guesses
}

/// Merges each chain of states that can only follow each other into one zone, and drops the states that no answer
/// shows. Returns the resulting zones, and guesses about chains that contradict themselves.
fn join_chains(zones: &[Zone]) -> (Vec<Zone>, Vec<Guess>) {
    let can_be_chained = |index: usize| zones[index].is_shown() && !zones[index].can_come_back();
    let predecessor_of =
        |index: usize| zones[index].parent.filter(|parent| can_be_chained(index) && can_be_chained(*parent));
    let mut guesses = Vec::new();

    let mut successors: Vec<Option<usize>> = vec![None; zones.len()];
    for (index, zone) in zones.iter().enumerate() {
        let Some(predecessor) = predecessor_of(index) else { continue };
        if let Some(rival) = successors[predecessor] {
            // Two compare-and-sets have replaced a state that existed only once.
            guesses.push(vec![zones[predecessor].first_writer, zones[rival].first_return, zone.first_return]);
        }
        successors[predecessor] = Some(index);
    }

    let mut chains = Vec::new();
    for (index, head) in zones.iter().enumerate() {
        if !head.is_shown() || predecessor_of(index).is_some() {
            continue;
        }
        let mut chain = *head;
        let mut last = index;
        while let Some(next) = successors[last] {
            let zone = &zones[next];
            if zone.start() < chain.finish() {
                // A state is seen after its successor.
                guesses.push(vec![chain.first_writer, zone.first_return, chain.last_call]);
            }
            chain.cover(zone);
            last = next;
        }
        chains.push(chain);
    }
    (chains, guesses)
}

/// Builds a zone for the initial state, and for each state that a request at `places` needs or sets.
fn find_zones<M: Model + ?Sized>(subject: &Subject<'_, M>, places: &[usize]) -> Zones {
    let mut indexes: HashMap<M::State, usize, FixedState> = HashMap::default();
    indexes.insert(subject.initial.clone(), 0);
    let mut zones = vec![Zone { is_initial: true, ..Zone::default() }];
    let mut zone_index = |state: M::State, zones: &mut Vec<Zone>| {
        *indexes.entry(state).or_insert_with(|| {
            zones.push(Zone::default());
            zones.len() - 1
        })
    };
    let mut sightings = Vec::new();
    let mut computes = false;
    for &place in places {
        let request = &subject.history[place];
        let (before, after) = subject.effect(place);
        computes |= after == After::Ask;
        let needed = if let Before::Is(state) = before { Some(zone_index(state, &mut zones)) } else { None };
        let written = if let After::Is(state) = after { Some(zone_index(state, &mut zones)) } else { None };

        // A request that sets the very state that it needs begins no new stretch, so it is not a writer.
        if let Some(written) = written
            && needed != Some(written)
        {
            let zone = &mut zones[written];
            zone.writers += 1;
            zone.first_writer = earliest(zone.first_writer, Some(Witness { time: request.call, place }));
            zone.parent = needed;
        }
        // Only an answer shows that the key really had these states.
        if request.returned.is_some()
            && let Some(left_behind) = written.or(needed)
        {
            let own = Zone::of(request, place);
            for shown in needed.into_iter().chain(written) {
                zones[shown].cover(&own);
            }
            sightings.push(Sighting { place, zone: left_behind });
        }
    }
    Zones { of_states: zones, sightings, computes }
}
