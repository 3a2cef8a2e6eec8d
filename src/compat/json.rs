//! Old names of fields in the JSON of the command line.

use serde_json::Value;

/// The path of an object (arrays do not count), today's name of its field, and the old name. Inner fields come first,
/// so that the copy of an outer field has them too.
const FORMER_FIELDS: &[(&str, &str, &str)] = &[
    // check
    ("", "conflict", "stretch"),
    // swarm, shrink, explore
    ("", "invariant", "property"),
    ("found", "invariant", "property"),
    // why
    ("chain", "event_numbers", "told"),
    // run
    ("nodes", "accepts_clients", "door"),
    ("nodes.timers", "started", "armed"),
    // run --metrics
    ("metrics", "interval", "every"),
    ("metrics", "leader_periods", "reigns"),
    ("metrics.answer", "p99", "most"),
    ("metrics.commit", "p99", "most"),
    ("metrics.nodes.answer", "p99", "most"),
    ("metrics.nodes.commit", "p99", "most"),
    ("metrics.nodes.totals", "lead_attempts", "tried"),
    ("metrics.nodes.totals", "lead_successes", "won"),
    ("metrics.nodes.totals_over_time", "lead_attempts", "tried"),
    ("metrics.nodes.totals_over_time", "lead_successes", "won"),
    ("metrics.nodes", "totals_over_time", "past"),
];

/// Adds a copy of each renamed field under its old name.
pub(crate) fn with_former_fields(mut output: Value) -> Value {
    for (path, name, former) in FORMER_FIELDS {
        copy_field(&mut output, path, name, former);
    }
    output
}

fn copy_field(value: &mut Value, path: &str, name: &str, former: &str) {
    match value {
        Value::Array(elements) => elements.iter_mut().for_each(|element| copy_field(element, path, name, former)),
        Value::Object(fields) if path.is_empty() => {
            if let Some(copy) = fields.get(name).cloned() {
                fields.insert(former.to_string(), copy);
            }
        }
        Value::Object(fields) => {
            let (first, rest) = path.split_once('.').unwrap_or((path, ""));
            if let Some(inner) = fields.get_mut(first) {
                copy_field(inner, rest, name, former);
            }
        }
        _ => {}
    }
}
