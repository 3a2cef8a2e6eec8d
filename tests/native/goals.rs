//! Tasks in scenarios: the learner must reach a goal, and the file contains a solution.
//!
//! `scenarios.rs` plays all shipped scenarios. That fails if a solution does not reach its goal.

use raft_playground::internals::methods::*;
use raft_playground::internals::scenario::{GoalCard, SeekTarget};
use raft_playground::scenario::{Run, Scenario, shipped};

use crate::common::clusters::{open_run, scenario, script, seek, shipped_scenario, start};

fn goal(run: &Run) -> GoalCard {
    run.goal().expect("the run has come to its task")
}

/// Opens a shipped task, and plays it until the learner must act.
fn open(name: &str) -> Run {
    let mut run = start(&shipped_scenario(name));
    let mut next = 0;
    while run.goal().is_none() {
        seek(&mut run, SeekTarget::Scene, u64::MAX);
        assert!(run.script_position().next > next, "{name} has no task: {:?}", run.script_position());
        next = run.script_position().next;
    }
    run
}

#[test]
fn every_task_has_hints_and_a_solution() {
    let mut count = 0;
    for (name, text) in shipped().iter().filter(|(_, text)| text.contains("\ngoal ")) {
        count += 1;
        let run = open(name);
        let GoalCard { missing, hints, has_solution, shows_solution, .. } = goal(&run);
        assert!(missing.is_some() && hints.len() >= 2 && has_solution && !shows_solution, "{name}");
        let solution = text.lines().skip_while(|line| *line != "solution").skip(1);
        for line in solution.filter(|line| line.starts_with("say ")) {
            assert!(!run.story().lines.iter().any(|shown| shown == line), "{name} shows its solution: {line}");
        }
    }
    assert!(count >= 12, "{count} tasks");
}

#[test]
fn a_learner_solves_a_task_and_starts_again() {
    let mut run = open("task_election");
    run.cluster_mut().apply("timeout n5").expect("a timer");
    assert!(goal(&run).missing.is_some(), "n5 has only asked for votes");
    seek(&mut run, SeekTarget::NextKeyEvent, u64::MAX);
    assert_eq!(goal(&run).missing, None);

    run.restart_goal().expect("a start");
    assert!(goal(&run).missing.is_some());
    run.cluster_mut().redo().expect("the learner's own steps are kept");
    assert_eq!(goal(&run).missing, None);
}

#[test]
fn the_next_key_event_can_be_the_moment_at_which_the_goal_is_reached() {
    let mut run = open("task_majority");
    for step in ["crash n3", "crash n4", "crash n5", "put c1 y 2 to n1"] {
        run.cluster_mut().apply(step).expect(step);
    }
    let start = run.cluster().moment().at;
    seek(&mut run, SeekTarget::NextKeyEvent, u64::MAX);
    assert_eq!(goal(&run).missing, None);
    assert_eq!(run.cluster().moment().at.since(start).to_string(), "2s");
}

#[test]
fn a_solution_plays_only_after_the_learner_has_asked_for_it() {
    let mut run = open("task_election");
    let lines = run.story().lines.len();
    let later = run.cluster().moment().at + "1s".parse().expect("a span");
    seek(&mut run, SeekTarget::Until(later), u64::MAX);
    run.cluster_mut().apply("crash n1").expect("a crash");
    assert!(!goal(&run).shows_solution);

    run.show_solution().expect("a solution");
    assert!(run.story().lines.len() > lines && goal(&run).shows_solution);
    while run.script_position().next < run.story().lines.len() as u64 {
        seek(&mut run, SeekTarget::Scene, u64::MAX);
    }
    assert_eq!((run.failure(), goal(&run).missing), (None, None));

    // A saved solution opens at the same moment, and does not rest at the task.
    assert_eq!(open_run(&scenario(&run.saved().to_string())).cluster().hash(), run.cluster().hash());

    run.restart_goal().expect("a start");
    assert!(!goal(&run).shows_solution && goal(&run).missing.is_some() && run.story().lines.len() == lines);
}

#[test]
fn a_task_is_not_solved_with_too_many_steps() {
    let mut run = open("task_no_majority");
    for node in ["n3", "n4"] {
        run.cluster_mut().apply(&format!("restart {node}")).expect("a restart");
    }
    seek(&mut run, SeekTarget::NextKeyEvent, u64::MAX);
    let GoalCard { missing, limits, .. } = goal(&run);
    assert_eq!((limits[0].used, limits[0].most), (2, 1));
    assert_eq!(missing.as_deref(), Some("there were 2 steps, and the limit is 1"));
}

#[test]
fn errors_in_a_task_say_what_to_write() {
    let errors = [
        ("goal leader n1", "`goal` is not complete: expected `goal \"Make n5 the leader.\" leader n5`"),
        (
            "goal \"Win.\" leader n1 or leader n2",
            "unexpected `or leader n2` in a goal: expected `and` or the end of the line",
        ),
        ("goal \"Win.\" leader n9", "n9"),
        ("goal \"Win.\" leader n1\ngoal \"Lose.\" no leader", "a scenario can have only one `goal`: remove this one"),
        ("limit 2 crash", "`limit 2 crash` needs a goal: add a `goal` line above it"),
        (
            "goal \"Win.\" leader n1\nlimit two crash",
            "invalid limit `two`: expected a whole number, as in `limit 2 crash`",
        ),
        ("goal \"Win.\" leader n1\nlimit 2 say", "cannot limit `say`: expected `steps` or the first word of a step"),
        ("goal \"Win.\" leader n1\nhint", "hint"),
        ("goal \"Win.\" leader n1\nsolution now", "unexpected text after `solution`: put it on a line by itself"),
    ];
    for (script, expected) in errors {
        let error = Scenario::parse(&format!("script = '''\n{script}\n'''\n")).expect_err(script).to_string();
        assert!(error.contains(expected), "{script}\n{error}");
    }
    let unsolved = script("", "timeout n1; goal \"Win.\" leader n2; solution; timeout n3");
    let failure = start(&unsolved).play(&mut |_| ()).expect_err("n2 does not lead").to_string();
    assert!(failure.contains("`goal \"Win.\"` does not hold"), "{failure}");
}
