//! Measures how long a request has waited for its commit, for a transfer, or for a leader.

use std::ops::{Range, RangeInclusive};

use crate::playground::why::answer::Explainer;
use crate::playground::why::claim::{Claim, rounded};
use crate::playground::why::event::Event;
use crate::playground::why::request_log::LoggedRequest;
use crate::protocol::{Mechanism, Value, claim};
use crate::types::{NodeId, Span};

/// A part of the time that a request took.
pub(super) struct Wait {
    pub length: Span,
    pub claim: Claim,
    pub mechanism: Mechanism,
}

impl Explainer<'_> {
    /// The time from the request's entry into a log until its commit.
    pub(super) fn wait_for_commit(&self, request: &LoggedRequest, during: &RangeInclusive<usize>) -> Option<Wait> {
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
        Some(Wait { length: waited, claim: self.write("", &sentence), mechanism: Mechanism::Commit })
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
    pub(super) fn wait_for_transfer(&self, request: &LoggedRequest, during: &RangeInclusive<usize>) -> Option<Wait> {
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
        Some(Wait { length: waited, claim: self.write("", &sentence), mechanism: Mechanism::TransferHold })
    }

    /// The time between these events during which no node led, if the request needs a leader.
    pub(super) fn wait_for_leader(&self, request: &LoggedRequest, during: &RangeInclusive<usize>) -> Option<Wait> {
        if !self.has_leaders() || self.is_local_read(request) {
            return None;
        }
        let events = &self.record.events[during.clone()];
        let leaderless = events.windows(2).filter(|pair| !pair[0].has_leader);
        let waited = Span(leaderless.map(|pair| pair[1].at.since(pair[0].at).0).sum());
        if waited == Span::ZERO {
            return None;
        }
        let since = events.first()?.at;
        let until = events.last()?.at;
        let sentence = match self.sole_leader() {
            Some(node) => {
                claim!(
                    "waited-for-node"(node, waited, since, until),
                    "{node} was down for {} of that time.",
                    rounded(waited)
                )
            }
            None => claim!(
                "waited-for-leader"(waited, since, until),
                "There was no {} for {} of that time.",
                self.leader_role(),
                rounded(waited)
            ),
        };
        Some(Wait { length: waited, claim: self.write("", &sentence), mechanism: Mechanism::NeedsLeader })
    }

    /// The node that has crashed as the leader, in a protocol in which no other one can take its place.
    fn sole_leader(&self) -> Option<NodeId> {
        let has_epochs = self.words.has_elections() || self.view.nodes.iter().any(|card| card.node.epoch.is_some());
        let crash = self.record.events.iter().rfind(|event| event.ex_leader.is_some() && event.stops_a_node)?;
        crash.ex_leader.filter(|_| !has_epochs && self.record.attempts.is_empty())
    }
}
