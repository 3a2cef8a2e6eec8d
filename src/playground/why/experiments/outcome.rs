//! Which bad outcome a question may be about. The controls of the experiments then show whether it is bad.

use super::Subject;
use super::goal::{Demand, Goal, Leadership, MAX_LAG, RequestId};
use super::plan::{Design, PlannedStep, REPLAYED_STEPS, Replay};
use crate::kv::Command;
use crate::playground::timeline::RecordedStep;
use crate::playground::why::answer::Explainer;
use crate::playground::why::question::{Asked, Question};
use crate::playground::why::request_log::LoggedRequest;
use crate::protocol::AdminCommand;
use crate::sim::{Client, Step};
use crate::types::{ClientId, NodeId, Span, Time};

/// A replay goes on for at least so long after the moment of a violation, so that one that only comes later is not
/// missed.
const AFTER_VIOLATION: Span = Span::secs(1);

/// Something that may have gone wrong.
pub(super) struct SuspectedOutcome {
    /// For copies that run on from the present. `None` if it is all over.
    pub ahead: Option<Design>,
    /// The replay for an outcome that lasts.
    pub lasting: Option<Design>,
    /// The replays for an outcome that is over or passes by itself, in the order in which to try them. Empty if there is
    /// nothing wrong with such an outcome.
    pub past: Vec<Design>,
    /// Whether the protocol is known to have this goal.
    pub is_expected: bool,
    /// Whether it is about a node that is no member.
    pub is_outsider: bool,
}

impl SuspectedOutcome {
    fn over(past: Vec<Design>) -> SuspectedOutcome {
        SuspectedOutcome { ahead: None, lasting: None, past, is_expected: true, is_outsider: false }
    }

    fn open(ahead: Design, lasting: Design, past: Vec<Design>) -> SuspectedOutcome {
        SuspectedOutcome { ahead: Some(ahead), lasting: Some(lasting), ..SuspectedOutcome::over(past) }
    }

    /// An election that is under way is no reason to experiment, unless the question is why nobody leads.
    fn only_if_lasting(self) -> SuspectedOutcome {
        SuspectedOutcome { past: Vec::new(), ..self }
    }
}

/// Reads the facts of an answer, and designs the experiments for them.
pub(super) struct Designer<'a> {
    pub facts: &'a Explainer<'a>,
    pub subject: &'a Subject<'a>,
}

