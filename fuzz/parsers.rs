//! The fuzz target for the parser that the variable `FUZZ_TARGET` names. `./build.sh fuzz` builds and runs it.

#![no_main]

#[path = "../tests/addons/history/readers.rs"]
mod history_readers;
mod node;
#[path = "../tests/native/common/round_trip.rs"]
mod round_trip;

use std::sync::LazyLock;

static TARGET: LazyLock<String> = LazyLock::new(|| std::env::var("FUZZ_TARGET").unwrap_or_default());

/// Whether the target is a reader of histories.
static READS_HISTORIES: LazyLock<bool> = LazyLock::new(|| history_readers::seeds(&TARGET).is_some());

/// Writes the seeds that Rust makes into the folder `FUZZ_CORPUS`. Those of a node's readers come from a run of the node.
fn write_seeds() {
    let Some(folder) = std::env::var_os("FUZZ_CORPUS").map(std::path::PathBuf::from) else { return };
    let seeds = history_readers::seeds(&TARGET).into_iter().flatten().map(String::into_bytes);
    #[cfg(fuzzing)]
    let seeds = seeds.chain(raft_playground::internals::fuzz_node::seeds(&TARGET));
    for (number, seed) in seeds.enumerate() {
        std::fs::write(folder.join(format!("seed-{number}")), seed).expect("the folder exists");
    }
}

libfuzzer_sys::fuzz_target!(init: write_seeds(), |bytes: &[u8]| {
    let check = match TARGET.as_str() {
        "steps" => round_trip::check_step,
        "conditions" => round_trip::check_condition,
        "scripts" => round_trip::check_scenario,
        "links" => return node::check_link(bytes),
        _ if *READS_HISTORIES => history_readers::check,
        #[cfg(fuzzing)]
        target => return raft_playground::internals::fuzz_node::check(target, bytes),
        #[cfg(not(fuzzing))]
        _ => panic!("the targets of a node need `--cfg fuzzing`"),
    };
    check(&String::from_utf8_lossy(bytes));
});
