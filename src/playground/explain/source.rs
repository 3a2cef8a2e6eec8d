//! What explanations read of a run. Only this file and the record depend on the protocol, so the rest is compiled once.

use crate::check::Gap;
use crate::kv::ShownKeys;
use crate::playground::timeline::{EventData, ObservedRun, RunState};
use crate::playground::view::{DetailedView, View};
use crate::protocol::view::{DescribeMessage, DescribeNote, Description, NodeView, RoleMark, Vocabulary, Window};
use crate::protocol::{Claims, ClusterState, Explanation, Mechanism, Protocol, Topic, node_id};
use crate::rng::Ratio;
use crate::sim::{Cluster, Links, Payload, Step, StepEvent};
use crate::types::{ClientId, MessageId, NodeId, NodeSet, Span, Spread};

/// A link with this loss is no connection.
pub(super) const TOTAL_LOSS: Ratio = Ratio::percent(100);

/// A run at the moment of the question, for any protocol.
pub(crate) trait ExplainSource {
    /// The terms of the protocol.
    fn words(&self) -> Vocabulary;

    /// [`Protocol::ELECTS_BY_VOTES`].
    fn elects_by_votes(&self) -> bool {
        false
    }

    /// [`Protocol::DECIDES_SLOTS_SEPARATELY`].
    fn decides_slots_separately(&self) -> bool {
        false
    }

    /// The state of the cluster. Shows the part of the logs that starts at `from_slot`, or else their ends.
    fn view(&self, from_slot: Option<u64>) -> View;

    /// Adds the details to a view of this run.
    fn with_details(&self, view: View) -> DetailedView {
        DetailedView::without_protocol(view)
    }

    /// The slot of a client's request, with a node that has it: the leader if possible. See [`Protocol::slot_of`].
    fn slot_of(&self, origin: (ClientId, u64)) -> Option<(NodeId, u64)>;

    /// A running node that knows that a slot is committed.
    fn knows_committed(&self, slot: u64) -> Option<NodeId>;

    /// See [`Protocol::explain_uncommitted`].
    fn explain_uncommitted(&self, slot: u64, of: Option<NodeId>) -> Explanation;

    /// See [`Protocol::explain_no_leader`].
    fn explain_no_leader(&self) -> Explanation;

    /// Lets the election timer of a node fire in a copy of the cluster. None if the node has no such timer.
    fn try_election(&self, candidate: NodeId) -> Option<TriedElection>;

    /// The content of a message between nodes that is in flight.
    fn message_content(&self, message: MessageId) -> Option<String>;

    /// See [`Protocol::claims`].
    fn claims(&self, topic: Topic<'_>) -> Claims {
        match topic {
            Topic::Uncommitted(slot, of) => self.explain_uncommitted(slot, of).into(),
            Topic::NoLeader => self.explain_no_leader().into(),
            _ => Claims::default(),
        }
    }

    /// How long a message from one node to another takes, and how long a write of the first one takes.
    fn delays(&self, _from: NodeId, _to: NodeId) -> (Spread, Spread) {
        (Spread::millis(0, 0), Spread::millis(0, 0))
    }

    /// The highest [`Protocol::longest_timeout`] of any node.
    fn longest_timeout(&self) -> Option<Span> {
        None
    }

    /// The [`Protocol::unchecked_reads`] of the cluster, or else of one of its nodes.
    fn unchecked_reads(&self) -> Option<Mechanism> {
        None
    }

    /// What the run does not check.
    fn gaps(&self) -> &[Gap] {
        &[]
    }

    /// A copy in which steps can be tried.
    fn fork(&self) -> Option<Box<dyn Trial>> {
        None
    }
}

/// A copy of a run in which no time passes.
pub(crate) trait Trial: RunState + ExplainSource {
    /// A running node, without its log and its store.
    fn node(&self, id: NodeId) -> Option<NodeView>;

    /// The next step if all disks are fast and all messages arrive in order.
    fn next_step(&self) -> Option<Step>;

    /// What nodes refused in the last step.
    fn refusals(&self) -> Vec<(NodeId, Description)>;
}

/// How an election in a copy of the cluster went.
#[derive(Default)]
pub(crate) struct TriedElection {
    pub(super) wins: bool,
    /// The number of the epoch that the candidate is in.
    pub(super) epoch: u64,
    /// The nodes that supported the candidate.
    pub(super) supporters: NodeSet,
    /// The voters that did not answer.
    pub(super) silent: NodeSet,
    /// A node that became leader in the meantime, in an election that had begun before.
    pub(super) rival: Option<NodeId>,
    /// What each other node answered last to refuse its support, and its state then.
    pub(super) refusals: Vec<RefusedSupport>,
}

/// A node's refusal to support the candidate in a tried election.
pub(super) struct RefusedSupport {
    pub node: NodeId,
    pub description: Description,
    pub data: EventData,
    /// The state of that node in the copy, right after it refused.
    pub state: NodeView,
}

