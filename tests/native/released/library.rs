//! Rust paths and programs of each release.
