//! Looks for a schedule in which an entry is overwritten, or committed. Nothing is concluded from the logs: an answer
//! says that something can happen only after it has happened in a copy of the cluster.
//!
//! The search tries each node as the leader. Other leaders crash and restart, all faults end, and then only messages
//! from and to this node arrive and only its election timer runs out. So it is quick, but does not find every schedule.

use super::log_end::LogEnd;
use super::schedule::Schedule;
use super::source::ExplainSource;
use super::used_terms::UsedTerms;
use crate::playground::view::{NodeCard, View};
use crate::protocol::view::Slot;
use crate::sim::{Links, Step};
use crate::types::{MessageId, NodeId, NodeSet, Process};

/// How often the chosen node starts an election or sends heartbeats. It may need one election to learn the current
/// term, two more against nodes of a higher priority, and then a few rounds to replicate its log.
const MAX_ROUNDS: u32 = 10;
/// After this many lost elections in a row, the search tries the next node.
const MAX_CAMPAIGNS: u32 = 5;
/// The chosen node first tries this many elections without the former leaders, because a schedule in which the other
/// nodes elect it is easier to follow, as in Figure 8 of the Raft paper.
const CAMPAIGNS_WITHOUT_FORMER_LEADERS: u32 = 2;

/// What the search tries to make happen to the entry.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum EntryFate {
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
    /// tell it the command. In two-phase commit, the restart makes the coordinator abort.
    Unaware,
}

/// A schedule in which the entry meets its fate.
#[derive(Clone, PartialEq)]
pub(crate) struct PossibleFuture {
    /// The leader at the end of the schedule.
    pub node: NodeId,
    /// The epoch that it leads, as a text.
    pub epoch: String,
    /// The nodes that elect it; none if it leads already.
    pub votes: NodeSet,
    /// The ends of all Raft logs when that election starts. Empty if it has started already.
    pub logs: Vec<LogEnd>,
    /// The nodes that crash before they have written the entry to their disks.
    pub crashes: NodeSet,
    /// A node that has to lead first; see `interim_leader.rs`.
    pub interim: Option<NodeId>,
    pub steps: Vec<Step>,
}

/// A search for the futures of one log entry.
pub(super) struct Search<'a> {
    pub run: &'a dyn ExplainSource,
    /// The cluster at the moment of the question. It must show the entry's slot.
    pub view: &'a View,
    /// The node whose entry the question is about. Other nodes may have the same one.
    pub holder: NodeId,
    pub entry: &'a Slot,
    /// Nodes that are down, and that no schedule may restart.
    pub staying_down: NodeSet,
    pub used_terms: &'a UsedTerms<'a>,
}

impl Search<'_> {
    /// Tries every node as the leader, with every opening that suits the fate, and returns the first success.
    pub(super) fn find(&self, fate: EntryFate) -> Option<PossibleFuture> {
        // The most instructive schedules come first: a leader that needs no election, then a node with a rival entry.
        let mut cards: Vec<&NodeCard> =
            self.view.nodes.iter().filter(|card| !self.staying_down.contains(card.id)).collect();
        cards.sort_by_key(|card| {
            let needs_election = !card.is_leader();
            let has_empty_slot = card.slot(self.entry.index).is_none();
            let commits_for_other = fate == EntryFate::Committed && card.id != self.holder;
            // `false` sorts before `true`.
            (needs_election, has_empty_slot, commits_for_other, card.id)
        });
        let openings: &[Opening] = match fate {
            EntryFate::Overwritten => &[Opening::Plain, Opening::Stale, Opening::Unaware],
            EntryFate::Committed => &[Opening::Stale],
        };
        for &opening in openings {
            for card in &cards {
                if let Some(future) = self.try_leader(card.id, fate, opening) {
                    return Some(future);
                }
            }
        }
        None
    }

    /// The entry in a node's log, unless that slot is empty, compacted or has a different entry.
    fn entry_in<'v>(&self, card: &'v NodeCard) -> Option<&'v Slot> {
        card.slot(self.entry.index).filter(|slot| slot.digest == self.entry.digest)
    }

    pub(super) fn has_entry(&self, card: &NodeCard) -> bool {
        self.entry_in(card).is_some()
    }

    /// Tries to make `node` the leader in a copy of the cluster, and to keep it leading until the entry has met `fate`.
    /// Returns the schedule that did so, or `None` if this attempt fails. The run itself does not change.
    fn try_leader(&self, node: NodeId, fate: EntryFate, opening: Opening) -> Option<PossibleFuture> {
        let holders = self.view.nodes.iter().filter(|card| self.has_entry(card)).map(|card| card.id).collect();
        let strategy = Strategy { search: self, node, fate, opening, holders };
        if strategy.is_hopeless() {
            return None;
        }

        let mut schedule = Schedule::new(self.run, node, self.used_terms)?;
        strategy.play_opening(&mut schedule);
        let baseline = Baseline::new(&strategy, &schedule.view(self.entry.index));

        let mut rounds = RoundCounts::default();
        for _ in 0..MAX_ROUNDS {
            let view = schedule.view(self.entry.index);
            let card = &view.nodes[node.index()];
            // The answer names the node as the leader, so the schedule must end while it leads.
            if schedule.has_rightful_leader() && strategy.has_met_fate(&view, &baseline) {
                return Some(PossibleFuture {
                    node,
                    epoch: card.epoch_text(),
                    votes: schedule.supporters(),
                    logs: schedule.logs_at_campaign,
                    crashes: baseline.lost_in_crash,
                    interim: None,
                    steps: schedule.steps,
                });
            }

            let keeps_losing = rounds.campaigns_in_a_row == MAX_CAMPAIGNS;
            // A leader replicates its own log, so a node that has the entry would spread it and not overwrite it.
            let would_spread_entry = fate == EntryFate::Overwritten && self.has_entry(card);
            if keeps_losing || would_spread_entry {
                return None;
            }
            strategy.lead_or_campaign(&mut schedule, &view, &mut rounds)?;
            schedule.settle(&|message| strategy.may_arrive(message, &rounds));
        }
        None
    }
}

