//! What a room tells its clients, as the messages of `wire/`.
//!
//! Each message is computed anew from the state, and the room server sends those that differ from the last ones. What a
//! client must not know yet is left out here, and not hidden by its page: the solution of an open poll, the presenter's
//! notes, and the sentence of a scene in which a team still has to decide.

use super::definitions::Program;
use super::machine::{Room, SavedRoom};
use super::notice::{Notice, notice};
use super::picture::without_nulls;
use super::poll::Poll;
use super::requests;
use super::show::{PlayedScene, Show, count_scenes, outline};
use super::teams::Teams;
use super::wire::{self, InjectedStep, NodeSummary, Notes, Place, Push, RoomSummary, Tally, TextKind, You};
use super::writes;
use crate::check::ViolationKind;
use crate::playground;
use crate::playground::view::{NodeCard, View, ViolationCard};
use crate::scenario::TimedPointer;
use crate::story::lecture::Slide;

impl Room {
    /// None on the title page, on a slide and at the end.
    pub(crate) fn scene_id(&self) -> Option<u64> {
        self.picture.as_ref().map(|_| self.saved.shown.id)
    }

    /// The message `Scene`, packed for `www/addons/room/unpack-scene.js`. Empty without a scene.
    pub(crate) fn scene_json(&self) -> Vec<u8> {
        let Some(picture) = &self.picture else { return Vec::new() };
        let scene = wire::RoomScene {
            id: self.saved.shown.id,
            tables: picture.tables.clone(),
            epoch: self.epoch().unwrap_or("epoch"),
            sentence: self.sentence(),
            narration: picture.narration.clone(),
            is_finished: self.saved.shown.is_finished,
            rest: self.tick_delay().map(|delay| delay.as_millis()),
        };
        serde_json::to_vec(&Push::Scene(scene)).unwrap_or_default()
    }

    /// The scene, once the screens show its end. Before that, its words would tell a team what to decide.
    fn scene(&self) -> Option<&PlayedScene> {
        if self.is_whole() { self.show().map(Show::scene) } else { None }
    }

    fn sentence(&self) -> Option<String> {
        self.scene()?.sentence.clone()
    }

    /// An author points at the reason for an answer, so a pointer waits for it.
    fn pointers(&self) -> Option<Vec<TimedPointer>> {
        let pointers = &self.picture.as_ref()?.pointers;
        (!pointers.is_empty() && self.is_whole() && !self.hidden().verdicts).then(|| pointers.clone())
    }

    fn view(&self) -> Option<View> {
        self.picture.as_ref().map(|picture| outline(&picture.cluster))
    }

