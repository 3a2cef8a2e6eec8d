//! The subjects about one node: its role, and what a message has done to it.

use super::reach::{MAX_LOOKS, Minority};
use super::{Account, Tenure};
use crate::playground::view::{DetailedView, NodeCard};
use crate::playground::why::answer::Explainer;
use crate::playground::why::claim::{Claim, rounded_time, times};
use crate::playground::why::event::Event;
use crate::playground::why::record::Attempt;
use crate::playground::why::subject::Situation;
use crate::protocol::view::RoleMark;
use crate::protocol::{Mechanism, claim};
use crate::types::{MessageId, NodeId, NodeSet};

/// The elections or pre-votes that a node has started although there is a leader.
pub(super) struct Challenge {
    /// The event in which the first one began.
    pub first: usize,
    pub is_pre_vote_only: bool,
    pub claim: Claim,
}

impl Explainer<'_> {
    pub(super) fn node_account(&self, card: &NodeCard) -> Option<Account> {
        let is_running = card.up && !card.paused;
        if self.lacks_leader() && is_running {
            let mut account = self.no_leader_account();
            account.opening.extend(self.fact(&["role"]));
            self.tell_forgotten_commits(&mut account, card);
            return Some(account);
        }
        if card.is_leader() {
            let is_stale = self.latest_leader().is_some_and(|leader| leader.id != card.id);
            return if is_stale { self.two_leaders_account(card) } else { self.leader_account() };
        }
        self.campaign_account(card)
            .or_else(|| self.discard_account(card, None))
            .or_else(|| self.lag_account(card, self.view.committed))
            .or_else(|| {
                let late_copy = self.last_event(|event| event.late_copy_receiver == Some(card.id));
                let news = [self.catch_up_account(card), late_copy.and_then(|index| self.late_copy_account(index))];
                news.into_iter().flatten().max_by_key(|account| account.began.steps)
            })
            .or_else(|| self.loser_account(card))
            .or_else(|| self.pre_vote_account(card))
            .or_else(|| self.role_account(card))
    }

    /// `None` unless a node owes its role to a membership change, or its state to a snapshot.
    fn role_account(&self, card: &NodeCard) -> Option<Account> {
        let mut account = self.plain_account("state");
        account.mechanism.clear();
        self.tell_change_of_membership(&mut account, card.id);
        account.tell(self.fact(&["not-member"]));
        if card.node.learners.contains(card.id) {
            account.tell(self.rule_for(Mechanism::Learner));
        }
        self.tell_snapshot(&mut account, card.id, 0);
        (!account.mechanism.is_empty()).then_some(account)
    }

    /// Quotes the command and the entry of the last membership change that has added, promoted or removed a node.
    pub(super) fn tell_change_of_membership(&self, account: &mut Account, node: NodeId) -> Option<()> {
        let events = &self.record.events;
        let concerns_node = |index: usize| {
            let leader = events[index].lines.iter().find(|line| line.kind == "members-changed")?.node()?;
            let status_in = |view: &DetailedView| {
                let state = &view.nodes[leader.index()].node;
                (state.quorums.iter().any(|voters| voters.contains(node)), state.learners.contains(node))
            };
            (status_in(&*self.view_before(index, None)?) != status_in(&*self.view_after(index, None)?)).then_some(index)
        };
        let changes = (0..events.len()).rev().filter(|index| events[*index].has("members-changed"));
        let index = changes.take(MAX_LOOKS).find_map(concerns_node)?;
        self.tell_last_line(account, "admin-command-received", index..index + 1);
        self.tell_last_line(account, "members-changed", index..index + 1)
    }

    /// The events since a node last began to follow a leader, or restarted.
    pub(super) fn since_following(&self, node: NodeId, before: usize) -> usize {
        let follows = |event: &Event| {
            let is_reset = ["leader-recognized", "restarted"].iter().any(|kind| event.line_of(node, kind).is_some());
            is_reset || event.ex_leader == Some(node)
        };
        self.record.last_event_of(node.into(), before, follows).map_or(0, |index| index + 1)
    }

    /// The starts of a node's pre-votes in the events from `since` up to `before`.
    fn pre_votes(&self, node: NodeId, since: usize, before: usize) -> Vec<usize> {
        (since..before).filter(|index| self.record.events[*index].line_of(node, "pre-vote-started").is_some()).collect()
    }

    /// `None` unless a node has tried to lead since the event `since`.
    pub(super) fn challenge_of(&self, node: NodeId, leader: NodeId, since: usize) -> Option<Challenge> {
        let end = self.record.events.len();
        let starts = || self.starts(NodeSet::EMPTY.with(node), since..end);
        if let Some(first) = starts().next().map(|start| start.event) {
            let claim = self.challenger_claim(node, leader, starts().count() as u64, first);
            return Some(Challenge { first, is_pre_vote_only: false, claim });
        }
        let pre_votes = self.pre_votes(node, since, end);
        let first = *pre_votes.first()?;
        Some(Challenge { first, is_pre_vote_only: true, claim: self.pre_votes_claim(node, &pre_votes) })
    }

    /// `None` unless a node tries to lead although another one does.
    pub(super) fn campaign_account(&self, card: &NodeCard) -> Option<Account> {
        let leader = self.latest_leader().filter(|leader| leader.id != card.id)?;
        let node = card.id;
        let end = self.record.events.len();
        let since = self.since_following(node, end);
        let Challenge { first, is_pre_vote_only, claim } = self.challenge_of(node, leader.id, since)?;

        // A node whose pre-vote was refused is a follower until its next timeout.
        let is_between_pre_votes = is_pre_vote_only && card.node.leader.is_none();
        let is_ahead = card.epoch_number() > leader.epoch_number();
        let is_trying = card.node.mark == RoleMark::Seeking || is_ahead || is_between_pre_votes;
        if !card.up || card.paused || !is_trying || self.has_just_lost_to(card, leader) {
            return None;
        }
        let mut account = Account::new(Situation::Campaigning { node }, self.record.stamp(Some(first)), claim);
        account.cite([first]);
        account.cite(self.starts(NodeSet::EMPTY.with(node), since..end).next_back().map(|start| start.event));

        // The node may have begun under an earlier leader, or have been that leader.
        let resigned = since.checked_sub(1).filter(|last| self.record.events[*last].has("quorum-lost"));
        let tenure = match resigned {
            Some(resigned) => Some(Tenure { leader: node, events: resigned..first + 1 }),
            None => self.record.last_win(first).map(|won| self.tenure(won.node, first + 1)),
        };
        let rule = self.tell_timeout(&mut account, tenure.as_ref(), Some((node, first)));
        account.tell(Minority::of(self.view, node).map(|minority| self.reach_claim(minority)));
        self.tell_refusals_of(&mut account, node, first);
        if self.has_fact(&["not-member"]) {
            self.tell_change_of_membership(&mut account, node);
            account.tell(self.fact(&["not-member"]));
        }
        if card.node.last_slot < self.view.committed && self.has_votes() {
            account.tell([self.behind_claim(card, card.node.committed, self.stored_commits(card))]);
            self.tell_first_gap(&mut account, node, first);
        }
        if is_pre_vote_only {
            account.tell(rule.or_else(|| self.rule_for(Mechanism::PreVote)));
            return Some(account);
        }
        account.tell(self.later_epoch_claim(card, leader));
        let is_requested = self.record.events[first].is_intervention;
        account.tell(rule.or_else(|| self.rule_for(Mechanism::LaterEpoch).filter(|_| !is_requested)));
        Some(account)
    }

    /// Whether a node is a candidate only because the first heartbeat of its term's winner has yet to arrive.
    fn has_just_lost_to(&self, card: &NodeCard, leader: &NodeCard) -> bool {
        let Some(won) = self.election_of(leader.id) else { return false };
        let has_timed_out_since = self.last_event_of(card.id.into(), Event::is_election_timeout) > Some(won.event);
        card.epoch_number() == won.epoch && !has_timed_out_since && !self.is_unreachable(leader.id, card.id)
    }

    /// `first` is the event in which the first of its `count` elections began.
    fn challenger_claim(&self, node: NodeId, leader: NodeId, count: u64, first: usize) -> Claim {
        let since = self.record.events[first].at;
        let attempts = self.attempt_word(count);
        let what = match count {
            1 => format!("started one {attempts}, at {}", rounded_time(since)),
            _ => format!("has started {count} {attempts} in vain since {}", rounded_time(since)),
        };
        let role = self.leader_role();
        let sentence =
            claim!("challenger"(node, leader, count, since), "{node} {}, although {leader} is the {}.", what, role);
        self.write("", &sentence)
    }

    /// `pre_votes` are the events in which a node started one, and none of them has led to an election.
    fn pre_votes_claim(&self, node: NodeId, pre_votes: &[usize]) -> Claim {
        let count = pre_votes.len() as u64;
        let since = self.record.events[pre_votes[0]].at;
        let sentence = claim!(
            "pre-votes-only"(node, count, since),
            "Since {}, {node} has asked {} who would vote for it, but it has not started an election.",
            rounded_time(since),
            times(count)
        );
        self.write("dissertation §9.6", &sentence)
    }

    /// `None` unless a node has just returned to its leader, after pre-votes that have changed nothing.
    fn pre_vote_account(&self, card: &NodeCard) -> Option<Account> {
        let node = card.id;
        let returned = self.last_event_of(node.into(), |event| event.line_of(node, "leader-recognized").is_some())?;
        let since = self.since_following(node, returned);
        let pre_votes = self.pre_votes(node, since, returned);
        let first = *pre_votes.first()?;
        let has_had_election = self.starts(NodeSet::EMPTY.with(node), first..usize::MAX).next().is_some();
        let has_new_leader = self.record.last_win(usize::MAX).is_some_and(|won| won.event > first);
        if has_had_election || has_new_leader || !self.is_latest_news(returned) {
            return None;
        }

        let began = self.record.stamp(Some(first));
        let mut account = Account::new(Situation::Ordinary("pre-vote"), began, self.pre_votes_claim(node, &pre_votes));
        account.cite([returned, first]);
        account.cite(self.last_event(|event| event.is_intervention));
        self.tell_timeout_under_leader(&mut account, node, first);
        self.tell_refusals_of(&mut account, node, first);
        account.tell(self.fact(&["follows"]));
        account.tell(self.rule_for(Mechanism::PreVote));
        Some(account)
    }

    /// `None` unless a node is a follower because the last takeover has deposed it, or another candidate has won that.
    fn loser_account(&self, card: &NodeCard) -> Option<Account> {
        let takeovers = self.last_takeovers();
        let last = takeovers.last().filter(|_| card.up)?;
        let end = self.last_event_of(card.id.into(), |event| event.ex_leader == Some(card.id));
        let is_deposed = last.predecessor == Some(card.id) && self.last_restart(card.id) < end;
        if !is_deposed && self.lost_election(card.id).is_none() {
            return None;
        }
        let mut account = self.takeover_account(&takeovers)?;
        account.opening.extend(self.fact(&["role"]));
        self.tell_late_deposal(&mut account, last);
        Some(account)
    }

    /// The last takeover, if a node has tried in vain to be the successor.
    pub(super) fn lost_election(&self, node: NodeId) -> Option<&Attempt> {
        let won = self.record.last_win(usize::MAX).filter(|won| won.node != node)?;
        let tenure = self.tenure_before(won)?;
        self.starts(NodeSet::EMPTY.with(node), tenure.events).next().map(|_| won)
    }

    pub(super) fn last_restart(&self, node: NodeId) -> Option<usize> {
        self.last_event_of(node.into(), |event| event.line_of(node, "restarted").is_some())
    }

    pub(super) fn message_account(&self, id: MessageId) -> Option<Account> {
        let arrival = self.last_event(|event| event.arrived.contains(&id))?;
        self.late_copy_account(arrival)
    }

    /// `None` unless a node got entries in this event that it had already, and kept the later ones.
    fn late_copy_account(&self, index: usize) -> Option<Account> {
        let event = &self.record.events[index];
        let node = event.late_copy_receiver.filter(|_| self.is_latest_news(index))?;
        let id = *event.arrived.first()?;
        let last = self.view_after(index, None)?.nodes[node.index()].node.last_slot;
        let sentence = claim!(
            "late-copy"(node, from = id.from, last, at = event.at),
            "At {}, a late AppendEntries from {from} reached {node}, which already had its entries and kept its log \
             up to entry {last}.",
            rounded_time(event.at)
        );
        let began = self.record.stamp(Some(index));
        let mut account = Account::new(Situation::Ordinary("late-copy"), began, self.write("", &sentence));
        account.tell(self.rule_for(Mechanism::Conflict));

        let sent = self.record.sent_in(MessageId { copy: 0, ..id }, index).unwrap_or(index);
        let holds_back = |event: &Event| event.has("message-delayed") || event.has("message-duplicated");
        account.cite([index, sent]);
        account.cite(self.arrival_of_slot(node, last));
        account.cite(
            (sent..index).filter(|it| holds_back(&self.record.events[*it]) && self.record.events[*it].is_intervention),
        );
        Some(account)
    }
}
