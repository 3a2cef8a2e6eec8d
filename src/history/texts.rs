//! What the readers of all formats share: the names of operations, and one copy of each key and value.

use std::collections::HashMap;

use super::json::Json;
use crate::types::Text;

#[derive(Default)]
pub(super) struct Texts {
    /// Each text with the ways in which the file writes it: two bits for each [`Use`], with and without quotation
    /// marks.
    all: HashMap<Text, u8>,
    /// The first key or value that stands both with and without quotation marks, such as `1` and `"1"`.
    pub(super) ambiguous: Option<Text>,
    /// Whether such a text keeps its quotation marks.
    pub(super) keeps_apart: bool,
}

#[derive(Clone, Copy)]
pub(super) enum Use {
    Key = 0,
    Value = 2,
}

impl Texts {
    pub(super) fn share(&mut self, text: &str) -> Text {
        self.share_with(text, 0).0
    }

    /// The shared text, and all ways in which it is written, once these are added.
    fn share_with(&mut self, text: &str, ways: u8) -> (Text, u8) {
        let (shared, known) = self
            .all
            .get_key_value(text)
            .map_or_else(|| (text.into(), None), |(text, known)| (text.clone(), Some(*known)));
        let all = known.unwrap_or(0) | ways;
        if known != Some(all) {
            self.all.insert(shared.clone(), all);
        }
        (shared, all)
    }

    /// The shared `text` of a key or a value that the file has in this `form`.
    pub(super) fn share_typed(&mut self, form: Json<'_>, text: &str, usage: Use) -> Text {
        let is_quoted = form.0.starts_with('"');
        let (shared, ways) = self.share_with(text, 1 << (usage as u8 + u8::from(is_quoted)));
        if ways >> usage as u8 & 0b11 != 0b11 {
            return shared;
        }
        self.ambiguous.get_or_insert_with(|| shared.clone());
        if self.keeps_apart && is_quoted { self.share(&format!("\"{text}\"")) } else { shared }
    }

    /// For a second pass over the same file.
    pub(super) fn keeping_apart(self) -> Texts {
        Texts { keeps_apart: true, ..self }
    }
}

/// What a file calls an operation. Read and write are get and put, in the words of a register.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Name {
    Get,
    Put,
    Read,
    Write,
    Cas,
    Append,
    Delete,
}

pub(super) const OPS: &str = "get, put, delete, append, read, write or cas";

impl Name {
    /// Only letters count, in any case: `:cas`, `"compare-and-set"`, `CompareAndSwap`.
    pub(super) fn of(typed: &str) -> Option<Name> {
        use Name::*;
        let letters = || typed.bytes().filter(|byte| !b" :\"-_".contains(byte)).map(|byte| byte.to_ascii_lowercase());
        let names = ["get", "put", "read", "write", "cas", "append", "delete", "compareandset", "compareandswap"];
        let place = names.iter().position(|name| letters().eq(name.bytes()))?;
        Some([Get, Put, Read, Write, Cas, Append, Delete, Cas, Cas][place])
    }
}
