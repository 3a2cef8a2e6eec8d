//! Which [`Outcome`] a scene names, and what it says about it.
//!
//! An outcome never ends a scene, because stored runs rely on where scenes end. It takes over the caption of the scene
//! in which it arises. If that scene has greater news, an outcome that lasts is postponed to the next one.

use super::caption::Caption;
use super::describe::Bounds;
use super::events::read_command;
use super::highlights::{Highlight, Memory, Rank};
use super::situation::lacking_majority;
use super::tracked_write::is_retry;
use crate::playground::Playground;
use crate::playground::outcomes::{Candidate, Outcome};
use crate::playground::view::lookup::{holders_of, node_of};
use crate::playground::view::{DetailedView, View};
use crate::protocol::Value;
use crate::protocol::view::{Retry, Slot, SlotKind};
use crate::types::NodeId;

/// An outcome that is new to the reader.
pub(super) struct News {
    pub(super) outcome: Outcome,
    /// The position of the first view of the scene that shows it.
    pub(super) position: usize,
    /// Whether it still holds at the end of the scene.
    pub(super) lasts: bool,
}

impl News {
    /// All in a scene. `shown` has a view before its steps and one after each, and the
    /// cluster is at the last.
    pub(super) fn find(cluster: &Playground, shown: &[DetailedView], memory: &Memory) -> Vec<News> {
        let Some(first) = shown.first() else { return Vec::new() };
        let events = cluster.logged_events(first.event_count);
        let events_up_to = |view: &View| events.partition_point(|event| event.line.number <= view.event_count);

        let mut found = Vec::new();
        let mut states: Vec<News> =
            Outcome::in_state(first).into_iter().map(|outcome| News { outcome, position: 0, lasts: true }).collect();
        for position in 1..shown.len() {
            let before = &shown[position - 1];
            let after = &shown[position];
            let happened = Outcome::in_step(&events[events_up_to(before)..events_up_to(after)], before, after);
            found.extend(happened.into_iter().map(|outcome| News { outcome, position, lasts: false }));

            let mut ended = std::mem::take(&mut states);
            for outcome in Outcome::in_state(after) {
                let earlier = ended.iter().position(|state| outcome.continues(&state.outcome));
                let position = earlier.map_or(position, |earlier| ended.remove(earlier).position);
                states.push(News { outcome, position, lasts: true });
            }
            // A caption must be true at the end of its scene. Of the states that are over, only a split vote stays so.
            let has_held_in_scene = position > 1;
            ended.retain(|state| has_held_in_scene && matches!(state.outcome, Outcome::SplitVote { .. }));
            found.extend(ended.into_iter().map(|state| News { lasts: false, ..state }));
        }

        found.extend(states);
        found.retain(|news| news.position > 0 || memory.is_postponed(&news.outcome));
        found
    }

    /// The one that gets the caption of its scene. The commit that decides the tracked write's fate keeps its own.
    pub(super) fn choose<'a>(all: &'a [News], highlight: Option<&Highlight>, bounds: Bounds<'_>) -> Option<&'a News> {
        if highlight.is_some_and(|highlight| highlight.decision(bounds).is_some()) {
            return None;
        }
        let eligible = all.iter().filter(|news| highlight.is_none_or(|highlight| news.outcome.outranks(highlight)));
        eligible.max_by_key(|news| news.outcome.importance())
    }

    /// If the highlight is an election, the caption names its winner too.
    pub(super) fn caption(&self, highlight: Option<&Highlight>, bounds: Bounds<'_>, shown: &[DetailedView]) -> Caption {
        let caption = self.outcome.caption(&shown[self.position], &bounds.cluster.retries());
        if let Outcome::LogRepaired { node, .. } = self.outcome {
            // The rejection that leads to a repair rarely has a scene of its own.
            let events = bounds.cluster.logged_events(shown[0].event_count);
            let has_rejected = events.iter().any(|event| event.kind == "log-mismatch" && event.node() == Some(node));
            return caption.with("hasRejected", &has_rejected);
        }
        let Some(Highlight { event, .. }) = highlight.filter(|highlight| highlight.is_election()) else {
            return caption;
        };
        caption.with_optional("winner", event.line.who.map(Value::Process)).with("wonTerm", &event.number("term"))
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
                highlight.rank < Rank::Cause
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
                .with("isRetry", &is_retry(entry, retries)),
            Outcome::TwoLeaders { leader, stale } => {
                caption.about(*leader).with_nodes("old", *stale).with("count", &(stale.len() + 1))
            }
            Outcome::UncommittedOnMajority { leader, entry } => name_entry(caption.about(*leader), entry),
            Outcome::Discarded { node, leader, entries } => {
                name_discarded(caption, *node, entries, view).with("leader", leader)
            }
            Outcome::LogRepaired { node, leader, first, last } => {
                caption.about(*node).with("leader", leader).with("first", first).with("last", last)
            }
            Outcome::RetrySkipped { leader, entry } => name_entry(caption.about(*leader), entry),
            Outcome::LateCopyIgnored { node } => caption.about(*node),
        }
    }
}

fn name_entry(caption: Caption, entry: &Slot) -> Caption {
    caption.with_command(&read_command(&entry.text)).with("index", &entry.index).with("oldTerm", &entry.epoch.number)
}

fn name_votes(caption: Caption, candidates: &[Candidate]) -> Caption {
    // The term can be lost before all votes are cast, and the caption must stay true when they are.
    let max_votes = candidates.iter().map(|candidate| candidate.possible_votes.len()).max().unwrap_or(0);
    caption
        .with_nodes("nodes", candidates.iter().map(|candidate| candidate.id).collect())
        .with("votes", &max_votes)
        .with("isTie", &candidates.iter().all(|candidate| candidate.votes.len() == max_votes))
}

/// Names the first command among the entries, of which there is at least one, and counts those that don't repeat it.
fn name_discarded(caption: Caption, node: NodeId, entries: &[Slot], view: &View) -> Caption {
    let entry = entries.iter().find(|entry| entry.kind == SlotKind::Command).unwrap_or(&entries[0]);
    let others = entries.iter().filter(|other| other.text != entry.text).count() as u64;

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
}
