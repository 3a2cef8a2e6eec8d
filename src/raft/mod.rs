//! Raft: a cluster of nodes that agree on the order of commands, even if some of them crash or lose messages.
//!
//! Every node keeps a copy of the same log and applies its commands in order, so all nodes end up with the same data.
//! The cluster works as long as a majority of its nodes can exchange messages. This module follows the [paper] and,
//! beyond it, Ongaro's [dissertation]. Sections without a source (§5.2) are those of the paper.
//!
//! # Terms and elections
//!
//! Time is divided into *terms*, and each term has at most one leader. A node that hears from no leader for a random
//! *election timeout* starts the next term, votes for itself and asks the others for their votes. A node votes only
//! once per term, and writes its vote to disk before it answers. The candidate needs a majority. Any two majorities
//! have a node in common, so two candidates cannot both win. A node that hears of a later term becomes a follower of
//! that term (§5.1).
//!
//! # The log
//!
//! Only the leader adds entries. It sends them to the followers with index and term of the entry just before them. A
//! follower accepts them only if it has that entry. So if two logs have an entry with the same index and term, they are
//! equal up to there (*Log Matching*, §5.3). If a follower rejects entries, the leader goes back until the logs match.
//! The follower then replaces its own later entries with the leader's.
//!
//! # Commitment
//!
//! A leader *commits* an entry of its term once it knows that a majority has it on disk. While the disks are intact, it
//! is never lost after that: each later leader needs the vote of one of these nodes, and a node refuses candidates
//! whose log is less up to date than its own (§5.4.1). What a node knows to be committed is its `commitIndex`. Each
//! node applies committed entries to its state machine, and the leader answers the client.
//!
//! ```text
//!   index           1  2  3  4  5
//!   n1 (leader)     1  1  2  3  3      the term of each entry; n1 leads term 3
//!   n2              1  1  2  3         entry 4 is on two of three nodes: committed
//!   n3              1  1               still missing entries 3 to 5
//! ```
//!
//! A majority alone is not enough. A leader counts copies only of entries of its own term, because a later leader may
//! still overwrite older ones (§5.4.2, Figure 8). Those are committed together with the first entry of the new term.
//! That is why a new leader starts with an empty entry.
//!
//! # Membership, snapshots and reads
//!
//! - An operator can change the **members** while the cluster runs. The change is an entry in the log, and a node uses
//!   it as soon as it has it. If several voters change, a *joint configuration* needs the old and the new majority
//!   (§6).
//! - The log would grow forever. So each node replaces applied entries with a **snapshot** of its state machine. A
//!   leader sends its snapshot to followers that need entries it no longer has (§7).
//! - A **read** needs no log entry, but the leader must be sure that it has not been replaced. It asks a majority
//!   first, or relies on a lease (dissertation, §6.4).
//!
//! # How the code works
//!
//! [`Raft`] is the state of one node. It does no I/O: [`Protocol::handle`] gets an input, such as a message or a
//! timeout, and adds effects to `out`, such as messages to send and data to write. [`crate::protocol`] explains this
//! interface. To read the code, begin with `state` and with `handle_message` below, and follow one kind of message.
//!
//! Some lines in the rules are not a part of the algorithm. To read correct Raft, assume that every `has_bug(..)` is
//! false and every `follows(..)` is true: the first injects a bug, and the second lets old runs replay without a rule
//! that was added later. `fired!` and `out.note` only tell observers what happened.
//!
//! Term, vote, log and snapshot survive a crash. Each message says which write must be on disk before it may leave the
//! node, so a node never promises what it could forget. Messages can be lost, delayed, duplicated and reordered at any
//! time.
//!
//! | file | content | source |
//! | --- | --- | --- |
//! | `state`, `timer` | the state of a node, its roles and timers | Figure 2 |
//! | `election`, `votes` | the two sides of an election: candidate and voter; pre-vote | §5.2, §5.4.1; dissertation, §4.2.3, §9.6 |
//! | `heartbeat` | heartbeats, and how a leader notices that it has lost its majority | §5.2; dissertation, §6.2 |
//! | `requests`, `reads` | requests of clients; reads without log entries, leases | §8; dissertation, §6.4 |
//! | `replication`, `progress`, `follower` | the two sides of log replication, and what the leader knows of each follower | §5.3; dissertation, §10.2 |
//! | `commit`, `state_machine` | commitment; applying each command exactly once | §5.4.2; dissertation, §6.3 |
//! | `log`, `entry`, `disk` | the log, its entries, and what is on disk | §5.3 |
//! | `compaction`, `snapshot`, `catch_up` | taking, sending and installing snapshots; the entries that a follower needs afterward | §7 |
//! | `membership`, `reconfigure`, `removal` | the members, how they change, and how a node leaves | §6; dissertation, §4 |
//! | `admin`, `transfer`, `recovery` | admin commands; leadership transfer; repairs after the loss of a majority | dissertation, §3.10; etcd |
//! | `message`, `validate` | the messages, and which ones are rejected as invalid | Figures 2 and 13 |
//! | `config`, `note`, `fired` | the options; the events that a node reports, and the rules that it has applied | |
//! | `breaches` | the steps in which an injected bug makes a difference | |
//! | `hosted` | a node in a real server, which has its own state machine | dissertation, §5.1.1 |
//!
//! These files are the rules. Three folders are about them: `show/` has what users see, `verify/` has the invariants
//! (Figure 3) and what the model checker needs, and `bugs/` describes the bugs that can be injected.
//!
//! [paper]: https://raft.github.io/raft.pdf
//! [dissertation]: https://github.com/ongardie/dissertation

