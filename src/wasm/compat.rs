//! The exports of the release e15841b that have other names now, and the old names of fields in results.
//!
//! Nothing in this project may use them. `docs/upgrading.md` lists what could not be kept.

use js_sys::{Array, Reflect};
use wasm_bindgen::prelude::*;

use super::{JsEntries, JsProtocols, Playground, plain, refuse, scenario, set};
use crate::playground::ProtocolCard;

#[wasm_bindgen(typescript_custom_section)]
const OLD_TYPES: &'static str = include_str!("compat.d.ts");

pub use super::{JsOptions as JsChoices, JsSavedBranches as JsSaved, JsScriptPosition as JsPlace};

/// Where a field is in a result today, and its old name. A path goes through all elements of an array.
type Fields = &'static [(&'static str, &'static str)];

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

fn get(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &name.into()).unwrap_or_default()
}

/// Sets the field `old` next to each field at `path`: to the same value, or to its old word if `words` has one.
fn copy(value: &JsValue, path: &str, old: &str, words: Fields) {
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

fn add(result: &JsValue, fields: Fields) {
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

impl Playground {
    /// Seeks without a pause.
    fn seek_at_once(&mut self, target: &str, value: f64) -> Result<(), JsError> {
        self.opened_run();
        self.start_seek(target, value)?;
        while self.run.continue_seek(u64::MAX).map_err(refuse)?.is_none() {}
        Ok(())
    }
}

#[doc(hidden)]
#[wasm_bindgen]
impl Playground {
    /// @deprecated Use `start_seek('steps', steps)` and `continue_seek`.
    pub fn seek(&mut self, steps: f64) -> Result<(), JsError> {
        self.seek_at_once("steps", steps)
    }

    /// @deprecated Use `start_seek('time', at)` and `continue_seek`.
    pub fn seek_time(&mut self, at: f64) -> Result<(), JsError> {
        self.seek_at_once("time", at)
    }

    /// @deprecated Use `start_seek('steps', view().steps - 1)` and `continue_seek`.
    pub fn back(&mut self) -> Result<bool, JsError> {
        self.opened_run().cluster_mut().step_back().map_err(refuse)
    }

    /// @deprecated Use `start_seek('previous_key_event', 0)` and `continue_seek`.
    pub fn earlier(&mut self) -> Result<bool, JsError> {
        self.opened_run().seek_previous_key_event().map_err(refuse)
    }

    /// @deprecated Use `start_seek('next_key_event', 0)` and `continue_seek`.
    pub fn later(&mut self) -> Result<bool, JsError> {
        self.opened_run().seek_next_key_event().map_err(refuse)
    }

    /// @deprecated Use `import_branch`.
    pub fn adopt(&mut self, entries: &JsEntries, name: &str) -> Result<(), JsValue> {
        let scenario = scenario(entries)?;
        Ok(self.opened_run().import_branch(&scenario, name).map_err(refuse)?)
    }

    /// @deprecated Use `saved_branches`.
    pub fn saved(&mut self) -> JsSaved {
        self.opened_run();
        self.saved_branches()
    }

    /// @deprecated Use `script_position`.
    pub fn place(&mut self) -> Result<JsPlace, JsError> {
        self.opened_run();
        self.script_position()
    }

    /// @deprecated Use `options`.
    pub fn choices(&mut self) -> Result<JsChoices, JsError> {
        self.opened_run();
        self.options()
    }
}

pub(super) const ANSWER: Fields = &[("chain.event_numbers", "told")];
pub(super) const EXPLORE_OPTIONS: Fields =
    &[("limits.max", "most"), ("invariants", "properties"), ("suggested_bounds", "suited"), ("suited.bounds", "reach")];

#[cfg(feature = "all-protocols")]
pub use workers::*;

/// The old names in the workers' package.
#[cfg(feature = "all-protocols")]
mod workers {
    use wasm_bindgen::prelude::*;

    use super::{Fields, add, copy};
    use crate::wasm::{Explorer, Fuzzer, JsEntries, JsSettings, check_linearizability, explore_options};
    pub use crate::wasm::{
        JsExploreConfig as JsReach, JsExploreOptions as JsExplorable, JsExploreStatus as JsOutlook,
        JsFuzzerStatus as JsStanding,
    };

    pub(in crate::wasm) const FUZZER_STATUS: Fields = &[("found.invariant", "property")];
    pub(in crate::wasm) const EXPLORE_STATUS: Fields =
        &[("max_states", "most"), ("renamings", "namings"), ("found.invariant", "property")];

    #[wasm_bindgen]
    extern "C" {
        /// The result of `judge`.
        #[wasm_bindgen(typescript_type = "Judgement")]
        pub type JsJudgement;
    }

    /// Today's name of a setting of an exploration.
    pub(in crate::wasm) fn explore_setting(name: &str) -> &str {
        if name == "property" { "invariant" } else { name }
    }

    /// @deprecated Use `explore_options`.
    #[wasm_bindgen]
    pub fn explorable(protocol: &str) -> Result<JsExplorable, JsError> {
        explore_options(protocol)
    }

    /// @deprecated Use `check_linearizability`.
    #[wasm_bindgen]
    pub fn judge(entries: &JsEntries) -> Result<JsJudgement, JsValue> {
        let report = check_linearizability(entries)?;
        copy(&report, "keys.verdict", "verdict", &[("not_linearizable", "refused")]);
        add(&report, &[("keys.conflict", "stretch"), ("not_guaranteed_because", "forgone")]);
        Ok(report.unchecked_into())
    }

    #[doc(hidden)]
    #[wasm_bindgen]
    impl Explorer {
        /// @deprecated Use `double_max_states`.
        pub fn pass(&mut self) {
            self.double_max_states();
        }

        /// @deprecated Use `status`.
        pub fn standing(&self) -> Result<JsOutlook, JsError> {
            self.status()
        }
    }

    /// @deprecated Use `Fuzzer`.
    #[wasm_bindgen]
    pub struct Hunt(Fuzzer);

    #[wasm_bindgen]
    impl Hunt {
        /// As in `Fuzzer`.
        #[wasm_bindgen(constructor)]
        pub fn new(settings: JsSettings, seed: u32) -> Result<Hunt, JsError> {
            Fuzzer::new(settings, seed).map(Hunt)
        }

        /// As in `Fuzzer`.
        pub fn advance(&mut self, steps: u32) -> Result<bool, JsError> {
            self.0.advance(steps)
        }

        /// @deprecated Use `Fuzzer.skip_failure`.
        pub fn pass(&mut self) -> Result<(), JsError> {
            self.0.skip_failure()
        }

        /// @deprecated Use `Fuzzer.status`.
        pub fn standing(&self) -> Result<JsStanding, JsError> {
            self.0.status()
        }
    }
}
