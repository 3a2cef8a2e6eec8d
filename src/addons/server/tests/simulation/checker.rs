//! What must hold after every event. It sees the frames, the disks and the logs of all nodes.

use std::collections::{BTreeMap, BTreeSet};

use super::{Checked, NODES};
use crate::addons::server::wire::Frame;
use crate::protocol::Durable;
use crate::raft::{AppendResult, Config, Disk, Entry, Hosted, Log, Message, Write};
use crate::types::{LogIndex, NodeId, NodeSet, Term, Text};

/// The term and index of an entry. Their order is Raft's "at least as up-to-date" (paper, §5.4.1).
type Position = (Term, LogIndex);

#[derive(Default)]
pub(super) struct Checker {
    leaders: BTreeMap<Term, NodeId>,
    /// The digest of the log up to each committed entry.
    committed: BTreeMap<LogIndex, u64>,
    last_committed: Position,
    /// The committed voters at the last commit, and those that it was counted among. They differ if a membership change
    /// was under way.
    pub final_voters: [NodeSet; 2],
    /// For each node, the last committed entry at the time when it joined.
    join_points: [Position; NODES as usize],
    /// Lets a test go on after a vote below a join point, to show the harm that it does.
    pub ignores_join_points: bool,
    /// The best log with which each candidate has asked for votes or pre-votes in a term.
    candidates: BTreeMap<(NodeId, Term), Position>,
    /// How often a put of each value is in the committed log.
    pub puts: BTreeMap<Text, usize>,
    /// What each node has stored. It has promised that, even if its folder is lost since.
    disks: [Disk; NODES as usize],
    /// What an interrupted batch may have left instead.
    unfinished: [Vec<Disk>; NODES as usize],
    pub frames: BTreeSet<&'static str>,
}

pub(super) fn require(holds: bool, otherwise: impl FnOnce() -> String) -> Checked {
    holds.then_some(()).ok_or_else(otherwise)
}

/// A real peer would close the connection at a frame that is too large, and so never get it.
pub(super) fn check_size(frame: &Frame, config: &Config) -> Checked {
    let fits = match frame {
        Frame::Raft(Message::AppendEntries(append)) if append.entries.len() > 1 => {
            let bytes: u64 = append.entries.iter().map(Entry::bytes).sum();
            append.entries.len() as u64 <= config.batch && bytes <= config.batch_bytes
        }
        Frame::Raft(Message::InstallSnapshot(message)) => message.part.len() as u64 <= config.chunk,
        _ => true,
    };
    require(fits, || format!("a frame is too large: {frame:?}"))
}

impl Checker {
    /// The checker for a cluster whose `voters` all start from `disk`, which `recover` has made of this cluster.
    pub(super) fn after_recovery(&self, disk: &Disk, voters: NodeSet) -> Checker {
        let base = disk.log().base();
        let mut checker = Checker {
            committed: BTreeMap::from([(base.index, base.digest)]),
            last_committed: (base.term, base.index),
            puts: self.puts.clone(),
            ..Checker::default()
        };
        voters.iter().for_each(|id| checker.stored(id, disk));
        checker
    }

    pub(super) fn last_commit(&self) -> LogIndex {
        let (_, index) = self.last_committed;
        index
    }

    pub(super) fn has_all_commits(&self, log: &Log) -> bool {
        self.is_in(log, self.last_commit())
    }

    pub(super) fn has_committed_all(&self, log: &Log) -> bool {
        self.committed.get(&log.last_index()) == Some(&log.last_digest())
    }

    pub(super) fn has_committed(&self, index: LogIndex, entry: &Entry) -> bool {
        let previous = self.committed.get(&LogIndex(index.0 - 1)).copied().unwrap_or_default();
        self.committed.get(&index) == Some(&entry.digest_after(previous))
    }

    pub(super) fn storing(&mut self, id: NodeId, writes: &[Write]) {
        let mut disk = self.disks[id.index()].clone();
        let mut states = Vec::new();
        for write in writes {
            disk.write(write);
            states.push(disk.clone());
        }
        self.unfinished[id.index()] = states;
    }

    pub(super) fn stored(&mut self, id: NodeId, disk: &Disk) {
        self.disks[id.index()] = disk.clone();
        self.unfinished[id.index()].clear();
    }

    /// The node has an empty folder now, and a former member of its name may have helped to commit anything so far.
    pub(super) fn joined(&mut self, id: NodeId) {
        self.stored(id, &Disk::default());
        self.join_points[id.index()] = self.last_committed;
    }

    /// A node finds what it has stored, unless it `may_forget`.
    pub(super) fn started(&mut self, id: NodeId, found: &Disk, may_forget: bool) -> Checked {
        let allowed = || self.unfinished[id.index()].iter().chain([&self.disks[id.index()]]);
        let has_vote = allowed().any(|disk| disk.term_and_vote() == found.term_and_vote());
        let has_log = allowed().any(|disk| disk.log().last_digest() == found.log().last_digest());
        self.stored(id, found);
        let has_everything = has_vote && has_log;
        require(has_everything || may_forget, || format!("{id} starts without something that it has stored"))
    }

