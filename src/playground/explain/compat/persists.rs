//! The retired kind `persists`, which says that a problem does not pass by itself.

use super::retired;
use crate::playground::explain::experiments::{LastingProblem, SCHEDULES, UnmetGoal};
use crate::playground::explain::{Finding, RequestName};
use crate::protocol::{claim, reason};

/// The claim that in `failing` replays of the unchanged run, a goal was not reached `within` this time.
pub(super) fn describe_lasting_problem(LastingProblem { goal, failing, within }: LastingProblem) -> Finding {
    let outcome = match goal {
        UnmetGoal::StableLeader => reason!("unsettled"(within), "no node would become a stable leader within {within}"),
        UnmetGoal::CatchingUp { node, slot } => {
            reason!("stays-behind"(node, slot, within), "{node} would not catch up for good within {within}")
        }
        UnmetGoal::Answer { request: RequestName { client, seq }, must_succeed } => reason!(
            "unanswered"(client, seq, within, succeeds = must_succeed),
            "{client} would get no {} within {within}",
            if must_succeed { "successful answer" } else { "result" }
        ),
        UnmetGoal::NewWrite(RequestName { client, seq }) => {
            reason!(
                "write-unanswered"(client, seq, within),
                "a new write by {client} would get no result within {within}"
            )
        }
    };
    let sentence = claim!(
        "persists"(failing, schedules = SCHEDULES),
        "If you changed nothing, {why} (in {failing} of {schedules} schedules)."
    );
    retired(sentence.because(outcome))
}
