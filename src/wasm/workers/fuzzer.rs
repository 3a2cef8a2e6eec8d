//! JavaScript bindings of [`crate::search::Fuzzer`], for a worker of the page.

use wasm_bindgen::prelude::*;

use crate::search::{self, SwarmConfig};
use crate::types::Span;
use crate::wasm::{JsSettings, micros, plain, refuse, settings};

#[wasm_bindgen]
extern "C" {
    /// The status of a fuzzer.
    #[wasm_bindgen(typescript_type = "FuzzerStatus")]
    pub type JsFuzzerStatus;
}

/// How long the faults of a run last. Short runs shrink faster.
const FAULTS: Span = Span::secs(20);

/// Searches for a run that breaks a guarantee.
#[wasm_bindgen]
pub struct Fuzzer {
    inner: search::Fuzzer,
}

#[wasm_bindgen]
impl Fuzzer {
    /// Starts with a seed. All settings that are not given are random for each run.
    ///
    /// # Errors
    ///
    /// If the settings are invalid.
    #[wasm_bindgen(constructor)]
    pub fn new(js_settings: JsSettings, seed: u32) -> Result<Fuzzer, JsError> {
        let settings = settings(&js_settings)?;
        let config = SwarmConfig { settings, span: FAULTS, invariant: None, randomize: true };
        let inner = search::Fuzzer::with_recipe(config, u64::from(seed)).and_then(search::Fuzzer::aimed);
        Ok(Fuzzer { inner: inner.map_err(refuse)? })
    }

    /// From now on, runs only the seeds `first`, `first + stride` and so on, and explores no schedules. So several
    /// workers can share a search.
    ///
    /// # Errors
    ///
    /// If `first` is out of range, or `stride` is 0.
    pub fn run_only(&mut self, first: f64, stride: u32) -> Result<(), JsError> {
        if stride == 0 {
            return Err(refuse("the stride must be at least 1"));
        }
        self.inner.run_only(micros(first)?.0, u64::from(stride)).map_err(refuse)
    }

    /// Simulates about this many more steps. Returns false once a failure is found and completely shrunk.
    ///
    /// # Errors
    ///
    /// None: every seed has the settings that were valid for the first one, and a failure repeats because runs are
    /// deterministic.
    pub fn advance(&mut self, steps: u32) -> Result<bool, JsError> {
        self.inner.advance(u64::from(steps)).map_err(refuse)
    }

    /// Drops the failure that was found, and continues the search after it.
    ///
    /// # Errors
    ///
    /// None: every seed has the settings that were valid for the first one, and a failure repeats because runs are
    /// deterministic.
    pub fn skip_failure(&mut self) -> Result<(), JsError> {
        self.inner.skip_failure().map_err(refuse)
    }

    /// The current status.
    ///
    /// # Errors
    ///
    /// None: the result has only plain data, which always converts to JavaScript.
    pub fn status(&self) -> Result<JsFuzzerStatus, JsError> {
        plain(&self.inner.status())
    }
}
