//! The scenarios `bug/NAME`, which build.rs includes from the folder beside this file.

/// For each built-in bug, a scenario `NAME.toml` in which it breaks its guarantee.
const RUNS: &[(&str, &[u8])] = include!(concat!(env!("OUT_DIR"), "/bug_runs.rs"));
pub(crate) const RUN_PREFIX: &str = "bug/";

/// The text of the scenario with a name such as `bug/forget_vote`.
pub(crate) fn stored_run(name: &str) -> Option<&'static str> {
    let file = format!("{}.toml", name.strip_prefix(RUN_PREFIX)?);
    RUNS.iter().find(|(known, _)| *known == file).and_then(|(_, text)| std::str::from_utf8(text).ok())
}

/// The names of all these scenarios.
pub(crate) fn stored_run_names() -> impl Iterator<Item = String> {
    RUNS.iter().map(|(file, _)| format!("{RUN_PREFIX}{}", file.trim_end_matches(".toml")))
}
