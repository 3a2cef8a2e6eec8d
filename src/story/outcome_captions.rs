//! Which [`Outcome`] a scene names, and what it says about it.
//!
//! An outcome never ends a scene, because stored runs rely on where scenes end. It takes over the caption of the scene
//! in which it arises. If that scene has greater news, an outcome that lasts is postponed to the next one.

use super::caption::{Caption, CaptionTarget};
use super::describe::SceneContext;
use super::highlights::{Highlight, Memory, Rank};
use super::situation::lacking_majority;
use super::tracked_write::{TrackedWrite, is_retry};
use crate::playground::Playground;
use crate::playground::outcomes::{Candidate, Outcome};
use crate::playground::timeline::EventData;
use crate::playground::view::lookup::{holders_of, node_of};
use crate::playground::view::{DetailedView, View};
use crate::protocol::Value;
use crate::protocol::view::{Retry, Slot, SlotKind};
use crate::types::NodeId;

/// An outcome that is new to the reader.
pub(super) struct NewOutcome {
    pub(super) outcome: Outcome,
    /// The position of the first view of the scene that shows it.
    pub(super) position: usize,
    /// Whether it still holds at the end of the scene.
    pub(super) lasts: bool,
}

impl NewOutcome {
    /// All that arise in a scene, and those that the scene before has postponed. `shown` has a view before its steps
    /// and one after each, and the cluster is at the last.
    pub(super) fn find(cluster: &Playground, shown: &[DetailedView], memory: &Memory) -> Vec<NewOutcome> {
        let Some(first) = shown.first() else { return Vec::new() };
        let events = cluster.logged_events(first.event_count);
        let events_up_to = |view: &View| events.partition_point(|event| event.line.number <= view.event_count);

        let mut found = Vec::new();
        let mut ongoing: Vec<NewOutcome> = Outcome::in_state(first)
            .into_iter()
            .map(|outcome| NewOutcome { outcome, position: 0, lasts: true })
            .collect();
        for position in 1..shown.len() {
            let before = &shown[position - 1];
            let after = &shown[position];
            let happened = Outcome::in_step(&events[events_up_to(before)..events_up_to(after)], before, after);
            found.extend(happened.into_iter().map(|outcome| NewOutcome { outcome, position, lasts: false }));

            // A state that goes on keeps the position at which it began. Those that are left over have ended.
            let mut ended = std::mem::take(&mut ongoing);
            for outcome in Outcome::in_state(after) {
                let earlier = ended.iter().position(|state| outcome.continues(&state.outcome));
                let position = earlier.map_or(position, |earlier| ended.remove(earlier).position);
                ongoing.push(NewOutcome { outcome, position, lasts: true });
            }

            // A caption must be true at the end of its scene. Of the states that are over, only a split vote stays so.
            let has_held_in_scene = position > 1;
            ended.retain(|state| has_held_in_scene && matches!(state.outcome, Outcome::SplitVote { .. }));
            found.extend(ended.into_iter().map(|state| NewOutcome { lasts: false, ..state }));
        }

        found.extend(ongoing);
        // What held before the first step belongs to an earlier scene.
        found.retain(|news| news.position > 0 || memory.is_postponed(&news.outcome));
        found
    }

    /// The one that gets the caption of its scene. The commit that decides the tracked write's fate keeps its own.
    pub(super) fn choose<'a>(
        all: &'a [NewOutcome],
        highlight: Option<&Highlight>,
        context: SceneContext<'_>,
    ) -> Option<&'a NewOutcome> {
        if highlight.is_some_and(|highlight| highlight.describe_tracked_write_fate(context).is_some()) {
            return None;
        }
        let eligible = all.iter().filter(|news| highlight.is_none_or(|highlight| news.outcome.outranks(highlight)));
        eligible.max_by_key(|news| news.outcome.importance())
    }

    /// If the highlight is an election, the caption names its winner too.
    pub(super) fn caption(
        &self,
        highlight: Option<&Highlight>,
        context: SceneContext<'_>,
        shown: &[DetailedView],
    ) -> Caption {
        let caption = self.outcome.caption(&shown[self.position], &context.cluster.retries());
        if let Outcome::LogRepaired { node, .. } = self.outcome {
            // The rejection that leads to a repair rarely has a scene of its own.
            let events = context.cluster.logged_events(shown[0].event_count);
            let has_rejected = events.iter().any(|event| event.is_log_mismatch() && event.node() == Some(node));
            return caption.with("hasRejected", &has_rejected);
        }
        match highlight.map(|highlight| (highlight.event.line.who, &highlight.event.data)) {
            Some((winner, EventData::Elected { term, .. })) => {
                let mut caption = caption.with_optional("winner", winner.map(Value::Process)).with("wonTerm", term);
                // With a winner, the candidates of the split vote are no longer what the picture is about.
                if matches!(self.outcome, Outcome::SplitVote { .. }) {
                    caption.target = None;
                }
                caption
            }
            _ => caption,
        }
    }
}

impl Outcome {
    /// Decides between the outcomes of one scene. A discarded entry comes first, because it can't be postponed.
    pub(super) fn importance(&self) -> u8 {
        match self {
            Outcome::Discarded { .. } => 7,
            Outcome::RetrySkipped { .. } => 6,
            Outcome::TwoLeaders { .. } => 5,
            Outcome::SplitVote { .. } => 4,
            Outcome::UncommittedOnMajority { .. } => 3,
            Outcome::CannotCommit { .. } => 2,
            Outcome::LogRepaired { .. } => 1,
            Outcome::LateCopyIgnored { .. } => 0,
        }
    }

