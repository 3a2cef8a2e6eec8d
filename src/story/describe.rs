//! What to say about a highlight.
//!
//! An event has only what its node knows. A reader sees the whole cluster, so the sentence adds what the picture shows,
//! and claims no more than that: an injected bug can win or commit without a majority, and then the sentence must not
//! speak of one.

use super::caption::Caption;
use super::events::read_command;
use super::highlights::{Highlight, Rank};
use super::payload::name_payload;
use super::situation::{lacking_majority, sides};
use super::tracked_write::{Fate, TrackedWrite, is_retry};
use crate::kv::{Command, KvError, ShownKeys, schedule_text};
use crate::playground::Playground;
use crate::playground::outcomes::Outcome;
use crate::playground::timeline::LoggedEvent;
use crate::playground::view::lookup::{entry_of, epoch_of, node_of, nodes_where};
use crate::playground::view::{DetailedView, MessageCard, View, WINDOW};
use crate::protocol::Value;
use crate::protocol::view::SlotKind;
use crate::quorum::majority;
use crate::sim::{LastAnswer, Step};
use crate::types::{NodeId, NodeSet, Process};

/// The views at the start and at the end of a scene, and the cluster at its end.
#[derive(Clone, Copy)]
pub(super) struct Bounds<'a> {
    pub(super) before: &'a DetailedView,
    /// The view before the step of the highlight, or an earlier one of the scene.
    pub(super) prior: &'a View,
    pub(super) after: &'a DetailedView,
    pub(super) cluster: &'a Playground,
    /// The write that the story follows.
    pub(super) tracked_write: &'a Option<TrackedWrite>,
    /// The messages that somebody has dropped, duplicated, delayed or delivered in the scene.
    pub(super) messages: &'a [MessageCard],
}

impl Highlight {
    /// A person who delivers a message wants to see it arrive, unless it causes greater news.
    pub(super) fn caption_of_action(&self, bounds: Bounds<'_>) -> Caption {
        let arrival = self.events.iter().find(|event| event.kind == "message-received");
        let delivery = match (arrival, bounds.messages) {
            (Some(arrival), [_]) if self.rank < Rank::Major => {
                name_payload(Caption::quote(arrival), "delivered", bounds.messages)
            }
            _ => None,
        };
        delivery.unwrap_or_else(|| self.caption(bounds))
    }

    pub(super) fn caption(&self, bounds: Bounds<'_>) -> Caption {
        if let Some(cause) = &self.cause {
            return cause.caption(&self.events, bounds.prior, &self.view);
        }
        let event = &self.event;
        let caption = Caption::quote(event);
        match event.kind {
            "violation" => self.violation(caption, bounds),
            "crashed" | "restarted" | "started" | "resumed" => self.node_fault(caption, bounds),
            "isolated" => match self.orphaned_write(event.node_named("node"), bounds) {
                Some(write) => write.named_in(caption.into_kind("leader-isolated-early")),
                None => caption,
            },
            "partitioned" => self.partition(caption),
            "links-cut" | "links-healed" => self.link_fault(caption),
            "link-rule-set" => self.client_fault(bounds).unwrap_or(caption),
            "message-lost" => self.payload("lost", bounds).unwrap_or_else(|| self.loss(caption)),
            "message-duplicated" => self.payload("duplicated", bounds).unwrap_or(caption),
            "message-delayed" => self.payload("delayed", bounds).unwrap_or(caption),
            "election-started" | "pre-vote-started" | "prepare-sent" if self.rank == Rank::Minor => {
                caption.into_kind("asks-in-vain")
            }
            "election-started" => self.campaign(caption),
            "vote-refused" => caption.with("isOwn", &(event.node_named("other") == event.node())),
            "elected" => self.victory(caption, bounds),
            "request-sent" => caption.into_kind("client-asks").with_command(&read_command(event.word("request"))),
            "entry-proposed" => self.proposal(caption, bounds),
            "entries-removed" => self.outcome(bounds).unwrap_or(caption),
            "slot-proposed" => caption.into_kind("proposed").with_command(&read_command(event.word("command"))),
            "stepped-down" => self.step_down(caption, bounds.before),
            "leader-recognized" => self.recognition(caption, bounds),
            "entries-stored" if self.rank >= Rank::Major => {
                self.outcome(bounds).unwrap_or_else(|| caption.into_kind("caught-up"))
            }
            "entries-stored" if self.rank >= Rank::Minor => self.copies(caption, bounds.after),
            "entries-committed" => self.decision(bounds).unwrap_or_else(|| self.commit(caption, bounds)),
            // These outrank the commit that causes them, but not if it is the one that the reader has waited for.
            "entry-skipped" | "snapshot-taken" => {
                self.decision(bounds).or_else(|| self.outcome(bounds)).unwrap_or(caption)
            }
            "request-answered" => self.answer(caption, bounds.cluster),
            "joint-change-started" | "members-changed" => self.members(caption, bounds.before),
            _ => caption,
        }
    }

