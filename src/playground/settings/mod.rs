//! The settings of a run, as names and values in text form.
//!
//! The page's fields, links, scenario files and the command line all set them through [`Settings::set`]. So each
//! setting has one name, one syntax and one set of error messages.

mod environment;
mod given;
mod given_terms;

pub use environment::Environment;
#[cfg(target_arch = "wasm32")]
pub(crate) use given::MAX_TERM;
#[cfg(any(target_arch = "wasm32", feature = "cli"))]
pub(crate) use given_terms::InferredTerms;
pub(super) use given_terms::impossible_terms;

use std::borrow::Cow;
use std::fmt;

use crate::protocol::{ADDED_RULES, FromSizes, ProcessKind, Protocol, ProtocolOption};
use crate::sim::{Refused, Setup};
use crate::types::MAX_CLIENTS;

/// The settings of a run. Settings that are not set have the protocol's default.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Settings {
    /// `raft`, `multi_paxos`, `single_server`, or a protocol that was [added](crate::playground::add).
    pub protocol: String,
    /// The source of all randomness. Equal settings give equal runs.
    pub seed: u64,
    /// The kinds of processes whose number is set, in the order of the protocols: `("num_nodes", 7)`.
    pub sizes: Vec<(&'static str, u64)>,
    /// How many random requests each client sends; none means no limit.
    pub requests_per_client: Option<u64>,
    /// Whether clients send random requests from the start.
    pub traffic: bool,
    /// Whether random requests include deletes.
    pub deletes: Option<bool>,
    /// Whether the cluster starts with the options that production clusters use, instead of those of the paper.
    pub practice: bool,
    /// The options that are set, each with its value, in the order of the protocol's options. Then `overwrite`, which
    /// every protocol has: with `true`, a put replaces the value of its key. By default the store refuses such a put.
    pub options: Vec<(&'static str, String)>,
    /// The names of the injected bugs, separated by spaces.
    pub bug: Option<String>,
    /// The network, disks and clocks, and the initial content of the disks.
    pub environment: Environment,
}

impl Default for Settings {
    fn default() -> Self {
        Settings {
            protocol: "raft".to_string(),
            seed: 1,
            sizes: Vec::new(),
            requests_per_client: None,
            traffic: false,
            deletes: None,
            practice: false,
            options: Vec::new(),
            bug: None,
            environment: Environment::default(),
        }
    }
}

/// Why settings are not valid.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum SettingsError {
    /// No protocol has a setting with this name.
    UnknownName {
        /// The name.
        name: String,
        /// The names that exist, in a list.
        expected: String,
    },
    /// The value of a setting is not possible, or not possible for this protocol.
    InvalidValue {
        /// The name of the setting, or the name of its table: `given.n1` stands for `given.n1.log` too.
        name: String,
        /// What is wrong and what was expected, in one sentence.
        why: String,
    },
}

impl SettingsError {
    pub(super) fn value(name: &str, why: impl Into<String>) -> SettingsError {
        SettingsError::InvalidValue { name: name.to_string(), why: why.into() }
    }
}

impl fmt::Display for SettingsError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            SettingsError::UnknownName { name, expected } => {
                write!(f, "`{name}` is not a setting: expected {expected}")
            }
            SettingsError::InvalidValue { why, .. } => f.write_str(why),
        }
    }
}

impl std::error::Error for SettingsError {}

impl From<SettingsError> for Refused {
    fn from(error: SettingsError) -> Self {
        Refused(error.to_string())
    }
}

/// The clients, which every protocol has.
pub(crate) const CLIENTS: ProcessKind =
    ProcessKind { name: "num_clients", label: "clients", min: 1, max: MAX_CLIENTS, value: 3 };

/// The setting that makes puts overwrite. If a user's protocol has an option of this name, it means only that option.
pub(super) const OVERWRITE: &str = "overwrite";

impl Settings {
    /// The names and values of the settings that the page's form shows. Options and the environment are not among them.
    pub(crate) fn pairs(&self) -> Vec<(&'static str, String)> {
        let mut pairs = vec![("protocol", self.protocol.clone()), ("seed", self.seed.to_string())];
        pairs.extend(self.sizes.iter().map(|(name, size)| (*name, size.to_string())));
        if self.traffic {
            pairs.push(("traffic", "true".to_string()));
        }
        if self.asks_to_overwrite() {
            pairs.push((OVERWRITE, "true".to_string()));
        }
        pairs.extend(self.bug.clone().map(|bug| ("bug", bug)));
        pairs
    }

    pub(super) fn asks_to_overwrite(&self) -> bool {
        self.options.iter().any(|(name, value)| *name == OVERWRITE && value == "true")
    }

    /// The number of processes of a kind, if it is set.
    pub(crate) fn chosen(&self, name: &str) -> Option<u64> {
        self.sizes.iter().find(|(known, _)| *known == name).map(|(_, size)| *size)
    }

    /// The number of processes of a kind, or its default.
    fn size(&self, kind: &ProcessKind) -> Result<u8, SettingsError> {
        let ProcessKind { name, label, min, max, value } = *kind;
        let Some(chosen) = self.chosen(name) else { return Ok(value) };
        u8::try_from(chosen).ok().filter(|size| (min..=max).contains(size)).ok_or_else(|| {
            let why = format!("`{name} = {chosen}` is out of range: expected {min} to {max} {label}");
            SettingsError::value(name, why)
        })
    }

