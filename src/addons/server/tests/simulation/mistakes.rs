//! An operator who makes mistakes: restores old copies of any folders, mistypes `--data`, truncates the files of
//! running nodes, and skips or reorders the steps in docs/real-cluster/operations.md.
//!
//! Raft can't keep every write through that, and any node may stop. Three things must hold all the same: each "ok" is
//! true in the committed log when it is given (see `histories`), no node destroys a committed write that its disk has
//! (see `World::check_still_has`), and nodes in contact don't keep serving different data.

use std::collections::VecDeque;
use std::time::Duration;

use tokio::sync::oneshot::{self, error::TryRecvError};

use super::checker::require;
use super::clients::{Clients, any_put};
use super::losses::truncate_file;
use super::world::World;
use super::{Checked, MILLISECOND, NODES, SECOND, faults, settling};
use crate::addons::server::identity::ClusterId;
use crate::addons::server::tests::Dice;
use crate::addons::server::tests::folder::Memory;
use crate::addons::server::{ClientResult, Goal, Replica};
use crate::types::{NodeId, NodeSet};

#[derive(Clone, Copy, Debug)]
enum Step {
    /// Asks any running node once, and goes on whatever the answer is.
    Ask(Goal),
    Stop(NodeId),
    /// Starts the node, even if that takes deleting its stop marker.
    Start(NodeId),
    /// Starts the node with an empty folder, and then puts its own one back.
    Mistype(NodeId),
    /// Starts the node from a new folder for joining, even if it is still a voter.
    Join(NodeId),
    /// Starts the node from a new folder of a founder, with or without the ID of another cluster.
    Found(NodeId),
    Copy(NodeId),
    Restore(NodeId),
    Truncate(NodeId),
    /// Leaves the clients time to write.
    Wait,
}

#[derive(Clone, Copy, Debug)]
pub(super) enum Mistake {
    OldCopies,
    WrongDirectory,
    Truncation,
    WrongSteps,
}

pub(super) const MISTAKES: [Mistake; 4] =
    [Mistake::OldCopies, Mistake::WrongDirectory, Mistake::Truncation, Mistake::WrongSteps];

struct Question {
    node: NodeId,
    goal: Goal,
    answer: oneshot::Receiver<ClientResult>,
}

pub(super) struct CarelessOperator {
    /// The nodes that are started again after they end, as a service manager would do.
    pub wanted: NodeSet,
    /// Each run has only some kinds of mistakes, so that no kind always hides another.
    kinds: Vec<Mistake>,
    founders: u8,
    steps: VecDeque<Step>,
    copies: [Option<Memory>; NODES as usize],
    question: Option<Question>,
    /// When the next step begins, or the question is given up.
    due: Duration,
}

impl CarelessOperator {
    pub(super) fn new(dice: &Dice, founders: u8) -> CarelessOperator {
        let mut kinds = dice.sample(MISTAKES, 3);
        kinds.push(dice.pick(&MISTAKES));
        CarelessOperator {
            wanted: NodeSet::first(founders),
            kinds,
            founders,
            steps: VecDeque::new(),
            copies: Default::default(),
            question: None,
            due: dice.millis(&[500, 2000]),
        }
    }

    /// Call this after every event, so that an answer is judged at the moment at which it is given.
    pub(super) fn act(&mut self, world: &mut World) -> Checked {
        let is_due = world.now >= self.due;
        if let Some(Question { node, goal, answer }) = &mut self.question {
            match answer.try_recv() {
                Err(TryRecvError::Empty) if !is_due => return Ok(()),
                Ok(Ok(_)) => world.histories.as_ref().unwrap().check_reached(*node, *goal)?,
                _ => {}
            }
            self.question = None;
        } else if !is_due {
            return Ok(());
        }

        if self.steps.is_empty() {
            let mistake = world.dice.pick(&self.kinds);
            world.reach(format!("{mistake:?}"));
            self.steps.extend(match mistake {
                Mistake::OldCopies => restore_old_copies(world),
                Mistake::WrongDirectory => some_running(world).into_iter().map(Step::Mistype).collect(),
                Mistake::Truncation => some_running(world).into_iter().map(Step::Truncate).collect(),
                Mistake::WrongSteps => botch_procedure(world),
            });
            self.steps.push_back(Step::Wait);
        }
        self.due = world.now + world.dice.millis(&[1, 20]);
        let step = self.steps.pop_front().unwrap();
        world.printed.push(format!("the operator: {step:?}"));
        self.take(step, world)
    }

