//! `raft-playground test`: starts copies of a user's Raft, plays the network between them, and passes their messages to
//! `checker`.
//!
//! | file | content |
//! | --- | --- |
//! | `process.rs`, `network.rs` | one copy of the program; the messages between all of them |
//! | `packet.rs`, `steps.rs` | what a test sees of a message; what it can do and wait for |
//! | `situation.rs` | whether it has brought its situation about |
//! | `case.rs`, `calm.rs`, `directed/`, `random.rs` | what a test consists of; the tests |
//! | `timeout.rs`, `probe.rs`, `inference/`, `usual_flags.rs` | what the calm test learns about the program |
//! | `gap.rs`, `gap_search.rs`, `field_option.rs` | what it can't read; what the user says about that |
//! | `attempt.rs`, `result.rs` | one run of a test; how it ended |
//! | `liveness.rs`, `deadline.rs` | how long it waits for progress; how long it may take in all |
//! | `suite.rs`, `retry.rs`, `names.rs`, `setup.rs` | the list of tests; their repetition; what they share |
//! | `table.rs`, `status_line.rs` | the output while they run |
//! | `report.rs`, `proof.rs`, `rerun.rs`, `summary.rs` | the text at the end |
//! | `json.rs`, `junit.rs` | the same for programs |
//! | `mit.rs`, `mit/` | builds a solution of MIT's 6.5840 with the adapter in `templates/mit/`; the tests that need it |
//! | `adapters.rs` | what that adapter reports during a test |

mod adapters;
mod attempt;
mod calm;
mod case;
mod deadline;
mod directed;
mod field_option;
mod gap;
mod gap_search;
mod inference;
mod json;
mod junit;
mod liveness;
mod mit;
mod names;
mod network;
mod packet;
mod probe;
mod process;
mod proof;
mod random;
mod report;
mod rerun;
mod result;
mod retry;
mod setup;
mod situation;
mod status_line;
mod steps;
mod suite;
mod summary;
mod table;
mod timeout;
mod usual_flags;

use std::collections::BTreeSet;
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};

use clap::Args;
use clap::builder::PossibleValuesParser;

use crate::addons::tester::checker::{Dialect, Record, Rule};
use crate::host::output::{self, OutputFile, Outputs, quoted, quoted_path};
use crate::host::{amounts, stop};
use crate::sim::Refused;
use case::{CALM, Case, Need};
use names::Names;
use process::Program;
use report::{OverallVerdict, Report};
use result::TestVerdict;
use setup::{CommandLine, DEFAULT_SECONDS, Search, Setup};
use status_line::StatusLine;
use suite::{Observer, all_cases};
use table::Table;
use usual_flags::UsualFlags;

const EXAMPLES: &str = "\
Your program must speak Maelstrom's protocol: one JSON message per line on stdin and stdout. Every
message between nodes is checked against the rules in Figure 2 of the Raft paper. For a guide, see
docs/test-your-raft.md. For details, see docs/test-your-raft/reference.md.

Examples:
  raft-playground test -- python3 raft.py
  raft-playground test --crashes --seconds 60 -- ./target/debug/my-raft
  raft-playground test --mit ~/6.5840

Exit codes:
  0    all tests passed
  1    a rule was violated
  2    the result is inconclusive, or the program cannot be tested
  130  interrupted by Ctrl-C
  143  stopped by SIGTERM";

