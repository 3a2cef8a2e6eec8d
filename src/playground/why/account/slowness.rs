//! Tells where the time went although nothing was stuck: in slow or lost messages, and in disk writes.

use std::ops::Range;

use super::Account;
use super::replicas::Proposal;
use crate::playground::why::answer::Explainer;
use crate::playground::why::claim::{Claim, rounded, rounded_time};
use crate::playground::why::request_log::LoggedRequest;
use crate::protocol::{Mechanism, claim};
use crate::sim::{LinkRules, LossReason};
use crate::types::{MessageId, NodeId, Span};

/// A request takes two round trips, so this covers the case in which all links are slow.
const MAX_SLOW_MESSAGES: usize = 4;

/// Whether something has taken longer than any round trip over the default links.
pub(super) fn is_slow(took: Span) -> bool {
    took.0 > 2 * LinkRules::default().latency.max.0
}

impl Explainer<'_> {
    /// Where the request's entry was proposed and its slot, if one leader both appended and committed it.
    pub(super) fn own_entry(&self, request: &LoggedRequest) -> Option<(Proposal, u64)> {
        let mut executions = self.record.first_applied.iter();
        let (&slot, _) = executions.find(|(_, (_, applied))| applied.request.origin == request.request.origin)?;
        let leader = self.record.commits.iter().find(|commit| commit.reaches(slot))?.node;
        let proposes_slot = |event: &usize| self.record.events[*event].proposed_slot() == Some(slot);
        let event = self.appends(request, leader).into_iter().rfind(proposes_slot)?;
        Some((Proposal { leader, event }, slot))
    }

    /// The follower whose reply made the leader commit a slot, and the event of that commit.
    fn deciding_follower(&self, slot: u64) -> Option<(NodeId, usize)> {
        let committed = self.commit_event(slot)?;
        Some((self.record.events[committed].arrived.first()?.from.node()?, committed))
    }

    /// The first message between a leader and that follower that was dropped or lost at random before a slow commit,
    /// with the event of its loss.
    pub(super) fn loss_before_commit(&self, proposal: Proposal, slot: u64) -> Option<(usize, MessageId)> {
        let events = &self.record.events;
        let (follower, committed) = self.deciding_follower(slot)?;
        if !is_slow(events[committed].at.since(events[proposal.event].at)) {
            return None;
        }
        let ends = [proposal.leader.into(), follower.into()];
        let is_between_them = |(id, why): &&(MessageId, LossReason)| {
            ends.contains(&id.from) && ends.contains(&id.to) && matches!(why, LossReason::Manual | LossReason::Random)
        };
        (proposal.event..committed).find_map(|index| Some((index, events[index].lost.iter().find(is_between_them)?.0)))
    }

    /// Tells what a leader had to wait for before it committed its own entry. `None` if that was quick.
    pub(super) fn tell_slow_commit(&self, account: &mut Account, proposal: Proposal, slot: u64) -> Option<()> {
        let events = &self.record.events;
        let (follower, committed) = self.deciding_follower(slot)?;
        if !is_slow(events[committed].at.since(events[proposal.event].at)) {
            return None;
        }
        let sent = self.tell_write_before_sending(account, proposal, slot).unwrap_or(proposal.event);
        if !is_slow(events[committed].at.since(events[sent].at)) {
            return Some(());
        }

        if let Some((index, id)) = self.loss_before_commit(proposal, slot) {
            self.tell_lost_copies(account, proposal, slot);
            if self.lost_copies(proposal).iter().all(|copy| copy.to != follower) {
                account.tell([self.loss_of(id, index)]);
                account.cite([index]);
            }
            account.tell(self.rule_for(Mechanism::Resend));
        }
        self.tell_regained_majority(account, proposal.leader, proposal.event..committed);

        let stored = self.last_arrival(follower, slot, committed)?;
        let sentence = claim!(
            "deciding-reply"(
                leader = proposal.leader,
                node = follower,
                slot,
                stored = events[stored].at,
                at = events[committed].at
            ),
            "For a majority, {leader} had to wait for {node}, which got entry {slot} at {}, and whose acknowledgment \
             arrived at {}.",
            rounded_time(events[stored].at),
            rounded_time(events[committed].at)
        );
        account.tell([self.write("Raft §5.3", &sentence)]);
        account.cite([committed, stored]);

        let replied = self.record.sent_in(events[committed].arrived[0], committed)?;
        let was_writing = self.view_before(replied, None)?.nodes[follower.index()].unflushed > 0;
        if was_writing && is_slow(events[replied].at.since(events[stored].at)) {
            account.tell(self.rule_for(Mechanism::WriteBeforeReply));
        }
        account.tell(self.slow_message_claims(proposal.event..committed));
        Some(())
    }

    /// Tells if a leader sent an entry only after a long write. Returns the event in which it did.
    fn tell_write_before_sending(&self, account: &mut Account, proposal: Proposal, slot: u64) -> Option<usize> {
        let Proposal { leader, event } = proposal;
        let events = &self.record.events;
        let is_append = |(id, kind): &(MessageId, &str)| id.from == leader.into() && *kind == "AppendEntries";
        let sent = (event..events.len()).find(|index| events[*index].sent.iter().any(is_append))?;
        let waited = events[sent].at.since(events[event].at);
        if !is_slow(waited) || self.view_before(sent, None)?.nodes[leader.index()].unflushed == 0 {
            return None;
        }
        let sentence = claim!(
            "sent-after-write"(leader, slot, waited, at = events[sent].at),
            "{leader} wrote entry {slot} to its own disk first, and sent it only {} later.",
            rounded(waited)
        );
        account.tell([self.write("dissertation §10.2.1", &sentence)]);
        account.cite([event]);
        Some(sent)
    }

    /// Names the slow ones among the messages that led, each to the next, to the event right after these.
    pub(super) fn slow_message_claims(&self, during: Range<usize>) -> Vec<Claim> {
        let mut slow = Vec::new();
        let mut arrived = during.end;
        while let Some(&id) = self.record.events[arrived].arrived.first()
            && let Some(sent) = self.record.sent_in(id, arrived).filter(|sent| (during.start..arrived).contains(sent))
        {
            slow.extend(self.slow_message_claim(id, sent, arrived));
            arrived = sent;
        }
        slow.into_iter().rev().take(MAX_SLOW_MESSAGES).collect()
    }

    fn slow_message_claim(&self, id: MessageId, sent: usize, arrived: usize) -> Option<Claim> {
        let events = &self.record.events;
        let took = events[arrived].at.since(events[sent].at);
        let &(_, message) = events[sent].sent.iter().find(|(other, _)| *other == id)?;
        let sentence = claim!(
            "message-slow"(id, from = id.from, to = id.to, message, took),
            "The {message} from {from} to {to} took {} to arrive.",
            rounded(took)
        );
        let was_receiver_paused = events[sent..=arrived].iter().any(|it| it.has("resumed") && it.who.contains(&id.to));
        (is_slow(took) && !was_receiver_paused).then(|| self.write("", &sentence))
    }
}
