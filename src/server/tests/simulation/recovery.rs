//! What a cluster must do once the faults have ended. While they last, no request has a right to an answer.

use std::collections::BTreeSet;
use std::time::Duration;

use super::checker::require;
use super::clients::{Clients, KEYS};
use super::faults;
use super::operator::Operator;
use super::world::World;
use super::{Checked, MILLISECOND, NODES};
use crate::kv::Command;
use crate::server::{Failure, Goal, REQUEST_TIME};
use crate::types::{NodeId, NodeSet};

const RECOVERY_TIME: Duration = Duration::from_secs(120);
const SECOND: Duration = Duration::from_secs(1);
/// A few round trips and fsyncs. It is less than the time between two heartbeats or reviews.
const PROMPT_TIME: Duration = Duration::from_millis(12);

pub(super) fn check(world: &mut World, clients: &mut Clients, operator: &mut Operator) -> Checked {
    faults::repair(world);
    settle(world, clients, operator)?;
    let members = operator.voters.or(operator.learners);
    for id in members.iter() {
        let gets = KEYS.clone().map(|key| Command::Get { key });
        for command in gets.into_iter().chain([put(world)]) {
            expect_answer(world, clients, id, command, PROMPT_TIME)?;
        }
    }
    world.run_for(SECOND)?;
    let states: BTreeSet<_> = members.iter().map(|id| world.replica(id).map(|it| it.machine.encode())).collect();
    require(states.len() == 1, || "the members have different stores".to_string())?;
    for core in members.iter().filter_map(|id| world.replica(id)).map(|replica| &replica.core) {
        let entries = core.commit().0 - core.snapshot().map_or(0, |snapshot| snapshot.index.0);
        require(world.settings.snapshot_every.is_none_or(|every| entries < every), || "a snapshot is overdue".into())?;
    }
    if operator.voters.len() < 3 { Ok(()) } else { suffer_one_fault(world, clients, operator.voters) }
}

/// The operator's change ends, and all members come to the leader's state.
fn settle(world: &mut World, clients: &mut Clients, operator: &mut Operator) -> Checked {
    let (began, mut calm_since) = (world.now, world.now);
    // So long can a frame be held.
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
        if waits || writes || !clients.are_idle() || !operator.is_idle() || obstacle.is_some() {
            calm_since = world.now;
        }
        if world.now > began + RECOVERY_TIME {
            let states = NodeId::all(NODES).filter_map(|id| world.replica(id)).map(|it| format!("\n{}", it.status()));
            let (obstacle, states) = (obstacle.unwrap_or_default(), states.collect::<String>());
            return Err(format!("the cluster does not recover: {obstacle}; to do: {:?}{states}", operator.tasks));
        }
    }
    Ok(())
}

/// In a calm cluster, one fault or one request of the operator has a known outcome.
fn suffer_one_fault(world: &mut World, clients: &mut Clients, voters: NodeSet) -> Checked {
    let leader = world.leader().ok_or("the leader is gone without a fault")?;
    let follower = world.dice.pick(&voters.without(leader).iter().collect::<Vec<_>>());
    let command = world.dice.pick(&[put(world), Command::Get { key: KEYS[0].clone() }]);
    match world.dice.below(4) {
        // The request goes to the dead leader first.
        0 => {
            world.kill(leader);
            expect_answer(world, clients, follower, command, REQUEST_TIME)
        }
        1 => {
            world.network.split(NodeSet::EMPTY.with(follower));
            let (began, answer) = (world.now, clients.call(world, follower, command)?);
            let is_in_time = (REQUEST_TIME..REQUEST_TIME + SECOND / 10).contains(&(world.now - began));
            require(is_in_time, || {
                format!("{follower} is cut off, and answers {answer:?} after {:?}", world.now - began)
            })
        }
        2 => {
            let mut answer =
                world.ask(leader, move |replica, reply, now| replica.pursue(Goal::Leader(follower), reply, now));
            let end = world.now + SECOND;
            while answer.is_empty() && world.now < end {
                world.step(SECOND)?;
            }
            let (answer, now) = (answer.try_recv(), world.leader());
            require(answer == Ok(Ok(None)) && now == Some(follower), || {
                format!("{now:?} leads after {answer:?}, not {follower}")
            })
        }
        _ => {
            let old = world.node(follower).folder.after_kill(None);
            expect_answer(world, clients, follower, put(world), PROMPT_TIME)?;
            world.run_for(SECOND)?;
            (world.node(follower).folder, world.node(follower).is_lost, world.checks_starts) = (old, true, false);
            world.start(follower)?;
            world.run_for(SECOND)?;
            require(world.replica(follower).is_none(), || format!("the leader lets {follower} run with an old folder"))
        }
    }
}

/// Its value is unique.
fn put(world: &World) -> Command {
    Command::Put { key: world.dice.pick(&*KEYS), value: world.dice.below(usize::MAX).to_string().into() }
}

fn expect_answer(world: &mut World, clients: &mut Clients, id: NodeId, command: Command, limit: Duration) -> Checked {
    let (began, answer) = (world.now, clients.call(world, id, command.clone())?);
    let is_served = !matches!(answer, Err(Failure::Unavailable | Failure::Unknown)) && world.now <= began + limit;
    require(is_served, || format!("{id} answers `{command}` after {:?} with {answer:?}", world.now - began))
}

/// How a member differs from the leader, or the leader from what the operator was told.
fn disagreement(world: &World, operator: &Operator) -> Option<String> {
    let Some(leader) = world.leader().and_then(|id| world.replica(id)) else { return Some("no leader".into()) };
    let (members, last) = (leader.core.members(), leader.core.log().last_index());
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
