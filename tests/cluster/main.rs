//! Real nodes, as processes on loopback.
#![cfg(unix)]

mod common;
