//! Tells which nodes would win an election now.

use serde::Serialize;

use super::{Claim, ExplainSource, Prospect, Record, Run, questions, wording};
use crate::playground::view::NodeCard;
use crate::protocol::Reason;
use crate::types::NodeId;

/// Whether a node would win an election now.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Candidacy {
    /// The node.
    pub node: NodeId,
    /// Whether it would become leader. True for the current leader.
    pub wins: bool,
    /// Why, the most important reason first.
    pub reasons: Vec<Reason>,
}

/// Says for each node whether it would win an election at this moment, and why.
pub(crate) fn candidacies(run: &dyn ExplainSource, record: &Record) -> Vec<Candidacy> {
    let view = run.with_details(run.view(None));
    let run = Run::new((run, record), &view, None);
    let candidacy_of = |card: &NodeCard| {
        let (prospect, facts) = questions::try_candidacy(&run, card);
        let reasons = wording::claims(&run, &facts.list).iter().map(Claim::reason).collect();
        Candidacy { node: card.id, wins: prospect != Prospect::Loses, reasons }
    };
    view.nodes.iter().map(candidacy_of).collect()
}
