//! What the simulation guarantees for every protocol: a refused step changes nothing, views do not influence the run,
//! random numbers depend only on their cause, and clients get the answers of a plain store.

use std::collections::{BTreeMap, BTreeSet};

use raft_playground::internals::kv::outcome_text;
use raft_playground::internals::methods::*;
use raft_playground::internals::sim::{Cluster, Setup, Step, schedule};
use raft_playground::kv::{Command, Store};
use raft_playground::protocol::Protocol;
use raft_playground::protocols::multi_paxos::MultiPaxos;
use raft_playground::protocols::single_server::SingleServer;
use raft_playground::raft::Raft;
use raft_playground::types::{MessageId, NodeId, Span, Time};

use crate::common::clusters::{apply_all, cluster, cluster_after, parse_step, protocols};
use crate::common::random::Random;
use crate::common::settings::settings;

fn raft(seed: u64) -> Setup<Raft> {
    settings(&format!("seed={seed} traffic=true")).setup().expect("valid settings")
}

/// Every protocol with each of these seeds.
fn protocols_and_seeds(seeds: u64) -> impl Iterator<Item = (&'static str, u64)> {
    protocols().into_iter().flat_map(move |protocol| (1..=seeds).map(move |seed| (protocol, seed)))
}

// ------------------------------------------------------------------------------------------------ refused steps

/// Applies a step that the cluster must refuse, and checks that nothing has changed.
fn check_refused<P: Protocol>(cluster: &mut Cluster<P>, step: &Step) {
    let state = |cluster: &Cluster<P>| (format!("{cluster:?}"), cluster.trace_hash(), cluster.steps());
    let before = state(cluster);
    let context = format!("{}, seed {}: `{step}`", P::VOCABULARY.protocol, cluster.setup().seed);
    let refused = cluster.apply(step).expect_err(&context);
    assert!(refused.0.len() > 10, "{context} was refused without a sentence: {refused}");
    assert!(before == state(cluster), "{context} was refused ({refused}) but has changed the cluster");
}

/// The cluster has a crashed node, a cut link and slow disks.
fn check_all_refused<P: Protocol>(setup: Setup<P>, steps: &[&str]) {
    let mut cluster = Cluster::new(setup);
    schedule::run(&mut cluster, Time(1_000_000)).expect("time advances");
    for step in ["crash n1", "disk all 3ms..9ms", "cut c1->n1"] {
        cluster.apply(&parse_step::<P>(step)).expect("a valid step");
    }
    schedule::run(&mut cluster, Time(1_234_567)).expect("time advances");
    for step in steps {
        check_refused(&mut cluster, &parse_step::<P>(step));
    }
    let due = schedule::next(&cluster).expect("an event is due").0;
    check_refused(&mut cluster, &Step::Until(Time(due.0 + 1)));
    check_refused(&mut cluster, &Step::Timeout(NodeId(1), "tea"));
    let in_flight = cluster.network().flights().next().map(|flight| flight.id);
    if let Some(id) = in_flight {
        cluster.apply(&Step::Drop(id)).expect("the message is in flight");
        for step in [Step::Deliver(id), Step::Drop(id), Step::Duplicate(id), Step::Delay(id, Span::millis(5))] {
            check_refused(&mut cluster, &step);
        }
    }
}

/// Steps that are impossible in every cluster of up to 9 nodes and 3 clients while n1 is down.
const IMPOSSIBLE: &[&str] = &[
    "until 1s",
    "crash n1",
    "crash n16",
    "restart n12",
    "pause n1",
    "pause n12",
    "resume n1",
    "resume n12",
    "flush n1",
    "flush n12",
    "wake c9",
    "deliver n1->n2#999999",
    "deliver n12->n13#1",
    "drop n1->n2#999999",
    "duplicate c9->n1#1",
    "delay n1->n2#999999 5ms",
    "isolate n12",
    "partition n1 | n12",
    "cut n1->n12",
    "heal c9->n1",
    "cut c1--c2",
    "latency n12->n1 1ms..2ms",
    "loss c9->n1 5%",
    "drift n12 +5%",
    "disk n12 1ms..2ms",
    "put c9 a 1",
    "get c1 a to n12",
];

#[test]
fn a_refused_step_does_not_change_a_raft_cluster() {
    let more = ["timeout n1 election", "timeout n1 heartbeat", "timeout n12 election", "restart n2", "resume n2"];
    (1..=3).for_each(|seed| check_all_refused(raft(seed), &[IMPOSSIBLE, &more].concat()));
}

