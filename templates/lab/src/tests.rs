//! The tests of all stages: `cargo test stage_3` runs those of stage 3. Read them, but do not change them.
//!
//! After every event, each test also checks the four guarantees that README.md lists.

use raft_playground::node::{Node, NodeId, NodeSet};
use raft_playground::test_cluster::{Bounds, TestCluster};

use crate::replica::Replica;

type Cluster = TestCluster<Replica>;

/// A cluster with a primary.
#[track_caller]
fn start(settings: &str) -> Cluster {
    let mut cluster = Cluster::with_settings(settings);
    cluster.wait_for("leader");
    cluster
}

/// Sends a request, such as `get c2 a`, and waits for this answer. Each client sends only one.
#[track_caller]
fn request(cluster: &mut Cluster, step: &str, answer: &str) {
    let client = step.split(' ').nth(1).expect("a request names its client");
    cluster.apply(step);
    cluster.wait_for(&format!("answer {client} = {answer}"));
}

/// All three clients send random requests until each has 20 answers. Then all stores must become equal.
#[track_caller]
fn serve_all_clients(cluster: &mut Cluster) {
    cluster.apply("traffic on");
    for client in 1..=3 {
        cluster.wait_for(&format!("answered c{client} 20"));
    }
    cluster.apply("traffic off");
    cluster.run("1s");
    cluster.wait_for("same kv");
}

/// How many running servers have a request of a client in their log.
fn count_copies(cluster: &Cluster) -> usize {
    cluster.nodes().filter(|server| server.log().iter().any(|entry| entry.request.origin.is_some())).count()
}

mod stage_1 {
    use super::*;
    use crate::hello::Hello;

    #[track_caller]
    fn expect_heard(cluster: &TestCluster<Hello>, server: u8, expected: NodeSet) {
        let heard = cluster.node(server).expect("the server runs").heard;
        if heard != expected {
            cluster.fail(&format!("n{server} has heard from [{heard}]: expected [{expected}]"));
        }
    }

    #[test]
    fn every_server_hears_from_every_other() {
        for count in [2, 3, 5] {
            let mut cluster = TestCluster::<Hello>::new(count);
            expect_heard(&cluster, 1, NodeSet::EMPTY);
            cluster.run("1s");
            for server in 1..=count {
                expect_heard(&cluster, server, NodeSet::first(count).without(NodeId(server)));
            }
        }
    }

    #[test]
    fn a_server_that_starts_late_hears_from_those_that_run() {
        let mut cluster = TestCluster::<Hello>::new(4);
        cluster.apply("crash n3");
        cluster.apply("crash n4");
        cluster.run("1s");
        cluster.apply("restart n3");
        cluster.run("1s");
        expect_heard(&cluster, 3, NodeSet::first(2));
    }
}

mod stage_2 {
    use super::*;

    #[test]
    fn a_write_reaches_the_store_of_every_server() {
        let mut cluster = start("num_nodes=3");
        request(&mut cluster, "put c1 a 1 to n1", "OK");
        for server in 1..=3 {
            cluster.wait_for(&format!("kv n{server} a = 1"));
        }
    }

    #[test]
    fn a_client_can_ask_any_server() {
        let mut cluster = start("num_nodes=3");
        request(&mut cluster, "put c1 a 1 to n2", "OK");
        request(&mut cluster, "get c2 a to n3", "\"1\"");
    }

    #[test]
    fn an_entry_is_committed_only_when_a_majority_has_it() {
        let mut cluster = start("num_nodes=5");
        for backup in 3..=5 {
            cluster.apply(&format!("latency n1->n{backup} 60ms"));
        }
        cluster.apply("put c1 a 1 to n1");
        cluster.wait_for("kv n1 a = 1");
        if count_copies(&cluster) < 3 {
            cluster.fail(&format!("n1 commits an entry that {} of 5 servers have", count_copies(&cluster)));
        }
    }

    #[test]
    fn three_clients_work_at_the_same_time() {
        serve_all_clients(&mut start("num_nodes=5"));
    }
}

mod stage_3 {
    use super::*;

    #[test]
    fn a_backup_gets_an_entry_that_it_has_missed() {
        let mut cluster = start("num_nodes=3");
        cluster.apply("cut n1->n3");
        request(&mut cluster, "put c1 a 1 to n1", "OK");
        cluster.apply("heal");
        cluster.wait_for("kv n3 a = 1");
    }

