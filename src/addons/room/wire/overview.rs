//! What presenters see of the whole room server, in `steer` and in its page. Times are virtual microseconds, rounded
//! down.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::TextKind;
use super::room::{InjectedStep, RoomState};

/// For presenters on the socket without a room.
#[derive(Clone, Default, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Overview {
    /// Those that were applied.
    pub definitions: Vec<Definition>,
    pub shipped: Vec<Shipped>,
    pub rooms: Vec<RoomSummary>,
    /// Such as a damaged file that was set aside.
    pub warnings: Vec<String>,
    /// One for each warning.
    #[serde(rename = "warningKinds")]
    pub warning_kinds: Vec<TextKind>,
}

/// What a file defines. The room server stores this.
#[derive(Clone, Copy, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub(crate) enum DefinitionKind {
    Scenario,
    Lecture,
}

impl fmt::Display for DefinitionKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.serialize(f)
    }
}

/// A name that was applied.
#[derive(Clone, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Definition {
    pub name: String,
    pub kind: DefinitionKind,
    /// Running if one of its rooms runs, stopped if all of them have stopped, and else pending.
    pub state: RoomState,
    /// The oldest first.
    pub revisions: Vec<Revision>,
}

/// One content that a name has had.
#[derive(Clone, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Revision {
    /// From 1.
    pub revision: u64,
    /// The SHA-256 of the canonical form.
    pub id: String,
    pub title: String,
}

/// A scenario or a lecture that comes with the program.
#[derive(Clone, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Shipped {
    pub name: String,
    pub kind: DefinitionKind,
    pub title: String,
}

/// The revision that a room plays. The room server stores this.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Source {
    pub name: String,
    /// A shipped definition has none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub revision: Option<u64>,
    pub id: String,
}

/// A room with the cluster that it has on screen.
#[derive(Clone, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct RoomSummary {
    pub code: String,
    pub name: String,
    pub state: RoomState,
    pub title: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub definition: Option<Source>,
    pub joined: usize,
    /// `part 2 of 9, scene 3`
    pub place: String,
    #[serde(rename = "placeKind", skip_serializing_if = "Option::is_none")]
    pub place_kind: Option<TextKind>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sentence: Option<String>,
    /// What the protocol calls an epoch.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub epoch: Option<String>,
    /// Why the script has stopped, or which guarantee is broken.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub failure: Option<String>,
    /// The name of that guarantee, for translations.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub broken: Option<String>,
    /// How it is broken, for translations.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub violation: Option<TextKind>,
    pub now: u64,
    pub nodes: Vec<NodeSummary>,
    pub steps: Vec<InjectedStep>,
    pub clients: Vec<ClientSummary>,
    /// The parts in their order, and then the cluster of the class.
    #[serde(rename = "otherRuns")]
    pub other_runs: Vec<RunSummary>,
}

/// A run that a room has shown, and that is not on screen now.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct RunSummary {
    /// `part-2` or `class`.
    pub name: String,
    pub title: String,
    /// Those that have sent a request.
    pub clients: Vec<ClientSummary>,
}

/// A simulated node.
#[derive(Clone, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct NodeSummary {
    pub id: String,
    /// Also `down` and `paused`.
    pub role: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub epoch: Option<u64>,
    /// The index of its last entry.
    pub last: u64,
    pub committed: u64,
}

/// A simulated client.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct ClientSummary {
    pub id: String,
    pub requests: usize,
    pub answered: usize,
    /// Of the durations of the answered requests.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub mean: Option<u64>,
    /// The population standard deviation, since no request is left out.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub deviation: Option<u64>,
    /// Up to four, the newest first.
    pub latest: Vec<RequestSummary>,
}

/// A request of a simulated client.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct RequestSummary {
    pub number: u64,
    pub text: String,
    pub at: u64,
    /// From the first attempt to the answer.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub duration: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub answer: Option<String>,
    /// What the answer says, for translations. It is JSON here, because `steer` cannot read a `Phrase` back.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(as = "Option<crate::protocol::view::Phrase>"))]
    pub phrase: Option<serde_json::Value>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub is_ok: Option<bool>,
}
