//! What becomes of the only copy of a write, when its node returns to a cluster that has gone on without it.

use std::sync::Arc;

use super::stage::{N1, N2, N3, Stage, set, settings};
use super::world::Without;
use super::{MILLISECOND, SECOND};
use crate::addons::server::recovery::{Recovery, Survivor};
use crate::addons::server::tests::folder::Memory;
use crate::addons::server::{Goal, IfExists};
use crate::kv::Command;

/// Lets n3 store two writes, with a snapshot if `compacts`, and kills it. n1 and n2 then go on from older copies, in
/// a later term, and compact their logs if `compacts`.
fn fork_without_n3(compacts: bool) -> Stage {
    let mut stage = Stage::new(settings(), Without::Nothing, N1);
    stage.world.checker = None;
    let copies = [N1, N2].map(|id| (id, stage.world.node(id).folder.after_kill(None)));
    stage.put(N3, "a", "only on n3");
    stage.put(N3, "b", "only on n3");
    if compacts {
        stage.take_snapshot(N3);
    }
    // A node stores its commit index almost at once.
    stage.world.run_for(5 * MILLISECOND).unwrap();
    stage.world.kill(N3);

    for (id, copy) in copies {
        stage.world.node(id).folder = copy;
        stage.world.start(id).unwrap();
    }
    for _ in 0..4 {
        stage.put(N1, "x", "later");
    }
    if compacts {
        stage.compact_n1_and_n2();
    }
    stage
}

impl Stage {
    fn compact_n1_and_n2(&mut self) {
        self.world.run_for(SECOND).unwrap();
        for id in [N1, N2] {
            self.take_snapshot(id);
            // A running node keeps some of the entries that its snapshot covers.
            self.world.start(id).unwrap();
        }
    }
}

/// How many keys `recover` gets from this directory.
fn recovered_keys(folder: &Memory) -> usize {
    let survivor = Survivor::read("directory".into(), Arc::new(folder.clone())).ok().unwrap();
    Recovery::load(&survivor).ok().unwrap().keys()
}

#[test]
fn a_node_with_a_mistyped_directory_does_not_help_to_elect_a_leader_that_lacks_a_write() {
    let mut stage = Stage::new(settings(), Without::Nothing, N1);
    stage.world.checker = None;
    stage.world.kill(N3);
    stage.put(N1, "x", "new");
    stage.world.kill(N1);
    stage.world.node(N2).folder = Memory::new("", usize::MAX);
    for id in [N3, N2] {
        stage.world.start(id).unwrap();
    }
    stage.world.run_for(3 * SECOND).unwrap();
    stage.world.start(N1).unwrap();
    assert!(stage.value_at(N3).starts_with("new"));
}

#[test]
fn a_restarted_node_stops_and_keeps_its_committed_writes_whether_or_not_the_logs_are_compacted() {
    for compacts in [false, true] {
        let mut stage = fork_without_n3(compacts);
        stage.world.start(N3).unwrap();
        stage.run_until(|world| world.replica(N3).is_none());
        assert_eq!(stage.count_printed("n3 is stopping, because its log differs"), 1, "{compacts}");
        assert_eq!(recovered_keys(&stage.world.node(N3).folder), 3);
    }
}

/// So does a directory of release 0.1.7, and one whose power has failed at the wrong moment.
#[test]
fn a_node_without_its_commit_index_follows_and_keeps_its_former_log() {
    for do_others_compact in [false, true] {
        let mut stage = fork_without_n3(false);
        if do_others_compact {
            stage.compact_n1_and_n2();
        }
        let n3 = stage.world.node(N3);
        n3.folder = n3.folder.with("synced", None);
        stage.world.start(N3).unwrap();
        assert!(stage.value_at(N3).starts_with("later"));
        stage.world.run_for(SECOND).unwrap();
        assert_eq!(stage.count_printed("keeps its former log as data/discarded-1.wal"), 1);
        assert_eq!(stage.world.node(N3).folder.discarded().iter().map(recovered_keys).collect::<Vec<_>>(), [3]);
    }
}

#[test]
fn a_node_that_was_only_behind_installs_a_snapshot_and_keeps_nothing() {
    let mut stage = Stage::new(settings(), Without::Nothing, N1);
    stage.take_snapshot(N3);
    // n3 has this write, but doesn't know that it is committed.
    stage.put(N1, "x", "before");
    stage.world.kill(N3);
    stage.reach(N2, Goal::Leader(N2));
    stage.put(N2, "x", "later");
    stage.compact_n1_and_n2();

    stage.world.start(N3).unwrap();
    assert!(stage.value_at(N3).starts_with("later"));
    stage.world.run_for(SECOND).unwrap();
    assert_eq!(stage.count_printed("n3 installs a snapshot"), 1);
    assert!(stage.world.node(N3).folder.discarded().is_empty());
}

#[test]
fn a_deposed_leader_is_repaired_and_goes_on_serving() {
    let mut stage = Stage::new(settings(), Without::Nothing, N1);
    stage.world.network.split(set(&[N1]));
    let put = Command::Put { key: "unacknowledged".into(), value: "".into() };
    let _answer = stage.world.ask(N1, |replica, reply, now| replica.write(put, IfExists::Fail, None, reply, now));
    stage.world.run_for(SECOND).unwrap();
    stage.put(N2, "x", "later");

    stage.world.start(N1).unwrap();
    stage.world.network.cuts.clear();
    assert!(stage.value_at(N1).starts_with("later"));
    stage.world.run_for(SECOND).unwrap();
    assert_eq!(stage.count_printed("keeps its former log"), 1);
}
