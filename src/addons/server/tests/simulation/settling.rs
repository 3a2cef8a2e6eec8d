//! What a cluster must do once the faults have ended. While they last, no request has a right to an answer.

use std::collections::BTreeSet;
use std::time::Duration;

use super::checker::require;
use super::clients::{Clients, KEYS, PROMPT_TIME, any_put};
use super::operator::Operator;
use super::world::World;
use super::{Checked, MILLISECOND, NODES, SECOND, drills, faults};
use crate::addons::server::Folder;
use crate::kv::Command;
use crate::types::{NodeId, NodeSet};

pub(super) const RECOVERY_TIME: Duration = Duration::from_secs(120);

/// Ends all faults, and checks that the members then respond promptly, agree on the store, take their snapshots and go
/// quiet. A cluster of at least three voters also gets one drill.
pub(super) fn check(world: &mut World, clients: &mut Clients, operator: &mut Operator) -> Checked {
    faults::repair(world);
    settle(world, clients, operator)?;
    let members = operator.voters.or(operator.learners);
    for id in members.iter() {
        let gets = KEYS.clone().map(|key| Command::Get { key });
        for command in gets.into_iter().chain([any_put(world)]) {
            clients.expect_answer(world, id, command, PROMPT_TIME)?;
        }
    }
    NodeSet::first(NODES).minus(members).iter().for_each(|id| world.kill(id));
    world.run_for(SECOND)?;
    let states: BTreeSet<_> = members.iter().map(|id| world.replica(id).map(|it| it.machine.encode(&[]))).collect();
    require(states.len() == 1, || "the members have different stores".to_string())?;
    for core in members.iter().filter_map(|id| world.replica(id)).map(|replica| &replica.core) {
        let entries = core.commit().0 - core.snapshot().map_or(0, |snapshot| snapshot.index.0);
        require(world.settings.snapshot_every.is_none_or(|every| entries < every), || "a snapshot is overdue".into())?;
    }
    stay_idle(world, members)?;
    if operator.voters.len() < 3 { Ok(()) } else { drills::run_any(world, clients) }
}

/// Runs until the operator's change is done, all members agree with the leader, and that has lasted for a while.
fn settle(world: &mut World, clients: &mut Clients, operator: &mut Operator) -> Checked {
    let began = world.now;
    let mut calm_since = world.now;
    // That is time enough for the elections and snapshots that the last delayed frames may cause.
    while world.now < calm_since + 3 * SECOND {
        for id in operator.wanted.iter().filter(|id| world.replica(*id).is_none()).collect::<Vec<_>>() {
            world.start(id)?;
        }
        world.run_for(10 * MILLISECOND)?;
        clients.act(world, None)?;
        operator.act(world, false)?;
        let obstacle = disagreement(world, operator);
        let is_calm = obstacle.is_none() && !is_held_up(world) && clients.are_idle() && operator.is_idle();
        if !is_calm {
            calm_since = world.now;
        }
        if world.now > began + RECOVERY_TIME {
            let states = NodeId::all(NODES).filter_map(|id| world.replica(id)).map(|it| format!("\n{}", it.status()));
            let obstacle = obstacle.unwrap_or_default();
            let states = states.collect::<String>();
            return Err(format!("the cluster does not recover: {obstacle}; to do: {:?}{states}", operator.tasks));
        }
    }
    Ok(())
}

/// Whether a fault still holds up a link, a node or a frame, or a disk is still writing.
pub(super) fn is_held_up(world: &World) -> bool {
    let is_later = |until: Duration| until > world.now + MILLISECOND;
    let has_stalled_link = world.network.busy_until.values().any(|until| is_later(*until));
    let has_paused_node = world.nodes.iter().any(|node| is_later(node.paused_until));
    let is_writing = world.nodes.iter().flat_map(|node| &node.process).any(|process| process.is_writing);
    has_stalled_link || has_paused_node || is_writing || world.has_late_frames()
}

/// Without clients, a member sends nothing but heartbeats or their responses, and writes nothing.
fn stay_idle(world: &mut World, members: NodeSet) -> Checked {
    let sent_frames = |world: &World, id: NodeId| world.nodes[id.index()].sent_frames;
    let log_size = |world: &World, id: NodeId| world.nodes[id.index()].folder.stat("wal").ok().map(|stat| stat.length);
    let before: Vec<_> = members.iter().map(|id| (id, sent_frames(world, id), log_size(world, id))).collect();
    world.run_for(10 * Duration::from_micros(world.settings.config.heartbeat.0))?;
    for (id, frames_before, log_size_before) in before {
        let frames = sent_frames(world, id) - frames_before;
        let receivers = if world.leader() == Some(id) { NODES - 1 } else { 1 };
        // Ten intervals can include eleven heartbeats.
        require(frames <= 11 * u64::from(receivers), || format!("{id} sends {frames} frames in ten idle heartbeats"))?;
        require(log_size(world, id) == log_size_before, || format!("{id} is idle, but writes"))?;
    }
    Ok(())
}

/// How a member differs from the leader, or the leader from what the operator was told.
fn disagreement(world: &World, operator: &Operator) -> Option<String> {
    let Some(leader) = world.leader().and_then(|id| world.replica(id)) else { return Some("no leader".into()) };
    let members = leader.core.members();
    let last = leader.core.log().last_index();
    if (members.voters, members.learners) != (operator.voters, operator.learners) {
        return Some(format!("the members are {members}, not {} and {}", operator.voters, operator.learners));
    }
    let agrees = |id: &NodeId| {
        let node = &world.nodes[id.index()];
        world.replica(*id).is_some_and(|replica| {
            let is_current = (replica.core.commit(), replica.core.leader()) == (last, leader.core.leader());
            is_current && replica.obstacle(node.clock + world.now).is_none()
        })
    };
    members.all().iter().find(|id| !agrees(id)).map(|id| format!("{id} lags"))
}
