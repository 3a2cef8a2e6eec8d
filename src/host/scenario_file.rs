//! Reads the scenario that a command names, and says what looks wrong in it.

use std::fmt::Display;
use std::path::Path;

use crate::host::{bug_runs, input, limits, output};
use crate::playground::inferred_terms;
use crate::playground::settings::Settings;
use crate::playground::timeline::Moment;
use crate::scenario::{self, Failure, Scenario};
use crate::sim::Refused;
use crate::types::did_you_mean;

/// Parses the text of a scenario file, and prints what looks like a mistake in it and which terms are inferred.
pub(crate) fn parse(file: &str, text: &str) -> Result<Scenario, Refused> {
    let scenario = parse_and_warn(file, text)?;
    if let Some(inferred) = inferred_terms(&scenario.settings) {
        output::report(format!("note: {}: {}", input::name(file), inferred.sentence));
    }
    Ok(scenario)
}

fn parse_and_warn(file: &str, text: &str) -> Result<Scenario, Refused> {
    let name = input::name(file);
    let (scenario, warnings) = Scenario::parse_with_warnings(text).or_else(|error| {
        input::check_kind(file, text, input::SCENARIO)?;
        Err(Refused(error.in_file(&name)))
    })?;
    warnings.iter().for_each(|warning| warn(warning.in_file(&name)));
    Ok(scenario)
}

/// The end of the error about a missing file, if a shipped scenario has a similar name. Empty if the file exists, since
/// its name can't be the problem then.
fn suggest(file: &str) -> String {
    if Path::new(file).exists() {
        return String::new();
    }
    let names = scenario::shipped().iter().map(|(name, _)| (*name).to_string()).chain(bug_runs::stored_run_names());
    did_you_mean(file.trim_end_matches(".toml"), names)
}

/// Plays a saved run. Returns its end if it has the saved hash, and otherwise a sentence.
pub(crate) fn replay(file: &str, scenario: &Scenario, saved: u64) -> Result<Result<Moment, String>, Refused> {
    let mut run = scenario::Run::new(scenario)?;
    let result = limits::play(&mut run, |_| Ok(()))?;
    let hash = run.cluster().hash();
    let end = run.cluster().moment();
    let difference = match result {
        // A saved run that broke an invariant breaks it again. Only the hash says whether the run is the same.
        Ok(()) | Err(Failure::Broken { .. }) if hash == saved => return Ok(Ok(end)),
        Ok(()) | Err(Failure::Broken { .. }) => format!("hash {hash:016x} at {end}, but {file} recorded {saved:016x}"),
        Err(failure) => failure.to_string(),
    };
    let cause = "either the file was edited, or a bug was corrected after an earlier version saved it";
    Ok(Err(format!("the run is different ({difference}): {cause}")))
}

/// Reads a scenario file or a shipped scenario, and warns if it is a saved run that replays differently.
pub(crate) fn read_scenario(file: &str) -> Result<Scenario, Refused> {
    let scenario = parse_file(file)?;
    if let Some(saved) = scenario.hash
        && let Err(difference) = replay(file, &scenario, saved)?
    {
        output::report(difference);
    }
    Ok(scenario)
}

pub(crate) fn parse_file(file: &str) -> Result<Scenario, Refused> {
    parse(file, &read_text(file)?)
}

/// Reads a scenario that will not run, so the terms in which its nodes would start are not worth a note.
pub(crate) fn read_settings(file: &str) -> Result<Settings, Refused> {
    Ok(parse_and_warn(file, &read_text(file)?)?.settings)
}

/// The number in the file of the line that has failed. `index` is its place in the script, if it is a line.
pub(crate) fn failed_line(file: &str, scenario: &Scenario, index: usize, failure: &Failure) -> Option<usize> {
    let (Failure::Refused { line, .. } | Failure::Unexpected { line, .. }) = failure else { return None };
    let next = scenario.script.get(index)?;
    // A failed `expect` is quoted without the `at` or `when` before it.
    let is_quoted = next.to_string() == *line || next.action.as_ref().is_some_and(|action| action.to_string() == *line);
    if is_quoted { line_number(file, scenario, index) } else { None }
}

/// The number in the file of the line at `index` of the script.
pub(crate) fn line_number(file: &str, scenario: &Scenario, index: usize) -> Option<usize> {
    // A pipe cannot be read again.
    if !Path::new(file).is_file() {
        return None;
    }
    scenario.line_number(&read_text(file).ok()?, index)
}

pub(crate) fn warn(warning: impl Display) {
    output::report(format!("warning: {warning}"));
}

/// A file wins over a shipped scenario with the same name.
pub(crate) fn read_text(file: &str) -> Result<String, Refused> {
    let shipped = scenario::shipped().iter().find(|(name, _)| *name == file).map(|(_, text)| *text);
    if let Some(text) = shipped.or_else(|| bug_runs::stored_run(file))
        && !Path::new(file).exists()
    {
        return Ok(text.to_string());
    }
    input::read_text(file, input::SCENARIO).map_err(|Refused(why)| Refused(why + &suggest(file)))
}
