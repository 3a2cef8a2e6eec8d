//! One fault or one request of the operator, in a cluster that has recovered from a random run.
//!
//! Among many faults, a node may be as slow and as cautious as it likes. After a single one, the outcome and its time
//! are known. So these find the mistakes that lose no data, but that docs/real-cluster/ rules out all the same.

use std::time::Duration;

use super::checker::require;
use super::clients::{Clients, KEYS, PROMPT_TIME, any_put};
use super::world::World;
use super::{Checked, SECOND};
use crate::addons::server::goals::GOAL_TIME;
use crate::addons::server::storage::discarded_prefix;
use crate::addons::server::{ClientResult, Folder, Goal, IfExists, REQUEST_TIME, RequestError};
use crate::kv::Command;
use crate::raft::Hosted;
use crate::types::{NodeId, NodeSet};

pub(super) struct Drill<'a> {
    world: &'a mut World,
    clients: &'a mut Clients,
    leader: NodeId,
    follower: NodeId,
}

type Script = fn(&mut Drill<'_>) -> Checked;

pub(super) const DRILLS: [(&str, Script); 11] = [
    ("dead leader", dead_leader),
    ("dead follower", dead_follower),
    ("isolated leader", isolated_leader),
    ("isolated follower", isolated_follower),
    ("lost entry", lost_entry),
    ("lost request", lost_request),
    ("hanging disk", hanging_disk),
    ("old folder", old_folder),
    ("transfer", transfer),
    ("removal", removal),
    ("snapshot", snapshot),
];

/// The cluster must be calm, and have at least three voters.
pub(super) fn run_any(world: &mut World, clients: &mut Clients) -> Checked {
    let leader = world.leader().ok_or("the leader is gone without a fault")?;
    let members = world.replica(leader).unwrap().core.members();
    let follower = world.dice.pick(&members.voters.without(leader).iter().collect::<Vec<_>>());
    let (name, script) = world.dice.pick(&DRILLS);
    world.reach(name);
    let result = script(&mut Drill { world, clients, leader, follower });
    result.map_err(|why| format!("in the drill `{name}`, with the leader {leader} and the follower {follower}: {why}"))
}

impl Drill<'_> {
    fn core(&self, id: NodeId) -> &Hosted {
        &self.world.replica(id).unwrap().core
    }

    fn heartbeat(&self) -> Duration {
        Duration::from_micros(self.world.settings.config.heartbeat.0)
    }

    fn get_or_put(&self) -> Command {
        self.world.dice.pick(&[any_put(self.world), Command::Get { key: KEYS[0].clone() }])
    }

    fn expect_put(&mut self, id: NodeId, limit: Duration) -> Checked {
        self.clients.expect_answer(self.world, id, any_put(self.world), limit)
    }

    fn expect_unavailable(&mut self, id: NodeId) -> Checked {
        let answer = self.clients.call(self.world, id, self.get_or_put())?;
        require(answer == Err(RequestError::Unavailable), || format!("{id} cannot serve, but answers {answer:?}"))
    }

    fn pursue(&mut self, id: NodeId, goal: Goal, limit: Duration) -> Checked<ClientResult> {
        let answer = self.world.ask(id, move |replica, reply, now| replica.pursue(goal, reply, now));
        self.world.wait_for(answer, limit)
    }

    fn expect_reached(&mut self, id: NodeId, goal: Goal) -> Checked {
        self.pursue(id, goal, SECOND)?.map(drop).map_err(|why| format!("{goal:?} fails: {why:?}"))
    }

    fn expect_unfinished(&mut self, goal: Goal) -> Checked {
        let began = self.world.now;
        let answer = self.pursue(self.leader, goal, GOAL_TIME + SECOND)?;
        let has_waited = self.world.now >= began + GOAL_TIME;
        require(has_waited && answer == Err(goal.unfinished()), || format!("{goal:?} ends with {answer:?}"))
    }

    /// Heals all links. After `time`, the follower must have caught up, without an election.
    fn expect_return(&mut self, time: Duration) -> Checked {
        let state = |core: &Hosted| (core.term(), core.leader(), core.commit());
        let expected = state(self.core(self.leader));
        self.world.network.cuts.clear();
        self.world.run_for(time)?;
        let found = state(self.core(self.follower));
        require(found == expected, || format!("the follower has {found:?}, not {expected:?}"))
    }

    fn cut_one_direction(&mut self) {
        let link = self.world.dice.pick(&[(self.leader, self.follower), (self.follower, self.leader)]);
        self.world.network.cuts.insert(link);
    }
}

/// The request goes to the dead leader first.
fn dead_leader(drill: &mut Drill<'_>) -> Checked {
    drill.world.kill(drill.leader);
    drill.clients.expect_answer(drill.world, drill.follower, drill.get_or_put(), REQUEST_TIME)
}

/// No change of members relies on a node that does not run.
fn dead_follower(drill: &mut Drill<'_>) -> Checked {
    let Drill { leader, follower, .. } = *drill;
    drill.world.kill(follower);
    if drill.core(leader).members().voters.len() == 3 {
        drill.expect_unfinished(drill.world.dice.pick(&[Goal::Removed(leader), Goal::Learner(leader)]))?;
    }
    drill.expect_reached(leader, Goal::Learner(follower))?;
    drill.expect_unfinished(Goal::Voter(follower))?;
    drill.expect_put(leader, PROMPT_TIME)
}

