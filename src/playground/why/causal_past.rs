//! The causal past of an event: the events that could have influenced it. See Lamport, "Time, Clocks, and the Ordering
//! of Events in a Distributed System".
//!
//! An event follows from earlier events of the same process, and the arrival of a message follows from its sending. Two
//! more causes count here. If a message was lost, whatever kept it from arriving is a cause. If an election timer
//! fired, whatever silenced the leader is a cause.

use serde::Serialize;

use super::event::{Event, LinkFault, Rule};
use super::record::Record;
use crate::playground::timeline::LoggedEvent;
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
pub struct CausalPast {
    /// The events that matter most to the subject of the answer, in order.
    pub chain: Vec<ChainLink>,
    /// How many more events contributed.
    pub more: u64,
    /// The step numbers of all events that could have contributed, to highlight them. Empty if there are too many.
    pub all: Vec<u64>,
}

/// Which earlier events of a process count as causes of a later one.
#[derive(Clone, Copy, PartialEq)]
enum Causes {
    /// The result is empty if that makes more than [`MAX_ALL`].
    All,
    /// Those that changed its state.
    Relevant,
}

impl Record {
    /// The causal past of the events that matter to a subject. The first of them are listed, without repetitions.
    pub(super) fn causal_past(&self, of: &[usize], name: &dyn Fn(Process) -> String) -> CausalPast {
        let mut chain: Vec<usize> = Vec::new();
        for event in of {
            if chain.len() < LINKS && !chain.contains(event) {
                chain.push(*event);
            }
        }
        chain.sort_unstable();

        let relevant = self.follow_causes(of, Causes::Relevant);
        let all = self.follow_causes(of, Causes::All);
        CausalPast {
            more: (relevant.len() - chain.len()) as u64,
            chain: chain.into_iter().map(|event| self.link(event, name)).collect(),
            all: all.into_iter().map(|event| self.events[event].steps).collect(),
        }
    }

    /// Some events, the latest first, and then what set each of them off: the sending of a message, or a fault.
    pub(super) fn with_triggers(&self, events: &[usize]) -> Vec<usize> {
        let mut all = events.to_vec();
        all.sort_unstable();
        all.reverse();
        let mut triggers: Vec<usize> = all.iter().flat_map(|event| self.triggers(*event)).collect();
        triggers.retain(|event| self.events[*event].highest_weight() > Some(Weight::Detail));
        [all, triggers].concat()
    }

    /// Some events with all their direct and indirect causes, in order.
    fn follow_causes(&self, from: &[usize], causes: Causes) -> Vec<usize> {
        let mut is_found = vec![false; self.events.len()];
        let mut count = 0;
        let mut open = from.to_vec();
        while let Some(index) = open.pop() {
            if is_found[index] {
                continue;
            }
            is_found[index] = true;
            count += 1;
            if causes == Causes::All && count > MAX_ALL {
                return Vec::new();
            }
            open.extend(self.triggers(index));
            // A crash or a pause comes from outside, so the node's own past does not explain it.
            if self.events[index].stops_a_node && causes == Causes::Relevant {
                continue;
            }
            for &process in &self.events[index].who {
                let counts = |earlier: &Event| causes == Causes::All || earlier.changed.contains(&process);
                open.extend(self.last_event_of(process, index, counts));
            }
        }
        (0..is_found.len()).filter(|index| is_found[*index]).collect()
    }

    /// What set an event off: the sending of the messages that arrived or were lost, and the faults behind a loss or a
    /// timeout.
    fn triggers(&self, index: usize) -> Vec<usize> {
        let event = &self.events[index];
        let mut triggers = Vec::new();
        for id in &event.arrived {
            triggers.extend(self.sent_in(*id, index));
        }
        for (id, why) in &event.lost {
            triggers.extend(self.sent_in(*id, index));
            triggers.extend(self.cause_of_loss(*id, *why, index));
        }
        for copy in &event.copies {
            triggers.extend(self.sent_in(MessageId { copy: 0, ..*copy }, index));
        }
        triggers.extend(self.cause_of_timeout(index));
        // A message can be sent and lost in the same step, which is not its own cause.
        triggers.retain(|trigger| *trigger < index);
        triggers
    }