    fn outcome(&self, bounds: Bounds<'_>) -> Option<Caption> {
        Some(Outcome::of_event(&self.event, bounds.prior, &self.view)?.caption(&self.view, &[]))
    }

    /// The highlight, and the other events of its kind that share its scene.
    fn alike(&self) -> impl Iterator<Item = &LoggedEvent> {
        let is_told = |event: &LoggedEvent| !event.is_detail() || *event == self.event;
        self.events.iter().filter(move |event| event.kind == self.event.kind && is_told(event))
    }

    fn subjects(&self) -> NodeSet {
        self.alike().filter_map(LoggedEvent::node).collect()
    }

    fn quorums(&self) -> &[NodeSet] {
        quorums_of(&self.view, self.event.node())
    }

    /// Whether the subject is the only voter.
    fn is_alone(&self) -> bool {
        self.event.node().is_some_and(|id| self.quorums() == [NodeSet::EMPTY.with(id)])
    }

    fn violation(&self, caption: Caption, Bounds { prior, cluster, .. }: Bounds<'_>) -> Caption {
        let invariant = self.event.word("invariant");
        if invariant == "linearizability" {
            return caption.into_kind("not-linearizable");
        }
        if invariant == "leader-completeness"
            && let Some(loss) = self.leader_without_write(prior)
        {
            return loss;
        }
        if invariant == "fresh-reads"
            && let Some(read) = self.events.iter().find(|event| event.kind == "read-answered")
        {
            return self.stale_read(read, cluster);
        }
        let mut violations = cluster.checks().into_iter().filter_map(|check| check.violation);
        let text = violations.find(|violation| violation.invariant == invariant).map(|violation| violation.text);
        caption.into_kind("broken").with("text", &text.unwrap_or_default())
    }

    /// Names the value that was read and the current one. It has only indexes if the missed entries leave the key as it
    /// was, or if all nodes that have applied them have crashed since.
    fn stale_read(&self, read: &LoggedEvent, cluster: &Playground) -> Caption {
        let caption = Caption::quote(read).into_kind("stale-read").with("committed", &self.view.committed);
        for request in self.view.clients.iter().filter_map(|client| client.running.as_ref()) {
            let command = read_command(&request.text);
            let Command::Get { key } = &command else { continue };
            let view = cluster.brief_view(None, ShownKeys::Only(key));
            let Some(old_store) = store_at(&view, read.number("index")) else { continue };
            let Some(new_store) = store_at(&view, self.view.committed) else { continue };
            let found = value_in(old_store, key);
            let current = value_in(new_store, key);

            // Several clients may be reading, and the event names none of them.
            let is_this_read = schedule_text(&command, &Ok(found.map(Into::into))) == read.word("result");
            if is_this_read && found != current {
                return caption
                    .with_command(&command)
                    .with_optional("found", found.map(|found| Value::text(&found)))
                    .with_optional("value", current.map(|value| Value::text(&value)));
            }
        }
        caption
    }

    /// The node that has just been elected although it lacks a committed write, and the first such write.
    fn leader_without_write(&self, prior: &View) -> Option<Caption> {
        let election = self.events.iter().find(|event| event.kind == "elected")?;
        let leader = election.node()?;

        // What the leader has in its snapshot, or before the part of its log that the view shows, cannot be compared.
        let window_start = (self.view.last_slot + 1).saturating_sub(WINDOW);
        let first_shown = node_of(&self.view, leader)?.first_slot.max(window_start);

        let entries = prior.nodes.iter().flat_map(|card| &card.node.slots);
        let committed = entries.filter(|entry| entry.committed && entry.index >= first_shown);
        let lost = committed.filter_map(TrackedWrite::of).find(|write| !write.is_held_by(&self.view, Some(leader)))?;
        Some(lost.named_in(Caption::quote(election).into_kind("leads-without-write")))
    }

