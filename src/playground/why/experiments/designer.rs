//! Designs the experiments for the subject of an answer. Each goal is the absence of exactly that situation.
//!
//! A subject that is over only needs replays. For one that is present, copies first run on to see whether it lasts.

use super::Original;
use super::goal::{Demand, Goal, GoodState, Leadership, MAX_LAG, RequestId, Success};
use super::plan::{Design, PlannedStep, REPLAYED_STEPS, Replay};
use crate::kv::Command;
use crate::playground::timeline::RecordedStep;
use crate::playground::why::finding::Finding;
use crate::playground::why::request_log::{LoggedRequest, Stamp};
use crate::playground::why::run::{Run, USUAL_TIMEOUT};
use crate::playground::why::step_record::kind;
use crate::playground::why::subject::{RequestName, Situation};
use crate::protocol::AdminCommand;
use crate::sim::{Client, Step};
use crate::types::{ClientId, NodeId, Span, Time};

/// A replay goes on for at least so long after the moment of a violation, so that one that only comes later is not
/// missed.
const AFTER_VIOLATION: Span = Span::secs(1);

pub(super) struct Designer<'a> {
    pub run: &'a Run<'a>,
    pub original: &'a Original<'a>,
    pub situation: Situation,
    pub began: Stamp,
}

impl<'a> Designer<'a> {
    /// The steps at which replays begin, in the order in which to try them.
    ///
    /// The first is the election of the leader under which the trouble started. What was over by then is no suspect,
    /// and all replays have the same leader. The second goes back as far as the record.
    pub(super) fn starts(&self) -> Vec<u64> {
        let record = self.run.record;
        let earliest = self.earliest_start();
        let won = self.onset().and_then(|onset| record.last_win_before(onset)).filter(|won| won.predecessor.is_some());
        won.map(|won| record.steps[won.step].number).into_iter().chain([earliest]).collect()
    }

    pub(super) fn earliest_start(&self) -> u64 {
        let is_violation = matches!(self.situation, Situation::Violation);
        let end = if is_violation { self.began.steps } else { self.run.view.steps };
        end.saturating_sub(REPLAYED_STEPS)
    }

    /// The first event that belongs to the trouble. `None` for a wrong result, whose cause can lie dormant through any
    /// number of elections.
    fn onset(&self) -> Option<usize> {
        let record = self.run.record;
        match self.situation {
            Situation::Takeover { first, .. } => Some(first),
            Situation::Behind { missed, .. } | Situation::CaughtUp { missed, .. } => missed,
            Situation::Uncommitted(entry) | Situation::Overwritten(entry) => {
                record.wins().find(|won| won.epoch == entry.epoch).map(|won| won.step + 1)
            }
            Situation::Waiting(request) | Situation::Late(request) => {
                record.index_of_step(self.request(request)?.sent.steps)
            }
            Situation::NoLeader
            | Situation::SplitVote { .. }
            | Situation::TwoLeaders
            | Situation::Stalled { .. }
            | Situation::Campaigning { .. } => record.index_of_step(self.began.steps),
            Situation::Ordinary(_)
            | Situation::Failed(_)
            | Situation::StaleRead { .. }
            | Situation::LostWrite(_)
            | Situation::Violation => None,
        }
    }

    /// For a present problem, the goal of its end: of copies that run on from now, or else of a replay from `start`.
    pub(super) fn recovery(&self, start: Option<u64>) -> Option<Design> {
        let now = self.now();
        let replay = start.map(|start| self.up_to_now(start));
        let design = |goal| Design { goal, deadline: now + self.patience(), replay, requests: Vec::new() };
        Some(match self.situation {
            Situation::NoLeader | Situation::SplitVote { .. } | Situation::Takeover { keeps_happening: true, .. } => {
                match replay {
                    Some(_) => Design { deadline: now, ..design(Goal::Leadership(Leadership::Remains)) },
                    None => design(Goal::Leadership(Leadership::Settles)),
                }
            }
            Situation::TwoLeaders => design(Goal::Holds { state: GoodState::OneLeader, since: now }),
            Situation::Campaigning { node } => design(Goal::Holds { state: GoodState::Follows(node), since: now }),
            Situation::Stalled { leader } => self.new_write(leader, replay, now + self.patience())?,
            Situation::Behind { node, slot, .. } => {
                // A replay can commit fewer entries than the run did.
                design(Goal::CatchesUp { node, slot: if replay.is_some() { 1 } else { slot }, since: now })
            }
            Situation::Uncommitted(entry) => design(Goal::Commits(entry)),
            Situation::Waiting(name) => {
                let request = self.request(name)?;
                let demand = self.demand_for_result(request);
                match start {
                    Some(start) => self.replay_request(request, demand, now + self.patience(), start),
                    None => design(Goal::Request { request: numbered(request), demand }),
                }
            }
            _ => return None,
        })
    }

