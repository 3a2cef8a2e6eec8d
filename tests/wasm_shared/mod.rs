//! Tests of the wasm package that run in Node and in browsers. `wasm_node.rs` and `wasm_browser.rs` both include them,
//! because a test file is either for Node or for browsers.
#![allow(clippy::float_arithmetic, reason = "JavaScript has only floats")]

mod api;
mod declarations;
#[path = "../native/common/exercise_hashes.rs"]
mod exercise_hashes;
mod front_end;
mod js;
#[path = "../native/common/metrics_example.rs"]
mod metrics_example;
#[path = "../native/common/platform_hashes.rs"]
mod platform_hashes;
#[path = "../native/common/settings.rs"]
mod settings;
#[path = "../native/common/shipped.rs"]
mod shipped;

use wasm_bindgen_test::wasm_bindgen_test;

#[wasm_bindgen_test]
fn every_run_has_the_same_hash_as_in_a_native_build() {
    let differences = platform_hashes::differences();
    let count = platform_hashes::RUNS.len();
    assert!(differences.is_empty(), "{} of {count} runs differ:\n  {}", differences.len(), differences.join("\n  "));
}

#[wasm_bindgen_test]
fn every_exercise_is_the_same_as_in_a_native_build() {
    assert_eq!(exercise_hashes::exercise_hashes(), include_str!("../golden/exercises.txt"));
}

#[wasm_bindgen_test]
fn the_metrics_of_a_short_run_are_those_counted_by_hand() {
    metrics_example::check_one_write(&metrics_example::one_write());
}

#[wasm_bindgen_test]
fn every_shipped_scenario_runs_as_its_file_says_and_has_the_golden_hash() {
    let hashes: String = shipped::play_all().iter().map(|(name, hash)| format!("{name} {hash:016x}\n")).collect();
    assert_eq!(hashes, include_str!("../golden/hashes.txt"));
}
