//! The JavaScript bindings. They only convert values; the logic is in [`crate::scenario`] and [`crate::playground`].
//!
//! Three methods drive a cluster: [`Playground::step`] runs one event, [`Playground::tick`] advances virtual time, and
//! [`Playground::submit`] sends a client request. [`Playground::view`] shows the result.
//!
//! An error is a JavaScript `Error` with one sentence, and nothing changes then. A panic is a bug: its message goes to
//! the console and the crash report, and the instance must not be used afterwards. A function without a section on
//! errors returns a `Result` only because the conversion to JavaScript does, or because the simulation could refuse its
//! own schedule.
//!
//! The page's package is built with the features `protocols` and `bugs`. That of its workers adds `all-protocols` and
//! `histories`.

#[cfg(feature = "bugs")]
mod bugs;
mod convert;
mod driver;
mod explore_options;
mod files;
#[cfg(feature = "histories")]
mod history;
mod js_types;
mod limits;
mod outline;
mod questions;
mod saved;
mod scenes;
mod seek;
#[cfg(feature = "histories")]
mod test_run;
mod typed;
#[cfg(feature = "all-protocols")]
mod workers;

#[cfg(feature = "bugs")]
pub use bugs::*;
pub use explore_options::*;
pub use files::*;
#[cfg(feature = "histories")]
pub use history::JudgedHistory;
pub use js_types::*;
pub use outline::*;
pub use questions::*;
#[cfg(feature = "histories")]
pub use test_run::*;
pub use typed::*;
#[cfg(feature = "all-protocols")]
pub use workers::*;

use wasm_bindgen::prelude::*;

use crate::playground::past_steps::StepReader;
use crate::playground::unread_events::EventCursor;
use crate::playground::view::ViolationCard;
use crate::playground::{self, Submission};
use crate::protocol::Refusal;
use crate::protocol::view::Phrase;
use crate::scenario::saved::RunRestoration;
use crate::scenario::{ReplayCheck, Run, Scenario, SeekTarget};
use crate::types::Span;
use convert::{
    add_node_details, add_phrases, candidates, get, micros, plain, plain_events, refuse, refuse_step, scenario, set,
    settings, text,
};
use limits::MAX_SPAN;

/// A cluster in virtual time, with its past.
#[wasm_bindgen]
pub struct Playground {
    run: Run,
    /// How many events the run had when its size was checked last.
    checked: u64,
    /// Whether `open` has started a seek that has neither ended nor been replaced.
    is_opening: bool,
    /// The replay that `restore` has begun, until it is complete.
    restoration: Option<RunRestoration>,
    /// Where `read_steps` has stopped.
    reader: Option<StepReader>,
    /// The same for [`Playground::step_sayings`].
    caption_reader: Option<crate::story::step_captions::CaptionReader>,
    /// Where `unread_events` has stopped.
    event_cursor: EventCursor,
}

#[wasm_bindgen]
impl Playground {
    /// Starts a cluster.
    ///
    /// # Errors
    ///
    /// If the settings are invalid.
    #[wasm_bindgen(constructor)]
    pub fn new(js_settings: JsSettings) -> Result<Playground, JsError> {
        let scenario = Scenario { settings: settings(&js_settings)?, ..Scenario::default() };
        Ok(Playground::with_run(Run::new(&scenario).map_err(refuse)?))
    }

    /// Lets the next event happen, or plays the next line of the script if it waits for the user. Returns false if
    /// nothing will ever happen. After `open`, it starts from the moment at which the scenario opens.
    pub fn step(&mut self) -> bool {
        self.opened_run().step()
    }

    /// Advances virtual time by this many microseconds, and returns how many events and lines of the script there were.
    /// It stops early when a guarantee breaks, and before a line that waits for the user. After `open`, it starts from
    /// the moment at which the scenario opens.
    ///
    /// # Errors
    ///
    /// If the number is not a length of time, or is more than an hour.
    pub fn tick(&mut self, micros: f64) -> Result<f64, JsError> {
        let span = tick_span(micros)?;
        #[allow(clippy::cast_precision_loss)]
        self.opened_run().advance(span).map(|count| count as f64).map_err(refuse)
    }

    /// Sends a client request at the current moment. `op` is `put`, `get` or `delete`, and only `put` has a `value`.
    /// `to` names the node that the client asks first, and `by` the way to read, from `ProtocolCard.reads`. The answer
    /// takes virtual time; then it is in `view().clients`.
    ///
    /// # Errors
    ///
    /// If the command is invalid, or the client or the node does not exist.
    pub fn submit(
        &mut self,
        client: &str,
        op: &str,
        key: &str,
        value: Option<String>,
        to: Option<String>,
        by: Option<String>,
    ) -> Result<(), JsError> {
        let submission = Submission { client, op, key, value: value.as_deref(), to: to.as_deref(), by: by.as_deref() };
        let step = submission.step().map_err(Refusal::unreadable);
        step.and_then(|step| self.run.cluster_mut().try_apply_step(step)).map_err(refuse_step)
    }

