//! Chooses the decisions for which the class stops, and gathers them into rounds.
//!
//! A round takes the time of the whole class, so only a real choice begins one: a [`Difficulty::Contested`] decision
//! that the class has not had, or the first [`Difficulty::Plain`] one of its kind in a term. The other nodes that get
//! such a message decide along, which also keeps a question from giving its answer away. If one of them has no team, the
//! round still begins before it answers.
//!
//! The decisions of a round are independent: each is of another node, its message is already in flight when the round
//! begins, and nothing that the node knows changes before the message arrives.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use super::node_of;
use crate::addons::room::decisions::{Decided, Difficulty};
use crate::addons::room::wire::Card;
use crate::playground::Playground;
use crate::types::MAX_NODES;

/// The decisions of a round lie within so many steps. Looking further ahead could find more of them, but the room waits
/// for that replay.
const MAX_ROUND_STEPS: u64 = 200;

/// A decision of a round, with what the node knows and the team that makes it.
pub(super) struct Seated {
    pub(super) decided: Decided,
    pub(super) card: Card,
    pub(super) team: usize,
}

pub(super) struct Planner<'a> {
    /// Those with a connected member.
    pub(super) teams: BTreeSet<usize>,
    /// The [`Decided::covered_cases`] of earlier rounds.
    pub(super) asked: &'a BTreeSet<String>,
}

impl Planner<'_> {
    /// The next round in the steps after `from` and up to `to`, with the number of steps before it. If no script
    /// follows (`is_free`), it may end after `to`.
    pub(super) fn plan(&self, cluster: &Playground, from: u64, to: u64, is_free: bool) -> Option<(u64, Vec<Seated>)> {
        self.teams.first()?;
        let mut before = cluster.copy_at(from).ok()?;
        let mut ahead = before.copy_at(from).ok()?;
        let mut coming = Vec::new();
        let mut first_due = None;
        let mut limit = to;
        while ahead.steps() < limit && ahead.seek(ahead.steps() + 1).is_ok() {
            let Some(decided) = Decided::in_last_step(&ahead) else { continue };
            if first_due.is_none() && self.is_due(&decided, self.asked, &ahead) {
                before = before.copy_at(decided.step - 1).ok()?;
                if decided.card(&before).is_none() {
                    continue;
                }
                first_due = Some(coming.len());
                limit = (before.steps() + MAX_ROUND_STEPS).min(if is_free { u64::MAX } else { to });
            }
            coming.push(decided);
        }
        let at = first_due?;
        let due = &coming[at];
        // The same message may have reached other nodes just before, so the round can begin with one of them.
        let earlier = (0..at).rev().filter(|start| coming[*start].topic() == due.topic()).take(MAX_NODES.into());
        let rounds = earlier.filter(|start| due.step - coming[*start].step < MAX_ROUND_STEPS).chain([at]);
        let rounds = rounds.filter_map(|start| {
            let held = cluster.copy_at(coming[start].step - 1).ok()?;
            let gathered = self.gather(&held, &coming[start..], due);
            let has_due = gathered.iter().any(|(decided, _)| decided.step == due.step);
            if !has_due {
                return None;
            }
            let seated = self.seat(gathered, &held);
            let giveaways = coming[..start].iter().filter(|shown| gives_away(shown, &seated)).count();
            Some((giveaways, held.steps(), seated))
        });
        let (_, held, seated) =
            rounds.max_by_key(|(giveaways, held, seated)| (Reverse(*giveaways), seated.len(), *held))?;
        Some((held, seated))
    }

    /// Whether the class has to stop for this decision.
    fn is_due(&self, decided: &Decided, asked: &BTreeSet<String>, cluster: &Playground) -> bool {
        let is_new = match decided.difficulty {
            Difficulty::Contested => !asked.contains(&decided.case),
            Difficulty::Plain => !asked.contains(&decided.topic()),
            Difficulty::Idle => false,
        };
        is_new
            && (self.teams.contains(&decided.node.index())
                || self.teams.iter().any(|team| is_node_inactive(*team, cluster)))
    }

    /// The decisions that can be asked at the moment of `held`. They end before one that needs a round of its own.
    fn gather(&self, held: &Playground, coming: &[Decided], due: &Decided) -> Vec<(Decided, Card)> {
        let mut gathered = Vec::<(Decided, Card)>::new();
        let mut asked = self.asked.clone();
        for decided in coming {
            let is_due = self.is_due(decided, &asked, held);
            let comes_along = decided.topic() == due.topic() && !asked.contains(&decided.case);
            if !is_due && !comes_along {
                continue;
            }
            let is_second = gathered.iter().any(|(other, _)| other.node == decided.node);
            let is_in_flight = held.message(&decided.message.to_string()).is_ok();
            let card_on_arrival = || decided.card(&held.copy_at(decided.step - 1).ok()?);
            let card = (!is_second && is_in_flight).then(|| decided.card(held)).flatten();
            match card.filter(|card| card_on_arrival().as_ref() == Some(card)) {
                Some(card) => {
                    asked.extend(decided.covered_cases());
                    gathered.push((decided.clone(), card));
                }
                None if is_due => break,
                None => {}
            }
        }
        gathered
    }

    /// A team that has nothing to decide stands in for a node without a team, first for one with a contested decision.
    fn seat(&self, mut gathered: Vec<(Decided, Card)>, held: &Playground) -> Vec<Seated> {
        let is_free = |team: &usize| gathered.iter().all(|(decided, _)| decided.node.index() != *team);
        let mut free: Vec<usize> = self.teams.iter().copied().filter(is_free).collect();
        free.sort_by_cached_key(|team| is_node_inactive(*team, held));
        gathered.sort_by_key(|(decided, _)| decided.difficulty);
        let seated = gathered.into_iter().filter_map(|(decided, card)| {
            let team = self.teams.get(&decided.node.index()).copied().or_else(|| free.pop())?;
            Some(Seated { decided, card, team })
        });
        seated.collect()
    }
}

/// Whether a decision that the projector would show before a round has the question and the answer of one in it.
fn gives_away(shown: &Decided, round: &[Seated]) -> bool {
    let is_same =
        |Seated { decided, .. }: &Seated| decided.question == shown.question && decided.is_yes == shown.is_yes;
    shown.difficulty != Difficulty::Idle && round.iter().any(is_same)
}

/// Whether the node of a team is down, paused or no member. The team would then never be asked.
fn is_node_inactive(team: usize, cluster: &Playground) -> bool {
    !Card::of(cluster, node_of(team), 0).is_active
}
