//! The JavaScript bindings. They only convert values; the logic is in [`crate::scenario`] and [`crate::playground`].
//!
//! An error is a JavaScript `Error` with one sentence, and nothing changes then. A panic is a bug: its message goes to
//! the console, and the instance must not be used afterwards. A function without a section on errors returns a `Result`
//! only because the conversion to JavaScript does, or because the simulation could refuse its own schedule.
//!
//! The page's package is built with the features `protocols` and `bugs`. That of its workers adds `all-protocols` and
//! `histories`.

#[cfg(feature = "bugs")]
mod bugs;
mod compat;
mod explore_options;
mod files;
#[cfg(feature = "histories")]
mod history;
mod limits;
mod old_fields;
mod outline;
mod questions;
mod scenes;
mod seek;
#[cfg(feature = "histories")]
mod test_run;
mod typed;
#[cfg(feature = "all-protocols")]
mod workers;

#[cfg(feature = "bugs")]
pub use bugs::*;
#[doc(hidden)]
pub use compat::*;
pub use explore_options::*;
pub use files::*;
#[cfg(feature = "histories")]
#[doc(hidden)]
pub use history::JudgedHistory;
#[doc(hidden)]
pub use outline::*;
pub use questions::*;
#[cfg(feature = "histories")]
#[doc(hidden)]
pub use test_run::*;
#[doc(hidden)]
pub use typed::*;
#[cfg(feature = "all-protocols")]
pub use workers::*;

use serde::Serialize;
use serde_wasm_bindgen::Serializer;
use wasm_bindgen::prelude::*;

use crate::playground::past_steps::StepReader;
use crate::playground::settings::Settings;
use crate::playground::timeline::LoggedEvent;
use crate::playground::view::NodeDetails;
use crate::playground::{self, Submission};
use crate::protocol::{Refusal, Value, Values};
use crate::scenario::{Entry, EntryError, ErrorLocation, ReplayCheck, Run, Scenario, SeekTarget};
use crate::types::Span;

/// TypeScript declarations of what Rust returns. A test makes this file from the Rust types.
#[wasm_bindgen(typescript_custom_section)]
const RESULT_TYPES: &'static str = include_str!("wasm.d.ts");
/// TypeScript declarations of what the page passes to Rust.
#[wasm_bindgen(typescript_custom_section)]
const INPUT_TYPES: &'static str = include_str!("input.d.ts");

#[wasm_bindgen]
extern "C" {
    /// The settings of a new cluster.
    #[wasm_bindgen(typescript_type = "Settings")]
    pub type JsSettings;
    /// A cluster at one moment.
    #[wasm_bindgen(typescript_type = "View")]
    pub type JsView;
    /// The texts of events.
    #[wasm_bindgen(typescript_type = "LoggedEvent[]")]
    pub type JsEvents;
    /// The content of a message.
    #[wasm_bindgen(typescript_type = "MessageDetails")]
    pub type JsMessage;
    /// All protocols.
    #[wasm_bindgen(typescript_type = "ProtocolCard[]")]
    pub type JsProtocols;
    /// The entries of a scenario file.
    #[wasm_bindgen(typescript_type = "ScenarioEntry[]")]
    pub type JsEntries;
    /// Branches as scenario files.
    #[wasm_bindgen(typescript_type = "[name: string, text: string][]")]
    pub type JsSavedBranches;
    /// The texts of a scenario.
    #[wasm_bindgen(typescript_type = "Story")]
    pub type JsStory;
    /// The options that can change while a cluster runs.
    #[wasm_bindgen(typescript_type = "OptionCard[]")]
    pub type JsOptions;
    /// The guarantees that are checked after every event.
    #[wasm_bindgen(typescript_type = "CheckCard[]")]
    pub type JsChecks;
    /// What was not checked.
    #[wasm_bindgen(typescript_type = "Gap[]")]
    pub type JsGaps;
    /// The metrics of all nodes.
    #[wasm_bindgen(typescript_type = "Metrics")]
    pub type JsMetrics;
    /// How far a script has been played.
    #[wasm_bindgen(typescript_type = "ScriptPosition")]
    pub type JsScriptPosition;
    #[wasm_bindgen(catch, js_name = String)]
    fn string(value: &JsValue) -> Result<String, JsValue>;
    #[wasm_bindgen(catch, js_namespace = Object, js_name = entries)]
    fn object_entries(object: &JsValue) -> Result<js_sys::Array, JsValue>;
}

/// With the feature `serve`, the `main` of the user is the start function, and calls this one.
#[cfg_attr(not(feature = "serve"), wasm_bindgen(start))]
pub(crate) fn start() {
    console_error_panic_hook::set_once();
}

