//! What the readers of all formats share: the names of operations, and one copy of each key and value.

use std::collections::HashSet;

use crate::types::Text;

#[derive(Default)]
pub(super) struct Texts(HashSet<Text>);

impl Texts {
    pub(super) fn share(&mut self, text: &str) -> Text {
        self.0.get(text).cloned().unwrap_or_else(|| {
            let text = Text::from(text);
            self.0.insert(text.clone());
            text
        })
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
