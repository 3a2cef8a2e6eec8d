//! Flags and `--json` fields of each release.
