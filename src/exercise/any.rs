//! Exercises of every kind, by name. The kinds that [`ExerciseKind`] lacks exist only here, and their events are
//! texts. The JSON is that of [`Exercise`](super::Exercise).

use std::fmt;
use std::str::FromStr;

use serde::Serialize;

use super::draft::Draft;
use super::draw::Draw;
use super::question::AnyQuestion;
use super::wording::Wording;
use super::{ExerciseKind, MAX_LEVEL, protocols, quorums, reads, retries, snapshots};
use crate::rng::Rng;

#[derive(Clone, Copy)]
struct LaterKind {
    name: &'static str,
    /// Makes one attempt to draw a question of a level.
    draw: fn(&mut Draw, u8) -> Option<Draft<Wording>>,
}

/// The kinds after those of [`ExerciseKind`]. The place of a kind decides its random numbers, so a new one goes to the
/// end.
const LATER: [LaterKind; 5] = [
    LaterKind { name: "safe-read", draw: reads::draw },
    LaterKind { name: "retry", draw: retries::draw },
    LaterKind { name: "snapshot", draw: snapshots::draw },
    LaterKind { name: "quorum", draw: quorums::draw },
    LaterKind { name: "protocols", draw: protocols::draw },
];

/// A kind of exercise: a place in [`ExerciseKind::ALL`], or after it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct AnyKind(usize);

impl AnyKind {
    /// All kinds, in the order of the lessons.
    pub fn all() -> impl Iterator<Item = AnyKind> {
        (0..ExerciseKind::ALL.len() + LATER.len()).map(AnyKind)
    }

    /// The same kind as a variant, if there is one.
    pub fn variant(self) -> Option<ExerciseKind> {
        ExerciseKind::ALL.get(self.0).copied()
    }

    /// The name in links and on the command line.
    pub(crate) fn name(self) -> &'static str {
        self.variant().map_or_else(|| self.later().name, ExerciseKind::name)
    }

    fn later(self) -> LaterKind {
        LATER[self.0 - ExerciseKind::ALL.len()]
    }

    /// As [`Exercise::generate`](super::Exercise::generate).
    pub fn generate(self, seed: u32, level: u8) -> AnyExercise {
        let level = level.clamp(1, MAX_LEVEL);
        AnyExercise { kind: self.name(), seed, level, question: self.draw_draft(seed, level).into_english() }
    }

    /// The question of [`AnyKind::generate`], in which each text is a list of messages with their keys and values.
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn keyed_question(self, seed: u32, level: u8) -> impl Serialize {
        self.draw_draft(seed, level.clamp(1, MAX_LEVEL))
    }

    fn draw_draft(self, seed: u32, level: u8) -> Draft<Wording> {
        match self.variant() {
            Some(kind) => super::draw_draft(kind, seed, level).with_worded_events(),
            None => (0..)
                .map(|attempt| Draw::new(Rng::new(u64::from(seed)), self.0 as u64 + 1, level, attempt))
                .filter_map(|mut draw| (self.later().draw)(&mut draw, level))
                .find(Draft::is_worth_asking)
                .expect("the attempts never end"),
        }
    }
}

impl fmt::Display for AnyKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

impl FromStr for AnyKind {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let names = || AnyKind::all().map(AnyKind::name).collect::<Vec<_>>().join(", ");
        let kind = AnyKind::all().find(|kind| kind.name() == text);
        kind.ok_or_else(|| format!("unknown exercise kind `{text}`: expected {}", names()))
    }
}

/// As [`Exercise`](super::Exercise).
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct AnyExercise {
    pub kind: &'static str,
    pub seed: u32,
    pub level: u8,
    pub question: AnyQuestion,
}
