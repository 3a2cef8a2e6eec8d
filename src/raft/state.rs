//! The state of a node (paper, Figure 2), its roles, and the steps that all rules share.

use std::collections::VecDeque;
use std::sync::Arc;

use crate::kv::Request;
use crate::protocol::{After, Breach};
use crate::raft::bugs::{AcksByClient, RaftBug};
use crate::raft::fired::fired;
use crate::raft::membership::MembershipLog;
use crate::raft::progress::Progress;
use crate::raft::{Base, Config, Disk, Log, Members, Message, Note, Out, Snapshot, StateMachine, Timer, Write};
use crate::types::{ClientId, LogIndex, NodeId, NodeSet, SortedMap, Span, Spread, Term};

/// One node of a Raft cluster.
///
/// Term, vote, log and snapshot are durable: they are also in [`Disk`]. A restart resets everything else.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Raft {
    pub(super) id: NodeId,
    /// `currentTerm`: the latest term that this node has seen. Never decreases.
    pub(super) term: Term,
    /// `votedFor`: the candidate that got this node's vote in `term`. Set at most once per term.
    pub(super) vote: Option<NodeId>,
    /// `log[]`.
    pub(super) log: Log,
    /// The latest snapshot.
    pub(super) snapshot: Option<Arc<Snapshot>>,
    /// The members of the cluster, according to snapshot and log.
    pub(super) membership: MembershipLog,
    /// Nodes that are not members and may not know it. This node tells them when it next becomes the leader.
    pub(super) non_members_to_notify: NodeSet,
    /// The last entry on this node's own disk. Later entries do not count towards a majority.
    pub(super) flushed: LogIndex,
    /// The writes of this node since it started.
    pub(super) writes: WriteCount,
    /// What the node is in `term`.
    pub(super) role: Role,
    /// `commitIndex`: the highest entry known to be committed. Never decreases while the node runs.
    pub(super) commit: LogIndex,
    /// `lastApplied`: the highest entry applied to the state machine; `applied <= commit`.
    pub(super) applied: LogIndex,
    /// The result of the first `applied` entries.
    pub(super) state_machine: StateMachine,
    /// Set if the node runs in a real server, see `hosted`: the no-op with which it begins its terms there.
    pub(super) hosted_noop: Option<Arc<Request>>,
    /// Whether this node heard from a leader within the minimum election timeout (dissertation, §4.2.3).
    pub(super) heard_leader_recently: bool,
    /// Whether it only assumes that, because it has heard no leader since it started. This changes nothing but texts.
    pub(super) assumes_leader_contact: bool,
    /// How many elections this node has started since it last heard from a leader or led itself.
    pub(super) election_attempts: u8,
    /// How many votes this node has refused because of priority since it last heard from a leader.
    pub(super) priority_refusals: u8,
    /// The part of a leader's snapshot that has arrived.
    pub(super) incoming_snapshot: Option<IncomingSnapshot>,
    /// Reads that this follower will answer itself, once it has applied enough.
    pub(super) follower_reads: Vec<FollowerRead>,
}

/// Numbers the writes of a node since it started, so that messages can wait for one of them ([`After::Write`]).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct WriteCount {
    /// The latest write.
    pub started: u64,
    /// The latest write that contains a term and a vote.
    pub term_and_vote: u64,
}

impl WriteCount {
    /// Records that the latest write contains the current term, so that messages of this term wait for it.
    pub(super) fn mark_latest_as_term_write(&mut self) {
        self.term_and_vote = self.started;
    }
}

/// What a node is in its term, with the state that only this role has (paper, Figure 4).
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) enum Role {
    /// Answers candidates and leaders. Learners and removed nodes are followers, too.
    Follower {
        /// The leader of this term, if known.
        leader: Option<NodeId>,
    },
    /// Asks for votes.
    Candidate(Candidate),
    /// Handles client requests and replicates its log.
    Leader(Box<Leader>),
}

