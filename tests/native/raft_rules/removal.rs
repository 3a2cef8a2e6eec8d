//! Nodes that leave the cluster (paper, §6; dissertation, §4.2): how a leader removes itself, and how a removed node
//! learns about it.

use raft_playground::protocol::AdminCommand;
use raft_playground::raft::{Members, Message, Note, Timer};
use raft_playground::types::{LogIndex, NodeId, Term};

use crate::raft_rules::support::*;

// ------------------------------------------------------------------------------------------------ removed leaders

#[test]
fn a_removed_leader_leads_without_counting_itself_until_its_removal_is_committed() {
    let mut node = leader_of_three();
    node.execute(AdminCommand::Remove(NodeId(1)));
    assert_eq!((node.role(), node.members().as_str()), ("leader", "n2 n3"));
    node.acknowledge(&[2], 4);
    assert_eq!(node.state(), "leader t2 1122 c3", "n1 and n2 have entry 4, but only n2 counts");
    node.submit(put(1));
    assert_eq!(node.log(), "11222", "it still accepts requests");
    let effects = node.acknowledge(&[3], 4);
    assert!(notes(&effects).contains(&&Note::LeaderRetired { successor: Some(NodeId(2)) }));
    assert_eq!(node.state(), "outsider t2 11222 c4");
    assert!(stops_election_timer(&effects), "it will not start an election");
    assert_eq!(node.fire(Timer::Election), []);
}

#[test]
fn a_removed_leader_asks_the_most_up_to_date_voter_to_take_over() {
    let mut node = leader_with_members(voters(&[1, 2, 3, 4]));
    node.acknowledge(&[2, 3, 4], 3);
    node.execute(AdminCommand::Remove(NodeId(1)));
    let effects = node.acknowledge(&[3, 4], 4);
    let asked = |id: u8| sent_to(&effects, id).contains(&Message::TimeoutNow { term: Term(2) });
    assert_eq!(
        (2..=4).filter(|id| asked(*id)).collect::<Vec<_>>(),
        [3],
        "n2 is missing the last entry; of n3 and n4, the first one"
    );
}

#[test]
fn the_cluster_has_a_new_leader_as_soon_as_the_old_one_is_removed() {
    let mut net = Network::with_leader(3, |config| config.withhold_votes = true);
    net.send_heartbeats(1);
    net.execute(1, AdminCommand::Remove(NodeId(1)));
    net.send_heartbeats(2);
    assert_eq!(net.state(), "outsider t2 112 c3 | leader t2 112 c3 | follower t2 112 c3");
    net.campaign(1);
    net.submit(1, request(1, "put a 1"));
    assert_eq!(net.state(), "outsider t2 112 c3 | leader t2 112 c3 | follower t2 112 c3", "n1 no longer takes part");
}

#[test]
fn a_leader_that_becomes_a_learner_hands_over_leadership() {
    let mut net = Network::with_leader(3, |_| {});
    net.execute(1, AdminCommand::Learn(NodeId(1)));
    net.send_heartbeats(2);
    net.send_heartbeats(2);
    assert_eq!(net.state(), "learner t2 112 c3 | leader t2 112 c3 | follower t2 112 c3");
}

#[test]
fn a_leader_that_is_not_a_new_voter_leads_until_the_joint_configuration_has_ended() {
    let mut node = leader_of_three();
    node.execute(change_members(&[2, 3, 4], &[], false));
    node.acknowledge(&[2], 4);
    assert_eq!(node.state(), "leader t2 1122 c3", "only one of the three new voters has entry 4");
    node.acknowledge(&[3], 4);
    assert_eq!((node.state(), node.members()), ("leader t2 11222 c4".into(), "n2 n3 n4".into()));
    node.acknowledge(&[2], 5);
    assert_eq!(node.state(), "leader t2 11222 c4");
    node.acknowledge(&[4], 5);
    assert_eq!(node.state(), "outsider t2 11222 c5");
}

// ------------------------------------------------------------------------------------------------ removed nodes

#[test]
fn a_removed_node_learns_about_its_removal_and_then_gets_no_more_messages() {
    let mut net = Network::with_leader(3, |_| {});
    net.send_heartbeats(1);
    net.execute(1, AdminCommand::Remove(NodeId(3)));
    assert_eq!(net.node(3).state(), "outsider t1 11 c2", "it knows that its removal is committed");
    assert_eq!(net.node(3).fire(Timer::Election), []);
    let before = net.delivered_on(1, 3).count();
    net.submit(1, put(1));
    net.send_heartbeats(1);
    assert_eq!(net.delivered_on(1, 3).count(), before);
    assert_eq!(net.state(), "leader t1 111 c3 | follower t1 111 c3 | outsider t1 11 c2");
}

