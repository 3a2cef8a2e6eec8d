//! JavaScript bindings for moving through a run and between its branches.

use wasm_bindgen::prelude::*;

use super::limits::{MAX_SPAN, check_run};
use super::{JsView, Playground, micros, plain, plain_events, refuse, set};
use crate::scenario::SeekTarget;
use crate::sim::Refused;
use crate::types::Time;

#[wasm_bindgen]
extern "C" {
    /// The timeline of a branch.
    #[wasm_bindgen(typescript_type = "Strip")]
    pub type JsStrip;
    /// All branches.
    #[wasm_bindgen(typescript_type = "BranchCard[]")]
    pub type JsBranches;
    /// The first event at which two branches differ.
    #[wasm_bindgen(typescript_type = "Difference")]
    pub type JsDifference;
}

#[wasm_bindgen]
impl Playground {
    /// Starts to seek; `continue_seek` does the work. `value` is a number of steps for `steps`, an index for
    /// `past_line`, and a time in microseconds for `time` and `until`. See [`SeekTarget`].
    ///
    /// # Errors
    ///
    /// If there is no such target, the step has not happened yet, or the time is more than an hour after the end of the
    /// run.
    pub fn start_seek(&mut self, target: &str, value: f64) -> Result<(), JsError> {
        let value = micros(value)?.0;
        let (steps, end) = self.run.cluster().end();
        let seek_target = match target {
            "event" => SeekTarget::Event,
            "story" => SeekTarget::Story,
            "scene" => SeekTarget::Scene,
            "past_line" => SeekTarget::PastLine(usize::try_from(value).unwrap_or(usize::MAX)),
            "previous_key_event" => SeekTarget::PreviousKeyEvent,
            "next_key_event" => SeekTarget::NextKeyEvent,
            "steps" if value > steps => {
                return Err(refuse(format!("event {value} has not happened yet: the latest event is {steps}")));
            }
            "steps" => SeekTarget::Steps(value),
            "time" | "until" if Time(value).since(end) > MAX_SPAN => {
                let at = Time(value);
                return Err(refuse(format!(
                    "{at} is too late: the limit is {MAX_SPAN} past the end of this run, which is at {end}"
                )));
            }
            "time" => SeekTarget::Time(Time(value)),
            "until" => SeekTarget::Until(Time(value)),
            _ => {
                let known = "event, story, scene, previous_key_event, next_key_event, steps, time or until";
                return Err(refuse(format!("unknown seek target `{target}`: expected {known}")));
            }
        };
        self.run.start_seek(seek_target);
        self.is_opening = false;
        Ok(())
    }

    /// Continues the current seek with at most `max_events` events. Returns `undefined` while there is more to do. At
    /// the end it returns whether the run has reached the target: false if there is no such moment.
    ///
    /// # Errors
    ///
    /// If the run never reaches the target, or becomes too large for a page. Then it returns to where the seek started.
    pub fn continue_seek(&mut self, max_events: u32) -> Result<Option<bool>, JsError> {
        let result = match self.restoration.take() {
            Some(restoration) => self.continue_restoring(restoration, max_events),
            None => self.run.continue_seek(max_events.into()),
        };
        let result =
            result.map_err(|Refused(why)| why).and_then(|arrived| match check_run(&self.run, &mut self.checked) {
                // The start of a saved run can be shown even if the whole run is too large to compare its hash.
                Err(_) if self.run.abandon_trial() => Ok(None),
                checked => checked.map(|()| arrived),
            });
        self.is_opening &= result == Ok(None);
        if result.is_err() {
            self.run.cancel_seek().map_err(refuse)?;
        }
        result.map_err(refuse)
    }

    /// Returns to where the run was before `start_seek`, and forgets everything that was simulated since.
    ///
    /// # Errors
    ///
    /// None: the run has been at that moment, and a replay repeats steps that succeeded.
    pub fn cancel_seek(&mut self) -> Result<(), JsError> {
        self.is_opening = false;
        self.run.cancel_seek().map_err(refuse)
    }

