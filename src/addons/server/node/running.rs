//! A running node. One thread serves all connections and the replica, one writes the log, and one takes snapshots.

use std::sync::Arc;
use std::sync::mpsc::{Receiver, RecvTimeoutError};
use std::time::{Duration, Instant};

use tokio::sync::mpsc;
use tokio::task::JoinSet;

use super::log;
use super::peers::Peers;
use super::shared::SharedReplica;
use crate::addons::server::{Batch, Flushed, QUIET_TIME, Storage};

pub(super) struct Node {
    pub replica: Arc<SharedReplica>,
    pub peers: Arc<Peers>,
}

impl Node {
    /// Drives the replica until the node must stop, and returns the reason.
    pub(super) async fn run(&self, storage: Storage) -> String {
        let files = storage.files.clone();
        let (batch_sender, batches) = std::sync::mpsc::channel();
        let (flush_sender, mut flushes) = mpsc::unbounded_channel();
        let mut log_thread = tokio::task::spawn_blocking(move || write_log(storage, &batches, &flush_sender));
        let mut snapshot_jobs = JoinSet::new();
        let mut timer = std::pin::pin!(tokio::time::sleep(Duration::ZERO));
        let failure = loop {
            let (output, deadline) = self.replica.lock().advance(Instant::now());
            if let Some(why) = output.stop {
                // This blocks the thread on purpose, so that no peer or client is served in the meantime.
                return files.stay_stopped(&why);
            }
            if !output.batch.is_empty() {
                // This fails only if the log thread has ended, which the `select!` below reports.
                drop(batch_sender.send(output.batch));
            }
            self.peers.send(output.packets);
            if let Some(job) = output.snapshot {
                snapshot_jobs.spawn_blocking(|| job.run());
            }
            output.notices.iter().for_each(log::notice);
            output.warnings.iter().for_each(log::warn);

            if timer.deadline() != deadline.into() {
                timer.as_mut().reset(deadline.into());
            }
            tokio::select! {
                biased;
                Some(flushed) = flushes.recv() => self.replica.lock().flushed(flushed, Instant::now()),
                Some(finished) = snapshot_jobs.join_next() => match finished {
                    Ok(Ok(snapshot)) => self.replica.lock().snapshot_taken(snapshot, Instant::now()),
                    Ok(Err(why)) => break why,
                    Err(panic) => break panic.to_string(),
                },
                why = &mut log_thread => break why.unwrap_or_else(|panic| panic.to_string()),
                () = self.replica.wait_for_input() => {}
                () = &mut timer => {}
            }
        };
        files.stop_after(failure)
    }
}

/// The body of the log thread: stores batches, and seals the log when none arrives for a while. Runs until the first
/// error, and returns it.
fn write_log(mut storage: Storage, batches: &Receiver<Batch>, flushes: &mpsc::UnboundedSender<Flushed>) -> String {
    loop {
        match batches.recv_timeout(QUIET_TIME) {
            Ok(mut batch) => {
                // Group commit: all batches that arrived during the previous fsync share the next one.
                for later in batches.try_iter() {
                    batch.append(later);
                }
                let began = Instant::now();
                let stored = storage.store(&batch, began);
                storage.notices.drain(..).for_each(log::notice);
                match stored {
                    Ok(receipts) => drop(flushes.send(Flushed { receipts, took: began.elapsed() })),
                    Err(why) => return why,
                }
            }
            Err(RecvTimeoutError::Timeout) => {
                if let Err(why) = storage.seal() {
                    return why;
                }
            }
            Err(RecvTimeoutError::Disconnected) => return "the node has stopped".to_string(),
        }
    }
}
