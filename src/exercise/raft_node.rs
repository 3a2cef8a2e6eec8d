//! One real Raft node, which gets messages and says what it does. Its disk is always fast.

use std::sync::Arc;

use super::question::ExerciseEvent;
use crate::kv::{Command, Read, Request};
use crate::protocol::view::Window;
use crate::protocol::{
    AdminCommand, Answer, Durable, Effect, Effects, InitialContent, InitialDisk, InitialMembers, InitialState, Input,
    Protocol,
};
use crate::raft::{AppendEntries, AppendResult, Applied, Config, Disk, Entry, Message, Note, Raft, RequestVote, Timer};
use crate::types::{ClientId, LogIndex, NodeId, NodeSet, Term};

/// A node with its disk.
pub(super) struct RaftNode {
    id: NodeId,
    config: Config,
    disk: Disk,
    raft: Raft,
}

/// What a follower does with an AppendEntries.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Reaction {
    /// It rejects a leader of an older term.
    OldTerm,
    /// It has no such entry before the new ones.
    Refused,
    /// It replaces entries.
    Replaced,
    /// It adds entries at the end.
    Added,
    /// It has all entries already.
    Unchanged,
}

/// What the state machine does with a request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum ApplyResult {
    /// It executes the request.
    Executed { is_ok: bool },
    /// It repeats the reply from the client's session.
    Repeated { is_ok: bool },
    /// It skips it, because the client has sent a later one.
    Outdated,
}

/// The first message to this node among the effects.
fn message_to(node: NodeId, effects: Vec<Effect<Raft>>) -> Option<Message> {
    effects.into_iter().find_map(|effect| match effect {
        Effect::Send { to, message, .. } if to == node => Some(message),
        _ => None,
    })
}

impl RaftNode {
    /// Node `id` of a cluster, as in the paper, with this term and log. `bug` is the name of an injected bug, or empty.
    pub(super) fn new(id: u8, nodes: usize, term: u64, log: &[u64], bug: &str) -> RaftNode {
        // The log gets no entries that the learner does not see.
        let mut config = Config { noop: false, ..Config::new(u8::try_from(nodes).expect("a small cluster")) };
        if !bug.is_empty()
            && let Some(option) = Raft::bug_option()
        {
            (option.set)(&mut config, bug).expect("the name of a bug");
        }
        let slots = log.iter().map(|term| (*term, Command::Noop)).collect();
        let initial = InitialDisk { epoch: Some(term), vote: None, slots };
        let disk = Raft::initial_disk(&config, &initial).expect("terms never fall");
        let id = NodeId(id);
        let raft = Raft::from_disk(id, &config, &disk, &mut Effects::default());
        RaftNode { id, config, disk, raft }
    }

    /// Starts again in a state such as a scenario can give.
    fn given(
        mut self,
        term: u64,
        slots: Vec<(u64, InitialContent)>,
        commit: usize,
        members: InitialMembers,
    ) -> RaftNode {
        let state =
            InitialState { epoch: Some(term), vote: None, slots, snapshot: 0, commit, members, overwrites: false };
        self.disk = Raft::initial_state(&self.config, &state).expect("terms never fall");
        self.restart();
        self
    }

    /// A node that has committed and applied the first `commit` entries of its log.
    pub(super) fn with_commit(id: u8, nodes: u8, term: u64, log: &[u64], commit: usize) -> RaftNode {
        let slots = log.iter().map(|term| (*term, InitialContent::Command(Command::Noop))).collect();
        let members = InitialMembers { voters: NodeSet::first(nodes), ..InitialMembers::default() };
        RaftNode::new(id, usize::from(nodes), 0, &[], "").given(term, slots, commit, members)
    }

    /// A node whose only entry changes the members from `before` to `latest`, and is not committed.
    pub(super) fn with_members(id: NodeId, before: InitialMembers, latest: InitialMembers) -> RaftNode {
        let last = before.voters.or(latest.voters).or(latest.learners).iter().last().unwrap_or(id);
        RaftNode::new(id.0, usize::from(last.0), 0, &[], "").given(
            1,
            vec![(1, InitialContent::Members(latest))],
            0,
            before,
        )
    }

    /// The leader of a cluster of one, which commits each request at once.
    pub(super) fn alone(has_sessions: bool) -> RaftNode {
        let mut node = RaftNode::new(1, 1, 0, &[], "");
        node.config.sessions = has_sessions;
        node.lead(0);
        node
    }