/// The highest number of steps without a timeout. It only matters for a protocol that never stops sending.
pub(super) const MAX_STEPS: u32 = 2_000;

impl TriedElection {
    /// Fires the candidate's election timer in a copy of the run, and delivers all messages until it has won or none
    /// are left. Returns `None` if it has no such timer running.
    #[inline(never)]
    fn of(run: &dyn ExplainSource, candidate: NodeId) -> Option<TriedElection> {
        let mut trial = run.fork()?;
        trial.apply(&Step::Timeout(candidate, run.words().main_timer?)).ok()?;
        let mut election = TriedElection::default();
        election.observe(&*trial, candidate, None);
        for _ in 0..MAX_STEPS {
            if election.wins {
                break;
            }
            let Some(step) = trial.next_step() else { break };
            trial.apply(&step).ok()?;
            election.observe(&*trial, candidate, Some(&step));
        }

        let before = run.view(None).nodes;
        let after = trial.view(None).nodes;
        let new_leader = before.iter().zip(&after).find(|(before, after)| after.is_leader() && !before.is_leader());
        election.rival = new_leader.map(|(card, _)| card.id);
        Some(election)
    }

    /// Updates the votes and refusals after `trial` has taken `step`. Does nothing once the candidate has won.
    pub(super) fn observe(&mut self, trial: &dyn Trial, candidate: NodeId, step: Option<&Step>) {
        if self.wins {
            return;
        }
        let delivered = match step {
            Some(Step::Deliver(id)) => Some(*id),
            _ => None,
        };
        let sender = delivered.and_then(|id| id.from.node());
        if sender == Some(candidate) {
            self.record_refusals(trial);
        }

        // A message to another process cannot change the candidate, but any other step might.
        let went_elsewhere = delivered.is_some_and(|id| id.to.node() != Some(candidate));
        if went_elsewhere {
            return;
        }
        let Some(state) = trial.node(candidate) else { return };
        self.wins = state.mark == RoleMark::Crown;
        self.epoch = state.epoch.map_or(0, |epoch| epoch.number);
        if let Some(tally) = state.tally {
            self.supporters = tally.granted.and(tally.voters);
            self.silent = tally.voters.minus(tally.granted).minus(tally.refused);
        } else if self.wins && trial.words().has_elections() {
            // After the deciding vote, which can be its own, the candidate has no tally. It has been its own if the
            // sender is no voter, such as a leader that has removed itself and hands over.
            let is_voter = |id: &NodeId| state.quorums.is_empty() || state.quorums.iter().any(|it| it.contains(*id));
            self.supporters.insert(sender.filter(is_voter).unwrap_or(candidate));
        }
    }

    /// Keeps the refusals of support in the last step, each in place of the same node's earlier one.
    fn record_refusals(&mut self, trial: &dyn Trial) {
        for (node, description) in trial.refusals() {
            let (kind, values, _) = description.write(&node_id);
            let data = EventData::decode(kind, &values);
            // Raft and Multi-Paxos also refuse requests and entries. In other protocols, all events are notes.
            if !matches!(data, EventData::VoteRefused { .. } | EventData::BallotRejected { .. } | EventData::Note) {
                continue;
            }
            self.refusals.retain(|earlier| earlier.node != node);
            if let Some(state) = trial.node(node) {
                self.refusals.push(RefusedSupport { node, description, data, state });
            }
        }
    }
}

impl<P: Protocol> ExplainSource for ObservedRun<P> {
    fn elects_by_votes(&self) -> bool {
        P::ELECTS_BY_VOTES
    }

    fn decides_slots_separately(&self) -> bool {
        P::DECIDES_SLOTS_SEPARATELY
    }

    fn words(&self) -> Vocabulary {
        P::VOCABULARY
    }

    fn view(&self, from_slot: Option<u64>) -> View {
        View::of(self, from_slot, true)
    }

    fn with_details(&self, view: View) -> DetailedView {
        DetailedView::new(self, view)
    }

    fn slot_of(&self, origin: (ClientId, u64)) -> Option<(NodeId, u64)> {
        let nodes = self.cluster().states().iter().zip(NodeId::all(self.cluster().count()));
        let slots = nodes.filter_map(|(node, id)| {
            let node = node.as_ref()?;
            Some((node.is_leader(), node.epoch(), node.slot_of(origin)?, id))
        });
        // Prefers a leader, then the latest epoch.
        slots.max().map(|(_, _, slot, id)| (id, slot))
    }

    fn knows_committed(&self, slot: u64) -> Option<NodeId> {
        let mut nodes = self.cluster().states().iter().zip(NodeId::all(self.cluster().count()));
        let knows = |node: &Option<P>| node.as_ref().is_some_and(|node| node.committed() >= slot);
        nodes.find(|(node, _)| knows(node)).map(|(_, id)| id)
    }

