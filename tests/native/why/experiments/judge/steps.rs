//! The script of an experiment differs from the run only as its claim says.

use raft_playground::internals::methods::*;
use raft_playground::internals::sim::Roles;
use raft_playground::playground::explain::{Claim, Experiment, Explained};
use raft_playground::types::{NodeId, Span, Time};

use super::super::trace::Pace;
use super::baseline::{Baseline, PlayedScript, PlayedStep};
use super::flaw::{Check, Flaw};
use super::values::ClaimValues;

/// How long the steps of a replay about a wrong result may wait for the events that they followed in the run.
const MAX_DELAY: Span = Span::secs(1);

pub(super) fn check(
    baseline: &Baseline,
    answer: &Explained,
    claim: &Claim,
    experiment: &Experiment,
    copy: &PlayedScript,
) -> Result<(), Flaw> {
    let has_faults = !experiment.faults.is_empty();
    Check::RealFaults.require(has_faults == claim.is_cause(), "only a cause has faults, and it has at least one")?;
    for fault in claim.named_faults() {
        check_fault(baseline, fault)?;
    }
    for frozen in answer.claims.iter().filter(|claim| claim.is_set("frozen")) {
        let is_real = baseline.own.steps.iter().any(|step| step.text == frozen.text_of("cutoff_step"));
        Check::DescribedSteps.require(is_real, "the first omitted step is no step of the run")?;
    }
    if !claim.is_replay() {
        return check_repair(baseline, claim, copy);
    }
    check_replay(baseline, claim, experiment, copy, Extent::of(baseline, answer, claim))
}

/// How much of the run's script a replay has. Both numbers count the steps of the run.
#[derive(Clone, Copy)]
struct Extent {
    /// It must have the steps before this one.
    required: u64,
    /// It must lack the steps from this one on.
    allowed: u64,
}

impl Extent {
    fn of(baseline: &Baseline, answer: &Explained, claim: &Claim) -> Extent {
        // A series of takeovers is complete only with the last one.
        let last_takeover = baseline.own.trace.takeovers().pop().filter(|_| answer.subject.kind == "takeover");
        let decided = last_takeover.map_or(answer.subject.steps, |look| look.steps);
        // The replay of the main claim is described in a detail.
        let agreement = answer.claims.iter().find(|claim| claim.kind == "schedules-agree");
        let is_main = claim.is_cause() && !claim.has("frozen");
        let is_frozen = agreement.filter(|_| is_main).unwrap_or(claim).is_set("frozen");
        // Advice does not say whether its replay has the later steps.
        if !is_frozen && claim.is_cause() {
            return Extent { required: u64::MAX, allowed: u64::MAX };
        }
        let allowed = if is_frozen { decided } else { u64::MAX };
        let faults = claim.experiment.iter().flat_map(|experiment| &experiment.faults);
        let steps = faults.filter_map(|fault| baseline.own.steps.iter().find(|step| step.is_named_by(fault)));
        let last_cause = steps.map(|step| step.before).max().unwrap_or(0);

        // The replay of a lag stops at the first commit that the node missed, which comes after its causes. That of a
        // leader's loss stops at its causes if a timeout was forced or a link was healed after them.
        let is_later_disturbance = |step: &PlayedStep| {
            let can_depose = ["timeout", "heal"].iter().any(|word| step.text.starts_with(word));
            can_depose && last_cause < step.before && step.before < decided
        };
        let stops_early = match answer.subject.kind {
            "behind" | "caught-up" => true,
            "takeover" | "no-leader" => baseline.own.steps.iter().any(is_later_disturbance),
            _ => false,
        };
        Extent { required: if stops_early { last_cause } else { decided }, allowed }
    }
}

fn check_fault(baseline: &Baseline, fault: &Claim) -> Result<(), Flaw> {
    let step = fault.text_of("step");
    let run = &baseline.own.trace.run;
    let is_real = match step.split(' ').collect::<Vec<_>>()[..] {
        _ if fault.has("at") => baseline.own.steps.iter().any(|own| own.is_named_by(fault)),
        ["set", "bug", bug, ..] => run.settings().bug.as_ref().is_some_and(|bugs| bugs.contains(bug)),
        ["set", ..] => run.options().iter().any(|it| step == format!("set {} {}", it.name, it.initial)),
        [_, _, value] => run.settings().environment.to_string().contains(&format!("\"{value}\"")),
        _ => false,
    };
    Check::RealFaults.require(is_real, format!("the run has no `{step}` at `{}`", fault.text_of("at")))
}

