//! Shows on standard error what the command is waiting for, so that a slow build or a stuck test is never silent.

use std::sync::mpsc::{RecvTimeoutError, Sender, channel};
use std::thread;
use std::time::Duration;

use indicatif::{ProgressBar, ProgressStyle};

/// How often the line is redrawn in a terminal, and how often it is printed anywhere else.
const REDRAW_INTERVAL: Duration = Duration::from_millis(200);
const PRINT_INTERVAL: Duration = Duration::from_secs(4);

/// The line disappears when this is dropped.
pub(super) struct StatusLine {
    bar: ProgressBar,
    /// Dropping it ends the thread that repeats the line.
    _is_shown: Sender<()>,
}

impl StatusLine {
    pub(super) fn start() -> StatusLine {
        let style = ProgressStyle::with_template("{spinner} {elapsed}: {wide_msg}").expect("a valid template");
        let bar = ProgressBar::new_spinner().with_style(style);
        let (is_shown, until_dropped) = channel();
        let repeated = bar.clone();
        thread::spawn(move || {
            let interval = if repeated.is_hidden() { PRINT_INTERVAL } else { REDRAW_INTERVAL };
            while until_dropped.recv_timeout(interval) == Err(RecvTimeoutError::Timeout) {
                if repeated.is_hidden() {
                    eprintln!("{} s: {}", repeated.elapsed().as_secs(), repeated.message());
                } else {
                    repeated.tick();
                }
            }
        });
        StatusLine { bar, _is_shown: is_shown }
    }

    pub(super) fn set(&self, activity: String) {
        self.bar.set_message(activity);
    }

    /// Prints a line on standard output, above the status line.
    pub(super) fn print_above(&self, line: &str) {
        self.bar.suspend(|| println!("{line}"));
    }
}

impl Drop for StatusLine {
    fn drop(&mut self) {
        self.bar.finish_and_clear();
    }
}
