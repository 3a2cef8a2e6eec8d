//! Ends the epoch of a leader at a bad moment, often several in a row, so that each leaves unfinished work behind.

use super::{Fault, Kind, latest_leader};
use crate::protocol::Protocol;
use crate::sim::{Cluster, Links, Step};
use crate::types::{NodeId, NodeSet, Process, Span};

/// How long the fault waits for an election or a commit.
const PATIENCE: Span = Span::millis(700);

/// A few round trips.
const MOMENT: Span = Span::millis(80);

/// How many steps of an election are rushed, on average, if it takes so many.
const RUSHED_STEPS: u64 = 50;

impl<P: Protocol> Fault<'_, P> {
    /// Gives the leader some work, and then overthrows it and up to four of its successors.
    pub(super) fn depose(&mut self) -> Option<()> {
        let mut leader = self.leader()?;
        // Clients that wait for their own requests could send none of the fault's.
        let pauses_traffic = self.cluster().traffic() && self.draws.one_in(2);
        if pauses_traffic {
            self.take(Step::Traffic(false));
            self.wait_for(MOMENT, |cluster| cluster.clients().iter().all(|client| client.pending.is_none()));
        }
        self.watched = Some(leader);
        self.give_work(leader);
        self.wait_up_to(MOMENT);
        self.watched = None;
        for _ in 0..=self.draws.below(5) {
            let next = if self.draws.one_in(2) { self.restart(leader) } else { self.cut_off(leader) };
            let Some(next) = next else { break };
            leader = next;
        }
        if pauses_traffic {
            self.take(Step::Traffic(true));
        }
        self.take(Step::Heal(Links::All))
    }

    /// In half of the runs, isolates the leader, and then each node that starts a later epoch. So the recovery begins
    /// in the middle of an election, with different epochs and logs.
    pub(super) fn interrupt_election(&mut self) -> Option<()> {
        let (epoch, leader) = latest_leader(self.cluster())?;
        if !self.draws.one_in(2) {
            return None;
        }
        self.take(Step::Isolate(leader))?;
        self.write_at(leader);
        let mut others = NodeSet::first(self.cluster().count());
        loop {
            let is_ahead = |cluster: &Cluster<P>, id: NodeId| epoch_of(cluster, id) > Some(epoch);
            self.wait_for(PATIENCE, |cluster| others.iter().any(|id| is_ahead(cluster, id)))?;
            let candidate = others.iter().find(|id| is_ahead(self.cluster(), *id))?;
            self.take(Step::Isolate(candidate))?;
            others = others.without(candidate);
        }
    }

    /// Restarts the leader, sometimes with other nodes, and lets it or another node campaign at once. Returns the next
    /// leader, whose earlier messages may then arrive.
    fn restart(&mut self, old: NodeId) -> Option<NodeId> {
        let (epoch, _) = latest_leader(self.cluster())?;
        self.hold_last_messages(old);
        let is_power_cut = self.draws.one_in(3);
        for node in NodeId::all(self.cluster().count()).filter(|node| is_power_cut || *node == old) {
            self.take(Step::Crash(node));
            self.take(Step::Restart(node));
        }
        self.take(Step::Heal(Links::All))?;
        // A node that has missed the last election would repeat it.
        let cluster = &self.run.checked.cluster;
        let missed =
            NodeId::all(cluster.count()).filter(|node| epoch_of(cluster, *node).is_some_and(|own| own < epoch));
        let candidate = match self.draws.pick(missed) {
            Some(node) if !self.draws.one_in(3) => node,
            _ => old,
        };
        let new = self.elect(candidate, epoch)?;
        if !self.draws.one_in(3) {
            self.wait_up_to(MOMENT);
            self.release_from(new);
            self.wait_up_to(MOMENT);
        }
        Some(new)
    }

    /// Leaves the leader in a minority, and lets another node campaign. Returns the next leader.
    fn cut_off(&mut self, old: NodeId) -> Option<NodeId> {
        let (epoch, _) = latest_leader(self.cluster())?;
        let count = self.cluster().count();
        let mut minority = NodeSet::EMPTY.with(old);
        for _ in 0..self.draws.below(u64::from(count / 2).max(1)) {
            minority.insert(self.any_node());
        }
        let candidate = self.draws.pick(NodeSet::first(count).minus(minority).iter())?;
        if self.needs_clocks() && self.draws.one_in(2) {
            // No timer may fire early, so this is how a node gets to campaign while the others still trust the leader.
            self.take(Step::Isolate(candidate))?;
            self.wait_up_to(PATIENCE);
        }
        if self.needs_clocks() {
            self.hold_messages_to(old);
        }
        self.take(Step::Partition(vec![minority]))?;
        self.give_work(old);
        self.wait_up_to(MOMENT);
        let new = self.elect(candidate, epoch)?;
        if self.draws.one_in(2) {
            self.give_work(new);
            self.read_after_commit(old, new);
        }
        Some(new)
    }

    /// Once the new leader has committed something, asks the old one, which then gets all that was held for it.
    fn read_after_commit(&mut self, old: NodeId, new: NodeId) -> Option<()> {
        let committed = |cluster: &Cluster<P>, node: NodeId| cluster.states()[node.index()].as_ref().map(P::committed);
        self.wait_for(PATIENCE, |cluster| committed(cluster, new) > committed(cluster, old))?;
        self.read_at(old);
        self.release_to(old);
        // With a lease, the late answers could also count for reads that come after them.
        if self.needs_clocks() {
            self.read_at(old);
        }
        Some(())
    }

    /// Lets a node campaign, sometimes against a rival, and waits for a leader after this epoch.
    fn elect(&mut self, candidate: NodeId, epoch: u64) -> Option<NodeId> {
        if let Some(timer) = P::VOCABULARY.main_timer {
            self.fire(candidate, timer);
            if self.draws.one_in(4) {
                let rival = self.any_node();
                self.fire(rival, timer);
            }
        }
        let is_over = |cluster: &Cluster<P>| latest_leader(cluster).is_some_and(|(latest, _)| latest > epoch);
        if self.draws.one_in(2) {
            let mut last_to_act = candidate;
            while !is_over(self.cluster()) && !self.draws.one_in(RUSHED_STEPS) {
                let Some(next) = self.rush(last_to_act) else { break };
                last_to_act = next;
            }
        }
        self.wait_for(PATIENCE, is_over)?;
        self.leader()
    }

    /// Delivers a message of this node at once, or else finishes one of its writes, or else delivers any message.
    /// Returns the node that has acted. So one chain of events overtakes all others, which the schedule hardly ever
    /// lets it do.
    fn rush(&mut self, node: NodeId) -> Option<NodeId> {
        let links = &self.cluster().network().links;
        let ids = self.messages(|flight| {
            matches!(flight.id.to, Process::Node(_)) && !links.get(flight.id.from, flight.id.to).cut
        });
        let own = self.draws.pick(ids.iter().copied().filter(|id| id.from == node.into()));
        if own.is_none() && self.take(Step::Flush(node)).is_some() {
            return Some(node);
        }
        // This is drawn even if it is not needed. Skipping the draw would change the run of every known seed.
        let any = self.draws.pick(ids);
        let id = own.or(any)?;
        self.take(Step::Deliver(id))?;
        if let Process::Node(receiver) = id.to { Some(receiver) } else { None }
    }

    /// Gives a leader a write, a read, a change of members, or nothing.
    fn give_work(&mut self, leader: NodeId) -> Option<()> {
        match self.draws.below(4) {
            0 => self.read_at(leader),
            1 | 2 if self.is_on(Kind::Change) => self.change_members(leader),
            1 | 2 => self.write_at(leader),
            _ => None,
        }
    }
}

/// The epoch of a node that runs.
fn epoch_of<P: Protocol>(cluster: &Cluster<P>, node: NodeId) -> Option<u64> {
    cluster.states()[node.index()].as_ref().map(P::epoch)
}