    /// The last event of a process that matches and comes before the event `before`.
    pub(super) fn last_event_of(
        &self,
        process: Process,
        before: usize,
        matches: impl Fn(&Event) -> bool,
    ) -> Option<usize> {
        let events = self.events_of.get(&process)?;
        let earlier = &events[..events.partition_point(|event| *event < before)];
        earlier.iter().rev().copied().find(|event| matches(&self.events[*event]))
    }

    /// The event that kept a message from arriving.
    fn cause_of_loss(&self, id: MessageId, why: LossReason, index: usize) -> Option<usize> {
        match why {
            LossReason::Cut => self.last_link_fault(id.from, id.to, LinkFault::Cut, index),
            LossReason::Random => self.last_link_fault(id.from, id.to, LinkFault::Loss, index),
            LossReason::Down => self.last_event_of(id.to, index, |event| event.stopped(id.to)),
            LossReason::Manual => None,
        }
    }

    /// If an election timer fired, the event that silenced the node that was heard last.
    fn cause_of_timeout(&self, index: usize) -> Option<usize> {
        let node: Process = self.events[index].timer_fired?.into();
        // Only an election timer has this effect.
        if !self.events[index].changes_election_of(node) {
            return None;
        }
        let heard = self.last_event_of(node, index, |event| event.arrived.iter().any(|id| id.to == node))?;
        let from = self.events[heard].arrived.iter().find(|id| id.to == node)?.from;
        let silences = |event: &Event| {
            event.link_faults.iter().any(|link| link.from == from && link.to == node) || event.stopped(from)
        };
        let since = heard + 1;
        self.events[since..index].iter().position(silences).map(|found| since + found)
    }

    /// A recorded event as an answer lists it.
    fn link(&self, index: usize, name: &dyn Fn(Process) -> String) -> ChainLink {
        let event = &self.events[index];
        let number = |line: Option<&LoggedEvent>| line.map_or(0, |line| line.line.number);
        let message = event.arrived.first().or(event.lost.first().map(|(id, _)| id));
        let (text, section) = event.sentence(name);
        ChainLink {
            steps: event.steps,
            at: event.at,
            moment: format!("{}#{}", event.at, event.steps),
            event_numbers: (number(event.lines.first()), number(event.lines.last())),
            step: event.step.clone(),
            text,
            section,
            who: event.who.clone(),
            message: message.copied(),
            sent: message.and_then(|id| self.sent_in(*id, index)).map(|sender| self.events[sender].steps),
        }
    }
}

impl Event {
    /// Whether the process crashed or was paused in this event.
    fn stopped(&self, process: Process) -> bool {
        self.stops_a_node && self.who.contains(&process)
    }

    fn highest_weight(&self) -> Option<Weight> {
        self.lines.iter().map(|line| line.line.event.weight).max()
    }

    /// The rules that explain [`Event::main_lines`].
    pub(super) fn main_rules(&self) -> impl Iterator<Item = &Rule> {
        let weight = self.highest_weight();
        self.rules.iter().filter(move |rule| Some(rule.weight) == weight).take(MAX_TEXTS)
    }

    /// The most important lines that the event list has for this step, without those of others than `of`.
    pub(super) fn main_lines(&self, of: Option<Process>) -> impl Iterator<Item = &LoggedEvent> {
        let own = self.lines.iter().filter(move |line| of.zip(line.line.who).is_none_or(|(of, who)| of == who));
        let weight = own.clone().map(|line| line.line.event.weight).max();
        own.filter(move |line| Some(line.line.event.weight) == weight).take(MAX_TEXTS)
    }

    /// Those lines without a full stop, or the step if there are none, and the section that describes them.
    fn sentence(&self, name: &dyn Fn(Process) -> String) -> (String, &'static str) {
        let text = |LoggedEvent { line, values, .. }: &LoggedEvent| match (line.who, values.get("invariant")) {
            (Some(who), _) => format!("{} {}", name(who), line.event.text),
            // The line of a violation begins with what the guarantee says, which here would read as a fact.
            (None, Some(invariant)) => format!("The guarantee {invariant} is broken"),
            (None, None) => line.event.text.clone(),
        };
        let section = self.main_lines(None).map(|line| line.line.event.section).find(|section| !section.is_empty());
        let texts: Vec<String> = self.main_lines(None).map(text).collect();
        let sentence = if texts.is_empty() { format!("`{}`", self.step) } else { texts.join("; ") };
        (sentence, section.unwrap_or(""))
    }
}
