//! One run of a room, played scene by scene: by its script, or as the consequences of a step.
//!
//! Where no `say` starts a scene, [`crate::story`] cuts it, as it does for the page. What a room adds is that all of it
//! must survive a restart. The run therefore always ends where its scene ends, and is stored as an ordinary saved run
//! beside the boundaries of its scenes. Nothing is cut a second time, so a later release with other rules still opens
//! it as it was.

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::notice::{Notice, notice};
use crate::kv::ShownKeys;
use crate::playground::Playground;
use crate::playground::timeline::Moment;
use crate::playground::view::{ClientCard, View};
use crate::scenario::{Ask, Condition, GoalLine, Line, Run, Scenario, ScriptAction, StepOutcome, TimedPointer};
use crate::sim::{Refused, Step};
use crate::story::{self, AtGoal, BeforeAction, Ending, Extent, Memory};
use crate::types::{Span, Time};

/// The most steps of a run. This bounds the work of each command, and that of a restart.
const MAX_STEPS: u64 = 300_000;
/// The most steps that people add to a run.
const MAX_INJECTED: usize = 5_000;
/// `back` takes back this many scenes of a changed run.
const MAX_HISTORY: usize = 100;

pub(super) const CLASS_TITLE: &str = "The cluster of the class";
const CLASS: &str = "num_nodes = 5\nnum_clients = 9\noverwrite = true\ntraffic = false";

/// Where a scene lies in its run, and what is said about it.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(super) struct PlayedScene {
    pub(super) number: usize,
    /// How many steps the run has had at the first picture, and at the last.
    pub(super) from: u64,
    pub(super) to: u64,
    /// The time at its end.
    now: u64,
    pub(super) sentence: Option<String>,
    /// Without a sentence, the `Narration` of [`crate::story`] as the pages get it.
    #[serde(default)]
    pub(super) narration: Option<Value>,
    /// Set only in scenes that release 0.1.2 saved, which have no narration. Such a scene describes the events after
    /// the one with this number.
    pub(super) told: Option<u64>,
    pub(super) notes: Vec<String>,
    ask: Option<String>,
    pub(super) failure: Option<String>,
    ending: Option<Ending>,
    /// How many scenes it is after the last step of a script or a person.
    place: u32,
    /// What is no news any more, and the rest of the [`Memory`] after it.
    known: Vec<String>,
    #[serde(default)]
    committed: u64,
}

impl PlayedScene {
    fn memory(&self) -> Memory {
        let consequences = if self.ending.is_some() { 0 } else { self.place };
        Memory { told: self.known.clone(), committed: self.committed, consequences }
    }
}

impl From<story::Scene> for PlayedScene {
    fn from(story::Scene { first, narration, ending, place, memory, .. }: story::Scene) -> PlayedScene {
        PlayedScene {
            from: first,
            narration: Some(json!(narration)),
            ending,
            place: place.unwrap_or(0),
            known: memory.told,
            committed: memory.committed,
            ..PlayedScene::default()
        }
    }
}

/// A [`Show`] on disk.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct SavedShow {
    /// An ordinary saved run.
    run: String,
    /// How many lines of its script are still to come.
    lines_left: usize,
    progress: ShowProgress,
}

#[derive(Clone, Default, Serialize, Deserialize)]
struct ShowProgress {
    scene: PlayedScene,
    /// The scenes before it since the run was changed. Those of the script can be played again.
    earlier: Vec<PlayedScene>,
    /// The number of the last scene that the script has played.
    scripted: usize,
    is_changed: bool,
    /// How many steps people have added.
    injected: usize,
}

pub(super) struct Show {
    run: Run,
    progress: ShowProgress,
    /// A copy that has played a script without sentences to its end, once a scene has needed that.
    ahead: Option<Box<Show>>,
}

/// A view that is quick to make: it has no messages, entries and stores.
pub(super) fn outline(cluster: &Playground) -> View {
    // No log reaches this slot.
    cluster.brief_view(Some(u64::MAX / 2), ShownKeys::None)
}

