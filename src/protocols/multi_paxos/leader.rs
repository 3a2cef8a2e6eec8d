//! Leaders propose commands. An active leader has won Phase 1, and needs only Phase 2 for each further command.

use std::sync::Arc;

use crate::kv::Request;
use crate::protocol::{Answer, Breach, HarmlessIf};
use crate::protocols::multi_paxos::bugs::PaxosBug;
use crate::protocols::multi_paxos::config::STEP_DOWN;
use crate::protocols::multi_paxos::note::remark_on_choice;
use crate::protocols::multi_paxos::replica::Learned;
use crate::protocols::multi_paxos::{Accepted, Ballot, Config, Disk, Kind, Message, Note, Out, SlotId, Timer, Write};
use crate::quorum::majority;
use crate::types::{NodeId, NodeSet, SortedMap, Spread};

/// A process that can lead.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Leader {
    /// Its number among the leaders, from 1.
    pub(super) number: u8,
    /// The highest ballot that it has seen.
    pub(super) highest: Ballot,
    pub(super) phase: Phase,
    pub(super) learned: Learned,
    /// The last applied slot at the time of its last announcement. The other processes should have all commands up to
    /// here; later ones may still be on their way.
    pub(super) announced: SlotId,
    /// How often it was outbid or lost its majority since the last command was chosen. Its timeouts grow with this
    /// number.
    failed_attempts: u8,
    pub(super) contact: Contact,
}

/// Whether a majority of the acceptors still answers a leader.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct Contact {
    /// The number of `resend` intervals since a majority answered.
    pub(super) silent: u32,
    /// The acceptors that have answered `Leads` since then.
    pub(super) heard: NodeSet,
}

/// The state of a leader's own ballot.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) enum Phase {
    /// It has no ballot and waits, because another leader may be active.
    Waiting,
    /// Phase 1: the acceptors that have promised the ballot, and for each slot the latest command that any of them has
    /// accepted.
    Preparing { ballot: Ballot, promised: NodeSet, accepted: Accepted },
    /// Phase 2: the next free slot, and the commands that are proposed but not chosen yet.
    Leading { ballot: Ballot, next: SlotId, open: SortedMap<SlotId, Proposal> },
}

/// A command that was proposed for a slot.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) struct Proposal {
    pub(super) request: Arc<Request>,
    /// The acceptors that have accepted it.
    pub(super) accepted: NodeSet,
    /// The number of `resend` intervals since it was proposed.
    pub(super) waited: u8,
}

/// How many chosen commands a leader sends at once to a process that is missing them.
const MAX_COMMITS: usize = 16;

impl Leader {
    pub(super) fn from_disk(number: u8, config: &Config, disk: &Disk, out: Out<'_>) -> Self {
        out.arm(Timer::Phase1, config.phase1_timeout(number, 0));
        Leader {
            number,
            highest: disk.promised,
            phase: Phase::Waiting,
            learned: Learned::from_disk(disk, false),
            announced: SlotId(0),
            failed_attempts: 0,
            contact: Contact::default(),
        }
    }

    pub(super) fn time_out(&mut self, config: &Config, timer: Timer, out: Out<'_>) {
        match timer {
            Timer::Phase1 => self.prepare(config, out),
            Timer::Resend => self.resend(config, out),
        }
    }

    pub(super) fn is_leader(&self) -> bool {
        matches!(self.phase, Phase::Leading { .. })
    }

    /// The last slot for which it has proposed a command or knows the chosen one.
    pub(super) fn last_proposed(&self) -> SlotId {
        match &self.phase {
            Phase::Leading { next, .. } => SlotId(next.0 - 1),
            Phase::Waiting | Phase::Preparing { .. } => self.learned.chosen.last(),
        }
    }

    /// Starts Phase 1: asks all acceptors to promise a new ballot, higher than any ballot seen so far.
    fn prepare(&mut self, config: &Config, out: Out<'_>) {
        let ballot = Ballot { round: self.highest.round + 1, leader: self.number };
        self.highest = ballot;
        // A ballot must not be used again after a crash.
        out.persist(Write::Promised(ballot));
        self.phase = Phase::Preparing { ballot, promised: NodeSet::EMPTY, accepted: Accepted::default() };
        out.note(Note::Prepares { ballot, acceptors: config.acceptors });
        config.all(Kind::Acceptor).for_each(|to| out.send(to, Message::Prepare { ballot }));
        out.arm(Timer::Resend, Spread::exactly(config.resend));
    }

