//! What counts as a good outcome of an experiment, and how a copy is watched until that is decided.

use super::cluster::ExperimentCluster;
use crate::protocol::{Sentence, reason};
use crate::sim::LastAnswer;
use crate::types::{ClientId, NodeId, Span, Time};

/// A leader has settled if it leads for this long, and for [`TIMEOUTS`] times the longest timeout of any node. So a
/// longer timeout, which only puts off the next disturbance, seldom passes for a cure.
const CALM: Span = Span::secs(2);
const TIMEOUTS: u64 = 5;
/// While clients write, a node that keeps up is never quite level with the leader. It may be behind by so much.
pub(super) const MOST_LAG: Span = Span::millis(500);

/// The good outcome. Each has a deadline beside it.
#[derive(Clone, Copy)]
pub(super) enum Goal {
    /// A node takes the lead by the deadline, and then keeps it for a calm time.
    Settles,
    /// A node leads at the deadline.
    Leads,
    /// No leader loses the lead from this time on, until a calm time after the deadline. Then a node leads.
    Steady { since: Time },
    /// The request is carried out, and its client learns the result. `must_succeed`: an error of the store does not
    /// count.
    Answered { client: ClientId, seq: u64, must_succeed: bool },
    /// The same for a write that only the copies get.
    Serves { client: ClientId, seq: u64 },
    /// The node learns all that is committed, at least up to this slot, within [`MOST_LAG`]. What it knew before
    /// `since` it may have lost.
    CatchesUp { node: NodeId, slot: u64, since: Time },
    /// No guarantee is broken up to the deadline.
    Safe,
}

/// How a copy has reached its goal.
#[derive(Clone, Copy)]
pub(super) struct Success {
    /// The leader, and since when it leads.
    leader: Option<(NodeId, Time)>,
    /// Whether the leader has changed since the start of the copy.
    is_new: bool,
    /// The slot up to which a node has caught up.
    slot: u64,
    /// When the goal was reached.
    at: Time,
}

/// Follows one copy.
#[derive(Clone, Copy)]
pub(super) struct Watch {
    goal: Goal,
    /// When the copy is judged if nothing decides before. It moves while a leader settles.
    pub limit: Time,
    deadline: Time,
    /// The running leader of the latest epoch, as its epoch and its id, and since when it leads.
    leader: Option<((u64, NodeId), Time)>,
    /// See [`Success::is_new`].
    is_new: bool,
    /// What a node has to catch up with, and until when that will do.
    target: Option<(u64, Time)>,
    /// None while the outcome is open.
    pub outcome: Option<Option<Success>>,
}

impl Watch {
    pub(super) fn new(goal: Goal, deadline: Time, start: &dyn ExperimentCluster) -> Watch {
        let limit = if matches!(goal, Goal::Steady { .. }) { deadline + CALM } else { deadline };
        let mut watch = Watch { goal, limit, deadline, leader: None, is_new: false, target: None, outcome: None };
        watch.observe(start);
        Watch { is_new: false, ..watch }
    }

    /// Call it after every step.
    pub(super) fn observe(&mut self, copy: &dyn ExperimentCluster) {
        let now = copy.now();
        match self.goal {
            Goal::Settles | Goal::Leads | Goal::Steady { .. } => self.follow_leader(copy),
            Goal::Answered { client, seq, must_succeed } => self.follow_request(copy, (client, seq), must_succeed),
            Goal::Serves { client, seq } => self.follow_request(copy, (client, seq), false),
            Goal::CatchesUp { node, slot, since } if now >= since => self.follow_lag(copy, node, slot),
            Goal::Safe if copy.is_broken() => self.decide(false, now),
            Goal::CatchesUp { .. } | Goal::Safe => {}
        }
    }

    fn follow_lag(&mut self, copy: &dyn ExperimentCluster, node: NodeId, least: u64) {
        let now = copy.now();
        if self.target.is_none_or(|(_, until)| until <= now) {
            let committed = NodeId::all(copy.count()).map(|id| copy.machine(id).committed).fold(least, u64::max);
            self.target = Some((committed, now + MOST_LAG));
        }
        if node.0 <= copy.count() && self.target.is_some_and(|(slot, _)| copy.machine(node).committed >= slot) {
            self.decide(true, now);
        }
    }

    fn follow_request(&mut self, copy: &dyn ExperimentCluster, (client, seq): (ClientId, u64), must_succeed: bool) {
        match &copy.clients()[client.index()].last {
            Some((last, _, answer, at)) if *last == seq => {
                self.decide(if must_succeed { answer.is_ok() } else { matches!(answer, LastAnswer::Done(_)) }, *at);
            }
            // The request had ended before this copy was made, so no change can make a difference.
            Some((last, ..)) if *last > seq => self.decide(true, copy.now()),
            _ => {}
        }
    }

