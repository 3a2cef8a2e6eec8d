//! Orders the sentences of an answer, and decides which of them are details.
//!
//! The main part states the subject, names its causes with their repair, and explains the mechanism. The remaining
//! facts and the evidence of the experiments are details.

use super::causal_past::CausalPast;
use super::claim::Claim;
use super::diagnosis::{Account, Diagnosis};
use super::experiments::Results;
use super::finding::Finding;
use super::run::Run;
use super::wording;
use crate::protocol::Point;

/// The main part takes a further sentence of the mechanism only if it then has no more words than this.
const MAX_WORDS: usize = 120;
/// The same for [`Account::leading_facts`].
const MAX_WORDS_OF_FACTS: usize = 75;

pub(super) struct Layout {
    pub claims: Vec<Claim>,
    /// The index of the first claim that is a detail.
    pub details_from: usize,
}

/// Turns a diagnosis and the results of its experiments into claims, in the order in which they are displayed. A
/// finding is left out if the causes, the account or the chain of events in `past` say the same.
pub(super) fn arrange(run: &Run<'_>, diagnosis: &Diagnosis, results: &Results, past: &CausalPast) -> Layout {
    let Diagnosis { facts, account } = diagnosis;
    let is_named_cause = |finding: &Finding| {
        results.quotes_cause(finding) || (results.describes_cause(finding) && !account.repeats_causes)
    };

    // The mechanism drops only a fault's own event. The state that it has brought about, such as who is cut off from
    // whom, still helps the reader.
    let is_event = |finding: &Finding| {
        matches!(finding, Finding::Quoted(_) | Finding::TimedOut { .. } | Finding::MessageLost { .. })
    };
    let mut mechanism = mechanism_in_order(run, account);
    mechanism.retain(|finding| !(is_event(finding) && is_named_cause(finding)));

    let in_account = [&account.opening[..], &mechanism, &account.details].concat();
    let is_in_account = |fact: &Finding| in_account.iter().any(|finding| finding.covers(fact));
    let is_in_chain = |fact: &Finding| past.chain.iter().any(|link| fact.only_quotes(link.steps));
    let other_facts =
        facts.list.iter().filter(|fact| !is_named_cause(fact) && !is_in_account(fact) && !is_in_chain(fact));
    let details: Vec<Finding> = account.details.iter().chain(other_facts).cloned().collect();

    // The subject and its causes are in the main part however long they are. A bug is explained where the
    // answer first names it, since its name alone tells a learner nothing.
    let mut claims = wording::claims(run, &account.opening);
    claims.extend_from_slice(&results.main_claims);
    let mut bug_claims = results.bug_claims.clone();
    if results.blames_bug() {
        claims.append(&mut bug_claims);
    }
    let always_in_main_part = claims.len();
    claims.extend(wording::claims(run, &mechanism));
    if mechanism.iter().any(Finding::is_injected_bug) {
        claims.append(&mut bug_claims);
    }
    claims.extend(results.advice.clone());
    let details_from = count_fitting(&claims, MAX_WORDS).max(always_in_main_part);

    claims.extend(wording::claims(run, &details));
    if details.iter().any(Finding::is_injected_bug) {
        claims.append(&mut bug_claims);
    }
    claims.extend_from_slice(&results.details);
    Layout { claims, details_from }
}

/// What follows the opening of an account: as many leading facts as fit, then what has happened, then general rules.
/// The rules come last, so that they are the first to become details if the answer is too long.
fn mechanism_in_order(run: &Run<'_>, account: &Account) -> Vec<Finding> {
    let mut opening_and_facts = wording::claims(run, &account.opening);
    opening_and_facts.extend(wording::claims(run, &account.leading_facts));
    let fact_count = count_fitting(&opening_and_facts, MAX_WORDS_OF_FACTS).saturating_sub(account.opening.len());
    let leading_facts = &account.leading_facts[..fact_count];

    let rest = account.mechanism.iter().filter(|finding| !leading_facts.iter().any(|fact| finding.repeats(fact)));
    let (rules, history): (Vec<Finding>, _) = rest.cloned().partition(|finding| finding.makes_point(Point::Rule));
    [leading_facts, &history, &rules].concat()
}

/// How many of the first claims have at most so many words together.
fn count_fitting(claims: &[Claim], max_words: usize) -> usize {
    let mut words = 0;
    let still_fits = |claim: &&Claim| {
        words += claim.length_in_words();
        words <= max_words
    };
    claims.iter().take_while(still_fits).count()
}