/// The sentence of the scene that a line starts. A room has no other place for the text of a task, so that starts one,
/// too.
fn sentence_of(line: &Line) -> Option<&String> {
    if line.wait.is_some() {
        return None;
    }
    match line.action.as_ref()? {
        ScriptAction::Say { text, .. } | ScriptAction::Goal(GoalLine::Goal { text, .. }) => Some(text),
        _ => None,
    }
}

/// The lines without the solution of a task.
fn told_lines(scenario: &Scenario) -> &[Line] {
    let is_solution = |line: &Line| matches!(line.action, Some(ScriptAction::Goal(GoalLine::Solution)));
    scenario.script.split(is_solution).next().unwrap_or_default()
}

/// How many scenes a script has; none if it does not say where they start.
pub(super) fn count_scenes(scenario: &Scenario) -> Option<usize> {
    Some(told_lines(scenario).iter().filter_map(sentence_of).count()).filter(|count| *count > 0)
}

impl Show {
    fn new(scenario: &Scenario, progress: ShowProgress) -> Result<Show, String> {
        let mut run = Run::new(scenario).map_err(|Refused(why)| why)?;
        run.record();
        Ok(Show { run, progress, ahead: None })
    }

    /// Plays a scenario up to the scene with this number, or to its last one.
    pub(super) fn open(scenario: &Scenario, number: usize) -> Result<Show, String> {
        let mut show = Show::new(scenario, ShowProgress::default())?;
        loop {
            show.next();
            if show.scene().number >= number || show.is_over() {
                return Ok(show);
            }
        }
    }

    /// The cluster of the class, which has elected a leader.
    pub(super) fn class() -> Result<Show, String> {
        let scenario = Scenario::parse(CLASS).map_err(|error| error.to_string())?;
        let mut show = Show::new(
            &Scenario { title: CLASS_TITLE.to_string(), ..scenario },
            ShowProgress { is_changed: true, ..ShowProgress::default() },
        )?;
        show.run.cluster_mut().advance(Span::secs(1)).map_err(|Refused(why)| why)?;
        show.next();
        show.forget_earlier();
        Ok(show)
    }

    pub(super) fn saved(&self) -> SavedShow {
        SavedShow { run: self.run.saved().to_string(), lines_left: self.lines_left(), progress: self.progress.clone() }
    }

    /// A saved run that ends here. It lacks the notes, which are for the presenter alone.
    pub(super) fn run_to_take_home(&self) -> String {
        let length = Some(self.cluster().moment());
        let hash = Some(self.cluster().hash());
        let mut saved = Scenario { length, hash, ..self.run.saved() };
        saved.script.truncate(saved.script.len() - self.lines_left());
        saved.script.retain_mut(|line| {
            let is_note = |action: &mut ScriptAction| matches!(action, ScriptAction::Note(_));
            line.is_point() || line.action.take_if(is_note).is_none() || line.wait.is_some()
        });
        saved.to_string()
    }

    pub(super) fn restore(saved: &SavedShow) -> Result<Show, String> {
        let scenario = Scenario::parse(&saved.run).map_err(|error| format!("cannot read its run: {error}"))?;
        let mut show = Show::new(&scenario, saved.progress.clone())?;
        let PlayedScene { to, now, .. } = saved.progress.scene;
        // `Run::open` would stop before the lines that took no step.
        while show.cluster().steps() < to.min(MAX_STEPS) || show.lines_left() > saved.lines_left {
            if matches!(show.run.step_until(Time(now), &mut |_| ()), Err(_) | Ok(StepOutcome::Nothing)) {
                break;
            }
        }
        let has_arrived = show.run.cluster_mut().advance_to(Moment { at: Time(now), steps: Some(to) }).is_ok();
        if !has_arrived || scenario.opens_hash != Some(show.cluster().hash()) {
            return Err("its run does not replay as it was saved: the hashes differ".to_string());
        }
        Ok(show)
    }

    pub(super) fn cluster(&self) -> &Playground {
        self.run.cluster()
    }

    pub(super) fn clients(&self) -> Vec<ClientCard> {
        outline(self.cluster()).clients
    }

    pub(super) fn scene(&self) -> &PlayedScene {
        &self.progress.scene
    }

    pub(super) fn scripted(&self) -> usize {
        self.progress.scripted
    }

