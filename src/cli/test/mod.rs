//! `raft-playground test`: starts copies of a user's Raft, plays the network between them, and lets `referee` judge.
//!
//! | file | content |
//! | --- | --- |
//! | `process.rs`, `network.rs` | one copy of the program; the messages between all of them |
//! | `packet.rs`, `steps.rs` | what a test sees of a message; what it can do and wait for |
//! | `calm.rs`, `directed.rs`, `random.rs` | the tests |
//! | `suite.rs`, `setup.rs` | their list, order and repetition; what they share |
//! | `report.rs`, `proof.rs`, `junit.rs` | the result |
//! | `mit.rs` | builds a solution of MIT's 6.5840 with the adapter in `templates/mit/` |

mod calm;
mod directed;
mod junit;
mod mit;
mod network;
mod packet;
mod process;
mod proof;
mod random;
mod report;
mod setup;
mod steps;
mod suite;

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::{Duration, Instant};

use clap::Args;
use clap::builder::{PossibleValue, PossibleValuesParser};

use super::stop;
use crate::host::output::{self, OutputFile, Outputs, quoted, quoted_path};
use crate::referee::{Dialect, Field, Rule};
use crate::sim::Refused;
use crate::types::did_you_mean;
use process::Program;
use report::Report;
use setup::Setup;
use suite::{CASES, Case, Outcome, Verdict};

const EXAMPLES: &str = "\
The program speaks Maelstrom's protocol: JSON lines on standard input and output. Each
message between its copies is judged by Figure 2 of the Raft paper. The guide is
docs/test-your-raft.md.

Examples:
  raft-playground test -- python3 raft.py
  raft-playground test --crashes --seconds 60 -- ./target/debug/my-raft
  raft-playground test --mit ~/6.5840

Exit status: 0 all tests passed, 1 a rule is broken, 2 the result is inconclusive or
the program cannot be tested";

#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Test {
    /// The command that starts one node
    #[arg(value_name = "COMMAND", last = true, required_unless_present = "mit")]
    command: Vec<OsString>,
    /// Test the solution of MIT's course 6.5840 in this folder
    #[arg(long, value_name = "DIR", conflicts_with = "command")]
    mit: Option<PathBuf>,
    /// Also kill nodes, and start them again in their folders
    #[arg(long)]
    crashes: bool,
    /// The duration of the random faults
    #[arg(long, value_name = "N", default_value_t = 10, value_parser = clap::value_parser!(u64).range(..=86_400))]
    seconds: u64,
    /// Run only this test, after the calm one
    #[arg(long, value_name = "TEST", hide_possible_values = true,
        value_parser = PossibleValuesParser::new(CASES.map(|case| PossibleValue::new(case.name))))]
    only: Vec<String>,
    /// Say what a field means, such as pli=prevLogIndex
    #[arg(long, value_name = "NAME=MEANING")]
    field: Vec<String>,
    /// Do not judge by this rule
    #[arg(long, value_name = "RULE", hide_possible_values = true, value_parser = Rule::ALL.map(Rule::name))]
    ignore: Vec<String>,
    /// Save the failing run, or else the last one, here [default: a failing run in failed-TEST.json]
    #[arg(long, value_name = "FILE")]
    save: Option<PathBuf>,
    /// Write the results as JUnit's XML
    #[arg(long, value_name = "FILE")]
    junit: Option<PathBuf>,
    /// Print one JSON object
    #[arg(long)]
    json: bool,
}

impl Test {
    pub(crate) fn run(&self) -> Result<ExitCode, Refused> {
        if cfg!(not(unix)) {
            return Err(Refused(
                "on Windows, `test` needs WSL: install raft-playground there, and run it there".into(),
            ));
        }
        let mut outputs = Outputs::new(&self.command);
        let save = outputs.optional(&self.save)?;
        let junit = outputs.optional(&self.junit)?;
        let dialect = self.dialect()?;
        stop::catch_interrupt();
        let built = self.mit.as_ref().map(|folder| build_solution(folder)).transpose()?;
        let words = built.as_ref().map_or(self.command.clone(), |(program, _)| vec![program.into()]);
        let mut report = self.run_tests(Setup {
            program: Program::new(&words),
            command: self.command_line(),
            name: words[0].to_string_lossy().into_owned(),
            dialect,
            ignored: Rule::ALL.into_iter().filter(|rule| self.ignore.iter().any(|name| name == rule.name())).collect(),
            ignores_commit_index: false,
            crashes: self.crashes,
            first_number: 1,
            // Until it is measured.
            timeout: Duration::from_millis(500),
            is_decided: false.into(),
        });
        // The finding matters more than its file.
        report.saved =
            self.save_run(&report, save, &mut outputs).inspect_err(|why| output::report(why)).unwrap_or(None);
        if self.json {
            println!("{}", report.json());
        } else {
            println!("\n{}", report.text());
        }
        let unwritten = junit.and_then(|file| file.write(&report.junit()).err());
        unwritten.iter().for_each(output::report);
        let unusable = report.outcomes.iter().find_map(|outcome| match &outcome.verdict {
            Verdict::Unusable(why) => Some(why.clone()),
            _ => None,
        });
        match report.verdict() {
            "passed" if unwritten.is_none() => Ok(ExitCode::SUCCESS),
            "failed" => Ok(ExitCode::from(1)),
            _ if report.is_interrupted => Ok(ExitCode::from(stop::INTERRUPTED)),
            _ => unusable.map_or(Ok(ExitCode::from(2)), |why| Err(Refused(why))),
        }
    }

