//! The invariants of Multi-Paxos, which are checked after every step. They work like those of Raft, see
//! `src/raft/verify/invariants/mod.rs`.

use std::hash::Hash;

use crate::kv::{Outcome, Request, error_kind, outcome_text};
use crate::protocol::view::DescribeMessage;
use crate::protocol::{
    CheckResult, Contradiction, Evidence, Invariant, NodeChange, command_fact, earlier_fact, fact, violation,
};
use crate::protocols::multi_paxos::replica::Learned;
use crate::protocols::multi_paxos::{Ballot, Kind, Message, MultiPaxos, Note, SlotId, Slots};
use crate::quorum::majority;
use crate::rng::StableHasher;
use crate::types::{MAX_NODES, NodeId, NodeSet, Renaming};
use parts::{LEARNED, NOTED, PROMISED, SENT};

/// The parts of a process that a step can change, as bits for [`Invariant::depends_on`].
mod parts {
    /// The chosen commands that the process knows.
    pub(super) const LEARNED: u32 = 1;
    /// The promise of an acceptor.
    pub(super) const PROMISED: u32 = 2;
    /// The process has sent messages.
    pub(super) const SENT: u32 = 4;
    /// The process has reported notes.
    pub(super) const NOTED: u32 = 8;
}

/// A summary of all earlier states of a run, as far as the invariants need it.
#[derive(Clone, Debug, Default)]
pub struct InvariantState {
    /// For each slot, the digest of the first command that any process learned.
    chosen: Slots<u64>,
    /// The highest promise on the disk of each acceptor. A crash does not reset it.
    flushed: [Ballot; MAX_NODES as usize],
    /// The last slot that each process had applied.
    applied: [SlotId; MAX_NODES as usize],
    /// For each slot, a hash of the first result of applying it.
    outcomes: Slots<u64>,
}

/// All invariants, in the order in which they are listed.
pub(super) const ALL: &[Invariant<MultiPaxos>] = &[
    Invariant {
        name: "one-value-per-slot",
        sentence: "Two processes never learn different commands for the same slot.",
        section: "Paxos Made Simple §2.1",
        depends_on: LEARNED,
        check: one_value_per_slot,
    },
    Invariant {
        name: "promises-kept",
        sentence: "An acceptor keeps its promises, even after a crash.",
        section: "Paxos Made Simple §2.2",
        depends_on: PROMISED,
        check: promises_kept,
    },
    Invariant {
        name: "same-outcomes",
        sentence: "A command has the same result on every process.",
        section: "Paxos Made Simple §3",
        depends_on: NOTED,
        check: same_outcomes,
    },
    Invariant {
        name: "in-order",
        sentence: "Every process applies each slot once and in order.",
        section: "Paxos Made Simple §3",
        depends_on: NOTED,
        check: in_order,
    },
    Invariant {
        name: "chosen-on-quorum",
        sentence: "A majority of the acceptors has each chosen command on disk.",
        section: "Paxos Made Simple §2.1",
        depends_on: LEARNED,
        check: chosen_on_quorum,
    },
    Invariant {
        name: "durable-before-send",
        sentence: "A process only sends what its disk still has after a crash.",
        section: "Paxos Made Simple §2.5",
        depends_on: SENT,
        check: durable_before_send,
    },
];

/// The chosen commands that a process knows. Acceptors know none.
fn learned(process: &MultiPaxos) -> Option<&Learned> {
    match process {
        MultiPaxos::Acceptor(_) => None,
        MultiPaxos::Leader(leader) => Some(&leader.learned),
        MultiPaxos::Replica(replica) => Some(&replica.learned),
    }
}

impl InvariantState {
    /// The last slot up to which some process knows the chosen commands of all slots.
    pub(super) fn last_chosen_without_gap(&self) -> SlotId {
        let known = self.chosen.iter().zip(1..).take_while(|((slot, _), expected)| slot.0 == *expected);
        known.last().map_or(SlotId::default(), |((slot, _), _)| slot)
    }

