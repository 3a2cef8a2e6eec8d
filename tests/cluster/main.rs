//! Real nodes, as processes on loopback.
#![cfg(unix)]

mod common;
mod faults;
mod peers;
mod proxy;
