//! The steps that a user or a random fault takes: crashes, pauses, cut links, slow disks, requests, admin commands.

use std::sync::Arc;

use crate::protocol::{AdminCommand, Input, Protocol, Refusal, TimerName, refusal};
use crate::sim::clients::ClientContext;
use crate::sim::cluster::{Cluster, Host};
use crate::sim::execute::no_pending_write;
use crate::sim::{DiskOp, LossReason, QueuedRequest, SEED, SimEvent, Step, StepEvent};
use crate::types::{ClientId, MAX_NODES, MessageId, NodeId, Span, Time};

/// How much longer than the slowest round trip `spread` makes the gap between two timers.
const SPREAD_MARGIN: Span = Span::millis(10);

impl<P: Protocol> Cluster<P> {
    /// Carries out any step that does not happen by itself.
    pub(super) fn apply_admin(&mut self, step: &Step) -> Result<(), Refusal> {
        match step {
            Step::Crash(node) => self.crash(*node),
            Step::Tear(node) => self.crash_during_write(*node),
            Step::Start(node) => self.add_node(*node),
            Step::AdminCommand(node, command) => self.send_admin_command(*node, *command),
            Step::Set(name, seed) if &**name == SEED => self.set_seed(step, seed),
            Step::Set(name, value) => self.set_option(step, None, name, value),
            Step::SetOn(node, name, value) => self.set_option(step, Some(*node), name, value),
            Step::ChangeDisk(node, op) => self.change_disk(*node, *op),
            Step::Restart(node) => self.restart(*node),
            Step::Pause(node) => self.pause(*node),
            Step::Resume(node) => self.resume(*node),
            Step::ResumeAll => self.resume_all(),
            Step::Duplicate(id) => self.duplicate(*id),
            Step::Delay(id, span) => self.delay(*id, *span),
            Step::Request { client, command, to, read } => {
                self.queue_request(*client, QueuedRequest { command: command.clone(), to: *to, read: *read })
            }
            _ => {
                self.change_environment(step)?;
                self.emit(SimEvent::EnvironmentChanged(step.clone()));
                Ok(())
            }
        }
    }

    /// Changes links, clocks, disk speed, client traffic, or the timers of all nodes.
    fn change_environment(&mut self, step: &Step) -> Result<(), Refusal> {
        match step {
            Step::Cut(links) => self.network.links.cut(*links)?,
            Step::Heal(links) => self.network.links.heal(*links)?,
            Step::Rule(links, rule) => self.network.links.set_rule(*links, *rule)?,
            Step::Isolate(node) => {
                self.check_node(*node)?;
                self.network.links.isolate(*node);
            }
            Step::Partition(groups) => {
                for node in groups.iter().flat_map(|group| group.iter()) {
                    self.check_node(node)?;
                }
                // All nodes that are in no group get `None`, so together they form one more group.
                let group_of = |node: NodeId| groups.iter().position(|group| group.contains(node));
                self.network.links.partition(&|from, to| group_of(from) != group_of(to));
            }
            Step::Drift(node, drift) => {
                self.check_node(*node)?;
                self.hosts[node.index()].timers.drift = *drift;
            }
            Step::Disk(Some(node), flush_time) => {
                self.check_node(*node)?;
                self.hosts[node.index()].disk.flush_time = *flush_time;
            }
            Step::Disk(None, flush_time) => {
                for host in &mut self.hosts {
                    host.disk.flush_time = *flush_time;
                }
            }
            Step::Traffic(on) => {
                for client in &mut self.clients {
                    client.traffic = *on;
                    client.plan_random_request(self.now);
                }
            }
            Step::Align => self.space_main_timers(Span::ZERO)?,
            Step::Spread => {
                // A bit more than a round trip, so that the first node wins its election before the next timer fires.
                let round_trip = self.network.links.ordinary.latency.max.0.saturating_mul(2);
                self.space_main_timers(Span(round_trip.saturating_add(SPREAD_MARGIN.0)))?;
            }
            other => unreachable!("`{other}` does not change the environment"),
        }
        Ok(())
    }

    fn crash(&mut self, node: NodeId) -> Result<(), Refusal> {
        self.check_node(node)?;
        if self.states[node.index()].is_none() {
            return Err(refusal!("already-down"(node), "{node} is down already"));
        }
        self.states[node.index()] = None;
        self.stop_host(node);
        Ok(())
    }

