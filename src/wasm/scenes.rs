//! JavaScript bindings for cutting a run into scenes; see [`crate::story`]. They serve the stage, and are no stable
//! interface.

use wasm_bindgen::prelude::*;

use super::{Playground, micros, plain, refuse, text};
use crate::playground::timeline::{Future, Moment};
use crate::scenario::Run;
use crate::story::script_scenes::ScenePointers;
use crate::story::step_captions::CaptionReader;
use crate::story::step_summary::summarize_step;
use crate::story::{self, AtGoal, BeforeAction, Extent, Memory};
use crate::types::Time;

#[wasm_bindgen]
extern "C" {
    /// A piece of a run with one idea and one sentence.
    #[wasm_bindgen(typescript_type = "Scene")]
    pub type JsScene;
    /// Scenes in a row.
    #[wasm_bindgen(typescript_type = "Scene[]")]
    pub type JsScenes;
    /// What the script points at in a scene.
    #[wasm_bindgen(typescript_type = "ScenePointers")]
    pub type JsScenePointers;
    /// The next step on the path of the front page.
    #[wasm_bindgen(typescript_type = "Hint")]
    pub type JsHint;
    /// What has become of the acknowledged writes of a run.
    #[wasm_bindgen(typescript_type = "WriteCount")]
    pub type JsWriteCount;
    /// What a story remembers from scene to scene.
    #[wasm_bindgen(typescript_type = "Memory")]
    pub type JsMemory;
    #[wasm_bindgen(method, getter)]
    fn told(this: &JsMemory) -> js_sys::Array;
    #[wasm_bindgen(method, getter)]
    fn committed(this: &JsMemory) -> f64;
    #[wasm_bindgen(method, getter)]
    fn consequences(this: &JsMemory) -> u32;
}

impl Playground {
    /// The memory of the scene before, or else a fresh one. serde would need more code for this.
    fn memory(&self, memory: Option<JsMemory>) -> Result<Memory, JsError> {
        let Some(memory) = memory else { return Ok(Memory::new(&story::story_view(self.run.cluster()))) };
        let told = memory.told().iter().map(|topic| text(&topic)).collect();
        Ok(Memory { told, committed: micros(memory.committed())?.0, consequences: memory.consequences() })
    }
}

#[wasm_bindgen]
impl Playground {
    /// For the stage; not a stable interface. A copy of the current branch, in which scenes can be cut and filmed
    /// while this run stays where it is.
    ///
    /// # Errors
    ///
    /// None: the copy is at the present moment, which needs no replay.
    pub fn copy_for_replay(&self) -> Result<Playground, JsError> {
        Ok(Playground::with_run(self.run.copy_for_replay().map_err(refuse)?))
    }

    /// For the stage; not a stable interface. The steps after the first `from` as one scene, which tells the events
    /// with a number above `since`. The run stays where it is.
    ///
    /// # Errors
    ///
    /// If the run has not had so many steps.
    pub fn cut_action(&mut self, from: u32, since: u32, memory: Option<JsMemory>) -> Result<JsScene, JsError> {
        let cluster = self.opened_run().cluster_mut();
        // A replay keeps only the events of its last steps.
        let events = cluster.logged_events(since.into());
        let end = cluster.exact_moment();
        if u64::from(from) > cluster.steps() {
            return Err(refuse(format!("event {from} has not happened yet: the latest event is {}", cluster.steps())));
        }
        cluster.seek(from.into()).map_err(refuse)?;
        let before = BeforeAction::of(&self.run);
        self.run.cluster_mut().seek_moment(end).map_err(refuse)?;
        plain(&story::cut_action(&self.run, &before, events, &self.memory(memory)?))
    }

    /// For the stage; not a stable interface. The next scene among the steps up to `end`. The run moves to its last
    /// step.
    ///
    /// # Errors
    ///
    /// If the run ends before.
    pub fn cut_past(&mut self, end: u32, memory: Option<JsMemory>) -> Result<JsScene, JsError> {
        self.opened_run();
        let memory = self.memory(memory)?;
        plain(&story::cut_past(self.run.cluster_mut(), end.into(), memory).map_err(refuse)?)
    }

    /// For the stage; not a stable interface. Lets the cluster go on for a scene: up to the next `news`, for the
    /// `opening` election, or for a `round` of heartbeats.
    ///
    /// # Errors
    ///
    /// If `extent` is none of these.
    pub fn cut_future(&mut self, extent: &str, memory: Option<JsMemory>) -> Result<JsScene, JsError> {
        let extent = match extent {
            // The scenes of a run in which nobody has acted keep their numbers.
            "news" if self.run.cluster().steps_by_hand().next().is_some() => Extent::Burst,
            "news" => Extent::News,
            "opening" => Extent::Opening,
            "round" => Extent::Round,
            _ => return Err(refuse(format!("unknown extent `{extent}`: expected news, opening or round"))),
        };
        self.opened_run();
        let memory = self.memory(memory)?;
        plain(&story::cut_future(&mut self.run, memory, extent, AtGoal::Stop).map_err(refuse)?)
    }

