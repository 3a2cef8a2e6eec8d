//! The rules of Multi-Paxos for each kind of process.

use raft_playground::internals::protocols::multi_paxos::{Disk, Message, SlotId, Timer, Write};
use raft_playground::kv::{Command, Request};
use raft_playground::protocol::{Answer, Durable, Effect};
use raft_playground::types::{ClientId, NodeId};

use crate::common::paxos::{
    EffectList, Process, accept, accept_ok, active_leader, answers, ballot, commit, leads, promise, put, sent_to,
    starts_timer,
};

// ------------------------------------------------------------------------------------------------ acceptors

#[test]
fn an_acceptor_rejects_all_ballots_below_its_promise_even_after_a_restart() {
    let promised = ballot(2, 1);
    for first in [Message::Prepare { ballot: promised }, accept(promised, 1, put(1))] {
        let mut acceptor = Process::new(1);
        acceptor.receive(4, first.clone());
        for is_restarted in [false, true] {
            let context = format!("{first:?}, restarted: {is_restarted}");
            for (of, agrees) in
                [(ballot(1, 2), false), (ballot(2, 1), true), (ballot(2, 2), true), (ballot(3, 1), true)]
            {
                let mut prepared = acceptor.clone();
                let replies = sent_to(&prepared.receive(4, Message::Prepare { ballot: of }), 4);
                assert_eq!(matches!(replies[..], [Message::Promise { .. }]), agrees, "{context}: Prepare {of}");
                let mut asked = acceptor.clone();
                let replies = sent_to(&asked.receive(4, accept(of, 9, put(9))), 4);
                assert_eq!(matches!(replies[..], [Message::AcceptOk { .. }]), agrees, "{context}: Accept {of}");
                if !agrees {
                    assert_eq!(replies, [Message::Reject { ballot: of, promised }]);
                    assert_eq!(asked.slots(), acceptor.slots(), "a rejected proposal changes nothing");
                }
            }
            acceptor.restart();
        }
    }
}

#[test]
fn an_acceptor_writes_to_disk_before_it_replies() {
    for message in [Message::Prepare { ballot: ballot(1, 1) }, accept(ballot(1, 1), 1, put(1))] {
        let effects = Process::new(1).receive(4, message);
        let write = effects.iter().position(|effect| matches!(effect, Effect::Persist(_)));
        let reply = effects.iter().position(|effect| matches!(effect, Effect::Send { .. }));
        assert!(write.is_some() && write < reply, "{effects:?}");
    }
}

#[test]
fn a_promise_contains_what_was_accepted_in_the_highest_ballot_of_each_slot() {
    let mut acceptor = Process::new(1);
    acceptor.receive(4, accept(ballot(1, 1), 1, put(1)));
    acceptor.receive(4, accept(ballot(1, 1), 3, put(3)));
    acceptor.receive(5, accept(ballot(1, 2), 1, put(2)));
    let expected = promise(ballot(2, 1), &[(1, ballot(1, 2), put(2)), (3, ballot(1, 1), put(3))]);
    for is_restarted in [false, true] {
        if is_restarted {
            acceptor.restart();
        }
        let effects = acceptor.clone().receive(4, Message::Prepare { ballot: ballot(2, 1) });
        assert_eq!(sent_to(&effects, 4), std::slice::from_ref(&expected), "restarted: {is_restarted}");
    }
}

#[test]
fn an_accepted_command_also_raises_the_promise_on_disk() {
    let mut disk = Disk::default();
    disk.write(&Write::Promised(ballot(1, 1)));
    assert_eq!(disk.write(&Write::Accepted(SlotId(1), ballot(2, 2), put(1))), ballot(2, 2));
}

// ------------------------------------------------------------------------------------------------ leaders: Phase 1

