//! A node with its disk that is checked after every input.

use std::collections::{BTreeMap, VecDeque};

use proptest::prelude::*;
use raft_playground::internals::raft::{OPTIONS, Receipt};
use raft_playground::protocol::view::{NodeView, Window};
use raft_playground::protocol::{After, Durable, Effect, Effects, Input, Protocol};
use raft_playground::raft::{AppendResult, Config, Disk, Message, Raft, RequestVote, Timer, Write};
use raft_playground::types::{LogIndex, NodeId, Term};

use crate::raft_any_input::Event;
use crate::raft_any_input::messages::Resolver;

/// A node with its disk and the messages that wait for the disk.
pub(crate) struct CheckedNode {
    id: NodeId,
    config: Config,
    raft: Raft,
    disk: Disk,
    /// Writes that are not on disk yet, oldest first.
    writes: VecDeque<Write>,
    /// The number of writes since the node started.
    started_writes: u64,
    /// The number of writes on disk since the node started.
    flushed_writes: u64,
    /// Messages that have not left the node: the number of writes that must be flushed first, the message, the
    /// receiver.
    outbox: Vec<(u64, Message, NodeId)>,
    /// The candidate that got this node's vote in each term, according to the messages that have left the node. Not
    /// reset by a crash.
    votes: BTreeMap<Term, NodeId>,
}

impl CheckedNode {
    pub(crate) fn new(id: u8, config: Config) -> CheckedNode {
        let (id, disk) = (NodeId(id), Disk::default());
        let raft = Raft::from_disk(id, &config, &disk, &mut Effects::default());
        let (writes, outbox, votes) = (VecDeque::new(), Vec::new(), BTreeMap::new());
        CheckedNode { id, config, raft, disk, writes, started_writes: 0, flushed_writes: 0, outbox, votes }
    }

    /// The node with its whole log.
    fn view(&self) -> NodeView {
        let first = self.raft.observe(&self.config, Window { from: 1, count: 0 }).first_slot;
        self.raft.observe(&self.config, Window { from: first, count: 10_000 })
    }

