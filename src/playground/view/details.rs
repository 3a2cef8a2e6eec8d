//! Which votes each node needs, and whether it can get them. Stories, the stage and the Lab all take that from here, so
//! that a caption and its picture cannot disagree.

use std::ops::Deref;

use serde::Serialize;

use crate::playground::timeline::{EpochColor, GivenLogs, ObservedRun};
use crate::playground::view::{NodeCard, View, build};
use crate::protocol::view::{CommitWords, Quorum, Slot, SnapshotProgress};
use crate::protocol::{NO_BUG, Protocol};
use crate::rng::Ratio;
use crate::sim::{Cluster, LinkTable, Payload, StepEvent};
use crate::types::{ClientId, NodeId, NodeSet, Process};

/// What JavaScript gets about a node in addition to its [`NodeCard`].
#[derive(Clone, PartialEq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct NodeDetails {
    /// A decision needs each of these. During a joint change there are two, the new voters first.
    pub(crate) quorums: Vec<Quorum>,
    /// Whether it can exchange messages with enough running voters of each quorum, if any. It always counts itself.
    pub(crate) reaches_quorum: bool,
    /// Whether members can change. If so, a node that is neither a voter nor a learner is outside the cluster.
    pub(crate) lists_members: bool,
    /// Whether its voters or learners differ from those with which the cluster started.
    pub(crate) has_other_members: bool,
    /// The snapshot of which it has received only a part.
    pub(crate) incoming_snapshot: Option<SnapshotProgress>,
    /// Whether it keeps track of what is committed. If no node does, the protocol has no commits.
    pub(crate) tracks_commits: bool,
    /// Each key of its store with the timestamp of its value, if the latest write wins.
    pub(crate) timestamps: Option<Vec<(String, String)>>,
}

impl NodeDetails {
    pub(crate) fn new(view: &View, id: NodeId, quorums: Vec<Quorum>) -> NodeDetails {
        // A paused node counts itself, since the question is what it will find when it resumes.
        let supporters = view.reached_by(id).with(id);
        let reaches_quorum = quorums.iter().all(|quorum| quorum.is_met_by(supporters));
        NodeDetails {
            quorums,
            reaches_quorum,
            lists_members: false,
            has_other_members: false,
            incoming_snapshot: None,
            tracks_commits: true,
            timestamps: None,
        }
    }
}

/// The details of each node in a view of this cluster.
fn node_details<P: Protocol>(cluster: &Cluster<P>, view: &View) -> Vec<NodeDetails> {
    let details = |card: &NodeCard| {
        let quorums = P::required_quorums(cluster.config_of(card.id), &card.node.quorums);
        let incoming_snapshot = cluster.states()[card.id.index()].as_ref().and_then(P::snapshot_progress);
        let lists_members = !P::VOCABULARY.membership_labels.is_empty();
        let founders = NodeSet::first(P::node_count(cluster.config()));
        // A node that has just started knows no voters yet.
        let has_other_voters = quorums.iter().any(|quorum| !quorum.voters.is_empty() && quorum.voters != founders);
        let has_other_members = lists_members && (has_other_voters || !card.node.learners.is_empty());
        let state = build::state(cluster, card.id);
        let tracks_commits = state.as_deref().is_none_or(P::tracks_commits);
        let timestamps = state.as_deref().map(P::timestamps).filter(|all| !all.is_empty());
        NodeDetails {
            lists_members,
            has_other_members,
            incoming_snapshot,
            tracks_commits,
            timestamps,
            ..NodeDetails::new(view, card.id, quorums)
        }
    };
    view.nodes.iter().map(details).collect()
}

/// A given slot may have been committed before the run began, although no node knows it. A later leader has all such
/// slots, so the doubt ends when one commits a slot of its own.
fn commit_words(words: CommitWords, given: GivenLogs, view: &View) -> CommitWords {
    let mut slots = view.nodes.iter().flat_map(|card| &card.node.slots);
    let is_new_commit = |slot: &Slot| slot.committed && slot.epoch.number > given.epoch;
    let is_in_doubt = view.committed < given.last_slot && !slots.any(is_new_commit);
    if is_in_doubt { words.with_doubt() } else { words }
}

/// The clients whose own links to and from all nodes lose every message. No step stops a client's retries, so this is
/// how a user takes one out of an experiment.
fn disconnected_clients(links: &LinkTable, view: &View) -> Vec<ClientId> {
    let loses_all = |from, to| links.get(from, to).rules.is_some_and(|rules| rules.loss == Ratio::percent(100));
    let is_disconnected = |id: &ClientId| {
        let client = Process::Client(*id);
        view.nodes.iter().all(|card| loses_all(client, card.id.into()) && loses_all(card.id.into(), client))
    };
    view.clients.iter().map(|client| client.id).filter(is_disconnected).collect()
}

