//! What to say about a highlight.
//!
//! An event has only what its node knows. A reader sees the whole cluster, so the sentence adds what the picture shows,
//! and claims no more than that: an injected bug can win or commit without a majority, and then the sentence must not
//! speak of one.

use super::caption::{Caption, CaptionTarget};
use super::highlights::{Highlight, Rank};
use super::other_protocols::OtherProtocol;
use super::payload::name_payload;
use super::situation::{lacking_majority, sides};
use super::tracked_write::{Fate, TrackedWrite, is_retry};
use crate::check::LINEARIZABILITY;
use crate::kv::{Command, KvError, ShownKeys, schedule_text};
use crate::playground::Playground;
use crate::playground::outcomes::Outcome;
use crate::playground::timeline::{EventData, LoggedEvent, RefusalReason};
use crate::playground::view::lookup::{entry_of, epoch_of, node_of, nodes_where};
use crate::playground::view::{DetailedView, MessageCard, View, WINDOW};
use crate::protocol::Value;
use crate::protocol::view::{RoleMark, Slot, SlotKind, client_command};
use crate::quorum::majority;
use crate::sim::{LastAnswer, Step};
use crate::types::{NodeId, NodeSet, Process};

/// What a caption can draw on besides its highlight.
#[derive(Clone, Copy)]
pub(super) struct SceneContext<'a> {
    /// The view at the start of the scene.
    pub(super) before: &'a DetailedView,
    /// The view before the step of the highlight, or an earlier one of the scene.
    pub(super) prior: &'a View,
    /// The view at the end of the scene.
    pub(super) after: &'a DetailedView,
    /// The cluster at the end of the scene.
    pub(super) cluster: &'a Playground,
    /// The write that the story follows.
    pub(super) tracked_write: &'a Option<TrackedWrite>,
    /// The messages that somebody has dropped, duplicated, delayed or delivered in the scene.
    pub(super) messages: &'a [MessageCard],
}

impl Highlight {
    /// A person who delivers a message wants to see it arrive, unless it causes greater news.
    pub(super) fn caption_of_action(&self, context: SceneContext<'_>) -> Caption {
        let arrival = self.events.iter().find(|event| event.data == EventData::MessageReceived);
        let delivery = match (arrival, context.messages) {
            (Some(arrival), [_]) if !self.is_major() => {
                name_payload(Caption::quote(arrival), "delivered", context.messages)
            }
            _ => None,
        };
        delivery.unwrap_or_else(|| self.caption(context))
    }