    fn take(&mut self, step: Step, world: &mut World) -> Checked {
        match step {
            Step::Ask(goal) => self.ask(goal, world),
            Step::Stop(id) => self.stop(id, world),
            Step::Start(id) if world.replica(id).is_some() => {}
            Step::Start(id) => {
                self.wanted.insert(id);
                if world.dice.one_in(3) {
                    // Like a node of release 0.1.7, it then doesn't know its commit index.
                    world.node(id).folder = world.node(id).folder.with("synced", None);
                }
                world.delete_stop_marker(id);
                world.start(id)?;
            }
            Step::Mistype(id) => {
                let own = std::mem::replace(&mut world.node(id).folder, Memory::new("", usize::MAX));
                world.start(id)?;
                require(world.replica(id).is_none(), || format!("{id} starts from an empty directory"))?;
                world.node(id).folder = own;
            }
            Step::Join(id) => {
                self.wanted.insert(id);
                world.join(id)?;
            }
            Step::Found(id) => {
                self.wanted.insert(id);
                // The number of founders is that of the last node in `--peers`.
                let last_peer = world.dice.pick(&[self.founders, 3, NODES]).max(id.0);
                let cluster_id = world.dice.one_in(2).then(|| ClusterId(world.dice.below(usize::MAX) as u64));
                world.create_folder(id, last_peer, cluster_id);
                world.start(id)?;
            }
            Step::Copy(id) => self.copies[id.index()] = Some(world.node(id).folder.after_kill(None)),
            Step::Restore(id) => {
                self.stop(id, world);
                world.node(id).folder = self.copies[id.index()].take().unwrap();
            }
            Step::Truncate(id) => truncate_file(world, id),
            Step::Wait => self.due = world.now + world.dice.millis(&[200, 1000, 2000]),
        }
        Ok(())
    }

    fn ask(&mut self, goal: Goal, world: &mut World) {
        let running = world.running();
        if running.is_empty() {
            return;
        }
        let node = world.dice.pick(&running);
        let answer = world.ask(node, move |replica, reply, now| replica.pursue(goal, reply, now));
        self.question = Some(Question { node, goal, answer });
        self.due = world.now + world.dice.millis(&[500, 2000]);
    }

    fn stop(&mut self, id: NodeId, world: &mut World) {
        self.wanted = self.wanted.without(id);
        world.kill(id);
    }
}

/// At least one of the running nodes, unless there is none.
fn some_running(world: &World) -> Vec<NodeId> {
    let mut nodes = world.running();
    for _ in 0..world.dice.below(nodes.len().max(1)) {
        nodes.remove(world.dice.below(nodes.len()));
    }
    nodes
}