/// The state that only a candidate has.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct Candidate {
    /// Whether this is only a pre-vote: the node is still in its old term (dissertation, §9.6).
    pub pre: bool,
    /// Whether the leader asked this node to campaign (dissertation, §3.10).
    pub leadership_transfer: bool,
    /// The nodes that granted their vote. Includes the candidate itself once its own vote is on disk.
    pub granted: NodeSet,
    /// The nodes that refused their vote.
    pub refused: NodeSet,
    /// Injected bug: the nodes whose vote was counted twice.
    #[cfg(feature = "bugs")]
    pub twice: NodeSet,
}

/// The state that only a leader has.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct Leader {
    /// `nextIndex[]` and `matchIndex[]`, by [`NodeId::index`]. The leader's own element is not used.
    pub progress: Vec<Progress>,
    /// Removed nodes that may not know yet that they were removed.
    pub removed: Vec<RemovedNode>,
    /// The nodes that this leader has added again, each with the first round since then.
    pub rejoined: SortedMap<NodeId, u64>,
    /// The followers that catch up from a snapshot, each with the `clock` of its last answer.
    pub catching_up: SortedMap<NodeId, Span>,
    /// Uncommitted entries of the leader's own term, in bytes.
    pub uncommitted_own: u64,
    /// Uncommitted entries of earlier terms, in bytes.
    pub uncommitted_earlier: u64,
    /// The cluster's clock, which expires client sessions: the time of the last entry plus the time that this node has
    /// led since.
    pub clock: Span,
    /// The latest round. All messages of a leader carry its number, and followers send it back.
    pub round: u64,
    /// The round of the last heartbeat. Reads start rounds, too.
    pub heartbeat_round: u64,
    /// The latest round that a majority has answered.
    pub confirmed_round: u64,
    /// Two leases that overlap: while one is held, the next one is requested.
    pub leases: [Lease; 2],
    /// Whether this leader has sent TimeoutNow in this term. The receiver may win an election at any time, so there is
    /// no lease from then on.
    pub sent_timeout_now: bool,
    /// Reads that wait until a majority confirms that this node still leads.
    pub reads: VecDeque<LeaderRead>,
    /// Injected bug: read acknowledgements by client.
    pub acks_by_client: AcksByClient,
    /// The leadership transfer in progress.
    pub transfer: Option<Transfer>,
    /// Requests held back during the transfer.
    pub held: Vec<HeldRequest>,
}

impl Leader {
    /// All uncommitted entries, in bytes.
    pub(super) fn uncommitted_bytes(&self) -> u64 {
        self.uncommitted_own.saturating_add(self.uncommitted_earlier)
    }

    /// Forgets all about a node's log, so that replication starts over with a probe at `next`.
    pub(super) fn reset_progress(&mut self, id: NodeId, next: LogIndex) {
        if self.progress.len() <= id.index() {
            self.progress.resize(id.index() + 1, Progress::new(next));
        }
        self.progress[id.index()] = Progress::new(next);
        self.catching_up.remove(&id);
    }

    /// `matchIndex`: the last entry that is known to be on the node's disk.
    pub(super) fn matched(&self, id: NodeId) -> LogIndex {
        self.progress.get(id.index()).map_or(LogIndex::ZERO, |peer| peer.matched)
    }
}

/// A request that waits for the end of a leadership transfer.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) struct HeldRequest {
    pub request: Arc<Request>,
    /// The follower that passed it on, unless it came straight from the client.
    pub forwarded_by: Option<NodeId>,
}

/// A node that was removed and may not know it yet. It still receives the log, so that it learns about its removal and
/// stops starting elections.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) struct RemovedNode {
    pub node: NodeId,
    /// The entry that removes it, or a later one.
    pub index: LogIndex,
    /// The round in which the leader stops sending to it.
    pub until_round: u64,
}

/// A leadership transfer in progress.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) struct Transfer {
    /// The next leader.
    pub target: NodeId,
    /// Whether the target was asked to start an election.
    pub sent_timeout_now: bool,
}

