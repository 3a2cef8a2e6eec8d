//! A whole timeline as plain data, and the replay that makes it a timeline again.
//!
//! Only what a replay can't find is saved: the recorded steps, and how the branches relate to each other. Browsers and
//! files keep this data, so a change must keep reading every earlier form; see `docs/stored-data.md`.

use std::collections::VecDeque;
use std::sync::Arc;

use serde::Serialize;

use super::branch::{Branch, Continuation, Position};
use super::present::RedoPoint;
use super::{Moment, PlayedLine, RoleStep, RunState, Timeline};
use crate::sim::{Refused, Step};
use crate::types::Time;

/// A moment, as its number of steps and its time in microseconds.
pub(crate) type SavedPosition = [u64; 2];

/// A list that begins like the same list of the branch before. Every action in mid-scene keeps a branch, so whole lists
/// would grow with the square of the number of actions.
#[derive(Serialize)]
pub(crate) struct Tail<T> {
    /// How many items the two lists have in common.
    pub shared: usize,
    pub rest: Vec<T>,
}

impl<T> Tail<T> {
    fn after<Item: PartialEq>(previous: &[Item], items: &[Item], save: impl Fn(&Item) -> T) -> Self {
        let shared = previous.iter().zip(items).take_while(|(one, other)| one == other).count();
        Tail { shared, rest: items[shared..].iter().map(save).collect() }
    }

    fn whole<Item: Clone>(&self, previous: &[Item], read: impl Fn(&T) -> Item) -> Vec<Item> {
        previous.iter().take(self.shared).cloned().chain(self.rest.iter().map(read)).collect()
    }
}

/// A step as scripts write it, with the moment before it.
#[derive(Serialize)]
pub(crate) struct SavedStep(pub u64, pub u64, pub String);

/// See [`Branch`].
#[derive(Serialize)]
pub(crate) struct SavedBranch {
    pub id: u32,
    pub name: Option<String>,
    pub scenario: usize,
    pub parent: Option<u32>,
    pub fork: SavedPosition,
    pub end: SavedPosition,
    pub created_by_undo: bool,
    pub steps: Tail<SavedStep>,
    /// The steps that were written with a role, in that spelling. Their time is 0.
    pub roles: Tail<SavedStep>,
    /// The fields of each [`PlayedLine`].
    pub lines: Tail<[u64; 4]>,
    /// For each interruption, its number of steps and the index of the branch that it has discarded.
    pub continuations: Tail<[u64; 2]>,
}

/// See [`Timeline`].
#[derive(Serialize)]
pub(crate) struct SavedTimeline {
    /// First the branches that interruptions have discarded, and then those of the tree.
    pub branches: Vec<SavedBranch>,
    /// How many of them were discarded.
    pub discarded: usize,
    /// The id of the current branch.
    pub current: u32,
    pub present: SavedPosition,
    /// For each undo that can be redone, the id of its branch and its position.
    pub redo: Vec<[u64; 3]>,
    pub last_id: u32,
}

impl From<Position> for SavedPosition {
    fn from(position: Position) -> Self {
        [position.steps, position.at.0]
    }
}

impl From<SavedPosition> for Position {
    fn from([steps, at]: SavedPosition) -> Self {
        Position { steps, at: Time(at) }
    }
}

impl<M: RunState> Timeline<M> {
    pub(crate) fn save(&self) -> SavedTimeline {
        let mut all = self.discarded_branches();
        let discarded = all.len();
        all.extend(&self.branches);
        let mut branches = Vec::new();
        let mut previous = None;
        for branch in &all {
            branches.push(branch.save(previous, &all));
            previous = Some(*branch);
        }
        let redo_row = |point: &RedoPoint| [point.branch.into(), point.position.steps, point.position.at.0];
        SavedTimeline {
            branches,
            discarded,
            current: self.current_branch(),
            present: self.position().into(),
            redo: self.undone.iter().map(redo_row).collect(),
            last_id: self.last_id,
        }
    }

