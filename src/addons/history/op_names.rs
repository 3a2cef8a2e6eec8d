//! The names of operations, which all formats share.

use super::blanks::is_blank;

/// What a file calls an operation. Read and write are get and put, in the words of a register.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum OpName {
    Get,
    Put,
    Read,
    Write,
    Cas,
    Append,
    Delete,
}

pub(super) const OPS: &str = "get, put, delete, append, read, write or cas";

/// Which names of operations count.
#[derive(Clone, Copy)]
pub(super) enum Vocabulary {
    /// Those of Jepsen, Porcupine and our own format.
    Standard,
    /// Also those of other stores. They are common words, so in a log or from a nemesis they may mean something else.
    WithAliases,
}

const STANDARD_NAMES: [(&str, OpName); 9] = [
    ("get", OpName::Get),
    ("put", OpName::Put),
    ("read", OpName::Read),
    ("write", OpName::Write),
    ("cas", OpName::Cas),
    ("append", OpName::Append),
    ("delete", OpName::Delete),
    ("compareandset", OpName::Cas),
    ("compareandswap", OpName::Cas),
];

/// `insert`, `update` and `add` are missing, because stores disagree on what they do to an existing key.
const ALIASES: [(&str, OpName); 14] = [
    ("set", OpName::Write),
    ("store", OpName::Write),
    ("upsert", OpName::Write),
    ("w", OpName::Write),
    ("r", OpName::Read),
    ("load", OpName::Read),
    ("fetch", OpName::Get),
    ("lookup", OpName::Get),
    ("del", OpName::Delete),
    ("remove", OpName::Delete),
    ("erase", OpName::Delete),
    ("compareexchange", OpName::Cas),
    ("compareandexchange", OpName::Cas),
    ("cmpxchg", OpName::Cas),
];

impl Vocabulary {
    /// Ignores letter case and separators, so `:cas`, `"compare-and-set"` and `CompareAndSwap` are all the same.
    pub(super) fn find(self, typed: &str) -> Option<OpName> {
        let aliases: &[_] = match self {
            Vocabulary::Standard => &[],
            Vocabulary::WithAliases => &ALIASES,
        };
        let (_, name) = STANDARD_NAMES.iter().chain(aliases).find(|(spelling, _)| is_named(typed, spelling))?;
        Some(*name)
    }
}

/// The alias that a name stands for, or `None` if it is a standard name.
pub(super) fn alias(typed: &str) -> Option<&'static str> {
    ALIASES.iter().map(|(spelling, _)| *spelling).find(|spelling| is_named(typed, spelling))
}

fn is_named(typed: &str, spelling: &str) -> bool {
    let is_ignored = |letter: char| matches!(letter, ':' | '"' | '-' | '_') || is_blank(letter);
    typed.chars().filter(|letter| !is_ignored(*letter)).map(|letter| letter.to_ascii_lowercase()).eq(spelling.chars())
}