    /// For a present problem that ends by itself, as in `ending`: the replays in which it is over sooner.
    pub(super) fn earlier_end(&self, ending: Option<&Success>, start: u64) -> Vec<Design> {
        let now = self.now();
        let timeout = self.run.longest_timeout();
        let replay = self.up_to_now(start);
        let by = |deadline, goal| Design { goal, deadline, replay: Some(replay), requests: Vec::new() };
        // An unusually long timeout is a suspect, and so must not be the measure.
        let ordinary_election = Span(2 * timeout.min(USUAL_TIMEOUT).0);
        let design = match (self.situation, ending) {
            // Whether an ordinary election is over at this very moment is chance.
            (Situation::NoLeader, _) if self.began.at + ordinary_election < now => {
                Some(by(now, Goal::Leadership(Leadership::Exists)))
            }
            (Situation::Campaigning { node }, _) => {
                Some(by(now, Goal::Holds { state: GoodState::Follows(node), since: now }))
            }
            (Situation::Stalled { leader }, _) => self.new_write(leader, Some(replay), now + timeout),
            (Situation::Behind { node, missed, .. }, _) => {
                let is_far_behind = missed.is_none_or(|index| self.run.record.steps[index].at + MAX_LAG < now);
                is_far_behind.then(|| by(now, Goal::CatchesUp { node, slot: 1, since: now }))
            }
            (Situation::Uncommitted(entry), Some(Success::Committed { at, .. })) => {
                Some(by(now + Span(at.since(now).0 / 2), Goal::Commits(entry)))
            }
            (Situation::Waiting(name), _) => return self.earlier_answer(name, ending, start).unwrap_or_default(),
            _ => None,
        };
        design.into_iter().collect()
    }

    /// The replays in which the subject does not arise, in the order in which to try them.
    pub(super) fn prevention(&self, start: u64) -> Vec<Design> {
        let frozen = |at: Stamp, goal: Goal, deadline: Time| {
            let replay = Replay { start, decided: at.steps, is_frozen: true };
            Design { goal, deadline, replay: Some(replay), requests: Vec::new() }
        };
        let decided = match self.situation {
            Situation::Takeover { last, .. } => self.run.record.stamp(Some(last)),
            _ => self.began,
        };
        let leading = |goal: Leadership| frozen(self.last_cause_before(decided), Goal::Leadership(goal), decided.at);
        match self.situation {
            Situation::NoLeader | Situation::Takeover { .. } | Situation::TwoLeaders | Situation::Stalled { .. } => {
                self.steady_leadership().into_iter().map(leading).collect()
            }
            // If chance has split the votes, what matters is why there was an election at all.
            Situation::SplitVote { term } => {
                [Leadership::Wins { epoch: term }].into_iter().chain(self.steady_leadership()).map(leading).collect()
            }
            Situation::Behind { node, missed: Some(missed), .. }
            | Situation::CaughtUp { node, missed: Some(missed) } => {
                let missed = self.run.record.stamp(Some(missed));
                vec![frozen(missed, Goal::CatchesUp { node, slot: 1, since: missed.at }, missed.at)]
            }
            Situation::Campaigning { node } => {
                let goal = Goal::Holds { state: GoodState::Follows(node), since: self.began.at };
                vec![frozen(self.began, goal, self.began.at)]
            }
            Situation::Waiting(name) if self.began.at < self.now() => {
                let design = self.request(name).map(|request| self.replay_for_prompt_answer(request, start));
                let replay = Some(Replay { start, decided: self.began.steps, is_frozen: true });
                design.map(|design| Design { replay, ..design }).into_iter().collect()
            }
            Situation::Uncommitted(entry) | Situation::Overwritten(entry) => {
                vec![frozen(self.began, Goal::Commits(entry), self.began.at + self.patience())]
            }
            Situation::Violation => {
                let deadline = Time((self.began.at + AFTER_VIOLATION).0.next_multiple_of(AFTER_VIOLATION.0));
                let replay = Replay { start, decided: self.began.steps, is_frozen: false };
                let whole = Design { goal: Goal::Safe, deadline, replay: Some(replay), requests: Vec::new() };
                // A later wipe can break the guarantee again in every replay that includes it.
                let without_later_steps =
                    self.has_later_breach(deadline).then(|| frozen(self.began, Goal::Safe, deadline));
                [whole].into_iter().chain(without_later_steps).collect()
            }
            _ => self.better_answer(start).unwrap_or_default(),
        }
    }

