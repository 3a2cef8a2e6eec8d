//! Explains why a node leads, or why none does.

use super::answer::Explainer;
use super::event::Event;
use crate::playground::view::NodeCard;
use crate::protocol::view::{Landmark, RoleMark};
use crate::protocol::{Claims, Topic, claim};
use crate::types::{MAX_NODES, NodeId, NodeSet, Process, Time};

impl Explainer<'_> {
    /// The answer to the question `leader`.
    pub(super) fn explain_leader(&mut self) {
        let leaders = self.leaders();
        let Some((leader, stale_leaders)) = leaders.split_first() else {
            self.add_no_leader();
            return self.add_recent_changes();
        };
        self.add_leads(leader);
        let process = Process::Node(leader.id);
        let election = self.last_event_of(process, |event| elected_in(event) == Some(process));
        match election {
            Some(event) if self.record.events[event].forces_cluster => {
                self.push(self.forced_cluster(leader.id, self.record.events[event].at));
                self.events.push(event);
            }
            Some(event) => self.add_event_of(event, process),
            None => self.add_unrecorded(),
        }

        // What threatens its leadership, or keeps it from working.
        self.add_latest_epoch(leader);
        self.add_topic(Topic::Quorum(leader.id));
        self.add_stuck_commit(leader);
        self.add_cut_links(leader);
        for stale in stale_leaders {
            self.add_stale_leader(stale, leader);
        }
        self.add_recent_changes();

        // General rules come last, so that they do not push facts out of the answer's main sentences.
        if let Some(event) = election {
            self.add_rules(event);
        }
    }

    /// Says that a second node believes that it leads, and which of its links are cut.
    fn add_stale_leader(&mut self, stale: &NodeCard, leader: &NodeCard) {
        let word = self.words.epoch;
        let epoch = stale.epoch_text();
        let latest = leader.epoch_text();
        let comparison = match epoch.is_empty() {
            true => String::new(),
            false => format!(", in {word} {epoch}, while {} leads {word} {latest}", leader.name),
        };
        self.say(claim!(
            "other-leader"(node = stale.id, epoch, leader = leader.id, latest),
            "{node} also believes that it leads{}.",
            comparison
        ));
        // The links of the latest leader have been named.
        self.add_cut_links_with(stale, NodeSet::first(MAX_NODES).without(leader.id));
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

    /// Says that a node does not follow a leader, because it is in a later epoch.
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

    /// Whether a leader's next entry waits for nodes none of which responds, or has waited for an election timeout.
    pub(super) fn is_stalled(&self, leader: &NodeCard) -> bool {
        let next = leader.node.committed + 1;
        let waiting_for = self.run.claims(Topic::Uncommitted(next, Some(leader.id))).waiting_for.without(leader.id);
        if !waiting_for.is_empty() && waiting_for.iter().all(|id| self.is_unreachable(leader.id, id)) {
            return true;
        }
        if leader.node.last_slot < next || next <= self.view.committed {
            return false;
        }
        // A new leader inherits entries, whose wait under earlier leaders is not its own.
        let elected = self.last_event_of(leader.id.into(), |event| elected_in(event) == Some(leader.id.into()));
        let since = self.arrival_of_slot(leader.id, next).max(elected);
        since.is_none_or(|index| self.view.now.since(self.record.events[index].at) > self.longest_timeout())
    }

    /// Says why a leader does not commit its next entry, if it [is stalled](Explainer::is_stalled).
    pub(super) fn add_stuck_commit(&mut self, leader: &NodeCard) {
        if self.is_stalled(leader) {
            self.add_topic(Topic::Uncommitted(leader.node.committed + 1, Some(leader.id)));
        }
    }

    /// Says if the leader does not count a node among its members.
    pub(super) fn add_if_no_member(&mut self, node: NodeId) {
        let Some(leader) = self.latest_leader().filter(|leader| leader.id != node) else { return };
        let is_voter = leader.node.quorums.iter().any(|voters| voters.contains(node));
        let is_member = is_voter || leader.node.learners.contains(node);
        if self.words.can_add_nodes && !is_member {
            self.say(claim!(
                "not-member"(node, leader = leader.id),
                "In the log of {leader}, the leader, {node} is not a member."
            ));
        }
    }

    /// The reasons that the protocol gives for having no leader, as far as they hold in this run.
    pub(super) fn no_leader_claims(&self) -> Claims {
        let mut claims = self.run.claims(Topic::NoLeader);
        if !self.assumptions_hold() {
            // The protocol infers this from its guarantees, which do not apply to this run.
            claims.list.retain(|(_, claim)| claim.kind() != "change-not-committed");
        }
        claims
    }

    /// Says why no node leads, whose timer runs out next, and how the last leadership ended.
    pub(super) fn add_no_leader(&mut self) {
        let claims = self.no_leader_claims();
        self.add_bad_timing(None);

        let electable = claims.electable;
        // Protocols other than Raft and Multi-Paxos have only plain notes, which do not say which nodes they miss.
        let is_vague = claims.list.iter().all(|(_, claim)| claim.kind() == "note");
        self.add_claims(claims);
        if is_vague {
            for card in &self.view.nodes {
                self.add_stopped(card);
            }
        }
        self.add_all_lossy_links();
        self.add_next_timeout(electable);
        self.add_last_leader();

        // The causal past also shows how each current candidate became one.
        for card in &self.view.nodes {
            if card.up && card.node.mark == RoleMark::Seeking {
                self.events.extend(self.last_election_event(card.id.into()));
            }
        }
    }

    /// Says which of these nodes is the next to start an election. A paused node starts none.
    fn add_next_timeout(&mut self, electable: NodeSet) {
        let Some(timer) = self.words.main_timer else { return };
        let timeout_of = |card: &NodeCard| -> Option<(Time, NodeId)> {
            let running = card.timers.iter().find(|running| running.name == timer)?;
            Some((running.due, card.id))
        };
        let candidates = self.view.nodes.iter().filter(|card| !card.paused && electable.contains(card.id));
        let Some((due, node)) = candidates.filter_map(timeout_of).min() else { return };
        self.say(claim!(
            "next-timeout"(node, timer, due),
            "The {timer} timer of {node} is the next one due, at {due}."
        ));
    }

    /// Names the node that was elected last, and quotes the event that ended its leadership, if both are recorded.
    fn add_last_leader(&mut self) {
        let events = &self.record.events;
        let Some(election) = self.last_event(|event| event.marks(Landmark::Leader).is_some()) else { return };
        let Some(node) = elected_in(&events[election]) else { return };
        let Some(end) = (election + 1..events.len()).find(|index| events[*index].changes_election_of(node)) else {
            return;
        };
        let what = if self.has_votes() { "be elected".into() } else { format!("become the {}", self.leader_role()) };
        if !events[election].forces_cluster {
            self.say(claim!("last-elected"(node), "The last node to {} was {node}.", what));
        }
        self.add_event(end);
    }

    /// The last event that changed the role, epoch, vote or leader of a process.
    pub(super) fn last_election_event(&self, process: Process) -> Option<usize> {
        self.last_event_of(process, |event| event.changes_election_of(process))
    }
}

/// The node that became leader in an event, if any.
fn elected_in(event: &Event) -> Option<Process> {
    event.marks(Landmark::Leader)?.line.who
}
