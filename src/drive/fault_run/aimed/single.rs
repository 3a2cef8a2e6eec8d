//! The aimed faults that take no time: they concern one message, timer, write, request, link or option, or the clocks.

use super::Fault;
use crate::kv::{Command, Read};
use crate::protocol::{Protocol, TimerName};
use crate::sim::{Drift, Links, MessageOp, Rule, Step};
use crate::types::{ClientId, NodeId, Span, Text};

/// How far clocks are off, in percent, if the protocol does not rely on them.
const SKEW: u32 = 20;

impl<P: Protocol> Fault<'_, P> {
    pub(super) fn disturb_message(&mut self) -> Option<()> {
        let id = self.any_message()?;
        let delay = MessageOp::Delay(Span::millis(1 + self.draws.below(400)));
        let op = self.draws.pick([MessageOp::Deliver, MessageOp::Drop, MessageOp::Duplicate, delay])?;
        self.take(op.step(id))
    }

    /// Lets a timer fire, a write finish or a client act before its time.
    pub(super) fn hurry(&mut self) -> Option<()> {
        let node = self.any_node();
        let client = self.any_client()?;
        match self.draws.below(4) {
            0 => self.take(Step::Flush(node)),
            1 => self.take(Step::Wake(client)),
            _ => {
                let timers = &self.run.checked.cluster.host(node).timers;
                let running = P::Timer::ALL.iter().filter(|timer| timers.get(timer.index()).is_some());
                let timer = self.draws.pick(running)?;
                self.fire(node, timer.name())
            }
        }
    }

    /// Fires a timer early, unless the protocol relies on clocks.
    pub(super) fn fire(&mut self, node: NodeId, timer: &'static str) -> Option<()> {
        if self.needs_clocks() { None } else { self.take(Step::Timeout(node, timer)) }
    }

    /// Crashes a node before or during a write, and restarts it at once.
    pub(super) fn crash_writer(&mut self) -> Option<()> {
        let cluster = &self.run.checked.cluster;
        let node = self.draws.pick(NodeId::all(cluster.count()).filter(|id| cluster.host(*id).disk.unflushed() > 0))?;
        let crash = if self.draws.one_in(2) { Step::Tear(node) } else { Step::Crash(node) };
        self.take(crash)?;
        self.take(Step::Restart(node))
    }

    pub(super) fn ask_any_node(&mut self) -> Option<()> {
        let node = self.any_node();
        if self.draws.one_in(2) { self.read_at(node) } else { self.write_at(node) }
    }

    /// Sends a node a `get`, in half of the cases with a way of its own to answer it. That is one of those that promise
    /// linearizability.
    pub(super) fn read_at(&mut self, node: NodeId) -> Option<()> {
        let ways = P::VOCABULARY.reads.iter().filter_map(|name| name.parse().ok());
        let ways = ways.filter(|read| !matches!(read, Read::Local | Read::Lease));
        let read = match self.draws.pick(ways) {
            Some(way) if self.draws.one_in(2) => Some(way),
            _ => None,
        };
        self.ask(node, Command::Get { key: self.key()? }, read)
    }

    pub(super) fn write_at(&mut self, node: NodeId) -> Option<()> {
        let value = format!("val_{}", self.draws.below(100)).into();
        self.ask(node, Command::Put { key: self.key()?, value }, None)
    }

    /// Lets an idle client send a request, which arrives at once.
    fn ask(&mut self, node: NodeId, command: Command, read: Option<Read>) -> Option<()> {
        let client = self.cluster().clients().iter().find(|client| client.pending.is_none())?.id;
        self.take(Step::Request { client, command, to: Some(node), read })?;
        let now = self.cluster().now();
        let request = self.messages(|flight| flight.sent == now && flight.id.from == client.into()).pop()?;
        self.take(Step::Deliver(request))
    }

    /// Stops or starts the random requests. Without them, logs stay equal for a while, and clients are free.
    pub(super) fn switch_traffic(&mut self) -> Option<()> {
        let is_on = !self.draws.one_in(3);
        if is_on == self.cluster().traffic() { None } else { self.take(Step::Traffic(is_on)) }
    }

    /// Cuts the link of a client, or lets one link between nodes lose many messages, or none again.
    pub(super) fn disturb_link(&mut self) -> Option<()> {
        let client = self.any_client()?.into();
        let node = self.any_node().into();
        let links = self.draws.links(self.cluster().count());
        let max_loss = self.draws.pick([0, 0, 60])?;
        let step = match self.draws.below(4) {
            0 => Step::Cut(Links::One(client, node)),
            1 => Step::Cut(Links::One(node, client)),
            _ => Step::Rule(links, Rule::Loss(self.draws.ratio(max_loss))),
        };
        self.take(step)
    }

    /// Changes an option of one node, as a rolling upgrade does. A lease relies on the options of the other nodes.
    pub(super) fn set_option_of_node(&mut self) -> Option<()> {
        let (name, value) = self.draws.pick(self.run.aimed.options.iter().copied())?;
        if self.needs_clocks() {
            return None;
        }
        let node = self.any_node();
        self.take(Step::SetOn(node, name.into(), value.into()))
    }

    /// Makes the leader's clock as slow as it may be, and all others as fast.
    pub(super) fn skew_clocks(&mut self) -> Option<()> {
        let leader = self.leader()?;
        let percent = P::drift_bound(self.cluster().config()).map_or(SKEW, |bound| bound.ppm() / 10_000);
        let percent = i32::try_from(percent).ok()?;
        for node in NodeId::all(self.cluster().count()) {
            let drift = Drift::percent(if node == leader { -percent } else { percent });
            if self.cluster().host(node).timers.drift != drift {
                self.take(Step::Drift(node, drift))?;
            }
        }
        Some(())
    }

    /// Whether the safety of the protocol relies on a bound for the drift of clocks, as it does with leases.
    pub(super) fn needs_clocks(&self) -> bool {
        P::drift_bound(self.cluster().config()).is_some()
    }

    fn any_client(&mut self) -> Option<ClientId> {
        self.draws.pick(self.run.checked.cluster.clients().iter().map(|client| client.id))
    }

    /// One of the keys of the random requests. Always the same, so that requests meet.
    fn key(&self) -> Option<Text> {
        self.cluster().setup().client.keys.first().cloned()
    }
}
