//! Explains whether an entry is safe, and why it is committed, uncommitted or missing.
//!
//! An entry is committed once the commit index of some node has reached it, even if that node has forgotten it since.

use super::answer::Explainer;
use super::futures::{Fate, Future, Search};
use crate::playground::view::{NodeCard, View};
use crate::protocol::view::{Landmark, Slot};
use crate::protocol::{Listed, Topic, Value, claim, listed};
use crate::sim::Step;
use crate::types::{MAX_NODES, NodeId, NodeSet};

/// The committed entry of a slot, in the log of a node that has it. `view` must show this slot.
fn committed_entry(view: &View, slot: u64) -> Option<(&NodeCard, &Slot)> {
    view.nodes.iter().find_map(|card| Some((card, card.slot(slot).filter(|entry| entry.committed)?)))
}

/// The entry of a node if another one is committed in its slot. After a violation, a node can have committed a second
/// one.
pub(super) fn superseded_entry<'v>(view: &View, card: &'v NodeCard, slot: u64) -> Option<&'v Slot> {
    let entry = card.slot(slot).filter(|entry| !entry.committed && card.node.applied < slot)?;
    let is_other =
        committed_entry(view, slot).map_or(slot <= view.committed, |(_, other)| other.digest != entry.digest);
    is_other.then_some(entry)
}

