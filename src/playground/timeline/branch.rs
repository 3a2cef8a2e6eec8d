//! One branch of a run: its recorded steps, and checkpoints from which any of its moments can be replayed.
//!
//! A branch is complete: it starts at the start of the run, so the branch from which it was forked can be deleted.
//! Branches share the checkpoints that they have in common.

use std::sync::Arc;

use crate::playground::timeline::Moment;
use crate::playground::timeline::observed_run::RunState;
use crate::protocol::view::{Epoch, Landmark};
use crate::sim::Step;
use crate::types::{PersistentVec, Text, Time};

/// How many steps lie between two checkpoints.
///
/// A seek replays half of them on average, which takes a few milliseconds; more checkpoints need more memory. See
/// `cargo bench --bench travel`.
const CHECKPOINT_EVERY: u64 = 4_096;
/// The same where no key event happened since the last checkpoint. An idle hour has 650,000 steps and needs 1 MB.
const CHECKPOINT_EVERY_IDLE: u64 = 14_000;
/// The fewest steps between two checkpoints for each recorded step so far.
///
/// Each recorded step can add a key or a waiting request, which all later checkpoints copy. At a fixed distance, their
/// memory would grow with the square of the length of a script.
const STEPS_PER_RECORDED_STEP: u64 = 8;

/// A step that a person or a script applied. The schedule's own steps are not recorded: a replay repeats them.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct RecordedStep {
    /// The moment at which it was applied.
    pub when: Moment,
    /// How many steps the run had had before.
    pub before: u64,
    /// The step. Its `to_string()` is its text in a script, such as `crash n3`.
    pub step: Step,
}

/// A recorded step that was written with a role. The step itself has the node that had the role, but a changed replay
/// may have to hit another one.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct RoleStep {
    /// See [`RecordedStep::before`].
    pub before: u64,
    /// `crash leader`.
    pub text: Text,
}

/// A line of a script that was played, with the steps that it caused.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct PlayedLine {
    /// The index of the line in the script, from 0.
    pub line: usize,
    /// How many steps the run had had before the line.
    pub from: u64,
    /// How many steps the run had had after it.
    pub to: u64,
    /// The time when the line was done.
    pub at: Time,
}

impl PlayedLine {
    /// Whether this line applied the step.
    pub(crate) fn includes(&self, recorded: &RecordedStep) -> bool {
        (self.from..self.to).contains(&recorded.before)
    }

    /// Whether one of these lines applied the step. The lines must be in order.
    pub(crate) fn any_includes(lines: &[PlayedLine], recorded: &RecordedStep) -> bool {
        lines.get(lines.partition_point(|line| line.to <= recorded.before)).is_some_and(|line| line.includes(recorded))
    }
}

/// An event that is marked on the timeline.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct KeyEvent {
    pub(super) at: Time,
    /// How many steps the run had had just after it.
    pub(super) steps: u64,
    pub(super) kind: Landmark,
}

/// A position on a branch. Steps alone are not enough: time also passes between two steps.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(super) struct Position {
    pub(super) steps: u64,
    pub(super) at: Time,
}

impl Position {
    pub(super) fn of(run: &impl RunState) -> Position {
        Position { steps: run.steps(), at: run.now() }
    }
}

/// An epoch, and the position at which it became the highest in the cluster.
#[derive(Clone, Debug)]
pub(super) struct EpochStart {
    pub(super) epoch: Epoch,
    pub(super) position: Position,
}

/// How a branch went on before a step interrupted it; see [`super::interruption`].
#[derive(Debug)]
pub(super) struct Continuation<M> {
    /// How many steps the run had had before the interruption.
    pub(super) after: u64,
    pub(super) branch: Arc<Branch<M>>,
}

