//! The claims about an entry, and whether their schedules and repairs work.

use raft_playground::internals::methods::*;
use raft_playground::playground::view::View;
use raft_playground::types::Span;
use serde_json::json;

use super::{claim, first_moment, fixed_run, run_script};
use crate::common::clusters::{apply_all, play, scenario};

/// Whether a node, as leader, knows that another one has the entries up to `matched`.
fn is_matched(view: &View, leader: usize, follower: u8, matched: u64) -> bool {
    view.nodes[leader].node.peers.iter().any(|peer| peer.node.0 == follower && peer.matched == matched)
}

#[test]
fn an_entry_of_an_earlier_term_that_a_majority_has_lacks_no_copies() {
    let run =
        first_moment(fixed_run("figure_8_overwritten"), |view| view.nodes[0].is_leader() && is_matched(view, 0, 3, 2));
    assert_eq!(claim(&run, "entry 2", "copies-missing"), None);
}

#[test]
fn a_stale_leader_can_still_append_and_then_win() {
    // Entry 1 of term 2 is in every log that could win now. But n5 still leads term 3.
    let given = ["n1", "n2", "n3", "n4"]
        .map(|node| format!("[given.{node}]\nterm = 2\nlog = '{}'\n", if node < "n3" { "2" } else { "" }));
    let script = "partition n1 n2 | n3 n4 n5\ntimeout n5\nsettle\nexpect term n5 = 3\nexpect leader n5\n\
                  partition n1 n2 n3 n4 | n5\ntimeout n1\nsettle\ntimeout n1\nsettle\nexpect leader n1\nexpect log n4 = 2";
    let run = play(&scenario(&format!("num_nodes = 5\nnoop = false\nscript = '''\n{script}\n'''\n{}", given.concat())))
        .into_cluster();
    let claim = claim(&run, "entry n1 1", "can-be-overwritten").expect("a schedule");
    assert_eq!(json!(claim.values)["node"], "n5");
    assert!(claim.schedule.iter().any(|step| step.starts_with("put ")), "{claim:?}");
}

#[test]
fn the_repair_for_an_emptied_follower_works() {
    let mut run = run_script("num_nodes=3", "timeout n2\nat 100ms put c1 k v\nat 400ms crash n1");
    apply_all(&mut run, &["wipe n1", "restart n1"]);
    run.advance(Span::secs(2)).expect("time advances");
    for step in ["tell n2 remove n1", "tell n2 add n1"] {
        run.apply(step).expect("a valid step");
        run.advance(Span::millis(300)).expect("time advances");
    }
    assert_eq!(run.view(None).nodes[0].node.committed, 4);
}
