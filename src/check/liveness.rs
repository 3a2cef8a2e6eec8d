//! Liveness: after all faults end, a leader must exist and every client must get an answer within [`PATIENCE`].
//!
//! No single step can violate liveness, so it is not an invariant. There are two cases:
//!
//! - The network is healed, and at most a minority of the nodes is missing. Then the cluster must make progress.
//! - Some links stay cut. Then it must make progress only if some node [can lead](Protocol::electable) all the time.

use std::fmt;

use crate::check::violation::CheckInfo;
use crate::check::{MissingProgress, Violation};
use crate::protocol::Protocol;
use crate::protocol::view::{RoleMark, Window};
use crate::sim::{Client, Cluster, LastAnswer, LinkRules};
use crate::types::{NodeId, NodeSet, Process, Span, Time};

/// The virtual time that a cluster has to make progress after all faults end.
pub(crate) const PATIENCE: Span = Span::secs(10);

/// The virtual time between two checks for progress.
const POLL: Span = Span::millis(10);

/// The name of this check, for lists of invariants.
pub(crate) const LIVENESS: &str = "liveness";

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
    let initial = &cluster.setup().link;
    let is_usual = |rules: &LinkRules| {
        rules.loss <= initial.loss && rules.duplication <= initial.duplication && rules.reordering <= initial.reordering
    };
    let own_rules_from = |from: Process| links.processes().filter_map(move |to| links.get(from, to).rules);
    is_usual(&links.ordinary) && links.processes().flat_map(own_rules_from).all(|rules| is_usual(&rules))
}

/// Whether a node has no link that works in both directions to any other node. A single node is never cut off.
fn is_cut_off<P: Protocol>(cluster: &Cluster<P>, id: NodeId) -> bool {
    let mut others = NodeId::all(cluster.count()).filter(|other| *other != id);
    cluster.count() > 1 && !others.any(|other| are_linked(cluster, id, other))
}

/// Whether all links between the remaining nodes work. The others may be down, paused or cut off, if the protocol
/// tolerates that many failures.
pub(crate) fn is_healed<P: Protocol>(cluster: &Cluster<P>) -> bool {
    let count = cluster.count();
    let remaining: NodeSet =
        NodeId::all(count).filter(|id| is_running(cluster, *id) && !is_cut_off(cluster, *id)).collect();
    let failed = u32::from(count) - remaining.len();
    if failed > u32::from(P::tolerated_failures(count)) {
        return false;
    }
    let reaches_all = |node: NodeId| remaining.iter().all(|other| other == node || are_linked(cluster, node, other));
    remaining.iter().all(reaches_all)
}

/// The nodes that can lead with the present logs and links.
fn electable<P: Protocol>(cluster: &Cluster<P>) -> NodeSet {
    let can_talk = |a: NodeId, b: NodeId| {
        let both_run = is_running(cluster, a) && is_running(cluster, b);
        both_run && (a == b || are_linked(cluster, a, b))
    };
    P::electable(cluster.config(), cluster.states(), &can_talk)
}

/// Whether some node that is not down considers itself the leader.
fn has_leader<P: Protocol>(cluster: &Cluster<P>) -> bool {
    let no_slots = Window { from: 1, count: 0 };
    cluster.states().iter().flatten().any(|state| state.observe(cluster.config(), no_slots).mark == RoleMark::Crown)
}

/// What a client lacks that has not been served yet.
fn missing_for(client: &Client) -> MissingProgress {
    if client.pending.is_some() {
        return MissingProgress::Answer(client.id);
    }
    match &client.last {
        Some((_, _, LastAnswer::Unknown, _)) => MissingProgress::Result { client: client.id, expired: false },
        Some((_, _, LastAnswer::Expired, _)) => MissingProgress::Result { client: client.id, expired: true },
        _ => MissingProgress::Answer(client.id),
    }
}

/// Waits until the cluster has made progress.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct LivenessCheck {
    /// For each client, how many answers it had at the start of the check; `None` once it has got a new result.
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
        if let Some(node) = &self.able_node {
            write!(f, ", though {node} reaches a majority")?;
        }
        Ok(())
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
    /// Starts a check that lasts for [`PATIENCE`]. With `links_stay_cut`, progress is expected only as long as some
    /// node can lead.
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
            let has_new_answer = unserved.is_some_and(|answered_before| client.answered != answered_before);
            // An answer that leaves the outcome unknown is no progress.
            let has_result = matches!(client.last, Some((_, _, LastAnswer::Done(_), _)));
            if has_new_answer && has_result {
                *unserved = None;
            }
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

    /// What is missing for progress: a leader, or else an answer for the first client that waits for one.
    fn missing<P: Protocol>(&self, cluster: &Cluster<P>) -> Option<MissingProgress> {
        if P::VOCABULARY.has_elections() && !has_leader(cluster) {
            return Some(MissingProgress::Leader);
        }
        for (client, unserved) in cluster.clients().iter().zip(&self.unserved) {
            // A client that has nothing more to send expects no answer.
            if unserved.is_some() && !client.is_done() {
                return Some(missing_for(client));
            }
        }
        None
    }

    /// The violation to report after [`LivenessStatus::Stuck`].
    pub(crate) fn violation<P: Protocol>(&self, cluster: &Cluster<P>, stuck: &Stuck) -> Violation {
        let sentence = match self.electable {
            None => "If a majority of the nodes runs and can communicate, a leader is elected and clients get answers.",
            Some(_) => "If a node that can win an election reaches a majority, a leader serves clients.",
        };
        let check = CheckInfo { name: LIVENESS, sentence, section: "Raft §5.6, §9.3" };
        let violation = Violation::new(check, stuck.to_string(), 0, cluster);
        Violation { missing_progress: Some(stuck.missing), ..violation }
    }
}
