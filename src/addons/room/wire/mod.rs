//! What a room server and its clients say to each other. It is no public interface: the room server serves the page
//! that speaks it, and refuses a client with another version.
//!
//! A client opens the WebSocket `api/socket?room=CODE`, or `api/socket` for the overview of all rooms. It offers the
//! subprotocol [`PROTOCOL`], and as a second one `participant.TOKEN`, `key.KEY` or `ticket.TICKET`. Without a second
//! one it is a screen, which only watches. Text messages are JSON, and so are binary ones after zlib. A missing value
//! is left out.
//!
//! A client sends [`Request`]s, and the room server sends [`Push`]es. These are states, not changes, so a client that
//! was away needs only the latest message of each type.
//!
//! The room server writes these types, `apply` and `steer` read them, and a test makes `www/addons/room/protocol.d.ts`
//! of them for the pages. A few are also a part of a room server's stored state, and say so: they can only get fields
//! with a default.
//!
//! | file | content |
//! | --- | --- |
//! | `commands.rs` | what a client can ask for, and the results |
//! | `room.rs` | the state of one room, for each kind of client |
//! | `scene.rs` | the scene on screen |
//! | `teams.rs` | what teams know and decide |
//! | `overview.rs` | all rooms and definitions, for presenters |

mod commands;
mod overview;
mod room;
mod scene;
mod teams;
#[cfg(test)]
mod typescript_tests;

use serde::{Deserialize, Serialize};
use serde_json::Value;

pub(crate) use commands::*;
pub(crate) use overview::*;
pub(crate) use room::*;
pub(crate) use scene::*;
pub(crate) use teams::*;

use super::notice::Notice;
pub(crate) use super::notice::TextKind;

/// The version of these messages. `www/addons/room/connection.js` offers the same. A new version disconnects every
/// phone that is open during an upgrade, so don't raise it for a field that an older page can ignore.
pub(crate) const PROTOCOL: &str = "raft-room-1";

/// A message from the room server. On connecting, a client gets `hello`, and then the latest states in this order.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "type", rename_all = "lowercase")]
pub(crate) enum Push {
    Hello(Hello),
    Program(Program),
    Runs(Runs),
    Scene(RoomScene),
    Room(Box<Room>),
    You(Box<You>),
    Tally(Tally),
    Notes(Notes),
    Overview(Overview),
    Reply(Reply),
    Bye(Bye),
}

/// What `apply` and `steer` read of a [`Push`], on the socket of the overview.
#[derive(Deserialize)]
#[serde(tag = "type", rename_all = "lowercase")]
pub(crate) enum Received {
    Hello,
    Overview(Overview),
    Reply(Reply),
    Bye(Bye),
    #[serde(other)]
    Other,
}

/// The first message.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Hello {
    pub role: Role,
    /// The address to join at, which participants do not get.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub url: Option<String>,
    /// The presenter's key, in exchange for a ticket.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub key: Option<String>,
}

/// What the room server takes a client for.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub(crate) enum Role {
    Participant,
    Screen,
    Presenter,
}

/// The answer to a `Request`. It comes after the effect is on disk, and after the states that show it.
#[derive(Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Reply {
    /// That of the request; 0 if it had none.
    pub id: u64,
    /// Only some commands have one.
    #[cfg_attr(test, ts(type = "unknown | null"))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub result: Option<Value>,
    /// One sentence.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub error: Option<String>,
    #[serde(rename = "errorKind", skip_serializing_if = "Option::is_none")]
    pub error_kind: Option<TextKind>,
}

impl Reply {
    pub(crate) fn new(id: u64, outcome: Result<Value, Notice>) -> Reply {
        match outcome {
            Ok(result) => {
                Reply { id, result: Some(result).filter(|result| !result.is_null()), error: None, error_kind: None }
            }
            Err(Notice { text, kind }) => Reply { id, result: None, error: Some(text), error_kind: Some(kind) },
        }
    }

    /// The result is null if the command has none.
    pub(crate) fn outcome(self) -> Result<Value, String> {
        self.error.map_or_else(|| Ok(self.result.unwrap_or_default()), Err)
    }
}

/// The last message of a connection.
#[derive(Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Bye {
    pub reason: ByeReason,
    /// One sentence, in English.
    #[serde(default)]
    pub text: String,
    /// Only for `wrong-key`, which has several causes.
    #[serde(rename = "textKind", skip_serializing_if = "Option::is_none")]
    pub text_kind: Option<TextKind>,
}

impl Bye {
    pub(crate) fn new(reason: ByeReason, text: impl Into<String>) -> Bye {
        Bye { reason, text: text.into(), text_kind: None }
    }

    pub(crate) fn wrong_key(Notice { text, kind }: Notice) -> Bye {
        Bye { reason: ByeReason::WrongKey, text, text_kind: Some(kind) }
    }
}

/// After `no-room`, `wrong-key`, `version` and `replaced`, a page does not try again.
#[derive(Clone, Copy, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub(crate) enum ByeReason {
    Shutdown,
    /// The room server has no place for another connection.
    Full,
    /// The room does not admit this participant.
    Closed,
    /// The client has sent too much.
    Flood,
    /// The client does not read, or is silent.
    Slow,
    NoRoom,
    WrongKey,
    Version,
    /// The participant has opened too many newer connections.
    Replaced,
}
