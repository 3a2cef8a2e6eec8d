//! Converts a run of Raft into a trace for its official TLA+ specification, `raft.tla`
//! (<https://github.com/ongardie/raft.tla>). Each line stands for one action of the specification, or for a few in a
//! row; `docs/scenarios/reference.md` lists them.
//!
//! The specification has no disks: a node keeps its variables when it crashes. So a node's actions get their lines only
//! when all its writes up to then are durable. No other node can see them earlier, because messages wait for the disk
//! as well. Actions that a crash undoes get no line, and the message that caused them counts as lost.
//!
//! One input causes some transitions of a node, and then some messages. A crash and the restart after it are one
//! action, [`Event::Restart`]. Its line comes at the restart.

mod line;
mod values;

pub(crate) use line::{Action, Event, Line, Message, State};

use std::collections::{BTreeMap, VecDeque};

use crate::protocol::Protocol;
use crate::protocol::view::Window;
use crate::raft::{self, Note, Raft, VoteRefusal, Write};
use crate::sim::{Cluster, DiskOp, Payload, Refused, SimEvent, Step, StepEvent};
use crate::types::{LogIndex, NodeId, NodeSet, Process, Term};
use values::Values;

/// The deviations from `raft.tla` that a checker of the trace must allow. An AppendEntries can carry any number of
/// entries and start where the leader believes that the follower's log ends. An old message never decreases an index.
const DEVIATIONS: &[&str] = &["anyprev", "monotonic"];

/// The trace of a run of Raft.
#[derive(Clone, Debug, Default)]
pub struct TlaTrace {
    /// The lines since [`TlaTrace::take_lines`].
    lines: Vec<Line>,
    /// How many steps were recorded; none before the start.
    steps: Option<u64>,
    /// For each node, the actions that wait for its disk.
    nodes: Vec<PendingNode>,
    values: Values,
}

/// A node's actions that are not durable yet.
#[derive(Clone, Debug, Default)]
struct PendingNode {
    /// How many writes the node has started since the start of the run.
    writes: u64,
    /// The actions, grouped by the input that caused them, in order.
    pending: VecDeque<ActionGroup>,
    /// The state in the last line that has one, without its log.
    last_state: Option<State>,
    /// The digest of the log in that line.
    last_log: u64,
    /// The term in which the node lost an election. The implementation then waits as a follower; the specification
    /// still calls it a candidate.
    lost_election_in: Option<Term>,
}

/// The actions of a node for one input.
#[derive(Clone, Debug)]
struct ActionGroup {
    /// How many of the node's writes must be durable before the actions get their lines.
    after_writes: u64,
    actions: Vec<Action>,
    /// The digest of the node's log afterwards.
    log: u64,
}

/// The actions of one step.
#[derive(Default)]
struct StepActions {
    nodes: BTreeMap<NodeId, NodeActions>,
    duplicated: Vec<Action>,
    lost: Vec<Action>,
}

/// What one node does in a step. In the trace all its transitions come before the messages that it sent.
#[derive(Default)]
struct NodeActions {
    transitions: Vec<Action>,
    sent: Vec<Action>,
}

impl StepActions {
    fn add_transition(&mut self, action: Action) {
        self.nodes.entry(action.node.expect("an action of a node")).or_default().transitions.push(action);
    }

    fn add_sent(&mut self, from: NodeId, message: Message) {
        let action = Action { message: Some(message), ..node_action(Event::Send, from) };
        self.nodes.entry(from).or_default().sent.push(action);
    }

    fn add_lost(&mut self, message: Message) {
        self.lost.push(network_action(Event::Drop, message));
    }
}

impl TlaTrace {
    /// Returns the lines since the last call.
    pub fn take_lines(&mut self) -> Vec<Line> {
        std::mem::take(&mut self.lines)
    }

