//! Finds the reading of a typed line that a parser accepts.
//!
//! The readings are tried in a fixed order: the line as it is, then [respelled](super::respell), and last with the page's
//! forms such as `x=1` rewritten. So a further form never changes the meaning of a line that was valid without it.

use crate::sim::Step;
use crate::sim::request_text::{TypedRequest, is_request_verb};
use crate::sim::respell::{INVISIBLE, respell, starts_comment};
use crate::types::{ClientId, read_switch};

/// How many words of a line are tried as the start of its comment. A key, a value or a sentence can contain `#`, too.
const COMMENT_TRIES: usize = 8;
/// How many words of a line are tried as the start of a second step.
const SECOND_STEP_TRIES: usize = 8;
/// The words of `client 1 sends get x = ? ✓ to server 2 by lease`.
const MAX_REQUEST_WORDS: usize = 13;

/// Reads a line as it is, or else respelled and without a comment at its end. `kinds` returns the kinds of the
/// protocol's messages. If no reading succeeds, the error is that of the most likely one.
pub(crate) fn read_as_typed<T>(
    line: &str,
    kinds: impl FnOnce() -> Vec<&'static str>,
    mut read: impl FnMut(&str) -> Result<T, String>,
) -> Result<T, String> {
    let mut error = match read(line) {
        Ok(value) => return Ok(value),
        Err(why) => why,
    };
    let mut is_error_final = false;
    for reading in other_readings(line, &kinds()) {
        match reading.text.and_then(|text| read(&text)) {
            Ok(value) => return Ok(value),
            Err(why) if reading.is_likely && !is_error_final => {
                // Respelling lowercases what it takes for grammar, but advice must quote a key or a value as typed.
                if !why.eq_ignore_ascii_case(&error) {
                    error = why;
                }
                is_error_final = reading.is_rewritten;
            }
            Err(_) => {}
        }
    }
    Err(error)
}

/// A line that ends in a request in a form of the page. Single spaces separate the words, which are as they were typed.
pub(crate) struct ShortRequest {
    pub(crate) before: String,
    pub(crate) typed: String,
}

/// The request that [`read_as_typed`] has to rewrite to make a line valid, if there is one.
pub(crate) fn short_request(
    line: &str,
    kinds: impl FnOnce() -> Vec<&'static str>,
    is_valid: impl Fn(&str) -> bool,
) -> Option<ShortRequest> {
    if is_valid(line) {
        return None;
    }
    other_readings(line, &kinds()).into_iter().find(|reading| reading.text.as_deref().is_ok_and(&is_valid))?.request
}

/// One way to understand a line.
struct Reading {
    /// The text for the parser, or the error if the line is ambiguous.
    text: Result<String, String>,
    /// Whether it is so probably what was meant that its error is worth showing.
    is_likely: bool,
    /// Whether a form of the page was rewritten. Its error then says more than that of the line as it was typed.
    is_rewritten: bool,
    /// That form, if it was a request.
    request: Option<ShortRequest>,
}

/// The readings to try if the line is not valid as it is, in their order.
fn other_readings(line: &str, kinds: &[&str]) -> Vec<Reading> {
    let words: Vec<&str> = line.split_whitespace().collect();
    let ends = possible_ends(&words);
    let respelled = |words: &[&str]| respell(words, kinds).join(" ");

    let mut readings = Vec::new();
    for end in &ends {
        let text = Ok(respelled(&words[..*end]));
        readings.push(Reading { text, is_likely: *end == ends[0], is_rewritten: false, request: None });
    }

    for end in &ends {
        let words = &words[..*end];
        let is_likeliest_end = *end == ends[0];

        // The last words may be a request in the form that the page shows.
        for start in words.len().saturating_sub(MAX_REQUEST_WORDS)..words.len() {
            let (leading_words, typed) = words.split_at(start);
            let Some(request) = request_in_script(typed) else { continue };
            let before = respelled(leading_words);
            let is_after_time = before.split(' ').count() == 2 && before.starts_with("at ");
            let is_likely = before.is_empty() || is_after_time || is_request_verb(typed[0]);
            let text = request.map(|request| format!("{before} {request}").trim_start().to_string());
            let request = Some(ShortRequest { before: leading_words.join(" "), typed: typed.join(" ") });
            readings.push(Reading { text, is_likely: is_likely && is_likeliest_end, is_rewritten: true, request });
        }

        let spaced_pairs = with_spaced_pairs(words).map(|spaced| respelled(&spaced));
        let plain_switch = with_plain_switch(respell(words, kinds));
        for text in spaced_pairs.into_iter().chain(plain_switch) {
            readings.push(Reading { text: Ok(text), is_likely: false, is_rewritten: true, request: None });
        }
    }
    readings
}

/// How many words a line may have before its comment, the most likely number first.
///
/// In `Say "A" # not "B"` the `#` ends the line, but `Put c1 tag #1` is whole. So a clear start of a comment comes
/// first, then the whole line, and then the doubtful starts.
fn possible_ends(words: &[&str]) -> Vec<usize> {
    let may_start_comment = |word: &str| word.trim_start_matches(INVISIBLE).starts_with('#') || word == "//";
    let mut ends: Vec<usize> =
        (0..words.len()).filter(|at| may_start_comment(words[*at])).take(COMMENT_TRIES).collect();
    ends.push(words.len());
    let is_doubtful = |end: &usize| words.get(*end).is_some_and(|word| !starts_comment(word));
    ends.sort_by_key(is_doubtful);
    ends
}

