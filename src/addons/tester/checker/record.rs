//! One run of a test as it is saved: messages, faults and findings.
//!
//! Every later release must be able to read the format, so it holds only what happened, and none of the checker's
//! internal state.

use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::hint::{Hint, LikelyCause};
use super::{Dialect, Rule};
use crate::sim::Refused;
use crate::types::excerpt;

/// The value of the field `format`, which distinguishes this file from a history.
const FORMAT: &str = "raft-playground-test";
/// The latest version. Version 2 has added `statuses`, the events `apply` and `snapshot`, and `same-commands`.
const VERSION: u64 = 2;

/// A run of one test.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Record {
    format: String,
    version: u64,
    pub(crate) test: String,
    /// The command line that runs this test again.
    pub(crate) command: String,
    pub(crate) nodes: Vec<String>,
    #[serde(flatten)]
    pub(crate) dialect: Dialect,
    pub(crate) findings: Vec<RuleFinding>,
    pub(crate) events: Vec<Event>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Event {
    /// Microseconds since the start of the test.
    pub(crate) at: u64,
    #[serde(flatten)]
    pub(crate) what: Happening,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(tag = "event", rename_all = "snake_case")]
pub(crate) enum Happening {
    /// `from` is the node or client that really wrote the message. Its `src` may differ, since followers forward
    /// requests under the client's name.
    Send {
        id: u64,
        from: String,
        to: String,
        body: Value,
    },
    /// A message that is repeated arrives more than once.
    Deliver {
        id: u64,
    },
    Lose {
        id: u64,
    },
    Crash {
        node: String,
    },
    Restart {
        node: String,
    },
    /// An empty list of groups heals the partition. This event is only for display: each lost message has its own.
    Partition {
        groups: Vec<Vec<String>>,
    },
    /// Only the adapter for MIT's course reports this event and the next.
    Apply(Applied),
    Snapshot(SnapshotUse),
}

/// A command that a node has sent on `applyCh`.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Applied {
    pub(crate) node: String,
    /// Its `CommandIndex`, which may differ from its index in the log.
    pub(crate) index: i64,
    pub(crate) command: Value,
    /// The client that asked for it. `None` for a command of the solution's own, such as a no-op.
    #[serde(default, skip_serializing_if = "is_default")]
    pub(crate) client: Option<String>,
    /// How many of the indexes just before it the node has announced without a valid command.
    #[serde(default, skip_serializing_if = "is_default")]
    pub(crate) no_ops: i64,
    /// Whether the course's tester would insist on exactly the next index. Otherwise it lets a node repeat an index,
    /// and go on after a restart where it had stopped.
    #[serde(default, skip_serializing_if = "is_default")]
    pub(crate) strict: bool,
}

/// A snapshot that passes between a node's Raft and its state machine.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct SnapshotUse {
    pub(crate) node: String,
    pub(crate) step: SnapshotStep,
    /// The last index that it is said to contain.
    pub(crate) index: i64,
    /// The last index that it really contains. `None` if its bytes are no snapshot.
    pub(crate) covers: Option<i64>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum SnapshotStep {
    /// The state machine calls `Snapshot`.
    Take,
    /// Raft has sent it on `applyCh`, and the state machine switches to it.
    Install,
    /// The state machine reads it from the Persister after a restart.
    Restore,
}

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

impl Applied {
    /// Such as "1100007 (from c7)".
    pub(crate) fn command_text(&self) -> String {
        let command = self.command.to_string();
        match &self.client {
            Some(client) => format!("{} (from {})", excerpt(&command), excerpt(client)),
            None => excerpt(&command).into_owned(),
        }
    }
}

impl Happening {
    /// For an event of a state machine: its node, and what that does, such as "takes a snapshot up to index 9".
    pub(crate) fn applier_text(&self) -> Option<(&str, String)> {
        match self {
            Happening::Apply(applied) => {
                Some((&applied.node, format!("applies {} at index {}", applied.command_text(), applied.index)))
            }
            Happening::Snapshot(SnapshotUse { node, step, index, .. }) => {
                let verb = match step {
                    SnapshotStep::Take => "takes",
                    SnapshotStep::Install => "installs",
                    SnapshotStep::Restore => "restores",
                };
                Some((node, format!("{verb} a snapshot up to index {index}")))
            }
            _ => None,
        }
    }
}

/// A broken rule.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(expecting = "struct Finding")] // The error message for a damaged file quotes this.
pub(crate) struct RuleFinding {
    pub(crate) rule: Rule,
    /// If false, the report words it as a question: the program may follow a convention that the checker does not know.
    pub(crate) certain: bool,
    /// The name of the accused node.
    pub(crate) node: Option<String>,
    /// The index of the event that reveals it.
    pub(crate) event: usize,
    /// What happened.
    pub(crate) text: String,
    /// The IDs of the messages that prove it, in the order in which they were sent.
    pub(crate) messages: Vec<u64>,
    /// The indexes of the `apply` and `snapshot` events that prove it, in order.
    #[serde(default, skip_serializing_if = "is_default")]
    pub(crate) events: Vec<usize>,
    /// The likely mistake.
    pub(crate) likely: String,
    /// The injected bug that makes the likely mistake, if there is one.
    #[serde(default, skip_serializing_if = "is_default")]
    pub(crate) bug: Option<String>,
    /// The last lines that the node printed.
    pub(crate) output: Vec<String>,
    /// Whether the finding could be false if the checker has misread how the program numbers its entries.
    #[serde(skip)]
    pub(crate) depends_on_numbering: bool,
}

