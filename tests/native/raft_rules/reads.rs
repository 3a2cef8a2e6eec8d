//! Linearizable reads without log entries (paper, §8; dissertation, §6.4): when a leader or a follower may answer.

use std::sync::Arc;

use raft_playground::internals::kv::READS;
use raft_playground::kv::{Command, Read, Request};
use raft_playground::protocol::{Answer, Protocol};
use raft_playground::raft::{AppendEntries, Base, Config, Disk, InstallSnapshot, Message, Note, Raft, Timer};
use raft_playground::types::{ClientId, LogIndex, Term};

use crate::raft_rules::support::*;

/// Request `seq` of client 1: `get a`, answered in this way.
pub(crate) fn get(seq: u64, read: Read) -> Arc<Request> {
    get_of(1, seq, read)
}

/// The same of any client.
fn get_of(client: u8, seq: u64, read: Read) -> Arc<Request> {
    Request::with_read(ClientId(client), seq, Command::Get { key: "a".into() }, read)
}

/// The leader of term 1, which has committed `put a 1`. Its last round is 1.
pub(crate) fn leader_with_data(nodes: u8, configure: impl FnOnce(&mut Config)) -> Node {
    let mut node = Node::leader(nodes, 0, "");
    configure(&mut node.config);
    node.submit(request(0, "put a 1"));
    (2..=nodes / 2 + 1).for_each(|id| drop(node.receive_and_flush(id, matched(1, 1))));
    assert_eq!(node.state(), "leader t1 1 c1");
    node
}

/// The answers to clients, with the numbers of their requests: `1=x` for a value, `1->n2` for a redirect.
pub(crate) fn answered(effects: &EffectList) -> String {
    let text = |(seq, answer): (u64, Answer)| match answer {
        Answer::Done(Ok(Some(value))) => format!("{seq}={value}"),
        Answer::Redirect(Some(leader)) => format!("{seq}->{leader}"),
        Answer::Redirect(None) => format!("{seq}->"),
        other => format!("{seq} {other:?}"),
    };
    answers(effects).into_iter().map(text).collect::<Vec<_>>().join(" ")
}

/// The rounds of the AppendEntries to a node.
pub(crate) fn rounds_to(effects: &EffectList, receiver: u8) -> Vec<u64> {
    appends_to(effects, receiver).iter().map(|append| append.round).collect()
}

fn read_index_request(term: u64, seq: u64) -> Message {
    Message::ReadIndex { term: Term(term), request: (ClientId(1), seq) }
}

fn read_index_reply(term: u64, seq: u64, index: u64) -> Message {
    Message::ReadIndexReply { term: Term(term), request: (ClientId(1), seq), index: LogIndex(index) }
}

// ------------------------------------------------------------------------------------------------ kinds of reads

#[test]
fn only_a_read_through_the_log_needs_an_entry() {
    for (_, read) in READS {
        let mut node = leader_with_data(3, |_| {});
        let effects = node.submit(get(1, read));
        let expected = if read == Read::Log { "11" } else { "1" };
        assert_eq!(
            (node.log().as_str(), answers(&effects).len()),
            (expected, usize::from(read == Read::Local)),
            "{read}"
        );
    }
    let mut node = leader_with_data(3, |_| {});
    node.submit(get(1, Read::Log));
    assert_eq!(answered(&node.receive_and_flush(2, matched(1, 2))), "1=1", "once it is committed");
}

#[test]
fn a_client_can_choose_another_kind_of_read_than_the_cluster() {
    let mut node = leader_with_data(3, |config| config.reads = Read::Local);
    assert_eq!(answered(&node.submit(request(1, "get a"))), "1=1");
    node.submit(get(2, Read::Log));
    assert_eq!(node.log(), "11");
    node.submit(request(3, "put b 1"));
    assert_eq!(node.log(), "111", "a write always goes through the log");
}

// ------------------------------------------------------------------------------------------------ read index

#[test]
fn a_leader_answers_a_read_once_a_majority_has_answered_a_later_round() {
    let mut node = leader_with_data(5, |_| {});
    let effects = node.submit(get(1, Read::Index));
    assert_eq!((rounds_to(&effects, 2), rounds_to(&effects, 5), answered(&effects)), (vec![2], vec![2], String::new()));
    assert!(notes(&effects).contains(&&Note::ReadRoundStarted { round: 2, reads: 1 }));
    assert_eq!(answered(&node.receive_and_flush(2, matched_in_round(1, 1, 2))), "", "two of five nodes");
    assert_eq!(answered(&node.receive_and_flush(2, matched_in_round(1, 1, 2))), "", "n2 counts only once");
    assert_eq!(answered(&node.receive_and_flush(3, matched_in_round(1, 1, 2))), "1=1");
}