/// A read that waits until a majority confirms that this node still leads.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) struct LeaderRead {
    pub reader: Reader,
    /// The round that must be confirmed; none before it has started.
    pub round: Option<u64>,
    /// The read index: the commit index when the round started.
    pub index: LogIndex,
}

/// The receiver of a read index.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) enum Reader {
    /// A client of this node, which gets the value itself.
    Client(Arc<Request>),
    /// A follower, which answers the request with this client and number.
    Follower(NodeId, (ClientId, u64)),
}

/// A read that a follower answers once it has applied the entry at the read index.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) struct FollowerRead {
    pub request: Arc<Request>,
    /// The read index; none before the leader has answered.
    pub index: Option<LogIndex>,
}

/// A leader's lease: a time in which a majority votes for no other node.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub(super) enum Lease {
    /// There is no lease.
    #[default]
    None,
    /// The lease's time has been running since this round started, but no majority has answered the round yet.
    Requested(u64),
    /// A majority has answered this round, and the time is not over.
    Held(u64),
}

/// The beginning of a leader's snapshot, as far as it has arrived.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) struct IncomingSnapshot {
    pub base: Base,
    /// The size of the whole snapshot, in bytes.
    pub total: u64,
    pub data: Vec<u8>,
}

/// With `growing_timeouts`, how many times at most the range of election timeouts is widened.
const MAX_TIMEOUT_WIDENINGS: u8 = 7;

/// The membership changes on a disk: the members at the end of the snapshot, or else the first members, and each change
/// from there on.
pub(super) fn stored_membership(id: NodeId, config: &Config, disk: &Disk) -> MembershipLog {
    let (start, members) = if let Some(snapshot) = &disk.snapshot {
        (snapshot.index, snapshot.members)
    } else if let Some(given) = disk.given() {
        (LogIndex::ZERO, given.members)
    } else if id.0 <= config.nodes {
        (LogIndex::ZERO, Members::first(config.nodes))
    } else {
        // A node that joins later knows no members until a leader contacts it.
        (LogIndex::ZERO, Members::default())
    };
    let mut membership = MembershipLog::new(start, members);
    for index in (start.0 + 1..=disk.log.last_index().0).map(LogIndex) {
        if let Some(members) = disk.log.get(index).and_then(|entry| entry.members()) {
            membership.push(index, *members);
        }
    }
    membership
}

impl Raft {
    /// Starts a node from its disk, for the first time or after a crash. It always starts as a follower (§5.2).
    pub(super) fn start(id: NodeId, config: &Config, disk: &Disk, out: Out<'_>) -> Self {
        if disk.torn.as_ref().is_some_and(|torn| !torn.is_intact()) {
            out.note(Note::TornWrite { last: disk.log.last_index() });
        }
        // `commitIndex` is not stored. The node knows only that its snapshot is committed, and applies the later
        // entries again once a leader has told it which of them are.
        let snapshot = disk.snapshot.clone();
        let snapshot_index = snapshot.as_ref().map_or(LogIndex::ZERO, |snapshot| snapshot.index);
        let state_machine =
            snapshot.as_ref().and_then(|snapshot| StateMachine::decode(&snapshot.data)).unwrap_or_default();
        // A node that forgets its vote can vote twice in one term.
        let keeps_vote = config.keep_vote && !config.has_bug(RaftBug::ForgetVote);
        if config.has_bug(RaftBug::ForgetVote)
            && let Some(candidate) = disk.vote
        {
            out.breach(Breach::new("bug-forgets-vote").toward(candidate));
        }
        let mut node = Raft {
            id,
            term: disk.term,
            vote: if keeps_vote { disk.vote } else { None },
            log: disk.log.clone(),
            snapshot,
            membership: stored_membership(id, config, disk),
            non_members_to_notify: NodeSet::EMPTY,
            flushed: disk.log.last_index(),
            writes: WriteCount::default(),
            role: Role::Follower { leader: None },
            commit: snapshot_index,
            applied: snapshot_index,
            state_machine,
            hosted_noop: None,
            heard_leader_recently: false,
            assumes_leader_contact: false,
            election_attempts: 0,
            priority_refusals: 0,
            incoming_snapshot: None,
            follower_reads: Vec::new(),
        };

        // A scenario can start a node with entries that are already committed.
        if let Some(given) = disk.given() {
            node.advance_commit(config, given.commit, out);
        }
        // The node may have heard from a leader just before the crash. That leader's lease relies on it, so the node
        // withholds its vote for a while. Term 0 has no leader.
        if config.withhold_votes && node.term > Term::default() {
            node.record_leader_contact(config, out);
            node.assumes_leader_contact = true;
        }
        node.reset_election_timer(config, out);
        node
    }

