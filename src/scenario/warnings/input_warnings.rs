//! Gives flags and the fields of the web app the warnings that the same text gets in a file.

use super::Context;
use crate::playground::Playground;
#[cfg(not(target_arch = "wasm32"))]
use crate::playground::settings::Settings;
use crate::scenario::Line;

#[cfg(target_arch = "wasm32")]
pub(crate) use super::{data::in_log, short_forms::in_request_field};

/// The warnings about a step that is typed for this cluster, as one text.
pub(crate) fn in_step(typed: &str, cluster: &Playground) -> Option<String> {
    let mut context = Context::new(cluster.settings(), &[])?;
    for option in cluster.options() {
        context.leases.set(option.name, &option.value);
    }
    let line = Line::parse(typed, &context.card).ok()??;
    for recorded in cluster.script() {
        context.workload.add_step(&recorded.step);
    }
    let warnings = context.in_line(typed, &line);
    (!warnings.is_empty()).then(|| warnings.join("; "))
}

/// The warnings about a `line` of a script, which was read from `typed`.
#[cfg(not(target_arch = "wasm32"))]
pub(crate) fn in_line(typed: &str, line: &Line, settings: &Settings, script: &[Line]) -> Vec<String> {
    Context::new(settings, script).map(|context| context.in_line(typed, line)).unwrap_or_default()
}

/// The warning about one of the settings of a run.
#[cfg(not(target_arch = "wasm32"))]
pub(crate) fn in_setting(name: &str, value: &str, settings: &Settings, script: &[Line]) -> Option<String> {
    Context::new(settings, script)?.in_setting(name, value)
}

/// The warning about a virtual time that cannot be a range.
#[cfg(not(target_arch = "wasm32"))]
pub(crate) fn in_time(typed: &str) -> Option<String> {
    super::times::in_setting("length", typed)
}
