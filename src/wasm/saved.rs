//! JavaScript bindings for saving and restoring a run; see [`crate::scenario::saved`]. They serve the web app, and are
//! no stable interface.

use wasm_bindgen::prelude::*;

use super::{Playground, get, micros, plain, refuse};
use crate::playground::timeline::saved::{SavedBranch, SavedStep, SavedTimeline, Tail, damaged};
use crate::scenario::Run;
use crate::scenario::saved::{RunRestoration, SavedFailure, SavedRun};
use crate::sim::Refused;

#[wasm_bindgen]
impl Playground {
    /// For the web app; not a stable interface. The run with all its branches, as data that JSON can hold.
    ///
    /// # Errors
    ///
    /// None: the result has only plain data, which always converts to JavaScript.
    pub fn save(&self) -> Result<js_sys::Object, JsError> {
        plain(&self.run.save())
    }

    /// For the web app; not a stable interface. Starts the run that `save` has described. `continue_seek` replays it.
    ///
    /// # Errors
    ///
    /// If the data is damaged.
    pub fn restore(saved: js_sys::Object) -> Result<Playground, JsError> {
        let saved = read_run(&Field(saved.into())).ok_or_else(damaged);
        let (run, restoration) = saved.and_then(Run::restore).map_err(refuse)?;
        Ok(Playground { restoration: Some(restoration), ..Playground::with_run(run) })
    }

    /// For the web app; not a stable interface. The indexes of the lines of `script` that are steps of the user.
    #[must_use]
    pub fn lines_by_hand(&self) -> Vec<usize> {
        self.run.lines_by_hand()
    }

    /// For the web app; not a stable interface. Makes these lines of a saved run steps of the user again. The run must
    /// have played them, and returns to the moment at which it opens.
    ///
    /// # Errors
    ///
    /// If the run has no such moment.
    pub fn take_steps_by_hand(&mut self, lines: &[usize]) -> Result<(), JsError> {
        self.run.take_steps_by_hand(lines).map_err(refuse)
    }
}

impl Playground {
    /// A slice of the replay, with a result like that of a seek.
    pub(super) fn continue_restoring(
        &mut self,
        mut restoration: RunRestoration,
        max_events: u32,
    ) -> Result<Option<bool>, Refused> {
        if self.run.continue_restoring(&mut restoration, max_events)? {
            return Ok(Some(true));
        }
        self.restoration = Some(restoration);
        Ok(None)
    }
}

/// A part of a saved run. Each method returns `None` if it has another type.
///
/// serde's reader would add the code that formats floats to the package, for its error messages.
struct Field(JsValue);

impl Field {
    fn get(&self, name: &str) -> Field {
        Field(get(&self.0, name))
    }

    fn text(&self) -> Option<String> {
        self.0.as_string()
    }

    fn number<T: TryFrom<u64>>(&self) -> Option<T> {
        micros(self.0.as_f64()?).ok()?.0.try_into().ok()
    }

    fn list<T>(&self, read: impl Fn(&Field) -> Option<T>) -> Option<Vec<T>> {
        self.0.dyn_ref::<js_sys::Array>()?.iter().map(|item| read(&Field(item))).collect()
    }

    fn numbers<const N: usize>(&self) -> Option<[u64; N]> {
        self.list(Field::number)?.try_into().ok()
    }

    fn tail<T>(&self, read: impl Fn(&Field) -> Option<T>) -> Option<Tail<T>> {
        Some(Tail { shared: self.get("shared").number()?, rest: self.get("rest").list(read)? })
    }
}

fn read_run(run: &Field) -> Option<SavedRun> {
    let timeline = run.get("timeline");
    Some(SavedRun {
        scenarios: run.get("scenarios").list(Field::text)?,
        timeline: SavedTimeline {
            branches: timeline.get("branches").list(read_branch)?,
            discarded: timeline.get("discarded").number()?,
            current: timeline.get("current").number()?,
            present: timeline.get("present").numbers()?,
            redo: timeline.get("redo").list(Field::numbers)?,
            last_id: timeline.get("last_id").number()?,
        },
        hash: run.get("hash").text()?,
        waits_since: run.get("waits_since").number()?,
        settling: run.get("settling").numbers(),
        stopped: read_failure(&run.get("stopped")),
    })
}

fn read_branch(branch: &Field) -> Option<SavedBranch> {
    Some(SavedBranch {
        id: branch.get("id").number()?,
        name: branch.get("name").text(),
        scenario: branch.get("scenario").number()?,
        parent: branch.get("parent").number(),
        fork: branch.get("fork").numbers()?,
        end: branch.get("end").numbers()?,
        created_by_undo: branch.get("created_by_undo").0.is_truthy(),
        steps: branch.get("steps").tail(read_step)?,
        roles: branch.get("roles").tail(read_step)?,
        lines: branch.get("lines").tail(Field::numbers)?,
        continuations: branch.get("continuations").tail(Field::numbers)?,
    })
}

fn read_step(step: &Field) -> Option<SavedStep> {
    Some(SavedStep(step.get("0").number()?, step.get("1").number()?, step.get("2").text()?))
}

fn read_failure(failure: &Field) -> Option<SavedFailure> {
    Some(SavedFailure {
        branch: failure.get("branch").number()?,
        steps: failure.get("steps").number()?,
        line: failure.get("line").text()?,
        at: failure.get("at").text()?,
        why: failure.get("why").text()?,
        is_unexpected: failure.get("is_unexpected").0.is_truthy(),
    })
}
