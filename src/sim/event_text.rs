//! Events as sentences for the event list.
//!
//! If an event is about a node or a client, the sentence continues after its name: `n3` and `crashes; only data on disk
//! survives`. Otherwise it is complete: `The network splits: n1 n2 | n3`. Explanations quote these sentences as they
//! are, after the time of the event.

// To add an event:
//
// 1. Add a variant at the end of `SimEvent` or Raft's `Note`, and emit it. Events that already occur keep their kinds,
//    because the manual lists them.
// 2. Match the new case in this file or `src/raft/show/note_text.rs`, and describe it with a `sentence!`, which
//    declares the kind and its values. For a `SimEvent`, check that `is_fault` and `landmark` classify it correctly.
// 3. Give the kind a variant in `src/playground/timeline/event_data.rs`, on which stories and "Why?" can match.
// 4. Regenerate `docs/kinds.md`, and translate the sentence in `www/locales/*/events.po` if you can.
// 5. If the fuzzer can't reach the event, give the reason in `EXCEPTIONS` in `tests/native/swarm_reach.rs`.
// 6. Run `./build.sh test native unit`.
//
// An additional event would renumber the later ones, and links name events by their numbers. To say more about what a
// node does in runs that are possible today, add a remark to an existing event (`src/protocol/remark.rs`).
//
// docs/CONTRIBUTING/testing.md has the commands that regenerate files.

use crate::kv::{Command, error_kind, outcome_text};
use crate::protocol::view::Weight::{self, Detail, Key, Story};
use crate::protocol::view::{DescribeMessage, DescribeNote, Description, Landmark, RoleMark, RoleWord};
use crate::protocol::{Answer, NodeName, Protocol, Reaction, Sentence, impl_part, node_id, reason, sentence};
use crate::sim::{DiskOp, Flight, Links, LossReason, Payload, Rule, SEED, SimEvent, Step, StepEvent};
use crate::types::{MessageId, NodeId, NodeSet, Process};

/// The subject of an event's sentence, if it continues after the name of a process, and the description of the event.
type About = (Option<Process>, Description);

impl<P: Protocol> StepEvent<P> {
    /// Whether [`StepEvent::describe`] returns a sentence.
    pub(crate) fn has_text(&self) -> bool {
        match self {
            StepEvent::Sim(SimEvent::Sent(_) | SimEvent::Flushed(_))
            | StepEvent::Persisted(..)
            | StepEvent::Outgoing { .. } => false,
            StepEvent::Delivered(flight) => matches!(flight.payload, Payload::Protocol(_)),
            StepEvent::Noted(..) | StepEvent::Sim(_) | StepEvent::Lost(..) => true,
        }
    }

    /// The process that the event is about, and the sentence. None for events that the event list leaves out.
    pub(crate) fn describe(&self, name: NodeName<'_>) -> Option<About> {
        match self {
            StepEvent::Noted(node, note) => Some((Some((*node).into()), note.describe_with_kind())),
            StepEvent::Sim(event) => event.describe(name, leader_role(P::VOCABULARY.roles)),
            StepEvent::Delivered(Flight { id, payload: Payload::Protocol(message), .. }) => {
                Some(describe_message(*id, message.kind(), None))
            }
            StepEvent::Delivered(_) | StepEvent::Persisted(..) | StepEvent::Outgoing { .. } => None,
            StepEvent::Lost(flight, why) => Some(describe_message(flight.id, flight.payload.kind(), Some(*why))),
        }
    }

    /// If this event is the input to which a node reacts, its sentence with that reaction.
    pub(crate) fn with_reaction(&self, reaction: &Reaction) -> Option<Sentence> {
        match self {
            StepEvent::Delivered(Flight { id, payload: Payload::Protocol(message), .. }) => {
                Some(receipt_with_reaction(message.kind(), id.from, reaction))
            }
            StepEvent::Sim(event) => event.with_reaction(reaction),
            _ => None,
        }
    }
}

fn receipt_with_reaction(message: &'static str, from: Process, reaction: &Reaction) -> Sentence {
    sentence!("message-received"(message, from), "receives {message} from {from} and {why}")
        .because(reaction.clause.clone())
}

