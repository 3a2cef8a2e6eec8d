//! Scenarios in the page: a user plays them, goes back, makes changes, saves and opens them again.

use raft_playground::internals::methods::*;
use raft_playground::internals::scenario::{Line, ReplayCheck, ScriptAction, ScriptPosition, SeekTarget, StepOutcome};
use raft_playground::scenario::{Run, Scenario, shipped};
use raft_playground::types::{Span, Time};

use crate::common::clusters::{fixed_scenario, open_run, play, scenario, seek, start};
use crate::common::settings::settings;
use crate::common::views::{assert_same_view, view_of_moment};

/// How many lines of the script are left. The solution of a task does not play by itself.
fn lines_left(run: &Run) -> u64 {
    run.story().lines.len() as u64 - run.script_position().next
}

/// Plays a scenario to its end, as a user does who always asks for the next event.
fn play_by_hand(run: &mut Run) {
    while lines_left(run) > 0 && run.script_position().failed.is_none() {
        assert!(run.step(), "the script has not ended");
    }
}

#[test]
fn every_shipped_scenario_gives_the_same_run_by_hand_and_after_a_seek() {
    for (name, text) in shipped() {
        let scenario = scenario(text);
        let mut run = open_run(&scenario);
        play_by_hand(&mut run);
        assert_eq!(run.script_position().failed, None, "{name}");
        let mut automatic = start(&scenario);
        while lines_left(&automatic) > 0 {
            automatic.step_until(Time::END, &mut |_| ()).expect("every expectation holds");
        }
        let (end, hash) = (automatic.cluster().exact_moment(), automatic.cluster().hash());
        // The run by hand can have advanced a little further.
        run.cluster_mut().seek_moment(end).expect("a moment of this run");
        assert_eq!(run.cluster().hash(), hash, "{name}");
        // From the start, the run replays without the script.
        run.cluster_mut().seek(0).expect("the start");
        while run.cluster().steps() < end.steps.unwrap_or(0) {
            let outcome = run.step_until(Time::END, &mut |_| ()).expect("the replay cannot fail");
            assert_eq!(outcome, StepOutcome::Event, "{name}: a line was played twice");
        }
        assert_eq!(run.cluster().hash(), hash, "{name}");
        assert_eq!(run.cluster().branches().len(), 1, "{name}");
    }
}

// ------------------------------------------------------------------------------------------------ saving

#[test]
fn a_run_that_is_saved_at_any_moment_opens_there_and_continues_in_the_same_way() {
    for (name, text) in shipped() {
        let mut run = open_run(&scenario(text));
        play_by_hand(&mut run);
        let (end, hash) = (run.cluster().exact_moment(), run.cluster().hash());
        for part in [0, 1, 2, 3] {
            let steps = end.steps.unwrap_or(0) * part / 3;
            run.cluster_mut().seek(steps).expect("a moment of this run");
            let saved = run.saved();
            let parsed = scenario(&saved.to_string());
            assert_eq!(parsed, saved, "{name}");
            let mut opened = open_run(&parsed);
            assert_eq!(opened.replay_check(), Some(ReplayCheck::Same), "{name} at event {steps}");
            let views = [&opened, &run].map(|run| view_of_moment(run.cluster()));
            assert_same_view(&views[0], &views[1], &format!("{name} at event {steps}"));
            while opened.cluster().steps() < end.steps.unwrap_or(0) {
                assert!(opened.step(), "{name}");
            }
            assert_eq!(opened.cluster().hash(), hash, "{name} from event {steps} on");
        }
    }
}

#[test]
fn a_saved_run_includes_the_steps_of_the_user() {
    let mut run = start(&fixed_scenario("leader_crash"));
    run.advance(Span::millis(100)).expect("time advances");
    run.cluster_mut().apply("put c1 zebra 1").expect("a valid step");
    play_by_hand(&mut run);
    let saved = run.saved().to_string();
    assert_eq!(open_run(&scenario(&saved)).cluster().hash(), run.cluster().hash());
    assert!(saved.contains("at 100ms put c1 zebra 1"), "{saved}");
}

