//! Designs the experiments for the subject of an answer, which is the problem that it explains.
//!
//! A [`Design`] is a goal, a deadline, and the part of the run to replay, if any. Each goal is the absence of exactly
//! that problem. A problem that is over only needs replays. For one that is present, copies first run forward from now
//! to see whether it lasts. Throughout, `start` is the step number at which a replay begins.

use super::Original;
use super::goal::{Demand, Goal, GoodState, Leadership, MAX_LAG, RequestId, Success};
use super::plan::{Design, PlannedStep, REPLAYED_STEPS, Replay};
use crate::kv::Command;
use crate::playground::explain::finding::Finding;
use crate::playground::explain::request_log::{LoggedRequest, Stamp};
use crate::playground::explain::run::{Run, USUAL_TIMEOUT};
use crate::playground::explain::step_record::kind;
use crate::playground::explain::subject::{RequestName, Situation};
use crate::playground::timeline::RecordedStep;
use crate::protocol::AdminCommand;
use crate::sim::{Client, Step};
use crate::types::{ClientId, NodeId, Span, Time};

/// A replay goes on for at least so long after the moment of a violation, so that one that only comes later is not
/// missed.
const AFTER_VIOLATION: Span = Span::secs(1);
/// As the slot of [`Goal::CatchesUp`], this asks for whatever the copy itself commits, if that is anything at all.
const FIRST_SLOT: u64 = 1;

pub(super) struct Designer<'a> {
    pub run: &'a Run<'a>,
    pub original: &'a Original<'a>,
    pub situation: Situation,
    pub began: Stamp,
}

impl<'a> Designer<'a> {
    /// The steps at which replays begin, in the order in which to try them.
    ///
    /// The first is the election of the leader under which the problem started. What was over by then is no suspect,
    /// and all replays have the same leader. The second goes back as far as the record.
    pub(super) fn replay_starts(&self) -> Vec<u64> {
        let record = self.run.record;
        let earliest = self.earliest_start();
        let election = self.onset().and_then(|onset| record.last_win_before(onset));
        // The election of the run's first leader does not count.
        match election.filter(|won| won.predecessor.is_some()) {
            Some(won) => vec![record.steps[won.step].number, earliest],
            None => vec![earliest],
        }
    }

    /// The earliest step at which a replay may begin.
    pub(super) fn earliest_start(&self) -> u64 {
        let is_violation = matches!(self.situation, Situation::Violation);
        let end = if is_violation { self.began.steps } else { self.run.view.steps };
        end.saturating_sub(REPLAYED_STEPS)
    }

    /// The index of the first step that belongs to the problem. `None` for a wrong result, whose cause can lie dormant
    /// through any number of elections.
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

    /// The design whose goal is that a present problem ends: in a replay from `start`, or without one in a forward run.
    /// `None` for a problem that is over.
    pub(super) fn recovery_design(&self, start: Option<u64>) -> Option<Design> {
        let now = self.now();
        let replay = start.map(|start| self.replay_up_to_now(start));
        let design = |goal| Design { goal, deadline: now + self.time_allowed(), replay, requests: Vec::new() };
        Some(match self.situation {
            Situation::NoLeader | Situation::SplitVote { .. } | Situation::Takeover { keeps_happening: true, .. } => {
                match replay {
                    Some(_) => Design { deadline: now, ..design(Goal::Leadership(Leadership::Remains)) },
                    None => design(Goal::Leadership(Leadership::Settles)),
                }
            }
            Situation::TwoLeaders => design(Goal::Holds { state: GoodState::OneLeader, since: now }),
            Situation::Campaigning { node } => design(Goal::Holds { state: GoodState::Follows(node), since: now }),
            Situation::Stalled { leader } => self.new_write_design(leader, replay, now + self.time_allowed())?,
            Situation::Behind { node, slot, .. } => {
                // A replay can commit fewer entries than the run did.
                let slot = if replay.is_some() { FIRST_SLOT } else { slot };
                design(Goal::CatchesUp { node, slot, since: now })
            }
            Situation::Uncommitted(entry) => design(Goal::Commits(entry)),
            Situation::Waiting(name) => {
                let request = self.request(name)?;
                let demand = self.demand_for_result(request);
                match start {
                    Some(start) => self.replay_request(request, demand, now + self.time_allowed(), start),
                    None => design(Goal::Request { request: numbered(request), demand }),
                }
            }
            _ => return None,
        })
    }

