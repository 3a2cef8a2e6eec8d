//! Participants play the nodes in teams. The run is deterministic, so a copy of it tells when a node will have to
//! decide. The room waits before that step and asks the team, whose answer changes nothing: the core then does what
//! Raft does.
//!
//! If each decision had its own turn, most of the class would wait most of the time. So `rounds.rs` chooses those that
//! are worth it, and gathers them into *rounds*.

mod rounds;

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::decisions::{Decided, initial_node_count};
use super::notice::{Notice, notice};
use super::wire::{self, Card, Question, RoundOutcome, RoundPhase, Team, TeamTally};
use crate::playground::Playground;
use crate::types::NodeId;
use rounds::{Planner, Seated};

/// A team has the index of its node.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(crate) struct Teams {
    /// By token. A seat modulo the number of teams is the team, so a part with more or fewer nodes has even teams, too.
    seats: BTreeMap<String, usize>,
    #[serde(skip)]
    online: BTreeSet<String>,
    /// Of each team, at the moment on screen. There are none while the protocol is not Raft.
    cards: Vec<Card>,
    round: Option<Round>,
    /// What the rounds have asked since the presenter last changed the run or the place.
    #[serde(default)]
    asked: BTreeSet<String>,
}

#[derive(Clone, Serialize, Deserialize)]
struct Round {
    id: u64,
    /// The number of steps after the last decision.
    end: u64,
    is_open: bool,
    decisions: Vec<Decision>,
}

#[derive(Clone, Serialize, Deserialize)]
struct Decision {
    node: String,
    /// That of the node, or one that stands in for it.
    team: usize,
    card: Card,
    question: Question,
    /// What Raft does.
    is_yes: bool,
    /// The report of the rules that give this answer.
    rules: Vec<u64>,
    is_skipped: bool,
    /// By token.
    answers: BTreeMap<String, bool>,
}

impl Decision {
    fn outcome(&self) -> RoundOutcome {
        let yes = self.answers.values().filter(|yes| **yes).count();
        RoundOutcome { yes, no: self.answers.len() - yes, raft: self.is_yes, rules: self.rules.clone() }
    }
}

fn node_of(team: usize) -> NodeId {
    NodeId(u8::try_from(team + 1).expect("a cluster has few nodes"))
}