/// The node may have a new disk by now.
#[test]
fn only_the_later_answers_of_a_node_that_is_added_again_count() {
    for is_released in [false, true] {
        let mut node = leader_of_three();
        let old_round = appends_to(&node.execute(AdminCommand::Remove(NodeId(2))), 2)[0].round;
        node.acknowledge(if is_released { &[3, 2] } else { &[3] }, 4);
        node.submit(put(1));
        let new_round = appends_to(&node.execute(AdminCommand::Add(NodeId(2))), 2)[0].round;
        node.receive_and_flush(2, matched_in_round(2, 5, old_round));
        assert_eq!(node.committed(), 4, "only the leader is known to have entry 5");
        node.receive_and_flush(2, matched_in_round(2, 6, new_round));
        assert_eq!(node.committed(), 6);
    }
}

#[test]
fn a_removed_node_reports_its_removal_once_and_forgets_its_leader() {
    let removed =
        |effects: &EffectList| notes(effects).iter().filter(|note| matches!(note, Note::Removed { .. })).count();
    for (members, reports) in [(voters(&[2, 3]), 1), (Members { learners: set(&[1]), ..voters(&[2, 3]) }, 0)] {
        let mut node = voter(1, None, "1");
        let mut effects = node.receive_and_flush(2, append_members(1, (1, 1), members));
        assert_eq!((removed(&effects), node.view().leader), (0, Some(NodeId(2))), "not committed yet");
        effects = node.receive_and_flush(2, append(1, (2, 1), "1", 2));
        assert_eq!((removed(&effects), node.view().leader.is_none()), (reports, reports == 1), "{members}");
        assert!(stops_election_timer(&effects), "{members}: it will not start an election");
        effects = node.receive_and_flush(2, append(1, (3, 1), "1", 4));
        assert_eq!(removed(&effects), 0, "{members}: only once");
    }
}

#[test]
fn a_removed_node_names_the_entry_that_removes_it_and_no_later_change() {
    for commits in [[2, 3], [0, 3]] {
        let mut node = voter(1, None, "1");
        node.receive_and_flush(2, append_members(1, (1, 1), voters(&[2, 3])));
        node.receive_and_flush(2, append_members(1, (2, 1), voters(&[2])));
        let mut reported = Vec::new();
        for commit in commits {
            let effects = node.receive_and_flush(2, append(1, (3, 1), "", commit));
            reported.extend(notes(&effects).into_iter().filter(|note| matches!(note, Note::Removed { .. })).cloned());
        }
        assert_eq!(reported, [Note::Removed { index: LogIndex(2) }], "{commits:?}");
    }
}

#[test]
fn a_leader_stops_sending_to_a_silent_removed_node_after_100_heartbeats() {
    let mut node = leader_of_three();
    node.execute(AdminCommand::Remove(NodeId(3)));
    node.acknowledge(&[2], 4);
    let sent = (0..150).filter(|_| !appends_to(&node.fire(Timer::Heartbeat), 3).is_empty()).count();
    assert_eq!(sent, 100);
}

#[test]
fn a_leader_sends_to_a_removed_node_until_it_has_the_committed_removal() {
    let mut node = leader_of_three();
    node.execute(AdminCommand::Remove(NodeId(3)));
    let sends = |node: &mut Node| !appends_to(&node.fire(Timer::Heartbeat), 3).is_empty();
    node.acknowledge(&[3], 4);
    assert!(sends(&mut node), "n3 has the entry, but it is not committed");
    let mut other = leader_of_three();
    other.execute(AdminCommand::Remove(NodeId(3)));
    other.acknowledge(&[2], 4);
    other.acknowledge(&[3], 3);
    assert!(sends(&mut other), "the entry is committed, but n3 does not have it");
    other.acknowledge(&[3], 4);
    assert!(!sends(&mut other));
}

#[test]
fn a_leader_still_sends_to_a_removed_node_after_the_next_removal() {
    let mut node = leader_with_members(voters(&[1, 2, 3, 4]));
    node.acknowledge(&[2, 3, 4], 3);
    node.execute(AdminCommand::Remove(NodeId(4)));
    node.acknowledge(&[2, 3], 4);
    node.execute(AdminCommand::Remove(NodeId(3)));
    let effects = node.fire(Timer::Heartbeat);
    let receivers: Vec<u8> = (2..=5).filter(|id| !appends_to(&effects, *id).is_empty()).collect();
    assert_eq!((node.members().as_str(), receivers), ("n1 n2", vec![2, 3, 4]));
}

#[test]
fn a_removed_node_that_was_cut_off_cannot_depose_the_leader_and_learns_about_its_removal_later() {
    let mut net = Network::with_leader(3, |config| (config.pre_vote, config.withhold_votes) = (true, true));
    net.send_heartbeats(1);
    (1..=2).for_each(|id| net.cut(id, 3));
    net.execute(1, AdminCommand::Remove(NodeId(3)));
    net.campaign(3);
    net.heal();
    net.campaign(3);
    assert_eq!(net.state(), "leader t1 11 c2 | follower t1 11 c1 | follower t1 1 c1", "n1 and n2 refuse its pre-vote");
    net.send_heartbeats(1);
    assert_eq!(net.state(), "leader t1 11 c2 | follower t1 11 c2 | outsider t1 11 c2");
}

