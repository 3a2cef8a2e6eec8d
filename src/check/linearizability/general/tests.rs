//! Compares the search with brute force, and bounds its steps on long histories.

use super::super::{Action, Create, Kv, Outcome, Register};
use super::*;
use crate::rng::{Purpose, Rng};

type Request = Operation<Action, Outcome>;
type Value = Option<Text>;

#[derive(Clone, Copy, PartialEq, Debug)]
enum Kind {
    Create,
    Register,
    Kv,
    StrictKv,
}

const KINDS: [Kind; 4] = [Kind::Create, Kind::Register, Kind::Kv, Kind::StrictKv];

impl Kind {
    fn model(self) -> &'static dyn Model<State = Value, Op = Action, Answer = Outcome> {
        match self {
            Kind::Create => &Create,
            Kind::Register => &Register,
            Kind::Kv => &Kv { strict: false, empty_is_missing: true },
            Kind::StrictKv => &Kv { strict: true, empty_is_missing: false },
        }
    }

    /// A server, written without the models.
    fn serve(self, action: &Action, value: &Value) -> (Outcome, Value) {
        match (action, value.clone()) {
            (Action::Get, Some(value)) => (Outcome::Value(value.clone()), Some(value)),
            (Action::Get, None) => (Outcome::NotFound, None),
            (Action::Put(_), Some(value)) if self == Kind::Create => (Outcome::Exists, Some(value)),
            (Action::Put(new), _) => (Outcome::Done, Some(new.clone())),
            (Action::Delete, None) if self != Kind::Kv => (Outcome::NotFound, None),
            (Action::Delete, _) => (Outcome::Done, None),
            (Action::Append(text), value) => {
                (Outcome::Done, Some(format!("{}{text}", value.unwrap_or_default()).into()))
            }
            (Action::CompareAndSet { from, to }, value) if *from == value => (Outcome::Done, Some(to.clone())),
            (Action::CompareAndSet { .. }, value) => (Outcome::Mismatch, value),
        }
    }

    fn action(self, choice: u64, from: Value, new: Text) -> Action {
        match (self, choice % 6) {
            (_, 0 | 1) => Action::Get,
            (_, 2) | (Kind::Create | Kind::Register, 3) => Action::Put(new),
            (Kind::Create, _) => Action::Delete,
            (Kind::Kv | Kind::StrictKv, 3 | 4) if choice < 12 => Action::Append(new),
            (Kind::Kv | Kind::StrictKv, 3 | 4) => Action::Delete,
            _ => Action::CompareAndSet { from, to: new },
        }
    }
}

/// The same server as a model of a user, which gives the search no hints but one.
impl Model for Kind {
    type State = Value;
    type Op = Action;
    type Answer = Outcome;

    fn initial(&self) -> Value {
        None
    }

    fn step(&self, value: &Value, action: &Action, answer: Option<&Outcome>) -> Option<Value> {
        let (outcome, next) = self.serve(action, value);
        answer.is_none_or(|answer| *answer == outcome).then_some(next)
    }

    fn changes_nothing(&self, action: &Action, _: Option<&Outcome>) -> bool {
        *action == Action::Get
    }
}

struct Load {
    kind: Kind,
    clients: u64,
    count: u64,
    values: u64,
    /// One in so many requests has an unknown outcome; half of these take effect.
    unknown: u64,
}

/// A linearizable history of one key.
fn served(&Load { kind, clients, count, values, unknown }: &Load, seed: u64) -> Vec<Request> {
    let rng = Rng::new(seed);
    let draw = |n: u64, what: u64, bound: u64| rng.below(Purpose::Request, [n, what], bound);
    let mut now = vec![0; usize::try_from(clients).unwrap()];
    let mut times = Vec::new();
    for n in 0..count {
        let time = now.iter_mut().min().unwrap();
        let call = *time + draw(n, 1, 4);
        let at = call + draw(n, 2, 10);
        *time = at + draw(n, 3, 10) + 1;
        times.push((at, n, call, *time - 1));
    }
    times.sort_unstable();
    let mut value: Value = None;
    let request = |(_, n, call, end)| {
        let text = |what| Text::from(format!("{},", draw(n, what, values)));
        let from = if draw(n, 4, 2) == 0 { value.clone() } else { Some(text(5)) };
        let op = kind.action(draw(n, 6, 18), from, text(7));
        let (answer, next) = kind.serve(&op, &value);
        let is_unknown = draw(n, 8, unknown) == 0;
        if !is_unknown || draw(n, 9, 2) == 0 {
            value = next;
        }
        Operation { key: "".into(), op, call, returned: (!is_unknown).then_some((end, answer)) }
    };
    times.into_iter().map(request).collect()
}

