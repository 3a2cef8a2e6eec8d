//! Repairs after the loss of a majority: `cancel` a membership change, or `force-new-cluster`.

use raft_playground::protocol::AdminCommand;
use raft_playground::types::NodeId;

use crate::raft_rules::support::*;

const CANCEL: AdminCommand = AdminCommand::Cancel;
const FORCE: AdminCommand = AdminCommand::ForceNewCluster;

#[test]
fn a_cancelled_joint_change_needs_only_the_old_members() {
    let mut node = leader_of_three();
    assert_eq!(node.refusal(CANCEL), "no change is under way");
    node.execute(change_members(&[1, 4, 5], &[], false));
    node.submit(put(1));
    node.acknowledge(&[2, 3], 5);
    assert_eq!(node.committed(), 3, "the new members do not answer");
    node.execute(CANCEL);
    assert_eq!((node.members(), node.log()), ("n1 n2 n3".to_string(), "112222".to_string()));
    assert_eq!(node.refusal(CANCEL), "the change is being cancelled already");
    node.acknowledge(&[2], 6);
    assert_eq!((node.committed(), node.members()), (6, "n1 n2 n3".to_string()));
    assert_eq!(node.refusal(change_members(&[1, 4, 5], &[], false)), "", "the next change can start");
}

#[test]
fn a_change_of_one_voter_can_be_cancelled() {
    let mut node = leader_of_three();
    node.execute(AdminCommand::Remove(NodeId(3)));
    node.execute(CANCEL);
    assert_eq!(node.members(), "n1 n2 n3");
}

#[test]
fn a_change_that_is_committed_or_of_an_earlier_leader_cannot_be_cancelled() {
    let mut node = leader_of_three();
    node.execute(change_members(&[1, 4, 5], &[], true));
    node.acknowledge(&[2, 4], 4);
    let committed = "entry 4, `n1 n2 n3 -> n1 n4 n5`, is committed: expected `leave`";
    assert_eq!(node.refusal(CANCEL), committed);
    node.execute(AdminCommand::Leave);
    assert_eq!(node.refusal(CANCEL), "both sides have agreed to the change already");

    // An earlier leader started this change.
    let mut node = leader_of_three();
    node.execute(change_members(&[1, 4, 5], &[], false));
    node.restart();
    let mut node = node.elected();
    let why = "the change began in term 2: since then another leader may have gone on with it";
    assert_eq!(node.refusal(CANCEL), why);
}

#[test]
fn leaving_a_joint_change_of_learners_is_not_called_a_cancellation() {
    let mut node = leader_of_three();
    node.execute(change_members(&[1, 2, 3], &[4], true));
    node.acknowledge(&[2], 4);
    node.execute(AdminCommand::Leave);
    assert_eq!(node.refusal(CANCEL), "both sides have agreed to the change already");

    // A real cancellation is still called one, even if the joint entry before it commits first.
    let mut node = leader_of_three();
    node.execute(change_members(&[1, 2, 3], &[4], true));
    node.execute(CANCEL);
    node.acknowledge(&[2], 4);
    assert_eq!(node.committed(), 4);
    assert_eq!(node.refusal(CANCEL), "the change is being cancelled already");
}

#[test]
fn a_forced_new_cluster_has_one_member_which_sends_no_messages_to_the_others() {
    let mut follower = voter(4, None, "112");
    let effects = follower.execute(FORCE);
    assert_eq!((follower.members(), follower.state()), ("n1".to_string(), "leader t5 11255 c5".to_string()));
    assert!((2..=3).all(|id| sent_to(&effects, id).is_empty()));
    assert_eq!(follower.refusal(FORCE), "n1 is the only member already");
    follower.restart();
    assert_eq!(follower.members(), "n1", "the new members are on disk");

    let mut leader = leader_of_three();
    leader.submit(put(1));
    let effects = leader.execute(FORCE);
    assert_eq!((leader.members(), leader.state()), ("n1".to_string(), "leader t2 11222 c5".to_string()));
    assert!((2..=3).all(|id| sent_to(&effects, id).is_empty()));
}

#[test]
fn even_a_node_without_a_vote_can_force_a_new_cluster() {
    let mut node = node_with_members(voters(&[2, 3]));
    node.execute(FORCE);
    assert_eq!((node.members().as_str(), node.role()), ("n1", "leader"));
}
