//! Runs a scenario: lets the cluster run while a line waits, then carries out the line.
//!
//! The timeline of the run remembers which lines were played, and when. So after a seek back and a change, the new
//! branch continues with the lines that come next at that moment. A replay of the past plays no lines: their steps are
//! part of the recorded run.

use std::cell::Cell;
use std::rc::Rc;

use crate::kv::ShownKeys;
use crate::playground::timeline::Moment;
use crate::playground::{self, Playground};
use crate::scenario::run_state::{Failure, FormatTrial, PartialSettle, ReplayCheck, Seek, Stopped};
use crate::scenario::{Condition, GoalLine, Line, Scenario, ScriptAction, Wait};
use crate::sim::Refused;
use crate::types::{Span, Time};

/// The longest that a line waits for its condition, and clients for their last answers, in virtual time.
pub(super) const MAX_WAIT: Span = Span::secs(60);

/// A run of a scenario.
pub struct Run {
    /// The scenario that was opened, and the scenarios of imported branches.
    pub(super) scenarios: Vec<Rc<Scenario>>,
    pub(super) cluster: Playground,
    /// When the last line was played. The next line waits since then.
    pub(super) waits_since: Time,
    /// Where the script has failed.
    pub(super) stopped: Option<Stopped>,
    /// The current seek, or the last one.
    pub(super) seek: Option<Seek>,
    /// Why the run never reaches the exact moment at which the scenario opens, although it reaches the time.
    pub(super) missed: Option<Refused>,
    /// Whether the run was the same as the saved one at the moment at which the scenario opens.
    pub(super) replay_check: Option<ReplayCheck>,
    /// A `settle` that has delivered only some of its messages.
    pub(super) settling: Option<PartialSettle>,
    /// The search for the rules under which the run was stored, until it has ended.
    pub(super) trial: Option<FormatTrial>,
    /// Gets each step that `expect refused` has tried, with the reason. Such a step causes no event.
    pub(crate) on_refusal: Option<Box<dyn Fn(Time, String)>>,
    /// An observer sets this to stop the run, which then fails with [`Failure::Refused`] in place of the next event.
    pub(crate) is_cancelled: Rc<Cell<bool>>,
}

/// What happened during `Run::step_until`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StepOutcome {
    /// An event that was due.
    Event,
    /// A line of the script was played.
    Line,
    /// Nothing is due before the given time.
    Nothing,
}

/// A function that is called after every event.
pub type Observer<'a> = &'a mut dyn FnMut(&Playground);

impl Run {
    /// Creates the cluster. Nothing runs yet.
    ///
    /// # Errors
    ///
    /// If the settings are invalid.
    pub fn new(scenario: &Scenario) -> Result<Run, Refused> {
        let cluster = playground::open(&scenario.settings)?;
        Ok(Run::with_cluster(cluster, vec![Rc::new(scenario.clone())]))
    }

    fn with_cluster(cluster: Playground, scenarios: Vec<Rc<Scenario>>) -> Run {
        Run {
            scenarios,
            cluster,
            waits_since: Time::START,
            stopped: None,
            seek: None,
            missed: None,
            replay_check: None,
            settling: None,
            trial: None,
            on_refusal: None,
            is_cancelled: Rc::default(),
        }
    }

    /// A copy of the current branch at the present moment, for replaying the steps that it has so far.
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn copy_for_replay(&self) -> Result<Run, Refused> {
        let cluster = self.cluster.copy_at(self.cluster.steps())?;
        let mut copy = Run::with_cluster(cluster, self.scenarios.clone());
        copy.stopped.clone_from(&self.stopped);
        Ok(copy)
    }

    /// The scenario of the current branch, as it was written.
    pub(crate) fn scenario(&self) -> &Rc<Scenario> {
        let index = self.cluster.branch_script(self.cluster.current_branch()).map_or(0, |branch| branch.scenario);
        &self.scenarios[index]
    }

    /// The cluster.
    pub fn cluster(&self) -> &Playground {
        &self.cluster
    }

    /// The cluster, to do something to it in addition to the script.
    pub fn cluster_mut(&mut self) -> &mut Playground {
        &mut self.cluster
    }

    /// Starts to keep what a client history and a trace need; see [`Playground::record`].
    pub(crate) fn record(&mut self) {
        self.cluster.record();
    }

    /// Ends the run, and keeps the cluster.
    pub(crate) fn into_cluster(self) -> Playground {
        self.cluster
    }

    /// Plays the whole scenario.
    ///
    /// # Errors
    ///
    /// The first thing that the scenario does not expect. The run stops there.
    pub fn play(&mut self, observer: Observer<'_>) -> Result<(), Failure> {
        let result = self.play_script(observer);
        // A broken invariant can cause any other failure, so it is reported first.
        self.check_invariants().and(result)
    }

