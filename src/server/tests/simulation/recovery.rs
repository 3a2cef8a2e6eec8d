//! What a cluster must do once the faults have ended. While they last, no request has a right to an answer.

use std::collections::BTreeSet;
use std::time::Duration;

use super::checker::require;
use super::clients::{Clients, KEYS, PROMPT_TIME, any_put};
use super::operator::Operator;
use super::world::World;
use super::{Checked, MILLISECOND, NODES, SECOND, drills, faults};
use crate::kv::Command;
use crate::server::Folder;
use crate::types::{NodeId, NodeSet};

const RECOVERY_TIME: Duration = Duration::from_secs(120);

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
    let states: BTreeSet<_> = members.iter().map(|id| world.replica(id).map(|it| it.machine.encode())).collect();
    require(states.len() == 1, || "the members have different stores".to_string())?;
    for core in members.iter().filter_map(|id| world.replica(id)).map(|replica| &replica.core) {
        let entries = core.commit().0 - core.snapshot().map_or(0, |snapshot| snapshot.index.0);
        require(world.settings.snapshot_every.is_none_or(|every| entries < every), || "a snapshot is overdue".into())?;
    }
    stay_idle(world, members)?;
    if operator.voters.len() < 3 { Ok(()) } else { drills::run_any(world, clients) }
}

/// The operator's change ends, and all members come to the leader's state.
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
        let is_busy = |until: &Duration| *until > world.now + MILLISECOND;
        let waits = world.network.busy_until.values().chain(world.nodes.iter().map(|it| &it.paused_until)).any(is_busy);
        let writes = world.nodes.iter().flat_map(|node| &node.process).any(|process| process.is_writing);
        let obstacle = disagreement(world, operator);
        if waits
            || world.has_late_frames()
            || writes
            || !clients.are_idle()
            || !operator.is_idle()
            || obstacle.is_some()
        {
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

/// Without clients, a member sends nothing but heartbeats or their answers, and writes nothing.
fn stay_idle(world: &mut World, members: NodeSet) -> Checked {
    let counts = |world: &World| {
        let count = |id: NodeId| (world.nodes[id.index()].sent_frames, world.nodes[id.index()].folder.size("wal").ok());
        members.iter().map(count).collect::<Vec<_>>()
    };
    let before = counts(world);
    world.run_for(10 * Duration::from_micros(world.settings.config.heartbeat.0))?;
    members.iter().zip(before).zip(counts(world)).try_for_each(|((id, before), after)| {
        let frames = after.0 - before.0;
        let receivers = if world.leader() == Some(id) { NODES - 1 } else { 1 };
        require(frames <= 11 * u64::from(receivers), || format!("{id} sends {frames} frames in ten idle heartbeats"))?;
        require(before.1 == after.1, || format!("{id} is idle, but writes"))
    })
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
