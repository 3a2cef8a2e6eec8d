//! What the page needs for the form of an exploration, which then runs in a worker.

use wasm_bindgen::prelude::*;

use super::{plain, refuse};
use crate::search::ExploreOptions;

#[wasm_bindgen]
extern "C" {
    /// What a form for an exploration can offer.
    #[wasm_bindgen(typescript_type = "ExploreOptions")]
    pub type JsExploreOptions;
}

/// The limits, guarantees and suggested bounds for explorations of a protocol.
///
/// # Errors
///
/// If the protocol does not exist.
#[wasm_bindgen]
pub fn explore_options(protocol: &str) -> Result<JsExploreOptions, JsError> {
    plain(&ExploreOptions::new(protocol).map_err(refuse)?)
}
