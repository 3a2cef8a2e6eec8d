//! The metrics of a run: compared with numbers counted by hand, with what the view shows, and at every moment of a run.

use raft_playground::internals::methods::*;
use raft_playground::internals::metrics::{Metrics, Totals};
use raft_playground::types::{NodeId, Span, Time};

use crate::common::clusters::{advance, apply_all, cluster, cluster_after, protocols};
use crate::common::metrics_example::{check_one_write, one_write, three_nodes};

/// The node that became leader last and still leads.
fn leader(metrics: &Metrics) -> NodeId {
    let period = metrics.leader_periods.iter().rev().find(|period| period.until.is_none());
    period.unwrap_or_else(|| panic!("no node leads at {}", metrics.now)).node
}

#[test]
fn the_metrics_of_a_short_run_are_those_counted_by_hand() {
    check_one_write(&one_write());
}

// ------------------------------------------------------------------------------------------------ messages

#[test]
fn without_losses_every_message_was_received_or_is_in_flight() {
    for protocol in protocols() {
        let mut run = cluster(&format!("protocol={protocol} seed=11"));
        for _ in 0..60 {
            advance(&mut run, 37);
            let nodes = run.metrics().nodes;
            let sum = |of: fn(&Totals) -> u64| nodes.iter().map(|node| of(&node.totals)).sum::<u64>();
            let in_flight = run.view(None).messages.len() as u64;
            assert_eq!(sum(|totals| totals.sent), sum(|totals| totals.received) + in_flight, "{protocol}");
            assert!(sum(|totals| totals.sent_bytes) >= sum(|totals| totals.received_bytes));
        }
        let has_peers = run.view(None).nodes.len() > 1;
        let is_busy = run.metrics().nodes.iter().any(|node| node.totals.sent > 20);
        assert_eq!(is_busy, has_peers, "{protocol}: too few messages");
    }
}

#[test]
fn a_lost_message_counts_as_sent_and_each_copy_counts_as_received() {
    let mut run = three_nodes();
    apply_all(&mut run, &["cut n1->n2", "timeout n1", "duplicate n1->n3#1"]);
    advance(&mut run, 19);
    let received: Vec<u64> = run.metrics().nodes.iter().map(|node| node.totals.received).collect();
    assert_eq!((run.metrics().nodes[0].totals.sent, &received[..]), (2, &[0, 0, 2][..]));
}

// ------------------------------------------------------------------------------------------------ leaders and commits

#[test]
fn the_metrics_agree_with_the_view() {
    for protocol in protocols() {
        let mut run = cluster(&format!("protocol={protocol} seed=5 traffic=true"));
        for _ in 0..40 {
            advance(&mut run, 150);
            let (metrics, view) = (run.metrics(), run.view(None));
            for (node, card) in metrics.nodes.iter().zip(&view.nodes) {
                assert_eq!((node.id, &node.name), (card.id, &card.name));
                assert!(node.totals.lead_successes <= node.totals.lead_attempts, "{node:?}");
                assert_eq!(node.leads, card.is_leader(), "{protocol}");
                let periods = metrics.leader_periods.iter().filter(|period| period.node == node.id);
                let led = periods.map(|period| period.until.unwrap_or(metrics.now).since(period.from).0).sum();
                assert_eq!(node.totals.led, Span(led));
                assert!(node.commit.count <= node.totals.committed);
                let in_buckets: u64 = node.commit.buckets.iter().map(|bucket| bucket.count).sum();
                assert_eq!(node.commit.count, in_buckets);
            }
            let answered: u64 = view.clients.iter().map(|card| card.answered).sum();
            assert_eq!(metrics.answer.count, answered, "{protocol}");
            let committed = metrics.nodes.iter().map(|node| node.totals.committed).max();
            assert_eq!(committed, view.nodes.iter().map(|card| card.node.committed).max());
            // If there was only one leader, it has measured the latency of all commits.
            if let [_] = &metrics.leader_periods[..] {
                assert_eq!(Some(metrics.commit.count), committed, "{protocol}");
            }
        }
        assert!(run.metrics().answer.count > 50, "{protocol}: only {} answers", run.metrics().answer.count);
        assert_eq!(run.metrics().leader_periods.is_empty(), protocol == "eventual", "{protocol}: no node has led");
    }
}

#[test]
fn a_crash_ends_a_leader_period_and_keeps_all_counters() {
    let mut run = cluster_after("seed=3", 1_000);
    apply_all(&mut run, &["put c1 a val_1"]);
    advance(&mut run, 500);
    let before = run.metrics();
    let first = leader(&before);
    apply_all(&mut run, &[&format!("crash {first}")]);
    advance(&mut run, 1_000);
    apply_all(&mut run, &[&format!("restart {first}")]);
    advance(&mut run, 1_000);
    let after = run.metrics();
    assert_ne!(leader(&after), first);
    let (old, new) = (&before.nodes[first.index()], &after.nodes[first.index()]);
    assert_eq!((new.totals.lead_successes, new.totals.led, new.leads), (1, old.totals.led, false));
    assert_eq!(after.leader_periods[0].until, Some(before.now));
    // After the restart it learns about the no-op of the new leader.
    assert_eq!((old.totals.committed, new.totals.committed), (2, 3));
    assert_eq!(old.commit, new.commit, "only leaders measure the commit latency");
}

