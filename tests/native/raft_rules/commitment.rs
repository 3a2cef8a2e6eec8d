//! Commitment (paper, §5.3 and §5.4.2): when a leader commits entries and answers the client.

use raft_playground::internals::raft::Receipt;
use raft_playground::protocol::{Answer, Input};
use raft_playground::raft::{Config, Disk, Timer};
use raft_playground::types::{LogIndex, Term};

use crate::raft_rules::support::*;

/// The commit index of a leader of `term` with this log. `match_indexes` has an element for each node, with the leader
/// first.
fn commit_index(match_indexes: &[u64], log: &str, term: u64) -> u64 {
    let mut node = Node::leader(u8::try_from(match_indexes.len()).expect("a few nodes"), term - 1, log);
    for (peer, index) in (1..).zip(match_indexes).skip(1) {
        node.receive_and_flush(peer, matched(term, *index));
    }
    let last = node.view().slots.last().map_or((0, 0), |slot| (slot.index, slot.epoch.number));
    node.handle(Input::Flushed(Receipt::Entries(LogIndex(last.0), Term(last.1))));
    node.committed()
}

#[test]
fn a_leader_counts_copies_only_of_entries_of_its_own_term() {
    for (match_indexes, log, term, expected) in [
        (&[1][..], "1", 1, 1),
        (&[1], "1", 2, 0),
        (&[2], "12", 2, 2),
        (&[1], "2", 2, 1),
        (&[2, 1, 1], "11", 2, 0),
        (&[2, 1, 2], "12", 2, 2),
        (&[2, 1, 2], "11", 2, 0),
        (&[2, 1, 1, 1], "12", 2, 0),
        (&[2, 1, 1, 2], "11", 2, 0),
        (&[2, 1, 2, 2], "12", 2, 2),
        (&[2, 1, 2, 2], "11", 2, 0),
    ] {
        let what = format!("matchIndex {match_indexes:?}, log {log}, leader of term {term}");
        assert_eq!(commit_index(match_indexes, log, term), expected, "{what}");
    }
}

#[test]
fn an_entry_of_the_leaders_term_also_commits_all_earlier_entries() {
    for (acknowledged, expected) in [(1, 0), (2, 0), (3, 3)] {
        let mut node = Node::leader(2, 2, "12");
        node.submit(put(1));
        assert_eq!(node.state(), "leader t3 123 c0");
        node.receive_and_flush(2, matched(3, acknowledged));
        assert_eq!(node.committed(), expected, "the follower has {acknowledged} of 3 entries");
    }
}

/// This is not safe: Figure 8 of the paper shows how another leader overwrites such entries.
#[test]
fn without_own_term_only_a_leader_commits_entries_of_earlier_terms_alone() {
    let mut node = Node::leader(3, 1, "11");
    node.config.own_term_only = false;
    node.receive_and_flush(2, matched(2, 2));
    assert_eq!(node.state(), "leader t2 11 c2");
}

#[test]
fn a_request_is_committed_and_answered_once_a_majority_has_it() {
    for (size, acknowledged, expected) in [
        (1, 0, true),
        (3, 0, false),
        (3, 1, true),
        (3, 2, true),
        (5, 0, false),
        (5, 1, false),
        (5, 2, true),
        (5, 3, true),
        (5, 4, true),
    ] {
        let mut node = Node::leader(size, 0, "");
        let mut effects = node.submit(put(7));
        for peer in 2..2 + acknowledged {
            effects.extend(node.receive_and_flush(peer, matched(1, 1)));
        }
        let expected_answers = if expected { vec![(7, Answer::Done(Ok(None)))] } else { vec![] };
        let what = format!("{acknowledged} followers of {size} nodes have the entry");
        assert_eq!((node.committed(), answers(&effects)), (u64::from(expected), expected_answers), "{what}");
    }
}

#[test]
fn a_leaders_own_entry_counts_once_it_is_on_disk() {
    let mut node = Node::leader(3, 0, "");
    let effects = node.handle(Input::Request(put(1)));
    node.receive(2, matched(1, 1));
    assert_eq!(node.committed(), 0, "only n2 has it on disk");
    let mut slow_disk = node.clone();
    slow_disk.receive(3, matched(1, 1));
    assert_eq!(slow_disk.committed(), 1, "n2 and n3 have it on disk, the leader does not");
    node.flush(effects);
    assert_eq!(node.committed(), 1, "n2 and the leader have it on disk");
}