mod admin;
mod breaches;
mod bugs;
mod catch_up;
mod commit;
mod compaction;
mod config;
pub(crate) mod disk;
mod election;
mod entry;
mod fired;
mod follower;
mod given;
mod heartbeat;
#[cfg(all(feature = "cluster", not(target_arch = "wasm32")))]
mod hosted;
mod log;
mod membership;
mod message;
mod note;
mod progress;
mod reads;
mod reconfigure;
mod recovery;
mod removal;
mod replication;
mod requests;
pub(crate) mod show;
mod snapshot;
mod state;
mod state_machine;
mod timer;
mod transfer;
mod validate;
mod verify;
mod votes;

pub use config::Config;
pub(crate) use disk::Receipt;
pub use disk::{Disk, Write};
pub use entry::{Content, Entry};
#[cfg(all(feature = "room", not(target_arch = "wasm32")))]
pub(crate) use fired::Rule;
#[cfg(all(feature = "cluster", not(target_arch = "wasm32")))]
pub(crate) use hosted::Hosted;
pub use log::Base;
pub use log::Log;
pub use membership::Members;
pub use message::{AppendEntries, AppendResult, InstallSnapshot, Message, RequestVote};
pub use note::Note;
pub use note::{CampaignReason, VoteRefusal};
pub(crate) use show::options::OPTIONS;
pub use snapshot::Snapshot;
pub use state::Raft;
pub use state_machine::Applied;
pub(crate) use state_machine::Session;
pub use state_machine::StateMachine;
pub use timer::Timer;
pub(crate) use verify::invariants::InvariantState;
#[cfg(not(target_arch = "wasm32"))]
pub(crate) use verify::variables::TlaVariables;

use bugs::RaftBug;
use fired::fired;
use show::{options, vocabulary, why};
use verify::invariants;

use crate::kv::{Command, Read, ShownKeys};
use crate::protocol::view::{NodeView, Quorum, Retry, SnapshotProgress, Vocabulary, Window, phrase};
use crate::protocol::{
    self, AdminCommand, After, Bug, Claims, ClusterState, Effects, Explanation, InitialDisk, Input, Invariant,
    Mechanism, NodeChange, Protocol, ProtocolOption, Remark, StepContext, Topic,
};
use crate::rng::Ratio;
use crate::types::{ClientId, LogIndex, NodeId, NodeSet, Span};