    /// Whether a disk is lost or a cluster is forced between the beginning of the subject and a deadline.
    fn has_later_breach(&self, deadline: Time) -> bool {
        self.run.broken_assumptions().iter().any(|breach| match *breach {
            Finding::DataLost { at, .. } | Finding::ClusterForced { at, .. } => self.began.at < at && at <= deadline,
            _ => false,
        })
    }

    /// Where the replay of a leader's loss at the moment `end` stops. What the user did after the leader's crash has
    /// not removed it, but in a replay without the crash, a forced timeout or a healed link could.
    fn last_cause_before(&self, end: Stamp) -> Stamp {
        let record = self.run.record;
        let last = match self.situation {
            Situation::Takeover { last, .. } => last,
            Situation::NoLeader => record.steps.len(),
            _ => return end,
        };
        let elected = record.last_win_before(last).map_or(0, |won| won.step);
        let Some(crash) = (elected..last).find(|index| self.is_crash_of_leader(*index)) else { return end };
        let mut since_crash = record.steps[crash..last].iter().filter(|event| event.number <= end.steps);
        let Some(disturbance) = since_crash.find(|event| event.is_timer_forced || event.has(kind!(LinksHealed))) else {
            return end;
        };

        // A timeout that is forced together with the crash belongs to the same action, but a repair does not.
        let action = record.stamp(Some(crash));
        if disturbance.is_timer_forced {
            action
        } else {
            Stamp { steps: action.steps.min(disturbance.number - 1), ..action }
        }
    }

    fn is_crash_of_leader(&self, index: usize) -> bool {
        let record = self.run.record;
        let event = &record.steps[index];
        event.stops_a_node && record.last_win_before(index).is_some_and(|won| event.ex_leader == Some(won.node))
    }

    /// Whether the protocol is known to have the goal. Not all have leaders, and not every node learns of commits.
    pub(super) fn is_goal_expected(&self) -> bool {
        match self.situation {
            Situation::Behind { node, .. } => self.original.present.machine(node).takes_requests,
            _ => true,
        }
    }

    fn now(&self) -> Time {
        self.run.view.now
    }

    /// How long copies get to reach a goal: 5 s, or more with long timeouts.
    fn patience(&self) -> Span {
        Span((self.run.stable_period().0 * 5 / 2).next_multiple_of(Span::secs(1).0))
    }

    fn up_to_now(&self, start: u64) -> Replay {
        Replay { start, decided: self.run.view.steps, is_frozen: false }
    }

