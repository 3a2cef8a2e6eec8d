//! Explains a moment of a run: whether an entry is safe, why no node leads, why a request waits.
//!
//! A [`Question`] is a line of text: `leader`, `entry 5`, `refusal n3`, `client c1`. The answer consists of [`Claim`]s,
//! each with a kind and values, and its sentences are made from them. They come from the protocol, from the recorded
//! events, and from the state of machines and links. If the outcome is bad, `experiments` find its cause. The
//! `CausalPast` lists the events that led to this.
//!
//! An answer promises no progress. It says "never" only while the assumptions of the protocol hold, and "can" only with
//! a schedule that shows it. `tests/native/explain/oracle/` checks every kind of claim in runs with random faults.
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
//! | `question.rs`, `answer.rs`, `claim.rs` | a question, and the answer in the making |
//! | `leaders.rs`, `changes.rs`, `elections.rs` | the questions `leader`, `changes` and `elections` |
//! | `entries.rs`, `futures.rs`, `schedule.rs` | the question `entry` |
//! | `requests.rs`, `waiting.rs`, `last_attempt.rs` | the questions `client` and `request` |
//! | `nodes.rs` | the questions `node`, `refusal`, `message` and `violation` |
//! | `obstacles.rs`, `links.rs`, `assumptions.rs`, `breach.rs` | claims about faults, which many answers share |
//!
//! ```
//! use raft_playground::playground::open;
//! use raft_playground::playground::settings::Settings;
//! use raft_playground::types::Span;
//!
//! let mut cluster = open(&Settings::default())?;
//! cluster.advance(Span::millis(500))?;
//! let explained = cluster.explain("leader")?;
//! assert_eq!(explained.claims[0].kind, "leads");
//! assert_eq!(explained.answer.reasons[0].text, "n5 leads term 1.");
//! assert!(explained.answer.past.chain.iter().any(|link| link.text.contains("asks for votes in term 1")));
//! # Ok::<(), raft_playground::sim::Refused>(())
//! ```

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
mod leaders;
mod links;
mod nodes;
mod obstacles;
mod question;
mod record;
mod requests;
mod schedule;
mod snapshots;
mod source;
mod summary;
mod waiting;

pub(crate) use breach::Breach;
pub use causes::ChainLink;
pub use claim::{Claim, Experiment};
pub(crate) use experiments::{ExperimentCluster, Subject};
pub(crate) use question::Asked;
pub use question::Question;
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
    /// The index of the first claim that is a detail. Those before it have at most five sentences.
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
    // A view shows only a window of each log, which must include the slot in question.
    let from_slot = match asked {
        Asked::About(Question::Entry { slot, .. }) => Some(slot),
        _ => None,
    };
    let view = run.view(from_slot);
    let mut explainer = Explainer { breaches, ..Explainer::new(run, record, &view) };
    match asked {
        Asked::Changes => explainer.explain_changes(),
        Asked::About(Question::Leader) => explainer.explain_leader(),
        Asked::About(Question::Entry { of, slot }) => {
            let card = of.map(|node| explainer.card(node)).transpose()?;
            explainer.explain_entry(card, slot);
        }
        Asked::About(Question::Refusal(node)) => explainer.explain_refusal(explainer.card(node)?),
        Asked::About(Question::Request { client, seq }) => explainer.explain_request(client, seq)?,
        Asked::About(Question::Node(node)) => explainer.explain_node(explainer.card(node)?),
        Asked::About(Question::Message(id)) => explainer.explain_message(id)?,
        Asked::About(Question::Violation) => explainer.explain_violation(),
        Asked::About(Question::Elections) => explainer.explain_elections(),
    }
    if let Some(subject) = subject {
        explainer.add_experiments(asked, subject);
    }

    // Several claims can be about the same event.
    explainer.events.sort_unstable();
    explainer.events.dedup();
    let answer = Answer {
        question: asked.to_string(),
        moment: format!("{}#{}", view.now, view.steps),
        reasons: explainer.claims.iter().map(Claim::reason).collect(),
        past: record.causal_past(&explainer.events, &|process| explainer.name(process)),
    };
    Ok(Explained { details_from: details_from(&explainer.claims), claims: explainer.claims, answer })
}

/// At most this many sentences come before the details of an answer.
const MAIN_SENTENCES: usize = 5;

/// The index of the first claim that no longer fits into the main part of an answer. The first claim always fits.
fn details_from(claims: &[Claim]) -> usize {
    let mut sentences = 0;
    for (index, claim) in claims.iter().enumerate() {
        sentences += claim.length_in_sentences();
        if sentences > MAIN_SENTENCES {
            return index.max(1);
        }
    }
    claims.len()
}
