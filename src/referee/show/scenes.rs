//! Divides a run into scenes: a few that prove a finding, or one for each notable step of the whole run.

use std::collections::BTreeSet;

use serde::Serialize;

use super::TestRun;
use super::words::TestMessage;
use crate::playground::view::View;
use crate::referee::{Finding, Happening, Kind, Rule};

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
        Some(self.build_scene(scene.sentence, &steps, &finding.messages))
    }

    /// A scene that shows one step, or the last one if `step` is beyond the end.
    pub(crate) fn moment(&self, step: usize) -> TestScene {
        let step = step.min(self.record.events.len());
        self.build_scene(self.headline(step), &[step], &[])
    }

    /// The scenes that prove a finding. The first one states the finding, the following ones show the evidence in
    /// chronological order, and the last one returns to the violation.
    pub(super) fn proof_scenes(&self, finding: &Finding) -> Vec<ProofScene> {
        let finding_step = self.step_of(finding);
        let statement = || ProofScene { first_step: finding_step, second_step: None, sentence: finding.text.clone() };
        // If the cluster is stuck or a process has exited, the proof merely lists the last messages. None is at fault.
        let blames_a_message = finding.certain && !matches!(finding.rule, Rule::Progress | Rule::KeepRunning);

        let mut evidence = Vec::new();
        let mut ends_with_violation = false;
        let mut steps = self.proof_steps(finding).into_iter().peekable();
        while let Some(first_step) = steps.next() {
            let sent_here = self.message_at(first_step).filter(|message| message.steps.sent == first_step);
            let first_end = sent_here.and_then(|message| message.steps.ends.first().copied());
            let second_step = steps.next_if(|next| Some(*next) == first_end);

            let jumps_back = evidence.is_empty() && first_step < finding_step;
            ends_with_violation = blames_a_message && first_step == finding_step;
            let prefix = if jumps_back { "It begins earlier: " } else { "" };
            let suffix = if ends_with_violation { " That breaks the rule." } else { "" };
            let sentence = format!("{prefix}{}.{suffix}", self.sentence(first_step));
            evidence.push(ProofScene { first_step, second_step, sentence });
        }
        if !evidence.is_empty() && !ends_with_violation {
            evidence.push(statement());
        }
        [statement()].into_iter().chain(evidence).collect()
    }

    /// The steps up to a finding in which one of its messages is sent, delivered or lost, together with any crash or
    /// restart of the accused node after the first of them.
    fn proof_steps(&self, finding: &Finding) -> BTreeSet<usize> {
        let finding_step = self.step_of(finding);
        let mut steps = BTreeSet::new();
        for id in &finding.messages {
            let message = &self.messages[id];
            steps.insert(message.sent);
            steps.extend(&message.ends);
        }
        steps.retain(|step| *step <= finding_step);

        let first_step = steps.first().copied().unwrap_or(finding_step);
        for step in first_step..finding_step {
            if let Some(Happening::Crash { node } | Happening::Restart { node }) = self.event(step)
                && finding.node.as_ref() == Some(node)
            {
                steps.insert(step);
            }
        }
        steps
    }

    /// The steps at which the scenes of the whole run begin: the start, each fault, each finding, each message from or
    /// to a client, and each Raft request that its sender has not made before.
    pub(super) fn find_starts(&self) -> Vec<usize> {
        let mut earlier_requests = BTreeSet::new();
        let mut is_notable = |step: usize| {
            // A step without a message is the start or a fault.
            let Some(message) = self.message_at(step) else { return true };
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

    pub(super) fn findings_at(&self, step: usize) -> impl Iterator<Item = &Finding> {
        self.record.findings.iter().filter(move |finding| self.step_of(finding) == step)
    }

    /// The caption of a scene that begins with this step.
    fn headline(&self, step: usize) -> String {
        match self.findings_at(step).next() {
            Some(finding) => finding.text.clone(),
            None => format!("{}.", self.sentence(step)),
        }
    }

    /// A scene of the whole run. It shows the steps up to the next scene, except for routine heartbeats.
    fn scene_of_run(&self, index: usize) -> Option<TestScene> {
        let start = *self.starts.get(index)?;
        let next_start = self.starts.get(index + 1).copied().unwrap_or(self.record.events.len() + 1);
        // If the scene begins with a heartbeat, that one is shown all the way to its receiver.
        let opening_message = self.message_at(start).map(|message| message.id);
        let is_shown = |step: &usize| match self.message_at(*step) {
            Some(message) => Some(message.id) == opening_message || !self.is_routine(&message),
            None => true,
        };
        let steps: Vec<usize> = (start..next_start).filter(is_shown).take(MAX_STEPS).collect();
        Some(self.build_scene(self.headline(start), &steps, &[]))
    }

    /// A scene with a view before the first of `steps`, which must not be empty, and one after each of them. The views
    /// show the messages of those steps, and also `extra_messages` while they are in flight.
    fn build_scene(&self, sentence: String, steps: &[usize], extra_messages: &[u64]) -> TestScene {
        let own_messages: BTreeSet<u64> =
            steps.iter().filter_map(|step| self.message_at(*step)).map(|message| message.id).collect();
        let shown_messages: BTreeSet<u64> = own_messages.iter().chain(extra_messages).copied().collect();
        let view_after = |step: usize| self.view(step, shown_messages.iter().copied());
        let mut views = vec![view_after(steps[0].saturating_sub(1))];
        views.extend(steps.iter().map(|step| view_after(*step)));
        TestScene { sentence, views, messages: own_messages.into_iter().map(|id| self.describe_message(id)).collect() }
    }
}
