//! Which bad outcome a question may be about. The control of the experiments then shows whether it is bad.

use super::cluster::ExperimentCluster;
use super::goal::{Goal, MOST_LAG};
use crate::kv::Command;
use crate::playground::explain::answer::Explainer;
use crate::playground::explain::claim::Claim;
use crate::playground::explain::question::{Asked, Question};
use crate::sim::{Client, Step};
use crate::types::{ClientId, NodeId, Span, Time};

/// A replay goes on for at least so long after the moment of a violation, so that one that only comes later is not
/// missed.
const AFTER_VIOLATION: Span = Span::secs(1);

/// A node that keeps up hears of a commit within this time.
const NEXT_HEARTBEAT: Span = Span::millis(200);

/// Something that may have gone wrong.
pub(super) struct SuspectedOutcome {
    /// The goal of copies that run on from the present. None if it is all over.
    pub ahead: Option<Goal>,
    /// A request that these copies get first.
    pub probe: Option<Step>,
    /// The replay for an outcome that is over, or passes by itself. None if there is nothing wrong with such a one.
    pub past: Option<Replay>,
    /// The replay for an outcome that lasts, whatever is undone now.
    pub lasting: Option<Replay>,
    /// Whether the protocol is known to have this goal.
    pub is_expected: bool,
}

#[derive(Clone, Copy)]
pub(super) struct Replay {
    pub goal: Goal,
    pub deadline: Time,
    /// Only the first so many steps of the run can have led to the outcome.
    pub decided: u64,
}

impl SuspectedOutcome {
    fn over(replay: Replay) -> SuspectedOutcome {
        SuspectedOutcome { ahead: None, probe: None, past: Some(replay), lasting: None, is_expected: true }
    }
}

