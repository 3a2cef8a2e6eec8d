//! Why the leader keeps changing, or none is elected. The option that an answer names must really help.

use raft_playground::playground::Playground;

use super::{ask, assert_says, claim};
use crate::common::clusters::{advance, apply_all, cluster};

/// The highest term of a node that is not `except`.
fn term(run: &Playground, except: &str) -> u64 {
    let nodes = run.view(None).nodes.into_iter().filter(|card| card.name != except);
    nodes.filter_map(|card| card.node.epoch).map(|epoch| epoch.number).max().unwrap_or(0)
}

/// Sets the option that the answer to `changes` names.
fn follow_advice(run: &mut Playground) {
    let advice = claim(run, "changes", "option-helps").expect("an option").values;
    let value = advice.get("value").map_or("true".to_string(), ToString::to_string);
    run.apply(&format!("set {} {value}", advice.get("option").expect("a name"))).expect("a valid option");
}

fn assert_settles(run: &mut Playground, except: &str) {
    advance(run, 20_000);
    let before = term(run, except);
    advance(run, 10_000);
    assert!(
        term(run, except) == before && run.view(None).roles().leader.is_some(),
        "{:#?}",
        ask(run, "changes").reasons
    );
}

#[test]
fn timeouts_are_compared_with_round_trips_and_disk_writes() {
    for (fault, expected) in [
        (
            "disk all 250ms",
            "520ms..540ms for the fastest node, n1: 250ms to write its term to disk, 20ms..40ms for the round trip",
        ),
        ("latency all 200ms", "That is longer than the election timeout (150ms..300ms)"),
        ("latency all 60ms..400ms", "That is not safely below the election timeout (150ms..300ms)"),
        ("set heartbeat 400ms", "A leader sends a heartbeat only every 400ms"),
        ("set election 150ms", "The election timeouts (150ms) differ by less than a request for a vote takes"),
    ] {
        let mut run = cluster("num_nodes=3");
        apply_all(&mut run, &[fault, "align"]);
        advance(&mut run, 1_900);
        for question in ["changes", "elections"] {
            assert_says(&ask(&run, question), &[expected]);
        }
        follow_advice(&mut run);
        assert_settles(&mut run, "");
        assert_says(&ask(&run, "changes"), &["No election has begun or ended since"]);
    }
}

#[test]
fn with_slow_disks_no_node_is_said_to_win() {
    let mut run = cluster("num_nodes=3");
    run.apply("disk all 250ms").expect("a valid step");
    advance(&mut run, 5_000);
    assert_says(&ask(&run, "leader"), &["to write its vote to disk. (Raft §5.6)", "elections and won none."]);
    assert_says(
        &ask(&run, "elections"),
        &["n2 would not win an election now: its timer runs out before the votes arrive."],
    );
    assert_eq!(claim(&run, "elections", "would-win"), None);
}

#[test]
fn a_removed_node_is_named() {
    let mut run = cluster("num_nodes=4");
    apply_all(&mut run, &["timeout n1", "cut n1->n4", "cut n2->n4", "cut n3->n4"]);
    advance(&mut run, 100);
    run.apply("tell n1 remove n4").expect("a valid step");
    advance(&mut run, 5_000);
    for question in ["changes", "leader"] {
        assert_says(
            &ask(&run, question),
            &["n4 started ", "although the leader had removed it", "`withhold_votes` helps"],
        );
    }
    follow_advice(&mut run);
    assert_settles(&mut run, "n4");
}

#[test]
fn a_node_that_keeps_returning_is_named() {
    let flap = |run: &mut Playground| {
        for _ in 0..4 {
            for step in ["isolate n3", "heal"] {
                run.apply(step).expect("a valid step");
                advance(run, 700);
            }
        }
    };
    let mut run = cluster("num_nodes=3");
    run.apply("timeout n1").expect("a valid step");
    advance(&mut run, 100);
    run.apply("put c1 k v").expect("a valid step");
    flap(&mut run);
    assert_says(&ask(&run, "changes"), &["n3 started ", "while the link from the leader was cut", "`pre_vote` helps"]);
    follow_advice(&mut run);
    flap(&mut run);
    let before = term(&run, "");
    flap(&mut run);
    assert_eq!(term(&run, ""), before);
}

#[test]
fn crashes_of_leaders_are_counted() {
    let mut run = cluster("num_nodes=3");
    for _ in 0..3 {
        advance(&mut run, 800);
        apply_all(&mut run, &["crash leader", "resume"]);
    }
    advance(&mut run, 800);
    assert_says(
        &ask(&run, "changes"),
        &["3 times a leader crashed, the first time at 800ms.", "That is less than the election timeout"],
    );
}

#[test]
fn a_node_that_is_heard_but_hears_nothing_in_time_is_named() {
    for (faults, expected) in [
        (["cut n1->n3", "cut n2->n3"], "n1 and n2 are cut off from n3."),
        (["latency n1->n3 1s", "latency n2->n3 1s"], "for n3: that is its round trip to n1."),
    ] {
        let mut run = cluster("num_nodes=3");
        apply_all(&mut run, &faults);
        advance(&mut run, 5_000);
        assert_says(&ask(&run, "changes"), &["n3 alone started ", expected, "`pre_vote` helps"]);
        run.apply("set pre_vote true").expect("a valid option");
        assert_settles(&mut run, "n3");
    }
}

#[test]
fn a_leader_that_keeps_its_followers_but_has_no_majority_is_named() {
    let mut run = cluster("num_nodes=3");
    run.apply("timeout n1").expect("a valid step");
    advance(&mut run, 100);
    apply_all(&mut run, &["cut n2->n1", "cut n3->n1"]);
    advance(&mut run, 3_000);
    assert_says(&ask(&run, "leader"), &["n1 reaches no majority: of the voters, it exchanges messages with only n1."]);
    follow_advice(&mut run);
    // Now the others lead, and the answer names the former leader that disturbs them.
    advance(&mut run, 5_000);
    follow_advice(&mut run);
    assert_settles(&mut run, "n1");
    assert!(!run.view(None).nodes[0].is_leader());
}
