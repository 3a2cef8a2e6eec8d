//! Whole clusters whose members change: the nodes that leave must not keep the others from working.
//!
//! `SEEDS=2000 cargo test --release --test native membership_changes::` tries more seeds.

use raft_playground::internals::rng::{Purpose, Rng};
use raft_playground::playground::Playground;
use raft_playground::protocol::{AdminCommand, Protocol};
use raft_playground::raft::{Config, Raft};
use raft_playground::types::{NodeId, NodeSet};

use crate::common::clusters::{advance, cluster, play, play_script, scenario};

const NODES: u8 = 7;

fn nodes(cluster: &Playground) -> impl Iterator<Item = (NodeId, &Raft)> {
    NodeId::all(NODES).zip(cluster.states::<Raft>().expect("Raft").iter().flatten())
}

fn highest_term(cluster: &Playground) -> u64 {
    nodes(cluster).map(|(_, node)| node.epoch()).max().expect("a node")
}

fn leader(cluster: &Playground) -> Option<NodeId> {
    nodes(cluster).filter(|(_, node)| node.is_leader()).max_by_key(|(_, node)| node.epoch()).map(|(id, _)| id)
}

fn is_changing(cluster: &Playground, leader: NodeId) -> bool {
    let (_, node) = nodes(cluster).find(|(id, _)| *id == leader).expect("the leader runs");
    let refusal = node.check_admin_command_with_kind(&Config::new(NODES), AdminCommand::Leave).err();
    refusal.is_none_or(|refusal| refusal.kind() != "not-joint")
}

/// An admin command. The leader refuses many of them.
fn random_command(draw: &mut impl FnMut(u64) -> u64, leader: NodeId) -> String {
    let node = format!("n{}", 1 + draw(NODES.into()));
    let voters: NodeSet = NodeId::all(NODES).filter(|_| draw(2) == 0).collect();
    match draw(12) {
        0 | 1 => format!("remove {node}"),
        2 => format!("remove {leader}"),
        3 => format!("add {node}"),
        4 => format!("learn {node}"),
        5 => format!("transfer {node}"),
        6 => format!("members {voters} learners {node}"),
        7 => format!("members {voters} stay"),
        8 => "leave".to_string(),
        9 => ["cancel", "compact"][usize::from(draw(2) == 0)].to_string(),
        _ => format!("members {voters}"),
    }
}

/// Makes random changes without any fault, and checks that the term settles. Returns how many commands were accepted,
/// and how many terms began although no leader had asked for a successor.
///
/// `may_overlap`: a transfer may start during a change. Its target may then lack an entry, and lose.
fn change_at_random(options: &str, may_overlap: bool, seed: u64) -> (u64, u64) {
    let (rng, mut draws) = (Rng::new(seed), 0);
    let mut draw = |bound| {
        draws += 1;
        rng.below(Purpose::Fault, [draws, 0], bound)
    };
    let first = 3 + draw(3);
    let mut cluster = cluster(&format!("seed={seed} num_nodes={first} num_clients=1 traffic=true {options}"));
    (first + 1..=NODES.into()).for_each(|id| cluster.apply(&format!("start n{id}")).expect("a new node"));
    cluster.apply("timeout n1").expect("an election");
    let (mut accepted, mut handovers, mut seen) = (0, 0, 0);
    // The last rounds only let the last change end.
    for round in 0..60 {
        let millis = if round < 50 { [5, 20, 60][usize::try_from(draw(3)).expect("small")] } else { 200 };
        advance(&mut cluster, millis);
        for event in cluster.logged_events(seen) {
            handovers += u64::from(event.kind == "timeout-now-sent");
            seen = event.line.number;
        }
        if let Some(leader) = leader(&cluster).filter(|_| round < 50) {
            let command = random_command(&mut draw, leader);
            if command.starts_with("transfer") && !may_overlap && is_changing(&cluster, leader) {
                continue;
            }
            accepted += u64::from(cluster.apply(&format!("tell {leader} {command}")).is_ok());
        }
    }
    let settled = (highest_term(&cluster), leader(&cluster));
    advance(&mut cluster, 1_000);
    assert!(settled.1.is_some(), "no leader with seed={seed} {options}");
    assert_eq!((highest_term(&cluster), leader(&cluster)), settled, "seed={seed} {options}");
    (accepted, settled.0.saturating_sub(1 + handovers))
}