    /// Does a step: `crash n3`.
    ///
    /// # Errors
    ///
    /// If the text is not a step, or the cluster refuses it.
    pub fn apply(&mut self, text: &str) -> Result<(), JsError> {
        self.run.cluster_mut().try_apply(text).map_err(refuse_step)
    }

    /// The cluster at the current moment. Logs start at `from_slot`; by default the view has their ends.
    ///
    /// # Errors
    ///
    /// If `from_slot` is out of range.
    pub fn view(&self, from_slot: Option<f64>) -> Result<JsView, JsError> {
        let from_slot = from_slot.map(micros).transpose()?.map(|span| span.0);
        let mut view = self.run.cluster().view(from_slot);
        limits::limit_messages(&mut view.messages);
        let detailed = self.run.cluster().with_details(view);
        let view: JsView = plain(&detailed.view)?;
        add_node_details(&view, &detailed.details)?;
        self.add_violation_kind(&view, detailed.violation.as_ref())?;
        set(&view, "overtaken", &plain(&detailed.overtaken_leaders())?);
        set(&view, "disconnected_clients", &plain(&detailed.disconnected_clients)?);
        set(&view, "commit_words", &plain(&detailed.commit_words)?);
        set(&view, "epoch_colors", &plain(&detailed.epoch_colors)?);
        set(&view, "rules", &plain(self.run.cluster().rules())?);
        set(&view, "refused", &plain(self.run.cluster().refused_slots())?);
        set(&view, "retries", &plain(&self.run.cluster().retries())?);
        let activity = self.run.cluster().activity(&detailed.messages);
        js_sys::Object::assign(view.unchecked_ref(), &plain::<js_sys::Object>(&activity)?);
        Ok(view)
    }

    /// Opens a scenario at its start; `continue_seek` goes to the moment at which it opens. `entries` are the names and
    /// values of its file, each as `[name, value, is_text]`. In a table a name starts with the name of the table:
    /// `network.loss`.
    ///
    /// # Errors
    ///
    /// If the scenario is invalid. The error has the index of the entry in `entry`, and the index of the line of the
    /// script in `line`.
    pub fn open(entries: &JsEntries) -> Result<Playground, JsValue> {
        Playground::from_candidates(candidates(entries)?)
    }

    fn from_candidates(candidates: Vec<Scenario>) -> Result<Playground, JsValue> {
        let mut run = Run::try_candidates(candidates).map_err(refuse)?;
        run.start_seek(SeekTarget::Opening);
        Ok(Playground { is_opening: true, ..Playground::with_run(run) })
    }

    /// Whether a saved scenario has replayed as the same run: 0 if it has or was not saved, 1 if the run is different,
    /// 2 if an older version has saved it without a hash.
    #[must_use]
    pub fn replay_check(&self) -> u8 {
        match self.run.replay_check() {
            None | Some(ReplayCheck::Same) => 0,
            Some(ReplayCheck::Differs) => 1,
            Some(ReplayCheck::Unknown) => 2,
        }
    }

    /// Adds another run as a branch. Both must start in the same way.
    ///
    /// # Errors
    ///
    /// If the other run starts differently.
    pub fn import_branch(&mut self, other: Playground, name: &str) -> Result<(), JsError> {
        self.run.import_run(other.run, name).map_err(refuse)
    }

    /// The title, the story and the script of the scenario.
    ///
    /// # Errors
    ///
    /// None: the result has only plain data, which always converts to JavaScript.
    pub fn story(&self) -> Result<JsStory, JsError> {
        plain(&self.run.story())
    }

    /// How far the script has been played.
    ///
    /// # Errors
    ///
    /// None: the result has only plain data, which always converts to JavaScript.
    pub fn script_position(&self) -> Result<JsScriptPosition, JsError> {
        plain(&self.run.script_position())
    }

    /// The settings at the start of the run, as texts.
    ///
    /// # Errors
    ///
    /// None: the result has only plain data, which always converts to JavaScript.
    pub fn settings(&self) -> Result<JsSettings, JsError> {
        let pairs = js_sys::Array::new();
        for (name, value) in self.run.cluster().settings().pairs() {
            pairs.push(&js_sys::Array::of2(&name.into(), &value.into()));
        }
        let settings = js_sys::Object::from_entries(&pairs).map_err(|_| refuse("cannot convert the settings"))?;
        Ok(settings.unchecked_into())
    }