    /// Repeats messages that have no answer, and reports a failure to clients that have waited too long. An active
    /// leader also announces itself, so that the other leaders keep waiting.
    fn resend(&mut self, config: &Config, out: Out<'_>) {
        let acceptors_except = |answered: NodeSet| config.all(Kind::Acceptor).filter(move |id| !answered.contains(*id));
        match &mut self.phase {
            Phase::Waiting => return,
            Phase::Preparing { ballot, promised, .. } => {
                for to in acceptors_except(*promised) {
                    out.send(to, Message::Prepare { ballot: *ballot });
                }
            }
            Phase::Leading { ballot, open, .. } => {
                for (&slot, proposal) in open.iter_mut() {
                    proposal.waited = proposal.waited.saturating_add(1);
                    if proposal.waited == config.max_resends {
                        let accepted = proposal.accepted.len();
                        let needed = majority(u32::from(config.acceptors));
                        out.note(Note::GivesUp { slot, request: proposal.request.clone(), accepted, needed });
                        out.reply(&proposal.request, Answer::Failed);
                    }
                    // The first answers may still be on their way.
                    if proposal.waited == 1 {
                        continue;
                    }
                    for to in acceptors_except(proposal.accepted) {
                        out.send(to, Message::Accept { ballot: *ballot, slot, request: proposal.request.clone() });
                    }
                }
                let ballot = *ballot;
                if !self.keeps_majority(config, ballot, out) {
                    // Without further announcements another leader takes over (Paxos Made Simple §3).
                    out.note(Note::NoQuorum { ballot });
                    return self.wait(config, out);
                }
                self.announce(config, ballot, out);
                self.announced = self.learned.applied;
            }
        }
        out.arm(Timer::Resend, Spread::exactly(config.resend));
    }

    /// Counts how long no majority of the acceptors has answered. Returns false if it takes too long.
    ///
    /// An idle leader sends nothing that acceptors have to answer. So it asks them when half of the time is over. A
    /// single leader never gives up, because no other one could take over.
    fn keeps_majority(&mut self, config: &Config, ballot: Ballot, out: Out<'_>) -> bool {
        if config.leaders < 2 || !STEP_DOWN.is_on(config.bugs) {
            return true;
        }
        if config.has_bug(PaxosBug::LeadWithoutQuorum) {
            out.breach(Breach::new("bug-never-steps-down").harmless_if(HarmlessIf::NodeReachesQuorum));
            return true;
        }
        self.contact.silent += 1;
        let Contact { silent, heard } = self.contact;
        let max = config.max_silence(self.failed_attempts);
        if silent > max / 2 && silent <= max {
            for to in config.all(Kind::Acceptor).filter(|id| !heard.contains(*id)) {
                out.send(to, Message::Leads { ballot, applied: self.announced });
            }
        }
        silent <= max
    }

    /// Gives up its ballot, if it has one, and waits before it tries again.
    fn wait(&mut self, config: &Config, out: Out<'_>) {
        if !matches!(self.phase, Phase::Waiting) {
            self.failed_attempts = self.failed_attempts.saturating_add(1);
        }
        self.phase = Phase::Waiting;
        self.contact = Contact::default();
        out.arm(Timer::Phase1, config.phase1_timeout(self.number, self.failed_attempts));
    }

    /// An acceptor has answered `Leads`.
    fn count_leads_reply(&mut self, config: &Config, from: NodeId, of: Ballot) {
        if matches!(self.phase, Phase::Leading { ballot, .. } if ballot == of) {
            self.contact.heard.insert(from);
            if self.contact.heard.len() >= majority(u32::from(config.acceptors)) {
                self.contact = Contact::default();
            }
        }
    }

    /// The other leaders and the replicas.
    fn learners(&self, config: &Config) -> impl Iterator<Item = NodeId> + use<> {
        let own = config.leader(self.number);
        config.all(Kind::Leader).filter(move |to| *to != own).chain(config.all(Kind::Replica))
    }

    /// Tells the other processes that this leader is active, and which commands they should have.
    fn announce(&self, config: &Config, ballot: Ballot, out: Out<'_>) {
        self.learners(config).for_each(|to| out.send(to, Message::Leads { ballot, applied: self.announced }));
    }

    pub(super) fn receive(&mut self, config: &Config, from: NodeId, message: Message, out: Out<'_>) {
        match message {
            Message::Promise { ballot, accepted } => self.count_promise(config, from, ballot, accepted, out),
            Message::AcceptOk { ballot, slot } => self.count_accept(config, from, ballot, slot, out),
            Message::LeadsReply { ballot } => self.count_leads_reply(config, from, ballot),
            Message::Reject { promised, .. } => self.yield_to(config, promised, out),
            Message::Leads { ballot, applied } => {
                self.yield_to(config, ballot, out);
                self.learned.ask_for_missing(from, applied, out);
            }
            Message::Commit { slot, request } => {
                if self.learned.choose(slot, request, out) {
                    self.failed_attempts = 0;
                }
                self.apply(out);
            }
            Message::Learn { from: slot } => {
                for (slot, request) in self.learned.chosen.range(slot).take(MAX_COMMITS) {
                    out.send(from, Message::Commit { slot, request: request.clone() });
                }
            }
            Message::Prepare { .. } | Message::Accept { .. } => {}
        }
    }

    /// Another leader has a ballot that is at least as high: waits, and tries again if that leader falls silent.
    fn yield_to(&mut self, config: &Config, ballot: Ballot, out: Out<'_>) {
        if ballot < self.highest || ballot.leader == self.number {
            return;
        }
        if !matches!(self.phase, Phase::Waiting) {
            out.note(Note::Yields { to: ballot });
            out.disarm(Timer::Resend);
        }
        self.highest = ballot;
        self.wait(config, out);
    }

