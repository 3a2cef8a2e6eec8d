//! The result of all tests, and the account of each one that did not pass.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::time::Duration;

use super::gap::Gap;
use super::proof::{indented, one_line, proof};
use super::result::{TestResult, TestVerdict};
use super::setup::Setup;
use crate::addons::tester::checker::{Rule, RuleFinding};
use crate::host::output::quoted_path;
use crate::host::stop::Signal;

pub(super) struct Report {
    pub(super) results: Vec<TestResult>,
    pub(super) setup: Setup,
    /// The rules that the user has turned off.
    pub(super) ignored_by_user: BTreeSet<Rule>,
    /// The tests that the user has left out, in words.
    pub(super) left_out: Vec<String>,
    /// The tests that the user has named with `--only`.
    pub(super) only: Vec<String>,
    /// The `--field` options that matched nothing in the calm test.
    pub(super) unused_fields: Vec<String>,
    pub(super) keeps_going: bool,
    pub(super) interruption: Option<Signal>,
    pub(super) saved: Option<PathBuf>,
    pub(super) time: Duration,
}

/// The verdict on all tests together.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum OverallVerdict {
    /// Every test passed.
    Passed,
    /// A rule is certainly broken.
    Failed,
    Inconclusive,
}

impl OverallVerdict {
    /// The value of `verdict` in the JSON output.
    pub(super) fn name(self) -> &'static str {
        match self {
            OverallVerdict::Passed => "passed",
            OverallVerdict::Failed => "failed",
            OverallVerdict::Inconclusive => "inconclusive",
        }
    }
}

impl TestVerdict {
    fn label(&self) -> &'static str {
        match self {
            TestVerdict::Passed => "passed",
            TestVerdict::Failed => "failed",
            TestVerdict::Question(_) => "question",
            TestVerdict::Missed(_) | TestVerdict::TimedOut | TestVerdict::Unusable(_) => "inconclusive",
            TestVerdict::NotJudged(_) => "not judged",
            TestVerdict::NotRun => "not run",
        }
    }
}

impl TestResult {
    /// Why it has not passed.
    pub(super) fn reason(&self) -> Option<String> {
        match &self.verdict {
            TestVerdict::Passed => None,
            TestVerdict::Failed | TestVerdict::Question(_) => self.finding().map(|finding| finding.text.clone()),
            TestVerdict::Missed(what) => Some(format!("In {} attempts it waited in vain for {what}.", self.attempts)),
            TestVerdict::TimedOut => {
                Some(format!("It had not ended after {} s, and was stopped.", self.time.as_secs()))
            }
            TestVerdict::Unusable(why) | TestVerdict::NotJudged(why) => Some(why.clone()),
            TestVerdict::NotRun => Some("The tests ended before this one did.".to_string()),
        }
    }

    /// Its line in the table that is printed while the tests run.
    pub(super) fn line(&self) -> String {
        let case = self.case;
        let verdict = self.verdict.label();
        let time = seconds(self.time);
        let nodes = if case.is_random() { format!(", {} nodes", self.record.nodes.len()) } else { String::new() };
        let again = if self.attempts > 1 { format!(" (attempt {})", self.attempts) } else { String::new() };
        let about = if let TestVerdict::NotJudged(why) = &self.verdict { why } else { case.about };
        format!("{verdict:<13}{:<17}{time:>5} s  {about}{nodes}{again}", case.name)
    }
}

/// With one decimal, rounded down, and without a unit.
pub(super) fn seconds(time: Duration) -> String {
    format!("{}.{}", time.as_secs(), time.subsec_millis() / 100)
}

impl Report {
    /// The test whose run is saved: the first that failed, or else raised a question, or else stalled.
    pub(super) fn worst(&self) -> Option<&TestResult> {
        let failed = self.results.iter().find(|result| result.verdict == TestVerdict::Failed);
        let question = self.results.iter().find(|result| matches!(result.verdict, TestVerdict::Question(_)));
        // An attempt that had to be abandoned has no run.
        let stalled = self.results.iter().find(|result| result.has_stalled() && !result.record.events.is_empty());
        failed.or(question).or(stalled)
    }

    pub(super) fn verdict(&self) -> OverallVerdict {
        let is_clean = |result: &TestResult| matches!(result.verdict, TestVerdict::Passed | TestVerdict::NotJudged(_));
        if self.results.iter().any(|result| result.verdict == TestVerdict::Failed) {
            OverallVerdict::Failed
        } else if self.results.iter().all(is_clean) && self.setup.gaps.is_empty() && !self.misses_all_named_tests() {
            OverallVerdict::Passed
        } else {
            OverallVerdict::Inconclusive
        }
    }

    /// Whether none of the tests that `--only` names applies to the program, so that only `calm` could pass.
    pub(super) fn misses_all_named_tests(&self) -> bool {
        let mut named = self.results.iter().filter(|result| self.only.iter().any(|name| name == result.case.name));
        !self.only.is_empty() && named.all(|result| matches!(result.verdict, TestVerdict::NotJudged(_)))
    }

    /// Why the program cannot be tested, if a test has found that.
    pub(super) fn why_unusable(&self) -> Option<&str> {
        self.results.iter().find_map(|result| match &result.verdict {
            TestVerdict::Unusable(why) => Some(why.as_str()),
            _ => None,
        })
    }

