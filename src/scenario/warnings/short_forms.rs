//! Warns of text that is valid only as a short form, such as `x=1` or `delete x`, and looks like something else. The
//! full form, such as `put c1 x 1`, never gets these warnings.

use super::workload::Workload;
use crate::kv::Command;
use crate::playground;
use crate::playground::settings::{Settings, SettingsError};
use crate::rng::Ratio;
use crate::scenario::Line;
use crate::sim::{Roles, ShortRequest, TypedRequest, is_request_verb, read_command, respell_names, respell_value};
use crate::types::{Process, Spread};

/// Parts of a cluster that someone may try to get, put or delete. The names of settings count too.
const CLUSTER_WORDS: &str = "all cluster node nodes server servers link links partition message messages log logs entry \
                             snapshot disk term vote role commit index members state status latency loss";
/// What makes another operator of an `=` that follows it.
const BEFORE_EQUALS: [char; 10] = ['<', '>', '!', '~', '+', '-', '*', '/', '%', '^'];
/// What makes another operator of an `=` that precedes it.
const AFTER_EQUALS: [char; 5] = ['<', '>', '!', '~', '='];

/// Looks at a request at the end of a line.
pub(super) fn in_request(ShortRequest { before, typed }: &ShortRequest, workload: &Workload) -> Option<String> {
    let words: Vec<&str> = typed.split(' ').collect();
    let request = TypedRequest::read(&words)?;
    let command = &request.command;
    let has_verb = is_request_verb(words[0]);
    let advice = if request.client.is_some() {
        None
    } else if !has_verb && before.contains('=') {
        Some("wait for it afterwards with a second `when`, because each takes only one condition".to_string())
    } else if workload.confirms_key(command.key()?) {
        None
    } else if has_verb {
        advice_for_key(command).or_else(|| advice_for_cluster_word(command))
    } else {
        advice_for_variable(command, workload)
    };
    Some(sentence(typed, &request, &advice.or_else(|| advice_for_operator(typed, command))?))
}

/// Looks at the Lab's field for a request. Its text cannot be a setting or a time, but it accepts more than a script.
/// Whether a word such as `status` is a key depends on the run, so that is left to the warning about the step.
#[cfg(target_arch = "wasm32")]
pub(crate) fn in_request_field(typed: &str, request: &TypedRequest) -> Option<String> {
    let command = &request.command;
    let lacks_client = request.client.is_none() && typed.split_whitespace().next().is_some_and(is_request_verb);
    let key_advice = if lacks_client { advice_for_key(command) } else { None };
    match key_advice.or_else(|| advice_for_operator(typed, command)) {
        Some(advice) => Some(sentence(typed, request, &advice)),
        None => super::data::in_data(command.key(), command.value()),
    }
}

/// Looks at the entries of a given log, such as `1 x=1`.
pub(super) fn in_log(log: &str, workload: &Workload) -> Option<String> {
    log.split(',').find_map(|entry| {
        let words: Vec<&str> = entry.split_whitespace().skip(1).collect();
        if Command::read(&words).is_ok() {
            return None;
        }
        let command = read_command(&words)?;
        let typed = words.join(" ");
        let key_advice = if workload.confirms_key(command.key()?) { None } else { advice_for_cluster_word(&command) };
        let advice = advice_for_operator(&typed, &command).or(key_advice)?;
        Some(sentence(&typed, &command, &advice))
    })
}

/// Looks at conditions such as `kv n1 x>=1`, which were split at their `=`.
pub(super) fn in_pairs(typed: &str, line: &Line) -> Option<String> {
    if !typed.contains('=') {
        return None;
    }
    let plain = line.to_string();
    let words: Vec<&str> = plain.split(' ').collect();
    let is_typed = |word: &str| typed.split_whitespace().any(|typed| typed == word);
    words.windows(5).find_map(|condition| {
        let ["kv", _, key, sign @ ("=" | "!="), value] = *condition else { return None };
        let was_split = !is_typed(key) || !is_typed(value);
        (was_split && has_other_operator(key, value)).then(|| {
            format!(
                "this compares the key `{key}` with the value `{value}`, because `kv` takes one key and only `=` and \
                 `!=`: write `KEY {sign} VALUE`, with spaces"
            )
        })
    })
}

fn sentence(typed: &str, request: &dyn std::fmt::Display, advice: &str) -> String {
    format!("`{typed}` is read as the request `{request}`: write that if you meant it, or else {advice}")
}

/// Whether `KEY=VALUE` was probably a comparison, a calculation, a question or several pairs.
fn has_other_operator(key: &str, value: &str) -> bool {
    let has_second_pair = value.contains('=') && value.contains([',', ';', '&', '|']);
    key.ends_with(BEFORE_EQUALS) || value.starts_with(AFTER_EQUALS) || value.ends_with(['?', '✓']) || has_second_pair
}

