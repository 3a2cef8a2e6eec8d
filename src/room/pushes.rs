//! What a room tells its clients, in the shapes of `www/room/protocol.d.ts`.

use serde::Serialize;
use serde_json::value::RawValue;
use serde_json::{Value, json};

use super::consequences::outline;
use super::definitions::Program;
use super::machine::{Room, SavedRoom};
use super::picture::without_nulls;
use super::poll::{Phase, Poll};
use super::requests;
use super::show::{Scene, Show, count_scenes};
use super::teams::Teams;
use crate::playground;
use crate::playground::view::{NodeCard, View};

impl Room {
    /// None on the title page and at the end.
    pub(crate) fn scene_id(&self) -> Option<u64> {
        self.picture.as_ref().map(|_| self.saved.shown.id)
    }

    /// The message `Scene`, packed for `www/room/unpack-scene.js`. Empty without a scene.
    pub(crate) fn scene_json(&self) -> Vec<u8> {
        #[derive(Serialize)]
        struct Packed<'a> {
            #[serde(flatten)]
            scene: Value,
            tables: &'a RawValue,
        }
        let Some(picture) = &self.picture else { return Vec::new() };
        let scene = without_nulls(json!({
            "type": "scene",
            "id": self.saved.shown.id,
            "epoch": self.epoch(),
            "sentence": self.scene().and_then(|scene| scene.sentence.as_ref()),
            "events": picture.events,
            "isFinished": self.saved.shown.is_finished,
            "rest": self.rest().map(|rest| rest.as_millis()),
        }));
        serde_json::to_vec(&Packed { scene, tables: &picture.tables }).unwrap_or_default()
    }

    /// The scene, once the screens show its end. Before that, its words would tell a team what to decide.
    fn scene(&self) -> Option<&Scene> {
        self.show().filter(|_| self.is_whole()).map(Show::scene)
    }

    fn view(&self) -> Option<View> {
        self.picture.as_ref().map(|picture| outline(&picture.cluster))
    }

    /// What the protocol on screen calls an epoch.
    fn epoch(&self) -> Option<&'static str> {
        Some(playground::card(&self.show()?.cluster().settings().protocol).ok()?.words.epoch)
    }

    fn place(&self) -> &'static str {
        match self.part() {
            _ if self.saved.is_class => "class",
            Some(_) => "part",
            None if self.saved.part < 0 => "title",
            None => "end",
        }
    }

    fn steps(&self) -> Value {
        self.saved.steps.iter().map(|(number, text)| json!({ "number": number, "text": text })).collect()
    }

    fn failure(&self) -> Option<String> {
        let is_news = self.picture.as_ref()?.cluster.has_violation() && !self.show()?.expects_violation();
        let violation = is_news.then(|| self.view()?.violation).flatten();
        violation
            .map(|first| format!("{} is broken: {}", first.invariant, first.text))
            .or(self.scene()?.failure.clone())
    }

    /// The message `Program`, which never changes.
    pub(crate) fn program(&self) -> Value {
        let Program { title, subtitle, end, parts, .. } = &*self.saved.program;
        let parts: Value = parts.iter().map(|part| json!({ "title": part.title, "story": part.story })).collect();
        without_nulls(json!({ "type": "program", "title": title, "subtitle": subtitle, "end": end, "parts": parts }))
    }

    /// The message `Room`.
    pub(crate) fn public(&self) -> Value {
        let SavedRoom { code, name, state, part, plays, takes_writes, admits, polls, teams, .. } = &self.saved;
        let number = |show: &Show| if self.saved.is_class { show.scene().number } else { show.scripted() };
        without_nulls(json!({
            "type": "room",
            "code": code,
            "name": name,
            "state": state,
            "place": self.place(),
            "part": part,
            "number": self.show().map_or(0, number),
            "total": self.part().filter(|_| !self.saved.is_class).and_then(|part| count_scenes(&self.scenarios[part])),
            "scene": self.scene_id(),
            "isChanged": self.can_return(),
            "hasQuestion": self.question.is_some() && !self.is_stopped(),
            "poll": polls.current.as_ref().map(Poll::public),
            "round": teams.as_ref().and_then(Teams::round),
            "steps": self.steps(),
            "failure": self.failure(),
            "plays": plays,
            "writes": takes_writes,
            "teams": teams.is_some(),
            "admits": admits,
        }))
    }

    pub(crate) fn tally(&self) -> Value {
        json!({
            "type": "tally",
            "joined": self.online.len(),
            "answered": self.saved.polls.current.as_ref().map_or(0, Poll::answered),
            "queued": self.saved.writes.queued(),
            "teams": self.saved.teams.as_ref().map_or(json!({}), Teams::tally),
        })
    }

    pub(crate) fn notes(&self) -> Value {
        let next_part = usize::try_from(self.saved.part + 1).ok().and_then(|part| self.saved.program.parts.get(part));
        let next = match self.show() {
            Some(show) if !self.is_whole() => show.scene().sentence.as_ref(),
            Some(show) if !show.is_over() => show.next_sentence(),
            _ => next_part.map(|part| &part.title),
        };
        without_nulls(json!({
            "type": "notes",
            "notes": self.show().map_or(&[][..], |show| &show.scene().notes),
            "next": next,
            "question": self.question,
            "counts": self.saved.polls.current.as_ref().filter(|poll| poll.phase == Phase::Open).map(Poll::counts),
        }))
    }

    pub(crate) fn you(&self, token: &str) -> Value {
        without_nulls(json!({
            "type": "you",
            "answer": self.saved.polls.current.as_ref().and_then(|poll| poll.answer_of(token)),
            "write": self.saved.writes.of(token),
            "team": self.saved.teams.as_ref().and_then(|teams| teams.team(token)),
        }))
    }

    /// A member of a team sees only one node.
    pub(crate) fn sees_scenes(&self, token: &str) -> bool {
        !self.saved.teams.as_ref().is_some_and(|teams| teams.plays(token))
    }

    /// A `RoomSummary`.
    pub(crate) fn summary(&self) -> Value {
        let SavedRoom { code, name, program, state, part, .. } = &self.saved;
        let place = match (self.place(), self.show()) {
            ("part", Some(show)) => format!("part {} of {}, scene {}", part + 1, program.parts.len(), show.scripted()),
            ("class", _) => "cluster of the class".to_string(),
            ("title", _) => "title page".to_string(),
            _ => "end".to_string(),
        };
        let node = |NodeCard { id, up, paused, node, .. }: &NodeCard| {
            json!({
                "id": id,
                "role": if !up { "down" } else if *paused { "paused" } else { node.role },
                "epoch": node.epoch.as_ref().map(|epoch| epoch.number),
                "last": node.last_slot,
                "committed": node.committed,
            })
        };
        let view = self.view();
        without_nulls(json!({
            "code": code,
            "name": name,
            "state": state,
            "title": program.title,
            "definition": program.source,
            "joined": self.online.len(),
            "place": place,
            "sentence": self.scene().and_then(|scene| scene.sentence.as_ref()),
            "epoch": self.epoch(),
            "failure": self.failure(),
            "now": view.as_ref().map_or(0, |view| view.now.0),
            "nodes": view.iter().flat_map(|view| &view.nodes).map(node).collect::<Value>(),
            "steps": self.steps(),
            "clients": self.picture.as_ref().map_or_else(Vec::new, |picture| requests::clients(&picture.cluster)),
        }))
    }
}