    /// Adds the last step. Does nothing if it was added already.
    ///
    /// # Errors
    ///
    /// If the cluster does not start as the specification says, or the specification has no such action.
    ///
    /// # Panics
    ///
    /// If the run is not recorded since its start, or a step was skipped.
    pub fn record_step(&mut self, cluster: &Cluster<Raft>) -> Result<(), Refused> {
        assert!(cluster.is_recorded(), "a trace needs a recorded run");
        let Some(steps) = self.steps else { return self.start(cluster) };
        if steps == cluster.steps() {
            return Ok(());
        }
        assert_eq!(steps + 1, cluster.steps(), "a trace needs every step");
        self.steps = Some(cluster.steps());
        if let Some(what) = first_unmodeled_event(cluster) {
            return Err(Refused(format!("{what}, which raft.tla does not model")));
        }

        let StepActions { nodes, duplicated, lost } = self.actions_of_last_step(cluster);
        // Earlier actions that this step has made durable go first, so that only those behind a write stay pending.
        self.write_durable(cluster);
        for (node, NodeActions { transitions, sent }) in nodes {
            match transitions.as_slice() {
                [Action { event: Event::Commit, .. }] if !self.nodes[node.index()].pending.is_empty() => {
                    self.commit_before_pending(node, variables(cluster, node).commit);
                }
                _ => self.add_pending(cluster, node, transitions, sent),
            }
        }
        self.write_durable(cluster);
        self.lines.extend(duplicated.into_iter().chain(lost).map(Line::Action));
        Ok(())
    }

    /// Writes the header. The cluster must start in the `Init` state of the specification; only the first term can
    /// differ.
    fn start(&mut self, cluster: &Cluster<Raft>) -> Result<(), Refused> {
        assert_eq!(cluster.steps(), 0, "a trace starts at the start of the run");
        if cluster.config().async_writes {
            return Err(Refused("raft.tla does not model asynchronous writes: set `async_writes = false`".into()));
        }
        let term = variables(cluster, NodeId(1)).term;
        for node in NodeId::all(cluster.count()) {
            let state = variables(cluster, node);
            let other = match (state.log.last_index(), state.vote) {
                (LogIndex::ZERO, None) if !has_all_as_voters(cluster, node) => {
                    "with a different membership".to_string()
                }
                (LogIndex::ZERO, None) if state.term == term => continue,
                (LogIndex::ZERO, None) => format!("in term {} while n1 starts in term {term}", state.term),
                (LogIndex::ZERO, Some(vote)) => format!("with a vote for {vote}"),
                _ => "with entries in its log".to_string(),
            };
            let init = "in raft.tla all nodes start in the same term, without votes or entries";
            return Err(Refused(format!("{node} starts {other}, which raft.tla cannot express: {init}")));
        }
        let nodes: Vec<NodeId> = NodeId::all(cluster.count()).collect();
        self.nodes = vec![PendingNode::default(); nodes.len()];
        self.lines.push(Line::Start { nodes, term: term.0, allow: DEVIATIONS });
        self.steps = Some(0);
        Ok(())
    }

    /// Converts the events of the last step into actions. Also counts each node's writes, and discards the pending
    /// actions of a node that has crashed.
    fn actions_of_last_step(&mut self, cluster: &Cluster<Raft>) -> StepActions {
        let mut actions = StepActions::default();
        for event in cluster.events() {
            match event {
                StepEvent::Persisted(node, write) => {
                    self.nodes[node.index()].writes += 1;
                    if leads(cluster, *node) {
                        self.add_proposals(*node, write, &mut actions);
                    }
                }
                StepEvent::Noted(node, note) => self.add_note(*node, note, &mut actions),
                StepEvent::Outgoing { from, to, message } => {
                    if let Some(message) = self.message(*from, *to, message) {
                        actions.add_sent(*from, message);
                    }
                }
                StepEvent::Delivered(flight) => {
                    if let Some(message) = self.message_of(flight)
                        && let Process::Node(node) = flight.id.to
                    {
                        actions.add_transition(Action { message: Some(message), ..node_action(Event::Recv, node) });
                    }
                }
                StepEvent::Lost(flight, _) => {
                    if let Some(message) = self.message_of(flight) {
                        actions.add_lost(message);
                    }
                }
                StepEvent::Sim(SimEvent::Duplicated { copy, .. }) => {
                    let flight = cluster.network().flights().find(|flight| flight.id == *copy);
                    if let Some(message) = flight.and_then(|flight| self.message_of(flight)) {
                        actions.duplicated.push(network_action(Event::Dup, message));
                    }
                }
                StepEvent::Sim(SimEvent::Crashed(node, _)) => self.undo_pending(*node, &mut actions),
                StepEvent::Sim(SimEvent::Restarted(node)) => {
                    // In the specification, too, a restarted node is a follower.
                    self.nodes[node.index()].lost_election_in = None;
                    actions.add_transition(node_action(Event::Restart, *node));
                }
                StepEvent::Sim(_) => {}
            }
        }
        actions
    }

