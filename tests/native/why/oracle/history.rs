//! A run, and all that has happened in it. It is observed step by step, without the code that explains.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use raft_playground::internals::methods::*;
use raft_playground::playground::Playground;
use raft_playground::playground::explain::Claim;
use raft_playground::playground::timeline::{LoggedEvent, Moment};
use raft_playground::playground::view::{NodeCard, View};
use raft_playground::protocol::Protocol;
use raft_playground::protocol::view::{Landmark, Slot};
use raft_playground::types::{MessageId, NodeId, NodeSet, Process, Spread, Time};

use super::frames::{Frame, NodeState};

/// A claim about the rest of the run.
#[derive(Debug, PartialEq)]
pub(super) enum Promise {
    /// A slot keeps its committed entry.
    Stays(u64),
    /// These nodes keep the entry with this digest.
    Kept { slot: u64, holders: NodeSet, digest: String },
    /// The entry with this digest is not committed in a slot.
    NeverCommitted(u64, String),
    /// If a process learns a command for this slot, it is the one with this digest.
    Chosen(u64, String),
}

/// A node has started or won an attempt to lead.
pub(super) struct Attempt {
    pub steps: u64,
    pub at: Time,
    pub node: NodeId,
    pub is_won: bool,
    /// Whether it became the leader of a forced cluster, which is no election.
    pub is_imposed: bool,
    /// For a win that is not stale: the leader of the latest epoch before it.
    pub predecessor: Option<NodeId>,
}

/// A node has carried out the command of a slot.
pub(super) struct Application {
    pub at: Time,
    pub node: NodeId,
    pub slot: u64,
    /// `put`, `get` or `delete`.
    pub verb: String,
    pub key: String,
    pub is_ok: bool,
}

impl Application {
    /// Whether it has the verb and the key of a command.
    pub(super) fn runs(&self, command: &str) -> bool {
        command.split(' ').take(2).eq([&self.verb, &self.key])
    }
}

/// The cluster just after the start of an attempt to lead.
pub(super) struct Start {
    pub steps: u64,
    pub node: NodeId,
    pub view: View,
}

/// Whether the candidate won, the events, and the cluster afterwards.
pub(super) type Election = (bool, Vec<LoggedEvent>, View);

pub(super) struct History {
    pub run: Playground,
    /// Every event, with the number of its step.
    pub events: Vec<(u64, LoggedEvent)>,
    /// Whether something has happened that the guarantees assume not to happen.
    pub has_broken_assumption: bool,
    /// Whether that was an injected bug, or a safety rule that is off.
    pub is_unsafe: bool,
    /// Each slot that a node has known to be committed, with the digest of its entry unless that was compacted at once.
    pub committed: BTreeMap<u64, Option<String>>,
    /// The same for each time that a node learned it. After a violation, a slot can have several.
    pub commits: BTreeSet<(u64, Option<String>)>,
    /// The nodes after the last step.
    nodes: Vec<NodeState>,
    latest_led: u64,
    latest_leader: Option<NodeId>,
    pub frames: Vec<Rc<Frame>>,
    /// By their steps and their first slot. Each has taken a replay.
    pub past_views: BTreeMap<(u64, Option<u64>), Rc<View>>,
    /// When a log first reached each slot.
    pub first_stored: BTreeMap<u64, Time>,
    /// When a commit index first reached each slot.
    pub first_committed: BTreeMap<u64, Time>,
    pub known_voters: Vec<NodeSet>,
    pub starts: Vec<Start>,
    pub attempts: Vec<Attempt>,
    pub applications: Vec<Application>,
    pub sent: BTreeMap<MessageId, Time>,
    pub arrived: BTreeMap<MessageId, Time>,
    pub lost: BTreeMap<MessageId, Time>,
    pub last_arrival: Option<MessageId>,
    pub promises: Vec<Promise>,
    /// The claims that were checked at this moment.
    pub judged: Vec<Claim>,
    /// The elections that were held for them, by the candidate.
    pub elections: BTreeMap<NodeId, Option<Election>>,
    read_nodes: fn(&Playground) -> Vec<NodeState>,
}

