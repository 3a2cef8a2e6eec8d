//! A saved run of `test` as the page shows it: the same [`View`](crate::playground::view::View)s as those of a
//! simulation, and scenes of them.
//!
//! A *step* is an event of the file, and step 0 is the start. One pass of the referee notes each change of the cluster,
//! so any moment of a long run is then as quick to show as the first.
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

use super::{Finding, Happening, Meaning, Record, Referee, Rule};
use crate::sim::Refused;
use crate::types::{MAX_NODES, excerpt};
use inferred::Inferred;
#[cfg(all(test, feature = "room"))]
pub(crate) use scenes::TestScene;
use words::TestMessage;

/// A saved run that is ready to be shown.
pub(crate) struct TestRun {
    record: Record,
    /// It has seen all events.
    referee: Referee,
    inferred: Inferred,
    /// By their IDs.
    messages: BTreeMap<u64, Sent>,
    /// The IDs of the messages that prove a finding.
    proofs: BTreeSet<u64>,
    /// The first step of each scene of the whole run.
    starts: Vec<usize>,
}

/// What has happened to a message.
struct Sent {
    step: usize,
    /// The steps in which it arrived or was lost. There are several if the network has repeated it.
    ends: Vec<usize>,
}

/// A message of the file.
struct Letter<'a> {
    id: u64,
    from: &'a str,
    to: &'a str,
    body: &'a Value,
    meaning: Meaning,
    sent: &'a Sent,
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
    /// They prove it.
    messages: Vec<TestMessage>,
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
    bug: Option<&'static str>,
    /// The rule of Figure 2 that demands it, as the page calls that.
    figure_2: Option<&'static str>,
}

impl TestRun {
    /// `name` is what errors call the file.
    pub(crate) fn open(name: &str, text: &str) -> Result<TestRun, Refused> {
        if !Record::is_record(text) {
            return Err(Refused(format!("{name} is not a saved run: expected a file of `raft-playground test`")));
        }
        let record = Record::parse(name, text)?;
        let messages = check(&record).map_err(|what| {
            Refused(format!("{name} is damaged ({what}): expected a run as `raft-playground test` saves it"))
        })?;
        let mut referee = Referee::new(&record.nodes, record.fields.clone());
        let inferred = Inferred::follow(&record, &mut referee);
        let proofs = record.findings.iter().flat_map(|finding| finding.messages.iter().copied()).collect();
        let mut run = TestRun { record, referee, inferred, messages, proofs, starts: Vec::new() };
        run.starts = run.find_starts();
        Ok(run)
    }

    pub(crate) fn outline(&self) -> TestOutline {
        let Record { test, command, findings, events, .. } = &self.record;
        let findings = findings.iter().map(|finding| self.finding(finding)).collect();
        let test = test.clone();
        let command = command.clone();
        let starts = self.starts.clone();
        TestOutline { test, command, steps: events.len(), starts, findings }
    }

    fn finding(&self, finding: &Finding) -> TestFinding {
        let about = finding.rule.about();
        TestFinding {
            rule: TestRule {
                name: about.name,
                sentence: about.sentence,
                section: about.section,
                lesson: about.lesson,
                bug: about.bug,
                figure_2: self.in_figure_2(finding),
            },
            certain: finding.certain,
            node: finding.node.clone(),
            step: self.step_of(finding),
            text: finding.text.clone(),
            messages: finding.messages.iter().map(|id| self.message_text(*id)).collect(),
            likely: finding.likely.clone(),
            output: finding.output.clone(),
            starts: self.proof(finding).iter().map(|scene| scene.first).collect(),
        }
    }

