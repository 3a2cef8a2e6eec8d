//! The subject of a run that has broken a guarantee, and of an acknowledged write that is lost.

use super::Account;
use crate::playground::why::answer::Explainer;
use crate::playground::why::claim::Claim;
use crate::playground::why::request_log::{LoggedRequest, Stamp};
use crate::playground::why::subject::Situation;
use crate::protocol::{Mechanism, Value};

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
        account.tell(self.votes_claim(won));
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
        account.tell(self.outdated_copy_claim(event, read, write));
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
