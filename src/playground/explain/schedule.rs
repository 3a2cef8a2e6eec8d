//! Builds a schedule step by step in a copy of the cluster, for the search in `futures.rs`.
//!
//! No schedule elects a leader in one of the [`UsedTerms`]. A candidate gets no votes there, and tries the next term.

use super::log_end::LogEnd;
use super::source::{ExplainSource, MAX_STEPS, Trial, TriedElection};
use super::used_terms::UsedTerms;
use crate::kv::Command;
use crate::playground::view::View;
use crate::protocol::view::RoleMark;
use crate::sim::Step;
use crate::types::{MessageId, NodeId, NodeSet, Spread};

/// How often a client retries its request, at a random node, until that is the chosen one.
const MAX_RETRIES: u32 = 12;

/// Where a running node stands in the elections.
#[derive(Clone, Copy, PartialEq)]
struct Standing {
    mark: RoleMark,
    term: u64,
    vote: Option<NodeId>,
}

impl Standing {
    fn of(node: NodeId, trial: &dyn Trial) -> Option<Standing> {
        let state = trial.node(node)?;
        Some(Standing { mark: state.mark, term: state.epoch?.number, vote: state.vote })
    }

    fn led_term(self) -> Option<u64> {
        (self.mark == RoleMark::Crown).then_some(self.term)
    }
}

/// A schedule in the making, in which `node` is to lead.
pub(super) struct Schedule<'a> {
    /// The copy of the cluster after all `steps`.
    trial: Box<dyn Trial>,
    node: NodeId,
    pub steps: Vec<Step>,
    /// The node's latest election.
    election: Option<TriedElection>,
    /// The ends of all Raft logs when the node last started an election.
    pub logs_at_campaign: Vec<LogEnd>,
    used_terms: &'a UsedTerms<'a>,
    /// The node's standing after all `steps`.
    standing: Option<Standing>,
    /// Whether the node has come to lead a used term all the same, as a bug lets a leader do without any election.
    has_reused_term: bool,
}

impl<'a> Schedule<'a> {
    /// `None` if the run cannot be copied.
    pub(super) fn new(run: &dyn ExplainSource, node: NodeId, used_terms: &'a UsedTerms<'a>) -> Option<Schedule<'a>> {
        let trial = run.fork()?;
        Some(Schedule {
            standing: Standing::of(node, &*trial),
            trial,
            node,
            steps: Vec::new(),
            election: None,
            logs_at_campaign: Vec::new(),
            used_terms,
            has_reused_term: false,
        })
    }

    /// Whether the chosen node leads, and has never been the second leader of a term.
    pub(super) fn has_rightful_leader(&self) -> bool {
        !self.has_reused_term && self.trial.node(self.node).is_some_and(|state| state.mark == RoleMark::Crown)
    }

    /// The chosen node's latest election, if it has started one.
    pub(super) fn into_election(self) -> Option<TriedElection> {
        self.election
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

        let led_before = self.standing.and_then(Standing::led_term);
        self.standing = Standing::of(self.node, &*self.trial);
        let newly_led = self.standing.and_then(Standing::led_term).filter(|term| Some(*term) != led_before);
        self.has_reused_term |= newly_led.is_some_and(|term| self.used_terms.contains(term));
        true
    }

    /// Restarts or resumes all nodes, except for those that are to stay down.
    pub(super) fn resume_all_but(&mut self, staying_down: NodeSet) {
        if staying_down.is_empty() {
            self.take(Step::ResumeAll);
            return;
        }
        for card in self.trial.view(None).nodes.iter().filter(|card| !staying_down.contains(card.id)) {
            if !card.up {
                self.take(Step::Restart(card.id));
            } else if card.paused {
                self.take(Step::Resume(card.id));
            }
        }
    }

    /// Completes all disk writes, and delivers or drops all messages, including those that are sent in response.
    pub(super) fn settle(&mut self, may_arrive: &dyn Fn(MessageId) -> bool) {
        self.settle_by_state(&|_, message| may_arrive(message));
    }

    /// Like [`Schedule::settle`], but the fate of each message can depend on the state of the copy by then.
    pub(super) fn settle_by_state(&mut self, may_arrive: &dyn Fn(&dyn Trial, MessageId) -> bool) {
        for _ in 0..MAX_STEPS {
            match self.trial.next_step() {
                Some(Step::Deliver(id)) if !may_arrive(&*self.trial, id) || self.helps_in_used_term(id) => {
                    self.take(Step::Drop(id))
                }
                Some(step) => self.take(step),
                None => break,
            };
        }
    }

    /// Where a node would stand after these steps, of which impossible ones are left out.
    fn standing_after(&self, node: NodeId, steps: &[Step]) -> Option<Standing> {
        let mut copy = self.trial.fork()?;
        for step in steps {
            _ = copy.try_apply(step);
        }
        Standing::of(node, &*copy)
    }

    /// Whether this message would get the chosen node a vote in a used term, or make it the leader of one. A request
    /// that is refused still arrives, because the reply tells the node the current term.
    fn helps_in_used_term(&self, message: MessageId) -> bool {
        let Some(Standing { mark: RoleMark::Seeking, term, .. }) = self.standing else { return false };
        let Some(receiver) = message.to.node() else { return false };
        let is_own_request = message.from == self.node.into();
        let concerns_node = is_own_request || receiver == self.node;
        if !concerns_node || !self.used_terms.may_contain(term) {
            return false;
        }

        let Some(after) = self.standing_after(receiver, &[Step::Deliver(message)]) else { return false };
        let helps = if is_own_request { after.vote == Some(self.node) } else { after.mark == RoleMark::Crown };
        helps && after.term == term && self.used_terms.contains(term)
    }

    /// A node whose own vote is enough wins as soon as that is on its disk. If it would win a used term in this way,
    /// its disk is slowed down, and its timer fires until the next term is unused.
    fn skip_terms_won_alone(&mut self, timeout: &Step) {
        let next_used_term = |schedule: &Self| {
            let term = schedule.standing?.term + 1;
            schedule.used_terms.may_contain(term).then_some(term)
        };
        let Some(term) = next_used_term(self) else { return };
        let alone = self.standing_after(self.node, &[timeout.clone(), Step::Flush(self.node)]);
        if alone.and_then(Standing::led_term) != Some(term) || !self.used_terms.contains(term) {
            return;
        }

        self.take(Step::Disk(Some(self.node), Spread::millis(1, 1)));
        for _ in 0..MAX_STEPS {
            if !next_used_term(self).is_some_and(|term| self.used_terms.contains(term)) {
                break;
            }
            self.take(timeout.clone());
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
        let timeout = Step::Timeout(self.node, election_timer);
        self.skip_terms_won_alone(&timeout);
        if self.trial.elects_by_votes() {
            self.logs_at_campaign = LogEnd::of_all(&*self.trial);
        }
        self.start_counting_votes();
        let has_started = self.take(timeout);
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
