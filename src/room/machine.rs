//! The state of a room, and the commands that change it. `www/room/protocol.d.ts` describes the commands.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::definitions::Program;
use super::picture::Picture;
use super::poll::{Phase, Polls};
use super::requests;
use super::show::{CLASS_TITLE, SavedShow, Show};
use super::teams::Teams;
use super::writes::Writes;
use crate::scenario::Scenario;
use crate::sim::Refused;
use crate::types::ClientId;

/// The most participants that a room knows. Each has at most one answer, and one write that waits.
pub(super) const MAX_PARTICIPANTS: usize = 2_000;
/// How many of the injected steps the screens list.
const SHOWN_STEPS: usize = 10;
const MAX_STEP_BYTES: usize = 500;
/// How long a title page, the answer to a question or the outcome of a round stays, if scenes follow by themselves.
const READING: Duration = Duration::from_secs(8);
/// A round waits at least so long for members who have left: a phone may only have lost the network for a moment.
const RECONNECTING: Duration = Duration::from_secs(20);

const NO_CLUSTER: &str = "no cluster is on screen: open a part, or the cluster of the class";

#[derive(Clone, Copy)]
pub(crate) enum Sender<'a> {
    Presenter,
    /// With the token.
    Participant(&'a str),
    Screen,
}

#[derive(Clone, Debug, Deserialize)]
#[serde(tag = "do", rename_all = "lowercase")]
pub(crate) enum Command {
    Answer { poll: u64, choices: Vec<String> },
    Write { key: String, value: String },
    Decide { round: u64, yes: bool },
    Runs,
    Ping,
    Next,
    Back,
    Open { part: isize },
    Class,
    Return,
    Step { step: String },
    Ask,
    Skip { node: String },
    Set { plays: Option<bool>, writes: Option<bool>, teams: Option<bool>, admits: Option<bool> },
    Results,
    Messages { client: String, request: u64 },
    Stop,
}

#[derive(Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum RoomState {
    /// The presenter has done nothing yet.
    #[default]
    Pending,
    Running,
    Stopped,
}

/// The steps on screen: a scene, or a piece of it before or after the decision of a team.
#[derive(Clone, Copy, Default, Serialize, Deserialize)]
pub(super) struct Shown {
    pub(super) id: u64,
    from: u64,
    to: u64,
    pub(super) is_finished: bool,
}

/// A room on disk.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(crate) struct SavedRoom {
    pub(super) code: String,
    pub(super) name: String,
    pub(super) program: Arc<Program>,
    pub(super) state: RoomState,
    version: u64,
    /// -1 is the title page, and the number of parts is the end.
    pub(super) part: isize,
    /// Whether the lecture waits, and the cluster of the class is on screen.
    pub(super) is_class: bool,
    pub(super) shown: Shown,
    /// Only on disk: a `Room` has the shows themselves.
    lecture: Option<SavedShow>,
    class: Option<SavedShow>,
    /// The saved run of each part, as it was left.
    left: BTreeMap<usize, String>,
    /// The latest injected steps, with their numbers.
    pub(super) steps: Vec<(u64, String)>,
    pub(super) plays: bool,
    pub(super) takes_writes: bool,
    pub(super) admits: bool,
    participants: BTreeSet<String>,
    pub(super) polls: Polls,
    pub(super) writes: Writes,
    pub(super) teams: Option<Teams>,
}

pub(crate) struct Room {
    pub(super) saved: SavedRoom,
    /// One for each part.
    pub(super) scenarios: Vec<Scenario>,
    lecture: Option<Show>,
    class: Option<Show>,
    pub(super) picture: Option<Picture>,
    /// The graded question after the scene on screen.
    pub(super) question: Option<Value>,
    /// How many connections each participant has.
    pub(super) online: BTreeMap<String, usize>,
}

impl Room {
    /// A room at the title page or, if the program has no parts, with the cluster of the class.
    pub(crate) fn new(code: &str, name: &str, program: Program) -> Result<Room, String> {
        let (code, name, program) = (code.to_string(), name.to_string(), Arc::new(program));
        let mut room =
            Room::restore(&SavedRoom { code, name, program, part: -1, admits: true, ..SavedRoom::default() })?;
        if room.scenarios.is_empty() {
            room.show_class()?;
        }
        Ok(room)
    }