fn refuse(why: impl std::fmt::Display) -> JsError {
    JsError::new(&why.to_string())
}

/// Sets a property of an object that Rust has made, which cannot fail.
fn set(object: &JsValue, name: &str, value: &JsValue) {
    let _ = js_sys::Reflect::set(object, &name.into(), value);
}

/// Copies the fields of each node's details into its card.
fn add_node_details(view: &JsValue, details: &[NodeDetails]) -> Result<(), JsError> {
    let cards = js_sys::Reflect::get(view, &"nodes".into()).unwrap_or_default();
    for (card, details) in cards.unchecked_into::<js_sys::Array>().iter().zip(details) {
        js_sys::Object::assign(card.unchecked_ref(), &plain::<js_sys::Object>(details)?);
    }
    Ok(())
}

/// An `Error` with `kind` and `values`.
#[inline(never)]
fn refuse_step(why: Refusal) -> JsError {
    let error = refuse(&why);
    set_kind(&error.clone().into(), why.kind(), why.values());
    error
}

/// Sets `kind` and `values`. serde would need more code for this.
fn set_kind(object: &JsValue, kind: &str, values: &Values) {
    let plain = js_sys::Object::new().into();
    for (name, value) in values.iter() {
        #[allow(clippy::cast_precision_loss)]
        let value = match value {
            Value::Number(number) => (*number as f64).into(),
            Value::Bool(yes) => (*yes).into(),
            text => format!("{text}").into(),
        };
        set(&plain, name, &value);
    }
    set(object, "kind", &kind.into());
    set(object, "values", &plain);
}

/// Converts a value to plain JavaScript objects. Maps become objects, and `None` becomes `undefined`.
fn plain<T: JsCast>(value: &(impl Serialize + ?Sized)) -> Result<T, JsError> {
    let serializer = Serializer::new().serialize_maps_as_objects(true);
    Ok(value.serialize(&serializer).map_err(refuse)?.unchecked_into())
}

#[inline(never)]
fn plain_events(events: &[LoggedEvent]) -> Result<JsValue, JsError> {
    let array = js_sys::Array::new();
    for event in events {
        let object = plain(&event.line)?;
        set_kind(&object, event.kind, &event.values);
        array.push(&object);
    }
    Ok(array.into())
}

/// The entries of a plain object, as texts. Entries that are `undefined` are left out.
fn entries(object: &JsValue) -> Result<Vec<(String, String)>, JsError> {
    if object.is_undefined() {
        return Ok(Vec::new());
    }
    if !object.is_object() {
        return Err(refuse("invalid settings: expected an object of names and values"));
    }
    // A getter can throw.
    let all = object_entries(object).map_err(|_| refuse("cannot read the settings"))?;
    let pairs = all.iter().map(|pair| js_sys::Array::from(&pair)).filter(|pair| !pair.get(1).is_undefined());
    Ok(pairs.map(|pair| (text(&pair.get(0)), text(&pair.get(1)))).collect())
}

fn settings(object: &JsValue) -> Result<Settings, JsError> {
    let mut settings = Settings::default();
    for (name, value) in entries(object)? {
        settings.set(&name, &value).map_err(refuse)?;
    }
    Ok(settings)
}

/// The value as JavaScript's `String(value)` prints it.
fn text(value: &JsValue) -> String {
    string(value).unwrap_or_else(|_| "an object".to_string())
}

/// Converts a JavaScript number to virtual microseconds.
fn micros(number: f64) -> Result<Span, JsError> {
    // Numbers above 2^53 are not exact.
    if number.is_finite() && (0.0..=9_007_199_254_740_991.0).contains(&number) {
        #[allow(clippy::cast_possible_truncation, clippy::cast_sign_loss)]
        return Ok(Span(number as u64));
    }
    // JavaScript formats the number, because the code for this in Rust would add 20 KB to the package.
    let number = text(&number.into());
    Err(refuse(format!("`{number}` is out of range: expected a number from 0 to 2^53")))
}

/// The scenario of the entries of its file.
fn scenario(entries: &JsEntries) -> Result<Scenario, JsValue> {
    Ok(Scenario::choose(candidates(entries)?).map_err(refuse)?)
}

/// The scenario of the entries under each of the rules with which it can have been stored.
fn candidates(entries: &JsEntries) -> Result<Vec<Scenario>, JsValue> {
    let entries: Vec<Entry> = js_sys::Array::from(entries).iter().map(|each| entry(&each)).collect();
    let candidates = Scenario::candidates(&entries).map_err(|error| located_error(&entries, error))?;
    limits::check_scenario(&candidates[0]).map_err(refuse)?;
    Ok(candidates)
}

