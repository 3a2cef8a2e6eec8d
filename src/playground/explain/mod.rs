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
mod experiments;
mod futures;
mod leaders;
mod links;
mod nodes;
mod obstacles;
mod question;
mod record;
mod requests;
mod source;
mod waiting;

pub(crate) use breach::Breach;
pub use causes::ChainLink;
pub use claim::{Claim, Experiment};
pub(crate) use experiments::{Specimen, Subject};
pub(crate) use question::Asked;
pub use question::Question;
#[doc(hidden)]
pub use {
    causes::{CausalPast, LINKS},
    record::Record,
    source::{ExplainSource, Trial, TriedElection},
};

use serde::Serialize;

use crate::playground::view::View;
use crate::protocol::Reason;
use crate::types::NodeId;
use answer::Explainer;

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

fn explainer<'a>(run: &'a dyn ExplainSource, record: &'a Record, view: &'a View) -> Explainer<'a> {
    Explainer { run, record, breaches: None, view, words: run.words(), claims: Vec::new(), events: Vec::new() }
}

/// Says for each node whether it would win an election at this moment, and why.
#[doc(hidden)]
pub fn candidacies(run: &dyn ExplainSource, record: &Record) -> Vec<Candidacy> {
    let view = run.view(None);
    let candidacy = |node: NodeId| {
        let (wins, claims) = candidacy(run, record, &view, node);
        Candidacy { node, wins, reasons: claims.iter().map(Claim::reason).collect() }
    };
    view.nodes.iter().map(|card| candidacy(card.id)).collect()
}

/// Whether a node of the view would win an election, and why.
pub(crate) fn candidacy(run: &dyn ExplainSource, record: &Record, view: &View, node: NodeId) -> (bool, Vec<Claim>) {
    let mut explainer = explainer(run, record, view);
    (explainer.add_candidacy(&view.nodes[node.index()]).unwrap_or(true), explainer.claims)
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

/// Runs experiments if it gets their `subject`.
pub(crate) fn explain(
    (run, record): (&dyn ExplainSource, &Record),
    breaches: Option<&[Breach]>,
    subject: Option<&Subject<'_>>,
    asked: Asked,
) -> Result<Explained, String> {
    let view = run.view(if let Asked::About(Question::Entry { slot, .. }) = asked { Some(slot) } else { None });
    let mut it = Explainer { breaches, ..explainer(run, record, &view) };
    match asked {
        Asked::Changes => it.explain_changes(),
        Asked::About(Question::Leader) => it.explain_leader(),
        Asked::About(Question::Entry { of, slot }) => it.explain_entry(of.map(|node| it.card(node)).transpose()?, slot),
        Asked::About(Question::Refusal(node)) => it.explain_refusal(it.card(node)?),
        Asked::About(Question::Request { client, seq }) => it.explain_request(client, seq)?,
        Asked::About(Question::Node(node)) => it.explain_node(it.card(node)?),
        Asked::About(Question::Message(id)) => it.explain_message(id)?,
        Asked::About(Question::Violation) => it.explain_violation(),
        Asked::About(Question::Elections) => it.explain_elections(),
    }
    subject.iter().for_each(|subject| it.add_experiments(asked, subject));
    it.events.sort_unstable();
    it.events.dedup();
    let answer = Answer {
        question: asked.to_string(),
        moment: format!("{}#{}", view.now, view.steps),
        reasons: it.claims.iter().map(Claim::reason).collect(),
        past: record.causal_past(&it.events, &|process| it.name(process)),
    };
    Ok(Explained { details_from: details_from(&it.claims), claims: it.claims, answer })
}

/// So many sentences come before the details of an answer.
const MAIN_SENTENCES: usize = 5;

fn details_from(claims: &[Claim]) -> usize {
    let mut sentences = 0;
    let is_main = |claim: &&Claim| {
        sentences += 1 + claim.text.matches(". ").count();
        sentences <= MAIN_SENTENCES
    };
    claims.iter().take_while(is_main).count().max(claims.len().min(1))
}
