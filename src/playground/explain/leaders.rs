//! Explains why a node leads, or why none does.

use super::answer::Explainer;
use super::record::Event;
use super::source::TOTAL_LOSS;
use crate::playground::view::NodeCard;
use crate::protocol::view::{Landmark, RoleMark};
use crate::protocol::{Topic, claim};
use crate::types::{NodeId, Process};

impl Explainer<'_> {
    pub(super) fn explain_leader(&mut self) {
        let leaders = self.leaders();
        let Some((first, stale)) = leaders.split_first() else {
            self.add_no_leader();
            return self.add_recent_changes();
        };
        let node = first.id;
        let epoch = first.epoch_text();
        self.add_leads(first);
        let won = |event: &Event| event.marks(Landmark::Leader).is_some_and(|line| line.line.who == Some(node.into()));
        let election = self.last_event_of(node.into(), won);
        match election {
            Some(event) => self.add_event_of(event, node.into()),
            None => self.add_unrecorded(),
        }
        self.add_latest_epoch(first);
        self.add_topic(Topic::Quorum(node));
        self.add_stuck_commit(first);
        self.add_cut_links(first);
        for other in stale {
            let word = self.words.epoch;
            let own = other.epoch_text();
            self.say(claim!(
                "other-leader"(node = other.id, epoch = own, leader = node, latest = epoch),
                "{node} also believes that it leads{}.",
                match own.is_empty() {
                    true => String::new(),
                    false => format!(", in {word} {own}, while {} leads {word} {epoch}", first.name),
                }
            ));
            self.add_cut_links(other);
        }
        self.add_recent_changes();
        election.iter().for_each(|event| self.add_rules(*event));
    }

    pub(super) fn add_leads(&mut self, leader: &NodeCard) {
        let node = leader.id;
        let epoch = leader.epoch_text();
        self.say(match &epoch[..] {
            "" => claim!("leads"(node, epoch), "{node} leads."),
            _ => claim!("leads"(node, epoch), "{node} leads {} {epoch}.", self.words.epoch),
        });
    }

    /// Says if a running node is in a later epoch than a leader.
    pub(super) fn add_latest_epoch(&mut self, leader: &NodeCard) {
        let latest = self.view.nodes.iter().filter(|card| card.up).max_by_key(|card| card.epoch_number());
        if let Some(card) = latest.filter(|card| card.epoch_number() > leader.epoch_number()) {
            self.add_later_epoch(card, leader);
        }
    }

    pub(super) fn add_later_epoch(&mut self, card: &NodeCard, leader: &NodeCard) {
        if leader.node.epoch.is_none() {
            return;
        }
        self.say(claim!(
            "later-epoch"(node = card.id, epoch = card.epoch_text(), leader = leader.id, led = leader.epoch_text()),
            "{node} is already in {} {epoch}, so it does not follow {leader}, which leads {} {led}.",
            self.words.epoch,
            self.words.epoch
        ));
    }

    /// Says why a leader does not commit its next entry, if no node that it waits for responds.
    pub(super) fn add_stuck_commit(&mut self, leader: &NodeCard) {
        let next = leader.node.committed + 1;
        let claims = self.run.claims(Topic::Uncommitted(next, Some(leader.id)));
        let waiting_for = claims.waiting_for.without(leader.id);
        if !waiting_for.is_empty() && waiting_for.iter().all(|id| self.is_unreachable(leader.id, id)) {
            self.add_claims(claims);
        }
    }

    /// Says if the leader does not count a node among its members.
    pub(super) fn add_if_no_member(&mut self, node: NodeId) {
        let Some(leader) = self.leaders().into_iter().next().filter(|leader| leader.id != node) else { return };
        let quorums = &leader.node.quorums;
        let learners = leader.node.learners;
        if self.words.can_add_nodes && !learners.contains(node) && quorums.iter().all(|voters| !voters.contains(node)) {
            self.say(claim!(
                "not-member"(node, leader = leader.id),
                "In the log of {leader}, the leader, {node} is not a member."
            ));
        }
    }

    /// Says why no node leads, whose timer runs out next, and how the last leadership ended.
    pub(super) fn add_no_leader(&mut self) {
        let mut claims = self.run.claims(Topic::NoLeader);
        if self.highest_loss() == TOTAL_LOSS {
            self.add_lossy_links(&|_, _| true);
            // It blames cuts, crashes and pauses.
            claims.list.retain(|(_, claim)| claim.kind() != "no-majority-reachable");
        }
        if !self.assumptions_hold() {
            claims.list.retain(|(_, claim)| claim.kind() != "change-not-committed");
        }
        self.add_bad_timing(None);
        let candidates = self.view.nodes.iter().filter(|card| !card.paused && claims.electable.contains(card.id));
        let timers = candidates.flat_map(|card| card.timers.iter().map(|timer| (timer.due, card.id, timer.name)));
        let first = timers.filter(|(.., name)| Some(*name) == self.words.main_timer).min();
        // Other protocols than Raft and Multi-Paxos do not say which nodes they miss.
        let is_vague = claims.list.iter().all(|(_, claim)| claim.kind() == "note");
        self.add_claims(claims);
        if is_vague {
            self.view.nodes.iter().for_each(|card| self.add_stopped(card));
        }
        self.add_lossy_links(&|_, _| true);
        if let Some((due, node, timer)) = first {
            self.say(claim!(
                "next-timeout"(node, timer, due),
                "The {timer} timer of {node} is the next one due, at {due}."
            ));
        }
        if let Some(election) = self.last_event(|event| event.marks(Landmark::Leader).is_some())
            && let Some(node) = self.record.events[election].marks(Landmark::Leader).and_then(|line| line.line.who)
            && let Some(end) = self.record.events[election + 1..].iter().position(|event| changes_election(event, node))
        {
            let what =
                if self.has_votes() { "be elected".into() } else { format!("become the {}", self.leader_role()) };
            self.say(claim!("last-elected"(node), "The last node to {} was {node}.", what));
            self.add_event(election + 1 + end);
        }
        for card in self.view.nodes.iter().filter(|card| card.up && card.node.mark == RoleMark::Seeking) {
            self.events.extend(self.last_election_event(card.id.into()));
        }
    }

    /// The last event that changed the role, epoch, vote or leader of a process.
    pub(super) fn last_election_event(&self, process: Process) -> Option<usize> {
        self.last_event_of(process, |event| changes_election(event, process))
    }
}

/// Whether an event changed the role, epoch, vote or leader of a process.
fn changes_election(event: &Event, process: Process) -> bool {
    event.changed.iter().any(|(of, changed)| *of == process && changed.election)
}
