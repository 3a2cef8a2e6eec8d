//! Explores all schedules from a moment of a run, one slice at a time. A schedule that breaks an invariant becomes a
//! scenario that continues the run from this moment.

use serde::Serialize;

use crate::check::Gap;
use crate::drive::explore::{ExploreProgress, Status};
use crate::playground::{AnyExplorer, Playground, Schedule};
use crate::scenario::{Condition, Line, Run, Scenario, ScriptAction, Wait};
use crate::search::ExploreConfig;
use crate::sim::Refused;
use crate::types::Time;

/// The status of an exploration, for the page.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct ExploreStatus {
    /// `running`, `exhausted` (every state was visited), `found` (an invariant is broken) or `full` (the limit of
    /// states is reached).
    #[cfg_attr(test, ts(type = "'running' | 'exhausted' | 'found' | 'full'"))]
    pub status: &'static str,
    /// How many different states were visited.
    pub states: u64,
    /// The limit of states.
    pub max_states: u64,
    /// How many moves were tried.
    pub moves: u64,
    /// How many moves the latest state is away from the start.
    pub depth: u64,
    /// How many states were found but not visited yet.
    pub waiting: u64,
    /// How many ways to name the nodes count as one state.
    pub renamings: u64,
    /// The schedule that was found.
    pub found: Option<Counterexample>,
}

/// A schedule that breaks an invariant.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Counterexample {
    /// The name of the invariant: `election-safety`.
    pub invariant: &'static str,
    /// The invariant in one sentence.
    pub sentence: &'static str,
    /// The section of the paper that states it.
    pub section: &'static str,
    /// Which nodes contradict each other, and how.
    pub text: String,
    /// How many moves the schedule has. A move can be several steps that nothing can separate.
    pub moves: u64,
    /// How many steps the schedule has.
    pub steps: u64,
    /// A scenario file with the run up to the start of the exploration and then the schedule. It opens at the start of
    /// the exploration.
    pub scenario: String,
}

/// An exploration that starts at a moment of a run.
pub(crate) struct Exploration {
    /// The run at this moment.
    run: Run,
    explorer: Box<dyn AnyExplorer>,
    max_states: u32,
    found: Option<Counterexample>,
}

impl Exploration {
    /// Starts at the moment at which a scenario opens.
    ///
    /// # Errors
    ///
    /// If the run never reaches this moment, if an invariant is already broken there, or if the bounds are invalid.
    pub(crate) fn new(scenario: &Scenario, config: &ExploreConfig) -> Result<Exploration, Refused> {
        let mut run = Run::new(scenario)?;
        run.open()?;
        let bounds = config.bounds(run.cluster())?;
        let max_states = bounds.states;
        let explorer = run.cluster().explore(bounds, config.search())?;
        Ok(Exploration { run, explorer, max_states, found: None })
    }

    /// Tries at least this many more moves. Returns false at the end of the exploration, and at the limit of states.
    ///
    /// # Errors
    ///
    /// None: a schedule that was found consists of steps of this cluster, so their texts parse.
    pub(crate) fn advance(&mut self, moves: u64) -> Result<bool, Refused> {
        let status = self.explorer.advance(moves);
        if self.found.is_none()
            && let Some(found) = self.explorer.found()
        {
            let scenario = counterexample_scenario(self.run.cluster(), &found, "")?.to_string();
            let Schedule { invariant, sentence, section, text, steps, moves } = found;
            let steps = steps.len() as u64;
            self.found = Some(Counterexample { invariant, sentence, section, text, moves, steps, scenario });
        }
        Ok(status == Status::Running)
    }

    /// Doubles the limit of states if the exploration has reached it. The exploration can continue then.
    pub(crate) fn double_max_states(&mut self) {
        if self.explorer.status() == Status::Full {
            self.max_states = self.max_states.saturating_mul(2);
            self.explorer.set_max_states(self.max_states);
        }
    }

    /// What the chosen checks have left out in any state so far.
    pub(crate) fn gaps(&self) -> Vec<Gap> {
        self.explorer.gaps()
    }

    /// The current status.
    pub(crate) fn status(&self) -> ExploreStatus {
        let ExploreProgress { states, moves, depth, waiting, .. } = self.explorer.progress();
        ExploreStatus {
            status: self.explorer.status().name(),
            states,
            max_states: u64::from(self.max_states),
            moves,
            depth: u64::from(depth),
            waiting,
            renamings: self.explorer.renamings() as u64,
            found: self.found.clone(),
        }
    }
}

