//! Breadth-first search with several threads.
//!
//! The threads expand portions of the waiting states. Between two portions, one thread at a time adds the finished ones
//! to the frontier, in the order in which a single thread would have expanded them. So the ids of the states and the
//! result do not depend on the number of threads, and hardly any work is left for the end of a batch.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::{Mutex, MutexGuard};

use crate::protocol::explore::Explorable;

use super::expander::{Expansions, Shared};
use super::frontier::Frontier;
use super::{Explorer, Search, Status, Worker};

/// The fewest and the most states in a batch, if so many wait.
const MIN_BATCH: usize = 1_024;
const MAX_BATCH: usize = 65_536;

/// The fewest and the most states that a thread takes at a time.
const MIN_PORTION: usize = 16;
const MAX_PORTION: usize = 1_024;

/// The states that the threads expand before they wait for each other.
struct Batch<'a> {
    shared: Shared<'a>,
    threads: usize,
    /// The ids that no thread has taken.
    rest: Mutex<Range<u32>>,
    /// The portions that are expanded but not added, by their first ids.
    finished: Mutex<BTreeMap<u32, Expansions>>,
    frontier: Mutex<&'a mut Frontier>,
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().expect("no thread panics")
}

impl<P: Explorable> Explorer<P> {
    /// Like [`Explorer::advance`], with several threads. Only [`Search::Breadth`] uses them.
    pub(crate) fn advance_with(&mut self, moves: u64, threads: usize) -> Status {
        if threads < 2 || self.search != Search::Breadth {
            return self.advance(moves);
        }
        // A state usually has more than four moves, so one batch is enough.
        let batch = usize::try_from(moves / 4).unwrap_or(usize::MAX).clamp(MIN_BATCH, MAX_BATCH);
        self.repeat(moves, |explorer| {
            let count = explorer.frontier.waiting.len().min(batch);
            // For a few states, a thread costs more than it saves.
            match threads.min(count / (2 * MIN_PORTION)) {
                0 | 1 => explorer.expand_next(),
                threads => explorer.expand_batch(count, threads),
            }
        })
    }

    fn expand_batch(&mut self, count: usize, threads: usize) {
        while self.workers.len() < threads {
            self.workers.push(Worker::new(&self.space, &self.root));
        }
        self.memo.reserve(count, self.visited_bytes());
        let batch = &Batch {
            shared: Shared { space: &self.space, tree: &self.tree, memo: &self.memo },
            threads,
            // The ids that wait are consecutive.
            rest: Mutex::new(self.frontier.waiting[0]..self.frontier.waiting[count - 1] + 1),
            finished: Mutex::default(),
            frontier: Mutex::new(&mut self.frontier),
        };
        let (own, others) = self.workers[..threads].split_first_mut().expect("there is a worker for each thread");
        std::thread::scope(|scope| {
            for worker in others {
                scope.spawn(move || batch.work(worker));
            }
            batch.work(own);
        });
        batch.add_finished(&mut lock(&batch.frontier));
        self.absorb_frontier();
    }
}

impl Batch<'_> {
    /// Expands one portion after another until none is left.
    fn work<P: Explorable>(&self, Worker { expander, workspace }: &mut Worker<P>) {
        while let Some(ids) = self.take_portion() {
            let first = ids.start;
            let mut portion = Expansions::default();
            for id in ids {
                expander.expand(self.shared, workspace, id, &mut portion);
                if portion.failure.is_some() {
                    self.cancel_rest();
                    break;
                }
            }
            lock(&self.finished).insert(first, portion);
            // If another thread is adding portions, there is no need to wait: this one gets added later.
            if let Ok(mut frontier) = self.frontier.try_lock() {
                self.add_finished(&mut frontier);
            }
        }
    }

    /// Neighbours share most of their paths, so the first portions are large. The last ones are small, so that all
    /// threads finish together.
    fn take_portion(&self) -> Option<Range<u32>> {
        let mut rest = lock(&self.rest);
        let first = rest.start;
        let len = (rest.len() / (2 * self.threads)).clamp(MIN_PORTION, MAX_PORTION).min(rest.len());
        if len == 0 {
            return None;
        }
        // This also removes the ids from `rest`.
        let last = rest.nth(len - 1)?;
        Some(first..last + 1)
    }

    /// Makes all threads stop after their current portions.
    fn cancel_rest(&self) {
        lock(&self.rest).end = 0;
    }

    /// Adds the finished portions whose turn it is.
    fn add_finished(&self, frontier: &mut Frontier) {
        while let Some(mut portion) = frontier.next().and_then(|id| lock(&self.finished).remove(&id)) {
            frontier.add(self.shared.tree, &self.shared.space.bounds, &mut portion);
        }
        if frontier.has_stopped() {
            self.cancel_rest();
        }
    }
}
