//! Turns lines and values as people type them into the one spelling that the parsers read: `At 1 s Crash S1  # why`
//! becomes `at 1s crash n1`.
//!
//! Only what was refused is respelt, so a valid line keeps its meaning. Keys, values of the store and sentences are
//! never changed.

use crate::types::fold_name;

/// What keyboards and word processors of several languages put around a text.
pub(crate) const QUOTES: [char; 10] = ['"', '\'', '“', '”', '„', '‘', '’', '‚', '«', '»'];
/// Characters without width, which come with text from web pages.
pub(crate) const INVISIBLE: [char; 5] = ['\u{200b}', '\u{200e}', '\u{2060}', '\u{feff}', '\u{ad}'];
/// Punctuation that a word of the grammar may end in.
pub(crate) const IGNORED_AT_END: [char; 2] = [',', ';'];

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

const UNITS: [(&str, &[&str]); 4] = [
    ("us", &["usec", "microsecond"]),
    ("ms", &["msec", "millisecond"]),
    ("s", &["sec", "second"]),
    ("%", &["percent"]),
];

/// How many words of a line are tried as the start of its comment. A key, a value or a sentence can contain `#`, too.
const COMMENT_TRIES: usize = 8;

/// Reads a line as it is, or else respelt and without a comment at its end. `kinds` are the protocol's messages.
pub(crate) fn read_as_typed<T>(
    line: &str,
    kinds: impl FnOnce() -> Vec<&'static str>,
    mut read: impl FnMut(&str) -> Result<T, String>,
) -> Result<T, String> {
    let as_it_is = read(line);
    if as_it_is.is_ok() {
        return as_it_is;
    }
    let (words, kinds): (Vec<&str>, _) = (line.split_whitespace().collect(), kinds());
    let is_comment = |at: &usize| words[*at].trim_start_matches(INVISIBLE).starts_with('#') || words[*at] == "//";
    let comments = (0..words.len()).filter(is_comment).take(COMMENT_TRIES);
    let mut ends: Vec<usize> = comments.chain([words.len()]).collect();
    // `Put c1 tag #1` is whole, but in `Say "A" # not "B"` the first `#` ends the line.
    ends.sort_by_key(|end| words.get(*end).is_some_and(|word| !starts_comment(word)));
    let mut results = ends.into_iter().map(|end| read(&respell(&words[..end], &kinds).join(" ")));
    results.next().unwrap_or(as_it_is).or_else(|why| results.find_map(Result::ok).ok_or(why))
}

/// Whether a word is more likely the start of a comment than a number such as `#1`.
pub(crate) fn starts_comment(word: &str) -> bool {
    word.strip_prefix('#').is_some_and(|rest| !rest.contains(|c: char| c.is_ascii_digit()))
}

/// A text without the comment at its end. Single spaces separate its words.
pub(crate) fn without_comment(text: &str) -> &str {
    let is_comment = |at: &usize| text[at + 1..].split(' ').next().is_some_and(starts_comment);
    text.match_indices(" #").map(|(at, _)| at).find(is_comment).map_or(text, |at| &text[..at])
}

/// What is between the quotation marks around a text.
pub(crate) fn unquote(text: &str) -> Option<&str> {
    text.strip_prefix(QUOTES)?.strip_suffix(QUOTES)
}

/// Respells the value of a setting: `150 – 300 ms` becomes `150ms..300ms`.
pub(crate) fn respell_value(value: &str) -> String {
    let mut words = Vec::new();
    value.split_whitespace().for_each(|word| push_word(&mut words, word));
    words.join(" ")
}

/// The respelt words of a line before its comment. A sentence is one word, and so is a key with its value.
pub(crate) fn respell_line(line: &str) -> Vec<String> {
    let mut words = respell(&line.split_whitespace().collect::<Vec<_>>(), &[]);
    words.truncate(words.iter().position(|word| word.starts_with('#') || word == "//").unwrap_or(words.len()));
    words
}

fn respell(mut rest: &[&str], kinds: &[&str]) -> Vec<String> {
    let mut words: Vec<String> = Vec::new();
    // How many words, from the first, the next word can neither join nor depend on.
    let mut done = 0;
    let mut is_option = false;
    while let [word, after @ ..] = rest {
        let open: Vec<&str> = words[done..].iter().rev().take(4).rev().map(String::as_str).collect();
        let is_client = |word: &str| word.parse::<crate::types::ClientId>().is_ok();
        let (taken, kept): (usize, String) = match open[..] {
            [.., "put", client] if is_client(client) => (rest.len().min(2), rest[..rest.len().min(2)].join(" ")),
            [.., "get" | "delete", client] if is_client(client) => (1, (*word).to_string()),
            [.., "no", "kv", _] => (1, (*word).to_string()),
            [.., before, "kv", _] if before != "same" => (rest.len().min(3), rest[..rest.len().min(3)].join(" ")),
            [.., "answer", _, "=" | "!="] | [.., "fact", _] | [.., "because"] => (rest.len(), rest.join(" ")),
            [.., "say" | "note" | "hint"] => (rest.len(), sentence(rest)),
            [.., "ask" | "goal"] => {
                let end = sentence_end(rest);
                (end, sentence(&rest[..end]))
            }
            [.., "deliver" | "drop" | "duplicate" | "delay", link]
                if link.contains("->") && !link.ends_with('>') && word.starts_with(char::is_alphabetic) =>
            {
                (1, (*kinds.iter().find(|kind| fold_name(kind) == fold_name(word)).unwrap_or(word)).to_string())
            }
            _ => {
                is_option |= open.last() == Some(&"set");
                let mut fresh = words.split_off(words.len() - open.len());
                // The value of `set priority n1=2` has its own `=`.
                match is_option {
                    true if fresh.last().is_some_and(|last| last == "set") => {
                        fresh.extend(word.splitn(2, '=').filter(|part| !part.is_empty()).map(|part| {
                            let is_name = word.starts_with(part);
                            if is_name { part.to_ascii_lowercase().replace('-', "_") } else { respell_value(part) }
                        }));
                    }
                    true if *word == "=" => {}
                    true => push_word(&mut fresh, word),
                    false => push_with_signs(&mut fresh, word),
                }
                words.append(&mut fresh);
                rest = after;
                continue;
            }
        };
        words.push(kept);
        done = words.len();
        rest = &rest[taken..];
    }
    words
}