#[test]
fn an_isolated_leader_keeps_leading_and_its_uncommitted_entries_have_no_latency() {
    let mut run = cluster_after("seed=3", 1_000);
    apply_all(&mut run, &["set check_quorum false"]);
    let first = leader(&run.metrics());
    apply_all(&mut run, &[&format!("isolate {first}"), &format!("put c1 a val_1 to {first}")]);
    advance(&mut run, 1_000);
    let isolated = run.metrics();
    let leaders = isolated.nodes.iter().filter(|node| node.leads).count();
    assert_eq!((leaders, leader(&isolated) == first), (2, false), "two nodes lead, in different terms");
    let measured = isolated.nodes[first.index()].commit.count;
    apply_all(&mut run, &["heal"]);
    advance(&mut run, 1_000);
    let healed = run.metrics();
    assert_eq!(healed.nodes.iter().filter(|node| node.leads).count(), 1);
    assert_eq!(healed.nodes[first.index()].commit.count, measured);
}

#[test]
fn a_single_server_leads_whenever_it_runs() {
    let mut run = cluster("protocol=single_server");
    apply_all(&mut run, &["disk all 5ms", "put c1 a val_1"]);
    advance(&mut run, 400);
    apply_all(&mut run, &["crash n1"]);
    advance(&mut run, 100);
    apply_all(&mut run, &["restart n1"]);
    advance(&mut run, 500);
    let metrics = run.metrics();
    let [server] = &metrics.nodes[..] else { panic!("{} nodes", metrics.nodes.len()) };
    assert_eq!((server.totals.lead_attempts, server.totals.lead_successes, server.totals.committed), (0, 0, 1));
    assert_eq!(server.totals.led, Span::millis(900));
    assert_eq!(server.commit.longest, Some(Span::millis(5)), "the time of the disk write");
    let periods: Vec<(Time, Option<Time>)> =
        metrics.leader_periods.iter().map(|period| (period.from, period.until)).collect();
    assert_eq!(periods, [(Time(0), Some(Time(400_000))), (Time(500_000), None)]);
    assert!(metrics.leader_periods.iter().all(|period| period.epoch.is_none()));
}

// ------------------------------------------------------------------------------------------------ time

#[test]
fn every_moment_keeps_its_metrics_after_time_travel() {
    for protocol in protocols() {
        let mut run = cluster(&format!("protocol={protocol} seed=9 traffic=true"));
        let mut seen = Vec::new();
        for round in 0..60 {
            advance(&mut run, 613);
            if round == 20 {
                apply_all(&mut run, &["crash n1"]);
                seen.push((run.exact_moment(), run.metrics()));
                apply_all(&mut run, &["restart n1"]);
            }
            seen.push((run.exact_moment(), run.metrics()));
        }
        for index in 0..seen.len() {
            let (moment, metrics) = &seen[index * 17 % seen.len()];
            run.seek_moment(*moment).expect("a moment of this run");
            assert_eq!(run.metrics(), *metrics, "{protocol} at {moment}");
        }
        // A new branch starts with the metrics of the moment at which it begins.
        let (moment, metrics) = &seen[10];
        run.seek_moment(*moment).expect("a moment of this run");
        apply_all(&mut run, &["put c1 z val_1"]);
        assert_eq!((&run.metrics().leader_periods, run.metrics().now), (&metrics.leader_periods, metrics.now));
        let (last, metrics) = seen.last().expect("some moments");
        run.switch(1).expect("the first branch");
        run.seek_moment(*last).expect("a moment of this branch");
        assert_eq!(run.metrics(), *metrics, "{protocol}: the first branch is unchanged");
    }
}

#[test]
fn samples_add_up_to_the_totals_and_are_less_frequent_in_a_long_run() {
    let mut run = cluster("seed=2 traffic=true");
    for (seconds, interval) in [(1, 250), (30, 250), (33, 500), (70, 1_000)] {
        let (now, interval) = (Time(seconds * 1_000_000), Span::millis(interval));
        let rest = now.since(run.moment().at);
        run.advance(rest).expect("time advances");
        let metrics = run.metrics();
        assert_eq!((metrics.now, metrics.interval), (now, interval));
        let expected: Vec<Time> = (1..).map(|count| Time(interval.0 * count)).take_while(|at| *at < now).collect();
        assert_eq!(metrics.times, [expected, vec![now]].concat());
        for node in &metrics.nodes {
            let (over_time, totals) = (&node.totals_over_time, node.totals);
            for (samples, total) in [
                (&over_time.lead_attempts, totals.lead_attempts),
                (&over_time.lead_successes, totals.lead_successes),
                (&over_time.sent, totals.sent),
                (&over_time.sent_bytes, totals.sent_bytes),
                (&over_time.received, totals.received),
                (&over_time.received_bytes, totals.received_bytes),
                (&over_time.committed, totals.committed),
                (&over_time.led, totals.led.0),
            ] {
                assert_eq!((samples.len(), samples.last()), (metrics.times.len(), Some(&total)));
                assert!(samples.is_sorted(), "a total has decreased: {samples:?}");
            }
        }
    }
}

#[test]
fn the_samples_of_a_new_node_start_with_zeros() {
    let mut run = cluster_after("seed=4", 1_000);
    let first = leader(&run.metrics());
    apply_all(&mut run, &["start n6", &format!("tell {first} add n6")]);
    advance(&mut run, 1_000);
    let metrics = run.metrics();
    let [.., new] = &metrics.nodes[..] else { panic!("no nodes") };
    assert_eq!((new.id, metrics.nodes.len()), (NodeId(6), 6));
    assert_eq!(&new.totals_over_time.received[..4], [0, 0, 0, 0], "the samples of the first second");
    assert!(new.totals.received > 5 && new.totals.committed > 1, "{:?}", new.totals);
}