    /// Adds a proposal for each entry in a leader's write, since a leader writes only the entries that it proposes.
    fn add_proposals(&mut self, leader: NodeId, write: &Write, actions: &mut StepActions) {
        let Write::Entries { after, entries, .. } = write else { return };
        for (index, entry) in (after.0 + 1..).zip(entries.iter()) {
            let value = Some(self.values.propose(index, entry));
            actions.add_transition(Action { value, ..node_action(Event::Propose, leader) });
        }
    }

    /// Adds the transition that a note reports, if any, and keeps [`PendingNode::lost_election_in`] up to date.
    fn add_note(&mut self, node: NodeId, note: &Note, actions: &mut StepActions) {
        match note {
            Note::ElectionStarted { .. } => actions.add_transition(node_action(Event::Timeout, node)),
            Note::Elected { .. } => actions.add_transition(node_action(Event::Leader, node)),
            // A follower commits as a part of receiving a message, which is an action already.
            Note::Committed { led: true, .. } => actions.add_transition(node_action(Event::Commit, node)),
            Note::ElectionLost { term, pre: false } => self.nodes[node.index()].lost_election_in = Some(*term),
            Note::LeaderRecognized { .. } => self.nodes[node.index()].lost_election_in = None,
            _ => {}
        }
    }

    /// Discards the actions of a crashed node that were not durable. The messages that caused them count as lost.
    fn undo_pending(&mut self, node: NodeId, actions: &mut StepActions) {
        for action in self.nodes[node.index()].pending.drain(..).flat_map(|group| group.actions) {
            if action.event == Event::Recv
                && let Some(message) = action.message
            {
                actions.add_lost(message);
            }
        }
    }

    /// Queues the actions of a node until its writes are durable. The last transition gets the node's state.
    fn add_pending(&mut self, cluster: &Cluster<Raft>, node: NodeId, mut transitions: Vec<Action>, sent: Vec<Action>) {
        let pending_node = &self.nodes[node.index()];
        let before = pending_node.pending.back().map_or(pending_node.last_log, |group| group.log);
        let variables = variables(cluster, node);
        let (mut state, log) = self.state(&variables, before);
        if pending_node.lost_election_in == Some(variables.term) && state.role == "Follower" {
            state.role = "Candidate";
        }
        if let Some(last) = transitions.last_mut() {
            last.state = Some(state);
        }
        let pending_node = &mut self.nodes[node.index()];
        // Without a transition no line shows the log, so the next state must still be compared with the earlier one.
        let log = if transitions.is_empty() { before } else { log };
        transitions.extend(sent);
        pending_node.pending.push_back(ActionGroup { after_writes: pending_node.writes, actions: transitions, log });
    }