    /// The tracked write, if this node has appended it and was still its leader before the scene.
    fn orphaned_write<'a>(&self, id: Option<NodeId>, bounds: Bounds<'a>) -> Option<&'a TrackedWrite> {
        let write = bounds.tracked_write.as_ref()?;
        let card = bounds.prior.nodes.get(id?.index())?;
        let was_its_leader = card.is_leader() && epoch_of(&card.node) == Some(write.term());
        (was_its_leader && write.fate(&self.view) == Fate::Open).then_some(write)
    }

    /// Names the content of the messages that have met this fate, if each of them was picked by somebody.
    fn payload(&self, fate: &'static str, bounds: Bounds<'_>) -> Option<Caption> {
        if self.alike().count() != bounds.messages.len() {
            return None;
        }
        name_payload(Caption::quote(&self.event), fate, bounds.messages)
    }

    fn node_fault(&self, caption: Caption, bounds: Bounds<'_>) -> Caption {
        let kind = self.event.kind;
        let subjects = self.subjects();
        let were_all_down = bounds.before.nodes.iter().all(|card| !card.up);
        let has_only_its_log = |id: NodeId| {
            let node = &self.view.nodes[id.index()].node;
            node.committed == 0 && node.last_slot > 0
        };
        let is_commit_index_lost =
            self.view.is_raft && self.view.committed > 0 && subjects.iter().all(has_only_its_log);
        if kind == "restarted" && were_all_down && is_commit_index_lost {
            return caption.into_kind("commit-index-lost").with_nodes("nodes", subjects).with("count", &subjects.len());
        }

        if subjects.len() > 1 {
            let several = match kind {
                "crashed" => "several-crashed",
                "restarted" => "several-restarted",
                "started" => "several-started",
                _ => "several-resumed",
            };
            return caption.into_kind(several).with_nodes("nodes", subjects);
        }

        // A name such as `leader 1` tells the role already, and lost writes are the greater news.
        let card = bounds.before.nodes.iter().find(|card| subjects.contains(card.id));
        let was_leader = card.is_some_and(|card| card.node.role == "leader" && card.name == card.id.to_string());
        if kind != "crashed" || !was_leader || self.event.number("lost") > 0 {
            return caption;
        }
        match self.orphaned_write(self.event.node(), bounds) {
            Some(write) => write.named_in(caption.into_kind("leader-crashed-early")),
            None => caption.into_kind("leader-crashed"),
        }
    }

    /// The step need not name all nodes, so the sides come from the links. The smallest one is named first.
    fn partition(&self, caption: Caption) -> Caption {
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

    fn link_fault(&self, caption: Caption) -> Caption {
        let links: Vec<Value> = self.alike().filter_map(|event| event.values.get("links").cloned()).collect();
        let several = if self.event.kind == "links-cut" { "several-links-cut" } else { "several-links-healed" };
        if links.len() > 1 { caption.into_kind(several).with_list("links", links) } else { caption }
    }

    /// None unless a client has been disconnected or reconnected.
    fn client_fault(&self, bounds: Bounds<'_>) -> Option<Caption> {
        self.view.clients.iter().find_map(|client| {
            let was_disconnected = bounds.before.disconnected_clients.contains(&client.id);
            let is_disconnected = self.view.disconnected_clients.contains(&client.id);
            let kind = if is_disconnected { "client-disconnected" } else { "client-reconnected" };
            (was_disconnected != is_disconnected).then(|| Caption::new(kind).about(client.id))
        })
    }

    /// Names the sender and the receiver only if all lost messages have the same one.
    fn loss(&self, caption: Caption) -> Caption {
        let shared = |end| {
            let own = self.event.values.get(end);
            let is_shared = self.alike().all(|event| event.values.get(end) == own);
            if is_shared { own.cloned() } else { None }
        };
        let caption = caption.into_kind("lost").with("count", &(self.alike().count() as u64));
        caption.with_optional("from", shared("from")).with_optional("to", shared("to"))
    }

    fn campaign(&self, caption: Caption) -> Caption {
        let subjects = self.subjects();
        if subjects.len() > 1 {
            return caption.into_kind("several-ask").with_nodes("nodes", subjects);
        }
        let epoch = self.event.node().and_then(|id| node_of(&self.view, id)).and_then(epoch_of);
        let rivals =
            nodes_where(&self.view, |card| card.up && card.node.role == "candidate" && epoch_of(&card.node) == epoch);
        if rivals.minus(subjects).is_empty() { caption } else { caption.into_kind("asks-too") }
    }

    fn victory(&self, caption: Caption, bounds: Bounds<'_>) -> Caption {
        let event = &self.event;
        let term = Some(self.event.number("term"));
        // A node in a later term no longer shows its vote, so it gets the benefit of the doubt.
        let voters = nodes_where(&self.view, |card| {
            epoch_of(&card.node) > term || (epoch_of(&card.node) == term && card.node.vote == event.node())
        });
        let is_joint = self.quorums().len() > 1;
        let has_counted_majority = is_joint || 2 * event.number("votes") > event.number("of");
        if !has_counted_majority || lacking_majority(self.quorums(), voters).is_some() {
            return caption;
        }

        match bounds.tracked_write.as_ref().filter(|write| write.fate(&self.view) == Fate::Open) {
            Some(write) if write.is_held_by(&self.view, event.node()) => {
                write.named_in(caption.into_kind("won-with-write"))
            }
            Some(write) => {
                let is_unknown = write.is_unknown_to_voters(&self.view, event.node(), event.number("term"));
                write.named_in(caption.into_kind("won-without-write")).with("isUnknownToVoters", &is_unknown)
            }
            None => caption.into_kind("won").with("isJoint", &is_joint).with("isAlone", &self.is_alone()),
        }
    }

    /// Points out a leader that could have gone on, because it reached a majority that was still in its term.
    fn step_down(&self, caption: Caption, before: &DetailedView) -> Caption {
        let Some(id) = self.event.node() else { return caption };
        let in_its_term = nodes_where(before, |card| epoch_of(&card.node) == Some(self.event.number("old")));
        let had_majority = before.unmet_quorum(id, in_its_term.and(before.reached_by(id))).is_none();
        if self.event.flag("led") && had_majority { caption.into_kind("deposed") } else { caption }
    }

    /// A node that has come back finds its leader. What else happens in that step teaches more.
    fn recognition(&self, caption: Caption, bounds: Bounds<'_>) -> Caption {
        let term = Some(self.event.number("term"));
        let earlier = self.event.node().and_then(|id| node_of(bounds.before, id));
        if earlier.is_some_and(|node| node.role == "pre-candidate" && epoch_of(node) == term) {
            return caption.into_kind("pre-vote-kept-term");
        }
        let rejection = self.events.iter().find(|event| event.kind == "log-mismatch");
        rejection.map_or(caption, |rejection| Caption::quote(rejection).into_kind("follows-but-rejects"))
    }

    /// A leader appends a request, which may be the client's second attempt at the tracked write.
    fn proposal(&self, caption: Caption, bounds: Bounds<'_>) -> Caption {
        let text = self.event.word("command");
        let entry = entry_of(&self.view, self.event.node(), self.event.number("index"));
        let mut requests = self.view.clients.iter().filter_map(|client| client.running.as_ref());
        let is_sent_again = requests.any(|request| request.text == text && request.attempts > 1);
        match (bounds.tracked_write, entry) {
            (Some(write), Some(entry)) if is_sent_again && write.is_repeated_by(entry) => {
                let has_original = write.is_held_by(&self.view, self.event.node());
                write.named_in(caption.into_kind("retry-appended")).with("hasOriginal", &has_original)
            }
            (_, Some(entry)) if is_sent_again && is_retry(entry, &bounds.cluster.retries()) => {
                caption.into_kind("retry-appended").with_command(&read_command(text)).with("hasOriginal", &true)
            }
            _ => caption.into_kind("appended").with_command(&read_command(text)),
        }
    }

    /// Who stores an entry that is not committed, at the end of the scene.
    fn copies(&self, caption: Caption, after: &View) -> Caption {
        let holders = holders(after, &self.event);
        let quorums = quorums_of(after, self.event.node_named("leader"));
        caption
            .into_kind("uncommitted")
            .with_nodes("holders", holders)
            .with_optional("lacking", lacking_majority(quorums, holders).map(Value::Nodes))
            .with("isJoint", &(quorums.len() > 1))
    }

    fn commit(&self, caption: Caption, Bounds { before, cluster, .. }: Bounds<'_>) -> Caption {
        let event = &self.event;
        let last = self.event.number("last");
        let entry = entry_of(&self.view, event.node(), last);
        let command = entry.map_or(Command::Noop, |entry| read_command(&entry.text));
        let content = entry.map_or("", |entry| match entry.kind {
            SlotKind::Command => "command",
            SlotKind::Members => "members",
            SlotKind::Empty => "empty",
        });
        let is_refused = matches!(command, Command::Put { .. }) && cluster.refused_slots().contains(&last);
        caption
            .into_kind("committed")
            // A new leader learns only now what the cluster has long committed.
            .with("first", &event.number("first").max(before.committed + 1).min(last))
            .with_command(&command)
            .with("content", &content)
            .with("isRefused", &is_refused)
            .with("isAlone", &self.is_alone())
            .with_optional("lacking", lacking_majority(self.quorums(), holders(&self.view, event)).map(Value::Nodes))
    }

    /// What the commit in this step means for the tracked write, if a later leader decides its fate with it.
    pub(super) fn decision(&self, bounds: Bounds<'_>) -> Option<Caption> {
        let write = bounds.tracked_write.as_ref().filter(|write| write.fate(bounds.prior) == Fate::Open)?;
        let commit = self.events.iter().find(|event| event.kind == "entries-committed")?;
        let term = epoch_of(node_of(&self.view, commit.node()?)?)?;
        let last = entry_of(&self.view, commit.node(), commit.number("last"))?;

        let has_majority = lacking_majority(self.quorums(), holders(&self.view, commit)).is_none();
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
        Some(write.named_in(caption).with("isRetry", &write.is_repeated_by(last)))
    }

    /// An answer ends its scene, so it is still the last one that its client has got.
    fn answer(&self, caption: Caption, cluster: &Playground) -> Caption {
        let is_subject = |id| self.event.line.who == Some(Process::Client(id));
        let client = cluster.clients().iter().find(|client| is_subject(client.id));
        let Some((_, command, LastAnswer::Done(outcome), _)) = client.and_then(|client| client.last.as_ref()) else {
            return caption;
        };
        let queued = self.view.clients.iter().find(|card| is_subject(card.id)).map_or(0, |card| card.queued);
        let caption = caption.into_kind("answered").with_command(command).with("queued", &queued);
        match outcome {
            Ok(None) => caption.with("outcome", &"done"),
            Ok(Some(value)) => caption.with("outcome", &"found").with("found", &value.to_string()),
            Err(KvError::KeyExists(_)) => caption.with("outcome", &"exists"),
            Err(KvError::KeyNotFound(_)) => caption.with("outcome", &"missing"),
        }
    }

    fn members(&self, caption: Caption, before: &View) -> Caption {
        let Some(node) = self.event.node().and_then(|id| node_of(&self.view, id)) else { return caption };
        match node.quorums[..] {
            [new, old] => caption.with_nodes("old", old).with_nodes("new", new),
            [voters] => {
                // A joint change ends because both majorities have stored it, or because an operator says so.
                let both = [&node.quorums, quorums_of(before, self.event.node())].concat();
                let is_agreed = |event: &LoggedEvent| {
                    event.flag("joint") && lacking_majority(&both, holders(&self.view, event)).is_none()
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

/// The store of a node that has applied exactly the entries up to this index.
fn store_at(view: &View, index: u64) -> Option<&[(String, String)]> {
    view.nodes.iter().find(|card| card.node.applied == index)?.node.store.as_deref()
}

fn value_in<'a>(store: &'a [(String, String)], key: &str) -> Option<&'a str> {
    store.iter().find(|(stored, _)| stored == key).map(|(_, value)| value.as_str())
}

/// What to say about steps without any event: a request that waits for its turn, or a change that shows only later.
pub(super) fn silent_steps(Bounds { before, after, cluster, .. }: Bounds<'_>) -> Caption {
    let mut clients = after.clients.iter().zip(&before.clients);
    let queuing = clients.find(|(now, earlier)| now.queued > earlier.queued).map(|(client, _)| client.id);
    let request = cluster.script().iter().rev().find_map(|recorded| match &recorded.step {
        Step::Request { client, command, .. } if Some(*client) == queuing => Some((*client, command)),
        _ => None,
    });
    match request {
        Some((client, command)) => Caption::new("queued").about(client).with_command(command),
        None => Caption::new("later"),
    }
}

fn quorums_of(view: &View, id: Option<NodeId>) -> &[NodeSet] {
    id.and_then(|id| node_of(view, id)).map_or(&[], |node| &node.quorums)
}

/// Who stores the last entry that an event names. A view shows only the end of a log and no snapshot, so where it does
/// not show the entry, the length of the log decides.
fn holders(view: &View, event: &LoggedEvent) -> NodeSet {
    let last = event.number("last");
    nodes_where(view, |card| match (entry_of(view, Some(card.id), last), entry_of(view, event.node(), last)) {
        (Some(own), Some(named)) => own.digest == named.digest,
        _ => card.node.last_slot >= last,
    })
}
