//! The injected bugs of Raft: the same inputs to one node give another result with the bug than without it.
//!
//! `bug_recipes.rs` tests every bug in a cluster, also those that have no test here.

use std::fmt::Debug;

use raft_playground::kv::{KvError, Read};
use raft_playground::protocol::{AdminCommand, After, Answer, Durable, Input, Protocol};
use raft_playground::raft::{AppendResult, Config, Disk, Members, Message, Raft, Timer};
use raft_playground::types::{LogIndex, NodeId, Span};

use crate::raft_rules::leases::lease_duration;
use crate::raft_rules::reads::{answered, get, leader_with_data, rounds_to};
use crate::raft_rules::support::*;

/// Turns on the bug that a test is about, or does nothing.
type SetBug<'a> = &'a dyn Fn(&mut Config);

/// Checks the result of `run` without the bug and with it.
fn check<T: Debug + PartialEq>(bug: &str, right: T, wrong: T, run: impl Fn(SetBug<'_>) -> T) {
    let option = Raft::bug_option().expect("this build has bugs");
    assert_eq!(run(&|_| {}), right, "without {bug}");
    assert_eq!(run(&|config| option.choose(config, bug).expect("a bug")), wrong, "with {bug}");
}

/// Starts node 1 of `nodes` with the bug.
fn start_node(set_bug: SetBug<'_>, nodes: u8, disk: Disk) -> Node {
    let mut config = Config::new(nodes);
    set_bug(&mut config);
    Node::from_disk(1, &config, disk)
}

/// Turns on the bug in a running node.
fn add_bug(mut node: Node, set_bug: SetBug<'_>) -> Node {
    set_bug(&mut node.config);
    node
}

/// The result in the last answer to n2's AppendEntries.
fn append_result(effects: &EffectList) -> Option<AppendResult> {
    sent_to(effects, 2).into_iter().rev().find_map(|message| match message {
        Message::AppendEntriesReply { result, .. } => Some(result),
        _ => None,
    })
}

// ------------------------------------------------------------------------------------------------ elections

#[test]
fn bugs_in_voting() {
    let voted = || disk(3, Some(2), "22");
    check("forget_vote", false, true, |set_bug| {
        let mut node = start_node(set_bug, 3, voted());
        grants_vote(&node.receive(3, request_vote(3, 2, 2)))
    });
    check("ignore_voted_for", false, true, |set_bug| {
        let mut node = add_bug(voter(3, Some(2), "22"), set_bug);
        grants_vote(&node.receive(3, request_vote(3, 2, 2)))
    });
    check("clear_vote", false, true, |set_bug| {
        let mut node = start_node(set_bug, 3, voted());
        node.receive_and_flush(2, append(3, (2, 2), "", 0));
        grants_vote(&node.receive(3, request_vote(3, 2, 2)))
    });
    check("timer_reset_on_any_rpc", [false, false], [true, true], |set_bug| {
        let node = start_node(set_bug, 3, voted());
        let messages = [request_vote(3, 2, 2), append(2, (2, 2), "", 0)];
        messages.map(|message| resets_election_timer(&node.clone().receive(3, message)))
    });
    check("priority_never_decays", [false, false, true], [false, false, false], |set_bug| {
        let mut node = start_node(set_bug, 3, disk(2, None, "22"));
        node.config.priority.insert(NodeId(1), 2);
        [3, 4, 5].map(|term| grants_vote(&node.receive(3, request_vote(term, 2, 2))))
    });
}

#[test]
fn bugs_in_the_comparison_of_logs() {
    // The voter has log 22. One candidate's log is older and shorter, one is only older, one is only shorter.
    let granted = |set_bug: SetBug<'_>| {
        let node = start_node(set_bug, 3, disk(2, None, "22"));
        [(1, 1), (1, 2), (2, 1)]
            .map(|(term, index)| grants_vote(&node.clone().receive(3, request_vote(3, term, index))))
    };
    check("skip_up_to_date", [false, false, false], [true, true, true], granted);
    check("length_only", [false, false, false], [false, true, false], granted);
    check("last_term_only", [false, false, false], [false, false, true], granted);
}

