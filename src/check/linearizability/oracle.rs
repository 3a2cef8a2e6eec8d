//! Compares the checker with the one of the `stateright` crate, which other people wrote with another method: it tries
//! the next request of each thread in turn, and remembers nothing.

use std::collections::HashMap;

use stateright::semantics::{ConsistencyTester, LinearizabilityTester, SequentialSpec};

use super::tests::{delete, get, get_nothing, put, random_history, serve};
use super::*;

/// One key of the store as a sequential specification, and whether puts overwrite.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct Key(Option<Text>, bool);

impl SequentialSpec for Key {
    type Op = Op;
    type Ret = Answer;

    fn invoke(&mut self, op: &Op) -> Answer {
        let (answer, value) = serve(op, self.0.take(), self.1);
        self.0 = value;
        answer
    }
}

/// The result of Stateright. Each request has its own thread, and one with an unknown outcome never returns.
fn is_linearizable(history: &History, overwrites: bool) -> bool {
    let mut testers: HashMap<&str, LinearizabilityTester<usize, Key>> = HashMap::new();
    // Calls come before returns of the same time, because such requests overlap.
    let calls = history.requests.iter().enumerate().map(|(n, request)| (request.call, false, n));
    let returns = history.requests.iter().enumerate();
    let returns = returns.filter_map(|(n, request)| request.returned.as_ref().map(|(end, _)| (*end, true, n)));
    let mut events: Vec<(u64, bool, usize)> = calls.chain(returns).collect();
    events.sort_unstable();
    for (_, is_return, n) in events {
        let Request { key, op, returned, .. } = &history.requests[n];
        let tester = testers.entry(key).or_insert_with(|| LinearizabilityTester::new(Key(None, overwrites)));
        match (is_return, returned) {
            (true, Some((_, answer))) => tester.on_return(n, answer.clone()).expect("the call came before"),
            _ => tester.on_invoke(n, op.clone()).expect("the thread is free"),
        };
    }
    testers.values().all(ConsistencyTester::is_consistent)
}

/// Joins several small histories, each with its own key.
fn join_histories(seeds: std::ops::Range<u64>) -> History {
    let parts = seeds.map(|seed| (seed, random_history(seed, false)));
    let requests = parts.flat_map(|(seed, history)| {
        let key: Text = format!("k{seed}").into();
        history.requests.into_iter().map(move |request| Request { key: key.clone(), ..request })
    });
    History { requests: requests.collect() }
}

#[test]
fn the_checker_agrees_with_stateright_on_100_000_small_histories() {
    let mut linearizable = 0;
    for seed in 0..100_000 {
        let overwrites = seed % 2 == 1;
        let history = if seed % 4 == 0 { join_histories(seed..seed + 2) } else { random_history(seed, overwrites) };
        let expected = is_linearizable(&history, overwrites);
        let verdict = check_in_store(&history, overwrites, u64::MAX);
        assert_eq!(
            matches!(verdict, Verdict::Linearizable { .. }),
            expected,
            "history {seed}: {history:#?}\n{verdict:?}"
        );
        linearizable += u32::from(expected);
    }
    assert!((20_000..80_000).contains(&linearizable), "{linearizable} are linearizable");
}

#[test]
fn both_checkers_reject_known_anomalies_and_accept_similar_valid_histories() {
    let unanswered = |op, call| Request { client: 3, key: "a".into(), op, call, returned: None };
    // The valid history has a later return, so that two requests overlap, or one more request.
    let pairs = [
        ("a lost put", vec![put("1", 1, 2), get_nothing(3, 4)], vec![put("1", 1, 3), get_nothing(3, 4)]),
        (
            "a stale read",
            vec![put("1", 1, 2), delete(1, 3, 4), put("2", 5, 6), get("1", 7, 8)],
            vec![put("1", 1, 2), delete(1, 3, 8), put("2", 5, 9), get("1", 7, 8)],
        ),
        (
            "one value deleted twice",
            vec![put("1", 1, 2), delete(1, 3, 4), delete(2, 5, 6)],
            vec![put("1", 1, 2), delete(1, 3, 4), delete(2, 5, 6), unanswered(Op::Put("2".into()), 5)],
        ),
        (
            "an unanswered put that takes effect twice",
            vec![unanswered(Op::Put("1".into()), 1), get("1", 2, 3), delete(1, 4, 5), get("1", 6, 7)],
            vec![unanswered(Op::Put("1".into()), 1), get("1", 2, 3), delete(1, 4, 6), get("1", 6, 7)],
        ),
    ];
    for (anomaly, wrong, valid) in pairs {
        let wrong = History { requests: wrong };
        let valid = History { requests: valid };
        let verdict = check_history(&wrong, u64::MAX);
        assert!(!is_linearizable(&wrong, false) && matches!(verdict, Verdict::NotLinearizable { .. }), "{anomaly}");
        let verdict = check_history(&valid, u64::MAX);
        assert!(is_linearizable(&valid, false) && matches!(verdict, Verdict::Linearizable { .. }), "without {anomaly}");
    }
}