    /// Whether this is the digest of the command that is chosen for a slot.
    pub(super) fn is_chosen(&self, slot: SlotId, digest: Option<u64>) -> bool {
        digest.is_some() && self.chosen.get(slot).copied() == digest
    }

    /// The slots whose commands may be new to a process, with the digests of the commands: all slots that it had not
    /// applied yet.
    fn new_slots<'a>(&self, learned: &'a Learned, id: NodeId) -> impl Iterator<Item = (SlotId, u64)> + use<'a> {
        let from = self.applied[id.index()].next();
        learned.chosen.range(from).map(|(slot, request)| (slot, request.digest()))
    }

    /// Hashes everything that later checks depend on and that contains no node IDs. `applied` is left out, because it
    /// follows from the processes.
    pub(super) fn fold(&self, hasher: &mut StableHasher) {
        let InvariantState { chosen, flushed: _, applied: _, outcomes } = self;
        (chosen, outcomes).hash(hasher);
    }

    /// Hashes the promise of each acceptor.
    pub(super) fn fold_names(&self, names: &Renaming, hasher: &mut StableHasher) {
        let promised = NodeId::all(MAX_NODES).zip(&self.flushed).filter(|(_, ballot)| **ballot != Ballot::default());
        hasher.fold(promised.map(|(id, ballot)| StableHasher::of(&(names.of(id), ballot))).fold(0, u64::wrapping_add));
    }

    /// Which parts of the process differ from its last state, as the bits of [`parts`].
    pub(super) fn changed_parts(&self, change: &NodeChange<'_, MultiPaxos>) -> u32 {
        let bit = |has_changed: bool, part: u32| if has_changed { part } else { 0 };
        let state = match change.state() {
            None => 0,
            Some(MultiPaxos::Acceptor(acceptor)) => {
                bit(acceptor.promised != self.flushed[change.node.index()], PROMISED)
            }
            Some(process) => {
                let new = learned(process).and_then(|learned| self.new_slots(learned, change.node).next());
                bit(new.is_some(), LEARNED)
            }
        };
        state | bit(change.activity.sent, SENT) | bit(change.activity.noted, NOTED)
    }

    /// Updates the summary after a step that changed a process.
    pub(super) fn remember(&mut self, change: &NodeChange<'_, MultiPaxos>) {
        let id = change.node;
        let Some(process) = change.state() else {
            self.applied[id.index()] = SlotId::default();
            return;
        };
        if let Some(learned) = learned(process) {
            for (slot, digest) in self.new_slots(learned, id) {
                // After a violation, a slot can have a second command. The first one remains the chosen one.
                if self.chosen.get(slot).is_none() {
                    self.chosen.insert(slot, digest);
                }
            }
            self.applied[id.index()] = learned.applied;
        }
        let outcomes = &mut self.outcomes;
        for_each_applied(change, &mut |slot, outcome| {
            if outcomes.get(slot).is_none() {
                outcomes.insert(slot, StableHasher::of(outcome));
            }
        });
        if let MultiPaxos::Acceptor(acceptor) = process {
            self.flushed[id.index()] = acceptor.flushed;
        }
    }
}

fn one_value_per_slot(past: &InvariantState, change: &NodeChange<'_, MultiPaxos>) -> CheckResult {
    let Some(learned) = change.state().and_then(learned) else { return Ok(()) };
    for (slot, digest) in past.new_slots(learned, change.node) {
        if past.chosen.get(slot).is_some_and(|known| *known != digest) {
            let id = change.node;
            let found = Evidence::new(violation!(
                "learned-differently"(node = id, slot),
                "{node} and another process learn different commands for slot {slot}"
            ));
            return Err(add_different_commands(found, change, slot, digest));
        }
    }
    Ok(())
}