pub(super) fn slot_of(card: &NodeCard, index: u64) -> Option<&Slot> {
    card.node.slots.iter().find(|slot| slot.index == index)
}

/// A value of an event as a text.
pub(super) fn text_of(event: &LoggedEvent, name: &str) -> String {
    event.values.get(name).map_or(String::new(), ToString::to_string)
}

fn read_nodes<P: Protocol>(run: &Playground) -> Vec<NodeState> {
    let state = |node: &P| NodeState {
        up: true,
        committed: node.committed(),
        last_slot: node.last_slot(),
        epoch: node.epoch(),
        leads: node.is_leader(),
        voters: node.voters(),
    };
    run.states::<P>().expect("this protocol").iter().map(|node| node.as_ref().map(state).unwrap_or_default()).collect()
}

impl History {
    /// `run` is at its start.
    pub(super) fn new<P: Protocol>(run: Playground) -> History {
        let has_unsafe_option = run.options().iter().any(|option| option.safety && option.initial != option.default);
        let is_unsafe = has_unsafe_option || run.settings().bug.is_some();
        let mut history = History {
            has_broken_assumption: is_unsafe,
            is_unsafe,
            run,
            events: Vec::new(),
            committed: BTreeMap::new(),
            commits: BTreeSet::new(),
            nodes: Vec::new(),
            latest_led: 0,
            latest_leader: None,
            frames: Vec::new(),
            past_views: BTreeMap::new(),
            first_stored: BTreeMap::new(),
            first_committed: BTreeMap::new(),
            known_voters: Vec::new(),
            starts: Vec::new(),
            attempts: Vec::new(),
            applications: Vec::new(),
            sent: BTreeMap::new(),
            arrived: BTreeMap::new(),
            lost: BTreeMap::new(),
            last_arrival: None,
            promises: Vec::new(),
            judged: Vec::new(),
            elections: BTreeMap::new(),
            read_nodes: read_nodes::<P>,
        };
        history.observe();
        history
    }

    pub(super) fn commit_indexes(&self) -> Vec<u64> {
        self.nodes.iter().map(|node| node.committed).collect()
    }

    /// Takes the steps that the run knows already, or else those that are due, until it has had so many.
    pub(super) fn step_to(&mut self, steps: u64, until: Time) {
        while self.run.steps() < steps && self.run.step_until(until).expect("a step of the schedule") {
            self.observe();
        }
    }

    pub(super) fn advance_to(&mut self, at: Time) {
        self.step_to(u64::MAX, at);
        self.run.advance_to(Moment { at, steps: None }).expect("a later time");
    }

    /// Applies a step if it is possible.
    pub(super) fn apply(&mut self, step: &str) {
        match self.run.try_apply(step) {
            Ok(()) => self.observe(),
            Err(why) => assert!(!["invalid-step", "invalid-value", "unknown-option"].contains(&why.kind()), "{why}"),
        }
    }

