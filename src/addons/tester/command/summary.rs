//! The last paragraph of the report: what was judged and what was not, remarks, and the count of the tests.

use std::collections::{BTreeMap, BTreeSet};

use super::proof::one_line;
use super::report::{OverallVerdict, Report, seconds};
use super::result::{TestResult, TestVerdict};
use crate::addons::tester::checker::{Kind, Rule};

/// A status with more unknown values than this probably holds free text, which would flood the summary.
const MAX_STATUSES: usize = 5;
const MIT_REMINDER: &str = "If this is coursework, your course's rules on tools apply.";

impl Report {
    pub(super) fn summary(&self) -> String {
        let mut lines = Vec::new();
        let judged: Vec<String> =
            self.judged().iter().map(|(rule, count)| format!("{} {count}", rule.name())).collect();
        if !judged.is_empty() {
            lines.push(format!("Put to the test, with the number of checks: {}.", judged.join(", ")));
            lines.push(format!("Not judged: {}.", self.not_judged().join(", ")));
        }
        lines.extend(self.notes());
        lines.extend(self.how_to_go_on());
        if self.misses_all_named_tests() {
            lines.push("None of the tests that `--only` names could be judged, so choose others.".to_string());
        }
        let verdict = match (self.verdict(), self.interruption) {
            (OverallVerdict::Passed, _) => "No rule was broken".to_string(),
            (OverallVerdict::Failed, None) => "A rule is broken".to_string(),
            (OverallVerdict::Failed, Some(signal)) => format!("Stopped early by {signal}. A rule is broken"),
            (OverallVerdict::Inconclusive, None) => "The result is inconclusive".to_string(),
            (OverallVerdict::Inconclusive, Some(signal)) => format!("Stopped early by {signal}"),
        };
        lines.push(format!("{verdict}: {} in {} s.", self.counts(), seconds(self.time)));
        lines.join("\n")
    }

    /// Such as "4 tests passed, 1 failed, 16 unfinished".
    fn counts(&self) -> String {
        let mut passed = 0;
        let mut failed = 0;
        let mut inconclusive = 0;
        let mut not_judged = 0;
        let mut unfinished = 0;
        for result in &self.results {
            match result.verdict {
                TestVerdict::Passed => passed += 1,
                TestVerdict::Failed => failed += 1,
                TestVerdict::Question(_)
                | TestVerdict::Missed(_)
                | TestVerdict::TimedOut
                | TestVerdict::Unusable(_) => {
                    inconclusive += 1;
                }
                TestVerdict::NotJudged(_) => not_judged += 1,
                TestVerdict::NotRun => unfinished += 1,
            }
        }

        let mut parts = vec![format!("{passed} {} passed", if passed == 1 { "test" } else { "tests" })];
        let others = [
            (failed, "failed"),
            (inconclusive, "inconclusive"),
            (not_judged, "not judged"),
            (unfinished, "unfinished"),
        ];
        for (number, words) in others {
            if number > 0 {
                parts.push(format!("{number} {words}"));
            }
        }
        parts.join(", ")
    }

    /// Advice for a run in which a failure has ended other tests.
    fn how_to_go_on(&self) -> Option<String> {
        let failed = self.results.iter().find(|result| result.verdict == TestVerdict::Failed)?;
        let name = failed.case.name;
        let is_other_unfinished =
            |result: &TestResult| result.verdict == TestVerdict::NotRun && result.case.name != name;
        if self.keeps_going || failed.stops_every_test() || !self.results.iter().any(is_other_unfinished) {
            return None;
        }
        let skip = if failed.case.is_calm() { String::new() } else { format!(" or `--skip {name}`") };
        let mut advice = format!("To run the other tests too, add `--keep-going`{skip}.");
        if self.setup.is_mit && failed.case.nodes.is_multiple_of(2) {
            advice += " The course's own tests use only odd numbers of peers.";
        }
        Some(advice)
    }

    /// How often each rule was checked in all tests together. Ignored rules and those with no check are left out.
    pub(super) fn judged(&self) -> BTreeMap<Rule, u64> {
        let mut judged = BTreeMap::new();
        for (rule, count) in self.results.iter().flat_map(|result| &result.observed.judged) {
            *judged.entry(*rule).or_default() += count;
        }
        judged.retain(|rule, count| *count > 0 && !self.setup.ignored.contains(rule));
        judged
    }

