//! Chooses the opening of an answer: what happened, and then the rule of the protocol behind it.
//!
//! An opening has at most three claims, which must make sense without the others, because a cause that experiments find
//! comes right after them. It takes claims from the facts, and adds those that only sum up or state a rule. The rule is
//! chosen from the state and the record, so it is the one that applies to this run.

mod lag;
mod late;
mod leadership;
mod requests;

use super::answer::Explainer;
use super::claim::Claim;
use super::question::{Asked, Question};
use crate::protocol::{Mechanism, Sentence};

/// The claims that an answer begins with, in order.
struct Opening(Vec<Claim>);

impl Opening {
    /// Leaves out the claims that are missing, such as a rule that the protocol does not have.
    fn of<const N: usize>(claims: [Option<Claim>; N]) -> Opening {
        Opening(claims.into_iter().flatten().collect())
    }

    fn after(mut self, first: Option<Claim>) -> Opening {
        self.0.splice(0..0, first);
        self
    }
}

impl Explainer<'_> {
    /// Puts the opening first. Call it after all facts have been added. If nothing has gone wrong, the facts are in the
    /// right order already.
    pub(super) fn add_opening(&mut self, asked: Asked) {
        let nodes = &self.view.nodes;
        let opening = match asked {
            Asked::Changes => self.open_changes(),
            Asked::About(Question::Leader) => self.open_leader(),
            Asked::About(Question::Elections) => self.open_elections(),
            Asked::About(Question::Node(node)) => self.open_node(&nodes[node.index()]),
            Asked::About(Question::Entry { .. }) if self.has_fact(&["replaced"]) => {
                Some(Opening::of([self.fact(&["committed"]), self.fact(&["replaced"])]))
            }
            Asked::About(Question::Entry { of: Some(node), slot }) => self.open_entry(&nodes[node.index()], slot),
            Asked::About(Question::Request { client, seq }) => self.open_request(client, seq),
            Asked::About(Question::Violation) => self.open_violation(),
            Asked::About(_) => None,
        };
        if let Some(Opening(claims)) = opening.filter(|opening| !opening.0.is_empty()) {
            self.claims.retain(|claim| !claims.contains(claim));
            self.opening = claims.len();
            self.claims.splice(0..0, claims);
        }
        self.opening = self.opening.min(self.claims.len());
    }

    /// Adds the rule that a read has relied on, if it broke a guarantee by using a lease.
    fn open_violation(&self) -> Option<Opening> {
        let rule = self.rule_for(Mechanism::Lease);
        self.has_fact(&["read-by-lease"])
            .then(|| Opening::of([self.fact(&["violation"]), self.fact(&["guarantee"]), rule]))
    }

    /// A claim of the first of these kinds that the answer has.
    fn fact(&self, kinds: &[&str]) -> Option<Claim> {
        kinds.iter().find_map(|kind| self.claims.iter().find(|claim| claim.kind == *kind)).cloned()
    }

    /// A claim that only an opening has.
    fn summary(&self, sentence: &Sentence) -> Option<Claim> {
        Some(self.write("", sentence))
    }
}
