//! Commands, flags and JSON fields of each release, as `tools/release-lists.mjs` has listed them.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use serde_json::Value;

use super::{not_kept, releases};
use crate::common::cli::{empty_folder, program, run, stderr, stdout};

fn list(folder: &Path) -> Value {
    let text = fs::read_to_string(folder.join("command-line.json")).expect("tools/release-lists.mjs wrote the list");
    serde_json::from_str(&text).expect("the list is JSON")
}

fn texts(array: &Value) -> Vec<&str> {
    let texts: Vec<&str> = array.as_array().expect("an array").iter().filter_map(Value::as_str).collect();
    assert!(!texts.is_empty(), "a list is empty");
    texts
}

/// Whether a value has a field such as `nodes.timers.due`, or a field with a word, such as `weight=detail`. Any element of
/// an array will do, and `*` is any key.
fn has_field(value: &Value, field: &str) -> bool {
    let (key, rest) = field.split_at(field.find(['.', '=']).unwrap_or(field.len()));
    match value {
        _ if field.is_empty() => true,
        Value::Array(elements) => elements.iter().any(|element| has_field(element, field)),
        Value::String(word) => field.strip_prefix('=') == Some(word),
        Value::Object(fields) => {
            let mut named = fields.iter().filter(|(name, _)| key == "*" || key == *name);
            named.any(|(_, inner)| has_field(inner, rest.trim_start_matches('.')))
        }
        _ => false,
    }
}

#[test]
fn every_command_and_flag_of_each_release_is_accepted() {
    for (release, folder) in releases() {
        for flag in texts(&list(&folder)["flags"]) {
            // The help comes only if everything before it is valid. It also works for hidden flags, and runs nothing.
            let output = run(&flag.split(' ').chain(["--help"]).collect::<Vec<_>>());
            let is_known = output.status.success() || stderr(&output).contains("a value is required");
            assert!(is_known, "`{flag}` of the release {release} is refused: {}", stderr(&output));
        }
    }
}

#[test]
fn every_json_field_of_each_release_is_written() {
    for (release, files) in releases() {
        let (list, folder) = (list(&files), empty_folder("released_fields"));
        for (name, text) in list["files"].as_object().expect("the input files") {
            fs::write(folder.join(name), text.as_str().expect("a text")).expect("the file can be written");
        }
        let mut missing = BTreeSet::new();
        for listed in list["outputs"].as_array().expect("the commands") {
            let command = listed["command"].as_str().expect("a command");
            let arguments: Vec<&str> = command.split(' ').collect();
            let output = program(&arguments).current_dir(&folder).output().expect("the program starts");
            assert!(matches!(output.status.code(), Some(0 | 1)), "{command}: {}", stderr(&output));
            let text = match arguments.iter().find(|argument| **argument == "out.jsonl") {
                Some(file) => fs::read_to_string(folder.join(file)).expect("the command wrote the file"),
                None => stdout(&output),
            };
            let values = serde_json::Deserializer::from_str(&text).into_iter::<Value>();
            let values = Value::Array(values.map(|value| value.expect("the output is JSON")).collect());
            let fields = texts(&listed["fields"]).into_iter().filter(|field| !has_field(&values, field));
            missing.extend(fields.map(|field| format!("{} {field}", arguments[0])));
        }
        assert_eq!(missing, not_kept(&release, "json"), "fields of {release} are gone: see src/compat/json.rs");
    }
}

#[test]
fn fields_are_found_only_where_they_are() {
    let value = serde_json::json!([{ "a": [{ "b": null }, { "c": "word" }] }, { "map": { "n1": { "d": 1 } } }]);
    for field in ["a", "a.b", "a.c=word", "map.*.d"] {
        assert!(has_field(&value, field), "{field}");
    }
    for field in ["b", "a.d", "a.b.c", "a.c=other", "a.c.word", "map.d"] {
        assert!(!has_field(&value, field), "{field}");
    }
}
