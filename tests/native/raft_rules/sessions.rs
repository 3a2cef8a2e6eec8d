//! Client sessions (dissertation, §6.3): a command that is in the log twice is executed only once.

use raft_playground::internals::methods::*;
use raft_playground::kv::KvError;
use raft_playground::protocol::{AdminCommand, Answer};
use raft_playground::raft::{Applied, StateMachine, Timer};
use raft_playground::types::{ClientId, Span};

use crate::raft_rules::support::*;

/// Whether the only answer is a success.
fn succeeds(effects: &EffectList) -> bool {
    matches!(answers(effects)[..], [(_, Answer::Done(Ok(_)))])
}

#[test]
fn a_duplicate_command_gets_the_same_answer_and_changes_nothing() {
    let mut node = Node::alone(|_| {});
    node.submit(request(1, "put a 1"));
    let effects = node.submit(request(1, "put a 1"));
    assert_eq!(node.log(), "11", "it is in the log twice");
    assert_eq!(
        (answers(&effects), last_applied(&effects)),
        (vec![(1, Answer::Done(Ok(None)))], Some(Applied::Duplicate(Ok(None))))
    );
    node.submit(request(2, "delete a"));
    assert_eq!(node.store(), "");
    let effects = node.submit(request(2, "delete a"));
    assert_eq!(answers(&effects), [(2, Answer::Done(Ok(None)))], "not an error because the key is gone");
}

#[test]
fn a_duplicate_of_a_failed_command_gets_the_same_error() {
    let mut node = Node::alone(|_| {});
    node.submit(request_of(2, 1, "put a 1"));
    node.submit(request(1, "put a 2"));
    node.submit(request_of(2, 2, "delete a"));
    let effects = node.submit(request(1, "put a 2"));
    assert_eq!(answers(&effects), [(1, Answer::Done(Err(KvError::KeyExists("a".into()))))]);
    assert_eq!(node.store(), "");
}

#[test]
fn a_duplicate_read_through_the_log_gets_the_same_value() {
    let mut node = Node::alone(|_| {});
    node.submit(request_of(2, 1, "put a 1"));
    node.submit(request(1, "get a"));
    node.submit(request_of(2, 2, "delete a"));
    assert_eq!(answers(&node.submit(request(1, "get a"))), [(1, Answer::Done(Ok(Some("1".into()))))]);
}

#[test]
fn a_duplicate_of_an_earlier_command_is_skipped_and_gets_no_answer() {
    let mut node = Node::alone(|_| {});
    node.submit(request(1, "put a 1"));
    node.submit(request(2, "delete a"));
    let effects = node.submit(request(1, "put a 1"));
    assert_eq!(
        (answers(&effects), last_applied(&effects), node.store()),
        (vec![], Some(Applied::Superseded), String::new())
    );
}

#[test]
fn a_duplicate_after_the_session_has_expired_is_skipped_and_answered_as_expired() {
    let mut node = Node::alone(|_| {});
    node.config.session_timeout = Span::millis(120);
    node.submit(request(1, "put a 1"));
    // The log's clock advances with the leader's heartbeats. Two of them are 100 ms.
    (0..2).for_each(|_| drop(node.fire(Timer::Heartbeat)));
    assert!(succeeds(&node.submit(request(1, "put a 1"))));
    (0..3).for_each(|_| drop(node.fire(Timer::Heartbeat)));
    let effects = node.submit(request(1, "put a 1"));
    assert_eq!((answers(&effects), last_applied(&effects)), (vec![(1, Answer::Expired)], Some(Applied::Expired)));
    assert_eq!(node.store(), "a=1", "it is still not executed twice");
    assert!(succeeds(&node.submit(request(2, "delete a"))), "a new command starts a new session");
}

#[test]
fn a_retry_renews_the_session_but_a_duplicate_of_an_earlier_command_does_not() {
    for (seq, expected) in [(2, Applied::Duplicate(Ok(None))), (1, Applied::Expired)] {
        let mut node = Node::alone(|config| config.session_timeout = Span::millis(120));
        node.submit(request(1, "put k1 1"));
        node.submit(request(2, "put k2 1"));
        for _ in 0..5 {
            node.fire(Timer::Heartbeat);
            node.submit(request(seq, &format!("put k{seq} 1")));
        }
        assert_eq!(last_applied(&node.submit(request(2, "put k2 1"))), Some(expected), "after duplicates of {seq}");
    }
}

#[test]
fn a_new_leader_continues_the_clock_of_the_log() {
    let mut node = Node::alone(|_| {});
    (0..10).for_each(|_| drop(node.fire(Timer::Heartbeat)));
    node.submit(request(1, "put a 1"));
    node.restart();
    node.fire(Timer::Election);
    node.config.session_timeout = Span::millis(30);
    node.submit(request_of(2, 1, "put b 1"));
    node.fire(Timer::Heartbeat);
    let effects = node.submit(request(1, "put a 1"));
    assert_eq!(answers(&effects), [(1, Answer::Expired)], "the clock continues from 500 ms, not from 0");
}

/// Otherwise the stores of nodes with different options would differ.
#[test]
fn the_log_says_whether_a_command_belongs_to_a_session() {
    let mut net = Network::with_leader(3, |_| ());
    (2..=3).for_each(|id| net.node(id).config.sessions = id == 3);
    net.submit(1, request(1, "put a 1"));
    net.submit(1, request_of(2, 1, "delete a"));
    net.submit(1, request(1, "put a 1"));
    net.send_heartbeats(1);
    let applied_and_store = |node: &Node| (node.view().applied, node.store());
    assert!(net.nodes.iter().all(|node| applied_and_store(node) == (4, String::new())), "{}", net.state());
}

#[test]
fn without_sessions_a_duplicate_command_is_executed_again() {
    let mut node = Node::alone(|_| {});
    node.config.sessions = false;
    node.submit(request(1, "put a 1"));
    let effects = node.submit(request(1, "put a 1"));
    assert_eq!(answers(&effects), [(1, Answer::Done(Err(KvError::KeyExists("a".into()))))]);
}

#[test]
fn a_snapshot_contains_the_sessions() {
    let mut node = Node::alone(|_| {});
    node.submit(request(1, "put a 1"));
    node.execute(AdminCommand::Compact);
    node.restart();
    node.fire(Timer::Election);
    assert_eq!((node.store().as_str(), node.view().first_slot), ("a=1", 2));
    let effects = node.submit(request(1, "put a 1"));
    assert_eq!(last_applied(&effects), Some(Applied::Duplicate(Ok(None))));
}

#[test]
fn each_client_has_its_own_session() {
    let mut machine = StateMachine::default();
    let timeout = Span::secs(1);
    assert!(matches!(machine.apply_once(&request(5, "put a 1"), Span::ZERO, timeout), Applied::Executed(Ok(_))));
    assert!(matches!(machine.apply_once(&request_of(2, 1, "put b 1"), Span::ZERO, timeout), Applied::Executed(Ok(_))));
    assert_eq!(machine.apply_once(&request(4, "put c 1"), Span::ZERO, timeout), Applied::Superseded);
    assert_eq!(machine.session(ClientId(1)).map(|session| session.seq), Some(5));
    assert_eq!(machine.session(ClientId(3)), None);
}