/// A sentence in straight quotation marks, after the name of its scene if it has one.
fn sentence(words: &[&str]) -> String {
    let text = words.join(" ");
    let (name, quoted) = text.split_at(text.find(QUOTES).unwrap_or(0));
    unquote(quoted.trim_end_matches(IGNORED_AT_END)).map_or_else(|| text.clone(), |inner| format!("{name}\"{inner}\""))
}

/// How many words the sentence before a condition has. The condition can end in a quoted value: `answer c1 = "a"`.
fn sentence_end(words: &[&str]) -> usize {
    let ends = || (1..=words.len()).rev().filter(|end| words[end - 1].ends_with(QUOTES));
    ends().find(|end| *end == 1 || !words[end - 2].ends_with('=')).or_else(|| ends().next_back()).unwrap_or(words.len())
}

/// Adds a word in which `|` and the sign of a comparison can lack their spaces: `n1>=2`.
fn push_with_signs(words: &mut Vec<String>, word: &str) {
    let mut word = COMPARISONS.iter().fold(word.to_string(), |word, (sign, plain)| word.replace(sign, plain));
    // In `n1->n2` and `n1<->n2` they are parts of an arrow.
    let is_sign = |c: char| c == '=' || ("<>!".contains(c) && !word.contains(['-', '–', '—', '−']));
    if let Some(start) = word.find(is_sign) {
        let end = word[start..].find(|c| !is_sign(c)).map_or(word.len(), |length| start + length);
        word = format!("{} {} {}", &word[..start], &word[start..end], &word[end..]);
    }
    for part in word.replace('|', " | ").split_whitespace() {
        // The answer of a client is data.
        match &words[..] {
            [.., answer, _, sign] if answer == "answer" && sign.ends_with('=') => words.push(part.to_string()),
            _ => push_word(words, part),
        }
    }
}

/// Adds a word of the grammar, and joins it to the one before if both are parts of a time, a range or a link.
fn push_word(words: &mut Vec<String>, typed: &str) {
    let visible = typed.replace(INVISIBLE, "");
    let mut word = unquote(&visible).unwrap_or(&visible).trim_end_matches(IGNORED_AT_END).to_ascii_lowercase();
    for (sign, plain) in SIGNS {
        word = word.replace(sign, plain);
    }
    // `n1,n2` is a list, but `1,5s` may be a fraction or a thousand times as much.
    if word.starts_with(char::is_alphabetic) && word.contains(',') {
        return word.split(',').for_each(|part| push_word(words, part));
    }
    let is_number = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    let starts_number = |text: &str| text.starts_with(|c: char| c.is_ascii_digit());
    let joins = |last: &mut String| {
        let unit = word.split(['.', '-', '#']).next().and_then(unit);
        ["->", "--", ".."].iter().any(|sign| last.ends_with(sign) || word.starts_with(sign))
            || (last.ends_with(|c: char| c.is_ascii_digit()) && unit.is_some())
            || (starts_number(last) && word == "-")
            || (last.ends_with(['-', '+']) && starts_number(&word))
            || (["node", "server", "client"].contains(&last.as_str()) && is_number(&word))
    };
    if let Some(last) = words.pop_if(joins) {
        word.insert_str(0, &last);
    }
    if !word.is_empty() {
        words.push(if starts_number(&word) { respell_amount(&word) } else { respell_names(&word) });
    }
}

fn unit(word: &str) -> Option<&'static str> {
    let singular = word.strip_suffix('s').unwrap_or(word);
    UNITS.iter().find(|(unit, names)| *unit == word || names.contains(&singular)).map(|(unit, _)| *unit)
}

/// Respells a number, a time or a range: `3.0`, `2sec`, `150-300ms`.
fn respell_amount(word: &str) -> String {
    let split = |amount: &'_ str| {
        let (number, rest) = amount.split_at(amount.find(|c: char| c.is_alphabetic()).unwrap_or(amount.len()));
        (number.to_string(), unit(rest).unwrap_or(rest).to_string())
    };
    let range = ["..", "--", "-"].iter().find_map(|sign| word.split_once(sign));
    match range.map(|(min, max)| (split(min), split(max))) {
        Some(((min, own), (max, unit))) if own.is_empty() => format!("{min}{unit}..{max}{unit}"),
        Some(((min, own), (max, unit))) => format!("{min}{own}..{max}{unit}"),
        None => {
            let (number, unit) = split(word);
            format!("{}{unit}", number.strip_suffix(".0").filter(|_| unit.is_empty()).unwrap_or(&number))
        }
    }
}

/// Respells the nodes and clients in a word: the paper's `s1->s2` becomes `n1->n2`.
pub(crate) fn respell_names(word: &str) -> String {
    let name = |part: &str| {
        let (name, number) = part.split_at(part.find(|c: char| c.is_ascii_digit()).unwrap_or(0));
        match name {
            "s" | "server" | "node" => format!("n{number}"),
            "client" => format!("c{number}"),
            _ => part.to_string(),
        }
    };
    word.split_inclusive(['-', '>', '.']).map(name).collect()
}
