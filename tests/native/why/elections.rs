//! Which nodes would win an election.

use raft_playground::internals::methods::*;
use raft_playground::playground::Playground;
use raft_playground::scenario::shipped;

use super::{first_moment, run_script, shipped_run};
use crate::common::clusters::cluster_after;

/// The nodes that would win an election, such as `n1 n3`.
fn winners(run: &Playground) -> String {
    let wins = run.candidacies().into_iter().filter(|candidacy| candidacy.wins);
    wins.map(|candidacy| candidacy.node.to_string()).collect::<Vec<_>>().join(" ")
}

#[test]
fn a_node_wins_an_election_if_a_majority_has_no_newer_log() {
    // n3 lacks the last entry, which n1 and n2 have.
    let script = "timeout n1\nsettle\ncut n1--n3\nput c1 x 1 to n1\nsettle\nheal\ncrash n1";
    let run = run_script("num_nodes=3", script);
    assert_eq!(winners(&run), "n2");
}

#[test]
fn a_node_can_overtake_a_candidate_unless_its_log_is_shorter() {
    // n5 has just asked for votes. n2 and n3 could still overtake it, and n4, whose log is shorter, could not.
    let run = first_moment(shipped_run("figure_8_overwritten"), |view| {
        !view.nodes[0].up && view.nodes[4].node.role == "candidate"
    });
    assert_eq!(winners(&run), "n2 n3 n5");
}

#[test]
fn an_answer_about_elections_warns_of_entries_that_are_on_their_way() {
    let script = "timeout n1\nsettle\nput c1 x 7 to n1\ndeliver c1->n1 request";
    let warns = |script: &str| {
        let claims = run_script("num_nodes=3", script).explain("elections").expect("an answer").claims;
        claims.iter().any(|claim| claim.kind == "entries-under-way")
    };
    assert!(warns(script));
    assert!(!warns(&format!("{script}\nsettle")));
}

#[test]
fn whether_a_node_wins_is_what_happens_if_its_timer_fires() {
    for (name, _) in shipped() {
        let run = shipped_run(name);
        for candidacy in run.candidacies().iter().filter(|candidacy| !candidacy.wins) {
            assert!(!candidacy.reasons.is_empty(), "{name}: {} loses without a reason", candidacy.node);
        }
    }
    // All of five nodes can reach each other: each wins, also against the current leader.
    let mut run = cluster_after("", 500);
    assert_eq!(winners(&run), "n1 n2 n3 n4 n5");
    run.apply("partition n1 n5 | n2 n3 n4").expect("a valid step");
    assert_eq!(winners(&run), "n2 n3 n4 n5", "n5 still leads");
    let run = cluster_after("pre_vote=true", 500);
    assert_eq!(winners(&run), "n5", "with pre-vote, a leader that was heard recently stays");
}