#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Test {
    /// Command that starts one node
    #[arg(value_name = "COMMAND", last = true, required_unless_present = "mit")]
    command: Vec<OsString>,
    /// Test the MIT 6.5840 lab solution in this directory
    #[arg(long, value_name = "DIR", conflicts_with = "command")]
    mit: Option<PathBuf>,
    /// Also kill and restart nodes, keeping their working directories
    #[arg(long)]
    crashes: bool,
    /// Duration of the random fault injection test, in seconds
    #[arg(long, value_name = "N", default_value_t = DEFAULT_SECONDS,
        value_parser = |text: &str| amounts::seconds(text, rerun::MAX_SECONDS))]
    seconds: u64,
    /// Run only this test, after `calm` (repeatable)
    #[arg(long, value_name = "TEST", hide_possible_values = true, value_parser = test_names())]
    only: Vec<String>,
    /// Skip this test (repeatable)
    #[arg(long, value_name = "TEST", hide_possible_values = true, value_parser = test_names())]
    skip: Vec<String>,
    /// Run the remaining tests after a failure
    #[arg(long)]
    keep_going: bool,
    /// Run each test N times, to catch intermittent failures
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..=1000))]
    repeat: Option<u32>,
    /// Specify what a message field means (pli=prevLogIndex), or which of its values means yes (Status=success:2)
    #[arg(long, value_name = "NAME=MEANING")]
    field: Vec<String>,
    /// Name of the first node [default: n1, or n0 if the program requires it]
    #[arg(long, value_name = "NAME", value_parser = ["n0", "n1"], conflicts_with = "mit")]
    first_node: Option<String>,
    /// Do not check this rule (repeatable)
    #[arg(long, value_name = "RULE", hide_possible_values = true, value_parser = Rule::ALL.map(Rule::name))]
    ignore: Vec<String>,
    /// Save the failing run to FILE, or the last run if none fails [default: failed-TEST.json, only on failure]
    #[arg(long, value_name = "FILE")]
    save: Option<PathBuf>,
    /// Write the results to FILE as JUnit XML
    #[arg(long, value_name = "FILE")]
    junit: Option<PathBuf>,
    /// Print the results as JSON
    #[arg(long)]
    json: bool,
}

