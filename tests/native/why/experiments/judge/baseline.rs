//! The run that an answer is about, and the copies that the judge makes of it.

use raft_playground::internals::check::RequestRow;
use raft_playground::internals::methods::*;
use raft_playground::internals::sim::Roles;
use raft_playground::playground::Playground;
use raft_playground::playground::explain::{Claim, Experiment};
use raft_playground::playground::timeline::Moment;
use raft_playground::types::{ClientId, NodeId, Time};

use super::super::patterns::TypedStep;
use super::super::trace::{Look, Pace, Trace};
use super::flaw::{Check, Flaw};
use super::values::ClaimValues;

/// A step of a script that has been played.
#[derive(Clone)]
pub(super) struct PlayedStep {
    pub(super) when: Moment,
    /// How many steps the run had had before.
    pub(super) before: u64,
    pub(super) text: String,
    /// Who had the roles just before it.
    pub(super) roles: Roles,
}

impl PlayedStep {
    pub(super) fn verb(&self) -> &str {
        self.text.split(' ').next().unwrap_or_default()
    }

    pub(super) fn is_request(&self) -> bool {
        matches!(self.verb(), "put" | "get" | "delete")
    }

    pub(super) fn is_new_seed(&self) -> bool {
        self.text.starts_with("set seed ")
    }

    /// Whether this step makes such a request, whichever node it asks and however it reads.
    pub(super) fn makes(&self, request: &RequestRow) -> bool {
        let command = request.command.to_string().replacen(' ', &format!(" {} ", request.client), 1);
        self.text.strip_prefix(&command).is_some_and(|rest| rest.is_empty() || rest.starts_with(' '))
    }

    pub(super) fn is_named_by(&self, fault: &Claim) -> bool {
        fault.text_of("step") == self.text && fault.text_of("at") == self.when.at.to_string()
    }

    pub(super) fn line(&self) -> String {
        format!("at {} {}", self.when, self.text)
    }
}

/// A script that has been played to its end.
pub(super) struct PlayedScript {
    pub(super) trace: Trace,
    pub(super) steps: Vec<PlayedStep>,
}

impl PlayedScript {
    fn play(mut trace: Trace, script: &[String]) -> Result<PlayedScript, Flaw> {
        let mut steps = Vec::new();
        for line in script {
            let refused = |why: String| Check::Playable.fails(format!("`{line}`: {why}"));
            let timed = line.strip_prefix("at ").expect("each line has a moment");
            let (moment, text) = timed.split_once(' ').unwrap_or((timed, ""));
            let when: Moment = moment.parse().expect("a moment");
            trace.advance_to(when).map_err(refused)?;
            if !text.is_empty() {
                let roles = Look::of(&trace.run).roles;
                steps.push(PlayedStep { when, before: trace.run.steps(), text: text.to_string(), roles });
                trace.apply(text).map_err(refused)?;
            }
        }
        trace.look();
        Ok(PlayedScript { trace, steps })
    }
}

/// A run at the moment of a question.
pub(crate) struct Baseline {
    pub(super) own: PlayedScript,
    pub(super) now: Time,
    pub(super) moment: Moment,
    /// For each step of the run, the texts that the user may have typed for it.
    pub(super) spellings: Vec<Vec<String>>,
}

impl Baseline {
    /// A run does not show which of its steps named a role. Without `typed`, any step may have.
    pub(crate) fn of(run: &Playground, typed: Option<&[TypedStep]>) -> Baseline {
        let moment = run.exact_moment();
        let lines = run.script().iter().map(|recorded| format!("at {} {}", recorded.when, recorded.step));
        let script: Vec<String> = lines.chain([format!("at {moment}")]).collect();
        let trace = Trace::start(run.settings(), Pace::EveryStepFrom(0));
        let own = PlayedScript::play(trace, &script).expect("a run repeats");
        let spellings = match typed {
            Some(typed) => own.steps.iter().zip(typed).map(|(step, typed)| known_spelling(step, typed)).collect(),
            None => own.steps.iter().map(possible_spellings).collect(),
        };
        Baseline { own, now: moment.at, moment, spellings }
    }

    /// A new run with the same settings.
    pub(super) fn restart(&self, pace: Pace) -> Trace {
        Trace::start(self.own.trace.run.settings(), pace)
    }

