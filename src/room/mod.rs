//! A room: one live cluster that a class shares. This is its logic, without clock, threads or I/O; `cli::master` runs it.

mod consequences;
mod decisions;
pub(crate) mod definitions;
pub(crate) mod lecture;
mod machine;
mod moves;
mod picture;
mod poll;
mod pushes;
pub(crate) mod requests;
mod show;
mod teams;
mod writes;

pub(crate) use machine::{Command, Room, SavedRoom, Sender};

#[cfg(test)]
mod tests;