impl SimEvent {
    /// `leader` is the protocol's word for a node that leads.
    fn describe(&self, name: NodeName<'_>, leader: &'static str) -> Option<About> {
        let about = |node: &NodeId| Some(Process::Node(*node));
        let (who, weight, text) = match self {
            SimEvent::Sent(_) | SimEvent::Flushed(_) => return None,
            SimEvent::EnvironmentChanged(step) => (None, Key, describe_change(step, name)),
            SimEvent::Duplicated { copy: MessageId { from, to, .. }, forced } => {
                let weight = if *forced { Story } else { Detail };
                (None, weight, sentence!("message-duplicated"(from, to), "{from}'s message to {to} is duplicated"))
            }
            SimEvent::Held(MessageId { from, to, .. }) => {
                let text =
                    sentence!("message-held"(from), "is paused: it will read a message from {from} when it resumes");
                (Some(*to), Detail, text)
            }
            SimEvent::Delayed(MessageId { from, to, .. }, by) => {
                (None, Story, sentence!("message-delayed"(from, to, by), "{from}'s message to {to} is delayed by {by}"))
            }
            SimEvent::TimerFired { node, timer, forced: false } => {
                (about(node), Detail, sentence!("timer-fired"(timer), "reaches its {timer} timeout"))
            }
            SimEvent::TimerFired { node, timer, forced: true } => {
                (about(node), Story, sentence!("timer-triggered"(timer), "has its {timer} timer triggered by hand"))
            }
            SimEvent::Crashed(node, lost) => {
                let loses = if *lost > 0 { loses(*lost, "unflushed") } else { "; only data on disk survives".into() };
                (about(node), Key, sentence!("crashed"(lost = *lost as u64), "crashes{}", loses))
            }
            SimEvent::Torn(node, lost) => {
                let more = if *lost > 1 { loses(lost - 1, "more") } else { String::new() };
                (
                    about(node),
                    Key,
                    sentence!("write-torn"(lost = *lost as u64), "crashes during a write to disk{}", more),
                )
            }
            SimEvent::Panicked(node, text) => (about(node), Key, sentence!("panicked"(text), "panics: {text}")),
            SimEvent::Restarted(node) => (about(node), Key, sentence!("restarted"(), "restarts from its disk")),
            SimEvent::Started(node) => (about(node), Key, sentence!("started"(), "is started with an empty disk")),
            SimEvent::DiskChanged(node, op, time) => {
                let text = match op {
                    DiskOp::Wipe => sentence!("disk-wiped"(), "has its disk wiped: all its data is lost"),
                    DiskOp::Backup => sentence!("disk-backed-up"(), "has its disk backed up"),
                    DiskOp::Restore => sentence!(
                        "disk-restored"(time),
                        "has its disk restored from the backup of {time}: newer data is lost"
                    ),
                };
                (about(node), Key, text)
            }
            SimEvent::AdminCommand(node, command) => {
                let command = command.to_string();
                (
                    about(node),
                    Key,
                    sentence!("admin-command-received"(command), "receives the admin command `{command}`"),
                )
            }
            SimEvent::Paused(node) => (about(node), Key, sentence!("paused"(), "is paused")),
            SimEvent::Resumed(node) => (about(node), Key, sentence!("resumed"(), "resumes")),
            SimEvent::RequestSent { client, to, request, attempt } => {
                let read = request.read.map(|read| format!(" by {read}")).unwrap_or_default();
                let request = format!("{}{read}", request.command);
                let again = if *attempt > 1 { format!(" (attempt {attempt})") } else { String::new() };
                let text = sentence!("request-sent"(request, to, attempt), "sends `{request}` to {to}{}", again);
                (Some((*client).into()), Story, text)
            }
            SimEvent::RequestTimedOut(client, node) => {
                let text = sentence!("request-timed-out"(node), "gets no answer from {node} in time and retries");
                (Some((*client).into()), Story, text)
            }
            SimEvent::RequestAnswered(client, request, node, answer) => {
                let (weight, text) = describe_answer(&request.command, *node, answer, name, leader);
                (Some((*client).into()), weight, text)
            }
        };
        Some((who, Description { weight, section: "", landmark: self.landmark(), sentence: text }))
    }

    fn with_reaction(&self, reaction: &Reaction) -> Option<Sentence> {
        // The name of a timer is left out, because the reaction says in the protocol's own words what it is for.
        let sentence = match self {
            SimEvent::TimerFired { timer, forced: false, .. } => sentence!("timer-fired"(timer), "{why}"),
            SimEvent::TimerFired { timer, forced: true, .. } => {
                sentence!("timer-triggered"(timer), "has its timer triggered by hand, so it {why}")
            }
            SimEvent::Restarted(node) if reaction.node == Some(*node) => {
                sentence!("restarted"(), "restarts from its disk and {why}")
            }
            _ => return None,
        };
        Some(sentence.because(reaction.clause.clone()))
    }

