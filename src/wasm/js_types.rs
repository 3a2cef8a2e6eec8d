//! The TypeScript types of the values that cross between Rust and JavaScript.

use wasm_bindgen::prelude::*;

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
}