/// The chosen command that a process knows for a slot. If the process is down, its disk counts.
fn chosen_at<'a>(change: &NodeChange<'a, MultiPaxos>, id: NodeId, slot: SlotId) -> Option<&'a Request> {
    let running = change.nodes[id.index()].as_ref().and_then(learned).and_then(|learned| learned.chosen.get(slot));
    running.or_else(|| change.context.disk(id).chosen.get(slot)).map(|request| &**request)
}

/// Adds the command that the changed process knows for a slot, which has this digest, and all processes that know
/// another one.
fn add_different_commands(
    mut found: Box<Evidence>,
    change: &NodeChange<'_, MultiPaxos>,
    slot: SlotId,
    digest: u64,
) -> Box<Contradiction> {
    let request_fact = |Request { command, origin, .. }: &Request| match origin {
        Some((client, seq)) => fact!("requested"(command, seq, client), "{command}, request {seq} of {client}"),
        None => command_fact(command),
    };
    if let Some(own) = chosen_at(change, change.node, slot) {
        found = found.has(change.node, slot.0, request_fact(own));
    }
    let mut has_other = false;
    for id in (1..).map(NodeId).take(change.nodes.len()) {
        if let Some(request) = chosen_at(change, id, slot)
            && request.digest() != digest
        {
            found = found.has(id, slot.0, request_fact(request));
            has_other = true;
        }
    }
    // The process that had learned the other command may have lost it since.
    if !has_other {
        found = found.was(slot.0, fact!("other-command"(), "a different command, earlier"));
    }
    found.report(change)
}

/// Calls `each` for every slot that the process has applied in this step, with the result.
fn for_each_applied(change: &NodeChange<'_, MultiPaxos>, each: &mut dyn FnMut(SlotId, &Outcome)) {
    change.context.notes(change.node, &mut |note| {
        if let Note::Applied { slot, outcome, .. } = note {
            each(*slot, outcome);
        }
    });
}

fn same_outcomes(past: &InvariantState, change: &NodeChange<'_, MultiPaxos>) -> CheckResult {
    let mut found = Ok(());
    for_each_applied(change, &mut |slot, outcome| {
        let known = past.outcomes.get(slot);
        if known.is_some_and(|known| *known != StableHasher::of(outcome)) && found.is_ok() {
            let id = change.node;
            let error = error_kind(outcome);
            let outcome = outcome_text(outcome);
            let why = Evidence::new(violation!(
                "results-differ"(node = id, slot, outcome, error),
                "the result of slot {slot} is `{outcome}` at {node}, but another process has a different result"
            ));
            let why = why.has(id, slot.0, fact!("result"(outcome, error), "result `{outcome}`"));
            let other = fact!("other-result"(), "a different result at the first process that applied it");
            found = Err(why.was(slot.0, other).report(change));
        }
    });
    found
}

/// A process that restarts applies its log again, but reports no notes about that. So the first note is about the next
/// slot.
fn in_order(past: &InvariantState, change: &NodeChange<'_, MultiPaxos>) -> CheckResult {
    let id = change.node;
    let mut last = past.applied[change.node.index()];
    let mut found = Ok(());
    for_each_applied(change, &mut |slot, _| {
        if slot != last.next() && found.is_ok() {
            let why = Evidence::new(violation!(
                "slot-out-of-order"(node = id, slot, last),
                "{node} applies slot {slot} after slot {last}"
            ));
            let why = why.has(id, slot.0, fact!("applied-now"(), "applied now"));
            found = Err(why.has(id, last.0, fact!("applied-before"(), "applied before")).report(change));
        }
        last = slot;
    });
    found
}

fn promises_kept(past: &InvariantState, change: &NodeChange<'_, MultiPaxos>) -> CheckResult {
    let Some(MultiPaxos::Acceptor(acceptor)) = change.state() else { return Ok(()) };
    let earlier = past.flushed[change.node.index()];
    let now = acceptor.promised;
    if earlier > now {
        let id = change.node;
        let found = Evidence::new(violation!(
            "promise-broken"(node = id, earlier, ballot = now),
            "{node} has promised {earlier}, but its promise is now only {ballot}"
        ));
        let promise_fact = |ballot: Ballot| fact!("promised"(ballot), "has promised {ballot}");
        let found = found.has(id, 0, promise_fact(now));
        return Err(found.has(id, 0, earlier_fact(promise_fact(earlier))).report(change));
    }
    Ok(())
}

