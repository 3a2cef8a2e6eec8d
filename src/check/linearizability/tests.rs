//! Compares the checker with brute force, and checks known anomalies and long histories.

use super::*;
use crate::rng::{Purpose, Rng};

/// The answer of a server whose key has this value, and the value after that.
pub(super) fn serve(op: &Op, value: Option<Text>, overwrites: bool) -> (Answer, Option<Text>) {
    match (op, value) {
        (Op::Put(new), None) => (Answer::Done, Some(new.clone())),
        (Op::Put(new), Some(_)) if overwrites => (Answer::Done, Some(new.clone())),
        (Op::Put(_), Some(value)) => (Answer::Exists, Some(value)),
        (Op::Get, Some(value)) => (Answer::Value(value.clone()), Some(value)),
        (Op::Get | Op::Delete, None) => (Answer::NotFound, None),
        (Op::Delete, Some(_)) => (Answer::Done, None),
    }
}

/// Tries every order of the requests in the bit set `left`, with and without those of unknown outcome.
fn has_order(requests: &[&Request], value: Option<&Text>, left: u32, overwrites: bool) -> bool {
    let open = || (0..requests.len()).filter(|at| left >> at & 1 == 1);
    if open().all(|at| requests[at].returned.is_none()) {
        return true;
    }
    let first_end = open().filter_map(|at| requests[at].returned.as_ref().map(|(end, _)| *end)).min();
    open().filter(|at| first_end.is_none_or(|end| requests[*at].call <= end)).any(|at| {
        let request = requests[at];
        let rest = left & !(1 << at);
        let (answer, after) = serve(&request.op, value.cloned(), overwrites);
        let fits = request.returned.as_ref().is_none_or(|(_, seen)| *seen == answer);
        fits && has_order(requests, after.as_ref(), rest, overwrites)
    })
}

pub(super) fn is_linearizable_by_brute_force(history: &History, overwrites: bool) -> bool {
    let requests: Vec<&Request> = history.requests.iter().collect();
    has_order(&requests, None, (1 << requests.len()) - 1, overwrites)
}

/// Up to seven requests on one key with random answers. About half of these histories are linearizable.
pub(super) fn random_history(seed: u64, overwrites: bool) -> History {
    let rng = Rng::new(seed);
    let draw = |what: u64, bound: u64| rng.below(Purpose::Request, [what, 0], bound);
    let count = 2 + draw(1, 6);
    let request = |n: u64| {
        let draw = |what: u64, bound: u64| draw(100 * (n + 1) + what, bound);
        let value: Text = if draw(1, 2) == 0 { "x".into() } else { "y".into() };
        let (op, answer) = match draw(2, 6) {
            0 | 1 => (Op::Put(value), Answer::Done),
            2 if !overwrites || draw(3, 20) == 0 => (Op::Put(value), Answer::Exists),
            2 | 3 => (Op::Get, if draw(3, 3) == 0 { Answer::NotFound } else { Answer::Value(value) }),
            4 => (Op::Delete, Answer::Done),
            _ => (Op::Delete, if draw(3, 3) == 0 { Answer::Done } else { Answer::NotFound }),
        };
        let call = draw(4, 20);
        let returned = (draw(5, 5) > 0).then(|| (call + draw(6, 12), answer));
        Request { client: n, key: "k".into(), op, call, returned }
    };
    History { requests: (0..count).map(request).collect() }
}

#[test]
fn the_checker_agrees_with_brute_force_on_100_000_small_histories() {
    let mut linearizable = 0;
    let mut with_unknown = 0;
    for seed in 0..100_000 {
        let overwrites = seed % 2 == 1;
        let history = random_history(seed, overwrites);
        let expected = is_linearizable_by_brute_force(&history, overwrites);
        let verdict = check_in_store(&history, overwrites, u64::MAX);
        assert_eq!(matches!(verdict, Verdict::Linearizable { .. }), expected, "seed {seed}: {history:#?}\n{verdict:?}");
        linearizable += u32::from(expected);
        with_unknown += u32::from(history.requests.iter().any(|request| request.returned.is_none()));
        match verdict {
            Verdict::Linearizable { orders } => {
                assert!(explains(&history, overwrites, &orders[0].1), "seed {seed}: {orders:?}");
            }
            Verdict::NotLinearizable { conflict, .. } if seed % 10 < 2 => {
                assert_minimal(&history, overwrites, &conflict);
            }
            Verdict::NotLinearizable { .. } => {}
            Verdict::Undecided { .. } => panic!("seed {seed} has few requests"),
        }
    }
    assert!(
        (20_000..80_000).contains(&linearizable) && with_unknown > 20_000,
        "{linearizable} are linearizable, {with_unknown} have unknown outcomes"
    );
}

