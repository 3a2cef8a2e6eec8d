//! The sentences that name a cause or a remedy, and that count the schedules which agree.

use super::advice::{Advice, Remedy};
use super::faults::Fault;
use super::runner::{Finding, SCHEDULES};
use super::search::Cause;
use crate::protocol::{Sentence, claim, listed};
use crate::sim::Step;

/// A sentence lists at most so many steps of a repair.
const MAX_LISTED: usize = 3;

/// The place of a cause or a remedy in an answer. Its word is the value `place` of the claim.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Place {
    /// The only cause, or the remedy in an answer without one.
    Main,
    /// The first of several causes.
    First,
    Further,
    Third,
}

impl Place {
    pub(super) fn of(index: usize, count: usize) -> Place {
        match index {
            0 if count == 1 => Place::Main,
            0 => Place::First,
            1 => Place::Further,
            _ => Place::Third,
        }
    }

    /// With several causes, only the repair of the first one is told with its result.
    pub(super) fn tells_result(self, finding: &Finding) -> bool {
        self == Place::Main || (self == Place::First && !finding.is_replay)
    }

    fn word(self) -> &'static str {
        match self {
            Place::Main => "main",
            Place::First => "first",
            Place::Further => "further",
            Place::Third => "third",
        }
    }
}

/// `faults` is the noun phrase for them: `the crash of n2`.
pub(super) fn cause_sentence(cause: &Cause, faults: &str, place: Place) -> Sentence {
    let lead_in = match (place, cause.is_doubtful()) {
        (Place::Main, false) => "The cause is",
        (Place::First, false) => "One cause is",
        (Place::Main | Place::First, true) => "A possible cause is",
        (Place::Further, false) => "Another is",
        (Place::Further, true) => "Another may be",
        (Place::Third, false) => "A third is",
        (Place::Third, true) => "A third may be",
    };
    let naming = format!("{lead_in} {faults}");
    if cause.finding.is_replay { replayed_cause(naming, cause, place) } else { undone_cause(naming, cause, place) }
}

/// `naming` is the beginning of the sentence: `The cause is the crash of n2`.
fn undone_cause(naming: String, cause: &Cause, place: Place) -> Sentence {
    let Finding { agreed, failing, .. } = cause.finding;
    let schedules = SCHEDULES;
    let repair = repair_steps(&cause.faults);
    let steps = repair.join(", ");
    let is_short = repair.len() <= MAX_LISTED;
    if !place.tells_result(&cause.finding) {
        let how = if is_short { format!(", which {} repairs", quoted(&repair)) } else { String::new() };
        return claim!("cause-undone"(steps, agreed, failing, schedules, place = place.word()), "{}{}.", naming, how);
    }
    let after = if is_short { format!("after {}", quoted(&repair)) } else { "once that is repaired".to_string() };
    claim!("cause-undone"(steps, agreed, failing, schedules, place = place.word()), "{}: {}, {why}.", naming, after)
}

fn replayed_cause(naming: String, cause: &Cause, place: Place) -> Sentence {
    let Finding { agreed, failing, ref example, .. } = cause.finding;
    let schedules = SCHEDULES;
    let doubtful = cause.is_doubtful();
    if !place.tells_result(&cause.finding) {
        return claim!("cause-replayed"(agreed, failing, schedules, doubtful, place = place.word()), "{}.", naming);
    }
    let them = if cause.faults.len() > 1 { "them" } else { "it" };
    let doubt = match doubtful {
        true => format!(", but that may be luck, since it helps in only {agreed} of {schedules} schedules"),
        false => String::new(),
    };
    // A fault from before the start of the replay can only be repaired there.
    if example.start_steps > 0 && cause.faults.iter().any(Fault::is_repaired) {
        return claim!(
            "cause-replayed"(agreed, failing, schedules, doubtful, place = place.word(), undone = example.start),
            "{}: in a replay that does without {} from {undone} on, {why}{}.",
            naming,
            them,
            doubt
        );
    }
    claim!(
        "cause-replayed"(agreed, failing, schedules, doubtful, place = place.word()),
        "{}: in a replay without {}, {why}{}.",
        naming,
        them,
        doubt
    )
}

pub(super) fn advice_sentence(Advice { remedy, finding }: &Advice, place: Place) -> Sentence {
    let Finding { agreed, failing, is_replay: replayed, .. } = *finding;
    let schedules = SCHEDULES;
    match remedy {
        Remedy::Option { name, value } if place == Place::Further => claim!(
            "option-helps"(option = name, value, replayed, agreed, failing, schedules, place = place.word()),
            "{}`set {option} {value}` helps, too.",
            if replayed { "In a replay, " } else { "" }
        ),
        Remedy::Option { name, value } => claim!(
            "option-helps"(option = name, value, replayed, agreed, failing, schedules, place = place.word()),
            "An option helps: {} `set {option} {value}`, {why}.",
            if replayed { "in a replay with" } else { "after" }
        ),
        Remedy::Add { leader, node } => claim!(
            "add-helps"(node, leader, agreed, failing, schedules),
            "Adding it helps: after `tell {leader} add {node}`, {why}."
        ),
        Remedy::Rejoin { leader, node } => claim!(
            "repair"(node, leader, agreed, failing, schedules),
            "To repair it, use `tell {leader} remove {node}` and, after a second, `tell {leader} add {node}`: {why}."
        ),
    }
}

/// What an experiment does to the script.
pub(super) enum Edit {
    Adds(Vec<String>),
    Omits(Vec<String>),
}

impl Edit {
    pub(super) fn undoing(Cause { faults, finding, .. }: &Cause) -> Edit {
        if finding.is_replay {
            Edit::Omits(faults.iter().map(omitted_words).collect())
        } else {
            Edit::Adds(repair_steps(faults))
        }
    }

    pub(super) fn applying(remedy: &Remedy) -> Edit {
        Edit::Adds(remedy.steps().iter().map(|(_, step)| step.to_string()).collect())
    }
}

/// `result` is how the run's own schedule ends, if the sentence is to say that.
pub(super) fn agreement_sentence(edit: Edit, finding: &Finding, result: Option<Sentence>) -> Sentence {
    let Finding { agreed, failing, .. } = *finding;
    let schedules = SCHEDULES;
    let omitted = matches!(edit, Edit::Omits(_));
    let (Edit::Adds(steps) | Edit::Omits(steps)) = edit;
    let change = format!("{} {}", if omitted { "Leaving out" } else { "Running" }, quoted(&steps));
    let steps = steps.join(", ");
    let anyway = match schedules - failing {
        0 => String::new(),
        rest => format!(" ({rest} would end well anyway)"),
    };
    let Some(result) = result else {
        return claim!(
            "schedules-agree"(steps, omitted, agreed, failing, schedules),
            "{} helps in {agreed} of {schedules} schedules{}.",
            change,
            anyway
        );
    };
    let sentence = claim!(
        "schedules-agree"(steps, omitted, agreed, failing, schedules),
        "{} helps in {agreed} of {schedules} schedules{}; in one, {why}.",
        change,
        anyway
    );
    sentence.because(result)
}

/// What a replay leaves out of the script.
fn omitted_words(fault: &Fault) -> String {
    match &fault.step {
        Step::Request { read: Some(read), .. } => format!("by {read}"),
        step => step.to_string(),
    }
}

fn repair_steps(faults: &[Fault]) -> Vec<String> {
    faults.iter().flat_map(|fault| &fault.undo.steps).map(|(_, step)| Step::to_string(step)).collect()
}

fn quoted(steps: &[String]) -> String {
    listed(steps.iter().map(|step| format!("`{step}`")))
}
