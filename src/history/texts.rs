//! What the readers of all formats share: the names of operations, and one copy of each key and value.

use std::collections::HashMap;

use super::json::Json;
use crate::types::Text;

/// Keeps one copy of each key and value, and notices if a file writes one both with and without quotation marks.
#[derive(Default)]
pub(super) struct Interner {
    /// Each text, with a set of [`Role::spelling_bit`]s for the ways in which the file has written it so far.
    spellings: HashMap<Text, u8>,
    /// The first key or value that appears both with and without quotation marks, such as `1` and `"1"`.
    pub(super) ambiguous: Option<Text>,
    /// Whether the quoted form of an ambiguous text keeps its quotation marks, and so differs from the bare form.
    pub(super) keeps_apart: bool,
}

/// What a text is used as. The key `1` and the value `"1"` are never compared, so they are not ambiguous.
#[derive(Clone, Copy)]
pub(super) enum Role {
    Key,
    Value,
}

#[derive(Clone, Copy, PartialEq)]
enum Spelling {
    Bare,
    Quoted,
}

impl Role {
    fn spelling_bit(self, spelling: Spelling) -> u8 {
        match (self, spelling) {
            (Role::Key, Spelling::Bare) => 0b0001,
            (Role::Key, Spelling::Quoted) => 0b0010,
            (Role::Value, Spelling::Bare) => 0b0100,
            (Role::Value, Spelling::Quoted) => 0b1000,
        }
    }
}

impl Interner {
    /// Interns a text that does not come from the file, and so has no spelling.
    pub(super) fn intern(&mut self, text: &str) -> Text {
        let (interned, _) = self.add_spellings(text, 0);
        interned
    }

    /// Interns `text`, which is the content of `form`, and records whether the file has put it in quotation marks.
    pub(super) fn intern_form(&mut self, form: Json<'_>, text: &str, role: Role) -> Text {
        let spelling = if form.0.starts_with('"') { Spelling::Quoted } else { Spelling::Bare };
        let (interned, seen) = self.add_spellings(text, role.spelling_bit(spelling));
        let both = role.spelling_bit(Spelling::Bare) | role.spelling_bit(Spelling::Quoted);
        let is_ambiguous = (seen & both) == both;
        if !is_ambiguous {
            return interned;
        }
        self.ambiguous.get_or_insert_with(|| interned.clone());
        if self.keeps_apart && spelling == Spelling::Quoted { self.intern(&format!("\"{text}\"")) } else { interned }
    }

    /// Returns the interned text, and all its spellings including the new ones.
    fn add_spellings(&mut self, text: &str, new: u8) -> (Text, u8) {
        let (interned, known) = match self.spellings.get_key_value(text) {
            Some((interned, known)) => (interned.clone(), Some(*known)),
            None => (text.into(), None),
        };
        let all = known.unwrap_or(0) | new;
        if known != Some(all) {
            self.spellings.insert(interned.clone(), all);
        }
        (interned, all)
    }

    /// Prepares a second pass over the same file. The spellings are kept, so that this pass knows from the first line
    /// on which texts are ambiguous.
    pub(super) fn keeping_apart(self) -> Interner {
        Interner { keeps_apart: true, ..self }
    }
}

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

impl OpName {
    /// Ignores letter case and separators, so `:cas`, `"compare-and-set"` and `CompareAndSwap` are all the same.
    pub(super) fn parse(typed: &str) -> Option<OpName> {
        const NAMES: [(&str, OpName); 9] = [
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
        const IGNORED: &[u8] = b" :\"-_";
        let letters = || typed.bytes().filter(|byte| !IGNORED.contains(byte)).map(|byte| byte.to_ascii_lowercase());
        let (_, name) = NAMES.iter().find(|(spelling, _)| letters().eq(spelling.bytes()))?;
        Some(*name)
    }
}
