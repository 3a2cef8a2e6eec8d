//! Gives the times of requests their ranks. The search needs only their order.
//!
//! Equal times get the same rank, so their requests overlap. But a client that waits for each answer has sent its next
//! request after that answer, even if its clock shows the same time. Then the time gets two ranks: the first for this
//! answer and all other calls, the second for this call and all other answers. That orders these two requests and no
//! others. It works for one such pair of a key at a time.

use std::collections::{HashMap, HashSet};

use super::HistoryFile;
use super::number::Number;

/// A time, the place of its request, and whether it is the return.
pub(super) type Stamp = (Number, usize, bool);

/// Returns the place of a request whose client's order could not be kept.
pub(super) fn rank(mut stamps: Vec<Stamp>, file: &mut HistoryFile<'_>) -> Option<usize> {
    stamps.sort_unstable();
    let groups = || stamps.chunk_by(|one, other| one.0 == other.0);
    let mut overlapping = None;
    let mut next_rank = 0;
    let mut unordered = None;
    for same in groups() {
        let mut pairs = tied_pairs(same, file);
        if !pairs.is_empty() {
            let overlapping = overlapping.get_or_insert_with(|| overlapping_clients(groups(), file));
            pairs.retain(|(earlier, _)| !overlapping.contains(file.sources[*earlier].client.0));
        }
        let key = |place: usize| &file.operations[place].key;
        pairs.sort_by_key(|(earlier, _)| key(*earlier));
        let mut swapped = HashSet::new();
        for of_key in pairs.chunk_by(|one, other| key(one.0) == key(other.0)) {
            match *of_key {
                [(earlier, later)] => swapped.extend([(earlier, true), (later, false)]),
                _ => unordered = unordered.or(Some(of_key[0].1)),
            }
        }
        let is_split = !swapped.is_empty();
        for &(_, place, is_return) in same {
            let rank = next_rank + u64::from(is_split && is_return != swapped.contains(&(place, is_return)));
            let request = &mut file.operations[place];
            match &mut request.returned {
                Some((end, _)) if is_return => *end = rank,
                _ => request.call = rank,
            }
        }
        next_rank += 1 + u64::from(is_split);
    }
    unordered
}

/// Among equal times: requests of one client for one key, of which the first returns and the second is called.
fn tied_pairs(same: &[Stamp], file: &HistoryFile<'_>) -> Vec<(usize, usize)> {
    if same.len() < 2 {
        return Vec::new();
    }
    let owner = |place: usize| (file.sources[place].client.0, &file.operations[place].key);
    let mut sorted = same.to_vec();
    sorted.sort_by_key(|(_, place, _)| owner(*place));
    let mut pairs = Vec::new();
    for own in sorted.chunk_by(|one, other| owner(one.1) == owner(other.1)) {
        let places = |of_returns: bool| own.iter().filter(move |stamp| stamp.2 == of_returns).map(|stamp| stamp.1);
        // Two pairs show that there are too many, and all of them could be very many.
        let all = places(true).take(3).flat_map(|earlier| places(false).take(3).map(move |later| (earlier, later)));
        pairs.extend(all.filter(|(earlier, later)| earlier != later).take(2));
    }
    pairs
}

/// The clients that have had two answered requests under way at once. Their times say nothing more.
fn overlapping_clients<'a, 's>(groups: impl Iterator<Item = &'s [Stamp]>, file: &HistoryFile<'a>) -> HashSet<&'a str> {
    let (mut open, mut overlapping) = (HashMap::<&str, i64>::new(), HashSet::new());
    for same in groups {
        let answered = || same.iter().filter(|(_, place, _)| file.operations[*place].returned.is_some());
        let client = |place: usize| file.sources[place].client.0;
        for &(_, place, is_return) in answered() {
            *open.entry(client(place)).or_default() += if is_return { -1 } else { 1 };
        }
        overlapping.extend(answered().map(|stamp| client(stamp.1)).filter(|client| open[client] > 1));
    }
    overlapping
}
