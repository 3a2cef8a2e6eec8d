//! The result of all tests, for people and as JSON.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::path::PathBuf;
use std::time::Duration;

use serde_json::{Value, json};

use super::proof::{indented, one_line, proof};
use super::suite::{Outcome, Verdict};
use crate::host::output::quoted_path;
use crate::referee::{Finding, Happening, Kind, Rule};

const MIT_REMINDER: &str = "If this is coursework, your course's rules on tools apply.";

pub(super) struct Report {
    pub(super) outcomes: Vec<Outcome>,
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

impl Outcome {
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

    pub(super) fn line(&self) -> String {
        let case = self.case;
        let verdict = self.verdict.name();
        let time = seconds(self.time);
        let nodes = if case.name == "random" { format!(", {} nodes", self.record.nodes.len()) } else { String::new() };
        let again = if self.attempts > 1 { format!(" (attempt {})", self.attempts) } else { String::new() };
        format!("{verdict:<13}{:<17}{time:>5} s  {}{nodes}{again}", case.name, case.about)
    }
}

pub(super) fn seconds(time: Duration) -> String {
    format!("{}.{}", time.as_secs(), time.subsec_millis() / 100)
}

impl Report {
    /// The test that is saved: a failure, or else a question, or else one that missed its situation.
    pub(super) fn worst(&self) -> Option<&Outcome> {
        let with = |verdict| self.outcomes.iter().find(move |outcome| outcome.verdict == verdict);
        let missed = || self.outcomes.iter().find(|outcome| matches!(outcome.verdict, Verdict::Missed(_)));
        with(Verdict::Failed).or_else(|| with(Verdict::Question)).or_else(missed)
    }

    pub(super) fn verdict(&self) -> &'static str {
        match self.worst() {
            Some(outcome) if outcome.verdict == Verdict::Failed => "failed",
            _ if self.outcomes.iter().all(|outcome| outcome.verdict == Verdict::Passed) => "passed",
            _ => "inconclusive",
        }
    }

    fn judged(&self) -> BTreeMap<Rule, u64> {
        let mut judged = BTreeMap::new();
        for (rule, count) in self.outcomes.iter().flat_map(|outcome| &outcome.seen.judged) {
            *judged.entry(*rule).or_default() += count;
        }
        judged.retain(|rule, count| *count > 0 && !self.ignored.contains(rule));
        judged
    }

    fn not_judged(&self) -> Vec<String> {
        let seen = || self.outcomes.iter().map(|outcome| &outcome.seen);
        let judged = self.judged();
        let is_broken =
            |rule: &Rule| self.outcomes.iter().filter_map(Outcome::finding).any(|found| found.rule == *rule);
        let rules = Rule::ALL.into_iter().filter(|rule| !judged.contains_key(rule) && !is_broken(rule)).map(|rule| {
            format!("{} ({})", rule.name(), if self.ignored.contains(&rule) { "ignored" } else { "never applied" })
        });
        let features = [(Kind::PreVote, "pre-vote"), (Kind::Snapshot, "snapshots")].map(|(kind, name)| {
            let is_used = seen().any(|seen| seen.kinds.contains(&kind));
            if is_used { format!("{name} (used, not checked)") } else { name.to_string() }
        });
        let unknown: BTreeSet<&String> = seen().flat_map(|seen| &seen.unknown_types).collect();
        let unknown = unknown.into_iter().map(|name| format!("messages of the type `{}`", one_line(name)));
        let crashes = self.no_crashes.map(|why| format!("crashes ({why})"));
        let others = self.is_partial.then(|| "the other tests (--only)".to_string());
        rules
            .chain(others)
            .chain(crashes)
            .chain(features)
            .chain(["changes of members".to_string()])
            .chain(unknown)
            .collect()
    }

    fn notes(&self) -> Vec<String> {
        let oddities = || self.outcomes.iter().map(|outcome| &outcome.seen.oddities);
        let other_line = oddities().find_map(|odd| odd.other_line.as_ref()).map(|line| {
            format!(
                "A node printed a line that is no message on standard output; use standard error: {}",
                one_line(line)
            )
        });
        let stranger = oddities().find_map(|odd| odd.stranger.as_ref());
        let stranger =
            stranger.map(|name| format!("Messages to `{}` were lost: no node has this name.", one_line(name)));
        let floods = oddities().any(|odd| odd.floods);
        let floods =
            floods.then(|| "A node sent requests faster than the network takes them, and some were lost.".into());
        let reminder = self.is_mit.then(|| MIT_REMINDER.to_string());
        [other_line, stranger, floods, reminder].into_iter().flatten().collect()
    }