    /// The progress of the current seek, in thousandths; `undefined` if it is unknown.
    #[must_use]
    pub fn seek_progress(&self) -> Option<u32> {
        self.run.seek_progress().and_then(|part| u32::try_from(part).ok())
    }

    /// Leaves out the rest of the script from this moment on, on this branch.
    pub fn end_script(&mut self) {
        self.run.end_script();
    }

    /// Goes to the moment before the user's last step, on a branch without it.
    ///
    /// # Errors
    ///
    /// If there is no such step.
    pub fn undo(&mut self) -> Result<(), JsError> {
        self.run.cluster_mut().undo().map_err(refuse)
    }

    /// Reverts the last `undo`.
    ///
    /// # Errors
    ///
    /// If there is none, or the user has done something else since.
    pub fn redo(&mut self) -> Result<(), JsError> {
        self.run.cluster_mut().redo().map_err(refuse)
    }

    /// The timeline of the current branch, with room for this many marks of each kind.
    ///
    /// # Errors
    ///
    /// None: the result has only plain data, which always converts to JavaScript.
    pub fn strip(&self, places: u32) -> Result<JsStrip, JsError> {
        plain(&self.run.cluster().strip(places))
    }

    /// For the space-time diagram of the page; not a stable interface. The view after `from` steps of the current
    /// branch, and then what each of the next `count` steps has changed, as far as the branch goes. The run stays where
    /// it is.
    ///
    /// # Errors
    ///
    /// None: a replay repeats steps that succeeded.
    pub fn read_steps(&mut self, from: u32, count: u32) -> Result<js_sys::Array, JsError> {
        let cluster = self.run.cluster();
        let mut reader = cluster.reader_at(from.into(), self.reader.take()).map_err(refuse)?;
        let steps = js_sys::Array::new();
        steps.push(&plain::<JsView>(&reader.view())?.into());
        for _ in u64::from(from)..cluster.end().0.min(from.saturating_add(count).into()) {
            let (view, step, events) = reader.next().map_err(refuse)?;
            let object = plain::<JsView>(&view)?.into();
            set(&object, "events", &plain_events(&events)?);
            set(&object, "handled", &plain(&step.nodes)?);
            // A step delivers at most one message.
            if let Some(message) = step.delivered.first() {
                set(&object, "delivered", &message.id.to_string().into());
            }
            steps.push(&object);
        }
        self.reader = Some(reader);
        Ok(steps)
    }

    /// All branches, in the order in which they were created.
    ///
    /// # Errors
    ///
    /// None: the result has only plain data, which always converts to JavaScript.
    pub fn branches(&self) -> Result<JsBranches, JsError> {
        plain(&self.run.cluster().branches())
    }

    /// Switches to another branch, at the same time or, if it is shorter, at its end.
    ///
    /// # Errors
    ///
    /// If the branch does not exist.
    pub fn switch(&mut self, id: u32) -> Result<(), JsError> {
        self.run.cluster_mut().switch(id).map_err(refuse)
    }

    /// Names a branch. An empty name restores the default.
    ///
    /// # Errors
    ///
    /// If the branch does not exist, or the name is too long.
    pub fn rename(&mut self, id: u32, name: &str) -> Result<(), JsError> {
        self.run.cluster_mut().rename(id, name).map_err(refuse)
    }

    /// Deletes a branch.
    ///
    /// # Errors
    ///
    /// If the branch does not exist, or is the current one.
    pub fn delete(&mut self, id: u32) -> Result<(), JsError> {
        self.run.cluster_mut().delete(id).map_err(refuse)
    }

    /// The first event at which two branches differ, and what is different after it.
    ///
    /// # Errors
    ///
    /// If one of the branches does not exist.
    pub fn compare(&self, left: u32, right: u32) -> Result<JsDifference, JsError> {
        plain(&self.run.cluster().compare(left, right).map_err(refuse)?)
    }
}
