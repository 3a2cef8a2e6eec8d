//! Turns the entries of a scenario file, names with values, into a [`Scenario`].
//!
//! This module knows no file format: entries come from the TOML of `file.rs`, or from a program that calls the wasm
//! package.

use std::borrow::Cow;
use std::ops::Range;

use crate::playground;
use crate::playground::settings::{Settings, SettingsError};
use crate::playground::timeline::Moment;
use crate::scenario::former_committed::{COMMITTED_FOR_GOOD, keep_former_committed};
use crate::scenario::{DEFAULT_REQUESTS, Entry, EntryError, ErrorLocation, Line, Scenario, Validator, format};
use crate::sim::respell_value;
use crate::types::{NodeId, did_you_mean, fold_name};

/// The names of a file that are no settings.
pub(super) const NAMES: [&str; 9] =
    ["format", "title", "keywords", "story", "opens_at", "opens_hash", "length", "hash", "script"];
/// The settings that this module looks for.
const SETTINGS: [&str; 3] = ["protocol", "seed", "traffic"];
const MAX_SCRIPT_LINES: usize = 200_000;
/// The longest title, in bytes.
const MAX_TITLE: usize = 10_000;
/// The longest story, in bytes.
const MAX_STORY: usize = 1_000_000;
/// The longest value of a setting other than a given log, in bytes.
const MAX_SETTING: usize = 10_000;

struct Reader<'a> {
    entries: &'a [Entry],
    scenario: Scenario,
    /// The index of the entry `script`.
    script: Option<usize>,
    /// The value of `traffic`, if the file has it.
    traffic: Option<bool>,
}

impl Scenario {
    /// The scenario in each format that the entries can have, the most likely first. There is at least one.
    pub(crate) fn candidates(entries: &[Entry], default_format: u64) -> Result<Vec<Scenario>, EntryError> {
        let entries = &*respell_entries(entries)?;
        let formats = format::possible_formats(entries, default_format)?;

        // The settings of an unknown protocol would be refused for the wrong reason.
        if let Some(index) = entries.iter().position(|entry| entry.name == "protocol") {
            let error = |why: SettingsError| EntryError::new(index, ErrorLocation::Value, why.to_string());
            let mut settings = Settings::default();
            settings.set("protocol", &entries[index].value).map_err(error)?;
            playground::card(&settings.protocol).map_err(error)?;
        }

        let mut candidates = Vec::new();
        let mut first_error = None;
        for format in formats {
            match Reader::read_all(entries, format) {
                Ok(scenario) => candidates.push(scenario),
                Err(error) => first_error = first_error.or(Some(error)),
            }
        }
        // An error only rules out one format, and is reported only if no format is left.
        match first_error {
            Some(error) if candidates.is_empty() => Err(error),
            _ => Ok(candidates),
        }
    }
}

