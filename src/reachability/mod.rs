//! Decides whether Raft can reach given logs, and finds a history that does.
//!
//! Only the entries' terms count. The cluster runs correct Raft with fixed members, starts with empty logs, and keeps
//! what it has written to disk.
//!
//! Servers ignore messages of earlier terms, so any run can be reordered to finish one term before the next begins. In
//! each term, either nobody leads, or a server wins whose log is at least as up to date as those of a majority. It
//! appends any number of entries, and each other server receives any prefix of its log (`rules.rs`). Any number of
//! terms may follow the last one that the logs show.
//!
//! 1. `surviving_terms.rs` checks that the logs form a tree, which reveals each term's winning log.
//! 2. `refusals.rs` counts the servers that must have refused each of these winners.
//! 3. `search.rs` looks for elections that lead to the logs, and `history.rs` turns them into a history. It also
//!    searches under more generous rules than Raft's: if even these don't lead to the logs, nothing does.
//!
//! So "unreachable" is a proof, and "reachable" comes with a history that can be replayed. The two searches don't cover
//! all logs between them, and their budget is fixed, so the verdict can also be "undecided".

mod history;
mod log_tree;
mod matching;
mod needed_logs;
mod obstacle;
mod refusals;
pub(crate) mod rules;
mod search;
mod surviving_terms;
#[cfg(test)]
pub(crate) mod tests;

pub(crate) use history::Reign;
pub(crate) use obstacle::Obstacle;

use crate::types::NodeId;
use log_tree::LogTree;
use search::{Outcome, Rules, Search};
use surviving_terms::SurvivingTerms;

/// The term of each entry.
pub(crate) type Log = Vec<u64>;

/// The searches, in the order in which they are tried. The plainest histories come first, and most logs have one.
const SEARCHES: [Rules; 9] = [
    Rules::Exact { extra_leaders: 0, entries_may_vanish: false },
    Rules::Exact { extra_leaders: 1, entries_may_vanish: false },
    Rules::Exact { extra_leaders: 2, entries_may_vanish: false },
    Rules::Generous,
    Rules::Exact { extra_leaders: 3, entries_may_vanish: false },
    Rules::Exact { extra_leaders: 8, entries_may_vanish: false },
    Rules::Exact { extra_leaders: 2, entries_may_vanish: true },
    Rules::Exact { extra_leaders: 4, entries_may_vanish: true },
    Rules::Exact { extra_leaders: 8, entries_may_vanish: true },
];

#[derive(Debug)]
pub(crate) enum Verdict {
    /// The history has few leaders and few transfers, but not always the fewest.
    Reachable(Vec<Reign>),
    Unreachable(Obstacle),
    Undecided,
}

impl Verdict {
    /// The name that programs get.
    pub(crate) fn name(&self) -> &'static str {
        match self {
            Verdict::Reachable(_) => "reachable",
            Verdict::Unreachable(_) => "unreachable",
            Verdict::Undecided => "undecided",
        }
    }
}

/// Judges the logs of a whole cluster, starting with that of `n1`. There must be at least one.
pub(crate) fn decide(logs: &[Log]) -> Verdict {
    let terms = match SurvivingTerms::of(logs) {
        Ok(terms) => terms,
        Err(obstacle) => return Verdict::Unreachable(obstacle),
    };
    if let Some(obstacle) = refusals::find_refused_winner(&terms) {
        return Verdict::Unreachable(obstacle);
    }
    let Some(tree) = LogTree::new(&terms) else { return Verdict::Undecided };

    for rules in SEARCHES {
        let mut search = Search::new(tree.clone(), rules);
        match search.run() {
            Outcome::Found(elections) if rules != Rules::Generous => {
                return history::trace(search.tree(), &elections).map_or(Verdict::Undecided, Verdict::Reachable);
            }
            Outcome::Exhausted if rules == Rules::Generous => {
                return Verdict::Unreachable(no_way(&terms));
            }
            _ => {}
        }
    }
    Verdict::Undecided
}

/// The obstacle for logs that only the search has ruled out.
fn no_way(surviving: &SurvivingTerms<'_>) -> Obstacle {
    let text = "an exhaustive search finds no sequence of elections that leads to these logs. However the entries \
                spread, either some term's winner lacks a majority or some log ends up different (§5.4.1)";
    let server = surviving.terms.last().map_or(0, |latest| latest.holder);
    Obstacle { kind: "no-way", node: node_at(server), text: text.to_string() }
}

/// The terms of a log, separated by spaces.
pub(crate) fn log_text(log: &[u64]) -> String {
    log.iter().map(u64::to_string).collect::<Vec<_>>().join(" ")
}

/// The server whose log is at this position.
fn node_at(position: usize) -> NodeId {
    NodeId(u8::try_from(position + 1).unwrap_or(u8::MAX))
}
