//! Real nodes, as processes on loopback.
#![cfg(unix)]

mod clients;
mod command;
mod common;
mod disk;
mod faults;
mod guards;
mod health;
mod http;
mod init;
mod log;
mod members;
mod mistakes;
mod namesakes;
mod peers;
mod proxy;
mod recover;
mod released;
mod remedies;
mod upgrade;
