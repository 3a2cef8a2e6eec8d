//! A saved run of `raft-playground test`, for `www/addons/tester/`.

use wasm_bindgen::prelude::*;

use super::{add_node_details, plain, refuse, set};
use crate::addons::tester::checker::{Record, show};
use crate::playground::view::{NodeCard, NodeDetails};
use crate::protocol::view::{CommitWords, Quorum};

#[wasm_bindgen]
extern "C" {
    /// What a saved run has.
    #[wasm_bindgen(typescript_type = "TestOutline")]
    pub type JsTestOutline;
    /// A scene of a saved run.
    #[wasm_bindgen(typescript_type = "TestScene")]
    pub type JsTestScene;
}

/// Converts a scene, and adds the fields that a `View` has only in JavaScript.
fn plain_scene(run: &show::TestRun, scene: &show::TestScene) -> Result<JsTestScene, JsError> {
    let converted: JsTestScene = plain(scene)?;
    let views = js_sys::Reflect::get(&converted, &"views".into()).map_err(|_| refuse("The scene has no views."))?;
    for (view, object) in scene.views.iter().zip(js_sys::Array::from(&views)) {
        let details = |card: &NodeCard| {
            let quorums = card.node.quorums.iter().copied().map(Quorum::majority_of).collect();
            NodeDetails::new(view, card.id, quorums)
        };
        add_node_details(&object, &view.nodes.iter().map(details).collect::<Vec<_>>())?;
        set(&object, "carried_slots", &plain(&run.carried_slots(view))?);
        // The tester learns of a commit only when a message tells of it, which can be long after it has happened.
        set(&object, "commit_words", &plain(&CommitWords::USUAL.with_doubt())?);
        // Without a list of exceptions, the web app keeps the colors of each view apart.
        set(&object, "epoch_colors", &js_sys::Array::new());
        // Messages tell nothing about these, so their lists are empty.
        for name in ["overtaken", "disconnected_clients", "rules", "refused", "retries", "repairs", "reads"] {
            set(&object, name, &js_sys::Array::new());
        }
    }
    Ok(converted)
}

/// A saved run of `raft-playground test`, for the page; not a stable interface.
#[wasm_bindgen]
pub struct TestRun(show::TestRun);

#[wasm_bindgen]
#[allow(clippy::missing_errors_doc, reason = "the results have only plain data, which always converts to JavaScript")]
impl TestRun {
    /// Reads a file.
    ///
    /// # Errors
    ///
    /// If the text is no saved run, is damaged, or has a newer version.
    #[wasm_bindgen(constructor)]
    pub fn new(name: &str, text: &str) -> Result<TestRun, JsError> {
        show::TestRun::open(name, text).map(TestRun).map_err(refuse)
    }

    /// No saved run is larger.
    pub fn max_megabytes() -> u32 {
        u32::try_from(Record::MAX_MEGABYTES).unwrap_or(u32::MAX)
    }

    /// The findings, and where the scenes begin.
    pub fn outline(&self) -> Result<JsTestOutline, JsError> {
        plain(&self.0.outline())
    }

    /// A scene of a finding's proof, or else of the whole run. Both count from 0.
    ///
    /// # Errors
    ///
    /// If there is no such scene.
    pub fn scene(&self, finding: Option<usize>, index: usize) -> Result<JsTestScene, JsError> {
        plain_scene(&self.0, &self.0.scene(finding, index).ok_or_else(|| refuse("This run has no such scene."))?)
    }

    /// One step as a scene.
    pub fn moment(&self, step: usize) -> Result<JsTestScene, JsError> {
        plain_scene(&self.0, &self.0.moment(step))
    }

    /// As `Playground.read_steps`.
    pub fn read_steps(&self, from: usize, count: usize) -> Result<JsValue, JsError> {
        plain(&self.0.read_steps(from, count))
    }
}
