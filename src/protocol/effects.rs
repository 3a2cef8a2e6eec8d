//! The effects of one input: what a node wants done, in order.

use super::{Breach, Durable, Protocol, Remark};
use crate::kv::{Outcome, Request};
use crate::types::{ClientId, NodeId, Spread};

/// Something that a node wants done. Nodes create effects with the methods of [`Effects`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Effect<P: Protocol> {
    /// Write this to disk.
    Persist(<P::Durable as Durable>::Write),
    /// Send this message to another node.
    Send {
        /// The receiver. Never the node itself.
        to: NodeId,
        /// The message.
        message: P::Message,
        /// The write that must be on disk first.
        after: After,
    },
    /// Start a timer, or restart it if it is running.
    Arm {
        /// The timer.
        timer: P::Timer,
        /// The simulation draws the duration from this range. It passes on the node's own clock, which may drift.
        within: Spread,
    },
    /// Stop a timer. Does nothing if it is not running.
    Disarm(P::Timer),
    /// Answer a client.
    Reply {
        /// The client.
        client: ClientId,
        /// The number of the client's request.
        seq: u64,
        /// The answer.
        answer: Answer,
        /// The write that must be on disk first.
        after: After,
    },
    /// Report an event to observers. This never affects the cluster.
    Note(P::Note),
}

/// Which of a node's writes must be on disk before a message leaves the node.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum After {
    /// All writes that the node has begun so far.
    Everything,
    /// The write with this number, and those before it. Numbers count the node's writes since it started, from 1. 0
    /// means that the message need not wait.
    Write(u64),
}

/// A node's answer to a client.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
pub enum Answer {
    /// The command was committed and applied, with this outcome.
    Done(Outcome),
    /// This node is not the leader. It names the leader if it knows one.
    Redirect(Option<NodeId>),
    /// The leader is overloaded. The client should try again later.
    Busy,
    /// The client's session has expired, so the cluster no longer knows whether it applied the request.
    Expired,
    /// The node gave up on the request. It may still be applied later.
    Failed,
}

/// The effects of one input, in order.
#[derive(Clone, Debug)]
pub struct Effects<P: Protocol> {
    list: Vec<Effect<P>>,
    keep_notes: bool,
    /// For each rule that has fired: its number, how many values follow, and the values.
    rules: Vec<u64>,
    keep_rules: bool,
    /// The first breach of the step that is under way.
    breach: Option<Breach>,
    /// That of the step before.
    last_breach: Option<Breach>,
    /// The last remark of the step that is under way.
    remark: Option<Box<Remark>>,
    /// That of the step before.
    last_remark: Option<Box<Remark>>,
}

impl<P: Protocol> Default for Effects<P> {
    fn default() -> Self {
        Effects {
            list: Vec::new(),
            keep_notes: true,
            rules: Vec::new(),
            keep_rules: false,
            breach: None,
            last_breach: None,
            remark: None,
            last_remark: None,
        }
    }
}

impl<P: Protocol> Effects<P> {
    /// An empty list that ignores notes, for a caller that only drives nodes.
    pub(crate) fn without_notes() -> Self {
        Effects { keep_notes: false, ..Effects::default() }
    }

    /// Writes to disk. [`Input::Flushed`](super::Input::Flushed) reports when the write is safe.
    pub fn persist(&mut self, write: <P::Durable as Durable>::Write) {
        self.list.push(Effect::Persist(write));
    }

    /// Sends a message as soon as all earlier writes are on disk.
    pub fn send(&mut self, to: NodeId, message: P::Message) {
        self.send_after(to, message, After::Everything);
    }

    /// Sends a message as soon as the given write is on disk.
    pub fn send_after(&mut self, to: NodeId, message: P::Message, after: After) {
        self.list.push(Effect::Send { to, message, after });
    }

    /// Starts a timer, or restarts it. It fires after a random duration in `within`.
    pub fn arm(&mut self, timer: P::Timer, within: Spread) {
        self.list.push(Effect::Arm { timer, within });
    }

    /// Stops a timer.
    pub fn disarm(&mut self, timer: P::Timer) {
        self.list.push(Effect::Disarm(timer));
    }

