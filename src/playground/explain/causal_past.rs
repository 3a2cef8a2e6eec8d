//! The causal past of a step: the steps that could have influenced it. See Lamport, "Time, Clocks, and the Ordering
//! of Events in a Distributed System".
//!
//! A step follows from earlier steps of the same process, and the arrival of a message follows from its sending. Two
//! more causes count here. If a message was lost, whatever kept it from arriving is a cause. If an election timer
//! fired, whatever silenced the leader is a cause.

use serde::Serialize;

use super::record::Record;
use super::step_record::{LinkFault, Rule, StepIndex, StepRecord};
use crate::playground::timeline::{EventData, LoggedEvent};
use crate::protocol::view::Weight;
use crate::sim::LossReason;
use crate::types::{MessageId, Process, Time};

/// The maximum length of a chain. A longer one is hard to follow.
pub const LINKS: usize = 6;
/// The maximum number of event texts in a sentence.
const MAX_TEXTS: usize = 2;
/// The maximum size of a causal past that is returned as a whole.
const MAX_ALL: usize = 400;

/// One of the events that led to the moment of the question.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct ChainLink {
    /// The number of its step in the run.
    pub steps: u64,
    /// The time.
    pub at: Time,
    /// The moment just after it as a text: `250ms#312`.
    pub moment: String,
    /// The numbers of its first and last lines in the event log; both 0 if it has none.
    pub event_numbers: (u64, u64),
    /// The step as a text: `deliver n1->n3#17`.
    pub step: String,
    /// What happens, as the event list says it.
    pub text: String,
    /// Where the rule is described; empty if it needs no reference.
    pub section: &'static str,
    /// The nodes and clients that took part.
    pub who: Vec<Process>,
    /// The message that arrived or was lost.
    pub message: Option<MessageId>,
    /// The number of the step that sent the message, if it is recorded.
    pub sent: Option<u64>,
}

/// The events that led to the moment of the question.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct CausalPast {
    /// The events that matter most to the subject of the answer, in order.
    pub chain: Vec<ChainLink>,
    /// How many more events contributed.
    pub more: u64,
    /// The step numbers of all events that could have contributed, to highlight them. Empty if there are too many.
    pub all: Vec<u64>,
}

/// Which earlier steps of a process count as causes of a later one.
#[derive(Clone, Copy, PartialEq)]
enum CauseFilter {
    /// The result is empty if that makes more than [`MAX_ALL`].
    All,
    /// Those that changed its state.
    Relevant,
}

impl Record {
    /// The causal past of the steps that matter to a subject, which `of` lists with the most important first. As many
    /// of them as fit form the chain, and their causes are only counted and highlighted. `name` names a process in a
    /// sentence.
    pub(super) fn causal_past(&self, of: &[StepIndex], name: &dyn Fn(Process) -> String) -> CausalPast {
        let mut chain: Vec<StepIndex> = Vec::new();
        for step in of {
            if chain.len() < LINKS && !chain.contains(step) {
                chain.push(*step);
            }
        }
        chain.sort_unstable();

        let relevant = self.follow_causes(of, CauseFilter::Relevant);
        let all = self.follow_causes(of, CauseFilter::All);
        CausalPast {
            more: (relevant.len() - chain.len()) as u64,
            chain: chain.into_iter().map(|step| self.chain_link(step, name)).collect(),
            all: all.into_iter().map(|step| self.steps[step].number).collect(),
        }
    }

    /// These steps, the latest first, followed by what set each of them off: the sending of a message, or a fault. A
    /// trigger whose events are mere details is left out.
    pub(super) fn with_triggers(&self, steps: &[StepIndex]) -> Vec<StepIndex> {
        let mut all = steps.to_vec();
        all.sort_unstable();
        all.reverse();
        let mut triggers: Vec<StepIndex> = all.iter().flat_map(|step| self.triggers(*step)).collect();
        triggers.retain(|step| self.steps[*step].highest_weight() > Some(Weight::Detail));
        [all, triggers].concat()
    }

    /// Some steps with all their direct and indirect causes, in order.
    fn follow_causes(&self, from: &[StepIndex], filter: CauseFilter) -> Vec<StepIndex> {
        let mut is_found = vec![false; self.steps.len()];
        let mut count = 0;
        let mut to_visit = from.to_vec();
        while let Some(index) = to_visit.pop() {
            if is_found[index] {
                continue;
            }
            is_found[index] = true;
            count += 1;
            if filter == CauseFilter::All && count > MAX_ALL {
                return Vec::new();
            }
            to_visit.extend(self.triggers(index));
            // A crash or a pause comes from outside, so the node's own past does not explain it.
            if self.steps[index].stops_a_node && filter == CauseFilter::Relevant {
                continue;
            }
            for &process in &self.steps[index].participants {
                let is_cause = |earlier: &StepRecord| filter == CauseFilter::All || earlier.changed.contains(&process);
                to_visit.extend(self.last_step_of(process, index, is_cause));
            }
        }
        (0..is_found.len()).filter(|index| is_found[*index]).collect()
    }

    /// What set a step off: the sending of the messages that arrived or were lost, and the faults behind a loss or a
    /// timeout.
    fn triggers(&self, index: StepIndex) -> Vec<StepIndex> {
        let step = &self.steps[index];
        let mut triggers = Vec::new();
        for id in &step.arrived {
            triggers.extend(self.sent_in(*id, index));
        }
        for (id, why) in &step.lost {
            triggers.extend(self.sent_in(*id, index));
            triggers.extend(self.cause_of_loss(*id, *why, index));
        }
        for copy in &step.copies {
            triggers.extend(self.sent_in(MessageId { copy: 0, ..*copy }, index));
        }
        triggers.extend(self.cause_of_timeout(index));
        // A message can be sent and lost in the same step, which is not its own cause.
        triggers.retain(|trigger| *trigger < index);
        triggers
    }