impl Teams {
    pub(crate) fn new<'a>(cluster: &Playground, online: impl IntoIterator<Item = &'a str>) -> Result<Teams, Notice> {
        let mut teams = Teams::default();
        teams.follow(cluster);
        if teams.cards.is_empty() {
            let protocol = &cluster.settings().protocol;
            return Err(notice!(
                "presenter.teams-need-raft"(protocol = protocol.to_string()),
                "teams can only play Raft, but this run uses {protocol}: open a part that uses Raft first"
            ));
        }
        for token in online {
            teams.join(token);
        }
        Ok(teams)
    }

    /// A newcomer gets a seat in the team with the fewest connected members. Returns whether it is a newcomer.
    pub(crate) fn join(&mut self, token: &str) -> bool {
        let is_new = !self.seats.contains_key(token);
        if is_new {
            let count = self.cards.len().max(1);
            let mut sizes = vec![(0, 0); count];
            for (token, seat) in &self.seats {
                let (connected, seated) = &mut sizes[seat % count];
                *connected += usize::from(self.online.contains(token));
                *seated += 1;
            }
            let team = (0..count).min_by_key(|team| sizes[*team]).unwrap_or(0);
            let taken: BTreeSet<usize> = self.seats.values().copied().collect();
            let seat = (team..).step_by(count).find(|seat| !taken.contains(seat)).unwrap_or(team);
            self.seats.insert(token.into(), seat);
        }
        self.online.insert(token.into());
        is_new
    }

    /// The seat stays.
    pub(crate) fn leave(&mut self, token: &str) {
        self.online.remove(token);
    }

    pub(crate) fn forget(&mut self, token: &str) {
        self.seats.remove(token);
    }

    fn team_of(&self, token: &str) -> Option<usize> {
        self.seats.get(token)?.checked_rem(self.cards.len())
    }

    /// The connected members.
    fn members(&self, team: usize) -> impl Iterator<Item = &String> {
        self.online.iter().filter(move |token| self.team_of(token) == Some(team))
    }

    /// Takes the cards of the teams from the present moment.
    pub(crate) fn follow(&mut self, cluster: &Playground) {
        self.cards =
            (0..initial_node_count(cluster).unwrap_or(0)).map(|team| Card::of(cluster, node_of(team), 0)).collect();
    }

    /// Opens a round if a team has to decide in the recorded steps after `from` and up to `to`, and returns the number
    /// of steps before that decision. If no script follows (`is_free`), the round may end after `to`.
    pub(crate) fn hold(&mut self, id: u64, cluster: &Playground, from: u64, to: u64, is_free: bool) -> Option<u64> {
        self.round = None;
        if initial_node_count(cluster) != Some(self.cards.len()) {
            self.follow(cluster);
        }
        let teams = self.online.iter().filter_map(|token| self.team_of(token)).collect();
        let (held, mut seated) = Planner { teams, asked: &self.asked }.plan(cluster, from, to, is_free)?;
        seated.sort_by_key(|seated| seated.decided.node);
        self.asked.extend(seated.iter().flat_map(|seated| seated.decided.covered_cases()));
        let end = seated.iter().map(|seated| seated.decided.step).max()?;
        let decision = |Seated { decided: Decided { node, question, is_yes, rules, .. }, card, team }| {
            let node = node.to_string();
            let answers = BTreeMap::new();
            Decision { node, team, card, question, is_yes, rules, is_skipped: false, answers }
        };
        self.round = Some(Round { id, end, is_open: true, decisions: seated.into_iter().map(decision).collect() });
        Some(held)
    }

    /// Replaces an earlier decision of this member.
    pub(crate) fn decide(&mut self, token: &str, round: u64, yes: bool) -> Result<(), Notice> {
        let team = self.team_of(token);
        let open = self.round.as_mut().filter(|open| open.is_open && open.id == round);
        let open = open.ok_or_else(|| notice!("room.round-over"(), "this round is over"))?;
        let decision = open.decisions.iter_mut().find(|decision| Some(decision.team) == team && !decision.is_skipped);
        let decision = decision
            .ok_or_else(|| notice!("room.nothing-to-decide"(), "your team has nothing to decide in this round"))?;
        decision.answers.insert(token.into(), yes);
        Ok(())
    }

    pub(crate) fn skip(&mut self, node: &str) -> Result<(), Notice> {
        let open = self.round.as_mut().filter(|round| round.is_open);
        let open =
            open.ok_or_else(|| notice!("presenter.no-round"(), "no team is deciding, so none can be skipped"))?;
        let nodes = open.decisions.iter().map(|decision| decision.node.as_str()).collect::<Vec<_>>().join(", ");
        let decision = open.decisions.iter_mut().find(|decision| decision.node == node);
        let not_asked =
            || notice!("presenter.node-not-asked"(nodes), "this node has nothing to decide: skip one of {nodes}");
        decision.ok_or_else(not_asked)?.is_skipped = true;
        Ok(())
    }

    pub(crate) fn is_open(&self) -> bool {
        self.round.as_ref().is_some_and(|round| round.is_open)
    }

    fn decisions(&self) -> &[Decision] {
        self.round.as_ref().map_or(&[], |round| &round.decisions)
    }

    /// Whether the open round waits for nobody. If the whole class has lost the network, it still waits.
    pub(crate) fn is_complete(&self) -> bool {
        let has_decided =
            |decision: &Decision| self.members(decision.team).all(|token| decision.answers.contains_key(token));
        let is_anyone_online = !self.online.is_empty();
        let is_done = |decision: &Decision| decision.is_skipped || (is_anyone_online && has_decided(decision));
        self.is_open() && self.decisions().iter().all(is_done)
    }

    /// Reveals the outcomes of the open round, and returns the number of steps after its last decision.
    pub(crate) fn resolve(&mut self) -> Option<u64> {
        let round = self.round.as_mut().filter(|round| round.is_open)?;
        round.is_open = false;
        Some(round.end)
    }

    pub(crate) fn cancel(&mut self) {
        self.round = None;
    }

    /// Also forgets what was asked, so that a presenter who repeats a scene or a step gets its rounds again.
    pub(crate) fn start_over(&mut self) {
        self.cancel();
        self.asked.clear();
    }

    /// What everybody may know of the round. The votes are secret until it is resolved.
    pub(crate) fn round(&self) -> Option<wire::Round> {
        let round = self.round.as_ref()?;
        let public = |decision: &Decision| wire::Decision {
            node: decision.node.clone(),
            kind: decision.question.kind,
            is_skipped: decision.is_skipped,
            outcome: (!round.is_open).then(|| decision.outcome()),
        };
        let phase = if round.is_open { RoundPhase::Open } else { RoundPhase::Resolved };
        Some(wire::Round { id: round.id, phase, decisions: round.decisions.iter().map(public).collect() })
    }

    /// By node. A node for which another team stands in has the counts of that team.
    pub(crate) fn tally(&self) -> BTreeMap<String, TeamTally> {
        let count = |team, decided: usize| TeamTally { size: self.members(team).count(), decided };
        let decided = |decision: &Decision| {
            self.members(decision.team).filter(|token| decision.answers.contains_key(*token)).count()
        };
        let all = (0..self.cards.len()).map(|team| (node_of(team).to_string(), count(team, 0)));
        let deciding =
            self.decisions().iter().map(|decision| (decision.node.clone(), count(decision.team, decided(decision))));
        all.chain(deciding).collect()
    }

    /// Whether this participant sees only one node.
    pub(crate) fn plays(&self, token: &str) -> bool {
        self.team_of(token).is_some()
    }

    /// What the phone of one member shows.
    pub(crate) fn team(&self, token: &str) -> Option<Team> {
        let team = self.team_of(token)?;
        let decision = self.decisions().iter().find(|decision| decision.team == team);
        Some(Team {
            node: node_of(team).to_string(),
            card: decision.map_or(&self.cards[team], |decision| &decision.card).clone(),
            round: decision.and(self.round.as_ref()).map(|round| round.id),
            decides_for: decision.map(|decision| decision.node.clone()),
            question: decision.map(|decision| decision.question.clone()),
            yes: decision.and_then(|decision| decision.answers.get(token)).copied(),
        })
    }
}

#[cfg(test)]
mod tests;
