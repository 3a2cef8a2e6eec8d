//! What a node and `cluster` print. A write to a full pipe blocks, so each stream has a queue and a thread of its own.

use std::collections::VecDeque;
use std::fmt::Display;
use std::sync::{Condvar, Mutex, Once, PoisonError};
use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

use chrono::DateTime;

use crate::host::net::lock;
use crate::host::output;

/// Lines that wait for one stream. Beyond that the oldest is dropped, so that the last sentence always has a place.
const LINES: usize = 256;
/// How long a process waits for a reader who may never come.
const FLUSH_TIME: Duration = Duration::from_secs(1);

static STDOUT: Stream = Stream::new(output::print);
static STDERR: Stream = Stream::new(output::print_error);

/// Prints news on standard output, with the time.
pub(in crate::addons::server) fn notice(text: impl Display) {
    STDOUT.push(format!("{} {text}\n", now()));
}

/// Prints trouble on standard error, with the time.
pub(in crate::addons::server) fn warn(text: impl Display) {
    STDERR.push(format!("{} raft-playground: {text}\n", now()));
}

/// Prints a line on standard output as it is: one that programs read, or one that has its time already.
pub(in crate::addons::server) fn plain(text: impl Display) {
    STDOUT.push(format!("{text}\n"));
}

/// Prints why the process ends. If it has printed nothing on standard output yet, it failed to start, so the line has
/// no timestamp and looks like the error of any other command.
pub(super) fn fatal(why: impl Display) {
    let has_printed = STDOUT.thread.is_completed();
    if has_printed { warn(why) } else { STDERR.push(format!("raft-playground: {why}\n")) }
}

/// Waits until all lines are written, but not for long.
pub(in crate::addons::server) fn flush() {
    let deadline = Instant::now() + FLUSH_TIME;
    for stream in [&STDOUT, &STDERR] {
        let time = deadline.saturating_duration_since(Instant::now());
        let is_busy = |queue: &mut Queue| queue.is_writing || !queue.lines.is_empty();
        drop(stream.changed.wait_timeout_while(lock(&stream.queue), time, is_busy));
    }
}

/// RFC 3339, in UTC.
fn now() -> String {
    let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    let time = DateTime::from_timestamp(since.as_secs().cast_signed(), 0).unwrap_or_default();
    format!("{}T{}.{:03}Z", time.date_naive(), time.time(), since.subsec_millis())
}

struct Stream {
    write: fn(&str),
    queue: Mutex<Queue>,
    changed: Condvar,
    /// Starts the writing thread when the first line arrives.
    thread: Once,
}

struct Queue {
    lines: VecDeque<String>,
    /// Lines that are missing before the first of `lines`.
    dropped: u64,
    /// Whether a line has left the queue but isn't written yet, in which case [`flush`] still has to wait.
    is_writing: bool,
}

impl Stream {
    const fn new(write: fn(&str)) -> Stream {
        let queue = Mutex::new(Queue { lines: VecDeque::new(), dropped: 0, is_writing: false });
        Stream { write, queue, changed: Condvar::new(), thread: Once::new() }
    }

    fn push(&'static self, line: String) {
        self.thread.call_once(|| drop(std::thread::spawn(|| self.write_lines())));
        let mut queue = lock(&self.queue);
        if queue.lines.len() == LINES {
            queue.lines.pop_front();
            queue.dropped += 1;
        }
        queue.lines.push_back(line);
        self.changed.notify_all();
    }

    fn write_lines(&self) {
        loop {
            let (dropped, line) = self.next_line();
            if dropped > 0 {
                (self.write)(&format!(
                    "{} log lines dropped here because the output was not being read: {dropped}\n",
                    now()
                ));
            }
            (self.write)(&line);
            lock(&self.queue).is_writing = false;
            self.changed.notify_all();
        }
    }

    /// Waits for a line. Also returns how many were dropped before it.
    fn next_line(&self) -> (u64, String) {
        let mut queue = lock(&self.queue);
        loop {
            if let Some(line) = queue.lines.pop_front() {
                queue.is_writing = true;
                return (std::mem::take(&mut queue.dropped), line);
            }
            queue = self.changed.wait(queue).unwrap_or_else(PoisonError::into_inner);
        }
    }
}
