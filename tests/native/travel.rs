//! Time travel: a run can go to each of its moments again, a change in the past starts a new branch, and no branch is
//! lost.

use proptest::prelude::*;
use raft_playground::internals::methods::*;
use raft_playground::internals::playground::timeline::Strip;
use raft_playground::internals::scenario::SeekTarget;
use raft_playground::playground::Playground;
use raft_playground::playground::view::View;
use raft_playground::scenario::Scenario;
use raft_playground::types::{Span, Time};

use crate::common::clusters::{advance, apply_all, cluster, cluster_after, protocols, start};
use crate::common::seeded::seeded;
use crate::common::settings::settings;
use crate::common::views::{assert_same_view, view_of_moment};

fn seek_millis(run: &mut Playground, millis: u64) {
    run.seek_time(Time::START + Span::millis(millis)).expect("time travel");
}

// ------------------------------------------------------------------------------------------------ moments

#[test]
fn a_run_can_go_from_any_event_to_any_other() {
    for protocol in protocols() {
        let mut run = cluster(&format!("protocol={protocol} seed=3 traffic=true"));
        let mut views = vec![view_of_moment(&run)];
        for _ in 0..300 {
            run.step().expect("an event that is due is possible");
            views.push(view_of_moment(&run));
        }
        for index in [300, 0, 299, 150, 151, 1, 297, 2, 300, 299] {
            run.seek(index as u64).expect("a moment of this run");
            assert_same_view(&view_of_moment(&run), &views[index], &format!("{protocol}, event {index}"));
        }
        for index in (0..299).rev() {
            run.seek(run.steps() - 1).expect("time travel");
            assert_same_view(&view_of_moment(&run), &views[index], protocol);
        }
        assert_eq!(run.steps(), 0, "this is the start");
    }
}

#[test]
fn a_long_run_can_go_to_any_moment() {
    let mut run = cluster("seed=5 traffic=true");
    let mut seen = Vec::new();
    for _ in 0..40 {
        advance(&mut run, 1_700);
        seen.push((run.exact_moment(), view_of_moment(&run)));
    }
    assert!(run.steps() > 20_000, "only {} events", run.steps());
    for index in 0..seen.len() {
        let (moment, view) = &seen[index * 17 % seen.len()];
        run.seek_time(moment.at).expect("time travel");
        assert_eq!(run.exact_moment(), *moment);
        assert_same_view(&view_of_moment(&run), view, "in a long run");
        let numbers: Vec<u64> = run.events(0).into_iter().map(|line| line.number).collect();
        assert_eq!(numbers.last(), Some(&view.event_count), "the latest events are available");
        assert!(numbers.len() > 50, "only {} events", numbers.len());
    }
}

#[test]
fn a_run_can_go_to_the_next_and_the_previous_key_event() {
    let mut run = start(&Scenario { settings: settings("seed=9"), ..Scenario::default() });
    assert!(run.seek_to(SeekTarget::NextKeyEvent).expect("time advances"), "a node is elected");
    let strip = run.cluster().strip(100);
    assert_eq!((strip.key_events.len(), run.cluster().steps()), (1, strip.key_events[0].steps));
    let election = run.cluster().exact_moment();
    run.cluster_mut().apply("crash n1").expect("a valid step");
    assert!(run.seek_to(SeekTarget::NextKeyEvent).expect("time advances"));
    let marks = run.cluster().strip(1_000_000).key_events.len();
    assert!(marks >= 3, "only {marks} key events");
    while run.cluster().exact_moment() != election {
        assert!(run.seek_to(SeekTarget::PreviousKeyEvent).expect("time travel"));
    }
    run.seek_to(SeekTarget::PreviousKeyEvent).expect("time travel");
    assert_eq!(run.cluster().steps(), 0, "it goes to the start");
}

#[test]
fn a_short_strip_groups_key_events_of_the_same_kind() {
    let mut run = cluster("seed=6 traffic=true");
    run.advance(Span::secs(20)).expect("time advances");
    let (long, short) = (run.strip(100_000), run.strip(10));
    // There are five kinds of key events.
    assert!(short.key_events.len() <= 10 * 5 && short.key_events.len() < long.key_events.len());
    let total = |strip: &Strip| strip.key_events.iter().map(|mark| mark.count).sum::<u64>();
    assert_eq!(total(&long), total(&short));
    assert!(!short.epochs.is_empty() && short.epochs.is_sorted_by_key(|epoch| epoch.at));
    assert_eq!(short.end, run.moment().at);
}

// ------------------------------------------------------------------------------------------------ branches

