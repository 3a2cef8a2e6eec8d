//! What counts as a good outcome of an experiment.

use crate::playground::explain::request_log::LoggedRequest;
use crate::playground::explain::subject::EntryName;
use crate::types::{ClientId, NodeId, Span, Time};

/// A good state counts only if it lasts this long. One lucky moment is no cure.
pub(super) const HOLD_TIME: Span = Span::secs(2);
/// While clients write, a node that keeps up is never quite level with the leader. It may be behind by so much.
pub(super) const MAX_LAG: Span = Span::millis(500);

/// The good outcome, which a copy must reach by a deadline.
#[derive(Clone, Copy)]
pub(super) enum Goal {
    Leadership(Leadership),
    /// At some time from `since` on, the node knows of all commits, at least up to `slot`, and then it keeps up.
    CatchesUp {
        node: NodeId,
        slot: u64,
        since: Time,
    },
    /// At some time from `since` on, the cluster is in this state, and then it stays so.
    Holds {
        state: GoodState,
        since: Time,
    },
    /// This entry is committed. In a replay it may have a later slot.
    Commits(EntryName),
    Request {
        request: RequestId,
        demand: Demand,
    },
    /// No guarantee is broken up to the deadline.
    Safe,
}

impl Goal {
    /// Whether missing it means a wrong result, and not only a late one or none.
    pub(super) fn is_about_correctness(self) -> bool {
        matches!(self, Goal::Safe | Goal::Request { demand: Demand::Success | Demand::Fresh { .. }, .. })
    }
}

/// How a node has to lead. In each case it must then keep the lead for a while, and reach a majority: one that cannot
/// commit is no cure.
#[derive(Clone, Copy)]
pub(super) enum Leadership {
    /// It takes the lead by the deadline.
    Settles,
    /// It has the lead at the deadline.
    Exists,
    /// It has the lead at the deadline, or is the first to take it afterwards.
    Remains,
    /// The same, in this epoch at the latest.
    Wins { epoch: u64 },
    /// No leader loses the lead from `since` on, except by a transfer that takes no longer than `transfer_time`.
    Steady { since: Time, transfer_time: Option<Span> },
}

/// A state of a cluster whose leader reaches a majority.
#[derive(Clone, Copy)]
pub(super) enum GoodState {
    /// No other node believes that it leads.
    OneLeader,
    /// This node follows the leader, or is the leader.
    Follows(NodeId),
}

/// What a client has to get for its request.
#[derive(Clone, Copy)]
pub(super) enum Demand {
    /// Any result, even an error of the store.
    Result,
    /// The same, for a write that only the copies get. By then, this node must not lead without a majority.
    Service { leader: NodeId },
    /// A result that is no error.
    Success,
    /// A result without a retry, and within this time.
    Prompt(Span),
    /// A result within this time.
    Sooner(Span),
    /// For a get that is sent after this write has ended: a result that is not stale.
    Fresh { write: RequestId },
}

/// Identifies a request in any copy. Its number alone cannot: in a replay with traffic, the client may send more or
/// fewer requests before it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum RequestId {
    /// The client has the request already where the copies start.
    Numbered { client: ClientId, seq: u64 },
    /// The request that a step of the plan makes. `before` identifies that step.
    Planned { client: ClientId, before: u64 },
}

/// How a copy has ended.
#[derive(Clone)]
pub(super) enum TrialOutcome {
    Good(Success),
    Bad,
    /// The get of [`Demand::Fresh`] has missed its write.
    Missed {
        read: LoggedRequest,
        write: LoggedRequest,
    },
}

/// How a copy has reached its goal.
#[derive(Clone)]
pub(super) enum Success {
    /// `elected` is `None` if the node has led since before the start of the copy.
    Leads {
        node: NodeId,
        elected: Option<Time>,
    },
    CaughtUp {
        slot: u64,
        at: Time,
    },
    Holds {
        leader: NodeId,
        at: Time,
    },
    Committed {
        slot: u64,
        at: Time,
    },
    Answered(LoggedRequest),
    Unbroken,
}
