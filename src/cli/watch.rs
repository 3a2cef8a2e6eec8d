//! `raft-playground watch`: runs a cluster with steps from the command line.

use std::process::ExitCode;

use crate::playground::settings::Settings;
use crate::playground::timeline::Moment;
use crate::playground::{self, Playground};
use crate::scenario::{Failure, Line, ScriptAction, Validator, Wait};
use crate::sim::{Refused, Step};
use crate::types::Time;
use clap::Args;

use crate::cli::event_printer::{EventPrinter, PrintOptions};
use crate::cli::{SettingArgs, metrics, summary};
use crate::host::limits::Limits;
use crate::host::output;

const EXAMPLES: &str = "\
Examples:
  raft-playground watch \"400ms put c1 a val_1\" \"600ms crash leader\" --for 2s
  raft-playground watch --set protocol=multi_paxos --set traffic=true

Each argument is a time and one step, as in a script. `600ms#312` is the moment at 600ms
after step number 312, if several events happen at the same time.

Exit status: 0 no guarantee is broken, 1 a guarantee is broken, 2 the input is invalid
or the run is too long";

#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Watch {
    /// What to do, and when: "600ms crash n3"
    #[arg(value_name = "TIME STEP")]
    steps: Vec<String>,
    #[command(flatten)]
    settings: SettingArgs,
    /// Source of all random numbers; short for --set seed=N
    #[arg(long, value_name = "N")]
    seed: Option<u64>,
    /// Run for this much virtual time
    #[arg(long = "for", value_name = "TIME", default_value = "1s")]
    span: String,
    /// Print details too, such as every message
    #[arg(long)]
    all: bool,
    /// Print one JSON object per event, and one at the end
    #[arg(long)]
    json: bool,
    /// Print elections, messages and commit times of each node
    #[arg(long)]
    metrics: bool,
}

impl Watch {
    pub(crate) fn run(&self) -> Result<ExitCode, Refused> {
        let mut settings = self.settings.settings()?;
        settings.seed = self.seed.unwrap_or(settings.seed);
        let steps = self.script(&settings)?;
        let end = Time::START + self.span.parse()?;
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
        if self.json {
            let failure = broken.as_ref().map(ToString::to_string).or(stopped.as_ref().map(ToString::to_string));
            summary::print_json(&cluster, failure, &[], self.metrics);
        } else {
            if self.metrics {
                println!("\n{}", metrics::text(&cluster));
            }
            println!("{}hash {:016x}", summary::gaps(&cluster), cluster.hash());
        }
        stopped.iter().for_each(output::report);
        Ok(ExitCode::from(if broken.is_some() { 1 } else { 2 * u8::from(stopped.is_some()) }))
    }

    /// Prints the events up to `end`, or up to the last step if that is later. Returns why the run was stopped before.
    fn play(
        &self,
        cluster: &mut Playground,
        steps: Vec<(Moment, String)>,
        end: Time,
    ) -> Result<Option<Refused>, Refused> {
        let mut printer = EventPrinter::new(cluster, PrintOptions { all: self.all, json: self.json });
        let last = steps.last().map_or(Time::START, |(when, _)| when.at);
        let mut limits = Limits::until(end.max(last));
        let end = (end >= last).then_some((end.into(), None));
        printer.print_events(cluster);
        for (when, step) in steps.into_iter().map(|(when, step)| (when, Some(step))).chain(end) {
            while when.steps != Some(cluster.steps()) && cluster.step_until(when.at)? {
                printer.print_events(cluster);
                if let Err(why) = limits.check(cluster) {
                    return Ok(Some(why));
                }
            }
            cluster.advance_to(when)?;
            step.map(|step| cluster.apply(&step)).transpose()?;
            printer.print_events(cluster);
        }
        Ok(None)
    }

    /// The steps with their moments. Fails if a step can never be carried out.
    fn script(&self, settings: &Settings) -> Result<Vec<(Moment, String)>, Refused> {
        let card = playground::card(&settings.protocol)?;
        let mut validator = Validator::new(settings, &card, false)?;
        let mut steps = Vec::new();
        for timed in &self.steps {
            let has_at = timed.split_whitespace().next().is_some_and(|word| word.eq_ignore_ascii_case("at"));
            let text = if has_at { timed.clone() } else { format!("at {timed}") };
            let line = timed.contains(' ').then(|| Line::read(&text, &card, &mut |line| validator.check_line(line)));
            let Some(Some(Line { wait: Some(Wait::At(when)), action: Some(action) })) = line.transpose()? else {
                let expected = "expected a time and a step, such as `400ms crash n3`";
                return Err(Refused(format!("`{timed}` is not complete: {expected}")));
            };
            // Other lines of a script are not steps. This returns the error for them.
            if !matches!(action, ScriptAction::Step(_) | ScriptAction::ByRole(_)) {
                Step::parse(&action.to_string(), &card.timers)?;
            }
            steps.push((when, action.to_string()));
        }
        Ok(steps)
    }
}