    /// Passes an input to the node, and writes everything to its disk. Returns all effects.
    fn handle(&mut self, input: Input<Raft>) -> Vec<Effect<Raft>> {
        let mut out = Effects::default();
        self.raft.handle(&self.config, input, &mut out);
        let mut effects = out.as_slice().to_vec();
        // Each finished write can cause further effects, which are appended and then handled in turn.
        let mut done = 0;
        while done < effects.len() {
            if let Effect::Persist(write) = &effects[done] {
                let receipt = self.disk.write(write);
                let mut out = Effects::default();
                self.raft.handle(&self.config, Input::Flushed(receipt), &mut out);
                effects.extend(out.drain());
            }
            done += 1;
        }
        effects
    }

    fn deliver(&mut self, from: NodeId, message: Message) -> Vec<Effect<Raft>> {
        self.handle(Input::Deliver { from, message })
    }

    /// The node crashes and restarts.
    pub(super) fn restart(&mut self) {
        self.raft = Raft::from_disk(self.id, &self.config, &self.disk, &mut Effects::default());
    }

    /// The terms of all entries.
    pub(super) fn log(&self) -> Vec<u64> {
        let view = self.raft.observe(&self.config, Window { from: 1, count: 100 });
        view.slots.iter().map(|slot| slot.epoch.text.parse().expect("a term is a number")).collect()
    }

    /// Whether the node votes for a candidate. `last`: index and term of the last entry of the candidate.
    pub(super) fn votes_for(&mut self, from: u8, term: u64, last: (u64, u64)) -> bool {
        let last_index = LogIndex(last.0);
        let last_term = Term(last.1);
        let request = RequestVote { term: Term(term), last_index, last_term, pre: false, leadership_transfer: false };
        let effects = self.deliver(NodeId(from), Message::RequestVote(request));
        let grants = |effect: &Effect<Raft>| {
            matches!(effect, Effect::Send { message: Message::RequestVoteReply { granted: true, .. }, .. })
        };
        effects.iter().any(grants)
    }

    /// Receives entries with these terms from a leader. `after`: index and term of the entry before them.
    pub(super) fn append(&mut self, from: u8, term: u64, after: (u64, u64), entries: &[u64]) -> Reaction {
        let entries = entries.iter().map(|term| Entry::plain(Term(*term), Request::noop())).collect();
        let prev_index = LogIndex(after.0);
        let prev_term = Term(after.1);
        let commit = LogIndex::ZERO;
        let append = AppendEntries { term: Term(term), prev_index, prev_term, entries, commit, round: 1 };
        let effects = self.deliver(NodeId(from), Message::AppendEntries(append));
        let has_noted = |is_wanted: fn(&Note) -> bool| {
            effects.iter().any(|effect| matches!(effect, Effect::Note(note) if is_wanted(note)))
        };
        // The order matters: a node that replaces entries also notes that it has stored some.
        if has_noted(|note| matches!(note, Note::StaleAppend { .. })) {
            Reaction::OldTerm
        } else if has_noted(|note| matches!(note, Note::LogMismatch { .. })) {
            Reaction::Refused
        } else if has_noted(|note| matches!(note, Note::ConflictRemoved { .. })) {
            Reaction::Replaced
        } else if has_noted(|note| matches!(note, Note::EntriesStored { .. })) {
            Reaction::Added
        } else {
            Reaction::Unchanged
        }
    }

    /// Receives what an event says. Returns the event with what the node does.
    pub(super) fn react(&mut self, event: &ExerciseEvent) -> ExerciseEvent {
        let mut event = event.clone();
        match &mut event {
            ExerciseEvent::VoteRequest { from, term, last, granted } => *granted = self.votes_for(*from, *term, *last),
            ExerciseEvent::Append { from, term, after, entries, log } => {
                self.append(*from, *term, *after, entries);
                *log = Some(self.log());
            }
            ExerciseEvent::Restart => self.restart(),
            _ => unreachable!("this event is about a whole cluster"),
        }
        event
    }

    /// The node starts an election, and gets the votes of this group. Returns whether it wins.
    pub(super) fn campaign(&mut self, group: NodeSet) -> bool {
        // Only a node that is no leader starts an election.
        self.restart();
        self.handle(Input::Timeout(Timer::Election));
        let term = Term(self.raft.epoch());
        for other in group.without(self.id).iter() {
            self.deliver(other, Message::RequestVoteReply { term, granted: true, pre: false });
        }
        self.raft.is_leader()
    }

    /// The node starts an election, gets the vote of all others, and adds this many entries.
    pub(super) fn lead(&mut self, new_entries: u64) {
        self.campaign(NodeSet::first(self.config.nodes));
        for number in 1..=new_entries {
            let put = Command::Put { key: "a".into(), value: "1".into() };
            self.handle(Input::Request(Request::new(ClientId(1), number, put)));
        }
    }

