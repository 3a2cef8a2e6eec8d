//! Shows that each invariant finds a violation. A correct process never violates one, so these tests build the wrong
//! states by hand.

use std::sync::Arc;

use super::*;
use crate::kv::Command;
use crate::protocol::StepContext;
use crate::protocols::multi_paxos::{Acceptor, Config, Disk, Message, Replica};
use crate::types::ClientId;

/// What a step has produced in addition to the states of the processes.
#[derive(Default)]
struct TestContext {
    notes: Vec<Note>,
    /// The disks of three acceptors, a leader and a replica.
    disks: [Disk; 5],
    sent: Vec<Message>,
}

/// The context of a step without notes and messages, with empty disks.
static EMPTY: std::sync::LazyLock<TestContext> = std::sync::LazyLock::new(TestContext::default);

static CONFIG: std::sync::LazyLock<Config> = std::sync::LazyLock::new(|| Config::new(3, 1, 1));

impl StepContext<MultiPaxos> for TestContext {
    fn config(&self) -> &Config {
        &CONFIG
    }

    fn disk(&self, id: NodeId) -> &Disk {
        &self.disks[id.index()]
    }

    fn notes(&self, _: NodeId, each: &mut dyn FnMut(&Note)) {
        self.notes.iter().for_each(each);
    }

    fn sent(&self, _: NodeId, each: &mut dyn FnMut(NodeId, &Message)) {
        self.sent.iter().for_each(|message| each(NodeId(4), message));
    }

    fn new_requests(&self, _: &mut dyn FnMut(ClientId, u64)) {}
}

fn put(value: &str) -> Arc<Request> {
    Request::new(ClientId(1), 1, Command::Put { key: "a".into(), value: value.into() })
}

/// A replica that knows a put of each value, beginning with slot 1, and has applied the slots up to `applied`.
fn replica(values: &[&str], applied: u64) -> Option<MultiPaxos> {
    let mut learned = Learned { applied: SlotId(applied), ..Learned::default() };
    for (slot, value) in (1..).zip(values) {
        learned.chosen.insert(SlotId(slot), put(value));
    }
    Some(MultiPaxos::Replica(Replica { learned }))
}

fn acceptor(promised: u64, flushed: u64) -> Option<MultiPaxos> {
    let ballot = |round| Ballot { round, leader: 1 };
    let promised = ballot(promised);
    let flushed = ballot(flushed);
    Some(MultiPaxos::Acceptor(Acceptor { promised, flushed, accepted: Slots::default() }))
}

/// No violations.
const NONE: [&str; 0] = [];

/// Goes through states of two processes, each with the one that has changed. Returns which of the first three
/// invariants the last state violates; the others need a context.
fn violations(states: &[(u8, [Option<MultiPaxos>; 2])]) -> Vec<&'static str> {
    let mut past = InvariantState::default();
    let mut violated = Vec::new();
    for (changed, nodes) in states {
        let change = NodeChange::new(NodeId(*changed), nodes, &*EMPTY);
        let parts = past.changed_parts(&change);
        let is_violated = |invariant: &&Invariant<MultiPaxos>| {
            let is_violated = (invariant.check)(&past, &change).is_err();
            assert!(!is_violated || invariant.depends_on & parts != 0, "{} would not be checked", invariant.name);
            is_violated
        };
        violated = ALL[..3].iter().filter(is_violated).map(|invariant| invariant.name).collect();
        past.remember(&change);
    }
    violated
}

#[test]
fn two_commands_for_one_slot_break_one_value_per_slot() {
    let first = || (1, [replica(&["1", "2"], 0), replica(&[], 0)]);
    let different = (2, [replica(&["1", "2"], 0), replica(&["1", "3"], 0)]);
    assert_eq!(violations(&[first(), different]), ["one-value-per-slot"]);
    let same = (2, [replica(&["1", "2"], 0), replica(&["1", "2"], 0)]);
    assert_eq!(violations(&[first(), same]), NONE);
}

#[test]
fn a_different_command_is_found_even_if_no_process_knows_the_first_one_any_more() {
    let states = [
        (1, [replica(&["1"], 1), replica(&[], 0)]),
        (1, [None, replica(&[], 0)]),
        (1, [replica(&["2"], 0), replica(&[], 0)]),
    ];
    assert_eq!(violations(&states), ["one-value-per-slot"]);
}

#[test]
fn an_acceptor_that_forgets_a_promise_on_its_disk_breaks_promises_kept() {
    let other = || replica(&[], 0);
    let flushed = || (1, [acceptor(5, 5), other()]);
    assert_eq!(violations(&[flushed(), (1, [acceptor(4, 4), other()])]), ["promises-kept"]);
    assert_eq!(violations(&[flushed(), (1, [None, other()]), (1, [acceptor(4, 4), other()])]), ["promises-kept"]);
    // Before a promise is on disk, no message tells a leader about it. So the acceptor may forget it.
    let unflushed = [(1, [acceptor(5, 3), other()]), (1, [None, other()]), (1, [acceptor(3, 3), other()])];
    assert_eq!(violations(&unflushed), NONE);
}