impl RuleFinding {
    /// A certain finding without a proof. The caller fills in the node and the event.
    pub(crate) fn new<'a>(rule: Rule, text: String, likely: impl Into<Hint<'a>>) -> RuleFinding {
        let likely = likely.into();
        RuleFinding {
            rule,
            certain: true,
            node: None,
            event: 0,
            text,
            messages: Vec::new(),
            events: Vec::new(),
            likely: likely.text.to_string(),
            bug: likely.bug.map(str::to_string),
            output: Vec::new(),
            depends_on_numbering: rule.depends_on_numbering(),
        }
    }

    /// Replaces the likely mistake, and adds the messages that point to it.
    pub(super) fn caused_by(self, cause: LikelyCause) -> RuleFinding {
        let likely = cause.likely.text.to_string();
        let bug = cause.likely.bug.map(str::to_string);
        RuleFinding { likely, bug, ..self }.proved_by(cause.messages)
    }

    /// Adds messages to the proof, in any order. IDs increase in the order of sending, so sorting restores that order.
    pub(crate) fn proved_by(mut self, messages: impl IntoIterator<Item = u64>) -> RuleFinding {
        self.messages.extend(messages);
        self.messages.sort_unstable();
        self.messages.dedup();
        self
    }

    /// Adds events of the state machines to the proof, in any order.
    pub(crate) fn shown_by(mut self, events: impl IntoIterator<Item = usize>) -> RuleFinding {
        self.events.extend(events);
        self.events.sort_unstable();
        self.events.dedup();
        self
    }
}

impl Record {
    pub(crate) const MAX_MEGABYTES: u64 = 64;

    pub(crate) fn new(test: &str, command: String, nodes: Vec<String>, dialect: Dialect) -> Record {
        Record {
            format: FORMAT.to_string(),
            version: VERSION,
            test: test.to_string(),
            command,
            nodes,
            dialect,
            findings: Vec::new(),
            events: Vec::new(),
        }
    }

    /// Whether a text is meant to be such a file, even if it is damaged.
    pub(crate) fn is_record(text: &str) -> bool {
        text.trim_start().starts_with('{') && text.contains(&format!("\"{FORMAT}\""))
    }

    /// `name` is what error messages call the file.
    pub(crate) fn parse(name: &str, text: &str) -> Result<Record, Refused> {
        #[derive(Deserialize)]
        struct Head {
            version: u64,
        }
        let damaged = |what: &str| {
            let what = excerpt(what);
            Refused(format!("{name} is damaged ({what}): expected a run saved by `raft-playground test`"))
        };
        // Read the version by itself first, because a newer file may differ in everything else.
        let Head { version } = serde_json::from_str(text).map_err(|error| damaged(&error.to_string()))?;
        if version > VERSION {
            return Err(Refused(format!(
                "{name} has version {version}, but this release reads only versions up to {VERSION}: open it with a \
                 newer release of Raft Playground"
            )));
        }
        let mut record: Record = serde_json::from_str(text).map_err(|error| damaged(&error.to_string()))?;
        if version == 1 {
            record.add_statuses_of_version_1();
        }
        for finding in record.findings.iter_mut().filter(|finding| finding.bug.is_none()) {
            finding.bug = finding.bug_of_former_hint().map(str::to_string);
        }
        Ok(record)
    }

    /// A run is saved in the oldest version that can hold it, so that as many releases as possible can open it.
    fn oldest_sufficient_version(&self) -> u64 {
        let is_of_state_machine = |event: &Event| matches!(event.what, Happening::Apply(_) | Happening::Snapshot(_));
        if !self.dialect.all_statuses().is_empty() || self.events.iter().any(is_of_state_machine) { 2 } else { 1 }
    }

    /// The body of the message with this ID.
    pub(crate) fn body(&self, message: u64) -> Option<&Value> {
        self.events.iter().find_map(|event| match &event.what {
            Happening::Send { id, body, .. } if *id == message => Some(body),
            _ => None,
        })
    }

    /// JSON with one line for each event, so that `grep` can follow a message.
    pub(crate) fn to_text(&self) -> String {
        let mut without_events =
            Record::new(&self.test, self.command.clone(), self.nodes.clone(), self.dialect.clone());
        without_events.version = self.oldest_sufficient_version();
        without_events.findings = self.findings.clone();
        let without_events = serde_json::to_string(&without_events).expect("a record is plain data");
        // `events` is the last field, so the text ends in `"events":[]}`. Reopen that list, and append the events.
        let head = without_events.trim_end_matches("]}");
        let line = |event| serde_json::to_string(event).expect("an event is plain data");
        let lines: Vec<String> = self.events.iter().map(line).collect();
        format!("{head}\n{}\n]}}\n", lines.join(",\n"))
    }
}
