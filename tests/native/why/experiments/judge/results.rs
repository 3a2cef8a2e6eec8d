//! The script of an experiment ends as its claim says, at the stated times, and the good outcome lasts.

use raft_playground::internals::check::RequestRow;
use raft_playground::internals::methods::*;
use raft_playground::playground::explain::{Claim, Experiment};
use raft_playground::types::{NodeId, Span, Time};

use super::super::outcomes::{CALM, MAX_LAG, duration_of, has_succeeded, is_get, result_of};
use super::super::trace::{Look, Trace};
use super::baseline::{Baseline, PlayedScript};
use super::flaw::{Check, Flaw};
use super::values::ClaimValues;

/// Sentences round durations to milliseconds.
const ROUNDING: Span = Span(500);
/// A replay goes on for so long after the time of the run's violation.
const AFTER_VIOLATION: Span = Span::secs(1);

/// A claim with the copy that its script gives.
struct Evidence<'a> {
    baseline: &'a Baseline,
    claim: &'a Claim,
    trace: &'a Trace,
}

pub(super) fn check(
    baseline: &Baseline,
    claim: &Claim,
    experiment: &Experiment,
    copy: &PlayedScript,
) -> Result<(), Flaw> {
    let evidence = Evidence { baseline, claim, trace: &copy.trace };
    if claim.kind == "write-lost" {
        return evidence.lost_write();
    }
    let reached = match &claim.text_of("why")[..] {
        "answered-later" | "write-answered" | "answered-at" => evidence.answer(),
        "answered-promptly" => evidence.prompt_answer(),
        "answered-sooner" => evidence.timed_answer(),
        "read-fresh" => evidence.fresh_read(),
        "catches-up-later" | "catches-up-at" => evidence.catching_up(),
        "takes-lead" | "keeps-lead" | "leads-throughout" | "leads-at" => evidence.lead(experiment),
        "leads-alone" => evidence.sole_lead(),
        "follows-from" => evidence.following(),
        "committed-at" => evidence.commit(),
        "nothing-broken" => evidence.safety(),
        other => panic!("nothing checks the result `{other}`"),
    }?;
    let described = claim.described_steps();
    let last_step = copy.steps.iter().rfind(|step| described.contains(&step.text) && !claim.is_replay());
    let is_in_time = last_step.is_none_or(|step| step.when.at <= reached + ROUNDING);
    Check::DescribedSteps.require(is_in_time, format!("the outcome is there at {reached}, before the last step"))
}

fn require_time(what: &str, actual: Time, stated: Time) -> Result<(), Flaw> {
    let is_right = actual.0.abs_diff(stated.0) <= ROUNDING.0;
    Check::StatedResult.require(is_right, format!("{what} at {actual}, not at {stated}"))
}

fn answer_text(request: &RequestRow) -> String {
    request.answer.as_ref().map(|answer| answer.text()).unwrap_or_default()
}