/// One way to search: this node is to lead, after this opening.
struct Strategy<'a> {
    search: &'a Search<'a>,
    /// The chosen node.
    node: NodeId,
    fate: EntryFate,
    opening: Opening,
    /// All nodes that have the entry at the moment of the question.
    holders: NodeSet,
}

/// What the chosen node has done in the rounds so far.
#[derive(Default)]
struct RoundCounts {
    /// The elections that it has started since its last round as the leader.
    campaigns_in_a_row: u32,
    rounds_as_leader: u32,
}

impl Strategy<'_> {
    /// A node at the moment of the question, before any step of the schedule.
    fn at_start(&self, id: NodeId) -> &NodeCard {
        &self.search.view.nodes[id.index()]
    }

    /// Whether the chosen node's log alone rules it out, which saves copying the cluster.
    fn is_hopeless(&self) -> bool {
        let card = self.at_start(self.node);
        let has_entry = self.holders.contains(self.node);
        let has_epochs = self.search.run.words().has_elections() || card.node.epoch.is_some();
        match self.fate {
            // Without epochs, a node may take its own entry back when it restarts, as a coordinator does.
            EntryFate::Overwritten if !has_epochs && self.opening == Opening::Unaware => false,
            // It must lead without the entry, but a crash only removes what is not on disk yet.
            EntryFate::Overwritten => has_entry && !card.is_writing(),
            // A Raft leader commits only entries of its own log. A Multi-Paxos leader, whose view lists no quorums,
            // can learn the entry from the acceptors.
            EntryFate::Committed => !has_entry && !card.node.quorums.is_empty(),
        }
    }

    /// Whether a process could pass the entry on to the chosen node, which needs to lead without it.
    fn could_reveal_entry(&self, process: Process) -> bool {
        let is_other_holder = |id: NodeId| id != self.node && self.holders.contains(id);
        self.fate == EntryFate::Overwritten && process.node().is_some_and(is_other_holder)
    }

    /// Crashes the nodes that are in the way, ends all faults, and delivers or drops the messages in flight. Afterward,
    /// all nodes run unless they are to stay down, and every leader other than the chosen node has been restarted.
    fn play_opening(&self, schedule: &mut Schedule<'_>) {
        let start = self.search.view;
        for card in start.nodes.iter().filter(|card| card.up) {
            let may_forget_entry =
                self.fate == EntryFate::Overwritten && self.holders.contains(card.id) && card.is_writing();
            let is_rival_leader = card.id != self.node && card.is_leader();
            let must_start_unaware = card.id == self.node && self.opening == Opening::Unaware;
            if may_forget_entry || is_rival_leader || must_start_unaware {
                schedule.take(Step::Crash(card.id));
            }
        }
        // This also restarts the nodes that have just crashed.
        schedule.resume_all_but(self.search.staying_down);
        if start.links.iter().any(|link| link.cut) {
            schedule.take(Step::Heal(Links::All));
        }

        let keeps_messages = self.opening == Opening::Stale;
        // The votes that are in flight may elect a candidate before the first round.
        if keeps_messages && self.at_start(self.node).is_candidate() {
            schedule.start_counting_votes();
        }
        schedule.settle(&|message| {
            keeps_messages && message.to == self.node.into() && !self.could_reveal_entry(message.from)
        });
    }

    /// Whether the entry has been committed or overwritten in `view`, a state of the copy, as the strategy intends. If
    /// its slot has been compacted, `baseline` tells which entry the snapshot includes.
    fn has_met_fate(&self, view: &View, baseline: &Baseline) -> bool {
        let search = self.search;
        let slot = search.entry.index;
        let chosen = &view.nodes[self.node.index()];
        let holder = &view.nodes[search.holder.index()];
        let has_compacted_since = |card: &NodeCard| baseline.is_slot_open && card.node.first_slot > slot;

        // Only committed entries are compacted, and with frequent snapshots that can happen within one round.
        let is_committed_in_snapshot = baseline.keeps_entry && has_compacted_since(chosen);
        let is_committed_in_log =
            view.nodes.iter().filter_map(|card| search.entry_in(card)).any(|entry| entry.committed);
        let is_committed = is_committed_in_log || is_committed_in_snapshot;

        match self.fate {
            // After a wipe, followers can take a leader's word for the commit of an entry that it no longer has.
            EntryFate::Committed => is_committed && (search.has_entry(chosen) || chosen.node.first_slot > slot),
            EntryFate::Overwritten => {
                let is_gone_from_log = !search.has_entry(holder) && holder.node.first_slot <= slot;
                // Losing the entry in a crash is not enough: another entry has to take its place.
                let is_only_forgotten = baseline.lost_in_crash.contains(search.holder) && holder.slot(slot).is_none();
                let is_replaced_by_snapshot = !baseline.keeps_entry && has_compacted_since(holder);
                let is_overwritten = (is_gone_from_log && !is_only_forgotten) || is_replaced_by_snapshot;
                // If the schedule commits the entry on other nodes, it survives. An entry that was committed from the
                // start is searched only in a run that breaks the protocol's assumptions, and there the loss counts.
                let is_newly_committed = is_committed && !search.entry.committed;
                is_overwritten && !is_newly_committed && !search.has_entry(chosen)
            }
        }
    }

    /// Begins a round: the chosen node sends heartbeats if it leads in `view`, and starts an election otherwise.
    /// Returns `None` if it cannot start one.
    fn lead_or_campaign(&self, schedule: &mut Schedule<'_>, view: &View, rounds: &mut RoundCounts) -> Option<()> {
        let card = &view.nodes[self.node.index()];
        if !card.is_leader() {
            rounds.campaigns_in_a_row += 1;
            return schedule.campaign(view);
        }

        // A leader may need a new entry: as the rival of the old one, or to commit entries of earlier terms (Raft
        // §5.4.2). Its first round does without, unless the opening depends on appending before it hears other nodes.
        let must_append_at_once = self.fate == EntryFate::Overwritten && self.opening != Opening::Plain;
        if rounds.rounds_as_leader > 0 || must_append_at_once {
            schedule.send_request(view);
        }
        rounds.campaigns_in_a_row = 0;
        rounds.rounds_as_leader += 1;
        // Protocols name their timers freely, so the shortest one is taken to be the heartbeat.
        if let Some(heartbeat) = card.timers.iter().min_by_key(|timer| timer.due.since(timer.started)) {
            schedule.take(Step::Timeout(self.node, heartbeat.name));
        }
        Some(())
    }

    /// Whether a message of the current round is delivered. All others are dropped, which keeps the chosen node's
    /// rivals from doing anything.
    fn may_arrive(&self, message: MessageId, rounds: &RoundCounts) -> bool {
        let involves_chosen_node = message.from == self.node.into() || message.to == self.node.into();
        if !involves_chosen_node {
            return false;
        }
        let is_campaigning = rounds.campaigns_in_a_row > 0;
        if !is_campaigning {
            return true;
        }

        let avoids_holders = self.opening == Opening::Unaware;
        let avoids_former_leaders = rounds.campaigns_in_a_row <= CAMPAIGNS_WITHOUT_FORMER_LEADERS;
        let is_left_out = |process: Process| {
            let is_former_leader = process.node().is_some_and(|id| id != self.node && self.at_start(id).is_leader());
            (avoids_holders && self.could_reveal_entry(process)) || (avoids_former_leaders && is_former_leader)
        };
        !is_left_out(message.from) && !is_left_out(message.to)
    }
}

