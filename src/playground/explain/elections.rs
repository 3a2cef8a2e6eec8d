//! Answers for each node whether it would win an election now.
//!
//! Many rules decide this: who is reachable, whose log is newer, who has voted already, pre-vote, priorities. So nothing
//! is computed here. In a copy of the cluster the election timer of the node fires, and all messages arrive.

use super::answer::Explainer;
use crate::playground::view::NodeCard;
use crate::protocol::view::Shape;
use crate::protocol::{Listed, Value, claim};
use crate::types::NodeSet;

impl Explainer<'_> {
    /// The answer to the question `elections`.
    pub(super) fn explain_elections(&mut self) {
        self.add_bad_timing(None);
        let is_too_slow = self.claims.iter().any(|claim| claim.kind == "timeout-too-short");
        // The copy delivers them in one order, and a request for votes can overtake them in another.
        if self.view.messages.iter().any(|card| card.shape == Shape::Square && !card.reply && card.lost.is_none()) {
            self.say(claim!(
                "entries-under-way"(),
                "Entries are still on their way, and this answer tries only one order in which messages arrive."
            ));
        }
        for card in &self.view.nodes {
            let earlier = std::mem::take(&mut self.claims);
            let wins = self.add_candidacy(card);
            let reasons = std::mem::replace(&mut self.claims, earlier);
            match wins {
                None => {}
                Some(true)
                    if is_too_slow
                        && card.drift.is_none()
                        && reasons
                            .iter()
                            .any(|claim| claim.values.get("votes") != Some(&Value::Nodes(NodeSet::EMPTY))) =>
                {
                    self.say(claim!(
                        "votes-too-late"(node = card.id),
                        "{node} would not win an election now: its timer runs out before the votes arrive."
                    ));
                    continue;
                }
                Some(true) => self.say(claim!(
                    "would-win"(node = card.id),
                    "{node} would win an election now, unless a timer runs out first."
                )),
                Some(false) => self.say(claim!("would-lose"(node = card.id), "{node} would not win an election now.")),
            }
            self.claims.extend(reasons);
        }
    }

    /// Says how an election of this node would end. Returns whether it wins; none for the current leader.
    pub(super) fn add_candidacy(&mut self, card: &NodeCard) -> Option<bool> {
        let node = card.id;
        if !card.up || card.paused {
            self.add_stopped(card);
            return Some(false);
        }
        if self.leaders().first().is_some_and(|leader| leader.id == node) {
            self.add_leads(card);
            return None;
        }
        let Some(election) = self.run.try_election(node) else {
            self.say(claim!(
                "starts-no-election"(node, role = card.node.role),
                "In its role, {role}, {node} starts no election."
            ));
            return Some(false);
        };
        let votes = Listed(election.supporters.without(node));
        if election.wins {
            self.say(match votes.0 {
                NodeSet::EMPTY => claim!("would-support"(node, votes), "{node} needs no other node."),
                _ => claim!("would-support"(node, votes), "{votes} would support {node}, so it has a majority."),
            });
            return Some(true);
        }
        self.add_if_no_member(node);
        if let Some(rival) = election.rival {
            self.say(claim!(
                "would-be-beaten"(node, rival),
                "{rival} would win first, in an election that is already under way."
            ));
            return Some(false);
        }
        for (who, refusal) in &election.refusals {
            let (event, values, text) = refusal.write(&|id| self.name(id.into()));
            let mut claim = self.write(text.section, &claim!("would-refuse"(node, who, event), "{who} {}.", text.text));
            claim.values.extend(&values);
            self.push(claim);
        }
        self.add_unreachable(node, election.silent);
        Some(false)
    }
}
