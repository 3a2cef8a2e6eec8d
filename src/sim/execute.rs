//! The steps that happen by themselves as time passes: messages arrive or are lost, timers fire, disks flush, clients
//! act.
//!
//! In most of these steps one node handles one input. Its effects are then applied in order.

use std::hash::Hash;

use crate::panics;
use crate::protocol::{After, Answer, Durable, Effect, Effects, Input, Protocol, Refusal, TimerName, refusal};
use crate::sim::clients::ClientAction;
use crate::sim::cluster::Buffers;
use crate::sim::network::SentMessage;
use crate::sim::{ClientState, Cluster, Flight, LossReason, Payload, SimEvent, Step, StepEvent, schedule};
use crate::types::{ClientId, MessageId, NodeId, Process, Time};

/// Calls the code of a node. If the protocol has [`Protocol::CATCH_PANICS`], a panic becomes an error with its message.
#[inline(always)]
fn call_node<P: Protocol, T>(call: impl FnOnce() -> T) -> Result<T, String> {
    if P::CATCH_PANICS { panics::catch(call) } else { Ok(call()) }
}

pub(super) fn no_pending_write(node: NodeId) -> Refusal {
    refusal!("no-pending-write"(node), "{node} has nothing on its way to its disk")
}

impl<P: Protocol> Cluster<P> {
    /// Carries out a step. Each kind of step must check all reasons to refuse it before it changes anything.
    pub(super) fn execute(&mut self, step: &Step) -> Result<(), Refusal> {
        match step {
            Step::Until(time) => self.wait_until(*time),
            Step::Deliver(id) => self.deliver(*id),
            Step::Drop(id) => self.drop_message(*id),
            Step::Timeout(node, timer) => self.fire_timer(*node, timer),
            Step::Flush(node) => self.flush(*node),
            Step::Wake(client) => self.wake(*client),
            _ => self.apply_admin(step),
        }
    }

    /// Advances the time, but neither backward nor past a step that is due.
    fn wait_until(&mut self, time: Time) -> Result<(), Refusal> {
        if time < self.now {
            return Err(refusal!(
                "time-passed"(now = self.now, time),
                "it is {now} already: expected a later time than {time}"
            ));
        }
        if let Some((due, step)) = schedule::next(self)
            && due < time
        {
            return Err(refusal!(
                "step-due"(step = step.to_string(), due, time),
                "`{step}` is due at {due}, before {time}"
            ));
        }
        self.now = time;
        Ok(())
    }

    /// Finds a message that has arrived at a paused node. Returns the node and the index in
    /// [`Host::held`](super::Host::held).
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    fn find_held(&self, id: MessageId) -> Option<(NodeId, usize)> {
        let Process::Node(node) = id.to else { return None };
        let held = &self.hosts.get(node.index())?.held;
        if held.is_empty() {
            return None;
        }
        // Most steps are about the next message in flight. Ruling that out first saves a search among thousands.
        if self.network.next().is_some_and(|next| next.id == id) {
            return None;
        }
        let index = held.iter().position(|flight| flight.id == id)?;
        Some((node, index))
    }

