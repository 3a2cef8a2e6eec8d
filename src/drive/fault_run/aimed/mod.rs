//! Faults that look at the cluster.
//!
//! A [plan](crate::sim::faults) is drawn before its run, so it cannot name a message or the leader. Of these faults
//! only the moments are drawn ahead. What they do is made of ordinary steps, so a run replays and shrinks like any
//! other. They stay within the assumptions of the protocol: whatever breaks is the protocol's fault.

mod depose;
mod hold;
mod replace;
mod single;
mod star;

pub(super) use star::star;

use crate::drive::fault_run::FaultRun;
use crate::protocol::Protocol;
use crate::sim::faults::{Draws, FaultConfig, FaultKind, Stream};
use crate::sim::{Cluster, Step, schedule};
use crate::types::{MessageId, NodeId, NodeSet, Span, Time};

/// A kind of aimed fault.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Hold,
    Depose,
    Replace,
    Message,
    Hurry,
    Crash,
    Request,
    Traffic,
    Link,
    NodeOption,
    Change,
    Skew,
    /// The last fault of a run, and no other.
    Interrupt,
}

/// Each of these is on in half of the runs.
const KINDS: [Kind; 12] = [
    Kind::Hold,
    Kind::Depose,
    Kind::Replace,
    Kind::Message,
    Kind::Hurry,
    Kind::Crash,
    Kind::Request,
    Kind::Traffic,
    Kind::Link,
    Kind::NodeOption,
    Kind::Change,
    Kind::Skew,
];

/// Aimed faults end so long before the planned ones, which leaves them no chance to undo a repair.
const MARGIN: Span = Span::millis(1);

/// The moment of the fault from which the cluster has to recover. It leaves time for an election to start.
fn last_moment(end: Time) -> Time {
    Time(end.0.saturating_sub(Span::millis(400).0))
}

/// The aimed faults of a run. By default there are none.
#[derive(Default)]
pub(super) struct AimedFaults {
    kinds: Vec<Kind>,
    /// The moments of the faults to come, the next one last.
    pub(super) moments: Vec<Time>,
    /// The options that may change, with their values.
    options: Vec<(&'static str, &'static str)>,
    /// Whether a fault that takes time is under way. Only one is at a time.
    is_busy: bool,
    /// The messages that are held back, the oldest first.
    held: Vec<MessageId>,
    /// The nodes that have been the only voter.
    sole_voters: NodeSet,
}

impl<P: Protocol> FaultRun<P> {
    /// Adds aimed faults to a run that has not advanced yet.
    pub(crate) fn aim(&mut self, config: &FaultConfig) {
        let cluster = &self.checked.cluster;
        let end = self.plan.end;
        let mut draws = Draws::new(cluster.setup().seed, Stream::AimedPlan);
        // Without this kind, the plan may end with nodes that stay down, and the others must be a majority.
        let changes_members = P::VOCABULARY.can_add_nodes && config.has(FaultKind::Members);
        self.aimed.kinds.clear();
        for kind in KINDS {
            // An impossible kind also takes its draw, so that the later draws do not depend on what is possible.
            let is_drawn = draws.one_in(2);
            let is_possible = changes_members || !matches!(kind, Kind::Replace | Kind::Change);
            if is_drawn && is_possible {
                self.aimed.kinds.push(kind);
            }
        }
        self.aimed.options = config.open_options::<P>();

        let longest_gap_ms = draws.pick([40, 150, 600]).unwrap_or_default();
        let after = |at: &Time| Some(*at + Span::millis(1 + draws.below(longest_gap_ms)));
        let moments = std::iter::successors(Some(Time::START), after).skip(1);
        let last = last_moment(end);
        self.aimed.moments = moments.take_while(|at| *at < last).chain([last]).collect();
        self.aimed.moments.reverse();

        // An aimed fault of many steps seldom gets to its end among all the planned ones, so those are thinned out.
        // Repairs always stay.
        let kept_of_eight = draws.pick([0, 2, 8]).unwrap_or_default();
        let needs_clocks = P::drift_bound(cluster.config()).is_some();
        self.plan.steps.retain(|(at, step)| match step {
            _ if *at >= end => true,
            Step::Heal(_) | Step::Restart(_) | Step::Resume(_) | Step::ResumeAll | Step::Start(_) => true,
            // These would break the assumption of a protocol that relies on clocks.
            Step::Drift(..) | Step::Align | Step::Spread if needs_clocks => false,
            _ => draws.below(8) < kept_of_eight,
        });
        self.plan.steps.push((end, Step::Traffic(true)));
        self.note_sole_voters();
    }

