use std::collections::BTreeSet;

use super::ClusterActivity;
use crate::playground::Playground;
use crate::scenario::{Run, Scenario, shipped};
use crate::types::Span;

/// n1 is about to lead term 4, and n3 agrees with it only on the first entry.
const DIVERGED: &str = r#"
num_nodes = 3
noop = false
hints = false
given.n1 = { term = 3, log = "1 put x 1, 3 put y 4, 3 put z 5" }
given.n2 = { term = 3, log = "1 put x 1, 3 put y 4, 3 put z 5" }
given.n3 = { term = 2, log = "1 put x 1, 2 put y 7, 2 put z 8" }
"#;
const ELECT_AND_WRITE: &str =
    "timeout n1; deliver n1->n2; deliver n2->n1; drop all all; put c1 w 6 to n1; deliver c1->n1";
const ROUND_TRIP: &str = "deliver n1->n3; deliver n3->n1";

fn play_file(text: &str) -> Playground {
    let mut run = Run::new(&Scenario::parse(text).expect("a scenario")).expect("valid settings");
    run.play(&mut |_| ()).expect("the script holds");
    run.into_cluster()
}

/// Semicolons separate the lines of the script.
fn play(settings: &str, script: &str) -> Playground {
    play_file(&format!("{settings}\nscript = '''\n{}\n'''", script.replace("; ", "\n")))
}

/// The leader has handled two rejections from n3, and has sent it the entries that fit.
fn repairing_then(script: &str) -> Playground {
    play(DIVERGED, &format!("{ELECT_AND_WRITE}; drop n1->n2; {ROUND_TRIP}; {ROUND_TRIP}; {script}"))
}

fn activity(cluster: &Playground) -> ClusterActivity {
    cluster.activity(&cluster.view(None).messages)
}

/// The runs of all messages, such as `n3: 1 of epoch 4, put w 6`.
fn runs(cluster: &Playground) -> Vec<String> {
    let mut texts = Vec::new();
    for slots in activity(cluster).carried_slots {
        let to = slots.message.to;
        texts.extend(
            slots.runs.iter().map(|run| format!("{to}: {} of epoch {}, {}", run.count, run.epoch.text, run.text)),
        );
    }
    texts
}

fn repairs(cluster: &Playground) -> String {
    let repairs = activity(cluster).repairs.into_iter();
    repairs
        .map(|repair| format!("{} {} {}", repair.leader, repair.follower, repair.next))
        .collect::<Vec<_>>()
        .join(", ")
}

fn reads(cluster: &Playground) -> String {
    let reads = activity(cluster).reads.into_iter();
    reads.map(|read| format!("{} {} {}", read.client, read.node, read.key)).collect::<Vec<_>>().join(", ")
}

#[test]
fn entries_keep_their_own_terms_in_flight_when_held_and_when_lost() {
    for script in ["", "pause n3; deliver n1->n3", "drop n1->n3"] {
        let mut to_n3 = runs(&repairing_then(script));
        to_n3.retain(|run| run.starts_with("n3"));
        assert_eq!(to_n3, ["n3: 2 of epoch 3, 2 entries", "n3: 1 of epoch 4, put w 6"], "{script}");
    }
}

#[test]
fn only_the_messages_that_are_shown_get_runs() {
    let cluster = play(DIVERGED, ELECT_AND_WRITE);
    let last = cluster.view(None).messages.pop().expect("an AppendEntries");
    let carried = cluster.activity(std::slice::from_ref(&last)).carried_slots;
    assert_eq!(carried.iter().map(|slots| slots.message).collect::<Vec<_>>(), [last.id]);
}

#[test]
fn a_new_primary_sends_entries_with_their_old_view() {
    let script = "put c1 x 1 to n1; settle; crash n1; timeout n2; deliver n2->n3; deliver n3->n2; \
                  put c2 y 2 to n2; deliver c2->n2";
    let mut to_n3 = runs(&play("protocol = 'viewstamped'\nnum_nodes = 3", script));
    to_n3.retain(|run| run.starts_with("n3"));
    assert_eq!(to_n3, ["n3: 1 of epoch 1, put x 1", "n3: 1 of epoch 2, put y 2"]);
}

#[test]
fn a_proposal_flies_with_the_ballot_under_which_it_is_accepted() {
    let mut cluster = play("protocol = 'multi_paxos'", "when leader; put c1 x 1 to leader");
    let mut flown = BTreeSet::new();
    while cluster.view(None).clients[0].last.is_none() {
        flown.extend(runs(&cluster));
        cluster.step().expect("a step");
    }
    let acceptors = cluster.view(None).nodes.into_iter().filter(|card| card.node.role == "acceptor");
    let stored = acceptors.map(|card| format!("{}: 1 of epoch {}, put x 1", card.id, card.node.slots[0].epoch.text));
    assert_eq!(flown, stored.collect());
}

#[test]
fn a_repair_lasts_from_the_handled_rejection_to_the_acknowledgement() {
    let mut script = ELECT_AND_WRITE.to_string();
    let mut seen = Vec::new();
    for step in ["deliver n1->n3", "deliver n3->n1"].repeat(3) {
        script = format!("{script}; {step}");
        seen.push(repairs(&play(DIVERGED, &script)));
    }
    assert_eq!(seen, ["", "n1 n3 3", "n1 n3 3", "n1 n3 2", "n1 n3 2", ""]);
}

