//! `raft-playground run` and `replay`: play a scenario from its start to its end.

use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use crate::compat::json::with_former_fields;
use crate::playground::Playground;
use crate::scenario::{self, Failure, Scenario};
use crate::sim::Refused;
use crate::types::{Span, Time};
use clap::Args;

use crate::cli::event_printer::EventPrinter;
use crate::cli::tla::Tla;
use crate::cli::trace::Trace;
use crate::cli::{metrics, program, summary};

const EXAMPLES: &str = "\
Examples:
  raft-playground run figure_7
  raft-playground run mine.toml --seed 7 --for 10s --metrics
  raft-playground run partition --history history.jsonl

Exit status: 0 everything went as expected, 1 a guarantee is broken or an `expect`
does not hold, 2 the file is invalid";

#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Run {
    /// A scenario file, or the name of a shipped scenario (see `list`)
    #[arg(value_name = "FILE")]
    file: String,
    /// Use this seed instead of the one in the file
    #[arg(long, value_name = "N")]
    seed: Option<u64>,
    /// Run for this much virtual time, such as 5s
    #[arg(long = "for", value_name = "TIME")]
    span: Option<String>,
    /// Print details too, such as every message
    #[arg(long)]
    all: bool,
    /// Print one JSON object per event, and one at the end
    #[arg(long)]
    json: bool,
    /// Print elections, messages and commit times of each node
    #[arg(long)]
    metrics: bool,
    /// Write all client requests and answers, for `check`
    #[arg(long, value_name = "OUT")]
    history: Option<PathBuf>,
    /// Write every step and what it changed, as JSON lines
    #[arg(long, value_name = "OUT")]
    trace: Option<PathBuf>,
    /// Write a Raft run for the TLA+ specification raft.tla
    #[arg(long, value_name = "OUT")]
    tla: Option<PathBuf>,
    /// Write the run as a scenario file, for `replay`
    #[arg(long, value_name = "OUT")]
    save: Option<PathBuf>,
}

#[derive(Args)]
pub(crate) struct Replay {
    /// A run that was saved with `raft-playground run --save`
    #[arg(value_name = "FILE")]
    file: String,
}

impl Run {
    pub(crate) fn run(&self) -> Result<ExitCode, Refused> {
        let mut scenario = read_scenario(&self.file)?;
        scenario.settings.seed = self.seed.unwrap_or(scenario.settings.seed);
        if let Some(span) = &self.span {
            scenario.length = Some((Time::START + span.parse::<Span>()?).into());
        }
        let mut run = scenario::Run::new(&scenario)?;
        run.record();
        let mut tla = self.tla.as_ref().map(|_| Tla::start(run.cluster())).transpose()?;
        let mut trace = self.trace.is_some().then(Trace::default);
        let mut printer = EventPrinter::new(run.cluster(), self.all, self.json);
        if !self.json && !scenario.title.is_empty() {
            printer.print_line(format_args!("{}\n", scenario.title));
        }
        let result = run.play(&mut |cluster| {
            printer.print_refusals(cluster, &scenario.script);
            printer.print_events(cluster);
            if let Some(trace) = &mut trace {
                trace.record_step(cluster);
            }
            if let Some(tla) = &mut tla {
                tla.record_step(cluster);
            }
        });
        let cluster = run.into_cluster();
        let cluster = &cluster;
        printer.print_refusals(cluster, &scenario.script);
        self.print_end(&mut printer, cluster, result.as_ref().err());
        if let Some(out) = &self.history {
            write_file(out, &summary::history(cluster))?;
        }
        if let (Some(out), Some(trace)) = (&self.trace, trace) {
            write_file(out, &trace.into_text())?;
        }
        if let (Some(out), Some(tla)) = (&self.tla, tla) {
            write_file(out, &tla.into_text()?)?;
        }
        if let Some(out) = &self.save {
            let saved = Scenario { title: scenario.title.clone(), ..Scenario::from_run(cluster) };
            write_file(out, &saved.to_string())?;
        }
        Ok(match result {
            Ok(()) => ExitCode::SUCCESS,
            Err(failure) => {
                self.print_failure(&failure, cluster);
                ExitCode::from(1)
            }
        })
    }

    fn print_end(&self, printer: &mut EventPrinter, cluster: &Playground, failure: Option<&Failure>) {
        if self.json {
            let mut object = summary::json(cluster, failure);
            if self.metrics {
                object["metrics"] = serde_json::json!(cluster.metrics());
            }
            printer.print_line(format_args!("{}", with_former_fields(object)));
            return;
        }
        if self.metrics {
            printer.print_line(format_args!("\n{}", metrics::text(cluster).trim_end()));
        }
        printer.print_line(format_args!("\n{}", summary::text(cluster)));
    }

    fn print_failure(&self, failure: &Failure, cluster: &Playground) {
        eprintln!("raft-playground: {failure}");
        let (seed, step) = (cluster.settings().seed, cluster.steps());
        let span = self.span.as_ref().map(|span| format!(" --for {span}")).unwrap_or_default();
        eprintln!("seed {seed}, step {step}; repeat it with: {} run {} --seed {seed}{span}", program(), self.file);
    }
}

impl Replay {
    pub(crate) fn run(&self) -> Result<ExitCode, Refused> {
        let file = &self.file;
        let scenario = read_scenario(file)?;
        let saved = scenario.hash.ok_or_else(|| {
            Refused(format!("{file} has no hash: expected a run that was saved with `raft-playground run --save`"))
        })?;
        let mut run = scenario::Run::new(&scenario)?;
        if let Err(failure) = run.play(&mut |_| ()) {
            // A saved run that broke an invariant breaks it again. Only the hash says whether the run is the same.
            if !matches!(failure, Failure::Broken { .. }) {
                eprintln!("raft-playground: {failure}");
                return Ok(ExitCode::from(1));
            }
        }
        let (hash, moment) = (run.cluster().hash(), run.cluster().moment());
        if hash == saved {
            println!("The run is the same: hash {hash:016x} at {moment}");
            return Ok(ExitCode::SUCCESS);
        }
        eprintln!("raft-playground: the run is different: hash {hash:016x} at {moment}, but {file} has {saved:016x}");
        Ok(ExitCode::from(1))
    }
}

/// Reads a scenario file or a shipped scenario. A file wins over a shipped scenario with the same name.
pub(crate) fn read_scenario(file: &str) -> Result<Scenario, Refused> {
    let shipped = scenario::shipped().iter().find(|(name, _)| *name == file && !Path::new(file).exists());
    let text = match shipped {
        Some((_, text)) => (*text).to_string(),
        None => std::fs::read_to_string(file).map_err(|error| {
            let expected = "expected a scenario file, or a name that `raft-playground list` shows";
            Refused(format!("{file} cannot be read ({error}): {expected}"))
        })?,
    };
    Scenario::parse(&text).map_err(|error| Refused(error.in_file(file)))
}

/// Writes a file completely or not at all: first under another name, which it then changes.
pub(crate) fn write_file(out: &Path, text: &str) -> Result<(), Refused> {
    let mut temporary = out.as_os_str().to_owned();
    temporary.push(".part");
    let temporary = PathBuf::from(temporary);
    let result = std::fs::File::create(&temporary)
        .and_then(|mut file| file.write_all(text.as_bytes()))
        .and_then(|()| std::fs::rename(&temporary, out));
    result.map_err(|error| Refused(format!("{} cannot be written: {error}", out.display())))
}
