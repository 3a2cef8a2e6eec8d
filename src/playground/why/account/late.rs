//! The subject about a request that was answered late: how long it took, and what it waited for.

use std::ops::{Range, RangeInclusive};

use super::waits::Wait;
use super::{Account, Tenure};
use crate::playground::timeline::LoggedEvent;
use crate::playground::why::answer::Explainer;
use crate::playground::why::claim::{Claim, rounded, rounded_time, times};
use crate::playground::why::event::Event;
use crate::playground::why::record::Attempt;
use crate::playground::why::request_log::LoggedRequest;
use crate::playground::why::subject::Situation;
use crate::protocol::{Mechanism, Value, claim};
use crate::types::{MessageId, NodeId, Process, Span};

/// A wait is notable if it makes up one in so many parts of the time that the request took, or of an election timeout.
pub(super) const NOTABLE_PART: u64 = 3;

/// A way in which an attempt fails.
struct AttemptFailure {
    /// The kind of its line in the event list.
    event: &'static str,
    /// The value `how` of its claim.
    name: &'static str,
    /// What the node did, as part of a sentence.
    clause: &'static str,
    /// The rule behind the wait that follows.
    mechanism: Mechanism,
}

const TIMED_OUT: &str = "request-timed-out";
/// The most telling one comes first.
const ATTEMPT_FAILURES: [AttemptFailure; 3] = [
    AttemptFailure {
        event: TIMED_OUT,
        name: "timed-out",
        clause: "did not answer in time",
        mechanism: Mechanism::Retry,
    },
    AttemptFailure {
        event: "request-throttled",
        name: "throttled",
        clause: "was overloaded",
        mechanism: Mechanism::BackPressure,
    },
    AttemptFailure {
        event: "request-rejected",
        name: "rejected",
        clause: "did not know which node was leading",
        mechanism: Mechanism::NeedsLeader,
    },
];

