//! The keys, values and clients that a run uses. They tell a slip from a word that is meant as it stands.

use std::collections::BTreeSet;

use super::line_parts::{formulas_of, step_of};
use crate::kv::Command;
use crate::playground::settings::Settings;
use crate::scenario::{Condition, Line};
use crate::sim::{ClientRules, Step};
use crate::types::ClientId;

/// Comparing each word of a very long script with all others would take quadratic time.
const MAX_COMPARED_WORDS: usize = 200;
const SENTENCE_ENDS: [char; 12] = ['.', '!', '?', '…', ',', ';', ':', ')', '。', '！', '？', '．'];

#[derive(Default)]
pub(super) struct Workload {
    pub(super) written_keys: Words,
    /// The keys of gets, deletes and conditions.
    pub(super) read_keys: Words,
    pub(super) values: Words,
    clients: Vec<ClientId>,
    has_traffic: bool,
}

impl Workload {
    pub(super) fn of_run(settings: &Settings, script: &[Line]) -> Workload {
        let mut workload = Workload::default();
        workload.add_step(&Step::Traffic(settings.traffic));
        for (_, disk) in &settings.environment.given {
            for (_, command) in &disk.slots {
                workload.add_command(command);
            }
        }
        for line in script {
            if let Some(step) = step_of(line) {
                workload.add_step(&step);
            }
            for formula in formulas_of(line) {
                if let Condition::Kv(_, key, _) = &formula.plain {
                    workload.read_keys.add(key);
                }
            }
        }
        workload
    }

    pub(super) fn add_step(&mut self, step: &Step) {
        match step {
            Step::Request { client, command, .. } => {
                self.add_command(command);
                if !self.clients.contains(client) {
                    self.clients.push(*client);
                }
            }
            Step::Traffic(true) => {
                self.has_traffic = true;
                for key in &ClientRules::default().keys {
                    self.written_keys.add(key);
                }
            }
            _ => {}
        }
    }

    fn add_command(&mut self, command: &Command) {
        match command {
            // A key with a space is a field of a given state.
            Command::Put { key, value } if !key.contains(' ') => {
                self.written_keys.add(key);
                self.values.add(value);
            }
            Command::Get { key } | Command::Delete { key } => self.read_keys.add(key),
            _ => {}
        }
    }

    /// A key that is both written and read is meant as a key, whatever else it looks like.
    pub(super) fn confirms_key(&self, key: &str) -> bool {
        self.written_keys.contains(key) && self.read_keys.contains(key)
    }

    /// Whether only other values are written. Those of random requests are not known in advance.
    pub(super) fn leaves_out_value(&self, value: &str) -> bool {
        let may_be_random = self.has_traffic && value.starts_with("val_");
        !may_be_random && !self.written_keys.is_empty() && !self.values.contains(value)
    }

    /// Whether only other clients send requests.
    pub(super) fn leaves_out(&self, client: ClientId) -> bool {
        !self.has_traffic && !self.clients.is_empty() && !self.clients.contains(&client)
    }
}

#[derive(Default)]
pub(super) struct Words(BTreeSet<String>);

impl Words {
    fn add(&mut self, word: &str) {
        self.0.insert(word.to_string());
    }

    pub(super) fn contains(&self, word: &str) -> bool {
        self.0.contains(word)
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// If `typed` is missing, the word that differs from it only in the punctuation at its end.
    pub(super) fn repunctuated(&self, typed: &str) -> Option<&str> {
        if self.contains(typed) {
            return None;
        }
        let bare = typed.trim_end_matches(SENTENCE_ENDS);
        let is_same = |word: &&String| word.trim_end_matches(SENTENCE_ENDS) == bare;
        self.0.get(bare).or_else(|| self.0.iter().take(MAX_COMPARED_WORDS).find(is_same)).map(String::as_str)
    }

    /// If `typed` is missing, the word that it is probably a misspelling of.
    pub(super) fn respelled(&self, typed: &str) -> Option<&str> {
        if self.contains(typed) {
            return None;
        }
        let mut words = self.0.iter().take(MAX_COMPARED_WORDS).map(String::as_str);
        self.repunctuated(typed).or_else(|| words.find(|word| is_typo_of(typed, word)))
    }
}

fn is_typo_of(typed: &str, word: &str) -> bool {
    // `x:1` is a key with its value.
    if typed.split_once(':').is_some_and(|(key, _)| key == word) {
        return true;
    }
    let bare = typed.trim_matches(|c: char| !c.is_alphanumeric() && c != '-');
    // Short words and numbered ones, such as `val_1` and `val_2`, differ in one character on purpose.
    let is_long = typed.chars().count() > 3 || word.chars().count() > 3;
    let has_same_digits = typed.bytes().filter(u8::is_ascii_digit).eq(word.bytes().filter(u8::is_ascii_digit));
    bare.eq_ignore_ascii_case(word) || (is_long && has_same_digits && strsim::osa_distance(typed, word) == 1)
}
