//! The outcomes that last, and that a single view therefore shows.

use super::{Candidate, Outcome};
use crate::playground::view::lookup::{epoch_of, holders_of, nodes_where};
use crate::playground::view::{DetailedView, NodeCard};
use crate::protocol::view::{Slot, SlotKind};
use crate::types::NodeSet;

impl Outcome {
    /// All that hold at this moment.
    pub(crate) fn in_state(view: &DetailedView) -> Vec<Outcome> {
        let mut outcomes = Vec::new();
        if !view.is_raft {
            return outcomes;
        }
        outcomes.extend(two_leaders(view));

        // The others say what Raft's rules forbid, and an injected bug may do it anyway.
        if !view.has_bug {
            outcomes.extend(split_vote(view));
            outcomes.extend(uncommitted_on_majority(view));
            outcomes
                .extend(view.running().filter(|card| card.is_leader()).filter_map(|card| cannot_commit(view, card)));
        }
        outcomes
    }
}

fn latest_leader(view: &DetailedView) -> Option<&NodeCard> {
    view.running().filter(|card| card.is_leader()).max_by_key(|card| epoch_of(&card.node))
}

fn two_leaders(view: &DetailedView) -> Option<Outcome> {
    let leader = latest_leader(view)?;
    let stale = nodes_where(view, |card| card.is_leader() && epoch_of(&card.node) < epoch_of(&leader.node));
    (!stale.is_empty()).then_some(Outcome::TwoLeaders { leader: leader.id, stale })
}

fn split_vote(view: &DetailedView) -> Option<Outcome> {
    // A minority raises its term in vain, and loses for another reason than a split.
    let connected = nodes_where(view, |card| card.up && !card.paused && view.reaches_quorum(card.id));
    let term = connected.iter().filter_map(|id| epoch_of(&view.nodes[id.index()].node)).max()?;
    let is_in_term = |card: &NodeCard| epoch_of(&card.node) == Some(term);
    if view.nodes.iter().any(|card| is_in_term(card) && card.node.leader.is_some()) {
        return None;
    }
    let undecided =
        nodes_where(view, |card| epoch_of(&card.node) < Some(term) || (is_in_term(card) && card.node.vote.is_none()));

    let mut candidates = Vec::new();
    for card in view.nodes.iter().filter(|card| is_in_term(card) && card.node.vote == Some(card.id)) {
        // A voter that has gone on to a later term no longer shows its vote, but the candidate may have counted it.
        let counted = match &card.node.tally {
            Some(tally) if card.node.role == "candidate" => tally.granted,
            _ => NodeSet::EMPTY,
        };
        let votes = nodes_where(view, |voter| is_in_term(voter) && voter.node.vote == Some(card.id)).or(counted);

        let possible_votes = votes.or(undecided.and(view.reached_by(card.id)));
        let can_win = view.unmet_quorum(card.id, possible_votes).is_none();
        if can_win {
            return None;
        }
        if connected.contains(card.id) {
            candidates.push(Candidate { id: card.id, votes, possible_votes });
        }
    }
    (candidates.len() > 1).then_some(Outcome::SplitVote { term, candidates })
}

/// The uncommitted entries of a node. A no-op is left out, because nobody waits for it.
fn pending_entries(card: &NodeCard) -> impl DoubleEndedIterator<Item = &Slot> {
    card.node.slots.iter().filter(|entry| !entry.committed && entry.kind != SlotKind::Empty)
}

fn uncommitted_on_majority(view: &DetailedView) -> Option<Outcome> {
    let leader = latest_leader(view)?;
    let entry = pending_entries(leader).next()?;
    let is_inherited = Some(entry.epoch.number) < epoch_of(&leader.node);
    if !is_inherited || view.unmet_quorum(leader.id, holders_of(view, entry)).is_some() {
        return None;
    }
    Some(Outcome::UncommittedOnMajority { leader: leader.id, entry: entry.clone() })
}

fn cannot_commit(view: &DetailedView, leader: &NodeCard) -> Option<Outcome> {
    let entry = pending_entries(leader).next_back()?;
    let reached = view.reached_by(leader.id);

    // A follower that is gone still counts if it has acknowledged the entry, or if that reply may be on its way.
    let acknowledged = leader.node.peers.iter().filter(|peer| peer.matched >= entry.index).map(|peer| peer.node);
    let holders = holders_of(view, entry);
    let may_acknowledge = holders.iter().filter(|id| !view.is_cut(*id, leader.id));
    let supporters = reached.or(acknowledged.chain(may_acknowledge).collect());

    let voters = view.unmet_quorum(leader.id, supporters)?.voters;
    Some(Outcome::CannotCommit { leader: leader.id, entry: entry.clone(), voters, reached: reached.and(voters) })
}