#[test]
fn a_leader_assumes_nothing_about_the_log_of_a_node_that_is_added_again() {
    let mut node = leader_of_three();
    node.acknowledge(&[3], 3);
    assert_eq!(node.progress_of(3), "replicate, match 3, next 4");
    node.execute(AdminCommand::Remove(NodeId(3)));
    node.acknowledge(&[2, 3], 4);
    let round = appends_to(&node.execute(AdminCommand::Add(NodeId(3))), 3)[0].round;
    assert_eq!(node.progress_of(3), "probe, match 0, next 5", "it may have an empty disk now");
    node.receive_and_flush(3, matched_in_round(2, 3, round));
    assert_eq!(node.committed(), 4);
    node.receive_and_flush(3, matched_in_round(2, 5, round));
    assert_eq!(node.committed(), 5, "n3 counts again");
}

// ------------------------------------------------------------------------------------------------ later leaders

#[test]
fn a_retiring_leader_tells_removed_nodes_of_the_commit_without_waiting_for_their_answers() {
    let mut node = leader_of_three();
    node.execute(change_members(&[2], &[], false));
    node.acknowledge(&[2], 4);
    let told = appends_to(&node.acknowledge(&[2], 5), 3);
    assert_eq!(node.role(), "outsider");
    assert_eq!(told.iter().map(|append| (append.prev_index.0, append.commit.0)).collect::<Vec<_>>(), [(5, 5)]);
}

#[test]
fn a_new_leader_tells_the_nodes_that_it_saw_leave_or_that_asked_for_its_vote() {
    let without_n3 = append_members(1, (1, 1), voters(&[1, 2]));
    let with_n4 = append_members(1, (1, 1), voters(&[1, 2, 3, 4]));
    let cases = [
        (vec![(2, without_n3)], 3, true),
        (vec![(2, with_n4), (2, append(2, (1, 1), "2", 0))], 4, true),
        (vec![(4, request_vote(2, 0, 0))], 4, true),
        (vec![(4, pre_vote(2, 0, 0))], 4, true),
        (vec![(2, request_vote(2, 0, 0))], 4, false),
    ];
    for (messages, other, is_told) in cases {
        let mut node = voter(1, None, "1");
        for (from, message) in &messages {
            node.receive_and_flush(*from, message.clone());
        }
        assert_eq!(!appends_to(&node.elected().fire(Timer::Heartbeat), other).is_empty(), is_told, "{messages:?}");
    }
}

#[test]
fn a_leader_that_is_elected_again_goes_on_telling_a_removed_node() {
    let mut node = leader_of_three();
    node.execute(AdminCommand::Remove(NodeId(3)));
    node.receive_and_flush(2, mismatch(3, 4));
    assert!(!appends_to(&node.elected().fire(Timer::Heartbeat), 3).is_empty());
}

#[test]
fn a_leader_does_not_give_up_on_a_removed_node_that_answers() {
    let mut node = leader_of_three();
    node.execute(AdminCommand::Remove(NodeId(3)));
    for _ in 0..150 {
        assert!(!appends_to(&node.fire(Timer::Heartbeat), 3).is_empty());
        node.acknowledge(&[3], 4);
    }
}

#[test]
fn a_leader_does_not_release_a_removed_node_with_a_heartbeat_that_commits_nothing() {
    let mut node = leader_of_three();
    node.execute(AdminCommand::Remove(NodeId(3)));
    node.submit(put(1));
    node.acknowledge(&[2], 5);
    node.execute(AdminCommand::Compact);
    node.acknowledge(&[3], 4);
    let last = appends_to(&node.acknowledge(&[3], 5), 3).pop().expect("a last heartbeat");
    assert_eq!((last.prev_index.0, last.commit.0), (5, 5));
}

// ------------------------------------------------------------------------------------------------ withheld votes

#[test]
fn with_withheld_votes_only_a_member_or_a_leader_brings_a_later_term() {
    let snapshot_reply = Message::InstallSnapshotReply { term: Term(9), round: 1, index: LogIndex(1), received: 0 };
    // Whether the message deposes the leader if it comes from a member, and if it comes from another node.
    let cases = [
        (mismatch(9, 1), [true, false]),
        (snapshot_reply, [true, false]),
        (vote(9, false), [true, false]),
        (pre_vote_reply(9, false), [true, false]),
        (Message::Forward { term: Term(9), request: put(1) }, [true, false]),
        (request_vote(9, 2, 3), [false, false]),
        (pre_vote(9, 2, 3), [false, false]),
        (request_vote_for_transfer(9, 2, 3), [true, false]),
        (request_vote_for_transfer(9, 2, 4), [true, true]),
        (append(9, (3, 2), "", 0), [true, true]),
    ];
    for (message, expected) in cases {
        let deposes = [3, 4].map(|from| {
            let mut node = leader_of_three();
            node.change_config(withhold_votes);
            node.receive_and_flush(from, message.clone());
            node.term() == 9
        });
        assert_eq!(deposes, expected, "{message:?}");
    }
    let mut node = leader_of_three();
    node.receive_and_flush(4, mismatch(9, 1));
    assert_eq!(node.term(), 9, "without the option, the rule of Figure 2 holds");
}
