//! A copy of a cluster to experiment with. Only this file depends on the protocol, so the rest is compiled once.

use crate::check::CheckedCluster;
use crate::kv::ShownKeys;
use crate::playground::explain::source::TOTAL_LOSS;
use crate::playground::explain::subject::EntryName;
use crate::playground::timeline::ObservedRun;
use crate::playground::view::OptionCard;
use crate::protocol::view::{DescribeMessage, NodeView, Quorum, Window};
use crate::protocol::{Breach, Bug, NO_BUG, Protocol, TimerName};
use crate::rng::Ratio;
use crate::sim::{Client, Drift, LinkTable, Roles, Step};
use crate::types::{MessageId, NodeId, NodeSet, Process, Span, Spread, Time};

/// A checked cluster without an event log, which makes it several times faster than a run of the timeline.
pub(crate) trait ExperimentCluster {
    fn fork(&self) -> Box<dyn ExperimentCluster>;
    fn now(&self) -> Time;
    fn steps(&self) -> u64;
    /// Takes the next step of the schedule. Returns false if none is due by `until`.
    fn step_until(&mut self, until: Time) -> bool;
    /// Takes a step. Returns false if it is not possible.
    fn take(&mut self, step: &Step) -> bool;
    /// Whether a guarantee has been broken since this copy was made from the run.
    fn is_broken(&self) -> bool;
    fn node_count(&self) -> u8;
    fn machine(&self, id: NodeId) -> Machine;
    /// A running node, without its log and its store. It takes several times as long as a step.
    fn view(&self, id: NodeId) -> Option<NodeView>;
    /// Whether the last step may have changed a node.
    fn has_changed(&self, node: NodeId) -> bool;
    /// The entry that a running node has in a slot.
    fn entry_in(&self, id: NodeId, slot: u64) -> Option<EntryName>;
    /// What a decision of a running node needs.
    fn quorums(&self, id: NodeId) -> Vec<Quorum>;
    fn links(&self) -> &LinkTable;
    /// The messages that have not arrived, each with its kind.
    fn messages(&self) -> Vec<(MessageId, &'static str)>;
    fn clients(&self) -> &[Client];
    fn options(&self) -> Vec<OptionCard>;
    /// The value of an option on a node. `None` if the node has no configuration of its own.
    fn option_on(&self, id: NodeId, name: &str) -> Option<String>;
    /// The names of the injected bugs.
    fn bug(&self) -> Option<String>;
    /// See [`Protocol::bugs`].
    fn bug_catalog(&self) -> &'static [Bug];
    /// The first breach since the last call. The first call only starts to watch for them.
    fn take_breach(&mut self) -> Option<Breach>;
    /// See [`Protocol::drift_bound`].
    fn drift_bound(&self) -> Option<Ratio>;
}

impl dyn ExperimentCluster + '_ {
    pub(super) fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        NodeId::all(self.node_count())
    }

    /// A node of the run can be missing here, if a replay has skipped the step that starts it.
    pub(super) fn has_node(&self, node: NodeId) -> bool {
        node.0 <= self.node_count()
    }

    /// The leader of the latest epoch, even if it is paused.
    pub(super) fn leader(&self) -> Option<Leader> {
        self.nodes().filter_map(|node| Some(Leader { epoch: self.machine(node).leads?, node })).max()
    }

    /// The nodes that `leader` and `follower` stand for in a step.
    pub(super) fn roles(&self) -> Roles {
        let follower = self.nodes().find(|id| self.view(*id).is_some_and(|view| view.role == "follower"));
        Roles { leader: self.leader().map(|leader| leader.node), follower }
    }

    /// Whether a node can exchange messages with a majority of its voters. True if the protocol reports none.
    pub(super) fn reaches_majority(&self, node: NodeId) -> bool {
        let partners = self.partners(node);
        self.quorums(node).iter().all(|quorum| quorum.is_met_by(partners))
    }

    /// The running nodes with which a node can exchange messages. That includes itself, if it runs.
    pub(super) fn partners(&self, node: NodeId) -> NodeSet {
        let is_open = |from: NodeId, to: NodeId| {
            let link = self.links().get(from.into(), to.into());
            let loses_everything = link.rules.unwrap_or(self.links().ordinary).loss == TOTAL_LOSS;
            from == to || (!link.cut && !loses_everything)
        };
        let is_partner = |&other: &NodeId| {
            let machine = self.machine(other);
            machine.up && !machine.paused && is_open(node, other) && is_open(other, node)
        };
        self.nodes().filter(is_partner).collect()
    }

    /// Whether a node leads without reaching a majority.
    pub(super) fn leads_without_majority(&self, node: NodeId) -> bool {
        self.has_node(node) && self.machine(node).leads.is_some() && !self.reaches_majority(node)
    }

    pub(super) fn is_cut(&self, from: Process, to: Process) -> bool {
        let links = self.links();
        // A node that a skipped step would have started has no links.
        let exists = |end: Process| links.processes().any(|process| process == end);
        exists(from) && exists(to) && links.get(from, to).cut
    }
}

