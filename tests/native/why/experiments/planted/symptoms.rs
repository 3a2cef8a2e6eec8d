//! Decides from views whether a run has gone wrong, and which question asks about that.

use raft_playground::internals::check::RequestRow;
use raft_playground::internals::methods::*;
use raft_playground::types::{ClientId, NodeId, Span, Time};

use super::super::outcomes::{CALM, MAX_LAG, duration_of, has_succeeded, is_get, result_of};
use super::super::trace::Trace;
use crate::common::random::Random;

/// The client whose requests are examined. Plots use the key `x` for them, which random requests never have.
const CLIENT: ClientId = ClientId(1);
/// How long a run goes on after its question, to show whether its outcome lasts.
const AFTERMATH: Span = Span::secs(4);
/// A client sends its request again after this time.
const CLIENT_TIMEOUT: Span = Span::millis(300);

/// The outcome that a plot aims at.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Symptom {
    /// No node leads, or a leader has lost the lead.
    Leadership,
    /// A node leads, but a new write gets no answer.
    Unserved,
    /// A request is unanswered, late, failed or stale.
    Request,
    /// A write was acknowledged, and a get does not show it.
    LostWrite,
    /// The node `$F` is too far behind.
    Lag,
    Violation,
}

impl Symptom {
    /// The request that brings it to light in a run that has no other.
    pub(super) fn request_pattern(self) -> &'static str {
        match self {
            Symptom::Request => "{5..60} {put c1 x 1|put c1 x 1|get c1 x}",
            Symptom::Lag => "{20..100} put c2 y 1",
            _ => "",
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Verdict {
    Healthy,
    /// It has gone wrong, and ends well by itself.
    Passing,
    /// It has gone wrong, and is still so at the end of the aftermath.
    Lasting,
    /// The answer has come, and took so long.
    Late(Span),
    /// The client still waits, and its answer will have taken so long.
    Waiting(Span),
    Failed,
    Stale,
    Broken,
    /// The run is not healthy, but does not have the symptom at the moment of the question either.
    Unclear,
}

impl Verdict {
    pub(super) fn is_wrong(self) -> bool {
        !matches!(self, Verdict::Healthy | Verdict::Unclear)
    }

    /// Whether a repair at the moment of the question can still change it.
    pub(super) fn is_open(self) -> bool {
        matches!(self, Verdict::Passing | Verdict::Lasting | Verdict::Waiting(_))
    }

    /// Whether it is no better than `other`. To halve the time of a late answer counts as a change of the outcome.
    pub(super) fn is_like(self, other: Verdict) -> bool {
        match (self, other) {
            (Verdict::Late(took), Verdict::Late(other_took))
            | (Verdict::Waiting(took), Verdict::Waiting(other_took)) => took.0 * 2 > other_took.0,
            _ => self == other,
        }
    }

    fn wrong(lasts: bool) -> Verdict {
        if lasts { Verdict::Lasting } else { Verdict::Passing }
    }

    fn healthy_if(is_healthy: bool) -> Verdict {
        if is_healthy { Verdict::Healthy } else { Verdict::Unclear }
    }
}

/// What to look for in a run, and when.
#[derive(Clone, Copy)]
pub(super) struct Examination {
    pub(super) symptom: Symptom,
    /// When the plot begins.
    pub(super) onset: Time,
    /// The time of the question.
    pub(super) asked: Time,
    /// The node that may lag.
    pub(super) node: NodeId,
    /// The request to examine is a random one.
    pub(super) watches_traffic: bool,
}

impl Examination {
    /// Judges a run that has come to its question, for which it lets the run go on.
    pub(super) fn verdict(&self, mut trace: Trace) -> Verdict {
        trace.look();
        let was_broken = trace.last().broken_at.is_some();
        let verdict = match self.symptom {
            Symptom::Violation if was_broken => Verdict::Broken,
            Symptom::Request => self.request(&mut trace),
            // The answer may then be about the violation, which has other causes than the symptom.
            _ if was_broken => Verdict::Unclear,
            Symptom::Violation => {
                trace.run_until(self.asked + Span::secs(1));
                Verdict::Healthy
            }
            Symptom::Leadership => self.leadership(&mut trace),
            Symptom::Unserved => self.service(&mut trace),
            Symptom::LostWrite => self.lost_write(&mut trace),
            Symptom::Lag => self.lag(&mut trace),
        };
        if verdict == Verdict::Healthy { Verdict::healthy_if(!trace.run.has_violation()) } else { verdict }
    }

    fn leadership(&self, trace: &mut Trace) -> Verdict {
        let is_wrong = trace.last().leader.is_none() || trace.has_later_leader();
        if !is_wrong {
            trace.run_until(self.asked + CALM);
            return Verdict::healthy_if(trace.first_lost_lead().is_none());
        }
        trace.run_until(self.asked + AFTERMATH);
        let has_settled = trace.last_tenure().is_some_and(|tenure| tenure.since + CALM <= trace.now());
        Verdict::wrong(!has_settled)
    }

    fn service(&self, trace: &mut Trace) -> Verdict {
        trace.apply("put c1 x 1").expect("a client takes any request");
        trace.run_until(self.asked + AFTERMATH);
        if trace.last().leader.is_none() || trace.first_lost_lead().is_some() {
            return Verdict::Unclear;
        }
        let is_served = scripted_request(trace).is_some_and(has_succeeded);
        if is_served { Verdict::Healthy } else { Verdict::Lasting }
    }

    /// The request of the plot, or else the random one that first meets its faults.
    fn examined<'a>(&self, trace: &'a Trace) -> Option<&'a RequestRow> {
        if !self.watches_traffic {
            return scripted_request(trace);
        }
        // An answer that was on its way at the onset has arrived by then.
        let affected = self.onset + Span::millis(60);
        trace.requests_of(CLIENT).into_iter().find(|request| request.ended.is_none_or(|ended| ended.at > affected))
    }

