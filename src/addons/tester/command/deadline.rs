//! Limits how long one attempt at a test can take, even if the thread that runs it gets stuck.

use std::sync::mpsc::{RecvTimeoutError, channel};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::{Duration, Instant};

/// An attempt may take this long, plus this many election timeouts. That is several times the longest single wait.
const BASE_TIME: Duration = Duration::from_secs(60);
const ELECTION_TIMEOUTS: u32 = 100;
/// How long an attempt gets to stop its nodes and hand in its run. Supervisors often follow SIGTERM with SIGKILL after
/// ten seconds, and the report must be out by then.
pub(super) const GRACE: Duration = Duration::from_secs(5);
const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// The deadline of an attempt. Its clones share it.
#[derive(Clone)]
pub(super) struct Deadline {
    start: Instant,
    /// The time that the test spends on random faults.
    planned: Duration,
    /// The calm test finds this out only while it runs.
    election_timeout: Arc<Mutex<Duration>>,
}

impl Deadline {
    pub(super) fn new(start: Instant, planned: Duration, election_timeout: Duration) -> Deadline {
        Deadline { start, planned, election_timeout: Arc::new(Mutex::new(election_timeout)) }
    }

    pub(super) fn scale_to(&self, election_timeout: Duration) {
        *self.election_timeout.lock().expect("no holder of this lock panics") = election_timeout;
    }

    pub(super) fn has_passed(&self) -> bool {
        let election_timeout = *self.election_timeout.lock().expect("no holder of this lock panics");
        self.start.elapsed() > BASE_TIME + election_timeout * ELECTION_TIMEOUTS + self.planned
    }
}

/// Runs `work` in a thread of its own, and returns its result. The work is expected to end by itself once `should_end`
/// holds. If it is still running after `grace`, it is abandoned, and its nodes end when this program does.
pub(super) fn finish_or_abandon<T: Send + 'static>(
    work: impl FnOnce() -> T + Send + 'static,
    should_end: impl Fn() -> bool,
    grace: Duration,
) -> Option<T> {
    let (sender, receiver) = channel();
    thread::spawn(move || drop(sender.send(work())));
    while !should_end() {
        match receiver.recv_timeout(POLL_INTERVAL) {
            Err(RecvTimeoutError::Timeout) => {}
            result => return Some(result.expect("no test panics")),
        }
    }
    receiver.recv_timeout(grace).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn work_that_is_stuck_is_abandoned_but_work_that_ends_in_its_grace_period_counts() {
        let (_never_sends, receiver) = channel::<()>();
        assert_eq!(finish_or_abandon(move || receiver.recv(), || true, Duration::ZERO), None);
        assert_eq!(finish_or_abandon(|| 7, || true, Duration::from_secs(600)), Some(7));
        assert_eq!(finish_or_abandon(|| 7, || false, Duration::ZERO), Some(7));
    }
}