#[test]
fn bugs_in_counting_votes_and_copies() {
    check("half_quorum", "candidate", "leader", |set_bug| {
        let mut node = start_node(set_bug, 3, Disk::default());
        node.fire(Timer::Election);
        node.role()
    });
    check("half_quorum", 0, 2, |set_bug| {
        let mut node = add_bug(Node::leader(5, 0, ""), set_bug);
        (1..=2).for_each(|seq| drop(node.submit(put(seq))));
        node.receive_and_flush(2, matched(1, 2));
        node.committed()
    });
    check("count_duplicate_votes", "candidate", "leader", |set_bug| {
        let mut node = start_node(set_bug, 5, Disk::default());
        node.fire(Timer::Election);
        (0..2).for_each(|_| drop(node.receive_and_flush(2, vote(1, true))));
        node.role()
    });
    check("count_votes_of_old_term", "candidate", "leader", |set_bug| {
        let mut node = start_node(set_bug, 3, Disk::default());
        (0..2).for_each(|_| drop(node.fire(Timer::Election)));
        node.receive_and_flush(2, vote(1, true));
        node.role()
    });
}

#[test]
fn bugs_in_the_handling_of_terms() {
    check("higher_term_stay_leader", ("follower", 5), ("leader", 5), |set_bug| {
        let mut node = add_bug(Node::leader(3, 0, ""), set_bug);
        node.receive_and_flush(2, request_vote(5, 0, 0));
        (node.role(), node.term())
    });
    check("pre_vote_answers_dropped", 1, 0, |set_bug| {
        let mut node = start_node(set_bug, 3, disk(5, None, "1"));
        sent_to(&node.receive(3, pre_vote(3, 1, 1)), 3).len()
    });
    // The node wins the election and crashes when only its first write is on disk.
    check("term_and_vote_apart", ("leader", false), ("leader", true), |set_bug| {
        let mut node = start_node(set_bug, 3, Disk::default());
        let effects = node.handle(Input::Timeout(Timer::Election));
        let receipt = node.disk.write(&writes(&effects)[0]);
        node.handle(Input::Flushed(receipt));
        node.receive(2, vote(1, true));
        let before = node.role();
        node.restart();
        (before, grants_vote(&node.receive(3, request_vote(1, 0, 0))))
    });
}

// ------------------------------------------------------------------------------------------------ replication

#[test]
fn bugs_in_appending_entries() {
    let log = |set_bug: SetBug<'_>, disk: Disk, message: Message| {
        let mut node = start_node(set_bug, 3, disk);
        node.receive_and_flush(2, message);
        node.log()
    };
    check("accept_old_term_appends", "1".to_string(), "12".to_string(), |set_bug| {
        log(set_bug, disk(3, None, "1"), append(2, (1, 1), "2", 0))
    });
    check("always_truncate", "111".to_string(), "11".to_string(), |set_bug| {
        log(set_bug, disk(1, None, "111"), append(1, (1, 1), "1", 0))
    });
    check("never_truncate", "1222".to_string(), "1112".to_string(), |set_bug| {
        log(set_bug, disk(2, None, "111"), append(2, (1, 1), "222", 0))
    });
    check("skip_prev_log_term", "11".to_string(), "113".to_string(), |set_bug| {
        log(set_bug, disk(3, None, "11"), append(3, (2, 2), "3", 0))
    });
}

