//! Plays a run as a user would, and keeps what its views show.

use raft_playground::internals::methods::*;
use raft_playground::internals::sim::Roles;
use raft_playground::playground::settings::Settings;
use raft_playground::playground::timeline::Moment;
use raft_playground::playground::view::{NodeCard, RunningRequest, View};
use raft_playground::playground::{Playground, open};
use raft_playground::protocol::view::RoleMark;
use raft_playground::types::{NodeId, NodeSet, Span, Time};

/// A node leads in an epoch. The order is that of the epochs.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) struct Leader {
    pub(super) epoch: u64,
    pub(super) node: NodeId,
}

/// A node that believes that it leads.
#[derive(Clone, Copy)]
pub(super) struct Claimant {
    pub(super) leader: Leader,
    is_paused: bool,
    has_majority: bool,
}

impl Claimant {
    fn of(view: &View, card: &NodeCard) -> Claimant {
        let epoch = card.node.epoch.as_ref().map_or(0, |epoch| epoch.number);
        let leader = Leader { epoch, node: card.id };
        Claimant { leader, is_paused: card.paused, has_majority: reaches_majority(view, card) }
    }
}

/// Whether a node can exchange messages with a majority of each group of voters, or of the acceptors.
fn reaches_majority(view: &View, card: &NodeCard) -> bool {
    reaches_majorities(view, card, &voting_groups(view, card))
}

fn voting_groups(view: &View, card: &NodeCard) -> Vec<NodeSet> {
    let acceptors: NodeSet = view.nodes.iter().filter(|it| it.node.role == "acceptor").map(|it| it.id).collect();
    card.node.quorums.iter().copied().chain([acceptors]).filter(|group| !group.is_empty()).collect()
}

/// Whether any running node reaches a majority. If no node shows its voters, all nodes count.
fn has_majority(view: &View) -> bool {
    let all: NodeSet = view.nodes.iter().map(|card| card.id).collect();
    let shows_voters = view.nodes.iter().any(|card| !voting_groups(view, card).is_empty());
    view.nodes.iter().filter(|card| card.up && !card.paused).any(|card| {
        let groups = if shows_voters { voting_groups(view, card) } else { vec![all] };
        !groups.is_empty() && reaches_majorities(view, card, &groups)
    })
}

fn reaches_majorities(view: &View, card: &NodeCard, groups: &[NodeSet]) -> bool {
    let is_open = |from: NodeId, to: NodeId| {
        let link = view.links.iter().find(|link| link.from == from.into() && link.to == to.into());
        link.map_or(view.network.loss != "100%", |link| !link.cut && link.words.loss != "100%")
    };
    let is_partner = |node: &NodeId| {
        let is_running = view.nodes.get(node.index()).is_some_and(|other| other.up && !other.paused);
        *node == card.id || (is_running && is_open(card.id, *node) && is_open(*node, card.id))
    };
    groups.iter().all(|group| 2 * group.iter().filter(is_partner).count() > group.iter().count())
}

/// What one view shows of the outcomes that "Why?" examines.
#[derive(Clone)]
pub(super) struct Look {
    pub(super) at: Time,
    pub(super) steps: u64,
    /// The leader of the latest epoch, among those that are neither down nor paused.
    pub(super) leader: Option<Leader>,
    pub(super) claimants: Vec<Claimant>,
    /// The nodes that are down or paused.
    pub(super) stopped: NodeSet,
    /// Whether any running node reaches a majority.
    pub(super) has_majority: bool,
    /// For each node, the leader that it follows.
    followed: Vec<Option<NodeId>>,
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
        let leaders = view.nodes.iter().filter(|card| card.is_leader());
        let claimants: Vec<Claimant> = leaders.map(|card| Claimant::of(&view, card)).collect();
        let followed = |card: &NodeCard| card.node.leader.filter(|_| card.up && card.node.mark != RoleMark::Seeking);
        Look {
            at: view.now,
            steps: view.steps,
            leader: claimants.iter().filter(|it| !it.is_paused).map(|it| it.leader).max(),
            claimants,
            stopped: view.nodes.iter().filter(|card| !card.up || card.paused).map(|card| card.id).collect(),
            has_majority: has_majority(&view),
            followed: view.nodes.iter().map(followed).collect(),
            roles: view.roles(),
            committed: view.committed,
            known: view.nodes.iter().map(|card| if card.up { card.node.committed } else { 0 }).collect(),
            broken_at: view.violation.map(|violation| violation.at),
            running: view.clients.into_iter().map(|card| card.running).collect(),
        }
    }

    /// The leader of the latest epoch, even if it is paused.
    pub(super) fn latest_claimant(&self) -> Option<&Claimant> {
        self.claimants.iter().max_by_key(|it| it.leader)
    }

    /// The leader of the latest epoch, if it is able to commit.
    pub(super) fn working_leader(&self) -> Option<NodeId> {
        self.latest_claimant().filter(|it| it.has_majority && !it.is_paused).map(|it| it.leader.node)
    }

    /// Whether there is a working leader, and no other node believes that it leads.
    pub(super) fn has_sole_leader(&self) -> bool {
        self.working_leader().is_some() && self.claimants.len() == 1
    }

    /// Whether a node follows the leader of the latest epoch, or is that leader.
    pub(super) fn follows_latest(&self, node: NodeId) -> bool {
        let leader = self.latest_claimant().map(|it| it.leader.node);
        leader.is_some_and(|leader| leader == node || self.followed.get(node.index()) == Some(&Some(leader)))
    }

    /// Whether a node leads without a majority.
    pub(super) fn is_stranded(&self, node: NodeId) -> bool {
        self.claimants.iter().any(|it| it.leader.node == node && !it.has_majority)
    }

    pub(super) fn is_paused_leader(&self, node: NodeId) -> bool {
        self.claimants.iter().any(|it| it.leader.node == node && it.is_paused)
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
