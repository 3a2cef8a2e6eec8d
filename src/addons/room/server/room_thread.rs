//! The thread of one room. It takes all commands that have arrived, in their order, and saves the room once. Only then
//! does anybody learn of their effects.
//!
//! A turn has four stages: carry out the jobs, save, publish, reply. A job that panics may have left the room half
//! changed, so the room returns to its saved state, and the other jobs of the turn run again without it. If the save
//! fails, all of them fail.

use std::fmt::Display;
use std::io::Read;
use std::sync::{Arc, mpsc};
use std::time::{Duration, Instant};

use axum::extract::ws::Message;
use flate2::{Compression, read::ZlibEncoder};
use serde_json::Value;
use tokio::sync::{oneshot, watch};

use super::limits::{COMMAND_TIME, QUEUE, TABS};
use super::overview::Overview;
use super::push::{self, Latest, Shared};
use super::store::Store;
use crate::addons::room::notice::{Notice, notice};
use crate::addons::room::wire::{Push, Runs};
use crate::addons::room::{Room, SavedRoom};
use crate::panics;

/// Between two tallies, and between two summaries for the overview. They change with each answer, and nobody reads a
/// number that changes faster.
const THROTTLE: Duration = Duration::from_millis(100);
/// Before a room plays on by itself again, after that has failed. A full disk would otherwise keep it failing at full
/// speed.
const RETRY: Duration = Duration::from_secs(5);
/// As much as the main thread has, so that a room can play whatever `run` can.
const STACK_BYTES: usize = 8 << 20;

pub(super) type CommandResult = Result<Value, Notice>;

#[derive(Clone, PartialEq)]
pub(super) enum Role {
    Presenter,
    /// With the token.
    Participant(String),
    Screen,
}

/// Whether a room has its file already.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Origin {
    New,
    Restored,
}

type Work = Box<dyn Fn(&mut Room) -> CommandResult + Send>;

struct Job {
    role: Role,
    /// It runs again if a later job of its batch panics.
    work: Work,
    /// The connection that is in the room once the work is saved.
    joins: Option<watch::Sender<Latest>>,
    reply: oneshot::Sender<CommandResult>,
}

impl Job {
    /// The cause can name the lecturer's folders, so guests do not learn it.
    fn failure(&self, cause: &Notice) -> CommandResult {
        if self.role == Role::Presenter {
            return Err(cause.clone());
        }
        Err(notice!("room.not-saved"(), "the server cannot save this right now: try again later"))
    }
}

enum Input {
    Job(Job),
    /// A connection has closed.
    Wake,
    /// Nothing is saved after the answer to this.
    End(mpsc::Sender<()>),
}

/// One connection.
struct Member {
    role: Role,
    latest: watch::Sender<Latest>,
    you: Shared,
}

#[derive(Clone)]
pub(super) struct RoomHandle(mpsc::SyncSender<Input>);

impl RoomHandle {
    /// Returns when the room is on disk and in the overview.
    pub(super) fn spawn(
        code: &str,
        origin: Origin,
        make: impl FnOnce() -> Result<Room, String> + Send + 'static,
        store: Arc<Store>,
        overview: Arc<Overview>,
    ) -> Result<RoomHandle, Notice> {
        let (handle, inputs) = mpsc::sync_channel(QUEUE);
        let (started, start) = mpsc::channel();
        let code = code.to_string();
        let thread = std::thread::Builder::new().name(format!("room {code}")).stack_size(STACK_BYTES);
        let run = move || match attempt(|| RoomThread::new(code, make()?, origin, store, overview)) {
            Ok(thread) => {
                drop(started.send(Ok(RoomHandle(handle))));
                thread.run(&inputs);
            }
            Err(why) => drop(started.send(Err(why))),
        };
        thread.spawn(run).map_err(|error| {
            notice!("presenter.not-started"(error = error.to_string()), "cannot start the room: {error}")
        })?;
        start.recv().expect("the thread catches its panics")
    }

    /// Returns when the effect is on disk and has been published.
    pub(super) async fn ask(
        &self,
        role: Role,
        work: impl Fn(&mut Room) -> CommandResult + Send + 'static,
    ) -> CommandResult {
        self.submit(role, Box::new(work), None).await
    }

    /// Call [`Self::wake`] after dropping the result.
    pub(super) async fn join(&self, role: Role) -> Result<watch::Receiver<Latest>, Notice> {
        let (latest, receiver) = watch::channel(Latest::default());
        self.submit(role.clone(), Box::new(move |room| join(room, &role)), Some(latest)).await.map(|_| receiver)
    }

    /// Lets the room notice who has left. With a full queue it is awake anyway.
    pub(super) fn wake(&self) {
        drop(self.0.try_send(Input::Wake));
    }