/// Compares commands and not ballots, because an acceptor may have accepted the same command again in a higher ballot.
fn chosen_on_quorum(past: &InvariantState, change: &NodeChange<'_, MultiPaxos>) -> CheckResult {
    let Some(learned) = change.state().and_then(learned) else { return Ok(()) };
    let config = change.context.config();
    for (slot, digest) in past.new_slots(learned, change.node) {
        // The slot was checked when the first process learned it.
        if past.chosen.get(slot).is_some() {
            continue;
        }
        let has_accepted = |id: &NodeId| {
            let accepted = change.context.disk(*id).accepted.get(slot);
            accepted.is_some_and(|(_, request)| request.digest() == digest)
        };
        let holders: NodeSet = config.all(Kind::Acceptor).filter(has_accepted).collect();
        if holders.len() < majority(u32::from(config.acceptors)) {
            let id = change.node;
            let all = config.acceptors;
            let found = Evidence::new(violation!(
                "learned-without-majority"(node = id, slot, count = holders.len(), all),
                "{node} learns a command for slot {slot} that only {count} of {all} acceptors have on disk"
            ));
            let command = chosen_at(change, id, slot).map_or(String::new(), |request| request.command.to_string());
            let mut found = found.has(id, slot.0, fact!("learns"(command), "learns {command}"));
            for other in config.all(Kind::Acceptor).filter(|id| !holders.contains(*id)) {
                let on_disk = match change.context.disk(other).accepted.get(slot) {
                    Some((ballot, request)) => {
                        let command = &request.command;
                        fact!("accepted"(command, ballot), "on disk: {command}, accepted in {ballot}")
                    }
                    None => fact!("nothing-on-disk"(), "nothing on disk"),
                };
                found = found.has(other, slot.0, on_disk);
            }
            return Err(found.report(change));
        }
    }
    Ok(())
}

fn durable_before_send(_: &InvariantState, change: &NodeChange<'_, MultiPaxos>) -> CheckResult {
    let me = change.node;
    let disk = change.context.disk(change.node);
    let mut found = Ok(());
    change.context.sent(me, &mut |to, message| {
        let is_durable = match message {
            // A leader must not use a ballot again after a crash.
            Message::Prepare { ballot } | Message::Promise { ballot, .. } => disk.promised >= *ballot,
            Message::AcceptOk { ballot, slot } => {
                disk.promised >= *ballot && disk.accepted.get(*slot).is_some_and(|(at, _)| at >= ballot)
            }
            Message::Commit { slot, request } => disk.chosen.get(*slot).is_some_and(|known| known == request),
            _ => true,
        };
        if !is_durable {
            // Not every message has a label.
            let told = format!("{} {}", message.kind(), message.view().label);
            let told = told.trim_end();
            let why = Evidence::new(violation!(
                "sent-before-disk"(node = me, to, message = told.to_string()),
                "{node} sends {to} a message that does not match its disk: {message}"
            ));
            let on_disk = fact!("promise-on-disk"(ballot = disk.promised), "on disk: promised {ballot}");
            let sent = fact!("is-sent"(message = told.to_string()), "is sent {message}");
            found = Err(why.has(me, slot_of(message), on_disk).has(to, 0, sent).report(change));
        }
    });
    found
}

/// The slot that a message is about, or 0.
fn slot_of(message: &Message) -> u64 {
    match message {
        Message::AcceptOk { slot, .. } | Message::Commit { slot, .. } => slot.0,
        _ => 0,
    }
}

#[cfg(test)]
mod tests;
