//! Notices when two spellings are read as one value, key, client or operation.
//!
//! A program nearly always prints the same thing in the same way. So if a file has both `0e12` and `0e34`, they are
//! more likely two hashes than two zeros, and taking them for equal could hide a stale read.

use std::collections::HashMap;

use super::op_names::{self, OpName};
use super::scalar::Role;
use crate::types::excerpt;

/// Further clashes are only counted.
const MAX_LISTED: usize = 3;

#[derive(Default)]
pub(super) struct Spellings {
    /// The line that is being read.
    pub(super) line: usize,
    /// For each [`Role`].
    scalars: [FirstSpellings; 2],
    clients: FirstSpellings,
    operations: FirstSpellings,
    clashes: Vec<Clash>,
    unlisted_clashes: usize,
}

struct Clash {
    line: usize,
    sentence: String,
}

/// The first spelling of each meaning, or `None` once a second one has been reported.
#[derive(Default)]
struct FirstSpellings(HashMap<Box<str>, Option<Box<str>>>);

impl FirstSpellings {
    /// Returns the earlier spelling if it clashes with this one, but only once for each meaning.
    fn add(&mut self, meaning: &str, form: &str, is_clash: impl Fn(&str) -> bool) -> Option<Box<str>> {
        let Some(first) = self.0.get_mut(meaning) else {
            self.0.insert(meaning.into(), Some(form.into()));
            return None;
        };
        first.take_if(|first| **first != *form && is_clash(first))
    }
}

/// Drivers often return a number in another type than it was written in: `1` comes back as `1N`, `1M` or `1.0`.
fn without_number_type(form: &str) -> &str {
    let number = form.trim_end_matches(['N', 'M']);
    number.strip_suffix(".0").unwrap_or(number)
}

impl Spellings {
    pub(super) fn add_scalar(&mut self, role: Role, meaning: &str, form: &str) {
        let is_clash = |earlier: &str| without_number_type(earlier) != without_number_type(form);
        let Some(earlier) = self.scalars[role as usize].add(meaning, form, is_clash) else { return };
        let noun = if role == Role::Key { "key" } else { "value" };
        self.add_clash(form, &earlier, noun, "spell them alike, or as distinct strings if they differ");
    }

    pub(super) fn add_client(&mut self, meaning: &str, form: &str) {
        let Some(earlier) = self.clients.add(meaning, form, |_| true) else { return };
        self.add_clash(form, &earlier, "client", "spell them alike, or give them distinct numbers if they differ");
    }

    /// A workload with both `read` and `load` probably means something else by `load`.
    pub(super) fn add_operation(&mut self, name: OpName, typed: &str) {
        let meaning = match name {
            OpName::Get | OpName::Read => "read",
            OpName::Put | OpName::Write => "write",
            OpName::Cas => "cas",
            OpName::Append => "append",
            OpName::Delete => "delete",
        };
        let typed = typed.trim_start_matches(':');
        let is_clash = |earlier: &str| op_names::alias(earlier) != op_names::alias(typed);
        let Some(earlier) = self.operations.add(meaning, typed, is_clash) else { return };
        self.add_clash(typed, &earlier, "operation", "use one name if that is right");
    }

    fn add_clash(&mut self, form: &str, earlier: &str, noun: &str, advice: &str) {
        if self.clashes.len() == MAX_LISTED {
            self.unlisted_clashes += 1;
            return;
        }
        let form = excerpt(form);
        let earlier = excerpt(earlier);
        let sentence = format!("`{form}` and the earlier `{earlier}` are read as the same {noun}: {advice}");
        self.clashes.push(Clash { line: self.line, sentence });
    }

    pub(super) fn warnings(&self, name: &str) -> Vec<String> {
        let mut warnings: Vec<String> =
            self.clashes.iter().map(|Clash { line, sentence }| format!("{name}:{line}: {sentence}")).collect();
        if self.unlisted_clashes > 0 {
            warnings
                .push(format!("{name}: besides these pairs of spellings, the file has {} more", self.unlisted_clashes));
        }
        warnings
    }
}
