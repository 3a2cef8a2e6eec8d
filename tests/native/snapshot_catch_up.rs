//! A follower that needs a snapshot returns to replication while clients keep writing, because the leader keeps the
//! entries after that snapshot.

use raft_playground::internals::methods::*;
use raft_playground::playground::Playground;
use raft_playground::types::Time;

use crate::common::clusters::play_script;

/// n3 returns at 8s, behind a link on which a snapshot takes longer than the leader needs for its next one.
fn return_over_slow_link(settings: &str, rest: &str) -> Playground {
    let settings = format!("num_nodes=3 num_clients=9 preset=practice election=2s..4s {settings}");
    let script = "at 2001ms tell n1 campaign\nat 2500ms crash n3\nlatency n1--n3 400ms\ntraffic on\nat 8s restart n3";
    play_script(&settings, &format!("{script}\n{rest}"))
}

/// How many entries the leader has in its log although its snapshot covers them.
fn kept_entries(run: &Playground) -> u64 {
    let leader = run.view_without_messages(None).nodes.swap_remove(0).node;
    leader.snapshot.expect("a snapshot").slot + 1 - leader.first_slot
}

/// The state of n3 at the leader, and the leader's [`kept_entries`], in each tenth of a second until `end`.
fn watch_until(run: &mut Playground, end: Time) -> Vec<(&'static str, u64)> {
    let mut seen = Vec::new();
    for at in (run.moment().at.0..=end.0).step_by(100_000) {
        while run.step_until(Time(at)).expect("time advances") {}
        let state = run.view_without_messages(None).nodes[0].node.peers[1].state;
        seen.push((state, kept_entries(run)));
    }
    seen
}

#[test]
fn a_follower_returns_to_replication_and_stays_there() {
    // With the small window, the leader compacts again before it has sent all the entries that it kept.
    for settings in ["", "window=2"] {
        let mut run = return_over_slow_link(settings, "at 20s");
        let seen = watch_until(&mut run, Time(30_000_000));
        assert!(seen.iter().all(|(state, _)| *state == "replicate"), "{settings}: {seen:?}");
    }
}

#[test]
fn the_leader_keeps_no_more_than_usual_once_the_follower_has_caught_up() {
    let run = return_over_slow_link("", "at 10s latency n1--n3 1ms\nat 16s expect state n1 n3 = replicate");
    assert_eq!(kept_entries(&run), 10);
}

#[test]
fn the_leader_keeps_nothing_for_a_follower_that_has_gone_silent() {
    // It counts as silent after four election timeouts of 4s.
    let mut run = return_over_slow_link("", "at 9500ms expect state n1 n3 = snapshot\ncrash n3\nat 25s");
    assert!(kept_entries(&run) > 500, "only {} entries while n3 may still answer", kept_entries(&run));
    watch_until(&mut run, Time(29_000_000));
    assert_eq!(kept_entries(&run), 10);
}

#[test]
fn the_leader_keeps_entries_only_up_to_a_limit() {
    // Such small parts take minutes, and n3 answers all the time.
    let most_kept = |window_bytes: u64| {
        let mut run = return_over_slow_link(&format!("chunk=1 window_bytes={window_bytes}"), "");
        let seen = watch_until(&mut run, Time(24_000_000));
        assert_eq!(seen.last(), Some(&("snapshot", 10)), "the leader has given up on these entries");
        seen.iter().map(|(_, kept)| *kept).max().expect("some moments")
    };
    // A hundred entries, the distance between two snapshots, have about 3,500 bytes. The limit is a little
    // more than twice the window.
    assert_eq!([most_kept(3_000), most_kept(7_000)], [100, 400]);
}

#[test]
fn the_explanation_of_a_follower_names_its_snapshots() {
    let run = return_over_slow_link("keep_needed_entries=false", "at 20s expect state n1 n3 = snapshot");
    let reasons = run.explanations().expect("a run repeats").facts("node n3").expect("an answer").answer.reasons;
    for expected in ["n1 is sending n3 a snapshot", "snapshots, and stored no entry", "n3 installs n1's snapshot"] {
        assert!(reasons.iter().any(|reason| reason.text.contains(expected)), "{expected}: {reasons:?}");
    }
}
