//! Presents a saved run of `test` in the web app, as scenes made of the same [`View`](crate::playground::view::View)s
//! that a simulation produces.
//!
//! Step 0 is the start of the run, and *step* n is its nth event. Opening a run passes it through the checker once and
//! records every change in the cluster, so any step of a long run is as quick to show as the first.
//!
//! | file | content |
//! | --- | --- |
//! | `inferred.rs` | roles, terms and logs, as the messages show them |
//! | `words.rs` | a message or a fault in words |
//! | `views.rs` | the view after a step, and the steps of the space-time diagram |
//! | `scenes.rs` | the scenes that prove a finding, and those of the whole run |

mod inferred;
mod scenes;
#[cfg(test)]
mod tests;
mod views;
mod words;

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;
use serde_json::Value;

use super::record::{Applied, SnapshotUse};
use super::{Chronology, Happening, Kind, Lateness, Meaning, MessageChecker, Record, Rule, RuleFinding};
use crate::sim::Refused;
use crate::types::{MAX_NODES, excerpt};
use inferred::Inferred;
#[cfg(any(all(test, feature = "room"), target_arch = "wasm32"))]
pub(crate) use scenes::TestScene;
use words::TestMessage;

/// A saved run that is ready to be shown.
pub(crate) struct TestRun {
    record: Record,
    /// In its state after the last event.
    checker: MessageChecker,
    inferred: Inferred,
    chronology: Chronology,
    /// When each message was sent and received, by ID.
    messages: BTreeMap<u64, MessageSteps>,
    /// The IDs of the messages that prove any finding.
    proofs: BTreeSet<u64>,
    /// The first step of each scene of the whole run.
    starts: Vec<usize>,
}

/// The steps in which something happens to a message.
struct MessageSteps {
    sent: usize,
    /// The steps in which it arrived or was lost, in ascending order. There are several if the network repeated it.
    ends: Vec<usize>,
}

/// Everything that is known about one message of the run.
struct RecordedMessage<'a> {
    id: u64,
    from: &'a str,
    to: &'a str,
    body: &'a Value,
    meaning: Meaning,
    steps: &'a MessageSteps,
}

impl RecordedMessage<'_> {
    /// Whether a reply says yes. `None` for a request, and if that is not known: the reply may have a status whose
    /// meaning was never established, and the reply to an InstallSnapshot has no result at all (Figure 13).
    fn says_yes(&self) -> Option<bool> {
        let reply_to = self.meaning.reply_to?;
        let is_known = reply_to.is_understood && self.meaning.kind != Kind::Snapshot;
        is_known.then_some(reply_to.is_positive)
    }
}

/// What the page needs to open a saved run of `test`. Not a stable interface.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct TestOutline {
    test: String,
    /// The command line that runs this test again.
    command: String,
    steps: usize,
    /// The first step of each scene of the whole run.
    starts: Vec<usize>,
    findings: Vec<TestFinding>,
}

/// A broken rule, or a question if it is not `certain`.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct TestFinding {
    rule: TestRule,
    certain: bool,
    /// The name of the node.
    node: Option<String>,
    step: usize,
    text: String,
    /// The messages that prove it, in order of sending.
    messages: Vec<TestMessage>,
    /// Those messages in order of delivery, with the other events that are evidence.
    evidence: Vec<TestMessage>,
    /// The likely mistake.
    likely: String,
    /// The last lines that the program printed.
    output: Vec<String>,
    /// The first step of each of its scenes.
    starts: Vec<usize>,
}

/// A rule by which `test` judges a program.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct TestRule {
    name: &'static str,
    sentence: &'static str,
    /// In the Raft paper.
    section: &'static str,
    lesson: &'static str,
    /// An injected bug that shows the harm.
    bug: Option<String>,
    /// The rule of Figure 2 that demands it, as the page calls that.
    figure_2: Option<&'static str>,
}