    /// Whether a server applies the committed commands to a state machine of its own.
    pub(super) fn is_hosted(&self) -> bool {
        self.hosted_noop.is_some()
    }

    /// The current members: those of the latest entry that changes them, committed or not (§6).
    pub(super) fn members(&self) -> &Members {
        &self.membership.last().members
    }

    /// Starts a write and counts it.
    pub(super) fn persist(&mut self, write: Write, out: Out<'_>) {
        self.writes.started += 1;
        out.persist(write);
    }

    /// Writes term and vote. Both must be on disk before the node sends anything that depends on them
    /// (dissertation, §3.8). They share one write, so that no message can leave between the two: after a crash at that
    /// point, the node would have forgotten a vote that others rely on, and could vote again in the same term.
    pub(super) fn persist_term_and_vote(&mut self, config: &Config, out: Out<'_>) {
        let write = Write::TermAndVote { term: self.term, vote: self.vote };
        if config.has_bug(RaftBug::TermAndVoteApart) && self.vote.is_some() {
            self.persist(Write::TermAndVote { term: self.term, vote: None }, out);
            self.writes.mark_latest_as_term_write();
            return self.persist(write, out);
        }
        self.persist(write, out);
        self.writes.mark_latest_as_term_write();
    }

    /// The write that must be flushed before this node may claim to have all entries up to `index`.
    pub(super) fn flush_of_entry(&self, config: &Config, index: LogIndex) -> After {
        let is_on_disk = index <= self.flushed;
        if is_on_disk { self.flush_of_term(config) } else { After::Everything }
    }

    /// The write that must be flushed before this node may claim to be in its term.
    pub(super) fn flush_of_term(&self, config: &Config) -> After {
        if config.async_writes { After::Write(self.writes.term_and_vote) } else { After::Everything }
    }

    /// Sends a message of a leader. With `async_writes` it does not wait for the leader's own entries to be flushed
    /// (dissertation, §10.2.1).
    pub(super) fn send_as_leader(&self, config: &Config, to: NodeId, message: Message, out: Out<'_>) {
        out.send_after(to, message, self.flush_of_term(config));
    }

    /// Becomes a follower in `term`, which may be the current term. The caller must persist a new term.
    pub(super) fn become_follower(&mut self, config: &Config, term: Term, leader: Option<NodeId>, out: Out<'_>) {
        assert!(term >= self.term, "the term never decreases");
        // Only a new term frees the vote. A node that cleared it within a term could vote twice.
        if term > self.term {
            self.term = term;
            self.vote = None;
        }
        let old_role = std::mem::replace(&mut self.role, Role::Follower { leader });
        match old_role {
            Role::Follower { .. } => {}
            Role::Candidate(_) => out.disarm(Timer::Retry),
            Role::Leader(old_state) => {
                for timer in [Timer::Heartbeat, Timer::Quorum, Timer::Transfer, Timer::LeaseA, Timer::LeaseB] {
                    out.disarm(timer);
                }
                // A leader has no election timer, so a former leader must start one.
                self.reset_election_timer(config, out);
                // Removed nodes that it has not reached yet, and clients that wait for it, must not be forgotten.
                self.remember_non_members(old_state.removed_nodes());
                self.redirect_waiting_clients(*old_state, leader, out);
            }
        }
    }

