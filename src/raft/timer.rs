//! The timers of a node. `Raft::handle_timeout` leads from each one to the rule that it triggers.

use crate::protocol::TimerName;

/// The timers of a node.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
#[non_exhaustive]
pub enum Timer {
    /// Start an election (§5.2).
    Election,
    /// Send heartbeats (§5.2).
    Heartbeat,
    /// Ask the nodes that have not answered for their votes again (§5.1: servers retry RPCs).
    Retry,
    /// No leader was heard for the minimum election timeout: stop withholding votes (dissertation, §4.2.3).
    Quiet,
    /// Check whether this leader still hears from a majority (dissertation, §6.2).
    Quorum,
    /// Abort a leadership transfer that takes too long (dissertation, §3.10).
    Transfer,
    /// The first lease ends (dissertation, §6.4.1).
    LeaseA,
    /// The second lease ends.
    LeaseB,
}

impl TimerName for Timer {
    const ALL: &'static [Self] = &[
        Timer::Election,
        Timer::Heartbeat,
        Timer::Retry,
        Timer::Quiet,
        Timer::Quorum,
        Timer::Transfer,
        Timer::LeaseA,
        Timer::LeaseB,
    ];

    fn name(self) -> &'static str {
        match self {
            Timer::Election => "election",
            Timer::Heartbeat => "heartbeat",
            Timer::Retry => "retry",
            Timer::Quiet => "quiet",
            Timer::Quorum => "quorum",
            Timer::Transfer => "transfer",
            Timer::LeaseA => "lease",
            Timer::LeaseB => "lease-2",
        }
    }

    fn index(self) -> usize {
        self as usize
    }

    fn is_deadline(self) -> bool {
        matches!(self, Timer::LeaseA | Timer::LeaseB)
    }
}

/// The timer that ends each of a leader's two leases.
pub(super) const LEASE_TIMERS: [Timer; 2] = [Timer::LeaseA, Timer::LeaseB];
