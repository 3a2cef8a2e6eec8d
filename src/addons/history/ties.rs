//! Gives the times of requests their ranks. The search needs only their order.
//!
//! Equal times get the same rank, so their requests overlap. But a client that waits for each answer has sent its next
//! request after that answer, even if its clock shows the same time. Then the time gets two ranks: the first for this
//! answer and all other calls, the second for this call and all other answers. That orders these two requests and no
//! others. It works for one such pair of a key at a time.

use std::borrow::Cow;
use std::collections::{HashMap, HashSet};

use super::HistoryFile;
use super::number::Number;

/// The call or the return of a request. Stamps sort by time first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Stamp {
    pub(super) time: Number,
    /// The index of the request in the file.
    pub(super) place: usize,
    pub(super) edge: Edge,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Edge {
    Call,
    Return,
}

/// The places of two requests of one client for one key. The later is called at the time at which the earlier returns.
#[derive(Clone, Copy)]
struct TiedPair {
    earlier: usize,
    later: usize,
}

/// Writes the ranks of the stamps into the file's operations. If some tied requests had to be left overlapping, returns
/// the place of one of them, for a warning.
pub(super) fn assign_ranks(mut stamps: Vec<Stamp>, file: &mut HistoryFile<'_>) -> Option<usize> {
    stamps.sort_unstable();
    // Finding these takes a pass over all stamps, so it waits until there is a tie.
    let mut concurrent_clients = None;
    let mut next_rank = 0;
    let mut first_unordered = None;
    for simultaneous in by_time(&stamps) {
        let mut pairs = tied_pairs(simultaneous, file);
        if !pairs.is_empty() {
            let concurrent = concurrent_clients.get_or_insert_with(|| find_concurrent_clients(&stamps, file));
            pairs.retain(|pair| !concurrent.contains(&file.sources[pair.earlier].client_name()));
        }

        // If the time is split into two ranks, calls get the first and returns the second, so that requests still
        // overlap. Only the stamps in this set get the other rank.
        let mut swapped = HashSet::new();
        let key_of = |pair: &TiedPair| &file.operations[pair.earlier].key;
        pairs.sort_by_key(key_of);
        for pairs_of_key in pairs.chunk_by(|one, other| key_of(one) == key_of(other)) {
            if let [pair] = pairs_of_key {
                swapped.extend([(pair.earlier, Edge::Return), (pair.later, Edge::Call)]);
            } else {
                first_unordered.get_or_insert(pairs_of_key[0].later);
            }
        }

        let is_split = !swapped.is_empty();
        for &Stamp { place, edge, .. } in simultaneous {
            let is_swapped = swapped.contains(&(place, edge));
            let gets_second_rank = match edge {
                Edge::Call => is_swapped,
                Edge::Return => is_split && !is_swapped,
            };
            let rank = next_rank + u64::from(gets_second_rank);
            let request = &mut file.operations[place];
            match &mut request.returned {
                Some((end, _)) if edge == Edge::Return => *end = rank,
                _ => request.call = rank,
            }
        }
        next_rank += if is_split { 2 } else { 1 };
    }
    first_unordered
}

/// Groups sorted stamps by their time.
fn by_time(stamps: &[Stamp]) -> impl Iterator<Item = &[Stamp]> {
    stamps.chunk_by(|one, other| one.time == other.time)
}

/// The tied pairs among stamps with the same time, but at most two for each client and key.
fn tied_pairs(simultaneous: &[Stamp], file: &HistoryFile<'_>) -> Vec<TiedPair> {
    // Two pairs already show that they cannot be ordered, and listing all could take quadratic time.
    const MAX_PAIRS: usize = 2;
    // One more, because the call and the return of the same request are not a pair.
    const MAX_STAMPS: usize = MAX_PAIRS + 1;

    if simultaneous.len() < 2 {
        return Vec::new();
    }

    let client_and_key = |stamp: &Stamp| (file.sources[stamp.place].client_name(), &file.operations[stamp.place].key);
    let mut sorted = simultaneous.to_vec();
    sorted.sort_by_key(client_and_key);

    let mut pairs = Vec::new();
    for group in sorted.chunk_by(|one, other| client_and_key(one) == client_and_key(other)) {
        let stamps = |edge: Edge| group.iter().filter(move |stamp| stamp.edge == edge).take(MAX_STAMPS);
        let pair_with_calls = |earlier| stamps(Edge::Call).map(move |call| TiedPair { earlier, later: call.place });

        let candidates = stamps(Edge::Return).flat_map(|returned| pair_with_calls(returned.place));
        pairs.extend(candidates.filter(|pair| pair.earlier != pair.later).take(MAX_PAIRS));
    }
    pairs
}

/// The clients that have had two answered requests under way at once. They do not wait for each answer, so a tie says
/// nothing about the order of their requests. `stamps` must be sorted.
fn find_concurrent_clients<'a>(stamps: &[Stamp], file: &HistoryFile<'a>) -> HashSet<Cow<'a, str>> {
    let client_of = |stamp: &Stamp| file.sources[stamp.place].client_name();
    let mut open_requests = HashMap::<_, i64>::new();
    let mut concurrent = HashSet::new();
    for simultaneous in by_time(stamps) {
        // An unanswered request would stay open forever.
        let answered = || simultaneous.iter().filter(|stamp| file.operations[stamp.place].returned.is_some());
        for stamp in answered() {
            *open_requests.entry(client_of(stamp)).or_default() += if stamp.edge == Edge::Call { 1 } else { -1 };
        }
        // The counts are read only after all stamps of this time, so that a tie is not taken for an overlap.
        concurrent.extend(answered().map(client_of).filter(|client| open_requests[client] > 1));
    }
    concurrent
}