/// The step for words that are a request, or an error if they could as well be a setting.
fn request_in_script(words: &[&str]) -> Option<Result<String, String>> {
    let request = TypedRequest::read(words).filter(|request| !request.may_be_mistaken_step())?;
    let is_bare = request.client.is_none() && !is_request_verb(words[0]);
    // The keys that the page makes up are a letter, perhaps with a number. No setting has such a name.
    let key = request.command.key()?;
    let is_short_key = key.trim_end_matches(|c: char| c.is_ascii_digit()).chars().count() == 1;
    match request.command.value() {
        Some(value) if is_bare && !is_short_key => Some(Err(format!(
            "`{}` can be a request or a setting: write `{request}` for a request, or `set {key} {value}` for an option; \
             other settings belong above the script",
            words.join(" ")
        ))),
        _ => Some(Ok(request.to_string())),
    }
}

/// The words with `kv n1 x=1` as `kv n1 x = 1`, if they have such a condition.
fn with_spaced_pairs<'a>(words: &[&'a str]) -> Option<Vec<&'a str>> {
    let mut spaced = Vec::new();
    for word in words {
        let is_pair = matches!(spaced[..], [.., kv, _] if "kv".eq_ignore_ascii_case(kv));
        let parts =
            ["!=", "="].into_iter().find_map(|sign| word.split_once(sign).map(|(key, value)| [key, sign, value]));
        match parts {
            Some(parts) if is_pair => spaced.extend(parts.into_iter().filter(|part| !part.is_empty())),
            _ => spaced.push(*word),
        }
    }
    (spaced.len() > words.len()).then_some(spaced)
}

/// The line with `set pre_vote on` as `set pre_vote true`, if its respelled words have such a step.
fn with_plain_switch(mut words: Vec<String>) -> Option<String> {
    let value_at = words.iter().position(|word| word == "set")? + 2;
    let value = words.get_mut(value_at)?;
    *value = read_switch(value)?.to_string();
    Some(words.join(" "))
}

/// A line that goes on after its first step.
pub(crate) struct SeveralSteps {
    /// The first step in its usual spelling.
    pub(crate) first: String,
    /// What follows it, as it was typed.
    pub(crate) rest: String,
}

impl SeveralSteps {
    /// The rest with the client of the first request, if `c1` would send it otherwise: `c2 y=2` for `c2 x=1 and y=2`.
    pub(crate) fn rest_with_client(&self) -> Option<String> {
        let first: Vec<&str> = self.first.split(' ').collect();
        let client = TypedRequest::read(&first)?.client.filter(|client| *client != ClientId(1))?;

        // The longest start that is a request, since `get c3` alone would read the key `c3`.
        let rest: Vec<&str> = self.rest.split(' ').take(MAX_REQUEST_WORDS).collect();
        let second = (1..=rest.len()).rev().find_map(|end| TypedRequest::read(&rest[..end]))?;
        second.client.is_none().then(|| format!("{client} {}", self.rest))
    }
}

/// Splits a line after its first step. `read_step` returns the usual spelling of a text that is a whole step.
pub(crate) fn split_steps(line: &str, read_step: &dyn Fn(&str) -> Option<String>) -> Option<SeveralSteps> {
    let is_conjunction =
        |word: &str| ["and", "then", "&", "&&", ";", ","].contains(&word.to_ascii_lowercase().as_str());
    let spaced = with_spaced_separators(line);
    let words: Vec<&str> = spaced.split_whitespace().take_while(|word| !starts_comment(word)).collect();
    let may_start_step = |at: &usize| {
        let word = words[*at].to_ascii_lowercase();
        let follows_conjunction = is_conjunction(words[*at - 1]) && !is_conjunction(words[*at]);
        // `crash n1 until 2s` and `heal partition n1 | n2` are each meant as one step.
        let continues_step = word == "until" || Step::is_first_word(&words[*at - 1].to_ascii_lowercase());
        follows_conjunction || (Step::is_first_word(&word) && !continues_step)
    };

    for start in (1..words.len()).filter(may_start_step).take(SECOND_STEP_TRIES) {
        let (first, rest) = words.split_at(start);
        let first_end = first.iter().rposition(|word| !is_conjunction(word))? + 1;

        // The rest comes from the line itself, because a separator in it may be part of a value.
        let rest_text = first.iter().fold(line, |text, word| &text.trim_start()[word.len()..]);
        let rest_words: Vec<&str> = rest_text.split_whitespace().take_while(|word| !starts_comment(word)).collect();
        let rest_text = rest_words.join(" ");

        // The rest may be several steps again, so its first word has to do.
        let has_second = Step::is_first_word(&rest[0].to_ascii_lowercase()) || read_step(&rest_text).is_some();
        if has_second && let Some(first) = read_step(&first[..first_end].join(" ")) {
            return Some(SeveralSteps { first, rest: rest_text });
        }
    }
    None
}

/// The line with each `;` and `,` as a word of its own. A comma before a digit stays, since it may be that of `1,5s`.
fn with_spaced_separators(line: &str) -> String {
    let mut spaced = String::new();
    for (at, c) in line.char_indices() {
        let is_separating_comma = c == ',' && !line[at + 1..].starts_with(|next: char| next.is_ascii_digit());
        if c == ';' || is_separating_comma {
            spaced.extend([' ', c, ' ']);
        } else {
            spaced.push(c);
        }
    }
    spaced
}
