//! The subjects of a cluster that has a leader: how it got there, a second leader, or that it commits nothing.

use super::reach::Minority;
use super::{Account, Tenure};
use crate::playground::outcomes::Outcome;
use crate::playground::view::NodeCard;
use crate::playground::why::answer::Explainer;
use crate::playground::why::claim::{Claim, rounded_time, times};
use crate::playground::why::record::Attempt;
use crate::playground::why::subject::Situation;
use crate::protocol::view::RoleMark;
use crate::protocol::{Listed, Mechanism, Topic, claim};
use crate::types::{NodeId, NodeSet};

/// Fewer takeovers than this can be a coincidence.
const MIN_SERIES: usize = 3;
/// A longer series is not told one by one.
const MAX_TOLD: usize = 3;

impl<'a> Explainer<'a> {
    pub(super) fn leader_account(&self) -> Option<Account> {
        let Some(leader) = self.latest_leader() else { return Some(self.no_leader_account()) };
        self.paused_leader_account(leader)
            .or_else(|| self.two_leaders_account(self.leaders().get(1)?))
            .or_else(|| self.stall_account(leader))
            .or_else(|| self.forgotten_commits_account(leader))
            .or_else(|| self.election_account(leader))
    }

    pub(super) fn changes_account(&self) -> Option<Account> {
        // The question is about a series, so takeovers in quick succession belong together whatever their causes.
        let series: Vec<&Attempt> = self.last_stretch().iter().filter(|it| it.predecessor.is_some()).collect();
        let last = self.last_takeovers();
        let takeovers = if last.len() < MIN_SERIES && series.len() >= MIN_SERIES { series } else { last };
        let is_recent = |last: &&Attempt| self.last_stretch().first().is_some_and(|first| first.event <= last.event);
        let has_changed_recently = takeovers.last().is_some_and(is_recent);
        let Some(leader) = self.latest_leader() else {
            let keeps_changing = self.keeps_changing(&takeovers);
            return if keeps_changing { self.takeover_account(&takeovers) } else { Some(self.no_leader_account()) };
        };

        if let Some(account) = self.paused_leader_account(leader) {
            return Some(account);
        }
        if has_changed_recently {
            return self.history_account(&takeovers);
        }
        let challenger = self.view.nodes.iter().find_map(|card| self.campaign_account(card));
        challenger
            .or_else(|| self.history_account(&takeovers))
            .or_else(|| self.two_leaders_account(self.leaders().get(1)?))
            .or_else(|| self.stall_account(leader))
            .or_else(|| {
                let mut account = self.plain_account("state");
                self.tell_incumbency(&mut account, self.election_of(leader.id)?);
                Some(account)
            })
    }

    /// The account of the last takeovers, followed by a few earlier ones. These have other causes, and so are no part
    /// of its subject.
    fn history_account(&self, takeovers: &[&Attempt]) -> Option<Account> {
        let mut account = self.takeover_account(takeovers)?;
        let earlier = self.record.attempts.iter().rev().filter(|won| won.event < takeovers[0].event);
        let earlier = earlier.filter_map(|won| Some((won, won.predecessor?)));
        for (won, before) in earlier.take(MAX_TOLD.saturating_sub(takeovers.len())) {
            let sentence = claim!(
                "earlier-takeover"(node = won.node, before, at = won.at),
                "Before that, {node} {} at {}.",
                self.takeover_phrase(won.node, before),
                rounded_time(won.at)
            );
            account.tell([self.write("", &sentence)]);
            self.tell_succession_briefly(&mut account, won);
        }
        Some(account)
    }

    /// Why this node leads: it has taken over, or it has won the first election.
    fn election_account(&self, leader: &NodeCard) -> Option<Account> {
        let won = self.election_of(leader.id)?;
        let takeovers = self.last_takeovers();
        let mut account = if takeovers.last().is_some_and(|last| last.event == won.event) {
            let mut account = self.takeover_account(&takeovers)?;
            match takeovers[..] {
                [only] => account.opening = vec![self.leads_since_claim(leader, only)?],
                _ => account.opening.push(self.leads_claim(leader)),
            }
            account
        } else {
            self.first_leader_account(leader, won)
        };
        self.tell_incumbency(&mut account, won);
        Some(account)
    }