/// One branch of a run.
#[derive(Debug)]
pub(super) struct Branch<M> {
    pub(super) id: u32,
    /// The name that a person gave it.
    pub(super) name: Option<String>,
    /// The scenario whose script `played_lines` refers to: an index that the scenario layer assigns.
    pub(super) scenario: usize,
    /// The branch from which it was forked.
    pub(super) parent: Option<u32>,
    /// Where it was forked.
    pub(super) fork: Position,
    /// Whether an undo created it and nothing was applied on it since. A redo removes such a branch.
    pub(super) created_by_undo: bool,
    /// All recorded steps since the start of the run.
    pub(super) script: Vec<RecordedStep>,
    /// Those of them that were written with a role.
    pub(super) role_steps: Vec<RoleStep>,
    /// The lines of the script that were played on it.
    pub(super) played_lines: Vec<PlayedLine>,
    /// Snapshots in order of time. The first one is the start of the run.
    checkpoints: Vec<Arc<M>>,
    pub(super) key_events: PersistentVec<KeyEvent>,
    /// Each epoch that became the highest in the cluster, in order.
    pub(super) epochs: Vec<EpochStart>,
    /// How far the branch was simulated.
    pub(super) end: Position,
    /// One for each of its steps that was an interruption.
    pub(super) continuations: Vec<Continuation<M>>,
}

impl<M: RunState> Branch<M> {
    /// The first branch of a run that is at its start.
    pub(super) fn new(start: &M) -> Self {
        Branch {
            id: 1,
            name: None,
            scenario: 0,
            parent: None,
            fork: Position::default(),
            created_by_undo: false,
            script: Vec::new(),
            role_steps: Vec::new(),
            played_lines: Vec::new(),
            checkpoints: vec![Arc::new(start.snapshot())],
            key_events: PersistentVec::default(),
            epochs: Vec::new(),
            end: Position::default(),
            continuations: Vec::new(),
        }
    }

    /// A copy, for a timeline of this branch alone.
    pub(super) fn copy(&self) -> Self {
        Branch {
            id: self.id,
            name: self.name.clone(),
            parent: self.parent,
            fork: self.fork,
            ..self.fork(self.id, self.end)
        }
    }

    /// A new branch that has this one's past up to `at`.
    pub(super) fn fork(&self, id: u32, at: Position) -> Self {
        let up_to = |steps: &u64| *steps <= at.steps;
        let mut key_events = self.key_events.clone();
        key_events.truncate(key_events.partition_point(|event| up_to(&event.steps)));
        let continuations = self
            .continuations
            .iter()
            .filter(|kept| kept.after < at.steps)
            .map(|kept| Continuation { after: kept.after, branch: kept.branch.clone() })
            .collect();
        Branch {
            id,
            name: None,
            scenario: self.scenario,
            parent: Some(self.id),
            fork: at,
            created_by_undo: false,
            script: self.script.iter().take_while(|recorded| recorded.before < at.steps).cloned().collect(),
            role_steps: self.role_steps.iter().take_while(|step| step.before < at.steps).cloned().collect(),
            played_lines: self.lines_played_by(at).to_vec(),
            checkpoints: self.checkpoints.iter().take_while(|kept| up_to(&kept.steps())).cloned().collect(),
            key_events,
            epochs: self.epochs.iter().take_while(|start| up_to(&start.position.steps)).cloned().collect(),
            end: at,
            continuations,
        }
    }

    /// How the run went on after so many steps, if the next step of this branch has interrupted that.
    pub(super) fn continuation_after(&self, steps: u64) -> Option<Arc<Branch<M>>> {
        self.continuations.iter().find(|kept| kept.after == steps).map(|kept| kept.branch.clone())
    }

    /// Takes over the future of another branch, whose past must be all of this one.
    pub(super) fn continue_like(&mut self, other: &Branch<M>) {
        let Branch { id, parent, fork, created_by_undo, .. } = *self;
        *self = Branch { parent, fork, created_by_undo, ..other.fork(id, other.end) };
    }

    /// Removes everything after `end`, and all but the first `lines` played lines.
    pub(super) fn truncate_after(&mut self, end: Position, lines: usize) {
        self.played_lines.truncate(lines);
        let past = self.fork(self.id, end);
        let name = self.name.take();
        let parent = self.parent;
        let fork = self.fork;
        let created_by_undo = self.created_by_undo;
        *self = Branch { name, parent, fork, created_by_undo, ..past };
    }

