//! A room: one live cluster that a class shares. This is its logic, without clock, threads or I/O; `master/` runs it.

mod consequences;
mod decisions;
mod definitions;
mod machine;
mod moves;
mod picture;
mod poll;
mod pushes;
mod requests;
mod show;
mod teams;
mod wire;
mod writes;

// The commands.
pub(crate) mod apply;
mod client;
pub(crate) mod master;
pub(crate) mod steer;

pub(crate) use machine::{Room, SavedRoom, Sender};

#[cfg(test)]
mod tests;
