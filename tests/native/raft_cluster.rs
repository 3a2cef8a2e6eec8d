//! Whole Raft clusters, played by scenario scripts: elections, split votes, crashes and partitions, then faulty networks,
//! disks and clocks. The invariants are checked after every step.

use raft_playground::internals::methods::*;
use raft_playground::playground::Playground;
use raft_playground::playground::view::NodeCard;

use crate::common::clusters::{advance, apply_all, play_script};

/// All nodes: `L2 12 c1 | F2 1 c0 | -`. Each has its role and term, the terms of its log, and its commit index. A dash
/// stands for a node that is down.
fn state(cluster: &Playground) -> String {
    let node = |NodeCard { up, node, .. }| {
        let log: String = node.slots.iter().map(|slot| slot.epoch.text.as_str()).collect();
        let (role, term) = (node.role[..1].to_uppercase(), node.epoch.map_or(0, |epoch| epoch.number));
        if up { format!("{role}{term} {log} c{}", node.committed).replace("  ", " ") } else { "-".to_string() }
    };
    cluster.view(None).nodes.into_iter().map(node).collect::<Vec<_>>().join(" | ")
}

/// Plays the parts of a script, and compares the [`state`] after each. Leaders append no no-op entries, so that the logs
/// have only the entries of the script.
fn check_states(nodes: u8, parts: &[(&str, &str)]) {
    let mut lines = String::new();
    for (part, expected) in parts {
        lines = format!("{lines}\n{part}");
        assert_eq!(state(&play_script(&format!("num_nodes={nodes} noop=false"), &lines)), *expected, "after{lines}");
    }
}

/// The terms of the nodes that believe to be leaders.
fn leader_terms(cluster: &Playground) -> Vec<u64> {
    let leaders = cluster.view(None).nodes.into_iter().filter(NodeCard::is_leader);
    leaders.filter_map(|card| Some(card.node.epoch?.number)).collect()
}

fn answered(cluster: &Playground) -> u64 {
    cluster.view(None).clients.iter().map(|client| client.answered).sum()
}

// ------------------------------------------------------------------------------------------------ elections and logs

#[test]
fn a_candidate_of_five_nodes_needs_three_votes() {
    let parts = [
        ("timeout n1", "C1 c0 | F0 c0 | F0 c0 | F0 c0 | F0 c0"),
        ("deliver n1->n2; deliver n2->n1", "C1 c0 | F1 c0 | F0 c0 | F0 c0 | F0 c0"),
        ("deliver n1->n3; deliver n3->n1", "L1 c0 | F1 c0 | F1 c0 | F0 c0 | F0 c0"),
        ("settle", "L1 c0 | F1 c0 | F1 c0 | F1 c0 | F1 c0"),
    ];
    check_states(5, &parts);
}

#[test]
fn after_a_split_vote_the_next_term_has_a_leader() {
    let parts = [
        ("timeout n1; timeout n2; deliver n1->n3; deliver n2->n4; settle", "F1 c0 | F1 c0 | F1 c0 | F1 c0"),
        ("expect vote n3 = n1; expect vote n4 = n2; timeout n1; settle", "L2 c0 | F2 c0 | F2 c0 | F2 c0"),
    ];
    check_states(4, &parts);
}

#[test]
fn simultaneous_timeouts_split_the_vote_and_random_timeouts_resolve_it() {
    for seed in 1..=20 {
        let mut cluster = play_script(&format!("seed={seed}"), "align; when role n5 = candidate");
        assert_eq!(state(&cluster), "C1 c0 | C1 c0 | C1 c0 | C1 c0 | C1 c0", "seed {seed}");
        advance(&mut cluster, 140);
        assert_eq!(leader_terms(&cluster).len(), 0, "seed {seed}: each node has voted for itself in term 1");
        advance(&mut cluster, 5_000);
        assert_eq!(leader_terms(&cluster).len(), 1, "seed {seed}");
    }
}

#[test]
fn the_first_timeout_elects_a_leader_if_the_others_come_later() {
    for seed in 1..=20 {
        assert_eq!(leader_terms(&play_script(&format!("seed={seed}"), "spread; at 1s")), [1], "seed {seed}");
    }
}

#[test]
fn a_node_without_all_committed_entries_cannot_win() {
    let parts = [
        ("timeout n1; settle; put c1 a 1 to n1; settle", "L1 1 c1 | F1 1 c0 | F1 1 c0"),
        ("put c2 b 2 to n1; deliver c2->n1; drop all n1->n3; settle; crash n1", "- | F1 11 c1 | F1 1 c0"),
        ("timeout n3; settle", "- | F2 11 c1 | C2 1 c0"),
        ("timeout n2; settle", "- | L3 11 c1 | F3 11 c1"),
    ];
    check_states(3, &parts);
}