    #[test]
    fn two_copies_of_an_answer_count_once() {
        let mut cluster = start("num_nodes=5");
        cluster.apply("duplication n2->n1 100%");
        cluster.apply("partition n1 n2 | n3 n4 n5");
        cluster.apply("put c1 a 1 to n1");
        cluster.run("200ms");
        cluster.expect("no kv n1 a");
    }

    #[test]
    fn messages_get_lost() {
        for seed in 1..=10 {
            serve_all_clients(&mut start(&format!("num_nodes=3 seed={seed} network.loss=15%")));
        }
    }

    #[test]
    fn messages_arrive_twice_and_out_of_order() {
        let network = "network.duplication=30% network.reordering=50% network.latency=1ms..60ms";
        for seed in 1..=10 {
            serve_all_clients(&mut start(&format!("num_nodes=3 seed={seed} {network}")));
        }
    }
}

mod stage_4 {
    use super::*;

    #[test]
    fn a_majority_still_has_a_write_after_a_power_failure() {
        let mut cluster = start("num_nodes=3 disk.all=10ms");
        cluster.apply("crash n3");
        cluster.apply("disk n2 70ms");
        request(&mut cluster, "put c1 a 1 to n1", "OK");
        for step in ["crash n1", "crash n2", "resume"] {
            cluster.apply(step);
        }
        if count_copies(&cluster) < 2 {
            cluster.fail(&format!("after the restart, {} of 3 servers have the entry", count_copies(&cluster)));
        }
        request(&mut cluster, "get c2 a", "\"1\"");
    }

    #[test]
    fn servers_restart_while_clients_work() {
        for seed in 1..=10 {
            let mut cluster = start(&format!("num_nodes=3 seed={seed} traffic=true disk.all=0ms..20ms"));
            for server in [1, 2, 3, 1, 1, 3, 2] {
                cluster.run("300ms");
                cluster.apply(&format!("crash n{server}"));
                cluster.run("30ms");
                cluster.apply(&format!("restart n{server}"));
            }
            serve_all_clients(&mut cluster);
        }
    }
}

mod stage_5 {
    use super::*;

    #[test]
    fn a_new_primary_takes_over_in_a_new_view_and_the_old_one_catches_up() {
        let mut cluster = start("num_nodes=3");
        cluster.apply("crash n1");
        request(&mut cluster, "put c1 a 1", "OK");
        cluster.wait_for("leader");
        if cluster.nodes().any(|server| server.epoch() < 2) {
            cluster.fail("there is a new primary, but `epoch` does not return a new view");
        }
        cluster.apply("restart n1");
        cluster.wait_for("kv n1 a = 1");
    }

    #[test]
    fn a_write_survives_although_one_backup_has_missed_it() {
        for (seed, backup) in (1..=10).zip([2, 3].into_iter().cycle()) {
            let mut cluster = start(&format!("num_nodes=3 seed={seed}"));
            cluster.apply(&format!("cut n1->n{backup}"));
            request(&mut cluster, "put c1 a 1 to n1", "OK");
            cluster.apply("crash n1");
            request(&mut cluster, "get c2 a", "\"1\"");
        }
    }

    #[test]
    fn five_servers_survive_two_crashes_at_once() {
        let mut cluster = start("num_nodes=5 traffic=true");
        cluster.run("500ms");
        cluster.apply("crash n1");
        cluster.apply("crash n2");
        serve_all_clients(&mut cluster);
    }
}

mod stage_6 {
    use super::*;

    #[test]
    fn only_the_majority_goes_on_and_the_minority_catches_up() {
        let mut cluster = start("num_nodes=5");
        for step in ["partition n1 n2 | n3 n4 n5", "put c1 a 1 to n1"] {
            cluster.apply(step);
        }
        request(&mut cluster, "put c2 b 2 to n3", "OK");
        cluster.expect("no kv n1 a");
        request(&mut cluster, "get c3 b to n1", "\"2\"");
        cluster.apply("heal");
        cluster.wait_for("kv n1 b = 2");
        cluster.wait_for("same kv");
    }

    /// A client sends a write to n1, and never repeats it.
    #[track_caller]
    fn write_once(cluster: &mut Cluster, client: &str, key: &str) {
        cluster.apply(&format!("put {client} {key} 1 to n1"));
        cluster.run("60ms");
        for server in 1..=cluster.states().len() {
            cluster.apply(&format!("loss {client}->n{server} 100%"));
        }
    }

