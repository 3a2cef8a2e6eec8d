//! Orders the sentences of an answer, and decides which of them are details.
//!
//! The main part states the subject, names its causes with their repair, and tells the mechanism. The remaining facts
//! and the evidence of the experiments are details.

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
    /// The findings that these claims are made from.
    pub shown: Vec<Finding>,
}

pub(super) fn arrange(run: &Run<'_>, diagnosis: &Diagnosis, results: &Results, past: &CausalPast) -> Layout {
    let Diagnosis { facts, account } = diagnosis;
    let is_named_cause = |finding: &Finding| {
        results.quotes_cause(finding) || (results.describes_cause(finding) && !account.repeats_causes)
    };

    // The state that a fault has brought about, such as who is cut off from whom, does add to the mechanism.
    let is_event =
        |it: &Finding| matches!(it, Finding::Quoted(_) | Finding::TimedOut { .. } | Finding::MessageLost { .. });
    let mut mechanism = mechanism_in_order(run, account);
    mechanism.retain(|finding| !(is_event(finding) && is_named_cause(finding)));

    let told = [&account.opening[..], &mechanism, &account.details].concat();
    let is_included = |fact: &Finding| told.iter().any(|told| told.covers(fact));
    let is_in_chain = |fact: &Finding| past.chain.iter().any(|link| fact.only_quotes(link.steps));
    let mut details = facts.list.clone();
    details.retain(|fact| !is_named_cause(fact) && !is_included(fact) && !is_in_chain(fact));
    details.splice(..0, account.details.iter().cloned());

    let mut claims = wording::claims(run, &account.opening);
    claims.extend_from_slice(&results.main_claims);
    let essential = claims.len();
    claims.extend(wording::claims(run, &mechanism));
    claims.extend(results.advice.clone());
    let details_from = count_fitting(&claims, MAX_WORDS).max(essential);

    claims.extend(wording::claims(run, &details));
    claims.extend_from_slice(&results.details);
    Layout { claims, details_from, shown: [account.opening.clone(), mechanism, details].concat() }
}

/// General rules come last, so that they are the first to make room.
fn mechanism_in_order(run: &Run<'_>, account: &Account) -> Vec<Finding> {
    let mut with_facts = wording::claims(run, &account.opening);
    with_facts.extend(wording::claims(run, &account.leading_facts));
    let fitting = count_fitting(&with_facts, MAX_WORDS_OF_FACTS).saturating_sub(account.opening.len());
    let leading_facts = &account.leading_facts[..fitting];

    let own = account.mechanism.iter().filter(|finding| !leading_facts.iter().any(|fact| finding.repeats(fact)));
    let (rules, mut steps): (Vec<Finding>, _) = own.cloned().partition(|finding| finding.makes_point(Point::Rule));
    steps.splice(..0, leading_facts.iter().cloned());
    steps.extend(rules);
    steps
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