    /// A copy of the run in which to go back and forth.
    pub(super) fn copy(&self) -> Playground {
        PlayedScript::play(self.restart(Pace::Never), &self.script_with(&[])).expect("a run repeats").trace.run
    }

    /// Plays a script that gives the same run for so many steps, which need no second look.
    fn play_after(&self, shared_steps: u64, script: &[String]) -> Result<PlayedScript, Flaw> {
        let mut trace = self.restart(Pace::EveryStepFrom(shared_steps));
        trace.looks.extend(self.own.trace.looks.iter().take_while(|look| look.steps < shared_steps).cloned());
        PlayedScript::play(trace, script)
    }

    pub(super) fn play(&self, experiment: &Experiment) -> Result<PlayedScript, Flaw> {
        let copy = self.play_after(experiment.shared_steps, &experiment.script)?;
        let hash_of = |script: &[String]| {
            let mut run = PlayedScript::play(self.restart(Pace::Never), script).ok()?.trace.run;
            run.seek(experiment.shared_steps).ok()?;
            Some(run.hash())
        };
        let own_hash = hash_of(&self.script_with(&[]));
        let is_shared = own_hash.is_some() && own_hash == hash_of(&experiment.script);
        Check::SharedSteps.require(is_shared, format!("the first {} steps differ", experiment.shared_steps))?;
        Ok(copy)
    }

    /// A copy at the end of an experiment that is known to be playable, without looks at its past.
    pub(super) fn end_of(&self, experiment: &Experiment) -> Trace {
        PlayedScript::play(self.restart(Pace::Never), &experiment.script).expect("a playable script").trace
    }

    /// The script of the run, with further steps at the moment of the question.
    fn script_with(&self, steps: &[String]) -> Vec<String> {
        let now = self.moment;
        // Each step adds to the number in a moment.
        let moment = |taken: usize| Moment { steps: now.steps.map(|steps| steps + taken as u64), ..now };
        let added = steps.iter().enumerate().map(|(index, step)| format!("at {} {step}", moment(index)));
        let own = self.own.steps.iter().map(PlayedStep::line);
        own.chain(added).chain([format!("at {}", moment(steps.len()))]).collect()
    }

    /// A copy at the moment of the question, after these steps.
    pub(super) fn control(&self, steps: &[String]) -> Result<Trace, Flaw> {
        Ok(self.play_after(self.own.trace.run.steps(), &self.script_with(steps))?.trace)
    }

    /// How many steps the run had had after those that a user took in one go from this look on, such as two crashes.
    pub(super) fn end_of_action(&self, look: &Look) -> u64 {
        let is_by_user = |before: &u64| self.own.steps.iter().any(|it| it.before == *before && it.when.at == look.at);
        look.steps + (look.steps..).take_while(is_by_user).count() as u64
    }

    /// The request that `client c1` or `request c1#4` is about.
    pub(super) fn asked_request(&self, question: &str) -> Option<&RequestRow> {
        let client = |name: &str| name.parse::<ClientId>().expect("a client");
        match question.split([' ', '#']).collect::<Vec<_>>()[..] {
            ["client", name] => self.own.trace.requests_of(client(name)).pop(),
            ["request", name, seq] => self.own.trace.request(client(name), seq.parse().expect("a number")),
            _ => None,
        }
    }
}

fn known_spelling(step: &PlayedStep, typed: &TypedStep) -> Vec<String> {
    assert_eq!(step.text, typed.recorded, "`typed` has each step of the run");
    // The recorded text is the one that scripts of experiments have: `timeout n1 election`, not `timeout n1`.
    let names_same_roles = |spelling: &String| {
        ["leader", "follower"].iter().all(|role| spelling.matches(role).count() == typed.text.matches(role).count())
    };
    let mut spellings = possible_spellings(step);
    spellings.retain(names_same_roles);
    spellings.push(typed.text.clone());
    spellings
}

fn possible_spellings(step: &PlayedStep) -> Vec<String> {
    let with_role = |text: &str, node: Option<NodeId>, role: &str| match node {
        Some(node) => text.replacen(&node.to_string(), role, 1),
        None => text.to_string(),
    };
    let with_leader = with_role(&step.text, step.roles.leader, "leader");
    let with_follower = with_role(&step.text, step.roles.follower, "follower");
    let with_both = with_role(&with_leader, step.roles.follower, "follower");
    vec![step.text.clone(), with_leader, with_follower, with_both]
}
