//! `raft-playground run` and `replay`: play a scenario from its start to its end.

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use crate::check::Gap;
use crate::playground::Playground;
use crate::playground::view::ViolationCard;
use crate::scenario::{self, Failure, Scenario};
use crate::sim::Refused;
use crate::types::{Span, Time};
use clap::Args;

use crate::addons::history::command::history_text;
use crate::cli::event_printer::{EventPrinter, PrintOptions, SayLine};
use crate::cli::tla::Tla;
use crate::cli::trace::Trace;
use crate::cli::{inconclusive, metrics, read_time, summary};
use crate::host::output::{self, OutputFile, Outputs, quoted, quoted_path};
use crate::host::scenario_file::{failed_line, line_number, parse_file, read_scenario, read_text, replay};
use crate::host::{limits, program};

/// The most that a trace may have. One second of a busy cluster adds half a megabyte.
const MAX_TRACE_GIGABYTES: u64 = 2;

const EXAMPLES: &str = "\
Examples:
  raft-playground run figure_7
  raft-playground run mine.toml --seed 7 --for 10s --metrics
  raft-playground run partition --history history.jsonl

Use `-` as OUT to write to stdout. The events are then printed to stderr.

Exit codes:
  0  success
  1  an invariant was violated unexpectedly, or a script line such as `expect` failed
  2  the input is invalid, an expectation cannot fail, the run is too long, a check gave up,
     or an output file cannot be written";

#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Run {
    /// Scenario file, built-in scenario (see `list`) or bug/NAME (see `bugs`)
    #[arg(value_name = "FILE", default_value = "config.toml")]
    file: String,
    /// Override the scenario's random seed
    #[arg(long, value_name = "N")]
    seed: Option<u64>,
    /// Run for at least this much virtual time, such as 5s
    #[arg(long = "for", value_name = "TIME")]
    span: Option<String>,
    /// Print all events, including every message
    #[arg(long)]
    all: bool,
    /// Print one JSON object per event, followed by a summary object
    #[arg(long)]
    json: bool,
    /// Print election counts, message counts and commit latency for each node
    #[arg(long)]
    metrics: bool,
    /// Write the history of client requests and responses, for `check`
    #[arg(long, value_name = "OUT")]
    history: Option<PathBuf>,
    /// Write every step and its state changes as JSON Lines
    #[arg(long, value_name = "OUT")]
    trace: Option<PathBuf>,
    /// Write a trace to validate against the TLA+ specification raft.tla
    #[arg(long, value_name = "OUT")]
    tla: Option<PathBuf>,
    /// Save the run as a scenario file, for `replay`
    #[arg(long, value_name = "OUT")]
    save: Option<PathBuf>,
}

#[derive(Args)]
pub(crate) struct Replay {
    /// Run saved with `raft-playground run --save`
    #[arg(value_name = "FILE")]
    file: String,
}