    /// For a present problem that ends by itself: the replays whose goal is that it ends sooner. `ending` is how it
    /// ends in an unchanged forward run. There are none if the problem has taken no longer than usual.
    pub(super) fn earlier_end_designs(&self, ending: Option<&Success>, start: u64) -> Vec<Design> {
        let now = self.now();
        let timeout = self.run.longest_timeout();
        let replay = self.replay_up_to_now(start);
        let design_with = |deadline, goal| Design::replaying(replay, goal, deadline);
        // An unusually long timeout is a suspect, and so must not be the measure.
        let ordinary_election = Span(2 * timeout.min(USUAL_TIMEOUT).0);
        let design = match (self.situation, ending) {
            // Whether an ordinary election is over at this very moment is chance.
            (Situation::NoLeader, _) if self.began.at + ordinary_election < now => {
                Some(design_with(now, Goal::Leadership(Leadership::Exists)))
            }
            (Situation::Campaigning { node }, _) => {
                Some(design_with(now, Goal::Holds { state: GoodState::Follows(node), since: now }))
            }
            (Situation::Stalled { leader }, _) => self.new_write_design(leader, Some(replay), now + timeout),
            (Situation::Behind { node, missed, .. }, _) => {
                let is_far_behind = missed.is_none_or(|index| self.run.record.steps[index].at + MAX_LAG < now);
                is_far_behind.then(|| design_with(now, Goal::CatchesUp { node, slot: FIRST_SLOT, since: now }))
            }
            (Situation::Uncommitted(entry), Some(Success::Committed { at, .. })) => {
                let halfway_to_commit = now + Span(at.since(now).0 / 2);
                Some(design_with(halfway_to_commit, Goal::Commits(entry)))
            }
            (Situation::Waiting(name), _) => {
                return self.waiting_request_designs(name, ending, start).unwrap_or_default();
            }
            _ => None,
        };
        design.into_iter().collect()
    }

    /// The replays whose goal is that the problem never arises, in the order in which to try them.
    pub(super) fn prevention_designs(&self, start: u64) -> Vec<Design> {
        match self.situation {
            Situation::NoLeader | Situation::Takeover { .. } | Situation::TwoLeaders | Situation::Stalled { .. } => {
                self.leadership_designs(self.steady_leader_goals(), start)
            }
            // If chance has split the votes, what matters is why there was an election at all.
            Situation::SplitVote { term } => {
                let mut goals = vec![Leadership::Wins { epoch: term }];
                goals.extend(self.steady_leader_goals());
                self.leadership_designs(goals, start)
            }
            Situation::Behind { node, missed: Some(missed), .. }
            | Situation::CaughtUp { node, missed: Some(missed) } => {
                let missed = self.run.record.stamp(Some(missed));
                let goal = Goal::CatchesUp { node, slot: FIRST_SLOT, since: missed.at };
                vec![Design::replaying(Replay::truncated(start, missed.steps), goal, missed.at)]
            }
            Situation::Campaigning { node } => {
                let goal = Goal::Holds { state: GoodState::Follows(node), since: self.began.at };
                vec![Design::replaying(Replay::truncated(start, self.began.steps), goal, self.began.at)]
            }
            // The request is late already.
            Situation::Waiting(name) if self.began.at < self.now() => {
                let Some(request) = self.request(name) else { return Vec::new() };
                let replay = Some(Replay::truncated(start, self.began.steps));
                vec![Design { replay, ..self.replay_for_prompt_answer(request, start) }]
            }
            Situation::Uncommitted(entry) | Situation::Overwritten(entry) => {
                let deadline = self.began.at + self.time_allowed();
                vec![Design::replaying(Replay::truncated(start, self.began.steps), Goal::Commits(entry), deadline)]
            }
            Situation::Violation => self.safety_designs(start),
            _ => self.answered_request_designs(start).unwrap_or_default(),
        }
    }

