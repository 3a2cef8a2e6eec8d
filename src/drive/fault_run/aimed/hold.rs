//! Holds messages back and delivers them much later, even across a cut link. By then the receiver may be in another
//! epoch, or may have another disk.

use super::{Fault, Kind};
use crate::protocol::Protocol;
use crate::sim::{Flight, Step};
use crate::types::{MessageId, NodeId, Span};

/// The delay of a held message. It is so long that what is still held at the end has no part in the recovery.
const HOLD: Span = Span::secs(1_000);

/// One more message releases the oldest.
const MAX_HELD: usize = 24;

impl<P: Protocol> Fault<'_, P> {
    pub(super) fn hold_or_release(&mut self) -> Option<()> {
        if self.draws.one_in(2) {
            let id = self.any_message()?;
            return self.hold(id);
        }
        let id = self.draws.pick(self.run.aimed.held.iter().copied())?;
        self.release(id)
    }

    /// A message in flight that is not held.
    pub(super) fn any_message(&mut self) -> Option<MessageId> {
        let ids = self.messages(|_| true);
        self.draws.pick(ids)
    }

    /// Holds back a third of the messages that have just been sent by the watched node or to it.
    pub(super) fn hold_watched(&mut self) {
        let Some(node) = self.watched else { return };
        if !self.is_on(Kind::Hold) {
            return;
        }
        let now = self.cluster().now();
        let is_watched = |id: MessageId| id.from == node.into() || id.to == node.into();
        for id in self.messages(|flight| flight.sent == now && is_watched(flight.id)) {
            if self.draws.one_in(3) {
                self.hold(id);
            }
        }
    }

    /// Holds back half of the messages that are on their way from a node.
    pub(super) fn hold_last_messages(&mut self, node: NodeId) {
        for id in self.messages(|flight| flight.id.from == node.into()) {
            if self.is_on(Kind::Hold) && self.draws.one_in(2) {
                self.hold(id);
            }
        }
    }

    /// In half of the cases, holds back all messages that are on their way to a node.
    pub(super) fn hold_messages_to(&mut self, node: NodeId) {
        if self.is_on(Kind::Hold) && self.draws.one_in(2) {
            for id in self.messages(|flight| flight.id.to == node.into()) {
                self.hold(id);
            }
        }
    }

    /// Delivers the held messages that a node has sent.
    pub(super) fn release_from(&mut self, node: NodeId) {
        self.release_all(|id| id.from == node.into());
    }

    /// Delivers the held messages for a node.
    pub(super) fn release_to(&mut self, node: NodeId) {
        self.release_all(|id| id.to == node.into());
    }

    fn release_all(&mut self, is_chosen: impl Fn(&MessageId) -> bool) {
        for id in self.run.aimed.held.iter().copied().filter(is_chosen).collect::<Vec<_>>() {
            self.release(id);
        }
    }

    /// Those of the messages in flight that are chosen and not held.
    pub(super) fn messages(&self, is_chosen: impl Fn(&Flight<P::Message>) -> bool) -> Vec<MessageId> {
        let ids = self.cluster().network().flights().filter(|flight| is_chosen(flight)).map(|flight| flight.id);
        ids.filter(|id| !self.run.aimed.held.contains(id)).collect()
    }

    fn hold(&mut self, id: MessageId) -> Option<()> {
        self.take(Step::Delay(id, HOLD))?;
        self.run.aimed.held.push(id);
        if self.run.aimed.held.len() > MAX_HELD {
            let oldest = self.run.aimed.held.remove(0);
            self.take(Step::Deliver(oldest))?;
        }
        Some(())
    }

    /// Delivers a held message. Half of the answers to it are held in turn.
    fn release(&mut self, id: MessageId) -> Option<()> {
        self.run.aimed.held.retain(|held| *held != id);
        self.take(Step::Deliver(id))?;
        let now = self.cluster().now();
        for answer in self.messages(|flight| flight.sent == now && (flight.id.from, flight.id.to) == (id.to, id.from)) {
            if self.draws.one_in(2) {
                self.hold(answer);
            }
        }
        Some(())
    }
}
