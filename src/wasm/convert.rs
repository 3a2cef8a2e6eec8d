//! Converts values and errors between Rust and JavaScript.

use serde::Serialize;
use serde_wasm_bindgen::Serializer;
use wasm_bindgen::prelude::*;

use super::{JsEntries, limits};
use crate::playground::settings::Settings;
use crate::playground::timeline::LoggedEvent;
use crate::playground::view::NodeDetails;
use crate::protocol::view::Phrase;
use crate::protocol::{Refusal, Value, Values};
use crate::scenario::{Entry, EntryError, ErrorLocation, FORMAT, Scenario};
use crate::types::Span;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(catch, js_name = String)]
    fn string(value: &JsValue) -> Result<String, JsValue>;
    #[wasm_bindgen(catch, js_namespace = Object, js_name = entries)]
    fn object_entries(object: &JsValue) -> Result<js_sys::Array, JsValue>;
}

pub(super) fn refuse(why: impl std::fmt::Display) -> JsError {
    JsError::new(&why.to_string())
}

/// Sets a property of an object that Rust has made, which cannot fail.
pub(super) fn set(object: &JsValue, name: &str, value: &JsValue) {
    let _ = js_sys::Reflect::set(object, &name.into(), value);
}

/// A property of an object that Rust has made.
pub(super) fn get(object: &JsValue, name: &str) -> JsValue {
    js_sys::Reflect::get(object, &name.into()).unwrap_or_default()
}

/// Sets the field `phrase` of each object in a list.
pub(super) fn add_phrases(list: &JsValue, phrases: impl IntoIterator<Item = Option<Phrase>>) -> Result<(), JsError> {
    for (object, phrase) in list.unchecked_ref::<js_sys::Array>().iter().zip(phrases) {
        set(&object, "phrase", &plain(&phrase)?);
    }
    Ok(())
}

/// Copies the fields of each node's details into its card.
pub(super) fn add_node_details(view: &JsValue, details: &[NodeDetails]) -> Result<(), JsError> {
    let cards = get(view, "nodes");
    for (card, details) in cards.unchecked_into::<js_sys::Array>().iter().zip(details) {
        js_sys::Object::assign(card.unchecked_ref(), &plain::<js_sys::Object>(details)?);
    }
    Ok(())
}

/// An `Error` with `kind` and `values`.
#[inline(never)]
pub(super) fn refuse_step(why: Refusal) -> JsError {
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
pub(super) fn plain<T: JsCast>(value: &(impl Serialize + ?Sized)) -> Result<T, JsError> {
    let serializer = Serializer::new().serialize_maps_as_objects(true);
    Ok(value.serialize(&serializer).map_err(refuse)?.unchecked_into())
}

#[inline(never)]
pub(super) fn plain_events(events: &[LoggedEvent]) -> Result<JsValue, JsError> {
    let array = js_sys::Array::new();
    push_events(&array, events)?;
    Ok(array.into())
}

#[inline(never)]
pub(super) fn push_events(array: &js_sys::Array, events: &[LoggedEvent]) -> Result<(), JsError> {
    for event in events {
        let object = plain(&event.line)?;
        set_kind(&object, event.kind, &event.values);
        array.push(&object);
    }
    Ok(())
}

/// The entries of a plain object, as texts. Entries that are `undefined` are left out.
pub(super) fn entries(object: &JsValue) -> Result<Vec<(String, String)>, JsError> {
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

pub(super) fn settings(object: &JsValue) -> Result<Settings, JsError> {
    let mut settings = Settings::default();
    for (name, value) in entries(object)? {
        settings.set(&name, &value).map_err(refuse)?;
    }
    Ok(settings)
}

/// The value as JavaScript's `String(value)` prints it.
pub(super) fn text(value: &JsValue) -> String {
    string(value).unwrap_or_else(|_| "an object".to_string())
}

/// Converts a JavaScript number to virtual microseconds.
pub(super) fn micros(number: f64) -> Result<Span, JsError> {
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
pub(super) fn scenario(entries: &JsEntries) -> Result<Scenario, JsValue> {
    Ok(Scenario::choose(candidates(entries)?).map_err(refuse)?)
}

/// The scenario of the entries under each of the rules with which it can have been stored.
pub(super) fn candidates(entries: &JsEntries) -> Result<Vec<Scenario>, JsValue> {
    let entries: Vec<Entry> = js_sys::Array::from(entries).iter().map(|each| entry(&each)).collect();
    let candidates = Scenario::candidates(&entries, FORMAT).map_err(|error| located_error(&entries, error))?;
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
