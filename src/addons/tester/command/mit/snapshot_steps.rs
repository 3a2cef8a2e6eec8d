//! Steps that the snapshot tests share. They commit writes until the nodes have applied an index or taken a snapshot.

use std::time::Instant;

use crate::addons::tester::checker::{Kind, Rule, RuleFinding};
use crate::addons::tester::command::network::{ClientOp, Network};
use crate::addons::tester::command::setup::Stop;
use crate::addons::tester::command::steps::FILLER_KEY;

/// The adapter calls `Snapshot` at the indexes 9, 19, 29 and so on.
const SNAPSHOT_INTERVAL: i64 = 10;
const FIRST_SNAPSHOT: i64 = 9;

/// Has all nodes take a snapshot, and apply an entry after it.
pub(super) fn take_first_snapshot(network: &mut Network<'_>) -> Result<(), Stop> {
    let all = network.all();
    network.start_taking_snapshots();
    apply_up_to(network, &all, FIRST_SNAPSHOT)?;
    // A solution may hand the snapshot to another goroutine, which saves it later.
    network.run_while(network.timeout * 4, |network| !network.adapter.has_saved_snapshot)?;
    if network.adapter.awaits_required_snapshot() {
        // If the call is stuck, so is its node, and this shows it.
        apply_new_write(network, &all)?;
    }
    if !network.adapter.has_saved_snapshot {
        return Err(Stop::NotApplicable(network.adapter.why_nothing_is_saved()));
    }
    // A follower needs an entry after its snapshot. Otherwise a solution that forgets the term of a snapshot would
    // forget it on both sides of a comparison of logs.
    apply_new_write(network, &all)
}

/// Cuts a follower off, and has the other nodes take their next snapshot and apply `entries_after` more entries.
/// Returns that follower.
pub(super) fn leave_follower_behind_snapshot(network: &mut Network<'_>, entries_after: i64) -> Result<usize, Stop> {
    let leader = network.commit(&network.all())?;
    let behind = network.others(leader.node)[0];
    network.cut_off(&[behind])?;
    apply_up_to(network, &network.others(behind), next_snapshot_index(network) + entries_after)?;
    Ok(behind)
}

/// The lowest index at which the adapter calls `Snapshot` and that no node has applied yet.
pub(super) fn next_snapshot_index(network: &Network<'_>) -> i64 {
    let next = highest_applied(network, &network.all()) + 1;
    next + (FIRST_SNAPSHOT - next).rem_euclid(SNAPSHOT_INTERVAL)
}

pub(super) fn highest_applied(network: &Network<'_>, among: &[usize]) -> i64 {
    among.iter().map(|node| network.checker.last_applied(*node)).max().unwrap_or(0)
}

/// Commits a write among these nodes, which must be a connected majority, and waits until all have applied it.
pub(super) fn apply_new_write(network: &mut Network<'_>, among: &[usize]) -> Result<(), Stop> {
    network.await_success(among, ClientOp::Write)?;
    await_applied(network, among, highest_applied(network, among))
}

/// Commits writes among these nodes until all of them have applied the index `goal`.
pub(super) fn apply_up_to(network: &mut Network<'_>, among: &[usize], goal: i64) -> Result<(), Stop> {
    /// Each write can take a heartbeat interval, so several are sent at once.
    const MAX_EXTRA_WRITES: i64 = 4;
    network.await_success(among, ClientOp::Write)?;
    while highest_applied(network, among) < goal {
        let mut extra_writes = Vec::new();
        if let Some(leader) = network.leader_among(among) {
            let missing = goal - highest_applied(network, among);
            for _ in 0..(missing - 1).min(MAX_EXTRA_WRITES) {
                extra_writes.push(network.ask(leader.node, ClientOp::Write, FILLER_KEY)?);
            }
        }
        network.await_success(among, ClientOp::Write)?;
        // They may have been overtaken. If the next round did not count them, the log would grow beyond the goal.
        network.await_answers(&extra_writes)?;
    }
    await_applied(network, among, goal)
}

/// Waits until these nodes have applied an index that one of them has applied already. Like the course's tests, it
/// sends another write now and then, because some leaders tell their followers of a commit only with a new entry.
fn await_applied(network: &mut Network<'_>, among: &[usize], index: i64) -> Result<(), Stop> {
    let limit = network.patience.limit(network.timeout);
    let start = Instant::now();
    let first_packet = network.packets.len();
    let find_lagging =
        |network: &Network<'_>| among.iter().copied().find(|node| network.checker.last_applied(*node) < index);
    loop {
        network.run_while(network.timeout * 3, |network| find_lagging(network).is_some())?;
        let Some(lagging) = find_lagging(network) else { return Ok(()) };
        if start.elapsed() > limit {
            let text = format!(
                "{} could reach a majority for {} s, but has not applied index {index}, which is committed. It has \
                 come as far as index {}.",
                network.name(lagging),
                start.elapsed().as_secs(),
                network.checker.last_applied(lagging)
            );
            return Err(network.accuse(lagging, lagging_finding(network, lagging, first_packet, text)));
        }
        network.await_success(among, ClientOp::Write)?;
    }
}

/// The finding for a node that has not caught up while the packets from index `first_packet` on were sent.
fn lagging_finding(network: &Network<'_>, node: usize, first_packet: usize, text: String) -> RuleFinding {
    const CITED_MESSAGES: usize = 6;
    let meanwhile = || network.packets[first_packet..].iter().filter(|packet| packet.involves(node));
    let has_got_snapshot = meanwhile().any(|packet| packet.to == node && packet.is_request(Kind::Snapshot));
    let likely = if has_got_snapshot {
        "The follower has been sent a snapshot. It doesn't pass that to applyCh, or rejects the entries that follow \
         it, or the leader doesn't advance nextIndex afterwards."
    } else if network.checker.has_snapshots() {
        "The leader doesn't send its snapshot when nextIndex is at or before the snapshot's last index, or the node \
         has stopped applying entries."
    } else {
        "The follower doesn't advance commitIndex, or doesn't send committed entries on applyCh."
    };
    let last_few = meanwhile().rev().take(CITED_MESSAGES).map(|packet| packet.id);
    RuleFinding::new(Rule::Progress, text, likely).proved_by(last_few)
}