#[test]
fn a_leader_counts_each_promise_of_its_own_ballot_once() {
    let mut leader = Process::new(4);
    leader.fire(Timer::Phase1);
    for (from, of) in [(1, ballot(1, 1)), (1, ballot(1, 1)), (2, ballot(1, 2)), (2, ballot(0, 1)), (3, ballot(2, 1))] {
        leader.receive(from, promise(of, &[]));
        assert!(!leader.leads(), "after n{from} has promised {of}");
    }
    leader.receive(3, promise(ballot(1, 1), &[]));
    assert!(leader.leads());
}

#[test]
fn a_leader_never_uses_a_ballot_twice_even_after_a_crash() {
    let mut leader = Process::new(4);
    let prepared = |effects: &EffectList| match sent_to(effects, 1)[..] {
        [Message::Prepare { ballot }] => ballot,
        _ => panic!("no Prepare: {effects:?}"),
    };
    assert_eq!(prepared(&leader.fire(Timer::Phase1)), ballot(1, 1));
    leader.restart();
    assert_eq!(prepared(&leader.fire(Timer::Phase1)), ballot(2, 1));
    // The next ballot is also higher than all that the leader has seen.
    leader.receive(1, Message::Reject { ballot: ballot(2, 1), promised: ballot(7, 2) });
    assert_eq!(prepared(&leader.fire(Timer::Phase1)), ballot(8, 1));
}

#[test]
fn a_new_leader_proposes_accepted_commands_again_and_fills_gaps() {
    let mut leader = Process::new(4);
    leader.fire(Timer::Phase1);
    leader.receive(3, Message::Reject { ballot: ballot(1, 1), promised: ballot(2, 2) });
    leader.fire(Timer::Phase1);
    leader.receive(1, promise(ballot(3, 1), &[(1, ballot(1, 2), put(1)), (4, ballot(2, 2), put(4))]));
    let effects = leader.receive(2, promise(ballot(3, 1), &[(1, ballot(2, 2), put(2)), (2, ballot(1, 2), put(3))]));
    let expected = [
        accept(ballot(3, 1), 1, put(2)),
        accept(ballot(3, 1), 2, put(3)),
        accept(ballot(3, 1), 3, Request::noop()),
        accept(ballot(3, 1), 4, put(4)),
    ];
    assert_eq!(sent_to(&effects, 3), expected, "the highest ballot of each slot wins, and slot 3 gets a no-op");
    let effects = leader.submit(put(9));
    assert_eq!(sent_to(&effects, 3), [accept(ballot(3, 1), 5, put(9))], "a new request gets the next slot");
}

#[test]
fn an_active_leader_announces_itself_to_the_other_leader_again_and_again() {
    let mut leader = Process::new(4);
    leader.fire(Timer::Phase1);
    leader.receive(1, promise(ballot(1, 1), &[]));
    let effects = leader.receive(2, promise(ballot(1, 1), &[]));
    let announcement = [leads(1, 1, 0)];
    assert_eq!(sent_to(&effects, 5), announcement);
    for _ in 0..2 {
        let effects = leader.fire(Timer::Resend);
        assert_eq!((sent_to(&effects, 5), starts_timer(&effects, Timer::Resend)), (announcement.to_vec(), true));
    }
}

#[test]
fn a_leader_steps_down_only_for_a_higher_ballot() {
    for message in [Message::Reject { ballot: ballot(1, 1), promised: ballot(1, 2) }, leads(1, 2, 0)] {
        let mut leader = active_leader();
        let effects = leader.receive(5, message.clone());
        assert!(starts_timer(&effects, Timer::Phase1), "it takes over if the other leader becomes silent");
        assert!(!leader.leads(), "after {message:?}");
        let effects = leader.submit(put(1));
        assert_eq!(answers(&effects), [Answer::Redirect(Some(NodeId(5)))]);
        assert_eq!(sent_to(&effects, 1), []);
        assert_eq!(sent_to(&leader.fire(Timer::Resend), 1), []);
    }
    let mut leader = active_leader();
    leader.receive(5, leads(0, 2, 0));
    leader.receive(1, Message::Reject { ballot: ballot(1, 1), promised: ballot(0, 2) });
    assert!(leader.leads());
}

// ------------------------------------------------------------------------------------------------ leaders: Phase 2