    fn observe(&mut self) {
        let (steps, now, transition) = (self.run.steps(), self.run.moment().at, self.run.transition());
        self.sent.extend(transition.sent.iter().map(|message| (message.id, now)));
        self.arrived.extend(transition.delivered.iter().map(|message| (message.id, now)));
        self.lost.extend(transition.lost.iter().map(|lost| (lost.id, now)));
        self.last_arrival = transition.delivered.iter().map(|message| message.id).next().or(self.last_arrival);
        let mut new: Vec<(usize, u64)> = Vec::new();
        let nodes_before = std::mem::replace(&mut self.nodes, (self.read_nodes)(&self.run));
        let before = |node: usize| nodes_before.get(node).copied().unwrap_or_default();
        self.known_voters.resize(self.nodes.len(), NodeSet::EMPTY);
        for (node, state) in self.nodes.iter().enumerate() {
            // After a wipe, a node can count entries as committed that it does not have.
            let known = |state: NodeState| state.committed.min(state.last_slot);
            let slots = known(before(node)) + 1..=known(*state);
            let is_new = |slot: &u64| !self.assumptions_hold() || !self.committed.contains_key(slot);
            new.extend(slots.filter(is_new).map(|slot| (node, slot)));
            self.known_voters[node] = self.known_voters[node].or(state.voters);
            for slot in before(node).last_slot + 1..=state.last_slot {
                self.first_stored.entry(slot).or_insert(now);
            }
            for slot in before(node).committed + 1..=state.committed {
                self.first_committed.entry(slot).or_insert(now);
            }
        }
        let events = self.run.logged_events(self.events.last().map_or(0, |(_, event)| event.line.number));
        let is_boot = steps == 0 || events.iter().any(|event| event.kind == "restarted");
        let protocol = self.run.settings().protocol.clone();
        let infers_attempts = !["raft", "multi_paxos"].contains(&&protocol[..]);
        let is_imposed = events.iter().any(|event| text_of(event, "command").starts_with("force-new-cluster"));
        for event in events.iter().cloned() {
            // With its disk, a single server has lost all that was ever known about its log.
            if event.kind == "disk-wiped" && protocol == "single_server" {
                self.committed.clear();
            }
            self.has_broken_assumption |= self.breaks_assumption(&event);
            self.is_unsafe |= event.kind == "option-set" && self.breaks_assumption(&event);
            if let Some(Process::Node(node)) = event.line.who {
                let (was, is) = (before(node.index()), self.nodes[node.index()]);
                let starts = match event.kind {
                    "timer-fired" | "timer-triggered" => infers_attempts && is.epoch > was.epoch,
                    kind => ["election-started", "prepare-sent"].contains(&kind),
                };
                let is_won = event.line.event.landmark == Some(Landmark::Leader) && (event.kind != "note" || !is_boot);
                if event.line.event.landmark == Some(Landmark::Leader) {
                    let epoch = self.run.view_without_messages(None).nodes.swap_remove(node.index()).node.epoch;
                    self.latest_led = self.latest_led.max(epoch.map_or(0, |epoch| epoch.number));
                }
                if starts || is_won {
                    let is_takeover = is_won && !is_imposed && is.epoch >= self.latest_led;
                    let predecessor = if is_takeover { self.latest_leader } else { None };
                    self.attempts.push(Attempt { steps, at: now, node, is_won, is_imposed, predecessor });
                }
                if starts {
                    self.starts.push(Start { steps, node, view: self.run.view_without_messages(None) });
                }
                if event.kind == "slot-chosen" {
                    new.push((node.index(), text_of(&event, "slot").parse().expect("a slot")));
                }
                self.applications.extend(application(&event, node, is.last_slot));
            }
            self.events.push((steps, event));
        }
        let nodes_after = self.nodes.clone();
        self.frames.push(Rc::new(Frame { steps, at: now, transition, events, nodes_before, nodes_after }));
        let leaders =
            (1..).map(NodeId).zip(&self.nodes).filter(|(_, node)| node.leads && node.epoch >= self.latest_led);
        self.latest_leader = leaders.max_by_key(|(_, node)| node.epoch).map(|(id, _)| id).or(self.latest_leader);
        for (node, slot) in new {
            let digest =
                slot_of(&self.run.view_without_messages(Some(slot)).nodes[node], slot).map(|slot| slot.digest.clone());
            self.commits.insert((slot, digest.clone()));
            self.committed.entry(slot).or_insert(digest);
        }
    }

    /// Whether the disks are intact, no cluster was forced, and the protocol is as it should be.
    pub(super) fn assumptions_hold(&self) -> bool {
        !self.has_broken_assumption && !self.run.has_violation()
    }

    fn breaks_assumption(&self, event: &LoggedEvent) -> bool {
        let (name, value) = (text_of(event, "option"), text_of(event, "value"));
        match event.kind {
            "disk-wiped" | "disk-restored" => true,
            "admin-command-received" => text_of(event, "command").starts_with("force-new-cluster"),
            "option-set" if name == "bug" => value != "none",
            "option-set" => self.run.options().iter().any(|it| it.name == name && it.safety && it.default != value),
            _ => false,
        }
    }

