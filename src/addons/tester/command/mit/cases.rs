//! The tests that need the adapter, because they watch `applyCh` or call `Snapshot`.

use super::lost_entries::{snapshot_late, snapshot_prefix};
use super::snapshot_steps::{apply_new_write, apply_up_to, leave_follower_behind_snapshot, take_first_snapshot};
use crate::addons::tester::checker::{ClientAnswer, Happening, Kind, Rule, RuleFinding};
use crate::addons::tester::command::case::{Case, Need};
use crate::addons::tester::command::network::{ClientOp, Network};
use crate::addons::tester::command::packet::Delivery;
use crate::addons::tester::command::setup::Stop;

pub(in crate::addons::tester::command) const CASES: &[Case] = &[
    Case::directed("stale-commit", stale_commit, "a follower with old entries hears of a later commit")
        .needing(&[Need::Adapter]),
    Case::directed("snapshot-install", snapshot_install, "a follower is behind the leader's snapshot")
        .taking_snapshots()
        .needing(&[Need::Adapter]),
    Case::directed("snapshot-late", snapshot_late, "a snapshot arrives again after newer entries")
        .taking_snapshots()
        .needing(&[Need::Adapter]),
    Case::directed("snapshot-prefix", snapshot_prefix, "a snapshot covers only a part of a follower's log")
        .taking_snapshots()
        .needing(&[Need::Adapter, Need::Entries]),
    Case::directed("snapshot-commit", snapshot_commit, "a leader with a snapshot reaches only a minority")
        .among(5)
        .taking_snapshots()
        .needing(&[Need::Adapter]),
    Case::directed("snapshot-restart", snapshot_restart, "nodes restart from their snapshots")
        .taking_snapshots()
        .needing(&[Need::Adapter, Need::Crashes]),
];

/// The third index at which the adapter calls `Snapshot`.
const THIRD_SNAPSHOT: i64 = 29;

/// A follower with leftover entries learns that their indexes are committed, from messages that don't replace them. It
/// must not apply them (Figure 2, step 5 of AppendEntries).
fn stale_commit(network: &mut Network<'_>) -> Result<(), Stop> {
    let old = network.settle()?;
    let followers = network.others(old.node);
    let last_shared = network.last_index(old.term);
    network.cut_off(&[old.node])?;
    network.give_uncommittable_writes(old, 3)?;
    network.commit(&followers)?;
    network.commit(&followers)?;

    network.set_filter(move |packet| {
        let replaces_entries = packet.meaning.has_entries() && packet.meaning.end_index > last_shared;
        let is_repair = packet.to == old.node && packet.is_request(Kind::Append) && replaces_entries;
        let is_own_campaign = packet.from == old.node && packet.is_campaign();
        if is_repair || is_own_campaign { Delivery::Lose } else { Delivery::Pass }
    });
    network.heal()?;
    let healed_at = network.last_packet_id();
    // Nothing need arrive: a leader that always sends all missing entries can't bring this situation about.
    network.pause(network.timeout * 3)?;
    network.require_following(old.node, healed_at)?;
    network.pass_all();
    network.await_success(&network.all(), ClientOp::Read)
}

/// A follower campaigns among nodes whose logs end at their snapshots, catches up through a snapshot, and is then
/// needed for a majority. Meanwhile the old leader collects entries that conflict with the next snapshot.
fn snapshot_install(network: &mut Network<'_>) -> Result<(), Stop> {
    /// From just after the second snapshot, these reach beyond the third.
    const STALE_ENTRIES: usize = 12;
    let all = network.all();
    take_first_snapshot(network)?;
    let behind = leave_follower_behind_snapshot(network, 0)?;
    let_campaign_alone(network, behind)?;
    apply_new_write(network, &all)?;

    let leader = network.commit(&all)?;
    let absent = if leader.node == behind { network.others(behind)[0] } else { leader.node };
    network.cut_off(&[absent])?;
    if absent == leader.node {
        network.give_uncommittable_writes(leader, STALE_ENTRIES)?;
    }
    let majority = network.others(absent);
    apply_up_to(network, &majority, THIRD_SNAPSHOT)?;

    // The returning node is needed for a majority too. Otherwise a later snapshot could cover up its conflict.
    let successor = network.commit(&majority)?;
    let follower = if successor.node == majority[0] { majority[1] } else { majority[0] };
    network.cut_off(&[follower])?;
    apply_new_write(network, &network.others(follower))?;
    network.await_success(&network.others(follower), ClientOp::Read)
}