#[test]
fn a_refused_step_does_not_change_a_multi_paxos_cluster() {
    let setup = settings("protocol=multi_paxos traffic=true").setup().expect("valid settings");
    let more = ["timeout n2 phase1", "get c1 a to n1", "put c1 a 1 to n5", "align"];
    check_all_refused::<MultiPaxos>(setup, &[IMPOSSIBLE, &more].concat());
}

#[test]
fn a_refused_step_does_not_change_a_single_server() {
    let setup = settings("protocol=single_server traffic=true").setup().expect("valid settings");
    let more = ["isolate n2", "align", "spread", "crash n2"];
    check_all_refused::<SingleServer>(setup, &[IMPOSSIBLE, &more].concat());
}

#[test]
fn a_paused_node_refuses_steps_that_need_a_running_node() {
    let mut cluster = Cluster::new(raft(1));
    cluster.apply(&parse_step::<Raft>("pause n2")).expect("a valid step");
    for step in ["pause n2", "timeout n2", "flush n2", "restart n2", "resume n1"] {
        check_refused(&mut cluster, &parse_step::<Raft>(step));
    }
    cluster.apply(&parse_step::<Raft>("resume n2")).expect("a valid step");
    for step in ["resume", "resume n2", "flush n2"] {
        check_refused(&mut cluster, &parse_step::<Raft>(step));
    }
}

// ------------------------------------------------------------------------------------------------ time

/// Random intervals of different sizes that add up to `total`.
fn random_intervals(total: Span, seed: u64) -> impl Iterator<Item = Span> {
    let (mut random, mut left) = (Random::new(seed), total.0);
    std::iter::from_fn(move || {
        let longest = random.choose(&[1, 20, 1_000, 16_667, 50_000]);
        let interval = (random.below(longest) as u64 + 1).min(left);
        left -= interval;
        (interval > 0).then_some(Span(interval))
    })
}

#[test]
fn a_run_does_not_depend_on_how_time_is_advanced_or_how_often_it_is_viewed() {
    let total = Span::secs(10);
    for (protocol, seed) in protocols_and_seeds(2) {
        let start = || cluster(&format!("protocol={protocol} seed={seed} traffic=true"));
        let mut at_once = start();
        let events = at_once.advance(total).expect("time advances");
        let (mut by_intervals, mut interval_events) = (start(), 0);
        for interval in random_intervals(total, seed) {
            interval_events += by_intervals.advance(interval).expect("time advances");
            let _ = by_intervals.view(None);
        }
        let (mut by_events, mut single_events) = (start(), 0);
        while by_events.view(None).due.is_some_and(|due| due <= Time(total.0)) {
            single_events += u64::from(by_events.step().expect("an event that is due is possible"));
        }
        let rest = Span(total.0 - by_events.view(None).now.0);
        by_events.advance(rest).expect("time advances");
        let context = format!("{protocol}, seed {seed}");
        assert_eq!((events, events), (interval_events, single_events), "{context}");
        for other in [by_intervals, by_events] {
            assert_eq!(at_once.hash(), other.hash(), "{context}");
            assert_eq!(at_once.view(None), other.view(None), "{context}");
            assert_eq!(at_once.events(0), other.events(0), "{context}");
        }
    }
}

#[test]
fn time_can_advance_by_single_microseconds() {
    let [mut slow, mut fast] = [(); 2].map(|()| cluster("seed=3 traffic=true"));
    (0..400_000).for_each(|_| assert!(slow.advance(Span(1)).is_ok()));
    fast.advance(Span::millis(400)).expect("time advances");
    assert_eq!((slow.hash(), slow.view(None)), (fast.hash(), fast.view(None)));
}

// ------------------------------------------------------------------------------------------------ random numbers

#[test]
fn equal_seeds_give_equal_runs_and_different_seeds_different_ones() {
    for protocol in protocols() {
        let hash = |seed: u64| cluster_after(&format!("protocol={protocol} seed={seed} traffic=true"), 2_000).hash();
        let [first, second] = [(); 2].map(|()| (0..40).map(hash).collect::<Vec<u64>>());
        assert_eq!(first, second, "{protocol}");
        assert_eq!(first.into_iter().collect::<BTreeSet<u64>>().len(), 40, "{protocol}");
    }
}