/// A script with texts for readers.
const STORY: &str = "num_nodes = 3
script = '''
say \"n1 asks for votes.\"
note \"Ask who will win.\"
timeout n1
settle
say write \"A client writes \"1\".\"
put c1 a 1 to leader
when answered c1 1 note \"It has its answer.\"
at 2s say \"The end.\"
'''";

#[test]
fn texts_for_readers_change_nothing_in_the_run_and_are_saved_with_it() {
    let is_text = |line: &&Line| line.action.as_ref().is_some_and(ScriptAction::is_text);
    let texts = |scenario: &Scenario| scenario.script.iter().filter(is_text).cloned().collect::<Vec<_>>();
    let story = scenario(STORY);
    assert_eq!(texts(&story).len(), 5);
    let mut without_texts = story.clone();
    for line in &mut without_texts.script {
        line.action = line.action.take().filter(|action| !action.is_text());
    }
    without_texts.script.retain(|line| line.wait.is_some() || line.action.is_some());
    assert_eq!(play(&story).cluster().hash(), play(&without_texts).cluster().hash());

    let mut run = start(&story);
    play_by_hand(&mut run);
    assert_eq!(run.script_position().failed, None);
    let saved = scenario(&run.saved().to_string());
    assert_eq!(texts(&saved), texts(&story));
    assert_eq!(open_run(&saved).cluster().hash(), run.cluster().hash());
}

#[test]
fn a_scene_ends_before_the_next_line_that_starts_with_say() {
    let mut run = start(&scenario(STORY));
    let mut play_scene = || {
        seek(&mut run, SeekTarget::Scene, 10);
        run.script_position().next
    };
    assert_eq!([play_scene(), play_scene()], [4, 8]);
}

#[test]
fn all_branches_can_be_saved_and_imported_again() {
    let mut run = start(&fixed_scenario("partition"));
    while run.cluster().moment().at < Time::START + Span::secs(1) {
        assert!(run.step(), "the script has not ended");
    }
    run.cluster_mut().seek_time(Time::START + Span::millis(300)).expect("time travel");
    run.cluster_mut().apply("crash n2").expect("a valid step");
    run.advance(Span::millis(200)).expect("time advances");
    run.cluster_mut().seek_time(Time::START + Span::millis(350)).expect("time travel");
    run.cluster_mut().apply("put c1 zebra 1").expect("a valid step");
    run.cluster_mut().rename(2, "without n2").expect("a valid name");
    run.advance(Span::millis(100)).expect("time advances");

    let cards = run.cluster().branches();
    let names: Vec<&str> = cards.iter().map(|card| card.name.as_str()).collect();
    assert_eq!(names, ["first run", "without n2", "put c1 zebra 1 at 350ms"]);
    let mut branches = Vec::new();
    for card in &cards {
        run.cluster_mut().switch(card.id).expect("a listed branch");
        run.cluster_mut().seek_time(card.end).expect("its end");
        branches.push(scenario(&run.saved().to_string()));
    }
    let mut opened = open_run(&branches[2]);
    for index in [0, 1] {
        opened.import_branch(&branches[index], names[index]).expect("it has the same settings");
    }
    assert_eq!(opened.cluster().hash(), run.cluster().hash());
    let ends = |run: &Run| {
        let mut ends: Vec<_> = run.cluster().branches().into_iter().map(|card| (card.end, card.end_steps)).collect();
        ends.sort();
        ends
    };
    assert_eq!(ends(&opened).len(), 3);
    assert_eq!(ends(&opened), ends(&run));
    let cards = opened.cluster().branches();
    let imported = cards.iter().find(|card| card.name == "without n2").expect("the imported branch");
    assert!(imported.parent.is_some() && imported.fork_steps > 0, "{imported:?}");

    // The script continues at the same line.
    opened.cluster_mut().switch(imported.id).expect("the imported branch");
    run.cluster_mut().switch(2).expect("the original branch");
    let position = |run: &Run| (lines_left(run), run.script_position().failed);
    assert_eq!(position(&opened), position(&run));

    let other = Scenario { settings: settings("seed=99"), ..Scenario::default() };
    assert!(opened.import_branch(&other, "another").is_err(), "it has another seed");
}

