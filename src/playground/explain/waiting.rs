//! Explains why a request has no answer yet. It is in a log, a node holds it back, or its last attempt met some fate.

use super::answer::Explainer;
use super::entries::superseded_entry;
use super::record::Event;
use crate::playground::view::{ClientCard, RunningRequest};
use crate::protocol::{Topic, Value, claim};
use crate::types::{ClientId, MessageId, NodeId, NodeSet, Process};

impl Explainer<'_> {
    pub(super) fn explain_waiting(&mut self, card: &ClientCard, running: &RunningRequest) {
        let client = card.id;
        let seq = running.seq;
        let retry = running.retry;
        self.say(claim!(
            "waiting"(client, seq, command = running.text, since = running.since, attempts = running.attempts),
            "{client} has waited for the answer to `{command}` since {since}{}.",
            if running.attempts > 1 { format!(", and has sent it {} times", running.attempts) } else { String::new() }
        ));
        let before = self.claims.len();
        self.add_topic(Topic::HeldRequest(client, seq));
        let is_held = self.claims.len() > before;
        let is_kept = self.add_entry_of(client, seq) || is_held;
        match (running.to, card.leader.filter(|_| running.busy)) {
            (Some(_), _) => self.add_last_attempt(client, is_kept),
            (None, Some(node)) => self.add_throttled(client, node),
            (None, None) => {
                self.say(claim!("turned-away"(client), "The node that it asked last did not lead."));
                self.leaders().first().iter().for_each(|leader| self.add_leads(leader));
            }
        }
        if self.leaders().is_empty() {
            self.add_no_leader();
        }
        self.say(claim!("retry"(client, due = retry), "The next attempt is due at {due}."));
    }

    fn add_throttled(&mut self, client: ClientId, node: NodeId) {
        self.say(claim!("throttled"(client, node), "{node} refused the last attempt, because it was too busy."));
        self.add_topic(Topic::Busy(node));
    }

    /// Says which log has the request, and how far its entry has come. Returns whether it waits for its commit there.
    pub(super) fn add_entry_of(&mut self, client: ClientId, seq: u64) -> bool {
        if self.add_compacted_entry_of(client, seq) {
            return false;
        }
        let Some((node, slot)) = self.run.slot_of((client, seq)) else { return false };
        self.say(claim!("in-log"(client, seq, node, slot), "{node} has the request as {} {slot}.", self.noun()));
        let view = self.run.view(Some(slot));
        let card = &view.nodes[node.index()];
        if let Some(entry) = superseded_entry(&view, card, slot) {
            self.add_superseded(node, entry);
        } else if card.slot(slot).is_some_and(|entry| entry.committed) {
            self.say(claim!("committed"(slot), "{} {slot} is committed.", self.noun()));
            self.events.extend(self.commit_event(slot));
        } else if slot > view.committed {
            self.add_chosen(slot);
        }
        let waits = card.node.applied < slot;
        // A stale leader still tries to commit an entry that has lost its place.
        if waits {
            self.add_uncommitted(Some(node), slot);
        }
        waits && card.is_leader()
    }

    /// Says that the request is committed, if snapshots have replaced all its entries that count. Returns whether so.
    fn add_compacted_entry_of(&mut self, client: ClientId, seq: u64) -> bool {
        let origin = (client, seq);
        let mut applied = self.record.first_applied.iter().rev();
        let Some((&slot, &(index, _))) = applied.find(|(_, (_, it))| it.request.origin == Some(origin)) else {
            return false;
        };
        let is_in_log = self.run.slot_of(origin).is_some_and(|(node, slot)| {
            let view = self.run.view(Some(slot));
            superseded_entry(&view, &view.nodes[node.index()], slot).is_none()
        });
        let is_compacted = !is_in_log && self.view.nodes.iter().any(|card| card.node.first_slot > slot);
        let event = &self.record.events[index];
        let Some(&(node, _)) = event.applied.first().filter(|_| is_compacted) else { return false };
        let at = event.at;
        let noun = self.noun();
        self.say(claim!(
            "applied"(client, seq, node, slot, at),
            "It is {} {slot}, which {node} applied at {at}.",
            noun
        ));
        self.say(claim!("committed"(slot), "{} {slot} is committed.", noun));
        self.events.extend(self.commit_event(slot));
        true
    }

    /// Follows the request that the client sent last, and the answer to it. `is_kept`: a node still works on it.
    fn add_last_attempt(&mut self, client: ClientId, is_kept: bool) {
        let me = Process::Client(client);
        let sent_by = |event: &Event, from: Process| event.sent.iter().map(|(id, _)| *id).find(|id| id.from == from);
        let Some(sent) = self.last_event_of(me, |event| sent_by(event, me).is_some()) else {
            return self.add_unrecorded();
        };
        self.events.push(sent);
        let mut arrival = sent_by(&self.record.events[sent], me).and_then(|id| self.follow(id));
        let asked = arrival.map(|(_, node)| node);
        let mut is_forwarded = false;
        while let Some((index, node)) = arrival.filter(|(index, _)| self.record.events[*index].has("request-forwarded"))
        {
            self.add_event(index);
            arrival = sent_by(&self.record.events[index], node.into()).and_then(|id| self.follow(id));
            is_forwarded = true;
        }
        let Some((arrived, node)) = arrival.filter(|_| !is_kept) else { return };
        let later = || self.record.events.iter().enumerate().skip(arrived);
        let answers = || later().flat_map(|(_, event)| &event.sent).map(|(id, _)| *id).filter(|id| id.to == me);
        let has = |kind| self.record.events[arrived].has(kind);
        let is_busy = has("busy");
        let is_redirected = has("redirect-sent") || has("redirect-failed");
        let mut own = answers().filter(|id| id.from == node.into());
        let own = if is_busy || is_redirected { own.next() } else { own.next_back() };
        if is_forwarded && (is_busy || is_redirected) {
            self.add_event(arrived);
        }
        if let Some(answer) = own.or(answers().next_back()) {
            self.add_answer_in_vain(client, answer, asked.filter(|asked| own.is_some() && *asked != node));
        }
        if is_busy {
            self.add_topic(Topic::Busy(node));
        }
        if own.is_some() {
            return;
        }
        self.add_event(arrived);
        // A node forgets a request when it crashes, stops leading or overwrites the entry.
        let forgets = |event: &Event| {
            event.changed.iter().any(|(of, changed)| *of == node.into() && changed.election)
                || event.has("entries-removed") && event.who.contains(&node.into())
        };
        match later().skip(1).find(|(_, event)| forgets(event)) {
            Some((index, event)) => {
                self.add_event(index);
                self.say(claim!(
                    "abandoned"(client, node, at = event.at),
                    "{node} had not answered by then, and has not since."
                ));
            }
            None => {
                // Another node than the one with the most recent copy can have appended it.
                let mut proposed =
                    self.record.events[arrived].lines.iter().filter(|line| line.kind.ends_with("-proposed"));
                if let Some(Value::Number(slot)) =
                    proposed.find_map(|line| line.values.get("index").or(line.values.get("slot")))
                {
                    self.add_uncommitted(Some(node), *slot);
                }
                if !self.words.has_elections() {
                    self.add_unanswered(client, node, arrived);
                }
                self.add_writing(NodeSet::EMPTY.with(node));
                // A protocol that has gone wrong can drop a request without a trace.
                self.add_breaches();
            }
        }
    }

    /// Says why an answer has not ended the wait. `asked` is the node that forwarded the request to its sender.
    fn add_answer_in_vain(&mut self, client: ClientId, id: MessageId, asked: Option<NodeId>) {
        self.follow(id);
        if self.last_event(|event| event.arrived.contains(&id)).is_none() {
            return;
        }
        self.say(match asked {
            Some(asked) => claim!(
                "refusal-ignored"(client, id, node = id.from, asked),
                "{client} ignored the refusal of {node}, because it had asked {asked} and waits for that node."
            ),
            None => claim!(
                "answer-ignored"(client, id, node = id.from),
                "{client} ignored an answer of {node}, which was not the answer to its last attempt."
            ),
        });
    }

    /// Says what is known of a request if its protocol says nothing about it. It reached the node in the event
    /// `arrived`.
    fn add_unanswered(&mut self, client: ClientId, node: NodeId, arrived: usize) {
        let card = &self.view.nodes[node.index()];
        let seq = self.view.clients[client.index()].running.as_ref().map_or(0, |running| running.seq);
        let is_logged = self.run.slot_of((client, seq)).is_some();
        self.say(claim!(
            "unanswered"(client, node, at = self.record.events[arrived].at, logged = is_logged),
            "{node} received the request at {at} and has not answered{}.",
            if is_logged { "" } else { ", and no running node has it in a log" }
        ));
        self.add_stopped(card);
        self.add_unreachable(node, self.view.nodes.iter().map(|card| card.id).collect());
    }

    /// Says if a message is in flight or was lost. If it has arrived at a node, returns that event and the node.
    fn follow(&mut self, id: MessageId) -> Option<(usize, NodeId)> {
        if let Some(index) = self.last_event(|event| event.arrived.contains(&id)) {
            return Some((index, id.to.node()?));
        }
        match self.in_flight(|other| other == id) {
            Some(message) => self.add_in_flight(message),
            None => self.add_loss(id),
        }
        None
    }

    /// Says if a request or an answer was lost, and what is wrong with its link.
    pub(super) fn add_loss(&mut self, id: MessageId) {
        let Some(index) = self.last_event(|event| event.lost.iter().any(|(lost, _)| *lost == id)) else { return };
        let from = id.from;
        let to = id.to;
        let at = self.record.events[index].at;
        let what = if matches!(to, Process::Client(_)) { "answer" } else { "request" };
        self.say(claim!("message-lost"(id, from, to, at), "The {} from {from} to {to} was lost at {at}.", what));
        self.events.push(index);
        self.add_blocked(id);
    }
}