    fn play_script(&mut self, observer: Observer<'_>) -> Result<(), Failure> {
        observer(self.cluster());
        while self.next_line().is_some() {
            self.step_until(Time::END, observer)?;
        }
        if self.begin_solution() {
            self.check_goal_is_open()?;
            while self.next_line().is_some() {
                self.step_until(Time::END, observer)?;
            }
            self.check_goal_is_reached()?;
        }
        let settings = &self.scenario().settings;
        let has_limited_traffic = settings.traffic && settings.requests_per_client.is_some();
        match self.scenario().length {
            Some(end) => self.play_to_end(end, observer),
            None if has_limited_traffic => self.await_all_answers(observer),
            None => Ok(()),
        }
    }

    /// Lets the cluster run on after the script, until the scenario's `length`.
    fn play_to_end(&mut self, end: Moment, observer: Observer<'_>) -> Result<(), Failure> {
        let last_line = self.scenario().script.last().map_or(String::new(), ToString::to_string);
        while end.steps != Some(self.cluster.steps()) && self.next_event(end.at, observer)? {}
        // The script itself may have run for longer.
        if end.at < self.cluster.moment().at {
            return Ok(());
        }
        advance_to(&mut self.cluster, end, observer).map_err(|Refused(why)| refused(&last_line, self.cluster(), why))
    }

    /// Lets the cluster run on after the script, until each client has the answers to all its requests.
    fn await_all_answers(&mut self, observer: Observer<'_>) -> Result<(), Failure> {
        let requests = self.scenario().settings.requests_per_client;
        let deadline = self.cluster.moment().at + MAX_WAIT;
        while !has_all_answers(self.cluster(), requests) {
            if self.step_until(deadline, observer)? == StepOutcome::Nothing {
                break;
            }
        }
        if has_all_answers(self.cluster(), requests) {
            return Ok(());
        }
        Err(Failure::Unexpected {
            line: "requests_per_client".into(),
            at: self.cluster.moment(),
            seen: format!("some clients still have no answer after {MAX_WAIT}"),
        })
    }

    /// The index of the next line in the script.
    pub(crate) fn next_line_index(&self) -> usize {
        // After `end_script`, the last played line lies behind the script.
        self.cluster.played_lines().last().map_or(0, |played| played.line + 1).min(self.scenario().script.len())
    }

    /// The next line. `None` at the end, and before the solution of a task: the learner comes first.
    pub(super) fn next_line(&self) -> Option<&Line> {
        self.scenario().script.get(self.next_line_index()).filter(|line| !GoalLine::starts_solution(line))
    }

    /// Does the next thing that is due by `until`: an event of the cluster, or a line of the script.
    ///
    /// # Errors
    ///
    /// If the line fails.
    pub(crate) fn step_until(&mut self, until: Time, observer: Observer<'_>) -> Result<StepOutcome, Failure> {
        let (_, end) = self.cluster.end();
        if !self.cluster.is_live() {
            // Replays the known future. The script continues where that ends.
            if self.next_event(until.min(end), observer)? {
                return Ok(StepOutcome::Event);
            }
            if until < end {
                return Ok(StepOutcome::Nothing);
            }
            self.cluster.seek_time(end).map_err(|Refused(why)| refused("", self.cluster(), why))?;
        }
        let scenario = self.scenario().clone();
        let index = self.next_line_index();
        let is_playing = |line: &&Line| self.failure().is_none() && !GoalLine::starts_solution(line);
        let Some(line) = scenario.script.get(index).filter(is_playing) else {
            let has_event = self.next_event(until, observer)?;
            return Ok(if has_event { StepOutcome::Event } else { StepOutcome::Nothing });
        };

        // A `settle` delivers one message per call. Once it has begun, its line has finished waiting.
        let settling = self.settling.take().filter(|settling| settling.steps == self.cluster.steps());
        if settling.is_none()
            && let Some(outcome) = self.wait(line, until, observer)?
        {
            return Ok(outcome);
        }
        let from = settling.as_ref().map_or(self.cluster.steps(), |settling| settling.from);
        let delivered = settling.map_or(0, |settling| settling.delivered);
        if line.action == Some(ScriptAction::Settle) && self.settle_one(line, delivered, observer)? {
            self.settling = Some(PartialSettle { from, steps: self.cluster.steps(), delivered: delivered + 1 });
            return Ok(StepOutcome::Event);
        }
        self.perform(line, observer)?;
        self.cluster.mark_line_played(index, from);
        self.pass_point_lines();
        self.waits_since = self.cluster.moment().at;
        Ok(StepOutcome::Line)
    }

