//! An operator who follows docs/real-cluster/operations.md: one change at a time,
//! asked for at any node until it is done.
//!
//! The loss of a folder is planned here, too. It hits one voter of at least three while no change is under way, since
//! no cluster survives the loss of a majority.

use std::collections::VecDeque;
use std::time::Duration;

use tokio::sync::oneshot::{self, error::TryRecvError};

use super::clients::kind;
use super::losses::{LOSSES, Loss};
use super::world::World;
use super::{Checked, NODES};
use crate::addons::server::tests::Dice;
use crate::addons::server::{ClientResult, Goal, RequestError};
use crate::types::{NodeId, NodeSet};

#[derive(Clone, Copy, Debug)]
pub(super) enum Task {
    Reach(Goal),
    /// Asks only once, and takes any answer.
    Try(Goal),
    Snapshot(NodeId),
    Join(NodeId),
    End(NodeId),
    Backup(NodeId),
    Lose(NodeId, Loss),
    /// Replaces the node, unless its loss has turned out to be harmless.
    Repair(NodeId),
}

pub(super) struct Operator {
    pub voters: NodeSet,
    pub learners: NodeSet,
    /// The nodes to start again after a crash. Some are no members.
    pub wanted: NodeSet,
    pub tasks: VecDeque<Task>,
    losses: Vec<Loss>,
    answer: Option<oneshot::Receiver<ClientResult>>,
    pause: Duration,
    /// When the next task begins, or the answer is given up.
    due: Duration,
}

impl Operator {
    pub(super) fn new(dice: &Dice, voters: NodeSet) -> Operator {
        let pause = dice.millis(&[5, 100, 100, 500, 5000]);
        let losses = dice.sample(LOSSES.into_iter().chain([Loss::DamagedFile; 3]), 2);
        Operator {
            voters,
            learners: NodeSet::EMPTY,
            wanted: voters,
            tasks: VecDeque::new(),
            losses,
            answer: None,
            pause,
            due: dice.about(pause),
        }
    }

    pub(super) fn is_idle(&self) -> bool {
        self.tasks.is_empty()
    }

    /// Without `may_start_tasks`, it only finishes what it has begun.
    pub(super) fn act(&mut self, world: &mut World, may_start_tasks: bool) -> Checked {
        let is_due = world.now >= self.due;
        match self.answer.as_mut().map(oneshot::Receiver::try_recv) {
            None | Some(Err(TryRecvError::Empty)) if !is_due => return Ok(()),
            Some(answer) => self.finish(world, &answer.unwrap_or(Err(RequestError::Unknown)))?,
            None if self.tasks.is_empty() => {
                let tasks = self.plan(world);
                if may_start_tasks {
                    self.tasks.extend(tasks);
                }
            }
            None => self.begin(world)?,
        }
        let pause = if may_start_tasks { self.pause } else { Duration::from_millis(100) };
        self.due =
            world.now + self.answer.as_ref().map_or(world.dice.about(pause), |_| world.dice.millis(&[1000, 20_000]));
        Ok(())
    }

    fn plan(&self, world: &World) -> Vec<Task> {
        let dice = &world.dice;
        // Most of what can go wrong needs three voters.
        let is_candidate = |id: &NodeId| self.voters.len() >= 3 || !self.voters.contains(*id) || dice.one_in(2);
        let id = dice.pick(&NodeId::all(NODES).filter(is_candidate).collect::<Vec<_>>());
        let is_member = self.voters.or(self.learners).contains(id);
        match dice.below(10) {
            0 => vec![Task::Try(Goal::Leader(id))],
            1 => vec![Task::Snapshot(id)],
            // A node that was removed may come back with its folder.
            _ if !is_member => {
                let start = (!self.wanted.contains(id) || dice.one_in(2)).then_some(Task::Join(id));
                let goal = dice.pick(&[Goal::Voter(id), Goal::Voter(id), Goal::Learner(id)]);
                start.into_iter().chain([Task::Reach(goal)]).collect()
            }
            _ if self.learners.contains(id) => vec![Task::Reach(dice.pick(&[Goal::Voter(id), Goal::Removed(id)]))],
            _ if self.voters.len() == 1 => vec![Task::Try(Goal::Removed(id))],
            2 => vec![Task::Reach(dice.pick(&[Goal::Learner(id), Goal::Removed(id)]))],
            3 => vec![Task::Reach(Goal::Removed(id)), Task::End(id)],
            4..8 if self.voters.len() >= 3 && !self.losses.is_empty() => {
                vec![Task::Backup(id), Task::Lose(id, dice.pick(&self.losses)), Task::Repair(id)]
            }
            _ => replacement(id).into(),
        }
    }

    fn begin(&mut self, world: &mut World) -> Checked {
        let task = self.tasks[0];
        let running = world.running();
        let members: Vec<_> = running.iter().copied().filter(|id| self.voters.contains(*id)).collect();
        let choices = if members.is_empty() || world.dice.one_in(8) { running } else { members };
        match task {
            Task::Reach(_) | Task::Try(_) if choices.is_empty() => return Ok(()),
            Task::Reach(goal) | Task::Try(goal) => {
                let node = world.dice.pick(&choices);
                self.answer = Some(world.ask(node, move |replica, reply, now| replica.pursue(goal, reply, now)));
                return Ok(());
            }
            Task::Snapshot(id) => {
                self.answer = Some(world.ask(id, |replica, reply, _| replica.take_snapshot(reply)));
                return Ok(());
            }
            Task::Join(id) => {
                self.wanted = self.wanted.with(id);
                world.join(id)?;
            }
            Task::End(id) => {
                self.wanted = self.wanted.without(id);
                world.kill(id);
            }
            Task::Backup(id) if world.dice.one_in(2) => world.node(id).backup = world.node(id).folder.after_kill(None),
            Task::Lose(id, loss) => {
                loss.inflict(world, id)?;
                if world.node(id).is_lost {
                    self.wanted = self.wanted.without(id);
                }
            }
            Task::Repair(id) if world.node(id).is_lost => self.tasks.extend(replacement(id)),
            Task::Backup(_) | Task::Repair(_) => {}
        }
        self.tasks.pop_front();
        Ok(())
    }

    fn finish(&mut self, world: &mut World, answer: &ClientResult) -> Checked {
        world.reach(format!("operator: {}", kind(answer)));
        self.answer = None;
        match (self.tasks[0], answer) {
            (Task::Reach(goal), Ok(_)) => {
                (self.voters, self.learners) = match goal {
                    Goal::Voter(id) => (self.voters.with(id), self.learners.without(id)),
                    Goal::Learner(id) => (self.voters.without(id), self.learners.with(id)),
                    Goal::Removed(id) | Goal::Leader(id) => (self.voters.without(id), self.learners.without(id)),
                };
            }
            (Task::Reach(goal), Err(RequestError::Refused(why))) => return Err(format!("{goal:?} is refused: {why}")),
            (Task::Reach(_), _) => return Ok(()),
            (Task::Try(Goal::Removed(id)), Ok(_)) => return Err(format!("the last voter {id} is removed")),
            _ => {}
        }
        self.tasks.pop_front();
        Ok(())
    }
}

fn replacement(id: NodeId) -> [Task; 3] {
    [Task::Reach(Goal::Removed(id)), Task::Join(id), Task::Reach(Goal::Voter(id))]
}