/// What the opening has left.
///
/// A log that has been compacted no longer shows which entry it had in a slot. But after the opening only the chosen
/// node leads, so if the slot is still open, any later snapshot includes whatever that node has there.
struct Baseline {
    /// Whether the chosen node has the entry.
    keeps_entry: bool,
    /// Whether the slot was still uncommitted when the chosen node became the only one that can lead.
    is_slot_open: bool,
    /// The nodes that have lost the entry, because they crashed before it was on disk.
    lost_in_crash: NodeSet,
}

impl Baseline {
    /// Compares the cluster at the moment of the question with `opened`, its copy right after the opening of a
    /// strategy.
    fn new(strategy: &Strategy<'_>, opened: &View) -> Baseline {
        let search = strategy.search;
        let slot = search.entry.index;
        let before = strategy.at_start(strategy.node);
        let after = &opened.nodes[strategy.node.index()];
        // A node that has led throughout may have committed and compacted the slot during the opening itself. Then
        // only the state before the opening shows what it had there.
        let has_led_throughout = before.is_leader() && after.is_leader() && before.node.epoch == after.node.epoch;
        let was_open_before = has_led_throughout && search.view.committed < slot;
        let has_lost_entry =
            |id: &NodeId| strategy.at_start(*id).is_writing() && !search.has_entry(&opened.nodes[id.index()]);
        Baseline {
            keeps_entry: search.has_entry(if has_led_throughout { before } else { after }),
            is_slot_open: opened.committed < slot || was_open_before,
            lost_in_crash: strategy.holders.iter().filter(has_lost_entry).collect(),
        }
    }
}
