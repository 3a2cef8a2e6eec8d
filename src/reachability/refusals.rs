//! Counts the servers that must have refused the winner of a term. This is the argument that a teacher would give, and
//! it explains most logs that form a tree but are unreachable.

use super::obstacle::Obstacle;
use super::rules::{quorum, rank};
use super::surviving_terms::{SurvivingTerm, SurvivingTerms, is_prefix};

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
    (possible_votes < quorum(servers)).then(|| Obstacle::refused_winner(election, finished, &better_branches, servers))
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
