//! The cutter without its words. `www/test/consequences.test.js` checks the sentences against the pictures.

use super::*;
use crate::playground::Playground;
use crate::protocol::Value;
use crate::scenario::{Pointer, PointerKind, Run, Scenario, TimedPointer, shipped};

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

/// The kind of each caption that points, with its pointer: `appended: Entries 2 on n1`.
fn pointers(scenes: &[Scene]) -> Vec<String> {
    let describe = |Scene { narration, .. }: &Scene| {
        let Pointer { kind, nodes, first, .. } = narration.pointer?.pointer;
        assert_eq!(narration.pointer.map(|pointer| pointer.step), narration.cue);
        Some(format!("{}: {kind:?} {} on {nodes}", narration.caption.kind, first.unwrap_or(0)))
    };
    scenes.iter().filter_map(describe).collect()
}

#[test]
fn a_write_points_at_its_entry_and_its_copies_and_a_calm_cluster_at_nothing() {
    let mut run = played("num_nodes = 3", "timeout n1\nsettle\nput c1 x 1 to n1");
    let scenes = cut_consequences(&mut run).expect("a replay");
    assert_eq!(pointers(&scenes), ["appended: Entries 2 on n1", "committed: Entries 2 on n1 n2 n3"]);
}

/// Fails unless the pointer of a scene frames what its caption names, in every step from its cue on.
fn check_pointer(cluster: &Playground, scene: &Scene) {
    let Some(TimedPointer { step, pointer }) = scene.narration.pointer else { return };
    let caption = &scene.narration.caption;
    assert!(step >= scene.narration.cue.unwrap_or(scene.first) && step <= scene.to, "{scene:?}");
    assert!(!pointer.nodes.is_empty(), "{scene:?}");

    // Removed entries are drawn struck out in the rows that they had.
    let is_removal = matches!(caption.kind, "write-removed" | "entries-removed");
    for step in if is_removal { scene.first..=scene.first } else { step..=scene.to } {
        let view = cluster.copy_at(step).expect("a replay").view(None);
        for node in pointer.nodes.iter().map(|id| &view.nodes[id.index()].node) {
            assert!(pointer.kind != PointerKind::Stores || node.store.is_some(), "{scene:?}");
            for index in pointer.first.iter().chain(&pointer.last) {
                let entry = node.slots.iter().find(|entry| entry.index == *index);
                let entry = entry.unwrap_or_else(|| panic!("no entry {index} at step {step}: {scene:?}"));
                if let Some(Value::Text(value)) = caption.value("value") {
                    assert!(entry.text.ends_with(&**value), "{} at step {step}: {scene:?}", entry.text);
                }
                if matches!(caption.kind, "slot-chosen" | "write-committed-late") {
                    assert!(entry.committed, "{scene:?}");
                }
            }
        }
    }
}

#[test]
fn in_random_runs_of_every_protocol_a_pointer_frames_what_its_caption_names() {
    let mut pointing = std::collections::BTreeSet::new();
    for protocol in ["raft", "multi_paxos", "single_server", "viewstamped", "two_phase_commit", "eventual"] {
        for seed in 0..if protocol == "raft" { 40_u64 } else { 8 } {
            let mut run = played(&format!("protocol = '{protocol}'\nseed = {seed}\nnum_clients = 3"), "at 1s");
            let mut memory = Memory::new(&story_view(run.cluster()));
            let count = run.cluster().view(None).nodes.len() as u64;
            let mut state = seed;
            let mut below = |limit: u64| {
                state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
                (state >> 33) % limit
            };
            for round in 0..40 {
                let node = below(count) + 1;
                let step = match below(10) {
                    0 => "crash leader".to_string(),
                    1 => "isolate leader".to_string(),
                    2 => format!("isolate n{node}"),
                    3 | 4 => format!("restart n{node}"),
                    5 => "heal".to_string(),
                    6 => format!("timeout n{node}"),
                    _ => format!("put c{} k{round} v{round}", below(3) + 1),
                };
                let before = BeforeAction::of(&run);
                if run.cluster_mut().apply(&step).is_err() {
                    continue;
                }
                let events = run.cluster().logged_events(before.event_count());
                let mut scenes = vec![cut_action(&run, &before, events, &memory)];
                for _ in 0..below(5) {
                    let memory = scenes[scenes.len() - 1].memory.clone();
                    scenes.push(cut_future(&mut run, memory, Extent::News, AtGoal::GoOn).expect("a replay"));
                }
                for scene in scenes {
                    check_pointer(run.cluster(), &scene);
                    pointing.extend(scene.narration.pointer.map(|_| scene.narration.caption.kind));
                    memory = scene.memory;
                }
            }
        }
    }
    println!("{pointing:?}");
    for kind in ["committed", "cannot-commit", "write-removed", "log-repaired", "slot-chosen", "stores-differ"] {
        assert!(pointing.contains(kind), "no `{kind}` among {pointing:?}");
    }
}
