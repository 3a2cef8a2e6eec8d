//! The metrics of a run that is short enough to count them by hand. They must be the same natively and in wasm.

use raft_playground::internals::methods::*;
use raft_playground::internals::metrics::{Bucket, Metrics, Totals};
use raft_playground::playground::{Playground, open};
use raft_playground::types::{NodeId, Span, Time};

use super::settings::settings;

/// Three nodes and one client. A message takes 10 ms, a write to a disk takes no time.
pub(crate) fn three_nodes() -> Playground {
    open(&settings("num_nodes=3 num_clients=1 network.latency=10ms pre_vote=false"))
        .unwrap_or_else(|why| panic!("{why}"))
}

/// The metrics at 85 ms of this run:
///
/// | time | event |
/// | --- | --- |
/// | 20 ms | n1 becomes the leader and adds a no-op |
/// | 40 ms | n1 commits the no-op |
/// | 45 ms | the client sends a put |
/// | 55 ms | n1 adds the put |
/// | 70 ms | n1 sends heartbeats |
/// | 75 ms | n1 commits the put |
/// | 85 ms | the client gets the answer |
pub(crate) fn one_write() -> Metrics {
    let mut cluster = three_nodes();
    cluster.apply("timeout n1").unwrap_or_else(|why| panic!("{why}"));
    cluster.advance(Span::millis(45)).unwrap_or_else(|why| panic!("{why}"));
    cluster.apply("put c1 a val_1 to n1").unwrap_or_else(|why| panic!("{why}"));
    cluster.advance(Span::millis(40)).unwrap_or_else(|why| panic!("{why}"));
    cluster.metrics()
}

/// Compares the metrics of [`one_write`] with those that were counted by hand.
pub(crate) fn check_one_write(metrics: &Metrics) {
    let (vote, vote_reply, ack, heartbeat) = (1 + 3 * 8 + 2, 1 + 8 + 2, 1 + 3 * 8 + 1 + 8, 1 + 5 * 8);
    // The no-op has no text. The put has `a` and `val_1`.
    let (noop, put) = (heartbeat + 16 + 16, heartbeat + 16 + 16 + 6);
    let (request, answer) = (1 + 16 + 6, 1 + 8 + 1);
    let leader = Totals {
        lead_attempts: 1,
        lead_successes: 1,
        sent: 4 * 2 + 1,
        sent_bytes: 2 * (vote + noop + put + heartbeat) + answer,
        received: 3 * 2 + 1,
        received_bytes: 2 * (vote_reply + ack + ack) + request,
        committed: 2,
        led: Span::millis(65),
    };
    let follower = Totals {
        sent: 4,
        sent_bytes: vote_reply + 3 * ack,
        received: 4,
        received_bytes: vote + noop + put + heartbeat,
        // The heartbeat was sent before the put was committed.
        committed: 1,
        ..Totals::default()
    };
    let counted: Vec<Totals> = metrics.nodes.iter().map(|node| node.totals).collect();
    assert_eq!(counted, [leader, follower, follower]);
    let bucket = |from, to, count| Bucket { from: Span(from), to: Span(to), count };
    let [first, second, _] = &metrics.nodes[..] else { panic!("{} nodes", metrics.nodes.len()) };
    assert_eq!(first.commit.buckets, [bucket(16_384, 20_479, 2)], "each commit took 20 ms");
    assert_eq!((first.commit.median, first.commit.longest), (Some(Span::millis(20)), Some(Span::millis(20))));
    assert_eq!(first.answer.buckets, [bucket(32_768, 40_959, 1)], "the client waited for 40 ms");
    assert_eq!((second.commit.count, second.answer.count), (0, 0));
    assert_eq!((&metrics.commit, &metrics.answer), (&first.commit, &first.answer));
    assert_eq!((first.leads, second.leads), (true, false));
    let [period] = &metrics.leader_periods[..] else { panic!("{:?}", metrics.leader_periods) };
    assert_eq!((period.node, period.from, period.until), (NodeId(1), Time(20_000), None));
    assert_eq!(period.epoch.as_ref().map(|epoch| epoch.text.as_str()), Some("1"));
    assert_eq!((metrics.now, &metrics.times[..]), (Time(85_000), &[Time(85_000)][..]));
}