    /// Whether it changes the conditions under which the cluster runs, to break it or to repair it. A story gives such
    /// an event a scene.
    pub(crate) fn is_fault(&self) -> bool {
        match self {
            SimEvent::Crashed(..)
            | SimEvent::Torn(..)
            | SimEvent::Restarted(_)
            | SimEvent::Started(_)
            | SimEvent::Paused(_)
            | SimEvent::Resumed(_)
            | SimEvent::DiskChanged(..)
            | SimEvent::Delayed(..)
            | SimEvent::Duplicated { .. } => true,
            // A new seed changes what happens by chance, but not the conditions.
            SimEvent::EnvironmentChanged(step) => !matches!(step, Step::Set(name, _) if &**name == SEED),
            SimEvent::Sent(_)
            | SimEvent::Held(_)
            | SimEvent::TimerFired { .. }
            | SimEvent::Flushed(_)
            | SimEvent::Panicked(..)
            | SimEvent::AdminCommand(..)
            | SimEvent::RequestSent { .. }
            | SimEvent::RequestTimedOut(..)
            | SimEvent::RequestAnswered(..) => false,
        }
    }

    /// What the event marks on the timeline.
    fn landmark(&self) -> Option<Landmark> {
        match self {
            SimEvent::Crashed(..) | SimEvent::Torn(..) | SimEvent::Restarted(_) | SimEvent::DiskChanged(..) => {
                Some(Landmark::Crash)
            }
            SimEvent::EnvironmentChanged(_) | SimEvent::Started(_) => Some(Landmark::Network),
            SimEvent::Sent(_)
            | SimEvent::Duplicated { .. }
            | SimEvent::Held(_)
            | SimEvent::Delayed(..)
            | SimEvent::TimerFired { .. }
            | SimEvent::Flushed(_)
            | SimEvent::Panicked(..)
            | SimEvent::AdminCommand(..)
            | SimEvent::Paused(_)
            | SimEvent::Resumed(_)
            | SimEvent::RequestSent { .. }
            | SimEvent::RequestTimedOut(..)
            | SimEvent::RequestAnswered(..) => None,
        }
    }
}

fn leader_role(roles: &[RoleWord]) -> &'static str {
    roles.iter().find(|role| role.mark == RoleMark::Crown).map_or("leader", |role| role.name)
}

/// ` and loses 2 unflushed writes`, where `which` is the adjective.
fn loses(writes: usize, which: &str) -> String {
    format!(" and loses {writes} {which} write{}", if writes == 1 { "" } else { "s" })
}

/// Describes the answer that a client has got from a node.
fn describe_answer(
    command: &Command,
    node: NodeId,
    answer: &Answer,
    name: NodeName<'_>,
    leader: &'static str,
) -> (Weight, Sentence) {
    let text = match answer {
        Answer::Done(outcome) => {
            sentence!(
                "request-answered"(command, outcome = outcome_text(outcome), error = error_kind(outcome)),
                "is answered: {command} → {outcome}"
            )
        }
        Answer::Expired => sentence!("request-expired"(command), "is answered: {command} → session expired"),
        Answer::Failed => sentence!("request-failed"(command), "is answered: {command} → consensus failed"),
        Answer::Redirect(Some(leader)) => {
            sentence!("request-redirected"(node, leader), "is redirected by {node} to {leader}")
        }
        // In Multi-Paxos, every process that can lead is called a leader.
        Answer::Redirect(None) if name(node).starts_with(leader) => {
            sentence!(
                "request-rejected"(node),
                "is rejected by {node}, which was not active and knew no active {}",
                leader
            )
        }
        Answer::Redirect(None) => {
            sentence!("request-rejected"(node), "is rejected by {node}, which knows no {}", leader)
        }
        Answer::Busy => sentence!("request-throttled"(node), "is rejected by {node}, which is overloaded"),
    };
    let ends_request = !matches!(answer, Answer::Redirect(_) | Answer::Busy);
    let weight = if ends_request { Key } else { Story };
    (weight, text)
}