    /// Becomes a follower if a message is from a later term (§5.1). Returns whether it was; the caller must then
    /// persist the new term, together with any other change that the message causes.
    pub(super) fn step_down_if_newer(
        &mut self,
        config: &Config,
        from: NodeId,
        message: &Message,
        out: Out<'_>,
    ) -> bool {
        // A pre-vote names a term that its sender has not entered. Adopting it would depose the leader after all.
        let is_newer_term = message.term() > self.term && message.has_senders_term();
        if !is_newer_term {
            return false;
        }
        let stays_leader = config.has_bug(RaftBug::HigherTermStayLeader) && self.is_leader();
        fired!(out, NewerTerm, message.term(), self.term, !stays_leader);
        if stays_leader {
            out.breach(Breach::new("bug-stays-leader").toward(from));
            self.term = message.term();
            self.vote = None;
            return true;
        }
        if !matches!(self.role, Role::Follower { .. }) {
            out.note(Note::SteppedDown { from, old: self.term, new: message.term(), led: self.is_leader() });
        }
        self.become_follower(config, message.term(), None, out);
        true
    }

    /// Restarts the election timer. Only nodes that may campaign have one.
    pub(super) fn reset_election_timer(&mut self, config: &Config, out: Out<'_>) {
        if self.may_campaign() {
            out.arm(Timer::Election, self.election_timeout(config));
        } else {
            out.disarm(Timer::Election);
        }
    }

    /// The range from which the next election timeout is drawn. With `growing_timeouts`, each election that this node
    /// starts (see `election_attempts`) adds the configured width to it once more, which makes a split vote less
    /// likely.
    pub(super) fn election_timeout(&self, config: &Config) -> Spread {
        let Spread { min, max } = config.election;
        let widenings = if config.growing_timeouts { self.election_attempts.min(MAX_TIMEOUT_WIDENINGS) } else { 0 };
        let extra_width = (max.0 - min.0).saturating_mul(u64::from(widenings));
        let widened_max = max.0.saturating_add(extra_width).min(Span::LONGEST.0);
        Spread { min, max: Span(widened_max) }
    }

    /// Remembers for the minimum election timeout that a leader was heard. Meanwhile this node can withhold its vote
    /// (dissertation, §4.2.3).
    pub(super) fn record_leader_contact(&mut self, config: &Config, out: Out<'_>) {
        if config.withhold_votes || config.pre_vote {
            self.heard_leader_recently = true;
            self.assumes_leader_contact = false;
            out.arm(Timer::Quiet, Spread::exactly(config.election.min));
        }
    }

    /// Forgets that a leader was heard.
    pub(super) fn forget_leader_contact(&mut self, out: Out<'_>) {
        if self.heard_leader_recently {
            self.heard_leader_recently = false;
            self.assumes_leader_contact = false;
            out.disarm(Timer::Quiet);
        }
    }

    pub(super) fn is_leader(&self) -> bool {
        matches!(self.role, Role::Leader(_))
    }

    /// Whether this node is a candidate in a real election, as opposed to a pre-vote.
    pub(super) fn is_candidate(&self) -> bool {
        matches!(self.role, Role::Candidate(Candidate { pre: false, .. }))
    }

    /// What this node knows of a follower, if it leads.
    pub(super) fn progress_mut(&mut self, follower: NodeId) -> Option<&mut Progress> {
        self.as_leader()?.progress.get_mut(follower.index())
    }

    /// The leader state, if this node leads.
    pub(super) fn as_leader(&mut self) -> Option<&mut Leader> {
        if let Role::Leader(leader) = &mut self.role { Some(leader) } else { None }
    }

    /// The leader of this term, as far as this node knows.
    pub(super) fn leader(&self) -> Option<NodeId> {
        match self.role {
            Role::Follower { leader } => leader,
            Role::Candidate(_) => None,
            Role::Leader(_) => Some(self.id),
        }
    }
}
