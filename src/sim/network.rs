//! The messages that are in flight.
//!
//! A message that is sent over a cut link is lost halfway. A message that would arrive while its link is cut is lost,
//! too.

use crate::protocol::view::{DescribeMessage, MessageView};
use crate::protocol::{Refusal, refusal};
use crate::rng::Rng;
use crate::sim::flights::{Flight, Flights, Slot};
use crate::sim::links::{FIRST_COPY, Transit};
use crate::sim::{LinkRules, LinkTable, Payload};
use crate::types::{MessageId, Process, Span, Time};

impl<M: DescribeMessage> Flight<M> {
    /// The message as the page shows it.
    pub(crate) fn view(&self) -> FlightView {
        FlightView { id: self.id, sent: self.sent, arrives: self.arrives, message: self.payload.view() }
    }
}

/// A message in flight as the page shows it, without any protocol's own types.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct FlightView {
    /// Its ID.
    pub id: MessageId,
    /// When it was sent.
    pub sent: Time,
    /// When it arrives, or would arrive if it were not lost.
    pub arrives: Time,
    /// Its content.
    pub message: MessageView,
}

/// All links, and all messages in flight.
#[derive(Clone, Debug)]
pub struct Network<M> {
    /// The links.
    pub links: LinkTable,
    flights: Flights<M>,
}

/// The result of [`Network::send`].
pub(super) struct SentMessage {
    pub(super) id: MessageId,
    /// Where the original is stored. It only spares [`Network::flight_in`] a search.
    pub(super) slot: Slot,
    /// The ID of the copy, if the network has duplicated the message.
    pub(super) copy: Option<MessageId>,
}

#[cold]
fn unknown_message(id: MessageId) -> Refusal {
    refusal!("unknown-message"(id), "no message {id} is on its way")
}

impl<M: Clone + Eq> Network<M> {
    pub(super) fn new(nodes: u8, clients: u8, ordinary: LinkRules) -> Self {
        Network { links: LinkTable::new(nodes, clients, ordinary), flights: Flights::new() }
    }

    /// Puts a message in flight. Whether and when it arrives is decided now, and separately for its copy if it has one.
    ///
    /// The caller has nothing to schedule: `flights` is ordered by time, and [`Network::next`] tells what is due.
    pub(super) fn send(&mut self, rng: Rng, now: Time, from: Process, to: Process, payload: Payload<M>) -> SentMessage {
        let mut link = self.links.open(from, to);
        let (id, copy) = link.next_id(rng);
        let duplicate = copy.map(|copy_id| (copy_id, payload.clone()));
        // `rng` has no state. Its draws depend on the message ID, so the copy gets its own delay and risk of loss.
        let Transit { arrives, lost } = link.draw_transit(rng, now, id);
        let slot = self.flights.insert(Flight { id, sent: now, arrives, lost, payload });
        if let Some((copy_id, payload)) = duplicate {
            let Transit { arrives, lost } = link.draw_transit(rng, now, copy_id);
            self.flights.insert(Flight { id: copy_id, sent: now, arrives, lost, payload });
        }
        SentMessage { id, slot, copy }
    }

    pub(super) fn insert(&mut self, flight: Flight<M>) {
        self.flights.insert(flight);
    }

    /// Adds a copy of a message, which arrives half the minimum latency later. Returns its ID.
    ///
    /// `held` are the messages that have arrived at paused nodes. The copy must not get the ID of one of them.
    pub(super) fn duplicate(
        &mut self,
        id: MessageId,
        held: impl Iterator<Item = MessageId> + Clone,
    ) -> Result<MessageId, Refusal> {
        let original = self.flight(id).ok_or_else(|| unknown_message(id))?.clone();
        let used_ids = || self.flights.iter().map(|flight| flight.id).chain(held.clone());
        let is_free = |candidate: &MessageId| used_ids().all(|used| used != *candidate);
        let Some(copy) = (FIRST_COPY..=u8::MAX).map(|copy| MessageId { copy, ..id }).find(is_free) else {
            return Err(refusal!("too-many-copies"(id), "this message has too many copies already"));
        };
        let later = Span(self.links.ordinary.latency.min.0 / 2);
        self.insert(Flight { id: copy, arrives: original.arrives + later, lost: None, ..original });
        Ok(copy)
    }

    /// The message that arrives or is lost next.
    pub(crate) fn next(&self) -> Option<&Flight<M>> {
        self.flights.iter().next()
    }

    /// Removes a message that is in flight.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(super) fn take(&mut self, id: MessageId) -> Result<Flight<M>, Refusal> {
        self.flights.remove(id).ok_or_else(|| unknown_message(id))
    }

    /// Makes this network equal to another one. Leaves messages alone that both have.
    pub(super) fn restore(&mut self, other: &Self) {
        self.links.restore(&other.links);
        self.flights.restore(&other.flights);
    }

    /// The message with this ID, if it is in flight.
    pub(crate) fn flight(&self, id: MessageId) -> Option<&Flight<M>> {
        // Searches from the last one, because most callers look for a message that was just sent.
        self.flights.iter().rfind(|flight| flight.id == id)
    }

    /// Like [`Network::flight`], but needs no search if the message is in this slot. In a clone it may be in another
    /// one.
    pub(super) fn flight_in(&self, slot: Slot, id: MessageId) -> Option<&Flight<M>> {
        self.flights.get(slot).filter(|flight| flight.id == id).or_else(|| self.flight(id))
    }

    /// All messages in flight, in the order in which they arrive or are lost.
    pub fn flights(&self) -> impl ExactSizeIterator<Item = &Flight<M>> {
        self.flights.iter()
    }
}
