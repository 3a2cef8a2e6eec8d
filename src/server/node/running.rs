//! A running node. One thread serves all connections and the replica, one writes the log, and one takes snapshots.

use std::sync::mpsc::{Receiver, RecvTimeoutError};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::{Duration, Instant};

use tokio::sync::{Notify, mpsc};
use tokio::task::JoinSet;

use super::log;
use super::peers::Peers;
use crate::server::{Batch, Flushed, QUIET_TIME, Replica, Storage};

pub(super) struct Node {
    replica: Mutex<Replica>,
    has_input: Notify,
    pub peers: Arc<Peers>,
}

impl Node {
    pub(super) fn new(replica: Replica, peers: Arc<Peers>) -> Node {
        Node { replica: Mutex::new(replica), has_input: Notify::new(), peers }
    }

    pub(super) fn replica(&self) -> MutexGuard<'_, Replica> {
        self.replica.lock().expect("a node does not go on after a panic")
    }

    /// The replica advances after all connections that are ready have had their turn, which makes batches.
    pub(super) fn input(&self, give: impl FnOnce(&mut Replica, Instant)) {
        give(&mut self.replica(), Instant::now());
        self.has_input.notify_one();
    }

    /// Returns why the node must stop.
    pub(super) async fn run(&self, storage: Storage) -> String {
        let (to_disk, writes) = std::sync::mpsc::channel();
        let (from_disk, mut flushed) = mpsc::unbounded_channel();
        let mut disk = tokio::task::spawn_blocking(move || write_log(storage, &writes, &from_disk));
        let mut snapshots = JoinSet::new();
        let mut sleep = std::pin::pin!(tokio::time::sleep(Duration::ZERO));
        loop {
            let (output, next) = self.replica().advance(Instant::now());
            if let Some(why) = output.stop {
                return why;
            }
            if !output.batch.is_empty() {
                drop(to_disk.send(output.batch));
            }
            self.peers.send(output.packets);
            if let Some(job) = output.snapshot {
                snapshots.spawn_blocking(|| job.run());
            }
            output.notices.iter().for_each(log::notice);
            output.warnings.iter().for_each(log::warn);
            if sleep.deadline() != next.into() {
                sleep.as_mut().reset(next.into());
            }
            tokio::select! {
                biased;
                Some(flushed) = flushed.recv() => self.replica().flushed(flushed, Instant::now()),
                Some(taken) = snapshots.join_next() => match taken.unwrap_or_else(|panic| Err(panic.to_string())) {
                    Ok(snapshot) => self.replica().snapshot_taken(snapshot, Instant::now()),
                    Err(why) => return why,
                },
                why = &mut disk => return why.unwrap_or_else(|panic| panic.to_string()),
                () = self.has_input.notified() => {}
                () = &mut sleep => {}
            }
        }
    }
}

/// Group commit: all writes that arrive during one fsync share the next. Returns the first error.
fn write_log(mut storage: Storage, writes: &Receiver<Batch>, flushed: &mpsc::UnboundedSender<Flushed>) -> String {
    loop {
        let written = match writes.recv_timeout(QUIET_TIME) {
            Ok(mut batch) => {
                writes.try_iter().for_each(|later| batch.append(later));
                let began = Instant::now();
                storage.store(&batch, began).map(|receipts| drop(flushed.send(Flushed(receipts, began.elapsed()))))
            }
            Err(RecvTimeoutError::Timeout) => storage.seal(),
            Err(RecvTimeoutError::Disconnected) => Err("the node has stopped".to_string()),
        };
        if let Err(why) = written {
            return why;
        }
    }
}
