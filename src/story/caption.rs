//! A sentence without its words: a kind, a subject and named values, as events have them.

use serde::{Serialize, Serializer};

use crate::kv::Command;
use crate::playground::timeline::LoggedEvent;
use crate::protocol::{Part, Value};
use crate::types::{NodeSet, Process};

/// What a scene says, in no language. `www/core/texts/en/narration.js` has the English for each kind.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Saying"))]
pub(crate) struct Caption {
    /// Selects the sentence: `leader-crashed`. The kinds of events are among these.
    pub(crate) kind: &'static str,
    /// The subject, if the sentence has one.
    pub(crate) who: Option<Process>,
    /// What the sentence names, and what its wording depends on.
    #[cfg_attr(test, ts(type = "Record<string, string | number | boolean | string[]>"))]
    values: Details,
    /// The simulation's own sentence about the event, for a kind that has no words. Empty if no event is told.
    text: String,
}

/// A value of a [`Caption`].
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(untagged)]
enum Detail {
    One(Value),
    List(Vec<Value>),
}

/// The values of a [`Caption`], by name.
#[derive(Clone, PartialEq, Debug)]
struct Details(Vec<(&'static str, Detail)>);

impl Serialize for Details {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.collect_map(self.0.iter().map(|(name, value)| (name, value)))
    }
}

impl Caption {
    pub(super) fn new(kind: &'static str) -> Caption {
        Caption { kind, who: None, values: Details(Vec::new()), text: String::new() }
    }

    /// Says just what an event says.
    pub(super) fn quote(event: &LoggedEvent) -> Caption {
        let values = event.values.iter().map(|(name, value)| (name, Detail::One(value.clone()))).collect();
        Caption { kind: event.kind, who: event.line.who, values: Details(values), text: event.line.event.text.clone() }
    }

    /// Another sentence with the same subject and values.
    pub(super) fn into_kind(self, kind: &'static str) -> Caption {
        Caption { kind, ..self }
    }

    pub(super) fn about(self, who: impl Into<Process>) -> Caption {
        Caption { who: Some(who.into()), ..self }
    }

    pub(super) fn with(self, name: &'static str, value: &dyn Part) -> Caption {
        self.with_detail(name, Detail::One(value.value()))
    }

    /// A value that is missing is `false`, which the words can test.
    pub(super) fn with_optional(self, name: &'static str, value: Option<Value>) -> Caption {
        self.with_detail(name, Detail::One(value.unwrap_or(Value::Bool(false))))
    }

    pub(super) fn with_nodes(self, name: &'static str, nodes: NodeSet) -> Caption {
        self.with_optional(name, Some(Value::Nodes(nodes)))
    }

    pub(super) fn with_list(self, name: &'static str, items: Vec<Value>) -> Caption {
        self.with_detail(name, Detail::List(items))
    }

    /// Adds the values `verb`, `key` and `value`.
    pub(super) fn with_command(self, command: &Command) -> Caption {
        let [key, value] = [command.key(), command.value()].map(|word| word.map(|word| Value::text(word)));
        self.with("verb", &command.op()).with_optional("key", key).with_optional("value", value)
    }

    pub(super) fn value(&self, name: &str) -> Option<&Value> {
        match self.values.0.iter().find(|(known, _)| *known == name)? {
            (_, Detail::One(value)) => Some(value),
            (_, Detail::List(_)) => None,
        }
    }

    fn with_detail(mut self, name: &'static str, detail: Detail) -> Caption {
        self.values.0.retain(|(known, _)| *known != name);
        self.values.0.push((name, detail));
        self
    }
}
