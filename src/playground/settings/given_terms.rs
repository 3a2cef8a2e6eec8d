//! The terms in which given Raft nodes start.
//!
//! A node without a `term` starts in the term of its last entry. For the cluster as a whole that can be impossible: an
//! entry shows that a majority has voted in its term, and if those nodes start in an earlier one, the term can be won a
//! second time. The missing terms are then inferred from all logs.

use std::borrow::Cow;

use serde::Serialize;

use super::Environment;
use crate::protocol::{InitialState, listed, storable};
use crate::types::{NodeId, NodeSet};

type Node = (NodeId, InitialState);

/// Nodes without a `term` that start in a later term than that of their last entry.
#[derive(Serialize)]
pub(crate) struct InferredTerms {
    /// The latest term of any entry.
    pub term: u64,
    pub nodes: NodeSet,
    /// Tells the user so.
    pub sentence: String,
}

impl InferredTerms {
    fn new(term: u64, nodes: NodeSet) -> InferredTerms {
        let names = listed(nodes.iter());
        let sentence = if nodes.len() == 1 {
            storable!("{names} starts in term {term}, because the logs show that this term has had its election.")
        } else {
            storable!("{names} start in term {term}, because the logs show that this term has had its election.")
        };
        InferredTerms { term, nodes, sentence }
    }
}

impl Environment {
    /// `None` if the default terms are possible in a Raft cluster of `count` nodes, or if no term is missing.
    pub(crate) fn inferred_terms(&self, count: u8) -> Option<InferredTerms> {
        if self.given.is_empty() {
            return None;
        }
        let states = self.given_states(count).ok()?;
        // Default terms that are possible stay as they are.
        impossible_terms(&states)?;

        // Raising only a majority would not do: without its votes, one of the others could still win this term.
        let term = latest_entry_term(&states);
        let all_members = states.iter().flat_map(|(_, state)| state.members_from(0));
        let voters = all_members.fold(NodeSet::EMPTY, |voters, members| voters.or(members.electorate()));
        let behind = states.iter().filter(|(_, state)| state.epoch.is_none() && state.current_epoch() < term);
        let nodes = behind.map(|(id, _)| *id).collect::<NodeSet>().and(voters).nonempty()?;
        Some(InferredTerms::new(term, nodes))
    }

    /// The environment from which a Raft cluster of `count` nodes starts.
    pub(crate) fn with_inferred_terms(&self, count: u8) -> Cow<'_, Environment> {
        let Some(InferredTerms { term, nodes, .. }) = self.inferred_terms(count) else { return Cow::Borrowed(self) };
        let mut completed = self.clone();
        for id in nodes.iter() {
            completed.given_disk(id).epoch = Some(term);
        }
        Cow::Owned(completed)
    }

    /// Writes out the default terms that would otherwise be inferred, so that the nodes start in them after all.
    pub(crate) fn keep_default_terms(&mut self, count: u8) {
        let Some(InferredTerms { nodes, .. }) = self.inferred_terms(count) else { return };
        for (id, state) in self.given_states(count).unwrap_or_default() {
            if nodes.contains(id) {
                self.given_disk(id).epoch = Some(state.current_epoch());
            }
        }
    }
}

fn latest_entry_term(states: &[Node]) -> u64 {
    states.iter().map(|(_, state)| state.log_end().0).max().unwrap_or(0)
}

/// If the terms and votes contradict the election that the latest entry stems from: a node that has this entry, and
/// one sentence.
///
/// Earlier terms need no check, because a node that could win one of them could also win the latest.
pub(crate) fn impossible_terms(states: &[Node]) -> Option<(NodeId, String)> {
    let term = latest_entry_term(states);
    let (holder, _) = states.iter().find(|(_, state)| term > 0 && state.log_end().0 == term)?;
    let problem = too_few_voters(states, term).or_else(|| second_winner(states, term))?;
    let advice = format!("set `term = {term}` for the nodes in earlier terms");
    Some((*holder, format!("{holder} has an entry of term {term}, but {problem}: {advice} (Election Safety, §5.2)")))
}

fn too_few_voters(states: &[Node], term: u64) -> Option<String> {
    let reached: NodeSet =
        states.iter().filter(|(_, state)| state.current_epoch() >= term).map(|(id, _)| *id).collect();
    // A snapshot may hide the members that held the election, so those of any later entry count as well.
    let holders = states.iter().filter(|(_, state)| state.log_end().0 == term);
    let mut electorates = holders.flat_map(|(_, state)| {
        let entries_before = state.slots.iter().take_while(|(own, _)| *own < term).count();
        state.members_from(entries_before)
    });
    let is_possible = electorates.any(|members| members.is_majority(reached));
    (!is_possible).then(|| "no majority has reached that term".to_string())
}

fn second_winner(states: &[Node], term: u64) -> Option<String> {
    let mut candidates = states.iter().filter(|(_, state)| state.current_epoch() < term);
    candidates.find_map(|(candidate, own)| {
        let would_vote = |voter: &InitialState| {
            let is_vote_open = voter.current_epoch() == term && voter.vote.is_none_or(|vote| vote == *candidate);
            (voter.current_epoch() < term || is_vote_open) && voter.log_end() <= own.log_end()
        };
        let members = own.members_after(own.slots.len());
        let willing: NodeSet = states.iter().filter(|(_, voter)| would_vote(voter)).map(|(id, _)| *id).collect();
        let votes = willing.and(members.electorate());
        let may_campaign = own.members_from(own.commit).any(|members| members.electorate().contains(*candidate));
        (may_campaign && members.is_majority(votes))
            .then(|| format!("{candidate} can win that term again with the votes of {votes}"))
    })
}