/// Gives a request the answer that it would have got from the state that another one has seen or set.
fn spoil(kind: Kind, history: &mut [Request], place: usize, other: usize) {
    let value = match (&history[other].op, &history[other].returned) {
        (_, Some((_, Outcome::Value(value)))) | (Action::Put(value) | Action::Append(value), _) => Some(value.clone()),
        _ => None,
    };
    let Operation { op, returned, .. } = &mut history[place];
    returned.iter_mut().for_each(|(_, answer)| *answer = kind.serve(op, &value).0);
}

/// Tries every order. Only the answers of the requests in the bit set `needed` count; with `in_time`, the others can
/// take effect only while they run.
fn has_order(kind: Kind, history: &[Request], value: &Value, left: u32, needed: u32, in_time: bool) -> bool {
    let members = |set: u32| (0..history.len()).filter(move |at| set >> at & 1 == 1);
    let end = |at: usize| history[at].returned.as_ref().map_or(u64::MAX, |(end, _)| *end);
    let Some(first_end) = members(left & needed).map(end).min() else { return true };
    members(left).filter(|at| history[*at].call <= first_end).any(|at| {
        let (answer, next) = kind.serve(&history[at].op, value);
        let fits = match &history[at].returned {
            Some((_, seen)) if needed >> at & 1 == 1 => *seen == answer,
            returned => returned.as_ref().is_none_or(|(_, seen)| *seen == Outcome::Done),
        };
        let over: u32 = members(left).filter(|it| in_time && end(*it) < history[at].call).map(|it| 1 << it).sum();
        fits && has_order(kind, history, &next, left & !(1 << at) & !over, needed, in_time)
    })
}

fn assert_explains(kind: Kind, history: &[Request], order: &[usize]) {
    let mut value = None;
    let mut now = 0;
    for place in order {
        let Operation { op, call, returned, .. } = &history[*place];
        let (answer, next) = kind.serve(op, &value);
        value = next;
        now = now.max(*call);
        assert!(returned.as_ref().is_none_or(|(end, seen)| *seen == answer && now <= *end), "{place} of {order:?}");
    }
    let mut sorted = order.to_vec();
    sorted.sort_unstable();
    assert!(sorted.is_sorted_by(|one, other| one < other), "no request is there twice");
    assert!((0..history.len()).all(|at| history[at].returned.is_none() || sorted.binary_search(&at).is_ok()));
}

fn bits(places: impl IntoIterator<Item = usize>) -> u32 {
    places.into_iter().map(|place| 1 << place).sum()
}

/// No value, one that nobody knows, and every beginning of a value that a request finds or expects.
fn starts(kind: Kind, history: &[Request]) -> Vec<Value> {
    let mut starts = vec![None, Some("?".into())];
    for request in history {
        if let (_, Some((_, Outcome::Value(value)))) | (Action::CompareAndSet { from: Some(value), .. }, _) =
            (&request.op, &request.returned)
        {
            starts.extend((usize::from(kind == Kind::Kv)..=value.len()).map(|length| Some(value[..length].into())));
        }
    }
    starts.sort();
    starts.dedup();
    starts
}

#[test]
fn verdicts_orders_and_conflicts_agree_with_brute_force() {
    let mut refused = 0;
    let mut local = 0;
    let seeds = if cfg!(target_arch = "wasm32") { 1_000 } else { 20_000 };
    for seed in 0..seeds {
        let draw = |what: u64, bound: u64| Rng::new(seed).below(Purpose::Request, [what, 99], bound);
        let place = |what: u64, bound: usize| usize::try_from(draw(what, bound as u64)).unwrap();
        let kind = KINDS[place(0, 4)];
        let count = 2 + draw(1, 9);
        let load = Load { kind, clients: 1 + draw(2, 5), count, values: 2 + draw(3, 3), unknown: 2 + draw(4, 8) };
        let mut history = served(&load, seed);
        let count = history.len();
        (0..draw(5, 5)).for_each(|n| spoil(kind, &mut history, place(10 + n, count), place(20 + n, count)));
        let all = bits(0..count);
        let answered = bits((0..count).filter(|at| history[*at].returned.is_some()));
        let expected = has_order(kind, &history, &None, all, answered, false);
        let models: [&dyn Model<State = _, Op = _, Answer = _>; 2] = [kind.model(), &kind];
        for (model, has_hints) in models.into_iter().zip([true, false]) {
            let context = || format!("seed {seed}, {kind:?}, {history:?}");
            let refutation = match judge_by_model(model, &history, u64::MAX) {
                Judgement::Linearizable { orders } if expected => {
                    assert_explains(kind, &history, &orders[0].1);
                    continue;
                }
                Judgement::NotLinearizable(refutation) if !expected => refutation,
                other => panic!("{other:?}: {}", context()),
            };
            let Conflict { requests, is_minimal, is_local } = find_conflict(model, &history, &refutation, u64::MAX);
            let needed = bits(requests.iter().copied());
            let starts = if is_local { starts(kind, &history) } else { vec![None] };
            let has_order = |needed| starts.iter().any(|start| has_order(kind, &history, start, all, needed, is_local));
            assert!(is_minimal && !has_order(needed), "{requests:?}: {}", context());
            let is_needed = |place: &usize| has_order(needed & !(1 << place));
            assert!(!has_hints || requests.iter().all(is_needed), "{requests:?}: {}", context());
            refused += u64::from(has_hints);
            local += u64::from(is_local);
        }
    }
    assert!(refused > seeds / 8 && local > 0, "{refused} are refused, {local} with a local conflict");
}

