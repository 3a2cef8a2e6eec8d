//! Operators' mistakes that are set up step by step, for outcomes that are more exact than those of `mistakes`.

use std::time::Instant;

use super::SECOND;
use super::mistakes::check_agreement;
use super::stage::{N1, N2, N3, N4, Stage, set, settings};
use super::world::Without;
use crate::addons::server::tests::formats::packet_of;
use crate::addons::server::wire::{Frame, Prefix};
use crate::addons::server::{Batch, Goal, RequestError};
use crate::raft::{Log, Write};
use crate::types::{LogIndex, NodeId, NodeSet, Term};

const ALL: [NodeId; 3] = [N1, N2, N3];

impl Stage {
    /// Restarts these nodes so that n1 leads the next term, whatever the random timeouts are.
    fn restart_under_n1(&mut self, nodes: &[NodeId]) {
        // After a start, a node withholds its vote for an election timeout, so let that pass without any contact.
        self.world.network.cuts.extend(ALL.iter().flat_map(|from| ALL.map(|to| (*from, to))));
        nodes.iter().for_each(|id| self.world.start(*id).unwrap());
        self.world.run_for(SECOND).unwrap();
        for id in [N2, N3] {
            // Setting its clock back postpones its election.
            self.world.node(id).clock -= 5 * SECOND;
        }
        self.world.network.cuts.clear();
        self.run_until(|world| world.leader() == Some(N1));
    }

    /// Copies n1 and n2, writes "monday", and lets n3 do `meanwhile`. Then restarts only n1 and n2, from the copies.
    fn restore_n1_and_n2(without: Without, meanwhile: impl FnOnce(&mut Stage)) -> Stage {
        let mut stage = Stage::new(settings(), without, N1);
        stage.world.checker = None;
        let copies = [N1, N2].map(|id| (id, stage.world.node(id).folder.after_kill(None)));
        stage.restart_under_n1(&ALL);
        stage.put(N1, "x", "monday");
        stage.world.run_for(SECOND).unwrap();
        meanwhile(&mut stage);
        stage.world.kill(N3);
        for (id, copy) in copies {
            stage.world.node(id).folder = copy;
        }
        stage.restart_under_n1(&[N1, N2]);
        stage
    }

    fn stored_log(&mut self, id: NodeId) -> Log {
        let (storage, _) = self.world.node(id).folder.with("stopped", None).open(id, 3).unwrap();
        storage.disk.log().clone()
    }

    /// Starts n3, and expects it to stop without having stored anything.
    #[track_caller]
    fn expect_n3_to_stop(&mut self) {
        self.world.start(N3).unwrap();
        let log = self.stored_log(N3);
        self.run_until(|world| world.replica(N3).is_none());
        let why = self.world.node(N3).stopped.take().unwrap();
        assert!(why.starts_with("n3 is stopping, because its log differs from that of the leader n1"), "{why}");
        assert!(why.contains("either log may be the wrong one"), "{why}");
        assert_eq!(self.stored_log(N3), log);
    }
}

#[test]
fn a_follower_with_another_entry_at_the_same_index_and_term_stops() {
    let diverge = |without| {
        let mut stage = Stage::restore_n1_and_n2(without, |_| {});
        stage.put(N1, "x", "tuesday");
        stage
    };
    let mut stage = diverge(Without::Nothing);
    stage.expect_n3_to_stop();
    assert!(stage.value_at(N2).starts_with("tuesday"));

    let mut stage = diverge(Without::Digests);
    stage.world.start(N3).unwrap();
    assert!(stage.value_at(N3).starts_with("monday") && stage.value_at(N2).starts_with("tuesday"));
}

/// In random runs without digests, the check of commits always fails before the final comparison can.
#[test]
fn the_search_notices_nodes_that_keep_serving_different_data() {
    let mut stage = Stage::restore_n1_and_n2(Without::Digests, |_| {});
    stage.put(N1, "x", "tuesday");
    let checked = check_agreement(&mut stage.world, &mut stage.clients, set(&ALL));
    assert_eq!(checked, Err("n3 serves other keys or members than its leader n1".to_string()));
}

#[test]
fn a_follower_that_is_sent_a_snapshot_of_another_such_entry_stops() {
    let mut stage = Stage::restore_n1_and_n2(Without::Nothing, |_| {});
    stage.put(N1, "x", "tuesday");
    stage.take_snapshot(N1);
    stage.world.run_for(SECOND).unwrap();
    stage.expect_n3_to_stop();
}

#[test]
fn a_follower_that_has_committed_more_than_the_leader_has_is_told_to_stop() {
    let mut stage = Stage::restore_n1_and_n2(Without::Nothing, |stage| stage.take_snapshot(N3));
    stage.expect_n3_to_stop();
    stage.world.delete_stop_marker(N3);
    stage.expect_n3_to_stop();
    assert_eq!(stage.count_printed("n1 is telling n3 to stop"), 1);
}