/// Where a node puts the effects of an input.
type Out<'a> = &'a mut Effects<Raft>;

/// For a message that promises nothing about this node's disk, and so need not wait for any write.
const NO_WAIT: After = After::Write(0);

impl Protocol for Raft {
    type Config = Config;
    type Durable = Disk;
    type Message = Message;
    type Timer = Timer;
    type Note = Note;
    type InvariantState = InvariantState;

    const VOCABULARY: Vocabulary = vocabulary::VOCABULARY;
    const CATCH_PANICS: bool = false;
    const ELECTS_BY_VOTES: bool = true;
    const FUZZED_OPTIONS: &'static [(&'static str, &'static str)] = options::FUZZED_OPTIONS;
    const RECOVERY_OPTIONS: &'static [(&'static str, &'static str)] = options::RECOVERY_OPTIONS;
    const SWARM_VARIANTS: &'static [&'static [(&'static str, &'static str)]] = options::SWARM_VARIANTS;

    fn node_count(config: &Config) -> u8 {
        config.nodes
    }

    fn node_name(_: &Config, id: NodeId) -> String {
        id.to_string()
    }

    fn client_endpoints(config: &Config) -> Vec<NodeId> {
        NodeId::all(config.nodes).collect()
    }

    fn initial_disk(config: &Config, initial: &InitialDisk) -> Result<Disk, String> {
        Disk::with_initial(config, initial)
    }

    fn initial_state(config: &Config, state: &protocol::InitialState) -> Result<Disk, String> {
        given::disk(config, state)
    }

    fn from_disk(id: NodeId, config: &Config, disk: &Disk, out: &mut Effects<Self>) -> Self {
        Raft::start(id, config, disk, out)
    }

    fn handle(&mut self, config: &Config, input: Input<Self>, out: &mut Effects<Self>) {
        let sender = if let Input::Deliver { from, .. } = input { Some(from) } else { None };
        fired!(out, Input, self.id, sender, config.bugs.any());
        match input {
            Input::Deliver { from, message } => self.handle_message(config, from, message, out),
            Input::Timeout(timer) => self.handle_timeout(config, timer, out),
            Input::Request(request) => self.handle_request(config, &request, None, out),
            Input::Requests(requests) => self.handle_requests(config, &requests, out),
            Input::Flushed(receipt) => self.handle_flushed(config, receipt, out),
            Input::AdminCommand(command) => self.handle_admin_command(config, command, out),
            Input::ConfigChanged => self.handle_config_change(config, out),
        }
    }

    fn share(nodes: &mut [Option<Self>], disks: Vec<&mut Disk>) {
        let in_memory = nodes.iter_mut().flatten().map(|node| &mut node.log);
        let on_disk = disks.into_iter().map(|disk| &mut disk.log);
        let mut logs: Vec<&mut Log> = in_memory.chain(on_disk).collect();
        // The longest log has the most entries to share with the others.
        logs.sort_by_key(|log| std::cmp::Reverse(log.last_index()));
        let Some((longest, others)) = logs.split_first_mut() else { return };
        for log in others {
            log.share(longest);
        }
    }

    fn last_slot(&self) -> u64 {
        self.log.last_index().0
    }

    fn committed(&self) -> u64 {
        self.commit.0
    }

    fn last_committed(past: &InvariantState) -> u64 {
        past.last_committed().0
    }

    fn has_committed(&self, past: &InvariantState, slot: u64) -> bool {
        past.is_committed_in(&self.log, LogIndex(slot))
    }

    fn is_leader(&self) -> bool {
        matches!(self.role, state::Role::Leader(_))
    }

    fn epoch(&self) -> u64 {
        self.term.0
    }

    fn slot_of(&self, origin: (ClientId, u64)) -> Option<u64> {
        let has_request = |index: &u64| {
            let request = self.log.get(LogIndex(*index)).and_then(Entry::request);
            request.is_some_and(|request| request.origin == Some(origin))
        };
        (self.log.base().index.0 + 1..=self.log.last_index().0).rev().find(has_request)
    }

    fn command_in_slot(&self, _: &Config, slot: u64) -> Option<Command> {
        let request = self.log.get(LogIndex(slot))?.request()?;
        Some(request.command.clone())
    }

    fn retried_slots(&self, from: u64) -> Vec<Retry> {
        self.retries_from(from)
    }

    fn is_late_copy(&self, message: &Message) -> bool {
        let Message::AppendEntries(append) = message else { return false };
        let Some(last_entry) = append.entries.last() else { return false };
        let last = append.index_of_entry(append.entries.len());
        append.term == self.term && last < self.log.last_index() && self.log.term_at(last) == Some(last_entry.term)
    }

    fn follower_to_repair(note: &Note) -> Option<NodeId> {
        if let Note::NextIndexLowered { peer, .. } = note { Some(*peer) } else { None }
    }

    fn next_slot_of_repair(&self, follower: NodeId, goal: u64) -> Option<u64> {
        let peer = self.progress_of_target(follower)?;
        // In a busy cluster, no follower has ever acknowledged the whole log. So later entries need only be in flight.
        let has_caught_up = peer.matched.0 >= goal && peer.next > self.log.last_index();
        (!has_caught_up).then_some(peer.next.0)
    }

    fn is_about_request(&self, message: &Message, origin: (ClientId, u64)) -> bool {
        match message {
            Message::AppendEntries(append) if append.entries.is_empty() => self.confirms_read(append.round, origin),
            Message::AppendEntries(append) => {
                append.entries.iter().filter_map(Entry::request).any(|request| request.origin == Some(origin))
            }
            Message::Forward { request, .. } => request.origin == Some(origin),
            Message::ReadIndex { request, .. } | Message::ReadIndexReply { request, .. } => *request == origin,
            _ => false,
        }
    }

    fn required_quorums(config: &Config, groups: &[NodeSet]) -> Vec<Quorum> {
        groups.iter().map(|voters| Quorum { voters: *voters, needed: config.quorum_size(*voters) }).collect()
    }

    fn snapshot_progress(&self) -> Option<SnapshotProgress> {
        self.incoming_snapshot_view()
    }

    fn observe(&self, config: &Config, window: Window) -> NodeView {
        self.observe_keys(config, window, ShownKeys::All)
    }

    fn observe_keys(&self, config: &Config, window: Window, keys: ShownKeys<'_>) -> NodeView {
        self.node_view(config, window, keys)
    }

    fn options() -> &'static [ProtocolOption<Config>] {
        OPTIONS
    }

    fn preset() -> Option<&'static ProtocolOption<Config>> {
        Some(&options::PRESET)
    }

    fn bugs() -> &'static [Bug] {
        bugs::ALL
    }

    fn bug_option() -> Option<&'static ProtocolOption<Config>> {
        cfg!(feature = "bugs").then_some(&bugs::BUG_OPTION)
    }

    fn why_not_linearizable(config: &Config) -> Option<&'static str> {
        match config.reads {
            Read::Local => Some(phrase::LOCAL_READS.text),
            Read::Lease if config.withhold_votes => Some(phrase::LEASE_READS.text),
            _ if config.sessions => None,
            _ => Some(phrase::NO_SESSIONS.text),
        }
    }

    fn drift_bound(config: &Config) -> Option<Ratio> {
        (config.reads == Read::Lease).then_some(config.drift_bound)
    }

    fn voters(&self) -> NodeSet {
        self.members().voters
    }

    fn is_forgotten(nodes: &[Option<Self>], node: NodeId) -> bool {
        verify::forgotten::is_forgotten(nodes, node)
    }

    fn check_admin_command(&self, config: &Config, command: AdminCommand) -> Result<(), String> {
        self.check_command(config, command).map_err(|why| why.to_string())
    }

    fn check_admin_command_with_kind(&self, config: &Config, command: AdminCommand) -> Result<(), protocol::Refusal> {
        self.check_command(config, command)
    }

    fn explain_uncommitted(state: &ClusterState<'_, Self>, slot: u64, leader: Option<NodeId>) -> Explanation {
        Self::claims(state, Topic::Uncommitted(slot, leader)).write(&protocol::node_id)
    }

    fn explain_no_leader(state: &ClusterState<'_, Self>) -> Explanation {
        Self::claims(state, Topic::NoLeader).write(&protocol::node_id)
    }

    fn claims(state: &ClusterState<'_, Self>, topic: Topic<'_>) -> Claims {
        why::claims(state, topic)
    }

    fn longest_timeout(config: &Config) -> Option<Span> {
        Some(config.election.max)
    }

    fn unchecked_reads(config: &Config) -> Option<Mechanism> {
        match config.reads {
            Read::Local => Some(Mechanism::LocalRead),
            Read::Lease if config.withhold_votes => Some(Mechanism::Lease),
            Read::Lease | Read::Log | Read::Index | Read::Follower => None,
        }
    }

    fn electable(config: &Config, nodes: &[Option<Self>], linked: &dyn Fn(NodeId, NodeId) -> bool) -> NodeSet {
        votes::electable(config, nodes, linked)
    }

    fn tolerated_failures(nodes: u8) -> u8 {
        (nodes - 1) / 2
    }

    fn skipped_invariant(past: &InvariantState) -> Option<(&'static str, &'static str)> {
        past.skipped_invariant()
    }

    fn invariants() -> &'static [Invariant<Self>] {
        invariants::ALL
    }

    fn changed_parts(past: &InvariantState, change: &NodeChange<'_, Self>) -> u32 {
        past.changed_parts(change)
    }

    fn remember(past: &mut InvariantState, change: &NodeChange<'_, Self>) {
        past.remember(change);
    }

    fn remember_requests(past: &mut InvariantState, context: &dyn StepContext<Self>) {
        past.remember_requests(context);
    }
}

