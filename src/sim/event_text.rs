//! Events as sentences for the event list.
//!
//! If an event is about a node or a client, the sentence continues after its name: `n3` and `crashes; only data on disk
//! survives`. Otherwise it is complete: `The network splits: n1 n2 | n3`. Explanations put these sentences into the
//! past tense, see `playground/explain/tense.rs`.

use crate::kv::{Request, outcome_text};
use crate::protocol::view::{DescribeMessage, DescribeNote, EventText, Landmark, Weight};
use crate::protocol::{Answer, Protocol};
use crate::sim::{DiskOp, Drift, Flight, Links, LossReason, Payload, Rule, SimEvent, Step, StepEvent};
use crate::types::{MessageId, NodeId, NodeSet, Process};

/// Returns the name of a node for people, as [`Protocol::node_name`] does.
type NodeName<'a> = &'a dyn Fn(NodeId) -> String;

/// The process that an event is about, if any, and the sentence.
type Description = (Option<Process>, EventText);

impl<P: Protocol> StepEvent<P> {
    /// Whether [`StepEvent::describe`] returns a sentence.
    pub fn has_text(&self) -> bool {
        match self {
            StepEvent::Sim(SimEvent::Sent(_) | SimEvent::Flushed(_))
            | StepEvent::Persisted(..)
            | StepEvent::Outgoing { .. } => false,
            StepEvent::Delivered(flight) => matches!(flight.payload, Payload::Protocol(_)),
            StepEvent::Noted(..) | StepEvent::Sim(_) | StepEvent::Lost(..) => true,
        }
    }

    /// The process that the event is about, and the sentence. None for events that the event list leaves out.
    pub fn describe(&self, name: NodeName<'_>) -> Option<Description> {
        match self {
            StepEvent::Noted(node, note) => Some((Some((*node).into()), note.describe())),
            StepEvent::Sim(event) => event.describe(name),
            StepEvent::Delivered(Flight { id, payload: Payload::Protocol(message), .. }) => {
                let text = format!("receives {} from {}", message.kind(), process_name(id.from, name));
                Some((Some(id.to), EventText::new(Weight::Detail, "", text)))
            }
            StepEvent::Delivered(_) | StepEvent::Persisted(..) | StepEvent::Outgoing { .. } => None,
            StepEvent::Lost(flight, reason) => {
                Some((None, describe_loss(flight.id, flight.payload.kind(), *reason, name)))
            }
        }
    }
}

