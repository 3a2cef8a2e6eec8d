//! Everything that the commands print or write.
//!
//! The macros below replace those of the standard library in all modules that `lib.rs` declares after `host`, so that
//! no command can print past this module by accident. They never panic, and they show control characters as text.

macro_rules! print {
    ($($format:tt)*) => { $crate::host::output::print(&format!($($format)*)) };
}

macro_rules! println {
    () => { print!("\n") };
    ($($format:tt)*) => { print!("{}\n", format_args!($($format)*)) };
}

/// Also cuts very long lines.
macro_rules! eprintln {
    () => { eprintln!("") };
    ($($format:tt)*) => { $crate::host::output::print_error(&format!("{}\n", format_args!($($format)*))) };
}

mod file;
mod streams;
mod text;

pub(crate) use file::{OutputFile, Outputs, unused_path};
pub(crate) use streams::{
    Printed, end_when_unread, exit_status, is_stdout_lost, print, print_error, print_styled, print_usage, report,
    report_loss, stderr_of_child,
};
pub(crate) use text::{printable, quoted, quoted_path, shortened};

/// By default, a write beyond the file size limit kills the process without a message. Once its signal has a handler,
/// the write fails instead, and is reported like any other.
pub(crate) fn fail_at_file_size_limit() {
    #[cfg(unix)]
    signal_hook::flag::register(signal_hook::consts::SIGXFSZ, std::sync::Arc::default()).expect("it can be caught");
}