    /// One replay for each of these goals. Its deadline is the moment at which leadership went wrong in the run.
    fn leadership_designs(&self, goals: Vec<Leadership>, start: u64) -> Vec<Design> {
        let went_wrong = match self.situation {
            Situation::Takeover { last, .. } => self.run.record.stamp(Some(last)),
            _ => self.began,
        };
        let design = |goal| {
            let replay = Replay::truncated(start, self.script_cutoff(went_wrong).steps);
            Design::replaying(replay, Goal::Leadership(goal), went_wrong.at)
        };
        goals.into_iter().map(design).collect()
    }

    /// The replays whose goal is that no guarantee is broken, up to a round time after the run's violation.
    fn safety_designs(&self, start: u64) -> Vec<Design> {
        let deadline = Time((self.began.at + AFTER_VIOLATION).0.next_multiple_of(AFTER_VIOLATION.0));
        let whole_script = Replay { start, faults_until: self.began.steps, is_truncated: false };
        let mut designs = vec![Design::replaying(whole_script, Goal::Safe, deadline)];
        // A later wipe can break the guarantee again in every replay that includes it.
        if self.has_later_broken_assumption(deadline) {
            designs.push(Design::replaying(Replay::truncated(start, self.began.steps), Goal::Safe, deadline));
        }
        designs
    }

    /// Whether a disk is lost or a cluster is forced between the beginning of the subject and a deadline.
    fn has_later_broken_assumption(&self, deadline: Time) -> bool {
        self.run.broken_assumptions().iter().any(|broken| match *broken {
            Finding::DataLost { at, .. } | Finding::ClusterForced { at, .. } => self.began.at < at && at <= deadline,
            _ => false,
        })
    }

    /// Where to cut off the script in a replay about a leader that was lost by the moment `end`. That is `end` itself,
    /// unless the leader crashed and the user then forced a timeout or healed a link. Those steps did not remove the
    /// leader, but in a replay without the crash they could, so the script then ends at the crash.
    fn script_cutoff(&self, end: Stamp) -> Stamp {
        let record = self.run.record;
        let last = match self.situation {
            Situation::Takeover { last, .. } => last,
            Situation::NoLeader => record.steps.len(),
            _ => return end,
        };
        let elected = record.last_win_before(last).map_or(0, |won| won.step);
        let Some(crash) = (elected..last).find(|index| self.is_crash_of_leader(*index)) else { return end };
        let mut since_crash = record.steps[crash..last].iter().filter(|step| step.number <= end.steps);
        let Some(disturbance) = since_crash.find(|step| step.is_timer_forced || step.has(kind!(LinksHealed))) else {
            return end;
        };

        // A timeout that is forced together with the crash belongs to the same action, but a repair does not.
        let crashed = record.stamp(Some(crash));
        if disturbance.is_timer_forced {
            return crashed;
        }
        Stamp { steps: crashed.steps.min(disturbance.number - 1), ..crashed }
    }

    /// Whether the step at `index` crashes or pauses the winner of the latest election.
    fn is_crash_of_leader(&self, index: usize) -> bool {
        let record = self.run.record;
        let step = &record.steps[index];
        step.stops_a_node && record.last_win_before(index).is_some_and(|won| step.ex_leader == Some(won.node))
    }

    /// Whether missing the goal is a problem in itself, even if no cause is found. It is not for a node that lags but
    /// takes no requests, such as a Multi-Paxos acceptor, which need not learn of commits.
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
    fn time_allowed(&self) -> Span {
        Span((self.run.stable_period().0 * 5 / 2).next_multiple_of(Span::secs(1).0))
    }

    /// A replay of the whole script, in which any step up to the present can be a cause.
    fn replay_up_to_now(&self, start: u64) -> Replay {
        Replay { start, faults_until: self.run.view.steps, is_truncated: false }
    }