    /// Carries out the aimed fault whose moment has come.
    pub(super) fn inject_aimed_fault(&mut self) {
        let Some(moment) = self.aimed.moments.pop() else { return };
        let mut draws = Draws::at(self.checked.cluster.setup().seed, moment);
        let is_last = moment == last_moment(self.plan.end);
        let kind = if is_last { Some(Kind::Interrupt) } else { draws.pick(self.aimed.kinds.iter().copied()) };
        let Some(kind) = kind else { return };
        let mut fault = Fault { run: self, draws, watched: None };
        match kind {
            Kind::Interrupt => fault.exclusively(Fault::interrupt_election),
            Kind::Hold => fault.hold_or_release(),
            Kind::Depose => fault.exclusively(Fault::depose),
            Kind::Replace => fault.exclusively(Fault::replace),
            Kind::Message => fault.disturb_message(),
            Kind::Hurry => fault.hurry(),
            Kind::Crash => fault.crash_writer(),
            Kind::Request => fault.ask_any_node(),
            Kind::Traffic => fault.switch_traffic(),
            Kind::Link => fault.disturb_link(),
            Kind::NodeOption => fault.set_option_of_node(),
            Kind::Change => fault.leader().and_then(|leader| fault.change_members(leader)),
            Kind::Skew => fault.skew_clocks(),
        };
    }
}

/// One aimed fault while it is carried out. Its methods return `None` if they could not do their part, because the
/// cluster is not in the state for it, or because the faults are over.
struct Fault<'a, P: Protocol> {
    run: &'a mut FaultRun<P>,
    draws: Draws,
    /// While the fault waits, it holds back some messages of this node.
    watched: Option<NodeId>,
}

impl<P: Protocol> Fault<'_, P> {
    fn cluster(&self) -> &Cluster<P> {
        &self.run.checked.cluster
    }

    fn is_on(&self, kind: Kind) -> bool {
        self.run.aimed.kinds.contains(&kind)
    }

    fn any_node(&mut self) -> NodeId {
        self.draws.node(self.cluster().count())
    }

    /// The leader of the latest epoch.
    fn leader(&self) -> Option<NodeId> {
        latest_leader(self.cluster()).map(|(_, node)| node)
    }

    /// Carries out a fault that takes time, unless another one is under way.
    fn exclusively(&mut self, fault: fn(&mut Self) -> Option<()>) -> Option<()> {
        // While a fault waits, the run goes on, and can reach the moment of the next fault.
        if self.run.aimed.is_busy {
            return None;
        }
        self.run.aimed.is_busy = true;
        let done = fault(self);
        self.run.aimed.is_busy = false;
        done
    }

    /// Takes a step, if it is possible.
    fn take(&mut self, step: Step) -> Option<()> {
        // A replay knows only the time of the step, so no other event may be due at that time.
        let now = self.cluster().now();
        let is_due = schedule::next(self.cluster()).is_some_and(|(due, _)| due <= now);
        self.run_until(if is_due { now + Span(1) } else { now })?;
        self.run.take(step).then_some(())
    }

    /// Lets the run go on, with its other faults.
    fn run_until(&mut self, until: Time) -> Option<()> {
        let is_after_faults = until + MARGIN >= self.run.plan.end;
        if is_after_faults || !self.run.follow_plan(until, u64::MAX) {
            return None;
        }
        self.run.checked.run_until(until, u64::MAX, &mut |_| ()).then_some(())
    }

    /// Lets the run go on until the first moment at which a condition holds, but at most for this long.
    fn wait_for(&mut self, longest: Span, holds: impl Fn(&Cluster<P>) -> bool) -> Option<()> {
        let deadline = self.cluster().now() + longest;
        loop {
            self.hold_watched();
            if holds(self.cluster()) {
                return Some(());
            }
            if self.cluster().now() >= deadline {
                return None;
            }
            self.run_until(schedule::next(self.cluster()).map_or(deadline, |(due, _)| due.min(deadline)))?;
        }
    }

    /// Lets the run go on for a random time below this one.
    fn wait_up_to(&mut self, longest: Span) {
        let span = Span(self.draws.below(longest.0));
        self.wait_for(span, |_| false);
    }
}

/// The latest epoch that has a leader, and this leader.
fn latest_leader<P: Protocol>(cluster: &Cluster<P>) -> Option<(u64, NodeId)> {
    let nodes = NodeId::all(cluster.count()).zip(cluster.states());
    nodes
        .filter_map(|(id, state)| state.as_ref().filter(|state| state.is_leader()).map(|state| (state.epoch(), id)))
        .max()
}
