//! How Multi-Paxos makes progress when messages are lost, a majority does not answer, or two leaders compete.

use raft_playground::internals::protocols::multi_paxos::{Config, Disk, Message, SlotId, Timer};
use raft_playground::kv::{Command, KvError, Request};
use raft_playground::protocol::{Answer, Effect};
use raft_playground::types::{ClientId, Span};

use crate::common::clusters::{scenario, start};
use crate::common::paxos::{
    EffectList, Process, accept, accept_ok, active_leader, answers, ballot, commit, config, elect, leads, promise, put,
    sent_to, starts_timer,
};

fn learn(from: u64) -> Message {
    Message::Learn { from: SlotId(from) }
}

/// An active leader that has chosen and applied this many requests.
fn leader_with_chosen(count: u64) -> Process {
    let mut leader = active_leader();
    for seq in 1..=count {
        leader.submit(put(seq));
        leader.receive(1, accept_ok(ballot(1, 1), seq));
        leader.receive(2, accept_ok(ballot(1, 1), seq));
    }
    leader
}

// ------------------------------------------------------------------------------------------------ lost messages

#[test]
fn a_leader_announces_the_slots_that_it_had_applied_one_interval_ago() {
    let mut leader = leader_with_chosen(2);
    for receiver in [5, 6] {
        let effects = leader.clone().fire(Timer::Resend);
        assert_eq!(sent_to(&effects, receiver), [leads(1, 1, 0)], "the commits may still be in flight");
    }
    leader.fire(Timer::Resend);
    let effects = leader.fire(Timer::Resend);
    assert_eq!(sent_to(&effects, 6), [leads(1, 1, 2)]);
    assert_eq!(sent_to(&effects, 1), [], "acceptors do not need it");
}

#[test]
fn a_process_that_missed_a_commit_asks_the_leader_for_it() {
    let mut leader = leader_with_chosen(3);
    for id in [5, 6] {
        let mut other = Process::new(id);
        other.receive(4, commit(1, put(1)));
        other.receive(4, commit(3, put(3)));
        assert_eq!(other.view().applied, 1, "n{id} waits at the gap");
        assert_eq!(sent_to(&other.receive(4, leads(1, 1, 1)), 4), [], "n{id} has applied as much as the leader had");
        assert_eq!(sent_to(&other.receive(4, leads(1, 1, 3)), 4), [learn(2)]);
        for message in sent_to(&leader.receive(id, learn(2)), id) {
            other.receive(4, message);
        }
        assert_eq!(other.view().applied, 3, "n{id}");
        assert_eq!(sent_to(&other.receive(4, leads(1, 1, 3)), 4), [], "n{id} misses nothing");
    }
}

#[test]
fn a_leader_sends_at_most_16_missed_commits_at_once() {
    let mut leader = leader_with_chosen(20);
    let commits = sent_to(&leader.receive(6, learn(1)), 6);
    assert_eq!((commits.len(), commits.last()), (16, Some(&commit(16, put(16)))));
    assert_eq!(sent_to(&leader.receive(6, learn(17)), 6).len(), 4);
    assert_eq!(sent_to(&leader.receive(6, learn(21)), 6), []);
}

#[test]
fn a_retried_request_does_not_get_a_second_slot() {
    let mut leader = active_leader();
    assert_eq!(sent_to(&leader.submit(put(1)), 1), [accept(ballot(1, 1), 1, put(1))]);
    assert_eq!(sent_to(&leader.submit(put(1)), 1), []);
    assert_eq!(sent_to(&leader.submit(put(2)), 1), [accept(ballot(1, 1), 2, put(2))]);
    leader.receive(1, accept_ok(ballot(1, 1), 1));
    let effects = leader.receive(2, accept_ok(ballot(1, 1), 1));
    assert_eq!(answers(&effects), [Answer::Done(Ok(None))], "the client gets one answer");
}