/// Each check of a good outcome returns when that was reached.
impl Evidence<'_> {
    /// The time of the outcome, which a claim gives as such or as a span after the question.
    fn stated_time(&self) -> Time {
        if self.claim.has("after") {
            self.baseline.now + self.claim.value::<Span>("after")
        } else {
            self.claim.value("at")
        }
    }

    fn request(&self) -> Result<&RequestRow, Flaw> {
        let request = self.trace.request(self.claim.value("client"), self.claim.value("seq"));
        request.filter(|it| result_of(it).is_some()).ok_or_else(|| Check::StatedResult.fails("it gets no result"))
    }

    fn answer(&self) -> Result<Time, Flaw> {
        let request = self.request()?;
        let is_good = has_succeeded(request) || !self.claim.is_set("succeeds");
        Check::StatedResult.require(is_good, "the answer is an error")?;
        let answered = request.ended.expect("it has a result").at;
        require_time("the answer comes", answered, self.stated_time())?;
        Ok(answered)
    }

    fn timed_answer(&self) -> Result<Time, Flaw> {
        let answered = self.answer()?;
        let request = self.request()?;
        let took = duration_of(request).expect("it has a result");
        let is_right = took.0.abs_diff(self.claim.value::<Span>("took").0) <= ROUNDING.0;
        Check::StatedResult.require(is_right, format!("the answer takes {took}"))?;
        Ok(answered)
    }

    fn prompt_answer(&self) -> Result<Time, Flaw> {
        Check::StatedResult.require(!self.trace.is_late(self.request()?), "the answer is late")?;
        self.timed_answer()
    }

    fn fresh_read(&self) -> Result<Time, Flaw> {
        let read = self.request()?;
        Check::StatedResult.require(is_get(read) && !self.trace.is_stale(read), "it is no get, or a stale one")?;
        let outcome = answer_text(read);
        Check::StatedResult.require(outcome == self.claim.text_of("outcome"), format!("it returns {outcome}"))?;
        self.answer()
    }

    fn lost_write(&self) -> Result<(), Flaw> {
        let write = self.baseline.own.trace.request(self.claim.value("client"), self.claim.value("seq"));
        let write = write.filter(|write| !is_get(write) && has_succeeded(write));
        let write = write.ok_or_else(|| Check::StatedResult.fails("the run has not acknowledged such a write"))?;
        let shows_loss = |read: &&RequestRow| {
            let is_new = read.asked.at >= self.baseline.now && read.command.key() == write.command.key();
            is_new && self.trace.is_stale(read) && answer_text(read) == self.claim.text_of("outcome")
        };
        Check::StatedResult.require(self.trace.run.requests().iter().any(shows_loss), "no new get shows the loss")
    }

    fn catching_up(&self) -> Result<Time, Flaw> {
        let node: NodeId = self.claim.value("node");
        let at = self.stated_time();
        let known = self.trace.look_at(at + ROUNDING).known_by(node);
        Check::StatedResult
            .require(known >= self.claim.value("slot"), format!("at {at} it knows only slot {known}"))?;
        let end = self.trace.now();
        Check::OutcomeLasts.require(end + ROUNDING >= at + CALM, format!("the script ends at {end}"))?;
        Check::OutcomeLasts.require(self.trace.keeps_up(node, at + ROUNDING, MAX_LAG), "it falls behind again")?;
        Ok(at)
    }

    fn lead(&self, experiment: &Experiment) -> Result<Time, Flaw> {
        let tenure = self.trace.last_tenure().filter(|tenure| tenure.node == self.claim.value("node"));
        let tenure = tenure.ok_or_else(|| Check::StatedResult.fails("it does not lead at the end"))?;
        let end = self.trace.now();
        let stated = self.stated_time();
        let lasts_from = |start: Time| {
            Check::OutcomeLasts.require(start + CALM <= end + ROUNDING, format!("it is shown only up to {end}"))
        };
        let leads_by =
            |at: Time| Check::StatedResult.require(tenure.since <= at, format!("it leads from {}", tenure.since));
        match &self.claim.text_of("why")[..] {
            "takes-lead" => {
                require_time("it takes the lead", tenure.since, stated)?;
                require_time("the script ends", end, tenure.since + self.claim.value::<Span>("held"))?;
                lasts_from(tenure.since)?;
            }
            "keeps-lead" => {
                leads_by(self.baseline.now)?;
                require_time("the script ends", end, stated)?;
                lasts_from(self.baseline.now)?;
            }
            "leads-throughout" => {
                let elected = self.trace.last_election().expect("a node leads");
                require_time("it takes the lead", elected, self.claim.value("since"))?;
                require_time("the script ends", end, stated)?;
                lasts_from(tenure.since)?;
            }
            _ => {
                leads_by(stated)?;
                Check::StatedResult.require(stated <= end, format!("the script ends at {end}"))?;
                let led_before_replay = tenure.first_step <= experiment.shared_steps;
                if !led_before_replay {
                    // A leader from before the replay is told with the end of the script, even if it was paused since.
                    lasts_from(if stated == end { tenure.since } else { stated })?;
                }
            }
        }
        Ok(stated)
    }

    fn sole_lead(&self) -> Result<Time, Flaw> {
        let node: NodeId = self.claim.value("node");
        self.lasting_state(|look| look.claimants.iter().map(|it| it.leader.node).eq([node]))
    }

    fn following(&self) -> Result<Time, Flaw> {
        self.lasting_state(|look| look.follows_latest(self.claim.value("node")))
    }

    /// The copy is in a state from the stated time to its end.
    fn lasting_state(&self, holds: impl Fn(&Look) -> bool) -> Result<Time, Flaw> {
        let first = self.trace.looks.iter().rev().take_while(|look| holds(look)).last();
        let first = first.ok_or_else(|| Check::StatedResult.fails("that is not so at the end"))?;
        let stated = self.stated_time();
        Check::StatedResult.require(first.at <= stated, format!("that is so only from {} on", first.at))?;
        let end = self.trace.now();
        Check::OutcomeLasts.require(stated + CALM <= end, format!("the script ends at {end}"))?;
        Ok(stated)
    }

    /// `relief.rs` checks which entry that is.
    fn commit(&self) -> Result<Time, Flaw> {
        let first = self.trace.looks.iter().find(|look| look.committed >= self.claim.value("slot"));
        let first = first.ok_or_else(|| Check::StatedResult.fails("the slot is not committed"))?;
        require_time("the slot is committed", first.at, self.stated_time())?;
        Ok(first.at)
    }

    fn safety(&self) -> Result<Time, Flaw> {
        Check::StatedResult.require(!self.trace.run.has_violation(), "a guarantee is broken")?;
        let end = self.trace.now();
        require_time("the script ends", end, self.stated_time())?;
        let is_long_enough = self.baseline.own.trace.last().broken_at.is_none_or(|at| at + AFTER_VIOLATION <= end);
        Check::OutcomeLasts.require(is_long_enough, "the violation may only come a little later")?;
        Ok(end)
    }
}
