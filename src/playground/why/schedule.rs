//! Builds a schedule step by step in a copy of the cluster, for the search in `futures.rs`.

use super::source::{MAX_STEPS, Trial, TriedElection};
use crate::kv::Command;
use crate::playground::view::View;
use crate::protocol::view::RoleMark;
use crate::sim::Step;
use crate::types::{MessageId, NodeId, NodeSet};

/// How often a client retries its request, at a random node, until that is the chosen one.
const MAX_RETRIES: u32 = 12;

/// A schedule in the making, in which `node` is to lead.
pub(super) struct Schedule {
    /// The copy of the cluster after all `steps`.
    trial: Box<dyn Trial>,
    node: NodeId,
    pub steps: Vec<Step>,
    /// The node's latest election.
    election: Option<TriedElection>,
}

impl Schedule {
    pub(super) fn new(trial: Box<dyn Trial>, node: NodeId) -> Schedule {
        Schedule { trial, node, steps: Vec::new(), election: None }
    }

    pub(super) fn copy(&self) -> &dyn Trial {
        &*self.trial
    }

    /// The state of the copy, with the logs shown from this slot on.
    pub(super) fn view(&self, from_slot: u64) -> View {
        self.trial.view(Some(from_slot))
    }

    /// The nodes that supported the chosen node in its latest election; none if it needed no election.
    pub(super) fn supporters(&self) -> NodeSet {
        self.election.as_ref().map_or(NodeSet::EMPTY, |election| election.supporters)
    }

    /// Forgets any earlier election, and lets the following steps count toward [`Schedule::supporters`].
    pub(super) fn start_counting_votes(&mut self) {
        self.election = Some(TriedElection::default());
    }

    /// Takes a step and adds it to the schedule. Returns false, and changes nothing, if the step is not possible.
    pub(super) fn take(&mut self, step: Step) -> bool {
        if self.trial.try_apply(&step).is_err() {
            return false;
        }
        if let Some(election) = &mut self.election {
            election.observe(&*self.trial, self.node, Some(&step));
        }
        self.steps.push(step);
        true
    }

    /// Completes all disk writes, and delivers or drops all messages, including those that are sent in response.
    pub(super) fn settle(&mut self, may_arrive: &dyn Fn(MessageId) -> bool) {
        self.settle_by_state(&|_, message| may_arrive(message));
    }

    /// Like [`Schedule::settle`], but the fate of each message can depend on the state of the copy by then.
    pub(super) fn settle_by_state(&mut self, may_arrive: &dyn Fn(&dyn Trial, MessageId) -> bool) {
        for _ in 0..MAX_STEPS {
            match self.trial.next_step() {
                Some(Step::Deliver(id)) if !may_arrive(&*self.trial, id) => self.take(Step::Drop(id)),
                Some(step) => self.take(step),
                None => break,
            };
        }
    }

    /// Fires the chosen node's election timer. Returns `None` if it has no such timer running.
    pub(super) fn campaign(&mut self, view: &View) -> Option<()> {
        let election_timer = self.trial.words().main_timer?;
        // A follower that has recently heard from a leader may withhold its vote until another of its timers fires.
        let followers = view.nodes.iter().filter(|card| !matches!(card.node.mark, RoleMark::Crown | RoleMark::Seeking));
        for card in followers {
            for timer in card.timers.iter().filter(|timer| timer.name != election_timer) {
                self.take(Step::Timeout(card.id, timer.name));
            }
        }
        self.start_counting_votes();
        let has_started = self.take(Step::Timeout(self.node, election_timer));
        has_started.then_some(())
    }

    /// Gets a client's request to the chosen node: a new write if a client is idle, or else a retry.
    pub(super) fn send_request(&mut self, view: &View) {
        let target = Some(self.node);
        let idle_client = view.clients.iter().find(|client| client.running.is_none() && client.queued == 0);
        if let Some(client) = idle_client {
            let command = Command::Put { key: "later".into(), value: "1".into() };
            self.take(Step::Request { client: client.id, command, to: target, read: None });
        } else if let Some(client) = view.clients.last() {
            // A busy client picks the node for each retry by itself.
            for _ in 0..MAX_RETRIES {
                self.take(Step::Wake(client.id));
                let clients = self.trial.view(None).clients;
                let asked = clients.last().and_then(|client| client.running.as_ref()?.to);
                if asked == target {
                    break;
                }
            }
        }

        // The request must arrive before any other node's response does, which could depose a stale leader.
        for message in self.trial.view(None).messages {
            let is_from_client = message.from.node().is_none();
            if message.lost.is_none() && is_from_client && message.to.node() == target {
                self.take(Step::Deliver(message.id));
            }
        }
    }
}