    /// The names are those of `www/rules/figure-2.js`, and `state` is what must be on disk.
    fn in_figure_2(&self, finding: &Finding) -> Option<&'static str> {
        let shown = self.letter_at(self.step_of(finding)).map(|letter| letter.meaning).unwrap_or_default();
        let is_vote = shown.kind == super::Kind::Vote;
        let is_crash = |cut: &scenes::Cut| matches!(self.event(cut.first), Some(Happening::Crash { .. }));
        let has_crashed = self.proof(finding).iter().any(is_crash);
        match finding.rule {
            Rule::OneVotePerTerm | Rule::CurrentTerm | Rule::KeepEntries if has_crashed => Some("state"),
            Rule::OneVotePerTerm | Rule::UpToDateVote => Some("vote"),
            Rule::CurrentTerm if shown.answers.is_none() => Some("startElection"),
            Rule::CurrentTerm => Some(if is_vote { "voteTerm" } else { "appendTerm" }),
            Rule::MajorityToLead => Some("countVotes"),
            Rule::PreviousEntry => Some("previousEntry"),
            Rule::KeepEntries | Rule::PossibleLog => Some("conflict"),
            Rule::MajorityToCommit | Rule::CommitOwnTerm => Some("commit"),
            Rule::Linearizable | Rule::Progress | Rule::KeepRunning => None,
        }
    }

    /// A finding about the whole run may name the place after its last event.
    fn step_of(&self, finding: &Finding) -> usize {
        finding.event.saturating_add(1).min(self.record.events.len())
    }

    fn event(&self, step: usize) -> Option<&Happening> {
        Some(&self.record.events.get(step.checked_sub(1)?)?.what)
    }

    /// Every ID in the file has its message, as [`check`] has seen.
    fn letter(&self, id: u64) -> Letter<'_> {
        let sent = &self.messages[&id];
        let Some(Happening::Send { from, to, body, .. }) = self.event(sent.step) else {
            unreachable!("a message begins with its sending")
        };
        Letter { id, from, to, body, meaning: self.referee.meaning(id), sent }
    }

    /// The message that leaves, arrives or is lost in a step.
    fn letter_at(&self, step: usize) -> Option<Letter<'_>> {
        match self.event(step)? {
            Happening::Send { id, .. } | Happening::Deliver { id } | Happening::Lose { id } => Some(self.letter(*id)),
            Happening::Crash { .. } | Happening::Restart { .. } | Happening::Partition { .. } => None,
        }
    }
}

/// Checks that the parts of a file fit each other, and lists its messages.
fn check(record: &Record) -> Result<BTreeMap<u64, Sent>, String> {
    let names: BTreeSet<&String> = record.nodes.iter().collect();
    if names.len() != record.nodes.len() || !(1..=usize::from(MAX_NODES)).contains(&names.len()) {
        return Err(format!("`nodes` must have 1 to {MAX_NODES} different names"));
    }
    let mut messages: BTreeMap<u64, Sent> = BTreeMap::new();
    let mut now = 0;
    for (step, event) in (1..).zip(&record.events) {
        if event.at < now {
            return Err(format!("event {step} is earlier than the one before it"));
        }
        now = event.at;
        let stranger = match &event.what {
            Happening::Send { id, from, to, .. } => {
                if messages.insert(*id, Sent { step, ends: Vec::new() }).is_some() {
                    return Err(format!("event {step} sends message {id} a second time"));
                }
                Some(from).filter(|from| !names.contains(from) && !names.contains(to))
            }
            Happening::Deliver { id } | Happening::Lose { id } => {
                let unsent = || format!("event {step} names message {id}, which was not sent before");
                messages.get_mut(id).ok_or_else(unsent)?.ends.push(step);
                None
            }
            Happening::Crash { node } | Happening::Restart { node } => Some(node).filter(|node| !names.contains(node)),
            Happening::Partition { groups } => groups.iter().flatten().find(|node| !names.contains(node)),
        };
        if let Some(name) = stranger {
            return Err(format!("event {step} names `{}`, which is not among the nodes", excerpt(name)));
        }
    }
    match record.findings.iter().flat_map(|finding| &finding.messages).find(|id| !messages.contains_key(id)) {
        Some(id) => Err(format!("a finding names message {id}, which was never sent")),
        None => Ok(messages),
    }
}
