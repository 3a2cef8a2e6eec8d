//! `raft-playground watch`: runs a cluster with steps from the command line.

use std::process::ExitCode;

use crate::check::Gap;
use crate::playground::settings::Settings;
use crate::playground::timeline::Moment;
use crate::playground::{self, Playground};
use crate::scenario::{Failure, Line, ScriptAction, Validator, Wait, input_warnings};
use crate::sim::{Refused, Step};
use crate::types::Time;
use clap::Args;

use crate::cli::event_printer::{EventPrinter, PrintOptions};
use crate::cli::{SettingArgs, inconclusive, metrics, read_time, summary};
use crate::host::limits::Limits;
use crate::host::output;
use crate::host::scenario_file::warn;

const EXAMPLES: &str = "\
Examples:
  raft-playground watch \"400ms put c1 a val_1\" \"600ms crash leader\" --for 2s
  raft-playground watch --set num_nodes=3
  raft-playground watch --set protocol=multi_paxos --set traffic=true

Each argument is a time followed by one step, as in a scenario's script. If several events
happen at the same time, add a step number: `600ms#312` means at 600ms, after step 312.

Exit codes:
  0  no invariant was violated
  1  an invariant was violated
  2  the input is invalid, the run is too long, or a check gave up";

#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Watch {
    /// A time and the step to run at that time, such as "600ms crash n3"
    #[arg(value_name = "TIME STEP")]
    steps: Vec<String>,
    #[command(flatten)]
    settings: SettingArgs,
    /// Random seed (short for --set seed=N)
    #[arg(long, value_name = "N")]
    seed: Option<u64>,
    /// Run for at least this much virtual time
    #[arg(long = "for", value_name = "TIME", default_value = "1s")]
    span: String,
    /// Print all events, including every message
    #[arg(long)]
    all: bool,
    /// Print one JSON object per event, followed by a summary object
    #[arg(long)]
    json: bool,
    /// Print election counts, message counts and commit latency for each node
    #[arg(long)]
    metrics: bool,
}

/// A step from the command line, and the moment at which to apply it.
struct TimedStep {
    when: Moment,
    text: String,
}

impl Watch {
    pub(crate) fn run(&self) -> Result<ExitCode, Refused> {
        let mut settings = self.settings.settings()?;
        settings.seed = self.seed.unwrap_or(settings.seed);
        let steps = self.script(&settings)?;
        let end = Time::START + read_time("--for", &self.span)?;
        let mut cluster = playground::open(&settings)?;
        if self.json {
            cluster.record();
        }
        let stopped = self.play(&mut cluster, steps, end)?;
        let broken = cluster.view_without_messages(None).violation.map(|first| Failure::Broken {
            invariant: first.invariant.to_string(),
            text: first.text,
            at: first.at,
        });
        let gave_up = if broken.is_none() { Gap::why_inconclusive(cluster.gaps()) } else { None };
        let unchecked = stopped.or(gave_up.map(inconclusive));
        if self.json {
            let failure = broken.as_ref().map(ToString::to_string).or(unchecked.as_ref().map(ToString::to_string));
            summary::print_json(&cluster, failure, &[], self.metrics);
        } else {
            if self.metrics {
                println!("\n{}", metrics::text(&cluster));
            }
            println!("{}hash {:016x}", summary::gaps(&cluster), cluster.hash());
        }
        unchecked.iter().for_each(output::report);
        if broken.is_some() {
            Ok(ExitCode::from(1))
        } else if unchecked.is_some() {
            Ok(ExitCode::from(2))
        } else {
            Ok(ExitCode::SUCCESS)
        }
    }

    /// Applies the steps, and prints all events up to `end`, or up to the last step if that is later. If a limit stops
    /// the run early, it returns the reason as `Ok`, so that the caller can still print the summary.
    fn play(&self, cluster: &mut Playground, steps: Vec<TimedStep>, end: Time) -> Result<Option<Refused>, Refused> {
        let mut printer = EventPrinter::new(cluster, PrintOptions { all: self.all, json: self.json });
        let last_step_at = steps.last().map_or(Time::START, |step| step.when.at);
        let mut limits = Limits::until(end.max(last_step_at));
        printer.print_events(cluster);
        for step in steps {
            if let Some(why) = advance_and_print(cluster, step.when, &mut printer, &mut limits)? {
                return Ok(Some(why));
            }
            cluster.apply(&step.text)?;
            printer.print_events(cluster);
        }
        if end >= last_step_at {
            if let Some(why) = advance_and_print(cluster, end.into(), &mut printer, &mut limits)? {
                return Ok(Some(why));
            }
            printer.print_events(cluster);
        }
        Ok(None)
    }

    /// Parses the steps on the command line. Fails if one can never be carried out, and warns of likely mistakes.
    fn script(&self, settings: &Settings) -> Result<Vec<TimedStep>, Refused> {
        let card = playground::card(&settings.protocol)?;
        let mut validator = Validator::new(settings, &card, false)?;
        let mut steps = Vec::new();
        let mut lines = Vec::new();
        for timed in &self.steps {
            if !timed.contains(' ') && std::path::Path::new(timed).is_file() {
                return Err(Refused(format!(
                    "`{timed}` is a file, but `watch` takes steps: use `run` for a scenario file"
                )));
            }
            // A single word can't be both a time and a step.
            let line = if timed.contains(' ') {
                Line::read(&with_at(timed), &card, &mut |line| validator.check_line(line))?
            } else {
                None
            };
            let Some(Line { wait: Some(Wait::At(when)), action: Some(action) }) = line else {
                let expected = "expected a time and a step in one argument, such as \"400ms crash n3\"";
                return Err(Refused(format!("incomplete step `{timed}`: {expected}")));
            };
            // Other lines of a script are not steps. This returns the error for them.
            if !matches!(action, ScriptAction::Step(_) | ScriptAction::ByRole(_)) {
                Step::parse(&action.to_string(), &card.timers)?;
            }
            steps.push(TimedStep { when, text: action.to_string() });
            lines.push(Line { wait: Some(Wait::At(when)), action: Some(action) });
        }

        self.settings.warn(settings, &lines);
        for (timed, line) in self.steps.iter().zip(&lines) {
            for why in input_warnings::in_line(&with_at(timed), line, settings, &lines) {
                warn(format_args!("\"{timed}\": {why}"));
            }
        }
        Ok(steps)
    }
}

/// An argument as a line of a script.
fn with_at(timed: &str) -> String {
    let has_at = timed.split_whitespace().next().is_some_and(|word| word.eq_ignore_ascii_case("at"));
    if has_at { timed.to_string() } else { format!("at {timed}") }
}

/// Runs the cluster up to a moment, and prints the events after each step on the way. Returns the reason if a limit
/// stops it before that.
fn advance_and_print(
    cluster: &mut Playground,
    moment: Moment,
    printer: &mut EventPrinter,
    limits: &mut Limits,
) -> Result<Option<Refused>, Refused> {
    // A moment such as `600ms#312` names a step, and further steps at the same time must not be taken yet.
    while moment.steps != Some(cluster.steps()) && cluster.step_until(moment.at)? {
        printer.print_events(cluster);
        if let Err(why) = limits.check(cluster) {
            return Ok(Some(why));
        }
    }
    cluster.advance_to(moment)?;
    Ok(None)
}