#[test]
fn a_later_entry_without_a_majority_is_overwritten() {
    let disks = [
        disk(1, Some(1), "1"),
        disk(1, Some(1), "1"),
        disk(2, Some(3), "2"),
        disk(2, Some(3), ""),
        disk(2, Some(3), ""),
    ];
    let mut net = Network::new(&disks);
    net.campaign(1);
    assert_eq!(net.nodes[0].state(), "follower t2 1 c0", "a majority has voted for n3 in term 2");
    net.campaign(1);
    assert_eq!(net.nodes[0].state(), "leader t3 13 c2");
    assert_eq!(net.logs(), "13 13 13 13 13");
}

#[test]
fn the_leader_that_commits_a_request_answers_it_even_if_an_earlier_leader_received_it() {
    // A follower applies the entry and leaves the answer to the leader.
    let effects = Node::leader(3, 0, "").handle(Input::Request(put(1)));
    let [message] = &sent_to(&effects, 2)[..] else { panic!("expected one message: {effects:?}") };
    let mut follower = Node::from_disk(2, &Config::new(3), Disk::default());
    follower.receive_and_flush(1, message.clone());
    let effects = follower.receive_and_flush(1, append(1, (1, 1), "", 1));
    assert_eq!((follower.view().applied, answers(&effects)), (1, vec![]));
    // As the next leader, it commits the entry. The client may still wait for the answer.
    let mut next_leader = Node::from_disk(2, &Config::new(3), follower.disk.clone());
    next_leader.fire(Timer::Election);
    next_leader.receive_and_flush(1, vote(2, true));
    let effects = next_leader.receive_and_flush(1, matched(2, 2));
    assert_eq!((next_leader.view().applied, answers(&effects)), (2, vec![(1, Answer::Done(Ok(None)))]));
}

/// Whether a leader of five nodes counts its own copy of its log. Two other nodes have the whole log, so the leader
/// commits only if it counts itself. Its disk has `log`. It has received `appends` (term, previous entry, new terms) as
/// a follower, and `receipts` (index and term) for writes.
fn counts_itself(log: &str, appends: &[(u64, (u64, u64), &str)], receipts: &[(u64, u64)]) -> bool {
    let config = Config { noop: false, ..Config::new(5) };
    let mut node = Node::from_disk(1, &config, disk(1, None, log));
    for (term, prev, terms) in appends {
        node.receive(2, append(*term, *prev, terms, 0));
    }
    node.handle(Input::Timeout(Timer::Election));
    let term = node.term();
    (3..=5).for_each(|id| drop(node.receive(id, vote(term, true))));
    assert_eq!(node.role(), "leader", "with three votes");
    let effects = node.handle(Input::Request(put(1)));
    assert_eq!(sent_to(&effects, 3).len(), 1);
    for (index, term) in receipts {
        node.handle(Input::Flushed(Receipt::Entries(LogIndex(*index), Term(*term))));
    }
    let last = node.view().last_slot;
    (3..=4).for_each(|id| drop(node.receive(id, matched(term, last))));
    node.committed() > 0
}

#[test]
fn a_leader_does_not_count_itself_for_entries_that_have_replaced_others_on_its_disk() {
    // Entry 2 of term 3 replaces the entries after the first one. The leader's own entry is the third, of term 4.
    let replaces = [(3, (1, 1), "3")];
    assert!(!counts_itself("12", &replaces, &[]), "the disk has the old entry 2");
    assert!(!counts_itself("12", &replaces, &[(3, 2)]), "a receipt for another entry 3");
    assert!(!counts_itself("12", &replaces, &[(2, 3)]), "the leader's own entry is missing");
    assert!(!counts_itself("1222", &replaces, &[]), "only the first of four entries on disk is left");
    assert!(counts_itself("12", &replaces, &[(2, 3), (3, 4)]));
    assert!(counts_itself("12", &replaces, &[(3, 4), (2, 3)]), "a late receipt for an earlier entry");
}
