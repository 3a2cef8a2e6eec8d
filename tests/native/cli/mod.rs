//! The command line program: what it prints, the files that it writes, and its exit status.

mod bugs;
#[path = "../../addons/history/command.rs"]
mod check;
#[cfg(unix)]
mod exercise_export;
#[cfg(unix)]
mod exercise_guessing;
mod files;
#[cfg(target_os = "linux")]
mod memory;
mod new_protocol;
#[cfg(unix)]
mod output_files;
#[cfg(unix)]
mod printing;
mod run;
mod search;
mod search_limits;
mod why;
mod wrong_command;
