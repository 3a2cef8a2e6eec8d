//! Prints the events of a run, one per line, as soon as they happen, and the sentences of its story between them.

use std::sync::mpsc::Receiver;

use crate::host::output::print_styled;
use crate::playground::Playground;
use crate::playground::timeline::{EventData, LoggedEvent};
use crate::protocol::view::Weight;
use crate::scenario::{Line, ScriptAction};
use crate::types::{Process, Time};
use anstyle::Style;
use serde::Serialize;

const PLAIN: Style = Style::new();
const BOLD: Style = Style::new().bold();
const DIMMED: Style = Style::new().dimmed();
const ITALIC: Style = Style::new().italic();

/// A `say` line that was played. In JSON it is no line of its own, because programs take each line for an event.
#[derive(Serialize)]
pub(crate) struct SayLine {
    name: Option<String>,
    text: String,
    at: Time,
    /// The number of the last event before it; 0 if there is none.
    after_event: u64,
}

/// Prints the events of one run.
pub(crate) struct EventPrinter {
    /// The names of the nodes.
    names: Vec<(Process, String)>,
    /// The width of the column with the names.
    width: usize,
    /// Whether to print details too.
    all: bool,
    /// Whether to print JSON.
    json: bool,
    /// The number of the last event that was printed.
    last_event: u64,
    /// How many lines of the script were seen.
    lines: usize,
    /// The scenes so far, if the output is JSON.
    pub(crate) scenes: Vec<SayLine>,
}

/// The options `--all` and `--json`.
pub(crate) struct PrintOptions {
    pub(crate) all: bool,
    pub(crate) json: bool,
}

/// Removes the values that repeat the store's answer in parts. A run must give the same trace in every release with
/// this format, and the earlier ones didn't have those values.
pub(super) fn without_answer_parts(mut event: LoggedEvent) -> LoggedEvent {
    event.values.remove("error");
    if event.values.get("result").is_some() {
        event.values.remove("command");
        event.values.remove("outcome");
    }
    event
}

impl EventPrinter {
    pub(crate) fn new(cluster: &Playground, PrintOptions { all, json }: PrintOptions) -> EventPrinter {
        let nodes = cluster.view(None).nodes;
        let names: Vec<(Process, String)> = nodes.into_iter().map(|card| (card.id.into(), card.name)).collect();
        let width = names.iter().map(|(_, name)| name.len()).max().unwrap_or(2) + 2;
        EventPrinter { names, width, all, json, last_event: 0, lines: 0, scenes: Vec::new() }
    }

    /// Prints the events since the last call. The cluster keeps only the latest events, so no step may be skipped.
    pub(crate) fn print_events(&mut self, cluster: &Playground) {
        for event in cluster.logged_events(self.last_event) {
            let line = &event.line;
            self.last_event = line.number;
            // Programs can tell by the weight which events they get.
            let is_shown = line.event.weight > Weight::Detail || (event.is_notable && !self.json);
            if !self.all && !is_shown {
                continue;
            }
            if self.json {
                println!("{}", serde_json::to_string(&without_answer_parts(event)).expect("an event is plain data"));
                continue;
            }
            let name = line.who.map(|process| format!("[{}]", self.name_of(process))).unwrap_or_default();
            let section = match line.event.section {
                "" => String::new(),
                section => format!("  ({section})"),
            };
            let at = format!("{:>12}", line.at.to_string());
            let gap = " ".repeat(self.width.saturating_sub(name.len()) + 1);
            let style = if line.event.weight == Weight::Key { BOLD } else { PLAIN };
            let trace = paxos_trace(&event);
            let text = (style, trace.as_deref().unwrap_or(&line.event.text));
            print_styled(&[(DIMMED, &at), (PLAIN, "  "), (BOLD, &name), (PLAIN, &gap), text, (DIMMED, &section)]);
        }
    }

    /// Prints what the lines of the script have said since the last call. Call it before [`Self::print_events`]: a line
    /// counts as played only after its own events, so these lines came before the events that are new.
    /// `refusals` has a text for each `expect refused`.
    pub(crate) fn print_lines(&mut self, cluster: &Playground, script: &[Line], refusals: &Receiver<String>) {
        for played in cluster.played_lines().iter().skip(self.lines) {
            self.lines += 1;
            match &script[played.line].action {
                Some(ScriptAction::Say { name, text }) if self.json => {
                    let name = name.clone();
                    let text = text.clone();
                    self.scenes.push(SayLine { name, text, at: played.at, after_event: self.last_event });
                }
                Some(ScriptAction::Say { text, .. }) => print_styled(&[(PLAIN, "# "), (ITALIC, text)]),
                Some(ScriptAction::ExpectRefused { .. }) if !self.json => {
                    let at = format!("{:>12}", played.at.to_string());
                    let text = refusals.try_recv().unwrap_or_default();
                    print_styled(&[(DIMMED, &at), (PLAIN, &format!("  {:1$} Refused: {text}", "", self.width))]);
                }
                _ => {}
            }
        }
    }

    fn name_of(&self, process: Process) -> String {
        let known = self.names.iter().find(|(id, _)| *id == process);
        known.map_or_else(|| process.to_string(), |(_, name)| name.clone())
    }
}

/// The phases of Multi-Paxos as the lines of a trace, which are quicker to scan in a schedule than their sentences.
fn paxos_trace(event: &LoggedEvent) -> Option<String> {
    let value = |name| event.values.get(name);
    Some(match event.data {
        EventData::PrepareSent => {
            format!("Phase 1: sends Prepare({}) to {} acceptors", value("ballot")?, value("acceptors")?)
        }
        EventData::BallotPromised => format!("PREPARE {} -> promised", value("ballot")?),
        EventData::SlotProposed { slot, .. } => format!("Phase 2 for slot {slot}: proposes `{}`", value("command")?),
        EventData::SlotAccepted { slot } => format!("ACCEPT for slot {slot} -> accepted"),
        EventData::SlotChosen { slot, accepted, of } => {
            format!("Phase 2 for slot {slot}: {accepted}/{of} accepted ({} needed)", value("needed")?)
        }
        EventData::SlotApplied => format!("slot {}: {}", value("slot")?, value("result")?),
        _ => return None,
    })
}
