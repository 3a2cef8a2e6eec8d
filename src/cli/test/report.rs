//! The result of all tests, for people and as JSON.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::time::Duration;

use serde_json::{Value, json};

use super::proof::{indented, one_line, proof};
use super::suite::{TestResult, Verdict};
use crate::host::output::quoted_path;
use crate::referee::{Finding, Happening, Kind, Rule};

const MIT_REMINDER: &str = "If this is coursework, your course's rules on tools apply.";

pub(super) struct Report {
    pub(super) results: Vec<TestResult>,
    pub(super) ignored: BTreeSet<Rule>,
    /// Why no node was crashed, if none was.
    pub(super) no_crashes: Option<&'static str>,
    /// Whether the user has chosen some tests.
    pub(super) is_partial: bool,
    pub(super) is_mit: bool,
    pub(super) is_interrupted: bool,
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
    fn name(self) -> &'static str {
        match self {
            OverallVerdict::Passed => "passed",
            OverallVerdict::Failed => "failed",
            OverallVerdict::Inconclusive => "inconclusive",
        }
    }
}

impl Verdict {
    fn name(&self) -> &'static str {
        match self {
            Verdict::Passed => "passed",
            Verdict::Failed => "failed",
            Verdict::Question => "question",
            Verdict::Missed(_) | Verdict::Unusable(_) => "inconclusive",
            Verdict::NotRun => "not run",
        }
    }
}

impl TestResult {
    /// Why it has not passed.
    pub(super) fn reason(&self) -> Option<String> {
        match &self.verdict {
            Verdict::Passed => None,
            Verdict::Failed | Verdict::Question => self.finding().map(|finding| finding.text.clone()),
            Verdict::Missed(what) => Some(format!("In {} attempts it waited in vain for {what}.", self.attempts)),
            Verdict::Unusable(why) => Some(why.clone()),
            Verdict::NotRun => Some("The tests ended before this one did.".to_string()),
        }
    }

    /// Its line in the table that is printed while the tests run.
    pub(super) fn line(&self) -> String {
        let case = self.case;
        let verdict = self.verdict.name();
        let time = seconds(self.time);
        let nodes = if case.is_random() { format!(", {} nodes", self.record.nodes.len()) } else { String::new() };
        let again = if self.attempts > 1 { format!(" (attempt {})", self.attempts) } else { String::new() };
        format!("{verdict:<13}{:<17}{time:>5} s  {}{nodes}{again}", case.name, case.about)
    }
}

/// With one decimal, rounded down, and without a unit.
pub(super) fn seconds(time: Duration) -> String {
    format!("{}.{}", time.as_secs(), time.subsec_millis() / 100)
}

impl Report {
    /// The test whose run is saved: the first that failed, or else raised a question, or else missed its situation.
    pub(super) fn worst(&self) -> Option<&TestResult> {
        let failed = self.results.iter().find(|result| result.verdict == Verdict::Failed);
        let question = self.results.iter().find(|result| result.verdict == Verdict::Question);
        let missed = self.results.iter().find(|result| matches!(result.verdict, Verdict::Missed(_)));
        failed.or(question).or(missed)
    }

    pub(super) fn verdict(&self) -> OverallVerdict {
        if self.results.iter().any(|result| result.verdict == Verdict::Failed) {
            OverallVerdict::Failed
        } else if self.results.iter().all(|result| result.verdict == Verdict::Passed) {
            OverallVerdict::Passed
        } else {
            OverallVerdict::Inconclusive
        }
    }

    /// Why the program cannot be tested, if a test has found that.
    pub(super) fn why_unusable(&self) -> Option<&str> {
        self.results.iter().find_map(|result| match &result.verdict {
            Verdict::Unusable(why) => Some(why.as_str()),
            _ => None,
        })
    }

    /// How often each rule was checked in all tests together. Ignored rules and those with no check are left out.
    fn judged(&self) -> BTreeMap<Rule, u64> {
        let mut judged = BTreeMap::new();
        for (rule, count) in self.results.iter().flat_map(|result| &result.observed.judged) {
            *judged.entry(*rule).or_default() += count;
        }
        judged.retain(|rule, count| *count > 0 && !self.ignored.contains(rule));
        judged
    }

    /// Everything about which a pass says nothing, in words.
    fn not_judged(&self) -> Vec<String> {
        let observations = || self.results.iter().map(|result| &result.observed);
        let judged = self.judged();
        let broken: BTreeSet<Rule> =
            self.results.iter().filter_map(TestResult::finding).map(|found| found.rule).collect();
        let mut gaps = Vec::new();
        for rule in Rule::ALL {
            if !judged.contains_key(&rule) && !broken.contains(&rule) {
                let why = if self.ignored.contains(&rule) { "ignored" } else { "never applied" };
                gaps.push(format!("{} ({why})", rule.name()));
            }
        }
        if self.is_partial {
            gaps.push("the other tests (--only)".to_string());
        }
        if let Some(why) = self.no_crashes {
            gaps.push(format!("crashes ({why})"));
        }
        for (kind, name) in [(Kind::PreVote, "pre-vote"), (Kind::Snapshot, "snapshots")] {
            let is_used = observations().any(|observed| observed.kinds.contains(&kind));
            gaps.push(if is_used { format!("{name} (used, not checked)") } else { name.to_string() });
        }
        gaps.push("changes of members".to_string());
        let unknown_types: BTreeSet<&String> = observations().flat_map(|observed| &observed.unknown_types).collect();
        for name in unknown_types {
            gaps.push(format!("messages of the type `{}`", one_line(name)));
        }
        gaps
    }