#[test]
fn replicas_refuse_the_same_commands_as_the_leader() {
    // A replica that applied a refused put would have another store than the leader.
    let mut leader = leader_with_chosen(1);
    leader.submit(put(2));
    leader.receive(1, accept_ok(ballot(1, 1), 2));
    let effects = leader.receive(2, accept_ok(ballot(1, 1), 2));
    assert_eq!(answers(&effects), [Answer::Done(Err(KvError::KeyExists("a".into())))]);
    let mut replica = Process::new(6);
    replica.receive(4, commit(1, put(1)));
    replica.receive(4, commit(2, put(2)));
    assert_eq!(replica.view().store, leader.view().store);
    let delete = Request::new(ClientId(2), 1, Command::Delete { key: "a".into() });
    replica.receive(4, commit(3, delete));
    assert_eq!(replica.view().store, Some(vec![]));
}

// ------------------------------------------------------------------------------------------------ no majority

#[test]
fn a_leader_without_a_quorum_reports_one_failure_but_can_still_choose_the_command() {
    // If there were a second leader, this one would step down.
    let mut leader = elect(Process::start(4, Config::new(3, 1, 2), Disk::default()));
    leader.submit(put(1));
    leader.receive(1, accept_ok(ballot(1, 1), 1));
    for _ in 1..config().max_resends {
        assert_eq!(answers(&leader.fire(Timer::Resend)), []);
    }
    let effects = leader.fire(Timer::Resend);
    assert_eq!(answers(&effects), [Answer::Failed]);
    assert_eq!(sent_to(&effects, 2), [accept(ballot(1, 1), 1, put(1))], "it sends the proposal again");
    for _ in 0..300 {
        assert_eq!(answers(&leader.fire(Timer::Resend)), []);
    }
    leader.receive(3, accept_ok(ballot(1, 1), 1));
    assert_eq!(leader.view().applied, 1);
}

/// How many times a leader announces itself to the other leader before it steps down.
fn announcements(leader: &mut Process) -> usize {
    (0..200).take_while(|_| !sent_to(&leader.fire(Timer::Resend), 5).is_empty()).count()
}

#[test]
fn a_leader_without_a_majority_steps_down_with_or_without_requests() {
    for requests in [0, 1] {
        let mut leader = active_leader();
        for seq in 1..=requests {
            leader.submit(put(seq));
            leader.receive(1, accept_ok(ballot(1, 1), seq));
        }
        for _ in 0..config().max_resends {
            assert_eq!(sent_to(&leader.fire(Timer::Resend), 5), [leads(1, 1, 0)], "{requests} requests");
            leader.receive(1, Message::LeadsReply { ballot: ballot(1, 1) });
        }
        let effects = leader.fire(Timer::Resend);
        assert_eq!((sent_to(&effects, 5), leader.view().role), (vec![], "waiting"), "{requests} requests");
        let retries = starts_timer(&effects, Timer::Phase1) && !starts_timer(&effects, Timer::Resend);
        assert!(retries, "it tries to lead again later");
    }
}

#[test]
fn an_idle_leader_checks_that_a_majority_of_acceptors_still_answers() {
    let (mut leader, mut acceptor) = (active_leader(), Process::new(1));
    let mut checks = 0;
    for _ in 0..100 {
        let effects = leader.fire(Timer::Resend);
        for message in sent_to(&effects, 1) {
            checks += 1;
            for reply in sent_to(&acceptor.receive(4, message), 4) {
                [1, 2].into_iter().for_each(|from| drop(leader.receive(from, reply.clone())));
            }
        }
    }
    assert_eq!((leader.view().role, checks), ("leader", 100 / (usize::from(config().max_resends) / 2 + 1)));
    // A leader that gets commands accepted needs no such checks.
    for seq in 1..=100 {
        leader.submit(put(seq));
        [1, 2].into_iter().for_each(|from| drop(leader.receive(from, accept_ok(ballot(1, 1), seq))));
        assert_eq!(sent_to(&leader.fire(Timer::Resend), 1), []);
    }
    // The answer to a check also tells an idle leader that it was replaced.
    acceptor.receive(5, Message::Prepare { ballot: ballot(2, 2) });
    let reply = sent_to(&acceptor.receive(4, leads(1, 1, 0)), 4);
    assert_eq!(reply, [Message::Reject { ballot: ballot(1, 1), promised: ballot(2, 2) }]);
}

