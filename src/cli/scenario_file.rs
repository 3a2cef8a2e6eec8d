//! What the command line says about a scenario file that it reads.

use std::path::Path;

use crate::cli::{bugs, input};
use crate::scenario::{self, Scenario};
use crate::sim::Refused;
use crate::types::did_you_mean;

/// Parses the text of a scenario file, and prints what looks like a mistake in it.
pub(super) fn parse(file: &str, text: &str) -> Result<Scenario, Refused> {
    let name = input::name(file);
    let (scenario, warnings) = Scenario::parse_with_warnings(text).map_err(|error| Refused(error.in_file(&name)))?;
    warnings.iter().for_each(|warning| eprintln!("raft-playground: warning: {}", warning.in_file(&name)));
    Ok(scenario)
}

/// The end of the error about a missing file, if a shipped scenario has a similar name.
pub(super) fn suggest(file: &str) -> String {
    let names = scenario::shipped().iter().map(|(name, _)| (*name).to_string()).chain(bugs::stored_run_names());
    let names = names.filter(|_| !Path::new(file).exists());
    did_you_mean(file.trim_end_matches(".toml"), names)
}
