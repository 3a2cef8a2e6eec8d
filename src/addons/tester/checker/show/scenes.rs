//! Divides a run into scenes: a few that prove a finding, or one for each notable step of the whole run.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;

use super::TestRun;
use super::inferred::node_id;
use super::words::TestMessage;
use crate::addons::tester::checker::{Happening, Kind, Rule, RuleFinding};
use crate::playground::view::View;
use crate::types::{MessageId, NodeId};

/// A scene plays for a fixed time, so more steps than this would pass too quickly to see.
const MAX_STEPS: usize = 40;

/// A scene of a saved run of `test`.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct TestScene {
    pub(super) sentence: String,
    /// One before the scene, and one after each step that it shows.
    pub(crate) views: Vec<View>,
    /// Those that leave, arrive or are lost in it.
    pub(super) messages: Vec<TestMessage>,
    /// The message that a scene is about, if it arrives or is lost in it. The picture keeps it in sight.
    pub(super) ending: Option<TestEnding>,
    /// What a state machine does in its last step.
    pub(super) deed: Option<TestDeed>,
    /// The nodes whose logs are not known in full at its end.
    pub(super) unknown_logs: Vec<NodeId>,
}

/// A message that reaches the end of its way in a scene of a saved run.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct TestEnding {
    id: MessageId,
    pub(super) is_late: bool,
}

/// What the state machine of a node does, which changes nothing else in the picture.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct TestDeed {
    node: NodeId,
    /// Such as "applies index 3".
    pub(super) label: String,
}

/// The outline of one scene in a proof. It shows a single step, or a message from its sending to its delivery or loss.
pub(super) struct ProofScene {
    pub(super) first_step: usize,
    /// The delivery or loss of the message that `first_step` sends, if nothing else in the proof happens in between.
    second_step: Option<usize>,
    sentence: String,
}

impl TestRun {
    /// Scene number `index` of the proof of finding number `finding`, or of the whole run if `finding` is `None`. Both
    /// count from 0. Returns `None` if there is no such scene.
    pub(crate) fn scene(&self, finding: Option<usize>, index: usize) -> Option<TestScene> {
        let Some(finding) = finding else { return self.scene_of_run(index) };
        let finding = self.record.findings.get(finding)?;
        let scene = self.proof_scenes(finding).into_iter().nth(index)?;
        let mut steps = vec![scene.first_step];
        steps.extend(scene.second_step);
        let ending = self.ending_at(scene.second_step.unwrap_or(scene.first_step));
        Some(TestScene { ending, ..self.build_scene(scene.sentence, &steps, &finding.messages) })
    }

    /// A scene that shows one step, or the last one if `step` is beyond the end.
    pub(crate) fn moment(&self, step: usize) -> TestScene {
        let step = step.min(self.record.events.len());
        TestScene { ending: self.ending_at(step), ..self.build_scene(self.headline(step), &[step], &[]) }
    }

    fn deed_at(&self, step: usize) -> Option<TestDeed> {
        let (node, label) = match self.event(step)? {
            Happening::Apply(applied) => (&applied.node, format!("applies index {}", applied.index)),
            Happening::Snapshot(snapshot) => (&snapshot.node, format!("snapshot up to {}", snapshot.index)),
            _ => return None,
        };
        Some(TestDeed { node: node_id(self.checker.node(node)?), label })
    }

    /// The message that arrives or is lost in a step.
    fn ending_at(&self, step: usize) -> Option<TestEnding> {
        let message = self.message_at(step)?;
        let copy = message.steps.ends.binary_search(&step).ok()?;
        Some(TestEnding { id: self.message_id(&message, copy), is_late: self.lateness(step).is_some() })
    }

    /// The scenes that prove a finding. The first one states the finding, the following ones show the evidence in
    /// chronological order, and the last one returns to the violation.
    pub(super) fn proof_scenes(&self, finding: &RuleFinding) -> Vec<ProofScene> {
        let finding_step = self.step_of(finding);
        let statement = || ProofScene { first_step: finding_step, second_step: None, sentence: finding.text.clone() };
        // If the cluster is stuck or a process has exited, the proof merely lists the last messages. None is at fault.
        let blames_a_step = finding.certain && !matches!(finding.rule, Rule::Progress | Rule::KeepRunning);

        let mut evidence = Vec::new();
        let mut ends_with_violation = false;
        let mut steps = self.proof_steps(finding).into_iter().peekable();
        while let Some(first_step) = steps.next() {
            let sent_here = self.message_at(first_step).filter(|message| message.steps.sent == first_step);
            let first_end = sent_here.and_then(|message| message.steps.ends.first().copied());
            // A late arrival gets a scene of its own, whose caption says that it is late.
            let arrives_late = first_end.is_some_and(|end| end <= finding_step && self.lateness(end).is_some());
            let second_step = steps.next_if(|next| Some(*next) == first_end && !arrives_late);

            let jumps_back = evidence.is_empty() && first_step < finding_step;
            // One node can apply the right command, and so reveal that another one has applied a wrong one.
            let applier = self.event(first_step).and_then(Happening::applier_text);
            let is_bystander = applier.is_some_and(|(node, _)| finding.node.as_deref() != Some(node));
            ends_with_violation = blames_a_step && first_step == finding_step && !is_bystander;
            let prefix = if jumps_back { "It begins earlier: " } else { "" };
            let suffix = if ends_with_violation {
                " That breaks the rule."
            } else if arrives_late {
                " It will arrive late."
            } else {
                self.note_on_partition(second_step.unwrap_or(first_step))
            };
            let sentence = format!("{prefix}{}.{suffix}", self.sentence(first_step));
            evidence.push(ProofScene { first_step, second_step, sentence });
        }
        if !evidence.is_empty() && !ends_with_violation {
            evidence.push(statement());
        }
        [statement()].into_iter().chain(evidence).collect()
    }

