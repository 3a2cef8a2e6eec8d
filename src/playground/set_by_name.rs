//! Changes [`Settings`] by the names of settings. Which names exist depends on the protocols, so this asks the
//! registry.

use crate::playground::registry::{self, Runner};
use crate::playground::settings::{CLIENTS, OVERWRITE, Settings, SettingsError};
use crate::protocol::NO_BUG;
use crate::rng::Ratio;
use crate::sim::{respell_names, respell_value};
use crate::types::{fold_name, read_switch, suggest_setting};

impl Settings {
    /// Sets a setting by its name. Letter case does not matter, and neither does a space before a unit.
    ///
    /// # Errors
    ///
    /// If there is no such setting, or the value has the wrong syntax. What depends on the protocol, such as the
    /// highest number of nodes, is checked by [`open`](crate::playground::open).
    pub fn set(&mut self, name: &str, value: &str) -> Result<(), SettingsError> {
        let name = &known_name(&Settings::respell_name(name), name, &setting_names());
        let value = &match name.as_str() {
            "protocol" => known_name(value, value, &protocol_names()),
            "bug" => known_bugs(value),
            _ => value.to_string(),
        };
        self.set_exactly(name, value).or_else(|error| {
            // A log contains keys and values.
            let has_data = name.ends_with(".log");
            if has_data {
                return Err(error);
            }
            let respelled = respell_value(value);
            let as_switch = read_switch(&respelled).map(|is_on| is_on.to_string());
            let mut spellings = std::iter::once(respelled).chain(as_switch);
            if spellings.any(|spelling| self.set_exactly(name, &spelling).is_ok()) {
                return Ok(());
            }
            Err(missing_percent(name, value).unwrap_or(error))
        })
    }

    /// A name in lower case and with the words of this program: `Given.S1.currentTerm` is `given.n1.term`.
    pub(crate) fn respell_name(typed: &str) -> String {
        let name = respell_names(&typed.trim().to_ascii_lowercase());
        if !name.starts_with("given.") {
            return name;
        }
        let Some((table, field)) = name.rsplit_once('.') else { return name };
        let field = match fold_name(field).as_str() {
            "currentterm" => "term",
            "votedfor" => "vote",
            "commitindex" => "commit",
            _ => field,
        };
        format!("{table}.{field}")
    }

    fn set_exactly(&mut self, name: &str, value: &str) -> Result<(), SettingsError> {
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
            OVERWRITE if !self.has_own_overwrite() => {
                let value = switch()?.to_string();
                self.options.retain(|(name, _)| *name != OVERWRITE);
                self.options.push((OVERWRITE, value));
            }
            _ => {
                let kinds = process_kinds();
                if let Some(index) = kinds.iter().position(|kind| *kind == name) {
                    set_in_order(&mut self.sizes, &kinds, index, number()?);
                } else if !self.set_option(name, value.trim())? && !self.environment.set(name, value)? {
                    return Err(SettingsError::unknown_name(name, &[]));
                }
            }
        }
        Ok(())
    }

    /// Completes the error about a setting that exactly one other protocol has.
    pub(super) fn name_owner(&self, error: SettingsError) -> SettingsError {
        let SettingsError::InvalidValue { name, why } = &error else { return error };
        let mut owners = Vec::new();
        for entry in registry::entries() {
            let kind = entry.processes.iter().find(|kind| kind.name == name);
            let has_option = entry.runner.options().iter().any(|(option, _)| option == name);
            if entry.vocabulary.protocol == self.protocol && (kind.is_some() || has_option) {
                return error;
            }
            // Whoever writes `num_servers = 3` does not want a single server.
            if has_option || kind.is_some_and(|kind| self.chosen(name) <= Some(kind.max.into())) {
                owners.push(entry.vocabulary.protocol);
            }
        }
        let [owner] = owners[..] else { return error };
        SettingsError::value(name, format!("{why}. It belongs to another protocol: `protocol = \"{owner}\"`"))
    }

    fn has_own_overwrite(&self) -> bool {
        let options = registry::entry(&self.protocol).map(|entry| entry.runner.options());
        options.is_ok_and(|options| options.iter().any(|(name, _)| *name == OVERWRITE))
    }

    /// Whether a put replaces the value of its key.
    pub(crate) fn overwrites(&self) -> bool {
        self.asks_to_overwrite() && !self.has_own_overwrite()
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
    pub(crate) fn with(mut self, name: &str, count: u64) -> Self {
        let kinds = process_kinds();
        let index = kinds.iter().position(|known| *known == name).expect("the name of a kind of process");
        set_in_order(&mut self.sizes, &kinds, index, count);
        self
    }

    /// These settings with the preset `practice` replaced by its options. Options that are set explicitly stay.
    #[must_use]
    pub(crate) fn expand_preset(mut self) -> Self {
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
    pub(crate) fn without_unsafe_options(mut self) -> Self {
        self.options.retain(|(name, _)| !Settings::is_unsafe_option(name));
        self.bug = None;
        self
    }

    /// Whether `set NAME VALUE` can make the protocol unsafe: it injects a bug or changes a safety option.
    pub(crate) fn is_unsafe_option(name: &str) -> bool {
        name == "bug" || all_options().iter().any(|(known, is_unsafe)| *is_unsafe && *known == name)
    }
}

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

/// The names of the settings that are in no table.
fn setting_names() -> Vec<&'static str> {
    let mut names = vec!["protocol", "seed"];
    names.extend(process_kinds());
    names.extend(["requests_per_client", "traffic", "deletes", OVERWRITE, "preset", "bug"]);
    names.extend(all_options().into_iter().map(|(name, _)| name));
    names
}