/// Whether one server that handles the requests in this order gives their answers, each between its call and its
/// return.
fn explains(history: &History, overwrites: bool, order: &[usize]) -> bool {
    let mut value: Option<Text> = None;
    let mut now = 0;
    let answered = history.requests.iter().filter(|request| request.returned.is_some()).count();
    let ordered = order.iter().filter(|place| history.requests[**place].returned.is_some()).count();
    answered == ordered
        && order.iter().all(|place| {
            let request = &history.requests[*place];
            now = now.max(request.call);
            let (answer, after) = serve(&request.op, value.take(), overwrites);
            value = after;
            request.returned.as_ref().is_none_or(|(end, seen)| *seen == answer && now <= *end)
        })
}

/// Asserts that the conflict holds whatever the other outcomes, and that it needs each of its requests.
fn assert_minimal(history: &History, overwrites: bool, conflict: &[usize]) {
    let places: Vec<usize> = (0..history.requests.len()).collect();
    let is_conflict = |is_selected: &dyn Fn(usize) -> bool| {
        matches!(
            search(&KeyHistory::with_answers(history, overwrites, &places, is_selected), u64::MAX.into()).0,
            SearchResult::NoOrder(_)
        )
    };
    assert!(is_conflict(&|place| conflict.contains(&place)), "{history:#?}\n{conflict:?}");
    for removed in conflict {
        let is_selected = |place: usize| conflict.contains(&place) && place != *removed;
        assert!(!is_conflict(&is_selected), "{history:#?}\n{conflict:?}");
    }
}

fn request(client: u64, op: Op, call: u64, end: u64, answer: Answer) -> Request {
    Request { client, key: "a".into(), op, call, returned: Some((end, answer)) }
}

pub(super) fn put(value: &str, call: u64, end: u64) -> Request {
    request(1, Op::Put(value.into()), call, end, Answer::Done)
}

pub(super) fn get(value: &str, call: u64, end: u64) -> Request {
    request(2, Op::Get, call, end, Answer::Value(value.into()))
}

pub(super) fn get_nothing(call: u64, end: u64) -> Request {
    request(2, Op::Get, call, end, Answer::NotFound)
}

pub(super) fn delete(client: u64, call: u64, end: u64) -> Request {
    request(client, Op::Delete, call, end, Answer::Done)
}

fn conflict(requests: Vec<Request>) -> Vec<usize> {
    match check_history(&History { requests }, u64::MAX) {
        Verdict::NotLinearizable { conflict, .. } => conflict,
        other => panic!("the history has a conflict: {other:?}"),
    }
}

#[test]
fn known_anomalies_are_reported_with_a_minimal_conflict() {
    // A lost put, between valid requests.
    assert_eq!(conflict(vec![get_nothing(1, 2), put("1", 3, 4), get_nothing(5, 6), get_nothing(7, 8)]), [1, 2]);
    // A stale read: the value was deleted before, and put only once.
    assert_eq!(conflict(vec![put("1", 1, 2), delete(1, 3, 4), put("2", 5, 6), get("1", 7, 8)]), [1, 3]);
    // One value, deleted twice.
    assert_eq!(conflict(vec![put("1", 1, 2), delete(1, 3, 4), delete(2, 5, 6), get_nothing(7, 8)]), [1, 2]);
    // A value that no client has put.
    assert_eq!(conflict(vec![get("7", 1, 2)]), [0]);
    // While a put runs, reads may find the old or the new value, but not the new one first.
    let slow_put = || put("1", 1, 9);
    assert_eq!(conflict(vec![slow_put(), get("1", 2, 3), get_nothing(4, 5)]), [1, 2]);
    let valid = History { requests: vec![slow_put(), get_nothing(2, 3), get("1", 4, 5)] };
    assert!(matches!(check_history(&valid, u64::MAX), Verdict::Linearizable { .. }));
}

