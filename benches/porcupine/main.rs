//! Judges history files with our checker and with the crate `porcupine-rs`, and prints a table in Markdown.
//!
//! `cargo run --profile release-lto -p against-porcupine --example against-porcupine -- FILE...`; the repositories of
//! Porcupine and Knossos have such files.
//!
//! Both get the same requests, without those that failed, and must agree. A time is that of the verdict alone, without
//! reading the file, because the peer has no reader and looks for no conflict. It is the best of several runs, in
//! turns. Ours uses one thread, and the peer one for each key.

mod peer;

use std::hint::black_box;
use std::time::{Duration, Instant};

use raft_playground::check::linearizability::Judgement;
use raft_playground::internals::history::{HistoryFile, STEPS};

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let paths: Vec<String> = std::env::args().skip(1).collect();
    if paths.is_empty() {
        return Err("name the files of some histories".into());
    }
    println!("| file | requests | linearizable | ours, µs | peer, µs | ratio |\n| --- | --- | --- | --- | --- | --- |");
    let mut total = [0.0; 2];
    for path in &paths {
        let text = std::fs::read_to_string(path).map_err(|error| format!("{path}: {error}"))?;
        // The peer's models here have no put that is refused.
        let model = HistoryFile::parse(path, &text, None)?.model();
        let file = HistoryFile::parse(path, &text, Some(if model == "create" { "kv" } else { model }))?;
        let ours = || match file.judge(STEPS) {
            Judgement::Undecided { .. } => panic!("{path} is undecided"),
            judgement => matches!(judgement, Judgement::Linearizable { .. }),
        };
        let peer = peer::prepare(file.model(), &file.operations);
        assert_eq!(ours(), peer(), "the verdicts on {path} differ");
        let (mut best, started) = ([f64::INFINITY; 2], Instant::now());
        while started.elapsed() < Duration::from_secs(1) {
            best = [best[0].min(microseconds(&ours)), best[1].min(microseconds(&peer))];
        }
        let (name, answer) = (path.rsplit('/').next().unwrap_or(path), if ours() { "yes" } else { "no" });
        println!("| {name} | {} | {answer} | {} |", file.operations.len(), compared(best));
        total = [total[0] + best[0], total[1] + best[1]];
    }
    println!("| all {} | | | {} |", paths.len(), compared(total));
    Ok(())
}

/// Repeats what is too short for the clock.
fn microseconds(judge: &dyn Fn() -> bool) -> f64 {
    // The first call pays for the memory that the other checker has just freed.
    judge();
    let mut count = 1;
    loop {
        let started = Instant::now();
        (0..count).for_each(|_| _ = black_box(judge()));
        if started.elapsed() > Duration::from_micros(200) {
            return started.elapsed().as_secs_f64() * 1e6 / f64::from(count);
        }
        count *= 4;
    }
}

fn compared([ours, peer]: [f64; 2]) -> String {
    format!("{ours:.2} | {peer:.2} | {:.1}", peer / ours)
}
