//! A run, and all that has happened in it. It is observed step by step, without the code that explains.

use std::collections::{BTreeMap, BTreeSet};

use raft_playground::playground::Playground;
use raft_playground::playground::explain::Claim;
use raft_playground::playground::timeline::{LoggedEvent, Moment};
use raft_playground::playground::view::{NodeCard, View};
use raft_playground::protocol::Protocol;
use raft_playground::protocol::view::Slot;
use raft_playground::types::{MessageId, NodeId, Process, Spread, Time};

/// A claim about the rest of the run.
#[derive(Debug, PartialEq)]
pub(super) enum Promise {
    /// A slot keeps its committed entry.
    Stays(u64),
    /// The entry with this digest is not committed in a slot.
    NeverCommitted(u64, String),
    /// While this leader leads, a node does not get back the entries up to a slot. The events before the index are older.
    NotRefilled { node: NodeId, leader: NodeId, matched: u64, since: usize },
}

pub(super) struct History {
    pub run: Playground,
    /// Every event, with the number of its step.
    pub events: Vec<(u64, LoggedEvent)>,
    /// The steps that were applied, with their times.
    pub steps: Vec<(Time, String)>,
    /// Each slot that a node has known to be committed, with the digest of its entry unless that was compacted at once.
    pub committed: BTreeMap<u64, Option<String>>,
    /// The same for each time that a node learned it. After a violation, a slot can have several.
    pub commits: BTreeSet<(u64, Option<String>)>,
    /// The commit indexes after the last step.
    known: Vec<u64>,
    /// The cluster after each start of an election.
    pub elections: Vec<(u64, NodeId, View)>,
    pub sent: BTreeMap<MessageId, Time>,
    pub arrived: BTreeMap<MessageId, Time>,
    pub lost: BTreeMap<MessageId, Time>,
    pub last_arrival: Option<MessageId>,
    pub promises: Vec<Promise>,
    /// The claims that were checked at this moment.
    pub judged: Vec<Claim>,
    commit_indexes: fn(&Playground) -> Vec<u64>,
}

pub(super) fn slot_of(card: &NodeCard, index: u64) -> Option<&Slot> {
    card.node.slots.iter().find(|slot| slot.index == index)
}

/// A value of an event as a text.
pub(super) fn text_of(event: &LoggedEvent, name: &str) -> String {
    event.values.get(name).map_or(String::new(), ToString::to_string)
}

impl History {
    pub(super) fn new<P: Protocol>(run: Playground) -> History {
        History {
            run,
            events: Vec::new(),
            steps: Vec::new(),
            committed: BTreeMap::new(),
            commits: BTreeSet::new(),
            known: Vec::new(),
            elections: Vec::new(),
            sent: BTreeMap::new(),
            arrived: BTreeMap::new(),
            lost: BTreeMap::new(),
            last_arrival: None,
            promises: Vec::new(),
            judged: Vec::new(),
            commit_indexes: |run| {
                run.states::<P>()
                    .expect("this protocol")
                    .iter()
                    .map(|node| node.as_ref().map_or(0, P::committed))
                    .collect()
            },
        }
    }

    pub(super) fn commit_indexes(&self) -> Vec<u64> {
        (self.commit_indexes)(&self.run)
    }

    pub(super) fn advance_to(&mut self, at: Time) {
        while self.run.step_until(at).expect("a step of the schedule") {
            self.observe();
        }
        self.run.advance_to(Moment { at, steps: None }).expect("a later time");
    }

    /// Applies a step if it is possible.
    pub(super) fn apply(&mut self, step: &str) {
        match self.run.try_apply(step) {
            Ok(()) => {
                self.steps.push((self.run.moment().at, step.to_string()));
                self.observe();
            }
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
        let (indexes, is_broken) = (self.commit_indexes(), !self.assumptions_hold());
        for (node, index) in indexes.iter().enumerate() {
            let slots = self.known.get(node).unwrap_or(&0) + 1..=*index;
            new.extend(slots.filter(|slot| is_broken || !self.committed.contains_key(slot)).map(|slot| (node, slot)));
        }
        self.known = indexes;
        for event in self.run.logged_events(self.events.last().map_or(0, |(_, event)| event.line.number)) {
            match (event.kind, event.line.who) {
                ("slot-chosen", Some(Process::Node(id))) => {
                    new.push((id.index(), text_of(&event, "slot").parse().expect("a slot")));
                }
                ("election-started" | "prepare-sent", Some(Process::Node(id))) => {
                    self.elections.push((steps, id, self.run.view_without_messages(None)));
                }
                _ => {}
            }
            self.events.push((steps, event));
        }
        for (node, slot) in new {
            let digest =
                slot_of(&self.run.view_without_messages(Some(slot)).nodes[node], slot).map(|slot| slot.digest.clone());
            self.commits.insert((slot, digest.clone()));
            self.committed.entry(slot).or_insert(digest);
        }
    }

    /// Whether the disks are intact, no cluster was forced, and the protocol is as it should be.
    pub(super) fn assumptions_hold(&self) -> bool {
        let breaks = |step: &str| {
            ["wipe", "force-new-cluster", "set bug", "own_term_only"].iter().any(|word| step.contains(word))
        };
        !self.steps.iter().any(|(_, step)| breaks(step)) && !self.run.has_violation()
    }

    /// How long a write of a node takes.
    pub(super) fn write_time(&self, node: NodeId) -> Spread {
        let is_about = |event: &&LoggedEvent| {
            event.kind == "disk-latency-set" && ["all".to_string(), node.to_string()].contains(&text_of(event, "nodes"))
        };
        let last = self.events.iter().rev().map(|(_, event)| event).find(is_about);
        last.map_or(Spread::millis(0, 0), |event| text_of(event, "value").parse().expect("a time"))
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
        let holds = self.assumptions_hold();
        self.promises.retain(|promise| holds || matches!(promise, Promise::NotRefilled { .. }));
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
                Promise::NeverCommitted(slot, digest) => {
                    let view = self.run.view_without_messages(Some(*slot));
                    view.nodes.iter().all(|card| {
                        card.node.applied < *slot || slot_of(card, *slot).is_none_or(|own| own.digest != *digest)
                    })
                }
                Promise::NotRefilled { node, leader, matched, since } => {
                    let ends = ["elected", "snapshot-installed", "members-changed", "joint-change-started"];
                    let mut later = self.events[*since..]
                        .iter()
                        .map(|(_, event)| event)
                        .take_while(|event| !ends.contains(&event.kind));
                    !later.any(|event| {
                        let is_from_leader =
                            event.kind == "entries-stored" && text_of(event, "leader") == leader.to_string();
                        is_from_leader
                            && event.line.who == Some((*node).into())
                            && text_of(event, "last").parse() == Ok(*matched)
                    })
                }
            };
            assert!(is_kept, "seed {}: {promise:?} did not last until {}", self.run.settings().seed, self.run.moment());
        }
    }
}