    /// How long a write of a node takes, if a step or a setting has set that.
    pub(super) fn write_time(&self, node: NodeId) -> Option<Spread> {
        let is_about = |event: &&LoggedEvent| {
            event.kind == "disk-latency-set" && ["all".to_string(), node.to_string()].contains(&text_of(event, "nodes"))
        };
        let last = self.events.iter().rev().map(|(_, event)| event).find(is_about);
        let environment = &self.run.settings().environment;
        let initial = environment.disks.iter().find(|(id, _)| *id == node).map(|(_, time)| *time).or(environment.disk);
        last.map(|event| text_of(event, "value").parse().expect("a time")).or(initial)
    }

    /// Tries something on a branch, and returns to this moment.
    pub(super) fn on_branch<T>(&mut self, try_it: impl FnOnce(&mut Playground) -> T) -> T {
        let (here, main) = (self.run.exact_moment(), self.run.current_branch());
        self.run.rewind_to(here).expect("this moment");
        let (branch, result) = (self.run.current_branch(), try_it(&mut self.run));
        self.run
            .switch(main)
            .and_then(|()| self.run.seek_moment(here))
            .and_then(|()| self.run.delete(branch))
            .expect("the run before");
        result
    }

    /// Checks what earlier answers said about the rest of the run.
    pub(super) fn check_promises(&mut self) {
        self.judged.clear();
        self.elections.clear();
        let holds = self.assumptions_hold();
        self.promises.retain(|_| holds);
        for promise in &self.promises {
            let is_kept = match promise {
                Promise::Stays(slot) => self.committed[slot].as_ref().is_none_or(|digest| {
                    let view = self.run.view_without_messages(Some(*slot));
                    let has_it = |card: &NodeCard| {
                        card.node.first_slot > *slot || slot_of(card, *slot).is_some_and(|own| own.digest == *digest)
                    };
                    view.nodes.iter().any(has_it)
                        && view.nodes.iter().all(|card| card.node.applied < *slot || has_it(card))
                }),
                Promise::Kept { slot, holders, digest } => {
                    let view = self.run.view_without_messages(Some(*slot));
                    holders.iter().map(|id| &view.nodes[id.index()]).all(|card| {
                        card.node.first_slot > *slot || slot_of(card, *slot).is_some_and(|own| own.digest == *digest)
                    })
                }
                Promise::NeverCommitted(slot, digest) => {
                    let view = self.run.view_without_messages(Some(*slot));
                    view.nodes.iter().all(|card| {
                        card.node.applied < *slot || slot_of(card, *slot).is_none_or(|own| own.digest != *digest)
                    })
                }
                Promise::Chosen(slot, digest) => {
                    self.committed.get(slot).is_none_or(|own| own.as_ref() == Some(digest))
                }
            };
            assert!(is_kept, "seed {}: {promise:?} did not last until {}", self.run.settings().seed, self.run.moment());
        }
    }
}

/// The command that an event says was carried out. A single server names no slot, and applies its last one.
fn application(event: &LoggedEvent, node: NodeId, last_slot: u64) -> Option<Application> {
    let text = &event.line.event.text;
    let (slot, result) = match (event.kind, text.strip_prefix("applies entry ")) {
        ("entry-applied" | "slot-applied", _) => {
            ((text_of(event, "index") + &text_of(event, "slot")).parse().ok()?, text_of(event, "result"))
        }
        ("note", Some(rest)) => {
            rest.split_once(", ").and_then(|(slot, rest)| Some((slot.parse().ok()?, rest.into())))?
        }
        ("note", None) => (last_slot, text.clone()),
        _ => return None,
    };
    let words: Vec<&str> = result.split([' ', '"', ':']).filter(|word| !word.is_empty()).collect();
    let verb = Some(words.first()?.to_lowercase()).filter(|verb| ["put", "get", "delete"].contains(&&verb[..]))?;
    let (key, is_ok) = (words.get(1)?.to_string(), words.last() == Some(&"OK"));
    Some(Application { at: event.line.at, node, slot, verb, key, is_ok })
}