    /// Whether the run has left its script.
    pub(super) fn is_changed(&self) -> bool {
        self.progress.is_changed
    }

    /// Whether no consequence is left to play.
    pub(super) fn is_settled(&self) -> bool {
        self.scene().ending.is_some()
    }

    /// Whether this is the last scene of the script.
    pub(super) fn is_over(&self) -> bool {
        !self.is_changed() && self.is_settled()
    }

    /// The sentence of the next scene of the script.
    pub(super) fn next_sentence(&self) -> Option<&String> {
        self.coming_lines().iter().find_map(sentence_of)
    }

    /// What the script points at in the current scene. It follows from the run, so a room need not store it.
    pub(super) fn pointers(&self) -> Vec<TimedPointer> {
        let script = &self.run.scenario().script;
        let played = &script[..script.len() - self.lines_left()];
        match played.iter().rposition(|line| sentence_of(line).is_some()) {
            Some(first_line) if self.scene().sentence.is_some() && self.scene().failure.is_none() => {
                self.run.pointers_since(first_line).found
            }
            _ => Vec::new(),
        }
    }

    /// Whether the script shows how a guarantee breaks.
    pub(super) fn expects_violation(&self) -> bool {
        let expects = |line: &Line| matches!(line.action, Some(ScriptAction::Expect(Condition::Violation(Some(_)))));
        !self.is_changed() && self.run.scenario().script.iter().any(expects)
    }

    /// Fails if the run is too long, or if so many more injected steps would pass their limit.
    pub(super) fn check_limits(&self, steps: usize) -> Result<(), Notice> {
        if self.cluster().steps() >= MAX_STEPS {
            Err(notice!(
                "room.too-many-events"(limit = MAX_STEPS),
                "this run has reached the limit of {limit} events in a room: continue with another run"
            ))
        } else if steps > 0 && self.progress.injected + steps > MAX_INJECTED {
            Err(notice!(
                "room.too-many-steps"(limit = MAX_INJECTED),
                "this run has reached the limit of {limit} steps and writes: continue with another run"
            ))
        } else {
            Ok(())
        }
    }

    fn lines_left(&self) -> usize {
        let next = self.cluster().played_lines().last().map_or(0, |played| played.line + 1);
        self.run.scenario().script.len().saturating_sub(next)
    }

    fn coming_lines(&self) -> &[Line] {
        let scenario = self.run.scenario();
        told_lines(scenario).get(scenario.script.len() - self.lines_left()..).unwrap_or_default()
    }

    /// Unlike `Run::end_script`, this also drops the solution of a task, which does not fit a changed run.
    fn end_script(&mut self) {
        let line = self.run.scenario().script.len();
        let steps = self.cluster().steps();
        if self.lines_left() > 0 {
            self.run.cluster_mut().mark_line_played(line, steps);
        }
    }

    /// Plays the next scene.
    pub(super) fn next(&mut self) {
        let mut scene = PlayedScene { from: self.cluster().steps(), ..PlayedScene::default() };
        let lines = self.coming_lines().to_vec();
        let result =
            if self.next_sentence().is_some() { self.play_lines(&mut scene) } else { self.play_on(&mut scene) };
        self.finish(scene, &lines, result);
    }

    /// Plays a scene that starts with these writes, and that ends when no client waits any more.
    pub(super) fn next_batch(&mut self, writes: Vec<Step>) {
        let from = self.cluster().steps();
        let before = BeforeAction::of(&self.run);
        for write in writes {
            self.progress.injected += usize::from(self.run.cluster_mut().apply_step(write).is_ok());
        }
        let action = (from < self.cluster().steps()).then(|| self.cut_action(&before));
        let has_writes = action.is_some();
        let memory = action.as_ref().map_or_else(|| self.scene().memory(), |action| action.memory.clone());
        let mut scene = PlayedScene { from, ..PlayedScene::default() };
        let result = self.cut_future(memory, Extent::Batch).map(|mut cut| {
            // The scene shows the whole way of the writes, so it tells the request until the answer has arrived.
            if let Some(action) = action {
                cut.first = from;
                cut.narration.meanwhile = Some(action.narration.caption);
            }
            scene = cut.into();
        });
        self.finish(scene, &[], result);
        if has_writes {
            self.forget_earlier();
        }
    }

