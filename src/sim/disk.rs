//! A node's disk.
//!
//! A write takes a random time to reach the disk. Writes finish in order. A message that depends on a write waits in
//! the outbox until that write is flushed. A crash keeps only flushed writes and clears the outbox. If writes take no
//! time, they are flushed at once.

use std::collections::VecDeque;
use std::sync::Arc;

use crate::protocol::{After, Durable, Protocol};
use crate::rng::{Purpose, Rng};
use crate::sim::Payload;
use crate::types::{NodeId, Process, Span, Spread, Time};

/// A torn write leaves up to this many of its parts intact; see [`Durable::tear`].
const MAX_INTACT_PARTS: u64 = 3;

/// A write that is on its way to the disk.
#[derive(Clone, Debug)]
struct UnflushedWrite<W> {
    /// When it will be flushed.
    due: Time,
    write: W,
}

/// A message that must not leave its node before a write is flushed.
#[derive(Clone, Debug)]
struct WaitingMessage<M> {
    /// The number of that write, counted from the beginning of the run.
    after: u64,
    to: Process,
    payload: Payload<M>,
}

#[derive(Debug)]
struct Backup<D> {
    made_at: Time,
    data: D,
}

/// The disk of a node.
#[derive(Clone, Debug)]
pub struct Disk<P: Protocol> {
    /// What survives a crash.
    durable: P::Durable,
    /// Unflushed writes, oldest first.
    pending: VecDeque<UnflushedWrite<<P::Durable as Durable>::Write>>,
    /// The number of writes since the beginning of the run.
    begun: u64,
    /// How many of them were flushed, or lost in a crash.
    flushed: u64,
    /// The number of writes before the node's last start. The node counts its writes from there.
    begun_before_start: u64,
    /// Messages that wait for a write, oldest first.
    outbox: VecDeque<WaitingMessage<P::Message>>,
    /// How long a write takes.
    pub flush_time: Spread,
    /// The last backup. Copies of a run share it.
    backup: Option<Arc<Backup<P::Durable>>>,
}

impl<P: Protocol> Disk<P> {
    pub(super) fn new(flush_time: Spread, durable: P::Durable) -> Self {
        Disk {
            durable,
            pending: VecDeque::new(),
            begun: 0,
            flushed: 0,
            begun_before_start: 0,
            outbox: VecDeque::new(),
            flush_time,
            backup: None,
        }
    }

    /// Deletes everything.
    pub(super) fn wipe(&mut self) {
        self.durable = P::Durable::default();
    }

    /// Makes a backup of the flushed data. It replaces an earlier one.
    pub(super) fn back_up(&mut self, now: Time) {
        self.backup = Some(Arc::new(Backup { made_at: now, data: self.durable.clone() }));
    }

    /// Replaces the data with the backup. Returns when the backup was made, or None if there is none.
    pub(super) fn restore_backup(&mut self) -> Option<Time> {
        let backup = self.backup.as_ref()?;
        self.durable = backup.data.clone();
        Some(backup.made_at)
    }

    /// The data of the last backup, if there is one.
    pub(crate) fn backup(&self) -> Option<&P::Durable> {
        self.backup.as_ref().map(|backup| &backup.data)
    }

    /// The flushed data: what survives a crash.
    pub fn durable(&self) -> &P::Durable {
        &self.durable
    }

    /// The flushed data, only for [`Protocol::share`].
    pub(super) fn durable_mut(&mut self) -> &mut P::Durable {
        &mut self.durable
    }

    /// The number of unflushed writes.
    pub fn unflushed(&self) -> usize {
        self.pending.len()
    }

    /// The unflushed writes, oldest first.
    pub(super) fn pending_writes(&self) -> impl Iterator<Item = &<P::Durable as Durable>::Write> {
        self.pending.iter().map(|unflushed| &unflushed.write)
    }

    /// The messages in the outbox. The first value is the number of writes that must be flushed before the message
    /// leaves.
    pub(crate) fn waiting_messages(&self) -> impl Iterator<Item = (u64, Process, &Payload<P::Message>)> {
        self.outbox.iter().map(|message| (message.after.saturating_sub(self.flushed), message.to, &message.payload))
    }

    /// Whether writes take no time.
    pub(super) fn is_instant(&self) -> bool {
        self.flush_time.max == Span::ZERO
    }

    /// Begins a write. Returns a receipt if the write is flushed at once.
    pub(super) fn write(
        &mut self,
        rng: Rng,
        node: NodeId,
        write: <P::Durable as Durable>::Write,
        now: Time,
    ) -> Option<<P::Durable as Durable>::Receipt> {
        self.begun += 1;
        // Even if the disk has become instant, a write must queue behind those from when it was slower.
        if self.is_instant() && self.pending.is_empty() {
            self.flushed = self.begun;
            return Some(self.durable.write(&write));
        }
        let duration = rng.within(Purpose::Flush, [u64::from(node.0), self.begun], self.flush_time);
        // No write finishes before an earlier one.
        let previous_due = self.pending.back().map_or(now, |previous| previous.due);
        self.pending.push_back(UnflushedWrite { due: (now + duration).max(previous_due), write });
        None
    }

    /// Tells the disk that its node starts.
    pub(super) fn start_node(&mut self) {
        self.begun_before_start = self.begun;
    }

    /// Tells the disk that its node has started for the first time.
    pub(super) fn forget_first_start(&mut self) {
        self.durable.forget_first_start();
    }