    /// Whether it takes the caption from a highlight. What a person or a bug has done is always told.
    fn outranks(&self, highlight: &Highlight) -> bool {
        match self {
            Outcome::LogRepaired { .. } | Outcome::LateCopyIgnored { .. } => highlight.rank < Rank::Rewrite,
            // Their captions can name the winner as well.
            Outcome::TwoLeaders { .. } | Outcome::SplitVote { .. } | Outcome::UncommittedOnMajority { .. }
                if highlight.is_election() =>
            {
                highlight.rank < Rank::Breach
            }
            _ => highlight.rank < Rank::Fault,
        }
    }

    /// The kind of its caption.
    pub(super) fn kind(&self) -> &'static str {
        match self {
            Outcome::SplitVote { .. } => "split-vote",
            Outcome::CannotCommit { .. } => "cannot-commit",
            Outcome::TwoLeaders { .. } => "two-lead",
            Outcome::UncommittedOnMajority { .. } => "uncommitted-on-majority",
            Outcome::Discarded { .. } => "write-removed",
            Outcome::LogRepaired { .. } => "log-repaired",
            Outcome::RetrySkipped { .. } => "retry-skipped",
            Outcome::LateCopyIgnored { .. } => "late-copy",
        }
    }

    /// `view` is one that shows the outcome.
    pub(super) fn caption(&self, view: &View, retries: &[Retry]) -> Caption {
        let caption = Caption::new(self.kind());
        match self {
            Outcome::SplitVote { term, candidates } => name_votes(caption, candidates).with("term", term),
            Outcome::CannotCommit { leader, entry, voters, reached } => name_entry(caption.about(*leader), entry)
                .with("count", &reached.len())
                .with("of", &voters.len())
                .with("isRetry", &is_retry(entry, retries))
                .pointing_at(CaptionTarget::Copies { index: entry.index }),
            Outcome::TwoLeaders { leader, stale } => caption
                .about(*leader)
                .with_nodes("old", *stale)
                .with("count", &(stale.len() + 1))
                .pointing_at(CaptionTarget::Servers(stale.with(*leader))),
            Outcome::UncommittedOnMajority { leader, entry } => {
                name_entry(caption.about(*leader), entry).pointing_at(CaptionTarget::Copies { index: entry.index })
            }
            Outcome::Discarded { node, leader, entries } => {
                name_discarded(caption, *node, entries, view).with("leader", leader)
            }
            Outcome::LogRepaired { node, leader, first, last } => caption
                .about(*node)
                .with("leader", leader)
                .with("first", first)
                .with("last", last)
                .pointing_at(CaptionTarget::Entries { first: *first, last: *last }),
            Outcome::RetrySkipped { leader, entry } => {
                name_entry(caption.about(*leader), entry).pointing_at(CaptionTarget::Entry { index: entry.index })
            }
            Outcome::LateCopyIgnored { node } => caption.about(*node),
        }
    }
}

fn name_entry(caption: Caption, entry: &Slot) -> Caption {
    caption.with_command(entry.command().as_ref()).with("index", &entry.index).with("oldTerm", &entry.epoch.number)
}

fn name_votes(caption: Caption, candidates: &[Candidate]) -> Caption {
    // The term can be lost before all votes are cast, and the caption must stay true when they are.
    let max_votes = candidates.iter().map(|candidate| candidate.possible_votes.len()).max().unwrap_or(0);
    let nodes = candidates.iter().map(|candidate| candidate.id).collect();
    caption
        .pointing_at(CaptionTarget::Servers(nodes))
        .with_nodes("nodes", nodes)
        .with("votes", &max_votes)
        .with("isTie", &candidates.iter().all(|candidate| candidate.votes.len() == max_votes))
}

/// Names the first command among the entries, of which there is at least one, and counts the others.
fn name_discarded(caption: Caption, node: NodeId, entries: &[Slot], view: &View) -> Caption {
    let entry = entries.iter().find(|entry| entry.kind == SlotKind::Command).unwrap_or(&entries[0]);
    // A write is named by its value, which covers its retries. Any other entry is named by its index.
    let is_write = TrackedWrite::of(entry).is_some();
    let is_named = |other: &Slot| if is_write { other.text == entry.text } else { other.index == entry.index };
    let others = entries.iter().filter(|other| !is_named(other)).count() as u64;

    let repeats_it = |other: &Slot| other.epoch.number > entry.epoch.number && other.text == entry.text;
    let mut committed = view.nodes.iter().flat_map(|card| &card.node.slots).filter(|other| other.committed);
    let is_retry_committed = entry.kind == SlotKind::Command && committed.any(repeats_it);

    let quorums = node_of(view, node).map_or(&[][..], |node| &node.quorums);
    let was_on_majority =
        !quorums.is_empty() && lacking_majority(quorums, holders_of(view, entry).with(node)).is_none();
    name_entry(caption.about(node), entry)
        .with("others", &others)
        .with("isCommitted", &entry.committed)
        .with("isRetryCommitted", &is_retry_committed)
        .with("wasOnMajority", &was_on_majority)
        .pointing_at(CaptionTarget::RemovedEntry { index: entry.index, term: entry.epoch.number })
}