impl Reader<'_> {
    /// The scenario that the entries describe if they are in this format.
    fn read_all(entries: &[Entry], format: u64) -> Result<Scenario, EntryError> {
        let mut reader = Reader { entries, scenario: Scenario::default(), script: None, traffic: None };
        for (index, entry) in entries.iter().enumerate() {
            if let Err(error) = reader.read(index, entry) {
                // If the entry is only below the wrong table, saying so helps more than the error that it causes.
                return Err(match misplaced(&entry.name) {
                    Some(why) => EntryError::new(index, ErrorLocation::Name, why),
                    None => error,
                });
            }
        }
        reader.finish(format)
    }

    /// Stores one entry. The script is only noted here, since parsing it needs all the settings.
    fn read(&mut self, index: usize, entry: &Entry) -> Result<(), EntryError> {
        let name = &*entry.name;
        let value_error = |why: String| EntryError::new(index, ErrorLocation::Value, why);
        let limit = max_bytes(name);
        if entry.value.len() > limit {
            return Err(value_error(format!(
                "`{name}` is too large ({} bytes): the limit is {limit}",
                entry.value.len()
            )));
        }

        let hash = || {
            let text = &entry.value;
            let hash = Some(text).filter(|text| text.len() == 16).and_then(|text| u64::from_str_radix(text, 16).ok());
            hash.map(Some).ok_or_else(|| value_error(format!("invalid hash `{text}`: expected 16 hexadecimal digits")))
        };
        let moment = || {
            let respelt = |_| respell_value(&entry.value).parse();
            entry.value.parse::<Moment>().or_else(respelt).map(Some).map_err(value_error)
        };

        match name {
            "title" => self.scenario.title.clone_from(&entry.value),
            "story" => self.scenario.story.clone_from(&entry.value),
            // Only the search of the page uses keywords, and the format was read first.
            "keywords" | "format" => {}
            "script" if entry.value.split_terminator('\n').nth(MAX_SCRIPT_LINES).is_some() => {
                return Err(value_error(format!("the script is too long: the limit is {MAX_SCRIPT_LINES} lines")));
            }
            "script" => self.script = Some(index),
            "length" => self.scenario.length = moment()?,
            "opens_at" => self.scenario.opens_at = moment()?,
            "opens_hash" => self.scenario.opens_hash = hash()?,
            "hash" => self.scenario.hash = hash()?,
            _ => self.read_setting(index, entry)?,
        }
        Ok(())
    }

    fn read_setting(&mut self, index: usize, entry: &Entry) -> Result<(), EntryError> {
        let name = &*entry.name;
        self.scenario.settings.set(name, &entry.value).map_err(|error| match error {
            SettingsError::UnknownName { name: setting, .. } => {
                EntryError::new(index, ErrorLocation::Name, unknown_name(name, &setting))
            }
            SettingsError::InvalidValue { why, .. } => EntryError::new(index, ErrorLocation::Value, why),
        })?;
        if name == "traffic" {
            self.traffic = Some(self.scenario.settings.traffic);
        }
        Ok(())
    }

    /// Fills in the defaults, validates the settings together, and parses the script.
    fn finish(mut self, format: u64) -> Result<Scenario, EntryError> {
        let settings = &mut self.scenario.settings;
        format::turn_off_later_rules(settings, format);
        if format < format::INFERRED_TERMS {
            playground::keep_default_terms(settings);
        }

        let has_default_traffic =
            self.script.is_none() && self.traffic.is_none() && settings.requests_per_client.is_none();
        settings.traffic = self.traffic.unwrap_or(has_default_traffic || settings.requests_per_client.is_some());
        if has_default_traffic {
            settings.requests_per_client = Some(DEFAULT_REQUESTS);
        }

        let settings = &self.scenario.settings;
        playground::validate(settings).map_err(|error| self.locate(&error))?;
        let card = playground::card(&settings.protocol).map_err(|error| self.locate(&error))?;

        if let Some(index) = self.script {
            let is_saved = self.scenario.opens_at.is_some();
            let mut validator = Validator::new(settings, &card, is_saved).map_err(|error| self.locate(&error))?;
            for (bytes, text) in script_lines(&self.entries[index].value) {
                let line = Line::read(text, &card, &mut |line| validator.check_line(line))
                    .map_err(|why| EntryError::new(index, ErrorLocation::Line(bytes), why))?;
                // Empty lines and comments are `None`.
                self.scenario.script.extend(line);
            }
        }
        if format < COMMITTED_FOR_GOOD {
            self.scenario.script.iter_mut().for_each(|line| keep_former_committed(line, card.words.protocol));
        }
        Ok(self.scenario)
    }

    /// Finds the entry that an error of the settings is about: the entry with this name, or in this table.
    fn locate(&self, error: &SettingsError) -> EntryError {
        let (SettingsError::UnknownName { name, .. } | SettingsError::InvalidValue { name, .. }) = error;
        let is_meant = |entry: &Entry| {
            let typed = fold_name(&Settings::respell_name(&entry.name));
            let name = fold_name(name);
            typed.strip_prefix(&name).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
        };
        let entry = self.entries.iter().position(is_meant);
        EntryError { entry, location: ErrorLocation::Value, why: error.to_string() }
    }
}

/// The longest value that an entry can have, in bytes.
fn max_bytes(name: &str) -> usize {
    match name {
        "title" => MAX_TITLE,
        "story" => MAX_STORY,
        // The script is limited by its lines.
        "script" => usize::MAX,
        _ if name.ends_with(".log") => usize::MAX,
        _ => MAX_SETTING,
    }
}

