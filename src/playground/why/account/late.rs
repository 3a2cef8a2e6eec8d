//! The subject about a request that was answered late: how long it took, and what it waited for.

use std::ops::{Range, RangeInclusive};

use super::replicas::Proposal;
use super::waits::Wait;
use super::{Account, Tenure};
use crate::playground::timeline::LoggedEvent;
use crate::playground::why::answer::Explainer;
use crate::playground::why::claim::{Claim, rounded, rounded_time, times};
use crate::playground::why::event::Event;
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
        let (_, answered) = request.result()?;
        let events =
            self.record.event_after_steps(request.sent.steps)?..=self.record.event_after_steps(answered.steps)?;
        let waits = [
            self.wait_for_commit(request, &events),
            self.wait_for_transfer(request, &events),
            self.wait_for_leader(request, &events),
        ];
        let longest = waits.into_iter().flatten().max_by_key(|wait| wait.length);
        let has_waited = longest.as_ref().is_some_and(|wait| wait.length.0 * NOTABLE_PART > self.longest_timeout().0);
        if !request.is_late(self.longest_timeout()) && !has_waited && self.resent_entry(request).is_none() {
            return None;
        }

        let took = request.duration()?;
        let headline = self.late_claim(request, took);
        let mut account = Account::new(Situation::Late(request.name()), self.late_since(request), headline);
        account.cite(self.ends_of(request));
        let longest = longest.filter(|wait| wait.length.0 * NOTABLE_PART >= took.0);
        self.tell_delay(&mut account, request, &events, longest);
        if let Some(retry) = self.skipped_retry_of(request) {
            account.tell(self.skipped_retry_claim(&retry));
            account.cite([retry.event]);
        }
        Some(account)
    }

    fn late_claim(&self, request: &LoggedRequest, took: Span) -> Claim {
        let LoggedRequest { client, seq, retries, .. } = *request;
        let sentence = claim!(
            "answered-late"(client, seq, command = request.request.command, took, retries),
            "{client} got the answer to `{command}` only after {}{}.",
            rounded(took),
            match retries {
                0 => String::new(),
                1 => " and 1 retry".to_string(),
                _ => format!(" and {retries} retries"),
            }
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
        let had_weak_leader = self.tell_weak_leader(account, during).is_some();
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
            Some(wait) => Some(wait.mechanism),
            None if has_vain_attempts => Some(Mechanism::Retry),
            None if had_weak_leader && confirmation.is_some() => confirmation,
            None if self.tell_setback(account, request) => None,
            None => confirmation,
        };

        // A new leader is what ends most waits. Then it is not for lack of replicas that a commit had to wait.
        let has_new_leader = self.tell_takeovers(account, *during.start()..*during.end());
        let is_replication_told = !has_new_leader && self.tell_slow_replication(account, request).is_some();
        account.tell(longest.map(|wait| wait.claim));
        let rule = rule.filter(|rule| *rule != Mechanism::Commit || !(has_new_leader || is_replication_told));
        account.tell(rule.and_then(|mechanism| self.rule_for(mechanism)));
    }

    /// Where the request's entry was proposed and its slot, if one leader both appended and committed it.
    fn own_entry(&self, request: &LoggedRequest) -> Option<(Proposal, u64)> {
        let mut executions = self.record.first_applied.iter();
        let (&slot, _) = executions.find(|(_, (_, applied))| applied.request.origin == request.request.origin)?;
        let leader = self.record.commits.iter().find(|commit| commit.reaches(slot))?.node;
        let proposes_slot = |event: &usize| self.record.events[*event].proposed_slot() == Some(slot);
        let event = self.appends(request, leader).into_iter().rfind(proposes_slot)?;
        Some((Proposal { leader, event }, slot))
    }

    /// The same, if the commit had to wait for a follower whose first copy of the entry was lost.
    fn resent_entry(&self, request: &LoggedRequest) -> Option<(Proposal, u64)> {
        let (proposal, slot) = self.own_entry(request)?;
        let follower = self.record.events[self.commit_event(slot)?].arrived.first()?.from.node()?;
        self.lost_copies(proposal).iter().any(|lost| lost.to == follower).then_some((proposal, slot))
    }

    /// Tells if the entry of a request had to be sent again, or was sent only after a long write.
    fn tell_slow_replication(&self, account: &mut Account, request: &LoggedRequest) -> Option<()> {
        if let Some((proposal, slot)) = self.resent_entry(request) {
            self.tell_lost_copies(account, proposal, slot);
            for card in &self.view.nodes {
                self.tell_absence(account, card.id, slot);
            }
            account.tell(self.rule_for(Mechanism::Resend));
            return Some(());
        }

        let (Proposal { leader, event }, slot) = self.own_entry(request)?;
        let events = &self.record.events;
        let is_append = |(id, kind): &(MessageId, &str)| id.from == leader.into() && *kind == "AppendEntries";
        let sent = (event..events.len()).find(|index| events[*index].sent.iter().any(is_append))?;
        let waited = events[sent].at.since(events[event].at);
        let was_writing = self.view_before(sent, None)?.nodes[leader.index()].unflushed > 0;
        if !was_writing || waited.0 * NOTABLE_PART < request.duration()?.0 {
            return None;
        }
        let sentence = claim!(
            "sent-after-write"(leader, slot, waited, at = events[sent].at),
            "{leader} wrote entry {slot} to its own disk first, and sent it only {} later.",
            rounded(waited)
        );
        account.tell([self.write("dissertation §10.2.1", &sentence)]);
        account.cite([event, sent]);
        Some(())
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
    fn events_of(&self, request: &LoggedRequest) -> Range<usize> {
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

    /// The last attempt of a request, or result of it, that was lost in these events, with the event of its loss.
    fn last_lost_message(&self, request: &LoggedRequest, during: RangeInclusive<usize>) -> Option<(usize, MessageId)> {
        let events = &self.record.events;
        let client = Process::Client(request.client);
        let executes_request =
            |event: &Event| event.applied.iter().any(|(_, it)| it.request.origin == request.request.origin);

        // An earlier request of the client can still have had a message on its way.
        let is_own = |id: MessageId, lost_in: usize| {
            let Some(sent_in) = self.record.sent_in(id, lost_in) else { return false };
            let is_attempt = id.from == client && during.contains(&sent_in);
            let is_result = id.to == client && executes_request(&events[sent_in]);
            is_attempt || is_result
        };

        for index in during.clone().rev() {
            for &(id, _) in &events[index].lost {
                let involves_client = id.from == client || id.to == client;
                if involves_client && is_own(id, index) {
                    return Some((index, id));
                }
            }
        }
        None
    }
}
