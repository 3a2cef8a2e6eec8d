//! Answers "Why?". Users import this module as [`explain`](super::explain), which describes questions and answers.
//!
//! An answer has one subject. It collects the facts about a question, chooses the subject among them, and has
//! experiments test exactly that subject. The facts that this leaves over become the details.
//!
//! Whether an entry can still be overwritten is not deduced from the logs, since stale leaders and messages in flight
//! make that easy to get wrong: `futures.rs` lets it happen in a copy of the cluster, and the answer carries the steps.
//!
//! A run does not store its past. [`crate::playground::Playground::explain`] replays the last steps and makes a
//! `Record` of them.
//!
//! | files | job |
//! | --- | --- |
//! | `source.rs` | what answers read of the run's present, for any protocol |
//! | `record.rs`, `event.rs`, `summary.rs`, `causes.rs` | the run's recent past, and the causal past of an event |
//! | `request_log.rs` | the requests of clients: which were late, and which stale |
//! | `question.rs`, `answer.rs`, `claim.rs` | a question, and the facts about it |
//! | `subject.rs`, `account/`, `mechanisms.rs` | what the answer is about, how that came about, and the rule behind it |
//! | `experiments/` | the causes of that subject, and its repair |
//! | `layout.rs` | the order of all this, without repetitions |
//! | `leaders.rs`, `changes.rs`, `elections.rs` | the questions `leader`, `changes` and `elections` |
//! | `entries.rs`, `futures.rs`, `schedule.rs` | the question `entry` |
//! | `requests.rs`, `waiting.rs`, `last_attempt.rs` | the questions `client` and `request` |
//! | `nodes.rs` | the questions `node`, `refusal`, `message` and `violation` |
//! | `votes.rs` | why a vote was granted, for a question to a learner |
//! | `obstacles.rs`, `links.rs`, `assumptions.rs`, `breach.rs` | claims about faults, which many answers share |

mod account;
mod answer;
mod assumptions;
mod breach;
mod causes;
mod changes;
mod claim;
mod elections;
mod entries;
mod event;
mod experiments;
mod futures;
mod last_attempt;
mod layout;
mod leaders;
mod links;
mod mechanisms;
mod nodes;
mod obstacles;
mod question;
mod record;
mod request_log;
mod requests;
mod schedule;
mod snapshots;
mod source;
mod subject;
mod summary;
mod votes;
mod waiting;

pub(crate) use answer::ViewAfter;
pub(crate) use breach::Breach;
pub use causes::ChainLink;
pub use claim::{Claim, Experiment};
pub(crate) use experiments::{ExperimentCluster, Original};
pub(crate) use question::Asked;
pub use question::Question;
pub use subject::Subject;
pub(crate) use votes::granted_vote;
#[doc(hidden)]
pub use {
    causes::{CausalPast, LINKS},
    record::Record,
    source::{ExplainSource, Trial, TriedElection},
};

use serde::Serialize;

use crate::playground::view::NodeCard;
use crate::protocol::Reason;
use crate::types::NodeId;
use answer::Explainer;
use elections::{Mood, Prospect};

/// The answer to a question.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Answer {
    /// The question as a text.
    pub question: String,
    /// The moment of the question as a text: `250ms#312`.
    pub moment: String,
    /// The explanation, the most important sentence first.
    pub reasons: Vec<Reason>,
    /// The events that led to it.
    #[serde(flatten)]
    pub past: CausalPast,
}

/// An answer with the claims that its sentences are made from.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Explained {
    /// One for each reason, in the same order.
    pub claims: Vec<Claim>,
    /// The index of the first claim that is a detail. Those before it state the subject, its causes and its mechanism.
    pub details_from: usize,
    /// What the answer is about.
    pub subject: Subject,
    /// The sentences, and the events that led to this moment.
    #[serde(flatten)]
    pub answer: Answer,
}

/// Whether a node would win an election now.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[doc(hidden)]
pub struct Candidacy {
    /// The node.
    pub node: NodeId,
    /// Whether it would become leader. True for the current leader.
    pub wins: bool,
    /// Why, the most important reason first.
    pub reasons: Vec<Reason>,
}

