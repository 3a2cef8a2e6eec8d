//! Finds the moves that the bounds allow in a state.
//!
//! The order of the moves matters: a path is stored as indexes into these lists, and the order decides which of two
//! equally short counterexamples is found.

use crate::protocol::TimerName;
use crate::protocol::explore::{Explorable, TimerKind};
use crate::sim::Cluster;
use crate::types::NodeId;

use super::bounds::{Bounds, Usage};
use super::moves::Move;
use super::outline::{Core, process_index};

/// Writes to `core` the moves that concern no message in flight, and which messages can arrive.
/// [`Outline::enabled`](super::outline::Outline::enabled) derives the moves of messages from the latter.
///
/// `core` must have a receiver for each node, with no senders yet.
pub(super) fn enable_moves<P: Explorable>(cluster: &Cluster<P>, bounds: &Bounds, used: &Usage, core: &mut Core) {
    core.moves.clear();
    core.can_duplicate = used.duplicates < bounds.duplicates;
    core.can_drop = used.losses < bounds.losses;

    // Such a state was checked, but is not explored further. Without senders, no message can arrive either.
    let has_too_long_log = cluster.states().iter().flatten().any(|state| state.last_slot() > bounds.slots);
    if has_too_long_log {
        return;
    }

    let can_crash = used.crashes < bounds.crashes;
    for node in NodeId::all(cluster.count()) {
        let Some(state) = &cluster.states()[node.index()] else {
            // Starting a node that is down uses up a crash, just like a reboot.
            if can_crash {
                core.moves.push(Move::Restart(node));
            }
            continue;
        };
        let host = cluster.host(node);
        if host.paused {
            continue;
        }
        // A message to a node that is down or paused, or on a cut link, waits: it may arrive later.
        core.receivers[node.index()].senders = connected_senders(cluster, node);
        if host.disk.unflushed() > 0 {
            core.moves.push(Move::Flush(node));
        }
        for (place, timer) in P::Timer::ALL.iter().enumerate() {
            let is_within_bounds = match P::timer_kind(*timer) {
                TimerKind::Epoch => state.epoch() < bounds.epochs,
                TimerKind::Repeat => used.beats < bounds.beats,
                TimerKind::Expiry => true,
            };
            if is_within_bounds && host.timers.get(place).is_some() {
                core.moves.push(Move::Timeout(node, place));
            }
        }
        if can_crash {
            core.moves.push(Move::Reboot(node));
        }
    }

    add_requests(cluster, bounds, used, &mut core.moves);
    if used.retries < bounds.retries {
        let waiting = cluster.clients().iter().filter(|client| client.pending.is_some());
        core.moves.extend(waiting.map(|client| Move::Retry(client.id)));
    }
    for place in 0..bounds.extra_steps.len() {
        let was_taken = used.extra_steps & (1 << place) != 0;
        if !was_taken {
            core.moves.push(Move::Extra(place));
        }
    }
}

/// A bit for the [`process_index`] of each process whose link to `node` is not cut.
fn connected_senders<P: Explorable>(cluster: &Cluster<P>, node: NodeId) -> u32 {
    let links = &cluster.network().links;
    let mut senders = 0;
    for from in links.processes() {
        if !links.get(from, node.into()).cut {
            senders |= 1 << process_index(from);
        }
    }
    senders
}

/// Adds a write and a read for each node that would serve them. Only the first idle client sends, because trying the
/// others as well would repeat the same schedules under another client's name.
fn add_requests<P: Explorable>(cluster: &Cluster<P>, bounds: &Bounds, used: &Usage, moves: &mut Vec<Move>) {
    let can_write = used.requests < bounds.requests;
    let can_read = used.reads < bounds.reads;
    if !can_write && !can_read {
        return;
    }
    let idle_client = cluster.clients().iter().find(|client| client.pending.is_none() && client.queue.is_empty());
    let Some(client) = idle_client else { return };

    let nodes = || NodeId::all(cluster.count());
    // In some protocols no node ever leads, and then any node serves requests.
    let needs_leader =
        P::VOCABULARY.has_elections() || nodes().any(|node| running_state(cluster, node).is_some_and(P::is_leader));
    for node in nodes() {
        let Some(state) = running_state(cluster, node) else { continue };
        let may_serve = state.is_leader() || !needs_leader;
        if !may_serve || state.last_slot() >= bounds.slots || !cluster.client_endpoints().contains(&node) {
            continue;
        }
        if can_write {
            moves.push(Move::Request(client.id, node));
        }
        if can_read {
            moves.push(Move::Read(client.id, node));
        }
    }
}

/// The state of a node that is neither down nor paused.
fn running_state<P: Explorable>(cluster: &Cluster<P>, node: NodeId) -> Option<&P> {
    if cluster.host(node).paused { None } else { cluster.states()[node.index()].as_ref() }
}