/// Appends a schedule that was found to the run in which the exploration started. The scenario opens at the start of
/// the exploration and expects the violation. `source` names the scenario that was explored; it can be empty.
///
/// # Errors
///
/// If the schedule does not belong to this run.
pub(crate) fn counterexample_scenario(
    cluster: &Playground,
    found: &Schedule,
    source: &str,
) -> Result<Scenario, Refused> {
    let before = Scenario::from_run(cluster);
    let moment = cluster.moment();
    let has_past = cluster.steps() > 0 || moment.at > Time::START;
    let mut script = before.script;
    for (index, text) in found.steps.iter().enumerate() {
        // Only the first step needs a time: the schedule takes no time, so no other event is due in between.
        let wait = (index == 0 && has_past).then_some(Wait::At(moment));
        script.push(Line { wait, action: Some(ScriptAction::Step(cluster.parse_step(text)?)) });
    }
    let expect = ScriptAction::Expect(Condition::Violation(Some(found.invariant.to_string())));
    script.push(Line { wait: None, action: Some(expect) });
    let source = if source.is_empty() { String::new() } else { format!(" ({source})") };
    let title = format!("{} is broken in {} moves{source}", found.invariant, found.moves);
    let story = format!("{}. Broken guarantee: {} ({})", found.text, found.sentence, found.section);
    let opens_at = has_past.then(|| cluster.exact_moment());
    let opens_hash = has_past.then(|| cluster.hash());
    Ok(Scenario { title, story, opens_at, opens_hash, length: None, hash: None, script, ..before })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::types::Span;

    /// A scenario that opens in the middle of a run.
    fn after_700ms(text: &str) -> Scenario {
        let mut run = Run::new(&Scenario::parse(text).expect("a scenario")).expect("valid settings");
        run.advance(Span::millis(700)).expect("the run continues");
        assert!(run.cluster().steps() > 20, "{} steps", run.cluster().steps());
        run.saved()
    }

    fn explore(scenario: &Scenario, settings: &[(&str, &str)]) -> Exploration {
        let mut config = ExploreConfig::default();
        for (name, value) in settings {
            config.set(name, value).expect("a bound");
        }
        let mut exploration = Exploration::new(scenario, &config).expect("it can be explored");
        while exploration.advance(5_000).expect("the exploration continues") {}
        exploration
    }

    const BROKEN: &str = "seed = 3\nnum_nodes = 3\nbug = \"skip_up_to_date\"\nscript = '''\nat 500ms put c1 a x\n'''";

    #[test]
    fn a_counterexample_continues_the_run_and_can_be_imported_as_a_branch() {
        let before = after_700ms(BROKEN);
        let status = explore(&before, &[("invariant", "leader-completeness")]).status();
        assert_eq!(status.status, "found", "{status:?}");
        let found = status.found.expect("a counterexample");
        assert_eq!(found.invariant, "leader-completeness");
        assert!(found.moves > 0 && found.steps >= found.moves);
        let scenario = Scenario::parse(&found.scenario).expect("a scenario file");
        let mut played = Run::new(&scenario).expect("valid settings");
        assert_eq!(played.play(&mut |_| ()), Ok(()), "{scenario}");
        assert!(played.cluster().has_violation());

        // In the original run it becomes a branch that starts at this moment, and its lines are played one by one.
        let mut run = Run::new(&before).expect("valid settings");
        run.open().expect("the run reaches the moment");
        let steps = run.cluster().steps();
        let now = run.cluster().moment().at;
        run.import_branch(&scenario, "found").expect("a branch of the same run");
        let card = run.cluster().branches().pop().expect("a branch");
        assert_eq!((card.fork_steps, card.end_steps, card.end), (steps, steps, now));
        run.cluster_mut().switch(card.id).expect("the branch exists");
        assert!(run.story().title.starts_with("leader-completeness is broken in"));
        let mut lines = 0;
        while !run.cluster().has_violation() {
            assert!(run.step() && lines < 200, "{lines} lines were played");
            lines += 1;
        }
        assert_eq!(run.cluster().moment().at, now, "the schedule takes no time");
        assert_eq!(run.failure(), None);
    }

    #[test]
    fn without_a_bug_every_state_is_visited_and_nothing_is_found() {
        let correct = BROKEN.replace("bug = \"skip_up_to_date\"\n", "");
        let bounds = [("requests", "0"), ("slots", "1"), ("invariant", "leader-completeness")];
        let status = explore(&after_700ms(&correct), &bounds).status();
        assert_eq!((status.status, status.waiting, status.found), ("exhausted", 0, None));
        assert!(status.states > 100 && status.states < status.max_states);
    }

    #[test]
    fn a_full_exploration_continues_with_twice_the_limit_and_finds_the_same() {
        let before = after_700ms(BROKEN);
        let invariant = ("invariant", "leader-completeness");
        let whole = explore(&before, &[invariant]).status();
        let mut stopped = explore(&before, &[invariant, ("states", "100")]);
        assert_eq!((stopped.status().status, stopped.status().max_states), ("full", 100));
        while stopped.status().status == "full" {
            stopped.double_max_states();
            while stopped.advance(100).expect("the exploration continues") {}
        }
        let status = stopped.status();
        assert_eq!((status.states, status.moves, &status.found), (whole.states, whole.moves, &whole.found));
        assert!(status.max_states > status.states && status.found.is_some());
        stopped.double_max_states();
        assert_eq!(stopped.status(), status, "a finished exploration does not change");
    }

    #[test]
    fn an_invariant_that_is_already_broken_is_not_reported_again() {
        let text =
            "num_nodes = 3\nopens_at = \"900ms\"\nbug = \"half_quorum\"\nscript = '''\ntimeout n1\ntimeout n2\n'''";
        let scenario = Scenario::parse(text).expect("a scenario");
        let mut run = Run::new(&scenario).expect("valid settings");
        run.open().expect("the run reaches the moment");
        let broken = run.cluster().view(None).broken;
        assert!(broken.contains(&"election-safety"), "{broken:?}");
        let status = explore(&scenario, &[("states", "5000")]).status();
        assert!(status.found.is_none_or(|found| !broken.contains(&found.invariant)));
        let mut config = ExploreConfig::default();
        config.set("invariant", "election-safety").expect("a name");
        let Err(Refused(why)) = Exploration::new(&scenario, &config) else { panic!("it was explored") };
        assert_eq!(why, "election-safety is already violated at this point: explore from an earlier one");
    }
}
