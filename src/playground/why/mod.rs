//! Answers "Why?". Users import this module as [`explain`](super::explain), which describes questions and answers.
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
//! | `question.rs`, `answer.rs`, `claim.rs`, `layout.rs` | a question, the answer in the making, and its order |
//! | `leaders.rs`, `changes.rs`, `elections.rs` | the questions `leader`, `changes` and `elections` |
//! | `entries.rs`, `futures.rs`, `schedule.rs` | the question `entry` |
//! | `requests.rs`, `waiting.rs`, `last_attempt.rs` | the questions `client` and `request` |
//! | `opening/`, `mechanisms.rs` | what an answer begins with: what happened, and the rule behind it |
//! | `nodes.rs` | the questions `node`, `refusal`, `message` and `violation` |
//! | `votes.rs` | why a vote was granted, for a question to a learner |
//! | `obstacles.rs`, `links.rs`, `assumptions.rs`, `breach.rs` | claims about faults, which many answers share |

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
mod opening;
mod question;
mod record;
mod request_log;
mod requests;
mod schedule;
mod snapshots;
mod source;
mod summary;
mod votes;
mod waiting;

pub(crate) use breach::Breach;
pub use causes::ChainLink;
pub use claim::{Claim, Experiment};
pub(crate) use experiments::{ExperimentCluster, Subject};
pub(crate) use question::Asked;
pub use question::Question;
pub(crate) use votes::granted_vote;
#[doc(hidden)]
pub use {
    causes::{CausalPast, LINKS},
    record::Record,
    source::{ExplainSource, Trial, TriedElection},
};

use serde::Serialize;

use crate::playground::view::{NodeCard, View};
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
    /// The index of the first claim that is a detail. Those before it have at most five sentences, and about 60 words.
    pub details_from: usize,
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
    let view = run.view(None);
    let candidacy_of = |card: &NodeCard| {
        let mut explainer = Explainer::new(run, record, &view);
        let prospect = explainer.add_candidacy(card, Mood::Conditional);
        let reasons = explainer.claims.iter().map(Claim::reason).collect();
        Candidacy { node: card.id, wins: prospect != Prospect::Loses, reasons }
    };
    view.nodes.iter().map(candidacy_of).collect()
}

/// Whether a node of the view would win an election, and why, worded for a question that supposes this election.
pub(crate) fn candidacy(run: &dyn ExplainSource, record: &Record, view: &View, node: NodeId) -> (bool, Vec<Claim>) {
    let mut explainer = Explainer::new(run, record, view);
    let prospect = explainer.add_candidacy(&view.nodes[node.index()], Mood::Indicative);
    (prospect != Prospect::Loses, explainer.claims)
}

/// The facts about a question without an opening, for the reason of a quiz: the learner has just seen what happened.
pub(crate) fn bare_facts(
    (run, record): (&dyn ExplainSource, &Record),
    breaches: &[Breach],
    asked: Asked,
) -> Result<Vec<Claim>, String> {
    let view = run.view(asked.slot());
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

/// Answers a question about the moment at which `record` ends.
///
/// `breaches` is `None` if the steps of the run are unknown; the answer then states no guarantee. Experiments run only
/// if there is a `subject`.
pub(crate) fn explain(
    (run, record): (&dyn ExplainSource, &Record),
    breaches: Option<&[Breach]>,
    subject: Option<&Subject<'_>>,
    asked: Asked,
) -> Result<Explained, String> {
    let view = run.view(asked.slot());
    let mut explainer = Explainer { breaches, ..Explainer::new(run, record, &view) };
    explainer.add_facts(asked)?;
    explainer.add_opening(asked);
    let mut findings = subject.map(|subject| explainer.run_experiments(asked, subject)).unwrap_or_default();
    findings.details.extend(explainer.timing_details(asked));
    let (claims, details_from) = layout::arrange(std::mem::take(&mut explainer.claims), explainer.opening, findings);

    // Several claims can be about the same event.
    explainer.events.sort_unstable();
    explainer.events.dedup();
    let answer = Answer {
        question: asked.to_string(),
        moment: format!("{}#{}", view.now, view.steps),
        reasons: claims.iter().map(Claim::reason).collect(),
        past: record.causal_past(&explainer.events, &|process| explainer.name(process)),
    };
    Ok(Explained { claims, details_from, answer })
}