/// Says for each node whether it would win an election at this moment, and why.
#[doc(hidden)]
pub fn candidacies(run: &dyn ExplainSource, record: &Record) -> Vec<Candidacy> {
    let view = run.with_details(run.view(None));
    let candidacy_of = |card: &NodeCard| {
        let mut explainer = Explainer::new(run, record, &view);
        let prospect = explainer.add_candidacy(card, Mood::Conditional);
        let reasons = explainer.claims.iter().map(Claim::reason).collect();
        Candidacy { node: card.id, wins: prospect != Prospect::Loses, reasons }
    };
    view.nodes.iter().map(candidacy_of).collect()
}

/// Whether a node would win an election, and why, worded for a question that supposes this election.
pub(crate) fn candidacy(run: &dyn ExplainSource, record: &Record, node: NodeId) -> (bool, Vec<Claim>) {
    let view = run.with_details(run.view(None));
    let mut explainer = Explainer::new(run, record, &view);
    let prospect = explainer.add_candidacy(&view.nodes[node.index()], Mood::Indicative);
    (prospect != Prospect::Loses, explainer.claims)
}

/// The facts about a question without an account, for the reason of a quiz: the learner has just seen what happened.
pub(crate) fn bare_facts(
    (run, record): (&dyn ExplainSource, &Record),
    breaches: &[Breach],
    asked: Asked,
) -> Result<Vec<Claim>, String> {
    let view = run.with_details(run.view(asked.slot()));
    let mut explainer = Explainer { breaches: Some(breaches), ..Explainer::new(run, record, &view) };
    explainer.add_facts(asked)?;
    Ok(explainer.claims)
}

/// Answers a question about the moment at which `record` ends. Without the steps of the run, it states no guarantee.
///
/// # Errors
///
/// If the question names a node, client, request or message that does not exist.
#[doc(hidden)]
pub fn answer(run: &dyn ExplainSource, record: &Record, question: &Question) -> Result<Answer, String> {
    Ok(explain((run, record), None, None, Asked::About(*question))?.answer)
}

/// What an answer can know of a run beyond its present and its record.
#[derive(Clone, Copy)]
pub(crate) struct History<'a> {
    pub breaches: &'a [Breach],
    pub view_after: ViewAfter<'a>,
}

/// Answers a question about the moment at which `record` ends.
///
/// Without a `history`, the answer states no guarantee. Experiments run only if there is an `original` to copy.
pub(crate) fn explain(
    (run, record): (&dyn ExplainSource, &Record),
    history: Option<History<'_>>,
    original: Option<&Original<'_>>,
    asked: Asked,
) -> Result<Explained, String> {
    let view = run.with_details(run.view(asked.slot()));
    let mut explainer = Explainer::new(run, record, &view);
    if let Some(History { breaches, view_after }) = history {
        explainer.breaches = Some(breaches);
        explainer.past = view_after;
    }
    explainer.add_facts(asked)?;

    let lost_write = original.and_then(|original| explainer.lost_write_account(asked, original));
    let account = lost_write.unwrap_or_else(|| explainer.account(asked));
    let mut findings = original.map(|original| explainer.run_experiments(&account, original)).unwrap_or_default();
    // Each verdict on a node needs its reason, even if that is a cause too.
    if matches!(asked, Asked::About(Question::Elections)) {
        findings.restated.clear();
    }

    // The event that the subject is about comes first, and the user's own actions next.
    let (own_event, others) = account.events.split_at(account.events.len().min(1));
    let faults: Vec<usize> = findings.steps.iter().filter_map(|steps| record.event_after_steps(*steps)).collect();
    let events = [own_event, &faults, others].concat();
    let past = record.causal_past(&events, &|process| explainer.name(process));

    let subject = account.situation.subject(account.began);
    let facts = [&explainer.claims[..], &explainer.timing_details()].concat();
    let (claims, details_from) = layout::arrange(account, findings, facts, &past);
    let answer = Answer {
        question: asked.to_string(),
        moment: format!("{}#{}", view.now, view.steps),
        reasons: claims.iter().map(Claim::reason).collect(),
        past,
    };
    Ok(Explained { claims, details_from, subject, answer })
}
