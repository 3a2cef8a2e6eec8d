//! The steps that the copies of an experiment get from outside, and what an experiment changes about them.
//!
//! A *plan* is the part of the run's script that a copy repeats. Each of its steps is identified by `before`, the
//! number of steps that the run had had before it.

use super::Original;
use super::awaited_event::{AwaitedEvent, LeaderAndAnswers};
use super::cluster::ExperimentCluster;
use super::goal::Goal;
use crate::kv::Command;
use crate::playground::timeline::{Moment, RecordedStep};
use crate::sim::{Links, Roles, Step};
use crate::types::{ClientId, MessageId, NodeId, Span, Text, Time};

/// A replay begins at most so many steps before the outcome.
pub(super) const REPLAYED_STEPS: u64 = 20_000;

/// What all experiments about one outcome have in common.
pub(super) struct Design {
    pub goal: Goal,
    pub deadline: Time,
    /// `None` if the copies run on from the present.
    pub replay: Option<Replay>,
    /// Requests that the script of the run lacks.
    pub requests: Vec<PlannedStep>,
}

impl Design {
    /// A replay that needs no requests of its own.
    pub(super) fn replaying(replay: Replay, goal: Goal, deadline: Time) -> Design {
        Design { goal, deadline, replay: Some(replay), requests: Vec::new() }
    }
}

/// The part of the run whose faults a replay can leave out, in steps.
#[derive(Clone, Copy)]
pub(super) struct Replay {
    pub start: u64,
    /// No later step can have led to the outcome.
    pub faults_until: u64,
    /// Whether the script ends there. The replay then shows what began the outcome, whatever has happened since.
    pub is_truncated: bool,
}

impl Replay {
    /// A replay whose script ends after the step number `end`.
    pub(super) fn truncated(start: u64, end: u64) -> Replay {
        Replay { start, faults_until: end, is_truncated: true }
    }
}

#[derive(Clone)]
pub(super) struct PlannedStep {
    pub when: Moment,
    /// How many steps the run had had before. This identifies the step.
    pub before: u64,
    pub step: Step,
    /// Whether the schedule took this step, and not the script.
    pub is_scheduled: bool,
    /// If the step made a client send a random request: that request. In a changed copy the client would send another
    /// one, or at another time, so there this takes the place of the step.
    same_request: Option<Step>,
    /// The step as it was written, if that names a role: `crash leader`.
    role_text: Option<Text>,
    pub awaited: Option<AwaitedEvent>,
    /// The leader at this moment of the run.
    pub leader: Option<NodeId>,
    /// The message that the step concerned in the run.
    pub message: Option<MessageInRun>,
}

#[derive(Clone, Copy)]
pub(super) struct MessageInRun {
    pub kind: &'static str,
    pub was_link_cut: bool,
}

impl PlannedStep {
    pub(super) fn new(at: Time, before: u64, step: Step) -> PlannedStep {
        let when = Moment { at, steps: Some(before) };
        PlannedStep {
            when,
            before,
            step,
            is_scheduled: false,
            same_request: None,
            role_text: None,
            awaited: None,
            leader: None,
            message: None,
        }
    }

    /// The step in which a client sent a random request.
    pub(super) fn random_request(at: Time, before: u64, client: ClientId, command: Command) -> PlannedStep {
        let same_request = Some(Step::Request { client, command, to: None, read: None });
        PlannedStep { is_scheduled: true, same_request, ..PlannedStep::new(at, before, Step::Wake(client)) }
    }

    /// Whether it drops a message only because of a cut link, as `settle` does. That is no fault of its own.
    pub(super) fn is_drop_on_cut_link(&self) -> bool {
        matches!(self.step, Step::Drop(_)) && self.message.is_some_and(|message| message.was_link_cut)
    }

    /// The step that does the same in a changed copy, where roles and the numbers of messages may differ. `None` if no
    /// node has the role, or no such message is on its way.
    pub(super) fn adapted_to(&self, copy: &dyn ExperimentCluster) -> Option<Step> {
        match &self.step {
            // The client must send the same request as in the run, not another random one.
            Step::Wake(_) if self.same_request.is_some() => self.same_request.clone(),
            Step::Drop(id) if self.is_drop_on_cut_link() => {
                Some(if copy.is_cut(id.from, id.to) { Step::Drop(*id) } else { Step::Deliver(*id) })
            }
            Step::Drop(id) => self.matching_message(*id, copy).map(Step::Drop),
            Step::Duplicate(id) => self.matching_message(*id, copy).map(Step::Duplicate),
            Step::Delay(id, span) => Some(Step::Delay(self.matching_message(*id, copy)?, *span)),
            Step::Deliver(_) => Some(self.step.clone()),
            _ => match &self.role_text {
                Some(text) => self.parse_with_roles(text, copy.roles()),
                None => Some(self.step.clone()),
            },
        }
    }

    /// Parses the step as it was written, such as `crash leader`, for the nodes that have these roles.
    fn parse_with_roles(&self, text: &str, roles: Roles) -> Option<Step> {
        let timer = if let Step::Timeout(_, timer) = self.step { Some(timer) } else { None };
        Step::read(text, timer.as_slice(), roles).ok()
    }

