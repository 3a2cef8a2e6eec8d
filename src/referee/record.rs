//! One run of a test as it is saved: messages, faults and findings.
//!
//! The format is kept for ever, so it has only what happened, and no number or state of the referee's own.

use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::{Dialect, Rule};
use crate::sim::Refused;
use crate::types::excerpt;

/// The value of the field `format`, which tells this file from a history.
const FORMAT: &str = "raft-playground-test";
const VERSION: u64 = 1;

/// A run of one test.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Record {
    format: String,
    version: u64,
    pub(crate) test: String,
    /// The command line that runs this test again.
    pub(crate) command: String,
    pub(crate) nodes: Vec<String>,
    /// The spellings that the user has named.
    #[serde(default)]
    pub(crate) fields: Dialect,
    pub(crate) findings: Vec<Finding>,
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
    /// `from` is the node or client that wrote the message, whichever name it gave.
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
    /// Without groups, the network is whole again. Only for display: each lost message has its own event.
    Partition {
        groups: Vec<Vec<String>>,
    },
}

/// A broken rule.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Finding {
    pub(crate) rule: Rule,
    /// If not, it is a question: the program may follow a convention that the referee does not know.
    pub(crate) certain: bool,
    pub(crate) node: Option<String>,
    /// The place of the event that shows it.
    pub(crate) event: usize,
    /// What happened.
    pub(crate) text: String,
    /// The IDs of the messages that prove it, in the order in which they were sent.
    pub(crate) messages: Vec<u64>,
    /// The likely mistake.
    pub(crate) likely: String,
    /// The last lines that the node printed.
    pub(crate) output: Vec<String>,
    /// Whether it is wrong if the referee has misread the program's indexes.
    #[serde(skip)]
    pub(crate) reads_indexes: bool,
}

impl Finding {
    pub(crate) fn new(rule: Rule, text: String, likely: &str) -> Finding {
        let (node, event, messages, output) = Default::default();
        let likely = likely.to_string();
        let reads_indexes = rule.reads_indexes();
        Finding { rule, certain: true, node, event, text, messages, likely, output, reads_indexes }
    }

    pub(crate) fn proved_by(mut self, messages: impl IntoIterator<Item = u64>) -> Finding {
        self.messages.extend(messages);
        self.messages.sort_unstable();
        self.messages.dedup();
        self
    }
}

impl Record {
    pub(crate) const MAX_MEGABYTES: u64 = 64;

    pub(crate) fn new(test: &str, command: String, nodes: Vec<String>, fields: Dialect) -> Record {
        let format = FORMAT.to_string();
        let test = test.to_string();
        Record { format, version: VERSION, test, command, nodes, fields, findings: Vec::new(), events: Vec::new() }
    }

    /// Whether a text is meant to be such a file, even if it is damaged.
    pub(crate) fn is_record(text: &str) -> bool {
        text.trim_start().starts_with('{') && text.contains(&format!("\"{FORMAT}\""))
    }

    pub(crate) fn parse(name: &str, text: &str) -> Result<Record, Refused> {
        #[derive(Deserialize)]
        struct Head {
            version: u64,
        }
        let damaged = |what: &str| {
            let what = excerpt(what);
            Refused(format!("{name} is damaged ({what}): expected a run as `raft-playground test` saves it"))
        };
        // First the version alone, because a newer file may differ in everything else.
        let Head { version } = serde_json::from_str(text).map_err(|error| damaged(&error.to_string()))?;
        if version > VERSION {
            return Err(Refused(format!(
                "{name} has version {version}, and this release reads versions up to {VERSION}: \
                 open it with a newer release of Raft Playground"
            )));
        }
        serde_json::from_str(text).map_err(|error| damaged(&error.to_string()))
    }

    /// JSON with one line for each event, so that `grep` can follow a message.
    pub(crate) fn to_text(&self) -> String {
        let head = Record { findings: self.findings.clone(), ..self.without_run() };
        let head = serde_json::to_string(&head).expect("a record is plain data");
        let line = |event| serde_json::to_string(event).expect("an event is plain data");
        let lines: Vec<String> = self.events.iter().map(line).collect();
        format!("{}\n{}\n]}}\n", head.trim_end_matches("]}"), lines.join(",\n"))
    }

    fn without_run(&self) -> Record {
        Record::new(&self.test, self.command.clone(), self.nodes.clone(), self.fields.clone())
    }
}
