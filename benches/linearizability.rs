//! Measures how long the linearizability checker takes: the best of three runs in milliseconds, next to a limit.
//!
//! - `check_10k`: 10,000 requests about 100 keys; limit 50 ms.
//! - `check_100k`: 100,000 requests about 100 keys; limit 500 ms.
//! - `check_unknown`: 100,000 requests about 10 keys, one in 20 with an unknown outcome; limit 10,000 ms.
//! - `check_one_key`: 20,000 requests about one key, one in 5 with an unknown outcome; limit 1,000 ms.
//!
//! The histories are linearizable and have 30 concurrent clients. Each request takes effect at a random moment between
//! its call and its return.

#![allow(clippy::float_arithmetic, clippy::cast_precision_loss)]

use std::time::Instant;

use raft_playground::check::linearizability::{Answer, History, Op, Request, Verdict, check_history};
use raft_playground::internals::rng::{Purpose, Rng};

const CLIENTS: u64 = 30;

fn main() {
    for (name, requests, keys, unknown, limit) in [
        ("check_10k", 10_000, 100, 0, 50.0),
        ("check_100k", 100_000, 100, 0, 500.0),
        ("check_unknown", 100_000, 10, 20, 10_000.0),
        ("check_one_key", 20_000, 1, 5, 1_000.0),
    ] {
        let history = history(requests, keys, unknown);
        let best = (0..3).map(|_| milliseconds(&history)).fold(f64::INFINITY, f64::min);
        println!("{name} {best:.1} ms, limit {limit} ms, ratio {:.2}", best / limit);
    }
}

fn milliseconds(history: &History) -> f64 {
    let started = Instant::now();
    let verdict = check_history(history, u64::MAX);
    assert!(matches!(verdict, Verdict::Linearizable { .. }), "the history is linearizable");
    started.elapsed().as_secs_f64() * 1_000.0
}

/// A linearizable history. One in `unknown` requests has an unknown outcome, and half of these take effect; 0 for none.
fn history(count: u64, keys: u64, unknown: u64) -> History {
    let rng = Rng::new(1);
    let draw = |n: u64, what: u64, bound: u64| rng.below(Purpose::Request, [n, what], bound);
    let mut values: Vec<Option<u64>> = vec![None; usize::try_from(keys).expect("few keys")];
    let mut requests: Vec<(u64, Request)> = Vec::new();
    for n in 0..count {
        let (client, key) = (n % CLIENTS, draw(n, 1, keys));
        // The calls of one client are a hundred ticks apart, so that its requests never overlap.
        let call = n / CLIENTS * 100 + draw(n, 2, 30);
        let (at, end) = (call + 1 + draw(n, 3, 30), call + 32 + draw(n, 4, 30));
        let op = match draw(n, 5, 3) {
            0 => Op::Get,
            1 => Op::Put(n.to_string().into()),
            _ => Op::Delete,
        };
        let request = Request { client, key: key.to_string().into(), op, call, returned: Some((end, Answer::Done)) };
        requests.push((at * CLIENTS + client, request));
    }
    requests.sort_by_key(|(at, _)| *at);
    for (n, (_, request)) in (0..).zip(&mut requests) {
        let is_unknown = unknown > 0 && draw(n, 6, unknown) == 0;
        let place: usize = request.key.parse().expect("keys are numbers");
        let value = &mut values[place];
        let answer = match (&request.op, *value) {
            _ if is_unknown && draw(n, 7, 2) == 0 => Answer::Done,
            (Op::Get, Some(value)) => Answer::Value(value.to_string().into()),
            (Op::Put(new), None) => {
                *value = Some(new.parse().expect("values are numbers"));
                Answer::Done
            }
            (Op::Put(_), Some(_)) => Answer::Exists,
            (Op::Get | Op::Delete, None) => Answer::NotFound,
            (Op::Delete, Some(_)) => {
                *value = None;
                Answer::Done
            }
            (op, _) => unreachable!("this benchmark generates no {op:?}"),
        };
        request.returned = request.returned.take().filter(|_| !is_unknown).map(|(end, _)| (end, answer));
    }
    History { requests: requests.into_iter().map(|(_, request)| request).collect() }
}
