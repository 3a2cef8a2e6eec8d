//! Shows the messages of a finding, and other text of the tested program, as lines for a terminal.

use serde_json::Value;

use crate::addons::tester::checker::{Chronology, CitedMessage, Fate, Happening, Lateness, Record, RuleFinding};
use crate::host::output::shortened;

/// A longer value is abbreviated, so that it doesn't bury the rest of its line.
const MAX_VALUE_CHARS: usize = 60;
/// Of a longer list, only the first two items and the last one are shown.
const MAX_ITEMS: usize = 4;

/// The evidence of a finding in order of delivery: one line for each item, and a second one below a late message.
///
/// `name_of` returns what the text calls a node.
pub(super) fn proof(record: &Record, finding: &RuleFinding, name_of: &dyn Fn(&str) -> String) -> Vec<String> {
    let mut lines = Vec::new();
    for exhibit in Chronology::of(record).exhibits(record, finding) {
        let event = &record.events[exhibit.event];
        let time = time_text(event.at);
        let Some(message) = exhibit.message else {
            lines.extend(event_text(&event.what, name_of).map(|text| format!("{time}  {text}")));
            continue;
        };
        let sending = &record.events[message.sent];
        let Happening::Send { from, to, body, .. } = &sending.what else { continue };
        lines.push(format!("{time}  {} → {}  {}{}", name_of(from), name_of(to), body_text(body), remark(message)));
        if let Some(lateness) = message.lateness {
            let reason = match lateness {
                Lateness::Overtaken => "a newer one has overtaken it",
                Lateness::Delayed => "the network has held it back",
            };
            let margin = " ".repeat(time.len());
            lines
                .push(format!("{margin}  ^ This one is late: it was sent at {}, and {reason}.", time_text(sending.at)));
        }
    }
    lines
}

/// What happens in an event that is evidence itself. A restart has no text, because that of its crash covers it.
fn event_text(what: &Happening, name_of: &dyn Fn(&str) -> String) -> Option<String> {
    match what {
        Happening::Crash { node } => Some(format!("{} is killed, and started again", name_of(node))),
        _ => what.applier_text().map(|(node, deed)| format!("{} {deed}", name_of(node))),
    }
}

fn remark(message: CitedMessage) -> &'static str {
    match message.fate {
        Fate::Arrived | Fate::JustSent => "",
        Fate::ArrivedAgain => "  (the same message again)",
        Fate::NotArrived => "  (did not arrive)",
    }
}

fn time_text(micros: u64) -> String {
    format!("{}.{:03} s", micros / 1_000_000, micros / 1000 % 1000)
}

/// A body as its type, followed by its fields other than the IDs.
fn body_text(body: &Value) -> String {
    let fields = body.as_object().into_iter().flatten();
    let fields = fields.filter(|(name, _)| !matches!(name.as_str(), "type" | "msg_id" | "in_reply_to"));
    let mut words = Vec::new();
    words.extend(body["type"].as_str().map(str::to_string));
    words.extend(field_texts(fields));
    words.join(" ")
}

/// `name=value` for each field. Lists and objects come last, so that they can't push a term or an index out of sight.
fn field_texts<'a>(fields: impl Iterator<Item = (&'a String, &'a Value)>) -> Vec<String> {
    let mut fields: Vec<_> = fields.collect();
    fields.sort_by_key(|(_, value)| value.is_array() || value.is_object());
    fields.into_iter().map(|(name, value)| format!("{name}={}", value_text(value))).collect()
}

/// A value as JSON, or an abbreviation if that is long.
fn value_text(value: &Value) -> String {
    let json = value.to_string();
    let Some((end, _)) = json.char_indices().nth(MAX_VALUE_CHARS) else { return json };
    match value {
        // Some programs wrap the fields of a request in an object.
        Value::Object(fields) => format!("{{{}}}", field_texts(fields.iter()).join(" ")),
        Value::Array(items) => match &items[..] {
            [first, second, omitted @ .., last] if items.len() > MAX_ITEMS => {
                format!(
                    "[{}, {}, … {} more …, {}]",
                    item_text(first),
                    item_text(second),
                    omitted.len(),
                    item_text(last)
                )
            }
            _ => format!("[{}]", items.iter().map(item_text).collect::<Vec<_>>().join(", ")),
        },
        _ => format!("{}…", &json[..end]),
    }
}

