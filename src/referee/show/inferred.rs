//! What the picture shows of each node.
//!
//! The referee keeps bounds, because it must never accuse wrongly. A picture needs one state, and takes the last one
//! that the node has shown. So it lags behind the program: a deposed leader keeps its crown until it sends something
//! else.

use std::collections::BTreeMap;

use crate::referee::message::Message;
use crate::referee::reigns::Position;
use crate::referee::{Happening, Kind, Record, Referee};
use crate::types::{NodeId, NodeSet};

/// The cluster from each step on in which it changes.
pub(super) struct Inferred(Vec<(usize, Cluster)>);

#[derive(Clone, PartialEq)]
pub(super) struct Cluster {
    pub(super) nodes: Vec<Node>,
    /// The longest log that a leader has announced as committed.
    pub(super) committed: Position,
    /// The step of the last partition, or 0.
    pub(super) partition: usize,
}

#[derive(Clone, PartialEq)]
pub(super) struct Node {
    pub(super) is_up: bool,
    /// None until it has shown one.
    pub(super) term: Option<i64>,
    pub(super) role: Role,
    pub(super) vote: Option<NodeId>,
    pub(super) log: Position,
}

#[derive(Clone, PartialEq)]
pub(super) enum Role {
    Follower,
    /// With the votes that have reached it.
    Candidate(NodeSet),
    /// With the last index that it can know each node to have.
    Leader(Vec<i64>),
}

/// Views number the nodes from 1, whatever the program calls them.
pub(super) fn node_id(node: usize) -> NodeId {
    NodeId(u8::try_from(node + 1).expect("a run has few nodes"))
}

impl Inferred {
    pub(super) fn follow(record: &Record, referee: &mut Referee) -> Inferred {
        let node = Node { is_up: true, term: None, role: Role::Follower, vote: None, log: Position::START };
        let mut cluster = Cluster { nodes: vec![node; record.nodes.len()], committed: Position::START, partition: 0 };
        let mut changes = vec![(0, cluster.clone())];
        let mut bases = BTreeMap::new();
        for (step, event) in (1..).zip(&record.events) {
            let is_wrong = referee.observe(event).is_some() && record.findings.iter().any(|own| own.event == step - 1);
            match &event.what {
                Happening::Send { id, from, body, .. } => {
                    if let Some(node) = referee.node(from) {
                        cluster.note_send(referee, node, *id, is_wrong);
                        cluster.note_commit(referee, *id, || Message::read(body, &record.fields));
                    }
                }
                Happening::Crash { node } => {
                    referee.node(node).into_iter().for_each(|node| cluster.nodes[node].role = Role::Follower);
                }
                Happening::Partition { .. } => cluster.partition = step,
                Happening::Deliver { .. } | Happening::Lose { .. } | Happening::Restart { .. } => {}
            }
            cluster.nodes.iter_mut().enumerate().for_each(|(node, own)| own.update(referee, node));
            if changes.last().is_some_and(|(_, last)| *last != cluster) {
                changes.push((step, cluster.clone()));
            }
            if let Some((term, reign)) = referee.reigns.0.last_key_value() {
                bases.entry(*term).or_insert(reign.base);
            }
        }
        // Views read all logs from the referee's last state, in which a second leader of a term has replaced the first.
        for (term, reign) in &mut referee.reigns.0 {
            reign.base = bases.get(term).copied().unwrap_or(reign.base);
        }
        Inferred(changes)
    }

    pub(super) fn after(&self, step: usize) -> &Cluster {
        &self.0[self.0.partition_point(|(first, _)| *first <= step) - 1].1
    }
}

impl Cluster {
    /// `is_wrong`: whether the message breaks a rule, so that an answer tells nothing about the log.
    fn note_send(&mut self, referee: &Referee, node: usize, id: u64, is_wrong: bool) {
        let own = &mut self.nodes[node];
        let shadow = &referee.shadows[node];
        let meaning = referee.meaning(id);
        let is_current_request = meaning.answers.is_none() && meaning.term == shadow.term.value;
        let campaign = shadow.campaigns.get(&meaning.term).filter(|campaign| campaign.id == id);
        if let Some(campaign) = campaign.filter(|_| is_current_request) {
            own.log = campaign.last.unwrap_or(own.log);
            own.term = Some(meaning.term);
            own.role = Role::Candidate(NodeSet::EMPTY);
            return;
        }
        if is_current_request && meaning.kind == Kind::Append {
            own.term = Some(meaning.term);
            own.role = Role::Leader(Vec::new());
        }
        // The referee forgets a tail as soon as it may be gone, and the picture when another entry takes its place.
        let kept = shadow.kept.value;
        let is_shown = meaning.kind == Kind::Append && meaning.answers.is_none_or(|(_, is_yes)| is_yes && !is_wrong);
        if is_shown && referee.reigns.has(own.log, kept) != Some(true) {
            own.log = kept;
        }
    }

    fn note_commit(&mut self, referee: &mut Referee, id: u64, read: impl FnOnce() -> Message) {
        let meaning = referee.meaning(id);
        if meaning.kind == Kind::Append
            && let Message::Append(append) = read()
            && let Some(slice) = referee.numbering.slice(&append)
            && slice.commit > self.committed.index
            && let Some(entry) = referee.reigns.entry_at(Position::all_of(meaning.term), slice.commit)
        {
            self.committed = entry;
        }
    }
}

impl Node {
    fn update(&mut self, referee: &Referee, node: usize) {
        let shadow = &referee.shadows[node];
        let term = shadow.term.value;
        let has_lost = matches!(self.role, Role::Candidate(_)) && shadow.followed.value >= term;
        if has_lost || self.term != Some(term) {
            self.role = Role::Follower;
        }
        self.is_up = !shadow.is_down;
        self.term = Some(term).filter(|term| *term != i64::MIN);
        self.vote = shadow.votes.get(&term).map(|vote| node_id(vote.value));
        match &mut self.role {
            Role::Follower => {}
            Role::Candidate(votes) => {
                let last = shadow.grants.last().filter(|grant| grant.term == term);
                *votes = votes.with(node_id(node)).with(node_id(last.map_or(node, |grant| grant.voter)));
                self.vote = Some(node_id(node));
            }
            Role::Leader(known) => {
                let reign = referee.reigns.0.get(&term).filter(|reign| reign.leader == node);
                known.clear();
                known.extend(reign.iter().flat_map(|reign| &reign.known).map(|(index, _)| *index));
            }
        }
    }
}