    pub(crate) fn restore(saved: &SavedRoom) -> Result<Room, String> {
        let parts = saved.program.parts.iter();
        let scenarios = parts.map(|part| Scenario::parse(&part.text).map_err(|why| format!("{}: {why}", part.title)));
        let mut room = Room {
            saved: SavedRoom { lecture: None, class: None, ..saved.clone() },
            scenarios: scenarios.collect::<Result<_, _>>()?,
            lecture: saved.lecture.as_ref().map(Show::restore).transpose()?,
            class: saved.class.as_ref().map(Show::restore).transpose()?,
            picture: None,
            question: None,
            online: BTreeMap::new(),
        };
        room.draw()?;
        Ok(room)
    }

    pub(crate) fn saved(&self) -> SavedRoom {
        let (lecture, class) = (self.lecture.as_ref().map(Show::saved), self.class.as_ref().map(Show::saved));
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
        let is_new = !self.saved.participants.contains(token);
        if is_new && !self.saved.admits {
            return Err("this room admits nobody else: ask the presenter".to_string());
        }
        if is_new && self.saved.participants.len() >= MAX_PARTICIPANTS {
            self.forget_one()?;
        }
        self.saved.participants.insert(token.to_string());
        let connections = self.online.entry(token.to_string()).or_default();
        *connections += 1;
        let is_seated = *connections == 1 && self.saved.teams.as_mut().is_some_and(|teams| teams.join(token));
        self.saved.version += u64::from(is_new || is_seated);
        Ok(())
    }

