//! The subjects of the question `elections`: no election can succeed, or else which nodes would win one.

use super::Account;
use crate::playground::why::answer::Explainer;
use crate::playground::why::subject::Situation;
use crate::protocol::Value;

impl Explainer<'_> {
    pub(super) fn elections_account(&self) -> Option<Account> {
        // In Raft, a node that would lose this term can win the next.
        let is_hopeless = self.has_election_obstacle() || !(self.has_votes() || self.has_fact(&["would-win"]));
        let vacancy = self.view.now.since(self.record.stamp(self.loss_of_leader()).at);
        let is_overdue = vacancy.0 > 2 * self.longest_timeout().0;
        if self.lacks_leader() && (is_hopeless || is_overdue) {
            return Some(self.no_leader_account());
        }
        self.verdicts_account()
    }

    /// The facts are the verdicts on the nodes, with their reasons. This adds how a loser's log fell behind.
    fn verdicts_account(&self) -> Option<Account> {
        let began = self.record.stamp(self.events.iter().copied().max());
        let mut account = Account::new(Situation::Ordinary("state"), began, self.claims.first()?.clone());
        for fact in &self.claims[1..] {
            // Programs assign a reason to the verdict before it, so the order stays, and so do repetitions.
            account.mechanism.push(fact.clone());
            if fact.kind == "would-refuse"
                && self.has_votes()
                && let Some(Value::Process(loser)) = fact.values.get("node")
                && let Some(card) = self.view.running().find(|card| loser.node() == Some(card.id))
            {
                self.tell_gap(&mut account, card.id, self.stored_commits(card) + 1);
            }
        }
        account.cite(self.events.iter().copied());
        Some(account)
    }
}
