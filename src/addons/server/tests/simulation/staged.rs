//! Situations that are set up step by step.

use super::clients::Clients;
use super::stage::{N1, N2, N3, N4, Stage, last_index, set, settings};
use super::world::{Without, World};
use super::{Checked, MILLISECOND, NODES, SECOND};
use crate::addons::server::tests::Dice;
use crate::addons::server::tests::formats::{NO_DIGESTS, frames, packet_of};
use crate::addons::server::wire::{Frame, Trailer};
use crate::addons::server::{Goal, Packet, RequestError, Settings};
use crate::kv::Command;
use crate::types::{LogIndex, NodeId, NodeSet, Term};

impl Stage {
    /// Two changes that n2 misses: n4 takes the place of n3. Then x gets a new value.
    fn replace_n3_with_n4(&mut self) {
        self.world.join(N4).unwrap();
        self.reach(N1, Goal::Voter(N4));
        self.reach(N1, Goal::Removed(N3));
        self.world.kill(N3);
        self.put(N1, "x", "new");
    }

    /// n2 and the new n3 are a majority of the members that n2 knows, but must not serve.
    fn leave_n2_with_n3(mut self) -> Checked {
        self.world.network.split(set(&[N2, N3]));
        let answer = self.get(N2)?;
        self.clients.judge(&self.world)?;
        assert_eq!(answer, Err(RequestError::Unavailable));
        self.world.network.split(NodeSet::EMPTY);
        self.world.run_for(3 * SECOND)?;
        assert!(self.get(N2)?.unwrap().unwrap().starts_with("new"));
        Ok(())
    }
}

/// Asserts that the scenario passes, and that without a joining node's join point it fails with this message.
#[track_caller]
fn assert_needs_the_join_point(scenario: impl Fn(Without) -> Checked, failure: &str) {
    assert_eq!(scenario(Without::Nothing), Ok(()));
    let why = scenario(Without::JoinPoint).unwrap_err();
    assert!(why.contains(failure), "{why}");
}

#[test]
fn an_empty_joiner_does_not_elect_a_node_that_has_missed_its_removal() {
    let scenario = |without| {
        let mut stage = Stage::new(settings(), without, N1);
        stage.world.kill(N2);
        stage.replace_n3_with_n4();
        stage.world.join(N3)?;
        stage.world.start(N2)?;
        stage.leave_n2_with_n3()
    };
    assert_needs_the_join_point(scenario, "without the committed entry");
}

#[test]
fn neither_does_a_joiner_with_the_beginning_of_the_log_even_after_a_power_cut() {
    let scenario = |without| {
        let mut settings = settings();
        settings.config.batch = 1;
        settings.config.window = 1;
        let mut stage = Stage::new(settings, without, N1);
        stage.world.kill(N2);
        stage.replace_n3_with_n4();
        stage.world.join(N3)?;
        let _answer = stage.world.ask(N1, |replica, reply, now| replica.pursue(Goal::Learner(N3), reply, now));
        stage.run_until(|world| last_index(world, N3) == 2);
        stage.world.network.split(set(&[N2, N3]));
        stage.world.cut_power(N3);
        [N2, N3].into_iter().try_for_each(|id| stage.world.start(id))?;
        assert_eq!(stage.last_index(N3), 1);
        stage.leave_n2_with_n3()
    };
    assert_needs_the_join_point(scenario, "without the committed entry");
}

#[test]
fn an_empty_joiner_does_not_confirm_a_deposed_leader() {
    let scenario = |without| {
        let mut stage = Stage::new(settings(), without, N1);
        // As a new leader, n2 knows nothing of the log of n3, and so cannot notice that it is gone.
        stage.world.network.cuts.insert((N3, N2));
        stage.reach(N2, Goal::Leader(N2));
        let now = stage.world.now;
        let node = stage.world.node(N2);
        node.paused_until = now + 20 * SECOND;
        node.clock -= 20 * SECOND;
        stage.world.network.split(set(&[N2]));
        stage.world.run_for(SECOND)?;
        stage.reach(N1, Goal::Leader(N1));
        stage.replace_n3_with_n4();
        stage.world.network.split(set(&[N2, N3]));
        stage.world.join(N3)?;
        stage.world.run_for(now + 20 * SECOND - stage.world.now)?;
        stage.leave_n2_with_n3()
    };
    assert_needs_the_join_point(scenario, "not linearizable");
}

