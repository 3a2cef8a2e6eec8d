//! Answers for each node whether it would win an election now.
//!
//! Many rules decide this: who is reachable, whose log is newer, who has voted already, pre-vote, priorities. So
//! nothing is computed here. In a copy of the cluster the election timer of the node fires, and all messages arrive.

use super::answer::Explainer;
use crate::playground::view::NodeCard;
use crate::protocol::view::{Description, NodeView, Shape};
use crate::protocol::{Listed, Value, Values, claim};
use crate::rng::Ratio;
use crate::types::{NodeId, NodeSet};

impl Explainer<'_> {
    /// The answer to the question `elections`.
    pub(super) fn explain_elections(&mut self) {
        self.add_bad_timing(None);
        self.add_lossy_links(&|_, _| true);
        let slow = self.claims.iter().any(|claim| claim.kind == "timeout-too-short");
        // The copy delivers them in one order, and a request for votes can overtake them in another.
        let mut messages = self.view.messages.iter().filter(|card| card.lost.is_none());
        if self.words.has_elections() && messages.any(|card| card.shape == Shape::Square && !card.reply) {
            self.say(claim!(
                "entries-under-way"(),
                "Entries are still on their way, and this answer tries only one order in which messages arrive."
            ));
        }
        for card in &self.view.nodes {
            let earlier = std::mem::take(&mut self.claims);
            let wins = self.add_candidacy(card);
            let reasons = std::mem::replace(&mut self.claims, earlier);
            wins.iter().for_each(|wins| self.add_outcome(card.id, *wins, slow));
            self.claims.extend(reasons);
        }
    }

    /// In the copy no message is lost at random and no other timer runs out. `slow`: in the run, one certainly does.
    fn add_outcome(&mut self, node: NodeId, wins: bool, slow: bool) {
        let lossy = self.highest_loss() != Ratio::NEVER;
        let (goal, when) = match self.has_votes() {
            true => ("win an election".to_string(), " now"),
            false => (format!("become the {}", self.leader_role()), " by a timeout now"),
        };
        let (condition, ending) = match (lossy, slow) {
            (true, true) => ("If no message were lost and no timer ran out first, ", String::new()),
            (false, true) => ("If no timer ran out first, ", String::new()),
            (true, false) => ("If no message were lost, ", ", unless a timer runs out first".to_string()),
            (false, false) => ("", format!("{when}, unless a timer runs out first")),
        };
        self.say(match wins {
            true => claim!("would-win"(node, lossy, slow), "{}{node} would {}{}.", condition, goal, ending),
            false => claim!("would-lose"(node), "{node} would not {}{}.", goal, when),
        });
    }

    /// Says how an election of this node would end. Returns whether it wins; none for the current leader.
    pub(super) fn add_candidacy(&mut self, card: &NodeCard) -> Option<bool> {
        let node = card.id;
        if !card.up || card.paused {
            self.add_stopped(card);
            return Some(false);
        }
        let is_latest = self.leaders().first().is_some_and(|leader| leader.id == node);
        // Where leaders have the same timer as all others, a stale one would seem to win.
        if is_latest || card.is_leader() && !self.words.has_elections() {
            self.add_leads(card);
            return None;
        }
        let Some(election) = self.run.try_election(node) else {
            self.say(claim!(
                "starts-no-election"(node, role = card.node.role),
                "In its role, {role}, {node} {}.",
                match self.words.lead_attempts {
                    "" => "has no timer running",
                    "elections" => "starts no election",
                    _ => "makes no attempt to lead",
                }
            ));
            return Some(false);
        };
        let votes = Listed(election.supporters.without(node));
        if election.wins {
            self.say(match votes.0 {
                _ if !self.words.has_elections() => return Some(true),
                NodeSet::EMPTY => claim!("would-support"(node, votes), "{node} needs no other node."),
                _ => claim!("would-support"(node, votes), "{votes} would support {node}, so it has a majority."),
            });
            return Some(true);
        }
        self.add_if_no_member(node);
        if let Some(rival) = election.rival {
            self.say(claim!(
                "would-be-beaten"(node, rival),
                "{rival} would {}.",
                match self.has_votes() {
                    true => "win first, in an election that is already under way".to_string(),
                    false => format!("become the {} instead", self.leader_role()),
                }
            ));
            return Some(false);
        }
        for (who, refusal, state) in &election.refusals {
            self.add_refusal(card, &self.view.nodes[who.index()], refusal, state);
        }
        if self.words.has_elections() {
            self.add_unreachable(node, election.silent);
        } else {
            self.add_cut_links(card);
        }
        Some(false)
    }

    /// Says what a node would refuse. `then` is its state in the copy. The value `later` is true if its reason has
    /// arisen only there.
    fn add_refusal(&mut self, candidate: &NodeCard, card: &NodeCard, refusal: &Description, then: &NodeView) {
        let node = candidate.id;
        let who = card.id;
        let (event, values, text) = refusal.write(&|id| self.name(id.into()));
        let later = later_reason(candidate, card, then, &values);
        let is_later = later.is_some();
        let action = match (event, later) {
            ("vote-refused", Some(reason)) => format!("refuse to vote for {node}, because {reason}"),
            ("vote-refused", None) => {
                format!("refuse to vote for {node}: {}", text.text.split_once(": ").unwrap_or_default().1)
            }
            _ => match values.get("ballot").zip(values.get("promised")) {
                Some((ballot, promised)) => format!("reject ballot {ballot}, which is lower than {promised}"),
                None => format!("refuse to support {}", candidate.name),
            },
        };
        let claim = claim!("would-refuse"(node, who, event, later = is_later), "{who} would {}.", action);
        let mut claim = self.write(text.section, &claim);
        claim.values.extend(&values);
        self.push(claim);
    }
}

/// The reason for a refused vote, if it does not hold in the run itself.
fn later_reason(candidate: &NodeCard, voter: &NodeCard, then: &NodeView, values: &Values) -> Option<String> {
    let now = &voter.node;
    Some(match &values.get("why")?.to_string()[..] {
        "already-voted" if (now.vote, &now.epoch) != (then.vote, &then.epoch) => match then.vote? {
            other if other == voter.id => "it would have voted for itself first".to_string(),
            other => format!("it would have voted for {other} first"),
        },
        "old-term" if values.get("term") != Some(&Value::Number(candidate.epoch_number())) => {
            format!("it would be in a later term than {}", candidate.id)
        }
        "log-empty" | "log-shorter" | "log-older" if now.last_slot != then.last_slot => {
            "its own log would be more up to date by then".to_string()
        }
        "leader-heard" if now.leader != then.leader => "it would have heard from a leader first".to_string(),
        "is-leader" if !voter.is_leader() => "it would have become the leader first".to_string(),
        _ => return None,
    })
}