#[test]
fn a_command_is_chosen_when_a_majority_has_accepted_it_in_the_ballot_of_the_leader() {
    let mut leader = active_leader();
    let effects = leader.submit(put(1));
    assert_eq!((1..=3).map(|id| sent_to(&effects, id).len()).collect::<Vec<_>>(), [1, 1, 1]);
    for (from, of, slot) in [(1, ballot(1, 1), 1), (1, ballot(1, 1), 1), (2, ballot(0, 1), 1), (2, ballot(1, 1), 2)] {
        let effects = leader.receive(from, accept_ok(of, slot));
        assert_eq!((answers(&effects).len(), leader.view().applied), (0, 0), "n{from} accepts slot {slot} in {of}");
    }
    let effects = leader.receive(3, accept_ok(ballot(1, 1), 1));
    assert_eq!(answers(&effects), [Answer::Done(Ok(None))]);
    for other in [5, 6] {
        assert_eq!(sent_to(&effects, other), [commit(1, put(1))], "to n{other}");
    }
    assert_eq!(leader.slots(), ["1=put a 1"]);
    leader.restart();
    assert_eq!((leader.slots(), leader.view().applied), (vec!["1=put a 1".to_string()], 1), "it was on disk");
}

#[test]
fn a_leader_repeats_a_message_only_to_acceptors_that_have_not_answered() {
    let mut leader = active_leader();
    leader.submit(put(1));
    leader.receive(2, accept_ok(ballot(1, 1), 1));
    let counts = |effects: &EffectList| (1..=3).map(|id| sent_to(effects, id).len()).collect::<Vec<_>>();
    assert_eq!(counts(&leader.fire(Timer::Resend)), [0, 0, 0], "the answers may still be in flight");
    assert_eq!(counts(&leader.fire(Timer::Resend)), [1, 0, 1]);
    let mut preparing = Process::new(4);
    preparing.fire(Timer::Phase1);
    preparing.receive(3, promise(ballot(1, 1), &[]));
    assert_eq!(counts(&preparing.fire(Timer::Resend)), [1, 1, 0], "the same in Phase 1");
}

#[test]
fn a_passive_leader_applies_commits_and_does_not_propose_them_again() {
    let mut leader = Process::new(5);
    let effects = leader.receive(4, commit(1, put(1)));
    assert_eq!((leader.view().applied, answers(&effects).len()), (1, 0), "only the active leader answers the client");
    leader.fire(Timer::Phase1);
    leader.receive(1, promise(ballot(1, 2), &[(1, ballot(1, 1), put(1))]));
    let effects = leader.receive(2, promise(ballot(1, 2), &[(2, ballot(1, 1), put(2))]));
    assert_eq!(sent_to(&effects, 3), [accept(ballot(1, 2), 2, put(2))]);
}

// ------------------------------------------------------------------------------------------------ replicas

#[test]
fn a_replica_applies_commits_in_slot_order_and_waits_at_a_gap() {
    let delete = Request::new(ClientId(2), 1, Command::Delete { key: "a".into() });
    let requests = [put(1), put(2), delete, put(3)];
    for order in [[1, 2, 3, 4], [4, 3, 2, 1], [2, 1, 4, 3], [3, 4, 1, 2]] {
        let mut replica = Process::new(6);
        let mut received = Vec::new();
        for slot in order {
            // Each commit arrives twice.
            for _ in 0..2 {
                replica.receive(4, commit(slot, requests[usize::try_from(slot).expect("a small number") - 1].clone()));
            }
            received.push(slot);
            let expected = (1..).take_while(|slot| received.contains(slot)).last().unwrap_or(0);
            assert_eq!(replica.view().applied, expected, "after {received:?}");
        }
        // The second put is refused, because the key exists. The third one succeeds after the delete.
        assert_eq!(replica.view().store, Some(vec![("a".to_string(), "3".to_string())]), "in the order {order:?}");
        let before = replica.view();
        replica.restart();
        assert_eq!((replica.view().store, replica.view().applied), (before.store, before.applied), "it was on disk");
    }
}