    /// As the leader, hears that another node has all entries up to `index`. Returns `commitIndex`.
    pub(super) fn hear_match(&mut self, from: u8, index: u64) -> u64 {
        let term = Term(self.raft.epoch());
        let last = LogIndex(index);
        let result = AppendResult::Matched(last);
        self.deliver(NodeId(from), Message::AppendEntriesReply { term, round: 1, last, result });
        self.raft.committed()
    }

    /// As a leader that is [alone](RaftNode::alone), commits and applies a request.
    pub(super) fn apply(&mut self, request: Arc<Request>) -> ApplyResult {
        for effect in self.handle(Input::Request(request)) {
            match effect {
                Effect::Note(Note::Applied { applied: Applied::Executed(outcome), .. }) => {
                    return ApplyResult::Executed { is_ok: outcome.is_ok() };
                }
                Effect::Note(Note::Applied { applied: Applied::Duplicate(outcome), .. }) => {
                    return ApplyResult::Repeated { is_ok: outcome.is_ok() };
                }
                _ => {}
            }
        }
        ApplyResult::Outdated
    }

    /// Takes a snapshot. Returns its `lastIncludedIndex`.
    pub(super) fn compact(&mut self) -> u64 {
        self.handle(Input::AdminCommand(AdminCommand::Compact));
        self.raft.observe(&self.config, Window { from: 1, count: 0 }).first_slot - 1
    }

    /// As the leader, exchanges messages with a follower until that has the whole log, or the next one is an
    /// InstallSnapshot.
    pub(super) fn snapshot_for(&mut self, follower: &mut RaftNode) -> Option<Message> {
        let mut effects = self.handle(Input::Timeout(Timer::Heartbeat));
        loop {
            let message = message_to(follower.id, effects)?;
            if matches!(message, Message::InstallSnapshot(_)) {
                return Some(message);
            }
            let reply = message_to(self.id, follower.deliver(self.id, message))?;
            effects = self.deliver(follower.id, reply);
        }
    }

    /// Receives a snapshot from n1.
    pub(super) fn install(&mut self, snapshot: Message) {
        self.deliver(NodeId(1), snapshot);
    }

    /// Whether a read is answered that a client sends to this new leader, or to its `follower`. `answers`: who then
    /// answers the last heartbeat before the read, and the first one after it.
    pub(super) fn serves_read(mut self, mut follower: Option<RaftNode>, answers: [NodeSet; 2]) -> bool {
        let term = Term(self.raft.epoch());
        let read = |how| Input::Request(Request::with_read(ClientId(2), 1, Command::Get { key: "a".into() }, how));
        // The election has started round 1, so these are the rounds 2 and 3.
        self.handle(Input::Timeout(Timer::Heartbeat));
        let mut effects = match &mut follower {
            Some(follower) => {
                follower.append(self.id.0, term.0, (0, 0), &[]);
                let request = message_to(self.id, follower.handle(read(Read::Follower))).expect("it asks its leader");
                self.deliver(follower.id, request)
            }
            None => self.handle(read(Read::Index)),
        };
        self.handle(Input::Timeout(Timer::Heartbeat));
        for (round, followers) in (2..).zip(answers) {
            for from in followers.iter() {
                let last = LogIndex::ZERO;
                let result = AppendResult::Matched(LogIndex::ZERO);
                effects.extend(self.deliver(from, Message::AppendEntriesReply { term, round, last, result }));
            }
        }
        while let Some(effect) = effects.pop() {
            match (effect, &mut follower) {
                (Effect::Reply { answer: Answer::Done(_), .. }, _) => return true,
                (Effect::Send { message: message @ Message::ReadIndexReply { .. }, .. }, Some(follower)) => {
                    effects = follower.deliver(self.id, message);
                }
                _ => {}
            }
        }
        false
    }
}

/// The nodes that vote for a candidate in the term after `term`, including the candidate. Other nodes are down.
pub(super) fn voters(logs: &[Vec<u64>], up: &[usize], term: u64, candidate: usize) -> Vec<usize> {
    let log = &logs[candidate];
    let last = (log.len() as u64, log.last().copied().unwrap_or(0));
    let number = |node: usize| u8::try_from(node + 1).expect("a small cluster");
    let votes = |voter: &usize| {
        let mut node = RaftNode::new(number(*voter), logs.len(), term, &logs[*voter], "");
        *voter == candidate || node.votes_for(number(candidate), term + 1, last)
    };
    up.iter().copied().filter(votes).collect()
}
