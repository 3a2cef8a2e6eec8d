//! Finds the events among the lines of Jepsen's log: `INFO  jepsen.util - 0 :invoke :cas [1 2]`.
//!
//! A log has many other lines, so a damaged event could pass for one of them. An event has three marks: the number of
//! a process, a type and an operation. A line with two of them is never skipped.

use crate::history::texts::Name;

pub(super) const TYPES: [&str; 4] = [":invoke", ":ok", ":fail", ":info"];

/// What a line of a log is.
pub(super) enum Line<'a> {
    /// The process, the type and the function, which is empty if the line ends before it; and the rest of the line.
    Event([&'a str; 3], &'a str),
    /// Nearly an event, from this part of the line on.
    Damaged(&'a str),
    Other,
}

/// The first word of a text, and what follows it.
fn split(text: &str) -> (&str, &str) {
    let text = text.trim_ascii_start();
    text.split_at(text.bytes().position(|byte| byte.is_ascii_whitespace()).unwrap_or(text.len()))
}

/// Looks at each three words in a row, so that the time grows only with the length of the line.
pub(super) fn read(line: &str) -> Line<'_> {
    let mut process = "";
    let mut from = line;
    let mut after = line;
    loop {
        let (kind, after_kind) = split(after);
        if kind.is_empty() {
            return if has_bare_event(line) { Line::Damaged(line.trim()) } else { Line::Other };
        }
        let (f, rest) = split(after_kind);
        let is_number = !process.is_empty() && process.bytes().all(|byte| byte.is_ascii_digit());
        let is_type = TYPES.contains(&kind);
        // Jepsen also prints maps, with pairs such as `:type :ok :f :read`.
        let is_name = process == ":nemesis" || !process.is_empty() && !process.starts_with([':', '{']);
        if is_type && (is_number || is_name && f.starts_with(':') && f != ":f") {
            return Line::Event([process, kind, f], rest);
        }
        let is_operation = f.starts_with(':') && kind != ":f" && Name::of(f).is_some();
        // The space before or after the type is lost, or has become a letter.
        let ends_with_operation = || kind.rsplit_once(':').is_some_and(|(_, f)| Name::of(f).is_some());
        let is_joined = |known: &&str| {
            kind.ends_with(known) && is_operation || is_number && kind.starts_with(known) && ends_with_operation()
        };
        let is_cut = is_number && f.is_empty() && TYPES.iter().any(|known| known.starts_with(kind));
        if is_number && is_operation || is_cut || TYPES.iter().any(is_joined) {
            return Line::Damaged(from.trim());
        }
        process = kind;
        from = after;
        after = after_kind;
    }
}

/// Whether a number, a type and an operation follow each other, whatever stands between them: `1,ok,read`.
fn has_bare_event(line: &str) -> bool {
    let mut last = ["", ""];
    line.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty()).any(|word| {
        let [process, kind] = std::mem::replace(&mut last, ["", word]);
        last[0] = kind;
        TYPES.iter().any(|known| known[1..] == *kind) && process.parse::<u64>().is_ok() && Name::of(word).is_some()
    })
}

/// Whether a line that is no event of a log is a request in another format. The maps that an analysis prints are
/// indented.
pub(super) fn is_foreign_request(line: &str) -> bool {
    let message = line.split_once("jepsen.util - ").map_or(line, |(_, message)| message);
    message.starts_with('{') && [":invoke", "\"invoke\"", "\"call\""].iter().any(|mark| message.contains(mark))
}

/// The first versions of Knossos print a part of the history again after this, without the prefix of the logger.
pub(super) const REPRINT: &str = "Linearizable prefix was";

pub(super) fn has_no_prefix(line: &str) -> bool {
    TYPES.contains(&split(split(line).1).0)
}

/// Whether a text that is in no other format is a log, even one without any event.
pub(super) fn is_log(text: &str) -> bool {
    text.lines().any(|line| !matches!(read(line), Line::Other) || line.contains("INFO") && line.contains("jepsen"))
}
