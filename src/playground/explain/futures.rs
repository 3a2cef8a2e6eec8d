//! Looks for a schedule in which an entry is overwritten, or committed. Nothing is concluded from the logs: an answer
//! says that something can happen only after it has happened in a copy of the cluster.
//!
//! The search tries each node as the leader. Other leaders crash and restart, all faults end, and then only messages
//! from and to this node arrive and only its election timer runs out. So it is quick, but does not find every schedule.

use super::source::{ExplainSource, MAX_STEPS, Trial, TriedElection};
use crate::kv::Command;
use crate::playground::view::{NodeCard, View};
use crate::protocol::view::{RoleMark, Slot};
use crate::sim::{Links, Step};
use crate::types::{MessageId, NodeId, NodeSet, Process};

/// How often the chosen node starts an election or sends heartbeats. It may need one election to learn the current
/// term, two more against nodes of a higher priority, and then a few rounds to replicate its log.
const ROUNDS: u32 = 10;
/// After so many lost elections in a row, the search tries the next node.
const ELECTIONS: u32 = 5;
/// How often a client retries its request, at a random node, until that is the chosen one.
const RETRIES: u32 = 12;

/// What is to happen to the entry.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Fate {
    Overwritten,
    Committed,
}

/// How a schedule begins.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Opening {
    /// All messages in flight are lost.
    Plain,
    /// Messages to the chosen node still arrive, and if it leads, it gets a request. So a stale leader makes its log
    /// the most up to date before it hears of a later term.
    Stale,
    /// The chosen node restarts, and does not hear the nodes that have the entry until it leads. In Paxos they would
    /// tell it the command.
    Unaware,
}

/// A schedule that was found.
pub(super) struct Future {
    /// The leader at its end.
    pub node: NodeId,
    pub epoch: String,
    /// The nodes that elect it; none if it leads already.
    pub votes: NodeSet,
    /// The nodes that crash before they have written the entry to their disks.
    pub crashes: NodeSet,
    pub steps: Vec<Step>,
}

/// The entry of a node, and the run in which it has it. `view` shows its slot.
pub(super) struct Search<'a> {
    pub run: &'a dyn ExplainSource,
    pub view: &'a View,
    pub holder: NodeId,
    pub entry: &'a Slot,
}

impl Search<'_> {
    pub(super) fn find(&self, fate: Fate) -> Option<Future> {
        // The most telling schedules come first: a leader that needs no election, then a node with a rival entry.
        let mut cards: Vec<&NodeCard> = self.view.nodes.iter().collect();
        let rank = |card: &&NodeCard| {
            let is_other = fate == Fate::Committed && card.id != self.holder;
            (!card.is_leader(), card.slot(self.entry.index).is_none(), is_other, card.id)
        };
        cards.sort_by_key(rank);
        let openings = match fate {
            Fate::Overwritten => &[Opening::Plain, Opening::Stale, Opening::Unaware][..],
            Fate::Committed => &[Opening::Stale],
        };
        openings.iter().find_map(|opening| cards.iter().find_map(|card| self.attempt(card.id, fate, *opening)))
    }

    /// The entry in a node's log, if it has this one.
    fn copy<'v>(&self, card: &'v NodeCard) -> Option<&'v Slot> {
        card.slot(self.entry.index).filter(|slot| slot.digest == self.entry.digest)
    }

    fn attempt(&self, node: NodeId, fate: Fate, opening: Opening) -> Option<Future> {
        let index = self.entry.index;
        let own = &self.view.nodes[node.index()];
        let loses = fate == Fate::Overwritten;
        // Entries are in the logs of voters, or else of processes that never lead.
        let is_hopeless = match self.copy(own) {
            Some(_) => loses && own.unflushed == 0,
            None => !loses && !own.node.quorums.is_empty(),
        };
        if is_hopeless {
            return None;
        }
        let holders: NodeSet =
            self.view.nodes.iter().filter(|card| self.copy(card).is_some()).map(|card| card.id).collect();
        let mut play = Play { trial: self.run.fork()?, node, steps: Vec::new(), election: None };
        for card in self.view.nodes.iter().filter(|card| card.up) {
            let forgets = loses && holders.contains(card.id) && card.unflushed > 0;
            if forgets || if card.id == node { opening == Opening::Unaware } else { card.is_leader() } {
                play.take(Step::Crash(card.id));
            }
        }
        play.take(Step::ResumeAll);
        if self.view.links.iter().any(|link| link.cut) {
            play.take(Step::Heal(Links::All));
        }
        let is_unheard =
            |process: Process| loses && process.node().is_some_and(|id| id != node && holders.contains(id));
        if opening == Opening::Stale && own.node.mark == RoleMark::Seeking {
            play.election = Some(TriedElection::default());
        }
        play.settle(&|id| opening == Opening::Stale && id.to == node.into() && !is_unheard(id.from));
        let mut lost = 0;
        let mut led = 0;
        let View { nodes: restarted, committed, .. } = play.trial.view(Some(index));
        // From now on only this node leads. So if the slot is still open, later snapshots get what this node has there.
        let opened = &restarted[node.index()];
        let has_led_on = own.is_leader() && opened.is_leader() && own.node.epoch == opened.node.epoch;
        let keeps_entry = self.copy(if has_led_on { own } else { opened }).is_some();
        let is_open = committed < index || has_led_on && self.view.committed < index;
        let is_compacted = |card: &NodeCard| is_open && card.node.first_slot > index;
        let lacks =
            |id: &NodeId| self.view.nodes[id.index()].unflushed > 0 && self.copy(&restarted[id.index()]).is_none();
        let crashes: NodeSet = holders.iter().filter(lacks).collect();
        for _ in 0..ROUNDS {
            let view = play.trial.view(Some(index));
            let own = &view.nodes[node.index()];
            let holder = &view.nodes[self.holder.index()];
            let is_committed = view.nodes.iter().any(|card| self.copy(card).is_some_and(|slot| slot.committed))
                || keeps_entry && is_compacted(own);
            let is_gone = self.copy(holder).is_none() && holder.node.first_slot <= index;
            let is_overwritten = is_gone && (!crashes.contains(self.holder) || holder.slot(index).is_some())
                || !keeps_entry && is_compacted(holder);
            if own.is_leader()
                && if loses {
                    is_overwritten && (self.entry.committed || !is_committed) && self.copy(own).is_none()
                } else {
                    is_committed
                }
            {
                let epoch = own.epoch_text();
                let votes = play.election.map_or(NodeSet::EMPTY, |election| election.supporters);
                return Some(Future { node, epoch, votes, crashes, steps: play.steps });
            }
            if lost == ELECTIONS || loses && self.copy(own).is_some() {
                return None;
            }
            if own.is_leader() {
                if led > 0 || loses && opening != Opening::Plain {
                    play.send_request(&view);
                }
                lost = 0;
                led += 1;
                let heartbeat = own.timers.iter().min_by_key(|timer| timer.due.since(timer.started));
                if let Some(timer) = heartbeat {
                    play.take(Step::Timeout(node, timer.name));
                }
            } else {
                lost += 1;
                play.campaign(&view)?;
            }
            // An election without the former leader is easier to follow, as in Figure 8.
            let has_led = |process: Process| {
                process.node().is_some_and(|id| id != node && self.view.nodes[id.index()].is_leader())
            };
            let is_silent = |process| {
                !own.is_leader()
                    && (opening == Opening::Unaware && is_unheard(process) || lost <= 2 && has_led(process))
            };
            let concerns = |id: MessageId| id.from == node.into() || id.to == node.into();
            play.settle(&|id| concerns(id) && !is_silent(id.from) && !is_silent(id.to));
        }
        None
    }
}

