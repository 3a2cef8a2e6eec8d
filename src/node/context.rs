//! What a [`Node`] can do.

use std::ops::Range;
use std::sync::Arc;

use super::{Envelope, Member, Node};
use crate::kv::{Outcome, Request, error_kind, outcome_text};
use crate::protocol::view::{
    ANY_MESSAGE, AppliedRequest, DescribeMessage, DescribeNote, Description, EventText, Landmark, Weight,
};
use crate::protocol::{Answer, Effects, Reaction, Remark, Sentence, TimerName, node_id, note_that, reason, sentence};
use crate::types::{NodeId, Spread};

/// What a server knows of its cluster, and what it can do. All of it happens in order, after the function has returned.
pub struct Context<N: Node> {
    pub(super) id: NodeId,
    pub(super) count: u8,
    pub(super) effects: Effects<Member<N>>,
    /// What was saved in this call.
    pub(super) saves: Vec<N::Disk>,
}

impl<N: Node> Context<N> {
    /// This server.
    pub fn id(&self) -> NodeId {
        self.id
    }

    /// All servers, also this one.
    pub fn all(&self) -> impl DoubleEndedIterator<Item = NodeId> + Clone + use<N> {
        NodeId::all(self.count)
    }

    /// More than half of all servers.
    pub fn majority(&self) -> usize {
        usize::from(self.count) / 2 + 1
    }

    /// Sends a message to another server. It leaves when everything that was saved before is on disk. A message to this
    /// server itself is ignored.
    ///
    /// # Panics
    ///
    /// If there is no such server: the first one is `NodeId(1)`. In a debug build also if [`Node::MESSAGES`] lists
    /// kinds, but not this one.
    #[track_caller]
    pub fn send(&mut self, to: NodeId, message: N::Message) {
        assert!((1..=self.count).contains(&to.0), "there is no {to}: expected n1 to n{}", self.count);
        let message = Envelope::<N>(message);
        let is_listed = |kind| N::MESSAGES.iter().any(|word| word.name == kind);
        debug_assert!(is_listed(ANY_MESSAGE) || is_listed(message.kind()), "`MESSAGES` lacks `{}`", message.kind());
        if to != self.id {
            self.effects.send(to, message);
        }
    }

    /// Sends a message to all other servers.
    pub fn send_to_all(&mut self, message: N::Message) {
        for to in self.all() {
            self.send(to, message.clone());
        }
    }

    /// Calls [`Node::timeout`] after a random time in this range, in milliseconds, unless the timer is set again
    /// before. Use it to wait for a message: if none comes, the server starts something new, such as an election.
    ///
    /// # Panics
    ///
    /// If the range ends at 0 or before its start.
    #[track_caller]
    pub fn set_timer(&mut self, milliseconds: Range<u64>) {
        self.start_timer(Timer::Wait, milliseconds);
    }

    /// Like [`Context::set_timer`], for a server that only repeats something, such as a heartbeat. The model checker
    /// limits how often that happens. A server has one timer, so this replaces the other one. It fires once.
    ///
    /// # Panics
    ///
    /// If the time is 0.
    #[track_caller]
    pub fn set_heartbeat(&mut self, milliseconds: u64) {
        self.start_timer(Timer::Repeat, milliseconds..milliseconds);
    }

    #[track_caller]
    fn start_timer(&mut self, timer: Timer, milliseconds: Range<u64>) {
        // With a timer of 0 ms that starts itself again, time would never pass.
        assert!(
            milliseconds.end >= milliseconds.start.max(1),
            "a timer of {milliseconds:?} ms: expected a time such as 150..300"
        );
        self.stop_timer();
        self.effects.arm(timer, Spread::millis(milliseconds.start, milliseconds.end));
    }

    /// Stops the timer.
    pub fn stop_timer(&mut self) {
        Timer::ALL.iter().for_each(|timer| self.effects.disarm(*timer));
    }

    /// Replaces what survives a crash. A crash before the end of the write keeps the old data.
    pub fn save(&mut self, disk: N::Disk) {
        self.saves.push(disk.clone());
        self.effects.persist(disk);
    }