#[test]
fn a_store_that_overwrites_has_anomalies_too() {
    let verdict =
        |requests: &[Request]| match check_overwriting_history(&History { requests: requests.to_vec() }, u64::MAX) {
            Verdict::NotLinearizable { conflict, .. } => conflict,
            _ => Vec::new(),
        };
    let register = [put("1", 1, 2), put("2", 3, 4), get("2", 5, 6)];
    assert_eq!((verdict(&register), conflict(register.to_vec())), (vec![], vec![0, 1]));
    assert_eq!(verdict(&[put("1", 1, 2), put("2", 3, 4), get("1", 5, 6)]), [0, 1, 2], "a stale read");
    let twice = [put("1", 1, 9), get("1", 2, 3), put("2", 4, 5), get("1", 10, 11)];
    assert_eq!(verdict(&twice), [1, 2, 3], "the first put takes effect twice");
    assert_eq!(verdict(&[put("1", 1, 2), request(1, Op::Put("2".into()), 3, 4, Answer::Exists)]), [1]);
}

#[test]
fn puts_that_were_given_up_and_never_seen_cost_the_online_checker_no_states() {
    let unknown = (0..40).map(|n| Request { returned: None, ..put(&format!("lost {n}"), 0, 0) });
    // The helper gives up the requests at even places.
    let mut requests: Vec<Request> =
        unknown.zip(1..).flat_map(|(lost, n)| [lost, put("1", 2 * n, 2 * n + 1)]).collect();
    requests.extend([get("lost 7", 100, 101), get("1", 102, 103)]);
    assert_eq!(online::tests::first_wrong_answer(&History { requests }, true), (Some(103), false));
}

#[test]
fn a_request_of_unknown_outcome_may_take_effect_once_or_never() {
    let unknown = |op| Request { client: 3, key: "a".into(), op, call: 1, returned: None };
    let late = vec![unknown(Op::Put("1".into())), get_nothing(5, 6), get("1", 7, 8)];
    assert!(matches!(check_history(&History { requests: late }, u64::MAX), Verdict::Linearizable { .. }));
    let twice = vec![unknown(Op::Put("1".into())), get("1", 5, 6), delete(2, 7, 8), get("1", 9, 10)];
    assert_eq!(conflict(twice), [2, 3], "the put cannot take effect twice");
}

#[test]
fn a_million_requests_take_neither_much_stack_nor_much_time() {
    let value = |n: u64| -> Text { format!("{}", n / 4).into() };
    let one = |n: u64| {
        let (op, answer) = match n % 4 {
            0 => (Op::Put(value(n)), Answer::Done),
            1 => (Op::Get, Answer::Value(value(n))),
            2 => (Op::Put("other".into()), Answer::Exists),
            _ => (Op::Delete, Answer::Done),
        };
        request(n % 7, op, 10 * n, 10 * n + 9, answer)
    };
    let history = History { requests: (0..1_000_000).map(one).collect() };
    let Verdict::Linearizable { orders } = check_history(&history, u64::MAX) else { panic!("it is linearizable") };
    assert_eq!(orders[0].1.len(), 1_000_000);
    assert_eq!(check_history(&history, 1_000), Verdict::Undecided { key: "a".into() });
}

/// A linearizable history of one key: each request takes effect at a random moment between its call and its return. One
/// in `unknown` requests has no known outcome; half of these take effect.
fn served_history(seed: u64, clients: u64, count: u64, unknown: u64, overwrites: bool) -> History {
    let rng = Rng::new(seed);
    let draw = |n: u64, what: u64, bound: u64| rng.below(Purpose::Request, [n, what], bound);
    let drawn = |n: u64| {
        // The calls of one client are a hundred ticks apart, so that its requests never overlap.
        let call = n / clients * 100 + draw(n, 2, 30);
        let op = match draw(n, 5, 3) {
            0 => Op::Get,
            1 => Op::Put(format!("{}", draw(n, 6, 1 + count / 2)).into()),
            _ => Op::Delete,
        };
        (call + 1 + draw(n, 3, 30), n, op, call, call + 32 + draw(n, 4, 30))
    };
    let mut drawn: Vec<_> = (0..count).map(drawn).collect();
    drawn.sort_by_key(|(at, n, ..)| (*at, *n));
    let mut value: Option<Text> = None;
    let mut requests = Vec::new();
    for (_, n, op, call, end) in drawn {
        let is_unknown = draw(n, 7, unknown) == 0;
        let mut returned = None;
        if !is_unknown || draw(n, 8, 2) != 0 {
            let (answer, after) = serve(&op, value, overwrites);
            value = after;
            if !is_unknown {
                returned = Some((end, answer));
            }
        }
        requests.push(Request { client: n % clients, key: "k".into(), op, call, returned });
    }
    History { requests }
}