/// A schedule in the making, in which `node` is to lead.
struct Play {
    trial: Box<dyn Trial>,
    node: NodeId,
    steps: Vec<Step>,
    /// Its last election.
    election: Option<TriedElection>,
}

impl Play {
    /// Takes a step if it is possible.
    fn take(&mut self, step: Step) -> bool {
        let is_possible = self.trial.try_apply(&step).is_ok();
        if is_possible {
            if let Some(election) = &mut self.election {
                election.observe(&*self.trial, self.node, Some(&step));
            }
            self.steps.push(step);
        }
        is_possible
    }

    /// Completes all writes, and delivers or drops all messages.
    fn settle(&mut self, arrives: &dyn Fn(MessageId) -> bool) {
        for _ in 0..MAX_STEPS {
            match self.trial.next_step() {
                Some(Step::Deliver(id)) if !arrives(id) => self.take(Step::Drop(id)),
                Some(step) => self.take(step),
                None => break,
            };
        }
    }

    /// Lets the election timer run out. Before that, the other timers of followers do, so that none withholds its vote.
    fn campaign(&mut self, view: &View) -> Option<()> {
        let main = self.trial.words().main_timer?;
        for card in view.nodes.iter().filter(|card| !matches!(card.node.mark, RoleMark::Crown | RoleMark::Seeking)) {
            for timer in card.timers.iter().filter(|timer| timer.name != main) {
                self.take(Step::Timeout(card.id, timer.name));
            }
        }
        self.election = Some(TriedElection::default());
        self.take(Step::Timeout(self.node, main)).then_some(())
    }

    /// Lets a client send a request to the node: a new one if a client is free.
    fn send_request(&mut self, view: &View) {
        let to = Some(self.node);
        if let Some(free) = view.clients.iter().find(|client| client.running.is_none() && client.queued == 0) {
            let command = Command::Put { key: "later".into(), value: "1".into() };
            self.take(Step::Request { client: free.id, command, to, read: None });
        } else if let Some(client) = view.clients.last() {
            for _ in 0..RETRIES {
                self.take(Step::Wake(client.id));
                if self.trial.view(None).clients.last().and_then(|client| client.running.as_ref()?.to) == to {
                    break;
                }
            }
        }
        // It must arrive before any answer of another node does.
        let messages = self.trial.view(None).messages;
        let requests = messages.iter().filter(|it| it.lost.is_none() && it.from.node().is_none() && it.to.node() == to);
        for request in requests {
            self.take(Step::Deliver(request.id));
        }
    }
}