/// An item of a long list, which is usually a log entry. Its numbers stay, since its term and index are among them,
/// while its command is left out.
fn item_text(item: &Value) -> String {
    let with_ellipsis = |mut numbers: Vec<String>, total: usize| {
        numbers.truncate(MAX_ITEMS);
        if numbers.len() < total {
            numbers.push("…".to_string());
        }
        numbers.join(" ")
    };
    match item {
        Value::Object(fields) => {
            let numbers = field_texts(fields.iter().filter(|(_, value)| value.is_number()));
            format!("{{{}}}", with_ellipsis(numbers, fields.len()))
        }
        Value::Array(parts) => {
            let numbers = parts.iter().filter(|part| part.is_number()).map(Value::to_string).collect();
            format!("[{}]", with_ellipsis(numbers, parts.len()))
        }
        _ => value_text(item),
    }
}

/// Puts each text on a new, indented line. The result begins with a line break, unless it is empty.
pub(super) fn indented(lines: &[String]) -> String {
    lines.iter().map(|line| format!("\n  {}", one_line(line))).collect()
}

/// Shortens a text from the tested program, and escapes its line breaks, which could fake lines of the report.
pub(super) fn one_line(text: &str) -> String {
    shortened(&text.replace('\n', "\\n")).into_owned()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::addons::tester::checker::{Dialect, Rule};

    #[test]
    fn a_late_message_is_listed_where_it_arrives_and_says_when_it_was_sent() {
        let path = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/addons/tester/saved-run-2/run.json");
        let record = Record::parse("run.json", &std::fs::read_to_string(path).unwrap()).unwrap();
        let lines = proof(&record, &record.findings[0], &str::to_string);
        let beginnings = [
            "1.689 s  n3 → n1  append_entries leader_commit=2",
            "1.692 s  n1 → n3  append_entries_res index=3",
            "1.695 s  n3 → n1  append_entries leader_commit=1",
            "         ^ This one is late: it was sent at 1.678 s, and a newer one has overtaken it.",
            "2.151 s  n1 → n2  request_vote last_log_index=2",
        ];
        assert_eq!(lines.len(), beginnings.len(), "{lines:#?}");
        for (line, beginning) in lines.iter().zip(beginnings) {
            assert!(line.starts_with(beginning), "{line}");
        }
    }

    #[test]
    fn applied_commands_are_listed_with_the_crashes_between_them() {
        let mut record = Record::new("example", String::new(), vec!["n1".into()], Dialect::default());
        let events = json!([
            { "at": 1000, "event": "apply", "node": "n1", "index": 1, "command": 5, "client": "c1" },
            { "at": 2000, "event": "apply", "node": "n1", "index": 2, "command": 6 },
            { "at": 3000, "event": "crash", "node": "n1" },
            { "at": 4000, "event": "restart", "node": "n1" },
            { "at": 5000, "event": "apply", "node": "n1", "index": 1, "command": 7 },
        ]);
        record.events = serde_json::from_value(events).unwrap();
        let finding = RuleFinding::new(Rule::SameCommands, String::new(), "").shown_by([0, 4]);
        let finding = RuleFinding { node: Some("n1".into()), event: 4, ..finding };
        let expected = [
            "0.001 s  n1 (peer 0) applies 5 (from c1) at index 1",
            "0.003 s  n1 (peer 0) is killed, and started again",
            "0.005 s  n1 (peer 0) applies 7 at index 1",
        ];
        assert_eq!(proof(&record, &finding, &|node| format!("{node} (peer 0)")), expected);
    }

    #[test]
    fn long_values_leave_the_numbers_of_a_message_in_sight() {
        let entry = |term: u64| json!({ "Command": "x".repeat(500), "Term": term });
        let entries: Vec<Value> = (1..=100).map(entry).collect();
        for (body, expected) in [
            (
                json!({ "type": "append", "msg_id": 4, "Entries": entries, "PrevLogIndex": 7 }),
                "append PrevLogIndex=7 Entries=[{Term=1 …}, {Term=2 …}, … 97 more …, {Term=100 …}]",
            ),
            (json!({ "args": { "log": [entry(1)], "term": 2 } }), "args={term=2 log=[{Term=1 …}]}"),
            (json!({ "entries": [[3, "x".repeat(500)]] }), "entries=[[3 …]]"),
            (json!({ "entries": [{ "term": 1, "op": "a" }] }), r#"entries=[{"op":"a","term":1}]"#),
        ] {
            assert_eq!(body_text(&body), expected);
        }
        assert_eq!(body_text(&json!({ "data": "ü".repeat(500) })), format!("data=\"{}…", "ü".repeat(59)));
    }
}
