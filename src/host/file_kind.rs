//! Recognizes the files that this program reads or writes by their content, and knows what to do with each.
//!
//! The marks are few and cheap, so that they also work for a damaged file and for the start of a huge one. A valid
//! scenario or lecture is never taken for anything else. A valid history can be, since a log may have any lines, so
//! `check` asks only after its own reader has failed.

use crate::host::output::quoted;
use crate::host::program;
use crate::scenario::Scenario;
use crate::sim::INVISIBLE;

/// How many lines are searched for a setting of a scenario.
const SEARCHED_LINES: usize = 200;

/// What a file contains.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum FileKind {
    /// Also a saved run.
    Scenario,
    Lecture,
    Link,
    /// In any of the formats of `check`.
    History,
    TestRun,
    TestReport,
    Trace,
    TlaTrace,
    Events,
    MoodleQuiz,
    QtiQuiz,
    PollResults,
    RoomServerState,
    NodeState,
    OtherJson,
}

impl FileKind {
    /// The kind of a text, or of the start of one. `None` if it has no known marks.
    pub(crate) fn of(text: &str) -> Option<FileKind> {
        let is_blank = |c: char| c.is_whitespace() || INVISIBLE.contains(&c);
        let is_content = |line: &&str| !line.is_empty() && !line.starts_with('#') && !line.starts_with("```");
        let start = text.trim_start_matches(is_blank);
        let mut lines = text.lines().map(|line| line.trim_matches(is_blank)).filter(is_content).peekable();
        let starts_with_any = |marks: &[&str]| marks.iter().any(|mark| start.starts_with(mark));
        let is_list_of_objects = start.strip_prefix('[').is_some_and(|rest| rest.trim_start().starts_with('{'));

        if starts_with_any(&["raft-playground wal ", "raft-playground snapshot "]) {
            Some(FileKind::NodeState)
        } else if start.starts_with("PK\u{3}\u{4}") {
            (text.contains("imsmanifest.xml") || text.contains("quiz.xml")).then_some(FileKind::QtiQuiz)
        } else if start.starts_with('<') {
            FileKind::of_xml(text)
        } else if starts_with_any(&["http://", "https://", "#v1.e"]) && !start.contains(' ') {
            Some(FileKind::Link)
        } else if start.starts_with('{') || is_list_of_objects {
            Some(FileKind::of_objects(text))
        } else if lines.peek().is_some_and(|line| is_header_of_polls(line)) {
            Some(FileKind::PollResults)
        } else if lines.peek().is_some_and(|line| may_be_toml(line)) {
            FileKind::of_toml(text, lines)
        } else {
            text.contains(":invoke").then_some(FileKind::History)
        }
    }

    fn of_xml(text: &str) -> Option<FileKind> {
        let roots = [
            ("<quiz", FileKind::MoodleQuiz),
            ("<questestinterop", FileKind::QtiQuiz),
            ("<testsuite", FileKind::TestReport),
        ];
        roots.into_iter().find(|(root, _)| text.contains(root)).map(|(_, kind)| kind)
    }

    /// For JSON, and for the maps of EDN. The order matters, because a run or a trace quotes the fields of others.
    fn of_objects(text: &str) -> FileKind {
        let has = |fields: &[&str]| fields.iter().all(|field| text.contains(&format!("\"{field}\"")));
        if text.trim_start().starts_with('{') && has(&["raft-playground-test"]) {
            FileKind::TestRun
        } else if has(&["sha256", "state"]) {
            FileKind::RoomServerState
        } else if has(&["cause", "changed"]) {
            FileKind::Trace
        } else if has(&["nodes", "term", "allow"]) {
            FileKind::TlaTrace
        } else if has(&["kind", "who", "weight"]) {
            FileKind::Events
        } else if has(&["op", "call"]) || has(&["f", "type"]) || text.contains(":invoke") {
            FileKind::History
        } else {
            FileKind::OtherJson
        }
    }