    /// Forgets a participant who has left, and has neither an answer in the poll nor a write that waits.
    fn forget_one(&mut self) -> Result<(), String> {
        let SavedRoom { participants, polls, writes, .. } = &mut self.saved;
        let has_answer = |token: &str| polls.current.as_ref().is_some_and(|poll| poll.answer_of(token).is_some());
        let is_gone =
            |token: &&String| !self.online.contains_key(*token) && !has_answer(token) && !writes.is_waiting(token);
        let token = participants.iter().find(is_gone).cloned();
        let token = token.ok_or_else(|| format!("this room is full: it has {MAX_PARTICIPANTS} participants"))?;
        participants.remove(&token);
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
    pub(crate) fn command(&mut self, sender: Sender<'_>, command: Command) -> Result<Value, String> {
        match (sender, command) {
            (_, Command::Ping) => return Ok(Value::Null),
            (Sender::Presenter, Command::Runs) => return Ok(self.runs()),
            (_, Command::Runs) if self.is_stopped() => return Ok(self.runs()),
            (_, Command::Runs) => return Err("the runs can be taken home once the room has ended".to_string()),
            (Sender::Presenter, Command::Results) => return Ok(self.saved.polls.results().into()),
            (Sender::Presenter, Command::Messages { client, request }) => {
                return Ok(json!(requests::messages(&self.on_screen()?.cluster, &client, request)?));
            }
            _ if self.is_stopped() => return Err("this room has ended".to_string()),
            (Sender::Presenter, command) => self.steer(command)?,
            (Sender::Participant(token), command) => self.take_part(token, command)?,
            (Sender::Screen, _) => return Err("a screen only watches: this needs the presenter's key".to_string()),
        }
        self.saved.version += 1;
        Ok(Value::Null)
    }

    fn take_part(&mut self, token: &str, command: Command) -> Result<(), String> {
        if !self.saved.participants.contains(token) {
            return Err("you have not joined this room".to_string());
        }
        match command {
            Command::Answer { poll, choices } => self.saved.polls.answer(token, poll, &choices),
            Command::Write { key, value } => {
                let class = self.class.as_ref().filter(|_| self.saved.takes_writes);
                class
                    .ok_or("the presenter has not opened the cluster for writes")?
                    .check_room(self.saved.writes.queued() + 1)?;
                self.saved.writes.add(token, key, value)
            }
            Command::Decide { round, yes } => {
                self.teams()?.decide(token, round, yes)?;
                self.resolve_if_complete()
            }
            _ => Err("only the presenter can do this".to_string()),
        }
    }

    fn steer(&mut self, command: Command) -> Result<(), String> {
        match command {
            Command::Next => self.next()?,
            Command::Back => self.back()?,
            Command::Open { part } => self.open(part, 1, false)?,
            Command::Class => self.show_class()?,
            Command::Return => self.return_to_lecture()?,
            Command::Step { step } => self.inject(&step)?,
            Command::Ask => self.ask()?,
            Command::Skip { node } => {
                self.teams()?.skip(&node)?;
                self.resolve_if_complete()?;
            }
            Command::Set { plays, writes, teams, admits } => {
                self.set_activities(writes, teams)?;
                self.saved.plays = plays.unwrap_or(self.saved.plays);
                self.saved.admits = admits.unwrap_or(self.saved.admits);
            }
            Command::Stop => {
                self.interrupt();
                self.saved.writes.abandon();
                let saved = &mut self.saved;
                (saved.state, saved.plays, saved.takes_writes, saved.teams) = (RoomState::Stopped, false, false, None);
                return Ok(());
            }
            _ => return Err("only a participant can do this: join the room with its code".to_string()),
        }
        self.saved.state = RoomState::Running;
        Ok(())
    }

    fn set_activities(&mut self, writes: Option<bool>, teams: Option<bool>) -> Result<(), String> {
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

    /// How long after the start of the scene on screen [`Room::tick`] is due.
    pub(crate) fn rest(&self) -> Option<Duration> {
        let SavedRoom { plays, polls, teams, shown, .. } = &self.saved;
        let phase = polls.current.as_ref().map(|poll| poll.phase);
        if phase.is_none() && teams.as_ref().is_some_and(Teams::is_complete) {
            return Some(RECONNECTING);
        }
        if self.is_stopped()
            || teams.as_ref().is_some_and(Teams::is_open)
            || phase.is_some_and(|it| it != Phase::Revealed)
        {
            return None;
        }
        let is_read = phase.is_some() || teams.as_ref().is_some_and(|teams| teams.round().is_some());
        let (Some(show), Some(picture), false) = (self.show(), &self.picture, is_read) else {
            return plays.then_some(READING);
        };
        let has_writes = self.saved.is_class && self.saved.writes.has_sent();
        let is_unsettled = show.is_changed() && !show.is_settled() && show.check_room(0).is_ok();
        let has_consequences = is_unsettled && (has_writes || !shown.is_finished);
        (*plays || has_consequences || !self.is_whole() || !self.free_clients().is_empty()).then_some(picture.length)
    }

    /// Plays on by itself.
    pub(crate) fn tick(&mut self) {
        if self.rest().is_some() {
            self.saved.plays &= self.next().is_ok();
            self.saved.version += 1;
        }
    }

    /// The run on screen; none on the title page and at the end.
    pub(super) fn show(&self) -> Option<&Show> {
        if self.saved.is_class { self.class.as_ref() } else { self.lecture.as_ref() }
    }

    fn show_mut(&mut self) -> Option<&mut Show> {
        if self.saved.is_class { self.class.as_mut() } else { self.lecture.as_mut() }
    }

    fn on_screen(&self) -> Result<&Picture, String> {
        self.picture.as_ref().ok_or_else(|| NO_CLUSTER.to_string())
    }

    fn teams(&mut self) -> Result<&mut Teams, String> {
        self.saved.teams.as_mut().ok_or_else(|| "the class does not play in teams now".to_string())
    }

    /// Whether the screens show the scene up to its end.
    pub(super) fn is_whole(&self) -> bool {
        self.show().is_none_or(|show| self.saved.shown.to >= show.scene().to)
    }

    /// The clients that can take a write from the queue now, each with the number of its next request.
    fn free_clients(&self) -> Vec<(ClientId, u64)> {
        let queued = self.saved.writes.queued();
        let class =
            self.class.as_ref().filter(|class| self.saved.is_class && queued > 0 && class.check_room(1).is_ok());
        let clients = class.into_iter().flat_map(Show::clients);
        let idle = clients.filter(|client| client.running.is_none() && client.queued == 0);
        idle.map(|client| (client.id, client.answered + 1)).take(queued).collect()
    }

    fn ask(&mut self) -> Result<(), String> {
        let phase = self.saved.polls.current.as_ref().map(|poll| poll.phase);
        match (&self.question, phase) {
            (Some(question), None | Some(Phase::Revealed)) => {
                let title = self.part().map(|part| self.saved.program.parts[part].title.clone()).unwrap_or_default();
                self.saved.polls.open(self.saved.shown.id, &title, question.clone())
            }
            (None, None) => Err("this scene has no question".to_string()),
            _ => self.next(),
        }
    }

    fn next(&mut self) -> Result<(), String> {
        if let Some(poll) = &mut self.saved.polls.current {
            match poll.phase {
                Phase::Open => poll.phase = Phase::Closed,
                Phase::Closed => {
                    poll.phase = Phase::Revealed;
                    if !poll.is_now() && self.show().is_some_and(|show| !show.is_over()) {
                        self.play()?;
                    }
                }
                Phase::Revealed => {
                    // The scene that has shown the answer can have a question of its own.
                    if poll.scene == self.saved.shown.id || self.question.is_none() || self.saved.plays {
                        self.play()?;
                    }
                    self.saved.polls.dismiss();
                }
            }
            return Ok(());
        }
        self.play()
    }

    /// Resolves a round, or shows what comes next.
    fn play(&mut self) -> Result<(), String> {
        let shown = self.saved.shown.to;
        if let Some(end) = self.saved.teams.as_mut().filter(|teams| teams.is_open()).and_then(Teams::resolve) {
            self.show_mut().into_iter().for_each(|show| show.extend(end));
            return self.present(shown, end, false);
        }
        if !self.is_whole() {
            return self.present_until_decision(shown);
        }
        let Some(show) = self.show().filter(|show| !show.is_over()) else {
            let is_end = self.saved.part >= self.scenarios.len().cast_signed();
            return if is_end { Err("this is the end".to_string()) } else { self.open(self.saved.part + 1, 1, false) };
        };
        if show.is_changed() {
            show.check_room(0)?;
        }
        let requests = self.saved.writes.send(&self.free_clients());
        let is_batch = self.saved.is_class && self.saved.writes.has_sent();
        let show = self.show_mut().ok_or(NO_CLUSTER)?;
        show.next(requests, is_batch);
        let from = show.scene().from;
        self.present_until_decision(from)
    }

    fn resolve_if_complete(&mut self) -> Result<(), String> {
        if self.saved.teams.as_ref().is_some_and(Teams::is_complete) { self.play() } else { Ok(()) }
    }

    fn back(&mut self) -> Result<(), String> {
        if self.saved.polls.dismiss() {
            return Ok(());
        }
        if self.show_mut().is_some_and(Show::take_back) {
            return self.present_scene(true);
        }
        match self.show() {
            Some(show) if show.is_changed() => self.return_to_lecture(),
            Some(show) if show.scripted() > 1 => self.open(self.saved.part, show.scripted() - 1, true),
            _ => self.open((self.saved.part - 1).max(-1), usize::MAX, true),
        }
    }

    fn return_to_lecture(&mut self) -> Result<(), String> {
        if !self.can_return() {
            return Ok(());
        }
        self.open(self.saved.part, self.lecture.as_ref().map_or(1, Show::scripted), true)
    }

    pub(super) fn can_return(&self) -> bool {
        !self.scenarios.is_empty() && self.show().is_some_and(Show::is_changed)
    }

    /// The index of the part that the lecture is at; none on the title page and at the end.
    pub(super) fn part(&self) -> Option<usize> {
        usize::try_from(self.saved.part).ok().filter(|part| *part < self.scenarios.len())
    }

    fn open(&mut self, part: isize, scene: usize, is_finished: bool) -> Result<(), String> {
        let end = self.scenarios.len().cast_signed();
        if !(-1..=end).contains(&part) {
            return Err(format!("there is no part {part}: expected -1 for the title page, up to {end} for the end"));
        }
        let scenario = usize::try_from(part).ok().and_then(|part| self.scenarios.get(part));
        let show = scenario.map(|scenario| Show::open(scenario, scene)).transpose()?;
        if let (Some(left), Some(show)) = (self.part(), std::mem::replace(&mut self.lecture, show)) {
            self.saved.left.insert(left, show.saved_run());
        }
        (self.saved.part, self.saved.is_class, self.saved.takes_writes) = (part, false, false);
        self.saved.plays &= part < end;
        self.present_scene(is_finished)
    }

    fn show_class(&mut self) -> Result<(), String> {
        if self.saved.is_class {
            return Ok(());
        }
        if self.class.is_none() {
            self.class = Some(Show::class()?);
        }
        self.saved.is_class = true;
        self.present_scene(true)
    }

    fn inject(&mut self, text: &str) -> Result<(), String> {
        if text.len() > MAX_STEP_BYTES {
            return Err(format!("this step has {} bytes: expected at most {MAX_STEP_BYTES}", text.len()));
        }
        let shown = self.saved.shown.to;
        let step = self.show_mut().ok_or(NO_CLUSTER)?.inject(text, shown)?;
        let steps = &mut self.saved.steps;
        steps.push((steps.last().map_or(1, |(number, _)| number + 1), step));
        steps.drain(..steps.len().saturating_sub(SHOWN_STEPS));
        self.present_scene(false)
    }

    /// Ends the poll and the round.
    fn interrupt(&mut self) {
        self.saved.polls.dismiss();
        self.saved.teams.iter_mut().for_each(Teams::cancel);
    }

    /// Shows the scene that the presenter has jumped to.
    fn present_scene(&mut self, is_finished: bool) -> Result<(), String> {
        self.interrupt();
        let (from, to) = self.show().map_or((0, 0), |show| (show.scene().from, show.scene().to));
        if is_finished { self.present(from, to, true) } else { self.present_until_decision(from) }
    }

    /// Shows the scene from a step on, up to its end or until a team has to decide.
    fn present_until_decision(&mut self, from: u64) -> Result<(), String> {
        let show = if self.saved.is_class { &self.class } else { &self.lecture };
        let to = show.as_ref().map_or(0, |show| {
            let (id, to) = (self.saved.shown.id + 1, show.scene().to);
            let teams = self.saved.teams.as_mut();
            teams.and_then(|teams| teams.hold(id, show.cluster(), from, to, show.is_changed())).unwrap_or(to)
        });
        self.present(from, to, false)
    }

    fn present(&mut self, from: u64, to: u64, is_finished: bool) -> Result<(), String> {
        self.saved.shown = Shown { id: self.saved.shown.id + 1, from, to, is_finished };
        self.draw()?;
        let Some(Picture { cluster, .. }) = &self.picture else { return Ok(()) };
        self.saved.teams.iter_mut().for_each(|teams| teams.follow(cluster));
        // An answer that a participant has got must stay true.
        if let Some(class) = self.class.as_mut().filter(|_| self.saved.is_class)
            && self.saved.writes.collect(cluster)
        {
            class.forget_earlier();
        }
        Ok(())
    }

    /// Computes what follows from the saved state.
    fn draw(&mut self) -> Result<(), String> {
        let (Shown { from, to, .. }, is_whole) = (self.saved.shown, self.is_whole());
        let is_piece = !is_whole || self.saved.teams.as_ref().is_some_and(|teams| teams.round().is_some());
        let picture = self
            .show()
            .map(|show| Picture::new(show.cluster(), from, to, show.scene().told.filter(|_| is_whole), is_piece));
        self.picture = picture.transpose().map_err(|Refused(why)| why)?;
        self.question = self.show().filter(|_| is_whole).and_then(Show::question);
        Ok(())
    }

    /// A saved run for each part that was shown, and for the cluster of the class.
    fn runs(&self) -> Value {
        let mut texts = self.saved.left.clone();
        texts.extend(self.part().zip(self.lecture.as_ref().map(Show::saved_run)));
        let run = |name: String, title: &str, text: String| json!({ "name": name, "title": title, "text": text });
        let parts = self.saved.program.parts.iter().enumerate();
        let parts =
            parts.filter_map(|(at, part)| Some(run(format!("part-{}", at + 1), &part.title, texts.remove(&at)?)));
        parts.chain(self.class.iter().map(|class| run("class".to_string(), CLASS_TITLE, class.saved_run()))).collect()
    }
}
