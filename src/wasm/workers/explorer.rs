//! JavaScript bindings of [`crate::search::Exploration`], for a worker of the page.

use wasm_bindgen::prelude::*;

use crate::search::{Exploration, ExploreConfig};
use crate::wasm::convert::entries;
use crate::wasm::{JsEntries, plain, refuse, scenario};

#[wasm_bindgen]
extern "C" {
    /// The status of an exploration.
    #[wasm_bindgen(typescript_type = "ExploreStatus")]
    pub type JsExploreStatus;
    /// The settings of an exploration.
    #[wasm_bindgen(typescript_type = "ExploreConfig")]
    pub type JsExploreConfig;
}

/// About how many simulated steps take as long as one move. A move also copies, compares and restores the cluster.
const STEPS_PER_MOVE: u64 = 8;

/// Explores all schedules from a moment of a run.
#[wasm_bindgen]
pub struct Explorer {
    inner: Exploration,
}

#[wasm_bindgen]
impl Explorer {
    /// Starts at the moment at which a scenario opens. For the entries see `Playground.open`.
    ///
    /// # Errors
    ///
    /// If the scenario or the bounds are invalid, or an exploration cannot start at this moment.
    #[wasm_bindgen(constructor)]
    pub fn new(entries_of_file: &JsEntries, js_config: JsExploreConfig) -> Result<Explorer, JsValue> {
        let mut config = ExploreConfig::default();
        for (name, value) in entries(&js_config)? {
            config.set(&name, &value).map_err(refuse)?;
        }
        let inner = Exploration::new(&scenario(entries_of_file)?, &config).map_err(refuse)?;
        Ok(Explorer { inner })
    }

    /// Explores for about as long as this many simulated steps take. Returns false at the end, and at the limit of
    /// states.
    ///
    /// # Errors
    ///
    /// None: a schedule that was found consists of steps of this cluster, so their texts parse.
    pub fn advance(&mut self, steps: u32) -> Result<bool, JsError> {
        self.inner.advance((u64::from(steps) / STEPS_PER_MOVE).max(1)).map_err(refuse)
    }

    /// Doubles the limit of states if the exploration has reached it.
    pub fn double_max_states(&mut self) {
        self.inner.double_max_states();
    }

    /// The current status.
    ///
    /// # Errors
    ///
    /// None: the result has only plain data, which always converts to JavaScript.
    pub fn status(&self) -> Result<JsExploreStatus, JsError> {
        plain(&self.inner.status())
    }

    /// What the checks have left out in any state so far.
    ///
    /// # Errors
    ///
    /// None: the result has only plain data, which always converts to JavaScript.
    pub fn gaps(&self) -> Result<crate::wasm::JsGaps, JsError> {
        plain(self.inner.gaps().as_slice())
    }

    /// How much memory this instance of the wasm module uses, in bytes. It never decreases.
    #[must_use]
    pub fn memory(&self) -> f64 {
        const BYTES_PER_PAGE: usize = 65_536;
        #[allow(clippy::cast_precision_loss)]
        let bytes = (core::arch::wasm32::memory_size::<0>() * BYTES_PER_PAGE) as f64;
        bytes
    }
}