    /// The goals that the leader from before the problem keeps its lead, in the order in which to try them. Empty if
    /// there was no such leader.
    fn steady_leader_goals(&self) -> Vec<Leadership> {
        let record = self.run.record;
        let since = match self.onset().and_then(|onset| record.last_win_before(onset)) {
            Some(won) => won.at,
            // Some protocols have a leader from the start, and a long run can have one from before the record.
            None if record.steps.iter().any(|step| step.has_leader || step.ex_leader.is_some()) => Time::START,
            None => return Vec::new(),
        };
        let strict = Leadership::Steady { since, transfer_time: None };
        let is_repeated_takeover = matches!(self.situation, Situation::Takeover { first, last, .. } if first != last);
        if is_repeated_takeover || !self.has_transfer_since(since) {
            return vec![strict];
        }

        // A transfer changes the leader on purpose, so first allow for it, to find whatever has spoiled it.
        let transfer_time = Some(Span(2 * self.run.longest_timeout().0));
        vec![Leadership::Steady { since, transfer_time }, strict]
    }

    fn has_transfer_since(&self, since: Time) -> bool {
        let mut recent = self.original.script.iter().rev().take_while(|recorded| recorded.when.at >= since);
        recent.any(|recorded| matches!(recorded.step, Step::AdminCommand(_, AdminCommand::Transfer(_))))
    }

    /// The design whose goal is that a write, sent now, gets an answer. Only a request can show whether a leader gets
    /// anything done. `None` if no client can reach all nodes.
    fn new_write_design(&self, leader: NodeId, replay: Option<Replay>, deadline: Time) -> Option<Design> {
        let present = self.original.present;
        let is_connected = |client: &&Client| {
            let me = client.id.into();
            let is_cut = present.nodes().any(|id| present.is_cut(me, id.into()) || present.is_cut(id.into(), me));
            !is_cut && !self.run.view.disconnected_clients.contains(&client.id)
        };
        // An idle client is preferred, because it sends the request at once.
        let client = present.clients().iter().filter(is_connected).min_by_key(|client| client.pending.is_some())?.id;
        // It must be a write, because a read may succeed without the other nodes.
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

    pub(super) fn request(&self, name: RequestName) -> Option<&'a LoggedRequest> {
        self.run.record.requests.find(name.client, name.seq)
    }

    /// The replays whose goal is an earlier answer to a request that still waits. `ending` is the answer that it gets
    /// in an unchanged forward run.
    fn waiting_request_designs(&self, name: RequestName, ending: Option<&Success>, start: u64) -> Option<Vec<Design>> {
        let request = self.request(name)?;
        let is_overdue = self.now().since(request.sent.at) > self.run.longest_timeout();
        let mut designs = Vec::new();
        // This replay shows whether a request that has only just been sent is going to be late. It counts the time in
        // the client's queue, too, so it would blame a queued request for the delay of the one before it.
        if is_overdue || request.retries > 0 || !self.has_queued(request) {
            designs.push(self.replay_for_prompt_answer(request, start));
        }
        if is_overdue {
            designs.push(self.replay_request(request, self.demand_for_result(request), self.now(), start));
        } else if let Some(Success::Answered(answered)) = ending {
            // A dropped message can hold a request up for less than a timeout.
            designs.push(self.replay_for_answer_within(two_thirds(answered.duration()?), request, start));
        }
        Some(designs)
    }

    /// Whether it was sent right when the client's request before it had ended.
    fn has_queued(&self, request: &LoggedRequest) -> bool {
        let earlier = self.run.record.requests.find(request.client, request.seq - 1);
        earlier.and_then(|earlier| earlier.answer.as_ref()).is_some_and(|(_, answered)| answered.at == request.sent.at)
    }

    /// What a replay must give this request. An error of the store counts as a result, unless the request is a write
    /// that succeeded when it first ran: then it can only fail by running twice.
    fn demand_for_result(&self, request: &LoggedRequest) -> Demand {
        let mut executions = self.run.record.executions().map(|execution| &execution.applied);
        let first = executions.find(|applied| applied.request.origin == Some((request.client, request.seq)));
        let has_succeeded = first.is_some_and(|applied| matches!(applied.outcome, Some(Ok(_))));
        let is_write = !matches!(request.request.command, Command::Get { .. });
        if has_succeeded && is_write { Demand::Success } else { Demand::Result }
    }