    /// Starts from what the event itself says, and chooses a better sentence where the cluster shows more.
    pub(super) fn caption(&self, context: SceneContext<'_>) -> Caption {
        if let Some(breach) = &self.breach {
            return breach.caption(&self.events, context.prior, &self.view);
        }
        let caption = Caption::quote(&self.event);
        match self.event.data {
            EventData::Violation { ref invariant } => self.describe_violation(caption, invariant, context),

            // Faults and repairs.
            EventData::Crashed { .. } | EventData::Restarted | EventData::Started | EventData::Resumed => {
                self.describe_node_fault(caption, context)
            }
            EventData::Isolated { node } => match self.orphaned_write(Some(node), context) {
                Some(write) => write.counted_in(caption.into_kind("leader-isolated-early")),
                None => caption,
            },
            EventData::Partitioned => self.describe_partition(caption),
            EventData::LinksCut { .. } => self.describe_links(caption, "several-links-cut"),
            EventData::LinksHealed { .. } => self.describe_links(caption, "several-links-healed"),
            EventData::LinkRuleSet => self.describe_client_fault(context).unwrap_or(caption),
            EventData::MessageLost { from, to } => {
                self.describe_payload("lost", context).unwrap_or_else(|| self.describe_loss(caption, from, to))
            }
            EventData::MessageDuplicated => self.describe_payload("duplicated", context).unwrap_or(caption),
            EventData::MessageDelayed { .. } => self.describe_payload("delayed", context).unwrap_or(caption),

            // Elections. An attempt to lead has a minor rank only if such attempts have failed before.
            EventData::ElectionStarted { .. } | EventData::PreVoteStarted { .. } | EventData::PrepareSent
                if self.rank == Rank::Minor =>
            {
                caption.into_kind("asks-in-vain")
            }
            EventData::ElectionStarted { .. } => self.describe_campaign(caption),
            EventData::VoteRefused { ref why, .. } => {
                let voted_for_itself =
                    matches!(why, RefusalReason::AlreadyVoted { other } if Some(*other) == self.event.node());
                caption.with("isOwn", &voted_for_itself)
            }
            EventData::Elected { term, votes, of } => self.describe_victory(caption, term, 2 * votes > of, context),
            EventData::SteppedDown { old, led: true, .. } if self.had_majority_in(old, context.before) => {
                caption.into_kind("deposed")
            }
            EventData::LeaderRecognized { term } => self.describe_following(caption, term, context),

            // Requests and logs.
            EventData::RequestSent { ref request, .. } => {
                caption.into_kind("client-asks").with_command(request.as_ref())
            }
            EventData::RequestRedirected => with_leader_role(caption, context),
            EventData::RequestRejected { .. } if !self.view.is_raft => {
                with_leader_role(caption.into_kind("turned-away"), context)
            }
            EventData::EntryProposed { ref command, index } => self
                .describe_append(caption, command.as_ref(), index, context)
                .pointing_at(CaptionTarget::Entry { index }),
            EventData::SlotProposed { ref command, .. } => caption.into_kind("proposed").with_command(command.as_ref()),
            EventData::EntriesRemoved { .. } => self.describe_as_outcome(context).unwrap_or(caption),
            // Storing entries has a major rank only for a node that catches up.
            EventData::EntriesStored { first, last, .. } if self.is_major() => self
                .describe_as_outcome(context)
                .unwrap_or_else(|| caption.into_kind("caught-up").pointing_at(CaptionTarget::Entries { first, last })),
            EventData::EntriesStored { last, leader, .. } if self.rank >= Rank::Minor => {
                self.describe_copies(caption, last, leader, context.after)
            }
            EventData::EntriesCommitted { first, last, .. } => self
                .describe_tracked_write_fate(context)
                .unwrap_or_else(|| self.describe_commit(caption, first, last, context)),
            // A commit in the same step has caused these. If it decides the tracked write's fate, tell that instead.
            EventData::EntrySkipped { .. } | EventData::SnapshotTaken => self
                .describe_tracked_write_fate(context)
                .or_else(|| self.describe_as_outcome(context))
                .unwrap_or(caption),
            EventData::RequestAnswered { .. } => self.describe_answer(caption, context.cluster),
            EventData::JointChangeStarted | EventData::MembersChanged { .. } => {
                self.describe_members(caption, context.before)
            }
            _ => caption,
        }
    }

    /// The caption of the [`Outcome`] that the event amounts to, such as a discarded write. None if there is none.
    fn describe_as_outcome(&self, context: SceneContext<'_>) -> Option<Caption> {
        Some(Outcome::of_event(&self.event, context.prior, &self.view)?.caption(&self.view, &[]))
    }

    /// The highlight, and the other events of its kind that share its scene.
    fn similar_events(&self) -> impl Iterator<Item = &LoggedEvent> {
        let is_told = |event: &LoggedEvent| !event.is_detail() || *event == self.event;
        self.events.iter().filter(move |event| event.kind == self.event.kind && is_told(event))
    }

    fn subjects(&self) -> NodeSet {
        self.similar_events().filter_map(LoggedEvent::node).collect()
    }

    fn quorums(&self) -> &[NodeSet] {
        quorums_of(&self.view, self.event.node())
    }

    /// Whether the subject is the only voter.
    fn is_alone(&self) -> bool {
        self.event.node().is_some_and(|id| self.quorums() == [NodeSet::EMPTY.with(id)])
    }