pub(crate) fn late_copy_receiver<P: Protocol>(cluster: &Cluster<P>) -> Option<NodeId> {
    cluster.events().iter().find_map(|event| {
        let StepEvent::Delivered(flight) = event else { return None };
        let Process::Node(id) = flight.id.to else { return None };
        let Payload::Protocol(message) = &flight.payload else { return None };
        cluster.states()[id.index()].as_ref()?.is_late_copy(message).then_some(id)
    })
}

/// A view, with the facts for which that type has no fields.
#[derive(Clone)]
#[non_exhaustive]
pub(crate) struct DetailedView {
    pub(crate) view: View,
    /// In the order of the nodes.
    pub(crate) details: Vec<NodeDetails>,
    pub(crate) disconnected_clients: Vec<ClientId>,
    /// The node that has received a late copy in the last step; see [`Protocol::is_late_copy`].
    pub(crate) late_copy_receiver: Option<NodeId>,
    pub(crate) commit_words: CommitWords,
    pub(crate) epoch_colors: Vec<EpochColor>,
    pub(crate) is_raft: bool,
    /// Whether a bug is injected.
    pub(crate) has_bug: bool,
}

impl DetailedView {
    pub(crate) fn new<P: Protocol>(run: &ObservedRun<P>, view: View) -> DetailedView {
        let cluster = run.cluster();
        DetailedView {
            details: node_details(cluster, &view),
            disconnected_clients: disconnected_clients(&cluster.network().links, &view),
            late_copy_receiver: late_copy_receiver(cluster),
            commit_words: commit_words(P::COMMIT_WORDS, run.given_logs(), &view),
            epoch_colors: run.epoch_colors().exceptions(),
            is_raft: P::VOCABULARY.protocol == "raft",
            has_bug: P::bug_option()
                .is_some_and(|option| cluster.configs().any(|config| (option.get)(config) != NO_BUG)),
            view,
        }
    }

    /// For a run whose protocol is unknown. Its nodes need plain majorities.
    pub(crate) fn without_protocol(view: View) -> DetailedView {
        let details_of = |card: &NodeCard| {
            let quorums = card.node.quorums.iter().copied().map(Quorum::majority_of).collect();
            NodeDetails::new(&view, card.id, quorums)
        };
        DetailedView {
            details: view.nodes.iter().map(details_of).collect(),
            disconnected_clients: Vec::new(),
            late_copy_receiver: None,
            commit_words: CommitWords::USUAL,
            epoch_colors: Vec::new(),
            is_raft: false,
            has_bug: false,
            view,
        }
    }

    /// Whether the protocol commits anything.
    #[cfg(all(feature = "cli", not(target_arch = "wasm32")))]
    pub(crate) fn has_commits(&self) -> bool {
        self.details.iter().any(|details| details.tracks_commits)
    }

    pub(crate) fn reaches_quorum(&self, id: NodeId) -> bool {
        self.details.get(id.index()).is_none_or(|details| details.reaches_quorum)
    }

    /// The first quorum of a node for which these supporters are too few.
    pub(crate) fn unmet_quorum(&self, id: NodeId, supporters: NodeSet) -> Option<Quorum> {
        self.details.get(id.index())?.quorums.iter().copied().find(|quorum| !quorum.is_met_by(supporters))
    }

    /// The leaders that have lost their quorum while others have gone on to a later epoch. They only believe that they
    /// lead.
    pub(crate) fn overtaken_leaders(&self) -> NodeSet {
        let epoch_of = |card: &NodeCard| card.node.epoch.as_ref().map(|epoch| epoch.number);
        let latest = self.nodes.iter().filter_map(epoch_of).max();
        let is_behind = |card: &NodeCard| epoch_of(card).is_some_and(|own| Some(own) < latest);
        let is_overtaken = |card: &&NodeCard| card.is_leader() && is_behind(card) && !self.reaches_quorum(card.id);
        self.nodes.iter().filter(is_overtaken).map(|card| card.id).collect()
    }
}

impl Deref for DetailedView {
    type Target = View;

    fn deref(&self) -> &View {
        &self.view
    }
}

impl View {
    /// The nodes that are up and not paused.
    pub(crate) fn running(&self) -> impl Iterator<Item = &NodeCard> {
        self.nodes.iter().filter(|card| card.up && !card.paused)
    }

    pub(crate) fn is_cut(&self, from: impl Into<Process> + Copy, to: impl Into<Process> + Copy) -> bool {
        self.links.iter().any(|link| link.cut && link.from == from.into() && link.to == to.into())
    }

    /// The running nodes with which a node can exchange messages, and the node itself if it runs.
    pub(crate) fn reached_by(&self, id: NodeId) -> NodeSet {
        let is_connected = |other: &NodeId| !self.is_cut(id, *other) && !self.is_cut(*other, id);
        self.running().map(|card| card.id).filter(is_connected).collect()
    }
}
