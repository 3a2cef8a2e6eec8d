//! Watches what a client of a copy gets for its request.

use crate::playground::explain::experiments::cluster::ExperimentCluster;
use crate::playground::explain::experiments::goal::{Demand, RequestId, Success, TrialOutcome};
use crate::playground::explain::request_log::{LoggedRequest, RequestLog, Stamp};
use crate::types::{Span, Time};

#[derive(Clone)]
pub(crate) struct RequestWatch {
    request: RequestId,
    demand: Demand,
    pub(super) deadline: Time,
    /// When the client got the request from the plan.
    asked: Option<Time>,
    log: RequestLog,
}

impl RequestWatch {
    pub(super) fn new(request: RequestId, demand: Demand, deadline: Time, start: &dyn ExperimentCluster) -> Self {
        RequestWatch { request, demand, deadline, asked: None, log: RequestLog::start(start.clients(), start.now()) }
    }

    /// Call it when the copy has taken the planned step `before`. If that step made the watched request, or the write
    /// that it must see, this learns the number which the request has in this copy.
    pub(super) fn note_planned(&mut self, before: u64, copy: &dyn ExperimentCluster) {
        if matches!(self.request, RequestId::Planned { before: made_by, .. } if made_by == before) {
            self.asked = Some(copy.now());
        }
        let learn_number = |id: &mut RequestId| {
            if let RequestId::Planned { client, before: made_by } = *id
                && made_by == before
            {
                // A client sends the requests in its queue before any random one, and this one is the last in it.
                let state = &copy.clients()[client.index()];
                *id = RequestId::Numbered { client, seq: state.latest + state.queue.len() as u64 };
            }
        };
        learn_number(&mut self.request);
        if let Demand::Fresh { write } = &mut self.demand {
            learn_number(write);
        }
    }

    /// Logs the clients' requests, and judges the watched one once it is answered.
    pub(super) fn observe(&mut self, copy: &dyn ExperimentCluster) -> Option<TrialOutcome> {
        self.log.observe(copy.clients(), Stamp { at: copy.now(), steps: copy.steps() });
        let RequestId::Numbered { client, seq } = self.request else { return None };
        if copy.clients()[client.index()].answered < seq {
            return None;
        }
        Some(self.log.find(client, seq).map_or(TrialOutcome::Bad, |request| self.judge(request, copy)))
    }

    /// Whether an answered request has got what the goal demands.
    fn judge(&self, request: &LoggedRequest, copy: &dyn ExperimentCluster) -> TrialOutcome {
        let Some((outcome, _)) = request.result() else { return TrialOutcome::Bad };
        let is_good = match self.demand {
            Demand::Result => true,
            Demand::Service { leader } => !copy.leads_without_majority(leader),
            Demand::Success => outcome.is_ok(),
            Demand::Prompt(limit) => !request.is_late(limit) && !self.has_queued_behind_late_one(request, limit),
            Demand::Sooner(limit) => request.duration().is_some_and(|duration| duration <= limit),
            Demand::Fresh { write } => return self.judge_read(request, write),
        };
        if is_good { TrialOutcome::Good(Success::Answered(request.clone())) } else { TrialOutcome::Bad }
    }

    /// Whether it waited in the client's queue for a late request. Then the problem is still there, and has only hit
    /// the request before this one.
    fn has_queued_behind_late_one(&self, request: &LoggedRequest, limit: Span) -> bool {
        let has_queued = self.asked.is_some_and(|asked| asked < request.sent.at);
        has_queued && self.log.find(request.client, request.seq - 1).is_some_and(|earlier| earlier.is_late(limit))
    }

    /// Judges a get that must come after `write`: it is good unless it is stale. Missing that very write is an outcome
    /// of its own, because it shows that the write is lost.
    fn judge_read(&self, read: &LoggedRequest, write: RequestId) -> TrialOutcome {
        let RequestId::Numbered { client, seq } = write else { return TrialOutcome::Bad };
        // A get that overlaps the write may return either value, so it would prove nothing.
        let Some(write) = self.log.find(client, seq).filter(|write| write.precedes(read)) else {
            return TrialOutcome::Bad;
        };
        match self.log.missed_write(read) {
            None => TrialOutcome::Good(Success::Answered(read.clone())),
            Some(missed) if missed.sent == write.sent => {
                TrialOutcome::Missed { read: read.clone(), write: write.clone() }
            }
            Some(_) => TrialOutcome::Bad,
        }
    }
}