#[test]
fn a_restart_does_not_undo_the_stop_for_a_different_log() {
    let mut stage = Stage::new(settings(), Without::Nothing, N1);
    stage.world.checker = None;
    let copies = [N1, N2].map(|id| (id, stage.world.node(id).folder.after_kill(None)));
    stage.put(N3, "x", "monday");
    stage.world.run_for(SECOND).unwrap();
    let log = stage.stored_log(N3);

    stage.world.network.split(set(&[N3]));
    for (id, copy) in copies {
        stage.world.node(id).folder = copy;
        stage.world.start(id).unwrap();
    }
    stage.put(N1, "x", "tuesday");
    stage.world.network.cuts.clear();
    stage.run_until(|world| world.replica(N3).is_none());

    stage.world.cut_power(N3);
    stage.world.start(N3).unwrap();
    stage.world.run_for(SECOND).unwrap();
    assert!(stage.world.replica(N3).is_none());
    assert_eq!(stage.stored_log(N3), log);
}

#[test]
fn two_empty_folders_do_not_overwrite_the_last_copy_of_the_log() {
    let mut stage = Stage::new(settings(), Without::Nothing, N1);
    stage.world.checker = None;
    stage.world.kill(N3);
    for id in [N1, N2] {
        stage.world.kill(id);
        stage.world.create_folder(id, 3, None);
        // A rejected pre-vote can teach them n3's term. Their entries then look like an ordinary conflict.
        let (mut storage, _) = stage.world.node(id).folder.open(id, 3).unwrap();
        let writes = vec![Write::TermAndVote { term: Term(5), vote: None }];
        storage.store(&Batch { writes, ..Batch::default() }, Instant::now()).unwrap();
    }
    let log = stage.stored_log(N3);
    stage.restart_under_n1(&ALL);
    stage.run_until(|world| world.replica(N3).is_none());
    assert_eq!(stage.stored_log(N3), log);
}

#[test]
fn restored_members_do_not_go_on_serving_beside_a_node_that_has_joined_since() {
    let mut stage = Stage::new(settings(), Without::Nothing, N1);
    stage.world.checker = None;
    let copies = [N2, N3].map(|id| (id, stage.world.node(id).folder.after_kill(None)));
    // The new n1 gets a join point of a later term than the copies will reach.
    [N2, N3, N2, N3].into_iter().for_each(|id| stage.reach(id, Goal::Leader(id)));
    stage.reach(N3, Goal::Removed(N1));
    stage.world.join(N1).unwrap();
    stage.reach(N3, Goal::Voter(N1));
    [N2, N3].into_iter().for_each(|id| stage.reach(N1, Goal::Removed(id)));
    stage.put(N1, "x", "monday");
    stage.world.run_for(SECOND).unwrap();

    stage.world.network.split(set(&[N1]));
    for (id, copy) in copies {
        stage.world.node(id).folder = copy;
        stage.world.start(id).unwrap();
    }
    stage.put(N2, "x", "tuesday");
    // By then, n1 has given up telling the others of their removal.
    stage.world.run_for(10 * SECOND).unwrap();
    stage.world.network.cuts.clear();
    stage.run_until(|world| world.running().len() < 3);
    assert!(stage.count_printed("is stopping, because its log differs") > 0);
}

#[test]
fn late_news_of_a_different_log_does_not_stop_a_node_that_has_another_one() {
    let mut stage = Stage::new(settings(), Without::Nothing, N1);
    let core = &stage.world.replica(N3).unwrap().core;
    let term = core.term();
    let own = Prefix::of(core.log(), LogIndex(2)).unwrap();
    let former = Prefix { digest: !own.digest, ..own };
    let stops = [former, own].map(|prefix| {
        let packet = packet_of(Frame::LogDiffers(term, prefix));
        drop(stage.world.ask(N3, |replica, _, now| replica.deliver(N1, packet, now)));
        stage.world.run_for(SECOND).is_err()
    });
    assert_eq!(stops, [false, true]);
}

#[test]
fn a_member_that_joins_again_without_being_removed_learns_the_members_and_can_lead() {
    let mut stage = Stage::new(settings(), Without::Nothing, N1);
    stage.world.kill(N3);
    stage.restart_under_n1(&[N1, N2]);
    stage.world.join(N3).unwrap();
    stage.reach(N1, Goal::Voter(N3));
    stage.run_until(|world| world.replica(N3).unwrap().core.members().voters == NodeSet::first(3));

    // Only n3 has the last write, so nobody else can win the election.
    stage.world.kill(N2);
    stage.put(N1, "x", "new");
    stage.world.kill(N1);
    stage.world.start(N2).unwrap();
    assert!(stage.value_at(N2).starts_with("new"));
}

#[test]
fn a_node_that_knows_no_members_does_not_take_everybody_for_removed() {
    let mut stage = Stage::new(settings(), Without::Nothing, N1);
    stage.world.join(N4).unwrap();
    let answer = Goal::Removed(N2).answer(&stage.world.replica(N4).unwrap().core);
    assert_eq!(answer, Some(Err(RequestError::Unavailable)));
}
