//! The fuzz target for the parser that the variable `FUZZ_TARGET` names. `./build.sh fuzz` builds and runs it.

#![no_main]

mod node;
#[path = "../tests/native/common/round_trip.rs"]
mod round_trip;

use std::sync::LazyLock;

static TARGET: LazyLock<String> = LazyLock::new(|| std::env::var("FUZZ_TARGET").unwrap_or_default());

/// The seeds of a node's readers come from a run of the node. `FUZZ_CORPUS` names the folder for them.
fn write_seeds() {
    #[cfg(fuzzing)]
    if let Some(folder) = std::env::var_os("FUZZ_CORPUS").map(std::path::PathBuf::from) {
        for (number, seed) in raft_playground::fuzz_node::seeds(&TARGET).into_iter().enumerate() {
            std::fs::write(folder.join(format!("seed-{number}")), seed).expect("the folder exists");
        }
    }
}

libfuzzer_sys::fuzz_target!(init: write_seeds(), |bytes: &[u8]| {
    let check = match TARGET.as_str() {
        "steps" => round_trip::check_step,
        "conditions" => round_trip::check_condition,
        "scripts" => round_trip::check_scenario,
        "links" => return node::check_link(bytes),
        #[cfg(fuzzing)]
        target => return raft_playground::fuzz_node::check(target, bytes),
        #[cfg(not(fuzzing))]
        _ => panic!("the targets of a node need `--cfg fuzzing`"),
    };
    check(&String::from_utf8_lossy(bytes));
});
