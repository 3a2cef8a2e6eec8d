//! The timers of Multi-Paxos.

use crate::protocol::TimerName;

/// The timers of a leader. Acceptors and replicas have none.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Timer {
    /// Starts Phase 1, because no other leader seems to be active.
    Phase1,
    /// Repeats messages that have no answer.
    Resend,
}

impl TimerName for Timer {
    const ALL: &'static [Self] = &[Timer::Phase1, Timer::Resend];

    fn name(self) -> &'static str {
        match self {
            Timer::Phase1 => "phase1",
            Timer::Resend => "resend",
        }
    }
}
