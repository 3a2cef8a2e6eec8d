//! The rule `patient_probes`: a leader repeats nothing large that may still be on its way, but resends what was lost.

use raft_playground::kv::{Command, Read, Request};
use raft_playground::protocol::Protocol;
use raft_playground::raft::{AppendResult, Message, Raft, Timer};
use raft_playground::types::{ClientId, LogIndex, Term};

use crate::raft_rules::support::*;

/// Appends an entry of about 5,000 bytes.
fn submit_large(node: &mut Node, seq: u64) -> EffectList {
    let put = Command::Put { key: format!("k{seq}").into(), value: "v".repeat(5000).into() };
    node.submit(Request::new(ClientId(1), seq, put))
}

fn turn_rule_off(node: &mut Node) {
    let option = Raft::options().iter().find(|option| option.name == "patient_probes").unwrap();
    (option.set)(&mut node.config, "false").unwrap();
}

/// The offsets of the snapshot parts that are sent to n3.
fn offsets(effects: &EffectList) -> Vec<u64> {
    let offset = |message| if let Message::InstallSnapshot(part) = message { Some(part.offset) } else { None };
    sent_to(effects, 3).into_iter().filter_map(offset).collect()
}

/// The leader of term 1, which has sent n3 the first part of a large snapshot in round 2.
fn leader_with_large_snapshot(configure: impl FnOnce(&mut Node)) -> Node {
    let mut node = Node::leader(3, 0, "");
    node.config.snapshot_every = 1;
    configure(&mut node);
    submit_large(&mut node, 1);
    node.receive_and_flush(2, matched(1, 1));
    assert_eq!(offsets(&node.fire(Timer::Heartbeat)), [0]);
    node
}

#[test]
fn large_entries_wait_until_an_empty_probe_is_accepted() {
    let mut node = Node::leader(3, 1, "11");
    assert_eq!(entries_to(&submit_large(&mut node, 1), 2), "", "the first probe is still unanswered");
    assert_eq!(entries_to(&node.fire(Timer::Heartbeat), 2), "-");
    assert_eq!(entries_to(&node.receive(2, mismatch(2, 2)), 2), "-");
    assert_eq!(node.progress_of(2), "probe, match 0, next 2");
    assert_eq!(entries_to(&node.receive(2, matched(2, 1)), 2), "2-3");
    assert_eq!(entries_to(&node.fire(Timer::Heartbeat), 2), "-");
}

#[test]
fn without_the_rule_each_heartbeat_repeats_a_large_probe() {
    let mut node = Node::leader(3, 1, "11");
    turn_rule_off(&mut node);
    assert_eq!(entries_to(&submit_large(&mut node, 1), 2), "3");
    assert_eq!(entries_to(&node.fire(Timer::Heartbeat), 2), "3");
}

#[test]
fn lost_large_entries_are_sent_again_once_however_many_later_ones_are_rejected() {
    let mut node = replicating_leader();
    for seq in 2..=4 {
        submit_large(&mut node, seq);
        node.fire(Timer::Heartbeat);
    }
    // Entry 2 was lost. The follower answers the heartbeats and the entries after it in turn.
    let rejection = |prev, round| {
        let result = AppendResult::Mismatch { prev: LogIndex(prev), hint: Some((LogIndex(1), Term(1))) };
        Message::AppendEntriesReply { term: Term(1), round, last: LogIndex(1), result }
    };
    let heartbeat = |round| matched_in_round(1, 1, round);
    let answers = [heartbeat(2), rejection(2, 2), heartbeat(3), rejection(3, 3), heartbeat(4)];
    assert_eq!(answers.map(|answer| entries_to(&node.receive(2, answer), 2)), ["-", "", "2-4", "", ""]);
}

#[test]
fn a_part_of_a_large_snapshot_is_sent_again_only_after_an_answer_to_a_later_message() {
    let mut node = leader_with_large_snapshot(|_| {});
    node.receive(3, matched_in_round(1, 0, 2));
    for _ in 0..5 {
        let effects = node.fire(Timer::Heartbeat);
        assert_eq!((offsets(&effects), entries_to(&effects, 3)), (vec![], "-".to_string()));
    }
    node.receive(3, matched_in_round(1, 0, 3));
    assert_eq!(offsets(&node.fire(Timer::Heartbeat)), [0]);
    assert_eq!(offsets(&node.fire(Timer::Heartbeat)), [0; 0]);
}

#[test]
fn without_the_rule_every_second_heartbeat_repeats_a_part_of_a_large_snapshot() {
    let mut node = leader_with_large_snapshot(turn_rule_off);
    let sent = [(); 4].map(|()| offsets(&node.fire(Timer::Heartbeat)).len());
    assert_eq!(sent, [0, 1, 0, 1]);
}

#[test]
fn a_silent_follower_gets_eight_rounds_for_reads_between_two_heartbeats() {
    let mut node = replicating_leader();
    let mut seq = 1;
    // n2 confirms each of twenty reads. Returns how many of their rounds include n3.
    let mut read = |node: &mut Node| {
        let mut messages = 0;
        for _ in 0..20 {
            seq += 1;
            let get = Request::with_read(ClientId(1), seq, Command::Get { key: "a".into() }, Read::Index);
            let effects = node.submit(get);
            messages += sent_to(&effects, 3).len();
            let round = appends_to(&effects, 2)[0].round;
            assert_eq!(answers(&node.receive(2, matched_in_round(1, 1, round))).len(), 1);
        }
        messages
    };
    assert_eq!(read(&mut node), 8);
    assert_eq!(sent_to(&node.fire(Timer::Heartbeat), 3).len(), 1);
    assert_eq!(read(&mut node), 8);
    turn_rule_off(&mut node);
    assert_eq!(read(&mut node), 20);
}
