//! `raft-playground why`: explains a moment of a run.

use std::path::PathBuf;
use std::process::ExitCode;

use crate::playground::Playground;
use crate::playground::explain::{Asked, Claim, Explained};
use crate::playground::timeline::Moment;
use crate::scenario::{self, Failure, Scenario, log_history};
use crate::sim::Refused;
use clap::Args;

use crate::cli::read_time;
use crate::cli::why_history::HistoryAnswer;
use crate::host::output::Outputs;
use crate::host::scenario_file::{read_scenario, read_settings};
use crate::host::{limits, output};

const EXAMPLES: &str = "\
Questions:
  leader              why the current leader was elected, or why there is no leader
  changes             why the leader keeps changing, or why none is elected
  entry 5             whether the entry is safe, and why it is or is not committed
  entry n2 5          the same, for the entry in one node's log
  refusal n3          why n3 rejected a message or a request
  client c1           why the client got its response, or why it is still waiting
  request c1#4        the same, for one request
  node n3             why the node is in its current role
  message n1->n3#17   why the message was sent, and what happened to it
  violation           which invariant was violated, and why
  elections           who can become leader, and who would win an election now
  history             whether Raft can reach the given logs, and how

Examples:
  raft-playground why split_vote leader --at 0ms#12
  raft-playground why partition entry n2 1
  raft-playground why figure_7 history";

#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Why {
    /// Scenario file or built-in scenario (see `list`)
    #[arg(value_name = "FILE")]
    file: String,
    /// One of the questions listed below
    #[arg(value_name = "QUESTION", required = true)]
    question: Vec<String>,
    /// Moment to explain, such as 250ms or 250ms#312 [default: the end of the run]
    #[arg(long, value_name = "MOMENT")]
    at: Option<String>,
    /// Save the run that overwrites an unsafe entry, or the history of the given logs, as a scenario file
    #[arg(long, value_name = "FILE")]
    save: Option<PathBuf>,
    /// Print the explanation as a JSON object
    #[arg(long)]
    json: bool,
}

impl Why {
    pub(crate) fn run(&self) -> Result<ExitCode, Refused> {
        if self.question.join(" ").trim() == "history" {
            return self.explain_history();
        }
        let question: Asked = self.question.join(" ").parse()?;
        let at: Option<Moment> = self.at.as_ref().map(|at| read_time("--at", at)).transpose()?;
        let save = Outputs::new([&self.file]).optional(&self.save)?;
        let mut run = scenario::Run::new(&read_scenario(&self.file)?)?;
        // A run that fails stops early. The question may be about this moment.
        match limits::play(&mut run, |_| Ok(())) {
            Ok(Ok(()) | Err(Failure::Broken { .. })) => {}
            Ok(Err(failure)) => output::report(format_args!("the run ended early: {failure}")),
            Err(stopped) if at.is_some() => output::report(stopped),
            Err(stopped) => return Err(stopped),
        }
        let mut cluster = run.into_cluster();
        if let Some(at) = at {
            let (steps, end) = cluster.end();
            if at.at > end || at.steps.is_some_and(|wanted| wanted > steps) {
                let why = format!("`--at {at}` is after the end of this run: the last moment is {end}#{steps}");
                return Err(Refused(why));
            }
            cluster.seek_moment(at)?;
        }
        let explained = cluster.explanations()?.answer(question)?;
        if self.json {
            println!("{}", serde_json::json!(explained));
        } else {
            print!("{}", output::shortened(&text(&explained)));
        }

        let overwrite = explained.claims.iter().find(|claim| claim.kind == "can-be-overwritten");
        match (save, overwrite) {
            (Some(file), Some(claim)) => {
                let command = file.run_command().filter(|_| !self.json);
                file.write(&run_with_schedule(cluster, claim)?.to_string())?;
                if let Some(command) = command {
                    println!("\nSee the entry being overwritten with: {command}");
                }
            }
            (Some(_), None) => {
                output::report("nothing was saved, because this answer has no run that overwrites an entry");
            }
            (None, Some(_)) if !self.json => println!("\nTo get the run that overwrites it, add `--save FILE`."),
            (None, _) => {}
        }
        Ok(ExitCode::SUCCESS)
    }

    /// Answers `history`, which needs no run.
    fn explain_history(&self) -> Result<ExitCode, Refused> {
        if self.at.is_some() {
            return Err(Refused("`history` is about the given logs at the start of the run: remove `--at`".into()));
        }
        let save = Outputs::new([&self.file]).optional(&self.save)?;
        let answer = HistoryAnswer::new(&read_settings(&self.file)?);
        if self.json {
            println!("{}", answer.to_json());
        } else {
            print!("{}", output::shortened(&answer.to_text()));
        }

        match (save, answer.reigns()) {
            (Some(file), Some(reigns)) => {
                let command = file.run_command().filter(|_| !self.json);
                file.write(&log_history::write_story(answer.logs(), reigns).map_err(Refused)?.to_string())?;
                if let Some(command) = command {
                    println!("\nPlay this history with: {command}");
                }
            }
            (Some(_), None) => output::report("nothing was saved, because this answer has no history"),
            (None, Some(_)) if !self.json => println!("\nTo get this history as a scenario, add `--save FILE`."),
            (None, _) => {}
        }
        Ok(if answer.is_decided() { ExitCode::SUCCESS } else { ExitCode::from(2) })
    }
}

/// The run up to the moment of the question, at which it opens, followed by the steps of a claim.
fn run_with_schedule(mut cluster: Playground, claim: &Claim) -> Result<Scenario, Refused> {
    let opens_at = Some(cluster.exact_moment());
    for step in &claim.schedule {
        cluster.apply(step)?;
    }
    Ok(Scenario { opens_at, ..Scenario::from_run(&cluster) })
}

/// The answer for people.
fn text(Explained { answer, details_from, .. }: &Explained) -> String {
    let section = |section: &str| if section.is_empty() { String::new() } else { format!("  ({section})") };
    let mut text = format!("{}, at {}:\n\n", answer.question, answer.moment);
    for (index, reason) in answer.reasons.iter().enumerate() {
        if index == *details_from {
            text += "\nDetails:\n\n";
        }
        text += &format!("  {}{}\n", reason.text, section(reason.section));
    }
    let chain = &answer.past.chain;
    if chain.is_empty() {
        return text;
    }
    text += "\nWhat led to this:\n\n";
    let width = chain.iter().map(|link| link.moment.chars().count()).max().unwrap_or(0);
    for link in chain {
        let message = link.message.map(|id| format!("  [{id}]")).unwrap_or_default();
        text += &format!("  {:width$}  {}{}{message}\n", link.moment, link.text, section(link.section));
    }
    text
}
