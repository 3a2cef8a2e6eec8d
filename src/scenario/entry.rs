//! An entry of a scenario file, and errors in it.

use std::ops::Range;

/// A name with its value.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Entry {
    /// The name. In a table it starts with the name of the table: `network.loss`.
    pub name: String,
    /// The value as a text.
    pub value: String,
    /// Whether the value was a string in the file, and not a number, `true` or `false`.
    pub is_text: bool,
}

/// An error in the entries of a file.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct EntryError {
    /// The index of the entry. `None` if the error is not in a single entry.
    pub entry: Option<usize>,
    /// The part of the entry that is wrong.
    pub location: ErrorLocation,
    /// What is wrong and what was expected, in one sentence.
    pub why: String,
}

/// A part of an entry.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum ErrorLocation {
    /// The name.
    Name,
    /// The value.
    Value,
    /// A line of a script: these bytes of the value.
    Line(Range<usize>),
}

impl EntryError {
    pub(super) fn new(entry: usize, location: ErrorLocation, why: impl Into<String>) -> EntryError {
        EntryError { entry: Some(entry), location, why: why.into() }
    }
}