#[test]
fn bugs_in_the_commit_index() {
    check("commit_old_term", 0, 1, |set_bug| {
        let mut node = add_bug(Node::leader(3, 1, "1"), set_bug);
        node.receive_and_flush(2, matched(2, 1));
        node.committed()
    });
    // The leader's own entry follows one of an old term, which is committed in the second case.
    for (committed_before, with_bug) in [(0, 0), (1, 2)] {
        check("commit_stops_at_old_term", 2, with_bug, |set_bug| {
            let mut node = start_node(set_bug, 3, disk(1, None, "1"));
            node.receive_and_flush(2, append(1, (1, 1), "", committed_before));
            let mut node = node.elected();
            node.receive_and_flush(2, matched(2, 2));
            node.committed()
        });
    }
    check("commit_without_minimum", 1, 3, |set_bug| {
        let mut node = start_node(set_bug, 3, disk(2, None, "111"));
        node.receive_and_flush(2, append(2, (1, 1), "", 3));
        node.committed()
    });
    check("commit_falls", 3, 1, |set_bug| {
        let mut node = start_node(set_bug, 3, disk(1, None, "111"));
        [3, 1].into_iter().for_each(|commit| drop(node.receive_and_flush(2, append(1, (3, 1), "", commit))));
        node.committed()
    });
    check("match_is_leader_last", 1, 2, |set_bug| {
        let mut node = add_bug(Node::leader(3, 0, ""), set_bug);
        (1..=2).for_each(|seq| drop(node.submit(put(seq))));
        node.receive_and_flush(2, matched(1, 1));
        node.committed()
    });
}

#[test]
fn bugs_in_acknowledgements() {
    let [entry_1, entry_3] = [1, 3].map(|index| Some(AppendResult::Matched(LogIndex(index))));
    check("ack_own_last", entry_1, entry_3, |set_bug| {
        let mut node = start_node(set_bug, 3, disk(2, None, "111"));
        append_result(&node.receive_and_flush(2, append(2, (1, 1), "", 0)))
    });
    check("ack_before_fsync", [After::Everything], [After::Write(0)], |set_bug| {
        let mut node = start_node(set_bug, 3, disk(1, None, ""));
        let effects = node.receive(2, append(1, (0, 0), "1", 0));
        assert_eq!(writes(&effects).len(), 1, "the entry is not on disk yet");
        [required_writes(&effects, 2)[0]]
    });
}

#[test]
fn a_bug_in_the_installation_of_snapshots() {
    check("snapshot_overwrites_newer", (3, 3), (2, 2), |set_bug| {
        let mut leader = Node::leader(3, 0, "");
        (leader.config.snapshot_every, leader.config.chunk) = (2, 1_000);
        let mut effects: EffectList = (1..=2).flat_map(|seq| leader.submit(put(seq))).collect();
        effects.extend((1..=2).flat_map(|index| leader.receive_and_flush(2, matched(1, index))));
        effects.extend(leader.submit(put(3)));
        // n3 first receives everything that was sent to n2, then the leader's snapshot.
        let mut follower = start_node(set_bug, 3, Disk::default());
        for append in appends_to(&effects, 2) {
            follower.receive_and_flush(3, Message::AppendEntries(append));
        }
        assert_eq!(follower.view().last_slot, 3);
        let part = sent_to(&leader.fire(Timer::Heartbeat), 3).pop().expect("a snapshot in one part");
        assert!(matches!(part, Message::InstallSnapshot(_)));
        follower.receive_and_flush(3, part);
        let in_memory = follower.view().last_slot;
        follower.restart();
        (in_memory, follower.view().last_slot)
    });
}

// ------------------------------------------------------------------------------------------------ reads and sessions

