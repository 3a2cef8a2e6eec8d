//! Warns of punctuation and other words that have become part of a key, a value, a term or a caption.

use super::line_parts::{formulas_of, step_in, step_of};
use super::workload::Workload;
use crate::playground::settings::Environment;
use crate::scenario::{Condition, Line, ScriptAction};
use crate::sim::{IGNORED_AT_END, INVISIBLE, QUOTES, Step, read_command, respell_value, starts_comment, unquote};
use crate::types::{Span, Text};

const COMPARISON_SIGNS: [char; 6] = ['=', '<', '>', '≤', '≥', '≠'];

/// A word of a request that is data, and so keeps its punctuation.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Operand {
    Key,
    Value,
}

pub(crate) fn in_log(log: &str, given: &Environment) -> Option<String> {
    let in_entry = |entry: &str| {
        let command = read_command(entry.split_whitespace().collect::<Vec<_>>().get(1..)?)?;
        in_data(command.key(), command.value())
    };
    in_only_term(log.trim(), given).or_else(|| log.split(',').find_map(in_entry))
}

/// The figures of the paper show a log as a row of digits that never decrease, so `112` probably means `1 1 2`.
fn in_only_term(term: &str, given: &Environment) -> Option<String> {
    let is_row = term.len() > 1 && term.as_bytes().is_sorted() && term.starts_with(|c| ('1'..='9').contains(&c));
    if !is_row || given.confirms_term(term.parse().ok()?) {
        return None;
    }
    let digits: Vec<String> = term.chars().map(String::from).collect();
    Some(format!(
        "`{term}` means a single entry from term {term}: for {} entries, write `{}`",
        term.len(),
        digits.join(" ")
    ))
}

pub(super) fn in_line(line: &Line, given: &Environment) -> Option<String> {
    let in_conditions = formulas_of(line).iter().find_map(|formula| in_condition(&formula.plain, given));
    in_conditions.or_else(|| in_action(line.action.as_ref()?))
}

/// A key may end in a period, so `get x.` is suspect only if the run writes `x` instead.
pub(super) fn in_read_key(line: &Line, workload: &Workload) -> Option<String> {
    let in_key = |key: &str| {
        let written = workload.written_keys.repunctuated(key).filter(|written| !has_own_warning(written))?;
        Some(format!(
            "punctuation is treated as part of the key, and no request writes `{key}`: you may have meant `{written}`"
        ))
    };
    let in_conditions = formulas_of(line).iter().find_map(|formula| match &formula.plain {
        Condition::Kv(_, key, _) => in_key(key),
        _ => None,
    });
    in_conditions.or_else(|| match step_of(line)? {
        Step::Request { command, .. } if command.value().is_none() => in_key(command.key()?),
        _ => None,
    })
}

fn in_action(action: &ScriptAction) -> Option<String> {
    if let Some(Step::Request { command, .. }) = step_in(action) {
        return in_data(command.key(), command.value());
    }
    match action {
        ScriptAction::ExpectRefused { step, because } => {
            in_action(step).or_else(|| in_end("reason", because.as_ref()?))
        }
        ScriptAction::Say { text, .. } | ScriptAction::Note(text) => {
            let (sentence, comment) = text.split_once("\" #")?;
            (!sentence.contains('"')).then(|| {
                format!("`#{comment}` is treated as part of the text: if it is a comment, put it on its own line")
            })
        }
        _ => None,
    }
}

fn in_condition(condition: &Condition, given: &Environment) -> Option<String> {
    match condition {
        Condition::Kv(_, key, None) if key.trim_matches(COMPARISON_SIGNS).contains(COMPARISON_SIGNS) => Some(format!(
            "this checks that the key `{key}` is missing, and compares nothing: to rule out a value, write \
             `no kv NODE KEY = VALUE`, with spaces"
        )),
        Condition::Kv(_, key, value) => in_data(Some(key), value.as_ref()),
        Condition::Answer(_, answer) => in_answer(unquote(answer).unwrap_or(answer)),
        Condition::Fact(.., value) | Condition::Node(.., value) | Condition::State { state: value, .. } => {
            in_end("value", value)
        }
        Condition::Log(_, terms) => {
            terms.iter().find_map(|term| in_end("term", term)).or_else(|| in_only_term(&terms.join(" "), given))
        }
        _ => None,
    }
}

fn in_answer(answer: &str) -> Option<String> {
    match answer.split_whitespace().nth(1) {
        Some(word @ ("and" | "&&")) => Some(format!(
            "`{word}` is treated as part of the answer `{answer}`, which takes the rest of the line: write one \
             condition per line, each with its own `expect` or `when`, or put the answer last in a goal"
        )),
        // Separate lines would all have to hold.
        Some(word @ ("or" | "||")) => {
            Some(format!("`{word}` is treated as part of the answer `{answer}`: a condition cannot list alternatives"))
        }
        _ => in_end("answer", answer),
    }
}

/// Data keeps the punctuation that other words lose, and some of it takes the whole rest of the line.
fn in_end(what: &str, text: &str) -> Option<String> {
    let inner = text.trim_end_matches(IGNORED_AT_END);
    if !inner.is_empty() && inner != text {
        let mark = &text[inner.len()..];
        return Some(format!(
            "the `{mark}` is treated as part of the {what} `{text}`: if you didn't mean that, write `{inner}`"
        ));
    }
    let (_, time) = text.rsplit_once(" at ")?;
    respell_value(time).parse::<Span>().ok()?;
    Some(format!("`at {time}` is treated as part of the {what}: to schedule the line, move it to the front"))
}

pub(super) fn in_data(key: Option<&Text>, value: Option<&Text>) -> Option<String> {
    key.and_then(|key| in_word(Operand::Key, key)).or_else(|| in_word(Operand::Value, value?))
}

/// Such a word must not be suggested for another: following both warnings would only swap the two spellings.
pub(super) fn has_own_warning(word: &str) -> bool {
    in_word(Operand::Key, word).is_some()
}

fn in_word(operand: Operand, word: &str) -> Option<String> {
    let what = match operand {
        Operand::Key => "key",
        Operand::Value => "value",
    };

    if let Some(inner) = unquote(word).filter(|inner| !inner.is_empty()) {
        Some(format!(
            "the quotation marks are treated as part of the {what} `{word}`: if you didn't mean that, write `{inner}`"
        ))
    } else if word.starts_with(QUOTES) {
        Some(format!("the {what} is only `{word}`: quotation marks do not join words"))
    } else if starts_comment(word) {
        Some(format!("`{word}` is treated as the {what}: if it is a comment, write the {what} before it"))
    } else if has_sign_of_request(operand, word) {
        Some(format!(
            "the `=` is treated as part of the {what} `{word}`: if you didn't mean that, write one request per line, \
             as `put CLIENT KEY VALUE` or `get CLIENT KEY`"
        ))
    } else if operand == Operand::Key && word.len() > 1 && word.ends_with('?') {
        Some(format!("the `?` is treated as part of the key `{word}`: if you didn't mean that, remove it"))
    } else if word.contains(INVISIBLE) {
        Some(format!("the {what} `{}` contains an invisible character: retype it", word.replace(INVISIBLE, "")))
    } else {
        in_end(what, word)
    }
}

/// `put c1 x=1 2`, `put c1 x= 1`, `put c1 x =1` and `get c1 x=?` are valid with the `=` as data. A value such as `a=b` is
/// not suspect.
fn has_sign_of_request(operand: Operand, word: &str) -> bool {
    match operand {
        Operand::Key => word.contains('='),
        Operand::Value => word.starts_with('='),
    }
}
