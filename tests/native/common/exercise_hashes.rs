//! Exercises of each kind and level. They must be the same on every platform and in every version, because links lead to
//! them. So this file is compiled into the native tests and into the wasm tests.

use raft_playground::internals::exercise::{AnyKind, Exercise, MAX_LEVEL};
use raft_playground::internals::methods::*;
use raft_playground::rng::StableHasher;

/// One line for each exercise: its right answer, and a hash of the situation. Other texts may change.
pub(crate) fn exercise_hashes() -> String {
    let exercises = AnyKind::all().flat_map(|kind| (1..=MAX_LEVEL).map(move |level| (kind, level)));
    let line = |(kind, level): (AnyKind, u8)| {
        let question = kind.generate(7, level).question;
        let situation = if let Some(kind) = kind.variant() {
            let question = Exercise::generate(kind, 7, level).question;
            format!("{:?} {:?} {:?}", question.nodes, question.events, question.requests)
        } else {
            // The later kinds describe their situation in words, of which only the numbers have to stay.
            let ids: Vec<&String> = question.choices.iter().map(|choice| &choice.id).collect();
            let words = format!("{:?} {} {:?} {ids:?}", question.nodes, question.text, question.events);
            words.chars().filter(char::is_ascii_digit).collect()
        };
        format!("{kind} {level} {:016x} {}\n", StableHasher::of(&situation), question.answer().join(", "))
    };
    exercises.map(line).collect()
}
