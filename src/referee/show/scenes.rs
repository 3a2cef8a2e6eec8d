//! Cuts a run into scenes: a few for the proof of a finding, and one for each piece of news in the whole run.

use std::collections::BTreeSet;

use serde::Serialize;

use super::TestRun;
use super::words::TestMessage;
use crate::playground::view::View;
use crate::referee::{Finding, Happening, Kind, Rule};

/// A scene has a fixed time, so more steps would be too fast to see.
const MAX_STEPS: usize = 40;

/// A scene of a saved run of `test`.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct TestScene {
    pub(super) sentence: String,
    /// One before the scene, and one after each step that it shows.
    pub(super) views: Vec<View>,
    /// Those that leave, arrive or are lost in it.
    pub(super) messages: Vec<TestMessage>,
}

/// A scene of a proof: one step, or the sending of a message and its end.
pub(super) struct Cut {
    pub(super) first: usize,
    end: Option<usize>,
    sentence: String,
}

impl TestRun {
    /// A scene of a finding's proof or else of the whole run, by their indexes. None if there is no such scene.
    pub(crate) fn scene(&self, finding: Option<usize>, index: usize) -> Option<TestScene> {
        let Some(finding) = finding else { return self.scene_of_run(index) };
        let finding = self.record.findings.get(finding)?;
        let Cut { first, end, sentence } = self.proof(finding).into_iter().nth(index)?;
        let steps: Vec<usize> = [first].into_iter().chain(end).collect();
        Some(self.film(sentence, &steps, &finding.messages))
    }

    /// One step as a scene.
    pub(crate) fn moment(&self, step: usize) -> TestScene {
        let step = step.min(self.record.events.len());
        self.film(self.headline(step), &[step], &[])
    }

    /// First the finding, then its messages with the crashes of its node, in the order of time.
    pub(super) fn proof(&self, finding: &Finding) -> Vec<Cut> {
        let last = self.step_of(finding);
        let messages = finding.messages.iter().map(|id| &self.messages[id]);
        let mut steps: BTreeSet<usize> =
            messages.flat_map(|sent| sent.ends.iter().chain([&sent.step])).copied().collect();
        let is_own_fault = |step: &usize| match self.event(*step) {
            Some(Happening::Crash { node } | Happening::Restart { node }) => finding.node.as_ref() == Some(node),
            _ => false,
        };
        steps.extend((steps.first().copied().unwrap_or(last)..last).filter(is_own_fault));

        let verdict = || Cut { first: last, end: None, sentence: finding.text.clone() };
        // A cluster that is stuck or has lost a process merely has some last messages.
        let is_by_message = finding.certain && !matches!(finding.rule, Rule::Progress | Rule::KeepRunning);
        let mut cuts = vec![verdict()];
        let mut has_ended = false;
        let mut steps = steps.range(..=last).copied().peekable();
        while let Some(first) = steps.next() {
            let sent = self.letter_at(first).map(|letter| letter.sent).filter(|sent| sent.step == first);
            let end = steps.next_if(|next| sent.is_some_and(|sent| sent.ends.first() == Some(next)));
            let before = if cuts.len() == 1 && first < last { "It begins earlier: " } else { "" };
            has_ended = is_by_message && first == last;
            let after = if has_ended { " That breaks the rule." } else { "" };
            cuts.push(Cut { first, end, sentence: format!("{before}{}.{after}", self.sentence(first)) });
        }
        if cuts.len() > 1 && !has_ended {
            cuts.push(verdict());
        }
        cuts
    }

    /// News is a fault, a finding, what clients ask and hear, and a request of Raft that its node has not made before.
    pub(super) fn find_starts(&self) -> Vec<usize> {
        let mut known = BTreeSet::new();
        let mut is_news = |step: usize| {
            let Some(letter) = self.letter_at(step) else { return true };
            let meaning = letter.meaning;
            if letter.sent.step != step || meaning.answers.is_some() {
                return false;
            }
            let end = if meaning.end > meaning.prev { meaning.end } else { 0 };
            match meaning.kind {
                Kind::Other => [letter.from, letter.to].iter().any(|name| self.referee.node(name).is_none()),
                kind => known.insert((letter.from, kind as u8, meaning.term, end)),
            }
        };
        (0..=self.record.events.len()).filter(|step| is_news(*step) || self.findings_at(*step).count() > 0).collect()
    }

    pub(super) fn findings_at(&self, step: usize) -> impl Iterator<Item = &Finding> {
        self.record.findings.iter().filter(move |finding| self.step_of(finding) == step)
    }

    fn headline(&self, step: usize) -> String {
        self.findings_at(step)
            .next()
            .map_or_else(|| format!("{}.", self.sentence(step)), |finding| finding.text.clone())
    }

    fn scene_of_run(&self, index: usize) -> Option<TestScene> {
        let first = *self.starts.get(index)?;
        let next = self.starts.get(index + 1).copied().unwrap_or(self.record.events.len() + 1);
        // A heartbeat that is news has its whole way shown.
        let own = self.letter_at(first).map(|letter| letter.id);
        let is_shown = |step: &usize| {
            self.letter_at(*step).is_none_or(|letter| Some(letter.id) == own || !self.is_routine(&letter))
        };
        let steps: Vec<usize> = (first..next).filter(is_shown).take(MAX_STEPS).collect();
        Some(self.film(self.headline(first), &steps, &[]))
    }

    /// `steps` is not empty. Besides their own messages, `waiting` ones are in the air.
    fn film(&self, sentence: String, steps: &[usize], waiting: &[u64]) -> TestScene {
        let own: BTreeSet<u64> = steps.iter().filter_map(|step| Some(self.letter_at(*step)?.id)).collect();
        let shown: BTreeSet<u64> = own.iter().chain(waiting).copied().collect();
        let before = steps[0].saturating_sub(1);
        let views = [before].iter().chain(steps).map(|step| self.view(*step, shown.iter().copied())).collect();
        TestScene { sentence, views, messages: own.into_iter().map(|id| self.message_text(id)).collect() }
    }
}
