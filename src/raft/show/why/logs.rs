//! What the election restriction (§5.4.1) implies for the logs as they are now: which nodes can become leader, and
//! whether an uncommitted entry is safe. Both assume that the nodes follow Raft's rules.

use std::borrow::Cow;

use super::{State, reachable_from};
use crate::protocol::{Claims, Point, Sentence, UncommittedEntry, claim};
use crate::raft::membership::MembershipLog;
use crate::raft::state::{Role, stored_membership};
use crate::raft::{Disk, Log, Members};
use crate::types::{LogIndex, NodeId, NodeSet, Term};

const ELECTION_RESTRICTION: &str = "Raft §5.4.1";

/// The term and the index of an entry. Voters compare the last entries of two logs in exactly this order.
type Rank = (Term, LogIndex);

/// What matters of a node. If it is down, this is what it would restart with.
struct Node<'a> {
    id: NodeId,
    term: Term,
    vote: Option<NodeId>,
    role: &'a Role,
    log: &'a Log,
    commit: LogIndex,
    membership: Cow<'a, MembershipLog>,
}

fn all_nodes<'a>(state: &State<'a>) -> Vec<Node<'a>> {
    let node = |(id, &disk): (NodeId, &&'a Disk)| match &state.nodes[id.index()] {
        Some(raft) => Node {
            id,
            term: raft.term,
            vote: raft.vote,
            role: &raft.role,
            log: &raft.log,
            commit: raft.commit,
            membership: Cow::Borrowed(&raft.membership),
        },
        None => Node {
            id,
            term: disk.term,
            vote: disk.vote,
            role: &Role::Follower { leader: None },
            log: &disk.log,
            commit: disk.log.base().index,
            membership: Cow::Owned(stored_membership(id, state.config, disk)),
        },
    };
    (1..).map(NodeId).zip(&state.disks).map(node).collect()
}

fn ids_where(nodes: &[Node<'_>], matches: &dyn Fn(&Node<'_>) -> bool) -> NodeSet {
    nodes.iter().filter(|node| matches(node)).map(|node| node.id).collect()
}

impl Node<'_> {
    fn rank(&self) -> Rank {
        (self.log.last_term(), self.log.last_index())
    }

    fn members(&self) -> Members {
        self.membership.last().members
    }

    fn may_campaign(&self) -> bool {
        self.membership.lets_campaign(self.id, self.commit)
    }

    fn wins_with(&self, votes: NodeSet) -> bool {
        self.may_campaign() && self.members().is_majority(votes)
    }

    /// The voters whose logs are not ahead of this node's.
    fn possible_votes(&self, nodes: &[Node<'_>]) -> NodeSet {
        ids_where(nodes, &|voter| voter.rank() <= self.rank()).and(self.members().electorate())
    }

    /// The ranks of the entries from the last one backward, ending with the last compacted entry or with index 0.
    fn ranks(&self) -> impl Iterator<Item = Rank> {
        let indexes = (self.log.base().index.0..=self.log.last_index().0).rev().map(LogIndex);
        indexes.filter_map(|index| Some((self.log.term_at(index)?, index)))
    }
}

// ---------------------------------------------------------------------------------------------------- who can lead

/// What a node would get if it campaigned now.
#[derive(Clone, Copy, PartialEq)]
struct Prospect {
    votes: NodeSet,
    wins: bool,
}