fn isolated_leader(drill: &mut Drill<'_>) -> Checked {
    drill.world.network.split(NodeSet::EMPTY.with(drill.leader));
    drill.world.run_for(2 * drill.world.settings.config.election_time() + PROMPT_TIME)?;
    drill.expect_unavailable(drill.leader)?;
    drill.expect_put(drill.follower, PROMPT_TIME)
}

fn isolated_follower(drill: &mut Drill<'_>) -> Checked {
    drill.world.network.split(NodeSet::EMPTY.with(drill.follower));
    let began = drill.world.now;
    let answer = drill.clients.call(drill.world, drill.follower, drill.get_or_put())?;
    let took = drill.world.now - began;
    require((REQUEST_TIME..REQUEST_TIME + SECOND / 10).contains(&took), || format!("{answer:?} after {took:?}"))?;
    // By now it knows no leader, so it knows that the request has had no effect.
    drill.expect_unavailable(drill.follower)?;
    let missed_writes = drill.world.dice.pick(&[0, 20]);
    for _ in 0..missed_writes {
        drill.expect_put(drill.leader, PROMPT_TIME)?;
    }
    drill.expect_return(SECOND)
}

/// The entry or its acknowledgement is lost, and no later write shows that to the leader.
fn lost_entry(drill: &mut Drill<'_>) -> Checked {
    drill.cut_one_direction();
    drill.expect_put(drill.leader, PROMPT_TIME)?;
    drill.world.run_for(PROMPT_TIME)?;
    drill.expect_return(SECOND)
}

/// A node sends reads and writes with an ID again by itself.
fn lost_request(drill: &mut Drill<'_>) -> Checked {
    drill.cut_one_direction();
    let is_read = drill.world.dice.one_in(2);
    let last = drill.core(drill.leader).log().last_index();
    let put = Command::Put { key: "outside the history".into(), value: "".into() };
    let answer = drill.world.ask(drill.follower, move |replica, reply, now| match is_read {
        true => replica.probe(reply, now),
        false => replica.write(put, IfExists::Overwrite, Some("an ID"), reply, now),
    });
    drill.world.run_for(3 * drill.heartbeat())?;
    drill.world.network.cuts.clear();
    let answer = drill.world.wait_for(answer, 2 * SECOND)?;
    let entries = drill.core(drill.leader).log().last_index().0 - last.0;
    require(answer == Ok(None) && entries <= 1, || format!("the answer is {answer:?}, after {entries} entries"))
}

/// The leader serves with the disks of the others, until it gives up.
fn hanging_disk(drill: &mut Drill<'_>) -> Checked {
    drill.world.node(drill.leader).sync_time = 1000 * SECOND;
    drill.expect_put(drill.follower, PROMPT_TIME)?;
    drill.world.run_for(drill.world.settings.config.patience())?;
    drill.expect_unavailable(drill.leader)?;
    drill.expect_put(drill.follower, PROMPT_TIME)
}

/// A follower that restarts from an old copy of its directory is told by the leader to stop.
fn old_folder(drill: &mut Drill<'_>) -> Checked {
    let follower = drill.follower;
    let old = drill.world.node(follower).folder.after_kill(None);
    drill.expect_put(follower, PROMPT_TIME)?;
    let world = &mut *drill.world;
    world.run_for(SECOND)?;
    world.node(follower).folder = old;
    world.node(follower).is_lost = true;
    world.checks_starts = false;
    world.start(follower)?;
    world.run_for(SECOND)?;
    require(world.replica(follower).is_none(), || "the leader lets it run".into())
}

fn transfer(drill: &mut Drill<'_>) -> Checked {
    let Drill { leader, follower, .. } = *drill;
    drill.expect_reached(drill.world.dice.pick(&[leader, follower]), Goal::Leader(follower))?;
    require(drill.world.leader() == Some(follower), || format!("{:?} leads", drill.world.leader()))
}

/// The node learns of its own removal, and falls silent. A leader hands over, so nobody waits for an election timeout.
fn removal(drill: &mut Drill<'_>) -> Checked {
    let (removed, other) = drill.world.dice.pick(&[(drill.leader, drill.follower), (drill.follower, drill.leader)]);
    drill.expect_reached(removed, Goal::Removed(removed))?;
    drill.expect_put(other, 3 * PROMPT_TIME)?;
    drill.world.run_for(SECOND)?;
    let before = drill.world.node(removed).sent_frames;
    drill.world.run_for(SECOND)?;
    require(drill.world.node(removed).sent_frames == before, || format!("{removed} still sends frames"))?;
    let answer = drill.clients.call(drill.world, removed, any_put(drill.world))?;
    require(answer == Err(RequestError::Unavailable), || format!("{removed} answers a write with {answer:?}"))
}

/// The answer means that the snapshot is on the disk. No earlier one has left a file behind.
fn snapshot(drill: &mut Drill<'_>) -> Checked {
    let id = drill.world.dice.pick(&[drill.leader, drill.follower]);
    let commit = drill.core(id).commit();
    let answer = drill.world.ask(id, |replica, reply, _| replica.take_snapshot(reply));
    drill.world.wait_for(answer, SECOND)?.map_err(|why| format!("{why:?}"))?;
    let mut names = drill.world.node(id).folder.names().unwrap();
    names.retain(|name| discarded_prefix(name).is_none());
    require(names == ["has-wal", "snapshot", "synced", "wal"], || format!("{id} has the files {names:?}"))?;
    drill.world.cut_power(id);
    drill.world.start(id)?;
    let end = drill.core(id).snapshot().map(|snapshot| snapshot.index);
    require(end == Some(commit), || format!("{id} starts without a snapshot up to {commit}"))
}