/// Each line of a script without the spaces around it, with its bytes.
pub(super) fn script_lines(script: &str) -> impl Iterator<Item = (Range<usize>, &str)> {
    script.split('\n').scan(0, |offset, line| {
        let start = *offset + line.len() - line.trim_start().len();
        *offset += line.len() + 1;
        Some((start..start + line.trim().len(), line.trim()))
    })
}

/// The entries with `Title` as `title`. [`Settings::set`] does this for the names that only it needs.
fn respell_entries(entries: &[Entry]) -> Result<Cow<'_, [Entry]>, EntryError> {
    let mut respelt = Cow::Borrowed(entries);
    let mut names = Vec::new();
    for (index, entry) in entries.iter().enumerate() {
        let folded = fold_name(&Settings::respell_name(&entry.name));
        let known = NAMES.iter().chain(&SETTINGS).find(|name| fold_name(name) == folded);
        if let Some(name) = known.filter(|name| **name != entry.name) {
            respelt.to_mut()[index].name = (*name).to_string();
        }
        names.push((folded, index));
    }

    // Sorting puts the spellings of one name next to each other, in the order of the file.
    names.sort_unstable();
    let conflicts = names.windows(2).filter_map(|pair| {
        let [(name, earlier), (next_name, later)] = pair else { return None };
        let is_spelled_differently = entries[*earlier].name != entries[*later].name;
        (name == next_name && is_spelled_differently).then_some((*later, &entries[*earlier].name))
    });
    if let Some((index, first)) = conflicts.min() {
        let why = format!("`{}` and `{first}` are the same setting: remove one of them", entries[index].name);
        return Err(EntryError::new(index, ErrorLocation::Name, why));
    }
    Ok(respelt)
}

fn is_known(name: &str) -> bool {
    NAMES.iter().any(|known| fold_name(known) == fold_name(name))
        || !matches!(Settings::default().set(name, ""), Err(SettingsError::UnknownName { .. }))
}

/// Why an entry was refused, if that is because it stands below the wrong table.
fn misplaced(name: &str) -> Option<String> {
    let plain = Settings::respell_name(name);
    // These two tables take every name for that of a node.
    if is_known(name) && !plain.starts_with("disk.") && !plain.starts_with("clocks.") {
        return None;
    }
    if plain.starts_with("disk.") && plain.ends_with(".latency") {
        return Some(
            "below `[disk]`, a latency is named after its node: write `all` or a node such as `n3`".to_string(),
        );
    }
    let node = plain.split(['.', '-', '>']).find_map(|part| part.parse::<NodeId>().ok());
    name.match_indices('.').find_map(|(at, _)| {
        let table = &name[..at];
        let own = &name[at + 1..];
        let loses_node = node.is_some() && !own.contains('.') && !NAMES.contains(&own);
        let scope = if loses_node { ", where it applies to all nodes" } else { "" };
        let place = if is_known(own) {
            format!("above the first table{scope}")
        } else if is_known(&format!("network.{own}")) {
            format!("below `[network]`{scope}")
        } else if is_known(&format!("given.n1.{own}")) {
            format!("below a node's table header, such as `[given.{}]`", node.unwrap_or(NodeId(1)))
        } else {
            return None;
        };
        Some(format!("`{own}` is below `[{table}]`, so TOML treats it as part of that table: move it {place}"))
    })
}

/// Completes the error about an unknown setting with the other names that a file can have. `name` is as the file has
/// it, and `setting` as the settings have read it.
fn unknown_name(name: &str, setting: &str) -> String {
    let path: Vec<&str> = setting.split('.').collect();
    if let ["given", _node, _field] = path[..]
        && let Some((_, own)) = name.rsplit_once('.')
    {
        let advice = match fold_name(own).as_str() {
            "lastincludedindex" | "lastincludedterm" => "write the index and the term as `snapshot = \"6 term 2\"`",
            "lastapplied" => "a node starts with all entries up to its `commit` applied",
            "nextindex" | "matchindex" | "role" | "state" => "every node starts as a follower",
            _ => "expected term, vote, log, commit, members or snapshot",
        };
        let similar = did_you_mean(own, ["term", "vote", "log", "commit", "members", "snapshot"]);
        return format!("cannot set `{own}` in a node's initial state: {advice}{similar}");
    }
    SettingsError::unknown_name(setting, &NAMES).to_string()
}