    /// Plays the `point` lines that come next and wait for nothing. They go with the line before them, so a run stops
    /// at the same places with and without them.
    fn pass_point_lines(&mut self) {
        while self.next_line().is_some_and(|line| line.is_point() && line.wait.is_none()) {
            self.cluster.mark_line_played(self.next_line_index(), self.cluster.steps());
        }
    }

    /// Does the next thing while a line waits. Returns `None` if the line has finished waiting.
    fn wait(&mut self, line: &Line, until: Time, observer: Observer<'_>) -> Result<Option<StepOutcome>, Failure> {
        match &line.wait {
            None => Ok(None),
            Some(Wait::At(when)) => {
                // Several events can be due at this time. The moment can say how many of them happen before the line.
                if when.steps != Some(self.cluster.steps()) && self.next_event(until.min(when.at), observer)? {
                    return Ok(Some(StepOutcome::Event));
                }
                if until < when.at {
                    return Ok(Some(StepOutcome::Nothing));
                }
                self.cluster.advance_to(*when).map_err(|Refused(why)| refused(line, self.cluster(), why))?;
                observer(self.cluster());
                Ok(None)
            }
            Some(Wait::For(condition)) => {
                let Err(seen) = condition.check(self.cluster()) else { return Ok(None) };
                let end = self.waits_since + MAX_WAIT;
                if self.next_event(until.min(end), observer)? {
                    return Ok(Some(StepOutcome::Event));
                }
                if until < end {
                    return Ok(Some(StepOutcome::Nothing));
                }
                let seen = format!("{seen}, after waiting {MAX_WAIT}");
                Err(Failure::Unexpected { line: line.to_string(), at: self.cluster.moment(), seen })
            }
        }
    }

    /// Lets the next event happen if it is due by `until`. Returns false if none is.
    fn next_event(&mut self, until: Time, observer: Observer<'_>) -> Result<bool, Failure> {
        if self.is_cancelled.get() {
            return Err(refused("", self.cluster(), String::new()));
        }
        let has_event = self.cluster.step_until(until).map_err(|Refused(why)| refused("", self.cluster(), why))?;
        if has_event {
            observer(self.cluster());
        }
        Ok(has_event)
    }

    /// Fails if an invariant is broken, unless the script expects this.
    fn check_invariants(&self) -> Result<(), Failure> {
        let view = self.cluster.view_without_messages(None);
        let Some(first) = view.violation else { return Ok(()) };
        // One bug can break several invariants. The script need not expect the first of them.
        let is_expected = |line: &Line| match &line.action {
            Some(ScriptAction::Expect(Condition::Violation(Some(name)))) => view.broken.contains(&name.as_str()),
            _ => false,
        };
        if self.scenario().script.iter().any(is_expected) {
            return Ok(());
        }
        Err(Failure::Broken { invariant: first.invariant.to_string(), text: first.text, at: first.at })
    }
}

/// Advances a cluster to a moment. The observer is called after every event.
///
/// # Errors
///
/// As [`Playground::advance_to`].
pub(crate) fn advance_to(cluster: &mut Playground, when: Moment, observer: Observer<'_>) -> Result<(), Refused> {
    while when.steps != Some(cluster.steps()) && cluster.step_until(when.at)? {
        observer(cluster);
    }
    cluster.advance_to(when)?;
    observer(cluster);
    Ok(())
}

pub(super) fn refused(line: impl ToString, cluster: &Playground, why: String) -> Failure {
    Failure::Refused { line: line.to_string(), at: cluster.moment(), why }
}

/// Whether every client has sent this many requests and has all its answers.
fn has_all_answers(cluster: &Playground, requests: Option<u64>) -> bool {
    let view = cluster.brief_view(None, ShownKeys::None);
    view.clients.iter().all(|card| card.running.is_none() && card.queued == 0 && Some(card.answered) >= requests)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::playground::view::MESSAGE_CARDS;

    #[test]
    fn waiting_for_a_condition_does_not_build_views_of_messages() {
        let text = "num_nodes = 3\nscript = '''\ntimeout n1\nat 450ms pause n1\nwhen term n2 = 99 expect leader\n'''";
        let mut run = Run::new(&Scenario::parse(text).expect("a scenario")).expect("valid settings");
        let mut events = 0_u64;
        let failure = run.play(&mut |_| events += 1).expect_err("n2 never reaches this term");
        assert!(matches!(failure, Failure::Unexpected { .. }), "{failure}");
        assert_eq!(MESSAGE_CARDS.get(), 0, "in {events} events");
        let waiting = run.cluster().view(None).messages.len();
        assert!(events > 1_000 && waiting > 1_000, "{waiting} messages wait after {events} events");
        assert_eq!(MESSAGE_CARDS.get(), waiting as u64);
    }
}
