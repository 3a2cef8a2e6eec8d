//! Words what the experiments have shown.

use super::cluster::ExperimentCluster;
use super::faults::{Fault, Normal};
use super::goal::Goal;
use super::runner::{ExperimentRun, Finding, SCHEDULES};
use crate::playground::explain::claim::{Claim, Experiment};
use crate::playground::timeline::RecordedStep;
use crate::playground::view::OptionCard;
use crate::protocol::{NodeName, Sentence, claim, listed};
use crate::types::{NodeId, Span};

/// The goal of some copies, and the present of the run if they run on from there. Otherwise they are replays.
pub(super) type Aim<'a> = (Goal, Option<&'a dyn ExperimentCluster>);

pub(super) struct Report<'a> {
    script: &'a [RecordedStep],
    normal: &'a Normal<'a>,
    name: NodeName<'a>,
    pub claims: Vec<Claim>,
    /// The numbers of the steps of the run that are causes.
    pub fault_steps: Vec<u64>,
    /// Whether some change has made a difference.
    pub has_cause: bool,
    /// Whether that change was to undo a fault.
    has_fault: bool,
}

/// How many schedules agree, in brackets after a result.
fn agreement(&Finding { agreed, failing, .. }: &Finding) -> String {
    match (failing, SCHEDULES - failing) {
        (_, 0) => format!("{agreed} of {SCHEDULES} schedules"),
        (1, rest) => format!("1 of {SCHEDULES} schedules; {rest} end well anyway, so this may be luck"),
        (_, 1) => format!("{agreed} of {SCHEDULES} schedules; 1 ends well anyway"),
        (_, rest) => format!("{agreed} of {SCHEDULES} schedules; {rest} end well anyway"),
    }
}

/// Faults as the first part of a sentence, each with its time unless the one before it has the same.
fn clauses(faults: &[Claim]) -> String {
    let mut last_time = None;
    listed(faults.iter().map(|fault| {
        let mut text = fault.text.trim_end_matches('.').to_string();
        text.get_mut(..1).into_iter().for_each(str::make_ascii_lowercase);
        let time = fault.values.get("at");
        match time {
            Some(at) if time != last_time => {
                last_time = time;
                format!("at {at} {text}")
            }
            _ => text,
        }
    }))
}

impl<'a> Report<'a> {
    pub(super) fn new(script: &'a [RecordedStep], normal: &'a Normal<'a>, name: NodeName<'a>) -> Self {
        Report { script, normal, name, claims: Vec::new(), fault_steps: Vec::new(), has_cause: false, has_fault: false }
    }

    pub(super) fn say(&mut self, sentence: &Sentence) {
        self.claims.push(Claim::new("", sentence, self.name));
    }