    /// Tells the harm that a user would notice where it can, and otherwise quotes the checker.
    fn describe_violation(&self, caption: Caption, invariant: &str, context: SceneContext<'_>) -> Caption {
        let harm = match invariant {
            LINEARIZABILITY => return caption.into_kind("not-linearizable"),
            "leader-completeness" => self.describe_leader_without_write(context.prior),
            "fresh-reads" => self.events.iter().find_map(|event| self.describe_stale_read(event, context.cluster)),
            _ => None,
        };
        harm.unwrap_or_else(|| {
            let mut violations = context.cluster.checks().into_iter().filter_map(|check| check.violation);
            let text = violations.find(|violation| violation.invariant == invariant).map(|violation| violation.text);
            let caption = caption.into_kind("broken").with("text", &text.unwrap_or_default());
            match context.cluster.violation_kind(invariant) {
                Some(kind) => caption.with_violation(kind),
                None => caption,
            }
        })
    }

    /// Names the value that was read and the current one. It has only indexes if the missed entries leave the key as it
    /// was, or if all nodes that have applied them have crashed since. None if the event is no read.
    fn describe_stale_read(&self, read: &LoggedEvent, cluster: &Playground) -> Option<Caption> {
        let EventData::ReadAnswered { result, index, .. } = &read.data else { return None };
        let caption = Caption::quote(read).into_kind("stale-read").with("committed", &self.view.committed);
        for request in self.view.clients.iter().filter_map(|client| client.running.as_ref()) {
            let Some(command) = client_command(&request.text) else { continue };
            let Command::Get { key } = &command else { continue };
            let view = cluster.brief_view(None, ShownKeys::Only(key));
            let Some(old_store) = store_at(&view, *index) else { continue };
            let Some(new_store) = store_at(&view, self.view.committed) else { continue };
            let found = value_in(old_store, key);
            let current = value_in(new_store, key);

            // Several clients may be reading, and the event names none of them.
            let is_this_read = schedule_text(&command, &Ok(found.map(Into::into))) == *result;
            if is_this_read && found != current {
                let caption = caption
                    .with_command(Some(&command))
                    .with_optional("found", found.map(|found| Value::text(&found)))
                    .with_optional("value", current.map(|value| Value::text(&value)));
                return Some(caption.pointing_at(CaptionTarget::Store));
            }
        }
        Some(caption)
    }

    /// The node that has just been elected although it lacks a committed write, and the first such write.
    fn describe_leader_without_write(&self, prior: &View) -> Option<Caption> {
        let election = self.events.iter().find(|event| event.is_election_win())?;
        let leader = election.node()?;

        // What the leader has in its snapshot, or before the part of its log that the view shows, cannot be compared.
        let window_start = (self.view.last_slot + 1).saturating_sub(WINDOW);
        let first_shown = node_of(&self.view, leader)?.first_slot.max(window_start);

        let entries = prior.nodes.iter().flat_map(|card| &card.node.slots);
        let committed = entries.filter(|entry| entry.committed && entry.index >= first_shown);
        let lost = committed.filter_map(TrackedWrite::of).find(|write| !write.is_held_by(&self.view, Some(leader)))?;
        Some(lost.framed_in(Caption::quote(election).into_kind("leads-without-write")))
    }