    /// Adds a scene that ends now. `lines` are those that were still to come at its start.
    fn finish(&mut self, mut scene: PlayedScene, lines: &[Line], result: Result<(), String>) {
        for line in &lines[..lines.len() - self.coming_lines().len()] {
            match &line.action {
                Some(ScriptAction::Note(text)) if !line.is_point() => scene.notes.push(text.clone()),
                Some(ScriptAction::Ask(ask)) if scene.ask.is_none() => scene.ask = Some(ask.to_string()),
                _ => {}
            }
        }
        if let Err(why) = result {
            scene.failure = Some(why);
            scene.ending = Some(Ending::Over);
            self.end_script();
        }
        self.push(scene);
    }

    /// Plays one event or line. Returns false if nothing will ever happen.
    fn step(&mut self) -> Result<bool, String> {
        self.check_limits(0).map_err(|why| why.text)?;
        let outcome = self.run.step_until(Time::END, &mut |_| ()).map_err(|why| why.to_string())?;
        Ok(outcome != StepOutcome::Nothing)
    }

    /// Plays a sentence of the script, and the lines up to the next. Those before the first only prepare it.
    fn play_lines(&mut self, scene: &mut PlayedScene) -> Result<(), String> {
        while let Some(line) = self.coming_lines().first() {
            if let Some(sentence) = sentence_of(line) {
                if scene.sentence.is_some() {
                    return Ok(());
                }
                scene.sentence = Some(sentence.clone());
                scene.from = self.cluster().steps();
            }
            self.step()?;
        }
        scene.ending = Some(Ending::Over);
        Ok(())
    }

    /// Plays a scene for which the script has no sentence, or which comes after the script.
    fn play_on(&mut self, scene: &mut PlayedScene) -> Result<(), String> {
        let from = self.cluster().steps();
        if !self.coming_lines().is_empty() {
            self.play_untold_lines(scene)?;
        }
        if self.cluster().steps() == from {
            let extent = if self.scene().number == 0 { Extent::Opening } else { Extent::News };
            *scene = self.cut_future(self.scene().memory(), extent)?.into();
        }
        Ok(())
    }

    /// Plays a scene of a script without sentences. Where it ends depends on the steps after it, so a copy plays ahead.
    fn play_untold_lines(&mut self, scene: &mut PlayedScene) -> Result<(), String> {
        let mut ahead = self.ahead.take().map_or_else(|| self.play_ahead(), Ok)?;
        let cluster = ahead.run.cluster_mut();
        let from = self.cluster().steps();
        let (end, _) = cluster.end();
        let mut to = from;
        if from < end {
            // The copy is here already, unless it is new or a line has taken several steps at once.
            let arrival = if cluster.steps() == from { Ok(()) } else { cluster.seek(from) };
            let cut = arrival.and_then(|()| story::cut_past(cluster, end, self.scene().memory()));
            let cut = cut.map_err(|Refused(why)| why)?;
            to = cut.to;
            *scene = cut.into();
        }
        // Lines that take no step belong to the scene before them.
        let lines_after = if to < end { ahead.coming_lines().len() } else { 0 };
        self.ahead = (to < end).then_some(ahead);
        while (self.cluster().steps() < to || self.coming_lines().len() > lines_after) && self.step()? {}
        scene.ending = (to == end && self.cluster().has_violation()).then_some(Ending::Broken);
        Ok(())
    }

    fn play_ahead(&self) -> Result<Box<Show>, String> {
        let mut ahead = Show::restore(&self.saved())?;
        // A line that fails stops the copy, and fails again when this run comes to it.
        while !ahead.coming_lines().is_empty() && ahead.step() == Ok(true) {}
        Ok(Box::new(ahead))
    }

    /// No screen of a room says that a task is solved, so the consequences do not stop there.
    fn cut_future(&mut self, memory: Memory, extent: Extent) -> Result<story::Scene, String> {
        self.check_limits(0).map_err(|why| why.text)?;
        story::cut_future(&mut self.run, memory, extent, AtGoal::GoOn).map_err(|Refused(why)| why)
    }

