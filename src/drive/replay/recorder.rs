//! Records a run under the schedule as a list of actions.

use crate::drive::replay::replayer::Replayer;
use crate::drive::replay::{Action, MessageOrigin, NumberedAction, ReplayResult, ReplayedAction, TimedStep};
use crate::sim::{MessageOp, SimEvent, Step};
use crate::types::{ClientId, MessageId, Time};

/// How to record a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum RecordMode {
    /// Every step becomes an action, even those of the schedule. The result needs no times, no link rules and no
    /// clocks, and contains every request that a client thought of.
    Steps,
    /// Only the given steps become actions. Between them, waits run the schedule.
    Waits,
}

impl Replayer<'_> {
    /// Repeats a run under the schedule in which these steps were taken, and records it until the invariant breaks or
    /// `end` is reached.
    pub(crate) fn record(self, taken: &[TimedStep], end: Time, mode: RecordMode) -> ReplayResult {
        let mut recorder = Recorder { replayer: self, count: 0 };
        // A step that is refused now was refused in the original run, too, and changed nothing.
        if mode == RecordMode::Waits {
            taken.iter().for_each(|taken| recorder.record_timed_step(taken));
            return recorder.replayer.finish(end);
        }
        for taken in taken {
            recorder.run_schedule(taken.at, taken.before);
            recorder.record_step(&taken.step);
        }
        recorder.run_schedule(end, None);
        recorder.replayer.into_result()
    }
}

struct Recorder<'a> {
    replayer: Replayer<'a>,
    /// The number of the last action.
    count: u32,
}

/// Nothing is recorded after the violation.
impl Recorder<'_> {
    /// Runs the schedule up to this time or this number of steps, and records each step.
    fn run_schedule(&mut self, until: Time, steps: Option<u64>) {
        while !self.replayer.is_over() && steps.is_none_or(|steps| self.replayer.cluster.steps() < steps) {
            let next = self.replayer.cluster.next_scheduled().filter(|(due, _)| *due <= until);
            let Some((due, step)) = next else { break };
            let waited = self.replayer.cluster.apply(&Step::Until(due));
            debug_assert!(waited, "no event is due before the next one");
            self.record_step(&step);
        }
        // This is refused if more events are due. Then the number of steps alone defines the moment.
        if !self.replayer.is_over() && self.replayer.cluster.now() < until {
            self.replayer.cluster.apply(&Step::Until(until));
        }
    }

    /// Records a step as an action, with a wait before it.
    fn record_timed_step(&mut self, taken: &TimedStep) {
        if !self.replayer.is_over() && taken.at > self.replayer.cluster.now() {
            self.count += 1;
            self.replayer.replay(&NumberedAction { number: self.count, action: Action::Wait(taken.at) });
        }
        let action = match &taken.step {
            Step::Until(_) => return,
            Step::Deliver(id) => self.message_action(MessageOp::Deliver, *id),
            Step::Drop(id) => self.message_action(MessageOp::Drop, *id),
            Step::Duplicate(id) => self.message_action(MessageOp::Duplicate, *id),
            Step::Delay(id, span) => self.message_action(MessageOp::Delay(*span), *id),
            step => Some(Action::Step(step.clone())),
        };
        // The wait may have ended the replay.
        if let Some(action) = action
            && !self.replayer.is_over()
        {
            self.count += 1;
            self.replayer.replay(&NumberedAction { number: self.count, action });
        }
    }

    /// Applies a step and records it, unless the actions around it imply it.
    fn record_step(&mut self, step: &Step) {
        let number = self.count + 1;
        let action = match step {
            // A lost message is one that no action delivers.
            Step::Drop(_) | Step::Delay(..) | Step::Until(_) => None,
            // The recorded deliveries and timeouts already reflect links and clocks.
            Step::Cut(_) | Step::Heal(_) | Step::Isolate(_) | Step::Partition(_) | Step::Rule(..) => None,
            Step::Drift(..) | Step::Align | Step::Spread | Step::Traffic(_) => None,
            Step::Deliver(id) => self.message_action(MessageOp::Deliver, *id),
            Step::Duplicate(id) => self.message_action(MessageOp::Duplicate, *id),
            Step::Wake(client) if self.invents_request(*client) => None,
            _ => Some(Action::Step(step.clone())),
        };
        let invents_request = matches!(step, Step::Wake(_)) && action.is_none();
        if self.replayer.is_over() || !self.replayer.apply(step, number) {
            return;
        }
        if let Some(action) = action {
            self.push(number, action, step.clone());
        } else if invents_request {
            // As an explicit request, the random one stays the same if other actions are removed.
            let request = self.replayer.cluster.events().into_iter().find_map(|event| match event {
                SimEvent::RequestSent { client, to, request, .. } => Some(Step::Request {
                    client: *client,
                    command: request.command.clone(),
                    to: Some(*to),
                    read: request.read,
                }),
                _ => None,
            });
            if let Some(step) = request {
                self.push(number, Action::Step(step.clone()), step);
            }
        }
        self.record_random_copies();
    }

    fn push(&mut self, number: u32, action: Action, step: Step) {
        self.count = number;
        let action = NumberedAction { number, action };
        self.replayer.done.push(ReplayedAction { action, script_action: Action::Step(step) });
    }

    /// The action that does `op` to a message. It names the message by its origin, which survives shrinking.
    fn message_action(&self, op: MessageOp, id: MessageId) -> Option<Action> {
        Some(Action::Message(op, self.replayer.origins.of(id)?))
    }

    /// Whether the next request of a client is a random one, which no step has asked for.
    fn invents_request(&self, client: ClientId) -> bool {
        let client = self.replayer.cluster.clients().get(client.index());
        client.is_some_and(|client| client.pending.is_none() && client.queue.is_empty())
    }

    /// Records an action for each copy that the network made at random in the last step.
    fn record_random_copies(&mut self) {
        let copies: Vec<MessageId> = self.replayer.cluster.events().into_iter().filter_map(random_copy).collect();
        for copy in copies {
            let original = MessageId { copy: 0, ..copy };
            let Some(origin) = self.replayer.origins.of(original) else { continue };
            let number = self.count + 1;
            self.push(number, Action::Message(MessageOp::Duplicate, origin), Step::Duplicate(original));
            self.replayer.origins.insert(MessageOrigin { action: number, nth: 1, ..origin }, copy);
        }
    }
}

fn random_copy(event: &SimEvent) -> Option<MessageId> {
    match event {
        SimEvent::Duplicated { copy, forced: false } => Some(*copy),
        _ => None,
    }
}
