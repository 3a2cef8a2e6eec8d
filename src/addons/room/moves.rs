//! How a room moves from picture to picture: forwards, back, to another place, and by itself.
//!
//! A picture is usually a whole scene. If the class plays in teams, a scene is shown in pieces that end before each
//! round of decisions, so the screens can be behind the run. `next` therefore finishes what is open before it plays on:
//! first a poll, then a round, then the rest of the scene.

use std::time::Duration;

use serde_json::{Value, json};

use super::machine::{Room, SavedRoom, SceneStart, Shown};
use super::notice::{Notice, notice};
use super::picture::{Picture, Topic};
use super::poll::Phase;
use super::requests;
use super::show::{PlayedScene, Show};
use super::teams::Teams;
use crate::sim::Refused;
use crate::story::lecture::Slide;
use crate::types::ClientId;

/// How many of the injected steps the screens list.
const SHOWN_STEPS: usize = 10;
const MAX_STEP_BYTES: usize = 500;
/// How long a page of text, the answer to a question or the outcome of a round stays, if scenes follow by themselves.
const READING: Duration = Duration::from_secs(8);
/// A round waits at least so long for members who have left: a phone may only have lost the network for a moment.
const RECONNECTING: Duration = Duration::from_secs(20);

fn no_cluster() -> Notice {
    notice!("presenter.no-cluster"(), "no cluster is on screen: open a part, or the cluster of the class")
}

impl Room {
    /// How long after the start of the scene on screen [`Room::tick`] is due, or `None` if the room is waiting for a
    /// person.
    pub(crate) fn tick_delay(&self) -> Option<Duration> {
        let SavedRoom { plays: is_autoplay, polls, teams, .. } = &self.saved;
        if let Some(teams) = teams
            && teams.is_open()
        {
            // The last decision resolves a round at once. If it is complete but still open, the members who haven't
            // decided have left, and they may yet come back.
            return teams.is_complete().then_some(RECONNECTING);
        }
        let is_poll_unrevealed = matches!(polls.phase(), Some(Phase::Open | Phase::Closed));
        if self.is_stopped() || is_poll_unrevealed {
            return None;
        }

        // Any poll or round that is left at this point is showing its result.
        let shows_result = polls.current.is_some() || teams.as_ref().is_some_and(|teams| teams.round().is_some());
        match (self.show(), &self.picture) {
            (Some(show), Some(picture)) if !shows_result => {
                (*is_autoplay || self.continues_without_autoplay(show)).then_some(picture.length)
            }
            // A result or a page of text is on screen, so there is something to read but no motion.
            _ => is_autoplay.then_some(READING),
        }
    }

    /// Whether the run on screen has something that plays even if autoplay is off: the consequences of a step or a
    /// write, the rest of a scene, or a queued write that a client can take.
    fn continues_without_autoplay(&self, show: &Show) -> bool {
        let is_unsettled = show.is_changed() && !show.is_settled() && show.check_limits(0).is_ok();
        let has_writes_in_flight = self.saved.is_class && self.saved.writes.has_sent();
        // A scene that came on screen finished, as after `back`, stays there unless a participant awaits a response.
        let has_consequences = is_unsettled && (has_writes_in_flight || !self.saved.shown.is_finished);
        has_consequences || !self.is_whole() || !self.free_clients().is_empty()
    }

    /// Plays on by itself. If that fails, autoplay is turned off.
    pub(crate) fn tick(&mut self) {
        if self.tick_delay().is_none() {
            return;
        }
        if self.next().is_err() {
            self.saved.plays = false;
        }
        self.saved.version += 1;
    }

    /// The slide on screen.
    pub(super) fn slide(&self) -> Option<&Slide> {
        if self.saved.is_class {
            return None;
        }
        self.saved.program.parts[self.part()?].slide.as_ref()
    }

    /// The run on screen; none on the title page, on a slide and at the end.
    pub(super) fn show(&self) -> Option<&Show> {
        if self.saved.is_class { self.class.as_ref() } else { self.lecture.as_ref() }
    }

    fn show_mut(&mut self) -> Option<&mut Show> {
        if self.saved.is_class { self.class.as_mut() } else { self.lecture.as_mut() }
    }

    pub(super) fn on_screen(&self) -> Result<&Picture, Notice> {
        self.picture.as_ref().ok_or_else(no_cluster)
    }