#[test]
fn a_repair_ends_with_its_leader_and_outlasts_a_crash_of_its_follower() {
    assert_eq!(repairs(&repairing_then("crash n1")), "");
    assert_eq!(repairs(&repairing_then("timeout n2; deliver n2->n1")), "");
    assert_eq!(repairs(&repairing_then("crash n3")), "n1 n3 2");
}

#[test]
fn new_writes_do_not_prolong_a_repair() {
    let cluster = repairing_then(&format!("put c2 v 1 to n1; deliver c2->n1; {ROUND_TRIP}; expect match n1 n3 = 4"));
    assert_eq!(repairs(&cluster), "");
}

/// Checks that c1's running get has a read from the step that sends its answer until the next request. Returns it.
fn follow_get(mut cluster: Playground) -> String {
    let has_answer = |cluster: &Playground| cluster.view(None).messages.iter().any(|card| card.label == "\"1\"");
    for _ in 0..1000 {
        if has_answer(&cluster) {
            break;
        }
        assert_eq!(reads(&cluster), "");
        cluster.step().expect("a step");
    }
    let read = reads(&cluster);
    cluster.advance(Span::secs(1)).expect("time passes");
    assert_eq!(reads(&cluster), read);
    cluster.apply("put c1 y 2").expect("a request");
    assert_eq!(reads(&cluster), "");
    cluster.advance(Span::secs(1)).expect("time passes");
    assert_eq!(reads(&cluster), "");
    read
}

#[test]
fn each_read_mode_of_raft_names_the_store_and_not_the_relay() {
    for (mode, node) in [("log", "n1"), ("index", "n1"), ("lease", "n1"), ("follower", "n3"), ("local", "n3")] {
        for forwarding in [false, true] {
            let settings = format!("num_nodes = 3\nreads = 'lease'\nwithhold_votes = true\nforwarding = {forwarding}");
            let script = format!(
                "at 150ms; tell n1 campaign; settle; put c1 x 1 to n1; when kv n3 x = 1; settle; \
                 get c1 x to n3 by {mode}"
            );
            assert_eq!(follow_get(play(&settings, &script)), format!("c1 {node} x"), "{mode}");
        }
    }
}

#[test]
fn the_other_protocols_name_the_store_that_answers() {
    for protocol in ["multi_paxos", "viewstamped", "two_phase_commit", "single_server"] {
        let cluster = play(&format!("protocol = '{protocol}'"), "put c1 x 1; when answered c1 1; get c1 x");
        let leader = cluster.view(None).roles().leader.expect("a leader");
        assert_eq!(follow_get(cluster), format!("c1 {leader} x"), "{protocol}");
    }
    assert_eq!(follow_get(play("protocol = 'eventual'", "put c1 x 1 to n1; settle; get c1 x to n2")), "c1 n2 x");
}

#[test]
fn after_a_retry_the_answer_that_the_client_takes_counts() {
    let after = |script: &str| {
        let retried = "get c1 x to n1; deliver c1->n1; wake c1";
        reads(&play("protocol = 'eventual'\nnum_nodes = 2", &format!("{retried}; {script}")))
    };
    assert_eq!(after("deliver c1->n2"), "c1 n2 x");
    assert_eq!(after("deliver c1->n2; deliver n1->c1; settle"), "c1 n1 x");
    assert_eq!(after("deliver n1->c1; settle"), "c1 n1 x");
    assert_eq!(after("deliver n1->c1; get c1 y to n1; deliver c1->n2"), "");
}

#[test]
fn a_read_counts_while_its_answer_waits_for_the_disk() {
    let mut cluster = play("protocol = 'single_server'", "disk n1 50ms; get c1 x; deliver c1->n1");
    assert_eq!(cluster.view(None).messages, []);
    assert_eq!(reads(&cluster), "c1 n1 x");
    cluster.apply("crash n1").expect("a running node");
    assert_eq!(reads(&cluster), "");
}

#[test]
fn seeking_and_copying_give_the_same_activity() {
    for name in ["figure_7", "stale_read", "view_change"] {
        let (_, text) = shipped().iter().find(|(known, _)| *known == name).expect("a built-in story");
        let mut cluster = play_file(text);
        let end = cluster.steps();
        cluster.seek(0).expect("the start");
        while cluster.steps() < end {
            cluster.step().expect("a replay");
            assert_eq!(activity(&cluster.copy_at(cluster.steps()).expect("a copy")), activity(&cluster), "{name}");
        }
    }
}

#[test]
fn a_checkpoint_keeps_repairs_and_reads_that_began_long_before() {
    let mut cluster = repairing_then("crash n3; get c2 x to n2 by local; at 100s");
    cluster.step().expect("a step");
    let steps = cluster.steps();
    let live = activity(&cluster);
    assert_eq!([repairs(&cluster), reads(&cluster)], ["n1 n3 2", "c2 n2 x"]);
    cluster.seek(0).expect("the start");
    cluster.seek(steps).expect("the end");
    assert_eq!(activity(&cluster), live);
}

#[test]
fn a_node_shows_only_the_commits_that_it_knows_of() {
    for protocol in ["raft", "multi_paxos", "viewstamped", "two_phase_commit"] {
        let view = play(&format!("protocol = '{protocol}'"), "put c1 x 1; when committed 1").view(None);
        for card in &view.nodes {
            assert_eq!(card.node.committed > 0, card.is_leader(), "{protocol}: {}", card.name);
            assert_eq!(card.node.store.is_none(), card.node.role == "acceptor", "{protocol}: {}", card.name);
        }
    }
}