/// Otherwise the read could be stale: another node may have become leader since the earlier round.
#[test]
fn an_answer_to_an_earlier_round_does_not_confirm_a_read() {
    let mut node = leader_with_data(3, |_| {});
    node.fire(Timer::Heartbeat);
    node.submit(get(1, Read::Index));
    for (id, round) in [(2, 0), (3, 1), (2, 2), (3, 2)] {
        assert_eq!(
            answered(&node.receive_and_flush(id, matched_in_round(1, 1, round))),
            "",
            "n{id} answers round {round}, not 3"
        );
    }
    assert_eq!(answered(&node.receive_and_flush(3, matched_in_round(1, 1, 3))), "1=1");
}

/// The refusal has the leader's new term and a round of its old one, and may be older than another node's election.
#[test]
fn the_refusal_of_a_message_from_an_earlier_term_does_not_confirm_a_read() {
    let (term, round, base) = (Term(1), 9, Base { index: LogIndex(1), term: Term(1), ..Base::default() });
    let (prev_index, prev_term, commit) = Default::default();
    let (members, part) = (voters(&[1, 2, 3]), Arc::from(*b"x"));
    for old in [
        Message::AppendEntries(AppendEntries { term, prev_index, prev_term, entries: entries(""), commit, round }),
        Message::InstallSnapshot(Box::new(InstallSnapshot { term, round, base, members, total: 2, offset: 0, part })),
    ] {
        let refusal = sent_to(&voter(2, None, "").receive_and_flush(2, old), 2).remove(0);
        for (is_on, expected) in [("true", ""), ("false", "1=1")] {
            let mut node = Node::leader(3, 1, "");
            let option = Raft::options().iter().find(|option| option.name == "ignore_old_refusals").expect("an option");
            (option.set)(&mut node.config, is_on).expect("a value");
            node.submit(request(0, "put a 1"));
            node.acknowledge(&[2], 1);
            node.submit(get(1, Read::Index));
            assert_eq!((node.state().as_str(), refusal.term()), ("leader t2 2 c1", Term(2)));
            assert_eq!(answered(&node.receive_and_flush(3, refusal.clone())), expected, "{refusal:?}");
        }
    }
}

#[test]
fn an_answer_to_a_later_round_confirms_all_earlier_ones_but_never_a_future_one() {
    let mut node = leader_with_data(3, |_| {});
    node.submit(get(1, Read::Index));
    node.fire(Timer::Heartbeat);
    assert_eq!(answered(&node.receive_and_flush(2, matched_in_round(1, 1, 3))), "1=1");
    node.submit(get(2, Read::Index));
    assert_eq!(answered(&node.receive_and_flush(2, matched_in_round(1, 1, 1 << 50))), "2=1");
    let effects = node.submit(get(3, Read::Index));
    assert_eq!(answered(&effects), "", "the answer to round 2^50 does not confirm it");
}

#[test]
fn reads_that_arrive_during_a_round_share_the_next_one() {
    let mut node = leader_with_data(3, |_| {});
    node.submit(get_of(1, 1, Read::Index));
    for client in 2..=4 {
        let effects = node.submit(get_of(client, u64::from(client), Read::Index));
        assert_eq!((rounds_to(&effects, 2), answered(&effects)), (vec![], String::new()), "no new round yet");
    }
    let effects = node.receive_and_flush(2, matched_in_round(1, 1, 2));
    assert_eq!((answered(&effects).as_str(), rounds_to(&effects, 2)), ("1=1", vec![3]));
    assert!(notes(&effects).contains(&&Note::ReadRoundStarted { round: 3, reads: 3 }));
    assert_eq!(answered(&node.receive_and_flush(3, matched_in_round(1, 1, 2))), "", "an answer to the earlier round");
    assert_eq!(
        answered(&node.receive_and_flush(3, matched_in_round(1, 1, 3))),
        "2=1 3=1 4=1",
        "in the order of arrival"
    );
}

#[test]
fn a_retried_read_replaces_the_first_attempt_and_waits_for_the_next_round() {
    let mut node = leader_with_data(3, |_| {});
    node.submit(get(1, Read::Index));
    let effects = node.submit(get(1, Read::Index));
    assert_eq!(rounds_to(&effects, 2), [3]);
    assert_eq!(answered(&node.receive_and_flush(2, matched_in_round(1, 1, 2))), "");
    assert_eq!(answered(&node.receive_and_flush(2, matched_in_round(1, 1, 3))), "1=1");
}