/// Each input leads from here to the file that handles it.
impl Raft {
    /// Applies the rules that hold for every message, and then passes it to the handler for its kind.
    fn handle_message(&mut self, config: &Config, from: NodeId, message: Message, out: Out<'_>) {
        if let Err(what) = self.validate(from, &message) {
            fired!(out, Invalid);
            return out.note(Note::InvalidMessage { from, what });
        }
        out.remark(|| self.why_ignored(config, from, &message).map(Remark::detail));
        if config.has_bug(RaftBug::TimerResetOnAnyRpc) && !self.is_leader() {
            self.reset_election_timer(config, out);
            self.report_timer_reset(from, &message, out);
        }

        // These two exceptions come before the term check, so that the sender's later term does not depose the leader.
        if let Message::RequestVote(request) = &message {
            // A candidate that is not a member may not know of its removal.
            self.remember_non_members(NodeSet::EMPTY.with(from));
            if self.withholds_vote(config, from, request) {
                out.remark(|| self.remark_on_withheld_vote(from, request));
                return self.withhold_vote(from, request, out);
            }
        }
        if self.ignores_term_of(config, from, &message) {
            fired!(out, Members);
            return;
        }

        // Figure 2, Rules for All Servers: a later term makes this node a follower in that term.
        let is_new_term = self.step_down_if_newer(config, from, &message, out);
        match message {
            // These three persist a new term themselves, in the same write as the vote, the entries or the snapshot.
            Message::RequestVote(request) if !request.pre => {
                self.handle_vote_request(config, from, &request, is_new_term, out);
            }
            Message::AppendEntries(append) => self.handle_append_entries(config, from, &append, is_new_term, out),
            Message::InstallSnapshot(part) => self.handle_install_snapshot(config, from, &part, is_new_term, out),
            message => {
                if is_new_term {
                    self.persist_term_and_vote(config, out);
                }
                self.handle_other_message(config, from, message, out);
            }
        }
    }