/// The copy is the run, followed by the described steps. It may also get another seed and one request as a probe.
fn check_repair(baseline: &Baseline, claim: &Claim, copy: &PlayedScript) -> Result<(), Flaw> {
    let own: Vec<String> = baseline.own.steps.iter().map(PlayedStep::line).collect();
    let lines: Vec<String> = copy.steps.iter().map(PlayedStep::line).collect();
    Check::StepsKept.require(lines.starts_with(&own), "it does not begin with the script of the run")?;
    let later = &copy.steps[own.len()..];
    Check::NothingAdded.require(later.iter().all(|step| step.when.at >= baseline.now), "it changes the past")?;
    let probes = later.iter().filter(|step| step.is_request()).count();
    Check::NothingAdded.require(probes <= 1, "it adds several requests")?;
    let changes = later.iter().filter(|step| !step.is_request() && !step.is_new_seed());
    let taken: Vec<String> = changes.map(|step| step.text.clone()).collect();
    let described = claim.described_steps();
    Check::DescribedSteps.require(taken == described, format!("it takes {taken:?}, not {described:?}"))
}

/// A step with nodes for its roles. A message has no number, since a replay may give it another.
fn resolved(spelling: &str, roles: Roles) -> String {
    let name = |node: Option<NodeId>| node.map(|node| node.to_string()).unwrap_or_default();
    let (nodes, way_to_read) = spelling.split_at(spelling.find(" by ").unwrap_or(spelling.len()));
    let nodes = nodes.replace("leader", &name(roles.leader)).replace("follower", &name(roles.follower));
    without_number(&nodes).to_string() + way_to_read
}

fn without_number(step: &str) -> &str {
    step.split('#').next().unwrap_or(step)
}

/// A step of the run that a replay should have.
struct Expected<'a> {
    at: Time,
    /// Later than `at` if the step may wait for an event.
    latest: Time,
    original: &'a PlayedStep,
    spellings: Vec<String>,
}

impl Expected<'_> {
    fn is_met_by(&self, step: &PlayedStep) -> bool {
        let is_same = |spelling: &String| resolved(spelling, step.roles) == without_number(&step.text);
        (self.at..=self.latest).contains(&step.when.at) && self.spellings.iter().any(is_same)
    }
}

/// The steps of the run without the faults that the experiment leaves out.
fn expected_steps<'a>(baseline: &'a Baseline, claim: &Claim, experiment: &Experiment) -> Vec<Expected<'a>> {
    let is_about_correctness =
        claim.is_set("succeeds") || ["nothing-broken", "read-fresh"].contains(&&claim.text_of("why")[..]);
    let mut delay = Span::ZERO;
    let mut expected = Vec::new();
    for (original, spellings) in baseline.own.steps.iter().zip(&baseline.spellings) {
        // People write whole milliseconds, so any other time is that of an event, which `when` has waited for.
        let has_waited = !original.when.at.0.is_multiple_of(1000);
        if has_waited && is_about_correctness {
            delay = MAX_DELAY;
        }
        let is_named = experiment.faults.iter().any(|fault| original.is_named_by(fault));
        // A replay of a long run cannot go back to an early fault, and repairs it where it begins.
        let is_left_out = is_named && original.before >= experiment.shared_steps;
        let spellings = if is_left_out {
            // Without its `by`, a read is still a read.
            spellings.iter().filter_map(|read| Some(read.split_once(" by ")?.0.to_string())).collect()
        } else {
            spellings.clone()
        };
        // Without their numbers, deliveries cannot be told apart.
        if !spellings.is_empty() && original.verb() != "deliver" {
            expected.push(Expected { at: original.when.at, latest: original.when.at + delay, original, spellings });
        }
    }
    expected
}

/// Whether a step can undo a fault that is in force where a replay begins.
fn undoes(step: &PlayedStep, fault: &Claim) -> bool {
    let fault_step = fault.text_of("step");
    match fault_step.split(' ').collect::<Vec<_>>()[..] {
        ["crash" | "tear", node] => step.text == format!("restart {node}"),
        ["pause", node] => step.text == format!("resume {node}"),
        ["cut" | "isolate" | "partition", ..] => step.verb() == "heal",
        ["disk", ..] if step.verb() == "flush" => true,
        ["set", option, ..] => step.text.starts_with(&format!("set {option} ")) && step.text != fault_step,
        [verb, ..] => step.verb() == verb && step.text != fault_step,
        [] => false,
    }
}

