//! Compares the shortcuts of the simulation with the plain ways.

use super::flights::Flights;
use super::schedule::Agenda;
use super::*;
use crate::check::InvariantChecker;
use crate::kv::Read;
use crate::protocol::{Answer, Protocol, StepContext, TimerName};
use crate::raft::{Config, Message, Raft, Timer};
use crate::rng::{Purpose, Rng};
use crate::types::{MessageId, NodeId, Process, Time};

#[test]
fn messages_are_in_the_order_of_a_sorted_list() {
    // Many equal times, times in one unit of a key, and times beyond its range.
    for (start, width) in [(0, 3), (0, 100), (0, 100_000), ((1 << 36) - 50, 100), (Time::END.0 - 9, 10)] {
        let mut flights = Flights::<()>::new();
        let mut plain = Vec::<Flight<()>>::new();
        let mut saved = (flights.clone(), plain.clone());
        for serial in 0..1_000 {
            let draw = |what, bound| Rng::new(width).below(Purpose::Fault, [serial.into(), what], bound);
            let node = |what| Process::Node(NodeId(draw(what, 3).to_le_bytes()[0]));
            let id = MessageId { from: node(1), to: node(2), serial, copy: 0 };
            let time = Time(start + draw(3, width));
            match draw(0, 40) {
                0 => saved = (flights.clone(), plain.clone()),
                1 => {
                    flights.restore(&saved.0);
                    plain.clone_from(&saved.1);
                }
                2..18 if !plain.is_empty() => {
                    let flight = plain.remove(usize::try_from(draw(4, 2) * draw(5, plain.len() as u64)).unwrap());
                    assert_eq!(flights.remove(flight.id), Some(flight));
                }
                _ => {
                    assert_eq!(flights.remove(id), None);
                    let lost = (draw(4, 5) == 0).then_some((Time(start + draw(5, width)), LossReason::Random));
                    let payload = Payload::Answer(0, Answer::Busy);
                    let flight = Flight { id, sent: Time::START, arrives: time, lost, payload };
                    let slot = flights.insert(flight.clone());
                    assert_eq!(flights.get(slot), Some(&flight));
                    plain.push(flight);
                    plain.sort_by_key(|flight| (flight.due(), flight.id));
                }
            }
            assert!(flights.iter().eq(&plain), "times from {start}, after {serial} changes");
        }
    }
}

/// Lists all possible steps in the order of their priority, and takes the first of the earliest.
fn plain_next(cluster: &Cluster<Raft>) -> Option<(Time, Step)> {
    let now = cluster.now();
    let mut all: [Vec<(Time, Step)>; 6] = Default::default();
    let [deadlines, flushes, held, messages, timers, clients] = &mut all;
    for (id, host) in NodeId::all(cluster.count()).zip(&cluster.hosts).filter(|(_, host)| !host.paused) {
        let mut own = Vec::new();
        for (index, timer) in Timer::ALL.iter().enumerate() {
            let Some(running) = host.timers.get(index) else { continue };
            own.push((running.due, Step::Timeout(id, timer.name())));
            if timer.is_deadline() && running.due < now && !host.held.is_empty() {
                deadlines.push((now, Step::Timeout(id, timer.name())));
            }
        }
        timers.extend(own.into_iter().min_by_key(|(due, _)| *due));
        flushes.extend(host.disk.next_flush().map(|time| (time, Step::Flush(id))));
        held.extend(host.held.front().map(|flight| (now, Step::Deliver(flight.id))));
    }
    messages.extend(cluster.network().next().map(|flight| {
        let is_lost = flight.lost.is_some() || cluster.network().links.get(flight.id.from, flight.id.to).cut;
        (flight.due(), if is_lost { Step::Drop(flight.id) } else { Step::Deliver(flight.id) })
    }));
    clients.extend(cluster.clients().iter().filter_map(|client| Some((client.due()?, Step::Wake(client.id)))));
    all.into_iter().flatten().map(|(time, step)| (time.max(now), step)).min_by_key(|(time, _)| *time)
}

fn sent(cluster: &Cluster<Raft>) -> Vec<(Process, Process, Message)> {
    let mut all = Vec::new();
    for from in NodeId::all(cluster.count()) {
        StepContext::sent(cluster, from, &mut |to, message| all.push((from.into(), to.into(), message.clone())));
    }
    all
}

fn plainly_sent(cluster: &Cluster<Raft>) -> Vec<(Process, Process, Message)> {
    let message = |event: &StepEvent<Raft>| {
        let StepEvent::Sim(SimEvent::Sent(id)) = event else { return None };
        let Payload::Protocol(message) = &cluster.network().flight(*id)?.payload else { return None };
        Some((id.from, id.to, message.clone()))
    };
    let mut all: Vec<_> = cluster.events().iter().filter_map(message).collect();
    all.sort_by_key(|(from, ..)| *from);
    all
}

#[test]
fn an_agenda_and_fewer_events_change_neither_the_steps_nor_what_checks_see() {
    for seed in 1..=12 {
        // Only leases have deadlines.
        let config = Config { reads: if seed % 2 == 0 { Read::Lease } else { Read::Index }, ..Config::new(5) };
        let setup = Setup::<Raft> { traffic: true, clients: 3, ..Setup::new(seed, config) };
        let plan = faults::plan::<Raft>(seed, Raft::node_count(&setup.protocol), Time(6_000_000));
        let mut plain = Cluster::new(setup.clone());
        let mut fast = Cluster::new(setup);
        fast.skip_unchecked_events();
        for (at, fault) in plan {
            let mut agenda = Agenda::new(&fast);
            while let Some((time, step)) = plain_next(&plain).filter(|(time, _)| *time <= at) {
                plain.now = time;
                plain.apply(&step).unwrap();
                assert_eq!(agenda.step_until(&mut fast, at), Ok(true));
                assert_eq!(fast.trace_hash(), plain.trace_hash(), "seed {seed}: {step} at {time}");
                assert_eq!(sent(&fast), plainly_sent(&plain), "seed {seed}: {step} at {time}");
            }
            assert_eq!(agenda.step_until(&mut fast, at), Ok(false));
            // A clone has its messages in other slots, and a refused step keeps what the last one has sent.
            fast = fast.clone();
            for step in [Step::Crash(NodeId(17)), Step::Until(at), fault] {
                assert_eq!(fast.apply(&step), plain.apply(&step));
                assert_eq!(sent(&fast), plainly_sent(&plain), "seed {seed}: {step} at {at}");
            }
        }
    }
}

#[test]
fn the_check_of_answers_notices_a_new_option_even_in_a_step_that_it_has_missed() {
    for is_missed in [false, true] {
        let mut cluster = Cluster::<Raft>::new(Setup::new(1, Config::new(3)));
        let mut checker = InvariantChecker::default();
        checker.check(&cluster).unwrap();
        cluster.apply(&Step::Set("reads".into(), "local".into())).unwrap();
        if is_missed {
            schedule::step(&mut cluster).unwrap();
        }
        checker.check(&cluster).unwrap();
        assert_eq!(checker.gaps().len(), 1);
    }
}
