//! The cluster of a replay. Replays see it without its protocol, so they are compiled once and not for each protocol.

use crate::check::liveness::{LivenessCheck, LivenessStatus, has_usual_links, is_healed};
use crate::check::{CheckedCluster, LIVENESS, Violation};
use crate::drive::replay::Action;
use crate::protocol::Protocol;
use crate::protocol::view::DescribeMessage;
use crate::sim::{Client, Cluster, Links, MessageOp, Setup, SimEvent, Step, StepEvent, message_kind, schedule};
use crate::types::{MessageId, NodeId, Process, Time};

/// A new cluster in which only this invariant is checked: one bug may break several, but only this one counts.
pub(crate) fn start<P: Protocol>(setup: Setup<P>, invariant: &str) -> CheckedCluster<P> {
    let mut checked = CheckedCluster::new(setup);
    let only = [invariant];
    let known = checked.checker.check_only(if invariant == LIVENESS { &[] } else { &only });
    assert!(known.is_ok(), "the invariant belongs to another protocol: {known:?}");
    checked.check();
    checked
}

/// A [`CheckedCluster`] of any protocol. Most methods are its own or those of [`Cluster`].
pub(crate) trait ReplayedCluster {
    /// Returns false if the step is impossible.
    fn apply(&mut self, step: &Step) -> bool;
    fn run_until(&mut self, until: Time, max_steps: u64, on_event: &mut dyn FnMut(&SimEvent)) -> bool;
    /// Waits for progress if it can be expected, and returns whether it came. Otherwise liveness may be broken.
    fn makes_progress(&mut self, max_steps: u64) -> bool;
    fn violation(&self) -> Option<&Violation>;
    /// See [`Protocol::is_forgotten`].
    fn is_forgotten(&self, node: NodeId) -> bool;
    fn now(&self) -> Time;
    fn steps(&self) -> u64;
    fn clients(&self) -> &[Client];
    fn events(&self) -> Vec<&SimEvent>;
    fn next_scheduled(&self) -> Option<(Time, Step)>;
    fn delivery_steps(&self, links: Links) -> Vec<Step>;
    fn oldest_message(&self, from: Process, to: Process, kind: &str) -> Option<MessageId>;
    /// An action on a message as a script writes it: with its kind if it is the oldest of that kind, or else with its
    /// number.
    fn script_action(&self, op: MessageOp, id: MessageId) -> Action;
}

fn sim_events<P: Protocol>(cluster: &Cluster<P>) -> impl Iterator<Item = &SimEvent> {
    cluster.events().iter().filter_map(|event| if let StepEvent::Sim(event) = event { Some(event) } else { None })
}

impl<P: Protocol> ReplayedCluster for CheckedCluster<P> {
    fn apply(&mut self, step: &Step) -> bool {
        self.apply(step).is_ok()
    }

    fn run_until(&mut self, until: Time, max_steps: u64, on_event: &mut dyn FnMut(&SimEvent)) -> bool {
        self.run_until(until, max_steps, &mut |cluster| sim_events(cluster).for_each(&mut *on_event))
    }

    fn makes_progress(&mut self, max_steps: u64) -> bool {
        if !has_usual_links(&self.cluster) {
            return false;
        }
        let mut liveness = LivenessCheck::start(&self.cluster, !is_healed(&self.cluster));
        let status = self.await_progress(&mut liveness, max_steps);
        if let LivenessStatus::Stuck(stuck) = &status {
            self.violations.push(liveness.violation(&self.cluster, stuck));
        }
        status == LivenessStatus::Progress
    }

    fn violation(&self) -> Option<&Violation> {
        self.violations.first()
    }

    fn is_forgotten(&self, node: NodeId) -> bool {
        P::is_forgotten(self.cluster.states(), node)
    }

    fn now(&self) -> Time {
        self.cluster.now()
    }

    fn steps(&self) -> u64 {
        self.cluster.steps()
    }

    fn clients(&self) -> &[Client] {
        self.cluster.clients()
    }

    fn events(&self) -> Vec<&SimEvent> {
        sim_events(&self.cluster).collect()
    }

    fn next_scheduled(&self) -> Option<(Time, Step)> {
        schedule::next(&self.cluster)
    }

    fn delivery_steps(&self, links: Links) -> Vec<Step> {
        self.cluster.delivery_steps(links)
    }

    fn oldest_message(&self, from: Process, to: Process, kind: &str) -> Option<MessageId> {
        self.cluster.oldest_message(from, to, Some(kind))
    }

    fn script_action(&self, op: MessageOp, id: MessageId) -> Action {
        match self.cluster.network().flight(id).map(|flight| message_kind(flight.payload.kind())) {
            Some(kind) if self.oldest_message(id.from, id.to, kind) == Some(id) => {
                Action::Oldest { op, from: id.from, to: id.to, kind }
            }
            _ => Action::Step(op.step(id)),
        }
    }
}
