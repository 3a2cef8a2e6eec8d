//! The settings of a run, as names and values in text form.
//!
//! The page's fields, links, scenario files and the command line all set them through [`Settings::set`]. So each
//! setting has one name, one syntax and one set of error messages.

mod environment;

pub use environment::Environment;

use std::fmt;

use crate::playground::registry::{self, Runner};
use crate::protocol::{ADDED_RULES, FromSizes, NO_BUG, ProcessKind, Protocol, ProtocolOption};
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
    /// The options that are set, each with its value, in the order of the protocol's options.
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
pub const CLIENTS: ProcessKind =
    ProcessKind { name: "num_clients", label: "clients", min: 1, max: MAX_CLIENTS, value: 3 };

/// The kinds of processes of all protocols, the clients last.
fn process_kinds() -> Vec<&'static str> {
    let mut names: Vec<&str> = Vec::new();
    for entry in registry::entries() {
        for kind in entry.processes {
            if !names.contains(&kind.name) {
                names.push(kind.name);
            }
        }
    }
    names.push(CLIENTS.name);
    names
}

/// The options of all protocols, each with whether changing it can be unsafe.
fn all_options() -> Vec<(&'static str, bool)> {
    registry::entries().iter().flat_map(|entry| entry.runner.options()).collect()
}

/// Sets the value for a name in a list that has the order of `names`.
fn set_in_order<T>(list: &mut Vec<(&'static str, T)>, names: &[&'static str], index: usize, value: T) {
    list.retain(|(name, _)| *name != names[index]);
    let before = list.partition_point(|(name, _)| names[..index].contains(name));
    list.insert(before, (names[index], value));
}

impl Settings {
    /// Sets a setting by its name.
    ///
    /// # Errors
    ///
    /// If there is no such setting, or the value has the wrong syntax. What depends on the protocol, such as the highest
    /// number of nodes, is checked by [`validate`](crate::playground::validate).
    pub fn set(&mut self, name: &str, value: &str) -> Result<(), SettingsError> {
        let invalid =
            |expected: &str| SettingsError::value(name, format!("`{name} = {value}` is invalid: expected {expected}"));
        let number =
            || value.trim().parse::<u64>().map_err(|_| invalid("a whole number from 0 to 18446744073709551615"));
        let switch = || value.trim().parse::<bool>().map_err(|_| invalid("true or false"));
        match name {
            "protocol" => self.protocol = value.to_string(),
            "seed" => self.seed = number()?,
            "requests_per_client" => self.requests_per_client = Some(number()?),
            "traffic" => self.traffic = switch()?,
            "deletes" => self.deletes = Some(switch()?),
            "preset" => {
                self.practice = match value.trim() {
                    "paper" => false,
                    "practice" => true,
                    _ => return Err(invalid("paper or practice")),
                }
            }
            "bug" => self.bug = Some(value.trim().to_string()).filter(|bug| bug != NO_BUG),
            _ => {
                let kinds = process_kinds();
                if let Some(index) = kinds.iter().position(|kind| *kind == name) {
                    set_in_order(&mut self.sizes, &kinds, index, number()?);
                } else if !self.set_option(name, value.trim())? && !self.environment.set(name, value)? {
                    return Err(SettingsError::UnknownName { name: name.to_string(), expected: setting_names() });
                }
            }
        }
        Ok(())
    }

    /// Sets an option of a protocol. Returns false if no protocol has it.
    fn set_option(&mut self, name: &str, value: &str) -> Result<bool, SettingsError> {
        let names: Vec<&str> = all_options().into_iter().map(|(name, _)| name).collect();
        let Some(index) = names.iter().position(|known| *known == name) else { return Ok(false) };
        let runners = registry::entries().into_iter().map(|entry| entry.runner);
        // The protocol may be set later, so another protocol with this option will do.
        let has_option = |runner: &&dyn Runner| runner.options().iter().any(|(known, _)| *known == name);
        let own = registry::entry(&self.protocol).ok().map(|entry| entry.runner).filter(has_option);
        let runner = own.or_else(|| runners.into_iter().find(has_option)).expect("a protocol has this option");
        let value = runner.normalize_option(name, value).map_err(|why| SettingsError::value(name, why))?;
        set_in_order(&mut self.options, &names, index, value);
        Ok(true)
    }

    /// These settings with another number of processes of one kind.
    ///
    /// # Panics
    ///
    /// If no protocol has such processes.
    #[must_use]
    pub fn with(mut self, name: &str, count: u64) -> Self {
        let kinds = process_kinds();
        let index = kinds.iter().position(|known| *known == name).expect("the name of a kind of process");
        set_in_order(&mut self.sizes, &kinds, index, count);
        self
    }

    /// The names and values of the settings that the page's form shows. Options and the environment are not among them.
    pub fn pairs(&self) -> Vec<(&'static str, String)> {
        let mut pairs = vec![("protocol", self.protocol.clone()), ("seed", self.seed.to_string())];
        pairs.extend(self.sizes.iter().map(|(name, size)| (*name, size.to_string())));
        if self.traffic {
            pairs.push(("traffic", "true".to_string()));
        }
        pairs.extend(self.bug.clone().map(|bug| ("bug", bug)));
        pairs
    }