    fn first_leader_account(&self, leader: &NodeCard, won: &Attempt) -> Account {
        let began = self.record.stamp(Some(won.event));
        let mut account = Account::new(Situation::Ordinary("leader"), began, self.leads_claim(leader));
        if won.is_imposed {
            account.tell(self.votes_claim(won));
            account.tell(self.rule_for(Mechanism::ForcedCluster));
            account.cite([won.event]);
        } else if self.record.events[won.event + 1..].iter().any(|event| event.is_interference()) {
            self.tell_succession_briefly(&mut account, won);
        } else {
            self.tell_succession(&mut account, won);
        }
        account
    }

    /// Says that a node leads, and whom it has replaced when it `won`.
    fn leads_since_claim(&self, leader: &NodeCard, won: &Attempt) -> Option<Claim> {
        let before = won.predecessor?;
        let sentence = claim!(
            "leads"(node = leader.id, epoch = leader.epoch_text(), before, at = won.at),
            "{node} {}: it {} at {}.",
            self.lead_phrase(leader),
            self.takeover_phrase(leader.id, before),
            rounded_time(won.at)
        );
        Some(self.write("", &sentence))
    }

    fn takeover_phrase(&self, node: NodeId, before: NodeId) -> String {
        match node == before {
            true => "lost the lead and won it back".to_string(),
            false => format!("took over from {}", self.name(before.into())),
        }
    }

