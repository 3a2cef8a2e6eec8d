//! The tree of branches: fork, switch, compare, delete.

use std::cmp::Reverse;

use serde::Serialize;

use crate::playground::timeline::branch::{Branch, Position};
use crate::playground::timeline::{PlayedLine, RecordedStep, RunState, Timeline};
use crate::sim::Refused;
use crate::types::Time;

/// The longest name of a branch, in characters.
const LONGEST_NAME: usize = 60;

/// A branch in the list of branches.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct BranchCard {
    /// Its id, which never changes.
    pub id: u32,
    /// The name that a person gave it, or else its first step after the fork.
    pub name: String,
    /// The branch from which it was forked; none for the first branch and if that one was deleted.
    pub parent: Option<u32>,
    /// The time of the fork.
    pub fork: Time,
    /// How many steps the run had had at the fork.
    pub fork_steps: u64,
    /// The time up to which it was simulated.
    pub end: Time,
    /// How many steps it has up to there.
    pub end_steps: u64,
    /// How many steps a person applied on it, including those before the fork.
    pub manual_steps: u64,
    /// Whether it is the current branch.
    pub current: bool,
}

/// All recorded steps of a branch, before and after the present.
#[derive(Clone, Copy, Debug)]
pub(crate) struct BranchScript<'a> {
    /// The steps since the start of the run.
    pub script: &'a [RecordedStep],
    /// The lines of a script that applied some of them.
    pub played_lines: &'a [PlayedLine],
    /// The scenario that this script belongs to: the index that was given to [`Timeline::import_branch`], else 0.
    pub scenario: usize,
}

/// The step that a branch has next.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct NextStep {
    /// Its time.
    pub at: Time,
    /// The step as scripts write it.
    pub step: String,
    /// Whether a person applied it, and not the schedule or a script.
    pub by_hand: bool,
}

impl<M: RunState> Timeline<M> {
    /// Forks the current branch at a position that the present has or had just now, and switches to the new branch.
    pub(super) fn fork_at(&mut self, position: Position) {
        self.last_id += 1;
        let fork = self.branch().fork(self.last_id, position);
        self.branches.push(fork);
        self.current = self.branches.len() - 1;
    }

    /// After a new step nothing can be redone. Removes the branches that only undo needed.
    pub(super) fn clear_redo(&mut self) {
        self.undone.clear();
        self.branch_mut().created_by_undo = false;
        let unused: Vec<u32> =
            self.branches.iter().filter(|branch| branch.created_by_undo).map(|branch| branch.id).collect();
        for id in unused {
            self.remove_branch(id);
        }
    }

    /// Removes a branch, unless it is the current one. Its children move to its parent.
    pub(super) fn remove_branch(&mut self, id: u32) {
        let current = self.branch().id;
        if id == current {
            return;
        }
        let Some(index) = self.branches.iter().position(|branch| branch.id == id) else { return };
        let removed = self.branches.remove(index);
        for branch in self.branches.iter_mut().filter(|branch| branch.parent == Some(id)) {
            branch.parent = removed.parent;
            // If the removed branch left the parent earlier, so did its child.
            if removed.fork.steps < branch.fork.steps && removed.parent.is_some() {
                branch.fork = removed.fork;
            }
        }
        self.undone.retain(|redo| redo.branch != id);
        self.current = self.branches.iter().position(|branch| branch.id == current).unwrap_or(0);
    }

    /// Every branch, in the order of creation.
    pub(crate) fn branches(&self) -> Vec<BranchCard> {
        let current = self.branch().id;
        let is_listed = |branch: &&Branch<M>| !branch.created_by_undo || branch.id == current;
        // The nearest ancestor that is listed.
        let parent = |branch: &Branch<M>| {
            let up = |branch: &Branch<M>| self.branches.iter().find(|other| Some(other.id) == branch.parent);
            std::iter::successors(up(branch), |branch| up(branch)).find(is_listed).map(|branch| branch.id)
        };
        let card = |branch: &Branch<M>| BranchCard {
            id: branch.id,
            name: branch.title(),
            parent: parent(branch),
            fork: branch.fork.at,
            fork_steps: branch.fork.steps,
            end: branch.end.at,
            end_steps: branch.end.steps,
            manual_steps: branch.script.iter().filter(|recorded| branch.by_hand(recorded)).count() as u64,
            current: branch.id == current,
        };
        self.branches.iter().filter(is_listed).map(card).collect()
    }

    /// The id of the current branch.
    pub(crate) fn current_branch(&self) -> u32 {
        self.branch().id
    }

    /// How many branches [`Timeline::branches`] lists.
    pub(crate) fn branch_count(&self) -> u64 {
        let current = self.current_branch();
        self.branches.iter().filter(|branch| !branch.created_by_undo || branch.id == current).count() as u64
    }

