//! The state of a room, and the commands that change it. `wire/commands.rs` describes the commands.
//!
//! A participant is known only by a *token*, which the phone makes up and keeps. So nobody needs an account, and a
//! phone that reloads finds its answer, its write and its team again.
//!
//! Each change raises a version, by which the room server sees whether there is anything to save. Who is connected is
//! not a part of that state, since no connection outlives the room server.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::definitions::{Part, Program};
use super::left_runs::{CLASS_NAME, clients_of_parts, part_name};
use super::notice::{Notice, notice};
use super::picture::Picture;
use super::poll::Polls;
use super::results::Reader;
use super::show::{CLASS_TITLE, SavedShow, Show};
use super::teams::Teams;
use super::wire::{ClientSummary, Command, RoomState, SavedRun};
use super::writes::Writes;
use crate::scenario::Scenario;
use crate::scenario::input_warnings;

/// The most participants that a room knows: as many as the room server has connections for. Each has at most one answer
/// and one write that waits, so this also bounds the file that each command saves.
pub(super) const MAX_PARTICIPANTS: usize = 2_000;

#[derive(Clone, Copy)]
pub(crate) enum Sender<'a> {
    Presenter,
    /// With the token.
    Participant(&'a str),
    Screen,
}

/// How a picture comes onto the screens.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum SceneStart {
    /// Its steps play.
    Moving,
    /// It shows its end at once, as after `back`.
    Finished,
}

/// The steps on screen: a scene, or a piece of it before or after the decision of a team.
#[derive(Clone, Copy, Default, Serialize, Deserialize)]
pub(super) struct Shown {
    pub(super) id: u64,
    pub(super) from: u64,
    pub(super) to: u64,
    pub(super) is_finished: bool,
    /// Whether a round is open after these steps, or shows its outcome with them.
    #[serde(default)]
    pub(super) has_round: bool,
}

/// A room on disk.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(crate) struct SavedRoom {
    pub(super) code: String,
    pub(super) name: String,
    pub(super) program: Arc<Program>,
    pub(super) state: RoomState,
    pub(super) version: u64,
    /// -1 is the title page, and the number of parts is the end.
    pub(super) part: isize,
    /// Whether the lecture waits, and the cluster of the class is on screen.
    pub(super) is_class: bool,
    pub(super) shown: Shown,
    /// Only on disk: a `Room` has the shows themselves.
    lecture: Option<SavedShow>,
    class: Option<SavedShow>,
    /// The saved run of each part, as it was left.
    pub(super) left: BTreeMap<usize, String>,
    /// The latest injected steps, with their numbers.
    pub(super) steps: Vec<(u64, String)>,
    /// Autoplay: whether scenes follow one another without the presenter.
    pub(super) plays: bool,
    pub(super) takes_writes: bool,
    /// Whether a write may have other words than the listed ones. A room of a release without lists goes on as it was.
    #[serde(default = "free_text_if_missing")]
    pub(super) free_text: bool,
    pub(super) admits: bool,
    /// In the order in which they came.
    participants: Vec<String>,
    pub(super) polls: Polls,
    pub(super) writes: Writes,
    pub(super) teams: Option<Teams>,
}

impl SavedRoom {
    pub(crate) fn oldest_format(&self) -> u64 {
        self.program.oldest_format()
    }
}

fn free_text_if_missing() -> bool {
    true
}

pub(crate) struct Room {
    pub(super) saved: SavedRoom,
    /// One for each part; none for a slide.
    pub(super) scenarios: Vec<Option<Scenario>>,
    pub(super) lecture: Option<Show>,
    pub(super) class: Option<Show>,
    /// Of each part, as it was left.
    pub(super) left_clients: BTreeMap<usize, Vec<ClientSummary>>,
    pub(super) picture: Option<Picture>,
    /// The graded questions after the scene or the slide on screen.
    pub(super) questions: Vec<Value>,
    /// How many connections each participant has.
    pub(super) online: BTreeMap<String, usize>,
}

impl Room {
    /// A room at the title page or, if the program has no parts, with the cluster of the class.
    pub(crate) fn new(code: &str, name: &str, program: Program) -> Result<Room, String> {
        let code = code.to_string();
        let name = name.to_string();
        let program = Arc::new(program);
        let mut room =
            Room::restore(&SavedRoom { code, name, program, part: -1, admits: true, ..SavedRoom::default() })?;
        if room.scenarios.is_empty() {
            room.show_class().map_err(|why| why.text)?;
        }
        Ok(room)
    }