    /// The tracked write, if this node has appended it and was still its leader before the scene.
    fn orphaned_write<'a>(&self, id: Option<NodeId>, context: SceneContext<'a>) -> Option<&'a TrackedWrite> {
        let write = context.tracked_write.as_ref()?;
        let card = context.prior.nodes.get(id?.index())?;
        let was_its_leader = card.is_leader() && epoch_of(&card.node) == Some(write.term());
        (was_its_leader && write.fate(&self.view) == Fate::Open).then_some(write)
    }

    /// Names the content of the messages that have met this fate, if each of them was picked by somebody.
    fn describe_payload(&self, fate: &'static str, context: SceneContext<'_>) -> Option<Caption> {
        if self.similar_events().count() != context.messages.len() {
            return None;
        }
        name_payload(Caption::quote(&self.event), fate, context.messages)
    }

    /// One or more nodes crash, restart, start or resume.
    fn describe_node_fault(&self, caption: Caption, context: SceneContext<'_>) -> Caption {
        let event = &self.event.data;
        let subjects = self.subjects();
        if *event == EventData::Restarted && self.has_cluster_forgotten_commits(context.before) {
            let caption = caption.into_kind("commit-index-lost").pointing_at(CaptionTarget::CommitIndexes(subjects));
            return caption.with_nodes("nodes", subjects).with("count", &subjects.len());
        }

        if subjects.len() > 1 {
            let several = match event {
                EventData::Crashed { .. } => "several-crashed",
                EventData::Restarted => "several-restarted",
                EventData::Started => "several-started",
                _ => "several-resumed",
            };
            return caption.into_kind(several).with_nodes("nodes", subjects);
        }

        // A name such as `leader 1` tells the role already, and lost writes are the greater news.
        let card = context.before.nodes.iter().find(|card| subjects.contains(card.id));
        let was_leader = card.is_some_and(|card| card.node.mark == RoleMark::Crown && card.name == card.id.to_string());
        let is_clean_crash = *event == EventData::Crashed { lost: 0 };
        if !is_clean_crash || !was_leader {
            return caption;
        }
        match self.orphaned_write(self.event.node(), context) {
            Some(write) => write.counted_in(caption.into_kind("leader-crashed-early")),
            None => with_leader_role(caption.into_kind("leader-crashed"), context),
        }
    }

    /// Whether the subjects restart a Raft cluster that was completely down, with logs but without a commit index.
    fn has_cluster_forgotten_commits(&self, before: &View) -> bool {
        let were_all_down = before.nodes.iter().all(|card| !card.up);
        let has_only_its_log = |id: NodeId| {
            let node = &self.view.nodes[id.index()].node;
            node.committed == 0 && node.last_slot > 0
        };
        were_all_down && self.view.is_raft && self.view.committed > 0 && self.subjects().iter().all(has_only_its_log)
    }

    /// The step need not name all nodes, so the sides come from the links. The smallest one is named first.
    fn describe_partition(&self, caption: Caption) -> Caption {
        let mut sides = sides(&self.view);
        let caption = caption.into_kind("split").with("sides", &(sides.len() as u64));
        match &mut sides[..] {
            [one, other] => {
                let order = |side: &NodeSet| (side.len(), side.iter().next());
                if order(other) < order(one) {
                    std::mem::swap(one, other);
                }
                caption.with_nodes("few", *one).with_nodes("rest", *other)
            }
            _ => caption,
        }
    }

    /// Links are cut or healed. `plural` is the kind of caption that lists several.
    fn describe_links(&self, caption: Caption, plural: &'static str) -> Caption {
        let links_of = |event: &LoggedEvent| match &event.data {
            EventData::LinksCut { links } | EventData::LinksHealed { links } => Some(Value::text(links)),
            _ => None,
        };
        let links: Vec<Value> = self.similar_events().filter_map(links_of).collect();
        if links.len() > 1 { caption.into_kind(plural).with_list("links", links) } else { caption }
    }

    /// None unless a client has been disconnected or reconnected.
    fn describe_client_fault(&self, context: SceneContext<'_>) -> Option<Caption> {
        self.view.clients.iter().find_map(|client| {
            let was_disconnected = context.before.disconnected_clients.contains(&client.id);
            let is_disconnected = self.view.disconnected_clients.contains(&client.id);
            let kind = if is_disconnected { "client-disconnected" } else { "client-reconnected" };
            (was_disconnected != is_disconnected).then(|| Caption::new(kind).about(client.id))
        })
    }

    /// Counts the lost messages. It names their sender and their receiver only if all have the same one.
    fn describe_loss(&self, caption: Caption, sender: Process, receiver: Process) -> Caption {
        let losses = || self.similar_events().map(|event| &event.data);
        let share_sender = losses().all(|loss| matches!(loss, EventData::MessageLost { from, .. } if *from == sender));
        let share_receiver = losses().all(|loss| matches!(loss, EventData::MessageLost { to, .. } if *to == receiver));
        caption
            .into_kind("lost")
            .with("count", &(losses().count() as u64))
            .with_optional("from", share_sender.then_some(Value::Process(sender)))
            .with_optional("to", share_receiver.then_some(Value::Process(receiver)))
    }

    /// An election starts: by several nodes at once, against a rival in the same term, or by one node alone.
    fn describe_campaign(&self, caption: Caption) -> Caption {
        let subjects = self.subjects();
        if subjects.len() > 1 {
            return caption.into_kind("several-ask").with_nodes("nodes", subjects);
        }
        let epoch = self.event.node().and_then(|id| node_of(&self.view, id)).and_then(epoch_of);
        let rivals =
            nodes_where(&self.view, |card| card.up && card.node.role == "candidate" && epoch_of(&card.node) == epoch);
        if rivals.minus(subjects).is_empty() { caption } else { caption.into_kind("asks-too") }
    }

    /// A node wins `term`. `has_counted_majority` is whether it has counted more than half of the votes. The sentence
    /// speaks of a majority only if the picture shows one, and tells whether the winner has the tracked write.
    fn describe_victory(
        &self,
        caption: Caption,
        term: u64,
        has_counted_majority: bool,
        context: SceneContext<'_>,
    ) -> Caption {
        let winner = self.event.node();
        // A node in a later term no longer shows its vote, so it gets the benefit of the doubt.
        let voters = nodes_where(&self.view, |card| {
            epoch_of(&card.node) > Some(term) || (epoch_of(&card.node) == Some(term) && card.node.vote == winner)
        });
        // One count says nothing about the two majorities of a joint configuration.
        let is_joint = self.quorums().len() > 1;
        let is_count_enough = is_joint || has_counted_majority;
        if !is_count_enough || lacking_majority(self.quorums(), voters).is_some() {
            return caption;
        }

        match context.tracked_write.as_ref().filter(|write| write.fate(&self.view) == Fate::Open) {
            Some(write) if write.is_held_by(&self.view, winner) => write.framed_in(caption.into_kind("won-with-write")),
            Some(write) => {
                let is_unknown = write.is_unknown_to_voters(&self.view, winner, term);
                write.framed_in(caption.into_kind("won-without-write")).with("isUnknownToVoters", &is_unknown)
            }
            None => caption.into_kind("won").with("isJoint", &is_joint).with("isAlone", &self.is_alone()),
        }
    }

    /// Whether a leader that steps down could have gone on, because it reached a majority that was still in its term.
    fn had_majority_in(&self, term: u64, before: &DetailedView) -> bool {
        let Some(leader) = self.event.node() else { return false };
        let in_its_term = nodes_where(before, |card| epoch_of(&card.node) == Some(term));
        before.unmet_quorum(leader, in_its_term.and(before.reached_by(leader))).is_none()
    }

    /// A node that has come back follows the leader of `term`. It teaches more that pre-vote has kept its term low, or
    /// that it rejects the leader's entries, so these are told instead.
    fn describe_following(&self, caption: Caption, term: u64, context: SceneContext<'_>) -> Caption {
        let earlier = self.event.node().and_then(|id| node_of(context.before, id));
        if earlier.is_some_and(|node| node.role == "pre-candidate" && epoch_of(node) == Some(term)) {
            return caption.into_kind("pre-vote-kept-term");
        }
        match self.events.iter().find(|event| event.is_log_mismatch()) {
            Some(rejection) => {
                let mut caption = Caption::quote(rejection).into_kind("follows-but-rejects");
                caption.target = CaptionTarget::of_event(&rejection.data);
                caption
            }
            None => caption,
        }
    }

    /// A leader appends a request at `index`, which may be a client's retry of an entry that is in a log already.
    fn describe_append(
        &self,
        caption: Caption,
        command: Option<&Command>,
        index: u64,
        context: SceneContext<'_>,
    ) -> Caption {
        let entry = entry_of(&self.view, self.event.node(), index);
        let requests = self.view.clients.iter().filter_map(|client| client.running.as_ref());
        let mut resent = requests.filter(|request| request.attempts > 1).filter_map(|it| client_command(&it.text));
        let is_sent_again = resent.any(|resent| Some(&resent) == command);
        match (context.tracked_write, entry) {
            (Some(write), Some(entry)) if is_sent_again && write.is_repeated_by(entry) => {
                let has_original = write.is_held_by(&self.view, self.event.node());
                write.named_in(caption.into_kind("retry-appended")).with("hasOriginal", &has_original)
            }
            (_, Some(entry)) if is_sent_again && is_retry(entry, &context.cluster.retries()) => {
                caption.into_kind("retry-appended").with_command(command).with("hasOriginal", &true)
            }
            _ => caption.into_kind("appended").with_command(command),
        }
    }

    /// Who stores the uncommitted entry at `index` at the end of the scene, and whether that is a majority.
    fn describe_copies(&self, caption: Caption, index: u64, leader: NodeId, after: &View) -> Caption {
        let holders = holders(after, self.event.node(), index);
        let quorums = quorums_of(after, Some(leader));
        caption
            .into_kind("uncommitted")
            .with_nodes("holders", holders)
            .with_optional("lacking", lacking_majority(quorums, holders).map(Value::Nodes))
            .with("isJoint", &(quorums.len() > 1))
            .pointing_at(CaptionTarget::Copies { index })
    }

    /// A leader commits the entries from `first` to `last`. The sentence names the content of the last one.
    fn describe_commit(&self, caption: Caption, first: u64, last: u64, context: SceneContext<'_>) -> Caption {
        let leader = self.event.node();
        let entry = entry_of(&self.view, leader, last);
        let command = entry.and_then(Slot::command);
        let content = entry.map_or("", |entry| match entry.kind {
            SlotKind::Command => "command",
            SlotKind::Members => "members",
            SlotKind::Empty => "empty",
        });
        // The store refuses a put if the key exists, and the sentence then points at the value that stays.
        let is_refused =
            matches!(command, Some(Command::Put { .. })) && context.cluster.refused_slots().contains(&last);
        let target = if is_refused { CaptionTarget::Store } else { CaptionTarget::CommittedEntry { index: last } };
        let lacking = lacking_majority(self.quorums(), holders(&self.view, leader, last));
        caption
            .into_kind("committed")
            // A new leader learns only now what the cluster has long committed.
            .with("first", &first.max(context.before.committed + 1).min(last))
            .with_command(command.as_ref())
            .with("content", &content)
            .with("isRefused", &is_refused)
            .with("isAlone", &self.is_alone())
            .with_optional("lacking", lacking.map(Value::Nodes))
            .pointing_at(target)
    }

    /// What the commit in this step means for the tracked write, if a later leader decides its fate with it.
    pub(super) fn describe_tracked_write_fate(&self, context: SceneContext<'_>) -> Option<Caption> {
        let write = context.tracked_write.as_ref().filter(|write| write.fate(context.prior) == Fate::Open)?;
        let (commit, index) = self.events.iter().find_map(|event| match event.data {
            EventData::EntriesCommitted { last, .. } => Some((event, last)),
            _ => None,
        })?;
        let leader = commit.node();
        let term = epoch_of(node_of(&self.view, leader?)?)?;
        let last = entry_of(&self.view, leader, index)?;

        let has_majority = lacking_majority(self.quorums(), holders(&self.view, leader, index)).is_none();
        let commits_own_term = last.epoch.number == term;
        let is_later_leader = term > write.term();
        if !has_majority || !commits_own_term || !is_later_leader {
            return None;
        }

        let kind = match write.fate(&self.view) {
            Fate::Committed => "write-committed-late",
            Fate::Lost => "write-ruled-out",
            Fate::Open | Fate::Unknown => return None,
        };
        let caption = Caption::quote(commit).into_kind(kind).with("term", &term);
        Some(write.framed_in(caption).with("isRetry", &write.is_repeated_by(last)))
    }

    /// A client gets its answer. That ends the scene, so it is still the last one that the client has got.
    fn describe_answer(&self, caption: Caption, cluster: &Playground) -> Caption {
        let is_subject = |id| self.event.line.who == Some(Process::Client(id));
        let client = cluster.clients().iter().find(|client| is_subject(client.id));
        let Some((_, command, LastAnswer::Done(outcome), _)) = client.and_then(|client| client.last.as_ref()) else {
            return caption;
        };
        let queued = self.view.clients.iter().find(|card| is_subject(card.id)).map_or(0, |card| card.queued);
        let caption = caption.into_kind("answered").with_command(Some(command)).with("queued", &queued);
        match outcome {
            Ok(None) => caption.with("outcome", &"done"),
            Ok(Some(value)) => caption.with("outcome", &"found").with("found", &value.to_string()),
            Err(KvError::KeyExists(_)) => caption.with("outcome", &"exists"),
            Err(KvError::KeyNotFound(_)) => caption.with("outcome", &"missing"),
        }
    }

    /// The members change: to a joint configuration, which has two quorums, or to a final one.
    fn describe_members(&self, caption: Caption, before: &View) -> Caption {
        let Some(node) = self.event.node().and_then(|id| node_of(&self.view, id)) else { return caption };
        match node.quorums[..] {
            [new, old] => caption.with_nodes("old", old).with_nodes("new", new),
            [voters] => {
                // A joint change ends because both majorities have stored it, or because an operator says so.
                let both = [&node.quorums, quorums_of(before, self.event.node())].concat();
                let is_agreed = |event: &LoggedEvent| match event.data {
                    EventData::EntriesCommitted { last, joint: true, .. } => {
                        lacking_majority(&both, holders(&self.view, event.node(), last)).is_none()
                    }
                    _ => false,
                };
                caption
                    .into_kind("new-members")
                    .with("isAgreed", &self.events.iter().any(is_agreed))
                    .with_nodes("voters", voters)
                    .with("needed", &majority(voters.len()))
                    .with_optional("learners", (!node.learners.is_empty()).then_some(Value::Nodes(node.learners)))
            }
            _ => caption,
        }
    }
}

