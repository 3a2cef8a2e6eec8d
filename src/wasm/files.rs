//! Reads files as people type them, with the code of the command line.

use wasm_bindgen::prelude::*;

use crate::scenario::{self, Entry, Scenario, ScenarioError};
use crate::types;
use crate::wasm::{JsEntries, Playground, limits, plain, refuse, set};

/// What errors call the file.
const NAME: &str = "scenario";
/// How the web app introduces a syntax error. Its visitors can paste any text, and need not know what TOML is.
const NOT_A_SCENARIO: &str = "This isn't a story or a link";
/// What the web app calls the file.
const PAGE_NAME: &str = "story";

pub(super) fn located(error: ScenarioError) -> JsError {
    refuse(error.in_file(NAME))
}

#[wasm_bindgen]
impl Playground {
    /// Like `open`, for the text of a scenario file. `warn` gets a sentence for each line that looks like a mistake.
    ///
    /// # Errors
    ///
    /// If the scenario is invalid: a sentence, and below it the line and a mark.
    pub fn open_text(
        text: &str,
        #[wasm_bindgen(unchecked_param_type = "(warning: string) => void")] warn: &js_sys::Function,
    ) -> Result<Playground, JsValue> {
        let (candidates, warnings) = Scenario::try_read(text, scenario::FORMAT).map_err(|error| {
            let thrown = JsValue::from(located(error.report(text)));
            let page_message = error.report_with(text, NOT_A_SCENARIO).in_file(PAGE_NAME);
            set(&thrown, "pageMessage", &page_message.into());
            thrown
        })?;
        limits::check_scenario(&candidates[0]).map_err(refuse)?;
        for ScenarioError { line, why, .. } in warnings {
            let period = if why.ends_with('?') { "" } else { "." };
            warn.call1(&JsValue::UNDEFINED, &format!("Line {line}: {why}{period}").into())?;
        }
        Playground::from_candidates(candidates)
    }
}

/// The entries of a scenario file, for the functions that take no text; see `Playground.open`.
///
/// # Errors
///
/// If the text cannot be read as names and values. Whether they make a scenario shows when they are opened.
#[wasm_bindgen]
pub fn scenario_entries(text: &str) -> Result<JsEntries, JsError> {
    let entries = Scenario::entries_of(text).map_err(refuse)?;
    plain(&entries.iter().map(|Entry { name, value, is_text }| (name, value, is_text)).collect::<Vec<_>>())
}

/// The size of the largest scenario or lecture, so that the page can refuse a file before it reads it.
#[wasm_bindgen]
#[must_use]
pub fn max_scenario_megabytes() -> u32 {
    Scenario::MAX_MEGABYTES
}

/// A scenario file as the program would write it.
///
/// # Errors
///
/// As `Playground.open_text`.
#[wasm_bindgen]
pub fn tidy_scenario(text: &str) -> Result<String, JsError> {
    Ok(Scenario::read_candidates(text).map_err(located)?.0[0].to_string())
}

/// Repairs a text that is almost TOML: its ends of lines, spaces and quotation marks.
#[wasm_bindgen]
#[must_use]
pub fn tidy_toml(text: &str) -> String {
    scenario::tidy_toml(text)
}

/// The end of a sentence about an unknown name, ``. Did you mean `note`?``, or the empty text if no name is similar.
#[wasm_bindgen]
#[must_use]
pub fn did_you_mean(typed: &str, names: Vec<String>) -> String {
    types::did_you_mean(typed, names)
}