    /// For a request that got a wrong or a late answer: the replays whose goal is a correct or a timely one.
    fn answered_request_designs(&self, start: u64) -> Option<Vec<Design>> {
        let design = match self.situation {
            Situation::Late(name) => return self.sooner_answer_designs(self.request(name)?, start),
            Situation::Failed(name) => {
                let request = self.request(name)?;
                self.replay_request(
                    request,
                    self.demand_for_result(request),
                    self.began.at + self.time_allowed(),
                    start,
                )
            }
            Situation::StaleRead { read, write } => {
                let read = self.request(read)?;
                let (write, write_step) = self.identify(self.request(write)?, start);
                let mut design =
                    self.replay_request(read, Demand::Fresh { write }, read.sent.at + self.time_allowed(), start);
                design.requests.extend(write_step);
                design
            }
            Situation::LostWrite(name) => self.replay_with_new_read(self.request(name)?, start)?,
            _ => return None,
        };
        Some(vec![design])
    }

    /// The replays whose goal is that an answered request takes clearly less time than it did. `None` if it was sent
    /// before the replays begin.
    fn sooner_answer_designs(&self, request: &LoggedRequest, start: u64) -> Option<Vec<Design>> {
        if request.sent.steps <= start {
            return None;
        }
        let took = request.duration()?;
        let timeout = self.run.longest_timeout();
        if !request.is_late(timeout) {
            return Some(vec![self.replay_for_answer_within(two_thirds(took), request, start)]);
        }
        let mut designs = vec![self.replay_for_prompt_answer(request, start)];
        // A request can be late without any fault, as during the first election, and still be held up by one.
        let half = Span(took.0 / 2);
        if half > timeout {
            designs.push(self.replay_for_answer_within(half, request, start));
        }
        Some(designs)
    }

    pub(super) fn replay_for_answer_within(&self, limit: Span, request: &LoggedRequest, start: u64) -> Design {
        self.replay_request(request, Demand::Sooner(limit), request.sent.at + limit, start)
    }

    /// The replay whose goal is an answer within one election timeout, and without a retry.
    fn replay_for_prompt_answer(&self, request: &LoggedRequest, start: u64) -> Design {
        let limit = self.run.longest_timeout();
        // In a replay, the request may first have to wait for the one before it.
        self.replay_request(request, Demand::Prompt(limit), request.sent.at + limit + limit, start)
    }

    /// The replay whose goal is that a get, sent now, sees this write. `None` unless it is the last write of its key
    /// and was acknowledged.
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
        Some(Design {
            goal,
            deadline: self.now() + self.time_allowed(),
            replay: Some(self.replay_up_to_now(start)),
            requests,
        })
    }

    /// The replay whose goal is that a request of the run meets this demand by the deadline.
    fn replay_request(&self, request: &LoggedRequest, demand: Demand, deadline: Time, start: u64) -> Design {
        let (id, step) = self.identify(request, start);
        let mut replay = self.replay_up_to_now(start);
        // No step after the answer can have caused it.
        if let Some((_, answered)) = &request.answer {
            replay.faults_until = answered.steps;
        }
        let goal = Goal::Request { request: id, demand };
        Design { goal, deadline, replay: Some(replay), requests: step.into_iter().collect() }
    }

    /// How a replay recognizes a request: by its number if the client has it before the replay begins, and otherwise by
    /// the step that makes it. A random request has no such step in the script, so this also returns one to add.
    fn identify(&self, request: &LoggedRequest, start: u64) -> (RequestId, Option<PlannedStep>) {
        let LoggedRequest { client, sent, .. } = *request;
        if sent.steps <= start {
            return (numbered(request), None);
        }
        let Some(earlier_requests) = request.user_requests_before else {
            // No user gave it to the client, so it is a random request.
            let before = sent.steps - 1;
            let planned = PlannedStep::random_request(sent.at, before, client, request.request.command.clone());
            return (RequestId::Planned { client, before }, Some(planned));
        };
        let is_request_of_client =
            |recorded: &&RecordedStep| matches!(recorded.step, Step::Request { client: to, .. } if to == client);
        match self.original.script.iter().filter(is_request_of_client).nth(earlier_requests) {
            Some(recorded) if recorded.before >= start => {
                (RequestId::Planned { client, before: recorded.before }, None)
            }
            _ => (numbered(request), None),
        }
    }
}

fn two_thirds(span: Span) -> Span {
    Span(span.0 * 2 / 3)
}

fn numbered(request: &LoggedRequest) -> RequestId {
    RequestId::Numbered { client: request.client, seq: request.seq }
}