    /// The text that follows the table of tests: details on those that did not pass, and then the summary.
    pub(super) fn text(&self) -> String {
        let mut paragraphs: Vec<String> = self.setup.gaps.iter().map(gap_text).collect();
        paragraphs.extend(self.results.iter().filter_map(|result| self.details(result)));
        paragraphs.push(self.summary());
        paragraphs.join("\n\n")
    }

    /// What there is to say about a test beyond its line in the table, if anything.
    fn details(&self, result: &TestResult) -> Option<String> {
        if let Some(finding) = result.finding() {
            let name = result.case.name;
            let text = self.with_peer_numbers(&one_line(&finding.text));
            // It would be confusing to ask whether a rule is broken, and then to declare that it is.
            let proves_it = |other: &&TestResult| other.verdict == TestVerdict::Failed && other.breaks(finding.rule);
            if !finding.certain
                && let Some(failed) = self.results.iter().find(proves_it)
            {
                if failed.case.name == name {
                    return None;
                }
                return Some(format!("{name} seems to break the same rule as {}: {text}", failed.case.name));
            }
            let first = self.results.iter().find(|other| other.has_same_finding_as(result))?;
            if std::ptr::eq(first, result) {
                return Some(self.finding_text(result, finding));
            }
            return Some(format!("{name} seems to show the same mistake as {}: {text}", first.case.name));
        }
        match result.verdict {
            TestVerdict::Missed(_) | TestVerdict::TimedOut => {
                let why = result.reason()?;
                Some(format!("{} is inconclusive. {why}\n{}", result.case.name, self.commands(result)))
            }
            // The reason itself is printed as the command's error.
            TestVerdict::Unusable(_) if !result.observed.output.is_empty() => {
                Some(format!("A node's last output:{}", indented(&result.observed.output)))
            }
            _ => None,
        }
    }

    /// In MIT's course, a node is known by its index in `peers`. This adds that index to the first mention of each node
    /// in a sentence of ours, as in "n1 (peer 0)".
    fn with_peer_numbers(&self, text: &str) -> String {
        if !self.setup.is_mit {
            return text.to_string();
        }
        let mut mentioned = BTreeSet::new();
        let mut result = String::new();
        for piece in text.split_inclusive(|letter: char| !letter.is_alphanumeric()) {
            let word = piece.trim_end_matches(|letter: char| !letter.is_alphanumeric());
            let number = word.strip_prefix('n').and_then(|number| number.parse::<usize>().ok());
            let peer = number.and_then(|number| number.checked_sub(self.setup.names.first()));
            result += word;
            if let Some(peer) = peer
                && mentioned.insert(peer)
            {
                result += &format!(" (peer {peer})");
            }
            result += &piece[word.len()..];
        }
        result
    }

    /// The full account of a finding: the rule, the proof, the likely mistake, and what to do next.
    pub(super) fn finding_text(&self, result: &TestResult, finding: &RuleFinding) -> String {
        let rule = finding.rule.description();
        let heading =
            if finding.certain { "Broken rule" } else { "A mistake, or a convention that is unknown here? Rule" };
        let name_of = |node: &str| self.with_peer_numbers(node);
        let evidence = indented(&proof(&result.record, finding, &name_of));
        let mut paragraphs = vec![
            format!("{heading}: {}\n{} (Raft paper, {})", rule.name, rule.sentence, rule.section),
            format!("{}{evidence}", self.with_peer_numbers(&one_line(&finding.text))),
            format!("Likely mistake: {}", finding.likely),
        ];
        if let TestVerdict::Question(doubt) = &result.verdict {
            paragraphs.push(one_line(doubt));
        }
        if let Some(node) = &finding.node
            && !finding.output.is_empty()
        {
            paragraphs.push(format!("The last output of {}:{}", name_of(node), indented(&finding.output)));
        }
        paragraphs.extend(result.chance.clone());
        let mut next_steps = vec![self.commands(result)];
        if let Some(bug) = &finding.bug {
            next_steps.push(format!("See the harm:   raft-playground serve bug/{bug}"));
        }
        let lesson = lesson(finding.rule);
        next_steps.push(format!("The lesson:     {lesson} on the page that `raft-playground serve` shows"));
        paragraphs.push(next_steps.join("\n"));
        paragraphs.join("\n\n")
    }

    /// The command that repeats a test, and the one that plays its run if that is the run that was saved.
    fn commands(&self, result: &TestResult) -> String {
        let mut text = format!("Run it again:   {}", result.record.command);
        // Several results can have the same name, so they are compared by identity.
        let is_worst = self.worst().is_some_and(|worst| std::ptr::eq(worst, result));
        if is_worst && let Some(path) = &self.saved {
            text += &format!("\nWatch this run: raft-playground serve {}", quoted_path(path));
        }
        text
    }
}

pub(super) fn gap_text(gap: &Gap) -> String {
    let advice = one_line(&gap.advice);
    let examples = indented(&gap.examples);
    format!(
        "Only part of Raft is judged, because {} cannot be read. To judge all of it, {advice}.{examples}",
        gap.subject()
    )
}

pub(super) fn lesson(rule: Rule) -> String {
    format!("learn/{}.html", rule.description().lesson)
}
