//! The opening about a request that was answered late: how long it took, and what it waited for.

use std::ops::{Range, RangeInclusive};

use super::Opening;
use crate::playground::timeline::LoggedEvent;
use crate::playground::why::answer::Explainer;
use crate::playground::why::claim::{Claim, rounded};
use crate::playground::why::event::Event;
use crate::playground::why::request_log::LoggedRequest;
use crate::protocol::{Mechanism, Value, claim};
use crate::types::{MessageId, Process, Span};

/// A wait is named only if it makes up at least one in so many parts of the whole time.
const NOTABLE_PART: u64 = 3;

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

/// A part of the time that a request took.
struct Wait {
    length: Span,
    claim: Option<Claim>,
    mechanism: Mechanism,
}

impl Explainer<'_> {
    /// None if the request was answered in time, got no result, or began before the record.
    pub(super) fn open_late(&mut self, request: &LoggedRequest) -> Option<Opening> {
        if !request.is_late(self.longest_timeout()) {
            return None;
        }
        let (_, answered) = request.result()?;
        let events =
            self.record.event_after_steps(request.sent.steps)?..=self.record.event_after_steps(answered.steps)?;
        let took = request.duration()?;
        let retries = request.retries;
        let late = claim!(
            "answered-late"(
                client = request.client,
                seq = request.seq,
                command = request.request.command,
                took,
                retries
            ),
            "{client} got the answer to `{command}` only after {}{}.",
            rounded(took),
            match retries {
                0 => String::new(),
                1 => " and 1 retry".to_string(),
                _ => format!(" and {retries} retries"),
            }
        );

        let waits = [
            self.wait_for_commit(request, &events),
            self.wait_for_transfer(request, &events),
            self.wait_for_leader(request, &events),
        ];
        let longest = waits.into_iter().flatten().max_by_key(|wait| wait.length);
        let reason = match longest.filter(|wait| wait.length.0 * NOTABLE_PART >= took.0) {
            Some(wait) => Opening::of([wait.claim, self.rule_for(wait.mechanism)]),
            None => self.open_setback(request, events).unwrap_or_else(|| self.open_slow_read(request)),
        };
        Some(reason.after(self.summary(&late)))
    }

    /// The time from the request's entry into a log until its commit.
    fn wait_for_commit(&self, request: &LoggedRequest, during: &RangeInclusive<usize>) -> Option<Wait> {
        let origin = Some((request.client, request.seq));
        let (&slot, _) = self.record.first_applied.iter().find(|(_, (_, applied))| applied.request.origin == origin)?;
        let committed = self.commit_event(slot).filter(|event| during.contains(event))?;

        let events = &self.record.events;
        let before_commit = *during.start()..committed;
        let appended = if self.words.has_elections() {
            self.committed_proposal(request, slot, before_commit)?
        } else {
            // These protocols report no proposals. While the leader stays, the slot holds only this one request.
            let has_election = self.record.attempts.iter().any(|attempt| before_commit.contains(&attempt.event));
            let first = self.record.last_slots.iter().find(|change| change.reaches(slot))?;
            (!has_election && before_commit.contains(&first.event)).then_some(first.event)?
        };

        let since = events[appended].at;
        let until = events[committed].at;
        let waited = until.since(since);
        let sentence = claim!(
            "waited-for-commit"(slot, waited, since, until),
            "The request waited {} to be committed as {} {slot}.",
            rounded(waited),
            self.noun()
        );
        Some(Wait { length: waited, claim: self.summary(&sentence), mechanism: Mechanism::Commit })
    }

    /// The event that proposed the entry which was committed at the end of these events, if that is certain. Several
    /// leaders can have proposed the same request for the same slot.
    fn committed_proposal(&self, request: &LoggedRequest, slot: u64, before_commit: Range<usize>) -> Option<usize> {
        let events = &self.record.events;
        let committed = before_commit.end;
        let proposals: Vec<usize> =
            before_commit.filter(|index| events[*index].proposes(&request.request.command, slot)).collect();
        if let [only] = proposals[..] {
            return Some(only);
        }
        // A leader keeps its own entries for as long as it leads.
        let leader = self.record.commits.iter().find(|commit| commit.event == committed)?.node.into();
        let own = proposals.into_iter().rfind(|index| events[*index].who.contains(&leader))?;
        let has_led_since = !events[own + 1..committed].iter().any(|event| event.changes_election_of(leader));
        has_led_since.then_some(own)
    }

    /// The time from when a leader first held the request back until its transfer ended.
    fn wait_for_transfer(&self, request: &LoggedRequest, during: &RangeInclusive<usize>) -> Option<Wait> {
        let events = &self.record.events[during.clone()];
        let command = Value::text(&request.request.command);
        let (held_in, held) = events.iter().enumerate().find_map(|(index, event)| {
            let is_from_client = event.arrived.iter().any(|id| id.from == request.client.into());
            let line = event.lines.iter().find(|line| line.kind == "request-held")?;
            let is_same_command = line.values.get("command") == Some(&command);
            (is_from_client && is_same_command).then_some((index, line))
        })?;

        // The transfer ends when the leader gives it up or stops leading.
        let node = held.line.who?;
        let gives_up = |event: &Event| event.has("transfer-aborted") && event.who.contains(&node);
        let end = events[held_in..].iter().find(|event| gives_up(event) || event.changes_election_of(node))?;

        let since = events[held_in].at;
        let until = end.at;
        let waited = until.since(since);
        let sentence = claim!(
            "waited-for-transfer"(node, waited, since, until),
            "{node} held the request back for {}.",
            rounded(waited)
        );
        Some(Wait { length: waited, claim: self.summary(&sentence), mechanism: Mechanism::TransferHold })
    }

    /// The time between these events during which no node led, if the request needs a leader.
    fn wait_for_leader(&self, request: &LoggedRequest, during: &RangeInclusive<usize>) -> Option<Wait> {
        if !self.has_leaders() || self.is_local_read(request) {
            return None;
        }
        let events = &self.record.events[during.clone()];
        let leaderless = events.windows(2).filter(|pair| !pair[0].has_leader);
        let waited = Span(leaderless.map(|pair| pair[1].at.since(pair[0].at).0).sum());
        let sentence = claim!(
            "waited-for-leader"(waited, since = events.first()?.at, until = events.last()?.at),
            "No node led for {} of that time.",
            rounded(waited)
        );
        (waited > Span::ZERO).then(|| Wait {
            length: waited,
            claim: self.summary(&sentence),
            mechanism: Mechanism::NeedsLeader,
        })
    }

    /// Names the last loss of a message after which the client timed out, or else the last attempt that failed.
    pub(super) fn open_setback(&mut self, request: &LoggedRequest, during: RangeInclusive<usize>) -> Option<Opening> {
        let events = &self.record.events;
        let client = request.client;
        let last_line = |kind: &str| {
            let is_it = |line: &&LoggedEvent| line.kind == kind && line.line.who == Some(client.into());
            during.clone().rev().find_map(|index| Some((index, events[index].lines.iter().find(is_it)?)))
        };
        if let Some((timed_out, _)) = last_line(TIMED_OUT)
            && let Some((index, id)) = self.last_lost_message(request, *during.start()..=timed_out)
        {
            self.events.push(index);
            return Some(Opening::of([Some(self.loss_of(id, index)), self.rule_for(Mechanism::Retry)]));
        }

        let (failure, (index, line)) =
            ATTEMPT_FAILURES.iter().find_map(|failure| Some((failure, last_line(failure.event)?)))?;
        let Value::Process(node) = *line.values.get("node")? else { return None };
        self.events.push(index);
        // A name without a number, such as `server`, needs an article.
        let is_common_noun = !self.name(node).ends_with(|last: char| last.is_ascii_digit());
        let failed = claim!(
            "attempt-failed"(client, node, at = events[index].at, how = failure.name),
            "An attempt failed at {at}, because {}{node} {}.",
            if is_common_noun { "the " } else { "" },
            failure.clause
        );
        Some(Opening::of([self.summary(&failed), self.rule_for(failure.mechanism)]))
    }

    /// The rule that made a get wait for other nodes, if one did.
    fn open_slow_read(&self, request: &LoggedRequest) -> Opening {
        match self.read_mechanism(request) {
            Some(awaited @ (Mechanism::ReadIndex | Mechanism::FollowerRead)) => Opening::of([self.rule_for(awaited)]),
            _ => Opening::of([]),
        }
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
