//! Liveness: after all faults end, a leader must exist and every client must get an answer within [`PATIENCE`].
//!
//! No single step can violate liveness, so it is not an invariant. There are two cases:
//!
//! - The network is healed, and at most a minority of the nodes is missing. Then the cluster must make progress.
//! - Some links stay cut. Then it must make progress only if some node [can lead](Protocol::electable) all the time.

use std::fmt;

use crate::check::{MissingProgress, Violation};
use crate::protocol::Protocol;
use crate::protocol::view::{RoleMark, Window};
use crate::sim::{Client, Cluster, LastAnswer, LinkRules};
use crate::types::{NodeId, NodeSet, Process, Span, Time};

/// The virtual time that a cluster has to make progress after all faults end.
pub const PATIENCE: Span = Span::secs(10);

/// The virtual time between two checks for progress.
const POLL: Span = Span::millis(10);

/// The name of this check, for lists of invariants.
pub const LIVENESS: &str = "liveness";

/// Whether a node is neither down nor paused.
fn is_running<P: Protocol>(cluster: &Cluster<P>, id: NodeId) -> bool {
    cluster.states()[id.index()].is_some() && !cluster.host(id).paused
}

/// Whether the links between two nodes work in both directions.
fn are_linked<P: Protocol>(cluster: &Cluster<P>, a: NodeId, b: NodeId) -> bool {
    let links = &cluster.network().links;
    !links.get(a.into(), b.into()).cut && !links.get(b.into(), a.into()).cut
}

/// Whether links lose, duplicate and reorder no more messages than they did at the start of the run.
pub(crate) fn has_usual_links<P: Protocol>(cluster: &Cluster<P>) -> bool {
    let links = &cluster.network().links;
    let is_usual = |rules: &LinkRules| {
        let setup = &cluster.setup().link;
        rules.loss <= setup.loss && rules.duplication <= setup.duplication && rules.reordering <= setup.reordering
    };
    let own = |from: Process| links.processes().filter_map(move |to| links.get(from, to).rules);
    is_usual(&links.ordinary) && links.processes().flat_map(own).all(|rules| is_usual(&rules))
}

/// Whether all links between the remaining nodes work. The others may be down, paused or isolated, if the protocol
/// tolerates so many failures.
pub(crate) fn is_healed<P: Protocol>(cluster: &Cluster<P>) -> bool {
    let nodes = || NodeId::all(cluster.count());
    let is_isolated =
        |id: NodeId| cluster.count() > 1 && nodes().all(|other| other == id || !are_linked(cluster, id, other));
    let remaining: NodeSet = nodes().filter(|id| is_running(cluster, *id) && !is_isolated(*id)).collect();
    u32::from(cluster.count()) <= remaining.len() + u32::from(P::tolerated_failures(cluster.count()))
        && remaining.iter().all(|a| remaining.iter().all(|b| a == b || are_linked(cluster, a, b)))
}

/// The nodes that can lead with the present logs and links.
fn electable<P: Protocol>(cluster: &Cluster<P>) -> NodeSet {
    P::electable(cluster.config(), cluster.states(), &|a, b| {
        is_running(cluster, a) && is_running(cluster, b) && (a == b || are_linked(cluster, a, b))
    })
}

/// Waits until the cluster has made progress.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct LivenessCheck {
    /// For each client, how many answers it had at the start of the check; `None` after it got another one.
    unserved: Vec<Option<u64>>,
    /// If links stay cut: the nodes that could lead at every poll so far. Without any, no progress is expected.
    electable: Option<NodeSet>,
    next_poll: Time,
    deadline: Time,
}

/// A cluster that made no progress in time.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Stuck {
    /// What is missing.
    pub missing: MissingProgress,
    /// The name of a node that can reach a majority, if links stay cut.
    pub able_node: Option<String>,
}

impl fmt::Display for Stuck {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.missing.fmt(f)?;
        self.able_node.as_ref().map_or(Ok(()), |node| write!(f, ", though {node} reaches a majority"))
    }
}

