//! The room, through its commands and its messages.

mod class;
mod lectures;
mod pointers;
mod polls;
mod restarts;
mod slides;
mod stored_lectures;

use serde_json::{Value, json};

use super::definitions::{Definitions, Part, Program};
use super::picture::without_nulls;
use super::wire::Push;
use super::{Room, Sender};
use crate::scenario::{Failure, ReplayCheck, Run, Scenario};

/// A message as a page gets it.
#[track_caller]
fn sent(message: impl serde::Serialize) -> Value {
    let json = json!(message);
    assert_eq!(json, without_nulls(json.clone()), "a missing value must be left out");
    json
}

/// The tests read the messages as JSON, so that they also pin the names of the fields.
impl Room {
    pub(super) fn public(&self) -> Value {
        sent(Push::Room(self.room_message().into()))
    }

    pub(super) fn tally(&self) -> Value {
        sent(Push::Tally(self.tally_message()))
    }

    fn notes(&self) -> Value {
        sent(Push::Notes(self.notes_message()))
    }

    pub(super) fn you(&self, token: &str) -> Value {
        sent(Push::You(self.you_message(token).into()))
    }

    fn summary(&self) -> Value {
        sent(self.room_summary())
    }
}

fn shipped(name: &str) -> Room {
    Room::new("KQ7M", "Monday", Definitions::default().program(name, None).expect("it is shipped")).expect("a room")
}

/// A room at the first scene of a scenario.
fn playing(text: &str) -> Room {
    let part = Part { title: "=Part, \"one\"".into(), text: text.into(), ..Part::default() };
    let mut room = Room::new("KQ7M", "", Program { parts: vec![part], ..Program::default() }).expect("a room");
    press(&mut room, "next");
    room
}

pub(super) fn send(room: &mut Room, sender: Sender<'_>, command: Value) -> Result<Value, String> {
    room.command(sender, serde_json::from_value(command).expect("a command")).map_err(|why| why.text)
}

#[track_caller]
pub(super) fn steer(room: &mut Room, command: Value) -> Value {
    send(room, Sender::Presenter, command).expect("the presenter can do this")
}

#[track_caller]
fn press(room: &mut Room, command: &str) -> Value {
    steer(room, json!({ "do": command }))
}

#[track_caller]
fn inject(room: &mut Room, step: &str) {
    steer(room, json!({ "do": "step", "step": step }));
}

fn scene(room: &Room) -> Value {
    serde_json::from_slice(&room.scene_json()).unwrap_or_default()
}

/// The kind of the sentence of each scene that follows by itself; empty if the script has one.
fn play_on(room: &mut Room) -> Vec<String> {
    let mut told = Vec::new();
    while room.tick_delay().is_some() {
        assert!(told.len() < 100, "the room never rests: {told:?}");
        room.tick();
        told.push(scene(room)["narration"]["saying"]["kind"].as_str().unwrap_or_default().to_string());
    }
    told
}

fn hash(room: &Room) -> u64 {
    room.picture.as_ref().expect("a cluster is on screen").cluster.hash()
}

/// The texts of the runs to take home. Each must replay with its hash, in the page and with `replay`.
fn replayed_runs(room: &mut Room) -> Vec<String> {
    let runs = press(room, "runs");
    let texts = runs.as_array().expect("a list").iter().map(|run| run["text"].as_str().expect("a text"));
    let replay = |text: &str| {
        let scenario = Scenario::parse(text).expect("a scenario");
        let [mut run, mut whole] = [(); 2].map(|()| Run::new(&scenario).expect("valid settings"));
        assert!(matches!(whole.play(&mut |_| ()), Ok(()) | Err(Failure::Broken { .. })), "{text}");
        assert_eq!(Some(whole.cluster().hash()), scenario.hash, "{text}");
        run.open().expect("the run reaches its moment");
        assert_eq!(run.replay_check(), Some(ReplayCheck::Same), "{text}");
        assert!(!text.contains("note \""), "the notes are secret: {text}");
        text.to_string()
    };
    texts.map(replay).collect()
}