    /// Handles replies, pre-votes and the messages of the extensions. Drops replies of an earlier term, since what
    /// they say may no longer be true. The exception is a refused pre-vote, see [`Raft::count_vote`].
    fn handle_other_message(&mut self, config: &Config, from: NodeId, message: Message, out: Out<'_>) {
        match message {
            Message::RequestVote(request) => self.handle_pre_vote_request(config, from, &request, out),
            Message::RequestVoteReply { term, granted, pre } => {
                self.count_vote(config, election::Vote { from, term, granted, pre }, out);
            }
            // The sender may have lost its disk since it answered, see `removal`.
            Message::AppendEntriesReply { round, .. } | Message::InstallSnapshotReply { round, .. }
                if self.is_before_rejoin(from, round) => {}
            Message::AppendEntriesReply { term, round, last, result } if term == self.term => {
                // A node rejects a leader of an earlier term without a hint.
                let may_reject_old_term = matches!(result, AppendResult::Mismatch { hint: None, .. });
                if may_reject_old_term {
                    self.report_late_refusal(config, from, round, out);
                }
                self.record_answer(config, from, heartbeat::confirmed_round(config, round, may_reject_old_term), out);
                self.handle_append_result(config, from, result, last, out);
                self.detect_loss(config, from, last, round, out);
                self.track_catch_up(config, from);
            }
            Message::InstallSnapshotReply { term, round, index, received } if term == self.term => {
                // A node rejects a leader of an earlier term by reporting no bytes.
                let may_reject_old_term = received == 0;
                if may_reject_old_term {
                    self.report_late_refusal(config, from, round, out);
                }
                self.record_answer(config, from, heartbeat::confirmed_round(config, round, may_reject_old_term), out);
                self.handle_snapshot_reply(config, from, index, received, out);
                self.track_catch_up(config, from);
            }
            Message::TimeoutNow { term } if term == self.term => self.handle_timeout_now(config, from, out),
            Message::Forward { request, .. } => self.handle_request(config, &request, Some(from), out),
            Message::ReadIndex { request, .. } => self.handle_read_index(config, from, request, out),
            Message::ReadIndexReply { term, request, index } if term == self.term => {
                self.handle_read_index_reply(request, index, out);
            }
            _ => {}
        }
    }