#[test]
fn a_step_in_the_past_starts_a_branch_and_keeps_the_original_run() {
    let mut run = cluster_after("seed=7", 1_000);
    apply_all(&mut run, &["crash n1"]);
    advance(&mut run, 1_000);
    let (original, hash) = (run.current_branch(), run.hash());
    seek_millis(&mut run, 500);
    let (now, steps) = (run.moment().at, run.steps());
    apply_all(&mut run, &["crash n2"]);
    assert_ne!(run.current_branch(), original);
    assert_eq!(run.script().len(), 1, "the crash of n1 is only on the original branch");
    let cards = run.branches();
    let names: Vec<&str> = cards.iter().map(|card| card.name.as_str()).collect();
    assert_eq!(names, ["first run", "crash n2 at 500ms"]);
    assert_eq!((cards[1].parent, cards[1].fork, cards[1].fork_steps), (Some(original), now, steps));
    run.switch(original).expect("the branch exists");
    assert_eq!(run.moment().at, now, "the time stays the same");
    seek_millis(&mut run, 2_000);
    assert_eq!((run.hash(), run.is_live()), (hash, true));
}

#[test]
fn a_refused_step_in_the_past_starts_no_branch() {
    let mut run = cluster_after("seed=7", 1_000);
    seek_millis(&mut run, 300);
    let before = run.view(None);
    run.apply("restart n1").expect_err("n1 is running");
    assert_eq!(run.view(None), before);
    assert_eq!(run.branches().len(), 1);
}

#[test]
fn a_step_in_the_past_starts_no_branch_if_nothing_happened_later() {
    let mut run = cluster_after("protocol=single_server", 9_000);
    seek_millis(&mut run, 2_000);
    apply_all(&mut run, &["put c1 a val_1"]);
    assert_eq!((run.branches().len(), run.end().1), (1, Time::START + Span::secs(2)));
}

#[test]
fn undo_removes_one_step_after_another_and_redo_restores_them() {
    let mut run = cluster("seed=2");
    let mut before_step = Vec::new();
    for step in ["crash n1", "crash n2", "restart n1"] {
        advance(&mut run, 400);
        before_step.push((run.exact_moment(), run.hash()));
        apply_all(&mut run, &[step]);
    }
    advance(&mut run, 400);
    let end = (run.exact_moment(), run.hash(), run.current_branch());
    for expected in before_step.iter().rev() {
        run.undo().expect("a step to undo");
        assert_eq!((run.exact_moment(), run.hash()), *expected);
    }
    let refused = run.undo().expect_err("no step is left").to_string();
    assert_eq!(refused, "there is nothing to undo before this moment");
    // Redo also works after time has advanced.
    advance(&mut run, 100);
    for _ in 0..3 {
        run.redo().expect("a step to redo");
    }
    assert_eq!((run.exact_moment(), run.hash(), run.current_branch()), end);
    assert!(run.redo().is_err());
    assert_eq!(run.branches().len(), 1, "the branches of undo are gone");

    run.undo().expect("a step to undo");
    apply_all(&mut run, &["pause n3"]);
    assert!(run.redo().is_err(), "another step was applied");
    assert_eq!(run.branches().len(), 2, "the undone steps are still on their branch");
}

#[test]
fn branches_can_be_renamed_compared_and_deleted() {
    let mut run = cluster_after("seed=4", 1_000);
    apply_all(&mut run, &["crash n1"]);
    advance(&mut run, 1_000);
    seek_millis(&mut run, 600);
    apply_all(&mut run, &["put c1 a val_1"]);
    advance(&mut run, 1_000);
    let (first, second) = (run.branches()[0].id, run.branches()[1].id);

    run.rename(second, "  with a key ").expect("a valid name");
    assert_eq!(run.branches()[1].name, "with a key");
    assert!(run.rename(second, &"x".repeat(61)).is_err(), "the name is too long");
    assert!(run.rename(99, "x").is_err(), "there is no such branch");

    let difference = run.compare(first, second).expect("both branches exist");
    assert_eq!(difference.number, run.branches()[1].fork_steps + 1);
    let (left, right) = (difference.left.expect("a next event"), difference.right.expect("a next event"));
    assert!(!left.by_hand && right.by_hand, "{left:?} {right:?}");
    assert_eq!(right.step, "put c1 a val_1");
    let same = run.compare(first, first).expect("the branch exists");
    assert_eq!((same.left, same.right, same.differences), (None, None, Vec::new()));

    assert!(run.delete(second).is_err(), "it is the current branch");
    run.delete(first).expect("another branch");
    assert_eq!(run.branches().len(), 1);
    assert_eq!(run.branches()[0].parent, None);
    // The other branch still has its whole past.
    run.seek(3).expect("a moment of this branch");
    run.seek(run.end().0).expect("a moment of this branch");
}

#[test]
fn a_comparison_of_branches_lists_the_differences_of_each_node() {
    let mut run = cluster_after("seed=4", 1_000);
    let fork = run.steps();
    run.step().expect("an event that is due is possible");
    run.seek(fork).expect("a moment of this run");
    apply_all(&mut run, &["crash n1"]);
    let difference = run.compare(1, 2).expect("both branches exist");
    let rows: Vec<String> = difference
        .differences
        .iter()
        .map(|row| format!("{} {}: {} | {}", row.node, row.what, row.left, row.right))
        .collect();
    assert!(rows.contains(&"n1 machine: runs | crashed".to_string()), "{rows:?}");
}

