//! The steps from which the tests are built. Each one waits for a condition, and gives up after a multiple of the
//! program's election timeout.
//!
//! Where a step takes `what`, that names the awaited event for the report, in case it never happens.

use std::collections::BTreeSet;
use std::time::Duration;

use super::network::{ClientOp, Network};
use super::packet::{Delivery, Packet};
use super::setup::Stop;
use crate::addons::tester::checker::{ClientAnswer, Kind, Leader};

/// How long a node may take to answer `init`.
pub(super) const INIT_TIMEOUT: Duration = Duration::from_secs(20);
/// The key of all writes that a directed test reads back.
pub(super) const KEY: u64 = 1;
/// The key of writes whose only purpose is to add an entry to a log.
pub(super) const FILLER_KEY: u64 = 2;

impl Network<'_> {
    pub(super) fn all(&self) -> Vec<usize> {
        (0..self.nodes.len()).collect()
    }

    pub(super) fn others(&self, node: usize) -> Vec<usize> {
        (0..self.nodes.len()).filter(|other| *other != node).collect()
    }

    /// Starts these nodes, and waits until they have answered `init`.
    pub(super) fn start_all(&mut self, nodes: &[usize]) -> Result<(), Stop> {
        for node in nodes {
            self.start(*node)?;
        }
        let are_ready = |network: &Self| nodes.iter().all(|node| network.nodes[*node].is_ready);
        self.run_while(INIT_TIMEOUT, |network| !are_ready(network))?;
        if !are_ready(self) {
            return Err(Stop::Missed("the answers to `init`".to_string()));
        }
        Ok(())
    }

    /// Kills a node, and starts it again in the same directory.
    pub(super) fn restart(&mut self, node: usize) -> Result<(), Stop> {
        self.crash(node)?;
        self.start_all(&[node])
    }

    /// Lets the nodes run for as long as a condition holds, but at most for `limit`. Reaching the limit is no error.
    pub(super) fn run_while(&mut self, limit: Duration, condition: impl Fn(&Self) -> bool) -> Result<(), Stop> {
        self.run_until(limit, |network| if condition(network) { None } else { Some(()) })?;
        Ok(())
    }

    /// Lets the nodes run for this long.
    pub(super) fn pause(&mut self, time: Duration) -> Result<(), Stop> {
        self.run_while(time, |_| true)
    }

    /// Gives the nodes time to show a wrong reaction to the last step.
    pub(super) fn linger(&mut self) -> Result<(), Stop> {
        self.pause(self.timeout)
    }

    /// Waits until `find` returns a value. If it never does, the test has missed its situation.
    pub(super) fn await_condition<T>(&mut self, what: &str, find: impl Fn(&Self) -> Option<T>) -> Result<T, Stop> {
        let limit = self.timeout * 15 + Duration::from_secs(2);
        self.run_until(limit, find)?.ok_or_else(|| Stop::Missed(what.to_string()))
    }

    /// Returns the latest wanted message of the whole run, and waits for one if none has been sent yet.
    pub(super) fn await_sent(&mut self, what: &str, is_wanted: impl Fn(&Packet) -> bool) -> Result<Packet, Stop> {
        self.await_condition(what, |network| network.last_sent(&is_wanted))
    }

    /// Like [`Self::await_sent`], for a message that needs an active leader. Some leaders repair a log, or send
    /// anything at all, only when they have a new entry. So the node that last got a vote is sent a write now and then.
    pub(super) fn await_sent_while_writing(
        &mut self,
        what: &str,
        is_wanted: impl Fn(&Packet) -> bool,
    ) -> Result<Packet, Stop> {
        const ROUNDS: usize = 5;
        let round_time = self.timeout * 4 + Duration::from_millis(300);
        for _ in 0..ROUNDS {
            if let Some(found) = self.run_until(round_time, |network| network.last_sent(&is_wanted))? {
                return Ok(found);
            }
            let last_vote = self.last_sent(|packet| packet.is_positive_reply(Kind::Vote));
            let likely_leader = last_vote.map_or(0, |vote| vote.to);
            self.ask(likely_leader, ClientOp::Write, FILLER_KEY)?;
        }
        Err(Stop::Missed(what.to_string()))
    }

    /// Waits for the first wanted message that is sent from now on.
    pub(super) fn await_next(&mut self, what: &str, is_wanted: impl Fn(&Packet) -> bool) -> Result<Packet, Stop> {
        let already_sent = self.packets.len();
        self.await_condition(what, |network| network.packets[already_sent..].iter().copied().find(&is_wanted))
    }

    /// Waits until a wanted message is held, and returns the latest such message.
    pub(super) fn await_held(&mut self, what: &str, is_wanted: impl Fn(&Packet) -> bool) -> Result<Packet, Stop> {
        self.await_condition(what, |network| network.held().rfind(&is_wanted))
    }

    pub(super) fn last_sent(&self, is_wanted: impl Fn(&Packet) -> bool) -> Option<Packet> {
        self.packets.iter().copied().rfind(is_wanted)
    }

    /// The ID of the latest message between two nodes. Every later message has a higher one.
    pub(super) fn last_packet_id(&self) -> u64 {
        self.packets.last().map_or(0, |packet| packet.id)
    }

    /// Delivers a held request, and waits for the reply. Getting none is no error, because some programs stay silent
    /// instead of rejecting a request.
    pub(super) fn deliver_and_await_answer(&mut self, request: Packet) -> Result<(), Stop> {
        // It may have been lost in the meantime, to a crash or because too many messages were held.
        if !self.held().any(|held| held.id == request.id) {
            return Err(Stop::Missed("the moment to deliver a held request".to_string()));
        }
        self.release(|held| held.id == request.id)?;
        self.await_reply(request)
    }

    /// Waits a while for the next reply to a request. Earlier ones don't count, since they belong to earlier copies.
    pub(super) fn await_reply(&mut self, request: Packet) -> Result<(), Stop> {
        // A handler behind the adapter can't stay silent, so a missing reply means that it has not run yet.
        let are_replies_recognized = self.packets.iter().any(|packet| packet.is_reply(request.meaning.kind));
        if self.setup.is_mit && are_replies_recognized {
            self.await_next("the reply to a held request", |packet| packet.is_reply_to(&request))?;
            return Ok(());
        }
        let already_sent = self.packets.len();
        self.run_while(self.timeout, |network| {
            !network.packets[already_sent..].iter().any(|packet| packet.is_reply_to(&request))
        })
    }

    /// Waits until a leader of `min_term` or a later term has reached `follower`, and returns that leader. The filter
    /// must let its requests pass.
    pub(super) fn await_following(&mut self, follower: usize, min_term: i64) -> Result<Leader, Stop> {
        let is_from_new_leader = |packet: &Packet| {
            packet.is_request(Kind::Append) && packet.to == follower && packet.meaning.term >= min_term
        };
        // A write would lengthen the follower's log, and give it a reason to refuse a vote, so it is a last resort.
        self.run_until(self.timeout * 15, |network| network.last_sent(is_from_new_leader))?;
        let append = self.await_sent_while_writing("a voter to follow a new leader", is_from_new_leader)?;
        // What the follower replies doesn't matter, and some programs don't reply to heartbeats at all.
        self.run_until(self.timeout / 2, |network| network.last_sent(|packet| packet.is_reply_to(&append)))?;
        Ok(Leader { node: append.from, term: append.meaning.term })
    }

    /// Waits a while for the answers to these client requests. Getting none is no error.
    pub(super) fn await_answers(&mut self, requests: &[u64]) -> Result<(), Stop> {
        self.run_while(self.timeout * 2, |network| requests.iter().any(|number| network.answers[number].is_none()))
    }

    /// The highest index that the leader of a term has sent, or 0 if it has sent none.
    pub(super) fn last_index(&self, term: i64) -> i64 {
        let appends =
            self.packets.iter().filter(|packet| packet.is_request(Kind::Append) && packet.meaning.term == term);
        appends.map(|packet| packet.meaning.end_index).max().unwrap_or(0)
    }

    /// Commits a write among these nodes, which must be a connected majority, and returns their leader.
    pub(super) fn commit(&mut self, among: &[usize]) -> Result<Leader, Stop> {
        self.await_success(among, ClientOp::Write)?;
        self.leader_among(among).ok_or_else(|| Stop::Missed("a stable leader".to_string()))
    }

    /// The latest leader, if it is one of these nodes.
    pub(super) fn leader_among(&self, among: &[usize]) -> Option<Leader> {
        self.checker.leader().filter(|leader| among.contains(&leader.node))
    }

    /// Commits a write, waits until all nodes have it, and returns the leader.
    pub(super) fn settle(&mut self) -> Result<Leader, Stop> {
        let leader = self.commit(&self.all())?;
        for follower in self.others(leader.node) {
            self.catch_up(follower)?;
        }
        Ok(leader)
    }

    /// Whether the checker can tell which entries a follower has stored.
    pub(super) fn can_follow_replication(&self) -> bool {
        let recognition = &self.checker.recognition;
        recognition.positive_replies.contains(&Kind::Append)
            && self.packets.iter().any(|packet| packet.meaning.has_entries())
    }

    /// Waits until a node has acknowledged everything that the latest leader has sent. If the checker can't tell, it
    /// gives the node time to do so.
    pub(super) fn catch_up(&mut self, node: usize) -> Result<(), Stop> {
        const ROUNDS: usize = 4;
        let what = "a follower to have the leader's entries";
        if !self.can_follow_replication() {
            return self.linger();
        }
        // A leader whose heartbeats carry no position may not have shown any index yet.
        let goal_in = |network: &Self, term| network.last_index(term).max(1);
        // During each wait, the leader may change or get more entries, which moves the goal.
        for _ in 0..ROUNDS {
            let term = self.checker.leader().map_or(0, |leader| leader.term);
            let goal = goal_in(self, term);
            let ack = self.await_sent_while_writing(what, |packet| {
                let is_ack = packet.from == node && packet.is_positive_reply(Kind::Append);
                let reaches_goal = packet.meaning.term == term && packet.meaning.end_index >= goal;
                let is_for_later_leader = packet.meaning.term > term;
                is_ack && (reaches_goal || is_for_later_leader)
            })?;
            if ack.meaning.end_index >= goal_in(self, ack.meaning.term) {
                return Ok(());
            }
        }
        Err(Stop::Missed(what.to_string()))
    }

    /// Sends a leader `count` writes, at least one, and gives it a moment to append them. The caller must already have
    /// kept the leader from reaching a majority.
    pub(super) fn give_uncommittable_writes(&mut self, leader: Leader, count: usize) -> Result<(), Stop> {
        self.require_still_leader(leader)?;
        let last_before = self.last_index(leader.term);
        let first_write = self.next_request_number();
        for _ in 0..count {
            self.ask(leader.node, ClientOp::Write, FILLER_KEY)?;
        }
        // Seeing no new entry is no error: a leader that waits for each follower's reply sends them late or never.
        self.run_while(self.timeout / 2, |network| network.last_index(leader.term) <= last_before)?;
        if self.answers[&first_write] == Some(ClientAnswer::Refused) {
            return Err(Stop::Missed("a leader to take a write".to_string()));
        }
        Ok(())
    }

    /// Lets a node whose log differs catch up with the latest leader. This replaces the filter with one that drops the
    /// node's campaigns, which would depose that leader.
    pub(super) fn repair(&mut self, node: usize) -> Result<(), Stop> {
        self.set_filter(move |packet| {
            let is_own_campaign = packet.from == node && packet.is_campaign();
            if is_own_campaign { Delivery::Lose } else { Delivery::Pass }
        });
        self.catch_up(node)
    }

    /// Makes `node` the leader of the latest term, and then removes the filter.
    pub(super) fn elect(&mut self, node: usize) -> Result<Leader, Stop> {
        // The node needs a term above that of the current leader, unless it is that leader and hasn't moved on.
        let min_term = match self.checker.leader() {
            Some(leader) if leader.node == node => self.checker.term_of(node),
            Some(leader) => leader.term + 1,
            None => 1,
        };
        let is_from_winner = move |packet: &Packet| packet.from == node && packet.meaning.term >= min_term;
        let mut terms: Vec<i64> = self.all().into_iter().map(|other| self.checker.term_of(other)).collect();
        let mut probes = BTreeSet::new();
        // Silencing other leaders makes the node time out, and dropping other campaigns leaves it without a rival.
        self.set_filter(move |packet| {
            let term = packet.meaning.term;
            if packet.is_request(Kind::Vote) {
                terms[packet.from] = term;
            }
            if packet.may_be_from_leader() && !is_from_winner(packet) {
                // A leader that ignores candidates has to be deposed by a refusal. One request is enough for that, and
                // more could keep resetting the timer of a node that doesn't look at their term first.
                let will_be_refused = term < terms[packet.to];
                let is_first_probe = will_be_refused && probes.insert((term, packet.to));
                return if is_first_probe { Delivery::Pass } else { Delivery::Lose };
            }
            let is_rival_campaign = packet.is_campaign() && packet.from != node;
            if is_rival_campaign { Delivery::Lose } else { Delivery::Pass }
        });
        let append = self.await_sent_while_writing("a chosen node to be elected", |packet| {
            packet.is_request(Kind::Append) && is_from_winner(packet)
        })?;
        self.pass_all();
        Ok(Leader { node, term: append.meaning.term })
    }
}
