//! Turns lines and values as people type them into the one spelling that the parsers read: `At 1 s Crash S1  # why`
//! becomes `at 1s crash n1`.
//!
//! Only what was refused is respelled, so a valid line keeps its meaning. Keys, values of the store and sentences are
//! never changed.

use crate::types::{ClientId, Span, TimeUnit, fold_name};

/// What keyboards and word processors of several languages put around a text.
pub(crate) const QUOTES: [char; 10] = ['"', '\'', '“', '”', '„', '‘', '’', '‚', '«', '»'];
/// Characters without width, which come with text from web pages.
pub(crate) const INVISIBLE: [char; 5] = ['\u{200b}', '\u{200e}', '\u{2060}', '\u{feff}', '\u{ad}'];
/// Punctuation that a word of the grammar may end in.
pub(crate) const IGNORED_AT_END: [char; 3] = [',', ';', ':'];

/// Signs that word processors substitute, or that people know from elsewhere. Longer ones come first.
const SIGNS: [(&str, &str); 13] = [
    ("–", "--"),
    ("—", "--"),
    ("−", "-"),
    ("<->", "--"),
    ("↔", "--"),
    ("-->", "->"),
    ("→", "->"),
    ("…", ".."),
    ("...", ".."),
    ("==", "="),
    ("µ", "u"),
    ("μ", "u"),
    ("％", "%"),
];

/// Other ways to write the sign of a comparison.
const COMPARISONS: [(&str, &str); 5] = [("==", "="), ("≠", "!="), ("<>", "!="), ("≤", "<="), ("≥", ">=")];

/// How many of the preceding words decide how a word is respelled.
const CONTEXT_WORDS: usize = 4;

/// Whether a word is more likely the start of a comment than a number such as `#1`.
pub(crate) fn starts_comment(word: &str) -> bool {
    word.strip_prefix('#').is_some_and(|rest| !rest.contains(|c: char| c.is_ascii_digit()))
}

/// A text without the comment at its end. Single spaces separate its words.
pub(crate) fn without_comment(text: &str) -> &str {
    for (space, _) in text.match_indices(" #") {
        let next_word = text[space + 1..].split(' ').next();
        if next_word.is_some_and(starts_comment) {
            return &text[..space];
        }
    }
    text
}

/// What is between the quotation marks around a text.
pub(crate) fn unquote(text: &str) -> Option<&str> {
    text.strip_prefix(QUOTES)?.strip_suffix(QUOTES)
}

/// Respells the value of a setting: `150 – 300 ms` becomes `150ms..300ms`.
pub(crate) fn respell_value(value: &str) -> String {
    let mut words = Vec::new();
    for word in value.split_whitespace() {
        push_word(&mut words, word);
    }
    words.join(" ")
}

/// The respelled words of a line before its comment. A sentence is one word, and so is a key with its value.
pub(crate) fn respell_line(line: &str) -> Vec<String> {
    let typed: Vec<&str> = line.split_whitespace().collect();
    let mut words = respell(&typed, &[]);
    if let Some(comment) = words.iter().position(|word| word.starts_with('#') || word == "//") {
        words.truncate(comment);
    }
    words
}

/// Respells the words of a line from left to right. The words that are respelled already tell whether the next one
/// belongs to the grammar, or is data such as a key or a sentence. `kinds` are the kinds of the protocol's messages.
pub(super) fn respell(typed: &[&str], kinds: &[&str]) -> Vec<String> {
    let mut words: Vec<String> = Vec::new();
    // The words up to and including the latest data. They are final, and no context: a key named `say` is no verb.
    let mut settled = 0;
    let mut is_after_set = false;
    let mut rest = typed;
    while let Some(word) = rest.first() {
        let context_start = words.len().saturating_sub(CONTEXT_WORDS).max(settled);
        let context: Vec<&str> = words[context_start..].iter().map(String::as_str).collect();
        if let Some(Data { text, typed_words }) = take_data(&context, rest, kinds) {
            words.push(text);
            settled = words.len();
            rest = &rest[typed_words..];
            continue;
        }
        is_after_set |= context.last() == Some(&"set");
        // The functions below may join the word to the last one, so they must not see the settled words.
        let mut unsettled = words.split_off(context_start);
        if is_after_set {
            push_option_word(&mut unsettled, word);
        } else {
            push_with_signs(&mut unsettled, word);
        }
        words.append(&mut unsettled);
        rest = &rest[1..];
    }
    words
}

/// A part of a line to which the spelling rules of the grammar do not apply. It becomes a single word.
struct Data {
    text: String,
    /// How many typed words it stands for; at least one.
    typed_words: usize,
}