impl SettingsError {
    /// The error for an unknown name. `other_names` are valid in its place too, although they are no settings.
    pub(crate) fn unknown_name(typed: &str, other_names: &[&'static str]) -> SettingsError {
        let tables = "network.latency (loss, duplication, reordering), disk.all, disk.n3, clocks.n3 or given.n3.term \
                      (vote, log, commit, members, snapshot)";
        let in_tables =
            ["network.latency", "network.loss", "network.duplication", "network.reordering", "disk.all", "clocks.n3"];
        let names = [&setting_names(), other_names].concat();
        let suggestion = suggest_setting(typed, &[&names[..], &in_tables].concat());
        let expected = if suggestion.is_empty() {
            format!("{}, {tables}", names.join(", "))
        } else {
            // The whole list would bury the suggestion.
            format!("{}, etc{suggestion}", names[..3].join(", "))
        };
        SettingsError::UnknownName { name: typed.to_string(), expected }
    }
}

/// The name that was typed, perhaps in another spelling such as `Multi-Paxos`, or else `otherwise`.
fn known_name(otherwise: &str, typed: &str, names: &[&str]) -> String {
    if names.contains(&typed) {
        return typed.to_string();
    }
    let folded = fold_name(typed);
    names.iter().copied().find(|name| fold_name(name) == folded).unwrap_or(otherwise).to_string()
}

fn protocol_names() -> Vec<&'static str> {
    registry::entries().iter().map(|entry| entry.vocabulary.protocol).collect()
}

/// The names of bugs in their usual spelling, separated by spaces.
fn known_bugs(typed: &str) -> String {
    let bugs = protocol_names().into_iter().flat_map(|protocol| registry::bugs(protocol).unwrap_or_default());
    let names: Vec<&str> = bugs.map(|bug| bug.name).chain([NO_BUG]).collect();
    let words = typed.split(|c: char| c == ',' || c.is_whitespace()).filter(|word| !word.is_empty());
    words.map(|word| known_name(word, word, &names)).collect::<Vec<_>>().join(" ")
}

/// The error for a number where a percentage belongs: `0.01` can mean 1% or 0.01%.
fn missing_percent(name: &str, value: &str) -> Option<SettingsError> {
    let percent = format!("{value}%");
    Settings::default().set_exactly(name, &percent).ok()?;
    let ppm = percent.parse::<Ratio>().ok()?.ppm();
    // Read as a fraction of 1, the number means a hundred times as much. That is no choice for 0, or above 100%.
    let as_fraction = match format!("{}.{:02}%", ppm / 100, ppm % 100).parse::<Ratio>() {
        Ok(share) if ppm > 0 => format!("\"{share}\" or "),
        _ => String::new(),
    };
    let why = format!("`{name} = {value}` has no unit: write {as_fraction}\"{percent}\"");
    Some(SettingsError::value(name, why))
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
    #[cfg_attr(not(feature = "protocols"), ignore = "needs protocols other than Raft")]
    fn an_invalid_setting_is_refused_with_the_expected_values() {
        for (pairs, expected) in [
            (&[("seed", "-1")][..], "`seed = -1` is invalid: expected a whole number from 0 to 18446744073709551615"),
            (
                &[("seed", "18446744073709551616")],
                "`seed = 18446744073709551616` is invalid: expected a whole number from 0 to 18446744073709551615",
            ),
            (
                &[("protocol", "multi_paxos"), ("noop", "false")],
                "multi_paxos has no setting `noop`. It belongs to another protocol: `protocol = \"raft\"`",
            ),
            (&[("traffic", "much")], "`traffic = much` is invalid: expected true or false"),
            (&[("num_nodes", "10")], "`num_nodes = 10` is out of range: expected 1 to 9 nodes"),
            (&[("num_nodes", "0")], "`num_nodes = 0` is out of range: expected 1 to 9 nodes"),
            (&[("num_servers", "3")], "raft has no setting `num_servers`: expected num_nodes, num_clients"),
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
        let error = refusal(&[("color", "3")]);
        let names = error.strip_prefix("`color` is not a setting: expected ").expect("an unknown name");
        let (names, environment) = names.split_once(", network.latency ").expect("the names of the environment");
        assert_eq!(
            environment,
            "(loss, duplication, reordering), disk.all, disk.n3, clocks.n3 or given.n3.term (vote, log, commit, members, snapshot)"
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
