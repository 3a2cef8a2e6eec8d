//! The bindings that only the workers' package has, because they can take long: searches and exercises.

mod explorer;
mod fuzzer;

pub use explorer::{Explorer, JsExploreConfig, JsExploreStatus};
pub use fuzzer::{Fuzzer, JsFuzzerStatus};

use wasm_bindgen::prelude::*;

use super::{JsEntries, add_phrases, get, plain, refuse, scenario, set};
use crate::exercise::AnyKind;
use crate::playground::client_history;
use crate::protocol::view::Phrase;
use crate::scenario::Run;

#[wasm_bindgen]
extern "C" {
    /// All client requests, and whether they are linearizable.
    #[wasm_bindgen(typescript_type = "LinearizabilityReport")]
    pub type JsLinearizabilityReport;
    /// An exercise with its right answer.
    #[wasm_bindgen(typescript_type = "Exercise")]
    pub type JsExercise;
}

/// How many steps the search may take for one key. More would take too long for a page.
const MAX_STEPS: u64 = 3_000_000;

/// Plays a scenario up to the moment at which it opens, and checks whether the answers to clients are linearizable. For
/// the entries see `Playground.open`.
///
/// # Errors
///
/// As `Playground.open`.
#[wasm_bindgen]
pub fn check_linearizability(entries: &JsEntries) -> Result<JsLinearizabilityReport, JsValue> {
    let mut run = Run::new(&scenario(entries)?).map_err(refuse)?;
    run.record();
    run.open().map_err(refuse)?;

    let (report, sentences) = client_history::check(run.cluster(), MAX_STEPS);
    let object: JsLinearizabilityReport = plain(&report)?;
    let answers = report.requests.iter().map(|request| Phrase::of_label(request.answer.as_ref()?));
    add_phrases(&get(&object, "requests"), answers)?;
    for (key, why) in js_sys::Array::from(&get(&object, "keys")).iter().zip(sentences) {
        let phrases: Vec<Phrase> = why.iter().map(|sentence| Phrase::with_text(sentence).0).collect();
        set(&key, "phrases", &plain(&phrases)?);
    }
    set(&object, "phrase", &plain(&report.not_guaranteed_because.and_then(Phrase::of_detail))?);
    Ok(object)
}

/// The later kinds have a signature of their own, so that all other calls keep their type. An argument of the type
/// `any` fits it, too, and `unknown extends Kind` holds only for that.
#[wasm_bindgen(typescript_custom_section)]
const LATER_EXERCISES: &'static str = "\
export function exercise<Kind extends LaterExerciseKind>(kind: Kind, seed: number, level: number):
  unknown extends Kind ? Exercise : LaterExercise;
";

/// Makes up an exercise of a kind such as `who-can-win`. The same kind, seed and level always give the same exercise.
/// Levels are 1 to 3.
///
/// # Errors
///
/// If there is no such kind.
#[wasm_bindgen]
pub fn exercise(kind: &str, seed: u32, level: u8) -> Result<JsExercise, JsError> {
    let kind: AnyKind = kind.parse().map_err(refuse)?;
    plain(&kind.generate(seed, level))
}

/// The question of `exercise`, in which each text is a list of messages with their keys and values. It is for the build
/// of the course, which translates them. The keys and the format can change in later versions.
///
/// # Errors
///
/// If there is no such kind.
#[wasm_bindgen]
pub fn keyed_question(kind: &str, seed: u32, level: u8) -> Result<JsValue, JsError> {
    let kind: AnyKind = kind.parse().map_err(refuse)?;
    plain(&kind.keyed_question(seed, level))
}

/// Explores a fixed small cluster up to this many states, for `benches/`. Returns how many there were.
#[wasm_bindgen]
#[must_use]
pub fn bench_explore(states: u32) -> f64 {
    #[allow(clippy::cast_precision_loss)]
    let seen = crate::bench::run_exploration(crate::bench::plain_bounds(states)).0 as f64;
    seen
}