    /// Adds a commit that a flush alone caused, in a node that is its own majority. The commit includes only durable
    /// entries, but the specification would also count the pending proposals. So it gets its line before them.
    fn commit_before_pending(&mut self, node: NodeId, to: LogIndex) {
        let pending_node = &mut self.nodes[node.index()];
        let pending_actions = pending_node.pending.iter_mut().flat_map(|group| &mut group.actions);
        for state in pending_actions.filter_map(|action| action.state.as_mut()) {
            state.commit = to.0;
        }
        let state = pending_node.last_state.clone().map(|last| State { commit: to.0, ..last });
        let actions = vec![Action { state, ..node_action(Event::Commit, node) }];
        pending_node.pending.push_front(ActionGroup { after_writes: 0, actions, log: pending_node.last_log });
    }

    /// Writes the lines of actions that are durable now.
    fn write_durable(&mut self, cluster: &Cluster<Raft>) {
        for (pending_node, node) in self.nodes.iter_mut().zip(NodeId::all(cluster.count())) {
            let durable = pending_node.writes - cluster.host(node).disk.unflushed() as u64;
            let count = pending_node.pending.iter().take_while(|group| group.after_writes <= durable).count();
            for group in pending_node.pending.drain(..count) {
                pending_node.last_log = group.log;
                if let Some(state) = group.actions.iter().rev().find_map(|action| action.state.as_ref()) {
                    pending_node.last_state = Some(State { log: None, ..state.clone() });
                }
                self.lines.extend(group.actions.into_iter().map(Line::Action));
            }
        }
    }

    /// The state of a node, and the digest of its log. The state includes the log only if its digest is not `before`.
    fn state(&self, node: &raft::TlaVariables<'_>, before: u64) -> (State, u64) {
        let last = node.log.last_index();
        let digest = node.log.digest_at(last).unwrap_or_default();
        let entries = || {
            let all = (1..=last.0).filter_map(|index| node.log.get(LogIndex(index)));
            self.values.entries(LogIndex::ZERO, all)
        };
        let is_leader = !node.matched.is_empty();
        let matched = || (1..).map(NodeId).zip(node.matched.iter().map(|index| index.0)).collect();
        let state = State {
            term: node.term.0,
            role: node.state,
            vote: node.vote.map_or("none".to_string(), |vote| vote.to_string()),
            commit: node.commit.0,
            len: last.0,
            last_term: node.log.last_term().0,
            matched: is_leader.then(matched),
            log: (digest != before).then(entries),
        };
        (state, digest)
    }

    /// The message in a flight; none if a client sent or receives it.
    fn message_of(&self, flight: &crate::sim::Flight<raft::Message>) -> Option<Message> {
        match (&flight.payload, flight.id.from, flight.id.to) {
            (Payload::Protocol(message), Process::Node(from), Process::Node(to)) => self.message(from, to, message),
            _ => None,
        }
    }

    /// Converts a message; none if the specification does not have it.
    fn message(&self, from: NodeId, to: NodeId, message: &raft::Message) -> Option<Message> {
        let Term(term) = message.term();
        Some(match message {
            raft::Message::RequestVote(ask) if !ask.pre => {
                let last_index = ask.last_index.0;
                let last_term = ask.last_term.0;
                Message::RequestVote { from, to, term, last_index, last_term }
            }
            raft::Message::RequestVoteReply { granted, pre: false, .. } => {
                Message::RequestVoteReply { from, to, term, granted: *granted }
            }
            raft::Message::AppendEntries(append) => {
                let entries = self.values.entries(append.prev_index, append.entries.iter());
                let prev_index = append.prev_index.0;
                let prev_term = append.prev_term.0;
                // Here the receiver limits the commit index to the entries that it has. In the specification the sender
                // does.
                let commit = append.commit.0.min(prev_index + entries.len() as u64);
                Message::AppendEntries { from, to, term, prev_index, prev_term, entries, commit }
            }
            raft::Message::AppendEntriesReply { result, .. } => {
                let (success, matched) = match result {
                    raft::AppendResult::Matched(index) => (true, index.0),
                    raft::AppendResult::Mismatch { .. } => (false, 0),
                };
                Message::AppendEntriesReply { from, to, term, success, matched }
            }
            _ => return None,
        })
    }
}