#[test]
fn the_only_node_of_a_cluster_answers_reads_at_once() {
    let mut node = leader_with_data(1, |_| {});
    assert_eq!(answered(&node.submit(get(1, Read::Index))), "1=1");
    node.config.noop = true;
    node.restart();
    node.fire(Timer::Election);
    assert_eq!(answered(&node.submit(get(2, Read::Index))), "2=1");
}

#[test]
fn a_leader_that_steps_down_redirects_the_clients_of_waiting_reads() {
    let mut node = leader_with_data(3, |_| {});
    node.submit(get(1, Read::Index));
    let effects = node.receive_and_flush(3, append(2, (1, 1), "2", 0));
    assert_eq!(answered(&effects), "1->", "it does not know the new leader yet");
    assert_eq!(answered(&node.receive_and_flush(2, matched_in_round(1, 1, 2))), "");
}

// ------------------------------------------------------------------------------------------------ new leaders

/// The leader of term 2. It has an entry of term 1 and does not know that it is committed.
fn new_leader() -> Node {
    let mut node = leader_with_data(3, |_| {});
    node.restart();
    node.fire(Timer::Election);
    node.receive_and_flush(2, vote(2, true));
    assert_eq!(node.state(), "leader t2 1 c0");
    node
}

/// Otherwise the read could be stale: only then does a new leader know all entries that earlier leaders have committed.
#[test]
fn a_leader_answers_no_read_before_it_has_committed_an_entry_of_its_own_term() {
    for read in [Read::Index, Read::Lease] {
        let mut node = new_leader();
        (node.config.reads, node.config.withhold_votes) = (Read::Lease, true);
        node.fire(Timer::Heartbeat);
        let effects = node.submit(get(1, read));
        assert_eq!(node.log(), "12", "{read}: it appends a no-op entry");
        assert_eq!(answered(&effects), "");
        for (index, round) in [(0, 2), (1, 2), (1, 9)] {
            let effects = node.receive_and_flush(2, matched_in_round(2, index, round));
            assert_eq!(answered(&effects), "", "{read}: a majority has answered, but only up to entry {index}");
        }
        let effects = node.receive_and_flush(2, matched_in_round(2, 2, 2));
        assert_eq!(
            (answered(&effects).as_str(), node.committed()),
            ("0 Done(Ok(None))", 2),
            "{read}: the answer to the `put`"
        );
        let round = rounds_to(&effects, 3);
        assert_eq!(answered(&node.receive_and_flush(3, matched_in_round(2, 0, round[0]))), "1=1", "{read}");
    }
}

#[test]
fn a_leader_appends_no_second_entry_for_reads_that_wait_for_its_first_commit() {
    let mut node = new_leader();
    node.submit(request(2, "delete a"));
    node.submit(get_of(2, 3, Read::Index));
    node.submit(get_of(3, 4, Read::Index));
    assert_eq!(node.log(), "12");
}

// ------------------------------------------------------------------------------------------------ follower reads

/// A follower of n2 in term 1 that has applied `put a 1`.
fn follower() -> Node {
    let mut net = Network::new(&vec![Disk::default(); 3]);
    net.campaign(2);
    net.submit(2, request(0, "put a 1"));
    net.send_heartbeats(2);
    let node = net.nodes.swap_remove(0);
    assert_eq!((node.state().as_str(), node.store().as_str()), ("follower t1 11 c2", "a=1"));
    node
}

#[test]
fn a_follower_asks_for_the_read_index_and_answers_once_it_has_applied_it() {
    let mut node = follower();
    let effects = node.submit(get(1, Read::Follower));
    assert_eq!(
        (sent_to(&effects, 2), sent_to(&effects, 3), answered(&effects)),
        (vec![read_index_request(1, 1)], vec![], String::new())
    );
    assert_eq!(answered(&node.receive_and_flush(2, read_index_reply(1, 1, 3))), "", "it has applied only entry 2");
    assert_eq!(answered(&node.receive_and_flush(2, append(1, (2, 1), "1", 2))), "", "entry 3 is not committed yet");
    assert_eq!(answered(&node.receive_and_flush(2, append(1, (3, 1), "", 3))), "1=1");
    assert_eq!(answered(&node.receive_and_flush(2, read_index_reply(1, 1, 3))), "", "it has already answered");
}

