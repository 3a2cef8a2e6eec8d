//! Compares whole answers with the transcripts in `tests/golden/why/`. This test owns their English answers, and
//! `www/test/why-transcripts.test.js` the German ones.
//!
//! To add a transcript, write a file like this, and run both tests with `ACCEPT_GOLDEN=1` to fill in the answers:
//!
//! ```text
//! A leader that is paused is called so, and must not be said to have crashed.
//!
//! === scenario
//! num_nodes = 3
//! script = '''
//! timeout n1
//! at 200ms pause n1
//! '''
//!
//! === why leader
//!
//! === why node n2 --at 100ms
//! ```
//!
//! The first sentence says what the answers must and must not say, so read it before you accept a change. A question is
//! about the end of the run unless it has `--at`. To use an existing scenario, name it instead:
//! `=== scenario tests/scenarios/partition.toml`. For the files in `causes/`, another test also replays and checks
//! every experiment.

use std::fs;
use std::path::{Path, PathBuf};

use raft_playground::internals::methods::*;
use raft_playground::playground::Playground;
use raft_playground::playground::explain::Explained;
use raft_playground::scenario::{Failure, Scenario};

use super::shipped_run;
use crate::common::cli::output_of;
use crate::common::clusters::start;
use crate::common::sources::read_files;

const ACCEPT: &str = "ACCEPT_GOLDEN=1 cargo test --test native why::transcripts";

const SCENARIO: &str = "\n=== scenario";
const QUESTION: &str = "\n=== why ";
const ENGLISH: &str = "\n--- English\n";
const GERMAN: &str = "\n--- German\n";

fn in_project(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(path)
}

/// One situation, and the recorded answers about it.
pub(super) struct Transcript {
    pub(super) path: String,
    /// All before the first question: the description and the scenario.
    head: String,
    pub(super) questions: Vec<Question>,
}

pub(super) struct Question {
    /// As for `raft-playground why`: `entry n2 1` or `leader --at 250ms#312`.
    arguments: String,
    english: String,
    german: Option<String>,
}

impl Question {
    fn parse(section: &str) -> Question {
        let (rest, german) = match section.split_once(GERMAN) {
            Some((rest, german)) => (rest, Some(german.to_string())),
            None => (section, None),
        };
        let (arguments, english) = rest.split_once(ENGLISH).unwrap_or((rest, ""));
        Question { arguments: arguments.trim().to_string(), english: english.to_string(), german }
    }

    /// The question without its moment.
    pub(super) fn text(&self) -> &str {
        self.arguments.split_once(" --at ").map_or(&self.arguments, |(text, _)| text)
    }

    fn moment(&self) -> Option<&str> {
        self.arguments.split_once(" --at ").map(|(_, moment)| moment)
    }
}

impl Transcript {
    /// All transcripts in a folder of the project and its subfolders.
    pub(super) fn read_all(folder: &str) -> Vec<Transcript> {
        let files = read_files(folder, ".txt");
        assert!(!files.is_empty(), "{folder} has no transcripts");
        files.iter().map(|(name, text)| Transcript::parse(format!("{folder}/{name}"), text)).collect()
    }

    fn parse(path: String, text: &str) -> Transcript {
        let mut sections = text.split(QUESTION);
        let head = sections.next().unwrap_or_default().to_string();
        let questions: Vec<Question> = sections.map(Question::parse).collect();
        assert!(!questions.is_empty(), "{path} has no question: add a line such as `=== why leader`");
        Transcript { path, head, questions }
    }

    fn write(&self) {
        let mut text = self.head.clone();
        for Question { arguments, english, german } in &self.questions {
            text += &format!("{QUESTION}{arguments}\n{ENGLISH}{english}");
            if let Some(german) = german {
                text += &format!("{GERMAN}{german}");
            }
        }
        fs::write(in_project(&self.path), text).expect("the file can be written");
    }

    fn scenario(&self) -> Scenario {
        let path = &self.path;
        let Some((_, section)) = self.head.split_once(SCENARIO) else {
            panic!("{path} must begin with a description, followed by a line `=== scenario`");
        };
        let (file, inline) = section.split_once('\n').unwrap_or((section, ""));
        let text = match file.trim() {
            "" => inline.to_string(),
            file => fs::read_to_string(in_project(file)).unwrap_or_else(|error| panic!("{path}: {file}: {error}")),
        };
        Scenario::parse(&text).unwrap_or_else(|error| panic!("{path}: in its scenario, {error}"))
    }