    /// All recorded steps of a branch, before and after the present.
    ///
    /// # Errors
    ///
    /// If there is no such branch.
    pub(crate) fn branch_script(&self, id: u32) -> Result<BranchScript<'_>, Refused> {
        let branch = &self.branches[self.index_of(id)?];
        Ok(BranchScript { script: &branch.script, played_lines: &branch.played_lines, scenario: branch.scenario })
    }

    fn index_of(&self, id: u32) -> Result<usize, Refused> {
        let index = self.branches.iter().position(|branch| branch.id == id);
        index.ok_or_else(|| Refused(format!("there is no branch {id}")))
    }

    /// Switches to another branch: to the same time, or to its end if it is shorter.
    ///
    /// # Errors
    ///
    /// If there is no such branch.
    pub(crate) fn switch(&mut self, id: u32) -> Result<(), Refused> {
        let now = self.present.now();
        self.current = self.index_of(id)?;
        self.undone.clear();
        self.restart();
        let end = self.branch().end;
        if now < end.at { self.seek_time(now) } else { self.seek_position(end) }
    }

    /// Names a branch. An empty name removes the old one.
    ///
    /// # Errors
    ///
    /// If there is no such branch, or the name is too long or has more than one line.
    pub(crate) fn rename(&mut self, id: u32, name: &str) -> Result<(), Refused> {
        let index = self.index_of(id)?;
        let name = name.trim();
        if name.contains(char::is_control) {
            return Err(Refused("a branch name cannot contain line breaks".to_string()));
        }
        let length = name.chars().count();
        if length > LONGEST_NAME {
            return Err(Refused(format!("the name is too long ({length} characters): the limit is {LONGEST_NAME}")));
        }
        self.branches[index].name = Some(name.to_string()).filter(|name| !name.is_empty());
        Ok(())
    }

    /// Deletes a branch.
    ///
    /// # Errors
    ///
    /// If there is no such branch, or it is the current one.
    pub(crate) fn delete(&mut self, id: u32) -> Result<(), Refused> {
        let index = self.index_of(id)?;
        if index == self.current {
            return Err(Refused("cannot delete the current branch: switch to another one first".to_string()));
        }
        self.remove_branch(id);
        Ok(())
    }

    /// How many steps two branches have in common.
    ///
    /// # Errors
    ///
    /// If one of the branches does not exist.
    pub(crate) fn common_steps(&self, left: u32, right: u32) -> Result<u64, Refused> {
        let left = &self.branches[self.index_of(left)?];
        let right = &self.branches[self.index_of(right)?];
        // They are equal up to the first recorded step that only one of them has, or has at another moment.
        let shared = left.script.iter().zip(&right.script).take_while(|(left, right)| left == right).count();
        let steps_until_own = |branch: &Branch<M>| match branch.script.get(shared) {
            Some(first_own) => first_own.before.min(branch.end.steps),
            None => branch.end.steps,
        };
        Ok(steps_until_own(left).min(steps_until_own(right)))
    }

    /// A separate timeline with a copy of one branch, at the moment after `steps` steps or at its end.
    ///
    /// # Errors
    ///
    /// If there is no such branch.
    pub(crate) fn branch_copy_at(&self, id: u32, steps: u64) -> Result<Self, Refused> {
        let branch = self.branches[self.index_of(id)?].copy();
        let mut copy = Timeline {
            present: branch.start().snapshot(),
            recent_checkpoint: None,
            branches: vec![branch],
            current: 0,
            replayed: 0,
            undone: Vec::new(),
            last_id: self.last_id,
            interruption: None,
        };
        copy.seek(steps.min(copy.end().0))?;
        Ok(copy)
    }

    /// A separate timeline with a copy of the current branch, at the present moment. It needs no replay.
    #[cfg(any(feature = "cli", target_arch = "wasm32"))]
    pub(crate) fn branch_copy(&self) -> Self {
        let present = self.present.snapshot();
        let branches = vec![self.branch().copy()];
        Timeline {
            present,
            recent_checkpoint: self.recent_checkpoint.clone(),
            branches,
            current: 0,
            replayed: self.replayed,
            undone: Vec::new(),
            last_id: self.last_id,
            interruption: None,
        }
    }

    /// The step that this branch has next; none at its end.
    pub(crate) fn next_known_step(&self) -> Option<NextStep> {
        if let Some(recorded) = self.next_recorded_step() {
            let by_hand = self.branch().by_hand(recorded);
            return Some(NextStep { at: recorded.when.at, step: recorded.step.to_string(), by_hand });
        }
        let is_replay = self.position().steps < self.branch().end.steps;
        if !is_replay {
            return None;
        }
        let (at, step) = self.present.next_scheduled()?;
        Some(NextStep { at, step: step.to_string(), by_hand: false })
    }

    /// Adds the current branch of another run as a branch of this one. Both runs must have the same settings.
    /// `scenario` is the index for [`BranchScript::scenario`].
    ///
    /// The new branch gets the parent with which it has the most steps in common.
    pub(crate) fn import_branch(&mut self, other: Timeline<M>, name: &str, scenario: usize) {
        let mut branch = other.branches.into_iter().nth(other.current).expect("the current branch exists");
        self.last_id += 1;
        branch.id = self.last_id;
        branch.scenario = scenario;
        branch.name = Some(name.to_string()).filter(|name| !name.is_empty());
        branch.parent = None;
        branch.fork = Position::default();
        self.branches.push(branch);
        let common = |branch: &Branch<M>| Some((self.common_steps(branch.id, self.last_id).ok()?, branch.id));
        let rest = &self.branches[..self.branches.len() - 1];
        // Among equally close branches, the oldest becomes the parent.
        let closest = rest.iter().filter_map(common).max_by_key(|&(steps, id)| (steps, Reverse(id)));
        let Some((steps, parent)) = closest else { return };
        let at = self.branch_copy_at(parent, steps).map_or(Time::START, |copy| copy.present.now());
        if let Some(imported) = self.branches.last_mut() {
            imported.parent = Some(parent);
            imported.fork = Position { steps, at };
        }
    }
}