    /// Answers a client, for a protocol that does not use [`Node::log`].
    pub fn answer(&mut self, request: &Request, outcome: Outcome) {
        self.effects.reply(request, Answer::Done(outcome));
    }

    /// Tells a client to ask another server, or any other if `to` is none.
    pub fn redirect(&mut self, request: &Request, to: Option<NodeId>) {
        self.effects.reply(request, Answer::Redirect(to.filter(|to| *to != self.id)));
    }

    /// Adds a sentence to the list of events: `votes for n2`. The page writes the name of the server in front of it.
    pub fn tell(&mut self, event: impl Into<String>) {
        self.effects.note_with(|| Note::Text(event.into()));
    }

    /// Says in the event of the current input what this server does about it, as a step that every schedule shows.
    /// Unlike [`Context::tell`], this adds no event. The last call counts.
    pub(crate) fn explain(&mut self, clause: impl FnOnce() -> Sentence) {
        self.react(true, clause);
    }

    /// Like [`Context::explain`], for a detail such as an ignored message.
    pub(crate) fn explain_detail(&mut self, clause: impl FnOnce() -> Sentence) {
        self.react(false, clause);
    }

    fn react(&mut self, is_notable: bool, clause: impl FnOnce() -> Sentence) {
        let node = Some(self.id);
        self.effects.remark(|| Some(Remark::Reaction(Reaction { node, clause: clause(), is_notable })));
    }
}

/// What a server waits for. At most one of them runs.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
#[non_exhaustive]
pub enum Timer {
    /// See [`Context::set_timer`].
    Wait,
    /// See [`Context::set_heartbeat`].
    Repeat,
}

impl TimerName for Timer {
    const ALL: &'static [Self] = &[Timer::Wait, Timer::Repeat];

    fn name(self) -> &'static str {
        match self {
            Timer::Wait => "main",
            Timer::Repeat => "heartbeat",
        }
    }
}

/// An event of a server, for the list of events.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Note {
    /// A sentence of the protocol.
    Text(String),
    /// The server leads now: what the protocol calls a leader and an epoch, and the number of the epoch.
    Leads(&'static str, &'static str, u64),
    /// The server has committed its log up to this entry, as the leader.
    Committed(u64),
    /// The server applied a request: its place in the log, the request, and the outcome. None if it had applied it
    /// before.
    Applied(u64, Arc<Request>, Option<Outcome>),
}

impl DescribeNote for Note {
    fn applied_request(&self) -> Option<AppliedRequest> {
        let Note::Applied(slot, request, outcome) = self else { return None };
        Some(AppliedRequest { slot: *slot, in_log: true, request: request.clone(), outcome: outcome.clone() })
    }

    fn describe(&self) -> EventText {
        self.describe_with_kind().write(&node_id).2
    }

    fn describe_with_kind(&self) -> Description {
        let (weight, landmark, what) = match self {
            Note::Text(text) => {
                let sentence = sentence!("note"(), "{}", text);
                return Description { weight: Weight::Story, section: "", landmark: None, sentence };
            }
            Note::Leads(role, _, 0) => {
                (Weight::Key, Some(Landmark::Leader), reason!("role-taken"(role), "is {role} now"))
            }
            Note::Leads(role, epoch, number) => {
                let what = reason!("epoch-led"(role, epoch, number), "is {role} of {epoch} {number}");
                (Weight::Key, Some(Landmark::Leader), what)
            }
            Note::Committed(last) => {
                (Weight::Key, Some(Landmark::Commit), reason!("log-committed"(last), "commits up to entry {last}"))
            }
            Note::Applied(slot, request, Some(outcome)) => {
                let what = reason!(
                    "request-applied"(
                        slot,
                        command = request.command,
                        outcome = outcome_text(outcome),
                        error = error_kind(outcome)
                    ),
                    "applies entry {slot}, {command}: {outcome}"
                );
                (Weight::Detail, None, what)
            }
            Note::Applied(slot, request, None) => {
                let what = reason!(
                    "request-repeated"(slot, command = request.command),
                    "applies entry {slot}, {command}: again, without effect"
                );
                (Weight::Detail, None, what)
            }
        };
        Description { weight, section: "", landmark, sentence: note_that(what) }
    }
}