    /// The goals of replays in which the leader from before the trouble keeps its lead. There are none without one.
    fn steady_leadership(&self) -> Vec<Leadership> {
        let record = self.run.record;
        let since = match self.onset().and_then(|onset| record.last_win_before(onset)) {
            Some(won) => won.at,
            // Some protocols have a leader from the start, and a long run can have one from before the record.
            None if record.steps.iter().any(|event| event.has_leader || event.ex_leader.is_some()) => Time::START,
            None => return Vec::new(),
        };
        let strict = Leadership::Steady { since, transfer_time: None };
        let is_series = matches!(self.situation, Situation::Takeover { first, last, .. } if first != last);
        if is_series || !self.has_transfer_since(since) {
            return vec![strict];
        }

        // A transfer is a cause of a change, but whatever has spoiled it is the more interesting one.
        let transfer_time = Some(Span(2 * self.run.longest_timeout().0));
        vec![Leadership::Steady { since, transfer_time }, strict]
    }

    fn has_transfer_since(&self, since: Time) -> bool {
        let mut recent = self.original.script.iter().rev().take_while(|recorded| recorded.when.at >= since);
        recent.any(|recorded| matches!(recorded.step, Step::AdminCommand(_, AdminCommand::Transfer(_))))
    }

    /// Only a request can show whether a leader gets anything done.
    fn new_write(&self, leader: NodeId, replay: Option<Replay>, deadline: Time) -> Option<Design> {
        let present = self.original.present;
        let is_connected = |client: &&Client| {
            let me = client.id.into();
            let is_cut = present.nodes().any(|id| present.is_cut(me, id.into()) || present.is_cut(id.into(), me));
            !is_cut && !self.run.view.disconnected_clients.contains(&client.id)
        };
        let client = present.clients().iter().filter(is_connected).min_by_key(|client| client.pending.is_some())?.id;
        // A read can do without the other nodes.
        let (request, probe) = self.probe(client, Command::Put { key: "why".into(), value: "1".into() });
        let goal = Goal::Request { request, demand: Demand::Service { leader } };
        Some(Design { goal, deadline, replay, requests: vec![probe] })
    }

    /// A request that only the copies get, at the moment of the question.
    fn probe(&self, client: ClientId, command: Command) -> (RequestId, PlannedStep) {
        let before = self.run.view.steps;
        let step = Step::Request { client, command, to: None, read: None };
        (RequestId::Planned { client, before }, PlannedStep::new(self.now(), before, step))
    }

