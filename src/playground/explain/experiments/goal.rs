//! What counts as a good outcome of an experiment, and how a copy is watched until that is decided.

use super::specimen::Specimen;
use crate::protocol::{Sentence, reason};
use crate::sim::LastAnswer;
use crate::types::{ClientId, NodeId, Span, Time};

/// A leader has settled if it leads for this long, and for [`TIMEOUTS`] times the longest timeout of any node. So a
/// longer timeout, which only puts off the next disturbance, does not pass for a cure.
const CALM: Span = Span::secs(2);
const TIMEOUTS: u64 = 5;

/// The good outcome. Each has a deadline beside it.
#[derive(Clone, Copy)]
pub(super) enum Goal {
    /// A node takes the lead by the deadline, and then keeps it for a calm time.
    Settles,
    /// A node leads at the deadline.
    Leads,
    /// No leader loses the lead from this time on, until a calm time after the deadline. Then a node leads.
    Steady { since: Time },
    /// The request is carried out, and its client learns the result. `must_succeed`: an error of the store does not count.
    Answered { client: ClientId, seq: u64, must_succeed: bool },
    /// The same for a write that only the copies get.
    Serves { client: ClientId, seq: u64 },
    /// The node knows that all slots up to this one are committed. What it knew before `since` it may have lost.
    CatchesUp { node: NodeId, slot: u64, since: Time },
    /// No guarantee is broken up to the deadline.
    Safe,
}

/// How a copy has reached its goal.
#[derive(Clone, Copy)]
pub(super) struct Success {
    /// The leader, and since when it leads.
    leader: Option<(NodeId, Time)>,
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
    /// None while the outcome is open.
    pub outcome: Option<Option<Success>>,
}

impl Watch {
    pub(super) fn new(goal: Goal, deadline: Time) -> Watch {
        let limit = if matches!(goal, Goal::Steady { .. }) { deadline + CALM } else { deadline };
        Watch { goal, limit, deadline, leader: None, outcome: None }
    }

    /// Call it at the start, and after every step.
    pub(super) fn observe(&mut self, copy: &dyn Specimen) {
        let now = copy.now();
        match self.goal {
            Goal::Settles | Goal::Leads | Goal::Steady { .. } => self.follow_leader(copy),
            Goal::Answered { client, seq, must_succeed } => self.follow_request(copy, (client, seq), must_succeed),
            Goal::Serves { client, seq } => self.follow_request(copy, (client, seq), false),
            Goal::CatchesUp { .. } if self.has_caught_up(copy) => self.decide(true, now),
            Goal::Safe if copy.is_broken() => self.decide(false, now),
            Goal::CatchesUp { .. } | Goal::Safe => {}
        }
    }

    fn has_caught_up(&self, copy: &dyn Specimen) -> bool {
        let Goal::CatchesUp { node, slot, since } = self.goal else { return false };
        copy.now() >= since && node.0 <= copy.count() && copy.machine(node).committed >= slot
    }

    fn follow_request(&mut self, copy: &dyn Specimen, (client, seq): (ClientId, u64), must_succeed: bool) {
        match &copy.clients()[client.index()].last {
            Some((last, _, answer, at)) if *last == seq => {
                self.decide(if must_succeed { answer.is_ok() } else { matches!(answer, LastAnswer::Done(_)) }, *at);
            }
            // The request had ended before this copy was made, so no change can make a difference.
            Some((last, ..)) if *last > seq => self.decide(true, copy.now()),
            _ => {}
        }
    }

    fn follow_leader(&mut self, copy: &dyn Specimen) {
        let leads = |id: NodeId| {
            let machine = copy.machine(id);
            machine.leads.filter(|_| !machine.paused).map(|epoch| (epoch, id))
        };
        let (now, leader) = (copy.now(), NodeId::all(copy.count()).filter_map(leads).max());
        if leader == self.leader.map(|(leader, _)| leader) {
            return;
        }
        let had_leader = std::mem::replace(&mut self.leader, leader.map(|leader| (leader, now))).is_some();
        match self.goal {
            Goal::Settles if now > self.deadline => self.decide(false, now),
            Goal::Settles => self.limit = if leader.is_some() { now + CALM } else { self.deadline },
            Goal::Steady { since } if had_leader && now > since => self.decide(false, now),
            _ => {}
        }
    }

    /// Call it when the copy has come to [`Watch::limit`].
    pub(super) fn reach_limit(&mut self, copy: &dyn Specimen) {
        let timeout = NodeId::all(copy.count()).map(|id| copy.machine(id).timeout.0).max().unwrap_or(0);
        let calm_since = match self.goal {
            Goal::Settles => self.leader.map(|(_, since)| since),
            Goal::Steady { .. } => Some(self.deadline),
            _ => None,
        };
        match (calm_since.map(|since| since + Span(TIMEOUTS * timeout)), self.goal) {
            (Some(end), _) if end > self.limit => self.limit = end,
            (_, Goal::Settles | Goal::Leads | Goal::Steady { .. }) => self.decide(self.leader.is_some(), self.limit),
            (_, goal) => self.decide(matches!(goal, Goal::Safe) || self.has_caught_up(copy), self.limit),
        }
    }

    fn decide(&mut self, is_good: bool, at: Time) {
        let leader = self.leader.map(|((_, id), since)| (id, since));
        self.outcome = Some(is_good.then_some(Success { leader, at }));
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
            (Goal::CatchesUp { node, slot, .. }, _) => reason!(
                "catches-up-later"(node, slot, after),
                "{node} knows {after} later that everything up to entry {slot} is committed"
            ),
            (Goal::Settles, Some((node, since))) if since > now => reason!(
                "takes-lead"(node, after = rounded(since.since(now)), held = rounded(success.at.since(since))),
                "{node} takes the lead {after} later and still has it {held} after that"
            ),
            (Goal::Settles, Some((node, _))) => reason!("keeps-lead"(node, after), "{node} still leads {after} later"),
            _ => self.tell_replayed(success),
        }
    }

    /// How the goal was reached in a replay.
    pub(super) fn tell_replayed(self, Success { leader, at }: Success) -> Sentence {
        match (self, leader) {
            (Goal::Answered { client, seq, must_succeed }, _) => reason!(
                "answered-at"(client, seq, at, succeeds = must_succeed),
                "{client} gets {} at {at}",
                if must_succeed { "an answer without an error" } else { "its answer" }
            ),
            (Goal::CatchesUp { node, slot, .. }, _) => reason!(
                "catches-up-at"(node, slot, at),
                "{node} knows at {at} that everything up to entry {slot} is committed"
            ),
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
            Goal::Answered { client, seq, .. } => {
                reason!("unanswered"(client, seq, within), "{client} gets no result within {within}")
            }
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