/// The answers may only be slow. With a fixed limit, such a cluster would never choose anything.
#[test]
fn a_leader_that_lost_its_majority_waits_longer_for_it_the_next_time() {
    let mut leader = active_leader();
    let mut waited = vec![announcements(&mut leader)];
    for round in 2..=5 {
        leader.fire(Timer::Phase1);
        [1, 2].into_iter().for_each(|from| drop(leader.receive(from, promise(ballot(round, 1), &[]))));
        waited.push(announcements(&mut leader));
    }
    assert_eq!(waited, [10, 20, 40, 80, 80]);
}

// ------------------------------------------------------------------------------------------------ two leaders

/// The longest possible timeout before the next Phase 1, if the timer starts.
fn max_phase1_timeout(effects: &EffectList) -> Option<Span> {
    effects.iter().find_map(|effect| match effect {
        Effect::Arm { timer: Timer::Phase1, within } => Some(within.max),
        _ => None,
    })
}

#[test]
fn the_timeout_of_a_leader_grows_each_time_it_is_outbid_until_a_command_is_chosen() {
    let mut leader = Process::new(4);
    let outbid = |leader: &mut Process, round: u64| {
        leader.fire(Timer::Phase1);
        let rejection = Message::Reject { ballot: ballot(round, 1), promised: ballot(round, 2) };
        max_phase1_timeout(&leader.receive(1, rejection))
    };
    let millis: Vec<_> = (1..=5).map(|round| outbid(&mut leader, 2 * round).map(|span| span.0 / 1_000)).collect();
    assert_eq!(millis, [600, 1_200, 2_400, 2_400, 2_400].map(Some));
    leader.receive(5, commit(1, put(1)));
    assert_eq!(outbid(&mut leader, 20), Some(Span::millis(600)), "the other leader has made progress");
    // A leader that only hears from another one was not outbid.
    let mut waiting = Process::new(4);
    for round in 1..9 {
        assert_eq!(max_phase1_timeout(&waiting.receive(5, leads(round, 2, 0))), Some(Span::millis(300)));
    }
}

/// Leader 2 (n5) reaches all acceptors. Leader 1 (n4) reaches all, one or none of them, and the leaders may not reach
/// each other.
#[test]
fn requests_are_chosen_as_long_as_one_leader_reaches_a_majority() {
    for leaders_cut in ["", "cut n4--n5\n", "cut n4->n5\n", "cut n5->n4\n"] {
        for unreachable in [&[][..], &[2, 3], &[1, 2, 3]] {
            let cuts: [fn(u8) -> String; 3] =
                [|id| format!("cut n4--n{id}\n"), |id| format!("cut n4->n{id}\n"), |id| format!("cut n{id}->n4\n")];
            for cut in cuts {
                let acceptors_cut: String = unreachable.iter().map(|id| cut(*id)).collect();
                let text = format!(
                    "protocol = \"multi_paxos\"\nnum_leaders = 2\nnum_replicas = 1\nnum_clients = 2\nscript = '''\n\
                     timeout n4\nat 200ms expect leader n4\n{leaders_cut}{acceptors_cut}\
                     put c1 a 1 to n4\nat 4s put c2 b 2\nat 6s expect kv n6 b = 2\nexpect answered c1 1\n\
                     expect answered c2 1\n'''\n"
                );
                let play = |text: &str| start(&scenario(text)).play(&mut |_| ());
                assert_eq!(play(&text), Ok(()), "{text}");
                // With this bug, leader 2 keeps hearing from leader 1 and never takes over.
                let is_stuck = unreachable.len() > 1 && ["", "cut n5->n4\n"].contains(&leaders_cut);
                let with_bug = format!("bug = \"lead_without_quorum\"\n{text}");
                assert!(!cfg!(feature = "bugs") || play(&with_bug).is_err() == is_stuck, "{with_bug}");
            }
        }
    }
}
