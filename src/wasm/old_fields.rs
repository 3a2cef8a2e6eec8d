//! Adds the names that release 0.1.0 had for fields to the results of today.
//!
//! Nothing in this project may read them. `docs/upgrading/renames.md` lists what could not be kept.

use js_sys::{Array, Reflect};
use wasm_bindgen::prelude::*;

use super::{JsProtocols, plain, set};
use crate::playground::ProtocolCard;

/// Where a field is in a result today, and its old name. A path goes through all elements of an array.
pub(super) type Fields = &'static [(&'static str, &'static str)];

pub(super) const VIEW: Fields = &[
    ("event_count", "told"),
    ("timeline", "past"),
    ("nodes.accepts_clients", "door"),
    ("nodes.timers.started", "armed"),
    ("violation.invariant", "property"),
];
pub(super) const CHECKS: Fields = &[("invariant", "property"), ("violation.invariant", "property")];
pub(super) const METRICS: Fields = &[
    ("interval", "every"),
    ("leader_periods", "reigns"),
    ("commit.p99", "most"),
    ("answer.p99", "most"),
    ("nodes.commit.p99", "most"),
    ("nodes.answer.p99", "most"),
    ("nodes.totals.lead_attempts", "tried"),
    ("nodes.totals.lead_successes", "won"),
    ("nodes.totals_over_time", "past"),
    ("nodes.past.lead_attempts", "tried"),
    ("nodes.past.lead_successes", "won"),
];
pub(super) const STRIP: Fields = &[("epochs", "stretches"), ("key_events", "marks")];
pub(super) const BRANCHES: Fields = &[("manual_steps", "acts")];
pub(super) const DIFFERENCE: Fields = &[("differences", "contrasts")];
pub(super) const OPTIONS: Fields = &[("initial", "began"), ("default", "usual")];
pub(super) const ANSWER: Fields = &[("chain.event_numbers", "told")];
pub(super) const EXPLORE_OPTIONS: Fields =
    &[("limits.max", "most"), ("invariants", "properties"), ("suggested_bounds", "suited"), ("suited.bounds", "reach")];
#[cfg(feature = "all-protocols")]
pub(super) const FUZZER_STATUS: Fields = &[("found.invariant", "property")];
#[cfg(feature = "all-protocols")]
pub(super) const EXPLORE_STATUS: Fields =
    &[("max_states", "most"), ("renamings", "namings"), ("found.invariant", "property")];

/// Today's name of a setting of an exploration.
#[cfg(feature = "all-protocols")]
pub(super) fn explore_setting(name: &str) -> &str {
    if name == "property" { "invariant" } else { name }
}

fn get(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &name.into()).unwrap_or_default()
}

/// Sets the field `old` next to each field at `path`: to the same value, or to its old word if `words` has one.
pub(super) fn copy(value: &JsValue, path: &str, old: &str, words: Fields) {
    if let Some(array) = value.dyn_ref::<Array>() {
        array.iter().for_each(|element| copy(&element, path, old, words));
    } else if value.is_object() {
        match path.split_once('.') {
            Some((name, rest)) => copy(&get(value, name), rest, old, words),
            None => {
                let field = get(value, path);
                let word = words.iter().find(|(today, _)| field == *today);
                set(value, old, &word.map_or(field, |(_, word)| (*word).into()));
            }
        }
    }
}

/// A function that adds these old fields to a result.
pub(super) fn with<T: AsRef<JsValue>>(fields: Fields) -> impl Fn(T) -> T {
    move |result| {
        add(result.as_ref(), fields);
        result
    }
}

pub(super) fn add(result: &JsValue, fields: Fields) {
    for (path, old) in fields {
        copy(result, path, old, &[]);
    }
}

/// The cards with their old fields.
pub(super) fn protocol_cards(cards: &[ProtocolCard]) -> Result<JsProtocols, JsError> {
    let result: Array = plain(cards)?;
    for (card, object) in cards.iter().zip(result.iter()) {
        set(&object, "here", &JsValue::TRUE);
        // A second copy, because `names` has other words in it.
        set(&object, "orders", &plain(card.words.admin_commands)?);
    }
    copy(&result, "orders.names", "names", &[("none", "nobody"), ("non_voter", "other")]);
    let fields = &[
        ("orders.leader_only", "led"),
        ("lead_attempts", "bids"),
        ("can_add_nodes", "grows"),
        ("membership_labels", "standings"),
    ];
    add(&result, fields);
    Ok(result.unchecked_into())
}
