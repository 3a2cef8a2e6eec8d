//! The schedule: which step happens next as virtual time passes.
//!
//! The step with the earliest time is next. If several are due at the same time, the order is fixed, so that equal runs
//! stay equal: disks, then messages that a resumed node has not read yet, then arriving messages, timers, and clients.
//! Overdue steps, such as the timer of a node that was paused, happen now.
//!
//! There is one exception. When a node resumes after a pause, its expired [deadlines](TimerName::is_deadline) come
//! first. A process that was suspended checks its clock before it reads messages.
//!
//! There is no queue of events to keep up to date: timers, disks and clients are few, so the schedule compares them
//! with each other and with the next message.

use crate::protocol::{Protocol, TimerName};
use crate::sim::{Cluster, Flight, Host, Refused, Step};
use crate::types::{ClientId, MAX_CLIENTS, MAX_NODES, NodeId, Process, Time};

/// What can be due, in the order of steps that are due at the same time.
mod due {
    /// A deadline that expired while its node was paused.
    pub(super) const DEADLINE: u64 = 0;
    pub(super) const FLUSH: u64 = 1;
    /// A message that arrived while its receiver was paused.
    pub(super) const HELD: u64 = 2;
    pub(super) const MESSAGE: u64 = 3;
    pub(super) const TIMER: u64 = 4;
    pub(super) const CLIENT: u64 = 5;
}

/// The lowest bits of a [`rank`] hold the number of a node or client.
const ID_BITS: u32 = 8;
/// The next bits hold a constant of [`due`]. The time gets the remaining 53, which suffice for [`Time::END`].
const DUE_BITS: u32 = 3;
const TIME_SHIFT: u32 = ID_BITS + DUE_BITS;
const DUE_MASK: u64 = (1 << DUE_BITS) - 1;
/// The rank if nothing is due. Its time is [`Time::END`].
const NEVER: u64 = u64::MAX;

/// Packs a possible step into a number, so that the least number is the next step. An overdue step is due `now`.
///
/// This is for speed: a CPU cannot predict which step wins, and a minimum of integers needs no branch.
fn rank(time: Time, now: Time, due: u64, id: u8) -> u64 {
    (time.0.max(now.0) << TIME_SHIFT) | (due << ID_BITS) | u64::from(id)
}

/// Room for all nodes and clients, rounded up because ranks are compared four at a time.
const RANKS: usize = (MAX_NODES + MAX_CLIENTS).next_multiple_of(4) as usize;

/// The step that happens next.
struct NextStep {
    time: Time,
    step: Step,
    /// The only node or client that the step can change.
    process: Process,
}

/// The first step of each node and client. It stays valid while the cluster changes only by [`Agenda::step_until`],
/// because such a step changes only one of them.
pub(crate) struct Agenda {
    /// The [`rank`] for each node, and then for each client. The rest are [`NEVER`].
    ranks: [u64; RANKS],
}

impl Agenda {
    pub(crate) fn new<P: Protocol>(cluster: &Cluster<P>) -> Self {
        let mut agenda = Agenda { ranks: [NEVER; RANKS] };
        for id in NodeId::all(cluster.count()) {
            agenda.update(cluster, id.into());
        }
        for client in cluster.clients() {
            agenda.update(cluster, client.id.into());
        }
        agenda
    }

    /// Recomputes the rank of a node or client that may have changed.
    #[inline]
    fn update<P: Protocol>(&mut self, cluster: &Cluster<P>, process: Process) {
        let now = cluster.now();
        let rank_if_due = |time: Option<Time>, due, id| time.map_or(NEVER, |time| rank(time, now, due, id));
        match process {
            Process::Node(id) => {
                let host = cluster.host(id);
                let timer = rank_if_due(host.timers.next().map(|(time, _)| time), due::TIMER, id.0);
                let flush = rank_if_due(host.disk.next_flush(), due::FLUSH, id.0);
                let mut first = flush.min(timer);
                if !host.held.is_empty() {
                    // After a pause, the node looks at its clock before it reads these messages.
                    let due = if expired_deadline(host, now).is_some() { due::DEADLINE } else { due::HELD };
                    first = first.min(rank(now, now, due, id.0));
                }
                self.ranks[id.index()] = if host.paused { NEVER } else { first };
            }
            Process::Client(id) => {
                let wake = cluster.clients[id.index()].due();
                self.ranks[cluster.hosts.len() + id.index()] = rank_if_due(wake, due::CLIENT, id.0);
            }
        }
    }