/// Whether a step makes a random write of the run at its time. A get can be fresh or stale only after such a write.
fn repeats_write(baseline: &Baseline, step: &PlayedStep) -> bool {
    let requests = baseline.own.trace.run.requests();
    step.verb() != "get" && requests.iter().any(|write| step.makes(write) && write.asked.at == step.when.at)
}

fn check_replay(
    baseline: &Baseline,
    claim: &Claim,
    experiment: &Experiment,
    copy: &PlayedScript,
    extent: Extent,
) -> Result<(), Flaw> {
    let mut expected = expected_steps(baseline, claim, experiment);
    expected.retain(|it| it.original.before < extent.allowed);
    let mut added: Vec<&PlayedStep> = Vec::new();
    let mut missing: Vec<Missing<'_>> = Vec::new();
    let mut waiting = &expected[..];
    for (place, step) in copy.steps.iter().enumerate() {
        let found = waiting.iter().position(|it| it.is_met_by(step));
        let passed = found.unwrap_or_else(|| waiting.partition_point(|it| it.latest < step.when.at));
        missing.extend(waiting[..passed].iter().map(|step| Missing { step, place }));
        waiting = &waiting[passed + usize::from(found.is_some())..];
        if found.is_none() {
            added.push(step);
        }
    }
    // A replay may end before the question, once it has its outcome.
    let overdue = waiting.iter().filter(|it| it.latest < copy.trace.now());
    missing.extend(overdue.map(|step| Missing { step, place: copy.steps.len() }));

    let described = claim.described_steps();
    for step in &described {
        Check::DescribedSteps.require(added.iter().any(|it| it.text == *step), format!("it lacks `{step}`"))?;
    }
    let is_in_force = |fault: &&Claim| {
        let step = baseline.own.steps.iter().find(|step| step.is_named_by(fault));
        step.is_none_or(|step| step.before < experiment.shared_steps)
    };
    let standing: Vec<&Claim> = experiment.faults.iter().filter(is_in_force).collect();
    for fault in &standing {
        let is_undone = added.iter().any(|step| undoes(step, fault));
        Check::DescribedSteps.require(is_undone, format!("nothing undoes `{}`", fault.text_of("step")))?;
    }
    added.retain(|step| !described.contains(&step.text) && !standing.iter().any(|fault| undoes(step, fault)));
    // `settle` drops the messages on a cut link, so a replay without the cut has to deliver them.
    added.retain(|step| !step.is_new_seed() && step.verb() != "deliver");
    if claim.text_of("why") == "read-fresh" {
        added.retain(|step| !repeats_write(baseline, step));
    }
    // `same_request.rs` checks a request that stands for a random one, or is a probe.
    let is_one_request = added.len() == 1 && added[0].is_request() && claim.has("seq");
    let lines: Vec<String> = added.iter().map(|step| step.line()).collect();
    Check::NothingAdded.require(added.is_empty() || is_one_request, format!("it adds {lines:?}"))?;

    // Advice overrules the steps that set the same option.
    let overruled = format!("set {} ", claim.text_of("option"));
    missing.retain(|it| !it.step.original.text.starts_with(&overruled) && it.step.original.before < extent.required);
    check_all_refused(baseline, copy, &missing)
}

/// A step of the run that a replay lacks.
struct Missing<'a> {
    step: &'a Expected<'a>,
    /// How many steps of the replay's script come before it.
    place: usize,
}

/// Plays the replay again, and tries each missing step where it belongs.
fn check_all_refused(baseline: &Baseline, copy: &PlayedScript, missing: &[Missing<'_>]) -> Result<(), Flaw> {
    // Whether a message is still the same one depends on its kind, which a step does not show.
    for Missing { step, place } in missing.iter().filter(|it| !it.step.original.text.contains('#')) {
        let is_accepted = |spelling: &String| {
            let mut trace = baseline.restart(Pace::Never);
            for earlier in &copy.steps[..*place] {
                trace.advance_to(earlier.when).expect("the replay has been played before");
                trace.apply(&earlier.text).expect("the replay has been played before");
            }
            trace.run_until(step.at);
            trace.apply(spelling).is_ok()
        };
        let line = step.original.line();
        Check::StepsKept.require(!step.spellings.iter().all(is_accepted), format!("it lacks `{line}`"))?;
    }
    Ok(())
}