impl SimEvent {
    fn describe(&self, name: NodeName<'_>) -> Option<Description> {
        use Weight::{Detail, Key, Story};
        let (process, weight, text): (Option<Process>, Weight, String) = match self {
            SimEvent::Sent(_) | SimEvent::Flushed(_) => return None,
            SimEvent::EnvironmentChanged(step) => (None, Key, describe_change(step, name)),
            SimEvent::Duplicated { copy, forced } => {
                let text = format!("{} is duplicated", message_name(*copy, "message", name));
                (None, if *forced { Story } else { Detail }, text)
            }
            SimEvent::Held(id) => {
                let from = process_name(id.from, name);
                (Some(id.to), Detail, format!("is paused: it will read a message from {from} when it resumes"))
            }
            SimEvent::Delayed(id, by) => {
                (None, Story, format!("{} is delayed by {by}", message_name(*id, "message", name)))
            }
            SimEvent::TimerFired { node, timer, forced: false } => {
                (Some((*node).into()), Detail, format!("reaches its {timer} timeout"))
            }
            SimEvent::TimerFired { node, timer, forced: true } => {
                (Some((*node).into()), Story, format!("has its {timer} timer triggered by hand"))
            }
            SimEvent::Crashed(node, lost) => {
                let text = match lost {
                    0 => "crashes; only data on disk survives".to_string(),
                    lost => format!("crashes and loses {}", count(*lost, "unflushed write")),
                };
                (Some((*node).into()), Key, text)
            }
            SimEvent::Torn(node, lost) => {
                let more =
                    if *lost > 1 { format!(" and loses {}", count(lost - 1, "more write")) } else { String::new() };
                (Some((*node).into()), Key, format!("crashes during a write to disk{more}"))
            }
            SimEvent::Panicked(node, text, _) => (Some((*node).into()), Key, format!("panics: {text}")),
            SimEvent::Restarted(node) => (Some((*node).into()), Key, "restarts from its disk".to_string()),
            SimEvent::Started(node) => (Some((*node).into()), Key, "is started with an empty disk".to_string()),
            SimEvent::DiskChanged(node, op, backup_time, _) => {
                let text = match op {
                    DiskOp::Wipe => "has its disk wiped: all its data is lost".to_string(),
                    DiskOp::Backup => "has its disk backed up".to_string(),
                    DiskOp::Restore => {
                        format!("has its disk restored from the backup of {backup_time}: newer data is lost")
                    }
                };
                (Some((*node).into()), Key, text)
            }
            SimEvent::AdminCommand(node, command) => {
                (Some((*node).into()), Key, format!("receives the admin command `{command}`"))
            }
            SimEvent::Paused(node) => (Some((*node).into()), Key, "is paused".to_string()),
            SimEvent::Resumed(node) => (Some((*node).into()), Key, "resumes".to_string()),
            SimEvent::RequestSent { client, to, request, attempt } => {
                let read = request.read.map(|read| format!(" by {read}")).unwrap_or_default();
                let attempt = if *attempt > 1 { format!(" (attempt {attempt})") } else { String::new() };
                let text = format!("sends `{}{read}` to {}{attempt}", request.command, name(*to));
                (Some((*client).into()), Story, text)
            }
            SimEvent::RequestTimedOut(client, node) => {
                (Some((*client).into()), Story, format!("gets no answer from {} in time and retries", name(*node)))
            }
            SimEvent::RequestAnswered(client, request, node, answer) => {
                let (weight, text) = describe_answer(request, *node, answer, name);
                (Some((*client).into()), weight, text)
            }
        };
        Some((process, EventText { landmark: self.landmark(), ..EventText::new(weight, "", text) }))
    }

    /// What the event marks on the timeline.
    fn landmark(&self) -> Option<Landmark> {
        match self {
            SimEvent::Crashed(..) | SimEvent::Torn(..) | SimEvent::Restarted(_) | SimEvent::DiskChanged(..) => {
                Some(Landmark::Crash)
            }
            SimEvent::EnvironmentChanged(_) | SimEvent::Started(_) => Some(Landmark::Network),
            _ => None,
        }
    }
}

/// `1 write`, `2 writes`.
fn count(number: usize, what: &str) -> String {
    format!("{number} {what}{}", if number == 1 { "" } else { "s" })
}

fn describe_answer(request: &Request, node: NodeId, answer: &Answer, name: NodeName<'_>) -> (Weight, String) {
    let command = &request.command;
    match answer {
        Answer::Done(outcome) => (Weight::Key, format!("is answered: {command} → {}", outcome_text(outcome))),
        Answer::Expired => (Weight::Key, format!("is answered: {command} → session expired")),
        Answer::Failed => (Weight::Key, format!("is answered: {command} → consensus failed")),
        Answer::Redirect(Some(leader)) => {
            (Weight::Story, format!("is redirected by {} to {}", name(node), name(*leader)))
        }
        Answer::Redirect(None) => (Weight::Story, format!("is rejected by {}, which knows no leader", name(node))),
        Answer::Busy => (Weight::Story, format!("is rejected by {}, which is overloaded", name(node))),
    }
}

fn describe_loss(id: MessageId, kind: &str, reason: LossReason, name: NodeName<'_>) -> EventText {
    let (weight, fate) = match reason {
        LossReason::Random => (Weight::Detail, "is lost".to_string()),
        LossReason::Cut => (Weight::Detail, "is lost: the link is cut".to_string()),
        LossReason::Down => (Weight::Detail, format!("is lost: {} is down", process_name(id.to, name))),
        LossReason::Manual => (Weight::Story, "is dropped by hand".to_string()),
    };
    EventText::new(weight, "", format!("{} {fate}", message_name(id, kind, name)))
}