/// Dissertation, §4.1.
#[test]
fn a_joiner_that_lacks_its_join_point_votes_for_a_node_that_has_it() {
    let mut settings = settings();
    settings.config.batch = 1;
    settings.config.window = 1;
    let mut stage = Stage::new(settings, Without::Nothing, N1);
    (0..100).for_each(|_| stage.put(N1, "x", "old"));
    stage.world.kill(N3);
    stage.world.join(N4).unwrap();
    let _answer = stage.world.ask(N1, |replica, reply, now| replica.pursue(Goal::Voter(N4), reply, now));
    stage.run_until(|world| world.replica(N2).unwrap().core.members().voters.contains(N4));
    assert!(stage.last_index(N4) < 100);
    [N1, N2, N4].into_iter().for_each(|id| stage.world.start(id).unwrap());
    stage.put(N2, "x", "new");
}

#[test]
fn a_follower_that_has_lost_the_end_of_its_log_stops() {
    let mut stage = Stage::new(settings(), Without::Nothing, N1);
    stage.world.checks_starts = false;
    let old = stage.world.node(N2).folder.after_kill(None);
    stage.put(N2, "x", "new");
    stage.world.run_for(SECOND).unwrap();
    stage.world.node(N2).folder = old;
    stage.world.node(N2).is_lost = true;
    stage.world.start(N2).unwrap();
    stage.run_until(|world| world.replica(N2).is_none());
    assert!(stage.world.node(N2).stopped.take().unwrap().starts_with("n2 has acknowledged entries that are missing"));
}

#[test]
fn late_news_of_a_lost_log_does_not_stop_the_node_that_has_replaced_it() {
    let mut stage = Stage::new(settings(), Without::Nothing, N1);
    let news = |world: &World| {
        let leader = &world.replica(N1).unwrap().core;
        let trailer = Trailer { cluster_id: None, commit: leader.commit() };
        Packet { frame: Frame::LogLost(leader.term(), LogIndex(1000)), trailer, extension: NO_DIGESTS }
    };
    let late = news(&stage.world);
    stage.reach(N1, Goal::Removed(N3));
    stage.world.join(N3).unwrap();
    stage.reach(N1, Goal::Voter(N3));
    let stops = [late, news(&stage.world)].map(|packet| {
        drop(stage.world.ask(N3, |replica, _, now| replica.deliver(N1, packet, now)));
        stage.world.run_for(SECOND).is_err()
    });
    assert_eq!(stops, [false, true]);
}

#[test]
fn followers_learn_of_a_new_leaders_first_commit_without_a_heartbeat() {
    let mut stage = Stage::new(settings(), Without::Nothing, N1);
    let next = stage.last_index(N1) + 1;
    stage.world.kill(N1);
    stage.run_until(|world| world.leader().is_some());
    let has_committed = |world: &World, id| world.replica(id).unwrap().core.commit().0 == next;
    assert!(stage.run_until(|world| has_committed(world, N2) && has_committed(world, N3)) < 10 * MILLISECOND);
}

#[test]
fn slow_disks_are_reported_and_do_not_keep_a_leader_from_being_elected() {
    let terms_needed = |slow: &[NodeId], seed| {
        let mut stage = Stage::with_seed(seed, settings(), Without::Nothing, N1);
        let term = stage.world.replica(N2).unwrap().core.term();
        slow.iter().for_each(|id| stage.world.node(*id).sync_time = 700 * MILLISECOND);
        stage.world.kill(N1);
        let mut clients = Clients::default();
        let end = stage.world.now + 15 * SECOND;
        while stage.world.now < end {
            stage.world.step(SECOND).unwrap();
            clients.act(&mut stage.world, Some(50 * MILLISECOND)).unwrap();
        }
        stage.put(N2, "x", "new");
        assert_eq!(stage.count_printed("n3 has a slow disk"), 2, "{slow:?}: {:#?}", stage.world.printed);
        stage.world.replica(N2).unwrap().core.term().0 - term.0
    };
    for slow in [&[N1, N2, N3][..], &[N2, N3], &[N3]] {
        let mut terms = [1, 2, 3, 4, 5].map(|seed| terms_needed(slow, seed));
        terms.sort_unstable();
        let [_, _, median, _, worst] = terms;
        // A candidate with a fast disk doesn't know how long to wait for a slow voter, so it may be unlucky.
        assert!(median <= 3 && (worst <= 3 || !slow.contains(&N2)), "{slow:?}: {terms:?}");
    }
}