    /// The last takeover, and those right before it that nobody has interfered with in between. An earlier one with a
    /// cause of its own is another story.
    pub(super) fn last_takeovers(&self) -> Vec<&'a Attempt> {
        let mut takeovers: Vec<&Attempt> = self.record.attempts.iter().filter(|it| it.predecessor.is_some()).collect();
        let are_apart = |pair: &[&Attempt]| {
            let between = &self.record.events[pair[0].event + 1..=pair[1].event];
            pair[1].at.since(pair[0].at) > self.stable_period() || between.iter().any(|event| event.is_intervention)
        };
        let first = takeovers.windows(2).rposition(are_apart).map_or(0, |before| before + 1);
        takeovers.split_off(first)
    }

    fn keeps_changing(&self, takeovers: &[&Attempt]) -> bool {
        matches!(takeovers, [_, .., last] if self.view.now.since(last.at) <= self.stable_period())
    }

    pub(super) fn takeover_account(&self, takeovers: &[&Attempt]) -> Option<Account> {
        let (first, last) = (takeovers.first()?, takeovers.last()?);
        let situation = Situation::Takeover {
            first: first.event,
            last: last.event,
            keeps_happening: self.keeps_changing(takeovers),
        };
        let mut account =
            Account::new(situation, self.record.stamp(Some(first.event)), self.takeover_claim(takeovers)?);

        account.cite([last.event]);
        for won in takeovers {
            account.ousters.extend(self.tenure_before(won).and_then(|tenure| self.crash_in(&tenure)));
            account.ousters.extend(self.transfer_behind(won));
        }

        let has_several_causes = self.record.events[first.event..last.event].iter().any(|event| event.is_intervention);
        if has_several_causes && takeovers.len() <= MAX_TOLD {
            for won in takeovers {
                account.ousters.extend(self.disturbance_behind(won));
                self.tell_succession_briefly(&mut account, won);
            }
            return Some(account);
        }

        // The first takeover shows what set a series off, and the last one why the present leader leads.
        self.tell_succession(&mut account, first);
        match takeovers.len() {
            1 => _ = self.tell_late_deposal(&mut account, last),
            count if count <= MAX_TOLD || has_several_causes => self.tell_succession_briefly(&mut account, last),
            _ => account.tell(self.votes_claim(last)),
        }
        if takeovers.len() > 1 && self.view.nodes[last.node.index()].is_leader() {
            account.tell(self.heartbeats_claim(last.node));
        }
        Some(account)
    }

    /// Tells if the old leader has learned of its successor only after that had `won`.
    pub(super) fn tell_late_deposal(&self, account: &mut Account, won: &Attempt) -> Option<()> {
        let leader = won.predecessor.filter(|leader| *leader != won.node)?;
        self.tell_deposal(account, self.end_of(&Tenure { leader, events: won.event..self.record.events.len() }))
    }

    fn takeover_claim(&self, takeovers: &[&Attempt]) -> Option<Claim> {
        let last = takeovers.last()?;
        let before = last.predecessor?;
        let node = last.node;
        let count = takeovers.len() as u64;
        let since = takeovers[0].at;
        let at = last.at;
        let sentence = if count > 1 {
            claim!(
                "takeovers"(count, since, at, node, before),
                "{}, a {} had to be {} again {}.",
                match (rounded_time(since), rounded_time(at)) {
                    (first, last) if first == last => format!("At {last}"),
                    (first, last) => format!("Between {first} and {last}"),
                },
                self.leader_role(),
                if self.has_votes() { "elected" } else { "found" },
                times(count)
            )
        } else {
            claim!(
                "takeovers"(count, since, at, node, before),
                "{node} {} at {}.",
                self.takeover_phrase(node, before),
                rounded_time(at)
            )
        };
        Some(self.write("", &sentence))
    }

    /// `stale` leads an earlier epoch than another node.
    pub(super) fn two_leaders_account(&self, stale: &NodeCard) -> Option<Account> {
        let leader = self.latest_leader()?;
        let won = self.election_of(leader.id);
        // In some protocols, a node that restarts believes that it still leads.
        let began = self.record.stamp(won.map(|won| won.event).max(self.last_restart(stale.id)));
        let mut account = Account::new(Situation::TwoLeaders, began, self.other_leader_claim(stale, leader));
        match won {
            Some(won) if won.predecessor == Some(stale.id) && !won.is_imposed => {
                self.tell_succession(&mut account, won);
            }
            _ => {
                account.cite(won.map(|won| won.event));
                account.tell(won.and_then(|won| self.votes_claim(won)));
                account.tell(stale.paused.then(|| self.paused_claim(Listed::only(stale.id))));
            }
        }
        account.tell(Minority::of(self.view, stale.id).map(|minority| self.reach_claim(minority)));
        let safety = self.rule_for(Mechanism::TwoLeaders).filter(|_| self.assumptions_hold());
        account.tell(safety.or_else(|| self.rule_for(Mechanism::StaleLeader)));
        Some(account)
    }

    /// `None` unless a leader cannot commit, or an entry of it waits unusually long for its replicas.
    pub(super) fn stall_account(&self, leader: &NodeCard) -> Option<Account> {
        if let Some(minority) = Minority::of(self.view, leader.id) {
            return Some(self.minority_leader_account(minority));
        }
        // An inherited entry that waits only for a new one is no trouble of the leader.
        if !self.is_stalled(leader) || self.lacks_own_entry() {
            return None;
        }

        let slot = leader.node.committed + 1;
        let appended = self.arrival_of_slot(leader.id, slot);
        let since = appended.max(self.election_of(leader.id).map(|won| won.event));
        let situation = Situation::Stalled { leader: leader.id };
        let mut account = Account::new(situation, self.overdue_since(since), self.commit_stalled_claim(leader, slot));
        account.cite(appended);
        self.tell_commit_wait(&mut account, leader.id, slot);
        Some(account)
    }

    fn minority_leader_account(&self, minority: Minority) -> Account {
        let leader = minority.node;
        let since = self.loss_of_majority(leader);
        let mut account =
            Account::new(Situation::Stalled { leader }, self.record.stamp(since), self.cannot_commit_claim(minority));
        account.cite(since);
        if let Some(won) = self.election_of(leader).filter(|won| won.predecessor.is_some()) {
            account.tell(self.votes_claim(won));
        }
        self.tell_lack_of_majority(&mut account, minority);

        // The leader does not know what the others have done without it.
        if let Some(successor) = self.record.last_win(usize::MAX).filter(|won| won.node != leader) {
            account.tell(self.votes_claim(successor));
            self.tell_crash(&mut account, &self.tenure(successor.node, self.record.events.len()));
        }
        if self.tell_lack_of_successor(&mut account, minority).is_none() {
            self.tell_last_challenge(&mut account, leader, self.tenure(leader, self.record.events.len()).events);
        }
        account.tell(self.rule_for(Mechanism::KeepsLead).or_else(|| self.rule_for(Mechanism::Commit)));
        account
    }

    /// Tells if the nodes that have lost touch with a leader are too few to elect another one.
    fn tell_lack_of_successor(&self, account: &mut Account, leader: Minority) -> Option<()> {
        let is_rival = |card: &&NodeCard| card.node.mark == RoleMark::Seeking && !leader.reached.contains(card.id);
        let rivals: Option<Vec<Minority>> =
            self.view.running().filter(is_rival).map(|card| Minority::of(self.view, card.id)).collect();
        let strongest = rivals?.into_iter().max_by_key(|rival| rival.reached.len())?;
        account.tell(self.fact(&["down"]).into_iter().chain(self.fact(&["paused"])));
        if let Some(start) = self.starts(NodeSet::EMPTY.with(strongest.node), 0..usize::MAX).next_back() {
            let line = self.record.events[start.event].main_lines(Some(start.node.into())).last();
            account.tell(line.map(|line| self.quote(start.event, line.into())));
        }
        account.tell([self.reach_claim(strongest)]);
        Some(())
    }

    fn cannot_commit_claim(&self, minority: Minority) -> Claim {
        let Minority { node, reached, quorum, is_joint: joint, .. } = minority;
        // The entry that the stage names, if there is one.
        let command = Outcome::in_state(self.view).into_iter().find_map(|outcome| match outcome {
            Outcome::CannotCommit { leader, entry, .. } if leader == node => Some(entry.text),
            _ => None,
        });
        let sentence = claim!(
            "leader-without-majority"(node, reached = Listed(reached), voters = Listed(quorum.voters), joint),
            "{node} still leads, but without a majority it cannot {}.",
            match &command {
                Some(command) => format!("commit `{command}`"),
                None if self.decides_slots_separately() => "get new commands chosen".to_string(),
                None => "commit new entries".to_string(),
            }
        );
        let mut claim = self.write(if self.has_votes() { "Raft §5.3" } else { "" }, &sentence);
        if let Some(command) = command {
            claim.values.add("command", &command);
        }
        claim
    }

    fn commit_stalled_claim(&self, leader: &NodeCard, slot: u64) -> Claim {
        // The slot can be waiting for a disk, including that of the leader.
        let needed = self.run.claims(Topic::Uncommitted(slot, Some(leader.id))).waiting_for.with(leader.id);
        let writing = self.nodes_where(needed, &|card| card.unflushed > 0);
        let disks = match writing.0.is_empty() {
            true => String::new(),
            false => format!(", and {} {} still writing to disk", self.names(writing.0), writing.verb("is", "are")),
        };
        let sentence = claim!(
            "commit-stalled"(node = leader.id, slot, writing),
            "{node} leads, but has not committed {} {slot}{}.",
            self.noun(),
            disks
        );
        self.write("", &sentence)
    }

    /// `None` unless a leader has lost its commit index in a crash, and has no entry of its own to restore it with.
    fn forgotten_commits_account(&self, leader: &NodeCard) -> Option<Account> {
        let has_own_entry = leader.node.slots.last().is_some_and(|entry| entry.epoch.number == leader.epoch_number());
        let committed = self.view.committed;
        if !self.has_votes() || has_own_entry || self.run.knows_committed(committed).is_some() || committed == 0 {
            return None;
        }
        let restart = self.last_restart(leader.id)?;
        if leader.node.last_slot < committed || leader.node.committed >= leader.node.first_slot {
            return None;
        }

        let sentence = claim!(
            "commits-forgotten"(node = leader.id, index = leader.node.committed, committed),
            "{node} leads and still has the committed entries up to {committed}, but since its restart its \
             commitIndex is {index}."
        );
        let began = self.record.stamp(Some(restart));
        let mut account = Account::new(Situation::Ordinary("commits-forgotten"), began, self.write("", &sentence));
        account.cite([restart]);
        account.cite(self.record.last_event_of(leader.id.into(), restart, |event| event.stops_a_node));
        account.tell(self.rule_for(Mechanism::Persistence));
        if let Some(won) = self.election_of(leader.id) {
            account.cite([won.event]);
            account.tell(self.votes_claim(won));
        }
        account.tell(self.no_own_entry_claim());
        account.tell(self.rule_for(Mechanism::OwnEpoch));
        Some(account)
    }
}