/// Converts `[name, value, is_text]`.
fn entry(entry: &JsValue) -> Entry {
    let entry = js_sys::Array::from(entry);
    Entry { name: text(&entry.get(0)), value: text(&entry.get(1)), is_text: entry.get(2).is_truthy() }
}

/// An `Error` with the index of the entry in `entry`, and the index of the line of the script in `line`.
fn located_error(entries: &[Entry], why: EntryError) -> JsValue {
    let error = JsError::new(&why.why).into();
    let line = match (&why.location, why.entry.and_then(|index| entries.get(index))) {
        (ErrorLocation::Line(bytes), Some(entry)) => Some(entry.value[..bytes.start].matches('\n').count()),
        _ => None,
    };
    for (name, value) in [("entry", why.entry), ("line", line)] {
        set(&error, name, &value.and_then(|at| u32::try_from(at).ok()).into());
    }
    error
}

/// All protocols, with their terms and sizes.
///
/// # Errors
///
/// None: the result has only plain data, which always converts to JavaScript.
#[wasm_bindgen]
pub fn protocols() -> Result<JsProtocols, JsError> {
    old_fields::protocol_cards(&playground::protocols())
}

/// A cluster in virtual time, with its past.
#[wasm_bindgen]
pub struct Playground {
    run: Run,
    /// How many events the run had when its size was checked last.
    checked: u64,
    /// Whether `open` has started a seek that has neither ended nor been replaced.
    is_opening: bool,
    /// Where `read_steps` has stopped.
    reader: Option<StepReader>,
    /// The same for [`Playground::step_sayings`].
    caption_reader: Option<crate::story::step_captions::CaptionReader>,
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
        Ok(Playground {
            run: Run::new(&scenario).map_err(refuse)?,
            checked: 0,
            is_opening: false,
            reader: None,
            caption_reader: None,
        })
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

    /// The same as `open`.
    ///
    /// # Errors
    ///
    /// As `open`.
    pub fn open_checked(entries: &JsEntries) -> Result<Playground, JsValue> {
        Playground::open(entries)
    }

    fn from_candidates(candidates: Vec<Scenario>) -> Result<Playground, JsValue> {
        let mut run = Run::try_candidates(candidates).map_err(refuse)?;
        run.start_seek(SeekTarget::Opening);
        Ok(Playground { run, checked: 0, is_opening: true, reader: None, caption_reader: None })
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

    /// Every branch as a scenario file, each as `[name, text]`. The current branch opens at the current moment.
    #[must_use]
    pub fn saved_branches(&self) -> JsSavedBranches {
        let saved = js_sys::Array::new();
        for (name, scenario) in self.run.saved_branches() {
            saved.push(&js_sys::Array::of2(&name.into(), &scenario.to_string().into()));
        }
        saved.unchecked_into()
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
        set(&view, "overtaken", &plain(&detailed.overtaken_leaders())?);
        set(&view, "rules", &plain(self.run.cluster().rules())?);
        set(&view, "refused", &plain(self.run.cluster().refused_slots())?);
        set(&view, "retries", &plain(&self.run.cluster().retries())?);
        Ok(old_fields::with(old_fields::VIEW)(view))
    }

    /// The options that can change while the cluster runs, with their current values. The step `set NAME VALUE` changes
    /// one.
    ///
    /// # Errors
    ///
    /// None: the result has only plain data, which always converts to JavaScript.
    pub fn options(&self) -> Result<JsOptions, JsError> {
        plain(&self.run.cluster().options()).map(old_fields::with(old_fields::OPTIONS))
    }

    /// The metrics of all nodes up to the current moment.
    ///
    /// # Errors
    ///
    /// None: the result has only plain data, which always converts to JavaScript.
    pub fn metrics(&self) -> Result<JsMetrics, JsError> {
        plain(&self.run.cluster().metrics()).map(old_fields::with(old_fields::METRICS))
    }

    /// The guarantees that are checked after every event, and whether they hold.
    ///
    /// # Errors
    ///
    /// None: the result has only plain data, which always converts to JavaScript.
    pub fn checks(&self) -> Result<JsChecks, JsError> {
        plain(&self.run.cluster().checks()).map(old_fields::with(old_fields::CHECKS))
    }

    /// What these checks have left out.
    ///
    /// # Errors
    ///
    /// None: the result has only plain data, which always converts to JavaScript.
    pub fn gaps(&self) -> Result<JsGaps, JsError> {
        plain(self.run.cluster().gaps())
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

/// Runs a fixed workload with this many events, for `benches/`. Returns how many there were.
#[wasm_bindgen]
#[must_use]
pub fn bench_events(seed: u32, events: u32) -> f64 {
    #[allow(clippy::cast_precision_loss)]
    let done = crate::bench::run_events(u64::from(seed), u64::from(events)) as f64;
    done
}