    /// Removes a message that is in flight or has arrived at a paused node.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    fn take_message(&mut self, id: MessageId) -> Result<Flight<P::Message>, Refusal> {
        match self.find_held(id) {
            Some((node, index)) => Ok(self.hosts[node.index()].held.remove(index).expect("it was just found")),
            None => self.network.take(id),
        }
    }

    /// Fails if a message has already arrived at a paused node.
    pub(super) fn check_not_held(&self, id: MessageId) -> Result<(), Refusal> {
        match self.find_held(id) {
            Some((node, _)) => {
                Err(refusal!("already-arrived"(id, node), "{id} has arrived, and waits for {node} to go on"))
            }
            None => Ok(()),
        }
    }

    /// Lets a message arrive. A node that is down loses it, and a paused node holds it until it resumes.
    fn deliver(&mut self, id: MessageId) -> Result<(), Refusal> {
        // The ID may come from a user, so its receiver need not exist.
        let is_receiver_paused = match id.to {
            Process::Node(node) => self.hosts.get(node.index()).is_some_and(|host| host.paused),
            Process::Client(_) => false,
        };
        if is_receiver_paused {
            // A held message can be delivered a second time, to be read, but only once its node has resumed.
            self.check_not_held(id)?;
        }
        let flight = self.take_message(id)?;
        if let Process::Node(node) = id.to {
            if self.states[node.index()].is_none() {
                self.events.push(StepEvent::Lost(flight, LossReason::Down));
                return Ok(());
            }
            if self.hosts[node.index()].paused {
                self.emit(SimEvent::Held(id));
                self.hosts[node.index()].held.push_back(flight);
                return Ok(());
            }
        }
        if self.reports_messages {
            self.events.push(StepEvent::Delivered(flight.clone()));
        }
        match (flight.payload, id.from, id.to) {
            (Payload::Protocol(message), Process::Node(from), Process::Node(to)) => {
                self.handle(to, Input::Deliver { from, message });
            }
            (Payload::Request(request), _, Process::Node(to)) => self.handle(to, Input::Request(request)),
            (Payload::Answer(seq, answer), Process::Node(from), Process::Client(to)) => {
                self.answer_client(to, from, seq, &answer);
            }
            (_, from, to) => unreachable!("{from} never sends such a message to {to}"),
        }
        Ok(())
    }

    /// Loses a message. Both the schedule and users drop messages, so the reason has to be worked out here.
    fn drop_message(&mut self, id: MessageId) -> Result<(), Refusal> {
        let was_held = self.find_held(id).is_some();
        let flight = self.take_message(id)?;
        // A held message has crossed its link already, so a cut cannot be what loses it.
        let is_cut = !was_held && self.network.links.is_cut(id.from, id.to);
        let reason = match flight.lost {
            Some((time, reason)) if time <= self.now => reason,
            _ if is_cut => LossReason::Cut,
            _ => LossReason::Manual,
        };
        self.events.push(StepEvent::Lost(flight, reason));
        Ok(())
    }

    /// Fires a running timer, even if it is not due yet.
    fn fire_timer(&mut self, node: NodeId, name: &'static str) -> Result<(), Refusal> {
        self.check_running(node)?;
        let not_running = || refusal!("timer-not-running"(node, timer = name), "{node} has no {timer} timer running");
        let index = P::Timer::find(name).ok_or_else(not_running)?;
        let running = self.hosts[node.index()].timers.disarm(index).ok_or_else(not_running)?;
        let is_early = running.due > self.now;
        // `handle` reports only how the node reacts. This event is how traces, the diagram and the explanations learn
        // that a timeout was the cause. The simulation itself does not depend on it.
        self.emit(SimEvent::TimerFired { node, timer: name, forced: is_early });
        self.handle(node, Input::Timeout(P::Timer::ALL[index]));
        Ok(())
    }

    /// Completes the oldest unflushed write of a node, sends the messages that waited for it, and tells the node.
    fn flush(&mut self, node: NodeId) -> Result<(), Refusal> {
        self.check_running(node)?;
        let receipt = self.hosts[node.index()].disk.flush().ok_or_else(|| no_pending_write(node))?;
        self.emit(SimEvent::Flushed(node));
        while let Some((to, payload)) = self.hosts[node.index()].disk.release() {
            self.send(node.into(), to, payload);
        }
        self.handle(node, Input::Flushed(receipt));
        Ok(())
    }

    /// Fails if the cluster has no such node, or if the node is down or paused.
    pub(super) fn check_running(&self, node: NodeId) -> Result<(), Refusal> {
        self.check_node(node)?;
        if self.states[node.index()].is_none() {
            return Err(refusal!("node-down"(node), "{node} is down: expected a node that runs"));
        }
        if self.hosts[node.index()].paused {
            return Err(refusal!("node-paused"(node), "{node} is paused: expected a node that runs"));
        }
        Ok(())
    }

    /// Starts a node from its disk.
    pub(super) fn start_node(&mut self, id: NodeId) {
        let mut buffers = self.buffers.take().unwrap_or_default();
        self.changed.insert(id);
        let host = &mut self.hosts[id.index()];
        host.disk.start_node();
        let config = host.own_config.as_ref().unwrap_or(&self.config);
        match call_node::<P, _>(|| P::from_disk(id, config, host.disk.durable(), &mut buffers.effects)) {
            Ok(state) => {
                self.states[id.index()] = Some(state);
                self.apply_effects(id, buffers);
            }
            Err(text) => self.crash_after_panic(id, text),
        }
    }

    /// The state with which a node would start from its disk. None if it would panic.
    pub fn state_after_restart(&self, id: NodeId) -> Option<P> {
        let durable = self.host(id).disk.durable();
        call_node::<P, _>(|| P::from_disk(id, self.config_of(id), durable, &mut Effects::default())).ok()
    }

    /// A panic ends the process of a node. The effects of its last input are lost.
    fn crash_after_panic(&mut self, id: NodeId, text: String) {
        panics::discard(self.states[id.index()].take());
        self.emit(SimEvent::Panicked(id, text));
        self.stop_host(id);
    }

    /// Lets a node handle an input, and applies the effects. Does nothing if the node is down.
    pub(super) fn handle(&mut self, id: NodeId, input: Input<P>) {
        let mut buffers = self.buffers.take().unwrap_or_default();
        let Some(state) = &mut self.states[id.index()] else { return };
        self.changed.insert(id);
        let config = self.hosts[id.index()].own_config.as_ref().unwrap_or(&self.config);
        match call_node::<P, _>(|| state.handle(config, input, &mut buffers.effects)) {
            Ok(()) => self.apply_effects(id, buffers),
            Err(text) => self.crash_after_panic(id, text),
        }
    }

    /// Applies the effects of a node in order, and then keeps the empty `buffers` for the next input.
    ///
    /// A write that is flushed at once gets no step of its own. The node handles its receipt here, which can cause
    /// further effects, so this repeats until there are none.
    fn apply_effects(&mut self, id: NodeId, mut buffers: Box<Buffers<P>>) {
        let Buffers { effects, receipts } = &mut *buffers;
        loop {
            for effect in effects.drain() {
                self.apply_effect(id, effect, receipts);
            }
            if receipts.is_empty() {
                break;
            }
            let Some(state) = &mut self.states[id.index()] else { break };
            let config = self.hosts[id.index()].own_config.as_ref().unwrap_or(&self.config);
            for receipt in receipts.drain(..) {
                if let Err(text) = call_node::<P, _>(|| state.handle(config, Input::Flushed(receipt), effects)) {
                    self.crash_after_panic(id, text);
                    return;
                }
            }
        }
        self.buffers = Some(buffers);
    }

    /// Applies one effect of a node. If that is a write which is flushed at once, adds its receipt to `receipts`.
    #[inline(always)]
    fn apply_effect(&mut self, id: NodeId, effect: Effect<P>, receipts: &mut Vec<<P::Durable as Durable>::Receipt>) {
        let host = &mut self.hosts[id.index()];
        match effect {
            Effect::Persist(write) => {
                if self.recorded {
                    self.events.push(StepEvent::Persisted(id, write.clone()));
                }
                if let Some(receipt) = host.disk.write(self.rng, id, write, self.now) {
                    receipts.push(receipt);
                }
            }
            Effect::Arm { timer, within } => host.timers.arm(self.rng, id, timer.index(), within, self.now),
            Effect::Disarm(timer) => {
                host.timers.disarm(timer.index());
            }
            Effect::Note(note) => {
                self.summary.noted.insert(id);
                self.events.push(StepEvent::Noted(id, note));
            }
            Effect::Send { to, message, after } => {
                debug_assert_ne!(to, id, "a node never sends to itself");
                // A node may believe in a member that does not exist.
                if usize::from(to.0) > self.states.len() {
                    return;
                }
                if self.recorded {
                    self.events.push(StepEvent::Outgoing { from: id, to, message: message.clone() });
                }
                self.send_after(id, to.into(), Payload::Protocol(message), after);
            }
            Effect::Reply { client, seq, answer, after } => {
                self.send_after(id, client.into(), Payload::Answer(seq, answer), after);
            }
        }
    }

    /// Sends a message now if the writes that it depends on are flushed. Otherwise it waits in the outbox of the disk.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    fn send_after(&mut self, from: NodeId, to: Process, payload: Payload<P::Message>, after: After) {
        if let Some(ready) = self.hosts[from.index()].disk.hold(to, payload, after) {
            self.send(from.into(), to, ready);
        }
    }

    /// Adds an event to the current step.
    pub(super) fn emit(&mut self, event: SimEvent) {
        match &event {
            SimEvent::RequestSent { .. } => self.summary.requested = true,
            SimEvent::RequestAnswered(..) => self.summary.answered = true,
            _ => {}
        }
        self.events.push(StepEvent::Sim(event));
    }

    /// Sends a message over the network, and adds its content to the hash of the run.
    fn send(&mut self, from: Process, to: Process, payload: Payload<P::Message>) {
        if let Payload::Protocol(message) = &payload {
            std::mem::discriminant(&payload).hash(&mut self.trace);
            P::hash_message(&self.config, message, &mut self.trace);
        } else {
            payload.hash(&mut self.trace);
        }
        let SentMessage { id, slot, copy } = self.network.send(self.rng, self.now, from, to, payload);
        if let Process::Node(node) = from {
            let is_first_of_step = self.summary.sent.is_empty();
            if is_first_of_step {
                self.sent.clear();
            }
            self.summary.sent.insert(node);
            self.sent.push((id, slot));
        }
        if self.reports_messages {
            self.emit(SimEvent::Sent(id));
        }
        if let Some(copy) = copy {
            self.emit(SimEvent::Duplicated { copy, forced: false });
        }
    }

    /// Ends the wait of a client. If it was waiting for an answer, its attempt has timed out.
    fn wake(&mut self, id: ClientId) -> Result<(), Refusal> {
        self.network.links.check_client(id)?;
        if self.clients[id.index()].due().is_none() {
            return Err(refusal!(
                "client-idle"(client = id),
                "{client} waits for nothing: expected a client with something to do"
            ));
        }
        if let ClientState::Waiting { to, .. } = self.clients[id.index()].state {
            self.emit(SimEvent::RequestTimedOut(id, to));
        }
        self.wake_client(id);
        Ok(())
    }

    /// Lets a client start its next request or retry the running one.
    pub(super) fn wake_client(&mut self, id: ClientId) {
        let action = self.clients[id.index()].wake(self.now);
        self.send_request(id, action);
    }

    /// Hands an answer to a client. A late answer to an earlier request causes no event.
    fn answer_client(&mut self, id: ClientId, from: NodeId, seq: u64, answer: &Answer) {
        if let Some(pending) = &self.clients[id.index()].pending
            && pending.seq == seq
        {
            self.emit(SimEvent::RequestAnswered(id, pending.request.clone(), from, answer.clone()));
        }
        let action = self.clients[id.index()].handle_answer(from, seq, answer, self.now);
        self.send_request(id, action);
    }

    /// Sends a client's running request, if that is what the client wants to do.
    fn send_request(&mut self, id: ClientId, action: ClientAction) {
        let ClientAction::Send(to) = action else { return };
        let Some(pending) = &self.clients[id.index()].pending else { return };
        let request = pending.request.clone();
        let attempt = pending.attempts;
        self.emit(SimEvent::RequestSent { client: id, to, request: request.clone(), attempt });
        self.send(id.into(), to.into(), Payload::Request(request));
    }
}
