//! The scene on screen, which is by far the largest message.

use serde::Serialize;
use serde_json::Value;
use serde_json::value::RawValue;

/// It comes before the `Room` that names it. Members of teams get none.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct RoomScene {
    /// Grows with every new picture, also across restarts.
    pub id: u64,
    /// The views, as `picture.rs` packs them for `www/addons/room/unpack-scene.js`.
    #[cfg_attr(test, ts(skip))]
    pub tables: Box<RawValue>,
    /// What the protocol calls an epoch.
    pub epoch: &'static str,
    /// Of the script.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sentence: Option<String>,
    /// What to say if the script has no sentence.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(type = "Narration | null"))]
    pub narration: Option<Value>,
    /// Whether to show the end without a motion, as after `back`.
    pub is_finished: bool,
    /// Milliseconds until the room server plays on by itself.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rest: Option<u128>,
}