    /// Everything about which a pass says nothing, in words.
    pub(super) fn not_judged(&self) -> Vec<String> {
        let mut gaps = self.rules_not_judged();
        gaps.extend(self.left_out.iter().cloned());
        gaps.extend(self.tests_not_judged());
        gaps.extend(self.messages_not_judged());
        if !self.setup.crashes {
            let why = if self.setup.is_mit { "the solution has never saved its state" } else { "add --crashes" };
            gaps.push(format!("crashes ({why})"));
        }
        gaps.push(self.feature_not_judged(Kind::PreVote, "pre-vote"));
        gaps.push(self.snapshots_not_judged());
        gaps.push("changes of members".to_string());
        let unknown_types: BTreeSet<&String> =
            self.results.iter().flat_map(|result| &result.observed.unknown_types).collect();
        for name in unknown_types {
            gaps.push(format!("messages of the type `{}`", one_line(name)));
        }
        gaps
    }

    fn rules_not_judged(&self) -> Vec<String> {
        let judged = self.judged();
        let mut gaps = Vec::new();
        for rule in Rule::ALL {
            let is_broken = self.results.iter().any(|result| result.breaks(rule));
            // Only the adapter reports what a node applies.
            let can_apply = self.setup.is_mit || rule != Rule::SameCommands;
            if judged.contains_key(&rule) || is_broken || !can_apply {
                continue;
            }
            let why = if self.ignored_by_user.contains(&rule) {
                "ignored"
            } else if self.setup.ignored.contains(&rule) {
                "logs not understood"
            } else {
                "never checked"
            };
            gaps.push(format!("{} ({why})", rule.name()));
        }
        gaps
    }

    /// The tests that don't apply to the program, grouped by the reason. Those of snapshots have an item of their own.
    fn tests_not_judged(&self) -> Vec<String> {
        let mut names_by_reason: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
        for result in self.results.iter().filter(|result| !result.case.takes_snapshots) {
            if let TestVerdict::NotJudged(why) = &result.verdict {
                names_by_reason.entry(why).or_default().insert(result.case.name);
            }
        }
        let in_words = |(why, names): (&str, BTreeSet<&str>)| match Vec::from_iter(names)[..] {
            [name] => format!("the test {name} ({why})"),
            ref names => format!("{} tests ({why})", names.len()),
        };
        names_by_reason.into_iter().map(in_words).collect()
    }

    /// What could not be read in some runs, unless the report has already said that it never can.
    fn messages_not_judged(&self) -> Vec<String> {
        let mut gaps = Vec::new();
        if !self.setup.gaps.is_empty() {
            return gaps;
        }
        let observations = || self.results.iter().map(|result| &result.observed);
        let runs = observations().filter(|observed| observed.has_unreadable_entries).count();
        if runs > 0 {
            gaps.push(format!("the logs in {runs} of the runs (some entries could not be read)"));
        }
        let statuses: BTreeSet<&String> = observations().flat_map(|observed| &observed.unknown_statuses).collect();
        for status in statuses.into_iter().take(MAX_STATUSES) {
            gaps.push(format!("replies with {} (meaning unknown)", one_line(status)));
        }
        gaps
    }

    fn feature_not_judged(&self, kind: Kind, name: &str) -> String {
        let is_used = self.results.iter().any(|result| result.observed.kinds.contains(&kind));
        if is_used { format!("{name} (used, not checked)") } else { name.to_string() }
    }

    fn snapshots_not_judged(&self) -> String {
        let verdicts = self.results.iter().filter(|result| result.case.takes_snapshots).map(|result| &result.verdict);
        if verdicts.clone().any(|verdict| matches!(verdict, TestVerdict::Passed | TestVerdict::Failed)) {
            return "the messages after a snapshot".to_string();
        }
        for verdict in verdicts {
            if let TestVerdict::NotJudged(why) = verdict {
                return format!("snapshots ({why})");
            }
        }
        self.feature_not_judged(Kind::Snapshot, "snapshots")
    }

    /// Remarks that don't affect the verdict. Each kind appears once, however many tests gave rise to it.
    pub(super) fn notes(&self) -> Vec<String> {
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
        if all_oddities().any(|oddities| oddities.omits_in_reply_to) {
            notes.push(
                "An answer to a client had no `in_reply_to` with the `msg_id` of its request. It was counted here, but \
                 Maelstrom would ignore it."
                    .to_string(),
            );
        }
        if self.setup.names.has_switched_to_zero() {
            notes.push(
                "The program failed with nodes named from n1, but not from n0, so the tests went on with those names. \
                 To choose the names yourself, use `--first-node`."
                    .to_string(),
            );
        }
        for option in &self.unused_fields {
            notes.push(format!("`--field {}` matched nothing in the messages of the calm test.", one_line(option)));
        }
        if self.setup.is_mit {
            notes.push(MIT_REMINDER.to_string());
        }
        notes
    }
}