    /// These settings with the preset `practice` replaced by its options. Options that are set explicitly stay.
    #[must_use]
    pub fn expand_preset(mut self) -> Self {
        if std::mem::take(&mut self.practice)
            && let Ok(entry) = registry::entry(&self.protocol)
        {
            for (name, value) in entry.runner.preset_options("practice") {
                if !self.options.iter().any(|(set, _)| *set == name) {
                    self.set_option(name, &value).expect("a value that the option has");
                }
            }
        }
        self
    }

    /// These settings without injected bugs and without changed safety options. If a run still violates an invariant
    /// with them, the cause is something else.
    #[must_use]
    pub fn without_unsafe_options(mut self) -> Self {
        self.options.retain(|(name, _)| !Settings::is_unsafe_option(name));
        self.bug = None;
        self
    }

    /// Whether `set NAME VALUE` can make the protocol unsafe: it injects a bug or changes a safety option.
    pub fn is_unsafe_option(name: &str) -> bool {
        name == "bug" || all_options().iter().any(|(known, is_unsafe)| *is_unsafe && *known == name)
    }

    /// The number of processes of a kind, if it is set.
    pub fn chosen(&self, name: &str) -> Option<u64> {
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

    /// The setup of a cluster of this protocol.
    ///
    /// # Errors
    ///
    /// If a setting is out of range, or belongs to another protocol.
    pub fn setup<P: Protocol>(&self) -> Result<Setup<P>, SettingsError>
    where
        P::Config: FromSizes,
    {
        let kinds = P::Config::PROCESSES;
        let sizes: Vec<u8> = kinds.iter().map(|kind| self.size(kind)).collect::<Result<_, _>>()?;
        let has_size = |name: &str| name == CLIENTS.name || kinds.iter().any(|kind| kind.name == name);
        // To ignore settings of another protocol would hide a mistake.
        if let Some((name, _)) = self.sizes.iter().find(|(name, _)| !has_size(name)) {
            let expected: Vec<&str> = kinds.iter().map(|kind| kind.name).chain([CLIENTS.name]).collect();
            let why = format!("{} has no setting `{name}`: expected {}", self.protocol, expected.join(", "));
            return Err(SettingsError::value(name, why));
        }
        let mut setup = Setup::new(self.seed, self.configure::<P>(P::Config::from_sizes(&sizes))?);
        setup.clients = self.size(&CLIENTS)?;
        setup.client.requests = self.requests_per_client;
        setup.client.deletes = self.deletes.unwrap_or(setup.client.deletes);
        setup.traffic = self.traffic;
        self.environment.apply_to(&mut setup)?;
        Ok(setup)
    }

    /// Applies the preset, the options and the injected bugs.
    fn configure<P: Protocol>(&self, mut config: P::Config) -> Result<P::Config, SettingsError> {
        let mut choose = |name: &str, option: Option<&ProtocolOption<P::Config>>, value: &str| match option {
            Some(option) => option.choose(&mut config, value).map_err(|why| SettingsError::value(name, why)),
            None if name == "bug" && !cfg!(feature = "bugs") => {
                Err(SettingsError::value(name, "this build cannot inject bugs: build it with the feature `bugs`"))
            }
            None => Err(SettingsError::value(name, format!("{} has no setting `{name}`", self.protocol))),
        };
        if self.practice {
            choose("preset", P::preset(), "practice")?;
        }
        for added_rules in [true, false] {
            for (name, value) in &self.options {
                let option = P::options().iter().find(|option| option.name == *name);
                if option.is_some_and(|option| option.group == ADDED_RULES) == added_rules {
                    choose(name, option, value)?;
                }
            }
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
        self.sizes.iter().try_for_each(|(name, size)| writeln!(f, "{name} = {size}"))?;
        self.requests_per_client.map_or(Ok(()), |n| writeln!(f, "requests_per_client = {n}"))?;
        if self.traffic {
            writeln!(f, "traffic = true")?;
        }
        self.deletes.map_or(Ok(()), |deletes| writeln!(f, "deletes = {deletes}"))?;
        if self.practice {
            writeln!(f, "preset = \"practice\"")?;
        }
        self.bug.as_ref().map_or(Ok(()), |bug| writeln!(f, "bug = {}", TomlString(bug)))?;
        self.options.iter().try_for_each(|(name, value)| {
            let bare = value.parse::<u64>().is_ok() || value.parse::<bool>().is_ok();
            if bare { writeln!(f, "{name} = {value}") } else { writeln!(f, "{name} = {}", TomlString(value)) }
        })
    }
}

/// A text in TOML syntax. A text of several lines gets triple quotes.
pub(crate) struct TomlString<'a>(pub(crate) &'a str);

impl fmt::Display for TomlString<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let is_long = self.0.contains('\n');
        f.write_str(if is_long { "\"\"\"\n" } else { "\"" })?;
        for c in self.0.chars() {
            match c {
                '"' => f.write_str("\\\"")?,
                '\\' => f.write_str("\\\\")?,
                '\n' => f.write_str("\n")?,
                c if c.is_control() => write!(f, "\\u{:04X}", u32::from(c))?,
                c => write!(f, "{c}")?,
            }
        }
        f.write_str(if is_long { "\"\"\"" } else { "\"" })
    }
}

