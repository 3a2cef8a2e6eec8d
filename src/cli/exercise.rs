//! `raft-playground exercise`: prints an exercise, exports many as a quiz, or checks them.

use std::path::PathBuf;
use std::process::ExitCode;

use rayon::prelude::*;

use super::exercise_report::{DEFAULT_COUNT, Report};
use crate::exercise::export::{Grader, Pool, moodle, qti};
use crate::exercise::{AnswerForm, AnyExercise, AnyKind, AnyQuestion, ExerciseKind, ExerciseNode, MAX_LEVEL, solver};
use crate::host::output::Outputs;
use crate::host::{cores, memory};
use crate::sim::Refused;
use clap::{ArgGroup, Args};

/// The most exercises of one kind and level that `--check` solves.
const MAX_CHECKED: i64 = 100_000;
/// The most questions in an export, which is built in memory.
const MAX_EXPORTED: usize = 20_000;

const EXAMPLES: &str = "\
Kinds:
  availability    which clients have to wait?
  split-vote      which server wins the election, if any?
  legal-log       which logs can a server have?
  who-can-win     which servers can win the next election?
  commit-index    how far can the leader commit?
  make-it-happen  what would cause this outcome?
  what-next       what does a follower do with this message?
  coexist         which logs can exist at the same time?
  order-steps     in what order did these events happen?
  safe-to-apply   which entries must every future leader have?
  broken-rule     which bug explains this server's behavior?
  linearizable    which responses can a client get?
  safe-read       is it safe to serve this read now?
  retry           what happens to a request that is in the log twice?
  snapshot        who needs a snapshot, and what does it replace?
  quorum          which groups form a quorum during a membership change?
  protocols       which protocols can still serve this client?

Examples:
  raft-playground exercise who-can-win --level 2 --seed 7
  raft-playground exercise who-can-win --level 2 --seed 7 --answer
  raft-playground exercise who-can-win --level 2 --seed 52000 --count 200 --moodle quiz.xml
  raft-playground exercise legal-log commit-index --level 1,2 --seed 52000 --qti quiz.zip

An export includes every kind unless you name some. It picks variants so that students gain
nothing by always selecting the same positions, and it warns you when that is not possible.
Choose a seed that your students do not know.";

#[derive(Args)]
#[command(after_help = EXAMPLES)]
#[command(group = ArgGroup::new("export").multiple(true).conflicts_with_all(["answer", "json", "check"]))]
pub(crate) struct ExerciseCommand {
    /// Kind of exercise, listed below (an export can take several) [default: chosen by the seed]
    #[arg(value_name = "KIND")]
    kinds: Vec<AnyKind>,
    /// Difficulty from 1 to 3 (an export can take a list, such as 1,2)
    #[arg(long, value_name = "N", default_value = "1", value_delimiter = ',')]
    #[arg(value_parser = clap::value_parser!(u8).range(1..=i64::from(MAX_LEVEL)))]
    level: Vec<u8>,
    /// Random seed, or the first seed of an export
    #[arg(long, value_name = "N", default_value_t = 1)]
    seed: u32,
    /// Include the correct answer and its explanation
    #[arg(long)]
    answer: bool,
    /// Print the exercise as a JSON object
    #[arg(long)]
    json: bool,
    /// Export a quiz with answers as Moodle XML
    #[arg(long, value_name = "FILE", group = "export")]
    moodle: Option<PathBuf>,
    /// Export a quiz with answers as a QTI 1.2 zip file, for Canvas
    #[arg(long, value_name = "FILE", group = "export")]
    qti: Option<PathBuf>,
    /// Number of variants to export per kind and level
    #[arg(long, value_name = "N", default_value_t = DEFAULT_COUNT, requires = "export", conflicts_with_all = ["answer", "json", "check"])]
    count: usize,
    /// Verify COUNT exercises per kind and level with a second solver
    #[arg(long, value_name = "COUNT", conflicts_with_all = ["level", "seed", "answer", "json"])]
    #[arg(value_parser = clap::value_parser!(u32).range(1..=MAX_CHECKED))]
    check: Option<u32>,
}

impl ExerciseCommand {
    pub(crate) fn run(&self) -> Result<ExitCode, Refused> {
        if let Some(count) = self.check {
            return check(self.kinds_or_all(), count);
        }
        if self.moodle.is_some() || self.qti.is_some() {
            return self.export().map(|()| ExitCode::SUCCESS);
        }
        if self.kinds.len() > 1 || self.level.len() > 1 {
            let advice = "choose one of each, or export with --moodle FILE or --qti FILE";
            return Err(Refused(format!("cannot print more than one kind or level: {advice}")));
        }
        // A seed without a kind keeps its exercise, so it chooses only among the first kinds.
        let place = usize::try_from(self.seed).map_or(0, |seed| seed % ExerciseKind::ALL.len());
        let kind = self.kinds.first().copied().or_else(|| AnyKind::all().nth(place)).expect("the place of a kind");
        let exercise = kind.generate(self.seed, self.level[0]);
        if self.json {
            println!("{}", serde_json::json!(exercise));
            return Ok(ExitCode::SUCCESS);
        }
        print!("{}", text(&exercise.question));
        if self.answer {
            print!("{}", answer_text(&exercise.question));
        } else {
            let AnyExercise { kind, seed, level, .. } = exercise;
            println!("\nAnswer: raft-playground exercise {kind} --level {level} --seed {seed} --answer");
        }
        Ok(ExitCode::SUCCESS)
    }