impl TestRun {
    /// Reads and validates a saved run. `name` is what error messages call the file.
    pub(crate) fn open(name: &str, text: &str) -> Result<TestRun, Refused> {
        if !Record::is_record(text) {
            return Err(Refused(format!("{name} is not a saved run: expected a file saved by `raft-playground test`")));
        }
        let record = Record::parse(name, text)?;
        let messages = validate_and_index(&record).map_err(|what| {
            Refused(format!("{name} is damaged ({what}): expected a run saved by `raft-playground test`"))
        })?;
        let mut checker = MessageChecker::new(&record.nodes, record.dialect.clone());
        let inferred = Inferred::follow(&record, &mut checker);
        let proofs = record.findings.iter().flat_map(|finding| finding.messages.iter().copied()).collect();
        let chronology = Chronology::of(&record);
        let mut run = TestRun { record, checker, inferred, chronology, messages, proofs, starts: Vec::new() };
        run.starts = run.find_starts();
        Ok(run)
    }

    pub(crate) fn outline(&self) -> TestOutline {
        TestOutline {
            test: self.record.test.clone(),
            command: self.record.command.clone(),
            steps: self.record.events.len(),
            starts: self.starts.clone(),
            findings: self.record.findings.iter().map(|finding| self.describe_finding(finding)).collect(),
        }
    }

    fn describe_finding(&self, finding: &RuleFinding) -> TestFinding {
        let description = finding.rule.description();
        let exhibits = self.chronology.exhibits(&self.record, finding);
        TestFinding {
            rule: TestRule {
                name: description.name,
                sentence: description.sentence,
                section: description.section,
                lesson: description.lesson,
                bug: finding.bug.clone(),
                figure_2: self.figure_2_rule(finding),
            },
            certain: finding.certain,
            node: finding.node.clone(),
            step: self.step_of(finding),
            text: finding.text.clone(),
            messages: finding.messages.iter().map(|id| self.describe_step(self.message(*id).steps.sent)).collect(),
            evidence: exhibits.into_iter().map(|exhibit| self.describe_exhibit(exhibit)).collect(),
            likely: finding.likely.clone(),
            output: finding.output.clone(),
            starts: self.proof_scenes(finding).iter().map(|scene| scene.first_step).collect(),
        }
    }

    /// The part of Figure 2 that a finding violates, by its name in `www/views/why/figure-2.js`. There, `state` is the
    /// list of what must be persisted.
    fn figure_2_rule(&self, finding: &RuleFinding) -> Option<&'static str> {
        let offending = self.message_at(self.step_of(finding)).map(|message| message.meaning).unwrap_or_default();
        let is_crash = |step| matches!(self.event(step), Some(Happening::Crash { .. }));
        let has_crashed = self.proof_scenes(finding).iter().any(|scene| is_crash(scene.first_step));
        match finding.rule {
            Rule::OneVotePerTerm | Rule::CurrentTerm | Rule::KeepEntries if has_crashed => Some("state"),
            Rule::OneVotePerTerm | Rule::UpToDateVote => Some("vote"),
            Rule::CurrentTerm if !offending.is_reply() => Some("startElection"),
            Rule::CurrentTerm if offending.kind == Kind::Vote => Some("voteTerm"),
            Rule::CurrentTerm => Some("appendTerm"),
            Rule::MajorityToLead => Some("countVotes"),
            Rule::PreviousEntry => Some("previousEntry"),
            Rule::KeepEntries | Rule::PossibleLog => Some("conflict"),
            Rule::MajorityToCommit | Rule::CommitOwnTerm => Some("commit"),
            Rule::SameCommands | Rule::Linearizable | Rule::Progress | Rule::KeepRunning => None,
        }
    }

    /// The step that reveals a finding, or the last step if the finding points beyond the end of the run.
    fn step_of(&self, finding: &RuleFinding) -> usize {
        finding.event.saturating_add(1).min(self.record.events.len())
    }

    /// What happens in a step. Returns `None` for step 0 and for steps beyond the end.
    fn event(&self, step: usize) -> Option<&Happening> {
        Some(&self.record.events.get(step.checked_sub(1)?)?.what)
    }

    /// `id` must occur in the run. [`validate_and_index`] has made sure that every such ID belongs to a message.
    fn message(&self, id: u64) -> RecordedMessage<'_> {
        let steps = &self.messages[&id];
        let Some(Happening::Send { from, to, body, .. }) = self.event(steps.sent) else {
            unreachable!("a message begins with its sending")
        };
        RecordedMessage { id, from, to, body, meaning: self.checker.meaning(id), steps }
    }

    /// Whether a state machine applies a command or uses a snapshot in a step, without that being evidence.
    fn is_routine_of_state_machine(&self, step: usize) -> bool {
        let is_evidence = |finding: &RuleFinding| finding.events.contains(&(step - 1));
        matches!(self.event(step), Some(Happening::Apply(_) | Happening::Snapshot(_)))
            && !self.record.findings.iter().any(is_evidence)
    }

    /// `None` unless a message arrives late in this step.
    fn lateness(&self, step: usize) -> Option<Lateness> {
        self.chronology.lateness(step.checked_sub(1)?)
    }

    /// Every name that is not a node's belongs to a client.
    fn is_client(&self, name: &str) -> bool {
        self.checker.node(name).is_none()
    }

    /// The message that is sent, delivered or lost in a step.
    fn message_at(&self, step: usize) -> Option<RecordedMessage<'_>> {
        match self.event(step)? {
            Happening::Send { id, .. } | Happening::Deliver { id } | Happening::Lose { id } => Some(self.message(*id)),
            Happening::Crash { .. } | Happening::Restart { .. } | Happening::Partition { .. } => None,
            Happening::Apply(_) | Happening::Snapshot(_) => None,
        }
    }
}