    /// Answers a request as soon as all earlier writes are on disk. Does nothing if no client sent the request.
    pub fn reply(&mut self, request: &Request, answer: Answer) {
        self.reply_after(request, answer, After::Everything);
    }

    /// Answers a request as soon as the given write is on disk.
    pub fn reply_after(&mut self, request: &Request, answer: Answer, after: After) {
        if let Some((client, seq)) = request.origin {
            self.list.push(Effect::Reply { client, seq, answer, after });
        }
    }

    /// Reports an event to observers.
    pub fn note(&mut self, note: P::Note) {
        self.note_with(|| note);
    }

    /// Reports an event that is expensive to create. `note` runs only if notes are kept.
    pub(crate) fn note_with(&mut self, note: impl FnOnce() -> P::Note) {
        if self.keep_notes {
            self.list.push(Effect::Note(note()));
        }
    }

    /// Whether somebody wants to know which rules fire. Searches do not, and so do not pay for it.
    pub(crate) fn keeps_rules(&self) -> bool {
        self.keep_rules
    }

    /// Reports that a rule of the protocol has fired.
    pub(crate) fn rule(&mut self, number: u8, values: &[u64]) {
        self.rules.extend_from_slice(&[number.into(), values.len() as u64]);
        self.rules.extend_from_slice(values);
    }

    /// Reports that an injected bug has made the node act against its protocol. Only the first report of a step
    /// counts, because the later ones follow from it.
    pub(crate) fn breach(&mut self, breach: Breach) {
        if self.keep_rules {
            self.breach.get_or_insert(breach);
        }
    }

    /// The breach between the last two calls of [`Effects::take_rules`].
    pub(crate) fn last_breach(&self) -> Option<Breach> {
        self.last_breach
    }

    /// Adds to the sentence of an event, and replaces an earlier remark of this step. `remark` runs only if somebody
    /// observes the run.
    pub(crate) fn remark(&mut self, remark: impl FnOnce() -> Option<Remark>) {
        if self.keep_rules
            && let Some(remark) = remark()
        {
            self.remark = Some(Box::new(remark));
        }
    }

    /// The remark between the last two calls of [`Effects::take_rules`].
    pub(crate) fn last_remark(&self) -> Option<&Remark> {
        self.last_remark.as_deref()
    }

    /// Ends a step: replaces `rules` with those since the last call. Rules, breaches and remarks are kept from the
    /// first call on.
    pub(crate) fn take_rules(&mut self, rules: &mut Vec<u64>) {
        rules.clear();
        std::mem::swap(&mut self.rules, rules);
        self.last_breach = self.breach.take();
        self.last_remark = self.remark.take();
        self.keep_rules = true;
    }

    /// Calls a protocol that is a part of this one, and appends its effects. See [`crate::node::HasMember`].
    pub fn embed<Inner: Protocol, T>(&mut self, call: impl FnOnce(&mut Effects<Inner>) -> T) -> T
    where
        P::Message: From<Inner::Message>,
        P::Timer: From<Inner::Timer>,
        P::Note: From<Inner::Note>,
        <P::Durable as Durable>::Write: From<<Inner::Durable as Durable>::Write>,
    {
        let mut inner = Effects { keep_notes: self.keep_notes, ..Effects::default() };
        let result = call(&mut inner);
        self.list.extend(inner.drain().map(|effect| match effect {
            Effect::Persist(write) => Effect::Persist(write.into()),
            Effect::Send { to, message, after } => Effect::Send { to, message: message.into(), after },
            Effect::Arm { timer, within } => Effect::Arm { timer: timer.into(), within },
            Effect::Disarm(timer) => Effect::Disarm(timer.into()),
            Effect::Reply { client, seq, answer, after } => Effect::Reply { client, seq, answer, after },
            Effect::Note(note) => Effect::Note(note.into()),
        }));
        result
    }

    /// Removes and returns all effects, in order. Keeps the allocated memory.
    pub fn drain(&mut self) -> impl Iterator<Item = Effect<P>> {
        self.list.drain(..)
    }

    /// The effects so far.
    pub(crate) fn as_slice(&self) -> &[Effect<P>] {
        &self.list
    }
}