    /// All that follows the lines of the single tests.
    pub(super) fn text(&self) -> String {
        let mut parts = Vec::new();
        for outcome in &self.outcomes {
            match (&outcome.verdict, outcome.finding()) {
                (_, Some(finding)) => parts.push(self.finding_text(outcome, finding)),
                (Verdict::Missed(_), _) => {
                    let name = outcome.case.name;
                    let next = self.commands(outcome);
                    parts.extend(outcome.reason().map(|why| format!("{name} is inconclusive. {why}\n{next}")));
                }
                (Verdict::Unusable(_), _) if !outcome.seen.output.is_empty() => {
                    parts.push(format!("A node's last output:{}", indented(&outcome.seen.output)));
                }
                _ => {}
            }
        }
        let judged: Vec<String> =
            self.judged().iter().map(|(rule, count)| format!("{} {count}", rule.name())).collect();
        let mut summary = self.notes();
        if !judged.is_empty() {
            summary.insert(0, format!("Put to the test, with the number of checks: {}.", judged.join(", ")));
            summary.insert(1, format!("Not judged: {}.", self.not_judged().join(", ")));
        }
        let passed = self.outcomes.iter().filter(|outcome| outcome.verdict == Verdict::Passed).count();
        let verdict = match self.verdict() {
            "passed" => "No rule was broken",
            "failed" => "A rule is broken",
            _ if self.is_interrupted => "Stopped early by Ctrl-C",
            _ => "The result is inconclusive",
        };
        summary.push(format!(
            "{verdict}: {passed} of {} tests passed in {} s.",
            self.outcomes.len(),
            seconds(self.time)
        ));
        parts.push(summary.join("\n"));
        parts.join("\n\n")
    }

    pub(super) fn finding_text(&self, outcome: &Outcome, finding: &Finding) -> String {
        let about = finding.rule.description();
        let record = &outcome.record;
        let head =
            if finding.certain { "Broken rule" } else { "A mistake, or a convention that is unknown here? Rule" };
        let mut parts = vec![
            format!("{head}: {}\n{} (Raft paper, {})", about.name, about.sentence, about.section),
            format!("{}{}", one_line(&finding.text), indented(&proof(record, finding))),
            format!("Likely mistake: {}", finding.likely),
        ];
        if !finding.certain {
            let advice = "The later tests have left out what depends on it. If it is a convention, add `--ignore";
            parts.push(format!("{advice} {}`.", about.name));
        }
        if let Some(node) = finding.node.as_ref().filter(|_| !finding.output.is_empty()) {
            parts.push(format!("The last output of {node}:{}", indented(&finding.output)));
        }
        let mut next = self.commands(outcome);
        if let Some(bug) = about.bug {
            let _ = write!(next, "\nSee the harm:   raft-playground serve bug/{bug}");
        }
        let _ =
            write!(next, "\nThe lesson:     {} on the page that `raft-playground serve` shows", lesson(finding.rule));
        parts.push(next);
        parts.join("\n\n")
    }

    fn commands(&self, outcome: &Outcome) -> String {
        let is_saved = self.worst().is_some_and(|worst| std::ptr::eq(worst, outcome));
        let saved = self.saved.as_ref().filter(|_| is_saved);
        let watch = saved.map(|path| format!("\nWatch this run: raft-playground serve {}", quoted_path(path)));
        format!("Run it again:   {}{}", outcome.record.command, watch.unwrap_or_default())
    }

    pub(super) fn json(&self) -> Value {
        let test = |outcome: &Outcome| {
            json!({
                "name": outcome.case.name, "nodes": outcome.record.nodes.len(),
                "verdict": outcome.verdict.name().replace(' ', "_"), "reason": outcome.reason(),
                "attempts": outcome.attempts, "milliseconds": outcome.time.as_millis(),
            })
        };
        let finding = |outcome: &Outcome| {
            let finding = outcome.finding()?;
            let record = &outcome.record;
            let messages = record.events.iter().filter(|event| is_proof(&event.what, finding));
            Some(json!({
                "test": outcome.case.name, "rule": finding.rule, "certain": finding.certain, "node": finding.node,
                "sentence": finding.rule.description().sentence, "text": finding.text, "likely": finding.likely,
                "messages": messages.collect::<Vec<_>>(), "output": finding.output,
                "lesson": lesson(finding.rule), "command": record.command,
            }))
        };
        json!({
            "verdict": self.verdict(),
            "tests": self.outcomes.iter().map(test).collect::<Value>(),
            "findings": self.outcomes.iter().filter_map(finding).collect::<Value>(),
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