/// Ends the partition, but lets a node ask for votes before it hears from anyone else. A voter that has forgotten the
/// term of its snapshot elects it.
fn let_campaign_alone(network: &mut Network<'_>, candidate: usize) -> Result<(), Stop> {
    network.set_filter(move |packet| {
        let caller = if packet.meaning.is_reply() { packet.to } else { packet.from };
        if caller == candidate { Delivery::Pass } else { Delivery::Lose }
    });
    network.heal()?;
    let first_packet = network.packets.len();
    network.await_next("a follower to campaign", |packet| packet.from == candidate && packet.is_campaign())?;
    // With pre-votes, no such reply need come.
    network.run_while(network.timeout * 3, |network| {
        !network.packets[first_packet..].iter().any(|packet| packet.to == candidate && packet.is_reply(Kind::Vote))
    })?;
    network.pass_all();
    Ok(())
}

/// A leader whose log begins after a snapshot gets a write that reaches two of five nodes. Among three nodes, it would
/// either have a majority, or get no reply that makes it count.
fn snapshot_commit(network: &mut Network<'_>) -> Result<(), Stop> {
    take_first_snapshot(network)?;
    let leader = network.commit(&network.all())?;
    let followers = network.others(leader.node);
    let partner = followers[0];
    network.cut_off(&[leader.node, partner])?;
    let write = network.next_request_number();
    network.give_uncommittable_writes(leader, 1)?;
    // The test stops at the answer, because a finding belongs to the latest event.
    let written_at = network.last_packet_id();
    network.await_condition("one follower to reply", |network| {
        let reply = network.last_sent(|packet| packet.id > written_at && packet.from == partner);
        (reply.is_some() || network.answers[&write].is_some()).then_some(())
    })?;
    let stayed_in_office = network.require_still_leader(leader);
    network.await_answers(&[write])?;

    // The checker doesn't judge messages after a snapshot, but the partition alone proves this answer wrong.
    let is_confirmed = network.answers[&write] == Some(ClientAnswer::Written);
    if is_confirmed && !network.setup.ignored.contains(&Rule::MajorityToCommit) {
        return Err(network.accuse(leader.node, minority_commit_finding(network, leader.node, partner, write)));
    }
    // If that rule is left out, the mistake still shows when the others apply another command at the same index.
    apply_new_write(network, &followers[1..])?;
    stayed_in_office
}

/// The finding for a leader that has confirmed the client request `write` while it could reach only `partner`.
fn minority_commit_finding(network: &Network<'_>, leader: usize, partner: usize, write: u64) -> RuleFinding {
    let text = format!(
        "{} applies a write and confirms it, although it could reach only {} since that write arrived. So at most 2 of \
         the 5 nodes store the entry.",
        network.name(leader),
        network.name(partner)
    );
    let likely = "After a snapshot, the leader compares matchIndex with a position in the shortened log. Add the \
                  snapshot's last index to that position first. If `two-of-five` fails too, the count is wrong even \
                  without a snapshot.";
    let client = format!("c{write}");
    let exchange = network.record.events.iter().filter_map(|event| match &event.what {
        Happening::Send { id, from, to, .. } if *from == client || *to == client => Some(*id),
        _ => None,
    });
    RuleFinding::new(Rule::MajorityToCommit, text, likely).proved_by(exchange)
}

/// All nodes restart: two from snapshots that they have taken, and one from a snapshot that it has installed.
fn snapshot_restart(network: &mut Network<'_>) -> Result<(), Stop> {
    let all = network.all();
    take_first_snapshot(network)?;
    leave_follower_behind_snapshot(network, 1)?;
    network.heal()?;
    apply_new_write(network, &all)?;
    // The second time, the nodes start from what they have saved after a restart.
    for _ in 0..2 {
        for node in &all {
            network.crash(*node)?;
        }
        network.start_all(&all)?;
        apply_new_write(network, &all)?;
    }
    network.await_success(&all, ClientOp::Read)
}
