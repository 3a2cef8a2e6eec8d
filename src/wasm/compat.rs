//! The exports of release 0.1.0 that have other names now.
//!
//! Nothing in this project may use them. `docs/upgrading/renames.md` lists what could not be kept.

use wasm_bindgen::prelude::*;

use super::{JsEntries, Playground, refuse, scenario};

#[wasm_bindgen(typescript_custom_section)]
const OLD_TYPES: &'static str = include_str!("compat.d.ts");

pub use super::{JsOptions as JsChoices, JsSavedBranches as JsSaved, JsScriptPosition as JsPlace};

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

#[cfg(feature = "all-protocols")]
pub use workers::*;

/// The old names in the workers' package.
#[cfg(feature = "all-protocols")]
mod workers {
    use wasm_bindgen::prelude::*;

    use crate::wasm::old_fields::{add, copy};
    use crate::wasm::{Explorer, Fuzzer, JsEntries, JsSettings, check_linearizability, explore_options};
    pub use crate::wasm::{
        JsExploreConfig as JsReach, JsExploreOptions as JsExplorable, JsExploreStatus as JsOutlook,
        JsFuzzerStatus as JsStanding,
    };

    #[wasm_bindgen]
    extern "C" {
        /// The result of `judge`.
        #[wasm_bindgen(typescript_type = "Judgement")]
        pub type JsJudgement;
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
