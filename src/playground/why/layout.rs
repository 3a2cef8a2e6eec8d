//! Orders the claims of an answer, decides which of them are details, and leaves out those that would repeat others.
//!
//! The main part states the subject, names its causes with their repair, and tells the mechanism. The remaining facts
//! and the evidence of the experiments are details.

use super::account::Account;
use super::causes::CausalPast;
use super::claim::{Claim, words_in};
use crate::protocol::Value;
use crate::types::Time;

/// The main part takes a further claim of the mechanism only if it then has no more words than this.
const MAX_WORDS: usize = 120;

/// If the main part has a claim of the first kind, facts of the other kinds add nothing to it.
const RESTATED: &[(&str, &[&str])] = &[
    ("no-leader", &["no-leader", "only-leaders-commit"]),
    ("other-leader", &["leads", "role", "later-epoch", "event"]),
    ("leader-without-majority", &["leads", "role", "event"]),
    ("commit-stalled", &["leads", "role", "event", "rule"]),
    ("leader-paused", &["leads", "role", "paused", "event"]),
    ("leads", &["leads", "role"]),
    ("reaches-majority", &["cut-off"]),
    ("superseded", &["commit-index"]),
    ("discarded", &["committed", "rule", "never-overwritten", "commit-index"]),
    ("votes-split", &["rival-candidates", "campaigning", "no-candidate", "tally"]),
    ("next-timeout", &["no-candidate"]),
    ("reaches-minority", &["cut-off", "tally"]),
    ("held-by-minority", &["copies-missing"]),
    ("copies-missing", &["copies-missing"]),
    ("copies-lost", &["message-lost"]),
    ("appended", &["in-log"]),
    ("behind", &["commit-index", "lacks-entry"]),
    ("committed-by", &["rule"]),
    ("won-votes", &["rule"]),
    ("timed-out", &["rule"]),
    ("mechanism", &["rule"]),
    ("copy-outdated", &["read-from-store"]),
];

/// What experiments add to an account.
#[derive(Default)]
pub(super) struct Findings {
    /// The causes and their repair, or else a remedy, or else that there is no result.
    pub verdict: Vec<Claim>,
    /// It ends the main part if there is room.
    pub advice: Option<Claim>,
    pub details: Vec<Claim>,
    /// The kinds of the claims that only describe a fault which the verdict names, each with the time of that fault.
    pub restated: Vec<(&'static str, Option<Time>)>,
    /// The numbers of the steps that brought these faults about.
    pub steps: Vec<u64>,
}

impl Findings {
    /// A claim with a time of its own is about the same fault only if the times agree.
    fn restates(&self, claim: &Claim) -> bool {
        let is_at =
            |at: Option<Time>| claim.values.get("at").is_none_or(|own| at.is_some_and(|at| *own == Value::text(&at)));
        // A line with a reference tells how the protocol has reacted to the fault.
        let quotes_fault = claim.section.is_empty() && self.steps.iter().any(|steps| quotes(claim, *steps));
        quotes_fault || self.restated.iter().any(|(kind, at)| *kind == claim.kind && is_at(*at))
    }
}

/// Returns all claims in order, and the index of the first detail.
pub(super) fn arrange(
    account: Account,
    findings: Findings,
    mut facts: Vec<Claim>,
    past: &CausalPast,
) -> (Vec<Claim>, usize) {
    let mut mechanism = account.mechanism;
    // The state that a fault has brought about, such as who is cut off from whom, does add to the mechanism.
    mechanism.retain(|claim| claim.values.get("at").is_none() || !findings.restates(claim));
    // General rules are the first to make room.
    mechanism.sort_by_key(|claim| claim.kind == "mechanism");
    facts.retain(|fact| !findings.restates(fact));

    let mut main = [account.opening, findings.verdict].concat();
    let mut details = Vec::new();
    for claim in mechanism.into_iter().chain(findings.advice) {
        let has_room = details.is_empty() && words_in(&main) + claim.length_in_words() <= MAX_WORDS;
        if has_room { main.push(claim) } else { details.push(claim) }
    }

    let told = [&main[..], &details].concat();
    facts.retain(|fact| {
        let is_listed = past.chain.iter().any(|link| quotes(fact, link.steps));
        let is_restated = told.iter().any(|claim| restates(claim, fact));
        !told.iter().any(|claim| claim.text == fact.text) && !is_listed && !is_restated
    });

    let details_from = main.len();
    ([main, details, facts, findings.details].concat(), details_from)
}

fn restates(claim: &Claim, fact: &Claim) -> bool {
    RESTATED.iter().any(|(kind, restated)| *kind == claim.kind && restated.contains(&fact.kind))
}

/// Whether a claim only quotes the event list's line for a step. That of a violation also says what is wrong.
fn quotes(claim: &Claim, steps: u64) -> bool {
    claim.kind == Claim::EVENT
        && claim.values.get("invariant").is_none()
        && claim.values.get("steps") == Some(&Value::Number(steps))
}
