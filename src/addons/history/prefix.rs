//! Recognizes what `grep -n`, a logger or a container runtime has put before each line.

use super::blanks;
use super::edn::{discards_next, is_tag};
use crate::types::excerpt;

pub(super) const ADVICE: &str = "remove the prefix from each line";

/// The characters that end a prefix, and that are rare in the name of a process.
const SEPARATORS: [char; 7] = [':', '|', ']', ')', '>', ',', ';'];

/// The error for a file of EDN or JSON whose first request has a prefix.
pub(super) fn before_maps(name: &str, text: &str) -> Option<String> {
    // Jepsen's log may print maps anywhere, but its events are not in maps.
    let is_logged_event = |line: &str| line.contains(":invoke") && !line.contains("{:");
    if text.lines().any(is_logged_event) {
        return None;
    }
    let is_comment = |line: &str| ["#", "//", ";"].iter().any(|mark| blanks::trim(line).starts_with(mark));
    for (number, line) in (1_usize..).zip(text.lines()).filter(|(_, line)| !is_comment(line)) {
        let Some(start) = ["{:", "{\""].iter().filter_map(|opening| line.find(opening)).min() else {
            // Within an object of several lines, the text before a map is the name of its field.
            if line.trim_end().ends_with('{') {
                return None;
            }
            continue;
        };
        let (before, map) = line.split_at(start);
        let prefix = without_opening(before);
        if prefix.is_empty() || discards_next(prefix) {
            return None;
        }
        if [":invoke", "\"invoke\"", "\"op\""].iter().any(|mark| map.contains(mark)) {
            return Some(format!("{name}:{number}: this line begins with the prefix `{}`: {ADVICE}", excerpt(prefix)));
        }
    }
    None
}

/// The text before a map, without the name of its record and the bracket of its list.
fn without_opening(before: &str) -> &str {
    let is_record_name = |text: &str| is_tag(text) && !text.trim_end().contains(' ');
    let end = before.rfind('#').filter(|start| is_record_name(&before[*start..])).unwrap_or(before.len());
    blanks::trim(blanks::trim(&before[..end]).trim_end_matches(['[', '(']))
}

/// Splits a process in a log into what could be a prefix, and the rest: `history.txt:2:` and `0`.
pub(super) fn split_process(process: &str) -> (&str, &str) {
    let prefix = if process.contains(SEPARATORS) {
        process.trim_end_matches(|letter| !SEPARATORS.contains(&letter))
    } else {
        process.trim_end_matches(char::is_alphanumeric)
    };
    process.split_at(prefix.len())
}

/// Whether a process in a log looks more like a prefix and a number than like a name.
pub(super) fn is_before_process(process: &str) -> bool {
    let (prefix, rest) = split_process(process);
    prefix.ends_with(SEPARATORS) && rest.parse::<u64>().is_ok()
}