#[test]
fn a_saved_run_that_no_longer_replays_exactly_opens_at_the_same_time() {
    let open = |text: &str| {
        let mut run = start(&scenario(text));
        seek(&mut run, SeekTarget::Opening, 10);
        (run.replay_check(), run.cluster().moment().at)
    };
    let second = Time::START + Span::secs(1);
    assert_eq!(open("opens_at = \"1s\""), (None, second), "a time without a hash does not come from a saved run");
    assert_eq!(open("opens_at = \"1s\"\nopens_hash = \"0123456789abcdef\""), (Some(ReplayCheck::Differs), second));
    let mut run = start(&Scenario::default());
    run.advance(Span::secs(1)).expect("time advances");
    let steps = run.cluster().steps();
    let without_hash = format!("traffic = false\nopens_at = \"1s#{steps}\"");
    assert_eq!(open(&without_hash), (Some(ReplayCheck::Unknown), second));
    for impossible in ["1s#1", "1s#99999"] {
        assert_eq!(open(&format!("opens_at = \"{impossible}\"")), (Some(ReplayCheck::Differs), second), "{impossible}");
    }
}

// ------------------------------------------------------------------------------------------------ failures and seeks

#[test]
fn a_failed_script_stops_and_can_continue_after_a_seek_back() {
    let text = "num_nodes = 3\nscript = '''\nwhen leader\nexpect commit n1 = 99\ncrash n1\n'''";
    let mut run = start(&scenario(text));
    run.advance(Span::secs(2)).expect("time advances");
    let ScriptPosition { next, failed, .. } = run.script_position();
    let failed = failed.expect("the expectation does not hold");
    assert!(failed.contains("`expect commit n1 = 99` does not hold"), "{failed}");
    assert_eq!(next, 1);
    assert!(run.cluster().moment().at >= Time::START + Span::secs(2), "the cluster keeps running");
    run.cluster_mut().seek(0).expect("the start");
    assert_eq!(run.script_position().failed, None);

    // An expectation after a step is checked before the next event.
    let mut run = start(&scenario("script = '''\ntimeout n1\nexpect leader n1\n'''"));
    assert!(run.step());
    assert_eq!((run.cluster().steps(), run.script_position().failed.is_some()), (1, true));
}

#[test]
fn the_result_of_a_seek_does_not_depend_on_the_size_of_its_slices() {
    for (name, text) in shipped().iter().step_by(7) {
        let results = [1, 13, u64::MAX].map(|slice| {
            let mut run = start(&scenario(text));
            let mut moments = Vec::new();
            let targets = [
                SeekTarget::Event,
                SeekTarget::Story,
                SeekTarget::NextKeyEvent,
                SeekTarget::Time(Time::START + Span::secs(3)),
                SeekTarget::PreviousKeyEvent,
            ];
            for target in targets.into_iter().cycle().take(20) {
                seek(&mut run, target, slice);
                moments.push((run.cluster().exact_moment(), run.cluster().hash(), run.script_position().next));
            }
            moments
        });
        assert_eq!(results[0], results[2], "{name}");
        assert_eq!(results[1], results[2], "{name}");
    }
}

#[test]
fn a_cancelled_seek_changes_nothing() {
    let targets = [SeekTarget::Time(Time::START + Span::secs(9)), SeekTarget::NextKeyEvent, SeekTarget::Event];
    for (name, text) in shipped().iter().step_by(5) {
        let [mut run, mut other] = [(); 2].map(|()| start(&scenario(text)));
        for target in targets.into_iter().cycle().take(12) {
            let state =
                |run: &Run| (view_of_moment(run.cluster()), run.script_position(), run.saved(), run.cluster().end());
            let before = state(&run);
            run.start_seek(target);
            assert!(run.continue_seek(40).is_ok(), "a possible target");
            run.cancel_seek().expect("time travel");
            assert!(state(&run) == before, "{name}: {target:?}");
            assert_eq!((run.step(), run.step()), (other.step(), other.step()));
            assert_eq!(run.cluster().hash(), other.cluster().hash(), "{name}");
        }
    }
}