#[test]
fn a_leader_whose_disk_hangs_says_so_queues_little_and_is_replaced() {
    let mut settings = settings();
    settings.config.window_bytes = 400;
    let mut stage = Stage::new(settings, Without::Nothing, N1);
    let before = stage.last_index(N1);
    stage.world.node(N1).sync_time = 1000 * SECOND;
    // The first ones need only the followers' disks, and the others wait for the next leader.
    (0..100).for_each(|_| {
        let put = Command::Put { key: "x".into(), value: format!("{:100?}", stage.world.now).into() };
        stage.clients.call(&mut stage.world, N2, put).unwrap().ok();
    });
    assert!((7..10).contains(&(stage.last_index(N1) - before)), "800 bytes");
    assert!(stage.world.leader() != Some(N1) && stage.last_index(N2) > 95);
    assert_eq!(stage.count_printed("n1 has been waiting for its disk"), 1);
    let now = stage.world.node(N1).clock + stage.world.now;
    assert!(stage.world.replica(N1).unwrap().obstacle(now).unwrap().contains("waiting for its disk"));
}

#[test]
fn a_distant_follower_needs_one_snapshot_and_few_round_trips_while_the_leader_takes_more() {
    let mut settings = Settings { snapshot_every: Some(4), ..settings() };
    settings.config.chunk = 100;
    settings.config.window_bytes = 4000;
    let mut stage = Stage::new(settings, Without::Nothing, N1);
    stage.world.kill(N3);
    (0..200).for_each(|key| stage.put(N1, &key.to_string(), &"v".repeat(400)));
    stage.world.run_for(10 * SECOND).unwrap();
    (0..20).for_each(|_| stage.put(N1, "x", "old"));
    stage.world.run_for(SECOND).unwrap();
    stage.world.network.latency = 20 * MILLISECOND;
    stage.world.start(N3).unwrap();
    let began = stage.world.now;
    while stage.last_index(N3) + 3 < stage.last_index(N1) {
        stage.put(N1, "x", "new");
        // One part for each round trip would take half a minute.
        assert!(stage.world.now < began + 2 * SECOND);
    }
    assert_eq!(stage.count_printed("n3 installs a snapshot"), 1);
    let snapshot = |id| stage.world.replica(id).unwrap().core.snapshot().unwrap().index.0;
    assert!(snapshot(N1) > 224, "the leader has compacted meanwhile");
}

#[test]
fn no_frame_makes_a_replica_panic_or_spoils_its_folder() {
    for seed in 0..super::variable("SEEDS").unwrap_or(6) {
        let mut world = Stage::new(Settings { snapshot_every: Some(12), ..settings() }, Without::Nothing, N1).world;
        world.checker = None;
        world.dice = Dice(seed.into());
        for _ in 0..300 {
            let dice = &world.dice;
            let to = world.dice.pick(&[N1, N2, N3]);
            let Some(status) = world.replica(to).map(|replica| replica.status()) else { continue };
            // Mostly the node's own value, and sometimes one more or, by wrapping around, one less.
            let near =
                |name: &str| status[name].as_u64().unwrap().wrapping_add(dice.pick(&[0, 0, 0, 0, 0, 1, u64::MAX]));
            let number = || match dice.below(8) {
                0 => dice.pick(&[0, 1, 1 << 32, 1 << 60, (1 << 60) + 1, u64::MAX - 1, u64::MAX]),
                _ => near(dice.pick(&["last_index", "last_index", "commit_index", "term"])),
            };
            let mut all = frames(Term(if dice.one_in(200) { number() } else { near("term") }), dice, &number);
            let next_member = to.0 % 3 + 1;
            let other_member = (to.0 + 1) % 3 + 1;
            let non_member = 16;
            let from = NodeId(dice.pick(&[next_member, other_member, next_member, non_member]));
            let forged: Vec<_> = (0..dice.below(4)).map(|_| all.swap_remove(dice.below(all.len()))).collect();
            drop(world.ask(to, move |replica, _, now| {
                forged.into_iter().for_each(|frame| replica.deliver(from, packet_of(frame), now));
                drop(replica.metrics(now));
            }));
            world.run_for(world.dice.millis(&[1, 40])).unwrap();
        }
        for id in NodeId::all(NODES).take(3) {
            assert!(
                world
                    .node(id)
                    .stopped
                    .take()
                    .is_none_or(|why| why.contains("has acknowledged entries") || why.contains("log differs")),
                "seed {seed}"
            );
            world.cut_power(id);
            world.delete_stop_marker(id);
            assert_eq!((world.start(id), &world.node(id).stopped), (Ok(()), &None), "seed {seed}");
        }
    }
}