    fn resolver(&self) -> Resolver<'_> {
        Resolver { node: &self.raft, config: &self.config }
    }

    /// Passes an input to the node and checks the result.
    fn handle(&mut self, input: Input<Raft>) -> Result<(), TestCaseError> {
        let before = self.view();
        let mut out = Effects::default();
        self.raft.handle(&self.config, input, &mut out);
        for effect in out.drain() {
            match effect {
                Effect::Persist(write) => {
                    self.started_writes += 1;
                    self.writes.push_back(write);
                }
                Effect::Send { to, message, after } => {
                    prop_assert!(to.is_possible() && to != self.id, "{} sends {:?} to {}", self.id, message, to);
                    let required = match after {
                        After::Everything => self.started_writes,
                        After::Write(number) => number,
                    };
                    prop_assert!(required <= self.started_writes, "a message waits for a write that does not exist");
                    self.outbox.push((required, message, to));
                }
                _ => {}
            }
        }
        // With an injected bug, the node may break every rule, but it must not panic.
        if self.config.bugs.any() {
            return Ok(());
        }
        self.check(&before, &self.view())?;
        self.send()
    }

    /// Checks what one input has changed.
    fn check(&self, before: &NodeView, after: &NodeView) -> Result<(), TestCaseError> {
        let term = |view: &NodeView| view.epoch.as_ref().map_or(0, |epoch| epoch.number);
        let (was, is) = (term(before), term(after));
        prop_assert!(is >= was, "the term decreases from {} to {}", was, is);
        prop_assert!(after.committed >= before.committed, "the commit index decreases");
        prop_assert!(after.applied == after.committed, "not all committed entries are applied");
        prop_assert!(after.committed <= after.last_slot, "committed entries are missing in the log");
        let snapshot = after.snapshot.as_ref().map_or(0, |snapshot| snapshot.slot);
        prop_assert!(
            after.first_slot - 1 <= snapshot && snapshot <= after.committed,
            "the snapshot does not end between the start of the log and the commit index"
        );
        if is == was && before.vote.is_some() {
            prop_assert_eq!(after.vote, before.vote, "the vote changes within a term");
        }
        let terms: Vec<u64> = after.slots.iter().map(|slot| slot.epoch.number).collect();
        prop_assert!(
            terms.is_sorted() && terms.last().is_none_or(|last| *last <= is),
            "terms decrease along the log or exceed the current term: {:?}",
            terms
        );
        let stays_leader = before.role == "leader" && after.role == "leader" && is == was;
        prop_assert!(!stays_leader || after.last_slot >= before.last_slot, "a leader removes entries");
        // Committed entries never change. A leader changes no entry at all.
        let last_fixed = if stays_leader { u64::MAX } else { before.committed };
        for old in before.slots.iter().filter(|slot| slot.index <= last_fixed && slot.index >= after.first_slot) {
            let position = usize::try_from(old.index - after.first_slot).unwrap_or(usize::MAX);
            prop_assert_eq!(Some(old), after.slots.get(position), "entry {} changes", old.index);
        }
        Ok(())
    }

    /// Sends the messages whose writes are on disk, and checks that the node never votes twice in a term.
    fn send(&mut self) -> Result<(), TestCaseError> {
        let outbox = std::mem::take(&mut self.outbox);
        let (ready, waiting) = outbox.into_iter().partition(|(required, ..)| *required <= self.flushed_writes);
        self.outbox = waiting;
        for (_, message, to) in ready {
            let vote = match message {
                Message::RequestVoteReply { term, granted: true, pre: false } => Some((term, to)),
                Message::RequestVote(RequestVote { term, pre: false, .. }) => Some((term, self.id)),
                _ => None,
            };
            if let Some((term, candidate)) = vote {
                prop_assert_eq!(*self.votes.entry(term).or_insert(candidate), candidate, "two votes in term {}", term);
            }
        }
        Ok(())
    }

    /// The oldest write reaches the disk. Checks that the node could start from this disk.
    fn flush(&mut self) -> Result<(), TestCaseError> {
        let Some(write) = self.writes.pop_front() else { return Ok(()) };
        let receipt = self.disk.write(&write);
        let started = Raft::from_disk(self.id, &self.config, &self.disk, &mut Effects::default());
        let is_ahead = started.epoch() > self.raft.epoch();
        prop_assert!(!is_ahead || self.config.bugs.any(), "the disk has a later term than the node");
        self.flushed_writes += 1;
        self.handle(Input::Flushed(receipt))
    }

    /// Crashes the node and starts it again. With `complete_parts`, the crash interrupts the oldest write after this
    /// many parts.
    fn crash(&mut self, complete_parts: Option<u64>) {
        if let (Some(write), Some(complete)) = (self.writes.front(), complete_parts) {
            self.disk.tear(write, complete);
        }
        self.writes.clear();
        self.outbox.clear();
        (self.started_writes, self.flushed_writes) = (0, 0);
        self.raft = Raft::from_disk(self.id, &self.config, &self.disk, &mut Effects::default());
    }

    /// Changes an option, or injects bugs.
    pub(crate) fn set_option(&mut self, name: &str, value: &str) -> Result<(), TestCaseError> {
        let option = OPTIONS.iter().chain(Raft::bug_option()).find(|option| option.name == name).expect("an option");
        option.choose(&mut self.config, value).expect("a value of this option");
        self.handle(Input::ConfigChanged)
    }

    /// Applies an event.
    pub(crate) fn apply(&mut self, event: Event) -> Result<(), TestCaseError> {
        match event {
            Event::Receive(from, template) => {
                let message = self.resolver().message(template);
                self.handle(Input::Deliver { from, message })
            }
            Event::Fire(timer) => self.handle(Input::Timeout(timer)),
            Event::WinElection => {
                let me = self.id;
                self.handle(Input::Timeout(Timer::Election))?;
                for pre in [true, false] {
                    while !self.writes.is_empty() {
                        self.flush()?;
                    }
                    let term = Term(self.raft.epoch() + u64::from(pre));
                    for from in NodeId::all(5).filter(|from| *from != me) {
                        let message = Message::RequestVoteReply { term, granted: true, pre };
                        self.handle(Input::Deliver { from, message })?;
                    }
                }
                Ok(())
            }
            Event::Acknowledge(ids) => ids.into_iter().try_for_each(|id| {
                let (term, last) = (Term(self.raft.epoch()), LogIndex(self.raft.last_slot()));
                let message = Message::AppendEntriesReply { term, round: 9, last, result: AppendResult::Matched(last) };
                self.handle(Input::Deliver { from: NodeId(id), message })
            }),
            Event::Submit(requests) if requests.len() == 1 => self.handle(Input::Request(requests[0].clone())),
            Event::Submit(requests) => self.handle(Input::Requests(requests)),
            Event::AdminCommand(command) => {
                let refused = self.raft.check_admin_command(&self.config, command).is_err();
                let before = self.raft.clone();
                self.handle(Input::AdminCommand(command))?;
                prop_assert!(!refused || self.raft == before, "the refused {:?} has an effect", command);
                Ok(())
            }
            Event::SetOption(name, value) => self.set_option(name, value),
            Event::Flush(count) => (0..count).try_for_each(|_| self.flush()),
            Event::Receipt(kind, index, term) => {
                let (index, term) = (LogIndex(self.resolver().number(index)), Term(self.resolver().number(term)));
                let receipts = [Receipt::TermAndVote(term), Receipt::Entries(index, term), Receipt::Snapshot(index)];
                self.handle(Input::Flushed(receipts[usize::from(kind)]))
            }
            Event::Crash(complete_parts) => {
                self.crash(complete_parts);
                Ok(())
            }
        }
    }
}
