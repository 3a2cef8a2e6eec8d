//! The cutter without its words. `www/test/consequences.test.js` checks the sentences against the pictures.

use super::*;
use crate::scenario::{Run, Scenario, shipped};

/// A run at the end of its script.
fn played(settings: &str, script: &str) -> Run {
    let scenario = Scenario::parse(&format!("{settings}\nscript = '''\n{script}\n'''")).expect("a scenario");
    let mut run = Run::new(&scenario).expect("valid settings");
    run.play(&mut |_| ()).expect("the script holds");
    run
}

fn kinds(scenes: &[Scene]) -> Vec<&'static str> {
    scenes.iter().map(|scene| scene.narration.caption.kind).collect()
}

#[test]
fn a_sentence_has_its_cue_at_the_step_that_makes_it_true() {
    let mut run = played("num_nodes = 3", "timeout n1\nsettle\ncrash n1\ntimeout n2");
    let scenes = cut_consequences(&mut run).expect("a replay");
    assert_eq!(kinds(&scenes), ["won", "committed", "leads-enough"]);
    let Scene { to, narration, .. } = &scenes[0];
    assert_eq!(
        (narration.cue, narration.meanwhile.as_ref().map(|state| state.kind)),
        (Some(*to), Some("election-due"))
    );
    assert_eq!(scenes.iter().map(|scene| scene.ending).collect::<Vec<_>>(), [None, None, Some(Ending::Calm)]);
    assert!(run.cluster().is_live());
}

#[test]
fn faults_of_one_kind_at_the_same_instant_share_a_scene() {
    let mut run = played("num_nodes = 5", "timeout n1\nsettle\ncrash n4\ncrash n5\nrestart n4");
    let cluster = run.cluster_mut();
    let mut memory = Memory::default();
    let mut scenes = Vec::new();
    let end = cluster.steps();
    cluster.seek(0).expect("the start");
    while cluster.steps() < end {
        let scene = cut_past(cluster, end, memory).expect("a replay");
        memory = scene.memory.clone();
        scenes.push(scene);
    }
    assert_eq!(kinds(&scenes), ["election-started", "won", "several-crashed", "restarted"]);
}

#[test]
fn a_task_holds_time_if_its_solution_takes_two_steps_at_the_same_instant() {
    let holds = |text: &str| task::holds_time(&Scenario::parse(text).expect("a scenario").script);
    let mut holding: Vec<&str> = shipped().iter().filter(|(_, text)| holds(text)).map(|(name, _)| *name).collect();
    holding.sort_unstable();
    assert_eq!(holding, ["task_figure_8", "task_split_vote"]);
    let holds =
        |solution: &str| holds(&format!("script = '''\ncrash n1\ncrash n2\ngoal \"Lead.\" leader\n{solution}\n'''"));
    assert!(!holds(""));
    assert!(holds("solution\ntimeout n3\nsay \"Both.\"\ntimeout n4"));
    assert!(holds("solution\nwhen leader crash leader\ntimeout n4"));
    assert!(!holds("solution\ntimeout n3\nsettle\ntimeout n4\nwhen leader crash n3"));
}

#[test]
fn a_cluster_with_a_lowered_quorum_is_not_said_to_be_stuck() {
    let script = "timeout n1\nsettle\ncrash n3\ncrash n4";
    let last_scene =
        |settings| cut_consequences(&mut played(settings, script)).expect("a replay").pop().expect("a scene");

    let correct = last_scene("num_nodes = 4");
    assert_eq!((correct.narration.caption.kind, correct.ending), ("no-majority", Some(Ending::Stuck)));
    // Two of four servers can commit, but the sentence must not call them a majority either.
    let lowered = last_scene("num_nodes = 4\nbug = 'half_quorum'");
    assert_eq!((lowered.narration.caption.kind, lowered.ending), ("leads-some", Some(Ending::Calm)));
}