#[test]
fn a_follower_ignores_the_read_index_of_another_request() {
    let mut node = follower();
    node.submit(get(1, Read::Follower));
    let other = Message::ReadIndexReply { term: Term(1), request: (ClientId(2), 1), index: LogIndex(2) };
    for message in [read_index_reply(1, 2, 2), other, read_index_reply(0, 1, 2)] {
        assert_eq!(answered(&node.receive_and_flush(2, message.clone())), "", "{message:?}");
    }
    node.submit(get(2, Read::Follower));
    assert_eq!(
        answered(&node.receive_and_flush(2, read_index_reply(1, 1, 2))),
        "",
        "the client has given up request 1"
    );
    assert_eq!(answered(&node.receive_and_flush(2, read_index_reply(1, 2, 2))), "2=1");
}

#[test]
fn a_restarted_follower_has_forgotten_its_reads() {
    let mut node = follower();
    node.submit(get(1, Read::Follower));
    node.restart();
    assert_eq!(answered(&node.receive_and_flush(2, read_index_reply(1, 1, 0))), "");
}

#[test]
fn a_follower_asks_a_new_leader_again() {
    let mut node = follower();
    node.submit(get(1, Read::Follower));
    let effects = node.receive_and_flush(3, append(2, (2, 1), "2", 2));
    assert!(sent_to(&effects, 3).contains(&read_index_request(2, 1)));
    assert_eq!(answered(&node.receive_and_flush(3, read_index_reply(2, 1, 2))), "1=1");
}

#[test]
fn a_follower_without_a_leader_cannot_answer_reads() {
    let mut node = voter(1, None, "1");
    assert_eq!(answered(&node.submit(get(1, Read::Follower))), "1->");
}

#[test]
fn a_leader_sends_the_read_index_once_a_majority_has_confirmed_that_it_leads() {
    let mut node = leader_with_data(3, |_| {});
    let effects = node.receive_and_flush(3, read_index_request(1, 1));
    assert_eq!((sent_to(&effects, 3).contains(&read_index_reply(1, 1, 1)), rounds_to(&effects, 2)), (false, vec![2]));
    node.submit(put(7));
    node.receive_and_flush(2, matched(1, 2));
    let effects = node.receive_and_flush(2, matched_in_round(1, 2, 2));
    assert!(sent_to(&effects, 3).contains(&read_index_reply(1, 1, 1)), "the commit index at the start of the round");
    let mut other = voter(1, None, "1");
    assert_eq!(sent_to(&other.receive_and_flush(3, read_index_request(1, 1)), 3), [], "only a leader answers");
}

#[test]
fn a_leader_answers_a_follower_read_like_a_read_by_index() {
    let mut node = leader_with_data(3, |_| {});
    assert_eq!(answered(&node.submit(get(1, Read::Follower))), "");
    assert_eq!(answered(&node.receive_and_flush(2, matched_in_round(1, 1, 2))), "1=1");
}

#[test]
fn a_follower_redirects_or_forwards_all_other_kinds_of_reads() {
    for read in [Read::Log, Read::Index, Read::Lease] {
        let mut node = follower();
        assert_eq!(answered(&node.submit(get(1, read))), "1->n2", "{read}");
        node.config.forwarding = true;
        let effects = node.submit(get(2, read));
        assert!(matches!(&sent_to(&effects, 2)[..], [Message::Forward { request, .. }] if **request == *get(2, read)));
    }
}

// ------------------------------------------------------------------------------------------------ local reads

/// n1 has been replaced as leader and does not know it yet.
#[test]
fn only_a_local_read_can_be_stale() {
    let mut net = Network::with_leader(3, |_| {});
    net.submit(1, request(1, "put a 1"));
    net.send_heartbeats(1);
    net.cut(1, 2);
    net.cut(1, 3);
    net.campaign(2);
    net.submit(2, request(2, "delete a"));
    for (seq, read) in (10..).zip([Read::Log, Read::Index, Read::Follower, Read::Local]) {
        net.submit(1, get_of(2, seq, read));
    }
    let answered: Vec<u64> =
        net.answers.iter().filter(|(id, seq, _)| *id == 1 && *seq >= 10).map(|(_, seq, _)| *seq).collect();
    assert_eq!(answered, [13], "n1 answers only the local read");
    assert_eq!(net.answers.last().map(|(.., answer)| answer.clone()), Some(Answer::Done(Ok(Some("1".into())))));
    assert_eq!(net.node(2).store(), "");
}
