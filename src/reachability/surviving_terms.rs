//! What the logs reveal about the leaders of the terms in them, without any search.

use super::obstacle::{Obstacle, describe};
use super::rules::rank;
use super::{Log, node_at};

/// A term of which at least one entry is in the given logs.
#[derive(Clone, Copy)]
pub(super) struct SurvivingTerm<'a> {
    pub term: u64,
    /// The first server that has an entry of this term.
    pub holder: usize,
    /// What precedes the term's first entry. That was its leader's whole log when it won.
    pub winner_log: &'a [u64],
}

/// Logs that form a tree, and their terms in ascending order.
pub(super) struct SurvivingTerms<'a> {
    pub logs: &'a [Log],
    pub terms: Vec<SurvivingTerm<'a>>,
}

impl<'a> SurvivingTerms<'a> {
    /// Fails unless terms never decrease, and each term begins after the same entries in all logs.
    pub(super) fn of(logs: &'a [Log]) -> Result<SurvivingTerms<'a>, Obstacle> {
        let mut terms: Vec<SurvivingTerm<'a>> = Vec::new();
        for (server, log) in logs.iter().enumerate() {
            for (position, &term) in log.iter().enumerate() {
                let before = &log[..position];
                let (previous_term, _) = rank(before);
                if term < previous_term.max(1) {
                    return Err(decreasing_term(server, position + 1));
                }
                if term == previous_term {
                    continue;
                }

                let seen = SurvivingTerm { term, holder: server, winner_log: before };
                match terms.binary_search_by_key(&term, |known| known.term) {
                    Err(place) => terms.insert(place, seen),
                    // Comparing the last entries is enough, because their term has passed this check too.
                    Ok(place) if rank(terms[place].winner_log) == rank(before) => {}
                    Ok(place) => return Err(two_leaders(&terms[place], &seen)),
                }
            }
        }
        Ok(SurvivingTerms { logs, terms })
    }

    /// The longest logs that must have existed when this term began. None is a prefix of another, so each was on a
    /// server of its own: an entry that no server holds can never come back.
    pub(super) fn branches_before(&self, term: u64) -> Vec<&'a [u64]> {
        let mut branches: Vec<&'a [u64]> = Vec::new();
        for log in self.logs {
            let earlier = &log[..log.partition_point(|own| *own < term)];
            if !branches.iter().any(|branch| is_prefix(earlier, branch)) {
                branches.retain(|branch| !is_prefix(branch, earlier));
                branches.push(earlier);
            }
        }
        branches
    }
}

/// For logs of one tree, in which equal entries have equal predecessors (Log Matching).
pub(super) fn is_prefix(prefix: &[u64], log: &[u64]) -> bool {
    log.get(..prefix.len()).is_some_and(|start| start.last() == prefix.last())
}

fn decreasing_term(server: usize, index: usize) -> Obstacle {
    let text = format!("the term decreases at entry {index} of {} (§5.3)", node_at(server));
    Obstacle { kind: "decreasing-term", node: node_at(server), text }
}

fn two_leaders(first: &SurvivingTerm<'_>, second: &SurvivingTerm<'_>) -> Obstacle {
    let text = format!(
        "term {} had only one leader, which appended all its entries to one log. But they follow {} on {}, and {} \
         on {} (Log Matching, §5.3)",
        first.term,
        describe(first.winner_log),
        node_at(first.holder),
        describe(second.winner_log),
        node_at(second.holder),
    );
    Obstacle { kind: "two-leaders", node: node_at(second.holder), text }
}
