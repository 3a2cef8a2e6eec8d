//! Guesses small conflicts without a search, however many requests overlap. Each guess still needs its test.
//!
//! A state that only one request sets lasts for one stretch of time, which covers at least the *zone* from the first return
//! to the last call of the requests that show it. So two such states contradict each other if each zone begins before the
//! other ends (Gibbons and Korach, 1997).

use std::collections::HashMap;

use foldhash::fast::FixedState;

use super::conflict::end;
use super::problem::Subject;
use crate::check::linearizability::model::{After, Before, Model};

/// The most guesses of each kind.
const GUESSES: usize = 4;

/// The requests that set or need one state, by their places.
#[derive(Default)]
struct Zone {
    is_initial: bool,
    /// How many requests may set it, and the one that was called first.
    writers: usize,
    first_writer: Option<usize>,
    /// Of the answered ones that need or set it: the first to return, and the last to be called.
    first: Option<usize>,
    last: Option<usize>,
    /// The first two that need it and leave another state.
    enders: [Option<usize>; 2],
}

/// Sets of a few answered requests among `places`, which are about one key.
pub(super) fn guess_conflicts<M: Model + ?Sized>(subject: &Subject<'_, M>, places: &[usize]) -> Vec<Vec<usize>> {
    let history = subject.history;
    let (mut zones, computes) = find_zones(subject, places);
    let start = |zone: &Zone| zone.first.filter(|_| !zone.is_initial).map_or(0, |first| end(&history[first]));
    let finish = |zone: &Zone| zone.last.map_or(0, |last| history[last].call);
    zones.retain(|zone| zone.first.is_some());
    zones.sort_by_key(start);

    // A state is there before anybody sets it. An append may lead to any state, though.
    let is_early = |zone: &&Zone| zone.first_writer.is_none_or(|writer| start(zone) < history[writer].call);
    let early = zones.iter().filter(|zone| !computes && !zone.is_initial).filter(is_early);
    let mut guesses: Vec<Vec<Option<usize>>> = early.take(GUESSES).map(|zone| vec![zone.first]).collect();

    zones.retain(|zone| zone.writers + usize::from(zone.is_initial) <= 1);
    let ended_twice = zones.iter().filter(|zone| zone.enders[1].is_some());
    guesses.extend(ended_twice.take(GUESSES).map(|zone| vec![zone.first_writer, zone.enders[0], zone.enders[1]]));

    // For each zone, the one that ends last among it and those that begin before it.
    let mut longest: Vec<&Zone> = Vec::with_capacity(zones.len());
    for zone in &zones {
        longest.push(longest.last().copied().filter(|other| finish(other) >= finish(zone)).unwrap_or(zone));
    }
    let crossing = zones.iter().enumerate().filter_map(|(at, zone)| {
        let other = *longest[..zones[..at].partition_point(|other| start(other) < finish(zone))].last()?;
        (start(zone) < finish(other)).then(|| [other, zone].map(|it| [it.first_writer, it.first, it.last]).concat())
    });
    guesses.extend(crossing.take(GUESSES));

    let answered = |guess: Vec<Option<usize>>| {
        let mut guess: Vec<usize> = guess.into_iter().flatten().filter(|at| history[*at].returned.is_some()).collect();
        guess.sort_unstable();
        guess.dedup();
        guess
    };
    guesses.into_iter().map(answered).collect()
}

/// Also returns whether some request computes its state from the one before.
fn find_zones<M: Model + ?Sized>(subject: &Subject<'_, M>, places: &[usize]) -> (Vec<Zone>, bool) {
    let history = subject.history;
    let mut numbers: HashMap<M::State, usize, FixedState> = HashMap::default();
    numbers.insert(subject.initial.clone(), 0);
    let (mut zones, mut computes) = (vec![Zone { is_initial: true, ..Zone::default() }], false);
    let mut number = |state: M::State, zones: &mut Vec<Zone>| {
        *numbers.entry(state).or_insert_with(|| {
            zones.push(Zone::default());
            zones.len() - 1
        })
    };
    for place in places.iter().copied() {
        let (before, after) = subject.effect(place);
        computes |= after == After::Ask;
        let needed = if let Before::Is(state) = before { Some(number(state, &mut zones)) } else { None };
        let set = if let After::Is(state) = after { Some(number(state, &mut zones)) } else { None };
        // A request that sets the state that it needs only shows it.
        let set = set.filter(|_| set != needed);
        if let Some(zone) = set.map(|set| &mut zones[set]) {
            zone.writers += 1;
            zone.first_writer = zone.first_writer.into_iter().chain([place]).min_by_key(|at| history[*at].call);
        }
        if history[place].returned.is_none() {
            continue;
        }
        for shown in needed.into_iter().chain(set) {
            let zone = &mut zones[shown];
            zone.first = zone.first.into_iter().chain([place]).min_by_key(|at| end(&history[*at]));
            zone.last = zone.last.into_iter().chain([place]).max_by_key(|at| history[*at].call);
        }
        if let (Some(needed), Some(_)) = (needed, set)
            && let Some(free) = zones[needed].enders.iter_mut().find(|ender| ender.is_none())
        {
            *free = Some(place);
        }
    }
    (zones, computes)
}
