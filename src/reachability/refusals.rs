//! Counts the servers that must have refused the winner of a term. This is the argument that a teacher would give, and
//! it explains most logs that form a tree but are unreachable.

use super::node_at;
use super::obstacle::{Obstacle, describe, quote};
use super::rules::{quorum, rank};
use super::surviving_terms::{SurvivingTerm, SurvivingTerms, is_prefix};
use crate::protocol::listed;

/// A term whose winner can't have had a majority.
pub(super) fn find_refused_winner(surviving: &SurvivingTerms<'_>) -> Option<Obstacle> {
    // Branches alone make the simpler argument, so it is tried for all terms first.
    let by_branches = surviving.terms.iter().find_map(|election| count_refusals(surviving, election, &[]));
    by_branches.or_else(|| {
        surviving.terms.iter().find_map(|election| {
            let mut finished: Vec<usize> = (0..surviving.logs.len()).collect();
            finished.retain(|&server| {
                let log = &surviving.logs[server];
                rank(log) > rank(election.winner_log) && is_complete_before(surviving, log, election.term)
            });
            count_refusals(surviving, election, &finished)
        })
    })
}

/// `finished` are servers that already had their final logs at the election, and refused the winner because of them.
fn count_refusals(
    surviving: &SurvivingTerms<'_>,
    election: &SurvivingTerm<'_>,
    finished: &[usize],
) -> Option<Obstacle> {
    let mut better_branches = surviving.branches_before(election.term);
    better_branches.retain(|branch| {
        let is_counted_already = finished.iter().any(|&server| rank(&surviving.logs[server]) == rank(branch));
        rank(branch) > rank(election.winner_log) && !is_counted_already
    });
    let servers = surviving.logs.len();
    let possible_votes = servers - finished.len() - better_branches.len();
    (possible_votes < quorum(servers)).then(|| refused_winner(election, finished, &better_branches, servers))
}

/// Whether a server must have had this final log before `term`, because no leader from then on can have sent it.
fn is_complete_before(surviving: &SurvivingTerms<'_>, log: &[u64], term: u64) -> bool {
    let (mut best_last_term, _) = rank(log);
    for later in surviving.terms.iter().filter(|later| is_prefix(log, later.winner_log)) {
        best_last_term = later.term;
    }
    if best_last_term >= term {
        return false;
    }

    // What remains is a leader of a term that the logs don't show. Its log may end in entries of another such term.
    let is_unseen = |term: &u64| surviving.terms.binary_search_by_key(term, |seen| seen.term).is_err();
    best_last_term = (best_last_term..term).rfind(is_unseen).unwrap_or(best_last_term);
    // The first such term is its best chance, because branches only grow.
    let Some(first_chance) = (term..u64::MAX).find(is_unseen) else { return false };
    let branches = surviving.branches_before(first_chance);
    let refusals = branches.iter().filter(|branch| branch.last() > Some(&best_last_term)).count();
    let servers = surviving.logs.len();
    servers - refusals < quorum(servers)
}

/// The winner was refused by the `finished` servers, and by one further server for each of the `branches`.
fn refused_winner(election: &SurvivingTerm<'_>, finished: &[usize], branches: &[&[u64]], servers: usize) -> Obstacle {
    let term = election.term;
    let winner_log = describe(election.winner_log);
    let mut text = format!("nobody could have won term {term}. Its winner would have had {winner_log}, but ");

    if !finished.is_empty() {
        let names = listed(finished.iter().map(|&server| node_at(server)));
        let logs = if finished.len() == 1 { "its final log" } else { "their final logs" };
        text += &format!("{names} already had {logs}, which no later leader could have sent");
    }
    if !branches.is_empty() {
        text += if finished.is_empty() { "" } else { ". Also, " };
        let logs = listed(branches.iter().map(|branch| quote(branch)));
        text += &if branches.len() == 1 {
            format!("the log {logs} survives from before that term, so some server had it")
        } else {
            format!(
                "the logs {logs} survive from before that term. None is a prefix of another, so each was on a \
                 different server"
            )
        };
    }

    let refusals = finished.len() + branches.len();
    text += &format!(
        ". At least {refusals} of the {servers} servers were thus more up to date, and would have refused (§5.4.1)"
    );
    Obstacle { kind: "refused-winner", node: node_at(election.holder), text }
}
