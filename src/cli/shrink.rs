//! `raft-playground shrink`: reduces a run that breaks an invariant to a few steps.

use std::path::PathBuf;
use std::process::ExitCode;

use crate::compat::json::with_former_fields;
use crate::scenario::{self, Scenario};
use crate::search::{FailingRun, Shrinker};
use crate::sim::Refused;
use clap::Args;
use indicatif::{ProgressBar, ProgressStyle};
use serde_json::json;

use crate::cli::program;
use crate::cli::run::{read_scenario, write_file};

/// How many steps to simulate before the progress is updated.
const STEPS_PER_SLICE: u64 = 200_000;

const EXAMPLES: &str = "\
Examples:
  raft-playground shrink direct_change
  raft-playground shrink run.toml --out short.toml

Exit status: 0 the run was shrunk, 2 the file is invalid or no guarantee breaks";

#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Shrink {
    /// A scenario that breaks a guarantee
    #[arg(value_name = "FILE")]
    file: String,
    /// Write the result to this file instead of standard output
    #[arg(long, value_name = "OUT")]
    out: Option<PathBuf>,
    /// Print one JSON object
    #[arg(long)]
    json: bool,
}

impl Shrink {
    pub(crate) fn run(&self) -> Result<ExitCode, Refused> {
        let scenario = read_scenario(&self.file)?;
        let run = FailingRun::from_scenario(&scenario);
        let mut shrinker = Shrinker::new(run.map_err(|Refused(why)| Refused(format!("{}: {why}", self.file)))?)?;
        let shrunk = shrink_with_progress(&mut shrinker)?;
        let text = shrunk.to_string();
        if let Some(out) = &self.out {
            write_file(out, &text)?;
        }
        let (progress, title) = (shrinker.progress(), &shrunk.title);
        let (from, left, trials) = (progress.from, progress.left, progress.trials);
        if self.json {
            let invariant = shrinker.invariant();
            println!(
                "{}",
                with_former_fields(
                    json!({ "invariant": invariant, "title": title, "from": from, "steps": left, "trials": trials,
                "scenario": text })
                )
            );
        } else if let Some(out) = &self.out {
            println!("{title}");
            println!("Shrunk from {from} steps to {left}, after {trials} trials.");
            println!("Run it with: {} run {}", program(), out.display());
        } else {
            print!("{text}");
        }
        Ok(ExitCode::SUCCESS)
    }
}

/// Shrinks to the end, and checks that the result still fails as it says. Shows the progress if standard error is a
/// terminal.
pub(crate) fn shrink_with_progress(shrinker: &mut Shrinker) -> Result<Scenario, Refused> {
    let style = ProgressStyle::with_template("{spinner} {msg}").expect("a valid template");
    let bar = ProgressBar::new_spinner().with_style(style);
    while shrinker.advance(STEPS_PER_SLICE) {
        let progress = shrinker.progress();
        bar.set_message(format!("{} of {} steps left, {} trials", progress.left, progress.from, progress.trials));
        bar.tick();
    }
    bar.finish_and_clear();
    let shrunk = shrinker.scenario();
    let result = scenario::Run::new(&shrunk)?.play(&mut |_| ());
    result.map_err(|failure| Refused(format!("the shrunk run does not fail as expected: {failure}\n{shrunk}")))?;
    Ok(shrunk)
}