/// The latency of every message in the next two seconds.
fn latencies(mut cluster: Cluster<Raft>) -> BTreeMap<MessageId, u64> {
    let end = cluster.now() + Span::secs(2);
    let mut latencies = BTreeMap::new();
    while schedule::step_until(&mut cluster, end).expect("an event that is due is possible") {
        let new = cluster.network().flights().filter(|flight| flight.sent == cluster.now());
        latencies.extend(new.map(|flight| (flight.id, flight.arrives.since(flight.sent).0)));
    }
    latencies
}

#[test]
fn a_change_to_one_message_does_not_change_the_latency_of_others() {
    for seed in 1..=10 {
        let mut cluster = Cluster::new(raft(seed));
        // Without reordering, a message may have to wait for an earlier one on the same link.
        cluster.apply(&parse_step::<Raft>("reordering all 100%")).expect("a valid step");
        schedule::run(&mut cluster, Time(1_000_000)).expect("time advances");
        let id = cluster.network().flights().next().map(|flight| flight.id).expect("a message in flight");
        let is_same_link = |other: &MessageId| [(id.from, id.to), (id.to, id.from)].contains(&(other.from, other.to));
        let original = latencies(cluster.clone());
        for step in [Step::Duplicate(id), Step::Drop(id), Step::Delay(id, Span::millis(3))] {
            let mut changed = cluster.clone();
            changed.apply(&step).expect("the message is in flight");
            let changed = latencies(changed);
            let in_both: Vec<&MessageId> =
                original.keys().filter(|id| changed.contains_key(id) && !is_same_link(id)).collect();
            assert!(in_both.len() > 50, "seed {seed}, `{step}`: only {} messages are in both runs", in_both.len());
            for id in in_both {
                assert_eq!(original[id], changed[id], "seed {seed}, `{step}` at {}: {id}", cluster.now());
            }
        }
    }
}

// ------------------------------------------------------------------------------------------------ clients

#[test]
fn a_client_has_at_most_one_running_request() {
    for (protocol, seed) in protocols_and_seeds(3) {
        let mut run = cluster(&format!("protocol={protocol} seed={seed} traffic=true"));
        apply_all(&mut run, &["loss all 10%", "duplication all 10%", "reordering all 20%"]);
        // The number of the last request and of the last answer of each client.
        let mut latest = vec![(0, 0); 3];
        for _ in 0..3_000 {
            run.step().expect("an event that is due is possible");
            for (client, latest) in run.view(None).clients.iter().zip(&mut latest) {
                let requested = client.running.as_ref().map_or(client.answered, |running| running.seq);
                let context = format!("{protocol}, seed {seed}: {client:?}");
                assert!((client.answered..=client.answered + 1).contains(&requested), "{context}");
                assert!(requested >= latest.0 && client.answered >= latest.1, "{context}");
                *latest = (requested, client.answered);
            }
        }
        assert!(latest.iter().all(|(_, answered)| *answered > 5), "{protocol}, seed {seed}: {latest:?}");
    }
}

#[test]
fn a_single_client_without_faults_sees_a_plain_store() {
    // In the eventually consistent store, the last write wins.
    for (protocol, seed) in protocols_and_seeds(3).filter(|(protocol, _)| *protocol != "eventual") {
        let mut run = cluster_after(&format!("protocol={protocol} seed={seed}"), 1_000);
        let (mut store, mut random) = (Store::default(), Random::new(seed));
        for number in 1..=60 {
            let key = random.choose(&["a", "b", "c"]).into();
            let command = match random.below(3) {
                0 => Command::Put { key, value: format!("val_{number}").into() },
                1 => Command::Get { key },
                _ => Command::Delete { key },
            };
            apply_all(&mut run, &[&command.to_string().replacen(' ', " c1 ", 1)]);
            run.advance(Span::secs(2)).expect("time advances");
            let client = run.view(None).clients.remove(0);
            let last = client.last.map(|last| (last.text, last.answer));
            let expected = (command.to_string(), outcome_text(&store.apply(&command)));
            assert_eq!(last, Some(expected), "{protocol}, seed {seed}, request {number}");
            assert_eq!(client.answered, number, "{protocol}, seed {seed}");
        }
        let expected: Vec<(String, String)> = store.iter().map(|(k, v)| (k.to_string(), v.to_string())).collect();
        for card in run.view(None).nodes {
            let Some(store) = card.node.store else { continue };
            assert_eq!(store, expected, "{protocol}, seed {seed}: {}", card.name);
        }
    }
}