    fn request(&self, name: RequestName) -> Option<&'a LoggedRequest> {
        self.run.record.requests.find(name.client, name.seq)
    }

    /// The replays for a request that still waits, and will get its answer as in `ending`.
    fn earlier_answer(&self, name: RequestName, ending: Option<&Success>, start: u64) -> Option<Vec<Design>> {
        let request = self.request(name)?;
        let is_overdue = self.now().since(request.sent.at) > self.run.longest_timeout();
        let mut designs = Vec::new();
        // The replay shows whether a request that has only just been sent is going to be late. It would also count the
        // time in the client's queue, which is the trouble of the request before.
        if is_overdue || request.retries > 0 || !self.has_queued(request) {
            designs.push(self.replay_for_prompt_answer(request, start));
        }
        if is_overdue {
            designs.push(self.replay_request(request, self.demand_for_result(request), self.now(), start));
        } else if let Some(Success::Answered(answered)) = ending {
            // A dropped message can hold a request up for less than a timeout.
            let sooner = Span(answered.duration()?.0 * 2 / 3);
            designs.push(self.replay_request(request, Demand::Sooner(sooner), request.sent.at + sooner, start));
        }
        Some(designs)
    }

    /// Whether it was sent right when the client's request before it had ended.
    fn has_queued(&self, request: &LoggedRequest) -> bool {
        let earlier = self.run.record.requests.find(request.client, request.seq - 1);
        earlier.and_then(|earlier| earlier.answer.as_ref()).is_some_and(|(_, answered)| answered.at == request.sent.at)
    }

    /// An error of the store is a result like any other, unless the request has caused it by running twice.
    fn demand_for_result(&self, request: &LoggedRequest) -> Demand {
        let mut executions = self.run.record.executions().map(|execution| &execution.applied);
        let first = executions.find(|applied| applied.request.origin == Some((request.client, request.seq)));
        let has_succeeded = first.is_some_and(|applied| matches!(applied.outcome, Some(Ok(_))));
        let can_fail_twice = !matches!(request.request.command, Command::Get { .. });
        if has_succeeded && can_fail_twice { Demand::Success } else { Demand::Result }
    }

    /// The replays for a request that has had a wrong or a late answer.
    fn better_answer(&self, start: u64) -> Option<Vec<Design>> {
        let design = match self.situation {
            Situation::Late(name) => return self.sooner_answer(self.request(name)?, start),
            Situation::Failed(name) => {
                let request = self.request(name)?;
                self.replay_request(request, self.demand_for_result(request), self.began.at + self.patience(), start)
            }
            Situation::StaleRead { read, write } => {
                let read = self.request(read)?;
                let (write, write_step) = self.identify(self.request(write)?, start);
                let mut design =
                    self.replay_request(read, Demand::Fresh { write }, read.sent.at + self.patience(), start);
                design.requests.extend(write_step);
                design
            }
            Situation::LostWrite(name) => self.replay_with_new_read(self.request(name)?, start)?,
            _ => return None,
        };
        Some(vec![design])
    }

    fn sooner_answer(&self, request: &LoggedRequest, start: u64) -> Option<Vec<Design>> {
        if request.sent.steps <= start {
            return None;
        }
        if !request.is_late(self.run.longest_timeout()) {
            let sooner = Span(request.duration()?.0 * 2 / 3);
            return Some(vec![self.replay_request(request, Demand::Sooner(sooner), request.sent.at + sooner, start)]);
        }
        let mut designs = vec![self.replay_for_prompt_answer(request, start)];
        // A request can be late without any fault, as during the first election, and still be held up by one.
        let half = Span(request.duration()?.0 / 2);
        if half > self.run.longest_timeout() {
            designs.push(self.replay_request(request, Demand::Sooner(half), request.sent.at + half, start));
        }
        Some(designs)
    }

    fn replay_for_prompt_answer(&self, request: &LoggedRequest, start: u64) -> Design {
        let limit = self.run.longest_timeout();
        // In a replay, the request may first have to wait for the one before it.
        self.replay_request(request, Demand::Prompt(limit), request.sent.at + limit + limit, start)
    }

    /// Reads the key of a write again, if that is the last write of the key and was acknowledged.
    fn replay_with_new_read(&self, write: &LoggedRequest, start: u64) -> Option<Design> {
        let key = write.request.command.key()?;
        let last_write = self.run.record.requests.writes_of(key).next_back()?;
        if last_write.sent != write.sent || !write.is_acknowledged_write() {
            return None;
        }
        let (request, probe) = self.probe(write.client, Command::Get { key: key.clone() });
        let (write, write_step) = self.identify(write, start);
        let goal = Goal::Request { request, demand: Demand::Fresh { write } };
        let requests = write_step.into_iter().chain([probe]).collect();
        Some(Design { goal, deadline: self.now() + self.patience(), replay: Some(self.up_to_now(start)), requests })
    }

    fn replay_request(&self, request: &LoggedRequest, demand: Demand, deadline: Time, start: u64) -> Design {
        let (id, step) = self.identify(request, start);
        let mut window = self.up_to_now(start);
        if let Some((_, answered)) = &request.answer {
            window.decided = answered.steps;
        }
        let goal = Goal::Request { request: id, demand };
        Design { goal, deadline, replay: Some(window), requests: step.into_iter().collect() }
    }

    /// How a replay recognizes a request. For a random one, also the step that the plan needs to repeat it.
    fn identify(&self, request: &LoggedRequest, start: u64) -> (RequestId, Option<PlannedStep>) {
        let LoggedRequest { client, sent, .. } = *request;
        let numbered = (numbered(request), None);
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
        match self.original.script.iter().filter(is_request).nth(earlier_requests) {
            Some(recorded) if recorded.before >= start => {
                (RequestId::Planned { client, before: recorded.before }, None)
            }
            _ => numbered,
        }
    }
}

fn numbered(request: &LoggedRequest) -> RequestId {
    RequestId::Numbered { client: request.client, seq: request.seq }
}