    fn request(&self, trace: &mut Trace) -> Verdict {
        let Some(request) = self.examined(trace) else { return Verdict::Unclear };
        let seq = request.seq;
        let is_waiting = request.ended.is_none();
        if is_waiting {
            if self.asked.since(request.asked.at) <= CLIENT_TIMEOUT {
                return Verdict::Unclear;
            }
            trace.run_until(self.asked + AFTERMATH);
        }
        let request = trace.request(CLIENT, seq).expect("a request stays in the history");
        let Some(took) = duration_of(request) else { return Verdict::Lasting };
        // The key of a plot is new, so its put fails only if it runs twice.
        let must_succeed = !self.watches_traffic && !is_get(request);
        let is_refused = must_succeed && !has_succeeded(request);
        if is_refused || result_of(request).is_none() {
            Verdict::Failed
        } else if trace.is_stale(request) {
            Verdict::Stale
        } else if is_waiting {
            Verdict::Waiting(took)
        } else if trace.is_late(request) {
            Verdict::Late(took)
        } else {
            Verdict::Healthy
        }
    }

    fn lost_write(&self, trace: &mut Trace) -> Verdict {
        if !scripted_request(trace).is_some_and(|write| has_succeeded(write) && !trace.is_late(write)) {
            return Verdict::Unclear;
        }
        trace.apply("get c1 x").expect("a client takes any request");
        trace.run_until(self.asked + CALM);
        match scripted_request(trace).filter(|request| is_get(request)) {
            Some(read) if trace.is_stale(read) => Verdict::Stale,
            read => Verdict::healthy_if(read.is_some_and(has_succeeded)),
        }
    }

    fn lag(&self, trace: &mut Trace) -> Verdict {
        // Without a leader, a question about a node is one about the election.
        if trace.last().leader.is_none() {
            return Verdict::Unclear;
        }
        if !trace.is_behind(self.node, trace.last(), MAX_LAG) {
            trace.run_until(self.asked + CALM);
            return Verdict::healthy_if(trace.keeps_up(self.node, self.asked, MAX_LAG));
        }
        trace.run_until(self.asked + AFTERMATH);
        Verdict::wrong(!trace.keeps_up(self.node, self.asked + CALM, MAX_LAG))
    }

    /// By when the subject of the question was a fact: the last takeover, the response, the lag or the violation. None
    /// for a vacancy, a stall, a waiting request or a lost write, to which any further fault may contribute.
    pub(super) fn effect_time(&self, trace: &Trace) -> Option<Time> {
        match self.symptom {
            Symptom::Leadership => Some(trace.last_tenure()?.since),
            Symptom::Request => Some(self.examined(trace)?.ended?.at),
            Symptom::Lag => {
                let behind = trace.looks.iter().rev().take_while(|look| trace.is_behind(self.node, look, MAX_LAG));
                Some(behind.last()?.at)
            }
            Symptom::Violation => trace.last().broken_at,
            Symptom::Unserved | Symptom::LostWrite => None,
        }
    }

    /// A question about what has gone wrong in a run that has come to that moment.
    pub(super) fn question(&self, trace: &Trace, verdict: Verdict, random: &mut Random) -> String {
        let has_leader = trace.run.view(None).nodes.iter().any(|card| card.is_leader() && !card.paused);
        match self.symptom {
            Symptom::Leadership if has_leader => "changes".to_string(),
            Symptom::Leadership if verdict == Verdict::Lasting => {
                random.choose(&["leader", "changes", "elections"]).to_string()
            }
            Symptom::Leadership => random.choose(&["leader", "changes"]).to_string(),
            Symptom::Unserved => "leader".to_string(),
            Symptom::Request | Symptom::LostWrite => {
                let seq = self.examined(trace).expect("the request that has gone wrong").seq;
                let is_latest = trace.request(CLIENT, seq + 1).is_none();
                if is_latest { format!("client {CLIENT}") } else { format!("request {CLIENT}#{seq}") }
            }
            Symptom::Lag => format!("node {}", self.node),
            Symptom::Violation => "violation".to_string(),
        }
    }
}

/// The client's last request about the key `x`.
fn scripted_request(trace: &Trace) -> Option<&RequestRow> {
    trace.requests_of(CLIENT).into_iter().rfind(|request| request.command.key().is_some_and(|key| &**key == "x"))
}