#[test]
fn linearizable_histories_with_many_clients_and_unknown_outcomes_take_few_steps() {
    for clients in [3, 10, 20, 30] {
        for unknown in [2, 5, 20, 1_000_000] {
            for seed in 0..4 {
                // If puts overwrite, more of them can come next, and 30 clients take more steps.
                let overwrites = seed == 3 && clients <= 20;
                let history = served_history(seed, clients, 5_000, unknown, overwrites);
                let verdict = check_in_store(&history, overwrites, 1_000_000);
                let Verdict::Linearizable { orders } = &verdict else {
                    panic!("{clients} clients, 1 in {unknown} unknown, seed {seed}: {verdict:?}");
                };
                assert!(
                    explains(&history, overwrites, &orders[0].1),
                    "{clients} clients, 1 in {unknown} unknown, seed {seed}"
                );
            }
        }
    }
}

#[test]
fn one_wrong_answer_among_many_leads_to_a_small_conflict() {
    let mut refused = 0;
    let mut sizes = Vec::new();
    for seed in 0..70 {
        let overwrites = seed >= 50;
        let mut history = served_history(seed, 6, 600, 100, overwrites);
        let place = usize::try_from(Rng::new(seed).below(Purpose::Request, [0, 99], 600)).expect("below 600");
        let Request { op, returned: Some((_, answer)), .. } = &mut history.requests[place] else { continue };
        *answer = match (&*op, &*answer) {
            (Op::Get, Answer::NotFound) => Answer::Value(seed.to_string().into()),
            (Op::Get, _) => Answer::NotFound,
            (Op::Put(_), Answer::Done) => Answer::Exists,
            (Op::Delete, Answer::Done) => Answer::NotFound,
            _ => Answer::Done,
        };
        // With many unknown outcomes, the online checker soon has too many states and gives up.
        let (wrong, gave_up) = online::tests::first_wrong_answer(&history, overwrites);
        match check_in_store(&history, overwrites, u64::MAX) {
            Verdict::NotLinearizable { conflict, .. } => {
                assert!(wrong.is_some() || gave_up, "seed {seed}");
                assert_minimal(&history, overwrites, &conflict);
                refused += 1;
                sizes.push(conflict.len());
            }
            verdict => assert!(wrong.is_none() && matches!(verdict, Verdict::Linearizable { .. }), "seed {seed}"),
        }
    }
    sizes.sort_unstable();
    // Some conflicts are long: if no get shows a value, only the number of puts and deletes does.
    assert!(refused >= 20 && sizes[sizes.len() / 3] <= 3, "{refused} are refused, with conflicts of {sizes:?}");
}

/// Each value is put, read and deleted, one after another.
fn rounds(count: u64) -> Vec<Request> {
    let round = |n: u64| {
        let value = n.to_string();
        let start = 10 * n;
        [put(&value, start, start + 2), get(&value, start + 1, start + 4), delete(3, start + 5, start + 7)]
    };
    (0..count).flat_map(round).collect()
}

#[test]
fn a_conflict_of_distant_requests_takes_steps_in_proportion_to_the_history() {
    for count in [200, 2_000] {
        let end = 10 * count;
        // In the second history, the first get shows that the only put of its value has taken effect.
        let unknown = Request { returned: None, ..put("old", 0, 0) };
        let seen = [unknown, get("old", end / 2 - 2, end / 2 - 2), Request { returned: None, ..delete(1, 0, 0) }];
        for (more, size) in [(vec![get("0", end, end)], 2), ([&seen[..], &[get("old", end, end)]].concat(), 3)] {
            let history = History { requests: [rounds(count), more].concat() };
            let Verdict::NotLinearizable { conflict, .. } = check_history(&history, 1_000 * count) else {
                panic!("the last get is stale");
            };
            assert_eq!(conflict.len(), size, "{count} rounds");
            assert_minimal(&history, false, &conflict);
        }
    }
}

#[test]
fn the_limit_of_steps_also_ends_the_search_for_a_minimal_conflict() {
    let history = History { requests: [rounds(100), vec![get("never put", 1_000, 1_000)]].concat() };
    let size = |max_steps| match check_history(&history, max_steps) {
        Verdict::NotLinearizable { conflict, .. } => Some((conflict.len(), conflict.contains(&300))),
        _ => None,
    };
    let least = (0..).map(|n| 100 * n).find(|steps| size(*steps).is_some()).expect("some number suffices");
    assert_eq!((size(least), size(u64::MAX)), (Some((301, true)), Some((1, true))));
}