    /// Stops the machine of a node that has lost its state.
    pub(super) fn stop_host(&mut self, node: NodeId) {
        self.changed.insert(node);
        let host = &mut self.hosts[node.index()];
        host.timers.disarm_all();
        host.paused = false;
        let lost = host.disk.crash();
        // Messages that a paused node has not read yet were in memory only.
        let held = std::mem::take(&mut host.held);
        self.emit(SimEvent::Crashed(node, lost));
        self.events.extend(held.into_iter().map(|flight| StepEvent::Lost(flight, LossReason::Down)));
    }

    /// Crashes a node so that only a part of its oldest unflushed write reaches the disk.
    fn crash_during_write(&mut self, node: NodeId) -> Result<(), Refusal> {
        self.check_running(node)?;
        let host = &mut self.hosts[node.index()];
        let lost = host.disk.tear(self.rng, node).ok_or_else(|| no_pending_write(node))?;
        host.timers.disarm_all();
        self.states[node.index()] = None;
        self.changed.insert(node);
        self.emit(SimEvent::Torn(node, lost));
        Ok(())
    }

    /// Wipes, backs up or restores the disk of a node. Only a backup is possible while the node runs.
    fn change_disk(&mut self, node: NodeId, op: DiskOp) -> Result<(), Refusal> {
        self.check_node(node)?;
        if op != DiskOp::Backup && self.states[node.index()].is_some() {
            return Err(refusal!("node-running"(node), "{node} runs: expected a node that is down"));
        }
        let disk = &mut self.hosts[node.index()].disk;
        let backup_time = match op {
            DiskOp::Wipe => {
                disk.wipe();
                Time::START
            }
            DiskOp::Backup => {
                disk.back_up(self.now);
                self.now
            }
            DiskOp::Restore => disk
                .restore_backup()
                .ok_or_else(|| refusal!("no-backup"(node), "{node} has no backup: expected `backup {node}` before"))?,
        };
        self.changed.insert(node);
        self.emit(SimEvent::DiskChanged(node, op, backup_time));
        Ok(())
    }

    /// Starts a new node, which must have the next free ID. That does not make it a member: the protocol decides that.
    fn add_node(&mut self, node: NodeId) -> Result<(), Refusal> {
        let next = NodeId(self.count() + 1);
        if !P::VOCABULARY.can_add_nodes {
            return Err(refusal!("fixed-members"(), "{} takes no new nodes", P::VOCABULARY.title));
        }
        if self.check_node(node).is_ok() {
            return Err(refusal!("node-exists"(node, next), "{node} is there already: expected {next}"));
        }
        let is_full = next.0 > MAX_NODES;
        if is_full || node != next {
            let expected = if is_full { "no more".to_string() } else { next.to_string() };
            return Err(refusal!("not-next-node"(node), "{node} cannot be the next node: expected {}", expected));
        }
        self.network.links.add_node();
        self.hosts.push(Host::new(node, &self.setup));
        self.states.push(None);
        let mut context = ClientContext::clone(&self.client_context);
        context.endpoints.push(node);
        self.set_client_context(context);
        self.emit(SimEvent::Started(node));
        self.start_node(node);
        Ok(())
    }

    /// Replaces the context that the cluster and all its clients share.
    pub(super) fn set_client_context(&mut self, context: ClientContext) {
        self.client_context = Arc::new(context);
        for client in &mut self.clients {
            client.set_context(self.client_context.clone());
        }
    }

    /// Hands a command to a running node, unless the protocol refuses it in the present state of that node.
    fn send_admin_command(&mut self, node: NodeId, command: AdminCommand) -> Result<(), Refusal> {
        self.check_running(node)?;
        for named in command.names().iter() {
            self.check_node(named)?;
        }
        if let Some(state) = &self.states[node.index()] {
            state.check_admin_command_with_kind(self.config_of(node), command)?;
        }
        self.emit(SimEvent::AdminCommand(node, command));
        self.handle(node, Input::AdminCommand(command));
        Ok(())
    }

    fn restart(&mut self, node: NodeId) -> Result<(), Refusal> {
        self.check_node(node)?;
        if self.states[node.index()].is_some() {
            return Err(refusal!("already-running"(node), "{node} runs already: expected a node that is down"));
        }
        self.emit(SimEvent::Restarted(node));
        self.start_node(node);
        Ok(())
    }

    fn pause(&mut self, node: NodeId) -> Result<(), Refusal> {
        self.check_running(node)?;
        self.hosts[node.index()].paused = true;
        self.emit(SimEvent::Paused(node));
        Ok(())
    }