/// The data at the start of `rest`, if the `context` before it calls for data. `rest` must not be empty.
fn take_data(context: &[&str], rest: &[&str], kinds: &[&str]) -> Option<Data> {
    let verbatim = |count: usize| {
        let typed_words = count.min(rest.len());
        Data { text: rest[..typed_words].join(" "), typed_words }
    };
    let quoted_sentence = |typed_words: usize| Data { text: sentence(&rest[..typed_words]), typed_words };
    let is_client = |word: &str| word.parse::<ClientId>().is_ok();
    let is_whole_link = |word: &str| word.contains("->") && !word.ends_with('>');
    let next = rest[0];
    Some(match context {
        // A key and a value.
        [.., "put", client] if is_client(client) => verbatim(2),
        // A key.
        [.., "get" | "delete", client] if is_client(client) => verbatim(1),
        [.., "no", "kv", _] if !rest.get(1).is_some_and(|word| word.starts_with(['=', '!', '≠', '<'])) => verbatim(1),
        // A key, a sign and a value.
        [.., before, "kv", _] if *before != "same" => verbatim(3),
        // Text up to the end of the line.
        [.., "answer", _, "=" | "!="] | [.., "fact", _] | [.., "because"] => verbatim(rest.len()),
        [.., "say" | "note" | "hint"] => quoted_sentence(rest.len()),
        // A sentence that a condition may follow.
        [.., "ask" | "goal"] => quoted_sentence(sentence_end(rest)),
        // The kind of a message, which must not be lowercased. It gets the protocol's own spelling, if there is one.
        [.., "deliver" | "drop" | "duplicate" | "delay", link]
            if is_whole_link(link) && next.starts_with(char::is_alphabetic) =>
        {
            let known = kinds.iter().copied().find(|kind| fold_name(kind) == fold_name(next));
            Data { text: known.unwrap_or(next).to_string(), typed_words: 1 }
        }
        _ => return None,
    })
}

/// A sentence in straight quotation marks, after the name of its scene if it has one. Text without quotation marks
/// around it stays as it is.
fn sentence(words: &[&str]) -> String {
    let text = words.join(" ");
    let (name, quoted) = text.split_at(text.find(QUOTES).unwrap_or(0));
    match unquote(quoted.trim_end_matches(IGNORED_AT_END)) {
        Some(inner) => format!("{name}\"{inner}\""),
        None => text,
    }
}

/// How many words the sentence before a condition has: those up to its closing quotation mark, or all if there is none.
fn sentence_end(words: &[&str]) -> usize {
    // A question can end with a second sentence: `because "…"`.
    let starts_reason = |at: &usize| words[*at - 1].eq_ignore_ascii_case("because") && words[*at].starts_with(QUOTES);
    let first_end = words.iter().position(|word| word.ends_with(QUOTES)).unwrap_or(words.len());
    let before_reason = (first_end + 1..words.len()).find(starts_reason).unwrap_or(words.len());

    let quote_ends = || (0..before_reason).filter(|at| words[*at].ends_with(QUOTES));
    // The condition can have quotation marks too, as in `answer c1 = "a"`.
    let is_compared_value = |at: usize| at > 0 && words[at - 1].ends_with('=');
    let last_word = quote_ends().rfind(|at| !is_compared_value(*at)).or_else(|| quote_ends().next());
    last_word.map_or(words.len(), |at| at + 1)
}

/// Adds a word that comes after `set`: `Pre-Vote=true` becomes `pre_vote true`.
fn push_option_word(words: &mut Vec<String>, word: &str) {
    let is_first = words.last().is_some_and(|last| last == "set");
    if !is_first {
        // A lone `=` only separates the name from the value. Any other belongs to the value, as in `set priority n1=2`.
        if word != "=" {
            push_word(words, word);
        }
        return;
    }
    for part in word.splitn(2, '=').filter(|part| !part.is_empty()) {
        let is_name = word.starts_with(part);
        words.push(if is_name { part.to_ascii_lowercase().replace('-', "_") } else { respell_value(part) });
    }
}

/// Adds a word in which `|` and the sign of a comparison may lack their spaces: `n1>=2` becomes three words.
fn push_with_signs(words: &mut Vec<String>, typed: &str) {
    let mut word = typed.to_string();
    for (sign, plain) in COMPARISONS {
        word = word.replace(sign, plain);
    }
    // In `n1->n2` and `n1<->n2`, the angle brackets are parts of an arrow.
    let may_be_link = word.contains(['-', '–', '—', '−']);
    let is_sign = |c: char| c == '=' || (!may_be_link && "<>!".contains(c));
    if let Some(start) = word.find(is_sign) {
        let end = word[start..].find(|c| !is_sign(c)).map_or(word.len(), |length| start + length);
        word = format!("{} {} {}", &word[..start], &word[start..end], &word[end..]);
    }
    for part in word.replace('|', " | ").split_whitespace() {
        // In `answer c1=OK`, the part after the sign is data.
        let is_answer = matches!(&words[..], [.., answer, _, sign] if answer == "answer" && sign.ends_with('='));
        if is_answer {
            words.push(part.to_string());
        } else {
            push_word(words, part);
        }
    }
}