    /// A node's disk has what its frame promises, or a later term.
    pub(super) fn sent(&mut self, from: NodeId, to: NodeId, frame: &Frame) -> Checked {
        self.frames.insert(match frame {
            Frame::Raft(Message::InstallSnapshot(part)) if part.offset > 0 => "later part of a snapshot",
            Frame::Raft(message) => crate::protocol::view::DescribeMessage::kind(message),
            Frame::Goal(..) => "Goal",
            Frame::LogLost(..) => "LogLost",
            Frame::LogDiffers(..) => return Err(format!("{from} tells {to} that their logs differ")),
        });
        let Frame::Raft(message) = frame else { return Ok(()) };
        self.check_support(from, to, message)?;
        let disk = &self.disks[from.index()];
        let Write::TermAndVote { term, vote } = disk.term_and_vote() else { return Ok(()) };
        let is_stored = match message {
            Message::RequestVote(request) if !request.pre => vote == Some(from),
            Message::AppendEntries(_) | Message::InstallSnapshot(_) => vote == Some(from),
            Message::RequestVoteReply { granted: true, pre: false, .. } => vote == Some(to),
            Message::AppendEntriesReply { result: AppendResult::Matched(index), .. } => {
                disk.log().last_index() >= *index
            }
            _ => return Ok(()),
        };
        let is_stored_in_term = term == message.term() && is_stored;
        let is_backed = is_stored_in_term || term > message.term();
        require(is_backed, || format!("{from} sends {message:?}, which its disk does not back"))
    }

    /// A node that has joined supports no candidate that lacks what was committed before, not even with a pre-vote.
    /// Such a vote does harm only after several membership changes that the candidate has missed, which random runs
    /// hardly ever reach.
    fn check_support(&mut self, from: NodeId, to: NodeId, message: &Message) -> Checked {
        let (candidate, position) = match message {
            Message::RequestVote(request) => {
                let position = (request.last_term, request.last_index);
                let best = self.candidates.entry((from, request.term)).or_default();
                *best = position.max(*best);
                (from, position)
            }
            Message::RequestVoteReply { granted: true, term, .. } => match self.candidates.get(&(to, *term)) {
                Some(position) => (to, *position),
                // The candidate has the folder of another cluster.
                None => return Ok(()),
            },
            _ => return Ok(()),
        };
        let join_point = self.join_points[from.index()];
        require(position >= join_point || self.ignores_join_points, || {
            format!("{from} has joined after the entry {join_point:?}, but supports {candidate} with only {position:?}")
        })
    }

    /// Checks Leader Completeness, Election Safety and State Machine Safety, and that each newly committed entry is on
    /// the disks of a majority.
    pub(super) fn observe(&mut self, id: NodeId, core: &Hosted) -> Checked {
        let term = core.term();
        let commit = core.commit();
        let log = core.log();
        let (_, last) = self.last_committed;
        if core.leader() == Some(id) && !self.leaders.contains_key(&term) {
            // An election can end after a later one.
            let is_complete = self.leaders.keys().any(|other| *other > term) || self.is_in(log, last);
            require(is_complete, || format!("{id} leads term {term} without the committed entry {last}"))?;
        }
        if core.leader() == Some(id) {
            let first = *self.leaders.entry(term).or_insert(id);
            require(first == id, || format!("{first} and {id} both lead term {term}"))?;
        }
        let known = commit.min(last);
        require(self.is_in(log, known), || format!("{id} has committed other entries up to {known}"))?;
        if commit <= last {
            return Ok(());
        }
        for index in (last.0 + 1..=commit.0).map(LogIndex) {
            let entry =
                log.get(index).ok_or_else(|| format!("{id} has a snapshot of the uncommitted entry {index}"))?;
            self.committed.extend(log.digest_at(index).map(|digest| (index, digest)));
            self.last_committed = (entry.term, index);
            if let Some(value) = entry.request().and_then(|request| request.command.value()) {
                *self.puts.entry(value.clone()).or_default() += 1;
            }
        }
        let voters = core.members().voters;
        self.final_voters = [core.committed_members().voters, voters];
        let copies = voters.iter().filter(|voter| self.is_in(self.disks[voter.index()].log(), commit)).count();
        require(2 * copies > voters.len() as usize, || format!("{id} commits {commit} with {copies} disks of {voters}"))
    }

    /// Whether a log has the committed entries up to `index`.
    fn is_in(&self, log: &Log, index: LogIndex) -> bool {
        let index = index.max(log.base().index);
        self.committed.get(&index).is_none_or(|digest| log.digest_at(index) == Some(*digest))
    }
}
