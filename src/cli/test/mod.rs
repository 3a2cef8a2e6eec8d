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
use report::{OverallVerdict, Report};
use setup::{CommandLine, Setup};
use suite::{CASES, Case, TestResult, Verdict};

/// The default of `--seconds`.
const DEFAULT_SECONDS: u64 = 10;
/// With more `--seconds` than this, runs that pass are not kept for `--save`, because all rounds together would fill
/// the memory.
const MAX_SECONDS_TO_KEEP_RUNS: u64 = 60;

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
    #[arg(long, value_name = "N", default_value_t = DEFAULT_SECONDS,
        value_parser = clap::value_parser!(u64).range(..=86_400))]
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
        // This must live until the tests have ended, since dropping it deletes the program.
        let built = self.mit.as_deref().map(build_solution).transpose()?;
        let words = match &built {
            Some(built) => vec![built.program.clone().into_os_string()],
            None => self.command.clone(),
        };
        let mut report = self.run_tests(Setup {
            program: Program::new(&words),
            command: self.command_line(),
            name: words[0].to_string_lossy().into_owned(),
            dialect,
            ignored: Rule::ALL.into_iter().filter(|rule| self.ignore.iter().any(|name| name == rule.name())).collect(),
            ignores_commit_index: false,
            crashes: self.crashes,
            first_number: 1,
            // A guess, until the calm test has measured it.
            timeout: Duration::from_millis(500),
            is_decided: false.into(),
        });
        // The finding matters more than its file, so a failure to save doesn't stop the report.
        match self.save_run(&report, save, &mut outputs) {
            Ok(saved) => report.saved = saved,
            Err(why) => output::report(why),
        }
        if self.json {
            println!("{}", report.json());
        } else {
            println!("\n{}", report.text());
        }
        let junit_error = junit.and_then(|file| file.write(&report.junit()).err());
        if let Some(why) = &junit_error {
            output::report(why);
        }
        match report.verdict() {
            OverallVerdict::Failed => Ok(ExitCode::from(1)),
            OverallVerdict::Passed if junit_error.is_none() => Ok(ExitCode::SUCCESS),
            _ if report.is_interrupted => Ok(ExitCode::from(stop::INTERRUPTED)),
            _ => match report.why_unusable() {
                Some(why) => Err(Refused(why.to_string())),
                None => Ok(ExitCode::from(2)),
            },
        }
    }

    /// Runs the calm test and then all other selected ones, and prints a line for each as it ends.
    fn run_tests(&self, mut setup: Setup) -> Report {
        let start = Instant::now();
        let print = |result: &TestResult| {
            if !self.json && result.verdict != Verdict::NotRun {
                println!("{}", result.line());
            }
        };
        let mut results = suite::run_calm(&mut setup, &print);
        let calm = results.last().expect("the calm test has run");
        // If the calm test has not passed, this cancels the others at their start, and they are listed as not run.
        *setup.is_decided.get_mut() = calm.verdict != Verdict::Passed;

        // Crashes don't need `--crashes` if an MIT solution persists its state, or if `--only` names a crash test.
        let solution_persists = self.mit.is_some() && calm.observed.has_persisted;
        let names_crash_test = CASES.iter().any(|case| case.needs_crashes() && self.is_named_by_only(case));
        setup.crashes |= solution_persists || names_crash_test;

        let keeps_passed_runs = self.save.is_some() && self.seconds <= MAX_SECONDS_TO_KEEP_RUNS;
        let on_result = |result: &mut TestResult| {
            print(result);
            if result.verdict == Verdict::Passed && !keeps_passed_runs {
                result.record.events = Vec::new();
            }
        };
        let cases = self.cases_after_calm(&setup);
        results.extend(suite::run(&cases, Duration::from_secs(self.seconds), &setup, &on_result));

        let no_crashes = if self.mit.is_some() { "the solution has never saved its state" } else { "add --crashes" };
        Report {
            results,
            ignored: setup.ignored,
            no_crashes: (!setup.crashes).then_some(no_crashes),
            is_partial: !self.only.is_empty(),
            is_mit: self.mit.is_some(),
            is_interrupted: stop::is_interrupted(),
            saved: None,
            time: start.elapsed(),
        }
    }

    fn is_named_by_only(&self, case: &Case) -> bool {
        self.only.iter().any(|name| name == case.name)
    }

    /// The tests to run after the calm one, which is the first in [`CASES`].
    fn cases_after_calm(&self, setup: &Setup) -> Vec<Case> {
        let is_selected = |case: &Case| self.only.is_empty() || self.is_named_by_only(case);
        let can_run = |case: &Case| setup.crashes || !case.needs_crashes();
        CASES[1..].iter().copied().filter(|case| is_selected(case) && can_run(case)).collect()
    }

    /// Parses the `--field` options.
    fn dialect(&self) -> Result<Dialect, Refused> {
        let mut dialect = Dialect::default();
        for pair in &self.field {
            let (name, meaning) = pair.rsplit_once('=').unwrap_or(("", ""));
            if !name.is_empty()
                && let Some(field) = Field::named(meaning)
            {
                dialect.add(name, field);
            } else {
                let names = Field::ALL.map(|(name, _)| name);
                let all = names.join(", ");
                let advice = did_you_mean(meaning, names);
                return Err(Refused(format!(
                    "`--field {pair}` is not understood: expected NAME=MEANING, with one of the meanings {all}{advice}"
                )));
            }
        }
        Ok(dialect)
    }

    /// The command line for "Run it again". It leaves out `--only`, and the options that only affect the output.
    fn command_line(&self) -> CommandLine {
        let mut options = vec!["raft-playground test".to_string()];
        if self.crashes {
            options.push("--crashes".to_string());
        }
        if self.seconds > DEFAULT_SECONDS {
            options.push(format!("--seconds {}", self.seconds));
        }
        options.extend(self.field.iter().map(|pair| format!("--field {}", quoted(pair))));
        options.extend(self.ignore.iter().map(|rule| format!("--ignore {rule}")));
        let program = match &self.mit {
            Some(folder) => format!("--mit {}", quoted_path(folder)),
            None => self.command.iter().fold("--".to_string(), |line, word| format!("{line} {}", quoted(word))),
        };
        CommandLine { options: options.join(" "), program }
    }

    /// Saves the run that went worst. If none went wrong, it saves the last run that was kept, but only with `--save`,
    /// whose file is `requested_file`. Returns the path if it has saved a run.
    fn save_run(
        &self,
        report: &Report,
        requested_file: Option<OutputFile>,
        outputs: &mut Outputs,
    ) -> Result<Option<PathBuf>, Refused> {
        let mut to_save = report.worst();
        if to_save.is_none() && requested_file.is_some() {
            to_save = report.results.iter().rfind(|result| !result.record.events.is_empty());
        }
        let Some(result) = to_save else { return Ok(None) };
        let path = self.save.clone().unwrap_or_else(|| unused_path_for_failure(result.case.name));
        let file = match requested_file {
            Some(file) => file,
            None => outputs.file(&path)?,
        };
        file.write(&result.record.to_text())?;
        Ok(Some(path))
    }
}

/// `failed-TEST.json`, with a number if that file exists. It may hold the only run that showed a rare failure.
fn unused_path_for_failure(test: &str) -> PathBuf {
    let mut path = PathBuf::from(format!("failed-{test}.json"));
    let mut number = 1;
    while path.exists() {
        number += 1;
        path = PathBuf::from(format!("failed-{test}-{number}.json"));
    }
    path
}

/// A compiled solution of MIT's course.
struct BuiltSolution {
    program: PathBuf,
    /// It contains the program, and is deleted when this value is dropped.
    _folder: tempfile::TempDir,
}

fn build_solution(solution: &Path) -> Result<BuiltSolution, Refused> {
    let folder = tempfile::Builder::new().prefix("raft-playground-build-").tempdir().map_err(|error| {
        Refused(format!("no temporary folder can be made ({error}): set TMPDIR to a folder that can be written"))
    })?;
    let program = mit::build(solution, folder.path())?;
    Ok(BuiltSolution { program, _folder: folder })
}