#[test]
fn bugs_in_reads_and_sessions() {
    check("local_read", String::new(), "1=1".to_string(), |set_bug| {
        let mut node = add_bug(leader_with_data(3, |_| {}), set_bug);
        answered(&node.submit(get(1, Read::Index)))
    });
    check("read_index_before_own_term_commit", 0, 1, |set_bug| {
        let mut node = add_bug(Node::leader(3, 1, "1"), set_bug);
        let effects = node.submit(get(1, Read::Index));
        let round = rounds_to(&effects, 2).pop().expect("a message to n2");
        answers(&node.receive_and_flush(2, matched_in_round(2, 0, round))).len()
    });
    check("read_index_acks_keyed_by_caller", String::new(), "2=1".to_string(), |set_bug| {
        let mut node = add_bug(leader_with_data(3, |_| {}), set_bug);
        let round = rounds_to(&node.submit(get(1, Read::Index)), 2).pop().expect("a message to n2");
        assert_eq!(answered(&node.receive_and_flush(2, matched_in_round(1, 1, round))), "1=1");
        assert_eq!(answered(&node.submit(get(2, Read::Index))), "");
        answered(&node.receive_and_flush(3, matched_in_round(1, 1, round)))
    });
    check("lease_without_drift_bound", Span(135_714), Span::millis(150), |set_bug| {
        let mut node =
            add_bug(leader_with_data(3, |config| (config.reads, config.withhold_votes) = (Read::Lease, true)), set_bug);
        lease_duration(&node.fire(Timer::Heartbeat)).expect("the leader requests a lease").min
    });
    let executed_again = Answer::Done(Err(KvError::KeyExists("a".into())));
    check("no_sessions", Answer::Done(Ok(None)), executed_again, |set_bug| {
        let mut node = start_node(set_bug, 1, Disk::default());
        node.fire(Timer::Election);
        node.submit(request(1, "put a 1"));
        answers(&node.submit(request(1, "put a 1")))[0].1.clone()
    });
}

#[test]
fn a_filter_on_arrival_catches_a_retry_only_after_its_first_copy_is_applied() {
    let done = (1, Answer::Done(Ok(None)));
    let executed_again = (1, Answer::Done(Err(KvError::KeyExists("a".into()))));
    check("filter_on_arrival", vec![done.clone(), done.clone()], vec![done.clone(), executed_again], |set_bug| {
        let mut node = add_bug(Node::leader(3, 1, ""), set_bug);
        node.submit(request(1, "put a 1"));
        node.submit(request(1, "put a 1"));
        answers(&node.acknowledge(&[2], 2))
    });
    // The commit index shows whether the retry got an entry.
    check("filter_on_arrival", (vec![done.clone()], 3), (vec![done], 2), |set_bug| {
        let mut node = start_node(set_bug, 1, Disk::default());
        node.fire(Timer::Election);
        node.submit(request(1, "put a 1"));
        let answered = answers(&node.submit(request(1, "put a 1")));
        (answered, node.committed())
    });
}

// ------------------------------------------------------------------------------------------------ members

#[test]
fn bugs_in_membership_changes() {
    check("one_step_swap", "n1 n2 n3 -> n1 n4 n5".to_string(), "n1 n4 n5".to_string(), |set_bug| {
        let mut node = add_bug(leader_of_three(), set_bug);
        node.execute(change_members(&[1, 4, 5], &[], false));
        node.members()
    });
    check("single_server_before_own_term", false, true, |set_bug| {
        let mut node = add_bug(Node::leader(3, 1, "1"), set_bug);
        node.refusal(AdminCommand::Add(NodeId(4))).is_empty()
    });
    check("learners_in_quorum", 0, 4, |set_bug| {
        let mut node = add_bug(leader_with_members(Members { learners: set(&[4, 5]), ..voters(&[1, 2, 3]) }), set_bug);
        node.submit(put(1));
        node.acknowledge(&[4, 5], 4);
        node.committed()
    });
    check("removed_leader_counts_itself", 3, 4, |set_bug| {
        let mut node = add_bug(leader_with_members(voters(&[1, 2, 3, 4])), set_bug);
        node.acknowledge(&[2, 3, 4], 3);
        node.execute(AdminCommand::Remove(NodeId(1)));
        node.acknowledge(&[2], 4);
        node.committed()
    });
}

/// With `higher_term_stay_leader`, a leader writes entries of a term that is not on its disk. After a crash, its log is
/// ahead of its term. An invariant reports this, so the node must not panic.
#[test]
fn a_node_whose_log_is_ahead_of_its_term_can_still_lead() {
    let mut node = voter(1, Some(1), "3").elected();
    node.submit(put(1));
    assert_eq!(node.state(), "leader t2 322 c0");
}
