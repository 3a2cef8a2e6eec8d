//! Steps and scripts can say `leader` or `follower` instead of the name of a node.

use raft_playground::internals::methods::*;
use raft_playground::scenario::{Run, Scenario};
use raft_playground::sim::Refused;
use raft_playground::types::Span;

use crate::common::clusters::{cluster, open_run, play, scenario, script, start};

/// The steps that were applied, without their times.
fn applied_steps(run: &Run) -> Vec<String> {
    run.cluster().script().iter().map(|recorded| recorded.step.to_string()).collect()
}

#[test]
fn a_role_means_the_node_that_has_it_when_the_line_is_played() {
    let lines = "
timeout n3
settle
expect last leader = 1
expect match leader follower = 1
put c1 leader 1 to leader
tell leader transfer n2
settle
expect leader n2
isolate follower
cut leader--n3
crash follower
crash leader
expect refused crash leader because no node leads
crash follower
expect refused pause follower because no running node is a follower
";
    let mut steps = applied_steps(&play(&script("num_nodes=3", lines)));
    steps.retain(|step| !step.starts_with("deliver"));
    let expected = [
        "timeout n3 election",
        "put c1 leader 1 to n3",
        "tell n3 transfer n2",
        "isolate n1",
        "cut n2--n3",
        "crash n1",
        "crash n2",
        "crash n3",
    ];
    assert_eq!(steps, expected);
}

#[test]
fn if_two_nodes_lead_the_one_with_the_higher_term_is_the_leader() {
    let lines = "
timeout n1
settle
isolate leader
timeout n2
settle
expect role n1 = leader
expect term leader = 2
crash leader
expect term leader = 1
crash leader
";
    let steps = applied_steps(&play(&script("num_nodes=3", lines)));
    assert_eq!(steps[steps.len() - 2..], ["crash n2", "crash n1"]);
}

#[test]
fn a_step_is_refused_if_no_node_has_the_role() {
    let failure = |lines| {
        let mut run = start(&script("num_nodes=3", lines));
        run.play(&mut |_| ()).expect_err("no node leads").to_string()
    };
    assert_eq!(failure("crash leader"), "at 0ms, `crash leader` failed: no node leads");
    assert_eq!(failure("cut n1--leader"), "at 0ms, `cut n1--leader` failed: no node leads");
    assert_eq!(failure("expect last leader = 1"), "at 0ms, `expect last leader = 1` does not hold: no node leads");
    let failure = failure("timeout n1\nsettle\ncut leader--n1");
    assert!(failure.contains("`n1--n1` joins n1 to itself"), "{failure}");
}

#[test]
fn multi_paxos_has_a_leader_too() {
    let lines = "when last leader = 0 put c1 a 1 to leader\nwhen answered c1 1 crash leader";
    let run = play(&script("protocol=multi_paxos num_leaders=2", lines));
    assert_eq!(applied_steps(&run), ["put c1 a 1 to n4", "crash n4"]);
}

#[test]
fn a_saved_run_names_the_nodes_and_not_their_roles() {
    let lines = "when leader crash leader\nwhen leader deliver all leader->follower";
    for seed in [1, 2, 5] {
        let mut run = start(&script(&format!("num_nodes=3 seed={seed}"), lines));
        while run.script_position().next < 2 {
            assert!(run.step(), "{:?}", run.script_position());
        }
        let saved = run.saved().to_string();
        for text in [&saved, &Scenario::from_run(run.cluster()).to_string()] {
            assert!(text.contains("crash n"), "{text}");
            assert!(!text.contains("crash leader") && !text.contains("all leader"), "{text}");
        }
        assert_eq!(open_run(&scenario(&saved)).cluster().hash(), run.cluster().hash());
    }
}

#[test]
fn a_step_by_hand_can_name_a_role() {
    let mut cluster = cluster("");
    assert_eq!(cluster.apply("crash leader"), Err(Refused("no node leads".to_string())));
    cluster.advance(Span::secs(1)).expect("time advances");
    let leader = cluster.view(None).roles().leader.expect("a leader");
    cluster.apply("crash leader").expect("a valid step");
    assert_eq!(cluster.script()[0].step.to_string(), format!("crash {leader}"));
}
