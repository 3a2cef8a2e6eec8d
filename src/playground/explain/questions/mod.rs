//! One module for each question. Its `diagnose` notes the facts, and tries its subjects in the order of their
//! importance.
//!
//! Where the stage recognizes an [`Outcome`](crate::playground::outcomes::Outcome) that fits the question, that comes
//! first, so that the answer explains the caption on screen.

mod changes;
mod elections;
mod entry;
mod leader;
mod message;
mod node;
mod refusal;
mod request;
mod violation;

pub(super) use elections::{Prospect, try_candidacy};

use super::diagnosis::Diagnosis;
use super::experiments::Original;
use super::finding::Finding;
use super::mechanisms::other_protocols;
use super::question::{Asked, Question};
use super::run::Run;
use super::subjects;
use crate::playground::view::NodeCard;
use crate::protocol::Point;
use crate::types::NodeId;

/// Diagnoses any question, or fails if it names something that does not exist. Only with an `original` run to copy can
/// a diagnosis find that a write is lost.
pub(super) fn diagnose(run: &Run<'_>, asked: Asked, original: Option<&Original<'_>>) -> Result<Diagnosis, String> {
    let diagnosis = match asked {
        Asked::Changes => changes::diagnose(run),
        Asked::About(Question::Leader) => leader::diagnose(run),
        Asked::About(Question::Elections) => elections::diagnose(run),
        Asked::About(Question::Node(id)) => node::diagnose(run, named_node(run, id)?),
        Asked::About(Question::Refusal(id)) => refusal::diagnose(run, named_node(run, id)?.id),
        Asked::About(Question::Entry { of, slot }) => {
            entry::diagnose(run, of.map(|id| named_node(run, id)).transpose()?, slot)
        }
        Asked::About(Question::Message(id)) => message::diagnose(run, id)?,
        Asked::About(Question::Violation) => violation::diagnose(run),
        // A request decides for itself whether a violation is its subject.
        Asked::About(Question::Request { client, seq }) => {
            return Ok(add_common_findings(run, request::diagnose(run, client, seq, original)?));
        }
    };

    // A broken guarantee matters more than whatever else the question is about.
    let Diagnosis { facts, account } = add_common_findings(run, diagnosis);
    let account = subjects::violation::account_for_violation(run, &facts).unwrap_or(account);
    Ok(Diagnosis { facts, account })
}

fn named_node<'a>(run: &Run<'a>, id: NodeId) -> Result<&'a NodeCard, String> {
    let nodes = &run.view.nodes;
    nodes.get(id.index()).ok_or_else(|| format!("there is no {id}: expected n1 to n{}", nodes.len()))
}

/// Adds what holds for any question.
fn add_common_findings(run: &Run<'_>, mut diagnosis: Diagnosis) -> Diagnosis {
    other_protocols::explain_lack_of_progress(run, &mut diagnosis.account);

    // A comparison with the election timeout ignores drift. That explains no further trouble, so it is the last detail.
    if diagnosis.facts.has_statement(Point::ElectionDuration) {
        diagnosis.facts.add(run.nodes_where(&|card| card.drift.is_some()).nonempty().map(Finding::ClocksDrift));
    }
    diagnosis
}