/// Something in the last step that the specification does not have, as a sentence without a period.
fn first_unmodeled_event(cluster: &Cluster<Raft>) -> Option<String> {
    if let Some(what) = cluster.events().iter().find_map(not_in_specification) {
        return Some(what);
    }
    let node = learned_from_pre_vote(cluster)?;
    Some(format!("{node} learns a term from a pre-vote response"))
}

/// The node that adopted a later term because its pre-vote was refused.
fn learned_from_pre_vote(cluster: &Cluster<Raft>) -> Option<NodeId> {
    let is_refused = |event: &StepEvent<Raft>| match event {
        StepEvent::Delivered(flight) => matches!(
            flight.payload,
            Payload::Protocol(raft::Message::RequestVoteReply { pre: true, granted: false, .. })
        ),
        _ => false,
    };
    let writes_term = |event: &StepEvent<Raft>| match event {
        StepEvent::Persisted(node, Write::TermAndVote { .. }) => Some(*node),
        _ => None,
    };
    let events = cluster.events();
    if events.iter().any(is_refused) { events.iter().find_map(writes_term) } else { None }
}

/// An event that the specification does not have, as a sentence without a full stop.
fn not_in_specification(event: &StepEvent<Raft>) -> Option<String> {
    let changes_members = |entries: &[raft::Entry]| entries.iter().any(|entry| entry.members().is_some());
    match event {
        StepEvent::Persisted(node, Write::Compact { .. } | Write::Install { .. }) => {
            Some(format!("{node} takes a snapshot"))
        }
        StepEvent::Persisted(node, Write::Entries { entries, .. }) if changes_members(entries) => {
            Some(format!("{node} makes a membership change"))
        }
        StepEvent::Noted(
            node,
            Note::VoteRefused { why: VoteRefusal::LeaderHeard | VoteRefusal::IsLeader, pre: false, .. },
        ) => Some(format!("{node} ignores a vote request")),
        StepEvent::Noted(node, Note::VoteRefused { why: VoteRefusal::LowerPriority { .. }, pre: false, .. }) => {
            Some(format!("{node} denies its vote to a lower-priority node"))
        }
        StepEvent::Sim(SimEvent::Started(node)) => Some(format!("{node} is a new node")),
        StepEvent::Noted(node, Note::QuorumLost { .. }) => Some(format!("{node} steps down in its own term")),
        StepEvent::Sim(SimEvent::Torn(node, _)) => Some(format!("{node} crashes during a write")),
        StepEvent::Sim(SimEvent::DiskChanged(node, DiskOp::Wipe | DiskOp::Restore, ..)) => {
            Some(format!("{node} loses data from its disk"))
        }
        StepEvent::Sim(SimEvent::EnvironmentChanged(Step::Set(name, value) | Step::SetOn(_, name, value)))
            if &**name == "async_writes" =>
        {
            Some(format!("`async_writes` becomes {value}"))
        }
        _ => None,
    }
}

fn variables(cluster: &Cluster<Raft>, node: NodeId) -> raft::TlaVariables<'_> {
    let state = cluster.states()[node.index()].as_ref();
    state.expect("a node with an action is up").tla_variables()
}

fn has_all_as_voters(cluster: &Cluster<Raft>, node: NodeId) -> bool {
    let view =
        cluster.state_after_restart(node).map(|state| state.observe(cluster.config(), Window { from: 1, count: 0 }));
    view.is_some_and(|view| view.quorums == [NodeSet::first(cluster.count())])
}

/// Only a leader has a `matchIndex`.
fn leads(cluster: &Cluster<Raft>, node: NodeId) -> bool {
    !variables(cluster, node).matched.is_empty()
}

fn node_action(event: Event, node: NodeId) -> Action {
    Action { event, node: Some(node), message: None, value: None, state: None }
}

fn network_action(event: Event, message: Message) -> Action {
    Action { event, node: None, message: Some(message), value: None, state: None }
}