    /// Returns a message at once if it need not wait. Otherwise puts it into the outbox.
    pub(super) fn hold(
        &mut self,
        to: Process,
        payload: Payload<P::Message>,
        after: After,
    ) -> Option<Payload<P::Message>> {
        let after = match after {
            After::Everything => self.begun,
            // The node counts its writes from its last start. A message never waits for a write that has not begun.
            After::Write(number) => self.begun.min(self.begun_before_start.saturating_add(number)),
        };
        if after <= self.flushed {
            return Some(payload);
        }
        self.outbox.push_back(WaitingMessage { after, to, payload });
        None
    }

    /// When the oldest unflushed write will be flushed.
    pub(crate) fn next_flush(&self) -> Option<Time> {
        self.pending.front().map(|oldest| oldest.due)
    }

    /// Flushes the oldest unflushed write. Returns its receipt, or None if all writes are flushed.
    pub(super) fn flush(&mut self) -> Option<<P::Durable as Durable>::Receipt> {
        let UnflushedWrite { write, .. } = self.pending.pop_front()?;
        self.flushed = self.begun - self.pending.len() as u64;
        Some(self.durable.write(&write))
    }

    /// Removes the next message from the outbox that need not wait any longer.
    pub(super) fn release(&mut self) -> Option<(Process, Payload<P::Message>)> {
        // The first message may wait for a later write than a message behind it.
        let ready = self.outbox.iter().position(|message| message.after <= self.flushed)?;
        let WaitingMessage { to, payload, .. } = self.outbox.remove(ready)?;
        Some((to, payload))
    }

    /// Crashes during the oldest unflushed write, so that a random part of it is on the disk. Returns the number of
    /// lost writes, including that one, or None if all writes are flushed.
    pub(super) fn tear(&mut self, rng: Rng, node: NodeId) -> Option<usize> {
        let oldest = self.pending.front()?;
        let intact_parts = rng.below(Purpose::Tear, [u64::from(node.0), self.begun], MAX_INTACT_PARTS + 1);
        self.durable.tear(&oldest.write, intact_parts);
        Some(self.crash())
    }

    /// Loses all unflushed writes, and the messages that wait for them. Returns the number of those writes.
    pub(super) fn crash(&mut self) -> usize {
        let lost = self.pending.len();
        self.pending.clear();
        self.outbox.clear();
        // Otherwise the messages after a restart would wait for the lost writes.
        self.flushed = self.begun;
        lost
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kv::{Command, Request};
    use crate::protocol::{Answer, Effects};
    use crate::protocols::single_server::{Config, SingleServer};
    use crate::types::ClientId;

    const NOW: Time = Time(1_000);

    /// The disk of a server that writes one request after another.
    struct Server {
        disk: Disk<SingleServer>,
        written: u64,
    }

    impl Server {
        fn new(flush_time: Spread) -> Server {
            Server { disk: Disk::new(flush_time, Default::default()), written: 0 }
        }

        /// Begins the next write. Returns whether it is flushed at once.
        fn write(&mut self) -> bool {
            self.written += 1;
            let request = Request::new(ClientId(1), self.written, Command::Noop);
            self.disk.write(Rng::new(7), NodeId(1), request, NOW).is_some()
        }

        /// Answers the request with this number. Returns whether the answer leaves at once.
        fn answer(&mut self, seq: u64) -> bool {
            self.disk.hold(ClientId(1).into(), Payload::Answer(seq, Answer::Failed), After::Everything).is_some()
        }

        /// The numbers of all answers that may leave now.
        fn released(&mut self) -> Vec<u64> {
            let next = || self.disk.release().map(|(_, payload)| payload);
            std::iter::from_fn(next).map(|p| if let Payload::Answer(seq, _) = p { seq } else { 0 }).collect()
        }

        /// The number of requests that would survive a crash.
        fn flushed(&self) -> u64 {
            SingleServer::from_disk(NodeId(1), &Config, self.disk.durable(), &mut Effects::default()).last_slot()
        }
    }

    #[test]
    fn a_message_waits_for_the_writes_before_it() {
        let mut server = Server::new(Spread::millis(1, 5));
        assert!(server.answer(100), "there is no write yet");
        assert!(!server.write() && !server.answer(1) && !server.answer(11));
        assert!(!server.write() && !server.answer(2));
        assert_eq!(server.released(), [0; 0]);
        assert_eq!((server.disk.flush(), server.released()), (Some(1), vec![1, 11]));
        assert!(!server.answer(22), "the second write is not flushed yet");
        assert_eq!((server.disk.flush(), server.released()), (Some(2), vec![2, 22]));
        assert_eq!((server.disk.flush(), server.answer(3)), (None, true));
    }

    #[test]
    fn writes_finish_in_order_even_if_the_disk_becomes_faster() {
        let mut server = Server::new(Spread::exactly(Span::millis(9)));
        server.write();
        server.disk.flush_time = Spread::exactly(Span::millis(2));
        server.write();
        server.disk.flush_time = Spread::exactly(Span::ZERO);
        assert!(!server.write(), "earlier writes are not flushed yet");
        for done in 0..3 {
            assert_eq!((server.flushed(), server.disk.next_flush()), (done, Some(NOW + Span::millis(9))));
            server.disk.flush();
        }
        assert!(server.write(), "all earlier writes are flushed");
    }

    #[test]
    fn a_crash_loses_unflushed_writes_and_the_messages_that_wait_for_them() {
        let mut server = Server::new(Spread::millis(1, 5));
        (1..=3).for_each(|seq| assert!(!server.write() && !server.answer(seq)));
        server.disk.flush();
        assert_eq!((server.disk.crash(), server.flushed(), server.disk.unflushed()), (2, 1, 0));
        assert_eq!((server.disk.next_flush(), server.released()), (None, vec![]));
        // New messages wait for new writes only.
        assert!(!server.write() && !server.answer(4));
        assert_eq!(server.released(), [0; 0]);
        assert_eq!((server.disk.flush(), server.released()), (Some(2), vec![4]));
    }
}
