//! Shows the messages of a finding, and other text of the tested program, as lines for a terminal.

use std::collections::BTreeMap;

use serde_json::Value;

use crate::host::output::shortened;
use crate::referee::{Finding, Happening, Record};
use crate::types::excerpt;

/// The messages that prove a finding, and the crashes of the accused node between them. A message to that node stands
/// where it arrived, because only then could the node know it.
pub(super) fn proof(record: &Record, finding: &Finding) -> Vec<String> {
    let time = |at: u64| format!("{}.{:03} s", at / 1_000_000, at / 1000 % 1000);
    let events = &record.events[..record.events.len().min(finding.event + 1)];
    let mut lines = BTreeMap::new();
    for (place, event) in events.iter().enumerate() {
        match &event.what {
            Happening::Send { id, from, to, body } if finding.messages.contains(id) => {
                let is_arrival =
                    |later: &usize| matches!(events[*later].what, Happening::Deliver { id: own } if own == *id);
                let arrivals: Vec<usize> = (place..events.len()).filter(is_arrival).collect();
                let shown =
                    arrivals.first().filter(|_| Some(to) == finding.node.as_ref()).map_or(place, |first| *first);
                let fate = match arrivals.len() {
                    0 if place < finding.event => "  (did not arrive)".to_string(),
                    2.. => "  (arrived twice)".to_string(),
                    _ if events[shown].at > event.at + 20_000 => format!("  (sent at {})", time(event.at)),
                    _ => String::new(),
                };
                lines.insert(shown, format!("{from} → {to}  {}{fate}", body_text(body)));
            }
            Happening::Crash { node } if Some(node) == finding.node.as_ref() && !lines.is_empty() => {
                lines.insert(place, format!("{node} is killed, and started again"));
            }
            _ => {}
        }
    }
    lines.iter().map(|(place, line)| format!("{}  {line}", time(events[*place].at))).collect()
}

/// The type first, and then each field. A long value, such as a list of entries, is cut.
fn body_text(body: &Value) -> String {
    let fields = body.as_object().into_iter().flatten();
    let fields = fields.filter(|(name, _)| !matches!(name.as_str(), "type" | "msg_id" | "in_reply_to"));
    let fields = fields.map(|(name, value)| format!("{name}={}", excerpt(&value.to_string())));
    body["type"].as_str().map(str::to_string).into_iter().chain(fields).collect::<Vec<_>>().join(" ")
}

pub(super) fn indented(lines: &[String]) -> String {
    lines.iter().map(|line| format!("\n  {}", one_line(line))).collect()
}

/// A line break in a program's text could fake a line of the report.
pub(super) fn one_line(text: &str) -> String {
    shortened(&text.replace('\n', "\\n")).into_owned()
}
