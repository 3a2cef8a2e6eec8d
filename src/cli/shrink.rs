//! `raft-playground shrink`: reduces a run that breaks an invariant to a few steps.

use std::path::PathBuf;
use std::process::ExitCode;

use crate::scenario::{self, Scenario};
use crate::search::{FailingRun, Shrinker};
use crate::sim::Refused;
use clap::Args;
use indicatif::{ProgressBar, ProgressStyle};
use serde_json::json;

use crate::host::limits;
use crate::host::memory::MB;
use crate::host::output::{self, OutputFile, Outputs};
use crate::host::scenario_file::read_scenario;
use crate::host::stop::{Stop, StopArgs, Stopper};

/// How many steps to simulate before the progress is updated.
const STEPS_PER_SLICE: u64 = 2_000;

/// The shrinker keeps several copies of a run, with an action for each step up to the violation.
const BYTES_PER_STEP: u64 = 2_000;

const EXAMPLES: &str = "\
Examples:
  raft-playground shrink direct_change
  raft-playground shrink run.toml --out short.toml

Exit codes:
  0    the run was minimized
  2    invalid input, or the run does not violate any invariant
  3    stopped at the memory limit
  130  interrupted by Ctrl-C";

#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Shrink {
    /// Scenario that violates an invariant
    #[arg(value_name = "FILE")]
    file: String,
    /// Write the minimized scenario to this file instead of stdout
    #[arg(long, value_name = "OUT")]
    out: Option<PathBuf>,
    #[command(flatten)]
    stop: StopArgs,
    /// Print the result as a JSON object
    #[arg(long)]
    json: bool,
}

impl Shrink {
    pub(crate) fn run(&self) -> Result<ExitCode, Refused> {
        let out = Outputs::new([&self.file]).optional(&self.out)?;
        let mut shrinker = Shrinker::new(self.failing_run()?)?;
        let stopper = self.stop.watch();
        let shrunk = shrink_with_progress(&mut shrinker, &stopper)?;
        let text = shrunk.to_string();
        let written = write_finding(out, &text);
        let progress = shrinker.progress();
        let title = &shrunk.title;
        let from = progress.from;
        let left = progress.left;
        let trials = progress.trials;
        if self.json {
            let invariant = shrinker.invariant();
            let object = json!({
                "invariant": invariant, "title": title, "from": from, "steps": left, "trials": trials,
                "scenario": text, "stopped_early": stopper.stopped().map(Stop::name),
            });
            println!("{object}");
        } else if let Some(command) = written {
            println!("{title}");
            println!("Shrunk from {from} steps to {left}, after {trials} trials.");
            print!("{command}");
        } else {
            print!("{text}");
        }
        if let Some(stop) = stopper.stopped() {
            eprintln!("{stop}: the run breaks the guarantee, but it is not fully shrunk.");
        }
        Ok(stopper.exit_code())
    }

    fn failing_run(&self) -> Result<FailingRun, Refused> {
        let mut run = scenario::Run::new(&read_scenario(&self.file)?)?;
        let failing = limits::play(&mut run, |_| Ok(())).and_then(|result| {
            let steps = run.cluster().checks().into_iter().filter_map(|check| Some(check.violation?.steps)).max();
            check_length(steps.unwrap_or(0), self.stop.max_bytes())?;
            FailingRun::from_played(&run, result)
        });
        failing.map_err(|Refused(why)| Refused(format!("{}: {why}", self.file)))
    }
}

/// Refuses a run that could use up the memory before the shrinker's first slice.
pub(crate) fn check_length(steps: u64, max_bytes: u64) -> Result<(), Refused> {
    let max_steps = max_bytes / BYTES_PER_STEP;
    let megabytes = max_bytes / MB;
    if steps > max_steps {
        let why = format!("a run of {steps} steps is too long to shrink in {megabytes} MB of memory");
        return Err(Refused(format!("{why}: the limit is {max_steps} steps")));
    }
    Ok(())
}

/// Writes a scenario if there is a file for it. Returns the line that says how to run it, which is empty for a pipe.
/// After an error the command goes on and prints the scenario, so that it is not lost.
pub(crate) fn write_finding(out: Option<OutputFile>, text: &str) -> Option<String> {
    let out = out?;
    let line = out.run_command().map(|command| format!("Run it with: {command}\n"));
    if let Err(why) = out.write(text) {
        output::report_loss(why);
        return None;
    }
    Some(line.unwrap_or_default())
}

/// Shrinks to the end or until the search stops, and checks that the result still fails as it says. Shows the progress
/// if standard error is a terminal.
pub(crate) fn shrink_with_progress(shrinker: &mut Shrinker, stopper: &Stopper) -> Result<Scenario, Refused> {
    let style = ProgressStyle::with_template("{spinner} {msg}").expect("a valid template");
    let bar = ProgressBar::new_spinner().with_style(style);
    while !stopper.should_stop() && shrinker.advance(STEPS_PER_SLICE) {
        let progress = shrinker.progress();
        bar.set_message(format!("{} of {} steps left, {} trials", progress.left, progress.from, progress.trials));
        bar.tick();
    }
    bar.finish_and_clear();
    let shrunk = shrinker.scenario();
    let result = scenario::Run::new(&shrunk)?.play(&mut |_| ());
    result
        .map_err(|failure| Refused(format!("the minimized run does not reproduce the failure: {failure}\n{shrunk}")))?;
    Ok(shrunk)
}