    /// Remarks that don't affect the verdict. Each kind appears once, however many tests gave rise to it.
    fn notes(&self) -> Vec<String> {
        let all_oddities = || self.results.iter().map(|result| &result.observed.oddities);
        let mut notes = Vec::new();
        if let Some(line) = all_oddities().find_map(|oddities| oddities.other_line.as_ref()) {
            let line = one_line(line);
            notes.push(format!(
                "A node printed a line that is no message on standard output; use standard error: {line}"
            ));
        }
        if let Some(name) = all_oddities().find_map(|oddities| oddities.unknown_receiver.as_ref()) {
            notes.push(format!("Messages to `{}` were lost: no node has this name.", one_line(name)));
        }
        if all_oddities().any(|oddities| oddities.floods) {
            notes.push("A node sent requests faster than the network takes them, and some were lost.".to_string());
        }
        if self.is_mit {
            notes.push(MIT_REMINDER.to_string());
        }
        notes
    }

    /// The text that follows the table of tests: details on those that did not pass, and then the summary.
    pub(super) fn text(&self) -> String {
        let mut paragraphs: Vec<String> = self.results.iter().filter_map(|result| self.details(result)).collect();
        paragraphs.push(self.summary());
        paragraphs.join("\n\n")
    }

    /// What there is to say about a test beyond its line in the table, if anything.
    fn details(&self, result: &TestResult) -> Option<String> {
        if let Some(finding) = result.finding() {
            return Some(self.finding_text(result, finding));
        }
        match result.verdict {
            Verdict::Missed(_) => {
                let why = result.reason()?;
                Some(format!("{} is inconclusive. {why}\n{}", result.case.name, self.commands(result)))
            }
            // The reason itself is printed as the command's error.
            Verdict::Unusable(_) if !result.observed.output.is_empty() => {
                Some(format!("A node's last output:{}", indented(&result.observed.output)))
            }
            _ => None,
        }
    }

    fn summary(&self) -> String {
        let mut lines = Vec::new();
        let judged: Vec<String> =
            self.judged().iter().map(|(rule, count)| format!("{} {count}", rule.name())).collect();
        if !judged.is_empty() {
            lines.push(format!("Put to the test, with the number of checks: {}.", judged.join(", ")));
            lines.push(format!("Not judged: {}.", self.not_judged().join(", ")));
        }
        lines.extend(self.notes());
        let verdict = match self.verdict() {
            OverallVerdict::Passed => "No rule was broken",
            OverallVerdict::Failed => "A rule is broken",
            OverallVerdict::Inconclusive if self.is_interrupted => "Stopped early by Ctrl-C",
            OverallVerdict::Inconclusive => "The result is inconclusive",
        };
        let passed = self.results.iter().filter(|result| result.verdict == Verdict::Passed).count();
        let total = self.results.len();
        lines.push(format!("{verdict}: {passed} of {total} tests passed in {} s.", seconds(self.time)));
        lines.join("\n")
    }

    /// The full account of a finding: the rule, the proof, the likely mistake, and what to do next.
    pub(super) fn finding_text(&self, result: &TestResult, finding: &Finding) -> String {
        let rule = finding.rule.description();
        let heading =
            if finding.certain { "Broken rule" } else { "A mistake, or a convention that is unknown here? Rule" };
        let mut paragraphs = vec![
            format!("{heading}: {}\n{} (Raft paper, {})", rule.name, rule.sentence, rule.section),
            format!("{}{}", one_line(&finding.text), indented(&proof(&result.record, finding))),
            format!("Likely mistake: {}", finding.likely),
        ];
        if !finding.certain {
            paragraphs.push(format!(
                "The later tests have left out what depends on it. If it is a convention, add `--ignore {}`.",
                rule.name
            ));
        }
        if let Some(node) = &finding.node
            && !finding.output.is_empty()
        {
            paragraphs.push(format!("The last output of {node}:{}", indented(&finding.output)));
        }
        let mut next_steps = vec![self.commands(result)];
        if let Some(bug) = rule.bug {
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

    pub(super) fn json(&self) -> Value {
        let test = |result: &TestResult| {
            json!({
                "name": result.case.name, "nodes": result.record.nodes.len(),
                "verdict": result.verdict.name().replace(' ', "_"), "reason": result.reason(),
                "attempts": result.attempts, "milliseconds": result.time.as_millis(),
            })
        };
        let finding = |result: &TestResult| {
            let finding = result.finding()?;
            let record = &result.record;
            let messages = record.events.iter().filter(|event| is_proof(&event.what, finding));
            Some(json!({
                "test": result.case.name, "rule": finding.rule, "certain": finding.certain, "node": finding.node,
                "sentence": finding.rule.description().sentence, "text": finding.text, "likely": finding.likely,
                "messages": messages.collect::<Vec<_>>(), "output": finding.output,
                "lesson": lesson(finding.rule), "command": record.command,
            }))
        };
        json!({
            "verdict": self.verdict().name(),
            "tests": self.results.iter().map(test).collect::<Value>(),
            "findings": self.results.iter().filter_map(finding).collect::<Value>(),
            "judged": self.judged(), "not_judged": self.not_judged(), "notes": self.notes(),
            "saved": self.saved.as_ref().map(|path| path.to_string_lossy()),
            "milliseconds": self.time.as_millis(),
        })
    }
}

fn lesson(rule: Rule) -> String {
    format!("learn/{}.html", rule.description().lesson)
}

fn is_proof(what: &Happening, finding: &Finding) -> bool {
    matches!(what, Happening::Send { id, .. } if finding.messages.contains(id))
}
