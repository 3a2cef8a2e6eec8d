//! The version of scenario files. It says which keys a file may have, and under which rules its run was stored.

use crate::playground::settings::Settings;
use crate::scenario::{Entry, EntryError, ErrorLocation, Line};

/// The format that this version writes, unless a file needs a later one. No other code repeats the number.
pub(crate) const FORMAT: u64 = 7;

/// The first format with `point` lines. It has the rules of format 7, so only a file with such a line needs it.
const POINT_LINES: u64 = 8;

/// The newest format that this version reads.
const NEWEST: u64 = POINT_LINES;

/// The first format in which the missing terms of given nodes are inferred from all logs.
pub(super) const INFERRED_TERMS: u64 = 7;

/// The options that turn on a deliberate change of behaviour: the first format that has it, the protocol, the option.
/// To add one, raise [`FORMAT`] and [`NEWEST`] to a new number.
const ADDED_RULES: &[(u64, &str, &str)] = &[
    (2, "raft", "early_probe"),
    (2, "raft", "priority_yields"),
    (2, "raft", "count_inherited_bytes"),
    (2, "raft", "timer_limits"),
    (2, "multi_paxos", "step_down"),
    (3, "raft", "tell_removed"),
    (3, "raft", "ignore_removed"),
    (4, "raft", "ignore_old_refusals"),
    (5, "raft", "ignore_old_acks"),
    (6, "raft", "patient_probes"),
    (6, "raft", "keep_needed_entries"),
    (6, "raft", "retries_renew"),
];

/// The format in which a scenario with this script is written. Earlier releases can read it unless it points.
pub(super) fn needed_format(script: &[Line]) -> u64 {
    if script.iter().any(Line::is_point) { POINT_LINES.max(FORMAT) } else { FORMAT }
}

/// Reads the value of `format`.
pub(super) fn parse_format(text: &str) -> Result<u64, String> {
    let is_number = !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    match text.parse() {
        Ok(format @ 1..=NEWEST) => Ok(format),
        Ok(1..) | Err(_) if is_number => Err(format!(
            "this scenario uses format {text}, but this version only reads formats up to {NEWEST}: open it with a \
             newer version of Raft Playground"
        )),
        _ => Err(format!("`format = {text}` is invalid: expected a whole number from 1 to {NEWEST}")),
    }
}

/// The formats that a file can have, the most likely first. A handwritten file that names none has `default_format`.
///
/// Two releases stored runs without naming a format, 1 and 2. Only the second wrote `opens_hash`, and the page of both
/// always wrote the number of steps in `opens_at`.
pub(super) fn possible_formats(entries: &[Entry], default_format: u64) -> Result<Vec<u64>, EntryError> {
    if let Some(index) = entries.iter().position(|entry| entry.name == "format") {
        let format = parse_format(&entries[index].value);
        return format.map(|format| vec![format]).map_err(|why| EntryError::new(index, ErrorLocation::Value, why));
    }

    let value = |name: &str| entries.iter().find(|entry| entry.name == name).map(|entry| entry.value.as_str());
    let has = |name: &str| value(name).is_some();
    // A person seldom writes all three.
    let is_saved_moment = has("protocol") && has("seed") && value("opens_at").is_some_and(|at| at.contains('#'));
    // Both releases wrote the findings of an exploration with such a moment, and without any hash.
    let is_finding = !has("hash") && value("script").is_some_and(|script| script.contains("expect violation"));

    Ok(if has("opens_hash") {
        vec![2]
    } else if is_saved_moment && !is_finding {
        vec![1, 2]
    } else if has("hash") {
        // A person may also have copied the hash from a run of a later version.
        [2, 1].into_iter().chain((3..=default_format).rev()).collect()
    } else if is_saved_moment {
        vec![2, 1]
    } else {
        vec![default_format]
    })
}

/// Turns off the rules that were added after this format, except those that the settings name.
pub(super) fn turn_off_later_rules(settings: &mut Settings, format: u64) {
    for (since, protocol, option) in ADDED_RULES {
        let is_set = settings.options.iter().any(|(name, _)| name == option);
        if format < *since && settings.protocol == *protocol && !is_set {
            // A user's protocol can replace a built-in one, and need not have the option.
            let _ = settings.set(option, "false");
        }
    }
}

/// Gives `settings` the added rules that `other` has.
pub(super) fn copy_rules(settings: &mut Settings, other: &Settings) {
    let is_rule = |name: &str| ADDED_RULES.iter().any(|(_, _, option)| *option == name);
    settings.options.retain(|(name, _)| !is_rule(name));
    for (name, value) in other.options.iter().filter(|(name, _)| is_rule(name)) {
        // It was valid for `other`.
        let _ = settings.set(name, value);
    }
}