/// States which nodes can become leader, and the votes that each can get.
pub(super) fn electable(state: &State<'_>, out: &mut Claims) {
    let nodes = all_nodes(state);
    let prospect_of = |node: &Node<'_>| {
        let votes = reachable_from(state, node.id, node.possible_votes(&nodes));
        Prospect { votes, wins: node.wins_with(votes) }
    };
    let winners = ids_where(&nodes, &|node| prospect_of(node).wins);
    out.add(ELECTION_RESTRICTION, winners_sentence(winners));
    out.electable = winners;

    // Nodes with the same prospect share a sentence.
    let mut untold = ids_where(&nodes, &|node| node.may_campaign() && (state.connected)(node.id, node.id));
    while let Some(first) = untold.iter().next() {
        let prospect = prospect_of(&nodes[first.index()]);
        let alike = ids_where(&nodes, &|node| prospect_of(node) == prospect).and(untold);
        untold = untold.minus(alike);
        // A node that is removing itself has no vote of its own.
        if !prospect.votes.is_empty() {
            out.add("", votes_sentence(alike, prospect));
        }
    }

    let without_faults = ids_where(&nodes, &|node| node.wins_with(node.possible_votes(&nodes)));
    if !without_faults.is_empty() && without_faults != winners {
        let sentence = claim!(
            "could-lead"(nodes = without_faults),
            "If all nodes were running and connected, {nodes} could become leader."
        );
        out.add(ELECTION_RESTRICTION, sentence);
    }

    let rule = claim!(
        "up-to-date-rule"(),
        "A node votes only for a log that is at least as up to date as its own: the last term counts first, and then \
         the length."
    );
    out.state(Point::Rule, ELECTION_RESTRICTION, rule);
}

fn winners_sentence(nodes: NodeSet) -> Sentence {
    match nodes.len() {
        0 => claim!("can-lead"(nodes), "As things stand, no node can become leader."),
        1 => claim!("can-lead"(nodes), "With these logs, only {nodes} can become leader."),
        _ => claim!("can-lead"(nodes), "With these logs, {nodes} can become leader."),
    }
}

fn votes_sentence(nodes: NodeSet, Prospect { votes, wins }: Prospect) -> Sentence {
    claim!(
        "possible-votes"(nodes, votes, wins),
        "{nodes} can {}get {}the {} of {votes}, which is {}a majority.",
        nodes.verb("", "each "),
        if wins { "" } else { "only " },
        votes.verb("vote", "votes"),
        if wins { "" } else { "not " }
    )
}

// ---------------------------------------------------------------------------------------------------- safe entries

/// States that an uncommitted entry is never overwritten, if a [`Barrier`] proves it. No node may be writing to its
/// disk, so that a crash changes no log and no message is waiting to be sent.
pub(super) fn safe(state: &State<'_>, entry: UncommittedEntry<'_>, out: &mut Claims) -> Option<()> {
    let UncommittedEntry { holder, slot, .. } = entry;
    let nodes = all_nodes(state);
    let index = LogIndex(slot);
    let term = nodes[holder.index()].log.term_at(index)?;

    // The barrier must be above each log without the entry, including any that a leader could still copy to a node.
    let lacking = ids_where(&nodes, &|node| node.log.term_at(index) != Some(term));
    let just_below_entry = (term, LogIndex(slot - 1));
    let lowest = lacking.iter().map(|id| nodes[id.index()].rank()).fold(just_below_entry, Rank::max);
    let higher = nodes.iter().map(Node::rank).filter(|rank| *rank > lowest);
    let mut barriers = [lowest].into_iter().chain(higher).map(|height| Barrier::new(&nodes, height, entry, term));
    let above = barriers.find(Barrier::holds)?.above;

    let everywhere = lacking.is_empty();
    let sentence = if everywhere {
        claim!(
            "safe"(slot, holder, nodes = above, everywhere),
            "Every node has it, and so does any future leader, as long as the disks keep their data."
        )
    } else {
        claim!(
            "safe"(slot, holder, nodes = above, everywhere),
            "No node without it wins a new election, as long as the disks keep their data: every majority includes \
             {}{nodes}, whose {} more up to date than any log without it.",
            above.verb("", "one of "),
            above.verb("log is", "logs are")
        )
    };
    out.state(Point::Safe, ELECTION_RESTRICTION, sentence);
    Some(())
}