    /// Whether the screens show the scene up to its end. The outcome of a round covers the sentence of a script.
    pub(super) fn is_whole(&self) -> bool {
        let Shown { to, has_round, .. } = self.saved.shown;
        self.show().map(Show::scene).is_none_or(|scene| to >= scene.to && !(has_round && scene.sentence.is_some()))
    }

    /// The clients that can take a write from the queue now, each with the number of its next request.
    fn free_clients(&self) -> Vec<(ClientId, u64)> {
        let queued = self.saved.writes.queued();
        let class =
            self.class.as_ref().filter(|class| self.saved.is_class && queued > 0 && class.check_limits(1).is_ok());
        let clients = class.into_iter().flat_map(Show::clients);
        let idle = clients.filter(|client| client.running.is_none() && client.queued == 0);
        idle.map(|client| (client.id, client.answered + 1)).take(queued).collect()
    }

    /// The question that is on screen, or that `ask` would open.
    pub(super) fn question(&self) -> Option<&Value> {
        if !self.is_whole() {
            return None;
        }
        self.questions.get(self.saved.polls.answered_after(self.saved.shown.id))
    }

    /// The questions that follow the current scene of `show`. The lecturer's come first, because the answer to the
    /// script's question may be the next scene.
    fn questions_after(&self, show: &Show) -> Vec<Value> {
        let mut questions = Vec::new();
        if !show.is_changed()
            && let Some(part) = self.part()
        {
            for question in &self.saved.program.parts[part].questions {
                // Scenes count from 1, and 0 stands for the last one.
                let is_due_at_end = question.after == 0 && show.is_over();
                if question.after == show.scripted() || is_due_at_end {
                    questions.push(json!(question));
                }
            }
        }
        questions.extend(show.question());
        questions
    }

    pub(super) fn ask(&mut self) -> Result<(), Notice> {
        match (self.question().cloned(), self.saved.polls.phase()) {
            (Some(question), None | Some(Phase::Revealed)) => {
                let title = self.part().map(|part| self.saved.program.parts[part].title.clone()).unwrap_or_default();
                self.saved.polls.open(self.saved.shown.id, &title, question)
            }
            (None, None) => Err(notice!("presenter.no-question"(), "this scene has no question")),
            _ => self.next(),
        }
    }

    pub(super) fn pass(&mut self) -> Result<(), Notice> {
        self.saved.polls.dismiss();
        self.play()
    }

    pub(super) fn next(&mut self) -> Result<(), Notice> {
        let Some(poll) = &mut self.saved.polls.current else { return self.play() };
        let goes_on = match poll.phase {
            Phase::Open => {
                poll.phase = Phase::Closed;
                false
            }
            Phase::Closed => {
                poll.phase = Phase::Revealed;
                !poll.is_now() && self.show().is_some_and(|show| !show.is_over())
            }
            Phase::Revealed => {
                // This scene can have another question, and so can the one that has shown the answer.
                self.saved.polls.finish();
                self.question().is_none() || self.saved.plays
            }
        };
        if goes_on { self.play() } else { Ok(()) }
    }

    /// Resolves a round, or shows what comes next.
    fn play(&mut self) -> Result<(), Notice> {
        let shown = self.saved.shown.to;
        if let Some(end) = self.saved.teams.as_mut().and_then(Teams::resolve) {
            self.show_mut().into_iter().for_each(|show| show.extend(end));
            return self.present(shown, end, SceneStart::Moving);
        }
        if !self.is_whole() {
            return self.present_until_decision(shown);
        }
        let Some(show) = self.show().filter(|show| !show.is_over()) else {
            let is_end = self.saved.part >= self.scenarios.len().cast_signed();
            return if is_end {
                Err(notice!("presenter.at-end"(), "this is the end"))
            } else {
                self.open(self.saved.part + 1, 1, SceneStart::Moving)
            };
        };
        if show.is_changed() {
            show.check_limits(0)?;
        }
        let requests = self.saved.writes.send(&self.free_clients());
        let is_batch = self.saved.is_class && self.saved.writes.has_sent();
        let show = self.show_mut().ok_or_else(no_cluster)?;
        if is_batch {
            show.next_batch(requests);
        } else {
            show.next();
        }
        let from = show.scene().from;
        self.present_until_decision(from)
    }