impl Run {
    /// Plays the scenario and prints its events, writes the requested files, and returns 1 if the run has failed.
    pub(crate) fn run(&self) -> Result<ExitCode, Refused> {
        // The outputs are checked first, so that a bad path is reported before a long run and not after it.
        let mut outputs = Outputs::new([&self.file]);
        let history = outputs.optional(&self.history)?;
        let trace = outputs.optional(&self.trace)?;
        let tla = outputs.optional(&self.tla)?;
        let save = outputs.optional(&self.save)?;

        let scenario = self.scenario_with_overrides()?;
        let mut run = scenario::Run::new(&scenario)?;
        run.record();
        let tla = tla.map(|file| Tla::start(run.cluster(), file)).transpose()?;
        let mut step_logs = StepLogs { trace: trace.map(Trace::new), tla };
        let mut printer = EventPrinter::new(run.cluster(), PrintOptions { all: self.all, json: self.json });
        if !self.json && !scenario.title.is_empty() {
            println!("{}\n", output::shortened(&scenario.title));
        }

        // The texts of `expect refused` go through a channel, so that the printer can put them in order with the rest.
        let (sender, refusals) = std::sync::mpsc::channel();
        run.on_refusal = Some(Box::new(move |_, text| drop(sender.send(text))));
        // The outer error means that the run has no verdict, and the inner one that the run failed.
        let mut result = limits::play(&mut run, |cluster| {
            printer.print_lines(cluster, &scenario.script, &refusals);
            printer.print_events(cluster);
            step_logs.record_step(cluster)
        });
        let mut next_line = run.next_line_index();
        let mut is_missing_target = false;
        // With another seed, a story need not have what its author has pointed at.
        if self.seed.is_none()
            && matches!(result, Ok(Ok(())))
            && let Some(missing) = run.pointers_since(0).missing
        {
            is_missing_target = true;
            next_line = missing.line;
            result = Ok(Err(missing.failure));
        }
        let cluster = run.into_cluster();
        if matches!(result, Ok(Ok(())))
            && let Some(why) = self.why_inconclusive(&scenario, &cluster)
        {
            result = Err(inconclusive(why));
        }
        // The script may have lines after its last step.
        printer.print_lines(&cluster, &scenario.script, &refusals);
        let failure_text = match &result {
            Ok(Ok(())) => None,
            Ok(Err(failure)) => Some(failure.to_string()),
            Err(stopped) => Some(stopped.to_string()),
        };
        self.print_end(&cluster, failure_text, &printer.scenes);

        // The files are written however the run has ended. If one fails, the others and the verdict are unaffected.
        let written = [
            history.map(|file| file.write(&history_text(&cluster))),
            step_logs.trace.map(|trace| trace.file.finish()),
            step_logs.tla.map(Tla::finish),
            save.map(|file| file.write(&saved_run_text(&cluster, &scenario.title))),
        ];
        written.into_iter().flatten().filter_map(Result::err).for_each(output::report_loss);

        let Err(failure) = result? else { return Ok(ExitCode::SUCCESS) };
        self.print_failure(&failure, &cluster, failed_line(&self.file, &scenario, next_line, &failure));
        // `--seed` would leave out a pointer without a target, so it cannot repeat that failure.
        if is_missing_target {
            return Ok(ExitCode::from(1));
        }
        self.print_how_to_repeat(&cluster);

        // The advice plays the file as it is, so it would say nothing about a run with another seed or length.
        let is_file_unchanged = self.seed.is_none() && self.span.is_none();
        let is_script_failure = !matches!(failure, Failure::Broken { .. });
        if is_script_failure && is_file_unchanged {
            advise_earlier_rules(&self.file, &scenario);
        }
        Ok(ExitCode::from(1))
    }

    /// Reads the scenario, and applies `--seed` and `--for` to it.
    fn scenario_with_overrides(&self) -> Result<Scenario, Refused> {
        let mut scenario = read_scenario(&self.file)?;
        if let Some(seed) = self.seed {
            scenario.settings.seed = seed;
        }
        if let Some(span) = &self.span {
            scenario.length = Some((Time::START + read_time::<Span>("--for", span)?).into());
        }
        Ok(scenario)
    }

    /// Why a run in which nothing has failed is still no pass.
    fn why_inconclusive(&self, scenario: &Scenario, cluster: &Playground) -> Option<String> {
        if let Some((index, why)) = scenario::first_vacuous_line(scenario) {
            let line = scenario.script[index].to_string();
            let place = line_number(&self.file, scenario, index).map(|number| format!(" at {}:{number}", self.file));
            return Some(format!("`{line}`{} cannot fail ({why}): correct or remove it", place.unwrap_or_default()));
        }
        let why = Gap::why_inconclusive(cluster.gaps())?;
        Some(format!("{why}, or write the history with `--history OUT` and run `{} check OUT`", program()))
    }

    fn print_end(&self, cluster: &Playground, failure: Option<String>, scenes: &[SayLine]) {
        if self.json {
            return summary::print_json(cluster, failure, scenes, self.metrics);
        }
        if self.metrics {
            println!("\n{}", metrics::text(cluster).trim_end());
        }
        println!("\n{}", summary::text(cluster));
    }