impl Explainer<'_> {
    /// What a slot is called in a sentence: `entry`, or `slot` in Multi-Paxos.
    pub(super) fn noun(&self) -> &'static str {
        if self.words.slots == "slots" { "slot" } else { "entry" }
    }

    /// The view must show this slot.
    pub(super) fn explain_entry(&mut self, of: Option<&NodeCard>, slot: u64) {
        if slot > self.view.committed && committed_entry(self.view, slot).is_none() {
            return self.explain_uncommitted(of, slot);
        }
        match of.and_then(|card| Some((card.id, superseded_entry(self.view, card, slot)?))) {
            Some((node, entry)) => self.add_superseded(node, entry),
            None => {
                self.say(claim!("committed"(slot), "{} {slot} is committed.", self.noun()));
                self.add_commit(slot);
                self.add_durability(slot);
            }
        }
        match of {
            Some(card) => self.add_knowledge(card, slot),
            None if self.run.knows_committed(slot).is_some() || slot > self.view.committed => {}
            None => self.say(claim!(
                "commit-unknown"(slot),
                "No running node knows that it is committed, because all that knew it have crashed since."
            )),
        }
    }

    /// Says that another entry is committed in the place of this one.
    pub(super) fn add_superseded(&mut self, node: NodeId, entry: &Slot) {
        let slot = entry.index;
        let command = &entry.text;
        // After a violation, this node may have committed its own entry, too, before a crash.
        self.say(match self.view.violation {
            None => claim!(
                "superseded"(node, slot, command),
                "{} {slot} of {node}, `{command}`, is not committed: another one is committed in its place.",
                self.noun()
            ),
            Some(_) => claim!(
                "differs-from-committed"(node, slot, command),
                "Up to {} {slot}, `{command}`, what {node} has differs from something that was committed.",
                self.noun()
            ),
        });
        self.add_breaches();
        if self.assumptions_hold() && !self.run.claims(Topic::Committed(slot)).list.is_empty() {
            self.say(claim!("never-committed"(node, slot), "So this one is never committed there."));
        }
        self.events.extend(self.commit_event(slot));
        self.events.extend(self.arrival_of_slot(node, slot));
    }

    /// Says whether a committed entry stays.
    fn add_durability(&mut self, slot: u64) {
        if self.assumptions_hold() {
            return self.add_topic(Topic::Committed(slot));
        }
        match committed_entry(self.view, slot) {
            Some((holder, entry)) => {
                self.add_future(holder.id, entry, Fate::Overwritten);
            }
            None if self.view.nodes.iter().any(|card| card.node.first_slot > slot) => {}
            None => self.say(claim!("lost"(slot), "But it is lost: no node has it any more.")),
        }
        self.add_breaches();
    }

    fn explain_uncommitted(&mut self, of: Option<&NodeCard>, slot: u64) {
        let noun = self.noun();
        // Without a node, the entry of the latest leader is meant, or else the one with the most copies.
        let leader = self.leaders().into_iter().next();
        let copies = self.view.nodes.iter().rev().filter_map(|card| Some((card, card.slot(slot)?)));
        let meant = copies.max_by_key(|(card, entry)| {
            let is = |other: Option<&NodeCard>| other.is_some_and(|other| other.id == card.id);
            (is(of), is(leader), self.holders(entry).0.len(), entry.epoch.number)
        });
        if let Some(card) = of.filter(|card| card.slot(slot).is_none()) {
            self.add_lacking(card, slot);
        }
        let chosen = self.add_chosen(slot);
        match meant {
            // The guarantee for a chosen command leaves nothing to search for.
            Some((holder, entry)) if self.assumptions_hold() && !self.holders(entry).0.and(chosen).is_empty() => {
                self.add_other_entries(holder.id, entry);
            }
            Some((holder, entry)) => {
                let node = holder.id;
                let command = &entry.text;
                let epoch = &entry.epoch.text;
                // Acceptors can have chosen a command without any process knowing it.
                let state = if noun == "slot" { "known to be chosen" } else { "committed" };
                self.say(match &epoch[..] {
                    "" => claim!(
                        "not-committed"(slot, node, command, epoch),
                        "{} {slot} of {node}, `{command}`, is not {}.",
                        noun,
                        state
                    ),
                    _ => claim!(
                        "not-committed"(slot, node, command, epoch),
                        "{} {slot} of {node}, `{command}` from {} {epoch}, is not {}.",
                        noun,
                        self.words.epoch,
                        state
                    ),
                });
                if self.words.main_timer.is_some() && !self.add_future(node, entry, Fate::Overwritten) {
                    self.say(claim!(
                        "no-overwrite-found"(slot, node),
                        "No schedule that overwrites it was found, which is no guarantee: the search is not complete."
                    ));
                }
            }
            None => self.say(claim!("no-entry"(slot), "No node has {} {slot}.", noun)),
        }
        // A leader of Multi-Paxos has its proposals outside of its slots.
        if meant.is_some() || slot <= self.view.last_slot || noun == "slot" {
            self.add_uncommitted(
                meant.map(|(holder, _)| holder.id).filter(|_| noun != "slot").or(of.map(|card| card.id)),
                slot,
            );
        }
        // These come after the reason, which must be among the first sentences.
        if let Some((holder, entry)) = meant {
            self.add_future(holder.id, entry, Fate::Committed);
            self.add_other_entries(holder.id, entry);
        }
        self.add_breaches();
    }

    /// Says if a slot is decided although no process knows it. Returns the nodes that have decided it.
    pub(super) fn add_chosen(&mut self, slot: u64) -> NodeSet {
        let before = self.claims.len();
        self.add_topic(Topic::Chosen(slot));
        let Some(&Value::Nodes(nodes)) = self.claims.get(before).and_then(|claim| claim.values.get("nodes")) else {
            return NodeSet::EMPTY;
        };
        if self.assumptions_hold() {
            self.add_topic(Topic::Committed(slot));
        }
        nodes
    }

    /// The nodes that have this entry.
    fn holders(&self, entry: &Slot) -> Listed {
        self.those(NodeSet::first(MAX_NODES), &|card| {
            card.slot(entry.index).is_some_and(|own| own.digest == entry.digest)
        })
    }

    /// Names the other entries in the same slot as that of a node.
    fn add_other_entries(&mut self, node: NodeId, entry: &Slot) {
        let others = self.view.nodes.iter().filter_map(|card| card.slot(entry.index));
        for other in others.filter(|other| other.digest != entry.digest) {
            let nodes = self.holders(other);
            let slot = entry.index;
            self.say(claim!(
                "other-entry"(node, slot, nodes, command = other.text),
                "{nodes} {} another {} {slot}, `{command}`.",
                nodes.verb("has", "have"),
                self.noun()
            ));
        }
    }

    /// Looks for a schedule in which an entry has this fate, and adds it. Returns whether there is one.
    fn add_future(&mut self, holder: NodeId, entry: &Slot, fate: Fate) -> bool {
        let search = Search { run: self.run, view: self.view, holder, entry };
        let Some(Future { node, epoch, votes, crashes, steps }) = search.find(fate) else { return false };
        let slot = entry.index;
        let word = self.words.epoch;
        let is_elected = !votes.is_empty();
        let votes = Listed(votes);
        let crashes = Listed(crashes);
        let condition = match crashes.0 {
            NodeSet::EMPTY => String::new(),
            nodes => format!(
                " if a crash of {} comes before it is on disk there",
                listed(nodes.iter().map(|id| self.name(id.into())))
            ),
        };
        let card = &self.view.nodes[node.index()];
        let restarts = !card.up || steps.contains(&Step::Crash(node));
        let leads_now = card.is_leader() && !restarts && card.epoch_text() == epoch && !epoch.is_empty();
        let support = if self.has_votes() { votes.verb("vote", "votes") } else { "support" };
        // For a node that needs no election, or whose protocol reports none.
        let when = if restarts { "after a restart, " } else { "" };
        let role = match &epoch[..] {
            _ if card.name == self.leader_role() => String::new(),
            "" => format!(" as the {}", self.leader_role()),
            _ => format!(" as the {} of {word} {epoch}", self.leader_role()),
        };
        let claim = match fate {
            Fate::Overwritten if !is_elected && !leads_now => claim!(
                "can-be-overwritten"(slot, holder, node, epoch, votes, crashes, restarts),
                "It can still be discarded{}: {}{node} can go on without it{}.",
                condition,
                when,
                role
            ),
            Fate::Committed if !is_elected && !leads_now => claim!(
                "can-be-committed"(slot, holder, node, epoch, votes, restarts),
                "It can still be committed: {}{node} can do that{}.",
                when,
                role
            ),
            Fate::Overwritten if is_elected => claim!(
                "can-be-overwritten"(slot, holder, node, epoch, votes, crashes),
                "It can still be overwritten{}: {node} can win {} {epoch} without it, with the {} of {votes}.",
                condition,
                word,
                support
            ),
            Fate::Overwritten => claim!(
                "can-be-overwritten"(slot, holder, node, epoch, votes, crashes),
                "It can still be overwritten by {node}, which leads {} {epoch} without it{}.",
                word,
                condition
            ),
            Fate::Committed if is_elected => claim!(
                "can-be-committed"(slot, holder, node, epoch, votes),
                "It can still be committed: {node} can win {} {epoch} with the {} of {votes}.",
                word,
                support
            ),
            Fate::Committed => claim!(
                "can-be-committed"(slot, holder, node, epoch, votes),
                "It can still be committed by {node}, which leads {} {epoch}.",
                word
            ),
        };
        let mut claim = self.write("", &claim);
        claim.schedule = steps.iter().map(ToString::to_string).collect();
        self.push(claim);
        true
    }

    /// Says why the commit index of the leader has not reached a slot.
    pub(super) fn add_uncommitted(&mut self, of: Option<NodeId>, slot: u64) {
        let claims = self.run.claims(Topic::Uncommitted(slot, of));
        for id in [of, claims.waiting].into_iter().flatten() {
            self.events.extend(self.arrival_of_slot(id, slot));
        }
        let leader = claims.waiting.map(|id| &self.view.nodes[id.index()]);
        self.add_claims(claims);
        leader.iter().for_each(|leader| self.add_latest_epoch(leader));
        if self.leaders().is_empty() {
            self.add_no_leader();
        }
    }

    /// The last event in which a node got a slot.
    fn arrival_of_slot(&self, id: NodeId, slot: u64) -> Option<usize> {
        let mut changes = self.record.last_slots.iter().rev();
        changes.find(|change| change.node == id && change.reaches(slot)).map(|change| change.event)
    }

    /// The event in which a slot was committed. Nodes learn of it again after each restart.
    pub(super) fn commit_event(&self, slot: u64) -> Option<usize> {
        let first = self.record.commits.iter().find(|change| change.reaches(slot));
        first.filter(|_| slot > self.record.committed_before).map(|change| change.event)
    }

    /// Says when and why an entry was committed.
    pub(super) fn add_commit(&mut self, slot: u64) {
        let Some(index) = self.commit_event(slot) else { return self.add_unrecorded() };
        let event = &self.record.events[index];
        if let Some(commit) = event.marks(Landmark::Commit) {
            self.add_line(index, commit.line.who, (commit.kind, &commit.values, &commit.line.event));
            let rule = event.rules.iter().find(|rule| rule.section == commit.line.event.section);
            rule.iter().for_each(|rule| self.add_rule(rule.section, rule.text));
        }
        self.events.push(index);
    }

    fn add_lacking(&mut self, card: &NodeCard, slot: u64) {
        self.say(claim!("lacks-entry"(node = card.id, slot), "{node} does not have {} {slot}.", self.noun()));
        self.add_lost_data(card.id);
    }

    /// Says whether a node knows that an entry is committed, and what keeps it from learning that.
    fn add_knowledge(&mut self, card: &NodeCard, slot: u64) {
        let node = card.id;
        let index = card.node.committed;
        let has_entry = card.slot(slot).is_some() || slot < card.node.first_slot;
        if !has_entry {
            self.add_lacking(card, slot);
        }
        if !card.up {
            return self.add_stopped(card);
        }
        let knows = has_entry && slot <= index;
        // A process of Multi-Paxos knows single slots.
        if self.noun() != "slot" {
            self.say(claim!(
                "commit-index"(node, slot, index, knows),
                "The {} of {node} is {index}, so it {} that {} {slot} is committed.",
                if self.words.committed.ends_with("ed") { "last committed position" } else { self.words.committed },
                if knows { "knows" } else { "does not know" },
                self.noun()
            ));
        }
        if knows {
            return;
        }
        self.add_if_no_member(node);
        self.events.extend(self.arrival_of_slot(node, slot));
        match self.leaders().first() {
            Some(leader) if leader.id == node => self.add_uncommitted(Some(node), slot),
            Some(leader) if leader.epoch_number() < card.epoch_number() => self.add_later_epoch(card, leader),
            Some(leader) => {
                self.add_obstacles(leader.id, NodeSet::EMPTY.with(node));
                if let Some(peer) = leader.node.peers.iter().find(|peer| peer.node == node) {
                    self.say(claim!(
                        "progress"(leader = leader.id, node, next = peer.next, matched = peer.matched),
                        "For {node}, {leader} stores {} {next} (the next entry to send) and {} {matched} (the last entry \
                         that {node} has acknowledged).",
                        self.words.next,
                        self.words.matched
                    ));
                }
            }
            None => self.say(claim!("no-leader"(), "No node leads.")),
        }
    }
}
