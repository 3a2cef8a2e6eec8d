//! The sentences that name a cause or a remedy, and that count the schedules which agree.
//!
//! The `claim!` macro takes a kind with named values, which are part of the JSON output, and then the English text.
//! `{why}` stands for a clause from `result_text.rs`, which says how the changed copy ended. Of all `schedules`,
//! `failing` ones end badly without the change, and `agreed` ones of those end well with it.

use super::advice::{Advice, Remedy};
use super::faults::Fault;
use super::runner::{Evidence, SCHEDULES};
use super::search::TestedCause;
use crate::playground::explain::claim::rounded_time;
use crate::protocol::{Sentence, claim, listed};
use crate::sim::Step;
use crate::types::Time;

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
    /// The place of the cause at `index`, among `count` causes.
    pub(super) fn of(index: usize, count: usize) -> Place {
        match index {
            0 if count == 1 => Place::Main,
            0 => Place::First,
            1 => Place::Further,
            _ => Place::Third,
        }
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

/// All faults that an answer names, as noun phrases such as `the crash of n2 at 1s`.
pub(super) struct NamedFaults {
    /// Those that have begun the subject.
    pub origins: String,
    pub origin_count: usize,
    /// Those that have only kept it going.
    pub sustaining: String,
    pub sustaining_count: usize,
    /// Whether the latter are told first, because the most useful cause is among them.
    pub starts_with_sustaining: bool,
    /// Whether the subject would go on without a repair.
    pub lasts: bool,
    /// Whether the subject is an event, which a later fault repeats instead of prolonging it.
    pub recurs: bool,
    /// Whether the subject is an uncommitted entry. Its answer begins with whether it is safe, so "the cause" would
    /// read as the reason for that.
    pub delays_commit: bool,
    /// Whether another repair would do, too.
    pub has_alternative: bool,
}

impl NamedFaults {
    /// One sentence for the faults that began the problem and one for those that kept it going. The sentence with the
    /// most useful cause comes first.
    fn text(&self, is_doubtful: bool) -> String {
        if self.delays_commit {
            return self.delayed_commit_text(is_doubtful);
        }
        let began = (self.origin_count > 0).then(|| self.origins_text(is_doubtful));
        let prolonged = (self.sustaining_count > 0).then(|| self.sustaining_text(is_doubtful));
        let sentences = if self.starts_with_sustaining { [prolonged, began] } else { [began, prolonged] };
        sentences.into_iter().flatten().collect::<Vec<_>>().join(" ")
    }

    /// Names all faults that hold up a commit: those that began the delay, and those that kept it going.
    fn delayed_commit_text(&self, is_doubtful: bool) -> String {
        let NamedFaults { origins, sustaining, .. } = self;
        let verb = if is_doubtful { "may be" } else { "is" };
        if self.sustaining_count == 0 {
            format!("The commit {verb} held up by {origins}.")
        } else if self.origin_count == 0 {
            format!("The commit {verb} held up by {sustaining}.")
        } else {
            format!("The commit {verb} held up by {origins}, and by {sustaining}.")
        }
    }

    /// Names the faults that began the problem.
    fn origins_text(&self, is_doubtful: bool) -> String {
        let origins = &self.origins;
        if self.starts_with_sustaining {
            return format!("It began with {origins}.");
        }
        match self.origin_count {
            1 if is_doubtful => format!("A possible cause is {origins}."),
            1 => format!("The cause is {origins}."),
            _ if is_doubtful => format!("Possible causes are {origins}."),
            _ => format!("The causes are {origins}."),
        }
    }

    /// Names the faults that only kept the problem going.
    fn sustaining_text(&self, is_doubtful: bool) -> String {
        let sustaining = &self.sustaining;
        if is_doubtful {
            format!("It may have gone on because of {sustaining}.")
        } else if self.lasts {
            format!("It continues because of {sustaining}.")
        } else if self.recurs {
            format!("It happened again because of {sustaining}.")
        } else {
            format!("It went on because of {sustaining}.")
        }
    }
}

/// The main sentence, which names all causes. Unless a replay found the `first` one, it also gives that one's repair.
pub(super) fn causes_sentence(first: &TestedCause, naming: &NamedFaults, place: Place) -> Sentence {
    let Evidence { agreed, failing, is_replay, .. } = first.evidence;
    let schedules = SCHEDULES;
    let doubtful = first.is_doubtful();
    let causes = naming.text(doubtful);
    let NamedFaults { lasts, recurs, delays_commit, has_alternative: suffices, .. } = *naming;
    if is_replay {
        return claim!(
            "cause-replayed"(agreed, failing, schedules, doubtful, place = place.word(), lasts, recurs, delays_commit),
            "{}",
            causes
        );
    }

    let within = first.evidence.example.deadline.since(first.evidence.example.start);
    let repair = repair_steps(&first.faults);
    let steps = repair.join(", ");
    let how = if repair.len() > MAX_LISTED {
        "If you repaired that now,".to_string()
    } else if suffices {
        format!("It would be enough to use {} now:", quoted(&repair))
    } else {
        format!("If you used {} now,", quoted(&repair))
    };
    claim!(
        "cause-undone"(
            steps,
            omitted = false,
            within,
            agreed,
            failing,
            schedules,
            place = place.word(),
            lasts,
            suffices,
            delays_commit
        ),
        "{} {} {why}.",
        causes,
        how
    )
}

/// Reports the experiment of a cause that an earlier sentence has named: "If you used `restart n2` now, n1 would become
/// a stable leader." The two claims for a replay differ only in the value `undone`.
pub(super) fn further_cause_sentence(cause: &TestedCause, place: Place) -> Sentence {
    let Evidence { agreed, failing, is_replay, .. } = cause.evidence;
    // Whether the replay also leaves out the end of the script, from `cutoff_step` on.
    let frozen = cause.evidence.first_omitted.is_some();
    let (cutoff_step, cutoff) = cutoff_of(cause).unwrap_or_default();
    let schedules = SCHEDULES;
    let steps = changed_steps(cause).join(", ");
    let change = change_phrase(cause);
    let share = share_phrase(agreed);
    if !is_replay {
        return claim!(
            "cause-undone"(steps, agreed, failing, schedules, place = place.word()),
            "{}, {why}{}.",
            change,
            share
        );
    }
    let doubtful = cause.is_doubtful();
    match repaired_at(cause) {
        Some(undone) => claim!(
            "cause-replayed"(
                steps,
                agreed,
                failing,
                schedules,
                doubtful,
                place = place.word(),
                frozen,
                cutoff_step,
                cutoff,
                undone
            ),
            "{}, {why}{}.",
            change,
            share
        ),
        None => claim!(
            "cause-replayed"(
                steps,
                agreed,
                failing,
                schedules,
                doubtful,
                place = place.word(),
                frozen,
                cutoff_step,
                cutoff
            ),
            "{}, {why}{}.",
            change,
            share
        ),
    }
}

/// Reports in how many schedules it helps to undo a cause. The two claims differ only in the value `undone`.
pub(super) fn agreement_sentence(cause: &TestedCause) -> Sentence {
    let Evidence { agreed, failing, is_replay: omitted, .. } = cause.evidence;
    // Whether the replay also leaves out the end of the script, from `cutoff_step` on.
    let frozen = cause.evidence.first_omitted.is_some();
    let (cutoff_step, cutoff) = cutoff_of(cause).unwrap_or_default();
    let schedules = SCHEDULES;
    let steps = changed_steps(cause).join(", ");
    let change = change_phrase(cause);
    let share = share_phrase(agreed);
    match repaired_at(cause) {
        Some(undone) => claim!(
            "schedules-agree"(steps, omitted, agreed, failing, schedules, frozen, cutoff_step, cutoff, undone),
            "{}, {why}{}.",
            change,
            share
        ),
        None => {
            claim!(
                "schedules-agree"(steps, omitted, agreed, failing, schedules, frozen, cutoff_step, cutoff),
                "{}, {why}{}.",
                change,
                share
            )
        }
    }
}

/// What the experiment of a cause changes: "If you used `restart n2` now", or "Without `crash n2`".
fn change_phrase(cause: &TestedCause) -> String {
    let steps = quoted(&changed_steps(cause));
    if !cause.evidence.is_replay {
        return format!("If you used {steps} now");
    }
    let later_steps = match cutoff_of(cause) {
        Some((step, at)) => format!(" (and without `{step}` at {at} or any later step)"),
        None => String::new(),
    };
    match repaired_at(cause) {
        Some(undone) => format!("Without {steps} from {} on{later_steps}", rounded_time(undone)),
        None => format!("Without {steps}{later_steps}"),
    }
}

/// In how many schedules a change helps. Empty if it does in all.
fn share_phrase(agreed: u64) -> String {
    match agreed {
        SCHEDULES => String::new(),
        _ => format!("; that makes the difference in {agreed} of {SCHEDULES} schedules"),
    }
}

/// If a replay leaves out the end of the script: the first step of that end, and its time.
fn cutoff_of(cause: &TestedCause) -> Option<(String, String)> {
    let first = cause.evidence.first_omitted.as_ref()?;
    Some((first.step.to_string(), rounded_time(first.when.at).to_string()))
}

/// A fault from before the start of a replay can only be repaired there. This is the time of that start.
fn repaired_at(cause: &TestedCause) -> Option<Time> {
    let Evidence { is_replay, ref example, .. } = cause.evidence;
    (is_replay && example.start_steps > 0 && cause.faults.iter().any(Fault::needs_repair)).then_some(example.start)
}

/// The steps that an experiment leaves out of the script, or else adds to it.
fn changed_steps(cause: &TestedCause) -> Vec<String> {
    if cause.evidence.is_replay {
        cause.faults.iter().map(omitted_words).collect()
    } else {
        repair_steps(&cause.faults)
    }
}

/// Suggests a remedy. In the place `Further`, it follows a cause or another remedy, and so an option is told briefly.
pub(super) fn advice_sentence(Advice { remedy, evidence }: &Advice, place: Place) -> Sentence {
    let Evidence { agreed, failing, is_replay: replayed, .. } = *evidence;
    let schedules = SCHEDULES;
    match remedy {
        Remedy::Option { name, value } if place == Place::Further => claim!(
            "option-helps"(option = name, value, replayed, agreed, failing, schedules, place = place.word()),
            "`set {option} {value}` {}.",
            if replayed { "would have helped" } else { "would help, too" }
        ),
        Remedy::Option { name, value } => claim!(
            "option-helps"(option = name, value, replayed, agreed, failing, schedules, place = place.word()),
            "Changing an option would {}: with `set {option} {value}`, {why}.",
            if replayed { "have helped" } else { "help" }
        ),
        Remedy::Add { leader, node } => claim!(
            "add-helps"(node, leader, agreed, failing, schedules),
            "Adding it would help: if you used `tell {leader} add {node}` now, {why}."
        ),
        Remedy::Rejoin { leader, node } => claim!(
            "repair"(node, leader, agreed, failing, schedules),
            "If you used `tell {leader} remove {node}` now and `tell {leader} add {node}` after a second, {why}."
        ),
    }
}

/// What a replay leaves out of the script: the whole step, or only the read mode of a request, such as `by lease`.
fn omitted_words(fault: &Fault) -> String {
    match &fault.step {
        Step::Request { read: Some(read), .. } => format!("by {read}"),
        step => step.to_string(),
    }
}

fn repair_steps(faults: &[Fault]) -> Vec<String> {
    faults.iter().flat_map(|fault| &fault.undo.steps).map(|added| added.step.to_string()).collect()
}

fn quoted(steps: &[String]) -> String {
    listed(steps.iter().map(|step| format!("`{step}`")))
}