#[test]
fn a_client_gets_its_answer_before_the_followers_know_about_the_commit() {
    let parts = [
        ("timeout n1; settle; put c1 x 1 to n1; settle; expect answer c1 = OK", "L1 1 c1 | F1 1 c0 | F1 1 c0"),
        ("timeout n1 heartbeat; settle; expect kv n1 x = 1; expect same kv", "L1 1 c1 | F1 1 c1 | F1 1 c1"),
    ];
    check_states(3, &parts);
}

/// n1 sends two heartbeats. The second one tells the followers what was committed after the first.
const HEARTBEATS: &str = "timeout n1 heartbeat; settle; timeout n1 heartbeat; settle";

#[test]
fn a_leader_without_a_majority_commits_nothing_until_a_majority_is_back() {
    let parts = [
        ("timeout n1; settle; crash n3; crash n4; crash n5", "L1 c0 | F1 c0 | - | - | -"),
        ("put c1 a 1 to n1; put c2 b 1 to n1; put c3 c 1 to n1; settle", "L1 111 c0 | F1 111 c0 | - | - | -"),
        (&format!("restart n3; {HEARTBEATS}"), "L1 111 c3 | F1 111 c3 | F1 111 c3 | - | -"),
    ];
    check_states(5, &parts);
}

#[test]
fn an_entry_that_only_a_crashed_leader_has_is_overwritten() {
    let parts = [
        ("timeout n2; settle; put c1 a 1 to n2; deliver c1->n2; drop all all", "F1 c0 | L1 1 c0 | F1 c0"),
        ("crash n2; timeout n1; settle; put c2 b 2 to n1; settle", "L2 2 c1 | - | F2 2 c0"),
        (&format!("restart n2; {HEARTBEATS}; expect same kv; expect waits c1"), "L2 2 c1 | F2 2 c1 | F2 2 c1"),
    ];
    check_states(3, &parts);
}

#[test]
fn entries_of_an_earlier_term_are_committed_with_the_first_entry_of_the_new_term() {
    let parts = [
        ("timeout n2; settle; put c1 a 1 to n2; deliver c1->n2", "F1 c0 | L1 1 c0 | F1 c0 | F1 c0 | F1 c0"),
        ("deliver n2->n1; deliver n2->n3; drop all all; crash n2", "F1 1 c0 | - | F1 1 c0 | F1 c0 | F1 c0"),
        (&format!("timeout n1; settle; {HEARTBEATS}"), "L2 1 c0 | - | F2 1 c0 | F2 1 c0 | F2 1 c0"),
        ("put c2 b 2 to n1; settle", "L2 12 c2 | - | F2 12 c0 | F2 12 c0 | F2 12 c0"),
    ];
    check_states(5, &parts);
}

#[test]
fn in_a_partition_only_the_leader_with_a_majority_commits_entries() {
    let healed = format!("expect answer c2 = OK; heal; {HEARTBEATS}; expect kv n5 x = 8; expect waits c1");
    let parts = [
        ("timeout n4; settle; partition n4 n5; put c1 x 3 to n4; settle", "F1 c0 | F1 c0 | F1 c0 | L1 1 c0 | F1 1 c0"),
        ("timeout n1; settle; put c2 x 8 to n1; settle", "L2 2 c1 | F2 2 c0 | F2 2 c0 | L1 1 c0 | F1 1 c0"),
        (&healed, "L2 2 c1 | F2 2 c1 | F2 2 c1 | F2 2 c1 | F2 2 c1"),
    ];
    check_states(5, &parts);
}

#[test]
fn a_cluster_recovers_from_the_crash_of_its_leader() {
    let lines = "at 1s put c1 a val_1; at 2s expect answer c1 = OK; crash leader
        at 4s get c1 a; at 6s expect answer c1 = \"val_1\"; resume
        at 7s expect kv leader a = val_1; expect same kv";
    for seed in 1..=10 {
        play_script(&format!("seed={seed}"), lines);
    }
}

// ------------------------------------------------------------------------------------------------ faults

#[test]
fn a_cluster_works_if_messages_are_lost_duplicated_or_reordered() {
    let repair = "traffic off; loss all 0%; duplication all 0%; reordering all 0%";
    for faults in [
        "loss all 20%",
        "duplication all 15%",
        "reordering all 50%; latency all 1ms..40ms",
        "loss all 10%; duplication all 10%; reordering all 20%",
    ] {
        for seed in 1..=5 {
            let lines = format!("{faults}; traffic on; at 20s {repair}; at 23s expect same kv");
            let cluster = play_script(&format!("seed={seed}"), &lines);
            assert!(answered(&cluster) > 20, "{faults}, seed {seed}: only {} answers", answered(&cluster));
            let nodes = cluster.view(None).nodes.into_iter();
            let logs: Vec<_> = nodes.map(|card| (card.node.slots, card.node.committed)).collect();
            assert!(logs.windows(2).all(|pair| pair[0] == pair[1]), "{faults}, seed {seed}: the logs differ");
        }
    }
}