    fn explain_uncommitted(&self, slot: u64, of: Option<NodeId>) -> Explanation {
        self.claims(Topic::Uncommitted(slot, of)).write(&|id| P::node_name(self.cluster().config(), id))
    }

    fn explain_no_leader(&self) -> Explanation {
        self.claims(Topic::NoLeader).write(&|id| P::node_name(self.cluster().config(), id))
    }

    fn try_election(&self, candidate: NodeId) -> Option<TriedElection> {
        TriedElection::of(self, candidate)
    }

    fn message_content(&self, message: MessageId) -> Option<String> {
        let Payload::Protocol(message) = &self.cluster().network().flight(message)?.payload else { return None };
        let facts: Vec<String> =
            message.view().facts.iter().map(|fact| format!("{} {}", fact.name, fact.value)).collect();
        Some(facts.join(", "))
    }

    #[inline(never)]
    fn claims(&self, topic: Topic<'_>) -> Claims {
        let cluster = self.cluster();
        let responds =
            |id: NodeId| cluster.states().get(id.index()).is_some_and(Option::is_some) && !cluster.host(id).paused;
        let links = &cluster.network().links;
        let is_open = |from: NodeId, to: NodeId| {
            if from == to {
                return true;
            }
            let link = links.get(from.into(), to.into());
            !link.cut && link.rules.unwrap_or(links.ordinary).loss != TOTAL_LOSS
        };
        let state = ClusterState {
            // Nodes can have options of their own, so use those of the node that the topic is about.
            config: match topic {
                Topic::Uncommitted(_, of) => config_of_leader(cluster, of),
                Topic::Rule(Mechanism::KeepsLead | Mechanism::ReadIndex) => config_of_leader(cluster, None),
                Topic::Busy(node) => cluster.config_of(node),
                // There is no single timeout to compare with.
                Topic::Timing(..) if !cluster.nodes_with_own_config().is_empty() => return Claims::default(),
                _ => cluster.config(),
            },
            nodes: cluster.states(),
            disks: NodeId::all(cluster.count()).map(|id| cluster.host(id).disk.durable()).collect(),
            connected: &|a, b| responds(a) && responds(b) && is_open(a, b) && is_open(b, a),
        };
        P::claims(&state, topic)
    }

    fn delays(&self, from: NodeId, to: NodeId) -> (Spread, Spread) {
        let links = &self.cluster().network().links;
        let rules = links.get(from.into(), to.into()).rules.unwrap_or(links.ordinary);
        (rules.latency, self.cluster().host(from).disk.flush_time)
    }

    fn longest_timeout(&self) -> Option<Span> {
        let cluster = self.cluster();
        NodeId::all(cluster.count()).filter_map(|id| P::longest_timeout(cluster.config_of(id))).max()
    }

    fn unchecked_reads(&self) -> Option<Mechanism> {
        self.cluster().configs().find_map(P::unchecked_reads)
    }

    fn gaps(&self) -> &[Gap] {
        ObservedRun::gaps(self)
    }

    fn fork(&self) -> Option<Box<dyn Trial>> {
        let mut copy = self.snapshot();
        copy.mute_events(true);
        Some(Box::new(copy))
    }
}

impl<P: Protocol> Trial for ObservedRun<P> {
    fn node(&self, id: NodeId) -> Option<NodeView> {
        let node = self.cluster().states().get(id.index())?.as_ref()?;
        Some(node.observe_keys(self.cluster().config_of(id), Window { from: 1, count: 0 }, ShownKeys::None))
    }

    fn next_step(&self) -> Option<Step> {
        let cluster = self.cluster();
        let is_writing = |id: &NodeId| !cluster.host(*id).paused && cluster.host(*id).disk.unflushed() > 0;
        let writing = NodeId::all(cluster.count()).find(is_writing).map(Step::Flush);
        writing.or_else(|| cluster.delivery_steps(Links::All).into_iter().next())
    }

    fn refusals(&self) -> Vec<(NodeId, Description)> {
        let mut refusals = Vec::new();
        for event in self.cluster().events() {
            if let StepEvent::Noted(node, note) = event
                && note.is_refusal()
            {
                refusals.push((*node, note.describe_with_kind().reworded(self.cluster().last_remark())));
            }
        }
        refusals
    }
}

/// The configuration of the node `of` if it leads, else of the latest leader, else of the cluster.
fn config_of_leader<P: Protocol>(cluster: &Cluster<P>, of: Option<NodeId>) -> &P::Config {
    let rank = |id: &NodeId| {
        let leader = cluster.states()[id.index()].as_ref().filter(|node| node.is_leader());
        leader.map(|node| (of == Some(*id), node.epoch()))
    };
    let leader = NodeId::all(cluster.count()).max_by_key(rank).filter(|id| rank(id).is_some());
    leader.map_or(cluster.config(), |id| cluster.config_of(id))
}