    pub(super) fn resolve_if_complete(&mut self) -> Result<(), Notice> {
        if self.saved.teams.as_ref().is_some_and(Teams::is_complete) { self.play() } else { Ok(()) }
    }

    pub(super) fn back(&mut self) -> Result<(), Notice> {
        if self.saved.polls.take_back()? {
            return Ok(());
        }
        if self.show_mut().is_some_and(Show::take_back) {
            return self.present_scene(SceneStart::Finished);
        }
        match self.show() {
            _ if self.saved.is_class => {
                Err(notice!("presenter.nothing-to-undo"(), "the cluster of the class has nothing more to undo"))
            }
            Some(show) if show.is_changed() => self.return_to_lecture(),
            Some(show) if show.scripted() > 1 => self.open(self.saved.part, show.scripted() - 1, SceneStart::Finished),
            _ => self.open((self.saved.part - 1).max(-1), usize::MAX, SceneStart::Finished),
        }
    }

    pub(super) fn return_to_lecture(&mut self) -> Result<(), Notice> {
        if !self.can_return() {
            return Ok(());
        }
        self.open(self.saved.part, self.lecture.as_ref().map_or(1, Show::scripted), SceneStart::Finished)?;
        self.saved.polls.end_detour(self.saved.shown.id);
        Ok(())
    }

    /// How many questions have had their answers at the scene of the lecture that is on screen, or that a detour has
    /// left.
    fn answered_in_lecture(&self) -> usize {
        let polls = &self.saved.polls;
        if self.can_return() { polls.answered_before_detour } else { polls.revealed_after(self.saved.shown.id) }
    }

    pub(super) fn can_return(&self) -> bool {
        !self.scenarios.is_empty() && self.show().is_some_and(Show::is_changed)
    }

    /// The index of the part that the lecture is at; none on the title page and at the end.
    pub(super) fn part(&self) -> Option<usize> {
        usize::try_from(self.saved.part).ok().filter(|part| *part < self.scenarios.len())
    }

    /// Goes to a scene of a part. `part` is -1 for the title page, and the number of parts for the end.
    pub(super) fn open(&mut self, part: isize, scene: usize, scene_start: SceneStart) -> Result<(), Notice> {
        let end = self.scenarios.len().cast_signed();
        if !(-1..=end).contains(&part) {
            return Err(notice!(
                "presenter.no-part"(part = part.to_string(), end = self.scenarios.len()),
                "there is no part {part}: expected a number from -1 (the title page) to {end} (the end)"
            ));
        }

        let scenario = usize::try_from(part).ok().and_then(|part| self.scenarios.get(part)?.as_ref());
        let show = scenario.map(|scenario| Show::open(scenario, scene)).transpose()?;

        let previous_show = std::mem::replace(&mut self.lecture, show);
        if let Some(previous_part) = self.part()
            && let Some(previous_show) = previous_show
        {
            self.saved.left.insert(previous_part, previous_show.run_to_take_home());
            self.left_clients.insert(previous_part, requests::clients(previous_show.cluster()));
        }

        // Leaving the cluster of the class ends its team play.
        if self.saved.is_class {
            self.saved.teams = None;
        }
        self.saved.part = part;
        self.saved.is_class = false;
        self.saved.takes_writes = false;
        self.saved.plays &= part < end;
        self.present_scene(scene_start)
    }

    pub(super) fn show_class(&mut self) -> Result<(), Notice> {
        if self.saved.is_class {
            return Ok(());
        }
        if self.class.is_none() {
            self.class = Some(Show::class()?);
        }
        self.saved.polls.answered_before_detour = self.answered_in_lecture();
        self.saved.is_class = true;
        self.present_scene(SceneStart::Finished)
    }

    pub(super) fn inject(&mut self, text: &str) -> Result<(), Notice> {
        if text.len() > MAX_STEP_BYTES {
            return Err(notice!(
                "presenter.step-too-long"(bytes = text.len(), limit = MAX_STEP_BYTES),
                "this step is too long ({bytes} bytes): the limit is {limit} bytes"
            ));
        }
        let shown = self.saved.shown.to;
        let answered = self.answered_in_lecture();
        let step = self.show_mut().ok_or_else(no_cluster)?.inject(text, shown)?;
        self.saved.polls.answered_before_detour = answered;
        let steps = &mut self.saved.steps;
        steps.push((steps.last().map_or(1, |(number, _)| number + 1), step));
        steps.drain(..steps.len().saturating_sub(SHOWN_STEPS));
        self.present_scene(SceneStart::Moving)
    }