    /// For the stage; not a stable interface. Until this is called without an argument, a step in the past interrupts
    /// the scene: `undo` brings the rest of it back, and that rest keeps a branch only if the reader has seen some of
    /// it.
    pub fn set_interruption(&mut self, is_future_seen: Option<bool>) {
        let future = is_future_seen.map(|is_seen| if is_seen { Future::Seen } else { Future::Unseen });
        self.run.cluster_mut().set_interruption(future);
    }

    /// For the stage; not a stable interface. What the script has pointed at since the line with this index.
    ///
    /// # Errors
    ///
    /// None: the result has only plain data, which always converts to JavaScript.
    pub fn pointers_since(&self, line: usize) -> Result<JsScenePointers, JsError> {
        plain(&ScenePointers::of(&self.run, line))
    }

    /// For the front page; not a stable interface. What to suggest to the visitor at this moment.
    ///
    /// # Errors
    ///
    /// None: the result has only plain data, which always converts to JavaScript.
    pub fn next_hint(&self) -> Result<JsHint, JsError> {
        plain(&story::hints::next_hint(self.run.cluster()))
    }

    /// For the front page; not a stable interface. How many writes were acknowledged up to this moment, and how many of
    /// them are lost.
    ///
    /// # Errors
    ///
    /// None: the result has only plain data, which always converts to JavaScript.
    pub fn count_writes(&self) -> Result<JsWriteCount, JsError> {
        plain(&self.run.cluster().count_writes())
    }

    /// For the stage; not a stable interface. A new run of the current branch's scenario.
    ///
    /// # Errors
    ///
    /// None: this run has started with the same settings.
    pub fn copy_from_start(&self) -> Result<Playground, JsError> {
        Ok(Playground::with_run(Run::new(self.run.scenario()).map_err(refuse)?))
    }

    /// For the stage; not a stable interface. How many steps the current branch has before the user's first one.
    #[must_use]
    pub fn steps_before_change(&self) -> Option<f64> {
        #[allow(clippy::cast_precision_loss)]
        self.run.cluster().first_step_by_hand().map(|recorded| recorded.before as f64)
    }

    /// For the web app; not a stable interface. Whether the current branch is the scenario that was opened, without a
    /// step of the user.
    #[must_use]
    pub fn is_unchanged(&self) -> bool {
        self.run.is_unchanged()
    }

    /// For comparisons; not a stable interface. Changes the branches as a step would, for an action that has no step in
    /// this cluster.
    pub fn pass(&mut self) {
        self.run.cluster_mut().pass();
    }

    /// For comparisons; not a stable interface. Like `undo`, but to the moment with this number of steps and this time.
    ///
    /// # Errors
    ///
    /// If the run has no such moment.
    pub fn undo_to(&mut self, steps: f64, at: f64) -> Result<(), JsError> {
        let moment = Moment { at: Time(micros(at)?.0), steps: Some(micros(steps)?.0) };
        self.run.cluster_mut().rewind_to(moment).map_err(refuse)
    }

    /// For the web app; not a stable interface. Like `undo`, but for all steps of an action.
    ///
    /// # Errors
    ///
    /// If there is no action before this moment.
    pub fn undo_action(&mut self) -> Result<(), JsError> {
        self.run.undo_action().map_err(refuse)
    }

    /// For the recorder; not a stable interface. Plays all consequences of the last action at once.
    ///
    /// # Errors
    ///
    /// None: a replay repeats steps that succeeded.
    pub fn cut_consequences(&mut self) -> Result<JsScenes, JsError> {
        plain(&story::cut_consequences(self.opened_run()).map_err(refuse)?)
    }

    /// For the Lab and the diagram; not a stable interface. What to say about the events of the step that logged the
    /// event `number` at the time `at`. The run stays where it is.
    ///
    /// # Errors
    ///
    /// If the current branch has no such event.
    pub fn step_sayings(&mut self, number: f64, at: f64) -> Result<JsValue, JsError> {
        let number = micros(number)?.0;
        let at = Time(micros(at)?.0);
        let mut reader =
            CaptionReader::before(self.run.cluster(), number, at, self.caption_reader.take()).map_err(refuse)?;
        let captions = reader.read(number, at).map_err(refuse)?;
        self.caption_reader = Some(reader);
        plain(&captions)
    }

    /// For the stage; not a stable interface. What to say when the reader stops after `step` steps. The run stays
    /// where it is.
    ///
    /// # Errors
    ///
    /// If the current branch has no such step.
    pub fn step_summary(&self, step: u32) -> Result<JsValue, JsError> {
        plain(&summarize_step(self.run.cluster(), step.into()).map_err(refuse)?)
    }
}