/// Checks that the parts of a file are consistent, and returns the steps of each message by its ID. The error says what
/// is wrong.
///
/// The file may have been edited, and the rest of this module looks up nodes and messages without further checks.
fn validate_and_index(record: &Record) -> Result<BTreeMap<u64, MessageSteps>, String> {
    let nodes: BTreeSet<&String> = record.nodes.iter().collect();
    let has_duplicates = nodes.len() != record.nodes.len();
    if has_duplicates || nodes.is_empty() || nodes.len() > usize::from(MAX_NODES) {
        return Err(format!("`nodes` must list 1 to {MAX_NODES} distinct names"));
    }

    let mut messages: BTreeMap<u64, MessageSteps> = BTreeMap::new();
    let mut previous_time = 0;
    for (step, event) in (1..).zip(&record.events) {
        if event.at < previous_time {
            return Err(format!("event {step} is earlier than the one before it"));
        }
        previous_time = event.at;
        match &event.what {
            Happening::Send { id, .. } => {
                if messages.contains_key(id) {
                    return Err(format!("event {step} sends message {id} a second time"));
                }
                messages.insert(*id, MessageSteps { sent: step, ends: Vec::new() });
            }
            Happening::Deliver { id } | Happening::Lose { id } => {
                let Some(message) = messages.get_mut(id) else {
                    return Err(format!("event {step} refers to message {id}, which was not sent earlier"));
                };
                message.ends.push(step);
            }
            Happening::Crash { .. } | Happening::Restart { .. } | Happening::Partition { .. } => {}
            Happening::Apply(_) | Happening::Snapshot(_) => {}
        }
        if let Some(name) = unknown_node(&event.what, &nodes) {
            return Err(format!("event {step} refers to `{}`, which is not one of the nodes", excerpt(name)));
        }
    }

    let mut cited = record.findings.iter().flat_map(|finding| &finding.messages);
    if let Some(id) = cited.find(|id| !messages.contains_key(id)) {
        return Err(format!("a finding refers to message {id}, which was never sent"));
    }
    let mut cited = record.findings.iter().flat_map(|finding| &finding.events);
    if let Some(index) = cited.find(|index| **index >= record.events.len()) {
        return Err(format!("a finding refers to event index {index}, which is not in the run"));
    }
    Ok(messages)
}

/// A name in an event that should be one of `nodes` but isn't.
fn unknown_node<'a>(what: &'a Happening, nodes: &BTreeSet<&String>) -> Option<&'a String> {
    let is_unknown = |name: &String| !nodes.contains(name);
    match what {
        // One end of a message may be a client, but not both.
        Happening::Send { from, to, .. } => (is_unknown(from) && is_unknown(to)).then_some(from),
        Happening::Crash { node }
        | Happening::Restart { node }
        | Happening::Apply(Applied { node, .. })
        | Happening::Snapshot(SnapshotUse { node, .. }) => is_unknown(node).then_some(node),
        Happening::Partition { groups } => groups.iter().flatten().find(|node| is_unknown(node)),
        Happening::Deliver { .. } | Happening::Lose { .. } => None,
    }
}