impl Explainer<'_> {
    /// None if the request was answered in time and without a notable wait, got no result, or began before the record.
    pub(super) fn late_account(&self, request: &LoggedRequest) -> Option<Account> {
        let (outcome, answered) = request.result()?;
        let events =
            self.record.event_after_steps(request.sent.steps)?..=self.record.event_after_steps(answered.steps)?;
        let waits = [
            self.wait_for_commit(request, &events),
            self.wait_for_transfer(request, &events),
            self.wait_for_leader(request, &events),
        ];
        let longest = waits.into_iter().flatten().max_by_key(|wait| wait.length);
        let has_waited = longest.as_ref().is_some_and(|wait| wait.length.0 * NOTABLE_PART > self.longest_timeout().0);
        let loss = self.own_entry(request).and_then(|(proposal, slot)| self.loss_before_commit(proposal, slot));
        let took = request.duration()?;
        let has_slow_message = !self.slow_message_claims(*events.start()..*events.end()).is_empty();
        let was_slowed = loss.is_some() || (has_slow_message && took.0 * NOTABLE_PART > self.longest_timeout().0);
        if !request.is_late(self.longest_timeout()) && !has_waited && !was_slowed {
            return None;
        }

        let headline = self.late_claim(request, took);
        let mut account = Account::new(Situation::Late(request.name()), self.late_since(request), headline);
        account.cite(self.ends_of(request));
        let longest = longest.filter(|wait| wait.length.0 * NOTABLE_PART >= took.0);
        self.tell_delay(&mut account, request, &events, longest);
        if let Some(retry) = self.skipped_retry_of(request) {
            account.tell(self.skipped_retry_claim(&retry));
            account.cite([retry.event]);
        }
        // The delay can have let another request go first.
        if outcome.is_err() {
            self.tell_last_line(&mut account, "request-answered", *events.end()..*events.end() + 1);
            account.tell(self.fact(&["last-change"]));
        }
        Some(account)
    }

    fn late_claim(&self, request: &LoggedRequest, took: Span) -> Claim {
        let LoggedRequest { client, seq, retries, .. } = *request;
        // Unlike `retries`, this includes the attempts that follow a redirect, as the event list does.
        let lines = self.record.events[self.events_of(request)].iter().flat_map(|event| &event.lines);
        let sendings = lines.filter(|line| line.kind == "request-sent" && line.line.who == Some(client.into()));
        let attempts = sendings.map(|line| line.number("attempt")).max().unwrap_or(1);
        let sentence = claim!(
            "answered-late"(client, seq, command = request.request.command, took, retries, attempts),
            "{client} got the answer to `{command}` only after {}{}.",
            rounded(took),
            if attempts > 1 { format!(" and {attempts} attempts") } else { String::new() }
        );
        self.write("", &sentence)
    }

    /// Tells what held a request up in these events. `longest` is its longest wait, if that is notable.
    fn tell_delay(
        &self,
        account: &mut Account,
        request: &LoggedRequest,
        during: &RangeInclusive<usize>,
        longest: Option<Wait>,
    ) {
        let has_vain_attempts = self.tell_vain_attempts(account, request);
        self.tell_weak_leader(account, during);
        let confirmation =
            self.read_mechanism(request).filter(|it| matches!(it, Mechanism::ReadIndex | Mechanism::FollowerRead));
        let has_timed_out = self.record.events[during.clone()].iter().any(|event| {
            event.lines.iter().any(|line| line.kind == TIMED_OUT && line.line.who == Some(request.client.into()))
        });
        let rule = match &longest {
            // While there is no leader, a client can also be waiting for one that will never answer.
            Some(wait) if wait.mechanism == Mechanism::NeedsLeader && has_timed_out => {
                self.tell_setback(account, request);
                None
            }
            Some(wait) if wait.mechanism == Mechanism::NeedsLeader && request.retries == 0 => None,
            Some(wait) => Some(wait.mechanism),
            None if has_vain_attempts => Some(Mechanism::Retry),
            None => {
                self.tell_setback(account, request);
                None
            }
        };

        // A new leader is what ends most waits. Then it is not for lack of replicas that a commit had to wait.
        let has_new_leader = self.tell_new_leader(account, request);
        let is_replication_told = !has_new_leader && self.tell_replication(account, request).is_some();
        let longest = longest.filter(|wait| wait.mechanism != Mechanism::Commit || !is_replication_told);
        account.tell(longest.map(|wait| wait.claim));
        self.tell_failed_transfer(account, *during.start()..*during.end());
        account.tell(self.slow_message_claims(*during.start()..*during.end()));
        account.tell(confirmation.and_then(|mechanism| self.rule_for(mechanism)));
        let rule = rule.filter(|rule| *rule != Mechanism::Commit || !(has_new_leader || is_replication_told));
        account.tell(rule.and_then(|mechanism| self.rule_for(mechanism)));
    }

    /// Tells if the leader changed while a request ran, and how the new one came to answer it. Returns whether it did.
    fn tell_new_leader(&self, account: &mut Account, request: &LoggedRequest) -> bool {
        let during = self.events_of(request);
        let is_among = |won: &&Attempt| won.predecessor.is_some() && during.contains(&won.event);
        let mut takeovers = self.record.attempts.iter().filter(is_among);
        let Some(first) = takeovers.next() else { return false };

        // Without a retry, the new leader must have inherited the entry.
        let appended = first.predecessor.and_then(|leader| self.appends(request, leader).first().copied());
        let inherited = appended.filter(|_| request.retries == 0);
        if let Some(appended) = inherited {
            self.tell_last_line(account, "entry-proposed", appended..appended + 1);
        }
        for won in [first].into_iter().chain(takeovers.next_back()) {
            self.tell_succession_briefly(account, won);
        }
        if inherited.is_some() {
            self.tell_last_line(account, "entries-committed", during);
        }
        account.tell(self.fact(&["applied", "read-from-store"]));
        true
    }

    /// Tells why the commit of a request was slow, if it was.
    pub(super) fn tell_replication(&self, account: &mut Account, request: &LoggedRequest) -> Option<()> {
        let (proposal, slot) = self.own_entry(request)?;
        self.tell_slow_commit(account, proposal, slot)
    }

    /// Tells if the leader at the start of these events was without a majority in them, and what became of it.
    fn tell_weak_leader(&self, account: &mut Account, during: &RangeInclusive<usize>) -> Option<()> {
        let leader = self.record.last_win(*during.start())?.node;
        let tenure = Tenure { leader, events: *during.start()..*during.end() };
        let minority = self.past_minority(leader, tenure.events.clone())?;
        account.tell([self.reach_claim(minority)]);
        self.tell_resignation(account, &tenure);
        if self.end_of(&tenure).is_none() {
            self.tell_regained_majority(account, leader, tenure.events);
        }
        Some(())
    }

    /// The events in which a node has put a request from its client into its log.
    pub(super) fn appends(&self, request: &LoggedRequest, node: NodeId) -> Vec<usize> {
        let command = Value::text(&request.request.command);
        let appends_it = |index: &usize| {
            let proposal = self.record.events[*index].line_of(node, "entry-proposed");
            proposal.is_some_and(|line| line.values.get("command") == Some(&command))
                && self.requester(*index) == Some(request.client.into())
        };
        self.events_of(request).filter(appends_it).collect()
    }

    /// The client whose request arrives in an event, directly or forwarded by other nodes.
    pub(super) fn requester(&self, mut index: usize) -> Option<Process> {
        loop {
            let id = *self.record.events[index].arrived.first()?;
            if id.from.node().is_none() {
                return Some(id.from);
            }
            index = self.record.sent_in(id, index).filter(|sent| *sent < index)?;
        }
    }

    /// The recorded events from the first attempt of a request up to its answer, or up to the present.
    pub(super) fn events_of(&self, request: &LoggedRequest) -> Range<usize> {
        let first = self.record.event_after_steps(request.sent.steps).unwrap_or(0);
        let answered = request.answer.as_ref().and_then(|(_, answered)| self.record.event_after_steps(answered.steps));
        first..answered.map_or(self.record.events.len(), |index| index + 1)
    }

    /// `appends` is not empty. `is_waiting` is false if the request has had its answer.
    pub(super) fn appended_claim(&self, node: NodeId, appends: &[usize], is_waiting: bool) -> Claim {
        let count = appends.len() as u64;
        let first = self.record.events[appends[0]].proposed_slot().unwrap_or(0);
        let sentence = claim!(
            "appended"(node, count, first, waiting = is_waiting),
            "{node} {} the request {} as entry {first}{}.",
            if is_waiting { "has appended" } else { "appended" },
            match count {
                1 => "to its log".to_string(),
                _ => format!("{}, first", times(count)),
            },
            if is_waiting { "" } else { ", but could not commit it then" }
        );
        self.write("", &sentence)
    }

    /// Tells if a leader has appended a request while it reached no majority. Returns whether one has.
    pub(super) fn tell_vain_attempts(&self, account: &mut Account, request: &LoggedRequest) -> bool {
        let end = self.events_of(request).end;
        for card in &self.view.nodes {
            let appends = self.appends(request, card.id);
            let Some(&first) = appends.first() else { continue };
            // What a leader reaches after the commit has nothing to do with the entry.
            let slot = self.record.events[first].proposed_slot().unwrap_or(0);
            let mut commits = self.record.commits.iter().filter(|commit| commit.event > first);
            let committed = commits.find(|commit| commit.node == card.id && commit.reaches(slot));
            let during = first..committed.map_or(end, |commit| commit.event.min(end));
            let Some(minority) = self.past_minority(card.id, during) else { continue };
            account.tell([self.appended_claim(card.id, &appends, false), self.reach_claim(minority)]);
            account.cite([first]);
            return true;
        }
        false
    }

    /// Tells the last loss of a message after which the client timed out, or else the last attempt that failed. Returns
    /// whether there was one.
    pub(super) fn tell_setback(&self, account: &mut Account, request: &LoggedRequest) -> bool {
        let events = &self.record.events;
        let during = self.events_of(request);
        let client = request.client;
        let last_line = |kind: &str| {
            let is_it = |line: &&LoggedEvent| line.kind == kind && line.line.who == Some(client.into());
            during.clone().rev().find_map(|index| Some((index, events[index].lines.iter().find(is_it)?)))
        };
        if let Some((timed_out, _)) = last_line(TIMED_OUT)
            && let Some((index, id)) = self.last_lost_message(request, during.start..=timed_out)
        {
            account.cite([index, timed_out]);
            self.tell_detour(account, request, index);
            account.tell([self.loss_of(id, index)]);
            account.tell(self.rule_for(Mechanism::Retry));
            return true;
        }

        let failed = ATTEMPT_FAILURES.iter().find_map(|failure| Some((failure, last_line(failure.event)?)));
        let Some((failure, (index, line))) = failed else { return false };
        let Some(node) = line.node_named("node") else { return false };
        let at = events[index].at;
        let sentence = claim!(
            "attempt-failed"(client, node, at, how = failure.name),
            "An attempt failed at {}, because {node} {}.",
            rounded_time(at),
            failure.clause
        );
        account.cite([index]);
        account.tell([self.write("", &sentence)]);
        account.tell(self.rule_for(failure.mechanism));
        true
    }

    /// Tells how a request was last redirected or forwarded, up to an event.
    pub(super) fn tell_detour(&self, account: &mut Account, request: &LoggedRequest, end: usize) -> Option<()> {
        let client = Some(request.client.into());
        let detour_in = |index: usize| {
            self.record.events[index].lines.iter().find(|line| match line.kind {
                "request-redirected" => line.line.who == client,
                "request-forwarded" => self.requester(index) == client,
                _ => false,
            })
        };
        let (index, line) = (self.events_of(request).start..=end).rev().find_map(|it| Some((it, detour_in(it)?)))?;
        account.tell([self.quote(index, line.into())]);
        Some(())
    }

    /// The last attempt of a request, or result of it, that was lost in these events, with the event of its loss.
    fn last_lost_message(&self, request: &LoggedRequest, during: RangeInclusive<usize>) -> Option<(usize, MessageId)> {
        let events = &self.record.events;
        let client = Process::Client(request.client);
        let executes_request =
            |event: &Event| event.applied.iter().any(|(_, it)| it.request.origin == request.request.origin);

        // An earlier request of the client can still have had a message on its way.
        let is_own = |id: MessageId, lost_in: usize| {
            let Some(sent_in) = self.record.sent_in(id, lost_in) else { return false };
            let passes_it_on = ["request-forwarded", "read-index-requested"].iter().any(|it| events[sent_in].has(it))
                && self.requester(sent_in) == Some(client);
            let is_attempt = (id.from == client || passes_it_on) && during.contains(&sent_in);
            let is_result = id.to == client && executes_request(&events[sent_in]);
            is_attempt || is_result
        };

        for index in during.clone().rev() {
            for &(id, _) in &events[index].lost {
                if is_own(id, index) {
                    return Some((index, id));
                }
            }
        }
        None
    }
}