    /// Adds a claim whose `{why}` is how a trial has reached its goal.
    fn add(
        &mut self,
        section: &'static str,
        sentence: Sentence,
        (trial, aim): (&ExperimentRun, Aim<'_>),
        faults: Vec<Claim>,
    ) {
        let Some(success) = trial.success() else { return };
        let result = match aim {
            (goal, Some(present)) => goal.tell_ahead(success, present.now()),
            (goal, None) => goal.tell_replayed(success),
        };
        let earlier = self.script.iter().filter(|recorded| recorded.before < trial.start);
        let steps = earlier.map(|it| (&it.when, &it.step)).chain(trial.script.iter().map(|(when, step)| (when, step)));
        let lines = steps.map(|(when, step)| format!("at {when} {step}"));
        let script = lines.chain([format!("at {}", trial.moment())]).collect();
        let mut claim = Claim::new(section, &sentence.because(result), self.name);
        claim.experiment = Some(Experiment { script, shared_steps: trial.shared_steps, faults });
        // A script can take the same step twice at one time.
        if self.claims.iter().all(|earlier| earlier.text != claim.text) {
            self.claims.push(claim);
        }
    }

    pub(super) fn add_cause(&mut self, faults: &[&Fault], finding: &Finding, aim: Aim<'_>) {
        let mut faults = faults.to_vec();
        faults.sort_by_key(|fault| fault.when);
        let mut told: Vec<Claim> = faults.iter().map(|fault| self.normal.tell(fault, self.name)).collect();
        told.dedup();
        let Finding { agreed, failing, .. } = finding;
        let schedules = SCHEDULES;
        let causes = clauses(&told);
        let agreement = agreement(finding);
        let sentence = if aim.1.is_some() {
            let steps = || faults.iter().flat_map(|fault| &fault.undo.steps).map(|(_, step)| step);
            let script = Vec::from_iter(steps().map(ToString::to_string)).join(", ");
            claim!(
                "cause-undone"(steps = script, agreed, failing, schedules),
                "{}; after {}, {why} ({}).",
                causes,
                listed(steps().map(|step| format!("`{step}`"))),
                agreement
            )
        } else {
            claim!(
                "cause-replayed"(agreed, failing, schedules),
                "{}; in a replay without that, {why} ({}).",
                causes,
                agreement
            )
        };
        let section = told.iter().map(|fault| fault.section).find(|section| !section.is_empty());
        self.add(section.unwrap_or(""), sentence, (&finding.example, aim), told);
        self.fault_steps.extend(faults.iter().filter_map(|fault| Some(fault.when?.1)));
        self.has_cause = true;
        self.has_fault = true;
    }

    pub(super) fn add_option(&mut self, option: &OptionCard, value: &str, finding: &Finding, aim: Aim<'_>) {
        let Finding { agreed, failing, .. } = finding;
        let schedules = SCHEDULES;
        let replayed = aim.1.is_none();
        let sentence = claim!(
            "option-helps"(option = option.name, value = value.to_string(), replayed, agreed, failing, schedules),
            "The option `{option}` helps: {} `set {option} {value}`, {why} ({}).",
            if replayed { "in a replay with" } else { "after" },
            agreement(finding)
        );
        self.add(option.section, sentence, (&finding.example, aim), Vec::new());
        self.has_cause = true;
    }

    pub(super) fn add_repair(&mut self, (node, leader): (NodeId, NodeId), finding: &Finding, aim: Aim<'_>) {
        let Finding { agreed, failing, .. } = finding;
        let schedules = SCHEDULES;
        let sentence = claim!(
            "repair"(node, leader, agreed, failing, schedules),
            "A repair helps: after `tell {leader} remove {node}` and, a second later, `tell {leader} add {node}`, {why} ({}).",
            agreement(finding)
        );
        self.add("", sentence, (&finding.example, aim), Vec::new());
        self.has_cause = true;
    }

    /// The outcome passes by itself.
    pub(super) fn add_passing(
        &mut self,
        (goal, present): (Goal, &dyn ExperimentCluster),
        trial: &ExperimentRun,
        agreed: u64,
    ) {
        let sentence = claim!(
            "passes"(agreed, schedules = SCHEDULES),
            "In a copy that runs on unchanged, {why} ({agreed} of {schedules} schedules end well)."
        );
        self.add("", sentence, (trial, (goal, Some(present))), Vec::new());
    }

    /// The outcome does not pass by itself.
    pub(super) fn add_lasting(&mut self, goal: Goal, within: Span, failing: u64) {
        let sentence = claim!(
            "persists"(failing, schedules = SCHEDULES),
            "In a copy that runs on unchanged, {why} ({failing} of {schedules} schedules)."
        );
        self.say(&sentence.because(goal.tell_failure(within)));
    }

    /// Says if none of so many faults is a cause. None stands for an outcome that was not bad.
    pub(super) fn add_no_cause(&mut self, tried: Option<usize>) {
        if self.has_fault {
            return;
        }
        let Some(tried) = tried.map(|tried| tried as u64) else { return };
        self.say(&match tried {
            0 => claim!("no-cause"(tried), "No cause was found: there is no fault or unusual setting to undo."),
            1 => {
                claim!("no-cause"(tried), "No cause was found: undoing the one fault or unusual setting does not help.")
            }
            _ => claim!(
                "no-cause"(tried),
                "No cause was found: undoing {tried} faults and unusual settings, alone or together, does not help."
            ),
        });
    }
}
