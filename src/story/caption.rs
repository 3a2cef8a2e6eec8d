//! A sentence without its words: a kind, a subject and named values, as events have them.

use serde::{Serialize, Serializer};

use crate::check::ViolationKind;
use crate::kv::Command;
use crate::playground::timeline::{EventData, LoggedEvent};
use crate::protocol::{Part, Value};
use crate::types::{NodeId, NodeSet, Process, Text};

/// What a scene says, in no language. `www/core/texts/narration.js` has the English for each kind.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Saying"))]
pub(crate) struct Caption {
    /// Selects the sentence: `leader-crashed`. The kinds of events are among these.
    pub(crate) kind: &'static str,
    /// The subject, if the sentence has one.
    pub(crate) who: Option<Process>,
    /// What the sentence names, and what its wording depends on.
    #[cfg_attr(test, ts(type = "Record<string, string | number | boolean | string[]>"))]
    values: CaptionValues,
    /// The simulation's own sentence about the event, for a kind that has no words. Empty if no event is told.
    text: String,
    /// What the picture should point at.
    #[serde(skip)]
    pub(super) target: Option<CaptionTarget>,
    /// The key of the command that the sentence names, if it names one.
    #[serde(skip)]
    pub(super) key: Option<Text>,
}

/// A value of a [`Caption`].
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(untagged)]
enum CaptionValue {
    One(Value),
    List(Vec<Value>),
}

/// The values of a [`Caption`], by name.
#[derive(Clone, PartialEq, Debug)]
struct CaptionValues(Vec<(&'static str, CaptionValue)>);

impl Serialize for CaptionValues {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.collect_map(self.0.iter().map(|(name, value)| (name, value)))
    }
}

impl Caption {
    pub(super) fn new(kind: &'static str) -> Caption {
        Caption { kind, who: None, values: CaptionValues(Vec::new()), text: String::new(), target: None, key: None }
    }

    /// Says just what an event says.
    pub(super) fn quote(event: &LoggedEvent) -> Caption {
        let values = event.values.iter().map(|(name, value)| (name, CaptionValue::One(value.clone()))).collect();
        Caption {
            kind: event.kind,
            who: event.line.who,
            values: CaptionValues(values),
            text: event.line.event.text.clone(),
            target: CaptionTarget::of_event(&event.data),
            key: None,
        }
    }

    /// Another sentence with the same subject and values. It points at nothing yet.
    pub(super) fn into_kind(self, kind: &'static str) -> Caption {
        Caption { kind, target: None, ..self }
    }

    pub(super) fn pointing_at(self, target: CaptionTarget) -> Caption {
        Caption { target: Some(target), ..self }
    }

    pub(super) fn about(self, who: impl Into<Process>) -> Caption {
        Caption { who: Some(who.into()), ..self }
    }

    pub(super) fn with(self, name: &'static str, value: &dyn Part) -> Caption {
        self.with_value(name, CaptionValue::One(value.value()))
    }

    /// A value that is missing is `false`, which the words can test.
    pub(super) fn with_optional(self, name: &'static str, value: Option<Value>) -> Caption {
        self.with_value(name, CaptionValue::One(value.unwrap_or(Value::Bool(false))))
    }

    pub(super) fn with_nodes(self, name: &'static str, nodes: NodeSet) -> Caption {
        self.with_optional(name, Some(Value::Nodes(nodes)))
    }

    pub(super) fn with_list(self, name: &'static str, items: Vec<Value>) -> Caption {
        self.with_value(name, CaptionValue::List(items))
    }

    /// Adds the values of a violation, and its kind as the value `violation`.
    pub(super) fn with_violation(self, ViolationKind { kind, values, .. }: &ViolationKind) -> Caption {
        let mut caption = self.with("violation", kind);
        for (name, value) in values.iter() {
            caption = caption.with_value(name, CaptionValue::One(value.clone()));
        }
        caption
    }

    /// Adds the values `verb`, `key` and `value`. Without a client's command, the verb is `noop`.
    pub(super) fn with_command(self, command: Option<&Command>) -> Caption {
        let command = command.unwrap_or(&Command::Noop);
        Caption { key: command.key().cloned(), ..self }
            .with("verb", &command.op())
            .with_optional("key", command.key().map(|key| Value::text(key)))
            .with_optional("value", command.value().map(|value| Value::text(value)))
    }

    #[cfg(test)]
    pub(super) fn value(&self, name: &str) -> Option<&Value> {
        match self.values.0.iter().find(|(known, _)| *known == name)? {
            (_, CaptionValue::One(value)) => Some(value),
            (_, CaptionValue::List(_)) => None,
        }
    }

    fn with_value(mut self, name: &'static str, value: CaptionValue) -> Caption {
        self.values.0.retain(|(known, _)| *known != name);
        self.values.0.push((name, value));
        self
    }
}

/// What a caption is about. Unless a variant says otherwise, it belongs to the subject of the caption.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) enum CaptionTarget {
    Entry {
        index: u64,
    },
    /// The entry in all logs that have it, with the number of these copies.
    Copies {
        index: u64,
    },
    /// The entry in all logs that have it, without a number.
    CommittedEntry {
        index: u64,
    },
    /// The copies of a Multi-Paxos slot, of which the subject need not have one.
    ChosenSlot {
        slot: u64,
    },
    Entries {
        first: u64,
        last: u64,
    },
    RemovedEntry {
        index: u64,
        term: u64,
    },
    RemovedEntries {
        first: u64,
        last: u64,
    },
    /// The entry of `leader` that the subject lacks.
    Mismatch {
        leader: NodeId,
        index: u64,
    },
    /// The tracked write in whichever logs have it.
    TrackedWrite {
        index: u64,
        term: u64,
    },
    /// The same, with the number of its copies.
    TrackedWriteCopies {
        index: u64,
        term: u64,
    },
    Store,
    /// Those of all running nodes.
    AllStores,
    CommitIndexes(NodeSet),
    Servers(NodeSet),
}

impl CaptionTarget {
    /// For a caption that says just what the event says.
    pub(super) fn of_event(event: &EventData) -> Option<CaptionTarget> {
        match *event {
            EventData::EntrySkipped { index, .. } => Some(CaptionTarget::Entry { index }),
            EventData::EntriesRemoved { first, last, .. } => Some(CaptionTarget::RemovedEntries { first, last }),
            EventData::LogMismatch { from, index, .. } => Some(CaptionTarget::Mismatch { leader: from, index }),
            EventData::SlotAccepted { slot } => Some(CaptionTarget::Entry { index: slot }),
            EventData::SlotChosen { slot, .. } => Some(CaptionTarget::ChosenSlot { slot }),
            EventData::SlotApplied => Some(CaptionTarget::Store),
            _ => None,
        }
    }
}