    /// The last step of a process that matches and comes before the step `before`.
    pub(super) fn last_step_of(
        &self,
        process: Process,
        before: StepIndex,
        matches: impl Fn(&StepRecord) -> bool,
    ) -> Option<StepIndex> {
        let steps = self.steps_of.get(&process)?;
        let earlier = &steps[..steps.partition_point(|step| *step < before)];
        earlier.iter().rev().copied().find(|step| matches(&self.steps[*step]))
    }

    /// The step that kept a message from arriving.
    fn cause_of_loss(&self, id: MessageId, why: LossReason, index: StepIndex) -> Option<StepIndex> {
        match why {
            LossReason::Cut => self.last_link_fault(id.from, id.to, LinkFault::Cut, index),
            LossReason::Random => self.last_link_fault(id.from, id.to, LinkFault::Loss, index),
            LossReason::Down => self.last_step_of(id.to, index, |step| step.stopped(id.to)),
            LossReason::Manual => None,
        }
    }

    /// If a node's election timer fired in the step `index`, the fault that silenced the process it had heard last: a
    /// crash or pause of that process, or a fault of the link from it.
    fn cause_of_timeout(&self, index: StepIndex) -> Option<StepIndex> {
        if !self.steps[index].is_election_timeout() {
            return None;
        }
        let node: Process = self.steps[index].timer_fired?.into();
        let last_heard = self.last_step_of(node, index, |step| step.arrived.iter().any(|id| id.to == node))?;
        let sender = self.steps[last_heard].arrived.iter().find(|id| id.to == node)?.from;
        let silences_sender = |step: &StepRecord| {
            step.link_faults.iter().any(|link| link.from == sender && link.to == node) || step.stopped(sender)
        };
        (last_heard + 1..index).find(|later| silences_sender(&self.steps[*later]))
    }

    /// A recorded step as an answer lists it.
    fn chain_link(&self, index: StepIndex, name: &dyn Fn(Process) -> String) -> ChainLink {
        let step = &self.steps[index];
        let number = |event: Option<&LoggedEvent>| event.map_or(0, |event| event.line.number);
        let message = step.arrived.first().or(step.lost.first().map(|(id, _)| id));
        let (text, section) = step.text_and_section(name);
        ChainLink {
            steps: step.number,
            at: step.at,
            moment: format!("{}#{}", step.at, step.number),
            event_numbers: (number(step.events.first()), number(step.events.last())),
            step: step.text.clone(),
            text,
            section,
            who: step.participants.clone(),
            message: message.copied(),
            sent: message.and_then(|id| self.sent_in(*id, index)).map(|sender| self.steps[sender].number),
        }
    }
}

impl StepRecord {
    /// Whether the process crashed or was paused in this step.
    fn stopped(&self, process: Process) -> bool {
        self.stops_a_node && self.participants.contains(&process)
    }

    fn highest_weight(&self) -> Option<Weight> {
        self.events.iter().map(|event| event.line.event.weight).max()
    }

    /// The rules that explain [`StepRecord::main_events`].
    pub(super) fn main_rules(&self) -> impl Iterator<Item = &Rule> {
        let weight = self.highest_weight();
        self.rules.iter().filter(move |rule| Some(rule.weight) == weight).take(MAX_TEXTS)
    }

    /// The events of this step that have the highest weight. Given a process `of`, those at other processes are left
    /// out.
    pub(super) fn main_events(&self, of: Option<Process>) -> impl Iterator<Item = &LoggedEvent> {
        let own = self.events.iter().filter(move |event| of.zip(event.line.who).is_none_or(|(of, who)| of == who));
        let weight = own.clone().map(|event| event.line.event.weight).max();
        own.filter(move |event| Some(event.line.event.weight) == weight).take(MAX_TEXTS)
    }

    /// The text of the step in a chain, without a full stop, and the section of the paper that describes it. That text
    /// consists of the main events, if there are any.
    fn text_and_section(&self, name: &dyn Fn(Process) -> String) -> (String, &'static str) {
        let text_of = |event: &LoggedEvent| match (event.line.who, &event.data) {
            (Some(who), _) => format!("{} {}", name(who), event.line.event.text),
            // The text of a violation begins with what the guarantee says, which here would read as a fact.
            (None, EventData::Violation { invariant }) => format!("The guarantee {invariant} is broken"),
            (None, _) => event.line.event.text.clone(),
        };
        let section = self.main_events(None).map(|event| event.line.event.section).find(|section| !section.is_empty());
        let texts: Vec<String> = self.main_events(None).map(text_of).collect();
        let text = if texts.is_empty() { self.text_without_events(name) } else { texts.join("; ") };
        (text, section.unwrap_or(""))
    }

    /// Words a step that the event list leaves out.
    fn text_without_events(&self, name: &dyn Fn(Process) -> String) -> String {
        match (self.arrived.first(), self.participants.first()) {
            (Some(MessageId { from, to, .. }), _) => {
                let what = if from.node().is_none() { "a request" } else { "a late answer" };
                format!("{} receives {what} from {}", name(*to), name(*from))
            }
            (None, Some(node)) if self.text.starts_with("flush ") => {
                format!("{} finishes a write to disk", name(*node))
            }
            _ => format!("`{}`", self.text),
        }
    }
}