/// The names of all settings, for an error message.
fn setting_names() -> String {
    let options: Vec<&str> = all_options().into_iter().map(|(name, _)| name).collect();
    let rest = "network.latency (loss, duplication, reordering), disk.all, disk.n3, clocks.n3 or given.n3.term \
                (vote, log)";
    let (sizes, options) = (process_kinds().join(", "), options.join(", "));
    format!("protocol, seed, {sizes}, requests_per_client, traffic, deletes, preset, bug, {options}, {rest}")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn refusal(pairs: &[(&str, &str)]) -> String {
        let mut settings = Settings::default();
        let all = pairs.iter().try_for_each(|(name, value)| settings.set(name, value));
        let opened = all.and_then(|()| crate::playground::validate(&settings));
        opened.expect_err("these settings are invalid").to_string()
    }

    #[test]
    #[cfg_attr(not(feature = "all-protocols"), ignore = "needs protocols other than Raft")]
    fn an_invalid_setting_is_refused_with_the_expected_values() {
        for (pairs, expected) in [
            (&[("seed", "-1")][..], "`seed = -1` is invalid: expected a whole number from 0 to 18446744073709551615"),
            (
                &[("seed", "18446744073709551616")],
                "`seed = 18446744073709551616` is invalid: expected a whole number from 0 to 18446744073709551615",
            ),
            (&[("protocol", "multi_paxos"), ("noop", "false")], "multi_paxos has no setting `noop`"),
            (&[("traffic", "yes")], "`traffic = yes` is invalid: expected true or false"),
            (&[("num_nodes", "10")], "`num_nodes = 10` is out of range: expected 1 to 9 nodes"),
            (&[("num_nodes", "0")], "`num_nodes = 0` is out of range: expected 1 to 9 nodes"),
            (&[("num_acceptors", "3")], "raft has no setting `num_acceptors`: expected num_nodes, num_clients"),
            (
                &[("election", "1us..2us")],
                "`election = 1us..2us` is invalid: expected at least 10ms, since a shorter timer keeps a run from \
                 ending",
            ),
            (
                &[("heartbeat", "0ms")],
                "`heartbeat = 0ms` is invalid: expected at least 1ms, since a shorter timer keeps a run from ending",
            ),
            (&[("clocks.n6", "+5%")], "there is no n6: expected n1 to n5"),
            (&[("given.n1.log", "2 1")], "`given.n1`: an entry of term 1 follows one of term 2: terms never decrease"),
            (
                &[("given.n1.term", "1"), ("given.n1.log", "2")],
                "`given.n1`: term 1 is below 2, the term of the last entry",
            ),
            (
                &[("protocol", "single_server"), ("given.n1.log", "1")],
                "`given.n1`: Single server starts with empty disks only",
            ),
        ] {
            assert_eq!(refusal(pairs), expected);
        }
    }

    #[test]
    fn an_unknown_protocol_is_refused_with_the_names_of_all_protocols() {
        let names: Vec<&str> = registry::protocols().iter().map(|card| card.words.protocol).collect();
        let expected = format!("`zab` is not a protocol: expected {}", names.join(", "));
        assert_eq!(refusal(&[("protocol", "zab")]), expected);
    }

    #[test]
    fn an_unknown_setting_is_refused_with_the_names_of_all_settings() {
        let error = refusal(&[("nodes", "3")]);
        let names = error.strip_prefix("`nodes` is not a setting: expected ").expect("an unknown name");
        let (names, environment) = names.split_once(", network.latency ").expect("the names of the environment");
        assert_eq!(
            environment,
            "(loss, duplication, reordering), disk.all, disk.n3, clocks.n3 or given.n3.term (vote, log)"
        );
        let names: Vec<&str> = names.split(", ").collect();
        for name in &names {
            // The value can be invalid, but the setting exists.
            let result = Settings::default().set(name, "?");
            assert!(!matches!(result, Err(SettingsError::UnknownName { .. })), "{name}");
        }
        let sizes = registry::protocols().into_iter().flat_map(|card| card.counts).map(|kind| kind.name);
        let options = all_options().into_iter().map(|(name, _)| name);
        for name in sizes.chain(options).chain(["protocol", "seed", "traffic", "preset", "bug"]) {
            assert!(names.contains(&name), "{name} is missing in: {error}");
        }
    }

    #[test]
    fn settings_print_as_entries_of_a_scenario_file() {
        let mut settings = Settings { traffic: true, ..Settings::default() }.with("num_nodes", 7);
        settings.set("noop", "false").expect("a switch");
        let text = "protocol = \"raft\"\nseed = 1\nnum_nodes = 7\ntraffic = true\nnoop = false\n";
        assert_eq!(settings.to_string(), text);
    }
}