    pub(crate) fn restore(saved: &SavedRoom) -> Result<Room, String> {
        let mut room = Room {
            saved: SavedRoom { lecture: None, class: None, ..saved.clone() },
            scenarios: saved.program.parts.iter().map(Part::scenario).collect::<Result<_, _>>()?,
            lecture: saved.lecture.as_ref().map(Show::restore).transpose()?,
            class: saved.class.as_ref().map(Show::restore).transpose()?,
            left_clients: clients_of_parts(&saved.left),
            picture: None,
            questions: Vec::new(),
            online: BTreeMap::new(),
        };
        room.draw()?;
        Ok(room)
    }

    pub(crate) fn saved(&self) -> SavedRoom {
        let lecture = self.lecture.as_ref().map(Show::saved);
        let class = self.class.as_ref().map(Show::saved);
        SavedRoom { lecture, class, ..self.saved.clone() }
    }

    /// Grows whenever [`Room::saved`] would differ.
    pub(crate) fn version(&self) -> u64 {
        self.saved.version
    }

    pub(crate) fn is_stopped(&self) -> bool {
        self.saved.state == RoomState::Stopped
    }

    /// Adds a connection of a participant.
    pub(crate) fn join(&mut self, token: &str) -> Result<(), String> {
        let is_new = !self.saved.participants.iter().any(|known| known == token);
        if is_new && !self.saved.admits {
            return Err("this room is closed to new participants: ask the presenter".to_string());
        }
        if is_new && self.saved.participants.len() >= MAX_PARTICIPANTS {
            self.forget_one()?;
        }
        if is_new {
            self.saved.participants.push(token.to_string());
            self.saved.writes.admit(token);
        }
        let connections = self.online.entry(token.to_string()).or_default();
        *connections += 1;
        let is_seated = *connections == 1 && self.saved.teams.as_mut().is_some_and(|teams| teams.join(token));
        self.saved.version += u64::from(is_new || is_seated);
        Ok(())
    }

    /// Forgets a participant who has left, and has neither an answer in the poll nor a write that waits. It is the
    /// newest one, so that somebody who joins again and again does not push out the class.
    fn forget_one(&mut self) -> Result<(), String> {
        let SavedRoom { participants, polls, writes, .. } = &mut self.saved;
        let has_answer = |token: &str| polls.current.as_ref().is_some_and(|poll| poll.answer_of(token).is_some());
        let is_gone =
            |token: &String| !self.online.contains_key(token) && !has_answer(token) && !writes.is_waiting(token);
        let full = || format!("this room is full: the limit is {MAX_PARTICIPANTS} participants");
        let token = participants.remove(participants.iter().rposition(is_gone).ok_or_else(full)?);
        writes.forget(&token);
        self.saved.teams.iter_mut().for_each(|teams| teams.forget(&token));
        Ok(())
    }

    /// Removes a connection of a participant.
    pub(crate) fn leave(&mut self, token: &str) {
        let Some(connections) = self.online.get_mut(token) else { return };
        *connections -= 1;
        if *connections == 0 {
            self.online.remove(token);
            self.saved.teams.iter_mut().for_each(|teams| teams.leave(token));
        }
    }

    /// Carries out a command, if its sender may give it. After an error the room is as before.
    pub(crate) fn command(&mut self, sender: Sender<'_>, command: Command) -> Result<Value, Notice> {
        let mut result = Value::Null;
        match (sender, command) {
            (Sender::Presenter, Command::Runs) => return Ok(json!(self.runs())),
            (Sender::Presenter, Command::Results { spreadsheet }) => {
                let reader = if spreadsheet == Some(true) { Reader::Spreadsheet } else { Reader::Program };
                return Ok(self.saved.polls.results(reader).into());
            }
            (Sender::Presenter, Command::Messages { run, client, request }) => {
                return Ok(json!(self.messages(run.as_deref(), &client, request)?));
            }
            _ if self.is_stopped() => return Err(notice!("room.ended"(), "this room has ended")),
            (Sender::Presenter, command) => result = json!(self.steer(command)?),
            (Sender::Participant(token), command) => self.participant_command(token, command)?,
            (Sender::Screen, _) => {
                return Err(Notice::untranslated("this screen is view-only: commands require the presenter key"));
            }
        }
        self.saved.version += 1;
        Ok(result)
    }