impl Designer<'_> {
    /// What to examine. The first outcome that is bad counts.
    pub(super) fn outcomes(&self, asked: Asked) -> Vec<SuspectedOutcome> {
        let keeps_changing = self.facts.has_recent_changes();
        let lasting_vacancy = || self.vacancy().map(SuspectedOutcome::only_if_lasting);
        let outcomes = match asked {
            Asked::About(Question::Request { client, seq }) => return self.request_outcomes(client, seq),
            _ if self.facts.violation_claim().is_some() => [self.violation(), None],
            Asked::Changes | Asked::About(Question::Leader) if keeps_changing => [self.changes(), self.service()],
            Asked::Changes => [self.vacancy().or_else(|| self.changes()), self.service()],
            Asked::About(Question::Leader) => [self.vacancy(), self.service()],
            Asked::About(Question::Elections) => [lasting_vacancy(), None],
            Asked::About(Question::Node(node)) => [lasting_vacancy(), self.lag(node, self.facts.view.committed)],
            Asked::About(Question::Entry { of: Some(node), slot }) if slot <= self.facts.view.committed => {
                [self.lag(node, slot), None]
            }
            Asked::About(_) => [None, None],
        };
        outcomes.into_iter().flatten().collect()
    }

    fn request_outcomes(&self, client: ClientId, seq: Option<u64>) -> Vec<SuspectedOutcome> {
        let violation = if self.facts.violation_claim().is_some() { self.violation() } else { None };
        let seq = seq.unwrap_or(self.subject.present.clients()[client.index()].latest);
        let outcomes = match self.facts.record.requests.find(client, seq) {
            Some(request) if request.answer.is_some() => {
                [self.wrong_answer(request), violation, self.late_answer(request)]
            }
            Some(request) => [violation, Some(self.waiting(request)), None],
            None => [violation, None, None],
        };
        outcomes.into_iter().flatten().collect()
    }

    fn now(&self) -> Time {
        self.facts.view.now
    }

    /// How long copies get to reach a goal: 5 s, or more with long timeouts.
    fn patience(&self) -> Span {
        Span((self.facts.stable_period().0 * 5 / 2).next_multiple_of(Span::secs(1).0))
    }

    fn ahead(&self, goal: Goal) -> Design {
        Design { goal, deadline: self.now() + self.patience(), replay: None, requests: Vec::new() }
    }

    /// The steps that a replay up to the present covers. The record of the answer covers the same ones.
    fn recent_steps(&self) -> Replay {
        let decided = self.facts.view.steps;
        Replay { start: decided.saturating_sub(REPLAYED_STEPS), decided }
    }

    fn replay(&self, goal: Goal, deadline: Time) -> Design {
        Design { goal, deadline, replay: Some(self.recent_steps()), requests: Vec::new() }
    }

    fn violation(&self) -> Option<SuspectedOutcome> {
        let broken = self.facts.view.violation.as_ref()?;
        let deadline = Time((broken.at + AFTER_VIOLATION).0.next_multiple_of(AFTER_VIOLATION.0));
        let replay = Replay { start: broken.steps.saturating_sub(REPLAYED_STEPS), decided: broken.steps };
        Some(SuspectedOutcome::over(vec![Design { replay: Some(replay), ..self.replay(Goal::Safe, deadline) }]))
    }

    /// No node leads. A paused leader does nothing, and so does not count.
    fn vacancy(&self) -> Option<SuspectedOutcome> {
        if self.facts.latest_leader().is_some_and(|leader| !leader.paused) {
            return None;
        }
        // If the lack of a leader at this very moment is chance, the changes before it may still have a clear cause.
        Some(self.leadership([vec![Leadership::Exists], self.steady_leadership()].concat()))
    }

    /// The leader has changed.
    fn changes(&self) -> Option<SuspectedOutcome> {
        let goals = self.steady_leadership();
        (!goals.is_empty()).then(|| self.leadership(goals))
    }

    /// `past_goals` are for trouble that passes by itself.
    fn leadership(&self, past_goals: Vec<Leadership>) -> SuspectedOutcome {
        let replay = |goal: Leadership| self.replay(Goal::Leadership(goal), self.now());
        let ahead = self.ahead(Goal::Leadership(Leadership::Settles));
        let past = past_goals.into_iter().map(replay).collect();
        let mut nodes = self.facts.view.nodes.iter();
        let knows_leaders = nodes.any(|card| card.node.epoch.is_some() || card.node.leader.is_some());
        let is_expected = self.facts.words.has_elections() || knows_leaders;
        SuspectedOutcome { is_expected, ..SuspectedOutcome::open(ahead, replay(Leadership::Remains), past) }
    }

    /// The goals of replays without the latest changes of the leader.
    fn steady_leadership(&self) -> Vec<Leadership> {
        let Some(first) = self.facts.last_stretch().first() else { return Vec::new() };

        // A leadership ends a timeout before the next election, or long before it if all other nodes were down.
        let record = self.facts.record;
        let timeout_before = Time(first.at.0.saturating_sub(self.facts.stable_period().0));
        let earlier_attempt = record.attempts.iter().rfind(|attempt| attempt.event < first.event);
        let quiet_events = earlier_attempt.map_or(0, |attempt| attempt.event)..first.event;
        let loss = record.leaders_gone.iter().find(|loss| quiet_events.contains(&loss.event));
        let since = loss.map_or(timeout_before, |loss| record.events[loss.event].at.min(timeout_before));

        let strict = Leadership::Steady { since, transfer_time: None };
        if !self.has_transfer_since(since) {
            return vec![strict];
        }

        // A transfer is a cause of a change, but whatever has spoiled it is the more interesting one.
        let transfer_time = Some(Span(2 * self.facts.longest_timeout().0));
        vec![Leadership::Steady { since, transfer_time }, strict]
    }

    fn has_transfer_since(&self, since: Time) -> bool {
        let mut recent = self.subject.script.iter().rev().take_while(|recorded| recorded.when.at >= since);
        recent.any(|recorded| matches!(recorded.step, Step::AdminCommand(_, AdminCommand::Transfer(_))))
    }

    fn lag(&self, node: NodeId, slot: u64) -> Option<SuspectedOutcome> {
        let machine = self.subject.present.machine(node);
        if machine.committed >= slot {
            return None;
        }
        let now = self.now();
        let ahead = self.ahead(Goal::CatchesUp { node, slot, since: now });
        // A replay can commit fewer entries than the run did.
        let replay = |deadline: Time| self.replay(Goal::CatchesUp { node, slot: 1, since: now }, deadline);
        let first_missed = self.facts.commit_event(machine.committed + 1);
        let is_far_behind = first_missed.is_none_or(|index| self.facts.record.events[index].at + MAX_LAG < now);
        let past = if is_far_behind { vec![replay(now)] } else { Vec::new() };
        Some(SuspectedOutcome {
            is_expected: machine.takes_requests,
            is_outsider: self.facts.has_fact(&["not-member"]),
            ..SuspectedOutcome::open(ahead, replay(now + self.patience()), past)
        })
    }

    /// A node leads, but gets nothing done. Only a request can show that.
    fn service(&self) -> Option<SuspectedOutcome> {
        self.facts.latest_leader()?;
        let present = self.subject.present;
        let is_connected = |client: &&Client| {
            let me = client.id.into();
            present.nodes().all(|id| !present.is_cut(me, id.into()) && !present.is_cut(id.into(), me))
        };
        let client = present.clients().iter().filter(is_connected).min_by_key(|client| client.pending.is_some())?.id;
        // A read can do without the other nodes.
        let (request, probe) = self.probe(client, Command::Put { key: "why".into(), value: "1".into() });
        let design = |replay: Option<Replay>| Design {
            replay,
            requests: vec![probe.clone()],
            ..self.ahead(Goal::Request { request, demand: Demand::Service })
        };
        Some(SuspectedOutcome::open(design(None), design(Some(self.recent_steps())), Vec::new()))
    }

    /// A request that only the copies get, at the moment of the question.
    fn probe(&self, client: ClientId, command: Command) -> (RequestId, PlannedStep) {
        let before = self.facts.view.steps;
        let step = Step::Request { client, command, to: None, read: None };
        (RequestId::Planned { client, before }, PlannedStep::new(self.now(), before, step))
    }

    fn waiting(&self, request: &LoggedRequest) -> SuspectedOutcome {
        let demand = self.demand_for_result(request);
        let id = RequestId::Numbered { client: request.client, seq: request.seq };
        let ahead = self.ahead(Goal::Request { request: id, demand });
        let lasting = self.replay_request(request, demand, ahead.deadline);
        let is_overdue = self.now().since(request.sent.at) > self.facts.longest_timeout();
        let mut past = Vec::new();
        // The replay shows whether a request that has only just been sent is going to be late. It would also count the
        // time in the client's queue, which is the trouble of the request before.
        if is_overdue || request.retries > 0 || !self.has_queued(request) {
            past.push(self.replay_for_prompt_answer(request));
        }
        if is_overdue {
            past.push(self.replay_request(request, demand, self.now()));
        }
        SuspectedOutcome::open(ahead, lasting, past)
    }

    /// Whether it was sent right when the client's request before it had ended.
    fn has_queued(&self, request: &LoggedRequest) -> bool {
        let earlier = self.facts.record.requests.find(request.client, request.seq - 1);
        earlier.and_then(|earlier| earlier.answer.as_ref()).is_some_and(|(_, answered)| answered.at == request.sent.at)
    }

    /// An error of the store is a result like any other, unless the request has caused it by running twice.
    fn demand_for_result(&self, request: &LoggedRequest) -> Demand {
        let mut executions = self.facts.record.first_applied.iter().map(|(_, (_, applied))| applied);
        let first = executions.find(|applied| applied.request.origin == Some((request.client, request.seq)));
        let has_succeeded = first.is_some_and(|applied| matches!(applied.outcome, Some(Ok(_))));
        let can_fail_twice = !matches!(request.request.command, Command::Get { .. });
        if has_succeeded && can_fail_twice { Demand::Success } else { Demand::Result }
    }

    /// The request has failed, has returned a stale value, or is a write that may be lost.
    fn wrong_answer(&self, request: &LoggedRequest) -> Option<SuspectedOutcome> {
        let log = &self.facts.record.requests;
        let (answer, answered) = request.answer.as_ref()?;
        let demand = self.demand_for_result(request);
        let has_failed = if matches!(demand, Demand::Success) { !answer.is_ok() } else { request.result().is_none() };
        let design = if has_failed {
            self.replay_request(request, demand, answered.at + self.patience())
        } else if let Some(write) = log.missed_write(request) {
            self.replay_for_fresh_read(request, write)
        } else if let Some(read) = log.read_that_missed(request) {
            self.replay_for_fresh_read(read, request)
        } else {
            self.replay_with_new_read(request)?
        };
        Some(SuspectedOutcome::over(vec![design]))
    }

    fn late_answer(&self, request: &LoggedRequest) -> Option<SuspectedOutcome> {
        let limit = self.facts.longest_timeout();
        let is_within_reach = request.sent.steps > self.recent_steps().start;
        if request.result().is_none() || !request.is_late(limit) || !is_within_reach {
            return None;
        }
        let mut past = vec![self.replay_for_prompt_answer(request)];
        // A request can be late without any fault, as during the first election, and still be held up by one.
        let half = Span(request.duration()?.0 / 2);
        if half > limit {
            past.push(self.replay_request(request, Demand::Sooner(half), request.sent.at + half));
        }
        Some(SuspectedOutcome::over(past))
    }

    fn replay_for_prompt_answer(&self, request: &LoggedRequest) -> Design {
        let limit = self.facts.longest_timeout();
        // In a replay, the request may first have to wait for the one before it.
        self.replay_request(request, Demand::Prompt(limit), request.sent.at + limit + limit)
    }

    fn replay_for_fresh_read(&self, read: &LoggedRequest, write: &LoggedRequest) -> Design {
        let (write, write_step) = self.identify(write);
        let mut design = self.replay_request(read, Demand::Fresh { write }, read.sent.at + self.patience());
        design.requests.extend(write_step);
        design
    }

    /// Reads the key of a write again, if that is the last write of the key and was acknowledged.
    fn replay_with_new_read(&self, write: &LoggedRequest) -> Option<Design> {
        let key = write.request.command.key()?;
        let last_write = self.facts.record.requests.writes_of(key).next_back()?;
        if last_write.sent != write.sent || !write.is_acknowledged_write() {
            return None;
        }
        let (request, probe) = self.probe(write.client, Command::Get { key: key.clone() });
        let (write, write_step) = self.identify(write);
        let goal = Goal::Request { request, demand: Demand::Fresh { write } };
        let requests = write_step.into_iter().chain([probe]).collect();
        Some(Design { requests, ..self.replay(goal, self.now() + self.patience()) })
    }

    fn replay_request(&self, request: &LoggedRequest, demand: Demand, deadline: Time) -> Design {
        let (id, step) = self.identify(request);
        let mut window = self.recent_steps();
        if let Some((_, answered)) = &request.answer {
            window.decided = answered.steps;
        }
        let goal = Goal::Request { request: id, demand };
        Design { goal, deadline, replay: Some(window), requests: step.into_iter().collect() }
    }

    /// How a replay recognizes a request. For a random one, also the step that the plan needs to repeat it.
    fn identify(&self, request: &LoggedRequest) -> (RequestId, Option<PlannedStep>) {
        let LoggedRequest { client, seq, sent, .. } = *request;
        let start = self.recent_steps().start;
        let numbered = (RequestId::Numbered { client, seq }, None);
        if sent.steps <= start {
            return numbered;
        }
        let Some(earlier_requests) = request.user_requests_before else {
            let before = sent.steps - 1;
            let planned = PlannedStep::random_request(sent.at, before, client, request.request.command.clone());
            return (RequestId::Planned { client, before }, Some(planned));
        };
        let is_request =
            |recorded: &&RecordedStep| matches!(recorded.step, Step::Request { client: to, .. } if to == client);
        match self.subject.script.iter().filter(is_request).nth(earlier_requests) {
            Some(recorded) if recorded.before >= start => {
                (RequestId::Planned { client, before: recorded.before }, None)
            }
            _ => numbered,
        }
    }
}