// ------------------------------------------------------------------------------------------------ random actions

/// Something that a user does.
#[derive(Clone, Debug)]
enum UserAction {
    Advance(u64),
    /// Advances by this number of events.
    Events(u8),
    StepBack,
    Seek(u64),
    SeekTime(u64),
    /// Applies one of [`STEPS`].
    Apply(usize),
    Undo,
    Redo,
    Switch(usize),
    SeekPreviousKeyEvent,
}

fn user_actions() -> impl Strategy<Value = Vec<UserAction>> {
    let action = prop_oneof![
        2 => (1_u64..200_000).prop_map(UserAction::Advance),
        2 => (1_u8..12).prop_map(UserAction::Events),
        1 => Just(UserAction::StepBack),
        1 => (0_u64..400).prop_map(UserAction::Seek),
        1 => (0_u64..900_000).prop_map(UserAction::SeekTime),
        4 => (0..STEPS.len()).prop_map(UserAction::Apply),
        1 => Just(UserAction::Undo),
        1 => Just(UserAction::Redo),
        1 => (0_usize..8).prop_map(UserAction::Switch),
        1 => Just(UserAction::SeekPreviousKeyEvent),
    ];
    proptest::collection::vec(action, 1..60)
}

/// Several of these steps make events due at the same time.
const STEPS: &[&str] = &[
    "align",
    "spread",
    "crash n1",
    "crash n2",
    "restart n1",
    "restart n2",
    "pause n3",
    "resume",
    "isolate n4",
    "cut n1--n2",
    "heal",
    "put c1 a val_1",
    "put c2 a val_2",
    "get c3 a",
    "disk all 0ms..5ms",
    "disk all 3ms",
    "latency all 10ms",
    "traffic on",
];

/// Does what is possible.
fn act(run: &mut Playground, action: &UserAction) {
    let (end_steps, end) = run.end();
    match action {
        UserAction::Advance(micros) => drop(run.advance(Span(*micros))),
        UserAction::Events(count) => (0..*count).for_each(|_| drop(run.step())),
        UserAction::StepBack => drop(run.seek(run.steps().saturating_sub(1))),
        UserAction::Seek(steps) => drop(run.seek((*steps).min(end_steps))),
        UserAction::SeekTime(at) => drop(run.seek_time(Time(*at).min(end))),
        UserAction::Apply(index) => drop(run.apply(STEPS[*index])),
        UserAction::Undo => drop(run.undo()),
        UserAction::Redo => drop(run.redo()),
        UserAction::Switch(index) => {
            let branches = run.branches();
            drop(run.switch(branches[index % branches.len()].id));
        }
        UserAction::SeekPreviousKeyEvent => drop(run.previous_key_event().map(|steps| run.seek(steps))),
    }
}

proptest! {
    #![proptest_config(seeded(200))]

    #[test]
    fn the_recorded_steps_of_a_moment_lead_from_the_start_to_this_moment(
        seed in 0_u64..50,
        actions in user_actions(),
    ) {
        let mut run = cluster(&format!("seed={seed}"));
        for action in &actions {
            act(&mut run, action);
            let branches = run.branches();
            prop_assert!(branches.iter().filter(|card| card.current).count() == 1);
            prop_assert!(run.steps() <= run.end().0 && run.moment().at <= run.end().1);
            for card in &branches {
                let has_parent = |parent| branches.iter().any(|other| other.id == parent);
                prop_assert!(card.parent.is_none_or(has_parent));
            }
        }
        let mut replay = cluster(&format!("seed={seed}"));
        for recorded in run.script() {
            // A saved run has the moment as a text.
            let moment = recorded.when.to_string().parse().expect("a valid moment");
            replay.advance_to(moment).expect("the replay has the same moment");
            replay.apply_step(recorded.step.clone()).expect("the step is possible again");
        }
        replay.advance_to(run.exact_moment()).expect("the replay has the same moment");
        let views: [View; 2] = [&replay, &run].map(view_of_moment);
        assert_same_view(&views[0], &views[1], "from the start");
    }
}

/// All election timers fire at the same time, and the crash comes between two of them or after the last one.
#[test]
fn a_recorded_moment_shows_between_which_events_of_the_same_time_a_step_came() {
    let [between, after] = [4, 5].map(|events| {
        let mut run = cluster("");
        apply_all(&mut run, &["align"]);
        act(&mut run, &UserAction::Events(events));
        apply_all(&mut run, &["crash n5"]);
        advance(&mut run, 300);
        run
    });
    assert_eq!([&between, &after].map(|run| run.script()[1].when.to_string()), ["183.389ms#5", "183.389ms"]);
    assert_ne!(between.hash(), after.hash());
}
