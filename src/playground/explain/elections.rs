//! Answers for each node whether it would win an election now.
//!
//! Many rules decide this: who is reachable, whose log is newer, who has voted already, pre-vote, priorities. So nothing
//! is computed here. In a copy of the cluster the election timer of the node fires, and all messages arrive.

use serde::Serialize;

use crate::playground::explain::answer::{Explainer, Findings};
use crate::playground::timeline::ObservedRun;
use crate::playground::view::NodeCard;
use crate::protocol::view::{DescribeNote, Window};
use crate::protocol::{Protocol, Reason};
use crate::sim::{Cluster, Links, Step, StepEvent};
use crate::types::{NodeId, NodeSet, Process};

/// The highest number of steps of one election. It only matters for a protocol that never stops sending.
const MAX_STEPS: u32 = 2_000;

/// Whether a node would win an election now.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Candidacy {
    /// The node.
    pub node: NodeId,
    /// Whether it would become leader. True for the current leader.
    pub wins: bool,
    /// Why, the most important reason first.
    pub reasons: Vec<Reason>,
}

/// How an election in a copy of the cluster went.
#[derive(Default)]
pub struct TriedElection {
    wins: bool,
    /// The nodes that supported the candidate, with itself.
    supporters: NodeSet,
    /// The voters that did not answer.
    silent: NodeSet,
    /// What other nodes answered to refuse.
    refusals: Vec<(NodeId, Reason)>,
}

/// Lets the election timer of a node fire in a copy of the cluster. None if the node has no such timer.
pub(super) fn try_election<P: Protocol>(run: &ObservedRun<P>, candidate: NodeId) -> Option<TriedElection> {
    let (mut cluster, _) = run.fork_cluster();
    cluster.apply(&Step::Timeout(candidate, P::VOCABULARY.main_timer?)).ok()?;
    let mut election = TriedElection::default();
    for _ in 0..MAX_STEPS {
        let node = cluster.states()[candidate.index()].as_ref()?;
        if node.is_leader() {
            election.wins = true;
            break;
        }
        if let Some(tally) = node.observe(cluster.config(), Window { from: 1, count: 0 }).tally {
            election.supporters = tally.granted;
            election.silent = tally.voters.minus(tally.granted).minus(tally.refused);
        }
        let Some(step) = next_step(&cluster) else { break };
        cluster.apply(&step).ok()?;
        let Step::Deliver(message) = step else { continue };
        // If this answer decides the election, the candidate has no tally afterwards. Some protocols never have one.
        if let Process::Node(voter) = message.from
            && message.to == candidate.into()
            && (!P::VOCABULARY.has_elections()
                || cluster.states()[candidate.index()].as_ref().is_some_and(P::is_leader))
        {
            election.supporters.insert(voter);
        }
        let refusals = cluster.events().iter().filter_map(|event| match event {
            StepEvent::Noted(node, note) if message.from == candidate.into() && note.is_refusal() => {
                let text = note.describe();
                Some((*node, Reason::new(text.section, text.text)))
            }
            _ => None,
        });
        election.refusals.extend(refusals);
    }
    Some(election)
}

/// The next step of an election in which no time passes: all disks are fast, and all messages arrive in order.
fn next_step<P: Protocol>(cluster: &Cluster<P>) -> Option<Step> {
    let is_writing = |id: &NodeId| {
        let host = cluster.host(*id);
        cluster.states()[id.index()].is_some() && !host.paused && host.disk.unflushed() > 0
    };
    let writing = NodeId::all(cluster.count()).find(is_writing).map(Step::Flush);
    writing.or_else(|| cluster.delivery_steps(Links::All).into_iter().next())
}

impl Explainer<'_> {
    /// For each node: would it win an election now?
    pub(super) fn candidacies(&self) -> Vec<Candidacy> {
        let leader = self.leaders().first().map(|card| card.id);
        let candidacy = |card: &NodeCard| {
            let mut findings = Findings::default();
            let wins = if Some(card.id) == leader && card.up && !card.paused {
                findings.add("", format!("{} leads already.", card.name));
                true
            } else {
                self.add_election(card, &mut findings)
            };
            Candidacy { node: card.id, wins, reasons: findings.reasons }
        };
        self.view.nodes.iter().map(candidacy).collect()
    }

    /// Says how an election of this node would end. Returns whether it wins.
    fn add_election(&self, card: &NodeCard, findings: &mut Findings) -> bool {
        let name = &card.name;
        if !card.up || card.paused {
            findings.add("", format!("{name} is {}.", if card.up { "paused" } else { "down" }));
            return false;
        }
        let Some(election) = self.run.try_election(card.id) else {
            let why = if card.is_leader() { " It has not heard that its leadership is over." } else { "" };
            findings.add("", format!("{}{why} So it starts no election.", self.node_state(card)));
            return false;
        };
        if election.wins {
            let supporters = election.supporters.without(card.id);
            let text = if supporters.is_empty() {
                format!("{name} needs no other node.")
            } else {
                format!("{} would support {name}, so it has a majority.", self.names(supporters.iter()))
            };
            findings.add("", text);
            return true;
        }
        for (node, Reason { text, section }) in election.refusals {
            findings.add(section, format!("{} {text}.", self.name(node.into())));
        }
        self.add_unreachable(card.id, election.silent, findings);
        findings.remove_duplicates();
        false
    }

    /// The answer to the question `elections`.
    pub(super) fn explain_elections(&self) -> Findings {
        let mut findings = Findings::default();
        for Candidacy { node, wins, reasons } in self.candidacies() {
            let verb = if wins { "would win" } else { "would not win" };
            findings.add("", format!("{} {verb} an election now.", self.name(node.into())));
            findings.reasons.extend(reasons);
        }
        findings
    }
}
