//! The subject about a Raft node's last refusal: how the two nodes came to disagree, and what came of it.

use super::Account;
use crate::playground::timeline::LoggedEvent;
use crate::playground::why::answer::Explainer;
use crate::playground::why::elections::LOG_REFUSALS;
use crate::playground::why::event::Event;
use crate::playground::why::subject::Situation;
use crate::protocol::Mechanism;
use crate::types::{MAX_NODES, NodeId, NodeSet};

impl Explainer<'_> {
    pub(super) fn refusal_account(&self, node: NodeId) -> Option<Account> {
        let index = self.last_event_of(node.into(), |event| event.refusals.iter().any(|it| it.node == node))?;
        let event = &self.record.events[index];
        let mut account = self.plain_account("state");
        if let Some(refusal) = event.line_of(node, "vote-refused") {
            account.situation = Situation::Ordinary("vote-refused");
            self.tell_refused_vote(&mut account, refusal, index);
        } else if event.line_of(node, "stale-append").is_some() {
            let term = self.view_after(index, None)?.nodes[node.index()].epoch_number();
            self.tell_start_of_term(&mut account, term, index);
            self.tell_deposal_by(&mut account, term);
        } else if event.line_of(node, "log-mismatch").is_some() {
            self.tell_first_gap(&mut account, node, index);
            let takeover = self.record.last_win(index).filter(|won| won.predecessor.is_some());
            account.tell(takeover.and_then(|won| self.votes_claim(won)));
            account.tell(self.rule_for(Mechanism::LogRepair));
        }
        Some(account)
    }

    fn tell_refused_vote(&self, account: &mut Account, refusal: &LoggedEvent, index: usize) -> Option<()> {
        let candidate = refusal.node_named("candidate")?;
        let is_for_log = LOG_REFUSALS.contains(&refusal.word("why"));
        if is_for_log {
            self.tell_first_gap(account, candidate, index);
        }

        if refusal.flag("pre") {
            let asked = self.record.last_event_of(candidate.into(), index, |event| event.has("pre-vote-started"))?;
            self.tell_timeout_under_leader(account, candidate, asked);
            return Some(());
        }

        let start = self.starts(NodeSet::EMPTY.with(candidate), 0..index).next_back()?;
        if is_for_log {
            account.tell(self.forced_timer_claim(self.trigger_of(start)));
        } else {
            self.tell_timeout_under_leader(account, candidate, self.trigger_of(start));
        }
        if let Some(rival) = refusal.node_named("other")
            && let Some(rival) = self.starts(NodeSet::EMPTY.with(rival), 0..index).next_back()
        {
            account.tell(self.forced_timer_claim(rival.event));
            for vote in self.votes_for(rival, NodeSet::EMPTY.with(refusal.node()?)) {
                self.tell_last_line(account, "vote-granted", vote..vote + 1);
            }
        }
        // Even if the candidate cannot win, its term does its harm.
        self.tell_deposal_by(account, start.epoch)
    }

    /// Tells what set off the first election of a term, and who has won that term before the event `before`.
    fn tell_start_of_term(&self, account: &mut Account, term: u64, before: usize) -> Option<()> {
        let start = self.starts(NodeSet::first(MAX_NODES), 0..before).find(|start| start.epoch == term)?;
        self.tell_timeout_under_leader(account, start.node, self.trigger_of(start));
        match self.record.last_win(before).filter(|won| won.epoch == term) {
            Some(won) => account.tell(self.votes_claim(won)),
            None => _ = self.tell_last_line(account, "election-started", start.event..start.event + 1),
        }
        Some(())
    }

    /// Tells if a term has deposed a leader.
    fn tell_deposal_by(&self, account: &mut Account, term: u64) -> Option<()> {
        let is_deposal = |event: &Event| {
            let line = event.ex_leader.and_then(|leader| event.line_of(leader, "stepped-down"));
            line.is_some_and(|line| line.number("new") == term)
        };
        self.tell_deposal(account, self.record.events.iter().position(is_deposal))
    }

    /// Quotes the last refusal of a candidate for each reason, since the event `since`. A refusal whose reply was lost
    /// explains nothing that the candidate did.
    pub(super) fn tell_refusals_of(&self, account: &mut Account, candidate: NodeId, since: usize) {
        let events = &self.record.events;
        let mut reasons = Vec::new();
        for index in (since..events.len()).rev() {
            let mut refusals = events[index].lines.iter().filter(|line| line.kind == "vote-refused");
            let Some(refusal) = refusals.find(|line| line.node_named("candidate") == Some(candidate)) else { continue };
            let reason = refusal.word("why");
            let Some(voter) = refusal.node().filter(|_| !reasons.contains(&reason)) else { continue };
            let is_lost = |reply| events[index..].iter().any(|event| event.has_lost(reply));
            if self.view.blocks(voter, candidate) || events[index].first_sent_by(voter.into()).is_some_and(is_lost) {
                continue;
            }

            reasons.push(reason);
            account.tell([self.quote(index, refusal.into())]);
            if reason == "leader-heard" && !refusal.flag("pre") {
                account.tell(self.rule_for(Mechanism::WithheldVotes));
            }
        }
    }
}