impl Test {
    pub(crate) fn run(&self) -> Result<ExitCode, Refused> {
        if cfg!(not(unix)) {
            return Err(Refused("`test` needs WSL on Windows: install and run raft-playground inside WSL".into()));
        }
        let mut outputs = match &self.mit {
            Some(solution) => Outputs::new(mit::source_files(solution)),
            None => Outputs::new(&self.command),
        };
        let save = outputs.optional(&self.save)?;
        let junit = outputs.optional(&self.junit)?;
        let dialect = field_option::dialect_of(&self.field)?;
        self.check_selection()?;
        stop::catch_interrupt();

        let status_line = StatusLine::start();
        status_line.set("building the solution with Go".to_string());
        // This must live until the tests have ended, since dropping it deletes the program.
        let built = self.mit.as_deref().map(build_solution).transpose()?;
        let words = match &built {
            Some(built) => vec![built.program.clone().into_os_string()],
            None => self.command.clone(),
        };
        stop::catch_termination();
        let table = Table::new(&status_line, !self.json);
        let mut report = self.run_tests(self.setup(&words, dialect), &table, &status_line);
        let last_passed_run = table.into_last_passed_run();
        drop(status_line);

        // The finding matters more than its file, so a failure to save doesn't stop the report.
        match self.save_run(&report, last_passed_run.as_ref(), save, &mut outputs) {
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
        match (report.verdict(), report.interruption) {
            (OverallVerdict::Failed, _) => Ok(ExitCode::from(1)),
            (OverallVerdict::Passed, _) if junit_error.is_none() => Ok(ExitCode::SUCCESS),
            (_, Some(signal)) => Ok(signal.exit_code()),
            _ => match report.why_unusable() {
                Some(why) => Err(Refused(why.to_string())),
                None => Ok(ExitCode::from(2)),
            },
        }
    }

    /// What is known before the calm test. `words` is the command that starts a node.
    fn setup(&self, words: &[OsString], dialect: Dialect) -> Setup {
        let is_mit = self.mit.is_some();
        let fixed_first_number = match self.first_node.as_deref() {
            Some("n0") => Some(0),
            Some(_) => Some(1),
            // The adapter takes any names.
            None => is_mit.then_some(1),
        };
        Setup {
            program: Program::new(words),
            command: self.command_line(),
            name: words[0].to_string_lossy().into_owned(),
            is_mit,
            names: Names::new(fixed_first_number),
            dialect,
            inference: None,
            gaps: Vec::new(),
            usual_flags: UsualFlags::default(),
            ignored: self.ignored_rules(),
            ignores_commit_index: false,
            crashes: self.crashes,
            // A guess, until the calm test has measured it.
            timeout: Duration::from_millis(500),
            is_decided: Arc::default(),
        }
    }

    fn ignored_rules(&self) -> BTreeSet<Rule> {
        Rule::ALL.into_iter().filter(|rule| self.ignore.iter().any(|name| name == rule.name())).collect()
    }

    /// Runs the calm test and then all other selected ones.
    fn run_tests(&self, mut setup: Setup, table: &Table<'_>, status_line: &StatusLine) -> Report {
        let start = Instant::now();
        status_line.set("running calm, which learns the program's messages and timing".to_string());
        let mut results = suite::run_calm(&mut setup);
        let calm = results.last().expect("the calm test has run");
        let unused_fields = field_option::unused_in(&calm.record, &self.field);
        // This cancels the other tests at their start, and they are listed as not run.
        let is_decided = calm.stops_every_test() || (calm.verdict == TestVerdict::Failed && !self.keep_going);
        setup.is_decided.store(is_decided, Ordering::Relaxed);
        // Crashes don't need `--crashes` if an MIT solution persists its state, or if `--only` names a crash test.
        let solution_persists = setup.is_mit && calm.observed.has_persisted;
        let names_crash_test = self.named_by_only().any(|case| case.needs.contains(&Need::Crashes));
        setup.crashes |= solution_persists || names_crash_test;

        for clause in setup.inferred() {
            table.print(&format!("Inferred from the calm test: {}.", proof::one_line(&clause)));
        }
        results.iter_mut().for_each(|result| table.on_end(result));
        let cases = self.cases_after_calm(&setup);
        table.expect(cases.len());
        results.extend(suite::run(&cases, self.keep_going, &setup, table));

        status_line.set("checking whether the finding shows in every run".to_string());
        // The old flag stays set, for any attempt that has been abandoned and may yet wake up.
        setup.is_decided = Arc::default();
        rerun::choose_commands(&mut results, &setup);
        Report {
            results,
            setup,
            ignored_by_user: self.ignored_rules(),
            left_out: self.left_out(),
            only: self.only.clone(),
            unused_fields,
            keeps_going: self.keep_going,
            interruption: stop::interruption(),
            saved: None,
            time: start.elapsed(),
        }
    }

    fn named_by_only(&self) -> impl Iterator<Item = Case> {
        all_cases().into_iter().filter(|case| self.only.iter().any(|name| name == case.name))
    }

    /// Rejects a use of `--only` and `--skip` that can't be followed.
    fn check_selection(&self) -> Result<(), Refused> {
        if self.skip.iter().any(|name| name == CALM.name) {
            return Err(Refused("cannot skip `calm`: the other tests depend on its measurements".into()));
        }
        for Case { name, needs, .. } in self.named_by_only() {
            if self.skip.iter().any(|skipped| skipped == name) {
                return Err(Refused(format!("`{name}` is passed to both --only and --skip: remove one of them")));
            }
            if needs.contains(&Need::Adapter) && self.mit.is_none() {
                return Err(Refused(format!(
                    "the test `{name}` works only with MIT 6.5840 solutions, so it needs `--mit DIR`"
                )));
            }
        }
        Ok(())
    }

    /// The runs that follow the first one of the calm test.
    fn cases_after_calm(&self, setup: &Setup) -> Vec<Case> {
        let mut cases = if self.only.is_empty() { all_cases() } else { self.named_by_only().collect() };
        cases.retain(|case| !self.skip.iter().any(|name| name == case.name));
        cases.retain(|case| setup.crashes || !case.needs.contains(&Need::Crashes));
        cases.retain(|case| setup.is_mit || !case.needs.contains(&Need::Adapter));

        let time = Duration::from_secs(self.seconds);
        let once: Vec<Case> = cases.iter().flat_map(|case| case.rounds(time, setup.timeout)).collect();
        let mut runs = once.repeat(self.repeat.unwrap_or(1) as usize);
        if runs.first().is_some_and(Case::is_calm) {
            runs.remove(0);
        }
        runs
    }

    /// The tests that the options leave out, for the report.
    fn left_out(&self) -> Vec<String> {
        if !self.only.is_empty() {
            return vec!["the other tests (--only)".to_string()];
        }
        let mut tests: Vec<String> = self.skip.iter().map(|name| format!("the test {name} (--skip)")).collect();
        if self.seconds == 0 {
            tests.push("the test random (--seconds 0)".to_string());
        }
        tests
    }

    /// The command line for "Run it again". It leaves out the options that choose tests or only affect the output.
    fn command_line(&self) -> CommandLine {
        let mut options = vec!["raft-playground test".to_string()];
        if self.crashes {
            options.push("--crashes".to_string());
        }
        options.extend(self.field.iter().map(|pair| format!("--field {}", quoted(pair))));
        options.extend(self.first_node.iter().map(|name| format!("--first-node {name}")));
        options.extend(self.ignore.iter().map(|rule| format!("--ignore {rule}")));
        let program = match &self.mit {
            Some(folder) => format!("--mit {}", quoted_path(folder)),
            None => self.command.iter().fold("--".to_string(), |line, word| format!("{line} {}", quoted(word))),
        };
        let search = Search { seconds: self.seconds, repeat: self.repeat };
        CommandLine { options: options.join(" "), search, program }
    }

    /// Saves the run that went worst. If none went wrong, it saves the last one that passed, but only with `--save`,
    /// whose file is `requested_file`. Returns the path if it has saved a run.
    fn save_run(
        &self,
        report: &Report,
        last_passed_run: Option<&Record>,
        requested_file: Option<OutputFile>,
        outputs: &mut Outputs,
    ) -> Result<Option<PathBuf>, Refused> {
        let mut to_save = report.worst().map(|result| &result.record);
        if to_save.is_none() && requested_file.is_some() {
            let cut_short = report.results.iter().map(|result| &result.record).rfind(|run| !run.events.is_empty());
            to_save = last_passed_run.or(cut_short);
        }
        let Some(run) = to_save else { return Ok(None) };
        let unused_path = || output::unused_path(Path::new(""), &format!("failed-{}", run.test), "json");
        let path = self.save.clone().unwrap_or_else(unused_path);
        let file = match requested_file {
            Some(file) => file,
            None => outputs.file(&path)?,
        };
        file.write(&run.to_text())?;
        Ok(Some(path))
    }
}

fn test_names() -> PossibleValuesParser {
    PossibleValuesParser::new(all_cases().iter().map(|case| case.name))
}

/// A compiled solution of MIT's course.
struct BuiltSolution {
    program: PathBuf,
    /// It contains the program, and is deleted when this value is dropped.
    _folder: tempfile::TempDir,
}

fn build_solution(solution: &Path) -> Result<BuiltSolution, Refused> {
    let folder = tempfile::Builder::new().prefix("raft-playground-build-").tempdir().map_err(|error| {
        Refused(format!("cannot create a temporary directory ({error}): set TMPDIR to a writable directory"))
    })?;
    let program = mit::build(solution, folder.path())?;
    Ok(BuiltSolution { program, _folder: folder })
}

#[cfg(all(test, target_os = "linux"))]
mod tests {
    use clap::FromArgMatches;

    use super::*;

    #[test]
    fn an_attempt_that_has_reached_its_deadline_is_inconclusive() {
        let matches = Test::augment_args(clap::Command::new("test")).get_matches_from(["test", "--", "sleep", "600"]);
        let test = Test::from_arg_matches(&matches).unwrap();
        let setup = test.setup(&test.command, Dialect::default());
        let long_ago = Instant::now() - Duration::from_secs(61);
        let deadline = deadline::Deadline::new(long_ago, Duration::ZERO, Duration::ZERO);

        let result = attempt::run(CALM, &setup, 1, setup::Patience::Short, deadline);
        assert!(result.verdict == TestVerdict::TimedOut, "{:?}", result.reason());
        assert!(result.line().starts_with("inconclusive calm"));
    }
}