    fn run_tests(&self, mut setup: Setup) -> Report {
        let start = Instant::now();
        let print = |outcome: &Outcome| {
            if !self.json && outcome.verdict != Verdict::NotRun {
                println!("{}", outcome.line());
            }
        };
        let mut outcomes = suite::run_calm(&mut setup, &print);
        let calm = outcomes.last().expect("the calm test has run");
        let is_chosen = |case: &Case| self.only.iter().any(|name| name == case.name);
        setup.crashes |= self.mit.is_some() && calm.seen.has_persisted;
        setup.crashes |= CASES.iter().any(|case| case.needs_crashes() && is_chosen(case));
        *setup.is_decided.get_mut() = calm.verdict != Verdict::Passed;
        let is_wanted =
            |case: &Case| (self.only.is_empty() || is_chosen(case)) && (setup.crashes || !case.needs_crashes());
        let cases: Vec<Case> = CASES[1..].iter().copied().filter(is_wanted).collect();
        // The runs of many rounds would fill the memory.
        let may_save_any = self.save.is_some() && self.seconds <= 60;
        outcomes.extend(suite::run(&cases, Duration::from_secs(self.seconds), &setup, &|outcome| {
            print(outcome);
            if outcome.verdict == Verdict::Passed && !may_save_any {
                outcome.record.events = Vec::new();
            }
        }));
        let no_crashes = if self.mit.is_some() { "the solution has never saved its state" } else { "add --crashes" };
        Report {
            outcomes,
            ignored: setup.ignored,
            no_crashes: (!setup.crashes).then_some(no_crashes),
            is_partial: !self.only.is_empty(),
            is_mit: self.mit.is_some(),
            is_interrupted: stop::is_interrupted(),
            saved: None,
            time: start.elapsed(),
        }
    }

    fn dialect(&self) -> Result<Dialect, Refused> {
        let mut dialect = Dialect::default();
        for pair in &self.field {
            let (name, meaning) = pair.rsplit_once('=').unwrap_or(("", ""));
            let Some(field) = Field::named(meaning).filter(|_| !name.is_empty()) else {
                let names = Field::ALL.map(|(name, _)| name);
                let all = names.join(", ");
                let advice = did_you_mean(meaning, names);
                return Err(Refused(format!(
                    "`--field {pair}` is not understood: expected NAME=MEANING, with one of the meanings {all}{advice}"
                )));
            };
            dialect.add(name, field);
        }
        Ok(dialect)
    }

    /// The options that decide what a test does, and the program.
    fn command_line(&self) -> [String; 2] {
        let mut words = vec!["raft-playground test".to_string()];
        words.extend(self.crashes.then(|| "--crashes".to_string()));
        words.extend((self.seconds > 10).then(|| format!("--seconds {}", self.seconds)));
        words.extend(self.field.iter().map(|pair| format!("--field {}", quoted(pair))));
        words.extend(self.ignore.iter().map(|rule| format!("--ignore {rule}")));
        let program = match &self.mit {
            Some(folder) => format!("--mit {}", quoted_path(folder)),
            None => self.command.iter().fold("--".to_string(), |line, word| format!("{line} {}", quoted(word))),
        };
        [words.join(" "), program]
    }

    fn save_run(
        &self,
        report: &Report,
        file: Option<OutputFile>,
        outputs: &mut Outputs,
    ) -> Result<Option<PathBuf>, Refused> {
        let last = report.outcomes.iter().rfind(|outcome| !outcome.record.events.is_empty());
        let Some(outcome) = report.worst().or(last.filter(|_| file.is_some())) else { return Ok(None) };
        // An earlier run may be the only one that showed a rare failure.
        let numbered = (2..).map(|number| format!("failed-{}-{number}.json", outcome.case.name));
        let mut names = [format!("failed-{}.json", outcome.case.name)].into_iter().chain(numbered).map(PathBuf::from);
        let path = self.save.clone().or_else(|| names.find(|path| !path.exists())).unwrap_or_default();
        file.map_or_else(|| outputs.file(&path), Ok)?.write(&outcome.record.to_text())?;
        Ok(Some(path))
    }
}

/// The program, and the folder that must stay while it runs.
fn build_solution(solution: &Path) -> Result<(PathBuf, tempfile::TempDir), Refused> {
    let folder = tempfile::Builder::new().prefix("raft-playground-build-").tempdir().map_err(|error| {
        Refused(format!("no temporary folder can be made ({error}): set TMPDIR to a folder that can be written"))
    })?;
    Ok((mit::build(solution, folder.path())?, folder))
}