#[test]
fn hints_and_local_conflicts_change_no_verdict_on_longer_histories() {
    let mut refused = 0;
    for seed in 0..400 {
        let draw = |what: u64, bound: u64| Rng::new(seed).below(Purpose::Request, [what, 99], bound);
        let place = |what: u64, bound: u64| usize::try_from(draw(what, bound)).unwrap();
        let kind = KINDS[place(0, 4)];
        let load = Load { kind, clients: 2 + draw(1, 3), count: 60, values: [3, 1_000][place(2, 2)], unknown: 20 };
        let mut history = served(&load, seed);
        (0..3).for_each(|n| spoil(kind, &mut history, place(10 + n, 60), place(20 + n, 60)));
        match (judge_by_model(kind.model(), &history, u64::MAX), judge_by_model(&kind, &history, u64::MAX)) {
            (Judgement::Linearizable { orders }, Judgement::Linearizable { .. }) => {
                assert_explains(kind, &history, &orders[0].1);
            }
            (Judgement::NotLinearizable(refutation), Judgement::NotLinearizable(_)) => {
                assert!(find_conflict(kind.model(), &history, &refutation, u64::MAX).is_minimal, "seed {seed}");
                refused += 1;
            }
            other => panic!("seed {seed}: {other:?}"),
        }
    }
    assert!((100..380).contains(&refused), "{refused}");
}

/// A get near the end finds the value of one in the middle. Returns its place.
fn make_read_stale(kind: Kind, history: &mut [Request]) -> usize {
    let found = |at: &usize| matches!(history[*at].returned, Some((_, Outcome::Value(_))));
    let place = (0..history.len() * 9 / 10).rfind(found).unwrap();
    let other = (place / 2..).find(found).unwrap();
    spoil(kind, history, place, other);
    place
}

#[test]
fn long_histories_take_steps_in_proportion_with_or_without_a_stale_read() {
    for kind in KINDS {
        let crowd = if matches!(kind, Kind::Create | Kind::Register) { 30 } else { 6 };
        for (clients, unknown, values, steps) in [(3, 100, 5, 100), (3, 100, u64::MAX, 100), (crowd, 50, u64::MAX, 400)]
        {
            let count = 4_000;
            let context = format!("{kind:?}, {clients} clients, {values} values");
            let mut history = served(&Load { kind, clients, count, values, unknown }, 1);
            let Judgement::Linearizable { orders } = judge_by_model(kind.model(), &history, steps * count) else {
                panic!("{context}");
            };
            assert_explains(kind, &history, &orders[0].1);
            assert_eq!(judge_by_model(kind.model(), &history, count), Judgement::Undecided { key: "".into() });
            if values == 5 {
                continue;
            }
            let stale = make_read_stale(kind, &mut history);
            let Judgement::NotLinearizable(refutation) = judge_by_model(kind.model(), &history, 3 * steps * count)
            else {
                panic!("{context}");
            };
            let Conflict { requests, is_minimal, .. } = find_conflict(kind.model(), &history, &refutation, u64::MAX);
            assert!(is_minimal && requests.len() <= 3 && requests.contains(&stale), "{context}: {requests:?}");
            assert!(!find_conflict(kind.model(), &history, &refutation, 10).is_minimal, "{context}");
        }
    }
}

