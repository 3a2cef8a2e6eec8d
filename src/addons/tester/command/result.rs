//! How one test ended.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use super::calm::Calibration;
use super::case::Case;
use super::network::Oddities;
use super::setup::Setup;
use crate::addons::tester::checker::{Kind, Record, Rule, RuleFinding};

#[derive(Clone, PartialEq, Eq)]
pub(super) enum TestVerdict {
    Passed,
    Failed,
    /// It has a finding that is not certain. The text says why not, and what to do about it.
    Question(String),
    /// It missed its situation; the text says what it waited for.
    Missed(String),
    /// It did not end by its deadline.
    TimedOut,
    /// The program cannot be tested; the text says why.
    Unusable(String),
    /// It doesn't apply to this program; the text says why. The other tests decide the exit status.
    NotJudged(String),
    /// It was canceled before its end, or never started.
    NotRun,
}

/// The result of a test, which is that of its last attempt.
pub(super) struct TestResult {
    pub(super) case: Case,
    pub(super) verdict: TestVerdict,
    /// The number in the name of the first node.
    pub(super) first_number: usize,
    pub(super) attempts: u32,
    pub(super) time: Duration,
    /// Its events are dropped if it will not be saved.
    pub(super) record: Record,
    pub(super) observed: Observations,
    /// If its finding came up by chance: a sentence that says so, and how much a pass of the next run would prove.
    pub(super) chance: Option<String>,
}

/// What the checker and the network saw besides findings.
#[derive(Default)]
pub(super) struct Observations {
    pub(super) judged: BTreeMap<Rule, u64>,
    /// The kinds of requests that the program has sent.
    pub(super) kinds: BTreeSet<Kind>,
    pub(super) unknown_types: BTreeSet<String>,
    pub(super) has_unreadable_entries: bool,
    /// The values of a status whose meaning is not known, such as `Status=3`.
    pub(super) unknown_statuses: BTreeSet<String>,
    pub(super) oddities: Oddities,
    /// Only the calm test fills this in.
    pub(super) calibration: Calibration,
    /// Whether the adapter for Go has stored a node's state.
    pub(super) has_persisted: bool,
    /// The last lines of the node that printed the most.
    pub(super) output: Vec<String>,
}

impl TestResult {
    /// The result of a test that has not started any node.
    pub(super) fn without_run(case: Case, verdict: TestVerdict, setup: &Setup) -> TestResult {
        let first_number = setup.names.first();
        TestResult {
            case,
            verdict,
            first_number,
            attempts: 0,
            time: Duration::ZERO,
            record: setup.new_record(case, first_number),
            observed: Observations::default(),
            chance: None,
        }
    }

    pub(super) fn finding(&self) -> Option<&RuleFinding> {
        self.record.findings.first()
    }

    pub(super) fn breaks(&self, rule: Rule) -> bool {
        self.finding().is_some_and(|finding| finding.rule == rule)
    }

    /// Whether this result of the calm test makes it pointless to run any other, even with `--keep-going`.
    pub(super) fn stops_every_test(&self) -> bool {
        let is_alive = !self.breaks(Rule::Progress) && !self.breaks(Rule::KeepRunning);
        let can_go_on = is_alive && matches!(self.verdict, TestVerdict::Passed | TestVerdict::Failed);
        self.case.is_calm() && !can_go_on
    }

    pub(super) fn is_missed(&self) -> bool {
        matches!(self.verdict, TestVerdict::Missed(_))
    }

    /// Whether it has stopped before its last step, for a reason that says nothing certain about the program.
    pub(super) fn has_stalled(&self) -> bool {
        matches!(self.verdict, TestVerdict::Missed(_) | TestVerdict::TimedOut)
    }

    /// Turns a failure into a question. `doubt` says why the finding is not certain, and what to do about it.
    pub(super) fn into_question(mut self, doubt: String) -> TestResult {
        for finding in &mut self.record.findings {
            finding.certain = false;
        }
        TestResult { verdict: TestVerdict::Question(doubt), ..self }
    }

    pub(super) fn breaks_same_rule_as(&self, other: &TestResult) -> bool {
        other.finding().is_some_and(|finding| self.breaks(finding.rule))
    }

    /// Whether both results have a finding, and these seem to come from the same mistake.
    pub(super) fn has_same_finding_as(&self, other: &TestResult) -> bool {
        let (Some(one), Some(other)) = (self.finding(), other.finding()) else { return false };
        one.rule == other.rule && one.likely == other.likely && one.certain == other.certain
    }
}
