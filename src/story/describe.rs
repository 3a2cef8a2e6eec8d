//! What to say about a highlight.
//!
//! An event has only what its node knows. A reader sees the whole cluster, so the sentence adds what the picture shows,
//! and claims no more than that: an injected bug can win or commit without a majority, and then the sentence must not
//! speak of one.

use super::highlights::{Highlight, Rank, entry_of};
use super::saying::Saying;
use super::situation::{epoch_of, lacking_majority, node_of, nodes_where, sides};
use crate::kv::{Command, KvError};
use crate::playground::Playground;
use crate::playground::timeline::LoggedEvent;
use crate::playground::view::{DetailedView, View};
use crate::protocol::Value;
use crate::protocol::view::SlotKind;
use crate::sim::{LastAnswer, Step};
use crate::types::{NodeId, NodeSet, Process};

/// The views at the start and at the end of a scene, and the cluster at its end.
#[derive(Clone, Copy)]
pub(super) struct Bounds<'a> {
    pub(super) before: &'a View,
    pub(super) after: &'a DetailedView,
    pub(super) cluster: &'a Playground,
}

impl Highlight {
    pub(super) fn saying(&self, bounds: Bounds<'_>) -> Saying {
        let event = &self.event;
        let saying = Saying::quote(event);
        match event.kind {
            "violation" => self.violation(saying, bounds.cluster),
            "crashed" | "restarted" | "started" | "resumed" => self.node_fault(saying, bounds.before),
            "partitioned" => self.partition(saying),
            "links-cut" | "links-healed" => self.link_fault(saying),
            "message-lost" => self.loss(saying),
            "election-started" | "pre-vote-started" | "prepare-sent" if self.rank == Rank::Minor => {
                saying.into_kind("asks-in-vain")
            }
            "election-started" => self.campaign(saying),
            "vote-refused" => saying.with("isOwn", &(event.node_named("other") == event.node())),
            "elected" => self.victory(saying),
            "request-sent" => saying.into_kind("client-asks").with_command(&read_command(event.word("request"))),
            "entry-proposed" => saying.into_kind("appended").with_command(&read_command(event.word("command"))),
            "slot-proposed" => saying.into_kind("proposed").with_command(&read_command(event.word("command"))),
            "entries-stored" if self.rank >= Rank::Major => saying.into_kind("caught-up"),
            "entries-stored" if self.rank >= Rank::Minor => self.copies(saying, bounds.after),
            "entries-committed" => self.commit(saying, bounds),
            "request-answered" => self.answer(saying, bounds.cluster),
            "joint-change-started" | "members-changed" => self.members(saying, bounds.before),
            _ => saying,
        }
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

    fn violation(&self, saying: Saying, cluster: &Playground) -> Saying {
        let invariant = self.event.word("invariant");
        if invariant == "linearizability" {
            return saying.into_kind("not-linearizable");
        }
        let mut violations = cluster.checks().into_iter().filter_map(|check| check.violation);
        let text = violations.find(|violation| violation.invariant == invariant).map(|violation| violation.text);
        saying.into_kind("broken").with("text", &text.unwrap_or_default())
    }

    fn node_fault(&self, saying: Saying, before: &View) -> Saying {
        let kind = self.event.kind;
        let subjects = self.subjects();
        if subjects.len() > 1 {
            let several = match kind {
                "crashed" => "several-crashed",
                "restarted" => "several-restarted",
                "started" => "several-started",
                _ => "several-resumed",
            };
            return saying.into_kind(several).with_nodes("nodes", subjects);
        }
        // A name such as `leader 1` tells the role already, and lost writes are the greater news.
        let card = before.nodes.iter().find(|card| subjects.contains(card.id));
        let was_leader = card.is_some_and(|card| card.node.role == "leader" && card.name == card.id.to_string());
        if kind == "crashed" && was_leader && self.event.number("lost") == 0 {
            saying.into_kind("leader-crashed")
        } else {
            saying
        }
    }

    /// The step need not name all nodes, so the sides come from the links. The smallest one is named first.
    fn partition(&self, saying: Saying) -> Saying {
        let mut sides = sides(&self.view);
        let saying = saying.into_kind("split").with("sides", &(sides.len() as u64));
        match &mut sides[..] {
            [one, other] => {
                let order = |side: &NodeSet| (side.len(), side.iter().next());
                if order(other) < order(one) {
                    std::mem::swap(one, other);
                }
                saying.with_nodes("few", *one).with_nodes("rest", *other)
            }
            _ => saying,
        }
    }

    fn link_fault(&self, saying: Saying) -> Saying {
        let links: Vec<Value> = self.alike().filter_map(|event| event.values.get("links").cloned()).collect();
        let several = if self.event.kind == "links-cut" { "several-links-cut" } else { "several-links-healed" };
        if links.len() > 1 { saying.into_kind(several).with_list("links", links) } else { saying }
    }

    /// Names the sender and the receiver only if all lost messages have the same one.
    fn loss(&self, saying: Saying) -> Saying {
        let shared = |end| {
            let own = self.event.values.get(end);
            let is_shared = self.alike().all(|event| event.values.get(end) == own);
            if is_shared { own.cloned() } else { None }
        };
        let saying = saying.into_kind("lost").with("count", &(self.alike().count() as u64));
        saying.with_optional("from", shared("from")).with_optional("to", shared("to"))
    }

    fn campaign(&self, saying: Saying) -> Saying {
        let subjects = self.subjects();
        if subjects.len() > 1 {
            return saying.into_kind("several-ask").with_nodes("nodes", subjects);
        }
        let epoch = self.event.node().and_then(|id| node_of(&self.view, id)).and_then(epoch_of);
        let rivals =
            nodes_where(&self.view, |card| card.up && card.node.role == "candidate" && epoch_of(&card.node) == epoch);
        if rivals.minus(subjects).is_empty() { saying } else { saying.into_kind("asks-too") }
    }

    fn victory(&self, saying: Saying) -> Saying {
        let event = &self.event;
        let term = Some(self.event.number("term"));
        // A node in a later term no longer shows its vote, so it gets the benefit of the doubt.
        let voters = nodes_where(&self.view, |card| {
            epoch_of(&card.node) > term || (epoch_of(&card.node) == term && card.node.vote == event.node())
        });
        let is_joint = self.quorums().len() > 1;
        let has_counted_majority = is_joint || 2 * event.number("votes") > event.number("of");
        if has_counted_majority && lacking_majority(self.quorums(), voters).is_none() {
            saying.into_kind("won").with("isJoint", &is_joint).with("isAlone", &self.is_alone())
        } else {
            saying
        }
    }

    /// Who stores an entry that is not committed, at the end of the scene.
    fn copies(&self, saying: Saying, after: &View) -> Saying {
        let holders = holders(after, &self.event);
        let quorums = quorums_of(after, self.event.node_named("leader"));
        saying
            .into_kind("uncommitted")
            .with_nodes("holders", holders)
            .with_optional("lacking", lacking_majority(quorums, holders).map(Value::Nodes))
            .with("isJoint", &(quorums.len() > 1))
    }

    fn commit(&self, saying: Saying, Bounds { before, cluster, .. }: Bounds<'_>) -> Saying {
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
        saying
            .into_kind("committed")
            // A new leader learns only now what the cluster has long committed.
            .with("first", &event.number("first").max(before.committed + 1).min(last))
            .with_command(&command)
            .with("content", &content)
            .with("isRefused", &is_refused)
            .with("isAlone", &self.is_alone())
            .with_optional("lacking", lacking_majority(self.quorums(), holders(&self.view, event)).map(Value::Nodes))
    }

    /// An answer ends its scene, so it is still the last one that its client has got.
    fn answer(&self, saying: Saying, cluster: &Playground) -> Saying {
        let is_subject = |id| self.event.line.who == Some(Process::Client(id));
        let client = cluster.clients().iter().find(|client| is_subject(client.id));
        let Some((_, command, LastAnswer::Done(outcome), _)) = client.and_then(|client| client.last.as_ref()) else {
            return saying;
        };
        let queued = self.view.clients.iter().find(|card| is_subject(card.id)).map_or(0, |card| card.queued);
        let saying = saying.into_kind("answered").with_command(command).with("queued", &queued);
        match outcome {
            Ok(None) => saying.with("outcome", &"done"),
            Ok(Some(value)) => saying.with("outcome", &"found").with("found", &value.to_string()),
            Err(KvError::KeyExists(_)) => saying.with("outcome", &"exists"),
            Err(KvError::KeyNotFound(_)) => saying.with("outcome", &"missing"),
        }
    }

    fn members(&self, saying: Saying, before: &View) -> Saying {
        let Some(node) = self.event.node().and_then(|id| node_of(&self.view, id)) else { return saying };
        match node.quorums[..] {
            [new, old] => saying.with_nodes("old", old).with_nodes("new", new),
            [voters] => {
                // A joint change ends because both majorities have stored it, or because an operator says so.
                let both = [&node.quorums, quorums_of(before, self.event.node())].concat();
                let is_agreed = |event: &LoggedEvent| {
                    event.flag("joint") && lacking_majority(&both, holders(&self.view, event)).is_none()
                };
                saying
                    .into_kind("new-members")
                    .with("isAgreed", &self.events.iter().any(is_agreed))
                    .with_nodes("voters", voters)
                    .with_optional("learners", (!node.learners.is_empty()).then_some(Value::Nodes(node.learners)))
            }
            _ => saying,
        }
    }
}

/// What to say about steps without any event: a request that waits for its turn, or a change that shows only later.
pub(super) fn silent_steps(Bounds { before, after, cluster }: Bounds<'_>) -> Saying {
    let mut clients = after.clients.iter().zip(&before.clients);
    let queuing = clients.find(|(now, earlier)| now.queued > earlier.queued).map(|(client, _)| client.id);
    let request = cluster.script().iter().rev().find_map(|recorded| match &recorded.step {
        Step::Request { client, command, .. } if Some(*client) == queuing => Some((*client, command)),
        _ => None,
    });
    match request {
        Some((client, command)) => Saying::new("queued").about(client).with_command(command),
        None => Saying::new("later"),
    }
}

/// Events and entries have a command as a script writes it. Whatever no client can send counts as an empty command.
fn read_command(text: &str) -> Command {
    let words: Vec<&str> = text.split(' ').collect();
    match words[..] {
        ["get", key, "by", _] => Command::read(&["get", key]),
        _ => Command::read(&words),
    }
    .unwrap_or(Command::Noop)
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