fn advice_for_operator(typed: &str, command: &Command) -> Option<String> {
    let key = command.key()?;
    let value = command.value()?;
    let was_split = typed.replace(' ', "").contains(&format!("{key}={value}"));
    (was_split && has_other_operator(key, value)).then(|| "use a single `KEY=VALUE` or `KEY=?`".to_string())
}

/// Papers and lecture notes describe a run with variables: `t = 2s`, `N = 3`, `f = 1`.
fn advice_for_variable(command: &Command, workload: &Workload) -> Option<String> {
    let letter = command.key()?.chars().next()?;
    let value = respell_value(command.value()?);
    let is_time = value.parse::<Spread>().is_ok();
    if value.parse::<u64>().is_ok() && continues_alphabet(letter, workload) {
        return None;
    }
    let is_number = value.starts_with(|c: char| c.is_ascii_digit());
    // Faults, majorities, and read and write quorums.
    let is_size = is_number && "fFqQRW".contains(letter);
    let is_about_cluster = is_size || is_time || value.parse::<Ratio>().is_ok() || starts_with_process(&value);
    Some(match letter {
        't' | 'T' if is_time => format!("wait with `at {value}`"),
        't' | 'T' if is_number => "wait with `at` and a time, such as `at 2s`".to_string(),
        'n' | 'N' if is_number => format!("put `num_nodes = {value}` above the script"),
        _ if is_about_cluster => "use a setting or a step, because scripts have no variables".to_string(),
        _ => return None,
    })
}

/// Whether a neighbor of the letter is a key too, as `e` is for `f` in a script that counts up from `a=1`.
fn continues_alphabet(letter: char, workload: &Workload) -> bool {
    let code = u32::from(letter);
    let is_key = |code| char::from_u32(code).is_some_and(|other| workload.written_keys.contains(&other.to_string()));
    is_key(code.saturating_sub(1)) || is_key(code + 1)
}

/// Without a client, any word after `put`, `get` or `delete` is a key.
fn advice_for_key(command: &Command) -> Option<String> {
    let key = respell_value(command.key()?);
    let names: Vec<&str> = names_in(&key).collect();
    if let [from, to, ..] = names[..]
        && matches!(command, Command::Delete { .. })
        && is_process(from)
        && is_process(to)
        && key.contains(['-', '>'])
    {
        return Some(match (key.contains('#'), key.contains('>')) {
            (true, _) => format!("drop the message with `drop {key}`"),
            (false, true) => format!("cut the link with `cut {from}->{to}`"),
            (false, false) => format!("cut the link with `cut {from}--{to}`"),
        });
    }
    // `c2x` lacks a space, and `cl` looks like `c1`.
    let resembles_client = matches!(key.as_bytes(), [b'c', b'1'..=b'9', ..] | b"cl" | b"client");
    if resembles_client || starts_with_process(&key) {
        return Some("name the client, the key and the node in this order, as in `get c2 x to n1`".to_string());
    }
    command.key()?.trim_end_matches(',').contains(',').then(|| "use one key per request".to_string())
}

fn advice_for_cluster_word(command: &Command) -> Option<String> {
    let key = respell_value(command.key()?);
    // No setting has so short a name, and a long log should not look up each of its keys.
    if key.len() <= 2 {
        return None;
    }
    let is_cluster_word = CLUSTER_WORDS.split(' ').any(|word| word == key);
    let is_about_cluster = match command.value() {
        None => is_cluster_word || !matches!(Settings::default().set(&key, ""), Err(SettingsError::UnknownName { .. })),
        // Many of these words are everyday keys, as in `put status=ok`, so the value has to fit the cluster too.
        Some(value) => match &*key {
            "term" | "commit" | "snapshot" | "nodes" | "servers" => value.parse::<u64>().is_ok(),
            "latency" | "loss" => is_valid_setting(&format!("network.{key}"), value),
            _ if is_cluster_word => starts_with_process(&respell_value(value)),
            _ => is_valid_setting(&key, value),
        },
    };
    is_about_cluster.then(|| format!("use a setting, a step or a condition, because `{key}` is only a key here"))
}

fn is_valid_setting(name: &str, value: &str) -> bool {
    let mut settings = Settings::default();
    settings.set(name, value).is_ok() && playground::validate(&settings).is_ok()
}

fn names_in(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric() && c != '_').filter(|name| !name.is_empty())
}

fn starts_with_process(text: &str) -> bool {
    names_in(text).next().is_some_and(is_process)
}

fn is_process(name: &str) -> bool {
    Roles::named_in(name) || respell_names(name).parse::<Process>().is_ok()
}