/// Respells a word of the grammar and adds it. It is joined to the last word if both are parts of the same thing.
fn push_word(words: &mut Vec<String>, typed: &str) {
    let mut word = plain_form(typed);
    // `n1,n2` is a list, but `1,5s` is one time.
    if word.starts_with(char::is_alphabetic) && word.contains(',') {
        for part in word.split(',') {
            push_word(words, part);
        }
        return;
    }
    if word == "to" && words.last().is_some_and(|last| starts_with_digit(last)) {
        word = "..".to_string();
    }
    if let Some(last) = words.pop_if(|last| belong_together(last, &word)) {
        word.insert_str(0, &last);
    }
    if starts_with_digit(&word) {
        words.push(respell_amount(&word));
    } else if !word.is_empty() {
        words.push(respell_names(&word));
    }
}

/// A word in lowercase and with plain signs, without invisible characters, quotation marks and final punctuation.
fn plain_form(typed: &str) -> String {
    let visible = typed.replace(INVISIBLE, "");
    let unquoted = unquote(&visible).unwrap_or(&visible);
    let mut word = unquoted.trim_end_matches(IGNORED_AT_END).to_ascii_lowercase();
    for (sign, plain) in SIGNS {
        word = word.replace(sign, plain);
    }
    word
}

/// Whether two words in a row are parts of one link, range, time, number or name.
fn belong_together(first: &str, second: &str) -> bool {
    let is_number = !second.is_empty() && second.bytes().all(|byte| byte.is_ascii_digit());
    // More can follow the unit, as in `10 ms..20 ms`.
    let starts_with_unit = second.split(['.', '-', '#']).next().and_then(unit).is_some();

    // `n1 -> n2`, `10ms .. 20ms`
    let meet_at_connector = ["->", "--", ".."].iter().any(|sign| first.ends_with(sign) || second.starts_with(sign));
    // `150 ms`, but not `n1 min`
    let is_named_thing = first.starts_with(char::is_alphabetic) && !first.contains('=');
    let is_amount = first.ends_with(|c: char| c.is_ascii_digit()) && !is_named_thing && starts_with_unit;
    // `1min 30s`
    let ends_in_large_unit = first.ends_with("min") || first.ends_with('h');
    let is_longer_time = ends_in_large_unit && first.parse::<Span>().is_ok() && starts_with_digit(second);
    // The first two words of `150 - 300`
    let opens_range = starts_with_digit(first) && second == "-";
    // `+ 5%`, and the rest of that range
    let is_number_after_sign = first.ends_with(['-', '+']) && starts_with_digit(second);
    // `node 3`
    let is_name = matches!(first, "node" | "server" | "client") && is_number;
    meet_at_connector || is_amount || is_longer_time || opens_range || is_number_after_sign || is_name
}

fn starts_with_digit(text: &str) -> bool {
    text.starts_with(|c: char| c.is_ascii_digit())
}

/// The unit that a word names, as the parsers read it: `s` for `seconds`.
fn unit(word: &str) -> Option<&'static str> {
    let is_percent = matches!(word, "%" | "percent" | "percents");
    if is_percent { Some("%") } else { TimeUnit::named(word).map(|unit| unit.symbol) }
}

/// Respells a number, a time or a range: `3.0`, `2sec` and `150-300ms` become `3`, `2s` and `150ms..300ms`.
fn respell_amount(word: &str) -> String {
    // `--` must be tried before `-`, which is a part of it.
    if let Some((min, max)) = ["..", "--", "-"].iter().find_map(|sign| word.split_once(sign)) {
        let (min, min_unit) = split_unit(min);
        let (max, max_unit) = split_unit(max);
        let min_unit = if min_unit.is_empty() { max_unit } else { min_unit };
        return format!("{min}{min_unit}..{max}{max_unit}");
    }
    let (number, unit) = split_unit(word);
    if unit.is_empty() {
        return number.strip_suffix(".0").unwrap_or(number).to_string();
    }
    format!("{number}{unit}")
}

/// Splits an amount before its last letters, and respells them if they are a known unit.
fn split_unit(amount: &str) -> (&str, &str) {
    let (number, rest) = amount.split_at(amount.trim_end_matches(char::is_alphabetic).len());
    (number, unit(rest).unwrap_or(rest))
}

/// Respells the nodes and clients in a word: the paper's `s1->s2` becomes `n1->n2`.
pub(crate) fn respell_names(word: &str) -> String {
    let respell_part = |part: &str| {
        // `number` includes the separator that ends the part.
        let (name, number) = part.split_at(part.find(|c: char| c.is_ascii_digit()).unwrap_or(0));
        match name {
            "s" | "server" | "node" => format!("n{number}"),
            "client" => format!("c{number}"),
            _ => part.to_string(),
        }
    };
    word.split_inclusive(['-', '>', '.']).map(respell_part).collect()
}
