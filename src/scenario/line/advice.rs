//! Says how to rewrite an invalid line whose parts are valid.
//!
//! The same words can mean something else in another place: `y = 2` compares after `kv n1`, but writes on a line of its
//! own. Where no rewrite is known to keep the meaning, there is no advice, and the parser's error stands.

use crate::playground::ProtocolCard;
use crate::scenario::{GoalLine, Line, ScriptAction};
use crate::sim::{is_request_verb, split_steps, starts_comment};

/// The error for an invalid line, if there is advice for it.
pub(super) fn rewrite(text: &str, card: &ProtocolCard) -> Option<String> {
    misplaced_wait(text, card).or_else(|| several_steps(text, card))
}

/// The error for a line that has its wait at the end, or a time without `at`. It keeps the typed words, so that a
/// doubtful one such as `500m` still gets its warning afterwards.
fn misplaced_wait(text: &str, card: &ProtocolCard) -> Option<String> {
    let words: Vec<&str> = text.split_whitespace().take_while(|word| !starts_comment(word)).collect();
    let is_wait = |word: &&str| word.eq_ignore_ascii_case("at") || word.eq_ignore_ascii_case("when");
    let Some(start) = words.iter().rposition(is_wait) else {
        let line = format!("at {}", words.join(" "));
        return Line::read_unchecked(&line, card).map(|_| format!("a time needs `at` before it: write `{line}`"));
    };

    let typed_action = words[..start].join(" ");
    let typed_wait = words[start..].join(" ");
    let Line { wait: None, action } = Line::read_unchecked(&typed_action, card)? else { return None };
    let Line { wait, action: None } = Line::read_unchecked(&typed_wait, card)? else { return None };
    let reordered = format!("{typed_wait} {typed_action}");
    let advice = if typed_action.ends_with(';') {
        // `crash n1; at 2s` waits after the crash.
        format!("move `{typed_wait}` to a line of its own, below this one")
    } else if Line::read_unchecked(&reordered, card) == Some(Line { wait, action }) {
        format!("write `{reordered}`")
    } else {
        // `answer` and `fact` would take the step for a part of their value.
        format!("move `{typed_wait}` to a line of its own, above this one")
    };
    Some(format!("`at` and `when` must come first on a line: {advice}"))
}

/// The error for a line that goes on after its action.
fn several_steps(text: &str, card: &ProtocolCard) -> Option<String> {
    let action_of = |part: &str| Line::read_unchecked(part, card)?.action;
    let steps = split_steps(text, &|part| action_of(part).map(|action| action.to_string()))?;
    let rest = &steps.rest;
    let move_rest = format!("one step per line: move `{rest}` to a line of its own");
    if action_of(rest).is_some_and(|action| action.is_check() || action.is_text()) {
        return Some(move_rest);
    }

    let is_pair = Line::short_request(rest, card).is_some_and(|request| request.before.is_empty())
        && !rest.split(' ').any(is_request_verb);
    Some(match action_of(&steps.first)? {
        ScriptAction::Ask(_) | ScriptAction::Goal(GoalLine::Goal { .. } | GoalLine::Limit { .. }) => return None,
        ScriptAction::Expect(_) if is_pair => second_condition(&steps.first, rest, card)?,
        ScriptAction::Expect(_) => format!("{move_rest}, where it is carried out and checks nothing"),
        ScriptAction::ExpectRefused { .. } => {
            let line = format!("expect refused {rest}");
            action_of(&line)?;
            format!("one step per line: write `{line}` on the next line if that step must be refused too")
        }
        _ => match steps.rest_with_client() {
            Some(request) => format!("one step per line: write `{request}` on the next line"),
            None => move_rest,
        },
    })
}

/// The error for `expect kv n1 x = 1 and y = 2`. After a `not`, it is unclear what the pair is meant to check.
fn second_condition(expectation: &str, pair: &str, card: &ProtocolCard) -> Option<String> {
    let node = expectation.strip_prefix("expect kv ")?.split(' ').next()?;
    let line = format!("expect kv {node} {pair}");
    Line::read_unchecked(&line, card)?;
    Some(format!("one condition per line: write `{line}` on the next line"))
}
