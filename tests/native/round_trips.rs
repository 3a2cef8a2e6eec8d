//! Steps, conditions and scripts with awkward texts survive printing and parsing. `./build.sh fuzz` looks for more.

use proptest::prelude::*;
use proptest::test_runner::TestRunner;

use crate::common::round_trip::{check_condition, check_scenario, check_step};
use crate::common::seeded::seeded;

/// In these, `@` stands for a user's text.
const STEPS: &[&str] = &["put c1 @ @", "put c1 a @ to n2", "get c1 @ by index", "delete c1 @ to leader", "set @ @"];
const CONDITIONS: &[&str] =
    &["kv n1 @ = @", "no kv leader @", "answer c1 = @ @", "fact n1 @ = @", "violation @", "role n1 = @"];
const LINES: &[&str] = &[
    "put c1 @ @",
    "at 1s get c1 @ # @",
    "say \"@ @\"",
    "say \"@\"\nnote \"@\"",
    "ask \"@\" kv n1 a = @",
    "goal \"@\" kv n1 @ = @ and leader\nhint \"@\"",
    "when kv n1 a = @ put c1 @ b",
    "expect answer c1 = @ @",
    "expect refused put c1 @ @ because @",
];

/// Quotes, comment signs, control characters, Unicode, and words that mean something else in a line.
fn awkward_text() -> impl Strategy<Value = String> {
    let piece = prop_oneof![
        4 => "[\"'#\\\\“”‘’=|]",
        3 => "(a|B|1|'''|\"\"\"|to|by|because|and|now|leader|n1|S1|ms|5 ms| )",
        1 => "[\\x00\\x1b\\x7f\\t\\r\\u{85}\\u{a0}\\u{2028}\\u{feff}\\u{202e}\\u{308}İ🦀]",
        1 => any::<char>().prop_map(String::from),
    ];
    prop::collection::vec(piece, 1..4).prop_map(|pieces| pieces.concat())
}

/// Fills each pattern with many texts.
fn check_patterns(patterns: &[&str], check: impl Fn(&str) -> bool) {
    for pattern in patterns {
        let valid = std::cell::Cell::new(0);
        let texts = prop::collection::vec(awkward_text(), pattern.matches('@').count());
        let config = ProptestConfig { failure_persistence: None, ..seeded(300) };
        let result = TestRunner::new(config).run(&texts, |texts| {
            let text = texts.iter().fold((*pattern).to_string(), |text, word| text.replacen('@', word, 1));
            valid.set(valid.get() + u32::from(check(&text)));
            Ok(())
        });
        result.unwrap_or_else(|why| panic!("{pattern}: {why}"));
        assert!(valid.get() >= 30, "{pattern}: only {} texts are valid, so few were printed", valid.get());
    }
}

fn check_script(script: &str) -> bool {
    // TOML reads a string of JSON, but wants one more character escaped.
    check_scenario(&format!("script = {}", serde_json::json!(script)).replace('\x7f', "\\u007f"))
}

#[test]
fn steps_with_awkward_texts_survive() {
    check_patterns(STEPS, check_step);
}

#[test]
fn conditions_with_awkward_texts_survive() {
    check_patterns(CONDITIONS, check_condition);
}

#[test]
fn scripts_with_awkward_texts_survive() {
    check_patterns(LINES, check_script);
}

#[test]
fn the_fuzz_targets_of_histories_start_from_valid_files_and_survive_every_cut() {
    use crate::common::history_readers::{check, seeds};
    for seed in ["requests", "edn", "json", "jepsenlog"].into_iter().flat_map(|target| seeds(target).expect(target)) {
        assert!(check(&seed), "{seed}");
        for (at, _) in seed.char_indices() {
            check(&seed[..at]);
            check(&seed[at..]);
        }
    }
}