    /// Resumes a paused node. The schedule then delivers the messages that arrived in the meantime.
    fn resume(&mut self, node: NodeId) -> Result<(), Refusal> {
        self.check_node(node)?;
        if !self.hosts[node.index()].paused {
            return Err(refusal!("not-paused"(node), "{node} is not paused"));
        }
        self.hosts[node.index()].paused = false;
        self.emit(SimEvent::Resumed(node));
        Ok(())
    }

    /// Restarts all nodes that are down, and resumes all that are paused.
    fn resume_all(&mut self) -> Result<(), Refusal> {
        let stopped: Vec<NodeId> = NodeId::all(self.count())
            .filter(|id| self.states[id.index()].is_none() || self.hosts[id.index()].paused)
            .collect();
        if stopped.is_empty() {
            return Err(refusal!("all-running"(), "no node is down or paused"));
        }
        for node in stopped {
            if self.states[node.index()].is_none() {
                self.restart(node)?;
            } else {
                self.resume(node)?;
            }
        }
        Ok(())
    }

    fn duplicate(&mut self, id: MessageId) -> Result<(), Refusal> {
        self.check_not_held(id)?;
        let held = self.hosts.iter().flat_map(|host| &host.held).map(|flight| flight.id);
        let copy = self.network.duplicate(id, held)?;
        self.emit(SimEvent::Duplicated { copy, forced: true });
        Ok(())
    }

    /// Postpones the arrival of a message. If the network was going to lose it, it now arrives after all, unless its
    /// link is cut at that time.
    fn delay(&mut self, id: MessageId, span: Span) -> Result<(), Refusal> {
        self.check_not_held(id)?;
        // The messages are sorted by time, so it has to be taken out and inserted again.
        let mut flight = self.network.take(id)?;
        flight.arrives = flight.arrives + span;
        flight.lost = None;
        self.network.insert(flight);
        self.emit(SimEvent::Delayed(id, span));
        Ok(())
    }

    /// Gives a client a request. The client sends it now, or after its running request.
    fn queue_request(&mut self, client: ClientId, request: QueuedRequest) -> Result<(), Refusal> {
        if let Some(read) = request.read
            && P::VOCABULARY.reads.is_empty()
        {
            return Err(refusal!("unsupported-read"(read), "{} has no reads by {read}", P::VOCABULARY.title));
        }
        if let Some(node) = request.to
            && !self.client_endpoints().contains(&node)
        {
            let endpoints: Vec<String> = self.client_endpoints().iter().map(NodeId::to_string).collect();
            return Err(refusal!(
                "not-an-endpoint"(node),
                "{node} takes no requests: expected {}",
                endpoints.join(", ")
            ));
        }
        self.network.links.check_client(client)?;
        self.clients[client.index()].queue.push_back(request);
        if self.clients[client.index()].pending.is_none() {
            self.wake_client(client);
        }
        Ok(())
    }

    /// Reschedules the running main timers so that they fire `gap` apart, in their present order. The first keeps its
    /// time, unless it is overdue. Paused nodes are left alone.
    fn space_main_timers(&mut self, gap: Span) -> Result<(), Refusal> {
        let name = P::VOCABULARY.main_timer.unwrap_or_default();
        let Some(main) = P::Timer::find(name) else {
            return Err(refusal!("no-main-timer"(), "this protocol has no such timers"));
        };
        let mut running: Vec<(Time, NodeId)> = Vec::new();
        for (node, host) in NodeId::all(self.count()).zip(&self.hosts) {
            if !host.paused
                && let Some(timer) = host.timers.get(main)
            {
                running.push((timer.due, node));
            }
        }
        let Some(first_due) = running.iter().map(|(due, _)| *due).min() else {
            return Err(refusal!("no-timer-running"(timer = name), "no {timer} timer is running"));
        };
        let start = first_due.max(self.now);
        for &(due, node) in &running {
            // Of two timers with the same time, that of the lower node comes first.
            let earlier_timers = running.iter().filter(|other| **other < (due, node)).count() as u64;
            self.hosts[node.index()].timers.set_due(main, start + Span(gap.0.saturating_mul(earlier_timers)));
        }
        Ok(())
    }

    /// Fails if the cluster has no such node.
    pub(super) fn check_node(&self, node: NodeId) -> Result<(), Refusal> {
        self.network.links.check_node(node)
    }
}