    fn handle_timeout(&mut self, config: &Config, timer: Timer, out: Out<'_>) {
        match timer {
            Timer::Election => self.campaign(config, CampaignReason::Timeout, out),
            Timer::Heartbeat => self.heartbeat(config, out),
            Timer::Retry => self.retry_vote_requests(config, out),
            Timer::Quiet => {
                self.heard_leader_recently = false;
                self.assumes_leader_contact = false;
            }
            Timer::Quorum => self.check_quorum(config, out),
            Timer::Transfer => self.abort_transfer(config, out),
            Timer::LeaseA => self.end_lease(0, out),
            Timer::LeaseB => self.end_lease(1, out),
        }
    }

    fn handle_flushed(&mut self, config: &Config, receipt: Receipt, out: Out<'_>) {
        match receipt {
            // A candidate's vote for itself counts from now on.
            Receipt::TermAndVote(term) => {
                self.count_vote(config, election::Vote { from: self.id, term, granted: true, pre: false }, out);
            }
            Receipt::Entries(last, term) => self.handle_entries_flushed(config, last, term, out),
            // The entries in a snapshot are as durable as the snapshot.
            Receipt::Snapshot(index) => {
                let last_included = index.min(self.log.last_index());
                self.flushed = self.flushed.max(last_included);
            }
        }
    }

    /// Brings a leader in line with options that have just changed.
    fn handle_config_change(&mut self, config: &Config, out: Out<'_>) {
        let Some(leader) = self.as_leader() else { return };
        // The old leases relied on the old options.
        leader.leases = Default::default();
        out.disarm(Timer::LeaseA);
        out.disarm(Timer::LeaseB);
        // `check_quorum` may have been turned on or off.
        out.disarm(Timer::Quorum);
        self.start_quorum_timer(config, out);
        self.compact_if_due(config, out);
    }
}