    /// Phase 1: an acceptor has promised this leader's ballot, and sent what it had accepted before.
    fn count_promise(&mut self, config: &Config, from: NodeId, of: Ballot, theirs: Accepted, out: Out<'_>) {
        let Phase::Preparing { ballot, promised, accepted } = &mut self.phase else { return };
        if of != *ballot || !promised.insert(from) {
            return;
        }
        // For each slot, only the proposal with the highest ballot counts (Paxos Made Simple §2.2).
        for (slot, proposal @ (their_ballot, _)) in theirs.iter() {
            if accepted.get(slot).is_none_or(|(known_ballot, _)| known_ballot < their_ballot) {
                accepted.insert(slot, proposal.clone());
            }
        }
        if promised.len() >= majority(u32::from(config.acceptors)) {
            let ballot = *ballot;
            let promises = promised.len();
            let accepted = std::mem::take(accepted);
            self.become_leader(config, ballot, promises, accepted, out);
        }
    }

    /// Phase 1 is won. A command that any acceptor had accepted may already be chosen. So this leader proposes it again
    /// in its own ballot, and fills gaps with commands that do nothing.
    fn become_leader(&mut self, config: &Config, ballot: Ballot, promises: u32, accepted: Accepted, out: Out<'_>) {
        out.disarm(Timer::Phase1);
        let ignores_answers = config.has_bug(PaxosBug::IgnorePhase1);
        if ignores_answers
            && let Some((slot, _)) = accepted.iter().find(|(slot, _)| self.learned.chosen.get(*slot).is_none())
        {
            out.breach(Breach::new("bug-ignores-accepted").at(slot.0));
        }
        let accepted = if ignores_answers { Accepted::default() } else { accepted };
        let last = accepted.last().max(self.learned.chosen.last());
        let open: Vec<SlotId> =
            (1..=last.0).map(SlotId).filter(|slot| self.learned.chosen.get(*slot).is_none()).collect();
        out.note(Note::Leads { ballot, promises, of: config.acceptors, open: open.len() as u64 });
        self.phase = Phase::Leading { ballot, next: last.next(), open: SortedMap::default() };
        for slot in open {
            let request = accepted.get(slot).map_or_else(Request::noop, |(_, request)| request.clone());
            self.accept(config, slot, request, out);
        }
        self.announce(config, ballot, out);
    }

    /// Proposes a client's request for the next free slot. Does nothing if a retried request is already proposed.
    pub(super) fn propose(&mut self, config: &Config, request: &Arc<Request>, out: Out<'_>) {
        let Phase::Leading { next, open, .. } = &mut self.phase else {
            let is_known = self.highest.leader != 0 && self.highest.leader != self.number;
            let leader = is_known.then(|| config.leader(self.highest.leader));
            return out.reply(request, Answer::Redirect(leader));
        };
        if open.iter().any(|(_, proposal)| proposal.request == *request) {
            return;
        }
        let slot = std::mem::replace(next, next.next());
        self.accept(config, slot, request.clone(), out);
    }

    /// Starts Phase 2 for one slot: asks all acceptors to accept the command.
    fn accept(&mut self, config: &Config, slot: SlotId, request: Arc<Request>, out: Out<'_>) {
        let Phase::Leading { ballot, open, .. } = &mut self.phase else { return };
        let ballot = *ballot;
        open.insert(slot, Proposal { request: request.clone(), accepted: NodeSet::EMPTY, waited: 0 });
        out.note(Note::Proposes { slot, request: request.clone() });
        for to in config.all(Kind::Acceptor) {
            out.send(to, Message::Accept { ballot, slot, request: request.clone() });
        }
    }

    /// Phase 2: an acceptor has accepted a command. With a majority it is chosen.
    fn count_accept(&mut self, config: &Config, from: NodeId, of: Ballot, slot: SlotId, out: Out<'_>) {
        let Phase::Leading { ballot, open, .. } = &mut self.phase else { return };
        // An accept of another ballot may be for another command.
        if of != *ballot {
            return;
        }
        let Some(proposal) = open.get_mut(&slot) else { return };
        proposal.accepted.insert(from);
        let accepted = proposal.accepted.len();
        let needed = majority(u32::from(config.acceptors));
        if accepted < needed {
            return;
        }
        let request = proposal.request.clone();
        out.remark(|| Some(remark_on_choice(slot, *ballot, &request.command, proposal.accepted, config.acceptors)));
        open.remove(&slot);
        out.note(Note::Chosen { slot, accepted, of: config.acceptors, needed });
        self.learned.choose(slot, request.clone(), out);
        self.failed_attempts = 0;
        self.contact = Contact::default();
        for to in self.learners(config) {
            out.send(to, Message::Commit { slot, request: request.clone() });
        }
        self.apply(out);
    }

    /// Applies all slots up to the next gap. An active leader answers the clients.
    fn apply(&mut self, out: Out<'_>) {
        while let Some((slot, request, outcome)) = self.learned.apply_next(false) {
            if self.is_leader() {
                out.reply(&request, Answer::Done(outcome.clone()));
            }
            out.note(Note::Applied { slot, request, outcome });
        }
    }
}