    fn sizes_of(&self, kinds: &[ProcessKind]) -> Result<Vec<u8>, SettingsError> {
        let sizes: Vec<u8> = kinds.iter().map(|kind| self.size(kind)).collect::<Result<_, _>>()?;
        let has_size = |name: &str| name == CLIENTS.name || kinds.iter().any(|kind| kind.name == name);
        // To ignore settings of another protocol would hide a mistake.
        if let Some((name, _)) = self.sizes.iter().find(|(name, _)| !has_size(name)) {
            let expected: Vec<&str> = kinds.iter().map(|kind| kind.name).chain([CLIENTS.name]).collect();
            let why = format!("{} has no setting `{name}`: expected {}", self.protocol, expected.join(", "));
            return Err(SettingsError::value(name, why));
        }
        Ok(sizes)
    }

    /// The setup of a cluster of this protocol.
    ///
    /// # Errors
    ///
    /// If a setting is out of range, or belongs to another protocol.
    pub(crate) fn setup<P: Protocol>(&self) -> Result<Setup<P>, SettingsError>
    where
        P::Config: FromSizes,
    {
        let sizes = self.sizes_of(P::Config::PROCESSES)?;
        let mut setup = Setup::new(self.seed, self.configure::<P>(P::Config::from_sizes(&sizes))?);
        setup.clients = self.size(&CLIENTS)?;
        setup.client.requests = self.requests_per_client;
        setup.client.deletes = self.deletes.unwrap_or(setup.client.deletes);
        if self.asks_to_overwrite() && P::options().iter().all(|option| option.name != OVERWRITE) {
            setup.client.overwrite();
        }
        setup.traffic = self.traffic;
        self.environment_for(P::node_count(&setup.protocol)).apply_to(&mut setup)?;
        Ok(setup)
    }

    /// The environment of a cluster of `count` nodes. Only Raft's rules say which given terms are possible.
    fn environment_for(&self, count: u8) -> Cow<'_, Environment> {
        if self.protocol == "raft" {
            self.environment.with_inferred_terms(count)
        } else {
            Cow::Borrowed(&self.environment)
        }
    }

    /// Applies the preset, the options and the injected bugs.
    fn configure<P: Protocol>(&self, mut config: P::Config) -> Result<P::Config, SettingsError> {
        let mut choose = |name: &str, option: Option<&ProtocolOption<P::Config>>, value: &str| match option {
            Some(option) => option.choose(&mut config, value).map_err(|why| SettingsError::value(name, why)),
            None if name == OVERWRITE => Ok(()),
            None if name == "bug" && !cfg!(feature = "bugs") => {
                Err(SettingsError::value(name, "this needs a build with the cargo feature `bugs`"))
            }
            None => Err(SettingsError::value(name, format!("{} has no setting `{name}`", self.protocol))),
        };
        if self.practice {
            choose("preset", P::preset(), "practice")?;
        }
        // Options that turn on added rules come first, because they can change which values the others accept.
        let option_named = |name: &str| P::options().iter().find(|option| option.name == name);
        let is_added_rule = |name: &str| option_named(name).is_some_and(|option| option.group == ADDED_RULES);
        let added_rules = self.options.iter().filter(|(name, _)| is_added_rule(name));
        let other_options = self.options.iter().filter(|(name, _)| !is_added_rule(name));
        for (name, value) in added_rules.chain(other_options) {
            choose(name, option_named(name), value)?;
        }
        if let Some(bug) = &self.bug {
            choose("bug", P::bug_option(), bug)?;
        }
        Ok(config)
    }
}

/// The top-level entries of a scenario file, one line each. The tables of the environment are printed separately,
/// because in TOML all top-level entries come before the first table.
impl fmt::Display for Settings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "protocol = {}\nseed = {}", TomlString(&self.protocol), self.seed)?;
        for (name, size) in &self.sizes {
            writeln!(f, "{name} = {size}")?;
        }
        if let Some(requests) = self.requests_per_client {
            writeln!(f, "requests_per_client = {requests}")?;
        }
        if self.traffic {
            writeln!(f, "traffic = true")?;
        }
        if let Some(deletes) = self.deletes {
            writeln!(f, "deletes = {deletes}")?;
        }
        if self.practice {
            writeln!(f, "preset = \"practice\"")?;
        }
        if let Some(bug) = &self.bug {
            writeln!(f, "bug = {}", TomlString(bug))?;
        }
        for (name, value) in &self.options {
            let needs_no_quotes = value.parse::<u64>().is_ok() || value.parse::<bool>().is_ok();
            if needs_no_quotes {
                writeln!(f, "{name} = {value}")?;
            } else {
                writeln!(f, "{name} = {}", TomlString(value))?;
            }
        }
        Ok(())
    }
}

/// A text in TOML syntax. A text of several lines gets triple quotes.
pub(crate) struct TomlString<'a>(pub(crate) &'a str);

impl TomlString<'_> {
    /// Whether a character is written as an escape: TOML forbids it, or it would control a terminal.
    pub(crate) fn hides(c: char) -> bool {
        c.is_control()
            || matches!(c, '\u{61c}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
    }
}

impl fmt::Display for TomlString<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let is_long = self.0.contains('\n');
        f.write_str(if is_long { "\"\"\"\n" } else { "\"" })?;
        for c in self.0.chars() {
            match c {
                '"' => f.write_str("\\\"")?,
                '\\' => f.write_str("\\\\")?,
                '\n' => f.write_str("\n")?,
                c if TomlString::hides(c) => write!(f, "\\u{:04X}", u32::from(c))?,
                c => write!(f, "{c}")?,
            }
        }
        f.write_str(if is_long { "\"\"\"" } else { "\"" })
    }
}
