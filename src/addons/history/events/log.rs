//! Finds the events among the lines of Jepsen's log: `INFO  jepsen.util - 0 :invoke :cas [1 2]`.
//!
//! A log has many other lines, so a damaged event could pass for one of them. An event has three marks: the number of
//! a process, a type and an operation. A line with two of them is never skipped.

use crate::addons::history::blanks::{self, is_blank, word_length};
use crate::addons::history::op_names::Vocabulary;

const TYPES: [&str; 4] = [":invoke", ":ok", ":fail", ":info"];

/// What a line of a log is.
pub(super) enum Line<'a> {
    /// An event's first three words, and the rest of the line.
    Event(Words<'a>, &'a str),
    /// Nearly an event, from this part of the line on.
    Damaged(&'a str),
    Other,
}

/// Three consecutive words of a line, named for what they are if they begin an event: `0 :invoke :cas`.
#[derive(Clone, Copy)]
pub(super) struct Words<'a> {
    /// Empty if `kind` is the first word of the line.
    pub(super) process: &'a str,
    pub(super) kind: &'a str,
    /// Jepsen's name for the operation. Empty if `kind` is the last word of the line.
    pub(super) f: &'a str,
}

impl Words<'_> {
    fn has_numbered_process(self) -> bool {
        !self.process.is_empty() && self.process.bytes().all(|byte| byte.is_ascii_digit())
    }

    fn is_event(self) -> bool {
        let Words { process, kind, f } = self;
        if !TYPES.contains(&kind) {
            return false;
        }
        if self.has_numbered_process() {
            return true;
        }
        // A process may also have a name. But Jepsen prints maps as well, and `:type :ok :f :read` is not an event.
        let is_part_of_map = process.starts_with([':', '{']) && process != ":nemesis";
        let is_named_process = !process.is_empty() && !is_part_of_map;
        is_named_process && f.starts_with(':') && f != ":f"
    }

    /// Whether words that are not an event still have two of its three marks.
    fn is_damaged_event(self, vocabulary: Vocabulary) -> bool {
        let Words { kind, f, .. } = self;
        let has_process = self.has_numbered_process();
        // In a printed map, the operation follows the key `:f`.
        let has_operation = f.starts_with(':') && kind != ":f" && vocabulary.find(f).is_some();

        // `1 :okay :read`
        let has_damaged_type = has_process && has_operation;
        // `1 :inv`, at the end of the line
        let is_cut_off = has_process && f.is_empty() && TYPES.iter().any(|known| known.starts_with(kind));
        // `1:ok :read`, where the space before the type is lost or has become a letter
        let is_joined_to_process = has_operation && TYPES.iter().any(|known| kind.ends_with(known));
        // `1 :ok:read`, where the same has happened to the space after it
        let is_joined_to_operation = has_process
            && TYPES.iter().any(|known| kind.starts_with(known))
            && kind.rsplit_once(':').is_some_and(|(_, operation)| vocabulary.find(operation).is_some());
        has_damaged_type || is_cut_off || is_joined_to_process || is_joined_to_operation
    }
}

/// The first word of a text, and what follows it. The word is empty if there is none.
fn split_word(text: &str) -> (&str, &str) {
    let text = text.trim_start_matches(is_blank);
    text.split_at(word_length(text, |_| false))
}

/// Finds the first event in a line, whether intact or damaged. The logger's prefix can be anything, so this slides a
/// window of three words over the line, which takes linear time. `vocabulary` has the operations by which a damaged
/// event is recognized.
pub(super) fn read(line: &str, vocabulary: Vocabulary) -> Line<'_> {
    let mut process = "";
    // The line from `process` on, and from the word after it on.
    let mut from_process = line;
    let mut after_process = line;
    loop {
        let (kind, after_kind) = split_word(after_process);
        if kind.is_empty() {
            return if has_bare_event(line, vocabulary) { Line::Damaged(blanks::trim(line)) } else { Line::Other };
        }
        let (f, rest) = split_word(after_kind);
        let words = Words { process, kind, f };
        if words.is_event() {
            return Line::Event(words, rest);
        }
        if words.is_damaged_event(vocabulary) {
            return Line::Damaged(blanks::trim(from_process));
        }
        process = kind;
        from_process = after_process;
        after_process = after_kind;
    }
}

/// Whether a number, a type and an operation follow each other, whatever stands between them: `1,ok,read`.
fn has_bare_event(line: &str, vocabulary: Vocabulary) -> bool {
    let mut process = "";
    let mut kind = "";
    for word in line.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty()) {
        let is_type = TYPES.iter().any(|known| known.strip_prefix(':') == Some(kind));
        if is_type && process.parse::<u64>().is_ok() && vocabulary.find(word).is_some() {
            return true;
        }
        process = kind;
        kind = word;
    }
    false
}

/// Whether a line that is no event of a log is a request in another format. The maps that an analysis prints are
/// indented.
pub(super) fn is_foreign_request(line: &str) -> bool {
    let message = line.split_once("jepsen.util - ").map_or(line, |(_, message)| message);
    message.starts_with('{') && [":invoke", "\"invoke\"", "\"call\""].iter().any(|mark| message.contains(mark))
}

/// A line that Jepsen prints before or after the requests of a test, and never among them.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Marker {
    Start,
    End,
}

/// How the messages of the logger `jepsen.core` begin.
const CORE_MARKERS: [(&str, Marker); 7] = [
    ("Test version", Marker::Start),
    ("Command line", Marker::Start),
    ("Running test", Marker::Start),
    ("Relative time begins now", Marker::Start),
    ("Run complete", Marker::End),
    ("Analyzing", Marker::End),
    ("Analysis complete", Marker::End),
];

/// The last words of a test, which may also stand in a line of their own.
const VERDICTS: [&str; 3] = ["Everything looks good!", "Analysis invalid!", "Errors occurred during analysis"];

/// The marker in a line that is no event. The log also has the output of the nodes, which may use the same words, so
/// the logger counts, too.
pub(super) fn marker(line: &str) -> Option<Marker> {
    let core_message = line.split_once("jepsen.core").map(|(_, rest)| rest);
    let is_separator = |letter: char| is_blank(letter) || matches!(letter, ':' | '-' | ']' | '|');
    let message = core_message.map_or(blanks::trim(line), |message| message.trim_start_matches(is_separator));
    let begins_with = |phrase: &str| {
        let letters = message.chars().map(|letter| if is_blank(letter) { ' ' } else { letter });
        letters.take(phrase.len()).eq(phrase.chars())
    };
    if VERDICTS.into_iter().any(begins_with) {
        return Some(Marker::End);
    }
    core_message?;
    CORE_MARKERS.into_iter().find(|(phrase, _)| begins_with(phrase)).map(|(_, marker)| marker)
}

/// The first versions of Knossos print a part of the history again after this, without the prefix of the logger.
pub(super) const REPRINT: &str = "Linearizable prefix was";

/// Whether the line begins directly with an event, so that its second word is a type.
pub(super) fn is_event_without_prefix(line: &str) -> bool {
    let (_process, rest) = split_word(line);
    let (kind, _) = split_word(rest);
    TYPES.contains(&kind)
}

/// Whether a text that is in no other format is a log, even one without any event.
pub(super) fn is_log(text: &str) -> bool {
    let is_from_jepsen = |line: &str| line.contains("INFO") && line.contains("jepsen");
    text.lines().any(|line| !matches!(read(line, Vocabulary::Standard), Line::Other) || is_from_jepsen(line))
}
