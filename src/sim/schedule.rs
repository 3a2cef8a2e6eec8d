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

/// A possible step as a number, so that the next one is the least: 53 bits for the time, 3 for what is due, and 8 for
/// the node or client. No processor can predict which step wins, and a minimum needs no branch.
fn rank(time: Time, now: Time, due: u64, id: u8) -> u64 {
    time.0.max(now.0) << 11 | due << 8 | u64::from(id)
}

/// Ranks are compared four at a time.
const RANKS: usize = (MAX_NODES + MAX_CLIENTS).next_multiple_of(4) as usize;

/// The first step of each node and client. It stays valid while the cluster changes only by [`Agenda::step_until`],
/// because such a step changes only one of them.
pub(crate) struct Agenda {
    /// The [`rank`] for each node, and then for each client.
    ranks: [u64; RANKS],
}

impl Agenda {
    pub(crate) fn new<P: Protocol>(cluster: &Cluster<P>) -> Self {
        let mut agenda = Agenda { ranks: [u64::MAX; RANKS] };
        for id in NodeId::all(cluster.count()) {
            agenda.update(cluster, id.into());
        }
        for client in cluster.clients() {
            agenda.update(cluster, client.id.into());
        }
        agenda
    }

    #[inline]
    fn update<P: Protocol>(&mut self, cluster: &Cluster<P>, process: Process) {
        let now = cluster.now();
        let offer = |time: Option<Time>, due, id| time.map_or(u64::MAX, |time| rank(time, now, due, id));
        match process {
            Process::Node(id) => {
                let host = cluster.host(id);
                let timer = offer(host.timers.next().map(|(time, _)| time), due::TIMER, id.0);
                let mut first = offer(host.disk.next_flush(), due::FLUSH, id.0).min(timer);
                if !host.held.is_empty() {
                    let due = if expired_deadline(host, now).is_some() { due::DEADLINE } else { due::HELD };
                    first = first.min(rank(now, now, due, id.0));
                }
                self.ranks[id.index()] = if host.paused { u64::MAX } else { first };
            }
            Process::Client(id) => {
                self.ranks[cluster.hosts.len() + id.index()] =
                    offer(cluster.clients[id.index()].due(), due::CLIENT, id.0);
            }
        }
    }

    /// The next step, its time, and the node or client that it can change.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    fn next<P: Protocol>(&self, cluster: &Cluster<P>) -> Option<(Time, Step, Process)> {
        let now = cluster.now();
        let flight = cluster.network().next();
        let mut first = flight.map_or(u64::MAX, |flight| rank(flight.due(), now, due::MESSAGE, 0));
        for &[a, b, c, d] in &self.ranks.as_chunks().0[..(cluster.hosts.len() + cluster.clients.len()).div_ceil(4)] {
            first = first.min(a.min(b).min(c.min(d)));
        }
        let time = Time(first >> 11);
        let id = NodeId(first.to_le_bytes()[0]);
        let timeout = |timer: usize| Step::Timeout(id, P::Timer::ALL[timer].name());
        let step = match first >> 8 & 7 {
            _ if time.max(now) >= Time::END => return None,
            due::MESSAGE => {
                let Flight { id, lost, .. } = *flight?;
                let is_lost = lost.is_some() || cluster.network().links.is_cut(id.from, id.to);
                return Some((time, if is_lost { Step::Drop(id) } else { Step::Deliver(id) }, id.to));
            }
            due::DEADLINE => timeout(expired_deadline(cluster.host(id), now)?),
            due::FLUSH => Step::Flush(id),
            due::HELD => Step::Deliver(cluster.host(id).held.front()?.id),
            due::TIMER => timeout(cluster.host(id).timers.next()?.1),
            _ => return Some((time, Step::Wake(ClientId(id.0)), ClientId(id.0).into())),
        };
        Some((time, step, id.into()))
    }

    /// See [`step_until`].
    pub(crate) fn step_until<P: Protocol>(&mut self, cluster: &mut Cluster<P>, until: Time) -> Result<bool, Refused> {
        match &self.next(cluster) {
            Some((time, step, process)) if *time <= until => {
                // `Step::Until(time)` would do the same, but it would look for the next step again.
                cluster.now = *time;
                cluster.apply_valid(step)?;
                self.update(cluster, *process);
                Ok(true)
            }
            _ => Ok(false),
        }
    }
}

/// The next step and its time. None if nothing will ever happen again.
pub fn next<P: Protocol>(cluster: &Cluster<P>) -> Option<(Time, Step)> {
    Agenda::new(cluster).next(cluster).map(|(time, step, _)| (time, step))
}

/// The index of the first deadline that expired before now.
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
