//! Reads the subject and the values of an event. `docs/kinds.md` lists the kinds with their values.

use crate::playground::timeline::LoggedEvent;
use crate::protocol::Value;
use crate::types::{NodeId, Process};

impl LoggedEvent {
    pub(crate) fn node_named(&self, name: &str) -> Option<NodeId> {
        match self.values.get(name)? {
            Value::Process(Process::Node(id)) => Some(*id),
            _ => None,
        }
    }

    /// Zero if the event has no such number.
    pub(crate) fn number(&self, name: &str) -> u64 {
        if let Some(Value::Number(number)) = self.values.get(name) { *number } else { 0 }
    }

    pub(crate) fn flag(&self, name: &str) -> bool {
        self.values.get(name) == Some(&Value::Bool(true))
    }

    /// A value that a script writes as a text, or the kind of a reason. Empty if the event has none.
    pub(crate) fn word(&self, name: &str) -> &str {
        if let Some(Value::Text(text)) = self.values.get(name) { text } else { "" }
    }
}