    fn participant_command(&mut self, token: &str, command: Command) -> Result<(), Notice> {
        if !self.saved.participants.iter().any(|known| known == token) {
            return Err(notice!("room.not-joined"(), "you have not joined this room"));
        }
        match command {
            Command::Answer { poll, choices } => self.saved.polls.answer(token, poll, choices),
            Command::Write { key, value } => {
                let class = match &self.class {
                    Some(class) if self.saved.takes_writes => class,
                    _ => {
                        return Err(notice!("room.no-writes"(), "the presenter has not opened the cluster for writes"));
                    }
                };
                class.check_limits(self.saved.writes.queued() + 1)?;
                self.saved.writes.add(token, key, value, self.saved.free_text)
            }
            Command::Decide { round, yes } => {
                self.teams()?.decide(token, round, yes)?;
                self.resolve_if_complete()
            }
            _ => Err(Notice::untranslated("only the presenter can do this")),
        }
    }

    /// Returns a warning if the command is a step that looks like a mistake.
    fn steer(&mut self, command: Command) -> Result<Option<String>, Notice> {
        let mut warning = None;
        match command {
            Command::Next => self.next()?,
            Command::Back => self.back()?,
            Command::Open { part } => self.open(part, 1, SceneStart::Moving)?,
            Command::Class => self.show_class()?,
            Command::Return => self.return_to_lecture()?,
            Command::Step { step } => {
                self.inject(&step)?;
                warning = self.show().and_then(|show| input_warnings::in_step(&step, show.cluster()));
            }
            Command::Ask => self.ask()?,
            Command::Pass => self.pass()?,
            Command::Again => self.saved.polls.vote_again()?,
            Command::Skip { node } => {
                self.teams()?.skip(&node)?;
                self.resolve_if_complete()?;
            }
            Command::Set { plays, writes, teams, admits, free_text } => {
                self.set_activities(writes, teams)?;
                self.saved.free_text = free_text.unwrap_or(self.saved.free_text);
                if free_text == Some(false) {
                    self.saved.writes.withdraw_free_text();
                }
                self.saved.plays = plays.unwrap_or(self.saved.plays);
                self.saved.admits = admits.unwrap_or(self.saved.admits);
            }
            Command::Stop => {
                self.interrupt();
                self.saved.writes.abandon();
                let saved = &mut self.saved;
                saved.state = RoomState::Stopped;
                saved.plays = false;
                saved.takes_writes = false;
                saved.teams = None;
                return Ok(None);
            }
            _ => return Err(Notice::untranslated("only a participant can do this: join the room with its code")),
        }
        self.saved.state = RoomState::Running;
        Ok(warning)
    }

    fn set_activities(&mut self, writes: Option<bool>, teams: Option<bool>) -> Result<(), Notice> {
        if writes == Some(true) || (teams == Some(true) && self.show().is_none()) {
            self.show_class()?;
        }
        match teams {
            Some(true) if self.saved.teams.is_none() => {
                self.saved.teams =
                    Some(Teams::new(&self.on_screen()?.cluster, self.online.keys().map(String::as_str))?);
            }
            Some(false) => self.saved.teams = None,
            _ => {}
        }
        self.saved.takes_writes = writes.unwrap_or(self.saved.takes_writes);
        Ok(())
    }

    fn teams(&mut self) -> Result<&mut Teams, Notice> {
        self.saved
            .teams
            .as_mut()
            .ok_or_else(|| notice!("presenter.no-teams"(), "the class is not playing in teams right now"))
    }

    /// A saved run for each part that was shown, and for the cluster of the class.
    pub(super) fn runs(&self) -> Vec<SavedRun> {
        let mut texts = self.saved.left.clone();
        texts.extend(self.part().zip(self.lecture.as_ref().map(Show::run_to_take_home)));
        let run = |name: String, title: &str, text: String| SavedRun { name, title: title.to_string(), text };
        let parts = self.saved.program.parts.iter().enumerate();
        let parts = parts.filter_map(|(at, part)| Some(run(part_name(at), &part.title, texts.remove(&at)?)));
        parts
            .chain(self.class.iter().map(|class| run(CLASS_NAME.to_string(), CLASS_TITLE, class.run_to_take_home())))
            .collect()
    }
}
