//! The reasons why Raft cannot reach given logs, in words.

use super::surviving_terms::{SurvivingTerm, SurvivingTerms};
use super::{log_text, node_at};
use crate::protocol::listed;
use crate::types::{NodeId, excerpt};

#[derive(Debug)]
pub(crate) struct Obstacle {
    /// A name that stays the same in later versions.
    pub kind: &'static str,
    /// The server whose log shows the problem best.
    pub node: NodeId,
    /// One or more sentences that follow a colon. The last has no period.
    pub text: String,
}

impl Obstacle {
    pub(super) fn decreasing_term(server: usize, index: usize) -> Obstacle {
        let text = format!("the term decreases at entry {index} of {} (§5.3)", node_at(server));
        Obstacle { kind: "decreasing-term", node: node_at(server), text }
    }

    pub(super) fn two_leaders(first: &SurvivingTerm<'_>, second: &SurvivingTerm<'_>) -> Obstacle {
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

    /// The winner was refused by the `finished` servers, and by one further server for each of the `branches`.
    pub(super) fn refused_winner(
        election: &SurvivingTerm<'_>,
        finished: &[usize],
        branches: &[&[u64]],
        servers: usize,
    ) -> Obstacle {
        let term = election.term;
        let winner_log = describe(election.winner_log);
        let mut text = format!("nobody could have won term {term}. Its winner had {winner_log}, but ");

        if !finished.is_empty() {
            let names = listed(finished.iter().map(|&server| node_at(server)));
            let logs = if finished.len() == 1 { "its final log" } else { "their final logs" };
            text += &format!("{names} already had {logs}, which no later leader could have sent");
        }
        if !branches.is_empty() {
            text += if finished.is_empty() { "" } else { ". Also, " };
            let logs = listed(branches.iter().map(|branch| quote(branch)));
            text += &if branches.len() == 1 {
                format!("{logs} survives from before that term, so some server had it")
            } else {
                format!("{logs} survive from before that term, so each was on a different server")
            };
        }

        let refusals = finished.len() + branches.len();
        text += &format!(
            ". So at least {refusals} of {servers} servers had a more up-to-date log and would have refused (§5.4.1)"
        );
        Obstacle { kind: "refused-winner", node: node_at(election.holder), text }
    }

    /// For logs that only the search has ruled out.
    pub(super) fn no_way(surviving: &SurvivingTerms<'_>) -> Obstacle {
        let text = "an exhaustive search finds no sequence of elections that leads to these logs. However the entries \
                    spread, either some term's winner lacks a majority or some log ends up different (§5.4.1)";
        let server = surviving.terms.last().map_or(0, |latest| latest.holder);
        Obstacle { kind: "no-way", node: node_at(server), text: text.to_string() }
    }
}

fn quote(log: &[u64]) -> String {
    format!("`{}`", excerpt(&log_text(log)))
}

fn describe(log: &[u64]) -> String {
    if log.is_empty() { "an empty log".to_string() } else { format!("the log {}", quote(log)) }
}
