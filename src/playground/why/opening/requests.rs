//! The openings about a request that waits, ran twice, got a stale result or was missed by a later one.

use super::Opening;
use crate::kv::Command;
use crate::playground::view::RunningRequest;
use crate::playground::why::answer::Explainer;
use crate::playground::why::claim::Claim;
use crate::playground::why::request_log::LoggedRequest;
use crate::protocol::{Mechanism, claim};
use crate::types::ClientId;

/// The claims that say why a node holds a request back or refuses it. Each includes its rule.
const HOLDS: [&str; 5] = ["held-for-transfer", "read-needs-commit", "read-unconfirmed", "read-behind", "back-pressure"];
/// The claims that show a leader waiting for a commit.
const COMMIT_WAITS: [&str; 6] =
    ["copies-missing", "accepts-missing", "entry-of-earlier-term", "leader-not-flushed", "queued", "dropped"];

impl Explainer<'_> {
    pub(super) fn open_request(&mut self, client: ClientId, seq: Option<u64>) -> Option<Opening> {
        let card = &self.view.clients[client.index()];
        if let Some(running) = card.running.as_ref().filter(|running| seq.is_none_or(|seq| seq == running.seq)) {
            return Some(self.open_waiting(client, running)?.after(self.fact(&["waiting"])));
        }

        let requests = &self.record.requests;
        let last_answered = card.last.as_ref().map(|last| last.seq);
        let request = requests.find(client, seq.or(last_answered)?)?;

        // A wrong result takes precedence over one that is only unknown or late.
        if let Some(write) = requests.missed_write(request) {
            return self.open_stale_read(request, write);
        }
        if let Some(twice) = self.fact(&["applied-twice"]) {
            let rule = self.fact(&["no-sessions"]).or_else(|| self.rule_for(Mechanism::Repetition));
            return Some(Opening::of([Some(twice), rule]));
        }
        if let Some(broken) = self.fact(&["answer-broke-guarantee"]) {
            let rule = self.unchecked_read(request).and_then(|mechanism| self.rule_for(mechanism));
            return Some(Opening::of([Some(broken), rule]));
        }
        if let Some(read) = requests.read_that_missed(request) {
            return self.open_missed_write(request, read);
        }

        if let Some(unknown) = self.fact(&["outcome-unknown"]) {
            return Some(Opening::of([self.fact(&[Claim::EVENT]), Some(unknown), self.rule_for(Mechanism::Commit)]));
        }
        self.open_late(request)
    }

    /// What a running request waits for, and the rule. This follows the claim that it waits.
    fn open_waiting(&mut self, client: ClientId, running: &RunningRequest) -> Option<Opening> {
        let lost = self.fact(&["message-lost"]);
        if let Some(missing) = self.fact(&["read-index-missing"]) {
            return Some(Opening::of([lost.or(Some(missing)), self.rule_for(Mechanism::FollowerRead)]));
        }
        if let Some(hold) = self.fact(&HOLDS) {
            return Some(Opening::of([Some(hold)]));
        }

        // The lack of a leader does not hold up a local read, or a first attempt that is still in flight.
        let is_uncommitted = self.has_fact(&["in-log"]) && !self.has_fact(&["committed", "superseded"]);
        let is_on_its_way = running.attempts == 1 && !is_uncommitted && self.has_fact(&["in-flight"]);
        let request = self.record.requests.find(client, running.seq);
        let is_local = request.is_some_and(|request| self.is_local_read(request));
        if self.lacks_leader() && !is_on_its_way && !is_local {
            let mut opening = self.open_no_leader();
            opening.0.truncate(2);
            return Some(opening);
        }

        if let Some(superseded) = self.fact(&["superseded"]) {
            return Some(Opening::of([Some(superseded), self.rule_for(Mechanism::Retry)]));
        }
        // A retry that reached the leader would be the entry of its own epoch that it lacks.
        if self.lacks_own_entry()
            && let Some(leader) = self.latest_leader()
            && let Some(cut) = self.cut_link(client.into(), leader.id.into())
        {
            self.add_link(client.into(), leader.id.into());
            return Some(Opening::of([Some(cut), self.rule_for(Mechanism::NeedsLeader)]));
        }
        if is_uncommitted || self.has_fact(&COMMIT_WAITS) {
            return Some(Opening::of([self.fact(&["dropped", "queued", "in-log"]), self.rule_for_commit()]));
        }

        // No commit is pending, so what remains is the exchange between the client and the nodes.
        if let Some(turned_away) = self.fact(&["turned-away"]) {
            return Some(Opening::of([Some(turned_away), self.rule_for(Mechanism::NeedsLeader)]));
        }
        let setback = lost.or_else(|| self.fact(&["message-held", "unanswered"]));
        if setback.is_some() || self.has_fact(&["abandoned"]) {
            return Some(Opening::of([setback, self.rule_for(Mechanism::Retry)]));
        }
        if let Some(request) = request.filter(|request| request.retries > 0) {
            let first = self.record.event_after_steps(request.sent.steps).unwrap_or(0);
            return self.open_setback(request, first..=self.record.events.len().checked_sub(1)?);
        }
        Some(Opening::of([Some(self.fact(&["in-flight"])?)]))
    }

    fn open_stale_read(&mut self, read: &LoggedRequest, write: &LoggedRequest) -> Option<Opening> {
        let (_, acknowledged) = write.result()?;
        self.events.extend(self.record.event_after_steps(acknowledged.steps));
        let stale = claim!(
            "stale-read"(
                client = read.client,
                seq = read.seq,
                command = read.request.command,
                writer = write.client,
                write = write.request.command,
                at = acknowledged.at
            ),
            "{client} got a stale answer: its `{command}` missed `{write}`, which was acknowledged at {at}."
        );
        Some(Opening::of([self.summary(&stale), self.rule_for_stale_read(read, write)]))
    }

    fn open_missed_write(&mut self, write: &LoggedRequest, read: &LoggedRequest) -> Option<Opening> {
        let (_, acknowledged) = write.result()?;
        let (_, answered) = read.result()?;
        self.events.extend(self.record.event_after_steps(answered.steps));
        let missed = claim!(
            "write-missed"(
                client = write.client,
                seq = write.seq,
                command = write.request.command,
                at = acknowledged.at,
                reader = read.client,
                read = read.request.command,
                read_at = answered.at
            ),
            "`{command}` was acknowledged at {at}, but a later `{read}` of {reader} missed it."
        );
        Some(Opening::of([self.summary(&missed), self.rule_for_stale_read(read, write)]))
    }

    fn rule_for_stale_read(&self, read: &LoggedRequest, write: &LoggedRequest) -> Option<Claim> {
        let (_, answered) = read.result()?;
        let mechanism = self.unchecked_read(read).or_else(|| self.loss_of_write(write, answered.at));
        self.rule_for(mechanism.unwrap_or(Mechanism::OwnCopies))
    }

    /// Whether a request is a get that nodes answer without a leader.
    pub(super) fn is_local_read(&self, request: &LoggedRequest) -> bool {
        let is_get = matches!(request.request.command, Command::Get { .. });
        is_get && self.read_mechanism(request).or(self.run.unchecked_reads()) == Some(Mechanism::LocalRead)
    }

    /// How a node answered this get without asking the others, if it did.
    fn unchecked_read(&self, read: &LoggedRequest) -> Option<Mechanism> {
        self.read_mechanism(read).filter(|mechanism| matches!(mechanism, Mechanism::LocalRead | Mechanism::Lease))
    }

    /// How a node last answered this get, if it did so without an entry in the log.
    pub(super) fn read_mechanism(&self, read: &LoggedRequest) -> Option<Mechanism> {
        let origin = Some((read.client, read.seq));
        let how = self.record.events.iter().rev().find_map(|event| {
            // Each read from the store has one such line, in the same order.
            let mut reads = event.applied.iter().filter(|(_, applied)| !applied.in_log);
            let position = reads.position(|(_, applied)| applied.request.origin == origin)?;
            event.lines.iter().filter(|line| line.kind == "read-answered").nth(position)?.values.get("how")
        })?;
        Some(match how.to_string().as_str() {
            "local" => Mechanism::LocalRead,
            "lease" => Mechanism::Lease,
            "follower" => Mechanism::FollowerRead,
            _ => Mechanism::ReadIndex,
        })
    }
}