    fn of_toml<'a>(text: &str, lines: impl Iterator<Item = &'a str>) -> Option<FileKind> {
        if Scenario::is_lecture(text) {
            return Some(FileKind::Lecture);
        }
        let is_of_scenario = |line: &str| match line.split_once('=') {
            Some((name, _)) => Scenario::has_entry(name.trim()),
            None => ["[network]", "[disk]", "[clocks]", "[given."].iter().any(|table| line.starts_with(table)),
        };
        lines.take(SEARCHED_LINES).any(is_of_scenario).then_some(FileKind::Scenario)
    }

    /// The error for the file `name` of this kind, given to a command that wants another.
    pub(crate) fn refusal(self, name: &str, wanted: FileKind) -> String {
        format!("{name}: this is {}, not {}: {}", self.description(), wanted.description(), self.advice(name))
    }

    fn description(self) -> &'static str {
        match self {
            FileKind::Scenario => "a scenario",
            FileKind::Lecture => "a lecture",
            FileKind::Link => "a link",
            FileKind::History => "a history",
            FileKind::TestRun => "a run saved by `test`",
            FileKind::TestReport => "a JUnit report",
            FileKind::Trace => "a trace from `run --trace`",
            FileKind::TlaTrace => "a trace from `run --tla`",
            FileKind::Events => "the output of `run --json` or `watch --json`",
            FileKind::MoodleQuiz => "a Moodle XML quiz",
            FileKind::QtiQuiz => "a QTI quiz",
            FileKind::PollResults => "a table of poll results",
            FileKind::RoomServerState => "a room server's state file",
            FileKind::NodeState => "a real node's data file",
            FileKind::OtherJson => "JSON",
        }
    }

    fn advice(self, name: &str) -> String {
        let program = program();
        let file = if name == "standard input" { "-".to_string() } else { quoted(name) };
        match self {
            FileKind::Scenario => {
                format!("run it with `{program} run {file}`, and add `--history OUT` to get a history for `check`")
            }
            FileKind::Lecture => format!("open it with `{program} serve {file}`, or drag it into the web app"),
            FileKind::Link => "open it in a browser, then save the run as a file".to_string(),
            FileKind::History => format!("check it with `{program} check {file}`"),
            FileKind::TestRun => format!("view it with `{program} serve {file}`"),
            FileKind::TestReport => "use `test --save FILE` to get a run that `serve` can open".to_string(),
            FileKind::Trace | FileKind::TlaTrace | FileKind::Events => {
                "use `run --save OUT` to get a run for `replay`, or `run --history OUT` to get a history for `check`"
                    .to_string()
            }
            FileKind::MoodleQuiz => "import it into Moodle's question bank".to_string(),
            FileKind::QtiQuiz => "import the zip file into Canvas or a similar system".to_string(),
            FileKind::PollResults => "open it in a spreadsheet".to_string(),
            FileKind::RoomServerState => format!("pass the whole state directory to `{program} master --state`"),
            FileKind::NodeState => format!("pass its directory to `{program} node --data` or `{program} dump`"),
            FileKind::OtherJson => format!("expected TOML, like the file that `{program} new` creates"),
        }
    }
}

/// Whether a line is a table's header or sets a name. The lines of a log have brackets and `=` too, but in other places.
fn may_be_toml(line: &str) -> bool {
    let before_comment = line.split('#').next().unwrap_or(line).trim_end();
    let is_header = before_comment.starts_with('[') && before_comment.ends_with(']');
    is_header || line.split_once('=').is_some_and(|(name, _)| !name.contains([':', '{', ',']))
}

/// A spreadsheet may have saved the file again, with other separators and with quotation marks.
fn is_header_of_polls(line: &str) -> bool {
    let columns = line.split([',', ';', '\t']).map(|column| column.trim_matches('"'));
    columns.take(3).eq(["poll", "part", "question"])
}