    #[test]
    fn a_long_log_of_an_old_view_does_not_replace_a_committed_entry() {
        let mut cluster = start("num_nodes=3");
        cluster.apply("isolate n1");
        write_once(&mut cluster, "c1", "a");
        write_once(&mut cluster, "c2", "b");
        cluster.run("2s");
        request(&mut cluster, "put c3 c 1 to n2", "OK");
        cluster.apply("crash leader");
        cluster.apply("heal");
        cluster.wait_for("kv n1 c = 1");
    }

    #[test]
    fn an_acknowledgement_from_an_old_view_does_not_count() {
        // Only n2 gets the first entry, and its answer takes half a minute.
        let mut cluster = start("num_nodes=5");
        cluster.apply("latency n2->n1 30s");
        cluster.apply("partition n1 n2 | n3 n4 n5");
        write_once(&mut cluster, "c1", "a");
        cluster.apply("crash n2");
        cluster.run("3s");
        // The others lead in turn without this entry, until n1 is the primary again.
        for server in 3..=5 {
            cluster.apply("heal");
            cluster.apply(&format!("crash n{server}"));
            cluster.run("2s");
            cluster.apply(&format!("restart n{server}"));
            cluster.run("1s");
        }
        // Two of five servers get a new first entry. Then the old answer arrives.
        cluster.apply("crash n4");
        cluster.apply("crash n5");
        write_once(&mut cluster, "c2", "b");
        cluster.run("20s");
        cluster.expect("no kv n1 b");
    }

    #[test]
    fn three_servers_survive_random_faults() {
        Cluster::new(3).swarm(0..250);
    }

    #[test]
    fn five_servers_survive_random_faults() {
        Cluster::new(5).swarm(250..500);
    }
}

mod stage_7 {
    use super::*;

    /// One write and one change of view. The limit of moves keeps the search finite for any protocol.
    fn bounds() -> Bounds {
        Bounds { epochs: 2, slots: 2, requests: 1, depth: 9, states: 5_000_000, ..Bounds::default() }
    }

    /// A protocol that does nothing breaks no guarantee. So it must also survive a crash.
    #[track_caller]
    fn explore(bounds: Bounds) {
        let mut cluster = start("num_nodes=3");
        println!("{} states", cluster.explore(bounds));
        cluster.apply("crash n1");
        request(&mut cluster, "put c1 a 1", "OK");
    }

    #[test]
    fn every_schedule_with_a_read() {
        explore(Bounds { reads: 1, ..bounds() });
    }

    #[test]
    fn every_schedule_with_a_crash() {
        explore(Bounds { requests: 2, crashes: 1, ..bounds() });
    }
}

mod stage_8 {
    use raft_playground::node::Member;
    use raft_playground::playground::add;
    use raft_playground::scenario::{Run, Scenario};

    use super::*;
    use crate::classmate;

    /// Plays the attack, and returns the guarantees that it breaks.
    fn attack() -> Vec<&'static str> {
        assert_eq!(classmate::Replica::NAME, "classmate", "change `NAME` in src/classmate.rs");
        add::<Member<classmate::Replica>>();
        let scenario = Scenario::parse(include_str!("../attack.toml"));
        let scenario = scenario.unwrap_or_else(|error| panic!("{}", error.in_file("attack.toml")));
        assert_eq!(scenario.settings.protocol, "classmate", "attack.toml must run the protocol of your classmate");
        assert!(
            scenario.script.len() <= 30,
            "the script has more than 30 lines: try `cargo run -- shrink attack.toml`"
        );
        let mut run = Run::new(&scenario).unwrap_or_else(|error| panic!("attack.toml: {error}"));
        let error = run.play(&mut |_| ()).err().map(|error| format!(": {error}")).unwrap_or_default();
        for step in run.cluster().script().iter().map(|taken| taken.step.to_string()) {
            let loses_disk = step.starts_with("wipe") || step.starts_with("restore");
            assert!(!loses_disk, "`{step}` is not allowed: in this lab, a disk keeps its data");
        }
        let broken = run.cluster().view(None).broken;
        assert!(!broken.is_empty(), "attack.toml breaks no guarantee{error}");
        broken
    }

    #[test]
    fn the_attack_breaks_a_guarantee() {
        attack();
    }

    /// Only your teacher can check that the explanation is right.
    #[test]
    fn the_explanation_names_this_guarantee() {
        let broken = attack();
        let lines: Vec<&str> =
            include_str!("../explanation.md").lines().filter(|line| !line.starts_with('#')).collect();
        let text = lines.join(" ").to_lowercase();
        assert!(broken.iter().any(|name| text.contains(name)), "explanation.md must name the guarantee that breaks");
        assert!(text.split_whitespace().count() >= 50, "explanation.md must have at least 50 words");
    }
}