    /// The next step, or `None` if nothing will ever happen again.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    fn next<P: Protocol>(&self, cluster: &Cluster<P>) -> Option<NextStep> {
        let now = cluster.now();
        // The network keeps its messages sorted, so they need no entry in `ranks`.
        let flight = cluster.network().next();
        let mut first = flight.map_or(NEVER, |flight| rank(flight.due(), now, due::MESSAGE, 0));
        let (groups, _) = self.ranks.as_chunks::<4>();
        let used_groups = (cluster.hosts.len() + cluster.clients.len()).div_ceil(4);
        for &[a, b, c, d] in &groups[..used_groups] {
            first = first.min(a.min(b).min(c.min(d)));
        }

        let time = Time(first >> TIME_SHIFT);
        if time.max(now) >= Time::END {
            return None;
        }
        let [number, ..] = first.to_le_bytes();
        let node = NodeId(number);
        let timeout = |timer: usize| Step::Timeout(node, P::Timer::ALL[timer].name());
        let step = match (first >> ID_BITS) & DUE_MASK {
            due::DEADLINE => timeout(expired_deadline(cluster.host(node), now)?),
            due::FLUSH => Step::Flush(node),
            due::HELD => Step::Deliver(cluster.host(node).held.front()?.id),
            due::MESSAGE => {
                let Flight { id, lost, .. } = *flight?;
                // The link may have been cut since the message was sent.
                let is_lost = lost.is_some() || cluster.network().links.is_cut(id.from, id.to);
                let step = if is_lost { Step::Drop(id) } else { Step::Deliver(id) };
                return Some(NextStep { time, step, process: id.to });
            }
            due::TIMER => {
                let (_, timer) = cluster.host(node).timers.next()?;
                timeout(timer)
            }
            // Only `due::CLIENT` is left.
            _ => {
                let client = ClientId(number);
                return Some(NextStep { time, step: Step::Wake(client), process: client.into() });
            }
        };
        Some(NextStep { time, step, process: node.into() })
    }

    /// Like the function [`step_until`], and keeps this agenda up to date.
    pub(crate) fn step_until<P: Protocol>(&mut self, cluster: &mut Cluster<P>, until: Time) -> Result<bool, Refused> {
        let Some(next) = &self.next(cluster) else { return Ok(false) };
        if next.time > until {
            return Ok(false);
        }
        // `Step::Until` would do the same, but it would look for the next step again.
        cluster.now = next.time;
        cluster.apply_valid(&next.step)?;
        self.update(cluster, next.process);
        Ok(true)
    }
}

/// The next step and its time. None if nothing will ever happen again.
pub fn next<P: Protocol>(cluster: &Cluster<P>) -> Option<(Time, Step)> {
    Agenda::new(cluster).next(cluster).map(|next| (next.time, next.step))
}

/// The index of the first timer that is a deadline and expired before `now`.
fn expired_deadline<P: Protocol>(host: &Host<P>, now: Time) -> Option<usize> {
    let expired = |timer: usize| host.timers.get(timer).is_some_and(|running| running.due < now);
    (0..P::Timer::ALL.len()).find(|timer| P::Timer::ALL[*timer].is_deadline() && expired(*timer))
}

/// Carries out the next step, at its time. Returns false if nothing will ever happen again.
///
/// # Errors
///
/// None: [`next`] reads the step from the state of this cluster, so its message, timer, write or client is there.
pub fn step<P: Protocol>(cluster: &mut Cluster<P>) -> Result<bool, Refused> {
    step_until(cluster, Time(u64::MAX))
}

/// Carries out the next step if it is due by `until`. Returns false if there is none.
///
/// # Errors
///
/// As [`step`].
pub fn step_until<P: Protocol>(cluster: &mut Cluster<P>, until: Time) -> Result<bool, Refused> {
    Agenda::new(cluster).step_until(cluster, until)
}

/// Carries out all steps that are due by `until`, and sets the time to `until`. Returns the number of steps.
///
/// # Errors
///
/// One sentence, if `until` is in the past.
pub fn run<P: Protocol>(cluster: &mut Cluster<P>, until: Time) -> Result<u64, Refused> {
    let mut agenda = Agenda::new(cluster);
    let mut steps = 0;
    while agenda.step_until(cluster, until)? {
        steps += 1;
    }
    cluster.apply(&Step::Until(until))?;
    Ok(steps)
}
