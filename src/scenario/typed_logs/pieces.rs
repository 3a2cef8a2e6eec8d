//! Cuts a text into pieces that each hold at most one log. Usually a piece is a line, but a line can hold several logs,
//! as `1 / 2` and `[[1], [2]]` do, and a list can span several lines.

use std::ops::RangeInclusive;

use super::markup;
use super::name::is_server_name;
use super::words::{CLOSING, OPENING, has_digit, has_letter, is_gap, numbers_in};

pub(super) struct Piece {
    pub(super) lines: RangeInclusive<usize>,
    pub(super) text: String,
}

pub(super) fn cut(text: &str) -> Vec<Piece> {
    let lines = join_lists(text);
    // If several lines have slashes, these may as well separate entries. They then stay, and are reported.
    let slashes_separate_logs = lines.iter().filter(|line| has_slash_between_logs(&line.text)).count() == 1;
    let mut pieces = Vec::new();
    for Piece { lines, text } in &lines {
        let parts = if slashes_separate_logs && has_slash_between_logs(text) {
            text.split('/').map(|part| if part.trim().is_empty() { "-" } else { part }).collect()
        } else {
            split_lists(text).unwrap_or_else(|| split_before_names(text))
        };
        for part in parts {
            pieces.push(Piece { lines: lines.clone(), text: part.to_string() });
        }
    }
    pieces
}

/// The lines without their markup. A list that was printed over several lines becomes one piece.
fn join_lists(text: &str) -> Vec<Piece> {
    let mut pieces: Vec<Piece> = Vec::new();
    let mut is_in_list = false;
    for (line, typed) in (1..).zip(text.lines()) {
        let text = markup::strip(typed);
        let is_in_list_after = match text.rfind(is_bracket) {
            Some(last) => text[last..].starts_with(OPENING),
            None => is_in_list,
        };
        match pieces.last_mut() {
            Some(list) if is_in_list && continues(&list.text, &text) => {
                list.lines = *list.lines.start()..=line;
                list.text = std::mem::take(&mut list.text) + " " + text.trim();
            }
            _ => pieces.push(Piece { lines: line..=line, text }),
        }
        is_in_list = is_in_list_after;
    }
    pieces
}

fn is_bracket(c: char) -> bool {
    OPENING.contains(&c) || CLOSING.contains(&c)
}

fn continues(list: &str, line: &str) -> bool {
    let awaits_term = list.trim_end().ends_with([',', '[', '{']);
    let has_only_terms = has_digit(line) && !has_letter(line) && !line.contains([':', '[', '{', '(']);
    (awaits_term && has_only_terms) || line.trim_start().starts_with(CLOSING)
}

/// `1/2` doesn't count, because it may be a pair of an index and a term.
fn has_slash_between_logs(line: &str) -> bool {
    let has_pair = line
        .as_bytes()
        .windows(3)
        .any(|three| three[1] == b'/' && !three[0].is_ascii_whitespace() && three[2].is_ascii_alphanumeric());
    // In `Server / index`, the corner of a table, no log ends before the slash.
    let follows_log = line.rsplit_once('/').is_some_and(|(before, _)| has_digit(before) || !has_letter(line));
    // A slash at either end may or may not stand for an empty log.
    let is_at_end = line.trim_start().starts_with('/') || line.trim_end().ends_with('/');
    follows_log && !has_pair && !is_at_end
}

/// Splits `logs = [[1], [1, 2]]` or `{"S1": [1], "S2": [1, 2]}` after each inner list. `None` if the line is not such a
/// collection of logs.
fn split_lists(line: &str) -> Option<Vec<&str>> {
    let inside = inside_outer_list(line);
    let mut rest = inside.unwrap_or(line);
    let mut lists = Vec::new();
    while let Some(end) = end_of_first_list(rest) {
        let (list, after) = rest.split_at(end);
        lists.push(list.trim_start_matches(is_gap));
        rest = after;
    }
    let (first, later) = lists.split_first()?;
    if !rest.chars().all(|c| is_gap(c) || CLOSING.contains(&c)) {
        return None;
    }

    let is_named = |list: &str| has_letter(list) || list.contains(':');
    if is_named(first) {
        return later.iter().all(|list| is_named(list)).then_some(lists);
    }
    let has_outer_list = inside.is_some() || rest.contains(CLOSING);
    let are_boxes = !has_outer_list && !line.contains(',') && lists.iter().all(|list| numbers_in(list).len() <= 1);
    let may_be_pairs = !later.is_empty() && lists.iter().all(|list| numbers_in(list).len() == 2);
    if are_boxes {
        // `[1] [1] [2]` draws the entries of one log.
        None
    } else if may_be_pairs {
        // Left whole, they are reported as pairs.
        Some(vec![inside.unwrap_or(line)])
    } else {
        Some(lists)
    }
}

/// What follows `logs = [` in `logs = [[1], [2]]`. The list of a single server, as in `S1: [[1], [2]]`, doesn't count.
fn inside_outer_list(line: &str) -> Option<&str> {
    let inner = line[..line.find(CLOSING)?].rfind(OPENING)?;
    let outer = line[..inner].rfind(OPENING)?;
    let before = &line[..outer];
    let name = before.split([':', '=']).next().unwrap_or_default();
    (!has_digit(before) && !is_server_name(name)).then(|| &line[outer + 1..])
}

/// The end of the first list of numbers. Parentheses enclose pairs more often than logs, so they make no list.
fn end_of_first_list(text: &str) -> Option<usize> {
    let end = text.find([']', '}'])?;
    let start = text[..end].rfind(['[', '{'])?;
    let is_subscript = text[..start].ends_with(char::is_alphanumeric);
    (!is_subscript && !has_letter(&text[start..end])).then_some(end + 1)
}

/// Splits `S1: 1 1; S2: 1` before each name.
fn split_before_names(line: &str) -> Vec<&str> {
    let inside_map = line.trim().strip_prefix('{').and_then(|rest| rest.strip_suffix('}'));
    let line = inside_map.filter(|inside| inside.contains(':')).unwrap_or(line);
    let mut parts = Vec::new();
    let mut start = 0;
    let mut end = 0;
    let mut has_name = false;
    for cell in line.split_inclusive([',', ';']) {
        let name = cell.split_once([':', '=']).map(|(name, _)| name);
        if has_name && name.is_some_and(|name| has_letter(name) && is_server_name(name)) {
            parts.push(&line[start..end]);
            start = end;
        }
        has_name |= name.is_some();
        end += cell.len();
    }
    parts.push(&line[start..]);
    parts
}