    /// The branches that interruptions have discarded, each after all those that it refers to.
    fn discarded_branches(&self) -> Vec<&Branch<M>> {
        let mut found = Vec::new();
        for branch in &self.branches {
            // The branch that the last interruption has discarded had all the earlier ones.
            let start = found.len();
            let mut next = branch.continuations.last();
            while let Some(kept) = next.filter(|kept| kept.index_in(&found).is_none()) {
                found.push(&*kept.branch);
                next = kept.branch.continuations.last();
            }
            found[start..].reverse();
        }
        found
    }
}

impl<M> Continuation<M> {
    fn index_in(&self, branches: &[&Branch<M>]) -> Option<usize> {
        branches.iter().position(|branch| std::ptr::eq(*branch, &*self.branch))
    }
}

impl<M> PartialEq for Continuation<M> {
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.branch, &other.branch)
    }
}

impl<M: RunState> Branch<M> {
    fn save(&self, previous: Option<&Self>, all: &[&Self]) -> SavedBranch {
        SavedBranch {
            id: self.id,
            name: self.name.clone(),
            scenario: self.scenario,
            parent: self.parent,
            fork: self.fork.into(),
            end: self.end.into(),
            created_by_undo: self.created_by_undo,
            steps: Tail::after(previous.map_or(&[], |branch| &branch.script), &self.script, |recorded| {
                SavedStep(recorded.before, recorded.when.at.0, recorded.step.to_string())
            }),
            roles: Tail::after(previous.map_or(&[], |branch| &branch.role_steps), &self.role_steps, |step| {
                SavedStep(step.before, 0, step.text.to_string())
            }),
            lines: Tail::after(previous.map_or(&[], |branch| &branch.played_lines), &self.played_lines, |played| {
                [played.line as u64, played.from, played.to, played.at.0]
            }),
            continuations: Tail::after(
                previous.map_or(&[], |branch| &branch.continuations),
                &self.continuations,
                |kept| [kept.after, kept.index_in(all).expect("every discarded branch is listed") as u64],
            ),
        }
    }
}

/// Replays a saved timeline in slices, one branch after the other.
pub(crate) struct Restoration<M> {
    saved: SavedTimeline,
    /// The branches that are complete, in the order of the saved ones.
    done: Vec<Arc<Branch<M>>>,
    /// The steps that the next branch has yet to take. `None` until it has begun.
    steps_left: Option<VecDeque<SavedStep>>,
    /// Whether a branch has ended early, because this release runs differently from the one that saved it.
    pub(crate) differs: bool,
}

/// The error for data that no release has written.
pub(crate) fn damaged() -> Refused {
    Refused("this saved run is damaged".to_string())
}

impl<M: RunState> Restoration<M> {
    pub(crate) fn new(saved: SavedTimeline) -> Self {
        Restoration { saved, done: Vec::new(), steps_left: None, differs: false }
    }

    /// Replays one event on a timeline that was new before the first call. Returns whether that is the saved one now.
    pub(crate) fn advance(
        &mut self,
        timeline: &mut Timeline<M>,
        parse: &dyn Fn(&str) -> Option<Step>,
    ) -> Result<bool, Refused> {
        let Some(saved) = self.saved.branches.get_mut(self.done.len()) else {
            self.assemble(timeline)?;
            return Ok(true);
        };
        let Some(steps_left) = &mut self.steps_left else {
            rewind_to_shared_past(timeline, saved)?;
            self.steps_left = Some(std::mem::take(&mut saved.steps.rest).into());
            return Ok(false);
        };

        let target = steps_left.front().map_or(saved.end, |&SavedStep(steps, at, _)| [steps, at]);
        let Position { steps, at } = target.into();
        if timeline.present.steps() < steps && timeline.step_until(at)? {
            return Ok(false);
        }
        let has_arrived = timeline.advance_to(Moment { at, steps: Some(steps) }).is_ok();
        match steps_left.pop_front() {
            Some(SavedStep(_, _, text)) => {
                let is_taken = has_arrived && parse(&text).is_some_and(|step| timeline.try_apply(step).is_ok());
                if is_taken {
                    return Ok(false);
                }
                self.differs = true;
            }
            None => self.differs |= !has_arrived,
        }
        self.finish_branch(timeline.branch().copy())?;
        Ok(false)
    }