#[test]
fn a_stale_read_among_thirty_clients_has_a_small_conflict() {
    let mut refused = 0;
    for seed in 0..if cfg!(target_arch = "wasm32") { 120 } else { 400 } {
        let draw = |what: u64, bound: u64| Rng::new(seed).below(Purpose::Request, [what, 99], bound);
        let place = |what: u64, bound: usize| usize::try_from(draw(what, bound as u64)).unwrap();
        let kind = [Kind::Register, Kind::Create][place(0, 2)];
        let mut history = served(&Load { kind, clients: 30, count: 300, values: u64::MAX, unknown: 50 }, seed);
        let found = |at: &usize| matches!(history[*at].returned, Some((_, Outcome::Value(_))));
        let reads: Vec<usize> = (0..history.len()).filter(found).collect();
        let stale = reads.len() / 2 + place(1, reads.len() / 2);
        spoil(kind, &mut history, reads[stale], reads[place(2, stale)]);
        match judge_by_model(kind.model(), &history, 20_000_000) {
            Judgement::NotLinearizable(refutation) => {
                let Conflict { requests, is_minimal, .. } =
                    find_conflict(kind.model(), &history, &refutation, 5_000_000);
                assert!(is_minimal && requests.len() <= 6, "seed {seed}, {kind:?}: {requests:?}");
                refused += 1;
            }
            Judgement::Linearizable { .. } => {}
            Judgement::Undecided { .. } => panic!("seed {seed}, {kind:?}"),
        }
    }
    assert!(refused > 60, "{refused}");
}

#[test]
fn a_refusal_says_enough_about_an_unknown_start_to_be_in_a_conflict_of_two() {
    let same = || Action::CompareAndSet { from: Some("1".into()), to: "1".into() };
    let writes = vec![(Action::Put("1".into()), Outcome::Done); 9];
    let end = [(Action::Get, Outcome::Value("1".into())), (same(), Outcome::Done), (same(), Outcome::Mismatch)];
    let mut history = one_by_one("", writes.into_iter().chain(end));
    history[11].call = history[10].call;
    let refutation = Refutation { key: "".into(), blocked: 11, local_conflict: Some(vec![9, 10, 11]) };
    let Conflict { requests, is_minimal, .. } = find_conflict(&Register, &history, &refutation, 100_000);
    assert_eq!((requests, is_minimal), (vec![10, 11], true));
}

fn one_by_one(key: &str, requests: impl IntoIterator<Item = (Action, Outcome)>) -> Vec<Request> {
    let request = |(n, (op, answer)): (u64, _)| Operation {
        key: key.into(),
        op,
        call: 2 * n,
        returned: Some((2 * n + 1, answer)),
    };
    (0_u64..).zip(requests).map(request).collect()
}

#[test]
fn a_conflict_is_local_only_if_it_would_have_to_list_many_earlier_writes() {
    let write = |value: &str| (Action::Put(value.into()), Outcome::Done);
    for (writes, requests, is_local) in [(1, vec![0, 1, 2], false), (50, vec![50, 51], true)] {
        let end = [write("2"), (Action::Get, Outcome::Value("1".into()))];
        let history = one_by_one("", vec![write("1"); writes].into_iter().chain(end));
        let Judgement::NotLinearizable(refutation) = judge_by_model(&Register, &history, 100_000) else { panic!() };
        let conflict = find_conflict(&Register, &history, &refutation, 100_000);
        assert_eq!(conflict, Conflict { requests, is_minimal: true, is_local });
    }
}

#[test]
fn only_a_strict_store_minds_a_delete_of_nothing_or_an_empty_value() {
    for request in [(Action::Delete, Outcome::Done), (Action::Get, Outcome::Value("".into()))] {
        let fits =
            |strict| Kv { strict, empty_is_missing: !strict }.step(&None, &request.0, Some(&request.1)).is_some();
        assert_eq!((fits(false), fits(true)), (true, false), "{request:?}");
    }
}

#[test]
fn a_hard_key_hides_no_conflict_and_a_growing_value_runs_out_of_steps() {
    let mut history = one_by_one("a", (0..5_000).map(|_| (Action::Append("x".repeat(100).into()), Outcome::Done)));
    assert_eq!(judge_by_model(&Kv::default(), &history, 1_000_000), Judgement::Undecided { key: "a".into() });
    history.extend(one_by_one("b", [(Action::Get, Outcome::Value("1".into()))]));
    let judgement = judge_by_model(&Kv::default(), &history, 1_000_000);
    assert!(matches!(&judgement, Judgement::NotLinearizable(Refutation { key, .. }) if &**key == "b"), "{judgement:?}");
}