    /// The message `id` if the copy has it, or else the oldest one of the same kind on its link.
    fn matching_message(&self, id: MessageId, copy: &dyn ExperimentCluster) -> Option<MessageId> {
        let Some(MessageInRun { kind, .. }) = self.message else { return Some(id) };
        // A link that was written with a role, such as `leader->n2`, can join other nodes in the copy.
        let link_by_role = self.role_text.as_ref().and_then(|text| text.split(' ').find(|word| Roles::named_in(word)));
        let links = match link_by_role {
            Some(word) => copy.roles().links(word).ok()?,
            None => Links::One(id.from, id.to),
        };
        let mut alike = copy.messages();
        alike.retain(|(other, other_kind)| links.contains(other.from, other.to) && *other_kind == kind);
        if alike.iter().any(|(other, _)| *other == id) {
            return Some(id);
        }
        alike.into_iter().map(|(other, _)| other).min()
    }
}

/// The steps of the run from `start` on, with the requests of the design among them.
pub(super) fn make_plan(original: &Original<'_>, design: &Design, start: &dyn ExperimentCluster) -> Vec<PlannedStep> {
    let planned = |RecordedStep { when, before, step }: &RecordedStep| {
        let by_role = original.role_steps.binary_search_by_key(before, |by_role| by_role.before).ok();
        let role_text = by_role.map(|index| original.role_steps[index].text.clone());
        PlannedStep { when: *when, role_text, ..PlannedStep::new(when.at, *before, step.clone()) }
    };
    let already_taken = original.steps_before(start).len();
    let mut plan: Vec<PlannedStep> = original.script[already_taken..].iter().map(planned).collect();
    // `until` does not count as a step, so it would share its `before` with the next one. Time passes without it.
    plan.retain(|planned| !matches!(planned.step, Step::Until(_)));
    if let Some(Replay { faults_until, is_truncated, .. }) = design.replay {
        if is_truncated {
            plan.retain(|planned| planned.before < faults_until);
        }
        // A run may have gone on for long after its outcome, but no replay gets that far.
        let reachable = plan.partition_point(|planned| planned.before < faults_until + REPLAYED_STEPS);
        note_circumstances(&mut plan[..reachable], start);
    }
    for request in &design.requests {
        match plan.binary_search_by_key(&request.before, |planned| planned.before) {
            // The script has a step here already, which wakes the client. That step must make this request.
            Ok(index) => plan[index].same_request.clone_from(&request.same_request),
            Err(index) => plan.insert(index, request.clone()),
        }
    }
    plan
}

/// Repeats the run to find out what led up to each step, which node led then, and which message it concerned.
fn note_circumstances(plan: &mut [PlannedStep], start: &dyn ExperimentCluster) {
    let mut copy = start.fork();
    for planned in plan {
        // Stop one step short, to see what the last step before the planned one changes.
        while copy.steps() + 1 < planned.before && copy.step_until(planned.when.at) {}
        if copy.steps() < planned.before {
            let earlier = LeaderAndAnswers::of(&*copy);
            copy.step_until(planned.when.at);
            // Only an event at the very same time can be what the planned step waited for.
            if copy.now() == planned.when.at {
                planned.awaited = AwaitedEvent::since(&earlier, &*copy);
            }
        }

        copy.take(&Step::Until(planned.when.at));
        planned.leader = copy.leader().map(|leader| leader.node);
        if let Step::Drop(id) | Step::Duplicate(id) | Step::Delay(id, _) = planned.step {
            let kind = copy.messages().into_iter().find(|(other, _)| *other == id).map(|(_, kind)| kind);
            planned.message = kind.map(|kind| MessageInRun { kind, was_link_cut: copy.is_cut(id.from, id.to) });
        }

        copy.take(&planned.step);
    }
}

/// A step that an experiment takes although the run did not.
#[derive(Clone)]
pub(super) struct AddedStep {
    /// How long the copy runs before it. Only copies without a plan can wait.
    pub wait: Span,
    pub step: Step,
}

impl AddedStep {
    pub(super) fn at_once(step: Step) -> AddedStep {
        AddedStep { wait: Span::ZERO, step }
    }
}

/// What an experiment does differently. It refers to steps of the plan by [`PlannedStep::before`].
#[derive(Clone, Default)]
pub(super) struct Change {
    /// It begins just before this step of the plan; `None` if at the start.
    pub from: Option<u64>,
    /// The steps that it takes there.
    pub steps: Vec<AddedStep>,
    /// The steps of the plan that it leaves out. A request is still sent, but without its `by`.
    pub omitted: Vec<u64>,
    /// If another node leads at this step than in the run, the two trade places in this step and the later ones.
    pub keeps_roles_from: Option<u64>,
}

impl Change {
    /// The change that takes one more step at the start.
    pub(super) fn taking(step: Step) -> Change {
        Change { steps: vec![AddedStep::at_once(step)], ..Change::default() }
    }

    pub(super) fn omitting(before: u64) -> Change {
        Change { from: Some(before), omitted: vec![before], ..Change::default() }
    }

    /// Both changes together, beginning where the earlier one does.
    pub(super) fn and(mut self, other: &Change) -> Change {
        self.from = self.from.zip(other.from).map(|(own, other)| own.min(other));
        self.steps.extend_from_slice(&other.steps);
        self.omitted.extend_from_slice(&other.omitted);
        self
    }

    pub(super) fn is_empty(&self) -> bool {
        self.steps.is_empty() && self.omitted.is_empty()
    }
}