    /// Extends the branch to where the run is now. Does nothing during a replay.
    pub(super) fn extend(&mut self, run: &mut M) {
        let position = Position::of(run);
        if position.steps < self.end.steps {
            return;
        }
        let has_new_step = position.steps > self.end.steps;
        self.end = Position { at: position.at.max(self.end.at), ..position };
        if !has_new_step {
            return;
        }
        for kind in run.landmarks() {
            self.key_events.push(KeyEvent { at: position.at, steps: position.steps, kind: *kind });
        }
        let highest = self.epochs.last().map_or(0, |start| start.epoch.number);
        if let Some(epoch) = run.epoch_above(highest) {
            self.epochs.push(EpochStart { epoch, position });
        }
        if self.next_checkpoint() <= position.steps {
            run.share();
            self.checkpoints.push(Arc::new(run.snapshot()));
        }
    }

    /// The number of steps after which the next checkpoint is due.
    fn next_checkpoint(&self) -> u64 {
        let last = self.checkpoints.last().map_or(0, |kept| kept.steps());
        let is_idle = self.key_events.last().is_none_or(|event| event.steps <= last);
        let distance = if is_idle { CHECKPOINT_EVERY_IDLE } else { CHECKPOINT_EVERY };
        last + distance.max(STEPS_PER_RECORDED_STEP * self.script.len() as u64)
    }

    /// Replaces the checkpoint at the start, if the run is there.
    pub(super) fn replace_start(&mut self, run: &M) {
        if run.steps() == 0 {
            self.checkpoints[0] = Arc::new(run.snapshot());
        }
    }

    /// The checkpoint at the start of the run.
    pub(super) fn start(&self) -> Arc<M> {
        self.checkpoints[0].clone()
    }

    /// The last checkpoint that is early enough, or else the start of the run.
    pub(super) fn latest_checkpoint(&self, is_early_enough: impl Fn(&M) -> bool) -> Arc<M> {
        let count = self.checkpoints.partition_point(|kept| is_early_enough(kept)).max(1);
        self.checkpoints[count - 1].clone()
    }

    /// The lines of the script that were done by then.
    pub(super) fn lines_played_by(&self, by: Position) -> &[PlayedLine] {
        let is_done = |line: &PlayedLine| line.to < by.steps || (line.to == by.steps && line.at <= by.at);
        &self.played_lines[..self.played_lines.partition_point(is_done)]
    }

    /// How many recorded steps were applied before the run had had this number of steps.
    pub(super) fn recorded_before(&self, steps: u64) -> usize {
        self.script.partition_point(|recorded| recorded.before < steps)
    }

    /// Whether a person applied the step, and not a script.
    pub(super) fn by_hand(&self, recorded: &RecordedStep) -> bool {
        !PlayedLine::any_includes(&self.played_lines, recorded)
    }

    /// The name of the branch, or else its first step after the fork.
    pub(super) fn title(&self) -> String {
        let first = self.script.get(self.recorded_before(self.fork.steps));
        match (&self.name, first) {
            (Some(name), _) => name.clone(),
            (None, _) if self.fork == Position::default() => "first run".to_string(),
            (None, Some(recorded)) => format!("{} at {}", recorded.step, recorded.when.at),
            (None, None) => format!("from {}", self.fork.at),
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::kv::Command;
    use crate::playground::timeline::{ObservedRun, Timeline};
    use crate::raft::{Config, Raft};
    use crate::sim::{Setup, Step};
    use crate::types::{ClientId, Span};

    #[test]
    fn all_checkpoints_together_hold_each_key_only_a_few_times() {
        const KEYS: usize = 4_000;
        let mut timeline: Timeline<ObservedRun<Raft>> = Timeline::new(Setup::new(1, Config::new(3)));
        for key in 0..KEYS {
            let command = Command::Put { key: key.to_string().into(), value: "v".into() };
            timeline.apply(Step::Request { client: ClientId(1), command, to: None, read: None }).expect("a request");
            timeline.advance(Span::millis(100)).expect("the cluster runs");
        }
        let branch = timeline.branch();
        let copies: usize = branch.checkpoints.iter().map(|kept| branch.recorded_before(kept.cluster().steps())).sum();
        assert!((KEYS..4 * KEYS).contains(&copies), "{copies} copies of {KEYS} keys");
    }
}