/// The result of one poll.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum LivenessStatus {
    /// Poll again at this time.
    Pending(Time),
    /// A leader exists, and every client with a request got an answer.
    Progress,
    /// By the rules of the protocol, no node can lead.
    Impossible,
    /// The time is over.
    Stuck(Stuck),
}

impl LivenessCheck {
    /// Starts a check that lasts for [`PATIENCE`]. `links_stay_cut`: whether this is the second case of the module's
    /// text.
    pub(crate) fn start<P: Protocol>(cluster: &Cluster<P>, links_stay_cut: bool) -> LivenessCheck {
        LivenessCheck {
            unserved: cluster.clients().iter().map(|client| Some(client.answered)).collect(),
            electable: links_stay_cut.then(|| NodeId::all(cluster.count()).collect()),
            next_poll: cluster.now(),
            deadline: cluster.now() + PATIENCE,
        }
    }

    /// Checks the cluster, if the next poll is due.
    pub(super) fn poll<P: Protocol>(&mut self, cluster: &Cluster<P>) -> LivenessStatus {
        if cluster.now() < self.next_poll {
            return LivenessStatus::Pending(self.next_poll);
        }
        for (client, unserved) in cluster.clients().iter().zip(&mut self.unserved) {
            // An answer that leaves the outcome unknown is no progress.
            let done = matches!(client.last, Some((_, _, LastAnswer::Done(_), _)));
            *unserved = unserved.filter(|before| client.answered == *before || !done);
        }
        let Some(missing) = self.missing(cluster) else { return LivenessStatus::Progress };
        if let Some(able) = &mut self.electable {
            *able = able.and(electable(cluster));
            if able.is_empty() {
                return LivenessStatus::Impossible;
            }
        }
        if cluster.now() >= self.deadline {
            let able = self.electable.and_then(|able| able.iter().next());
            let able_node = able.map(|id| P::node_name(cluster.config(), id));
            return LivenessStatus::Stuck(Stuck { missing, able_node });
        }
        self.next_poll = self.deadline.min(cluster.now() + POLL);
        LivenessStatus::Pending(self.next_poll)
    }

    /// What is missing for progress: a leader, or an answer for a client.
    fn missing<P: Protocol>(&self, cluster: &Cluster<P>) -> Option<MissingProgress> {
        let config = cluster.config();
        let no_slots = Window { from: 1, count: 0 };
        let mut running = cluster.states().iter().filter_map(Option::as_ref);
        if P::VOCABULARY.has_elections()
            && !running.any(|state| state.observe(config, no_slots).mark == RoleMark::Crown)
        {
            return Some(MissingProgress::Leader);
        }
        let waits = |(client, unserved): &(&Client, &Option<u64>)| unserved.is_some() && !client.is_done();
        let client = cluster.clients().iter().zip(&self.unserved).find(waits)?.0;
        Some(match &client.last {
            Some((.., LastAnswer::Unknown, _)) if client.pending.is_none() => {
                MissingProgress::Result { client: client.id, expired: false }
            }
            Some((.., LastAnswer::Expired, _)) if client.pending.is_none() => {
                MissingProgress::Result { client: client.id, expired: true }
            }
            _ => MissingProgress::Answer(client.id),
        })
    }

    /// The violation to report after [`LivenessStatus::Stuck`].
    pub(crate) fn violation<P: Protocol>(&self, cluster: &Cluster<P>, stuck: &Stuck) -> Violation {
        let sentence = match self.electable {
            None => "If a majority of the nodes runs and can communicate, a leader is elected and clients get answers.",
            Some(_) => "If a node that can win an election reaches a majority, a leader serves clients.",
        };
        let violation = Violation::new([LIVENESS, sentence, "Raft §5.6, §9.3"], stuck.to_string(), 0, cluster);
        Violation { missing_progress: Some(stuck.missing), ..violation }
    }
}