    /// What the protocol on screen calls an epoch.
    fn epoch(&self) -> Option<&'static str> {
        Some(playground::card(&self.show()?.cluster().settings().protocol).ok()?.words.epoch)
    }

    fn place(&self) -> Place {
        match self.part() {
            _ if self.saved.is_class => Place::Class,
            Some(_) => Place::Part,
            None if self.saved.part < 0 => Place::Title,
            None => Place::End,
        }
    }

    fn steps(&self) -> Vec<InjectedStep> {
        self.saved.steps.iter().map(|(number, text)| InjectedStep { number: *number, text: text.clone() }).collect()
    }

    /// The first guarantee that is broken on screen, unless the script is about that.
    fn violation(&self) -> Option<ViolationCard> {
        let is_news = self.picture.as_ref()?.cluster.has_violation() && !self.show()?.expects_violation();
        is_news.then(|| self.view()?.violation).flatten()
    }

    /// The guarantee that [`Room::failure`] names.
    fn broken(&self) -> Option<&'static str> {
        self.failure().and(self.violation()).map(|first| first.invariant)
    }

    fn violation_kind(&self, invariant: &str) -> Option<ViolationKind> {
        self.picture.as_ref()?.cluster.violation_kind(invariant).cloned()
    }

    fn failure(&self) -> Option<String> {
        self.violation()
            .map(|first| format!("{} is broken: {}", first.invariant, first.text))
            .or(self.scene()?.failure.clone())
    }

    pub(crate) fn program_message(&self) -> wire::Program {
        let Program { title, subtitle, end, parts, .. } = &*self.saved.program;
        wire::Program {
            title: title.clone(),
            subtitle: subtitle.clone(),
            end: end.clone(),
            keys: &writes::KEYS,
            values: &writes::VALUES,
            parts: parts
                .iter()
                .map(|part| wire::Part { title: part.title.clone(), story: part.story.clone() })
                .collect(),
        }
    }

    pub(crate) fn room_message(&self) -> wire::Room {
        let saved = &self.saved;
        let number = |show: &Show| if saved.is_class { show.scene().number } else { show.scripted() };
        let part_on_screen = if saved.is_class { None } else { self.part() };
        let broken = self.broken();
        wire::Room {
            code: saved.code.clone(),
            name: saved.name.clone(),
            state: saved.state,
            place: self.place(),
            part: saved.part,
            number: self.show().map_or(0, number),
            total: part_on_screen.and_then(|part| count_scenes(self.scenarios[part].as_ref()?)),
            slide: self.slide().map(Slide::lines),
            diagram: self.slide().and_then(|slide| slide.diagram),
            hidden: self.hidden(),
            scene: self.scene_id(),
            pointers: self.pointers(),
            is_changed: self.can_return(),
            has_question: self.question().is_some() && !self.is_stopped(),
            poll: saved.polls.current.as_ref().map(Poll::public),
            round: saved.teams.as_ref().and_then(Teams::round),
            steps: self.steps(),
            failure: self.failure(),
            broken,
            violation: broken.and_then(|invariant| self.violation_kind(invariant)),
            plays: saved.plays,
            writes: saved.takes_writes,
            free_text: saved.free_text,
            teams: saved.teams.is_some(),
            admits: saved.admits,
        }
    }

    pub(crate) fn tally_message(&self) -> Tally {
        Tally {
            joined: self.online.len(),
            answered: self.saved.polls.current.as_ref().map_or(0, Poll::answered),
            queued: self.saved.writes.queued(),
            teams: self.saved.teams.as_ref().map(Teams::tally).unwrap_or_default(),
        }
    }

    pub(crate) fn notes_message(&self) -> Notes {
        let next_part = usize::try_from(self.saved.part + 1).ok().and_then(|part| self.saved.program.parts.get(part));
        let next = match self.show() {
            Some(show) if !self.is_whole() => show.scene().sentence.as_ref(),
            Some(show) if !show.is_over() => show.next_sentence(),
            _ => next_part.map(|part| &part.title),
        };
        let notes = match (self.show(), self.slide()) {
            (Some(show), _) => show.scene().notes.clone(),
            (None, Some(slide)) => slide.notes(),
            (None, None) => Vec::new(),
        };
        Notes {
            notes,
            next: next.cloned(),
            question: self.question().cloned().map(without_nulls),
            votes: self.saved.polls.current.as_ref().map(Poll::votes).unwrap_or_default(),
        }
    }

    pub(crate) fn you_message(&self, token: &str) -> You {
        You {
            answer: self.saved.polls.current.as_ref().and_then(|poll| poll.answer_of(token)).cloned(),
            write: self.saved.writes.of(token),
            team: self.saved.teams.as_ref().and_then(|teams| teams.team(token)),
        }
    }

    /// A member of a team sees only one node.
    pub(crate) fn sees_scenes(&self, token: &str) -> bool {
        !self.saved.teams.as_ref().is_some_and(|teams| teams.plays(token))
    }

    fn place_notice(&self) -> Notice {
        let part = self.part().map_or(0, |index| index + 1);
        let parts = self.saved.program.parts.len();
        match (self.place(), self.show()) {
            (Place::Part, Some(show)) => notice!(
                "presenter.place.scene"(part, parts, scene = show.scripted()),
                "part {part} of {parts}, scene {scene}"
            ),
            (Place::Part, None) => notice!("presenter.place.slide"(part, parts), "part {part} of {parts}, a slide"),
            (Place::Class, _) => notice!("presenter.place.class"(), "cluster of the class"),
            (Place::Title, _) => notice!("presenter.place.title"(), "title page"),
            (Place::End, _) => notice!("presenter.place.end"(), "end"),
        }
    }

    /// What the overview shows of this room.
    pub(crate) fn room_summary(&self) -> RoomSummary {
        let SavedRoom { code, name, program, state, .. } = &self.saved;
        let place = self.place_notice();
        let broken = self.broken();
        let violation = broken.and_then(|invariant| self.violation_kind(invariant));
        let node = |NodeCard { id, up, paused, node, .. }: &NodeCard| NodeSummary {
            id: id.to_string(),
            role: match (up, paused) {
                (false, _) => "down".to_string(),
                (true, true) => "paused".to_string(),
                (true, false) => node.role.to_string(),
            },
            epoch: node.epoch.as_ref().map(|epoch| epoch.number),
            last: node.last_slot,
            committed: node.committed,
        };
        let view = self.view();
        let title_of_slide = self.slide().and(self.part()).map(|part| program.parts[part].title.clone());
        RoomSummary {
            code: code.clone(),
            name: name.clone(),
            state: *state,
            title: program.title.clone(),
            definition: program.source.clone(),
            joined: self.online.len(),
            place: place.text,
            place_kind: Some(place.kind),
            sentence: title_of_slide.or_else(|| self.sentence()),
            epoch: self.epoch().map(String::from),
            failure: self.failure(),
            broken: broken.map(String::from),
            violation: violation.map(|found| TextKind::new(found.kind, &found.values)),
            now: view.as_ref().map_or(0, |view| view.now.0),
            nodes: view.iter().flat_map(|view| &view.nodes).map(node).collect(),
            steps: self.steps(),
            clients: self.picture.as_ref().map_or_else(Vec::new, |picture| requests::clients(&picture.cluster)),
            other_runs: self.other_runs(),
        }
    }
}
