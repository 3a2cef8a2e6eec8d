//! What a client can ask of a room server, and the results that are more than a text.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::TextKind;

/// A message of a client.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[serde(expecting = "a JSON object with `id` and `do`")]
pub(crate) struct Request {
    /// The reply repeats it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub id: Option<u64>,
    /// The code of a room, with which a presenter means another one than that of the socket.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub room: Option<String>,
    #[serde(flatten)]
    pub command: Command,
}

impl Request {
    pub(crate) fn new(command: Command) -> Request {
        Request { id: None, room: None, command }
    }

    pub(crate) fn for_room(code: &str, command: Command) -> Request {
        Request { room: Some(code.to_string()), ..Request::new(command) }
    }
}

/// What a client can ask for. `src/addons/room/wire/commands.rs` says what each command does, and who may give it.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "do", rename_all = "lowercase")]
pub(crate) enum Command {
    /// Everybody may send this, to notice a dead connection.
    Ping,

    // Of a participant.
    /// Replaces an earlier answer of this participant, as long as the poll is open. Without `choices`, it withdraws
    /// that.
    Answer {
        poll: u64,
        #[serde(skip_serializing_if = "Option::is_none")]
        choices: Option<Vec<String>>,
    },
    /// Queues a put for the cluster of the class. Without free text, its words are among those of the `Program`.
    Write { key: String, value: String },
    /// Answers the question of the participant's team.
    Decide { round: u64, yes: bool },

    // Of a presenter, for one room.
    /// The one key of a remote control: closes an open poll, reveals a closed one, resolves a round, or plays the next
    /// scene.
    Next,
    /// Also hides the solution of a poll, and opens a closed one again with its answers.
    Back,
    /// Part -1 is the title page, and the one after the last is the end.
    Open { part: isize },
    /// Leaves the lecture for the cluster of the class.
    Class,
    /// Returns to the scene of the lecture, from the cluster of the class or from a changed run.
    Return,
    /// `crash n3`. Its consequences play by themselves. Returns a warning if it looks like a typing mistake.
    Step { step: String },
    /// Opens the question of this scene; then as `Next`.
    Ask,
    /// Ends the first vote on a question, and opens the second.
    Again,
    /// Goes on without the questions of this scene, even if one is open.
    Pass,
    /// Lets a round end without the team of this node.
    Skip { node: String },
    /// Changes these switches of the room.
    Set {
        #[serde(skip_serializing_if = "Option::is_none")]
        plays: Option<bool>,
        #[serde(skip_serializing_if = "Option::is_none")]
        writes: Option<bool>,
        #[serde(skip_serializing_if = "Option::is_none")]
        teams: Option<bool>,
        #[serde(skip_serializing_if = "Option::is_none")]
        admits: Option<bool>,
        /// Switching it off takes the writes with free text out of the queue.
        #[serde(rename = "freeText", skip_serializing_if = "Option::is_none")]
        free_text: Option<bool>,
    },
    /// Returns the counts of all polls as a CSV text.
    Results {
        /// Adds what only a spreadsheet needs: a byte order mark, and an apostrophe before numbers and dates.
        #[serde(skip_serializing_if = "Option::is_none")]
        spreadsheet: Option<bool>,
    },
    /// Returns the [`SavedRun`]s so far. Without the key they come as a push, once the room has stopped.
    Runs,
    /// Returns the [`RequestMessage`]s of one request of a simulated client, in the run on screen or in the one with
    /// the name `run`.
    Messages {
        #[serde(skip_serializing_if = "Option::is_none")]
        run: Option<String>,
        client: String,
        request: u64,
    },
    /// Ends the room for good.
    Stop,

    // Of a presenter, for the room server.
    /// Returns [`Applied`].
    Apply { files: Vec<File> },
    /// Returns [`Started`]. `definition` is an applied or a shipped one; without it the room has only the cluster of
    /// the class.
    Start {
        #[serde(skip_serializing_if = "Option::is_none")]
        definition: Option<String>,
        #[serde(skip_serializing_if = "Option::is_none")]
        revision: Option<u64>,
        #[serde(skip_serializing_if = "Option::is_none")]
        name: Option<String>,
    },
    /// Forgets the room that the request names, if it has stopped.
    Remove,
    /// Removes an applied definition with all its revisions, unless a lecture names it. Its rooms go on.
    Delete { name: String },
    /// Returns the text of a revision.
    Definition {
        name: String,
        #[serde(skip_serializing_if = "Option::is_none")]
        revision: Option<u64>,
    },
    /// Returns an address that lets one browser in as the presenter, once.
    Link,
}

/// A scenario or a lecture.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct File {
    /// It may be a path.
    pub name: String,
    pub text: String,
}

/// The result of `apply`. The counts are those of the names of the files.
#[derive(Default, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Applied {
    pub created: usize,
    pub updated: usize,
    pub unchanged: usize,
    pub warnings: Vec<String>,
    /// By the index of the warning. Those of parsers have none.
    #[serde(default, rename = "warningKinds", skip_serializing_if = "BTreeMap::is_empty")]
    pub warning_kinds: BTreeMap<usize, TextKind>,
}

/// The result of `start`.
#[derive(Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Started {
    pub code: String,
}

/// A run to take home.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct SavedRun {
    /// For its file: `part-2` or `class`.
    pub name: String,
    pub title: String,
    pub text: String,
}

/// A message that a request of a simulated client has caused. With an empty `from`, it is a note that more follow.
#[derive(Clone, Default, PartialEq, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct RequestMessage {
    /// When it was sent, in virtual microseconds.
    pub at: u64,
    pub from: String,
    pub to: String,
    pub text: String,
    /// Only for the note.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text_kind: Option<TextKind>,
    /// What `text` says about a message, for translations.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub content: Option<MessageContent>,
    /// What has become of it, in English.
    pub fate: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub fate_kind: Option<TextKind>,
    /// False if it is lost, and missing while it is on its way.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub has_arrived: Option<bool>,
}

/// The parts of the text of a `RequestMessage`.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct MessageContent {
    pub kind: String,
    pub is_duplicate: bool,
    /// Only for a message from or to a client, which shows this in place of its fields.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub label: Option<String>,
    /// Each with its name and its value.
    pub fields: Vec<(String, String)>,
    /// What the label says, or else each field, for translations.
    #[cfg_attr(test, ts(as = "Vec<Vec<crate::protocol::view::Phrase>>"))]
    pub phrases: Vec<serde_json::Value>,
}