/// A rank that divides the logs. All logs above it have the entry in question.
///
/// If every majority includes a node above the barrier, only a node above it can be elected. That remains so if no
/// leader can take a log back down, and Figure 8 shows that one may: it can replace an entry by one from an *earlier*
/// term. So the logs above the barrier must also agree on all their entries below it.
struct Barrier<'a> {
    nodes: &'a [Node<'a>],
    height: Rank,
    /// The nodes whose last entries rank higher.
    above: NodeSet,
    entry: UncommittedEntry<'a>,
    entry_term: Term,
}

impl<'a> Barrier<'a> {
    fn new(nodes: &'a [Node<'a>], height: Rank, entry: UncommittedEntry<'a>, entry_term: Term) -> Self {
        Barrier { nodes, height, above: ids_where(nodes, &|node| node.rank() > height), entry, entry_term }
    }

    fn holds(&self) -> bool {
        let Some(members) = self.members_below() else { return false };
        self.logs_above_agree()
            && self.is_in_every_majority(members)
            && self.nodes.iter().all(|node| self.is_harmless(node, members))
            && self.entry.terms_in_flight.iter().all(|term| self.are_entries_harmless(Term(*term)))
    }

    fn nodes_above(&self) -> impl Iterator<Item = &Node<'a>> {
        self.nodes.iter().filter(|node| self.above.contains(node.id))
    }

    fn nodes_below(&self) -> impl Iterator<Item = &Node<'a>> {
        self.nodes.iter().filter(|node| !self.above.contains(node.id))
    }

    fn last_entry_below(&self, node: &Node<'_>) -> Option<Rank> {
        node.ranks().find(|rank| *rank <= self.height)
    }

    /// By Log Matching, it is enough to compare one entry.
    fn logs_above_agree(&self) -> bool {
        let mut entries = self.nodes_above().map(|node| self.last_entry_below(node));
        entries.next().is_some_and(|first| entries.all(|other| other == first))
    }

    /// The members among which a node below the barrier would have to win. `None` if an uncommitted change leaves that
    /// open.
    fn members_below(&self) -> Option<Members> {
        let latest_change = |node: &Node<'_>| Some(*node.membership.at(self.last_entry_below(node)?.1));
        for node in self.nodes {
            if latest_change(node)?.index.0 > self.entry.committed {
                return None;
            }
        }
        Some(latest_change(self.nodes_above().next()?)?.members)
    }

    fn is_in_every_majority(&self, members: Members) -> bool {
        // Half of the voters will do, unless an earlier leader can still remove one of them.
        let is_at_least_half = !members.is_majority(members.electorate().minus(self.above));
        let has_earlier_leader = self.nodes_below().any(|node| !matches!(node.role, Role::Follower { .. }))
            || self.entry.terms_in_flight.iter().any(|term| *term < self.entry_term.0);
        members.is_majority(self.above) || (is_at_least_half && !has_earlier_leader)
    }

    /// Whether a node cannot replace the entry in its present term. Later terms need votes from above the barrier.
    fn is_harmless(&self, node: &Node<'_>, members: Members) -> bool {
        // The nodes that have the entry reject a leader of an earlier term.
        if self.above.contains(node.id) || node.term < self.entry_term {
            return true;
        }
        match node.role {
            Role::Follower { .. } => true,
            Role::Leader(_) => false,
            // A voter may have been below the barrier when it voted.
            Role::Candidate(_) => {
                let may_have_voted = |voter: &Node<'_>| {
                    voter.term > node.term || (voter.term == node.term && voter.vote == Some(node.id))
                };
                let refusing = ids_where(self.nodes, &|voter| !may_have_voted(voter)).and(self.above);
                !members.is_majority(members.electorate().minus(refusing))
            }
        }
    }

    /// Whether the leader of this term is known to have been above the barrier, or else is too old to matter.
    fn are_entries_harmless(&self, term: Term) -> bool {
        let shows_leader = |node: &Node<'_>| {
            let is_that_leader = node.term == term && matches!(node.role, Role::Leader(_));
            is_that_leader || node.ranks().take_while(|rank| *rank > self.height).any(|(own, _)| own == term)
        };
        term < self.entry_term || self.nodes_above().any(shows_leader)
    }
}