/// A node that leads. Two leaders of Multi-Paxos can be in the same round; then the higher node has the higher ballot.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Leader {
    pub epoch: u64,
    pub node: NodeId,
}

/// What experiments need to know about a node and its machine.
pub(crate) struct Machine {
    pub up: bool,
    pub paused: bool,
    /// Its epoch, if it leads.
    pub leads: Option<u64>,
    pub committed: u64,
    /// How long its main timer runs in all; zero if that does not run.
    pub timeout: Span,
    pub disk: Spread,
    pub drift: Drift,
    pub takes_requests: bool,
}

impl<P: Protocol> ObservedRun<P> {
    pub(crate) fn experiment_cluster(&self) -> Box<dyn ExperimentCluster> {
        let (mut cluster, checker) = self.fork_cluster();
        cluster.skip_unchecked_events();
        Box::new(CheckedCluster::resume(cluster, checker))
    }
}

impl<P: Protocol> ExperimentCluster for CheckedCluster<P> {
    fn fork(&self) -> Box<dyn ExperimentCluster> {
        Box::new(CheckedCluster::fork(self))
    }

    fn now(&self) -> Time {
        self.cluster.now()
    }

    fn steps(&self) -> u64 {
        self.cluster.steps()
    }

    fn step_until(&mut self, until: Time) -> bool {
        CheckedCluster::step_until(self, until)
    }

    fn take(&mut self, step: &Step) -> bool {
        match step {
            // The checks have seen the last step already.
            Step::Until(_) => self.cluster.apply(step).is_ok(),
            _ => self.apply(step).is_ok(),
        }
    }

    fn is_broken(&self) -> bool {
        !self.violations.is_empty()
    }

    fn node_count(&self) -> u8 {
        self.cluster.count()
    }

    fn machine(&self, id: NodeId) -> Machine {
        let host = self.cluster.host(id);
        let state = self.cluster.states()[id.index()].as_ref();
        let main_timer = P::VOCABULARY.main_timer.and_then(P::Timer::find);
        let timer = main_timer.and_then(|timer| host.timers.get(timer));
        Machine {
            up: state.is_some(),
            paused: host.paused,
            leads: state.filter(|state| state.is_leader()).map(P::epoch),
            committed: state.map_or(0, P::committed),
            timeout: timer.map_or(Span::ZERO, |timer| timer.due.since(timer.started)),
            disk: host.disk.flush_time,
            drift: host.timers.drift,
            takes_requests: self.cluster.client_endpoints().contains(&id),
        }
    }

    fn has_changed(&self, node: NodeId) -> bool {
        self.cluster.changed_nodes().contains(node)
    }

    fn view(&self, id: NodeId) -> Option<NodeView> {
        let state = self.cluster.states()[id.index()].as_ref()?;
        Some(state.observe_keys(self.cluster.config_of(id), Window { from: 1, count: 0 }, ShownKeys::None))
    }

    fn entry_in(&self, id: NodeId, slot: u64) -> Option<EntryName> {
        let state = self.cluster.states()[id.index()].as_ref()?;
        let view = state.observe_keys(self.cluster.config_of(id), Window { from: slot, count: 1 }, ShownKeys::None);
        view.slots.first().map(EntryName::of)
    }

    fn quorums(&self, id: NodeId) -> Vec<Quorum> {
        let groups = self.view(id).map(|view| view.quorums).unwrap_or_default();
        P::required_quorums(self.cluster.config_of(id), &groups)
    }

    fn links(&self) -> &LinkTable {
        &self.cluster.network().links
    }

    fn messages(&self) -> Vec<(MessageId, &'static str)> {
        self.cluster.pending_messages().map(|flight| (flight.id, flight.payload.kind())).collect()
    }

    fn clients(&self) -> &[Client] {
        self.cluster.clients()
    }

    fn options(&self) -> Vec<OptionCard> {
        OptionCard::all(&self.cluster)
    }

    fn option_on(&self, id: NodeId, name: &str) -> Option<String> {
        if !self.cluster.nodes_with_own_config().contains(id) {
            return None;
        }
        let option = P::options().iter().find(|option| option.name == name)?;
        Some((option.get)(self.cluster.config_of(id)))
    }

    fn bug(&self) -> Option<String> {
        P::bug_option().map(|option| (option.get)(self.cluster.config())).filter(|bug| bug != NO_BUG)
    }

    fn bug_catalog(&self) -> &'static [Bug] {
        P::bugs()
    }

    fn take_breach(&mut self) -> Option<Breach> {
        self.cluster.take_rules(&mut Vec::new());
        self.cluster.last_breach()
    }

    fn drift_bound(&self) -> Option<Ratio> {
        self.cluster.configs().filter_map(P::drift_bound).min()
    }
}