    fn print_failure(&self, failure: &Failure, cluster: &Playground, line: Option<usize>) {
        output::report(failure);
        if let Some(line) = line {
            eprintln!("the script stopped at {}:{line}", self.file);
        }
        if let Failure::Broken { invariant: first, .. } = failure {
            let mut later: Vec<_> = cluster.checks().into_iter().filter_map(|check| check.violation).collect();
            later.sort_by_key(|violation| violation.steps);
            for ViolationCard { invariant, text, at, .. } in later.into_iter().filter(|one| one.invariant != first) {
                output::report(Failure::Broken { invariant: invariant.to_string(), text, at });
            }
        }
    }

    fn print_how_to_repeat(&self, cluster: &Playground) {
        let seed = cluster.settings().seed;
        let step = cluster.steps();
        let span = self.span.as_ref().map(|span| format!(" --for {}", quoted(span))).unwrap_or_default();
        let file = quoted_path(&self.file);
        eprintln!("seed {seed}, step {step}; repeat it with: {} run {file} --seed {seed}{span}", program());
    }
}

/// The outputs that grow with every step: `--trace` and `--tla`.
struct StepLogs {
    trace: Option<Trace>,
    tla: Option<Tla>,
}

impl StepLogs {
    /// Appends the latest step to each file. Returns an error, which stops the run, if one has grown too large.
    fn record_step(&mut self, cluster: &Playground) -> Result<(), Refused> {
        if let Some(trace) = &mut self.trace {
            trace.record_step(cluster);
        }
        if let Some(tla) = &mut self.tla {
            tla.record_step(cluster);
        }
        // The sizes are checked afterwards, so that both files end with the same step.
        if let Some(trace) = &self.trace {
            check_size(&trace.file, cluster)?;
        }
        if let Some(tla) = &self.tla {
            check_size(&tla.file, cluster)?;
        }
        Ok(())
    }
}

/// The scenario file that `replay` needs to repeat this run.
fn saved_run_text(cluster: &Playground, title: &str) -> String {
    Scenario { title: title.to_string(), ..Scenario::from_run(cluster) }.to_string()
}

fn check_size(trace: &OutputFile, cluster: &Playground) -> Result<(), Refused> {
    if trace.size() < MAX_TRACE_GIGABYTES * 1_000_000_000 {
        return Ok(());
    }
    Err(limits::stopped(
        cluster,
        &format!("its trace reached the limit of {MAX_TRACE_GIGABYTES} GB: try a shorter run"),
    ))
}

impl Replay {
    pub(crate) fn run(&self) -> Result<ExitCode, Refused> {
        let file = &self.file;
        let scenario = parse_file(file)?;
        let saved = scenario.hash.ok_or_else(|| {
            let advice = "`replay` needs a file from `run --save`, so use `run` for any other scenario";
            Refused(format!("missing hash in {file}: {advice}"))
        })?;
        match replay(file, &scenario, saved)? {
            Ok(end) => {
                println!("The run is the same: hash {saved:016x} at {end}");
                Ok(ExitCode::SUCCESS)
            }
            Err(difference) => {
                output::report(difference);
                Ok(ExitCode::from(1))
            }
        }
    }
}

/// If a script that has failed names no format and passes under the rules of an earlier one, says which line to add.
fn advise_earlier_rules(file: &str, failed: &Scenario) {
    // A pipe cannot be read again.
    let Some(Ok(text)) = Path::new(file).is_file().then(|| read_text(file)) else { return };
    // With a second `format`, the text is no TOML.
    let passing_with = |line: &str| {
        let scenario = Scenario::parse(&format!("{line}\n{text}")).ok()?;
        limits::play(&mut scenario::Run::new(&scenario).ok()?, |_| Ok(())).ok()?.is_ok().then_some(scenario)
    };
    let passing_format = |line| Some((line, passing_with(line)?));
    let Some((format, earlier)) = ["format = 2", "format = 1"].into_iter().find_map(passing_format) else { return };
    let rules = earlier.settings.options.iter().filter(|option| !failed.settings.options.contains(option));
    let line = rules.map(|(name, value)| format!("{name} = {value}")).find(|line| passing_with(line).is_some());
    let line = line.as_deref().unwrap_or(format);
    eprintln!(
        "{file} has no `format` line, and it passes under the rules of an earlier version: \
         add `{line}` as its first line"
    );
}
