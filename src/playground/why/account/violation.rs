//! The subject of a run that has broken a guarantee, and of an acknowledged write that is lost.

use super::Account;
use crate::playground::why::answer::Explainer;
use crate::playground::why::claim::{Claim, rounded_time};
use crate::playground::why::request_log::{LoggedRequest, Stamp};
use crate::playground::why::subject::Situation;
use crate::protocol::view::LeadAttempt;
use crate::protocol::{Mechanism, Value, claim};

impl Explainer<'_> {
    /// Whether a fact tells of the run's first violation. Experiments explain no later one.
    pub(super) fn mentions_violation(&self) -> bool {
        let Some(broken) = &self.view.violation else { return false };
        let quotes_it = |claim: &Claim| {
            let is_violation = claim.values.get("event").is_some_and(|kind| kind.to_string() == "violation");
            is_violation && claim.values.get("steps") == Some(&Value::Number(broken.steps))
        };
        self.has_fact(&["violation", "answer-broke-guarantee"]) || self.claims.iter().any(quotes_it)
    }

    pub(super) fn violation_account(&self) -> Option<Account> {
        let broken = self.view.violation.as_ref()?;
        let [violation, guarantee] = self.violation_claims(broken);
        let began = Stamp { at: broken.at, steps: broken.steps };
        let mut account = Account::new(Situation::Violation, began, violation);
        account.opening.push(guarantee);
        let event = self.record.event_after_steps(broken.steps);
        account.cite(event);
        if let Some(event) = event {
            self.tell_winner(&mut account, event);
            self.tell_reader(&mut account, event);
            self.tell_double_vote(&mut account, event);
        }
        if self.has_fact(&["read-by-lease"]) {
            account.tell(self.rule_for(Mechanism::Lease));
        }
        account.cite(self.record.with_triggers(event.as_slice()));
        Some(account)
    }

    /// Tells which committed entry a node had missed and who voted for it, if it wins an election in this event.
    fn tell_winner(&self, account: &mut Account, event: usize) -> Option<()> {
        let won = self.record.last_win(event + 1).filter(|won| won.event == event && self.has_votes())?;
        self.tell_first_gap(account, won.node, event);
        account.tell(self.fact(&["data-lost"]));
        if let Some(tenure) = self.tenure_before(won) {
            self.tell_crash(account, &tenure);
        }
        self.tell_winners(account, won.epoch);
        if self.has_fact(&["data-lost"]) {
            account.tell(self.rule_for(Mechanism::StableStorage));
        }
        Some(())
    }

    /// In a run that breaks guarantees, a term can have several winners.
    fn tell_winners(&self, account: &mut Account, term: u64) {
        let wins = self.record.attempts.iter().filter(|it| it.step == LeadAttempt::Won && it.epoch == term);
        account.tell(wins.filter_map(|won| self.votes_claim(won)));
    }

    /// Tells how a node came to vote for a second candidate of a term, if it does so in this event.
    fn tell_double_vote(&self, account: &mut Account, event: usize) -> Option<()> {
        let second = self.record.events[event].lines.iter().find(|line| line.kind == "vote-granted")?;
        let node = second.node()?;
        let term = second.number("term");
        let last_with = |kind| self.record.last_event_of(node.into(), event, |it| it.line_of(node, kind).is_some());
        let voted = last_with("vote-granted")?;
        let first = self.record.events[voted].line_of(node, "vote-granted")?;
        if first.number("term") != term || first.node_named("candidate") == second.node_named("candidate") {
            return None;
        }

        account.tell([self.quote(voted, first.into())]);
        if let Some(restart) = last_with("restarted").filter(|restart| *restart > voted) {
            let at = self.record.events[restart].at;
            let sentence = claim!(
                "vote-forgotten"(node, at),
                "When {node} restarted at {}, it had forgotten that vote.",
                rounded_time(at)
            );
            account.tell([self.write("Raft Figure 2", &sentence)]);
        }
        self.tell_winners(account, term);
        Some(())
    }

    /// Tells how far a node's copy was behind, if it answers a read in this event that misses a write.
    fn tell_reader(&self, account: &mut Account, event: usize) -> Option<()> {
        let requests = &self.record.requests;
        let mut origins = self.record.events[event].applied.iter().filter_map(|(_, applied)| applied.request.origin);
        let (read, write) = origins.find_map(|(client, seq)| {
            let read = requests.find(client, seq)?;
            Some((read, requests.missed_write(read)?))
        })?;
        self.tell_outdated_copy(account, event, read, write);
        account.tell(self.unchecked_read(read).and_then(|mechanism| self.rule_for(mechanism)));
        Some(())
    }

    /// `headline` says that a get which is sent `now` would miss the write.
    pub(in crate::playground::why) fn account_of_loss(
        &self,
        write: &LoggedRequest,
        now: Stamp,
        headline: Claim,
    ) -> Account {
        let mut account = Account::new(Situation::LostWrite(write.name()), now, headline);
        let acknowledged = self.ends_of(write).next();
        account.cite(acknowledged);
        if let Some(won) = self.record.attempts.iter().find(|it| it.is_win() && Some(it.event) > acknowledged) {
            account.cite([won.event]);
            self.tell_winner(&mut account, won.event);
        }
        account.tell(self.rule_for_missed_write(write));
        account
    }
}