    /// Each kind once, in the order of the lessons.
    fn kinds_or_all(&self) -> Vec<AnyKind> {
        AnyKind::all().filter(|kind| self.kinds.is_empty() || self.kinds.contains(kind)).collect()
    }

    fn export(&self) -> Result<(), Refused> {
        let levels = (1..=MAX_LEVEL).filter(|level| self.level.contains(level));
        let with_levels = |kind| levels.clone().map(move |level| (kind, level));
        let wanted: Vec<(AnyKind, u8)> = self.kinds_or_all().into_iter().flat_map(with_levels).collect();
        let count = self.count;
        let max_count = MAX_EXPORTED / wanted.len();
        if !(1..=max_count).contains(&count) {
            return Err(Refused(format!(
                "invalid `--count {count}`: expected 1 to {max_count} variants per kind and level, \
                 because an export is limited to {MAX_EXPORTED} questions"
            )));
        }
        let mut outputs = Outputs::default();
        let moodle_file = outputs.optional(&self.moodle)?;
        let qti_file = outputs.optional(&self.qti)?;
        if let Some(path) = &self.qti
            && qti_file.as_ref().is_some_and(|file| !file.is_regular())
        {
            let name = path.display();
            return Err(Refused(format!("invalid `--qti {name}`: expected a regular file, such as quiz.zip")));
        }

        let generate = |&(kind, level): &(AnyKind, u8)| Pool::generate(kind, level, self.seed, count);
        let pools: Vec<Pool> = thread_pool()?.install(|| wanted.par_iter().map(generate).collect());
        let mut graders = Vec::new();
        if let Some(mut file) = moodle_file {
            moodle::write_xml(&pools, |text| file.append(text));
            file.finish()?;
            graders.push(Grader::Moodle);
        }
        if let Some(file) = qti_file {
            file.write_bytes(&qti::zip(&pools))?;
            graders.push(Grader::Canvas);
        }

        let report = Report { first_seed: self.seed, count, graders };
        for pool in &pools {
            report.print_pool(pool);
        }
        // The warnings come last, so that they do not scroll away.
        for pool in &pools {
            report.warn_if_guessable(pool);
        }
        Ok(())
    }
}

/// Checks exercises on all cores, and prints a line for each kind.
fn check(kinds: Vec<AnyKind>, count: u32) -> Result<ExitCode, Refused> {
    let is_right = |kind: AnyKind| match solver::check_any_kind(kind, count) {
        Ok(()) => {
            println!("{kind}: {count} exercises on each of {MAX_LEVEL} levels have the right answer");
            true
        }
        Err(problem) => {
            println!("{problem}");
            false
        }
    };
    // `all` would stop at the first problem.
    let wrong = thread_pool()?.install(|| kinds.into_par_iter().filter(|kind| !is_right(*kind)).count());
    Ok(ExitCode::from(u8::from(wrong > 0)))
}

/// A thread for each core, as far as `ulimit` leaves room for them.
fn thread_pool() -> Result<rayon::ThreadPool, Refused> {
    let pool = rayon::ThreadPoolBuilder::new().num_threads(memory::usable_threads(cores())).build();
    pool.map_err(|error| Refused(format!("cannot start worker threads: {error}")))
}

/// The exercise without its answer.
fn text(question: &AnyQuestion) -> String {
    let mut text = format!("{}\n", question.text);
    let mut add = |title: &str, lines: Vec<String>| {
        if !lines.is_empty() {
            text += &format!(
                "\n{title}{}\n",
                lines.iter().map(|line| format!("  {line}\n")).collect::<String>().trim_end()
            );
        }
    };
    add("", question.nodes.iter().map(node_text).collect());
    add("", (1..).zip(&question.events).map(|(number, event)| format!("{number}. {event}")).collect());
    let request = |request: &crate::exercise::ExerciseRequest| {
        let answer = if request.answer.is_empty() { "?" } else { &request.answer };
        let start = request.start;
        let end = request.end;
        format!("{}  from {start:>2} to {end:>2}  {:10}  {answer}", request.client, request.command)
    };
    add("", question.requests.iter().map(request).collect());
    if matches!(question.form, AnswerForm::One | AnswerForm::Several) {
        let title = if question.form == AnswerForm::One { "Choose one:\n" } else { "Choose all that are right:\n" };
        add(title, question.choices.iter().map(|choice| choice.id.clone()).collect());
    }
    text
}

/// `n2  1 1 3  matchIndex 2`.
fn node_text(node: &ExerciseNode) -> String {
    let entry = |term: &u64| if *term == 0 { "-".to_string() } else { term.to_string() };
    let log: Vec<String> = node.log.iter().map(entry).collect();
    let mut text = format!("{:3} {:16}", node.name, log.join(" "));
    if let Some(term) = node.term {
        text += &format!("{} term {term}", if node.is_leader { "leads" } else { "in" });
    }
    if let Some(index) = node.match_index {
        text += &format!("matchIndex {index}");
    }
    text += if node.is_down { "down" } else { "" };
    text.trim_end().to_string()
}

/// The right answer, and a reason for each choice.
fn answer_text(question: &AnyQuestion) -> String {
    let line = |choice: &crate::scenario::Choice| {
        let verdict = if choice.is_right { "right" } else { "wrong" };
        format!("  {verdict}  {}\n         {}\n", choice.id, choice.reason)
    };
    let answer = question.answer();
    let separator = if answer.iter().any(|id| id.contains(',')) { " / " } else { ", " };
    format!("\nAnswer: {}\n{}", answer.join(separator), question.choices.iter().map(line).collect::<String>())
}
