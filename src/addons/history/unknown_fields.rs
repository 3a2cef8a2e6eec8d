//! Other programs add fields of their own, which do no harm. But a request whose answer stands under another name would
//! count as unanswered, and so fit into any order.

use std::collections::BTreeMap;

use super::answer::{is_one_typo_from, names_unknown_outcome};
use super::json::{Json, MAX_FIELDS, Object};
use crate::protocol::listed;
use crate::types::{did_you_mean, excerpt};

/// The unknown fields of all requests, by name.
#[derive(Default)]
pub(super) struct UnknownFields(BTreeMap<String, Uses>);

#[derive(Default)]
struct Uses {
    /// If a field stands next to an answer, it is not the answer.
    is_next_to_answer: bool,
    /// The first line in which it looks like an answer.
    first_line_like_answer: Option<usize>,
}

impl UnknownFields {
    /// Records the unknown fields of one request.
    pub(super) fn add(&mut self, fields: Object<'_>, line: usize, has_answer: bool) -> Result<(), String> {
        for (name, value) in fields.0.into_iter().filter(|(_, value)| !value.is_empty()) {
            let may_be_answer = !has_answer && is_like_answer(&name, value);
            let uses = self.0.entry(name.into_owned()).or_default();
            uses.is_next_to_answer |= has_answer;
            if may_be_answer {
                uses.first_line_like_answer.get_or_insert(line);
            }
        }
        if self.0.len() > MAX_FIELDS {
            return Err(format!("too many different field names in the requests: the limit is {MAX_FIELDS}"));
        }
        Ok(())
    }

    /// The first line that seems to have its answer in an unknown field, and a sentence about it.
    pub(super) fn hidden_answer(&self) -> Option<(usize, String)> {
        let (line, name) =
            self.only_without_answer().filter_map(|(name, uses)| Some((uses.first_line_like_answer?, name))).min()?;
        let shown = excerpt(name);
        let advice = did_you_mean(name, ["return", "result"]);
        Some((
            line,
            format!(
                "this request has an unknown field `{shown}` and no response: record the response in `return` and \
                 `result`{advice}"
            ),
        ))
    }

    /// ``the fields `end` and `output` are unknown``, about those that only requests without an answer have.
    pub(super) fn clause(&self) -> Option<String> {
        let names: Vec<String> = self.only_without_answer().map(|(name, _)| format!("`{name}`")).collect();
        if names.is_empty() {
            return None;
        }
        let (noun, verb) = if names.len() == 1 { ("field", "is") } else { ("fields", "are") };
        Some(format!("the {noun} {} {verb} unknown", excerpt(&listed(&names))))
    }

    fn only_without_answer(&self) -> impl Iterator<Item = (&String, &Uses)> {
        self.0.iter().filter(|(_, uses)| !uses.is_next_to_answer)
    }
}

/// Whether an unknown field seems to hold an answer, by its name or because it is an object with an `ok`.
fn is_like_answer(name: &str, value: Json<'_>) -> bool {
    const ANSWER_NAMES: [&str; 9] =
        ["ok", "output", "response", "reply", "answer", "outcome", "res", "ret", "returned"];
    let name = name.to_lowercase();
    let has_name_of_answer = ANSWER_NAMES.contains(&name.as_str())
        || ["result", "return"].iter().any(|known| is_one_typo_from(&name, known));
    // `"outcome":"timeout"` agrees that there is no answer.
    let says_unanswered = value.word().is_some_and(|word| names_unknown_outcome(&word));
    if has_name_of_answer && !says_unanswered {
        return true;
    }
    value.object().is_some_and(|fields| fields.has("ok"))
}