#[test]
fn different_results_of_one_slot_break_same_outcomes() {
    let check = |outcomes: [Outcome; 2]| {
        let mut past = InvariantState::default();
        let nodes = [replica(&["1"], 1), replica(&["1"], 1)];
        let mut last = Ok(());
        for (changed, outcome) in (1..).zip(outcomes) {
            let notes = vec![Note::Applied { slot: SlotId(1), request: put("1"), outcome }];
            let context = TestContext { notes, ..TestContext::default() };
            let change = NodeChange::new(NodeId(changed), &nodes, &context);
            last = same_outcomes(&past, &change);
            past.remember(&change);
        }
        last
    };
    assert_eq!(check([Ok(None), Ok(None)]), Ok(()));
    let rejected = || Err(crate::kv::KvError::KeyExists("a".into()));
    assert_eq!(check([rejected(), rejected()]), Ok(()));
    let why = check([rejected(), Ok(None)]).expect_err("n1 has rejected the put");
    assert_eq!(why.text, "the result of slot 1 is `OK` at n2, but another process has a different result");
}

#[test]
fn a_slot_that_is_applied_twice_or_too_early_breaks_in_order() {
    let check = |slots: &[u64]| {
        let nodes = [replica(&["1", "2", "3"], 1)];
        let mut past = InvariantState::default();
        past.remember(&NodeChange::new(NodeId(1), &nodes, &*EMPTY));
        let applies = |slot: &u64| Note::Applied { slot: SlotId(*slot), request: put("1"), outcome: Ok(None) };
        let context = TestContext { notes: slots.iter().map(applies).collect(), ..TestContext::default() };
        in_order(&past, &NodeChange::new(NodeId(1), &nodes, &context)).map_err(|found| found.text)
    };
    assert_eq!(check(&[2, 3]), Ok(()));
    assert_eq!(check(&[]), Ok(()));
    assert_eq!(check(&[1]), Err("n1 applies slot 1 after slot 1".to_string()), "slot 1 again");
    assert_eq!(check(&[3]), Err("n1 applies slot 3 after slot 1".to_string()), "slot 2 is left out");
    assert_eq!(check(&[2, 2]), Err("n1 applies slot 2 after slot 2".to_string()));
}

#[test]
fn a_command_without_a_majority_breaks_chosen_on_quorum() {
    // A replica learns the value 1 for slot 1. `accepted` has what each acceptor has accepted there: round and value.
    let check = |accepted: [Option<(u64, &str)>; 3]| {
        let nodes = [replica(&["1"], 1)];
        let mut context = TestContext::default();
        for (disk, accepted) in context.disks.iter_mut().zip(accepted) {
            let Some((round, value)) = accepted else { continue };
            disk.accepted.insert(SlotId(1), (Ballot { round, leader: 1 }, put(value)));
        }
        chosen_on_quorum(&InvariantState::default(), &NodeChange::new(NodeId(1), &nodes, &context))
    };
    assert_eq!(check([Some((1, "1")), Some((1, "1")), None]), Ok(()));
    assert_eq!(check([Some((1, "1")), Some((2, "1")), None]), Ok(()), "proposed again by a later leader");
    let why = check([Some((1, "1")), None, None]).expect_err("one of three is no majority");
    assert_eq!(why.text, "n1 learns a command for slot 1 that only 1 of 3 acceptors have on disk");
    assert!(check([None, None, None]).is_err(), "no acceptor has accepted it");
    assert!(check([Some((1, "1")), Some((1, "2")), Some((1, "2"))]).is_err(), "the majority has another command");
}

#[test]
fn only_the_first_process_that_learns_a_command_needs_a_majority() {
    let mut past = InvariantState::default();
    let nodes = [replica(&["1"], 1), replica(&["1"], 1)];
    let learns = |id| NodeChange::new(NodeId(id), &nodes, &*EMPTY);
    past.remember(&learns(1));
    assert_eq!(chosen_on_quorum(&past, &learns(2)), Ok(()));
}

#[test]
fn a_message_that_does_not_match_the_disk_breaks_durable_before_send() {
    let ballot = |round| Ballot { round, leader: 1 };
    let slot = SlotId(1);
    let promise = |round| Message::Promise { ballot: ballot(round), accepted: Slots::default() };
    let accept_ok = |round, slot| Message::AcceptOk { ballot: ballot(round), slot: SlotId(slot) };
    let commit = |value| Message::Commit { slot, request: put(value) };
    // The disk has promised ballot 2, has accepted the value 1 for slot 1 in this ballot, and knows that it is chosen.
    let mut disk = Disk { promised: ballot(2), ..Disk::default() };
    disk.accepted.insert(slot, (ballot(2), put("1")));
    disk.chosen.insert(slot, put("1"));
    for (message, is_durable) in [
        (Message::Prepare { ballot: ballot(2) }, true),
        (Message::Prepare { ballot: ballot(3) }, false),
        (promise(2), true),
        (promise(1), true),
        (promise(3), false),
        (accept_ok(2, 1), true),
        (accept_ok(1, 1), true),
        (accept_ok(3, 1), false),
        (accept_ok(2, 2), false),
        (commit("1"), true),
        (commit("2"), false),
        (Message::Reject { ballot: ballot(1), promised: ballot(9) }, true),
    ] {
        let nodes = [acceptor(2, 2)];
        let mut context = TestContext::default();
        context.disks[0] = disk.clone();
        context.sent = vec![message.clone()];
        let change = NodeChange::new(NodeId(1), &nodes, &context);
        assert_eq!(durable_before_send(&InvariantState::default(), &change).is_ok(), is_durable, "{message:?}");
    }
}
