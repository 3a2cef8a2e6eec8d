//! Puts the evidence of a finding in order of delivery, and tells which messages were late. The report and the web app
//! both list it this way, because a node can only react to a message once that has arrived.

use std::collections::BTreeMap;

use serde::Serialize;

use super::{Happening, Record, RuleFinding};

/// A message that takes longer than this is late. One that the test lets pass usually takes a few milliseconds.
const MAX_TIMELY_MICROS: u64 = 50_000;

/// Why a delivery counts as late.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Lateness {
    /// A later message with the same sender, receiver and type has arrived before it.
    Overtaken,
    /// Nothing has overtaken it, but it took noticeably long.
    Delayed,
}

/// One item in the evidence of a finding.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Exhibit {
    /// The index of the event at which it is listed: the delivery of a message, or its sending if it has not arrived.
    pub(crate) event: usize,
    /// `None` if the event itself is the evidence, such as a crash or an applied command.
    pub(crate) message: Option<CitedMessage>,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct CitedMessage {
    pub(crate) id: u64,
    /// The index of the event that sends it.
    pub(crate) sent: usize,
    pub(crate) fate: Fate,
    pub(crate) lateness: Option<Lateness>,
}

/// What had become of a message by the time of the finding.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Fate {
    Arrived,
    /// The network has repeated it. Each arrival is an exhibit of its own.
    ArrivedAgain,
    /// It was lost, or was still on its way.
    NotArrived,
    /// Sending it revealed the finding, so it never had a chance to arrive.
    JustSent,
}

/// When the messages of a run were sent and delivered. Events are identified by their index.
pub(crate) struct Chronology {
    /// By message ID.
    by_message: BTreeMap<u64, MessageEvents>,
    late_deliveries: BTreeMap<usize, Lateness>,
}

/// The indexes of the events at which a message was sent and delivered.
struct MessageEvents {
    sent: usize,
    deliveries: Vec<usize>,
}

impl Chronology {
    pub(crate) fn of(record: &Record) -> Chronology {
        let events = &record.events;
        let mut by_message = BTreeMap::new();
        let mut late_deliveries = BTreeMap::new();
        // For each sender, receiver and type: when the newest message that has arrived was sent. Types are kept apart
        // because replies routinely pass the requests that queue up for a busy node.
        let mut newest_arrived = BTreeMap::new();
        for (index, event) in events.iter().enumerate() {
            if let Happening::Send { id, .. } = event.what {
                by_message.insert(id, MessageEvents { sent: index, deliveries: Vec::new() });
            }
            let Happening::Deliver { id } = event.what else { continue };
            let Some(message_events) = by_message.get_mut(&id) else { continue };
            message_events.deliveries.push(index);

            let sending = &events[message_events.sent];
            let Happening::Send { from, to, body, .. } = &sending.what else { continue };
            let newest = newest_arrived.entry((from, to, body["type"].as_str())).or_insert(message_events.sent);
            if *newest > message_events.sent {
                late_deliveries.insert(index, Lateness::Overtaken);
            } else if event.at.saturating_sub(sending.at) > MAX_TIMELY_MICROS {
                late_deliveries.insert(index, Lateness::Delayed);
            }
            *newest = message_events.sent.max(*newest);
        }
        Chronology { by_message, late_deliveries }
    }

    /// `None` unless this event delivers a message late.
    pub(crate) fn lateness(&self, event: usize) -> Option<Lateness> {
        self.late_deliveries.get(&event).copied()
    }

    /// The evidence of a finding in order of delivery, with the crashes and restarts of the accused node since the
    /// first of it happened. `record` must be the one that this chronology was made of.
    pub(crate) fn exhibits(&self, record: &Record, finding: &RuleFinding) -> Vec<Exhibit> {
        let mut exhibits: Vec<Exhibit> = finding.messages.iter().flat_map(|id| self.cite(*id, finding.event)).collect();
        exhibits.extend(finding.events.iter().map(|event| Exhibit { event: *event, message: None }));
        exhibits.retain(|exhibit| exhibit.event <= finding.event && exhibit.event < record.events.len());

        let start_of = |exhibit: &Exhibit| exhibit.message.map_or(exhibit.event, |message| message.sent);
        let start = exhibits.iter().map(start_of).min().unwrap_or(finding.event);
        for (index, event) in record.events.iter().enumerate().take(finding.event).skip(start) {
            if let Happening::Crash { node } | Happening::Restart { node } = &event.what
                && finding.node.as_ref() == Some(node)
            {
                exhibits.push(Exhibit { event: index, message: None });
            }
        }
        exhibits.sort_by_key(|exhibit| exhibit.event);
        exhibits.dedup_by_key(|exhibit| exhibit.event);
        exhibits
    }

    /// One exhibit for each delivery of a message up to `last_event`, or one for its sending if there was none.
    fn cite(&self, id: u64, last_event: usize) -> Vec<Exhibit> {
        let Some(MessageEvents { sent, deliveries }) = self.by_message.get(&id) else { return Vec::new() };
        let exhibit = |event, fate| {
            let message = CitedMessage { id, sent: *sent, fate, lateness: self.lateness(event) };
            Exhibit { event, message: Some(message) }
        };
        let mut deliveries = deliveries.iter().copied().take_while(|event| *event <= last_event);
        let first = match deliveries.next() {
            Some(event) => exhibit(event, Fate::Arrived),
            None if *sent == last_event => exhibit(*sent, Fate::JustSent),
            None => exhibit(*sent, Fate::NotArrived),
        };
        [first].into_iter().chain(deliveries.map(|event| exhibit(event, Fate::ArrivedAgain))).collect()
    }
}