#[test]
fn duplicate_messages_do_not_cause_more_and_more_messages() {
    for seed in 1..=3 {
        let mut cluster = play_script(&format!("seed={seed}"), "at 1s duplication all 100%; traffic on");
        for _ in 0..500 {
            advance(&mut cluster, 10);
            // Without duplicates there are about 600 steps per second.
            assert!(cluster.steps() < 30_000, "seed {seed}: each message causes several others");
        }
    }
}

#[test]
fn a_fault_on_one_link_does_not_affect_the_others() {
    play_script("num_nodes=3", "loss n1->n2 100%; timeout n1; at 100ms expect leader n1; expect term n2 = 0");
}

#[test]
fn a_leader_that_gets_no_answers_keeps_its_followers_and_commits_nothing() {
    let lines = "timeout n1; at 200ms cut n2->n1; cut n3->n1; put c1 a 1 to n1
        at 5s expect leader n1; expect term n2 = 1; expect term n3 = 1; expect commit n1 = 1; expect waits c1
        heal; at 6s expect answer c1 = OK";
    play_script("num_nodes=3", lines);
}

#[test]
fn a_node_that_was_cut_off_catches_up() {
    let lines = "timeout n1; at 200ms isolate n3; put c1 a 1 to n1
        at 400ms expect answer c1 = OK; expect no kv n3 a
        heal; at 3s expect kv n3 a = 1; expect same kv";
    play_script("num_nodes=3", lines);
}

#[test]
fn a_crash_loses_exactly_the_entries_that_are_not_on_disk() {
    let parts = [
        ("timeout n1; settle; disk n2 20ms; put c1 a 1 to n1; deliver c1->n1", "L1 1 c0 | F1 c0 | F1 c0"),
        // n2 answers only after its write is on disk.
        ("deliver n1->n2; deliver n1->n3; deliver all n2->n1", "L1 1 c0 | F1 1 c0 | F1 1 c0"),
        ("crash n2; restart n2", "L1 1 c0 | F1 c0 | F1 1 c0"),
        ("timeout n1 heartbeat; deliver n1->n2; deliver n2->n1; deliver n1->n2", "L1 1 c0 | F1 1 c0 | F1 1 c0"),
        ("flush n2; crash n2; restart n2", "L1 1 c0 | F1 1 c0 | F1 1 c0"),
    ];
    check_states(3, &parts);
}

#[test]
fn a_vote_leaves_the_node_only_after_it_is_on_disk() {
    let parts = [
        ("disk n2 20ms; timeout n1; deliver n1->n2; deliver all n2->n1", "C1 c0 | F1 c0 | F0 c0"),
        ("crash n2; restart n2", "C1 c0 | F0 c0 | F0 c0"),
        ("timeout n3; deliver n3->n2; flush n2; settle", "F1 c0 | F1 c0 | L1 c0"),
    ];
    check_states(3, &parts);
}

#[test]
fn a_cluster_with_slow_disks_survives_crashes() {
    let mut cluster = play_script("", "disk all 5ms..20ms; traffic on; at 2s");
    for step in (1..=5).flat_map(|node| [format!("crash n{node}"), format!("restart n{node}")]) {
        apply_all(&mut cluster, &[&step]);
        advance(&mut cluster, 700);
    }
    apply_all(&mut cluster, &["traffic off"]);
    advance(&mut cluster, 3_000);
    assert!(answered(&cluster) > 50, "only {} requests were answered", answered(&cluster));
    assert_eq!(leader_terms(&cluster).len(), 1);
}

#[test]
fn a_paused_node_reads_its_messages_when_it_resumes() {
    let parts = [
        ("timeout n1; settle; pause n2; put c1 a 1 to n1; deliver c1->n1; deliver n1->n2", "L1 1 c0 | F1 c0 | F1 c0"),
        ("resume n2; deliver n1->n2", "L1 1 c0 | F1 1 c0 | F1 c0"),
        ("deliver n2->n1", "L1 1 c1 | F1 1 c0 | F1 c0"),
    ];
    check_states(3, &parts);
}

#[test]
fn a_paused_leader_steps_down_when_it_resumes() {
    let lines = "timeout n1; at 300ms pause n1; at 2s expect two leaders
        resume n1; at 3s expect role n1 = follower; expect leader";
    play_script("", lines);
}

/// Election timeouts of 150 to 300 ms take 100 to 200 ms on the clock of n1, and at least 300 ms on that of n2.
#[test]
fn a_node_with_a_slow_clock_does_not_become_leader() {
    let lines = "drift n1 +50%; drift n2 -50%; crash n1; crash n2; crash n3; resume
        at 99ms expect term n1 = 0; at 200ms expect term n1 = 1; at 1s expect role n2 = follower";
    for seed in 1..=10 {
        play_script(&format!("num_nodes=3 seed={seed}"), lines);
    }
}