    fn follow_leader(&mut self, copy: &dyn ExperimentCluster) {
        let leads = |id: NodeId| {
            let machine = copy.machine(id);
            if machine.paused {
                return None;
            }
            machine.leads.map(|epoch| (epoch, id))
        };
        let now = copy.now();
        let leader = NodeId::all(copy.count()).filter_map(leads).max();
        if leader == self.leader.map(|(leader, _)| leader) {
            return;
        }
        self.is_new = true;
        let had_leader = std::mem::replace(&mut self.leader, leader.map(|leader| (leader, now))).is_some();
        match self.goal {
            Goal::Settles if now > self.deadline => self.decide(false, now),
            Goal::Settles => self.limit = if leader.is_some() { now + CALM } else { self.deadline },
            Goal::Steady { since } if had_leader && now > since => self.decide(false, now),
            _ => {}
        }
    }

    /// Call it when the copy has come to [`Watch::limit`].
    pub(super) fn reach_limit(&mut self, copy: &dyn ExperimentCluster) {
        let timeout = NodeId::all(copy.count()).map(|id| copy.machine(id).timeout.0).max().unwrap_or(0);
        let calm_since = match self.goal {
            Goal::Settles => self.leader.map(|(_, since)| since),
            Goal::Steady { .. } => Some(self.deadline),
            _ => None,
        };
        match (calm_since.map(|since| since + Span(TIMEOUTS * timeout)), self.goal) {
            (Some(end), _) if end > self.limit => self.limit = end,
            (_, Goal::Settles | Goal::Leads | Goal::Steady { .. }) => self.decide(self.leader.is_some(), self.limit),
            (_, goal) => self.decide(matches!(goal, Goal::Safe), self.limit),
        }
    }

    fn decide(&mut self, is_good: bool, at: Time) {
        let leader = self.leader.map(|((_, id), since)| (id, since));
        let slot = self.target.map_or(0, |(slot, _)| slot);
        self.outcome = Some(is_good.then_some(Success { leader, is_new: self.is_new, slot, at }));
    }
}

/// A duration in whole milliseconds, which is exact enough for a sentence.
fn rounded(span: Span) -> Span {
    Span::millis((span.0 + 500) / 1000)
}

impl Goal {
    /// How the goal was reached in a copy that ran on from `now`.
    pub(super) fn tell_ahead(self, success: Success, now: Time) -> Sentence {
        let after = rounded(success.at.since(now));
        match (self, success.leader) {
            (Goal::Answered { client, seq, .. }, _) => {
                reason!("answered-later"(client, seq, after), "{client} gets its answer {after} later")
            }
            (Goal::Serves { client, seq }, _) => {
                reason!("write-answered"(client, seq, after), "a new write of {client} is answered {after} later")
            }
            (Goal::CatchesUp { node, .. }, _) => {
                reason!("catches-up-later"(node, slot = success.slot, after), "{node} has caught up {after} later")
            }
            (Goal::Settles, Some((node, since))) if success.is_new => reason!(
                "takes-lead"(node, after = rounded(since.since(now)), held = rounded(success.at.since(since))),
                "{node} takes the lead {after} later and still has it {held} after that"
            ),
            (Goal::Settles, Some((node, _))) => reason!("keeps-lead"(node, after), "{node} still leads {after} later"),
            _ => self.tell_replayed(success),
        }
    }

    /// How the goal was reached in a replay.
    pub(super) fn tell_replayed(self, Success { leader, slot, at, .. }: Success) -> Sentence {
        match (self, leader) {
            (Goal::Answered { client, seq, must_succeed }, _) => reason!(
                "answered-at"(client, seq, at, succeeds = must_succeed),
                "{client} gets {} at {at}",
                if must_succeed { "a successful answer" } else { "its answer" }
            ),
            (Goal::CatchesUp { node, .. }, _) => {
                reason!("catches-up-at"(node, slot, at), "{node} is up to date at {at}")
            }
            (Goal::Steady { since }, Some((node, elected))) => {
                reason!("leads-throughout"(node, since = since.max(elected), at), "{node} leads from {since} to {at}")
            }
            (_, Some((node, _))) => reason!("leads-at"(node, at), "{node} leads at {at}"),
            (_, None) => reason!("nothing-broken"(at), "no guarantee is broken up to {at}"),
        }
    }

    /// What is missing in a copy that ran on for so long.
    pub(super) fn tell_failure(self, within: Span) -> Sentence {
        match self {
            Goal::Answered { client, seq, must_succeed } => reason!(
                "unanswered"(client, seq, within, succeeds = must_succeed),
                "{client} gets no {} within {within}",
                if must_succeed { "successful answer" } else { "result" }
            ),
            Goal::Serves { client, seq } => reason!(
                "write-unanswered"(client, seq, within),
                "a new write of {client} gets no result within {within}"
            ),
            Goal::CatchesUp { node, slot, .. } => {
                reason!("stays-behind"(node, slot, within), "{node} does not catch up within {within}")
            }
            _ => reason!("unsettled"(within), "no node becomes a lasting leader within {within}"),
        }
    }
}