    /// The options that can change while the cluster runs, with their current values. The step `set NAME VALUE` changes
    /// one.
    ///
    /// # Errors
    ///
    /// None: the result has only plain data, which always converts to JavaScript.
    pub fn options(&self) -> Result<JsOptions, JsError> {
        plain(&self.run.cluster().options())
    }

    /// The metrics of all nodes up to the current moment.
    ///
    /// # Errors
    ///
    /// None: the result has only plain data, which always converts to JavaScript.
    pub fn metrics(&self) -> Result<JsMetrics, JsError> {
        plain(&self.run.cluster().metrics())
    }

    /// The guarantees that are checked after every event, and whether they hold.
    ///
    /// # Errors
    ///
    /// None: the result has only plain data, which always converts to JavaScript.
    pub fn checks(&self) -> Result<JsChecks, JsError> {
        let checks = self.run.cluster().checks();
        let objects: js_sys::Array = plain(&checks)?;
        for (check, object) in checks.iter().zip(objects.iter()) {
            self.add_violation_kind(&object, check.violation.as_ref())?;
        }
        Ok(objects.unchecked_into())
    }

    /// Adds `kind`, `values` and the phrases of its claims to the field `violation` of a view or a check.
    fn add_violation_kind(&self, parent: &JsValue, violation: Option<&ViolationCard>) -> Result<(), JsError> {
        if let Some(kind) = violation.and_then(|card| self.run.cluster().violation_kind(card.invariant)) {
            let card = get(parent, "violation");
            js_sys::Object::assign(card.unchecked_ref(), &plain::<js_sys::Object>(kind)?);
            add_phrases(&get(&card, "claims"), kind.claims.iter().cloned().map(Some))?;
        }
        Ok(())
    }

    /// What these checks have left out.
    ///
    /// # Errors
    ///
    /// None: the result has only plain data, which always converts to JavaScript.
    pub fn gaps(&self) -> Result<JsGaps, JsError> {
        let gaps = self.run.cluster().gaps();
        let objects: JsGaps = plain(gaps)?;
        add_phrases(&objects, gaps.iter().map(|gap| Phrase::of_detail(&gap.text)))?;
        Ok(objects)
    }

    /// The events with a number above `since`. Only the last 500 are kept.
    ///
    /// # Errors
    ///
    /// If `since` is out of range.
    pub fn events(&self, since: f64) -> Result<JsEvents, JsError> {
        Ok(plain_events(&self.run.cluster().logged_events(micros(since)?.0))?.unchecked_into())
    }

    /// The content of a message that is on its way or was lost recently.
    ///
    /// # Errors
    ///
    /// If there is no such message.
    pub fn message(&self, id: &str) -> Result<JsMessage, JsError> {
        plain(&self.run.cluster().message(id).map_err(refuse)?)
    }

    /// The run so far and the rest of its script, as a scenario file that opens at the current moment.
    pub fn script(&self) -> String {
        self.run.saved().to_string()
    }
}

impl Playground {
    fn with_run(run: Run) -> Playground {
        Playground {
            run,
            checked: 0,
            is_opening: false,
            restoration: None,
            reader: None,
            caption_reader: None,
            event_cursor: EventCursor::default(),
        }
    }

    /// The run, after a scenario has come to the moment at which it opens.
    fn opened_run(&mut self) -> &mut Run {
        if std::mem::take(&mut self.is_opening) {
            // A run that misses the exact moment stops at the same time, and `replay_check` tells.
            let _ = self.run.open();
        }
        &mut self.run
    }
}

/// Checks how far one call may advance the time.
fn tick_span(micros: f64) -> Result<Span, JsError> {
    let span = self::micros(micros).map_err(|_| {
        refuse(format!("`{}` is not a length of time: expected microseconds, 0 or more", text(&micros.into())))
    })?;
    if span > MAX_SPAN {
        return Err(refuse(format!("{span} at once would freeze the page: expected at most {MAX_SPAN}")));
    }
    Ok(span)
}

/// With the feature `serve`, the `main` of the user is the start function, and calls this one.
#[cfg_attr(not(feature = "serve"), wasm_bindgen(start))]
pub(crate) fn start() {
    console_error_panic_hook::set_once();
    crate::panics::install_hook_once();
}

/// All protocols, with their terms and sizes.
///
/// # Errors
///
/// None: the result has only plain data, which always converts to JavaScript.
#[wasm_bindgen]
pub fn protocols() -> Result<JsProtocols, JsError> {
    plain(&playground::protocols())
}

/// Runs a fixed workload with this many events, for `benches/`. Returns how many there were.
#[wasm_bindgen]
#[must_use]
pub fn bench_events(seed: u32, events: u32) -> f64 {
    #[allow(clippy::cast_precision_loss)]
    let done = crate::bench::run_events(u64::from(seed), u64::from(events)) as f64;
    done
}