    /// Ends the poll and the round.
    pub(super) fn interrupt(&mut self) {
        self.saved.polls.dismiss();
        self.saved.teams.iter_mut().for_each(Teams::start_over);
    }

    /// Shows the scene that the presenter has jumped to.
    fn present_scene(&mut self, scene_start: SceneStart) -> Result<(), Notice> {
        self.interrupt();
        let (from, to) = self.show().map_or((0, 0), |show| (show.scene().from, show.scene().to));
        match scene_start {
            SceneStart::Finished => self.present(from, to, scene_start),
            SceneStart::Moving => self.present_until_decision(from),
        }
    }

    /// Shows the scene from a step on, up to its end or until a team has to decide. Nobody has to in the scene that
    /// answers a poll, whose reasons are on all screens.
    fn present_until_decision(&mut self, from: u64) -> Result<(), Notice> {
        self.saved.teams.iter_mut().for_each(Teams::cancel);
        // `self.show()` would borrow all of `self`, but the teams are changed below.
        let show = if self.saved.is_class { &self.class } else { &self.lecture };
        let Some(show) = show else { return self.present(from, 0, SceneStart::Moving) };
        let mut to = show.scene().to;
        if self.saved.polls.current.is_none()
            && let Some(teams) = &mut self.saved.teams
        {
            let next_picture_id = self.saved.shown.id + 1;
            let before_decision = teams.hold(next_picture_id, show.cluster(), from, to, show.is_changed());
            to = before_decision.unwrap_or(to);
        }
        self.present(from, to, SceneStart::Moving)
    }

    /// Puts the steps after `from` and up to `to` on screen, as a new picture.
    fn present(&mut self, from: u64, to: u64, scene_start: SceneStart) -> Result<(), Notice> {
        let has_round = self.saved.teams.as_ref().is_some_and(|teams| teams.round().is_some());
        let is_finished = scene_start == SceneStart::Finished;
        self.saved.shown = Shown { id: self.saved.shown.id + 1, from, to, is_finished, has_round };
        self.draw()?;
        let Some(Picture { cluster, .. }) = &self.picture else { return Ok(()) };
        self.saved.teams.iter_mut().for_each(|teams| teams.follow(cluster));
        if self.saved.is_class
            && let Some(class) = &mut self.class
        {
            // Once a participant has the response to a write, `back` must not be able to undo that write.
            let has_new_responses = self.saved.writes.collect(cluster);
            if has_new_responses {
                class.forget_earlier();
            }
        }
        Ok(())
    }

    /// Recomputes the parts of a room that aren't saved: the picture on screen, and the questions after it.
    pub(super) fn draw(&mut self) -> Result<(), String> {
        let Shown { from, to, is_finished, .. } = self.saved.shown;
        // Continuing from the previous picture saves a replay, which matters only for the cluster of the class: no
        // other run gets long. Switching to that run, or going back in it, always shows a finished scene. So a moving
        // scene is sure to follow a picture of the same run.
        let continues_previous = self.saved.is_class && !is_finished;
        let previous = self.picture.take();
        let reusable = if continues_previous { previous } else { None };

        let Some(show) = self.show() else {
            // Only a slide is a part without a run.
            let of_slide = self.part().into_iter().flat_map(|part| &self.saved.program.parts[part].questions);
            self.questions = of_slide.map(|question| json!(question)).collect();
            return Ok(());
        };
        let topic = self.topic(show.scene());
        let picture = Picture::new(show.cluster(), reusable, from, to, topic).map_err(|Refused(why)| why)?;
        let picture = Picture { pointers: show.pointers(), ..picture };
        self.questions = self.questions_after(show);
        self.picture = Some(picture);
        Ok(())
    }

    /// What the picture's caption is about. The scene's own words are used only once the screens show its end, because
    /// until then they would tell a team what to decide.
    fn topic(&self, scene: &PlayedScene) -> Topic {
        if self.is_whole() {
            if scene.sentence.is_some() || scene.narration.is_some() {
                return Topic::Scene(scene.narration.clone());
            }
            if let Some(event_number) = scene.told {
                return Topic::EventsAfter(event_number);
            }
        }
        if self.saved.shown.has_round { Topic::Piece } else { Topic::Situation }
    }
}