/// Describes a change of links, clocks, disk speed, client traffic or options.
fn describe_change(step: &Step, name: NodeName<'_>) -> String {
    match step {
        Step::Partition(groups) => {
            let group = |group: &NodeSet| group.iter().map(name).collect::<Vec<_>>().join(" ");
            let mut sides: Vec<String> = groups.iter().map(group).collect();
            if let [_] = sides[..] {
                sides.push("all others".to_string());
            }
            format!("The network splits: {}", sides.join(" | "))
        }
        Step::Isolate(node) => format!("{} is cut off from all other nodes", name(*node)),
        Step::Cut(links) => format!("{} cut", links_and_verb(*links, name)),
        Step::Heal(links) => format!("{} healed", links_and_verb(*links, name)),
        Step::Rule(links, rule) => {
            let (what, value) = match rule {
                Rule::Latency(latency) => ("The latency", latency.to_string()),
                Rule::Loss(probability) => ("Message loss", probability.to_string()),
                Rule::Duplication(probability) => ("Message duplication", probability.to_string()),
                Rule::Reordering(probability) => ("Message reordering", probability.to_string()),
            };
            format!("{what} {} is set to {value}", links_name(*links, name))
        }
        Step::Drift(node, drift) => describe_drift(&name(*node), *drift),
        Step::Disk(None, flush_time) => format!("The disk latency of all nodes is set to {flush_time}"),
        Step::Disk(Some(node), flush_time) => format!("The disk latency of {} is set to {flush_time}", name(*node)),
        Step::Traffic(true) => "Random client requests are turned on".to_string(),
        Step::Traffic(false) => "Random client requests are turned off".to_string(),
        Step::Set(option, value) => format!("The option `{option}` is set to {value}"),
        Step::SetOn(node, option, value, _) => format!("The option `{option}` is set to {value} on {}", name(*node)),
        Step::Align => "All nodes will time out at the same time, unless they hear from a leader first".to_string(),
        Step::Spread => "The nodes will time out one after another, unless they hear from a leader first".to_string(),
        // All other steps have their own events.
        other => format!("Changed: {other}"),
    }
}

fn describe_drift(node: &str, drift: Drift) -> String {
    let text = drift.to_string();
    match (text.strip_prefix('+'), text.strip_prefix('-')) {
        (Some(percent), _) => format!("The clock of {node} runs {percent} fast"),
        (_, Some(percent)) => format!("The clock of {node} runs {percent} slow"),
        _ => format!("The clock of {node} is accurate again"),
    }
}

fn process_name(process: Process, name: NodeName<'_>) -> String {
    match process {
        Process::Node(id) => name(id),
        Process::Client(id) => id.to_string(),
    }
}

/// `n5's AppendEntries to n1`.
fn message_name(id: MessageId, kind: &str, name: NodeName<'_>) -> String {
    format!("{}'s {kind} to {}", process_name(id.from, name), process_name(id.to, name))
}

/// `from n1 to n3`, `between n1 and n3`, `on all links`.
fn links_name(links: Links, name: NodeName<'_>) -> String {
    match links {
        Links::One(from, to) => format!("from {} to {}", process_name(from, name), process_name(to, name)),
        Links::Both(a, b) => format!("between {} and {}", process_name(a, name), process_name(b, name)),
        Links::All => "on all links".to_string(),
    }
}

/// `The link from n1 to n3 is`, `The links between n1 and n3 are`, `All links are`.
fn links_and_verb(links: Links, name: NodeName<'_>) -> String {
    match links {
        Links::One(..) => format!("The link {} is", links_name(links, name)),
        Links::Both(..) => format!("The links {} are", links_name(links, name)),
        Links::All => "All links are".to_string(),
    }
}