    /// The run at the moment of a question. It may break a guarantee, but its expectations must hold.
    pub(super) fn run_for(&self, question: &Question) -> Playground {
        let path = &self.path;
        let mut run = start(&self.scenario());
        match run.play(&mut |_| ()) {
            Ok(()) | Err(Failure::Broken { .. }) => {}
            Err(failure) => panic!("{path}: {failure}"),
        }
        let mut run = run.into_cluster();
        if let Some(text) = question.moment() {
            let moment = text.parse().unwrap_or_else(|why| panic!("{path}: {why}"));
            run.seek_moment(moment).unwrap_or_else(|why| panic!("{path}: {why}"));
            // A seek accepts any time with a step number, so a changed run would move the question unnoticed.
            let reached = run.exact_moment();
            assert_eq!(reached.at, moment.at, "{path}: the run has no moment {text}, but {reached}");
        }
        run
    }

    fn english_answer(&self, question: &Question) -> String {
        let answer = self.run_for(question).explain(question.text());
        let answer = answer.unwrap_or_else(|why| panic!("{}: {}: {why}", self.path, question.arguments));
        format!("Subject: {}\n{}", answer.subject.kind, printed(&answer))
    }
}

/// An answer as `raft-playground why` prints it. Starting the CLI instead would compute each answer twice, because only
/// its JSON has the subject.
fn printed(Explained { answer, details_from, .. }: &Explained) -> String {
    let cited = |section: &str| if section.is_empty() { String::new() } else { format!("  ({section})") };
    let mut text = format!("{}, at {}:\n\n", answer.question, answer.moment);
    for (index, reason) in answer.reasons.iter().enumerate() {
        if index == *details_from {
            text += "\nDetails:\n\n";
        }
        text += &format!("  {}{}\n", reason.text, cited(reason.section));
    }
    let chain = &answer.past.chain;
    if !chain.is_empty() {
        text += "\nWhat led to this:\n\n";
    }
    let width = chain.iter().map(|link| link.moment.len()).max().unwrap_or(0);
    for link in chain {
        let message = link.message.map(|id| format!("  [{id}]")).unwrap_or_default();
        text += &format!("  {:width$}  {}{}{message}\n", link.moment, link.text, cited(link.section));
    }
    text
}

/// The lines from the first difference to the last, marked as in a diff.
fn difference(recorded: &str, current: &str) -> String {
    let mut recorded: &[&str] = &recorded.split('\n').collect::<Vec<_>>();
    let mut current: &[&str] = &current.split('\n').collect::<Vec<_>>();
    while !recorded.is_empty() && recorded.first() == current.first() {
        recorded = &recorded[1..];
        current = &current[1..];
    }
    while !recorded.is_empty() && recorded.last() == current.last() {
        recorded = &recorded[..recorded.len() - 1];
        current = &current[..current.len() - 1];
    }
    let removed = recorded.iter().map(|line| format!("-{line}\n"));
    let added = current.iter().map(|line| format!("+{line}\n"));
    removed.chain(added).collect()
}

#[test]
fn every_english_answer_equals_its_transcript() {
    let accepts = std::env::var_os("ACCEPT_GOLDEN").is_some();
    let mut differences = Vec::new();
    for mut transcript in Transcript::read_all("tests/golden/why") {
        let answers: Vec<String> = transcript.questions.iter().map(|it| transcript.english_answer(it)).collect();
        let mut has_changed = false;
        for (question, answer) in transcript.questions.iter_mut().zip(answers) {
            if question.english != answer {
                let lines = difference(&question.english, &answer);
                differences.push(format!("{}: why {}\n{lines}", transcript.path, question.arguments));
                question.english = answer;
                has_changed = true;
            }
        }
        if accepts && has_changed {
            transcript.write();
        }
    }
    assert!(
        accepts || differences.is_empty(),
        "{}\nAnswers that differ: {}. If you intended this, accept them: {ACCEPT}",
        differences.join("\n"),
        differences.len()
    );
}

#[test]
fn transcripts_show_an_answer_as_the_cli_prints_it() {
    let text = printed(&shipped_run("wiped_disk").explain("violation").expect("an answer"));
    assert!(text.contains("Details:") && text.contains("What led to this:"), "the sample lacks a part:\n{text}");
    assert_eq!(text, output_of(&["why", "wiped_disk", "violation"]));
}