impl Explainer<'_> {
    /// What to examine. The first outcome that is bad counts.
    pub(super) fn outcomes(&self, asked: Asked, present: &dyn ExperimentCluster) -> Vec<SuspectedOutcome> {
        let has_leader = !self.leaders().is_empty();
        let outcomes = match asked {
            _ if self.broken_guarantee().is_some() => [self.violation(), None],
            Asked::Changes => [self.leadership(true), self.service(present)],
            Asked::About(Question::Leader) => [self.leadership(self.has_recent_changes()), self.service(present)],
            Asked::About(Question::Elections) => [self.leadership(false).map(only_if_lasting), None],
            Asked::About(Question::Node(_)) if !has_leader => [self.leadership(false).map(only_if_lasting), None],
            Asked::About(Question::Node(node)) => [self.lag(present, node, self.view.committed), None],
            Asked::About(Question::Entry { of: Some(node), slot }) if self.has_claim("committed") => {
                [self.lag(present, node, slot), None]
            }
            Asked::About(Question::Request { client, seq }) => [self.request(present, client, seq), None],
            Asked::About(_) => [None, None],
        };
        outcomes.into_iter().flatten().collect()
    }

    /// The index of the claim that a guarantee is broken, or that the answer to a request has broken one.
    pub(super) fn broken_guarantee(&self) -> Option<usize> {
        let quotes_one = |claim: &Claim| claim.values.get("event").is_some_and(|kind| kind.to_string() == "violation");
        let states_one = |claim: &Claim| matches!(claim.kind, "violation" | "answer-broke-guarantee");
        self.claims.iter().position(|claim| states_one(claim) || quotes_one(claim))
    }

    fn has_claim(&self, kind: &str) -> bool {
        self.claims.iter().any(|claim| claim.kind == kind)
    }

    /// How long copies get to reach a goal: 5 s, or more with long timeouts.
    pub(super) fn patience(&self) -> Span {
        Span((self.stable_period().0 * 5 / 2).next_multiple_of(Span::secs(1).0))
    }

    fn replay(&self, goal: Goal, deadline: Time) -> Replay {
        Replay { goal, deadline, decided: self.view.steps }
    }

    /// A goal that has not been reached yet.
    fn open(&self, goal: Goal) -> SuspectedOutcome {
        let lasting = Some(self.replay(goal, self.view.now + self.patience()));
        SuspectedOutcome { ahead: Some(goal), probe: None, past: None, lasting, is_expected: true }
    }

    fn violation(&self) -> Option<SuspectedOutcome> {
        let broken = self.view.violation.as_ref()?;
        let deadline = Time((broken.at + AFTER_VIOLATION).0.next_multiple_of(AFTER_VIOLATION.0));
        Some(SuspectedOutcome::over(Replay { goal: Goal::Safe, deadline, decided: broken.steps }))
    }

    /// There is no leader, or, if the question is about the latest `changes`, none that stays.
    fn leadership(&self, changes: bool) -> Option<SuspectedOutcome> {
        let now = self.view.now;
        let stretch = self.last_stretch();
        // A leader ends a timeout before the next one is sought.
        let first_election = if changes { stretch.first() } else { None };
        let start = first_election.map(|first| Time(first.at.0.saturating_sub(self.stable_period().0)));
        let past = start.map(|since| Goal::Steady { since }).or(self.leaders().is_empty().then_some(Goal::Leads))?;
        let knows_leaders = self.view.nodes.iter().any(|card| card.node.epoch.is_some() || card.node.leader.is_some());
        Some(SuspectedOutcome {
            past: Some(self.replay(past, now)),
            lasting: Some(self.replay(Goal::Steady { since: now }, now)),
            is_expected: self.words.has_elections() || knows_leaders,
            ..self.open(Goal::Settles)
        })
    }

    /// A node leads, but gets nothing done. Only a request can show that.
    fn service(&self, present: &dyn ExperimentCluster) -> Option<SuspectedOutcome> {
        if self.leaders().is_empty() {
            return None;
        }
        let links = present.links();
        let is_connected = |client: &&Client| {
            let me = client.id.into();
            NodeId::all(present.count()).all(|id| !links.get(me, id.into()).cut && !links.get(id.into(), me).cut)
        };
        let clients = present.clients().iter().filter(is_connected);
        let client = clients.min_by_key(|client| client.pending.is_some())?;
        // A read can do without the other nodes.
        let command = Command::Put { key: "why".into(), value: "1".into() };
        let goal = Goal::Serves { client: client.id, seq: client.latest + client.queue.len() as u64 + 1 };
        let probe = Step::Request { client: client.id, command, to: None, read: None };
        Some(SuspectedOutcome { probe: Some(probe), lasting: None, ..self.open(goal) })
    }

    fn lag(&self, present: &dyn ExperimentCluster, node: NodeId, slot: u64) -> Option<SuspectedOutcome> {
        let machine = present.machine(node);
        let now = self.view.now;
        let goal = |slot| Goal::CatchesUp { node, slot, since: self.view.now };
        let missed = self.commit_event(machine.committed + 1).map(|index| self.record.events[index].at);
        // A replay can commit fewer entries than the run did.
        let outcome = SuspectedOutcome {
            past: missed.is_none_or(|at| at + MOST_LAG < now).then(|| self.replay(goal(1), now + NEXT_HEARTBEAT)),
            lasting: Some(self.replay(goal(1), now + self.patience())),
            is_expected: machine.takes_requests,
            ..self.open(goal(slot))
        };
        (machine.committed < slot).then_some(outcome)
    }

    fn request(&self, present: &dyn ExperimentCluster, client: ClientId, seq: Option<u64>) -> Option<SuspectedOutcome> {
        let state = &present.clients()[client.index()];
        let seq = seq.or(Some(state.latest).filter(|latest| *latest > 0))?;
        // An error of the store is a result like any other, unless the request has caused it by running twice.
        let mut runs = self.record.first_applied.iter().map(|(_, (_, applied))| applied);
        let first = runs.find(|applied| applied.request.origin == Some((client, seq)));
        let must_succeed = first.is_some_and(|applied| matches!(applied.outcome, Some(Ok(_))));
        let goal = Goal::Answered { client, seq, must_succeed };
        if let Some(pending) = state.pending.as_ref().filter(|pending| pending.seq == seq) {
            // The first attempt of any request takes some time.
            let past = (pending.attempts > 1).then(|| self.replay(goal, self.view.now));
            return Some(SuspectedOutcome { past, ..self.open(goal) });
        }
        let answer = &self.record.events[self.last_event(|event| event.answered.contains(&(client, seq)))?];
        Some(SuspectedOutcome::over(Replay { goal, deadline: answer.at + self.patience(), decided: answer.steps }))
    }
}

/// An election that is under way is no reason to experiment, unless the question is why nobody leads.
fn only_if_lasting(outcome: SuspectedOutcome) -> SuspectedOutcome {
    SuspectedOutcome { past: None, ..outcome }
}
