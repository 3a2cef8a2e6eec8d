//! Finds settings and lines that are valid, but probably do not mean what their author wanted. A warning says how the
//! text was read and what to write instead, and never changes a run.
//!
//! Each function named `in_*` looks for a likely mistake in one kind of thing.

mod data;
#[cfg(any(target_arch = "wasm32", feature = "cli"))]
pub(crate) mod input_warnings;
mod leases;
mod line_parts;
mod negations;
mod short_forms;
mod shown_values;
mod times;
mod workload;

use crate::playground::settings::{Settings, TomlString};
use crate::playground::{self, ProtocolCard, impossible_states, impossible_terms};
use crate::scenario::entries::script_lines;
use crate::scenario::{Entry, EntryError, ErrorLocation, Line, Scenario, ScriptAction};
use crate::types::fold_name;
use leases::LeaseOptions;
use workload::Workload;

/// More would hide the output of the run.
const MAX_WARNINGS: usize = 5;

/// What the meaning of a line or a setting depends on.
struct Context<'a> {
    card: ProtocolCard,
    settings: &'a Settings,
    workload: Workload,
    leases: LeaseOptions,
}

/// What looks like a mistake in a valid file.
pub(super) fn warnings(entries: &[Entry], scenario: &Scenario) -> Vec<EntryError> {
    if entries.is_empty() {
        let why = "this file contains no settings, so the default cluster is used".to_string();
        return vec![EntryError { entry: None, location: ErrorLocation::Value, why }];
    }
    let Some(context) = Context::new(&scenario.settings, &scenario.script) else { return Vec::new() };

    // A saved run only says what was done, so whatever is spelled as we write it is no mistake. The rest was edited.
    let has_steps = scenario.opens_at.is_some_and(|moment| moment.steps.is_some());
    let is_saved = scenario.hash.is_some() || scenario.opens_hash.is_some() || has_steps;
    let saved_settings = is_saved.then(|| without_script(scenario).to_string());

    let mut found = Vec::new();
    for (index, Entry { name, value, .. }) in entries.iter().enumerate() {
        if fold_name(name) == "script" {
            let lines = script_lines(value).filter(|(_, text)| Line::parse(text, &context.card) != Ok(None));
            let mut has_scene = false;
            for ((bytes, text), line) in lines.zip(&scenario.script) {
                if found.len() > MAX_WARNINGS {
                    break;
                }
                has_scene |= matches!(line, Line { wait: None, action: Some(ScriptAction::Say { .. }) });
                if !is_saved || line.to_string() != text {
                    let locate = |why| EntryError::new(index, ErrorLocation::Line(bytes.clone()), why);
                    found.extend(context.in_line(text, line).into_iter().map(locate));
                    if line.is_point() && !has_scene {
                        found.push(locate("this line belongs to no scene: move it below a `say` line".to_string()));
                    }
                }
            }
        } else if !saved_settings.as_ref().is_some_and(|saved| saved.contains(&TomlString(value).to_string())) {
            found.extend(context.in_setting(name, value).map(|why| EntryError::new(index, ErrorLocation::Value, why)));
        }
    }

    // Earlier releases chose impossible terms by themselves, so the author of a saved run may not know of them.
    let settings = &scenario.settings;
    let impossible = if is_saved { Vec::from_iter(impossible_terms(settings)) } else { impossible_states(settings) };
    for (node, why) in impossible {
        let table = format!("given.{node}.");
        let entry = entries.iter().position(|entry| Settings::respell_name(&entry.name).starts_with(&table));
        found.push(EntryError { entry, location: ErrorLocation::Name, why });
    }
    if found.len() > MAX_WARNINGS {
        found.truncate(MAX_WARNINGS);
        found[MAX_WARNINGS - 1].why += " (more warnings appear once these are resolved)";
    }
    found
}

/// The index of the first line that checks something but cannot fail, and why it cannot. A run with such a line plays
/// like any other, so that stored files still open, but it does not count as a pass.
#[cfg(all(feature = "cli", not(target_arch = "wasm32")))]
pub(crate) fn first_vacuous_line(scenario: &Scenario) -> Option<(usize, String)> {
    let context = Context::new(&scenario.settings, &scenario.script)?;
    // These conditions are about what the reader answers or does, and the reader may write other keys.
    let is_for_reader = |line: &Line| matches!(line.action, Some(ScriptAction::Ask(_) | ScriptAction::Goal(_)));
    let mut checks = scenario.script.iter().enumerate().filter(|(_, line)| !is_for_reader(line));
    checks.find_map(|(index, line)| Some((index, negations::in_line(line, &context)?)))
}

fn without_script(scenario: &Scenario) -> Scenario {
    let Scenario { opens_at, length, .. } = *scenario;
    Scenario { settings: scenario.settings.clone(), opens_at, length, ..Scenario::default() }
}

impl<'a> Context<'a> {
    /// `None` if the protocol is unknown.
    fn new(settings: &'a Settings, script: &[Line]) -> Option<Context<'a>> {
        let card = playground::card(&settings.protocol).ok()?;
        Some(Context {
            card,
            settings,
            workload: Workload::of_run(settings, script),
            leases: LeaseOptions::of_run(settings, script),
        })
    }

    fn in_setting(&self, name: &str, value: &str) -> Option<String> {
        match fold_name(name).rsplit('.').next()? {
            "title" | "story" | "keywords" => None,
            "log" => {
                short_forms::in_log(value, &self.workload).or_else(|| data::in_log(value, &self.settings.environment))
            }
            "reads" => self.leases.in_read_mode(value),
            _ => times::in_setting(name, value),
        }
    }

    /// `line` is what `typed` was read as. It has forgotten the spelling, so both are needed.
    fn in_line(&self, typed: &str, line: &Line) -> Vec<String> {
        let short_request = Line::short_request(typed, &self.card);
        let (in_times, in_short_form) = match &short_request {
            // The request itself has no times, whatever its value looks like.
            Some(request) => (times::in_line(&request.before), short_forms::in_request(request, &self.workload)),
            None => (times::in_line(typed), None),
        };
        let in_words = in_short_form
            .or_else(|| short_forms::in_pairs(typed, line))
            .or_else(|| data::in_line(line, &self.settings.environment))
            .or_else(|| data::in_read_key(line, &self.workload))
            .or_else(|| negations::in_line(line, self));
        [in_times, in_words, self.leases.in_line(line)].into_iter().flatten().collect()
    }
}