/// Lets the sentence call the leader what its protocol calls it.
fn with_leader_role(caption: Caption, context: SceneContext<'_>) -> Caption {
    match OtherProtocol::of(context.cluster) {
        Some(protocol) => protocol.name_role(caption),
        None => caption,
    }
}

/// The store of a node that has applied exactly the entries up to this index.
fn store_at(view: &View, index: u64) -> Option<&[(String, String)]> {
    view.nodes.iter().find(|card| card.node.applied == index)?.node.store.as_deref()
}

fn value_in<'a>(store: &'a [(String, String)], key: &str) -> Option<&'a str> {
    store.iter().find(|(stored, _)| stored == key).map(|(_, value)| value.as_str())
}

/// What to say about steps without any event: a request that waits for its turn, or a change that shows only later.
pub(super) fn describe_silent_steps(SceneContext { before, after, cluster, .. }: SceneContext<'_>) -> Caption {
    let mut clients = after.clients.iter().zip(&before.clients);
    let queuing = clients.find(|(now, earlier)| now.queued > earlier.queued).map(|(client, _)| client.id);
    let request = cluster.script().iter().rev().find_map(|recorded| match &recorded.step {
        Step::Request { client, command, .. } if Some(*client) == queuing => Some((*client, command)),
        _ => None,
    });
    match request {
        Some((client, command)) => Caption::new("queued").about(client).with_command(Some(command)),
        None => Caption::new("later"),
    }
}

fn quorums_of(view: &View, id: Option<NodeId>) -> &[NodeSet] {
    id.and_then(|id| node_of(view, id)).map_or(&[], |node| &node.quorums)
}

/// Who stores the entry that `owner` has at `index`. A view shows only the end of a log and no snapshot, so where it
/// does not show the entry, the length of the log decides.
fn holders(view: &View, owner: Option<NodeId>, index: u64) -> NodeSet {
    nodes_where(view, |card| match (entry_of(view, Some(card.id), index), entry_of(view, owner, index)) {
        (Some(own), Some(named)) => own.digest == named.digest,
        _ => card.node.last_slot >= index,
    })
}