    /// Explains a message that arrives although the picture shows a partition in its way. Otherwise it is empty.
    fn note_on_partition(&self, step: usize) -> &'static str {
        let Some(Happening::Deliver { id }) = self.event(step) else { return "" };
        let message = self.message(*id);
        if !self.is_link_cut(&message, step) {
            ""
        } else if self.is_link_cut(&message, message.steps.sent) {
            " The test lets it through the split."
        } else {
            " It left before the split."
        }
    }

    /// The steps of a finding's evidence. A message has one for its sending, and one for each delivery or loss.
    fn proof_steps(&self, finding: &RuleFinding) -> BTreeSet<usize> {
        let mut steps = BTreeSet::new();
        for exhibit in self.chronology.exhibits(&self.record, finding) {
            steps.insert(exhibit.event + 1);
            if let Some(cited) = exhibit.message {
                let message = &self.messages[&cited.id];
                steps.insert(message.sent);
                steps.extend(&message.ends);
            }
        }
        steps.retain(|step| *step <= self.step_of(finding));
        steps
    }

    /// The steps at which the scenes of the whole run begin: the start, each fault, each finding, each message from or
    /// to a client, each Raft request that its sender has not made before, and the late arrival of any evidence.
    pub(super) fn find_starts(&self) -> Vec<usize> {
        let mut earlier_requests = BTreeSet::new();
        let mut is_notable = |step: usize| {
            // A step without a message is the start, a fault, or something that a state machine does.
            let Some(message) = self.message_at(step) else { return !self.is_routine_of_state_machine(step) };
            if self.lateness(step).is_some() {
                return self.proofs.contains(&message.id);
            }
            let meaning = message.meaning;
            if message.steps.sent != step || meaning.is_reply() {
                return false;
            }
            if meaning.kind == Kind::Other {
                return self.is_client(message.from) || self.is_client(message.to);
            }
            // The key leaves out the receiver, so that a broadcast counts once. So do all heartbeats of a term.
            let last_entry = if meaning.has_entries() { meaning.end_index } else { 0 };
            earlier_requests.insert((message.from, meaning.kind, meaning.term, last_entry))
        };
        let steps = 0..=self.record.events.len();
        steps.filter(|step| is_notable(*step) || self.findings_at(*step).next().is_some()).collect()
    }

    pub(super) fn findings_at(&self, step: usize) -> impl Iterator<Item = &RuleFinding> {
        self.record.findings.iter().filter(move |finding| self.step_of(finding) == step)
    }

    /// The caption of a scene that begins with this step.
    fn headline(&self, step: usize) -> String {
        match self.findings_at(step).next() {
            Some(finding) => finding.text.clone(),
            None => format!("{}.", self.sentence(step)),
        }
    }

    /// A scene of the whole run. It shows the steps up to the next scene, except for routine ones.
    fn scene_of_run(&self, index: usize) -> Option<TestScene> {
        let start = *self.starts.get(index)?;
        let next_start = self.starts.get(index + 1).copied().unwrap_or(self.record.events.len() + 1);
        // If the scene begins with a heartbeat, that one is shown all the way to its receiver.
        let opening_message = self.message_at(start).map(|message| message.id);
        let is_shown = |step: &usize| {
            let continues_opening = self.message_at(*step).is_some_and(|message| Some(message.id) == opening_message);
            *step == start || continues_opening || !self.is_routine_step(*step)
        };
        let steps: Vec<usize> = (start..next_start).filter(is_shown).take(MAX_STEPS).collect();
        Some(self.build_scene(self.headline(start), &steps, &[]))
    }

    /// A scene with a view before the first of `steps`, which must not be empty, and one after each of them. The views
    /// show the messages of those steps, and also `extra_messages` while they are in flight.
    fn build_scene(&self, sentence: String, steps: &[usize], extra_messages: &[u64]) -> TestScene {
        // For each message, the last of the steps that concern it.
        let own_messages: BTreeMap<u64, usize> =
            steps.iter().filter_map(|step| Some((self.message_at(*step)?.id, *step))).collect();
        let shown_messages: BTreeSet<u64> = own_messages.keys().chain(extra_messages).copied().collect();
        let view_after = |step: usize| self.view(step, shown_messages.iter().copied());
        let mut views = vec![view_after(steps[0].saturating_sub(1))];
        views.extend(steps.iter().map(|step| view_after(*step)));

        let messages = own_messages.into_values().map(|step| self.describe_step(step)).collect();
        let last_step = steps[steps.len() - 1];
        let nodes = self.inferred.after(last_step).nodes.iter().enumerate();
        let unknown_logs = nodes.filter(|(_, node)| node.is_log_unknown).map(|(index, _)| node_id(index)).collect();
        TestScene { sentence, views, messages, ending: None, deed: self.deed_at(last_step), unknown_logs }
    }
}