    /// For the same reason an action has no ending.
    fn cut_action(&self, before: &BeforeAction) -> story::Scene {
        let events = self.cluster().logged_events(before.event_count());
        story::Scene { ending: None, ..story::cut_action(&self.run, before, events, &self.scene().memory()) }
    }

    fn push(&mut self, scene: PlayedScene) {
        let to = self.cluster().steps();
        let now = self.cluster().moment().at.0;
        let progress = &mut self.progress;
        let number = progress.scene.number + 1;
        let last = std::mem::replace(&mut progress.scene, PlayedScene { number, to, now, ..scene });
        if !progress.is_changed {
            progress.scripted = number;
        } else if last.number > progress.scripted {
            progress.earlier.push(last);
            progress.earlier.drain(..progress.earlier.len().saturating_sub(MAX_HISTORY));
        }
    }

    /// Applies a step as a scene of its own. It follows the steps on screen, which can end within the scene.
    pub(super) fn inject(&mut self, text: &str, shown: u64) -> Result<String, Notice> {
        self.check_limits(1)?;
        if shown < self.scene().to {
            // On a copy, so that a refusal leaves the rest of the scene.
            let mut copy = Show::restore(&self.saved())?;
            copy.end_scene_at(self.cluster().copy_at(shown).map_err(|Refused(why)| why)?.exact_moment());
            return copy.inject(text, shown).inspect(|_| *self = copy);
        }
        let from = self.cluster().steps();
        let before = BeforeAction::of(&self.run);
        let step = self.run.perform_by_hand(text)?;
        let step = step.ok_or_else(|| notice!("presenter.no-such-message"(), "no such message is on its way"))?;
        self.end_script();
        self.progress.is_changed = true;
        self.progress.injected += usize::try_from(self.cluster().steps() - from).unwrap_or(MAX_INJECTED);
        self.push(self.cut_action(&before).into());
        Ok(step)
    }

    /// Makes the scene of a changed run last until it has this many steps.
    pub(super) fn extend(&mut self, steps: u64) {
        if steps > self.scene().to && self.run.cluster_mut().seek(steps).is_ok() {
            self.end_scene_at(self.cluster().exact_moment());
        }
    }

    fn end_scene_at(&mut self, end: Moment) {
        let scene = &mut self.progress.scene;
        scene.to = end.steps.unwrap_or(scene.to);
        scene.now = end.at.0;
        // What was said about the scene, and why it ended, does not fit its new end.
        scene.narration = None;
        scene.told = None;
        scene.ending = None;
        self.rewind();
    }

    /// Forgets what comes after the scene, so that no branch is left.
    fn rewind(&mut self) {
        let to = self.scene().to;
        let at = Time(self.scene().now);
        let cluster = self.run.cluster_mut();
        // Cannot fail: the run has been there.
        let _ = cluster.seek_moment(Moment { at, steps: Some(to) });
        cluster.truncate_after((to, at), cluster.played_lines().len());
        self.end_script();
    }

    /// Takes back the last scene of a changed run. Returns false if there is no earlier one.
    pub(super) fn take_back(&mut self) -> bool {
        let Some(scene) = self.progress.earlier.pop() else { return false };
        self.progress.scene = scene;
        self.rewind();
        true
    }

    /// Makes final all that has happened.
    pub(super) fn forget_earlier(&mut self) {
        self.progress.earlier.clear();
    }

    /// The question after this scene, with its right answer. If the next scene has that, a copy of the run plays it.
    pub(super) fn question(&self) -> Option<Value> {
        let ask: Ask = self.scene().ask.as_ref()?.parse().ok()?;
        let mut later = if ask.is_now || self.is_over() { None } else { Some(Show::restore(&self.saved()).ok()?) };
        later.iter_mut().for_each(|later| later.next());
        let mut question = json!(ask.grade_with_claims(later.as_ref().unwrap_or(self).cluster()).ok()?);
        // A translation needs only kinds and values: the English of the claims is in the reasons.
        let claims = question["claims"].as_array_mut()?.iter_mut().filter_map(Value::as_array_mut).flatten();
        claims.for_each(|claim| *claim = json!({ "kind": claim["kind"], "values": claim["values"] }));
        Some(question)
    }
}