fn seed_count() -> u64 {
    std::env::var("SEEDS").ok().and_then(|text| text.parse().ok()).unwrap_or(100)
}

#[test]
fn with_random_changes_and_no_faults_hardly_any_term_begins_unless_a_leader_hands_over() {
    let (mut commands, mut extra_terms) = (0, 0);
    for seed in 1..=seed_count() {
        let (accepted, extra) = change_at_random("", false, seed);
        (commands, extra_terms) = (commands + accepted, extra_terms + extra);
    }
    // A successor can lose its election.
    assert!(extra_terms <= seed_count() / 100, "{extra_terms} terms that no leader asked for");
    assert!(commands >= 10 * seed_count(), "only {commands} commands were accepted");
}

#[test]
fn the_term_also_settles_with_overlapping_transfers_and_other_options() {
    let others = [
        "",
        "preset=practice",
        "withhold_votes=true",
        "snapshot_every=1",
        "noop=false",
        "batch=1 window=1",
        "network.latency=1ms..40ms disk.all=0ms..20ms",
    ];
    for options in others {
        for seed in 1..=seed_count() / 10 {
            change_at_random(options, true, seed);
        }
    }
}

#[test]
fn a_leader_that_leaves_with_others_costs_one_term() {
    let changes = ["members n3 n4 n5", "members n4 n5", "members n4 learners n1", "members n3"];
    for (seed, change) in (1..).zip(changes) {
        let lines =
            format!("timeout n1; settle; start n4; start n5; tell n1 {change}; at 2s expect role n2 = outsider");
        assert_eq!(highest_term(&play_script(&format!("seed={seed} num_nodes=3"), &lines)), 2, "{change}");
    }
}

#[test]
fn a_removed_node_that_missed_or_forgot_its_removal_is_told_by_a_later_leader() {
    let faults = [
        "crash n4; tell n1 remove n4; at 6s restart n4",
        "isolate n4; tell n1 remove n4; at 1s tell n1 compact; tell n2 compact; tell n3 compact; at 6s heal",
        "tell n1 remove n4; at 1s tell n1 transfer n2; at 2s tell n2 transfer n3; at 6s crash n4; restart n4",
    ];
    for fault in faults {
        let mut cluster = play_script("num_nodes=4", &format!("timeout n1; settle; {fault}; at 8s expect leader"));
        let term = highest_term(&cluster);
        advance(&mut cluster, 1_000);
        assert_eq!(highest_term(&cluster), term, "{fault}");
    }
}

#[test]
fn with_withheld_votes_a_removed_node_deposes_nobody_and_can_be_added_again() {
    let removals = [
        "isolate n4; tell n1 remove n4; at 2s heal",
        "isolate n4; tell n1 remove n4; at 1s tell n1 compact; at 2s heal",
        "pause n4; tell n1 transfer n4; at 1s tell n1 remove n4; at 2s resume n4",
    ];
    for removal in removals {
        let stays = "at 3s expect leader n1; expect term n1 = 1; expect term n2 = 1; expect vote n4 = n4";
        let joins = "tell n1 add n4; at 5s put c1 a 1; at 6s expect kv n4 a = 1";
        play_script(
            "num_nodes=4 num_clients=1 withhold_votes=true",
            &format!("timeout n1; settle; {removal}; {stays}; {joins}"),
        );
    }
}

#[test]
fn runs_of_format_2_have_the_hashes_of_that_release() {
    let runs = [
        ("", "tell n1 members n3 n4", "d06201c809bd3206"),
        ("withhold_votes = true", "isolate n4\ntell n1 remove n4\nat 500ms heal", "e5025e16fcc0111b"),
    ];
    for (option, lines, released) in runs {
        let text =
            format!("num_nodes = 4\n{option}\nscript = '''\ntimeout n1\nsettle\n{lines}\nat 1s expect no violation'''");
        let hash = |first: &str| format!("{:016x}", play(&scenario(&format!("{first}\n{text}"))).cluster().hash());
        let today = hash("");
        assert_ne!(today, released);
        assert_eq!(hash("format = 2"), released);
        for known in [released, &today] {
            assert_eq!(hash(&format!("hash = '{known}'")), known, "a hash tells the rules");
        }
    }
}