    /// Blocks until the thread has ended.
    pub(super) fn end(&self) {
        let (sender, ended) = mpsc::channel();
        drop(self.0.send(Input::End(sender)));
        ended.recv().unwrap_or_default();
    }

    async fn submit(&self, role: Role, work: Work, joins: Option<watch::Sender<Latest>>) -> CommandResult {
        let (reply, outcome) = oneshot::channel();
        let job = Input::Job(Job { role, work, joins, reply });
        self.0
            .try_send(job)
            .map_err(|_| notice!("room.busy"(), "the room is not accepting commands right now: try again"))?;
        let late = |_| notice!("room.late"(), "the room did not respond in time, but may still carry out the command");
        let outcome = tokio::time::timeout(COMMAND_TIME, outcome).await.map_err(late)?;
        outcome.map_err(|_| notice!("room.failed"(), "the room has failed: see the server's warnings"))?
    }
}

fn join(room: &mut Room, role: &Role) -> CommandResult {
    if let Role::Participant(token) = role {
        room.join(token)?;
    }
    Ok(Value::Null)
}

fn attempt<T>(work: impl FnOnce() -> Result<T, Notice>) -> Result<T, Notice> {
    panics::catch(work).map_err(|panic| internal_error(&panic))?
}

pub(super) fn internal_error(panic: &dyn Display) -> Notice {
    notice!("presenter.internal-error"(error = panic.to_string()), "internal error: {error}")
}

struct RoomThread {
    code: String,
    room: Room,
    saved: SavedRoom,
    saved_version: u64,
    store: Arc<Store>,
    overview: Arc<Overview>,
    /// The warning about the last save, if it has failed.
    save_warning: Option<Notice>,
    members: Vec<Member>,
    scene_id: Option<u64>,
    /// When the room's [tick delay](Room::tick_delay) began.
    tick_delay_start: Instant,
    /// Once the room has stopped.
    runs: Shared,
    program: Shared,
    scene: Shared,
    public: Shared,
    notes: Shared,
    tally: Shared,
    tallied: Instant,
    is_tally_old: bool,
}

impl RoomThread {
    fn new(
        code: String,
        room: Room,
        origin: Origin,
        store: Arc<Store>,
        overview: Arc<Overview>,
    ) -> Result<Self, Notice> {
        let mut thread = RoomThread {
            code,
            saved: room.saved(),
            saved_version: room.version(),
            program: Some(Arc::new(push::text(&Push::Program(room.program_message())))),
            room,
            store,
            overview,
            save_warning: None,
            members: Vec::new(),
            scene_id: None,
            tick_delay_start: Instant::now(),
            runs: None,
            scene: None,
            public: None,
            notes: None,
            tally: None,
            tallied: Instant::now(),
            is_tally_old: false,
        };
        if origin == Origin::New {
            thread.store.save_room(&thread.code, &thread.saved, thread.saved.oldest_format())?;
        }
        thread.publish();
        Ok(thread)
    }

    fn run(mut self, inputs: &mpsc::Receiver<Input>) {
        loop {
            let due = [self.tick_due(), self.is_tally_old.then(|| self.tallied + THROTTLE)].into_iter().flatten().min();
            let wait = due.map_or(Duration::MAX, |due| due.saturating_duration_since(Instant::now()));
            let first = match inputs.recv_timeout(wait) {
                Err(mpsc::RecvTimeoutError::Disconnected) => return,
                first => first.ok(),
            };
            let mut jobs = Vec::new();
            for input in first.into_iter().chain(inputs.try_iter().take(QUEUE)) {
                match input {
                    Input::Job(job) => jobs.push(job),
                    Input::Wake => {}
                    Input::End(_ended) => return,
                }
            }
            if let Err(panic) = panics::catch(|| self.turn(jobs)) {
                self.record(&panic);
                self.is_tally_old = false;
                if let Err(why) = panics::catch(|| self.roll_back()) {
                    return self.overview.warn(&notice!(
                        "presenter.cannot-continue"(code = self.code, error = why),
                        "room {code} cannot continue: {error}"
                    ));
                }
            }
        }
    }

    fn tick_due(&self) -> Option<Instant> {
        self.room.tick_delay().map(|delay| self.tick_delay_start + delay)
    }

