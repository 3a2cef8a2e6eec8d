//! The steps from which the tests are made. Each waits for a condition, and gives up after a multiple of the program's
//! election timeout.

use std::time::{Duration, Instant};

use super::network::Network;
use super::packet::{Fate, Packet};
use super::setup::Stop;
use crate::referee::{ClientAnswer, Finding, Kind, Leader, Rule};

pub(super) const START_TIME: Duration = Duration::from_secs(20);
/// The key of all writes that a test reads again.
pub(super) const KEY: u64 = 1;

impl Network<'_> {
    pub(super) fn all(&self) -> Vec<usize> {
        (0..self.nodes.len()).collect()
    }

    pub(super) fn others(&self, node: usize) -> Vec<usize> {
        (0..self.nodes.len()).filter(|other| *other != node).collect()
    }

    /// Starts these nodes, and waits until they have answered `init`.
    pub(super) fn start_all(&mut self, nodes: &[usize]) -> Result<(), Stop> {
        nodes.iter().try_for_each(|node| self.start(*node))?;
        let ready =
            self.run(START_TIME, |network| nodes.iter().all(|node| network.nodes[*node].is_ready).then_some(()));
        ready?.ok_or_else(|| Stop::Missed("the answers to `init`".to_string()))
    }

    pub(super) fn pause(&mut self, time: Duration) -> Result<(), Stop> {
        self.run(time, |_| None::<()>).map(drop)
    }

    /// Gives a node the time to show a wrong reaction.
    pub(super) fn linger(&mut self) -> Result<(), Stop> {
        self.pause(self.timeout)
    }

    /// `what` names the event, for the case that it does not come.
    pub(super) fn wait<T>(&mut self, what: &str, find: impl Fn(&Self) -> Option<T>) -> Result<T, Stop> {
        self.run(self.timeout * 15 + Duration::from_secs(2), find)?.ok_or_else(|| Stop::Missed(what.to_string()))
    }

    /// Waits for such a message, unless one has been sent already.
    pub(super) fn seen(&mut self, what: &str, is_wanted: impl Fn(&Packet) -> bool) -> Result<Packet, Stop> {
        self.wait(what, |network| network.packets.iter().rfind(|packet| is_wanted(packet)).copied())
    }

    /// The same for a message that needs a leader at work. Some leaders repair a log, or send anything, only when they
    /// have a new entry, so the node that was last voted for gets a write now and then.
    pub(super) fn prompted(&mut self, what: &str, is_wanted: impl Fn(&Packet) -> bool) -> Result<Packet, Stop> {
        let find = |network: &Self| network.packets.iter().rfind(|packet| is_wanted(packet)).copied();
        for _ in 0..5 {
            if let Some(found) = self.run(self.timeout * 4 + Duration::from_millis(300), find)? {
                return Ok(found);
            }
            let vote = self.packets.iter().rfind(|packet| packet.grants(Kind::Vote));
            self.ask(vote.map_or(0, |vote| vote.to), true, KEY + 1)?;
        }
        Err(Stop::Missed(what.to_string()))
    }

    /// Waits for a new such message.
    pub(super) fn next(&mut self, what: &str, is_wanted: impl Fn(&Packet) -> bool) -> Result<Packet, Stop> {
        let old = self.packets.len();
        self.wait(what, |network| network.packets[old..].iter().find(|packet| is_wanted(packet)).copied())
    }

    /// Waits until such a message is held, and returns the latest one.
    pub(super) fn caught(&mut self, what: &str, is_wanted: impl Fn(&Packet) -> bool) -> Result<Packet, Stop> {
        self.wait(what, |network| network.held().rfind(&is_wanted))
    }

    /// Delivers a held request, and waits for the answer. Some programs give none where they would refuse.
    pub(super) fn put(&mut self, request: Packet) -> Result<(), Stop> {
        if !self.held().any(|held| held.id == request.id) {
            return Err(Stop::Missed("the moment to deliver a held request".to_string()));
        }
        self.release(|held| held.id == request.id)?;
        let is_answer = |packet: &&Packet| packet.is_reply_to(&request);
        self.run(self.timeout, |network| network.packets.iter().rfind(is_answer).copied()).map(drop)
    }

    /// Waits a while for the answers to these requests of clients.
    pub(super) fn await_answers(&mut self, requests: &[u64]) -> Result<(), Stop> {
        let are_answered = |network: &Self| requests.iter().all(|id| network.answers[id].is_some()).then_some(());
        self.run(self.timeout * 2, are_answered).map(drop)
    }

    /// The last index that the leader of a term has sent.
    pub(super) fn last_index(&self, term: i64) -> i64 {
        let appends = self.packets.iter().filter(|packet| packet.is(Kind::Append) && packet.meaning.term == term);
        appends.map(|packet| packet.meaning.end_index).max().unwrap_or(0)
    }

    /// Commits a write among these nodes, which are a connected majority.
    pub(super) fn commit(&mut self, among: &[usize]) -> Result<Leader, Stop> {
        self.succeed(among, true)?;
        let leader = self.referee.leader();
        leader.filter(|leader| among.contains(&leader.node)).ok_or_else(|| Stop::Missed("a stable leader".to_string()))
    }

    /// Asks these nodes, which are a connected majority, until one has carried out a write or a read.
    pub(super) fn succeed(&mut self, among: &[usize], is_write: bool) -> Result<(), Stop> {
        let timeout = self.timeout;
        let start = Instant::now();
        let first = self.answers.len() as u64 + 1;
        let patience = timeout * 20 + Duration::from_secs(10);
        let is_success = |answer: &Option<_>| matches!(answer, Some(ClientAnswer::Written | ClientAnswer::Read(_)));
        let is_done = |network: &Self| network.answers.range(first..).any(|(_, answer)| is_success(answer));
        for turn in 0.. {
            if is_done(self) {
                return Ok(());
            } else if start.elapsed() > patience {
                break;
            }
            let leader = self.referee.leader().map(|leader| leader.node).filter(|leader| among.contains(leader));
            // If its messages are not understood, a leader is found only by asking.
            let guess = (!self.referee.recognition.is_complete() || start.elapsed() > timeout * 4)
                .then(|| among[turn % among.len()]);
            if let Some(node) = leader.or(guess) {
                let request = self.ask(node, is_write, KEY)?;
                let is_over = |network: &Self| (is_done(network) || network.answers[&request].is_some()).then_some(());
                self.run(timeout * 2, is_over)?;
            }
            self.run(timeout / 5, |network| is_done(network).then_some(()))?;
        }
        Err(self.stuck(among, is_write, patience))
    }

    fn stuck(&self, among: &[usize], is_write: bool, patience: Duration) -> Stop {
        let names: Vec<String> = among.iter().map(|node| self.name(*node)).collect();
        let request = if is_write { "write" } else { "read" };
        let seconds = patience.as_secs();
        let text = format!("{} could reach each other for {seconds} s, and no {request} succeeded.", names.join(", "));
        let last: Vec<&Packet> =
            self.packets.iter().rev().filter(|packet| among.contains(&packet.from)).take(6).collect();
        let ever = |is_wanted: fn(&Packet) -> bool| self.packets.iter().any(is_wanted);
        let lately = |is_wanted: fn(&Packet) -> bool| last.iter().any(|packet| is_wanted(packet));
        let likely = if ever(|packet| packet.grants(Kind::Vote)) && !ever(|packet| packet.is(Kind::Append)) {
            "Votes are granted, but no winner sends AppendEntries. A new leader must send heartbeats at once."
        } else if !ever(|packet| packet.meaning.end_index > 0) && lately(|packet| packet.grants(Kind::Append)) {
            "Elections and heartbeats work, but the leader does not append a client's request, or never sends entries."
        } else if lately(|packet| packet.grants(Kind::Append)) {
            "The leader does not advance commitIndex, or does not apply entries and answer their clients."
        } else if lately(|packet| packet.answers(Kind::Append)) {
            "After a refusal the leader does not lower nextIndex far enough, or the follower refuses what it should accept."
        } else {
            "No leader is elected or stays. votedFor is not cleared when the term rises, or a good log is refused, or \
             timeouts are not random, or a timer is reset without a vote, or a lock is held during a call."
        };
        let finding = Finding::new(Rule::Progress, text, likely).proved_by(last.iter().map(|packet| packet.id));
        let node = Some(self.name(self.referee.leader().map_or(among[0], |leader| leader.node)));
        Stop::Found(Box::new(Finding { node, event: self.record.events.len().saturating_sub(1), ..finding }))
    }

    /// Commits a write, and waits until all nodes have it.
    pub(super) fn settle(&mut self) -> Result<Leader, Stop> {
        let leader = self.commit(&self.all())?;
        self.others(leader.node).into_iter().try_for_each(|node| self.catch_up(node))?;
        Ok(leader)
    }

    /// Waits until a node has acknowledged all that the latest leader has sent.
    pub(super) fn catch_up(&mut self, node: usize) -> Result<(), Stop> {
        let what = "a follower to have the leader's entries";
        // While it waits, the leader may change or get more entries.
        for _ in 0..4 {
            let term = self.referee.leader().map_or(0, |leader| leader.term);
            let last = self.last_index(term);
            let has_all = |packet: &Packet| {
                packet.meaning.term > term || packet.meaning.term == term && packet.meaning.end_index >= last
            };
            let ack =
                self.prompted(what, |packet| packet.from == node && packet.grants(Kind::Append) && has_all(packet))?;
            if ack.meaning.end_index >= self.last_index(ack.meaning.term) {
                return Ok(());
            }
        }
        Err(Stop::Missed(what.to_string()))
    }

    /// Gives a leader writes that it cannot commit, and a moment to append them.
    pub(super) fn strand(&mut self, leader: Leader, count: usize) -> Result<(), Stop> {
        let last = self.last_index(leader.term);
        let writes = (0..count).map(|_| self.ask(leader.node, true, KEY + 1)).collect::<Result<Vec<_>, _>>()?;
        // A leader that waits for an answer from each follower sends them late or never.
        self.run(self.timeout / 2, |network| (network.last_index(leader.term) > last).then_some(()))?;
        if self.answers[&writes[0]] == Some(ClientAnswer::Refused) {
            return Err(Stop::Missed("a leader to take a write".to_string()));
        }
        Ok(())
    }

    /// Lets a node whose log differs catch up with the latest leader, and keeps it from disturbing that one.
    pub(super) fn repair(&mut self, node: usize) -> Result<(), Stop> {
        self.filter(move |packet| if packet.from == node && packet.is_campaign() { Fate::Lose } else { Fate::Pass });
        self.catch_up(node)
    }

    /// Lets only this node ask for votes and send entries, until it leads the latest term.
    pub(super) fn elect(&mut self, node: usize) -> Result<Leader, Stop> {
        let before = self.referee.leader().map_or(0, |leader| leader.term - i64::from(leader.node == node));
        let is_newest = move |packet: &Packet| packet.from == node && packet.meaning.term > before;
        self.filter(move |packet| match packet {
            _ if packet.is_campaign() && packet.from != node || packet.leads() && !is_newest(packet) => Fate::Lose,
            _ => Fate::Pass,
        });
        let term =
            self.prompted("a chosen node to be elected", |sent| sent.is(Kind::Append) && is_newest(sent))?.meaning.term;
        self.filter(|_| Fate::Pass);
        Ok(Leader { node, term })
    }
}