    /// Adds what the replay of a branch doesn't tell.
    fn finish_branch(&mut self, mut branch: Branch<M>) -> Result<(), Refused> {
        let saved = &self.saved.branches[self.done.len()];
        let previous = self.done.last();
        branch.id = saved.id;
        branch.name.clone_from(&saved.name);
        branch.scenario = saved.scenario;
        branch.parent = saved.parent;
        branch.fork = saved.fork.into();

        let read_role = |SavedStep(before, _, text): &_| RoleStep { before: *before, text: text.as_str().into() };
        branch.role_steps = saved.roles.whole(previous.map_or(&[], |branch| &branch.role_steps), read_role);

        let read_line = |&[line, from, to, at]: &[u64; 4]| {
            // Any line behind the script ends it.
            let line = usize::try_from(line.min(i32::MAX as u64)).unwrap_or_default();
            PlayedLine { line, from, to, at: Time(at) }
        };
        branch.played_lines = saved.lines.whole(previous.map_or(&[], |branch| &branch.played_lines), read_line);
        branch.played_lines.retain(|played| played.to <= branch.end.steps);

        for kept in previous.iter().flat_map(|branch| &branch.continuations).take(saved.continuations.shared) {
            branch.continuations.push(Continuation { after: kept.after, branch: kept.branch.clone() });
        }
        for &[after, index] in &saved.continuations.rest {
            let discarded = usize::try_from(index).ok().and_then(|index| self.done.get(index)).ok_or_else(damaged)?;
            branch.continuations.push(Continuation { after, branch: discarded.clone() });
        }
        self.done.push(Arc::new(branch));
        self.steps_left = None;
        Ok(())
    }

    /// Puts all branches into the timeline, and goes to the saved moment.
    fn assemble(&self, timeline: &mut Timeline<M>) -> Result<(), Refused> {
        let saved = &self.saved;
        let mut branches = Vec::new();
        for (branch, saved) in self.done.iter().zip(&saved.branches).skip(saved.discarded) {
            let mut branch = branch.copy();
            branch.created_by_undo = saved.created_by_undo;
            branches.push(branch);
        }
        let with_id = |id: u32| branches.iter().position(|branch| branch.id == id);
        let is_own_ancestor = |branch: &Branch<M>| {
            let parent_of = |id: &u32| branches[with_id(*id)?].parent;
            std::iter::successors(branch.parent, parent_of).nth(branches.len()).is_some()
        };
        if branches.iter().any(|branch| branch.id > saved.last_id || is_own_ancestor(branch)) {
            return Err(damaged());
        }

        timeline.current = with_id(saved.current).ok_or_else(damaged)?;
        timeline.branches = branches;
        timeline.last_id = saved.last_id;
        timeline.restart();
        let present = Position::from(saved.present);
        let end = timeline.branch().end;
        if self.differs {
            return timeline.seek_time(present.at.min(end.at));
        }
        if present.steps > end.steps {
            return Err(damaged());
        }
        for &[branch, steps, at] in &saved.redo {
            let branch = u32::try_from(branch).map_err(|_| damaged())?;
            timeline.undone.push(RedoPoint { branch, position: [steps, at].into() });
        }
        timeline.seek_position(present)
    }
}

/// Cuts the only branch of the timeline back to the steps that it has in common with the next one to restore.
fn rewind_to_shared_past<M: RunState>(timeline: &mut Timeline<M>, next: &SavedBranch) -> Result<(), Refused> {
    let branch = timeline.branch();
    let own_steps = branch.script.get(next.steps.shared).map_or(branch.end.steps, |recorded| recorded.before);
    let other_steps = next.steps.rest.first().map_or(next.end[0], |step| step.0);
    timeline.seek(own_steps.min(other_steps))?;
    let position = timeline.position();
    timeline.branch_mut().truncate_after(position, 0);
    Ok(())
}
