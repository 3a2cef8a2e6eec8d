//! `raft-playground exercise`: prints an exercise, exports many as a quiz, or checks them.

use std::path::PathBuf;
use std::process::ExitCode;

use rayon::prelude::*;

use crate::exercise::export::{Pool, moodle, qti};
use crate::exercise::{AnswerForm, AnyExercise, AnyKind, AnyQuestion, ExerciseKind, ExerciseNode, MAX_LEVEL, solver};
use crate::host::output::Outputs;
use crate::sim::Refused;
use clap::{ArgGroup, Args};

/// The most exercises of one kind and level that `--check` solves.
const MAX_CHECKED: i64 = 100_000;
/// The most questions in an export, which is built in memory.
const MAX_EXPORTED: usize = 20_000;

const EXAMPLES: &str = "\
Kinds:
  availability    which clients have to wait?
  split-vote      which server wins an election, or does none?
  legal-log       which logs can a node have?
  who-can-win     which nodes can win the next election?
  commit-index    how far can a leader commit?
  make-it-happen  what makes this happen?
  what-next       what does a follower do with a message?
  coexist         which logs can exist at the same time?
  order-steps     in which order did this happen?
  safe-to-apply   which entries can no later leader lack?
  broken-rule     which mistake explains what a node does?
  linearizable    which answers can a client get?
  safe-read       may this read be answered now?
  retry           what happens to a request that is in the log twice?
  snapshot        who needs a snapshot, and what does it replace?
  quorum          which groups decide while the members change?
  protocols       which protocols still serve this client?

Examples:
  raft-playground exercise who-can-win --level 2 --seed 7
  raft-playground exercise who-can-win --level 2 --seed 7 --answer
  raft-playground exercise who-can-win --level 2 --seed 52000 --count 200 --moodle quiz.xml
  raft-playground exercise legal-log commit-index --level 1,2 --seed 52000 --qti quiz.zip

An export without a kind has all kinds. Choose a seed that your students do not know.";

#[derive(Args)]
#[command(after_help = EXAMPLES)]
#[command(group = ArgGroup::new("export").multiple(true).conflicts_with_all(["answer", "json", "check"]))]
pub(crate) struct ExerciseCommand {
    /// The kind, or several for an export; see below [default: depends on the seed]
    #[arg(value_name = "KIND")]
    kinds: Vec<AnyKind>,
    /// The difficulty, from 1 to 3, or several for an export, such as 1,2
    #[arg(long, value_name = "N", default_value = "1", value_delimiter = ',')]
    #[arg(value_parser = clap::value_parser!(u8).range(1..=i64::from(MAX_LEVEL)))]
    level: Vec<u8>,
    /// Make the exercise from this number; an export starts with it
    #[arg(long, value_name = "N", default_value_t = 1)]
    seed: u32,
    /// Also print the right answer, with reasons
    #[arg(long)]
    answer: bool,
    /// Print one JSON object
    #[arg(long)]
    json: bool,
    /// Export variants with their answers as Moodle XML
    #[arg(long, value_name = "FILE", group = "export")]
    moodle: Option<PathBuf>,
    /// Export variants with their answers as a zip file of QTI 1.2, for Canvas
    #[arg(long, value_name = "FILE", group = "export")]
    qti: Option<PathBuf>,
    /// Export so many different variants of each kind and level
    #[arg(long, value_name = "N", default_value_t = 30, requires = "export", conflicts_with_all = ["answer", "json", "check"])]
    count: usize,
    /// Solve so many exercises of each kind and level in another way, and compare the answers
    #[arg(long, value_name = "COUNT", conflicts_with_all = ["level", "seed", "answer", "json"])]
    #[arg(value_parser = clap::value_parser!(u32).range(..=MAX_CHECKED))]
    check: Option<u32>,
}

impl ExerciseCommand {
    pub(crate) fn run(&self) -> Result<ExitCode, Refused> {
        if let Some(count) = self.check {
            return Ok(check(self.kinds_or_all(), count));
        }
        if self.moodle.is_some() || self.qti.is_some() {
            return self.export().map(|()| ExitCode::SUCCESS);
        }
        if self.kinds.len() > 1 || self.level.len() > 1 {
            let advice = "expected one of each, or --moodle FILE or --qti FILE";
            return Err(Refused(format!("only an export can have several kinds or levels: {advice}")));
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
        let most = MAX_EXPORTED / wanted.len();
        if !(1..=most).contains(&count) {
            return Err(Refused(format!(
                "`--count {count}` is not possible: expected 1 to {most} variants of each kind and level, \
                 since an export has at most {MAX_EXPORTED} questions"
            )));
        }
        let mut outputs = Outputs::default();
        let moodle_file = outputs.optional(&self.moodle)?;
        let qti_file = outputs.optional(&self.qti)?;
        if let Some(path) = &self.qti
            && qti_file.as_ref().is_some_and(|file| !file.is_regular())
        {
            let name = path.display();
            return Err(Refused(format!("`--qti {name}` names no regular file: expected a name such as quiz.zip")));
        }

        let generate = |(kind, level)| Pool::generate(kind, level, self.seed, count);
        let pools: Vec<Pool> = wanted.into_par_iter().map(generate).collect();
        if let Some(file) = moodle_file {
            file.write(&moodle::xml(&pools))?;
        }
        if let Some(file) = qti_file {
            file.write_bytes(&qti::zip(&pools))?;
        }
        for Pool { name, variants, last_seed } in &pools {
            let found = variants.len();
            let first_seed = self.seed;
            let only = if found < count { format!("only {found} of {count}") } else { found.to_string() };
            let noun = if count == 1 { "variant" } else { "different variants" };
            println!("{name}: {only} {noun} from the seeds {first_seed} to {last_seed}");
        }
        Ok(())
    }
}

/// Checks exercises on all cores, and prints a line for each kind.
fn check(kinds: Vec<AnyKind>, count: u32) -> ExitCode {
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
    let wrong = kinds.into_par_iter().filter(|kind| !is_right(*kind)).count();
    ExitCode::from(u8::from(wrong > 0))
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
