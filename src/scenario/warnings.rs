//! Finds lines that are valid, but probably do not mean what their author wanted.

use crate::scenario::condition::Formula;
use crate::scenario::roles::read_with_roles;
use crate::scenario::{Condition, Line, ScriptAction, Wait};
use crate::sim::{INVISIBLE, QUOTES, Step, starts_comment, unquote};
use crate::types::Text;

/// What looks like a mistake in a line, in one sentence.
pub(super) fn suspect(line: &Line) -> Option<String> {
    let in_wait = match &line.wait {
        Some(Wait::For(condition)) => in_condition(condition),
        _ => None,
    };
    in_wait.or_else(|| match line.action.as_ref()? {
        ScriptAction::Step(Step::Request { command, .. }) => in_data(command.key(), command.value()),
        ScriptAction::ByRole(text) => match text.split(' ').collect::<Vec<_>>()[..] {
            ["put", _, key, value, ..] => in_word("key", key).or_else(|| in_word("value", value)),
            ["get" | "delete", _, key, ..] => in_word("key", key),
            _ => None,
        },
        ScriptAction::Expect(condition) => in_condition(condition),
        ScriptAction::Say { text, .. } | ScriptAction::Note(text) => {
            let (sentence, comment) = text.split_once("\" #")?;
            (!sentence.contains('"')).then(|| {
                format!("`#{comment}` is a part of the sentence: if it is a comment, put it on a line of its own")
            })
        }
        _ => None,
    })
}

fn in_condition(condition: &Condition) -> Option<String> {
    match condition {
        Condition::Kv(_, key, value) => in_data(Some(key), value.as_ref()),
        Condition::ByRole(text) => in_condition(&read_with_roles(|roles| Formula::read(text, roles)).ok()?.1.plain),
        _ => None,
    }
}

fn in_data(key: Option<&Text>, value: Option<&Text>) -> Option<String> {
    key.and_then(|key| in_word("key", key)).or_else(|| in_word("value", value?))
}

fn in_word(what: &str, word: &str) -> Option<String> {
    if let Some(inner) = unquote(word).filter(|inner| !inner.is_empty()) {
        Some(format!("the quotation marks are a part of the {what} `{word}`: write `{inner}` if they should not be"))
    } else if word.starts_with(QUOTES) {
        Some(format!("the {what} is only `{word}`: quotation marks do not join words"))
    } else if starts_comment(word) {
        Some(format!("`{word}` is the {what} here: if it is a comment, write the {what} before it"))
    } else if word.contains(INVISIBLE) {
        Some(format!("the {what} `{}` contains an invisible character: type it again", word.replace(INVISIBLE, "")))
    } else {
        None
    }
}
