//! Plays a run as a user would, and keeps what its views show.

use raft_playground::playground::settings::Settings;
use raft_playground::playground::timeline::Moment;
use raft_playground::playground::view::RunningRequest;
use raft_playground::playground::{Playground, open};
use raft_playground::sim::Roles;
use raft_playground::types::{NodeId, Span, Time};

/// A node leads in an epoch. The order is that of the epochs.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) struct Leader {
    epoch: u64,
    pub(super) node: NodeId,
}

/// What one view shows of the outcomes that "Why?" examines.
#[derive(Clone)]
pub(super) struct Look {
    pub(super) at: Time,
    pub(super) steps: u64,
    /// The leader of the latest epoch, among those that are neither down nor paused.
    pub(super) leader: Option<Leader>,
    pub(super) roles: Roles,
    /// The highest slot that any node has known to be committed.
    pub(super) committed: u64,
    /// For each node, the highest slot that it knows to be committed; 0 if it is down.
    known: Vec<u64>,
    /// For each client, the request that it waits for.
    pub(super) running: Vec<Option<RunningRequest>>,
    /// When the first guarantee broke.
    pub(super) broken_at: Option<Time>,
}

impl Look {
    pub(super) fn of(run: &Playground) -> Look {
        // A window beyond the end of the logs saves the time to describe their entries.
        let view = run.view_without_messages(Some(u64::MAX / 2));
        let leaders = view
            .nodes
            .iter()
            .filter(|card| card.is_leader() && !card.paused)
            .map(|card| Leader { epoch: card.node.epoch.as_ref().map_or(0, |epoch| epoch.number), node: card.id });
        Look {
            at: view.now,
            steps: view.steps,
            leader: leaders.max(),
            roles: view.roles(),
            committed: view.committed,
            known: view.nodes.iter().map(|card| if card.up { card.node.committed } else { 0 }).collect(),
            broken_at: view.violation.map(|violation| violation.at),
            running: view.clients.into_iter().map(|card| card.running).collect(),
        }
    }

    /// The highest slot that a node knows to be committed; 0 if it is down or has not been started.
    pub(super) fn known_by(&self, node: NodeId) -> u64 {
        self.known.get(node.index()).copied().unwrap_or(0)
    }
}

/// How often a trace looks at its run. A view takes much longer than a step.
#[derive(Clone, Copy)]
pub(super) enum Pace {
    /// After every step, once the run has had so many.
    EveryStepFrom(u64),
    Every(Span),
    Never,
}

/// A run with its looks, in order.
pub(super) struct Trace {
    pub(super) run: Playground,
    pub(super) looks: Vec<Look>,
    pace: Pace,
}

impl Trace {
    pub(super) fn start(settings: &Settings, pace: Pace) -> Trace {
        let mut run = open(settings).unwrap_or_else(|why| panic!("{why}\n{settings}"));
        run.record();
        Trace { looks: vec![Look::of(&run)], run, pace }
    }

    pub(super) fn now(&self) -> Time {
        self.run.moment().at
    }

    pub(super) fn last(&self) -> &Look {
        self.looks.last().expect("a trace looks at the start of its run")
    }

    /// The last look that is not later than `at`.
    pub(super) fn look_at(&self, at: Time) -> &Look {
        &self.looks[self.looks.partition_point(|look| look.at <= at).saturating_sub(1)]
    }

    /// Looks at the run whatever the pace is.
    pub(super) fn look(&mut self) {
        self.looks.push(Look::of(&self.run));
    }

    /// Forgets the looks so far, so that outcomes are measured from this moment, and goes on at another pace.
    pub(super) fn look_from_now(&mut self, pace: Pace) {
        self.looks = vec![Look::of(&self.run)];
        self.pace = pace;
    }

    fn look_if_due(&mut self) {
        let is_due = match self.pace {
            Pace::EveryStepFrom(steps) => self.run.steps() >= steps,
            Pace::Every(span) => self.now() >= self.last().at + span,
            Pace::Never => false,
        };
        if is_due {
            self.look();
        }
    }

    /// Takes the next step of the schedule if it is due by `until`.
    pub(super) fn step_until(&mut self, until: Time) -> bool {
        let has_stepped = self.run.step_until(until).expect("a step that is due is possible");
        if has_stepped {
            self.look_if_due();
        }
        has_stepped
    }

    /// Fails if the run has no such moment.
    pub(super) fn advance_to(&mut self, moment: Moment) -> Result<(), String> {
        while moment.steps != Some(self.run.steps()) && self.step_until(moment.at) {}
        self.run.advance_to(moment).map_err(|why| why.to_string())?;
        self.look_if_due();
        Ok(())
    }

    /// Does nothing if the time has passed.
    pub(super) fn run_until(&mut self, at: Time) {
        if at > self.now() {
            self.advance_to(at.into()).expect("a run can go on");
        }
    }

    /// Fails if the step is refused.
    pub(super) fn apply(&mut self, step: &str) -> Result<(), String> {
        self.run.apply(step).map_err(|why| why.to_string())?;
        self.look_if_due();
        Ok(())
    }
}