/// Copies some folders, lets the cluster go on, and puts them back. The restored nodes get a head start on the others.
fn restore_old_copies(world: &World) -> Vec<Step> {
    let mut restored = some_running(world);
    if world.dice.one_in(2) {
        // Then one node has the only copy of the later writes.
        restored = world.running().into_iter().skip(1).collect();
    }
    // If the whole cluster restarts both times, the same term is likely to be used twice.
    let stopped = if world.dice.one_in(3) { restored.clone() } else { world.running() };
    let each = |nodes: &[NodeId], step: fn(NodeId) -> Step| nodes.iter().copied().map(step).collect::<Vec<_>>();
    // The copies may also bring back members and terms that are long gone.
    let procedures = (0..world.dice.pick(&[0, 0, 1, 4])).flat_map(|_| botch_procedure(world)).collect();
    // Each further election gives the restored nodes a later term, so that the fork looks like an ordinary conflict.
    let restart = [each(&restored, Step::Stop), each(&restored, Step::Start), vec![Step::Wait]].concat();
    let phases = [
        each(&stopped, Step::Stop),
        each(&restored, Step::Copy),
        each(&stopped, Step::Start),
        procedures,
        vec![Step::Wait],
        each(&stopped, Step::Stop),
        each(&restored, Step::Restore),
        each(&restored, Step::Start),
        vec![Step::Wait],
        restart.repeat(world.dice.pick(&[0, 1, 2])),
        each(&stopped, Step::Start),
    ];
    phases.concat()
}

/// Adds, removes or replaces a node, usually with one mistake, and sometimes across a restart of the whole cluster.
fn botch_procedure(world: &World) -> Vec<Step> {
    let dice = &world.dice;
    let id = dice.pick(&NodeId::all(NODES).collect::<Vec<_>>());
    let remove = vec![Step::Ask(Goal::Removed(id)), Step::Stop(id)];
    let start = dice.pick(&[Step::Join(id), Step::Join(id), Step::Found(id)]);
    let add = vec![start, Step::Ask(Goal::Voter(id))];
    let replace = [remove.clone(), add.clone()].concat();
    let mut steps = dice.pick(&[remove, add, replace.clone(), replace]);

    let some_step = dice.below(steps.len());
    let other_step = dice.below(steps.len());
    match dice.below(3) {
        0 => _ = steps.remove(some_step),
        1 => steps.swap(some_step, other_step),
        _ => {}
    }
    if dice.one_in(3) {
        // The next leader doesn't know what the node has acknowledged.
        let others = world.running().into_iter().filter(|other| *other != id);
        let restart = others.flat_map(|other| [Step::Stop(other), Step::Start(other)]);
        steps.splice(0..0, std::iter::once(Step::Stop(id)).chain(restart));
    }
    steps
}

/// Ends all faults, starts the `wanted` nodes once more, and compares each leader with the members that still serve.
pub(super) fn check_agreement(world: &mut World, clients: &mut Clients, wanted: NodeSet) -> Checked {
    faults::repair(world);
    for id in wanted.iter() {
        if world.replica(id).is_none() {
            world.delete_stop_marker(id);
            world.start(id)?;
        }
    }
    let began = world.now;
    let mut calm_since = world.now;
    while world.now < calm_since + 3 * SECOND {
        require(world.now < began + settling::RECOVERY_TIME, || "the nodes never calm down".into())?;
        world.step(10 * MILLISECOND)?;
        clients.act(world, None)?;
        if settling::is_held_up(world) || !clients.are_idle() {
            calm_since = world.now;
        }
    }

    let mut serving = NodeSet::EMPTY;
    for id in world.running() {
        if clients.call(world, id, any_put(world))?.is_ok() {
            serving.insert(id);
        }
    }
    world.run_for(SECOND)?;

    let serving: Vec<_> = serving.iter().filter_map(|id| Some((id, world.replica(id)?))).collect();
    for &(leader_id, leader) in serving.iter().filter(|(id, replica)| replica.core.leader() == Some(*id)) {
        for &(id, member) in serving.iter().filter(|(id, _)| leader.core.members().all().contains(*id)) {
            // Nodes with different cluster IDs are not in contact, because they ignore each other.
            let cluster_id = |replica: &Replica| replica.status()["cluster_id"].clone();
            let data = |replica: &Replica| (replica.machine.encode(&[]), replica.core.committed_members());
            let agrees = cluster_id(member) != cluster_id(leader) || data(member) == data(leader);
            require(agrees, || format!("{id} serves other keys or members than its leader {leader_id}"))?;
        }
    }
    Ok(())
}
