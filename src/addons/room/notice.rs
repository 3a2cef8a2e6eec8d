//! What the room server says to a person: an error, a warning, or where a room is.
//!
//! The CLI prints the English. A page gets the kind and the values as well, and translates by these. The extractor
//! `tools/translations/extractors/room-server.mjs` finds each `notice!` in the source.

use std::fmt;

use serde::{Deserialize, Serialize};
use serde_json::json;

use crate::protocol::{Refusal, Sentence, Value, Values, impl_part, node_id};
use crate::sim::Refused;

/// Makes a [`Notice`], with the syntax of `sentence!`. Start the kind with `presenter.` if no participant can get it,
/// so that phones don't load its translation, and with `room.` otherwise.
macro_rules! notice {
    ($($declaration:tt)*) => {
        $crate::addons::room::notice::Notice::from($crate::protocol::declare!(Sentence, $($declaration)*))
    };
}
pub(super) use notice;

impl_part!(usize => |number| Value::Number(*number as u64));

/// What an English text beside it says, as data for translations. Kinds and values can change with any release, so a
/// page falls back to the English for a kind that it doesn't know.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct TextKind {
    /// Selects the sentence: `room.poll-closed`, or the kind of a step's refusal.
    pub kind: String,
    /// What the sentence names.
    #[cfg_attr(test, ts(type = "Record<string, string | number | boolean>"))]
    pub values: serde_json::Value,
}

impl TextKind {
    pub(crate) fn new(kind: &str, values: &Values) -> TextKind {
        TextKind { kind: kind.to_string(), values: json!(values) }
    }
}

/// A text in English, and the same as data.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Notice {
    pub text: String,
    pub kind: TextKind,
}

impl Notice {
    /// For what only the CLI or a faulty client can get. It stays English.
    pub(super) fn untranslated(text: &str) -> Notice {
        text.to_string().into()
    }
}

impl From<Sentence> for Notice {
    fn from(sentence: Sentence) -> Notice {
        let (kind, values, text) = sentence.write(&node_id);
        Notice { text, kind: TextKind::new(kind, &values) }
    }
}

/// A step that the simulation rejects keeps its kind, which the pages translate as the stage does.
impl From<Refusal> for Notice {
    fn from(refusal: Refusal) -> Notice {
        Notice { text: refusal.to_string(), kind: TextKind::new(refusal.kind(), refusal.values()) }
    }
}

/// The errors of parsers and replays have no kind, and stay English.
impl From<String> for Notice {
    fn from(text: String) -> Notice {
        notice!("other"(), "{}", text)
    }
}

impl From<Notice> for Refused {
    fn from(notice: Notice) -> Refused {
        Refused(notice.text)
    }
}

impl fmt::Display for Notice {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use crate::addons::room::definitions::Program;
    use crate::addons::room::wire::Reply;
    use crate::addons::room::{Room, Sender};

    fn reply_to(command: Value) -> Value {
        let mut room = Room::new("KQ7M", "", Program::default()).expect("a room");
        json!(Reply::new(1, room.command(Sender::Presenter, serde_json::from_value(command).expect("a command"))))
    }

    #[test]
    fn an_error_has_its_kind_beside_the_english_that_the_cli_reads() {
        let reply = reply_to(json!({ "do": "step", "step": "x".repeat(501) }));
        let values = json!({ "bytes": 501, "limit": 500 });
        assert_eq!(reply["errorKind"], json!({ "kind": "presenter.step-too-long", "values": values }));

        let read: Reply = serde_json::from_value(reply).expect("a reply");
        assert_eq!(read.outcome(), Err("this step is too long (501 bytes): the limit is 500 bytes".to_string()));
    }

    #[test]
    fn a_step_that_the_simulation_rejects_keeps_its_kind() {
        let kind_of = |step: &str| reply_to(json!({ "do": "step", "step": step }))["errorKind"].take();
        assert_eq!(kind_of("restart n1")["values"]["node"], "n1");
        assert_eq!(kind_of("explode n1")["kind"], "invalid-step");
    }
}
