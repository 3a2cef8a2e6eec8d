//! Warns of times that one wrong or missing character has turned into quite different ones.

use crate::playground::settings::Settings;
use crate::sim::{respell_line, respell_value};
use crate::types::{Span, Spread};

/// A respelled time or range.
struct TypedTime {
    text: String,
    allows_range: bool,
}

pub(super) fn in_setting(name: &str, value: &str) -> Option<String> {
    in_text(value, &|value| {
        let respelled = respell_value(value);
        time_in(&respelled).map(|text| TypedTime { text, allows_range: takes_range(name) }).into_iter().collect()
    })
}

pub(super) fn in_line(line: &str) -> Option<String> {
    in_text(line, &times_of_line)
}

fn times_of_line(line: &str) -> Vec<TypedTime> {
    let respelled = respell_line(line);
    let words: Vec<&str> = respelled.iter().map(String::as_str).collect();
    let mut times = Vec::new();
    for (at, word) in words.iter().enumerate() {
        let Some(text) = time_in(word) else { continue };
        let allows_range = match words[..at] {
            // A key or an answer may look like a time.
            [.., "put" | "get" | "delete" | "kv", _] | [.., "answer", _, _] | [.., "because" | "say"] => continue,
            [.., "latency" | "disk", _] => true,
            [.., "set", name] => takes_range(name),
            _ => false,
        };
        times.push(TypedTime { text, allows_range });
    }
    times
}

/// The word without a step number such as `#312`, if it is a time or a range.
fn time_in(word: &str) -> Option<String> {
    let time = word.split('#').next()?;
    time.parse::<Spread>().is_ok().then(|| time.to_string())
}

fn takes_range(setting: &str) -> bool {
    Settings::default().set(setting, "1s..2s").is_ok()
}

/// `find_times` knows which parts of such a text are times.
fn in_text(typed: &str, find_times: &dyn Fn(&str) -> Vec<TypedTime>) -> Option<String> {
    let in_time = |TypedTime { text, allows_range }: &TypedTime| {
        let in_ends = text.split("..").find_map(|end| in_thousands(end).or_else(|| in_joined_units(end)));
        if *allows_range { in_missing_range(text).or(in_ends) } else { in_ends }
    };
    in_minutes(typed, find_times).or_else(|| find_times(typed).iter().find_map(in_time))
}

/// `300m` is more often `300ms` without its last letter than five hours. Respelling hides which name the unit had, so
/// this compares the times of both readings.
fn in_minutes(typed: &str, find_times: &dyn Fn(&str) -> Vec<TypedTime>) -> Option<String> {
    let with_millis = replace_lone_m(typed, "ms");
    if with_millis == typed {
        return None;
    }
    let as_minutes = find_times(&replace_lone_m(typed, "min"));
    let as_millis = find_times(&with_millis);
    let (minutes, millis) = as_minutes.iter().zip(&as_millis).find(|(one, other)| one.text != other.text)?;
    Some(format!("`m` means minutes: write `{}` for milliseconds, or `{}` for minutes", millis.text, minutes.text))
}

/// Replaces each `m` that ends an amount. In `1m30s`, the seconds show that minutes are meant.
fn replace_lone_m(text: &str, unit: &str) -> String {
    let is_digit = |c: char| c.is_ascii_digit();
    let is_lone = |at: usize| {
        let after = &text[at + 1..];
        let continues = after.starts_with(char::is_alphabetic) || after.trim_start().starts_with(is_digit);
        text[..at].trim_end().ends_with(is_digit) && !continues
    };
    let mut replaced = String::new();
    for (at, c) in text.char_indices() {
        if matches!(c, 'm' | 'M') && is_lone(at) {
            replaced.push_str(unit);
        } else {
            replaced.push(c);
        }
    }
    replaced
}

/// Many languages write three thousand as `3.000`. Times that people copy do not count: the command line prints
/// `167.135ms` but never a last zero, and the page shows `1.250 s`.
fn in_thousands(time: &str) -> Option<String> {
    let span: Span = time.parse().ok()?;
    let (whole, rest) = time.split_once('.')?;
    let (fraction, unit) = rest.split_at_checked(3)?;
    let is_round = match unit {
        "ms" => fraction.ends_with('0') || whole.len() == 1,
        "s" | "us" => fraction == "000",
        _ => false,
    };
    (is_round && (1..=3).contains(&whole.len()) && !whole.starts_with('0')).then(|| {
        format!(
            "`{time}` means {span}, because the period is a decimal point: if you meant thousands, write \
             `{whole}{rest}`"
        )
    })
}

/// In `1s,500ms`, the second amount is half a millisecond.
fn in_joined_units(time: &str) -> Option<String> {
    let span: Span = time.parse().ok()?;
    let (at, sign) = time.match_indices([',', '.']).find(|(at, _)| time[..*at].ends_with(char::is_alphabetic))?;
    Some(format!(
        "`{time}` means {span}, because the `{sign}` is a decimal point: write `{}{}` for the sum, or else `{span}`",
        &time[..at],
        &time[at + 1..]
    ))
}

/// Looks for a range with the wrong sign between its ends: `10,20ms`, `10.20ms` or `10:20`.
fn in_missing_range(time: &str) -> Option<String> {
    let span: Span = time.parse().ok()?;
    let numbers = time.trim_end_matches(char::is_alphabetic);
    let unit = if numbers == time { "ms" } else { &time[numbers.len()..] };
    let (before, after) = numbers.split_once([',', '.', ':'])?;
    let first: u64 = before.parse().ok()?;
    let second: u64 = after.parse().ok()?;
    // A period is the usual decimal point, so it is suspect only between two round numbers that make a likely range.
    let is_round = first.is_multiple_of(5) && second.is_multiple_of(10);
    let is_half = after == "50";
    let is_likely_range = is_round && !is_half && first < second && second <= first.saturating_mul(4);
    let is_plain_decimal = numbers.contains('.') && !is_likely_range;
    if after.starts_with('0') || is_plain_decimal {
        return None;
    }
    Some(format!(
        "`{time}` means exactly {span}: write `{}{unit}..{}{unit}` for a range, or else `{span}`",
        first.min(second),
        first.max(second)
    ))
}