/// Describes a message that has arrived or is lost.
fn describe_message(id: MessageId, message: &'static str, loss: Option<LossReason>) -> About {
    let MessageId { from, to, .. } = id;
    let sentence = match loss {
        None => sentence!("message-received"(message, from), "receives {message} from {from}"),
        Some(loss) => {
            let why = match loss {
                LossReason::Random => reason!("random"(), "is lost"),
                // A message that is sent over a cut link is lost when it is due, which can be after a repair.
                LossReason::Cut => reason!("cut"(), "is lost: the link was cut"),
                LossReason::Down => reason!("down"(), "is lost: {} is down", to),
                LossReason::Manual => reason!("manual"(), "is dropped by hand"),
            };
            sentence!("message-lost"(message, from, to), "{from}'s {message} to {to} {why}").because(why)
        }
    };
    let weight = if loss == Some(LossReason::Manual) { Story } else { Detail };
    // Only the sentence about an arrival continues after a name.
    let subject = if loss.is_none() { Some(to) } else { None };
    (subject, Description { weight, section: "", landmark: None, sentence })
}

/// Describes a change of links, clocks, disk speed, client traffic or options.
pub(crate) fn describe_change(step: &Step, name: NodeName<'_>) -> Sentence {
    match step {
        Step::Partition(groups) => {
            let sides = |name: NodeName<'_>| {
                let side = |group: &NodeSet| group.iter().map(name).collect::<Vec<_>>().join(" ");
                groups.iter().map(side).collect::<Vec<_>>().join(" | ")
            };
            let others = if groups.len() == 1 { " | all others" } else { "" };
            // The named value always has the IDs, while the text uses the names that the protocol gives its nodes.
            let groups = sides(&node_id);
            sentence!("partitioned"(groups), "The network splits: {}{}", sides(name), others)
        }
        Step::Isolate(node) => sentence!("isolated"(node), "{node} is cut off from all other nodes"),
        Step::Cut(links) => sentence!("links-cut"(links), "{} cut", links_and_verb(*links, name)),
        Step::Heal(links) => sentence!("links-healed"(links), "{} healed", links_and_verb(*links, name)),
        Step::Rule(links, rule) => {
            let (rule, what, value): (_, _, &dyn std::fmt::Display) = match rule {
                Rule::Latency(latency) => ("latency", "The", latency),
                Rule::Loss(probability) => ("loss", "Message", probability),
                Rule::Duplication(probability) => ("duplication", "Message", probability),
                Rule::Reordering(probability) => ("reordering", "Message", probability),
            };
            let value = value.to_string();
            let place = links_name(*links, name);
            sentence!("link-rule-set"(links, rule, value), "{} {rule} {} is set to {value}", what, place)
        }
        Step::Drift(node, drift) => {
            sentence!("drift-set"(node, drift = drift.to_string()), "{node}'s clock {}", drift.told())
        }
        Step::Disk(node, value) => {
            let (nodes, whose) = match node {
                Some(id) => (id.to_string(), name(*id)),
                None => ("all".to_string(), "all nodes".to_string()),
            };
            let value = value.to_string();
            sentence!("disk-latency-set"(nodes, value), "The disk latency of {} is set to {value}", whose)
        }
        Step::Traffic(on) => {
            sentence!("traffic-set"(on), "Random client requests are turned {}", if *on { "on" } else { "off" })
        }
        Step::Set(name, seed) if &**name == SEED => {
            sentence!("seed-set"(seed = seed.to_string()), "From now on, random numbers come from the seed {seed}")
        }
        Step::Set(option, value) | Step::SetOn(_, option, value) => {
            let (nodes, on) = match step {
                Step::SetOn(node, ..) => (node.to_string(), format!(" on {}", name(*node))),
                _ => ("all".to_string(), String::new()),
            };
            let option = option.to_string();
            let value = value.to_string();
            let is_timer = option == "election" || option == "heartbeat";
            let timers = if is_timer { "; a timer that is already running keeps its time" } else { "" };
            sentence!("option-set"(option, value, nodes), "The option `{option}` is set to {value}{}{}", on, timers)
        }
        Step::Align => {
            sentence!("timers-aligned"(), "All nodes will time out at the same time, {}", UNLESS_LEADER_IS_HEARD)
        }
        Step::Spread => {
            sentence!("timers-spread"(), "The nodes will time out one after another, {}", UNLESS_LEADER_IS_HEARD)
        }
        // The simulation has other events for these steps.
        other => sentence!("note"(), "Changed: {}", other.to_string()),
    }
}

const UNLESS_LEADER_IS_HEARD: &str = "unless they hear from a leader first";

impl_part!(Links);

fn process_name(process: Process, name: NodeName<'_>) -> String {
    if let Process::Node(id) = process { name(id) } else { process.to_string() }
}

/// `from n1 to n3`, `between n1 and n3`, `on all links`.
pub(crate) fn links_name(links: Links, name: NodeName<'_>) -> String {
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