    fn turn(&mut self, mut jobs: Vec<Job>) {
        self.remove_members(|_, member| member.latest.is_closed());
        let mut outcomes = Vec::new();
        // Before the jobs, since they could start a scene whose delay has not begun.
        if self.tick_due().is_some_and(|due| due <= Instant::now()) {
            self.tick_delay_start = Instant::now();
            let work = Box::new(|room: &mut Room| {
                room.tick();
                Ok(Value::Null)
            });
            jobs.insert(0, Job { role: Role::Presenter, work, joins: None, reply: oneshot::channel().0 });
        }
        while let Some(job) = jobs.get(outcomes.len()) {
            match panics::catch(|| (job.work)(&mut self.room)) {
                Ok(outcome) => outcomes.push(outcome),
                Err(panic) => {
                    let failure = job.failure(&self.record(&panic));
                    drop(jobs.remove(outcomes.len()).reply.send(failure));
                    outcomes.clear();
                    self.roll_back();
                }
            }
        }
        if let Err(why) = self.save() {
            outcomes = jobs.iter().map(|job| job.failure(&why)).collect();
            self.roll_back();
        }
        for (job, outcome) in jobs.iter_mut().zip(&outcomes) {
            if let Some(latest) = job.joins.take()
                && outcome.is_ok()
            {
                self.admit(Member { role: job.role.clone(), latest, you: None });
            }
        }
        self.publish();
        for (job, outcome) in jobs.into_iter().zip(outcomes) {
            drop(job.reply.send(outcome));
        }
    }

    fn record(&self, panic: &str) -> Notice {
        let error = notice!(
            "presenter.resumed"(code = self.code, error = panic.to_string()),
            "room {code} resumed from its saved state after an internal error: {error}"
        );
        self.overview.warn(&error);
        error
    }

    fn save(&mut self) -> Result<(), Notice> {
        if self.room.version() == self.saved_version {
            return Ok(());
        }
        let saved = self.room.saved();
        if let Err(why) = self.store.save_room(&self.code, &saved, saved.oldest_format()) {
            self.overview.warn(self.save_warning.get_or_insert_with(|| why.clone()));
            return Err(why);
        }
        if let Some(warning) = self.save_warning.take() {
            self.overview.withdraw(&warning);
        }
        self.saved = saved;
        self.saved_version = self.room.version();
        Ok(())
    }

    fn roll_back(&mut self) {
        self.room = Room::restore(&self.saved).expect("a room that was saved can be restored");
        for member in &self.members {
            drop(join(&mut self.room, &member.role));
        }
        self.saved_version = self.room.version();
        self.tick_delay_start = Instant::now() + RETRY;
    }

    /// Adds a connection. If a participant already has [`TABS`] of them, it replaces the oldest.
    fn admit(&mut self, member: Member) {
        let is_participant = matches!(member.role, Role::Participant(_));
        let mut newest_first = (0..self.members.len()).rev().filter(|index| self.members[*index].role == member.role);
        if is_participant && let Some(oldest) = newest_first.nth(TABS - 1) {
            self.members[oldest].latest.send_modify(|latest| latest.is_replaced = true);
            self.remove_members(|index, _| index == oldest);
        }
        self.members.push(member);
    }

    fn remove_members(&mut self, has_left: impl Fn(usize, &Member) -> bool) {
        for index in (0..self.members.len()).rev() {
            if has_left(index, &self.members[index])
                && let Role::Participant(token) = self.members.remove(index).role
            {
                self.room.leave(&token);
            }
        }
    }

    fn publish(&mut self) {
        if self.runs.is_none() && self.room.is_stopped() && !self.members.is_empty() {
            let runs = push::text(&Push::Runs(Runs { runs: self.room.runs() }));
            self.runs = Some(Arc::new(compressed(&runs.into_data())));
        }
        let room = &self.room;
        if room.scene_id() != self.scene_id {
            self.scene = room.scene_id().map(|_| Arc::new(compressed(&room.scene_json())));
            self.scene_id = room.scene_id();
            self.tick_delay_start = Instant::now();
        }
        push::update(&mut self.public, &Push::Room(room.room_message().into()));
        push::update(&mut self.notes, &Push::Notes(room.notes_message()));
        self.is_tally_old = self.tally.is_some() && self.tallied.elapsed() < THROTTLE;
        if !self.is_tally_old {
            push::update(&mut self.tally, &Push::Tally(room.tally_message()));
        }
        for Member { role, latest, you } in &mut self.members {
            let (scene, own, notes) = match role {
                Role::Presenter => (&self.scene, &self.tally, &self.notes),
                Role::Screen => (&self.scene, &self.tally, &None),
                Role::Participant(token) => {
                    push::update(you, &Push::You(room.you_message(token).into()));
                    (if room.sees_scenes(token) { &self.scene } else { &None }, &*you, &None)
                }
            };
            let messages = [&self.program, &self.runs, scene, &self.public, own, notes];
            latest.send_if_modified(|latest| {
                let is_new = !latest.messages.iter().zip(messages).all(|(old, new)| push::is_same(old, new));
                latest.messages = messages.map(Clone::clone);
                is_new
            });
        }
        if !self.is_tally_old {
            self.overview.set_room(room.room_summary());
            self.tallied = Instant::now();
        }
    }
}

fn compressed(json: &[u8]) -> Message {
    let mut bytes = Vec::new();
    ZlibEncoder::new(json, Compression::default()).read_to_end(&mut bytes).expect("it is all in memory");
    Message::binary(bytes)
}
