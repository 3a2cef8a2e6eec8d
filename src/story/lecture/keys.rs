//! Reads the keys of one table of a lecture file, and says where a misplaced one belongs.

use toml::de::DeValue;

use super::Remark;
use super::values::{Value, entries};
use crate::types::{did_you_mean, excerpt};

/// The title page shows the warnings, and has no room for more.
const MAX_UNKNOWN_KEYS: usize = 5;
pub(super) const LECTURE_KEYS: [&str; 5] = ["format", "title", "subtitle", "end", "part"];
pub(super) const PART_KEYS: [&str; 11] =
    ["scenario", "text", "slide", "title", "skip", "skip_questions", "say", "note", "question", "diagram", "answer"];
pub(super) const QUESTION_KEYS: [&str; 5] = ["text", "choices", "right", "why", "scene"];

/// The value of each of the keys `names` in a table, in any letter case. Other keys get a warning, up to a limit.
pub(super) fn read_keys<'v, 'a, const N: usize>(
    table: &'v Value<'a>,
    names: [&str; N],
    place: &str,
    warnings: &mut Vec<Remark>,
) -> [Option<&'v Value<'a>>; N] {
    let mut known = [None; N];
    fill_keys(&mut known, table, &names, place, warnings);
    known
}

/// The body of [`read_keys`]. It is not generic, so the web app's wasm has only one copy of it.
fn fill_keys<'v, 'a>(
    known: &mut [Option<&'v Value<'a>>],
    table: &'v Value<'a>,
    names: &[&str],
    place: &str,
    warnings: &mut Vec<Remark>,
) {
    for (value, name) in known.iter_mut().zip(names) {
        *value = table.get_ref().get(*name);
    }
    for (typed, value) in entries(table) {
        match names.iter().position(|name| name.eq_ignore_ascii_case(&typed)) {
            // If a key is there in several letter cases, the exact spelling wins, or else the first.
            Some(at) if names[at] == typed || known[at].is_none() => known[at] = Some(value),
            _ if warnings.len() < MAX_UNKNOWN_KEYS => {
                let why = format!("`{}` in {place} is ignored: {}", excerpt(&typed), advice(&typed, names));
                warnings.push((value.span(), why));
            }
            _ => {}
        }
    }
}

/// What to do about a key that a table with these `names` does not have.
fn advice(typed: &str, names: &[&str]) -> String {
    let key = typed.to_ascii_lowercase();
    let belongs_to = |other_table: &[&str]| other_table.contains(&&*key) && !names.contains(&&*key);
    let is_in_question = names == QUESTION_KEYS;
    if is_in_question && belongs_to(&["question"]) {
        "put the question's wording in `text`.".to_string()
    } else if is_in_question && belongs_to(&["answer"]) {
        "name the correct choice in `right`, and explain it in `why`.".to_string()
    } else if is_in_question && belongs_to(&PART_KEYS) {
        "move it above [[part.question]].".to_string()
    } else if belongs_to(&LECTURE_KEYS) && key != "part" {
        "move it above the first [[part]].".to_string()
    } else if belongs_to(&["say", "note"]) {
        format!("it belongs below a [[part]], as {key} = {{ 3 = \"…\" }} or as [part.{key}].")
    } else if belongs_to(&["question"]) {
        "write [[part.question]] below a [[part]].".to_string()
    } else if belongs_to(&PART_KEYS) {
        "move it below a [[part]].".to_string()
    } else {
        list_expected(typed, names)
    }
}

/// The end of a sentence that lists the valid `names`, and suggests one that resembles what was typed.
pub(super) fn list_expected(typed: &str, names: &[&str]) -> String {
    let suggestion = did_you_mean(typed, names);
    let end = if suggestion.is_empty() { "." } else { &suggestion };
    format!("expected {}{end}", names.join(", "))
}

/// Reads a value as a text, which is empty for a missing key. A number or a date is the text that was typed: the course
/// `6.5840` is not `6.584`. `name` is how an error refers to the value.
pub(super) fn read_text(source: &str, value: Option<&Value<'_>>, name: &str) -> Result<String, Remark> {
    let Some(value) = value else { return Ok(String::new()) };
    match value.get_ref() {
        DeValue::String(text) => Ok(text.to_string()),
        DeValue::Array(_) | DeValue::Table(_) => {
            Err((value.span(), format!("{name} must be a string in quotation marks.")))
        }
        _ => Ok(source[value.span()].to_string()),
    }
}

/// Normalizes a scene ID by removing spaces and leading zeros: ` 02A` becomes `2a`.
pub(super) fn read_scene(typed: &str) -> String {
    let mut scene = typed.trim();
    while let [b'0', b'0'..=b'9', ..] = scene.as_bytes() {
        scene = &scene[1..];
    }
    scene.to_lowercase()
}
